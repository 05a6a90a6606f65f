//! Decides when `wait` warns about something that is stuck. Each warning is given once, and immediately, unless the
//! state is also a normal part of replacing a node.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// How long a worker that is joining or being replaced may be NotReady before there is a warning.
const PATIENCE: Duration = Duration::from_mins(5);
/// How many alarms of one condition are shown at one time. The progress line only counts the others.
const AT_A_TIME: usize = 10;

pub(crate) struct Alarm {
    /// The key that identifies the stuck object. It does not change while the object is stuck.
    pub(crate) object: String,
    pub(crate) line: String,
    /// Whether the problem usually ends by itself.
    pub(crate) may_pass: bool,
}

/// The alarms of a wait, and which of them were already shown. Times count from the beginning of the wait.
#[derive(Default)]
pub(crate) struct Alarms {
    /// The current alarms of each condition, each with the time at which it began.
    current: Vec<Vec<(Alarm, Duration)>>,
    named: BTreeSet<String>,
}

impl Alarms {
    pub(crate) fn replace_current(
        &mut self,
        by_condition: impl Iterator<Item = impl IntoIterator<Item = Alarm>>,
        now: Duration,
    ) {
        let earlier: BTreeMap<_, _> = self
            .current
            .drain(..)
            .flatten()
            .map(|(it, since)| (it.object, since))
            .collect();
        let dated = |it: Alarm| {
            let since = earlier.get(&it.object).copied().unwrap_or(now);
            (it, since)
        };
        self.current
            .extend(by_condition.map(|own| own.into_iter().map(dated).collect()));
    }

    /// The lines that are due, and were not returned before. At [`Duration::MAX`] all are due.
    pub(crate) fn take_due_lines(&mut self, now: Duration) -> impl Iterator<Item = &str> {
        let is_due = move |(it, since): &&(Alarm, Duration)| !it.may_pass || *since + PATIENCE <= now;
        self.current
            .iter()
            .flat_map(move |own| own.iter().filter(is_due).take(AT_A_TIME))
            .filter(|(it, _)| self.named.insert(it.object.clone()))
            .map(|(it, _)| it.line.as_str())
    }
}
