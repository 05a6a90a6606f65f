//! Tests of what the view shows while a cluster changes or cannot be read.

use std::time::{Duration, Instant};

use kubectl_skew::collect::update::Update;
use kubectl_skew::inventory::{Kubelet, Node};
use kubectl_skew::triage::FullScreen as _;

use crate::support::view::{changed, mixed, open, press, seen};

const SIZE: (u16, u16) = (220, 40);

#[test]
fn a_roll_is_counted_for_each_pool_and_a_what_if_is_not() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    let mut inventory = mixed();
    let index = inventory
        .nodes
        .iter()
        .position(|node| node.name == "gpu-1")
        .unwrap();
    let gpu = inventory.nodes.remove(index);
    for (name, version) in [
        ("gpu-1", "v1.34.0"),
        ("gpu-7", "v1.20.0"),
        ("gpu-8", "v1.40.0"),
        ("gpu-9", "v1.34.0"),
    ] {
        let kubelet = Kubelet {
            raw: Some(version.to_owned()),
            version: version.parse().ok(),
        };
        inventory.nodes.push(Node {
            name: name.to_owned(),
            kubelet,
            proxies: Vec::new(),
            ..gpu.clone()
        });
    }
    inventory.nodes.retain(|node| node.name != "web-1");
    inventory.nodes.sort_by(|one, other| one.name.cmp(&other.name));
    press(&mut app, &["w", "Enter"]);
    changed(&mut app, inventory);
    let screen = seen(&mut app, SIZE);
    let of_gpu = "1 joined too old, 1 joined too new, 1 upgraded, 1 joined";
    assert!(screen.contains(&format!("live  {of_gpu}, 1 removed")), "{screen}");
    assert!(
        screen.contains(&format!("since the start: {of_gpu}\n")),
        "{screen}"
    );
}

#[test]
fn only_a_new_state_ends_a_stale_time() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    app.update(Update::Stale("connection refused".to_owned()));
    app.update(Update::Unchanged(Instant::now()));
    let screen = seen(&mut app, SIZE);
    assert!(screen.contains("STALE") && !screen.contains("  live"), "{screen}");
    changed(&mut app, mixed());
    let screen = seen(&mut app, SIZE);
    assert!(
        !screen.contains("STALE") && screen.contains("up to date again after: connection refused"),
        "{screen}"
    );
}

#[test]
fn the_key_hints_return_some_time_after_a_stale_time_without_a_key() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    app.update(Update::Stale("a read is forbidden".to_owned()));
    let earlier = Instant::now().checked_sub(Duration::from_secs(31)).unwrap();
    app.update(Update::Changed(mixed(), earlier));
    assert!(seen(&mut app, SIZE).contains("forbidden"));
    app.set_current_time(earlier + Duration::from_secs(30));
    let screen = seen(&mut app, SIZE);
    assert!(
        screen.ends_with("? help  q quit") && !screen.contains("forbidden"),
        "{screen}"
    );
}

#[test]
fn next_keeps_its_meaning_when_the_control_plane_moves() {
    let mut inventory = crate::support::view::demo();
    let mut app = open(inventory.clone(), Some("next"), SIZE);
    for instance in &mut inventory.instances {
        instance.version = "v1.35.0".parse().ok();
    }
    changed(&mut app, inventory);
    let screen = seen(&mut app, SIZE);
    let line = "for 1.35: the control plane already runs 1.35, but";
    assert!(screen.contains(line), "{screen}");
}

#[test]
fn the_first_connection_is_no_outage() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    app.update(Update::Stale("connecting".to_owned()));
    changed(&mut app, mixed());
    let screen = seen(&mut app, SIZE);
    assert!(
        screen.contains("  live") && !screen.contains("connecting"),
        "{screen}"
    );
}

#[test]
fn a_cluster_without_updates_is_stale_until_the_next_one() {
    let size = (80, 24);
    let [mut dump, mut live] = [(); 2].map(|()| open(mixed(), Some("1.37"), size));
    live.update(Update::Unchanged(Instant::now()));
    let later = Instant::now() + Duration::from_secs(30);
    live.set_current_time(later);
    dump.set_current_time(later + Duration::from_secs(3_600));
    let screen = seen(&mut live, size);
    assert!(
        screen.contains("a login may be waiting") && !screen.contains("  live"),
        "{screen}"
    );
    assert!(!seen(&mut dump, size).contains("STALE"));
    live.update(Update::Unchanged(Instant::now()));
    let screen = seen(&mut live, size);
    assert!(screen.contains("  live") && !screen.contains("STALE"), "{screen}");
}

#[test]
fn a_polled_cluster_may_be_silent_for_longer() {
    for (is_polled, seconds) in [(false, 30), (true, 90)] {
        let mut app = open(mixed(), Some("1.37"), SIZE);
        let before = Instant::now();
        app.update(Update::Unchanged(before));
        if is_polled {
            app.update(Update::Polling("the watch is forbidden".to_owned()));
        }
        app.set_current_time(before + Duration::from_secs(seconds - 1));
        assert!(!seen(&mut app, SIZE).contains("STALE"));
        app.set_current_time(Instant::now() + Duration::from_secs(seconds));
        assert!(seen(&mut app, SIZE).contains("STALE"));
    }
}
