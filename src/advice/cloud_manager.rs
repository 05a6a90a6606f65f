//! The checkboxes for a cloud-controller-manager. It is an add-on, which no command for the control plane is known to
//! upgrade, and whose vendor may have no release for a new minor yet.

use super::draft::TaskDraft;
use super::model::{StepAdvice, Subject};
use super::script::RunbookWriter;
use crate::inventory::component::Component;
use crate::inventory::{Instance, Inventory};
use crate::plan::steps::{Direction, Plan, Step};
use crate::platforms::{self, general};
use crate::policy::skew_policy::Policy;

const MANAGER: Component = Component::CloudControllerManager;

/// Adds a checkbox for the cloud-controller-manager to each step that takes the control plane to a newer minor than it runs.
pub(super) fn add_cloud_manager_upgrade_tasks(
    (inventory, policy): (&Inventory, &Policy),
    script: &mut RunbookWriter,
    plan: &Plan,
    advice: &mut [StepAdvice],
) {
    let own = inventory.instances.iter();
    let own = own.filter(|it| it.component == MANAGER && it.judged);
    let is_ours =
        plan.direction == Direction::Up && platforms::cloud_manager_chosen_by_platform(inventory).is_none();
    let Some(mut runs) = own.filter_map(Instance::effective).min().filter(|_| is_ours) else {
        return;
    };
    for (place, (step, advice)) in plan.steps.iter().zip(advice).enumerate() {
        if step.component == Some(MANAGER) {
            runs = step.to;
        }
        if !step.raises_apiserver_minor() || runs >= step.to {
            continue;
        }
        let oldest = policy.oldest_allowed_minor(MANAGER, step.to, None);
        let (template, awaited) = if plan.steps[place + 1..].iter().any(Step::raises_apiserver_minor) {
            (&general::CLOUD_MANAGER, step.to)
        } else if runs < oldest {
            (&general::CLOUD_MANAGER_OUT, oldest)
        } else {
            (&general::CLOUD_MANAGER_LAST, runs)
        };
        let mut draft = TaskDraft::new(template, Subject::Component(MANAGER.name()), step.to);
        draft.is_by_minor = true;
        draft
            .notes
            .extend(inventory.cloud_manager.instruction_if_pinned());
        draft.placeholders.push(("awaited", awaited.to_string()));
        draft.wait.add_condition(MANAGER.name(), awaited);
        advice.tasks.push(script.write_task_with_precautions(draft));
        runs = awaited;
    }
}
