//! Azure Kubernetes Service.

use super::hazards::{ImageEndOfSupport, ImageMarker, Source, SourcedHint};
use super::limits::{PlatformLimits, kubelet_limit};
use super::spec::{
    MANAGED, Offered, OperatorInput, PlatformMarker, PlatformSpec, PoolLabel, ReleaseNotes, WayBack,
    behaviour_that_updates_kube_proxy,
};
use super::template::Tested::Rehearsal;
use super::template::{ChecklistTopic, TaskTemplate, command_template, instruction_template};
use super::upgrader::{AUTOMATIC, BY_HAND, NodeCondition, NodeUpgrader, UpgradeGroup};
use super::{general, karpenter};
use crate::inventory::labels::AKS_OS_SKU;
use crate::inventory::os_image::OperatingSystem;

/// The label of a node pool, and its former name. <https://learn.microsoft.com/azure/aks/use-labels>
const POOL: [&str; 2] = ["kubernetes.azure.com/agentpool", "agentpool"];

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "aks",
    title: "AKS",
    takes_suffix: false,
    markers: &[
        PlatformMarker::Version("-akslts"),
        PlatformMarker::Labels(&[POOL[0]]),
        PlatformMarker::Labels(&["kubernetes.azure.com/cluster"]),
    ],
    pools: &[PoolLabel::Group(POOL[0]), PoolLabel::Group(POOL[1])],
    lists_upgrades: Some("az aks get-upgrades"),
    control_plane: &UPGRADE,
    habits: behaviour_that_updates_kube_proxy(
        "https://learn.microsoft.com/azure/aks/upgrade-aks-control-plane",
    ),
    asks: &[
        OperatorInput {
            word: "cluster",
            variable: "CLUSTER",
            meaning: "the name of the AKS cluster",
        },
        OperatorInput {
            word: "resource-group",
            variable: "RESOURCE_GROUP",
            meaning: "the resource group of the cluster",
        },
    ],
    upgraders: &[&NODE_POOLS],
    karpenter: &AUTO_PROVISIONING,
    before: &[
        (
            ChecklistTopic::Tools,
            "# `az` must use this cluster's subscription.{if:control-plane| `az aks get-upgrades` must offer the control plane's next version.}",
        ),
        (
            ChecklistTopic::Compatibility,
            "# The cluster's version must still be supported, or have LTS. If not, these steps do not apply: AKS upgrades it only in one go, pools included, to the oldest supported version. Then plan again.",
        ),
        (
            ChecklistTopic::Own,
            "# **Set the upgrade channel to `none`** a day ahead: the change can take 24 hours. That stops automatic upgrades. With any other channel, AKS rejects an upgrade of only the control plane. AKS Automatic always has a channel: let it upgrade the cluster, and run only the waits.",
        ),
    ],
    release_notes: Some(ReleaseNotes {
        of: "AKS",
        url: "https://learn.microsoft.com/azure/aks/supported-kubernetes-versions#aks-components-breaking-changes-by-version",
    }),
    afterwards: &[
        "# **Restore the upgrade channel**, if you turned it off. AKS then upgrades older node pools by itself, and the control plane if the channel has a newer version.",
    ],
    picks_image: true,
    image_ends: IMAGE_ENDS,
    // The refusal: https://learn.microsoft.com/troubleshoot/azure/azure-kubernetes/error-codes/unsatisfiablepdb-error
    blocked_drain_hint: Some(SourcedHint {
        text: "AKS refuses an upgrade at once if any PDB has maxUnavailable: 0. Otherwise a blocked drain by default fails \
               it after 30 minutes.",
        source: Source {
            url: "https://learn.microsoft.com/azure/aks/upgrade-aks-node-pools-rolling",
            date: "2026-12-26",
        },
    }),
    way_back: Some(WayBack {
        name: "AKS",
        offered: Offered::No,
        terms: "only node pools go back: once, within 7 days of their upgrade, with automatic upgrades off",
        source: "https://learn.microsoft.com/azure/aks/roll-back-node-pool-version",
        date: "2026-11-29",
    }),
    ..MANAGED
};

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "aks",
    title: "Azure Kubernetes Service",
    source: "https://learn.microsoft.com/azure/aks/supported-kubernetes-versions",
    date: "2026-08-05",
    note: "one page allows three minors from 1.28 on, another two: the stricter is not confirmed",
    rows: &[kubelet_limit(
        2,
        "https://learn.microsoft.com/azure/aks/upgrade-node-pools",
        "2026-08-05",
    )
    .with_unconfirmed_source()],
};

const IMAGE_ENDS: &[ImageEndOfSupport] = &[
    windows_image_end_of_support(
        "Windows Server 2019",
        2019,
        32,
        "AKS may refuse to upgrade the control plane to 1.33 while the old pool exists.",
    ),
    windows_image_end_of_support(
        "Windows Server 2022",
        2022,
        36,
        "AKS may refuse to upgrade the control plane to 1.37 while the old pool exists, as was reported for Windows Server 2019.",
    ),
    ubuntu_image_end_of_support("Ubuntu 22.04 (OS SKU Ubuntu2204)", "Ubuntu2204", 36),
    ubuntu_image_end_of_support("Ubuntu 24.04 (OS SKU Ubuntu2404)", "Ubuntu2404", 38),
    os_sku_image_end_of_support(
        "Azure Linux 3.0 (OS SKU AzureLinux3)",
        "AzureLinux3",
        36,
        "Change the OS SKU of the node pool to AzureLinux, which can reimage its nodes at once. Then upgrade the pool.",
    ),
];

const NODE_CLASS: &str = "https://learn.microsoft.com/azure/aks/node-auto-provisioning-aksnodeclass";

const TO_UBUNTU: &str = "Change the OS SKU of the node pool to Ubuntu, which can reimage its nodes at once. Then upgrade the pool.";

const fn windows_image_end_of_support(
    image: &'static str,
    windows_server_year: u16,
    last_minor: u16,
    refusal_warning: &'static str,
) -> ImageEndOfSupport {
    ImageEndOfSupport {
        image,
        shown_by: ImageMarker::System(OperatingSystem::WindowsServer, windows_server_year),
        last: last_minor,
        instead: "Create a node pool with Windows Server 2025, which needs --enable-fips-image, move the workloads to \
                  it, and delete the old pool.",
        source: Source {
            url: "https://learn.microsoft.com/azure/aks/upgrade-windows-os",
            date: "2026-08-21",
        },
        stops_control_plane: Some(SourcedHint {
            text: refusal_warning,
            source: Source {
                url: "https://github.com/jenkins-infra/azure/pull/1270",
                date: "2027-01-03",
            },
        }),
        for_karpenter: Some(SourcedHint {
            text: "Before this step, set imageFamily: Windows2025 in the AKSNodeClass of these nodes, which can replace \
                   them at once. The new nodes always use FIPS.",
            source: Source {
                url: NODE_CLASS,
                date: "2027-01-08",
            },
        }),
        stops_karpenter: None,
    }
}

/// The end of support for the image of a pool whose OS SKU names one release of the operating system. Other pools get a
/// newer release with the upgrade.
const fn os_sku_image_end_of_support(
    image: &'static str,
    sku: &'static str,
    last_minor: u16,
    remedy: &'static str,
) -> ImageEndOfSupport {
    ImageEndOfSupport {
        image,
        shown_by: ImageMarker::Pinned(AKS_OS_SKU, sku),
        last: last_minor,
        instead: remedy,
        source: Source {
            url: "https://learn.microsoft.com/azure/aks/upgrade-os-version",
            date: "2026-08-21",
        },
        stops_control_plane: None,
        for_karpenter: None,
        stops_karpenter: None,
    }
}

/// The end of support for an Ubuntu image. On an auto-provisioned node, the label of the OS SKU is the `imageFamily` of its
/// node class.
const fn ubuntu_image_end_of_support(
    image: &'static str,
    sku: &'static str,
    last_minor: u16,
) -> ImageEndOfSupport {
    ImageEndOfSupport {
        for_karpenter: Some(SourcedHint {
            text: "Before this step, set imageFamily to Ubuntu in the AKSNodeClass of these nodes, which can replace them \
                   at once. Otherwise auto-provisioning may stop adding and replacing nodes of that class.",
            source: Source {
                url: "https://github.com/Azure/karpenter-provider-azure/pull/1895",
                date: "2027-01-03",
            },
        }),
        ..os_sku_image_end_of_support(image, sku, last_minor, TO_UBUNTU)
    }
}

static NODE_POOLS: NodeUpgrader = NodeUpgrader {
    name: "AKS node pool",
    nodes: &[NodeCondition::Grouped],
    group: UpgradeGroup::Label(&POOL),
    new_pool: Some(&NEW_POOL),
    upgrade: &UPGRADE_POOL,
    if_skipping: Some(general::MAY_REFUSE_TO_SKIP),
    ..BY_HAND
};

static AUTO_PROVISIONING: NodeUpgrader = NodeUpgrader {
    name: "AKS node auto-provisioning",
    nodes: karpenter::MADE_BY_KARPENTER,
    upgrade: &AWAIT_AUTO_PROVISIONING,
    with_control_plane: Some(FOLLOW_UNLESS_PINNED),
    ..AUTOMATIC
};

/// The note that auto-provisioned nodes follow the control plane unless they are pinned. The pin is described in
/// [`NODE_CLASS`], and `nodeImageVersion` is only valid beside it. A maintenance window holds back only routine images:
/// <https://learn.microsoft.com/azure/aks/node-auto-provisioning-upgrade-image>
const FOLLOW_UNLESS_PINNED: &str = "# Auto-provisioning then replaces the nodes of {AKS node auto-provisioning}, unless `spec.versions.kubernetesVersion` in their AKSNodeClass pins them.
#! For the wait to end, remove such a pin, with any `nodeImageVersion`. That can replace the nodes at once.
#? **Auto-provisioned nodes stay.** Look for `spec.versions.kubernetesVersion` in their AKSNodeClass, or a disruption budget that blocks them. A maintenance window of AKS does not hold them back.";

const POOL_UPGRADES: &str = "https://learn.microsoft.com/azure/aks/upgrade-node-pools";

pub(crate) static UPGRADE: TaskTemplate = command_template(
    Rehearsal,
    "https://learn.microsoft.com/azure/aks/upgrade-aks-control-plane",
    "{preflight}
az aks upgrade --resource-group {resource-group} --name {cluster} --kubernetes-version {to} --control-plane-only
{wait}",
);

pub(crate) static UPGRADE_POOL: TaskTemplate = command_template(
    Rehearsal,
    POOL_UPGRADES,
    "az aks nodepool upgrade --resource-group {resource-group} --cluster-name {cluster} --name {group} --kubernetes-version {to}
{wait}",
);

static NEW_POOL: TaskTemplate = instruction_template(
    "https://learn.microsoft.com/azure/aks/upgrade-windows-os",
    general::NEW_POOL,
);

pub(crate) static AWAIT_AUTO_PROVISIONING: TaskTemplate = instruction_template(
    "https://learn.microsoft.com/azure/aks/node-auto-provisioning",
    "# Node auto-provisioning (Karpenter) replaces these nodes by itself, unless `spec.versions.kubernetesVersion` in their AKSNodeClass pins them.
#! For the wait to end, remove such a pin, with any `nodeImageVersion`. That can replace the nodes at once.
#? **Auto-provisioned nodes stay.** Look for `spec.versions.kubernetesVersion` in their AKSNodeClass, or a disruption budget that blocks them. A maintenance window of AKS does not hold them back.
{wait}",
);
