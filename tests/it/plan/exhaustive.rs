//! Compares plans for all small clusters with the least work, which another program finds by trying everything. By
//! default each test takes an evenly distributed part of the clusters; `SKEW_RUNS=4000` takes all of them and prints
//! their number.

use crate::support::plans::solver::{Habit, TestNode, Ways, World};
use crate::support::random;

/// The first minor of a range of five: one where every kubelet may be three behind, and one that includes 1.25, below
/// which it may be two.
const WINDOWS: [u16; 2] = [30, 22];

/// Selects which clusters are tested.
struct Turns {
    what: &'static str,
    every: usize,
    seen: usize,
    taken: usize,
}

impl Turns {
    fn every(what: &'static str, every: usize) -> Self {
        Self {
            what,
            every: random::stride(every),
            seen: 0,
            taken: 0,
        }
    }

    fn next(&mut self, world: impl FnOnce() -> World) {
        if self.seen.is_multiple_of(self.every) {
            world().verify();
            self.taken += 1;
        }
        self.seen += 1;
    }
}

impl Drop for Turns {
    fn drop(&mut self) {
        eprintln!("{}: {} of {} clusters", self.what, self.taken, self.seen);
    }
}

#[derive(Clone, Copy)]
struct ControlPlane {
    first: u16,
    lo: u16,
    hi: u16,
    target: u16,
}

/// Apiservers at one minor or during an upgrade, with every later target in the range.
fn control_planes(first: u16) -> Vec<ControlPlane> {
    let last = first + 4;
    let mut found = Vec::new();
    for lo in first..=last {
        for hi in lo..=last.min(lo + 1) {
            let targets = (hi..=last).filter(|&target| target > lo);
            found.extend(targets.map(|target| ControlPlane {
                first,
                lo,
                hi,
                target,
            }));
        }
    }
    found
}

/// A node before the minors of the DaemonSets are chosen: its kube-proxy belongs to one of them, is static, or does not
/// exist.
type Kind = (u16, Option<u16>, Proxy);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Proxy {
    None,
    Static(u16),
    Of(usize),
}

fn workers(at: ControlPlane) -> Vec<Kind> {
    let kubelets = at.first..=at.first + 4;
    kubelets
        .flat_map(|kubelet| [0, 1].map(|unit| (kubelet, None, Proxy::Of(unit))))
        .collect()
}

/// Servers with the minor of their apiserver, and servers that lag behind it.
fn servers(at: ControlPlane) -> Vec<Kind> {
    let own = at.lo..=at.hi;
    let kubelets = own.flat_map(|own| [(own, own), (own - 1, own)]);
    kubelets
        .flat_map(|(kubelet, own)| {
            [Proxy::None, Proxy::Static(kubelet), Proxy::Of(0)].map(|proxy| (kubelet, Some(own), proxy))
        })
        .collect()
}

/// Nodes whose static kube-proxy has the kubelet's minor or another one.
fn with_statics(at: ControlPlane) -> Vec<Kind> {
    let kubelets = at.first..=at.first + 4;
    kubelets
        .flat_map(|kubelet| {
            [kubelet, kubelet - 1, kubelet + 1].map(|proxy| (kubelet, None, Proxy::Static(proxy)))
        })
        .collect()
}

/// Every selection of this size, ignoring the order.
fn sets(kinds: &[Kind], count: usize) -> Vec<Vec<Kind>> {
    let mut sets: Vec<(usize, Vec<Kind>)> = vec![(0, Vec::new())];
    for _ in 0..count {
        sets = sets
            .iter()
            .flat_map(|(from, set)| {
                (*from..kinds.len()).map(|next| (next, [set.as_slice(), &[kinds[next]]].concat()))
            })
            .collect();
    }
    sets.into_iter().map(|(_, set)| set).collect()
}

fn node((kubelet, server, proxy): Kind, units: [u16; 2]) -> TestNode {
    let proxies = match proxy {
        Proxy::None => Vec::new(),
        Proxy::Static(minor) => vec![(minor, None)],
        Proxy::Of(unit) => vec![(units[unit], Some(unit))],
    };
    TestNode {
        server,
        ..TestNode::new(kubelet, proxies)
    }
}

/// Verifies all clusters of this size with these nodes, with every combination of DaemonSet versions.
fn verify_all(
    turns: &mut Turns,
    count: usize,
    kinds: impl Fn(ControlPlane) -> Vec<Kind>,
    is_meant: impl Fn(&[Kind]) -> bool,
    ways: &[Ways],
) {
    for at in WINDOWS.into_iter().flat_map(control_planes) {
        for set in sets(&kinds(at), count) {
            let has = |unit: usize| set.iter().any(|kind| kind.2 == Proxy::Of(unit));
            // The two DaemonSets are interchangeable, so one order is enough.
            if !is_meant(&set) || has(1) && !has(0) {
                continue;
            }
            let minors = |unit: usize| if has(unit) { at.first..=at.first + 4 } else { 0..=0 };
            for (one, other) in minors(0).flat_map(|one| minors(1).map(move |other| (one, other))) {
                for &ways in ways {
                    turns.next(|| World {
                        lo: at.lo,
                        hi: at.hi,
                        target: at.target,
                        nodes: set.iter().map(|&kind| node(kind, [one, other])).collect(),
                        managers: Vec::new(),
                        ways,
                    });
                }
            }
        }
    }
}

const LEAST: Ways = Ways {
    step_one: false,
    finish: false,
    whole_pools: false,
    keep_rollback: false,
    habit: None,
    node_groups: false,
};

#[test]
fn workers_under_two_daemon_sets() {
    let mut turns = Turns::every("workers under two DaemonSets", 1_997);
    for count in 1..=4 {
        verify_all(&mut turns, count, workers, |_| true, &[LEAST]);
    }
}

#[test]
fn servers_beside_workers() {
    let mut turns = Turns::every("servers beside workers", 1_997);
    let kinds = |at| [workers(at), servers(at)].concat();
    for count in 1..=3 {
        let has_server = |set: &[Kind]| set.iter().any(|kind| kind.1.is_some());
        verify_all(&mut turns, count, kinds, has_server, &[LEAST]);
    }
}

#[test]
fn static_kube_proxies() {
    let mut turns = Turns::every("static kube-proxies", 119);
    for count in 1..=3 {
        verify_all(&mut turns, count, with_statics, |_| true, &[LEAST]);
    }
}

#[test]
fn every_way_to_plan() {
    let ways = [
        Ways {
            step_one: true,
            ..LEAST
        },
        Ways {
            finish: true,
            ..LEAST
        },
        Ways {
            whole_pools: true,
            ..LEAST
        },
        Ways {
            keep_rollback: true,
            ..LEAST
        },
        Ways {
            habit: Some(Habit::MovesKubeProxy),
            ..LEAST
        },
        Ways {
            habit: Some(Habit::MovesNodes),
            ..LEAST
        },
        Ways {
            habit: Some(Habit::KeepsKubeletsNear),
            step_one: true,
            finish: true,
            ..LEAST
        },
        Ways {
            finish: true,
            keep_rollback: true,
            ..LEAST
        },
        Ways {
            whole_pools: true,
            step_one: true,
            finish: true,
            ..LEAST
        },
    ];
    let mut turns = Turns::every("every way to plan", 3_191);
    let kinds = |at| [workers(at), servers(at), with_statics(at)].concat();
    for count in 1..=2 {
        verify_all(&mut turns, count, kinds, |_| true, &ways);
    }
}

#[test]
fn managers_wherever_they_are() {
    let mut turns = Turns::every("managers", 7);
    for at in WINDOWS.into_iter().flat_map(control_planes) {
        // A manager newer than the target is an obstacle, which the stories cover.
        for first in at.first..=at.target {
            for second in first..=at.target {
                for kubelet in at.first..=at.first + 4 {
                    turns.next(|| World {
                        lo: at.lo,
                        hi: at.hi,
                        target: at.target,
                        nodes: vec![TestNode::new(kubelet, Vec::new())],
                        managers: vec![first, second],
                        ways: LEAST,
                    });
                }
            }
        }
    }
}
