//! When something that is stuck is named: once, and at once, unless it is also a part of every healthy replacement.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// How long a worker that comes or goes may be NotReady.
const PATIENCE: Duration = Duration::from_secs(5 * 60);
/// Of more alarms than this at one time, the others are only counted by the line of their condition.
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
    /// What is stuck now, each with the time since when.
    current: Vec<(Alarm, Duration)>,
    named: BTreeSet<String>,
}

impl Alarms {
    pub(crate) fn set(&mut self, alarms: impl Iterator<Item = Alarm>, now: Duration) {
        let earlier: BTreeMap<_, _> = self
            .current
            .drain(..)
            .map(|(it, since)| (it.object, since))
            .collect();
        self.current.extend(alarms.map(|it| {
            let since = earlier.get(&it.object).copied().unwrap_or(now);
            (it, since)
        }));
    }

    /// The lines that are due, and were not returned before. At [`Duration::MAX`] all are due.
    pub(crate) fn due(&mut self, now: Duration) -> impl Iterator<Item = &str> {
        let due = self
            .current
            .iter()
            .filter(move |(it, since)| !it.may_pass || *since + PATIENCE <= now);
        due.take(AT_A_TIME)
            .filter(|(it, _)| self.named.insert(it.object.clone()))
            .map(|(it, _)| it.line.as_str())
    }
}
