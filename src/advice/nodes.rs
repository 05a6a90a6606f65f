//! The tasks of a step that upgrades nodes: one for each pool, and one for each control-plane node.

use std::collections::{BTreeMap, BTreeSet};

use super::batch::NodeBatch;
use super::cluster::{SimulatedCluster, split_by_key};
use super::deadline::StepDeadlines;
use super::draft::{TaskDraft, UncordonAfterDrain};
use super::hosts::CommandHosts;
use super::model::{Subject, Task};
use super::script::RunbookWriter;
use super::selection;
use super::wait::WaitCommands;
use super::{apiservers_first, cordoned, k0s, kubeadm, loops, procedure, quorum, release, room, talos};
use crate::inventory::release::Release;
use crate::inventory::version::Minor;
use crate::plan::steps::Direction;
use crate::platforms::{
    FollowsControlPlane, NodeRollback, SpecialProcedure, TaskScope, TaskTemplate, general,
};

/// The tasks that move `nodes` in this step, and the other nodes that their commands also replace. The moves are recorded
/// in `cluster`.
pub(super) fn node_tasks_and_replaced_nodes(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    deadlines: &StepDeadlines<'_>,
    nodes: &[usize],
) -> (Vec<Task>, Vec<usize>) {
    let to = deadlines.step.to;
    let for_all = talos::template_if_step_upgrades_all_kubelets(cluster, nodes, to);
    let template_of = |cluster: &SimulatedCluster<'_>, node| match cluster.direction {
        _ if cluster.reached_minor_as_side_effect(node, to) => &general::ONLY_WAIT,
        _ if let Some(template) = for_all
            && talos::manages_node(cluster, node) =>
        {
            template
        }
        Direction::Down => node_rollback_template(cluster, node),
        Direction::Up => node_upgrade_template(cluster, node, to),
    };
    cluster.node_steps += 1;
    let are_many = cordoned::cordoned_nodes_to_uncordon(cluster).len() > selection::MOST_NAMES;
    let is_cordoned = |cluster: &SimulatedCluster<'_>, node| {
        cluster.node(node).cordoned
            && template_of(cluster, node).reach == TaskScope::DrainedHosts
            && !cluster.node(node).is_being_removed_or_stopped()
    };
    let leaders = map_nodes_to_leader_of_role_upgrade(cluster, nodes, to);
    let mut parts = split_by_key(nodes, |node| {
        let node = leaders.get(&node).copied().unwrap_or(node);
        let (own, template) = (cluster.node(node), template_of(cluster, node));
        let is_by_host = template.runs_node_by_node();
        let is_back = cluster.direction == Direction::Down;
        let is_server = (is_by_host || is_back) && cluster.is_server(node);
        let alone = (is_server || is_cordoned(cluster, node) && !are_many).then_some(node);
        let host = is_by_host.then(|| (own.cordoned, is_cordoned(cluster, node), own.ready == Some(false)));
        let packages =
            (is_by_host && kubeadm::manages_node(cluster, node)).then(|| cluster.package_manager_of(node));
        let upgrader = (cluster.upgrader(node), cluster.upgrade_group_name(node));
        // A query finds the hosts of a patch by the version that they run.
        let patch = own
            .kubelet
            .raw
            .as_ref()
            .filter(|_| is_by_host && cluster.is_patching);
        let pool = (!upgrader.0.makes_pools).then_some(&own.pool);
        (pool, template, upgrader, alone, host, packages, patch)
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
            (
                deadlines
                    .pool_upgrade_with_deadline(cluster, &own)
                    .urgency_sort_key(),
                place,
            ),
        )
    });
    let pools: BTreeMap<_, _> = pools.collect();
    parts.sort_by_cached_key(|part| {
        let node = part[0];
        let worker = (!cluster.is_server(node)).then(|| {
            (
                pools[&cluster.node(node).pool],
                cluster
                    .node_release_after_steps(node)
                    .filter(|_| cluster.is_patching),
            )
        });
        (
            quorum::control_plane_host_health(cluster, node),
            !is_cordoned(cluster, node),
            worker,
        )
    });
    let to_uncordon: Vec<usize> = (0..parts.len())
        .filter(|&place| is_cordoned(cluster, parts[place][0]))
        .collect();
    let with_templates = Vec::from_iter(nodes.iter().map(|&node| (node, template_of(cluster, node))));
    let mut tasks = kubeadm::repository_tasks(cluster, script, &with_templates, to);
    let mut others = Vec::new();
    // An earlier task of this step may have carried the nodes along, so the template is chosen again.
    for (place, part) in parts.iter().enumerate() {
        let template = template_or_request_to_replan(cluster, template_of(cluster, part[0]), part[0], to);
        if are_many && to_uncordon.first() == Some(&place) {
            tasks.push(cordoned::uncordon_many_task(
                cluster,
                script,
                Some(cluster.control_plane),
            ));
        }
        let (task, carried) =
            node_task_and_nodes_taken_along(cluster, script, deadlines, template, part, are_many);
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

/// Maps each node that a command for a whole node role (as on kOps) replaces in this step to the node whose task has that
/// command.
fn map_nodes_to_leader_of_role_upgrade(
    cluster: &SimulatedCluster<'_>,
    nodes: &[usize],
    to: Minor,
) -> BTreeMap<usize, usize> {
    let mut leaders = BTreeMap::new();
    for &node in nodes {
        let batch = NodeBatch::usual_for_node(cluster, node);
        let is_by_role = matches!(batch, NodeBatch::Role(_)) && cluster.direction == Direction::Up;
        if is_by_role && !cluster.reached_minor_as_side_effect(node, to) && !leaders.contains_key(&node) {
            leaders.extend(
                batch
                    .nodes_replaced_with(cluster, node)
                    .into_iter()
                    .map(|other| (other, node)),
            );
        }
    }
    leaders
}

/// The task template for upgrading this node to `to`.
fn node_upgrade_template(cluster: &SimulatedCluster<'_>, node: usize, to: Minor) -> &'static TaskTemplate {
    let upgrader = cluster.upgrader(node);
    if let Some(template) = upgrader.new_pool.filter(|_| cluster.needs_new_pool(node)) {
        template
    } else if let Some(template) = cluster.manual_template_if_tool_overshoots(node, to) {
        template
    } else if upgrader.upgrade.reach == TaskScope::AllNodes
        && cluster.would_downgrade_control_plane(cluster.control_plane)
    {
        &general::HOST
    } else if kubeadm::manages_node(cluster, node) {
        kubeadm::kubelet_upgrade_template(cluster, node, to)
    } else {
        let server = upgrader.server.filter(|_| cluster.is_server(node));
        // The vendor completes a version with its highest patch or build, which may be above the control plane's.
        let is_open = cluster.target_if_patch_of(to).is_none_or(|goal| {
            !goal.release.has_vendor_build()
                && cluster
                    .apiserver_release_after_target_patch(to)
                    .is_some_and(|it| it.may_equal(goal.release))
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

/// Returns `template`, or the instruction to plan again if its command sets one version for a pool in which a node has a
/// newer build than the control plane.
fn template_or_request_to_replan(
    cluster: &SimulatedCluster<'_>,
    template: &'static TaskTemplate,
    node: usize,
    to: Minor,
) -> &'static TaskTemplate {
    let newest = newest_running_release_in_scope(cluster, template, node, to)
        .filter(|it| template.reach == TaskScope::Subject && it.has_vendor_build());
    match newest.zip(cluster.apiserver_release_after_target_patch(to)) {
        Some((own, limit)) if own.is_above(limit) => &general::ABOVE_CONTROL_PLANE,
        _ => template,
    }
}

/// The task template for downgrading this node.
fn node_rollback_template(cluster: &SimulatedCluster<'_>, node: usize) -> &'static TaskTemplate {
    match cluster.upgrader(node).back {
        _ if cluster.is_server(node) => &general::CONTROL_PLANE_NODE_BACK,
        NodeRollback::By(template) => template,
        NodeRollback::WithControlPlane { .. } => &general::NODES_BACK,
    }
}

/// Writes the task for `nodes`, which share one template. Also returns the other nodes that its command upgrades with them.
fn node_task_and_nodes_taken_along(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    deadlines: &StepDeadlines<'_>,
    template: &'static TaskTemplate,
    nodes: &[usize],
    too_many_cordoned_to_name: bool,
) -> (Task, Vec<usize>) {
    let (first, planned) = (nodes[0], deadlines.step.to);
    let (own, upgrader) = (cluster.node(first), cluster.upgrader(first));
    let is_up = cluster.direction == Direction::Up;
    let is_only_wait = template.reach == TaskScope::Nothing;
    let takes_latest = is_up
        && !is_only_wait
        && upgrader.takes_latest
        && cluster
            .manual_template_if_tool_overshoots(first, planned)
            .is_none();
    let to = if takes_latest {
        cluster.control_plane.max(planned)
    } else {
        planned
    };
    let moves = deadlines.pool_upgrade_with_deadline(cluster, nodes);
    let before = if is_up { moves.highest } else { moves.lowest };
    let skips_minors = is_up && moves.lowest.next() < to;
    let is_single =
        cluster.is_server(first) || (own.pool.is_none() || own.cordoned) && template.runs_node_by_node();
    let is_alone = nodes.len() == 1 && is_single && (template.runs_node_by_node() || !is_up);
    let pools = cluster.split_by_pool(nodes);
    let subject = if is_alone {
        Subject::Node(own.name.clone())
    } else if upgrader.makes_pools || pools.len() > 1 {
        Subject::Pools(pools.iter().map(|it| cluster.node(it[0]).pool.clone()).collect())
    } else {
        Subject::Pool
    };
    let mut draft = TaskDraft::new(template, subject, to);
    draft.newest = newest_running_release_in_scope(cluster, template, first, to);
    draft.is_vendors_choice = cluster.vendor_chooses_patch(Some(first));
    draft
        .placeholders
        .push(("control-plane", cluster.control_plane.to_string()));
    let group = cluster.upgrade_group_name(first).or(own.pool.as_deref());
    draft
        .placeholders
        .extend(group.map(|name| ("group", script.name_as_shell_word(name))));
    if is_up && cluster.is_server(first) {
        draft.warning = cluster.distribution().server_warning;
    } else if is_up {
        k0s::warn_that_worker_needs_config_map(&mut draft, cluster);
    }
    if to != planned {
        draft.add_note(general::ALWAYS_LATEST, [("planned", planned.to_string())]);
    }
    if let Some(note) = template.if_crossing
        && moves.lowest.number() < note.minor
        && note.minor <= to.number()
    {
        draft.add_note(note.text, []);
    }
    let has_rollout = deadlines.rest.has_rollout;
    if template.runs_node_by_node() {
        prepare_node_by_node_commands(&mut draft, cluster, script, nodes, too_many_cordoned_to_name);
        if cluster.is_server(first) {
            let of_step = cluster.indices_of(&deadlines.step.nodes);
            quorum::add_wait_for_other_control_plane_hosts(&mut draft, (cluster, script), first, &of_step);
        } else if upgrader.is_unknown {
            draft.ending = if has_rollout {
                general::OR_REPLACED_IN_ROLLOUT
            } else {
                general::OR_REPLACED
            };
        }
    } else if !is_only_wait
        && template.procedure != SpecialProcedure::WorkerPlay
        && !cluster.needs_new_pool(first)
    {
        add_notes_for_tool_upgraded_nodes(&mut draft, cluster, script, nodes, skips_minors);
    }
    procedure::add_platform_details_to_node_task(&mut draft, cluster, script, nodes, has_rollout);
    if kubeadm::manages_node(cluster, first) {
        kubeadm::add_node_notes(&mut draft, cluster, nodes);
    }
    if template.renames_nodes {
        draft
            .notes
            .extend((is_up && has_rollout).then_some(general::RENAMED_IN_ROLLOUT));
        cluster.record_replacement(nodes);
    }
    cluster.record_planned_node_version(nodes, planned);
    let others = if is_only_wait {
        Vec::new()
    } else {
        record_and_note_nodes_taken_along(&mut draft, cluster, script, nodes)
    };
    if !is_alone {
        note_effect_on_rest_of_pool(&mut draft, cluster, &[nodes, &others].concat());
    }
    let mut wait = WaitCommands::default();
    // A replacement has a new name, so the ending for a worker that may be replaced waits for the pool.
    if is_alone && draft.ending.is_empty() {
        let name = script.name_as_shell_word(&own.name);
        wait.add_conditions_for_host(cluster, (first, &name), to);
        draft.hosts = Some(CommandHosts::One(name));
    } else {
        // The wait for a role selects the nodes of its other upgraders too.
        let (awaited, led): (Vec<usize>, Vec<usize>) = nodes
            .iter()
            .partition(|&&node| cluster.upgrader(node) == upgrader);
        wait.nodes += led.len();
        wait.add_conditions_for_nodes((cluster, script), &awaited, (before, to));
    }
    draft.wait_for(wait);
    apiservers_first::add_wait_for_apiservers(&mut draft, cluster, script);
    draft.moves = Some(moves);
    (script.write_task_with_precautions(draft), others)
}

/// The highest release of the minor `to` that runs today on anything that the template's command upgrades together with
/// this node.
fn newest_running_release_in_scope(
    cluster: &SimulatedCluster<'_>,
    template: &TaskTemplate,
    node: usize,
    to: Minor,
) -> Option<Release> {
    let of = |nodes: Vec<usize>| {
        nodes
            .into_iter()
            .flat_map(|node| cluster.node_releases_today(node))
    };
    match template.reach {
        TaskScope::AllNodes => release::newest_of_minor(
            of(cluster.non_virtual_nodes().collect()).chain(cluster.control_plane_releases()),
            to,
        ),
        TaskScope::Subject if cluster.upgrader(node).has_one_image => release::newest_of_minor(
            of(cluster.nodes_in_pool(cluster.node(node).pool.as_deref()).to_vec()),
            to,
        ),
        TaskScope::Subject => release::newest_of_minor(
            of(NodeBatch::usual_for_node(cluster, node).nodes_replaced_with(cluster, node)),
            to,
        ),
        TaskScope::Hosts | TaskScope::DrainedHosts | TaskScope::Nothing => None,
    }
}

fn prepare_node_by_node_commands(
    draft: &mut TaskDraft,
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    nodes: &[usize],
    too_many_cordoned_to_name: bool,
) {
    let first = cluster.node(nodes[0]);
    let hosts = loops::hosts_for_shell_loop(cluster, script, nodes);
    if draft.template.reach == TaskScope::DrainedHosts {
        let new = cluster.record_drain_and_return_newly_drained(nodes);
        if !new.is_empty() {
            let named = match hosts {
                CommandHosts::Query(_) => hosts.clone(),
                _ => loops::hosts_for_shell_loop(cluster, script, &new),
            };
            cluster.drained.push(named);
        }
    }
    draft.hosts = Some(hosts);
    draft.packages = cluster.package_manager_of(nodes[0]);
    if first.cordoned && draft.template.reach == TaskScope::DrainedHosts {
        let (uncordons, note) = if first.is_being_removed_or_stopped() {
            (UncordonAfterDrain::Never, general::LEAVES_CORDONED)
        } else if too_many_cordoned_to_name {
            // Their checkbox follows the last block, and by then the drains would have cordoned all of them.
            (UncordonAfterDrain::IfSchedulable, general::UNCORDONS_SCHEDULABLE)
        } else {
            (UncordonAfterDrain::Never, general::STAYS_CORDONED)
        };
        draft.uncordons = uncordons;
        draft.notes.push(note);
    }
    if draft.template.reach == TaskScope::DrainedHosts {
        draft.add_note(general::DRAIN_MAY_HANG, []);
        room::warn_if_pods_have_nowhere_to_go(draft, cluster, script, nodes);
    }

    if first.ready == Some(false) {
        draft.add_note(general::NOT_READY, []);
    }
}

/// Adds the notes for nodes that a tool or provider upgrades, and not a loop over hosts.
fn add_notes_for_tool_upgraded_nodes(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    nodes: &[usize],
    skips_minors: bool,
) {
    let (first, upgrader) = (cluster.node(nodes[0]), cluster.upgrader(nodes[0]));
    if let Some((key, note)) = upgrader.if_labelled
        && let Some(value) = nodes.iter().find_map(|&node| cluster.node(node).label(key))
    {
        draft.add_note(note, [("label", script.name_as_shell_word(value))]);
    }
    if let Some(note) = upgrader.if_skipping.filter(|_| skips_minors) {
        draft.add_note(note, []);
    }
    let is_below = cluster.direction == Direction::Up && draft.to < cluster.control_plane;
    draft.notes.extend(upgrader.if_below.filter(|_| is_below));
    draft
        .notes
        .extend(upgrader.if_patch.filter(|_| cluster.target_is_patch_of(draft.to)));
    let is_whole = first.pool.is_some() && cluster.nodes_in_pool(first.pool.as_deref()).len() == nodes.len();
    let is_named =
        draft.subject != Subject::Pool || NodeBatch::usual_for_node(cluster, nodes[0]) != NodeBatch::Hosts;
    let is_chosen = !upgrader.is_automatic() && draft.template.reach != TaskScope::AllNodes;
    if !is_whole && !is_named && is_chosen && !nodes.iter().any(|&node| cluster.may_be_renamed(node)) {
        draft.add_note(
            general::THESE_NODES,
            [("nodes", script.node_names_as_markdown(cluster, nodes))],
        );
    }
}

/// If the task upgrades only some nodes of a pool, group or role, adds a note that says whether it may replace the others.
fn note_effect_on_rest_of_pool(draft: &mut TaskDraft, cluster: &mut SimulatedCluster<'_>, nodes: &[usize]) {
    let (own, upgrader) = (cluster.node(nodes[0]), cluster.upgrader(nodes[0]));
    let batch = NodeBatch::for_template_and_node(cluster, draft.template, nodes[0]);
    let mut rest = match batch {
        _ if upgrader.is_automatic() || draft.template.reach == TaskScope::Nothing => return,
        NodeBatch::Hosts if own.pool.is_some() => cluster.nodes_in_pool(own.pool.as_deref()).to_vec(),
        NodeBatch::Hosts | NodeBatch::AllNodes => return,
        NodeBatch::Group | NodeBatch::Role(_) => batch.nodes_replaced_with(cluster, nodes[0]),
    };
    let named: BTreeSet<&usize> = nodes.iter().collect();
    rest.retain(|node| !named.contains(node));
    let note = if batch == NodeBatch::Hosts && upgrader.follows == FollowsControlPlane::Never {
        general::REST_STAYS
    } else {
        let counted = cluster.add_to_totals_and_count_new_upgrades(&rest, draft.to);
        match batch {
            NodeBatch::Role(_) => cluster.rest_of_roles += counted,
            _ => cluster.rest_of_pools += counted,
        }
        batch.note_that_current_nodes_may_be_replaced()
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

/// Records and returns the older nodes that the task's command upgrades besides `nodes`, because they are in the same group
/// or role, or it acts on all nodes. Adds a note about them.
fn record_and_note_nodes_taken_along(
    draft: &mut TaskDraft,
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    nodes: &[usize],
) -> Vec<usize> {
    let (upgrader, to) = (cluster.upgrader(nodes[0]), draft.to);
    let batch = NodeBatch::for_template_and_node(cluster, draft.template, nodes[0]);
    if upgrader.takes_latest {
        cluster.record_node_version_as_side_effect(nodes, to);
    }
    let mut others = batch.nodes_replaced_with(cluster, nodes[0]);
    others.retain(|&node| cluster.node_has_not_reached(node, to));
    if let Some(note) = batch
        .note_that_older_nodes_are_replaced()
        .filter(|_| !others.is_empty())
    {
        let noun = if others.len() == 1 { "node" } else { "nodes" };
        draft.add_note(note, [("others", format!("{} more {noun}", others.len()))]);
    }
    cluster.record_node_version_as_side_effect(&others, to);
    if batch == NodeBatch::AllNodes && talos::manages_node(cluster, nodes[0]) {
        talos::prepare_talosctl_upgrade_k8s(draft, cluster, script, to);
    }
    others
}
