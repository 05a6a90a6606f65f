//! Tests of the table at the widths of real terminals, in a pipe, with and without colours, and in a locale without
//! UTF-8.

use kubectl_skew::render::sentences;
use kubectl_skew::render::{Format, GroupBy, SortBy, Style, View};
use unicode_width::UnicodeWidthStr;

use crate::render::samples;
use crate::render::samples::Sample;
use crate::render::{piped, rendered, shown};

/// A terminal with that many columns, high enough for all rows.
fn terminal(width: usize) -> Style {
    Style {
        width: Some(width),
        height: Some(100),
        ..piped()
    }
}

/// The lines of the matrix, beginning with the headings.
fn matrix(text: &str) -> Vec<&str> {
    let is_heading = |line: &str| line.starts_with("NODE ") || line.starts_with("POOL ");
    let from = text.lines().position(is_heading).unwrap();
    let is_row = |line: &&str| {
        !line.is_empty()
            && !line.starts_with(['✗', '▲', '!', '✓', '·', '?'])
            && !line.starts_with("hidden at")
            && !line.contains(": kubelet ")
            && !line.ends_with(" shown")
    };
    text.lines().skip(from).take_while(is_row).collect()
}

/// A row for every node.
fn unfolded(style: Style) -> Style {
    Style {
        fold: Some(false),
        ..style
    }
}

#[test]
fn at_the_widths_of_real_terminals() {
    for width in [60, 80, 120, 200] {
        insta::assert_snapshot!(
            format!("blocked_{width}"),
            rendered(&samples::blocked(), Format::Table, &terminal(width))
        );
    }
}

#[test]
fn every_kind_of_report_on_a_pipe() {
    for (name, report) in samples::all() {
        insta::assert_snapshot!(
            format!("piped_{name}"),
            rendered(&report, Format::Table, &piped())
        );
    }
}

#[test]
fn with_the_full_text_of_everything() {
    let whole = Style {
        details: true,
        ..terminal(120)
    };
    for (name, report) in [
        ("blocked", samples::blocked()),
        ("every_step", samples::every_step()),
    ] {
        insta::assert_snapshot!(
            format!("details_{name}"),
            rendered(&report, Format::Table, &whole)
        );
    }
}

#[test]
fn in_colour_and_in_a_locale_without_utf8() {
    let color = Style {
        color: true,
        ..terminal(120)
    };
    let text = rendered(&samples::blocked(), Format::Table, &color);
    insta::assert_snapshot!("colour", text.replace('\u{1b}', "␛"));
    let plain = Style {
        utf8: false,
        ..terminal(120)
    };
    let text = rendered(&samples::blocked(), Format::Table, &plain);
    assert!(text.is_ascii());
    insta::assert_snapshot!("ascii", text);
    assert!(rendered(&samples::hostile(), Format::Table, &plain).is_ascii());
}

#[test]
fn colour_adds_nothing_but_colour() {
    for width in [60, 120] {
        let color = Style {
            color: true,
            ..terminal(width)
        };
        let text = rendered(&samples::blocked(), Format::Table, &color);
        let mut plain = String::new();
        let mut rest = text.as_str();
        while let Some((before, after)) = rest.split_once("\u{1b}[") {
            plain.push_str(before);
            rest = after.split_once('m').unwrap().1;
        }
        plain.push_str(rest);
        assert_eq!(
            plain,
            rendered(&samples::blocked(), Format::Table, &terminal(width))
        );
    }
}

#[test]
fn the_verdict_line_for_programs_keeps_its_words() {
    for (report, line) in [
        (
            samples::ready as fn() -> _,
            "READY for 1.37 by version skew · prod-eu-1 · no node must be upgraded first · today: in policy",
        ),
        (
            samples::blocked,
            "BLOCKED for 1.37 by version skew · prod-eu-1 · 13 of 15 nodes must be upgraded first · today: 2 of 15 nodes \
             out of policy · not assessed: 1 optional",
        ),
        (
            samples::unknown,
            "UNKNOWN for 1.37 by version skew · prod-eu-1 · no node must be upgraded first · today: 1 of 2 kubelets in \
             policy; kube-proxy not seen · not assessed: 2 required, 1 optional",
        ),
        (
            samples::patch,
            "READY for 1.36.5 (a patch move) by version skew · prod-eu-1 · today: in policy",
        ),
        (
            samples::today,
            "OUT OF POLICY today by version skew · nodes.json and 1 more · 2 of 15 nodes out of policy · not assessed: 1 optional",
        ),
        (
            samples::hypothetical,
            "READY for 1.37 by version skew · prod-eu-1 · no node must be upgraded first · today: in policy · \
             hypothetical: pool/web=1.36 · excluded: node/db-1",
        ),
    ] {
        let quiet = Style {
            quiet: true,
            ..piped()
        };
        assert_eq!(rendered(&report(), Format::Table, &quiet), format!("{line}\n"));
    }
}

#[test]
fn the_matrix_fits_every_terminal_and_never_loses_name_next_hop_or_target() {
    for (name, report) in samples::all()
        .into_iter()
        .filter(|(_, report)| !report.nodes.is_empty())
    {
        for width in 60..=200 {
            let text = rendered(&report, Format::Table, &unfolded(terminal(width)));
            let lines = matrix(&text);
            for line in &lines {
                assert!(line.width() <= width, "{name} at {width}: {line}");
            }
            let target = report.columns.last().filter(|_| report.target.is_some());
            for last in report.columns.first().into_iter().chain(target) {
                assert!(
                    lines[0].contains(&last.to_string()),
                    "{name} at {width}: {}",
                    lines[0]
                );
            }
            assert_eq!(lines.len(), report.nodes.len() + 1, "{name} at {width}");
        }
    }
}

#[test]
fn prose_fits_too_and_only_what_is_to_be_copied_may_be_longer() {
    for (name, report) in samples::all() {
        for (width, group_by) in [(60, None), (80, Some(GroupBy::Pool)), (61, Some(GroupBy::Zone))] {
            let style = Style {
                group_by,
                ..terminal(width)
            };
            for line in rendered(&report, Format::Table, &style).lines() {
                let start = line.trim_start();
                assert!(
                    start.contains(" kubectl ") || line.width() <= width,
                    "{name} at {width}: {line}"
                );
            }
        }
    }
}

#[test]
fn columns_stay_aligned_under_wide_and_combining_characters() {
    let text = rendered(&samples::hostile(), Format::Table, &piped());
    let lines = matrix(&text);
    let place = lines[0].find("STATUS").map(|at| lines[0][..at].width()).unwrap();
    for line in &lines[1..] {
        let at = line.find(" Ready").or(line.find(" excluded")).unwrap() + 1;
        assert_eq!(line[..at].width(), place, "{line}");
    }
}

#[test]
fn rows_alike_fold_on_a_terminal_and_those_without_a_problem_are_counted_if_they_overfill_it() {
    let rows = |style: &Style| matrix(&rendered(&samples::blocked(), Format::Table, style)).len() - 1;
    let high = |height| Style {
        height: Some(height),
        ..terminal(120)
    };
    assert_eq!(rows(&terminal(120)), 5);
    assert_eq!(rows(&unfolded(terminal(120))), 16);
    assert_eq!(rows(&piped()), 16);
    let folded = Style {
        fold: Some(true),
        ..piped()
    };
    assert_eq!(rows(&folded), 5);
    let text = rendered(&samples::blocked(), Format::Table, &high(10));
    assert!(text.contains("spot-arm-01 +11"), "{text}");
    let text = rendered(&samples::blocked(), Format::Table, &high(9));
    assert!(
        text.contains("spot-arm-01 +11") && !text.contains("web-2"),
        "{text}"
    );
    assert!(
        text.contains("1 node in 1 pool is within policy for 1.37; 1 node is not checked"),
        "{text}"
    );
    let nodes = Style {
        view: Some(View::Nodes),
        ..high(9)
    };
    assert!(rendered(&samples::blocked(), Format::Table, &nodes).contains("web-2"));
    let pools = Style {
        view: Some(View::Pools),
        ..piped()
    };
    let text = rendered(&samples::blocked(), Format::Table, &pools);
    for row in [
        "\nPOOL ",
        "\ngpu         1 ",
        "\nspot        12 ",
        "\nweb         1 of 2 ",
    ] {
        assert!(text.contains(row), "{row}: {text}");
    }
}

#[test]
fn long_names_lose_their_domain_before_they_are_cut_and_never_look_alike() {
    let mut sample = Sample::of("v1.36.2");
    for (name, kubelet) in [
        ("10-0-1-23", "v1.36.2"),
        ("10-0-1-24", "v1.35.9"),
        ("10-0-1-25", "v1.34.9"),
    ] {
        sample.node(
            &format!("ip-{name}.eu-central-1.compute.internal"),
            "a",
            kubelet,
            kubelet,
        );
    }
    let report = sample.to("1.37");
    let text = rendered(&report, Format::Table, &terminal(80));
    let names: Vec<&str> = matrix(&text)[1..]
        .iter()
        .map(|row| row.split(' ').next().unwrap())
        .collect();
    assert_eq!(names, ["ip-10-0-1-25", "ip-10-0-1-23", "ip-10-0-1-24"]);
}

#[test]
fn nodes_of_two_pools_never_fold_together() {
    let mut sample = Sample::of("v1.36.2");
    for pool in ["a", "b"] {
        sample.node(&format!("{pool}-1"), pool, "v1.36.2", "v1.36.2");
    }
    let report = sample.to("1.37");
    let narrow = Style {
        fold: Some(true),
        ..terminal(60)
    };
    assert_eq!(matrix(&rendered(&report, Format::Table, &narrow)).len() - 1, 2);
}

#[test]
fn the_rows_shown_are_chosen_and_the_verdict_stays() {
    let mut sample = Sample::blocked();
    sample.nodes[13]
        .meta
        .labels
        .push(("tier".to_owned(), "front".to_owned()));
    let report = sample.to("1.37");
    let chosen = Style {
        selector: Some("tier=front".parse().unwrap()),
        ..piped()
    };
    let text = rendered(&report, Format::Table, &chosen);
    assert_eq!(matrix(&text).len() - 1, 1);
    assert!(text.contains("1 of 16 nodes shown"), "{text}");
    assert!(text.starts_with("BLOCKED"));
    let problems = Style {
        only_problems: true,
        ..piped()
    };
    let text = rendered(&report, Format::Table, &problems);
    assert!(text.contains("14 of 16 nodes shown"), "{text}");
    assert!(!matrix(&text).iter().any(|line| line.starts_with("web-2 ")));
    for format in [Format::Markdown, Format::Html, Format::Csv, Format::Wide] {
        assert!(
            rendered(&report, format, &chosen).contains("1 of 16 nodes shown"),
            "{format}"
        );
    }
    for format in [
        Format::Json,
        Format::Yaml,
        Format::Junit,
        Format::Sarif,
        Format::Runbook,
    ] {
        assert_eq!(
            rendered(&report, format, &chosen),
            rendered(&report, format, &piped()),
            "{format}"
        );
    }
    let none = Style {
        selector: Some("tier=none".parse().unwrap()),
        ..piped()
    };
    assert!(rendered(&report, Format::Table, &none).contains("No nodes match -l tier=none (0 of 16)"));
}

#[test]
fn rows_are_sorted_and_grouped() {
    let names = |style: &Style| -> Vec<String> {
        matrix(&rendered(&samples::blocked(), Format::Table, style))[1..]
            .iter()
            .map(|line| line.split(' ').next().unwrap().to_owned())
            .collect()
    };
    let sorted = |by| {
        names(&Style {
            sort_by: Some(by),
            ..piped()
        })
    };
    assert_eq!(sorted(SortBy::Name)[0], "gpu-a-7");
    assert_eq!(sorted(SortBy::Name)[15], "web-2");
    assert_eq!(sorted(SortBy::Version)[0], "virtual-aci");
    let mut patches = Sample::of("v1.36.10");
    for kubelet in ["v1.36.10", "v1.36.2-gke.1", "v1.36.9+k3s1", "v1.35.11"] {
        patches.node(kubelet, "a", kubelet, "-");
    }
    let patches = patches.to("1.37");
    let by_version = Style {
        sort_by: Some(SortBy::Version),
        ..piped()
    };
    let text = rendered(&patches, Format::Table, &by_version);
    let order: Vec<&str> = matrix(&text)[1..]
        .iter()
        .map(|line| line.split(' ').next().unwrap())
        .collect();
    assert_eq!(order, ["v1.35.11", "v1.36.2-gke.1", "v1.36.9+k3s1", "v1.36.10"]);
    assert_eq!(sorted(SortBy::GoodUntil)[..2], ["virtual-aci", "gpu-a-7"]);
    assert_eq!(sorted(SortBy::Pool)[15], "virtual-aci");
    let text = rendered(
        &samples::blocked(),
        Format::Table,
        &Style {
            group_by: Some(GroupBy::Pool),
            ..piped()
        },
    );
    let headings: Vec<&str> = text
        .lines()
        .filter(|line| line.contains(" · ") && line.contains("pool "))
        .take(4)
        .collect();
    assert_eq!(
        headings,
        [
            "pool gpu · 1 node",
            "pool spot · 12 nodes",
            "pool web · 2 nodes",
            "no pool · 1 node"
        ]
    );
    let text = rendered(
        &samples::blocked(),
        Format::Table,
        &Style {
            group_by: Some(GroupBy::Version),
            ..piped()
        },
    );
    assert!(text.contains("kubelet 1.32 · 12 nodes"), "{text}");
    let text = rendered(
        &samples::blocked(),
        Format::Table,
        &Style {
            group_by: Some(GroupBy::Zone),
            ..piped()
        },
    );
    assert!(text.contains("zone eu-1a · 16 nodes"), "{text}");
}

#[test]
fn headings_can_be_left_out() {
    let text = rendered(
        &samples::blocked(),
        Format::Table,
        &Style {
            no_headers: true,
            ..piped()
        },
    );
    assert!(!text.contains("GOOD UNTIL"));
    assert!(text.contains("gpu-a-7"));
}

#[test]
fn wide_holds_every_column_at_any_width() {
    let text = rendered(&samples::blocked(), Format::Wide, &terminal(60));
    let heading = matrix(&text)[0];
    for column in [
        "NODE",
        "POOL",
        "STATUS",
        "KUBELET",
        "KUBE-PROXY",
        "PAIR",
        "1.35",
        "1.36",
        "1.37",
        "GOOD UNTIL",
        "ROLES",
        "OS",
        "ZONE",
    ] {
        assert!(heading.contains(column), "{column} in {heading}");
    }
}

#[test]
fn every_gap_shows_the_command_that_closes_it_and_every_detail_is_there_when_asked_for() {
    let report = samples::unknown();
    let text = rendered(&report, Format::Table, &terminal(120));
    for part in [
        "kubectl create role kubectl-skew-pods:ci:reader -n kube-system --verb=list --resource=pods && kubectl create rolebinding",
        "--serviceaccount=ci:reader",
        "kubectl get node/web-2 -o jsonpath='{.status.nodeInfo.kubeletVersion}'",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
    let whole = Style {
        details: true,
        ..piped()
    };
    let text = rendered(&report, Format::Table, &whole);
    assert!(text.contains("kubectl get leases"), "{text}");
    let report = samples::blocked();
    let text = rendered(&report, Format::Table, &whole);
    for finding in &report.findings {
        for part in [
            shown(&sentences::detail(&finding.evidence)),
            shown(&sentences::remedy(finding.rule, &finding.evidence)),
            finding.citations[0].clone(),
            finding.key.clone(),
        ] {
            assert!(text.contains(&part), "{part}: {text}");
        }
    }
}
