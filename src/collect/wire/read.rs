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
    add_on_of, is_etcd, may_be_component, runs_other_program_from_add_on_image,
};
use crate::inventory::extras::Controller;
use crate::inventory::health::{NotRunning, OperatorState, Trouble};
use crate::inventory::image::{Reference, may_name_component, names_component};
use crate::inventory::k0s::{K0sObject, LEASE_NAMESPACE, LEASE_PREFIX};
use crate::inventory::labels::{HOSTNAME, Wanted};
use crate::inventory::observed::{
    self, Meta, ObservedContainer, ObservedLease, ObservedNode, ObservedOperator, ObservedPod, Owner,
};
use crate::inventory::os_image::{OsImage, Release};
use crate::inventory::platform::platform_prefix_of;
use crate::inventory::read_gap::{Malformed, UnreadableObject, trimmed_excerpt_if_not_empty};
use crate::inventory::taint::Taint;
use crate::inventory::unlisted;
use crate::platforms::local::{KIND_PROVIDER, laptop_image_marker};

/// A member of an object that is not decoded yet.
pub(crate) trait Encoded: Clone + AsRef<[u8]> {
    fn decode<M: Message + Default + DeserializeOwned>(self) -> Result<M, String>;

    fn is_empty(&self) -> bool;
}

/// The members of an object that are read, not decoded yet. An absent member is empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Members<E> {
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
pub(crate) struct SeenNode {
    pub node: ObservedNode,
    /// The newest `lastHeartbeatTime` of its conditions.
    pub heartbeat: Option<Timestamp>,
}

/// The result of reading a Pod: kept, or ignored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SeenPod {
    /// The Pod is ignored, and is outside the namespaces that components run in.
    Elsewhere,
    /// The Pod is ignored, although components run in its namespace. For the running pod of a `DaemonSet`, `shown_node`
    /// is the name of its node.
    PassedOver { meta: Meta, shown_node: Option<String> },
    /// The Pod is kept: it may be a component's pod, or it runs cluster-autoscaler or etcd.
    Kept(ObservedPod),
}

impl SeenPod {
    pub fn kept(self) -> Option<ObservedPod> {
        match self {
            Self::Kept(pod) => Some(pod),
            Self::Elsewhere | Self::PassedOver { .. } => None,
        }
    }
}

/// A Lease: whether it belongs to an apiserver, and when it was renewed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SeenLease {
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
pub(super) struct NamedObject<E> {
    metadata: ObjectMeta,
    spec: Option<E>,
    status: Option<E>,
}

impl<E: Encoded> Members<E> {
    /// Reads a Node.
    pub(crate) fn node(self, wanted: &Wanted) -> Result<SeenNode, Box<UnreadableObject>> {
        let mut object = self.decode_metadata()?;
        let meta = object.meta(wanted)?;
        let shows_taints = meta.uid.is_some() && object.spec.is_some();
        let NodeSpec {
            unschedulable,
            taints,
            provider_id,
        } = object.spec()?;
        let NodeStatus {
            conditions,
            addresses,
            node_info: info,
            images,
        } = object.status()?;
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
            kubelet_version: non_empty_string(&info.kubelet_version),
            runtime_version: non_empty_string(&info.container_runtime_version),
            os: non_empty_string(&info.operating_system),
            os_image: platform_prefix_of(&os_image).map(str::to_owned),
            system: OsImage::parse(&os_image),
            laptop_image: laptop_image_marker(&os_image),
            kernel: Release::parse(&lossy_str(&info.kernel_version)),
            is_of_kind: provider_id.starts_with(KIND_PROVIDER.as_bytes()),
            hostname: addresses
                .iter()
                .find(|address| address.r#type == "Hostname")
                .and_then(|address| non_empty_string(&address.address)),
            images: images.into_iter().filter_map(component_image_names).collect(),
        };
        node.shrink_to_fit();
        let heartbeats = conditions.iter().filter_map(|it| it.last_heartbeat_time);
        Ok(SeenNode {
            node,
            heartbeat: heartbeats.filter_map(Time::timestamp).max(),
        })
    }

    /// Reads a Pod, if it may belong to a component; `hosted_namespace` is the namespace of `-n`.
    pub(crate) fn pod(
        self,
        wanted: &Wanted,
        hosted_namespace: Option<&str>,
    ) -> Result<SeenPod, Box<UnreadableObject>> {
        let mut object = self.clone().decode_metadata()?;
        let is_outside =
            !is_component_namespace(Some(&lossy_str(&object.metadata.namespace)), hosted_namespace);
        if is_outside && object.owner().is_none_or(|it| it.kind != "DaemonSet") {
            return Ok(SeenPod::Elsewhere);
        }
        let (meta, spec) = match (object.meta(wanted), object.spec()) {
            (Err(_), _) | (_, Err(_)) if is_outside && !self.mentions_add_on() => {
                return Ok(SeenPod::Elsewhere);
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
        let is_component = may_be_component(
            namespace,
            &meta.name,
            &meta.labels,
            images.clone(),
            hosted_namespace,
        );
        if !is_component {
            // Without containers it is unknown what the Pod runs: its object was cut or trimmed.
            if containers.is_empty() && (!is_outside || self.mentions_add_on()) {
                return Err(object.error(Malformed::NoContainers));
            }
            if is_outside {
                return Ok(SeenPod::Elsewhere);
            }
            if !is_etcd(&meta, hosted_namespace) && !images.map(Reference::parse).any(|it| it.is_autoscaler())
            {
                let mut phase = || {
                    object
                        .status::<PodPhase>()
                        .ok()
                        .and_then(|it| non_empty_string(&it.phase))
                };
                let shown_node = (unlisted::is_of_daemon_set(&meta)
                    && unlisted::is_pod_running(&meta, phase().as_deref()))
                .then(|| non_empty_string(&node_name))
                .flatten();
                return Ok(SeenPod::PassedOver { meta, shown_node });
            }
        }
        let mut containers: Vec<_> = containers.iter().map(to_observed_container).collect();
        if is_outside {
            // A saved file has no commands, so it must not have these containers.
            containers.retain(|it| !runs_other_program_from_add_on_image(it));
            if !containers.iter().any(|it| add_on_of(it).is_some()) {
                return Ok(SeenPod::Elsewhere);
            }
        }
        let status: PodStatus = match object.status() {
            Err(_) if !is_component => {
                return Ok(SeenPod::PassedOver {
                    meta,
                    shown_node: None,
                });
            }
            status => status?,
        };
        let statuses: Vec<_> = status
            .container_statuses
            .iter()
            .map(to_observed_container_status)
            .collect();
        let mut pod = ObservedPod {
            meta,
            node: non_empty_string(&node_name),
            // Manifests are often stored with `status: {}`, which counts as no status.
            has_status: status != PodStatus::default(),
            phase: non_empty_string(&status.phase),
            containers,
            statuses: (!statuses.is_empty()).then_some(statuses),
        };
        pod.shrink_to_fit();
        Ok(SeenPod::Kept(pod))
    }

    /// Reads a Lease.
    pub(crate) fn lease(self) -> Result<SeenLease, Box<UnreadableObject>> {
        let mut object = self.decode_metadata()?;
        let meta = object.meta(&Wanted::new([IDENTITY_LABEL.to_owned()]))?;
        let LeaseSpec { renew_time, .. } = object.spec()?;
        let renewed = renew_time.and_then(Time::timestamp);
        let is_identity = meta.label(IDENTITY_LABEL) == Some(IDENTITY_VALUE)
            && meta
                .namespace
                .as_deref()
                .is_none_or(|namespace| namespace == "kube-system");
        let identity = is_identity.then_some(ObservedLease { meta, renewed });
        Ok(SeenLease { identity, renewed })
    }

    /// Reads a Lease, if it is that of a controller of k0s.
    pub(crate) fn controller_lease(self) -> Option<K0sObject> {
        let mut object = self.decode_metadata().ok()?;
        let name = object.metadata.name.strip_prefix(LEASE_PREFIX.as_bytes())?;
        let hostname = String::from_utf8_lossy(name).into_owned();
        let spec: LeaseSpec = object.spec().ok()?;
        let renewed = spec.renew_time.filter(|_| !spec.holder_identity.is_empty());
        (object.metadata.namespace == LEASE_NAMESPACE).then(|| K0sObject::Lease {
            hostname,
            renewed: renewed.and_then(Time::timestamp),
        })
    }

    /// Reads a `ControlNode`. If it cannot be read, its Lease still shows a controller of unknown version.
    pub(crate) fn control_node(self) -> Option<K0sObject> {
        let mut object = self.decode_metadata().ok()?;
        let meta = object.meta(&Wanted::default()).ok()?;
        let status: ControlNodeStatus = object.status().ok()?;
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
    pub(crate) fn operator(self) -> Result<ObservedOperator, Box<UnreadableObject>> {
        let mut object = self.decode_metadata()?;
        let meta = object.meta(&Wanted::default())?;
        let OperatorStatus { conditions, versions } = object.status()?;
        let trouble = |state: OperatorState| {
            let own = conditions.iter().find(|it| it.r#type == state.condition().0)?;
            state.is_shown_by(&own.status).then(|| {
                (
                    state,
                    Trouble::new(&lossy_string(&own.reason), &lossy_string(&own.message)),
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

    /// The object's name if it is a manifest, and otherwise `None`. An object without status, node and creation time was
    /// not read from a cluster. A uid shows nothing, because RKE2 writes one into its static pod manifests, nor does a
    /// resource version that was copied.
    pub(crate) fn name_if_manifest(self) -> Option<String> {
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
    pub(crate) fn name_and_version(self) -> Option<(String, String)> {
        let metadata: ObjectMeta = self.metadata?.decode().ok()?;
        Some((
            lossy_string(&metadata.name),
            non_empty_string(&metadata.resource_version)?,
        ))
    }

    /// Whether kube-proxy or a cloud-controller-manager is named anywhere in the object. Outside the component
    /// namespaces, an object that cannot be read is a gap only then.
    pub(super) fn mentions_add_on(&self) -> bool {
        let mut members = [&self.metadata, &self.spec, &self.status].into_iter().flatten();
        members.any(|member| {
            Component::ADD_ONS
                .into_iter()
                .any(|it| mentions_component(member.as_ref(), it))
        })
    }

    pub(super) fn decode_metadata(self) -> Result<NamedObject<E>, Box<UnreadableObject>> {
        let mut object = NamedObject {
            metadata: ObjectMeta::default(),
            spec: self.spec,
            status: self.status,
        };
        object.metadata = object.decode("metadata", self.metadata)?;
        if object.metadata.name.len() > LONGEST_NAME {
            return Err(undecodable_object_error(&"its name is longer than 1,024 bytes"));
        }
        Ok(object)
    }
}

impl<E: Encoded> NamedObject<E> {
    fn error(&self, malformed: Malformed) -> Box<UnreadableObject> {
        Box::new(UnreadableObject {
            namespace: non_empty_string(&self.metadata.namespace),
            name: non_empty_string(&self.metadata.name),
            malformed,
            at: None,
        })
    }

    pub(super) fn decode<M>(
        &self,
        member: &'static str,
        encoded: Option<E>,
    ) -> Result<M, Box<UnreadableObject>>
    where
        M: Message + Default + DeserializeOwned,
    {
        encoded
            .map_or_else(|| Ok(M::default()), E::decode)
            .map_err(|detail| {
                self.error(Malformed::Field {
                    member: member.to_owned(),
                    detail: trimmed_excerpt_if_not_empty(&detail),
                })
            })
    }

    pub(super) fn spec<M: Message + Default + DeserializeOwned>(
        &mut self,
    ) -> Result<M, Box<UnreadableObject>> {
        let spec = self.spec.take();
        self.decode("spec", spec)
    }

    pub(super) fn status<M: Message + Default + DeserializeOwned>(
        &mut self,
    ) -> Result<M, Box<UnreadableObject>> {
        let status = self.status.take();
        self.decode("status", status)
    }

    /// The controlling owner, or the first.
    fn owner(&self) -> Option<&OwnerReference> {
        let owners = &self.metadata.owner_references;
        owners.iter().find(|owner| owner.controller).or(owners.first())
    }

    pub(super) fn meta(&self, wanted: &Wanted) -> Result<Meta, Box<UnreadableObject>> {
        let (metadata, owner) = (&self.metadata, self.owner());
        Ok(Meta {
            name: non_empty_string(&metadata.name).ok_or_else(|| self.error(Malformed::Nameless))?,
            namespace: non_empty_string(&metadata.namespace),
            uid: non_empty_string(&metadata.uid),
            resource_version: non_empty_string(&metadata.resource_version),
            labels: wanted_entries(&metadata.labels, |key| wanted.label(key)),
            annotations: wanted_entries(&metadata.annotations, |key| wanted.annotation(key)),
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

fn find_condition<'a>(conditions: &'a [Condition], wanted: &str) -> Option<&'a Condition> {
    conditions.iter().find(|condition| condition.r#type == wanted)
}

/// The wanted entries, sorted. If a key appears twice, the last value counts, as in all JSON.
fn wanted_entries(entries: &[Entry], wanted: impl Fn(&str) -> bool) -> Vec<(String, String)> {
    let entry = |entry: &Entry| {
        let key = std::str::from_utf8(&entry.key).ok().filter(|key| wanted(key))?;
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
            .then(|| NotRunning::new(&reason.unwrap_or_default())),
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

/// The names of an image, if they connect a digest with a tag of a component's image.
fn component_image_names(encoded: Bytes) -> Option<Vec<String>> {
    let image = may_name_component(&encoded).then(|| ContainerImage::decode(encoded).ok())??;
    let is_digest = |name: &Bytes| name.contains(&b'@');
    let names = || image.names.iter();
    let is_kept = names().any(names_component) && names().any(is_digest) && !names().all(is_digest);
    is_kept.then(|| names().filter_map(non_empty_string).collect())
}
