//! A cluster as the advice sees it: each node with its upgrader, and the versions while the steps are carried out. A
//! node is identified by its index in the inventory.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;

use foldhash::{HashMap, HashSet};

use super::etcd::EtcdPatches;
use super::hosts::{CommandHosts, PackageManager};
use super::model::PatchRange;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::read_gap::Resource;
use crate::inventory::release::Release;
use crate::inventory::runs::ClusterHealth;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Instance, Inventory, Node, ProxyUpgradeUnit, Workload};
use crate::lists::group_by_key_in_first_seen_order;
use crate::plan::steps::{Direction, StepPool};
use crate::platforms::{
    self, DrainDestinations, KeptByUpgrade, KubeProxyUpdate, NodeUpgrader, PlatformSpec, TaskTemplate,
    UserPodPlacement,
};
use crate::policy::goal::{RunningVersion, TargetVersion};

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

/// The lowest release that components run after the commands that install the target version. A package command takes no
/// suffix, and so installs the final release if `--target` names a pre-release. But it leaves alone what meets the target
/// already.
fn lowest_release_after_target_patch(goal: &TargetVersion, inventory: &Inventory) -> Release {
    let (typed, released) = (goal.release, goal.release.without_pre_release());
    let instances = inventory.instances.iter().map(|it| it.version.as_ref());
    let proxies = inventory.nodes.iter().flat_map(|it| &it.proxies);
    let kubelets = inventory.nodes.iter().map(|it| it.kubelet.version.as_ref());
    let versions = instances
        .chain(kubelets)
        .chain(proxies.map(|it| it.running_or_starting_version()));
    let stays = |it: Release| !it.is_below(typed) && it.is_below(released);
    if PlatformSpec::for_runbook(inventory).takes_suffix || versions.flatten().map(Release::of).any(stays) {
        typed
    } else {
        released
    }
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
            installed: patched.map(|goal| lowest_release_after_target_patch(goal, inventory)),
            is_patching: false,
            control_plane_lacks_patch: false,
            repaired: None,
            drained: Vec::new(),
            node_steps: 0,
            restarted: BTreeSet::new(),
            hosts: Vec::new(),
            last_kubeadm: None,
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

    /// The minor of the node's kubelet after the plan's steps so far, without what their commands upgrade as a side effect.
    pub(super) fn kubelet_minor_after_planned_steps(&self, node: usize) -> Option<Minor> {
        let today = self.node(node).kubelet.version.as_ref().map(Version::minor)?;
        Some(match (self.members[node].moved.planned, self.direction) {
            (None, _) => today,
            (Some(planned), Direction::Up) => planned.max(today),
            (Some(planned), Direction::Down) => planned.min(today),
        })
    }

    /// The node's kube-proxies as far as the plan has moved them, each with its workload.
    pub(super) fn kube_proxies_after_planned_steps(
        &self,
        node: usize,
    ) -> impl Iterator<Item = (Option<&Workload>, Minor)> {
        let member = &self.members[node];
        member.proxies.iter().map(|&(workload, today)| {
            let workload = workload.map(|index| &self.workloads[index]);
            let moved = workload.map_or(member.moved, |(_, moved)| *moved);
            (workload.map(|(own, _)| own), moved.planned.unwrap_or(today))
        })
    }

    pub(super) fn static_proxy_minors(&self, node: usize) -> impl Iterator<Item = Minor> {
        let proxies = self.kube_proxies_after_planned_steps(node);
        proxies.filter_map(|(workload, minor)| workload.is_none().then_some(minor))
    }

    /// The minor that the node runs after the commands so far: of its kubelet and its static kube-proxies, the one that is
    /// furthest from the target.
    pub(super) fn node_minor_after_steps(&self, node: usize) -> Option<Minor> {
        let planned = self.least_far_in_plan_direction(
            self.static_proxy_minors(node)
                .chain([self.kubelet_minor_after_planned_steps(node)?]),
        );
        self.members[node].moved.carried.map_or(planned, |carried| {
            self.furthest_in_plan_direction(planned.into_iter().chain([carried]))
        })
    }

    /// Whether the node's kube-proxy belongs to its pool, and changes with it.
    pub(super) fn kube_proxy_changes_with_pool(&self, node: usize) -> bool {
        matches!(self.platform.kube_proxy, KubeProxyUpdate::WithPool)
            && self.upgrade_group_name(node).is_some()
    }

    /// The minor of the node's kube-proxy after the commands so far. Of several, the one furthest from the target counts.
    pub(super) fn kube_proxy_minor_on(&self, node: usize) -> Option<Minor> {
        let member = &self.members[node];
        let is_with_node = self.kube_proxy_changes_with_pool(node);
        let proxies = member
            .proxies
            .iter()
            .zip(self.kube_proxies_after_planned_steps(node));
        self.least_far_in_plan_direction(proxies.map(|(&(workload, _), (_, planned))| {
            let carried = match workload {
                Some(index) if !is_with_node => self.workloads[index].1.carried,
                _ => member
                    .moved
                    .carried
                    .max(member.moved.planned.filter(|_| is_with_node)),
            };
            carried.map_or(planned, |carried| carried.max(planned))
        }))
    }

    /// Whether a minor or a release is at `to` or beyond it, in the direction of the plan.
    pub(super) fn has_reached<V: Ord + Copy>(&self, current: V, to: V) -> bool {
        match self.direction {
            Direction::Up => current >= to,
            Direction::Down => current <= to,
        }
    }

    pub(super) fn node_has_not_reached(&self, node: usize, to: Minor) -> bool {
        self.node_minor_after_steps(node)
            .is_some_and(|minor| !self.has_reached(minor, to))
            || self.node_lacks_target_patch(node, to)
    }

    /// The target version, if `--target` names a patch of this minor.
    pub(super) fn target_if_patch_of(&self, minor: Minor) -> Option<&'a TargetVersion> {
        self.patched.filter(|goal| goal.minor() == minor)
    }

    pub(super) fn target_is_patch_of(&self, minor: Minor) -> bool {
        self.target_if_patch_of(minor).is_some()
    }

    /// Whether only the vendor can choose the patch of this node; without a node, that of the control plane.
    pub(super) fn vendor_chooses_patch(&self, node_or_control_plane: Option<usize>) -> bool {
        let has_patch = |goal: &TargetVersion| {
            RunningVersion::of_each_apiserver(self.inventory).all(|it| !it.release.is_below(goal.release))
        };
        self.platform.patches_itself.is_some()
            && node_or_control_plane
                .map(|node| self.upgrader(node))
                .is_none_or(|upgrader| {
                    upgrader.has_own_patches || upgrader.takes_latest && !self.patched.is_some_and(has_patch)
                })
    }

    /// The release that `kubectl skew wait` asks of the control plane, and of all that moves with it, after a step to this
    /// minor.
    pub(super) fn control_plane_release_to_wait_for(&self, to: Minor) -> Release {
        let typed = self
            .target_if_patch_of(to)
            .filter(|_| !self.vendor_chooses_patch(None));
        typed.and(self.installed).unwrap_or(to.into())
    }

    /// The release that `kubectl skew wait` asks of this node after a step to the minor `to`.
    pub(super) fn node_release_to_wait_for(&self, node: usize, to: Minor) -> Release {
        let typed = self
            .target_if_patch_of(to)
            .filter(|_| !self.vendor_chooses_patch(Some(node)));
        typed.and(self.installed).unwrap_or(to.into())
    }

    /// The lowest release of the kube-apiservers once they have the patch that `--target` names. `None` unless that is a
    /// patch of the minor `to`.
    pub(super) fn apiserver_release_after_target_patch(&self, to: Minor) -> Option<Release> {
        let today = RunningVersion::of_each_apiserver(self.inventory)
            .map(|it| it.release)
            .min()?;
        Some(today.max(self.target_if_patch_of(to)?.release))
    }

    /// Whether `--target` names a patch, and `release` has the same minor with a lower patch or build.
    pub(super) fn is_below_target_patch(&self, release: Release) -> bool {
        self.target_if_patch_of(release.minor)
            .is_some_and(|goal| release.is_below(goal.release))
    }

    /// The minor that the node runs after the commands so far, with its patch while that is below the patch of `--target`.
    pub(super) fn node_release_after_steps(&self, node: usize) -> Option<Release> {
        let minor = self.node_minor_after_steps(node)?;
        let below = self
            .node_releases_today(node)
            .filter(|it| self.is_below_target_patch(*it))
            .min();
        Some(
            below
                .filter(|_| self.node_lacks_target_patch(node, minor))
                .unwrap_or(minor.into()),
        )
    }

    /// Whether `--target` names a patch of the minor `to`, and the node still runs a lower patch of it after the steps so
    /// far.
    pub(super) fn node_lacks_target_patch(&self, node: usize, to: Minor) -> bool {
        let InstalledMinors { planned, carried } = self.members[node].moved;
        self.target_is_patch_of(to)
            && planned.max(carried) < Some(to)
            && self
                .node_releases_today(node)
                .any(|it| self.is_below_target_patch(it))
    }

    /// Whether the kubelet reaches `to` by one minor, or by a patch.
    pub(super) fn is_one_minor_or_patch_below(&self, node: usize, to: Minor) -> bool {
        self.kubelet_minor_after_planned_steps(node).map(Minor::next) == Some(to)
            || self.node_lacks_target_patch(node, to)
    }

    /// Whether a step to `to` changes only the node's patch, and does so by restarting the kubelet, without replacing the
    /// node.
    pub(super) fn is_patched_in_place(&self, node: usize, to: Minor) -> bool {
        self.upgrader(node).patches_in_place && self.node(node).kubelet_minor() == Some(to)
    }

    /// Whether this control plane instance runs the minor of `--target` today, with a lower patch than `--target` names.
    pub(super) fn instance_lacks_target_patch(&self, instance: &Instance) -> bool {
        let is_own = instance.judged && instance.component != Component::CloudControllerManager;
        is_own
            && RunningVersion::of_control_plane_instance(instance, self.inventory)
                .is_some_and(|it| self.is_below_target_patch(it.release))
    }

    /// Today's versions of the node's kubelet and static kube-proxies.
    pub(super) fn node_releases_today(&self, node: usize) -> impl Iterator<Item = Release> + use<'a> {
        let own = self.node(node);
        let statics = own
            .proxies
            .iter()
            .filter(|proxy| proxy.unit == ProxyUpgradeUnit::Static);
        RunningVersion::of_kubelet(own)
            .into_iter()
            .map(|it| it.release)
            .chain(statics.filter_map(|proxy| proxy.running_or_starting_version().map(Release::of_image_tag)))
    }

    /// Today's versions of all that a command for the control plane sets, apart from nodes.
    pub(super) fn control_plane_releases(&self) -> impl Iterator<Item = Release> + use<'a> {
        let inventory = self.inventory;
        let instances = inventory.instances.iter();
        let own = instances.filter(|it| it.component != Component::CloudControllerManager);
        let carried = platforms::upgrade_behaviour(self.inventory).kube_proxies;
        let nodes = self.inventory.nodes.iter().take_while(|_| !carried.is_empty());
        let proxies = nodes.flat_map(|node| &node.proxies);
        let proxies = proxies.filter(move |proxy| {
            proxy
                .workload()
                .is_some_and(|it| it.is_daemon_set_named_in(carried))
        });
        let own =
            own.filter_map(|it| Some(RunningVersion::of_control_plane_instance(it, inventory)?.release));
        own.chain(proxies.filter_map(|it| it.running_or_starting_version().map(Release::of_image_tag)))
    }

    /// The lowest and highest of the `releases` that are below the patch of `--target`, and that patch. `None` unless the
    /// current step changes only the patch.
    pub(super) fn range_below_target_patch(
        &self,
        releases: impl Iterator<Item = Release>,
    ) -> Option<PatchRange> {
        let goal = self.patched.filter(|_| self.is_patching)?;
        let below = releases.filter(|it| self.is_below_target_patch(*it));
        let below: BTreeSet<Release> = below
            .map(|it| it.shortest_form_distinct_from(goal.release))
            .collect();
        let text = |own: Option<&Release>| own.copied().unwrap_or(goal.minor().into()).to_string();
        Some(PatchRange {
            lowest: text(below.first()),
            highest: text(below.last()),
            to: goal.to_string(),
        })
    }

    /// Whether the platform's command sets one version for the whole cluster, and so would downgrade a control plane
    /// component that is newer than `to`.
    pub(super) fn would_downgrade_control_plane(&self, to: Minor) -> bool {
        let instances = self.inventory.instances.iter();
        let mut own = instances.filter(|it| it.component != Component::CloudControllerManager);
        self.platform.habits.sets_one_version && own.any(|it| it.binary() > Some(to))
    }

    /// The template for upgrading this node to `to` by hand, if its usual tool can only install the control plane's later
    /// version.
    pub(super) fn manual_template_if_tool_overshoots(
        &self,
        node: usize,
        to: Minor,
    ) -> Option<&'static TaskTemplate> {
        self.upgrader(node)
            .stranded
            .filter(|_| self.would_downgrade_control_plane(to))
    }

    /// The one of these minors that has come furthest in the direction of the plan.
    pub(super) fn furthest_in_plan_direction(&self, minors: impl Iterator<Item = Minor>) -> Option<Minor> {
        match self.direction {
            Direction::Up => minors.max(),
            Direction::Down => minors.min(),
        }
    }

    /// The lowest of these minors or releases in an upgrade, and the highest in a rollback.
    pub(super) fn least_far_in_plan_direction<V: Ord>(&self, minors: impl Iterator<Item = V>) -> Option<V> {
        match self.direction {
            Direction::Up => minors.min(),
            Direction::Down => minors.max(),
        }
    }

    /// Whether the nodes run the minor that the control plane runs today.
    pub(super) fn are_at_todays_control_plane_minor(&self, nodes: &[usize]) -> bool {
        let instances = self.inventory.instances.iter();
        let today = instances.filter_map(Instance::effective).max();
        nodes
            .iter()
            .all(|&node| self.kubelet_minor_after_planned_steps(node) >= today)
    }

    /// Whether an earlier command has already taken the node to `to`, ahead of the plan.
    pub(super) fn reached_minor_as_side_effect(&self, node: usize, to: Minor) -> bool {
        let carried = self.members[node].moved.carried;
        carried.is_some_and(|minor| self.has_reached(minor, to))
    }

    /// Whether the node may have been replaced by one of another name.
    pub(super) fn may_be_renamed(&self, node: usize) -> bool {
        self.has_changed_version(node)
            && !matches!(
                self.upgrader(node).keeps,
                KeptByUpgrade::Node | KeptByUpgrade::Name
            )
    }

    /// Whether a command can count on the node's name. A provider may replace any of its nodes before the day of the change.
    pub(super) fn name_is_stable_during_runbook(&self, node: usize) -> bool {
        !self.upgrader(node).replaces_nodes() && (!self.may_be_renamed(node) || self.is_server(node))
    }

    pub(super) fn has_changed_version(&self, node: usize) -> bool {
        let InstalledMinors { planned, carried } = self.members[node].moved;
        planned.or(carried).is_some()
    }

    /// Whether the node's kubelet is older than `minor` today, and runs it or a newer one after the steps so far.
    pub(super) fn was_upgraded_to_or_past(&self, node: usize, minor: Minor) -> bool {
        self.node(node).kubelet_minor() < Some(minor) && self.node_minor_after_steps(node) >= Some(minor)
    }

    /// Records that the image of these nodes is not built for the next version. Those of a managed pool then need a new
    /// pool, because such a pool cannot change its kind of image.
    pub(super) fn record_that_node_image_ends(&mut self, node_names: &[String]) {
        for node in self.indices_of(node_names) {
            self.members[node].needs_new_pool = self.upgrader(node).new_pool.is_some();
        }
    }

    pub(super) fn needs_new_pool(&self, node: usize) -> bool {
        self.members[node].needs_new_pool
    }

    /// Whether the node may have been replaced by one in a pool of another name.
    pub(super) fn may_have_moved_to_new_pool(&self, node: usize) -> bool {
        self.has_changed_version(node)
            && (self.needs_new_pool(node) || self.upgrader(node).keeps == KeptByUpgrade::Nothing)
    }

    pub(super) fn is_replaced(&self, node: usize) -> bool {
        self.members[node].is_replaced
    }

    /// Records that nodes of other names have taken the place of these.
    pub(super) fn record_replacement(&mut self, nodes: &[usize]) {
        for &node in nodes {
            self.members[node].is_replaced = true;
        }
        self.replaced_in_step.extend(nodes);
    }

    /// Records that a command drains these nodes, and returns those that no earlier one drains.
    pub(super) fn record_drain_and_return_newly_drained(&mut self, nodes: &[usize]) -> Vec<usize> {
        let is_new = |node: &usize| {
            let drained_in = &mut self.members[*node].drained_in;
            let is_new = drained_in.is_none();
            drained_in.get_or_insert(self.node_steps);
            is_new
        };
        nodes.iter().copied().filter(is_new).collect()
    }

    /// Whether the first step that moves nodes drains this node.
    pub(super) fn is_drained_in_first_node_step(&self, node: usize) -> bool {
        self.members[node].drained_in == Some(1)
    }

    /// The minor, after the steps so far, of the control plane pod on this node that is furthest from the target. `None` if
    /// no pod was found, or while the control plane lacks the patch that `--target` names.
    pub(super) fn control_plane_minor_on(&self, node: usize) -> Option<Minor> {
        let instances = self.inventory.instances.iter();
        let instances = instances.filter(|it| it.component != Component::CloudControllerManager);
        let own = instances.filter(|it| it.node.as_ref() == Some(&self.node(node).name));
        // No wait for the patch can hold there before a later step.
        let today = self
            .least_far_in_plan_direction(own.filter_map(Instance::effective))
            .filter(|_| !self.control_plane_lacks_patch)?;
        Some(self.control_plane_pod_minor_after_steps(today))
    }

    /// Where the steps so far have taken a pod of the control plane that runs this minor today.
    pub(super) fn control_plane_pod_minor_after_steps(&self, today: Minor) -> Minor {
        let is_raised = Apiservers::of(self.inventory).is_none_or(|it| it.lo < self.control_plane);
        let steps = self.repaired.max(is_raised.then_some(self.control_plane));
        steps.map_or(today, |minor| minor.max(today))
    }

    /// Adds the upgrade of these nodes to `to` to the runbook's totals, and returns how many of them were not in the totals
    /// yet.
    pub(super) fn add_to_totals_and_count_new_upgrades(&mut self, nodes: &[usize], to: Minor) -> usize {
        nodes
            .iter()
            .filter(|&&node| self.counted.insert((node, to)))
            .count()
    }

    /// Records that the plan has moved these nodes.
    pub(super) fn record_planned_node_version(&mut self, nodes: &[usize], to: Minor) {
        for &node in nodes {
            self.members[node].moved.planned = Some(to);
        }
    }

    /// Records that a command has moved these nodes, whatever the plan says.
    pub(super) fn record_node_version_as_side_effect(&mut self, nodes: &[usize], to: Minor) {
        for &node in nodes {
            if !self.reached_minor_as_side_effect(node, to) {
                self.members[node].moved.carried = Some(to);
            }
        }
    }

    pub(super) fn record_planned_workload_version(&mut self, workloads: &[Workload], to: Minor) {
        let own = self.workloads.iter_mut();
        for (_, moved) in own.filter(|(workload, _)| workloads.contains(workload)) {
            moved.planned = Some(to);
        }
    }

    /// Records that a command has moved the DaemonSet `kube-proxy`.
    pub(super) fn record_kube_proxy_version_as_side_effect(&mut self, to: Minor) {
        let own = self.workloads.iter_mut();
        for (_, moved) in own.filter(|(workload, _)| workload.is_daemon_set_named_in(&["kube-proxy"])) {
            moved.carried = Some(to);
        }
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
