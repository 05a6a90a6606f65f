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

use super::access::{self, Access};
use super::answer::Problem;
use super::connection::{Listening, Tls};
use super::gate::{self, Gate};
use super::options::{OptionsError, ServeOptions};
use super::probes::{Metrics, Probed, Probes};
use super::question::Program;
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
pub(crate) fn serve(program: Program, options: ServeOptions) -> Result<(), ServeError> {
    options.validate()?;
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .map_err(ServeError::Runtime)?;
    let outcome = runtime.block_on(run(Arc::new(program), options));
    // Do not wait for a read that hangs.
    runtime.shutdown_background();
    outcome
}

async fn run(program: Arc<Program>, options: ServeOptions) -> Result<(), ServeError> {
    let metrics = Arc::new(Metrics::new());
    let Security { access, tls, watched } = load_tls_and_access_control(&options)?;
    let listener = bind(options.listen).await?;
    let probes = Probes::bind(options.probes, Arc::clone(&metrics) as Arc<dyn Probed>)
        .await
        .map_err(|source| ServeError::Listen {
            address: options.probes,
            source,
        })?;
    let scheme = if options.tls.is_some() { "https" } else { "http" };
    let address = listener.local_addr().map_err(ServeError::Runtime)?;
    program.log(&format!("the gate on {scheme}://{address}"));
    program.log(&format!("probes on http://{}", probes.address()));
    let gate = Listening {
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
    let gate = tokio::spawn(gate.run(stopped));
    tokio::spawn(probes.run());
    wait_for_stop_signal().await;
    program.log("stopping: running requests are finished first");
    metrics.mark_stopping();
    let _ = stop.send(true);
    let _ = timeout(options.drain_within, gate).await;
    Ok(())
}

/// The allowed callers, the TLS configuration, and the files from which both are reloaded.
struct Security {
    access: Arc<Access>,
    tls: Arc<Tls>,
    watched: Vec<WatchedFiles>,
}

fn load_tls_and_access_control(options: &ServeOptions) -> Result<Security, ServeError> {
    let tls = Arc::new(Tls::default());
    let access = Arc::new(match (&options.tokens, &options.client_ca) {
        (Some(_), _) => Access::Tokens(RwLock::default()),
        (None, Some(_)) => Access::Certificate,
        (None, None) => Access::Loopback,
    });
    let mut watched = Vec::new();
    if let Some(files) = &options.tls {
        let tls = Arc::clone(&tls);
        watched.push(WatchedFiles::read_and_apply(
            "certificate",
            vec![files.certificate.clone(), files.key.clone()],
            move |contents| tls.set_certificate(&contents[0], &contents[1]),
        ));
    }
    if let Some(file) = &options.client_ca {
        let (set, revoked) = (Arc::clone(&tls), Arc::clone(&tls));
        let started = WatchedFiles::read_and_apply("client CA", vec![file.clone()], move |contents| {
            set.set_client_authorities(&contents[0])
        });
        watched.push(started.map(|file| file.revoke_when_empty(move || revoked.revoke_client_authorities())));
    }
    if let Some(file) = &options.tokens {
        let (set, revoked) = (Arc::clone(&access), Arc::clone(&access));
        let started = WatchedFiles::read_and_apply("token file", vec![file.clone()], move |contents| {
            set.set_tokens(&contents[0])
        });
        watched.push(started.map(|file| file.revoke_when_empty(move || revoked.revoke_tokens())));
    }
    let watched: Result<_, _> = watched.into_iter().collect();
    Ok(Security {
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
    program: &Arc<Program>,
    options: &ServeOptions,
    metrics: &Arc<Metrics>,
    access: Arc<Access>,
) -> Router {
    let gate = Arc::new(Gate::new(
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
        .merge(cluster_api::routes())
        .fallback(async || {
            Problem::new(axum::http::StatusCode::NOT_FOUND, "no such path").with_hint("ask /v1/gate")
        })
        .with_state(gate)
        .layer(from_fn_with_state(access, access::reject_unauthorized))
        .layer(from_fn_with_state(Arc::clone(metrics), count_request))
}

/// Counts every request.
async fn count_request(State(metrics): State<Arc<Metrics>>, request: Request, next: Next) -> Response {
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

/// Waits for a signal to stop.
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

/// Waits for a signal to stop.
#[cfg(not(unix))]
pub(crate) async fn wait_for_stop_signal() {
    let _ = tokio::signal::ctrl_c().await;
}
