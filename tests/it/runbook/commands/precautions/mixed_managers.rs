//! EKS with several managers in one cluster, followed checkbox by checkbox. EKS itself never installs the typed patch.

use proptest::prelude::*;

use super::CANNOT_SHOW;
use crate::runbook::commands::waits::{holds, waits};
use crate::runbook::support::clusters::{COMPUTE_TYPE, Cluster, KARPENTER, NODE_GROUP, Page, cluster, node};
use crate::runbook::support::world::{names, release, steps};
use crate::support::random;

const EKSCTL: &str = "alpha.eksctl.io/nodegroup-name";

/// The beginning of the names of its nodes, their labels, and the words of its checkbox.
type Manager = (
    &'static str,
    &'static [(&'static str, &'static str)],
    [&'static str; 2],
);

const MANAGERS: [Manager; 7] = [
    ("group", &[(NODE_GROUP, "group")], ["Pool group", ""]),
    ("own", &[], ["Pool workers", "no label of a managed node group"]),
    ("stack", &[(EKSCTL, "stack")], ["Pool stack", ""]),
    ("spot", &[(KARPENTER, "spot")], ["Pool spot", ""]),
    ("fargate-ip", &[(COMPUTE_TYPE, "fargate")], ["", "Fargate pod"]),
    (
        "auto",
        &[(KARPENTER, "auto"), (COMPUTE_TYPE, "auto")],
        ["Pool auto", ""],
    ),
    ("web", &[(NODE_GROUP, "web")], ["Pool web", ""]),
];

fn version(minor: u64, patch: u64) -> String {
    format!("v1.{minor}.{patch}-eks-1")
}

fn is_vendors(name: &str) -> bool {
    name.starts_with("fargate") || name.starts_with("auto")
}

/// A replaced node gets another name, and one of eksctl another pool.
fn after(mut eks: Cluster, step: &serde_json::Value, checkbox: &str) -> Cluster {
    let (to, is_hop) = (release(step["to"].as_str().unwrap()).0, step["kind"] == "hop");
    if is_hop {
        eks.server = version(to, 1);
    }
    for own in &mut eks.nodes {
        let (name, labels, words) = MANAGERS.iter().find(|it| own.name.starts_with(it.0)).unwrap();
        let is_named = names(&step["nodes"]).contains(&own.name.trim_end_matches("-new"));
        let is_moved = if is_hop {
            *name == "auto"
        } else {
            words.iter().all(|it| checkbox.contains(it))
                && (is_named || labels.iter().any(|it| it.0 == NODE_GROUP))
        };
        let new = if is_vendors(name) {
            eks.server.clone()
        } else {
            version(to, 9)
        };
        if is_moved && release(&own.version) < release(&new) {
            own.version = new;
            own.name.push_str("-new");
            if *name == "stack" {
                *own = own.clone().label(EKSCTL, &format!("stack-{to}"));
            }
        }
    }
    eks
}

fn follow(mut eks: Cluster, words: &str) {
    let (report, page) = (eks.report(words), eks.runbook(words));
    let passes = |eks: &Cluster, checkbox: &str| {
        let [_, commands] = waits(&Page(checkbox.to_owned()));
        assert!(!commands.is_empty(), "{checkbox}");
        commands.iter().all(|it| holds(eks, it))
    };
    for (step, printed) in steps(&report).into_iter().zip(page.steps()) {
        let checkboxes = printed.0.split("\n- [ ] ").skip(1);
        for checkbox in checkboxes.filter(|it| !it.starts_with("**Update the VPC CNI")) {
            let is_excused = CANNOT_SHOW.iter().any(|it| checkbox.contains(it));
            assert!(
                is_excused || !passes(&eks, checkbox),
                "holds too early: {checkbox}"
            );
            eks = after(eks, step, checkbox);
            assert!(passes(&eks, checkbox), "never ends: {checkbox}\n{}", page.0);
        }
    }
    let closing = page.0.rsplit("\n- [ ] ").next().unwrap();
    assert!(passes(&eks, closing), "{}", page.0);
    for at in (0..eks.nodes.len()).filter(|_| words.contains(".9 --finish-nodes")) {
        let mut unpatched = eks.clone();
        unpatched.nodes[at].version.clone_from(&eks.server);
        assert_eq!(
            passes(&unpatched, closing),
            is_vendors(&eks.nodes[at].name),
            "node {at}: {closing}"
        );
    }
}

fn mixed(nodes: &[(usize, u64)]) -> Cluster {
    let nodes = nodes.iter().enumerate().map(|(at, &(manager, minor))| {
        let (name, labels, _) = MANAGERS[manager];
        let own = node(&format!("{name}-{at}"), &version(minor, 1));
        labels.iter().fold(own, |own, (key, value)| own.label(key, value))
    });
    cluster(&version(34, 1), nodes)
}

proptest! {
    #![proptest_config(random::config(24))]

    #[test]
    fn each_wait_ends_with_its_own_checkbox_and_the_last_needs_every_patch(
        nodes in prop::collection::vec((0..MANAGERS.len(), prop::sample::select(&[31, 32, 33, 34, 34][..])), 3..8),
        target in prop::sample::select(&["1.34.9", "1.35", "1.35.9", "1.36"][..]),
        flags in prop::sample::select(&["", " --finish-nodes"][..]),
    ) {
        follow(mixed(&nodes), &format!("-t {target}{flags}"));
    }
}

#[test]
fn self_managed_nodes_beside_fargate_have_a_wait_of_their_own() {
    let eks = mixed(&[(4, 34), (1, 34), (5, 34)]);
    eks.runbook("-t 1.34.9 --finish-nodes").lacks("may end too early");
    follow(eks, "-t 1.34.9 --finish-nodes");
    follow(mixed(&[(2, 31), (4, 31), (1, 32)]), "-t 1.35");
}
