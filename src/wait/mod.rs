//! The conditions of `kubectl skew wait`, and how far a cluster is from them. Pure: `cli` reads the cluster and keeps
//! the time, and `render` writes the lines.
//!
//! [`condition`] parses what is typed, [`mod@matches`] finds the objects that a condition is about, and [`progress`]
//! decides whether it holds. [`alarms`] decides when something that is stuck is named.

mod alarms;
mod condition;
mod matches;
mod progress;
#[cfg(test)]
mod tests;

pub(crate) use alarms::{Alarm, Alarms};
pub(crate) use condition::{Condition, ConditionSubject};
pub(crate) use matches::{AwaitedObject, AwaitedState};
pub(crate) use progress::{ConditionProgress, MissingDataReason, ObservedCluster, WaitTracker};
