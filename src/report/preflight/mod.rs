//! The answer of `--preflight`. This module alone decides what stops a control plane upgrade, and returns each cause as a
//! [`Stop`], with its nodes and its way on. `render` only puts them into words.
//!
//! Risks (`risks`), earlier steps (`steps`) and kubeadm's refusal are what the check adds to the ordinary gate, and `stops`
//! lists all causes. While an upgrade is under way it is safer to finish than to stop, so each of the three then lets more pass.

mod risks;
mod steps;
mod stops;

pub(crate) use stops::{Stop, StopCause, WayOn};

use jiff::civil::Date;

use super::judgement::Judgement;
use crate::inventory::version::Minor;
use crate::plan::refusal::Refusal;
use crate::risks::Risk;

/// What would stop the next control plane upgrade, besides the plan and the causes of the ordinary gate.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Preflight {
    /// Whether `--preflight` was given with the target of an upgrade.
    pub(crate) is_asked: bool,
    /// The risks that stop the upgrade, each with only the nodes for which it does.
    pub(crate) stopping_risks: Vec<Risk>,
    /// kubeadm's refusal, without the nodes of an earlier step that stops the check anyway.
    pub(crate) refusal: Option<Refusal>,
    /// The target whose plan upgrades the old kubelets for which kubeadm refuses a patch. The patch's own plan leaves them out.
    pub(crate) target_for_refused: Option<Minor>,
    /// The refusal that waivers accept, so that `kubeadm upgrade apply` needs `--force`.
    pub(crate) forced: Option<Refusal>,
    /// The last day of the waivers that STOP prints: a week from today. It is set only if STOP prints one, so that other
    /// judgements do not change with the day.
    pub(crate) waiver_date: Date,
}

/// The answer of `--preflight`: whether the upgrade may start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PreflightAnswer {
    Go,
    Stop,
}

impl PreflightAnswer {
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Go => "GO",
            Self::Stop => "STOP",
        }
    }
}

impl Judgement {
    /// Finds what would stop the next upgrade. With `is_asked`, that fails the gate.
    pub(crate) fn with_preflight_decided(
        mut self,
        refusals: &[Refusal],
        is_asked: bool,
        today: Date,
    ) -> Self {
        let upgrade = self.steps_before_first_upgrade().map(|it| it.1.number);
        let whole = refusals.iter().find(|it| Some(it.step) == upgrade);
        let refusal = whole.and_then(|it| self.open_part_of_refusal(it));
        self.preflight = Preflight {
            is_asked,
            stopping_risks: self.find_risks_that_stop_next_upgrade(),
            target_for_refused: refusal
                .as_ref()
                .and_then(|it| self.target_that_plans_kubelets_of(it)),
            refusal,
            forced: whole.and_then(|it| it.only(|node| node.is_forced)),
            ..Preflight::default()
        };
        for own in self.preflight.stopping_risks.iter().filter(|_| is_asked) {
            self.risks[own.place].fails_gate = true;
        }
        if (self.stops().iter()).any(|it| matches!(it.way_on, Some(WayOn::PrintedWaiver(_)))) {
            self.preflight.waiver_date = today.saturating_add(jiff::Span::new().weeks(1));
        }
        self
    }

    fn open_part_of_refusal(&self, whole: &Refusal) -> Option<Refusal> {
        let open = whole.only(|it| !it.is_forced && !self.control_plane.is_upgrade_under_way())?;
        let steps = self.earlier_steps_that_stop().into_iter();
        let mending = steps.filter(|it| it.moves_kubelets() && it.to >= open.oldest_accepted);
        let mended = foldhash::HashSet::from_iter(mending.flat_map(|it| self.nodes_without_excuse(it)));
        open.only(|it| !mended.contains(&it.name))
    }

    fn target_that_plans_kubelets_of(&self, refusal: &Refusal) -> Option<Minor> {
        let is_planned = (refusal.nodes.iter()).any(|it| it.is_judged && !it.is_unparsable);
        (self.advice.postponed > 0 && is_planned).then_some(self.rest.as_ref()?.goal.minor())
    }

    /// The answer of `--preflight`, which is the result of the gate; `None` if that was not asked.
    pub(crate) fn preflight_answer(&self) -> Option<PreflightAnswer> {
        let answer = if self.gate.passed {
            PreflightAnswer::Go
        } else {
            PreflightAnswer::Stop
        };
        self.preflight.is_asked.then_some(answer)
    }
}
