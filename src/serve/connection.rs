//! Connections: their number, their time limits, and TLS. An idle connection is closed, so that no caller can occupy all
//! of them. Only HTTP/1.1 is offered, because no caller needs several streams on a connection.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use axum::Router;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use prometheus_client::metrics::gauge::Gauge;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::WebPkiClientVerifier;
use rustls::server::danger::ClientCertVerifier;
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{RootCertStore, ServerConfig};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Semaphore, watch};
use tokio::time::{sleep, timeout};
use tokio_rustls::TlsAcceptor;

use crate::collect::connect::crypto_provider;

/// The time limit for the TLS handshake of an incoming connection.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(5);
const LONGEST_HEAD: usize = 64 << 10;
/// The age at which an HTTP connection is shut down gracefully. If it is still open at twice this age, it is dropped.
const LIFETIME: Duration = Duration::from_secs(120);

/// A TCP listener with the routes, the TLS configuration and the limits for the HTTP connections that it accepts.
pub(super) struct HttpListener {
    pub(super) listener: TcpListener,
    pub(super) router: Router,
    /// The TLS configuration; `None` for plain HTTP.
    pub(super) tls: Option<Arc<ServerTls>>,
    pub(super) max_connections: u32,
    /// The time limit for the headers of a request. This limit also ends an idle connection.
    pub(super) header_timeout: Duration,
    pub(super) open: Gauge,
}

impl HttpListener {
    /// Accepts connections until `stop` is true, then waits until the last one has ended.
    pub(super) async fn accept_until_stopped(self, mut stop: watch::Receiver<bool>) {
        let Self {
            listener,
            router,
            tls,
            max_connections,
            header_timeout,
            open,
        } = self;
        let permits = Arc::new(Semaphore::new(max_connections as usize));
        loop {
            let Ok(permit) = Arc::clone(&permits).acquire_owned().await else {
                break;
            };
            let accepted = tokio::select! {
                _ = stop.wait_for(|stop| *stop) => break,
                accepted = listener.accept() => accepted,
            };
            let Ok((stream, _)) = accepted else {
                // Either no file descriptor is free or the peer has gone. Both are temporary.
                sleep(Duration::from_millis(50)).await;
                continue;
            };
            let (router, tls, open, stop) = (router.clone(), tls.clone(), open.clone(), stop.clone());
            tokio::spawn(async move {
                open.inc();
                handshake_and_serve(stream, router, tls.as_deref(), header_timeout, stop).await;
                open.dec();
                drop(permit);
            });
        }
        drop(listener);
        let _all = permits.acquire_many(max_connections).await;
    }
}

async fn handshake_and_serve(
    stream: TcpStream,
    router: Router,
    tls: Option<&ServerTls>,
    header_timeout: Duration,
    stop: watch::Receiver<bool>,
) {
    let _ = stream.set_nodelay(true);
    let Some(tls) = tls else {
        return serve_http(stream, router, header_timeout, stop).await;
    };
    let Some(config) = tls.config_for_next_handshake() else {
        return;
    };
    // A failed handshake is reported to the peer by a TLS alert, and is not logged.
    if let Ok(Ok(stream)) = timeout(HANDSHAKE_TIMEOUT, TlsAcceptor::from(config).accept(stream)).await {
        serve_http(stream, router, header_timeout, stop).await;
    }
}

async fn serve_http<S>(stream: S, router: Router, header_timeout: Duration, mut stop: watch::Receiver<bool>)
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(header_timeout)
        .max_buf_size(LONGEST_HEAD)
        .serve_connection(TokioIo::new(stream), TowerToHyperService::new(router));
    tokio::pin!(connection);
    tokio::select! {
        _ = connection.as_mut() => return,
        _ = stop.wait_for(|stop| *stop) => {}
        () = sleep(LIFETIME) => {}
    }
    connection.as_mut().graceful_shutdown();
    let _ = timeout(LIFETIME, connection).await;
}

/// The certificate, its key, and the authorities of client certificates. All can be replaced while the server runs.
#[derive(Default)]
pub(super) struct ServerTls {
    parts: Mutex<TlsState>,
}

#[derive(Default)]
struct TlsState {
    certified: Option<Arc<CertifiedKey>>,
    client_verifier: Option<Arc<dyn ClientCertVerifier>>,
    admits_nobody: bool,
    config: Option<Arc<ServerConfig>>,
}

impl ServerTls {
    /// The configuration for the next handshake; `None` if the handshake must be refused.
    fn config_for_next_handshake(&self) -> Option<Arc<ServerConfig>> {
        let parts = self.parts.lock().unwrap_or_else(PoisonError::into_inner);
        parts.config.clone().filter(|_| !parts.admits_nobody)
    }

    /// Refuses every TLS handshake until a client CA is set again.
    pub(super) fn revoke_client_authorities(&self) {
        self.parts
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .admits_nobody = true;
    }

    /// Replaces the server's certificate chain and private key, both given in PEM.
    pub(super) fn set_certificate(&self, chain_pem: &[u8], key_pem: &[u8]) -> Result<(), String> {
        let chain = parse_certificates(chain_pem)?;
        let key = PrivateKeyDer::from_pem_slice(key_pem).map_err(|error| format!("no key: {error}"))?;
        let certified =
            CertifiedKey::from_der(chain, key, &crypto_provider()).map_err(|error| error.to_string())?;
        self.apply_change_and_rebuild_config(|parts| parts.certified = Some(Arc::new(certified)))
    }

    /// Requires callers to present a client certificate that is signed by one of the CAs in `ca_pem`.
    pub(super) fn set_client_authorities(&self, ca_pem: &[u8]) -> Result<(), String> {
        let mut roots = RootCertStore::empty();
        for authority in parse_certificates(ca_pem)? {
            roots.add(authority).map_err(|error| error.to_string())?;
        }
        let provider = Arc::new(crypto_provider());
        let client_verifier = WebPkiClientVerifier::builder_with_provider(Arc::new(roots), provider)
            .build()
            .map_err(|error| error.to_string())?;
        self.apply_change_and_rebuild_config(|parts| {
            (parts.client_verifier, parts.admits_nobody) = (Some(client_verifier), false);
        })
    }

    /// Applies `change` to the server's certificate or client CAs, and builds a new TLS configuration. The new configuration
    /// does not resume earlier sessions.
    fn apply_change_and_rebuild_config(&self, change: impl FnOnce(&mut TlsState)) -> Result<(), String> {
        let mut parts = self.parts.lock().unwrap_or_else(PoisonError::into_inner);
        change(&mut parts);
        let Some(certified) = &parts.certified else {
            return Ok(());
        };
        let builder = ServerConfig::builder_with_provider(Arc::new(crypto_provider()))
            .with_safe_default_protocol_versions()
            .map_err(|error| error.to_string())?;
        let builder = match &parts.client_verifier {
            Some(client_verifier) => builder.with_client_cert_verifier(Arc::clone(client_verifier)),
            None => builder.with_no_client_auth(),
        };
        let mut config = builder.with_cert_resolver(Arc::new(SingleCertAndKey::from(Arc::clone(certified))));
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        parts.config = Some(Arc::new(config));
        Ok(())
    }
}

fn parse_certificates(pem: &[u8]) -> Result<Vec<CertificateDer<'static>>, String> {
    let read: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(pem).collect();
    match read {
        Ok(found) if found.is_empty() => Err("it holds no certificate".to_owned()),
        Ok(found) => Ok(found),
        Err(error) => Err(format!("no certificate: {error}")),
    }
}
