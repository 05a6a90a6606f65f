//! Writes single steps, for an upgrade and for a rollback: their nodes in the order of a rollout, their pools, and the
//! notes about them.

use foldhash::HashMap;

use crate::inventory::component::Component;
use crate::inventory::platform::Platform;
use crate::inventory::version::Minor;
use crate::inventory::{BindingKind, Inventory, Node, ProxyUnit};
use crate::lists::{grouped, sort_distinct};
use crate::plan::options::{PlanOptions, RolloutNames};
use crate::plan::problem::groups::{DaemonSet, NodeClass};
use crate::plan::problem::hops::rule_for_behind_today;
use crate::plan::problem::violations::ManagerSkew;
use crate::plan::steps::{Reason, Remaining, Step, StepKind, StepNote, StepPool};
use crate::platforms::{Loss, Spec};
use crate::policy::rules::{self, Rule};
use crate::policy::runtimes::{ENDS, support_ends_before};

/// A variant of `StepNote` that takes the names of nodes.
type Note = fn(Vec<String>) -> StepNote;

/// Writes steps about the nodes of an inventory. A node is identified by its index.
pub(crate) struct StepWriter<'a> {
    inventory: &'a Inventory,
    rollout: RolloutNames<'a>,
    /// The number of judged nodes in each pool.
    pool_sizes: HashMap<Option<&'a str>, usize>,
}

/// The nodes of a roll, and what they run before it.
#[derive(Default)]
pub(crate) struct Roll {
    pub(crate) nodes: Vec<usize>,
    /// The minor of the kubelet that moves furthest, and in `kube_proxy` that of the static kube-proxy that does.
    pub(crate) kubelet: Option<Minor>,
    pub(crate) kube_proxy: Option<Minor>,
    /// Nodes whose kubelet already runs the new minor.
    pub(crate) kube_proxy_only: Vec<usize>,
    /// Nodes whose kubelet moves by more than one minor.
    pub(crate) skipping: Vec<usize>,
}

impl<'a> StepWriter<'a> {
    pub(crate) fn new(inventory: &'a Inventory, options: &'a PlanOptions) -> Self {
        let mut pool_sizes = HashMap::default();
        for node in &inventory.nodes {
            *pool_sizes.entry(node.pool.as_deref()).or_default() += usize::from(node.is_judged());
        }
        Self {
            inventory,
            rollout: options.rollout_names(),
            pool_sizes,
        }
    }

    /// The step that rolls nodes, with their static kube-proxies.
    pub(crate) fn roll_step(&self, roll: &Roll, to: Minor, reason: Reason) -> Step {
        let from = roll.kubelet.or(roll.kube_proxy).unwrap_or(to);
        Step {
            notes: self.notes_on_roll(roll, to),
            ..self.with_moved_nodes(&roll.nodes, Step::new(StepKind::Kubelets, from, to, reason))
        }
    }

    /// The step that updates a kube-proxy workload.
    pub(crate) fn update_step(&self, daemon_set: &DaemonSet, from: Minor, to: Minor, reason: Reason) -> Step {
        let on = self.in_rollout_order(&daemon_set.nodes);
        let mut nodes = self.node_names(&on);
        nodes.extend(sorted_distinct(daemon_set.unlisted.clone()));
        let excluded =
            (!daemon_set.excluded.is_empty()).then(|| StepNote::Excluded(daemon_set.excluded.clone()));
        Step {
            kube_proxy_of: sorted_distinct(nodes.clone()).into(),
            nodes: nodes.into(),
            pools: self.pools_of_nodes(&on),
            component: Some(Component::KubeProxy),
            workloads: vec![daemon_set.workload.clone()],
            notes: excluded.into_iter().collect(),
            ..Step::new(StepKind::KubeProxy, from, to, reason)
        }
    }

    /// Adds to a step of the control plane the nodes and the workloads that move with it.
    pub(crate) fn with_nodes_and_workloads(
        &self,
        step: Step,
        nodes: &[usize],
        daemon_sets: &[&DaemonSet],
    ) -> Step {
        let notes = self.notes_on_hop(nodes, step.to, !daemon_sets.is_empty());
        self.with_workloads(
            Step {
                notes,
                ..self.with_moved_nodes(nodes, step)
            },
            daemon_sets,
        )
    }

    /// Adds to a step the workloads that the platform updates in it.
    pub(crate) fn with_workloads(&self, step: Step, daemon_sets: &[&DaemonSet]) -> Step {
        let mut kube_proxy_of = step.kube_proxy_of.to_vec();
        for daemon_set in daemon_sets {
            kube_proxy_of.extend(self.node_names(&daemon_set.nodes));
            kube_proxy_of.extend(daemon_set.unlisted.iter().cloned());
        }
        Step {
            kube_proxy_of: sorted_distinct(kube_proxy_of).into(),
            workloads: daemon_sets
                .iter()
                .map(|daemon_set| daemon_set.workload.clone())
                .collect(),
            ..step
        }
    }

    /// Each node and stray pod of a class, with a rule that it still breaks at the end.
    pub(crate) fn remaining_violations(
        &self,
        class: &NodeClass,
        rule: &'static Rule,
    ) -> impl Iterator<Item = Remaining> {
        let names = self
            .node_names(&class.nodes)
            .into_iter()
            .chain(class.stray.iter().cloned());
        names.map(move |object| Remaining { object, rule })
    }

    /// The names of these nodes, sorted.
    pub(crate) fn sorted_names(&self, nodes: &[usize]) -> Vec<String> {
        self.sorted_names_where(nodes, |_| true)
    }

    /// Adds the nodes whose kubelet moves in a step.
    fn with_moved_nodes(&self, nodes: &[usize], step: Step) -> Step {
        let has_static = |node: &Node| node.proxies.iter().any(|proxy| proxy.unit == ProxyUnit::Static);
        let nodes = self.in_rollout_order(nodes);
        Step {
            kube_proxy_of: self.sorted_names_where(&nodes, has_static).into(),
            pools: self.pools_of_nodes(&nodes),
            nodes: self.node_names(&nodes).into(),
            ..step
        }
    }

    fn node_at(&self, node: usize) -> &'a Node {
        &self.inventory.nodes[node]
    }

    /// Sorts nodes for a rollout: control-plane nodes first, then pool by pool, then by name.
    fn in_rollout_order(&self, nodes: &[usize]) -> Vec<usize> {
        let mut nodes = nodes.to_vec();
        nodes.sort_by_cached_key(|&index| {
            let node = self.node_at(index);
            (
                !node.has_apiserver,
                node.pool.is_none(),
                &node.pool,
                &node.name,
                index,
            )
        });
        nodes
    }

    fn node_names(&self, nodes: &[usize]) -> Vec<String> {
        nodes
            .iter()
            .map(|&node| self.node_at(node).name.clone())
            .collect()
    }

    /// The names of the nodes for which `is_such` is true, sorted.
    fn sorted_names_where(&self, nodes: &[usize], is_such: impl Fn(&Node) -> bool) -> Vec<String> {
        let such = nodes
            .iter()
            .map(|&node| self.node_at(node))
            .filter(|node| is_such(node));
        let mut names: Vec<String> = such.map(|node| node.name.clone()).collect();
        names.sort();
        names
    }

    /// The pools of these nodes, in the order of the first node of each.
    fn pools_of_nodes(&self, nodes: &[usize]) -> Vec<StepPool> {
        let pools = grouped(nodes.iter().map(|&node| (self.node_at(node).pool.as_deref(), ())));
        let pool = |(name, nodes): (Option<&str>, Vec<()>)| StepPool {
            name: name.map(str::to_owned),
            nodes: nodes.len(),
            of: self.pool_sizes[&name],
        };
        pools.into_iter().map(pool).collect()
    }

    fn is_platform(&self, platform: Platform) -> bool {
        self.inventory
            .platform
            .as_ref()
            .is_some_and(|found| found.platform == platform)
    }

    fn notes_on_roll(&self, roll: &Roll, to: Minor) -> Vec<StepNote> {
        let must_rejoin = Spec::of(self.inventory).habits.lagging_workers == Some(Loss::InPlaceUpgrade);
        let those = |is_such: &dyn Fn(&Node) -> bool| self.sorted_names_where(&roll.nodes, is_such);
        let notes: [(Note, Vec<String>); 6] = [
            (
                StepNote::NotInRollout,
                those(&|node| self.rollout.exists_and_omits_node(node)),
            ),
            (StepNote::Fargate, those(&|node| node.fargate)),
            (StepNote::Cordoned, those(&|node| node.cordoned)),
            (StepNote::NotReady, those(&|node| node.ready == Some(false))),
            // A control-plane node need not join again, because kubeadm has run on it in every hop.
            (
                StepNote::Rejoin,
                self.sorted_names_where(&roll.skipping, |node| must_rejoin && !node.has_apiserver),
            ),
            (
                StepNote::KubeProxyOnly,
                self.sorted_names_where(&roll.kube_proxy_only, |_| roll.kubelet.is_some()),
            ),
        ];
        let notes = notes.into_iter().filter(|(_, nodes)| !nodes.is_empty());
        let notes = notes.map(|(note, nodes)| note(nodes));
        notes
            .chain(self.notes_on_runtimes(&roll.nodes, roll.kubelet.unwrap_or(to), to))
            .collect()
    }

    /// The container runtimes that are no longer supported between the minors of a roll, with their nodes.
    fn notes_on_runtimes(&self, nodes: &[usize], from: Minor, to: Minor) -> impl Iterator<Item = StepNote> {
        let ends = ENDS
            .iter()
            .filter(move |end| end.is_reached_by_kubelet_upgrade(from, to));
        ends.filter_map(move |end| {
            let is_met = |node: &Node| {
                support_ends_before(node, to).any(|met| (met.kind, met.kubelet) == (end.kind, end.kubelet))
            };
            let nodes = self.sorted_names_where(nodes, is_met);
            (!nodes.is_empty()).then_some(StepNote::Runtime {
                kind: end.kind,
                kubelet: end.kubelet,
                change: end.what,
                nodes,
            })
        })
    }

    /// The notes for a hop that also upgrades nodes.
    fn notes_on_hop(&self, nodes: &[usize], to: Minor, moves_workload: bool) -> Vec<StepNote> {
        let is_early = self.is_platform(Platform::Kubeadm) && moves_workload && to < KUBE_PROXY_WITH_LAST;
        let early = is_early.then_some(StepNote::KubeProxyWithFirstApiserver);
        let older = self.sorted_names_where(nodes, |node| may_meet_older_apiserver(node, to));
        let older = (!older.is_empty()).then_some(StepNote::MayMeetOlderApiserver(older));
        early.into_iter().chain(older).collect()
    }
}

/// From this minor on, kubeadm updates kube-proxy with the last kube-apiserver.
const KUBE_PROXY_WITH_LAST: Minor = Minor::new(28);

/// The rules that a manager still breaks at the end.
pub(crate) fn remaining_manager_violations(
    component: Component,
    name: &str,
    ManagerSkew { is_newer, is_behind }: ManagerSkew,
) -> impl Iterator<Item = Remaining> {
    let newer = is_newer.then(|| rules::newer::of(component));
    let broken = newer
        .into_iter()
        .chain(is_behind.then(|| rule_for_behind_today(component)));
    broken.map(|rule| Remaining {
        object: name.to_owned(),
        rule,
    })
}

/// The names, sorted and without duplicates.
fn sorted_distinct(mut names: Vec<String>) -> Vec<String> {
    sort_distinct(&mut names);
    names
}

/// Whether the new kubelet of this node may meet an older apiserver during the hop: a Cluster API machine below 1.33.
fn may_meet_older_apiserver(node: &Node, to: Minor) -> bool {
    let kind = node.binding.map(|binding| binding.kind);
    kind == Some(BindingKind::ClusterApiMachine) && to < Minor::new(33)
}
