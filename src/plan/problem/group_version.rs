//! The version that a node group has reached in a plan, and what each of its classes runs then.
//!
//! For most groups one minor says it all. A *mixed* group is a whole pool with control-plane machines that lag: a roll
//! moves all of it, but a hop moves only the machines that an earlier roll has brought to their apiserver's minor.

use super::groups::{Follows, NodeClass, NodeGroup, PlannedVersion};
use super::hops::Hop;
use crate::inventory::version::Minor;
use crate::plan::steps::StepKind;

/// How far the steps have moved a node group.
///
/// Take a pool with a worker at 1.30 and a control-plane machine at 1.32, under kube-apiserver 1.33. After a roll to 1.33
/// and the hop to 1.34, `minor` is 1.33, `hopped` is 1.34 and `bound` is 1.33: the worker runs 1.33, the machine 1.34.
///
/// `minor` is compared first. So a search that visits versions in ascending order sees each before those that a roll
/// leads to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct GroupVersion {
    /// The minor to which all of the group has moved.
    pub(crate) minor: PlannedVersion,
    /// The minor of the last hop. It is set only in a mixed group: a pool of which a hop moves only some nodes.
    pub(crate) hopped: Option<Minor>,
    /// The highest [`NodeClass::lowest_minor_to_follow_apiserver`] of the control-plane machines that have moved with the
    /// last hop. It is set only in a mixed group.
    pub(crate) bound: Option<Minor>,
}

impl GroupVersion {
    pub(crate) const fn new(minor: PlannedVersion) -> Self {
        Self {
            minor,
            hopped: None,
            bound: None,
        }
    }

    pub(crate) const fn rolled_to(self, to: Minor) -> Self {
        Self {
            minor: Some(to),
            ..self
        }
    }

    /// The minor to which a class has moved.
    pub(crate) fn minor_of_class(self, class: &NodeClass) -> PlannedVersion {
        let has_hopped = self.hopped.is_some()
            && match class.profile.follows {
                Follows::Nothing => false,
                Follows::Apiserver(_) => class.lowest_minor_to_follow_apiserver() <= self.bound,
                Follows::Platform => true,
            };
        if has_hopped {
            self.minor.max(self.hopped)
        } else {
            self.minor
        }
    }

    /// Whether a class runs the minor of its own apiserver, and so is upgraded with it. The oldest apiserver is at `oldest_apiserver`.
    pub(crate) fn moves_with_own_apiserver(self, class: &NodeClass, oldest_apiserver: Minor) -> bool {
        let Follows::Apiserver(own) = class.profile.follows else {
            return false;
        };
        let own = Some(own.max(oldest_apiserver));
        self.minor_of_class(class) == own && class.lowest_minor_to_follow_apiserver() <= own
    }

    /// The version of a group after a hop.
    pub(crate) fn after_hop(self, group: &NodeGroup, hop: &Hop) -> Self {
        if hop.kind != StepKind::Hop {
            return self;
        }
        let mut classes = group.classes.iter();
        match group.follows {
            Some(Follows::Apiserver(own))
                if classes.all(|class| self.moves_with_own_apiserver(class, hop.from)) =>
            {
                self.rolled_to(own.max(hop.to))
            }
            Some(Follows::Platform)
                if classes.any(|class| self.minor.max(class.profile.kubelet) <= Some(hop.to)) =>
            {
                self.rolled_to(hop.to)
            }
            Some(_) => self,
            None => {
                let bound = classes.filter(|class| self.moves_with_own_apiserver(class, hop.from));
                Self {
                    minor: self.minor,
                    hopped: Some(hop.to),
                    bound: bound
                        .filter_map(NodeClass::lowest_minor_to_follow_apiserver)
                        .max(),
                }
            }
        }
    }
}
