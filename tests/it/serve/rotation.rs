//! Tests of certificates, keys, authorities and tokens that change while the server runs, and of its key exchange.
//! As in a projected volume, a link to a directory is replaced.

use std::io::Write as _;
use std::net::TcpStream;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rcgen::{BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair};
use rustls::client::WantsClientCert;
use rustls::crypto::CryptoProvider;
use rustls::crypto::aws_lc_rs::kx_group::{X25519, X25519MLKEM768};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::{ClientConfig, ClientConnection, ConfigBuilder, RootCertStore, StreamOwned};

use crate::support::certificates::crypto_provider;
use crate::support::gate::{Answer, Request, Server, connect, wait_until};

/// An authority that signs certificates.
struct Authority {
    issuer: Issuer<'static, KeyPair>,
    pem: String,
}

impl Authority {
    fn new(name: &str) -> Self {
        let key = KeyPair::generate().unwrap();
        let mut params = CertificateParams::new(Vec::new()).unwrap();
        params.distinguished_name.push(DnType::CommonName, name);
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let pem = params.self_signed(&key).unwrap().pem();
        Self {
            issuer: Issuer::new(params, key),
            pem,
        }
    }

    /// Signs a new certificate; returns it with its key.
    fn sign(&self, usage: ExtendedKeyUsagePurpose) -> (String, String) {
        let key = KeyPair::generate().unwrap();
        let mut params = CertificateParams::new(vec!["localhost".to_owned()]).unwrap();
        params.extended_key_usages = vec![usage];
        (
            params.signed_by(&key, &self.issuer).unwrap().pem(),
            key.serialize_pem(),
        )
    }
}

/// A projected volume: its files are links into `..data`, which is a link to the current directory.
struct Volume {
    root: tempfile::TempDir,
    moments: usize,
}

impl Volume {
    fn new(files: &[(&str, &str)]) -> Self {
        let mut volume = Self {
            root: tempfile::tempdir().unwrap(),
            moments: 0,
        };
        volume.swap(files);
        for (name, _) in files {
            symlink(format!("..data/{name}"), volume.path(name)).unwrap();
        }
        volume
    }

    fn path(&self, name: &str) -> PathBuf {
        self.root.path().join(name)
    }

    fn flag(&self, flag: &str, name: &str) -> String {
        format!("--{flag}={}", self.path(name).display())
    }

    fn swap(&mut self, files: &[(&str, &str)]) {
        self.moments += 1;
        let moment = format!("..moment-{}", self.moments);
        let directory = self.path(&moment);
        std::fs::create_dir(&directory).unwrap();
        for (name, text) in files {
            std::fs::write(directory.join(name), text).unwrap();
        }
        let fresh = self.path("..data_tmp");
        symlink(Path::new(&moment), &fresh).unwrap();
        std::fs::rename(fresh, self.path("..data")).unwrap();
    }
}

fn trusting(
    authority: &Authority,
    provider: Arc<CryptoProvider>,
) -> ConfigBuilder<ClientConfig, WantsClientCert> {
    let mut roots = RootCertStore::empty();
    roots
        .add(CertificateDer::from_pem_slice(authority.pem.as_bytes()).unwrap())
        .unwrap();
    ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_root_certificates(roots)
}

/// The status for a client that trusts this authority and has this certificate; `None` if the handshake fails.
fn status(server: &Server, authority: &Authority, shown: Option<&(String, String)>) -> Option<u16> {
    let config = trusting(authority, crypto_provider());
    let config = match shown {
        Some((chain, key)) => config
            .with_client_auth_cert(
                vec![CertificateDer::from_pem_slice(chain.as_bytes()).unwrap()],
                PrivateKeyDer::from_pem_slice(key.as_bytes()).unwrap(),
            )
            .unwrap(),
        None => config.with_no_client_auth(),
    };
    let name = ServerName::try_from("localhost").unwrap();
    let session = ClientConnection::new(Arc::new(config), name).unwrap();
    let mut stream: StreamOwned<ClientConnection, TcpStream> =
        StreamOwned::new(session, connect(server.gate));
    stream
        .write_all(&Request::new("GET", "/v1/gate?context=x").bytes())
        .ok()?;
    let mut first = [0; 1];
    std::io::Read::read_exact(&mut stream, &mut first).ok()?;
    Some(Answer::read(&mut std::io::Read::chain(&first[..], &mut stream)).status)
}

#[test]
fn the_key_exchange_is_post_quantum_unless_the_caller_lacks_that() {
    let authority = Authority::new("own");
    let (chain, key) = authority.sign(ExtendedKeyUsagePurpose::ServerAuth);
    let volume = Volume::new(&[("tls.crt", &chain), ("tls.key", &key)]);
    let server = Server::start(&[
        &volume.flag("tls-cert-file", "tls.crt"),
        &volume.flag("tls-key-file", "tls.key"),
    ]);
    for kx_groups in [vec![X25519MLKEM768, X25519], vec![X25519MLKEM768], vec![X25519]] {
        let wanted = kx_groups[0].name();
        let provider = CryptoProvider {
            kx_groups,
            ..Arc::unwrap_or_clone(crypto_provider())
        };
        let config = trusting(&authority, provider.into()).with_no_client_auth();
        let mut session = ClientConnection::new(Arc::new(config), "localhost".try_into().unwrap()).unwrap();
        session.complete_io(&mut connect(server.gate)).unwrap();
        assert_eq!(session.negotiated_key_exchange_group().unwrap().name(), wanted);
    }
}

fn is_failing(server: &Server, file: &str) -> bool {
    let line = format!("kubectl_skew_reload_failed{{file=\"{file}\"}} 1\n");
    server.probe("/metrics").text().contains(&line)
}

#[test]
fn certificates_and_authorities_are_read_again() {
    let (first, second, callers) = (
        Authority::new("first"),
        Authority::new("second"),
        Authority::new("callers"),
    );
    let caller = callers.sign(ExtendedKeyUsagePurpose::ClientAuth);
    let (chain, key) = first.sign(ExtendedKeyUsagePurpose::ServerAuth);
    let mut volume = Volume::new(&[("tls.crt", &chain), ("tls.key", &key)]);
    let mut trusted = Volume::new(&[("ca.crt", &callers.pem)]);
    let server = Server::start(&[
        &volume.flag("tls-cert-file", "tls.crt"),
        &volume.flag("tls-key-file", "tls.key"),
        &trusted.flag("client-ca-file", "ca.crt"),
    ]);
    // 404 shows that the handshake succeeded.
    assert_eq!(status(&server, &first, Some(&caller)), Some(404));
    assert_eq!(status(&server, &first, None), None);
    let stranger = second.sign(ExtendedKeyUsagePurpose::ClientAuth);
    assert_eq!(status(&server, &first, Some(&stranger)), None);
    assert_eq!(
        status(&server, &second, Some(&caller)),
        None,
        "of another authority"
    );

    // A key that does not belong to the certificate: the previous pair stays in use.
    let (chain, key) = second.sign(ExtendedKeyUsagePurpose::ServerAuth);
    let (_, other_key) = first.sign(ExtendedKeyUsagePurpose::ServerAuth);
    volume.swap(&[("tls.crt", &chain), ("tls.key", &other_key)]);
    wait_until("a broken pair shows", || is_failing(&server, "certificate"));
    assert_eq!(status(&server, &first, Some(&caller)), Some(404));
    volume.swap(&[("tls.crt", &chain), ("tls.key", &key)]);
    wait_until("the new certificate is shown", || {
        status(&server, &second, Some(&caller)) == Some(404)
    });
    assert_eq!(status(&server, &first, Some(&caller)), None);
    assert!(!is_failing(&server, "certificate"));

    trusted.swap(&[("ca.crt", "not a certificate")]);
    wait_until("a broken authority shows", || is_failing(&server, "client CA"));
    assert_eq!(status(&server, &second, Some(&caller)), Some(404));
    trusted.swap(&[("ca.crt", &second.pem)]);
    wait_until("the new authority counts", || {
        status(&server, &second, Some(&stranger)) == Some(404)
    });
    assert_eq!(
        status(&server, &second, Some(&caller)),
        None,
        "callers of before are refused"
    );
    assert!(!is_failing(&server, "client CA"));
    server.wait_for_log("the client CA was read again");

    trusted.swap(&[("ca.crt", "")]);
    server.wait_for_log("the client CA is empty or missing");
    assert_eq!(status(&server, &second, Some(&stranger)), None);
    assert_eq!(status(&server, &second, None), None);
    trusted.swap(&[("ca.crt", &second.pem)]);
    wait_until("the same authority counts again", || {
        status(&server, &second, Some(&stranger)) == Some(404)
    });
}

#[test]
fn tokens_are_read_again() {
    let (old, new) = ("old-token-0123456789", "new-token-0123456789");
    let mut volume = Volume::new(&[("tokens", old)]);
    let server = Server::start(&[&volume.flag("token-file", "tokens")]);
    let ask = |token: &str| {
        Request::new("GET", "/v1/gate?context=x")
            .header("Authorization", &format!("Bearer {token}"))
            .send(server.gate)
            .status
    };
    assert_eq!((ask(old), ask(new)), (404, 401));
    for emptied in ["", "\n# revoked\n"] {
        volume.swap(&[("tokens", emptied)]);
        wait_until("an empty file shows", || is_failing(&server, "token file"));
        assert_eq!((ask(old), ask(new), ask("")), (401, 401, 401));
        volume.swap(&[("tokens", old)]);
        wait_until("the same token counts again", || {
            !is_failing(&server, "token file")
        });
        assert_eq!(ask(old), 404);
    }
    volume.swap(&[("tokens", "short")]);
    wait_until("an invalid file shows", || is_failing(&server, "token file"));
    assert_eq!((ask(old), ask("short")), (404, 401));
    volume.swap(&[("tokens", new)]);
    wait_until("the new file is used", || !is_failing(&server, "token file"));
    assert_eq!((ask(old), ask(new)), (401, 404));
    std::fs::remove_file(volume.path("..data")).unwrap();
    wait_until("a file that is gone shows", || is_failing(&server, "token file"));
    assert_eq!(ask(new), 401);
    assert!(!server.log().contains("0123456789"), "{}", server.log());
}
