//! The options of the server, and whether they are safe.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

#[derive(Clone, Debug)]
pub(crate) struct ServeOptions {
    /// `--listen`: the address on which the server accepts check requests.
    pub(crate) listen: SocketAddr,
    /// The address of `/healthz`, `/readyz` and `/metrics`.
    pub(crate) probes: SocketAddr,
    pub(crate) tls: Option<TlsFiles>,
    /// The authorities that must have signed a caller's certificate.
    pub(crate) client_ca: Option<PathBuf>,
    /// The file with accepted tokens, one on each line.
    pub(crate) tokens: Option<PathBuf>,
    /// The kubeconfig contexts that an HTTP request may select.
    pub(crate) contexts: Vec<String>,
    /// `--max-age`: how old the cached data of a live cluster may be when it is used for a response, unless the request sets
    /// `maxAge`.
    pub(crate) max_age: Duration,
    pub(crate) max_body: u64,
    /// `--max-judgements`: the most reports that are computed at a time. Live clusters and posted dumps each have this
    /// limit.
    pub(crate) max_judging: usize,
    /// `--body-timeout`: the time limit for receiving the body of a request.
    pub(crate) body_within: Duration,
    /// `--answer-timeout`: the time limit for computing a response, counted from the end of the request body.
    pub(crate) answer_within: Duration,
    /// How long running requests may continue after SIGTERM.
    pub(crate) drain_within: Duration,
}

#[derive(Clone, Debug)]
pub(crate) struct TlsFiles {
    pub(crate) certificate: PathBuf,
    pub(crate) key: PathBuf,
}

/// Why the flags of `kubectl-skew serve` are rejected.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum OptionsError {
    /// The server would listen on this address, which is not loopback, without authenticating callers.
    #[error("--listen {0} is not loopback, and callers are not authenticated")]
    Open(SocketAddr),
    /// Client certificates need TLS.
    #[error("--client-ca-file needs TLS")]
    ClientCaWithoutTls,
}

impl OptionsError {
    pub(crate) fn hint(&self) -> &'static str {
        match self {
            Self::Open(_) => {
                "add --token-file FILE (a token a line), or --client-ca-file FILE with --tls-cert-file and \
                 --tls-key-file; or listen on 127.0.0.1"
            }
            Self::ClientCaWithoutTls => "add --tls-cert-file FILE and --tls-key-file FILE",
        }
    }
}

impl ServeOptions {
    /// Whether callers must authenticate.
    pub(crate) fn requires_authentication(&self) -> bool {
        self.tokens.is_some() || self.client_ca.is_some()
    }

    /// Rejects options that would open the server to everybody.
    pub(crate) fn validate(&self) -> Result<(), OptionsError> {
        if self.client_ca.is_some() && self.tls.is_none() {
            return Err(OptionsError::ClientCaWithoutTls);
        }
        if !self.listen.ip().is_loopback() && !self.requires_authentication() {
            return Err(OptionsError::Open(self.listen));
        }
        Ok(())
    }
}
