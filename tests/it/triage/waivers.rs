//! With `--accept`, the full screen marks what waivers cover, and nothing else.

use kubectl_skew::Options;
use kubectl_skew::triage::{App, InitialState};

use crate::support::objects::{kube_proxy_image, list, node};
use crate::support::view::{Engine, of_dump, press, seen};

const SIZE: (u16, u16) = (200, 100);
const TARGET: &str = "key: kubelet-post-upgrade, reason: old driver";
const VALID: &str = "until: 2999-01-01";

/// The details of a pool of two nodes with this kubelet and image, on the way from 1.32 to 1.33.
fn details(kubelet: &str, image: &str, waiver: &str) -> String {
    let of = |name: &str| {
        [
            (node(name, &format!("v{kubelet}.9-eks-1a2b3c4")).eks_pool("gpu"))
                .with("/status/nodeInfo/osImage", image.into()),
            kube_proxy_image(name, "example.test/kube-proxy:v1.31.0-eksbuild.2"),
        ]
    };
    let items: Vec<_> = ["gpu-1", "gpu-2"].into_iter().flat_map(of).collect();
    let version = r#"{"serverVersion": {"gitVersion": "v1.32.3-eks-1a2b3c4"}}"#;
    let engine = Engine {
        options: Options::new()
            .finish_nodes(true)
            .accept(&format!("{{{waiver}}}"))
            .unwrap(),
        ..Engine::on(of_dump(format!("{version}\n{}", list(&items))))
    };
    let start = InitialState {
        target: Some("1.33".parse().unwrap()),
        size: SIZE,
        ..InitialState::default()
    };
    let mut app = App::new(engine, start).unwrap();
    press(&mut app, &["i"]);
    seen(&mut app, SIZE)
}

/// Whether the first line with these words has the mark.
fn is_marked(screen: &str, words: &str) -> bool {
    let line = screen.lines().find(|line| line.contains(words));
    line.unwrap_or_else(|| panic!("no {words} in {screen}"))
        .contains("(accepted)")
}

#[test]
fn a_finding_is_marked_if_all_nodes_of_the_row_are_covered_and_has_its_waiver() {
    for (fields, is_accepted, is_named) in [
        (VALID, true, true),
        ("until: 2999-01-01, pool: gpu", true, true),
        ("until: 2999-01-01, nodes: [gpu-1]", false, true),
        ("until: 2999-01-01, pool: web", false, false),
        ("until: 2020-01-31", false, false),
    ] {
        let screen = details("1.29", "Linux", &format!("{TARGET}, {fields}"));
        for words in ["would be 4 behind", "blocker  "] {
            assert_eq!(is_marked(&screen, words), is_accepted, "{fields}: {screen}");
        }
        for words in ["accepted until 2999-01-01", "reason: old driver"] {
            assert_eq!(screen.contains(words), is_named, "{fields}: {screen}");
        }
    }
}

#[test]
fn an_accepted_finding_about_today_does_not_hide_the_blocker_of_the_target() {
    let screen = details("1.28", "Linux", &format!("key: kubelet-current, {VALID}"));
    assert!(is_marked(&screen, "is 4 behind"), "{screen}");
    assert!(!is_marked(&screen, "would be 5 behind"), "{screen}");
}

#[test]
fn a_risk_is_marked_while_its_waiver_is_valid() {
    for (until, is_accepted) in [(VALID, true), ("until: 2020-01-31", false)] {
        let screen = details(
            "1.32",
            "Amazon Linux 2",
            &format!("key: node-image/last-minor, {until}"),
        );
        assert_eq!(is_marked(&screen, "risk       "), is_accepted, "{screen}");
    }
}
