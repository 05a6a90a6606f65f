//! The static pods of a control plane: which of them a host lacks, and the members of etcd.
//!
//! A static pod with a broken manifest does not fail. The kubelet removes it, so only its absence shows the fault.

use std::collections::BTreeSet;

use super::component::Component;
use super::component_pod::ComponentInPod;
use super::health::UnhealthyContainer;
use super::image::ImageReference;
use super::observed::{Meta, ObservedPod, non_empty};
use super::platform::Platform;
use super::read_gap::Resource;
use super::risk_pods::{is_etcd_member_pod, is_wrapped_etcd_pod};
use super::{BindingKind, Inventory, Node};
use crate::platforms::{Source, SourcedHint, kubeadm, rke2};

/// The components that every control-plane host runs.
const ON_EVERY_HOST: [Component; 3] = [
    Component::KubeApiserver,
    Component::KubeControllerManager,
    Component::KubeScheduler,
];

/// The pods of the control plane and of etcd that the cluster shows. `--assume` does not change them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct StaticPods {
    /// Each control plane component that has a pod, with the name of that pod's node. A dump with trimmed fields may not
    /// name the node.
    present: BTreeSet<(Component, Option<String>)>,
    /// The members of etcd, sorted.
    pub(crate) etcd: Vec<EtcdMember>,
    /// The members that run inside another program, sorted. Only their health counts: the version of their image is not
    /// etcd's, and a host has one for each of several clusters of etcd.
    pub(super) wrapped_etcd: Vec<EtcdMember>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct EtcdMember {
    pub(crate) pod: String,
    pub(crate) node: Option<String>,
    /// The member's container, if that does not run.
    pub(super) unwell: Option<UnhealthyContainer>,
    /// The version of etcd, from the numbers in the tag of the member's image.
    pub(crate) version: Option<semver::Version>,
}

/// The static pods that a host of the control plane or of etcd lacks.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct MissingStaticPods {
    pub(crate) components: Vec<Component>,
    /// Whether the host lacks its member of etcd.
    pub(crate) etcd: bool,
    /// Advice on where to look on the host for why the pods are missing.
    pub(crate) look_at: &'static str,
    pub(crate) source: Source,
}

impl StaticPods {
    pub(super) fn find_control_plane_and_etcd_pods(
        all_pods: &[ObservedPod],
        component_pods: &[(&ObservedPod, ComponentInPod<'_>)],
        hosted_namespace: Option<&str>,
    ) -> Self {
        let node = |pod: &ObservedPod| non_empty(pod.node.as_deref()).map(str::to_owned);
        let members = |is_member: fn(&Meta, Option<&str>) -> bool| {
            let pods = all_pods
                .iter()
                .filter(|pod| is_member(&pod.meta, hosted_namespace));
            let members = pods.map(|pod| {
                let own = pod.containers.iter().min_by_key(|it| it.name != "etcd");
                EtcdMember {
                    pod: pod.meta.name.clone(),
                    node: node(pod),
                    version: own.and_then(|it| etcd_version(it.image.as_deref()?)),
                    unwell: own
                        .and_then(|container| UnhealthyContainer::if_unhealthy_or_never_run(pod, container)),
                }
            });
            let mut members: Vec<EtcdMember> = members.collect();
            members.sort();
            members
        };
        let present = component_pods.iter().filter(|(pod, claim)| {
            ON_EVERY_HOST.contains(&claim.component)
                && !pod.has_ended()
                && !is_etcd_member_pod(&pod.meta, hosted_namespace)
        });
        let present = present.map(|(pod, claim)| (claim.component, node(pod))).collect();
        Self {
            present,
            etcd: members(is_etcd_member_pod),
            wrapped_etcd: members(is_wrapped_etcd_pod),
        }
    }

    /// The oldest version of etcd. Members whose image shows no version are ignored.
    pub(crate) fn oldest_etcd_version(&self) -> Option<&semver::Version> {
        self.etcd.iter().filter_map(|it| it.version.as_ref()).min()
    }

    /// Whether every control plane node has its member of etcd, and none of those nodes is missing.
    pub(crate) fn shows_all_etcd_members(&self, inventory: &Inventory) -> bool {
        let has_member = |host: Option<&String>| self.etcd.iter().any(|it| it.node.as_ref() == host);
        let mut nodes = inventory
            .nodes
            .iter()
            .filter(|it| it.is_control_plane_or_etcd_host());
        let mut apiservers = self
            .present
            .iter()
            .filter(|(it, _)| *it == Component::KubeApiserver);
        nodes.all(|it| has_member(Some(&it.name)))
            && apiservers.all(|(_, host)| has_member(host.as_ref()))
            && inventory.running <= Some(self.etcd.len())
            && !inventory.may_lack_objects_of(Resource::Nodes)
    }

    /// Whether all members of etcd were found, and each shows its version.
    pub(crate) fn shows_all_etcd_versions(&self, inventory: &Inventory) -> bool {
        self.shows_all_etcd_members(inventory) && self.etcd.iter().all(|it| it.version.is_some())
    }

    /// The Ready control plane and etcd nodes that lack the static pod of a component or of etcd, each with what it
    /// lacks.
    pub(super) fn hosts_with_missing_static_pods<'a>(
        &self,
        inventory: &'a Inventory,
    ) -> Vec<(&'a Node, MissingStaticPods)> {
        let Some(layout) = StaticPodLayout::for_detected_platform(inventory)
            .filter(|_| !inventory.may_lack_objects_of(Resource::Pods))
        else {
            return Vec::new();
        };
        let hosts = inventory.nodes.iter();
        let hosts: Vec<&Node> = hosts
            .filter(|node| (layout.is_host)(node) && node.virtual_node.is_none())
            .collect();
        let has_member = |host: &Node| self.etcd.iter().any(|it| it.node.as_ref() == Some(&host.name));
        let is_stacked = layout.may_stack_etcd
            && hosts.iter().any(|host| has_member(host))
            && self.etcd.iter().all(|it| it.node.is_some());
        let comes_or_goes = |host: &Node| {
            host.machine.has_deletion_time
                || host.has_apiserver && !ON_EVERY_HOST.iter().any(|it| self.has_pod_on(*it, host))
        };
        let of_host = |&host: &&'a Node| {
            let (components, is_settled) = if layout.is_only_etcd {
                (Vec::new(), !comes_or_goes(host))
            } else {
                (self.components_missing_on(host, &hosts), true)
            };
            let etcd = is_stacked && is_settled && !has_member(host);
            (etcd || !components.is_empty()).then_some((
                host,
                MissingStaticPods {
                    components,
                    etcd,
                    look_at: layout.hint.text,
                    source: layout.hint.source,
                },
            ))
        };
        let ready = hosts.iter().filter(|host| !host.is_not_ready());
        ready.filter_map(of_host).collect()
    }

    /// The control plane components whose pod is missing on `host`. A pod counts as missing if another of `all_hosts`
    /// runs that component, or if `host` runs the other two of kube-apiserver, kube-controller-manager and
    /// kube-scheduler.
    fn components_missing_on(&self, host: &Node, all_hosts: &[&Node]) -> Vec<Component> {
        let has_two = ON_EVERY_HOST
            .iter()
            .filter(|it| self.has_pod_on(**it, host))
            .count()
            == 2;
        let is_lacking = |&it: &Component| {
            !self.has_pod_on(it, host)
                && !self.present.contains(&(it, None))
                && (has_two || all_hosts.iter().any(|other| self.has_pod_on(it, other)))
        };
        ON_EVERY_HOST.into_iter().filter(is_lacking).collect()
    }

    fn has_pod_on(&self, component: Component, host: &Node) -> bool {
        self.present.contains(&(component, Some(host.name.clone())))
    }
}

/// Which nodes of a platform must all run the same static pods, and which of those pods can be reported as missing.
struct StaticPodLayout {
    is_host: fn(&Node) -> bool,
    /// Whether etcd may run on the control plane hosts ("stacked"). If one host then has an etcd pod, all must have one.
    may_stack_etcd: bool,
    /// Whether only etcd's pod can be reported as missing, because the platform replaces its control plane nodes, or lets
    /// each of them disable components.
    is_only_etcd: bool,
    hint: SourcedHint,
}

impl StaticPodLayout {
    fn for_detected_platform(inventory: &Inventory) -> Option<Self> {
        let platform = inventory.platform.as_ref()?.platform;
        if let Some(hint) = platform.spec().static_pods {
            return Some(Self {
                is_host: |node| node.has_apiserver,
                may_stack_etcd: platform == Platform::Kubeadm,
                is_only_etcd: false,
                hint,
            });
        }
        let mut detected = inventory.distribution.iter().chain(&inventory.platform);
        let (is_host, hint): (fn(&Node) -> bool, _) = if detected.any(|it| it.platform == Platform::Rke2) {
            (Node::has_etcd_role, rke2::LOGS)
        } else {
            // The machines of a KubeadmControlPlane.
            let is_machine = |node: &Node| {
                node.binding
                    .is_some_and(|it| it.kind == BindingKind::ClusterApiMachine)
            };
            (is_machine, kubeadm::SPEC.static_pods?)
        };
        Some(Self {
            is_host,
            may_stack_etcd: true,
            is_only_etcd: true,
            hint,
        })
    }
}

/// The version in the tag of an etcd image. The `-0` of `3.6.4-0` numbers the image, and is no pre-release.
fn etcd_version(image: &str) -> Option<semver::Version> {
    let tag: semver::Version = ImageReference::parse(image)
        .tag?
        .trim_start_matches('v')
        .parse()
        .ok()?;
    Some(semver::Version::new(tag.major, tag.minor, tag.patch))
}
