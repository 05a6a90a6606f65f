//! Lower bounds for the cost of a group from any state on: its cost if it had its DaemonSet to itself. There is one
//! table for each kind of group, which all groups of that kind share. Only states that no kind covers have rows of
//! their own: a node whose kubelet and static kube-proxy differ today, a pool with several versions, or a DaemonSet
//! whose pods differ.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::rc::Rc;

use super::bound::Bound;
use super::bound_table::{BoundTable, SlotSet, TableMaker};
use super::budget::StepAllowance;
use super::model::{Cost, Model};
use crate::inventory::Workload;
use crate::inventory::version::Minor;
use crate::plan::problem::group_version::GroupVersion;
use crate::plan::problem::groups::{
    DaemonSet, DaemonSetShape, Follows, NodeClass, NodeGroup, PlannedVersion, Profile, Subproblem,
};

/// The properties that decide the table of a group.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a claim of its own about the nodes"
)]
struct GroupKind {
    /// Whether the platform updates the group's DaemonSet in each hop; `None` without a DaemonSet.
    daemon_set: Option<bool>,
    has_static: bool,
    is_planned: bool,
    in_rollout: bool,
    follows: Follows,
    is_partial: bool,
    /// The lowest minor that a roll may reach, if a node outside the group sets it. A floor from inside the group has no
    /// effect after the first roll.
    floor: Option<Minor>,
}

/// The most work for the tables of one set of bounds. It limits their memory to 32 MB.
const WORK_PER_SET_OF_BOUNDS: u64 = 1_000_000;

/// The bounds of all groups.
pub(crate) struct LowerBounds {
    /// The bounds by subproblem and group: one for each DaemonSet of the group in their order, or a single one if it has
    /// none.
    subproblems: Vec<Vec<Vec<GroupBound>>>,
}

/// The least cost of a group with one of its DaemonSets. Without tables it is 0, which is never too high.
#[derive(Default)]
pub(crate) struct GroupBound {
    /// The group's own table, and in `kind` the shared one, each with the number by which its costs are multiplied.
    own: Option<(Rc<BoundTable>, Cost)>,
    kind: Option<(Rc<BoundTable>, Cost)>,
}

impl GroupBound {
    /// The least cost from a slot and these versions on.
    pub(crate) fn least_cost_from(
        &self,
        slot: usize,
        daemon_set: PlannedVersion,
        version: GroupVersion,
    ) -> Bound {
        let of = |(table, size): &(Rc<BoundTable>, Cost)| {
            Some(table.least_cost_from(slot, daemon_set, version)?.scaled(*size))
        };
        let own = self.own.as_ref().and_then(of);
        own.or_else(|| self.kind.as_ref().and_then(of))
            .unwrap_or_default()
    }
}

impl LowerBounds {
    /// The bounds if nodes are rolled and DaemonSets updated only in these slots.
    pub(crate) fn new(model: &Model<'_>, rolls_in: SlotSet, updates_in: SlotSet) -> Self {
        let tables = &model.budget.tables;
        tables.run_with_at_most(WORK_PER_SET_OF_BOUNDS.min(tables.steps_left() / 2), |work| {
            let mut tables = Tables {
                maker: TableMaker {
                    model,
                    rolls_in,
                    updates_in,
                },
                work,
                kinds: HashMap::new(),
                own: HashMap::new(),
            };
            let of_subproblem = |subproblem: &Subproblem| {
                subproblem
                    .groups
                    .iter()
                    .map(|group| tables.bounds_of_group(subproblem, group))
                    .collect()
            };
            Self {
                subproblems: model.problem.subproblems.iter().map(of_subproblem).collect(),
            }
        })
    }

    /// The bounds of a group: one for each of its DaemonSets in their order, or a single one if it has none.
    pub(crate) fn of_node_group(&self, subproblem: usize, group: usize) -> &[GroupBound] {
        &self.subproblems[subproblem][group]
    }

    /// Whether the work was enough for all tables of a subproblem.
    pub(crate) fn is_complete(&self, subproblem: usize) -> bool {
        let mut bounds = self.subproblems[subproblem].iter().flatten();
        bounds.all(|bound| bound.own.is_some() || bound.kind.is_some())
    }
}

/// Makes each table once.
struct Tables<'a> {
    maker: TableMaker<'a>,
    work: &'a StepAllowance,
    kinds: HashMap<GroupKind, Rc<BoundTable>>,
    own: HashMap<(NodeGroup, Option<DaemonSetShape>), Rc<BoundTable>>,
}

impl Tables<'_> {
    fn bounds_of_group(&mut self, subproblem: &Subproblem, group: &NodeGroup) -> Vec<GroupBound> {
        let daemon_sets =
            (0..group.daemon_sets.len().max(1)).map(|position| group.daemon_sets.get(position).copied());
        let bounds = daemon_sets.map(|daemon_set| {
            self.work.spend(group.classes.len());
            if self.work.is_spent() {
                return GroupBound::default();
            }
            let bound = self.bound_of_group(
                group.reduced_to_daemon_set(daemon_set),
                daemon_set.map(|daemon_set| &subproblem.daemon_sets[daemon_set]),
            );
            bound.unwrap_or_default()
        });
        bounds.collect()
    }

    /// The bound of a group with one DaemonSet or none; `None` if too little work is left to make its tables.
    fn bound_of_group(&mut self, mut group: NodeGroup, daemon_set: Option<&DaemonSet>) -> Option<GroupBound> {
        let (maker, work) = (&self.maker, self.work);
        let size = Cost::from(group.node_count());
        let kind = match shared_kind_of(&group, daemon_set).map(|kind| self.kinds.entry(kind)) {
            Some(Entry::Occupied(known)) => Some(Rc::clone(known.get())),
            Some(Entry::Vacant(new)) => {
                let (sample, daemon_set) = maker.sample_of_kind(*new.key());
                let table = maker.make_table(&sample, daemon_set.as_ref(), None, work)?;
                Some(Rc::clone(new.insert(Rc::new(table))))
            }
            None => None,
        };
        let is_covered = kind.is_some()
            && group.version_today().minor.is_some()
            && daemon_set.is_none_or(|daemon_set| daemon_set.version_today().is_some());
        // Equal nodes cost a multiple of one of them, so groups of any size share that table.
        let factor = match &mut group.classes[..] {
            [class] => Cost::from(std::mem::replace(&mut class.size, 1)),
            _ => 1,
        };
        let own = match (!is_covered).then(|| self.own.entry((group, daemon_set.map(DaemonSet::shape)))) {
            Some(Entry::Occupied(known)) => Some(Rc::clone(known.get())),
            Some(Entry::Vacant(new)) => {
                let table = maker.make_table(&new.key().0, daemon_set, kind.as_deref(), work)?;
                Some(Rc::clone(new.insert(Rc::new(table))))
            }
            None => None,
        };
        Some(GroupBound {
            own: own.map(|own| (own, factor)),
            kind: kind.map(|kind| (kind, size)),
        })
    }
}

impl TableMaker<'_> {
    /// A node that has been moved, and its DaemonSet, as an example of a kind.
    fn sample_of_kind(&self, kind: GroupKind) -> (NodeGroup, Option<DaemonSet>) {
        let low = self.model.base;
        let profile = Profile {
            kubelet: Some(low),
            statics: kind.has_static.then_some(low).into_iter().collect(),
            pods: kind.daemon_set.map(|_| (0, low)).into_iter().collect(),
            in_rollout: kind.in_rollout,
            is_planned: kind.is_planned,
            follows: kind.follows,
            floor: kind.floor,
            ..Profile::empty()
        };
        let mut group = NodeGroup::new(NodeClass::new(profile, 1));
        group.is_partial = kind.is_partial;
        let daemon_set = kind.daemon_set.map(|follows| DaemonSet {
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

/// The kind whose table applies to a group once all its nodes run one minor; `None` if they would still differ.
fn shared_kind_of(group: &NodeGroup, daemon_set: Option<&DaemonSet>) -> Option<GroupKind> {
    let first = &group.classes.first()?.profile;
    first.kubelet?;
    let follows = group.follows?;
    let profile = || group.classes.iter().map(|class| &class.profile);
    profile()
        .all(|profile| profile.in_rollout == first.in_rollout)
        .then(|| GroupKind {
            daemon_set: daemon_set.map(|daemon_set| daemon_set.follows),
            has_static: profile().any(|profile| !profile.statics.is_empty()),
            is_planned: group.is_planned,
            in_rollout: first.in_rollout,
            follows,
            is_partial: group.is_partial,
            floor: group
                .lowest_minor_for_roll()
                .filter(|&floor| profile().all(|profile| profile.kubelet < Some(floor))),
        })
}
