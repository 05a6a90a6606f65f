//! The stage that finds the risks. Two kinds of risk are found before the advice, which needs them; the others need the
//! advice.

use std::cell::OnceCell;

use super::options::Options;
use super::plans::Plans;
use super::progress::UpgradeProgress;
use crate::advice::Advice;
use crate::inventory::Inventory;
use crate::inventory::runs::ClusterHealth;
use crate::plan::refusal::Refusal;
use crate::platforms::{PlatformSpec, UserPodPlacement};
use crate::policy::assessment::Assessment;
use crate::policy::target::{TargetAsked, TargetKind};
use crate::policy::waivers::Accepted;
use crate::report::{Evidence, ExpectedProgress};
use crate::risks::{self, Risk, RiskCheck, RiskContext, UnplannedUpgrade};

/// The inputs of the stages that make the advice and find the risks, besides the plans.
pub(super) struct AdviceAndRiskInputs<'a> {
    pub(super) inventory: &'a Inventory,
    pub(super) options: &'a Options,
    pub(super) assessment: &'a Assessment,
    pub(super) progress: &'a UpgradeProgress,
    pub(super) refusals: &'a [Refusal],
    /// Whether a version that the verdict needs could not be read, even if `--assume` supplies it.
    pub(super) is_incomplete: bool,
}

impl AdviceAndRiskInputs<'_> {
    /// The risks that make a step's usual upgrade command fail, so that the runbook shows their remedy in its place.
    pub(super) fn risks_that_make_upgrade_commands_fail(&self, plans: &Plans) -> Vec<Risk> {
        let (mut found, _) =
            self.risks_and_waiver_results_of_checks(&risks::BEFORE_ADVICE, plans, &Advice::default());
        found.retain(Risk::replaces_commands);
        found
    }

    /// The nodes without a kube-proxy, to warn of before the upgrade. This run reports no risk for them, but a later
    /// `--verify` will fail on them.
    pub(super) fn nodes_to_warn_of_missing_kube_proxy(&self, plans: &Plans) -> Vec<String> {
        let is_ahead = !self.is_verify_run() && !self.nodes_missing_kube_proxy().is_empty();
        let Some(check) = risks::risk_check_with_key("node/kube-proxy").filter(|_| is_ahead) else {
            return Vec::new();
        };
        let found = self
            .risks_and_waiver_results_of_checks(&[check], plans, &Advice::default())
            .0
            .into_iter();
        found
            .filter(Risk::counts_only_with_verify_flag)
            .flat_map(|it| it.open_nodes)
            .collect()
    }

    /// All risks, and the result of every waiver.
    pub(super) fn risks_and_waiver_results(
        &self,
        plans: &Plans,
        advice: &Advice,
    ) -> (Vec<Risk>, Vec<Accepted>) {
        let (mut found, waivers) = self.risks_and_waiver_results_of_checks(&risks::CHECKS, plans, advice);
        // Risks that count only for `--verify` are removed after the waivers were applied, so that one waiver file serves
        // a pipeline both before and after the upgrade.
        found.retain(|risk| self.is_verify_run() || !risk.counts_only_with_verify_flag());
        (found, waivers)
    }

    fn is_verify_run(&self) -> bool {
        self.options.expected_progress() == ExpectedProgress::AtTarget
    }

    fn nodes_missing_kube_proxy(&self) -> &[String] {
        let missing = self.assessment.findings.iter().find_map(|it| match &it.evidence {
            Evidence::WithoutKubeProxy(missing) => Some(&missing.nodes[..]),
            _ => None,
        });
        missing.unwrap_or_default()
    }

    /// Runs these checks. Returns their risks, and the result of every waiver after it was compared with those risks.
    fn risks_and_waiver_results_of_checks(
        &self,
        checks: &[&RiskCheck],
        plans: &Plans,
        advice: &Advice,
    ) -> (Vec<Risk>, Vec<Accepted>) {
        let (inventory, options, target) = (self.inventory, self.options, self.assessment.target.as_ref());
        let unplanned = match target.map(|target| target.kind) {
            _ if plans.plan.is_some() => None,
            Some(TargetKind::Hop(target) | TargetKind::Nodes(target)) if options.question.finish_nodes => {
                Some(UnplannedUpgrade::All(target))
            }
            Some(TargetKind::Hop(target)) => Some(UnplannedUpgrade::First(
                plans.path.last().map_or(&[], |hop| &hop.move_first),
                target,
            )),
            _ => None,
        };
        let rest = self.progress.rest.as_ref();
        let context = RiskContext {
            inventory,
            exclude: &options.exclude,
            steps: plans.plan_including_patch_steps().map_or(&[], |plan| &plan.steps),
            finishes_nodes: plans
                .plan_including_patch_steps()
                .is_some_and(|plan| plan.finish_nodes),
            advice,
            target: target.and_then(TargetAsked::hop),
            patch: rest
                .filter(|rest| !rest.is_rollback)
                .map(|rest| rest.goal.release)
                .filter(|it| it.has_patch()),
            unplanned,
            platform: PlatformSpec::that_upgrades_control_plane(inventory),
            pod_hosts: UserPodPlacement::of(inventory, PlatformSpec::that_upgrades_control_plane(inventory)),
            runs: ClusterHealth::of(inventory),
            rest,
            is_done: self.progress.outcome.has_nothing_left(),
            verifies: self.is_verify_run(),
            without_kube_proxy: self.nodes_missing_kube_proxy(),
            moves: OnceCell::new(),
        };
        let mut found = risks::find_risks(checks, &context);
        let today = options.question.waivers.today;
        let waivers =
            risks::apply_waivers(&mut found, &self.assessment.accepted, today, options.fail_on_risk);
        (found, waivers)
    }
}
