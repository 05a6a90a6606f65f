//! What a node group and a DaemonSet may do in a slot and at a hop, and what that costs. Bounds and search both use it.

use super::budget::SearchBudget;
use crate::inventory::version::Minor;
use crate::plan::options::PlanSettings;
use crate::plan::problem::build::PlanningProblem;
use crate::plan::problem::group_version::NodeGroupVersion;
use crate::plan::problem::groups::{DaemonSet, IdenticalNodeClass, NodeGroup, PlannedVersion};
use crate::plan::problem::hops::{ControlPlaneHop, UpgradeTimeline};
use crate::plan::problem::violations::{SkewRuleCache, Violations};
use crate::plan::steps::StepKind;

/// The rules of the search: which node upgrades and kube-proxy updates are allowed between the control plane upgrades of
/// a cluster, and what they cost.
pub(crate) struct UpgradeModel<'a> {
    pub(crate) problem: &'a PlanningProblem,
    pub(crate) hops: &'a UpgradeTimeline,
    pub(crate) skew: &'a SkewRuleCache<'a>,
    pub(crate) budget: &'a SearchBudget,
    pub(crate) settings: PlanSettings,
    pub(crate) target: Minor,
    /// The lowest minor that a node may be upgraded to, or a kube-proxy updated to.
    pub(crate) base: Minor,
    /// The newest minor that anything runs today.
    pub(crate) newest: Minor,
    /// The index of the last planned period between control plane upgrades, which is also the number of those upgrades.
    /// No control plane upgrade is made after it.
    pub(crate) last: usize,
    /// Whether the planned control plane upgrades go all the way to the target.
    pub(crate) ends_at_target: bool,
    pub(crate) scale: CostBitLayout,
}

/// The cost of a schedule as one number; lower is better. Its bit fields, from the highest:
///
/// 1. skew rules that stay broken, counted each time the newest kube-apiserver is raised, and at the end;
/// 2. nodes that should reach the target and do not;
/// 3. node upgrades made before a control plane upgrade requires them (only with `--keep-rollback`, and where an upgrade
///    that is under way is finished first);
/// 4. node upgrades;
/// 5. control plane upgrades after each node upgrade;
/// 6. minors that each node upgrade stays below the oldest kube-apiserver.
///
/// Each field has room for all nodes of the cluster, so that sums compare correctly.
///
/// On the way from 1.33 to 1.35, upgrading 4 nodes to 1.32 before the control plane costs 4 node upgrades, 8 later
/// control plane upgrades and 4 minors.
pub(crate) type Cost = u128;

/// The cost of something impossible.
pub(crate) const NEVER: Cost = Cost::MAX;

/// The position at which each bit field of a [`Cost`] begins.
#[derive(Clone, Copy)]
pub(crate) struct CostBitLayout {
    /// The first bit of the tie-break that penalizes early node upgrades: for each node upgrade, it counts the control
    /// plane upgrades that come later. The bits below it count how many minors the upgraded nodes stay behind.
    early: u32,
    rolls: u32,
    /// The first bit of the field that counts node upgrades which are made before a control plane upgrade requires them.
    needless: u32,
    /// The first bit of the field that counts nodes and DaemonSets which should reach the target and do not.
    unfinished: u32,
    broken: u32,
}

/// The most upgrades for each node, on average, that the bit fields of a [`Cost`] have room for.
const MOST_ROLLS: u64 = 64;

impl CostBitLayout {
    /// A layout whose bit fields have room for all nodes of `problem`, over `slot_count` periods between control plane
    /// upgrades and `minor_count` minors.
    pub(crate) fn new(
        problem: &PlanningProblem,
        slot_count: usize,
        minor_count: usize,
        penalizes_early_upgrades: bool,
    ) -> Self {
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
        let slots = u64::try_from(slot_count).unwrap_or(u64::MAX);
        let minors = u64::try_from(minor_count).unwrap_or(u64::MAX);
        let bits = |most: u64| most.bit_width();
        let with = |most_rolls: u64| {
            let rolls = nodes.saturating_add(1).saturating_mul(most_rolls);
            let early = bits(rolls.saturating_mul(minors));
            let rolls_at = early + bits(rolls.saturating_mul(slots));
            let needless = rolls_at + bits(rolls);
            let unfinished = needless + if penalizes_early_upgrades { bits(rolls) } else { 0 };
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

    /// The high bits of `cost`: violations, unfinished work and node upgrades. They matter more than the number of
    /// maintenance windows.
    pub(crate) const fn violation_and_node_upgrade_cost(self, cost: Cost) -> Cost {
        cost >> self.rolls
    }

    /// The low bits of `cost`, which prefer late node upgrades and high minors. They only decide between schedules with
    /// equally many kube-proxy updates.
    pub(crate) const fn tie_break_cost(self, cost: Cost) -> Cost {
        cost & ((1 << self.rolls) - 1)
    }

    /// The number of node upgrades in a value that [`Self::violation_and_node_upgrade_cost`] has returned.
    pub(crate) fn node_upgrade_count(self, violation_and_upgrade_cost: Cost) -> usize {
        let mask = (1 << (self.needless - self.rolls)) - 1;
        usize::try_from(violation_and_upgrade_cost & mask).unwrap_or(usize::MAX)
    }

    const fn cost_of_broken_rules(self, rule_count: u64) -> Cost {
        (rule_count as Cost) << self.broken
    }

    const fn cost_of_missing_target(self, object_count: u64) -> Cost {
        (object_count as Cost) << self.unfinished
    }
}

impl UpgradeModel<'_> {
    /// The control plane upgrade that ends the period `slot`; `None` if the plan ends there.
    pub(crate) fn control_plane_upgrade_after(&self, slot: usize) -> Option<&ControlPlaneHop> {
        let hop = self.hops.slots.get(slot)?.hop.as_ref();
        hop.filter(|_| slot < self.last)
    }

    pub(crate) fn control_plane_upgrade_before(&self, slot: usize) -> Option<&ControlPlaneHop> {
        self.control_plane_upgrade_after(slot.checked_sub(1)?)
    }

    pub(crate) fn oldest_apiserver(&self, slot: usize) -> Minor {
        self.hops.slots[slot].at.lo
    }

    /// The kubelet minor of the nodes in `class` once their group is at `version`. A kubelet that is already newer keeps
    /// its minor.
    pub(crate) fn kubelet_minor(class: &IdenticalNodeClass, version: NodeGroupVersion) -> Option<Minor> {
        let kubelet = class.profile.kubelet?;
        Some(
            version
                .minor_reached_by_node_class(class)
                .map_or(kubelet, |version| kubelet.max(version)),
        )
    }

    /// The minor that node upgrades have given the static kube-proxies of these nodes; `None` if they still run today's
    /// versions. That includes a node whose kubelet is newer than `group_version`: an upgrade to 1.32 skips a node at
    /// 1.33.
    fn static_proxy_minor_if_upgraded(
        class: &IdenticalNodeClass,
        group_version: NodeGroupVersion,
    ) -> PlannedVersion {
        group_version
            .minor_reached_by_node_class(class)
            .filter(|&version| class.profile.kubelet.is_some_and(|kubelet| kubelet <= version))
    }

    /// The minors of the kube-proxies on the nodes of `class`, static ones first, when their group and the DaemonSets
    /// have these versions.
    pub(crate) fn proxy_minors<'m>(
        class: &'m IdenticalNodeClass,
        group_version: NodeGroupVersion,
        daemon_set_versions: &'m [PlannedVersion],
    ) -> impl Iterator<Item = Minor> + 'm {
        let moved = Self::static_proxy_minor_if_upgraded(class, group_version);
        let statics = class
            .profile
            .statics
            .iter()
            .map(move |&minor| moved.unwrap_or(minor));
        let pods = class.profile.pods.iter();
        statics.chain(pods.map(move |&(daemon_set, minor)| daemon_set_versions[daemon_set].unwrap_or(minor)))
    }

    /// The skew rules that the nodes of `class` break at these versions, against the kube-apiserver state with the index
    /// `apiserver_state_index`.
    pub(crate) fn violations(
        &self,
        class: &IdenticalNodeClass,
        group_version: NodeGroupVersion,
        daemon_set_versions: &[PlannedVersion],
        apiserver_state_index: usize,
    ) -> Violations {
        let kubelet = Self::kubelet_minor(class, group_version);
        self.skew.broken_rules_of_node(
            kubelet,
            Self::proxy_minors(class, group_version, daemon_set_versions),
            apiserver_state_index,
        )
    }

    /// Whether the nodes of `group` break no new skew rule when their version and those of the kube-proxy DaemonSets
    /// change from the old to the new ones, in the period `slot` between control plane upgrades.
    pub(crate) fn change_breaks_no_new_rule(
        &self,
        group: &NodeGroup,
        slot: usize,
        old_group_and_proxy_versions: (NodeGroupVersion, &[PlannedVersion]),
        new_group_and_proxy_versions: (NodeGroupVersion, &[PlannedVersion]),
    ) -> bool {
        group.classes.iter().all(|class| {
            let before = self.violations(
                class,
                old_group_and_proxy_versions.0,
                old_group_and_proxy_versions.1,
                slot,
            );
            !self
                .violations(
                    class,
                    new_group_and_proxy_versions.0,
                    new_group_and_proxy_versions.1,
                    slot,
                )
                .has_rule_not_in(before)
        })
    }

    /// The minors to which a node group may be upgraded from `version` in the period `slot`, lowest first, each with the
    /// number of nodes that would change.
    pub(crate) fn upgrade_targets_with_node_counts(
        &self,
        group: &NodeGroup,
        version: NodeGroupVersion,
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
            let floor = group.lowest_allowed_upgrade_minor().unwrap_or(lowest).max(lowest);
            let highest = if self.settings.node_step_one {
                lo.min(self.problem.platform.next_offered_minor(lowest).max(floor))
            } else {
                lo
            };
            floor.max(self.base).number()..=highest.number()
        });
        self.minors_offered_by_platform(minors, slot)
            .filter_map(move |to| {
                let moved = group
                    .classes
                    .iter()
                    .filter(|class| Self::is_class_changed_by_upgrade(class, version, to));
                let moved = moved.map(|class| class.size).sum();
                (moved > 0).then_some((to, moved))
            })
    }

    /// Whether the nodes of `class` change if their group is upgraded from `current_group_version` to `target_minor`.
    pub(crate) fn is_class_changed_by_upgrade(
        class: &IdenticalNodeClass,
        current_group_version: NodeGroupVersion,
        target_minor: Minor,
    ) -> bool {
        let moved = Self::static_proxy_minor_if_upgraded(class, current_group_version);
        let mut statics = class.profile.statics.iter().map(|&minor| moved.unwrap_or(minor));
        Self::kubelet_minor(class, current_group_version).is_some_and(|kubelet| {
            kubelet < target_minor || kubelet == target_minor && statics.any(|minor| minor != target_minor)
        })
    }

    /// The cost of upgrading `upgraded_node_count` nodes of `group` to `target_minor` in the period `slot` between
    /// control plane upgrades.
    pub(crate) fn node_upgrade_cost(
        &self,
        group: &NodeGroup,
        slot: usize,
        old_group_and_proxy_versions: (NodeGroupVersion, &[PlannedVersion]),
        target_minor: Minor,
        upgraded_node_count: u64,
    ) -> Cost {
        let moved_nodes = Cost::from(upgraded_node_count);
        let early = Cost::from(u64::try_from(self.last - slot).unwrap_or(u64::MAX));
        let low = Cost::from(target_minor.distance(self.oldest_apiserver(slot)));
        let mut cost = moved_nodes * (low + (early << self.scale.early) + (1 << self.scale.rolls));
        let is_needed = |class: &IdenticalNodeClass| {
            self.is_node_upgrade_needed_now(class, slot, old_group_and_proxy_versions)
        };
        let mut movers = group.classes.iter().filter(|class| {
            Self::is_class_changed_by_upgrade(class, old_group_and_proxy_versions.0, target_minor)
        });
        if self.must_finish_apiserver_upgrade_first(slot)
            || self.settings.keep_rollback && !group.is_partial && !movers.any(is_needed)
        {
            cost += moved_nodes << self.scale.needless;
        }
        cost
    }

    /// Whether the control plane upgrade after the period `slot` only brings older kube-apiservers up to the newest, and
    /// must be made before any node upgrade that it does not depend on.
    pub(crate) fn must_finish_apiserver_upgrade_first(&self, slot: usize) -> bool {
        self.settings.finishes_running_upgrade_first()
            && self
                .control_plane_upgrade_after(slot)
                .is_some_and(|hop| !hop.raises_newest_apiserver())
    }

    /// Whether the upgrade of these nodes cannot wait for a later period: they are out of policy, they must end at the
    /// target, or the next control plane upgrade would leave them or one of their DaemonSets too far behind.
    fn is_node_upgrade_needed_now(
        &self,
        class: &IdenticalNodeClass,
        slot: usize,
        (group_version, daemon_set_versions): (NodeGroupVersion, &[PlannedVersion]),
    ) -> bool {
        let Some(hop) = self.control_plane_upgrade_after(slot) else {
            return true;
        };
        if !self
            .violations(class, group_version, daemon_set_versions, slot)
            .is_empty()
        {
            return true;
        }
        if !hop.raises_newest_apiserver() {
            return false;
        }
        let half = self.hops.apiserver_state_index_mid_upgrade(slot);
        let kubelet = Self::kubelet_minor(class, group_version);
        let statics =
            Self::proxy_minors(class, group_version, daemon_set_versions).take(class.profile.statics.len());
        self.skew
            .broken_rules_of_node(kubelet, statics, half)
            .has_too_old_component()
            || class.profile.pods.iter().any(|&(daemon_set, minor)| {
                let own = daemon_set_versions[daemon_set].unwrap_or(minor);
                let lo = self.oldest_apiserver(slot);
                let mut above = (own.number() + 1..=lo.number()).map(Minor::new);
                let is_near = |to: Minor| {
                    kubelet.is_none_or(|kubelet| !self.skew.is_proxy_too_far_from_kubelet(to, kubelet))
                };
                self.skew.is_proxy_too_old(half, own)
                    && !above.any(|to| !self.skew.is_proxy_too_old(half, to) && is_near(to))
            })
    }

    /// The minors to which a DaemonSet may be updated from `version`, lowest first.
    pub(crate) fn possible_update_minors(
        &self,
        daemon_set: &DaemonSet,
        version: PlannedVersion,
        slot: usize,
    ) -> impl Iterator<Item = Minor> + use<> {
        let span = daemon_set.pod_minor_range_at(version);
        let lo = self.oldest_apiserver(slot);
        let base = self.base;
        let minors = span
            .into_iter()
            .flat_map(move |(low, high)| high.max(low.next()).max(base).number()..=lo.number());
        self.minors_offered_by_platform(minors, slot)
    }

    /// The minors among `minors` for which the platform has a release. The minor that the control plane runs in the
    /// period `slot` always counts.
    fn minors_offered_by_platform<I: Iterator<Item = u16>>(
        &self,
        minors: I,
        slot: usize,
    ) -> impl Iterator<Item = Minor> + use<I> {
        let (platform, lo) = (self.problem.platform, self.oldest_apiserver(slot));
        minors
            .map(Minor::new)
            .filter(move |it| platform.offers_minor(*it) || *it == lo)
    }

    /// The version of a kube-proxy DaemonSet after the control plane upgrade `hop`. It changes only if the platform
    /// updates the DaemonSet with the control plane.
    pub(crate) fn proxy_version_after_apiserver_upgrade(
        daemon_set: &DaemonSet,
        version: PlannedVersion,
        hop: &ControlPlaneHop,
    ) -> PlannedVersion {
        if daemon_set.follows && hop.kind == StepKind::Hop {
            Some(hop.to)
        } else {
            version
        }
    }

    /// The version of a node group after the control plane upgrade that ends the period `slot`, in which the DaemonSets
    /// change from `proxy_versions_before` to `proxy_versions_after`; `None` if that upgrade would make the group break a
    /// skew rule.
    pub(crate) fn legal_version_after_apiserver_upgrade(
        &self,
        group: &NodeGroup,
        version: NodeGroupVersion,
        (proxy_versions_before, proxy_versions_after): (&[PlannedVersion], &[PlannedVersion]),
        slot: usize,
    ) -> Option<NodeGroupVersion> {
        let hop = self.control_plane_upgrade_after(slot)?;
        let moved = version.after_control_plane_upgrade(group, hop);
        let is_legal = group.classes.iter().all(|class| {
            if hop.raises_newest_apiserver() {
                // A node that moves with its own apiserver is judged by that one.
                let is_bound = version.is_upgraded_with_own_apiserver(class, hop.from);
                let kubelet = Self::kubelet_minor(class, version).filter(|_| !is_bound);
                let exempt = if is_bound { class.profile.statics.len() } else { 0 };
                let proxies = Self::proxy_minors(class, version, proxy_versions_before).skip(exempt);
                let half = self.skew.broken_rules_of_node(
                    kubelet,
                    proxies,
                    self.hops.apiserver_state_index_mid_upgrade(slot),
                );
                if half.has_too_old_component()
                    || self.worsens_excess_kubelet_proxy_skew(
                        class,
                        (version, proxy_versions_before),
                        (moved, proxy_versions_after),
                    )
                {
                    return false;
                }
            }
            // Bound nodes move before the platform's DaemonSet, and the nodes that it replaces after it.
            let between = if version.is_upgraded_with_own_apiserver(class, hop.from) {
                (moved, proxy_versions_before)
            } else {
                (version, proxy_versions_after)
            };
            if self
                .is_each_proxy_too_far_from_kubelet(class, (version, proxy_versions_before))
                .zip(self.is_each_proxy_too_far_from_kubelet(class, between))
                .any(|(was, is)| is && !was)
            {
                return false;
            }
            let today = self.violations(class, version, proxy_versions_before, slot);
            !self
                .violations(class, moved, proxy_versions_after, slot + 1)
                .has_rule_not_in(today)
        });
        is_legal.then_some(moved)
    }

    /// For each kube-proxy on the nodes of `class`, whether it is too many minors from the kubelet.
    fn is_each_proxy_too_far_from_kubelet<'m>(
        &'m self,
        class: &'m IdenticalNodeClass,
        (version, daemon_sets): (NodeGroupVersion, &'m [PlannedVersion]),
    ) -> impl Iterator<Item = bool> + 'm {
        let kubelet = Self::kubelet_minor(class, version);
        let proxies = Self::proxy_minors(class, version, daemon_sets);
        proxies.map(move |proxy| {
            kubelet.is_some_and(|kubelet| self.skew.is_proxy_too_far_from_kubelet(proxy, kubelet))
        })
    }

    /// Whether a kube-proxy on these nodes that is already too many minors from the kubelet at the old versions is even
    /// further from it at the new ones.
    fn worsens_excess_kubelet_proxy_skew(
        &self,
        class: &IdenticalNodeClass,
        old_group_and_proxy_versions: (NodeGroupVersion, &[PlannedVersion]),
        new_group_and_proxy_versions: (NodeGroupVersion, &[PlannedVersion]),
    ) -> bool {
        let (Some(kubelet), Some(moved)) = (
            Self::kubelet_minor(class, old_group_and_proxy_versions.0),
            Self::kubelet_minor(class, new_group_and_proxy_versions.0),
        ) else {
            return false;
        };
        let proxies = Self::proxy_minors(
            class,
            old_group_and_proxy_versions.0,
            old_group_and_proxy_versions.1,
        )
        .zip(Self::proxy_minors(
            class,
            new_group_and_proxy_versions.0,
            new_group_and_proxy_versions.1,
        ));
        let mut apart = proxies.filter(|&(proxy, _)| self.skew.is_proxy_too_far_from_kubelet(proxy, kubelet));
        apart.any(|(proxy, after)| after.distance(moved) > proxy.distance(kubelet))
    }

    /// The penalty for what a node group has left undone at the end of the period `slot`. Broken skew rules count before
    /// a control plane upgrade that raises the newest kube-apiserver, and at the end of the plan. At the end, nodes that
    /// should have reached the target count too.
    pub(crate) fn penalty_for_work_left_undone(
        &self,
        group: &NodeGroup,
        group_version: NodeGroupVersion,
        daemon_set_versions: &[PlannedVersion],
        slot: usize,
    ) -> Cost {
        let hop = self.control_plane_upgrade_after(slot);
        if hop.is_some_and(|hop| !hop.raises_newest_apiserver()) {
            return 0;
        }
        let broken = group.classes.iter().map(|class| {
            let broken = self.violations(class, group_version, daemon_set_versions, slot);
            broken.count() * class.size
        });
        let mut cost = self.scale.cost_of_broken_rules(broken.sum());
        if hop.is_none() && self.ends_at_target && group.is_planned {
            let late = group.classes.iter().filter(|class| {
                let ends = self.settings.finish_nodes || class.profile.in_rollout;
                ends && Self::is_class_changed_by_upgrade(class, group_version, self.target)
            });
            cost += self
                .scale
                .cost_of_missing_target(late.map(|class| class.size).sum());
        }
        cost
    }

    /// Whether a DaemonSet should end at the target and does not.
    pub(crate) fn daemon_set_misses_target(
        &self,
        daemon_set: &DaemonSet,
        version: PlannedVersion,
        slot: usize,
    ) -> bool {
        let is_below = |(low, _): (Minor, Minor)| low < self.target;
        let ends = self.control_plane_upgrade_after(slot).is_none()
            && self.ends_at_target
            && self.settings.finish_nodes;
        ends && daemon_set.pod_minor_range_at(version).is_some_and(is_below)
    }

    /// The penalty for a DaemonSet that should end at the target and does not.
    pub(crate) const fn penalty_for_daemon_set_below_target(&self) -> Cost {
        self.scale.cost_of_missing_target(1)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeOrProxyUpgrade {
    /// A node group is upgraded to the minor `to`.
    Roll {
        /// The index of the node group in `Subproblem::groups`.
        group: usize,
        to: Minor,
    },
    /// A kube-proxy DaemonSet is updated to the minor `to`.
    Update {
        /// The index of the DaemonSet in `Subproblem::daemon_sets`.
        daemon_set: usize,
        to: Minor,
    },
}

/// The cost of a schedule without its tie-breaks: first its violations and node upgrades, then its kube-proxy updates.
/// Maintenance windows are chosen by it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PrimaryCost {
    /// The high bits of a [`Cost`]: violations, unfinished work and node upgrades. They matter more than the number of
    /// maintenance windows.
    pub(crate) before_windows: Cost,
    pub(crate) updates: u32,
}

/// All node upgrades and kube-proxy updates for one independent part of the cluster, with their cost.
#[derive(Clone)]
pub(crate) struct Schedule {
    pub(crate) counts: PrimaryCost,
    /// The tie-break bits of the cost, which prefer late node upgrades and high minors; 0 unless the search compared
    /// them.
    pub(crate) after_updates: Cost,
    pub(crate) moves: UpgradesPerSlot,
}

/// The node upgrades and kube-proxy updates for one part of the cluster: an ordered list for each period before, between
/// or after control plane upgrades.
pub(crate) type UpgradesPerSlot = Vec<Vec<NodeOrProxyUpgrade>>;
