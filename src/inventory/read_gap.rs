//! Failed and incomplete reads, as evidence for gaps: what was requested and what went wrong. Texts from the server or
//! from a file are kept in separate fields with a limited length, and are never trusted. `save` stores these values
//! unchanged.

use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::component::{Component, OPENSHIFT_PROXY_NAMESPACE};
use super::daemon_set::DaemonSet;
use crate::text::{EXCERPT, truncated};

/// A resource that is requested from a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Resource {
    Nodes,
    Pods,
    Leases,
    Version,
    ClusterOperators,
    /// The DaemonSets outside kube-system.
    DaemonSets,
}

impl Resource {
    pub const ALL: [Self; 6] = [
        Self::Nodes,
        Self::Pods,
        Self::Leases,
        Self::Version,
        Self::ClusterOperators,
        Self::DaemonSets,
    ];

    /// The resource's name in the output and in RBAC.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Nodes => "nodes",
            Self::Pods => "pods",
            Self::Leases => "leases",
            Self::Version => "version",
            Self::ClusterOperators => "clusteroperators",
            Self::DaemonSets => "daemonsets",
        }
    }

    /// The resource's name in the singular, as in `node/NAME`.
    pub const fn singular(self) -> &'static str {
        match self {
            Self::Nodes => "node",
            Self::Pods => "pod",
            Self::Leases => "lease",
            Self::Version => "version",
            Self::ClusterOperators => "clusteroperator",
            Self::DaemonSets => "daemonset",
        }
    }

    /// The resource's API group, empty for the core group.
    pub(super) const fn group(self) -> &'static str {
        match self {
            Self::Nodes | Self::Pods | Self::Version => "",
            Self::Leases => "coordination.k8s.io",
            Self::ClusterOperators => "config.openshift.io",
            Self::DaemonSets => "apps",
        }
    }
}

/// A read that failed or was incomplete. In a redacted saved file it has no file names or positions, only their number.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum ReadGap {
    /// A request that was refused or failed. If `read` is above zero, it failed after so many objects.
    Failed {
        resource: Resource,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        namespace: Option<String>,
        read: usize,
        fault: ReadFault,
    },
    /// The request for the pods of a DaemonSet outside kube-system was refused or failed.
    DaemonSetPods { daemon_set: DaemonSet, fault: ReadFault },
    /// A file contains only one page of a longer list.
    OnePage {
        resource: Resource,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<FilePlace>,
    },
    FileMayBeCut {
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<FilePlace>,
        sign: CutClue,
    },
    /// The input contains more than one server version.
    SeveralServerVersions {
        /// Each version, with its position in the input files. The version is `None` if the entry only says that a saved
        /// snapshot has its own.
        answers: Sample<(Option<String>, Option<FilePlace>)>,
    },
    /// Objects that cannot be read.
    Unreadable {
        resource: Resource,
        /// The namespace in which the objects were listed.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        namespace: Option<String>,
        objects: Sample<UnreadableObject>,
    },
    /// Lines in or beside a table of nodes that may describe nodes which were not read.
    TableLines {
        lines: Sample<FilePlace>,
        /// Whether the only fault of these lines is bytes that are not UTF-8, such as the ellipsis of Windows-1252.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        not_utf8: bool,
    },
    /// In a dump, an error message of kubectl or of the API server follows Nodes or Pods, so their list may be
    /// incomplete.
    ListFailed {
        at: Option<FilePlace>,
        message: Option<String>,
    },
    /// Files of a directory or an archive that may hold Nodes or Pods, and were not read.
    FilesSkipped { why: Skipped, files: Sample<String> },
    /// A saved file holds fewer Nodes (`held`) than it says were listed (`listed`).
    SavedNodesLost { listed: usize, held: usize },
    /// Pods run on these nodes, which a dump or the list of a live cluster lacks; sorted.
    UnlistedNodes {
        nodes: Vec<String>,
        required: bool,
        #[serde(default, rename = "isLive")]
        is_live: bool,
    },
}

/// Why a file was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Skipped {
    /// The file's extension marks it as plain text.
    Ending,
    /// The file is empty, was cut, or has a syntax error.
    Broken,
    /// The file has a password, or a compression that is not read.
    Packed,
    /// The file is a link or a device.
    NotRegular,
    /// The file is a zip archive, and other bytes follow its end.
    AfterEnd,
}

/// The sign that a file may have been truncated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum CutClue {
    /// The file's last line has no line break.
    LastLineUnended,
    /// The file's last object has fewer fields than a complete one.
    LastObjectShort,
}

impl ReadGap {
    /// The DaemonSet whose pods could not be listed; `None` for any other failed read.
    pub(crate) const fn daemon_set_with_unread_pods(&self) -> Option<&DaemonSet> {
        match self {
            Self::DaemonSetPods { daemon_set, .. } => Some(daemon_set),
            _ => None,
        }
    }

    /// Whether the failed read is that of the list of DaemonSets, or of the pods of one.
    pub(crate) fn is_about_daemon_sets(&self) -> bool {
        self.may_lack_any_object_of(Resource::DaemonSets) || self.daemon_set_with_unread_pods().is_some()
    }

    /// The component whose versions this failed read hides; `None` if it is not about exactly one.
    pub(super) fn only_affected_component(&self) -> Option<Component> {
        let (Self::Failed {
            resource, namespace, ..
        }
        | Self::Unreadable {
            resource, namespace, ..
        }) = self
        else {
            return self.daemon_set_with_unread_pods()?.component();
        };
        match resource {
            Resource::Nodes => Some(Component::Kubelet),
            Resource::Leases | Resource::Version => Some(Component::KubeApiserver),
            Resource::Pods if is_openshift_proxy_namespace(namespace.as_deref()) => {
                Some(Component::KubeProxy)
            }
            Resource::Pods | Resource::ClusterOperators | Resource::DaemonSets => None,
        }
    }

    /// The API resource that was not read at all, or only as a single page; `None` for other incomplete reads.
    pub(super) fn resource_not_read(&self) -> Option<Resource> {
        match self {
            // If a file has only one page, the gap itself says that the list is incomplete.
            Self::Failed {
                resource, read: 0, ..
            }
            | Self::OnePage { resource, .. } => Some(*resource),
            _ => None,
        }
    }

    /// Whether some objects of that resource may not have been read. Missing nodes that are too few to change the verdict
    /// are ignored.
    pub(super) fn may_lack_enough_to_affect_verdict(&self, listed_resource: Resource) -> bool {
        let is_tolerated = matches!(
            self,
            Self::TableLines { .. } | Self::SavedNodesLost { .. } | Self::UnlistedNodes { .. }
        ) && !self.makes_verdict_unknown();
        self.may_lack_any_object_of(listed_resource) && !is_tolerated
    }

    /// Whether some objects of that resource may not have been read, even if too few are missing to change the verdict.
    pub(crate) fn may_lack_any_object_of(&self, wanted: Resource) -> bool {
        match self {
            Self::Failed { resource, .. }
            | Self::OnePage { resource, .. }
            | Self::Unreadable { resource, .. } => *resource == wanted,
            Self::FileMayBeCut { .. } | Self::ListFailed { .. } | Self::FilesSkipped { .. } => {
                matches!(wanted, Resource::Nodes | Resource::Pods)
            }
            Self::TableLines { .. } | Self::SavedNodesLost { .. } | Self::UnlistedNodes { .. } => {
                wanted == Resource::Nodes
            }
            // Neither of these gaps hides an object that kube-system must have.
            Self::SeveralServerVersions { .. } | Self::DaemonSetPods { .. } => false,
        }
    }

    /// Whether the verdict is unknown because of this failed or incomplete read.
    pub(crate) fn makes_verdict_unknown(&self) -> bool {
        match self {
            // Few clusters have such a DaemonSet, so a role without that permission still gets a verdict.
            Self::Failed {
                resource: Resource::DaemonSets,
                fault: ReadFault::Status { code: 403, .. },
                ..
            } => false,
            Self::Failed {
                resource, namespace, ..
            }
            | Self::Unreadable {
                resource, namespace, ..
            } => match resource {
                Resource::Nodes | Resource::DaemonSets => true,
                Resource::Pods => !is_openshift_proxy_namespace(namespace.as_deref()),
                Resource::Leases | Resource::Version | Resource::ClusterOperators => false,
            },
            Self::UnlistedNodes { required, .. } => *required,
            _ => true,
        }
    }

    /// The affected objects as `KIND/NAME` or `KIND/NAMESPACE/NAME`. Of unreadable objects, only the first few are known.
    pub(super) fn affected_object_names(&self) -> Vec<String> {
        match self {
            Self::Unreadable {
                resource, objects, ..
            } => objects
                .first()
                .iter()
                .filter_map(|object| object.full_name(*resource))
                .collect(),
            Self::UnlistedNodes { nodes, .. } => nodes.iter().map(|name| format!("node/{name}")).collect(),
            Self::DaemonSetPods { daemon_set, .. } => {
                vec![format!("daemonset/{}/{}", daemon_set.namespace, daemon_set.name)]
            }
            _ => Vec::new(),
        }
    }
}

fn is_openshift_proxy_namespace(namespace: Option<&str>) -> bool {
    namespace == Some(OPENSHIFT_PROXY_NAMESPACE)
}

/// Why a read failed or is incomplete.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum ReadFault {
    /// The API answered with an error status.
    Status {
        code: u16,
        /// The server's reason, one word such as `Forbidden`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reason: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        message: Option<String>,
        /// The user that the server's answer names. It is neither saved nor read from a file.
        #[serde(skip)]
        user: Option<String>,
    },
    /// The answer did not come from a Kubernetes API.
    NotKubernetes {
        code: u16,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        content_type: Option<String>,
        /// The title of the HTML page that was returned in place of an API response.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        title: Option<String>,
    },
    /// A redirect to another server.
    OtherServer {
        code: u16,
        /// The scheme, host and port to which the server redirects.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        to: Option<String>,
    },
    /// The answer cannot be decoded.
    Garbled {
        #[serde(default, skip_serializing_if = "Option::is_none")]
        detail: Option<String>,
    },
    /// The connection was closed before the end of the answer.
    Cut,
    /// A request took longer than its time limit.
    TimedOut(Duration),
    /// The time limit for the whole run was reached.
    RunTimedOut(Duration),
    /// The continue token of the list expired this many times.
    Expired(u32),
    /// The connection failed.
    NoConnection {
        #[serde(default, skip_serializing_if = "Option::is_none")]
        detail: Option<String>,
    },
}

impl ReadFault {
    /// Whether the server refused a user who is not logged in. A grant to that user would be one to everybody.
    pub(crate) fn is_refusal_of_anonymous_user(&self) -> bool {
        // A saved dump has only the message.
        matches!(self, Self::Status { code: 403, user, message, .. }
            if user.as_deref() == Some("system:anonymous")
                || message.as_ref().is_some_and(|it| it.contains("User \"system:anonymous\"")))
    }

    /// Advice to append to the message about this fault, such as `; log in first`; empty if there is none.
    pub(crate) fn advice_suffix_for_message(&self) -> &'static str {
        if self.is_refusal_of_anonymous_user() {
            "; log in first"
        } else {
            ""
        }
    }
}

/// Describes the failed read, both for the report's missing data and for errors. Texts from the server are not escaped.
impl fmt::Display for ReadFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let detailed = |detail: Option<&str>| detail.map_or_default(|detail| format!(": {detail}"));
        let text = match self {
            Self::Status {
                code,
                reason,
                message,
                user: _,
            } => {
                let reason = reason.as_deref().map_or_default(|reason| format!(" {reason}"));
                format!(
                    "the server answered {code}{reason}{}",
                    detailed(message.as_deref())
                )
            }
            Self::NotKubernetes {
                code,
                content_type,
                title,
            } => {
                let kind = content_type.as_deref().unwrap_or("no content type");
                let title = title
                    .as_deref()
                    .map_or_default(|title| format!(" titled \"{title}\""));
                format!("the server is not a Kubernetes API server: status {code}, {kind}{title}")
            }
            Self::OtherServer { code, to } => {
                let to = to.as_deref().map_or_default(|to| format!(", {to}"));
                format!(
                    "the server answered {code} and redirects to another server{to}: no credentials are sent there"
                )
            }
            Self::Garbled { detail } => {
                format!("the answer cannot be read{}", detailed(detail.as_deref()))
            }
            Self::Cut => "the connection was closed before the whole answer was read".to_owned(),
            Self::TimedOut(within) => format!("no complete answer within {}", duration_text(*within)),
            Self::RunTimedOut(within) => {
                format!("the time for the whole run, {}, was up", duration_text(*within))
            }
            Self::Expired(times) => {
                format!(
                    "the list changed faster than it could be read: its continue token expired {times} times"
                )
            }
            Self::NoConnection { detail } => {
                format!("there was no connection{}", detailed(detail.as_deref()))
            }
        };
        write!(f, "{text}{}", self.advice_suffix_for_message())
    }
}

fn duration_text(duration: Duration) -> String {
    if duration.subsec_nanos() == 0 {
        format!("{} s", duration.as_secs())
    } else if duration.as_millis() > 0 {
        format!("{} ms", duration.as_millis())
    } else {
        "a millisecond".to_owned()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct FilePlace {
    /// The file's path, as it was given.
    pub file: String,
    /// The line, from 1.
    pub line: u64,
    /// The column in bytes, from 1.
    pub column: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Malformed {
    Nameless,
    /// A Pod without containers and without a label that shows its component.
    NoContainers,
    /// A field has the wrong type.
    Field {
        member: String,
        /// Which field, what was expected, and what was found.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        detail: Option<String>,
    },
    /// The object cannot be decoded.
    Encoding {
        #[serde(default, skip_serializing_if = "Option::is_none")]
        detail: Option<String>,
    },
    /// Neither the object's kind nor its fields show what it is.
    NoKind,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct UnreadableObject {
    /// The namespace, if it could be read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub namespace: Option<String>,
    /// The name, if it could be read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    pub malformed: Malformed,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<FilePlace>,
}

impl UnreadableObject {
    pub fn full_name(&self, resource: Resource) -> Option<String> {
        let name = self.name.as_ref()?;
        let kind = resource.singular();
        Some(match &self.namespace {
            Some(namespace) => format!("{kind}/{namespace}/{name}"),
            None => format!("{kind}/{name}"),
        })
    }
}

/// Trims an untrusted text and limits its length; `None` if it is empty. A proxy's error page must not fill the screen.
pub(crate) fn trimmed_excerpt_if_not_empty(text: &str) -> Option<String> {
    let text = text.trim();
    (!text.is_empty()).then(|| truncated(text, EXCERPT).into_owned())
}

/// How many items a [`Sample`] keeps: enough to see the problem, and a limit for hostile input.
const MAX_KEPT: usize = 10;

/// The first few of many objects, and the total number.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Sample<T> {
    first: Vec<T>,
    total: usize,
}

impl<T> Default for Sample<T> {
    fn default() -> Self {
        Self {
            first: Vec::new(),
            total: 0,
        }
    }
}

impl<T> Sample<T> {
    /// Counts one more object; `make` is called only if that object is kept.
    pub fn add(&mut self, make: impl FnOnce() -> T) {
        self.total += 1;
        if self.first.len() < MAX_KEPT {
            self.first.push(make());
        }
    }

    pub fn first(&self) -> &[T] {
        &self.first
    }

    /// The first few objects, which are the ones that were kept, as a mutable slice.
    pub(crate) fn kept_items_mut(&mut self) -> &mut [T] {
        &mut self.first
    }

    pub fn total(&self) -> usize {
        self.total
    }

    /// How many objects were counted but not kept.
    pub fn more(&self) -> usize {
        self.total.saturating_sub(self.first.len())
    }

    pub fn is_empty(&self) -> bool {
        self.total == 0
    }

    /// A copy of the sample with its total, but without any object.
    pub(crate) fn with_total_but_no_items(&self) -> Self {
        Self {
            first: Vec::new(),
            total: self.total,
        }
    }

    /// Shortens the sample to its first `total` objects.
    pub fn truncate(&mut self, total: usize) {
        self.total = self.total.min(total);
        self.first.truncate(total);
    }

    /// Adds the objects of another sample.
    pub fn append(&mut self, other: Self) {
        let room = MAX_KEPT.saturating_sub(self.first.len());
        self.total = self.total.saturating_add(other.total);
        self.first.extend(other.first.into_iter().take(room));
    }
}

impl<T> FromIterator<T> for Sample<T> {
    fn from_iter<I: IntoIterator<Item = T>>(all: I) -> Self {
        let mut sample = Self::default();
        for one in all {
            sample.add(|| one);
        }
        sample
    }
}
