//! A cluster as the advice sees it: each node with its upgrader, and the versions while the steps are carried out. A
//! node is identified by its index in the inventory.

mod machines;
mod minors;
mod patches;

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;

use foldhash::{HashMap, HashSet};

use super::hosts::{CommandHosts, PackageManager};
use super::model::EtcdPatches;
use crate::inventory::component::Component;
use crate::inventory::os_image::OperatingSystem;
use crate::inventory::read_gap::Resource;
use crate::inventory::release::Release;
use crate::inventory::runs::ClusterHealth;
use crate::inventory::version::Minor;
use crate::inventory::{Instance, Inventory, Node, Workload};
use crate::lists::group_by_key_in_first_seen_order;
use crate::plan::steps::{Direction, StepPool};
use crate::platforms::{
    Backup, DrainDestinations, NodeUpgrader, PlatformSpec, UserPodPlacement, small_distributions, talos,
};
use crate::policy::goal::TargetVersion;

pub(super) struct SimulatedCluster<'a> {
    pub(super) inventory: &'a Inventory,
    /// Which nodes and components run today, and which are down.
    pub(super) health: ClusterHealth<'a>,
    /// What upgrades the control plane.
    pub(super) platform: &'static PlatformSpec,
    pub(super) pod_hosts: UserPodPlacement,
    room: OnceCell<DrainDestinations<'a>>,
    pub(super) direction: Direction,
    /// The minor of the oldest kube-apiserver after the steps that have been simulated so far.
    pub(super) control_plane: Minor,
    /// The target version of an upgrade, if `--target` names a patch.
    patched: Option<&'a TargetVersion>,
    /// The lowest release that a component has once the commands that install the patch of `--target` have run.
    installed: Option<Release>,
    /// Whether the current step changes only the patch version.
    pub(super) is_patching: bool,
    /// Whether a kube-apiserver, kube-controller-manager or kube-scheduler still runs the minor of `--target` with a lower
    /// patch, after the steps so far.
    pub(super) control_plane_lacks_patch: bool,
    /// The minor of an interrupted control plane upgrade, once a step has finished it by repeating its command.
    pub(super) repaired: Option<Minor>,
    /// The nodes that the steps so far drain with `kubectl drain`, by name or by query, for the dry run before the steps.
    /// Each node counts at its first drain.
    pub(super) drained: Vec<CommandHosts>,
    /// How many steps for nodes have begun.
    pub(super) node_steps: usize,
    /// The control plane nodes that the runbook's commands have restarted so far.
    pub(super) restarted: BTreeSet<usize>,
    /// The control-plane hosts at the beginning of this step.
    pub(super) hosts: Vec<ControlPlaneHost>,
    /// The minor of the last step that runs `kubeadm upgrade` on the control-plane hosts.
    pub(super) last_kubeadm: Option<Minor>,
    /// The hosts whose package repository a command has switched, each with the minor.
    pub(super) switched: HashSet<(usize, Minor)>,
    /// Whether `etcd.local.imageTag`, which an earlier upgrade has set, must stay until the first step with
    /// `kubeadm upgrade` ends.
    pub(super) keeps_etcd_tag: bool,
    /// The patches that etcd may need before the current step upgrades it, each with the way to install it.
    pub(super) etcd_patches: EtcdPatches,
    /// The node upgrades that the totals at the top of the runbook include so far, as the node's index and its new minor.
    counted: HashSet<(usize, Minor)>,
    /// How many nodes the current step's commands may replace besides those that it lists, because they act on whole pools.
    pub(super) rest_of_pools: usize,
    /// How many other nodes the tasks of this step may replace, because they act on all nodes with a role label, as on kOps.
    pub(super) rest_of_roles: usize,
    /// The nodes that the current step tells the operator to replace.
    pub(super) replaced_in_step: BTreeSet<usize>,
    /// The tools that upgrade the cluster's nodes, in the order of the first node of each.
    pub(super) upgraders: Vec<&'static NodeUpgrader>,
    members: Vec<NodeProgress>,
    by_name: HashMap<&'a str, usize>,
    /// The nodes of each pool, without virtual nodes and those that `--exclude` hides.
    pools: HashMap<Option<&'a str>, Vec<usize>>,
    /// The indices of all nodes, excluded ones too, by the tool that upgrades them and the name of the group in which it
    /// does.
    groups: HashMap<(&'static NodeUpgrader, &'a str), Vec<usize>>,
    /// The indices of all nodes by each of their labels. Only a loop over many hosts needs it.
    by_label: OnceCell<HashMap<&'a (String, String), Vec<usize>>>,
    workloads: Vec<(Workload, InstalledMinors)>,
}

/// A control-plane host, with the minors that the earlier steps leave on it.
pub(super) struct ControlPlaneHost {
    pub(super) node: usize,
    /// The lowest minor of the host's control-plane pods. `None` if a version is not shown, because no wait could end.
    pub(super) control_plane: Option<Minor>,
    pub(super) kubelet: Option<Minor>,
}

struct NodeProgress {
    /// The minor that each kube-proxy on the node runs today, with the index of its workload in `SimulatedCluster::workloads`, or
    /// `None` for a static pod.
    proxies: Vec<(Option<usize>, Minor)>,
    moved: InstalledMinors,
    /// Whether the node's pool must be replaced by one with another image.
    needs_new_pool: bool,
    /// Whether a step has told the operator to remove the node, after a new node has joined.
    is_replaced: bool,
    /// The number of the first node upgrade step that drains this node. Only steps for nodes are counted, from 1.
    drained_in: Option<usize>,
}

/// The minors that the steps so far have installed on a node or in a kube-proxy workload.
#[derive(Clone, Copy, Default)]
struct InstalledMinors {
    planned: Option<Minor>,
    /// The minor that a command has installed as a side effect, although the plan did not ask for it.
    carried: Option<Minor>,
}

impl<'a> SimulatedCluster<'a> {
    pub(super) fn new(
        inventory: &'a Inventory,
        direction: Direction,
        goal: Option<&'a TargetVersion>,
    ) -> Self {
        let patched = goal.filter(|goal| goal.release.has_patch() && direction == Direction::Up);
        let apiservers = inventory.instances.iter();
        let apiservers = apiservers.filter(|instance| instance.component == Component::KubeApiserver);
        let oldest = apiservers.filter_map(Instance::effective).min();
        let mut cluster = Self {
            inventory,
            health: ClusterHealth::of(inventory),
            platform: PlatformSpec::for_runbook(inventory),
            pod_hosts: UserPodPlacement::of(inventory, PlatformSpec::for_runbook(inventory)),
            room: OnceCell::new(),
            direction,
            control_plane: oldest.unwrap_or(Minor::new(0)),
            patched,
            installed: patched.map(|goal| patches::lowest_release_after_target_patch(goal, inventory)),
            is_patching: false,
            control_plane_lacks_patch: false,
            repaired: None,
            drained: Vec::new(),
            node_steps: 0,
            restarted: BTreeSet::new(),
            hosts: Vec::new(),
            last_kubeadm: None,
            switched: HashSet::default(),
            keeps_etcd_tag: false,
            etcd_patches: Vec::new(),
            counted: HashSet::default(),
            rest_of_pools: 0,
            rest_of_roles: 0,
            replaced_in_step: BTreeSet::new(),
            upgraders: Vec::new(),
            members: Vec::with_capacity(inventory.nodes.len()),
            by_name: inventory.nodes.iter().map(|it| &*it.name).zip(0..).collect(),
            pools: HashMap::default(),
            groups: HashMap::default(),
            by_label: OnceCell::new(),
            workloads: Vec::new(),
        };
        cluster.control_plane_lacks_patch = inventory
            .instances
            .iter()
            .any(|it| cluster.instance_lacks_target_patch(it));
        let mut workloads = BTreeMap::new();
        for (index, node) in inventory.nodes.iter().enumerate() {
            let upgrader = node.upgraders.advised;
            if node.virtual_node.is_none() && !cluster.upgraders.contains(&upgrader) {
                cluster.upgraders.push(upgrader);
            }
            if node.is_judged() {
                cluster.pools.entry(node.pool.as_deref()).or_default().push(index);
            }
            if let Some(group) = upgrader
                .group_name(node, &node.machine.owner)
                .filter(|_| node.virtual_node.is_none())
            {
                cluster.groups.entry((upgrader, group)).or_default().push(index);
            }
            let proxies = node.proxies.iter().filter_map(|proxy| {
                let workload = proxy.workload().map(|workload| {
                    *workloads.entry(workload).or_insert_with_key(|workload| {
                        cluster
                            .workloads
                            .push((workload.clone(), InstalledMinors::default()));
                        cluster.workloads.len() - 1
                    })
                });
                Some((workload, proxy.running_or_starting_version()?.minor()))
            });
            let proxies = proxies.collect();
            cluster.members.push(NodeProgress {
                proxies,
                moved: InstalledMinors::default(),
                needs_new_pool: false,
                is_replaced: false,
                drained_in: None,
            });
        }
        cluster
    }

    /// Whether a node runs an operating system on which the platform's command that upgrades all kubelets would fail.
    pub(super) fn has_node_with_unsupported_os(&self) -> bool {
        self.platform.foreign_node_hint.is_some()
            && self
                .non_virtual_nodes()
                .any(|node| self.platform.cannot_upgrade_os_of(self.node(node)))
    }

    /// The nodes that can take the pods of a drained node while they are Ready and not cordoned.
    pub(super) fn drain_destinations(&self) -> &DrainDestinations<'a> {
        (self.room).get_or_init(|| {
            DrainDestinations::among_nodes(self.inventory, |it| self.pod_hosts.takes_pods(it))
        })
    }

    /// Whether the platform restarts nodes without a drain, because the control plane has only one host.
    pub(super) fn restarts_without_drain(&self) -> bool {
        let hosts = self.non_virtual_nodes().filter(|&node| self.is_server(node));
        self.platform.single_host_skips_drains
            && hosts.count() == 1
            && !self.inventory.may_lack_objects_of(Resource::Nodes)
    }

    /// Whether a provider runs the control plane and its etcd.
    pub(super) fn is_control_plane_managed(&self) -> bool {
        let has_servers = || self.non_virtual_nodes().any(|node| self.is_server(node));
        self.platform.is_managed || self.platform.may_be_managed && !has_servers()
    }

    /// The platform whose releases the cluster runs, which an installer such as Cluster API is not.
    pub(super) fn distribution(&self) -> &'static PlatformSpec {
        let own = self.inventory.distribution.as_ref();
        let own = own.filter(|_| self.platform.only_upgrades);
        match own.map(|it| it.platform.spec()) {
            Some(own)
                if let Some(variant) = own.self_hosted_variant()
                    && self.inventory.has_apiserver_on_node() =>
            {
                variant
            }
            own => own.unwrap_or(self.platform),
        }
    }

    /// The backup of the distribution. Talos runs Kubernetes' own releases, so under another tool only its nodes show it.
    /// They also show the distributions without a [`PlatformSpec`].
    pub(super) fn backup(&self) -> Backup {
        let mut hosts = self.inventory.nodes.iter().filter(|it| it.has_apiserver);
        let has_talos = hosts.any(|it| {
            it.machine
                .image
                .is_some_and(|own| own.system == OperatingSystem::Talos)
        });
        if has_talos {
            return talos::SPEC.backup;
        }
        let own = self
            .inventory
            .nodes
            .iter()
            .find_map(small_distributions::backup_for);
        own.unwrap_or(self.distribution().backup)
    }

    pub(super) fn node(&self, node: usize) -> &'a Node {
        &self.inventory.nodes[node]
    }

    pub(super) fn package_manager_of(&self, node: usize) -> Option<PackageManager> {
        self.node(node).machine.image.and_then(PackageManager::of)
    }

    pub(super) fn upgrader(&self, node: usize) -> &'static NodeUpgrader {
        self.node(node).upgraders.advised
    }

    pub(super) fn index_of(&self, name: &str) -> Option<usize> {
        self.by_name.get(name).copied()
    }

    pub(super) fn indices_of(&self, names: &[String]) -> Vec<usize> {
        names.iter().filter_map(|name| self.index_of(name)).collect()
    }

    /// The indices of all nodes but virtual ones. Excluded nodes are among them, because a platform does not know of
    /// `--exclude`.
    pub(super) fn non_virtual_nodes(&self) -> impl Iterator<Item = usize> {
        (0..self.members.len()).filter(|&node| self.node(node).virtual_node.is_none())
    }

    pub(super) fn non_excluded_real_nodes(&self) -> impl Iterator<Item = usize> {
        self.non_virtual_nodes().filter(|&node| !self.node(node).excluded)
    }

    pub(super) fn nodes_in_pool(&self, name: Option<&'a str>) -> &[usize] {
        self.pools.get(&name).map_or(&[], Vec::as_slice)
    }

    /// The indices of the nodes that may have all these labels: those with the one that the fewest have, or without a label all.
    pub(super) fn nodes_with_rarest_label_of(
        &self,
        labels: &[&'a (String, String)],
    ) -> impl Iterator<Item = usize> + use<> {
        let by_label = self.by_label.get_or_init(|| {
            let mut all: HashMap<_, Vec<usize>> = HashMap::default();
            for (index, node) in self.inventory.nodes.iter().enumerate() {
                for label in &node.labels {
                    all.entry(label).or_default().push(index);
                }
            }
            all
        });
        let rarest = labels
            .iter()
            .filter_map(|it| by_label.get(it))
            .min_by_key(|it| it.len());
        rarest
            .map_or_else(|| Vec::from_iter(0..self.members.len()), Vec::clone)
            .into_iter()
    }

    pub(super) fn upgrade_group_name(&self, node: usize) -> Option<&'a str> {
        self.upgrader(node)
            .group_name(self.node(node), &self.node(node).machine.owner)
    }

    /// All nodes of this node's group. Empty if the node has no [`upgrade_group_name`](Self::upgrade_group_name).
    pub(super) fn nodes_in_upgrade_group_of(&self, node: usize) -> &[usize] {
        let name = self.upgrade_group_name(node);
        let group = name.and_then(|name| self.groups.get(&(self.upgrader(node), name)));
        group.map_or(&[], Vec::as_slice)
    }

    /// The nodes by pool, in the order of their first nodes.
    pub(super) fn split_by_pool(&self, nodes: &[usize]) -> Vec<Vec<usize>> {
        split_by_key(nodes, |node| &self.node(node).pool)
    }

    /// The pool that these nodes share, with their number and the pool's size.
    pub(super) fn shared_pool_summary(&self, nodes: &[usize]) -> StepPool {
        let name = nodes.first().and_then(|&node| self.node(node).pool.as_deref());
        StepPool {
            name: name.map(str::to_owned),
            nodes: nodes.len(),
            of: self.nodes_in_pool(name).len().max(nodes.len()),
        }
    }

    /// Whether the node runs a part of the control plane.
    pub(super) fn is_server(&self, node: usize) -> bool {
        self.node(node).is_control_plane_or_etcd_host()
    }
}

/// The nodes by their key, in the order of the first node with each key.
pub(super) fn split_by_key<K: Eq + Hash + Clone>(
    nodes: &[usize],
    key: impl Fn(usize) -> K,
) -> Vec<Vec<usize>> {
    let parts = group_by_key_in_first_seen_order(nodes.iter().map(|&node| (key(node), node)));
    parts.into_iter().map(|(_, part)| part).collect()
}
