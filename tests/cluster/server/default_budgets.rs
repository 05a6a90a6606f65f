//! A run with a target reads the disruption budgets without being asked, and lists only the pods that they can hold.

use serde_json::{Value, json};

use super::risks::{app, budget, budgets, nodes, of_app, strict};
use crate::server::control_planes::SINGLE;
use crate::support::objects::{Object, bind};
use crate::support::outcome::Program;
use crate::support::servers::repository;

/// The first step upgrades the pool `old`.
const DRAINS: [&str; 3] = ["--target=1.38", "--pool-label=pool", "--policy=upstream"];
const OFF: &str = "--check-drains=false";
const UNCHECKED: &str = "add-ons, drains";

/// The lines of a log that are about a list of the pods of budgets.
fn lists_of_pods(log: &str) -> Vec<&str> {
    log.lines().filter(|it| it.contains("Pending")).collect()
}

#[test]
fn the_first_report_names_a_budget_and_keeps_its_exit_code() {
    let cluster = SINGLE.scenario(nodes().into_iter().chain(strict("db", "old-1")));
    for flags in [&[][..], &["-omarkdown"], &["--preflight"], &["--fail-on=never"]] {
        let [default, off] =
            [None, Some(OFF)].map(|it| cluster.skew().args(DRAINS).args(flags).args(it).run());
        assert!(
            default.stdout.contains("PodDisruptionBudget shop/db") && !default.stdout.contains(UNCHECKED),
            "{}",
            default.stdout
        );
        assert!(!off.stdout.contains("shop/db"), "{}", off.stdout);
        assert_eq!((default.code, default.stderr), (off.code, off.stderr));
    }
    // This plan drains no node.
    let [default, off] = [None, Some(OFF)].map(|it| {
        cluster
            .skew()
            .args(["--target=1.37", "--allow-reached"])
            .args(it)
            .run()
            .stdout
    });
    assert_eq!(default, off);
}

#[test]
fn budgets_are_requested_by_default_only_for_a_plan_whose_risks_decide_no_exit_code() {
    let cluster = SINGLE.scenario(nodes().into_iter().chain(strict("db", "old-1")));
    for (words, is_asked) in [
        ("-t1.38", true),
        ("-t1.38 --all-contexts", true),
        ("-t1.38 -orunbook", true),
        ("-t1.38 --fail-on-risk --check-drains", true),
        ("-ojson", false),
        ("-t1.38 --check-drains=false", false),
        ("-t1.38 -orunbook --check-drains=false", false),
        ("-t1.38 --fail-on-risk", false),
        ("-t1.37 --verify", false),
        ("-t1.37 --allow-reached --until=ready", false),
        ("save -", false),
        ("wait nodes=1.34 --timeout=0", false),
    ] {
        let log = cluster.skew().args(words.split(' ')).arg("-v=6").run().stderr;
        assert!(
            log.contains("/api/v1/nodes") && !log.contains("controlnodes"),
            "{log}"
        );
        assert_eq!(log.contains("/poddisruptionbudgets"), is_asked, "{words}: {log}");
    }
}

#[test]
fn the_shipped_role_gets_the_report_that_it_would_get_without_budgets() {
    let mut cluster = SINGLE.scenario(nodes().into_iter().chain(strict("db", "old-1")));
    let shipped = std::fs::read_to_string(repository().join("plugin-manifest/rbac.yaml")).unwrap();
    let objects = serde_saphyr::from_multiple::<Value>(&shipped)
        .unwrap()
        .into_iter();
    for role in objects
        .map(Object::from_json)
        .filter(|it| it.kind().ends_with("Role"))
    {
        cluster.add([bind("first-run", &role), role]);
    }
    let user = cluster.user("first-run");
    let skew = || Program::skew(&user).args(DRAINS);
    let [default, off] = [None, Some(OFF)].map(|it| skew().args(it).run());
    assert!(default.stdout.contains(UNCHECKED), "{}", default.stdout);
    assert_eq!(
        (default.code, default.stdout, default.stderr),
        (off.code, off.stdout, off.stderr)
    );
    assert_eq!(skew().report().json["notChecked"], json!([]));
}

#[test]
fn no_pod_is_listed_for_budgets_that_cannot_hold_one() {
    let relaxed = ["db", "web", "cache"]
        .map(|name| [budget("shop", name, of_app(name), 1), app("shop", name, "old-1")]);
    let mut cluster = SINGLE.scenario([nodes(), relaxed.concat()].concat());
    for flag in [None, Some("--check-drains")] {
        let ran = cluster.skew().args(DRAINS).arg("-v=6").args(flag).run();
        assert!(ran.stderr.contains("/poddisruptionbudgets") && !ran.stdout.contains(UNCHECKED));
        assert_eq!(lists_of_pods(&ran.stderr), [""; 0]);
    }
    cluster.add([budget(
        "shop",
        "tier",
        json!({"matchLabels": {"tier": "gold"}}),
        1,
    )]);
    let log = cluster.skew().args(DRAINS).arg("-v=6").run().stderr;
    let lists = lists_of_pods(&log);
    assert!(
        !lists.is_empty() && lists.iter().all(|it| it.contains("labelSelector=")),
        "{log}"
    );
}

#[test]
fn after_two_hundred_lists_it_keeps_what_it_has_found() {
    // Budgets with different label keys share no list.
    let many = (0..210).flat_map(|number| {
        let key = format!("k{number:03}");
        [
            budget("shop", &key, json!({"matchLabels": {&key: "1"}}), 0),
            app("shop", &key, "old-1").label(&key, "1"),
        ]
    });
    let cluster = SINGLE.scenario(nodes().into_iter().chain(many));
    let ran = cluster.skew().args(DRAINS).arg("-v=6").run();
    assert!(
        ran.stdout.contains("shop/k000") && ran.stdout.contains(UNCHECKED),
        "{}",
        ran.stdout
    );
    assert!(lists_of_pods(&ran.stderr).len() < 200);
    let asked = cluster.skew().args(DRAINS).arg("--check-drains").report();
    assert_eq!(budgets(&asked).len(), 210);
}
