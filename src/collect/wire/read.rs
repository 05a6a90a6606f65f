//! Turns objects in either encoding into [`observed`](crate::inventory::observed) values. A member is decoded only when
//! it is needed, and objects that are not needed are not decoded further.

use std::borrow::Cow;

use bytes::Bytes;
use jiff::Timestamp;
use prost::Message;
use serde::de::DeserializeOwned;

use super::objects::{
    Condition, Container, ContainerImage, ContainerState, ContainerStatus, ControlNodeStatus, LeaseSpec,
    NodeSpec, NodeStatus, ObjectMeta, OperatorStatus, OwnerReference, PodPhase, PodSpec, PodStatus,
};
use super::values::{Entry, Time};
use crate::inventory::command::mentions_component;
use crate::inventory::component::{Component, is_component_namespace};
use crate::inventory::component_pod::{
    may_be_component_pod, proxy_or_cloud_manager_run_by, runs_other_program_in_component_image,
};
use crate::inventory::extras::Controller;
use crate::inventory::health::{NotRunningStatus, OperatorConditionText, OperatorState};
use crate::inventory::image::{ImageReference, may_contain_component_image_name, names_component};
use crate::inventory::k0s::{K0sObject, LEASE_NAMESPACE, LEASE_PREFIX};
use crate::inventory::labels::{HOSTNAME, WantedMetadataKeys};
use crate::inventory::observed::{
    self, Meta, ObservedContainer, ObservedLease, ObservedNode, ObservedOperator, ObservedPod, Owner,
};
use crate::inventory::os_image::{OsImage, OsOrKernelVersion};
use crate::inventory::platform::os_image_prefix_identifying_platform;
use crate::inventory::read_gap::{Malformed, UnreadableObject, trimmed_excerpt_if_not_empty};
use crate::inventory::risk_pods;
use crate::inventory::taint::Taint;
use crate::inventory::unlisted;
use crate::platforms::local::{KIND_PROVIDER, laptop_image_marker};

/// The `metadata`, `spec` or `status` of an object, still encoded as JSON or protobuf.
pub(crate) trait Encoded: Clone + AsRef<[u8]> {
    fn decode<M: Message + Default + DeserializeOwned>(self) -> Result<M, String>;

    fn is_empty(&self) -> bool;
}

/// The `metadata`, `spec` and `status` of an object, still encoded as JSON or protobuf. An absent one decodes as empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct EncodedObject<E> {
    pub(super) metadata: Option<E>,
    pub(super) spec: Option<E>,
    pub(super) status: Option<E>,
}

/// The error for an object that cannot be decoded at all.
pub(crate) fn undecodable_object_error(error: &dyn std::fmt::Display) -> Box<UnreadableObject> {
    let detail = trimmed_excerpt_if_not_empty(&error.to_string());
    Box::new(UnreadableObject {
        namespace: None,
        name: None,
        malformed: Malformed::Encoding { detail },
        at: None,
    })
}

/// A Node, and the last time at which its kubelet reported.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct NodeWithHeartbeat {
    pub node: ObservedNode,
    /// The newest `lastHeartbeatTime` among the Node's conditions.
    pub heartbeat: Option<Timestamp>,
}

/// The result of decoding a Pod: the Pod if it is relevant to the checks, or else how it was ignored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DecodedPod {
    /// The Pod is ignored, and is outside the namespaces that components run in.
    Elsewhere,
    /// The Pod is ignored as irrelevant, although Kubernetes components run in its namespace. For a running pod of a
    /// DaemonSet, `shown_node` is the name of its node.
    PassedOver { meta: Meta, shown_node: Option<String> },
    /// The Pod is kept: it may be a component's pod, or a risk needs it.
    Kept(ObservedPod),
}

impl DecodedPod {
    pub fn kept(self) -> Option<ObservedPod> {
        match self {
            Self::Kept(pod) => Some(pod),
            Self::Elsewhere | Self::PassedOver { .. } => None,
        }
    }
}

/// A Lease: whether it belongs to an apiserver, and when it was renewed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DecodedLease {
    /// The Lease, if it is the identity of an apiserver in `kube-system`.
    pub identity: Option<ObservedLease>,
    pub renewed: Option<Timestamp>,
}

/// The label of the Leases that running apiservers renew.
const IDENTITY_LABEL: &str = "apiserver.kubernetes.io/identity";
const IDENTITY_VALUE: &str = "kube-apiserver";

/// The longest name of an object that is accepted, in bytes. Kubernetes allows 253 characters. A report repeats a name
/// many times, so a much longer one would fill the memory.
const LONGEST_NAME: usize = 1024;

/// An object whose metadata is decoded, so that errors can name it.
pub(super) struct ObjectWithDecodedMetadata<E> {
    metadata: ObjectMeta,
    spec: Option<E>,
    status: Option<E>,
}

impl<E: Encoded> EncodedObject<E> {
    /// Reads a Node.
    pub(crate) fn decode_node(
        self,
        wanted_keys: &WantedMetadataKeys,
    ) -> Result<NodeWithHeartbeat, Box<UnreadableObject>> {
        let mut object = self.decode_metadata()?;
        let meta = object.to_observed_meta(wanted_keys)?;
        let shows_taints = meta.uid.is_some() && object.spec.is_some();
        let NodeSpec {
            unschedulable,
            taints,
            provider_id,
        } = object.take_and_decode_spec()?;
        let NodeStatus {
            conditions,
            addresses,
            node_info: info,
            images,
        } = object.take_and_decode_status()?;
        let os_image = lossy_str(&info.os_image);
        let mut node = ObservedNode {
            meta,
            cordoned: unschedulable,
            shows_taints,
            taints: taints
                .iter()
                .filter_map(|it| {
                    Taint::new_if_relevant(
                        non_empty_string(&it.key)?,
                        non_empty_string(&it.value).unwrap_or_default(),
                        &it.effect,
                    )
                })
                .collect(),
            ready: find_condition(&conditions, "Ready").and_then(|ready| non_empty_string(&ready.status)),
            lacks_etcd_vote: find_condition(&conditions, observed::ETCD_IS_VOTER)
                .is_some_and(|it| it.status == "False"),
            kubelet_version: non_empty_string(&info.kubelet_version),
            runtime_version: non_empty_string(&info.container_runtime_version),
            os: non_empty_string(&info.operating_system),
            os_image: os_image_prefix_identifying_platform(&os_image).map(str::to_owned),
            system: OsImage::parse(&os_image),
            laptop_image: laptop_image_marker(&os_image),
            kernel: OsOrKernelVersion::parse(&lossy_str(&info.kernel_version)),
            is_of_kind: provider_id.starts_with(KIND_PROVIDER.as_bytes()),
            hostname: addresses
                .iter()
                .find(|address| address.r#type == "Hostname")
                .and_then(|address| non_empty_string(&address.address)),
            images: images
                .into_iter()
                .filter_map(references_if_component_image)
                .collect(),
        };
        node.shrink_to_fit();
        let heartbeats = conditions.iter().filter_map(|it| it.last_heartbeat_time);
        Ok(NodeWithHeartbeat {
            node,
            heartbeat: heartbeats.filter_map(Time::timestamp).max(),
        })
    }

    /// Decodes a Pod as far as needed to keep or ignore it. `hosted_control_plane_namespace` is the value of `-n`.
    pub(crate) fn decode_pod(
        self,
        wanted_keys: &WantedMetadataKeys,
        hosted_control_plane_namespace: Option<&str>,
    ) -> Result<DecodedPod, Box<UnreadableObject>> {
        let mut object = self.clone().decode_metadata()?;
        let is_outside = !is_component_namespace(
            Some(&lossy_str(&object.metadata.namespace)),
            hosted_control_plane_namespace,
        );
        if is_outside
            && object
                .controlling_or_first_owner()
                .is_none_or(|it| it.kind != "DaemonSet")
        {
            return Ok(DecodedPod::Elsewhere);
        }
        let (meta, spec) = match (
            object.to_observed_meta(wanted_keys),
            object.take_and_decode_spec(),
        ) {
            (Err(_), _) | (_, Err(_)) if is_outside && !self.mentions_kube_proxy_or_cloud_manager() => {
                return Ok(DecodedPod::Elsewhere);
            }
            (meta, spec) => (meta?, spec?),
        };
        let PodSpec {
            containers,
            node_name,
        } = spec;
        let images = containers
            .iter()
            .filter_map(|container| std::str::from_utf8(&container.image).ok());
        let namespace = meta.namespace.as_deref();
        let is_component = may_be_component_pod(
            namespace,
            &meta.name,
            &meta.labels,
            images.clone(),
            hosted_control_plane_namespace,
        );
        if !is_component {
            // Without containers it is unknown what the Pod runs: its object was cut or trimmed.
            if containers.is_empty() && (!is_outside || self.mentions_kube_proxy_or_cloud_manager()) {
                return Err(object.unreadable_object_error(Malformed::NoContainers));
            }
            if is_outside {
                return Ok(DecodedPod::Elsewhere);
            }
            if !risk_pods::has_label_for_risks(&meta, hosted_control_plane_namespace)
                && !images.map(ImageReference::parse).any(|it| it.is_autoscaler())
            {
                let mut phase = || {
                    object
                        .take_and_decode_status::<PodPhase>()
                        .ok()
                        .and_then(|it| non_empty_string(&it.phase))
                };
                let shown_node = (unlisted::is_of_kube_system_daemon_set(&meta)
                    && unlisted::is_pod_running(&meta, phase().as_deref()))
                .then(|| non_empty_string(&node_name))
                .flatten();
                return Ok(DecodedPod::PassedOver { meta, shown_node });
            }
        }
        let mut containers: Vec<_> = containers.iter().map(to_observed_container).collect();
        if is_outside {
            // A saved file has no commands, so it must not have these containers.
            containers.retain(|it| !runs_other_program_in_component_image(it));
            if !containers
                .iter()
                .any(|it| proxy_or_cloud_manager_run_by(it).is_some())
            {
                return Ok(DecodedPod::Elsewhere);
            }
        }
        let status: PodStatus = match object.take_and_decode_status() {
            Err(_) if !is_component => {
                return Ok(DecodedPod::PassedOver {
                    meta,
                    shown_node: None,
                });
            }
            status => status?,
        };
        let mut statuses: Vec<_> = status
            .container_statuses
            .iter()
            .map(to_observed_container_status)
            .collect();
        for waiting in statuses.iter_mut().filter_map(|it| it.not_running.as_mut()) {
            for init in &status.init_container_statuses {
                waiting.blame_init_container(&to_observed_container_status(init));
            }
        }
        let mut pod = ObservedPod {
            is_template: false,
            meta,
            node: non_empty_string(&node_name),
            // Manifests are often stored with `status: {}`, which counts as no status.
            has_status: status != PodStatus::default(),
            phase: non_empty_string(&status.phase),
            containers,
            statuses: (!statuses.is_empty()).then_some(statuses),
        };
        pod.shrink_to_fit();
        Ok(DecodedPod::Kept(pod))
    }

    /// Reads a Lease.
    pub(crate) fn decode_lease(self) -> Result<DecodedLease, Box<UnreadableObject>> {
        let mut object = self.decode_metadata()?;
        let meta = object.to_observed_meta(&WantedMetadataKeys::new([IDENTITY_LABEL.to_owned()]))?;
        let LeaseSpec { renew_time, .. } = object.take_and_decode_spec()?;
        let renewed = renew_time.and_then(Time::timestamp);
        let is_identity = meta.label(IDENTITY_LABEL) == Some(IDENTITY_VALUE)
            && meta
                .namespace
                .as_deref()
                .is_none_or(|namespace| namespace == "kube-system");
        let identity = is_identity.then_some(ObservedLease { meta, renewed });
        Ok(DecodedLease { identity, renewed })
    }

    /// Reads a Lease, if it is that of a controller of k0s.
    pub(crate) fn decode_k0s_controller_lease(self) -> Option<K0sObject> {
        let mut object = self.decode_metadata().ok()?;
        let name = object.metadata.name.strip_prefix(LEASE_PREFIX.as_bytes())?;
        let hostname = String::from_utf8_lossy(name).into_owned();
        let spec: LeaseSpec = object.take_and_decode_spec().ok()?;
        let renewed = spec.renew_time.filter(|_| !spec.holder_identity.is_empty());
        (object.metadata.namespace == LEASE_NAMESPACE).then(|| K0sObject::Lease {
            hostname,
            renewed: renewed.and_then(Time::timestamp),
        })
    }

    /// Decodes a k0s `ControlNode`; `None` if it is invalid. The controller's Lease then still shows that it exists,
    /// with an unknown version.
    pub(crate) fn decode_k0s_control_node(self) -> Option<K0sObject> {
        let mut object = self.decode_metadata().ok()?;
        let meta = object.to_observed_meta(&WantedMetadataKeys::default()).ok()?;
        let status: ControlNodeStatus = object.take_and_decode_status().ok()?;
        Some(K0sObject::ControlNode(Controller {
            hostname: meta.label(HOSTNAME).unwrap_or(&meta.name).to_owned(),
            name: meta.name,
            version: non_empty_string(&status.k0s_version)
                .as_deref()
                .and_then(trimmed_excerpt_if_not_empty),
            is_live: None,
        }))
    }

    /// Reads a `ClusterOperator`.
    pub(crate) fn decode_cluster_operator(self) -> Result<ObservedOperator, Box<UnreadableObject>> {
        let mut object = self.decode_metadata()?;
        let meta = object.to_observed_meta(&WantedMetadataKeys::default())?;
        let OperatorStatus { conditions, versions } = object.take_and_decode_status()?;
        let trouble = |state: OperatorState| {
            let own = conditions
                .iter()
                .find(|it| it.r#type == state.condition_type_and_status().0)?;
            state.matches_condition_status(&own.status).then(|| {
                (
                    state,
                    OperatorConditionText::new(&lossy_string(&own.reason), &lossy_string(&own.message)),
                )
            })
        };
        let progressing = conditions.iter().find(|it| it.r#type == "Progressing");
        Ok(ObservedOperator {
            meta,
            troubles: OperatorState::ALL.into_iter().filter_map(trouble).collect(),
            progressing: progressing.is_some_and(|it| it.status == "True"),
            versions: versions
                .iter()
                .filter_map(|entry| Some((non_empty_string(&entry.name)?, non_empty_string(&entry.version)?)))
                .collect(),
        })
    }

    /// The object's name if it is a manifest for `kubectl apply`: it has no status, node or creation time, so it was
    /// not read from a cluster. A uid proves nothing, because RKE2 writes one into its static pod manifests, and a
    /// resource version may have been copied.
    pub(crate) fn name_if_unapplied_manifest(self) -> Option<String> {
        if self.status.is_some_and(|status| !status.is_empty()) {
            return None;
        }
        let metadata: ObjectMeta = self.metadata?.decode().ok()?;
        let spec: PodSpec = self.spec.map_or(Ok(PodSpec::default()), E::decode).ok()?;
        (metadata.creation_timestamp.is_none() && spec.node_name.is_empty())
            .then(|| non_empty_string(&metadata.name))
            .flatten()
    }

    pub(crate) fn name_and_uid(self) -> Option<(String, String)> {
        let metadata: ObjectMeta = self.metadata?.decode().ok()?;
        non_empty_string(&metadata.name).zip(non_empty_string(&metadata.uid))
    }

    /// The object's name and resource version. The bookmark of a watch has an empty name.
    pub(crate) fn name_and_resource_version(self) -> Option<(String, String)> {
        let metadata: ObjectMeta = self.metadata?.decode().ok()?;
        Some((
            lossy_string(&metadata.name),
            non_empty_string(&metadata.resource_version)?,
        ))
    }

    /// Whether kube-proxy or a cloud-controller-manager is named anywhere in the object. Outside the namespaces of
    /// Kubernetes components, only such an object is reported as missing data if it cannot be decoded.
    pub(super) fn mentions_kube_proxy_or_cloud_manager(&self) -> bool {
        let mut members = [&self.metadata, &self.spec, &self.status].into_iter().flatten();
        members.any(|member| {
            Component::ADD_ONS
                .into_iter()
                .any(|it| mentions_component(member.as_ref(), it))
        })
    }

    pub(super) fn decode_metadata(self) -> Result<ObjectWithDecodedMetadata<E>, Box<UnreadableObject>> {
        let mut object = ObjectWithDecodedMetadata {
            metadata: ObjectMeta::default(),
            spec: self.spec,
            status: self.status,
        };
        object.metadata = object.decode_field("metadata", self.metadata)?;
        if object.metadata.name.len() > LONGEST_NAME {
            return Err(undecodable_object_error(&"its name is longer than 1,024 bytes"));
        }
        Ok(object)
    }
}

impl<E: Encoded> ObjectWithDecodedMetadata<E> {
    fn unreadable_object_error(&self, malformed: Malformed) -> Box<UnreadableObject> {
        Box::new(UnreadableObject {
            namespace: non_empty_string(&self.metadata.namespace),
            name: non_empty_string(&self.metadata.name),
            malformed,
            at: None,
        })
    }

    pub(super) fn decode_field<M>(
        &self,
        field_name: &'static str,
        encoded: Option<E>,
    ) -> Result<M, Box<UnreadableObject>>
    where
        M: Message + Default + DeserializeOwned,
    {
        encoded
            .map_or_else(|| Ok(M::default()), E::decode)
            .map_err(|detail| {
                self.unreadable_object_error(Malformed::Field {
                    member: field_name.to_owned(),
                    detail: trimmed_excerpt_if_not_empty(&detail),
                })
            })
    }

    pub(super) fn take_and_decode_spec<M: Message + Default + DeserializeOwned>(
        &mut self,
    ) -> Result<M, Box<UnreadableObject>> {
        let spec = self.spec.take();
        self.decode_field("spec", spec)
    }

    pub(super) fn take_and_decode_status<M: Message + Default + DeserializeOwned>(
        &mut self,
    ) -> Result<M, Box<UnreadableObject>> {
        let status = self.status.take();
        self.decode_field("status", status)
    }

    /// The object's owner reference that has `controller: true`, or else its first owner reference.
    fn controlling_or_first_owner(&self) -> Option<&OwnerReference> {
        let owners = &self.metadata.owner_references;
        owners.iter().find(|owner| owner.controller).or(owners.first())
    }

    pub(super) fn to_observed_meta(
        &self,
        wanted_keys: &WantedMetadataKeys,
    ) -> Result<Meta, Box<UnreadableObject>> {
        let (metadata, owner) = (&self.metadata, self.controlling_or_first_owner());
        Ok(Meta {
            name: non_empty_string(&metadata.name)
                .ok_or_else(|| self.unreadable_object_error(Malformed::Nameless))?,
            namespace: non_empty_string(&metadata.namespace),
            uid: non_empty_string(&metadata.uid),
            resource_version: non_empty_string(&metadata.resource_version),
            labels: sorted_wanted_entries(&metadata.labels, |key, value| {
                wanted_keys.label_with_value(key, value)
            }),
            annotations: sorted_wanted_entries(&metadata.annotations, |key, _| wanted_keys.annotation(key)),
            deleting: metadata.deletion_timestamp.is_some(),
            owner: owner.map(|owner| Owner::new(lossy_str(&owner.kind), lossy_str(&owner.name))),
        })
    }
}

/// The string, or `None` if it is empty.
pub(super) fn non_empty_string(bytes: &Bytes) -> Option<String> {
    (!bytes.is_empty()).then(|| lossy_string(bytes))
}

pub(super) fn lossy_string(bytes: &Bytes) -> String {
    lossy_str(bytes).into_owned()
}

fn lossy_str(bytes: &Bytes) -> Cow<'_, str> {
    // The strict check is several times faster.
    std::str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::Borrowed)
}

fn find_condition<'a>(conditions: &'a [Condition], condition_type: &str) -> Option<&'a Condition> {
    conditions
        .iter()
        .find(|condition| condition.r#type == condition_type)
}

/// The labels or annotations that are wanted, sorted by key. If a key appears twice, the last value counts, as in
/// all JSON.
fn sorted_wanted_entries(
    entries: &[Entry],
    is_wanted: impl Fn(&str, &[u8]) -> bool,
) -> Vec<(String, String)> {
    let entry = |entry: &Entry| {
        let key = std::str::from_utf8(&entry.key)
            .ok()
            .filter(|key| is_wanted(key, &entry.value))?;
        Some((key.to_owned(), lossy_string(&entry.value)))
    };
    let mut kept: Vec<_> = entries.iter().rev().filter_map(entry).collect();
    kept.sort_by(|(one, _), (other, _)| one.cmp(other));
    kept.dedup_by(|(one, _), (other, _)| one == other);
    kept
}

pub(super) fn to_observed_container(container: &Container) -> ObservedContainer {
    ObservedContainer {
        name: lossy_string(&container.name),
        image: non_empty_string(&container.image),
        arguments: container
            .command
            .iter()
            .chain(&container.args)
            .map(lossy_string)
            .collect(),
    }
}

fn to_observed_container_status(status: &ContainerStatus) -> observed::ContainerStatus {
    let waiting = status.state.waiting.iter().map(|it| &it.reason);
    let reason =
        (waiting.chain(status.state.terminated.iter().map(|it| &it.reason))).find_map(non_empty_string);
    observed::ContainerStatus {
        // A state alone shows nothing: files of the form v2 have `waiting: {}`, and claim nothing about what runs.
        not_running: (status.ready == Some(false) || reason.is_some())
            .then(|| NotRunningStatus::new(&reason.unwrap_or_default())),
        name: lossy_string(&status.name),
        image: non_empty_string(&status.image),
        image_id: non_empty_string(&status.image_id),
        restarts: u32::try_from(status.restart_count).unwrap_or(0),
        waiting: status.state.waiting.is_some(),
        running: status.state.running.is_some(),
        terminated: status.state.terminated.is_some(),
        has_last_state: status.last_state != ContainerState::default(),
    }
}

/// All names of an entry in a Node's `status.images`, if it is the image of a Kubernetes component and has both a
/// digest and a tag. They map that digest to a version.
fn references_if_component_image(encoded_image: Bytes) -> Option<Vec<String>> {
    let image = may_contain_component_image_name(&encoded_image)
        .then(|| ContainerImage::decode(encoded_image).ok())??;
    let is_digest = |name: &Bytes| name.contains(&b'@');
    let names = || image.names.iter();
    let is_kept = names().any(names_component) && names().any(is_digest) && !names().all(is_digest);
    is_kept.then(|| names().filter_map(non_empty_string).collect())
}
