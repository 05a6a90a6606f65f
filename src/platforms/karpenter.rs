//! Karpenter, which makes nodes on several platforms.

use super::spec::PoolLabel;
use super::template::{ChecklistTopic, TaskTemplate, instruction_template};
use super::upgrader::{
    BY_HAND, FollowsControlPlane, MachineOwner, NodeCondition, NodeRollback, NodeUpgrader,
};
use crate::inventory::Node;

/// The label of a node pool. <https://karpenter.sh/docs/concepts/nodepools/>
pub(super) const POOL: &str = "karpenter.sh/nodepool";
/// The label of a node pool, and its name before Karpenter 0.32.
const LABELS: [&str; 2] = [POOL, "karpenter.sh/provisioner-name"];

pub(super) const POOLS: &[PoolLabel] = &[PoolLabel::Foreign(LABELS[0]), PoolLabel::Foreign(LABELS[1])];

pub(super) const MADE_BY_KARPENTER: &[NodeCondition] = &[NodeCondition::Labelled(&LABELS)];

pub(crate) fn is_karpenter_node(node: &Node) -> bool {
    NODES.manages(node, &MachineOwner::default())
}

pub(crate) static NODES: NodeUpgrader = NodeUpgrader {
    name: "Karpenter",
    nodes: MADE_BY_KARPENTER,
    has_one_image: true,
    checks_replace_nodes: true,
    follows: FollowsControlPlane::Maybe,
    upgrade: &DRIFT,
    back: NodeRollback::By(&DRIFT_BACK),
    with_control_plane: Some(MAY_FOLLOW),
    as_add_on: Some(
        "# Also check [your release of Karpenter](https://karpenter.sh/docs/upgrading/compatibility/).",
    ),
    if_patch: Some(
        "#! Raise a pinned alias to a release with kubelet {to}: a control plane patch changes no image. `@latest` takes that release when it appears. Karpenter then immediately starts to replace the nodes of every pool with that class.",
    ),
    before: &[(
        ChecklistTopic::Compatibility,
        "# {unless:keeps-minor}Check that each [pinned alias](https://karpenter.sh/docs/tasks/managing-amis/) in Karpenter's node classes names a release that is built for {if:several-hops|every minor version up to }{minor}. Otherwise Karpenter finds no image, and adds no node. When you raise a pin, Karpenter immediately starts to replace the nodes of that class, so do the drain checks below first. The new pin can stay.",
    )],
    before_back: &[(
        ChecklistTopic::Own,
        "# **Keep Karpenter running**: it replaces its nodes in the steps below. Pause only the other tools that create nodes.",
    )],
    afterwards_back: &[
        "# **Restore Karpenter's alias** in each node class that you gave a fixed image for this rollback, or its nodes will miss the next upgrade. If the alias selects another image, Karpenter replaces them again at once.",
    ],
    ..BY_HAND
};

pub(crate) static DRIFT: TaskTemplate = instruction_template(
    "https://karpenter.sh/docs/concepts/disruption/#drift",
    "# Karpenter replaces these nodes by itself when their node class selects another image.
# If the class names a fixed image, point it at one for {to}. An alias follows the control plane's minor version.
#? **Karpenter's nodes stay.** Look for a disruption budget or a `karpenter.sh/do-not-disrupt` annotation that blocks them.
{wait}",
);

static DRIFT_BACK: TaskTemplate = instruction_template(
    "https://karpenter.sh/docs/tasks/managing-amis/",
    "# In this pool's Karpenter node class, select an image for {to} by its ID or name: an alias always follows the control plane.
# Karpenter then replaces the nodes of every pool with that class. A checkbox after the last step restores the alias.
#? **Karpenter's nodes stay.** Look for a disruption budget or a `karpenter.sh/do-not-disrupt` annotation that blocks them.
{wait}",
);

const MAY_FOLLOW: &str = "# {unless:patch}Karpenter then replaces the nodes of {Karpenter} by itself, unless their node class names a fixed image: an alias selects one for {minor}.";
