//! The state of the cluster in a replay, with every node and every kube-proxy separately.

use std::collections::BTreeMap;

use foldhash::{HashMap, HashSet};

use super::flags::SkewChecker;
use super::host::{ReplayedNode, ReplayedProxyPod};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::pool::PoolSource;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{self, Inventory, KubeProxy, Node, UnreadVersionEffect};
use crate::lists::sort_distinct;
use crate::plan::node_groups::NewestKubeletByPool;
use crate::plan::options::PlanOptions;
use crate::platforms::{self, AutomaticUpgrades, Lockstep, PlatformSpec, UpgradeBehaviour};
use crate::policy::skew_policy::Policy;

/// A controller manager or scheduler, as it is while a plan is checked step by step.
pub(super) struct Manager<'a> {
    pub(super) component: Component,
    pub(super) name: &'a str,
    pub(super) minor: Minor,
    pub(super) binary: Minor,
    pub(super) bits: u8,
}

/// A kube-proxy workload, such as a DaemonSet, as it is while a plan is checked step by step.
#[derive(Default)]
pub(super) struct Workload<'a> {
    pub(super) hosts: Vec<usize>,
    /// The names of the nodes with the workload's pods, sorted.
    pub(super) nodes: Vec<&'a str>,
    /// Whether the platform updates the workload in each control plane upgrade.
    pub(super) follows: bool,
}

/// A model of the cluster to which the steps of a plan are applied one by one, to check that the plan is valid.
pub(super) struct PlanReplay<'a> {
    pub(super) policy: &'a Policy,
    pub(super) options: &'a PlanOptions,
    pub(super) platform: &'static PlatformSpec,
    pub(super) upgrade: UpgradeBehaviour,
    pub(super) step: usize,
    /// For each kube-apiserver, the minor of its binary and the minor that it behaves as, which is the emulated one if
    /// set.
    pub(super) apiservers: Vec<(Minor, Minor)>,
    /// The minor that today's kube-apiservers report as their `--min-compatibility-version`; `None` once they are
    /// upgraded.
    pub(super) min_compatibility: Option<Minor>,
    pub(super) managers: Vec<Manager<'a>>,
    pub(super) hosts: Vec<ReplayedNode<'a>>,
    /// How many entries of `hosts` are real nodes. The entries after them stand for kube-proxy pods whose node is not in
    /// the node list.
    pub(super) listed: usize,
    pub(super) by_name: HashMap<&'a str, usize>,
    /// For each node pool that must be upgraded as a whole, the indexes of its nodes in `hosts`.
    pub(super) whole_pools: BTreeMap<&'a str, Vec<usize>>,
    pub(super) by_workload: HashMap<inventory::Workload, usize>,
    pub(super) workloads: Vec<Workload<'a>>,
    /// Whether the kube-apiservers differ from each other by more minors than the skew policy allows.
    pub(super) are_apart: bool,
    pub(super) rolls: usize,
    pub(super) updates: usize,
    pub(super) hops: usize,
    pub(super) windows: usize,
    /// Whether a maintenance window is open: a node was upgraded since the last control plane upgrade.
    pub(super) in_window: bool,
}

impl<'a> PlanReplay<'a> {
    pub(super) fn new(
        inventory: &'a Inventory,
        policy: &'a Policy,
        options: &'a PlanOptions,
    ) -> Option<Self> {
        let instances = inventory.instances.iter().filter(|instance| instance.judged);
        let apiservers = instances
            .clone()
            .filter(|instance| instance.component == Component::KubeApiserver);
        let apiservers = apiservers.filter_map(|instance| {
            let effective = instance.effective()?;
            Some((
                instance.version.as_ref().map_or(effective, Version::minor),
                effective,
            ))
        });
        let apiservers: Vec<(Minor, Minor)> = apiservers.collect();
        let managers = instances.filter(|instance| instance.component.is_manager());
        let managers = managers.filter_map(|instance| {
            Some(Manager {
                component: instance.component,
                name: &instance.name,
                minor: instance.effective()?,
                binary: instance.binary()?,
                bits: 0,
            })
        });
        Apiservers::span(apiservers.iter().map(|&(_, effective)| effective))?;
        let mut replay = Self {
            policy,
            options,
            platform: PlatformSpec::that_upgrades_control_plane(inventory),
            upgrade: platforms::upgrade_behaviour(inventory),
            step: 0,
            apiservers,
            min_compatibility: inventory.min_compatibility,
            managers: managers.collect(),
            hosts: Vec::new(),
            listed: 0,
            by_name: HashMap::default(),
            whole_pools: BTreeMap::new(),
            by_workload: HashMap::default(),
            workloads: Vec::new(),
            are_apart: false,
            rolls: 0,
            updates: 0,
            hops: 0,
            windows: 0,
            in_window: false,
        };
        replay.add_nodes_and_stray_proxies(inventory);
        let skew = replay.current_skew_checker();
        for host in &mut replay.hosts {
            host.recheck_and_find_newly_broken_bits(&skew, true, false);
        }
        for manager in &mut replay.managers {
            manager.bits = skew.broken_rule_bits(manager.component, manager.minor);
        }
        replay.are_apart = replay.are_apiservers_too_far_apart();
        Some(replay)
    }

    /// Fills `hosts` with the nodes of `inventory`, and then with the kube-proxy pods whose node is not in the node list.
    fn add_nodes_and_stray_proxies(&mut self, inventory: &'a Inventory) {
        self.hosts.reserve(inventory.nodes.len());
        let (carried, options) = (AutomaticUpgrades::of(inventory), self.options);
        let newest = NewestKubeletByPool::of(inventory, true);
        let listed: HashSet<&String> = self.options.rollout.iter().flatten().collect();
        for node in inventory.nodes.iter().filter(|node| node.is_judged()) {
            let host = self.hosts.len();
            let pods = node.proxies.iter().map(|proxy| {
                self.register_proxy_pod(
                    proxy,
                    host,
                    Some(&node.name),
                    carried.updates_pod_with_control_plane(proxy, Some(node)),
                )
            });
            let pods: Vec<ReplayedProxyPod> = pods.collect();
            let kubelet = node.kubelet.version.as_ref().map(Version::minor);
            let is_unread = |proxy: &KubeProxy| {
                proxy.running_or_starting_version().is_none()
                    && proxy.unread == Some(UnreadVersionEffect::Required)
            };
            let is_planned = kubelet.is_some() && !node.proxies.iter().any(is_unread);
            if let Some(pool) = self.pool_name_if_upgraded_as_a_whole(node).filter(|_| is_planned) {
                self.whole_pools.entry(pool).or_default().push(host);
            }
            let floor = newest.newest_in_pool_of(node);
            self.hosts.push(ReplayedNode {
                name: &node.name,
                own_apiserver: node.binding.and_then(|binding| binding.apiserver),
                is_replaced_by_platform: carried.upgrades_node_with_control_plane(node),
                floor,
                shared_floor: floor,
                kubelet,
                bits: 0,
                is_unsure: pods
                    .iter()
                    .any(|pod| pod.workload.is_none() && pod.minor.is_none()),
                pods,
                is_planned,
                in_rollout: listed.contains(&node.name)
                    || node.aliases.iter().any(|a| listed.contains(a))
                    || options.unfinished.nodes.contains(&node.name),
            });
        }
        for pool in self.whole_pools.values() {
            let floor = pool.iter().filter_map(|&host| self.hosts[host].floor).max();
            for &host in pool {
                self.hosts[host].shared_floor = floor;
            }
        }
        self.listed = self.hosts.len();
        self.by_name = self.hosts.iter().map(|host| host.name).zip(0..).collect();
        for proxy in &inventory.stray_proxies {
            let pod = self.register_proxy_pod(
                proxy,
                self.hosts.len(),
                proxy.node.as_ref(),
                carried.updates_pod_with_control_plane(proxy, None),
            );
            self.hosts.push(ReplayedNode {
                name: &proxy.pod,
                own_apiserver: None,
                is_replaced_by_platform: false,
                floor: None,
                shared_floor: None,
                kubelet: None,
                bits: 0,
                pods: [pod].into(),
                is_planned: false,
                in_rollout: false,
                is_unsure: false,
            });
        }
        for index in 0..self.workloads.len() {
            let is_read = self.minor_range_of_workload(index).is_some();
            let workload = &mut self.workloads[index];
            workload.follows &= is_read;
            sort_distinct(&mut workload.nodes);
        }
    }

    /// The lowest and the highest minor among the pods of a workload.
    pub(super) fn minor_range_of_workload(&self, workload_index: usize) -> Option<(Minor, Minor)> {
        let hosts = self.workloads[workload_index].hosts.iter();
        let pods = hosts.flat_map(|&host| &self.hosts[host].pods);
        let minors = pods
            .filter(|pod| pod.belongs_to_workload(workload_index))
            .filter_map(|pod| pod.minor);
        let spans = minors.map(|minor| (minor, minor));
        spans.reduce(|(low, high), (minor, _)| (low.min(minor), high.max(minor)))
    }

    fn register_proxy_pod(
        &mut self,
        proxy: &'a KubeProxy,
        host_index: usize,
        node_name: Option<&'a String>,
        is_updated_by_platform: bool,
    ) -> ReplayedProxyPod {
        let workload = self.find_or_add_workload_index(proxy);
        if let Some(workload) = workload {
            let of = &mut self.workloads[workload];
            of.follows |= is_updated_by_platform;
            if of.hosts.last() != Some(&host_index) {
                of.hosts.push(host_index);
            }
            of.nodes.extend(node_name.map(String::as_str));
        }
        ReplayedProxyPod {
            minor: proxy.running_or_starting_version().map(Version::minor),
            workload,
            bits: 0,
            distance: 0,
        }
    }

    /// The index of a kube-proxy's workload in `workloads`, where it is added if it is new; `None` for a static pod.
    fn find_or_add_workload_index(&mut self, proxy: &KubeProxy) -> Option<usize> {
        let known = self.by_workload.entry(proxy.workload()?);
        Some(*known.or_insert_with(|| {
            self.workloads.push(Workload::default());
            self.workloads.len() - 1
        }))
    }

    pub(super) fn apiserver_range(&self) -> Apiservers {
        Apiservers::span(self.apiservers.iter().map(|&(_, effective)| effective))
            .expect("a replay starts with an apiserver and loses none")
    }

    /// The newest minor of an apiserver's binary, whatever it emulates.
    pub(super) fn newest_apiserver_binary_minor(&self) -> Minor {
        let binaries = self.apiservers.iter().map(|&(binary, _)| binary);
        binaries.max().unwrap_or_else(|| self.apiserver_range().hi)
    }

    /// A checker for the skew rules against the kube-apiserver versions that the steps so far have led to.
    pub(super) fn current_skew_checker(&self) -> SkewChecker<'a> {
        SkewChecker::new(self.policy, self.apiserver_range(), self.min_compatibility)
    }

    /// Whether the kube-apiservers differ from each other by more minors than the skew policy allows, either in the
    /// versions that they emulate or in their binaries.
    pub(super) fn are_apiservers_too_far_apart(&self) -> bool {
        let binaries = Apiservers::span(self.apiservers.iter().map(|&(binary, _)| binary));
        [Some(self.apiserver_range()), binaries]
            .into_iter()
            .flatten()
            .any(|span| self.policy.are_apiservers_too_far_apart(span.lo, span.hi))
    }

    /// Whether each node upgrade may advance a node by only one minor (`--node-step one`, or the platform's default).
    pub(super) fn upgrades_nodes_one_minor_at_a_time(&self) -> bool {
        let asked = self.options.node_step_one;
        asked.unwrap_or(self.upgrade.one_minor_a_roll)
    }

    /// Whether every node and kube-proxy must end at the target.
    pub(super) fn must_all_nodes_reach_target(&self) -> bool {
        let asked = self.options.lockstep.filter(|&is_on| is_on);
        let asked = asked.or(self.options.finish_nodes);
        let leaves_nodes = self.options.rollout.is_some() || self.options.keep_rollback;
        let is_usual = match self.upgrade.lockstep {
            Lockstep::OnRequest => false,
            Lockstep::ByDefault => self.options.lockstep.is_none(),
            Lockstep::Needed => true,
        };
        asked.unwrap_or(self.upgrade.lag_only_under_way || is_usual && !leaves_nodes)
    }

    fn pool_name_if_upgraded_as_a_whole(&self, node: &'a Node) -> Option<&'a str> {
        let is_rolled_whole = match (self.options.whole_pools, node.pool_source?) {
            (Some(false), _) | (_, PoolSource::Role) => false,
            (_, PoolSource::NodeGroup) => true,
            (asked, PoolSource::Label | PoolSource::Foreign) => asked.is_some(),
        };
        node.pool.as_deref().filter(|_| is_rolled_whole)
    }
}
