//! Parses an X.509 certificate as Go's crypto/x509 does, so that nothing is accepted here that kubectl rejects: what Go
//! cannot parse is an error, and what Go checks in a chain is kept. [`super::verifier`] builds the chains.

use std::net::IpAddr;
use std::ops::RangeInclusive;

use rustls::pki_types::{CertificateDer, UnixTime};
use x509_cert::certificate::{CertificateInner, Profile, TbsCertificateInner};
use x509_cert::der::asn1::{Any, BitStringRef, ObjectIdentifier, UintRef};
use x509_cert::der::oid::db::rfc5280;
use x509_cert::der::oid::db::rfc5912::{
    self, ID_EC_PUBLIC_KEY, RSA_ENCRYPTION, SECP_224_R_1, SECP_256_R_1, SECP_384_R_1, SECP_521_R_1,
};
use x509_cert::der::oid::db::rfc8410::ID_ED_25519;
use x509_cert::der::{Decode, Encode, Reader, SliceReader, Tag, Tagged};
use x509_cert::ext::Extension;
use x509_cert::ext::pkix::name::GeneralName;
use x509_cert::ext::pkix::{
    AuthorityInfoAccessSyntax, AuthorityKeyIdentifier, BasicConstraints, CertificatePolicies,
    CrlDistributionPoints, ExtendedKeyUsage, InhibitAnyPolicy, KeyUsage, NameConstraints, PolicyConstraints,
    PolicyMappings, SubjectAltName, SubjectKeyIdentifier,
};
use x509_cert::name::Name;
use x509_cert::serial_number::SerialNumber;
use x509_cert::time::Time;
use x509_cert::{SubjectPublicKeyInfo, Version};

use super::error::CertificateError;

/// A parsed X.509 certificate, with the fields that limit its use.
#[derive(Debug)]
pub(crate) struct Certificate {
    pub(super) der: CertificateDer<'static>,
    pub(super) issuer: Vec<u8>,
    pub(super) subject: Vec<u8>,
    pub(super) public_key: Vec<u8>,
    /// The type of the certificate's key, if rustls does not support it.
    pub(super) unsupported_key: Option<&'static str>,
    /// The algorithm of the certificate's signature, if rustls does not support it.
    pub(super) unsupported_signature: Option<&'static str>,
    pub(super) alternative_names: Vec<GeneralName>,
    pub(super) name_constraints: Option<NameConstraints>,
    pub(super) has_unknown_critical: bool,
    valid: RangeInclusive<u64>,
    is_version_3: bool,
    basic_constraints: Option<BasicConstraints>,
    key_usage: Option<KeyUsage>,
    extended_key_usage: Option<ExtendedKeyUsage>,
    has_policy_rules: bool,
}

/// A parsing profile with Go's limits instead of those of RFC 5280: a serial number may have any length, and a time keeps
/// the encoding in which it was written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct GoLimits;

impl Profile for GoLimits {
    fn check_serial_number(_: &SerialNumber<Self>) -> x509_cert::der::Result<()> {
        Ok(())
    }

    fn time_encoding(time: Time) -> x509_cert::der::Result<Time> {
        Ok(time)
    }
}

impl Certificate {
    pub(crate) fn parse(der: &[u8]) -> Result<Self, CertificateError> {
        let parsed = CertificateInner::<GoLimits>::from_der(der)?;
        let tbs = parsed.tbs_certificate();
        if tbs
            .serial_number()
            .as_bytes()
            .first()
            .is_some_and(|byte| byte & 0x80 != 0)
        {
            return Err(CertificateError::NegativeSerial);
        }
        if tbs.signature() != parsed.signature_algorithm() {
            return Err(CertificateError::malformed("two signature algorithms"));
        }
        if parsed.signature().as_bytes().is_none() {
            return Err(CertificateError::malformed(
                "a signature that is not of whole bytes",
            ));
        }
        check_oid_size(&tbs.subject_public_key_info().algorithm.oid)?;
        check_oid_size(&tbs.signature().oid)?;
        check_distinguished_name_charset(tbs.issuer())?;
        check_distinguished_name_charset(tbs.subject())?;
        let mut certificate = Self {
            der: CertificateDer::from(der.to_vec()),
            issuer: tbs.issuer().to_der()?,
            subject: tbs.subject().to_der()?,
            public_key: tbs.subject_public_key_info().to_der()?,
            unsupported_key: validate_key_and_get_type_if_unsupported(tbs.subject_public_key_info())?,
            unsupported_signature: algorithm_name_if_unsupported(tbs.signature().oid),
            alternative_names: Vec::new(),
            name_constraints: None,
            has_unknown_critical: false,
            valid: unix_seconds(tbs.validity().not_before)..=unix_seconds(tbs.validity().not_after),
            is_version_3: tbs.version() == Version::V3,
            basic_constraints: None,
            key_usage: None,
            extended_key_usage: None,
            has_policy_rules: false,
        };
        certificate.read_extensions(tbs)?;
        Ok(certificate)
    }

    fn read_extensions(
        &mut self,
        signed_part: &TbsCertificateInner<GoLimits>,
    ) -> Result<(), CertificateError> {
        let extensions = signed_part.extensions().map_or_default(Vec::as_slice);
        if !self.is_version_3 && !extensions.is_empty() {
            return Err(CertificateError::malformed("extensions before version 3"));
        }
        for (at, extension) in extensions.iter().enumerate() {
            if extensions[..at].iter().any(|it| it.extn_id == extension.extn_id) {
                return Err(CertificateError::malformed(&format!(
                    "extension {} twice",
                    extension.extn_id
                )));
            }
            self.read_extension(extension)?;
        }
        Ok(())
    }

    fn read_extension(&mut self, extension: &Extension) -> Result<(), CertificateError> {
        check_oid_size(&extension.extn_id)?;
        let value = extension.extn_value.as_bytes();
        match extension.extn_id {
            rfc5280::ID_CE_KEY_USAGE => {
                let bits = BitStringRef::from_der(value)?;
                let padding = bits.raw_bytes().last().map_or(0, |byte| byte.trailing_zeros());
                if padding < u32::from(bits.unused_bits()) {
                    return Err(CertificateError::malformed(
                        "a key usage whose padding is not zero",
                    ));
                }
                self.key_usage = Some(KeyUsage::from_der(value)?);
            }
            rfc5280::ID_CE_BASIC_CONSTRAINTS => {
                self.basic_constraints = Some(BasicConstraints::from_der(value)?);
            }
            rfc5280::ID_CE_SUBJECT_ALT_NAME => {
                self.alternative_names = SubjectAltName::from_der(value)?.0;
                let knows_one = validate_sans_and_tell_if_go_supports_any(&self.alternative_names)?;
                self.has_unknown_critical |= extension.critical && !knows_one;
            }
            rfc5280::ID_CE_NAME_CONSTRAINTS => {
                let constraints = NameConstraints::from_der(value)?;
                validate_name_constraints(&constraints)?;
                self.name_constraints = Some(constraints);
            }
            rfc5280::ID_CE_EXT_KEY_USAGE => {
                let uses = ExtendedKeyUsage::from_der(value)?;
                uses.0.iter().try_for_each(check_oid_size)?;
                self.extended_key_usage = Some(uses);
            }
            rfc5280::ID_CE_SUBJECT_KEY_IDENTIFIER
            | rfc5280::ID_CE_AUTHORITY_KEY_IDENTIFIER
            | rfc5280::ID_PE_AUTHORITY_INFO_ACCESS
                if extension.critical =>
            {
                return Err(CertificateError::malformed(&format!(
                    "extension {} marked as critical",
                    extension.extn_id
                )));
            }
            rfc5280::ID_CE_SUBJECT_KEY_IDENTIFIER => drop(SubjectKeyIdentifier::from_der(value)?),
            rfc5280::ID_CE_AUTHORITY_KEY_IDENTIFIER => drop(AuthorityKeyIdentifier::from_der(value)?),
            rfc5280::ID_PE_AUTHORITY_INFO_ACCESS => drop(AuthorityInfoAccessSyntax::from_der(value)?),
            rfc5280::ID_CE_CRL_DISTRIBUTION_POINTS => drop(CrlDistributionPoints::from_der(value)?),
            rfc5280::ID_CE_INHIBIT_ANY_POLICY => {
                InhibitAnyPolicy::from_der(value)?;
            }
            rfc5280::ID_CE_CERTIFICATE_POLICIES => {
                let policies = CertificatePolicies::from_der(value)?.0;
                let id = |at: usize| policies[at].policy_identifier;
                if (0..policies.len()).any(|at| (0..at).any(|other| id(other) == id(at))) {
                    return Err(CertificateError::malformed("a policy twice"));
                }
            }
            rfc5280::ID_CE_POLICY_MAPPINGS => {
                PolicyMappings::from_der(value)?;
                self.has_policy_rules = true;
            }
            rfc5280::ID_CE_POLICY_CONSTRAINTS => {
                PolicyConstraints::from_der(value)?;
                self.has_policy_rules = true;
            }
            _ => self.has_unknown_critical |= extension.critical,
        }
        Ok(())
    }

    pub(crate) fn check_validity_period(&self, now: UnixTime) -> Result<(), CertificateError> {
        match now.as_secs() {
            now if now < *self.valid.start() => Err(CertificateError::NotYetValid),
            // Go compares fractions of a second as well.
            now if now >= *self.valid.end() => Err(CertificateError::Expired),
            _ => Ok(()),
        }
    }

    /// Checks the validity period, the critical extensions and that the certificate may be used for servers. Go does so
    /// for every certificate of a chain, and for a server certificate that is itself trusted.
    pub(super) fn check_usable_in_server_chain(&self, now: UnixTime) -> Result<(), CertificateError> {
        self.check_validity_period(now)?;
        let uses = self.extended_key_usage.as_ref().map_or(&[][..], |uses| &uses.0);
        let is_server = |it| [rfc5280::ID_KP_SERVER_AUTH, rfc5280::ANY_EXTENDED_KEY_USAGE].contains(it);
        if self.has_unknown_critical {
            Err(CertificateError::UnknownCritical)
        } else if !uses.is_empty() && !uses.iter().any(is_server) {
            Err(CertificateError::NotForServers)
        } else {
            Ok(())
        }
    }

    /// Checks by Go's rules that this certificate may sign others, with `intermediates_below` CAs between it and the
    /// server's certificate.
    pub(super) fn check_as_authority(
        &self,
        intermediates_below: usize,
        now: UnixTime,
    ) -> Result<(), CertificateError> {
        self.check_usable_in_server_chain(now)?;
        let (is_authority, longest) = match &self.basic_constraints {
            Some(constraints) => (constraints.ca, constraints.path_len_constraint),
            // Versions 1 and 2 have no such field.
            None => (!self.is_version_3, None),
        };
        // Go treats a key usage without any bit as absent.
        let may_sign = self
            .key_usage
            .is_none_or(|usage| usage.0.is_empty() || usage.key_cert_sign());
        if !is_authority {
            Err(CertificateError::NotAnAuthority)
        } else if !may_sign {
            Err(CertificateError::MayNotSign)
        } else if longest.is_some_and(|longest| intermediates_below > usize::from(longest)) {
            Err(CertificateError::PathLength)
        } else if self
            .name_constraints
            .as_ref()
            .is_some_and(constrains_other_than_dns_or_ip)
        {
            Err(CertificateError::OtherNameConstraints)
        } else {
            Ok(())
        }
    }

    /// Fails if the certificate has policy mappings or constraints, which are not checked here. Go applies them for every
    /// certificate of a chain except the trusted one.
    pub(super) fn reject_policy_extensions(&self) -> Result<(), CertificateError> {
        if self.has_policy_rules {
            Err(CertificateError::PolicyRules)
        } else {
            Ok(())
        }
    }

    /// Whether Go considers both certificates to be the same link of a chain, so that one cannot follow the other.
    pub(super) fn has_same_subject_key_and_names(&self, other: &Self) -> bool {
        self.subject == other.subject
            && self.public_key == other.public_key
            && self.alternative_names == other.alternative_names
    }
}

fn unix_seconds(time: Time) -> u64 {
    time.to_unix_duration().as_secs()
}

fn algorithm_name_if_unsupported(algorithm: ObjectIdentifier) -> Option<&'static str> {
    const ECDSA_SHA_1: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.10045.4.1");
    match algorithm {
        rfc5912::SHA_1_WITH_RSA_ENCRYPTION | ECDSA_SHA_1 => Some("SHA-1"),
        rfc5912::MD_5_WITH_RSA_ENCRYPTION => Some("MD5"),
        _ => None,
    }
}

/// Checks that each string of a distinguished name has only the characters that its ASN.1 type allows.
fn check_distinguished_name_charset(name: &Name) -> Result<(), CertificateError> {
    let is_good = |tag: Tag, bytes: &[u8]| match tag {
        Tag::PrintableString => bytes
            .iter()
            // Go allows `*` and `&`, which real certificates contain although the type does not include them.
            .all(|byte| byte.is_ascii_alphanumeric() || b" '()+,-./:=?*&".contains(byte)),
        Tag::Utf8String => str::from_utf8(bytes).is_ok(),
        Tag::BmpString => {
            bytes.as_chunks::<2>().1.is_empty()
                && bytes
                    .as_chunks::<2>()
                    .0
                    .iter()
                    .all(|pair| is_valid_ucs2_character(*pair))
        }
        Tag::Ia5String => bytes.is_ascii(),
        Tag::NumericString => bytes.iter().all(|byte| byte.is_ascii_digit() || *byte == b' '),
        Tag::TeletexString => true,
        _ => false,
    };
    name.iter()
        .try_for_each(|attribute| check_oid_size(&attribute.oid))?;
    if name
        .iter()
        .all(|attribute| is_good(attribute.value.tag(), attribute.value.value()))
    {
        Ok(())
    } else {
        Err(CertificateError::malformed(
            "a name of characters that its type does not have",
        ))
    }
}

/// Checks that each part of an object identifier is small enough for Go to store.
fn check_oid_size(identifier: &ObjectIdentifier) -> Result<(), CertificateError> {
    let value = |part: &[u8]| {
        part.iter()
            .fold(0_u64, |value, byte| value << 7 | u64::from(byte & 0x7f))
    };
    let is_good = |part: &[u8]| part.len() <= 5 && part[0] != 0x80 && value(part) < 1 << 31;
    let mut parts = identifier.as_bytes().split_inclusive(|byte| byte & 0x80 == 0);
    if parts.all(is_good) {
        Ok(())
    } else {
        Err(CertificateError::malformed(
            "an object identifier that is too large",
        ))
    }
}

fn is_valid_ucs2_character(pair: [u8; 2]) -> bool {
    !matches!(u16::from_be_bytes(pair), 0xd800..=0xdfff | 0xfdd0..=0xfdef | 0xfffe | 0xffff)
}

/// Validates the subject alternative names whose type Go supports, and returns whether there is such a name.
fn validate_sans_and_tell_if_go_supports_any(names: &[GeneralName]) -> Result<bool, CertificateError> {
    let mut knows_one = false;
    for name in names {
        knows_one |= match name {
            // The parser has already checked that both are ASCII.
            GeneralName::DnsName(_) | GeneralName::Rfc822Name(_) => true,
            GeneralName::IpAddress(bytes) if ip_from_bytes(bytes.as_bytes()).is_some() => true,
            GeneralName::IpAddress(bytes) => {
                return Err(CertificateError::AddressLength(bytes.as_bytes().len()));
            }
            GeneralName::UniformResourceIdentifier(uri) if is_uri_surely_accepted_by_go(uri.as_str()) => true,
            GeneralName::UniformResourceIdentifier(_) => return Err(CertificateError::Uri),
            _ => false,
        };
    }
    Ok(knows_one)
}

/// The names that the certificate is valid for, for messages.
pub(super) fn host_names_for_message(names: &[GeneralName]) -> Vec<String> {
    let shown = |name: &GeneralName| match name {
        GeneralName::DnsName(name) if name.as_str().parse::<IpAddr>().is_ok() => {
            Some(format!("{} as a host name", name.as_str()))
        }
        GeneralName::DnsName(name) => Some(name.to_string()),
        GeneralName::IpAddress(bytes) => ip_from_bytes(bytes.as_bytes()).map(|address| address.to_string()),
        _ => None,
    };
    names.iter().filter_map(shown).collect()
}

/// Whether a subject alternative name is an email address, a URI or an invalid domain, which this program cannot check
/// against name constraints.
pub(super) fn has_name_unsupported_by_name_constraints(names: &[GeneralName]) -> bool {
    names.iter().any(|name| match name {
        GeneralName::DnsName(name) => !is_valid_domain_name(name.as_str()),
        GeneralName::Rfc822Name(_) | GeneralName::UniformResourceIdentifier(_) => true,
        _ => false,
    })
}

fn ip_from_bytes(bytes: &[u8]) -> Option<IpAddr> {
    let four = <[u8; 4]>::try_from(bytes).map(IpAddr::from);
    four.or_else(|_| <[u8; 16]>::try_from(bytes).map(IpAddr::from))
        .ok()
}

/// Whether a URI has a simple form that Go's parser is sure to accept. Go accepts other forms too.
fn is_uri_surely_accepted_by_go(uri: &str) -> bool {
    let Some((scheme, rest)) = uri.split_once(':') else {
        return false;
    };
    let is_scheme = scheme.starts_with(|c: char| c.is_ascii_alphabetic())
        && scheme
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"+-.".contains(&byte));
    let is_host = |authority: &str| {
        let (host, port) = authority.split_once(':').unwrap_or((authority, ""));
        is_valid_domain_name(host) && port.bytes().all(|byte| byte.is_ascii_digit())
    };
    let authority = rest
        .strip_prefix("//")
        .and_then(|rest| rest.split(['/', '?', '#']).next());
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~/:?#@!$&'()*+,;=".contains(&byte);
    is_scheme && rest.bytes().all(plain) && authority.is_none_or(|host| host.is_empty() || is_host(host))
}

/// Whether a name is a domain whose labels are neither empty nor too long.
fn is_valid_domain_name(name: &str) -> bool {
    name.len() <= 253
        && name
            .split('.')
            .all(|label| (1..=63).contains(&label.len()) && label.bytes().all(|byte| byte.is_ascii_graphic()))
}

/// Checks that name constraints have at least one subtree, and that the base name of each is valid.
fn validate_name_constraints(constraints: &NameConstraints) -> Result<(), CertificateError> {
    let is_good = |base: &GeneralName| match base {
        GeneralName::DnsName(name) => {
            let name = name.as_str();
            name.is_empty() || is_valid_domain_name(name.strip_prefix('.').unwrap_or(name))
        }
        GeneralName::IpAddress(bytes) => {
            let (_, mask) = bytes.as_bytes().split_at(bytes.as_bytes().len() / 2);
            let is_prefix = |mask| ipnet::ip_mask_to_prefix(mask).is_ok();
            matches!(bytes.as_bytes().len(), 8 | 32) && ip_from_bytes(mask).is_some_and(is_prefix)
        }
        _ => true,
    };
    if permitted_and_excluded_names(constraints).next().is_some()
        && permitted_and_excluded_names(constraints).all(is_good)
    {
        Ok(())
    } else {
        Err(CertificateError::malformed(
            "name constraints that cannot be parsed",
        ))
    }
}

/// Whether a name constraint is for something else than DNS names or IP addresses, which this program cannot check.
fn constrains_other_than_dns_or_ip(constraints: &NameConstraints) -> bool {
    permitted_and_excluded_names(constraints)
        .any(|base| !matches!(base, GeneralName::DnsName(_) | GeneralName::IpAddress(_)))
}

fn permitted_and_excluded_names(constraints: &NameConstraints) -> impl Iterator<Item = &GeneralName> {
    let subtrees = [&constraints.permitted_subtrees, &constraints.excluded_subtrees];
    subtrees
        .into_iter()
        .flatten()
        .flatten()
        .map(|subtree| &subtree.base)
}

/// Validates a public key as Go does. Returns the type of the key if Go supports it and rustls does not.
pub(super) fn validate_key_and_get_type_if_unsupported(
    key: &SubjectPublicKeyInfo,
) -> Result<Option<&'static str>, CertificateError> {
    let unreadable = || CertificateError::malformed("an invalid public key");
    let bytes = key.subject_public_key.as_bytes().ok_or_else(unreadable)?;
    let parameters = key.algorithm.parameters.as_ref();
    match key.algorithm.oid {
        RSA_ENCRYPTION => {
            if !parameters.is_some_and(Any::is_null) {
                return Err(unreadable());
            }
            match rsa_key_size_in_bits(bytes)? {
                0 => Err(unreadable()),
                1..2048 => Ok(Some("RSA with fewer than 2048 bits")),
                2048..=8192 => Ok(None),
                _ => Err(CertificateError::malformed("an RSA key of more than 8192 bits")),
            }
        }
        ID_EC_PUBLIC_KEY => {
            let curve = parameters.and_then(|it| it.decode_as::<ObjectIdentifier>().ok());
            let (length, unsupported) = match curve {
                Some(SECP_224_R_1) => (28, Some("ECDSA P-224")),
                Some(SECP_256_R_1) => (32, None),
                Some(SECP_384_R_1) => (48, None),
                Some(SECP_521_R_1) => (66, None),
                _ => {
                    return Err(CertificateError::malformed("a key on an unknown curve"));
                }
            };
            if bytes.len() == 1 + 2 * length && bytes[0] == 4 {
                Ok(unsupported)
            } else {
                Err(unreadable())
            }
        }
        ID_ED_25519 if parameters.is_some() || bytes.len() != 32 => Err(unreadable()),
        _ => Ok(None),
    }
}

/// The size of an RSA key; 0 if its modulus or its exponent is 0.
fn rsa_key_size_in_bits(key: &[u8]) -> Result<usize, CertificateError> {
    let mut reader = SliceReader::new(key)?;
    let (modulus, exponent) = reader.sequence(|parts| {
        Ok::<_, x509_cert::der::Error>((parts.decode::<UintRef<'_>>()?, parts.decode::<UintRef<'_>>()?))
    })?;
    if exponent.as_bytes() == [0] {
        return Ok(0);
    }
    let bytes = modulus.as_bytes();
    let leading = bytes.first().map_or(8, |byte| byte.leading_zeros() as usize);
    Ok((bytes.len() * 8).saturating_sub(leading))
}
