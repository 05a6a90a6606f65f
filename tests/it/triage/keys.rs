//! Tests of the keys: the target, assumptions, the filter, the walk through the plan, files, and a cluster that changes
//! meanwhile.

use crossterm::event::{KeyCode, KeyEvent, KeyModifiers};
use kubectl_skew::triage::{Effect, FullScreen as _};

use crate::support::view::{changed, mixed, open, press, seen, types};

const SIZE: (u16, u16) = (120, 40);

/// The first line that contains a text.
#[track_caller]
pub(super) fn line(screen: &str, part: &str) -> String {
    let line = screen.lines().find(|line| line.contains(part));
    line.unwrap_or_else(|| panic!("{part:?} is not on the screen:\n{screen}"))
        .to_owned()
}

#[test]
fn the_target_moves_and_everything_follows() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    let at = |app: &mut _| seen(app, SIZE).lines().next().unwrap().to_owned();
    assert!(at(&mut app).contains("BLOCKED for 1.37"));
    press(&mut app, &["Left"]);
    assert!(at(&mut app).contains("for 1.36"));
    press(&mut app, &["["]);
    // The running upgrade from 1.34 to 1.35 is the lowest target; below it only today is judged.
    assert!(at(&mut app).contains("for 1.35"));
    press(&mut app, &["<"]);
    assert!(at(&mut app).contains("OUT OF POLICY today"));
    press(&mut app, &["Left"]);
    assert!(line(&seen(&mut app, SIZE), "already").contains("without a target"));
    press(&mut app, &["Right", "]", ">"]);
    assert!(at(&mut app).contains("BLOCKED for 1.37"));
    for _ in 0..40 {
        press(&mut app, &["Right"]);
    }
    assert!(at(&mut app).contains("for 1.55"));
}

#[test]
fn a_what_if_is_judged_listed_copied_and_undone() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    press(&mut app, &["/"]);
    types(&mut app, "gpu");
    press(&mut app, &["Enter"]);
    let before = line(&seen(&mut app, SIZE), "▸ gpu");
    press(&mut app, &["w", "Right", "Enter"]);
    let screen = seen(&mut app, SIZE);
    assert!(line(&screen, "1 what-if (a lists").contains("1.37"));
    assert_ne!(line(&screen, "▸ gpu").trim(), before.trim());
    // The details show the assumption.
    assert!(line(&screen, "▸ gpu").contains("1.36 ×2"), "{screen}");
    press(&mut app, &["a"]);
    line(&seen(&mut app, SIZE), "--assume pool/gpu=1.36");
    assert_eq!(
        press(&mut app, &["y"]),
        Effect::Copy("--assume pool/gpu=1.36".to_owned())
    );
    press(&mut app, &["x", "Enter", "a"]);
    line(
        &seen(&mut app, SIZE),
        "--assume pool/gpu=1.36 --assume kube-proxy=1.35",
    );
    press(&mut app, &["Esc", "u", "u"]);
    let screen = seen(&mut app, SIZE);
    assert!(!screen.contains("(a lists"));
    assert_eq!(line(&screen, "▸ gpu"), before);
    press(&mut app, &["u"]);
    line(&seen(&mut app, SIZE), "no what-if to undo");
}

#[test]
fn the_details_of_a_pool_have_only_its_own_versions_deadline_and_commands() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    // Step 2 upgrades five pools from three minor versions.
    press(&mut app, &["Down", "Down", "i"]);
    let screen = seen(&mut app, SIZE);
    line(&screen, "pool db · 2 nodes");
    line(&screen, "2 nodes, 1.33 → 1.35, needed before");
    line(&screen, "pool/db=1.35");
    for other in ["1.31 → 1.35", "1.32 → 1.35", "pool/gpu", "pool/batch"] {
        assert!(!screen.contains(other), "{other}:\n{screen}");
    }
}

#[test]
fn versions_and_nodes_are_marked_by_name() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    press(&mut app, &["/"]);
    types(&mut app, "gpu");
    press(&mut app, &["Enter", "Enter", "w", "Enter", "a"]);
    let screen = seen(&mut app, SIZE);
    assert!(screen.contains("--assume node/gpu-"), "{screen}");
    press(&mut app, &["Esc", "u", "Esc", "Esc", "2"]);
    press(&mut app, &["/"]);
    types(&mut app, "web");
    press(&mut app, &["Enter", "Space", "Space", "w", "Enter", "a"]);
    let screen = seen(&mut app, SIZE);
    assert_eq!(screen.matches("--assume node/web-").count(), 2, "{screen}");
}

#[test]
fn a_filter_takes_names_pools_zones_versions_and_states() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    press(&mut app, &["2"]);
    for (typed, node, gone) in [
        ("gpu-1", "gpu-1", "gpu-2"),
        ("batch", "batch-1", "gpu-1"),
        ("eu-c", "batch-3", "batch-1"),
        ("NOTREADY", "batch-3", "batch-1"),
        ("cordoned gpu", "gpu-2", "gpu-1"),
        ("fail", "gpu-1", "virtual-aci"),
    ] {
        press(&mut app, &["/"]);
        types(&mut app, typed);
        press(&mut app, &["Enter"]);
        let screen = seen(&mut app, (80, 40));
        line(&screen, node);
        assert!(!screen.contains(&format!("{gone} ")), "{typed}:\n{screen}");
        press(&mut app, &["Esc"]);
    }
    line(&seen(&mut app, SIZE), "18 nodes");
    press(&mut app, &["p"]);
    line(&seen(&mut app, SIZE), "of 18 nodes · only problems");
}

#[test]
fn rows_are_sorted_by_any_column_and_the_cursor_stays_on_its_row() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    press(&mut app, &["Down", "Down"]);
    let cursor = |app: &mut _| {
        let screen = seen(app, SIZE);
        let row = screen.lines().find(|line| line.starts_with("▸ ")).unwrap();
        row.split_whitespace().nth(1).unwrap().to_owned()
    };
    let pool = cursor(&mut app);
    let mut titles = Vec::new();
    for _ in 0..12 {
        press(&mut app, &["s"]);
        let screen = seen(&mut app, SIZE);
        assert_eq!(cursor(&mut app), pool);
        let title = line(&screen, "9 pools");
        titles.push(title.split(" · by ").nth(1).unwrap_or("").to_owned());
        press(&mut app, &["S"]);
        assert_eq!(cursor(&mut app), pool);
        press(&mut app, &["S"]);
    }
    titles.sort();
    titles.dedup();
    assert!(titles.len() >= 11, "{titles:?}");
}

#[test]
fn the_plan_is_walked_and_ends_without_a_failing_cell() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    press(&mut app, &["3", "Down"]);
    line(&seen(&mut app, SIZE), "AFTER STEP 1 of");
    press(&mut app, &["End"]);
    let screen = seen(&mut app, SIZE);
    assert!(screen.starts_with("WOULD BE IN POLICY after step "), "{screen}");
    press(&mut app, &[","]);
    let earlier = seen(&mut app, SIZE);
    assert_ne!(screen, earlier);
    press(&mut app, &["Esc"]);
    assert!(!seen(&mut app, SIZE).contains("AFTER STEP"));
}

#[test]
fn leaving_the_plan_returns_to_today() {
    for key in ["1", "2", "4", "Tab", "/"] {
        let mut app = open(mixed(), Some("1.37"), SIZE);
        press(&mut app, &["3", "End", "Up", key]);
        let screen = seen(&mut app, SIZE);
        assert!(screen.starts_with("✗ BLOCKED for 1.37"), "{key}:\n{screen}");
    }
}

#[test]
fn the_first_words_say_that_a_cluster_is_only_imagined_at_every_width() {
    for columns in [20, 60, 80, 200] {
        for keys in [&["3", "End", "Up"][..], &[".", "."], &["w", "Enter"]] {
            let mut app = open(mixed(), Some("1.37"), (columns, 24));
            press(&mut app, keys);
            let screen = seen(&mut app, (columns, 24));
            assert!(screen.starts_with("WOULD BE "), "{keys:?}:\n{screen}");
        }
    }
    let mut app = open(mixed(), Some("1.37"), SIZE);
    press(&mut app, &["3", "End", "Up"]);
    line(&seen(&mut app, SIZE), "WOULD BE READY after step ");
}

#[test]
fn a_level_with_one_row_is_passed_through_both_ways() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    press(&mut app, &["Enter"]);
    line(&seen(&mut app, SIZE), "▸ gpu-1");
    press(&mut app, &["Esc"]);
    line(&seen(&mut app, SIZE), "TO UPGRADE");
}

#[test]
fn a_pool_of_several_versions_lists_them_first() {
    let mut inventory = mixed();
    let kubelet = |name: &str| inventory.nodes.iter().position(|node| node.name == name).unwrap();
    let (old, new) = (kubelet("gpu-2"), kubelet("db-1"));
    inventory.nodes[old].kubelet = inventory.nodes[new].kubelet.clone();
    let mut app = open(inventory, Some("1.37"), SIZE);
    line(&seen(&mut app, SIZE), "1.31 ×1, 1.33 ×1");
    press(&mut app, &["Enter"]);
    let screen = seen(&mut app, SIZE);
    line(&screen, "▸ 1.31.");
    line(&screen, "  1.33.");
}

#[test]
fn a_small_terminal_keeps_the_legend_what_if_and_export() {
    let screen = seen(&mut open(mixed(), Some("1.37"), (80, 24)), (80, 24));
    let last: Vec<&str> = screen.lines().skip(22).collect();
    assert!(last[0].contains("! at the limit"), "{screen}");
    assert!(
        last[1].contains("w what if") && last[1].contains("e export"),
        "{screen}"
    );
}

#[test]
fn files_are_written_and_never_replaced_unasked() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    press(&mut app, &["e", "End", "Enter", "Enter"]);
    line(&seen(&mut app, SIZE), "written: skew.md");
    press(&mut app, &["e", "End", "Enter", "Enter"]);
    line(&seen(&mut app, SIZE), "skew.md exists. Replace it?");
    press(&mut app, &["n"]);
    types(&mut app, "2");
    press(&mut app, &["Enter"]);
    line(&seen(&mut app, SIZE), "written: skew.md2");
    press(&mut app, &["r"]);
    line(&seen(&mut app, SIZE), "no node is selected");
    press(&mut app, &["2", "/"]);
    types(&mut app, "web");
    press(&mut app, &["Enter", "Space", "Space", "r", "Enter"]);
    line(&seen(&mut app, SIZE), "written: rollout.txt");
    assert_eq!(press(&mut app, &["y"]), Effect::Copy("web-1\nweb-2".to_owned()));
}

#[test]
fn an_export_is_of_todays_cluster_unless_the_other_is_chosen() {
    let exported = |imagine: &[&str], choose: &[&str], dialog: &str| {
        let mut app = open(mixed(), Some("1.37"), SIZE);
        press(
            &mut app,
            &[imagine, &["e"], choose, &["Down", "Down", "Enter"]].concat(),
        );
        line(&seen(&mut app, SIZE), dialog);
        press(&mut app, &["Enter"]);
        let (engine, _) = app.close();
        serde_json::from_str::<serde_json::Value>(&engine.files[0].1).unwrap()
    };
    let today = exported(&[], &["Tab"], "today's cluster, as json");
    assert_eq!(today["verdict"], "blocked");
    for imagine in [&["3", "End", "Up"][..], &["w", "Enter"]] {
        assert_eq!(exported(imagine, &[], "today's cluster, as json"), today);
    }
    let imagined = exported(&["3", "End", "Up"], &["Tab"], "as it would be after step");
    assert_eq!(imagined["verdict"], "ready");
}

#[test]
fn a_node_that_leaves_takes_nothing_else_with_it() {
    let mut app = open(mixed(), Some("1.37"), SIZE);
    press(&mut app, &["2", "Down", "Down", "Down"]);
    let cursor = |app: &mut _| {
        let screen = seen(app, SIZE);
        screen
            .lines()
            .find(|line| line.starts_with("▸ "))
            .unwrap()
            .to_owned()
    };
    let before = cursor(&mut app);
    let name = before.split_whitespace().nth(1).unwrap().to_owned();
    // The first row disappears, and the cursor stays on its node.
    let first = seen(&mut app, SIZE)
        .lines()
        .skip_while(|line| !line.contains("KUBELET"))
        .nth(1)
        .unwrap()
        .split_whitespace()
        .next()
        .unwrap()
        .to_owned();
    let mut inventory = mixed();
    inventory.nodes.retain(|node| node.name != first);
    changed(&mut app, inventory);
    assert_eq!(cursor(&mut app).split_whitespace().nth(1), Some(name.as_str()));
    line(&seen(&mut app, SIZE), "17 nodes");
    // If an assumption names something that no longer exists, the cluster is shown without it.
    press(&mut app, &["w", "Enter"]);
    let mut inventory = mixed();
    inventory.nodes.retain(|node| node.name != name);
    changed(&mut app, inventory);
    let screen = seen(&mut app, SIZE);
    line(&screen, "1 what-if removed");
    assert!(!screen.contains("(a lists"));
}

#[test]
fn characters_typed_with_alt_gr_count_and_shortcuts_type_nothing() {
    // This is how Windows reports AltGr.
    let alt_gr = |c| KeyEvent::new(KeyCode::Char(c), KeyModifiers::CONTROL | KeyModifiers::ALT);
    let mut app = open(mixed(), Some("1.37"), SIZE);
    app.handle_key_press(alt_gr('['));
    line(&seen(&mut app, SIZE), "target ◂ 1.36 ▸");
    for (keys, typed) in [(&["/"][..], "/\\ł@"), (&["Esc", "e", "Enter"], "skew.txt\\ł@")] {
        press(&mut app, keys);
        for c in ['\\', 'a', 'ł', '@'] {
            app.handle_key_press(alt_gr(c));
        }
        line(&seen(&mut app, SIZE), typed);
    }
}
