//! What a node group and a DaemonSet may do in a slot and at a hop, and what that costs. Bounds and search both use it.

use super::budget::Budget;
use crate::inventory::version::Minor;
use crate::plan::options::Settings;
use crate::plan::problem::build::Problem;
use crate::plan::problem::group_version::GroupVersion;
use crate::plan::problem::groups::{DaemonSet, NodeClass, NodeGroup, PlannedVersion};
use crate::plan::problem::hops::{Hop, Hops};
use crate::plan::problem::violations::{SkewRules, Violations};
use crate::plan::steps::StepKind;

/// A cluster, the slots of the plan, and its options.
pub(crate) struct Model<'a> {
    pub(crate) problem: &'a Problem,
    pub(crate) hops: &'a Hops,
    pub(crate) skew: &'a SkewRules<'a>,
    pub(crate) budget: &'a Budget,
    pub(crate) settings: Settings,
    pub(crate) target: Minor,
    /// The lowest minor that a roll or an update may reach.
    pub(crate) base: Minor,
    /// The newest minor that anything runs today.
    pub(crate) newest: Minor,
    /// The last slot; the hop after it is not made.
    pub(crate) last: usize,
    /// Whether the last slot is at the target.
    pub(crate) ends_at_target: bool,
    pub(crate) scale: Scale,
}

/// A cost as one number; of two schedules, the one with the lower number is better. Its fields, from the highest: rules
/// that stay broken, counted at each hop that raises the newest apiserver and at the end; nodes that do not reach their
/// required end; rolls before a hop requires them (`--keep-rollback`, and where
/// an upgrade that is under way is finished first); rolls; hops after a roll; minors that a roll
/// stays below the oldest apiserver. Each field has room for all nodes of the cluster, so that sums compare correctly.
///
/// On the way from 1.33 to 1.35, rolling 4 nodes to 1.32 before the first hop costs 4 rolls, 8 hops and 4 minors.
pub(crate) type Cost = u128;

/// The cost of something impossible.
pub(crate) const NEVER: Cost = Cost::MAX;

/// The first bit of each field of a [`Cost`].
#[derive(Clone, Copy)]
pub(crate) struct Scale {
    /// The first bit of the count of hops after a roll. The lower bits count how many minors the rolled nodes stay
    /// behind.
    early: u32,
    rolls: u32,
    /// The first bit of the count of rolls that are made before a hop requires them.
    needless: u32,
    /// The first bit of the count of nodes and DaemonSets that do not reach their required end.
    unfinished: u32,
    broken: u32,
}

/// The highest average number of rolls for a node.
const MOST_ROLLS: u64 = 64;

impl Scale {
    /// The scale for this many nodes and slots, with rolls over this many minors.
    pub(crate) fn new(problem: &Problem, slots: usize, minors: usize, counts_needless: bool) -> Self {
        let groups = problem
            .subproblems
            .iter()
            .flat_map(|subproblem| &subproblem.groups);
        let nodes: u64 = groups.map(NodeGroup::node_count).sum();
        let daemon_sets: usize = problem
            .subproblems
            .iter()
            .map(|subproblem| subproblem.daemon_sets.len())
            .sum();
        let daemon_sets = u64::try_from(daemon_sets).unwrap_or(u64::MAX);
        let slots = u64::try_from(slots).unwrap_or(u64::MAX);
        let minors = u64::try_from(minors).unwrap_or(u64::MAX);
        let bits = |most: u64| most.bit_width();
        let with = |most_rolls: u64| {
            let rolls = nodes.saturating_add(1).saturating_mul(most_rolls);
            let early = bits(rolls.saturating_mul(minors));
            let rolls_at = early + bits(rolls.saturating_mul(slots));
            let needless = rolls_at + bits(rolls);
            let unfinished = needless + if counts_needless { bits(rolls) } else { 0 };
            let broken = unfinished + bits(nodes.saturating_add(daemon_sets));
            Self {
                early,
                rolls: rolls_at,
                needless,
                unfinished,
                broken,
            }
        };
        let fits =
            |scale: &Self| scale.broken + bits(nodes.saturating_mul(5).saturating_mul(slots)) < Cost::BITS;
        (1..=MOST_ROLLS).rev().map(with).find(fits).unwrap_or(with(1))
    }

    /// The part of a cost that is compared before the number of windows.
    pub(crate) const fn part_before_windows(self, cost: Cost) -> Cost {
        cost >> self.rolls
    }

    /// The part of a cost that is compared after the number of updates.
    pub(crate) const fn part_after_updates(self, cost: Cost) -> Cost {
        cost & ((1 << self.rolls) - 1)
    }

    /// The number of node rolls in a value that [`Self::part_before_windows`] has returned.
    pub(crate) fn node_rolls(self, before_windows: Cost) -> usize {
        let mask = (1 << (self.needless - self.rolls)) - 1;
        usize::try_from(before_windows & mask).unwrap_or(usize::MAX)
    }

    const fn cost_of_broken_rules(self, rule_count: u64) -> Cost {
        (rule_count as Cost) << self.broken
    }

    const fn cost_of_unfinished(self, unfinished_count: u64) -> Cost {
        (unfinished_count as Cost) << self.unfinished
    }
}

impl Model<'_> {
    /// The hop after `slot`, if it is made.
    pub(crate) fn hop(&self, slot: usize) -> Option<&Hop> {
        let hop = self.hops.slots.get(slot)?.hop.as_ref();
        hop.filter(|_| slot < self.last)
    }

    pub(crate) fn hop_before(&self, slot: usize) -> Option<&Hop> {
        self.hop(slot.checked_sub(1)?)
    }

    pub(crate) fn oldest_apiserver(&self, slot: usize) -> Minor {
        self.hops.slots[slot].at.lo
    }

    /// The kubelet of a class at `version`. A kubelet that is newer keeps its minor.
    pub(crate) fn kubelet_minor(class: &NodeClass, version: GroupVersion) -> Option<Minor> {
        let kubelet = class.profile.kubelet?;
        Some(
            version
                .minor_of_class(class)
                .map_or(kubelet, |version| kubelet.max(version)),
        )
    }

    /// The minor that the static kube-proxies of a class have been given. A roll to 1.32 passes over a node at 1.33.
    fn static_proxy_minor_after_moves(class: &NodeClass, version: GroupVersion) -> PlannedVersion {
        version
            .minor_of_class(class)
            .filter(|&version| class.profile.kubelet.is_some_and(|kubelet| kubelet <= version))
    }

    /// The minors of a class's kube-proxies, static ones first.
    pub(crate) fn proxy_minors<'m>(
        class: &'m NodeClass,
        version: GroupVersion,
        daemon_sets: &'m [PlannedVersion],
    ) -> impl Iterator<Item = Minor> + 'm {
        let moved = Self::static_proxy_minor_after_moves(class, version);
        let statics = class
            .profile
            .statics
            .iter()
            .map(move |&minor| moved.unwrap_or(minor));
        let pods = class.profile.pods.iter();
        statics.chain(pods.map(move |&(daemon_set, minor)| daemon_sets[daemon_set].unwrap_or(minor)))
    }

    /// The rules that a class breaks at a moment.
    pub(crate) fn violations(
        &self,
        class: &NodeClass,
        version: GroupVersion,
        daemon_sets: &[PlannedVersion],
        moment: usize,
    ) -> Violations {
        let kubelet = Self::kubelet_minor(class, version);
        self.skew
            .broken_rules_of_node(kubelet, Self::proxy_minors(class, version, daemon_sets), moment)
    }

    /// Whether a change in a slot breaks no new rule.
    pub(crate) fn is_change_legal(
        &self,
        group: &NodeGroup,
        slot: usize,
        from: (GroupVersion, &[PlannedVersion]),
        to: (GroupVersion, &[PlannedVersion]),
    ) -> bool {
        group.classes.iter().all(|class| {
            let before = self.violations(class, from.0, from.1, slot);
            !self.violations(class, to.0, to.1, slot).has_rule_not_in(before)
        })
    }

    /// The minors to which a group may be rolled from `version`, lowest first, each with the number of nodes that move.
    pub(crate) fn roll_targets_with_node_counts(
        &self,
        group: &NodeGroup,
        version: GroupVersion,
        slot: usize,
    ) -> impl Iterator<Item = (Minor, u64)> {
        let kubelets = group
            .classes
            .iter()
            .filter_map(|class| Self::kubelet_minor(class, version));
        let lowest = kubelets.min().filter(|_| group.is_planned);
        let lo = self.oldest_apiserver(slot);
        let minors = lowest.into_iter().flat_map(move |lowest| {
            // A node group on 1.33 and 1.35 cannot be set to 1.34, so even `--node-step one` takes it to 1.35.
            let floor = group.lowest_minor_for_roll().unwrap_or(lowest).max(lowest);
            let highest = if self.settings.node_step_one {
                lo.min(self.problem.platform.release_after(lowest).max(floor))
            } else {
                lo
            };
            floor.max(self.base).number()..=highest.number()
        });
        self.offered_minors(minors, slot).filter_map(move |to| {
            let moved = group
                .classes
                .iter()
                .filter(|class| Self::is_moved_by_roll(class, version, to));
            let moved = moved.map(|class| class.size).sum();
            (moved > 0).then_some((to, moved))
        })
    }

    /// Whether a class moves if its group is rolled from `version` to `to`.
    pub(crate) fn is_moved_by_roll(class: &NodeClass, version: GroupVersion, to: Minor) -> bool {
        let moved = Self::static_proxy_minor_after_moves(class, version);
        let mut statics = class.profile.statics.iter().map(|&minor| moved.unwrap_or(minor));
        Self::kubelet_minor(class, version)
            .is_some_and(|kubelet| kubelet < to || kubelet == to && statics.any(|minor| minor != to))
    }

    /// The cost of a roll with this many nodes.
    pub(crate) fn roll_cost(
        &self,
        group: &NodeGroup,
        slot: usize,
        from: (GroupVersion, &[PlannedVersion]),
        to: Minor,
        moved_nodes: u64,
    ) -> Cost {
        let moved_nodes = Cost::from(moved_nodes);
        let early = Cost::from(u64::try_from(self.last - slot).unwrap_or(u64::MAX));
        let low = Cost::from(to.distance(self.oldest_apiserver(slot)));
        let mut cost = moved_nodes * (low + (early << self.scale.early) + (1 << self.scale.rolls));
        let is_needed = |class: &NodeClass| self.is_roll_needed_now(class, slot, from);
        let mut movers = group
            .classes
            .iter()
            .filter(|class| Self::is_moved_by_roll(class, from.0, to));
        if self.finishes_running_upgrade_first(slot)
            || self.settings.keep_rollback && !group.is_partial && !movers.any(is_needed)
        {
            cost += moved_nodes << self.scale.needless;
        }
        cost
    }

    /// Whether the hop after `slot` finishes an upgrade that is under way, and goes before all that it does not need.
    pub(crate) fn finishes_running_upgrade_first(&self, slot: usize) -> bool {
        self.settings.finishes_running_upgrade_first()
            && self.hop(slot).is_some_and(|hop| !hop.raises_newest())
    }

    /// Whether the roll of a class cannot wait for a later slot: it is out of policy, it must end at the target, or
    /// the next hop would leave it or one of its DaemonSets too far behind.
    fn is_roll_needed_now(
        &self,
        class: &NodeClass,
        slot: usize,
        (version, daemon_sets): (GroupVersion, &[PlannedVersion]),
    ) -> bool {
        let Some(hop) = self.hop(slot) else {
            return true;
        };
        if !self.violations(class, version, daemon_sets, slot).is_empty() {
            return true;
        }
        if !hop.raises_newest() {
            return false;
        }
        let half = self.hops.moment_index_of_mid_hop(slot);
        let kubelet = Self::kubelet_minor(class, version);
        let statics = Self::proxy_minors(class, version, daemon_sets).take(class.profile.statics.len());
        self.skew
            .broken_rules_of_node(kubelet, statics, half)
            .has_behind()
            || class.profile.pods.iter().any(|&(daemon_set, minor)| {
                let own = daemon_sets[daemon_set].unwrap_or(minor);
                let lo = self.oldest_apiserver(slot);
                let mut above = (own.number() + 1..=lo.number()).map(Minor::new);
                let is_near = |to: Minor| {
                    kubelet.is_none_or(|kubelet| !self.skew.is_proxy_too_far_from_kubelet(to, kubelet))
                };
                self.skew.is_proxy_behind(half, own)
                    && !above.any(|to| !self.skew.is_proxy_behind(half, to) && is_near(to))
            })
    }

    /// The minors to which a DaemonSet may be updated from `version`, lowest first.
    pub(crate) fn possible_update_minors(
        &self,
        daemon_set: &DaemonSet,
        version: PlannedVersion,
        slot: usize,
    ) -> impl Iterator<Item = Minor> + use<> {
        let span = daemon_set.minor_range_at(version);
        let lo = self.oldest_apiserver(slot);
        let base = self.base;
        let minors = span
            .into_iter()
            .flat_map(move |(low, high)| high.max(low.next()).max(base).number()..=lo.number());
        self.offered_minors(minors, slot)
    }

    /// The minors among `minors` for which the platform has a release. The minor of the control plane in `slot` always
    /// counts.
    fn offered_minors<I: Iterator<Item = u16>>(
        &self,
        minors: I,
        slot: usize,
    ) -> impl Iterator<Item = Minor> + use<I> {
        let (platform, lo) = (self.problem.platform, self.oldest_apiserver(slot));
        minors
            .map(Minor::new)
            .filter(move |it| platform.has_release(*it) || *it == lo)
    }

    /// The version of a DaemonSet after the hop.
    pub(crate) fn daemon_set_version_after_hop(
        daemon_set: &DaemonSet,
        version: PlannedVersion,
        hop: &Hop,
    ) -> PlannedVersion {
        if daemon_set.follows && hop.kind == StepKind::Hop {
            Some(hop.to)
        } else {
            version
        }
    }

    /// The version of a group after the hop, while the DaemonSets move from `before` to `after`; `None` if the hop
    /// would break a rule for it.
    pub(crate) fn version_after_hop(
        &self,
        group: &NodeGroup,
        version: GroupVersion,
        (before, after): (&[PlannedVersion], &[PlannedVersion]),
        slot: usize,
    ) -> Option<GroupVersion> {
        let hop = self.hop(slot)?;
        let moved = version.after_hop(group, hop);
        let is_legal = group.classes.iter().all(|class| {
            if hop.raises_newest() {
                // A node that moves with its own apiserver is judged by that one.
                let is_bound = version.moves_with_own_apiserver(class, hop.from);
                let kubelet = Self::kubelet_minor(class, version).filter(|_| !is_bound);
                let exempt = if is_bound { class.profile.statics.len() } else { 0 };
                let proxies = Self::proxy_minors(class, version, before).skip(exempt);
                let half =
                    self.skew
                        .broken_rules_of_node(kubelet, proxies, self.hops.moment_index_of_mid_hop(slot));
                if half.has_behind()
                    || self.is_pair_pushed_further_apart(class, (version, before), (moved, after))
                {
                    return false;
                }
            }
            // Bound nodes move before the platform's DaemonSet, and the nodes that it replaces after it.
            let between = if version.moves_with_own_apiserver(class, hop.from) {
                (moved, before)
            } else {
                (version, after)
            };
            if self
                .which_proxies_are_apart(class, (version, before))
                .zip(self.which_proxies_are_apart(class, between))
                .any(|(was, is)| is && !was)
            {
                return false;
            }
            let today = self.violations(class, version, before, slot);
            !self
                .violations(class, moved, after, slot + 1)
                .has_rule_not_in(today)
        });
        is_legal.then_some(moved)
    }

    /// For each kube-proxy of a class, whether it is too far from the kubelet.
    fn which_proxies_are_apart<'m>(
        &'m self,
        class: &'m NodeClass,
        (version, daemon_sets): (GroupVersion, &'m [PlannedVersion]),
    ) -> impl Iterator<Item = bool> + 'm {
        let kubelet = Self::kubelet_minor(class, version);
        let proxies = Self::proxy_minors(class, version, daemon_sets);
        proxies.map(move |proxy| {
            kubelet.is_some_and(|kubelet| self.skew.is_proxy_too_far_from_kubelet(proxy, kubelet))
        })
    }

    /// Whether the distance of a pair that is too far apart increases.
    fn is_pair_pushed_further_apart(
        &self,
        class: &NodeClass,
        from: (GroupVersion, &[PlannedVersion]),
        to: (GroupVersion, &[PlannedVersion]),
    ) -> bool {
        let (Some(kubelet), Some(moved)) = (
            Self::kubelet_minor(class, from.0),
            Self::kubelet_minor(class, to.0),
        ) else {
            return false;
        };
        let proxies = Self::proxy_minors(class, from.0, from.1).zip(Self::proxy_minors(class, to.0, to.1));
        let mut apart = proxies.filter(|&(proxy, _)| self.skew.is_proxy_too_far_from_kubelet(proxy, kubelet));
        apart.any(|(proxy, after)| after.distance(moved) > proxy.distance(kubelet))
    }

    /// The cost of what is unfinished at the end of a slot: rules that are still broken before a hop that raises the
    /// newest apiserver or at the end, and at the end also everything that has not reached its required minor.
    pub(crate) fn unfinished_cost(
        &self,
        group: &NodeGroup,
        version: GroupVersion,
        daemon_sets: &[PlannedVersion],
        slot: usize,
    ) -> Cost {
        let hop = self.hop(slot);
        if hop.is_some_and(|hop| !hop.raises_newest()) {
            return 0;
        }
        let broken = group.classes.iter().map(|class| {
            let broken = self.violations(class, version, daemon_sets, slot);
            broken.count() * class.size
        });
        let mut cost = self.scale.cost_of_broken_rules(broken.sum());
        if hop.is_none() && self.ends_at_target && group.is_planned {
            let late = group.classes.iter().filter(|class| {
                let ends = self.settings.finish_nodes || class.profile.in_rollout;
                ends && Self::is_moved_by_roll(class, version, self.target)
            });
            cost += self.scale.cost_of_unfinished(late.map(|class| class.size).sum());
        }
        cost
    }

    /// Whether a DaemonSet should end at the target and does not.
    pub(crate) fn is_unfinished(&self, daemon_set: &DaemonSet, version: PlannedVersion, slot: usize) -> bool {
        let is_below = |(low, _): (Minor, Minor)| low < self.target;
        let ends = self.hop(slot).is_none() && self.ends_at_target && self.settings.finish_nodes;
        ends && daemon_set.minor_range_at(version).is_some_and(is_below)
    }

    /// The cost of an unfinished DaemonSet.
    pub(crate) const fn unfinished_daemon_set_cost(&self) -> Cost {
        self.scale.cost_of_unfinished(1)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Move {
    /// A group is rolled.
    Roll {
        /// The index of the group in the subproblem.
        group: usize,
        to: Minor,
    },
    /// A DaemonSet is updated.
    Update {
        /// The index of the DaemonSet in the subproblem.
        daemon_set: usize,
        to: Minor,
    },
}

/// The parts of a cost that decide about windows: what is compared before them, then the updates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Counts {
    /// The part of a [`Cost`] that is compared before the number of windows.
    pub(crate) before_windows: Cost,
    pub(crate) updates: u32,
}

/// A complete schedule.
#[derive(Clone)]
pub(crate) struct Schedule {
    pub(crate) counts: Counts,
    /// The part of the cost that is compared after the number of updates; 0 unless the search compared tie-breaks.
    pub(crate) after_updates: Cost,
    pub(crate) moves: Moves,
}

/// The moves of a subproblem in each slot, in their order.
pub(crate) type Moves = Vec<Vec<Move>>;
