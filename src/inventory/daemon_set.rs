//! The DaemonSets of kube-proxy and cloud-controller-managers outside kube-system, as far as a live run could not read
//! them. If the pods of one are unread and its status shows that all are updated, its template is judged in their place.

use serde::{Deserialize, Serialize};

use super::component::Component;
use super::component_pod::proxy_or_cloud_manager_run_by;
use super::gap::{Gap, GapReason};
use super::health::NotRunningStatus;
use super::observed::{ContainerStatus, Meta, Observed, ObservedContainer, ObservedPod, Owner};
use super::read_gap::{ReadGap, Resource};
use super::{Inventory, ReadOptions};

/// The start of the name of a [placeholder pod](placeholder_pods_of_unread_daemon_sets), which represents a DaemonSet whose
/// pods could not be read. The name of a real pod has no slash.
const STAND_IN_PREFIX: &str = "daemonset/";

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
            .any(|it| proxy_or_cloud_manager_run_by(it) == Some(component))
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

    fn placeholder_pod_from_template(&self) -> ObservedPod {
        let status = |container: &ObservedContainer| ContainerStatus {
            name: container.name.clone(),
            not_running: (self.rollout != Rollout::Ready).then(|| NotRunningStatus::new("")),
            ..ContainerStatus::default()
        };
        ObservedPod {
            meta: Meta {
                name: format!("{STAND_IN_PREFIX}{}", self.name),
                namespace: Some(self.namespace.clone()),
                owner: Some(Owner::new("DaemonSet", &self.name)),
                ..Meta::default()
            },
            containers: self.containers.clone(),
            statuses: Some(self.containers.iter().map(status).collect()),
            ..ObservedPod::default()
        }
    }
}

/// Makes a placeholder pod, without a node, from the template of each fully updated DaemonSet whose pods could not be
/// read. Its name is `daemonset/NAME`.
pub(super) fn placeholder_pods_of_unread_daemon_sets(gaps: &[ReadGap]) -> Vec<ObservedPod> {
    let unread = gaps.iter().filter_map(ReadGap::daemon_set_with_unread_pods);
    unread
        .filter(|it| it.are_all_pods_updated())
        .map(DaemonSet::placeholder_pod_from_template)
        .collect()
}

/// The `KIND/NAME` for a kubectl command: `pod/NAME`, or `daemonset/NAME` for a
/// [placeholder](placeholder_pods_of_unread_daemon_sets) that represents a DaemonSet whose pods could not be read.
pub(crate) fn kind_and_name_for_kubectl(pod_name: &str) -> String {
    if pod_name.starts_with(STAND_IN_PREFIX) {
        pod_name.to_owned()
    } else {
        format!("pod/{pod_name}")
    }
}

/// Moves the failed reads of DaemonSets and their pods that cannot change a report to [`Inventory::harmless_gaps`]. If
/// `every_node_has_kube_system_proxy`, a kube-proxy in another namespace would not count anyway.
pub(super) fn set_aside_harmless_daemon_set_gaps(
    inventory: &mut Inventory,
    every_node_has_kube_system_proxy: bool,
) {
    let (is_hosted, is_managed) = (inventory.hosted.is_some(), inventory.has_managed_control_plane());
    let is_harmless = |gap: &mut Gap| match &gap.reason {
        GapReason::Read(ReadGap::DaemonSetPods { daemon_set, .. }) => {
            is_hosted
                || daemon_set.are_all_pods_updated()
                || every_node_has_kube_system_proxy && daemon_set.component() == Some(Component::KubeProxy)
        }
        // A provider runs the cloud-controller-manager itself, and its kube-proxy in kube-system.
        GapReason::Read(gap) => gap.may_lack_any_object_of(Resource::DaemonSets) && (is_hosted || is_managed),
        _ => false,
    };
    inventory.harmless_gaps = inventory.gaps.extract_if(.., is_harmless).collect();
}

/// All failed or incomplete reads, except those of DaemonSets and their pods that cannot change a report.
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
