//! Combines the moves of one time, of all parts, into as few steps as possible. Nodes that move to the same minor are
//! one step, unless an update must happen between them.

use std::collections::BTreeMap;

use super::model::Model;
use super::pieces::Place;
use super::places::{Done, Places};
use super::way::Move;
use crate::inventory::version::Minor;

/// The moves of a part between two of its updates.
#[derive(Default)]
struct Phase {
    /// The update at its beginning.
    update: Option<(usize, Minor)>,
    /// The pieces that are rolled, by target minor.
    rolls: BTreeMap<Minor, Vec<usize>>,
}

/// The steps of one time, from the moves of each part.
pub(super) fn steps(model: &Model<'_>, time: usize, moves: &[&[Move]], places: &[Places]) -> Vec<Done> {
    let mut parts: Vec<Vec<Phase>> = Vec::with_capacity(moves.len());
    for (part, moves) in moves.iter().enumerate() {
        let mut phases = phases(moves);
        join(model, time, part, &places[part], &mut phases);
        phases.reverse();
        parts.push(phases);
    }
    let mut steps = Vec::new();
    loop {
        update(&mut parts, &mut steps, |phases| {
            phases.iter().any(|phase| !phase.rolls.is_empty())
        });
        let lowest = parts
            .iter()
            .filter_map(|phases| phases.last()?.rolls.keys().next());
        let Some(&to) = lowest.min() else { break };
        let mut pieces = Vec::new();
        for (part, phases) in parts.iter_mut().enumerate() {
            let rolled = phases.last_mut().and_then(|phase| phase.rolls.remove(&to));
            pieces.extend(rolled.into_iter().flatten().map(|piece| (part, piece)));
        }
        steps.push(Done::Rolled { to, pieces });
    }
    update(&mut parts, &mut steps, |_| true);
    steps
}

/// Adds the next updates of the parts for which `is_due` is true.
fn update(parts: &mut [Vec<Phase>], steps: &mut Vec<Done>, is_due: impl Fn(&[Phase]) -> bool) {
    for (part, phases) in parts.iter_mut().enumerate() {
        while let (is_due, Some(phase)) = (is_due(phases), phases.last_mut()) {
            if let Some((unit, to)) = phase.update.take_if(|_| is_due) {
                steps.push(Done::Updated {
                    to,
                    unit: (part, unit),
                });
            }
            if phase.update.is_some() || !phase.rolls.is_empty() {
                break;
            }
            phases.pop();
        }
    }
}

fn phases(moves: &[Move]) -> Vec<Phase> {
    let mut phases = Vec::new();
    let mut phase = Phase::default();
    for moved in moves {
        match *moved {
            Move::Update { unit, to } => {
                phases.push(std::mem::take(&mut phase));
                phase.update = Some((unit, to));
            }
            Move::Roll { piece, to } => phase.rolls.entry(to).or_default().push(piece),
        }
    }
    phases.push(phase);
    phases
}

/// Delays a roll to the phase in which others move to the same minor, if that is allowed.
fn join(model: &Model<'_>, time: usize, part: usize, places: &Places, phases: &mut [Phase]) {
    let mut units = vec![places.units.clone()];
    for (unit, to) in phases.iter().filter_map(|phase| phase.update) {
        let mut next = units.last().cloned().unwrap_or_default();
        next[unit] = Some(to);
        units.push(next);
    }
    for from in (0..phases.len()).rev() {
        let targets: Vec<Minor> = phases[from].rolls.keys().copied().collect();
        for to in targets {
            let Some(later) = (from + 1..phases.len()).find(|&later| phases[later].rolls.contains_key(&to))
            else {
                continue;
            };
            let may_wait = |&piece: &usize| {
                let place = before(phases, from, piece, to, places.pieces[piece]);
                let piece_of = &model.cluster.parts[part].pieces[piece];
                let moves_between = (from..=later).any(|phase| {
                    let mut rolls = phases[phase].rolls.iter();
                    rolls.any(|(other, pieces)| (phase, *other) != (from, to) && pieces.contains(&piece))
                });
                let may_stay = (from..later).all(|phase| {
                    model.may_change(piece_of, time, (place, &units[phase]), (place, &units[phase + 1]))
                });
                let last = &units[later];
                // With `--keep-rollback`, an update may remove the reason for which the roll was needed.
                let cost = |units| model.roll_cost(piece_of, time, (place, units), to, 1);
                !moves_between
                    && cost(last) <= cost(&units[from])
                    && may_stay
                    && model.may_change(piece_of, time, (place, last), (Some(to), last))
            };
            if phases[from].rolls[&to].iter().all(may_wait) {
                let waiting = phases[from].rolls.remove(&to).unwrap_or_default();
                phases[later].rolls.entry(to).or_default().extend(waiting);
            }
        }
    }
}

/// The place of a piece before it is rolled to `to` in a phase.
fn before(phases: &[Phase], phase: usize, piece: usize, to: Minor, start: Place) -> Place {
    let earlier = phases[..=phase].iter().flat_map(|phase| &phase.rolls);
    let rolls = earlier.filter(|&(&other, pieces)| other < to && pieces.contains(&piece));
    rolls.map(|(&other, _)| other).max().or(start)
}
