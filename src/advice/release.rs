//! Which release of a minor the commands name. One that was typed is installed as typed, unless that would take
//! something back.

use crate::inventory::component::Component;
use crate::inventory::release::Release;
use crate::inventory::version::Minor;
use crate::inventory::{InstanceSource, Inventory};
use crate::policy::goal::TargetVersion;

pub(super) struct ReleaseChooser {
    /// The target version, if `--target` names a patch.
    typed: Option<TargetVersion>,
    /// The patches that the cluster itself shows of its kube-apiservers.
    running: Vec<Release>,
}

impl ReleaseChooser {
    pub(super) fn new(inventory: &Inventory, goal: &TargetVersion) -> Self {
        let instances = inventory.instances.iter();
        let shown = instances
            .filter(|it| it.component == Component::KubeApiserver && it.from != InstanceSource::Given);
        let running = shown.filter_map(|it| it.version.as_ref().map(Release::of_image_tag));
        Self {
            typed: goal.release.has_patch().then(|| goal.clone()),
            running: running.filter(|it| it.has_patch()).collect(),
        }
    }

    pub(super) fn target_if_patch_of(&self, minor: Minor) -> Option<&TargetVersion> {
        self.typed.as_ref().filter(|goal| goal.minor() == minor)
    }

    /// The lowest patch of this minor that the control plane runs today.
    pub(super) fn lowest_running_patch(&self, minor: Minor) -> Option<Release> {
        self.running.iter().copied().filter(|it| it.minor == minor).min()
    }

    /// The release of this minor that a command installs; `None` if the operator chooses the patch. `newest_running` is the
    /// highest release of that minor on anything that the command sets, which must not be downgraded.
    pub(super) fn release_to_install(
        &self,
        minor: Minor,
        newest_running: Option<Release>,
    ) -> Option<Release> {
        let wanted = self
            .target_if_patch_of(minor)
            .map(|goal| goal.release)
            .or_else(|| self.lowest_running_patch(minor));
        newest_running
            .filter(|it| wanted.is_none_or(|wanted| it.is_above(wanted)))
            .or(wanted)
    }
}

/// The highest of these releases that has this minor and shows a patch.
pub(super) fn newest_of_minor(releases: impl Iterator<Item = Release>, minor: Minor) -> Option<Release> {
    releases.filter(|it| it.minor == minor && it.has_patch()).max()
}
