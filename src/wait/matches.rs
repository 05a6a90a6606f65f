//! The objects that a condition is about, each with its state. `progress` adds what was not read or has disappeared.

use super::condition::{Condition, ConditionSubject, matches_name_pattern, selects_node};
use crate::inventory::component::{Component, DaemonSetOutsideKubeSystem};
use crate::inventory::extras::Controller;
use crate::inventory::release::ReleaseOrder;
use crate::inventory::runs::{ClusterHealth, DownReason};
use crate::inventory::selector::NodeSelector;
use crate::inventory::version::Minor;
use crate::inventory::{BindingKind, Instance, Inventory, KubeProxy, Node, ProxyUpgradeUnit, Workload};
use crate::policy::goal::RunningVersion;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AwaitedObject {
    /// The name of the node or the pod.
    pub(crate) name: String,
    pub(crate) node: Option<String>,
    pub(crate) state: AwaitedState,
    /// Why the node or pod is down, whatever its version is; `None` if it is up.
    pub(crate) down: Option<DownReason>,
    /// Whether the object's version is newer than the one that the condition waits for, or in a rollback older.
    pub(crate) is_past_awaited_version: bool,
}

impl AwaitedObject {
    pub(crate) fn is_up_at_awaited_version(&self) -> bool {
        self.state == AwaitedState::Reached && self.down.is_none()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum AwaitedState {
    Reached,
    /// The node runs the awaited version, and is not Ready.
    NotReady,
    Runs {
        component: Component,
        /// The version that the component runs instead of the awaited one: as the cluster reports it, or with the
        /// vendor's build number if only a label shows that.
        version: String,
        emulated: Option<Minor>,
    },
    Unread(Component),
    /// The node had a kube-proxy when the wait began, and has none now.
    LacksProxy,
    /// A control plane node has no pod of the component, or a k0s controller has no Lease.
    Missing,
    /// The named part of the control plane, such as etcd, does not run, and the condition does not ask for its version.
    /// The progress line does not count it, so that its total stays the same.
    Stopped(&'static str),
}

/// Finds the nodes and pods that one condition of `kubectl skew wait` is about, in the cluster as it was last read.
pub(super) struct ConditionMatcher<'a> {
    pub(super) condition: &'a Condition,
    pub(super) exclude: &'a [NodeSelector],
    pub(super) rollback: bool,
    /// The cluster when the wait began.
    pub(super) start: &'a Inventory,
    pub(super) now: &'a Inventory,
    pub(super) runs: &'a ClusterHealth<'a>,
    pub(super) controllers: &'a [Controller],
    /// The pool name that stands for the nodes without a pool, as chosen when the wait began. It stays fixed, so that
    /// they do not take over the name of a real pool that disappears.
    pub(super) name_for_no_pool: &'a str,
}

impl ConditionMatcher<'_> {
    pub(super) fn awaited_objects(&self) -> Vec<AwaitedObject> {
        match self.condition.subject {
            ConditionSubject::Nodes | ConditionSubject::Component(Component::Kubelet) => {
                let nodes = self.selected_nodes();
                nodes.map(|node| self.node_as_awaited_object(node)).collect()
            }
            ConditionSubject::DaemonSet(_) | ConditionSubject::Component(Component::KubeProxy) => {
                self.awaited_kube_proxies()
            }
            ConditionSubject::ControlPlane | ConditionSubject::Component(_) => {
                self.awaited_control_plane_instances()
            }
        }
    }

    fn matches_node_selectors(&self, node: &Node) -> bool {
        self.condition
            .node_selectors
            .iter()
            .all(|term| selects_node(term, node, self.name_for_no_pool))
    }

    fn selected_nodes(&self) -> impl Iterator<Item = &Node> {
        self.now.nodes.iter().filter(|node| {
            node.is_judged()
                && self.matches_node_selectors(node)
                && !self
                    .exclude
                    .iter()
                    .any(|term| selects_node(term, node, self.name_for_no_pool))
        })
    }

    fn compare_with_awaited_version(
        &self,
        component: Component,
        running: Option<RunningVersion<'_>>,
    ) -> AwaitedState {
        match running {
            None => AwaitedState::Unread(component),
            Some(running) if running.has_reached(self.condition.goal, self.rollback) == Some(true) => {
                AwaitedState::Reached
            }
            Some(running) => AwaitedState::Runs {
                component,
                version: if running.release.has_vendor_build()
                    && running.binary.suffix_after_numbers().is_empty()
                {
                    running.release.to_string()
                } else {
                    running.binary.raw().to_owned()
                },
                emulated: running.emulated,
            },
        }
    }

    fn is_past_awaited_version(&self, running: Option<RunningVersion<'_>>) -> bool {
        let beyond = if self.rollback {
            ReleaseOrder::Below
        } else {
            ReleaseOrder::Above
        };
        running.is_some_and(|it| it.release.compare(self.condition.goal) == beyond)
    }

    fn kubelet_version_state(&self, node: &Node) -> AwaitedState {
        self.compare_with_awaited_version(Component::Kubelet, RunningVersion::of_kubelet(node))
    }

    fn kube_proxy_version_state(&self, proxy: &KubeProxy) -> AwaitedState {
        self.compare_with_awaited_version(
            Component::KubeProxy,
            proxy.version.as_ref().map(RunningVersion::of_image_tag),
        )
    }

    fn node_as_awaited_object(&self, node: &Node) -> AwaitedObject {
        let mut own = Self::node_as_awaited_object_with_state(node, self.node_upgrade_state(node));
        let proxies = self
            .awaited_kube_proxies_on(node)
            .map(|it| it.version.as_ref().map(RunningVersion::of_image_tag));
        own.is_past_awaited_version = proxies
            .chain([RunningVersion::of_kubelet(node)])
            .any(|it| self.is_past_awaited_version(it));
        own.down = match own.down {
            // The node was already NotReady before the step.
            Some(_) if own.state == AwaitedState::Reached => None,
            None => (self
                .awaited_kube_proxies_on(node)
                .find_map(|proxy| self.runs.why_proxy_is_down(proxy)))
            .or_else(|| self.why_dedicated_etcd_is_down(node)),
            down => down,
        };
        own
    }

    fn node_as_awaited_object_with_state(node: &Node, state: AwaitedState) -> AwaitedObject {
        AwaitedObject {
            name: node.name.clone(),
            node: Some(node.name.clone()),
            state,
            down: DownReason::of_not_ready_node(node),
            is_past_awaited_version: false,
        }
    }

    /// Why the etcd member on a host with only etcd does not run. Such a host has no control plane to wait for, so
    /// the wait for its node includes the member.
    fn why_dedicated_etcd_is_down(&self, node: &Node) -> Option<DownReason> {
        let is_awaited = self.condition.subject == ConditionSubject::Nodes && !node.has_apiserver;
        self.runs.why_etcd_is_down_on(node).filter(|_| is_awaited)
    }

    /// The workers that the condition is about and that are being removed or were stopped on purpose, sorted.
    pub(super) fn removed_or_stopped_nodes(&self) -> impl Iterator<Item = &Node> {
        self.selected_nodes().filter(|node| {
            node.is_being_removed_or_stopped()
                && (self.condition.is_about_nodes()
                    || node.proxies.iter().any(|it| self.is_kube_proxy_awaited(it)))
        })
    }

    /// Whether the condition is about kube-proxy on a Ready node that should have one, and shows none.
    pub(super) fn awaits_kube_proxy_on_node_without_one(&self) -> bool {
        let awaits_kube_proxy = matches!(
            self.condition.subject,
            ConditionSubject::DaemonSet(_) | ConditionSubject::Component(Component::KubeProxy)
        );
        awaits_kube_proxy
            && self
                .selected_nodes()
                .any(|node| node.proxies.is_empty() && node.should_run_kube_proxy_pod())
    }

    pub(super) fn is_condition_about_one_ready_node(&self) -> bool {
        self.condition.is_about_nodes()
            && self.condition.is_about_one_node()
            && self.selected_nodes().any(|node| !node.is_not_ready())
    }

    /// The NotReady nodes with a pod of a kube-proxy DaemonSet that the condition is about. They stall its rolling
    /// update, also if they are excluded or in another pool.
    pub(super) fn nodes_stalling_daemon_set_update(&self) -> impl Iterator<Item = &Node> {
        let is_daemon = |proxy: &KubeProxy| {
            matches!(
                proxy.unit,
                ProxyUpgradeUnit::Workload(_) | ProxyUpgradeUnit::Outside(_)
            ) && self.is_kube_proxy_awaited(proxy)
        };
        let down = self.now.nodes.iter().filter(|node| node.is_not_ready());
        down.filter(move |node| node.proxies.iter().any(is_daemon))
    }

    fn node_upgrade_state(&self, node: &Node) -> AwaitedState {
        let proxies = self
            .awaited_kube_proxies_on(node)
            .map(|proxy| self.kube_proxy_version_state(proxy));
        let lost = self
            .lost_kube_proxy_since_start(node)
            .then_some(AwaitedState::LacksProxy);
        let not_ready = (DownReason::of_not_ready_node(node).is_some()
            && !self.was_not_ready_before_upgrade(node))
        .then_some(AwaitedState::NotReady);
        let mut states = [self.kubelet_version_state(node)]
            .into_iter()
            .chain(proxies)
            .chain(lost)
            .chain(not_ready);
        states
            .find(|state| *state != AwaitedState::Reached)
            .unwrap_or(AwaitedState::Reached)
    }

    /// Whether the node was already NotReady, with another kubelet version, when the wait began, so that the upgrade is
    /// not expected to repair it. Always false if the condition names a single node.
    fn was_not_ready_before_upgrade(&self, node: &Node) -> bool {
        !self.condition.is_about_one_node()
            && self.start.node(&node.name).is_some_and(|before| {
                before.is_not_ready()
                    && matches!(self.kubelet_version_state(before), AwaitedState::Runs { .. })
            })
    }

    fn is_kube_proxy_awaited(&self, proxy: &KubeProxy) -> bool {
        match (&self.condition.subject, proxy.workload()) {
            (ConditionSubject::Nodes, _) => proxy.unit == ProxyUpgradeUnit::Static,
            (ConditionSubject::Component(Component::KubeProxy), _) => true,
            (ConditionSubject::DaemonSet(pattern), Some(Workload::Owned(owner))) => {
                owner.kind == "DaemonSet" && matches_name_pattern(&owner.name, pattern)
            }
            (
                ConditionSubject::DaemonSet(pattern),
                Some(Workload::Stem(name) | Workload::Outside(DaemonSetOutsideKubeSystem { name, .. })),
            ) => matches_name_pattern(&name, pattern),
            _ => false,
        }
    }

    fn awaited_kube_proxies_on<'n>(&'n self, node: &'n Node) -> impl Iterator<Item = &'n KubeProxy> {
        node.proxies
            .iter()
            .filter(|proxy| self.is_kube_proxy_awaited(proxy) && self.runs.must_proxy_reach_target(proxy))
    }

    /// Whether the node had an awaited kube-proxy when the wait began, and has none now. A rolling update deletes a
    /// pod before it creates the next one. A kube-proxy of another workload counts as a replacement too.
    fn lost_kube_proxy_since_start(&self, node: &Node) -> bool {
        node.proxies.is_empty()
            && !node.is_being_removed_or_stopped()
            && self
                .start
                .node(&node.name)
                .is_some_and(|before| self.awaited_kube_proxies_on(before).next().is_some())
    }

    fn awaited_kube_proxies(&self) -> Vec<AwaitedObject> {
        let of_proxy = |proxy: &KubeProxy| AwaitedObject {
            name: proxy.pod.clone(),
            node: proxy.node.clone(),
            state: self.kube_proxy_version_state(proxy),
            down: self.runs.why_proxy_is_down(proxy),
            is_past_awaited_version: self
                .is_past_awaited_version(proxy.version.as_ref().map(RunningVersion::of_image_tag)),
        };
        let mut matches = Vec::new();
        for node in self.selected_nodes() {
            matches.extend(self.awaited_kube_proxies_on(node).map(of_proxy));
            if self.lost_kube_proxy_since_start(node) {
                matches.push(Self::node_as_awaited_object_with_state(
                    node,
                    AwaitedState::LacksProxy,
                ));
            } else if let down @ Some(_) = self.runs.why_down_if_only_proxy_ended(node) {
                matches.push(AwaitedObject {
                    down,
                    ..Self::node_as_awaited_object_with_state(
                        node,
                        AwaitedState::Unread(Component::KubeProxy),
                    )
                });
            }
        }
        if self.condition.node_selectors.is_empty() {
            let strays = self.now.stray_proxies.iter();
            matches.extend(
                strays
                    .filter(|proxy| {
                        self.is_kube_proxy_awaited(proxy) && self.runs.must_proxy_reach_target(proxy)
                    })
                    .map(of_proxy),
            );
        }
        matches
    }

    /// The control plane instances that the condition waits for, each with its state. As in a report, `--exclude` does
    /// not apply to them, except to a k0s controller that is down.
    fn awaited_control_plane_instances(&self) -> Vec<AwaitedObject> {
        let is_on_selected_node = |node: &Option<String>| {
            let node = node.as_ref().and_then(|name| self.now.node(name));
            self.condition.node_selectors.is_empty()
                || node.is_some_and(|node| self.matches_node_selectors(node))
        };
        let instances = self.now.instances.iter();
        let instances = instances
            .filter(|it| self.condition.awaits_component(it.component) && is_on_selected_node(&it.node));
        let mut matches: Vec<AwaitedObject> = instances
            .filter_map(|instance| self.instance_as_awaited_object(instance))
            .collect();
        if self.condition.awaits_component(Component::KubeApiserver) {
            let servers = self.now.nodes.iter();
            let servers = servers.filter(|node| {
                self.matches_node_selectors(node) && self.is_apiserver_version_unreadable(node)
            });
            matches.extend(servers.map(|node| {
                Self::node_as_awaited_object_with_state(node, AwaitedState::Unread(Component::KubeApiserver))
            }));
            let down = self
                .controllers
                .iter()
                .filter(|it| self.runs.is_k0s_controller_down(it, self.exclude));
            for controller in down.filter(|it| is_on_selected_node(&Some(it.hostname.to_ascii_lowercase()))) {
                matches.retain(|it| !it.node.as_ref().is_some_and(|node| controller.runs_on_host(node)));
                matches.push(AwaitedObject {
                    name: controller.name.clone(),
                    node: None,
                    state: AwaitedState::Missing,
                    down: Some(DownReason::Controller(controller.name.clone())),
                    is_past_awaited_version: false,
                });
            }
        }
        // These pods are matches only while they do not run.
        let (part, stopped) = match self.condition.subject {
            ConditionSubject::ControlPlane => ("etcd", self.runs.down_etcd_members()),
            ConditionSubject::Component(own @ Component::CloudControllerManager) => {
                (own.name(), self.runs.stranded_cloud_managers())
            }
            _ => ("", Vec::new()),
        };
        let stopped = (stopped.into_iter()).filter(|(_, node, _)| is_on_selected_node(&node.cloned()));
        matches.extend(stopped.map(|(name, node, down)| AwaitedObject {
            name: name.clone(),
            node: node.cloned(),
            state: AwaitedState::Stopped(part),
            down: Some(down),
            is_past_awaited_version: false,
        }));
        matches.extend(self.awaited_but_missing_components());
        matches
    }

    /// An entry in the state `Missing` for each awaited component that has no pod on a control plane node that the
    /// condition selects.
    fn awaited_but_missing_components(&self) -> Vec<AwaitedObject> {
        let mut matches = Vec::new();
        for (node, missing) in self.runs.hosts_with_missing_static_pods() {
            let awaited = missing
                .components
                .iter()
                .filter(|it| self.condition.awaits_component(**it));
            let etcd =
                (missing.etcd && self.condition.subject == ConditionSubject::ControlPlane).then_some("etcd");
            let awaited = awaited.map(|it| it.name()).chain(etcd);
            matches.extend(
                awaited
                    .filter(|_| self.matches_node_selectors(node))
                    .map(|name| AwaitedObject {
                        name: name.to_owned(),
                        node: Some(node.name.clone()),
                        state: AwaitedState::Missing,
                        down: Some(DownReason::Missing(node.name.clone(), missing.clone())),
                        is_past_awaited_version: false,
                    }),
            );
        }
        matches
    }

    /// A control plane instance as an object to wait for, with its state. `None` for a cloud-controller-manager that is
    /// not versioned like Kubernetes. Also `None` for a running cloud-controller-manager if the condition is
    /// `control-plane` in an upgrade: it is an add-on, and may stay behind.
    fn instance_as_awaited_object(&self, instance: &Instance) -> Option<AwaitedObject> {
        let mut unread = self.now.unread.iter();
        let is_unread = unread.any(|pod| pod.component == instance.component && pod.pod == instance.name);
        if instance.component == Component::CloudControllerManager && !instance.judged && !is_unread {
            return None;
        }
        let running = RunningVersion::of_control_plane_instance(instance, self.now).filter(|_| !is_unread);
        let is_named = self.condition.subject != ConditionSubject::ControlPlane;
        let running = running.map(|it| {
            if is_named {
                it.with_patch_comparison_forced()
            } else {
                it
            }
        });
        let is_awaited = is_named || self.rollback || instance.component != Component::CloudControllerManager;
        let down = self.runs.why_instance_is_down(instance);
        (is_awaited || down.is_some()).then(|| AwaitedObject {
            name: instance.name.clone(),
            node: instance.node.clone(),
            state: if is_awaited {
                self.compare_with_awaited_version(instance.component, running)
            } else {
                AwaitedState::Stopped(instance.component.name())
            },
            down,
            is_past_awaited_version: self.is_past_awaited_version(running),
        })
    }

    /// Whether the version of the kube-apiserver on this node cannot be seen. A server node of k3s or a similar
    /// distribution shows it only while the node is Ready.
    fn is_apiserver_version_unreadable(&self, node: &Node) -> bool {
        node.binding
            .is_some_and(|binding| binding.kind == BindingKind::OneBinary)
            && node.is_not_ready()
            && !runs_apiserver(self.now, &node.name)
    }
}

pub(super) fn runs_apiserver(inventory: &Inventory, node_name: &str) -> bool {
    let mut instances = inventory.instances.iter();
    instances.any(|it| it.component == Component::KubeApiserver && it.node.as_deref() == Some(node_name))
}
