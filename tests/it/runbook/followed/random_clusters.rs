//! On every platform, the runbook of a random cluster is followed to its end, checkbox by checkbox.
//!
//! The reader is lazy: they move only what a checkbox or the platform's step says, and no further than it demands.
//! A control plane node moves only by its own checkbox, or by one for the whole control plane. Nothing may ask for a
//! version below the one that runs by then. They run each gate and each wait, but never read one to learn what to move.

use std::cell::Cell;

use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::TestRunner;
use regex_lite::Regex;
use serde_json::Value;

use crate::runbook::commands::waits::{gates, guards, waits};
use crate::runbook::support::clusters::{MANAGED, Page, SELF_MANAGED};
use crate::runbook::support::world::{CLOUD, Unit, World, installed, release, steps};
use crate::support::random;

const MANAGERS: [&str; 3] = [
    "registry.k8s.io/provider-aws/cloud-controller-manager",
    "mcr.microsoft.com/oss/kubernetes/azure-cloud-controller-manager",
    "registry.k8s.io/provider-os/openstack-cloud-controller-manager",
];

/// The first group of a pattern in the text.
fn found(pattern: &str, text: &str) -> Option<String> {
    Some(Regex::new(pattern).unwrap().captures(text)?[1].to_owned())
}

/// The words of a checkbox, without its blocks.
fn prose(checkbox: &Page) -> String {
    Page(checkbox.0.split("```").step_by(2).collect()).joined()
}

pub(crate) fn checkboxes(section: &str) -> Vec<Page> {
    let all = section.split("\n- [ ] ").skip(1);
    all.map(|it| Page(format!("- [ ] {it}"))).collect()
}

#[track_caller]
fn run(world: &World, commands: &[Vec<String>], page: &Page) {
    for words in commands {
        let ran = world.run(words.iter().map(String::as_str));
        assert!(ran.status.success(), "{words:?}: {ran:?}\n{}", page.0);
    }
}

/// One step of a report, and its text in the runbook.
pub(crate) struct Step<'a> {
    pub(crate) report: &'a Value,
    pub(crate) json: &'a Value,
    pub(crate) text: String,
}

impl Step<'_> {
    /// Whether the node is in the pool of this name. Any other name than a pool's stands for the nodes without one.
    fn is_in(&self, node: &str, pool: &str) -> bool {
        let rows = self.report["nodes"].as_array().unwrap();
        let own = &rows.iter().find(|it| it["name"] == node).unwrap()["pool"];
        own == pool || own.is_null() && rows.iter().all(|it| it["pool"] != pool)
    }

    /// Whether the step says that it also moves the node of this unit.
    fn also_moves(&self, unit: &Unit) -> bool {
        let also = found(r"\*\*This step also (.+?)\*\*", &self.text).unwrap_or_default();
        let mut pools = also
            .split("pool ")
            .skip(1)
            .filter_map(|it| it.split([' ', '.']).next());
        // Nodes without a pool are only counted. Those with Windows have a step of their own.
        let is_counted = !also.is_empty() && !also.contains(':');
        let is_linux = unit.json["status"]["nodeInfo"]["operatingSystem"] != "windows";
        unit.is_of_node() && (is_counted && is_linux || pools.any(|pool| self.is_in(&unit.node, pool)))
    }

    /// Whether the step says, above its checkboxes, that it moves this pod of a DaemonSet.
    fn names_daemon_set(&self, unit: &Unit) -> bool {
        let head = self.text.split("- [ ] ").next().unwrap();
        unit.component == "kube-proxy" && !unit.is_of_node() && head.contains("kube-proxy")
    }

    /// Does what a checkbox says. With the last one for the control plane, the platform does the rest of its step.
    pub(crate) fn tick(&self, world: &mut World, checkbox: &Page, is_last_host: bool) {
        let text = prose(checkbox);
        let title = found(r"^- \[ \] \*\*(.+?)\*\*", &text).unwrap();
        let (kind, name) = title.split_once(' ').unwrap_or((&title, ""));
        let planned = world.moves(self.json, self.report);
        let other = found(
            r"(?:always goes to the version of the control plane,|may stay at|none yet, bring it to) (1\.\d+)",
            &text,
        );
        let minor = release(other.as_deref().or(self.json["to"].as_str()).unwrap()).0;
        let asked = lowest_asked(checkbox);
        for (at, unit) in world.0.iter_mut().enumerate() {
            let is_planned = planned.contains(&at);
            let is_on_host = unit.node == name && (unit.component != "kube-proxy" || unit.is_of_node());
            let is_own = match kind {
                CLOUD => unit.component == CLOUD,
                "Control" => is_planned && !unit.is_of_node() && unit.component != "kube-proxy",
                "Node" => is_planned && is_on_host,
                "Nodes" => is_planned,
                "Pool" => {
                    let is_whole = text.contains("This upgrades all of") && unit.is_of_node();
                    (is_planned || is_whole) && self.is_in(&unit.node, name)
                }
                "DaemonSet" => unit.owner() == Some(name),
                "Back" | "Check" | "Risk" | "Save" | "Switch" | "Remove" | "Restore" | "Update"
                | "Uncordon" => false,
                _ => panic!("the reader does not know {title}"),
            };
            let is_preparing =
                matches!(kind, "Check" | "Risk" | "Switch") && unit.component == "kube-apiserver";
            assert!(
                !(is_own || is_preparing) || asked.is_none_or(|asked| asked >= unit.release.0),
                "{} on {} runs 1.{}:\n{}",
                unit.component,
                unit.node,
                unit.release.0,
                checkbox.0
            );
            let is_rest_of_step = is_planned && (unit.node.is_empty() || self.names_daemon_set(unit));
            let moves = is_own
                || is_last_host && is_rest_of_step
                || (is_last_host || matches!(kind, "Pool" | "Nodes" | "DaemonSet")) && self.also_moves(unit);
            // An add-on has patches of its own.
            let is_add_on = matches!(kind, CLOUD | "DaemonSet") && unit.component != "kubelet";
            let to = if is_add_on && !self.text.contains("completes an upgrade") {
                (minor, 0, 0)
            } else {
                installed(minor, self.report)
            };
            if moves && unit.release < to {
                unit.set(to);
            }
        }
        if self.report["platform"]["name"] == "kops" {
            self.run_kops(world, minor, is_last_host);
        }
    }

    /// kOps moves the image that it chose, and from 1.36 on gives each new node the label of its group.
    fn run_kops(&self, world: &mut World, minor: u64, is_control_plane: bool) {
        let chooses = is_control_plane && !self.text.contains(CLOUD);
        for unit in &mut world.0 {
            let is_chosen = unit.component == CLOUD && !unit.json.to_string().contains("openstack");
            if chooses && is_chosen && unit.release.0 + 1 < minor {
                unit.set((minor - 1, 0, 0));
            }
            if unit.component == "kubelet" && unit.release.0 >= 36 {
                let group = if unit.is_server() {
                    "control-plane-a"
                } else {
                    "nodes-a"
                };
                let labels = unit.json["metadata"]["labels"].as_object_mut().unwrap();
                labels.entry("kops.k8s.io/instancegroup").or_insert(group.into());
            }
        }
    }
}

/// The lowest minor that a command or a sentence of the checkbox asks to install.
fn lowest_asked(checkbox: &Page) -> Option<u64> {
    let asks = Regex::new(
        r#"(?:upgrade apply|kube(?:adm|let)[=-]|running patch of|a (?:release|version) of|the Kubernetes|-version|--to|kubernetesVersion|kube_version)[ ="'`v]*1\.(\d+)"#,
    );
    let (asks, text) = (asks.unwrap(), checkbox.joined());
    asks.captures_iter(&text).map(|it| it[1].parse().unwrap()).min()
}

/// What a step has changed: the place of each unit, with its state before and after.
struct Change(Vec<(usize, Unit, Unit)>);

impl Change {
    fn between(before: &World, after: &World) -> Self {
        let pairs = before.0.iter().zip(&after.0).enumerate();
        let moved = pairs.filter(|(_, (before, after))| before.release != after.release);
        Self(moved.map(|(at, it)| (at, it.0.clone(), it.1.clone())).collect())
    }

    /// Whether the gate stops a reader who has left this out, unless a later step has made up for it.
    fn is_missed(&self, followed: &World, gate: &[String]) -> bool {
        let mut world = followed.clone();
        for (at, before, after) in &self.0 {
            if world.0[*at].release == after.release {
                world.0[*at] = before.clone();
            }
        }
        world.0 == followed.0 || says(&world, gate, "STOP")
    }
}

/// Whether the answer of this preflight check begins with `word`. The exit code must agree with the answer.
fn says(world: &World, check: &[String], word: &str) -> bool {
    let ran = world.run(check.iter().map(String::as_str));
    let answer = String::from_utf8(ran.stdout).unwrap();
    assert_eq!(answer.starts_with("GO for "), ran.status.success(), "{answer}");
    answer.starts_with(&format!("{word} for 1.{}", release(&check[1]).0))
}

/// The check says GO to a reader who has done each earlier step, and STOP if a control plane node is down by then.
fn check_preflight(world: &World, check: &[String], page: &Page) {
    assert!(
        says(world, check, "GO"),
        "{}\n{}",
        world.ask(&check.join(" ")),
        page.0
    );
    let mut broken = world.clone();
    if let Some(server) = broken.0.iter_mut().find(|it| it.is_server()) {
        server.json["status"]["conditions"] = serde_json::json!([{"type": "Ready", "status": "False"}]);
        assert!(says(&broken, check, "STOP"), "{}", page.0);
    }
}

/// The reader's waivers, for the risks of which the runbook says that they stop the preflight check. This model has no
/// remedy for them.
fn waivers_for_shown_risks(report: &Value, page: &Page) -> tempfile::NamedTempFile {
    let is_shown = page.joined().contains("The preflight check stops for this risk");
    let keys = report["risks"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| it["key"].as_str().unwrap());
    let kinds = ["node-image/", "/etcd-", "/rke2-ingress-nginx"];
    let keys = keys.filter(|key| is_shown && kinds.iter().any(|kind| key.contains(kind)));
    let waivers: Vec<Value> = keys
        .map(|key| serde_json::json!({"key": key, "until": "2999-01-01"}))
        .collect();
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, Value::from(waivers).to_string()).unwrap();
    file
}

/// Follows a runbook, and prints it again after the checkbox `stop`. Returns how many waits were for the manager.
pub(crate) fn follow(mut world: World, words: &str, stop: Option<Index>) -> usize {
    let (report, page) = (
        world.report(words),
        Page(world.ask(&format!("{words} -o runbook"))),
    );
    let commands = || {
        page.blocks()
            .into_iter()
            .flat_map(|block| waits(&Page(format!("```\n{block}```"))))
    };
    let again = commands()
        .flatten()
        .find(|it| it.ends_with(&["-o".to_owned(), "runbook".to_owned()]));
    let again = again.map(|it| it[..it.len() - 2].join(" "));
    let printed = page.steps();
    assert_eq!(printed.len(), steps(&report).len(), "{}", page.0);
    let all: usize = printed.iter().map(|it| checkboxes(&it.0).len()).sum();
    let mut left = stop.map(|it| it.index(all));
    let mut for_manager = 0;
    let waivers = waivers_for_shown_risks(&report, &page);
    // Without flags, or in lockstep, a later control plane step has each step for nodes before it.
    let is_each_step_due = words.split_whitespace().count() == 2 || report["plan"]["lockstep"] == true;
    let last_hop = steps(&report).iter().rposition(|it| it["kind"] == "hop");
    let mut unguarded: Vec<(usize, Change)> = Vec::new();
    for (at, (json, printed)) in steps(&report).into_iter().zip(printed).enumerate() {
        let before = world.clone();
        // In a runbook that is printed again, the first such step may be under way.
        let is_hop = json["kind"] == "hop";
        let least = usize::from(is_hop && !words.contains("--allow-reached"));
        assert!(
            (least..=usize::from(is_hop)).contains(&gates(&printed).len()),
            "{}",
            page.0
        );
        let (report, text) = (&report, printed.joined());
        let (step, boxes) = (Step { report, json, text }, checkboxes(&printed.0));
        let is_host =
            |it: &Page| it.0.starts_with("- [ ] **Control plane") || it.0.starts_with("- [ ] **Node");
        let last_host = boxes
            .iter()
            .rposition(is_host)
            .filter(|_| json["kind"] != "kubelets");
        for (place, checkbox) in boxes.iter().enumerate() {
            let [checks, own] = waits(checkbox);
            for mut gate in gates(checkbox) {
                gate.push(format!("--accept={}", waivers.path().display()));
                check_preflight(&world, &gate, &page);
                assert!(before.0 == world.0, "a change comes before the gate:\n{}", page.0);
                unguarded.retain(|(_, change)| !change.is_missed(&world, &gate));
            }
            run(&world, &[guards(checkbox), checks].concat(), &page);
            step.tick(&mut world, checkbox, last_host == Some(place));
            run(&world, &own, &page);
            for_manager += own.iter().filter(|it| it[1].starts_with(CLOUD)).count();
            if left == Some(0) {
                return for_manager + follow(world, &again.unwrap(), None);
            }
            left = left.map(|it| it - 1);
        }
        if Some(at) < last_hop && (is_each_step_due || json["kind"] == "hop") {
            unguarded.push((at + 1, Change::between(&before, &world)));
        }
    }
    let unguarded: Vec<usize> = unguarded.iter().map(|it| it.0).collect();
    assert!(
        unguarded.is_empty(),
        "no gate misses steps {unguarded:?}:\n{}",
        page.0
    );
    let last = checkboxes(&page.0).pop().unwrap();
    let [_, closing] = waits(&last);
    if last.joined().contains("Verify the patch, and go on") {
        run(&world, &closing[..closing.len() - 1], &page);
        return for_manager + follow(world, &again.unwrap(), None);
    }
    assert!(
        closing.last().unwrap().contains(&"--verify".to_owned()),
        "{}",
        page.0
    );
    run(&world, &closing, &page);
    for_manager
}

/// Each platform comes in pairs of cases, of which the second has what the first lacks.
fn follow_on_each(platforms: &[&str]) {
    let lags = prop::array::uniform3((prop::sample::select(&[0, 0, 1, 2][..]), 0..2_u64));
    let flags = prop::sample::select(&["", "", "--finish-nodes", "--lockstep"][..]);
    let manager = (
        prop::sample::select(&MANAGERS[..]),
        prop::sample::select(&[34, 34, 33][..]),
    );
    let cases = (
        lags,
        flags,
        manager,
        35..=36,
        any::<[bool; 4]>(),
        any::<[Index; 2]>(),
    );
    let (next, for_manager) = (Cell::new(0), Cell::new(0));
    let mut runner = TestRunner::new(ProptestConfig {
        max_shrink_iters: 0,
        ..random::config(u32::try_from(platforms.len()).unwrap())
    });
    let result = runner.run(&cases, |(lags, flags, (image, runs), minor, has, stops)| {
        let platform = platforms[next.replace(next.get() + 1) % platforms.len()];
        for (is_second, stop) in [false, true].into_iter().zip(stops) {
            let [has_manager, has_windows, has_list, has_patch] = has.map(|it| it != is_second);
            let mut world = World::of(platform, &lags);
            if has_manager {
                world = world.with_manager(image, runs);
            }
            if has_windows {
                world = world.with_windows();
            }
            let mut words = match (has_patch, minor) {
                (false, _) => format!("--target 1.{minor} {flags}"),
                (true, _) => format!("--target 1.{}.9 {flags}", minor - 1),
            };
            if has_list {
                words = format!("{words} --rollout {}", world.last_worker());
            }
            let followed = std::panic::catch_unwind(|| {
                follow(world.clone(), &words, None) + follow(world, &words, Some(stop))
            });
            prop_assert!(
                followed.is_ok(),
                "{platform} {words}, manager: {has_manager}, Windows: {has_windows}"
            );
            for_manager.set(for_manager.get() + followed.unwrap());
        }
        Ok(())
    });
    result.unwrap();
    assert!(for_manager.get() > 0, "no runbook has waited for the manager");
}

#[test]
fn a_runbook_of_a_managed_platform_can_be_followed_to_its_end() {
    follow_on_each(&MANAGED);
}

#[test]
fn a_runbook_of_a_self_managed_platform_can_be_followed_to_its_end() {
    follow_on_each(&SELF_MANAGED);
}

#[test]
fn a_runbook_can_be_followed_with_each_flag_of_the_plan() {
    for platform in ["kubeadm", "kubespray", "talos", "k3s", "eks"] {
        let world = World::of(platform, &[(1, 0), (2, 0)]);
        let rollout = format!("--rollout {}", world.last_worker());
        for flags in [
            "--finish-nodes",
            "--finish-nodes=false",
            "--lockstep",
            "--lockstep=false",
            "--keep-rollback",
            "--whole-pools",
            "--node-step one",
            &rollout,
        ] {
            follow(world.clone(), &format!("--target 1.36 {flags}"), None);
        }
    }
}
