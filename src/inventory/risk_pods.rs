//! The pods that the skew policy does not cover, and that are kept only for risks: those of etcd, of cluster-autoscaler and
//! of RKE2's ingress-nginx.

use super::component::NamespaceKind;
use super::image::autoscaler_image;
use super::observed::{Meta, ObservedPod};

/// The labels of static pods that run etcd inside another program, so that their image does not show etcd's version. kOps
/// (pkg/model/components/etcdmanager/model.go) may have one more for Cilium, which the control plane does not use.
const WRAPPED_ETCD: [(&str, &str); 4] = [
    ("k8s-app", "etcd-manager-main"),
    ("k8s-app", "etcd-manager-events"),
    ("k8s-app", "etcd-manager-leases"),
    // A self-hosted cluster of Gardener.
    ("app", "etcd-statefulset"),
];

/// The label of the chart that RKE2 ships. One that users install has the value `ingress-nginx`.
const RKE2_INGRESS_NGINX: (&str, &str) = ("app.kubernetes.io/name", "rke2-ingress-nginx");

/// Whether a pod is recognised by this value of a label, so that redaction must keep it.
pub(crate) fn is_identifying_label_value(value: &str) -> bool {
    (WRAPPED_ETCD.iter().chain([&RKE2_INGRESS_NGINX])).any(|(_, own)| *own == value)
}

fn has_label_in_kube_system(meta: &Meta, (key, value): (&str, &str), hosted_namespace: Option<&str>) -> bool {
    meta.label(key) == Some(value)
        && matches!(
            NamespaceKind::of(meta.namespace.as_deref(), hosted_namespace),
            NamespaceKind::System
        )
}

/// Whether a pod has no workload. One that has, such as a backup with etcd's label, is no member of etcd.
fn is_without_workload(meta: &Meta) -> bool {
    meta.owner.as_ref().is_none_or(|owner| owner.kind == "Node")
}

/// Whether a pod is a member of the cluster's etcd, with etcd's own image.
pub(crate) fn is_etcd_member_pod(meta: &Meta, hosted_namespace: Option<&str>) -> bool {
    has_label_in_kube_system(meta, ("component", "etcd"), hosted_namespace) && is_without_workload(meta)
}

/// Whether a pod is a member of etcd on kOps or on self-hosted Gardener.
pub(crate) fn is_wrapped_etcd_pod(meta: &Meta, hosted_namespace: Option<&str>) -> bool {
    (WRAPPED_ETCD.into_iter()).any(|label| has_label_in_kube_system(meta, label, hosted_namespace))
        && is_without_workload(meta)
}

/// Whether the labels of a pod show that a risk may need it.
pub(crate) fn has_label_for_risks(meta: &Meta, hosted_namespace: Option<&str>) -> bool {
    is_etcd_member_pod(meta, hosted_namespace)
        || is_wrapped_etcd_pod(meta, hosted_namespace)
        || has_label_in_kube_system(meta, RKE2_INGRESS_NGINX, hosted_namespace)
}

/// Whether a pod shows that RKE2's own ingress-nginx is installed. One that has ended or is being deleted may have been left
/// behind.
pub(crate) fn shows_rke2_ingress_nginx(pod: &ObservedPod) -> bool {
    has_label_in_kube_system(&pod.meta, RKE2_INGRESS_NGINX, None) && !pod.has_ended() && !pod.meta.deleting
}

pub(crate) fn is_kept_only_for_risks(pod: &ObservedPod) -> bool {
    autoscaler_image(pod).is_some() || has_label_for_risks(&pod.meta, None)
}

/// Whether this pod tells all that a risk needs to know of its workload, so that the other pods need not be read.
#[cfg(feature = "live")]
pub(crate) fn stands_for_its_workload(pod: &ObservedPod) -> bool {
    autoscaler_image(pod).is_some() || shows_rke2_ingress_nginx(pod)
}
