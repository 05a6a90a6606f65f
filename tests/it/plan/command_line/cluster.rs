//! Builds a cluster from a few lines, and runs the binary on it.

use std::process::{Command, Output};

use serde_json::Value;

use crate::support::objects::{Object, control_plane_pod, kube_proxy, node, pod};

const KUBEADM: &str = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";

/// `v1.32.0` for `1.32`, and `v1.32.3` for `1.32.3`.
fn version(short: &str) -> String {
    let patch = if short.matches('.').count() == 1 { ".0" } else { "" };
    format!("v{short}{patch}")
}

/// The node and the pods of a line such as `a 1.32 pool=gpu kube-proxy=1.33`. `plans.yaml` explains the words.
fn objects(line: &str) -> Vec<Object> {
    let words: Vec<_> = line.split(' ').collect();
    let name = words[0];
    let mut node = node(name, &version(words[1]));
    let mut objects = vec![pod(&format!("dns-{name}"), name, "dns", "dns:1")];
    let component = |component, short| control_plane_pod(component, name, &version(short));
    for word in &words[2..] {
        match word.split_once('=').unwrap() {
            ("pool", pool) => node = node.label("karpenter.sh/nodepool", pool),
            ("apiserver", minor) => objects.push(component("kube-apiserver", minor)),
            ("kubeadm", minor) => {
                node = node.control_plane();
                objects.push(component("kube-apiserver", minor).annotation(KUBEADM, "10.0.0.1:6443"));
            }
            ("managers", minor) => {
                objects.extend(["kube-controller-manager", "kube-scheduler"].map(|it| component(it, minor)));
            }
            ("static", minor) => objects.push(kube_proxy(name, &version(minor)).static_pod()),
            (key, value) if key.starts_with("cluster.x-k8s.io/") => node = node.annotation(key, value),
            (key, value) if key.contains('/') => node = node.label(key, value),
            (daemon_set, minor) => objects.push(kube_proxy(name, &version(minor)).of_daemon_set(daemon_set)),
        }
    }
    objects.push(node);
    objects
}

pub(super) struct Cluster {
    dump: tempfile::NamedTempFile,
    server: String,
}

impl Cluster {
    pub(super) fn new(server: &str, nodes: &[impl AsRef<str>]) -> Self {
        let objects = nodes.iter().flat_map(|line| objects(line.as_ref()));
        let documents: Vec<_> = objects.map(|object| object.json.to_string()).collect();
        let dump = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&dump, documents.join("\n")).unwrap();
        Self {
            dump,
            server: version(server),
        }
    }

    pub(super) fn run(&self, flags: &str) -> Output {
        Command::new(env!("CARGO_BIN_EXE_kubectl-skew"))
            // A list of clusters takes no `--server-version`; their kube-apiserver pods show it.
            .args((!flags.contains("--each")).then(|| format!("--server-version={}", self.server)))
            .arg("-f")
            .arg(self.dump.path())
            .args(flags.split(' '))
            .env("LC_ALL", "C.UTF-8")
            .output()
            .unwrap()
    }

    pub(super) fn json(&self, flags: &str) -> Value {
        let ran = self.run(&format!("{flags} -ojson"));
        serde_json::from_slice(&ran.stdout).unwrap_or_else(|_| panic!("{ran:?}"))
    }

    /// Standard output as one line, so that a sentence is found wherever it was wrapped.
    pub(super) fn text(&self, flags: &str) -> String {
        let out = String::from_utf8(self.run(flags).stdout).unwrap();
        out.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    pub(super) fn first_line(&self, flags: &str) -> String {
        let out = String::from_utf8(self.run(flags).stdout).unwrap();
        out.lines().next().unwrap_or_default().to_owned()
    }

    /// The exit code and standard error.
    pub(super) fn complaint(&self, flags: &str) -> (Option<i32>, String) {
        let ran = self.run(flags);
        (ran.status.code(), String::from_utf8(ran.stderr).unwrap())
    }
}
