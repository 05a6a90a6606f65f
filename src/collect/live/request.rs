//! Sends a GET request with its headers, time limits and retries. [`answer`] reads the response.

use std::sync::Arc;
use std::time::Duration;

use http::header::{ACCEPT, HeaderMap, WARNING};
use http::{HeaderName, HeaderValue, Request, Uri};
use kube::Client;
use kube::client::Body;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use tokio::time::{Instant, sleep};

use super::answer::{self, ApiResponse, Deadline, RequestDeadlines};
use super::encoding::{Encoding, JSON};
use super::log;
use crate::collect::cap::ObjectCountCap;
use crate::collect::connect::console::Console;
use crate::collect::connect::request_error::RequestError;
use crate::collect::connect::{Connection, ReadLimits};

/// The number of attempts for one request.
const TRIES: u32 = 4;

/// The number of attempts for one request while the server answers with a `Retry-After`. kubectl then retries ten times.
const BUSY_TRIES: u32 = 11;

/// A request with a longer `Retry-After` is not repeated. API Priority and Fairness asks for at most this.
const LONGEST_PAUSE: Duration = Duration::from_secs(32);

/// If the pause before a retry is longer than this, the user is warned. Only a `Retry-After` header leads to such a pause.
const LONGEST_PAUSE_WITHOUT_WARNING: Duration = Duration::from_secs(1);

/// Sends GET requests to one cluster, with time limits, retries and logging.
#[derive(Clone)]
pub(super) struct RequestSender {
    client: Client,
    pub(super) console: Arc<Console>,
    limits: ReadLimits,
    /// The time at which all requests must have ended.
    deadline: Deadline,
    /// The server's URL without a trailing slash, to which the path of each request is appended.
    base: String,
    headers: Arc<[(HeaderName, HeaderValue)]>,
    shared_buffer: answer::LargeBodyBuffer,
    shows_warnings: bool,
}

/// Counts the attempts of one request.
#[derive(Debug, Default)]
pub(super) struct RetryCounter {
    busy: u32,
    other: u32,
}

impl RetryCounter {
    /// Counts a failed attempt. Returns the pause before the next one, if there is a next one.
    fn count_failure_and_get_retry_pause(&mut self, fault: &RequestError) -> Option<Duration> {
        let (made, most) = match fault.retry_after() {
            Some(_) => (&mut self.busy, BUSY_TRIES),
            None => (&mut self.other, TRIES),
        };
        *made += 1;
        let backoff = Duration::from_millis(100) * 2_u32.pow((*made).min(3));
        let pause = fault.retry_after().unwrap_or_default().max(backoff);
        (fault.is_transient() && *made < most && pause <= LONGEST_PAUSE).then_some(pause)
    }
}

impl RequestSender {
    pub(super) fn new(connection: &Connection, deadline_for_all_requests: Instant) -> Self {
        Self {
            client: connection.client.clone(),
            console: Arc::clone(&connection.console),
            limits: connection.limits,
            deadline: Deadline {
                until: deadline_for_all_requests,
                error: RequestError::RunTimedOut(connection.limits.run),
            },
            base: connection
                .address
                .uri
                .to_string()
                .trim_end_matches('/')
                .to_owned(),
            headers: connection.clients.headers_of_every_request().into(),
            shared_buffer: Arc::default(),
            shows_warnings: true,
        }
    }

    pub(super) const fn object_cap(&self) -> ObjectCountCap {
        self.limits.cap
    }

    /// A sender whose requests may each take `timeout_per_request`, and together twice as long, whatever
    /// `--request-timeout` is.
    pub(super) fn with_timeout(connection: &Connection, timeout_per_request: Duration) -> Self {
        let mut requests = Self::new(connection, Instant::now() + timeout_per_request * 2);
        requests.limits.request = Some(timeout_per_request);
        requests.deadline.error = RequestError::TimedOut(timeout_per_request * 2);
        requests
    }

    /// A copy that sends its requests through `client`, and so over other connections.
    pub(super) fn with_client(&self, client: Client) -> Self {
        Self {
            client,
            ..self.clone()
        }
    }

    /// A copy for requests that the user has not asked for, and should not hear of.
    pub(super) fn without_warnings(&self) -> Self {
        Self {
            shows_warnings: false,
            ..self.clone()
        }
    }

    /// Sends a GET request, and repeats it until it succeeds or a retry cannot help.
    pub(super) async fn get_with_retries(
        &self,
        path: &str,
        accept: &'static str,
        tries: &mut RetryCounter,
    ) -> Result<ApiResponse, RequestError> {
        loop {
            match self.send_once(path, accept).await {
                Ok(answer) => return Ok(answer),
                Err(fault) => self.wait_for_retry_or_return_error(fault, tries).await?,
            }
        }
    }

    /// Requests a small JSON document and returns its whole body.
    pub(super) async fn get_small_json(&self, path: &str) -> Result<Vec<u8>, RequestError> {
        self.get_json_up_to(path, answer::LARGEST_SMALL_BODY).await
    }

    pub(super) async fn get_json_up_to(&self, path: &str, max_bytes: usize) -> Result<Vec<u8>, RequestError> {
        let mut tries = RetryCounter::default();
        loop {
            let mut answer = self.get_with_retries(path, JSON, &mut tries).await?;
            match answer.read_to_end(max_bytes).await.map(std::mem::take) {
                Ok(_) if answer.encoding != Encoding::Json => {
                    return Err(RequestError::Garbled("it is protobuf instead of JSON".to_owned()));
                }
                Ok(bytes) => {
                    log::log_response_body(&self.console, Some(answer.encoding), JSON, &bytes);
                    return Ok(bytes);
                }
                Err(fault) => self.wait_for_retry_or_return_error(fault, &mut tries).await?,
            }
        }
    }

    /// Waits before a retry, or returns the error if a retry cannot help.
    pub(super) async fn wait_for_retry_or_return_error(
        &self,
        fault: RequestError,
        tries: &mut RetryCounter,
    ) -> Result<(), RequestError> {
        let is_in_time = |pause: &Duration| Instant::now() + *pause < self.deadline.until;
        let Some(pause) = tries.count_failure_and_get_retry_pause(&fault).filter(is_in_time) else {
            return Err(fault);
        };
        if pause > LONGEST_PAUSE_WITHOUT_WARNING && self.shows_warnings {
            self.console
                .warn_once("the server is busy and asks to wait; trying again");
        }
        self.console.log(
            6,
            &format!("\"Asking again\" after={pause:?} because=\"{fault}\""),
        );
        sleep(pause).await;
        Ok(())
    }

    async fn send_once(&self, path: &str, accept: &'static str) -> Result<ApiResponse, RequestError> {
        let started = Instant::now();
        let limit = RequestDeadlines {
            this_request: self.limits.request.map(|limit| Deadline {
                until: started + limit,
                error: RequestError::TimedOut(limit),
            }),
            whole_read: self.deadline.clone(),
        };
        let url: Uri = format!("{}{path}", self.base)
            .parse()
            .map_err(|_| RequestError::Garbled("its address is invalid".to_owned()))?;
        let shown = url.to_string();
        log::log_request(&self.console, &shown, accept, &self.headers);
        let request = Request::get(url.path_and_query().map_or("/", |path| path.as_str()))
            .header(ACCEPT, accept)
            .body(Body::empty())
            .map_err(|error| RequestError::Garbled(error.to_string()))?;
        let sent = limit.earliest().run_or_time_out(self.client.send(request)).await;
        let response = sent.and_then(|sent| {
            sent.map_err(|error| {
                RequestError::from_client_error(&error)
                    .map_server_supplied_texts(|text| self.console.mask_credentials(text))
            })
        });
        let outcome = response
            .as_ref()
            .map(|response| (response.status(), response.headers()));
        log::log_response(&self.console, &shown, outcome, started.elapsed());
        let response = response?;
        if self.shows_warnings {
            self.show_warning_headers(response.headers());
        }
        let answer = match answer::error_if_redirect(response.status(), response.headers(), &url) {
            Some(fault) => Err(fault),
            None => {
                answer::accept_response_or_read_error(response, limit, &self.shared_buffer, &self.console)
                    .await
            }
        };
        answer.map_err(|fault| fault.map_server_supplied_texts(|text| self.console.mask_credentials(text)))
    }

    fn show_warning_headers(&self, headers: &HeaderMap) {
        for value in headers.get_all(WARNING) {
            if let Some(text) = value.to_str().ok().and_then(parse_warning_header) {
                self.console.warn_once(&text);
            }
        }
    }
}

/// Percent-encodes a value of a query, or a segment of a path.
pub(super) fn percent_encoded(text: &str) -> String {
    const RESERVED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'-')
        .remove(b'_')
        .remove(b'.')
        .remove(b'~');
    utf8_percent_encode(text, RESERVED).to_string()
}

/// The text of a `Warning` header that Kubernetes sends: code 299, an agent, a quoted text.
fn parse_warning_header(value: &str) -> Option<String> {
    let rest = value.trim().strip_prefix("299 ")?;
    let (_agent, rest) = rest.trim_start().split_once(' ')?;
    let mut text = String::new();
    let mut chars = rest.trim_start().strip_prefix('"')?.chars();
    while let Some(c) = chars.next() {
        match c {
            '"' => return Some(text),
            '\\' => text.push(chars.next()?),
            _ => text.push(c),
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::collect::connect::ConnectOptions;
    use crate::collect::connect::request_error::StatusError;

    /// The pauses in milliseconds while a server repeats one answer.
    fn pauses(tries: &mut RetryCounter, code: u16, retry_after: Option<u64>) -> Vec<u128> {
        let fault = RequestError::Status(StatusError {
            code,
            retry_after: retry_after.map(Duration::from_secs),
            ..StatusError::default()
        });
        let pauses = std::iter::from_fn(|| tries.count_failure_and_get_retry_pause(&fault)).take(20);
        pauses.map(|pause| pause.as_millis()).collect()
    }

    #[test]
    fn only_a_retry_after_of_up_to_32_seconds_gets_ten_retries() {
        for (code, retry_after, expected) in [
            (429, Some(32), &[32_000; 10][..]),
            (503, Some(0), &[200, 400, 800, 800, 800, 800, 800, 800, 800, 800]),
            (429, Some(33), &[]),
            (429, None, &[200, 400, 800]),
            (403, Some(1), &[]),
        ] {
            assert_eq!(pauses(&mut RetryCounter::default(), code, retry_after), expected);
        }
    }

    #[test]
    fn a_busy_server_does_not_use_up_the_tries_for_other_faults() {
        let mut tries = RetryCounter::default();
        pauses(&mut tries, 429, Some(1));
        assert_eq!(pauses(&mut tries, 500, None), [200, 400, 800]);
    }

    #[test]
    fn a_round_that_runs_out_of_time_names_its_own_limit() {
        let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let kubeconfig = tempfile::NamedTempFile::new().unwrap();
        let options = ConnectOptions {
            kubeconfig: Some(kubeconfig.path().to_owned()),
            server: Some(format!("http://{}", silent.local_addr().unwrap())),
            ..ConnectOptions::default()
        };
        let connection = Connection::open(&options).unwrap();
        let at_deadline = |requests: RequestSender| {
            let answer = connection.runtime.block_on(async {
                tokio::time::sleep_until(requests.deadline.until).await;
                requests.get_small_json("/version").await
            });
            answer.unwrap_err().to_string()
        };
        assert_eq!(
            at_deadline(RequestSender::with_timeout(
                &connection,
                Duration::from_millis(10)
            )),
            "no complete answer within 20 ms"
        );
        assert_eq!(
            at_deadline(RequestSender::new(&connection, Instant::now())),
            "the time for the whole run, 300 s, was up"
        );
    }

    #[test]
    fn a_token_is_encoded_for_the_query() {
        assert_eq!(percent_encoded("a+b/c=~ü"), "a%2Bb%2Fc%3D~%C3%BC");
    }

    #[test]
    fn warnings_read_as_kubernetes_writes_them() {
        let text = |value| parse_warning_header(value);
        assert_eq!(text(r#"299 - "v1 is old""#).as_deref(), Some("v1 is old"));
        assert_eq!(
            text(r#"299 agent "say \"hi\"" "Mon""#).as_deref(),
            Some("say \"hi\"")
        );
        for other in [r#"199 - "x""#, "299 - x", r#"299 - "x"#, ""] {
            assert_eq!(text(other), None, "{other}");
        }
    }
}
