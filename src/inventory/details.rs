//! What the pods and operators show besides versions: above all, what does not run. No assumption changes it, so all copies
//! of an inventory share it. Where the input does not show something, nothing is claimed.

use std::collections::BTreeMap;

use compact_str::CompactString;
use foldhash::{HashMap, HashSet};

use super::component::{Component, Instance, Outside};
use super::component_pod::Claim;
use super::health::{OperatorState, Unwell, UnwellOperator};
use super::image;
use super::observed::{
    Observed, ObservedContainer, ObservedOperator, ObservedPod, lease_liveness_by_host, non_empty,
};
use super::static_pods::StaticPods;
use super::version::Minor;
use crate::platforms::kept_argument;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    /// The containers of components that do not run, by component and name of the pod.
    unwell: HashMap<(Component, CompactString), Unwell>,
    /// The names of the pods that are being deleted.
    terminating: HashSet<CompactString>,
    /// The name of the kube-proxy container, by the name of its DaemonSet.
    proxy_containers: HashMap<String, String>,
    /// The DaemonSet of each cloud-controller-manager outside kube-system, by the name of its pod.
    outside: HashMap<CompactString, Outside>,
    /// The arguments of the kube-apiserver pods that show a variant of a platform.
    pub(crate) apiserver_arguments: HashSet<&'static str>,
    pub(crate) static_pods: StaticPods,
    /// The hosts that the Leases of the kube-apiservers name, and whether each has a live one.
    pub(super) lease_liveness_by_host: BTreeMap<String, bool>,
    /// The states of ClusterOperators that stop an upgrade, sorted.
    pub(crate) operators: Vec<UnwellOperator>,
    /// The minor of each cluster-autoscaler that runs.
    pub(crate) autoscalers: Vec<Minor>,
}

impl Details {
    pub(super) fn of(observed: &Observed, claimed: &[(&ObservedPod, Claim<'_>)]) -> Self {
        let hosted = non_empty(observed.hosted.as_deref());
        let pods = observed.pods.items();
        // If a hosted control plane is judged, the operators are those of the hosting cluster.
        let operators = observed.operators.items().iter().filter(|_| hosted.is_none());
        let mut operators: Vec<_> = operators.flat_map(operator_troubles).collect();
        operators.sort();
        let terminating = pods.iter().filter(|pod| pod.meta.deleting);
        let apiservers = claimed
            .iter()
            .filter(|(_, claim)| claim.component == Component::KubeApiserver);
        let arguments = apiservers
            .filter_map(|(_, claim)| claim.container)
            .flat_map(ObservedContainer::words);
        let managers =
            (claimed.iter()).filter(|(_, claim)| claim.component == Component::CloudControllerManager);
        let outside = managers
            .filter_map(|(pod, _)| Some((pod.meta.name.as_str().into(), Outside::of(&pod.meta, hosted)?)));
        Self {
            apiserver_arguments: arguments.filter_map(kept_argument).collect(),
            outside: outside.collect(),
            unwell: claimed.iter().filter_map(unwell_entry).collect(),
            terminating: terminating.map(|pod| pod.meta.name.as_str().into()).collect(),
            proxy_containers: proxy_container_names(pods),
            static_pods: StaticPods::of(pods, claimed, hosted),
            lease_liveness_by_host: lease_liveness_by_host(observed.leases.items()),
            operators,
            autoscalers: pods.iter().filter_map(running_autoscaler_minor).collect(),
        }
    }

    /// The container of a component in that pod, if its status shows that it does not run.
    pub(super) fn unwell_container(&self, component: Component, pod: &str) -> Option<&Unwell> {
        if self.unwell.is_empty() {
            return None;
        }
        self.unwell.get(&(component, pod.into()))
    }

    pub(crate) fn proxy_container_name(&self, daemon_set: &str) -> &str {
        self.proxy_containers
            .get(daemon_set)
            .map_or("kube-proxy", String::as_str)
    }

    /// The DaemonSet that runs this instance; `None` unless it is a cloud-controller-manager outside kube-system.
    pub(crate) fn daemon_set_outside_kube_system(&self, instance: &Instance) -> Option<&Outside> {
        self.outside.get(instance.name.as_str())
    }

    pub(crate) fn is_terminating(&self, pod: &str) -> bool {
        self.terminating.contains(pod)
    }
}

fn proxy_container_names(pods: &[ObservedPod]) -> HashMap<String, String> {
    let mut containers: HashMap<String, String> = HashMap::default();
    for pod in pods {
        let owner = (pod.meta.owner.as_ref()).filter(|_| Outside::of(&pod.meta, None).is_none());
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

/// An entry of `Details::unwell`, if the component's container in this pod does not run. Sidecars are ignored.
fn unwell_entry((pod, claim): &(&ObservedPod, Claim<'_>)) -> Option<((Component, CompactString), Unwell)> {
    let unwell = Unwell::of(pod, claim.container?)?;
    Some(((claim.component, pod.meta.name.as_str().into()), unwell))
}

fn operator_troubles(operator: &ObservedOperator) -> impl Iterator<Item = UnwellOperator> {
    operator.troubles.iter().map(|(state, trouble)| UnwellOperator {
        may_be_deploying: *state == OperatorState::Unavailable && operator.progressing,
        name: operator.meta.name.clone(),
        state: *state,
        trouble: trouble.clone(),
    })
}

fn running_autoscaler_minor(pod: &ObservedPod) -> Option<Minor> {
    if pod.meta.deleting || pod.has_ended() {
        return None;
    }
    Some(image::autoscaler_image(pod)?.version()?.minor())
}
