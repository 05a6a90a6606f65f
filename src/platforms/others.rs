//! Platforms of which only a pool label, a limit or a warning is known. Their clusters get the general instructions.

use super::limits::{PlatformLimits, kubelet_limit};
use super::spec::PoolLabel;
use crate::inventory::Inventory;

pub(super) const CLOUD_POOLS: &[PoolLabel] = &[
    // TKE: https://www.tencentcloud.com/document/product/457
    PoolLabel::Pool("tke.cloud.tencent.com/nodepool-id"),
    // CCE: https://support.huaweicloud.com/intl/en-us/usermanual-cce/cce_10_0004.html
    PoolLabel::Pool("cce.cloud.com/cce-nodepool"),
    // OVHcloud: https://help.ovhcloud.com/csm/en-public-cloud-kubernetes-node-pools
    PoolLabel::Pool("nodepool"),
    // Exoscale SKS: https://community.exoscale.com/product/compute/containers/
    PoolLabel::Pool("node.exoscale.net/nodepool-id"),
    // Yandex Cloud: https://yandex.cloud/en/docs/managed-kubernetes/
    PoolLabel::Pool("yandex.cloud/node-group-id"),
    // Civo: https://github.com/kubernetes/autoscaler/tree/master/cluster-autoscaler/cloudprovider/civo
    PoolLabel::Pool("kubernetes.civo.com/civo-node-pool"),
    // Vultr: https://docs.vultr.com/
    PoolLabel::Pool("vke.vultr.com/node-pool"),
];

/// The pool label of the autoscaler on Hetzner:
/// <https://github.com/kubernetes/autoscaler/tree/master/cluster-autoscaler/cloudprovider/hetzner>
pub(super) const AUTOSCALER_POOLS: &[PoolLabel] = &[PoolLabel::Pool("hcloud/node-group")];

pub(super) const KUBEONE_LIMITS: PlatformLimits = PlatformLimits {
    name: "kubeone",
    title: "KubeOne",
    source: "https://github.com/kubermatic/kubeone/issues/3010",
    date: "2024-01-14",
    note: "two minors, by what an open issue says of its code: not confirmed by its documentation",
    rows: &[kubelet_limit(
        2,
        "https://github.com/kubermatic/kubeone/issues/3010",
        "2024-01-14",
    )
    .with_unconfirmed_source()],
};

pub(crate) const TKE_BUILD: &str = "-tke.";

pub(crate) fn is_tke(inventory: &Inventory) -> bool {
    let nodes = inventory.nodes.iter().filter(|it| it.virtual_node.is_none());
    let kubelets = nodes.filter_map(|it| it.kubelet.raw.as_ref());
    (inventory.server_version.iter().chain(kubelets)).any(|it| it.contains(TKE_BUILD))
}

/// The check for TKE, which has only even minors. <https://www.tencentcloud.com/document/product/457/47894>
pub(crate) const TKE_EVEN_MINORS: &str = "# {unless:lockstep}**On TKE, plan with {lockstep} and an even target**, and leave out the steps to odd minor versions.
# {if:lockstep}**On TKE, plan with an even target**, and leave out the steps to odd minor versions.
# TKE has only even minor versions, and upgrades a control plane only while all nodes run its version.";
