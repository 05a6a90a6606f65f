//! Runs the server: it reads the files and opens the sockets before it logs the first line. After a signal, running
//! requests may finish.

use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, RwLock};
use std::time::{Duration, Instant};

use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::{get, post};
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::time::timeout;

use super::access::{self, AccessControl};
use super::answer::HttpProblem;
use super::connection::{HttpListener, ServerTls};
use super::gate::{self, GateServer};
use super::options::{OptionsError, ServeOptions};
use super::probes::{ProbeServer, ProbeSource, ServerMetrics};
use super::question::CliCallbacks;
use super::reload::{self, WatchedFiles};
use super::{check, cluster_api};

/// The most connections that the gate serves at the same time. Further ones wait.
const MAX_CONNECTIONS: u32 = 512;
const HEADER_TIMEOUT: Duration = Duration::from_secs(10);

/// Why the server cannot run.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ServeError {
    #[error(transparent)]
    Options(#[from] OptionsError),
    #[error("{0}")]
    File(String),
    #[error("cannot listen on {address}")]
    Listen { address: SocketAddr, source: io::Error },
    #[error("the server could not be started")]
    Runtime(#[source] io::Error),
}

impl ServeError {
    pub(crate) fn hint(&self) -> Option<&'static str> {
        match self {
            Self::Options(error) => Some(error.hint()),
            Self::Listen { .. } => Some("choose another address with --listen or --probe-listen"),
            Self::File(_) | Self::Runtime(_) => None,
        }
    }
}

/// Runs the server until a signal ends it.
pub(crate) fn serve(program: CliCallbacks, options: ServeOptions) -> Result<(), ServeError> {
    options.validate()?;
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .map_err(ServeError::Runtime)?;
    let outcome = runtime.block_on(listen_until_stop_signal(Arc::new(program), options));
    // Do not wait for a read that hangs.
    runtime.shutdown_background();
    outcome
}

async fn listen_until_stop_signal(
    program: Arc<CliCallbacks>,
    options: ServeOptions,
) -> Result<(), ServeError> {
    let metrics = Arc::new(ServerMetrics::new());
    let AccessAndTls { access, tls, watched } = load_tls_and_access_control(&options)?;
    let listener = bind(options.listen).await?;
    let probes = ProbeServer::bind(options.probes, Arc::clone(&metrics) as Arc<dyn ProbeSource>)
        .await
        .map_err(|source| ServeError::Listen {
            address: options.probes,
            source,
        })?;
    let scheme = if options.tls.is_some() { "https" } else { "http" };
    let address = listener.local_addr().map_err(ServeError::Runtime)?;
    program.log(&format!("the gate on {scheme}://{address}"));
    program.log(&format!("probes on http://{}", probes.address()));
    let gate = HttpListener {
        listener,
        router: routes(&program, &options, &metrics, access),
        tls: options.tls.is_some().then_some(tls),
        max_connections: MAX_CONNECTIONS,
        header_timeout: HEADER_TIMEOUT,
        open: metrics.connections.clone(),
    };
    if options.tokens.is_some() && options.tls.is_none() && !options.listen.ip().is_loopback() {
        program.log(
            "tokens are sent over plain http: give --tls-cert-file and --tls-key-file, or keep it behind TLS",
        );
    }
    let logged = Arc::clone(&program);
    tokio::spawn(reload::reload_periodically(
        watched,
        Arc::clone(&metrics),
        move |line| {
            logged.log(line);
        },
    ));
    let (stop, stopped) = watch::channel(false);
    let gate = tokio::spawn(gate.accept_until_stopped(stopped));
    tokio::spawn(probes.run());
    wait_for_stop_signal().await;
    program.log("stopping: running requests are finished first");
    metrics.mark_stopping();
    let _ = stop.send(true);
    let _ = timeout(options.drain_within, gate).await;
    Ok(())
}

/// The allowed callers, the TLS configuration, and the files from which both are reloaded.
struct AccessAndTls {
    access: Arc<AccessControl>,
    tls: Arc<ServerTls>,
    watched: Vec<WatchedFiles>,
}

fn load_tls_and_access_control(options: &ServeOptions) -> Result<AccessAndTls, ServeError> {
    let tls = Arc::new(ServerTls::default());
    let access = Arc::new(match (&options.tokens, &options.client_ca) {
        (Some(_), _) => AccessControl::Tokens(RwLock::default()),
        (None, Some(_)) => AccessControl::Certificate,
        (None, None) => AccessControl::Loopback,
    });
    let mut watched = Vec::new();
    if let Some(files) = &options.tls {
        let tls = Arc::clone(&tls);
        watched.push(WatchedFiles::load_for_first_time(
            "certificate",
            vec![files.certificate.clone(), files.key.clone()],
            move |contents| tls.set_certificate(&contents[0], &contents[1]),
        ));
    }
    if let Some(file) = &options.client_ca {
        let (set, revoked) = (Arc::clone(&tls), Arc::clone(&tls));
        let started = WatchedFiles::load_for_first_time("client CA", vec![file.clone()], move |contents| {
            set.set_client_authorities(&contents[0])
        });
        watched.push(
            started
                .map(|file| file.with_revocation_when_emptied(move || revoked.revoke_client_authorities())),
        );
    }
    if let Some(file) = &options.tokens {
        let (set, revoked) = (Arc::clone(&access), Arc::clone(&access));
        let started = WatchedFiles::load_for_first_time("token file", vec![file.clone()], move |contents| {
            set.set_tokens(&contents[0])
        });
        watched.push(started.map(|file| file.with_revocation_when_emptied(move || revoked.revoke_tokens())));
    }
    let watched: Result<_, _> = watched.into_iter().collect();
    Ok(AccessAndTls {
        access,
        tls,
        watched: watched.map_err(ServeError::File)?,
    })
}

async fn bind(address: SocketAddr) -> Result<TcpListener, ServeError> {
    TcpListener::bind(address)
        .await
        .map_err(|source| ServeError::Listen { address, source })
}

fn routes(
    program: &Arc<CliCallbacks>,
    options: &ServeOptions,
    metrics: &Arc<ServerMetrics>,
    access: Arc<AccessControl>,
) -> Router {
    let gate = Arc::new(GateServer::new(
        Arc::clone(program),
        options.clone(),
        Arc::clone(metrics),
    ));
    Router::new()
        .route(
            "/v1/gate",
            get(gate::handle_live_cluster_request).post(gate::handle_dump_request),
        )
        .route("/v1/kubernetes/check", post(check::handle_check_request))
        .merge(cluster_api::lifecycle_hook_routes())
        .fallback(async || {
            HttpProblem::new(axum::http::StatusCode::NOT_FOUND, "no such path").with_hint("ask /v1/gate")
        })
        .with_state(gate)
        .layer(from_fn_with_state(access, access::reject_unauthorized))
        .layer(from_fn_with_state(Arc::clone(metrics), record_request_metrics))
}

/// Middleware that records the path, status and duration of every request in the metrics.
async fn record_request_metrics(
    State(metrics): State<Arc<ServerMetrics>>,
    request: Request,
    next: Next,
) -> Response {
    let begun = Instant::now();
    let path = match request.uri().path() {
        "/v1/gate" => "/v1/gate",
        "/v1/kubernetes/check" => "/v1/kubernetes/check",
        path if path.starts_with("/hooks.runtime.cluster.x-k8s.io/") => "/hooks",
        _ => "other",
    };
    let response = next.run(request).await;
    metrics.record_request(path, response.status().as_u16(), begun.elapsed());
    response
}

/// Waits for SIGTERM or Ctrl-C.
#[cfg(unix)]
pub(crate) async fn wait_for_stop_signal() {
    use tokio::signal::unix::{SignalKind, signal};
    let terminated = async {
        match signal(SignalKind::terminate()) {
            Ok(mut signals) => signals.recv().await,
            // Without a handler, the signal ends the process itself.
            Err(_) => std::future::pending().await,
        }
    };
    tokio::select! {
        _ = terminated => {}
        _ = tokio::signal::ctrl_c() => {}
    }
}

/// Waits for Ctrl-C.
#[cfg(not(unix))]
pub(crate) async fn wait_for_stop_signal() {
    let _ = tokio::signal::ctrl_c().await;
}
