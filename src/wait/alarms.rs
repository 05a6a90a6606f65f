//! Decides when `wait` warns about something that is stuck. Each warning is given once, and immediately, unless the
//! state is also a normal part of replacing a node.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// How long a worker that is joining or being replaced may be NotReady before there is a warning.
const NOT_READY_GRACE_PERIOD: Duration = Duration::from_mins(5);
/// How many warnings about stuck objects are shown at one time for each condition. The progress line only counts the
/// others.
const MAX_ALARMS_PER_CONDITION: usize = 10;

pub(crate) struct Alarm {
    /// The key that identifies the node or pod that is stuck. It does not change while the object is stuck.
    pub(crate) object: String,
    pub(crate) line: String,
    /// Whether the problem usually ends by itself.
    pub(crate) is_usually_temporary: bool,
}

/// The warnings of `kubectl skew wait` about stuck nodes and pods, and which of them were already shown. Times count from
/// the beginning of the wait.
#[derive(Default)]
pub(crate) struct Alarms {
    /// The current alarms of each condition, each with the time at which it began.
    current: Vec<Vec<(Alarm, Duration)>>,
    named: BTreeSet<String>,
}

impl Alarms {
    pub(crate) fn set_current_alarms(
        &mut self,
        alarms_per_condition: impl Iterator<Item = impl IntoIterator<Item = Alarm>>,
        time_since_start: Duration,
    ) {
        let earlier: BTreeMap<_, _> = self
            .current
            .drain(..)
            .flatten()
            .map(|(it, since)| (it.object, since))
            .collect();
        let dated = |it: Alarm| {
            let since = earlier.get(&it.object).copied().unwrap_or(time_since_start);
            (it, since)
        };
        self.current
            .extend(alarms_per_condition.map(|own| own.into_iter().map(dated).collect()));
    }

    /// The warnings to print now that were not returned before. One about a problem that usually ends by itself is held
    /// back for [`NOT_READY_GRACE_PERIOD`]. At [`Duration::MAX`] none is held back.
    pub(crate) fn take_new_due_warnings(&mut self, time_since_start: Duration) -> impl Iterator<Item = &str> {
        let is_due = move |(it, since): &&(Alarm, Duration)| {
            !it.is_usually_temporary || *since + NOT_READY_GRACE_PERIOD <= time_since_start
        };
        self.current
            .iter()
            .flat_map(move |own| own.iter().filter(is_due).take(MAX_ALARMS_PER_CONDITION))
            .filter(|(it, _)| self.named.insert(it.object.clone()))
            .map(|(it, _)| it.line.as_str())
    }
}
