//! A cluster as the advice sees it: each node with its upgrader, and the versions while the steps are carried out. A
//! node is identified by its index in the inventory.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;

use foldhash::{HashMap, HashSet};

use super::etcd::EtcdPatches;
use super::hosts::{Hosts, Packages};
use super::model::Patch;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::read_gap::Resource;
use crate::inventory::release::Release;
use crate::inventory::runs::RunningState;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Instance, Inventory, Node, ProxyUnit, Workload};
use crate::lists::grouped;
use crate::plan::steps::{Direction, StepPool};
use crate::platforms::{self, Keeps, KubeProxy, PodHosts, Room, Row, Spec, Upgrader};
use crate::policy::goal::{Goal, Running};

pub(super) struct Cluster<'a> {
    pub(super) inventory: &'a Inventory,
    /// Which nodes and components run today, and which are down.
    pub(super) health: RunningState<'a>,
    /// What upgrades the control plane.
    pub(super) platform: &'static Spec,
    pub(super) pod_hosts: PodHosts,
    room: OnceCell<Room<'a>>,
    pub(super) direction: Direction,
    /// The minor of the oldest kube-apiserver after the steps so far.
    pub(super) control_plane: Minor,
    /// The goal of an upgrade, if it has a patch.
    patched: Option<&'a Goal>,
    /// The lowest release that a component has once the commands for the goal's patch have run.
    installed: Option<Release>,
    /// Whether the step at this point changes only the patch.
    pub(super) is_patching: bool,
    /// Whether a kube-apiserver or a manager has the minor of the goal and a lower patch, at this point.
    pub(super) control_plane_lacks_patch: bool,
    /// The minor at which a step has finished an interrupted upgrade of the control plane.
    pub(super) repaired: Option<Minor>,
    /// The hosts that the steps so far drain, as their first drain names them.
    pub(super) drained: Vec<Hosts>,
    /// How many steps for nodes have begun.
    pub(super) node_steps: usize,
    /// The control-plane hosts that an earlier block of commands has restarted.
    pub(super) restarted: BTreeSet<usize>,
    /// The control-plane hosts at the beginning of this step.
    pub(super) hosts: Vec<Host>,
    /// The minor of the last step that runs `kubeadm upgrade` on the control-plane hosts.
    pub(super) last_kubeadm: Option<Minor>,
    /// Whether the image tag that an earlier upgrade gave etcd stays until the first step with `kubeadm upgrade` ends.
    pub(super) keeps_etcd_tag: bool,
    /// What the step at this point needs of etcd.
    pub(super) etcd_patches: EtcdPatches,
    /// The upgrades of nodes that the head of the runbook counts so far, each with its minor.
    counted: HashSet<(usize, Minor)>,
    /// How many other nodes the tasks of this step may replace, because they act on whole pools.
    pub(super) rest_of_pools: usize,
    /// How many other nodes the tasks of this step may replace, because they act on whole roles.
    pub(super) rest_of_roles: usize,
    /// The upgraders of the cluster's nodes, in the order of their first nodes.
    pub(super) upgraders: Vec<&'static Upgrader>,
    members: Vec<Member>,
    by_name: HashMap<&'a str, usize>,
    /// The judged nodes of each pool.
    pools: HashMap<Option<&'a str>, Vec<usize>>,
    /// All nodes of each of the upgraders' groups, excluded ones too.
    groups: HashMap<(&'static Upgrader, &'a str), Vec<usize>>,
    workloads: Vec<(Workload, Moved)>,
}

/// A control-plane host, with the minors that the earlier steps leave on it.
pub(super) struct Host {
    pub(super) node: usize,
    /// The lowest minor of the host's control-plane pods. `None` if a version is not shown, because no wait could end.
    pub(super) control_plane: Option<Minor>,
    pub(super) kubelet: Option<Minor>,
}

struct Member {
    /// The node's kube-proxies with today's minor, each with the index of its workload unless it is a static pod.
    proxies: Vec<(Option<usize>, Minor)>,
    moved: Moved,
    /// Whether the node's pool must be replaced by one with another image.
    needs_new_pool: bool,
    /// Whether a step has told the operator to remove the node, after a new node has joined.
    is_replaced: bool,
    /// Which of the steps for nodes drains the node first, counted from 1.
    drained_in: Option<usize>,
}

/// Where the steps so far have taken a node or a workload.
#[derive(Clone, Copy, Default)]
struct Moved {
    planned: Option<Minor>,
    /// The minor that a command has installed beyond what the plan asks for.
    carried: Option<Minor>,
}

/// The lowest release that components have after the commands for the goal. A package command takes no suffix, and so
/// installs the release of a typed pre-release. But it leaves alone what meets the goal already.
fn installed_release(goal: &Goal, inventory: &Inventory) -> Release {
    let (typed, released) = (goal.release, goal.release.released());
    let instances = inventory.instances.iter().map(|it| it.version.as_ref());
    let proxies = inventory.nodes.iter().flat_map(|it| &it.proxies);
    let kubelets = inventory.nodes.iter().map(|it| it.kubelet.version.as_ref());
    let versions = instances
        .chain(kubelets)
        .chain(proxies.map(|it| it.running_or_starting_version()));
    let stays = |it: Release| !it.is_below(typed) && it.is_below(released);
    if Spec::platform_for_advice(inventory).takes_suffix || versions.flatten().map(Release::of).any(stays) {
        typed
    } else {
        released
    }
}

impl<'a> Cluster<'a> {
    pub(super) fn new(inventory: &'a Inventory, direction: Direction, goal: Option<&'a Goal>) -> Self {
        let patched = goal.filter(|goal| goal.release.has_patch() && direction == Direction::Up);
        let apiservers = inventory.instances.iter();
        let apiservers = apiservers.filter(|instance| instance.component == Component::KubeApiserver);
        let oldest = apiservers.filter_map(Instance::effective).min();
        let mut cluster = Self {
            inventory,
            health: RunningState::of(inventory),
            platform: Spec::platform_for_advice(inventory),
            pod_hosts: PodHosts::of(inventory, Spec::platform_for_advice(inventory)),
            room: OnceCell::new(),
            direction,
            control_plane: oldest.unwrap_or(Minor::new(0)),
            patched,
            installed: patched.map(|goal| installed_release(goal, inventory)),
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
            upgraders: Vec::new(),
            members: Vec::with_capacity(inventory.nodes.len()),
            by_name: inventory.nodes.iter().map(|it| &*it.name).zip(0..).collect(),
            pools: HashMap::default(),
            groups: HashMap::default(),
            workloads: Vec::new(),
        };
        cluster.control_plane_lacks_patch = inventory.instances.iter().any(|it| cluster.lacks_patch(it));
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
                        cluster.workloads.push((workload.clone(), Moved::default()));
                        cluster.workloads.len() - 1
                    })
                });
                Some((workload, proxy.running_or_starting_version()?.minor()))
            });
            let proxies = proxies.collect();
            cluster.members.push(Member {
                proxies,
                moved: Moved::default(),
                needs_new_pool: false,
                is_replaced: false,
                drained_in: None,
            });
        }
        cluster
    }

    /// Whether a node keeps the platform's command from upgrading all kubelets.
    pub(super) fn has_foreign_node(&self) -> bool {
        self.platform.foreign_node_hint.is_some()
            && self
                .real_nodes()
                .any(|node| self.platform.is_foreign(self.node(node)))
    }

    /// The nodes that can take the pods of a drained node while they are Ready and not cordoned.
    pub(super) fn room_for_pods(&self) -> &Room<'a> {
        (self.room).get_or_init(|| Room::of(self.inventory, |it| self.pod_hosts.takes_pods(it)))
    }

    /// Whether the platform restarts nodes without a drain, because the control plane has only one host.
    pub(super) fn restarts_without_drain(&self) -> bool {
        let hosts = self.real_nodes().filter(|&node| self.is_server(node));
        self.platform.single_host_skips_drains
            && hosts.count() == 1
            && !self.inventory.may_have_unread(Resource::Nodes)
    }

    /// The platform whose releases the cluster runs, which an installer such as Cluster API is not.
    pub(super) fn distribution(&self) -> &'static Spec {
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

    pub(super) fn package_manager_of(&self, node: usize) -> Option<Packages> {
        self.node(node).machine.image.and_then(Packages::of)
    }

    pub(super) fn upgrader(&self, node: usize) -> &'static Upgrader {
        self.node(node).upgraders.advised
    }

    pub(super) fn index_of(&self, name: &str) -> Option<usize> {
        self.by_name.get(name).copied()
    }

    pub(super) fn indices_of(&self, names: &[String]) -> Vec<usize> {
        names.iter().filter_map(|name| self.index_of(name)).collect()
    }

    /// All nodes but virtual ones: a platform does not know of `--exclude`.
    pub(super) fn real_nodes(&self) -> impl Iterator<Item = usize> {
        (0..self.members.len()).filter(|&node| self.node(node).virtual_node.is_none())
    }

    pub(super) fn judged_nodes(&self) -> impl Iterator<Item = usize> {
        self.real_nodes().filter(|&node| !self.node(node).excluded)
    }

    pub(super) fn nodes_in_pool(&self, name: Option<&'a str>) -> &[usize] {
        self.pools.get(&name).map_or(&[], Vec::as_slice)
    }

    pub(super) fn group_name(&self, node: usize) -> Option<&'a str> {
        self.upgrader(node)
            .group_name(self.node(node), &self.node(node).machine.owner)
    }

    /// All nodes of this node's group. Empty if the node has no [`group_name`](Self::group_name).
    pub(super) fn nodes_in_group_of(&self, node: usize) -> &[usize] {
        let name = self.group_name(node);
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
        self.node(node).is_server()
    }

    /// The minor of the node's kubelet, as far as the plan has moved it.
    pub(super) fn planned_kubelet(&self, node: usize) -> Option<Minor> {
        let today = self.node(node).kubelet.version.as_ref().map(Version::minor)?;
        Some(match (self.members[node].moved.planned, self.direction) {
            (None, _) => today,
            (Some(planned), Direction::Up) => planned.max(today),
            (Some(planned), Direction::Down) => planned.min(today),
        })
    }

    /// The node's kube-proxies as far as the plan has moved them, each with its workload.
    pub(super) fn planned_kube_proxies(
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
        let proxies = self.planned_kube_proxies(node);
        proxies.filter_map(|(workload, minor)| workload.is_none().then_some(minor))
    }

    /// The minor that the node runs after the commands so far: of its kubelet and its static kube-proxies, the one that is
    /// furthest from the target.
    pub(super) fn minor_of_node(&self, node: usize) -> Option<Minor> {
        let planned = self.least_advanced(
            self.static_proxy_minors(node)
                .chain([self.planned_kubelet(node)?]),
        );
        self.members[node].moved.carried.map_or(planned, |carried| {
            self.most_advanced(planned.into_iter().chain([carried]))
        })
    }

    /// Whether the node's kube-proxy belongs to its pool, and changes with it.
    pub(super) fn has_proxy_of_pool(&self, node: usize) -> bool {
        matches!(self.platform.kube_proxy, KubeProxy::WithPool) && self.group_name(node).is_some()
    }

    /// The minor of the node's kube-proxy after the commands so far. Of several, the one furthest from the target counts.
    pub(super) fn minor_of_proxies(&self, node: usize) -> Option<Minor> {
        let member = &self.members[node];
        let is_with_node = self.has_proxy_of_pool(node);
        let proxies = member.proxies.iter().zip(self.planned_kube_proxies(node));
        self.least_advanced(proxies.map(|(&(workload, _), (_, planned))| {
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

    pub(super) fn is_short_of(&self, node: usize, to: Minor) -> bool {
        self.minor_of_node(node)
            .is_some_and(|minor| !self.has_reached(minor, to))
            || self.is_below_patch(node, to)
    }

    /// The goal, if it is a patch of this minor.
    pub(super) fn typed_patch_goal(&self, minor: Minor) -> Option<&'a Goal> {
        self.patched.filter(|goal| goal.minor() == minor)
    }

    pub(super) fn has_typed_patch(&self, minor: Minor) -> bool {
        self.typed_patch_goal(minor).is_some()
    }

    /// Whether only the vendor can choose the patch of this node; without a node, that of the control plane.
    pub(super) fn vendor_chooses_patch(&self, node: Option<usize>) -> bool {
        let has_patch =
            |goal: &Goal| Running::apiservers(self.inventory).all(|it| !it.release.is_below(goal.release));
        self.platform.patches_itself.is_some()
            && node.map(|node| self.upgrader(node)).is_none_or(|upgrader| {
                upgrader.has_own_patches || upgrader.takes_latest && !self.patched.is_some_and(has_patch)
            })
    }

    /// What a wait asks of the control plane, and of all that moves with it, after a step to this minor.
    pub(super) fn awaited_release(&self, to: Minor) -> Release {
        let typed = self
            .typed_patch_goal(to)
            .filter(|_| !self.vendor_chooses_patch(None));
        typed.and(self.installed).unwrap_or(to.into())
    }

    /// The release that a wait asks of this node after a step to this minor.
    pub(super) fn awaited_release_on(&self, node: usize, to: Minor) -> Release {
        let typed = self
            .typed_patch_goal(to)
            .filter(|_| !self.vendor_chooses_patch(Some(node)));
        typed.and(self.installed).unwrap_or(to.into())
    }

    /// The lowest release of the kube-apiservers once they have met the goal, if that is a patch of their minor.
    pub(super) fn patched_control_plane(&self, to: Minor) -> Option<Release> {
        let today = Running::apiservers(self.inventory).map(|it| it.release).min()?;
        Some(today.max(self.typed_patch_goal(to)?.release))
    }

    /// Whether `release` has the goal's minor, and a lower patch or build than the goal.
    pub(super) fn is_below_goal(&self, release: Release) -> bool {
        self.typed_patch_goal(release.minor)
            .is_some_and(|goal| release.is_below(goal.release))
    }

    /// The minor that the node runs after the commands so far, with its patch while that is below the goal.
    pub(super) fn release_of_node(&self, node: usize) -> Option<Release> {
        let minor = self.minor_of_node(node)?;
        let below = self
            .releases_today(node)
            .filter(|it| self.is_below_goal(*it))
            .min();
        Some(
            below
                .filter(|_| self.is_below_patch(node, minor))
                .unwrap_or(minor.into()),
        )
    }

    /// Whether `to` is the minor of the goal, and the node runs it with a lower patch at this point.
    pub(super) fn is_below_patch(&self, node: usize, to: Minor) -> bool {
        let Moved { planned, carried } = self.members[node].moved;
        self.has_typed_patch(to)
            && planned.max(carried) < Some(to)
            && self.releases_today(node).any(|it| self.is_below_goal(it))
    }

    /// Whether the kubelet reaches `to` by one minor, or by a patch.
    pub(super) fn is_one_minor_or_patch_below(&self, node: usize, to: Minor) -> bool {
        self.planned_kubelet(node).map(Minor::next) == Some(to) || self.is_below_patch(node, to)
    }

    /// Whether a step to `to` changes only the node's patch, for which its upgrader only restarts the kubelet.
    pub(super) fn is_patched_in_place(&self, node: usize, to: Minor) -> bool {
        self.upgrader(node).patches_in_place && self.node(node).kubelet_minor() == Some(to)
    }

    /// Whether this instance runs the minor of the goal with a lower patch today.
    pub(super) fn lacks_patch(&self, instance: &Instance) -> bool {
        let is_own = instance.judged && instance.component != Component::CloudControllerManager;
        is_own && Running::instance(instance, self.inventory).is_some_and(|it| self.is_below_goal(it.release))
    }

    /// Today's versions of the node's kubelet and static kube-proxies.
    pub(super) fn releases_today(&self, node: usize) -> impl Iterator<Item = Release> + use<'a> {
        let own = self.node(node);
        let statics = own.proxies.iter().filter(|proxy| proxy.unit == ProxyUnit::Static);
        Running::kubelet(own)
            .into_iter()
            .map(|it| it.release)
            .chain(statics.filter_map(|proxy| proxy.running_or_starting_version().map(Release::of_image)))
    }

    /// Today's versions of all that a command for the control plane sets, apart from nodes.
    pub(super) fn control_plane_releases(&self) -> impl Iterator<Item = Release> + use<'a> {
        let inventory = self.inventory;
        let instances = inventory.instances.iter();
        let own = instances.filter(|it| it.component != Component::CloudControllerManager);
        let carried = platforms::habits(self.inventory).kube_proxies;
        let nodes = self.inventory.nodes.iter().take_while(|_| !carried.is_empty());
        let proxies = nodes.flat_map(|node| &node.proxies);
        let proxies = proxies.filter(move |proxy| proxy.workload().is_some_and(|it| it.is_one_of(carried)));
        let own = own.filter_map(|it| Some(Running::instance(it, inventory)?.release));
        own.chain(proxies.filter_map(|it| it.running_or_starting_version().map(Release::of_image)))
    }

    /// The lowest and highest of the `releases` that lack the goal's patch. `None` unless the step changes only the patch.
    pub(super) fn patch_range(&self, releases: impl Iterator<Item = Release>) -> Option<Patch> {
        let goal = self.patched.filter(|_| self.is_patching)?;
        let below = releases.filter(|it| self.is_below_goal(*it));
        let below: BTreeSet<Release> = below
            .map(|it| it.shortened_to_differ_from(goal.release))
            .collect();
        let text = |own: Option<&Release>| own.copied().unwrap_or(goal.minor().into()).to_string();
        Some(Patch {
            lowest: text(below.first()),
            highest: text(below.last()),
            to: goal.to_string(),
        })
    }

    /// Whether one command sets the version of the whole cluster, and at `to` would take a part of its control plane back.
    pub(super) fn would_downgrade_control_plane(&self, to: Minor) -> bool {
        let instances = self.inventory.instances.iter();
        let mut own = instances.filter(|it| it.component != Component::CloudControllerManager);
        self.platform.habits.sets_one_version && own.any(|it| it.binary() > Some(to))
    }

    /// The row with which the operator takes this node to `to` by hand, if its upgrader installs only a later version.
    pub(super) fn stranded_row(&self, node: usize, to: Minor) -> Option<&'static Row> {
        self.upgrader(node)
            .stranded
            .filter(|_| self.would_downgrade_control_plane(to))
    }

    /// The one of these minors that has come furthest in the direction of the plan.
    pub(super) fn most_advanced(&self, minors: impl Iterator<Item = Minor>) -> Option<Minor> {
        match self.direction {
            Direction::Up => minors.max(),
            Direction::Down => minors.min(),
        }
    }

    /// The minor or release that has the longest way to go.
    pub(super) fn least_advanced<V: Ord>(&self, minors: impl Iterator<Item = V>) -> Option<V> {
        match self.direction {
            Direction::Up => minors.min(),
            Direction::Down => minors.max(),
        }
    }

    /// Whether the nodes run the minor that the control plane runs today.
    pub(super) fn are_at_todays_control_plane_minor(&self, nodes: &[usize]) -> bool {
        let instances = self.inventory.instances.iter();
        let today = instances.filter_map(Instance::effective).max();
        nodes.iter().all(|&node| self.planned_kubelet(node) >= today)
    }

    /// Whether an earlier command has already taken the node to `to`, ahead of the plan.
    pub(super) fn was_moved_early_to(&self, node: usize, to: Minor) -> bool {
        let carried = self.members[node].moved.carried;
        carried.is_some_and(|minor| self.has_reached(minor, to))
    }

    /// Whether the node may have been replaced by one of another name.
    pub(super) fn may_be_renamed(&self, node: usize) -> bool {
        self.has_moved(node) && !matches!(self.upgrader(node).keeps, Keeps::Node | Keeps::Name)
    }

    /// Whether a command can count on the node's name. A provider may replace any of its nodes before the day of the change.
    pub(super) fn has_lasting_name(&self, node: usize) -> bool {
        !self.upgrader(node).replaces_nodes() && (!self.may_be_renamed(node) || self.is_server(node))
    }

    pub(super) fn has_moved(&self, node: usize) -> bool {
        let Moved { planned, carried } = self.members[node].moved;
        planned.or(carried).is_some()
    }

    /// Whether the steps so far have taken the node from below this minor to it, or beyond it.
    pub(super) fn has_moved_up_across(&self, node: usize, minor: Minor) -> bool {
        self.node(node).kubelet_minor() < Some(minor) && self.minor_of_node(node) >= Some(minor)
    }

    /// Records that no newer image is built for these nodes. A managed pool cannot change its kind of image.
    pub(super) fn record_no_newer_image(&mut self, names: &[String]) {
        for node in self.indices_of(names) {
            self.members[node].needs_new_pool = self.upgrader(node).new_pool.is_some();
        }
    }

    pub(super) fn needs_new_pool(&self, node: usize) -> bool {
        self.members[node].needs_new_pool
    }

    /// Whether the node may have been replaced by one in a pool of another name.
    pub(super) fn may_be_in_new_pool(&self, node: usize) -> bool {
        self.has_moved(node) && (self.needs_new_pool(node) || self.upgrader(node).keeps == Keeps::Nothing)
    }

    pub(super) fn is_replaced(&self, node: usize) -> bool {
        self.members[node].is_replaced
    }

    /// Records that nodes of other names have taken the place of these.
    pub(super) fn record_replacement(&mut self, nodes: &[usize]) {
        for &node in nodes {
            self.members[node].is_replaced = true;
        }
    }

    /// Records that a command drains these nodes, and returns those that no earlier one drains.
    pub(super) fn record_drain(&mut self, nodes: &[usize]) -> Vec<usize> {
        let is_new = |node: &usize| {
            let drained_in = &mut self.members[*node].drained_in;
            let is_new = drained_in.is_none();
            drained_in.get_or_insert(self.node_steps);
            is_new
        };
        nodes.iter().copied().filter(is_new).collect()
    }

    /// Whether the first step that moves nodes drains this node.
    pub(super) fn is_drained_first(&self, node: usize) -> bool {
        self.members[node].drained_in == Some(1)
    }

    /// The minor of the control-plane pod on this node that is furthest from the target. `None` if no pod was seen, or
    /// while the control plane lacks the goal's patch.
    pub(super) fn control_plane_minor_on(&self, node: usize) -> Option<Minor> {
        let instances = self.inventory.instances.iter();
        let instances = instances.filter(|it| it.component != Component::CloudControllerManager);
        let own = instances.filter(|it| it.node.as_ref() == Some(&self.node(node).name));
        // No wait for the patch can hold there before a later step.
        let today = self
            .least_advanced(own.filter_map(Instance::effective))
            .filter(|_| !self.control_plane_lacks_patch)?;
        Some(self.minor_after_steps(today))
    }

    /// Where the steps so far have taken a pod of the control plane that runs this minor today.
    pub(super) fn minor_after_steps(&self, today: Minor) -> Minor {
        let is_raised = Apiservers::of(self.inventory).is_none_or(|it| it.lo < self.control_plane);
        let steps = self.repaired.max(is_raised.then_some(self.control_plane));
        steps.map_or(today, |minor| minor.max(today))
    }

    /// Counts the upgrade of these nodes to `to`, and returns how many of them were not counted before.
    pub(super) fn count_new_upgrades(&mut self, nodes: &[usize], to: Minor) -> usize {
        nodes
            .iter()
            .filter(|&&node| self.counted.insert((node, to)))
            .count()
    }

    /// Records that the plan has moved these nodes.
    pub(super) fn record_planned_move(&mut self, nodes: &[usize], to: Minor) {
        for &node in nodes {
            self.members[node].moved.planned = Some(to);
        }
    }

    /// Records that a command has moved these nodes, whatever the plan says.
    pub(super) fn record_unplanned_move(&mut self, nodes: &[usize], to: Minor) {
        for &node in nodes {
            if !self.was_moved_early_to(node, to) {
                self.members[node].moved.carried = Some(to);
            }
        }
    }

    pub(super) fn record_workload_move(&mut self, workloads: &[Workload], to: Minor) {
        let own = self.workloads.iter_mut();
        for (_, moved) in own.filter(|(workload, _)| workloads.contains(workload)) {
            moved.planned = Some(to);
        }
    }

    /// Records that a command has moved the DaemonSet `kube-proxy`.
    pub(super) fn record_unplanned_kube_proxy_move(&mut self, to: Minor) {
        let own = self.workloads.iter_mut();
        for (_, moved) in own.filter(|(workload, _)| workload.is_one_of(&["kube-proxy"])) {
            moved.carried = Some(to);
        }
    }
}

/// The nodes by their key, in the order of the first node with each key.
pub(super) fn split_by_key<K: Eq + Hash + Clone>(
    nodes: &[usize],
    key: impl Fn(usize) -> K,
) -> Vec<Vec<usize>> {
    let parts = grouped(nodes.iter().map(|&node| (key(node), node)));
    parts.into_iter().map(|(_, part)| part).collect()
}
