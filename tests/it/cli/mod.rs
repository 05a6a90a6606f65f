//! Tests of the command line: help, exit codes, standard output and standard error, and the message for every mistake.

pub(crate) mod command;
mod commands;
mod fleet;
mod fleet_causes;
mod gates;
mod hints;
mod inputs;
mod mistakes;
mod partial;
mod pasted;
mod reached;
pub(crate) mod risks;
mod rollback;
mod rollout;
mod saved;
mod skips;
mod small_files;
mod streams;
mod too_new;
mod wait;
mod waivers;
