//! The evidence for findings, as values: which objects, on which nodes, at which minors, how far apart, and which limit
//! is broken. `render` writes the sentences.
//!
//! The file is long because it has one small type for each kind of evidence, and the matches over all of them.

use super::limits::POLICY_URL;
use super::runtimes::{self, RuntimeEnd};
use super::skew_policy::{BindingLimit, Policy, PolicyKind};
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::platforms::PlatformCloudManager;
use crate::platforms::WayBack;

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Evidence {
    /// Instances too far behind the newest kube-apiserver, today's or the target's.
    Behind(Behind),
    /// Instances newer than the oldest kube-apiserver.
    Newer(Newer),
    /// A kube-proxy too far from the kubelet of its node.
    Pair(Pair),
    /// kube-apiservers too far from each other.
    Spread(Spread),
    /// A kubectl too far from the kube-apiservers.
    Client(Client),
    /// The upgrade spans several minors: holds those between the oldest kube-apiserver and the target.
    Path(Path),
    /// Container runtimes that are no longer supported on the way to the target.
    Runtime(Runtime),
    /// Kubelets whose version cannot be read.
    UnreadableKubelets(Nodes),
    VirtualNodes(Nodes),
    /// Nodes without a kube-proxy, although most nodes of their pool have one.
    WithoutKubeProxy(Nodes),
    /// Kubelets below the target whose nodes `--rollout` does not name.
    LeftBehind(LeftBehind),
    /// Names in `--rollout` that match no node.
    UnknownNames(Vec<String>),
    /// A plan that stops before its target.
    NoLegalPlan(NoLegalPlan),
    /// Components that must be downgraded before the kube-apiservers in a rollback.
    MustGoFirst(MustGoFirst),
    /// kube-apiservers report a minimum compatibility version that is above the target of a rollback.
    TooCompatible(TooCompatible),
    TooFarBack(TooFarBack),
    /// What the platform documents about rolling back the control plane, including whether it offers that.
    PlatformOffer(&'static WayBack),
}

/// A running component that a finding is about, identified by its node or its pod.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// The kubelet or the kube-proxy of this node.
    Node(String),
    /// A component in a pod, or one that only `/version` shows.
    Instance {
        /// The pod's name, or the version in the answer of `/version`.
        name: String,
        node: Option<String>,
    },
}

impl Subject {
    pub fn name(&self) -> &str {
        match self {
            Self::Node(name) | Self::Instance { name, .. } => name,
        }
    }

    pub fn node(&self) -> Option<&str> {
        match self {
            Self::Node(name) => Some(name),
            Self::Instance { node, .. } => node.as_deref(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Limit {
    /// A limit on how many minors apart two components may be.
    Minors {
        allowed: u16,
        /// How many minors of skew the upstream Kubernetes policy allows.
        upstream: u16,
        set_by: SetBy,
        source: String,
    },
    /// The oldest minor that a kube-apiserver with a minCompatibility supports.
    MinCompatibility { reported: Minor, oldest: Minor },
}

/// The policy that sets a limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SetBy {
    Upstream,
    /// A platform's policy, by name.
    Platform(String),
    /// The policy of a file, by name.
    Custom(String),
}

impl SetBy {
    pub(super) fn from_policy(policy: &Policy) -> Self {
        match policy.kind {
            PolicyKind::Upstream => Self::Upstream,
            PolicyKind::Platform => Self::Platform(policy.name.clone()),
            PolicyKind::Custom => Self::Custom(policy.name.clone()),
        }
    }
}

impl Limit {
    pub(super) fn from_binding_limit(policy: &Policy, limit: BindingLimit<'_>) -> Self {
        Self::Minors {
            allowed: limit.older,
            upstream: limit.upstream_older,
            set_by: if limit.is_stricter {
                SetBy::from_policy(policy)
            } else {
                SetBy::Upstream
            },
            source: limit.source.to_owned(),
        }
    }
}

/// The instances of one minor that break a limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// The minor of these instances: the emulated one if set, else that of the binary.
    pub minor: Minor,
    /// The distance in minors to the kube-apiserver that the instances are compared with.
    pub distance: u16,
    /// The skew limit that these component instances break.
    pub limit: Limit,
    /// The nearest minor that these component instances would have to run to be within the skew limit.
    pub within: Minor,
    /// The first future kube-apiserver minor that is too new for these instances. `None` if today's is already too new,
    /// and for instances that are too new themselves.
    pub fails_from: Option<Minor>,
    /// The component instances that break the skew limit, sorted and without duplicates.
    pub subjects: Vec<Subject>,
    /// The number of instances. It can exceed the length of `subjects`, where two kube-proxies on one node are one entry.
    pub count: usize,
    /// The versions of the instances as reported, without duplicates.
    pub versions: Vec<String>,
}

/// Instances of a component that are more minors behind kube-apiserver than the skew policy allows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Behind {
    pub component: Component,
    /// The kube-apiserver minor for the comparison: today's newest, or a future one.
    pub apiserver: Minor,
    /// Whether `apiserver` is a future minor, and not one that runs today.
    pub is_ahead: bool,
    /// The instances that are too old, grouped by their minor, oldest first.
    pub groups: Vec<Group>,
    /// How many instances of the component were checked, including those within the policy.
    pub judged: usize,
    /// The affected nodes that run on AWS Fargate, sorted.
    pub fargate: Vec<String>,
    pub(crate) chosen: Option<&'static PlatformCloudManager>,
}

/// Instances of a component newer than the oldest kube-apiserver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Newer {
    pub component: Component,
    pub oldest: Minor,
    pub newest: Minor,
    /// The instances that are too new, grouped by their minor, oldest first.
    pub groups: Vec<Group>,
    /// How many instances of the component were checked, including those within the policy.
    pub judged: usize,
    /// The minor that the control plane goes back to, in a rollback.
    pub back_to: Option<Minor>,
    pub(crate) chosen: Option<&'static PlatformCloudManager>,
}

/// A kube-proxy and the kubelet on its node, whose minors are too far apart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pair {
    pub node: String,
    pub kubelet: Minor,
    /// The minor of the node's kube-proxy that is furthest from the kubelet's.
    pub kube_proxy: Minor,
    pub distance: u16,
    pub limit: Limit,
    /// The names of the kube-proxy pods whose minor is too far from the kubelet's, sorted.
    pub pods: Vec<String>,
    /// The versions of the kubelet and of the kube-proxy pods that are too far from it, as reported.
    pub versions: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spread {
    /// Whether the finding compares the minors of the kube-apiserver binaries, because the emulated minors are within the
    /// limit.
    pub by_binary: bool,
    pub distance: u16,
    pub limit: Limit,
    pub oldest: Minor,
    pub newest: Minor,
    /// All kube-apiservers by the minor that is compared (of the binary if `by_binary`), oldest first.
    pub instances: Vec<(Minor, Vec<Subject>)>,
    pub versions: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    pub version: String,
    pub minor: Minor,
    pub oldest: Minor,
    pub newest: Minor,
    /// How many minors kubectl may be away from the oldest and from the newest kube-apiserver.
    pub limit: Limit,
    /// The oldest and the newest kubectl that support all kube-apiservers; `None` if there is none.
    pub fitting: Option<(Minor, Minor)>,
}

/// An upgrade by more than one minor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Path {
    pub from: Minor,
    /// The minors on the way, with the target at the end.
    pub minors: Vec<Minor>,
}

/// A container runtime that is no longer supported from some kubelet minor on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Runtime {
    /// The name before `://` in `containerRuntimeVersion`.
    pub kind: &'static str,
    /// Each end of support for this runtime on the way to the target, with the sorted names of the affected nodes.
    pub ends: Vec<(&'static RuntimeEnd, Vec<String>)>,
    /// The versions that the nodes report, without duplicates.
    pub versions: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Nodes {
    pub nodes: Vec<String>,
    /// The versions that the kubelets of these nodes report, without duplicates, if they matter for the finding.
    pub versions: Vec<String>,
    /// The total that the finding's message compares the number of affected nodes with: the 17 in "2 of 17".
    pub of: usize,
}

/// Kubelets below the target whose nodes `--rollout` does not name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftBehind {
    pub target: Minor,
    /// Each future kube-apiserver minor that will be too new for some kubelets that `--rollout` omits, with the names of
    /// their nodes, sorted.
    pub refused: Vec<(Minor, Vec<String>)>,
    pub versions: Vec<String>,
    pub judged: usize,
    pub set_by: SetBy,
    pub source: String,
}

/// Where and why the upgrade plan stops before its target, because no further step is within the skew policy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoLegalPlan {
    /// The minor that cannot be reached; `None` if there is no plan at all.
    pub before: Option<Minor>,
    /// The node or instance that stops the plan.
    pub object: Option<String>,
    pub rule: Option<&'static str>,
}

impl Evidence {
    /// If the finding is about a cloud-controller-manager whose version the platform chooses, the description of how it
    /// chooses. No step of a plan can fix such a finding.
    pub(crate) const fn cloud_manager_if_platform_picks_version(
        &self,
    ) -> Option<&'static PlatformCloudManager> {
        match self {
            Self::Behind(Behind { chosen, .. }) | Self::Newer(Newer { chosen, .. }) => *chosen,
            _ => None,
        }
    }

    /// All affected nodes, sorted and without duplicates.
    pub fn nodes(&self) -> Vec<String> {
        let subjects = |groups: &[Group]| -> Vec<String> {
            let subjects = groups.iter().flat_map(|group| &group.subjects);
            subjects.filter_map(Subject::node).map(str::to_owned).collect()
        };
        let mut nodes = match self {
            Self::Behind(behind) => subjects(&behind.groups),
            Self::Newer(newer) | Self::MustGoFirst(MustGoFirst { newer, .. }) => subjects(&newer.groups),
            Self::Pair(pair) => vec![pair.node.clone()],
            Self::Spread(spread) => {
                let subjects = spread.instances.iter().flat_map(|(_, subjects)| subjects);
                subjects.filter_map(Subject::node).map(str::to_owned).collect()
            }
            Self::Client(_)
            | Self::Path(_)
            | Self::TooCompatible(_)
            | Self::TooFarBack(_)
            | Self::PlatformOffer(_) => Vec::new(),
            Self::Runtime(runtime) => runtime.ends.iter().flat_map(|(_, nodes)| nodes.clone()).collect(),
            Self::UnreadableKubelets(nodes) | Self::VirtualNodes(nodes) | Self::WithoutKubeProxy(nodes) => {
                nodes.nodes.clone()
            }
            Self::LeftBehind(left) => left.refused.iter().flat_map(|(_, nodes)| nodes.clone()).collect(),
            Self::UnknownNames(names) => names.clone(),
            Self::NoLegalPlan(stop) => stop.object.clone().into_iter().collect(),
        };
        nodes.sort_unstable();
        nodes.dedup();
        nodes
    }

    /// All affected versions as reported, sorted by release and without duplicates.
    pub fn versions(&self) -> Vec<String> {
        let of_groups = |groups: &[Group]| -> Vec<String> {
            groups.iter().flat_map(|group| group.versions.clone()).collect()
        };
        let mut versions = match self {
            Self::Behind(behind) => of_groups(&behind.groups),
            Self::Newer(newer) | Self::MustGoFirst(MustGoFirst { newer, .. }) => of_groups(&newer.groups),
            Self::Pair(pair) => pair.versions.clone(),
            Self::Spread(spread) => spread.versions.clone(),
            Self::Client(client) => vec![client.version.clone()],
            Self::Path(path) => path.minors.iter().map(Minor::to_string).collect(),
            Self::Runtime(runtime) => runtime.versions.clone(),
            Self::UnreadableKubelets(nodes) | Self::VirtualNodes(nodes) | Self::WithoutKubeProxy(nodes) => {
                nodes.versions.clone()
            }
            Self::LeftBehind(left) => left.versions.clone(),
            Self::UnknownNames(_)
            | Self::NoLegalPlan(_)
            | Self::TooCompatible(_)
            | Self::TooFarBack(_)
            | Self::PlatformOffer(_) => Vec::new(),
        };
        versions.sort_by_cached_key(|raw| {
            let release = raw.parse::<Version>().ok().map(|version| version.release());
            (release, raw.clone())
        });
        versions.dedup();
        versions
    }

    /// The strictest broken limit in minors, if there is one.
    pub fn limit(&self) -> Option<&Limit> {
        let of_groups = |groups: &'_ [Group]| -> Option<usize> {
            let minors = groups
                .iter()
                .enumerate()
                .filter_map(|(index, group)| match group.limit {
                    Limit::Minors { allowed, .. } => Some((allowed, index)),
                    Limit::MinCompatibility { .. } => None,
                });
            minors.min().map(|(_, index)| index)
        };
        match self {
            Self::Behind(Behind { groups, .. }) | Self::Newer(Newer { groups, .. }) => {
                of_groups(groups).map(|index| &groups[index].limit)
            }
            Self::Pair(Pair { limit, .. })
            | Self::Spread(Spread { limit, .. })
            | Self::Client(Client { limit, .. }) => Some(limit),
            _ => None,
        }
    }

    /// The URLs that a finding cites in addition to its rule's: the sources of a platform's or a custom policy's skew
    /// limits, and of the end of support for a container runtime.
    pub(super) fn additional_citation_urls(&self) -> Vec<&str> {
        let limits: Vec<&Limit> = match self {
            Self::Behind(Behind { groups, .. }) | Self::Newer(Newer { groups, .. }) => {
                groups.iter().map(|group| &group.limit).collect()
            }
            // The skew policy defines the order in which kubelets follow the control plane.
            Self::Runtime(runtime) => {
                let ends = runtime.ends.iter().map(|(end, _)| end.source);
                return ends.chain([runtimes::ORDER_SOURCE]).collect();
            }
            Self::UnknownNames(_) => return vec![POLICY_URL],
            Self::PlatformOffer(platform) => return vec![platform.source],
            Self::LeftBehind(left) if left.set_by != SetBy::Upstream => return vec![&left.source],
            _ => self.limit().into_iter().collect(),
        };
        let stricter = limits.into_iter().filter_map(|limit| match limit {
            Limit::Minors {
                set_by: SetBy::Platform(_) | SetBy::Custom(_),
                source,
                ..
            } => Some(source.as_str()),
            Limit::Minors { .. } | Limit::MinCompatibility { .. } => None,
        });
        stricter.collect()
    }
}

/// Components that are newer than the target of the rollback.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MustGoFirst {
    /// The components, compared with the minor that the control plane goes back to.
    pub newer: Newer,
    /// The affected nodes that run on AWS Fargate, sorted.
    pub fargate: Vec<String>,
}

impl MustGoFirst {
    /// A copy of this evidence in which `newer` replaces the components that are newer than the rollback target.
    #[must_use]
    pub fn with(&self, newer: Newer) -> Self {
        Self {
            newer,
            ..self.clone()
        }
    }
}

/// kube-apiservers report a minimum compatibility version (minCompatibility) that is above the target of the rollback.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TooCompatible {
    pub target: Minor,
    pub reported: Minor,
    /// The kube-apiservers that report the minCompatibility.
    pub apiservers: Vec<Subject>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TooFarBack {
    pub target: Minor,
    pub newest: Minor,
    /// The only minor that the control plane may go back to.
    pub nearest: Minor,
}
