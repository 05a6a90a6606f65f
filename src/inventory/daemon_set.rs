//! The DaemonSets of kube-proxy and cloud-controller-managers outside kube-system, as far as a live run could not read
//! them, and whether that matters.
//!
//! If the pods of a cloud-controller-manager are unread and the status shows that all are updated, the template is judged in
//! their place. That of a kube-proxy is not: it has no node, and a kube-proxy is judged with its node.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::component::Component;
use super::component_pod::{proxy_or_cloud_manager_named_by, proxy_or_cloud_manager_run_by};
use super::gap::{Gap, GapReason};
use super::health::NotRunningStatus;
use super::observed::{ContainerStatus, Meta, Observed, ObservedContainer, ObservedPod, Owner};
use super::read_gap::{ReadGap, Resource};
use super::{Inventory, ReadOptions};

/// A DaemonSet whose template runs a component. `save` stores it unchanged.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct DaemonSet {
    pub namespace: String,
    pub name: String,
    /// The containers of the DaemonSet's template that run a component. Arguments that this program does not need are
    /// left out.
    pub containers: Vec<ObservedContainer>,
    pub rollout: Rollout,
}

/// What the status of a DaemonSet shows of its pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Rollout {
    /// The DaemonSet has no pod, and no node should have one.
    Empty,
    /// Some pods may be missing, or have an earlier template.
    Unfinished,
    /// All pods have the current template, and some are not ready.
    Updated,
    /// All pods have the current template, and are ready.
    Ready,
}

impl DaemonSet {
    pub(crate) fn runs(&self, component: Component) -> bool {
        self.containers
            .iter()
            .any(|it| proxy_or_cloud_manager_named_by(it) == Some(component))
    }

    /// The component that the DaemonSet runs; `None` if it runs none or several.
    pub(crate) fn component(&self) -> Option<Component> {
        let mut own = Component::ADD_ONS.into_iter().filter(|it| self.runs(*it));
        own.next().filter(|_| own.next().is_none())
    }

    /// Whether the DaemonSet's template shows what all its pods run.
    pub(crate) const fn are_all_pods_updated(&self) -> bool {
        matches!(self.rollout, Rollout::Updated | Rollout::Ready)
    }

    /// Whether the DaemonSet may have a pod that shows a version. Only such a pod counts outside kube-system.
    pub(crate) fn may_have_pod_with_version(&self) -> bool {
        let has_version = self
            .containers
            .iter()
            .any(|it| proxy_or_cloud_manager_run_by(it).is_some());
        self.rollout == Rollout::Unfinished || self.are_all_pods_updated() && has_version
    }

    fn cloud_manager_from_template(&self) -> ObservedPod {
        let containers = self.containers.iter();
        let containers = containers
            .filter(|it| proxy_or_cloud_manager_run_by(it) == Some(Component::CloudControllerManager));
        let status = |container: &ObservedContainer| ContainerStatus {
            name: container.name.clone(),
            not_running: (self.rollout != Rollout::Ready).then(|| NotRunningStatus::new("")),
            ..ContainerStatus::default()
        };
        ObservedPod {
            meta: Meta {
                name: format!("daemonset/{}", self.name),
                namespace: Some(self.namespace.clone()),
                owner: Some(Owner::new("DaemonSet", &self.name)),
                ..Meta::default()
            },
            is_template: true,
            containers: containers.clone().cloned().collect(),
            statuses: Some(containers.map(status).collect()),
            ..ObservedPod::default()
        }
    }
}

/// The templates that stand in for the unread pods of cloud-controller-managers.
pub(super) fn templates_of_unread_cloud_managers(gaps: &[ReadGap]) -> Vec<ObservedPod> {
    let unread = gaps.iter().filter_map(ReadGap::daemon_set_with_unread_pods);
    unread
        .filter(|it| it.are_all_pods_updated() && it.runs(Component::CloudControllerManager))
        .map(DaemonSet::cloud_manager_from_template)
        .collect()
}

/// The `KIND/NAME` for a kubectl command. A [template](ObservedPod::is_template) has that as its name.
pub(crate) fn kind_and_name_for_kubectl(pod_name: &str, is_template: bool) -> String {
    if is_template {
        pod_name.to_owned()
    } else {
        format!("pod/{pod_name}")
    }
}

/// The components that this read shows in DaemonSets outside kube-system, by their pods or their templates.
#[cfg(feature = "live")]
pub(crate) fn components_outside_kube_system(observed: &Observed) -> impl Iterator<Item = Component> {
    let pods = observed.pods.items().iter();
    let pods = pods
        .filter(|pod| super::component::DaemonSetOutsideKubeSystem::owning_pod(&pod.meta, None).is_some());
    let unread = observed
        .gaps
        .iter()
        .filter_map(ReadGap::daemon_set_with_unread_pods);
    (pods.flat_map(|pod| &pod.containers))
        .chain(unread.flat_map(|it| &it.containers))
        .filter_map(proxy_or_cloud_manager_named_by)
}

/// Decides what each failed read of DaemonSets or of their pods means. One that may hide a version which counts is a required
/// gap, and one that cannot change a report moves to [`Inventory::harmless_gaps`]. `seen_earlier` has the components that
/// an earlier read of this run has found in such DaemonSets.
pub(super) fn weigh_daemon_set_gaps(
    inventory: &mut Inventory,
    every_node_has_kube_system_proxy: bool,
    seen_earlier: &BTreeSet<Component>,
) {
    let (is_hosted, is_managed) = (inventory.hosted.is_some(), inventory.has_managed_control_plane());
    let counts = |component| component != Component::KubeProxy || !every_node_has_kube_system_proxy;
    let is_harmless = |gap: &mut Gap| match &gap.reason {
        GapReason::Read(read) if read.is_about_daemon_sets() && is_hosted => true,
        GapReason::Read(ReadGap::DaemonSetPods { daemon_set, .. }) => {
            let hides_proxy = daemon_set.runs(Component::KubeProxy) && counts(Component::KubeProxy);
            let hides_manager =
                daemon_set.runs(Component::CloudControllerManager) && !daemon_set.are_all_pods_updated();
            !hides_proxy && !hides_manager
        }
        GapReason::Read(read) if read.may_lack_any_object_of(Resource::DaemonSets) => {
            let hides_known = seen_earlier.iter().copied().any(counts);
            gap.required |= hides_known;
            // A provider runs the cloud-controller-manager itself, and its kube-proxy in kube-system.
            is_managed && !hides_known
        }
        _ => false,
    };
    inventory.harmless_gaps = inventory.gaps.extract_if(.., is_harmless).collect();
}

/// All failed or incomplete reads, except those of DaemonSets and their pods that cannot change a report. It is for
/// `save`, which has no inventory.
pub(crate) fn read_gaps_that_affect_report(observed: &Observed) -> Vec<ReadGap> {
    let mut gaps = observed.unread();
    if gaps.iter().any(ReadGap::is_about_daemon_sets) {
        let harmless = super::read(observed.clone(), &ReadOptions::default()).harmless_gaps;
        gaps.retain(|gap| {
            !harmless
                .iter()
                .any(|it| matches!(&it.reason, GapReason::Read(own) if own == gap))
        });
    }
    gaps
}
