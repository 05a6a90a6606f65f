//! What holds for the runbooks of all platforms.

use kubectl_skew::inventory::observed::Observed;
use kubectl_skew::report::Source;
use kubectl_skew::run_flags::{Flag, RunFlags};
use kubectl_skew::{Format, Options, Snapshot, judge};

use crate::runbook::support::clusters::{
    EKS, MANAGED, NODE_GROUP, Page, SELF_MANAGED, all_runbooks, cluster, node, of, pool,
};

#[test]
fn no_block_destroys_or_guesses() {
    let forbidden = [
        "kubeadm reset",
        " delete ",
        "--delete-",
        "--force",
        "| sh",
        "curl",
        "sed -i",
        "rm -",
        " patch ",
        "UPGRADE_NODE",
        ".x",
        "jq",
    ];
    for (name, page) in all_runbooks() {
        for block in page.blocks() {
            // The one edit of a file, which `tests/cluster/repository.rs` runs.
            let block = block.replace("sed -i s,core:/stable:/", "");
            let found = forbidden.iter().find(|text| block.contains(**text));
            assert_eq!(found, None, "{name}:\n{block}");
        }
    }
}

#[test]
fn every_step_waits_and_links_its_source() {
    let mut steps = 0;
    for (name, page) in all_runbooks() {
        assert!(
            !page.steps().is_empty() || name.ends_with("--rollback"),
            "{name}:\n{}",
            page.0
        );
        for step in page.steps() {
            assert!(
                step.blocks()
                    .iter()
                    .any(|block| block.contains("kubectl skew wait ")),
                "{name}:\n{}",
                step.0
            );
            // A checkbox with the source of the one above it has no link.
            Page(
                step.0
                    .split("\n- [ ] ")
                    .find(|it| it.starts_with("**") && !it.starts_with("**Risk"))
                    .unwrap()
                    .to_owned(),
            )
            .has("([procedure](https://");
            steps += 1;
        }
    }
    assert!(steps > 150, "{steps}");
}

#[test]
fn every_kubectl_names_the_context_and_every_variable_is_explained() {
    for (name, page) in all_runbooks() {
        for block in page.blocks() {
            for line in block
                .replace("\\\n", " ")
                .lines()
                .filter(|line| line.contains("kubectl ") && !line.trim_start().starts_with("ssh "))
            {
                assert!(line.contains(r#"--context "$CONTEXT""#), "{name}: {line}");
            }
            for guard in block.split("${").skip(1) {
                page.has(&format!("- `{}`: ", guard.split_once(':').unwrap().0));
            }
        }
    }
}

#[test]
fn no_line_is_longer_than_200_characters() {
    let long = |number: usize| format!("{}-{number}.compute.internal", "very-long-name".repeat(5));
    let large = of("kubeadm").with((1..=17).map(|it| node(&long(it), "v1.34.3")));
    let longest = of("unknown").with([node(&"n".repeat(253), "v1.34.3")]);
    let pools = (1..=40).flat_map(|it| {
        pool(
            "doks.digitalocean.com/node-pool",
            &format!("pool-number-{it}"),
            1,
            "v1.34.3",
        )
    });
    let digest = format!(
        "registry.example/{}@sha256:{}",
        "path/".repeat(6) + "kube-proxy",
        "0".repeat(64)
    );
    let unread = of("unknown").with([node(&long(1), "v1.34.3")]).proxied(&digest);
    let numbered = (1..=12).map(|it| node(&format!("1{}", long(it)), "v1.31.3").cordoned());
    let named = of("kubeadm").with(numbered);
    let more = [named, large, longest, unread, of("doks").with(pools)]
        .map(|it| it.runbook("--target 1.35 --finish-nodes"));
    for page in all_runbooks().iter().map(|(_, page)| page).chain(&more) {
        for line in page.0.lines() {
            let words = line.split(' ').map(|word| word.split("https://").next().unwrap());
            let text = words.collect::<Vec<_>>().join(" ");
            assert!(text.chars().count() <= 200, "{line}");
        }
    }
}

#[test]
fn json_has_the_blocks_of_the_runbook_and_instructions_as_comments() {
    for platform in ["eks", "kubeadm", "karpenter", "unknown"] {
        let (cluster, words) = (of(platform), "--target 1.35 --finish-nodes");
        let (plan, page) = (cluster.plan(words), cluster.runbook(words));
        for (step, printed) in plan["steps"].as_array().unwrap().iter().zip(page.steps()) {
            let runs = step["commands"]
                .as_array()
                .unwrap()
                .iter()
                .map(|it| it["run"].as_str().unwrap());
            let (instructions, blocks): (Vec<&str>, Vec<&str>) = runs.partition(|run| run.starts_with('#'));
            assert_eq!(
                blocks,
                printed
                    .blocks()
                    .iter()
                    .map(|block| block.trim_end())
                    .collect::<Vec<_>>()
            );
            let recovery = Page(page.0.rsplit("## If a step fails").next().unwrap().to_owned());
            for run in instructions {
                let (place, run) = run
                    .strip_prefix("# If this step fails:\n")
                    .map_or((&printed, run), |it| (&recovery, it));
                for line in run.lines() {
                    // A title has no full stop.
                    place.has(line.strip_prefix("# ").unwrap().trim_end_matches(".**"));
                }
            }
        }
    }
}

#[test]
fn empty_pools_move_with_the_others_in_both_directions() {
    for (words, verb) in [("--target 1.35", "upgrade"), ("--rollback", "downgrade")] {
        of("eks")
            .runbook(words)
            .has_in_order(&[&format!("{verb} pools scaled to zero"), "## Step 1"]);
    }
}

#[test]
fn the_list_before_the_start_fits_the_platform() {
    for (name, page) in all_runbooks().iter().filter(|(name, _)| name.contains("1.37")) {
        page.has("pluto detect-all-in-cluster --target-versions k8s=v1.37.0")
            .has("apiserver_requested_deprecated_apis")
            .has("scaled to zero");
        if MANAGED.contains(&name.split(' ').next().unwrap()) {
            page.lacks("etcd");
        } else {
            page.has("**Back up ");
        }
    }
    of("kubeadm")
        .runbook("--target 1.35 --finish-nodes")
        .has("cgroup2fs");
    // kubeadm already refuses the control plane step on cgroup v1. Elsewhere only a kubelet of 1.35 does.
    of("kubeadm").runbook("--target 1.35").has("cgroup2fs");
    of("eks").runbook("--target 1.35").lacks("cgroup2fs");
}

#[test]
fn what_the_first_list_holds_the_last_releases() {
    of("gke").runbook("--target 1.35").has_in_order(&[
        "maintenance exclusion",
        "## Afterwards",
        "Remove the maintenance exclusion",
    ]);
    of("eks")
        .runbook("--rollback")
        .has_in_order(&["Pause everything", "## Afterwards", "resume them"]);
}

#[test]
fn where_there_is_no_way_back_an_upgrade_says_so_and_a_rollback_has_no_steps() {
    let can = [
        "eks",
        "eks-self-managed",
        "eks-auto",
        "fargate",
        "karpenter",
        "kubeadm",
        "unknown",
    ];
    for (name, page) in all_runbooks().iter().filter(|(name, _)| !name.contains("1.34.9")) {
        match (
            can.contains(&name.split(' ').next().unwrap()),
            name.ends_with("--rollback"),
        ) {
            (true, _) => page.lacks("cannot be rolled back").has("## Step "),
            (false, false) => page
                .has("This step cannot be rolled back")
                .lacks("can be rolled back"),
            (false, true) => page
                .has("cannot be rolled back")
                .has("([source](https://")
                .lacks("- [ ]")
                .lacks("```"),
        };
    }
    let plan = of("aks").plan("--rollback");
    assert_eq!(plan["steps"].as_array().unwrap().last().unwrap()["kind"], "hop");
    assert!(!plan.to_string().contains("kubectl"), "{plan}");
    let back = &of("aks").plan("--target 1.35")["steps"][0]["goingBack"];
    assert_eq!(back["text"], "cannot be rolled back");
    assert_eq!(back["isFinal"], true);
    assert_eq!(back["nodeRolls"], 0, "programs read the cost by the skew policy");
}

#[test]
fn a_rollback_of_a_self_managed_control_plane_only_waits() {
    let mut waits = 0;
    for platform in SELF_MANAGED {
        for block in of(platform)
            .runbook("--rollback")
            .steps()
            .iter()
            .flat_map(Page::blocks)
        {
            let commands = block.replace("\\\n", " ");
            for line in commands.lines().filter(|line| !line.starts_with(": ")) {
                assert!(
                    line.starts_with("kubectl skew wait ") && line.contains("--rollback"),
                    "{line}"
                );
                waits += 1;
            }
        }
    }
    assert!(waits > 10, "{waits}");
}

#[test]
fn a_checkbox_is_one_pool_or_one_control_plane_node() {
    let titles = |page: Page| -> Vec<String> {
        let lines = page.0.lines().filter_map(|line| line.strip_prefix("- [ ] **"));
        lines
            .map(|line| line.split("**").next().unwrap().to_owned())
            .collect()
    };
    let page = of("kubeadm").runbook("--target 1.35 --finish-nodes");
    assert_eq!(
        titles(page.step(1)),
        [
            "Save manual edits",
            "Check etcd's data directory",
            "Check etcd's version",
            "Switch to the Kubernetes 1.35 package repository",
            "Node cp-1",
            "Node cp-2",
            "Node cp-3",
            "Remove etcd's image tag",
            "Restore lost edits"
        ]
    );
    assert_eq!(
        titles(page.step(2)),
        [
            "Switch to the Kubernetes 1.35 package repository",
            "Node cp-1",
            "Node cp-2",
            "Node cp-3",
            "Pool workers"
        ]
    );
    let version = "v1.31.1-eks-1";
    let pools = ["a", "b"].map(|name| pool(NODE_GROUP, name, 2, version));
    let page = cluster("v1.34.1-eks-1", pools.concat()).runbook("--target 1.35");
    assert_eq!(titles(page.step(1)), ["Pool a", "Pool b"]);
}

#[test]
fn many_hosts_get_their_names_from_a_command() {
    let workers = (3..=30).map(|it| node(&format!("w-{it}"), "v1.34.3"));
    let others = [
        node("held", "v1.34.3").cordoned(),
        node("win", "v1.34.3").windows(),
    ];
    let page = of("kubeadm")
        .with(workers)
        .with(others)
        .runbook("--target 1.35 --finish-nodes");
    page.has("nodes=$(kubectl get nodes -l 'kubernetes.io/os=linux,!node-role.kubernetes.io/control-plane' --field-selector 'metadata.name!=held'")
        .has(r#"kubeletVersion<"v1.35""#)
        .lacks("w-17");
}

#[test]
fn each_minor_has_variables_of_its_own() {
    let page = of("kubeadm").runbook("--target 1.36");
    page.step(1)
        .has(r#"apply "v1.35.$PATCH_1_35""#)
        .lacks("PATCH_1_36");
    page.step(3)
        .has(r#"apply "v1.36.$PATCH_1_36""#)
        .lacks("kubeadm='1.35");
    of("hypershift")
        .runbook("--target 1.36")
        .has_in_order(&["Kubernetes 1.35, and no later", "Kubernetes 1.36, and no later"]);
}

/// The runbook of the cluster for a live read with this context.
fn live(context: &str, typed: Option<(Flag, &str)>) -> Page {
    let dump = format!(
        r#"{{"kind": "List", "items": [{{"kind": "Node", "apiVersion": "v1", "status": {{"nodeInfo": {{"kubeletVersion": "{EKS}"}}}},
        "metadata": {{"name": "a-1"}}}}, {{"kind": "Pod", "apiVersion": "v1", "metadata": {{"name": "kube-proxy-a", "namespace": "kube-system"}},
        "status": {{"phase": "Running"}}, "spec": {{"nodeName": "a-1", "containers": [{{"name": "kube-proxy", "image": "kube-proxy:v1.34.1"}}]}}}}]}}"#
    );
    let options = Options::new().target("1.35".parse().unwrap()).server_version(EKS);
    let observed = Observed {
        told_version: Some(EKS.to_owned()),
        ..crate::support::fixtures::observed(dump)
    };
    let mut connection = RunFlags::default();
    if let Some((flag, value)) = typed {
        connection.add(flag, [value]);
    }
    let mut source = Source::connected_with(connection);
    source.context = Some(context.to_owned());
    let report = judge(Snapshot::from_observed(observed, source, &options), &options).unwrap();
    let mut out = Vec::new();
    report.write(Format::Runbook, &mut out).unwrap();
    Page(String::from_utf8(out).unwrap())
}

#[test]
fn what_a_live_context_shows_is_filled_in() {
    let arn = "arn:aws:eks:eu-west-1:111122223333:cluster/prod";
    live(arn, None)
        .has("update-cluster-version --name prod --kubernetes-version 1.35 --region eu-west-1")
        .has(&format!("wait control-plane=1.35 --context {arn} &&"))
        .lacks("$");
    live("my prod", Some((Flag::As, "ann")))
        .has("wait control-plane=1.35 --as ann --context 'my prod'")
        .has("$CLUSTER");
    live("prod", Some((Flag::Context, "prod"))).has("wait control-plane=1.35 --context prod &&");
}
