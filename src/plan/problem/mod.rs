//! The cluster as the planner sees it. `build` makes the node groups and DaemonSets of `groups`, `hops` the slots up to
//! the target. `group_version` says which version a group has reached, and `violations` asks the policy which rules a
//! node breaks in a slot. Nothing is decided here.

pub(super) mod build;
pub(super) mod group_version;
pub(super) mod groups;
pub(super) mod hops;
pub(super) mod violations;
