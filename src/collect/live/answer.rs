//! Reads a response: a body, an error of the API in either encoding, a redirect, or a page of some other server.
//!
//! Redirects are reported and not followed, because the credentials would be sent to the new address. An API server
//! does not redirect these requests.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use http::header::{CONTENT_TYPE, LOCATION, RETRY_AFTER};
use http::{HeaderMap, Response, StatusCode, Uri};
use http_body_util::BodyExt;
use jiff::Timestamp;
use jiff::fmt::strtime::BrokenDownTime;
use jiff::tz::TimeZone;
use kube::client::Body;
use tokio::sync::{Mutex, OwnedMutexGuard};
use tokio::time::{Instant, timeout_at};

use super::encoding::Encoding;
use super::log;
use crate::collect::connect::console::Console;
use crate::collect::connect::request_error::{RequestError, StatusError};
use crate::collect::wire::{json, proto};

/// The most bytes that are read of an error or of another small response. Errors of the API are short; a longer body is
/// some web page.
pub(super) const LARGEST_SMALL_BODY: usize = 1 << 20;

/// The most bytes of its body that a response may hold in memory on its own. For more it must lock the shared
/// [`LargeBodyBuffer`].
const LARGEST_UNLOCKED_BODY: usize = 2 << 20;

/// The one buffer for large response bodies. Only the response that holds its lock may have more than
/// [`LARGEST_UNLOCKED_BODY`] bytes in memory. The buffer is shared because the allocator gives freed memory back only
/// later.
pub(super) type LargeBodyBuffer = Arc<Mutex<Vec<u8>>>;

/// The time at which a request must have ended, and the error to return after that time.
#[derive(Clone)]
pub(super) struct Deadline {
    pub(super) until: Instant,
    pub(super) error: RequestError,
}

impl Deadline {
    pub(super) async fn run_or_time_out<T>(&self, work: impl Future<Output = T>) -> Result<T, RequestError> {
        timeout_at(self.until, work).await.map_err(|_| self.error.clone())
    }
}

/// The deadline of one request, if it has its own, and the deadline for reading the whole cluster.
pub(super) struct RequestDeadlines {
    pub(super) this_request: Option<Deadline>,
    pub(super) whole_read: Deadline,
}

impl RequestDeadlines {
    pub(super) fn earliest(&self) -> &Deadline {
        let earlier = self
            .this_request
            .as_ref()
            .filter(|it| it.until < self.whole_read.until);
        earlier.unwrap_or(&self.whole_read)
    }
}

/// A successful response of the API server, whose body is read on demand.
pub(super) struct ApiResponse {
    pub(super) encoding: Encoding,
    body: Body,
    limit: RequestDeadlines,
    /// The part of the body that was read, until it grows large and moves to the buffer that all responses share.
    small_body: Vec<u8>,
    shared_buffer: LargeBodyBuffer,
    /// The lock on the shared buffer. It is taken once the body is large, and kept until the answer is dropped.
    buffer_lock: Option<OwnedMutexGuard<Vec<u8>>>,
}

impl ApiResponse {
    /// The next bytes of the body; `None` at its end.
    pub(super) async fn next_chunk(&mut self) -> Result<Option<Bytes>, RequestError> {
        loop {
            match self.limit.earliest().run_or_time_out(self.body.frame()).await? {
                None => return Ok(None),
                Some(Err(error)) => return Err(RequestError::from_body_error(&error)),
                Some(Ok(frame)) => {
                    if let Ok(data) = frame.into_data() {
                        return Ok(Some(data));
                    }
                }
            }
        }
    }

    /// The complete body; an error if it is longer than `max_bytes`.
    pub(super) async fn read_to_end(&mut self, max_bytes: usize) -> Result<&mut Vec<u8>, RequestError> {
        while let Some(chunk) = self.next_chunk().await? {
            let length = self.body_buffer().len() + chunk.len();
            if length > max_bytes {
                return Err(RequestError::Garbled(format!(
                    "it is longer than {max_bytes} bytes"
                )));
            }
            self.lock_shared_buffer_if_body_is_large(length).await?;
            let buffer = self.body_buffer();
            if length > buffer.capacity() {
                buffer.reserve_exact(length.next_power_of_two().min(max_bytes) - buffer.len());
            }
            buffer.extend_from_slice(&chunk);
        }
        Ok(self.body_buffer())
    }

    /// Locks the buffer that all responses share if `bytes_in_memory` is large, so that only one large body is in memory
    /// at a time. The wait is caused by another response, so it does not count against the time limit of this request.
    pub(super) async fn lock_shared_buffer_if_body_is_large(
        &mut self,
        bytes_in_memory: usize,
    ) -> Result<(), RequestError> {
        if bytes_in_memory > LARGEST_UNLOCKED_BODY && self.buffer_lock.is_none() {
            let asked = Instant::now();
            let mut buffer_lock = self
                .limit
                .whole_read
                .run_or_time_out(Arc::clone(&self.shared_buffer).lock_owned())
                .await?;
            if let Some(this_request) = &mut self.limit.this_request {
                this_request.until += asked.elapsed();
            }
            buffer_lock.clear();
            buffer_lock.append(&mut std::mem::take(&mut self.small_body));
            self.buffer_lock = Some(buffer_lock);
        }
        Ok(())
    }

    fn body_buffer(&mut self) -> &mut Vec<u8> {
        self.buffer_lock.as_deref_mut().unwrap_or(&mut self.small_body)
    }
}

/// Returns a successful response with its body unread. For any other response, reads the body and returns it as an error.
pub(super) async fn accept_response_or_read_error(
    response: Response<Body>,
    limit: RequestDeadlines,
    shared_buffer: &LargeBodyBuffer,
    console: &Console,
) -> Result<ApiResponse, RequestError> {
    let status = response.status();
    let headers = response.headers();
    let content_type = headers
        .get(CONTENT_TYPE)
        .and_then(|value| value.to_str().ok())
        .unwrap_or_default()
        .to_owned();
    let wait = headers
        .get(RETRY_AFTER)
        .and_then(|value| parse_retry_after_header(value.to_str().ok()?, Timestamp::now()));
    let encoding = Encoding::from_content_type(&content_type);
    let mut answer = ApiResponse {
        encoding: encoding.unwrap_or(Encoding::Json),
        body: response.into_body(),
        limit,
        small_body: Vec::new(),
        shared_buffer: Arc::clone(shared_buffer),
        buffer_lock: None,
    };
    if status == StatusCode::OK && encoding.is_some() {
        return Ok(answer);
    }
    // If the body of an error is cut or too long, its status is enough.
    let body = match answer.read_to_end(LARGEST_SMALL_BODY).await {
        Ok(body) => std::mem::take(body),
        Err(fault @ (RequestError::TimedOut(_) | RequestError::RunTimedOut(_))) => return Err(fault),
        Err(_) => Vec::new(),
    };
    log::log_response_body(console, encoding, &content_type, &body);
    Err(error_from_response(
        status.as_u16(),
        &content_type,
        encoding,
        wait,
        &body,
    ))
}

fn error_from_response(
    code: u16,
    content_type: &str,
    encoding: Option<Encoding>,
    retry_after: Option<Duration>,
    body: &[u8],
) -> RequestError {
    let status = |reason, message| {
        RequestError::Status(StatusError {
            code,
            reason,
            message,
            retry_after,
        })
    };
    match encoding {
        Some(Encoding::Protobuf) => {
            let (reason, message) = proto::refusal(body).unwrap_or_default();
            status(reason, message)
        }
        Some(Encoding::Json) => {
            let told = json::refusal(body).unwrap_or_default();
            status(told.reason, told.message)
        }
        None => {
            let text = String::from_utf8_lossy(body);
            let is_plain = content_type.starts_with("text/plain") || content_type.is_empty();
            if code >= 400 && is_plain {
                let message = Some(text.trim().to_owned()).filter(|text| !text.is_empty());
                return status(None, message);
            }
            // An error page of a gateway counts as an error of the server behind it.
            if matches!(code, 401 | 403 | 429 | 500..) {
                return status(None, html_title(&text));
            }
            RequestError::NotKubernetes {
                code,
                content_type: content_type.to_owned(),
                title: html_title(&text),
            }
        }
    }
}

/// The title of an HTML page.
fn html_title(page: &str) -> Option<String> {
    let lower = page.to_ascii_lowercase();
    let start = lower.find("<title")?;
    let start = start + lower[start..].find('>')? + 1;
    let end = start + lower[start..].find("</title")?;
    let title = page
        .get(start..end)?
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ");
    (!title.is_empty()).then_some(title)
}

/// The error for a redirect; `None` for every other response.
pub(super) fn error_if_redirect(
    status: StatusCode,
    headers: &HeaderMap,
    requested_url: &Uri,
) -> Option<RequestError> {
    if !status.is_redirection() {
        return None;
    }
    let location = headers.get(LOCATION)?.to_str().ok()?;
    Some(RequestError::OtherServer {
        code: status.as_u16(),
        to: url_origin_of_redirect_target(location, requested_url)?,
    })
}

/// The scheme, host and port of a redirect's `Location`. The rest is left out, because it may contain a secret.
fn url_origin_of_redirect_target(location_header: &str, requested_url: &Uri) -> Option<String> {
    let scheme = requested_url.scheme_str()?;
    let whole = match location_header {
        "" => return None,
        url if url.contains("://") => url.to_owned(),
        host if host.starts_with("//") => format!("{scheme}:{host}"),
        _ => format!("{scheme}://{}", requested_url.authority()?),
    };
    let uri: Uri = whole.parse().ok()?;
    let port = uri.port_u16().map_or_default(|port| format!(":{port}"));
    Some(format!("{}://{}{port}", uri.scheme_str()?, uri.host()?))
}

/// The three ways to write a date in HTTP (RFC 9110, section 5.6.7); all mean UTC.
const HTTP_DATE_FORMATS: [&str; 3] = [
    "%a, %d %b %Y %H:%M:%S GMT",
    "%A, %d-%b-%y %H:%M:%S GMT",
    "%a %b %e %H:%M:%S %Y",
];

/// The delay in a `Retry-After` header, given in seconds or as a date that is counted from now.
pub(super) fn parse_retry_after_header(value: &str, now: Timestamp) -> Option<Duration> {
    let value = value.trim();
    if !value.is_empty() && value.bytes().all(|byte| byte.is_ascii_digit()) {
        // A number that overflows is longer than any limit.
        return Some(Duration::from_secs(value.parse().unwrap_or(u64::MAX)));
    }
    let date = HTTP_DATE_FORMATS.iter().find_map(|format| {
        let date = BrokenDownTime::parse(format, value).ok()?.to_datetime().ok()?;
        date.to_zoned_datetime(TimeZone::UTC).ok()
    })?;
    Some(Duration::try_from(date.timestamp() - now).unwrap_or(Duration::ZERO))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refusals_read_in_every_encoding() {
        let json =
            br#"{"kind":"Status","reason":"Forbidden","message":"User \"ann\" cannot list","code":403}"#;
        let RequestError::Status(status) =
            error_from_response(403, "application/json", Some(Encoding::Json), None, json)
        else {
            panic!("no status")
        };
        assert_eq!(status.reason.as_deref(), Some("Forbidden"));
        assert_eq!(status.user_named_in_message().as_deref(), Some("ann"));

        // `Status{reason: "Expired"}` in its envelope.
        let mut body = proto::list::MAGIC.to_vec();
        body.extend([0x12, 9, 0x22, 7]);
        body.extend(b"Expired");
        let kind = Some(Encoding::Protobuf);
        let RequestError::Status(status) =
            error_from_response(410, "application/vnd.kubernetes.protobuf", kind, None, &body)
        else {
            panic!("no status")
        };
        assert_eq!((status.code, status.reason.as_deref()), (410, Some("Expired")));

        let plain = error_from_response(
            404,
            "text/plain; charset=utf-8",
            None,
            None,
            b"404 page not found\n",
        );
        assert_eq!(
            plain.to_string(),
            "the server answered 404 Not Found: 404 page not found"
        );
    }

    #[test]
    fn a_login_page_is_named_and_a_gateways_page_keeps_its_status() {
        let page = b"<html><head><TITLE>\n Sign in\x1b[2J </TITLE></head>";
        let fault = error_from_response(200, "text/html; charset=utf-8", None, None, page);
        assert_eq!(
            fault.to_string(),
            "the server is not a Kubernetes API server: status 200, text/html; charset=utf-8 titled \"Sign in\\u{1b}[2J\""
        );
        let gateway = error_from_response(502, "text/html", None, None, b"<title>502 Bad Gateway</title>");
        assert!(gateway.is_transient());
        assert_eq!(
            gateway.to_string(),
            "the server answered 502 Bad Gateway: 502 Bad Gateway"
        );
    }

    #[test]
    fn what_is_no_success_is_never_an_answer() {
        for code in [201, 204, 206, 301, 302, 304] {
            let fault = error_from_response(code, "application/json", Some(Encoding::Json), None, b"{}");
            assert_eq!(fault.http_status_code(), Some(code));
        }
    }

    fn redirect_target(status: StatusCode, location: &str) -> Option<String> {
        let asked = Uri::from_static("https://k.example:6443/api/v1/nodes?limit=500");
        let headers = HeaderMap::from_iter([(LOCATION, location.parse().unwrap())]);
        error_if_redirect(status, &headers, &asked).map(|fault| match fault {
            RequestError::OtherServer { code, to } => format!("{code} {to}"),
            other => panic!("{other:?}"),
        })
    }

    #[test]
    fn a_redirect_is_told_without_its_path_and_login() {
        for (location, to) in [
            ("https://login.example/?token=s3cret", "302 https://login.example"),
            ("//login.example:8443/s3cret", "302 https://login.example:8443"),
            ("https://ann:s3cret@login.example/", "302 https://login.example"),
            ("/real?token=s3cret", "302 https://k.example:6443"),
            ("?limit=1", "302 https://k.example:6443"),
        ] {
            assert_eq!(
                redirect_target(StatusCode::FOUND, location).as_deref(),
                Some(to),
                "{location}"
            );
        }
    }

    #[test]
    fn everything_else_leads_nowhere() {
        for (status, location) in [
            (StatusCode::FOUND, ""),
            (StatusCode::FOUND, "https://"),
            (StatusCode::OK, "/x"),
        ] {
            assert_eq!(redirect_target(status, location), None, "{status} {location}");
        }
    }

    fn retry_after_seconds(value: &str) -> Option<u64> {
        let now = "1994-11-06T08:49:00Z".parse().unwrap();
        parse_retry_after_header(value, now).map(|wait| wait.as_secs())
    }

    #[test]
    fn seconds_and_every_date_of_http_are_read() {
        for (value, wait) in [
            ("0", 0),
            (" 120 ", 120),
            ("99999999999999999999999", u64::MAX),
            ("Sun, 06 Nov 1994 08:49:37 GMT", 37),
            ("Sunday, 06-Nov-94 08:49:37 GMT", 37),
            ("Sun Nov  6 08:49:37 1994", 37),
            ("Sun, 06 Nov 1994 08:48:37 GMT", 0),
            ("Mon, 07 Nov 1994 08:49:00 GMT", 86_400),
        ] {
            assert_eq!(retry_after_seconds(value), Some(wait), "{value}");
        }
    }

    #[test]
    fn everything_else_asks_for_nothing() {
        for value in [
            "",
            "-1",
            "+5",
            "1.5",
            "5s",
            "soon",
            "1994-11-06T08:49:37Z",
            "Sun, 32 Nov 1994 08:49:37 GMT",
            "Sun, 06 Nov 1994 08:49:37 CET",
        ] {
            assert_eq!(retry_after_seconds(value), None, "{value}");
        }
    }
}
