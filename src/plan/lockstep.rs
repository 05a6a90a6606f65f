//! The schedule of `--lockstep`: in every slot, everything goes as high as the policy allows. It needs no search.
//!
//! From 1.31 to 1.33, with one node at 1.30: that node goes to 1.31, then come the hop to 1.32, all nodes and
//! kube-proxies to 1.32, the hop to 1.33, and all of them to 1.33.

use super::problem::group_version::GroupVersion;
use super::problem::groups::{DaemonSet, NodeGroup, PlannedVersion, Subproblem};
use super::search::model::{Model, Move, Moves};
use super::search::solver::DeadEnd;
use super::search::task::{Solution, Task};
use super::steps::StepKind;

/// The moves to the target, or to the first hop that would break a rule although everything has moved.
pub(super) fn solve(task: &Task<'_>) -> Solution {
    let model = task.model(task.hops.slots.len() - 1);
    let subproblems = task.problem.subproblems.iter();
    let moves_of = |subproblem| {
        schedule_subproblem(&model, subproblem)
            .into_iter()
            .map(|slot| slot.moves)
            .collect()
    };
    let mut moves: Vec<Moves> = subproblems.map(moves_of).collect();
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
        dead_end: stuck.map(|subproblem| DeadEnd {
            subproblem,
            is_certain: true,
        }),
    }
}

/// The numbers of windows and of node rolls that lockstep needs to the target; `None` if the target is not reached.
pub(super) fn count_windows_and_node_rolls(task: &Task<'_>) -> Option<(usize, usize)> {
    let model = task.model(task.hops.slots.len() - 1);
    let mut rolls = vec![0; model.last + 1];
    for subproblem in &task.problem.subproblems {
        let slots = schedule_subproblem(&model, subproblem);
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

/// The slots that the subproblem reaches, each with its moves.
fn schedule_subproblem<'a>(model: &'a Model<'a>, subproblem: &'a Subproblem) -> Vec<Slot<'a>> {
    let mut slots = Vec::new();
    let mut next = Some(Slot {
        model,
        subproblem,
        number: 0,
        groups: subproblem.groups.iter().map(NodeGroup::version_today).collect(),
        daemon_sets: subproblem
            .daemon_sets
            .iter()
            .map(DaemonSet::version_today)
            .collect(),
        moves: Vec::new(),
        node_rolls: 0,
    });
    while let Some(start) = next {
        let slot = start.with_all_moves();
        next = slot.next_slot();
        slots.push(slot);
    }
    slots
}

/// A subproblem in one slot, with the moves made so far.
#[derive(Clone)]
struct Slot<'a> {
    model: &'a Model<'a>,
    subproblem: &'a Subproblem,
    number: usize,
    groups: Vec<GroupVersion>,
    daemon_sets: Vec<PlannedVersion>,
    moves: Vec<Move>,
    node_rolls: u64,
}

/// How far a move must go.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reach {
    /// The move goes as far as the apiservers and `--node-step` allow.
    Full,
    /// The move goes only as far as the limit between kubelet and kube-proxy allows. Under a limit of 3, kubelet 1.27
    /// beside kube-proxy 1.27 stops at 1.30.
    Partial,
}

impl Slot<'_> {
    /// Makes all moves of this slot. A DaemonSet that the next hop updates is left to that hop, unless this would delay
    /// something else.
    fn with_all_moves(self) -> Self {
        if self.model.finishes_running_upgrade_first(self.number) {
            let mut least = self.clone();
            while least.try_rolling_each_node_group(Reach::Full, Self::group_blocks_hop)
                || least.try_rolling_each_node_group(Reach::Partial, Self::group_blocks_hop)
            {}
            if least.next_slot().is_some() {
                return least;
            }
        }
        let everything = self.clone().moved_as_high_as_possible(|_| true);
        let hop = self.model.hop(self.number);
        if hop.is_none_or(|hop| hop.kind != StepKind::Hop) {
            return everything;
        }
        let without = self.moved_as_high_as_possible(|daemon_set| !daemon_set.follows);
        let is_as_good = without.groups == everything.groups
            && without.count_broken_rules() <= everything.count_broken_rules();
        if is_as_good && without.next_slot().is_some() {
            without
        } else {
            everything
        }
    }

    /// Rolls nodes and updates DaemonSets until no legal move is left. Nodes come before DaemonSets, but a partial roll
    /// is the last resort: it drains twice.
    fn moved_as_high_as_possible(mut self, may_update: fn(&DaemonSet) -> bool) -> Self {
        while self.try_rolling_each_node_group(Reach::Full, |_, _| true)
            || self.try_updating_each_daemon_set(Reach::Full, may_update)
            || self.try_updating_each_daemon_set(Reach::Partial, may_update)
            || self.try_rolling_each_node_group(Reach::Partial, |_, _| true)
        {}
        self
    }

    /// Rolls each group once where that is legal; returns whether any has moved.
    fn try_rolling_each_node_group(&mut self, reach: Reach, may_roll: fn(&Self, usize) -> bool) -> bool {
        let before = self.moves.len();
        for (index, group) in self.subproblem.groups.iter().enumerate() {
            if !may_roll(self, index) {
                continue;
            }
            let version = self.groups[index];
            let rolls = self
                .model
                .roll_targets_with_node_counts(group, version, self.number);
            let roll = reach.highest_legal_move(rolls, |(to, _)| {
                let (from, to) = (version, version.rolled_to(to));
                let daemon_sets = &self.daemon_sets[..];
                self.model
                    .is_change_legal(group, self.number, (from, daemon_sets), (to, daemon_sets))
            });
            if let Some((to, nodes)) = roll {
                self.node_rolls += nodes;
                self.groups[index] = version.rolled_to(to);
                self.moves.push(Move::Roll { group: index, to });
            }
        }
        self.moves.len() > before
    }

    /// Updates each DaemonSet once where that is legal; returns whether any has moved.
    fn try_updating_each_daemon_set(&mut self, reach: Reach, may_update: fn(&DaemonSet) -> bool) -> bool {
        let before = self.moves.len();
        let daemon_sets = self.subproblem.daemon_sets.iter().enumerate();
        for (index, daemon_set) in daemon_sets.filter(|(_, daemon_set)| may_update(daemon_set)) {
            let minors = self
                .model
                .possible_update_minors(daemon_set, self.daemon_sets[index], self.number);
            let to = reach.highest_legal_move(minors, |to| {
                let mut after = self.daemon_sets.clone();
                after[index] = Some(to);
                let mut hosts = self
                    .groups_with_versions()
                    .filter(|(group, _)| group.daemon_sets.contains(&index));
                hosts.all(|(group, at)| {
                    self.model
                        .is_change_legal(group, self.number, (at, &self.daemon_sets), (at, &after))
                })
            });
            if let Some(to) = to {
                self.daemon_sets[index] = Some(to);
                self.moves.push(Move::Update {
                    daemon_set: index,
                    to,
                });
            }
        }
        self.moves.len() > before
    }

    fn groups_with_versions(&self) -> impl Iterator<Item = (&NodeGroup, GroupVersion)> {
        self.subproblem.groups.iter().zip(self.groups.iter().copied())
    }

    /// The number of rules that the node classes break in the current state.
    fn count_broken_rules(&self) -> u64 {
        let classes = self
            .groups_with_versions()
            .flat_map(|(group, at)| group.classes.iter().map(move |class| (class, at)));
        classes
            .map(|(class, at)| {
                self.model
                    .violations(class, at, &self.daemon_sets, self.number)
                    .count()
            })
            .sum()
    }

    /// The versions of the DaemonSets after the next hop; `None` in the last slot.
    fn daemon_set_versions_after_hop(&self) -> Option<Vec<PlannedVersion>> {
        let hop = self.model.hop(self.number)?;
        let daemon_sets = self.subproblem.daemon_sets.iter().zip(&self.daemon_sets);
        let after = daemon_sets
            .map(|(daemon_set, version)| Model::daemon_set_version_after_hop(daemon_set, *version, hop));
        Some(after.collect())
    }

    /// Whether the hop would break a rule for the group with this index.
    fn group_blocks_hop(&self, group: usize) -> bool {
        let (own, at) = (&self.subproblem.groups[group], self.groups[group]);
        self.daemon_set_versions_after_hop().is_some_and(|after| {
            let moved = self
                .model
                .version_after_hop(own, at, (&self.daemon_sets, &after), self.number);
            moved.is_none()
        })
    }

    /// The next slot; `None` at the target, and if the hop would break a rule.
    fn next_slot(&self) -> Option<Self> {
        let daemon_sets = self.daemon_set_versions_after_hop()?;
        let groups = self.groups_with_versions().map(|(group, at)| {
            self.model
                .version_after_hop(group, at, (&self.daemon_sets, &daemon_sets), self.number)
        });
        Some(Self {
            number: self.number + 1,
            groups: groups.collect::<Option<_>>()?,
            daemon_sets,
            moves: Vec::new(),
            node_rolls: 0,
            ..*self
        })
    }
}

impl Reach {
    /// The highest legal move among the ascending `moves`. With `Full`, only the last move is considered.
    fn highest_legal_move<T: Copy>(
        self,
        moves: impl Iterator<Item = T>,
        is_legal: impl Fn(T) -> bool,
    ) -> Option<T> {
        match self {
            Self::Full => moves.last().filter(|&to| is_legal(to)),
            Self::Partial => moves.filter(|&to| is_legal(to)).last(),
        }
    }
}
