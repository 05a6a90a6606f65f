//! minikube and kind: the plan of kubeadm, and none of its commands.

use serde_json::Value;

use super::clusters::{Page, node, of, run};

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
                    .has(" nodes=1.3");
                for text in [
                    "ssh ",
                    "drain",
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

#[test]
fn their_verdict_plan_and_platform_are_those_of_kubeadm() {
    for words in QUESTIONS {
        let [kubeadm, minikube, kind] = ["kubeadm", "minikube", "kind"].map(|platform| {
            let report = of(platform).report(words);
            let steps = ["plan", "patchPlan"]
                .iter()
                .filter_map(|plan| report[plan]["steps"].as_array())
                .flatten();
            let steps: Vec<_> = steps
                .map(|step| ["kind", "to", "nodes"].map(|key| step[key].clone()))
                .collect();
            assert!(!steps.is_empty());
            (
                steps,
                ["verdict", "gate", "platform"].map(|key| report[key].clone()),
            )
        });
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
