//! Reads the query and the body of a request, with limits for size and time. A dump is parsed while it arrives.

use std::error::Error;
use std::io::{self, Read};
use std::time::Duration;

use axum::body::Body;
use axum::http::header::{CONTENT_ENCODING, CONTENT_LENGTH, CONTENT_TYPE};
use axum::http::{HeaderMap, HeaderValue, StatusCode};
use bytes::{Buf as _, Bytes};
use http_body_util::{BodyExt as _, LengthLimitError};
use percent_encoding::percent_decode_str;
use tokio::sync::mpsc;
use tokio::time::{Instant, timeout, timeout_at};

use super::answer::HttpProblem;
use crate::collect::error_chain::error_and_its_causes;

/// How many chunks of a request body may wait for the thread that parses the dump.
const QUEUED_PIECES: usize = 2;

/// Accepted media types for a dump. Its compression is recognised by its first bytes. The last type is curl's default.
pub(super) const DUMP_TYPES: [&str; 12] = [
    "application/json",
    "application/yaml",
    "application/x-yaml",
    "text/yaml",
    "text/plain",
    "application/gzip",
    "application/x-gzip",
    "application/x-tar",
    "application/zip",
    "application/x-zip-compressed",
    "application/octet-stream",
    "application/x-www-form-urlencoded",
];

/// Rejects a request whose content type, encoding or length is not acceptable for a cluster dump.
pub(super) fn check_dump_headers(headers: &HeaderMap, max_body_bytes: u64) -> Result<(), HttpProblem> {
    check_content_type(
        headers,
        &DUMP_TYPES,
        "a dump is JSON or YAML, or tar, zip or gzip of these",
    )?;
    check_content_length(headers, max_body_bytes)
}

/// Rejects a request whose headers show that its body is not JSON, or is longer than `max_body_bytes`.
pub(super) fn check_json_headers(headers: &HeaderMap, max_body_bytes: u64) -> Result<(), HttpProblem> {
    check_content_type(
        headers,
        &["application/json"],
        "send -H 'Content-Type: application/json'",
    )?;
    check_content_length(headers, max_body_bytes)
}

fn check_content_type(
    headers: &HeaderMap,
    accepted_types: &[&str],
    hint_if_rejected: &str,
) -> Result<(), HttpProblem> {
    let unsupported = |error: String| {
        HttpProblem::new(StatusCode::UNSUPPORTED_MEDIA_TYPE, error).with_hint(hint_if_rejected)
    };
    let text = |name| {
        headers
            .get(name)
            .map(|value: &HeaderValue| value.to_str().unwrap_or("?"))
    };
    let kind = text(CONTENT_TYPE).map(|kind| kind.split(';').next().unwrap_or_default().trim());
    if let Some(kind) = kind
        && !accepted_types
            .iter()
            .any(|accepted| accepted.eq_ignore_ascii_case(kind))
    {
        return Err(unsupported(format!(
            "a body of type \"{}\" is not read",
            kind.escape_debug()
        )));
    }
    match text(CONTENT_ENCODING) {
        None | Some("gzip" | "identity") => Ok(()),
        Some(other) => Err(unsupported(format!(
            "a body with the encoding \"{}\" is not read",
            other.escape_debug()
        ))),
    }
}

fn check_content_length(headers: &HeaderMap, max_body_bytes: u64) -> Result<(), HttpProblem> {
    let length = headers
        .get(CONTENT_LENGTH)
        .and_then(|value| value.to_str().ok()?.parse().ok());
    match length {
        Some(length) if max_body_bytes < length => Err(body_too_large_error(max_body_bytes)),
        _ => Ok(()),
    }
}

fn body_too_large_error(max_body_bytes: u64) -> HttpProblem {
    let error = format!("the body is larger than {} MiB", max_body_bytes >> 20);
    HttpProblem::new(StatusCode::PAYLOAD_TOO_LARGE, error)
        .with_hint("post what \"kubectl skew save -\" writes, which holds only what is checked")
}

fn body_too_slow_error(time_limit: Duration) -> HttpProblem {
    let error = format!("the body did not arrive within {} s", time_limit.as_secs());
    HttpProblem::new(StatusCode::REQUEST_TIMEOUT, error)
}

/// A blocking reader over a request body, for the thread that parses a dump while it arrives.
pub(super) struct BodyReader {
    pieces: mpsc::Receiver<io::Result<Bytes>>,
    piece: Bytes,
}

impl Read for BodyReader {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        while self.piece.is_empty() {
            match self.pieces.blocking_recv() {
                Some(piece) => self.piece = piece?,
                None => return Ok(0),
            }
        }
        let count = into.len().min(self.piece.len());
        self.piece.copy_to_slice(&mut into[..count]);
        Ok(count)
    }
}

/// A blocking reader over a request body, and the future that feeds it. The future ends at the end of the body, when the
/// reader is dropped, or with the reason why the body is rejected.
pub(super) fn body_reader_and_feeding_task(
    body: Body,
    max_body_bytes: u64,
    time_limit: Duration,
) -> (BodyReader, impl Future<Output = Result<(), HttpProblem>>) {
    let (sender, pieces) = mpsc::channel(QUEUED_PIECES);
    let reader = BodyReader {
        pieces,
        piece: Bytes::new(),
    };
    (reader, async move {
        let outcome = forward_body(body, max_body_bytes, time_limit, &sender).await;
        if outcome.is_err() {
            // The parser may have stopped already.
            let _ = sender.send(Err(io::ErrorKind::ConnectionAborted.into())).await;
        }
        outcome
    })
}

async fn forward_body(
    mut body: Body,
    max_body_bytes: u64,
    time_limit: Duration,
    sender: &mpsc::Sender<io::Result<Bytes>>,
) -> Result<(), HttpProblem> {
    let deadline = Instant::now() + time_limit;
    let late = |_| body_too_slow_error(time_limit);
    let mut left = max_body_bytes;
    loop {
        let frame = tokio::select! {
            frame = timeout_at(deadline, body.frame()) => frame.map_err(late)?,
            // The parser has stopped reading, so the rest of the body is not needed.
            () = sender.closed() => return Ok(()),
        };
        let Some(frame) = frame else { return Ok(()) };
        let frame = frame.map_err(|_| HttpProblem::bad_request("the body was cut"))?;
        let Ok(piece) = frame.into_data() else { continue };
        left = left
            .checked_sub(piece.len() as u64)
            .ok_or_else(|| body_too_large_error(max_body_bytes))?;
        if timeout_at(deadline, sender.send(Ok(piece)))
            .await
            .map_err(late)?
            .is_err()
        {
            return Ok(());
        }
    }
}

/// Reads a small request body into memory. Fails if it exceeds `max_body_bytes` or does not arrive within `time_limit`.
pub(super) async fn read_whole_body(
    body: Body,
    max_body_bytes: u64,
    time_limit: Duration,
) -> Result<Bytes, HttpProblem> {
    let reading = axum::body::to_bytes(body, usize::try_from(max_body_bytes).unwrap_or(usize::MAX));
    let read = timeout(time_limit, reading)
        .await
        .map_err(|_| body_too_slow_error(time_limit))?;
    read.map_err(|error| {
        if error_and_its_causes(&error).any(<dyn Error>::is::<LengthLimitError>) {
            body_too_large_error(max_body_bytes)
        } else {
            HttpProblem::bad_request("the body was cut")
        }
    })
}

/// The most bytes of a URL query. A caller with thousands of node names sends them in the body of `/v1/kubernetes/check`.
const LONGEST_QUERY: usize = 16 << 10;

/// Splits a query into decoded names and values. A `+` is not a space here, so that `target=+1` works.
pub(super) fn parse_query_string(query: Option<&str>) -> Result<Vec<(String, String)>, HttpProblem> {
    let query = query.unwrap_or_default();
    if query.len() > LONGEST_QUERY {
        return Err(HttpProblem::bad_request("the query is longer than 16 KiB"));
    }
    query
        .split('&')
        .filter(|pair| !pair.is_empty())
        .map(|pair| {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            Ok((percent_decoded(name)?, percent_decoded(value)?))
        })
        .collect()
}

fn percent_decoded(text: &str) -> Result<String, HttpProblem> {
    percent_decode_str(text)
        .decode_utf8()
        .map(std::borrow::Cow::into_owned)
        .map_err(|_| HttpProblem::bad_request("the query is not UTF-8"))
}

/// Removes the query parameter of this name, and returns its value. If it is repeated, the last one counts, as with flags.
pub(super) fn remove_query_parameter(pairs: &mut Vec<(String, String)>, name: &str) -> Option<String> {
    let found = pairs.extract_if(.., |(found, _)| found == name);
    found.last().map(|(_, value)| value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_values_are_decoded_and_a_plus_stays() {
        let mut query = parse_query_string(Some(
            "target=+1&assume=pool%2Fgpu%3D1.36&&quiet&maxAge=5s&maxAge=6s",
        ))
        .unwrap();
        assert_eq!(
            remove_query_parameter(&mut query, "maxAge").as_deref(),
            Some("6s")
        );
        let wanted = [("target", "+1"), ("assume", "pool/gpu=1.36"), ("quiet", "")];
        assert_eq!(
            query,
            wanted.map(|(name, value)| (name.to_owned(), value.to_owned()))
        );
        assert!(parse_query_string(Some("a=%ff")).is_err());
        assert_eq!(parse_query_string(None).unwrap(), []);
    }
}
