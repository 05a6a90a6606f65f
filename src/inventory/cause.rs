//! The causes of gaps that the released [`GapReason`] and [`ReadGap`] have no variant for. A new cause is a variant here.
//!
//! A gap passes through released types only, from `Observed` to `Report`. So a cause travels inside one: in a private
//! field of the sample of [`ReadGap::Unreadable`]. A program that uses only the library sees a gap of that variant, with
//! the weight and the sentences of the cause. Our own code asks [`GapReason::cause`] before it looks at that variant.
//! `save` stores a cause with its gap, so a variant and its fields keep their names for ever.

use serde::{Deserialize, Serialize};

use super::gap::GapReason;
use super::read_gap::{FilePlace, Malformed, ReadGap, Resource, Sample, UnreadableObject};

/// Why something was not assessed. A redacted file has no places and no names of files, only their number.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub(crate) enum Cause {
    /// Lines in or beside a table of nodes that may stand for nodes which were not read.
    TableLines { lines: Sample<FilePlace> },
    /// An error of kubectl or of the API server follows Nodes or Pods.
    ListFailed {
        at: Option<FilePlace>,
        message: Option<String>,
    },
    /// Files of a directory or an archive that may hold Nodes or Pods, and were not read.
    FilesSkipped { why: Skipped, files: Sample<String> },
    /// A saved file holds fewer Nodes than it counts.
    SavedNodesLost { listed: usize, held: usize },
    /// kube-proxies run on these nodes, which a dump lacks; sorted.
    UnlistedNodes { nodes: Vec<String>, required: bool },
    /// A limit of a policy file names the minor `1.{minor}`, which is what YAML makes of an unquoted `1.{minor}0`.
    LostZero { key: String, minor: u16 },
    /// No kube-apiserver is seen on a node, and these control-plane hosts have an older kubelet than another; sorted.
    OlderHosts { nodes: Vec<String> },
}

/// Why a file was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Skipped {
    /// Its name says that it is plain text.
    Ending,
    /// It is empty, was cut, or has a syntax error.
    Broken,
    /// It has a password, or a compression that is not read.
    Packed,
    /// It is a link or a device.
    NotRegular,
    /// It is a zip archive, and other bytes follow its end.
    AfterEnd,
}

impl Cause {
    /// Whether the verdict is unknown because of it.
    pub(super) const fn is_required(&self) -> bool {
        !matches!(self, Self::UnlistedNodes { required: false, .. })
    }

    /// Whether some objects of that resource may not have been read.
    pub(super) fn leaves_out(&self, wanted: Resource) -> bool {
        match self {
            Self::ListFailed { .. } | Self::FilesSkipped { .. } => {
                matches!(wanted, Resource::Nodes | Resource::Pods)
            }
            Self::TableLines { .. } | Self::SavedNodesLost { .. } | Self::UnlistedNodes { .. } => {
                wanted == Resource::Nodes && self.is_required()
            }
            Self::LostZero { .. } | Self::OlderHosts { .. } => false,
        }
    }

    /// The affected objects, `node/NAME`.
    pub(super) fn objects(&self) -> Vec<String> {
        match self {
            Self::UnlistedNodes { nodes, .. } | Self::OlderHosts { nodes } => {
                nodes.iter().map(|name| format!("node/{name}")).collect()
            }
            _ => Vec::new(),
        }
    }
}

impl From<Cause> for ReadGap {
    fn from(cause: Cause) -> Self {
        let unknown = UnreadableObject {
            namespace: None,
            name: None,
            malformed: Malformed::Encoding { detail: None },
            at: None,
        };
        let mut objects = Sample::from_iter([unknown]);
        objects.cause = Some(Box::new(cause));
        Self::Unreadable {
            resource: Resource::Nodes,
            namespace: None,
            objects,
        }
    }
}

impl From<Cause> for GapReason {
    fn from(cause: Cause) -> Self {
        Self::Read(cause.into())
    }
}

impl ReadGap {
    /// The cause that it carries. If there is one, its variant and its fields mean nothing.
    pub(crate) fn cause(&self) -> Option<&Cause> {
        match self {
            Self::Unreadable { objects, .. } => objects.cause.as_deref(),
            _ => None,
        }
    }
}

impl GapReason {
    /// The cause that it carries. If there is one, its variant and its fields mean nothing.
    pub(crate) fn cause(&self) -> Option<&Cause> {
        match self {
            Self::Read(gap) => gap.cause(),
            _ => None,
        }
    }
}
