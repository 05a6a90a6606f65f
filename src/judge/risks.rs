//! The stage that finds the risks. The advice asks for two kinds of them ahead, and the others need the advice.

use std::cell::OnceCell;

use super::options::Options;
use super::plans::Plans;
use super::progress::Progress;
use crate::advice::Advice;
use crate::inventory::Inventory;
use crate::inventory::runs::Runs;
use crate::platforms::{Spec, Takers};
use crate::policy::assessment::Assessment;
use crate::policy::target::{TargetAsked, TargetKind};
use crate::policy::waivers::Accepted;
use crate::report::{Evidence, Expects};
use crate::risks::{self, Check, Context, Risk, Unplanned};

/// What the advice and the risks read, besides the plans.
pub(super) struct Known<'a> {
    pub(super) inventory: &'a Inventory,
    pub(super) options: &'a Options,
    pub(super) assessment: &'a Assessment,
    pub(super) progress: &'a Progress,
    /// Whether required data is missing, also if `--assume` fills it in.
    pub(super) is_incomplete: bool,
}

impl Known<'_> {
    /// The risks whose remedy takes the place of a command.
    pub(super) fn replacing_commands(&self, plans: &Plans) -> Vec<Risk> {
        let (mut found, _) = self.find(&risks::BEFORE_ADVICE, plans, &Advice::default());
        found.retain(Risk::replaces_commands);
        found
    }

    /// The nodes whose lack of a kube-proxy is no risk yet, and will fail `--verify`.
    pub(super) fn without_kube_proxy(&self, plans: &Plans) -> Vec<String> {
        let is_ahead = !self.verifies() && !self.missing_kube_proxies().is_empty();
        let Some(check) = risks::check_named("node/kube-proxy").filter(|_| is_ahead) else {
            return Vec::new();
        };
        let found = self.find(&[check], plans, &Advice::default()).0.into_iter();
        found
            .filter(Risk::is_only_for_verify)
            .flat_map(|it| it.open_nodes)
            .collect()
    }

    /// The risks, and all waivers.
    pub(super) fn risks(&self, plans: &Plans, advice: &Advice) -> (Vec<Risk>, Vec<Accepted>) {
        let (mut found, waivers) = self.find(&risks::CHECKS, plans, advice);
        // The waivers have seen these, so that the one file serves a pipeline before and after the upgrade.
        found.retain(|risk| self.verifies() || !risk.is_only_for_verify());
        (found, waivers)
    }

    fn verifies(&self) -> bool {
        self.options.expects() == Expects::End
    }

    fn missing_kube_proxies(&self) -> &[String] {
        let missing = self.assessment.findings.iter().find_map(|it| match &it.evidence {
            Evidence::WithoutKubeProxy(missing) => Some(&missing.nodes[..]),
            _ => None,
        });
        missing.unwrap_or_default()
    }

    /// The risks of these checks, and the waivers as those risks settle them.
    fn find(&self, checks: &[&Check], plans: &Plans, advice: &Advice) -> (Vec<Risk>, Vec<Accepted>) {
        let (inventory, options, target) = (self.inventory, self.options, self.assessment.target.as_ref());
        let unplanned = match target.map(|target| target.kind) {
            _ if plans.plan.is_some() => None,
            Some(TargetKind::Hop(target) | TargetKind::Nodes(target)) if options.question.finish_nodes => {
                Some(Unplanned::All(target))
            }
            Some(TargetKind::Hop(target)) => Some(Unplanned::First(
                plans.path.last().map_or(&[], |hop| &hop.move_first),
                target,
            )),
            _ => None,
        };
        let rest = self.progress.rest.as_ref();
        let context = Context {
            inventory,
            exclude: &options.exclude,
            steps: plans.whole().map_or(&[], |plan| &plan.steps),
            advice,
            target: target.and_then(TargetAsked::hop),
            patch: rest
                .filter(|rest| !rest.is_rollback)
                .map(|rest| rest.goal.release)
                .filter(|it| it.has_patch()),
            unplanned,
            platform: Spec::of(inventory),
            takers: Takers::of(inventory, Spec::of(inventory)),
            runs: Runs::of(inventory),
            rest,
            is_done: self.progress.outcome.has_nothing_left(),
            verifies: self.verifies(),
            without_kube_proxy: self.missing_kube_proxies(),
            moves: OnceCell::new(),
        };
        let mut found = risks::find(checks, &context);
        let today = options.question.waivers.today;
        let waivers = risks::accept(&mut found, &self.assessment.accepted, today, |risk| {
            options.fails_on(risk)
        });
        (found, waivers)
    }
}
