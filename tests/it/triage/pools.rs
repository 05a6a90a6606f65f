//! The first screen answers without a key: which pool, why, and what to type.

use crossterm::event::{KeyCode, KeyEvent, KeyModifiers};
use kubectl_skew::inventory::{Inventory, UnreadVersionEffect};
use kubectl_skew::triage::{Effect, FullScreen as _};

use super::keys::line;
use super::turns::{OLD, at, kubeadm};
use crate::support::objects::{control_plane_pod, kube_proxy_image, list, node};
use crate::support::view::{demo, mixed, of_dump, open, press, seen, types};

const SMALL: (u16, u16) = (80, 24);
const SIZES: [(u16, u16); 2] = [SMALL, (120, 40)];

/// EKS 1.35 with a node group on each of these minors, and a kube-proxy add-on.
fn eks(pools: &[(&str, &str)], kube_proxy: &str) -> Inventory {
    let mut items = Vec::new();
    for (index, (pool, minor)) in pools.iter().enumerate() {
        for number in 1..=2 {
            let name = format!("ip-10-41-18{index}-21{number}.eu-west-1.compute.internal");
            items.push(node(&name, &format!("v{minor}.9-eks-1a2b3c4")).eks_pool(pool));
            items.push(kube_proxy_image(
                &name,
                &format!("example.test/kube-proxy:v{kube_proxy}.0-eksbuild.2"),
            ));
        }
    }
    of_dump(format!(
        "{}\n{}",
        r#"{"serverVersion": {"gitVersion": "v1.35.3-eks-1a2b3c4"}}"#,
        list(&items)
    ))
}

fn lagging() -> Inventory {
    eks(&[("gpu", "1.32"), ("kafka", "1.33"), ("system", "1.35")], "1.35")
}

pub(super) fn cursor(screen: &str) -> &str {
    let row = screen.lines().find(|line| line.starts_with('▸')).unwrap();
    row.split_whitespace().nth(1).unwrap()
}

pub(super) fn copied(effect: Effect) -> String {
    match effect {
        Effect::Copy(text) => text,
        other => panic!("nothing was copied: {other:?}"),
    }
}

#[test]
fn the_first_screen_has_the_reason_then_the_step_then_the_command_which_y_copies() {
    for size in SIZES {
        let mut app = open(lagging(), Some("1.36"), size);
        let screen = seen(&mut app, size);
        assert!(line(&screen, "▸ gpu").contains("kubelet"), "{screen}");
        let places = [
            "kubelet 1.32 on ip-10-41-180-211, ip-10-41-180-212 would be 4 behind",
            "2 nodes, 1.32 → 1.35, needed before 1.36",
            "aws eks update-nodegroup-version",
        ]
        .map(|part| screen.find(part).unwrap_or_else(|| panic!("{part}:\n{screen}")));
        assert!(places.is_sorted(), "{screen}");
        assert!(
            !screen.contains("CORDONED") && !screen.contains("NOTREADY"),
            "{screen}"
        );
        let command = copied(press(&mut app, &["y"]));
        assert!(
            command.starts_with(": \"${") && command.contains("--nodegroup-name gpu"),
            "{command}"
        );
        assert_eq!(press(&mut app, &["End", "y"]), Effect::None);
        let screen = seen(&mut app, size);
        line(&screen, "does not block 1.36");
        line(&screen, "no step of the plan is for pool system");
    }
}

#[test]
fn a_copied_command_of_a_step_comes_with_the_checklist_until_the_next_key() {
    const WARNING: &str = "First do \"Before you start\" of -o runbook: a step can erase data";
    for size in SIZES {
        for (keys, is_of_step) in [
            (&[][..], true),
            (&["i"], true),
            (&["w", "Enter"], true),
            (&["3", "Down"], true),
            (&["3", "Down", "i"], true),
            // A pool without a step, and the name of a node.
            (&["End"], false),
            (&["2"], false),
        ] {
            let mut app = open(lagging(), Some("1.36"), size);
            press(&mut app, keys);
            assert!(!seen(&mut app, size).contains(WARNING), "{keys:?}");
            press(&mut app, &["y"]);
            let screen = seen(&mut app, size);
            let above_message = screen.lines().nth_back(1).unwrap().trim_end();
            assert_eq!(above_message == WARNING, is_of_step, "{keys:?}:\n{screen}");
            press(&mut app, &["Up"]);
            assert!(!seen(&mut app, size).contains(WARNING), "{keys:?}");
        }
    }
}

#[test]
fn y_never_copies_the_command_of_another_pool_or_of_a_later_step() {
    let mut app = open(lagging(), Some("1.39"), SMALL);
    for _ in 0..3 {
        let command = copied(press(&mut app, &["y"]));
        assert_eq!(
            command.matches("update-nodegroup-version").count(),
            1,
            "{command}"
        );
        assert!(
            command.contains("name gpu") && command.contains("version 1.35"),
            "{command}"
        );
    }
}

#[test]
fn an_old_kube_proxy_is_named_as_the_reason_and_w_asks_about_it() {
    for size in SIZES {
        let mut app = open(eks(&[("system", "1.35")], "1.31"), Some("1.36"), size);
        let screen = seen(&mut app, size);
        assert!(line(&screen, "▸ system").contains("kube-proxy"), "{screen}");
        line(
            &screen,
            "kube-proxy 1.31 on ip-10-41-180-211, ip-10-41-180-212 is 4 behind",
        );
        press(&mut app, &["w", "Enter"]);
        assert!(seen(&mut app, size).starts_with("WOULD BE READY for 1.36 if kube-proxy ran 1.35"));
        let command = copied(press(&mut app, &["y"]));
        assert!(
            command.contains("kube-proxy") && !command.contains("nodegroup"),
            "{command}"
        );
    }
}

#[test]
fn without_a_target_the_reason_is_about_the_next_minor() {
    let screen = seen(&mut open(lagging(), None, SMALL), SMALL);
    line(
        &screen,
        "kubelet 1.32 on ip-10-41-180-211, ip-10-41-180-212 would be 4 behind",
    );
    line(&screen, "Right chooses a target");
}

#[test]
fn without_a_target_a_starting_kube_proxy_is_a_reason_too() {
    for (tag, is_named) in [("1.32", true), ("1.35", false)] {
        let mut inventory = eks(&[("gpu", "1.35")], tag);
        for proxy in inventory.nodes.iter_mut().flat_map(|node| &mut node.proxies) {
            (proxy.starting, proxy.unread) = (proxy.version.take(), Some(UnreadVersionEffect::Optional));
        }
        let screen = seen(&mut open(inventory, None, SMALL), SMALL);
        assert_eq!(screen.contains("would be 4"), is_named, "{screen}");
    }
}

#[test]
fn a_pool_is_not_called_fine_while_something_required_is_unread() {
    let mut inventory = lagging();
    inventory.gaps = of_dump(list(&[node("a", "v1.35.0")]).to_string()).gaps;
    let mut app = open(inventory, Some("1.36"), SMALL);
    press(&mut app, &["End"]);
    line(&seen(&mut app, SMALL), "not everything was assessed");
}

#[test]
fn the_verdict_has_its_sign_and_is_wrapped() {
    let screen = seen(&mut open(mixed(), None, SMALL), SMALL);
    let head = &screen[..screen.find("target ◂").unwrap()];
    assert!(head.starts_with("✗ OUT OF POLICY today"), "{screen}");
    assert!(head.lines().count() > 1 && !head.contains('…'), "{screen}");
}

#[test]
fn the_nodes_have_their_pool_and_status_and_short_names() {
    for size in SIZES {
        let mut app = open(lagging(), Some("1.36"), size);
        press(&mut app, &["2"]);
        let row = line(&seen(&mut app, size), "▸ ip-");
        let cells: Vec<&str> = row.split_whitespace().skip(1).take(5).collect();
        assert_eq!(cells, ["ip-10-41-180-211", "gpu", "Ready", "1.32.9", "1.35.0"]);
    }
}

#[test]
fn a_what_if_moves_neither_the_rows_nor_the_cursor() {
    let mut app = open(demo(), Some("1.37"), SMALL);
    let rows = |screen: &str| {
        let rows = screen
            .lines()
            .skip_while(|line| !line.contains("KUBELETS"))
            .take(6);
        rows.map(|row| row.chars().take(8).collect())
            .collect::<Vec<String>>()
    };
    let before = rows(&seen(&mut app, SMALL));
    press(&mut app, &["w", "Enter"]);
    assert_eq!(rows(&seen(&mut app, SMALL)), before);
    press(&mut app, &["3"]);
    assert!(!seen(&mut app, SMALL).contains("as it is today"));
}

#[test]
fn a_filter_keeps_the_row_of_the_cursor_or_goes_to_the_first_match() {
    let pools = [
        ("gpu-a", "1.32"),
        ("gpu-b", "1.35"),
        ("gpu-c", "1.35"),
        ("web", "1.35"),
    ];
    for (keys, expected) in [(&["Down"][..], "gpu-b"), (&["End"], "gpu-a")] {
        let mut app = open(eks(&pools, "1.35"), Some("1.36"), SMALL);
        press(&mut app, &[keys, &["/"]].concat());
        types(&mut app, "gpux");
        press(&mut app, &["Backspace", "Enter"]);
        assert_eq!(cursor(&seen(&mut app, SMALL)), expected);
        press(&mut app, &["Esc"]);
        assert_eq!(cursor(&seen(&mut app, SMALL)), expected);
    }
}

#[test]
fn ctrl_d_and_ctrl_u_move_by_half_a_page() {
    let mut app = open(mixed(), Some("1.37"), SMALL);
    press(&mut app, &["2"]);
    let mut after = |c| {
        app.handle_key_press(KeyEvent::new(KeyCode::Char(c), KeyModifiers::CONTROL));
        cursor(&seen(&mut app, SMALL)).to_owned()
    };
    let [first, half, back, whole] = ['u', 'd', 'u', 'f'].map(&mut after);
    assert!(
        first == back && first != half && half != whole,
        "{first} {half} {back} {whole}"
    );
}

#[test]
fn the_footer_has_the_keys_of_the_pane() {
    for (pane, has, lacks) in [
        ("1", "y copy command", "/ filter"),
        ("2", "/ filter", "y copy command"),
        ("3", "↑↓ step", "w what if"),
    ] {
        let mut app = open(lagging(), Some("1.36"), SMALL);
        press(&mut app, &[pane]);
        let screen = seen(&mut app, SMALL);
        let footer = screen.lines().last().unwrap();
        assert!(footer.contains(has) && !footer.contains(lacks), "{footer}");
        assert!(footer.trim_end().ends_with("? help  q quit"), "{footer}");
    }
}

#[test]
fn each_pool_shows_all_its_notes_once_in_each_step() {
    let workers =
        ["db", "gpu"].map(|pool| node(pool, OLD).label(&format!("node-role.kubernetes.io/{pool}"), ""));
    for (keys, title, steps) in [
        (&["i"][..], "pool db ·", 2),
        (&["Down", "i"], "pool gpu ·", 2),
        (&["3", "Down", "i"], "step 1 ·", 1),
    ] {
        let screen = seen(&mut at(keys, kubeadm(&workers), &[]), (120, 200));
        line(&screen, title);
        assert!(line(&screen, "y copies it").ends_with("; see note"), "{screen}");
        assert_eq!(
            screen.matches("/var/lib/kubelet/config.yaml").count(),
            steps,
            "{screen}"
        );
    }
}

#[test]
fn a_pool_shows_only_its_own_recovery() {
    let (old, compute_type) = ("v1.31.1-eks-1", "eks.amazonaws.com/compute-type");
    let items = [
        node("group-1", "v1.34.1-eks-1").eks_pool("web"),
        kube_proxy_image("group-1", "registry.example/eks/kube-proxy:v1.34.0"),
        node("spot-1", old).label("karpenter.sh/nodepool", "spot"),
        node("fargate-ip-1", old)
            .label(compute_type, "fargate")
            .label("eks.amazonaws.com/fargate-profile", "jobs"),
    ];
    for (pool, has_recovery) in [("spot", true), ("jobs", false)] {
        let mut app = open(
            of_dump(format!(
                "{}\n{{\"serverVersion\":{{\"gitVersion\":\"v1.34.1-eks-1\"}}}}",
                list(&items)
            )),
            Some("1.35"),
            SMALL,
        );
        press(&mut app, &["/"]);
        types(&mut app, pool);
        press(&mut app, &["Enter", "i"]);
        let screen = seen(&mut app, (120, 200));
        line(&screen, "step 1");
        assert_eq!(
            screen.contains("Karpenter's nodes stay"),
            has_recovery,
            "{screen}"
        );
    }
}

#[test]
fn the_pool_of_a_scheduler_that_blocks_says_so() {
    for (scheduler, why) in [("v1.33.4", "kube-scheduler"), ("v1.34.3", "does not block 1.35")] {
        let items = [
            node("cp-1", "v1.34.3").control_plane(),
            control_plane_pod("kube-apiserver", "cp-1", "v1.34.3"),
            control_plane_pod("kube-controller-manager", "cp-1", "v1.34.3"),
            control_plane_pod("kube-scheduler", "cp-1", scheduler),
            node("web-1", "v1.34.3").eks_pool("web"),
        ];
        let mut app = open(of_dump(list(&items).to_string()), Some("1.35"), SMALL);
        let screen = seen(&mut app, SMALL);
        assert_eq!(cursor(&screen), "control-plane");
        assert!(line(&screen, "why ").contains(why), "{screen}");
    }
}
