//! Replays a finished plan state by state, also the middle of each hop, and checks that it is valid. It shares only the
//! types of steps with the planner, and keeps every node and pod separately instead of in pieces.
//!
//! [`check`] runs through the steps; `state` is the current state of the cluster, `take` applies a step, `flags` finds
//! broken rules, and `end` checks the end of the plan. [`check_rollback`] does the same for a rollback (`rollback`).

mod end;
mod flags;
mod host;
mod replay;
mod rollback;
mod state;
mod take;

pub use super::steps::InvalidPlan;
pub use replay::{check, check_rollback};
