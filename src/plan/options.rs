//! The options of a plan, and the defaults that depend on the platform.

use std::collections::{BTreeSet, HashSet};

use super::rest::TargetProgress;
use crate::inventory::pool::PoolSource;
use crate::inventory::{Inventory, Node};
use crate::platforms::{self, KubeProxyUpdate, Lockstep, PlatformSpec, UpgradeBehaviour};
use crate::run_flags::{Flag, RunFlags};

/// The options from the command line; `None` means the default of the platform.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlanOptions {
    /// Whether each node upgrade advances a node by only one minor (`--node-step one`).
    pub node_step_one: Option<bool>,
    /// Whether every node and kube-proxy is upgraded to the target.
    pub finish_nodes: Option<bool>,
    /// Whether all nodes of a pool are upgraded in the same step.
    pub whole_pools: Option<bool>,
    /// Whether a node is upgraded only right before a control plane upgrade that would leave it too far behind, so that
    /// few nodes have to go back in a rollback.
    pub keep_rollback: bool,
    /// The nodes that `--rollout` names, which must be upgraded to the target; `None` without that flag.
    pub rollout: Option<Vec<String>>,
    /// Whether all nodes and kube-proxies are upgraded after every control plane upgrade. This implies `finish_nodes`.
    pub lockstep: Option<bool>,
    pub unfinished: UnfinishedPlatformUpgrade,
}

/// The nodes and kube-proxies that the platform upgrades with its control plane, and that do not run the requested
/// version yet. The plan must take them there.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UnfinishedPlatformUpgrade {
    pub(super) nodes: BTreeSet<String>,
    pub(super) has_kube_proxy: bool,
}

/// The planning options from the command line, with the defaults of the cluster's platform filled in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of its own")]
pub(super) struct PlanSettings {
    /// Whether each node upgrade advances a node by only one minor.
    pub(super) node_step_one: bool,
    /// Whether every node and kube-proxy ends at the target.
    pub(super) finish_nodes: bool,
    /// Which node pools must have all their nodes upgraded in the same step.
    pub(super) whole_pools: WholePools,
    /// Whether nodes are upgraded only right before the control plane upgrade that requires it, which keeps a rollback
    /// cheap.
    pub(super) keep_rollback: bool,
    /// Whether all nodes and kube-proxies are upgraded after every control plane upgrade.
    pub(super) lockstep: bool,
    /// Whether a single command of the platform sets the version of the whole cluster.
    pub(super) sets_one_version: bool,
    /// Whether the platform's own procedure is to upgrade all nodes after every control plane upgrade.
    pub(super) is_lockstep_usual: bool,
    /// Whether the update of a kube-proxy also replaces the nodes of its pool, as on Gardener.
    pub(super) updates_replace_nodes: bool,
    /// Whether the nodes of one owner, such as a MachineSet, are never set to a lower minor than the newest of them runs.
    /// Off for a rollback, which takes them lower.
    pub(super) groups_by_owner: bool,
}

impl PlanSettings {
    /// Whether a half-done control plane upgrade (kube-apiservers on two minors) is finished before any node upgrade that
    /// it does not need.
    pub(super) const fn finishes_running_upgrade_first(self) -> bool {
        self.sets_one_version || self.lockstep && self.is_lockstep_usual
    }
}

/// Which node pools must have all their nodes upgraded in the same step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WholePools {
    None,
    /// Managed node groups, whose nodes all run the same version.
    NodeGroups,
    /// All pools that a node label names. Nodes that only share a role, such as `worker`, are not a pool here.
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
    pub(super) fn with_platform_defaults(&self, inventory: &Inventory) -> PlanSettings {
        let habits = platforms::upgrade_behaviour(inventory);
        let finish_nodes = (self.finish_nodes)
            .unwrap_or(habits.lag_only_under_way || self.upgrades_all_nodes_by_default(&habits));
        let lockstep =
            self.lockstep == Some(true) || finish_nodes && self.finish_nodes_implies_lockstep(inventory);
        PlanSettings {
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
            is_lockstep_usual: habits.is_lockstep_usual(),
            updates_replace_nodes: matches!(
                PlatformSpec::that_upgrades_control_plane(inventory).kube_proxy,
                KubeProxyUpdate::WithPool
            ),
            groups_by_owner: true,
        }
    }

    /// These options, with the nodes and kube-proxies that the platform's control plane upgrade has left behind. Nothing
    /// is added until all kube-apiservers run the requested version, because the next control plane upgrade takes them
    /// along.
    pub(crate) fn with_unfinished_platform_upgrade(mut self, progress: &TargetProgress) -> Self {
        if progress.is_control_plane_ready_for_nodes() {
            self.unfinished.clone_from(&progress.unfinished);
        }
        self
    }

    /// Whether `--finish-nodes` also means that all nodes are upgraded after every control plane upgrade. The plan with
    /// the least work would take a worker from 1.31 to 1.34 at once, which kubeadm cannot do in place, and with which
    /// Canonical Kubernetes admits no new control-plane machine.
    fn finish_nodes_implies_lockstep(&self, inventory: &Inventory) -> bool {
        let would_replace = PlatformSpec::that_upgrades_control_plane(inventory).replaces_lagging_workers();
        (would_replace
            || platforms::needs_uniform_nodes_to_join_host(inventory)
            || self.prefers_lockstep(&platforms::upgrade_behaviour(inventory)))
            && !self.keep_rollback
            && self.lockstep != Some(false)
    }

    /// Whether the platform prefers to upgrade all nodes after every control plane upgrade, and no flag overrides that.
    /// `--rollout` and `--keep-rollback` ask to leave nodes behind.
    fn prefers_lockstep(&self, habits: &UpgradeBehaviour) -> bool {
        habits.is_lockstep_usual() && self.rollout.is_none() && !self.keep_rollback
    }

    /// Whether all nodes go to the target even without `--finish-nodes`, because the platform prefers that they follow
    /// every control plane upgrade.
    fn upgrades_all_nodes_by_default(&self, habits: &UpgradeBehaviour) -> bool {
        self.prefers_lockstep(habits) && (habits.lockstep == Lockstep::Needed || self.lockstep != Some(false))
    }

    /// Whether all nodes follow every control plane upgrade only because the platform prefers it, without a flag that
    /// asks for that.
    pub(super) fn is_lockstep_only_by_platform_default(&self, inventory: &Inventory) -> bool {
        self.finish_nodes.or(self.lockstep).is_none()
            && self.upgrades_all_nodes_by_default(&platforms::upgrade_behaviour(inventory))
    }

    /// These options without the rollout list, whose names can be gone after a step. Where that list switches a default of
    /// the platform off, a flag does so in its place.
    pub(crate) fn without_rollout(&self, inventory: &Inventory) -> Self {
        let own = self.with_platform_defaults(inventory);
        let mut other = Self {
            rollout: None,
            ..self.clone()
        };
        let usual = other.with_platform_defaults(inventory);
        if usual.finish_nodes != own.finish_nodes {
            other.finish_nodes = Some(own.finish_nodes);
        } else if usual.lockstep != own.lockstep {
            other.lockstep = Some(own.lockstep);
        }
        other
    }

    /// The flags that select this plan, apart from the rollout list.
    pub(crate) fn as_flags(&self) -> RunFlags {
        let mut flags = RunFlags::default();
        flags.add_boolean_flag_if_given(Flag::FinishNodes, self.finish_nodes);
        flags.add_boolean_flag_if_given(Flag::Lockstep, self.lockstep);
        flags.add_boolean_flag_if_given(Flag::WholePools, self.whole_pools);
        flags.add_boolean_flag_if_given(Flag::KeepRollback, self.keep_rollback.then_some(true));
        flags.add(
            Flag::NodeStep,
            self.node_step_one.map(|one| if one { "one" } else { "max" }),
        );
        flags
    }

    /// The node names that `--rollout` gives, as a set.
    pub(super) fn rollout_node_names(&self) -> RolloutNodeNames<'_> {
        let names = self.rollout.as_ref();
        RolloutNodeNames(names.map(|names| names.iter().map(String::as_str).collect()))
    }
}

/// The names of the nodes that `--rollout` asks to upgrade to the target; `None` without that flag.
pub(super) struct RolloutNodeNames<'a>(Option<HashSet<&'a str>>);

impl RolloutNodeNames<'_> {
    /// Whether `--rollout` names `node`, by its name or one of its aliases.
    pub(super) fn contains_node(&self, node: &Node) -> bool {
        self.0.as_ref().is_some_and(|names| {
            names.contains(node.name.as_str())
                || node.aliases.iter().any(|alias| names.contains(alias.as_str()))
        })
    }

    /// Whether `--rollout` was given and does not name `node`.
    pub(super) fn is_given_but_omits_node(&self, node: &Node) -> bool {
        self.0.is_some() && !self.contains_node(node)
    }
}
