//! Whether a node or a component must run, and whether it does. `wait`, the risks (and so `--verify`), the goal and the
//! runbook all use this module. What the input does not show counts as running.

use foldhash::{HashMap, HashSet};

use super::component::Component;
use super::extras::Controller;
use super::gap::WhyUnread;
use super::health::UnhealthyContainer;
use super::image::ImageReference;
use super::read_gap::Resource;
use super::selector::NodeSelector;
use super::static_pods::MissingStaticPods;
use super::{Instance, Inventory, KubeProxy, Node, ProxyUpgradeUnit};

/// Why a node or a component that should be running is not.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum DownReason {
    /// This node is NotReady. The status of its pods is no longer updated.
    Node(String),
    Container(UnhealthyContainer),
    /// The Lease of this k0s controller is released or stale.
    Controller(String),
    /// k3s or RKE2 reports that the member of etcd on this node has no vote.
    NoVote(String),
    /// The named control plane or etcd node lacks these static pods.
    Missing(String, MissingStaticPods),
}

impl DownReason {
    pub(crate) fn of_not_ready_node(node: &Node) -> Option<Self> {
        (node.is_not_ready() && !node.is_being_removed_or_stopped()).then(|| Self::Node(node.name.clone()))
    }
}

pub(crate) struct ClusterHealth<'a> {
    inventory: &'a Inventory,
    /// The names of the nodes that are being removed or were stopped on purpose. The sets of nodes here hold names,
    /// because a pod has only the name of its node.
    leaving: HashSet<&'a str>,
    not_ready: HashSet<&'a str>,
    /// The names of deleted nodes that still have a kube-proxy. The pods of a Node are removed a while after it.
    gone: HashSet<&'a str>,
    /// The containers that never ran, by component and pod. Their status may not say so yet.
    pending: HashMap<(Component, &'a str), UnhealthyContainer>,
    /// By node name, the kube-proxy pod that has ended on each node that has no other kube-proxy.
    ended: HashMap<&'a str, UnhealthyContainer>,
    missing: Vec<(&'a Node, MissingStaticPods)>,
    /// The nodes with the role `etcd` whose member has no vote.
    without_vote: Vec<&'a Node>,
}

impl<'a> ClusterHealth<'a> {
    pub(crate) fn of(inventory: &'a Inventory) -> Self {
        let such = |is: fn(&Node) -> bool| {
            inventory
                .nodes
                .iter()
                .filter(move |it| is(it))
                .map(|it| it.name.as_str())
        };
        let unlisted = inventory.stray_proxies.iter().filter_map(|it| it.node.as_deref());
        let has_all_nodes = !inventory.may_lack_objects_of(Resource::Nodes);
        let unread = |why| inventory.unread.iter().filter(move |pod| pod.why == why);
        Self {
            inventory,
            without_vote: (inventory.nodes.iter())
                .filter(|it| it.machine.lacks_etcd_vote && it.has_etcd_role())
                .collect(),
            leaving: such(Node::is_being_removed_or_stopped).collect(),
            not_ready: such(Node::is_not_ready).collect(),
            gone: unlisted.filter(|_| has_all_nodes).collect(),
            missing: inventory
                .details
                .static_pods
                .hosts_with_missing_static_pods(inventory),
            pending: unread(WhyUnread::NeverRan)
                .map(|pod| {
                    (
                        (pod.component, pod.pod.as_str()),
                        UnhealthyContainer::of_pending_or_ended_pod(pod),
                    )
                })
                .collect(),
            ended: unread(WhyUnread::Ended)
                .filter_map(|pod| {
                    Some((
                        pod.node.as_deref()?,
                        UnhealthyContainer::of_pending_or_ended_pod(pod),
                    ))
                })
                .collect(),
        }
    }

    /// Whether this kube-proxy must reach the target version for an upgrade or a `kubectl skew wait` to be complete. It
    /// need not, for example, if it is a DaemonSet's pod on a node that is being removed or is stopped: nothing updates
    /// it there.
    pub(crate) fn must_proxy_reach_target(&self, proxy: &KubeProxy) -> bool {
        match proxy.node.as_deref() {
            Some(node) if self.leaving.contains(node) => {
                proxy.unit == ProxyUpgradeUnit::Static && proxy.version.is_some()
            }
            Some(node) if self.gone.contains(node) => {
                !self.pending.contains_key(&(Component::KubeProxy, &proxy.pod))
            }
            _ => true,
        }
    }

    pub(crate) fn why_proxy_is_down(&self, proxy: &KubeProxy) -> Option<DownReason> {
        let node = proxy.node.as_deref();
        if node.is_some_and(|it| self.leaving.contains(it) || self.gone.contains(it)) {
            return None;
        }
        self.why_node_or_container_is_down(
            node,
            self.unhealthy_or_pending_container(Component::KubeProxy, &proxy.pod),
        )
    }

    /// Why a node has no running kube-proxy, if its only one has ended, as after an eviction.
    pub(crate) fn why_down_if_only_proxy_ended(&self, node: &Node) -> Option<DownReason> {
        let pod = self
            .ended
            .get(node.name.as_str())
            .filter(|_| !node.is_being_removed_or_stopped())?;
        self.why_node_or_container_is_down(Some(&node.name), Some(pod))
    }

    /// Why this instance does not run. A pod that has been replaced, or whose worker is leaving, need not, unless it
    /// is [stranded](Self::stranded_cloud_managers).
    pub(crate) fn why_instance_is_down(&self, instance: &Instance) -> Option<DownReason> {
        if instance
            .node
            .as_deref()
            .is_some_and(|node| self.leaving.contains(node))
            || self.inventory.details.is_pod_replaced(&instance.name)
        {
            return None;
        }
        self.why_node_or_container_is_down(
            instance.node.as_deref(),
            self.unhealthy_or_pending_container(instance.component, &instance.name),
        )
    }

    /// The pods of cloud-controller-managers that have no node or are down on a leaving worker, while no other pod of the same
    /// manager runs; each with its name and its node. Such a pod may need a cordoned node, so a wait that can come before an
    /// uncordon must not ask for it.
    pub(crate) fn stranded_cloud_managers(&self) -> Vec<(&'a String, Option<&'a String>, DownReason)> {
        let program = |image: &'a Option<String>| image.as_deref().map(|it| ImageReference::parse(it).name());
        let (mut running, mut down) = (Vec::new(), Vec::new());
        for own in
            (self.inventory.instances.iter()).filter(|it| it.component == Component::CloudControllerManager)
        {
            let container = self.unhealthy_or_pending_container(own.component, &own.name);
            match self.why_node_or_container_is_down(own.node.as_deref(), container) {
                None => running.push(program(&own.image)),
                Some(why) if own.node.as_deref().is_some_and(|it| self.leaving.contains(it)) => {
                    down.push((program(&own.image), (&own.name, own.node.as_ref(), why)));
                }
                Some(_) => {}
            }
        }
        for (own, image) in &self.inventory.details.unscheduled_managers {
            down.push((
                program(image),
                (&own.pod, None, DownReason::Container(own.clone())),
            ));
        }
        let stranded = down.into_iter().filter(|(program, _)| !running.contains(program));
        stranded.map(|(_, pod)| pod).collect()
    }

    /// The members of etcd that do not run or have no vote, each with its name and its node.
    pub(crate) fn down_etcd_members(&self) -> Vec<(&'a String, Option<&'a String>, DownReason)> {
        let all = &self.inventory.details.static_pods;
        let pods = all.etcd.iter().chain(&all.wrapped_etcd).filter_map(|it| {
            let down = self.why_node_or_container_is_down(it.node.as_deref(), it.unwell.as_ref())?;
            Some((&it.pod, it.node.as_ref(), down))
        });
        let mut down: Vec<_> = pods.collect();
        for node in &self.without_vote {
            if !down.iter().any(|(_, own, _)| *own == Some(&node.name)) {
                let why = DownReason::of_not_ready_node(node)
                    .unwrap_or_else(|| DownReason::NoVote(node.name.clone()));
                down.push((&node.name, Some(&node.name), why));
            }
        }
        down
    }

    /// Whether more than one member of etcd on k3s or RKE2 is down, has no vote, or is on a NotReady node. Their leader checks
    /// all members under one deadline, so one that does not answer can cost the later ones their `EtcdIsVoter`:
    /// `manageLearners` in <https://github.com/k3s-io/k3s/blob/main/pkg/etcd/etcd.go>.
    pub(crate) fn are_several_etcd_members_down(&self) -> bool {
        let is_down = |node: &&Node| node.is_not_ready() || self.why_etcd_is_down_on(node).is_some();
        let members = self.inventory.nodes.iter().filter(|it| it.has_etcd_role());
        members.filter(is_down).count() > 1
    }

    /// Why etcd is down on this host: its member does not run, or is missing. `None` if neither is so.
    pub(crate) fn why_etcd_is_down_on(&self, node: &Node) -> Option<DownReason> {
        let own = self
            .down_etcd_members()
            .into_iter()
            .find(|(_, own, _)| *own == Some(&node.name));
        own.map(|(.., down)| down).or_else(|| {
            let missing = self.static_pods_missing_on(node).filter(|it| it.etcd)?;
            Some(DownReason::Missing(node.name.clone(), missing.clone()))
        })
    }

    /// The control plane and etcd nodes that lack a static pod, each with what it lacks.
    pub(crate) fn hosts_with_missing_static_pods(
        &self,
    ) -> impl Iterator<Item = (&'a Node, &MissingStaticPods)> {
        self.missing.iter().map(|(host, own)| (*host, own))
    }

    pub(crate) fn static_pods_missing_on(&self, node: &Node) -> Option<&MissingStaticPods> {
        self.hosts_with_missing_static_pods()
            .find_map(|(host, own)| (host.name == node.name).then_some(own))
    }

    /// Whether the Lease of a k0s controller is released or stale, and `--exclude` does not name that controller.
    pub(crate) fn is_k0s_controller_down(
        &self,
        controller: &Controller,
        excluded_selectors: &[NodeSelector],
    ) -> bool {
        self.inventory.hosted.is_none()
            && controller.is_live == Some(false)
            && !excluded_selectors.iter().any(|it| controller.is_named_by(it))
    }

    fn unhealthy_or_pending_container<'s>(
        &'s self,
        component: Component,
        pod_name: &'s str,
    ) -> Option<&'s UnhealthyContainer> {
        let shown = self.inventory.details.unhealthy_container(component, pod_name);
        shown.or_else(|| self.pending.get(&(component, pod_name)))
    }

    fn why_node_or_container_is_down(
        &self,
        node: Option<&str>,
        container: Option<&UnhealthyContainer>,
    ) -> Option<DownReason> {
        match node {
            Some(node) if self.not_ready.contains(node) => Some(DownReason::Node(node.to_owned())),
            _ => container.cloned().map(DownReason::Container),
        }
    }
}
