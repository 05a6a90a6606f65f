//! The binaries of the tests' servers, and their command lines.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};

#[derive(Clone, Copy, Debug)]
pub(crate) struct Server {
    pub(crate) minor: &'static str,
    pub(crate) emulated: Option<&'static str>,
    pub(crate) min_compatibility: Option<&'static str>,
    /// Whether `ControlPlane::replace` may replace it.
    pub(crate) is_replaceable: bool,
    /// Another host name than that of this machine. An apiserver names its identity Lease after its host, so a second
    /// one needs another name.
    pub(crate) host_name: Option<&'static str>,
    pub(crate) flags: &'static [&'static str],
}

impl Server {
    /// A server of a minor with the default options.
    pub(crate) const fn of(minor: &'static str) -> Self {
        Self {
            minor,
            emulated: None,
            min_compatibility: None,
            is_replaceable: false,
            host_name: None,
            flags: &[],
        }
    }
}

/// The folder in the user's cache that `tests/control-plane/build` fills for a minor, or for `handshakes`.
pub(crate) fn binaries(name: &str) -> PathBuf {
    static KNOWN: Mutex<BTreeMap<String, PathBuf>> = Mutex::new(BTreeMap::new());
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    let folder = known.entry(name.to_owned()).or_insert_with(|| {
        let asked = Command::new(repository().join("tests/control-plane/build"))
            .args(["--path", name])
            .output()
            .unwrap();
        assert!(asked.status.success(), "{asked:?}");
        String::from_utf8(asked.stdout).unwrap().trim_end().into()
    });
    folder.clone()
}

/// The path of a program in that folder; panics if it is not built.
pub(crate) fn binary(folder: &str, name: &str) -> String {
    let path = binaries(folder).join(name);
    assert!(
        path.exists(),
        "the tests need {}: run tests/control-plane/build (for a benchmark with --optimised)",
        path.display()
    );
    path.to_str().unwrap().to_owned()
}

pub(crate) fn repository() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

pub(super) fn etcd(directory: &Path, client: u16, peer: u16) -> Vec<String> {
    vec![
        "sh".to_owned(),
        "-c".to_owned(),
        r#"echo $$ >"$0"; exec "$@""#.to_owned(),
        directory.join("etcd.pid").display().to_string(),
        binary("1.37", "etcd"),
        format!("--data-dir={}", directory.join("etcd").display()),
        format!("--listen-client-urls=http://127.0.0.1:{client}"),
        format!("--advertise-client-urls=http://127.0.0.1:{client}"),
        format!("--listen-peer-urls=http://127.0.0.1:{peer}"),
        format!("--initial-advertise-peer-urls=http://127.0.0.1:{peer}"),
        format!("--initial-cluster=default=http://127.0.0.1:{peer}"),
        "--unsafe-no-fsync".to_owned(),
        "--quota-backend-bytes=8589934592".to_owned(),
        "--log-level=warn".to_owned(),
    ]
}

pub(super) fn apiserver(directory: &Path, server: Server, port: u16, etcd: u16) -> Vec<String> {
    let file = |name: &str| directory.join(name).display().to_string();
    let mut command = Vec::new();
    if let Some(name) = server.host_name {
        command.extend(other_host_name(name));
    }
    command.extend([
        binary(server.minor, "kube-apiserver"),
        format!("--etcd-servers=http://127.0.0.1:{etcd}"),
        "--bind-address=127.0.0.1".to_owned(),
        format!("--secure-port={port}"),
        "--endpoint-reconciler-type=none".to_owned(),
        format!("--cert-dir={}", file("apiserver")),
        format!("--client-ca-file={}", file("ca.crt")),
        format!("--tls-cert-file={}", file("server.crt")),
        format!("--tls-private-key-file={}", file("server.key")),
        format!("--service-account-key-file={}", file("service-account.pub")),
        format!(
            "--service-account-signing-key-file={}",
            file("service-account.key")
        ),
        "--service-account-issuer=https://kubernetes.default.svc".to_owned(),
        "--service-cluster-ip-range=10.0.0.0/24".to_owned(),
        "--authorization-mode=RBAC".to_owned(),
        format!("--audit-policy-file={}", file("audit-policy.json")),
        format!("--audit-log-path={}", file("audit.log")),
        // No controller creates the default service accounts, so pods must be allowed without them.
        "--disable-admission-plugins=ServiceAccount".to_owned(),
        "--max-requests-inflight=2000".to_owned(),
        "--max-mutating-requests-inflight=1000".to_owned(),
    ]);
    command.extend(
        server
            .min_compatibility
            .map(|minor| format!("--min-compatibility-version={minor}")),
    );
    command.extend(server.flags.iter().map(ToString::to_string));
    command.extend(server.emulated.map(|minor| format!("--emulated-version={minor}")));
    command
}

/// The command prefix for another host name.
fn other_host_name(name: &str) -> Vec<String> {
    unshared("--uts", &format!("hostname {name}"))
}

/// The command prefix for a new namespace in which `setup` has run; panics if this machine does not support it.
pub(crate) fn unshared(namespace: &str, setup: &str) -> Vec<String> {
    let script = format!("{setup} && exec \"$@\"");
    // Without root, it can still be made in a user namespace.
    for user in [&[][..], &["--user", "--map-root-user"]] {
        let words = [&["unshare"], user, &[namespace, "--", "sh", "-c", &script, "sh"]].concat();
        let tried = Command::new(words[0]).args(&words[1..]).arg("true").output();
        if tried.is_ok_and(|tried| tried.status.success()) {
            return words.into_iter().map(str::to_owned).collect();
        }
    }
    panic!(
        "`unshare {namespace}` fails here: run the tests on Linux as root, or where user namespaces are allowed"
    );
}
