//! The platform of a report, which may be one that [`Report::platform`] has no variant for.

use super::model::Report;
use crate::inventory::component::Component;
use crate::inventory::platform::Mark;
use crate::platforms::{self, Shown, Spec};

impl Report {
    /// What upgrades the control plane.
    pub(crate) fn upgrader(&self) -> &'static Spec {
        self.shown().upgrader()
    }

    /// The platform whose procedure the operator follows.
    pub(crate) fn advised(&self) -> &'static Spec {
        self.shown().local().unwrap_or_else(|| self.upgrader())
    }

    /// The name of the platform in JSON, and its evidence.
    pub(crate) fn named_platform(&self) -> Option<(&'static str, Mark)> {
        let (spec, mark) = self.shown().platform()?;
        Some((spec.name, mark))
    }

    fn shown(&self) -> Shown<'_, impl Iterator<Item = platforms::Labelled<'_>> + Clone> {
        let mut instances = self.control_plane.instances.iter();
        let nodes = self.nodes.iter().filter(|node| !node.is_virtual);
        Shown {
            detected: self.platform.as_ref(),
            nodes: nodes.map(|node| (node.name.as_str(), node.labels.as_slice())),
            has_own_apiservers: instances
                .any(|it| it.component == Component::KubeApiserver && it.node.is_some()),
        }
    }
}
