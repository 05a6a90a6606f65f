//! Goes back from the end of a search to its beginning, and lists the moves of each time.

use std::rc::Rc;

use super::label::{Event, Label};
use super::way::Move;

/// The moves that lead to a label, by time.
pub(super) fn moves(labels: &[Label], end: usize, last: usize) -> Vec<Vec<Move>> {
    let parent =
        |&index: &usize| (!matches!(labels[index].event, Event::Start)).then_some(labels[index].parent);
    let mut chain: Vec<usize> = std::iter::successors(Some(end), parent).collect();
    chain.reverse();
    let rolls = rolls(labels, &chain);
    let mut moves: Vec<Vec<Move>> = vec![Vec::new(); last + 1];
    for (index, rolls) in chain.into_iter().zip(rolls) {
        let label = &labels[index];
        let Some(moves) = moves.get_mut(label.time) else {
            continue;
        };
        if let Event::Update { unit, to } = label.event {
            moves.push(Move::Update { unit, to });
        }
        moves.extend(rolls);
    }
    moves
}

/// The rolls within each label of a chain.
fn rolls(labels: &[Label], chain: &[usize]) -> Vec<Vec<Move>> {
    let mut rolls: Vec<Vec<Move>> = vec![Vec::new(); chain.len()];
    let pieces = chain.first().map_or(0, |&first| labels[first].ways.len());
    for position in 0..pieces {
        let of = |at: usize| &labels[chain[at]].ways[position];
        let end = of(chain.len() - 1).reached.iter().min_by_key(|way| way.cost);
        let mut place = end.and_then(|end| end.place);
        // If an update did not affect a piece, its ways are those of the previous label.
        let is_new = |&at: &usize| at == 0 || !Rc::ptr_eq(of(at), of(at - 1));
        for at in (0..chain.len()).rev().filter(is_new) {
            while let Some(roll) = of(at).at(place).filter(|way| way.is_roll) {
                rolls[at].extend(place.map(|to| Move::Roll { piece: position, to }));
                place = roll.from;
            }
            place = of(at).at(place).and_then(|way| way.from);
        }
    }
    for rolls in &mut rolls {
        rolls.reverse();
    }
    rolls
}
