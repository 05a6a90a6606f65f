//! The simulated cluster: Nodes and pods in a real kube-apiserver, the changes that a platform makes to them, and the
//! skew policy, written here a second time.

use serde_json::{Value, json};

use super::front::Front;
use crate::support::control_plane::{Scenario, free_ports};
use crate::support::objects::{Object, node, pod};
use crate::support::running::Running;

pub(super) const CONTROL_PLANE: [&str; 3] = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

/// One change, after which the cluster is in a state of its own.
#[derive(Debug)]
pub(super) enum Change {
    Create(Object),
    Delete(Object),
    /// Deletes the pod of that name, and creates this one.
    Replace(Object),
    Kubelet(String, String),
    Ready(String, bool),
    Cordoned(String, bool),
    /// The version of a control plane that has no pods.
    Hidden(String),
}

pub(super) struct Cluster {
    scenario: Scenario<'static>,
    pub(super) front: Front,
    _proxy: Running,
}

/// The minor of a version, an image or a typed `1.35`.
pub(super) fn minor(version: &str) -> u16 {
    let tag = version.rsplit(':').next().unwrap();
    let minor = tag.split('.').nth(1).and_then(|minor| minor.parse().ok());
    minor.unwrap_or_else(|| panic!("{version} is not a version"))
}

fn text<'a>(object: &'a Object, pointer: &str) -> &'a str {
    object.json.pointer(pointer).and_then(Value::as_str).unwrap()
}

pub(super) fn kubelet(node: &Object) -> &str {
    text(node, "/status/nodeInfo/kubeletVersion")
}

pub(super) fn is_cordoned(node: &Object) -> bool {
    node.json["spec"]["unschedulable"] == true
}

pub(super) fn node_of(pod: &Object) -> &str {
    text(pod, "/spec/nodeName")
}

pub(super) fn component(pod: &Object) -> &str {
    text(pod, "/spec/containers/0/name")
}

fn image(pod: &Object) -> &str {
    text(pod, "/spec/containers/0/image")
}

pub(super) fn is_static(pod: &Object) -> bool {
    text(pod, "/metadata/ownerReferences/0/kind") == "Node"
}

/// The pod of a component on a node, in the `DaemonSet` kube-proxy or static.
pub(super) fn component_pod(component: &str, node: &str, image: &str, is_static: bool) -> Object {
    let pod = pod(&format!("{component}-{node}"), node, component, image);
    if is_static {
        pod.label("component", component).static_pod()
    } else {
        pod.label("k8s-app", component).of_daemon_set("kube-proxy")
    }
}

/// The same pod on this node, and with `version` as its tag if one is given.
pub(super) fn renewed(pod: &Object, node: &str, version: Option<&str>) -> Object {
    let (repository, tag) = image(pod).rsplit_once(':').unwrap();
    let image = format!("{repository}:{}", version.unwrap_or(tag).replace('+', "-"));
    component_pod(component(pod), node, &image, is_static(pod))
}

impl Cluster {
    pub(super) fn start(scenario: Scenario<'static>, version: &str) -> Self {
        let [port] = free_ports();
        let mut proxy = scenario
            .kubectl()
            .args(["proxy", &format!("--port={port}")])
            .start();
        proxy.until(|proxy| proxy.stdout().contains("Starting"));
        Self {
            scenario,
            front: Front::start(format!("127.0.0.1:{port}"), version),
            _proxy: proxy,
        }
    }

    fn list(&self, path: &str, kind: &str) -> Vec<Object> {
        let mut list: Value = serde_json::from_str(&self.scenario.api().text(path).unwrap()).unwrap();
        let items = list["items"]
            .as_array_mut()
            .unwrap()
            .drain(..)
            .map(Object::from_json);
        let typed = items.map(|item| item.with("/apiVersion", json!("v1")).with("/kind", json!(kind)));
        typed.collect()
    }

    pub(super) fn nodes(&self) -> Vec<Object> {
        self.list("/api/v1/nodes", "Node")
    }

    pub(super) fn pods(&self) -> Vec<Object> {
        self.list("/api/v1/namespaces/kube-system/pods", "Pod")
    }

    /// The minors of the kube-apiservers, each with its node.
    pub(super) fn apiservers(&self) -> Vec<(String, u16)> {
        let pods = self.pods();
        let own = pods.iter().filter(|pod| component(pod) == "kube-apiserver");
        let visible: Vec<_> = own
            .map(|pod| (node_of(pod).to_owned(), minor(image(pod))))
            .collect();
        if visible.is_empty() {
            return vec![(String::new(), minor(&self.front.version()))];
        }
        visible
    }

    /// The name, the node and the minor of each kubelet and pod.
    pub(super) fn components(&self) -> Vec<(String, String, u16)> {
        let of = |name: &str, node: &str, version| (name.to_owned(), node.to_owned(), minor(version));
        let (nodes, pods) = (self.nodes(), self.pods());
        let kubelets = nodes.iter().map(|node| of("kubelet", node.name(), kubelet(node)));
        kubelets
            .chain(
                pods.iter()
                    .map(|pod| of(component(pod), node_of(pod), image(pod))),
            )
            .collect()
    }

    /// A new node joins with another name and becomes Ready, then the old one leaves.
    pub(super) fn replacement(&self, old: &Object, version: &str) -> Vec<Change> {
        let name = format!("{}-{}", old.name(), minor(version));
        let new = node(&name, version)
            .with("/metadata/labels", old.json["metadata"]["labels"].clone())
            .label("kubernetes.io/hostname", &name)
            .with(
                "/status/nodeInfo/osImage",
                old.json["status"]["nodeInfo"]["osImage"].clone(),
            )
            .with("/status/conditions/0/status", json!("False"));
        let mut changes = vec![Change::Create(new)];
        let mut pods = self.pods();
        pods.retain(|pod| node_of(pod) == old.name());
        let own = |pod: &Object| renewed(pod, &name, is_static(pod).then_some(version));
        changes.extend(pods.iter().map(own).map(Change::Create));
        changes.push(Change::Ready(name, true));
        changes.extend(pods.into_iter().chain([old.clone()]).map(Change::Delete));
        changes
    }

    /// The rolling update of the `DaemonSet` kube-proxy.
    pub(super) fn rollout(&self, version: &str) -> Vec<Change> {
        let pods = self.pods().into_iter().filter(|pod| !is_static(pod));
        pods.map(|pod| Change::Replace(renewed(&pod, node_of(&pod), Some(version))))
            .collect()
    }

    pub(super) fn apply(&mut self, change: &Change) {
        let api = self.scenario.api();
        match change {
            Change::Create(object) => self.scenario.add([object.clone()]),
            Change::Delete(object) => api.delete(std::slice::from_ref(object)),
            Change::Replace(pod) => {
                api.delete(std::slice::from_ref(pod));
                api.create(std::slice::from_ref(pod));
                // The load balancer leads to the newest kube-apiserver, which must not end a wait for all of them.
                if component(pod) == "kube-apiserver" {
                    let tag = image(pod).rsplit(':').next().unwrap();
                    self.front.restart_as(&tag.replace("-rke2", "+rke2"));
                }
            }
            Change::Kubelet(node, version) => api.upgrade(node, version),
            Change::Ready(node, is_ready) => {
                let status = if *is_ready { "True" } else { "False" };
                let patch = json!({"status": {"conditions": [{"type": "Ready", "status": status}]}});
                api.patch(&format!("/api/v1/nodes/{node}/status"), &patch);
            }
            Change::Cordoned(node, is_cordoned) => {
                let patch = json!({"spec": {"unschedulable": is_cordoned}});
                api.patch(&format!("/api/v1/nodes/{node}"), &patch);
            }
            Change::Hidden(version) => self.front.restart_as(version),
        }
    }

    /// What is out of policy, where a kubelet may be `lag` minors behind. The components of a control plane node use
    /// the kube-apiserver beside them, and all others any.
    pub(super) fn violations(&self, lag: u16) -> Vec<String> {
        let (apiservers, components) = (self.apiservers(), self.components());
        let minors = || apiservers.iter().map(|(_, minor)| *minor);
        let (oldest, newest) = (minors().min().unwrap(), minors().max().unwrap());
        let violations = components.iter().filter(|(name, node, minor)| {
            let beside = apiservers.iter().find(|(own, _)| own == node);
            let lag = if CONTROL_PLANE.contains(&name.as_str()) {
                1
            } else {
                lag
            };
            let mut kubelets = components.iter().filter(|it| it.0 == "kubelet" && it.1 == *node);
            *minor > beside.map_or(oldest, |(_, own)| *own)
                || minor + lag < newest
                || name == "kube-proxy" && kubelets.any(|it| it.2.abs_diff(*minor) > 3)
        });
        violations
            .map(|(name, node, minor)| format!("{name} 1.{minor} on {node}, with 1.{oldest} to 1.{newest}"))
            .collect()
    }
}
