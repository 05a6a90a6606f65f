//! What a runbook asks before its first step.

use crate::runbook::support::clusters::{Page, all_runbooks, node, of};

const FINISH: &str = "--target 1.35 --finish-nodes";

#[test]
fn every_runbook_names_its_shell_and_the_tools_that_may_own_the_versions() {
    for (name, page) in all_runbooks().iter().filter(|(_, page)| !page.steps().is_empty()) {
        page.has_in_order(&[
            "bash or zsh",
            "(Terraform, ",
            if page.0.contains("--preflight") {
                "run only the `kubectl skew` lines before and after each change"
            } else {
                "run only the `kubectl skew wait` lines"
            },
            "## Step",
        ]);
        assert_eq!(
            page.0.contains("Node labels show"),
            name.starts_with("eks-self"),
            "{name}"
        );
    }
    of("eks-self-managed")
        .runbook(FINISH)
        .has("show that eksctl manages");
    for (platform, version) in [("k3s", "v1.34.3+k3s1"), ("rke2", "v1.34.3+rke2r1")] {
        let planned = |plan: &str| {
            let own = node("x", version).label(&format!("plan.upgrade.cattle.io/{plan}"), "0a1b");
            of(platform).with([own]).runbook(FINISH)
        };
        planned("server-plan").has("the system-upgrade-controller manages");
        planned("kernel").lacks("system-upgrade-controller");
    }
}

#[test]
fn what_can_refuse_a_later_step_is_asked_before_the_first() {
    for (platform, check) in [
        ("gke", "container get-server-config"),
        ("openshift", "Upgradeable=False"),
    ] {
        of(platform)
            .runbook("--target 1.36")
            .has_in_order(&[check, "## Step 1"]);
    }
}

#[test]
fn the_budgets_are_listed_where_a_sentence_points_to_them() {
    let (pointer, list) = ("drain checks below", "kubectl get poddisruptionbudgets");
    of("karpenter")
        .runbook("--target 1.35")
        .has_in_order(&[pointer, list, "## Step 1"]);
    for (platform, words) in [("karpenter", "--target 1.34.9"), ("eks", "--target 1.35")] {
        of(platform).runbook(words).lacks(pointer).lacks(list);
    }
}

#[test]
fn a_node_that_the_rollout_list_forgets_is_named_before_the_first_step() {
    for (platform, remedy) in [("k0s", "waits for them too"), ("k3s", "or plan another one")] {
        let cluster = of(platform);
        cluster.runbook("-t 1.35 --rollout w-1").has_in_order(&[
            "not in the rollout",
            ": w-2.",
            remedy,
            "## Step 1",
        ]);
        cluster
            .runbook("-t 1.35 --rollout w-1,w-2")
            .lacks("not in the rollout");
        Page(String::from_utf8(cluster.run(["-t", "1.35", "--rollout", "w-1"]).stdout).unwrap())
            .has(": w-2 rollout/left-behind");
    }
}
