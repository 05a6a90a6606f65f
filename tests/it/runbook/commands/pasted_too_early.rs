//! A reader pastes a block of a later step too early. It stops before its first change, or the cluster stays within policy.

use std::collections::BTreeSet;

use crate::runbook::commands::waits::{gates, guards, waits};
use crate::runbook::followed::random_clusters::{Step, checkboxes};
use crate::runbook::support::clusters::Page;
use crate::runbook::support::world::{World, release, steps};

/// Whether the first commands of a checkbox stop in this cluster. A preflight check that has a checkbox of its own, because
/// an instruction makes the change, counts for the whole step.
fn stops(world: &World, checkbox: &Page, step: &[Page]) -> bool {
    let is_check = |it: &&Page| it.0.starts_with("- [ ] **Check that the control plane may move");
    let [checks, _] = waits(checkbox);
    let of_step = step.iter().filter(is_check).flat_map(gates);
    let mut first = of_step
        .chain(gates(checkbox))
        .chain(guards(checkbox))
        .chain(checks);
    first.any(|words| !world.run(words.iter().map(String::as_str)).status.success())
}

fn broken_rules(world: &World) -> BTreeSet<String> {
    let report = world.report("");
    let findings = report["findings"].as_array().unwrap().iter();
    findings
        .filter(|it| it["severity"] != "info")
        .map(|it| it["key"].to_string())
        .collect()
}

/// Pastes each checkbox in the state before each earlier step, and returns how many of them stopped.
fn paste_each_too_early(start: &World, flags: &str) -> usize {
    let (minor, ..) = release(start.report("")["controlPlane"]["newest"].as_str().unwrap());
    let words = format!("-t 1.{} {flags}", minor + 2);
    let (report, page) = (start.report(&words), start.page(&words));
    let (mut earlier, mut now, mut stopped) = (Vec::<World>::new(), start.clone(), 0);
    for (json, printed) in steps(&report).into_iter().zip(page.steps()) {
        let (boxes, text) = (checkboxes(&printed.0), printed.joined());
        let step = Step {
            report: &report,
            json,
            text,
        };
        for (state, checkbox) in earlier
            .iter()
            .flat_map(|it| boxes.iter().map(move |own| (it, own)))
        {
            let mut pasted = state.clone();
            step.tick(&mut pasted, checkbox, false);
            if checkbox.0.contains("Only wait for it.")
                || pasted.versions(|_| true) == state.versions(|_| true)
            {
                continue;
            }
            if stops(state, checkbox, &boxes) {
                stopped += 1;
            } else {
                assert!(
                    broken_rules(&pasted).is_subset(&broken_rules(state)),
                    "{words}:\n{}\n{}",
                    checkbox.0,
                    pasted.ask("")
                );
            }
        }
        earlier.push(now.clone());
        now.take(json, &report, 1.0);
    }
    stopped
}

#[test]
fn on_each_stock_cluster_whose_tools_install_any_version() {
    // The providers of the others refuse a node that is newer than the control plane.
    let refusing = ["aks", "eks", "gke", "openshift", "hypershift", "cluster-api"];
    // One command changes all nodes of a local cluster, whose other blocks only wait.
    let local = ["kind", "minikube"];
    for (name, ..) in crate::runbook::followed::stock_clusters::STOCK
        .iter()
        .filter(|it| !refusing.contains(&it.1) && !local.contains(&it.0))
    {
        for flags in ["", "--lockstep"] {
            assert!(
                paste_each_too_early(&World::stock(name), flags) > 0,
                "{name} {flags}"
            );
        }
    }
}

#[test]
fn on_a_cluster_of_no_known_platform() {
    assert!(paste_each_too_early(&World::of("unknown", &[(1, 0), (0, 0)]), "--lockstep") > 0);
}

#[test]
fn the_wait_stands_once_before_the_loop_and_only_after_a_step_for_the_control_plane() {
    let page = World::of("kubeadm", &[(1, 0), (1, 0)]).page("-t 1.35");
    let guard = "kubectl skew wait kube-apiserver=1.35 --timeout 0";
    page.step(1).lacks("wait kube-apiserver=");
    let workers = checkboxes(&page.step(3).0).pop().unwrap();
    workers.has_in_order(&[guard, "for node in", "kubectl drain"]);
    assert_eq!(workers.joined().matches(guard).count(), 1, "{}", workers.0);
    assert_eq!(
        page.0.matches("kube-apiserver` fails at once").count(),
        1,
        "{}",
        page.0
    );
    World::of("eks", &[(0, 0); 2])
        .page("-t 1.36 --lockstep")
        .lacks("wait kube-apiserver=");
}

#[test]
fn kubeadm_upgrade_node_stops_until_apply_has_upgraded_the_first_node() {
    for (target, version) in [("1.35", "1.35"), ("1.34.9", "1.34.9")] {
        let start = World::of("kubeadm", &[(0, 0); 2]);
        let words = format!("-t {target}");
        let (report, boxes) = (start.report(&words), checkboxes(&start.page(&words).step(1).0));
        let with = |command: &'static str| boxes.iter().filter(move |it| it.0.contains(command));
        let step = Step {
            report: &report,
            json: steps(&report)[0],
            text: String::new(),
        };
        let mut applied = start.clone();
        step.tick(
            &mut applied,
            with("sudo kubeadm upgrade apply").next().unwrap(),
            false,
        );
        assert_eq!(with("sudo kubeadm upgrade node").count(), 2);
        for checkbox in with("sudo kubeadm upgrade node") {
            let guard = [
                "wait",
                &format!("control-plane,node/cp-1={version}"),
                "--timeout",
                "0",
            ];
            assert_eq!(guards(checkbox), [guard]);
            checkbox.has_in_order(&["--timeout 0", "ssh "]);
            assert!(!start.run(guard).status.success() && applied.run(guard).status.success());
        }
    }
}
