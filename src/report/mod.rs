//! The parts of a report, which all formats and the full screen show. Severity, gate, verdict and what counts as a
//! problem are already decided in it, so that no two formats can disagree.

mod as_read;
mod assemble;
mod caveats;
mod controllers;
#[doc(hidden)]
pub mod fleet;
mod gate_causes;
pub(crate) mod good_until;
mod judgement;
mod model;
mod narrow;
mod preflight;
mod rows;
mod waivers;

pub use crate::collect::location::Location;
pub use crate::inventory::assumption::{Assumed, Excluded};
pub use crate::plan::path::PathHop;
pub use crate::policy::assessment::{Cell, CellState, Half, LaggingKubelet};
pub use crate::policy::evidence::Evidence;
pub use crate::policy::gate::Gate;
pub use crate::policy::target::{TargetAsked, TargetKind};
pub use crate::policy::verdict::{Severity, Verdict};
pub use crate::policy::waivers::{Accepted, WaiverState};
#[doc(hidden)]
pub use as_read::AsRead;
#[doc(hidden)]
pub use assemble::{ReportParts, assemble};
pub(crate) use caveats::Caveat;
pub(crate) use gate_causes::{GateFailureCause, VerifyAnswer};
#[doc(hidden)]
pub use judgement::ExpectedProgress;
pub use judgement::Judgement;
pub(crate) use judgement::{ReadAt, UpgradeOutcome};
pub use model::{
    ControlPlane, FindingRow, InstanceRow, Mode, NodeRow, OutToday, PolicyInForce, PoolRow, ProxyRow,
    ReadVersion, Report, Source, StrayProxy, Summary,
};
pub(crate) use preflight::{Preflight, PreflightAnswer, Stop, StopCause, WayOn};
