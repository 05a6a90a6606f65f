//! The tasks of a step that upgrades nodes: one for each pool, and one for each control-plane node.

use std::collections::{BTreeMap, BTreeSet};

use super::batch::NodeBatch;
use super::cluster::{Cluster, split_by_key};
use super::deadline::Deadlines;
use super::draft::{TaskDraft, Uncordons};
use super::hosts::Hosts;
use super::model::{Subject, Task};
use super::script::Script;
use super::selection;
use super::wait::Wait;
use super::{cordoned, k0s, kubeadm, loops, procedure, quorum, release, talos};
use crate::inventory::release::Release;
use crate::inventory::version::Minor;
use crate::plan::steps::Direction;
use crate::platforms::{Back, Follows, Procedure, Reach, Row, general};

/// The tasks that move `nodes` in this step, and the other nodes that their commands also replace. The moves are recorded
/// in `cluster`.
pub(super) fn node_tasks(
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    deadlines: &Deadlines<'_>,
    nodes: &[usize],
) -> (Vec<Task>, Vec<usize>) {
    let to = deadlines.step.to;
    let for_all = talos::row_for_all_kubelets(cluster, nodes, to);
    let row_of = |cluster: &Cluster<'_>, node| match cluster.direction {
        _ if cluster.was_moved_early_to(node, to) => &general::ONLY_WAIT,
        _ if let Some(row) = for_all
            && talos::manages_node(cluster, node) =>
        {
            row
        }
        Direction::Down => rollback_row(cluster, node),
        Direction::Up => upgrade_row(cluster, node, to),
    };
    cluster.node_steps += 1;
    let are_many = cordoned::cordoned_hosts(cluster).len() > selection::MOST_NAMES;
    let is_cordoned = |cluster: &Cluster<'_>, node| {
        cluster.node(node).cordoned
            && row_of(cluster, node).reach == Reach::DrainedHosts
            && !cluster.node(node).is_leaving()
    };
    let leaders = leader_by_node_of_role(cluster, nodes, to);
    let mut parts = split_by_key(nodes, |node| {
        let node = leaders.get(&node).copied().unwrap_or(node);
        let (own, row) = (cluster.node(node), row_of(cluster, node));
        let is_by_host = row.is_by_host();
        let is_back = cluster.direction == Direction::Down;
        let is_server = (is_by_host || is_back) && cluster.is_server(node);
        let alone = (is_server || is_cordoned(cluster, node) && !are_many).then_some(node);
        let host = is_by_host.then(|| (own.cordoned, is_cordoned(cluster, node), own.ready == Some(false)));
        let packages =
            (is_by_host && kubeadm::manages_node(cluster, node)).then(|| cluster.package_manager_of(node));
        let upgrader = (cluster.upgrader(node), cluster.group_name(node));
        // A query finds the hosts of a patch by the version that they run.
        let patch = own
            .kubelet
            .raw
            .as_ref()
            .filter(|_| is_by_host && cluster.is_patching);
        let pool = (!upgrader.0.makes_pools).then_some(&own.pool);
        (pool, row, upgrader, alone, host, packages, patch)
    });
    for part in &mut parts {
        part.sort_by_key(|node| leaders.get(node) != Some(node));
    }
    // Servers that are not well go first, and cordoned hosts, so that they can take the pods of the others. Pools have the
    // order of the plan, and the lowest patch of each goes first, so that its wait can tell it from the others.
    let pools = cluster.split_by_pool(nodes).into_iter().enumerate();
    let pools = pools.map(|(place, own)| {
        (
            &cluster.node(own[0]).pool,
            (deadlines.pool_move(cluster, &own).urgency(), place),
        )
    });
    let pools: BTreeMap<_, _> = pools.collect();
    parts.sort_by_cached_key(|part| {
        let node = part[0];
        let worker = (!cluster.is_server(node)).then(|| {
            (
                pools[&cluster.node(node).pool],
                cluster.release_of_node(node).filter(|_| cluster.is_patching),
            )
        });
        (
            quorum::host_state(cluster, node),
            !is_cordoned(cluster, node),
            worker,
        )
    });
    let to_uncordon: Vec<usize> = (0..parts.len())
        .filter(|&place| is_cordoned(cluster, parts[place][0]))
        .collect();
    // An earlier task of this step may have carried the nodes along, so the row is chosen again.
    let (mut tasks, mut others) = (Vec::new(), Vec::new());
    for (place, part) in parts.iter().enumerate() {
        let row = row_or_replan(cluster, row_of(cluster, part[0]), part[0], to);
        if are_many && to_uncordon.first() == Some(&place) {
            tasks.push(cordoned::uncordon_many_task(
                cluster,
                script,
                Some(cluster.control_plane),
            ));
        }
        let (task, carried) = task_for_row(cluster, script, deadlines, row, part, are_many);
        tasks.push(task);
        others.extend(carried);
        if to_uncordon.contains(&place) && !are_many {
            tasks.push(cordoned::uncordon_one_task(cluster, script, part[0]));
        } else if to_uncordon.last() == Some(&place) {
            tasks.push(cordoned::uncordon_many_task(
                cluster,
                script,
                Some(cluster.control_plane),
            ));
        }
    }
    if !others.is_empty() {
        let own: BTreeSet<usize> = nodes.iter().copied().collect();
        others.retain(|node| !own.contains(node));
    }
    (tasks, others)
}

/// Maps each node that a command for a whole role replaces in this step to the node whose task has that command.
fn leader_by_node_of_role(cluster: &Cluster<'_>, nodes: &[usize], to: Minor) -> BTreeMap<usize, usize> {
    let mut leaders = BTreeMap::new();
    for &node in nodes {
        let batch = NodeBatch::of(cluster, node);
        let is_by_role = matches!(batch, NodeBatch::Role(_)) && cluster.direction == Direction::Up;
        if is_by_role && !cluster.was_moved_early_to(node, to) && !leaders.contains_key(&node) {
            leaders.extend(
                batch
                    .members(cluster, node)
                    .into_iter()
                    .map(|other| (other, node)),
            );
        }
    }
    leaders
}

/// The row that upgrades a node.
fn upgrade_row(cluster: &Cluster<'_>, node: usize, to: Minor) -> &'static Row {
    let upgrader = cluster.upgrader(node);
    if let Some(row) = upgrader.new_pool.filter(|_| cluster.needs_new_pool(node)) {
        row
    } else if let Some(row) = cluster.stranded_row(node, to) {
        row
    } else if upgrader.upgrade.reach == Reach::AllNodes
        && cluster.would_downgrade_control_plane(cluster.control_plane)
    {
        &general::HOST
    } else if kubeadm::manages_node(cluster, node) {
        kubeadm::kubelet_row(cluster, node, to)
    } else {
        let server = upgrader.server.filter(|_| cluster.is_server(node));
        // The vendor completes a version with its highest patch or build, which may be above the control plane's.
        let is_open = cluster.typed_patch_goal(to).is_none_or(|goal| {
            !goal.release.has_build()
                && cluster
                    .patched_control_plane(to)
                    .is_some_and(|it| it.may_be(goal.release))
        });
        // Without a version, the vendor may take that of the binary, which no node may run during an emulation.
        let mut instances = cluster.inventory.instances.iter();
        let emulates = instances.any(|it| it.emulated.is_some() && it.binary() > Some(to));
        let level = upgrader
            .to_control_plane
            .filter(|_| to == cluster.control_plane && is_open && !emulates);
        server.or(level).unwrap_or(upgrader.upgrade)
    }
}

/// Returns `row`, or the instruction to plan again if `row` sets one version for a pool in which a build is above the
/// control plane's.
fn row_or_replan(cluster: &Cluster<'_>, row: &'static Row, node: usize, to: Minor) -> &'static Row {
    let newest = newest_release_set_by(cluster, row, node, to)
        .filter(|it| row.reach == Reach::Subject && it.has_build());
    match newest.zip(cluster.patched_control_plane(to)) {
        Some((own, limit)) if own.is_above(limit) => &general::ABOVE_CONTROL_PLANE,
        _ => row,
    }
}

/// The row that takes a node back.
fn rollback_row(cluster: &Cluster<'_>, node: usize) -> &'static Row {
    match cluster.upgrader(node).back {
        _ if cluster.is_server(node) => &general::CONTROL_PLANE_NODE_BACK,
        Back::By(row) => row,
        Back::WithControlPlane { .. } => &general::NODES_BACK,
    }
}

/// The task for nodes with one row, and the other nodes that its command takes along.
fn task_for_row(
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    deadlines: &Deadlines<'_>,
    row: &'static Row,
    nodes: &[usize],
    many_are_cordoned: bool,
) -> (Task, Vec<usize>) {
    let (first, planned) = (nodes[0], deadlines.step.to);
    let (own, upgrader) = (cluster.node(first), cluster.upgrader(first));
    let is_up = cluster.direction == Direction::Up;
    let is_only_wait = row.reach == Reach::Nothing;
    let takes_latest =
        is_up && !is_only_wait && upgrader.takes_latest && cluster.stranded_row(first, planned).is_none();
    let to = if takes_latest {
        cluster.control_plane.max(planned)
    } else {
        planned
    };
    let moves = deadlines.pool_move(cluster, nodes);
    let before = if is_up { moves.highest } else { moves.lowest };
    let skips_minors = is_up && moves.lowest.next() < to;
    let is_single = cluster.is_server(first) || (own.pool.is_none() || own.cordoned) && row.is_by_host();
    let is_alone = nodes.len() == 1 && is_single && (row.is_by_host() || !is_up);
    let pools = cluster.split_by_pool(nodes);
    let subject = if is_alone {
        Subject::Node(own.name.clone())
    } else if upgrader.makes_pools || pools.len() > 1 {
        Subject::Pools(pools.iter().map(|it| cluster.node(it[0]).pool.clone()).collect())
    } else {
        Subject::Pool
    };
    let mut draft = TaskDraft::new(row, subject, to);
    draft.newest = newest_release_set_by(cluster, row, first, to);
    draft.is_vendors_choice = cluster.vendor_chooses_patch(Some(first));
    draft
        .words
        .push(("control-plane", cluster.control_plane.to_string()));
    let group = cluster.group_name(first).or(own.pool.as_deref());
    draft
        .words
        .extend(group.map(|name| ("group", script.safe_name(name))));
    if is_up && cluster.is_server(first) {
        draft.warning = cluster.distribution().server_warning;
    } else if is_up {
        k0s::warn_of_worker_config(&mut draft, cluster);
    }
    if to != planned {
        draft.add_note(general::ALWAYS_LATEST, [("planned", planned.to_string())]);
    }
    if let Some(note) = row.if_crossing
        && moves.lowest.number() < note.minor
        && note.minor <= to.number()
    {
        draft.add_note(note.text, []);
    }
    let has_rollout = deadlines.rest.has_rollout;
    if row.is_by_host() {
        prepare_host_loop(&mut draft, cluster, script, nodes, many_are_cordoned);
        if cluster.is_server(first) {
            let of_step = cluster.indices_of(&deadlines.step.nodes);
            quorum::wait_for_other_hosts(&mut draft, (cluster, script), first, &of_step);
        } else if upgrader.is_unknown {
            draft.ending = if has_rollout {
                general::OR_REPLACED_IN_ROLLOUT
            } else {
                general::OR_REPLACED
            };
        }
    } else if !is_only_wait && row.procedure != Procedure::WorkerPlay && !cluster.needs_new_pool(first) {
        add_upgrader_notes(&mut draft, cluster, script, nodes, skips_minors);
    }
    procedure::add_platform_details_to_node_task(&mut draft, cluster, script, nodes, has_rollout);
    if kubeadm::manages_node(cluster, first) {
        kubeadm::add_node_notes(&mut draft, cluster, nodes);
    }
    if row.renames_nodes {
        draft
            .notes
            .extend((is_up && has_rollout).then_some(general::RENAMED_IN_ROLLOUT));
        cluster.record_replacement(nodes);
    }
    cluster.record_planned_move(nodes, planned);
    let others = if is_only_wait {
        Vec::new()
    } else {
        move_rest_of_batch(&mut draft, cluster, script, nodes)
    };
    if !is_alone {
        note_rest_of_pool(&mut draft, cluster, &[nodes, &others].concat());
    }
    let mut wait = Wait::default();
    // A replacement has a new name, so the ending for a worker that may be replaced waits for the pool.
    if is_alone && draft.ending.is_empty() {
        let name = script.safe_name(&own.name);
        wait.add_host(cluster, (first, &name), to);
        draft.hosts = Some(Hosts::One(name));
    } else {
        // The wait for a role selects the nodes of its other upgraders too.
        let (awaited, led): (Vec<usize>, Vec<usize>) = nodes
            .iter()
            .partition(|&&node| cluster.upgrader(node) == upgrader);
        wait.nodes += led.len();
        wait.add_nodes((cluster, script), &awaited, (before, to));
    }
    draft.wait_for(wait);
    draft.moves = Some(moves);
    (script.write_task_with_precautions(draft), others)
}

/// The highest release of the minor `to` that runs today on anything whose version the row sets together with this node's.
fn newest_release_set_by(cluster: &Cluster<'_>, row: &Row, node: usize, to: Minor) -> Option<Release> {
    let of = |nodes: Vec<usize>| nodes.into_iter().flat_map(|node| cluster.releases_today(node));
    match row.reach {
        Reach::AllNodes => release::newest_of_minor(
            of(cluster.real_nodes().collect()).chain(cluster.control_plane_releases()),
            to,
        ),
        Reach::Subject if cluster.upgrader(node).has_one_image => release::newest_of_minor(
            of(cluster.nodes_in_pool(cluster.node(node).pool.as_deref()).to_vec()),
            to,
        ),
        Reach::Subject => {
            release::newest_of_minor(of(NodeBatch::of(cluster, node).members(cluster, node)), to)
        }
        Reach::Hosts | Reach::DrainedHosts | Reach::Nothing => None,
    }
}

fn prepare_host_loop(
    draft: &mut TaskDraft,
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    nodes: &[usize],
    many_are_cordoned: bool,
) {
    let first = cluster.node(nodes[0]);
    let hosts = loops::loop_hosts(cluster, script, nodes);
    if draft.row.reach == Reach::DrainedHosts {
        let new = cluster.record_drain(nodes);
        if !new.is_empty() {
            let named = match hosts {
                Hosts::Query(_) => hosts.clone(),
                _ => loops::loop_hosts(cluster, script, &new),
            };
            cluster.drained.push(named);
        }
    }
    draft.hosts = Some(hosts);
    draft.packages = cluster.package_manager_of(nodes[0]);
    if first.cordoned && draft.row.reach == Reach::DrainedHosts {
        let (uncordons, note) = if first.is_leaving() {
            (Uncordons::Never, general::LEAVES_CORDONED)
        } else if many_are_cordoned {
            // Their checkbox follows the last block, and by then the drains would have cordoned all of them.
            (Uncordons::IfSchedulable, general::UNCORDONS_SCHEDULABLE)
        } else {
            (Uncordons::Never, general::STAYS_CORDONED)
        };
        draft.uncordons = uncordons;
        draft.notes.push(note);
    }
    if draft.row.reach == Reach::DrainedHosts {
        draft.add_note(general::DRAIN_MAY_HANG, []);
        note_workers_without_room(draft, cluster, script, nodes);
    }

    if first.ready == Some(false) {
        draft.add_note(general::NOT_READY, []);
    }
}

/// Adds a warning that names the drained `nodes` whose pods have nowhere to go.
pub(super) fn note_workers_without_room(
    draft: &mut TaskDraft,
    cluster: &Cluster<'_>,
    script: &mut Script,
    nodes: &[usize],
) {
    let mut without_room = nodes.to_vec();
    without_room.retain(|&node| is_only_worker(cluster, node, nodes.len() == 1));
    if !without_room.is_empty() {
        // A runbook has each caveat once, so the name also keeps that of another node.
        let this = if nodes.len() == 1 { "this one, " } else { "" };
        let names = script.name_list(cluster, &without_room);
        draft.add_note(general::ONLY_WORKER, [("workers", format!("{this}{names}"))]);
    }
}

/// Whether no other node takes the pods of the `drained` one. `is_drained_alone` is whether its task drains no other node.
fn is_only_worker(cluster: &Cluster<'_>, drained: usize, is_drained_alone: bool) -> bool {
    // The block that has upgraded a node has also waited until it is Ready.
    let is_open = |node: usize| {
        (!cluster.node(node).is_not_ready() || cluster.has_moved(node))
            && !cordoned::stays_cordoned(cluster, node, cluster.control_plane)
    };
    let own = cluster.node(drained);
    if cluster.pod_hosts.takes_pods(own) && (is_drained_alone || is_open(drained)) {
        return !cluster.room_for_pods().indices_for_pods_of(own).any(is_open);
    }
    let is_alike = |&node: &usize| cluster.node(node).is_windows() == own.is_windows();
    is_drained_alone && cluster.real_nodes().filter(is_alike).eq([drained])
}

/// Adds the notes for nodes that a tool or provider upgrades, and not a loop over hosts.
fn add_upgrader_notes(
    draft: &mut TaskDraft,
    cluster: &Cluster<'_>,
    script: &mut Script,
    nodes: &[usize],
    skips_minors: bool,
) {
    let (first, upgrader) = (cluster.node(nodes[0]), cluster.upgrader(nodes[0]));
    if let Some((key, note)) = upgrader.if_labelled
        && let Some(value) = nodes.iter().find_map(|&node| cluster.node(node).label(key))
    {
        draft.add_note(note, [("label", script.safe_name(value))]);
    }
    if let Some(note) = upgrader.if_skipping.filter(|_| skips_minors) {
        draft.add_note(note, []);
    }
    let is_below = cluster.direction == Direction::Up && draft.to < cluster.control_plane;
    draft.notes.extend(upgrader.if_below.filter(|_| is_below));
    draft
        .notes
        .extend(upgrader.if_patch.filter(|_| cluster.has_typed_patch(draft.to)));
    let is_whole = first.pool.is_some() && cluster.nodes_in_pool(first.pool.as_deref()).len() == nodes.len();
    let is_named = draft.subject != Subject::Pool || NodeBatch::of(cluster, nodes[0]) != NodeBatch::Hosts;
    let is_chosen = !upgrader.is_automatic() && draft.row.reach != Reach::AllNodes;
    if !is_whole && !is_named && is_chosen && !nodes.iter().any(|&node| cluster.may_be_renamed(node)) {
        draft.add_note(
            general::THESE_NODES,
            [("nodes", script.name_list(cluster, nodes))],
        );
    }
}

/// Says what the task does to the other nodes of its batch or pool, if it names only some.
fn note_rest_of_pool(draft: &mut TaskDraft, cluster: &mut Cluster<'_>, nodes: &[usize]) {
    let (own, upgrader) = (cluster.node(nodes[0]), cluster.upgrader(nodes[0]));
    let batch = NodeBatch::of_row(cluster, draft.row, nodes[0]);
    let mut rest = match batch {
        _ if upgrader.is_automatic() || draft.row.reach == Reach::Nothing => return,
        NodeBatch::Hosts if own.pool.is_some() => cluster.nodes_in_pool(own.pool.as_deref()).to_vec(),
        NodeBatch::Hosts | NodeBatch::AllNodes => return,
        NodeBatch::Group | NodeBatch::Role(_) => batch.members(cluster, nodes[0]),
    };
    let named: BTreeSet<&usize> = nodes.iter().collect();
    rest.retain(|node| !named.contains(node));
    let note = if batch == NodeBatch::Hosts && upgrader.follows == Follows::Never {
        general::REST_STAYS
    } else {
        let counted = cluster.count_new_upgrades(&rest, draft.to);
        match batch {
            NodeBatch::Role(_) => cluster.rest_of_roles += counted,
            _ => cluster.rest_of_pools += counted,
        }
        batch.note_for_current_members()
    };
    let outside = rest
        .iter()
        .filter(|&&node| cluster.node(node).pool != own.pool)
        .count();
    if matches!(batch, NodeBatch::Role(_)) && draft.subject == Subject::Pool && outside > 0 {
        // The title of the task counts the nodes of its pool, so those of other pools are counted apart.
        let inside =
            other_nodes_phrase(rest.len() - outside).map_or_default(|it| format!("the pool's {it}, and "));
        let noun = if outside == 1 { "node" } else { "nodes" };
        draft.add_note(
            general::ROLE_OUTSIDE_POOL_MAY_MOVE,
            [("rest", format!("{inside}{outside} {noun}"))],
        );
    } else if let Some(rest) = other_nodes_phrase(rest.len()) {
        draft.add_note(note, [("rest", rest)]);
    }
}

/// "other node" or "other 2 nodes", or `None` for no node.
fn other_nodes_phrase(count: usize) -> Option<String> {
    match count {
        0 => None,
        1 => Some("other node".to_owned()),
        _ => Some(format!("other {count} nodes")),
    }
}

/// Records and returns the nodes that the task moves beyond the plan, and adds a note about them.
fn move_rest_of_batch(
    draft: &mut TaskDraft,
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    nodes: &[usize],
) -> Vec<usize> {
    let (upgrader, to) = (cluster.upgrader(nodes[0]), draft.to);
    let batch = NodeBatch::of_row(cluster, draft.row, nodes[0]);
    if upgrader.takes_latest {
        cluster.record_unplanned_move(nodes, to);
    }
    let mut others = batch.members(cluster, nodes[0]);
    others.retain(|&node| cluster.is_short_of(node, to));
    if let Some(note) = batch.note_for_older_members().filter(|_| !others.is_empty()) {
        let noun = if others.len() == 1 { "node" } else { "nodes" };
        draft.add_note(note, [("others", format!("{} more {noun}", others.len()))]);
    }
    cluster.record_unplanned_move(&others, to);
    if batch == NodeBatch::AllNodes && talos::manages_node(cluster, nodes[0]) {
        talos::prepare_upgrade_k8s(draft, cluster, script, to);
    }
    others
}
