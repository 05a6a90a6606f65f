//! Turns what was collected into an inventory. [`read`] runs all steps: [`nodes`] and [`pods`] decide what each object
//! is and whether it counts, [`control_plane`] collects the instances, and [`emulation`] reads the minors they emulate.
//! Every node and every component pod becomes a node, an instance, a kube-proxy or a gap, or is set aside with the
//! reason. Every read that was refused, incomplete or empty becomes a gap.

mod control_plane;
mod emulation;
mod nodes;
mod own_proxies;
mod pods;

pub(super) use pods::RunState;

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use control_plane::{InstanceSources, OperatorVersion, ParsedVersionAnswer};
use foldhash::{HashMap, HashSet};
use own_proxies::KubeSystemProxies;
use pods::{ClassifiedPods, ImageTagsByDigest, JudgedComponentPod};

use super::cluster::Inventory;
use super::component::{
    COMPONENT_NAMESPACE, Component, is_openshift_control_plane_namespace,
    pod_in_namespace_proves_control_plane_read,
};
use super::component_pod::pods_with_their_components;
use super::details::PodAndOperatorDetails;
use super::gap::{Gap, GapReason, UnreadPod};
use super::labels::{COMPUTE_TYPE, OPENSHIFT};
use super::node::{self, KubeProxy, Node};
use super::observed::{Listing, Observed, ObservedNode, ObservedPod, Origin, count_live_leases, non_empty};
use super::read_gap::ReadGap;
use super::{daemon_set, gaps, platform};
use crate::inventory::apiservers::Apiservers;
use crate::platforms::{CloudManagerChoice, DetectedProduct, PlatformSpec, hypershift, ibm, kubespray};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReadOptions {
    /// `--pool-label`: the label with the name of a node's pool. It is preferred to those of platforms.
    pub pool_label: Option<String>,
}

/// Turns what was collected into an inventory. That succeeds for every input, and the result does not depend on the order
/// of the objects.
pub fn read(mut observed: Observed, options: &ReadOptions) -> Inventory {
    let extras = Arc::new(std::mem::take(&mut observed.extras));
    let hosted = non_empty(observed.hosted.as_deref());
    let templates = daemon_set::templates_of_unread_cloud_managers(&observed.gaps);
    let mut claimed = pods_with_their_components(observed.pods.items(), hosted);
    claimed.extend(
        pods_with_their_components(&templates, None)
            .into_iter()
            .filter(|_| hosted.is_none()),
    );
    let details = Arc::new(PodAndOperatorDetails::from_observed_cluster(&observed, &claimed));
    // If a hosted control plane is judged, the listed nodes belong to the hosting cluster.
    let listed = observed.nodes.items().iter().filter(|_| hosted.is_none());
    let (own, virtual_nodes): (Vec<_>, Vec<_>) =
        listed.partition(|node| nodes::virtual_node_kind(node).is_none());
    let operators = match hosted {
        Some(_) => BTreeMap::new(),
        None => control_plane::operator_versions(observed.operators.items()),
    };
    let digests = ImageTagsByDigest::from_node_image_lists(observed.nodes.items());
    let virtual_nodes = virtual_nodes.iter().map(|node| node.meta.name.as_str()).collect();
    let reported = operators
        .iter()
        .filter(|(_, operator)| operator.version.is_some());
    let reported = reported.map(|(component, _)| *component).collect();
    // Few clusters have a kube-proxy in another namespace.
    let own_proxies = LazyCell::new(|| KubeSystemProxies::from_component_pods(&claimed, &own));
    let pods = pods::split_into_checked_and_ignored_pods(
        &claimed,
        &digests,
        &virtual_nodes,
        &reported,
        &own_proxies,
    );
    let has_proxies_everywhere =
        observed.gaps.iter().any(ReadGap::is_about_daemon_sets) && own_proxies.are_on_all_nodes;
    drop(own_proxies);
    drop(claimed);
    let given = non_empty(observed.told_version.as_deref());
    // If a hosted control plane is judged, `/version` is that of the hosting cluster.
    let versions = match (hosted, given) {
        (None, None) => observed.versions.as_slice(),
        _ => &[],
    };
    let answers = control_plane::distinct_version_answers(versions, given);
    let running = match hosted {
        Some(_) => None,
        None => count_live_leases(observed.leases.items()),
    };
    let adopted = control_plane::answer_for_only_apiserver_without_version(&pods.counting, &answers, running);
    let mut unread = pods_with_unknown_version_or_emulation(&pods.counting, &answers, adopted);
    let server_version = given
        .map(str::to_owned)
        .or_else(|| answers.first().map(|answer| answer.version.raw().to_owned()))
        .or_else(|| versions.iter().map(|answer| answer.git_version.clone()).min());
    let apiservers = (pods.counting.iter()).filter(|it| it.claim.component == Component::KubeApiserver);
    let apiservers = apiservers.map(|it| it.pod).collect();
    let seen = platform::DetectionInput::new(server_version.as_deref(), own, apiservers);
    let (distribution, platform) = (
        platform::detect_platform_for_skew_limits(&seen),
        platform::detect_platform_for_upgrades(&seen),
    );
    let has_component_pod = !pods.counting.is_empty() || !pods.set_aside.is_empty();
    let gaps = gaps_of_failed_or_empty_reads(&observed, has_component_pod, &operators);
    let mut nodes = match (hosted, std::mem::take(&mut observed.nodes)) {
        (None, Listing::Read { items, .. }) => sorted_nodes_from_objects(items, options),
        _ => Vec::new(),
    };
    let instances = control_plane::collect_control_plane_instances(&InstanceSources {
        pods: &pods.counting,
        answers: &answers,
        running,
        nodes: &nodes,
        operators: &operators,
        controllers: if hosted.is_some() {
            &[]
        } else {
            &extras.controllers
        },
    });
    let stray_proxies = attach_proxies_and_return_nodeless(&mut nodes, &pods);
    let answered = answers
        .iter()
        .map(ParsedVersionAnswer::emulated_or_binary_minor)
        .collect();
    unread.extend(ended_proxies_without_replacement(&nodes, pods.ended_proxies));
    unread.sort();

    let mut set_aside = pods.set_aside;
    set_aside.sort();
    let mut inventory = Inventory {
        origin: observed.origin,
        hosted: hosted.map(str::to_owned),
        server_version,
        instances,
        nodes,
        stray_proxies,
        gaps,
        harmless_gaps: Vec::new(),
        set_aside,
        unread,
        lacks_operators: operators.is_empty() && dump_has_openshift_control_plane_pods(&observed, hosted),
        running,
        connections: observed.connections,
        min_compatibility: control_plane::highest_min_compatibility(versions),
        compatibility_reported_by: control_plane::minors_that_report_min_compatibility(versions),
        kubectl: observed.kubectl.as_deref().and_then(|raw| raw.parse().ok()),
        distribution,
        platform,
        product: DetectedProduct::default(),
        cloud_manager: CloudManagerChoice::default(),
        details,
        extras,
    };
    inventory.product = DetectedProduct::of(&inventory);
    inventory = inventory.settled();
    if *PlatformSpec::that_upgrades_control_plane(&inventory) == kubespray::SPEC {
        nodes::tie_kubelets_to_apiservers_for_kubespray(&mut inventory.nodes);
    }
    if is_hosted_openshift_dump_without_operators(&inventory, &observed) {
        inventory.gaps.push(Gap::of(GapReason::NoOperatorsInDump));
    }
    node::record_own_apiserver_minor_on_nodes(&mut inventory.nodes, &inventory.instances, answered);
    ignore_starting_proxies_that_will_not_run(&mut inventory);
    daemon_set::weigh_daemon_set_gaps(&mut inventory, has_proxies_everywhere, &observed.outside_earlier);
    gaps::add_gaps_derived_from_inventory(&mut inventory);
    inventory
}

/// Forgets the version that a starting kube-proxy is about to run, if no upgrade will meet it: its node is being removed,
/// stopped or not listed, or its tag is newer than every kube-apiserver. Such a tag is most likely mistyped, and will
/// never be pulled.
fn ignore_starting_proxies_that_will_not_run(inventory: &mut Inventory) {
    let newest = Apiservers::of(inventory).map(|it| it.hi);
    inventory
        .clear_starting_proxy_versions(|is_leaving, own| is_leaving || newest.is_some_and(|it| own > it));
    for proxy in &mut inventory.stray_proxies {
        proxy.starting = None;
    }
}

/// The nodes sorted by name, and then by all other fields.
fn sorted_nodes_from_objects(seen: Vec<ObservedNode>, options: &ReadOptions) -> Vec<Node> {
    // The objects are consumed one by one, so that their memory is reused for the nodes.
    let seen = seen.into_iter();
    let mut nodes: Vec<Node> = seen
        .map(|seen| nodes::node_from_object(seen, options.pool_label.as_deref()))
        .collect();
    nodes.sort_unstable_by(|a, b| {
        a.name
            .cmp(&b.name)
            .then_with(|| format!("{a:?}").cmp(&format!("{b:?}")))
    });
    nodes
}

/// The component pods whose version or emulated minor is unknown, even with the answers of `/version`.
fn pods_with_unknown_version_or_emulation(
    judged_pods: &[JudgedComponentPod<'_>],
    answers: &[ParsedVersionAnswer],
    answer_of_only_apiserver: Option<&ParsedVersionAnswer>,
) -> Vec<UnreadPod> {
    let unread = |pod: &JudgedComponentPod<'_>| {
        let single_apiserver_answer =
            answer_of_only_apiserver.filter(|_| pod.claim.component == Component::KubeApiserver);
        match single_apiserver_answer {
            None if control_plane::version_endpoint_reports_emulation_of(pod, answers) => None,
            None => pod.as_unread_if_version_unknown(),
            // The version of a single apiserver is known from `/version`, but its flag may still be unread.
            Some(answer) if answer.reports_emulation => None,
            Some(_) => pod.as_unread_if_emulation_unknown(),
        }
    };
    judged_pods.iter().filter_map(unread).collect()
}

/// Whether a dump contains the pods of OpenShift's control plane.
fn dump_has_openshift_control_plane_pods(observed: &Observed, hosted_namespace: Option<&str>) -> bool {
    let is_control_plane = |pod: &ObservedPod| {
        is_openshift_control_plane_namespace(pod.meta.namespace.as_deref(), hosted_namespace)
    };
    observed.origin == Origin::Files && observed.pods.items().iter().any(is_control_plane)
}

/// Whether a dump lacks the ClusterOperators of an OpenShift whose provider runs the control plane. A live run reads them.
fn is_hosted_openshift_dump_without_operators(inventory: &Inventory, observed: &Observed) -> bool {
    [&hypershift::SPEC, &ibm::ROKS].contains(&PlatformSpec::that_upgrades_control_plane(inventory))
        && observed.origin == Origin::Files
        && observed.operators.items().is_empty()
}

/// Adds each kube-proxy to its node, and returns those whose node is not among `nodes`.
fn attach_proxies_and_return_nodeless(nodes: &mut [Node], pods: &ClassifiedPods<'_>) -> Vec<KubeProxy> {
    // If several nodes have the same name, the first gets the kube-proxies.
    let names = nodes.iter().enumerate().rev();
    let places: HashMap<&str, usize> = names.map(|(at, node)| (node.name.as_str(), at)).collect();
    let proxies = pods.counting.iter();
    let proxies = proxies.filter(|pod| pod.claim.component == Component::KubeProxy);
    let mut placed: Vec<(Option<usize>, &JudgedComponentPod<'_>)> = proxies
        .map(|pod| (pod.node_name().and_then(|name| places.get(name).copied()), pod))
        .collect();
    // The kube-proxies are allocated in the order of their nodes, which is the order in which every later stage reads
    // them.
    placed.sort_by_key(|&(at, _)| at);
    let mut stray = Vec::new();
    for (at, pod) in placed {
        let proxies = at.map_or(&mut stray, |at| &mut nodes[at].proxies);
        // Nearly every node has exactly one. The default capacity of four would waste megabytes.
        proxies.reserve_exact(usize::from(proxies.is_empty()));
        proxies.push(pod.to_kube_proxy());
    }
    let key = |proxy: &KubeProxy| {
        (
            proxy.pod.clone(),
            proxy.node.clone(),
            proxy.image.clone(),
            proxy.version.as_ref().map(|version| version.raw().to_owned()),
            proxy.unread,
            proxy.unit.clone(),
        )
    };
    for node in nodes {
        node.proxies.sort_by_cached_key(key);
    }
    stray.sort_by_cached_key(key);
    stray
}

/// Those of the `ended` kube-proxy pods whose node has no other kube-proxy.
fn ended_proxies_without_replacement(
    nodes: &[Node],
    ended: Vec<UnreadPod>,
) -> impl Iterator<Item = UnreadPod> {
    let bare = nodes.iter().filter(|node| node.proxies.is_empty());
    let bare: HashSet<&String> = bare.map(|node| &node.name).collect();
    (ended.into_iter()).filter(move |pod| pod.node.as_ref().is_some_and(|node| bare.contains(node)))
}

/// The missing data from reads that were refused, truncated, undecodable or empty, and from ClusterOperators without a
/// reliable version.
fn gaps_of_failed_or_empty_reads(
    observed: &Observed,
    has_component_pod: bool,
    operators: &BTreeMap<Component, OperatorVersion>,
) -> Vec<Gap> {
    let hosted = non_empty(observed.hosted.as_deref());
    let namespace = || hosted.unwrap_or(COMPONENT_NAMESPACE).to_owned();
    let mut reasons: Vec<GapReason> = observed.unread().into_iter().map(GapReason::Read).collect();
    if hosted.is_some() {
        reasons.push(GapReason::HostedNodes);
        if !has_component_pod && matches!(observed.pods, Listing::Read { .. }) {
            reasons.push(GapReason::NoComponentPods {
                namespace: namespace(),
            });
        }
    } else {
        reasons.extend(is_node_list_absent_or_empty(&observed.nodes).then_some(GapReason::NoNodes));
        reasons.extend(
            operators
                .iter()
                .filter_map(|(component, operator)| gap_if_operator_version_unreliable(*component, operator)),
        );
        let missing = control_plane::OPERATORS
            .into_iter()
            .filter(|component| !operators.is_empty() && !operators.contains_key(component));
        reasons.extend(missing.map(|component| GapReason::OperatorMissing { component }));
    }
    reasons.extend(lacks_kube_system_pods(observed).then(|| {
        // OpenShift has no component in kube-system, which is often empty there.
        let is_openshift = hosted.is_none()
            && observed
                .nodes
                .items()
                .iter()
                .any(nodes::is_self_managed_openshift_node);
        GapReason::NoPods {
            is_live: observed.origin == Origin::Live && observed.pods != Listing::NotAsked,
            namespace: if is_openshift {
                "openshift-kube-apiserver".to_owned()
            } else {
                namespace()
            },
        }
    }));
    reasons.into_iter().map(Gap::of).collect()
}

fn is_node_list_absent_or_empty<T>(nodes: &Listing<T>) -> bool {
    match nodes {
        Listing::NotAsked => true,
        Listing::Failed(_) => false,
        Listing::Read {
            items, broken, cut, ..
        } => items.is_empty() && broken.is_empty() && cut.is_none(),
    }
}

/// Whether the pods of kube-system are missing although no request failed: a dump lacks them, or a proxy has filtered
/// their list.
pub(crate) fn lacks_kube_system_pods(observed: &Observed) -> bool {
    let hosted = non_empty(observed.hosted.as_deref());
    match &observed.pods {
        Listing::NotAsked => true,
        Listing::Failed(_) => false,
        Listing::Read {
            listed, items, cut, ..
        } => {
            let apart = items.iter().filter(|pod| {
                !pod_in_namespace_proves_control_plane_read(non_empty(pod.meta.namespace.as_deref()), hosted)
            });
            hosted.is_none()
                && *listed <= apart.count()
                && (observed.origin == Origin::Files
                    || cut.is_none() && !may_have_empty_kube_system(observed.nodes.items()))
        }
    }
}

/// Whether kube-system may well be empty, as with EKS Auto Mode, Fargate and OpenShift.
fn may_have_empty_kube_system(nodes: &[ObservedNode]) -> bool {
    let is_serverless =
        |node: &ObservedNode| matches!(node.meta.label(COMPUTE_TYPE), Some("auto" | "fargate"));
    nodes.iter().all(is_serverless) || nodes.iter().any(|node| node.meta.label(OPENSHIFT).is_some())
}

/// Reports missing data if a ClusterOperator has no version, or is in the middle of an upgrade, so that its component's
/// version may have just changed.
fn gap_if_operator_version_unreliable(component: Component, operator: &OperatorVersion) -> Option<GapReason> {
    match (&operator.version, operator.is_progressing) {
        (None, _) => Some(GapReason::OperatorVersionMissing { component }),
        (Some(version), true) => Some(GapReason::OperatorProgressing {
            component,
            version: version.raw().to_owned(),
        }),
        (Some(_), false) => None,
    }
}
