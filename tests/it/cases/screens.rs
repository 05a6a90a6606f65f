//! The table for the demo and for clusters on ten platforms, at the widths of real terminals, with and without signs.
//! Snapshots have the text, and the tests check properties that every screen must have.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;

use kubectl_skew::collect::dump::{DumpRequest, Input, observe};
use kubectl_skew::inventory::labels::WantedMetadataKeys;
use kubectl_skew::inventory::observed::{
    Listing, Meta, Observed, ObservedContainer, ObservedNode, ObservedPod,
};
use kubectl_skew::render::{Format, Style, View};
use kubectl_skew::report::{Mode, Source};
use kubectl_skew::{Judgement, Options, Snapshot, judge};
use unicode_width::UnicodeWidthStr;

const WIDTHS: [usize; 4] = [60, 80, 120, 200];

/// Folder, target, and the server's version if the dump does not contain it.
const CLUSTERS: [(&str, &str, Option<&str>); 11] = [
    ("aks", "+2", None),
    ("eks", "+3", None),
    ("gardener", "+1", None),
    ("k0s", "+1", None),
    ("k3s", "+1", None),
    ("kops", "+2", None),
    ("kubeadm", "+2", None),
    ("mixed", "1.37", None),
    ("oke", "+3", Some("v1.31.1")),
    ("openshift", "+1", None),
    ("talos", "+3", None),
];

fn source(mode: Mode, files: Vec<String>) -> Source {
    let mut source = Source::of(mode);
    source.files = files;
    source
}

/// The report by the platform's own policy.
fn report(observed: Observed, target: Option<&str>, source: Source) -> Judgement {
    let options = match target {
        Some(target) => Options::new().target(target.parse().unwrap()),
        None => Options::new(),
    };
    judge(Snapshot::from_observed(observed, source, &options), &options).unwrap()
}

fn read_dump(inputs: Vec<Input>, server_version: Option<&str>) -> Observed {
    let request = DumpRequest {
        inputs,
        hosted: None,
        wanted: WantedMetadataKeys::default(),
        server_version: server_version.map(str::to_owned),
    };
    observe(&request).unwrap().0
}

fn platform(name: &str, target: &str, server_version: Option<&str>) -> Judgement {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/screens")
        .join(name);
    let observed = read_dump(vec![Input::Path(folder)], server_version);
    report(observed, Some(target), source(Mode::Files, vec![name.to_owned()]))
}

fn demo(target: Option<&str>) -> Judgement {
    let input = Input::Bytes {
        name: "example".to_owned(),
        bytes: include_bytes!("../../../src/cli/demo.yaml"),
    };
    report(
        read_dump(vec![input], None),
        target,
        source(Mode::Example, Vec::new()),
    )
}

/// 5,000 nodes in twelve pools, each with several minors and patches.
fn large() -> Judgement {
    let mut nodes = Vec::new();
    let mut pods = Vec::new();
    for number in 0..5_000_u16 {
        let pool = number % 12;
        let minor = 31 + (pool + u16::from(number % 7 == 0) * 2 + u16::from(number % 31 == 0)) % 4;
        let patch = number % 5;
        let name = format!(
            "ip-10-{}-{}-{}.eu-central-1.compute.internal",
            pool,
            number / 250,
            number % 250
        );
        nodes.push(ObservedNode {
            meta: Meta {
                name: name.clone(),
                labels: vec![(
                    "eks.amazonaws.com/nodegroup".to_owned(),
                    format!("group-{pool:02}"),
                )],
                ..Meta::default()
            },
            ready: Some(if number % 401 == 0 { "False" } else { "True" }.to_owned()),
            cordoned: number % 97 == 0,
            kubelet_version: Some(format!("v1.{minor}.{patch}-eks-1a2b3c4")),
            os: Some("linux".to_owned()),
            ..ObservedNode::default()
        });
        pods.push(ObservedPod {
            meta: Meta {
                name: format!("kube-proxy-{number}"),
                namespace: Some("kube-system".to_owned()),
                labels: vec![("k8s-app".to_owned(), "kube-proxy".to_owned())],
                ..Meta::default()
            },
            node: Some(name),
            containers: vec![ObservedContainer {
                name: "kube-proxy".to_owned(),
                image: Some("registry.example/eks/kube-proxy:v1.33.3-eksbuild.2".to_owned()),
                arguments: Vec::new(),
            }],
            ..ObservedPod::default()
        });
    }
    let observed = Observed {
        told_version: Some("v1.34.2".to_owned()),
        nodes: Listing::whole(nodes),
        pods: Listing::whole(pods),
        ..Observed::default()
    };
    report(
        observed,
        Some("1.37"),
        source(Mode::Files, vec!["large.json".to_owned()]),
    )
}

fn terminal(width: usize, utf8: bool) -> Style {
    Style {
        width: Some(width),
        height: Some(24),
        utf8,
        ..Style::default()
    }
}

fn screen(report: &Judgement, style: &Style) -> String {
    let mut out = Vec::new();
    report.write_styled(Format::Table, style, &mut out).unwrap();
    String::from_utf8(out).unwrap()
}

/// The headings and rows of the matrix.
fn matrix(text: &str) -> (&str, Vec<&str>) {
    let mut lines = text
        .lines()
        .skip_while(|line| !line.starts_with("NODE ") && !line.starts_with("POOL "));
    let heading = lines.next().unwrap();
    let is_note = |line: &&str| {
        let signs = [
            "✗ ", "▲ ", "! ", "✓ ", "? ", "FAIL ", "NEWER ", "limit ", "ok ", "unknown",
        ];
        line.is_empty()
            || line.starts_with("hidden at")
            || line.contains(" with a problem")
            || line.contains(" within policy for ")
            || line.contains(": kubelet ")
            || signs.iter().any(|sign| line.starts_with(sign))
    };
    (heading, lines.take_while(|line| !is_note(line)).collect())
}

/// The properties of every screen: no line except a command is wider than the terminal, the verdict is on the screen,
/// the next hop and the target are columns, each row has a name, and no two rows are equal.
fn holds(what: &str, report: &Judgement, style: &Style) {
    let text = screen(report, style);
    let width = style.width.unwrap();
    for line in text.lines() {
        let is_command = ["verify ", "grant ", "add "]
            .iter()
            .any(|label| line.trim_start().starts_with(label));
        assert!(is_command || line.width() <= width, "{what} at {width}: {line}");
    }
    assert!(style.utf8 || text.is_ascii(), "{what}: {text}");
    let verdict = report.verdict.name().to_uppercase();
    let of_verdict = text
        .lines()
        .filter(|line| line.starts_with(&format!("{verdict} for ")))
        .count();
    let has_scrolled = text.lines().count() > 24;
    assert_eq!(
        of_verdict,
        1 + usize::from(has_scrolled),
        "{what} at {width}: {text}"
    );
    let (heading, rows) = matrix(&text);
    for column in report.columns.first().into_iter().chain(report.columns.last()) {
        assert!(
            heading.contains(&column.to_string()),
            "{what} at {width}: {heading}"
        );
    }
    let different: BTreeSet<&str> = rows.iter().copied().collect();
    assert_eq!(different.len(), rows.len(), "{what} at {width}: {text}");
    assert!(
        rows.iter().all(|row| !row.starts_with(' ')),
        "{what} at {width}: {text}"
    );
}

/// Compares a screen with its snapshot.
fn kept(name: &str, screen: &str) {
    insta::with_settings!({snapshot_path => "../../screens/snapshots", prepend_module_to_snapshot => false}, {
        insta::assert_snapshot!(name, screen);
    });
}

#[test]
fn the_screens_of_the_demo_and_of_ten_platforms() {
    let platforms = CLUSTERS.map(|(name, target, version)| (name, platform(name, target, version)));
    let all = [("demo", demo(Some("1.37"))), ("demo_today", demo(None))]
        .into_iter()
        .chain(platforms);
    for (name, report) in all {
        let mut screens = String::new();
        for width in WIDTHS {
            for utf8 in [true, false] {
                let style = terminal(width, utf8);
                let _ = writeln!(
                    screens,
                    "--- {width} columns, {}",
                    if utf8 { "UTF-8" } else { "ASCII" }
                );
                screens.push_str(&screen(&report, &style));
                if report.target.is_some() {
                    holds(name, &report, &style);
                    for view in [View::Nodes, View::Pools] {
                        let style = Style {
                            view: Some(view),
                            ..style.clone()
                        };
                        holds(name, &report, &style);
                    }
                }
            }
        }
        kept(name, &screens);
    }
}

#[test]
fn without_a_target_nothing_is_ready() {
    for (width, details) in [(60, false), (120, true)] {
        let style = Style {
            details,
            ..terminal(width, true)
        };
        let text = screen(&demo(None), &style).to_lowercase();
        assert!(text.contains("in policy today"), "{text}");
        // Nodes have the state Ready in a column of their own.
        let said = text.replace(" ready ", " ").replace("notready", "");
        assert!(!said.contains("ready"), "{said}");
    }
}

#[test]
fn five_thousand_nodes_in_twelve_mixed_pools_are_one_screen() {
    let report = large();
    for height in [24, 50] {
        let style = Style {
            height: Some(height),
            ..terminal(120, true)
        };
        let text = screen(&report, &style);
        let lines = text.lines().count();
        assert!(lines <= 60, "{lines} lines:\n{text}");
        assert!(text.contains(" nodes in pools group-"), "{text}");
    }
    for (width, utf8) in [(60, true), (80, false), (120, true), (200, false)] {
        holds("5,000 nodes", &report, &terminal(width, utf8));
        let nodes = Style {
            view: Some(View::Nodes),
            ..terminal(width, utf8)
        };
        holds("5,000 nodes", &report, &nodes);
    }
    kept("large", &screen(&report, &terminal(120, true)));
}

#[test]
fn one_pool_is_shown_with_what_concerns_it() {
    let report = large();
    let style = Style {
        selector: Some("pool/group-03".parse().unwrap()),
        ..terminal(120, true)
    };
    let text = screen(&report, &style);
    assert!(text.contains("of 5,000 nodes shown"), "{text}");
    assert!(text.contains("group-03 "), "{text}");
    // The answer is always that of the whole cluster.
    let rest: Vec<&str> = text.lines().filter(|line| !line.starts_with("BLOCKED")).collect();
    for other in ["group-00", "group-04", "group-11"] {
        assert!(!rest.concat().contains(other), "{text}");
    }
    let none = Style {
        selector: Some("pool/none".parse().unwrap()),
        ..style
    };
    assert!(screen(&report, &none).contains("No nodes match -l pool/none (0 of 5,000)"));
}
