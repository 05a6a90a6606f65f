//! Tests of certificates and bundles. `tests/cluster/connect` connects to real servers of every type.

use std::time::Duration;

use rcgen::{BasicConstraints, CertificateParams, IsCa, KeyPair};
use rustls::client::danger::ServerCertVerifier;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};

use super::certificate::Certificate;
use super::config::parse_certificates;
use super::verifier::{TrustedCertificates, Verifier};
use super::*;

const NOW: UnixTime = UnixTime::since_unix_epoch(Duration::from_hours(500_000));

/// A self-signed certificate, PEM, valid at any time.
fn self_signed_pem(change: impl FnOnce(&mut CertificateParams)) -> String {
    let mut params = CertificateParams::new(vec!["k.example".to_owned()]).unwrap();
    change(&mut params);
    params.self_signed(&KeyPair::generate().unwrap()).unwrap().pem()
}

fn mark_as_authority(params: &mut CertificateParams) {
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
}

fn count_certificates(pem: &str) -> Result<usize, TlsError> {
    parse_certificates(pem.as_bytes()).map(|found| found.len())
}

#[test]
fn what_cannot_be_parsed_is_passed_over_and_named_where_it_is_alone() {
    let broken = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
    let error = count_certificates(broken).unwrap_err().to_string();
    assert!(
        error.starts_with("the certificate authority cannot be parsed"),
        "{error}"
    );
    assert_eq!(
        count_certificates(&format!("text\n{broken}{}", self_signed_pem(mark_as_authority))).unwrap(),
        1
    );
    let key = KeyPair::generate().unwrap().serialize_pem();
    for text in ["", "nothing", &key] {
        std::assert_matches!(
            count_certificates(text),
            Err(TlsError::NoCertificate(_)),
            "{text}"
        );
    }
}

#[test]
fn a_server_may_have_a_certificate_that_is_trusted_itself_while_it_is_valid() {
    let asked = |pem: &str, name: &str, now| {
        let trusted = Verifier::Trusted(TrustedCertificates::new(
            parse_certificates(pem.as_bytes()).unwrap(),
        ));
        let certificate = CertificateDer::from_pem_slice(pem.as_bytes()).unwrap();
        let name = ServerName::try_from(name.to_owned()).unwrap();
        trusted
            .verify_server_cert(&certificate, &[], &name, &[], now)
            .map(drop)
    };
    for pem in [self_signed_pem(|_| {}), self_signed_pem(mark_as_authority)] {
        asked(&pem, "k.example", NOW).unwrap();
        assert!(asked(&pem, "other.example", NOW).is_err());
    }
    let until_2030 = self_signed_pem(|params| params.not_after = rcgen::date_time_ymd(2030, 1, 1));
    asked(&until_2030, "k.example", NOW).unwrap();
    let later = UnixTime::since_unix_epoch(Duration::from_secs(1_900_000_000));
    let error = asked(&until_2030, "k.example", later).unwrap_err();
    assert_eq!(
        HandshakeError::from_rustls_error(&error),
        HandshakeError::Server(CertificateError::Expired)
    );
}

#[test]
fn the_time_of_a_certificate_is_told_whatever_it_is_for() {
    let checked = |pem: &str| {
        let der = CertificateDer::from_pem_slice(pem.as_bytes()).unwrap();
        Certificate::parse(&der).unwrap().check_validity_period(NOW)
    };
    let client = self_signed_pem(|params| {
        params.not_after = rcgen::date_time_ymd(2020, 1, 1);
        params.extended_key_usages = vec![rcgen::ExtendedKeyUsagePurpose::ClientAuth];
    });
    assert_eq!(checked(&client), Err(CertificateError::Expired));
    let from_2040 = self_signed_pem(|params| params.not_before = rcgen::date_time_ymd(2040, 1, 1));
    assert_eq!(checked(&from_2040), Err(CertificateError::NotYetValid));
    assert_eq!(checked(&self_signed_pem(|_| {})), Ok(()));
}

#[test]
fn the_hint_for_a_server_with_nothing_in_common_advises_only_the_curves_that_are_offered() {
    use rustls::NamedGroup;
    let (hint, offered) = (
        HandshakeError::NothingInCommon.hint(),
        crypto_provider().kx_groups,
    );
    for (name, curve) in [
        ("X25519", NamedGroup::X25519),
        ("P-256", NamedGroup::secp256r1),
        ("P-384", NamedGroup::secp384r1),
        ("P-521", NamedGroup::secp521r1),
    ] {
        assert_eq!(
            hint.contains(name),
            offered.iter().any(|it| it.name() == curve),
            "{name}"
        );
    }
}
