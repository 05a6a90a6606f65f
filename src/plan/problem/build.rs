//! Divides an inventory into node groups and DaemonSets, and these into independent subproblems.

use foldhash::HashMap;

use super::groups::{DaemonSet, IdenticalNodeClass, NodeGroup, NodeProfile, Subproblem, UpgradedWith};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{
    Instance, Inventory, KubeProxy, Node, ProxyUpgradeUnit, UnreadVersionEffect, Workload,
};
use crate::plan::node_groups::NewestKubeletByPool;
use crate::plan::options::{PlanOptions, PlanSettings};
use crate::platforms::{self, AutomaticUpgrades, PlatformSpec};

pub(crate) struct PlanningProblem {
    pub(crate) platform: &'static PlatformSpec,
    /// The oldest and the newest minor of today's kube-apiservers. An emulated version counts in place of the binary's.
    pub(crate) today: Apiservers,
    /// The highest `--min-compatibility-version` that a kube-apiserver reports today.
    pub(crate) min_compatibility: Option<Minor>,
    /// The apiservers with a known version.
    pub(crate) apiservers: Vec<Apiserver>,
    /// The controller managers and schedulers that the skew policy is applied to, in the order of the inventory.
    pub(crate) managers: Vec<Manager>,
    /// The nodes, the kube-proxies without a node and the kube-proxy workloads, split into parts that can be planned
    /// independently.
    pub(crate) subproblems: Vec<Subproblem>,
    /// The indexes in the inventory of the nodes that get no step, because their kubelet version, or a required
    /// kube-proxy version, is unknown.
    pub(crate) unplanned: Vec<usize>,
}

/// A kube-apiserver, by the minor of its binary and the minor that it emulates.
#[derive(Clone, Copy)]
pub(crate) struct Apiserver {
    pub(crate) binary: Minor,
    pub(crate) effective: Minor,
}

/// A kube-controller-manager, kube-scheduler or cloud-controller-manager that the skew policy is applied to.
#[derive(Clone)]
pub(crate) struct Manager {
    pub(crate) component: Component,
    pub(crate) name: String,
    pub(crate) minor: Minor,
    /// Whether the platform chooses the manager's version, so that no step of an upgrade moves it.
    pub(crate) is_chosen: bool,
}

impl PlanningProblem {
    /// Converts `inventory` into the planner's input; `None` if no apiserver's version is known.
    pub(crate) fn of(
        inventory: &Inventory,
        flags: &PlanOptions,
        flags_with_defaults: PlanSettings,
    ) -> Option<Self> {
        let apiservers: Vec<Apiserver> = inventory
            .instances
            .iter()
            .filter_map(as_checked_apiserver)
            .collect();
        let today = Apiservers::span(apiservers.iter().map(|a| a.effective))?;
        // Emulation steps come before all hops: until an apiserver needs a new binary.
        let before_hops = apiservers.iter().map(|a| a.binary.max(a.effective)).min()?;
        let carried = AutomaticUpgrades::of(inventory);
        let mut daemon_sets = KubeProxyDaemonSets::find_in_inventory(inventory, &carried);
        let mut classes = NodeClasses::default();
        let mut unplanned = Vec::new();
        let rollout = flags.rollout_node_names();
        let replaces_lagging_workers =
            PlatformSpec::that_upgrades_control_plane(inventory).replaces_lagging_workers();
        let newest = NewestKubeletByPool::of(inventory, flags_with_defaults.groups_by_owner);
        for (index, node) in inventory.nodes.iter().enumerate().filter(|(_, n)| n.is_judged()) {
            let mut profile = profile_node_and_record_its_proxy_pods(
                node,
                index,
                &mut daemon_sets,
                carried.upgrades_node_with_control_plane(node),
            );
            profile.floor = newest
                .newest_in_pool_of(node)
                .filter(|&newest| Some(newest) > profile.kubelet);
            profile.must_be_replaced = replaces_lagging_workers
                && !node.is_control_plane_or_etcd_host()
                && profile.kubelet.is_some_and(|own| own.next() < today.hi);
            profile.in_rollout = rollout.contains_node(node) || flags.unfinished.nodes.contains(&node.name);
            if profile.is_planned
                && flags_with_defaults.whole_pools.includes_pool_of(node)
                && !always_upgrades_with_own_apiserver(&profile, before_hops)
            {
                profile.pool.clone_from(&node.pool);
            }
            if !profile.is_planned {
                unplanned.push(index);
            }
            classes.count_node_and_get_its_class(profile).nodes.push(index);
        }
        for proxy in &inventory.stray_proxies {
            let daemon_set = daemon_sets.daemon_set_index_of(proxy);
            if let (Some(daemon_set), Some(node)) = (daemon_set, &proxy.node) {
                daemon_sets.all[daemon_set].unlisted.push(node.clone());
            }
            let Some(minor) = proxy_minor(proxy) else { continue };
            let profile = NodeProfile {
                statics: daemon_set.is_none().then_some(minor).into_iter().collect(),
                pods: daemon_set
                    .map(|daemon_set| (daemon_set, minor))
                    .into_iter()
                    .collect(),
                ..NodeProfile::empty()
            };
            classes
                .count_node_and_get_its_class(profile)
                .stray
                .push(proxy.pod.clone());
        }
        let groups = node_groups_from_classes(classes.all);
        let mut daemon_sets = daemon_sets.all;
        for (daemon_set, minor) in groups
            .iter()
            .flat_map(|group| &group.classes)
            .flat_map(|m| &m.profile.pods)
        {
            let (low, high) = daemon_sets[*daemon_set].span.unwrap_or((*minor, *minor));
            daemon_sets[*daemon_set].span = Some((low.min(*minor), high.max(*minor)));
        }
        for daemon_set in &mut daemon_sets {
            // A DaemonSet whose version is unread does not count as updated by the platform, because no wait could
            // confirm that update.
            daemon_set.follows &= daemon_set.span.is_some();
        }
        let subproblems = split_into_subproblems(groups, daemon_sets);
        Some(Self {
            platform: PlatformSpec::that_upgrades_control_plane(inventory),
            today,
            min_compatibility: inventory.min_compatibility,
            apiservers,
            managers: (inventory.instances.iter())
                .filter_map(|it| as_checked_controller_or_scheduler(it, inventory))
                .collect(),
            subproblems,
            unplanned,
        })
    }
}

/// Whether a node is a control-plane machine that every control plane upgrade keeps at its kube-apiserver's minor, so
/// that no upgrade of its pool concerns it. `oldest_apiserver_binary_minor` is the oldest kube-apiserver after the steps
/// that only raise the emulated version, which upgrade no machine: beside a binary of 1.34 that emulates 1.33, kubelet
/// 1.34 keeps up and kubelet 1.33 does not.
fn always_upgrades_with_own_apiserver(profile: &NodeProfile, oldest_apiserver_binary_minor: Minor) -> bool {
    matches!(profile.follows, UpgradedWith::Apiserver(own) if profile.common_component_minor_today() >= Some(own.max(oldest_apiserver_binary_minor)))
}

/// Turns classes of identical nodes into the groups that are upgraded in one step. Each class is a group of its own,
/// except that the classes of a pool that is upgraded as a whole share one.
fn node_groups_from_classes(classes: Vec<IdenticalNodeClass>) -> Vec<NodeGroup> {
    let mut groups: Vec<NodeGroup> = Vec::new();
    let mut of_pool: HashMap<String, usize> = HashMap::default();
    for class in classes {
        let pool = class.profile.pool.clone();
        if let Some(&known) = pool.as_ref().and_then(|pool| of_pool.get(pool)) {
            groups[known].add_node_class(class);
        } else {
            of_pool.extend(pool.map(|pool| (pool, groups.len())));
            groups.push(NodeGroup::with_single_class(class));
        }
    }
    for group in &mut groups {
        group.daemon_sets.sort_unstable();
        group.daemon_sets.dedup();
    }
    groups
}

/// Splits node groups and kube-proxy DaemonSets into parts that can be planned independently, because no DaemonSet has
/// pods in two of them.
fn split_into_subproblems(groups: Vec<NodeGroup>, daemon_sets: Vec<DaemonSet>) -> Vec<Subproblem> {
    let mut parent: Vec<usize> = (0..daemon_sets.len()).collect();
    let root = |parent: &[usize], mut daemon_set: usize| {
        while parent[daemon_set] != daemon_set {
            daemon_set = parent[daemon_set];
        }
        daemon_set
    };
    for group in &groups {
        let mut own = group
            .daemon_sets
            .iter()
            .map(|&daemon_set| root(&parent, daemon_set))
            .collect::<Vec<_>>();
        own.sort_unstable();
        if let Some((&first, rest)) = own.split_first() {
            for &other in rest {
                parent[other] = first;
            }
        }
    }
    let mut subproblems: Vec<Subproblem> = Vec::new();
    let mut subproblem_of: Vec<Option<usize>> = vec![None; daemon_sets.len()];
    let mut index_in_subproblem = Vec::new();
    for (index, daemon_set) in daemon_sets.into_iter().enumerate() {
        let subproblem = *subproblem_of[root(&parent, index)].get_or_insert_with(|| {
            subproblems.push(Subproblem::default());
            subproblems.len() - 1
        });
        subproblem_of[index] = Some(subproblem);
        index_in_subproblem.push(subproblems[subproblem].daemon_sets.len());
        subproblems[subproblem].daemon_sets.push(daemon_set);
    }
    for mut group in groups {
        let subproblem = group
            .daemon_sets
            .first()
            .and_then(|&daemon_set| subproblem_of[daemon_set]);
        for daemon_set in &mut group.daemon_sets {
            *daemon_set = index_in_subproblem[*daemon_set];
        }
        for (daemon_set, _) in group.classes.iter_mut().flat_map(|class| &mut class.profile.pods) {
            *daemon_set = index_in_subproblem[*daemon_set];
        }
        match subproblem {
            Some(subproblem) => subproblems[subproblem].groups.push(group),
            None => subproblems.push(Subproblem {
                groups: vec![group],
                daemon_sets: Vec::new(),
            }),
        }
    }
    for subproblem in &mut subproblems {
        // Subproblems that are equal must have their groups in the same order.
        subproblem.groups.sort_by(|one, other| {
            let [one, other] = [one, other].map(|group| group.classes.iter().map(|class| &class.profile));
            one.cmp(other)
        });
    }
    subproblems
}

fn as_checked_apiserver(instance: &Instance) -> Option<Apiserver> {
    let effective = instance.effective()?;
    (instance.judged && instance.component == Component::KubeApiserver).then(|| Apiserver {
        binary: instance.version.as_ref().map_or(effective, Version::minor),
        effective,
    })
}

fn as_checked_controller_or_scheduler(instance: &Instance, inventory: &Inventory) -> Option<Manager> {
    (instance.judged && instance.component.is_manager()).then_some(Manager {
        component: instance.component,
        name: instance.name.clone(),
        minor: instance.effective()?,
        is_chosen: platforms::as_platform_chosen_cloud_manager(instance.component, inventory).is_some(),
    })
}

/// Collects nodes into classes. The nodes of a class run the same versions and are upgraded in the same way.
#[derive(Default)]
struct NodeClasses {
    all: Vec<IdenticalNodeClass>,
    known: HashMap<NodeProfile, usize>,
}

impl NodeClasses {
    /// Adds 1 to the size of the class of nodes with this `profile`, which is created if it is new, and returns that
    /// class.
    fn count_node_and_get_its_class(&mut self, profile: NodeProfile) -> &mut IdenticalNodeClass {
        let all = &mut self.all;
        let index = *self.known.entry(profile).or_insert_with_key(|profile| {
            all.push(IdenticalNodeClass::new(profile.clone(), 0));
            all.len() - 1
        });
        all[index].size += 1;
        &mut all[index]
    }
}

fn profile_node_and_record_its_proxy_pods(
    node: &Node,
    node_index: usize,
    daemon_sets: &mut KubeProxyDaemonSets,
    is_upgraded_by_platform: bool,
) -> NodeProfile {
    let kubelet = node.kubelet.version.as_ref().map(Version::minor);
    let mut statics = Vec::new();
    let mut pods = Vec::new();
    for proxy in &node.proxies {
        match (
            proxy_minor(proxy),
            daemon_sets.record_pod_and_get_daemon_set_index(proxy, node_index),
        ) {
            (Some(minor), Some(daemon_set)) => pods.push((daemon_set, minor)),
            (Some(minor), None) => statics.push(minor),
            (None, _) => {}
        }
    }
    statics.sort_unstable();
    statics.dedup();
    pods.sort_unstable();
    pods.dedup();
    let is_unread = |proxy: &KubeProxy| {
        proxy_minor(proxy).is_none() && proxy.unread == Some(UnreadVersionEffect::Required)
    };
    let own_apiserver = node.binding.and_then(|binding| binding.apiserver);
    let is_unread_static =
        |proxy: &KubeProxy| proxy.unit == ProxyUpgradeUnit::Static && proxy_minor(proxy).is_none();
    NodeProfile {
        kubelet,
        statics,
        pods,
        is_planned: kubelet.is_some() && !node.proxies.iter().any(is_unread),
        follows: match own_apiserver {
            _ if kubelet.is_none() => UpgradedWith::Nothing,
            Some(minor) => UpgradedWith::Apiserver(minor),
            None if is_upgraded_by_platform => UpgradedWith::Platform,
            None => UpgradedWith::Nothing,
        },
        is_unsure: own_apiserver.is_some() && node.proxies.iter().any(is_unread_static),
        ..NodeProfile::empty()
    }
}

fn proxy_minor(proxy: &KubeProxy) -> Option<Minor> {
    proxy.running_or_starting_version().map(Version::minor)
}

/// The kube-proxy workloads of a cluster, sorted by name.
pub(crate) struct KubeProxyDaemonSets {
    pub(crate) all: Vec<DaemonSet>,
    by_workload: HashMap<Workload, usize>,
}

impl KubeProxyDaemonSets {
    pub(crate) fn find_in_inventory(
        inventory: &Inventory,
        automatic_upgrades: &AutomaticUpgrades<'_>,
    ) -> Self {
        let judged = inventory.nodes.iter().filter(|node| node.is_judged());
        let on_nodes = judged.flat_map(|node| node.proxies.iter().map(move |proxy| (proxy, Some(node))));
        let strays = inventory.stray_proxies.iter().map(|proxy| (proxy, None));
        let mut follows: HashMap<Workload, bool> = HashMap::default();
        for (proxy, node) in on_nodes.chain(strays) {
            if let Some(workload) = proxy.workload() {
                let known = follows.entry(workload).or_default();
                *known = *known || automatic_upgrades.updates_pod_with_control_plane(proxy, node);
            }
        }
        let mut workloads: Vec<Workload> = follows.keys().cloned().collect();
        workloads.sort_unstable();
        let by_workload = workloads.iter().cloned().zip(0..).collect();
        let daemon_set = |workload: Workload| DaemonSet {
            follows: follows[&workload],
            workload,
            nodes: Vec::new(),
            unlisted: Vec::new(),
            excluded: Vec::new(),
            span: None,
        };
        let mut daemon_sets = Self {
            all: workloads.into_iter().map(daemon_set).collect(),
            by_workload,
        };
        for node in inventory.nodes.iter().filter(|node| node.excluded) {
            for proxy in &node.proxies {
                let daemon_set = daemon_sets
                    .daemon_set_index_of(proxy)
                    .and_then(|daemon_set| daemon_sets.all.get_mut(daemon_set));
                if let Some(daemon_set) =
                    daemon_set.filter(|daemon_set| daemon_set.excluded.last() != Some(&node.name))
                {
                    daemon_set.excluded.push(node.name.clone());
                }
            }
        }
        daemon_sets
    }

    pub(crate) fn daemon_set_index_of(&self, proxy: &KubeProxy) -> Option<usize> {
        self.by_workload.get(&proxy.workload()?).copied()
    }

    /// Records that the DaemonSet of `proxy` has a pod on the node at `node_index`, and returns the DaemonSet's index;
    /// `None` for a static pod.
    pub(crate) fn record_pod_and_get_daemon_set_index(
        &mut self,
        proxy: &KubeProxy,
        node_index: usize,
    ) -> Option<usize> {
        let daemon_set = self.daemon_set_index_of(proxy)?;
        if self.all[daemon_set].nodes.last() != Some(&node_index) {
            self.all[daemon_set].nodes.push(node_index);
        }
        Some(daemon_set)
    }
}
