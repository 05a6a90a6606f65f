//! Finds the least work for small clusters by trying every step, with an independent implementation of the rules. It
//! uses neither the product's policy nor its planner.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap};

/// The highest numbers of nodes in a cluster, and of kube-proxies on a node.
pub(crate) const NODES: usize = 6;
const PROXIES: usize = 2;

/// A node: its kubelet, and its kube-proxies with the DaemonSet that updates them (`None`: a static pod).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TestNode {
    /// `None` if its version is unread.
    pub(crate) kubelet: Option<u16>,
    pub(crate) proxies: Vec<(u16, Option<usize>)>,
    /// Whether it has another static kube-proxy with an unread version that is required.
    pub(crate) is_unread: bool,
    /// For a control-plane node with one binary (k3s), the minor of its own apiserver.
    pub(crate) server: Option<u16>,
    /// Its pool, by label.
    pub(crate) pool: usize,
}

impl TestNode {
    pub(crate) fn new(kubelet: u16, proxies: Vec<(u16, Option<usize>)>) -> Self {
        Self {
            kubelet: Some(kubelet),
            proxies,
            ..Self::default()
        }
    }

    fn is_planned(&self) -> bool {
        self.kubelet.is_some() && !self.is_unread
    }
}

/// What the platform does by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Habit {
    /// kubeadm: it updates the first DaemonSet at the end of each hop.
    MovesKubeProxy,
    /// k0s: the same, and a kubelet may be only one minor behind.
    KeepsKubeletsNear,
    /// DOKS: it upgrades every node and the first DaemonSet at the end of each hop.
    MovesNodes,
    /// A policy file: a kube-proxy may be only this far from its kubelet.
    KeepsPairsNear(u8),
}

/// The options of the planner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a question of its own")]
pub(crate) struct Ways {
    pub(crate) step_one: bool,
    pub(crate) finish: bool,
    pub(crate) whole_pools: bool,
    pub(crate) keep_rollback: bool,
    /// The pools are managed node groups, which are never given a minor below one of their nodes.
    pub(crate) node_groups: bool,
    pub(crate) habit: Option<Habit>,
}

/// A cluster, and the target.
#[derive(Clone, Debug)]
pub(crate) struct World {
    pub(crate) lo: u16,
    pub(crate) hi: u16,
    pub(crate) target: u16,
    pub(crate) nodes: Vec<TestNode>,
    pub(crate) managers: Vec<u16>,
    pub(crate) ways: Ways,
}

/// The cost as one number with several fields, which are compared in order. Each has enough bits for small clusters.
pub(crate) type Cost = u128;

/// The fields, from the least to the most important, with their bits.
#[derive(Clone, Copy)]
enum Part {
    /// Minors that updates stay below the oldest apiserver.
    LowUpdates,
    /// Minors that rolls stay below the oldest apiserver.
    LowRolls,
    /// Hops after a roll.
    EarlyRolls,
    /// Three bits for each time; an earlier time costs more.
    EarlyUpdates,
    /// One bit for each time.
    EarlyWindows,
    /// Times with updates only.
    Alone,
    Updates,
    Windows,
    Rolls,
    /// With `--keep-rollback`: rolls that could have been later.
    Needless,
    /// With `--finish-nodes`: nodes and DaemonSets that do not end at the target.
    Unfinished,
    /// Broken rules before each hop that raises the newest apiserver, and at the end.
    Broken,
}

const BITS: [u32; 12] = [8, 10, 12, 27, 9, 4, 7, 4, 8, 8, 4, 10];

fn cost(part: Part, number: u16) -> Cost {
    let below: u32 = BITS[..part as usize].iter().sum();
    let number = Cost::from(number);
    assert!(number >> BITS[part as usize] == 0, "too much for its place");
    number << below
}

/// A state: the minor of everything that can move, and what has moved since the last hop. Unread and missing versions
/// are 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct State {
    pub(crate) lo: u8,
    hi: u8,
    kubelets: [u8; NODES],
    proxies: [[u8; PROXIES]; NODES],
    managers: [u8; 2],
    has_rolled: bool,
    has_updated: bool,
}

/// The broken rules, with one bit each for behind, newer, and too far from the kubelet.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Broken {
    kubelets: [u8; NODES],
    proxies: [[u8; PROXIES]; NODES],
    managers: [u8; 2],
}

const BEHIND: u8 = 1;
const NEWER: u8 = 2;
const APART: u8 = 4;

#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// Rolls a node, or all nodes of its pool that are below the minor.
    Roll(usize, u8),
    Update(usize, u8),
    Raise,
    /// Raises the managers by repeating an upgrade of kubeadm, which also updates the first DaemonSet.
    Repeat,
    Hop,
}

fn lag(own: u8) -> u8 {
    if own < 25 { 2 } else { 3 }
}

fn small(minor: u16) -> u8 {
    u8::try_from(minor).expect("a small number")
}

impl World {
    pub(crate) fn start(&self) -> State {
        let mut state = State {
            lo: small(self.lo),
            hi: small(self.hi),
            kubelets: [0; NODES],
            proxies: [[0; PROXIES]; NODES],
            managers: [0; 2],
            has_rolled: false,
            has_updated: false,
        };
        for (index, node) in self.nodes.iter().enumerate() {
            state.kubelets[index] = node.kubelet.map_or(0, small);
            for (at, proxy) in node.proxies.iter().enumerate() {
                state.proxies[index][at] = small(proxy.0);
            }
        }
        for (at, manager) in self.managers.iter().enumerate() {
            state.managers[at] = small(*manager);
        }
        state
    }

    fn pair_lag(&self, own: u8) -> u8 {
        match self.ways.habit {
            Some(Habit::KeepsPairsNear(near)) => near,
            _ => lag(own),
        }
    }

    fn kubelet_lag(&self, own: u8) -> u8 {
        match self.ways.habit {
            Some(Habit::KeepsKubeletsNear) => 1,
            _ => lag(own),
        }
    }

    /// The rules that are broken with apiservers from `lo` to `hi`. Nodes for which `is_own` is true are judged only by
    /// their own apiserver.
    fn broken(&self, state: &State, lo: u8, hi: u8, is_own: impl Fn(usize) -> bool) -> Broken {
        let mut broken = Broken {
            kubelets: [0; NODES],
            proxies: [[0; PROXIES]; NODES],
            managers: [0; 2],
        };
        let against = |own: u8, lag: u8| BEHIND * u8::from(own + lag < hi) + NEWER * u8::from(own > lo);
        for (index, node) in self.nodes.iter().enumerate() {
            let kubelet = state.kubelets[index];
            let is_own = is_own(index);
            if kubelet != 0 && !is_own {
                broken.kubelets[index] = against(kubelet, self.kubelet_lag(kubelet));
            }
            for (at, proxy) in node.proxies.iter().enumerate() {
                let own = state.proxies[index][at];
                let is_apart = kubelet != 0 && own.abs_diff(kubelet) > self.pair_lag(own);
                broken.proxies[index][at] = APART * u8::from(is_apart);
                if !(is_own && proxy.1.is_none()) {
                    broken.proxies[index][at] |= against(own, lag(own));
                }
            }
        }
        for (at, &manager) in state.managers.iter().enumerate().filter(|(_, it)| **it != 0) {
            broken.managers[at] = against(manager, 1);
        }
        broken
    }

    fn broken_now(&self, state: &State) -> Broken {
        self.broken(state, state.lo, state.hi, |_| false)
    }

    /// The apiserver on the node itself.
    fn own_apiserver(&self, state: &State, node: usize) -> Option<u8> {
        self.nodes[node].kubelet?;
        Some(small(self.nodes[node].server?).max(state.lo))
    }

    fn statics(&self, state: &State, node: usize) -> impl Iterator<Item = u8> {
        let proxies = self.nodes[node].proxies.iter().zip(state.proxies[node]);
        proxies.filter(|(proxy, _)| proxy.1.is_none()).map(|(_, own)| own)
    }

    /// Whether a node is upgraded together with its own apiserver.
    fn is_bound(&self, state: &State, node: usize) -> bool {
        self.own_apiserver(state, node).is_some_and(|own| {
            state.kubelets[node] == own
                && !self.nodes[node].is_unread
                && self.statics(state, node).all(|minor| minor == own)
        })
    }

    /// Whether the platform updates a DaemonSet in each hop.
    pub(crate) fn follows(&self, unit: usize) -> bool {
        let moves = matches!(
            self.ways.habit,
            Some(Habit::MovesKubeProxy | Habit::KeepsKubeletsNear | Habit::MovesNodes)
        );
        moves && unit == 0
    }

    /// The number of broken rules, counted for each object.
    fn left(&self, state: &State) -> u16 {
        let broken = self.broken_now(state);
        let mut left = 0;
        for index in 0..self.nodes.len() {
            let of_proxies = broken.proxies[index].iter().fold(0, |all, bits| all | bits);
            left += broken.kubelets[index].count_ones() + of_proxies.count_ones();
        }
        left += broken.managers.iter().map(|bits| bits.count_ones()).sum::<u32>();
        u16::try_from(left).expect("a small number")
    }

    /// The number of remaining hops.
    fn hops_left(&self, state: &State) -> u16 {
        self.target - u16::from(state.lo)
    }

    /// The nodes that a roll moves: all of a pool that is rolled as a whole.
    pub(crate) fn rolled(&self, state: &State, node: usize, to: u8) -> Vec<usize> {
        let is_in_pool =
            |other: usize| self.ways.whole_pools && self.nodes[other].pool == self.nodes[node].pool;
        let moves = |&other: &usize| {
            let is_meant = other == node || (self.nodes[node].is_planned() && is_in_pool(other));
            is_meant && self.differs(state, other, to)
        };
        (0..self.nodes.len()).filter(moves).collect()
    }

    /// Today's newest kubelet in the node group of a node, or 0.
    fn floor(&self, node: usize) -> u8 {
        let is_beside = |other: &&TestNode| self.ways.node_groups && other.pool == self.nodes[node].pool;
        let kubelets = self
            .nodes
            .iter()
            .filter(is_beside)
            .filter_map(|other| other.kubelet);
        kubelets.max().map_or(0, small)
    }

    /// Whether a roll to a minor changes a node. A kubelet never goes back; a static kube-proxy gets the minor of the
    /// roll.
    fn differs(&self, state: &State, node: usize, to: u8) -> bool {
        let kubelet = state.kubelets[node];
        self.nodes[node].is_planned()
            && (kubelet < to || kubelet == to && self.statics(state, node).any(|minor| minor != to))
    }

    fn bring(&self, state: &mut State, node: usize, to: u8) {
        state.kubelets[node] = to;
        for (at, proxy) in self.nodes[node].proxies.iter().enumerate() {
            if proxy.1.is_none() {
                state.proxies[node][at] = to;
            }
        }
    }

    /// Whether a hop has moved a node.
    pub(crate) fn is_pulled(&self, before: &State, after: &State, node: usize) -> bool {
        before.kubelets[node] != after.kubelets[node]
            || self.statics(before, node).ne(self.statics(after, node))
    }

    fn bring_unit(&self, state: &mut State, unit: usize, to: u8) {
        for (index, node) in self.nodes.iter().enumerate() {
            for (at, _) in node
                .proxies
                .iter()
                .enumerate()
                .filter(|(_, proxy)| proxy.1 == Some(unit))
            {
                state.proxies[index][at] = to;
            }
        }
    }

    fn pods(&self, state: &State, unit: usize) -> Vec<u8> {
        let nodes = self.nodes.iter().zip(state.proxies);
        let proxies = nodes.flat_map(|(node, minors)| node.proxies.iter().zip(minors));
        proxies
            .filter(|(proxy, _)| proxy.1 == Some(unit))
            .map(|(_, minor)| minor)
            .collect()
    }

    /// The pods of a DaemonSet that are too far from their kubelet: the node, and whether the pod is the older one.
    pub(crate) fn apart(&self, state: &State, unit: usize) -> Vec<(usize, bool)> {
        let (broken, mut apart) = (self.broken_now(state), Vec::new());
        for (index, node) in self.nodes.iter().enumerate() {
            for (at, proxy) in node.proxies.iter().enumerate() {
                if proxy.1 == Some(unit) && broken.proxies[index][at] & APART != 0 {
                    apart.push((index, state.proxies[index][at] < state.kubelets[index]));
                }
            }
        }
        apart
    }

    /// Whether a roll of a node cannot be later: it corrects a violation, it reaches the target, or the next hop would
    /// leave the node or one of its DaemonSets behind.
    fn is_needed(&self, state: &State, broken: &Broken, node: usize) -> bool {
        if self.hops_left(state) == 0 || broken.kubelets[node] != 0 || broken.proxies[node] != [0; PROXIES] {
            return true;
        }
        if state.hi > state.lo {
            return false;
        }
        let half = self.broken(state, state.lo, state.hi + 1, |_| false);
        let kubelet = state.kubelets[node];
        let is_held = |own: u8| {
            let saving = own + 1..=state.lo;
            own + lag(own) < state.hi + 1
                && !saving
                    .into_iter()
                    .any(|to| to + lag(to) > state.hi && to.abs_diff(kubelet) <= self.pair_lag(to))
        };
        half.kubelets[node] & BEHIND != 0
            || self.nodes[node]
                .proxies
                .iter()
                .enumerate()
                .any(|(at, proxy)| match proxy.1 {
                    None => half.proxies[node][at] & BEHIND != 0,
                    Some(_) => is_held(state.proxies[node][at]),
                })
    }

    /// The state after an action, and its cost; `None` if it is not allowed.
    pub(crate) fn act(&self, state: &State, action: &Action) -> Option<(State, Cost)> {
        let mut next = *state;
        let before = self.broken_now(state);
        let time = self.hops_left(state);
        let mut price = 0;
        match *action {
            Action::Roll(node, to) => {
                let moved = self.rolled(state, node, to);
                let floor = self.floor(node);
                let is_far = |&node: &usize| self.ways.step_one && to > floor.max(state.kubelets[node] + 1);
                if to > state.lo || to < floor || !moved.contains(&node) || moved.iter().any(is_far) {
                    return None;
                }
                let number = u16::try_from(moved.len()).expect("a small number");
                let is_early = self.ways.keep_rollback
                    && !moved.iter().any(|&node| self.is_needed(state, &before, node));
                // On k0s an upgrade that is under way is finished first.
                if is_early || self.ways.habit == Some(Habit::KeepsKubeletsNear) && state.lo < state.hi {
                    price += cost(Part::Needless, number);
                }
                if !state.has_rolled {
                    price += cost(Part::Windows, 1) + cost(Part::EarlyWindows, 1 << time);
                }
                price += cost(Part::Rolls, number)
                    + cost(Part::EarlyRolls, number * time)
                    + cost(Part::LowRolls, number * u16::from(state.lo - to));
                next.has_rolled = true;
                for node in moved {
                    self.bring(&mut next, node, to);
                }
            }
            Action::Update(unit, to) => {
                let pods = self.pods(state, unit);
                let is_up = pods.iter().all(|&pod| pod <= to) && pods.iter().any(|&pod| pod < to);
                if to > state.lo || !is_up {
                    return None;
                }
                price += cost(Part::Updates, 1)
                    + (cost(Part::EarlyUpdates, 1) << (3 * time))
                    + cost(Part::LowUpdates, u16::from(state.lo - to));
                self.bring_unit(&mut next, unit, to);
                next.has_updated = true;
            }
            Action::Raise | Action::Repeat => {
                if state
                    .managers
                    .iter()
                    .all(|&manager| manager == 0 || manager >= state.lo)
                {
                    return None;
                }
                for manager in next.managers.iter_mut().filter(|manager| **manager != 0) {
                    *manager = (*manager).max(state.lo);
                }
                if matches!(action, Action::Repeat) {
                    self.bring_unit(&mut next, 0, state.lo);
                }
            }
            Action::Hop => return self.hop(state, &before),
        }
        let now = self.broken_now(&next);
        (!now.adds_to(&before)).then_some((next, price))
    }

    /// The cost at the end of a time. Broken rules count before a hop that raises the newest apiserver.
    fn leave(&self, state: &State, is_counted: bool) -> Cost {
        let broken = if is_counted { self.left(state) } else { 0 };
        let alone = u16::from(state.has_updated && !state.has_rolled);
        cost(Part::Broken, broken) + cost(Part::Alone, alone)
    }

    fn hop(&self, state: &State, before: &Broken) -> Option<(State, Cost)> {
        if u16::from(state.lo) >= self.target {
            return None;
        }
        let to = state.lo + 1;
        let raises_newest = state.hi < to;
        if raises_newest {
            // In the middle of the hop, only some apiservers have moved.
            let half = self.broken(state, state.lo, to, |node| self.is_bound(state, node));
            if half.is_behind() || half.adds_to(before) {
                return None;
            }
        }
        let mut next = *state;
        (next.lo, next.hi) = (to, state.hi.max(to));
        (next.has_rolled, next.has_updated) = (false, false);
        for node in 0..self.nodes.len() {
            let is_pulled = match self.own_apiserver(state, node) {
                Some(own) => own < to && self.is_bound(state, node),
                None => {
                    self.ways.habit == Some(Habit::MovesNodes) && (1..=to).contains(&state.kubelets[node])
                }
            };
            if is_pulled {
                self.bring(&mut next, node, to);
            }
        }
        for unit in (0..self.units()).filter(|&unit| self.follows(unit)) {
            self.bring_unit(&mut next, unit, to);
        }
        // Bound nodes move first, then the DaemonSet, then the other nodes.
        let mut between = next;
        for node in 0..self.nodes.len() {
            let is_bound = self.is_bound(state, node);
            if !is_bound {
                between.kubelets[node] = state.kubelets[node];
            }
            for (at, proxy) in self.nodes[node].proxies.iter().enumerate() {
                if is_bound == proxy.1.is_some() {
                    between.proxies[node][at] = state.proxies[node][at];
                }
            }
        }
        let pairs = self.broken_now(&between).proxies.into_iter().flatten();
        if pairs
            .zip(before.proxies.into_iter().flatten())
            .any(|(now, before)| now & !before & APART != 0)
        {
            return None;
        }
        if raises_newest && self.is_pushed_apart(state, before, &next) {
            return None;
        }
        // The managers follow the apiservers in the hop.
        for manager in next.managers.iter_mut().filter(|manager| **manager != 0) {
            *manager = (*manager).max(to);
        }
        let is_legal = !self.broken_now(&next).adds_to(before);
        is_legal.then(|| (next, self.leave(state, raises_newest)))
    }

    /// Whether the distance of a pair that is too far apart increases.
    fn is_pushed_apart(&self, state: &State, before: &Broken, next: &State) -> bool {
        (0..self.nodes.len()).any(|node| {
            (0..PROXIES).any(|at| {
                let distance = |state: &State| state.proxies[node][at].abs_diff(state.kubelets[node]);
                before.proxies[node][at] & APART != 0 && distance(next) > distance(state)
            })
        })
    }

    /// The cost of the end, if the state is a valid end of the plan.
    pub(crate) fn end(&self, state: &State) -> Option<Cost> {
        let target = small(self.target);
        let lags = |manager: &u8| (1..target).contains(manager);
        if state.lo != target || state.hi != target || state.managers.iter().any(lags) {
            return None;
        }
        let mut price = self.leave(state, true);
        if self.ways.finish {
            let nodes = (0..self.nodes.len()).filter(|&node| self.differs(state, node, target));
            let units =
                (0..self.units()).filter(|&unit| self.pods(state, unit).iter().any(|&pod| pod < target));
            let late = nodes.count() + units.count();
            price += cost(Part::Unfinished, u16::try_from(late).expect("a small number"));
        }
        Some(price)
    }

    pub(crate) fn units(&self) -> usize {
        let proxies = self.nodes.iter().flat_map(|node| &node.proxies);
        proxies
            .filter_map(|proxy| proxy.1)
            .max()
            .map_or(0, |unit| unit + 1)
    }

    fn actions(&self, state: &State) -> Vec<Action> {
        let mut actions = vec![Action::Hop];
        if !self.managers.is_empty() {
            actions.push(Action::Raise);
        }
        let minors = state.kubelets.iter().chain(state.proxies.iter().flatten());
        let lowest = minors.filter(|minor| **minor != 0).min();
        for to in *lowest.unwrap_or(&state.lo)..=state.lo {
            actions.extend((0..self.units()).map(|unit| Action::Update(unit, to)));
            actions.extend((0..self.nodes.len()).map(|node| Action::Roll(node, to)));
        }
        actions
    }

    /// The same state with equal nodes in a fixed order, so that it is examined only once.
    fn in_order(&self, mut state: State) -> State {
        for one in 0..self.nodes.len() {
            for other in one + 1..self.nodes.len() {
                let runs = |state: &State, node: usize| (state.kubelets[node], state.proxies[node]);
                if self.nodes[one] == self.nodes[other] && runs(&state, one) > runs(&state, other) {
                    state.kubelets.swap(one, other);
                    state.proxies.swap(one, other);
                }
            }
        }
        state
    }

    /// Whether an upgrade of kubeadm has stopped after the apiservers, and before the managers and the DaemonSet.
    fn is_interrupted(&self) -> bool {
        let start = self.start();
        self.ways.habit == Some(Habit::MovesKubeProxy)
            && self.lo == self.hi
            && self.managers.iter().any(|&manager| manager < self.lo)
            && self.pods(&start, 0).iter().any(|&pod| pod < start.lo)
    }

    /// The state after an interrupted upgrade was repeated, which comes before anything else if it is legal there.
    fn repeated(&self) -> Option<State> {
        let after = self.act(&self.start(), &Action::Repeat).map(|(state, _)| state);
        after.filter(|_| self.is_interrupted())
    }

    /// Whether a kubelet must move before an interrupted upgrade is repeated. [`Self::least`] then pays for every
    /// update of the DaemonSet, also for the one that the repetition makes.
    pub(crate) fn repeats_later(&self) -> bool {
        self.is_interrupted() && self.repeated().is_none()
    }

    /// The least cost of all valid ways to the target; `None` if there is none.
    pub(crate) fn least(&self) -> Option<Cost> {
        let mut known: HashMap<State, Cost> = HashMap::new();
        let start = self.repeated().unwrap_or_else(|| self.start());
        // An end is a separate state, so that its cost is compared before it is accepted.
        let mut open = BinaryHeap::from([Reverse((0, false, start))]);
        while let Some(Reverse((cost, is_end, state))) = open.pop() {
            if is_end {
                return Some(cost);
            }
            if known.get(&state).is_some_and(|known| *known < cost) {
                continue;
            }
            if let Some(left) = self.end(&state) {
                open.push(Reverse((cost + left, true, state)));
            }
            for action in self.actions(&state) {
                if let Some((next, more)) = self.act(&state, &action) {
                    let (next, cost) = (self.in_order(next), cost + more);
                    if known.get(&next).is_none_or(|known| *known > cost) {
                        known.insert(next, cost);
                        open.push(Reverse((cost, false, next)));
                    }
                }
            }
        }
        None
    }
}

impl Broken {
    /// Whether a rule is broken here and not there.
    fn adds_to(&self, before: &Self) -> bool {
        let of = |broken: &Self| {
            let proxies = broken.proxies.into_iter().flatten();
            broken.kubelets.into_iter().chain(proxies).chain(broken.managers)
        };
        of(self).zip(of(before)).any(|(now, before)| now & !before != 0)
    }

    fn is_behind(&self) -> bool {
        let proxies = self.proxies.iter().flatten();
        self.kubelets.iter().chain(proxies).any(|bits| bits & BEHIND != 0)
    }
}
