//! The view tells the truth about pools whose nodes run several versions.

use kubectl_skew::inventory::Inventory;
use kubectl_skew::triage::{App, Effect, InitialState};

use super::keys::line;
use super::pools::{copied, cursor};
use super::screens::snapshot;
use super::turns::{LATER, y_stops};
use crate::render::six_hundred;
use crate::support::view::{Engine, mixed, of_dump, open, press, seen, types};

const SMALL: (u16, u16) = (80, 24);

fn eks() -> Inventory {
    of_dump(six_hundred::eks())
}

#[test]
fn the_first_screen_names_the_straggler_and_has_its_command_before_the_notes() {
    for size in [SMALL, (120, 40)] {
        let screen = seen(&mut open(eks(), Some("1.37"), size), size);
        snapshot(&format!("large_{}x{}", size.0, size.1), &screen);
        line(
            &screen,
            "kubelet 1.32 on ip-10-20-7-100 would be 5 behind 1.37 (limit 3)",
        );
        let command = screen.find("--nodegroup-name batch").unwrap();
        assert!(
            screen.find("\nnote ").is_none_or(|note| command < note),
            "{screen}"
        );
    }
}

#[test]
fn a_small_screen_has_every_blocking_pool_and_the_command_in_place_of_its_guard() {
    // With every node Ready there is no risk, which would take a line of this screen.
    let mut cluster = eks();
    for node in &mut cluster.nodes {
        node.ready = Some(true);
    }
    let mut app = open(cluster, Some("1.37"), SMALL);
    let (small, large) = (seen(&mut app, SMALL), seen(&mut app, (120, 40)));
    // Here every reason takes two lines.
    let narrow = seen(&mut app, (70, 24));
    line(&narrow, "--nodegroup-name batch");
    assert!(line(&narrow, "kubelet 1.33 ").ends_with('…'), "{narrow}");
    assert!(!small.contains('…'), "{small}");
    let blocking = |screen: &str| screen.lines().filter(|row| row.contains("  ✗  ")).count();
    assert_eq!(blocking(&small), blocking(&large), "{small}");
    let guard = "${CLUSTER:?}";
    line(&small, "--nodegroup-name batch");
    assert!(!narrow.contains(guard) && large.contains(guard), "{large}");
    press(&mut app, &["i"]);
    line(&seen(&mut app, (70, 24)), guard);
}

#[test]
fn no_number_is_cut_at_any_width() {
    let mut app = open(eks(), Some("1.37"), SMALL);
    for columns in 60..200 {
        let row = line(&seen(&mut app, (columns, 24)), "▸ batch");
        let forms = ["1.32 ×1, 1.33 ×1, 1.34 ×118 ", "1.34 ×118 +2 older "];
        assert!(
            forms.iter().any(|form| row.contains(form)) || !row.contains('×'),
            "{row}"
        );
        assert!(columns < 80 || row.contains("×118"), "{row}");
    }
    press(&mut app, &["/"]);
    types(&mut app, "1.34");
    assert!(line(&seen(&mut app, SMALL), "▸ batch").contains("118 of 120"));
}

#[test]
fn stragglers_come_first_among_rows_that_are_within_policy() {
    let mut app = open(eks(), Some("1.36"), SMALL);
    press(&mut app, &["2", "/"]);
    types(&mut app, "web");
    press(&mut app, &["Enter", "Home"]);
    let screen = seen(&mut app, SMALL);
    let rows = screen.lines().filter(|row| row.contains(" web "));
    let kubelets = rows.filter_map(|row| row.split_whitespace().find(|word| word.starts_with("1.3")));
    let kubelets: Vec<&str> = kubelets.skip_while(|word| *word != "1.32.9").take(6).collect();
    assert_eq!(
        kubelets,
        ["1.32.9", "1.32.9", "1.33.7", "1.34.4", "1.34.4", "1.35.3"]
    );
    press(
        &mut app,
        &["Esc", "1", "Home", "Down", "Down", "Down", "Down", "Down", "Down"],
    );
    let screen = seen(&mut app, (120, 40));
    assert_eq!(cursor(&screen), "spot");
    line(&screen, "older than the pool's majority, 1.35: ip-10-20-10-100");
}

#[test]
fn cordoned_stays_at_eighty_columns_while_a_node_is_cordoned() {
    let mut inventory = eks();
    assert!(!seen(&mut open(inventory.clone(), Some("1.37"), SMALL), SMALL).contains("CORDONED"));
    inventory.nodes[0].cordoned = true;
    let screen = seen(&mut open(inventory, Some("1.37"), SMALL), SMALL);
    assert!(line(&screen, "CORDONED").contains("KUBELETS"), "{screen}");
}

#[test]
fn the_pane_of_a_node_has_the_first_minor_that_it_blocks() {
    for (dump, reason) in [
        (
            six_hundred::eks(),
            "kubelet 1.32 blocks 1.36, and would be 5 behind 1.37 (limit 3)",
        ),
        (
            six_hundred::gke(),
            "kubelet 1.33 blocks 1.36, and would be 4 behind 1.37 (GKE allows 2)",
        ),
    ] {
        let mut app = open(of_dump(dump), Some("1.37"), SMALL);
        press(&mut app, &["2", "Enter"]);
        line(&seen(&mut app, SMALL), reason);
    }
}

#[test]
fn after_a_what_if_y_copies_the_command_that_makes_it_true_and_no_other() {
    let mut app = open(eks(), Some("1.37"), SMALL);
    press(&mut app, &["Down"]);
    y_stops(LATER, &mut app);
    let before = copied(press(&mut app, &["y"]));
    assert!(
        before.contains("name web") && before.contains("version 1.35"),
        "{before}"
    );
    press(&mut app, &["w", "Enter"]);
    y_stops("step 1 without what-ifs comes first", &mut app);
    assert_eq!(copied(press(&mut app, &["y"])), before);
    line(&seen(&mut app, SMALL), "--nodegroup-name web");
    for (keys, refusal) in [
        (
            &["u", "w", "Down", "Enter", "y"][..],
            "the plan takes pool web to 1.35 in step",
        ),
        (
            &["u", "End", "w", "Up", "Enter", "y"],
            "no step of the plan takes pool system to 1.36",
        ),
    ] {
        assert_eq!(press(&mut app, keys), Effect::None);
        assert!(seen(&mut app, SMALL).lines().last().unwrap().starts_with(refusal));
    }
}

#[test]
fn in_the_plan_y_copies_one_command_at_a_time() {
    let mut app = open(of_dump(six_hundred::gke()), Some("1.37"), SMALL);
    let commands = [&["3", "Down", "y"][..], &["y"]].map(|keys| copied(press(&mut app, keys)));
    assert_ne!(commands[0], commands[1]);
    for command in commands {
        assert_eq!(command.matches("--node-pool").count(), 1, "{command}");
    }
    line(&seen(&mut app, SMALL), "sent to the terminal: command 2 of ");
}

#[test]
fn long_names_neither_push_the_command_off_a_small_screen_nor_look_alike() {
    let mut app = open(of_dump(six_hundred::gke()), Some("1.37"), SMALL);
    line(&seen(&mut app, SMALL), "gcloud container clusters upgrade");
    press(&mut app, &["2"]);
    let screen = seen(&mut app, SMALL);
    let rows: Vec<&str> = screen.lines().filter(|row| row.starts_with("  gke-")).collect();
    assert!(
        rows.len() > 10 && rows.array_windows().all(|[one, next]| one != next),
        "{screen}"
    );
}

#[test]
fn a_wait_stays_behind_the_instruction_that_it_waits_for() {
    let mut app = open(mixed(), Some("1.37"), (120, 40));
    y_stops(LATER, &mut app);
    press(&mut app, &["y"]);
    let screen = seen(&mut app, (120, 40));
    let places =
        ["wait kube-apiserver", "Karpenter replaces", "wait pool/gpu"].map(|it| screen.find(it).unwrap());
    assert!(places.is_sorted(), "{screen}");
    line(&screen, "sent to the terminal: command 1 of 2 of step 2 for gpu");
}

#[test]
fn y_says_when_it_copies_only_a_wait() {
    use crate::support::objects::{kube_proxy, list, node};
    let names = [1, 2, 3].map(|it| format!("ip-10-120-107-10{it}.ap-southeast-2.compute.internal"));
    let items = names.iter().flat_map(|name| {
        let old = node(name, "v1.32.1-eks-1").label("karpenter.sh/nodepool", "gpu");
        [old, kube_proxy(name, "v1.35.0")]
    });
    let version = serde_json::json!({"serverVersion": {"gitVersion": "v1.35.1-eks-1"}});
    let dump = format!("{}\n{version}\n", list(&Vec::from_iter(items)));
    // The exclusions make the wait continue on a second line.
    for (excluded, lines) in [(&[][..], 2), (&names[1..], 3)] {
        let mut engine = Engine::on(of_dump(dump.clone()));
        for name in excluded {
            engine.options = engine.options.exclude(&format!("node/{name}")).unwrap();
        }
        let start = InitialState {
            target: "1.36".parse().ok(),
            size: (120, 40),
            ..InitialState::default()
        };
        let mut app = App::new(engine, start).unwrap();
        let block = copied(press(&mut app, &["y"]));
        assert_eq!(block.lines().count(), lines, "{block}");
        let screen = seen(&mut app, (120, 40));
        line(&screen, "sent to the terminal: only the wait of step 1 for gpu");
        let places = ["Karpenter replaces", "kubectl skew wait"].map(|it| screen.find(it).unwrap());
        assert!(places.is_sorted(), "{screen}");
    }
}
