//! The steps that install the patch of a goal. A patch changes no skew, so nothing is searched: first the control plane,
//! then the nodes of that minor, pool by pool.
//!
//! `plan` in JSON holds only moves between minors. So these steps, whose `from` equals their `to`, follow those
//! of the plan in a second one.

use std::collections::BTreeSet;

use super::options::PlanOptions;
use super::problem::build::KubeProxyDaemonSets;
use super::rest::{LaggingComponent, TargetProgress};
use super::steps::{Plan, Reason, Step, StepKind};
use super::upgrade::missing_data_that_prevents_plan;
use super::write::step::{NodesChangedByStep, StepWriter};
use crate::inventory::Inventory;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::platforms::{AutomaticUpgrades, PlatformSpec};

/// A copy of `minor_upgrade_plan`, followed by the steps that install the requested patch release; `None` if no such step
/// is needed.
pub(crate) fn plan_with_patch_release_steps(
    minor_upgrade_plan: Option<&Plan>,
    progress: &TargetProgress,
    inventory: &Inventory,
) -> Option<Plan> {
    let minor = progress.goal.minor();
    let reaches_minor = minor_upgrade_plan.map_or_else(
        || Apiservers::of(inventory) == Some(Apiservers::all_at(minor)),
        |plan| plan.obstacle.is_none(),
    );
    // If the patch of a kube-apiserver is unknown, no step is made: a node could get a higher patch than that apiserver.
    let is_known = progress.goal.release.has_patch() && !progress.unknown.contains(&Component::KubeApiserver);
    if !is_known
        || progress.is_rollback
        || !reaches_minor
        || missing_data_that_prevents_plan(inventory).is_some()
    {
        return None;
    }
    let earlier = minor_upgrade_plan
        .iter()
        .flat_map(|plan| &plan.steps)
        .filter(|step| step.to == minor);
    let moved = earlier.clone().filter(|step| step.kind != StepKind::KubeProxy);
    let moved: BTreeSet<&String> = moved.flat_map(|step| step.nodes.iter()).collect();
    let left = progress.left.iter().filter(|(lag, _)| lag.release.minor == minor);
    let below = left
        .filter(|(lag, _)| lag.is_of_node)
        .flat_map(|(_, nodes)| nodes);
    let below = below.filter(|node| !moved.contains(node) && !progress.ahead.contains(*node));
    let below: BTreeSet<&String> = below.collect();

    let flags = PlanOptions::default();
    let writer = StepWriter::new(inventory, &flags);
    let indexes = |is_such: &dyn Fn(&String) -> bool| -> Vec<usize> {
        let all = inventory.nodes.iter().enumerate();
        all.filter(|(_, node)| is_such(&node.name))
            .map(|(index, _)| index)
            .collect()
    };
    let is_carried = |node: &String| below.contains(node) && progress.unfinished.nodes.contains(node);
    let mut steps = Vec::new();
    // A step of the control plane to this minor installs the patch too.
    if !earlier.clone().any(is_control_plane_step) {
        steps.extend(control_plane_patch_steps(
            progress,
            inventory,
            &writer,
            &indexes(&is_carried),
        ));
    }
    let is_hop = |steps: &[Step]| steps.iter().any(|it| it.kind == StepKind::Hop && it.to == minor);
    let has_hop = is_hop(&steps) || minor_upgrade_plan.is_some_and(|plan| is_hop(&plan.steps));
    let nodes = indexes(&|node| below.contains(node) && !(has_hop && is_carried(node)));
    let mut whole = minor_upgrade_plan.cloned().unwrap_or_else(|| Plan {
        proved: true,
        finish_nodes: progress.must_all_nodes_reach_target(),
        ..Plan::default()
    });
    if !nodes.is_empty() {
        let reason = if nodes.iter().all(|&node| is_carried(&inventory.nodes[node].name)) {
            Reason::FinishHop
        } else {
            Reason::FinishNodes { target: minor }
        };
        let is_in_window =
            steps.is_empty() && whole.steps.last().is_some_and(|it| it.kind == StepKind::Kubelets);
        whole.windows += usize::from(!is_in_window);
        whole.node_rolls += nodes.len();
        let roll = NodesChangedByStep {
            nodes,
            kubelet: Some(minor),
            ..NodesChangedByStep::default()
        };
        steps.push(Step {
            window: Some(whole.windows),
            ..writer.node_upgrade_or_rollback_step(&roll, minor, reason)
        });
    }
    if steps.is_empty() {
        return None;
    }
    for step in steps {
        whole.hops += usize::from(step.kind == StepKind::Hop);
        whole.kube_proxy_updates += usize::from(step.kind == StepKind::KubeProxy);
        let number = whole.steps.len() + 1;
        whole.steps.push(Step { number, ..step });
    }
    let staying = progress
        .short
        .iter()
        .filter(|node| !progress.must_node_reach_target(node) && !moved.contains(node));
    let optional: BTreeSet<&String> = staying.chain(&whole.optional).collect();
    whole.optional = optional.into_iter().cloned().collect();
    whole.alternatives.clear();
    Some(whole)
}

/// Drops the steps of `plan` after the one that raises the emulated version, if the kube-apiservers then still lack the
/// requested patch release. No node may get that patch before the control plane.
pub(super) fn drop_steps_awaiting_apiserver_patch(
    plan: &mut Plan,
    progress: &TargetProgress,
    inventory: &Inventory,
) {
    let reaching =
        |kind| (plan.steps.iter()).position(|it| it.kind == kind && it.to == progress.goal.minor());
    let is_unpatched = progress.lacks_patch_on_apiserver
        && reaching(StepKind::Hop).is_none()
        && PlatformSpec::that_upgrades_control_plane(inventory)
            .patches_itself
            .is_none();
    let Some(last) = reaching(StepKind::Emulation).filter(|_| is_unpatched) else {
        return;
    };
    for step in plan.steps.split_off(last + 1) {
        plan.node_rolls -= usize::from(step.kind == StepKind::Kubelets) * step.nodes.len();
        plan.kube_proxy_updates -= usize::from(step.kind == StepKind::KubeProxy);
        plan.alternatives.clear();
    }
    plan.windows = plan.steps.iter().filter_map(|it| it.window).max().unwrap_or(0);
}

fn is_control_plane_step(step: &Step) -> bool {
    match step.kind {
        StepKind::Hop => true,
        StepKind::ControlPlane => step.component != Some(Component::CloudControllerManager),
        StepKind::KubeProxy => step.reason == Reason::FinishHop,
        StepKind::Kubelets | StepKind::Emulation => false,
    }
}

/// The step that installs the requested patch release on the kube-apiservers and on the nodes that the platform upgrades
/// with them, or the steps that finish such an upgrade if it was interrupted.
fn control_plane_patch_steps(
    progress: &TargetProgress,
    inventory: &Inventory,
    writer: &StepWriter<'_>,
    platform_upgraded_node_indexes: &[usize],
) -> Vec<Step> {
    let minor = progress.goal.minor();
    let lacks = |is_such: fn(&LaggingComponent) -> bool| {
        progress
            .left
            .keys()
            .any(|lag| lag.release.minor == minor && is_such(lag))
    };
    let mut daemon_sets =
        KubeProxyDaemonSets::find_in_inventory(inventory, &AutomaticUpgrades::of(inventory));
    for (index, node) in inventory
        .nodes
        .iter()
        .enumerate()
        .filter(|(_, it)| it.is_judged())
    {
        for proxy in node
            .proxies
            .iter()
            .filter(|proxy| proxy.running_or_starting_version().is_some())
        {
            daemon_sets.record_pod_and_get_daemon_set_index(proxy, index);
        }
    }
    let following = daemon_sets
        .all
        .iter()
        .filter(|it| it.follows && !it.nodes.is_empty());
    let following: Vec<_> = following.collect();
    let step = |kind, reason| Step::new(kind, minor, minor, reason);
    if progress.lacks_patch_on_apiserver
        || PlatformSpec::that_upgrades_control_plane(inventory)
            .habits
            .moves_nodes
            && progress.is_requested_vendor_build_missing()
    {
        let hop = step(StepKind::Hop, Reason::Target { target: minor });
        vec![writer.add_nodes_and_proxies_moving_along(hop, platform_upgraded_node_indexes, &following)]
    } else if lacks(|lag| lag.component.is_manager()) {
        vec![writer.add_proxy_workloads_to_step(step(StepKind::ControlPlane, Reason::FinishHop), &following)]
    } else if progress.unfinished.has_kube_proxy && lacks(|lag| !lag.is_of_node) {
        let update = |daemon_set| writer.proxy_update_step(daemon_set, minor, minor, Reason::FinishHop);
        following.into_iter().map(update).collect()
    } else {
        Vec::new()
    }
}
