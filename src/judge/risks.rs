//! Adds the stage after the advice to a judgement: the risks, and what was not checked.

use std::cell::OnceCell;

use super::options::Options;
use crate::inventory::Inventory;
use crate::inventory::runs::Runs;
use crate::plan::steps::Step;
use crate::platforms::{Spec, Takers};
use crate::policy::target::{TargetAsked, TargetKind};
use crate::policy::waivers::Accepted;
use crate::report::{Evidence, Expects, Judgement};
use crate::risks::{self, Check, Context, Risk, Unplanned};

/// The risks whose remedy takes the place of a command. The advice needs them, and the other risks need the advice.
pub(super) fn replacing_commands(
    judgement: &Judgement,
    inventory: &Inventory,
    options: &Options,
) -> Vec<Risk> {
    let (mut found, _) = find(&risks::BEFORE_ADVICE, judgement, inventory, options);
    found.retain(Risk::replaces_commands);
    found
}

/// The nodes whose lack of a kube-proxy is no risk yet, and will fail `--verify`.
pub(super) fn without_kube_proxy(
    judgement: &Judgement,
    inventory: &Inventory,
    options: &Options,
) -> Vec<String> {
    let is_ahead = judgement.expects != Expects::End && !missing_kube_proxies(judgement).is_empty();
    let Some(check) = risks::check_named("node/kube-proxy").filter(|_| is_ahead) else {
        return Vec::new();
    };
    let found = find(&[check], judgement, inventory, options).0.into_iter();
    found
        .filter(Risk::is_only_for_verify)
        .flat_map(|it| it.open_nodes)
        .collect()
}

fn missing_kube_proxies(judgement: &Judgement) -> &[String] {
    let mut findings = judgement.findings.iter();
    let missing = findings.find(|it| matches!(it.evidence, Evidence::WithoutKubeProxy(_)));
    missing.map_or(&[], |it| &it.nodes)
}

pub(super) fn add(judgement: &mut Judgement, inventory: &Inventory, options: &Options) {
    (judgement.risks, judgement.report.accepted) = find(&risks::CHECKS, judgement, inventory, options);
    // The waivers have seen these, so that the one file serves a pipeline before and after the upgrade.
    let verifies = judgement.expects == Expects::End;
    judgement
        .risks
        .retain(|risk| verifies || !risk.is_only_for_verify());

    let drains = judgement.advice.drains();
    judgement.unchecked = risks::unchecked(inventory, options.check_drains);
    judgement
        .unchecked
        .retain(|it| options.check_drains || drains || !it.is_about_drains());
    judgement.lacks_drain_check = drains && risks::unchecked_drains(&inventory.extras).next().is_some();
    judgement.requires_drain_check =
        drains && options.check_drains && options.fail_on_risk && !options.question.allow_incomplete;
}

fn steps(judgement: &Judgement) -> &[Step] {
    let whole = judgement.patched.as_ref().or(judgement.report.plan.as_ref());
    whole.map_or(&[], |plan| &plan.steps)
}

/// The risks of these checks, and the waivers as those risks settle them.
fn find(
    checks: &[&Check],
    judgement: &Judgement,
    inventory: &Inventory,
    options: &Options,
) -> (Vec<Risk>, Vec<Accepted>) {
    let report = &judgement.report;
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
    let context = Context {
        inventory,
        exclude: &options.exclude,
        steps: steps(judgement),
        advice: &judgement.advice,
        target: report.target.as_ref().and_then(TargetAsked::hop),
        patch: rest
            .filter(|rest| !rest.is_rollback)
            .map(|rest| rest.goal.release)
            .filter(|it| it.has_patch()),
        unplanned,
        upgrader: Spec::of(inventory),
        takers: Takers::of(inventory, Spec::of(inventory)),
        runs: Runs::of(inventory),
        rest,
        is_done: judgement.outcome.has_nothing_left(),
        verifies: judgement.expects == Expects::End,
        without_kube_proxy: missing_kube_proxies(judgement),
        moves: OnceCell::new(),
    };
    let (mut found, mut waivers) = (risks::find(checks, &context), report.accepted.clone());
    let today = options.question.waivers.today;
    risks::accept(&mut found, &mut waivers, today, inventory, options.fail_on_risk);
    (found, waivers)
}
