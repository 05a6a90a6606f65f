//! Tests of risks and of the controllers of k0s, on dumps. `tests/cluster/server` has those that need a server.

mod aks;
mod budgets;
mod causes;
mod chains;
mod checks;
mod etcd;
mod flannel;
mod gate;
pub(crate) mod health;
mod k0s;
mod leaving;
mod moved;
mod room;
mod static_pods;
mod undrained;
mod waivers;
mod workers;

use serde_json::{Value, json};
use tempfile::TempDir;

use super::command::{Ran, skew};
use crate::support::objects;

/// A dump in a folder of its own.
pub(crate) struct Dump(TempDir);

impl Dump {
    pub(crate) fn of(server: &str, objects: impl IntoIterator<Item = Value>) -> Self {
        let mut items = vec![pod("coredns-1", "registry.k8s.io/coredns/coredns:v1.12.0")];
        items.extend(objects);
        let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
        let version = json!({"serverVersion": {"gitVersion": server}});
        let dump = Self(tempfile::tempdir().unwrap());
        dump.write("dump.json", &format!("{list}\n{version}\n"));
        dump
    }

    pub(crate) fn path(&self, name: &str) -> String {
        self.0.path().join(name).display().to_string()
    }

    pub(crate) fn write(&self, name: &str, text: &str) -> String {
        std::fs::write(self.path(name), text).unwrap();
        self.path(name)
    }

    pub(crate) fn run(&self, flags: &str) -> Ran {
        skew(flags.split_whitespace().chain(["-f", &self.path("dump.json")]))
    }

    pub(crate) fn report(&self, flags: &str) -> Value {
        let ran = self.run(&format!("{flags} -o json"));
        serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr))
    }

    /// The titles of the risks.
    pub(crate) fn risks(&self, flags: &str) -> Vec<String> {
        texts(&self.report(flags)["risks"], "title")
    }

    /// What `save` writes of it, as a dump again.
    pub(crate) fn saved(&self, flags: &str) -> Self {
        let ran = self.run(&format!("save - {flags}"));
        ran.ends(0);
        let saved = Self(tempfile::tempdir().unwrap());
        saved.write("dump.json", &ran.stdout);
        saved
    }

    pub(crate) fn text(&self) -> String {
        std::fs::read_to_string(self.path("dump.json")).unwrap()
    }
}

pub(crate) fn texts(list: &Value, field: &str) -> Vec<String> {
    let items = list.as_array().unwrap().iter();
    items
        .map(|item| item[field].as_str().unwrap().to_owned())
        .collect()
}

pub(crate) fn node(name: &str, kubelet: &str, os_image: &str, labels: &[(&str, &str)]) -> Value {
    let node = objects::node(name, kubelet)
        .with("/status/nodeInfo/osImage", os_image.into())
        .with("/status/nodeInfo/kernelVersion", "5.15.0-acme".into());
    labels
        .iter()
        .fold(node, |node, (key, value)| node.label(key, value))
        .json
}

pub(crate) fn with_info(mut node: Value, field: &str, value: impl Into<Value>) -> Value {
    node["status"]["nodeInfo"][field] = value.into();
    node
}

pub(crate) fn pod(name: &str, image: &str) -> Value {
    objects::pod(name, "a", "main", image).json
}

/// EKS 1.32 with two groups on Amazon Linux 2, and two nodes that only look like it.
pub(crate) fn eks() -> Dump {
    let of = |name, os_image, label| node(name, "v1.32.9-eks-113cf36", os_image, &[label]);
    let group = |name| ("eks.amazonaws.com/nodegroup", name);
    Dump::of(
        "v1.32.9-eks-113cf36",
        [
            of("acme-batch-1", "Amazon Linux 2", group("acme-batch")),
            of("acme-gpu-1", "Amazon Linux 2", group("acme-gpu")),
            of("acme-web-1", "Amazon Linux 2023.9.20251027", group("acme-web")),
            of(
                "acme-serverless",
                "Amazon Linux 2",
                ("eks.amazonaws.com/compute-type", "fargate"),
            ),
        ],
    )
}
