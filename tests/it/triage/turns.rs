//! `y` stops once before a command that may be out of turn.

use kubectl_skew::inventory::Inventory;
use kubectl_skew::triage::{App, Effect, InitialState, ReportRequest, ViewBackend as _};
use serde_json::json;

use super::pools::copied;
use crate::runbook::support::clusters::{self, MANAGED, SELF_MANAGED};
use crate::support::objects::{Object, control_plane, kube_proxy, list, node};
use crate::support::view::{Engine, changed, demo, mixed, of_dump, open, press, seen};

const SIZE: (u16, u16) = (80, 60);
pub(super) const OLD: &str = "v1.33.4";
pub(super) const NEW: &str = "v1.34.3";
/// The keys to the workers' commands: in the pools, in the plan, and in the details of each.
pub(super) const PLACES: [&[&str]; 4] = [&[], &["i"], &["3", "Down"], &["3", "Down", "i"]];
const WHAT_IF: &str = "this step is of a what-if";
pub(super) const LATER: &str = "step 1 of pane 3 comes first";
const CORDONED: &str = "a host is cordoned; follow a new -o runbook";
const OFFER: &str = "y copies it";

/// kubeadm 1.34 with these workers.
pub(super) fn kubeadm(workers: &[Object]) -> Inventory {
    let endpoint = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
    let mut items = vec![node("cp-1", NEW).control_plane(), kube_proxy("cp-1", NEW)];
    let pods = control_plane("cp-1", NEW).into_iter();
    items.extend(pods.map(|pod| pod.annotation(endpoint, "192.0.2.1:6443")));
    for worker in workers {
        items.extend([worker.clone(), kube_proxy(worker.name(), NEW)]);
    }
    of_dump(list(&items).to_string())
}

/// `--target 1.35 --finish-nodes` with these assumptions, after these keys.
pub(super) fn at(place: &[&str], inventory: Inventory, assume: &[&str]) -> App<Engine> {
    let mut engine = Engine::on(inventory);
    engine.options = engine.options.finish_nodes(true);
    let start = InitialState {
        target: "1.35".parse().ok(),
        assume: assume.iter().map(|it| it.parse().unwrap()).collect(),
        size: SIZE,
        ..InitialState::default()
    };
    let mut app = App::new(engine, start).unwrap();
    press(&mut app, place);
    app
}

#[track_caller]
pub(super) fn y_stops(reason: &str, app: &mut App<Engine>) {
    let before = seen(app, SIZE);
    assert_eq!(press(app, &["y"]), Effect::None, "{before}");
    let after = seen(app, SIZE);
    assert!(
        after.ends_with(&format!("\nnothing copied: {reason}. y copies anyway")),
        "{after}"
    );
    assert!(
        !before.contains(OFFER) && !after.contains(OFFER),
        "{before}\n{after}"
    );
}

#[track_caller]
fn y_copies(part: &str, app: &mut App<Engine>) {
    let command = copied(press(app, &["y"]));
    assert!(command.contains(part), "{command}");
}

#[test]
fn a_kubelet_does_not_go_before_its_control_plane_without_a_stop() {
    let in_plan = ["3", "Down", "Down"];
    // "." walks the plan, which carries out nothing.
    for keys in [&[][..], &["."], &in_plan] {
        for place in [keys, &[keys, &["i"]].concat()] {
            let mut app = at(place, kubeadm(&[node("w-1", NEW)]), &[]);
            y_stops(LATER, &mut app);
            y_copies("kubectl drain cp-1 ", &mut app);
            press(&mut app, &["?", "?"]);
            y_stops(LATER, &mut app);
        }
    }
}

#[test]
fn after_the_stop_y_counts_on_and_round() {
    let cluster = || kubeadm(&[node("w-1", NEW)]);
    let mut app = at(&["3", "End"], cluster(), &[]);
    y_stops(LATER, &mut app);
    for host in ["cp-1", "w-1", "cp-1"] {
        changed(&mut app, cluster());
        y_copies(&format!("kubectl drain {host} "), &mut app);
    }
}

#[test]
fn a_what_if_does_not_unblock_the_control_plane() {
    for place in &PLACES[2..] {
        let mut app = open(kubeadm(&[node("w-1", "v1.31.4")]), Some("1.35"), SIZE);
        press(&mut app, &[&["w", "Enter"], *place].concat());
        y_stops(WHAT_IF, &mut app);
        y_copies("kubeadm upgrade diff", &mut app);
        press(&mut app, &["u"]);
        y_copies("kubectl skew wait nodes=1.34", &mut app);
    }
}

#[test]
fn the_real_step_that_makes_a_what_if_true_does_not_point_to_the_plan_of_the_what_if() {
    let mut app = at(
        &[],
        kubeadm(&[node("w-1", NEW)]),
        &["node/cp-1=1.35", "node/w-1=1.35"],
    );
    y_stops("step 1 without what-ifs comes first", &mut app);
}

#[test]
fn the_first_reason_that_holds_is_the_only_stop() {
    for (assume, reason) in [(&["node/w-2=1.34"][..], WHAT_IF), (&[], LATER)] {
        for place in [&[][..], &["i"], &["3", "End"], &["3", "End", "i"]] {
            let workers = [node("w-1", NEW).cordoned(), node("w-2", NEW)];
            let mut app = at(place, kubeadm(&workers), assume);
            y_stops(reason, &mut app);
            copied(press(&mut app, &["y"]));
        }
    }
}

#[test]
fn after_a_stopped_drain_y_stops_until_the_host_is_uncordoned() {
    let with = |first| kubeadm(&[first, node("w-2", OLD)]);
    for place in PLACES {
        let mut app = at(place, with(node("w-1", OLD)), &[]);
        y_copies("for node in w-1 w-2;", &mut app);
        changed(&mut app, with(node("w-1", OLD).cordoned()));
        y_stops(CORDONED, &mut app);
        y_copies("kubectl drain w-1 ", &mut app);
        // The host has left the step, and its uncordon with it.
        changed(&mut app, with(node("w-1", NEW).cordoned()));
        y_stops(CORDONED, &mut app);
        y_copies("kubectl drain w-2 ", &mut app);
        changed(&mut app, with(node("w-1", NEW)));
        press(&mut app, &["?", "?"]);
        y_copies("kubectl drain w-2 ", &mut app);
    }
}

#[test]
fn step_1_that_makes_a_what_if_true_stops_only_for_a_cordoned_host() {
    for place in [&["w", "Enter"][..], &["w", "Enter", "i"]] {
        let beside = |other| at(place, kubeadm(&[node("w-1", OLD), other]), &[]);
        let mut app = beside(node("w-2", NEW));
        let screen = seen(&mut app, SIZE);
        assert!(
            screen.contains("to make it true") && screen.contains(OFFER),
            "{screen}"
        );
        y_copies("kubectl drain w-1 ", &mut app);
        y_stops(CORDONED, &mut beside(node("w-2", NEW).cordoned()));
    }
}

/// Karpenter replaces the nodes of a pool, and cordons them by itself.
fn of_provider(version: &str) -> Object {
    node("p-1", version).label("karpenter.sh/nodepool", "spot")
}

#[test]
fn a_cordon_of_a_provider_stops_no_drain() {
    for place in PLACES {
        let workers = [node("w-1", OLD), of_provider(NEW).cordoned()];
        y_copies("kubectl drain w-1 ", &mut at(place, kubeadm(&workers), &[]));
    }
}

#[test]
fn a_cordoned_host_stops_no_step_without_a_drain() {
    for place in PLACES {
        let workers = [node("w-1", NEW).cordoned(), of_provider(OLD)];
        y_copies(
            "kubectl skew wait pool/spot",
            &mut at(place, kubeadm(&workers), &[]),
        );
    }
}

#[test]
fn names_are_copied_at_once() {
    for place in [
        &["2"][..],
        &["2", "i"],
        &["Enter"],
        &["Space", "Home"],
        &["Space", "3", "End"],
    ] {
        let mut app = at(
            place,
            kubeadm(&[node("w-1", OLD).cordoned()]),
            &["kube-scheduler=1.34"],
        );
        assert_eq!(copied(press(&mut app, &["y"])), "w-1", "{place:?}");
    }
}

#[test]
fn a_row_without_a_command_keeps_its_message() {
    for (keys, message) in [
        (
            &["End"][..],
            "no step of the plan is for pool control-plane, so there is no command",
        ),
        (&["3"], "there is nothing to copy in this row"),
    ] {
        for place in [keys, &[keys, &["i"]].concat()] {
            let mut engine = Engine::on(kubeadm(&[node("w-1", "v1.31.4").cordoned()]));
            engine.options = engine.options.finish_nodes(false);
            let start = InitialState {
                target: "1.35".parse().ok(),
                size: SIZE,
                ..InitialState::default()
            };
            let mut app = App::new(engine, start).unwrap();
            assert_eq!(
                press(&mut app, &[&["w", "Enter"], place, &["y"]].concat()),
                Effect::None
            );
            let screen = seen(&mut app, SIZE);
            assert!(screen.ends_with(message), "{screen}");
        }
    }
}

pub(super) fn of_platform(name: &str) -> Inventory {
    let cluster = clusters::of(name);
    let version = json!({"serverVersion": {"gitVersion": cluster.server}});
    of_dump(format!("{version}\n{}", cluster.dump()))
}

#[test]
fn in_every_row_a_first_y_copies_only_from_step_1_of_today() {
    let platforms = MANAGED.into_iter().chain(SELF_MANAGED).map(of_platform);
    for inventory in platforms.chain([demo(), mixed()]) {
        let (mut at_once, mut stopped) = (0, 0);
        for (target, finish) in [("1.34.9", true), ("1.37", true), ("1.37", false)] {
            let engine = || {
                let mut engine = Engine::on(inventory.clone());
                engine.options = engine.options.finish_nodes(finish);
                engine
            };
            let target = Some(target.parse().unwrap());
            let ask = ReportRequest {
                target,
                ..ReportRequest::default()
            };
            let today = engine().report_function()(&ask).unwrap();
            let steps: Vec<_> = (1..).map_while(|number| today.advice().step(number)).collect();
            let first = steps.first().map_or_default(|step| step.commands());
            for keys in [&[][..], &["."], &["3"], &["w", "Enter"], &["w", "Enter", "3"]] {
                let start = InitialState {
                    target: ask.target.clone(),
                    ..InitialState::default()
                };
                let mut app = App::new(engine(), start).unwrap();
                press(&mut app, &[keys, &["Home"]].concat());
                for row in 0..=steps.len().max(today.pools().len()) {
                    if let Effect::Copy(text) = press(&mut app, &["y"]) {
                        assert!(
                            first.iter().any(|it| it.run == text),
                            "{keys:?}, row {row}: {text}"
                        );
                        at_once += 1;
                    } else if press(&mut app, &["y"]) != Effect::None {
                        stopped += 1;
                    }
                    press(&mut app, &["Down"]);
                }
            }
        }
        assert!(
            at_once > 0 && stopped > 0,
            "{:?}: {at_once}, {stopped}",
            inventory.platform
        );
    }
}
