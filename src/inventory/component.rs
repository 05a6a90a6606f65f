//! The components that the policy covers, by Kubernetes' own names; their running instances in the control plane; and
//! the namespaces in which they run.

use std::fmt;

use compact_str::CompactString;

use super::observed::Meta;
use super::version::{Minor, Version};

/// A component of Kubernetes, in the order of an upgrade.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Component {
    KubeApiserver,
    KubeControllerManager,
    KubeScheduler,
    CloudControllerManager,
    Kubelet,
    KubeProxy,
    /// The kubectl on the user's machine.
    Kubectl,
}

impl Component {
    pub const ALL: [Self; 7] = [
        Self::KubeApiserver,
        Self::KubeControllerManager,
        Self::KubeScheduler,
        Self::CloudControllerManager,
        Self::Kubelet,
        Self::KubeProxy,
        Self::Kubectl,
    ];

    /// The components that are upgraded after the apiservers in each control plane upgrade.
    pub const MANAGERS: [Self; 3] = [
        Self::KubeControllerManager,
        Self::KubeScheduler,
        Self::CloudControllerManager,
    ];

    /// The components that a DaemonSet may run in any namespace.
    pub(crate) const ADD_ONS: [Self; 2] = [Self::CloudControllerManager, Self::KubeProxy];

    /// The components that run as pods.
    pub(crate) const PODS: [Self; 5] = [
        Self::KubeApiserver,
        Self::KubeControllerManager,
        Self::KubeScheduler,
        Self::CloudControllerManager,
        Self::KubeProxy,
    ];

    pub const fn name(self) -> &'static str {
        match self {
            Self::KubeApiserver => "kube-apiserver",
            Self::KubeControllerManager => "kube-controller-manager",
            Self::KubeScheduler => "kube-scheduler",
            Self::CloudControllerManager => "cloud-controller-manager",
            Self::Kubelet => "kubelet",
            Self::KubeProxy => "kube-proxy",
            Self::Kubectl => "kubectl",
        }
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|component| component.name() == name)
    }

    /// Whether this component is upgraded after the apiservers in a control plane upgrade.
    pub fn is_manager(self) -> bool {
        Self::MANAGERS.contains(&self)
    }
}

impl fmt::Display for Component {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// A running instance of a control-plane component.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Instance {
    pub component: Component,
    /// The name of the instance: that of its pod or its server node, or the version in its answer to `/version`.
    pub name: String,
    pub node: Option<String>,
    /// The version of the instance's binary; `None` if it is unread or not a version of Kubernetes.
    pub version: Option<Version>,
    /// The minor that the instance emulates, if it is known and differs from the binary's.
    pub emulated: Option<Minor>,
    pub from: InstanceSource,
    /// The image in the pod's spec.
    pub image: Option<String>,
    /// Whether the policy judges this instance: `false` for a cloud-controller-manager with its own version numbers, and
    /// for an instance with an unread version.
    pub judged: bool,
}

impl Instance {
    /// Whether this instance was seen as a pod, whichever source gave its version.
    pub(crate) fn is_pod(&self) -> bool {
        self.from == InstanceSource::Pod || self.image.is_some()
    }

    /// The minor that the policy judges: the emulated one, else that of the binary.
    pub fn effective(&self) -> Option<Minor> {
        self.emulated
            .or_else(|| self.version.as_ref().map(Version::minor))
    }

    /// The minor of the instance's binary, or the emulated one if only that is known.
    pub fn binary(&self) -> Option<Minor> {
        self.version.as_ref().map(Version::minor).or(self.emulated)
    }
}

/// Where an instance's version comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum InstanceSource {
    /// The version comes from `/version`, or from a dump's `kubectl version`.
    Version,
    /// The user gave the version with `--server-version`.
    Given,
    Pod,
    /// The version is that of the kubelet, on a node that runs kubelet and kube-apiserver from one binary: k3s, RKE2,
    /// `MicroK8s`, Canonical Kubernetes, k0s.
    ServerNode,
    ClusterOperator,
    /// The user gave the version with `--assume`.
    Assumed,
}

impl InstanceSource {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Version => "version",
            Self::Given => "told",
            Self::Pod => "pod",
            Self::ServerNode => "serverNode",
            Self::ClusterOperator => "clusterOperator",
            Self::Assumed => "assumed",
        }
    }
}

/// Sorts instances by component, name, node and all other fields, so that the order is always the same.
pub(super) fn sort_instances(instances: &mut [Instance]) {
    let key = |instance: &Instance| {
        (
            instance.component,
            instance.name.clone(),
            instance.node.clone(),
            instance.version.as_ref().map(|version| version.raw().to_owned()),
            instance.emulated,
            instance.from,
            instance.image.clone(),
        )
    };
    instances.sort_by_cached_key(key);
}

/// The namespace of a cluster's own components.
pub(crate) const COMPONENT_NAMESPACE: &str = "kube-system";

/// The namespace of OpenShift's kube-proxy, if it uses one.
pub(crate) const OPENSHIFT_PROXY_NAMESPACE: &str = "openshift-kube-proxy";

/// The namespaces of OpenShift, each with the one component that runs there.
const OPENSHIFT_NAMESPACES: [(&str, Component); 4] = [
    ("openshift-kube-apiserver", Component::KubeApiserver),
    (
        "openshift-kube-controller-manager",
        Component::KubeControllerManager,
    ),
    ("openshift-kube-scheduler", Component::KubeScheduler),
    (OPENSHIFT_PROXY_NAMESPACE, Component::KubeProxy),
];

/// A DaemonSet of a component outside the component namespaces.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Outside {
    pub namespace: CompactString,
    pub name: CompactString,
}

impl Outside {
    /// The DaemonSet that owns a pod outside the component namespaces; `None` for any other pod.
    pub(super) fn of(pod: &Meta, hosted_namespace: Option<&str>) -> Option<Self> {
        let (namespace, owner) = (pod.namespace.as_deref()?, pod.owner.as_ref()?);
        (Namespace::of(Some(namespace), hosted_namespace) == Namespace::Outside && owner.kind == "DaemonSet")
            .then(|| Self {
                namespace: namespace.into(),
                name: owner.name.clone(),
            })
    }
}

/// Which components run in a namespace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Namespace {
    /// kube-system, which has the cluster's own components.
    System,
    /// The namespace of the hosted control plane that `-n` names.
    Hosted,
    /// A namespace in which OpenShift runs this one component.
    OpenShift(Component),
    /// Any other namespace of the cluster. A DaemonSet there may run an add-on, and any other pod may be another cluster's.
    Outside,
    /// Any namespace other than the one that `-n` names, if a hosted control plane is judged.
    Elsewhere,
}

impl Namespace {
    pub(super) fn of(namespace: Option<&str>, hosted_namespace: Option<&str>) -> Self {
        match (
            namespace.filter(|namespace| !namespace.is_empty()),
            hosted_namespace,
        ) {
            (Some(namespace), Some(hosted_namespace)) if namespace == hosted_namespace => Self::Hosted,
            (_, Some(_)) => Self::Elsewhere,
            // An object without a namespace was probably trimmed, and belongs to the namespace that was searched.
            (None | Some(COMPONENT_NAMESPACE), None) => Self::System,
            (Some(namespace), None) => OPENSHIFT_NAMESPACES
                .iter()
                .find(|(own, _)| *own == namespace)
                .map_or(Self::Outside, |(_, component)| Self::OpenShift(*component)),
        }
    }
}

/// Whether components of the judged cluster run in that namespace.
pub(crate) fn is_component_namespace(namespace: Option<&str>, hosted_namespace: Option<&str>) -> bool {
    !matches!(
        Namespace::of(namespace, hosted_namespace),
        Namespace::Outside | Namespace::Elsewhere
    )
}

/// Whether a pod in that namespace proves that the component pods were read. OpenShift's kube-proxies run in a separate
/// namespace and prove nothing about its control plane.
pub(super) fn proves_component_pods_were_read(
    namespace: Option<&str>,
    hosted_namespace: Option<&str>,
) -> bool {
    is_component_namespace(namespace, hosted_namespace)
        && Namespace::of(namespace, hosted_namespace) != Namespace::OpenShift(Component::KubeProxy)
}

/// Whether that namespace contains a part of OpenShift's own control plane.
pub(super) fn is_openshift_control_plane(namespace: Option<&str>, hosted_namespace: Option<&str>) -> bool {
    matches!(Namespace::of(namespace, hosted_namespace), Namespace::OpenShift(component) if component != Component::KubeProxy)
}
