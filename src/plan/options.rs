//! The options of a plan, and the defaults that depend on the platform.

use std::collections::{BTreeSet, HashSet};

use super::rest::Rest;
use crate::inventory::pool::PoolSource;
use crate::inventory::{Inventory, Node};
use crate::platforms::{self, Habits, KubeProxy, Lockstep, Loss, Spec};

/// The options from the command line; `None` means the default of the platform.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlanOptions {
    /// Whether a node moves only one minor in each roll.
    pub node_step_one: Option<bool>,
    /// Whether every node and kube-proxy is upgraded to the target.
    pub finish_nodes: Option<bool>,
    /// Whether each pool is rolled as a whole.
    pub whole_pools: Option<bool>,
    /// Whether a node is rolled only right before a hop that would leave it too far behind, so that a rollback needs few
    /// rolls.
    pub keep_rollback: bool,
    /// The nodes that the rollout upgrades to the target; `None` without a rollout.
    pub rollout: Option<Vec<String>>,
    /// Whether all nodes and kube-proxies are upgraded after every hop. This implies `finish_nodes`.
    pub lockstep: Option<bool>,
    /// Whether the question is `--verify`, which switches `Lockstep::ByDefault` off.
    pub verifies: bool,
    pub unfinished: Unfinished,
}

/// The nodes and kube-proxies that the platform upgrades in its control plane step, and that have not reached the goal
/// yet. The plan must take them there.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unfinished {
    pub(super) nodes: BTreeSet<String>,
    pub(super) has_kube_proxy: bool,
}

/// The options with the defaults filled in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of its own")]
pub(super) struct Settings {
    /// Whether a node moves only one minor in each roll.
    pub(super) node_step_one: bool,
    /// Whether every node and kube-proxy ends at the target.
    pub(super) finish_nodes: bool,
    /// Which pools are rolled as a whole.
    pub(super) whole_pools: WholePools,
    /// Whether nodes are rolled only right before the hop that requires it.
    pub(super) keep_rollback: bool,
    /// Whether all nodes and kube-proxies are upgraded after every hop.
    pub(super) lockstep: bool,
    /// Whether a single command of the platform sets the version of the whole cluster.
    pub(super) sets_one_version: bool,
    /// Whether lockstep is the platform's own procedure.
    pub(super) is_lockstep_usual: bool,
    /// Whether the update of a kube-proxy also replaces the nodes of its pool, as on Gardener.
    pub(super) updates_replace_nodes: bool,
    /// Whether the nodes of one owner, such as a MachineSet, are rolled no lower than the newest of them. Off for a
    /// rollback, which takes them lower.
    pub(super) groups_by_owner: bool,
}

impl Settings {
    /// Whether an upgrade that is under way is finished before any roll that it does not need.
    pub(super) const fn finishes_running_upgrade_first(self) -> bool {
        self.sets_one_version || self.lockstep && self.is_lockstep_usual
    }
}

/// Which pools are rolled as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WholePools {
    None,
    /// Managed node groups, whose nodes all run the same version.
    NodeGroups,
    /// All pools that a label names. A role is not a pool here.
    Labelled,
}

impl WholePools {
    pub(super) fn includes_pool_of(self, node: &Node) -> bool {
        match self {
            Self::None => false,
            Self::NodeGroups => node.pool_source == Some(PoolSource::NodeGroup),
            Self::Labelled => node.pool_source.is_some_and(|source| source != PoolSource::Role),
        }
    }
}

impl PlanOptions {
    /// These options with the defaults of the cluster's platform filled in.
    pub(super) fn with_platform_defaults(&self, inventory: &Inventory) -> Settings {
        let habits = platforms::habits(inventory);
        let finish_nodes = (self.finish_nodes)
            .unwrap_or(habits.lag_only_under_way || self.upgrades_all_nodes_by_default(&habits));
        let lockstep = self.lockstep == Some(true) || finish_nodes && self.finishes_in_lockstep(inventory);
        Settings {
            node_step_one: self.node_step_one.unwrap_or(habits.one_minor_a_roll),
            finish_nodes: lockstep || finish_nodes,
            whole_pools: match self.whole_pools {
                None => WholePools::NodeGroups,
                Some(true) => WholePools::Labelled,
                Some(false) => WholePools::None,
            },
            keep_rollback: self.keep_rollback,
            lockstep,
            sets_one_version: habits.sets_one_version,
            is_lockstep_usual: habits.lockstep != Lockstep::OnRequest,
            updates_replace_nodes: matches!(Spec::of(inventory).kube_proxy, KubeProxy::WithPool),
            groups_by_owner: true,
        }
    }

    /// Adds what the platform's control plane step has left unfinished. Nothing is added until all kube-apiservers run
    /// the goal, because a hop does that work.
    pub(crate) fn with_unfinished_work(mut self, rest: &Rest) -> Self {
        if rest.may_nodes_move_to_goal() {
            self.unfinished.clone_from(&rest.unfinished);
        }
        self
    }

    /// Whether `--finish-nodes` means lockstep. The least work would take a worker from 1.31 to 1.34 at once, which
    /// kubeadm cannot do in place, and with which Canonical Kubernetes admits no new control-plane machine.
    pub(super) fn finishes_in_lockstep(&self, inventory: &Inventory) -> bool {
        let would_replace = Spec::of(inventory).habits.lagging_workers == Some(Loss::InPlaceUpgrade);
        (would_replace
            || platforms::needs_uniform_nodes_to_join_host(inventory)
            || self.prefers_lockstep(&platforms::habits(inventory)))
            && !self.keep_rollback
            && self.lockstep != Some(false)
    }

    /// Whether the platform prefers lockstep, and no flag overrides that. A rollout list and `--keep-rollback` ask to
    /// leave nodes behind.
    fn prefers_lockstep(&self, habits: &Habits) -> bool {
        habits.lockstep != Lockstep::OnRequest && self.rollout.is_none() && !self.keep_rollback
    }

    /// Whether the platform's preference for lockstep takes all nodes to the target even without `--finish-nodes`.
    fn upgrades_all_nodes_by_default(&self, habits: &Habits) -> bool {
        self.prefers_lockstep(habits)
            && (habits.lockstep == Lockstep::Needed || !self.verifies && self.lockstep != Some(false))
    }

    /// Whether the plan is in lockstep because of the platform's preference, and no flag asks for that.
    pub(super) fn is_lockstep_unasked(&self, inventory: &Inventory) -> bool {
        self.finish_nodes.or(self.lockstep).is_none()
            && self.upgrades_all_nodes_by_default(&platforms::habits(inventory))
    }

    /// The value of `--finish-nodes` for the commands that ask this question again. Some of them have `--verify`, so a
    /// default that depends on that flag is written out.
    pub(crate) fn finish_nodes_to_repeat(&self, rest: &Rest, inventory: &Inventory) -> Option<bool> {
        let habits = platforms::habits(inventory);
        let depends_on_verify = habits.lockstep == Lockstep::ByDefault
            && self.prefers_lockstep(&habits)
            && self.lockstep.is_none()
            && !rest.is_rollback;
        (self.finish_nodes).or(depends_on_verify.then(|| rest.includes_all()))
    }

    /// The names in the rollout list.
    pub(super) fn rollout_names(&self) -> RolloutNames<'_> {
        let names = self.rollout.as_ref();
        RolloutNames(names.map(|names| names.iter().map(String::as_str).collect()))
    }
}

/// The names in the rollout list, if there is one.
pub(super) struct RolloutNames<'a>(Option<HashSet<&'a str>>);

impl RolloutNames<'_> {
    /// Whether the rollout list contains `node`, by its name or one of its other names.
    pub(super) fn contains_node(&self, node: &Node) -> bool {
        self.0.as_ref().is_some_and(|names| {
            names.contains(node.name.as_str())
                || node.aliases.iter().any(|alias| names.contains(alias.as_str()))
        })
    }

    /// Whether there is a rollout list that does not contain `node`.
    pub(super) fn exists_and_omits_node(&self, node: &Node) -> bool {
        self.0.is_some() && !self.contains_node(node)
    }
}
