//! Redacts the names of one snapshot. A standard word stays, and any other name gets a stand-in.

use super::stand_ins::NamePlaceholders;
use super::versions::{ImageRedactor, VersionRedactor};
use crate::inventory::component::Component;
use crate::inventory::labels::{DOKS_VERSION, HOSTNAME, OWNER_KIND, ROLE_PREFIX, WantedMetadataKeys};
use crate::inventory::observed::{Meta, Owner};
use crate::inventory::release::Release;
use crate::inventory::risk_pods;
use crate::platforms::{self, k0s};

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

/// The name prefixes of helper pods that run in a control plane component's namespace, but are not the component.
const HELPER_POD_PREFIXES: [&str; 2] = ["installer", "revision-pruner"];

const OWNER_KINDS: [&str; 6] = [
    "DaemonSet",
    "Node",
    "ReplicaSet",
    "StatefulSet",
    "Deployment",
    "Job",
];

/// Replaces the names, versions and images in a saved file with consistent placeholders.
#[derive(Default)]
pub(super) struct Redactor {
    nodes: NamePlaceholders,
    pub(super) pods: NamePlaceholders,
    stems: NamePlaceholders,
    containers: NamePlaceholders,
    namespaces: NamePlaceholders,
    owners: NamePlaceholders,
    pub(super) leases: NamePlaceholders,
    pub(super) operators: NamePlaceholders,
    values: NamePlaceholders,
    roles: NamePlaceholders,
    pub(super) versions: VersionRedactor,
    images: ImageRedactor,
    wanted: WantedMetadataKeys,
}

impl Redactor {
    pub(super) fn assign_placeholder_numbers(&mut self) {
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
            stand_ins.assign_placeholder_numbers();
        }
        versions.assign_placeholder_numbers();
        images.assign_placeholder_numbers();
    }

    pub(super) fn redact_version(&self, raw: Option<&str>) -> Option<String> {
        raw.map(|raw| self.versions.redact(raw))
    }

    pub(super) fn redact_node_name(&self, name: &str) -> String {
        // A super node of TKE, a controller of k0smotron and the nodes of some upgraders are recognised by the start of
        // their name.
        let start = Some("eklet-").filter(|start| name.starts_with(start));
        let start = start.or(k0s::is_k0smotron_controller(name).then_some(k0s::K0SMOTRON_PREFIX));
        match start.or_else(|| platforms::node_name_prefix_kept_by_redaction(name)) {
            Some(start) => self.nodes.placeholder_for(&format!("{start}node"), name),
            None => self.nodes.placeholder_for("node", name),
        }
    }

    pub(super) fn redact_namespace(&self, name: &str) -> String {
        if NAMESPACES.contains(&name) {
            name.to_owned()
        } else {
            self.namespaces.placeholder_for("namespace", name)
        }
    }

    pub(super) fn redact_unless_well_known(&self, value: &str) -> String {
        if STANDARD_VALUES.contains(&value)
            || platforms::redaction_keeps_label_value(value)
            || Component::named(value).is_some()
            || risk_pods::is_identifying_label_value(value)
        {
            value.to_owned()
        } else {
            self.values.placeholder_for("value", value)
        }
    }

    pub(super) fn redact_meta(&self, meta: &Meta, redacted_name: String) -> Meta {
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
            name: redacted_name,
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

    /// The redacted value of an annotation. In Cluster API's annotation for the kind of a machine's owner, the kind's
    /// suffix is kept: `TalosControlPlane` becomes `OtherControlPlane`.
    fn redact_annotation_value(&self, key: &str, value: &str) -> String {
        let is_kind = key == OWNER_KIND && !STANDARD_VALUES.contains(&value);
        match is_kind
            .then(|| platforms::owner_kind_suffix_kept_by_redaction(value))
            .flatten()
        {
            Some(ending) if ending == value => ending.to_owned(),
            Some(ending) => format!("Other{ending}"),
            None => self.redact_unless_well_known(value),
        }
    }

    /// The redacted label; `None` if its key is neither a role nor a known key.
    pub(super) fn redact_label(&self, (key, value): &(String, String)) -> Option<(String, String)> {
        let kept = match key.strip_prefix(ROLE_PREFIX) {
            Some(role) if STANDARD_VALUES.contains(&role) => key.clone(),
            Some(role) => format!("{ROLE_PREFIX}{}", self.roles.placeholder_for("role", role)),
            None if self.wanted.label_with_value(key, value.as_bytes()) => key.clone(),
            None => return None,
        };
        let value = if key == HOSTNAME {
            self.redact_node_name(value)
        } else if let (DOKS_VERSION, Ok(version)) = (key.as_str(), value.parse()) {
            Release::of(&version).to_string()
        } else {
            self.redact_unless_well_known(value)
        };
        Some((kept, value))
    }

    pub(super) fn redact_owner(&self, Owner { kind, name }: &Owner) -> Owner {
        let name = match kind.as_str() {
            "Node" => self.redact_node_name(name),
            _ if platforms::redaction_keeps_workload_name(name) => name.to_string(),
            _ => self
                .owners
                .placeholder_for(component_that_name_starts_with(name).unwrap_or("owner"), name),
        };
        Owner::new(text_if_known_or(&OWNER_KINDS, kind, "Other"), name)
    }

    pub(super) fn redact_image(&self, image: &str) -> String {
        self.images.redact(image, &self.versions)
    }

    /// The placeholder for a pod's name. A component name at its start stays. Pods whose names differ only in the node
    /// name or after the last dash get the same prefix.
    pub(super) fn redact_pod_name(&self, name: &str, node_name: Option<&str>) -> String {
        if Component::named(name).is_some() {
            return name.to_owned();
        }
        let errand = HELPER_POD_PREFIXES.into_iter().find(|errand| {
            name.strip_prefix(errand)
                .is_some_and(|rest| rest.starts_with('-'))
        });
        let of_node = node_name.and_then(|node| name.strip_suffix(node)?.strip_suffix('-'));
        let stem = of_node
            .or_else(|| name.rsplit_once('-').map(|(stem, _)| stem))
            .unwrap_or(name);
        let prefix = component_that_name_starts_with(name).or(errand).unwrap_or("pod");
        self.pods
            .placeholder_for(&self.stems.placeholder_for(prefix, stem), name)
    }

    pub(super) fn redact_container_name(&self, name: &str) -> String {
        if Component::named(name).is_some() || name == "etcd" {
            name.to_owned()
        } else {
            self.containers.placeholder_for("container", name)
        }
    }
}

/// Returns `text` if it is one of `known_words`, and otherwise `fallback`.
pub(super) fn text_if_known_or(known_words: &[&'static str], text: &str, fallback: &'static str) -> String {
    let found = known_words.iter().find(|word| **word == text);
    (*found.unwrap_or(&fallback)).to_owned()
}

/// The Kubernetes component that a name starts with, such as `kube-proxy`. Redaction keeps it, because pods are also
/// recognised by name.
fn component_that_name_starts_with(name: &str) -> Option<&'static str> {
    Component::PODS
        .into_iter()
        .map(Component::name)
        .find(|component| {
            name.strip_prefix(component)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
        })
}
