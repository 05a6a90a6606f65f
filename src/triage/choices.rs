//! The possible targets, and the minors for an assumption.

use crate::inventory::version::{Minor, Version};
use crate::policy::question::{FURTHEST_TARGET, OLDEST_TARGET, Target};
use crate::report::{Report, TargetAsked};

/// The upgrade targets that the user can choose: `None` for no target, then each minor version in ascending order.
pub(super) fn target_choices_including_none(report: &Report) -> Vec<Option<Minor>> {
    let plane = &report.control_plane;
    let (first, furthest) = match plane.newest {
        // While the apiservers differ, the newest minor is a target too: it completes the running upgrade.
        Some(newest) if plane.is_upgrade_under_way() => (newest, newest.newer_by(FURTHEST_TARGET)),
        Some(newest) => (newest.next(), newest.newer_by(FURTHEST_TARGET)),
        None => {
            let kubelets = report.nodes.iter().filter_map(|node| node.kubelet.minor);
            let newest = kubelets.max().unwrap_or(OLDEST_TARGET);
            (newest.max(OLDEST_TARGET), newest.newer_by(FURTHEST_TARGET))
        }
    };
    let minors = (first.number()..=furthest.number()).map(Minor::new);
    std::iter::once(None).chain(minors.map(Some)).collect()
}

pub(super) fn target_minor(report: &Report) -> Option<Minor> {
    let asked = report.target.as_ref()?;
    TargetAsked::hop(asked).or_else(|| asked.text.parse::<Version>().ok().map(|version| version.minor()))
}

/// The result of moving from the current upgrade target to the next newer or older minor version.
pub(super) enum AdjacentTarget {
    /// The next target; `None` for today's cluster without a target.
    Target(Option<Target>),
    /// There is no further target in that direction.
    End,
}

pub(super) fn adjacent_target(report: &Report, wants_newer: bool) -> AdjacentTarget {
    let now = target_minor(report);
    let targets = target_choices_including_none(report);
    let next = if wants_newer {
        targets.into_iter().find(|target| *target > now)
    } else {
        targets.into_iter().rfind(|target| *target < now)
    };
    next.map_or(AdjacentTarget::End, |target| {
        AdjacentTarget::Target(target.map(Target::Minor))
    })
}
