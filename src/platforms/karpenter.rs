//! Karpenter, which makes nodes on several platforms.

use super::row::{Row, instruction};
use super::spec::PoolLabel;
use super::upgrader::{BY_HAND, Back, Follows, Is, Owner, Upgrader};
use crate::inventory::Node;

/// <https://karpenter.sh/docs/concepts/nodepools/>
pub(super) const POOL: &str = "karpenter.sh/nodepool";
/// That label, and its name before Karpenter 0.32.
const LABELS: [&str; 2] = [POOL, "karpenter.sh/provisioner-name"];

pub(super) const POOLS: &[PoolLabel] = &[PoolLabel::Foreign(LABELS[0]), PoolLabel::Foreign(LABELS[1])];

pub(super) const MADE_BY_KARPENTER: &[Is] = &[Is::Labelled(&LABELS)];

pub(crate) fn made(node: &Node) -> bool {
    NODES.manages(node, &Owner::default())
}

pub(crate) static NODES: Upgrader = Upgrader {
    name: "Karpenter",
    nodes: MADE_BY_KARPENTER,
    has_one_image: true,
    follows: Follows::Maybe,
    upgrade: &DRIFT,
    back: Back::By(&DRIFT_BACK),
    with_control_plane: Some(MAY_FOLLOW),
    as_add_on: Some(
        "# Check the same for [your release of Karpenter](https://karpenter.sh/docs/upgrading/compatibility/).",
    ),
    if_patch: Some(
        "#! A patch of the control plane changes no image. Raise a pinned alias to a release that has kubelet {to}; `@latest` takes that when it appears. Karpenter then begins at once to replace the nodes of every pool with that class.",
    ),
    before: &[
        "# Check that each [pinned alias](https://karpenter.sh/docs/tasks/managing-amis/) in Karpenter's node classes names a release that is built for every minor version on the way to {new-minor}. Otherwise Karpenter finds no image, and adds no node. Raising a pin begins at once to replace the nodes of that class, so check the disruption budgets below first. The new pin can stay.",
    ],
    before_back: &[
        "# Keep Karpenter itself running, because it replaces its nodes in the steps below. Pause only the other tools that create nodes.",
    ],
    afterwards_back: &[
        "# If you selected a fixed image in a node class of Karpenter for this rollback, put its alias back, or its nodes will miss the next upgrade. If the alias selects another image, Karpenter replaces them again at once.",
    ],
    ..BY_HAND
};

pub(crate) static DRIFT: Row = instruction(
    "https://karpenter.sh/docs/concepts/disruption/#drift",
    "# Karpenter manages this pool. It replaces the nodes by itself when their node class selects another image.
# An alias selects an image for the control plane's minor version. If the class names a fixed image, point it at one for {to}.
#! If they stay, look for a disruption budget or a `karpenter.sh/do-not-disrupt` annotation that holds them.
{wait}",
);

static DRIFT_BACK: Row = instruction(
    "https://karpenter.sh/docs/tasks/managing-amis/",
    "# Karpenter manages this pool. In its node class, select an image for {to} by its id or its name: an alias always follows the control plane.
# Karpenter then replaces the nodes of every pool with that class. A checkbox after the last step takes this back.
#! If they stay, look for a disruption budget or a `karpenter.sh/do-not-disrupt` annotation that holds them.
{wait}",
);

const MAY_FOLLOW: &str = "# Karpenter then replaces the nodes of {Karpenter} by itself, unless their node class names a fixed image: an alias selects one for {new-minor}.";
