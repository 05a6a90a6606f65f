//! Random larger clusters with mixed kube-proxies, unread versions, servers, pools, platforms and all options of the
//! planner.

use proptest::prelude::*;
use proptest::test_runner::TestRunner;

use crate::support::plans::solver::{Habit, TestNode, Ways, World};
use crate::support::random;

fn node(first: u16, span: u16, servers: (u16, u16)) -> impl Strategy<Value = TestNode> {
    let minors = first..first + span;
    let proxy = (
        minors.clone(),
        prop_oneof![Just(None), Just(Some(0)), Just(Some(0)), Just(Some(1))],
    );
    let proxies = proptest::collection::vec(proxy, 0..=2);
    (minors, proxies, 0..24u8, 0..2usize).prop_map(move |(kubelet, mut proxies, what, pool)| {
        let own = if pool == 0 { servers.0 } else { servers.1 };
        let is_server = (2..6).contains(&what);
        let kubelet = if is_server {
            own - u16::from(what == 2)
        } else {
            kubelet
        };
        if is_server {
            // A static kube-proxy on a server has the server's minor.
            for proxy in proxies.iter_mut().filter(|proxy| proxy.1.is_none()) {
                proxy.0 = kubelet;
            }
        }
        TestNode {
            kubelet: (what != 0).then_some(kubelet),
            proxies,
            is_unread: what == 1,
            server: is_server.then_some(own),
            pool,
        }
    })
}

fn ways() -> impl Strategy<Value = Ways> {
    let habit = prop_oneof![
        4 => Just(None),
        1 => Just(Some(Habit::MovesKubeProxy)),
        1 => Just(Some(Habit::KeepsKubeletsNear)),
        1 => Just(Some(Habit::MovesNodes)),
    ];
    let flag = || prop_oneof![3 => Just(false), 1 => Just(true)];
    (flag(), flag(), flag(), flag(), habit).prop_map(
        |(step_one, finish, whole_pools, keep_rollback, habit)| Ways {
            step_one,
            finish,
            whole_pools,
            keep_rollback,
            habit,
            node_groups: false,
        },
    )
}

fn world(nodes: usize, span: u16, hops: u16) -> impl Strategy<Value = World> {
    prop_oneof![Just(30u16), Just(21), Just(23)].prop_flat_map(move |first| {
        (first..first + span, 0..=1u16).prop_flat_map(move |(lo, spread)| {
            let nodes = proptest::collection::vec(node(first, span, (lo, lo + spread)), 1..=nodes);
            let managers = proptest::collection::vec(0..=1u16, 0..=2);
            (nodes, 0..=hops - spread, managers, ways()).prop_map(move |(nodes, ahead, managers, ways)| {
                World {
                    lo,
                    hi: lo + spread,
                    target: lo + spread + ahead,
                    nodes,
                    managers: managers.into_iter().map(|behind| lo - behind).collect(),
                    ways,
                }
            })
        })
    })
}

fn verify(cases: u32, world: impl Strategy<Value = World>) {
    let verified = TestRunner::new(random::config(cases)).run(&world, |world| {
        world.verify();
        Ok(())
    });
    verified.expect("every plan is the least");
}

#[test]
fn up_to_three_nodes_over_seven_minors() {
    verify(100, world(3, 7, 4));
}

#[test]
fn up_to_five_nodes_over_five_minors() {
    verify(25, world(5, 5, 4));
}

#[test]
fn whole_pools_of_nodes_that_a_hop_can_move() {
    let worlds = (world(3, 5, 3), any::<bool>()).prop_map(|(mut world, are_servers)| {
        world.ways.whole_pools = true;
        if are_servers {
            for node in &mut world.nodes {
                node.server = Some(world.lo);
            }
        } else {
            world.ways.habit = Some(Habit::MovesNodes);
        }
        world
    });
    verify(75, worlds);
}

/// A machine may lag, keep up or be ahead, and its static kube-proxy may differ from its kubelet.
#[test]
fn whole_pools_of_workers_and_machines() {
    let roles = proptest::collection::vec(0..3u8, 4);
    let worlds = (world(4, 5, 5), roles).prop_map(|(mut world, roles)| {
        world.ways.whole_pools = true;
        for (node, role) in world.nodes.iter_mut().zip(roles) {
            node.pool = 0;
            node.server = [None, Some(world.lo), Some(world.hi)][usize::from(role)];
        }
        world
    });
    verify(75, worlds);
}

/// A roll of the pool to 1.25 also takes the static kube-proxy of the node that is already there back to 1.25.
#[test]
fn a_whole_pool_includes_a_node_whose_static_kube_proxy_is_ahead() {
    let server = |minor, node| TestNode {
        server: Some(minor),
        ..node
    };
    let unread = TestNode {
        proxies: vec![(27, Some(0)), (25, Some(1))],
        ..TestNode::default()
    };
    let world = World {
        lo: 26,
        hi: 27,
        target: 30,
        nodes: vec![
            server(27, unread),
            server(26, TestNode::new(26, vec![(23, Some(0))])),
            TestNode::new(25, vec![(26, None), (26, None)]),
            server(27, TestNode::new(24, vec![(27, Some(0))])),
        ],
        managers: Vec::new(),
        ways: Ways {
            step_one: true,
            finish: true,
            whole_pools: true,
            habit: Some(Habit::MovesNodes),
            ..Ways::default()
        },
    };
    world.verify();
}

#[test]
fn node_groups_whose_nodes_differ() {
    let worlds = (world(4, 5, 4), any::<(bool, bool)>()).prop_map(|(mut world, (whole_pools, step_one))| {
        world.ways = Ways {
            step_one,
            whole_pools,
            node_groups: true,
            ..world.ways
        };
        world
    });
    verify(100, worlds);
}

#[test]
fn an_interrupted_kubeadm_upgrade_with_a_kubelet_that_is_out_of_policy() {
    let worlds = (world(1, 5, 2), 1..=5u16).prop_map(|(mut world, lag)| {
        (world.hi, world.managers) = (world.lo, vec![world.lo - 1]);
        world.ways.habit = Some(Habit::MovesKubeProxy);
        for node in &mut world.nodes {
            node.server = None;
        }
        world
            .nodes
            .push(TestNode::new(world.lo - 4, vec![(world.lo - lag, Some(0))]));
        world
    });
    verify(
        20,
        worlds.prop_filter("it can be repeated at once", World::repeats_later),
    );
}

#[test]
fn a_forgotten_kube_proxy_is_updated_before_nodes_move_away_from_it() {
    let worlds = (world(3, 5, 2), 5..=7u16).prop_map(|(mut world, lag)| {
        for node in &mut world.nodes {
            node.proxies.truncate(1);
            node.proxies.push((world.lo - lag, Some(1)));
        }
        world
    });
    verify(60, worlds);
}

#[test]
fn up_to_six_nodes_over_eight_hops() {
    verify(1, world(6, 4, 8));
}

/// Updates before the hops 1, 2 and 2 are later than before 1, 1 and 3.
#[test]
fn the_latest_updates_are_not_always_in_the_latest_times() {
    let server = TestNode {
        server: Some(27),
        ..TestNode::new(27, vec![(21, Some(1))])
    };
    let world = World {
        lo: 27,
        hi: 28,
        target: 30,
        nodes: vec![TestNode::new(23, vec![(21, Some(0))]), server],
        managers: Vec::new(),
        ways: Ways {
            habit: Some(Habit::MovesNodes),
            ..Ways::default()
        },
    };
    world.verify();
}

/// If the platform moves the nodes, most times have updates only.
#[test]
fn up_to_three_nodes_that_the_platform_moves() {
    let moved = world(3, 7, 7).prop_map(|mut world| {
        world.ways.habit = Some(Habit::MovesNodes);
        world
    });
    verify(50, moved);
}

/// With a tight pair rule the updates depend on the rolls, and fewer windows may cost more updates.
#[test]
fn up_to_three_nodes_whose_kube_proxies_must_stay_near() {
    let near = (world(3, 4, 6), 1..=2u8).prop_map(|(mut world, near)| {
        world.ways.habit = Some(Habit::KeepsPairsNear(near));
        world
    });
    verify(150, near);
}

#[test]
fn of_the_sets_with_the_fewest_windows_the_one_with_the_fewest_updates_is_taken() {
    for first in [0, 1] {
        let nodes = [(28, 29, first), (28, 28, 1), (29, 27, 1)];
        let nodes = nodes.map(|(kubelet, proxy, unit)| TestNode::new(kubelet, vec![(proxy, Some(unit))]));
        let ways = Ways {
            habit: Some(Habit::KeepsPairsNear(1)),
            ..Ways::default()
        };
        World {
            lo: 30,
            hi: 30,
            target: 36,
            nodes: nodes.to_vec(),
            managers: Vec::new(),
            ways,
        }
        .verify();
    }
}

#[test]
fn a_roll_is_not_delayed_until_it_is_no_longer_needed() {
    let nodes = vec![
        TestNode::new(26, vec![(25, Some(1)), (23, Some(0))]),
        TestNode::new(23, vec![(24, Some(0))]),
    ];
    let ways = Ways {
        finish: true,
        keep_rollback: true,
        ..Ways::default()
    };
    World {
        lo: 27,
        hi: 28,
        target: 31,
        nodes,
        managers: vec![27],
        ways,
    }
    .verify();
}

#[test]
fn a_roll_that_would_help_only_one_of_two_daemon_sets_needs_no_window() {
    let nodes = vec![TestNode::new(24, vec![(29, Some(1)), (28, Some(0))])];
    let ways = Ways {
        habit: Some(Habit::MovesNodes),
        ..Ways::default()
    };
    World {
        lo: 25,
        hi: 25,
        target: 32,
        nodes,
        managers: Vec::new(),
        ways,
    }
    .verify();
}

#[test]
fn another_roll_may_save_updates_of_both_daemon_sets() {
    let nodes = vec![TestNode {
        server: Some(27),
        ..TestNode::new(26, vec![(25, Some(0)), (25, Some(1))])
    }];
    let ways = Ways {
        finish: true,
        keep_rollback: true,
        habit: Some(Habit::KeepsPairsNear(1)),
        ..Ways::default()
    };
    World {
        lo: 26,
        hi: 27,
        target: 29,
        nodes,
        managers: Vec::new(),
        ways,
    }
    .verify();
}

#[test]
fn a_server_under_two_daemon_sets_needs_no_time_of_its_own() {
    let server = TestNode {
        server: Some(24),
        ..TestNode::new(23, vec![(21, Some(1)), (21, Some(0))])
    };
    let nodes = vec![TestNode::new(23, vec![(21, Some(0)), (23, None)]), server];
    let ways = Ways {
        keep_rollback: true,
        habit: Some(Habit::KeepsPairsNear(1)),
        ..Ways::default()
    };
    World {
        lo: 24,
        hi: 24,
        target: 30,
        nodes,
        managers: Vec::new(),
        ways,
    }
    .verify();
}
