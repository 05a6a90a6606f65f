//! The gate over HTTP: the same judgement for callers that cannot run a plugin.
//!
//! ```text
//!  server ──► connection ──► access ──► gate, check ──► question ──► judge()
//!  (sockets,   (TLS,          (token,     (status, formats)  │
//!   signals)    deadlines)     host)           inventories ◄─┘ shared, watched clusters
//! ```
//!
//! The server has no database and no history. [`server`] starts and drains, [`connection`] limits what a caller may use,
//! [`reload`] reads certificates and tokens again when they change, and [`probes`] has its own listener, so that an
//! attack on the gate does not affect it. [`cluster_api`] is the same gate as a runtime extension, and [`openapi`]
//! describes all of it. [`question`] is a parsed request.

mod access;
mod answer;
mod check;
mod cluster_api;
mod connection;
mod gate;
mod inventories;
pub(crate) mod openapi;
mod options;
mod probes;
pub(crate) mod question;
mod reload;
mod request;
mod server;
pub(crate) mod unseen;

pub(crate) use options::{ServeOptions, TlsFiles};
pub(crate) use probes::{ProbeServer, ProbeSource, encode_as_openmetrics, new_metrics_registry};
pub(crate) use server::{serve, wait_for_stop_signal};
