//! Starts etcd and kube-apiservers, waits until they are ready, and gives the cluster to one test at a time.

use std::fmt::Write as _;
use std::fs;
use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::api::Api;
use super::certificates::Authority;
use super::front::Balancer;
use super::kubeconfig::Kubeconfig;
use super::objects::Object;
use super::outcome::Program;
use super::servers::{Server, apiserver, etcd, repository};

/// The time limit until the servers are ready. They need three seconds on an idle machine.
const READY_WITHIN: Duration = Duration::from_secs(180);

/// A running control plane. It stops when this is dropped or the process ends in any way.
pub(crate) struct ControlPlane {
    keeper: Child,
    /// Certificates, kubeconfigs, logs and data; the keeper removes them.
    directory: PathBuf,
    etcd: u16,
    authority: Authority,
    /// The address of each server, in the requested order.
    pub(crate) addresses: Vec<String>,
    balancer: Option<Balancer>,
    api: Api,
    seeded: Mutex<Vec<Object>>,
}

impl ControlPlane {
    /// Starts a control plane and waits until every server is ready; if it takes too long, it panics with the end of
    /// the logs. Several servers get a load balancer that uses them in turn.
    pub(crate) fn start(servers: &[Server]) -> Self {
        let directory = tempfile::Builder::new()
            .prefix("kubectl-skew-test-")
            .tempdir()
            .unwrap()
            .keep();
        let authority = Authority::create(&directory);
        let run = directory.join("run");
        fs::create_dir_all(&run).unwrap();
        let [client, peer] = free_ports();
        write_script(&run.join("etcd"), &etcd(&directory, client, peer));
        let policy = json!({"apiVersion": "audit.k8s.io/v1", "kind": "Policy",
                            "rules": [{"level": "Metadata", "userGroups": ["system:serviceaccounts"]}]});
        fs::write(directory.join("audit-policy.json"), policy.to_string()).unwrap();
        let mut addresses = Vec::new();
        for (index, server) in servers.iter().enumerate() {
            let [port] = free_ports();
            addresses.push(format!("127.0.0.1:{port}"));
            let command = apiserver(&directory, *server, port, client);
            let script = run.join(format!("kube-apiserver-{index}-{}", server.minor));
            if server.is_replaceable {
                let own = directory.join(format!("replaceable-{index}"));
                write_script(&own, &command);
                let own = own.display();
                let again = format!("while :; do sh {own} & echo $! >{own}.pid; wait; sleep 0.1; done\n");
                fs::write(&script, again).unwrap();
            } else {
                write_script(&script, &command);
            }
        }
        let mut keeper = Command::new(repository().join("tests/support/keeper"));
        // The servers run only on Linux, but what uses this file compiles everywhere.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut keeper, 0);
        let keeper = keeper
            .arg(&directory)
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .spawn()
            .unwrap();
        let balancer = (servers.len() > 1).then(|| Balancer::start(addresses.clone()));
        let mut plane = Self {
            api: Api::unconnected(),
            keeper,
            directory,
            etcd: client,
            authority,
            addresses,
            balancer,
            seeded: Mutex::default(),
        };
        for index in 0..servers.len() {
            plane.wait_until_ready(index);
        }
        plane.api = Api::connect(&plane.admin().path);
        plane
    }

    /// Kills a replaceable server, and starts another one with the same address and etcd.
    pub(crate) fn replace(&self, index: usize, server: Server) {
        let (_, port) = self.addresses[index].rsplit_once(':').unwrap();
        let own = self.directory.join(format!("replaceable-{index}"));
        let command = apiserver(&self.directory, server, port.parse().unwrap(), self.etcd);
        write_script(&own, &command);
        self.signal(&format!("replaceable-{index}"), "KILL");
        self.wait_until_ready(index);
    }

    /// Kills a replaceable server, which stays down until it is replaced.
    pub(crate) fn kill(&self, index: usize) {
        let name = format!("replaceable-{index}");
        write_script(&self.directory.join(&name), &["sleep", "1d"].map(str::to_owned));
        let pid = || fs::read_to_string(self.directory.join(format!("{name}.pid"))).unwrap_or_default();
        let killed = pid();
        self.signal(&name, "KILL");
        // The next signal needs the process that takes its place.
        super::waiting::wait_until("another process", || {
            ![killed.as_str(), ""].contains(&pid().as_str())
        });
    }

    /// Sends a signal to `etcd` or to a replaceable server.
    pub(crate) fn signal(&self, name: &str, signal: &str) {
        let pid = fs::read_to_string(self.directory.join(format!("{name}.pid"))).unwrap();
        super::process::signal(pid.trim(), signal);
    }

    /// Writes twice and compacts etcd, so that every resource version so far is too old.
    pub(crate) fn compact(&self) {
        let write = |value: Value| {
            self.api.patch(
                "/api/v1/namespaces/default",
                &json!({"metadata": {"labels": {"x": value}}}),
            )
        };
        write("x".into());
        let body = json!({"revision": write(Value::Null)["metadata"]["resourceVersion"], "physical": true})
            .to_string();
        let mut etcd = TcpStream::connect(("127.0.0.1", self.etcd)).unwrap();
        let head = "POST /v3/kv/compaction HTTP/1.1\r\nHost: localhost\r\nConnection: close";
        write!(etcd, "{head}\r\nContent-Length: {}\r\n\r\n{body}", body.len()).unwrap();
        let mut answer = String::new();
        etcd.read_to_string(&mut answer).unwrap();
        assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
    }

    /// A new token of a service account.
    pub(crate) fn token(&self, namespace: &str, name: &str) -> String {
        let created = Program::kubectl(&self.admin()).args(["create", "token", "-n", namespace, name]);
        created.run().success().trim().to_owned()
    }

    fn wait_until_ready(&self, index: usize) {
        let name = format!("admin-{index}");
        let api = Api::connect(
            &self
                .kubeconfig(&name, &self.addresses[index], "admin", &["system:masters"])
                .path,
        );
        let deadline = Instant::now() + READY_WITHIN;
        loop {
            // The server creates the namespace a moment after it reports to be ready.
            let state = api
                .text("/readyz")
                .and_then(|_| api.text("/api/v1/namespaces/kube-system"));
            let Err(state) = state else { return };
            let ended = self.ended();
            assert!(
                ended.is_empty() && Instant::now() < deadline,
                "kube-apiserver {index} is not ready: {state}; ended by themselves: {ended:?}\n{}",
                self.logs()
            );
            std::thread::sleep(Duration::from_millis(100));
        }
    }

    /// Servers that have ended by themselves.
    fn ended(&self) -> Vec<String> {
        files(&self.directory.join("log"))
            .into_iter()
            .filter_map(|path| Some(path.file_name()?.to_str()?.strip_suffix(".exit")?.to_owned()))
            .collect()
    }

    /// The end of every server's log.
    pub(crate) fn logs(&self) -> String {
        let mut text = String::new();
        for path in files(&self.directory.join("log")) {
            let log = String::from_utf8_lossy(&fs::read(&path).unwrap_or_default()).into_owned();
            let lines: Vec<_> = log.lines().collect();
            let tail = lines[lines.len().saturating_sub(30)..].join("\n");
            write!(text, "--- {}\n{tail}\n", path.display()).unwrap();
        }
        text
    }

    /// A cluster with these objects. Like any real one, it also has a pod in kube-system.
    pub(crate) fn scenario(&self, objects: impl IntoIterator<Item = Object>) -> Scenario<'_> {
        let dns = super::objects::pod("coredns-0", "dns-host", "coredns", "coredns:v1.12.0");
        self.bare(objects.into_iter().chain([dns]))
    }

    /// Clears the cluster, creates the objects, and locks the cluster for the caller.
    pub(crate) fn bare(&self, objects: impl IntoIterator<Item = Object>) -> Scenario<'_> {
        let objects: Vec<_> = objects.into_iter().collect();
        // After a failed test the lock is poisoned, but the cluster is cleared anyway.
        let mut seeded = self.seeded.lock().unwrap_or_else(PoisonError::into_inner);
        self.api.delete(&seeded);
        seeded.clone_from(&objects);
        self.api.create(&objects);
        Scenario { plane: self, seeded }
    }

    /// A client with all rights.
    pub(crate) fn api(&self) -> &Api {
        &self.api
    }

    /// The address for clients: the load balancer if there is one, else the server.
    pub(crate) fn address(&self) -> &str {
        self.balancer.as_ref().map_or(&self.addresses[0], |b| &b.address)
    }

    pub(crate) fn admin(&self) -> Kubeconfig {
        self.kubeconfig("admin", self.address(), "admin", &["system:masters"])
    }

    /// The kubeconfig of a user who has only the rights that a test grants.
    pub(crate) fn user(&self, name: &str) -> Kubeconfig {
        self.kubeconfig(name, self.address(), name, &[])
    }

    /// The kubeconfig of an administrator with another address, such as that of a proxy.
    pub(crate) fn admin_at(&self, address: &str) -> Kubeconfig {
        let name = format!("admin-at-{}", address.replace(':', "-"));
        self.kubeconfig(&name, address, "admin", &["system:masters"])
    }

    fn kubeconfig(&self, file: &str, address: &str, user: &str, groups: &[&str]) -> Kubeconfig {
        let (certificate, key) = self.authority.client(user, groups);
        Kubeconfig::write(
            &self.directory.join(format!("{file}.kubeconfig")),
            &json!({"server": format!("https://{address}"), "certificate-authority": self.authority.certificate()}),
            &json!({"client-certificate": certificate, "client-key": key}),
        )
    }

    /// A directory that is removed with the control plane.
    pub(crate) fn directory(&self) -> &Path {
        &self.directory
    }
}

impl Drop for ControlPlane {
    fn drop(&mut self) {
        drop(self.keeper.stdin.take());
        let _ = self.keeper.wait();
    }
}

/// A cluster with the objects of one test. It is locked until this is dropped.
pub(crate) struct Scenario<'a> {
    plane: &'a ControlPlane,
    seeded: MutexGuard<'a, Vec<Object>>,
}

impl Scenario<'_> {
    pub(crate) fn add(&mut self, objects: impl IntoIterator<Item = Object>) {
        let objects: Vec<_> = objects.into_iter().collect();
        self.seeded.extend(objects.iter().cloned());
        self.plane.api.create(&objects);
    }

    /// Adds objects that something else created, so that they are deleted as well.
    pub(crate) fn adopt(&mut self, objects: impl IntoIterator<Item = Object>) {
        self.seeded.extend(objects);
    }

    pub(crate) fn skew(&self) -> Program {
        Program::skew(&self.plane.admin())
    }

    pub(crate) fn kubectl(&self) -> Program {
        Program::kubectl(&self.plane.admin())
    }
}

impl Deref for Scenario<'_> {
    type Target = ControlPlane;

    fn deref(&self) -> &ControlPlane {
        self.plane
    }
}

/// Writes a script that runs the command, so that a developer can also start a test's servers by hand.
fn write_script(path: &Path, command: &[String]) {
    let words: Vec<_> = command
        .iter()
        .map(|word| format!("'{}'", word.replace('\'', "'\\''")))
        .collect();
    fs::write(path, format!("exec {}\n", words.join(" \\\n  "))).unwrap();
}

/// Ports that nothing uses, each given out once. They are below those that the system chooses, so no other listener or
/// connection takes one before its server has started, or while it restarts.
pub(crate) fn free_ports<const N: usize>() -> [u16; N] {
    static TRIED: AtomicU32 = AtomicU32::new(0);
    // Test programs that run at the same time begin at different ports.
    let start = std::process::id() % 100 * 200;
    let next = || {
        let number = 10_000 + (start + TRIED.fetch_add(1, Ordering::Relaxed)) % 20_000;
        let port = u16::try_from(number).unwrap();
        // A listener would be inherited for a moment by programs that other threads start.
        TcpStream::connect(("127.0.0.1", port)).is_err().then_some(port)
    };
    [(); N].map(|()| (0..20_000).find_map(|_| next()).expect("a port is free"))
}

fn files(directory: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<_> = fs::read_dir(directory)
        .map_or_default(|entries| entries.flatten().map(|entry| entry.path()).collect());
    paths.sort();
    paths
}
