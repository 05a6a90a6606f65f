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

use super::answer::{Problem, accepted, deliver, headers_of, media_type, status_of};
use super::inventories::{Inventories, Inventory};
use super::options::ServeOptions;
use super::probes::Metrics;
use super::question::{Program, Question, Refusal};
use super::{check, cluster_api, request};
use crate::judge::Snapshot;
use crate::render::Format;
use crate::typed_words::duration;

/// How long a request waits before it is answered with 429.
const TURN: Duration = Duration::from_secs(1);
/// The number of cached answers, and their total size. Callers often repeat a request, and for a large
/// cluster a cached answer takes a small fraction of the time.
const KEPT_ANSWERS: usize = 32;
const KEPT_BYTES: usize = 16 << 20;

/// The state that all requests share.
pub(super) struct Gate {
    pub(super) program: Arc<Program>,
    pub(super) options: ServeOptions,
    pub(super) metrics: Arc<Metrics>,
    inventories: Inventories,
    answers: Mutex<VecDeque<(AnswerKey, Answer)>>,
    /// Separate limits for live clusters and for dumps, so that neither blocks the other.
    live: Arc<Semaphore>,
    dumps: Arc<Semaphore>,
}

/// The number of the inventory, and the request.
type AnswerKey = (u64, String);

/// A complete answer.
#[derive(Clone)]
struct Answer {
    status: StatusCode,
    headers: HeaderMap,
    bytes: Bytes,
}

/// A parsed request.
pub(super) struct Asked {
    pub(super) question: Question,
    pub(super) context: Option<String>,
    pub(super) max_age: Duration,
}

/// The form of the answer.
#[derive(Clone, Copy, Debug)]
pub(super) enum Shape {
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

    /// Parses a request.
    pub(super) fn asked(&self, mut pairs: Vec<(String, String)>) -> Result<Asked, Problem> {
        let context = request::take_parameter(&mut pairs, "context");
        if let Some(name) = &context
            && !self.options.contexts.contains(name)
        {
            return Err(Problem::new(StatusCode::NOT_FOUND, "unknown cluster")
                .hint("start the server with --allow-context NAME for each context"));
        }
        let max_age = match request::take_parameter(&mut pairs, "maxAge") {
            None => self.options.max_age,
            Some(text) => duration(&text).map_err(|error| Problem::request(format!("maxAge: {error}")))?,
        };
        let question = self.program.question(&pairs, context.as_deref())?;
        Ok(Asked {
            question,
            context,
            max_age,
        })
    }

    /// The answer for a live cluster.
    pub(super) async fn about_cluster(&self, asked: Asked, shape: Shape) -> Result<Response, Problem> {
        let within = self.options.answer_within;
        let inventory = self
            .inventories
            .get(&asked.question, asked.context.as_deref(), asked.max_age, within)
            .await?;
        let key = (
            inventory.number,
            format!(
                "{shape:?} {:?} {:?}",
                asked.question.options, asked.question.style
            ),
        );
        let mut permit = None;
        // Another caller may have asked the same while this one waited for its turn.
        let answer = loop {
            match (self.kept(&key), permit.take()) {
                (Some(answer), _) => break answer,
                (None, None) => permit = Some(turn(&self.live).await?),
                (None, Some(permit)) => {
                    let answer = self.judged(permit, &inventory, asked.question, shape).await?;
                    self.keep(key, &answer);
                    break answer;
                }
            }
        };
        self.metrics.judged(&answer.headers);
        let mut response = self.send(answer);
        let age = HeaderValue::from(inventory.as_of.elapsed().as_secs());
        response.headers_mut().insert(AGE, age);
        Ok(response)
    }

    async fn judged(
        &self,
        permit: OwnedSemaphorePermit,
        inventory: &Inventory,
        question: Question,
        shape: Shape,
    ) -> Result<Answer, Problem> {
        let inventory = inventory.clone();
        let job = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            answer(Snapshot::clone(&inventory.cluster), &question, shape)
        });
        self.finished(job).await
    }

    /// The answer for a dump.
    async fn about_dump(&self, asked: Asked, format: Format, request: Request) -> Result<Response, Problem> {
        let (limit, within) = (self.options.max_body, self.options.body_within);
        request::check_dump(request.headers(), limit)?;
        let permit = turn(&self.dumps).await?;
        let (reader, feeding) = request::feed(request.into_body(), limit, within);
        let job = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            let cluster = asked.question.read_dump(Box::new(reader))?;
            answer(cluster, &asked.question, Shape::Report(format))
        });
        feeding.await?;
        let answer = self.finished(job).await?;
        self.metrics.judged(&answer.headers);
        Ok(self.send(answer))
    }

    /// The result of a job, or an error if it takes too long.
    async fn finished(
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

    fn send(&self, answer: Answer) -> Response {
        let mut response = deliver(answer.bytes, self.options.answer_within);
        *response.status_mut() = answer.status;
        response.headers_mut().extend(answer.headers);
        response
    }

    fn kept(&self, key: &AnswerKey) -> Option<Answer> {
        let answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        answers
            .iter()
            .find(|(kept, _)| kept == key)
            .map(|(_, answer)| answer.clone())
    }

    fn keep(&self, key: AnswerKey, answer: &Answer) {
        let mut answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        answers.push_front((key, answer.clone()));
        let mut bytes = 0;
        answers.retain(|((_, key), answer)| {
            bytes += key.len() + answer.bytes.len();
            bytes <= KEPT_BYTES
        });
        answers.truncate(KEPT_ANSWERS);
    }
}

/// Waits until fewer than `--max-judgements` are running, or returns 429.
async fn turn(turns: &Arc<Semaphore>) -> Result<OwnedSemaphorePermit, Problem> {
    match timeout(TURN, Arc::clone(turns).acquire_owned()).await {
        Ok(Ok(permit)) => Ok(permit),
        Ok(Err(_)) | Err(_) => Err(Problem::new(
            StatusCode::TOO_MANY_REQUESTS,
            "too many judgements are running",
        )),
    }
}

fn answer(cluster: Snapshot, question: &Question, shape: Shape) -> Result<Answer, Refusal> {
    let mut report = question.judge(cluster)?;
    if matches!(shape, Shape::Check) {
        check::refuse_skipped_minor(&mut report.report);
    }
    let json = |bytes| (report.masker.mask_report(bytes), media_type(Format::Json));
    let (bytes, kind) = match shape {
        Shape::Report(format) => (question.render(&report, format)?, media_type(format)),
        Shape::Check => json(check::answer(&report)),
        Shape::Hook(hook) => json(cluster_api::of_report(hook, &report)),
    };
    let mut headers = headers_of(&report);
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(kind));
    Ok(Answer {
        status: status_of(&report),
        headers,
        bytes: bytes.into(),
    })
}

/// `GET /v1/gate`.
pub(super) async fn get(State(gate): State<Arc<Gate>>, request: Request) -> Result<Response, Problem> {
    let asked = gate.asked(request::query_pairs(request.uri().query())?)?;
    let format = asked
        .question
        .format
        .unwrap_or_else(|| accepted(request.headers()));
    gate.about_cluster(asked, Shape::Report(format)).await
}

/// `POST /v1/gate`.
pub(super) async fn post(State(gate): State<Arc<Gate>>, request: Request) -> Result<Response, Problem> {
    let pairs = request::query_pairs(request.uri().query())?;
    if let Some((name, _)) = pairs
        .iter()
        .find(|(name, _)| name == "context" || name == "maxAge")
    {
        return Err(
            Problem::request(format!("{name} is for a live cluster, and the body is a dump"))
                .hint("leave it out, or use GET"),
        );
    }
    let asked = gate.asked(pairs)?;
    let format = asked
        .question
        .format
        .unwrap_or_else(|| accepted(request.headers()));
    gate.about_dump(asked, format, request).await
}
