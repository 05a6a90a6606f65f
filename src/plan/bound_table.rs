//! A table with the least cost of one piece with one unit, from every time and place to the end. It is filled from the
//! last time to the first.

use super::model::{Cost, Model, NEVER};
use super::pieces::{Follows, Member, Piece, Place, Unit};
use super::violations::Violations;
use super::work::Work;
use crate::inventory::version::Minor;

/// A set of times, one bit for each.
pub(super) type Times = u64;

/// The bits for the number of updates, below the cost that is compared first.
const UPDATES: u32 = 16;

/// The places along one side of a table: today's place if needed, then every minor.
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

    fn index(self, place: Place) -> Option<usize> {
        match place {
            None => self.has_today.then_some(0),
            Some(minor) => {
                let minor = usize::from(minor.number().checked_sub(self.base)?);
                (minor < self.minors).then_some(minor + usize::from(self.has_today))
            }
        }
    }

    fn place(self, index: usize) -> Place {
        let minor = index.checked_sub(usize::from(self.has_today))?;
        Some(Minor::new(self.base + u16::try_from(minor).unwrap_or_default()))
    }
}

/// The least costs of one piece with one unit, or without any.
pub(super) struct Table {
    units: Axis,
    places: Axis,
    /// The least cost; and the least cost of everything that is compared before the updates, with its number of
    /// updates.
    least: Vec<(Cost, Cost)>,
}

impl Table {
    pub(super) fn at(&self, time: usize, unit: Place, place: Place) -> Option<(Cost, Cost)> {
        let index = (time * self.units.len() + self.units.index(unit)?) * self.places.len();
        self.least.get(index + self.places.index(place)?).copied()
    }
}

/// Shifts the cost that is compared before the updates above their number, so that one comparison is enough.
pub(super) const fn above_updates(before_updates: Cost) -> Cost {
    before_updates << UPDATES
}

/// The number of updates in such a value. With its unit to itself a piece may be cheaper than with others; then nothing
/// is known about the updates, and the result is 0.
pub(super) fn updates_of(number: Cost, before_updates: Cost) -> u32 {
    let updates = number & ((1 << UPDATES) - 1);
    if number >> UPDATES == before_updates {
        u32::try_from(updates).unwrap_or(u32::MAX)
    } else {
        0
    }
}

pub(super) fn scaled((least, few): (Cost, Cost), size: Cost) -> (Cost, Cost) {
    let updates = few & ((1 << UPDATES) - 1);
    let few = if few == NEVER {
        NEVER
    } else {
        (((few >> UPDATES) * size) << UPDATES) | updates
    };
    (if least == NEVER { NEVER } else { least * size }, few)
}

/// Makes the tables of a model, for certain times in which nodes are rolled and units updated.
pub(super) struct Maker<'a> {
    pub(super) model: &'a Model<'a>,
    pub(super) rolls_in: Times,
    pub(super) updates_in: Times,
}

impl Maker<'_> {
    /// The table of a piece. Values that the table `kind` covers are taken from there, and the table ends when
    /// `kind` covers everything. `None` if too little work is left.
    pub(super) fn table(
        &self,
        piece: &Piece,
        unit: Option<&Unit>,
        kind: Option<&Table>,
        work: &Work,
    ) -> Option<Table> {
        let model = self.model;
        // If only some members have a kube-proxy, the kind counts its broken rules too often.
        let has = |member: &Member| (member.runs.statics.is_empty(), member.runs.pods.is_empty());
        let is_uniform = piece
            .members
            .windows(2)
            .all(|pair| has(&pair[0]) == has(&pair[1]));
        let covered = (1..=model.last).find(|&time| {
            kind.is_some() && self.has_moved(piece, unit, time) && (is_uniform || self.none_is_apart(time))
        });
        let times = covered.unwrap_or(model.last + 1);
        let top = model.newest.max(model.lo(times - 1));
        let minors = usize::from(top.number().saturating_sub(model.base.number())) + 1;
        let axis = |has_today: bool, is_there: bool| Axis {
            has_today,
            base: self.model.base.number(),
            minors: if is_there { minors } else { 0 },
        };
        let has_kubelet = piece.members.iter().any(|member| member.runs.kubelet.is_some());
        let mut table = Table {
            units: axis(unit.is_none_or(|unit| unit.start().is_none()), unit.is_some()),
            places: axis(piece.start().is_none() || !has_kubelet, has_kubelet),
            least: Vec::new(),
        };
        let states = times * table.units.len() * table.places.len();
        work.spend(states * piece.weight());
        if work.is_spent() {
            return None;
        }
        table.least = vec![(NEVER, NEVER); states];
        for time in (0..times).rev() {
            Filler {
                maker: self,
                piece,
                unit,
                kind,
                is_uniform,
                time,
                broken: self.broken(piece, &table, unit.is_some(), time),
            }
            .fill(&mut table);
        }
        Some(table)
    }

    /// Whether nothing is behind at that time: a hop that raises the newest apiserver leaves nothing behind, and no move
    /// breaks a rule. On a long path this excludes most places.
    fn none_is_behind(&self, piece: &Piece, time: usize) -> bool {
        let before = time.checked_sub(1).and_then(|time| self.model.hop(time));
        before.is_some_and(|hop| hop.half.is_some()) && piece.follows == Follows::Nothing
    }

    /// Whether a kubelet and a kube-proxy that the apiservers allow at that time are never too far apart.
    fn none_is_apart(&self, time: usize) -> bool {
        let skew = self.model.skew;
        let minors = || (self.model.base.number()..=self.model.lo(time).number()).map(Minor::new);
        let kubelets = || minors().filter(|&minor| !skew.is_kubelet_behind(time, minor));
        let mut proxies = minors().filter(|&minor| !skew.is_proxy_behind(time, minor));
        proxies.all(|proxy| kubelets().all(|kubelet| !skew.is_apart(proxy, kubelet)))
    }

    /// Whether every member and the unit must have moved by that time.
    fn has_moved(&self, piece: &Piece, unit: Option<&Unit>, time: usize) -> bool {
        let skew = self.model.skew;
        let mut kubelets = piece.members.iter().filter_map(|member| member.runs.kubelet);
        let span = unit.and_then(|unit| unit.span);
        self.none_is_behind(piece, time)
            && kubelets.all(|kubelet| skew.is_kubelet_behind(time, kubelet))
            && span.is_none_or(|(_, newest)| skew.is_proxy_behind(time, newest))
    }

    /// The broken rules at every place at one time, for each member separately.
    fn broken(&self, piece: &Piece, table: &Table, has_unit: bool, time: usize) -> Vec<Violations> {
        let mut broken = Vec::with_capacity(table.units.len() * table.places.len() * piece.members.len());
        for unit in 0..table.units.len() {
            let unit = [table.units.place(unit)];
            let units = if has_unit { &unit[..] } else { &[] };
            for place in 0..table.places.len() {
                let place = table.places.place(place);
                let is_reached = self.is_reached(unit[0], time) && self.is_reached(place, time);
                let judged = piece.members.iter().map(|member| {
                    if is_reached {
                        self.model.judge(member, place, units, time)
                    } else {
                        Violations::default()
                    }
                });
                broken.extend(judged);
            }
        }
        broken
    }

    /// Whether anything can be at a place at that time.
    fn is_reached(&self, place: Place, time: usize) -> bool {
        place <= Some(self.model.newest.max(self.model.lo(time)))
    }
}

/// Fills the rows of one time.
struct Filler<'a> {
    maker: &'a Maker<'a>,
    piece: &'a Piece,
    unit: Option<&'a Unit>,
    kind: Option<&'a Table>,
    is_uniform: bool,
    time: usize,
    broken: Vec<Violations>,
}

impl Filler<'_> {
    fn fill(&self, table: &mut Table) {
        let first = self.time * table.units.len() * table.places.len();
        let none_is_behind = self.maker.none_is_behind(self.piece, self.time);
        let members = self.piece.members.len();
        for unit in (0..table.units.len()).rev() {
            if !self.maker.is_reached(table.units.place(unit), self.time) {
                continue;
            }
            for place in (0..table.places.len()).rev() {
                let broken = &self.broken[(unit * table.places.len() + place) * members..][..members];
                if !self.maker.is_reached(table.places.place(place), self.time)
                    || none_is_behind && broken.iter().any(|member| member.has_behind())
                {
                    continue;
                }
                let least = self.least(table, unit, place);
                table.least[first + unit * table.places.len() + place] = least;
            }
        }
    }

    /// Whether the whole piece runs one minor there, and its unit as well. If so, the table of its kind applies.
    fn is_covered(&self, unit: Place, place: Place) -> bool {
        let newest = self.piece.members.iter().map(|member| member.runs.kubelet).max();
        (self.unit.is_none() || unit.is_some())
            && newest.flatten().is_some_and(|newest| Some(newest) <= place)
    }

    fn may_change(&self, table: &Table, from: (usize, usize), to: (usize, usize)) -> bool {
        let members = self.piece.members.len();
        let first = |(unit, place): (usize, usize)| (unit * table.places.len() + place) * members;
        let (from, to) = (first(from), first(to));
        (0..members).all(|member| !self.broken[to + member].add_to(self.broken[from + member]))
    }

    fn least(&self, table: &Table, unit_index: usize, place_index: usize) -> (Cost, Cost) {
        let model = self.maker.model;
        let time = self.time;
        let (unit, place) = (table.units.place(unit_index), table.places.place(place_index));
        if let Some(kind) = self
            .kind
            .filter(|_| self.is_uniform && self.is_covered(unit, place))
        {
            let size = Cost::from(self.piece.size());
            return kind
                .at(time, unit, place)
                .map_or((0, 0), |shared| scaled(shared, size));
        }
        let unit_places = [unit];
        let units = if self.unit.is_some() {
            &unit_places[..]
        } else {
            &[]
        };
        let (mut least, mut few) = self.stay(table, unit, place, units);
        let here = (unit_index, place_index);
        if self.maker.updates_in >> time & 1 == 1
            && let Some(of) = self.unit
        {
            let after = |to| table.units.index(Some(to)).zip(table.at(time, Some(to), place));
            for (index, next) in model.updates(of, unit, time).filter_map(after) {
                if next.0 != NEVER && self.may_change(table, here, (index, place_index)) {
                    least = least.min(next.0);
                    few = few.min(next.1 + 1);
                }
            }
        }
        if self.maker.rolls_in >> time & 1 == 1 {
            let after = |(to, moved)| {
                Some((
                    to,
                    moved,
                    table.places.index(Some(to))?,
                    table.at(time, unit, Some(to))?,
                ))
            };
            for (to, moved, index, next) in model.rolls(self.piece, place, time).filter_map(after) {
                if next.0 != NEVER && self.may_change(table, here, (unit_index, index)) {
                    let cost = model.roll_cost(self.piece, time, (place, units), to, moved);
                    least = least.min(cost + next.0);
                    few = few.min(above_updates(model.scale.before_windows(cost)) + next.1);
                }
            }
        }
        (least, few)
    }

    /// The least cost if nothing moves before the hop.
    fn stay(&self, table: &Table, unit: Place, place: Place, units: &[Place]) -> (Cost, Cost) {
        let model = self.maker.model;
        let left = model.left(self.piece, place, units, self.time);
        let few = above_updates(model.scale.before_windows(left));
        let Some(hop) = model.hop(self.time) else {
            let is_unfinished = self
                .unit
                .is_some_and(|of| model.is_unfinished(of, unit, self.time));
            return (left, few + Cost::from(is_unfinished));
        };
        let after = self.unit.map(|of| Model::unit_after(of, unit, hop));
        let Some(moved) = model.pass(self.piece, place, (units, after.as_slice()), self.time) else {
            return (NEVER, NEVER);
        };
        let at = |table: &Table| table.at(self.time + 1, after.flatten(), moved);
        let next = at(table).or_else(|| Some(scaled(at(self.kind?)?, Cost::from(self.piece.size()))));
        match next.unwrap_or((0, 0)) {
            (NEVER, _) => (NEVER, NEVER),
            (least, next_few) => (left + least, few + next_few),
        }
    }
}
