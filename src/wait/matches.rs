//! The objects that a condition is about, each with its state. `progress` adds what was not read or has disappeared.

use super::condition::{Condition, Subject, is_named, selects};
use crate::inventory::component::{Component, Outside};
use crate::inventory::extras::Controller;
use crate::inventory::release::Order;
use crate::inventory::runs::{Down, Runs};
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
    /// Why it does not run, whatever its version is.
    pub(crate) down: Option<Down>,
    /// Whether its version is newer than the goal, or in a rollback older.
    pub(crate) is_beyond: bool,
}

impl Match {
    pub(crate) fn has_arrived(&self) -> bool {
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
        /// As it was read, or with the build that only a label shows.
        version: String,
        emulated: Option<Minor>,
    },
    Unread(Component),
    /// The node had a kube-proxy when the wait began, and has none now.
    LacksProxy,
    /// A control-plane node has no pod of the component, or a controller no Lease.
    Missing,
    /// This part of the control plane does not run, and its version is not asked for. It is not counted, so that the
    /// whole stays the same.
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
    pub(super) runs: &'a Runs<'a>,
    pub(super) controllers: &'a [Controller],
    /// The name of the nodes without a pool when the wait began. A pool that disappears does not pass its name to them.
    pub(super) unpooled: &'a str,
}

impl Matcher<'_> {
    pub(super) fn matches(&self) -> Vec<Match> {
        match self.condition.subject {
            Subject::Nodes | Subject::Component(Component::Kubelet) => {
                let nodes = self.nodes();
                nodes.map(|node| self.of_node(node)).collect()
            }
            Subject::DaemonSet(_) | Subject::Component(Component::KubeProxy) => self.proxies(),
            Subject::ControlPlane | Subject::Component(_) => self.instances(),
        }
    }

    fn is_selected(&self, node: &Node) -> bool {
        self.condition
            .nodes
            .iter()
            .all(|term| selects(term, node, self.unpooled))
    }

    fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.now.nodes.iter().filter(|node| {
            node.is_judged()
                && self.is_selected(node)
                && !self.exclude.iter().any(|term| selects(term, node, self.unpooled))
        })
    }

    fn state(&self, component: Component, running: Option<Running<'_>>) -> State {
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

    fn is_beyond(&self, running: Option<Running<'_>>) -> bool {
        let beyond = if self.rollback { Order::Below } else { Order::Above };
        running.is_some_and(|it| it.release.compare(self.condition.goal) == beyond)
    }

    fn kubelet_state(&self, node: &Node) -> State {
        self.state(Component::Kubelet, Running::kubelet(node))
    }

    fn proxy_state(&self, proxy: &KubeProxy) -> State {
        self.state(Component::KubeProxy, proxy.version.as_ref().map(Running::image))
    }

    fn of_node(&self, node: &Node) -> Match {
        let mut own = Self::on_node(node, self.node_state(node));
        let proxies = self
            .proxies_of(node)
            .map(|it| it.version.as_ref().map(Running::image));
        own.is_beyond = proxies
            .chain([Running::kubelet(node)])
            .any(|it| self.is_beyond(it));
        own.down = match own.down {
            // It was broken before the step.
            Some(_) if own.state == State::Reached => None,
            None => (self
                .proxies_of(node)
                .find_map(|proxy| self.runs.kube_proxy(proxy)))
            .or_else(|| self.dedicated_etcd(node)),
            down => down,
        };
        own
    }

    fn on_node(node: &Node, state: State) -> Match {
        Match {
            name: node.name.clone(),
            node: Some(node.name.clone()),
            state,
            down: Down::of(node),
            is_beyond: false,
        }
    }

    /// A host with only etcd has no control plane to wait for, so the wait for its node needs the member.
    fn dedicated_etcd(&self, node: &Node) -> Option<Down> {
        let is_awaited = self.condition.subject == Subject::Nodes && !node.has_apiserver;
        self.runs.etcd_on(node).filter(|_| is_awaited)
    }

    /// The leaving workers that the condition is about, sorted.
    pub(super) fn leaving(&self) -> impl Iterator<Item = &Node> {
        self.nodes().filter(|node| {
            node.is_leaving()
                && (self.condition.is_about_nodes() || node.proxies.iter().any(|it| self.is_about(it)))
        })
    }

    pub(super) fn names_ready_node(&self) -> bool {
        self.condition.is_about_nodes()
            && self.condition.is_about_one_node()
            && self.nodes().any(|node| !node.is_not_ready())
    }

    /// The NotReady nodes with a pod of a DaemonSet that the condition is about. They stall its update, also if they
    /// are excluded or in another pool.
    pub(super) fn stalling(&self) -> impl Iterator<Item = &Node> {
        let is_daemon = |proxy: &KubeProxy| {
            matches!(proxy.unit, ProxyUnit::Workload(_) | ProxyUnit::Outside(_)) && self.is_about(proxy)
        };
        let down = self.now.nodes.iter().filter(|node| node.is_not_ready());
        down.filter(move |node| node.proxies.iter().any(is_daemon))
    }

    fn node_state(&self, node: &Node) -> State {
        let proxies = self.proxies_of(node).map(|proxy| self.proxy_state(proxy));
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

    fn is_about(&self, proxy: &KubeProxy) -> bool {
        match (&self.condition.subject, proxy.workload()) {
            (Subject::Nodes, _) => proxy.unit == ProxyUnit::Static,
            (Subject::Component(Component::KubeProxy), _) => true,
            (Subject::DaemonSet(pattern), Some(Workload::Owned(owner))) => {
                owner.kind == "DaemonSet" && is_named(&owner.name, pattern)
            }
            (
                Subject::DaemonSet(pattern),
                Some(Workload::Stem(name) | Workload::Outside(Outside { name, .. })),
            ) => is_named(&name, pattern),
            _ => false,
        }
    }

    fn proxies_of<'n>(&'n self, node: &'n Node) -> impl Iterator<Item = &'n KubeProxy> {
        node.proxies
            .iter()
            .filter(|proxy| self.is_about(proxy) && self.runs.awaits(proxy))
    }

    /// A rolling update deletes a pod before it creates the next one. A kube-proxy of another workload replaces it too.
    fn has_lost_proxy(&self, node: &Node) -> bool {
        node.proxies.is_empty()
            && !node.is_leaving()
            && self
                .start
                .node(&node.name)
                .is_some_and(|before| self.proxies_of(before).next().is_some())
    }

    fn proxies(&self) -> Vec<Match> {
        let of_proxy = |proxy: &KubeProxy| Match {
            name: proxy.pod.clone(),
            node: proxy.node.clone(),
            state: self.proxy_state(proxy),
            down: self.runs.kube_proxy(proxy),
            is_beyond: self.is_beyond(proxy.version.as_ref().map(Running::image)),
        };
        let mut matches = Vec::new();
        for node in self.nodes() {
            matches.extend(self.proxies_of(node).map(of_proxy));
            if self.has_lost_proxy(node) {
                matches.push(Self::on_node(node, State::LacksProxy));
            } else if let down @ Some(_) = self.runs.ended_kube_proxy(node) {
                matches.push(Match {
                    down,
                    ..Self::on_node(node, State::Unread(Component::KubeProxy))
                });
            }
        }
        if self.condition.nodes.is_empty() {
            let strays = self.now.stray_proxies.iter();
            matches.extend(
                strays
                    .filter(|proxy| self.is_about(proxy) && self.runs.awaits(proxy))
                    .map(of_proxy),
            );
        }
        matches
    }

    /// As in a report, `--exclude` does not apply to the control plane, but for a k0s controller that is down.
    fn instances(&self) -> Vec<Match> {
        let is_on_selected_node = |node: &Option<String>| {
            let node = node.as_ref().and_then(|name| self.now.node(name));
            self.condition.nodes.is_empty() || node.is_some_and(|node| self.is_selected(node))
        };
        let instances = self.now.instances.iter();
        let instances =
            instances.filter(|it| self.condition.covers(it.component) && is_on_selected_node(&it.node));
        let mut matches: Vec<Match> = instances
            .filter_map(|instance| self.of_instance(instance))
            .collect();
        if self.condition.covers(Component::KubeApiserver) {
            let servers = self.now.nodes.iter();
            let servers = servers.filter(|node| self.is_selected(node) && self.hides_apiserver(node));
            matches.extend(servers.map(|node| Self::on_node(node, State::Unread(Component::KubeApiserver))));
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
            let members = self.runs.etcd().filter(|(it, _)| is_on_selected_node(&it.node));
            matches.extend(members.map(|(member, down)| Match {
                name: member.pod.clone(),
                node: member.node.clone(),
                state: State::Stopped("etcd"),
                down: Some(down),
                is_beyond: false,
            }));
        }
        matches.extend(self.missing());
        matches
    }

    /// One match for each component that a selected host lacks.
    fn missing(&self) -> Vec<Match> {
        let mut matches = Vec::new();
        for (node, missing) in self.runs.missing() {
            let awaited = missing.components.iter().filter(|it| self.condition.covers(**it));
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

    /// `None` for a cloud-controller-manager with version numbers of its own, and for one that runs while an upgrade
    /// waits for the control plane: it is an add-on, and may stay behind.
    fn of_instance(&self, instance: &Instance) -> Option<Match> {
        let mut unread = self.now.unread.iter();
        let is_unread = unread.any(|pod| pod.component == instance.component && pod.pod == instance.name);
        if instance.component == Component::CloudControllerManager && !instance.judged && !is_unread {
            return None;
        }
        let running = Running::instance(instance, self.now).filter(|_| !is_unread);
        let is_named = self.condition.subject != Subject::ControlPlane;
        let running = running.map(|it| if is_named { it.by_patch() } else { it });
        let is_awaited = is_named || self.rollback || instance.component != Component::CloudControllerManager;
        let down = self.runs.instance(instance);
        (is_awaited || down.is_some()).then(|| Match {
            name: instance.name.clone(),
            node: instance.node.clone(),
            state: if is_awaited {
                self.state(instance.component, running)
            } else {
                State::Stopped(instance.component.name())
            },
            down,
            is_beyond: self.is_beyond(running),
        })
    }

    /// A server of k3s and its like shows the version of its kube-apiserver only while it is Ready.
    fn hides_apiserver(&self, node: &Node) -> bool {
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
