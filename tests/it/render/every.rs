//! Tests of what all formats must have in common.

use kubectl_skew::Judgement;
use kubectl_skew::inventory::observed::{
    Listing, Meta, Observed, ObservedContainer, ObservedNode, ObservedPod,
};
use kubectl_skew::render::sentences::gap_reason;
use kubectl_skew::render::{Format, GroupBy, Style, notes};
use kubectl_skew::{Options, Snapshot, judge};

use crate::render::samples;
use crate::render::samples::Sample;
use crate::render::{piped, rendered, shown};
use crate::support::reading;
use crate::support::reading::hostile::PAGE;

/// Everything that a reader sees: the output, and the text on standard error.
fn told(report: &Judgement, format: Format) -> String {
    let whole = Style {
        details: true,
        ..piped()
    };
    let mut told = rendered(report, format, &whole);
    for line in notes(report, format, &Style::default()) {
        told.push_str(&line);
        told.push('\n');
    }
    told
}

/// The text of a format without its own escapes, as far as plain words are concerned.
fn words(text: &str) -> String {
    text.replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&")
        .replace("&quot;", "\"")
        .replace("<!-- -->", "")
        .replace('\\', "")
        .replace("\n  ", " ")
}

#[test]
fn every_format_says_the_verdict() {
    for (name, report) in samples::all() {
        let verdict = report.verdict.name();
        for format in Format::ALL {
            let text = told(&report, format).to_lowercase();
            // Without a target, formats for people are only about today.
            if report.target.is_none() && !matches!(format, Format::Json | Format::Yaml) {
                let today = [
                    "in policy today",
                    "out of policy today",
                    "unknown today",
                    "unknown: ",
                ];
                assert!(
                    today.iter().any(|today| text.contains(today)),
                    "{name} as {format}"
                );
                assert!(!text.contains("ready for"), "{name} as {format}");
                continue;
            }
            assert!(
                text.contains(verdict),
                "{name} as {format} does not say {verdict}"
            );
            let line = format!("{verdict} for ");
            let is_prose = !matches!(format, Format::Json | Format::Yaml);
            assert!(
                !is_prose || report.target.is_none() || text.contains(&line),
                "{name} as {format}"
            );
            for other in ["blocked for ", "unknown for ", "ready for "] {
                assert!(
                    other == line || !text.contains(other),
                    "{name} as {format} says {other} too"
                );
            }
        }
    }
}

#[test]
fn every_gap_and_everything_hypothetical_is_in_every_format() {
    for (name, report) in samples::all().into_iter().filter(|(name, _)| *name != "hostile") {
        for format in Format::ALL {
            let text = words(&told(&report, format));
            for gap in &report.not_assessed {
                let reason = words(&shown(&gap_reason(&gap.reason)));
                assert!(text.contains(&reason), "{name} as {format} lacks: {reason}");
            }
            let selectors = report.assumed.iter().map(|assumed| &assumed.selector);
            for selector in selectors.chain(report.excluded.iter().map(|excluded| &excluded.selector)) {
                assert!(
                    text.contains(selector.as_str()),
                    "{name} as {format} lacks: {selector}"
                );
            }
        }
    }
}

#[test]
fn a_page_of_hostile_names_is_told_whole_by_every_format_and_acts_in_none() {
    let report = samples::hostile();
    for format in Format::ALL {
        let text = rendered(&report, format, &piped());
        // The command line escapes each note.
        let beside = notes(&report, format, &Style::default());
        let beside = beside.iter().map(|it| shown(it)).collect::<Vec<_>>().join("\n");
        reading::harmless(format, &text);
        reading::harmless(Format::Name, &format!("{beside}\n"));
        let told = reading::told(format, &text, &beside);
        assert!(told.gaps.contains("is not a Kubernetes version"), "{format}");
        let Some(nodes) = told.nodes else { continue };
        let mut names: Vec<&str> = nodes.iter().map(|row| row.name.as_str()).collect();
        let mut expected = PAGE.map(|(raw, shown)| match format {
            Format::Json | Format::Yaml => raw,
            _ => shown,
        });
        names.sort_unstable();
        expected.sort_unstable();
        assert_eq!(names, expected, "{format}");
    }
}

#[test]
fn groups_are_alike_in_every_format_that_shows_them() {
    let report = samples::blocked();
    for by in [GroupBy::Pool, GroupBy::Version, GroupBy::Zone] {
        let style = Style {
            group_by: Some(by),
            ..piped()
        };
        let rows = |format| {
            let told = reading::told(format, &rendered(&report, format, &style), "");
            told.nodes.unwrap()
        };
        let expected = rows(Format::Csv);
        assert_eq!(expected.len(), 16);
        for format in [Format::Markdown, Format::Html] {
            let rows: Vec<_> = rows(format)
                .into_iter()
                .map(|row| row.for_programs(&report))
                .collect();
            assert_eq!(rows, expected, "{format} by {by:?}");
        }
        let headings = match by {
            GroupBy::Pool => vec!["pool gpu · 1 node", "pool spot · 12 nodes", "no pool · 1 node"],
            GroupBy::Version => vec!["kubelet 1.32 · 12 nodes"],
            GroupBy::Zone => vec!["zone eu-1a · 16 nodes"],
        };
        for format in [Format::Table, Format::Wide, Format::Markdown, Format::Html] {
            let text = rendered(&report, format, &style);
            for heading in &headings {
                assert!(text.contains(heading), "{format} lacks {heading}");
            }
        }
    }
}

/// The same cluster with its objects in another order.
fn cluster(turned: usize) -> Judgement {
    let node = |number: usize| ObservedNode {
        meta: Meta {
            name: format!("node-{number:02}"),
            labels: vec![(
                "eks.amazonaws.com/nodegroup".to_owned(),
                format!("pool-{}", number % 3),
            )],
            ..Meta::default()
        },
        ready: Some("True".to_owned()),
        kubelet_version: Some(format!("v1.{}.{}", 31 + number % 5, number)),
        os: Some("linux".to_owned()),
        ..ObservedNode::default()
    };
    let pod = |component: &str, node: usize, version: &str| ObservedPod {
        meta: Meta {
            name: format!("{component}-{node:02}"),
            namespace: Some("kube-system".to_owned()),
            labels: vec![("k8s-app".to_owned(), component.to_owned())],
            ..Meta::default()
        },
        node: Some(format!("node-{node:02}")),
        containers: vec![ObservedContainer {
            name: component.to_owned(),
            image: Some(format!("registry.k8s.io/{component}:{version}")),
            arguments: Vec::new(),
        }],
        ..ObservedPod::default()
    };
    let mut nodes: Vec<ObservedNode> = (0..20).map(node).collect();
    let mut pods: Vec<ObservedPod> = (0..20)
        .map(|number| pod("kube-proxy", number, "v1.33.1"))
        .collect();
    for (number, version) in [(0, "v1.35.1"), (1, "v1.34.9"), (2, "latest")] {
        pods.extend(["kube-apiserver", "kube-scheduler"].map(|component| pod(component, number, version)));
    }
    nodes.rotate_left(turned % 20);
    pods.rotate_left(turned % 26);
    if turned % 2 == 1 {
        nodes.reverse();
        pods.reverse();
    }
    let observed = Observed {
        told_version: Some("v1.35.1".to_owned()),
        nodes: Listing::whole(nodes),
        pods: Listing::whole(pods),
        ..Observed::default()
    };
    let options = Options::new().target("1.37".parse().unwrap());
    let snapshot = Snapshot::from_observed(observed, Sample::ready().source, &options);
    judge(snapshot, &options).unwrap()
}

#[test]
fn the_same_cluster_gives_the_same_bytes_whatever_the_order_of_its_objects() {
    let first = cluster(0);
    assert!(!first.findings.is_empty() && !first.not_assessed.is_empty() && first.nodes.len() == 20);
    for format in Format::ALL {
        let bytes = told(&first, format);
        for turned in 0..10 {
            assert_eq!(
                told(&cluster(turned * 7), format),
                bytes,
                "{format} turned by {turned}"
            );
        }
    }
}

#[test]
fn names_are_those_that_must_move_first_and_without_a_target_those_out_today() {
    let names = |report: &Judgement| -> Vec<String> {
        let text = rendered(report, Format::Name, &piped());
        text.lines().map(str::to_owned).collect()
    };
    assert_eq!(names(&Sample::blocked().to("1.35")), ["node/gpu-a-7"]);
    assert!(
        names(&Sample::blocked().to("1.34.9")).is_empty(),
        "a target that is no hop"
    );
    assert_eq!(names(&samples::today()), ["node/gpu-a-7", "node/web-1"]);
}
