//! Decides which callers are allowed. A caller sends a token, or a certificate that the handshake has verified. If
//! neither is required, the server listens only on loopback, and requests from web pages of other sites are rejected.

use std::sync::{Arc, PoisonError, RwLock};

use axum::extract::{Request, State};
use axum::http::header::{AUTHORIZATION, HOST, ORIGIN};
use axum::http::{HeaderMap, StatusCode};
use axum::middleware::Next;
use axum::response::{IntoResponse as _, Response};
use subtle::{Choice, ConstantTimeEq as _};

use super::answer::HttpProblem;
use crate::collect::masking::SecretString;
use crate::collect::small_file;

/// The length of the shortest accepted token. A shorter one could be guessed.
const SHORTEST_TOKEN: usize = 16;

/// Which callers may use the gate server.
pub(super) enum AccessControl {
    Tokens(RwLock<Arc<Vec<SecretString>>>),
    /// Only callers whose client certificate was verified in the TLS handshake are allowed.
    Certificate,
    /// Only programs on the same machine are allowed, and they need no credentials.
    Loopback,
}

impl AccessControl {
    /// Sets the tokens from a file with one on each line; `#` starts a comment.
    pub(super) fn set_tokens(&self, token_file_content: &[u8]) -> Result<(), String> {
        let Self::Tokens(tokens) = self else { return Ok(()) };
        let text =
            small_file::read_text_from_reader(token_file_content).map_err(|error| error.to_string())?;
        let lines = text.lines().map(str::trim);
        let read: Vec<_> = lines
            .filter(|line| !line.is_empty() && !line.starts_with('#'))
            .collect();
        if read.is_empty() {
            return Err("it holds no token".to_owned());
        }
        // All invalid bytes are decoded alike, so such a token would be easy to guess.
        if read
            .iter()
            .any(|token| token.contains(char::REPLACEMENT_CHARACTER))
        {
            return Err("a token in it is not UTF-8".to_owned());
        }
        if read.iter().any(|token| token.len() < SHORTEST_TOKEN) {
            return Err(format!(
                "a token in it is shorter than {SHORTEST_TOKEN} characters; \"openssl rand -hex 32\" makes one"
            ));
        }
        let read = read.into_iter().map(SecretString::new).collect();
        *tokens.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(read);
        Ok(())
    }

    /// Rejects every token until tokens are set again.
    pub(super) fn revoke_tokens(&self) {
        if let Self::Tokens(tokens) = self {
            *tokens.write().unwrap_or_else(PoisonError::into_inner) = Arc::default();
        }
    }

    fn authorize(&self, headers: &HeaderMap) -> Result<(), HttpProblem> {
        match self {
            Self::Certificate => Ok(()),
            Self::Loopback => require_local_caller(headers),
            Self::Tokens(tokens) => {
                let known = Arc::clone(&tokens.read().unwrap_or_else(PoisonError::into_inner));
                let shown = headers.get(AUTHORIZATION).and_then(|value| {
                    let (scheme, token) = value.to_str().ok()?.split_once(' ')?;
                    scheme.eq_ignore_ascii_case("bearer").then_some(token.trim())
                });
                let Some(shown) = shown else {
                    return Err(HttpProblem::new(StatusCode::UNAUTHORIZED, "a token is needed")
                        .with_hint("send -H \"Authorization: Bearer $TOKEN\""));
                };
                // Every token is compared, so that the duration reveals nothing about them.
                let is_known = known.iter().fold(Choice::from(0), |found, token| {
                    found | token.expose().as_bytes().ct_eq(shown.as_bytes())
                });
                if is_known.into() {
                    Ok(())
                } else {
                    Err(HttpProblem::new(
                        StatusCode::UNAUTHORIZED,
                        "the token is not known",
                    ))
                }
            }
        }
    }
}

/// Rejects a request that has an `Origin` header or a `Host` other than loopback. That keeps out web pages, also those
/// that use DNS rebinding.
fn require_local_caller(headers: &HeaderMap) -> Result<(), HttpProblem> {
    let host = headers.get(HOST).and_then(|value| value.to_str().ok());
    let is_local = host.is_some_and(|host| {
        let name = host.rsplit_once(':').map_or(host, |(name, _)| name);
        let name = if host.ends_with(']') { host } else { name };
        name.eq_ignore_ascii_case("localhost")
            || name
                .trim_matches(['[', ']'])
                .parse::<std::net::IpAddr>()
                .is_ok_and(|address| address.is_loopback())
    });
    if is_local && !headers.contains_key(ORIGIN) {
        return Ok(());
    }
    Err(HttpProblem::new(
        StatusCode::FORBIDDEN,
        "without a token only programs on this machine may ask, by localhost",
    )
    .with_hint("start the server with --token-file FILE"))
}

/// Middleware that answers 401 or 403 unless the caller has a known token or certificate, or is local if neither is
/// required.
pub(super) async fn reject_unauthorized(
    State(access): State<Arc<AccessControl>>,
    request: Request,
    next: Next,
) -> Response {
    match access.authorize(request.headers()) {
        Ok(()) => next.run(request).await,
        Err(problem) => problem.into_response(),
    }
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    fn headers<const N: usize>(pairs: [(&'static str, &'static str); N]) -> HeaderMap {
        let pairs = pairs.map(|(name, value)| (name.parse().unwrap(), HeaderValue::from_static(value)));
        HeaderMap::from_iter(pairs)
    }

    #[test]
    fn a_token_is_one_line_of_the_file() {
        let access = AccessControl::Tokens(RwLock::default());
        assert!(access.set_tokens(b"# none\n\n").is_err());
        assert!(access.set_tokens(b"short\n").is_err());
        assert!(access.set_tokens(&[0xff; 32]).is_err());
        access
            .set_tokens(b"# a\naaaaaaaaaaaaaaaa\r\n  bbbbbbbbbbbbbbbb\n")
            .unwrap();
        let status = |value: &'static str| {
            access
                .authorize(&headers([("authorization", value)]))
                .err()
                .map(|it| it.status)
        };
        assert_eq!(status("Bearer aaaaaaaaaaaaaaaa"), None);
        assert_eq!(status("bearer bbbbbbbbbbbbbbbb"), None);
        for wrong in [
            "Bearer",
            "Bearer aaaaaaaaaaaaaaa",
            "Basic aaaaaaaaaaaaaaaa",
            "Bearer # a",
            "Bearer ",
        ] {
            assert_eq!(status(wrong), Some(StatusCode::UNAUTHORIZED), "{wrong}");
        }
        assert!(access.authorize(&HeaderMap::new()).is_err());
    }

    #[test]
    fn without_a_token_only_this_machine_may_ask() {
        for host in [
            "localhost:8080",
            "127.0.0.1",
            "127.0.0.1:1",
            "[::1]:8080",
            "[::1]",
            "LOCALHOST",
        ] {
            assert_eq!(require_local_caller(&headers([("host", host)])), Ok(()), "{host}");
        }
        for host in ["example.com", "127.0.0.1.example.com:80", "10.0.0.1:8080", ""] {
            assert!(
                require_local_caller(&headers([("host", host)])).is_err(),
                "{host}"
            );
        }
        let page = headers([("host", "localhost:8080"), ("origin", "https://example.com")]);
        assert_eq!(
            require_local_caller(&page).unwrap_err().status,
            StatusCode::FORBIDDEN
        );
    }
}
