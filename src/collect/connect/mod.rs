//! From a kubeconfig and flags to a prepared client, as kubectl does it.
//!
//! [`connection`] runs all steps: [`settings`] selects from the kubeconfig and applies the flags ([`options`]), or
//! [`in_cluster`] provides the settings if nothing names a server; [`address`], [`proxy`], [`tls`] and [`credentials`]
//! (with [`exec`]) prepare what [`client`] is built from. Failures before a request are an [`error`], and of a request a
//! [`request_error`]; [`console`] writes to standard error meanwhile. Requests are made in [`super::live`].
//!
//! [`hidden`] and [`endpoint`] detect a kubeconfig that leads to another cluster than the intended one. [`kuberc`] says
//! which plugins may run, and [`logins`] ends them.

mod address;
mod client;
mod connection;
pub(crate) mod console;
mod credentials;
mod endpoint;
mod error;
mod exec;
mod hidden;
mod in_cluster;
mod kuberc;
mod logins;
mod options;
mod proxy;
pub(crate) mod request_error;
pub(crate) mod settings;
mod tls;

pub(crate) use client::ClientFactory;
pub use connection::Connection;
pub(crate) use connection::KubeconfigContexts;
pub(crate) use connection::run_until_ctrl_c;
pub use console::Console;
pub(crate) use endpoint::ApiServerEndpoint;
pub use error::{ConnectError, ConnectErrorKind};
pub(crate) use logins::kill_running_credential_plugins;
pub use options::ConnectOptions;
pub(crate) use options::ReadLimits;
pub(crate) use options::SharedRunState;
#[cfg(feature = "server")]
pub(crate) use tls::crypto_provider;
