//! Which risks stop the next control plane upgrade. Each risk declares its [`PreflightStop`].

use crate::advice::StepAdvice;
use crate::report::{Judgement, TargetAsked};
use crate::risks::{PreflightStop, Risk};

impl Judgement {
    pub(super) fn find_risks_that_stop_next_upgrade(&self) -> Vec<Risk> {
        let next = self.steps_before_first_upgrade().map(|(_, it)| it.number);
        // Without a plan, no risk has a step, so each may concern the upgrade.
        let is_unplanned = self.plan.is_none() && self.target.as_ref().and_then(TargetAsked::hop).is_some();
        let stops = |risk: &&Risk| match risk.preflight_stop {
            PreflightStop::Always => true,
            PreflightStop::Never => false,
            _ if self.control_plane.is_upgrade_under_way() => false,
            PreflightStop::AnyUpgrade => true,
            PreflightStop::OwnUpgrade => next.map_or(is_unplanned, |step| risk.steps().contains(&step)),
        };
        self.risks.iter().filter(stops).cloned().collect()
    }

    /// Whether this risk stops the next upgrade, unless a waiver accepts it.
    pub(crate) fn stops_next_upgrade(&self, risk: &Risk) -> bool {
        (self.preflight.stopping_risks.iter()).any(|it| it.place == risk.place)
    }

    /// Whether a preflight check of the runbook will stop for this risk, which stands in `step`.
    pub(crate) fn stops_check_in_runbook(&self, risk: &Risk, step: Option<&StepAdvice>) -> bool {
        !risk.is_accepted()
            && match risk.preflight_stop {
                PreflightStop::Always | PreflightStop::AnyUpgrade => self.advice.has_preflight_check,
                PreflightStop::OwnUpgrade => step.is_some_and(|it| it.has_preflight_check),
                PreflightStop::Never => false,
            }
    }
}
