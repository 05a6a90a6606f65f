//! `/healthz`, `/readyz` and `/metrics`, and the metrics of the gate. They have a listener of their own, so that they
//! answer even if the gate is overloaded. No label contains the name of a cluster, a node or a caller.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::http::header::CONTENT_TYPE;
use axum::http::{HeaderMap, StatusCode};
use axum::response::IntoResponse;
use axum::routing::get;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::metrics::info::Info;
use prometheus_client::registry::{Registry, Unit};
use tokio::net::TcpListener;
use tokio::sync::watch;

use super::answer::VERDICT;
use super::connection::HttpListener;

const MEDIA_TYPE: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";
/// The most connections to the probes' port. This port needs no credentials, so idle connections must not keep the
/// kubelet's probes waiting: many are allowed, and each is closed soon.
const MAX_CONNECTIONS: u32 = 256;
const HEADER_TIMEOUT: Duration = Duration::from_secs(2);

/// The source of the answers to `/readyz` and `/metrics`. The server and the agent each implement it.
pub(crate) trait ProbeSource: Send + Sync {
    fn is_ready(&self) -> bool;
    /// The body of `/metrics`.
    fn metrics(&self) -> String;
}

pub(crate) struct ProbeServer {
    listening: HttpListener,
    address: SocketAddr,
}

impl ProbeServer {
    pub(crate) async fn bind(address: SocketAddr, source: Arc<dyn ProbeSource>) -> io::Result<Self> {
        let listener = TcpListener::bind(address).await?;
        let router = Router::new()
            .route("/healthz", get(async || "ok\n"))
            .route("/readyz", get(readyz))
            .route("/metrics", get(metrics))
            .with_state(source);
        Ok(Self {
            address: listener.local_addr()?,
            listening: HttpListener {
                listener,
                router,
                tls: None,
                max_connections: MAX_CONNECTIONS,
                header_timeout: HEADER_TIMEOUT,
                open: Gauge::default(),
            },
        })
    }

    pub(crate) fn address(&self) -> SocketAddr {
        self.address
    }

    /// Serves `/healthz`, `/readyz` and `/metrics` until the program ends.
    pub(crate) async fn run(self) {
        let (_never, stopped) = watch::channel(false);
        self.listening.accept_until_stopped(stopped).await;
    }
}

async fn readyz(State(probed): State<Arc<dyn ProbeSource>>) -> impl IntoResponse {
    if probed.is_ready() {
        (StatusCode::OK, "ok\n")
    } else {
        (StatusCode::SERVICE_UNAVAILABLE, "not ready\n")
    }
}

async fn metrics(State(probed): State<Arc<dyn ProbeSource>>) -> impl IntoResponse {
    ([(CONTENT_TYPE, MEDIA_TYPE)], probed.metrics())
}

/// The upper bounds of the buckets in the histogram of request durations, in seconds.
const DURATION_BUCKETS: [f64; 10] = [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1.0, 5.0, 15.0, 60.0];

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct RequestLabels {
    path: &'static str,
    code: u16,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct PathLabel {
    path: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct VerdictLabel {
    verdict: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct ResultLabel {
    result: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct FileLabel {
    file: &'static str,
}

/// The Prometheus metrics and the readiness of `kubectl-skew serve`.
pub(super) struct ServerMetrics {
    registry: Registry,
    requests: Family<RequestLabels, Counter>,
    durations: Family<PathLabel, Histogram, fn() -> Histogram>,
    judgements: Family<VerdictLabel, Counter>,
    reads: Family<ResultLabel, Counter>,
    last_success: Gauge<f64, AtomicU64>,
    reload_failed: Family<FileLabel, Gauge>,
    pub(super) connections: Gauge,
    is_stopping: AtomicBool,
}

impl ServerMetrics {
    pub(super) fn new() -> Self {
        let mut registry = new_metrics_registry();
        let requests = Family::default();
        registry.register("http_requests", "Requests, by path and status", requests.clone());
        let durations: Family<_, _, fn() -> Histogram> =
            Family::new_with_constructor(|| Histogram::new(DURATION_BUCKETS));
        registry.register_with_unit(
            "http_request_duration",
            "The time until the headers of the response",
            Unit::Seconds,
            durations.clone(),
        );
        let judgements = Family::default();
        registry.register("judgements", "Judgements that were answered", judgements.clone());
        let reads = Family::default();
        registry.register("cluster_reads", "Reads of live clusters", reads.clone());
        let last_success = Gauge::default();
        registry.register_with_unit(
            "last_success_timestamp",
            "When a live cluster was last read",
            Unit::Seconds,
            last_success.clone(),
        );
        let reload_failed = Family::default();
        registry.register(
            "reload_failed",
            "1 while a file that changed is missing, empty or invalid",
            reload_failed.clone(),
        );
        let connections = Gauge::default();
        registry.register("connections", "Open connections", connections.clone());
        Self {
            registry,
            requests,
            durations,
            judgements,
            reads,
            last_success,
            reload_failed,
            connections,
            is_stopping: AtomicBool::new(false),
        }
    }

    pub(super) fn record_request(&self, path: &'static str, code: u16, took: Duration) {
        self.requests.get_or_create(&RequestLabels { path, code }).inc();
        self.durations
            .get_or_create(&PathLabel { path })
            .observe(took.as_secs_f64());
    }

    /// Increments the counter for the verdict in the headers of a response.
    pub(super) fn count_verdict_in_response_headers(&self, headers: &HeaderMap) {
        if let Some(verdict) = headers.get(VERDICT).and_then(|value| value.to_str().ok()) {
            let verdict = verdict.to_owned();
            self.judgements.get_or_create(&VerdictLabel { verdict }).inc();
        }
    }

    pub(super) fn record_cluster_read(&self, succeeded: bool) {
        let result = if succeeded { "success" } else { "failure" };
        self.reads.get_or_create(&ResultLabel { result }).inc();
        if succeeded {
            self.set_last_successful_read_to_now();
        }
    }

    pub(super) fn set_last_successful_read_to_now(&self) {
        let now = jiff::Timestamp::now().as_duration().as_secs_f64();
        self.last_success.set(now);
    }

    /// Records whether a changed certificate, client CA or token file could be loaded.
    pub(super) fn record_file_reload(&self, file_label: &'static str, succeeded: bool) {
        self.reload_failed
            .get_or_create(&FileLabel { file: file_label })
            .set(i64::from(!succeeded));
    }

    /// Makes `/readyz` fail from now on.
    pub(super) fn mark_stopping(&self) {
        self.is_stopping.store(true, Ordering::Relaxed);
    }
}

impl ProbeSource for ServerMetrics {
    fn is_ready(&self) -> bool {
        !self.is_stopping.load(Ordering::Relaxed)
    }

    fn metrics(&self) -> String {
        encode_as_openmetrics(&self.registry)
    }
}

/// A Prometheus registry that prefixes all names with `kubectl_skew`, and has a metric for the program's version.
pub(crate) fn new_metrics_registry() -> Registry {
    let mut registry = Registry::with_prefix("kubectl_skew");
    let version = vec![("version", env!("CARGO_PKG_VERSION"))];
    registry.register("build", "The version of the program", Info::new(version));
    registry
}

pub(crate) fn encode_as_openmetrics(registry: &Registry) -> String {
    let mut text = String::new();
    // Writing to a String never fails.
    let _ = encode(&mut text, registry);
    text
}
