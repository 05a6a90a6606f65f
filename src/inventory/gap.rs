//! A gap: something that the policy covers and that was not assessed, with the evidence for the reason. A gap is data,
//! not an error; with a required gap the verdict is never ready. `render` writes the sentences and the commands that
//! close a gap.

use super::component::Component;
use super::read_gap::{ReadFault, ReadGap, Resource};
use super::version::Minor;

/// The part of the judgement that is incomplete.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Capability {
    /// The versions of the components.
    Versions,
    Target,
}

impl Capability {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Versions => "versions",
            Self::Target => "target",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Gap {
    /// Whether the verdict is unknown because of this gap.
    pub required: bool,
    /// Whether a part of the capability was assessed anyway.
    pub partial: bool,
    pub reason: GapReason,
}

/// Why something was not assessed. Gaps that otherwise rank the same are shown in the order of these variants.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum GapReason {
    /// A read that failed or was incomplete.
    Read(ReadGap),
    /// A limit of a policy file names the minor `1.{minor}`, which is what YAML makes of an unquoted `1.{minor}0`.
    LostZero {
        key: String,
        minor: u16,
    },
    /// No kube-apiserver is seen on a node, and these control-plane hosts have an older kubelet than another; sorted.
    OlderHosts {
        nodes: Vec<String>,
    },
    NoNodes,
    /// The nodes of a hosted control plane, which are listed only in its own cluster.
    HostedNodes,
    /// Every node is virtual or, with `excluded`, excluded by the user.
    NoNodeToJudge {
        excluded: bool,
    },
    NoPods {
        namespace: String,
        /// Whether a live cluster answered with no pods, as opposed to a dump that lacks them.
        is_live: bool,
    },
    NoComponentPods {
        namespace: String,
    },
    NoServerVersion {
        /// A reported version that cannot be parsed.
        reported: Option<String>,
        /// The namespace of the hosted control plane, if one is judged.
        namespace: Option<String>,
    },
    /// Fewer kube-apiservers were found than have a live Lease.
    FewerApiservers {
        live: usize,
        seen: usize,
        counted: Counted,
    },
    /// kube-apiserver pods were found, but none of this component.
    ManagerNotSeen {
        component: Component,
        namespace: String,
    },
    /// Nodes whose kubelet reports no readable version.
    KubeletsUnread {
        /// The name of each node, with the text that it reports as its kubelet's version.
        nodes: Vec<(String, Option<String>)>,
    },
    /// Component pods with an unread version, at least one.
    PodsUnread {
        component: Component,
        kind: UnreadKind,
        pods: Vec<UnreadPod>,
    },
    /// Instances whose version no source shows.
    InstancesUnread {
        component: Component,
        names: Vec<String>,
    },
    OperatorVersionMissing {
        component: Component,
    },
    /// A ClusterOperator that is progressing. Its version changes only at the end.
    OperatorProgressing {
        component: Component,
        version: String,
    },
    OperatorMissing {
        component: Component,
    },
    /// No kube-apiserver reported a minCompatibility, which a rollback needs.
    CompatibilityUnreported {
        apiservers: Vec<String>,
        /// Whether kube-apiservers of this minor normally report one.
        required: bool,
    },
    TargetRefused {
        /// The target as typed.
        target: String,
        why: TargetRefusal,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TargetRefusal {
    /// The target is relative to the server's version, which is unknown.
    NoServerVersion,
    BelowOldest {
        oldest: Minor,
    },
    BelowNewest {
        /// The version of the newest kube-apiserver: a minor, or a whole version if the target has a patch.
        newest: String,
    },
    /// Every kube-apiserver already runs this minor.
    AlreadyThere,
    /// The patch is not newer than the running one.
    NotAbove {
        running: String,
    },
    /// A rollback needs a target below the newest kube-apiserver.
    NotBelow {
        /// The newest minor of a kube-apiserver's binary, whatever it emulates.
        newest: Minor,
    },
    /// The platform has no release of this minor.
    NotOffered {
        platform: &'static str,
        next: Minor,
    },
    /// The target is more minors above the oldest kube-apiserver than any upgrade spans.
    FarAboveOldest {
        oldest: Minor,
        /// The highest accepted number of minors above the oldest kube-apiserver.
        limit: u16,
    },
}

impl Gap {
    /// Makes a gap whose reason decides whether it is required.
    pub fn of(reason: GapReason) -> Self {
        Self::new(reason.is_required(), reason)
    }

    /// Makes a gap, which is `partial` if its reason is about versions.
    pub fn new(required: bool, reason: GapReason) -> Self {
        Self {
            required,
            partial: reason.capability() == Capability::Versions,
            reason,
        }
    }

    /// Sorts gaps for display: required ones first.
    pub fn sort(gaps: &mut [Self]) {
        let weight = |gap: &Self| (gap.required, gap.is_wrong_namespace());
        let place = |gap: &Self| (gap.partial, gap.reason.is_listed_after_input_gaps());
        gaps.sort_by(|a, b| (weight(b), place(a), a).cmp(&(weight(a), place(b), b)));
    }

    /// Whether `-n` names no control plane, which is then the cause of the other gaps.
    pub(crate) const fn is_wrong_namespace(&self) -> bool {
        matches!(self.reason, GapReason::NoComponentPods { .. })
    }

    pub fn capability(&self) -> Capability {
        self.reason.capability()
    }

    /// Whether this gap is required and leaves versions unread.
    pub(crate) fn hides_versions(&self) -> bool {
        self.required && self.capability() == Capability::Versions
    }

    /// The component whose versions are unread, if it is a single one.
    pub fn component(&self) -> Option<Component> {
        self.reason.component()
    }

    /// The resource that was not read at all.
    pub fn skipped(&self) -> Option<Resource> {
        self.reason.skipped()
    }

    /// The affected objects, `node/NAME` or `pod/NAMESPACE/NAME`, sorted.
    pub fn objects(&self) -> Vec<String> {
        self.reason.objects()
    }

    /// The RBAC rule that would allow the refused read; `None` for a user who is not logged in.
    pub fn grant(&self) -> Option<Grant> {
        self.reason.grant()
    }
}

/// The source by which the kube-apiservers that were found are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Counted {
    Pods,
    /// The count is of pods or of the servers of k3s, and there are too few control plane Nodes as well. So a
    /// kube-apiserver runs that no pod or Node will ever show.
    PodsAndNodes,
    /// The count is of the answers of `/version`.
    Answers,
    /// The count is of the server versions in a dump, for which not every kube-apiserver was asked.
    Input,
}

impl GapReason {
    /// The RBAC rule that would allow the refused read, as in [`Gap::grant`].
    pub(crate) fn grant(&self) -> Option<Grant> {
        let (resource, namespace, fault) = match self {
            Self::Read(ReadGap::Failed {
                resource,
                namespace,
                fault,
                ..
            }) => (*resource, namespace.as_ref(), fault),
            Self::Read(ReadGap::DaemonSetPods { daemon_set, fault }) => {
                (Resource::Pods, Some(&daemon_set.namespace), fault)
            }
            _ => return None,
        };
        let ReadFault::Status { code: 403, user, .. } = fault else {
            return None;
        };
        (resource != Resource::Version && !fault.is_anonymous()).then(|| Grant {
            group: resource.group(),
            resource: resource.name(),
            namespace: namespace.cloned(),
            user: user.clone(),
        })
    }

    /// Whether this gap is listed after the gaps that concern an input as a whole.
    fn is_listed_after_input_gaps(&self) -> bool {
        match self {
            Self::Read(ReadGap::Unreadable {
                resource, objects, ..
            }) => *resource != Resource::Nodes || objects.first().first().is_some_and(|it| it.name.is_some()),
            other => *other >= Self::NoNodes,
        }
    }

    pub const fn capability(&self) -> Capability {
        match self {
            Self::TargetRefused { .. } => Capability::Target,
            _ => Capability::Versions,
        }
    }

    /// The component whose versions are unread, if it is a single one.
    pub fn component(&self) -> Option<Component> {
        match self {
            Self::Read(gap) => gap.component(),
            Self::KubeletsUnread { .. } => Some(Component::Kubelet),
            Self::NoServerVersion { .. }
            | Self::FewerApiservers { .. }
            | Self::CompatibilityUnreported { .. }
            | Self::TargetRefused { .. } => Some(Component::KubeApiserver),
            Self::ManagerNotSeen { component, .. }
            | Self::PodsUnread { component, .. }
            | Self::InstancesUnread { component, .. }
            | Self::OperatorVersionMissing { component }
            | Self::OperatorProgressing { component, .. }
            | Self::OperatorMissing { component } => Some(*component),
            Self::LostZero { .. }
            | Self::OlderHosts { .. }
            | Self::NoNodes
            | Self::HostedNodes
            | Self::NoNodeToJudge { .. }
            | Self::NoPods { .. }
            | Self::NoComponentPods { .. } => None,
        }
    }

    /// The resource that was not read at all.
    pub fn skipped(&self) -> Option<Resource> {
        match self {
            Self::Read(gap) => gap.skipped(),
            Self::NoNodes | Self::HostedNodes | Self::NoNodeToJudge { .. } => Some(Resource::Nodes),
            Self::NoPods { .. } | Self::NoComponentPods { .. } => Some(Resource::Pods),
            Self::NoServerVersion { .. } => Some(Resource::Version),
            Self::OperatorMissing { .. } => Some(Resource::ClusterOperators),
            _ => None,
        }
    }

    /// Whether the list of that resource is missing or incomplete.
    pub(crate) fn lacks_list_of(&self, wanted: Resource) -> bool {
        match self {
            Self::Read(ReadGap::Failed { resource, .. }) => *resource == wanted,
            _ => self.skipped() == Some(wanted),
        }
    }

    /// Whether some objects of that resource may not have been read. If so, a missing object proves nothing.
    pub(crate) fn may_have_unread(&self, wanted: Resource) -> bool {
        match self {
            Self::Read(gap) => gap.may_have_unread(wanted),
            _ => self.skipped() == Some(wanted),
        }
    }

    /// Whether a gap with this reason makes the verdict unknown.
    fn is_required(&self) -> bool {
        match self {
            Self::Read(gap) => gap.is_required(),
            Self::FewerApiservers { counted, .. } => *counted == Counted::PodsAndNodes,
            Self::ManagerNotSeen { .. } | Self::OperatorProgressing { .. } => false,
            // A kube-apiserver also answers `/version`; the versions of a vendor's kube-proxy are only disclosed.
            Self::OperatorVersionMissing { component } => *component != Component::KubeApiserver,
            Self::PodsUnread { pods, .. } => pods.iter().any(|pod| pod.required),
            Self::CompatibilityUnreported { required, .. } => *required,
            _ => true,
        }
    }

    /// The listed nodes whose kubelet is unread because of this gap.
    pub fn nodes(&self) -> impl Iterator<Item = &str> {
        let nodes: &[(String, Option<String>)] = match self {
            Self::KubeletsUnread { nodes } => nodes,
            _ => &[],
        };
        nodes.iter().map(|(name, _)| name.as_str())
    }

    /// The affected objects, `node/NAME` or `pod/NAMESPACE/NAME`, sorted.
    pub fn objects(&self) -> Vec<String> {
        let mut objects: Vec<String> = match self {
            Self::Read(gap) => gap.objects(),
            Self::OlderHosts { nodes } => nodes.iter().map(|name| format!("node/{name}")).collect(),
            Self::KubeletsUnread { nodes } => nodes.iter().map(|(name, _)| format!("node/{name}")).collect(),
            Self::PodsUnread { pods, .. } => pods
                .iter()
                .map(|pod| format!("pod/{}", pod.full_name()))
                .collect(),
            Self::InstancesUnread { names, .. } => names.iter().map(|name| format!("pod/{name}")).collect(),
            Self::OperatorVersionMissing { component }
            | Self::OperatorProgressing { component, .. }
            | Self::OperatorMissing { component } => {
                vec![format!("clusteroperator/{component}")]
            }
            _ => Vec::new(),
        };
        objects.sort();
        objects.dedup();
        objects
    }
}

/// An RBAC rule that allows one read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Grant {
    /// The API group, `""` for the core group.
    pub group: &'static str,
    pub resource: &'static str,
    /// The namespace; `None` for cluster-scoped resources.
    pub namespace: Option<String>,
    /// The user in the server's answer, if it names one.
    pub user: Option<String>,
}

/// A component pod whose version is unread.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct UnreadPod {
    pub component: Component,
    pub namespace: Option<String>,
    pub pod: String,
    pub node: Option<String>,
    pub container: Option<String>,
    pub image: Option<String>,
    pub why: WhyUnread,
    /// Whether this pod's unread version makes the verdict unknown.
    pub required: bool,
}

impl UnreadPod {
    pub fn full_name(&self) -> String {
        match &self.namespace {
            Some(namespace) => format!("{namespace}/{}", self.pod),
            None => self.pod.clone(),
        }
    }
}

/// Why a version is unread.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WhyUnread {
    NoImage,
    NoTag,
    /// The tag is not a Kubernetes version.
    NotAVersion,
    /// The image is pinned by digest, and no node reports its tag.
    ByDigest,
    /// The image does not have the component's name, so its tag may not be a Kubernetes version.
    OtherName,
    /// The container has never started, so its image shows only the desired version.
    NeverRan,
    /// The pod has ended, and its node has no other.
    Ended,
    /// The version of the binary is known, but not the minor that it emulates.
    Emulation,
}

impl WhyUnread {
    pub const fn kind(self) -> UnreadKind {
        match self {
            Self::NeverRan => UnreadKind::NeverRan,
            Self::Ended => UnreadKind::Ended,
            Self::Emulation => UnreadKind::Emulation,
            Self::NoImage | Self::NoTag | Self::NotAVersion | Self::ByDigest | Self::OtherName => {
                UnreadKind::Image
            }
        }
    }
}

/// What the pods of one gap have in common, besides their component.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnreadKind {
    Image,
    NeverRan,
    Ended,
    Emulation,
}
