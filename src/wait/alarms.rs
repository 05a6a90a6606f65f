//! When something that is stuck is named: once, and at once, unless it is also a part of every healthy replacement.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// How long a worker that comes or goes may be NotReady.
const PATIENCE: Duration = Duration::from_mins(5);
/// If a condition has more alarms than this at one time, the others are only counted by its line.
const AT_A_TIME: usize = 10;

pub(crate) struct Alarm {
    /// It stays the same while the object is stuck.
    pub(crate) object: String,
    pub(crate) line: String,
    /// Whether it usually ends by itself.
    pub(crate) may_pass: bool,
}

/// Times count from the beginning of the wait.
#[derive(Default)]
pub(crate) struct Alarms {
    /// What is stuck now in each condition, with the time since when.
    current: Vec<Vec<(Alarm, Duration)>>,
    named: BTreeSet<String>,
}

impl Alarms {
    pub(crate) fn set(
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
    pub(crate) fn due(&mut self, now: Duration) -> impl Iterator<Item = &str> {
        let is_due = move |(it, since): &&(Alarm, Duration)| !it.may_pass || *since + PATIENCE <= now;
        self.current
            .iter()
            .flat_map(move |own| own.iter().filter(is_due).take(AT_A_TIME))
            .filter(|(it, _)| self.named.insert(it.object.clone()))
            .map(|(it, _)| it.line.as_str())
    }
}
