//! Derives gaps from the inventory alone, so that an assumption or an exclusion changes them too. `reading` adds the
//! gaps of failed and incomplete reads.

use std::collections::{BTreeMap, BTreeSet};

use super::cluster::Inventory;
use super::component::{COMPONENT_NAMESPACE, Component, Instance, InstanceSource};
use super::gap::{ApiserverCountSource, Gap, GapReason, UnreadKind, UnreadPod, WhyUnread};
use super::labels::HOSTNAME;
use super::node::Node;
use super::observed::Origin;
use super::read_gap::Resource;
use super::release::Release;
use crate::platforms::PlatformSpec;

/// Adds the entries of missing data that follow from the inventory itself, as opposed to failed reads. Then sorts all
/// entries: first those that make the verdict unknown.
pub(super) fn add_gaps_derived_from_inventory(inventory: &mut Inventory) {
    // A missing `/version` matters only if no other source shows the apiservers' versions; the gap for an unknown
    // server version covers that case.
    let is_known = is_apiserver_version_known(inventory);
    let is_version = |gap: &Gap| gap.skipped() == Some(Resource::Version);
    let is_said = inventory.gaps.iter().any(is_version);
    for gap in inventory.gaps.iter_mut().filter(|gap| is_version(gap)) {
        gap.required = !is_known;
    }
    let derived = derive_gaps_from_inventory(inventory);
    inventory
        .gaps
        .extend(derived.into_iter().filter(|gap| !(is_said && is_version(gap))));
    let is_partial = inventory.has_any_version();
    for gap in &mut inventory.gaps {
        gap.partial = is_partial;
    }
    Gap::sort(&mut inventory.gaps);
    inventory.gaps.dedup();
}

/// The missing data that follows from the inventory itself, such as a kubelet without a version, unsorted. Failed reads
/// are not included.
pub(super) fn derive_gaps_from_inventory(inventory: &Inventory) -> Vec<Gap> {
    let mut reasons = Vec::new();
    reasons.extend(
        inventory
            .gap_if_no_node_is_judged()
            .filter(|_| !inventory.nodes.is_empty()),
    );
    reasons.extend(gap_for_unknown_kubelet_versions(inventory));
    reasons.extend(gaps_for_unknown_pod_versions(inventory));
    reasons.extend(gap_if_apiserver_version_unknown(inventory));
    reasons.extend(gap_if_fewer_apiservers_than_leases(inventory));
    reasons.extend(gap_for_apiserver_nodes_at_older_minor(inventory));
    reasons.extend(gaps_for_missing_manager_or_scheduler(inventory));
    reasons.into_iter().map(Gap::of).collect()
}

fn gap_for_unknown_kubelet_versions(inventory: &Inventory) -> Option<GapReason> {
    let nodes: Vec<(String, Option<String>)> = inventory
        .nodes
        .iter()
        .filter(|node| node.is_judged() && node.kubelet.version.is_none())
        .map(|node| (node.name.clone(), node.kubelet.raw.clone()))
        .collect();
    (!nodes.is_empty()).then_some(GapReason::KubeletsUnread { nodes })
}

/// The missing data for pods whose version could not be read. Pods share an entry if they agree in component, in whether
/// they make the verdict unknown, and in [`UnreadKind`].
fn gaps_for_unknown_pod_versions(inventory: &Inventory) -> impl Iterator<Item = GapReason> {
    let out: BTreeSet<&str> = inventory
        .nodes
        .iter()
        .filter(|node| !node.is_judged())
        .map(|node| node.name.as_str())
        .collect();
    let mut groups: BTreeMap<(Component, bool, UnreadKind), Vec<UnreadPod>> = BTreeMap::new();
    for pod in &inventory.unread {
        // A control-plane component counts on every node; a kube-proxy counts only if its node is judged.
        let goes_with_node = pod.component == Component::KubeProxy;
        if goes_with_node && pod.node.as_deref().is_some_and(|node| out.contains(node)) {
            continue;
        }
        groups
            .entry((pod.component, pod.required, pod.why.kind()))
            .or_default()
            .push(pod.clone());
    }
    groups.into_iter().map(|((component, _, kind), mut pods)| {
        pods.sort_by_cached_key(|pod| (pod.full_name(), pod.clone()));
        GapReason::PodsUnread {
            component,
            kind,
            pods,
        }
    })
}

fn apiservers(inventory: &Inventory) -> impl Iterator<Item = &Instance> + Clone {
    inventory
        .instances
        .iter()
        .filter(|instance| instance.component == Component::KubeApiserver)
}

/// Whether the version of any kube-apiserver is known.
pub(super) fn is_apiserver_version_known(inventory: &Inventory) -> bool {
    apiservers(inventory).any(|instance| instance.effective().is_some())
}

fn gap_if_apiserver_version_unknown(inventory: &Inventory) -> Option<GapReason> {
    (!is_apiserver_version_known(inventory)).then(|| GapReason::NoServerVersion {
        reported: inventory.server_version.clone(),
        namespace: inventory.hosted.clone(),
    })
}

/// Reports missing data if fewer kube-apiservers were found than have a live Lease.
fn gap_if_fewer_apiservers_than_leases(inventory: &Inventory) -> Option<GapReason> {
    let live = inventory.running.filter(|live| *live > 1)?;
    // An assumption applies to all apiservers, and so does the ClusterOperator.
    let speaks_for_all = |instance: &Instance| {
        matches!(
            instance.from,
            InstanceSource::Assumed | InstanceSource::ClusterOperator
        )
    };
    if apiservers(inventory).any(speaks_for_all) {
        return None;
    }
    let of = |source| {
        apiservers(inventory)
            .filter(|instance| instance.from == source)
            .count()
    };
    let server_nodes = of(InstanceSource::ServerNode);
    let never_ran = inventory
        .unread
        .iter()
        .filter(|pod| pod.component == Component::KubeApiserver && pod.why == WhyUnread::NeverRan);
    let all_pods = apiservers(inventory).filter(|instance| instance.is_pod());
    let has_pods = all_pods.clone().count() > never_ran.clone().count();
    let dead = not_ready_apiserver_nodes_without_lease(inventory);
    let may_run = |node: &Option<String>| node.as_deref().is_none_or(|node| !dead.contains(node));
    let pods = all_pods.filter(|it| may_run(&it.node)).count();
    let never_ran = never_ran.filter(|it| may_run(&it.node)).count();
    let seen = if has_pods {
        pods.saturating_sub(never_ran) + server_nodes
    } else {
        let answered = match inventory.connections {
            Some(connections) => connections.answered,
            None => of(InstanceSource::Version)
                .max(of(InstanceSource::Given))
                .max(usize::from(inventory.server_version.is_some())),
        };
        answered.max(server_nodes)
    };
    let was_asked = inventory.origin == Origin::Live || inventory.connections.is_some();
    let mut hosts = inventory.nodes.iter().filter(|node| node.has_apiserver);
    let lacks_nodes = |gap: &Gap| gap.reason.lacks_list_of(Resource::Nodes);
    let lacks_a_node =
        live > pods.max(hosts.clone().count() - dead.len()) && !inventory.gaps.iter().any(lacks_nodes);
    // Each answer of `/version` may come from a server that has a Node, so their number proves nothing.
    if lacks_a_node && !has_pods && hosts.any(runs_k3s) {
        return Some(GapReason::FewerApiservers {
            live,
            seen: server_nodes,
            counted: ApiserverCountSource::PodsAndNodes,
        });
    }
    let counted = if has_pods && lacks_a_node {
        ApiserverCountSource::PodsAndNodes
    } else if has_pods {
        ApiserverCountSource::Pods
    } else if was_asked || server_nodes > 0 {
        ApiserverCountSource::Answers
    } else {
        ApiserverCountSource::Input
    };
    (seen < live).then_some(GapReason::FewerApiservers { live, seen, counted })
}

/// The names of the NotReady control plane nodes that have no live kube-apiserver Lease. The set is empty if no Lease
/// names any control plane node, because the hosts may have other names than their Nodes.
fn not_ready_apiserver_nodes_without_lease(inventory: &Inventory) -> BTreeSet<&str> {
    let is_live = |node: &Node| {
        let names = [Some(node.name.as_str()), node.label(HOSTNAME)]
            .into_iter()
            .flatten();
        names
            .filter_map(|it| inventory.details.lease_liveness_by_host.get(it).copied())
            .max()
    };
    let hosts = inventory.nodes.iter().filter(|node| node.has_apiserver);
    let are_named = hosts.clone().any(|node| is_live(node).is_some());
    let dead = hosts.filter(|node| are_named && node.is_not_ready() && is_live(node) != Some(true));
    dead.map(|node| node.name.as_str()).collect()
}

fn runs_k3s(node: &Node) -> bool {
    node.kubelet.raw.as_deref().is_some_and(|it| it.contains("+k3s"))
}

/// Reports missing data for control plane nodes whose kubelet has an older minor than every known kube-apiserver: they
/// may run an older one that was not seen. This needs another such node whose kubelet has the minor of a kube-apiserver;
/// otherwise the kubelets are upgraded separately, and prove nothing.
fn gap_for_apiserver_nodes_at_older_minor(inventory: &Inventory) -> Option<GapReason> {
    let answered: BTreeSet<_> = apiservers(inventory).filter_map(Instance::binary).collect();
    let oldest = *answered.first()?;
    gap_for_mixed_control_plane_kubelets(
        inventory,
        |it| it.minor < oldest,
        |it| answered.contains(&it.minor),
    )
}

/// Reports missing data for control plane nodes whose kubelet is below `target_release`, while another has reached it. It
/// only keeps the upgrade to that patch from counting as done. Mixed patches are ordinary, so
/// [`derive_gaps_from_inventory`] does not report them.
pub(crate) fn gap_for_apiserver_nodes_below_patch(
    inventory: &Inventory,
    target_release: Release,
) -> Option<Gap> {
    let reason = gap_for_mixed_control_plane_kubelets(
        inventory,
        |it| it.is_below(target_release),
        |it| !it.is_below(target_release),
    )?;
    Some(Gap {
        partial: true,
        ..Gap::of(reason)
    })
}

/// Whether only the kubelets show the versions of the control plane hosts. That is so where kube-apiserver is not a pod,
/// as on RKE1, and `/version` may then come from the only host that is upgraded.
pub(crate) fn only_kubelets_show_control_plane_versions(inventory: &Inventory) -> bool {
    PlatformSpec::that_upgrades_control_plane(inventory)
        .known_title()
        .is_none()
        && !inventory.has_apiserver_on_node()
        && !inventory.may_lack_objects_of(Resource::Pods)
}

fn gap_for_mixed_control_plane_kubelets(
    inventory: &Inventory,
    is_kubelet_outdated: impl Fn(Release) -> bool,
    is_kubelet_upgraded: impl Fn(Release) -> bool,
) -> Option<GapReason> {
    let is_assumed = apiservers(inventory).any(|it| it.from == InstanceSource::Assumed);
    if is_assumed || !only_kubelets_show_control_plane_versions(inventory) {
        return None;
    }
    let hosts = inventory.nodes.iter().filter(|it| it.has_apiserver);
    // An assumed version has no patch.
    let mut hosts = hosts.filter_map(|node| {
        let version = node.kubelet.version.as_ref()?;
        version.patch().map(|_| (node, Release::of(version)))
    });
    let older = hosts
        .clone()
        .filter(|(node, kubelet)| !node.excluded && is_kubelet_outdated(*kubelet));
    let nodes: Vec<String> = older.map(|(node, _)| node.name.clone()).collect();
    let is_mixed = !nodes.is_empty() && hosts.any(|(_, kubelet)| is_kubelet_upgraded(kubelet));
    is_mixed.then_some(GapReason::OlderHosts { nodes })
}

/// Reports missing data for a kube-controller-manager or kube-scheduler that was not found. Where kube-apiservers are
/// found, both must be running too.
fn gaps_for_missing_manager_or_scheduler(inventory: &Inventory) -> Vec<GapReason> {
    let is_seen = apiservers(inventory)
        .any(|instance| instance.is_pod() || instance.from == InstanceSource::ClusterOperator);
    if !is_seen && !inventory.lacks_operators {
        return Vec::new();
    }
    let is_there = |manager: Component| {
        inventory
            .instances
            .iter()
            .any(|instance| instance.component == manager)
    };
    // An operator without a version already has a more precise gap.
    let is_said = |manager: Component| {
        inventory.gaps.iter().any(|gap| {
            matches!(
                &gap.reason,
                GapReason::OperatorVersionMissing { component } | GapReason::OperatorMissing { component }
                    if *component == manager
            )
        })
    };
    [Component::KubeControllerManager, Component::KubeScheduler]
        .into_iter()
        .filter(|manager| !is_there(*manager) && !is_said(*manager))
        .map(|component| {
            if inventory.lacks_operators {
                return GapReason::OperatorMissing { component };
            }
            let namespace = inventory.hosted.as_deref().unwrap_or(COMPONENT_NAMESPACE);
            GapReason::ManagerNotSeen {
                component,
                namespace: namespace.to_owned(),
            }
        })
        .collect()
}
