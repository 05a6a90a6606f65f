//! The answer of `--preflight`. This module alone decides what stops a control plane upgrade, and returns each cause as a
//! [`Stop`], with its nodes and its way on. `render` only puts them into words.
//!
//! `risks`, `refusal` and `steps` decide what the check adds to the ordinary gate, and `stops` lists all causes. While an
//! upgrade is under way it is safer to finish than to stop, so each of the three then lets more pass.

mod refusal;
mod risks;
mod steps;
mod stops;

pub(crate) use refusal::{Refusal, nodes_that_kubeadm_refuses};
pub(crate) use stops::{Stop, StopCause, WayOn};

use super::judgement::Judgement;
use crate::risks::Risk;

/// What would stop the next control plane upgrade, besides the plan and the causes of the ordinary gate.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Preflight {
    /// Whether `--preflight` was given with the target of an upgrade.
    pub(crate) is_asked: bool,
    /// The risks that stop the upgrade, each with only the nodes for which it does.
    pub(crate) stopping_risks: Vec<Risk>,
    pub(crate) refusal: Option<Refusal>,
    /// The refusal that waivers accept, so that `kubeadm upgrade apply` needs `--force`.
    pub(crate) forced: Option<Refusal>,
    /// The last day of the waivers that STOP prints: a week from today. It is set only if STOP prints one, so that other
    /// judgements do not change with the day.
    pub(crate) waiver_date: jiff::civil::Date,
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
    pub(crate) fn with_preflight_decided(mut self, is_asked: bool, today: jiff::civil::Date) -> Self {
        let [refusal, forced] = self.find_open_and_accepted_refusal();
        self.preflight = Preflight {
            is_asked,
            stopping_risks: self.find_risks_that_stop_next_upgrade(),
            refusal,
            forced,
            ..Preflight::default()
        };
        for own in self.preflight.stopping_risks.iter().filter(|_| is_asked) {
            self.risks[own.place].fails_gate = true;
        }
        if (self.stops().iter()).any(|it| it.way_on == Some(WayOn::PrintedWaiver)) {
            self.preflight.waiver_date = today.saturating_add(jiff::Span::new().weeks(1));
        }
        self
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
