//! The oldest and the newest kube-apiserver, by which everything else is judged.

use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::inventory::{Instance, Inventory};

/// The oldest and the newest minor of the kube-apiservers, using the emulated minor where there is one. A component may
/// not be newer than the oldest, nor too far behind the newest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Apiservers {
    pub lo: Minor,
    pub hi: Minor,
}

impl Apiservers {
    pub(crate) const fn all_at(minor: Minor) -> Self {
        Self { lo: minor, hi: minor }
    }

    /// The oldest and the newest of these minors; `None` without any.
    pub fn span(minors: impl IntoIterator<Item = Minor>) -> Option<Self> {
        minors.into_iter().fold(None, |span: Option<Self>, minor| {
            Some(span.map_or(Self::all_at(minor), |s| Self {
                lo: s.lo.min(minor),
                hi: s.hi.max(minor),
            }))
        })
    }

    /// The oldest and the newest minor of a cluster's kube-apiservers; `None` if no version is known.
    pub fn of(inventory: &Inventory) -> Option<Self> {
        let judged = inventory
            .instances
            .iter()
            .filter(|instance| instance.component == Component::KubeApiserver && instance.judged);
        Self::span(judged.filter_map(Instance::effective))
    }

    /// The newest minor of a kube-apiserver's binary, whatever it emulates. A rollback starts from it.
    pub(crate) fn newest_binary_minor(inventory: &Inventory) -> Option<Minor> {
        let judged = inventory
            .instances
            .iter()
            .filter(|instance| instance.component == Component::KubeApiserver && instance.judged);
        judged.filter_map(Instance::binary).max()
    }
}
