//! Lower bounds for the cost of a piece from any state on: its cost if it had its unit to itself. There is one table
//! for each kind of piece, which all pieces of that kind share. Only states that no kind covers have rows of their own:
//! a node whose kubelet and static kube-proxy differ today, a pool with several versions, or a unit whose pods differ.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::rc::Rc;

use super::bound_table::{Maker, Table, Times, scaled};
use super::model::{Cost, Model};
use super::pieces::{Follows, Member, Part, Piece, Place, Runs, Unit, UnitShape};
use super::work::Work;
use crate::inventory::Workload;

/// The properties that decide the table of a piece.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a claim of its own about the nodes"
)]
struct Kind {
    /// Whether there is a unit, and whether the platform updates it in the hop.
    unit: Option<bool>,
    has_static: bool,
    is_planned: bool,
    in_rollout: bool,
    follows: Follows,
    is_partial: bool,
}

/// The most work for the tables of one set of bounds. It limits their memory to 32 MB.
const ONE_SET: u64 = 1_000_000;

/// The bounds of all pieces.
pub(super) struct Bounds {
    /// For each part and piece, one bound for each unit in their order; a single one if it has none.
    parts: Vec<Vec<Vec<PieceBound>>>,
}

/// The least cost of a piece with one of its units. Without tables it is 0, which is never too high.
#[derive(Default)]
pub(super) struct PieceBound {
    /// Each table with the number by which its costs are multiplied.
    own: Option<(Rc<Table>, Cost)>,
    kind: Option<(Rc<Table>, Cost)>,
}

impl PieceBound {
    /// The least cost from a time and these places on; and the least cost of what is compared before the updates, with
    /// the number of updates.
    pub(super) fn at(&self, time: usize, unit: Place, place: Place) -> (Cost, Cost) {
        let of = |(table, size): &(Rc<Table>, Cost)| Some(scaled(table.at(time, unit, place)?, *size));
        let own = self.own.as_ref().and_then(of);
        own.or_else(|| self.kind.as_ref().and_then(of))
            .unwrap_or_default()
    }
}

impl Bounds {
    /// The bounds if nodes are rolled and units updated only in these times.
    pub(super) fn new(model: &Model<'_>, rolls_in: Times, updates_in: Times) -> Self {
        let tables = &model.budget.tables;
        tables.lend(ONE_SET.min(tables.left() / 2), |work| {
            let mut tables = Tables {
                maker: Maker {
                    model,
                    rolls_in,
                    updates_in,
                },
                work,
                kinds: HashMap::new(),
                own: HashMap::new(),
            };
            let of_part = |part: &Part| {
                part.pieces
                    .iter()
                    .map(|piece| tables.piece(part, piece))
                    .collect()
            };
            Self {
                parts: model.cluster.parts.iter().map(of_part).collect(),
            }
        })
    }

    /// The bounds of a piece: one for each of its units in their order, or a single one if it has none.
    pub(super) fn of(&self, part: usize, piece: usize) -> &[PieceBound] {
        &self.parts[part][piece]
    }

    /// Whether the work was enough for all tables of a part.
    pub(super) fn is_complete(&self, part: usize) -> bool {
        let mut bounds = self.parts[part].iter().flatten();
        bounds.all(|bound| bound.own.is_some() || bound.kind.is_some())
    }
}

/// Makes each table once.
struct Tables<'a> {
    maker: Maker<'a>,
    work: &'a Work,
    kinds: HashMap<Kind, Rc<Table>>,
    own: HashMap<(Piece, Option<UnitShape>), Rc<Table>>,
}

impl Tables<'_> {
    fn piece(&mut self, part: &Part, piece: &Piece) -> Vec<PieceBound> {
        let units = (0..piece.units.len().max(1)).map(|position| piece.units.get(position).copied());
        let bounds = units.map(|unit| {
            self.work.spend(piece.members.len());
            if self.work.is_spent() {
                return PieceBound::default();
            }
            let bound = self.bound(piece.with_unit(unit), unit.map(|unit| &part.units[unit]));
            bound.unwrap_or_default()
        });
        bounds.collect()
    }

    /// `None` if too little work is left.
    fn bound(&mut self, mut piece: Piece, unit: Option<&Unit>) -> Option<PieceBound> {
        let (maker, work) = (&self.maker, self.work);
        let size = Cost::from(piece.size());
        let kind = match kind(&piece, unit).map(|kind| self.kinds.entry(kind)) {
            Some(Entry::Occupied(known)) => Some(Rc::clone(known.get())),
            Some(Entry::Vacant(new)) => {
                let (sample, unit) = maker.sample(*new.key());
                let table = maker.table(&sample, unit.as_ref(), None, work)?;
                Some(Rc::clone(new.insert(Rc::new(table))))
            }
            None => None,
        };
        let is_covered =
            kind.is_some() && piece.start().is_some() && unit.is_none_or(|unit| unit.start().is_some());
        // Equal nodes cost a multiple of one of them, so pieces of any size share that table.
        let factor = match &mut piece.members[..] {
            [member] => Cost::from(std::mem::replace(&mut member.size, 1)),
            _ => 1,
        };
        let own = match (!is_covered).then(|| self.own.entry((piece, unit.map(Unit::shape)))) {
            Some(Entry::Occupied(known)) => Some(Rc::clone(known.get())),
            Some(Entry::Vacant(new)) => {
                let table = maker.table(&new.key().0, unit, kind.as_deref(), work)?;
                Some(Rc::clone(new.insert(Rc::new(table))))
            }
            None => None,
        };
        Some(PieceBound {
            own: own.map(|own| (own, factor)),
            kind: kind.map(|kind| (kind, size)),
        })
    }
}

impl Maker<'_> {
    /// A node that has been moved, and its unit, as an example of a kind.
    fn sample(&self, kind: Kind) -> (Piece, Option<Unit>) {
        let low = self.model.base;
        let runs = Runs {
            kubelet: Some(low),
            statics: kind.has_static.then_some(low).into_iter().collect(),
            pods: kind.unit.map(|_| (0, low)).into_iter().collect(),
            in_rollout: kind.in_rollout,
            is_planned: kind.is_planned,
            follows: kind.follows,
            ..Runs::nothing()
        };
        let mut piece = Piece::new(Member::new(runs, 1));
        piece.is_partial = kind.is_partial;
        let unit = kind.unit.map(|follows| Unit {
            workload: Workload::Stem("".into()),
            nodes: Vec::new(),
            unlisted: Vec::new(),
            excluded: Vec::new(),
            span: Some((low, low)),
            follows,
        });
        (piece, unit)
    }
}

/// The kind that covers a piece after its moves, if there is one.
fn kind(piece: &Piece, unit: Option<&Unit>) -> Option<Kind> {
    let first = &piece.members.first()?.runs;
    first.kubelet?;
    let runs = || piece.members.iter().map(|member| &member.runs);
    runs()
        .all(|runs| runs.in_rollout == first.in_rollout)
        .then(|| Kind {
            unit: unit.map(|unit| unit.follows),
            has_static: runs().any(|runs| !runs.statics.is_empty()),
            is_planned: piece.is_planned,
            in_rollout: first.in_rollout,
            follows: piece.follows,
            is_partial: piece.is_partial,
        })
}
