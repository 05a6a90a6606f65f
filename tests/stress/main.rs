//! The tests that take long: large inputs, limits of memory, and long random runs. `tests/run` runs them.

#[path = "../support/mod.rs"]
mod support;

mod dumps;
#[cfg(feature = "live")]
mod faults;
mod plan;
#[cfg(feature = "server")]
mod serve;
#[cfg(feature = "tui")]
mod triage;
