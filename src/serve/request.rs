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

use super::answer::Problem;
use crate::collect::error_chain::chain;

/// How many pieces of a body may be queued for the parser.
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

/// Rejects a body whose headers show that it is not a dump.
pub(super) fn check_dump_headers(headers: &HeaderMap, limit: u64) -> Result<(), Problem> {
    check_content_type(
        headers,
        &DUMP_TYPES,
        "a dump is JSON or YAML, or tar, zip or gzip of these",
    )?;
    check_content_length(headers, limit)
}

/// Rejects a body whose headers show that it is not JSON.
pub(super) fn check_json_headers(headers: &HeaderMap, limit: u64) -> Result<(), Problem> {
    check_content_type(
        headers,
        &["application/json"],
        "send -H 'Content-Type: application/json'",
    )?;
    check_content_length(headers, limit)
}

fn check_content_type(headers: &HeaderMap, accepted_types: &[&str], hint: &str) -> Result<(), Problem> {
    let unsupported = |error: String| Problem::new(StatusCode::UNSUPPORTED_MEDIA_TYPE, error).with_hint(hint);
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

fn check_content_length(headers: &HeaderMap, limit: u64) -> Result<(), Problem> {
    let length = headers
        .get(CONTENT_LENGTH)
        .and_then(|value| value.to_str().ok()?.parse().ok());
    match length {
        Some(length) if limit < length => Err(body_too_large(limit)),
        _ => Ok(()),
    }
}

fn body_too_large(limit: u64) -> Problem {
    let error = format!("the body is larger than {} MiB", limit >> 20);
    Problem::new(StatusCode::PAYLOAD_TOO_LARGE, error)
        .with_hint("post what \"kubectl skew save -\" writes, which holds only what is checked")
}

fn body_too_slow(within: Duration) -> Problem {
    let error = format!("the body did not arrive within {} s", within.as_secs());
    Problem::new(StatusCode::REQUEST_TIMEOUT, error)
}

/// Passes a body to a parser on another thread.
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

/// A reader for the parser, and the task that feeds it. The task ends with the body, when the parser stops, or with the
/// reason why the body is rejected.
pub(super) fn stream_body(
    body: Body,
    limit: u64,
    within: Duration,
) -> (BodyReader, impl Future<Output = Result<(), Problem>>) {
    let (sender, pieces) = mpsc::channel(QUEUED_PIECES);
    let reader = BodyReader {
        pieces,
        piece: Bytes::new(),
    };
    (reader, async move {
        let outcome = forward_body(body, limit, within, &sender).await;
        if outcome.is_err() {
            // The parser may have stopped already.
            let _ = sender.send(Err(io::ErrorKind::ConnectionAborted.into())).await;
        }
        outcome
    })
}

async fn forward_body(
    mut body: Body,
    limit: u64,
    within: Duration,
    sender: &mpsc::Sender<io::Result<Bytes>>,
) -> Result<(), Problem> {
    let deadline = Instant::now() + within;
    let late = |_| body_too_slow(within);
    let mut left = limit;
    loop {
        let frame = tokio::select! {
            frame = timeout_at(deadline, body.frame()) => frame.map_err(late)?,
            // The parser has stopped reading, so the rest of the body is not needed.
            () = sender.closed() => return Ok(()),
        };
        let Some(frame) = frame else { return Ok(()) };
        let frame = frame.map_err(|_| Problem::bad_request("the body was cut"))?;
        let Ok(piece) = frame.into_data() else { continue };
        left = left
            .checked_sub(piece.len() as u64)
            .ok_or_else(|| body_too_large(limit))?;
        if timeout_at(deadline, sender.send(Ok(piece)))
            .await
            .map_err(late)?
            .is_err()
        {
            return Ok(());
        }
    }
}

/// Reads a small body as a whole.
pub(super) async fn read_whole_body(body: Body, limit: u64, within: Duration) -> Result<Bytes, Problem> {
    let reading = axum::body::to_bytes(body, usize::try_from(limit).unwrap_or(usize::MAX));
    let read = timeout(within, reading)
        .await
        .map_err(|_| body_too_slow(within))?;
    read.map_err(|error| {
        if chain(&error).any(<dyn Error>::is::<LengthLimitError>) {
            body_too_large(limit)
        } else {
            Problem::bad_request("the body was cut")
        }
    })
}

/// The longest query. A rollout with thousands of nodes uses the body of `/v1/kubernetes/check`.
const LONGEST_QUERY: usize = 16 << 10;

/// Splits a query into decoded names and values. A `+` is not a space here, so that `target=+1` works.
pub(super) fn query_pairs(query: Option<&str>) -> Result<Vec<(String, String)>, Problem> {
    let query = query.unwrap_or_default();
    if query.len() > LONGEST_QUERY {
        return Err(Problem::bad_request("the query is longer than 16 KiB"));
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

fn percent_decoded(text: &str) -> Result<String, Problem> {
    percent_decode_str(text)
        .decode_utf8()
        .map(std::borrow::Cow::into_owned)
        .map_err(|_| Problem::bad_request("the query is not UTF-8"))
}

/// Removes and returns the value of a parameter that is not a flag. As with flags, the last one counts.
pub(super) fn take_parameter(pairs: &mut Vec<(String, String)>, name: &str) -> Option<String> {
    let found = pairs.extract_if(.., |(found, _)| found == name);
    found.last().map(|(_, value)| value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_values_are_decoded_and_a_plus_stays() {
        let mut query = query_pairs(Some(
            "target=+1&assume=pool%2Fgpu%3D1.36&&quiet&maxAge=5s&maxAge=6s",
        ))
        .unwrap();
        assert_eq!(take_parameter(&mut query, "maxAge").as_deref(), Some("6s"));
        let wanted = [("target", "+1"), ("assume", "pool/gpu=1.36"), ("quiet", "")];
        assert_eq!(
            query,
            wanted.map(|(name, value)| (name.to_owned(), value.to_owned()))
        );
        assert!(query_pairs(Some("a=%ff")).is_err());
        assert_eq!(query_pairs(None).unwrap(), []);
    }
}
