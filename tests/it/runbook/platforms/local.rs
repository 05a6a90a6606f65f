//! Clusters on a laptop: the plan of kubeadm or k3s, and none of their commands.

use serde_json::Value;

use crate::runbook::support::clusters::{Cluster, Page, cluster, node, of, run};

const TOOLS: [(&str, &str); 2] = [
    ("minikube", "minikube start --kubernetes-version=v1.3"),
    ("kind", "Everything in the cluster is lost"),
];

const QUESTIONS: [&str; 5] = [
    "--target 1.35",
    "--target 1.38",
    "--target 1.36 --finish-nodes",
    "--target 1.34.9",
    "--target 1.34.9 --finish-nodes",
];

#[test]
fn they_get_an_instruction_and_the_wait_also_after_redaction() {
    for (tool, instruction) in TOOLS {
        let cluster = of(tool);
        Page(cluster.printed("-t next", "table")).has(&format!("· {tool} ·"));
        let redacted: Value = serde_json::from_slice(&cluster.run(["save", "-", "--redact"]).stdout).unwrap();
        assert!(!redacted.to_string().contains("demo"));
        for words in QUESTIONS {
            let shared = run(&redacted, &cluster.server, words.split(' ').chain(["-orunbook"]));
            for page in [
                cluster.runbook(words),
                Page(String::from_utf8(shared.stdout).unwrap()),
            ] {
                page.step(1)
                    .has(instruction)
                    .has("kubectl skew wait")
                    .has(" nodes=1.3")
                    .lacks("drain");
                for text in [
                    "ssh ",
                    "kubectl drain",
                    "apt-get",
                    "kubeadm",
                    "still run older",
                    "plan leaves",
                ] {
                    page.lacks(text);
                }
            }
        }
        cluster
            .runbook("--target 1.35")
            .has("This step cannot be rolled back");
        cluster
            .runbook("--rollback")
            .has("cannot be rolled back, so there are no steps");
        Page(cluster.report("--rollback").to_string())
            .has(&format!("{tool} does not offer"))
            .lacks("kubeadm upgrade");
    }
}

fn verdict_and_plan(cluster: &Cluster, words: &str) -> (Vec<[Value; 3]>, [Value; 3]) {
    let report = cluster.report(words);
    let steps = crate::runbook::support::world::steps(&report).into_iter();
    let steps: Vec<_> = steps
        .map(|step| ["kind", "to", "nodes"].map(|key| step[key].clone()))
        .collect();
    assert!(!steps.is_empty());
    (
        steps,
        ["verdict", "gate", "platform"].map(|key| report[key].clone()),
    )
}

/// The same question without kubeadm's default of lockstep, which a local cluster does not have.
fn without_default(words: &str) -> String {
    let flag = if words.contains("--finish-nodes") {
        ""
    } else {
        " --finish-nodes=false"
    };
    format!("{words}{flag}")
}

#[test]
fn their_verdict_plan_and_platform_are_those_of_kubeadm() {
    for words in QUESTIONS {
        let kubeadm = verdict_and_plan(&of("kubeadm"), &without_default(words));
        let [minikube, kind] = ["minikube", "kind"].map(|it| verdict_and_plan(&of(it), words));
        assert_eq!([&minikube, &kind], [&kubeadm; 2], "{words}");
    }
}

#[test]
fn kind_shows_without_the_annotation_of_kubeadm() {
    let cluster = of("unknown").with([node("w-3", "v1.34.3").provider("kind://docker/demo/w-3")]);
    cluster.runbook("--target 1.35").lacks("still run older");
    let page = cluster.runbook("--target 1.35 --finish-nodes");
    assert_eq!(page.0.matches("kind has no upgrade").count(), 1, "{}", page.0);
}

#[test]
fn cluster_api_on_docker_and_a_mere_name_are_neither() {
    for (platform, own) in [
        ("cluster-api", "In the management cluster"),
        ("kubeadm", "kubeadm upgrade apply"),
    ] {
        let nodes =
            ["minikube", "kind-worker"].map(|name| node(name, "v1.34.3").provider("docker:////kind-worker"));
        of(platform).with(nodes).runbook("--target 1.35").step(1).has(own);
    }
}

#[test]
fn minikube_warns_of_its_reset() {
    of("minikube")
        .runbook("-t 1.35")
        .step(1)
        .has("minikube resets the cluster");
}

/// The product, the name and the image of its node, and its instruction.
const DESKTOPS: [[&str; 4]; 4] = [
    [
        "Docker Desktop",
        "docker-desktop",
        "Docker Desktop",
        "check which version of Kubernetes it ships",
    ],
    [
        "k3d",
        "k3d-dev-server-0",
        "K3s v1.34.3+k3s1",
        "k3d has no upgrade",
    ],
    [
        "Rancher Desktop",
        "laptop",
        "Rancher Desktop WSL Distribution",
        "In the preferences",
    ],
    [
        "Rancher Desktop",
        "lima-rancher-desktop",
        "Alpine Linux v3.22",
        "In the preferences",
    ],
];

fn single(name: &str, image: &str) -> Cluster {
    let at = |version| cluster(version, [node(name, version).control_plane().system(image)]);
    if name == "docker-desktop" {
        at("v1.34.3").kubeadm()
    } else {
        at("v1.34.3+k3s1")
    }
}

#[test]
fn desktops_and_k3d_get_an_instruction_and_the_wait_also_when_saved() {
    for [title, name, image, instruction] in DESKTOPS {
        let cluster = single(name, image);
        Page(cluster.printed("-t next", "table")).has(&format!("· {title} ·"));
        cluster
            .runbook("--rollback")
            .has(&format!("{title} does not offer"));
        let saved: Value = serde_json::from_slice(&cluster.run(["save", "-"]).stdout).unwrap();
        for words in QUESTIONS {
            let page = cluster.runbook(words);
            page.lacks("ssh ")
                .lacks("kubectl drain")
                .step(1)
                .has(instruction)
                .has("kubectl skew wait");
            let again = run(&saved, &cluster.server, words.split(' ').chain(["-orunbook"]));
            assert_eq!(String::from_utf8(again.stdout).unwrap(), page.0);
            assert_eq!(
                verdict_and_plan(&cluster, words),
                verdict_and_plan(&single(name, "Linux"), &without_default(words))
            );
        }
    }
}

#[test]
fn every_node_must_show_the_whole_sign() {
    let with_other_node = DESKTOPS.map(|[_, name, image, _]| {
        let cluster = single(name, image);
        let other = node("w-1", &cluster.server);
        cluster.with([other])
    });
    let halves = [
        single("k3d-dev-server-0", "Ubuntu 24.04 LTS"),
        single("server", "K3s v1.34.3+k3s1"),
        single("docker-desktop", "Ubuntu 24.04 LTS"),
    ];
    for cluster in with_other_node.into_iter().chain(halves) {
        cluster
            .runbook("-t 1.35")
            .step(1)
            .has("ssh ")
            .lacks("Everything in the cluster");
    }
}
