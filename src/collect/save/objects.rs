//! Objects as a snapshot writes them: the fields that are read, in the form that Kubernetes gives them.

use bytes::Bytes;
use jiff::Timestamp;
use prost::Message as _;
use serde::Serialize;

use crate::collect::wire::objects::{
    Condition, Container, ContainerImage, ContainerState, ContainerStatus, LeaseSpec, NodeAddress, NodeSpec,
    NodeStatus, NodeSystemInfo, ObjectMeta, OperandVersion, OperatorCondition, OperatorStatus,
    OwnerReference, PodSpec, PodStatus, Presence, Taint, Terminated, Waiting,
};
use crate::collect::wire::values::Entry;
use crate::inventory::observed::{
    self, Meta, ObservedContainer, ObservedLease, ObservedNode, ObservedOperator, ObservedPod,
};
use crate::platforms::local::KIND_PROVIDER;

/// A Kubernetes object as `kubectl skew save` writes it into the `items` of its List.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Item {
    api_version: &'static str,
    kind: &'static str,
    metadata: ObjectMeta,
    #[serde(flatten)]
    body: Body,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Body {
    Node {
        #[serde(skip_serializing_if = "Option::is_none")]
        spec: Option<NodeSpec>,
        status: NodeStatus,
    },
    Pod {
        spec: PodSpec,
        status: PodStatus,
    },
    Lease {
        spec: LeaseSpec,
    },
    Operator {
        status: OperatorStatus,
    },
}

fn copy_to_bytes(text: &str) -> Bytes {
    Bytes::copy_from_slice(text.as_bytes())
}

fn bytes_or_empty(text: Option<&String>) -> Bytes {
    text.map_or_default(|text| copy_to_bytes(text))
}

fn to_wire_entries(pairs: &[(String, String)]) -> Vec<Entry> {
    let entry = |(key, value): &(String, String)| Entry {
        key: copy_to_bytes(key),
        value: copy_to_bytes(value),
    };
    pairs.iter().map(entry).collect()
}

fn to_wire_metadata(meta: &Meta) -> ObjectMeta {
    let owner = meta.owner.iter().map(|owner| OwnerReference {
        kind: copy_to_bytes(&owner.kind),
        name: copy_to_bytes(&owner.name),
        controller: true,
    });
    ObjectMeta {
        name: copy_to_bytes(&meta.name),
        namespace: bytes_or_empty(meta.namespace.as_ref()),
        uid: bytes_or_empty(meta.uid.as_ref()),
        resource_version: bytes_or_empty(meta.resource_version.as_ref()),
        // The times are not kept, so both are 1970. An object without a creation time would be read as a manifest.
        creation_timestamp: Some(Timestamp::UNIX_EPOCH.into()),
        deletion_timestamp: meta.deleting.then(|| Timestamp::UNIX_EPOCH.into()),
        labels: to_wire_entries(&meta.labels),
        annotations: to_wire_entries(&meta.annotations),
        owner_references: owner.collect(),
    }
}

fn node_condition(condition_type: &'static str, status: &str) -> Condition {
    Condition {
        r#type: Bytes::from_static(condition_type.as_bytes()),
        status: copy_to_bytes(status),
        last_heartbeat_time: None,
    }
}

pub(super) fn node_to_saved_item(node: &ObservedNode) -> Item {
    let hostname = node.hostname.iter().map(|name| NodeAddress {
        r#type: Bytes::from_static(b"Hostname"),
        address: copy_to_bytes(name),
    });
    let images = node.images.iter().map(|names| ContainerImage {
        names: names.iter().map(|name| copy_to_bytes(name)).collect(),
    });
    let system = node.system.map(|it| it.to_string());
    let status = NodeStatus {
        conditions: node
            .ready
            .iter()
            .map(|ready| node_condition("Ready", ready))
            .chain(
                node.lacks_etcd_vote
                    .then(|| node_condition(observed::ETCD_IS_VOTER, "False")),
            )
            .collect(),
        addresses: hostname.collect(),
        node_info: NodeSystemInfo {
            os_image: bytes_or_empty(
                system
                    .or(node.laptop_image.map(str::to_owned))
                    .as_ref()
                    .or(node.os_image.as_ref()),
            ),
            kernel_version: bytes_or_empty(node.kernel.map(|it| it.to_string()).as_ref()),
            container_runtime_version: bytes_or_empty(node.runtime_version.as_ref()),
            kubelet_version: bytes_or_empty(node.kubelet_version.as_ref()),
            operating_system: bytes_or_empty(node.os.as_ref()),
        },
        images: images.map(|image| image.encode_to_vec().into()).collect(),
    };
    // A reader takes the taints as known only if a Node has a uid and a spec. A redacted Node has no uid, so its name is
    // used as one.
    let stand_in = node.shows_taints.then_some(&node.meta.name);
    let metadata = ObjectMeta {
        uid: bytes_or_empty(node.meta.uid.as_ref().or(stand_in)),
        ..to_wire_metadata(&node.meta)
    };
    Item {
        api_version: "v1",
        kind: "Node",
        metadata,
        body: Body::Node {
            spec: node_spec_to_save(node),
            status,
        },
    }
}

/// The `spec` to save for a Node. `None` if it would be empty and the Node's taints are unknown.
fn node_spec_to_save(node: &ObservedNode) -> Option<NodeSpec> {
    let taints = node.taints.iter().map(|it| Taint {
        key: copy_to_bytes(&it.key),
        value: copy_to_bytes(&it.value),
        effect: copy_to_bytes(it.effect.unwrap_or_default()),
    });
    let spec = NodeSpec {
        unschedulable: node.cordoned,
        taints: taints.collect(),
        provider_id: copy_to_bytes(if node.is_of_kind { KIND_PROVIDER } else { "" }),
    };
    (node.shows_taints || spec != NodeSpec::default()).then_some(spec)
}

/// Whether this Node's taints are unknown, but would look complete once it is saved. When a saved file is loaded, the
/// taints of a Node with a uid and a spec count as complete. Only a Node from an older saved file can have both and still
/// have unknown taints.
pub(super) fn would_save_unknown_taints_as_known(node: &ObservedNode) -> bool {
    !node.shows_taints && node.meta.uid.is_some() && node_spec_to_save(node).is_some()
}

pub(super) fn pod_to_saved_item(pod: &ObservedPod) -> Item {
    let spec = PodSpec {
        containers: pod.containers.iter().map(to_wire_container).collect(),
        node_name: bytes_or_empty(pod.node.as_ref()),
    };
    let statuses = pod.statuses.iter().flatten();
    let status = PodStatus {
        phase: bytes_or_empty(pod.phase.as_ref()),
        container_statuses: statuses.map(to_wire_container_status).collect(),
        // The status of a container has the reason of an init container that holds it up.
        init_container_statuses: Vec::new(),
    };
    Item {
        api_version: "v1",
        kind: "Pod",
        metadata: to_wire_metadata(&pod.meta),
        body: Body::Pod { spec, status },
    }
}

fn to_wire_container(container: &ObservedContainer) -> Container {
    Container {
        name: copy_to_bytes(&container.name),
        image: bytes_or_empty(container.image.as_ref()),
        command: container
            .arguments_safe_to_keep()
            .into_iter()
            .map(Bytes::from)
            .collect(),
        args: Vec::new(),
    }
}

fn to_wire_container_status(status: &observed::ContainerStatus) -> ContainerStatus {
    let mut reason = bytes_or_empty(status.not_running.as_ref().and_then(|it| it.reason.as_ref()));
    ContainerStatus {
        name: copy_to_bytes(&status.name),
        state: ContainerState {
            waiting: status.waiting.then(|| Waiting {
                reason: std::mem::take(&mut reason),
            }),
            running: status.running.then_some(Presence {}),
            terminated: status.terminated.then_some(Terminated { reason }),
        },
        last_state: ContainerState {
            terminated: status.has_last_state.then(Terminated::default),
            ..ContainerState::default()
        },
        ready: status.not_running.as_ref().map(|_| false),
        restart_count: i32::try_from(status.restarts).unwrap_or(i32::MAX),
        image: bytes_or_empty(status.image.as_ref()),
        image_id: bytes_or_empty(status.image_id.as_ref()),
    }
}

pub(super) fn lease_to_saved_item(lease: &ObservedLease) -> Item {
    let spec = LeaseSpec {
        renew_time: lease.renewed.map(Into::into),
        ..LeaseSpec::default()
    };
    Item {
        api_version: "coordination.k8s.io/v1",
        kind: "Lease",
        metadata: to_wire_metadata(&lease.meta),
        body: Body::Lease { spec },
    }
}

pub(super) fn cluster_operator_to_saved_item(operator: &ObservedOperator) -> Item {
    let version = |(name, version): &(String, String)| OperandVersion {
        name: copy_to_bytes(name),
        version: copy_to_bytes(version),
    };
    let progressing = if operator.progressing { "True" } else { "False" };
    let progressing = OperatorCondition {
        r#type: copy_to_bytes("Progressing"),
        status: copy_to_bytes(progressing),
        ..OperatorCondition::default()
    };
    let troubles = operator.troubles.iter().map(|(state, trouble)| {
        let (kind, value) = state.condition_type_and_status();
        OperatorCondition {
            r#type: copy_to_bytes(kind),
            status: copy_to_bytes(value),
            reason: bytes_or_empty(trouble.reason.as_ref()),
            message: bytes_or_empty(trouble.message.as_ref()),
        }
    });
    let status = OperatorStatus {
        conditions: std::iter::once(progressing).chain(troubles).collect(),
        versions: operator.versions.iter().map(version).collect(),
    };
    Item {
        api_version: "config.openshift.io/v1",
        kind: "ClusterOperator",
        metadata: to_wire_metadata(&operator.meta),
        body: Body::Operator { status },
    }
}
