//! Which risks stop the next control plane upgrade, and for which nodes. Each risk declares its [`PreflightStop`].

use crate::report::{Evidence, Judgement, TargetAsked};
use crate::risks::{PreflightStop, Risk};

impl Judgement {
    pub(super) fn find_risks_that_stop_next_upgrade(&self) -> Vec<Risk> {
        let upgrades = self.upgrades_of_next_command();
        // Without a plan, no risk has a step, so each may concern the upgrade.
        let is_unplanned = self.plan.is_none() && self.target.as_ref().and_then(TargetAsked::hop).is_some();
        let stopping_part = |risk: &Risk| match risk.preflight_stop {
            PreflightStop::Always => risk.open_part(None),
            PreflightStop::Never => None,
            _ if self.control_plane.is_upgrade_under_way() => None,
            PreflightStop::AnyUpgrade => risk.open_part(None),
            PreflightStop::OwnUpgrade(_) => risk.open_part((!is_unplanned).then_some(&upgrades)),
        };
        self.risks.iter().filter_map(stopping_part).collect()
    }

    /// The numbers of the control plane upgrades that the next command makes: the first, or all of them if a waiver accepts
    /// that minors are skipped.
    fn upgrades_of_next_command(&self) -> Vec<usize> {
        let mut findings = self.findings.iter();
        let may_skip = findings
            .any(|it| matches!(it.evidence, Evidence::Path(_)) && self.is_fully_covered_by_waivers(it));
        let steps = self
            .plan_including_patch_steps()
            .into_iter()
            .flat_map(|it| &it.steps);
        let upgrades = steps.filter(|it| it.kind.moves_apiservers()).map(|it| it.number);
        upgrades.take(if may_skip { usize::MAX } else { 1 }).collect()
    }

    /// The part of this risk that stops the next upgrade.
    pub(crate) fn stopping_part_of(&self, risk: &Risk) -> Option<&Risk> {
        (self.preflight.stopping_risks.iter()).find(|it| it.place == risk.place)
    }

    /// Whether a preflight check of the runbook will stop for this risk, which stands in the step with that number.
    pub(crate) fn stops_check_in_runbook(&self, risk: &Risk, step: Option<usize>) -> bool {
        match risk.preflight_stop {
            PreflightStop::Always | PreflightStop::AnyUpgrade => {
                self.advice.has_preflight_check && !risk.is_accepted()
            }
            PreflightStop::OwnUpgrade(_) => step.is_some_and(|step| {
                self.advice.step(step).is_some_and(|it| it.has_preflight_check)
                    && risk.open_part(Some(&[step])).is_some()
            }),
            PreflightStop::Never => false,
        }
    }
}
