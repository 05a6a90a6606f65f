//! The tests that need only Rust: `cargo test`. `tests/cluster` and `tests/stress` hold the rest.

#[path = "../support/mod.rs"]
mod support;

mod cases;
mod cli;
#[path = "../compat/mod.rs"]
mod compat;
#[cfg(all(feature = "live", unix))] // Its exec plugins are scripts of sh.
mod connect;
mod dumps;
#[cfg(feature = "live")]
mod faults;
mod licences;
mod packaging;
mod plan;
mod policy;
mod preflight;
mod readme;
mod render;
mod runbook;
#[cfg(all(feature = "server", target_os = "linux"))] // It sends signals and reads /proc.
mod serve;
#[cfg(feature = "tui")]
mod triage;
