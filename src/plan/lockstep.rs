//! The schedule of `--lockstep`: in every slot, everything goes as high as the policy allows. It needs no search.
//!
//! From 1.31 to 1.33, with one node at 1.30: that node goes to 1.31, then come the hop to 1.32, all nodes and
//! kube-proxies to 1.32, the hop to 1.33, and all of them to 1.33.
//!
//! A worker that must be replaced anyway loses nothing by waiting. It stays until the last slot that the policy allows, and
//! follows the control plane from then on.

use super::problem::group_version::NodeGroupVersion;
use super::problem::groups::{DaemonSet, NodeGroup, PlannedVersion, Subproblem};
use super::search::model::{NodeOrProxyUpgrade, UpgradeModel, UpgradesPerSlot};
use super::search::solver::BlockingSubproblem;
use super::search::task::{PlanningTask, Solution};
use super::steps::StepKind;

/// The node upgrades and kube-proxy updates of `--lockstep`. They lead to the target, or up to the first control plane
/// upgrade that would break a skew rule although everything else is as new as it can be.
pub(super) fn solve_in_lockstep(task: &PlanningTask<'_>) -> Solution {
    let model = task.model_ending_at(task.hops.slots.len() - 1);
    let subproblems = task.problem.subproblems.iter();
    let moves_of = |subproblem| {
        lockstep_states_of_subproblem(&model, subproblem)
            .into_iter()
            .map(|slot| slot.moves)
            .collect()
    };
    let mut moves: Vec<UpgradesPerSlot> = subproblems.map(moves_of).collect();
    let shortest = (0..moves.len()).min_by_key(|&subproblem| moves[subproblem].len());
    let stuck = shortest.filter(|&subproblem| moves[subproblem].len() <= model.last);
    let last = stuck.map_or(model.last, |subproblem| moves[subproblem].len() - 1);
    for own in &mut moves {
        own.truncate(last + 1);
    }
    Solution {
        last,
        moves,
        is_proved: true,
        lower_bound: 0,
        dead_end: stuck.map(|subproblem| BlockingSubproblem {
            subproblem,
            is_certain: true,
        }),
    }
}

/// The numbers of maintenance windows and of node upgrades that `--lockstep` needs to reach the target; `None` if it does
/// not reach it.
pub(super) fn count_windows_and_node_upgrades(task: &PlanningTask<'_>) -> Option<(usize, usize)> {
    let model = task.model_ending_at(task.hops.slots.len() - 1);
    let mut rolls = vec![0; model.last + 1];
    for subproblem in &task.problem.subproblems {
        let slots = lockstep_states_of_subproblem(&model, subproblem);
        if slots.len() < rolls.len() {
            return None;
        }
        for slot in slots {
            rolls[slot.number] += slot.node_rolls;
        }
    }
    let windows = rolls.iter().filter(|&&rolls| rolls > 0).count();
    Some((windows, usize::try_from(rolls.iter().sum::<u64>()).ok()?))
}

/// Runs `--lockstep` for one independent part of the cluster. Returns what is upgraded in each period before, between or
/// after control plane upgrades, as far as that part can get.
fn lockstep_states_of_subproblem<'a>(
    model: &'a UpgradeModel<'a>,
    subproblem: &'a Subproblem,
) -> Vec<LockstepState<'a>> {
    let mut slots = Vec::new();
    let mut next = Some(LockstepState {
        model,
        subproblem,
        number: 0,
        groups: subproblem.groups.iter().map(NodeGroup::version_today).collect(),
        daemon_sets: subproblem
            .daemon_sets
            .iter()
            .map(DaemonSet::common_pod_minor_today)
            .collect(),
        moves: Vec::new(),
        node_rolls: 0,
        waits: Vec::new(),
    });
    while let Some(start) = next {
        let slot = start.upgraded_until_next_control_plane_step();
        next = slot.after_control_plane_upgrade();
        slots.push(slot);
    }
    slots
}

/// The versions of one independent part of the cluster in one period between control plane upgrades, with the node
/// upgrades and kube-proxy updates made in that period so far.
#[derive(Clone)]
struct LockstepState<'a> {
    model: &'a UpgradeModel<'a>,
    subproblem: &'a Subproblem,
    number: usize,
    groups: Vec<NodeGroupVersion>,
    daemon_sets: Vec<PlannedVersion>,
    moves: Vec<NodeOrProxyUpgrade>,
    node_rolls: u64,
    /// For each node group, whether it is left as it is in this period.
    waits: Vec<bool>,
}

/// Whether a node upgrade or kube-proxy update must reach the highest minor on offer, or may stop below it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum UpgradeExtent {
    /// The upgrade goes to the highest minor that the kube-apiservers and `--node-step` allow, or is not made.
    Full,
    /// The upgrade goes only as far as the skew limit between kubelet and kube-proxy allows. Under a limit of 3, kubelet
    /// 1.27 beside kube-proxy 1.27 stops at 1.30.
    Partial,
}

impl LockstepState<'_> {
    /// Makes all node upgrades and kube-proxy updates that come before the next control plane upgrade. A DaemonSet that
    /// the platform updates with the control plane is left to it, unless this would delay something else.
    fn upgraded_until_next_control_plane_step(self) -> Self {
        if self.model.must_finish_apiserver_upgrade_first(self.number) {
            let mut least = self.clone();
            while least.upgrade_groups_and_tell_if_any_changed(
                UpgradeExtent::Full,
                Self::group_blocks_control_plane_upgrade,
            ) || least.upgrade_groups_and_tell_if_any_changed(
                UpgradeExtent::Partial,
                Self::group_blocks_control_plane_upgrade,
            ) {}
            if least.after_control_plane_upgrade().is_some() {
                return least;
            }
        }
        if let Some(waits) = self.groups_whose_replacement_can_wait() {
            let later = Self {
                waits,
                ..self.clone()
            }
            .with_all_but_waiting_groups_upgraded();
            if later.after_control_plane_upgrade().is_some() {
                return later;
            }
        }
        self.with_all_but_waiting_groups_upgraded()
    }

    /// For each node group, whether it must be replaced, and stays within policy up to and after the next control plane
    /// upgrade without that. `None` if no group does. With `--node-step one`, waiting would add replacements.
    fn groups_whose_replacement_can_wait(&self) -> Option<Vec<bool>> {
        self.model.control_plane_upgrade_after(self.number)?;
        let must_be_replaced = |(group, at): (&NodeGroup, NodeGroupVersion)| {
            at == group.version_today() && group.classes.iter().all(|it| it.profile.must_be_replaced)
        };
        let waits: Vec<bool> = self.groups_with_versions().map(must_be_replaced).collect();
        if self.model.settings.node_step_one || !waits.contains(&true) {
            return None;
        }
        let tried = Self {
            waits,
            ..self.clone()
        }
        .with_all_but_waiting_groups_upgraded();
        let can_wait = |(index, (group, at))| {
            tried.waits[index]
                && tried.count_rules_broken_by(group, at) == 0
                && !tried.group_blocks_control_plane_upgrade(index)
        };
        Some(tried.groups_with_versions().enumerate().map(can_wait).collect())
    }

    fn with_all_but_waiting_groups_upgraded(self) -> Self {
        let everything = self.clone().with_nodes_and_proxies_fully_upgraded(|_| true);
        let hop = self.model.control_plane_upgrade_after(self.number);
        if hop.is_none_or(|hop| hop.kind != StepKind::Hop) {
            return everything;
        }
        let without = self.with_nodes_and_proxies_fully_upgraded(|daemon_set| !daemon_set.follows);
        let is_as_good = without.groups == everything.groups
            && without.count_broken_rules() <= everything.count_broken_rules();
        if is_as_good && without.after_control_plane_upgrade().is_some() {
            without
        } else {
            everything
        }
    }

    /// Upgrades nodes and updates DaemonSets until the skew policy allows no more. Nodes come before DaemonSets, but
    /// taking a node only part of the way is the last resort: it is then drained twice.
    fn with_nodes_and_proxies_fully_upgraded(mut self, may_update: fn(&DaemonSet) -> bool) -> Self {
        while self.upgrade_groups_and_tell_if_any_changed(UpgradeExtent::Full, |_, _| true)
            || self.update_proxies_and_tell_if_any_changed(UpgradeExtent::Full, may_update)
            || self.update_proxies_and_tell_if_any_changed(UpgradeExtent::Partial, may_update)
            || self.upgrade_groups_and_tell_if_any_changed(UpgradeExtent::Partial, |_, _| true)
        {}
        self
    }

    /// Upgrades each node group once, if `may_upgrade_group` accepts its index and no new skew rule is broken. Returns
    /// whether any was upgraded.
    fn upgrade_groups_and_tell_if_any_changed(
        &mut self,
        extent: UpgradeExtent,
        may_upgrade_group: fn(&Self, usize) -> bool,
    ) -> bool {
        let before = self.moves.len();
        for (index, group) in self.subproblem.groups.iter().enumerate() {
            if self.waits.get(index) == Some(&true) || !may_upgrade_group(self, index) {
                continue;
            }
            let version = self.groups[index];
            let rolls = self
                .model
                .upgrade_targets_with_node_counts(group, version, self.number);
            let roll = extent.highest_legal_upgrade(rolls, |(to, _)| {
                let (from, to) = (version, version.upgraded_to(to));
                let daemon_sets = &self.daemon_sets[..];
                self.model.change_breaks_no_new_rule(
                    group,
                    self.number,
                    (from, daemon_sets),
                    (to, daemon_sets),
                )
            });
            if let Some((to, nodes)) = roll {
                self.node_rolls += nodes;
                self.groups[index] = version.upgraded_to(to);
                self.moves.push(NodeOrProxyUpgrade::Roll { group: index, to });
            }
        }
        self.moves.len() > before
    }

    /// Updates each kube-proxy DaemonSet once, if `may_update` accepts it and no new skew rule is broken. Returns whether
    /// any was updated.
    fn update_proxies_and_tell_if_any_changed(
        &mut self,
        extent: UpgradeExtent,
        may_update: fn(&DaemonSet) -> bool,
    ) -> bool {
        let before = self.moves.len();
        let daemon_sets = self.subproblem.daemon_sets.iter().enumerate();
        for (index, daemon_set) in daemon_sets.filter(|(_, daemon_set)| may_update(daemon_set)) {
            let minors = self
                .model
                .possible_update_minors(daemon_set, self.daemon_sets[index], self.number);
            let to = extent.highest_legal_upgrade(minors, |to| {
                let mut after = self.daemon_sets.clone();
                after[index] = Some(to);
                let mut hosts = self
                    .groups_with_versions()
                    .filter(|(group, _)| group.daemon_sets.contains(&index));
                hosts.all(|(group, at)| {
                    self.model.change_breaks_no_new_rule(
                        group,
                        self.number,
                        (at, &self.daemon_sets),
                        (at, &after),
                    )
                })
            });
            if let Some(to) = to {
                self.daemon_sets[index] = Some(to);
                self.moves.push(NodeOrProxyUpgrade::Update {
                    daemon_set: index,
                    to,
                });
            }
        }
        self.moves.len() > before
    }

    fn groups_with_versions(&self) -> impl Iterator<Item = (&NodeGroup, NodeGroupVersion)> {
        self.subproblem.groups.iter().zip(self.groups.iter().copied())
    }

    /// The number of skew rules that the nodes break in the current state. Identical nodes count once.
    fn count_broken_rules(&self) -> u64 {
        self.groups_with_versions()
            .map(|(group, at)| self.count_rules_broken_by(group, at))
            .sum()
    }

    fn count_rules_broken_by(&self, group: &NodeGroup, version: NodeGroupVersion) -> u64 {
        let broken = |class| {
            self.model
                .violations(class, version, &self.daemon_sets, self.number)
                .count()
        };
        group.classes.iter().map(broken).sum()
    }

    /// The versions of the DaemonSets after the next control plane upgrade; `None` if there is no further one.
    fn proxy_versions_after_apiserver_upgrade(&self) -> Option<Vec<PlannedVersion>> {
        let hop = self.model.control_plane_upgrade_after(self.number)?;
        let daemon_sets = self.subproblem.daemon_sets.iter().zip(&self.daemon_sets);
        let after = daemon_sets.map(|(daemon_set, version)| {
            UpgradeModel::proxy_version_after_apiserver_upgrade(daemon_set, *version, hop)
        });
        Some(after.collect())
    }

    /// Whether the next control plane upgrade would make the node group with this index break a skew rule.
    fn group_blocks_control_plane_upgrade(&self, group_index: usize) -> bool {
        let (own, at) = (&self.subproblem.groups[group_index], self.groups[group_index]);
        self.proxy_versions_after_apiserver_upgrade()
            .is_some_and(|after| {
                let moved = self.model.legal_version_after_apiserver_upgrade(
                    own,
                    at,
                    (&self.daemon_sets, &after),
                    self.number,
                );
                moved.is_none()
            })
    }

    /// The state after the next control plane upgrade; `None` at the target, and if that upgrade would break a skew rule.
    fn after_control_plane_upgrade(&self) -> Option<Self> {
        let daemon_sets = self.proxy_versions_after_apiserver_upgrade()?;
        let groups = self.groups_with_versions().map(|(group, at)| {
            self.model.legal_version_after_apiserver_upgrade(
                group,
                at,
                (&self.daemon_sets, &daemon_sets),
                self.number,
            )
        });
        Some(Self {
            number: self.number + 1,
            groups: groups.collect::<Option<_>>()?,
            daemon_sets,
            moves: Vec::new(),
            node_rolls: 0,
            waits: Vec::new(),
            ..*self
        })
    }
}

impl UpgradeExtent {
    /// The highest of `ascending_upgrades` that `is_legal` accepts. With `Full`, only the last one is considered.
    fn highest_legal_upgrade<T: Copy>(
        self,
        ascending_upgrades: impl Iterator<Item = T>,
        is_legal: impl Fn(T) -> bool,
    ) -> Option<T> {
        match self {
            Self::Full => ascending_upgrades.last().filter(|&to| is_legal(to)),
            Self::Partial => ascending_upgrades.filter(|&to| is_legal(to)).last(),
        }
    }
}
