//! The tests that need other programs: kube-apiserver, etcd, kubectl, the TLS servers in Go, jq, apt, dnf and tmux. `tests/run`
//! builds the servers and runs these tests.

#[path = "../support/mod.rs"]
mod support;

mod connect;
mod pipelines;
mod rehearsal;
mod repository;
#[cfg(feature = "server")]
mod serve;
mod server;
#[cfg(feature = "tui")]
mod triage;
