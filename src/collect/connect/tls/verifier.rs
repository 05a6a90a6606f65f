//! Verifies servers: webpki builds chains and checks signatures, names and name constraints; then each chain must also
//! pass the checks of Go's crypto/x509 that webpki does not make.

use std::cell::RefCell;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, TrustAnchor, UnixTime};
use rustls::{DigitallySignedStruct, Error, SignatureScheme};
use webpki::{EndEntityCert, ExtendedKeyUsageValidator, KeyPurposeIdIter, VerifiedPath};

use super::certificate::{self, Certificate};
use super::error::{CertificateError, HandshakeError};

/// The trusted certificates: authorities, and pinned server certificates.
#[derive(Debug)]
pub(super) struct TrustedCertificates {
    /// The certificates that can be an authority. `anchors` has webpki's form of each, in the same order.
    authorities: Vec<Certificate>,
    anchors: Vec<TrustAnchor<'static>>,
    /// The trusted certificates that webpki does not accept as a CA. Only a server that presents one of them is trusted by
    /// it.
    others: Vec<Certificate>,
}

impl TrustedCertificates {
    pub(super) fn new(certificates: impl IntoIterator<Item = Certificate>) -> Self {
        let mut trusted = Self {
            authorities: Vec::new(),
            anchors: Vec::new(),
            others: Vec::new(),
        };
        for certificate in certificates {
            match webpki::anchor_from_trusted_cert(&certificate.der).map(|anchor| anchor.to_owned()) {
                Ok(anchor) => {
                    trusted.anchors.push(anchor);
                    trusted.authorities.push(certificate);
                }
                Err(_) => trusted.others.push(certificate),
            }
        }
        trusted
    }

    fn certificates(&self) -> impl Iterator<Item = &Certificate> {
        self.authorities.iter().chain(&self.others)
    }

    fn verify_server_certificate(
        &self,
        (leaf_der, leaf): (&CertificateDer<'_>, &Certificate),
        (intermediates_der, intermediates): (&[CertificateDer<'_>], &[Certificate]),
        expected_server_name: &ServerName<'_>,
        now: UnixTime,
    ) -> Result<(), HandshakeError> {
        leaf.check_usable_in_server_chain(now)
            .map_err(HandshakeError::Server)?;
        let parsed =
            EndEntityCert::try_from(leaf_der).map_err(|error| HandshakeError::from_webpki_error(&error))?;
        // A server certificate that is itself trusted needs no authority.
        if !self.certificates().any(|trusted| trusted.der == leaf.der) {
            self.verify_chain(&parsed, leaf, intermediates_der, intermediates, now)?;
        }
        match parsed.verify_is_valid_for_subject_name(expected_server_name) {
            Err(webpki::Error::CertNotValidForName(_)) => Err(HandshakeError::Name(Some(
                certificate::host_names_for_message(&leaf.alternative_names),
            ))),
            checked => checked.map_err(|error| HandshakeError::from_webpki_error(&error)),
        }
    }

    fn verify_chain(
        &self,
        webpki_leaf: &EndEntityCert<'_>,
        leaf: &Certificate,
        intermediates_der: &[CertificateDer<'_>],
        intermediates: &[Certificate],
        now: UnixTime,
    ) -> Result<(), HandshakeError> {
        let refused = RefCell::new(None);
        let check = |path: &VerifiedPath<'_>| {
            self.check_chain_as_go_x509_does(path, leaf, intermediates, now)
                .map_err(|why| {
                    refused.replace(Some(why));
                    webpki::Error::UnknownIssuer
                })
        };
        let (algorithms, anchors) = (signature_algorithms().all, &self.anchors);
        match webpki_leaf.verify_for_usage(
            algorithms,
            anchors,
            intermediates_der,
            now,
            SkipKeyUsageCheck,
            None,
            Some(&check),
        ) {
            Ok(_) => Ok(()),
            Err(error) => Err(refused
                .into_inner()
                .or_else(|| self.refine_webpki_error(&error, leaf, intermediates))
                .unwrap_or_else(|| HandshakeError::from_webpki_error(&error))),
        }
    }

    /// Applies to a certificate chain that webpki has accepted the further checks that Go's crypto/x509 makes.
    fn check_chain_as_go_x509_does(
        &self,
        path: &VerifiedPath<'_>,
        leaf: &Certificate,
        intermediates: &[Certificate],
        now: UnixTime,
    ) -> Result<(), HandshakeError> {
        leaf.reject_policy_extensions().map_err(HandshakeError::Server)?;
        let mut chain = vec![leaf];
        for used in path.intermediate_certificates() {
            let Some(authority) = intermediates.iter().find(|it| it.der == used.der()) else {
                return Err(HandshakeError::UnknownAuthority);
            };
            let checked = authority.reject_policy_extensions();
            let checked = checked.and_then(|()| authority.check_as_authority(chain.len() - 1, now));
            checked.map_err(HandshakeError::Authority)?;
            chain.push(authority);
        }
        let anchor = self
            .anchors
            .iter()
            .position(|anchor| std::ptr::eq(anchor, path.anchor()));
        let Some(trusted) = anchor.map(|at| &self.authorities[at]) else {
            return Err(HandshakeError::UnknownAuthority);
        };
        trusted
            .check_as_authority(chain.len() - 1, now)
            .map_err(HandshakeError::Authority)?;
        let is_constrained = chain[1..]
            .iter()
            .chain([&trusted])
            .any(|it| it.name_constraints.is_some());
        if is_constrained
            && chain
                .iter()
                .any(|it| certificate::has_name_unsupported_by_name_constraints(&it.alternative_names))
        {
            return Err(HandshakeError::Server(CertificateError::UnconstrainableNames));
        }
        if chain
            .iter()
            .any(|below| below.has_same_subject_key_and_names(trusted))
        {
            return Err(HandshakeError::Authority(CertificateError::Loop));
        }
        Ok(())
    }

    /// Replaces an error of webpki by a more precise one, if possible: one that names the unsupported algorithm or key, or
    /// says that a critical extension is unknown to Go too.
    fn refine_webpki_error(
        &self,
        error: &webpki::Error,
        leaf: &Certificate,
        intermediates: &[Certificate],
    ) -> Option<HandshakeError> {
        match error {
            webpki::Error::UnsupportedCriticalExtension => intermediates
                .iter()
                .find(|it| it.has_unknown_critical)
                .map(|_| HandshakeError::Authority(CertificateError::UnknownCritical)),
            webpki::Error::InvalidSignatureForPublicKey
            | webpki::Error::UnsupportedSignatureAlgorithmContext(_)
            | webpki::Error::UnsupportedSignatureAlgorithmForPublicKeyContext(_) => {
                self.unsupported_algorithm_error(leaf, intermediates)
            }
            _ => None,
        }
    }

    fn unsupported_algorithm_error(
        &self,
        leaf: &Certificate,
        intermediates: &[Certificate],
    ) -> Option<HandshakeError> {
        let below = || std::iter::once(leaf).chain(intermediates);
        let issued = |authority: &Certificate| below().any(|it| it.issuer == authority.subject);
        let key = self
            .certificates()
            .chain(intermediates)
            .filter(|it| issued(it))
            .find_map(|it| it.unsupported_key);
        match key {
            Some(key) => Some(HandshakeError::Authority(CertificateError::Key(key))),
            None => below()
                .find_map(|it| it.unsupported_signature)
                .map(|it| HandshakeError::Server(CertificateError::Signature(it))),
        }
    }
}

/// Skips webpki's check of extended key usages: they are checked in the finished chain by Go's rule.
struct SkipKeyUsageCheck;

impl ExtendedKeyUsageValidator for SkipKeyUsageCheck {
    fn validate(&self, _: KeyPurposeIdIter<'_, '_>) -> Result<(), webpki::Error> {
        Ok(())
    }
}

/// How the API server's certificate is verified: against given certificates, by the operating system, or not at all.
#[derive(Debug)]
pub(super) enum Verifier {
    Trusted(TrustedCertificates),
    #[cfg(any(windows, target_vendor = "apple"))]
    System(rustls_platform_verifier::Verifier),
    /// Accepts every server whose certificates Go can parse.
    Unverified,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        server: &CertificateDer<'_>,
        sent: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let leaf = Certificate::parse(server).map_err(HandshakeError::Server)?;
        // Go ends the handshake if it cannot parse a certificate that the server sent, even an unused one.
        let parsed = sent
            .iter()
            .map(|der| Certificate::parse(der))
            .collect::<Result<Vec<_>, _>>();
        let intermediates = parsed.map_err(HandshakeError::Authority)?;
        match self {
            Self::Trusted(trusted) => {
                trusted.verify_server_certificate((server, &leaf), (sent, &intermediates), name, now)?;
            }
            #[cfg(any(windows, target_vendor = "apple"))]
            #[expect(clippy::used_underscore_binding, reason = "only this verifier reads it")]
            Self::System(system) => {
                return system.verify_server_cert(server, sent, name, _ocsp_response, now);
            }
            Self::Unverified => {}
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        server: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        if matches!(self, Self::Unverified) {
            return Ok(HandshakeSignatureValid::assertion());
        }
        verify_tls12_signature(message, server, signature, &signature_algorithms())
            .map_err(|error| replace_error_if_key_unsupported(error, server))
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        server: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        if matches!(self, Self::Unverified) {
            return Ok(HandshakeSignatureValid::assertion());
        }
        verify_tls13_signature(message, server, signature, &signature_algorithms())
            .map_err(|error| replace_error_if_key_unsupported(error, server))
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        signature_algorithms().supported_schemes()
    }
}

fn signature_algorithms() -> WebPkiSupportedAlgorithms {
    super::crypto_provider().signature_verification_algorithms
}

/// The error for a failed handshake signature. It names the type of the server's key if rustls does not support it.
fn replace_error_if_key_unsupported(error: Error, server_certificate: &CertificateDer<'_>) -> Error {
    match Certificate::parse(server_certificate)
        .ok()
        .and_then(|it| it.unsupported_key)
    {
        Some(kind) => HandshakeError::Server(CertificateError::Key(kind)).into(),
        None => error,
    }
}
