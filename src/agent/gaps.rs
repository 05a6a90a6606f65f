//! Chooses the pause after a round of the agent in which something required was not assessed (a gap). A gap often
//! outlasts its cause by minutes, as when the pods of deleted nodes remain, so the agent checks again early, and less
//! often the longer the gap lasts.

use std::mem::{Discriminant, discriminant};
use std::time::{Duration, Instant};

use crate::inventory::component::Component;
use crate::inventory::gap::{Gap, GapReason};
use crate::inventory::read_gap::{ReadGap, Resource};

/// The pause after a round with a new gap.
const FIRST_PAUSE: Duration = Duration::from_secs(60);

/// The properties that identify a gap from round to round. The gap's objects and the server's message are left out,
/// because they may differ in each round.
#[derive(Clone, Copy, PartialEq, Eq)]
struct GapKind {
    reason: Discriminant<GapReason>,
    read: Option<Discriminant<ReadGap>>,
    resource: Option<Resource>,
    component: Option<Component>,
}

impl GapKind {
    fn of(gap: &Gap) -> Self {
        Self {
            reason: discriminant(&gap.reason),
            read: match &gap.reason {
                GapReason::Read(read) => Some(discriminant(read)),
                _ => None,
            },
            resource: gap.skipped(),
            component: gap.component(),
        }
    }
}

/// The gaps of the last round, each with the start of the round that first had it.
#[derive(Default)]
pub(super) struct OpenGaps(Vec<(GapKind, Instant)>);

impl OpenGaps {
    /// Records the gaps of the round that started at `round_start`, and returns the pause before the next round, at most
    /// `interval`. The pause is [`FIRST_PAUSE`] plus the age of the newest gap. So it doubles from round to round, but
    /// extra rounds for an upgrade or a new spec do not make it grow faster.
    pub(super) fn record_gaps_and_choose_pause(
        &mut self,
        gaps: &[Gap],
        round_start: Instant,
        interval: Duration,
    ) -> Duration {
        let dated = gaps.iter().map(GapKind::of).map(|kind| {
            let known = self.0.iter().find(|(known, _)| *known == kind);
            known.copied().unwrap_or((kind, round_start))
        });
        self.0 = dated.collect();
        let pauses = self
            .0
            .iter()
            .map(|(_, since)| FIRST_PAUSE + round_start.duration_since(*since));
        pauses.fold(interval, Duration::min)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE: Duration = Duration::from_secs(60);

    fn unlisted_node_gap(node: &str) -> Gap {
        Gap::of(GapReason::Read(ReadGap::UnlistedNodes {
            nodes: vec![node.to_owned()],
            required: true,
            is_live: true,
        }))
    }

    #[test]
    fn the_pause_starts_at_a_minute_for_each_new_gap_and_doubles_up_to_the_interval() {
        let (mut open, mut now) = (OpenGaps::default(), Instant::now());
        let other = || Gap::of(GapReason::NoNodes);
        for (round, (gaps, minutes)) in [
            (vec![], 10),
            (vec![unlisted_node_gap("a")], 1),
            (vec![unlisted_node_gap("a")], 2),
            (vec![unlisted_node_gap("b")], 4),
            (vec![unlisted_node_gap("b")], 8),
            (vec![unlisted_node_gap("b")], 10),
            (vec![unlisted_node_gap("b"), other()], 1),
            (vec![unlisted_node_gap("b"), other()], 2),
            (vec![unlisted_node_gap("b")], 10),
            (vec![], 10),
            (vec![unlisted_node_gap("b")], 1),
        ]
        .into_iter()
        .enumerate()
        {
            let pause = open.record_gaps_and_choose_pause(&gaps, now, MINUTE * 10);
            assert_eq!(pause, MINUTE * minutes, "round {round}");
            now += pause;
        }
    }

    #[test]
    fn neither_extra_rounds_nor_a_gap_make_a_pause_longer() {
        let (mut open, now) = (OpenGaps::default(), Instant::now());
        for interval in [MINUTE * 10, MINUTE * 10, MINUTE / 2] {
            assert_eq!(
                open.record_gaps_and_choose_pause(&[unlisted_node_gap("a")], now, interval),
                interval.min(MINUTE)
            );
        }
    }
}
