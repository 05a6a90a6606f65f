//! Faults of a real control plane in the middle of a list. Only the last node blocks the target, so a list that is cut
//! without notice would give a wrong "ready".

use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, sleep};
use std::time::Duration;

use serde_json::{Value, json};

use crate::server::control_planes::{BREAKABLE, SINGLE, UNCACHED};
use crate::support::front::tap;
use crate::support::objects::{Object, grant, kube_proxy, node};
use crate::support::outcome::Program;
use crate::support::report::Report;
use crate::support::waiting::{wait_until, with_growing_limit};

const NODES: usize = 120;
const USER: &str = "system:serviceaccount:default:reader";

fn account() -> Object {
    Object::new("v1", "ServiceAccount", Some("default"), "reader")
}

fn cluster(nodes: usize) -> Vec<Object> {
    let mut objects: Vec<_> = (1..nodes)
        .map(|number| node(&format!("n-{number:03}"), "v1.37.0"))
        .collect();
    objects.extend([
        node("z-old", "v1.34.0"),
        kube_proxy("n-001", "v1.37.0"),
        account(),
    ]);
    for (group, resource) in [
        ("", "nodes"),
        ("", "pods"),
        ("coordination.k8s.io", "leases"),
        ("apps", "daemonsets"),
    ] {
        objects.extend(grant(USER, None, group, resource));
    }
    objects
}

/// The report of a run in which `fault` happens after some pages, and the log of its requests.
fn with_fault(timeout: &str, fault: fn(), repair: fn()) -> (Report, String) {
    let scenario = BREAKABLE.scenario(cluster(NODES));
    let state = Mutex::new((0, Some(fault)));
    let address = tap(scenario.address(), move |size| {
        let (sent, fault) = &mut *state.lock().unwrap();
        *sent += size;
        if let Some(fault) = fault.take_if(|_| *sent > 50_000) {
            fault();
        }
    });
    let token = json!({"token": scenario.token("default", "reader")});
    let user = scenario
        .admin_at(&address)
        .changed("reader", |config| config["users"][0]["user"] = token);
    let outcome = Program::skew(&user)
        .args([
            "--target=1.38",
            "--chunk-size=5",
            "-ojson",
            "-v=6",
            "--request-timeout",
            timeout,
        ])
        .run();
    repair();
    let log = outcome.stderr.clone();
    (outcome.report(), log)
}

#[track_caller]
fn is_cut(report: &Report, reason: &str) {
    assert_eq!(report.verdict(), ("unknown", Some(2)));
    assert!(
        (1..NODES).contains(&report.json["nodes"].as_array().unwrap().len()),
        "what was read is kept"
    );
    let names_it = |gap: &Value| gap["required"] == true && gap.to_string().contains(reason);
    assert!(
        report.gap_values().iter().any(names_it),
        "{:#}",
        report.json["notAssessed"]
    );
}

#[track_caller]
fn is_complete(report: &Report, nodes: usize) {
    assert_eq!(report.verdict(), ("blocked", Some(2)));
    assert_eq!(report.json["nodes"].as_array().unwrap().len(), nodes);
    assert!(
        report.gaps().iter().all(|(_, required, _)| !required),
        "{:?}",
        report.gaps()
    );
}

#[test]
fn the_apiserver_is_killed() {
    is_cut(
        &with_fault("2m", || BREAKABLE.kill(0), || BREAKABLE.replace(0, UNCACHED)).0,
        "nodes",
    );
}

#[test]
fn etcd_stops() {
    with_growing_limit(4, |seconds| {
        let (report, _) = with_fault(
            &format!("{seconds}s"),
            || BREAKABLE.signal("etcd", "STOP"),
            || BREAKABLE.signal("etcd", "CONT"),
        );
        is_cut(&report, &format!("within {seconds}"));
    });
}

#[test]
fn the_right_to_list_is_removed() {
    let remove = || {
        BREAKABLE.api().delete(&grant(USER, None, "", "nodes"));
        let reader = BREAKABLE.admin();
        let list = || Program::kubectl(&reader).args(["get", "--raw=/api/v1/nodes?limit=1", "--as", USER]);
        wait_until("the right is gone", || list().run().stderr.contains("Forbidden"));
    };
    is_cut(&with_fault("2m", remove, || ()).0, "403");
}

#[test]
fn the_token_expires() {
    let expire = || {
        BREAKABLE.api().delete(&[account()]);
        // The apiserver caches a successful login for ten seconds.
        sleep(Duration::from_secs(11));
    };
    is_cut(&with_fault("2m", expire, || ()).0, "401");
}

#[test]
fn etcd_is_compacted() {
    let (report, log) = with_fault("2m", || BREAKABLE.compact(), || ());
    assert!(log.contains("410 Gone"), "{log}");
    is_complete(&report, NODES);
}

#[test]
fn up_to_a_hundred_changes_a_second_for_fifty_runs() {
    let scenario = SINGLE.scenario(cluster(NODES));
    let is_over = AtomicBool::new(false);
    let outcomes = thread::scope(|scope| {
        for offset in 0..2 {
            let is_over = &is_over;
            scope.spawn(move || {
                for number in (offset..)
                    .step_by(2)
                    .take_while(|_| !is_over.load(Ordering::Relaxed))
                {
                    SINGLE.api().upgrade(
                        &format!("n-{:03}", 1 + number % (NODES - 1)),
                        &format!("v1.37.{number}"),
                    );
                    sleep(Duration::from_millis(15));
                }
            });
        }
        let flags = [
            "--target=1.38",
            "--chunk-size=7",
            "-ojson",
            "--kubectl-version=v1.37.0",
        ];
        let outcomes = [(); 50].map(|()| scenario.skew().args(flags).run());
        is_over.store(true, Ordering::Relaxed);
        outcomes
    });
    for outcome in outcomes {
        is_complete(&outcome.report(), NODES);
    }
}

#[test]
fn a_kilobyte_a_second() {
    let scenario = SINGLE.scenario(cluster(2));
    let address = tap(scenario.address(), |size| {
        sleep(Duration::from_millis(size as u64));
    });
    is_complete(
        &Program::skew(&scenario.admin_at(&address))
            .arg("--target=1.38")
            .report(),
        2,
    );
}

#[test]
fn a_node_of_one_mebibyte_and_clocks_that_are_wrong_by_a_day() {
    let mut scenario = SINGLE.scenario(cluster(2));
    let image = |number| json!({"names": [format!("example.com/{number:0>250}:1")]});
    scenario.add([node("large", "v1.34.0").with("/status/images", (0..4_000).map(image).collect())]);
    for (name, hours) in [("ahead", 24), ("behind", -24)] {
        let time = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(hours);
        scenario.add([
            node(name, "v1.34.0").with("/status/conditions/0/lastHeartbeatTime", time.to_string().into())
        ]);
    }
    let report = scenario.skew().arg("--target=1.38").report();
    is_complete(&report, 5);
    assert_eq!(
        report.finding("version-skew/kubelet-post-upgrade").unwrap().1,
        ["ahead", "behind", "large", "z-old"]
    );
}
