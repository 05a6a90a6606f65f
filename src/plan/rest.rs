//! What a goal includes, and which of that has not met it yet.
//!
//! A goal includes the kube-apiservers and the managers, what the platform moves with them, and the nodes that the
//! options ask for. A cloud-controller-manager need only be within the policy. The goal of a rollback includes
//! everything, because nothing may stay newer.

use std::collections::{BTreeMap, BTreeSet};

use super::options::{PlanOptions, UnfinishedPlatformUpgrade};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::release::Release;
use crate::inventory::runs::ClusterHealth;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Inventory, KubeProxy, Node, NodeStanding, ProxyUpgradeUnit};
use crate::lists::sort_distinct;
use crate::platforms::{self, AutomaticUpgrades, PlatformSpec};
use crate::policy::goal::{RunningVersion, TargetVersion};
use crate::policy::skew_policy::Policy;

#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub(crate) struct TargetProgress {
    pub(crate) goal: TargetVersion,
    pub(crate) is_rollback: bool,
    pub(crate) has_rollout: bool,
    /// Whether all kube-apiservers run the requested version.
    pub(crate) has_arrived: bool,
    /// Whether the binary of a kube-apiserver has the requested minor but a lower patch, whatever it emulates.
    pub(crate) lacks_patch_on_apiserver: bool,
    /// The display name of the platform, if the kube-apiservers lack only the requested patch release, and only the
    /// platform can install it.
    pub(crate) awaited_vendor: Option<&'static str>,
    /// The components that run the requested minor, but whose patch is unknown. They count neither as done nor as
    /// remaining work.
    pub(crate) unknown: BTreeSet<Component>,
    /// The components that run the requested patch release, but whose version does not show the vendor's build that was
    /// requested too.
    pub(crate) without_build: BTreeSet<Component>,
    /// The releases that the kube-apiservers run, cut to the precision of the requested version (1.33 or 1.33.5).
    /// `kubelets` has the same for the kubelets.
    pub(crate) apiservers: BTreeSet<Release>,
    pub(crate) kubelets: BTreeSet<Release>,
    /// Whether a kube-proxy workload has not reached the requested version, even if it is not required to.
    pub(crate) has_older_add_on: bool,
    /// The minor of the oldest cloud-controller-manager, if it is below the version that an upgrade requests.
    pub(crate) older_cloud_manager: Option<Minor>,
    /// The remaining work: each component and version that must still reach the requested version, with the names of its
    /// nodes if they are known.
    pub(crate) left: BTreeMap<LaggingComponent, BTreeSet<String>>,
    /// The checked nodes whose kubelet or static kube-proxy has not reached the requested version, even if they are not
    /// required to; sorted.
    pub(crate) short: Vec<String>,
    /// The nodes on which only the static kube-proxy lags, while the kubelet has a newer minor than the upgrade requests.
    /// They get no step, which would take that kubelet back.
    pub(crate) ahead: BTreeSet<String>,
    /// Whether some nodes must reach the requested version and all of them are leaving the cluster, so that no upgraded
    /// node is known to work.
    pub(crate) is_all_leaving: bool,
    /// The nodes that must reach the requested version; `None` if all nodes and kube-proxies must.
    nodes: Option<BTreeSet<String>>,
    /// The nodes and kube-proxies that the platform upgrades with its control plane, but has not yet taken to the
    /// requested version.
    pub(super) unfinished: UnfinishedPlatformUpgrade,
}

/// A component, and the version that it still runs in place of the requested one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LaggingComponent {
    pub(crate) component: Component,
    /// The release that the component runs, or its emulated minor if that is what lags.
    pub(crate) release: Release,
    /// The component's version string as the cluster reports it, or its emulated minor if that is what is behind the
    /// requested version.
    pub(crate) version: String,
    /// Whether the component moves with its node: a kubelet or a static kube-proxy.
    pub(crate) is_of_node: bool,
}

impl LaggingComponent {
    pub(crate) fn of(component: Component, running: RunningVersion<'_>, is_upgraded_with_node: bool) -> Self {
        Self {
            component,
            release: running.release,
            version: running.binary.to_string(),
            is_of_node: is_upgraded_with_node,
        }
    }
}

impl TargetProgress {
    pub(crate) fn of(
        requested_version: TargetVersion,
        is_rollback: bool,
        (inventory, policy): (&Inventory, &Policy),
        options: &PlanOptions,
    ) -> Self {
        let includes_all = is_rollback || options.with_platform_defaults(inventory).finish_nodes;
        let mut rest = Self {
            goal: requested_version,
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
            unfinished: UnfinishedPlatformUpgrade::default(),
        };
        rest.record_control_plane_progress(inventory, policy);
        let (carried, rollout) = (AutomaticUpgrades::of(inventory), options.rollout_node_names());
        let runs = ClusterHealth::of(inventory);
        for node in inventory.nodes.iter().filter(|node| node.is_judged()) {
            let is_carried = carried.control_plane_step_includes_node(node);
            if let Some(nodes) = rest
                .nodes
                .as_mut()
                .filter(|_| is_carried || rollout.contains_node(node))
            {
                nodes.insert(node.name.clone());
            }
            rest.record_node_progress(node, is_carried);
            for proxy in node
                .proxies
                .iter()
                .filter(|it| it.unit != ProxyUpgradeUnit::Static && runs.must_proxy_reach_target(it))
            {
                rest.record_proxy_pod_progress(proxy, Some(node), &carried);
            }
        }
        for proxy in &inventory.stray_proxies {
            if proxy.unit != ProxyUpgradeUnit::Static {
                rest.record_proxy_pod_progress(proxy, None, &carried);
            }
        }
        sort_distinct(&mut rest.short);
        rest.is_all_leaving = rest.are_all_required_nodes_leaving_cluster(inventory);
        rest
    }

    /// Whether all nodes that must reach the requested version are leaving the cluster. Nodes that were stopped on
    /// purpose will come back, so they do not count if another worker runs that version.
    fn are_all_required_nodes_leaving_cluster(&self, inventory: &Inventory) -> bool {
        let judged = || inventory.nodes.iter().filter(|node| node.is_judged());
        let included = || judged().filter(|node| self.must_node_reach_target(&node.name));
        let is_stopped = |node: &Node| node.standing == NodeStanding::Stopped;
        let shows_goal = |node: &Node| {
            let meets = RunningVersion::of_kubelet(node)
                .and_then(|it| it.has_reached(self.goal.release, self.is_rollback));
            meets == Some(true) && node.is_expected_to_run() && !node.is_control_plane_or_etcd_host()
        };
        included().next().is_some()
            && included().all(Node::is_being_removed_or_stopped)
            && !(included().all(is_stopped) && judged().any(shows_goal))
    }

    /// Records the version that an instance of `component` runs, and returns whether it is known not to have reached the
    /// requested version. If its patch version is unknown, that is recorded only if `must_reach_target`.
    fn record_version_and_tell_if_it_lags(
        &mut self,
        component: Component,
        running: RunningVersion<'_>,
        must_reach_target: bool,
    ) -> bool {
        let meets = running.has_reached(self.goal.release, self.is_rollback);
        if must_reach_target && meets.is_none() {
            self.unknown.insert(component);
        }
        let seen = match component {
            Component::KubeApiserver => Some(&mut self.apiservers),
            Component::Kubelet => Some(&mut self.kubelets),
            _ => None,
        };
        if let Some(seen) = seen {
            seen.insert(running.release.truncated_to_precision_of(self.goal.release));
            self.without_build.extend(
                self.goal
                    .matches_patch_but_not_build_suffix(running)
                    .then_some(component),
            );
        }
        meets == Some(false)
    }

    /// Whether this is a rollback and the instance already runs the requested minor, so that it need not go back. A patch
    /// that is too new may be the one that it ran before the upgrade, and no step lowers it.
    fn is_already_at_rollback_minor(&self, running: RunningVersion<'_>) -> bool {
        self.is_rollback && running.release.minor == self.goal.minor()
    }

    /// Whether the control plane is far enough for nodes to be upgraded to the requested version: the kube-apiservers run
    /// it, or lack only a patch that the vendor alone can install.
    pub(crate) fn is_control_plane_ready_for_nodes(&self) -> bool {
        self.has_arrived || self.awaited_vendor.is_some()
    }

    /// Whether the requested vendor build is missing everywhere: the kube-apiservers' versions show no build, and all
    /// kubelets run the requested patch release in a lower build.
    pub(super) fn is_requested_vendor_build_missing(&self) -> bool {
        let goal = self.goal.release;
        let is_lower =
            |it: &Release| it.without_vendor_build() == goal.without_vendor_build() && it.is_below(goal);
        self.without_build.contains(&Component::KubeApiserver)
            && !self.kubelets.is_empty()
            && self.kubelets.iter().all(is_lower)
    }

    /// Whether a component on this node must still reach the requested version.
    pub(crate) fn has_work_left_on_node(&self, node: &str) -> bool {
        self.left.values().any(|nodes| nodes.contains(node))
    }

    /// Whether all remaining work is on nodes whose kubelet is newer than the requested version ([`ahead`](Self::ahead)).
    pub(crate) fn is_work_left_only_on_nodes_above_target(&self) -> bool {
        let mut left = self.left.iter();
        left.all(|(lag, nodes)| lag.is_of_node && nodes.is_subset(&self.ahead))
    }

    pub(crate) fn must_node_reach_target(&self, node: &str) -> bool {
        self.nodes.as_ref().is_none_or(|nodes| nodes.contains(node))
    }

    pub(crate) fn must_all_nodes_reach_target(&self) -> bool {
        self.nodes.is_none()
    }

    /// Whether some remaining component runs another minor than the requested one. Otherwise only patches remain, and a
    /// plan has steps only between minors.
    pub(crate) fn has_minor_version_change_left(&self) -> bool {
        self.left.keys().any(|lag| lag.release.minor != self.goal.minor())
    }

    pub(crate) fn record_lagging_component(&mut self, lag: LaggingComponent, node: Option<&String>) {
        self.left.entry(lag).or_default().extend(node.cloned());
    }

    fn record_control_plane_progress(&mut self, inventory: &Inventory, policy: &Policy) {
        let goal = self.goal.release;
        for instance in inventory.instances.iter().filter(|it| it.judged) {
            let running = RunningVersion::of_control_plane_instance(instance, inventory);
            let Some(running) =
                running.filter(|it| self.record_version_and_tell_if_it_lags(instance.component, *it, true))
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
            let running = emulated.as_ref().map_or(running, RunningVersion::of_binary);
            if instance.component == Component::CloudControllerManager && !self.is_rollback {
                let own = running.release.minor;
                self.older_cloud_manager = Some(self.older_cloud_manager.map_or(own, |it| it.min(own)));
                let oldest =
                    policy.oldest_allowed_minor(instance.component, goal.minor, inventory.min_compatibility);
                if own >= oldest || platforms::cloud_manager_chosen_by_platform(inventory).is_some() {
                    continue;
                }
            }
            self.record_lagging_component(
                LaggingComponent::of(instance.component, running, false),
                instance.node.as_ref(),
            );
        }
        let has_minor = if self.is_rollback {
            Apiservers::newest_binary_minor(inventory) == Some(goal.minor)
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
            let platform = PlatformSpec::that_upgrades_control_plane(inventory);
            self.awaited_vendor = platform.patches_itself.map(|_| platform.title);
        }
    }

    fn record_node_progress(&mut self, node: &Node, is_upgraded_by_platform: bool) {
        let kubelet = RunningVersion::of_kubelet(node).into_iter();
        let statics = node
            .proxies
            .iter()
            .filter(|it| it.unit == ProxyUpgradeUnit::Static);
        let statics = statics.filter_map(|it| RunningVersion::of_kube_proxy(it, &[]));
        let own =
            (kubelet.map(|it| (Component::Kubelet, it))).chain(statics.map(|it| (Component::KubeProxy, it)));
        for (component, running) in own {
            let is_included =
                self.must_node_reach_target(&node.name) && !self.is_already_at_rollback_minor(running);
            if !self.record_version_and_tell_if_it_lags(component, running, is_included) {
                continue;
            }
            self.short.push(node.name.clone());
            if is_included {
                self.record_lagging_component(
                    LaggingComponent::of(component, running, true),
                    Some(&node.name),
                );
                if !self.is_rollback && node.kubelet_minor() > Some(self.goal.minor()) {
                    self.ahead.insert(node.name.clone());
                }
            }
            if is_upgraded_by_platform {
                self.unfinished.nodes.insert(node.name.clone());
            }
        }
    }

    fn record_proxy_pod_progress(
        &mut self,
        proxy: &KubeProxy,
        node: Option<&Node>,
        automatic_upgrades: &AutomaticUpgrades<'_>,
    ) {
        let running = RunningVersion::of_kube_proxy(proxy, automatic_upgrades.daemon_sets);
        let Some(running) = running.filter(|it| !self.is_already_at_rollback_minor(*it)) else {
            return;
        };
        let is_carried = automatic_upgrades.updates_pod_with_control_plane(proxy, node);
        let is_included = is_carried || self.must_all_nodes_reach_target();
        if !self.record_version_and_tell_if_it_lags(Component::KubeProxy, running, is_included) {
            return;
        }
        self.unfinished.has_kube_proxy |= is_carried;
        self.has_older_add_on = true;
        if is_included {
            self.record_lagging_component(
                LaggingComponent::of(Component::KubeProxy, running, false),
                proxy.node.as_ref(),
            );
        }
    }
}
