//! GO means that the control plane upgrade is the next step of the plan. This finds the earlier steps that stop it.

use crate::plan::steps::{Reason, Step, StepKind};
use crate::report::{FindingRow, Judgement, Severity};

impl Judgement {
    /// The steps of the plan before its first control plane upgrade, and that upgrade. `None` if the plan has none.
    pub(crate) fn steps_before_first_upgrade(&self) -> Option<(&[Step], &Step)> {
        let steps = &self.plan_including_patch_steps()?.steps;
        let first = steps.iter().position(|step| step.kind.moves_apiservers())?;
        Some((&steps[..first], &steps[first]))
    }

    /// The nodes that the plan upgrades before its first control plane upgrade.
    pub(crate) fn nodes_that_plan_begins_with(&self) -> foldhash::HashSet<&String> {
        let earlier = self.steps_before_first_upgrade().map_or(&[][..], |it| it.0);
        let of_nodes = earlier.iter().filter(|it| it.kind == StepKind::Kubelets);
        of_nodes.flat_map(|it| &it.nodes).collect()
    }

    /// The first step before the control plane upgrade for which `--preflight` stops.
    pub(in crate::report) fn step_that_stops_preflight(&self) -> Option<&Step> {
        let (earlier, upgrade) = self
            .steps_before_first_upgrade()
            .filter(|_| self.preflight.is_asked)?;
        earlier
            .iter()
            .find(|step| self.must_come_first(step, earlier, upgrade))
    }

    /// All steps that must be done before the check says GO: those that stop it by themselves or resolve a finding that does,
    /// and those that make way for such a step.
    pub(super) fn earlier_steps_that_stop(&self) -> Vec<&Step> {
        let Some((earlier, upgrade)) = self.steps_before_first_upgrade() else {
            return Vec::new();
        };
        let mut stopping: Vec<&Step> = Vec::new();
        for step in earlier.iter().rev() {
            if self.findings_resolved_by(step).any(|it| it.fails_gate)
                || self.must_come_first(step, earlier, upgrade)
                || (stopping.iter()).any(|later| step.reason == Reason::MakesWay { step: later.number })
            {
                stopping.insert(0, step);
            }
        }
        stopping
    }

    /// Whether `step`, one of the `earlier` steps before `upgrade`, stops it. A blocker stops the upgrade by itself unless a
    /// waiver accepts it, so its step does so only for the other nodes that lockstep moves.
    fn must_come_first(&self, step: &Step, earlier: &[Step], upgrade: &Step) -> bool {
        let (blockers, warnings): (Vec<&FindingRow>, Vec<_>) =
            (self.findings_resolved_by(step)).partition(|it| it.severity == Severity::Blocker);
        let is_needed = matches!(step.reason, Reason::BeforeHop { hop, .. } if hop == upgrade.to);
        if self.control_plane.is_upgrade_under_way() {
            return is_needed && blockers.is_empty();
        }
        let moves_others = || {
            self.plan_facts.lockstep
                && step.kind == StepKind::Kubelets
                && !self.nodes_without_excuse(step).is_empty()
        };
        match step.reason {
            _ if !blockers.is_empty() => !blockers.iter().any(|it| it.fails_gate) && moves_others(),
            _ if is_needed => true,
            _ if !warnings.is_empty() && warnings.iter().all(|it| self.is_fully_covered_by_waivers(it)) => {
                moves_others()
            }
            // It shares the fate of the step that needs it.
            Reason::MakesWay { step: later } if warnings.is_empty() && later <= earlier.len() => {
                moves_others()
            }
            _ => step.nodes.is_empty() || !self.nodes_without_excuse(step).is_empty() || !warnings.is_empty(),
        }
    }

    fn findings_resolved_by(&self, step: &Step) -> impl Iterator<Item = &FindingRow> {
        (self.findings.iter()).filter(|it| it.severity > Severity::Info && it.steps.contains(&step.number))
    }

    /// The nodes of a step that may not stay as they are. The others have a waiver for a finding that the step resolves, or
    /// are leaving the cluster.
    pub(crate) fn nodes_without_excuse<'a>(&self, step: &'a Step) -> Vec<&'a String> {
        let findings = self.findings_resolved_by(step);
        let accepted =
            findings.flat_map(|own| own.nodes.iter().filter(|node| self.is_accepted_on(own, node)));
        let excused: foldhash::HashSet<&String> = accepted.chain(&self.leaving).collect();
        step.nodes.iter().filter(|node| !excused.contains(node)).collect()
    }
}
