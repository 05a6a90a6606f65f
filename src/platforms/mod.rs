//! What is known of each platform, in one file for each: how it is recognised, its pool labels and skew limits, who
//! manages its nodes, what its control plane step moves by itself, its commands with their sources, and its way back.
//!
//! The files hold constants, in the forms of `spec`, `upgrader`, `template`, `limits` and `hazards`; `general` has what holds on
//! any platform. Every stage reads from here. A [`SpecialProcedure`] names the code in `advice` that a platform needs
//! besides, such as kubeadm's order of hosts.

mod carried;
mod find;
mod hazards;
mod kept;
mod limits;
mod room;
pub(crate) mod small_distributions;
mod spec;
mod template;
mod upgrader;

pub(crate) mod general;

pub(crate) mod ack;
pub(crate) mod aks;
pub(crate) mod cluster_api;
pub(crate) mod doks;
pub(crate) mod eks;
pub(crate) mod gardener;
pub(crate) mod gke;
pub(crate) mod hypershift;
pub(crate) mod ibm;
pub(crate) mod k0s;
pub(crate) mod k3s;
mod kapsule;
pub(crate) mod karpenter;
pub(crate) mod kops;
pub(crate) mod kubeadm;
pub(crate) mod kubeadm_etcd;
pub(crate) mod kubeadm_packages;
pub(crate) mod kubespray;
pub(crate) mod lke;
pub(crate) mod local;
pub(crate) mod oke;
pub(crate) mod openshift;
pub(crate) mod others;
pub(crate) mod rancher;
pub(crate) mod rke2;
pub(crate) mod talos;

pub(crate) use carried::AutomaticUpgrades;
pub(crate) use find::{CloudManagerChoice, DetectedProduct, UpgradersOfNode};
pub(crate) use find::{
    as_platform_chosen_cloud_manager, checks_for_products_without_spec, cloud_manager_chosen_by_platform,
    needs_uniform_nodes_to_join_host, platform_chooses_node_image, upgrade_behaviour,
};
pub(crate) use find::{control_plane_rollback_terms, supports_downgrade};
pub(crate) use hazards::{EmbeddedEtcd, EtcdUpgrade, ImageEndOfSupport, ImageMarker, Source, SourcedHint};
pub(crate) use kept::{
    apiserver_argument_kept_by_redaction, node_name_prefix_kept_by_redaction,
    owner_kind_suffix_kept_by_redaction, redaction_keeps_label_value, redaction_keeps_workload_name,
};
pub use limits::PlatformLimits;
pub(crate) use limits::{PlatformSkewLimit as LimitRow, ServerMinors};
pub(crate) use room::{DrainDestinations, UserPodPlacement};
pub(crate) use spec::{
    Backup, Datastore, KubeProxyUpdate, Lockstep, LostWhenLagging, Offered, OperatorInput,
    PlatformCloudManager, PlatformMarker, PlatformSpec, PoolLabel, UpgradeBehaviour, VariantMarker, WayBack,
};
pub use template::Tested;
pub(crate) use template::{
    ChecklistItem, ChecklistTopic, MinorNote, Precautions, SpecialProcedure, TaskPurpose, TaskScope,
    TaskTemplate,
};
pub(crate) use upgrader::{
    FollowsControlPlane, KeptByUpgrade, MachineOwner, NodeRollback, NodeUpgrader, UpgradeGroup,
};

macro_rules! platforms {
    ($($(#[$doc:meta])* $variant:ident: $spec:path,)+) => {
        /// A platform that runs Kubernetes clusters, or upgrades them.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[non_exhaustive]
        pub enum Platform {
            $($(#[$doc])* $variant,)+
        }

        impl Platform {
            pub fn all() -> impl Iterator<Item = Self> {
                [$(Self::$variant),+].into_iter()
            }

            pub fn name(self) -> &'static str {
                self.spec().name
            }

            pub(crate) const fn spec(self) -> &'static PlatformSpec {
                match self {
                    $(Self::$variant => &$spec,)+
                }
            }
        }

        pub(crate) static ALL: &[&PlatformSpec] = &[$(&$spec),+];
    };
}

// If several match, the first one upgrades the control plane: Cluster API upgrades clusters of kubeadm, k0s, k3s, RKE2,
// Talos or a cloud, and OpenShift and kOps upgrade their own, whatever else the nodes show.
platforms! {
    /// Red Hat OpenShift on IBM Cloud.
    Roks: ibm::ROKS,
    /// OpenShift with hosted control planes.
    HyperShift: hypershift::SPEC,
    OpenShift: openshift::SPEC,
    Kops: kops::SPEC,
    ClusterApi: cluster_api::SPEC,
    Gke: gke::SPEC,
    Eks: eks::SPEC,
    Aks: aks::SPEC,
    Oke: oke::SPEC,
    Doks: doks::SPEC,
    Lke: lke::SPEC,
    /// IBM Cloud Kubernetes Service.
    Iks: ibm::IKS,
    Ack: ack::SPEC,
    Gardener: gardener::SPEC,
    K0s: k0s::SPEC,
    K3s: k3s::SPEC,
    Rke2: rke2::SPEC,
    Talos: talos::SPEC,
    Kubeadm: kubeadm::SPEC,
    Kapsule: kapsule::SPEC,
}

/// The labels of pools on all platforms. The first that a node has names its pool. Karpenter comes before the clouds,
/// because its nodes may have their labels too.
pub(crate) static POOL_LABELS: &[&[PoolLabel]] = &[
    karpenter::POOLS,
    eks::SPEC.pools,
    gke::SPEC.pools,
    aks::SPEC.pools,
    oke::SPEC.pools,
    doks::SPEC.pools,
    lke::SPEC.pools,
    ibm::IKS.pools,
    ack::SPEC.pools,
    kapsule::SPEC.pools,
    others::CLOUD_POOLS,
    kops::SPEC.pools,
    gardener::SPEC.pools,
    hypershift::SPEC.pools,
    cluster_api::SPEC.pools,
    rancher::SPEC.pools,
    others::AUTOSCALER_POOLS,
];

/// The policies that `--policy` accepts.
pub const LIMITS: &[PlatformLimits] = &[
    k0s::LIMITS,
    k3s::LIMITS,
    rke2::LIMITS,
    ibm::ROKS_LIMITS,
    hypershift::LIMITS,
    openshift::LIMITS,
    gke::LIMITS,
    eks::LIMITS,
    aks::LIMITS,
    oke::LIMITS,
    ibm::IKS_LIMITS,
    ack::LIMITS,
    gardener::LIMITS,
    others::KUBEONE_LIMITS,
    kubeadm::LIMITS,
];

/// The ways of upgrading nodes that the platforms and their variants have.
pub(crate) fn upgraders() -> impl Iterator<Item = &'static NodeUpgrader> {
    let variants = ALL.iter().flat_map(|spec| spec.variants).map(|(_, spec)| spec);
    ALL.iter().chain(variants).flat_map(|spec| spec.all_upgraders())
}

#[cfg(test)]
mod tests;
