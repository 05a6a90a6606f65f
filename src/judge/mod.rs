//! The entry point. A [`Snapshot`] and [`Options`] go into [`judge`], which runs the stages in order. The command
//! line, the full screen, the gate server and the agent all come through here.

mod advice;
mod error;
#[cfg(feature = "live")]
mod live;
mod mending;
mod options;
mod plans;
mod progress;
mod risks;
mod seen;
mod snapshot;
mod stages;
mod ways_on;

pub use error::Error;
#[cfg(feature = "live")]
pub(crate) use live::ClusterUpdates;
pub use options::Options;
pub(crate) use options::{ReadScope, today};
#[cfg(feature = "tui")]
pub(crate) use seen::ClusterToJudge;
pub use snapshot::Snapshot;
pub(crate) use snapshot::{SnapshotFailure, SnapshotOrigin, SnapshotRequest};
pub use stages::{judge, judge_inventory};
