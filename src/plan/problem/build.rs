//! Divides an inventory into node groups and DaemonSets, and these into independent subproblems.

use foldhash::HashMap;

use super::groups::{DaemonSet, Follows, NodeClass, NodeGroup, Profile, Subproblem};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Instance, Inventory, KubeProxy, Node, ProxyUnit, Unread, Workload};
use crate::plan::node_groups::NewestInGroup;
use crate::plan::options::{PlanOptions, Settings};
use crate::platforms::{self, Carried, Spec};

pub(crate) struct Problem {
    pub(crate) platform: &'static Spec,
    /// Today's effective minors of the apiservers.
    pub(crate) today: Apiservers,
    /// The highest minCompatibility that is reported today.
    pub(crate) min_compatibility: Option<Minor>,
    /// The apiservers with a known version.
    pub(crate) apiservers: Vec<Apiserver>,
    /// The judged managers, in the order of the inventory.
    pub(crate) managers: Vec<Manager>,
    /// The nodes, the kube-proxies without a node and the kube-proxy workloads, in independent subproblems.
    pub(crate) subproblems: Vec<Subproblem>,
    /// The indexes of nodes that cannot be planned.
    pub(crate) unplanned: Vec<usize>,
}

/// A kube-apiserver, by the minor of its binary and the minor that it emulates.
#[derive(Clone, Copy)]
pub(crate) struct Apiserver {
    pub(crate) binary: Minor,
    pub(crate) effective: Minor,
}

/// A controller-manager, scheduler or cloud-controller-manager that is judged.
#[derive(Clone)]
pub(crate) struct Manager {
    pub(crate) component: Component,
    pub(crate) name: String,
    pub(crate) minor: Minor,
    /// Whether the platform chooses the manager's version, so that no step of an upgrade moves it.
    pub(crate) is_chosen: bool,
}

impl Problem {
    /// Converts `inventory` into the planner's input; `None` if no apiserver's version is known.
    pub(crate) fn of(inventory: &Inventory, options: &PlanOptions, settings: Settings) -> Option<Self> {
        let apiservers: Vec<Apiserver> = inventory.instances.iter().filter_map(judged_apiserver).collect();
        let today = Apiservers::span(apiservers.iter().map(|a| a.effective))?;
        // Emulation steps come before all hops: until an apiserver needs a new binary.
        let before_hops = apiservers.iter().map(|a| a.binary.max(a.effective)).min()?;
        let carried = Carried::of(inventory);
        let mut daemon_sets = DaemonSets::of(inventory, &carried);
        let mut classes = NodeClasses::default();
        let mut unplanned = Vec::new();
        let rollout = options.rollout_names();
        let newest = NewestInGroup::of(inventory, settings.groups_by_owner);
        for (index, node) in inventory.nodes.iter().enumerate().filter(|(_, n)| n.is_judged()) {
            let mut profile = profile_of_node(node, index, &mut daemon_sets, carried.moves_node(node));
            profile.floor = newest
                .newest_in_pool_of(node)
                .filter(|&newest| Some(newest) > profile.kubelet);
            profile.in_rollout = rollout.contains_node(node) || options.unfinished.nodes.contains(&node.name);
            if profile.is_planned
                && settings.whole_pools.includes_pool_of(node)
                && !stays_at_apiserver_minor(&profile, before_hops)
            {
                profile.pool.clone_from(&node.pool);
            }
            if !profile.is_planned {
                unplanned.push(index);
            }
            classes.count_in_class(profile).nodes.push(index);
        }
        for proxy in &inventory.stray_proxies {
            let daemon_set = daemon_sets.daemon_set_of(proxy);
            if let (Some(daemon_set), Some(node)) = (daemon_set, &proxy.node) {
                daemon_sets.all[daemon_set].unlisted.push(node.clone());
            }
            let Some(minor) = proxy_minor(proxy) else { continue };
            let profile = Profile {
                statics: daemon_set.is_none().then_some(minor).into_iter().collect(),
                pods: daemon_set
                    .map(|daemon_set| (daemon_set, minor))
                    .into_iter()
                    .collect(),
                ..Profile::empty()
            };
            classes.count_in_class(profile).stray.push(proxy.pod.clone());
        }
        let groups = group_classes(classes.all);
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
            platform: Spec::of(inventory),
            today,
            min_compatibility: inventory.min_compatibility,
            apiservers,
            managers: (inventory.instances.iter())
                .filter_map(|it| judged_manager(it, inventory))
                .collect(),
            subproblems,
            unplanned,
        })
    }
}

/// Whether a node is a control-plane machine that the hops keep at its apiserver's minor, so that no roll of its pool
/// concerns it. `oldest_apiserver_before_hops` is the oldest apiserver after the emulation steps, which move no machine: beside a binary
/// of 1.34 that emulates 1.33, kubelet 1.34 keeps up and kubelet 1.33 does not.
fn stays_at_apiserver_minor(profile: &Profile, oldest_apiserver_before_hops: Minor) -> bool {
    matches!(profile.follows, Follows::Apiserver(own) if profile.version_today() >= Some(own.max(oldest_apiserver_before_hops)))
}

/// Makes one group of each class. The classes of a pool that is rolled as a whole share a group.
fn group_classes(classes: Vec<NodeClass>) -> Vec<NodeGroup> {
    let mut groups: Vec<NodeGroup> = Vec::new();
    let mut of_pool: HashMap<String, usize> = HashMap::default();
    for class in classes {
        let pool = class.profile.pool.clone();
        if let Some(&known) = pool.as_ref().and_then(|pool| of_pool.get(pool)) {
            groups[known].add_node_class(class);
        } else {
            of_pool.extend(pool.map(|pool| (pool, groups.len())));
            groups.push(NodeGroup::new(class));
        }
    }
    for group in &mut groups {
        group.daemon_sets.sort_unstable();
        group.daemon_sets.dedup();
    }
    groups
}

/// Splits groups and DaemonSets into independent subproblems.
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

fn judged_apiserver(instance: &Instance) -> Option<Apiserver> {
    let effective = instance.effective()?;
    (instance.judged && instance.component == Component::KubeApiserver).then(|| Apiserver {
        binary: instance.version.as_ref().map_or(effective, Version::minor),
        effective,
    })
}

fn judged_manager(instance: &Instance, inventory: &Inventory) -> Option<Manager> {
    (instance.judged && instance.component.is_manager()).then_some(Manager {
        component: instance.component,
        name: instance.name.clone(),
        minor: instance.effective()?,
        is_chosen: platforms::terms_if_platform_chooses_version(instance.component, inventory).is_some(),
    })
}

/// The classes of nodes, indexed by the versions that they run.
#[derive(Default)]
struct NodeClasses {
    all: Vec<NodeClass>,
    known: HashMap<Profile, usize>,
}

impl NodeClasses {
    /// Counts a node or a pod, and returns its class.
    fn count_in_class(&mut self, profile: Profile) -> &mut NodeClass {
        let all = &mut self.all;
        let index = *self.known.entry(profile).or_insert_with_key(|profile| {
            all.push(NodeClass::new(profile.clone(), 0));
            all.len() - 1
        });
        all[index].size += 1;
        &mut all[index]
    }
}

fn profile_of_node(node: &Node, index: usize, daemon_sets: &mut DaemonSets, is_replaced: bool) -> Profile {
    let kubelet = node.kubelet.version.as_ref().map(Version::minor);
    let mut statics = Vec::new();
    let mut pods = Vec::new();
    for proxy in &node.proxies {
        match (proxy_minor(proxy), daemon_sets.record_pod_on_node(proxy, index)) {
            (Some(minor), Some(daemon_set)) => pods.push((daemon_set, minor)),
            (Some(minor), None) => statics.push(minor),
            (None, _) => {}
        }
    }
    statics.sort_unstable();
    statics.dedup();
    pods.sort_unstable();
    pods.dedup();
    let is_unread =
        |proxy: &KubeProxy| proxy_minor(proxy).is_none() && proxy.unread == Some(Unread::Required);
    let own_apiserver = node.binding.and_then(|binding| binding.apiserver);
    let is_unread_static =
        |proxy: &KubeProxy| proxy.unit == ProxyUnit::Static && proxy_minor(proxy).is_none();
    Profile {
        kubelet,
        statics,
        pods,
        is_planned: kubelet.is_some() && !node.proxies.iter().any(is_unread),
        follows: match own_apiserver {
            _ if kubelet.is_none() => Follows::Nothing,
            Some(minor) => Follows::Apiserver(minor),
            None if is_replaced => Follows::Platform,
            None => Follows::Nothing,
        },
        is_unsure: own_apiserver.is_some() && node.proxies.iter().any(is_unread_static),
        ..Profile::empty()
    }
}

fn proxy_minor(proxy: &KubeProxy) -> Option<Minor> {
    proxy.running_or_starting_version().map(Version::minor)
}

/// The kube-proxy workloads of a cluster, sorted by name.
pub(crate) struct DaemonSets {
    pub(crate) all: Vec<DaemonSet>,
    by_workload: HashMap<Workload, usize>,
}

impl DaemonSets {
    pub(crate) fn of(inventory: &Inventory, carried: &Carried<'_>) -> Self {
        let judged = inventory.nodes.iter().filter(|node| node.is_judged());
        let on_nodes = judged.flat_map(|node| node.proxies.iter().map(move |proxy| (proxy, Some(node))));
        let strays = inventory.stray_proxies.iter().map(|proxy| (proxy, None));
        let mut follows: HashMap<Workload, bool> = HashMap::default();
        for (proxy, node) in on_nodes.chain(strays) {
            if let Some(workload) = proxy.workload() {
                let known = follows.entry(workload).or_default();
                *known = *known || carried.moves_pod(proxy, node);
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
                    .daemon_set_of(proxy)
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

    pub(crate) fn daemon_set_of(&self, proxy: &KubeProxy) -> Option<usize> {
        self.by_workload.get(&proxy.workload()?).copied()
    }

    /// Records that the DaemonSet of `proxy` has a pod on `node`, and returns the DaemonSet's index; `None` for a static
    /// pod.
    pub(crate) fn record_pod_on_node(&mut self, proxy: &KubeProxy, node: usize) -> Option<usize> {
        let daemon_set = self.daemon_set_of(proxy)?;
        if self.all[daemon_set].nodes.last() != Some(&node) {
            self.all[daemon_set].nodes.push(node);
        }
        Some(daemon_set)
    }
}
