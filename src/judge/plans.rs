//! The stage that makes the plan, the steps of a patch and the path.

use super::mending::ResolvingStepFinder;
use crate::advice::Advice;
use crate::inventory::Inventory;
use crate::plan::facts::PlanFacts;
use crate::plan::rest::TargetProgress;
use crate::plan::steps::{NoPlan, Plan, PlanOutcome};
use crate::plan::{self, PlanOptions};
use crate::policy::assessment::Assessment;
use crate::policy::evidence::NoLegalPlan;
use crate::policy::question::Question;
use crate::policy::rules::Rule;
use crate::policy::skew_policy::Policy;
use crate::report::{OutToday, PathHop};

pub(super) struct Plans {
    pub(super) plan: Option<Plan>,
    pub(super) no_plan: Option<NoPlan>,
    pub(super) facts: PlanFacts,
    pub(super) patched: Option<Plan>,
    pub(super) path: Vec<PathHop>,
    /// For each finding, the numbers of the steps that resolve it.
    pub(super) mending: Vec<Vec<usize>>,
}

impl Plans {
    /// Makes the upgrade plan, its steps for a patch, and the path through the minors to the target. Also returns the
    /// assessment, which gains a finding if the plan stops before the target.
    pub(super) fn plan_and_add_finding_if_plan_stops(
        remaining_work: Option<&TargetProgress>,
        inventory: &Inventory,
        policy: &Policy,
        question: &Question,
        mut assessment: Assessment,
        flags: PlanOptions,
    ) -> (Self, Assessment) {
        let planned =
            remaining_work.and_then(|rest| plan::plan_if_needed(rest, inventory, policy, &assessment, flags));
        let (plan, no_plan, facts) = match planned {
            Some((PlanOutcome::Plan(plan), facts)) => (Some(*plan), None, facts),
            Some((PlanOutcome::None(why), facts)) => (None, Some(why), facts),
            None => (None, None, PlanFacts::default()),
        };
        let mut patched = remaining_work
            .and_then(|rest| plan::patch::plan_with_patch_release_steps(plan.as_ref(), rest, inventory));
        if let Some(patched) = patched.as_mut().filter(|_| plan.is_none()) {
            let out = OutToday::from_findings(&assessment.findings).nodes;
            patched.optional.retain(|node| out.binary_search(node).is_err());
        }
        let obstacle = plan.as_ref().and_then(|plan| plan.obstacle.as_ref());
        let path = plan::path::path(inventory, policy, question, &assessment, obstacle);
        if let Some(obstacle) = obstacle {
            let stop = NoLegalPlan {
                before: obstacle.hop,
                object: obstacle.object.clone(),
                rule: obstacle.rule.map(Rule::key),
            };
            assessment = assessment.without_a_plan(stop, question);
        }
        let mending = ResolvingStepFinder::new(plan.as_ref().map_or(&[], |it| &it.steps), inventory, policy);
        let mending = assessment
            .findings
            .iter()
            .map(|it| mending.step_numbers_resolving(&it.evidence));
        let plans = Self {
            mending: mending.collect(),
            plan,
            no_plan,
            facts,
            patched,
            path,
        };
        (plans, assessment)
    }

    /// The plan with all steps, including those that install a patch.
    pub(super) fn plan_including_patch_steps(&self) -> Option<&Plan> {
        self.patched.as_ref().or(self.plan.as_ref())
    }

    /// Adds to each step the commands of its advice, and whether it drains nodes.
    pub(super) fn with_commands_from_advice(mut self, advice: &Advice) -> Self {
        for plan in self.plan.iter_mut().chain(&mut self.patched) {
            advice.write_commands_into_plan(plan);
        }
        self
    }
}
