//! Patches as targets, and the default plan for a target.

mod default_lockstep;
mod patches;
