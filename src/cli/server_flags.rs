//! The flags of `serve` and `agent`.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use clap::{ArgAction, Args, Subcommand};

use crate::serve::{ServeOptions, TlsFiles};
use crate::typed_words::parse_duration_up_to_a_year;

#[derive(Args, Debug)]
pub(super) struct ServeFlags {
    /// The gate server's address; anything but loopback needs --token-file or --client-ca-file
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:8080")]
    listen: SocketAddr,
    /// Where /healthz, /readyz and /metrics are answered
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:8081")]
    probe_listen: SocketAddr,
    /// The server's certificate chain; it and the files below are reloaded on change
    #[arg(long, value_name = "FILE", requires = "tls_key_file")]
    tls_cert_file: Option<PathBuf>,
    /// The private key of that certificate
    #[arg(long, value_name = "FILE", requires = "tls_cert_file")]
    tls_key_file: Option<PathBuf>,
    /// Require a client certificate from one of these CAs
    #[arg(long, value_name = "FILE")]
    client_ca_file: Option<PathBuf>,
    /// Require one of these tokens, one on each line; an emptied file admits nobody
    #[arg(long, value_name = "FILE")]
    token_file: Option<PathBuf>,
    /// A context that a request may select with ?context=; repeatable
    #[arg(long, value_name = "NAME", action = ArgAction::Append)]
    allow_context: Vec<String>,
    /// The maximum age of cluster data; ?maxAge= overrides it
    #[arg(long, value_name = "DURATION", default_value = "30s", value_parser = parse_duration_up_to_a_year)]
    max_age: Duration,
    /// The largest posted dump, before unpacking
    #[arg(long, value_name = "MIB", default_value_t = 64, value_parser = clap::value_parser!(u32).range(1..=65536))]
    max_body: u32,
    /// How many checks run at the same time
    #[arg(long, value_name = "N", default_value_t = 2, value_parser = clap::value_parser!(u16).range(1..=256))]
    max_judgements: u16,
    /// How long a dump may take to arrive
    #[arg(long, value_name = "DURATION", default_value = "60s", value_parser = parse_duration_up_to_a_year)]
    body_timeout: Duration,
    /// The time limit for making an answer, and again for sending it
    #[arg(long, value_name = "DURATION", default_value = "60s", value_parser = parse_duration_up_to_a_year)]
    answer_timeout: Duration,
    /// How long requests may continue after SIGTERM
    #[arg(long, value_name = "DURATION", default_value = "25s", value_parser = parse_duration_up_to_a_year)]
    drain_timeout: Duration,
    #[command(subcommand)]
    pub(super) action: Option<ServeAction>,
}

#[derive(Debug, Subcommand)]
pub(super) enum ServeAction {
    /// Print the description of the HTTP API
    Openapi,
}

impl ServeFlags {
    pub(super) fn to_serve_options(&self) -> ServeOptions {
        let tls = self.tls_cert_file.clone().zip(self.tls_key_file.clone());
        ServeOptions {
            listen: self.listen,
            probes: self.probe_listen,
            tls: tls.map(|(certificate, key)| TlsFiles { certificate, key }),
            client_ca: self.client_ca_file.clone(),
            tokens: self.token_file.clone(),
            contexts: self.allow_context.clone(),
            max_age: self.max_age,
            max_body: u64::from(self.max_body) << 20,
            max_judging: usize::from(self.max_judgements),
            body_within: self.body_timeout,
            answer_within: self.answer_timeout,
            drain_within: self.drain_timeout,
        }
    }
}

#[derive(Args, Debug)]
pub(super) struct AgentFlags {
    /// The resource whose status is written
    #[arg(long, value_name = "NAME", default_value = "cluster")]
    pub(super) name: String,
    /// The time between two checks; it varies by up to a tenth
    #[arg(long, value_name = "DURATION", default_value = "10m", value_parser = parse_duration_up_to_a_year)]
    pub(super) interval: Duration,
    /// Where /healthz, /readyz and /metrics are answered
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:8081")]
    pub(super) probe_listen: SocketAddr,
    #[command(subcommand)]
    pub(super) action: Option<AgentAction>,
}

#[derive(Debug, Subcommand)]
pub(super) enum AgentAction {
    /// Print the definition of the resource
    Crd,
}
