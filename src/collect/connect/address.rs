//! Reads `server:` as client-go does: a URL, or a host and port without a scheme, which means plain HTTP. A path is kept
//! as a prefix, and a user name and a password may precede the host. kube 5.3 panics on an address without a scheme, so a
//! scheme is always added.

use std::net::Ipv6Addr;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http::Uri;
use percent_encoding::percent_decode_str;

use crate::collect::masking::SecretString;

/// Why an address cannot be used. The message does not repeat the address, because it may contain a password or a
/// token.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AddressError {
    #[error("{0} is not a URL or HOST:PORT")]
    Shape(String),
    #[error("{0} does not begin with https:// or http://")]
    Scheme(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ServerAddress {
    /// The server's URL, with a scheme and a trailing slash, and without a query.
    pub(crate) uri: Uri,
    /// User name and password before the host. Go sends them in preference to all other credentials.
    pub(crate) login: Option<UserAndPassword>,
}

impl ServerAddress {
    /// Parses an address; errors call it `name_in_errors`.
    pub(crate) fn parse(text: &str, name_in_errors: &str) -> Result<Self, AddressError> {
        let shape = || AddressError::Shape(name_in_errors.to_owned());
        // "host:8080" would also parse as a scheme and a path, so a scheme must be followed by "://".
        let (scheme, rest) = match text.split_once("://") {
            Some((scheme, rest)) => (scheme.to_ascii_lowercase(), rest),
            None => ("http".to_owned(), text),
        };
        if scheme != "http" && scheme != "https" {
            return Err(AddressError::Scheme(name_in_errors.to_owned()));
        }
        let rest = rest.split('?').next().unwrap_or_default();
        let (authority, path) = rest.find('/').map_or((rest, ""), |at| rest.split_at(at));
        // Go reads a `#` here as the beginning of a fragment, but after a slash as part of the path.
        let (authority, path) = authority
            .split_once('#')
            .map_or((authority, path), |(host, _)| (host, ""));
        if !text.contains("://") && !matches!(path, "" | "/") {
            return Err(shape());
        }
        let (login, host) = UserAndPassword::split_from_url_authority(authority).ok_or_else(shape)?;
        percent_decoded(path).ok_or_else(shape)?;
        let path = path.replace('#', "%23");
        let parts = path.split('/').filter(|part| !part.is_empty());
        let path: String = parts.flat_map(|part| ["/", part]).collect();
        let uri: Uri = format!("{scheme}://{host}{path}/").parse().map_err(|_| shape())?;
        // `http::Uri` ignores a port that is not a number.
        let (name, port) = match host.rsplit_once(':') {
            Some((name, port)) if !port.contains(']') => (name, Some(port)),
            _ => (host, None),
        };
        let has_host = uri.host().is_some_and(|host| !host.is_empty());
        // Without brackets it is not clear whether the last part of an IPv6 address is a port.
        let is_clear = match name.strip_prefix('[').and_then(|name| name.strip_suffix(']')) {
            Some(inner) => inner.parse::<Ipv6Addr>().is_ok(),
            None => !name.contains([':', '[', ']']),
        };
        let has_port = port.is_none_or(|port| port.is_empty() || port.parse::<u16>().is_ok());
        if has_host && is_clear && has_port {
            Ok(Self { uri, login })
        } else {
            Err(shape())
        }
    }

    pub(crate) fn is_tls(&self) -> bool {
        self.uri.scheme_str() == Some("https")
    }

    /// The host; an IPv6 address without its brackets.
    pub(crate) fn host(&self) -> &str {
        self.uri.host().unwrap_or_default().trim_matches(['[', ']'])
    }

    pub(crate) fn port(&self) -> u16 {
        let usual = if self.is_tls() { 443 } else { 80 };
        self.uri.port_u16().unwrap_or(usual)
    }

    /// The address as it can be given to `--server`, without user name and password.
    pub(crate) fn url_without_user_and_password(&self) -> String {
        self.uri.to_string().trim_end_matches('/').to_owned()
    }

    /// The address in a normal form, which is equal for all its spellings.
    pub(super) fn normalized_url(&self) -> String {
        self.origin().to_ascii_lowercase() + self.uri.path().trim_end_matches('/')
    }

    /// The scheme, host and port of the API server's URL, as messages and the report show it.
    pub(crate) fn origin(&self) -> String {
        let scheme = self.uri.scheme_str().unwrap_or("https");
        format!(
            "{scheme}://{}:{}",
            self.uri.host().unwrap_or_default(),
            self.port()
        )
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UserAndPassword {
    pub(crate) user: String,
    pub(crate) password: SecretString,
    /// The user name and password as they are written in the address, with their percent escapes.
    written: Option<SecretString>,
}

impl UserAndPassword {
    pub(crate) fn new(user: &str, password: SecretString) -> Self {
        Self {
            user: user.to_owned(),
            password,
            written: None,
        }
    }

    /// Splits `user:password@host` into the user and password, if present, and the host. `None` if the part before `@` has
    /// an invalid character or escape.
    pub(crate) fn split_from_url_authority(authority: &str) -> Option<(Option<Self>, &str)> {
        let Some((written, host)) = authority.rsplit_once('@') else {
            return Some((None, authority));
        };
        // Go rejects these characters because they could change the host: `https://good.example#@evil.example`.
        let allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-._:~!$&'()*+,;=%@".contains(&byte);
        if !written.bytes().all(allowed) {
            return None;
        }
        let text = |part| Some(String::from_utf8_lossy(&percent_decoded(part)?).into_owned());
        let (user, password) = written.split_once(':').unwrap_or((written, ""));
        let login = Self {
            user: text(user)?,
            password: SecretString::new(text(password)?),
            written: Some(SecretString::new(written)),
        };
        Some((Some(login), host))
    }

    pub(crate) fn basic_authorization_header(&self) -> SecretString {
        SecretString::new(format!("Basic {}", self.base64_user_and_password()))
    }

    fn base64_user_and_password(&self) -> String {
        STANDARD.encode(format!("{}:{}", self.user, self.password.expose()))
    }

    /// The password in every form that must be masked in messages.
    pub(crate) fn secrets_to_mask(&self) -> impl Iterator<Item = SecretString> {
        let written = self.written.clone();
        let password = written.as_ref().and_then(|it| it.expose().split_once(':'));
        let password = password.map(|(_, password)| SecretString::new(password));
        [
            self.password.clone(),
            SecretString::new(self.base64_user_and_password()),
        ]
        .into_iter()
        .chain(password)
        .chain(written)
    }
}

/// Decodes the percent escapes of a part of a URL; `None` if a `%` is not followed by two hex digits, which Go rejects.
fn percent_decoded(text: &str) -> Option<Vec<u8>> {
    let is_escape = |rest: &str| rest.len() >= 2 && rest.as_bytes()[..2].iter().all(u8::is_ascii_hexdigit);
    let escapes = text.split('%').skip(1);
    escapes
        .clone()
        .all(is_escape)
        .then(|| percent_decode_str(text).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_read_as_client_go_reads_them() {
        for (text, uri, origin) in [
            (
                "https://k.example:6443",
                "https://k.example:6443/",
                "https://k.example:6443",
            ),
            (
                "https://k.example/",
                "https://k.example/",
                "https://k.example:443",
            ),
            ("HTTPS://k.example", "https://k.example/", "https://k.example:443"),
            (
                "k.example:8080",
                "http://k.example:8080/",
                "http://k.example:8080",
            ),
            ("localhost", "http://localhost/", "http://localhost:80"),
            (
                "https://r.example/k8s/clusters/c-1/",
                "https://r.example/k8s/clusters/c-1/",
                "https://r.example:443",
            ),
            (
                "https://r.example/p?x=1",
                "https://r.example/p/",
                "https://r.example:443",
            ),
            (
                "https://r.example//a//c%20d/#x",
                "https://r.example/a/c%20d/%23x/",
                "https://r.example:443",
            ),
            ("https://[::1]:6443", "https://[::1]:6443/", "https://[::1]:6443"),
            (
                "https://ann:pw@k.example",
                "https://k.example/",
                "https://k.example:443",
            ),
            ("10.0.0.1:6443/", "http://10.0.0.1:6443/", "http://10.0.0.1:6443"),
        ] {
            let address = ServerAddress::parse(text, "--server").unwrap();
            let read = (address.uri.to_string(), address.origin());
            assert_eq!((read.0.as_str(), read.1.as_str()), (uri, origin), "{text}");
        }
        let address = ServerAddress::parse("https://[::1]:6443", "--server").unwrap();
        assert_eq!((address.host(), &address.login), ("::1", &None));
        let login = ServerAddress::parse("https://ann:p@%77@k.example", "--server")
            .unwrap()
            .login
            .unwrap();
        assert_eq!((login.user.as_str(), login.password.expose()), ("ann", "p@w"));
    }

    #[test]
    fn what_is_no_address_is_refused_and_not_repeated() {
        for text in [
            "",
            "https://",
            "host/path",
            "https://k.example:s3cret",
            "https://a b",
            "https://:6443",
            "https://b[::1]:6443",
            "https://[::1]b",
            "https://::1",
            "https://::1:6443",
            "fd00::1",
            "https://k.example/s3cret%zz",
            "https://k.example/s3cret path",
            "https://ann:s3cret%2@k.example",
            "https://good.example\\@evil.example",
            "https://k.example ",
            "\u{1b}[2J",
        ] {
            let error = ServerAddress::parse(text, "--server").unwrap_err();
            assert_eq!(error.to_string(), "--server is not a URL or HOST:PORT", "{text}");
        }
        for text in ["ftp://ann:s3cret@k.example", "ann:s3cret@https://k.example"] {
            let error = ServerAddress::parse(text, "--server").unwrap_err();
            assert_eq!(
                error.to_string(),
                "--server does not begin with https:// or http://",
                "{text}"
            );
        }
    }
}
