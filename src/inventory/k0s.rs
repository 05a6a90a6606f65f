//! The controllers of k0s. A controller runs a kube-apiserver, often without a Node or a pod. Its `ControlNode` has its
//! version but is never deleted, so only its Lease shows whether it still runs.
//!
//! Source: <https://github.com/k0sproject/k0s/blob/main/docs/autopilot.md>, read 2026-08-21.

use jiff::Timestamp;

use super::component::{Component, Instance, InstanceSource};
use super::extras::{Controller, ExtraList, Extras};
use super::node::Node;
use super::read_gap::ReadFault;
use super::release::Release;
use super::selector::NodeSelector;
use super::version::Version;

pub(crate) const LEASE_NAMESPACE: &str = "kube-node-lease";
/// The prefix of the name of a controller's Lease. The host name follows it.
pub(crate) const LEASE_PREFIX: &str = "k0s-ctrl-";
/// A controller's Lease is live if it was renewed at most this many seconds before the newest Lease.
const LEASE_SECONDS: i64 = 60;
/// The most `ControlNode`s and Leases of k0s that are accepted. Each controller is compared with every other, so their
/// number is limited.
const MOST_OBJECTS: usize = 2000;

/// An API object that shows that a k0s controller exists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum K0sObject {
    ControlNode(Controller),
    Lease {
        hostname: String,
        /// When the Lease was renewed; `None` without a holder, as after a clean stop.
        renewed: Option<Timestamp>,
    },
}

/// Whether the version of the server or of any kubelet has the suffix of k0s.
pub(crate) fn is_k0s(observed: &super::observed::Observed) -> bool {
    let servers = observed
        .versions
        .iter()
        .map(|answer| &answer.git_version)
        .chain(&observed.told_version);
    let kubelets = observed
        .nodes
        .items()
        .iter()
        .filter_map(|node| node.kubelet_version.as_ref());
    servers
        .chain(kubelets)
        .any(|version| version.contains("+k0s") || version.contains("-k0s"))
}

/// Sets the k0s controllers in `extras` from these `ControlNode`s and Leases. They replace those of a saved dump.
pub(crate) fn set_k0s_controllers_from_objects(extras: &mut Extras, objects: Vec<K0sObject>) {
    if objects.len().max(extras.controllers.len()) > MOST_OBJECTS {
        let detail = Some("it shows more controllers than any cluster has".to_owned());
        extras.controllers.clear();
        extras
            .failed
            .push((ExtraList::ControlNodes, ReadFault::Garbled { detail }));
    } else if !objects.is_empty() {
        extras.controllers = controllers_from_objects(objects);
    }
    // A single controller must be running, because it has served these objects. Its Lease can mislead: on SQLite, k0s
    // 1.32 releases a Lease that no later release takes again.
    if let [only] = &mut extras.controllers[..] {
        only.is_live.take_if(|is_live| !*is_live);
    }
}

/// The controllers that these objects show, sorted. A Lease is live if it was renewed within a minute of the newest
/// one; the local clock is not used. A live Lease without a `ControlNode` is a controller of unknown version.
fn controllers_from_objects(objects: Vec<K0sObject>) -> Vec<Controller> {
    let (mut controllers, mut leases) = (Vec::new(), Vec::new());
    for object in objects {
        match object {
            K0sObject::ControlNode(controller) => controllers.push(controller),
            K0sObject::Lease { hostname, renewed } => leases.push((renewed, hostname)),
        }
    }
    // If a Lease occurs twice, the newer copy is applied last.
    leases.sort();
    let newest = leases.last().and_then(|(renewed, _)| *renewed);
    for (renewed, hostname) in leases {
        let age = newest
            .zip(renewed)
            .map(|(newest, own)| newest.duration_since(own));
        let is_live = age.is_some_and(|age| age.as_secs() <= LEASE_SECONDS);
        let mut is_known = false;
        for controller in controllers.iter_mut().filter(|it| it.runs_on_host(&hostname)) {
            (controller.is_live, is_known) = (Some(is_live), true);
        }
        if is_live && !is_known {
            controllers.push(Controller {
                name: hostname.clone(),
                hostname,
                version: None,
                is_live: Some(true),
            });
        }
    }
    controllers.sort();
    controllers.dedup();
    controllers
}

impl Controller {
    /// Whether the controller runs on this host. Letter case is ignored, because a Node and a Lease have the host's name
    /// in lower case.
    pub(crate) fn runs_on_host(&self, host: &str) -> bool {
        self.name.eq_ignore_ascii_case(host) || self.hostname.eq_ignore_ascii_case(host)
    }

    pub(crate) fn is_named_by(&self, selector: &NodeSelector) -> bool {
        matches!(selector, NodeSelector::Node(name) if self.runs_on_host(name))
    }

    pub(crate) fn parsed_version(&self) -> Option<Version> {
        self.version.as_deref()?.parse().ok()
    }

    /// Whether one of these instances is the controller's kube-apiserver.
    pub(crate) fn has_apiserver_among(&self, instances: &[Instance]) -> bool {
        instances.iter().any(|it| self.is_own_apiserver(it))
    }

    fn is_own_apiserver(&self, instance: &Instance) -> bool {
        instance.component == Component::KubeApiserver
            && instance.node.as_ref().is_some_and(|it| self.runs_on_host(it))
    }
}

/// Adds a kube-apiserver to `instances` for each running k0s controller. The only controller of a cluster may have no
/// Lease; it counts as running if its version fits `version_endpoint_release`, the answer of `/version`. Only a
/// `ControlNode` shows the k0s build number, so its version also replaces one that was taken from a kubelet.
pub(super) fn add_apiservers_of_k0s_controllers(
    instances: &mut Vec<Instance>,
    controllers: &[Controller],
    nodes: &[Node],
    version_endpoint_release: Option<Release>,
) {
    let known = instances.len();
    for controller in controllers {
        let Some(version) = controller.parsed_version() else {
            continue;
        };
        let is_its = |other: Release| other.may_equal(Release::of(&version));
        if !controller
            .is_live
            .unwrap_or(controllers.len() == 1 && version_endpoint_release.is_some_and(is_its))
        {
            continue;
        }
        if let Some(own) = instances[..known]
            .iter_mut()
            .find(|it| controller.is_own_apiserver(it))
        {
            if own.from == InstanceSource::ServerNode
                && own.version.as_ref().map(Release::of).is_some_and(is_its)
            {
                own.version = Some(version);
            }
            continue;
        }
        let node = nodes.iter().find(|node| controller.runs_on_host(&node.name));
        instances.push(Instance {
            component: Component::KubeApiserver,
            name: controller.name.clone(),
            node: Some(node.map_or(&controller.name, |node| &node.name).clone()),
            version: Some(version),
            emulated: None,
            from: InstanceSource::ServerNode,
            image: None,
            judged: true,
        });
    }
}
