//! Tests of Markdown, read by pulldown-cmark in GitHub's dialect.

use kubectl_skew::Judgement;
use kubectl_skew::render::{Format, GroupBy, Style};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::render::samples;
use crate::render::samples::Sample;
use crate::render::{piped, rendered, shown};

fn events(text: &str) -> Vec<Event<'_>> {
    Parser::new_ext(text, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH).collect()
}

/// The tables with this first heading, as rows of texts, beginning with the headings.
fn tables(text: &str, first: &str) -> Vec<Vec<Vec<String>>> {
    let mut tables: Vec<Vec<Vec<String>>> = Vec::new();
    let mut is_in_table = false;
    for event in events(text) {
        match event {
            Event::Start(Tag::Table(_)) => {
                is_in_table = true;
                tables.push(Vec::new());
            }
            Event::End(TagEnd::Table) => is_in_table = false,
            Event::Start(Tag::TableHead | Tag::TableRow) => tables.last_mut().unwrap().push(Vec::new()),
            Event::Start(Tag::TableCell) => {
                let row = tables.last_mut().unwrap().last_mut().unwrap();
                row.push(String::new());
            }
            Event::Text(part) | Event::Code(part) if is_in_table => {
                let row = tables.last_mut().unwrap().last_mut().unwrap();
                row.last_mut().unwrap().push_str(&part);
            }
            _ => {}
        }
    }
    tables.retain(|rows| rows[0][0] == first);
    tables
}

/// The text in the first cell of each row of the matrix.
fn first_cells(text: &str) -> Vec<String> {
    let rows = tables(text, "node");
    let rows = rows.iter().flat_map(|rows| &rows[1..]);
    rows.map(|row| row[0].clone()).collect()
}

#[test]
fn the_matrix_has_a_row_a_node_and_as_many_cells_as_headings() {
    for (name, report) in samples::all() {
        let text = rendered(&report, Format::Markdown, &piped());
        let cells = first_cells(&text);
        let expected: Vec<String> = report.nodes.iter().map(|row| shown(&row.name)).collect();
        assert_eq!(cells, expected, "{name}");
        let headings = 8 + report.columns.len() + usize::from(name == "patch");
        for row in tables(&text, "node").iter().flatten() {
            assert_eq!(row.len(), headings, "{name}: {row:?}");
        }
    }
}

#[test]
fn the_answer_the_pools_and_the_plan_come_first() {
    let text = rendered(&samples::blocked(), Format::Markdown, &piped());
    let headings: Vec<&str> = text.lines().filter(|line| line.starts_with('#')).collect();
    assert!(headings[0].starts_with("## ✗ BLOCKED for 1.37"), "{headings:?}");
    assert_eq!(headings[1..4], ["### Pools", "### Path", "### Plan"]);
    let pools = tables(&text, "pool");
    let rows: Vec<String> = pools[0].iter().map(|row| row.join(" | ")).collect();
    assert_eq!(
        rows,
        [
            "pool | nodes | ready | kubelet | kube-proxy | 1.34 now | 1.35 | 1.36 | 1.37 | good until | in step",
            "gpu | 1 | 1 of 1, 1 cordoned | 1.30 ×1 | 1.30 ×1 | ❌ | ❌ | ❌ | ❌ | out today | 1–3",
            "spot | 12 | 12 of 12 | 1.32 ×12 | 1.32 ×12 | ✓ | ! | ❌ | ❌ | 1.35 | 1–3",
            "web | 2 | 2 of 2 | 1.34 ×1, 1.35 ×1 | ? ×1 | ▲ | ✓ | ✓ | ! | ≤1.37 | -",
            "virtual | 1 | 1 of 1 | - | - | · | · | · | · | not checked | -",
        ]
    );
}

#[test]
fn it_fits_a_comment_and_counts_what_it_leaves_out() {
    let fits = |report: &Judgement| {
        let text = rendered(report, Format::Markdown, &piped());
        assert!(text.len() < 65_536, "{}", text.len());
        text
    };
    let text = fits(&Sample::large(5_000).to("1.37"));
    let rows = first_cells(&text).len();
    assert!((400..5_000).contains(&rows), "{rows}");
    let by_pool = Style {
        group_by: Some(GroupBy::Pool),
        ..piped()
    };
    let grouped = rendered(&Sample::large(5_000).to("1.37"), Format::Markdown, &by_pool);
    let grouped_rows = first_cells(&grouped).len();
    assert!(grouped.len() < 65_536 && grouped_rows > 400, "{}", grouped.len());
    assert!(grouped.contains(&format!("and 4,{:03} more nodes", 1_000 - grouped_rows)));
    let left = 5_000 - rows;
    let left = format!("and {},{:03} more nodes", left / 1_000, left % 1_000);
    assert!(text.contains(&left), "{left}");
    assert!(text.trim_end().ends_with("</details>\n\nCommands: -o runbook"));

    let mut crowded = Sample::hostile();
    for number in 0..40 {
        let (kubelet, kube_proxy) = [("v1.29.1", "v1.35.1"), ("v1.35.1", "v1.29.1")][number % 2];
        crowded.node(&format!("{number:0>1000}"), "a", kubelet, kube_proxy);
    }
    let text = fits(&crowded.to("1.37"));
    assert!(text.contains(" more findings"));
    assert_eq!(
        text.matches("<details").count(),
        text.matches("</details>").count()
    );
    assert!(first_cells(&text).len() > 1, "findings crowd the matrix out");
}
