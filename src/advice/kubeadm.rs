//! kubeadm's procedure: the order of the control-plane hosts, and the template for each host, component and kubelet.

use std::collections::{BTreeMap, BTreeSet};

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::hosts::CommandHosts;
use super::model::{Subject, Task};
use super::script::RunbookWriter;
use super::wait::WaitCommands;
use super::{apiservers_first, quorum, release, repository};
use crate::inventory::Instance;
use crate::inventory::component::Component;

use crate::inventory::version::Minor;
use crate::plan::steps::{Direction, Step, StepKind};
use crate::platforms::{MinorNote, SpecialProcedure, TaskTemplate, general, kubeadm, kubeadm_packages};

pub(super) fn manages_node(cluster: &SimulatedCluster<'_>, node: usize) -> bool {
    cluster.upgrader(node).procedure == SpecialProcedure::Kubeadm
}

pub(super) fn manages_control_plane(cluster: &SimulatedCluster<'_>) -> bool {
    cluster.platform.procedure == SpecialProcedure::Kubeadm
}

/// The instances of kube-apiserver, kube-controller-manager and kube-scheduler, whose manifests kubeadm writes.
fn control_plane_instances<'a>(
    cluster: &SimulatedCluster<'a>,
) -> impl Iterator<Item = &'a Instance> + Clone + use<'a> {
    let instances = cluster.inventory.instances.iter();
    instances.filter(|it| it.component != Component::CloudControllerManager)
}

/// A reason why the operator gets an instruction in place of kubeadm's commands.
enum ManualUpgradeReason {
    /// A control plane component is newer than the step's version, and kubeadm could downgrade it.
    WouldGoBack,
    /// A control-plane host runs a vendor's build, whose packages and versions are not known.
    VendorsBuild,
}

/// Why kubeadm's commands are not printed for a step of the control plane to `to`, or `None` if they are.
fn why_upgrade_is_manual(cluster: &SimulatedCluster<'_>, to: Minor) -> Option<ManualUpgradeReason> {
    let mut versions = control_plane_instances(cluster).filter_map(|it| it.version.as_ref());
    if versions.any(|version| version.minor() > to) {
        return Some(ManualUpgradeReason::WouldGoBack);
    }
    let is_vendors = apiserver_minors_by_node(cluster)
        .into_keys()
        .any(|node| !manages_node(cluster, node));
    is_vendors.then_some(ManualUpgradeReason::VendorsBuild)
}

/// If a control plane step cannot have kubeadm's usual commands, adds a note that says why, and the precautions for the
/// commands that the note names.
pub(super) fn note_why_upgrade_is_manual(draft: &mut TaskDraft, cluster: &SimulatedCluster<'_>, to: Minor) {
    match why_upgrade_is_manual(cluster, to) {
        Some(ManualUpgradeReason::WouldGoBack) => draft.notes.push(kubeadm::WOULD_GO_BACK),
        Some(ManualUpgradeReason::VendorsBuild) => {
            draft.notes.push(kubeadm::VENDORS_BUILD);
            draft.precautions = &kubeadm::REWRITES_MANIFESTS;
        }
        None => {}
    }
}

/// The hosts on which the operator upgrades the control plane, in order: those that are not well, then those on
/// which the upgrade has begun.
pub(super) fn servers_in_upgrade_order(cluster: &SimulatedCluster<'_>, step: &Step) -> Vec<usize> {
    if why_upgrade_is_manual(cluster, step.to).is_some() {
        return Vec::new();
    }
    let apiservers = apiserver_minors_by_node(cluster);
    let is_behind = |it: &Instance| {
        it.effective() < Some(step.to)
            || cluster.target_is_patch_of(step.to) && cluster.instance_lacks_target_patch(it)
    };
    let behind = control_plane_instances(cluster).filter(|it| it.judged && is_behind(it));
    let behind: BTreeSet<usize> = behind
        .filter_map(|it| cluster.index_of(it.node.as_deref()?))
        .collect();
    // A control-plane node whose pods were not seen has a control plane too.
    let unseen = |node: usize| cluster.node(node).has_apiserver && !apiservers.contains_key(&node);
    let is_server = |node: &usize| apiservers.contains_key(node) && behind.contains(node) || unseen(*node);
    let mut servers: Vec<usize> = cluster.non_virtual_nodes().filter(is_server).collect();
    // If only kube-proxy is left, `apply` on any host updates it.
    if servers.is_empty() && step.kind != StepKind::Hop {
        servers.extend(apiservers.keys().next());
    }
    servers.sort_by_key(|node| {
        (
            quorum::control_plane_host_health(cluster, *node),
            !apiservers.contains_key(node),
            apiservers.get(node) < Some(&Some(step.to)),
        )
    });
    servers
}

/// Whether a node with a kube-apiserver is not among the `servers` that a step upgrades, as after an interruption.
pub(super) fn leaves_out_an_apiserver_node(cluster: &SimulatedCluster<'_>, servers: &[usize]) -> bool {
    apiserver_minors_by_node(cluster)
        .keys()
        .any(|node| !servers.contains(node))
}

/// The nodes with a kube-apiserver, each with its minor of today.
fn apiserver_minors_by_node(cluster: &SimulatedCluster<'_>) -> BTreeMap<usize, Option<Minor>> {
    let instances = cluster.inventory.instances.iter();
    let own = instances.filter(|instance| instance.component == Component::KubeApiserver);
    own.filter_map(|it| Some((cluster.index_of(it.node.as_deref()?)?, it.effective())))
        .collect()
}

/// One `kubeadm upgrade` task for each of these control plane nodes. The last one also waits for the whole step
/// (`wait_for_step`).
pub(super) fn upgrade_task_per_server(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
    servers: &[usize],
    wait_for_step: WaitCommands,
) -> Vec<TaskDraft> {
    // Any lower patch would take a pod back.
    let newest = release::newest_of_minor(cluster.control_plane_releases(), step.to);
    let has_arrived =
        |it: &Instance| it.binary() == Some(step.to) && !cluster.instance_lacks_target_patch(it);
    let has_begun = control_plane_instances(cluster).any(has_arrived);
    let mut drafts = Vec::new();
    let mut wait_for_step = Some(wait_for_step);
    for (place, &node) in servers.iter().enumerate() {
        // The pods do not show whether an earlier `apply` has ended, so every list of servers begins with one.
        let applies = place == 0;
        let template = if applies {
            &kubeadm::APPLY
        } else {
            &kubeadm::FOLLOW
        };
        let own = cluster.node(node);
        let name = script.name_as_shell_word(&own.name);
        let mut draft = TaskDraft::new(template, Subject::Node(own.name.clone()), step.to);
        draft.newest = newest;
        draft.packages = cluster.package_manager_of(node);
        if draft.packages.is_none() {
            draft.add_note(kubeadm::INSTALL_BY_HAND, []);
        }
        if applies && has_begun {
            draft.add_note(kubeadm::UNDER_WAY, []);
        }
        if applies {
            note_refusal_of_old_kubelets(&mut draft, cluster, script, step);
            draft.preparations = repository::switch_drafts(cluster, script, servers, step.to);
            for switch in &mut draft.preparations {
                switch.newest = newest;
            }
            let by_hand = repository::needing_switch(cluster, servers, step.to);
            if !by_hand.is_empty() {
                let mut switch =
                    TaskDraft::new(&kubeadm_packages::SWITCH_BY_HAND, Subject::ControlPlane, step.to);
                switch
                    .placeholders
                    .push(("hosts", script.node_names_as_markdown(cluster, &by_hand)));
                draft.preparations.insert(0, switch);
            }
        } else {
            draft.apiservers_first = wait_for_control_plane_on(servers[0], step, cluster, script);
        }
        let mut wait = (wait_for_step.take_if(|_| place + 1 == servers.len()))
            .unwrap_or_else(|| wait_for_control_plane_on(node, step, cluster, script));
        wait.add_settle_time_for_host_restart();
        draft.wait_for(wait);
        draft.hosts = Some(CommandHosts::One(name));
        quorum::add_wait_for_other_control_plane_hosts(&mut draft, (cluster, script), node, servers);
        prepare_manifest_diff(&mut draft, cluster, script, step, servers);
        drafts.push(draft);
    }
    drafts
}

/// The wait until the control plane on this node has the step's version. Its kubelet is still old then.
fn wait_for_control_plane_on(
    node: usize,
    step: &Step,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
) -> WaitCommands {
    let (own, mut wait) = (cluster.node(node), WaitCommands::default());
    wait.names_excluded_host = own.excluded;
    wait.add_condition(
        &format!("control-plane,node/{}", script.name_as_shell_word(&own.name)),
        cluster.control_plane_release_to_wait_for(step.to),
    );
    wait
}

/// Adds the notes on the kubelets that `kubeadm upgrade apply` would refuse at this point of the plan, which it also does at
/// the version that runs.
fn note_refusal_of_old_kubelets(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
) {
    let Some(refusal) = script.refusals.iter().find(|it| it.step == step.number) else {
        return;
    };
    let (oldest, is_strict) = (refusal.oldest_accepted, step.to <= kubeadm::LAST_STRICT_MINOR);
    let [mut planned, mut workers, mut servers, mut unplanned, mut forced] = Default::default();
    for own in &refusal.nodes {
        let list: &mut Vec<usize> = match cluster.node(own.index) {
            _ if own.is_upgraded_before => continue,
            _ if own.is_forced => &mut forced,
            node if own.is_unparsable || node.virtual_node.is_some() => &mut unplanned,
            _ if is_strict && step.kind == StepKind::Hop && step.from < step.to => &mut planned,
            // The checks before the steps name the excluded nodes that are too old by the policy, but not by the strict limit.
            node if node.excluded && !is_strict => continue,
            node if node.is_control_plane_or_etcd_host() => &mut servers,
            _ => &mut workers,
        };
        list.push(own.index);
    }
    if !planned.is_empty() {
        draft.add_note(kubeadm::REFUSES_OLD_KUBELETS, [("from", step.from.to_string())]);
    }
    for (note, word, nodes) in [
        (kubeadm::REFUSES_WORKERS, "workers", workers),
        (kubeadm::REFUSES_SERVERS, "servers", servers),
        (kubeadm::REFUSES_UNPLANNED, "unplanned", unplanned),
        (kubeadm::NEEDS_FORCE, "forced", forced),
    ] {
        if !nodes.is_empty() {
            let names = script.node_names_as_markdown(cluster, &nodes);
            draft.add_note(note, [("oldest", oldest.to_string()), (word, names)]);
        }
    }
}

/// Gives the preview `kubeadm upgrade diff` its nodes, and the version that they run. If only a kube-controller-manager or
/// kube-scheduler is left at an older minor, there is no diff: the node has the new kubeadm, which would show its own
/// defaults as if they were edits.
fn prepare_manifest_diff(
    draft: &mut TaskDraft,
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    step: &Step,
    servers: &[usize],
) {
    let from = match step.kind {
        StepKind::Hop => step.from,
        _ if control_plane_instances(cluster).all(|it| it.binary() == Some(step.to)) => step.to,
        _ => return,
    };
    draft.placeholders.extend([
        ("from", from.to_string()),
        ("running", script.control_plane_release_of_minor(from)),
    ]);
    let MinorNote { minor, text } = kubeadm::LEFT_OUT_OF_DIFF;
    let left_out = if from.number() < minor { text } else { "" };
    draft.placeholders.push(("left-out", left_out.to_owned()));
    let names = servers
        .iter()
        .map(|&node| script.name_as_shell_word(&cluster.node(node).name));
    draft.previewed = Some(CommandHosts::Listed(names.collect()));
}

/// The text of the checkbox "Check that the last upgrade has finished", and the control plane's minor today. `None` unless
/// only an older kube-proxy suggests that `kubeadm upgrade apply` stopped before its end.
pub(super) fn unfinished_upgrade_text_and_minor(
    cluster: &SimulatedCluster<'_>,
) -> Option<(&'static str, Minor)> {
    let minors: BTreeSet<Minor> = control_plane_instances(cluster)
        .filter_map(Instance::effective)
        .collect();
    let today = minors.first().copied().filter(|_| minors.len() == 1)?;
    let proxies = cluster
        .non_excluded_real_nodes()
        .flat_map(|node| &cluster.node(node).proxies);
    let mut own = proxies.filter(|proxy| {
        proxy
            .workload()
            .is_some_and(|it| it.is_daemon_set_named_in(&["kube-proxy"]))
    });
    let lags = own.any(|proxy| {
        proxy
            .running_or_starting_version()
            .is_some_and(|it| it.minor() < today)
    });
    (lags && manages_control_plane(cluster) && cluster.repaired.is_none())
        .then_some((kubeadm::MAYBE_UNFINISHED, today))
}

/// The task template that takes the kubelet of this kubeadm node to `to`: in place, or by replacing the node.
pub(super) fn kubelet_upgrade_template(
    cluster: &SimulatedCluster<'_>,
    node: usize,
    to: Minor,
) -> &'static TaskTemplate {
    // kubeadm does not upgrade a static kube-proxy.
    if cluster.static_proxy_minors(node).next().is_some() {
        return &general::HOST;
    }
    let has_packages = cluster.package_manager_of(node).is_some();
    let is_in_place = to == cluster.control_plane && cluster.is_one_minor_or_patch_below(node, to);
    match (cluster.is_server(node), is_in_place, has_packages) {
        (true, _, true) => &kubeadm::KUBELET,
        (true, _, false) => &general::HOST,
        (false, true, _) if cluster.is_replaced(node) => &kubeadm::JOINED,
        (false, true, true) => &kubeadm::WORKER,
        (false, true, false) => &kubeadm::WORKER_BY_HAND,
        (false, false, _) => &kubeadm::JOIN,
    }
}

/// The checkboxes with which a step for kubelets switches the package repository. `nodes` come with their templates.
pub(super) fn repository_tasks(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    nodes: &[(usize, &TaskTemplate)],
    to: Minor,
) -> Vec<Task> {
    // The step for the control plane has dealt with its own nodes.
    let installs = |template: &TaskTemplate| {
        *template == kubeadm::WORKER || *template == kubeadm::KUBELET && cluster.last_kubeadm != Some(to)
    };
    let hosts = Vec::from_iter(nodes.iter().filter(|it| installs(it.1)).map(|it| it.0));
    let mut tasks = Vec::new();
    for mut draft in repository::switch_drafts(cluster, script, &hosts, to) {
        apiservers_first::add_wait_for_apiservers(&mut draft, cluster, script);
        tasks.push(script.write_task_with_precautions(draft));
    }
    tasks
}

/// Adds the notes for the task that moves the kubelets of these hosts.
pub(super) fn add_node_notes(draft: &mut TaskDraft, cluster: &SimulatedCluster<'_>, nodes: &[usize]) {
    let (first, is_up) = (nodes[0], cluster.direction == Direction::Up);
    let needs_repository = !repository::needing_switch(cluster, nodes, draft.to).is_empty();
    if is_up && cluster.is_server(first) && cluster.last_kubeadm != Some(draft.to) {
        draft.notes.push(kubeadm::INTERRUPTED);
        if needs_repository && *draft.template == kubeadm::KUBELET {
            draft.notes.push(kubeadm_packages::SERVERS_BY_HAND);
        }
    }
    if needs_repository && [&kubeadm::WORKER, &kubeadm::WORKER_BY_HAND].contains(&draft.template) {
        draft.warning = kubeadm_packages::WORKERS_BY_HAND;
    }
    // `--lockstep` helps only nodes at the minor of the control plane.
    if draft.template.renames_nodes
        && cluster.are_at_todays_control_plane_minor(nodes)
        && !nodes.iter().any(|&node| cluster.is_replaced(node))
    {
        draft.add_note(kubeadm::IN_PLACE, []);
    }
}

/// The dry run of a rollback with kubeadm. A vendor's build has other version strings, so it gets no command.
pub(super) fn rollback_dry_run(cluster: &SimulatedCluster<'_>, script: &mut RunbookWriter) -> Task {
    let to = cluster.control_plane;
    let mut draft = TaskDraft::new(&kubeadm::TRY_BACK, Subject::Cluster, to);
    let MinorNote { minor, text } = kubeadm::CRI_SOCKET;
    draft.notes.extend((to.number() == minor).then_some(text));
    let is_host = |&node: &usize| cluster.node(node).has_apiserver && manages_node(cluster, node);
    if let Some(node) = cluster.non_excluded_real_nodes().find(is_host) {
        draft
            .placeholders
            .push(("host", script.name_as_shell_word(&cluster.node(node).name)));
        draft.ending = kubeadm::TRY_BACK_ON_HOST;
    }
    script.write_task_with_precautions(draft)
}
