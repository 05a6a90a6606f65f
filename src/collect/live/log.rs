//! Logs requests on stderr, at kubectl's levels: `-v=6` adds URL, status and time, 7 the request's headers, 8 the response's
//! headers and the beginning of a body that is not a list.
//!
//! Credentials are masked at every level. Only the size of a list is logged, because environments and annotations may
//! contain passwords that cannot be recognised. The same applies to the form of a login page.

use std::time::Duration;

use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};

use super::encoding::Encoding;
use crate::collect::connect::console::Console;
use crate::collect::connect::request_error::RequestError;
use crate::text::{short_escaped_excerpt, truncated, visible};

/// Headers whose value is a credential, whatever a server or a proxy puts into them.
const CREDENTIAL_HEADERS: [&str; 5] = [
    "authorization",
    "proxy-authorization",
    "cookie",
    "set-cookie",
    "proxy-authenticate",
];

/// The most characters of a response body that are logged.
const LONGEST_BODY: usize = 1_024;

/// The schemes of an `Authorization` header that stay visible in the log, while the credential after them is masked.
const SCHEMES: [&str; 3] = ["bearer", "basic", "negotiate"];

/// Logs a request that is about to be sent.
pub(super) fn log_request(console: &Console, url: &str, accept: &str, headers: &[(HeaderName, HeaderValue)]) {
    if !console.is_verbosity_at_least(7) {
        return;
    }
    let accept = HeaderValue::from_str(accept).ok();
    let accept = accept.iter().map(|value| (&http::header::ACCEPT, value));
    let headers = header_lines(accept.chain(headers.iter().map(|(name, value)| (name, value))));
    let url = visible(url);
    console.log(7, &format!("\"Request\" verb=\"GET\" url=\"{url}\"{headers}"));
}

/// Logs the status or the error of a request from `-v=6` on, and the response headers from `-v=8` on.
pub(super) fn log_response(
    console: &Console,
    url: &str,
    outcome: Result<(StatusCode, &HeaderMap), &RequestError>,
    took: Duration,
) {
    if !console.is_verbosity_at_least(6) {
        return;
    }
    let (result, headers) = match outcome {
        Ok((status, headers)) if console.is_verbosity_at_least(8) => {
            (format!("status=\"{status}\""), header_lines(headers.iter()))
        }
        Ok((status, _)) => (format!("status=\"{status}\""), String::new()),
        Err(fault) => (format!("error=\"{fault}\""), String::new()),
    };
    let (url, millis) = (visible(url), took.as_millis());
    console.log(
        6,
        &format!("\"Response\" verb=\"GET\" url=\"{url}\" {result} milliseconds={millis}{headers}"),
    );
}

/// Logs a response body from `-v=8` on: the masked beginning of JSON or plain text, and only the size of anything else.
pub(super) fn log_response_body(
    console: &Console,
    encoding: Option<Encoding>,
    content_type: &str,
    bytes: &[u8],
) {
    if !console.is_verbosity_at_least(8) {
        return;
    }
    if encoding != Some(Encoding::Json) && !content_type.starts_with("text/plain") {
        let kind = if content_type.is_empty() {
            "no content type"
        } else {
            content_type
        };
        console.log(
            8,
            &format!(
                "\"Response Body\" bytes={} contentType=\"{}\"",
                bytes.len(),
                short_escaped_excerpt(kind)
            ),
        );
        return;
    }
    // Masked before it is cut, or half of a secret could remain.
    let text = console.mask_credentials(&String::from_utf8_lossy(bytes));
    let body = truncated(&text, LONGEST_BODY);
    console.log(8, &format!("\"Response Body\" body={}", visible(&body)));
}

/// Logs the bytes and the number of items in one page of a list, from `-v=8` on.
pub(super) fn log_page_size(console: &Console, encoding: Encoding, bytes: usize, items: usize) {
    let kind = match encoding {
        Encoding::Protobuf => "protobuf",
        Encoding::Json => "JSON",
    };
    console.log(
        8,
        &format!("\"Response Body\" bytes={bytes} encoding=\"{kind}\" items={items}"),
    );
}

/// Formats headers for the log: one line for each, sorted, with credentials masked.
fn header_lines<'a>(headers: impl Iterator<Item = (&'a HeaderName, &'a HeaderValue)>) -> String {
    let lines = headers.map(|(name, value)| {
        let text = String::from_utf8_lossy(value.as_bytes());
        let is_hidden = value.is_sensitive() || CREDENTIAL_HEADERS.contains(&name.as_str());
        let value = if is_hidden {
            masked_header_value(name, &text)
        } else {
            short_escaped_excerpt(&text)
        };
        format!("\n\t{name}: {value}")
    });
    let mut lines: Vec<String> = lines.collect();
    lines.sort();
    lines.concat()
}

/// Masks the value of a header that holds a credential. Only a known scheme of `Authorization` stays visible.
fn masked_header_value(name: &HeaderName, value: &str) -> String {
    let scheme = value.split_once(' ').map(|(scheme, _)| scheme);
    let known = |scheme: &&str| SCHEMES.contains(&scheme.to_ascii_lowercase().as_str());
    match scheme.filter(known) {
        Some(scheme) if *name == http::header::AUTHORIZATION => format!("{scheme} <masked>"),
        _ => "<masked>".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, Mutex};

    use super::*;
    use crate::collect::masking::SecretString;

    #[derive(Clone, Default)]
    struct Buffer(Arc<Mutex<Vec<u8>>>);

    impl std::io::Write for Buffer {
        fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
            self.0.lock().unwrap().write(bytes)
        }
        fn flush(&mut self) -> std::io::Result<()> {
            Ok(())
        }
    }

    /// The log at that level, without the prefix of each line.
    fn logged(verbosity: i32, write: impl FnOnce(&Console)) -> String {
        let buffer = Buffer::default();
        let console = Console::to(verbosity, Box::new(buffer.clone()));
        console.add_secrets_to_mask([SecretString::new("s3cret-token")]);
        write(&console);
        let logged = String::from_utf8(buffer.0.lock().unwrap().clone()).unwrap();
        let text = |line: &str| line.split_once("] ").map_or(line, |(_, text)| text).to_owned();
        logged.lines().map(text).collect::<Vec<_>>().join("\n")
    }

    fn header(name: &'static str, value: &'static str) -> (HeaderName, HeaderValue) {
        (HeaderName::from_static(name), HeaderValue::from_static(value))
    }

    fn shown_lines(headers: &[(HeaderName, HeaderValue)]) -> String {
        header_lines(headers.iter().map(|(name, value)| (name, value)))
    }

    #[test]
    fn credentials_are_masked_whoever_sends_them() {
        let mut sensitive = HeaderValue::from_static("s3cret");
        sensitive.set_sensitive(true);
        let headers = [
            (HeaderName::from_static("x-custom"), sensitive),
            header("set-cookie", "s3cret"),
            header("audit-id", "7"),
            header("authorization", "Bearer s3cret"),
            header("proxy-authorization", "Basic s3cret"),
        ];
        assert_eq!(
            shown_lines(&headers),
            "\n\taudit-id: 7\n\tauthorization: Bearer <masked>\n\tproxy-authorization: <masked>\
             \n\tset-cookie: <masked>\n\tx-custom: <masked>"
        );
        // A single word is the credential itself, and an unknown scheme may be one.
        for odd in ["s3cret", "s3cret s3cret"] {
            assert_eq!(
                shown_lines(&[header("authorization", odd)]),
                "\n\tauthorization: <masked>"
            );
        }
    }

    #[test]
    fn a_request_is_shown_with_its_headers_from_7_on() {
        let headers = [
            header("authorization", "Bearer s3cret"),
            header("user-agent", "it's me"),
        ];
        let ask = |console: &Console| log_request(console, "https://x/a?b='c'", "application/json", &headers);
        assert_eq!(logged(6, ask), "");
        assert_eq!(
            logged(8, ask),
            "\"Request\" verb=\"GET\" url=\"https://x/a?b='c'\"\n\taccept: application/json\
             \n\tauthorization: Bearer <masked>\n\tuser-agent: it's me"
        );
    }

    #[test]
    fn a_body_is_shown_on_one_line_of_limited_length() {
        let show = |text: String| {
            move |console: &Console| log_response_body(console, Some(Encoding::Json), "", text.as_bytes())
        };
        assert_eq!(logged(7, show("{}".to_owned())), "");
        assert_eq!(
            logged(8, show("{\n  \"a\": \"\u{1b}[31m\"\n}".to_owned())),
            "\"Response Body\" body={\\n  \"a\": \"\\u{1b}[31m\"\\n}"
        );
        let long = "x".repeat(20_000);
        assert!(logged(8, show(long)).ends_with(&format!("={}…", "x".repeat(1_024))));
    }

    #[test]
    fn no_part_of_a_secret_remains_at_the_cut() {
        let text = format!("{}s3cret-token", "x".repeat(1_020));
        let logged = logged(8, |console| {
            log_response_body(console, Some(Encoding::Json), "", text.as_bytes());
        });
        assert!(logged.ends_with("xxx<mas…"), "{logged}");
    }

    #[test]
    fn pages_and_protobuf_show_only_their_size() {
        let login =
            |console: &Console| log_response_body(console, None, "text/html", b"<input value=s3cret>");
        assert_eq!(
            logged(10, login),
            "\"Response Body\" bytes=20 contentType=\"text/html\""
        );
        let plain = |console: &Console| log_response_body(console, None, "text/plain", b"no");
        assert_eq!(logged(8, plain), "\"Response Body\" body=no");
        let list = |console: &Console| log_page_size(console, Encoding::Protobuf, 1_234, 5);
        assert_eq!(
            logged(8, list),
            "\"Response Body\" bytes=1234 encoding=\"protobuf\" items=5"
        );
    }
}
