//! Which release of a minor the commands name. One that was typed is installed as typed, unless that would take
//! something back.

use crate::inventory::component::Component;
use crate::inventory::release::Release;
use crate::inventory::version::Minor;
use crate::inventory::{InstanceSource, Inventory};
use crate::policy::goal::Goal;

pub(super) struct Releases {
    /// The goal, if it has a patch.
    typed: Option<Goal>,
    /// The patches that the cluster itself shows of its kube-apiservers.
    running: Vec<Release>,
}

impl Releases {
    pub(super) fn new(inventory: &Inventory, goal: &Goal) -> Self {
        let instances = inventory.instances.iter();
        let shown = instances
            .filter(|it| it.component == Component::KubeApiserver && it.from != InstanceSource::Given);
        let running = shown.filter_map(|it| it.version.as_ref().map(Release::of_image));
        Self {
            typed: goal.release.has_patch().then(|| goal.clone()),
            running: running.filter(|it| it.has_patch()).collect(),
        }
    }

    pub(super) fn typed_patch_goal(&self, minor: Minor) -> Option<&Goal> {
        self.typed.as_ref().filter(|goal| goal.minor() == minor)
    }

    /// The lowest patch of this minor that the control plane runs today.
    pub(super) fn lowest_running_patch(&self, minor: Minor) -> Option<Release> {
        self.running.iter().copied().filter(|it| it.minor == minor).min()
    }

    /// The release to install; `None` if the operator chooses it. `newest` is the highest one of that minor among all
    /// that the command sets.
    pub(super) fn to_install(&self, minor: Minor, newest: Option<Release>) -> Option<Release> {
        let wanted = self
            .typed_patch_goal(minor)
            .map(|goal| goal.release)
            .or_else(|| self.lowest_running_patch(minor));
        newest
            .filter(|it| wanted.is_none_or(|wanted| it.is_above(wanted)))
            .or(wanted)
    }
}

/// The highest of these releases that has this minor and shows a patch.
pub(super) fn newest_of_minor(releases: impl Iterator<Item = Release>, minor: Minor) -> Option<Release> {
    releases.filter(|it| it.minor == minor && it.has_patch()).max()
}
