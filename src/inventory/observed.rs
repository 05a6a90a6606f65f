//! What a collector read, as plain values: the few fields of Nodes, Pods, Leases, ClusterOperators and `/version` that
//! the product uses. Live lists in either encoding, dumps and the demo all produce these values, and [`super::read`]
//! takes them.

use std::collections::BTreeMap;

use compact_str::CompactString;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::component::COMPONENT_NAMESPACE;
use super::extras::Extras;
use super::health::{NotRunningStatus, OperatorConditionText, OperatorState};
use super::labels::HOSTNAME;
use super::os_image::{OsImage, OsOrKernelVersion};
use super::read_gap::{FilePlace, ReadFault, ReadGap, Resource, Sample, UnreadableObject};
use super::taint::Taint;
use crate::platforms::apiserver_argument_kept_by_redaction;

/// The text, or `None` if it is empty.
pub(crate) fn non_empty(text: Option<&str>) -> Option<&str> {
    text.filter(|text| !text.is_empty())
}

/// The raw objects and answers that were read from one cluster or dump, before they are turned into an inventory.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Observed {
    /// Where the objects come from. This decides what a missing object means.
    pub origin: Origin,
    /// The namespace of `-n`, if it is another one than kube-system: a hosted control plane.
    pub hosted: Option<String>,
    /// The answers of `/version`, one for each connection; in a dump, its `kubectl version`.
    pub versions: Vec<VersionAnswer>,
    /// How many additional connections asked for `/version`, and how many answers they got.
    pub connections: Option<Connections>,
    /// The value of `--server-version`, which replaces `versions`.
    pub told_version: Option<String>,
    pub nodes: Listing<ObservedNode>,
    pub pods: Listing<ObservedPod>,
    /// The apiservers' identity Leases.
    pub leases: Listing<ObservedLease>,
    /// OpenShift's ClusterOperators. [`Listing::NotAsked`] on every other cluster; an empty complete list if the API
    /// does not exist (MicroShift).
    pub operators: Listing<ObservedOperator>,
    /// The version of the local kubectl as text, if it answered.
    pub kubectl: Option<String>,
    /// Failed reads that belong to none of these lists: a refused `/version`, the DaemonSets of other namespaces, or
    /// a file that may have been cut.
    pub gaps: Vec<ReadGap>,
    /// The components that an earlier read of the same run has found in DaemonSets outside kube-system. It is not saved.
    pub outside_earlier: std::collections::BTreeSet<super::component::Component>,
    pub extras: Extras,
}

impl Observed {
    /// All failed or incomplete reads. If a hosted control plane is checked, those of the hosting cluster's Nodes, Leases
    /// and ClusterOperators are left out.
    pub fn unread(&self) -> Vec<ReadGap> {
        let hosted = non_empty(self.hosted.as_deref());
        let mut unread = self.gaps.clone();
        if hosted.is_none() {
            unread.extend(self.nodes.unread(Resource::Nodes, None));
            unread.extend(self.leases.unread(Resource::Leases, Some(COMPONENT_NAMESPACE)));
            unread.extend(self.operators.unread(Resource::ClusterOperators, None));
        }
        let namespace = hosted.unwrap_or(COMPONENT_NAMESPACE);
        unread.extend(self.pods.unread(Resource::Pods, Some(namespace)));
        unread
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    #[default]
    Live,
    Files,
}

/// The extra connections that asked for `/version`, in order to reach the other kube-apiservers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Connections {
    /// How many extra connections were opened to ask for `/version`; the run's first connection is not counted.
    pub tried: usize,
    pub answered: usize,
}

/// The result of a list request.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Listing<T> {
    /// The list was not requested, which says nothing about whether such objects exist.
    #[default]
    NotAsked,
    /// The request was refused or failed, or the resource does not exist.
    Failed(ReadFault),
    /// The list was read; only in part if `cut` is set.
    Read {
        /// The objects that may be needed: all Nodes, and the Pods that may belong to components.
        items: Vec<T>,
        /// How many objects the list contained, including ignored ones. For Pods, only those in component namespaces
        /// count ([`is_component_namespace`](super::component::is_component_namespace)).
        listed: usize,
        /// Why the list is incomplete; `None` if it is whole.
        cut: Option<Cut>,
        /// Objects that could not be read.
        broken: Sample<UnreadableObject>,
    },
}

/// Why a list is incomplete.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Cut {
    /// Reading the list failed before the end.
    Fault(ReadFault),
    /// A file contains only one page of the list.
    OnePage(Option<FilePlace>),
}

impl<T> Listing<T> {
    pub fn items(&self) -> &[T] {
        match self {
            Self::Read { items, .. } => items,
            Self::NotAsked | Self::Failed(_) => &[],
        }
    }

    /// A complete list of these objects.
    pub fn whole(items: Vec<T>) -> Self {
        Self::Read {
            listed: items.len(),
            items,
            cut: None,
            broken: Sample::default(),
        }
    }

    /// What is missing from this list: a failed request, missing pages, or objects that could not be decoded.
    pub fn unread(&self, resource: Resource, namespace: Option<&str>) -> Vec<ReadGap> {
        let failed = |read: usize, fault: &ReadFault| ReadGap::Failed {
            resource,
            namespace: namespace.map(str::to_owned),
            read,
            fault: fault.clone(),
        };
        match self {
            Self::NotAsked => Vec::new(),
            Self::Failed(fault) => vec![failed(0, fault)],
            Self::Read {
                listed, cut, broken, ..
            } => {
                let cut = cut.as_ref().map(|cut| match cut {
                    Cut::Fault(fault) => failed(*listed, fault),
                    Cut::OnePage(at) => ReadGap::OnePage {
                        resource,
                        at: at.clone(),
                    },
                });
                let broken = (!broken.is_empty()).then(|| ReadGap::Unreadable {
                    resource,
                    namespace: namespace.map(str::to_owned),
                    objects: broken.clone(),
                });
                cut.into_iter().chain(broken).collect()
            }
        }
    }
}

/// A kube-apiserver's answer to `/version`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct VersionAnswer {
    /// The server's version: the field `gitVersion`, or `vMAJOR.MINOR` if the answer lacks that field.
    pub git_version: String,
    pub emulation: Option<(String, String)>,
    pub min_compatibility: Option<(String, String)>,
}

/// The metadata of Nodes and Pods. An empty string counts as absent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Meta {
    pub name: String,
    pub namespace: Option<String>,
    pub uid: Option<String>,
    pub resource_version: Option<String>,
    /// The labels that were kept ([`super::labels`]), sorted by key.
    pub labels: Vec<(String, String)>,
    /// The annotations that were kept ([`super::labels`]), sorted by key.
    pub annotations: Vec<(String, String)>,
    pub deleting: bool,
    /// The owner reference with `controller: true`, else the first one.
    pub owner: Option<Owner>,
}

impl Meta {
    pub fn label(&self, key: &str) -> Option<&str> {
        self.labels
            .iter()
            .find(|(k, _)| k == key)
            .map(|(_, v)| v.as_str())
    }

    fn shrink_to_fit(&mut self) {
        self.labels.shrink_to_fit();
        self.annotations.shrink_to_fit();
    }

    pub fn annotation(&self, key: &str) -> Option<&str> {
        self.annotations
            .iter()
            .find(|(k, _)| k == key)
            .map(|(_, v)| v.as_str())
    }

    pub(crate) fn has_annotation(&self, key: &str) -> bool {
        self.annotation(key).is_some()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Owner {
    /// `kind`: DaemonSet, Node, ReplicaSet …
    pub kind: CompactString,
    pub name: CompactString,
}

impl Owner {
    pub fn new(kind: impl AsRef<str>, name: impl AsRef<str>) -> Self {
        Self {
            kind: CompactString::new(kind),
            name: CompactString::new(name),
        }
    }
}

/// The Node condition in which k3s and RKE2 report whether a member of etcd is healthy and votes.
pub(crate) const ETCD_IS_VOTER: &str = "EtcdIsVoter";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub struct ObservedNode {
    pub meta: Meta,
    pub cordoned: bool,
    /// The taints in `spec.taints` that have a known meaning or keep pods away ([`Taint::new_if_relevant`]).
    pub taints: Vec<Taint>,
    /// Whether `taints` is known to be complete, because the object is whole: it has a `uid` and a `spec`.
    pub shows_taints: bool,
    /// The status of the Ready condition: `True`, `False`, `Unknown`; `None` where there is no such condition.
    pub ready: Option<String>,
    /// Whether the condition [`ETCD_IS_VOTER`] is `False`.
    pub lacks_etcd_vote: bool,
    pub kubelet_version: Option<String>,
    pub runtime_version: Option<String>,
    pub os: Option<String>,
    /// The start of `status.nodeInfo.osImage`, where it shows a platform
    /// ([`os_image_prefix_identifying_platform`](super::platform::os_image_prefix_identifying_platform)).
    pub os_image: Option<String>,
    /// `status.nodeInfo.osImage`, parsed, if it names a known operating system.
    pub system: Option<OsImage>,
    /// The start of `status.nodeInfo.osImage`, if it shows a local development cluster, such as Docker Desktop or k3d.
    pub laptop_image: Option<&'static str>,
    pub kernel: Option<OsOrKernelVersion>,
    /// Whether `spec.providerID` shows a node of kind (Kubernetes in Docker).
    pub is_of_kind: bool,
    /// The address of type Hostname.
    pub hostname: Option<String>,
    /// The component images in `status.images`, which show the tag that belongs to a digest. Each entry has all names of
    /// one image.
    pub images: Vec<Vec<String>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ObservedPod {
    pub meta: Meta,
    pub node: Option<String>,
    pub phase: Option<String>,
    /// Whether this is no pod, but the template of a DaemonSet whose pods could not be read. Its name is `daemonset/NAME`.
    pub is_template: bool,
    /// Whether the object has a status; a trimmed dump has none.
    pub has_status: bool,
    /// `spec.containers`, in order, without init containers.
    pub containers: Vec<ObservedContainer>,
    /// `status.containerStatuses`; `None` where absent.
    pub statuses: Option<Vec<ContainerStatus>>,
}

impl ObservedNode {
    /// Frees the unused capacity of the node's lists, because thousands of Nodes are kept.
    pub(crate) fn shrink_to_fit(&mut self) {
        self.meta.shrink_to_fit();
        self.taints.shrink_to_fit();
        self.images.shrink_to_fit();
    }
}

impl ObservedPod {
    pub(crate) fn has_ended(&self) -> bool {
        matches!(self.phase.as_deref(), Some("Failed" | "Succeeded"))
    }

    /// Frees the unused capacity of the pod's lists, because thousands of Pods are kept.
    pub(crate) fn shrink_to_fit(&mut self) {
        self.meta.shrink_to_fit();
        self.containers.shrink_to_fit();
        for container in &mut self.containers {
            container.arguments.shrink_to_fit();
        }
        if let Some(statuses) = &mut self.statuses {
            statuses.shrink_to_fit();
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ObservedContainer {
    pub name: String,
    pub image: Option<String>,
    /// The container's `command`, followed by `args`.
    pub arguments: Vec<String>,
}

impl ObservedContainer {
    /// The container's arguments, with a shell command among them split into its words.
    pub(crate) fn argument_words(&self) -> impl Iterator<Item = &str> {
        self.arguments.iter().flat_map(|it| it.split_whitespace())
    }

    /// The arguments to keep: only those that this program reads, because others may contain secrets. If there were any
    /// arguments, the word `component` comes first, in place of the program's name.
    pub(crate) fn arguments_safe_to_keep(&self) -> Vec<String> {
        const FLAG: &str = "--emulated-version";
        let mut words = self.argument_words();
        let mut kept = Vec::new();
        if !self.arguments.is_empty() {
            kept.push("component".to_owned());
        }
        while let Some(word) = words.next() {
            if word.starts_with(FLAG) || apiserver_argument_kept_by_redaction(word).is_some() {
                kept.push(word.to_owned());
                if word == FLAG {
                    kept.extend(words.next().map(str::to_owned));
                }
            }
        }
        kept
    }
}

/// The status of a container.
#[expect(
    clippy::struct_excessive_bools,
    reason = "the states as Kubernetes writes them, of which a broken object may hold several"
)]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ContainerStatus {
    pub name: String,
    /// `image` in the container's status.
    pub image: Option<String>,
    pub image_id: Option<String>,
    pub restarts: u32,
    pub waiting: bool,
    pub running: bool,
    pub terminated: bool,
    pub has_last_state: bool,
    pub not_running: Option<NotRunningStatus>,
}

/// The Lease that a running apiserver renews.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObservedLease {
    pub meta: Meta,
    pub renewed: Option<Timestamp>,
}

/// A ClusterOperator of OpenShift.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ObservedOperator {
    pub meta: Meta,
    /// `status.versions`: name and version.
    pub versions: Vec<(String, String)>,
    /// Whether the operator's condition Progressing is True.
    pub progressing: bool,
    /// The operator's conditions that stop an upgrade, each with its reason and message, sorted by [`OperatorState`].
    pub troubles: Vec<(OperatorState, OperatorConditionText)>,
}

/// How long before the newest renewal a live Lease may have been renewed. Apiservers renew their Lease every ten seconds.
/// One that shuts down cleanly deletes it (seen in 1.37); after a crash it remains for an hour.
const LEASE_LIFE_SECONDS: i64 = 60;

/// Each Lease that has a renewal time, and whether it is live: renewed within a minute of the newest renewal. The local
/// clock is not used.
fn leases_with_liveness(leases: &[ObservedLease]) -> impl Iterator<Item = (&ObservedLease, bool)> {
    let newest = leases.iter().filter_map(|lease| lease.renewed).max();
    leases.iter().filter_map(move |lease| {
        let age = newest?.duration_since(lease.renewed?);
        Some((lease, age.as_secs() <= LEASE_LIFE_SECONDS))
    })
}

/// The number of live Leases; `None` if no Lease has a renewal time.
pub(crate) fn count_live_leases(leases: &[ObservedLease]) -> Option<usize> {
    let live = leases_with_liveness(leases)
        .filter(|(_, is_live)| *is_live)
        .count();
    (live > 0).then_some(live)
}

/// For each host that a Lease names, whether it has a live Lease: one renewed within a minute of the newest renewal.
pub(crate) fn lease_liveness_by_host(leases: &[ObservedLease]) -> BTreeMap<String, bool> {
    let mut hosts = BTreeMap::new();
    for (lease, is_live) in leases_with_liveness(leases) {
        if let Some(host) = non_empty(lease.meta.label(HOSTNAME)) {
            *hosts.entry(host.to_owned()).or_default() |= is_live;
        }
    }
    hosts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::observed::Meta;

    fn lease(renewed: &str) -> ObservedLease {
        ObservedLease {
            meta: Meta::default(),
            renewed: Some(renewed.parse().unwrap()),
        }
    }

    #[test]
    fn a_lease_lives_a_minute_beyond_the_newest_renewal_whatever_the_clock_here() {
        let leases = [
            lease("2001-01-01T00:01:00Z"),
            lease("2001-01-01T00:00:00Z"),
            lease("2000-12-31T23:59:59Z"),
            ObservedLease {
                meta: Meta::default(),
                renewed: None,
            },
        ];
        assert_eq!(count_live_leases(&leases), Some(2));
        assert_eq!(count_live_leases(&leases[3..]), None);
        assert_eq!(count_live_leases(&[]), None);
    }
}
