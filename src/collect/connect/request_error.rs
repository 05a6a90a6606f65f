//! What can fail between a request and its answer, with a hint for each case. Texts from the server are kept unchanged;
//! [`RequestError::map_server_supplied_texts`] masks them, and they are shortened where they are shown.

use std::error::Error;
use std::time::Duration;
use std::{fmt, io};

use super::tls::HandshakeError;
use crate::collect::error_chain::{error_and_its_causes, innermost_message};
use crate::inventory::read_gap::{ReadFault, trimmed_excerpt_if_not_empty};
use crate::text::{short_escaped_excerpt, visible};

/// Why a request failed. Unlike the [`ReadFault`] that it later becomes, it has what retries and hints need, and its
/// texts are not shortened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestError {
    Status(StatusError),
    NotKubernetes {
        code: u16,
        content_type: String,
        title: Option<String>,
    },
    OtherServer {
        code: u16,
        to: String,
    },
    Garbled(String),
    Cut,
    TimedOut(Duration),
    RunTimedOut(Duration),
    Expired(u32),
    NoConnection(TransportError),
}

impl fmt::Display for RequestError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoConnection(error) => error.fmt(f),
            Self::OtherServer { code, to } => write!(
                f,
                "the server answered {code} and redirects to {}: redirects are not followed, because the credentials \
                 would be sent there",
                short_escaped_excerpt(to)
            ),
            _ => f.write_str(&visible(&ReadFault::from(self).to_string())),
        }
    }
}

impl Error for RequestError {}

impl From<&RequestError> for ReadFault {
    fn from(fault: &RequestError) -> Self {
        match fault {
            RequestError::Status(status) => Self::Status {
                code: status.code,
                reason: status
                    .reason
                    .as_deref()
                    .and_then(trimmed_excerpt_if_not_empty)
                    .or_else(|| {
                        let known = http::StatusCode::from_u16(status.code).ok()?;
                        known.canonical_reason().map(str::to_owned)
                    }),
                message: status.message.as_deref().and_then(trimmed_excerpt_if_not_empty),
                user: status.user_named_in_message(),
            },
            RequestError::NotKubernetes {
                code,
                content_type,
                title,
            } => Self::NotKubernetes {
                code: *code,
                content_type: trimmed_excerpt_if_not_empty(content_type),
                title: title.as_deref().and_then(trimmed_excerpt_if_not_empty),
            },
            RequestError::OtherServer { code, to } => Self::OtherServer {
                code: *code,
                to: trimmed_excerpt_if_not_empty(to),
            },
            RequestError::Garbled(detail) => Self::Garbled {
                detail: trimmed_excerpt_if_not_empty(detail),
            },
            RequestError::Cut => Self::Cut,
            RequestError::TimedOut(within) => Self::TimedOut(*within),
            RequestError::RunTimedOut(within) => Self::RunTimedOut(*within),
            RequestError::Expired(times) => Self::Expired(*times),
            RequestError::NoConnection(fault) => Self::NoConnection {
                detail: trimmed_excerpt_if_not_empty(&fault.to_string()),
            },
        }
    }
}

impl RequestError {
    /// The HTTP status code, if the server sent a response.
    pub(crate) fn http_status_code(&self) -> Option<u16> {
        match self {
            Self::Status(status) => Some(status.code),
            Self::NotKubernetes { code, .. } | Self::OtherServer { code, .. } => Some(*code),
            _ => None,
        }
    }

    /// Whether a retry may succeed.
    pub(crate) fn is_transient(&self) -> bool {
        match self {
            // A status that does not change with time is retried only if the server says when.
            Self::Status(status) => match status.code {
                408 | 429 => true,
                501 | 505 | 511 => status.retry_after.is_some(),
                code => (500..600).contains(&code),
            },
            Self::Cut | Self::NoConnection(TransportError::Reset) => true,
            _ => false,
        }
    }

    /// Whether the control plane itself is unavailable: no connection, no answer in time, or a 5xx. A rejected
    /// certificate, a proxy that requires a login, a login page or a wrong address is a mistake that the user can
    /// correct.
    pub(crate) fn is_server_unavailable(&self) -> bool {
        match self {
            Self::NoConnection(fault) => !matches!(
                fault,
                TransportError::Tls(_)
                    | TransportError::NoTls
                    | TransportError::NoHttp
                    | TransportError::ProxyLogin
            ),
            Self::TimedOut(_) | Self::RunTimedOut(_) | Self::Cut => true,
            // 511 comes from a network that requires a login.
            Self::Status(status) => (500..600).contains(&status.code) && status.code != 511,
            Self::NotKubernetes { .. } | Self::OtherServer { .. } | Self::Garbled(_) | Self::Expired(_) => {
                false
            }
        }
    }

    /// How long the server asks the client to wait before it repeats the request.
    pub(crate) fn retry_after(&self) -> Option<Duration> {
        match self {
            Self::Status(status) => status.retry_after,
            _ => None,
        }
    }

    pub(crate) fn hint(&self) -> Option<&'static str> {
        Some(match self {
            Self::Status(status) => match status.code {
                // The answer of Go's servers to plain HTTP on a TLS port.
                400 if status
                    .message
                    .as_deref()
                    .is_some_and(|text| text.contains("HTTP request to an HTTPS")) =>
                {
                    "write https:// in the server's address"
                }
                401 => "log in again, then check that \"kubectl get nodes{flags}\" works",
                404 => {
                    "check that the server's address is that of a Kubernetes API server: \"kubectl config view{minify}{config}\""
                }
                429 => "the server is busy: try again later",
                500..=599 => "see whether \"kubectl get --raw /readyz{flags}\" answers",
                _ => return None,
            },
            Self::NotKubernetes { .. } => {
                "a login page or a proxy answers in place of the API server: log in, or correct server, proxy-url or HTTPS_PROXY"
            }
            Self::OtherServer { .. } => {
                "log in if that is a login page; give that address with --server URL if the API server is there"
            }
            Self::TimedOut(_) => {
                "allow more time with --request-timeout, or see whether \"kubectl get --raw /readyz{flags}\" answers"
            }
            Self::RunTimedOut(_) => {
                "allow more time with --request-timeout, or for many clusters with --cluster-timeout"
            }
            Self::Garbled(_) | Self::Cut | Self::Expired(_) => "try again",
            Self::NoConnection(fault) => fault.hint(),
        })
    }

    /// Classifies an error that the HTTP client returned instead of a response.
    pub(crate) fn from_client_error(error: &(dyn Error + 'static)) -> Self {
        Self::NoConnection(TransportError::from_error_chain(error))
    }

    /// Classifies an error in reading a response body: the body ended early, or it cannot be decompressed.
    pub(crate) fn from_body_error(error: &(dyn Error + 'static)) -> Self {
        let is_cut = |error: &&(dyn Error + 'static)| {
            let io = error.downcast_ref::<io::Error>().map(io::Error::kind);
            error.is::<hyper::Error>() || io == Some(io::ErrorKind::UnexpectedEof)
        };
        if error_and_its_causes(error).any(|error| is_cut(&error)) {
            Self::Cut
        } else {
            Self::Garbled(innermost_message(error))
        }
    }

    /// Applies `change` to every text in this error that came from the server, for example to mask a credential that the
    /// server has repeated.
    pub(crate) fn map_server_supplied_texts(self, change: impl Fn(&str) -> String) -> Self {
        let changed = |text: Option<String>| text.map(|text| change(&text));
        match self {
            Self::Status(status) => Self::Status(StatusError {
                reason: changed(status.reason),
                message: changed(status.message),
                ..status
            }),
            Self::NotKubernetes {
                code,
                content_type,
                title,
            } => Self::NotKubernetes {
                code,
                content_type: change(&content_type),
                title: changed(title),
            },
            Self::OtherServer { code, to } => Self::OtherServer {
                code,
                to: change(&to),
            },
            Self::Garbled(what) => Self::Garbled(change(&what)),
            Self::NoConnection(TransportError::Proxy(what)) => {
                Self::NoConnection(TransportError::Proxy(change(&what)))
            }
            Self::NoConnection(TransportError::Other(what)) => {
                Self::NoConnection(TransportError::Other(change(&what)))
            }
            Self::NoConnection(_)
            | Self::Cut
            | Self::TimedOut(_)
            | Self::RunTimedOut(_)
            | Self::Expired(_) => self,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StatusError {
    pub(crate) code: u16,
    pub(crate) reason: Option<String>,
    pub(crate) message: Option<String>,
    pub(crate) retry_after: Option<Duration>,
}

impl StatusError {
    /// The user that the server's message names.
    pub(crate) fn user_named_in_message(&self) -> Option<String> {
        let message = self.message.as_deref()?;
        let rest = &message[message.find("User \"")? + "User ".len()..];
        // Go quotes strings as JSON does, for every name that is likely.
        serde_json::Deserializer::from_str(rest)
            .into_iter::<String>()
            .next()?
            .ok()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TransportError {
    #[error("the connection was refused")]
    Refused,
    #[error("the host name could not be resolved")]
    UnknownHost,
    #[error("the connection was closed without an answer")]
    Reset,
    #[error("no connection was made in time")]
    TimedOut,
    #[error("the proxy did not let the connection through: {}", short_escaped_excerpt(.0))]
    Proxy(String),
    #[error("the proxy asks for a name and a password, or rejects them")]
    ProxyLogin,
    #[error(transparent)]
    Tls(#[from] HandshakeError),
    #[error("the server does not use TLS")]
    NoTls,
    #[error("there is no connection: the server does not use HTTP")]
    NoHttp,
    #[error("there is no connection: {}", short_escaped_excerpt(.0))]
    Other(String),
}

impl TransportError {
    fn hint(&self) -> &'static str {
        match self {
            Self::Refused | Self::TimedOut | Self::Reset | Self::Other(_) => {
                "is the server up and its address right? \"kubectl config view{minify}{config}\" shows the kubeconfig"
            }
            Self::UnknownHost => {
                "is the address right, and the VPN up? \"kubectl config view{minify}{config}\" shows the kubeconfig"
            }
            Self::ProxyLogin => {
                "write them into the proxy's address, http://NAME:PASSWORD@HOST:PORT, in proxy-url of the kubeconfig or HTTPS_PROXY"
            }
            Self::Proxy(_) => "see proxy-url of the kubeconfig, HTTPS_PROXY and NO_PROXY",
            Self::NoHttp => {
                "write https:// in the server's address if its port uses TLS: \"kubectl config view{minify}{config}\" shows the kubeconfig"
            }
            Self::NoTls => "write http:// in the server's address if it is meant to be unencrypted",
            Self::Tls(error) => error.hint(),
        }
    }

    /// Finds the original cause of an error. Errors of proxies and the resolver are recognised by their text, because
    /// the library's types are private.
    fn from_error_chain(error: &(dyn Error + 'static)) -> Self {
        for error in error_and_its_causes(error) {
            if let Some(tls) = error.downcast_ref::<rustls::Error>() {
                return Self::from_tls_error(tls);
            }
            if let Some(known) = error.downcast_ref().and_then(Self::from_io_error) {
                return known;
            }
            if let Some(http) = error.downcast_ref::<hyper::Error>() {
                if http.is_parse() {
                    return Self::NoHttp;
                }
                if http.is_incomplete_message() || http.is_closed() || http.is_canceled() {
                    return Self::Reset;
                }
            }
            let text = error.to_string();
            if text.contains("dns error") {
                return Self::UnknownHost;
            }
            if ["tunnel error", "proxy", "socks", "SOCKS"]
                .iter()
                .any(|word| text.contains(word))
            {
                let text = innermost_message(error);
                return match text {
                    _ if text.contains("authorization required") => Self::ProxyLogin,
                    _ if text.contains("tunnel error") => {
                        Self::Proxy("it refused to connect, or could not".to_owned())
                    }
                    _ => Self::Proxy(text),
                };
            }
        }
        Self::Other(innermost_message(error))
    }

    fn from_io_error(error: &io::Error) -> Option<Self> {
        match error.kind() {
            io::ErrorKind::ConnectionRefused => Some(Self::Refused),
            io::ErrorKind::ConnectionReset | io::ErrorKind::ConnectionAborted | io::ErrorKind::BrokenPipe => {
                Some(Self::Reset)
            }
            io::ErrorKind::UnexpectedEof if error.get_ref().is_none_or(|it| !it.is::<rustls::Error>()) => {
                Some(Self::Reset)
            }
            io::ErrorKind::TimedOut => Some(Self::TimedOut),
            _ => None,
        }
    }

    fn from_tls_error(error: &rustls::Error) -> Self {
        if matches!(error, rustls::Error::InvalidMessage(_)) {
            return Self::NoTls;
        }
        Self::Tls(HandshakeError::from_rustls_error(error))
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use crate::collect::connect::tls::HandshakeError;
    use rustls::{AlertDescription, CertificateError};
    use std::error::Error;
    use std::fmt;
    use std::io;
    use std::time::Duration;

    /// An error as the layers of a client wrap it.
    #[derive(Debug)]
    struct Wrapped(io::Error);

    impl fmt::Display for Wrapped {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("client error (Connect)")
        }
    }

    impl Error for Wrapped {
        fn source(&self) -> Option<&(dyn Error + 'static)> {
            Some(&self.0)
        }
    }

    fn classify_io_error(error: io::Error) -> RequestError {
        RequestError::from_client_error(&Wrapped(error))
    }

    fn classify_tls_error(error: rustls::Error) -> RequestError {
        classify_io_error(io::Error::new(io::ErrorKind::InvalidData, error))
    }

    #[test]
    fn connections_that_fail_are_told_apart() {
        for (kind, fault) in [
            (io::ErrorKind::ConnectionRefused, TransportError::Refused),
            (io::ErrorKind::ConnectionReset, TransportError::Reset),
            (io::ErrorKind::UnexpectedEof, TransportError::Reset),
            (io::ErrorKind::TimedOut, TransportError::TimedOut),
        ] {
            assert_eq!(
                classify_io_error(kind.into()),
                RequestError::NoConnection(fault),
                "{kind:?}"
            );
        }
        let name = io::Error::other("dns error: no such name");
        assert_eq!(
            classify_io_error(name),
            RequestError::NoConnection(TransportError::UnknownHost)
        );
        let proxy = classify_io_error(io::Error::other("tunnel error: proxy authorization required"));
        assert_eq!(proxy, RequestError::NoConnection(TransportError::ProxyLogin));
        let proxy = classify_io_error(io::Error::other("tunnel error: unsuccessful"));
        assert_matches!(proxy, RequestError::NoConnection(TransportError::Proxy(why)) if why.contains("refused to connect"));
        assert_matches!(
            classify_io_error(io::Error::other("else")),
            RequestError::NoConnection(TransportError::Other(_))
        );
    }

    #[test]
    fn certificates_that_are_refused_say_why_and_what_to_do() {
        let certificate = |error| classify_tls_error(rustls::Error::InvalidCertificate(error));
        for (fault, words) in [
            (certificate(CertificateError::UnknownIssuer), "unknown authority"),
            (certificate(CertificateError::BadSignature), "unknown authority"),
            (certificate(CertificateError::Expired), "has expired"),
            (certificate(CertificateError::NotValidYet), "is not valid yet"),
            (
                certificate(CertificateError::NotValidForName),
                "not valid for the name",
            ),
            (
                classify_tls_error(rustls::Error::AlertReceived(AlertDescription::HandshakeFailure)),
                "no key, cipher or key exchange",
            ),
            (
                classify_tls_error(rustls::Error::AlertReceived(
                    AlertDescription::CertificateRequired,
                )),
                "requires a client certificate",
            ),
            (
                classify_tls_error(rustls::Error::InvalidMessage(
                    rustls::InvalidMessage::InvalidContentType,
                )),
                "does not use TLS",
            ),
        ] {
            assert!(fault.to_string().contains(words), "{fault}");
            assert!(fault.hint().is_some(), "{fault}");
        }
    }

    #[test]
    fn plain_http_on_a_port_of_tls_is_told_what_to_write() {
        let fault = RequestError::Status(StatusError {
            code: 400,
            message: Some("Client sent an HTTP request to an HTTPS server.".to_owned()),
            ..StatusError::default()
        });
        assert_eq!(fault.hint(), Some("write https:// in the server's address"));
    }

    #[test]
    fn the_user_that_was_refused_is_read_with_what_is_odd_in_its_name() {
        let user = |message: &str| {
            StatusError {
                message: Some(message.to_owned()),
                ..StatusError::default()
            }
            .user_named_in_message()
        };
        assert_eq!(
            user(r#"User "system:serviceaccount:a:b" cannot list"#).as_deref(),
            Some("system:serviceaccount:a:b")
        );
        assert_eq!(user(r#"User "a\"b" cannot"#).as_deref(), Some("a\"b"));
        assert_eq!(user(r#"User "a"#), None);
        assert_eq!(user("nobody"), None);
    }

    #[test]
    fn out_of_reach_is_what_the_control_plane_cannot_help_and_no_mistake_of_ours() {
        let status = |code| {
            RequestError::Status(StatusError {
                code,
                ..StatusError::default()
            })
        };
        for fault in [
            status(500),
            status(502),
            status(503),
            status(504),
            RequestError::Cut,
            RequestError::TimedOut(Duration::from_secs(1)),
            RequestError::RunTimedOut(Duration::from_secs(1)),
            RequestError::NoConnection(TransportError::Refused),
            RequestError::NoConnection(TransportError::Reset),
            RequestError::NoConnection(TransportError::TimedOut),
        ] {
            assert!(fault.is_server_unavailable(), "{fault}");
        }
        let page = |code| RequestError::NotKubernetes {
            code,
            content_type: "text/html".to_owned(),
            title: None,
        };
        for fault in [
            status(302),
            status(400),
            status(401),
            status(403),
            status(404),
            status(429),
            status(511),
            page(200),
            page(302),
            page(404),
            RequestError::Garbled("odd".to_owned()),
            RequestError::NoConnection(TransportError::NoTls),
            RequestError::NoConnection(TransportError::NoHttp),
            RequestError::NoConnection(TransportError::ProxyLogin),
            RequestError::NoConnection(TransportError::Tls(HandshakeError::Name(None))),
        ] {
            assert!(!fault.is_server_unavailable(), "{fault}");
        }
    }
}
