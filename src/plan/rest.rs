//! What a goal includes, and which of that has not met it yet.
//!
//! A goal includes the kube-apiservers and the managers, what the platform moves with them, and the nodes that the
//! options ask for. A cloud-controller-manager need only be within the policy. The goal of a rollback includes everything, because nothing may stay newer.

use std::collections::{BTreeMap, BTreeSet};

use super::options::{PlanOptions, Unfinished};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::release::Release;
use crate::inventory::runs::RunningState;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Inventory, KubeProxy, Node, ProxyUnit, Standing};
use crate::lists::sort_distinct;
use crate::platforms::{self, Carried, Spec};
use crate::policy::goal::{Goal, Running};
use crate::policy::skew_policy::Policy;

#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub(crate) struct Rest {
    pub(crate) goal: Goal,
    pub(crate) is_rollback: bool,
    pub(crate) has_rollout: bool,
    /// Whether all kube-apiservers have met the goal.
    pub(crate) has_arrived: bool,
    /// Whether the binary of a kube-apiserver has the minor of the goal and a lower patch, whatever it emulates.
    pub(crate) lacks_patch_on_apiserver: bool,
    /// The title of the platform, if the kube-apiservers lack only the patch, and only the platform can install it.
    pub(crate) awaited_vendor: Option<&'static str>,
    /// The components that run the goal's minor, but whose patch is unknown. They count neither as done nor as remaining
    /// work.
    pub(crate) unknown: BTreeSet<Component>,
    /// The components that run the goal's patch, but whose version does not show the goal's build.
    pub(crate) without_build: BTreeSet<Component>,
    /// What the kube-apiservers and the judged kubelets run, as precisely as the goal was typed.
    pub(crate) apiservers: BTreeSet<Release>,
    pub(crate) kubelets: BTreeSet<Release>,
    /// Whether a kube-proxy workload has not met the goal, whether or not the goal includes that workload.
    pub(crate) has_older_add_on: bool,
    /// The minor of the oldest cloud-controller-manager, if it is below the goal of an upgrade.
    pub(crate) older_cloud_manager: Option<Minor>,
    /// The remaining work: each component and version that has not met the goal, with the names of its nodes if they are
    /// known.
    pub(crate) left: BTreeMap<Lag, BTreeSet<String>>,
    /// The judged nodes whose kubelet or static kube-proxy has not met the goal, whether or not the goal includes them;
    /// sorted.
    pub(crate) short: Vec<String>,
    /// The nodes that have only their static kube-proxy left, because their kubelet is of a newer minor than the goal of
    /// an upgrade. They get no step, which would take that kubelet back.
    pub(crate) ahead: BTreeSet<String>,
    /// Whether the goal includes nodes and all of them are leaving the cluster, so that no upgraded node is known to
    /// work.
    pub(crate) is_all_leaving: bool,
    /// The nodes that the goal includes; `None` for all nodes and kube-proxies.
    nodes: Option<BTreeSet<String>>,
    /// The nodes and kube-proxies that the platform's control plane step has not yet taken to the goal.
    pub(super) unfinished: Unfinished,
}

/// A component at a version that has not met the goal.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Lag {
    pub(crate) component: Component,
    /// The release that the component runs, or its emulated minor if that is what lags.
    pub(crate) release: Release,
    /// The version as it was read, or the emulated minor if that is what lags.
    pub(crate) version: String,
    /// Whether the component moves with its node: a kubelet or a static kube-proxy.
    pub(crate) is_of_node: bool,
}

impl Lag {
    pub(crate) fn of(component: Component, running: Running<'_>, is_of_node: bool) -> Self {
        Self {
            component,
            release: running.release,
            version: running.binary.to_string(),
            is_of_node,
        }
    }
}

impl Rest {
    pub(crate) fn of(
        goal: Goal,
        is_rollback: bool,
        (inventory, policy): (&Inventory, &Policy),
        options: &PlanOptions,
    ) -> Self {
        let includes_all = is_rollback || options.with_platform_defaults(inventory).finish_nodes;
        let mut rest = Self {
            goal,
            is_rollback,
            has_rollout: options.rollout.is_some(),
            is_all_leaving: false,
            has_arrived: false,
            lacks_patch_on_apiserver: false,
            awaited_vendor: None,
            unknown: BTreeSet::new(),
            without_build: BTreeSet::new(),
            apiservers: BTreeSet::new(),
            kubelets: BTreeSet::new(),
            has_older_add_on: false,
            older_cloud_manager: None,
            left: BTreeMap::new(),
            short: Vec::new(),
            ahead: BTreeSet::new(),
            nodes: (!includes_all).then(BTreeSet::new),
            unfinished: Unfinished::default(),
        };
        rest.record_control_plane_short_of_goal(inventory, policy);
        let (carried, rollout) = (Carried::of(inventory), options.rollout_names());
        let runs = RunningState::of(inventory);
        for node in inventory.nodes.iter().filter(|node| node.is_judged()) {
            let is_carried = carried.is_part_of_step(node);
            if let Some(nodes) = rest
                .nodes
                .as_mut()
                .filter(|_| is_carried || rollout.contains_node(node))
            {
                nodes.insert(node.name.clone());
            }
            rest.record_node_if_short_of_goal(node, is_carried);
            for proxy in node
                .proxies
                .iter()
                .filter(|it| it.unit != ProxyUnit::Static && runs.needs_version_of(it))
            {
                rest.record_proxy_pod_if_short_of_goal(proxy, Some(node), &carried);
            }
        }
        for proxy in &inventory.stray_proxies {
            if proxy.unit != ProxyUnit::Static {
                rest.record_proxy_pod_if_short_of_goal(proxy, None, &carried);
            }
        }
        sort_distinct(&mut rest.short);
        rest.is_all_leaving = rest.are_all_included_nodes_leaving(inventory);
        rest
    }

    /// Whether all nodes that the goal includes are leaving the cluster. Nodes that were stopped on purpose will come
    /// back, so they do not count if another worker runs the goal.
    fn are_all_included_nodes_leaving(&self, inventory: &Inventory) -> bool {
        let judged = || inventory.nodes.iter().filter(|node| node.is_judged());
        let included = || judged().filter(|node| self.goal_includes_node(&node.name));
        let is_stopped = |node: &Node| node.standing == Standing::Stopped;
        let shows_goal = |node: &Node| {
            let meets = Running::kubelet(node).and_then(|it| it.meets(self.goal.release, self.is_rollback));
            meets == Some(true) && node.is_expected_to_run() && !node.is_server()
        };
        included().next().is_some()
            && included().all(Node::is_leaving)
            && !(included().all(is_stopped) && judged().any(shows_goal))
    }

    /// Records the version of an instance, and returns whether it is known not to have met the goal. An unknown patch is
    /// recorded only if the goal includes the instance.
    fn record_and_is_short_of_goal(
        &mut self,
        component: Component,
        running: Running<'_>,
        is_included: bool,
    ) -> bool {
        let meets = running.meets(self.goal.release, self.is_rollback);
        if is_included && meets.is_none() {
            self.unknown.insert(component);
        }
        let seen = match component {
            Component::KubeApiserver => Some(&mut self.apiservers),
            Component::Kubelet => Some(&mut self.kubelets),
            _ => None,
        };
        if let Some(seen) = seen {
            seen.insert(running.release.as_precise_as(self.goal.release));
            self.without_build.extend(
                self.goal
                    .is_met_without_showing_build(running)
                    .then_some(component),
            );
        }
        meets == Some(false)
    }

    /// Whether an instance need not go back in a rollback, because it runs the goal's minor. A patch that is too new may
    /// be the one that it ran before the upgrade, and no step lowers it.
    fn need_not_roll_back(&self, running: Running<'_>) -> bool {
        self.is_rollback && running.release.minor == self.goal.minor()
    }

    /// Whether nodes may get their steps to the goal. A patch that only the vendor can install holds nothing up.
    pub(crate) fn may_nodes_move_to_goal(&self) -> bool {
        self.has_arrived || self.awaited_vendor.is_some()
    }

    /// Whether the kube-apiservers show no build, and all kubelets run the goal's patch in a lower build than the goal's.
    pub(super) fn lacks_build_everywhere(&self) -> bool {
        let goal = self.goal.release;
        let is_lower = |it: &Release| it.without_build() == goal.without_build() && it.is_below(goal);
        self.without_build.contains(&Component::KubeApiserver)
            && !self.kubelets.is_empty()
            && self.kubelets.iter().all(is_lower)
    }

    /// Whether a component on this node has not met the goal.
    pub(crate) fn is_left(&self, node: &str) -> bool {
        self.left.values().any(|nodes| nodes.contains(node))
    }

    /// Whether all remaining work is on nodes whose kubelet is newer than the goal ([`ahead`](Self::ahead)).
    pub(crate) fn is_work_left_only_on_newer_nodes(&self) -> bool {
        let mut left = self.left.iter();
        left.all(|(lag, nodes)| lag.is_of_node && nodes.is_subset(&self.ahead))
    }

    pub(crate) fn goal_includes_node(&self, node: &str) -> bool {
        self.nodes.as_ref().is_none_or(|nodes| nodes.contains(node))
    }

    pub(crate) fn includes_all(&self) -> bool {
        self.nodes.is_none()
    }

    /// Whether something has another minor than the goal. Otherwise only patches remain, and a plan has steps only
    /// between minors.
    pub(crate) fn needs_plan(&self) -> bool {
        self.left.keys().any(|lag| lag.release.minor != self.goal.minor())
    }

    pub(crate) fn record_short_of_goal(&mut self, lag: Lag, node: Option<&String>) {
        self.left.entry(lag).or_default().extend(node.cloned());
    }

    fn record_control_plane_short_of_goal(&mut self, inventory: &Inventory, policy: &Policy) {
        let goal = self.goal.release;
        for instance in inventory.instances.iter().filter(|it| it.judged) {
            let running = Running::instance(instance, inventory);
            let Some(running) =
                running.filter(|it| self.record_and_is_short_of_goal(instance.component, *it, true))
            else {
                continue;
            };
            self.lacks_patch_on_apiserver |= instance.component == Component::KubeApiserver
                && running.release.minor == goal.minor
                && running.release.is_below(goal);
            let emulated = running
                .emulated
                .filter(|it| !self.is_rollback && *it < goal.minor);
            let emulated = emulated.map(Version::of_minor);
            let running = emulated.as_ref().map_or(running, Running::of);
            if instance.component == Component::CloudControllerManager && !self.is_rollback {
                let own = running.release.minor;
                self.older_cloud_manager = Some(self.older_cloud_manager.map_or(own, |it| it.min(own)));
                let oldest =
                    policy.oldest_allowed(instance.component, goal.minor, inventory.min_compatibility);
                if own >= oldest || platforms::terms_of_platform_chosen_cloud_manager(inventory).is_some() {
                    continue;
                }
            }
            self.record_short_of_goal(
                Lag::of(instance.component, running, false),
                instance.node.as_ref(),
            );
        }
        let has_minor = if self.is_rollback {
            Apiservers::newest_binary(inventory) == Some(goal.minor)
        } else {
            Apiservers::of(inventory).is_some_and(|it| it.lo >= goal.minor)
        };
        if !has_minor {
            return;
        }
        self.has_arrived = !self.unknown.contains(&Component::KubeApiserver)
            && self
                .left
                .keys()
                .all(|lag| lag.component != Component::KubeApiserver);
        if self.lacks_patch_on_apiserver {
            let platform = Spec::of(inventory);
            self.awaited_vendor = platform.patches_itself.map(|_| platform.title);
        }
    }

    fn record_node_if_short_of_goal(&mut self, node: &Node, is_carried: bool) {
        let kubelet = Running::kubelet(node).into_iter();
        let statics = node.proxies.iter().filter(|it| it.unit == ProxyUnit::Static);
        let statics = statics.filter_map(|it| Running::kube_proxy(it, &[]));
        let own =
            (kubelet.map(|it| (Component::Kubelet, it))).chain(statics.map(|it| (Component::KubeProxy, it)));
        for (component, running) in own {
            let is_included = self.goal_includes_node(&node.name) && !self.need_not_roll_back(running);
            if !self.record_and_is_short_of_goal(component, running, is_included) {
                continue;
            }
            self.short.push(node.name.clone());
            if is_included {
                self.record_short_of_goal(Lag::of(component, running, true), Some(&node.name));
                if !self.is_rollback && node.kubelet_minor() > Some(self.goal.minor()) {
                    self.ahead.insert(node.name.clone());
                }
            }
            if is_carried {
                self.unfinished.nodes.insert(node.name.clone());
            }
        }
    }

    fn record_proxy_pod_if_short_of_goal(
        &mut self,
        proxy: &KubeProxy,
        node: Option<&Node>,
        carried: &Carried<'_>,
    ) {
        let running = Running::kube_proxy(proxy, carried.daemon_sets);
        let Some(running) = running.filter(|it| !self.need_not_roll_back(*it)) else {
            return;
        };
        let is_carried = carried.moves_pod(proxy, node);
        let is_included = is_carried || self.includes_all();
        if !self.record_and_is_short_of_goal(Component::KubeProxy, running, is_included) {
            return;
        }
        self.unfinished.has_kube_proxy |= is_carried;
        self.has_older_add_on = true;
        if is_included {
            self.record_short_of_goal(Lag::of(Component::KubeProxy, running, false), proxy.node.as_ref());
        }
    }
}
