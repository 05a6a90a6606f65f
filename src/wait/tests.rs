//! Tests of a wait over several states of a cluster. Those of a single look are in `tests/it/cli/wait.rs`.

use std::time::Duration;

use super::{Alarms, ConditionProgress, ObservedCluster, WaitTracker};
use crate::inventory::component::Component;
use crate::inventory::observed::{Connections, Listing, Observed, ObservedNode, ObservedPod};
use crate::inventory::read_gap::ReadFault;
use crate::inventory::tests::build::{NodeWords, cluster, inventory, leases, node, pod, proxy, static_pod};
use crate::platforms::general;
use crate::render;
use crate::report::Mode;

const OLD: &str = "v1.35.0";
const NEW: &str = "v1.36.0";

/// The progress at the last of these states.
fn progress_after(condition: &str, states: impl IntoIterator<Item = Observed>) -> ConditionProgress {
    let mut wait = WaitTracker::new(vec![condition.parse().unwrap()], Vec::new(), false);
    let mut last = Vec::new();
    for state in states {
        last = wait.check_conditions(ObservedCluster {
            inventory: &inventory(state),
            unread_controllers: None,
        });
    }
    last.remove(0)
}

#[track_caller]
fn assert_progress_line(progress: &ConditionProgress, holds: bool, line: &str) {
    assert_eq!(
        (
            progress.is_condition_met(),
            render::wait::wait_progress_line(progress, Mode::Live, &general::UNKNOWN).as_str()
        ),
        (holds, line)
    );
}

/// A managed cluster with these nodes. Its single pod shows that kube-system was read.
fn managed_cluster(nodes: impl IntoIterator<Item = ObservedNode>) -> Observed {
    cluster(NEW, nodes.into_iter().collect(), vec![pod("coredns")])
}

fn not_ready(mut node: ObservedNode) -> ObservedNode {
    node.ready = Some("False".to_owned());
    node
}

/// Two control-plane hosts and a worker, all upgraded, without the pod of that name.
fn hosts_without(gone: &str) -> Observed {
    let hosts = ["cp-1", "cp-2"];
    let components = [
        Component::KubeApiserver,
        Component::KubeControllerManager,
        Component::KubeScheduler,
    ];
    let pods = components.map(|it| hosts.map(|host| static_pod(it, host, NEW)));
    let pods = pods.into_iter().flatten().filter(|pod| pod.meta.name != gone);
    let nodes = hosts.map(|host| node(host, NEW).role("control-plane"));
    cluster(NEW, [&nodes[..], &[node("worker", NEW)]].concat(), pods.collect())
}

#[test]
fn a_control_plane_that_has_lost_an_instance_has_not_arrived() {
    let lost = |condition, pod| progress_after(condition, [hosts_without(""), hosts_without(pod)]);
    assert_progress_line(
        &lost("control-plane=1.36", "kube-scheduler-cp-2"),
        false,
        "control plane: 5 of 5 components run 1.36; 1 kube-scheduler now, 2 when the wait began",
    );
    for (condition, pod, holds) in [
        ("control-plane=1.36", "", true),
        ("control-plane=1.36", "kube-apiserver-cp-2", false),
        ("kube-apiserver=1.36", "kube-scheduler-cp-2", true),
        ("kube-scheduler=1.36", "kube-apiserver-cp-2", true),
        // A new kubelet restarts the pods of its host.
        ("node/cp-2=1.36", "kube-apiserver-cp-2", false),
        ("kubelet,node/cp-1=1.36", "kube-apiserver-cp-2", false),
        ("node/cp-2=1.36", "kube-scheduler-cp-2", true),
        ("node/worker=1.36", "kube-apiserver-cp-2", true),
    ] {
        assert_eq!(
            lost(condition, pod).is_condition_met(),
            holds,
            "{condition} without {pod}"
        );
    }
}

#[test]
fn hidden_apiservers_are_counted_by_their_leases() {
    let running = |count| Observed {
        leases: leases(count),
        connections: Some(Connections {
            tried: count,
            answered: count,
        }),
        ..managed_cluster([node("a", NEW)])
    };
    assert_progress_line(
        &progress_after("control-plane=1.36", [running(3), running(1)]),
        false,
        "control plane: 1 of 1 component runs 1.36; 1 kube-apiserver now, 3 when the wait began",
    );
    assert!(progress_after("control-plane=1.36", [running(3), running(1), running(3)]).is_condition_met());
    assert!(progress_after("kubelet=1.36", [running(3), running(1)]).is_condition_met());
}

#[test]
fn only_a_node_of_a_group_that_was_broken_at_an_old_version_may_stay_not_ready() {
    for (condition, before, holds) in [
        ("nodes=1.36", not_ready(node("a", OLD)), true),
        ("node/a*=1.36", not_ready(node("a", OLD)), true),
        ("node/a=1.36", not_ready(node("a", OLD)), false),
        // The node became NotReady during the step.
        ("nodes=1.36", node("a", OLD), false),
        ("nodes=1.36", not_ready(node("a", NEW)), false),
        ("nodes=1.36", not_ready(node("replaced", OLD)), false),
    ] {
        let case = format!("{condition} after {before:?}");
        let states = [
            managed_cluster([before]),
            managed_cluster([not_ready(node("a", NEW))]),
        ];
        assert_eq!(
            progress_after(condition, states).is_condition_met(),
            holds,
            "{case}"
        );
    }
}

fn proxy_on(node: &str, version: &str) -> ObservedPod {
    proxy(&format!("proxy-{node}"), node, &format!("x/kube-proxy:{version}"))
}

#[test]
fn a_node_between_two_kube_proxy_pods_has_not_arrived() {
    let with = |more: Option<ObservedPod>| {
        let pods = [proxy_on("a", NEW)].into_iter().chain(more);
        cluster(NEW, vec![node("a", NEW), node("b", NEW)], pods.collect())
    };
    let (old, new) = (|| with(Some(proxy_on("b", OLD))), with(Some(proxy_on("b", NEW))));
    assert_progress_line(
        &progress_after("ds/kube-proxy=1.36", [old(), with(None)]),
        false,
        "DaemonSet kube-proxy: 1 of 2 kube-proxies run 1.36; 1 without a kube-proxy pod",
    );
    assert!(progress_after("ds/kube-proxy=1.36", [old(), with(None), new]).is_condition_met());
    assert!(progress_after("ds/kube-proxy=1.36", [with(None), with(None)]).is_condition_met());
    // The pod of a DaemonSet is no part of a node's upgrade.
    assert!(progress_after("nodes=1.36", [old(), with(None)]).is_condition_met());
}

#[test]
fn a_pool_may_shrink_and_the_line_says_so() {
    let two = || managed_cluster([node("a", NEW), node("b", OLD)]);
    let one = || managed_cluster([node("a", NEW)]);
    assert_progress_line(
        &progress_after("nodes=1.36", [two(), one()]),
        true,
        "all nodes: 1 of 1 node runs 1.36; 2 nodes matched when the wait began",
    );
    assert_progress_line(
        &progress_after("nodes=1.36", [one(), two(), one()]),
        true,
        "all nodes: 1 of 1 node runs 1.36",
    );
}

#[test]
fn a_failed_read_is_not_the_start() {
    let failed = Observed {
        pods: Listing::Failed(ReadFault::Cut),
        ..hosts_without("")
    };
    let states = [failed, hosts_without(""), hosts_without("kube-apiserver-cp-2")];
    assert_progress_line(
        &progress_after("kube-apiserver=1.36", states),
        false,
        "kube-apiserver: 1 of 1 kube-apiserver runs 1.36; 1 kube-apiserver now, 2 when the wait began",
    );
}

/// The minutes at which a wait for all nodes warns, if node `b` has each of these states for three minutes.
fn warning_minutes(states: &[Option<&ObservedNode>]) -> Vec<u64> {
    let mut wait = WaitTracker::new(vec!["nodes=1.36".parse().unwrap()], Vec::new(), false);
    let (mut alarms, mut minutes) = (Alarms::default(), Vec::new());
    for (minute, own) in (0..).step_by(3).zip(states) {
        let state = managed_cluster([node("a", OLD)].into_iter().chain(own.cloned()));
        let inventory = &inventory(state);
        let all = wait.check_conditions(ObservedCluster {
            inventory,
            unread_controllers: None,
        });
        let now = Duration::from_secs(60 * minute);
        alarms.set_current_alarms(
            all.iter()
                .map(|it| render::wait::alarms_for_lasting_problems(it, &wait, inventory, "")),
            now,
        );
        minutes.extend(alarms.take_new_due_warnings(now).map(|_| minute));
    }
    minutes.extend(alarms.take_new_due_warnings(Duration::MAX).map(|_| TIMEOUT));
    minutes
}

const TIMEOUT: u64 = 120;

#[test]
fn a_worker_that_comes_or_goes_is_named_only_after_five_minutes() {
    let (ready, down) = (&node("b", NEW), &not_ready(node("b", NEW)));
    let host = &ObservedNode {
        cordoned: true,
        ..down.clone()
    };
    let (mut replaced, mut leaving) = (host.clone(), down.clone());
    replaced
        .meta
        .labels
        .push(("karpenter.sh/nodepool".to_owned(), "spot".to_owned()));
    leaving.meta.deleting = true;
    let server = down.clone().role("control-plane");
    let [ready, down, host, replaced, leaving, server] =
        [ready, down, host, &replaced, &leaving, &server].map(Some);
    for (states, minutes) in [
        (&[None, down, down, ready][..], &[][..]),
        (&[None, down, down, down, down], &[9]),
        (&[None, down, ready, down, down], &[TIMEOUT]),
        (&[ready, replaced, None, down, ready], &[]),
        (&[ready, leaving, leaving, leaving], &[]),
        (&[ready, down], &[3]),
        (&[ready, host], &[3]),
        (&[None, server], &[3]),
    ] {
        assert_eq!(warning_minutes(states), minutes, "{states:?}");
    }
}

/// The messages of a timeout are quoted in docs/troubleshooting.md.
#[test]
fn the_timeout_names_what_has_disappeared() {
    let proxied = cluster(NEW, vec![node("a", NEW)], vec![proxy_on("a", OLD)]);
    for (condition, states, message) in [
        (
            "control-plane=1.36",
            [hosts_without(""), hosts_without("kube-scheduler-cp-2")],
            "a kube-scheduler has not come back",
        ),
        (
            "kube-proxy=1.36",
            [proxied, managed_cluster([node("a", NEW)])],
            "a has no kube-proxy pod",
        ),
    ] {
        let now = inventory(states[1].clone());
        assert_eq!(
            render::wait::why_condition_is_unmet(&progress_after(condition, states), &now),
            format!("{condition} is not reached: {message}")
        );
    }
}
