//! A kube-proxy that runs on a node.

use std::fmt;

use compact_str::CompactString;

use super::observed::Owner;
use super::version::Version;

/// A kube-proxy pod that counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KubeProxy {
    pub pod: String,
    pub node: Option<String>,
    pub version: Option<Version>,
    /// Whether the unread version makes the verdict unknown; `None` if the version is read.
    pub unread: Option<Unread>,
    /// The image in the pod's spec.
    pub image: Option<String>,
    /// How it is upgraded.
    pub unit: ProxyUnit,
}

/// The effect of an unread version on the verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Unread {
    /// It is reported, and the verdict does not change.
    Optional,
    /// The verdict is unknown.
    Required,
}

/// How a kube-proxy is upgraded.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum ProxyUnit {
    /// As a static pod, together with its node.
    Static,
    /// With all pods of its workload at once, nearly always a DaemonSet.
    Workload(Owner),
    /// Unknown: the pod has no owner.
    Lone,
}

/// kube-proxy pods that are updated together.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Workload {
    Owned(Owner),
    /// Pods without an owner, from a trimmed dump, whose names begin with this stem.
    Stem(CompactString),
}

impl fmt::Display for Workload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Owned(Owner { kind, name }) => write!(f, "{kind} {name}"),
            Self::Stem(stem) => write!(f, "{stem} (owner unknown)"),
        }
    }
}

impl Workload {
    /// Whether it is one of these DaemonSets.
    pub fn is_one_of(&self, daemon_sets: &[&str]) -> bool {
        matches!(self, Self::Owned(Owner { kind, name }) if kind == "DaemonSet" && daemon_sets.contains(&name.as_str()))
    }
}

impl KubeProxy {
    /// `None` for a static pod.
    pub fn workload(&self) -> Option<Workload> {
        match &self.unit {
            ProxyUnit::Static => None,
            ProxyUnit::Workload(owner) => Some(Workload::Owned(owner.clone())),
            ProxyUnit::Lone => {
                let (pod, node) = (self.pod.as_str(), self.node.as_deref());
                let before_node = node.and_then(|node| pod.strip_suffix(node)?.strip_suffix('-'));
                let stem = before_node.or_else(|| Some(pod.rsplit_once('-')?.0));
                Some(Workload::Stem(stem.unwrap_or(pod).into()))
            }
        }
    }
}
