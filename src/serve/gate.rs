//! `/v1/gate`: judges a posted dump, or the cluster that the server reads.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use axum::extract::{Request, State};
use axum::http::header::{AGE, CONTENT_TYPE};
use axum::http::{HeaderMap, HeaderValue, StatusCode};
use axum::response::Response;
use bytes::Bytes;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;

use super::answer::{
    HttpProblem, format_from_accept_header, http_headers_for_report, http_status_for_report, media_type,
    response_with_send_timeout,
};
use super::inventories::{CachedSnapshot, ClusterCache};
use super::options::ServeOptions;
use super::probes::ServerMetrics;
use super::question::{CliCallbacks, ReportFailure, ReportRequest};
use super::{check, cluster_api, request};
use crate::judge::Snapshot;
use crate::render::Format;
use crate::typed_words::parse_duration_up_to_a_year;

/// How long a request waits while `--max-judgements` other reports are being computed, before it is answered with 429.
const SLOT_TIMEOUT: Duration = Duration::from_secs(1);
/// The most answers that are cached; [`CACHED_BYTES`] limits their total size. Callers often repeat a request, and for a
/// large cluster a cached answer takes a small fraction of the time.
const CACHED_ANSWERS: usize = 32;
const CACHED_BYTES: usize = 16 << 20;

/// The state that all requests to `kubectl-skew serve` share: options, caches, metrics and concurrency limits.
pub(super) struct GateServer {
    pub(super) program: Arc<CliCallbacks>,
    pub(super) options: ServeOptions,
    pub(super) metrics: Arc<ServerMetrics>,
    inventories: ClusterCache,
    answers: Mutex<VecDeque<(AnswerKey, RenderedAnswer)>>,
    /// Limits how many reports on live clusters are computed at a time. Posted dumps have their own limit, so that neither
    /// kind blocks the other.
    live: Arc<Semaphore>,
    dumps: Arc<Semaphore>,
}

/// The key of a cached response: which state of the cluster was checked, and with which request.
#[derive(PartialEq, Eq)]
struct AnswerKey {
    /// The [`CachedSnapshot::number`] of the cluster snapshot that was checked, which changes whenever the cluster does.
    inventory: u64,
    /// The requested kind of response, check options and output style, as `Debug` text.
    request: String,
}

/// The status, headers and body of a response, in the form that is cached.
#[derive(Clone)]
struct RenderedAnswer {
    status: StatusCode,
    headers: HeaderMap,
    bytes: Bytes,
}

/// The query parameters of an HTTP request, parsed: what to check, in which kubeconfig context, and how old the data may
/// be.
pub(super) struct ParsedRequest {
    pub(super) question: ReportRequest,
    pub(super) context: Option<String>,
    pub(super) max_age: Duration,
}

/// Which kind of response body a request gets: a report, or the short answer of another endpoint.
#[derive(Clone, Copy, Debug)]
pub(super) enum AnswerForm {
    Report(Format),
    /// The short JSON response of `/v1/kubernetes/check`, which says whether an upgrade is allowed.
    Check,
    /// The response to the Cluster API lifecycle hook of this name.
    Hook(&'static str),
}

impl GateServer {
    pub(super) fn new(
        program: Arc<CliCallbacks>,
        options: ServeOptions,
        metrics: Arc<ServerMetrics>,
    ) -> Self {
        Self {
            live: Arc::new(Semaphore::new(options.max_judging)),
            dumps: Arc::new(Semaphore::new(options.max_judging)),
            inventories: ClusterCache::new(Arc::clone(&program), Arc::clone(&metrics)),
            answers: Mutex::default(),
            program,
            options,
            metrics,
        }
    }

    /// Parses the query parameters of a request, and checks that its context is allowed.
    pub(super) fn parse_request(
        &self,
        mut query_parameters: Vec<(String, String)>,
    ) -> Result<ParsedRequest, HttpProblem> {
        let context = request::remove_query_parameter(&mut query_parameters, "context");
        if let Some(name) = &context
            && !self.options.contexts.contains(name)
        {
            return Err(HttpProblem::new(StatusCode::NOT_FOUND, "unknown cluster")
                .with_hint("start the server with --allow-context NAME for each context"));
        }
        let max_age = match request::remove_query_parameter(&mut query_parameters, "maxAge") {
            None => self.options.max_age,
            Some(text) => parse_duration_up_to_a_year(&text)
                .map_err(|error| HttpProblem::bad_request(format!("maxAge: {error}")))?,
        };
        let question = self
            .program
            .parse_report_request(&query_parameters, context.as_deref())?;
        // The last check before an upgrade must not rest on an earlier read.
        let max_age = if question.options.preflight {
            Duration::ZERO
        } else {
            max_age
        };
        Ok(ParsedRequest {
            question,
            context,
            max_age,
        })
    }

    /// Checks the live cluster that the request selects, and returns the response. The cluster and the response may come
    /// from a cache.
    pub(super) async fn answer_for_live_cluster(
        &self,
        parsed_request: ParsedRequest,
        answer_form: AnswerForm,
    ) -> Result<Response, HttpProblem> {
        let within = self.options.answer_within;
        let inventory = self
            .inventories
            .get_cached_or_read_cluster(
                &parsed_request.question,
                parsed_request.context.as_deref(),
                parsed_request.max_age,
                within,
            )
            .await?;
        let key = AnswerKey {
            inventory: inventory.number,
            request: format!(
                "{answer_form:?} {:?} {:?}",
                parsed_request.question.options, parsed_request.question.style
            ),
        };
        let mut permit = None;
        // Another caller may have asked the same while this one waited for its turn.
        let answer = loop {
            match (self.cached_answer(&key), permit.take()) {
                (Some(answer), _) => break answer,
                (None, None) => permit = Some(acquire_judgement_permit(&self.live).await?),
                (None, Some(permit)) => {
                    let answer = self
                        .judge_in_background(permit, &inventory, parsed_request.question, answer_form)
                        .await?;
                    self.cache_answer(key, &answer);
                    break answer;
                }
            }
        };
        self.metrics.count_verdict_in_response_headers(&answer.headers);
        let mut response = self.build_response(answer);
        let age = HeaderValue::from(inventory.as_of.elapsed().as_secs());
        response.headers_mut().insert(AGE, age);
        Ok(response)
    }

    async fn judge_in_background(
        &self,
        concurrency_permit: OwnedSemaphorePermit,
        inventory: &CachedSnapshot,
        question: ReportRequest,
        answer_form: AnswerForm,
    ) -> Result<RenderedAnswer, HttpProblem> {
        let inventory = inventory.clone();
        let job = tokio::task::spawn_blocking(move || {
            let _permit = concurrency_permit;
            judge_and_render(Snapshot::clone(&inventory.cluster), &question, answer_form)
        });
        self.wait_for_judgement(job).await
    }

    /// Checks the cluster dump in the request body, and returns the report as the response.
    async fn answer_for_dump(
        &self,
        parsed_request: ParsedRequest,
        format: Format,
        request: Request,
    ) -> Result<Response, HttpProblem> {
        let (limit, within) = (self.options.max_body, self.options.body_within);
        request::check_dump_headers(request.headers(), limit)?;
        let permit = acquire_judgement_permit(&self.dumps).await?;
        let (reader, feeding) = request::body_reader_and_feeding_task(request.into_body(), limit, within);
        let job = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            let cluster = parsed_request.question.read_dump(Box::new(reader))?;
            judge_and_render(cluster, &parsed_request.question, AnswerForm::Report(format))
        });
        feeding.await?;
        let answer = self.wait_for_judgement(job).await?;
        self.metrics.count_verdict_in_response_headers(&answer.headers);
        Ok(self.build_response(answer))
    }

    /// Waits for the background task that computes a report; an error if it takes longer than `--answer-timeout`.
    async fn wait_for_judgement(
        &self,
        job: tokio::task::JoinHandle<Result<RenderedAnswer, ReportFailure>>,
    ) -> Result<RenderedAnswer, HttpProblem> {
        match timeout(self.options.answer_within, job).await {
            Ok(Ok(outcome)) => Ok(outcome?),
            Ok(Err(_)) => Err(HttpProblem::new(
                StatusCode::INTERNAL_SERVER_ERROR,
                "the judgement did not end",
            )),
            Err(_) => Err(HttpProblem::new(
                StatusCode::SERVICE_UNAVAILABLE,
                format!("no judgement within {} s", self.options.answer_within.as_secs()),
            )),
        }
    }

    fn build_response(&self, answer: RenderedAnswer) -> Response {
        let mut response = response_with_send_timeout(answer.bytes, self.options.answer_within);
        *response.status_mut() = answer.status;
        response.headers_mut().extend(answer.headers);
        response
    }

    fn cached_answer(&self, key: &AnswerKey) -> Option<RenderedAnswer> {
        let answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        answers
            .iter()
            .find(|(kept, _)| kept == key)
            .map(|(_, answer)| answer.clone())
    }

    fn cache_answer(&self, key: AnswerKey, answer: &RenderedAnswer) {
        let mut answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        answers.push_front((key, answer.clone()));
        let mut bytes = 0;
        answers.retain(|(key, answer)| {
            bytes += key.request.len() + answer.bytes.len();
            bytes <= CACHED_BYTES
        });
        answers.truncate(CACHED_ANSWERS);
    }
}

/// Waits until fewer than `--max-judgements` reports are being computed. If that takes too long, the error is a 429.
async fn acquire_judgement_permit(permits: &Arc<Semaphore>) -> Result<OwnedSemaphorePermit, HttpProblem> {
    match timeout(SLOT_TIMEOUT, Arc::clone(permits).acquire_owned()).await {
        Ok(Ok(permit)) => Ok(permit),
        Ok(Err(_)) | Err(_) => Err(HttpProblem::new(
            StatusCode::TOO_MANY_REQUESTS,
            "too many judgements are running",
        )),
    }
}

fn judge_and_render(
    cluster: Snapshot,
    question: &ReportRequest,
    answer_form: AnswerForm,
) -> Result<RenderedAnswer, ReportFailure> {
    let mut report = question.judge(cluster)?;
    if matches!(answer_form, AnswerForm::Check) {
        check::block_verdict_if_minor_is_skipped(&mut report.report);
    }
    let json = |bytes| (report.masker.mask_report(bytes), media_type(Format::Json));
    let (bytes, kind) = match answer_form {
        AnswerForm::Report(format) => (question.render(&report, format)?, media_type(format)),
        AnswerForm::Check => json(check::check_response_json(&report)),
        AnswerForm::Hook(hook) => json(cluster_api::hook_response_body_for_report(hook, &report)),
    };
    let mut headers = http_headers_for_report(&report);
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(kind));
    Ok(RenderedAnswer {
        status: http_status_for_report(&report),
        headers,
        bytes: bytes.into(),
    })
}

/// Handles `GET /v1/gate`: returns the report for a live cluster.
pub(super) async fn handle_live_cluster_request(
    State(gate): State<Arc<GateServer>>,
    request: Request,
) -> Result<Response, HttpProblem> {
    let asked = gate.parse_request(request::parse_query_string(request.uri().query())?)?;
    let format = asked
        .question
        .format
        .unwrap_or_else(|| format_from_accept_header(request.headers()));
    gate.answer_for_live_cluster(asked, AnswerForm::Report(format))
        .await
}

/// Handles `POST /v1/gate`: returns the report for the cluster dump in the body.
pub(super) async fn handle_dump_request(
    State(gate): State<Arc<GateServer>>,
    request: Request,
) -> Result<Response, HttpProblem> {
    let pairs = request::parse_query_string(request.uri().query())?;
    if let Some((name, _)) = pairs
        .iter()
        .find(|(name, _)| name == "context" || name == "maxAge")
    {
        return Err(HttpProblem::bad_request(format!(
            "{name} is for a live cluster, and the body is a dump"
        ))
        .with_hint("leave it out, or use GET"));
    }
    let asked = gate.parse_request(pairs)?;
    let format = asked
        .question
        .format
        .unwrap_or_else(|| format_from_accept_header(request.headers()));
    gate.answer_for_dump(asked, format, request).await
}
