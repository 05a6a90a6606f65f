//! Writes single steps, for an upgrade and for a rollback: their nodes in the order of a rollout, their pools, and the
//! notes about them.

use foldhash::HashMap;

use crate::inventory::component::Component;
use crate::inventory::platform::Platform;
use crate::inventory::version::Minor;
use crate::inventory::{BindingKind, Inventory, Node, ProxyUpgradeUnit};
use crate::lists::{group_by_key_in_first_seen_order, sort_distinct};
use crate::plan::options::{PlanOptions, RolloutNodeNames};
use crate::plan::problem::groups::{DaemonSet, IdenticalNodeClass};
use crate::plan::problem::hops::rule_for_too_old_today;
use crate::plan::problem::violations::ManagerSkew;
use crate::plan::steps::{Reason, Remaining, Step, StepKind, StepNote, StepPool};
use crate::platforms::PlatformSpec;
use crate::policy::rules::{self, Rule};
use crate::policy::runtimes::{ENDS, runtime_support_ends_up_to};

/// The constructor of a `StepNote` variant whose only field is a list of node names, such as `StepNote::Cordoned`.
type NoteConstructor = fn(Vec<String>) -> StepNote;

/// Writes steps about the nodes of an inventory. A node is identified by its index.
pub(crate) struct StepWriter<'a> {
    inventory: &'a Inventory,
    rollout: RolloutNodeNames<'a>,
    /// The number of nodes in each pool, without those that the check leaves out.
    pool_sizes: HashMap<Option<&'a str>, usize>,
}

/// The nodes that one step upgrades or rolls back, and what they run before it.
#[derive(Default)]
pub(crate) struct NodesChangedByStep {
    pub(crate) nodes: Vec<usize>,
    /// The minor, before the step, of the kubelet that is furthest from the step's target; `None` if no kubelet changes.
    /// `kube_proxy` is the same for the static kube-proxies.
    pub(crate) kubelet: Option<Minor>,
    pub(crate) kube_proxy: Option<Minor>,
    /// The indexes of the nodes on which only the static kube-proxy changes, because their kubelet already runs the new
    /// minor.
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
            rollout: options.rollout_node_names(),
            pool_sizes,
        }
    }

    /// The step that takes nodes to the minor `to`, with their static kube-proxies.
    pub(crate) fn node_upgrade_or_rollback_step(
        &self,
        changed_nodes: &NodesChangedByStep,
        to: Minor,
        reason: Reason,
    ) -> Step {
        let from = changed_nodes.kubelet.or(changed_nodes.kube_proxy).unwrap_or(to);
        Step {
            notes: self.notes_for_node_upgrade(changed_nodes, to),
            ..self.step_with_upgraded_nodes(
                &changed_nodes.nodes,
                Step::new(StepKind::Kubelets, from, to, reason),
            )
        }
    }

    /// The step that updates a kube-proxy workload.
    pub(crate) fn proxy_update_step(
        &self,
        daemon_set: &DaemonSet,
        from: Minor,
        to: Minor,
        reason: Reason,
    ) -> Step {
        let on = self.sorted_in_upgrade_order(&daemon_set.nodes);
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
    pub(crate) fn add_nodes_and_proxies_moving_along(
        &self,
        control_plane_step: Step,
        node_indexes: &[usize],
        daemon_sets: &[&DaemonSet],
    ) -> Step {
        let notes = self.notes_for_control_plane_upgrade(
            node_indexes,
            control_plane_step.to,
            !daemon_sets.is_empty(),
        );
        self.add_proxy_workloads_to_step(
            Step {
                notes,
                ..self.step_with_upgraded_nodes(node_indexes, control_plane_step)
            },
            daemon_sets,
        )
    }

    /// Adds to `step` the kube-proxy workloads that the platform updates in it.
    pub(crate) fn add_proxy_workloads_to_step(&self, step: Step, daemon_sets: &[&DaemonSet]) -> Step {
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

    /// One entry for each node of `class`, saying that it still breaks `rule` at the end of the plan. A kube-proxy whose
    /// node is unknown is named by its pod.
    pub(crate) fn remaining_violations(
        &self,
        class: &IdenticalNodeClass,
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

    /// `step` with these nodes as the ones whose kubelet it changes, and with their pools and static kube-proxies filled
    /// in.
    fn step_with_upgraded_nodes(&self, node_indexes: &[usize], step: Step) -> Step {
        let has_static = |node: &Node| {
            node.proxies
                .iter()
                .any(|proxy| proxy.unit == ProxyUpgradeUnit::Static)
        };
        let nodes = self.sorted_in_upgrade_order(node_indexes);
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

    /// These node indexes in the order in which the nodes are upgraded: control-plane nodes first, then pool by pool,
    /// then by name.
    fn sorted_in_upgrade_order(&self, node_indexes: &[usize]) -> Vec<usize> {
        let mut nodes = node_indexes.to_vec();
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
        let pools = group_by_key_in_first_seen_order(
            nodes.iter().map(|&node| (self.node_at(node).pool.as_deref(), ())),
        );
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

    fn notes_for_node_upgrade(&self, changed_nodes: &NodesChangedByStep, to: Minor) -> Vec<StepNote> {
        let must_rejoin =
            PlatformSpec::that_upgrades_control_plane(self.inventory).replaces_lagging_workers();
        let those = |is_such: &dyn Fn(&Node) -> bool| self.sorted_names_where(&changed_nodes.nodes, is_such);
        let notes: [(NoteConstructor, Vec<String>); 6] = [
            (
                StepNote::NotInRollout,
                those(&|node| self.rollout.is_given_but_omits_node(node)),
            ),
            (StepNote::Fargate, those(&|node| node.fargate)),
            (StepNote::Cordoned, those(&|node| node.cordoned)),
            (StepNote::NotReady, those(&|node| node.ready == Some(false))),
            // A control-plane node need not join again, because kubeadm has run on it in every hop.
            (
                StepNote::Rejoin,
                self.sorted_names_where(&changed_nodes.skipping, |node| must_rejoin && !node.has_apiserver),
            ),
            (
                StepNote::KubeProxyOnly,
                self.sorted_names_where(&changed_nodes.kube_proxy_only, |_| {
                    changed_nodes.kubelet.is_some()
                }),
            ),
        ];
        let notes = notes.into_iter().filter(|(_, nodes)| !nodes.is_empty());
        let notes = notes.map(|(note, nodes)| note(nodes));
        notes
            .chain(self.notes_on_unsupported_runtimes(
                &changed_nodes.nodes,
                changed_nodes.kubelet.unwrap_or(to),
                to,
            ))
            .collect()
    }

    /// A note for each container runtime that loses support when the kubelets go from `old_kubelet` to `new_kubelet`,
    /// with the nodes that run it.
    fn notes_on_unsupported_runtimes(
        &self,
        nodes: &[usize],
        old_kubelet: Minor,
        new_kubelet: Minor,
    ) -> impl Iterator<Item = StepNote> {
        let ends = ENDS
            .iter()
            .filter(move |end| end.takes_effect_in_kubelet_upgrade(old_kubelet, new_kubelet));
        ends.filter_map(move |end| {
            let is_met = |node: &Node| {
                runtime_support_ends_up_to(node, new_kubelet)
                    .any(|met| (met.kind, met.kubelet) == (end.kind, end.kubelet))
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

    /// The warnings for a control plane upgrade that takes nodes or kube-proxy along: kubeadm may update kube-proxy
    /// early, and a new kubelet may meet an older kube-apiserver.
    fn notes_for_control_plane_upgrade(
        &self,
        nodes_upgraded_along: &[usize],
        to: Minor,
        updates_kube_proxy: bool,
    ) -> Vec<StepNote> {
        let is_early = self.is_platform(Platform::Kubeadm) && updates_kube_proxy && to < KUBE_PROXY_WITH_LAST;
        let early = is_early.then_some(StepNote::KubeProxyWithFirstApiserver);
        let older = self.sorted_names_where(nodes_upgraded_along, |node| {
            may_kubelet_connect_to_older_apiserver(node, to)
        });
        let older = (!older.is_empty()).then_some(StepNote::MayMeetOlderApiserver(older));
        early.into_iter().chain(older).collect()
    }
}

/// From this minor on, kubeadm updates kube-proxy with the last kube-apiserver.
const KUBE_PROXY_WITH_LAST: Minor = Minor::new(28);

/// One entry for each skew rule that the controller manager or scheduler `name` still breaks at the end of the plan.
pub(crate) fn remaining_manager_violations(
    component: Component,
    name: &str,
    ManagerSkew { is_newer, is_behind }: ManagerSkew,
) -> impl Iterator<Item = Remaining> {
    let newer = is_newer.then(|| rules::newer::of(component));
    let broken = newer
        .into_iter()
        .chain(is_behind.then(|| rule_for_too_old_today(component)));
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

/// Whether the new kubelet of this node may connect to an older kube-apiserver during the control plane upgrade to
/// `control_plane_target`. That is so for a Cluster API machine below 1.33.
fn may_kubelet_connect_to_older_apiserver(node: &Node, control_plane_target: Minor) -> bool {
    let kind = node.binding.map(|binding| binding.kind);
    kind == Some(BindingKind::ClusterApiMachine) && control_plane_target < Minor::new(33)
}
