//! On every platform, in first and reprinted runbooks of random upgrades: each command has its precautions above it, and
//! each wait fails before its change and holds after it.

mod mixed_managers;
mod unwell_hosts;

use serde_json::Value;

use crate::runbook::commands::waits::{gates, waits};
use crate::runbook::support::clusters::{MANAGED, Page, SELF_MANAGED};
use crate::runbook::support::world::{Case, World, installed, names, on_each, release, steps};

const BACKUP: &str = "**Back up ";

/// The commands that can do harm, with what must stand once above the first of each.
const PRECAUTIONS: [(&str, &[&str]); 10] = [
    (
        "sudo kubeadm upgrade apply",
        &[BACKUP, "Static pod manifests and", "has run 3.5.26"],
    ),
    ("talosctl --nodes", &[BACKUP, "reapplies all bootstrap"]),
    (
        "k0sctl apply --config",
        &[BACKUP, "overwrites the controllers' configuration"],
    ),
    ("restart rke2-server", &[BACKUP, "Never install ahead"]),
    ("restart k3s &&", &[BACKUP]),
    ("--ignore-daemonsets --context", &["Try the drains"]),
    ("aws eks update-cluster-version", &["upgrade insights"]),
    ("--node-pool ", &["GKE deletes the pods"]),
    ("az aks upgrade", &["upgrade channel to `none`"]),
    ("kops rolling-update cluster \"", &["must show no pending change"]),
];

/// The commands that can stop, with the symptom that must stand once under "If a step fails".
const RECOVERY: [(&str, &str); 3] = [
    ("--ignore-daemonsets --context", "Cannot evict pod"),
    ("aws eks update-nodegroup-version", "times out after 40 minutes"),
    ("sudo kubeadm upgrade apply", "[ERROR CreateJob]"),
];

/// How a step says that the cluster cannot show its change, or may show it already.
const CANNOT_SHOW: [&str; 3] = [
    "so the wait is only for",
    "may end too early",
    "An earlier command has started",
];

fn check_precautions(page: &Page) {
    for (command, texts) in PRECAUTIONS.iter().filter(|it| page.0.contains(it.0)) {
        for text in *texts {
            // A later step asks for its own backup.
            let firsts = page
                .0
                .lines()
                .filter(|line| line.contains(text) && !line.contains(" again."));
            assert!(
                page.0.find(text) < page.0.find(command) && firsts.count() == 1,
                "{text}:\n{}",
                page.0
            );
        }
    }
    for (command, symptom) in RECOVERY {
        assert_eq!(
            page.0.matches(symptom).count(),
            usize::from(page.0.contains(command)),
            "{}",
            page.0
        );
        if page.0.contains(command) {
            page.has_in_order(&[command, "## If a step fails", symptom]);
        }
    }
    for step in page.steps() {
        if let Some((above, _)) = step.0.split_once("sudo kubeadm upgrade apply") {
            assert_eq!(
                above.matches("--encryption-provider-config").count(),
                1,
                "{}",
                page.0
            );
        }
    }
    if let Some((above, _)) = page.0.split_once("sudo kubeadm upgrade node") {
        assert!(above.contains("--patches"), "{}", page.0);
    }
    for client in ["talosctl ", "k0sctl "] {
        let first = page.blocks().into_iter().find(|it| it.contains(client));
        assert!(first.is_none_or(|it| it.contains("--dry-run")), "{}", page.0);
    }
}

/// The nodes of the pools that a step says it takes along.
fn taken_along<'a>(report: &'a Value, text: &str) -> Vec<&'a str> {
    let Some(line) = text.lines().find(|it| it.contains("This step also")) else {
        return Vec::new();
    };
    let words: Vec<_> = line.trim_end_matches(".**").split(' ').collect();
    let is_named = |pool: Option<&str>| {
        words.contains(&pool.unwrap_or("workers")) || pool.is_none() && !words.contains(&"pool")
    };
    let rows = report["nodes"].as_array().unwrap().iter();
    let rows = rows.filter(|row| is_named(row["pool"].as_str()));
    let nodes: Vec<_> = rows.map(|row| row["name"].as_str().unwrap()).collect();
    assert!(!nodes.is_empty(), "no node is in the pools of: {line}");
    nodes
}

/// The cluster after a step, with the nodes that its text says it takes along or takes further.
fn after(before: &World, step: &Value, report: &Value, text: &str) -> World {
    let mut world = before.clone();
    let server = world.0.last().unwrap().release.0;
    let planned = release(step["to"].as_str().unwrap()).0;
    let to = installed(
        if text.contains("always goes to the version") {
            server
        } else {
            planned
        },
        report,
    );
    let moves = world.moves(step, report);
    let is_of_pool = report["platform"]["name"] == "gardener";
    let along = taken_along(report, text);
    for (at, unit) in world.0.iter_mut().enumerate() {
        let is_of_node = unit.component == "kubelet" || is_of_pool && unit.component == "kube-proxy";
        let takes_along = along.contains(&unit.node.as_str()) && (step["kind"] != "hop" || is_of_pool);
        let is_named = step["kind"] != "kubeProxy" && names(&step["nodes"]).contains(&unit.node.as_str());
        if (moves.contains(&at) || is_of_node && (is_named || takes_along)) && unit.release < to {
            unit.set(to);
        }
    }
    world
}

/// Returns whether the runbook has steps.
fn follow(mut world: World, words: &str) -> bool {
    let (report, page) = (
        world.report(words),
        Page(world.ask(&format!("{words} -o runbook"))),
    );
    check_precautions(&page);
    let holds = |world: &World, wait: &[String]| world.run(wait.iter().map(String::as_str)).status.success();
    assert_eq!(steps(&report).len(), page.steps().len());
    for (step, printed) in steps(&report).into_iter().zip(page.steps()) {
        let next = after(&world, step, &report, &printed.0);
        assert!(!waits(&printed)[1].is_empty(), "{}", page.0);
        for gate in gates(&printed) {
            assert!(
                holds(&world, &gate),
                "{gate:?} stops a healthy upgrade:\n{}",
                page.0
            );
        }
        for checkbox in printed.0.split("\n- [ ] ") {
            let [checks, waits] = waits(&Page(checkbox.to_owned()));
            let restarts_server = checkbox.contains("**Node cp-");
            assert_eq!(!checks.is_empty(), restarts_server, "{checkbox}");
            for check in &checks {
                assert!(
                    holds(&world, check) && holds(&next, check),
                    "{check:?} stops a healthy upgrade:\n{}",
                    page.0
                );
            }
            for wait in &waits {
                // The wait for a host must fail even when all others are done.
                let mut before = world.clone();
                if let Some((host, _)) = wait[1].split_once("node/").and_then(|it| it.1.split_once('=')) {
                    let others = before.0.iter_mut().zip(&next.0).filter(|it| it.0.node != host);
                    others.for_each(|(unit, done)| unit.clone_from(done));
                }
                let is_excused = CANNOT_SHOW.iter().any(|it| checkbox.contains(it))
                    && !(checkbox.contains("uncordon") && wait[1].contains("node/"));
                assert!(
                    is_excused || !holds(&before, wait),
                    "{wait:?} holds before its change:\n{}",
                    page.0
                );
                assert!(holds(&next, wait), "{wait:?} fails after its step:\n{}", page.0);
            }
        }
        world = next;
    }
    let closing = Page(page.0.rsplit("\n- [ ] ").next().unwrap().to_owned());
    closing.has("**Verify");
    for command in waits(&closing).concat() {
        assert!(
            holds(&world, &command),
            "{command:?} fails at the end:\n{}",
            page.0
        );
    }
    !page.steps().is_empty()
}

fn first_and_reprinted(case: &Case) -> bool {
    assert!(follow(case.world.clone(), &case.words));
    let world = case.interrupted(&case.world.report(&case.words));
    follow(world, &format!("{} --allow-reached", case.words))
}

#[test]
fn every_block_is_safe_by_itself_on_a_managed_platform() {
    on_each(&MANAGED, 2, first_and_reprinted);
}

#[test]
fn every_block_is_safe_by_itself_on_a_self_managed_platform() {
    on_each(&SELF_MANAGED, 2, first_and_reprinted);
}
