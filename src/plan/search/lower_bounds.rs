//! Lower bounds for the cost of a group from any state on: its cost if it had its DaemonSet to itself. There is one
//! table for each kind of group, which all groups of that kind share. Only states that no kind covers have rows of
//! their own: a node whose kubelet and static kube-proxy differ today, a pool with several versions, or a DaemonSet
//! whose pods differ.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::rc::Rc;

use super::bound::CostLowerBound;
use super::bound_table::{CostBoundTable, CostTableBuilder, SlotSet};
use super::budget::WorkAllowance;
use super::model::{Cost, UpgradeModel};
use crate::inventory::Workload;
use crate::inventory::version::Minor;
use crate::plan::problem::group_version::NodeGroupVersion;
use crate::plan::problem::groups::{
    DaemonSet, DaemonSetShape, IdenticalNodeClass, NodeGroup, NodeProfile, PlannedVersion, Subproblem,
    UpgradedWith,
};

/// The properties that decide the least costs of a node group whose nodes all run one minor. Groups that agree in them
/// share one cost table.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a claim of its own about the nodes"
)]
struct SharedCostTableKey {
    /// Whether the platform updates the group's kube-proxy DaemonSet in each control plane upgrade; `None` without a
    /// DaemonSet.
    daemon_set: Option<bool>,
    has_static: bool,
    is_planned: bool,
    in_rollout: bool,
    follows: UpgradedWith,
    is_partial: bool,
    /// The lowest minor that the node group may be upgraded to, because a node of the same pool outside the group already
    /// runs it. A newer node inside the group is ignored here: it limits nothing after the group's first upgrade.
    floor: Option<Minor>,
}

/// The most computing work for the cost tables of one [`RemainingCostLowerBounds`]. It limits their memory to 32 MB.
const WORK_PER_SET_OF_BOUNDS: u64 = 1_000_000;

/// Lower bounds on the remaining cost of every node group in the cluster. They guide the search.
pub(crate) struct RemainingCostLowerBounds {
    /// The cost bounds, indexed by independent part of the cluster and then by node group. A group has one for each of
    /// its DaemonSets in their order, or a single one if it has none.
    subproblems: Vec<Vec<Vec<NodeGroupCostBound>>>,
}

/// A lower bound on the remaining cost of a node group with one of its DaemonSets. If no cost table could be computed it
/// is 0, which is never too high.
#[derive(Default)]
pub(crate) struct NodeGroupCostBound {
    /// The table of least remaining costs that was computed for this group's own mix of versions, and the factor by which
    /// its costs are multiplied: the number of nodes if they are all identical, else 1. `kind` holds the table that
    /// similar groups share, in the same form.
    own: Option<(Rc<CostBoundTable>, Cost)>,
    kind: Option<(Rc<CostBoundTable>, Cost)>,
}

impl NodeGroupCostBound {
    /// The least remaining cost from the period `from_slot` to the end of the plan, if the DaemonSet and the node group
    /// have these versions.
    pub(crate) fn least_remaining_cost(
        &self,
        from_slot: usize,
        daemon_set_version: PlannedVersion,
        group_version: NodeGroupVersion,
    ) -> CostLowerBound {
        let of = |(table, size): &(Rc<CostBoundTable>, Cost)| {
            Some(
                table
                    .least_remaining_cost(from_slot, daemon_set_version, group_version)?
                    .scaled_by_node_count(*size),
            )
        };
        let own = self.own.as_ref().and_then(of);
        own.or_else(|| self.kind.as_ref().and_then(of))
            .unwrap_or_default()
    }
}

impl RemainingCostLowerBounds {
    /// Computes the cost bounds, given the periods between control plane upgrades in which nodes may be upgraded
    /// (`node_upgrade_slots`) and DaemonSets updated (`proxy_update_slots`).
    pub(crate) fn new(
        model: &UpgradeModel<'_>,
        node_upgrade_slots: SlotSet,
        proxy_update_slots: SlotSet,
    ) -> Self {
        let tables = &model.budget.tables;
        tables.run_with_at_most(WORK_PER_SET_OF_BOUNDS.min(tables.steps_left() / 2), |work| {
            let mut tables = CostTableCache {
                maker: CostTableBuilder {
                    model,
                    rolls_in: node_upgrade_slots,
                    updates_in: proxy_update_slots,
                },
                work,
                kinds: HashMap::new(),
                own: HashMap::new(),
            };
            let of_subproblem = |subproblem: &Subproblem| {
                subproblem
                    .groups
                    .iter()
                    .map(|group| tables.cost_bound_per_daemon_set(subproblem, group))
                    .collect()
            };
            Self {
                subproblems: model.problem.subproblems.iter().map(of_subproblem).collect(),
            }
        })
    }

    /// The cost bounds of a node group: one for each of its DaemonSets in their order, or a single one if it has none.
    pub(crate) fn bounds_of_node_group(
        &self,
        subproblem_index: usize,
        group_index: usize,
    ) -> &[NodeGroupCostBound] {
        &self.subproblems[subproblem_index][group_index]
    }

    /// Whether every node group in this part of the cluster got its cost tables before the work allowance ran out.
    pub(crate) fn has_all_cost_tables(&self, subproblem_index: usize) -> bool {
        let mut bounds = self.subproblems[subproblem_index].iter().flatten();
        bounds.all(|bound| bound.own.is_some() || bound.kind.is_some())
    }
}

/// Computes the tables of least costs for node groups, and caches them so that equal groups share one.
struct CostTableCache<'a> {
    maker: CostTableBuilder<'a>,
    work: &'a WorkAllowance,
    kinds: HashMap<SharedCostTableKey, Rc<CostBoundTable>>,
    own: HashMap<(NodeGroup, Option<DaemonSetShape>), Rc<CostBoundTable>>,
}

impl CostTableCache<'_> {
    fn cost_bound_per_daemon_set(
        &mut self,
        subproblem: &Subproblem,
        group: &NodeGroup,
    ) -> Vec<NodeGroupCostBound> {
        let daemon_sets =
            (0..group.daemon_sets.len().max(1)).map(|position| group.daemon_sets.get(position).copied());
        let bounds = daemon_sets.map(|daemon_set| {
            self.work.spend(group.classes.len());
            if self.work.is_spent() {
                return NodeGroupCostBound::default();
            }
            let bound = self.cost_bound_of_node_group(
                group.with_pods_of_only_one_daemon_set(daemon_set),
                daemon_set.map(|daemon_set| &subproblem.daemon_sets[daemon_set]),
            );
            bound.unwrap_or_default()
        });
        bounds.collect()
    }

    /// The cost bound of a node group with one DaemonSet or none; `None` if the work allowance runs out while its tables
    /// are computed.
    fn cost_bound_of_node_group(
        &mut self,
        mut group: NodeGroup,
        daemon_set: Option<&DaemonSet>,
    ) -> Option<NodeGroupCostBound> {
        let (maker, work) = (&self.maker, self.work);
        let size = Cost::from(group.node_count());
        let kind = match shared_cost_table_key(&group, daemon_set).map(|kind| self.kinds.entry(kind)) {
            Some(Entry::Occupied(known)) => Some(Rc::clone(known.get())),
            Some(Entry::Vacant(new)) => {
                let (sample, daemon_set) = maker.sample_group_and_daemon_set_for(*new.key());
                let table = maker.build_table(&sample, daemon_set.as_ref(), None, work)?;
                Some(Rc::clone(new.insert(Rc::new(table))))
            }
            None => None,
        };
        let is_covered = kind.is_some()
            && group.version_today().minor.is_some()
            && daemon_set.is_none_or(|daemon_set| daemon_set.common_pod_minor_today().is_some());
        // Equal nodes cost a multiple of one of them, so groups of any size share that table.
        let factor = match &mut group.classes[..] {
            [class] => Cost::from(std::mem::replace(&mut class.size, 1)),
            _ => 1,
        };
        let own = match (!is_covered).then(|| {
            self.own
                .entry((group, daemon_set.map(DaemonSet::planning_properties)))
        }) {
            Some(Entry::Occupied(known)) => Some(Rc::clone(known.get())),
            Some(Entry::Vacant(new)) => {
                let table = maker.build_table(&new.key().0, daemon_set, kind.as_deref(), work)?;
                Some(Rc::clone(new.insert(Rc::new(table))))
            }
            None => None,
        };
        Some(NodeGroupCostBound {
            own: own.map(|own| (own, factor)),
            kind: kind.map(|kind| (kind, size)),
        })
    }
}

impl CostTableBuilder<'_> {
    /// A made-up group of one node with the properties in `table_key`, and its DaemonSet. The cost table that all such
    /// groups share is computed for it.
    fn sample_group_and_daemon_set_for(
        &self,
        table_key: SharedCostTableKey,
    ) -> (NodeGroup, Option<DaemonSet>) {
        let low = self.model.base;
        let profile = NodeProfile {
            kubelet: Some(low),
            statics: table_key.has_static.then_some(low).into_iter().collect(),
            pods: table_key.daemon_set.map(|_| (0, low)).into_iter().collect(),
            in_rollout: table_key.in_rollout,
            is_planned: table_key.is_planned,
            follows: table_key.follows,
            floor: table_key.floor,
            ..NodeProfile::empty()
        };
        let mut group = NodeGroup::with_single_class(IdenticalNodeClass::new(profile, 1));
        group.is_partial = table_key.is_partial;
        let daemon_set = table_key.daemon_set.map(|follows| DaemonSet {
            workload: Workload::Stem("".into()),
            nodes: Vec::new(),
            unlisted: Vec::new(),
            excluded: Vec::new(),
            span: Some((low, low)),
            follows,
        });
        (group, daemon_set)
    }
}

/// The key of the shared cost table that applies to `group` once all its nodes run one minor; `None` if they would still
/// differ in other ways.
fn shared_cost_table_key(group: &NodeGroup, daemon_set: Option<&DaemonSet>) -> Option<SharedCostTableKey> {
    let first = &group.classes.first()?.profile;
    first.kubelet?;
    let follows = group.follows?;
    let profile = || group.classes.iter().map(|class| &class.profile);
    profile()
        .all(|profile| profile.in_rollout == first.in_rollout)
        .then(|| SharedCostTableKey {
            daemon_set: daemon_set.map(|daemon_set| daemon_set.follows),
            has_static: profile().any(|profile| !profile.statics.is_empty()),
            is_planned: group.is_planned,
            in_rollout: first.in_rollout,
            follows,
            is_partial: group.is_partial,
            floor: group
                .lowest_allowed_upgrade_minor()
                .filter(|&floor| profile().all(|profile| profile.kubelet < Some(floor))),
        })
}
