//! The tests that need other programs: kube-apiserver, etcd, kubectl, the TLS servers in Go, jq and tmux. `tests/run`
//! builds the servers and runs these tests.

#![expect(clippy::unwrap_used, reason = "a test fails if its setup fails")]
#![expect(clippy::print_stdout, reason = "it is shown if a test fails")]

#[path = "../support/mod.rs"]
mod support;

mod connect;
mod rehearsal;
#[cfg(feature = "server")]
mod serve;
mod server;
#[cfg(feature = "tui")]
mod triage;
