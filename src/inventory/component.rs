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

    /// Whether this is kube-controller-manager, kube-scheduler or cloud-controller-manager, which are upgraded after the
    /// kube-apiservers.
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
    /// The version of the instance's binary; `None` if it could not be read or is not a version of Kubernetes.
    pub version: Option<Version>,
    /// The minor that the instance emulates, if it is known and differs from the binary's.
    pub emulated: Option<Minor>,
    pub from: InstanceSource,
    /// The image in the pod's spec.
    pub image: Option<String>,
    /// Whether the skew rules apply to this instance: `false` for a cloud-controller-manager with its own version
    /// numbers, and for an instance with an unknown version.
    pub judged: bool,
}

impl Instance {
    /// Whether this instance was seen as a pod, whichever source gave its version.
    pub(crate) fn is_pod(&self) -> bool {
        self.from == InstanceSource::Pod || self.image.is_some()
    }

    /// The minor that the skew policy is applied to: the one that the instance emulates, else that of its binary.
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
    /// The version is that in the template of a DaemonSet whose pods could not be read.
    Template,
    /// The version is that of a k0s controller's `ControlNode`. Only a report tells it from [`Self::ServerNode`].
    ControlNode,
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
            Self::Pod | Self::Template => "pod",
            Self::ControlNode => "controlNode",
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

/// A DaemonSet that runs kube-proxy or a cloud-controller-manager outside kube-system and OpenShift's component
/// namespaces.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct DaemonSetOutsideKubeSystem {
    pub namespace: CompactString,
    pub name: CompactString,
}

impl DaemonSetOutsideKubeSystem {
    /// The DaemonSet that owns this pod, if the pod is outside kube-system and OpenShift's component namespaces; `None`
    /// for any other pod, and always if a hosted control plane is checked.
    pub(super) fn owning_pod(pod: &Meta, hosted_namespace: Option<&str>) -> Option<Self> {
        let (namespace, owner) = (pod.namespace.as_deref()?, pod.owner.as_ref()?);
        (NamespaceKind::of(Some(namespace), hosted_namespace) == NamespaceKind::Outside
            && owner.kind == "DaemonSet")
            .then(|| Self {
                namespace: namespace.into(),
                name: owner.name.clone(),
            })
    }
}

/// The kind of a namespace, which decides the components that its pods may run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NamespaceKind {
    /// kube-system, which has the cluster's own components.
    System,
    /// The namespace of the hosted control plane that `-n` names.
    Hosted,
    /// A namespace in which OpenShift runs this one component.
    OpenShift(Component),
    /// Any other namespace of the cluster. A DaemonSet there may run kube-proxy or a cloud-controller-manager; any other
    /// pod may belong to another cluster.
    Outside,
    /// Any namespace other than the one that `-n` names, if the run checks the hosted control plane in that one.
    Elsewhere,
}

impl NamespaceKind {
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

/// Whether components of the checked cluster run in that namespace: kube-system or one of OpenShift's, or only
/// `hosted_namespace` (from `-n`) if that is given.
pub(crate) fn is_component_namespace(namespace: Option<&str>, hosted_namespace: Option<&str>) -> bool {
    !matches!(
        NamespaceKind::of(namespace, hosted_namespace),
        NamespaceKind::Outside | NamespaceKind::Elsewhere
    )
}

/// Whether finding a pod in that namespace proves that the input includes the control plane's pods. OpenShift's
/// kube-proxies run in a separate namespace and prove nothing about its control plane.
pub(super) fn pod_in_namespace_proves_control_plane_read(
    namespace: Option<&str>,
    hosted_namespace: Option<&str>,
) -> bool {
    is_component_namespace(namespace, hosted_namespace)
        && NamespaceKind::of(namespace, hosted_namespace) != NamespaceKind::OpenShift(Component::KubeProxy)
}

/// Whether that namespace contains a part of OpenShift's own control plane.
pub(super) fn is_openshift_control_plane_namespace(
    namespace: Option<&str>,
    hosted_namespace: Option<&str>,
) -> bool {
    matches!(NamespaceKind::of(namespace, hosted_namespace), NamespaceKind::OpenShift(component) if component != Component::KubeProxy)
}
