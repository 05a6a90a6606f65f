//! Google Kubernetes Engine, Standard and Autopilot.

use super::general;
use super::hazards::{Source, SourcedHint};
use super::limits::{PlatformLimits, kubelet_limit};
use super::spec::{
    MANAGED, Offered, OperatorInput, PlatformMarker, PlatformSpec, PoolLabel, ReleaseNotes, SELF_MANAGED,
    VariantMarker, WayBack, undocumented_rollback,
};
use super::template::Tested::Rehearsal;
use super::template::{ChecklistTopic, TaskTemplate, command_template, instruction_template};
use super::upgrader::{
    AUTOMATIC, BY_HAND, FollowsControlPlane, NodeCondition, NodeRollback, NodeUpgrader, UpgradeGroup,
};

/// The label of a node pool. <https://cloud.google.com/kubernetes-engine/docs/concepts/node-pools>
const POOL: &str = "cloud.google.com/gke-nodepool";

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    variants: &[(VariantMarker::OwnApiservers, &DISTRIBUTED_CLOUD)],
    name: "gke",
    title: "GKE",
    build: Some("-gke."),
    markers: &[PlatformMarker::Version("-gke."), PlatformMarker::Labels(&[POOL])],
    pools: &[PoolLabel::Group(POOL)],
    control_plane: &UPGRADE,
    notes: &[(33..=u16::MAX, SOAK)],
    emulation: &COMPLETE,
    asks: &[
        OperatorInput {
            word: "cluster",
            variable: "CLUSTER",
            meaning: "the name of the GKE cluster",
        },
        OperatorInput {
            word: "location",
            variable: "LOCATION",
            meaning: "the region or zone of the cluster",
        },
        OperatorInput {
            word: "project",
            variable: "PROJECT",
            meaning: "the Google Cloud project of the cluster",
        },
    ],
    upgraders: &[&AUTOPILOT, &NODE_POOLS],
    before: &[
        (ChecklistTopic::Compatibility, "# Below, the `validVersions` of the cluster's release channel must have the version of each step.{if:several-hops| Otherwise GKE refuses a step, and the earlier ones are final.}
gcloud container get-server-config --project {project} --location {location}"),
    ],
    release_notes: Some(ReleaseNotes {
        of: "GKE",
        url: "https://cloud.google.com/kubernetes-engine/docs/release-notes",
    }),
    picks_image: true,
    blocked_drain_hint: Some(SourcedHint {
        text: "GKE waits for an hour, and then deletes the pods.",
        source: Source {
            url: "https://github.com/google/skills/blob/main/skills/cloud/gke-upgrades/SKILL.md",
            date: "2026-12-26",
        },
    }),
    way_back: Some(WayBack {
        name: "GKE",
        offered: Offered::WhileEmulated,
        terms: "from 1.33 on, during the soak time of a two-step upgrade (6 hours to 7 days), while the control plane still \
                emulates the older minor; not once the upgrade is completed",
        source: UPGRADES,
        date: "2026-12-27",
    }),
    control_plane_back: Some(&ROLL_BACK),
    ..MANAGED
};

/// Google Distributed Cloud has the labels and the builds of GKE, and runs its control plane on its own nodes.
static DISTRIBUTED_CLOUD: PlatformSpec = PlatformSpec {
    name: "gke",
    title: "Google Distributed Cloud",
    control_plane: &UPGRADE_DISTRIBUTED_CLOUD,
    notes: &[general::ETCD_3_6, general::ETCD_3_7],
    way_back: Some(undocumented_rollback(
        "Google Distributed Cloud",
        UPGRADE_DISTRIBUTED_CLOUD.source,
    )),
    ..SELF_MANAGED
};

static UPGRADE_DISTRIBUTED_CLOUD: TaskTemplate = instruction_template(
    "https://docs.cloud.google.com/kubernetes-engine/distributed-cloud/bare-metal/docs/how-to/upgrade",
    "# Upgrade the cluster to a release with Kubernetes {to}, with the tool that installed it: `bmctl` on bare metal, or `gkectl` on VMware.
# By default, that also drains and upgrades every node pool. So print the runbook again afterwards, to see what is left.
{wait}",
);

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "gke",
    title: "Google Kubernetes Engine",
    source: "https://cloud.google.com/kubernetes-engine/versioning",
    date: "2026-08-21",
    note: "nodes may be two minors behind the control plane",
    rows: &[kubelet_limit(
        2,
        "https://cloud.google.com/kubernetes-engine/versioning",
        "2026-08-21",
    )],
};

static NODE_POOLS: NodeUpgrader = NodeUpgrader {
    name: "GKE node pool",
    nodes: &[NodeCondition::Grouped],
    group: UpgradeGroup::Label(&[POOL]),
    upgrade: &UPGRADE_POOL,
    to_control_plane: Some(&POOL_TO_CONTROL_PLANE),
    back: NodeRollback::By(&POOL_BACK),
    before: &[
        (
            ChecklistTopic::Owners,
            "# Use a maintenance exclusion with the scope `no_minor_or_node_upgrades`, or GKE may upgrade node pools between the steps.",
        ),
        (
            ChecklistTopic::Drains,
            "# Do not rely on a PodDisruptionBudget to block an upgrade: after 60 minutes, GKE deletes the pods.",
        ),
    ],
    afterwards: &[
        "# **Remove the maintenance exclusion**, if you added it for this upgrade. Keep a standing one: without it GKE may upgrade the node pools, and the control plane to the next minor version.",
    ],
    ..BY_HAND
};

pub(crate) static AUTOPILOT: NodeUpgrader = NodeUpgrader {
    name: "GKE Autopilot",
    // Only the name of a node shows Autopilot.
    nodes: &[NodeCondition::Named("gk3-")],
    follows: FollowsControlPlane::Maybe,
    makes_pools: true,
    upgrade: &AWAIT_AUTOPILOT,
    hours: 7 * 24,
    with_control_plane: Some(
        "# Autopilot upgrades the nodes later. That can take days, so this step does not wait for them.",
    ),
    ..AUTOMATIC
};

// The forms of `gcloud` are those of Google's own upgrade runbooks in github.com/google/skills. Without `--timeout`, which
// its help does not show, gcloud fails after an hour while the upgrade goes on. With `--async` nothing would wait for the
// end of the operation, or show that it failed.
const UPGRADES: &str = "https://cloud.google.com/kubernetes-engine/docs/how-to/upgrading-a-cluster";

pub(crate) static UPGRADE: TaskTemplate = command_template(
    Rehearsal,
    UPGRADES,
    "{preflight}
gcloud container clusters upgrade {cluster} --project {project} --location {location} --master --cluster-version {to} --timeout 86400
{wait}",
);

pub(crate) const SOAK: &str = "#! This is final unless you use GKE's two-step upgrade with a soak time (`--control-plane-soak-duration`). Complete that before the wait.";

pub(crate) static COMPLETE: TaskTemplate = instruction_template(
    UPGRADES,
    "# Complete the two-step upgrade (`complete-control-plane-upgrade` in gcloud), or let its soak time end. After that it is final.
# If GKE began the upgrade by itself, a maintenance exclusion or window can delay the end of the soak time.
{wait}",
);

pub(crate) static UPGRADE_POOL: TaskTemplate = command_template(
    Rehearsal,
    UPGRADES,
    "gcloud container clusters upgrade {cluster} --project {project} --location {location} --node-pool {group} --cluster-version {to} --timeout 86400
{wait}",
);

/// Upgrades a pool to exactly the control plane's version. It names no version, because `--cluster-version 1.35` means the
/// highest patch, which may be above that of the control plane.
static POOL_TO_CONTROL_PLANE: TaskTemplate = command_template(
    Rehearsal,
    UPGRADES,
    "#! The control plane must run {to} by now: without a version, a pool gets exactly its version.
gcloud container clusters upgrade {cluster} --project {project} --location {location} --node-pool {group} --timeout 86400
{wait}",
);

pub(crate) static AWAIT_AUTOPILOT: TaskTemplate = instruction_template(
    UPGRADES,
    "# Only wait: Autopilot upgrades its nodes in the cluster's maintenance windows, which can take days.
#? **Autopilot's nodes stay.** Look for a maintenance exclusion.
{wait}",
);

pub(crate) static ROLL_BACK: TaskTemplate = instruction_template(
    UPGRADES,
    "# Within the soak time, set the control plane back to the exact {to} version that it ran before the upgrade.
{wait}",
);

pub(crate) static POOL_BACK: TaskTemplate = instruction_template(
    UPGRADES,
    "# Move the workloads of node pool `{group}` to a pool at {to}, or downgrade the pool if GKE offers that version for it.
{wait}",
);
