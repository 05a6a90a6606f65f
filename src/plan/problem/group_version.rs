//! The version that a node group has reached in a plan, and what each of its classes runs then.
//!
//! For most groups one minor says it all. A *mixed* group is a whole pool with control-plane machines that lag: a roll
//! moves all of it, but a hop moves only the machines that an earlier roll has brought to their apiserver's minor.

use super::groups::{IdenticalNodeClass, NodeGroup, PlannedVersion, UpgradedWith};
use super::hops::ControlPlaneHop;
use crate::inventory::version::Minor;
use crate::plan::steps::StepKind;

/// The version that a node group has reached at some point of a plan.
///
/// Take a pool with a worker at 1.30 and a control-plane machine at 1.32, under kube-apiserver 1.33. After the pool is
/// upgraded to 1.33 and the control plane to 1.34, `minor` is 1.33, `hopped` is 1.34 and `bound` is 1.33: the worker runs
/// 1.33, the machine 1.34.
///
/// `minor` is compared first. So a search that visits versions in ascending order sees each before those that a node
/// upgrade leads to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct NodeGroupVersion {
    /// The minor to which the whole node group has been upgraded; `None` while it still has today's mix of versions.
    pub(crate) minor: PlannedVersion,
    /// The minor of the last control plane upgrade. It is set only for a pool in which just some nodes are upgraded with
    /// the control plane.
    pub(crate) hopped: Option<Minor>,
    /// Tells which control-plane machines of the pool were upgraded along with the last control plane upgrade: those that
    /// need at most this minor to catch up with the kube-apiserver on them
    /// ([`IdenticalNodeClass::minor_to_catch_up_with_own_apiserver`]). It is set only for a pool in which just some
    /// nodes are upgraded with the control plane.
    pub(crate) bound: Option<Minor>,
}

impl NodeGroupVersion {
    pub(crate) const fn with_all_nodes_at(minor: PlannedVersion) -> Self {
        Self {
            minor,
            hopped: None,
            bound: None,
        }
    }

    pub(crate) const fn upgraded_to(self, to: Minor) -> Self {
        Self {
            minor: Some(to),
            ..self
        }
    }

    /// The minor to which the nodes of `class`, a part of this group, have been upgraded; `None` while they keep today's
    /// versions.
    pub(crate) fn minor_reached_by_node_class(self, class: &IdenticalNodeClass) -> PlannedVersion {
        let has_hopped = self.hopped.is_some()
            && match class.profile.follows {
                UpgradedWith::Nothing => false,
                UpgradedWith::Apiserver(_) => class.minor_to_catch_up_with_own_apiserver() <= self.bound,
                UpgradedWith::Platform => true,
            };
        if has_hopped {
            self.minor.max(self.hopped)
        } else {
            self.minor
        }
    }

    /// Whether the nodes of `class` run the minor of the kube-apiserver on them, and so are upgraded with it.
    /// `oldest_apiserver` is the minor of the oldest kube-apiserver at that point.
    pub(crate) fn is_upgraded_with_own_apiserver(
        self,
        class: &IdenticalNodeClass,
        oldest_apiserver: Minor,
    ) -> bool {
        let UpgradedWith::Apiserver(own) = class.profile.follows else {
            return false;
        };
        let own = Some(own.max(oldest_apiserver));
        self.minor_reached_by_node_class(class) == own && class.minor_to_catch_up_with_own_apiserver() <= own
    }

    /// The version of `group` after the control plane upgrade `hop`, which may take some or all of its nodes along.
    pub(crate) fn after_control_plane_upgrade(self, group: &NodeGroup, hop: &ControlPlaneHop) -> Self {
        if hop.kind != StepKind::Hop {
            return self;
        }
        let mut classes = group.classes.iter();
        match group.follows {
            Some(UpgradedWith::Apiserver(own))
                if classes.all(|class| self.is_upgraded_with_own_apiserver(class, hop.from)) =>
            {
                self.upgraded_to(own.max(hop.to))
            }
            Some(UpgradedWith::Platform)
                if classes.any(|class| self.minor.max(class.profile.kubelet) <= Some(hop.to)) =>
            {
                self.upgraded_to(hop.to)
            }
            Some(_) => self,
            None => {
                let bound = classes.filter(|class| self.is_upgraded_with_own_apiserver(class, hop.from));
                Self {
                    minor: self.minor,
                    hopped: Some(hop.to),
                    bound: bound
                        .filter_map(IdenticalNodeClass::minor_to_catch_up_with_own_apiserver)
                        .max(),
                }
            }
        }
    }
}
