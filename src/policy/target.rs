//! What a target means for this cluster: a hop, a patch, or something that cannot be judged and becomes a gap.
//! `question` parses targets.

use super::goal::{Goal, Running};
use super::question::{FURTHEST_TARGET, Question, Target};
use crate::inventory::Inventory;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::gap::{Gap, GapReason, TargetRefusal};
use crate::inventory::release::{Order, Release};
use crate::inventory::version::{Minor, Version};
use crate::platforms::Spec;

/// The longest path that is judged: up to `FURTHEST_TARGET` minors from the oldest apiserver to the newest, and as many
/// from there to the target.
const LONGEST_PATH: u16 = 2 * FURTHEST_TARGET;

/// The target after it was resolved for the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TargetAsked {
    /// The target as it is shown: `1.37`, or `1.36.5` for a patch; `next` and `+2` if they could not be resolved.
    pub text: String,
    pub kind: TargetKind,
}

impl TargetAsked {
    /// The minor that the control plane is upgraded to, if the target is a hop.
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

/// The kind of move that a target means for the cluster.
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
    /// The target cannot be judged; a gap has the reason.
    Refused,
}

/// A target, with the gap if it cannot be judged.
pub(super) struct Resolved {
    pub(super) asked: TargetAsked,
    pub(super) gap: Option<Gap>,
}

/// Resolves the target of `question` for a cluster with these apiservers; `None` if only today's state is judged.
pub(super) fn resolve(
    question: &Question,
    inventory: &Inventory,
    apiservers: Option<Apiservers>,
) -> Option<Resolved> {
    let target = question.target.as_ref();
    if question.rollback {
        return Some(resolve_rollback(target, inventory));
    }
    let target = target?;
    let resolved = resolve_upgrade(target, inventory, apiservers);
    Some(match target.minor() {
        Some(minor) if question.finish_nodes && is_reached(target, inventory) => {
            accepted_target(resolved.asked.text, TargetKind::Nodes(minor))
        }
        _ => resolved,
    })
}

/// A rollback to `target`, or to the minor before that of the newest kube-apiserver.
fn resolve_rollback(target: Option<&Target>, inventory: &Inventory) -> Resolved {
    let newest = Apiservers::newest_binary(inventory);
    let one_back = || newest.map(|newest| newest.older_by(1));
    let Some(minor) = target.map_or_else(one_back, Target::minor) else {
        return refused_target("one minor back".to_owned(), TargetRefusal::NoServerVersion);
    };
    let why = newest
        .filter(|&newest| minor >= newest)
        .map(|newest| TargetRefusal::NotBelow { newest });
    match why {
        Some(why) => {
            let patch = target.and_then(|it| patch_to_go_back_to(it, inventory));
            refused_target(patch.unwrap_or(minor.into()).to_string(), why)
        }
        None => accepted_target(minor.to_string(), TargetKind::Rollback(minor)),
    }
}

/// The target of a rollback, if a kube-apiserver runs a later patch or build of it, and none a later minor.
pub(crate) fn patch_to_go_back_to(target: &Target, inventory: &Inventory) -> Option<Release> {
    let goal = Goal::of_target(target, inventory)?.release;
    let is_ahead = Running::apiservers(inventory).any(|it| it.release.is_above(goal));
    (is_ahead && Apiservers::newest_binary(inventory) == Some(goal.minor)).then_some(goal)
}

fn resolve_upgrade(target: &Target, inventory: &Inventory, apiservers: Option<Apiservers>) -> Resolved {
    let Some(apiservers) = apiservers else {
        return resolve_without_server(target);
    };
    let resolved = match target {
        Target::Next | Target::Plus(_) => {
            hop_target(target.minor_on_cluster(inventory).unwrap_or(apiservers.hi))
        }
        Target::Minor(minor) => resolve_minor(*minor, minor.to_string(), apiservers),
        Target::Patch(version) | Target::Build { version, .. } => {
            resolve_patch(target, version, inventory, apiservers)
        }
    };
    let platform = Spec::of(inventory);
    match resolved.asked.kind {
        TargetKind::Hop(minor) if !platform.has_release(minor) => {
            let why = TargetRefusal::NotOffered {
                platform: platform.title,
                next: platform.release_after(minor),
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

/// Whether every apiserver of this cluster already runs a fixed target or a newer version.
pub fn is_done(target: &Target, inventory: &Inventory) -> bool {
    all_apiservers_run_at_least(target, inventory) && !server_has_another_suffix(target, inventory)
}

/// Whether every apiserver already runs the target's release or a newer one, whatever suffix `/version` has.
fn all_apiservers_run_at_least(target: &Target, inventory: &Inventory) -> bool {
    let both = Goal::of_target(target, inventory).zip(Apiservers::of(inventory));
    both.is_some_and(|(goal, apiservers)| {
        // Where only an emulation flag was read, nothing shows the patch.
        let is_shown = !goal.release.has_patch()
            || apiservers.lo > goal.minor()
            || Running::apiservers(inventory).next().is_some();
        is_shown
            && apiservers.lo >= goal.minor()
            && Running::apiservers(inventory).all(|it| it.meets(goal.release, false) == Some(true))
    })
}

/// Whether the target [is met](all_apiservers_run_at_least), and is the minor of every apiserver.
pub(super) fn is_reached(target: &Target, inventory: &Inventory) -> bool {
    Apiservers::of(inventory) == target.minor().map(Apiservers::all_at)
        && all_apiservers_run_at_least(target, inventory)
}

/// The text of the target, if it is taken out of the question: by `--allow-reached`, or because this is one of many
/// clusters, which may also be past it. For a single cluster, a minor with `--finish-nodes` stays as the target of the nodes.
pub(crate) fn text_if_reached(
    question: &Question,
    inventory: &Inventory,
    allow_reached: bool,
    is_one_of_many: bool,
) -> Option<String> {
    let target = question.target.as_ref()?;
    let minor = target.minor()?;
    let is_for_nodes = question.finish_nodes && matches!(target, Target::Minor(_));
    let is_out = match (question.rollback, allow_reached, is_one_of_many) {
        (true, true, _) => {
            Apiservers::newest_binary(inventory) == Some(minor)
                && patch_to_go_back_to(target, inventory).is_none()
        }
        (false, true, true) => all_apiservers_run_at_least(target, inventory),
        (false, false, true) => is_done(target, inventory),
        (false, true, false) => !is_for_nodes && is_reached(target, inventory),
        (_, false, _) => false,
    };
    is_out.then(|| match target {
        Target::Patch(version) | Target::Build { version, .. } if !question.rollback => version.to_string(),
        _ => minor.to_string(),
    })
}

/// Whether the control plane can be upgraded to `minor`: it must be above the oldest apiserver and not below the
/// newest.
pub(super) fn is_hop(minor: Minor, apiservers: Apiservers) -> bool {
    minor > apiservers.lo && minor >= apiservers.hi
}

fn hop_target(minor: Minor) -> Resolved {
    accepted_target(minor.to_string(), TargetKind::Hop(minor))
}

fn accepted_target(text: String, kind: TargetKind) -> Resolved {
    Resolved {
        asked: TargetAsked { text, kind },
        gap: None,
    }
}

fn refused_target(text: String, why: TargetRefusal) -> Resolved {
    let reason = GapReason::TargetRefused {
        target: text.clone(),
        why,
    };
    Resolved {
        asked: TargetAsked {
            text,
            kind: TargetKind::Refused,
        },
        gap: Some(Gap::new(true, reason)),
    }
}

fn resolve_without_server(target: &Target) -> Resolved {
    match target {
        Target::Minor(minor) => hop_target(*minor),
        // Without a server version, a patch may be a hop as well. The hop is assumed, because its rules are stricter.
        Target::Patch(version) | Target::Build { version, .. } => hop_target(version.minor()),
        Target::Next | Target::Plus(_) => {
            let text = match target {
                Target::Plus(steps) => format!("+{steps}"),
                _ => "next".to_owned(),
            };
            refused_target(text, TargetRefusal::NoServerVersion)
        }
    }
}

fn resolve_minor(minor: Minor, text: String, apiservers: Apiservers) -> Resolved {
    let Apiservers { lo, hi } = apiservers;
    if is_hop(minor, apiservers) {
        return hop_target(minor);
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
    refused_target(text, why)
}

/// Whether `/version` reports the typed patch with another suffix. Such a target counts as a patch to install, so the
/// gate can pass without `--allow-reached`.
fn server_has_another_suffix(target: &Target, inventory: &Inventory) -> bool {
    let Target::Build { version, suffix } = target else {
        return false;
    };
    let server = inventory
        .server_version
        .as_ref()
        .and_then(|raw| raw.parse::<Version>().ok());
    let patch = Release::of(version);
    server.is_some_and(|it| Release::of(&it).compare(patch) == Order::Same && it.suffix() != suffix)
        && !Running::apiservers(inventory).any(|it| it.release.is_above(patch))
}

/// Resolves a target that names a patch or a build. `version` is the target without its suffix.
fn resolve_patch(
    target: &Target,
    version: &Version,
    inventory: &Inventory,
    apiservers: Apiservers,
) -> Resolved {
    let (minor, text) = (version.minor(), version.to_string());
    if minor != apiservers.hi {
        return resolve_minor(minor, text, apiservers);
    }
    let newest = Running::apiservers(inventory).max_by_key(|it| it.release);
    let runs = newest.map_or_else(|| minor.to_string(), |it| it.binary.to_string());
    if is_done(target, inventory) {
        return refused_target(text, TargetRefusal::NotAbove { running: runs });
    }
    if newest.is_some_and(|it| it.release.is_above(Release::of(version))) {
        return refused_target(text, TargetRefusal::BelowNewest { newest: runs });
    }
    match target {
        _ if is_hop(minor, apiservers) => hop_target(minor),
        Target::Build { suffix, .. } if server_has_another_suffix(target, inventory) => {
            accepted_target(text + suffix, TargetKind::Patch)
        }
        _ => accepted_target(text, TargetKind::Patch),
    }
}
