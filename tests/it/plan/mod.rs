//! Tests of the planner: against the least work found by trying everything, against plans written by hand, and against
//! its own check. `command_line` has the plans that the binary prints.

mod command_line;
mod exhaustive;
mod found;
mod moved_by_hops;
mod random;
mod rare;
mod refused;
mod rollback;
mod stories;
