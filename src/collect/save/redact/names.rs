//! Redacts the names of one snapshot. A standard word stays, and any other name gets a stand-in.

use super::stand_ins::StandIns;
use super::versions::{Images, Versions};
use crate::inventory::component::Component;
use crate::inventory::labels::{DOKS_VERSION, HOSTNAME, OWNER_KIND, ROLE_PREFIX, Wanted};
use crate::inventory::observed::{Meta, Owner};
use crate::inventory::release::Release;
use crate::platforms;

/// Label values that Kubernetes and its platforms define, besides those in the platforms' files. They identify nothing.
const STANDARD_VALUES: &[&str] = &[
    "",
    "true",
    "false",
    "proxy",
    "apiserver",
    "controller-manager",
    "controllermanager",
    "scheduler",
    "kubernetes",
    "kube-proxy-worker",
    "kube-proxy-master",
    "kube-proxy-windows",
    "node",
    "master",
    "worker",
    "control-plane",
    "controlplane",
    "api-server",
    "etcd",
    "infra",
    "linux",
    "windows",
    "virtual-kubelet",
    "fargate",
    "fake",
    "file",
    "KubeadmControlPlane",
    "openshift-kube-proxy",
    "v1",
    "v2",
];

/// Namespaces that every cluster has.
const NAMESPACES: [&str; 6] = [
    "kube-system",
    "default",
    "openshift-kube-apiserver",
    "openshift-kube-controller-manager",
    "openshift-kube-scheduler",
    "openshift-kube-proxy",
];

/// Starts of the names of pods that run no component, though their namespace is a component's.
const HELPER_POD_PREFIXES: [&str; 2] = ["installer", "revision-pruner"];

const OWNER_KINDS: [&str; 6] = [
    "DaemonSet",
    "Node",
    "ReplicaSet",
    "StatefulSet",
    "Deployment",
    "Job",
];

/// All stand-ins of one snapshot.
#[derive(Default)]
pub(super) struct RedactedNames {
    nodes: StandIns,
    pub(super) pods: StandIns,
    stems: StandIns,
    containers: StandIns,
    namespaces: StandIns,
    owners: StandIns,
    pub(super) leases: StandIns,
    pub(super) operators: StandIns,
    values: StandIns,
    roles: StandIns,
    pub(super) versions: Versions,
    images: Images,
    wanted: Wanted,
}

impl RedactedNames {
    pub(super) fn assign_numbers(&mut self) {
        let Self {
            nodes,
            pods,
            stems,
            containers,
            namespaces,
            owners,
            leases,
            operators,
            values,
            roles,
            versions,
            images,
            wanted: _,
        } = self;
        for stand_ins in [
            nodes, pods, stems, containers, namespaces, owners, leases, operators, values, roles,
        ] {
            stand_ins.assign_numbers();
        }
        versions.assign_numbers();
        images.assign_numbers();
    }

    pub(super) fn redact_version(&self, raw: Option<&str>) -> Option<String> {
        raw.map(|raw| self.versions.redact(raw))
    }

    pub(super) fn redact_node_name(&self, name: &str) -> String {
        // A super node of TKE, and the nodes of some upgraders, are recognised by the start of their name.
        let start = Some("eklet-").filter(|start| name.starts_with(start));
        match start.or_else(|| platforms::kept_name_prefix(name)) {
            Some(start) => self.nodes.stand_in_for(&format!("{start}node"), name),
            None => self.nodes.stand_in_for("node", name),
        }
    }

    pub(super) fn redact_namespace(&self, name: &str) -> String {
        if NAMESPACES.contains(&name) {
            name.to_owned()
        } else {
            self.namespaces.stand_in_for("namespace", name)
        }
    }

    pub(super) fn redact_value(&self, value: &str) -> String {
        if STANDARD_VALUES.contains(&value)
            || platforms::is_kept_value(value)
            || Component::named(value).is_some()
        {
            value.to_owned()
        } else {
            self.values.stand_in_for("value", value)
        }
    }

    pub(super) fn redact_meta(&self, meta: &Meta, name: String) -> Meta {
        let Meta {
            name: _,
            namespace,
            uid: _,
            resource_version: _,
            labels,
            annotations,
            deleting,
            owner,
        } = meta;
        let mut labels: Vec<_> = labels
            .iter()
            .filter_map(|label| self.redact_label(label))
            .collect();
        labels.sort();
        Meta {
            name,
            namespace: namespace.as_deref().map(|name| self.redact_namespace(name)),
            uid: None,
            resource_version: None,
            labels,
            annotations: annotations
                .iter()
                .filter(|(key, _)| self.wanted.annotation(key))
                .map(|(key, value)| (key.clone(), self.redact_annotation_value(key, value)))
                .collect(),
            deleting: *deleting,
            owner: owner.as_ref().map(|owner| self.redact_owner(owner)),
        }
    }

    /// The redacted value of an annotation. The kind of a machine's owner keeps its ending: `TalosControlPlane` becomes
    /// `OtherControlPlane`.
    fn redact_annotation_value(&self, key: &str, value: &str) -> String {
        let is_kind = key == OWNER_KIND && !STANDARD_VALUES.contains(&value);
        match is_kind.then(|| platforms::kept_owner_kind(value)).flatten() {
            Some(ending) if ending == value => ending.to_owned(),
            Some(ending) => format!("Other{ending}"),
            None => self.redact_value(value),
        }
    }

    /// The redacted label; `None` if its key is neither a role nor a known key.
    pub(super) fn redact_label(&self, (key, value): &(String, String)) -> Option<(String, String)> {
        let kept = match key.strip_prefix(ROLE_PREFIX) {
            Some(role) if STANDARD_VALUES.contains(&role) => key.clone(),
            Some(role) => format!("{ROLE_PREFIX}{}", self.roles.stand_in_for("role", role)),
            None if self.wanted.label(key) => key.clone(),
            None => return None,
        };
        let value = if key == HOSTNAME {
            self.redact_node_name(value)
        } else if let (DOKS_VERSION, Ok(version)) = (key.as_str(), value.parse()) {
            Release::of(&version).to_string()
        } else {
            self.redact_value(value)
        };
        Some((kept, value))
    }

    pub(super) fn redact_owner(&self, Owner { kind, name }: &Owner) -> Owner {
        let name = match kind.as_str() {
            "Node" => self.redact_node_name(name),
            _ if platforms::is_kept_workload(name) => name.to_string(),
            _ => self
                .owners
                .stand_in_for(component_prefix(name).unwrap_or("owner"), name),
        };
        Owner::new(known_word_or(&OWNER_KINDS, kind, "Other"), name)
    }

    pub(super) fn redact_image(&self, image: &str) -> String {
        self.images.redact(image, &self.versions)
    }

    /// The stand-in for a pod's name. It keeps the component that the name starts with. Pods whose names differ only in
    /// the node or the last part get the same prefix.
    pub(super) fn redact_pod_name(&self, name: &str, node: Option<&str>) -> String {
        if Component::named(name).is_some() {
            return name.to_owned();
        }
        let errand = HELPER_POD_PREFIXES.into_iter().find(|errand| {
            name.strip_prefix(errand)
                .is_some_and(|rest| rest.starts_with('-'))
        });
        let of_node = node.and_then(|node| name.strip_suffix(node)?.strip_suffix('-'));
        let stem = of_node
            .or_else(|| name.rsplit_once('-').map(|(stem, _)| stem))
            .unwrap_or(name);
        let prefix = component_prefix(name).or(errand).unwrap_or("pod");
        self.pods
            .stand_in_for(&self.stems.stand_in_for(prefix, stem), name)
    }

    pub(super) fn redact_container_name(&self, name: &str) -> String {
        if Component::named(name).is_some() || name == "etcd" {
            name.to_owned()
        } else {
            self.containers.stand_in_for("container", name)
        }
    }
}

/// The text if it is one of the `known` words, and otherwise `other`.
pub(super) fn known_word_or(known: &[&'static str], text: &str, other: &'static str) -> String {
    let found = known.iter().find(|word| **word == text);
    (*found.unwrap_or(&other)).to_owned()
}

/// The component that a name starts with, because pods are also recognised by name.
fn component_prefix(name: &str) -> Option<&'static str> {
    Component::PODS
        .into_iter()
        .map(Component::name)
        .find(|component| {
            name.strip_prefix(component)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
        })
}
