//! What the pods and operators show besides versions: above all, what does not run. No assumption changes it, so all copies
//! of an inventory share it. Where the input does not show something, nothing is claimed.

use std::collections::BTreeMap;

use compact_str::CompactString;
use foldhash::{HashMap, HashSet};

use super::component::{Component, DaemonSetOutsideKubeSystem, Instance};
use super::component_pod::ComponentInPod;
use super::health::{OperatorState, UnhealthyContainer, UnhealthyOperator};
use super::image;
use super::observed::{
    Observed, ObservedContainer, ObservedOperator, ObservedPod, lease_liveness_by_host, non_empty,
};
use super::reading::RunState;
use super::risk_pods;
use super::static_pods::StaticPods;
use super::version::Minor;
use crate::platforms::apiserver_argument_kept_by_redaction;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PodAndOperatorDetails {
    /// The containers of components that do not run, by component and name of the pod.
    unwell: HashMap<(Component, CompactString), UnhealthyContainer>,
    /// The names of the pods that are being deleted.
    terminating: HashSet<CompactString>,
    /// The names of the Deployments' pods that are being deleted, while another pod runs their component.
    replaced: HashSet<CompactString>,
    /// The name of the kube-proxy container, by the name of its DaemonSet.
    proxy_containers: HashMap<String, String>,
    /// The DaemonSet of each cloud-controller-manager outside kube-system, by the name of its pod.
    outside: HashMap<CompactString, DaemonSetOutsideKubeSystem>,
    /// The arguments of the kube-apiserver pods by which a variant of a platform is recognised. No other argument is
    /// kept.
    pub(crate) apiserver_arguments: HashSet<&'static str>,
    pub(crate) static_pods: StaticPods,
    /// For each host that a kube-apiserver's Lease names, whether it has a Lease that is still being renewed.
    pub(super) lease_liveness_by_host: BTreeMap<String, bool>,
    /// The states of ClusterOperators that stop an upgrade, sorted.
    pub(crate) operators: Vec<UnhealthyOperator>,
    /// The minor of each cluster-autoscaler that runs.
    pub(crate) autoscalers: Vec<Minor>,
    /// Whether the ingress-nginx that RKE2 ships is installed.
    pub(crate) has_rke2_ingress_nginx: bool,
    /// The pods of cloud-controller-managers that have no node, each with its image; sorted.
    pub(super) unscheduled_managers: Vec<(UnhealthyContainer, Option<String>)>,
}

impl PodAndOperatorDetails {
    pub(super) fn from_observed_cluster(
        observed: &Observed,
        component_pods: &[(&ObservedPod, ComponentInPod<'_>)],
    ) -> Self {
        let hosted = non_empty(observed.hosted.as_deref());
        let pods = observed.pods.items();
        // If a hosted control plane is judged, the operators are those of the hosting cluster.
        let operators = observed.operators.items().iter().filter(|_| hosted.is_none());
        let mut operators: Vec<_> = operators.flat_map(upgrade_blocking_states_of).collect();
        operators.sort();
        let terminating = pods.iter().filter(|pod| pod.meta.deleting);
        let apiservers = component_pods
            .iter()
            .filter(|(_, claim)| claim.component == Component::KubeApiserver);
        let arguments = apiservers
            .filter_map(|(_, claim)| claim.container)
            .flat_map(ObservedContainer::argument_words);
        let managers =
            (component_pods.iter()).filter(|(_, claim)| claim.component == Component::CloudControllerManager);
        let unscheduled = managers.clone().filter_map(|(pod, claim)| {
            let own = claim.container?;
            (!pod.meta.deleting && RunState::of_container(pod, Some(own)) == RunState::Unscheduled)
                .then(|| (UnhealthyContainer::of_pending_pod(pod, own), own.image.clone()))
        });
        let mut unscheduled_managers: Vec<_> = unscheduled.collect();
        unscheduled_managers.sort();
        let outside = managers.filter_map(|(pod, _)| {
            Some((
                pod.meta.name.as_str().into(),
                DaemonSetOutsideKubeSystem::owning_pod(&pod.meta, hosted)?,
            ))
        });
        Self {
            apiserver_arguments: arguments
                .filter_map(apiserver_argument_kept_by_redaction)
                .collect(),
            outside: outside.collect(),
            unwell: component_pods
                .iter()
                .filter_map(unhealthy_container_keyed_by_pod)
                .collect(),
            terminating: terminating.map(|pod| pod.meta.name.as_str().into()).collect(),
            replaced: replaced_pods_of_deployments(component_pods),
            proxy_containers: proxy_container_names_by_daemon_set(pods),
            static_pods: StaticPods::find_control_plane_and_etcd_pods(pods, component_pods, hosted),
            lease_liveness_by_host: lease_liveness_by_host(observed.leases.items()),
            operators,
            autoscalers: pods.iter().filter_map(running_autoscaler_minor).collect(),
            has_rke2_ingress_nginx: hosted.is_none() && pods.iter().any(risk_pods::shows_rke2_ingress_nginx),
            unscheduled_managers,
        }
    }

    /// The container of a component in that pod, if its status shows that it does not run.
    pub(super) fn unhealthy_container(
        &self,
        component: Component,
        pod_name: &str,
    ) -> Option<&UnhealthyContainer> {
        if self.unwell.is_empty() {
            return None;
        }
        self.unwell.get(&(component, pod_name.into()))
    }

    pub(crate) fn proxy_container_name(&self, daemon_set: &str) -> &str {
        self.proxy_containers
            .get(daemon_set)
            .map_or("kube-proxy", String::as_str)
    }

    /// The DaemonSet that runs this instance; `None` unless it is a cloud-controller-manager outside kube-system.
    pub(crate) fn daemon_set_outside_kube_system(
        &self,
        instance: &Instance,
    ) -> Option<&DaemonSetOutsideKubeSystem> {
        self.outside.get(instance.name.as_str())
    }

    pub(crate) fn is_pod_terminating(&self, pod_name: &str) -> bool {
        self.terminating.contains(pod_name)
    }

    pub(super) fn is_pod_replaced(&self, pod_name: &str) -> bool {
        self.replaced.contains(pod_name)
    }
}

/// A pod on a dead node is never removed, although its Deployment has started another one elsewhere.
fn replaced_pods_of_deployments(
    component_pods: &[(&ObservedPod, ComponentInPod<'_>)],
) -> HashSet<CompactString> {
    let is_of_deployment =
        |pod: &ObservedPod| pod.meta.owner.as_ref().is_some_and(|it| it.kind == "ReplicaSet");
    let own = || component_pods.iter().filter(|(pod, _)| is_of_deployment(pod));
    let running = own().filter(|(pod, claim)| {
        !pod.meta.deleting && RunState::of_container(pod, claim.container) == RunState::Runs
    });
    let running: HashSet<_> = running
        .map(|(pod, claim)| (claim.component, &pod.meta.namespace))
        .collect();
    own()
        .filter(|(pod, claim)| pod.meta.deleting && running.contains(&(claim.component, &pod.meta.namespace)))
        .map(|(pod, _)| pod.meta.name.as_str().into())
        .collect()
}

fn proxy_container_names_by_daemon_set(pods: &[ObservedPod]) -> HashMap<String, String> {
    let mut containers: HashMap<String, String> = HashMap::default();
    for pod in pods {
        let owner = (pod.meta.owner.as_ref())
            .filter(|_| DaemonSetOutsideKubeSystem::owning_pod(&pod.meta, None).is_none());
        let Some(owner) =
            owner.filter(|it| it.kind == "DaemonSet" && !containers.contains_key(it.name.as_str()))
        else {
            continue;
        };
        let runs_it = |image: &str| image::ImageReference::parse(image).may_run(Component::KubeProxy);
        let own = pod.containers.iter();
        let own = own.filter(|container| container.image.as_deref().is_some_and(runs_it));
        if let Some(container) = own.min_by_key(|container| container.name != "kube-proxy") {
            containers.insert(owner.name.to_string(), container.name.clone());
        }
    }
    containers
}

/// The component's container in this pod, if it does not run, with the component and the pod's name as its key. Sidecars
/// are ignored.
fn unhealthy_container_keyed_by_pod(
    (pod, component_in_pod): &(&ObservedPod, ComponentInPod<'_>),
) -> Option<((Component, CompactString), UnhealthyContainer)> {
    let unwell = UnhealthyContainer::from_status_if_unhealthy(pod, component_in_pod.container?)?;
    Some((
        (component_in_pod.component, pod.meta.name.as_str().into()),
        unwell,
    ))
}

fn upgrade_blocking_states_of(operator: &ObservedOperator) -> impl Iterator<Item = UnhealthyOperator> {
    operator
        .troubles
        .iter()
        .map(|(state, trouble)| UnhealthyOperator {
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
