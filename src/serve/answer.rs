//! Answers: the HTTP status for a report, the format that the caller wants, and the text of an error.

use std::io;
use std::time::Duration;

use axum::body::Body;
use axum::http::header::{
    ACCEPT, CACHE_CONTROL, CONTENT_LENGTH, CONTENT_TYPE, RETRY_AFTER, WWW_AUTHENTICATE,
};
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use axum::response::{IntoResponse, Response};
use bytes::{Buf as _, Bytes};
use http_body_util::channel::Channel;
use serde::Serialize;
use tokio::time::{Instant, timeout_at};

use super::question::{ReportFailure, ReportFailureKind};
use crate::render::Format;
use crate::report::{Report, Verdict};

/// The response header with the report's verdict: ready, blocked or unknown.
pub(super) const VERDICT: HeaderName = HeaderName::from_static("x-kubectl-skew-verdict");
/// The response header with the exit code that `kubectl skew` would have for the same report.
pub(super) const EXIT_CODE: HeaderName = HeaderName::from_static("x-kubectl-skew-exit-code");

/// The `Retry-After` of responses with the status 429 or 503, in seconds.
const RETRY_SECONDS: u64 = 5;
/// The size in bytes of the pieces in which a large response body is sent.
const PIECE_SIZE: usize = 64 << 10;

/// The HTTP status for a report: 200 if it passes (exit code 0), else 422. The verdict `unknown` passes only with
/// `allow-incomplete`.
pub(super) fn http_status_for_report(report: &Report) -> StatusCode {
    let is_incomplete = report.verdict == Verdict::Unknown && !report.gate.allow_incomplete;
    if report.gate.passed && !is_incomplete {
        StatusCode::OK
    } else {
        StatusCode::UNPROCESSABLE_ENTITY
    }
}

/// The response headers for a report: its verdict, its exit code, and those that forbid caching and content sniffing.
pub(super) fn http_headers_for_report(report: &Report) -> HeaderMap {
    HeaderMap::from_iter([
        (VERDICT, HeaderValue::from_static(report.verdict.name())),
        (EXIT_CODE, HeaderValue::from(u16::from(report.gate.exit_code))),
        (CACHE_CONTROL, HeaderValue::from_static("no-store")),
        (
            HeaderName::from_static("x-content-type-options"),
            HeaderValue::from_static("nosniff"),
        ),
    ])
}

pub(super) const fn media_type(format: Format) -> &'static str {
    match format {
        Format::Json => "application/json",
        Format::Yaml => "application/yaml",
        Format::Sarif => "application/sarif+json",
        Format::Junit => "application/xml",
        Format::Markdown | Format::Runbook => "text/markdown; charset=utf-8",
        Format::Csv => "text/csv; charset=utf-8",
        Format::Html => "text/html; charset=utf-8",
        Format::Table | Format::Wide | Format::Name => "text/plain; charset=utf-8",
    }
}

/// The format with the highest weight in `Accept`; the first one if several have that weight. The default is JSON.
pub(super) fn format_from_accept_header(headers: &HeaderMap) -> Format {
    let accept = headers.get(ACCEPT).and_then(|value| value.to_str().ok());
    let mut best = (0.0, Format::Json);
    for range in accept.unwrap_or_default().split(',') {
        let mut parts = range.split(';').map(str::trim);
        let format = match parts.next().unwrap_or_default().to_ascii_lowercase().as_str() {
            "application/json" | "application/*" | "*/*" => Format::Json,
            "application/yaml" | "application/x-yaml" | "text/yaml" => Format::Yaml,
            "application/sarif+json" => Format::Sarif,
            "application/xml" | "text/xml" | "application/junit+xml" => Format::Junit,
            "text/markdown" => Format::Markdown,
            "text/csv" => Format::Csv,
            "text/html" => Format::Html,
            "text/plain" | "text/*" => Format::Table,
            _ => continue,
        };
        let weight = parts.find_map(|part| part.strip_prefix("q=")?.parse().ok());
        let weight: f32 = weight.unwrap_or(1.0);
        if weight > best.0 {
            best = (weight, format);
        }
    }
    best.1
}

/// A response with `content` as its body. A large body is aborted if the caller does not read it within `send_timeout`.
pub(super) fn response_with_send_timeout(content: Bytes, send_timeout: Duration) -> Response {
    let length = content.len();
    if length <= PIECE_SIZE {
        return Response::new(Body::from(content));
    }
    let (mut sender, body) = Channel::<Bytes, io::Error>::new(1);
    let deadline = Instant::now() + send_timeout;
    tokio::spawn(async move {
        let mut bytes = content;
        while bytes.has_remaining() {
            let piece = bytes.split_to(PIECE_SIZE.min(bytes.len()));
            match timeout_at(deadline, sender.send_data(piece)).await {
                Ok(Ok(())) => {}
                Ok(Err(_)) => return,
                Err(_) => return sender.abort(io::ErrorKind::TimedOut.into()),
            }
        }
    });
    let mut response = Response::new(Body::new(body));
    response.headers_mut().insert(CONTENT_LENGTH, length.into());
    response
}

/// An error response of the server: its HTTP status, the message, and a hint what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct HttpProblem {
    pub(super) status: StatusCode,
    pub(super) error: String,
    pub(super) hint: Option<String>,
    retry_seconds: Option<u64>,
}

impl HttpProblem {
    pub(super) fn new(status: StatusCode, error: impl Into<String>) -> Self {
        let is_temporary = matches!(
            status,
            StatusCode::SERVICE_UNAVAILABLE | StatusCode::TOO_MANY_REQUESTS
        );
        Self {
            status,
            error: error.into(),
            hint: None,
            retry_seconds: is_temporary.then_some(RETRY_SECONDS),
        }
    }

    /// An error response with the HTTP status 400, for an invalid request.
    pub(super) fn bad_request(error: impl Into<String>) -> Self {
        Self::new(StatusCode::BAD_REQUEST, error)
    }

    /// Adds a hint that says what to do next.
    #[must_use]
    pub(super) fn with_hint(mut self, hint: impl Into<String>) -> Self {
        self.hint = Some(hint.into());
        self
    }
}

impl From<ReportFailure> for HttpProblem {
    fn from(refusal: ReportFailure) -> Self {
        let ReportFailure { kind, error, hint } = refusal;
        let status = match kind {
            ReportFailureKind::Request => StatusCode::BAD_REQUEST,
            ReportFailureKind::TooLarge => StatusCode::PAYLOAD_TOO_LARGE,
            ReportFailureKind::Cluster => StatusCode::SERVICE_UNAVAILABLE,
            ReportFailureKind::Internal => StatusCode::INTERNAL_SERVER_ERROR,
        };
        Self {
            hint,
            ..Self::new(status, error)
        }
    }
}

#[derive(Serialize, schemars::JsonSchema)]
pub(super) struct ProblemBody<'a> {
    /// What went wrong, in one line.
    error: &'a str,
    /// What to do next.
    #[serde(skip_serializing_if = "Option::is_none")]
    hint: Option<&'a str>,
}

impl IntoResponse for HttpProblem {
    fn into_response(self) -> Response {
        let body = ProblemBody {
            error: &self.error,
            hint: self.hint.as_deref(),
        };
        let body = serde_json::to_string(&body).unwrap_or_default() + "\n";
        let mut response = Response::new(Body::from(body));
        *response.status_mut() = self.status;
        let headers = response.headers_mut();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
        headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
        if let Some(seconds) = self.retry_seconds {
            headers.insert(RETRY_AFTER, HeaderValue::from(seconds));
        }
        if self.status == StatusCode::UNAUTHORIZED {
            headers.insert(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        response
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accept_chooses_the_format_by_weight_and_then_by_order() {
        for (accept, format) in [
            ("*/*", Format::Json),
            ("", Format::Json),
            ("image/png", Format::Json),
            ("text/markdown", Format::Markdown),
            ("text/csv;q=0.5, application/yaml;q=0.8", Format::Yaml),
            ("text/plain, application/json", Format::Table),
            ("application/xml;q=0, text/html;q=0.1", Format::Html),
        ] {
            let headers = HeaderMap::from_iter([(ACCEPT, HeaderValue::from_static(accept))]);
            assert_eq!(format_from_accept_header(&headers), format, "{accept}");
        }
    }
}
