//! The server address and certificate authority with which a long run first connected. Such a run reads the kubeconfig
//! again for new credentials, and by then that file may describe another cluster.

use std::net::IpAddr;

use super::address::ServerAddress;
use super::settings::SettingsError;
use super::tls::CaBundle;

#[derive(Clone, Debug)]
pub(crate) struct ApiServerEndpoint {
    pub(super) address: ServerAddress,
    /// The CA certificates that the kubeconfig gives for this API server, if any.
    pub(super) authority: Option<CaBundle>,
}

impl ApiServerEndpoint {
    /// Fails if `later`, the API server of a later connection, has another address. A local tunnel may be reopened on
    /// another port, so a change of the port alone is accepted on loopback if the certificate authority is the same.
    pub(super) fn ensure_same_cluster_as(&self, later: &Self) -> Result<(), SettingsError> {
        let host = self.address.host();
        let is_loopback =
            host.eq_ignore_ascii_case("localhost") || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
        let is_same_tunnel = is_loopback
            && host.eq_ignore_ascii_case(later.address.host())
            && self.address.uri.path() == later.address.uri.path()
            && self.authority.is_some()
            && self.authority == later.authority;
        let (first, now) = (self.address.normalized_url(), later.address.normalized_url());
        if first == now || is_same_tunnel {
            return Ok(());
        }
        Err(SettingsError::Moved { first, now })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_tunnel_may_change_its_port() {
        let endpoint = |(server, authority): (&str, Option<&str>)| ApiServerEndpoint {
            address: ServerAddress::parse(&format!("https://{server}"), "").unwrap(),
            authority: authority.map(|it| CaBundle::from([it.into()])),
        };
        let (one, other) = (Some("one"), Some("other"));
        for (first, later, is_same) in [
            (("k.example", one), ("K.example:443/", other), true),
            (("k.example", one), ("k.example:6443", one), false),
            (("k.example/a", one), ("k.example/b", one), false),
            (("127.0.0.1:1/a", one), ("127.0.0.1:2/a", one), true),
            (("localhost:1", one), ("localhost:2", one), true),
            (("[::1]:1", one), ("[::1]:2", one), true),
            (("127.0.0.1:1/a", one), ("127.0.0.1:2/b", one), false),
            (("127.0.0.1:1", one), ("127.0.0.1:2", other), false),
            (("127.0.0.1:1", None), ("127.0.0.1:2", None), false),
            (("127.0.0.1:1", one), ("k.example:1", one), false),
        ] {
            assert_eq!(
                endpoint(first).ensure_same_cluster_as(&endpoint(later)).is_ok(),
                is_same,
                "{first:?} {later:?}"
            );
        }
    }
}
