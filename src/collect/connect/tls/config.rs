//! The TLS configuration: which servers are trusted, and the client's own certificate and key. A kubeconfig gives each
//! as the path of a file or as its content in base64.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use rustls::ClientConfig;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::{CertifiedKey, SingleCertAndKey};

use super::certificate::Certificate;
use super::crypto_provider;
use super::error::{CertificateError, TlsError};
use super::verifier::{TrustedCertificates, Verifier};
use crate::collect::masking::SecretString;
use crate::collect::small_file;

/// How a server's certificate is verified.
pub(crate) enum ServerTrust<'a> {
    /// Trusts the certificates from a kubeconfig, in PEM.
    Certificates(&'a [u8]),
    System,
    Everything,
}

pub(crate) fn client_config(
    trust: &ServerTrust<'_>,
    identity: Option<&ClientIdentity>,
) -> Result<ClientConfig, TlsError> {
    let verifier = match trust {
        ServerTrust::Certificates(pem) => {
            Verifier::Trusted(TrustedCertificates::new(parse_certificates(pem)?))
        }
        ServerTrust::System => system_verifier()?,
        ServerTrust::Everything => Verifier::Unverified,
    };
    let provider = Arc::new(crypto_provider());
    let config = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(TlsError::Unusable)?
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(verifier));
    Ok(match identity {
        Some(identity) => {
            config.with_client_cert_resolver(Arc::new(SingleCertAndKey::from(identity.key.clone())))
        }
        None => config.with_no_client_auth(),
    })
}

/// The certificates of a bundle. As in Go, those that cannot be parsed are ignored, unless none is left.
pub(super) fn parse_certificates(pem: &[u8]) -> Result<Vec<Certificate>, TlsError> {
    const WHAT: &str = "the certificate authority";
    let (mut parsed, mut refused) = (Vec::new(), None);
    for certificate in CertificateDer::pem_slice_iter(pem) {
        let certificate = certificate.map_err(|error| CertificateError::malformed(&error.to_string()));
        match certificate.and_then(|der| Certificate::parse(&der)) {
            Ok(certificate) => parsed.push(certificate),
            Err(error) => refused = Some(error),
        }
    }
    match refused {
        _ if !parsed.is_empty() => Ok(parsed),
        Some(error) => Err(TlsError::Certificate(WHAT, error)),
        None => Err(TlsError::NoCertificate(WHAT)),
    }
}

/// The decoded certificates of a CA bundle, which are the same in any order and with any line breaks.
pub(crate) type CaBundle = BTreeSet<Vec<u8>>;

pub(crate) fn decode_bundle(pem: &[u8]) -> CaBundle {
    let decoded = CertificateDer::pem_slice_iter(pem).flatten();
    decoded.map(|der| der.to_vec()).collect()
}

/// A verifier that trusts the system's certificate authorities, which are read from files as in Go.
#[cfg(not(any(windows, target_vendor = "apple")))]
fn system_verifier() -> Result<Verifier, TlsError> {
    let found = rustls_native_certs::load_native_certs();
    let certificates: Vec<_> = found
        .certs
        .iter()
        .filter_map(|der| Certificate::parse(der).ok())
        .collect();
    if certificates.is_empty() {
        let why = found.errors.first().map(|error| format!(": {error}"));
        return Err(TlsError::NoSystemAuthority(why.unwrap_or_default()));
    }
    Ok(Verifier::Trusted(TrustedCertificates::new(certificates)))
}

/// The certificate verifier of Windows or macOS, which Go uses there too.
#[cfg(any(windows, target_vendor = "apple"))]
fn system_verifier() -> Result<Verifier, TlsError> {
    let verifier = rustls_platform_verifier::Verifier::new(Arc::new(crypto_provider()));
    let verifier = verifier.map_err(|error| TlsError::NoSystemAuthority(format!(": {error}")))?;
    Ok(Verifier::System(verifier))
}

const WHAT: &str = "the client certificate";

/// The client's certificate and key.
#[derive(Clone, Debug)]
pub(crate) struct ClientIdentity {
    pub(crate) key: Arc<CertifiedKey>,
    pub(crate) certificate: Arc<Certificate>,
}

impl ClientIdentity {
    pub(crate) fn new(certificate_pem: &[u8], key_pem: &SecretString) -> Result<Self, TlsError> {
        let chain: Vec<_> = CertificateDer::pem_slice_iter(certificate_pem)
            .collect::<Result<_, _>>()
            .map_err(|_| TlsError::NoCertificate(WHAT))?;
        let own = chain.first().ok_or(TlsError::NoCertificate(WHAT))?;
        let own = Certificate::parse(own).map_err(|error| TlsError::Certificate(WHAT, error))?;
        let key = PrivateKeyDer::from_pem_slice(key_pem.expose().as_bytes()).map_err(|_| TlsError::NoKey)?;
        let key = crypto_provider()
            .key_provider
            .load_private_key(key)
            .map_err(|_| TlsError::KeyKind(own.unsupported_key.unwrap_or("an unknown kind")))?;
        if key.public_key().is_some_and(|public| *public != *own.public_key) {
            return Err(TlsError::KeyMismatch);
        }
        Ok(Self {
            key: Arc::new(CertifiedKey::new(chain, key)),
            certificate: Arc::new(own),
        })
    }
}

pub(crate) fn load_file_or_base64(
    name_in_errors: &'static str,
    file: Option<&str>,
    base64_data: Option<&str>,
) -> Result<Option<Vec<u8>>, TlsError> {
    if let Some(data) = base64_data {
        let compact: String = data.split_ascii_whitespace().collect();
        let decoded = STANDARD
            .decode(compact)
            .map_err(|_| TlsError::Base64(name_in_errors))?;
        return Ok(Some(decoded));
    }
    file.map(|path| {
        small_file::read(path).map_err(|source| TlsError::Read {
            what: name_in_errors,
            path: PathBuf::from(path),
            source,
        })
    })
    .transpose()
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    #[test]
    fn half_an_identity_and_two_halves_that_do_not_fit_are_named() {
        let made = || {
            let key = rcgen::KeyPair::generate().unwrap();
            let params = rcgen::CertificateParams::new(Vec::new()).unwrap();
            (params.self_signed(&key).unwrap().pem(), key.serialize_pem())
        };
        let checked = |certificate: &str, key: &str| {
            ClientIdentity::new(certificate.as_bytes(), &SecretString::new(key)).map(drop)
        };
        let ((certificate, key), (_, other)) = (made(), made());
        checked(&certificate, &key).unwrap();
        assert_matches!(checked(&certificate, &other), Err(TlsError::KeyMismatch));
        assert_matches!(checked(&certificate, &certificate), Err(TlsError::NoKey));
        assert_matches!(checked(&key, &key), Err(TlsError::NoCertificate(_)));
        let v1 = include_str!("samples/client-v1.pem");
        assert_matches!(checked(v1, &key), Err(TlsError::KeyMismatch));
    }

    #[test]
    fn data_is_base64_with_or_without_line_breaks() {
        let load = |data| load_file_or_base64("the certificate authority", Some("/no/such/file"), Some(data));
        assert_eq!(load("Q0\n E=\n").unwrap().unwrap(), b"CA");
        assert_matches!(load("!"), Err(TlsError::Base64(_)));
        let file = super::load_file_or_base64("the client key", Some("/no/such/file"), None).unwrap_err();
        assert_eq!(file.to_string(), "the client key /no/such/file cannot be read");
    }
}
