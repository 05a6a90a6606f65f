//! Why there is no connection to a cluster, with a hint what to type next.

use std::io;

use super::address::AddressError;
use super::credentials::CredentialError;
use super::exec::ExecError;
use super::options::{ConnectOptions, TimeoutError};
use super::proxy::ProxyError;
use super::request_error::{RequestError, TransportError};
use super::settings::SettingsError;
use super::tls::{HandshakeError, TlsError};
use crate::collect::kubeconfig::KubeconfigError;

#[derive(Debug, thiserror::Error)]
pub enum ConnectError {
    #[error(transparent)]
    Kubeconfig(#[from] KubeconfigError),
    /// The kubeconfig and the flags do not name a usable cluster.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    #[error(transparent)]
    Address(#[from] AddressError),
    #[error("--request-timeout: {0}")]
    Timeout(TimeoutError),
    #[error(transparent)]
    Proxy(#[from] ProxyError),
    #[error(transparent)]
    Credentials(#[from] CredentialError),
    #[error(transparent)]
    Tls(#[from] TlsError),
    /// The named setting, such as the token, has a character that cannot be sent in a request.
    #[error("{0} holds a character that cannot be sent in a request")]
    Header(&'static str),
    #[error("the requests could not be started")]
    Runtime(#[source] io::Error),
    /// Every request to the API server failed.
    #[error("the cluster at {server} could not be read")]
    Unreachable { server: String, source: RequestError },
    /// The server rejects the credentials.
    #[error("the server at {server} asks for other credentials")]
    Unauthorized { server: String, source: RequestError },
    #[error("interrupted")]
    Interrupted,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConnectErrorKind {
    /// Kubeconfig, flags or credentials are wrong.
    Config,
    /// The server cannot be reached, or it answers with an error.
    Unreachable,
    /// The server rejects the credentials.
    Unauthorized,
    /// Ctrl-C was pressed.
    Interrupted,
}

impl ConnectError {
    pub fn kind(&self) -> ConnectErrorKind {
        match self {
            Self::Unreachable { .. } => ConnectErrorKind::Unreachable,
            Self::Unauthorized { .. } => ConnectErrorKind::Unauthorized,
            Self::Interrupted => ConnectErrorKind::Interrupted,
            _ => ConnectErrorKind::Config,
        }
    }

    pub fn hint(&self) -> Option<String> {
        self.hint_with_connection_flags(&ConnectOptions::default())
    }

    /// The advice that is shown with this error. Its kubectl command gets the connection flags of `options`, so that it
    /// reaches the same cluster.
    pub(crate) fn hint_with_connection_flags(&self, options: &ConnectOptions) -> Option<String> {
        // `--minify` shows the entries of the context, also if these flags have replaced them.
        let is_replaced = options.cluster.is_some() || options.server.is_some() || options.user.is_some();
        let hint = (self.hint_with_flag_placeholders()?)
            .replace("{minify}", if is_replaced { "" } else { " --minify" })
            .replace("{config}", &options.flags_for_kubectl_config_hint());
        Some(hint.replace("{flags}", &options.flags_for_kubectl_hint()))
    }

    fn hint_with_flag_placeholders(&self) -> Option<String> {
        match self {
            Self::Settings(error) => error.hint(),
            Self::Credentials(error) => Some(error.hint()),
            Self::Tls(error) => Some(error.hint().to_owned()),
            Self::Kubeconfig(KubeconfigError::Read { .. }) => {
                Some("name another file with --kubeconfig FILE, or set KUBECONFIG".to_owned())
            }
            Self::Kubeconfig(_) => {
                Some("\"kubectl config view{config}\" shows whether kubectl can read it".to_owned())
            }
            Self::Address(_) => Some("write it as https://HOST:PORT".to_owned()),
            Self::Unreachable { source, .. } | Self::Unauthorized { source, .. } => {
                source.hint().map(str::to_owned)
            }
            Self::Timeout(_) | Self::Proxy(_) | Self::Header(_) | Self::Runtime(_) | Self::Interrupted => {
                None
            }
        }
    }

    pub(crate) fn unauthorized_or_unreachable(server: &str, source: RequestError) -> Self {
        let server = server.to_owned();
        let unauthorized = source.http_status_code() == Some(401)
            || matches!(
                source,
                RequestError::NoConnection(TransportError::Tls(HandshakeError::ClientRefused(_)))
            );
        if unauthorized {
            Self::Unauthorized { server, source }
        } else {
            Self::Unreachable { server, source }
        }
    }
}

impl From<ExecError> for ConnectError {
    fn from(error: ExecError) -> Self {
        Self::Credentials(error.into())
    }
}

impl From<TimeoutError> for ConnectError {
    fn from(error: TimeoutError) -> Self {
        Self::Timeout(error)
    }
}
