//! `node/k3s-flannel`: an agent of k3s stays at a release whose Flannel does not work with the servers.

use super::risk::{Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source};
use crate::inventory::Node;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::platforms::{FollowsControlPlane, PlatformSpec, k3s};

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "node/k3s-flannel",
    what: "A kube-apiserver runs 1.32 or newer, or a step takes it to 1.32, and a k3s agent lacks the fix that came \
           with 1.29.13, 1.30.9 and 1.31.5. Older minor versions have no fix. Not reported if the plan or the platform \
           takes the agent to 1.32 or newer before the servers go further, nor for an excluded node, a rollback or k3d.",
    why: "From 1.32 on, a kubelet's identity may not list Nodes. The built-in Flannel of these agents needs that, so \
          they start no pods after a reboot. Another CNI is not detected: if you use one, accept the risk with a waiver.",
    remedy: "Upgrade these agents as soon as all servers run 1.32, and do not restart them at their old version. Plan \
             that first, with --target 1.32 --finish-nodes. If a server runs a newer minor version, use that one instead.",
    preflight: PreflightRule::ForAll(PreflightStop::Never),
    sources: || vec![SOURCE],
    find: find_nodes_lacking_flannel_fix,
};

/// The first minor with the feature gate `AuthorizeNodeWithSelectors` on.
const FIRST_REFUSING_MINOR: Minor = Minor::new(32);
/// The minors of k3s before 1.32 that got the Flannel fix, each with its first patch that has it.
const FIRST_FIXED_PATCHES: [(u16, u64); 3] = [(29, 13), (30, 9), (31, 5)];

const SOURCE: Source = Source {
    url: "https://github.com/k3s-io/k3s/issues/11551",
    date: "2027-01-03",
};

fn find_nodes_lacking_flannel_fix(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let (inventory, rest) = (context.inventory, context.rest);
    if rest.is_some_and(|it| it.is_rollback) || PlatformSpec::of_local_cluster(inventory).is_some() {
        return;
    }
    let hop = context.steps_taking_control_plane_to(FIRST_REFUSING_MINOR);
    let (servers, steps) = match (Apiservers::of(inventory), &hop) {
        (Some(today), _) if today.hi >= FIRST_REFUSING_MINOR => (
            today.hi,
            context.steps_needing_healthy_control_plane().take(1).collect(),
        ),
        (_, Some(steps)) => (FIRST_REFUSING_MINOR, steps.clone()),
        _ => return,
    };
    let beyond = context.control_plane_upgrades().find(|step| step.to > servers);
    let is_cured = |node: &Node| {
        let cure = context
            .steps_changing_kubelet_version(node)
            .find(|step| step.to >= FIRST_REFUSING_MINOR);
        // A pasted table has no steps, and a patch leaves those of the agents to the next runbook.
        cure.is_some_and(|cure| beyond.is_none_or(|it| cure.number < it.number))
            || rest.is_some_and(|it| it.goal.minor() == servers && it.must_node_reach_target(&node.name))
            || hop.is_some() && node.upgraders.own.follows == FollowsControlPlane::Always
    };
    for node in &inventory.nodes {
        if node.is_judged()
            && lacks_flannel_fix(node)
            && !node.is_control_plane_or_etcd_host()
            && !is_cured(node)
        {
            let evidence = Evidence::K3sFlannel { servers };
            found.add_risk(evidence, SOURCE, Some(node), steps.iter().copied());
        }
    }
}

fn lacks_flannel_fix(node: &Node) -> bool {
    node.kubelet.version.as_ref().is_some_and(|version| {
        let has = |&(minor, patch)| version.minor().number() == minor && version.patch() >= Some(patch);
        version.suffix_after_numbers().contains(k3s::BUILD)
            && version.minor() < FIRST_REFUSING_MINOR
            && !FIRST_FIXED_PATCHES.iter().any(has)
    })
}
