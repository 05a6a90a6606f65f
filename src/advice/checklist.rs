//! What must be true before the first step and is not checked by this tool, and what remains after the last. Whatever
//! the first list pauses, the second resumes.
//!
//! Only the runbook has checkboxes, so what was not observed is worded as an instruction: a statement would read as a result.

use std::collections::BTreeSet;

use super::cluster::Cluster;
use super::draft::Draft;
use super::model::{Part, StepAdvice, Subject, Task};
use super::script::Script;
use super::{cordoned, etcd, kubeadm};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::steps::{Direction, Plan, StepKind};
use crate::platforms::{self, cluster_api, general, others};
use crate::policy::skew_policy::Policy;

/// From this minor on a kubelet does not start on cgroup v1 by default.
const NO_CGROUP_V1: Minor = Minor::new(35);

const OWNER_SHOWN: &str = "# Labels of its nodes show that {owner} manages this cluster.";

/// After an upgrade by hand, Terraform's version is the lower one, and its provider for DOKS then plans a new cluster.
/// In its usual module for EKS, a group without a version of its own follows the cluster's, and a self-managed one is
/// refreshed undrained. A pinned image is no cure: setting it can replace the nodes too.
/// <https://github.com/terraform-aws-modules/terraform-aws-eks/blob/master/node_groups.tf>
const OWNER: &str = "# If a tool owns the versions (Terraform, eksctl, Kubespray, Rancher, GitOps), make each change with that tool, and run only the waits from here.
# First look at what the tool will do: it may upgrade or replace the nodes together with the control plane, even without a drain.
# After a change by hand the tool may undo it, and Terraform may replace the whole cluster.";

/// On every platform: a cluster does not show who will replace its nodes.
/// <https://github.com/longhorn/longhorn/issues/3873>
const LOCAL_DISKS: &str = "# A node that is replaced or reimaged loses its own disks: `hostPath` data, local volumes, and the replicas of storage such as Longhorn.
# Most providers change a node's version that way, and some do so by themselves after the control plane.
# Unless your nodes keep their disks, first move or back up the data that must stay.";

const BACKUP: &str =
    "# Back up etcd, or the datastore in its place, and check that the backup can be restored.";

const REMOVED_APIS: &str = "# Check that no workload or client uses an API that {to} removes. For workloads, with this cluster as the current context: `pluto detect-all-in-cluster --target-versions k8s=v{to}.0`.
# For clients, see `removed_release` below: these are the deprecated APIs that one kube-apiserver has served since it started.
kubectl get --raw /metrics | sed -n '/^apiserver_requested_deprecated_apis/p'";

const NEWER_APIS: &str =
    "# Check that no workload, webhook or CustomResourceDefinition uses an API that {to} does not serve.";

const ADD_ONS: &str = "# Check that the admission webhooks, CNI, CoreDNS and other add-ons support each minor version on the way to {to}.";

const RELEASE_NOTES: &str = "# Read the release notes of Kubernetes {release-notes}.";

const BUDGETS: &str = "# Check that every PodDisruptionBudget allows a disruption, and that there is room for the pods and the new nodes (quota, addresses). A platform or a tool may override a budget, delete `emptyDir` data and pods without a controller, or not drain at all.
kubectl get poddisruptionbudgets --all-namespaces";

const DRAINS: &str = "# Try the drains with this dry run, which cordons nothing. `kubectl drain` stops at a pod with an `emptyDir` volume or without a controller. Add `--delete-emptydir-data` or `--force` to the drains only if that data or that pod may be lost.";

const REMOVED_FLAGS: &str = "# Check that no component or kubelet has a flag or a [feature gate](https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates-removed/) that is removed on the way to {to}: it would not start. This shows the gates of pods; those of kubelets and services are in the hosts' configuration.
kubectl -n kube-system get pods -o yaml | sed -n '/--feature-gates/p'";

const EXCLUDED_OLD: &str = "# `--exclude` hides nodes only from this plan, not from kubeadm or a provider. These are too old for {to}, so the upgrade may be refused until they are upgraded or removed: {nodes}.";

const EXCLUDED_DEAD: &str = "# `--exclude` hides nodes only from this plan. These are NotReady, and can stall the update of kube-proxy or the blocks for the control plane until they are repaired or removed: {nodes}.";

const NO_KUBE_PROXY: &str = "# These nodes have no kube-proxy, which most nodes of their pool have: {nodes}.
# The last check fails while that is so. Find out what keeps the pod away, such as a taint, or accept `node/kube-proxy` with a waiver if they need none.";

const SSH: &str = "# Check that `ssh NODE sudo …` works for each node by its name, without a password. After Ctrl-C, such a command may still run on the node: let it end before you go on.";

const CGROUPS: &str = "# Check that the nodes use cgroup v2: from 1.35 on, Kubernetes refuses cgroup v1 by default. On a node, `stat -fc %T /sys/fs/cgroup` prints `cgroup2fs`.";

/// There is no command, because a cluster does not show how CRI-O was installed. When CRI-O starts with another minor, it
/// removes all pods: `wipeIfAppropriate` in <https://github.com/cri-o/cri-o/blob/main/server/server.go>.
const CRI_O: &str = "# No block changes CRI-O, so prepare that change yourself. Each node with CRI-O whose kubelet gets another minor version needs the CRI-O of that minor version, or the last check fails.
# The change restarts all pods of the node, so make it on one drained node at a time.
# It belongs between the node's drain and the change of its kubelet, so add it to a block that does both, only for the nodes with CRI-O. Where a kubelet changes without a drain, drain and uncordon that node yourself.";

const EMPTY_POOLS: &str = "# Look up the versions of any pools that are scaled to zero, and move them with the others. They have no nodes, so this plan does not see them.";

const PAUSE_CREATORS: &str = "# Pause everything that creates nodes of the newer minor version: autoscalers and automatic upgrades. They add no node for pending pods until you resume them after the last step.";

const RESUME_CREATORS: &str = "# Point the autoscalers' templates at {to}, then resume them. Resume automatic upgrades only when the cause of the rollback is fixed.";

/// The list before the steps, whose tasks are already written. `cluster` shows the end of the plan.
pub(super) fn before(
    cluster: &Cluster<'_>,
    script: &mut Script,
    policy: &Policy,
    plan: &Plan,
    steps: &[StepAdvice],
) -> Vec<Task> {
    let is_up = cluster.direction == Direction::Up;
    let tag = is_up.then(|| etcd::left_over(cluster, script)).flatten();
    if steps.is_empty() {
        return cordoned::before_steps(cluster, script)
            .into_iter()
            .chain(tag)
            .collect();
    }
    let hops = plan.steps.iter().filter(|step| step.kind.moves_apiservers());
    // A step that passes over a minor has its changes too.
    let hops = hops.flat_map(|step| [step.from.next().min(step.to), step.to]);
    let hops: BTreeSet<Minor> = hops.collect();
    let mut before = vec![owner(cluster, script)];
    // A later item can already replace nodes, as Karpenter's pin does.
    before.push(item(script, LOCAL_DISKS, cluster.control_plane));
    before.extend(of_this_cluster(cluster, script, policy, &hops));
    before.extend(tag);
    // Nodes may change their minor while the control plane keeps its own.
    let is_minor = !script.is_patching;
    script.is_patching = !plan
        .steps
        .iter()
        .any(|step| step.kind.moves_apiservers() && step.from != step.to);
    before.extend(of_platform(cluster, script, &hops));
    before.extend(of_versions(cluster, script, &hops, is_minor));
    before.extend(of_nodes(cluster, script, steps, &before));
    // An item for a new minor has no text in the runbook of a patch.
    before.retain(|task| !task.parts.is_empty());
    before
}

fn owner(cluster: &Cluster<'_>, script: &mut Script) -> Task {
    let mut draft = check(cluster);
    if let Some(owner) = cluster.platform.owner {
        draft.note(OWNER_SHOWN, [("owner", owner.to_owned())]);
    }
    draft.note(OWNER, []);
    script.task(draft)
}

/// What the state of the cluster calls for. `hops` are the minors that the control plane goes to.
fn of_this_cluster(
    cluster: &Cluster<'_>,
    script: &mut Script,
    policy: &Policy,
    hops: &BTreeSet<Minor>,
) -> Vec<Task> {
    let (is_up, has_hop) = (cluster.direction == Direction::Up, !hops.is_empty());
    let mut tasks = Vec::new();
    if is_up && has_hop {
        let unfinished = kubeadm::maybe_unfinished(cluster);
        tasks.extend(unfinished.map(|today| item(script, platforms::kubeadm::MAYBE_UNFINISHED, today)));
    } else if has_hop && cluster.is_on(&platforms::kubeadm::SPEC) {
        tasks.push(try_back(cluster, script));
    }
    tasks.extend(cordoned::before_steps(cluster, script));
    if is_up && (has_hop || cluster.last_kubeadm.is_some()) {
        tasks.extend(excluded(cluster, script, policy));
    }
    tasks
}

/// What the platform and the upgraders of its nodes ask for.
fn of_platform(cluster: &Cluster<'_>, script: &mut Script, hops: &BTreeSet<Minor>) -> Vec<Task> {
    let upgraders = cluster.upgraders.iter();
    let mut texts: Vec<&'static str> = Vec::new();
    if cluster.direction == Direction::Up {
        texts.extend(cluster.platform.before);
        let inventory = cluster.inventory;
        texts.extend(platforms::chosen_manager(inventory).map(|it| it.before));
        if platforms::joins_only_if_level(inventory) && !hops.is_empty() {
            texts.push(if script.is_patching {
                cluster_api::REFUSES_PATCH
            } else {
                cluster_api::LEVEL_FIRST
            });
        }
        let kubelets = cluster
            .real()
            .filter_map(|node| cluster.node(node).kubelet.raw.as_ref());
        let is_tke = kubelets
            .chain(&inventory.server_version)
            .any(|it| it.contains(others::TKE_BUILD));
        texts.extend(is_tke.then_some(others::TKE_EVEN_MINORS));
        let is_hop = |minor| hops.contains(&Minor::new(minor)) && !script.is_patching;
        let is_new = |minor| {
            is_hop(minor)
                || cluster
                    .real()
                    .any(|node| cluster.has_crossed(node, Minor::new(minor)))
        };
        let own = cluster.distribution();
        let of_servers = own.before_minor.iter().filter(|(minor, _)| is_hop(*minor));
        let of_hosts = own.before_any_host.iter().filter(|(minor, _)| is_new(*minor));
        texts.extend(of_servers.chain(of_hosts).map(|(_, text)| text));
        texts.extend(upgraders.flat_map(|upgrader| upgrader.before));
    } else {
        texts.extend(cluster.platform.before_back);
        texts.extend(upgraders.flat_map(|upgrader| upgrader.before_back));
        texts.push(PAUSE_CREATORS);
    }
    let to = cluster.control_plane;
    texts.into_iter().map(|text| item(script, text, to)).collect()
}

/// What changes between the minors: data, add-ons, APIs and flags. `is_minor` is whether anything gets another minor.
fn of_versions(
    cluster: &Cluster<'_>,
    script: &mut Script,
    hops: &BTreeSet<Minor>,
    is_minor: bool,
) -> Vec<Task> {
    let (is_up, has_hop) = (cluster.direction == Direction::Up, !hops.is_empty());
    let has_servers = cluster.real().any(|node| cluster.is_server(node));
    let is_managed = cluster.platform.is_managed || cluster.platform.may_be_managed && !has_servers;
    let mut tasks = Vec::new();
    if is_minor {
        let mut add_ons = check(cluster);
        add_ons.note(ADD_ONS, []);
        let upgraders = cluster.upgraders.iter().filter(|_| is_up);
        add_ons
            .notes
            .extend(upgraders.filter_map(|upgrader| upgrader.as_add_on));
        tasks.push(script.task(add_ons));
    }
    if is_up && let Some(links) = release_notes(cluster, hops, script.is_patching) {
        let mut notes = check(cluster);
        notes.note(RELEASE_NOTES, [("release-notes", links)]);
        tasks.push(script.task(notes));
    }
    let others = [
        (!script.is_patching && is_up, REMOVED_APIS),
        (!is_up, NEWER_APIS),
        (is_minor && is_up && !is_managed, REMOVED_FLAGS),
        (script.needs_backup || has_hop && !is_managed, BACKUP),
    ];
    let others = others.into_iter().filter(|(applies, _)| *applies);
    let (minor, of_etcd) = platforms::kubeadm_etcd::EXPERIMENTAL_FLAGS;
    let meets_etcd = cluster.is_on(&platforms::kubeadm::SPEC)
        && !script.is_patching
        && hops.last() >= Some(&Minor::new(minor));
    tasks.extend(others.map(|(_, text)| {
        let mut draft = check(cluster);
        draft.notes.push(text);
        draft
            .notes
            .extend((meets_etcd && text == REMOVED_FLAGS).then_some(of_etcd));
        script.task(draft)
    }));
    tasks
}

/// The links to the notes of Kubernetes, and to those of the distribution, which need not repeat them: for each minor
/// that the control plane or a node enters, and for one that gets a patch. `keeps_minor` is about the control plane.
fn release_notes(cluster: &Cluster<'_>, hops: &BTreeSet<Minor>, keeps_minor: bool) -> Option<String> {
    let moves = cluster
        .real()
        .filter_map(|node| cluster.node(node).kubelet_minor().zip(cluster.runs(node)));
    let of_nodes = moves.flat_map(|(from, to)| (from.next().number()..=to.number()).map(Minor::new));
    let mut entered: BTreeSet<Minor> = of_nodes.collect();
    entered.extend(hops.iter().filter(|_| !keeps_minor));
    let patched = cluster.is_patching.then_some(cluster.control_plane);
    let minors: BTreeSet<Minor> = entered.iter().copied().chain(patched).collect();
    if minors.is_empty() {
        return None;
    }
    let upstream = links(&minors, |minor| {
        let file = general::RELEASE_NOTES;
        if !entered.contains(&minor) {
            return file.to_owned();
        }
        // The file begins with its latest patch. This heading is that of the minor's first release.
        format!("{file}#changelog-since-v1{}0", minor.older_by(1).number())
    });
    let Some(own) = cluster.distribution().release_notes else {
        return Some(upstream);
    };
    let links = links(&minors, |_| own.url.to_owned());
    Some(format!("{upstream}, and those of {} for {links}", own.of))
}

/// A link for each of the minors. Those that share a page share the link.
fn links(minors: &BTreeSet<Minor>, url: impl Fn(Minor) -> String) -> String {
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

/// The checks of the nodes themselves, and of their drains. `earlier` are the checks before these.
fn of_nodes(cluster: &Cluster<'_>, script: &mut Script, steps: &[StepAdvice], earlier: &[Task]) -> Vec<Task> {
    let mut blocks = (steps.iter().flat_map(StepAdvice::tasks).chain(earlier)).flat_map(Task::blocks);
    let uses_ssh = blocks.any(|block| block.lines().any(|line| line.trim_start().starts_with("ssh ")));
    let moved: Vec<usize> = cluster.real().filter(|&node| cluster.has_moved(node)).collect();
    let meets_cgroups = moved.iter().any(|&node| {
        let own = cluster.node(node);
        let chooses_system = !cluster.upgrader(node).is_automatic() || !cluster.platform.is_managed;
        let is_linux = !own.is_windows() && !own.fargate;
        chooses_system && is_linux && cluster.has_crossed(node, NO_CGROUP_V1)
    });
    let is_refused = |node: usize| {
        let today = cluster.node(node).kubelet_minor();
        let is_judged_newer = cluster.runs(node).is_some_and(|own| own.next() >= NO_CGROUP_V1);
        cluster.is_server(node) && today < Some(NO_CGROUP_V1) && is_judged_newer
    };
    let meets_cgroups = meets_cgroups
        || cluster.platform.refuses_cgroup_v1.is_some()
            && cluster.direction == Direction::Up
            && cluster.control_plane >= NO_CGROUP_V1
            && cluster.real().any(is_refused);
    // Karpenter's item for a new minor points to the budgets, also if no step moves a node.
    let may_raise_pin = cluster.direction == Direction::Up
        && !script.is_patching
        && cluster.upgraders.contains(&&platforms::karpenter::NODES);
    let texts = [
        (uses_ssh, SSH),
        (meets_cgroups, CGROUPS),
        (leaves_cri_o(cluster), CRI_O),
        (true, EMPTY_POOLS),
        (!moved.is_empty() || may_raise_pin, BUDGETS),
    ];
    let texts = texts.into_iter().filter(|(applies, _)| *applies);
    let mut tasks: Vec<Task> = texts
        .map(|(_, text)| item(script, text, cluster.control_plane))
        .collect();
    if !cluster.drained.is_empty() {
        let mut task = item(script, DRAINS, cluster.control_plane);
        task.parts.push(Part::Block(script.dry_run(&cluster.drained)));
        tasks.push(task);
    }
    tasks
}

/// Whether the steps give a kubelet a minor that the CRI-O on its host does not have. A new machine brings its own.
fn leaves_cri_o(cluster: &Cluster<'_>) -> bool {
    let is_left = |node: usize| {
        let own = cluster.node(node);
        let minors = own.kubelet_minor().zip(cluster.runs(node)).zip(own.cri_o_minor());
        minors.is_some_and(|((from, to), cri_o)| !cluster.has_reached(from, to) && cri_o != to)
            && !cluster.is_replaced(node)
            && !cluster.upgrader(node).replaces_nodes()
    };
    // The play of Kubespray installs the CRI-O for its version.
    cluster.judged().any(is_left)
        && !platforms::picks_image(cluster.inventory)
        && !cluster.is_on(&platforms::kubespray::SPEC)
}

pub(super) fn afterwards(cluster: &Cluster<'_>, script: &mut Script, plan: &Plan) -> Vec<Task> {
    let to = cluster.control_plane;
    let upgraders = cluster.upgraders.iter();
    if cluster.direction == Direction::Down {
        let texts = upgraders
            .flat_map(|upgrader| upgrader.afterwards_back)
            .chain([&RESUME_CREATORS]);
        return texts.map(|text| item(script, text, to)).collect();
    }
    let texts =
        (cluster.platform.afterwards.iter()).chain(upgraders.flat_map(|upgrader| upgrader.afterwards));
    let mut tasks: Vec<Task> = texts.map(|text| item(script, text, to)).collect();
    let has_hop = plan.steps.iter().any(|step| step.kind == StepKind::Hop);
    if let Some(ending) = cluster.platform.ending.filter(|_| has_hop) {
        let row = if cluster.real().any(|node| cluster.is_short_of(node, to)) {
            Some(ending.unfinished)
        } else {
            (to.number() >= ending.finished_from).then_some(ending.finished)
        };
        tasks.extend(row.map(|row| script.task(Draft::new(row, Subject::Cluster, to))));
    }
    tasks
}

/// The dry run of a rollback with kubeadm. A vendor's build has other version strings, so it gets no command.
fn try_back(cluster: &Cluster<'_>, script: &mut Script) -> Task {
    let to = cluster.control_plane;
    let mut draft = Draft::new(&platforms::kubeadm::TRY_BACK, Subject::Cluster, to);
    let (minor, note) = platforms::kubeadm::CRI_SOCKET;
    draft.notes.extend((to.number() == minor).then_some(note));
    let is_host = |&node: &usize| cluster.node(node).has_apiserver && kubeadm::manages(cluster, node);
    if let Some(node) = cluster.judged().find(is_host) {
        draft.words.push(("host", script.name(&cluster.node(node).name)));
        draft.ending = platforms::kubeadm::TRY_BACK_ON_HOST;
    }
    script.task(draft)
}

/// Names the excluded nodes that would stop the upgrade.
fn excluded(cluster: &Cluster<'_>, script: &mut Script, policy: &Policy) -> Vec<Task> {
    let to = cluster.control_plane;
    let is_old =
        |node: usize| (cluster.runs(node)).is_some_and(|own| policy.is_behind(Component::Kubelet, own, to));
    let is_dead =
        |node: usize| cluster.node(node).ready == Some(false) && !cluster.upgrader(node).replaces_nodes();
    let kinds: [(_, &dyn Fn(usize) -> bool); 2] = [(EXCLUDED_OLD, &is_old), (EXCLUDED_DEAD, &is_dead)];
    let tasks = kinds.into_iter().filter_map(|(text, is_such)| {
        let nodes: Vec<usize> = (cluster.real())
            .filter(|&node| cluster.node(node).excluded && is_such(node))
            .collect();
        let mut draft = check(cluster);
        draft.note(text, [("nodes", script.names(cluster, &nodes))]);
        (!nodes.is_empty()).then(|| script.task(draft))
    });
    tasks.collect()
}

pub(super) fn without_kube_proxy(
    cluster: &Cluster<'_>,
    script: &mut Script,
    nodes: &[usize],
) -> Option<Task> {
    (!nodes.is_empty()).then(|| {
        let mut draft = check(cluster);
        draft.note(NO_KUBE_PROXY, [("nodes", script.names(cluster, nodes))]);
        script.task(draft)
    })
}

/// An item that gets its text from notes.
fn check(cluster: &Cluster<'_>) -> Draft {
    Draft::new(&general::CHECK, Subject::Cluster, cluster.control_plane)
}

fn item(script: &mut Script, text: &'static str, to: Minor) -> Task {
    let mut draft = Draft::new(&general::CHECK, Subject::Cluster, to);
    draft.ending = text;
    script.task(draft)
}
