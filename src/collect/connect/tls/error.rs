//! Why TLS fails: before a handshake ([`TlsError`]) or in one ([`HandshakeError`]). A [`CertificateError`] says what is
//! wrong with a certificate, and whether kubectl accepts it anyway.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use rustls::{AlertDescription, CertificateError as Refusal, OtherError};

use crate::text::short_escaped_excerpt;

#[derive(Debug, thiserror::Error)]
pub enum TlsError {
    #[error("{what} {} cannot be read", .path.display())]
    Read {
        what: &'static str,
        path: PathBuf,
        source: io::Error,
    },
    #[error("{0} of the kubeconfig is not base64")]
    Base64(&'static str),
    /// The client certificate or the certificate authority has no certificate in PEM.
    #[error("{0} holds no PEM certificate")]
    NoCertificate(&'static str),
    #[error("{0} {1}")]
    Certificate(&'static str, CertificateError),
    #[error("no certificate authority is configured, and the system has none{0}")]
    NoSystemAuthority(String),
    #[error("TLS could not be set up: {0}")]
    Unusable(rustls::Error),
    /// The client key is not PEM, or it is encrypted.
    #[error("the client key holds no PEM private key, or an encrypted one")]
    NoKey,
    /// The crypto library, AWS-LC, does not support this type of client key.
    #[error("the client key is of a kind that this program cannot use, although kubectl may: {0}")]
    KeyKind(&'static str),
    /// The client key does not belong to the client certificate.
    #[error("the client key does not belong to the client certificate")]
    KeyMismatch,
}

impl TlsError {
    pub(crate) fn hint(&self) -> &'static str {
        match self {
            Self::KeyKind(_) => {
                "run \"kubectl proxy{flags}\" beside it and give --server http://127.0.0.1:8001, or use a key of ECDSA P-256, P-384 or P-521, \
                 Ed25519, or RSA from 2048 bits on"
            }
            Self::NoSystemAuthority(_) => "give the CA with --certificate-authority FILE",
            Self::NoKey => "decrypt an encrypted key with \"openssl pkey -in FILE -out FILE\"",
            Self::Unusable(_)
            | Self::KeyMismatch
            | Self::Read { .. }
            | Self::Base64(_)
            | Self::NoCertificate(_)
            | Self::Certificate(..) => {
                "check the files and data that the kubeconfig names: \"kubectl config view{minify}{config}\""
            }
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HandshakeError {
    /// No trusted authority signed the server's certificate.
    #[error("the server's certificate is signed by an unknown authority")]
    UnknownAuthority,
    /// The server's certificate is not valid for the server's name. Holds the names that it is valid for, if they are known.
    #[error("the server's certificate is not valid for the name or address in use{}", valid_names_suffix(.0.as_deref()))]
    Name(Option<Vec<String>>),
    #[error("the server's certificate {}{}", .0, suffix_on_whether_kubectl_accepts(.0))]
    Server(CertificateError),
    /// A CA certificate in the server's chain, possibly the trusted root itself, is rejected for this reason.
    #[error("a CA above the server's certificate {}{}", .0, suffix_on_whether_kubectl_accepts(.0))]
    Authority(CertificateError),
    #[error("the server supports no TLS of version 1.2 or newer")]
    OldProtocol,
    /// The server and this program support no common cipher or key type.
    #[error(
        "the server has no key, cipher or key exchange that this program supports; kubectl may support it"
    )]
    NothingInCommon,
    /// The server rejects the client's certificate, or requires one.
    #[error("the server {0}")]
    ClientRefused(&'static str),
    #[error("the TLS handshake failed: {0}")]
    Other(String),
}

impl HandshakeError {
    /// Classifies an error of rustls.
    pub(crate) fn from_rustls_error(error: &rustls::Error) -> Self {
        match error {
            rustls::Error::InvalidCertificate(refusal) => Self::from_certificate_refusal(refusal),
            rustls::Error::AlertReceived(alert) => Self::from_alert(*alert, error),
            other => Self::Other(short_escaped_excerpt(&other.to_string())),
        }
    }

    fn from_certificate_refusal(refusal: &Refusal) -> Self {
        match refusal {
            Refusal::UnknownIssuer | Refusal::BadSignature => Self::UnknownAuthority,
            Refusal::Expired | Refusal::ExpiredContext { .. } => Self::Server(CertificateError::Expired),
            Refusal::NotValidYet | Refusal::NotValidYetContext { .. } => {
                Self::Server(CertificateError::NotYetValid)
            }
            Refusal::NotValidForName | Refusal::NotValidForNameContext { .. } => Self::Name(None),
            Refusal::Other(other) => match other.0.downcast_ref::<Self>() {
                Some(ours) => ours.clone(),
                // The system's verifier has its own message, which rustls would print as a structure.
                None => Self::Other(short_escaped_excerpt(&other.0.to_string())),
            },
            _ => Self::Other(short_escaped_excerpt(&refusal.to_string())),
        }
    }

    /// Converts an error from webpki's verification of a certificate chain.
    pub(super) fn from_webpki_error(error: &webpki::Error) -> Self {
        use webpki::Error;
        match error {
            // An authority with the same name and another key: the cluster was created again.
            Error::UnknownIssuer | Error::InvalidSignatureForPublicKey => Self::UnknownAuthority,
            Error::CaUsedAsEndEntity => Self::Server(CertificateError::AuthorityAsServer),
            Error::UnsupportedCertVersion => Self::Server(CertificateError::OldVersion),
            Error::MaximumPathDepthExceeded => Self::Server(CertificateError::ChainTooLong),
            Error::CertExpired { .. } => Self::Authority(CertificateError::Expired),
            Error::CertNotValidYet { .. } => Self::Authority(CertificateError::NotYetValid),
            Error::EndEntityUsedAsCa => Self::Authority(CertificateError::NotAnAuthority),
            Error::PathLenConstraintViolated => Self::Authority(CertificateError::PathLength),
            Error::NameConstraintViolation => Self::Authority(CertificateError::NameConstraints),
            Error::UnsupportedCriticalExtension => Self::Authority(CertificateError::OtherCritical),
            other => Self::Other(short_escaped_excerpt(&other.to_string())),
        }
    }

    fn from_alert(alert: AlertDescription, error: &rustls::Error) -> Self {
        match alert {
            AlertDescription::CertificateRequired => Self::ClientRefused("requires a client certificate"),
            AlertDescription::CertificateExpired => {
                Self::ClientRefused("refused the client certificate: it has expired")
            }
            AlertDescription::UnknownCA => {
                Self::ClientRefused("refused the client certificate: its CA is unknown there")
            }
            AlertDescription::BadCertificate
            | AlertDescription::CertificateUnknown
            | AlertDescription::CertificateRevoked
            | AlertDescription::UnsupportedCertificate => {
                Self::ClientRefused("refused the client certificate")
            }
            AlertDescription::HandshakeFailure => Self::NothingInCommon,
            AlertDescription::ProtocolVersion => Self::OldProtocol,
            _ => Self::Other(short_escaped_excerpt(&error.to_string())),
        }
    }

    pub(crate) fn hint(&self) -> &'static str {
        match self {
            Self::UnknownAuthority => {
                "give the CA with --certificate-authority FILE, or do not verify with --insecure-skip-tls-verify"
            }
            Self::Name(_) => {
                "use a name in its certificate as the server's address, or give that name with --tls-server-name NAME"
            }
            Self::Server(error) | Self::Authority(error) => certificate_hint(error),
            Self::OldProtocol => "enable TLS 1.2 or 1.3 on the server",
            // A key of P-521 is not advised: with TLS 1.2, a server may use a key only if the client offers its curve for the
            // key exchange, and rustls does not offer that one.
            Self::NothingInCommon => {
                "where kubectl works, run \"kubectl proxy{flags}\" beside it and give --server http://127.0.0.1:8001; else give the server a \
                 key of ECDSA P-256 or P-384, Ed25519 or RSA, a key exchange by ECDHE with X25519, P-256 or P-384, and a cipher of \
                 AES-GCM or ChaCha20"
            }
            Self::ClientRefused(_) => {
                "log in again, or use a client certificate of this cluster: --client-certificate FILE --client-key FILE"
            }
            Self::Other(_) => "check whether \"kubectl get --raw /version{flags}\" works",
        }
    }
}

impl From<HandshakeError> for rustls::Error {
    fn from(error: HandshakeError) -> Self {
        Self::InvalidCertificate(Refusal::Other(OtherError(Arc::new(error))))
    }
}

fn certificate_hint(error: &CertificateError) -> &'static str {
    match error {
        CertificateError::Expired | CertificateError::NotYetValid => {
            "renew the certificate (kubeadm: \"kubeadm certs check-expiration\"), and check both clocks"
        }
        CertificateError::AuthorityAsServer => {
            "give it with --certificate-authority FILE if it is the server's own; else run \"kubectl proxy{flags}\" beside it and give \
             --server http://127.0.0.1:8001, or do not verify with --insecure-skip-tls-verify"
        }
        _ if error.outcome_in_kubectl() == KubectlOutcome::Refuses => {
            "issue another certificate, or do not verify with --insecure-skip-tls-verify"
        }
        _ => {
            "where kubectl works, run \"kubectl proxy{flags}\" beside it and give --server http://127.0.0.1:8001, or do not verify with \
             --insecure-skip-tls-verify"
        }
    }
}

fn suffix_on_whether_kubectl_accepts(error: &CertificateError) -> &'static str {
    match error.outcome_in_kubectl() {
        KubectlOutcome::Accepts => "; kubectl accepts this, this program does not",
        KubectlOutcome::MayAccept => "; kubectl may accept it",
        KubectlOutcome::Refuses => "",
    }
}

/// The last part of the error for a wrong server name: the first few names that the certificate is valid for.
fn valid_names_suffix(names: Option<&[String]>) -> String {
    const SHOWN: usize = 8;
    match names {
        None => String::new(),
        Some([]) => "; it has no names".to_owned(),
        Some(names) => {
            let shown: Vec<_> = names
                .iter()
                .take(SHOWN)
                .map(|name| short_escaped_excerpt(name))
                .collect();
            let more = if names.len() > SHOWN { ", …" } else { "" };
            format!("; it is for {}{more}", shown.join(", "))
        }
    }
}

/// Why a certificate is rejected. Each message completes a sentence that starts with a subject such as "the server's
/// certificate".
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CertificateError {
    #[error("cannot be parsed: {0}")]
    Malformed(String),
    #[error("has a negative serial number")]
    NegativeSerial,
    #[error("has an IP address of {0} bytes as a name")]
    AddressLength(usize),
    #[error("has a URI as a name that this program cannot parse")]
    Uri,
    #[error("has expired")]
    Expired,
    #[error("is not valid yet")]
    NotYetValid,
    #[error("has a critical extension that is unknown")]
    UnknownCritical,
    #[error("has a critical extension that this program does not check")]
    OtherCritical,
    #[error("is not for servers (extended key usage)")]
    NotForServers,
    #[error("is not a certificate authority (basic constraints)")]
    NotAnAuthority,
    #[error("may not sign certificates (key usage)")]
    MayNotSign,
    #[error("allows fewer CAs below it than there are (path length)")]
    PathLength,
    #[error("may not sign for this name or address (name constraints)")]
    NameConstraints,
    #[error("has name constraints of a kind that this program does not check")]
    OtherNameConstraints,
    #[error("has names that this program does not check against name constraints")]
    UnconstrainableNames,
    #[error("has policy rules, which this program does not check")]
    PolicyRules,
    #[error("has the name and the key of a certificate that it signed")]
    Loop,
    #[error("has more than six CAs between it and the trusted one")]
    ChainTooLong,
    #[error("is marked as a certificate authority")]
    AuthorityAsServer,
    #[error("is of X.509 version 1 or 2, which has no field for the server's name")]
    OldVersion,
    #[error("is signed with {0}")]
    Signature(&'static str),
    #[error("has a key of {0}")]
    Key(&'static str),
}

/// What kubectl does with a certificate that is rejected here.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KubectlOutcome {
    Accepts,
    Refuses,
    /// kubectl checks more than this program does, and may accept or reject the certificate.
    MayAccept,
}

impl CertificateError {
    pub(super) fn malformed(reason: &str) -> Self {
        Self::Malformed(reason.to_owned())
    }

    pub(crate) fn outcome_in_kubectl(&self) -> KubectlOutcome {
        match self {
            Self::ChainTooLong | Self::Key(_) => KubectlOutcome::Accepts,
            Self::OtherCritical
            | Self::Uri
            | Self::OtherNameConstraints
            | Self::UnconstrainableNames
            | Self::PolicyRules
            | Self::AuthorityAsServer => KubectlOutcome::MayAccept,
            _ => KubectlOutcome::Refuses,
        }
    }
}

impl From<x509_cert::der::Error> for CertificateError {
    fn from(error: x509_cert::der::Error) -> Self {
        Self::Malformed(error.to_string())
    }
}
