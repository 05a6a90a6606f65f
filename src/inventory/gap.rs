//! A gap: something that the policy covers and that was not assessed, with the evidence for the reason. A gap is data,
//! not an error; with a required gap the verdict is never ready. `render` writes the sentences and the commands that
//! close a gap.

use super::component::Component;
use super::read_gap::{ReadFault, ReadGap, Resource};
use super::version::Minor;

/// What missing data affects: the check of the components' versions, or that of the upgrade target.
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
    /// Whether the verdict is unknown because of this missing data.
    pub required: bool,
    /// Whether some of the affected check was still possible, for example because other versions were read.
    pub partial: bool,
    pub reason: GapReason,
}

/// Why something was not assessed. Gaps that otherwise rank the same are shown in the order of these variants.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum GapReason {
    /// A read that failed or was incomplete.
    Read(ReadGap),
    /// A skew limit in a policy file names the minor `1.{minor}`, where `1.{minor}0` was probably meant: YAML reads an
    /// unquoted `1.30` as `1.3`.
    LostZero {
        key: String,
        minor: u16,
    },
    /// These control plane nodes (sorted) have an older kubelet than another one. No kube-apiserver pod shows their
    /// version, so they may not be upgraded yet.
    OlderHosts {
        nodes: Vec<String>,
    },
    NoNodes,
    /// A hosted control plane is checked, and its Nodes cannot be listed through the cluster that hosts it.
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
        /// The version that the server reported, if it cannot be parsed.
        reported: Option<String>,
        /// The namespace of `-n`, if a hosted control plane is checked.
        namespace: Option<String>,
    },
    /// Fewer kube-apiservers were found than have a live Lease.
    FewerApiservers {
        live: usize,
        seen: usize,
        counted: ApiserverCountSource,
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
    /// One or more pods of a component whose version could not be read.
    PodsUnread {
        component: Component,
        kind: UnreadKind,
        pods: Vec<UnreadPod>,
    },
    /// Instances of a control plane component whose version no source shows.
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
    /// A dump of OpenShift with a hosted control plane has no ClusterOperators, so their health is unknown.
    NoOperatorsInDump,
    /// No kube-apiserver reported a minCompatibility, which a rollback needs.
    CompatibilityUnreported {
        apiservers: Vec<String>,
        /// Whether kube-apiservers of this minor normally report a minCompatibility, so that its absence makes the
        /// verdict unknown.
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
    /// Every kube-apiserver already runs the target minor.
    AlreadyThere,
    /// The target's patch is not newer than the running one.
    NotAbove {
        running: String,
    },
    /// The target of a rollback is not below the newest kube-apiserver.
    NotBelow {
        /// The newest minor of a kube-apiserver's binary, whatever it emulates.
        newest: Minor,
    },
    /// The platform has no release of the target minor.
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
    /// Makes an entry of missing data. Its reason decides whether it makes the verdict unknown.
    pub fn of(reason: GapReason) -> Self {
        Self::new(reason.makes_verdict_unknown(), reason)
    }

    /// Makes an entry of missing data, which makes the verdict unknown if it is `required`. It is marked `partial` unless
    /// the reason is a refused target.
    pub fn new(required: bool, reason: GapReason) -> Self {
        Self {
            required,
            partial: reason.capability() == Capability::Versions,
            reason,
        }
    }

    /// Sorts the entries of missing data for display: first those that make the verdict unknown.
    pub fn sort(gaps: &mut [Self]) {
        let weight = |gap: &Self| (gap.required, gap.is_namespace_without_control_plane());
        let place = |gap: &Self| (gap.partial, gap.reason.sorts_after_gaps_about_whole_input());
        gaps.sort_by(|a, b| (weight(b), place(a), a).cmp(&(weight(a), place(b), b)));
    }

    /// Whether the namespace of `-n` contains no control plane, which then explains all other missing data.
    pub(crate) const fn is_namespace_without_control_plane(&self) -> bool {
        matches!(self.reason, GapReason::NoComponentPods { .. })
    }

    pub fn capability(&self) -> Capability {
        self.reason.capability()
    }

    /// Whether versions of components are missing, so that the verdict is unknown.
    pub(crate) fn is_required_and_hides_versions(&self) -> bool {
        self.required && self.capability() == Capability::Versions
    }

    /// The component whose versions are missing; `None` if the missing data is not about exactly one.
    pub fn component(&self) -> Option<Component> {
        self.reason.component()
    }

    /// The API resource that was not read at all, or only as a single page; `None` for other missing data.
    pub fn skipped(&self) -> Option<Resource> {
        self.reason.skipped()
    }

    /// The affected objects, `node/NAME` or `pod/NAMESPACE/NAME`, sorted.
    pub fn objects(&self) -> Vec<String> {
        self.reason.objects()
    }

    /// The RBAC rule that would allow the refused read; `None` for a user who is not logged in.
    pub fn grant(&self) -> Option<RbacGrant> {
        self.reason.missing_rbac_grant()
    }
}

/// What was counted to get the number of kube-apiservers found, which is compared with the number of their Leases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ApiserverCountSource {
    Pods,
    /// kube-apiserver pods or k3s server nodes were counted, and there are also fewer control plane Nodes than live
    /// Leases. So a kube-apiserver runs that no pod or Node will ever show.
    PodsAndNodes,
    /// The answers of `/version` were counted.
    Answers,
    /// The server versions in a dump were counted; not every kube-apiserver was asked for them.
    Input,
}

impl GapReason {
    /// The RBAC rule that would allow the refused read, as in [`Gap::missing_rbac_grant`].
    pub(crate) fn missing_rbac_grant(&self) -> Option<RbacGrant> {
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
        (resource != Resource::Version && !fault.is_refusal_of_anonymous_user()).then(|| RbacGrant {
            group: resource.group(),
            resource: resource.name(),
            namespace: namespace.cloned(),
            user: user.clone(),
        })
    }

    /// Whether the report lists this reason after those that concern the input as a whole, such as a failed request or a
    /// truncated file.
    fn sorts_after_gaps_about_whole_input(&self) -> bool {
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

    /// The component whose versions are missing; `None` if the missing data is not about exactly one.
    pub fn component(&self) -> Option<Component> {
        match self {
            Self::Read(gap) => gap.only_affected_component(),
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
            | Self::NoOperatorsInDump
            | Self::NoComponentPods { .. } => None,
        }
    }

    /// The API resource that was not read at all, or only as a single page; `None` for other missing data.
    pub fn skipped(&self) -> Option<Resource> {
        match self {
            Self::Read(gap) => gap.resource_not_read(),
            Self::NoNodes | Self::HostedNodes | Self::NoNodeToJudge { .. } => Some(Resource::Nodes),
            Self::NoPods { .. } | Self::NoComponentPods { .. } => Some(Resource::Pods),
            Self::NoServerVersion { .. } => Some(Resource::Version),
            Self::OperatorMissing { .. } | Self::NoOperatorsInDump => Some(Resource::ClusterOperators),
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
    pub(crate) fn may_lack_objects_of(&self, wanted: Resource) -> bool {
        match self {
            Self::Read(gap) => gap.may_lack_enough_to_affect_verdict(wanted),
            _ => self.skipped() == Some(wanted),
        }
    }

    /// Whether data that is missing for this reason makes the verdict unknown.
    fn makes_verdict_unknown(&self) -> bool {
        match self {
            Self::Read(gap) => gap.makes_verdict_unknown(),
            Self::FewerApiservers { counted, .. } => *counted == ApiserverCountSource::PodsAndNodes,
            Self::ManagerNotSeen { .. } | Self::OperatorProgressing { .. } | Self::NoOperatorsInDump => false,
            // A kube-apiserver also answers `/version`; the versions of a vendor's kube-proxy are only disclosed.
            Self::OperatorVersionMissing { component } => *component != Component::KubeApiserver,
            Self::PodsUnread { pods, .. } => pods.iter().any(|pod| pod.required),
            Self::CompatibilityUnreported { required, .. } => *required,
            _ => true,
        }
    }

    /// The names of the nodes whose kubelet reports no readable version; empty for every other reason.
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
            Self::Read(gap) => gap.affected_object_names(),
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
pub struct RbacGrant {
    /// The API group, `""` for the core group.
    pub group: &'static str,
    pub resource: &'static str,
    /// The namespace in which the permission is needed; `None` for cluster-scoped resources.
    pub namespace: Option<String>,
    /// The user who was refused, if the server's answer names one.
    pub user: Option<String>,
}

/// A component pod whose version could not be read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct UnreadPod {
    pub component: Component,
    pub namespace: Option<String>,
    pub pod: String,
    /// Whether the template of a DaemonSet stands in for the pod.
    pub is_template: bool,
    pub node: Option<String>,
    pub container: Option<String>,
    pub image: Option<String>,
    pub why: WhyUnread,
    /// Whether the verdict is unknown because this pod's version is.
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

/// Why the version of a component pod could not be read.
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
    /// The pod is a kube-proxy that has ended, and its node has no other kube-proxy.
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

/// Why a pod's version could not be read, with all problems of the image as one kind. Pods of the same component and kind
/// are reported together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnreadKind {
    Image,
    NeverRan,
    Ended,
    Emulation,
}
