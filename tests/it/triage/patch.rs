//! The view with a patch as its target.

use kubectl_skew::inventory::Inventory;
use kubectl_skew::triage::{App, InitialState};

use super::keys::line;
use super::pools::copied;
use super::turns::{LATER, y_stops};
use crate::render::patch::gke;
use crate::support::view::{Engine, of_dump, open, press, seen};

const SIZE: (u16, u16) = (80, 24);

fn cluster() -> Inventory {
    of_dump(format!(
        "{}\n{}",
        r#"{"serverVersion": {"gitVersion": "v1.35.1-gke.100"}}"#,
        gke()
    ))
}

#[test]
fn pools_and_nodes_below_the_patch_are_marked_and_come_first() {
    let mut app = open(cluster(), Some("1.35.3"), SIZE);
    let screen = seen(&mut app, SIZE);
    assert!(
        line(&screen, "▸ web").contains("2 below") && line(&screen, "  api ").contains("done"),
        "{screen}"
    );
    line(&screen, "the version on web-1, web-2 is below 1.35.3");
    press(&mut app, &["2"]);
    let screen = seen(&mut app, SIZE);
    assert!(
        line(&screen, "▸ web-1").contains("below") && line(&screen, "  web-3").contains("done"),
        "{screen}"
    );
}

#[test]
fn the_steps_of_a_patch_are_listed_with_their_commands_and_never_imagined() {
    let mut app = open(cluster(), Some("1.35.4-gke.100"), SIZE);
    let command = copied(press(&mut app, &["3", "Down", "y"]));
    assert!(command.contains("--cluster-version 1.35.4-gke.100"), "{command}");
    let screen = seen(&mut app, SIZE);
    assert!(line(&screen, "▸  1").contains("control plane 1.35.1"), "{screen}");
    assert!(!screen.contains("WOULD BE"), "{screen}");
}

#[test]
fn a_pool_has_its_step_to_the_patch_and_its_command() {
    let mut engine = Engine::on(cluster());
    engine.options = engine.options.finish_nodes(true);
    let start = InitialState {
        target: "1.35.4-gke.100".parse().ok(),
        ..InitialState::default()
    };
    let mut app = App::new(engine, start).unwrap();
    press(&mut app, &["Down"]);
    y_stops(LATER, &mut app);
    let command = copied(press(&mut app, &["y"]));
    assert!(command.contains("--node-pool web"), "{command}");
    assert!(line(&seen(&mut app, SIZE), "step 2 ").contains("1.35.1"));
}
