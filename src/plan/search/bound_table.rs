//! A table with the least cost of one group with one DaemonSet, from every slot and version to the end. It is filled
//! from the last slot to the first.

use super::bound::Bound;
use super::budget::StepAllowance;
use super::model::{Cost, Model};
use crate::inventory::version::Minor;
use crate::lists::sort_distinct;
use crate::plan::problem::group_version::GroupVersion;
use crate::plan::problem::groups::{DaemonSet, Follows, NodeClass, NodeGroup, PlannedVersion};
use crate::plan::problem::hops::Hop;
use crate::plan::problem::violations::Violations;
use crate::plan::steps::StepKind;

/// A set of slots, one bit for each.
pub(crate) type SlotSet = u64;

/// The versions along one side of a table: today's mix of versions if there is one, then every minor from `base` on.
#[derive(Clone, Copy)]
struct Axis {
    has_today: bool,
    base: u16,
    minors: usize,
}

impl Axis {
    fn len(self) -> usize {
        usize::from(self.has_today) + self.minors
    }

    fn index(self, version: PlannedVersion) -> Option<usize> {
        match version {
            None => self.has_today.then_some(0),
            Some(minor) => {
                let minor = usize::from(minor.number().checked_sub(self.base)?);
                (minor < self.minors).then_some(minor + usize::from(self.has_today))
            }
        }
    }

    fn version(self, index: usize) -> PlannedVersion {
        let minor = index.checked_sub(usize::from(self.has_today))?;
        Some(Minor::new(self.base + u16::try_from(minor).unwrap_or_default()))
    }
}

/// The side of a table that has the versions of a node group. A mixed group has all minors once for each set of machines
/// that may be bound: with machines that bind at 1.32 and at 1.33, for none, for the first, and for both.
struct GroupAxis {
    minors: Axis,
    /// The values of [`GroupVersion::bound`], ascending.
    bounds: Vec<Minor>,
}

impl GroupAxis {
    fn new(minors: Axis, group: &NodeGroup) -> Self {
        let classes = group.classes.iter().filter(|_| group.follows.is_none());
        let mut bounds: Vec<Minor> = classes
            .filter_map(NodeClass::lowest_minor_to_follow_apiserver)
            .collect();
        sort_distinct(&mut bounds);
        Self { minors, bounds }
    }

    fn len(&self) -> usize {
        (1 + self.bounds.len()) * self.minors.len()
    }

    fn index(&self, version: GroupVersion) -> Option<usize> {
        let part = self.bounds.partition_point(|&bound| Some(bound) <= version.bound);
        Some(part * self.minors.len() + self.minors.index(version.minor)?)
    }

    /// The group version at `index`. `hop` is the hop that leads to the slot of that version.
    fn version(&self, index: usize, hop: Option<&Hop>) -> GroupVersion {
        let hop = hop.filter(|hop| hop.kind == StepKind::Hop && !self.bounds.is_empty());
        let part = index / self.minors.len();
        GroupVersion {
            minor: self.minors.version(index % self.minors.len()),
            hopped: hop.map(|hop| hop.to),
            bound: part.checked_sub(1).map(|part| self.bounds[part]),
        }
    }
}

/// The least costs of one group with one DaemonSet, or without any.
pub(crate) struct BoundTable {
    daemon_sets: Axis,
    versions: GroupAxis,
    /// The bounds, ordered by slot, then by the version of the DaemonSet, then by that of the group.
    least: Vec<Bound>,
}

impl BoundTable {
    pub(crate) fn least_cost_from(
        &self,
        slot: usize,
        daemon_set: PlannedVersion,
        version: GroupVersion,
    ) -> Option<Bound> {
        let index =
            (slot * self.daemon_sets.len() + self.daemon_sets.index(daemon_set)?) * self.versions.len();
        self.least.get(index + self.versions.index(version)?).copied()
    }
}

/// Makes the tables of a model, for certain slots in which nodes are rolled and DaemonSets updated.
pub(crate) struct TableMaker<'a> {
    pub(crate) model: &'a Model<'a>,
    pub(crate) rolls_in: SlotSet,
    pub(crate) updates_in: SlotSet,
}

impl TableMaker<'_> {
    /// The table of a group; `None` if too little work is left. `kind` is the shared table for one node of the same
    /// kind. A pool on 1.30 and 1.31 needs rows of its own only until it must have been rolled, before the hop to 1.35.
    /// From then on it costs a multiple of that node.
    pub(crate) fn make_table(
        &self,
        group: &NodeGroup,
        daemon_set: Option<&DaemonSet>,
        kind: Option<&BoundTable>,
        work: &StepAllowance,
    ) -> Option<BoundTable> {
        let model = self.model;
        // The node of `kind` has a kube-proxy if any class has one. In a pool of five nodes with only two kube-proxies,
        // kubelet 1.33 beside kube-proxy 1.29 would then count as five broken pairs, and the bound would be too high.
        let has = |class: &NodeClass| (class.profile.statics.is_empty(), class.profile.pods.is_empty());
        let is_uniform = group
            .classes
            .array_windows()
            .all(|[one, next]| has(one) == has(next));
        let covered = (1..=model.last).find(|&slot| {
            kind.is_some()
                && self.must_have_moved_by(group, daemon_set, slot)
                && (is_uniform || self.rules_out_kubelet_proxy_skew(slot))
        });
        let slots = covered.unwrap_or(model.last + 1);
        let top = model.newest.max(model.oldest_apiserver(slots - 1));
        let minors = usize::from(top.number().saturating_sub(model.base.number())) + 1;
        let axis = |has_today: bool, is_there: bool| Axis {
            has_today,
            base: self.model.base.number(),
            minors: if is_there { minors } else { 0 },
        };
        let has_kubelet = group.classes.iter().any(|class| class.profile.kubelet.is_some());
        let mut table = BoundTable {
            daemon_sets: axis(
                daemon_set.is_none_or(|daemon_set| daemon_set.version_today().is_none()),
                daemon_set.is_some(),
            ),
            versions: GroupAxis::new(
                axis(group.version_today().minor.is_none() || !has_kubelet, has_kubelet),
                group,
            ),
            least: Vec::new(),
        };
        let states = slots * table.daemon_sets.len() * table.versions.len();
        work.spend(states * group.relative_cost_of_skew_check());
        if work.is_spent() {
            return None;
        }
        table.least = vec![Bound::NEVER; states];
        for slot in (0..slots).rev() {
            RowFiller {
                maker: self,
                group,
                daemon_set,
                kind,
                is_uniform,
                slot,
                broken: self.violations_in_slot(group, &table, daemon_set.is_some(), slot),
            }
            .fill_bounds_of_slot(&mut table);
        }
        Some(table)
    }

    /// Whether nothing is behind in that slot: a hop that raises the newest apiserver leaves nothing behind, and no
    /// move breaks a rule. On a long path this excludes most versions.
    fn rules_out_lagging_nodes(&self, group: &NodeGroup, slot: usize) -> bool {
        let before = self.model.hop_before(slot);
        before.is_some_and(Hop::raises_newest) && group.follows == Some(Follows::Nothing)
    }

    /// Whether a kubelet and a kube-proxy that the apiservers allow in that slot are never too far apart.
    fn rules_out_kubelet_proxy_skew(&self, slot: usize) -> bool {
        let skew = self.model.skew;
        let minors =
            || (self.model.base.number()..=self.model.oldest_apiserver(slot).number()).map(Minor::new);
        let kubelets = || minors().filter(|&minor| !skew.is_kubelet_behind(slot, minor));
        let mut proxies = minors().filter(|&minor| !skew.is_proxy_behind(slot, minor));
        proxies.all(|proxy| kubelets().all(|kubelet| !skew.is_proxy_too_far_from_kubelet(proxy, kubelet)))
    }

    /// Whether every class and the DaemonSet must have moved by that slot.
    fn must_have_moved_by(&self, group: &NodeGroup, daemon_set: Option<&DaemonSet>, slot: usize) -> bool {
        let skew = self.model.skew;
        let mut kubelets = group.classes.iter().filter_map(|class| class.profile.kubelet);
        let span = daemon_set.and_then(|daemon_set| daemon_set.span);
        self.rules_out_lagging_nodes(group, slot)
            && kubelets.all(|kubelet| skew.is_kubelet_behind(slot, kubelet))
            && span.is_none_or(|(_, newest)| skew.is_proxy_behind(slot, newest))
    }

    /// The rules that each class of a group breaks, for every combination of versions in one slot.
    fn violations_in_slot(
        &self,
        group: &NodeGroup,
        table: &BoundTable,
        has_daemon_set: bool,
        slot: usize,
    ) -> Vec<Violations> {
        let mut broken =
            Vec::with_capacity(table.daemon_sets.len() * table.versions.len() * group.classes.len());
        for daemon_set in 0..table.daemon_sets.len() {
            let daemon_set = [table.daemon_sets.version(daemon_set)];
            let daemon_sets = if has_daemon_set { &daemon_set[..] } else { &[] };
            for version in 0..table.versions.len() {
                let version = table.versions.version(version, self.model.hop_before(slot));
                let is_reached =
                    self.can_run_in_slot(daemon_set[0], slot) && self.can_run_in_slot(version.minor, slot);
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

    /// Whether anything can be at a version in that slot. Nothing runs 1.34 before the apiservers do, unless it does
    /// today.
    fn can_run_in_slot(&self, version: PlannedVersion, slot: usize) -> bool {
        version <= Some(self.model.newest.max(self.model.oldest_apiserver(slot)))
    }
}

/// Fills the rows of one slot.
struct RowFiller<'a> {
    maker: &'a TableMaker<'a>,
    group: &'a NodeGroup,
    daemon_set: Option<&'a DaemonSet>,
    kind: Option<&'a BoundTable>,
    is_uniform: bool,
    slot: usize,
    broken: Vec<Violations>,
}

impl RowFiller<'_> {
    fn fill_bounds_of_slot(&self, table: &mut BoundTable) {
        let first = self.slot * table.daemon_sets.len() * table.versions.len();
        let rules_out_lagging_nodes = self.maker.rules_out_lagging_nodes(self.group, self.slot);
        let classes = self.group.classes.len();
        for daemon_set in (0..table.daemon_sets.len()).rev() {
            if !self
                .maker
                .can_run_in_slot(table.daemon_sets.version(daemon_set), self.slot)
            {
                continue;
            }
            for version in (0..table.versions.len()).rev() {
                let broken =
                    &self.broken[(daemon_set * table.versions.len() + version) * classes..][..classes];
                if !self
                    .maker
                    .can_run_in_slot(self.version(table, version).minor, self.slot)
                    || rules_out_lagging_nodes && broken.iter().any(|class| class.has_behind())
                {
                    continue;
                }
                let least = self.least_cost(table, daemon_set, version);
                table.least[first + daemon_set * table.versions.len() + version] = least;
            }
        }
    }

    fn version(&self, table: &BoundTable, index: usize) -> GroupVersion {
        table
            .versions
            .version(index, self.maker.model.hop_before(self.slot))
    }

    /// Whether the whole group runs one minor at these versions, and its DaemonSet as well. If so, the table of its kind
    /// applies.
    fn is_covered_by_shared_table(&self, daemon_set: PlannedVersion, version: GroupVersion) -> bool {
        let newest = self.group.classes.iter().map(|class| class.profile.kubelet).max();
        (self.daemon_set.is_none() || daemon_set.is_some())
            && newest
                .flatten()
                .is_some_and(|newest| Some(newest) <= version.minor)
    }

    fn is_change_legal(&self, table: &BoundTable, from: (usize, usize), to: (usize, usize)) -> bool {
        let classes = self.group.classes.len();
        let first =
            |(daemon_set, version): (usize, usize)| (daemon_set * table.versions.len() + version) * classes;
        let (from, to) = (first(from), first(to));
        (0..classes).all(|class| !self.broken[to + class].has_rule_not_in(self.broken[from + class]))
    }

    fn least_cost(&self, table: &BoundTable, daemon_set_index: usize, version_index: usize) -> Bound {
        let model = self.maker.model;
        let slot = self.slot;
        let (daemon_set, version) = (
            table.daemon_sets.version(daemon_set_index),
            self.version(table, version_index),
        );
        if let Some(kind) = self
            .kind
            .filter(|_| self.is_uniform && self.is_covered_by_shared_table(daemon_set, version))
        {
            let size = Cost::from(self.group.node_count());
            return kind
                .least_cost_from(slot, daemon_set, version)
                .unwrap_or_default()
                .scaled(size);
        }
        let daemon_set_versions = [daemon_set];
        let daemon_sets = if self.daemon_set.is_some() {
            &daemon_set_versions[..]
        } else {
            &[]
        };
        let mut least = self.cost_without_moves(table, daemon_set, version, daemon_sets);
        let here = (daemon_set_index, version_index);
        if self.maker.updates_in >> slot & 1 == 1
            && let Some(of) = self.daemon_set
        {
            let after = |to| {
                table
                    .daemon_sets
                    .index(Some(to))
                    .zip(table.least_cost_from(slot, Some(to), version))
            };
            for (index, next) in model
                .possible_update_minors(of, daemon_set, slot)
                .filter_map(after)
            {
                if !next.is_never() && self.is_change_legal(table, here, (index, version_index)) {
                    least = least.lower_of(next.with_update());
                }
            }
        }
        if self.maker.rolls_in >> slot & 1 == 1 {
            let after = |(to, moved)| {
                Some((
                    to,
                    moved,
                    table.versions.index(version.rolled_to(to))?,
                    table.least_cost_from(slot, daemon_set, version.rolled_to(to))?,
                ))
            };
            for (to, moved, index, next) in model
                .roll_targets_with_node_counts(self.group, version, slot)
                .filter_map(after)
            {
                if !next.is_never() && self.is_change_legal(table, here, (daemon_set_index, index)) {
                    let cost = model.roll_cost(self.group, slot, (version, daemon_sets), to, moved);
                    least = least.lower_of(Bound::of(cost, model.scale) + next);
                }
            }
        }
        least
    }

    /// The least cost if nothing moves before the hop.
    fn cost_without_moves(
        &self,
        table: &BoundTable,
        daemon_set: PlannedVersion,
        version: GroupVersion,
        daemon_sets: &[PlannedVersion],
    ) -> Bound {
        let model = self.maker.model;
        let left = model.unfinished_cost(self.group, version, daemon_sets, self.slot);
        let left = Bound::of(left, model.scale);
        let Some(hop) = model.hop(self.slot) else {
            let is_unfinished = self
                .daemon_set
                .is_some_and(|of| model.is_unfinished(of, daemon_set, self.slot));
            return if is_unfinished { left.with_update() } else { left };
        };
        let after = self
            .daemon_set
            .map(|of| Model::daemon_set_version_after_hop(of, daemon_set, hop));
        let Some(moved) =
            model.version_after_hop(self.group, version, (daemon_sets, after.as_slice()), self.slot)
        else {
            return Bound::NEVER;
        };
        let at = |table: &BoundTable| table.least_cost_from(self.slot + 1, after.flatten(), moved);
        let next = at(table).or_else(|| Some(at(self.kind?)?.scaled(Cost::from(self.group.node_count()))));
        left + next.unwrap_or_default()
    }
}
