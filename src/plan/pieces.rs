//! What moves together. A *piece* is a set of nodes that are rolled together: all that run the same versions, or a
//! whole pool. A *unit* is a kube-proxy workload, whose pods are updated together. A *part* is a set of pieces and
//! units that nothing connects with others.

use std::collections::BTreeMap;

use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Workload};

/// The place of a piece or a unit: `None` as today, else all of it at one minor.
pub(super) type Place = Option<Minor>;

/// Pieces and units that affect each other, and nothing outside.
#[derive(Default)]
pub(super) struct Part {
    pub(super) pieces: Vec<Piece>,
    /// Its units, sorted by name.
    pub(super) units: Vec<Unit>,
}

pub(super) struct Unit {
    pub(super) workload: Workload,
    /// The indexes of the judged nodes with its pods, ascending.
    pub(super) nodes: Vec<usize>,
    /// Nodes that its pods name and that are not listed.
    pub(super) unlisted: Vec<String>,
    /// Excluded nodes with its pods.
    pub(super) excluded: Vec<String>,
    /// The oldest and the newest minor of its pods; `None` if none was read.
    pub(super) span: Option<(Minor, Minor)>,
    /// Whether the platform updates it at the end of each hop.
    pub(super) follows: bool,
}

/// What decides the moves of a unit: its oldest and newest pod, and whether the platform updates it.
pub(super) type UnitShape = (Option<(Minor, Minor)>, bool);

impl Unit {
    pub(super) const fn shape(&self) -> UnitShape {
        (self.span, self.follows)
    }

    /// Its place today.
    pub(super) fn start(&self) -> Place {
        self.span.and_then(|(low, high)| (low == high).then_some(low))
    }

    /// The oldest and the newest minor of its pods at `place`.
    pub(super) fn span_at(&self, place: Place) -> Option<(Minor, Minor)> {
        let (low, high) = self.span?;
        Some((place.unwrap_or(low), place.unwrap_or(high)))
    }
}

/// Nodes that are rolled together, or kube-proxies without a listed node.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Piece {
    start: Place,
    /// Its members, by what they run. Only a pool that is rolled as a whole has several.
    pub(super) members: Vec<Member>,
    /// The units of its part that have pods on it, ascending.
    pub(super) units: Vec<usize>,
    /// Whether a step may roll it.
    pub(super) is_planned: bool,
    /// What moves it besides a roll.
    pub(super) follows: Follows,
    /// Whether it also has pods of units that are left out here. They may be the reason for a roll.
    pub(super) is_partial: bool,
}

/// What moves nodes in a hop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Follows {
    Nothing,
    /// Their own apiserver, which runs this minor today. They follow it while they run the same minor.
    Apiserver(Minor),
    /// The platform, at the end of each hop.
    Platform,
}

/// Nodes that run the same versions.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Member {
    pub(super) runs: Runs,
    /// The number of nodes and pods.
    pub(super) size: u64,
    /// The indexes of the nodes, ascending.
    pub(super) nodes: Vec<usize>,
    /// Pods of kube-proxies without a listed node.
    pub(super) stray: Vec<String>,
}

impl Member {
    pub(super) const fn new(runs: Runs, size: u64) -> Self {
        Self {
            runs,
            size,
            nodes: Vec::new(),
            stray: Vec::new(),
        }
    }

    /// The first node by name, else the first pod.
    pub(super) fn first_name(&self, inventory: &Inventory) -> Option<String> {
        let node = self.nodes.iter().map(|&node| &inventory.nodes[node].name).min();
        node.or_else(|| self.stray.iter().min()).cloned()
    }
}

/// The properties in which members differ.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Runs {
    /// The minor of the kubelet; `None` if it is unread, and for a kube-proxy without a node.
    pub(super) kubelet: Option<Minor>,
    /// The minors of the static kube-proxies that were read, ascending.
    pub(super) statics: Vec<Minor>,
    /// The kube-proxies of workloads that were read: the index of the unit, and the minor; ascending.
    pub(super) pods: Vec<(usize, Minor)>,
    /// Whether the rollout lists it.
    pub(super) in_rollout: bool,
    /// Whether a step may roll it.
    pub(super) is_planned: bool,
    /// What moves it besides a roll.
    pub(super) follows: Follows,
    /// Whether an unread static kube-proxy makes it unknown if the node runs its apiserver's minor.
    pub(super) is_unsure: bool,
    /// The pool that is rolled as a whole.
    pub(super) pool: Option<String>,
}

impl Piece {
    /// A piece with its first member.
    pub(super) fn new(member: Member) -> Self {
        let runs = &member.runs;
        let is_there =
            |&kubelet: &Minor| !runs.is_unsure && runs.statics.iter().all(|&minor| minor == kubelet);
        Self {
            start: runs.kubelet.filter(is_there),
            units: runs.pods.iter().map(|&(unit, _)| unit).collect(),
            is_planned: runs.is_planned,
            follows: runs.follows,
            is_partial: false,
            members: vec![member],
        }
    }

    pub(super) fn add(&mut self, member: Member) {
        self.start = None;
        self.units.extend(member.runs.pods.iter().map(|&(unit, _)| unit));
        self.members.push(member);
    }

    /// Its place today: a minor if everything that a roll moves runs the same one.
    pub(super) const fn start(&self) -> Place {
        self.start
    }

    /// What decides the cost of the piece if it has only the pods of that unit. Members that then run the same are one,
    /// and have a size but no names.
    pub(super) fn with_unit(&self, unit: Option<usize>) -> Self {
        let mut sizes: BTreeMap<Runs, u64> = BTreeMap::new();
        for member in &self.members {
            let pods = &member.runs.pods;
            let first = pods.partition_point(|&(other, _)| Some(other) < unit);
            let own = pods[first..]
                .iter()
                .take_while(|&&(other, _)| Some(other) == unit);
            let runs = Runs {
                pods: own.map(|&(_, minor)| (0, minor)).collect(),
                statics: member.runs.statics.clone(),
                pool: None,
                ..member.runs
            };
            *sizes.entry(runs).or_default() += member.size;
        }
        let members = sizes.into_iter().map(|(runs, size)| Member::new(runs, size));
        Self {
            members: members.collect(),
            units: unit.map(|_| 0).into_iter().collect(),
            is_partial: self.units.len() > 1,
            ..*self
        }
    }

    /// The work of judging the piece, compared with a node that has a kube-proxy or two.
    pub(super) fn weight(&self) -> usize {
        let components = |member: &Member| 1 + member.runs.pods.len() + member.runs.statics.len();
        self.members
            .iter()
            .map(|member| components(member).div_ceil(3))
            .sum::<usize>()
            + self.units.len() / 2
    }

    /// The number of nodes and pods.
    pub(super) fn size(&self) -> u64 {
        self.members.iter().map(|member| member.size).sum()
    }
}

impl Runs {
    pub(super) fn nothing() -> Self {
        Self {
            kubelet: None,
            statics: Vec::new(),
            pods: Vec::new(),
            in_rollout: false,
            is_planned: false,
            follows: Follows::Nothing,
            is_unsure: false,
            pool: None,
        }
    }
}
