//! The tasks of the steps that move the control plane, and the nodes that the platform upgrades with it.

use std::collections::BTreeSet;

use super::cluster::Cluster;
use super::draft::TaskDraft;
use super::hosts::Hosts;
use super::model::{Subject, Task};
use super::script::Script;
use super::wait::Wait;
use super::{etcd, k0s, kubeadm, procedure, quorum, release};
use crate::inventory::component::Component;
use crate::inventory::release::Release;
use crate::inventory::selector;
use crate::inventory::version::Minor;
use crate::plan::steps::{Direction, Step, StepKind};
use crate::platforms::{Back, Carried, Follows, Reach, Row, Spec, Upgrader, general};

/// The most pools that a note names.
const MOST_POOL_NAMES: usize = 5;

/// The tasks of a step that takes the control plane to another version (a hop), and the nodes that the step also replaces.
/// The step is recorded in `cluster` as done.
pub(super) fn hop_tasks(
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    step: &Step,
) -> (Vec<Task>, Vec<usize>) {
    let is_up = cluster.direction == Direction::Up;
    let (to, number) = (step.to, step.to.number());
    let row = match cluster.direction {
        Direction::Up if cluster.would_downgrade_control_plane(step.to) => &general::OLDER_SERVERS,
        Direction::Up => match (
            cluster.platform.patches_itself,
            cluster.platform.control_plane_below,
        ) {
            (Some(row), _) if cluster.is_patching => row,
            (_, Some((minor, row))) if number < minor => row,
            _ => cluster.platform.control_plane,
        },
        Direction::Down => cluster
            .platform
            .control_plane_back
            .unwrap_or(&general::CONTROL_PLANE_BACK),
    };
    let mut draft = TaskDraft::new(row, Subject::ControlPlane, to);
    draft.is_vendors_choice = cluster.vendor_chooses_patch(None);
    draft.words.push(("from", step.from.to_string()));
    if let Some(note) = cluster.platform.if_skipping.filter(|_| to > step.from.next()) {
        draft.add_note(note, [("skipped", step.from.next().to_string())]);
    }
    let planned = cluster.indices_of(&step.nodes);
    let moved = moved_nodes(cluster, step, &planned);
    let is_own_row = is_up && !cluster.would_downgrade_control_plane(step.to);
    draft.newest = newest_release_set_by(cluster, row, to).filter(|_| is_up);
    let is_kubeadm = kubeadm::manages_control_plane(cluster);
    let servers = match cluster.direction {
        Direction::Up if is_kubeadm => kubeadm::servers_in_order(cluster, step),
        Direction::Up => servers_in_order(cluster, &moved),
        Direction::Down => Vec::new(),
    };
    if is_kubeadm && is_up {
        kubeadm::note_by_hand(&mut draft, cluster, step.to);
    }
    procedure::add_platform_details_to_hop(&mut draft, cluster, script, step, &moved);
    cluster.record_planned_move(&planned, step.to);
    cluster.record_unplanned_move(&moved, step.to);
    cluster.record_workload_move(&step.workloads, step.to);
    if is_own_row && Spec::local(cluster.inventory).is_some() {
        cluster.record_unplanned_kube_proxy_move(step.to);
    }
    cluster.control_plane = to;
    cluster.control_plane_lacks_patch &= !cluster.has_typed_patch(to);
    if is_up {
        add_platform_notes(&mut draft, cluster, script, step, &moved);
    }
    // The tasks of servers name their nodes, and wait for each.
    let is_awaited = |node: &usize| !cluster.node(*node).excluded && !servers.contains(node);
    let awaited: Vec<usize> = moved.iter().copied().filter(is_awaited).collect();
    let mut wait = wait_for_hop(cluster, script, step, &awaited);
    if !is_up && !cluster.platform.is_managed {
        wait.outlast_host_restart();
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
            kubeadm::server_drafts(cluster, script, step, &servers, wait)
        } else {
            server_drafts(cluster, script, step, &servers, wait)
        };
        // What is said of the whole step is said once, before its first command.
        if let Some(first) = drafts.first_mut() {
            first.warning = draft.warning;
            first.notes.extend(draft.notes);
            first.words.extend(draft.words);
        }
        if is_kubeadm {
            etcd::tasks_with_etcd_checks(
                drafts,
                kubeadm::skips_a_host(cluster, &servers),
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
    let acts = !(cluster.is_patching && row.reach == Reach::Nothing);
    let is_announced = |&node: &usize| acts && !(servers.contains(&node) && planned.contains(&node));
    (tasks, moved.into_iter().filter(is_announced).collect())
}

/// The highest release of the minor `to` that runs today on anything whose version this row sets.
fn newest_release_set_by(cluster: &Cluster<'_>, row: &Row, to: Minor) -> Option<Release> {
    let follows =
        |&node: &usize| row.reach == Reach::AllNodes || cluster.upgrader(node).follows == Follows::Always;
    let nodes = cluster
        .real_nodes()
        .filter(follows)
        .flat_map(|node| cluster.releases_today(node));
    release::newest_of_minor(cluster.control_plane_releases().chain(nodes), to)
}

/// The nodes that move in the hop: those of the plan, and those that the platform takes along.
fn moved_nodes(cluster: &Cluster<'_>, step: &Step, planned: &[usize]) -> Vec<usize> {
    let carried = Carried::of(cluster.inventory);
    let follows = |node: usize| {
        let upgrader = cluster.upgrader(node);
        match (upgrader.follows, cluster.direction) {
            (follows, Direction::Down) => {
                follows == Follows::Always && matches!(upgrader.back, Back::WithControlPlane { .. })
            }
            (Follows::Always, _) => true,
            (Follows::IfLevel, _) => carried.moves_node(cluster.node(node)),
            (Follows::Maybe | Follows::Never, _) => upgrader.server.is_some() && cluster.is_server(node),
        }
    };
    let own: BTreeSet<usize> = planned.iter().copied().collect();
    let others = cluster.real_nodes();
    let others =
        others.filter(|&node| follows(node) && cluster.is_short_of(node, step.to) && !own.contains(&node));
    planned.iter().copied().chain(others).collect()
}

/// The row with which the operator upgrades the servers one by one, as on k3s.
fn server_row(cluster: &Cluster<'_>) -> Option<&'static Row> {
    let mut rows = cluster
        .platform
        .upgraders
        .iter()
        .filter_map(|upgrader| upgrader.server);
    rows.find(|row| row.is_by_host())
}

/// The `moved` nodes that [`server_row`] upgrades one by one, in order; empty if one command does it all.
fn servers_in_order(cluster: &Cluster<'_>, moved: &[usize]) -> Vec<usize> {
    let has_apiserver = moved.iter().any(|&node| cluster.node(node).has_apiserver);
    if server_row(cluster).is_none() || !has_apiserver {
        return Vec::new();
    }
    // The kubelet of a server with only etcd may not be newer than any kube-apiserver, so it goes last.
    let mut servers = moved.to_vec();
    servers.sort_by_key(|&node| {
        (
            !cluster.node(node).has_apiserver,
            quorum::host_state(cluster, node),
            node,
        )
    });
    servers
}

/// One task for each server. The last one also has `wait_for_step`.
fn server_drafts(
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    step: &Step,
    servers: &[usize],
    wait_for_step: Wait,
) -> Vec<TaskDraft> {
    let row = server_row(cluster).unwrap_or(&general::HOST);
    let mut wait_for_step = Some(wait_for_step);
    let drafts = servers.iter().enumerate().map(|(place, &node)| {
        let own = cluster.node(node);
        let name = script.safe_name(&own.name);
        let mut draft = TaskDraft::new(row, Subject::Node(own.name.clone()), step.to);
        let mut wait = Wait::default();
        wait.add_condition(&format!("node/{name}"), cluster.awaited_release(step.to));
        wait.names_excluded_host = own.excluded;
        match wait_for_step.take_if(|_| place + 1 == servers.len()) {
            Some(wait_for_step) => wait.join(wait_for_step),
            None if own.has_apiserver => {
                wait.add_condition(
                    &format!("control-plane,node/{name}"),
                    cluster.awaited_release(step.to),
                );
            }
            None => {}
        }
        wait.outlast_host_restart();
        draft.wait_for(wait);
        draft.hosts = Some(Hosts::One(name));
        quorum::wait_for_other_hosts(&mut draft, (cluster, script), node, servers);
        draft
    });
    drafts.collect()
}

/// The wait for all that a hop moves.
fn wait_for_hop(cluster: &Cluster<'_>, script: &mut Script, step: &Step, nodes: &[usize]) -> Wait {
    let mut wait = Wait::default();
    wait.add_condition("control-plane", cluster.awaited_release(step.to));
    wait.add_workloads((cluster, script), step);
    let has_reached =
        |node: usize| cluster.minor_of_node(node).is_some() && !cluster.is_short_of(node, step.to);
    if !nodes.is_empty() && cluster.judged_nodes().all(has_reached) {
        wait.nodes += nodes.len();
        wait.add_condition("nodes", cluster.awaited_release(step.to));
    } else {
        wait.add_nodes((cluster, script), nodes, (step.from, step.to));
    }
    wait
}

/// Adds what the platform and the upgraders say of this upgrade. `cluster` already shows its result.
fn add_platform_notes(
    draft: &mut TaskDraft,
    cluster: &Cluster<'_>,
    script: &mut Script,
    step: &Step,
    moved: &[usize],
) {
    draft.warning = cluster.distribution().server_warning;
    let own = cluster.platform.notes.iter();
    let own = own.filter(|(minors, _)| minors.contains(&step.to.number()) && !cluster.is_patching);
    draft.notes.extend(own.map(|(_, note)| note));

    for upgrader in &cluster.upgraders {
        add_upgrader_note(draft, cluster, script, upgrader, moved);
    }
}

/// Adds the upgrader's note if the step has moved its nodes, or has left them behind.
fn add_upgrader_note(
    draft: &mut TaskDraft,
    cluster: &Cluster<'_>,
    script: &mut Script,
    upgrader: &Upgrader,
    moved: &[usize],
) {
    let Some(note) = upgrader.with_control_plane else {
        return;
    };
    let mut nodes: Vec<usize> = match upgrader.follows {
        Follows::Always | Follows::IfLevel => moved.to_vec(),
        Follows::Never if cluster.is_patching => return,
        Follows::Maybe | Follows::Never => cluster
            .real_nodes()
            .filter(|&node| cluster.is_short_of(node, draft.to))
            .collect(),
    };
    nodes.retain(|&node| cluster.upgrader(node) == upgrader);
    let name_for_no_pool = selector::name_for_no_pool(&cluster.inventory.nodes);
    let pools: BTreeSet<&str> = (cluster.split_by_pool(&nodes).iter())
        .map(|own| cluster.node(own[0]).pool.as_deref().unwrap_or(name_for_no_pool))
        .collect();
    if pools.is_empty() {
        return;
    }
    let names = pools.iter().take(MOST_POOL_NAMES);
    let names: Vec<String> = names
        .map(|pool| format!("`{}`", script.safe_name(pool)))
        .collect();
    let more = if pools.len() > MOST_POOL_NAMES {
        " and its other pools"
    } else {
        ""
    };
    draft.notes.push(note);
    // Each upgrader has its own word, because a step may have the notes of several.
    draft.words.push((upgrader.name, names.join(", ") + more));
}

/// The tasks of a step that moves a single component or the emulated version, or finishes an interrupted step.
pub(super) fn component_tasks(cluster: &mut Cluster<'_>, script: &mut Script, step: &Step) -> Vec<Task> {
    let is_own =
        step.kind != StepKind::Emulation && step.component != Some(Component::CloudControllerManager);
    let is_kubeadm = is_own && kubeadm::manages_control_plane(cluster);
    let repairs = is_own && cluster.direction == Direction::Up;
    let is_repaired = repairs && cluster.repaired >= Some(step.to);
    let instead_of_repeating = repairs
        .then(|| k0s::row_if_repeating_skips(cluster, step.to))
        .flatten();
    if repairs
        && !is_repaired
        && instead_of_repeating.is_none()
        && let Some(tasks) = repeat_interrupted_upgrade(cluster, script, step)
    {
        return tasks;
    }
    let row = match step.kind {
        StepKind::Emulation => cluster.platform.emulation,
        _ if is_repaired => &general::ONLY_WAIT,
        StepKind::KubeProxy if let Some(row) = instead_of_repeating => row,
        StepKind::KubeProxy if !is_kubeadm => &general::GOES_ON,
        _ if is_own && !repairs => cluster.platform.component_back,
        _ => &general::COMPONENT,
    };
    let name = step.component.map(Component::name);
    let mut draft = TaskDraft::new(
        row,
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
    draft.words.push(("component", component.to_owned()));
    let mut wait = Wait::default();
    cluster.record_workload_move(&step.workloads, step.to);
    if step.kind == StepKind::KubeProxy {
        wait.add_workloads((cluster, script), step);
        if wait.is_empty() {
            wait.add_kube_proxies((cluster, script), &cluster.indices_of(&step.nodes), step.to);
        }
    } else {
        let release = if is_own {
            cluster.awaited_release(step.to)
        } else {
            step.to.into()
        };
        wait.add_condition(name.unwrap_or("control-plane"), release);
    }
    if is_kubeadm && !repairs {
        wait.outlast_host_restart();
    }
    draft.wait_for(wait);
    if is_kubeadm && repairs && !is_repaired {
        kubeadm::note_by_hand(&mut draft, cluster, step.to);
    }
    if step.kind == StepKind::Emulation {
        cluster.control_plane = step.to;
    }
    vec![script.write_task_with_precautions(draft)]
}

/// The tasks that finish a control plane step by the command that began it, which moves both managers and kube-proxy;
/// `None` if the platform has no such command, or it would take something back.
fn repeat_interrupted_upgrade(
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    step: &Step,
) -> Option<Vec<Task>> {
    let mut wait = Wait::default();
    // The command does not move a cloud-controller-manager.
    let instances = cluster.inventory.instances.iter();
    for instance in instances.filter(|it| it.judged && it.component != Component::CloudControllerManager) {
        wait.add_condition(instance.component.name(), cluster.awaited_release(step.to));
    }
    wait.add_workloads((cluster, script), step);
    let tasks = if kubeadm::manages_control_plane(cluster) {
        let servers = Some(kubeadm::servers_in_order(cluster, step)).filter(|it| !it.is_empty())?;
        let drafts = kubeadm::server_drafts(cluster, script, step, &servers, wait);
        etcd::tasks_with_etcd_checks(
            drafts,
            kubeadm::skips_a_host(cluster, &servers),
            cluster,
            script,
            (step.from, step.to),
        )
    } else if cluster.platform.habits.sets_one_version && !cluster.would_downgrade_control_plane(step.to) {
        let row = cluster.platform.control_plane;
        let mut draft = TaskDraft::new(row, Subject::ControlPlane, step.to);
        draft.newest = newest_release_set_by(cluster, row, step.to);
        procedure::add_platform_details_to_repeated_hop(&mut draft, cluster, script);
        cluster.record_unplanned_move(&moved_nodes(cluster, step, &[]), step.to);
        draft.wait_for(wait);
        vec![script.write_task_with_precautions(draft)]
    } else {
        return None;
    };
    cluster.record_workload_move(&step.workloads, step.to);
    cluster.repaired = Some(step.to);
    cluster.control_plane_lacks_patch &= !cluster.has_typed_patch(step.to);
    Some(tasks)
}
