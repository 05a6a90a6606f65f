//! The objects that a condition is about, each with its state. `progress` adds what was not read or has disappeared.

use super::condition::{Condition, Subject, matches_name_pattern, selects_node};
use crate::inventory::component::{Component, Outside};
use crate::inventory::extras::Controller;
use crate::inventory::release::Order;
use crate::inventory::runs::{Down, RunningState};
use crate::inventory::selector::NodeSelector;
use crate::inventory::version::Minor;
use crate::inventory::{BindingKind, Instance, Inventory, KubeProxy, Node, ProxyUnit, Workload};
use crate::policy::goal::Running;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Match {
    /// The name of the node or the pod.
    pub(crate) name: String,
    pub(crate) node: Option<String>,
    pub(crate) state: State,
    /// Why the object does not run, whatever its version is.
    pub(crate) down: Option<Down>,
    /// Whether the object's version is newer than the goal, or in a rollback older.
    pub(crate) is_beyond: bool,
}

impl Match {
    pub(crate) fn runs_goal_version(&self) -> bool {
        self.state == State::Reached && self.down.is_none()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum State {
    Reached,
    /// The node runs the version, and is not Ready.
    NotReady,
    Runs {
        component: Component,
        /// The version as it was read, or with the build that only a label shows.
        version: String,
        emulated: Option<Minor>,
    },
    Unread(Component),
    /// The node had a kube-proxy when the wait began, and has none now.
    LacksProxy,
    /// A control-plane node has no pod of the component, or a controller no Lease.
    Missing,
    /// This part of the control plane does not run, and the condition does not ask for its version. It is left out of
    /// the count, so that the total stays the same.
    Stopped(&'static str),
}

/// A condition, applied to one state of a cluster.
pub(super) struct Matcher<'a> {
    pub(super) condition: &'a Condition,
    pub(super) exclude: &'a [NodeSelector],
    pub(super) rollback: bool,
    /// The cluster when the wait began.
    pub(super) start: &'a Inventory,
    pub(super) now: &'a Inventory,
    pub(super) runs: &'a RunningState<'a>,
    pub(super) controllers: &'a [Controller],
    /// The name of the nodes without a pool when the wait began. A pool that disappears does not pass its name to them.
    pub(super) name_for_no_pool: &'a str,
}

impl Matcher<'_> {
    pub(super) fn matches(&self) -> Vec<Match> {
        match self.condition.subject {
            Subject::Nodes | Subject::Component(Component::Kubelet) => {
                let nodes = self.selected_nodes();
                nodes.map(|node| self.match_node(node)).collect()
            }
            Subject::DaemonSet(_) | Subject::Component(Component::KubeProxy) => self.match_proxies(),
            Subject::ControlPlane | Subject::Component(_) => self.match_control_plane(),
        }
    }

    fn is_selected(&self, node: &Node) -> bool {
        self.condition
            .nodes
            .iter()
            .all(|term| selects_node(term, node, self.name_for_no_pool))
    }

    fn selected_nodes(&self) -> impl Iterator<Item = &Node> {
        self.now.nodes.iter().filter(|node| {
            node.is_judged()
                && self.is_selected(node)
                && !self
                    .exclude
                    .iter()
                    .any(|term| selects_node(term, node, self.name_for_no_pool))
        })
    }

    fn version_state(&self, component: Component, running: Option<Running<'_>>) -> State {
        match running {
            None => State::Unread(component),
            Some(running) if running.meets(self.condition.goal, self.rollback) == Some(true) => {
                State::Reached
            }
            Some(running) => State::Runs {
                component,
                version: if running.release.has_build() && running.binary.suffix().is_empty() {
                    running.release.to_string()
                } else {
                    running.binary.raw().to_owned()
                },
                emulated: running.emulated,
            },
        }
    }

    fn is_beyond_goal(&self, running: Option<Running<'_>>) -> bool {
        let beyond = if self.rollback { Order::Below } else { Order::Above };
        running.is_some_and(|it| it.release.compare(self.condition.goal) == beyond)
    }

    fn kubelet_state(&self, node: &Node) -> State {
        self.version_state(Component::Kubelet, Running::kubelet(node))
    }

    fn proxy_state(&self, proxy: &KubeProxy) -> State {
        self.version_state(Component::KubeProxy, proxy.version.as_ref().map(Running::image))
    }

    fn match_node(&self, node: &Node) -> Match {
        let mut own = Self::match_with_state(node, self.node_state(node));
        let proxies = self
            .awaited_proxies_on(node)
            .map(|it| it.version.as_ref().map(Running::image));
        own.is_beyond = proxies
            .chain([Running::kubelet(node)])
            .any(|it| self.is_beyond_goal(it));
        own.down = match own.down {
            // The node was already NotReady before the step.
            Some(_) if own.state == State::Reached => None,
            None => (self
                .awaited_proxies_on(node)
                .find_map(|proxy| self.runs.why_proxy_is_down(proxy)))
            .or_else(|| self.dedicated_etcd_down(node)),
            down => down,
        };
        own
    }

    fn match_with_state(node: &Node, state: State) -> Match {
        Match {
            name: node.name.clone(),
            node: Some(node.name.clone()),
            state,
            down: Down::of(node),
            is_beyond: false,
        }
    }

    /// Why the etcd member on a host with only etcd does not run. Such a host has no control plane to wait for, so
    /// the wait for its node includes the member.
    fn dedicated_etcd_down(&self, node: &Node) -> Option<Down> {
        let is_awaited = self.condition.subject == Subject::Nodes && !node.has_apiserver;
        self.runs.why_etcd_is_down_on(node).filter(|_| is_awaited)
    }

    /// The leaving workers that the condition is about, sorted.
    pub(super) fn leaving_nodes(&self) -> impl Iterator<Item = &Node> {
        self.selected_nodes().filter(|node| {
            node.is_leaving()
                && (self.condition.is_about_nodes() || node.proxies.iter().any(|it| self.covers_proxy(it)))
        })
    }

    pub(super) fn is_about_one_ready_node(&self) -> bool {
        self.condition.is_about_nodes()
            && self.condition.is_about_one_node()
            && self.selected_nodes().any(|node| !node.is_not_ready())
    }

    /// The NotReady nodes with a pod of a DaemonSet that the condition is about. They stall its update, also if they
    /// are excluded or in another pool.
    pub(super) fn nodes_stalling_update(&self) -> impl Iterator<Item = &Node> {
        let is_daemon = |proxy: &KubeProxy| {
            matches!(proxy.unit, ProxyUnit::Workload(_) | ProxyUnit::Outside(_)) && self.covers_proxy(proxy)
        };
        let down = self.now.nodes.iter().filter(|node| node.is_not_ready());
        down.filter(move |node| node.proxies.iter().any(is_daemon))
    }

    fn node_state(&self, node: &Node) -> State {
        let proxies = self.awaited_proxies_on(node).map(|proxy| self.proxy_state(proxy));
        let lost = self.has_lost_proxy(node).then_some(State::LacksProxy);
        let not_ready = (Down::of(node).is_some() && !self.was_not_ready(node)).then_some(State::NotReady);
        let mut states = [self.kubelet_state(node)]
            .into_iter()
            .chain(proxies)
            .chain(lost)
            .chain(not_ready);
        states
            .find(|state| *state != State::Reached)
            .unwrap_or(State::Reached)
    }

    /// Whether a node of a group was broken before the step, so that the step is not expected to repair it.
    fn was_not_ready(&self, node: &Node) -> bool {
        !self.condition.is_about_one_node()
            && self.start.node(&node.name).is_some_and(|before| {
                before.is_not_ready() && matches!(self.kubelet_state(before), State::Runs { .. })
            })
    }

    fn covers_proxy(&self, proxy: &KubeProxy) -> bool {
        match (&self.condition.subject, proxy.workload()) {
            (Subject::Nodes, _) => proxy.unit == ProxyUnit::Static,
            (Subject::Component(Component::KubeProxy), _) => true,
            (Subject::DaemonSet(pattern), Some(Workload::Owned(owner))) => {
                owner.kind == "DaemonSet" && matches_name_pattern(&owner.name, pattern)
            }
            (
                Subject::DaemonSet(pattern),
                Some(Workload::Stem(name) | Workload::Outside(Outside { name, .. })),
            ) => matches_name_pattern(&name, pattern),
            _ => false,
        }
    }

    fn awaited_proxies_on<'n>(&'n self, node: &'n Node) -> impl Iterator<Item = &'n KubeProxy> {
        node.proxies
            .iter()
            .filter(|proxy| self.covers_proxy(proxy) && self.runs.needs_version_of(proxy))
    }

    /// Whether the node had an awaited kube-proxy when the wait began, and has none now. A rolling update deletes a
    /// pod before it creates the next one. A kube-proxy of another workload counts as a replacement too.
    fn has_lost_proxy(&self, node: &Node) -> bool {
        node.proxies.is_empty()
            && !node.is_leaving()
            && self
                .start
                .node(&node.name)
                .is_some_and(|before| self.awaited_proxies_on(before).next().is_some())
    }

    fn match_proxies(&self) -> Vec<Match> {
        let of_proxy = |proxy: &KubeProxy| Match {
            name: proxy.pod.clone(),
            node: proxy.node.clone(),
            state: self.proxy_state(proxy),
            down: self.runs.why_proxy_is_down(proxy),
            is_beyond: self.is_beyond_goal(proxy.version.as_ref().map(Running::image)),
        };
        let mut matches = Vec::new();
        for node in self.selected_nodes() {
            matches.extend(self.awaited_proxies_on(node).map(of_proxy));
            if self.has_lost_proxy(node) {
                matches.push(Self::match_with_state(node, State::LacksProxy));
            } else if let down @ Some(_) = self.runs.why_ended_proxy_is_down(node) {
                matches.push(Match {
                    down,
                    ..Self::match_with_state(node, State::Unread(Component::KubeProxy))
                });
            }
        }
        if self.condition.nodes.is_empty() {
            let strays = self.now.stray_proxies.iter();
            matches.extend(
                strays
                    .filter(|proxy| self.covers_proxy(proxy) && self.runs.needs_version_of(proxy))
                    .map(of_proxy),
            );
        }
        matches
    }

    /// The matches among the components of the control plane. As in a report, `--exclude` does not apply to them,
    /// except to a k0s controller that is down.
    fn match_control_plane(&self) -> Vec<Match> {
        let is_on_selected_node = |node: &Option<String>| {
            let node = node.as_ref().and_then(|name| self.now.node(name));
            self.condition.nodes.is_empty() || node.is_some_and(|node| self.is_selected(node))
        };
        let instances = self.now.instances.iter();
        let instances = instances
            .filter(|it| self.condition.covers_component(it.component) && is_on_selected_node(&it.node));
        let mut matches: Vec<Match> = instances
            .filter_map(|instance| self.match_instance(instance))
            .collect();
        if self.condition.covers_component(Component::KubeApiserver) {
            let servers = self.now.nodes.iter();
            let servers = servers.filter(|node| self.is_selected(node) && self.hides_apiserver_version(node));
            matches.extend(
                servers.map(|node| Self::match_with_state(node, State::Unread(Component::KubeApiserver))),
            );
            let down = self
                .controllers
                .iter()
                .filter(|it| self.runs.is_controller_down(it, self.exclude));
            for controller in down.filter(|it| is_on_selected_node(&Some(it.hostname.to_ascii_lowercase()))) {
                matches.retain(|it| !it.node.as_ref().is_some_and(|node| controller.is_on(node)));
                matches.push(Match {
                    name: controller.name.clone(),
                    node: None,
                    state: State::Missing,
                    down: Some(Down::Controller(controller.name.clone())),
                    is_beyond: false,
                });
            }
        }
        if self.condition.subject == Subject::ControlPlane {
            // The version of etcd is not judged, so a member is a match only while it does not run.
            let members = self
                .runs
                .down_etcd_members()
                .filter(|(it, _)| is_on_selected_node(&it.node));
            matches.extend(members.map(|(member, down)| Match {
                name: member.pod.clone(),
                node: member.node.clone(),
                state: State::Stopped("etcd"),
                down: Some(down),
                is_beyond: false,
            }));
        }
        matches.extend(self.match_missing_components());
        matches
    }

    /// A match for each component that a selected host lacks.
    fn match_missing_components(&self) -> Vec<Match> {
        let mut matches = Vec::new();
        for (node, missing) in self.runs.hosts_with_missing_pods() {
            let awaited = missing
                .components
                .iter()
                .filter(|it| self.condition.covers_component(**it));
            let etcd = (missing.etcd && self.condition.subject == Subject::ControlPlane).then_some("etcd");
            let awaited = awaited.map(|it| it.name()).chain(etcd);
            matches.extend(awaited.filter(|_| self.is_selected(node)).map(|name| Match {
                name: name.to_owned(),
                node: Some(node.name.clone()),
                state: State::Missing,
                down: Some(Down::Missing(node.name.clone(), missing.clone())),
                is_beyond: false,
            }));
        }
        matches
    }

    /// The match for an instance of the control plane. `None` for a cloud-controller-manager with version numbers of
    /// its own, and for one that runs while an upgrade waits for the control plane: it is an add-on, and may stay
    /// behind.
    fn match_instance(&self, instance: &Instance) -> Option<Match> {
        let mut unread = self.now.unread.iter();
        let is_unread = unread.any(|pod| pod.component == instance.component && pod.pod == instance.name);
        if instance.component == Component::CloudControllerManager && !instance.judged && !is_unread {
            return None;
        }
        let running = Running::instance(instance, self.now).filter(|_| !is_unread);
        let is_named = self.condition.subject != Subject::ControlPlane;
        let running = running.map(|it| if is_named { it.compared_by_patch() } else { it });
        let is_awaited = is_named || self.rollback || instance.component != Component::CloudControllerManager;
        let down = self.runs.why_instance_is_down(instance);
        (is_awaited || down.is_some()).then(|| Match {
            name: instance.name.clone(),
            node: instance.node.clone(),
            state: if is_awaited {
                self.version_state(instance.component, running)
            } else {
                State::Stopped(instance.component.name())
            },
            down,
            is_beyond: self.is_beyond_goal(running),
        })
    }

    /// Whether the version of this server's kube-apiserver cannot be seen. A server of k3s or a similar distribution
    /// shows it only while the node is Ready.
    fn hides_apiserver_version(&self, node: &Node) -> bool {
        node.binding
            .is_some_and(|binding| binding.kind == BindingKind::OneBinary)
            && node.is_not_ready()
            && !runs_apiserver(self.now, &node.name)
    }
}

pub(super) fn runs_apiserver(inventory: &Inventory, node: &str) -> bool {
    let mut instances = inventory.instances.iter();
    instances.any(|it| it.component == Component::KubeApiserver && it.node.as_deref() == Some(node))
}
