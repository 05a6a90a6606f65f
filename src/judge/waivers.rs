//! Adds to each waiver what only the whole judgement shows: whether its check ran, and what an expired one was for.

use std::collections::BTreeSet;

use super::risks::Known;
use crate::inventory::{Inventory, selector};
use crate::policy::rules::{self, About};
use crate::policy::target::TargetAsked;
use crate::policy::waivers::{Accepted, Waiver, WaiverState};
use crate::report::Expects;
use crate::risks::{self, Needs};

impl Known<'_> {
    pub(super) fn waivers(&self, mut waivers: Vec<Accepted>, has_checked_drains: bool) -> Vec<Accepted> {
        for accepted in &mut waivers {
            accepted.is_checked = is_checked(&accepted.waiver.key, self, has_checked_drains);
            if accepted.state == WaiverState::Expired {
                accepted.former_nodes = nodes(&accepted.waiver, self.inventory);
            }
        }
        waivers
    }
}

/// One file serves all gates of a pipeline, so a waiver that this question has no use for may be needed by the next.
fn is_checked(key: &str, known: &Known<'_>, has_checked_drains: bool) -> bool {
    let (assessment, options) = (known.assessment, known.options);
    let target = assessment.target.as_ref();
    let upgrades = target.and_then(TargetAsked::hop) > assessment.apiservers.map(|it| it.hi);
    let has_run = match (risks::check_named(key), rules::named(key)) {
        (Some(check), _) => match check.needs {
            Needs::Nothing => true,
            Needs::Upgrade => upgrades,
            Needs::Drains => has_checked_drains,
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
    has_run && options.expects() != Expects::End && !assessment.gaps.iter().any(|gap| gap.required)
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
