//! What a target means for this cluster: a hop, a patch, or something that cannot be judged and becomes a gap.
//! `question` parses targets.

use super::goal::{RunningVersion, TargetVersion};
use super::question::{FURTHEST_TARGET, Question, Target};
use crate::inventory::Inventory;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::gap::{Gap, GapReason, TargetRefusal};
use crate::inventory::release::{Release, ReleaseOrder};
use crate::inventory::version::{Minor, Version};
use crate::platforms::PlatformSpec;

/// The most minors that an upgrade may span from the oldest kube-apiserver to the target: `FURTHEST_TARGET` up to the
/// newest kube-apiserver, and as many from there to the target.
const LONGEST_PATH: u16 = 2 * FURTHEST_TARGET;

/// What the target means for this cluster: its text with `next` and `+N` resolved, and the kind of version change.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TargetAsked {
    /// The target as it is shown: `1.37`, or `1.36.5` for a patch; `next` and `+2` if they could not be resolved.
    pub text: String,
    pub kind: TargetKind,
}

impl TargetAsked {
    /// The minor that the control plane is upgraded to; `None` unless the target is an upgrade to a newer minor.
    pub fn hop(&self) -> Option<Minor> {
        match self.kind {
            TargetKind::Hop(minor) => Some(minor),
            TargetKind::Nodes(_) | TargetKind::Rollback(_) | TargetKind::Patch | TargetKind::Refused => None,
        }
    }

    /// The minor that the control plane goes back to, if the target is a rollback.
    pub fn rollback(&self) -> Option<Minor> {
        match self.kind {
            TargetKind::Rollback(minor) => Some(minor),
            TargetKind::Hop(_) | TargetKind::Nodes(_) | TargetKind::Patch | TargetKind::Refused => None,
        }
    }
}

/// The kind of version change that a target means for the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TargetKind {
    /// The control plane is upgraded to that minor.
    Hop(Minor),
    /// The control plane already runs that minor, and `--finish-nodes` upgrades the nodes.
    Nodes(Minor),
    /// The control plane goes back to that minor.
    Rollback(Minor),
    /// The control plane gets a patch of its minor.
    Patch,
    /// The target cannot be checked, for example because the cluster is past it. The reason is listed with what was not
    /// assessed.
    Refused,
}

/// What a target means for the cluster, with the reason (`gap`) if it cannot be checked.
pub(super) struct TargetResolution {
    pub(super) asked: TargetAsked,
    pub(super) gap: Option<Gap>,
}

/// Resolves the target of `question` for a cluster with these kube-apiservers; `None` if there is neither a target nor a
/// rollback.
pub(super) fn resolve_target(
    question: &Question,
    inventory: &Inventory,
    apiservers: Option<Apiservers>,
) -> Option<TargetResolution> {
    let target = question.target.as_ref();
    if question.rollback {
        return Some(resolve_rollback(target, inventory));
    }
    let target = target?;
    let resolved = resolve_upgrade(target, inventory, apiservers);
    Some(match target.explicit_minor() {
        Some(minor) if question.finish_nodes && has_control_plane_reached_target(target, inventory) => {
            accepted_target(resolved.asked.text, TargetKind::Nodes(minor))
        }
        _ => resolved,
    })
}

/// A rollback to `target`, or to the minor before that of the newest kube-apiserver.
fn resolve_rollback(target: Option<&Target>, inventory: &Inventory) -> TargetResolution {
    let newest = Apiservers::newest_binary_minor(inventory);
    let one_back = || newest.map(|newest| newest.older_by(1));
    let Some(minor) = target.map_or_else(one_back, Target::explicit_minor) else {
        return refused_target("one minor back".to_owned(), TargetRefusal::NoServerVersion);
    };
    let why = newest
        .filter(|&newest| minor >= newest)
        .map(|newest| TargetRefusal::NotBelow { newest });
    match why {
        Some(why) => {
            let patch = target.and_then(|it| release_if_rollback_within_minor(it, inventory));
            refused_target(patch.unwrap_or(minor.into()).to_string(), why)
        }
        None => accepted_target(minor.to_string(), TargetKind::Rollback(minor)),
    }
}

/// The release to go back to, if a rollback to `target` stays within one minor: a kube-apiserver runs a later patch or
/// build of that minor, and none runs a later minor.
pub(crate) fn release_if_rollback_within_minor(target: &Target, inventory: &Inventory) -> Option<Release> {
    let goal = TargetVersion::of_target(target, inventory)?.release;
    let is_ahead = RunningVersion::of_each_apiserver(inventory).any(|it| it.release.is_above(goal));
    (is_ahead && Apiservers::newest_binary_minor(inventory) == Some(goal.minor)).then_some(goal)
}

fn resolve_upgrade(
    target: &Target,
    inventory: &Inventory,
    apiservers: Option<Apiservers>,
) -> TargetResolution {
    let Some(apiservers) = apiservers else {
        return resolve_target_without_server_version(target);
    };
    let resolved = match target {
        Target::Next | Target::Plus(_) => {
            minor_upgrade_target(target.minor_on_cluster(inventory).unwrap_or(apiservers.hi))
        }
        Target::Minor(minor) => resolve_minor_target(*minor, minor.to_string(), apiservers),
        Target::Patch(version) | Target::Build { version, .. } => {
            resolve_patch_target(target, version, inventory, apiservers)
        }
    };
    let platform = PlatformSpec::that_upgrades_control_plane(inventory);
    match resolved.asked.kind {
        TargetKind::Hop(minor) if !platform.offers_minor(minor) => {
            let why = TargetRefusal::NotOffered {
                platform: platform.title,
                next: platform.next_offered_minor(minor),
            };
            refused_target(resolved.asked.text, why)
        }
        TargetKind::Hop(minor) if apiservers.lo.distance(minor) > LONGEST_PATH => {
            let why = TargetRefusal::FarAboveOldest {
                oldest: apiservers.lo,
                limit: LONGEST_PATH,
            };
            refused_target(resolved.asked.text, why)
        }
        _ => resolved,
    }
}

/// Whether every kube-apiserver already runs the target or a newer version, and `/version` shows no other build of the
/// target's patch.
pub fn is_done(target: &Target, inventory: &Inventory) -> bool {
    all_apiservers_run_at_least(target, inventory)
        && !server_runs_other_build_of_target_patch(target, inventory)
}

/// Whether every apiserver already runs the target's release or a newer one, whatever suffix `/version` has.
fn all_apiservers_run_at_least(target: &Target, inventory: &Inventory) -> bool {
    let both = TargetVersion::of_target(target, inventory).zip(Apiservers::of(inventory));
    both.is_some_and(|(goal, apiservers)| {
        // Where only an emulation flag was read, nothing shows the patch.
        let is_shown = !goal.release.has_patch()
            || apiservers.lo > goal.minor()
            || RunningVersion::of_each_apiserver(inventory).next().is_some();
        is_shown
            && apiservers.lo >= goal.minor()
            && RunningVersion::of_each_apiserver(inventory)
                .all(|it| it.has_reached(goal.release, false) == Some(true))
    })
}

/// Whether every kube-apiserver runs the target's minor, and [at least the target's patch](all_apiservers_run_at_least).
pub(super) fn has_control_plane_reached_target(target: &Target, inventory: &Inventory) -> bool {
    Apiservers::of(inventory) == target.explicit_minor().map(Apiservers::all_at)
        && all_apiservers_run_at_least(target, inventory)
}

/// The target as text, if the control plane already runs it and so only today's state is to be checked. That needs
/// `--allow-reached`, or a run over several clusters, where a cluster may also be past the target. For a single cluster,
/// a minor with `--finish-nodes` gives `None`, because it stays the target of the nodes.
pub(crate) fn target_text_if_already_reached(
    question: &Question,
    inventory: &Inventory,
    has_allow_reached_flag: bool,
    is_multi_cluster_run: bool,
) -> Option<String> {
    let target = question.target.as_ref()?;
    let minor = target.explicit_minor()?;
    let is_for_nodes = question.finish_nodes && matches!(target, Target::Minor(_));
    let is_out = match (question.rollback, has_allow_reached_flag, is_multi_cluster_run) {
        (true, true, _) => {
            Apiservers::newest_binary_minor(inventory) == Some(minor)
                && release_if_rollback_within_minor(target, inventory).is_none()
        }
        (false, true, true) => all_apiservers_run_at_least(target, inventory),
        (false, false, true) => is_done(target, inventory),
        (false, true, false) => !is_for_nodes && has_control_plane_reached_target(target, inventory),
        (_, false, _) => false,
    };
    is_out.then(|| match target {
        Target::Patch(version) | Target::Build { version, .. } if !question.rollback => version.to_string(),
        _ => minor.to_string(),
    })
}

/// Whether the control plane can be upgraded to `minor`: it must be above the oldest apiserver and not below the
/// newest.
pub(super) fn is_minor_upgrade_of_control_plane(minor: Minor, apiservers: Apiservers) -> bool {
    minor > apiservers.lo && minor >= apiservers.hi
}

fn minor_upgrade_target(minor: Minor) -> TargetResolution {
    accepted_target(minor.to_string(), TargetKind::Hop(minor))
}

fn accepted_target(shown_target: String, kind: TargetKind) -> TargetResolution {
    TargetResolution {
        asked: TargetAsked {
            text: shown_target,
            kind,
        },
        gap: None,
    }
}

fn refused_target(shown_target: String, why: TargetRefusal) -> TargetResolution {
    let reason = GapReason::TargetRefused {
        target: shown_target.clone(),
        why,
    };
    TargetResolution {
        asked: TargetAsked {
            text: shown_target,
            kind: TargetKind::Refused,
        },
        gap: Some(Gap::new(true, reason)),
    }
}

fn resolve_target_without_server_version(target: &Target) -> TargetResolution {
    match target {
        Target::Minor(minor) => minor_upgrade_target(*minor),
        // Without a server version, a patch may be a hop as well. The hop is assumed, because its rules are stricter.
        Target::Patch(version) | Target::Build { version, .. } => minor_upgrade_target(version.minor()),
        Target::Next | Target::Plus(_) => {
            let text = match target {
                Target::Plus(steps) => format!("+{steps}"),
                _ => "next".to_owned(),
            };
            refused_target(text, TargetRefusal::NoServerVersion)
        }
    }
}

fn resolve_minor_target(minor: Minor, shown_target: String, apiservers: Apiservers) -> TargetResolution {
    let Apiservers { lo, hi } = apiservers;
    if is_minor_upgrade_of_control_plane(minor, apiservers) {
        return minor_upgrade_target(minor);
    }
    let why = if minor < lo {
        TargetRefusal::BelowOldest { oldest: lo }
    } else if lo == hi {
        TargetRefusal::AlreadyThere
    } else {
        TargetRefusal::BelowNewest {
            newest: hi.to_string(),
        }
    };
    refused_target(shown_target, why)
}

/// Whether `/version` reports the target's patch version, but with another build suffix than the target's. The target
/// then counts as a patch that is still to be installed, so the gate can pass without `--allow-reached`.
fn server_runs_other_build_of_target_patch(target: &Target, inventory: &Inventory) -> bool {
    let Target::Build { version, suffix } = target else {
        return false;
    };
    let server = inventory
        .server_version
        .as_ref()
        .and_then(|raw| raw.parse::<Version>().ok());
    let patch = Release::of(version);
    server.is_some_and(|it| {
        Release::of(&it).compare(patch) == ReleaseOrder::Same && it.suffix_after_numbers() != suffix
    }) && !RunningVersion::of_each_apiserver(inventory).any(|it| it.release.is_above(patch))
}

/// Decides what a target that names a patch or a vendor's build means for this cluster.
fn resolve_patch_target(
    target: &Target,
    version_without_suffix: &Version,
    inventory: &Inventory,
    apiservers: Apiservers,
) -> TargetResolution {
    let (minor, text) = (version_without_suffix.minor(), version_without_suffix.to_string());
    if minor != apiservers.hi {
        return resolve_minor_target(minor, text, apiservers);
    }
    let newest = RunningVersion::of_each_apiserver(inventory).max_by_key(|it| it.release);
    let runs = newest.map_or_else(|| minor.to_string(), |it| it.binary.to_string());
    if is_done(target, inventory) {
        return refused_target(text, TargetRefusal::NotAbove { running: runs });
    }
    if newest.is_some_and(|it| it.release.is_above(Release::of(version_without_suffix))) {
        return refused_target(text, TargetRefusal::BelowNewest { newest: runs });
    }
    match target {
        _ if is_minor_upgrade_of_control_plane(minor, apiservers) => minor_upgrade_target(minor),
        Target::Build { suffix, .. } if server_runs_other_build_of_target_patch(target, inventory) => {
            accepted_target(text + suffix, TargetKind::Patch)
        }
        _ => accepted_target(text, TargetKind::Patch),
    }
}
