//! What must be true before the first step and is not checked by this tool, and what remains after the last. Whatever
//! the first list pauses, the second resumes.

use std::collections::BTreeSet;

use super::cluster::SimulatedCluster;
use super::conditions::KEEPS_MINOR;
use super::draft::TaskDraft;
use super::model::{Part, StepAdvice, Subject, Task};
use super::script::RunbookWriter;
use super::{backup, checks, cordoned, etcd, kubeadm, kubespray};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::lists::group_by_key_in_first_seen_order;
use crate::plan::steps::{Direction, Plan};
use crate::platforms::{self, ChecklistItem, ChecklistTopic, PlatformSpec, general};
use crate::policy::skew_policy::Policy;

/// From this minor on a kubelet does not start on cgroup v1 by default.
const NO_CGROUP_V1: Minor = Minor::new(35);

/// Items of "Before you start", each with its topic. Those of one topic are later joined to one checkbox.
type Checks = Vec<(ChecklistTopic, Task)>;

/// The checkboxes of "Before you start", for the `steps` that are already written. `cluster` shows the end of the plan, and
/// `minor_change_step_count` of its steps are between minors.
pub(super) fn checklist_before_steps(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    policy: &Policy,
    (plan, minor_change_step_count): (&Plan, usize),
    steps: &[StepAdvice],
) -> Vec<Task> {
    let is_up = cluster.direction == Direction::Up;
    let tag = is_up
        .then(|| etcd::remove_leftover_etcd_image_tag_task(cluster, script))
        .flatten();
    if steps.is_empty() {
        return cordoned::cordon_tasks_before_steps(cluster, script)
            .into_iter()
            .chain(tag)
            .collect();
    }
    let hops = plan.steps.iter().filter(|step| step.kind.moves_apiservers());
    // A step that passes over a minor has its changes too.
    let hops = hops.flat_map(|step| [step.from.next().min(step.to), step.to]);
    let hops: BTreeSet<Minor> = hops.collect();
    let own = cluster_state_checks(cluster, script, policy, &hops)
        .into_iter()
        .chain(tag);
    let mut all: Checks = own.map(|task| (ChecklistTopic::Own, task)).collect();
    // A local cluster has no provider and no pools.
    if PlatformSpec::of_local_cluster(cluster.inventory).is_none() {
        all.extend(checks_for_other_managing_tools(cluster, script));
    }
    let entered = minors_that_plan_upgrades_to(cluster, &hops, script.conditions.is_set(KEEPS_MINOR));
    all.extend(platform_checks(cluster, script, &hops));
    all.extend(compatibility_checks(
        cluster,
        script,
        (&hops, &entered),
        minor_change_step_count > 0,
    ));
    all.extend(node_and_drain_checks(cluster, script, steps, &all));
    // A check whose condition does not hold has no text.
    all.retain(|(_, task)| !task.parts.is_empty());
    all.sort_by_key(|(topic, _)| *topic);
    let minors = target_minors_as_title_text(cluster, script, &entered);
    let topics = group_by_key_in_first_seen_order(all.into_iter()).into_iter();
    let checkboxes = topics.flat_map(|(topic, tasks)| match checks::title(topic) {
        Some(title) => {
            let mut draft = empty_checklist_item(cluster);
            draft.add_note(title, [("minors", minors.clone())]);
            vec![join_checks_under_title(
                script.write_task_with_precautions(draft),
                tasks,
            )]
        }
        None => tasks,
    });
    checkboxes.collect()
}

/// Joins a topic's checks to one checkbox: the `title` task, with each instruction of the `checks` as a bullet. A single
/// instruction follows the title without a bullet.
fn join_checks_under_title(mut title: Task, checks: Vec<Task>) -> Task {
    let parts: Vec<Part> = checks.into_iter().flat_map(|task| task.parts).collect();
    let instructions = parts.iter().filter(|part| matches!(part, Part::Instruction(_)));
    let dash = if instructions.count() > 1 { "- " } else { "" };
    for part in parts {
        let Part::Instruction(lines) = part else {
            title.parts.push(part);
            continue;
        };
        let bullet = format!("{dash}{}", lines.join(" "));
        match title.parts.last_mut() {
            Some(Part::Instruction(above)) => above.push(bullet),
            _ => title.parts.push(Part::Instruction(vec![bullet])),
        }
    }
    title
}

/// The minors that the plan upgrades the control plane or a node to, or through. `control_plane_targets` are those of the
/// control plane, and do not count if it keeps its minor.
fn minors_that_plan_upgrades_to(
    cluster: &SimulatedCluster<'_>,
    control_plane_targets: &BTreeSet<Minor>,
    control_plane_keeps_minor: bool,
) -> BTreeSet<Minor> {
    let moves = cluster.non_virtual_nodes().filter_map(|node| {
        cluster
            .node(node)
            .kubelet_minor()
            .zip(cluster.node_minor_after_steps(node))
    });
    let of_nodes = moves.flat_map(|(from, to)| (from.next().number()..=to.number()).map(Minor::new));
    of_nodes
        .chain(
            control_plane_targets
                .iter()
                .copied()
                .filter(|_| !control_plane_keeps_minor),
        )
        .collect()
}

/// The words for the minors that the plan upgrades to (`new_minors`), such as "1.34 and 1.35", for a checkbox's title. If
/// there are none, the version at the end of the plan.
fn target_minors_as_title_text(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    new_minors: &BTreeSet<Minor>,
) -> String {
    let end = cluster.control_plane;
    match Vec::from_iter(new_minors)[..] {
        [] => (cluster.target_if_patch_of(end))
            .map_or_else(|| end.to_string(), |goal| script.target_as_shell_word(goal)),
        [only] => only.to_string(),
        [first, last] => format!("{first} and {last}"),
        [first, .., last] => format!("each version from {first} to {last}"),
    }
}

/// The checks for other tools that may change versions or replace nodes. They come early, because a later check can already
/// replace nodes, as Karpenter's pin does.
fn checks_for_other_managing_tools(cluster: &SimulatedCluster<'_>, script: &mut RunbookWriter) -> Checks {
    let mut owner = empty_checklist_item(cluster);
    if let Some(name) = cluster.platform.owner {
        owner.add_note(checks::OWNER_SHOWN, [("owner", name.to_owned())]);
    }
    let tools = checks::TOOLS
        .into_iter()
        .filter(|tool| *tool != cluster.platform.title);
    owner.add_note(checks::OWNER, [("tools", Vec::from_iter(tools).join(", "))]);
    let mut tasks = vec![script.write_task_with_precautions(owner)];
    let texts = [checks::LOCAL_DISKS, checks::EMPTY_POOLS];
    tasks.extend(texts.map(|text| checklist_item_from_text(script, text, cluster.control_plane)));
    tasks
        .into_iter()
        .map(|task| (ChecklistTopic::Owners, task))
        .collect()
}

/// The checks that today's state of the cluster calls for. `control_plane_targets` are the minors that the control plane
/// goes to.
fn cluster_state_checks(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    policy: &Policy,
    control_plane_targets: &BTreeSet<Minor>,
) -> Vec<Task> {
    let (is_up, has_hop) = (
        cluster.direction == Direction::Up,
        !control_plane_targets.is_empty(),
    );
    let mut tasks = Vec::new();
    if is_up && has_hop {
        let unfinished = kubeadm::unfinished_upgrade_text_and_minor(cluster);
        tasks.extend(unfinished.map(|(text, today)| checklist_item_from_text(script, text, today)));
    } else if has_hop && kubeadm::manages_control_plane(cluster) {
        tasks.push(kubeadm::rollback_dry_run(cluster, script));
    } else if has_hop && cluster.platform.control_plane_back.is_none() {
        tasks.push(checklist_item_from_text(
            script,
            checks::TRY_ON_COPY,
            cluster.control_plane,
        ));
    }
    tasks.extend(cordoned::cordon_tasks_before_steps(cluster, script));
    if is_up && (has_hop || cluster.last_kubeadm.is_some()) {
        tasks.extend(excluded_node_checks(cluster, script, policy));
    }
    tasks
}

/// The checks in "Before you start" that the platform and the tools that upgrade its nodes ask for.
fn platform_checks(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    control_plane_targets: &BTreeSet<Minor>,
) -> Checks {
    let upgraders = cluster.upgraders.iter();
    let mut texts: Vec<ChecklistItem> = Vec::new();
    if cluster.direction == Direction::Up {
        texts.extend(cluster.platform.before);
        let inventory = cluster.inventory;
        texts.extend(
            platforms::cloud_manager_chosen_by_platform(inventory)
                .map(|it| (ChecklistTopic::Compatibility, it.before)),
        );
        texts.extend(platforms::checks_for_products_without_spec(
            inventory,
            !control_plane_targets.is_empty(),
        ));
        let is_hop = |minor| {
            control_plane_targets.contains(&Minor::new(minor)) && !script.conditions.is_set(KEEPS_MINOR)
        };
        let is_new = |minor| {
            is_hop(minor)
                || cluster
                    .non_virtual_nodes()
                    .any(|node| cluster.was_upgraded_to_or_past(node, Minor::new(minor)))
        };
        let own = cluster.distribution();
        let of_servers = own.before_minor.iter().filter(|it| is_hop(it.minor));
        let of_hosts = own.before_any_host.iter().filter(|it| is_new(it.minor));
        texts.extend(
            of_servers
                .chain(of_hosts)
                .map(|it| (ChecklistTopic::Own, it.text)),
        );
        texts.extend(upgraders.flat_map(|upgrader| upgrader.before));
    } else {
        texts.extend(cluster.platform.before_back);
        texts.extend(upgraders.flat_map(|upgrader| upgrader.before_back));
        texts.push((ChecklistTopic::Own, checks::PAUSE_CREATORS));
    }
    let to = cluster.control_plane;
    let checks = texts
        .into_iter()
        .map(|(topic, text)| (topic, checklist_item_from_text(script, text, to)));
    checks.collect()
}

/// The checks for what changes between the minors: data, add-ons, APIs and flags. `changes_any_minor` is whether anything
/// gets another minor.
fn compatibility_checks(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    (control_plane_targets, all_target_minors): (&BTreeSet<Minor>, &BTreeSet<Minor>),
    changes_any_minor: bool,
) -> Checks {
    let (is_up, has_hop) = (
        cluster.direction == Direction::Up,
        !control_plane_targets.is_empty(),
    );
    let is_managed = cluster.is_control_plane_managed();
    let mut drafts = Vec::new();
    if is_up && let Some(links) = release_note_links(cluster, all_target_minors) {
        let mut notes = empty_checklist_item(cluster);
        notes.add_note(checks::RELEASE_NOTES, [("release-notes", links)]);
        drafts.push(notes);
    }
    if changes_any_minor {
        let mut add_ons = empty_checklist_item(cluster);
        let may_have_manager = !is_managed && PlatformSpec::of_local_cluster(cluster.inventory).is_none();
        let upgraders = cluster.upgraders.iter().filter(|_| is_up);
        add_ons.notes.push(checks::ADD_ONS);
        add_ons
            .notes
            .extend(may_have_manager.then_some(checks::CLOUD_MANAGER));
        add_ons
            .notes
            .extend(upgraders.filter_map(|upgrader| upgrader.as_add_on));
        drafts.push(add_ons);
    }
    let mut all: Checks = (drafts.into_iter())
        .map(|draft| {
            (
                ChecklistTopic::Compatibility,
                script.write_task_with_precautions(draft),
            )
        })
        .collect();
    let has_flags = changes_any_minor && is_up && !is_managed;
    let last_hop = control_plane_targets
        .last()
        .filter(|_| !script.conditions.is_set(KEEPS_MINOR));
    let of_etcd = last_hop.and_then(|&to| etcd::experimental_flags_check(cluster, to));
    let others = [
        (
            !script.conditions.is_set(KEEPS_MINOR) && is_up,
            (ChecklistTopic::Compatibility, checks::REMOVED_APIS),
        ),
        (!is_up, (ChecklistTopic::Compatibility, checks::NEWER_APIS)),
        (has_flags, (ChecklistTopic::Compatibility, checks::REMOVED_FLAGS)),
        (
            has_flags && of_etcd.is_some(),
            (ChecklistTopic::Compatibility, of_etcd.unwrap_or_default()),
        ),
    ];
    all.extend(write_checks_that_apply(cluster, script, &others));
    if script.needs_backup || has_hop && !is_managed {
        all.push((ChecklistTopic::Backup, backup::first_backup(cluster, script)));
    }
    all
}

fn write_checks_that_apply(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    checks_with_condition: &[(bool, ChecklistItem)],
) -> Checks {
    let own = checks_with_condition.iter().filter(|(applies, _)| *applies);
    own.map(|&(_, (topic, text))| {
        (
            topic,
            checklist_item_from_text(script, text, cluster.control_plane),
        )
    })
    .collect()
}

/// The links to the notes of Kubernetes, and to those of the distribution, which need not repeat them: for each of the
/// `new_minors`, and for a minor that gets a patch.
fn release_note_links(cluster: &SimulatedCluster<'_>, new_minors: &BTreeSet<Minor>) -> Option<String> {
    let patched = cluster.is_patching.then_some(cluster.control_plane);
    let minors: BTreeSet<Minor> = new_minors.iter().copied().chain(patched).collect();
    if minors.is_empty() {
        return None;
    }
    let upstream = links_per_minor(&minors, |minor| {
        let file = general::RELEASE_NOTES;
        if !new_minors.contains(&minor) {
            return file.to_owned();
        }
        // The file begins with its latest patch. This heading is that of the minor's first release.
        format!("{file}#changelog-since-v1{}0", minor.older_by(1).number())
    });
    let Some(own) = cluster.distribution().release_notes else {
        return Some(upstream);
    };
    let links = links_per_minor(&minors, |_| own.url.to_owned());
    Some(format!("{upstream} and {} {links}", own.of))
}

/// A link for each of the minors. Minors that share a page share the link.
fn links_per_minor(minors: &BTreeSet<Minor>, url: impl Fn(Minor) -> String) -> String {
    let pages = minors.iter().map(|&minor| {
        let name = minor.to_string();
        (url(minor).replace("{to}", &name), name)
    });
    let pages: Vec<(String, String)> = pages.collect();
    let links = pages.chunk_by(|a, b| a.0 == b.0).map(|page| {
        let names: Vec<&str> = page.iter().map(|(_, name)| name.as_str()).collect();
        format!("[{}]({})", names.join(", "), page[0].0)
    });
    links.collect::<Vec<_>>().join(", ")
}

/// The checks of the nodes themselves, and of their drains. `earlier_checks` are those above them in "Before you start".
fn node_and_drain_checks(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    steps: &[StepAdvice],
    earlier_checks: &Checks,
) -> Checks {
    let earlier = earlier_checks.iter().map(|(_, task)| task);
    let mut blocks = (steps.iter().flat_map(StepAdvice::tasks).chain(earlier)).flat_map(Task::shell_blocks);
    let uses_ssh = blocks.any(|block| block.lines().any(|line| line.trim_start().starts_with("ssh ")));
    let moved: Vec<usize> = cluster
        .non_virtual_nodes()
        .filter(|&node| cluster.has_changed_version(node))
        .collect();
    let meets_cgroups = moved.iter().any(|&node| {
        let own = cluster.node(node);
        let chooses_system = !cluster.upgrader(node).is_automatic() || !cluster.platform.is_managed;
        let is_linux = !own.is_windows() && !own.fargate;
        chooses_system && is_linux && cluster.was_upgraded_to_or_past(node, NO_CGROUP_V1)
    });
    let is_refused = |node: usize| {
        let today = cluster.node(node).kubelet_minor();
        let is_judged_newer = cluster
            .node_minor_after_steps(node)
            .is_some_and(|own| own.next() >= NO_CGROUP_V1);
        cluster.is_server(node) && today < Some(NO_CGROUP_V1) && is_judged_newer
    };
    let meets_cgroups = meets_cgroups
        || cluster.platform.refuses_cgroup_v1.is_some()
            && cluster.direction == Direction::Up
            && cluster.control_plane >= NO_CGROUP_V1
            && cluster.non_virtual_nodes().any(is_refused);
    // Karpenter's item for a new minor points to the budgets, also if no step moves a node.
    let may_raise_pin = cluster.direction == Direction::Up
        && !script.conditions.is_set(KEEPS_MINOR)
        && cluster.upgraders.iter().any(|it| it.checks_replace_nodes);
    let texts = [
        (uses_ssh, (ChecklistTopic::Nodes, checks::SSH)),
        (meets_cgroups, (ChecklistTopic::Nodes, checks::CGROUPS)),
        (
            leaves_cri_o_at_other_minor(cluster),
            (ChecklistTopic::Own, checks::CRI_O),
        ),
        (
            !moved.is_empty() || may_raise_pin,
            (ChecklistTopic::Drains, checks::BUDGETS),
        ),
    ];
    let mut all = write_checks_that_apply(cluster, script, &texts);
    if !cluster.drained.is_empty() {
        let mut task = checklist_item_from_text(script, checks::DRAINS, cluster.control_plane);
        task.parts
            .push(Part::Block(script.drain_dry_run_block(&cluster.drained)));
        all.push((ChecklistTopic::Drains, task));
    }
    all
}

/// Whether the steps give a kubelet a minor that the CRI-O on its host does not have. A new machine brings its own.
fn leaves_cri_o_at_other_minor(cluster: &SimulatedCluster<'_>) -> bool {
    let is_left = |node: usize| {
        let own = cluster.node(node);
        let minors = own
            .kubelet_minor()
            .zip(cluster.node_minor_after_steps(node))
            .zip(own.cri_o_minor());
        minors.is_some_and(|((from, to), cri_o)| !cluster.has_reached(from, to) && cri_o != to)
            && !cluster.is_replaced(node)
            && !cluster.upgrader(node).replaces_nodes()
    };
    cluster.non_excluded_real_nodes().any(is_left)
        && !platforms::platform_chooses_node_image(cluster.inventory)
        && !cluster.platform.upgrades_runtime
}

pub(super) fn checklist_after_steps(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    plan: &Plan,
) -> Vec<Task> {
    let to = cluster.control_plane;
    let upgraders = cluster.upgraders.iter();
    if cluster.direction == Direction::Down {
        let texts = upgraders
            .flat_map(|upgrader| upgrader.afterwards_back)
            .chain([&checks::RESUME_CREATORS]);
        return texts
            .map(|text| checklist_item_from_text(script, text, to))
            .collect();
    }
    let texts =
        (cluster.platform.afterwards.iter()).chain(upgraders.flat_map(|upgrader| upgrader.afterwards));
    let texts = texts
        .copied()
        .chain(kubespray::reminder_to_run_worker_play(script));
    let mut tasks: Vec<Task> = texts
        .map(|text| checklist_item_from_text(script, text, to))
        .collect();
    if let Some(ending) = cluster.platform.ending {
        let reached = plan.steps.is_empty().then_some(ending.reached);
        let last = if cluster
            .non_virtual_nodes()
            .any(|node| cluster.node_has_not_reached(node, to))
        {
            Some(ending.unfinished)
        } else {
            (to.number() >= ending.finished_from).then_some(ending.finished)
        };
        let templates = reached.into_iter().chain(last);
        tasks.extend(templates.map(|template| {
            script.write_task_with_precautions(TaskDraft::new(template, Subject::Cluster, to))
        }));
    }
    tasks
}

/// The checks that name the excluded nodes that are too old or NotReady.
fn excluded_node_checks(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    policy: &Policy,
) -> Vec<Task> {
    let to = cluster.control_plane;
    let is_old = |node: usize| {
        (cluster.node_minor_after_steps(node))
            .is_some_and(|own| policy.is_behind(Component::Kubelet, own, to))
    };
    let passed = crate::platforms::kubeadm::workers_that_stay_down(cluster.inventory);
    let stays_down = |node: usize| passed.iter().any(|it| it.name == cluster.node(node).name);
    let is_dead = |node: usize| {
        cluster.node(node).is_not_ready() && !cluster.upgrader(node).replaces_nodes() && !stays_down(node)
    };
    let kinds: [(_, &dyn Fn(usize) -> bool); 3] = [
        (checks::EXCLUDED_OLD, &is_old),
        (checks::EXCLUDED_DEAD, &is_dead),
        (checks::STAYS_DOWN, &stays_down),
    ];
    let tasks = kinds.into_iter().filter_map(|(text, is_such)| {
        let nodes: Vec<usize> = (cluster.non_virtual_nodes())
            .filter(|&node| cluster.node(node).excluded && is_such(node))
            .collect();
        let mut draft = empty_checklist_item(cluster);
        draft.add_note(text, [("nodes", script.node_names_as_markdown(cluster, &nodes))]);
        (!nodes.is_empty()).then(|| script.write_task_with_precautions(draft))
    });
    tasks.collect()
}

pub(super) fn missing_data_check(cluster: &SimulatedCluster<'_>, script: &mut RunbookWriter) -> Task {
    checklist_item_from_text(script, checks::NO_DATA, cluster.control_plane)
}

pub(super) fn missing_kube_proxy_check(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    nodes: &[usize],
) -> Option<Task> {
    (!nodes.is_empty()).then(|| {
        let mut draft = empty_checklist_item(cluster);
        draft.add_note(
            checks::NO_KUBE_PROXY,
            [("nodes", script.node_names_as_markdown(cluster, nodes))],
        );
        script.write_task_with_precautions(draft)
    })
}

/// An item of the checklists before and after the steps, still without text. The caller adds the text as notes.
fn empty_checklist_item(cluster: &SimulatedCluster<'_>) -> TaskDraft {
    TaskDraft::new(&general::CHECK, Subject::Cluster, cluster.control_plane)
}

fn checklist_item_from_text(script: &mut RunbookWriter, text: &'static str, to: Minor) -> Task {
    let mut draft = TaskDraft::new(&general::CHECK, Subject::Cluster, to);
    draft.ending = text;
    script.write_task_with_precautions(draft)
}
