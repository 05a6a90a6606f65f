//! TLS by kubectl's rules, with rustls and AWS-LC in place of Go's library.
//!
//! [`config`] loads what a kubeconfig names, [`certificate`] parses one certificate as Go does, and [`verifier`] checks
//! a server's chain. [`error`] lists what can fail, and [`alert`] keeps the reason of a server that refuses the client's
//! certificate.

mod alert;
mod certificate;
mod config;
mod error;
mod verifier;

pub(super) use alert::TlsAlertPreservingStream;
pub(crate) use config::{
    CaBundle, ClientIdentity, ServerTrust, client_config, decode_bundle, load_file_or_base64,
};
#[cfg(test)]
pub(crate) use error::CertificateError;
pub(crate) use error::{HandshakeError, TlsError};

/// The cryptography of every connection, also of the gate server's. Like kubectl, it prefers X25519MLKEM768.
pub(crate) fn crypto_provider() -> rustls::crypto::CryptoProvider {
    rustls::crypto::aws_lc_rs::default_provider()
}

#[cfg(test)]
mod tests;
