//! kubeadm's procedure: the order of the control-plane hosts, and the row for each host, component and kubelet.

use std::collections::{BTreeMap, BTreeSet};

use super::cluster::Cluster;
use super::draft::Draft;
use super::hosts::Hosts;
use super::model::{Subject, Task};
use super::script::Script;
use super::wait::Wait;
use super::{quorum, release};
use crate::inventory::Instance;
use crate::inventory::component::Component;

use crate::inventory::version::Minor;
use crate::plan::steps::{Direction, Step, StepKind};
use crate::platforms::{MinorNote, Procedure, Row, general, kubeadm};

/// Up to this minor kubeadm allows kubelets only one minor behind.
const STRICT: Minor = Minor::new(28);

pub(super) fn manages(cluster: &Cluster<'_>, node: usize) -> bool {
    cluster.upgrader(node).procedure == Procedure::Kubeadm
}

pub(super) fn manages_control_plane(cluster: &Cluster<'_>) -> bool {
    cluster.platform.procedure == Procedure::Kubeadm
}

/// The pods that kubeadm writes the manifests of.
fn instances<'a>(cluster: &Cluster<'a>) -> impl Iterator<Item = &'a Instance> + Clone + use<'a> {
    let instances = cluster.inventory.instances.iter();
    instances.filter(|it| it.component != Component::CloudControllerManager)
}

/// A reason why the operator gets an instruction in place of kubeadm's commands.
enum ByHand {
    /// A part of the control plane is newer than the step, and kubeadm could downgrade it.
    WouldGoBack,
    /// A control-plane host runs a vendor's build, whose packages and versions are not known.
    VendorsBuild,
}

/// Why kubeadm's commands are not printed for a step of the control plane to `to`, or `None` if they are.
fn why_by_hand(cluster: &Cluster<'_>, to: Minor) -> Option<ByHand> {
    let mut versions = instances(cluster).filter_map(|it| it.version.as_ref());
    if versions.any(|version| version.minor() > to) {
        return Some(ByHand::WouldGoBack);
    }
    let is_vendors = apiservers(cluster)
        .into_keys()
        .any(|node| !manages(cluster, node));
    is_vendors.then_some(ByHand::VendorsBuild)
}

/// Gives the instruction for such a step that reason, and the precautions of the commands that it names.
pub(super) fn note_by_hand(draft: &mut Draft, cluster: &Cluster<'_>, to: Minor) {
    match why_by_hand(cluster, to) {
        Some(ByHand::WouldGoBack) => draft.notes.push(kubeadm::WOULD_GO_BACK),
        Some(ByHand::VendorsBuild) => {
            draft.notes.push(kubeadm::VENDORS_BUILD);
            draft.precautions = &kubeadm::REWRITES_MANIFESTS;
        }
        None => {}
    }
}

/// The hosts on which the operator upgrades the control plane, in order: those that are not well, then those on
/// which that has begun.
pub(super) fn servers(cluster: &Cluster<'_>, step: &Step) -> Vec<usize> {
    if why_by_hand(cluster, step.to).is_some() {
        return Vec::new();
    }
    let apiservers = apiservers(cluster);
    let is_behind = |it: &Instance| {
        it.effective() < Some(step.to) || cluster.has_typed_patch(step.to) && cluster.lacks_patch(it)
    };
    let behind = instances(cluster).filter(|it| it.judged && is_behind(it));
    let behind: BTreeSet<usize> = behind
        .filter_map(|it| cluster.find(it.node.as_deref()?))
        .collect();
    // A control-plane node whose pods were not seen has a control plane too.
    let unseen = |node: usize| cluster.node(node).has_apiserver && !apiservers.contains_key(&node);
    let is_server = |node: &usize| apiservers.contains_key(node) && behind.contains(node) || unseen(*node);
    let mut servers: Vec<usize> = cluster.real().filter(is_server).collect();
    // If only kube-proxy is left, `apply` on any host updates it.
    if servers.is_empty() && step.kind != StepKind::Hop {
        servers.extend(apiservers.keys().next());
    }
    servers.sort_by_key(|node| {
        (
            quorum::state(cluster, *node),
            !apiservers.contains_key(node),
            apiservers.get(node) < Some(&Some(step.to)),
        )
    });
    servers
}

/// Whether a control-plane host is not among the [`servers`] of a step, as after an interruption.
pub(super) fn skips_a_host(cluster: &Cluster<'_>, servers: &[usize]) -> bool {
    apiservers(cluster).keys().any(|node| !servers.contains(node))
}

/// The nodes with a kube-apiserver, each with its minor of today.
fn apiservers(cluster: &Cluster<'_>) -> BTreeMap<usize, Option<Minor>> {
    let instances = cluster.inventory.instances.iter();
    let own = instances.filter(|instance| instance.component == Component::KubeApiserver);
    own.filter_map(|it| Some((cluster.find(it.node.as_deref()?)?, it.effective())))
        .collect()
}

/// One task for each server. The last one also waits for the `whole` step.
pub(super) fn on_servers(
    cluster: &mut Cluster<'_>,
    script: &mut Script,
    step: &Step,
    servers: &[usize],
    whole: Wait,
) -> Vec<Draft> {
    // Any lower patch would take a pod back.
    let newest = release::newest(cluster.control_plane_releases(), step.to);
    let has_arrived = |it: &Instance| it.binary() == Some(step.to) && !cluster.lacks_patch(it);
    let has_begun = instances(cluster).any(has_arrived);
    let mut drafts = Vec::new();
    let mut whole = Some(whole);
    for (place, &node) in servers.iter().enumerate() {
        // The pods do not show whether an earlier `apply` has ended, so every list of servers begins with one.
        let applies = place == 0;
        let row = if applies {
            &kubeadm::APPLY
        } else {
            &kubeadm::FOLLOW
        };
        let own = cluster.node(node);
        let name = script.name(&own.name);
        let mut draft = Draft::new(row, Subject::Node(own.name.clone()), step.to);
        draft.newest = newest;
        draft.packages = cluster.packages(node);
        if draft.packages.is_none() {
            draft.note(kubeadm::INSTALL_BY_HAND, []);
        }
        if applies && has_begun {
            draft.note(kubeadm::UNDER_WAY, []);
        }
        if applies {
            note_refusal(&mut draft, cluster, script, step);
            draft.preparation = (!cluster.is_patching).then_some(&kubeadm::SWITCH_REPOSITORY);
            draft.words.push(("hosts", script.names(cluster, servers)));
        }
        let mut wait = Wait::default();
        if let Some(whole) = whole.take_if(|_| place + 1 == servers.len()) {
            wait.join(whole);
        } else {
            wait.names_excluded_host = own.excluded;
            wait.add(&format!("control-plane,node/{name}"), cluster.awaited(step.to));
        }
        wait.settle();
        draft.wait_for(wait);
        draft.hosts = Some(Hosts::One(name));
        quorum::protect(&mut draft, (cluster, script), node, servers);
        compare_manifests(&mut draft, cluster, script, step, servers);
        drafts.push(draft);
    }
    drafts
}

/// Says so if `apply` would refuse a kubelet at this point, which it also does at the version that runs.
/// See `detectTooOldKubelets` in cmd/kubeadm/app/phases/upgrade/policy.go of Kubernetes.
fn note_refusal(draft: &mut Draft, cluster: &Cluster<'_>, script: &mut Script, step: &Step) {
    let is_strict = step.to <= STRICT;
    if is_strict && step.kind == StepKind::Hop && step.from < step.to {
        if cluster.real().any(|node| cluster.is_short_of(node, step.from)) {
            draft.note(kubeadm::REFUSES_OLD_KUBELETS, [("from", step.from.to_string())]);
        }
        return;
    }
    let oldest = step.to.older_by(if is_strict { 1 } else { 3 });
    let is_old = |&node: &usize| cluster.kubelet(node).is_some_and(|own| own < oldest);
    // The checks before the steps name the excluded nodes that are too old by the policy, but not by the strict limit.
    let is_unnamed = |&node: &usize| is_strict || !cluster.node(node).excluded;
    let old = cluster.real().filter(is_unnamed).filter(is_old);
    let (servers, workers): (Vec<usize>, _) = old.partition(|&node| cluster.is_server(node));
    for (note, word, nodes) in [
        (kubeadm::REFUSES_WORKERS, "workers", workers),
        (kubeadm::REFUSES_SERVERS, "servers", servers),
    ] {
        if !nodes.is_empty() {
            let names = script.names(cluster, &nodes);
            draft.note(note, [("oldest", oldest.to_string()), (word, names)]);
        }
    }
}

/// Gives `kubeadm upgrade diff` its hosts, and the version that they run. Where a manager of an older minor is left, the
/// host has the new kubeadm, which would show its own defaults as if they were edits.
fn compare_manifests(
    draft: &mut Draft,
    cluster: &Cluster<'_>,
    script: &mut Script,
    step: &Step,
    servers: &[usize],
) {
    let from = match step.kind {
        StepKind::Hop => step.from,
        _ if instances(cluster).all(|it| it.binary() == Some(step.to)) => step.to,
        _ => return,
    };
    draft
        .words
        .extend([("from", from.to_string()), ("running", script.running(from))]);
    let MinorNote { minor, text } = kubeadm::LEFT_OUT_OF_DIFF;
    let left_out = if from.number() < minor { text } else { "" };
    draft.words.push(("left-out", left_out.to_owned()));
    let names = servers.iter().map(|&node| script.name(&cluster.node(node).name));
    draft.previewed = Some(Hosts::Listed(names.collect()));
}

/// The check that the last upgrade has finished, with the control plane's minor of today. `None` unless kube-proxy alone
/// shows that `apply` may have stopped before its end.
pub(super) fn unfinished_check(cluster: &Cluster<'_>) -> Option<(&'static str, Minor)> {
    let minors: BTreeSet<Minor> = instances(cluster).filter_map(Instance::effective).collect();
    let today = minors.first().copied().filter(|_| minors.len() == 1)?;
    let proxies = cluster.judged().flat_map(|node| &cluster.node(node).proxies);
    let mut own = proxies.filter(|proxy| proxy.workload().is_some_and(|it| it.is_one_of(&["kube-proxy"])));
    let lags = own.any(|proxy| proxy.coming().is_some_and(|it| it.minor() < today));
    (lags && manages_control_plane(cluster) && cluster.repaired.is_none())
        .then_some((kubeadm::MAYBE_UNFINISHED, today))
}

/// The row that upgrades the kubelet of a host.
pub(super) fn kubelet_row(cluster: &Cluster<'_>, node: usize, to: Minor) -> &'static Row {
    // kubeadm does not upgrade a static kube-proxy.
    if cluster.statics(node).next().is_some() {
        return &general::HOST;
    }
    let has_packages = cluster.packages(node).is_some();
    let is_in_place = to == cluster.control_plane && cluster.is_one_step_from(node, to);
    match (cluster.is_server(node), is_in_place, has_packages) {
        (true, _, true) => &kubeadm::KUBELET,
        (true, _, false) => &general::HOST,
        (false, true, _) if cluster.is_replaced(node) => &kubeadm::JOINED,
        (false, true, true) => &kubeadm::WORKER,
        (false, true, false) => &kubeadm::WORKER_BY_HAND,
        (false, false, _) => &kubeadm::JOIN,
    }
}

/// Adds the notes for the task that moves the kubelets of these hosts.
pub(super) fn node_notes(draft: &mut Draft, cluster: &Cluster<'_>, nodes: &[usize]) {
    let (first, is_up) = (nodes[0], cluster.direction == Direction::Up);
    if is_up && cluster.is_server(first) && cluster.last_kubeadm != Some(draft.to) {
        draft.notes.push(kubeadm::INTERRUPTED);
        let installs_packages = draft.row.is_by_host()
            && cluster.packages(first).is_some()
            && cluster.statics(first).next().is_none();
        draft
            .notes
            .extend(installs_packages.then_some(kubeadm::NEEDS_REPOSITORY));
    }
    // `--lockstep` helps only nodes at the minor of the control plane.
    if draft.row.renames_nodes
        && cluster.is_level_today(nodes)
        && !nodes.iter().any(|&node| cluster.is_replaced(node))
    {
        draft.note(kubeadm::IN_PLACE, []);
    }
}

/// The dry run of a rollback with kubeadm. A vendor's build has other version strings, so it gets no command.
pub(super) fn rollback_dry_run(cluster: &Cluster<'_>, script: &mut Script) -> Task {
    let to = cluster.control_plane;
    let mut draft = Draft::new(&kubeadm::TRY_BACK, Subject::Cluster, to);
    let MinorNote { minor, text } = kubeadm::CRI_SOCKET;
    draft.notes.extend((to.number() == minor).then_some(text));
    let is_host = |&node: &usize| cluster.node(node).has_apiserver && manages(cluster, node);
    if let Some(node) = cluster.judged().find(is_host) {
        draft.words.push(("host", script.name(&cluster.node(node).name)));
        draft.ending = kubeadm::TRY_BACK_ON_HOST;
    }
    script.task(draft)
}
