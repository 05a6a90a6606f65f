//! The stage that finds the risks. Two kinds of risk are found before the advice, which needs them; the others need the
//! advice.

use std::cell::OnceCell;

use super::options::Options;
use super::plans::Plans;
use super::progress::Progress;
use crate::advice::Advice;
use crate::inventory::Inventory;
use crate::inventory::runs::RunningState;
use crate::platforms::{PodHosts, Spec};
use crate::policy::assessment::Assessment;
use crate::policy::target::{TargetAsked, TargetKind};
use crate::policy::waivers::Accepted;
use crate::report::{Evidence, Expects};
use crate::risks::{self, Check, Context, Risk, Unplanned};

/// The inputs of the stages that make the advice and find the risks, besides the plans.
pub(super) struct AdviceAndRiskInputs<'a> {
    pub(super) inventory: &'a Inventory,
    pub(super) options: &'a Options,
    pub(super) assessment: &'a Assessment,
    pub(super) progress: &'a Progress,
    /// Whether required data is missing, also if `--assume` fills it in.
    pub(super) is_incomplete: bool,
}

impl AdviceAndRiskInputs<'_> {
    /// The risks whose remedy takes the place of a command.
    pub(super) fn risks_replacing_commands(&self, plans: &Plans) -> Vec<Risk> {
        let (mut found, _) = self.run_checks(&risks::BEFORE_ADVICE, plans, &Advice::default());
        found.retain(Risk::replaces_commands);
        found
    }

    /// The nodes whose lack of a kube-proxy is no risk yet, and will fail `--verify`.
    pub(super) fn nodes_to_warn_of_missing_kube_proxy(&self, plans: &Plans) -> Vec<String> {
        let is_ahead = !self.is_verify_run() && !self.missing_kube_proxies().is_empty();
        let Some(check) = risks::check_named("node/kube-proxy").filter(|_| is_ahead) else {
            return Vec::new();
        };
        let found = self.run_checks(&[check], plans, &Advice::default()).0.into_iter();
        found
            .filter(Risk::is_only_for_verify)
            .flat_map(|it| it.open_nodes)
            .collect()
    }

    /// All risks, and the result of every waiver.
    pub(super) fn risks(&self, plans: &Plans, advice: &Advice) -> (Vec<Risk>, Vec<Accepted>) {
        let (mut found, waivers) = self.run_checks(&risks::CHECKS, plans, advice);
        // Risks that count only for `--verify` are removed after the waivers were applied, so that one waiver file serves
        // a pipeline both before and after the upgrade.
        found.retain(|risk| self.is_verify_run() || !risk.is_only_for_verify());
        (found, waivers)
    }

    fn is_verify_run(&self) -> bool {
        self.options.expected_progress() == Expects::End
    }

    fn missing_kube_proxies(&self) -> &[String] {
        let missing = self.assessment.findings.iter().find_map(|it| match &it.evidence {
            Evidence::WithoutKubeProxy(missing) => Some(&missing.nodes[..]),
            _ => None,
        });
        missing.unwrap_or_default()
    }

    /// Runs these checks. Returns their risks, and the result of every waiver after it was compared with those risks.
    fn run_checks(&self, checks: &[&Check], plans: &Plans, advice: &Advice) -> (Vec<Risk>, Vec<Accepted>) {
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
            steps: plans.plan_with_patch().map_or(&[], |plan| &plan.steps),
            advice,
            target: target.and_then(TargetAsked::hop),
            patch: rest
                .filter(|rest| !rest.is_rollback)
                .map(|rest| rest.goal.release)
                .filter(|it| it.has_patch()),
            unplanned,
            platform: Spec::of(inventory),
            pod_hosts: PodHosts::of(inventory, Spec::of(inventory)),
            runs: RunningState::of(inventory),
            rest,
            is_done: self.progress.outcome.has_nothing_left(),
            verifies: self.is_verify_run(),
            without_kube_proxy: self.missing_kube_proxies(),
            moves: OnceCell::new(),
        };
        let mut found = risks::find_risks(checks, &context);
        let today = options.question.waivers.today;
        let waivers = risks::apply_waivers(&mut found, &self.assessment.accepted, today, |risk| {
            options.fails_on(risk)
        });
        (found, waivers)
    }
}
