//! The stage that says how to carry out the plans.

use super::plans::Plans;
use super::risks::AdviceAndRiskInputs;
use crate::advice::{self, Advice, ClusterAccess, RunbookRequest};
use crate::plan::PlanOptions;
use crate::plan::steps::{Direction, Plan};
use crate::policy::skew_policy::Policy;
use crate::report::{Mode, Source};
use crate::run_flags::RunFlags;

impl AdviceAndRiskInputs<'_> {
    /// The commands and warnings for each step of the plans. Empty if there is no version to upgrade or roll back to.
    pub(super) fn advice_for_steps(
        &self,
        plans: &Plans,
        policy: &Policy,
        source: &Source,
        kubeconfig_cluster_name: Option<String>,
    ) -> Advice {
        let (Some(rest), options) = (&self.progress.rest, self.options) else {
            return Advice::default();
        };
        let plan_options = PlanOptions {
            rollout: options.question.rollout.clone(),
            ..options.plan.clone()
        };
        let request = RunbookRequest {
            rest,
            planned: plans.plan.as_ref().map_or(0, |plan| plan.steps.len()),
            is_lockstep: plans.facts.lockstep,
            flags_of_plan: plan_options.without_rollout(self.inventory).as_flags(),
            choices: &options.choices,
            lacks_data: self.is_incomplete && !options.question.allow_incomplete,
            refusals: self.refusals,
            without_kube_proxy: self.nodes_to_warn_of_missing_kube_proxy(plans),
        };
        let mut access =
            source.access_for_generated_commands(options.flags_to_repeat_this_run(source.mode == Mode::Live));
        access.cluster_entry = kubeconfig_cluster_name;
        let stopping = self.risks_that_make_upgrade_commands_fail(plans);
        let ending_images: Vec<_> = stopping
            .iter()
            .map(|risk| (risk.steps(), &risk.open_nodes[..]))
            .collect();
        let no_steps = Plan {
            direction: if rest.is_rollback {
                Direction::Down
            } else {
                Direction::Up
            },
            ..Plan::default()
        };
        let plan = (plans.plan_including_patch_steps().unwrap_or(&no_steps), &request);
        advice::build_runbook_advice(self.inventory, &ending_images, policy, plan, &access)
    }
}

impl Source {
    /// The context and flags with which generated commands reach this cluster. `non_connection_flags` are the other flags
    /// of this run that those commands repeat.
    pub(crate) fn access_for_generated_commands(&self, non_connection_flags: RunFlags) -> ClusterAccess {
        let context = self.context.clone().filter(|_| self.mode == Mode::Live);
        ClusterAccess::new(non_connection_flags, &self.connection, context)
    }
}
