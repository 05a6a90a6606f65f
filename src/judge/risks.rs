//! Adds the stage after the plan to a judgement: the risks, and what was not checked.

use std::cell::OnceCell;

use super::options::Options;

use crate::inventory::details::Details;
use crate::inventory::extras::Extras;

use crate::inventory::Inventory;
use crate::inventory::runs::Runs;
use crate::platforms::Spec;

use crate::policy::target::{TargetAsked, TargetKind};
use crate::report::{Expects, Judgement};
use crate::risks::{self, Context, Unplanned};

pub(super) fn add(
    judgement: &mut Judgement,
    (inventory, details, extras): (&Inventory, &Details, &Extras),
    options: &Options,
) {
    let report = &mut judgement.report;
    let steps = judgement
        .patched
        .as_ref()
        .or(report.plan.as_ref())
        .map_or(&[][..], |plan| &plan.steps);
    let unplanned = match report.target.as_ref().map(|target| target.kind) {
        _ if report.plan.is_some() => None,
        Some(TargetKind::Hop(target) | TargetKind::Nodes(target)) if options.question.finish_nodes => {
            Some(Unplanned::All(target))
        }
        Some(TargetKind::Hop(target)) => Some(Unplanned::First(
            report.path.last().map_or(&[], |hop| &hop.move_first),
            target,
        )),
        _ => None,
    };
    let rest = judgement.rest.as_ref();
    let mut found = risks::find(&Context {
        inventory,
        details,
        extras,
        exclude: &options.exclude,
        steps,
        target: report.target.as_ref().and_then(TargetAsked::hop),
        patch: rest
            .filter(|rest| !rest.is_rollback)
            .map(|rest| rest.goal.release)
            .filter(|it| it.has_patch()),
        unplanned,
        upgrader: Spec::of(inventory),
        runs: Runs::of(inventory, details),
        rest,
        is_done: judgement.outcome.has_nothing_left(),
        verifies: judgement.expects == Expects::End,
        moves: OnceCell::new(),
    });
    let today = options.question.waivers.today;
    risks::accept(
        &mut found,
        &mut report.accepted,
        today,
        inventory,
        options.fail_on_risk,
    );
    judgement.risks = found;

    let needs_drains = options.check_drains || steps.iter().any(|step| !step.nodes.is_empty());
    judgement.unchecked = risks::unchecked(inventory, extras, options.check_drains);
    judgement
        .unchecked
        .retain(|it| needs_drains || !it.is_about_drains());
    judgement.lacks_drain_check =
        risks::unchecked_drains(extras).next().is_some() && steps.iter().any(|step| step.drain);
}
