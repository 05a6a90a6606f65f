//! Chooses the pause after a round of the agent in which something required was not assessed (a gap). A gap often
//! outlasts its cause by minutes, as when the pods of deleted nodes remain, so the agent checks again early, and less
//! often the longer the gap lasts.

use std::mem::{Discriminant, discriminant};
use std::time::{Duration, Instant};

use crate::inventory::component::Component;
use crate::inventory::gap::{Gap, GapReason};
use crate::inventory::read_gap::{ReadGap, Resource};

/// The pause before the agent checks again, after a check in which required data was newly missing.
const FIRST_PAUSE: Duration = Duration::from_secs(60);

/// The properties by which the agent recognises the same missing data (a [`Gap`]) in its next check. The affected objects
/// and the server's message are left out, because they may differ in each check.
#[derive(Clone, Copy, PartialEq, Eq)]
struct MissingDataKind {
    reason: Discriminant<GapReason>,
    read: Option<Discriminant<ReadGap>>,
    resource: Option<Resource>,
    component: Option<Component>,
}

impl MissingDataKind {
    fn from_gap(gap: &Gap) -> Self {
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

/// Each kind of required data that the agent's last check missed, with the start of the check that first missed it.
#[derive(Default)]
pub(super) struct MissingDataAges(Vec<(MissingDataKind, Instant)>);

impl MissingDataAges {
    /// Records the data that the check begun at `check_start` has missed, and returns the pause before the next check, at
    /// most `longest_pause`. The pause is [`FIRST_PAUSE`] plus the age of the newest entry. So it doubles from check to
    /// check, but extra checks for an upgrade or a new spec do not make it grow faster.
    pub(super) fn record_and_choose_pause_until_recheck(
        &mut self,
        gaps: &[Gap],
        check_start: Instant,
        longest_pause: Duration,
    ) -> Duration {
        let dated = gaps.iter().map(MissingDataKind::from_gap).map(|kind| {
            let known = self.0.iter().find(|(known, _)| *known == kind);
            known.copied().unwrap_or((kind, check_start))
        });
        self.0 = dated.collect();
        let pauses = self
            .0
            .iter()
            .map(|(_, since)| FIRST_PAUSE + check_start.duration_since(*since));
        pauses.fold(longest_pause, Duration::min)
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
        let (mut open, mut now) = (MissingDataAges::default(), Instant::now());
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
            let pause = open.record_and_choose_pause_until_recheck(&gaps, now, MINUTE * 10);
            assert_eq!(pause, MINUTE * minutes, "round {round}");
            now += pause;
        }
    }

    #[test]
    fn neither_extra_rounds_nor_a_gap_make_a_pause_longer() {
        let (mut open, now) = (MissingDataAges::default(), Instant::now());
        for interval in [MINUTE * 10, MINUTE * 10, MINUTE / 2] {
            assert_eq!(
                open.record_and_choose_pause_until_recheck(&[unlisted_node_gap("a")], now, interval),
                interval.min(MINUTE)
            );
        }
    }
}
