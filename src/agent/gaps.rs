//! The required gaps of the rounds. A gap often outlasts its cause by minutes, as when the pods of deleted nodes remain, so
//! the agent checks again early, and less often the longer the gap lasts.

use std::mem::{Discriminant, discriminant};
use std::time::{Duration, Instant};

use crate::inventory::component::Component;
use crate::inventory::gap::{Gap, GapReason};
use crate::inventory::read_gap::{ReadGap, Resource};

/// The pause after a round with a new gap.
const FIRST_PAUSE: Duration = Duration::from_secs(60);

/// What stays the same while a gap lasts. Its objects and the server's message may differ in each round.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Kind {
    reason: Discriminant<GapReason>,
    read: Option<Discriminant<ReadGap>>,
    resource: Option<Resource>,
    component: Option<Component>,
}

impl Kind {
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
pub(super) struct OpenGaps(Vec<(Kind, Instant)>);

impl OpenGaps {
    /// Takes the gaps of the round that has `begun` then, and returns the pause after it. The pause is longer than the
    /// first by the age of the newest gap. So it doubles, but not with the extra rounds of an upgrade or a new spec.
    pub(super) fn pause_after(&mut self, gaps: &[Gap], begun: Instant, interval: Duration) -> Duration {
        let dated = gaps.iter().map(Kind::of).map(|kind| {
            let known = self.0.iter().find(|(known, _)| *known == kind);
            known.copied().unwrap_or((kind, begun))
        });
        self.0 = dated.collect();
        let pauses = self
            .0
            .iter()
            .map(|(_, since)| FIRST_PAUSE + begun.duration_since(*since));
        pauses.fold(interval, Duration::min)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE: Duration = Duration::from_secs(60);

    fn unlisted(node: &str) -> Gap {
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
            (vec![unlisted("a")], 1),
            (vec![unlisted("a")], 2),
            (vec![unlisted("b")], 4),
            (vec![unlisted("b")], 8),
            (vec![unlisted("b")], 10),
            (vec![unlisted("b"), other()], 1),
            (vec![unlisted("b"), other()], 2),
            (vec![unlisted("b")], 10),
            (vec![], 10),
            (vec![unlisted("b")], 1),
        ]
        .into_iter()
        .enumerate()
        {
            let pause = open.pause_after(&gaps, now, MINUTE * 10);
            assert_eq!(pause, MINUTE * minutes, "round {round}");
            now += pause;
        }
    }

    #[test]
    fn neither_extra_rounds_nor_a_gap_make_a_pause_longer() {
        let (mut open, now) = (OpenGaps::default(), Instant::now());
        for interval in [MINUTE * 10, MINUTE * 10, MINUTE / 2] {
            assert_eq!(
                open.pause_after(&[unlisted("a")], now, interval),
                interval.min(MINUTE)
            );
        }
    }
}
