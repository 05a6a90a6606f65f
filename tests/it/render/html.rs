//! Tests of HTML, read by scraper.

use kubectl_skew::render::{Format, Style};
use scraper::{Html, Selector};

use super::answers::{prod, to, written};
use crate::render::samples;
use crate::render::{piped, rendered, shown};

fn select(page: &Html, selector: &str) -> Vec<String> {
    let selector = Selector::parse(selector).unwrap();
    page.select(&selector)
        .map(|element| element.text().collect::<String>())
        .collect()
}

#[test]
fn the_matrix_reads_whole_without_a_script() {
    for (name, report) in samples::all() {
        let page = Html::parse_document(&rendered(&report, Format::Html, &piped()));
        let names = select(&page, "#nodes tbody tr[data-row] > th");
        let expected: Vec<String> = report.nodes.iter().map(|row| shown(&row.name)).collect();
        assert_eq!(names, expected, "{name}");
        let cells = select(&page, "#nodes tbody tr[data-row] > td").len();
        assert_eq!(
            cells,
            report.nodes.len() * (7 + report.columns.len() + usize::from(name == "patch")),
            "{name}"
        );
        assert!(select(&page, "tr[hidden]").is_empty(), "{name}");
    }
}

#[test]
fn pools_come_first_and_the_nodes_are_folded_below_the_sections() {
    let text = rendered(&samples::blocked(), Format::Html, &piped());
    let page = Html::parse_document(&text);
    let names = select(&page, "#pools tbody th");
    assert_eq!(names, ["gpu", "spot", "web", "virtual"]);
    let gpu: Vec<String> = select(&page, "#pools tbody tr:first-child > td");
    assert_eq!(
        gpu.join(" | "),
        "1 | 1 of 1, 1 cordoned | 1.30 ×1 | 1.30 ×1 | ✗ | ✗ | ✗ | ✗ | out today | 1–3"
    );
    assert_eq!(select(&page, "details:not([open]) #nodes").len(), 1);
    let place = |part: &str| text.find(part).unwrap_or_else(|| panic!("no {part}"));
    let order = [
        "<h1",
        "id=\"pools\"",
        ">Plan</h2>",
        ">Findings</h2>",
        "id=\"nodes\"",
    ]
    .map(place);
    assert!(order.is_sorted(), "{order:?}");
}

#[test]
fn every_link_to_a_section_has_its_section() {
    for (name, report) in samples::all() {
        let page = Html::parse_document(&rendered(&report, Format::Html, &piped()));
        let links = Selector::parse("a[href^='#']").unwrap();
        for link in page.select(&links) {
            let section = select(&page, link.attr("href").unwrap());
            assert!(
                section.len() == 1 && section[0].starts_with(&link.inner_html()),
                "{name}: {section:?}"
            );
        }
        let sections = select(&page, "h2, .section").len();
        assert_eq!(select(&page, "nav a").len(), sections, "{name}");
    }
}

#[test]
fn the_plan_comes_after_the_checklist_and_each_of_its_pools_has_a_heading() {
    let text = written(&prod(to("1.37")), Format::Html, &piped());
    let page = Html::parse_document(&text);
    assert_eq!(
        select(&page, "h2")[..4],
        ["Pools", "Path", "Before you start", "Plan"]
    );
    assert_eq!(select(&page, ".steps h3"), ["pool gpu", "pool kafka"]);
    assert!(
        !select(&page, "dt")
            .iter()
            .any(|label| ["do", "run", "set"].contains(&label.as_str()))
    );
}

#[test]
fn the_title_names_the_cluster() {
    for (name, report) in samples::all() {
        let page = Html::parse_document(&rendered(&report, Format::Html, &piped()));
        let title = select(&page, "title").concat();
        assert!(title.contains(&shown(report.source.cluster())), "{name}: {title}");
    }
}

#[test]
fn it_can_be_read_by_keyboard_and_by_ear() {
    let page = Html::parse_document(&rendered(&samples::blocked(), Format::Html, &piped()));
    assert!(
        !select(&page, "style").concat().contains("overflow: auto"),
        "a box scrolls inside the page"
    );
    assert_eq!(select(&page, "html[lang=en]").len(), 1);
    assert_eq!(select(&page, "h1").len(), 1);
    assert_eq!(select(&page, "label > input").len(), 2);
    for table in ["#pools", "#instances", "#nodes"] {
        let headings = select(&page, &format!("{table} > thead th[scope=col]")).len();
        let cells = select(&page, &format!("{table} > tbody > tr:first-child > *")).len();
        // On a phone, each cell except the first has a label, because the headings are hidden.
        let style = select(&page, "style").concat();
        let labels = style.matches(&format!("{table} td:nth-child(")).count();
        assert_eq!((cells, labels), (headings, headings - 1), "{table}");
    }
}

/// The checkbox on the page and `--only problems` select the same rows.
#[test]
fn its_problems_are_those_of_the_flag() {
    for (name, report) in samples::all() {
        let page = Html::parse_document(&rendered(&report, Format::Html, &piped()));
        let only = Style {
            only_problems: true,
            ..piped()
        };
        let chosen = Html::parse_document(&rendered(&report, Format::Html, &only));
        assert_eq!(
            select(&page, "#nodes tr[data-row=problem] > th"),
            select(&chosen, "#nodes tr[data-row] > th"),
            "{name}"
        );
    }
}
