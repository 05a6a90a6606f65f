//! TLS by kubectl's rules, with rustls and ring in place of Go's library.
//!
//! [`config`] loads what a kubeconfig names, [`certificate`] parses one certificate as Go does, and [`verifier`] checks
//! a server's chain. [`error`] lists what can fail, and [`alert`] keeps the reason of a server that refuses the client's
//! certificate.

mod alert;
mod certificate;
mod config;
mod error;
mod verifier;

pub(super) use alert::KeepAlert;
pub(crate) use config::{Bundle, Identity, Trust, bundle, client_config, load};
#[cfg(test)]
pub(crate) use error::CertificateError;
pub(crate) use error::{HandshakeError, TlsError};

/// The cryptography of every connection, also of the gate server's.
#[expect(
    deprecated,
    reason = "ring has no post-quantum key exchange; Cargo.toml says why it is used"
)]
pub(crate) fn crypto_provider() -> rustls::crypto::CryptoProvider {
    rustls::crypto::ring::default_provider()
}

#[cfg(test)]
mod tests;
