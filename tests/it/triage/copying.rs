//! `y` while the cluster is being upgraded.

use kubectl_skew::inventory::Inventory;
use kubectl_skew::triage::{App, Effect};

use super::pools::copied;
use super::turns::{self, LATER, NEW, OLD, PLACES, y_stops};
use crate::support::objects::node;
use crate::support::view::{Engine, changed, press, seen};

const SIZE: (u16, u16) = (80, 50);

/// kubeadm 1.34 with a worker at each of these versions. Every second one runs Windows, so their step has two commands.
fn kubeadm(workers: &[&str]) -> Inventory {
    let workers = workers.iter().enumerate().map(|(index, version)| {
        let (name, system) = (format!("w-{index}"), ["linux", "windows"][index % 2]);
        let worker = node(&name, version).label("kubernetes.io/os", system);
        worker.with("/status/nodeInfo/operatingSystem", system.into())
    });
    turns::kubeadm(&workers.collect::<Vec<_>>())
}

fn at(place: &[&str], workers: &[&str]) -> App<Engine> {
    turns::at(place, kubeadm(workers), &[])
}

#[track_caller]
fn y_copies_the_command_of(node: &str, app: &mut App<Engine>) {
    let command = copied(press(app, &["y"]));
    assert!(command.contains(&format!("kubectl drain {node} ")), "{command}");
}

#[track_caller]
fn y_is_refused(app: &mut App<Engine>) {
    assert_eq!(press(app, &["y"]), Effect::None);
    let screen = seen(app, SIZE);
    assert!(
        screen.ends_with("nothing copied: the plan has changed. Read the step, then press y"),
        "{screen}"
    );
}

#[test]
fn after_each_change_of_the_commands_y_copies_nothing_and_then_the_first() {
    for place in PLACES {
        let mut app = at(place, &[OLD; 4]);
        copied(press(&mut app, &["y"]));
        for workers in [[NEW, OLD, OLD, OLD], [NEW, NEW, OLD, OLD]] {
            changed(&mut app, kubeadm(&workers));
            y_is_refused(&mut app);
        }
        y_copies_the_command_of("w-2", &mut app);
        // The step is done, and the row has another one. That of the pool comes after the control plane's.
        changed(&mut app, kubeadm(&[NEW; 4]));
        if place.contains(&"3") {
            y_is_refused(&mut app);
        } else {
            y_stops(LATER, &mut app);
        }
        copied(press(&mut app, &["y"]));
    }
}

#[test]
fn a_step_that_moves_under_the_cursor_begins_with_its_check() {
    for place in &PLACES[2..] {
        let mut app = at(place, &[OLD, OLD]);
        copied(press(&mut app, &["y", "y"]));
        changed(&mut app, kubeadm(&[NEW, NEW]));
        y_is_refused(&mut app);
        for part in ["kubeadm upgrade diff", "etcd"] {
            let command = copied(press(&mut app, &["y"]));
            assert!(command.contains(part) && !command.contains("--yes"), "{command}");
        }
    }
}

#[test]
fn an_update_that_leaves_the_commands_alone_interrupts_nothing() {
    for place in PLACES {
        let mut app = at(place, &[OLD, OLD]);
        y_copies_the_command_of("w-0", &mut app);
        changed(&mut app, kubeadm(&[OLD, OLD, NEW]));
        assert!(seen(&mut app, SIZE).contains("Before you start"), "{place:?}");
        y_copies_the_command_of("w-1", &mut app);
    }
}

#[test]
fn after_another_key_y_begins_at_once() {
    for place in PLACES {
        let mut app = at(place, &[OLD, OLD]);
        copied(press(&mut app, &["y"]));
        changed(&mut app, kubeadm(&[NEW, NEW, OLD, OLD]));
        press(&mut app, &["?", "?"]);
        y_copies_the_command_of("w-2", &mut app);
    }
}

#[test]
fn the_details_offer_the_first_command_only_until_it_is_copied() {
    for place in [PLACES[0], PLACES[1], PLACES[3]] {
        let mut app = at(place, &[OLD, OLD]);
        let offers = |app: &mut App<Engine>| seen(app, SIZE).contains("y copies it");
        assert!(offers(&mut app), "{place:?}");
        press(&mut app, &["y"]);
        assert!(!offers(&mut app), "{place:?}");
        changed(&mut app, kubeadm(&[NEW, OLD]));
        assert!(!offers(&mut app), "{place:?}");
        y_is_refused(&mut app);
        assert!(offers(&mut app), "{place:?}");
    }
}
