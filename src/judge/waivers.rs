//! Adds to each waiver what only the whole judgement shows: whether its check ran, and what an expired one was for.

use std::collections::BTreeSet;

use super::options::Options;
use crate::inventory::{Inventory, selector};
use crate::policy::rules::{self, About};
use crate::policy::target::TargetAsked;
use crate::policy::waivers::{Waiver, WaiverState};
use crate::report::{Expects, Judgement};
use crate::risks::{self, Needs};

pub(super) fn add(judgement: &mut Judgement, inventory: &Inventory, options: &Options) {
    let mut waivers = std::mem::take(&mut judgement.report.accepted);
    for accepted in &mut waivers {
        accepted.is_checked = is_checked(&accepted.waiver.key, judgement, options);
        if accepted.state == WaiverState::Expired {
            accepted.former_nodes = nodes(&accepted.waiver, inventory);
        }
    }
    judgement.report.accepted = waivers;
}

/// One file serves all gates of a pipeline, so a waiver that this question has no use for may be needed by the next.
fn is_checked(key: &str, judgement: &Judgement, options: &Options) -> bool {
    let target = judgement.target.as_ref();
    let upgrades = target.and_then(TargetAsked::hop) > judgement.control_plane.newest;
    let has_run = match (risks::check_named(key), rules::named(key)) {
        (Some(check), _) => match check.needs {
            Needs::Nothing => true,
            Needs::Upgrade => upgrades,
            Needs::Drains => judgement.advice.drains() && !judgement.lacks_drain_check,
        },
        (None, Some(rule)) => match rule.about {
            About::Today => true,
            About::Target if rule.name.starts_with("rollback/") => {
                target.and_then(TargetAsked::rollback).is_some()
            }
            About::Target => upgrades,
            About::Rollout => upgrades && options.question.rollout.is_some(),
        },
        (None, None) => false,
    };
    has_run && judgement.expects != Expects::End && !judgement.not_assessed.iter().any(|gap| gap.required)
}

/// The nodes that it names, or those of its pool, in lower case.
fn nodes(waiver: &Waiver, inventory: &Inventory) -> BTreeSet<String> {
    let is_in_pool = selector::is_in_pool(inventory);
    let all = inventory.nodes.iter().map(|node| &node.name);
    let of_pool = all.filter(|name| waiver.pool.as_ref().is_some_and(|pool| is_in_pool(name, pool)));
    of_pool
        .chain(&waiver.nodes)
        .map(|name| name.to_ascii_lowercase())
        .collect()
}
