//! The stage that makes the plan, the steps of a patch and the path.

use super::mending::ResolvingSteps;
use crate::advice::Advice;
use crate::inventory::Inventory;
use crate::plan::facts::PlanFacts;
use crate::plan::rest::Rest;
use crate::plan::steps::{NoPlan, Plan, Planned};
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
    /// Makes the plans and the path. Also returns the assessment, which gains a finding if the plan stops before the
    /// target.
    pub(super) fn of(
        rest: Option<&Rest>,
        inventory: &Inventory,
        policy: &Policy,
        question: &Question,
        mut assessment: Assessment,
        flags: PlanOptions,
    ) -> (Self, Assessment) {
        let planned = rest.and_then(|rest| plan::plan_if_needed(rest, inventory, policy, &assessment, flags));
        let (plan, no_plan, facts) = match planned {
            Some((Planned::Plan(plan), facts)) => (Some(*plan), None, facts),
            Some((Planned::None(why), facts)) => (None, Some(why), facts),
            None => (None, None, PlanFacts::default()),
        };
        let mut patched =
            rest.and_then(|rest| plan::patch::plan_with_patch_steps(plan.as_ref(), rest, inventory));
        if let Some(patched) = patched.as_mut().filter(|_| plan.is_none()) {
            let out = OutToday::of(&assessment.findings).nodes;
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
        let mending = ResolvingSteps::new(plan.as_ref().map_or(&[], |it| &it.steps), inventory, policy);
        let mending = assessment
            .findings
            .iter()
            .map(|it| mending.steps_resolving(&it.evidence));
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
    pub(super) fn plan_with_patch(&self) -> Option<&Plan> {
        self.patched.as_ref().or(self.plan.as_ref())
    }

    /// Adds to each step the commands of its advice, and whether it drains nodes.
    pub(super) fn with_advice(mut self, advice: &Advice) -> Self {
        for plan in self.plan.iter_mut().chain(&mut self.patched) {
            advice.apply_to(plan);
        }
        self
    }
}
