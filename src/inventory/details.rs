//! What the objects show besides versions: machines, and what does not run. No assumption changes it, so all copies of
//! an inventory share it. Where the input does not show something, nothing is claimed.

use compact_str::CompactString;
use foldhash::{HashMap, HashSet};

use super::component::Component;
use super::component_pod::{Claim, claims};
use super::health::{OperatorState, Unwell, UnwellOperator};
use super::image;
use super::labels::{OWNER_KIND, SCALE_DOWN_TAINT, SHUTDOWN_TAINT, is_server_taint};
use super::observed::{Observed, ObservedNode, ObservedOperator, ObservedPod, non_empty};
use super::os_image::{OsImage, Release};
use super::static_pods::StaticPods;
use super::taint::Taint;
use super::version::{Minor, Version};
use crate::platforms::{Owner, cluster_api, oke};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    nodes: HashMap<CompactString, NodeDetails>,
    /// By component and the name of the pod.
    unwell: HashMap<(Component, CompactString), Unwell>,
    /// The names of the pods that are being deleted.
    terminating: HashSet<CompactString>,
    /// The name of the kube-proxy container, by the name of its DaemonSet.
    proxy_containers: HashMap<String, String>,
    pub(crate) static_pods: StaticPods,
    /// Sorted.
    pub(crate) operators: Vec<UnwellOperator>,
    /// The minor of each cluster-autoscaler that runs.
    pub(crate) autoscalers: Vec<Minor>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub(crate) struct NodeDetails {
    pub(crate) image: Option<OsImage>,
    pub(crate) kernel: Option<Release>,
    pub(crate) laptop_image: Option<&'static str>,
    pub(crate) is_of_kind: bool,
    /// Whether it reports an operating system or a kernel, and the system is no platform's own, as Talos is.
    pub(crate) has_general_system: bool,
    /// The minor that its kubelet reports, which `--assume` does not change.
    pub(crate) kubelet: Option<Minor>,
    pub(crate) owner: Owner,
    pub(crate) has_server_taint: bool,
    /// The taints that keep pods away.
    pub(crate) repelling: Box<[Taint]>,
    pub(crate) is_being_removed: bool,
    pub(super) has_deletion_time: bool,
    /// The taint stays until the node is Ready again, so it counts only while the kubelet reports nothing.
    pub(super) is_shut_down: bool,
}

impl Details {
    pub(crate) fn of(observed: &Observed) -> Self {
        let hosted = non_empty(observed.hosted.as_deref());
        let (nodes, pods) = (observed.nodes.items().iter(), observed.pods.items());
        // With a hosted control plane, the operators are those of the hosting cluster.
        let operators = observed.operators.items().iter().filter(|_| hosted.is_none());
        let mut operators: Vec<_> = operators.flat_map(unwell_operator).collect();
        operators.sort();
        let terminating = pods.iter().filter(|pod| pod.meta.deleting);
        Self {
            nodes: nodes
                .map(|node| (node.meta.name.as_str().into(), NodeDetails::of(node)))
                .collect(),
            unwell: pods.iter().flat_map(|pod| unwell(pod, hosted)).collect(),
            terminating: terminating.map(|pod| pod.meta.name.as_str().into()).collect(),
            proxy_containers: proxy_containers(pods),
            static_pods: StaticPods::of(pods, hosted),
            operators,
            autoscalers: pods.iter().filter_map(autoscaler).collect(),
        }
    }

    pub(crate) fn node(&self, name: &str) -> Option<&NodeDetails> {
        self.nodes.get(name)
    }

    /// The container of a component in that pod, if its status shows that it does not run.
    pub(super) fn unwell(&self, component: Component, pod: &str) -> Option<&Unwell> {
        if self.unwell.is_empty() {
            return None;
        }
        self.unwell.get(&(component, pod.into()))
    }

    pub(crate) fn proxy_container(&self, daemon_set: &str) -> &str {
        self.proxy_containers
            .get(daemon_set)
            .map_or("kube-proxy", String::as_str)
    }

    pub(crate) fn is_terminating(&self, pod: &str) -> bool {
        self.terminating.contains(pod)
    }
}

impl NodeDetails {
    /// Whether the pods of `drained` may tolerate all taints of this node.
    pub(crate) fn admits_pods_of(&self, drained: &Self) -> bool {
        self.repelling
            .iter()
            .all(|taint| drained.repelling.contains(taint))
    }

    fn of(node: &ObservedNode) -> Self {
        let kubelet: Option<Version> = node.kubelet_version.as_deref().and_then(|raw| raw.parse().ok());
        let annotation = |key| node.meta.annotation(key).map(str::to_owned);
        Self {
            owner: Owner {
                kind: annotation(OWNER_KIND),
                name: annotation(cluster_api::OWNER_NAME).or_else(|| annotation(oke::POOL_ID)),
            },
            image: node.system,
            kernel: node.kernel,
            laptop_image: node.laptop_image,
            is_of_kind: node.is_of_kind,
            has_general_system: node.os_image.is_none()
                && (node.system.is_some() || node.laptop_image.is_some() || node.kernel.is_some()),
            has_server_taint: node.taints.iter().any(|it| is_server_taint(&it.key)),
            repelling: node
                .taints
                .iter()
                .filter(|it| it.effect.is_some())
                .cloned()
                .collect(),
            is_being_removed: node.meta.deleting || node.taints.iter().any(|it| it.key == SCALE_DOWN_TAINT),
            has_deletion_time: node.meta.deleting,
            is_shut_down: node.taints.iter().any(|it| it.key == SHUTDOWN_TAINT)
                && node.ready.as_deref() == Some("Unknown"),
            kubelet: kubelet.as_ref().map(Version::minor),
        }
    }
}

fn proxy_containers(pods: &[ObservedPod]) -> HashMap<String, String> {
    let mut containers: HashMap<String, String> = HashMap::default();
    for pod in pods {
        let owner = pod.meta.owner.as_ref();
        let Some(owner) =
            owner.filter(|it| it.kind == "DaemonSet" && !containers.contains_key(it.name.as_str()))
        else {
            continue;
        };
        let runs_it = |image: &str| image::Reference::parse(image).may_run(Component::KubeProxy);
        let own = pod.containers.iter();
        let own = own.filter(|container| container.image.as_deref().is_some_and(runs_it));
        if let Some(container) = own.min_by_key(|container| container.name != "kube-proxy") {
            containers.insert(owner.name.to_string(), container.name.clone());
        }
    }
    containers
}

/// Only the container of the component counts, and no sidecar.
fn unwell(pod: &ObservedPod, hosted: Option<&str>) -> Vec<((Component, CompactString), Unwell)> {
    if pod.statuses.iter().flatten().all(|it| it.not_running.is_none()) {
        return Vec::new();
    }
    let of_claim = |claim: Claim<'_>| {
        let unwell = Unwell::of(pod, claim.container?)?;
        Some(((claim.component, pod.meta.name.as_str().into()), unwell))
    };
    claims(pod, hosted).into_iter().filter_map(of_claim).collect()
}

fn unwell_operator(operator: &ObservedOperator) -> impl Iterator<Item = UnwellOperator> {
    operator.troubles.iter().map(|(state, trouble)| UnwellOperator {
        may_be_deploying: *state == OperatorState::Unavailable && operator.progressing,
        name: operator.meta.name.clone(),
        state: *state,
        trouble: trouble.clone(),
    })
}

fn autoscaler(pod: &ObservedPod) -> Option<Minor> {
    if pod.meta.deleting || pod.has_ended() {
        return None;
    }
    Some(image::autoscaler(pod)?.version()?.minor())
}
