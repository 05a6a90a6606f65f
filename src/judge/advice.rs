//! The stage that says how to carry out the plans.

use super::plans::Plans;
use super::risks::AdviceAndRiskInputs;
use crate::advice::{self, Access, Advice, Request};
use crate::plan::steps::{Direction, Plan};
use crate::policy::skew_policy::Policy;
use crate::report::{Mode, Source};
use crate::run_flags::RunFlags;

impl AdviceAndRiskInputs<'_> {
    /// The commands and warnings for each step of the plans. Empty if there is no goal.
    pub(super) fn advice(
        &self,
        plans: &Plans,
        policy: &Policy,
        source: &Source,
        cluster_entry: Option<String>,
    ) -> Advice {
        let (Some(rest), options) = (&self.progress.rest, self.options) else {
            return Advice::default();
        };
        let request = Request {
            rest,
            planned: plans.plan.as_ref().map_or(0, |plan| plan.steps.len()),
            lacks_data: self.is_incomplete && !options.question.allow_incomplete,
            without_kube_proxy: self.nodes_to_warn_of_missing_kube_proxy(plans),
        };
        let finish_nodes = options.plan.finish_nodes_to_repeat(rest, self.inventory);
        let mut access = source.access(options.flags_to_repeat(source.mode == Mode::Live, finish_nodes));
        access.cluster_entry = cluster_entry;
        let stopping = self.risks_replacing_commands(plans);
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
        let plan = (plans.plan_with_patch().unwrap_or(&no_steps), &request);
        advice::advise(self.inventory, &ending_images, policy, plan, &access)
    }
}

impl Source {
    /// How commands reach this cluster. `question_flags` has the flags that are not about the connection.
    pub(crate) fn access(&self, question_flags: RunFlags) -> Access {
        let context = self.context.clone().filter(|_| self.mode == Mode::Live);
        Access::new(question_flags, &self.connection, context)
    }
}
