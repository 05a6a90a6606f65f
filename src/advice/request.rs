//! What the user asked for, as far as the advice needs it besides the plan.

use crate::hints::TypedChoices;
use crate::plan::refusal::Refusal;
use crate::plan::rest::TargetProgress;
use crate::plan::steps::{Plan, StepKind};
use crate::run_flags::RunFlags;

pub(crate) struct RunbookRequest<'a> {
    pub(crate) rest: &'a TargetProgress,
    /// How many steps of the plan change a minor version. The steps after them change only the patch.
    pub(crate) planned: usize,
    /// Whether all nodes follow each control plane upgrade.
    pub(crate) is_lockstep: bool,
    /// The flags with which the preflight check selects this plan.
    pub(crate) flags_of_plan: RunFlags,
    pub(crate) choices: &'a TypedChoices,
    /// Whether the preflight check would stop because required data was not read.
    pub(crate) lacks_data: bool,
    pub(crate) refusals: &'a [Refusal],
    /// The nodes that lack a kube-proxy, and so fail the closing check.
    pub(crate) without_kube_proxy: Vec<String>,
}

impl RunbookRequest<'_> {
    /// Whether the plan only installs the patch of `--target`, which the control plane needs first. Whatever runs an older
    /// minor then gets its steps in the next runbook.
    pub(super) fn needs_another_runbook_after(&self, plan: &Plan) -> bool {
        let (minors, patch) = plan.steps.split_at(self.planned);
        minors.last().is_none_or(|it| it.kind == StepKind::Emulation)
            && !patch.is_empty()
            && self.rest.has_minor_version_change_left()
            && !self.rest.is_control_plane_ready_for_nodes()
    }
}
