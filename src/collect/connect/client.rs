//! Builds kube's client from the prepared settings. The loader, retries, proxy rules, exec plugins and token files of
//! kube 5.3 are not used, because each differs from kubectl; the other modules of `connect` replace them. Its connectors
//! are not used either: they support neither our verifier, nor client certificates that rustls cannot read, nor a SOCKS
//! login.

use std::time::Duration;

use http::Uri;
use http::header::{AUTHORIZATION, HeaderName, HeaderValue, USER_AGENT};
use hyper::rt::{Read, Write};
use hyper_rustls::{FixedServerNameResolver, HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::connect::proxy::{SocksV5, Tunnel};
use hyper_util::client::legacy::connect::{Connection, HttpConnector};
use hyper_util::rt::TokioExecutor;
use kube::client::{ClientBuilder, ConfigExt};
use kube::{Client, Config};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use rustls::ClientConfig;
use rustls::pki_types::ServerName;
use tower::{BoxError, Service, ServiceExt};
use tower_http::decompression::DecompressionLayer;

use super::ConnectError;
use super::address::ServerAddress;
use super::credentials::Credentials;
use super::proxy::Proxy;
use super::settings::ConnectionSettings;
use super::tls::{ServerTrust, TlsAlertPreservingStream, client_config};

/// The time limit for opening a TCP connection, as in client-go.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(30);

/// The settings, address, proxy, certificate authority and credentials that a client is built from.
pub(super) struct ClientSettings<'a> {
    pub(super) settings: &'a ConnectionSettings,
    pub(super) address: &'a ServerAddress,
    pub(super) proxy: Option<&'a Proxy>,
    pub(super) authority: Option<&'a [u8]>,
    pub(super) credentials: &'a Credentials,
}

/// Builds HTTP clients for one API server from one configuration. Each client has its own connections.
pub(crate) struct ClientFactory {
    config: Config,
    tls: ClientConfig,
    server_name: Option<ServerName<'static>>,
    proxy: Option<Proxy>,
}

impl ClientFactory {
    pub(super) fn new(client_settings: &ClientSettings<'_>) -> Result<Self, ConnectError> {
        let cluster = &client_settings.settings.cluster;
        let name = cluster
            .tls_server_name
            .clone()
            .filter(|_| client_settings.address.is_tls());
        let server_name = name.map(ServerName::try_from).transpose();
        Ok(Self {
            config: kube_client_config(client_settings)?,
            tls: client_config(
                &how_to_verify_server(client_settings),
                client_settings.credentials.identity.as_ref(),
            )?,
            server_name: server_name.map_err(|_| ConnectError::Header("tls-server-name"))?,
            proxy: client_settings.proxy.cloned(),
        })
    }

    /// The headers of every request, for the log; credentials are marked as sensitive.
    pub(crate) fn headers_of_every_request(&self) -> &[(HeaderName, HeaderValue)] {
        &self.config.headers
    }

    /// A new HTTP client for the API server, which shares no connection with other clients.
    pub(crate) fn new_client(&self) -> Result<Client, ConnectError> {
        let mut tcp = HttpConnector::new();
        tcp.enforce_http(false);
        tcp.set_nodelay(true);
        tcp.set_connect_timeout(Some(CONNECT_TIMEOUT));
        let Some(proxy) = &self.proxy else {
            return self.client_with_connector(self.wrap_in_tls(tcp));
        };
        let address = proxy.uri.clone();
        if proxy.is_socks() {
            let socks = SocksV5::new(address, tcp);
            return self.client_with_connector(self.wrap_in_tls(match &proxy.login {
                Some(login) => socks.with_auth(login.user.clone(), login.password.expose().to_owned()),
                None => socks,
            }));
        }
        let login = proxy.login.as_ref().map(|login| {
            parse_header_value(
                "the login of the proxy",
                login.basic_authorization_header().expose(),
            )
        });
        let login = login.transpose()?;
        if proxy.is_tls() {
            let tunnel = Tunnel::new(address, self.wrap_in_tls(tcp));
            return self.client_with_connector(self.wrap_in_tls(match login {
                Some(login) => tunnel.with_auth(login),
                None => tunnel,
            }));
        }
        let tunnel = Tunnel::new(address, tcp);
        self.client_with_connector(self.wrap_in_tls(match login {
            Some(login) => tunnel.with_auth(login),
            None => tunnel,
        }))
    }

    /// Adds TLS to a connection if the address requires it.
    fn wrap_in_tls<C>(&self, connector: C) -> HttpsConnector<C> {
        let mut builder = HttpsConnectorBuilder::new()
            .with_tls_config(self.tls.clone())
            .https_or_http();
        if let Some(name) = &self.server_name {
            builder = builder.with_server_name_resolver(FixedServerNameResolver::new(name.clone()));
        }
        builder.enable_http1().wrap_connector(connector)
    }

    fn client_with_connector<C>(&self, connector: C) -> Result<Client, ConnectError>
    where
        C: Service<Uri, Error = BoxError> + Clone + Send + Sync + 'static,
        C::Response: Read + Write + Connection + Unpin + Send + 'static,
        C::Future: Unpin + Send,
    {
        // The default buffer grows to 400 KB for each connection, although TLS delivers only 16 KB at a time.
        let service = hyper_util::client::legacy::Client::builder(TokioExecutor::new())
            .http1_max_buf_size(64 << 10)
            .build(connector.map_response(TlsAlertPreservingStream::new));
        let headers = self.config.extra_headers_layer();
        let headers = headers.map_err(|_| ConnectError::Header("a header of the client"))?;
        Ok(ClientBuilder::new(service, "default")
            .with_layer(&headers)
            .with_layer(&DecompressionLayer::new().gzip(!self.config.disable_compression))
            .with_layer(&self.config.base_uri_layer())
            .build())
    }
}

fn kube_client_config(client_settings: &ClientSettings<'_>) -> Result<Config, ConnectError> {
    // Every request contains the path already. hyper-util's tunnel assumes TLS for an address without a port, whatever
    // its scheme.
    let uri = &client_settings.address.uri;
    let origin = match uri.authority() {
        Some(authority) if client_settings.proxy.is_none() => {
            format!("{}://{authority}", uri.scheme_str().unwrap_or("https"))
        }
        _ => client_settings.address.origin(),
    };
    let origin = origin
        .parse()
        .map_err(|_| ConnectError::Header("the server's address"))?;
    let mut config = Config::new(origin);
    config.disable_compression = client_settings.settings.cluster.disable_compression;
    config.headers = default_headers(client_settings)?;
    Ok(config)
}

/// Which certificates to trust for the API server, and for a proxy that is reached over TLS.
fn how_to_verify_server<'a>(client_settings: &ClientSettings<'a>) -> ServerTrust<'a> {
    let uses_tls = client_settings.address.is_tls() || client_settings.proxy.is_some_and(Proxy::is_tls);
    match client_settings.authority {
        // Without TLS the system's authorities are not needed and may be missing.
        _ if client_settings.settings.cluster.insecure_skip_tls_verify || !uses_tls => {
            ServerTrust::Everything
        }
        Some(pem) => ServerTrust::Certificates(pem),
        None => ServerTrust::System,
    }
}

fn parse_header_value(name_in_errors: &'static str, text: &str) -> Result<HeaderValue, ConnectError> {
    // kubectl sends UTF-8, and `from_str` takes only ASCII.
    HeaderValue::from_bytes(text.as_bytes()).map_err(|_| ConnectError::Header(name_in_errors))
}

fn default_headers(
    client_settings: &ClientSettings<'_>,
) -> Result<Vec<(HeaderName, HeaderValue)>, ConnectError> {
    let (name, version) = (env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));
    let agent = format!(
        "{name}/{version} ({}/{})",
        std::env::consts::OS,
        std::env::consts::ARCH
    );
    let mut headers = vec![(USER_AGENT, parse_header_value("the user agent", &agent)?)];
    if let Some(authorization) = &client_settings.credentials.authorization {
        let mut value = parse_header_value("the token", authorization.expose())?;
        value.set_sensitive(true);
        headers.push((AUTHORIZATION, value));
    }
    let user = &client_settings.settings.user;
    let impersonate = |name: &'static str, text: &str| {
        Ok::<_, ConnectError>((
            HeaderName::from_static(name),
            parse_header_value("the name to act as", text)?,
        ))
    };
    if let Some(name) = &user.impersonate {
        headers.push(impersonate("impersonate-user", name)?);
    }
    if let Some(uid) = &user.impersonate_uid {
        headers.push(impersonate("impersonate-uid", uid)?);
    }
    for group in &user.impersonate_groups {
        headers.push(impersonate("impersonate-group", group)?);
    }
    for (key, values) in &user.impersonate_extra {
        let name = HeaderName::try_from(format!("impersonate-extra-{}", escape_impersonate_extra_key(key)))
            .map_err(|_| ConnectError::Header("a key of --as-user-extra"))?;
        for text in values {
            headers.push((
                name.clone(),
                parse_header_value("a value of --as-user-extra", text)?,
            ));
        }
    }
    Ok(headers)
}

/// Escapes a key of `--as-user-extra` for the name of an `Impersonate-Extra-` header, as client-go does.
fn escape_impersonate_extra_key(key: &str) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'!')
        .remove(b'#')
        .remove(b'$')
        .remove(b'&')
        .remove(b'\'')
        .remove(b'*')
        .remove(b'+')
        .remove(b'-')
        .remove(b'.')
        .remove(b'^')
        .remove(b'_')
        .remove(b'`')
        .remove(b'|')
        .remove(b'~');
    utf8_percent_encode(&key.to_ascii_lowercase(), ESCAPED).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_escaped_as_in_client_go() {
        assert_eq!(
            escape_impersonate_extra_key("Example.com/Scope"),
            "example.com%2Fscope"
        );
        assert_eq!(escape_impersonate_extra_key("a%2f ü"), "a%252f%20%C3%BC");
    }
}
