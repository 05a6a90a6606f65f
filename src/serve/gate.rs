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
    Problem, accepted_format, http_headers_for_report, http_status_for_report, media_type,
    response_with_deadline,
};
use super::inventories::{Inventories, Inventory};
use super::options::ServeOptions;
use super::probes::Metrics;
use super::question::{Program, Question, Refusal};
use super::{check, cluster_api, request};
use crate::judge::Snapshot;
use crate::render::Format;
use crate::typed_words::duration;

/// How long a request waits for a free judgement slot before it is answered with 429.
const SLOT_TIMEOUT: Duration = Duration::from_secs(1);
/// The most answers that are cached; [`CACHED_BYTES`] limits their total size. Callers often repeat a request, and for a
/// large cluster a cached answer takes a small fraction of the time.
const CACHED_ANSWERS: usize = 32;
const CACHED_BYTES: usize = 16 << 20;

/// The state that all requests share.
pub(super) struct Gate {
    pub(super) program: Arc<Program>,
    pub(super) options: ServeOptions,
    pub(super) metrics: Arc<Metrics>,
    inventories: Inventories,
    answers: Mutex<VecDeque<(AnswerKey, Answer)>>,
    /// Limits the concurrent judgements of live clusters. Dumps have their own limit, so that neither kind blocks the
    /// other.
    live: Arc<Semaphore>,
    dumps: Arc<Semaphore>,
}

/// The key of a cached answer.
#[derive(PartialEq, Eq)]
struct AnswerKey {
    /// The number of the cluster state that was judged.
    inventory: u64,
    /// The answer form, options and style of the request, as text.
    request: String,
}

/// The status, headers and body of a response, in the form that is cached.
#[derive(Clone)]
struct Answer {
    status: StatusCode,
    headers: HeaderMap,
    bytes: Bytes,
}

/// A parsed request.
pub(super) struct ParsedRequest {
    pub(super) question: Question,
    pub(super) context: Option<String>,
    pub(super) max_age: Duration,
}

/// The form of the answer.
#[derive(Clone, Copy, Debug)]
pub(super) enum AnswerForm {
    Report(Format),
    /// The answer of `/v1/kubernetes/check`.
    Check,
    /// The answer to this hook of Cluster API.
    Hook(&'static str),
}

impl Gate {
    pub(super) fn new(program: Arc<Program>, options: ServeOptions, metrics: Arc<Metrics>) -> Self {
        Self {
            live: Arc::new(Semaphore::new(options.max_judging)),
            dumps: Arc::new(Semaphore::new(options.max_judging)),
            inventories: Inventories::new(Arc::clone(&program), Arc::clone(&metrics)),
            answers: Mutex::default(),
            program,
            options,
            metrics,
        }
    }

    /// Parses the query parameters of a request, and checks that its context is allowed.
    pub(super) fn parse_request(&self, mut pairs: Vec<(String, String)>) -> Result<ParsedRequest, Problem> {
        let context = request::take_parameter(&mut pairs, "context");
        if let Some(name) = &context
            && !self.options.contexts.contains(name)
        {
            return Err(Problem::new(StatusCode::NOT_FOUND, "unknown cluster")
                .with_hint("start the server with --allow-context NAME for each context"));
        }
        let max_age = match request::take_parameter(&mut pairs, "maxAge") {
            None => self.options.max_age,
            Some(text) => {
                duration(&text).map_err(|error| Problem::bad_request(format!("maxAge: {error}")))?
            }
        };
        let question = self.program.parse_question(&pairs, context.as_deref())?;
        Ok(ParsedRequest {
            question,
            context,
            max_age,
        })
    }

    /// The answer for a live cluster.
    pub(super) async fn answer_for_live_cluster(
        &self,
        asked: ParsedRequest,
        shape: AnswerForm,
    ) -> Result<Response, Problem> {
        let within = self.options.answer_within;
        let inventory = self
            .inventories
            .get_or_read(&asked.question, asked.context.as_deref(), asked.max_age, within)
            .await?;
        let key = AnswerKey {
            inventory: inventory.number,
            request: format!(
                "{shape:?} {:?} {:?}",
                asked.question.options, asked.question.style
            ),
        };
        let mut permit = None;
        // Another caller may have asked the same while this one waited for its turn.
        let answer = loop {
            match (self.cached_answer(&key), permit.take()) {
                (Some(answer), _) => break answer,
                (None, None) => permit = Some(wait_for_slot(&self.live).await?),
                (None, Some(permit)) => {
                    let answer = self
                        .judge_in_background(permit, &inventory, asked.question, shape)
                        .await?;
                    self.cache_answer(key, &answer);
                    break answer;
                }
            }
        };
        self.metrics.count_judgement(&answer.headers);
        let mut response = self.build_response(answer);
        let age = HeaderValue::from(inventory.as_of.elapsed().as_secs());
        response.headers_mut().insert(AGE, age);
        Ok(response)
    }

    async fn judge_in_background(
        &self,
        permit: OwnedSemaphorePermit,
        inventory: &Inventory,
        question: Question,
        shape: AnswerForm,
    ) -> Result<Answer, Problem> {
        let inventory = inventory.clone();
        let job = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            judge_and_render(Snapshot::clone(&inventory.cluster), &question, shape)
        });
        self.wait_for_judgement(job).await
    }

    /// The answer for a dump.
    async fn answer_for_dump(
        &self,
        asked: ParsedRequest,
        format: Format,
        request: Request,
    ) -> Result<Response, Problem> {
        let (limit, within) = (self.options.max_body, self.options.body_within);
        request::check_dump_headers(request.headers(), limit)?;
        let permit = wait_for_slot(&self.dumps).await?;
        let (reader, feeding) = request::stream_body(request.into_body(), limit, within);
        let job = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            let cluster = asked.question.read_dump(Box::new(reader))?;
            judge_and_render(cluster, &asked.question, AnswerForm::Report(format))
        });
        feeding.await?;
        let answer = self.wait_for_judgement(job).await?;
        self.metrics.count_judgement(&answer.headers);
        Ok(self.build_response(answer))
    }

    /// The result of a job, or an error if it takes too long.
    async fn wait_for_judgement(
        &self,
        job: tokio::task::JoinHandle<Result<Answer, Refusal>>,
    ) -> Result<Answer, Problem> {
        match timeout(self.options.answer_within, job).await {
            Ok(Ok(outcome)) => Ok(outcome?),
            Ok(Err(_)) => Err(Problem::new(
                StatusCode::INTERNAL_SERVER_ERROR,
                "the judgement did not end",
            )),
            Err(_) => Err(Problem::new(
                StatusCode::SERVICE_UNAVAILABLE,
                format!("no judgement within {} s", self.options.answer_within.as_secs()),
            )),
        }
    }

    fn build_response(&self, answer: Answer) -> Response {
        let mut response = response_with_deadline(answer.bytes, self.options.answer_within);
        *response.status_mut() = answer.status;
        response.headers_mut().extend(answer.headers);
        response
    }

    fn cached_answer(&self, key: &AnswerKey) -> Option<Answer> {
        let answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        answers
            .iter()
            .find(|(kept, _)| kept == key)
            .map(|(_, answer)| answer.clone())
    }

    fn cache_answer(&self, key: AnswerKey, answer: &Answer) {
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

/// Waits until fewer than `--max-judgements` are running, or returns 429.
async fn wait_for_slot(turns: &Arc<Semaphore>) -> Result<OwnedSemaphorePermit, Problem> {
    match timeout(SLOT_TIMEOUT, Arc::clone(turns).acquire_owned()).await {
        Ok(Ok(permit)) => Ok(permit),
        Ok(Err(_)) | Err(_) => Err(Problem::new(
            StatusCode::TOO_MANY_REQUESTS,
            "too many judgements are running",
        )),
    }
}

fn judge_and_render(cluster: Snapshot, question: &Question, shape: AnswerForm) -> Result<Answer, Refusal> {
    let mut report = question.judge(cluster)?;
    if matches!(shape, AnswerForm::Check) {
        check::block_verdict_if_minor_is_skipped(&mut report.report);
    }
    let json = |bytes| (report.masker.mask_report(bytes), media_type(Format::Json));
    let (bytes, kind) = match shape {
        AnswerForm::Report(format) => (question.render(&report, format)?, media_type(format)),
        AnswerForm::Check => json(check::response_body(&report)),
        AnswerForm::Hook(hook) => json(cluster_api::response_body_for_report(hook, &report)),
    };
    let mut headers = http_headers_for_report(&report);
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(kind));
    Ok(Answer {
        status: http_status_for_report(&report),
        headers,
        bytes: bytes.into(),
    })
}

/// `GET /v1/gate`.
pub(super) async fn handle_live_cluster_request(
    State(gate): State<Arc<Gate>>,
    request: Request,
) -> Result<Response, Problem> {
    let asked = gate.parse_request(request::query_pairs(request.uri().query())?)?;
    let format = asked
        .question
        .format
        .unwrap_or_else(|| accepted_format(request.headers()));
    gate.answer_for_live_cluster(asked, AnswerForm::Report(format))
        .await
}

/// `POST /v1/gate`.
pub(super) async fn handle_dump_request(
    State(gate): State<Arc<Gate>>,
    request: Request,
) -> Result<Response, Problem> {
    let pairs = request::query_pairs(request.uri().query())?;
    if let Some((name, _)) = pairs
        .iter()
        .find(|(name, _)| name == "context" || name == "maxAge")
    {
        return Err(
            Problem::bad_request(format!("{name} is for a live cluster, and the body is a dump"))
                .with_hint("leave it out, or use GET"),
        );
    }
    let asked = gate.parse_request(pairs)?;
    let format = asked
        .question
        .format
        .unwrap_or_else(|| accepted_format(request.headers()));
    gate.answer_for_dump(asked, format, request).await
}
