//! The tasks of the steps that move the control plane, and the nodes that the platform upgrades with it.

use std::collections::BTreeSet;

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::hosts::CommandHosts;
use super::model::{Subject, Task};
use super::script::RunbookWriter;
use super::wait::WaitCommands;
use super::{apiservers_first, etcd, k0s, kubeadm, procedure, quorum, release};
use crate::inventory::component::Component;
use crate::inventory::release::Release;
use crate::inventory::selector;
use crate::inventory::version::Minor;
use crate::plan::steps::{Direction, Step, StepKind};
use crate::platforms::{
    AutomaticUpgrades, FollowsControlPlane, NodeRollback, NodeUpgrader, PlatformSpec, TaskScope,
    TaskTemplate, general,
};

/// The most pools that a note names.
const MOST_POOL_NAMES: usize = 5;

/// The tasks of a step that takes the control plane to another version (a hop), and the nodes that the step also replaces.
/// The step is recorded in `cluster` as done.
pub(super) fn control_plane_tasks_and_replaced_nodes(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
) -> (Vec<Task>, Vec<usize>) {
    let is_up = cluster.direction == Direction::Up;
    let (to, number) = (step.to, step.to.number());
    let template = match cluster.direction {
        Direction::Up if cluster.would_downgrade_control_plane(step.to) => &general::OLDER_SERVERS,
        Direction::Up => match (
            cluster.platform.patches_itself,
            cluster.platform.control_plane_below,
        ) {
            (Some(template), _) if cluster.is_patching => template,
            (_, Some((minor, template))) if number < minor => template,
            _ => cluster.platform.control_plane,
        },
        Direction::Down => cluster
            .platform
            .control_plane_back
            .unwrap_or(&general::CONTROL_PLANE_BACK),
    };
    let mut draft = TaskDraft::new(template, Subject::ControlPlane, to);
    draft.is_vendors_choice = cluster.vendor_chooses_patch(None);
    draft.placeholders.push(("from", step.from.to_string()));
    if let Some(note) = cluster.platform.if_skipping.filter(|_| to > step.from.next()) {
        draft.add_note(note, [("skipped", step.from.next().to_string())]);
    }
    let planned = cluster.indices_of(&step.nodes);
    let moved = nodes_moving_with_control_plane(cluster, step, &planned);
    let is_own_template = is_up && !cluster.would_downgrade_control_plane(step.to);
    draft.newest = newest_running_release_in_scope(cluster, template, to).filter(|_| is_up);
    let is_kubeadm = kubeadm::manages_control_plane(cluster);
    let servers = match cluster.direction {
        Direction::Up if is_kubeadm => kubeadm::servers_in_upgrade_order(cluster, step),
        Direction::Up => servers_in_upgrade_order(cluster, &moved),
        Direction::Down => Vec::new(),
    };
    if is_kubeadm && is_up {
        kubeadm::note_why_upgrade_is_manual(&mut draft, cluster, step.to);
    }
    procedure::add_platform_details_to_control_plane_task(&mut draft, cluster, script, step, &moved);
    cluster.record_planned_node_version(&planned, step.to);
    cluster.record_node_version_as_side_effect(&moved, step.to);
    cluster.record_planned_workload_version(&step.workloads, step.to);
    if is_own_template && PlatformSpec::of_local_cluster(cluster.inventory).is_some() {
        cluster.record_kube_proxy_version_as_side_effect(step.to);
    }
    cluster.control_plane = to;
    cluster.control_plane_lacks_patch &= !cluster.target_is_patch_of(to);
    if is_up {
        add_platform_notes(&mut draft, cluster, script, step, &moved);
    }
    // The tasks of servers name their nodes, and wait for each.
    let is_awaited = |node: &usize| !cluster.node(*node).excluded && !servers.contains(node);
    let awaited: Vec<usize> = moved.iter().copied().filter(is_awaited).collect();
    let mut wait = wait_for_control_plane_step(cluster, script, step, &awaited);
    if !is_up && !cluster.platform.is_managed {
        wait.add_settle_time_for_host_restart();
    }
    if !is_up {
        let hours = cluster.upgraders.iter().map(|it| it.rollback_hours);
        wait.hours = hours.fold(wait.hours, usize::max);
    }
    let tasks = if servers.is_empty() {
        draft.wait_for(wait);
        vec![script.write_task_with_precautions(draft)]
    } else {
        let mut drafts = if is_kubeadm {
            kubeadm::upgrade_task_per_server(cluster, script, step, &servers, wait)
        } else {
            upgrade_task_per_server(cluster, script, step, &servers, wait)
        };
        // What is said of the whole step is said once, before its first command.
        if let Some(first) = drafts.first_mut() {
            first.warning = draft.warning;
            first.notes.extend(draft.notes);
            first.placeholders.extend(draft.placeholders);
        }
        if is_kubeadm {
            etcd::tasks_with_etcd_checks(
                drafts,
                kubeadm::leaves_out_an_apiserver_node(cluster, &servers),
                cluster,
                script,
                (step.from, step.to),
            )
        } else {
            drafts
                .into_iter()
                .map(|draft| script.write_task_with_precautions(draft))
                .collect()
        }
    };
    // A step that only waits for the vendor's patch replaces nothing.
    let acts = !(cluster.is_patching && template.reach == TaskScope::Nothing);
    let is_announced = |&node: &usize| acts && !(servers.contains(&node) && planned.contains(&node));
    (tasks, moved.into_iter().filter(is_announced).collect())
}

/// The highest release of the minor `to` that runs today on any component or node whose version the template's command
/// sets.
fn newest_running_release_in_scope(
    cluster: &SimulatedCluster<'_>,
    template: &TaskTemplate,
    to: Minor,
) -> Option<Release> {
    let follows = |&node: &usize| {
        template.reach == TaskScope::AllNodes || cluster.upgrader(node).follows == FollowsControlPlane::Always
    };
    let nodes = cluster
        .non_virtual_nodes()
        .filter(follows)
        .flat_map(|node| cluster.node_releases_today(node));
    release::newest_of_minor(cluster.control_plane_releases().chain(nodes), to)
}

/// The nodes that change their version in this control plane step: those that the plan lists, and those that the platform
/// takes along.
fn nodes_moving_with_control_plane(
    cluster: &SimulatedCluster<'_>,
    step: &Step,
    planned_nodes: &[usize],
) -> Vec<usize> {
    let carried = AutomaticUpgrades::of(cluster.inventory);
    let follows = |node: usize| {
        let upgrader = cluster.upgrader(node);
        match (upgrader.follows, cluster.direction) {
            (follows, Direction::Down) => {
                follows == FollowsControlPlane::Always
                    && matches!(upgrader.back, NodeRollback::WithControlPlane { .. })
            }
            (FollowsControlPlane::Always, _) => true,
            (FollowsControlPlane::IfLevel, _) => carried.upgrades_node_with_control_plane(cluster.node(node)),
            (FollowsControlPlane::Maybe | FollowsControlPlane::Never, _) => {
                upgrader.server.is_some() && cluster.is_server(node)
            }
        }
    };
    let own: BTreeSet<usize> = planned_nodes.iter().copied().collect();
    let others = cluster.non_virtual_nodes();
    let others = others
        .filter(|&node| follows(node) && cluster.node_has_not_reached(node, step.to) && !own.contains(&node));
    planned_nodes.iter().copied().chain(others).collect()
}

/// The task template for upgrading control plane nodes one by one, if the platform does it that way, as k3s does.
fn one_by_one_server_template(cluster: &SimulatedCluster<'_>) -> Option<&'static TaskTemplate> {
    let mut templates = cluster
        .platform
        .upgraders
        .iter()
        .filter_map(|upgrader| upgrader.server);
    templates.find(|template| template.runs_node_by_node())
}

/// The `moved_nodes` of a control plane upgrade in the order in which the operator upgrades them one by one; empty if one
/// command does it all.
fn servers_in_upgrade_order(cluster: &SimulatedCluster<'_>, moved_nodes: &[usize]) -> Vec<usize> {
    let has_apiserver = moved_nodes.iter().any(|&node| cluster.node(node).has_apiserver);
    if one_by_one_server_template(cluster).is_none() || !has_apiserver {
        return Vec::new();
    }
    // The kubelet of a server with only etcd may not be newer than any kube-apiserver, so it goes last.
    let mut servers = moved_nodes.to_vec();
    servers.sort_by_key(|&node| {
        (
            !cluster.node(node).has_apiserver,
            quorum::control_plane_host_health(cluster, node),
            node,
        )
    });
    servers
}

/// One upgrade task for each of these control plane nodes. The last one also waits for the whole step (`wait_for_step`).
fn upgrade_task_per_server(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
    servers: &[usize],
    wait_for_step: WaitCommands,
) -> Vec<TaskDraft> {
    let template = one_by_one_server_template(cluster).unwrap_or(&general::HOST);
    let mut wait_for_step = Some(wait_for_step);
    let drafts = servers.iter().enumerate().map(|(place, &node)| {
        let own = cluster.node(node);
        let name = script.name_as_shell_word(&own.name);
        let mut draft = TaskDraft::new(template, Subject::Node(own.name.clone()), step.to);
        let mut wait = WaitCommands::default();
        wait.add_condition(
            &format!("node/{name}"),
            cluster.control_plane_release_to_wait_for(step.to),
        );
        wait.names_excluded_host = own.excluded;
        match wait_for_step.take_if(|_| place + 1 == servers.len()) {
            Some(wait_for_step) => wait.join(wait_for_step),
            None if own.has_apiserver => {
                wait.add_condition(
                    &format!("control-plane,node/{name}"),
                    cluster.control_plane_release_to_wait_for(step.to),
                );
            }
            None => {}
        }
        wait.add_settle_time_for_host_restart();
        draft.wait_for(wait);
        draft.hosts = Some(CommandHosts::One(name));
        quorum::add_wait_for_other_control_plane_hosts(&mut draft, (cluster, script), node, servers);
        if !own.has_apiserver {
            apiservers_first::add_wait_for_apiservers(&mut draft, cluster, script);
        }
        draft
    });
    drafts.collect()
}

/// The `kubectl skew wait` at the end of a control plane step: for the control plane, the DaemonSets that move with it, and
/// these nodes.
fn wait_for_control_plane_step(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
    nodes: &[usize],
) -> WaitCommands {
    let mut wait = WaitCommands::default();
    wait.add_condition(
        "control-plane",
        cluster.control_plane_release_to_wait_for(step.to),
    );
    wait.add_conditions_for_daemon_sets((cluster, script), step);
    let has_reached = |node: usize| {
        cluster.node_minor_after_steps(node).is_some() && !cluster.node_has_not_reached(node, step.to)
    };
    if !nodes.is_empty() && cluster.non_excluded_real_nodes().all(has_reached) {
        wait.nodes += nodes.len();
        wait.add_condition("nodes", cluster.control_plane_release_to_wait_for(step.to));
    } else {
        wait.add_conditions_for_nodes((cluster, script), nodes, (step.from, step.to));
    }
    wait
}

/// Adds the notes that the platform and its node upgrade tools have for this control plane upgrade. `cluster` already shows
/// its result.
fn add_platform_notes(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
    moved_nodes: &[usize],
) {
    draft.warning = cluster.distribution().server_warning;
    let own = cluster.platform.notes.iter();
    let own = own.filter(|(minors, _)| minors.contains(&step.to.number()) && !cluster.is_patching);
    draft.notes.extend(own.map(|(_, note)| note));

    for upgrader in &cluster.upgraders {
        note_effect_on_nodes_of_upgrader(draft, cluster, script, upgrader, moved_nodes);
    }
}

/// Adds the note that says what a control plane upgrade means for the nodes of `upgrader`, if the step has upgraded some of
/// them, or has left them behind.
fn note_effect_on_nodes_of_upgrader(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    upgrader: &NodeUpgrader,
    moved_nodes: &[usize],
) {
    let Some(note) = upgrader.with_control_plane else {
        return;
    };
    let mut nodes: Vec<usize> = match upgrader.follows {
        FollowsControlPlane::Always | FollowsControlPlane::IfLevel => moved_nodes.to_vec(),
        FollowsControlPlane::Never if cluster.is_patching => return,
        FollowsControlPlane::Maybe | FollowsControlPlane::Never => cluster
            .non_virtual_nodes()
            .filter(|&node| cluster.node_has_not_reached(node, draft.to))
            .collect(),
    };
    nodes.retain(|&node| cluster.upgrader(node) == upgrader);
    let name_for_no_pool = selector::pool_name_for_unpooled_nodes(&cluster.inventory.nodes);
    let pools: BTreeSet<&str> = (cluster.split_by_pool(&nodes).iter())
        .map(|own| cluster.node(own[0]).pool.as_deref().unwrap_or(name_for_no_pool))
        .collect();
    if pools.is_empty() {
        return;
    }
    let names = pools.iter().take(MOST_POOL_NAMES);
    let names: Vec<String> = names
        .map(|pool| format!("`{}`", script.name_as_shell_word(pool)))
        .collect();
    let more = if pools.len() > MOST_POOL_NAMES {
        " and its other pools"
    } else {
        ""
    };
    draft.notes.push(note);
    // Each upgrader has its own word, because a step may have the notes of several.
    draft.placeholders.push((upgrader.name, names.join(", ") + more));
}

/// The tasks of a step that changes the version of a single component or the emulated version, or finishes an interrupted
/// control plane upgrade.
pub(super) fn single_component_step_tasks(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
) -> Vec<Task> {
    let is_own =
        step.kind != StepKind::Emulation && step.component != Some(Component::CloudControllerManager);
    let is_kubeadm = is_own && kubeadm::manages_control_plane(cluster);
    let repairs = is_own && cluster.direction == Direction::Up;
    let is_repaired = repairs && cluster.repaired >= Some(step.to);
    let instead_of_repeating = repairs
        .then(|| k0s::kube_proxy_template_if_apply_skips_minor(cluster, step.to))
        .flatten();
    if repairs
        && !is_repaired
        && instead_of_repeating.is_none()
        && let Some(tasks) = repeat_interrupted_upgrade(cluster, script, step)
    {
        return tasks;
    }
    let template = match step.kind {
        StepKind::Emulation => cluster.platform.emulation,
        _ if is_repaired => &general::ONLY_WAIT,
        StepKind::KubeProxy if let Some(template) = instead_of_repeating => template,
        StepKind::KubeProxy if !is_kubeadm => &general::GOES_ON,
        _ if is_own && !repairs => cluster.platform.component_back,
        _ => &general::COMPONENT,
    };
    let name = step.component.map(Component::name);
    let mut draft = TaskDraft::new(
        template,
        name.map_or(Subject::ControlPlane, Subject::Component),
        step.to,
    );
    draft.is_by_minor = !is_own;
    if step.component == Some(Component::CloudControllerManager) {
        draft
            .notes
            .extend(cluster.inventory.cloud_manager.instruction_if_pinned());
    }
    draft.is_vendors_choice = cluster.vendor_chooses_patch(None);
    let component = name.unwrap_or("kube-controller-manager and kube-scheduler");
    draft.placeholders.push(("component", component.to_owned()));
    let mut wait = WaitCommands::default();
    cluster.record_planned_workload_version(&step.workloads, step.to);
    if step.kind == StepKind::KubeProxy {
        wait.add_conditions_for_daemon_sets((cluster, script), step);
        if wait.is_empty() {
            wait.add_conditions_for_kube_proxies(
                (cluster, script),
                &cluster.indices_of(&step.nodes),
                step.to,
            );
        }
    } else {
        let release = if is_own {
            cluster.control_plane_release_to_wait_for(step.to)
        } else {
            step.to.into()
        };
        wait.add_condition(name.unwrap_or("control-plane"), release);
    }
    if is_kubeadm && !repairs {
        wait.add_settle_time_for_host_restart();
    }
    draft.wait_for(wait);
    if is_kubeadm && repairs && !is_repaired {
        kubeadm::note_why_upgrade_is_manual(&mut draft, cluster, step.to);
    }
    if step.kind == StepKind::Emulation {
        cluster.control_plane = step.to;
    } else {
        apiservers_first::add_wait_for_apiservers(&mut draft, cluster, script);
    }
    vec![script.write_task_with_precautions(draft)]
}

/// The tasks that finish an interrupted control plane upgrade by repeating its command, which upgrades
/// kube-controller-manager, kube-scheduler and kube-proxy. `None` if the platform has no such command, or it would
/// downgrade something.
fn repeat_interrupted_upgrade(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
) -> Option<Vec<Task>> {
    let mut wait = WaitCommands::default();
    // The command does not move a cloud-controller-manager.
    let instances = cluster.inventory.instances.iter();
    for instance in instances.filter(|it| it.judged && it.component != Component::CloudControllerManager) {
        wait.add_condition(
            instance.component.name(),
            cluster.control_plane_release_to_wait_for(step.to),
        );
    }
    wait.add_conditions_for_daemon_sets((cluster, script), step);
    let tasks = if kubeadm::manages_control_plane(cluster) {
        let servers = Some(kubeadm::servers_in_upgrade_order(cluster, step)).filter(|it| !it.is_empty())?;
        let drafts = kubeadm::upgrade_task_per_server(cluster, script, step, &servers, wait);
        etcd::tasks_with_etcd_checks(
            drafts,
            kubeadm::leaves_out_an_apiserver_node(cluster, &servers),
            cluster,
            script,
            (step.from, step.to),
        )
    } else if cluster.platform.habits.sets_one_version && !cluster.would_downgrade_control_plane(step.to) {
        let template = cluster.platform.control_plane;
        let mut draft = TaskDraft::new(template, Subject::ControlPlane, step.to);
        draft.newest = newest_running_release_in_scope(cluster, template, step.to);
        procedure::add_platform_details_to_repeated_upgrade(&mut draft, cluster, script);
        cluster.record_node_version_as_side_effect(
            &nodes_moving_with_control_plane(cluster, step, &[]),
            step.to,
        );
        draft.wait_for(wait);
        vec![script.write_task_with_precautions(draft)]
    } else {
        return None;
    };
    cluster.record_planned_workload_version(&step.workloads, step.to);
    cluster.repaired = Some(step.to);
    cluster.control_plane_lacks_patch &= !cluster.target_is_patch_of(step.to);
    Some(tasks)
}
