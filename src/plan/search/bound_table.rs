//! A table with the least cost of one group with one DaemonSet, from every slot and version to the end. It is filled
//! from the last slot to the first.

use super::bound::CostLowerBound;
use super::budget::WorkAllowance;
use super::model::{Cost, UpgradeModel};
use crate::inventory::version::Minor;
use crate::lists::sort_distinct;
use crate::plan::problem::group_version::NodeGroupVersion;
use crate::plan::problem::groups::{DaemonSet, IdenticalNodeClass, NodeGroup, PlannedVersion, UpgradedWith};
use crate::plan::problem::hops::ControlPlaneHop;
use crate::plan::problem::violations::Violations;
use crate::plan::steps::StepKind;

/// A set of slots, the periods before, between or after control plane upgrades. Bit 0 is the period before the first
/// upgrade.
pub(crate) type SlotSet = u64;

/// One dimension of a table of least costs, which maps versions to indexes: today's mix of versions if there is one, then
/// every minor from `base` on.
#[derive(Clone, Copy)]
struct VersionAxis {
    has_today: bool,
    base: u16,
    minors: usize,
}

impl VersionAxis {
    fn len(self) -> usize {
        usize::from(self.has_today) + self.minors
    }

    fn index_of(self, version: PlannedVersion) -> Option<usize> {
        match version {
            None => self.has_today.then_some(0),
            Some(minor) => {
                let minor = usize::from(minor.number().checked_sub(self.base)?);
                (minor < self.minors).then_some(minor + usize::from(self.has_today))
            }
        }
    }

    fn version_at(self, index: usize) -> PlannedVersion {
        let minor = index.checked_sub(usize::from(self.has_today))?;
        Some(Minor::new(self.base + u16::try_from(minor).unwrap_or_default()))
    }
}

/// Maps the versions of a node group to indexes in a table of least costs. If only some machines of a pool are upgraded
/// with the control plane, each minor gets one index for each set of machines that this may apply to. If one machine
/// joins in at 1.32 and another at 1.33, the sets are: none, the first, and both.
struct NodeGroupVersionAxis {
    minors: VersionAxis,
    /// For the group's control-plane machines, the minors that they must reach to be upgraded with the kube-apiserver on
    /// them from then on, ascending. They are the values that [`NodeGroupVersion::bound`] can have.
    bounds: Vec<Minor>,
}

impl NodeGroupVersionAxis {
    fn new(minor_axis: VersionAxis, group: &NodeGroup) -> Self {
        let classes = group.classes.iter().filter(|_| group.follows.is_none());
        let mut bounds: Vec<Minor> = classes
            .filter_map(IdenticalNodeClass::minor_to_catch_up_with_own_apiserver)
            .collect();
        sort_distinct(&mut bounds);
        Self {
            minors: minor_axis,
            bounds,
        }
    }

    fn len(&self) -> usize {
        (1 + self.bounds.len()) * self.minors.len()
    }

    fn index_of(&self, version: NodeGroupVersion) -> Option<usize> {
        let part = self.bounds.partition_point(|&bound| Some(bound) <= version.bound);
        Some(part * self.minors.len() + self.minors.index_of(version.minor)?)
    }

    /// The node group version that `index` stands for, at the point of the plan after `preceding_control_plane_upgrade`.
    fn version_at(
        &self,
        index: usize,
        preceding_control_plane_upgrade: Option<&ControlPlaneHop>,
    ) -> NodeGroupVersion {
        let hop = preceding_control_plane_upgrade
            .filter(|hop| hop.kind == StepKind::Hop && !self.bounds.is_empty());
        let part = index / self.minors.len();
        NodeGroupVersion {
            minor: self.minors.version_at(index % self.minors.len()),
            hopped: hop.map(|hop| hop.to),
            bound: part.checked_sub(1).map(|part| self.bounds[part]),
        }
    }
}

/// A table of the least remaining cost of one node group and at most one kube-proxy DaemonSet, from every point of the
/// plan and every pair of versions.
pub(crate) struct CostBoundTable {
    daemon_sets: VersionAxis,
    versions: NodeGroupVersionAxis,
    /// The least remaining costs, ordered by the period of the plan, then by the version of the DaemonSet, then by that
    /// of the node group.
    least: Vec<CostLowerBound>,
}

impl CostBoundTable {
    pub(crate) fn least_remaining_cost(
        &self,
        from_slot: usize,
        daemon_set_version: PlannedVersion,
        group_version: NodeGroupVersion,
    ) -> Option<CostLowerBound> {
        let index = (from_slot * self.daemon_sets.len() + self.daemon_sets.index_of(daemon_set_version)?)
            * self.versions.len();
        self.least
            .get(index + self.versions.index_of(group_version)?)
            .copied()
    }
}

/// Computes tables of least remaining costs, given the periods between control plane upgrades in which nodes may be
/// upgraded and DaemonSets updated.
pub(crate) struct CostTableBuilder<'a> {
    pub(crate) model: &'a UpgradeModel<'a>,
    pub(crate) rolls_in: SlotSet,
    pub(crate) updates_in: SlotSet,
}

impl CostTableBuilder<'_> {
    /// Computes the table of least remaining costs for a node group; `None` if the `work` allowance runs out. A pool on
    /// 1.30 and 1.31 needs entries of its own only until it must have been upgraded, before the control plane goes to
    /// 1.35. From then on its cost is a multiple of that in `table_of_similar_single_node`, the table for one node with
    /// the same properties.
    pub(crate) fn build_table(
        &self,
        group: &NodeGroup,
        daemon_set: Option<&DaemonSet>,
        table_of_similar_single_node: Option<&CostBoundTable>,
        work: &WorkAllowance,
    ) -> Option<CostBoundTable> {
        let model = self.model;
        // The node of `kind` has a kube-proxy if any class has one. In a pool of five nodes with only two kube-proxies,
        // kubelet 1.33 beside kube-proxy 1.29 would then count as five broken pairs, and the bound would be too high.
        let has =
            |class: &IdenticalNodeClass| (class.profile.statics.is_empty(), class.profile.pods.is_empty());
        let is_uniform = group
            .classes
            .array_windows()
            .all(|[one, next]| has(one) == has(next));
        let covered = (1..=model.last).find(|&slot| {
            table_of_similar_single_node.is_some()
                && self.must_be_upgraded_before_slot(group, daemon_set, slot)
                && (is_uniform || self.is_kubelet_proxy_skew_always_legal_in(slot))
        });
        let slots = covered.unwrap_or(model.last + 1);
        let top = model.newest.max(model.oldest_apiserver(slots - 1));
        let minors = usize::from(top.number().saturating_sub(model.base.number())) + 1;
        let axis = |has_today: bool, is_there: bool| VersionAxis {
            has_today,
            base: self.model.base.number(),
            minors: if is_there { minors } else { 0 },
        };
        let has_kubelet = group.classes.iter().any(|class| class.profile.kubelet.is_some());
        let mut table = CostBoundTable {
            daemon_sets: axis(
                daemon_set.is_none_or(|daemon_set| daemon_set.common_pod_minor_today().is_none()),
                daemon_set.is_some(),
            ),
            versions: NodeGroupVersionAxis::new(
                axis(group.version_today().minor.is_none() || !has_kubelet, has_kubelet),
                group,
            ),
            least: Vec::new(),
        };
        let states = slots * table.daemon_sets.len() * table.versions.len();
        work.spend(states * group.work_units_per_skew_check());
        if work.is_spent() {
            return None;
        }
        table.least = vec![CostLowerBound::NEVER; states];
        for slot in (0..slots).rev() {
            CostTableFiller {
                maker: self,
                group,
                daemon_set,
                kind: table_of_similar_single_node,
                is_uniform,
                slot,
                broken: self.violations_per_table_entry_in_slot(group, &table, daemon_set.is_some(), slot),
            }
            .fill_bounds_of_slot(&mut table);
        }
        Some(table)
    }

    /// Whether no node of `group` can be too far behind the kube-apiservers in the period `slot`. That holds after a
    /// control plane upgrade that raises the newest kube-apiserver: it may leave no node too far behind, and no later
    /// step breaks a rule. In a plan over many minors, this excludes most versions.
    fn can_no_node_be_too_old_in_slot(&self, group: &NodeGroup, slot: usize) -> bool {
        let before = self.model.control_plane_upgrade_before(slot);
        before.is_some_and(ControlPlaneHop::raises_newest_apiserver)
            && group.follows == Some(UpgradedWith::Nothing)
    }

    /// Whether every kubelet and kube-proxy that the kube-apiservers allow in the period `slot` are also close enough to
    /// each other.
    fn is_kubelet_proxy_skew_always_legal_in(&self, slot: usize) -> bool {
        let skew = self.model.skew;
        let minors =
            || (self.model.base.number()..=self.model.oldest_apiserver(slot).number()).map(Minor::new);
        let kubelets = || minors().filter(|&minor| !skew.is_kubelet_too_old(slot, minor));
        let mut proxies = minors().filter(|&minor| !skew.is_proxy_too_old(slot, minor));
        proxies.all(|proxy| kubelets().all(|kubelet| !skew.is_proxy_too_far_from_kubelet(proxy, kubelet)))
    }

    /// Whether all nodes of `group`, and the DaemonSet, must have been upgraded before the period `slot`, because today's
    /// versions would be too far behind in it.
    fn must_be_upgraded_before_slot(
        &self,
        group: &NodeGroup,
        daemon_set: Option<&DaemonSet>,
        slot: usize,
    ) -> bool {
        let skew = self.model.skew;
        let mut kubelets = group.classes.iter().filter_map(|class| class.profile.kubelet);
        let span = daemon_set.and_then(|daemon_set| daemon_set.span);
        self.can_no_node_be_too_old_in_slot(group, slot)
            && kubelets.all(|kubelet| skew.is_kubelet_too_old(slot, kubelet))
            && span.is_none_or(|(_, newest)| skew.is_proxy_too_old(slot, newest))
    }

    /// The skew rules that each class of identical nodes in `group` breaks in the period `slot`, for every pair of
    /// DaemonSet version and node version in `table`.
    fn violations_per_table_entry_in_slot(
        &self,
        group: &NodeGroup,
        table: &CostBoundTable,
        has_daemon_set: bool,
        slot: usize,
    ) -> Vec<Violations> {
        let mut broken =
            Vec::with_capacity(table.daemon_sets.len() * table.versions.len() * group.classes.len());
        for daemon_set in 0..table.daemon_sets.len() {
            let daemon_set = [table.daemon_sets.version_at(daemon_set)];
            let daemon_sets = if has_daemon_set { &daemon_set[..] } else { &[] };
            for version in 0..table.versions.len() {
                let version = table
                    .versions
                    .version_at(version, self.model.control_plane_upgrade_before(slot));
                let is_reached = self.is_version_possible_in_slot(daemon_set[0], slot)
                    && self.is_version_possible_in_slot(version.minor, slot);
                let judged = group.classes.iter().map(|class| {
                    if is_reached {
                        self.model.violations(class, version, daemon_sets, slot)
                    } else {
                        Violations::default()
                    }
                });
                broken.extend(judged);
            }
        }
        broken
    }

    /// Whether any component can run `version` in the period `slot` of the plan. Nothing runs 1.34 before the
    /// kube-apiservers do, unless it does today.
    fn is_version_possible_in_slot(&self, version: PlannedVersion, slot: usize) -> bool {
        version <= Some(self.model.newest.max(self.model.oldest_apiserver(slot)))
    }
}

/// Computes the entries of a table of least remaining costs for one period between control plane upgrades.
struct CostTableFiller<'a> {
    maker: &'a CostTableBuilder<'a>,
    group: &'a NodeGroup,
    daemon_set: Option<&'a DaemonSet>,
    kind: Option<&'a CostBoundTable>,
    is_uniform: bool,
    slot: usize,
    broken: Vec<Violations>,
}

impl CostTableFiller<'_> {
    fn fill_bounds_of_slot(&self, table: &mut CostBoundTable) {
        let first = self.slot * table.daemon_sets.len() * table.versions.len();
        let rules_out_lagging_nodes = self.maker.can_no_node_be_too_old_in_slot(self.group, self.slot);
        let classes = self.group.classes.len();
        for daemon_set in (0..table.daemon_sets.len()).rev() {
            if !self
                .maker
                .is_version_possible_in_slot(table.daemon_sets.version_at(daemon_set), self.slot)
            {
                continue;
            }
            for version in (0..table.versions.len()).rev() {
                let broken =
                    &self.broken[(daemon_set * table.versions.len() + version) * classes..][..classes];
                if !self
                    .maker
                    .is_version_possible_in_slot(self.group_version_at(table, version).minor, self.slot)
                    || rules_out_lagging_nodes && broken.iter().any(|class| class.has_too_old_component())
                {
                    continue;
                }
                let least = self.least_remaining_cost(table, daemon_set, version);
                table.least[first + daemon_set * table.versions.len() + version] = least;
            }
        }
    }

    fn group_version_at(&self, table: &CostBoundTable, index: usize) -> NodeGroupVersion {
        table
            .versions
            .version_at(index, self.maker.model.control_plane_upgrade_before(self.slot))
    }

    /// Whether all nodes of the group run one minor at these versions, and all pods of its DaemonSet as well. If so, the
    /// cost table that is shared by all such groups applies.
    fn does_single_node_cost_table_apply(
        &self,
        daemon_set_version: PlannedVersion,
        group_version: NodeGroupVersion,
    ) -> bool {
        let newest = self.group.classes.iter().map(|class| class.profile.kubelet).max();
        (self.daemon_set.is_none() || daemon_set_version.is_some())
            && newest
                .flatten()
                .is_some_and(|newest| Some(newest) <= group_version.minor)
    }

    fn version_change_breaks_no_new_rule(
        &self,
        table: &CostBoundTable,
        old_proxy_and_group_version_indexes: (usize, usize),
        new_proxy_and_group_version_indexes: (usize, usize),
    ) -> bool {
        let classes = self.group.classes.len();
        let first =
            |(daemon_set, version): (usize, usize)| (daemon_set * table.versions.len() + version) * classes;
        let (from, to) = (
            first(old_proxy_and_group_version_indexes),
            first(new_proxy_and_group_version_indexes),
        );
        (0..classes).all(|class| !self.broken[to + class].has_rule_not_in(self.broken[from + class]))
    }

    fn least_remaining_cost(
        &self,
        table: &CostBoundTable,
        daemon_set_version_index: usize,
        group_version_index: usize,
    ) -> CostLowerBound {
        let model = self.maker.model;
        let slot = self.slot;
        let (daemon_set, version) = (
            table.daemon_sets.version_at(daemon_set_version_index),
            self.group_version_at(table, group_version_index),
        );
        if let Some(kind) = self
            .kind
            .filter(|_| self.is_uniform && self.does_single_node_cost_table_apply(daemon_set, version))
        {
            let size = Cost::from(self.group.node_count());
            return kind
                .least_remaining_cost(slot, daemon_set, version)
                .unwrap_or_default()
                .scaled_by_node_count(size);
        }
        let daemon_set_versions = [daemon_set];
        let daemon_sets = if self.daemon_set.is_some() {
            &daemon_set_versions[..]
        } else {
            &[]
        };
        let mut least = self.cost_if_slot_has_no_upgrades(table, daemon_set, version, daemon_sets);
        let here = (daemon_set_version_index, group_version_index);
        if self.maker.updates_in >> slot & 1 == 1
            && let Some(of) = self.daemon_set
        {
            let after = |to| {
                table
                    .daemon_sets
                    .index_of(Some(to))
                    .zip(table.least_remaining_cost(slot, Some(to), version))
            };
            for (index, next) in model
                .possible_update_minors(of, daemon_set, slot)
                .filter_map(after)
            {
                if !next.is_unreachable()
                    && self.version_change_breaks_no_new_rule(table, here, (index, group_version_index))
                {
                    least = least.lower_of(next.plus_one_proxy_update());
                }
            }
        }
        if self.maker.rolls_in >> slot & 1 == 1 {
            let after = |(to, moved)| {
                Some((
                    to,
                    moved,
                    table.versions.index_of(version.upgraded_to(to))?,
                    table.least_remaining_cost(slot, daemon_set, version.upgraded_to(to))?,
                ))
            };
            for (to, moved, index, next) in model
                .upgrade_targets_with_node_counts(self.group, version, slot)
                .filter_map(after)
            {
                if !next.is_unreachable()
                    && self.version_change_breaks_no_new_rule(table, here, (daemon_set_version_index, index))
                {
                    let cost = model.node_upgrade_cost(self.group, slot, (version, daemon_sets), to, moved);
                    least = least.lower_of(CostLowerBound::with_no_proxy_updates(cost, model.scale) + next);
                }
            }
        }
        least
    }

    /// The least remaining cost if no node is upgraded and no DaemonSet updated before the next control plane upgrade.
    fn cost_if_slot_has_no_upgrades(
        &self,
        table: &CostBoundTable,
        daemon_set_version: PlannedVersion,
        group_version: NodeGroupVersion,
        daemon_set_version_as_slice: &[PlannedVersion],
    ) -> CostLowerBound {
        let model = self.maker.model;
        let left = model.penalty_for_work_left_undone(
            self.group,
            group_version,
            daemon_set_version_as_slice,
            self.slot,
        );
        let left = CostLowerBound::with_no_proxy_updates(left, model.scale);
        let Some(hop) = model.control_plane_upgrade_after(self.slot) else {
            let is_unfinished = self
                .daemon_set
                .is_some_and(|of| model.daemon_set_misses_target(of, daemon_set_version, self.slot));
            return if is_unfinished {
                left.plus_one_proxy_update()
            } else {
                left
            };
        };
        let after = self
            .daemon_set
            .map(|of| UpgradeModel::proxy_version_after_apiserver_upgrade(of, daemon_set_version, hop));
        let Some(moved) = model.legal_version_after_apiserver_upgrade(
            self.group,
            group_version,
            (daemon_set_version_as_slice, after.as_slice()),
            self.slot,
        ) else {
            return CostLowerBound::NEVER;
        };
        let at = |table: &CostBoundTable| table.least_remaining_cost(self.slot + 1, after.flatten(), moved);
        let next = at(table)
            .or_else(|| Some(at(self.kind?)?.scaled_by_node_count(Cost::from(self.group.node_count()))));
        left + next.unwrap_or_default()
    }
}
