//! The static pods of a control plane: which of them a host lacks, and the members of etcd.
//!
//! A static pod with a broken manifest does not fail. The kubelet removes it, so only its absence shows the fault.

use std::collections::BTreeSet;

use super::component::Component;
use super::component_pod::{claims, is_etcd};
use super::health::Unwell;
use super::image::Reference;
use super::observed::{ObservedPod, non_empty};
use super::platform::Platform;
use super::read_gap::Resource;
use super::{Inventory, Node};

/// What every control-plane host runs.
const ON_EVERY_HOST: [Component; 3] = [
    Component::KubeApiserver,
    Component::KubeControllerManager,
    Component::KubeScheduler,
];

/// The pods that the cluster shows. `--assume` does not change them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct StaticPods {
    /// The components with their nodes. A trimmed dump may not name the node.
    present: BTreeSet<(Component, Option<String>)>,
    /// Sorted.
    pub(crate) etcd: Vec<EtcdMember>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct EtcdMember {
    pub(crate) pod: String,
    pub(crate) node: Option<String>,
    /// Its container, if that does not run.
    pub(super) unwell: Option<Unwell>,
    /// The numbers in the tag of its image.
    version: Option<semver::Version>,
}

/// The components that a control-plane host has no pod of.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Missing {
    pub(crate) components: Vec<Component>,
    /// Whether it lacks its member of etcd.
    pub(crate) etcd: bool,
    /// What shows the cause on that host.
    pub(crate) look_at: &'static str,
}

impl StaticPods {
    pub(super) fn of(pods: &[ObservedPod], hosted: Option<&str>) -> Self {
        let mut found = Self::default();
        for pod in pods {
            let node = || non_empty(pod.node.as_deref()).map(str::to_owned);
            if is_etcd(&pod.meta, hosted) {
                let own = pod.containers.iter().min_by_key(|it| it.name != "etcd");
                found.etcd.push(EtcdMember {
                    pod: pod.meta.name.clone(),
                    node: node(),
                    version: own.and_then(|it| etcd_version(it.image.as_deref()?)),
                    unwell: own.and_then(|container| Unwell::of(pod, container)),
                });
            } else if !pod.has_ended() {
                let components = claims(pod, hosted).into_iter().map(|claim| claim.component);
                let components = components.filter(|it| ON_EVERY_HOST.contains(it));
                found.present.extend(components.map(|it| (it, node())));
            }
        }
        found.etcd.sort();
        found
    }

    /// Of the members that show their version.
    pub(crate) fn oldest_etcd(&self) -> Option<&semver::Version> {
        self.etcd.iter().filter_map(|it| it.version.as_ref()).min()
    }

    /// Whether every host with a kube-apiserver has a member, and every member shows its version.
    pub(crate) fn shows_all_etcd(&self) -> bool {
        let mut hosts = self
            .present
            .iter()
            .filter(|(it, _)| *it == Component::KubeApiserver);
        hosts.all(|(_, host)| self.etcd.iter().any(|it| it.node == *host))
            && self.etcd.iter().all(|it| it.version.is_some())
    }

    /// The Ready control-plane hosts that lack a component, although another host has it or they have the other two,
    /// or that lack the member of etcd which another has.
    pub(super) fn missing<'a>(&self, inventory: &'a Inventory) -> Vec<(&'a Node, Missing)> {
        let platform = inventory.platform.as_ref().map(|it| it.platform.spec());
        let look_at = match platform.and_then(|spec| spec.static_pods) {
            Some(hint) if !inventory.leaves_out(Resource::Pods) => hint.text,
            _ => return Vec::new(),
        };
        let has = |component, node: &Node| self.present.contains(&(component, Some(node.name.clone())));
        let hosts = inventory.nodes.iter();
        let hosts: Vec<&Node> = hosts
            .filter(|node| node.is_control_plane() && node.virtual_node.is_none())
            .collect();
        let [apiserver, manager, scheduler] =
            ON_EVERY_HOST.map(|it| (it, hosts.iter().any(|host| has(it, host))));
        let has_member = |host: &Node| self.etcd.iter().any(|it| it.node.as_ref() == Some(&host.name));
        // With stacked etcd, kubeadm puts a member on every control-plane host.
        let is_stacked = inventory
            .platform
            .as_ref()
            .is_some_and(|it| it.platform == Platform::Kubeadm)
            && hosts.iter().any(|host| has_member(host))
            && self.etcd.iter().all(|it| it.node.is_some());
        let of_host = |&host: &&'a Node| {
            let mut lacking = vec![apiserver, manager, scheduler];
            lacking.retain(|(it, _)| !has(*it, host) && !self.present.contains(&(*it, None)));
            let has_two = ON_EVERY_HOST.iter().filter(|it| has(**it, host)).count() == 2;
            lacking.retain(|(_, is_on_another)| has_two || *is_on_another);
            let components: Vec<Component> = lacking.into_iter().map(|(it, _)| it).collect();
            let etcd = is_stacked && !has_member(host);
            (etcd || !components.is_empty()).then_some((
                host,
                Missing {
                    components,
                    etcd,
                    look_at,
                },
            ))
        };
        let ready = hosts.iter().filter(|host| !host.is_not_ready());
        ready.filter_map(of_host).collect()
    }
}

/// The `-0` of `3.6.4-0` numbers the image, and is no pre-release.
fn etcd_version(image: &str) -> Option<semver::Version> {
    let tag: semver::Version = Reference::parse(image)
        .tag?
        .trim_start_matches('v')
        .parse()
        .ok()?;
    Some(semver::Version::new(tag.major, tag.minor, tag.patch))
}
