//! The tables of the page: the pools, the folded nodes, and the control plane with a row for each instance.

use maud::{Html, html};

use crate::render::columns::{self, Column, Value};
use crate::render::escape::visible;
use crate::render::node_rows::{self, Shown};
use crate::render::sentences;
use crate::report::{Judgement, NodeRow};

const INSTANCES: [&str; 4] = ["component", "version", "on", "read from"];

/// Marks the place for the rows of a group of nodes. Escaped text cannot contain it.
pub(super) const ROWS: &str = "<!--rows-->";

/// The id of each table, and its headings.
pub(super) fn headings(report: &Judgement) -> [(&'static str, Vec<String>); 3] {
    let of = |columns: Vec<Column>| columns.iter().map(|column| column.heading(report)).collect();
    [
        ("pools", of(Column::of_pools(report))),
        ("nodes", of(Column::of_nodes(report))),
        ("instances", INSTANCES.map(str::to_owned).to_vec()),
    ]
}

/// The id of the section with this title.
pub(super) fn anchor(title: &str) -> String {
    format!("to-{}", title.to_lowercase().replace(' ', "-"))
}

fn head(headings: &[String]) -> Html {
    html! { thead { tr { @for heading in headings { th scope="col" { (heading) } } } } }
}

/// A row whose first value names it.
fn row<'a>(kind: Option<&str>, mut values: impl Iterator<Item = Value<'a>>) -> Html {
    html! {
        tr data-row=[kind] {
            th scope="row" { @if let Some(first) = values.next() { (text(&first)) } }
            @for value in values {
                @match value {
                    Value::State(state, _) => td class={ "c " (state.name()) } title=(node_rows::meaning(state)) { (text(&value)) },
                    Value::Below(_) => td class="c atLimit" { (text(&value)) },
                    _ => td { (text(&value)) },
                }
            }
        }
        "\n"
    }
}

fn text(value: &Value<'_>) -> String {
    match value {
        Value::Read(text) => visible(text).into_owned(),
        Value::Words(text) | Value::Below(text) => text.clone(),
        Value::State(state, None) => node_rows::sign(*state).to_owned(),
        Value::State(state, Some(distances)) => format!("{} {distances}", node_rows::sign(*state)),
        Value::Absent => "-".to_owned(),
    }
}

pub(super) fn pools(report: &Judgement, shown: &Shown<'_>) -> Html {
    let pools = columns::pools(report, shown);
    let columns = Column::of_pools(report);
    let [(id, headings), ..] = headings(report);
    html! {
        @if !pools.is_empty() {
            h2 id=(anchor("Pools")) { "Pools" }
            table id=(id) class="cards" {
                (head(&headings))
                tbody { @for pool in &pools { (row(None, columns.iter().map(|column| column.of_pool(pool, report)))) } }
            }
            ul class="legend" {
                @for state in node_rows::states(shown.rows()) {
                    li { span class=(state.name()) { (node_rows::sign(state)) } " " (node_rows::meaning(state)) }
                }
                @if let Some(limit) = sentences::stricter_limit(report) { li { (visible(&limit)) } }
                @if let Some(moving) = node_rows::moving_legend(shown.rows()) { li { (moving) } }
            }
        }
    }
}

pub(super) fn nodes(report: &Judgement, shown: &Shown<'_>) -> Html {
    let count = shown
        .partial()
        .unwrap_or_else(|| sentences::count(shown.total, "node"));
    let columns = Column::of_nodes(report);
    let [_, (id, headings), _] = headings(report);
    html! {
        @if shown.count > 0 {
            details class="section" id=(anchor("Nodes")) {
                summary { "Nodes " small { (count) } }
                div class="filter" hidden {
                    label { "Filter " input type="search" placeholder="name, pool, version"; }
                    label { input type="checkbox"; " only problems" }
                    output aria-live="polite" {}
                }
                @if let Some(legend) = node_rows::distances_legend(shown.rows()) { p class="faint" { (legend) } }
                table id=(id) class="cards" {
                    (head(&headings))
                    @for group in &shown.groups {
                        @if let Some(heading) = &group.heading {
                            tbody class="group" { tr { th scope="rowgroup" colspan=(columns.len()) { (visible(heading)) } } }
                        }
                        tbody { (Html::from_already_escaped_const(ROWS)) }
                    }
                }
            }
        } @else if shown.total > 0 { p { (count) } }
    }
}

pub(super) fn node(node: &NodeRow, report: &Judgement, columns: &[Column], unpooled: &str) -> Html {
    let kind = if node.is_problem { "problem" } else { "fine" };
    row(
        Some(kind),
        columns
            .iter()
            .map(|column| column.of_node(node, report, unpooled)),
    )
}

pub(super) fn control_plane(report: &Judgement) -> Html {
    let instances = &report.control_plane.instances;
    let [.., (id, headings)] = headings(report);
    html! {
        @if !instances.is_empty() {
            h2 id=(anchor("Control plane")) { "Control plane" }
            table id=(id) class="cards" {
                (head(&headings))
                tbody {
                    @for it in instances {
                        (row(None, [
                            Value::Words(it.component.to_string()),
                            Value::Read(sentences::instance_version(it).into()),
                            Value::Read(it.node.as_ref().unwrap_or(&it.name).into()),
                            Value::Words(sentences::instance_source(it.from).to_owned()),
                        ].into_iter()))
                    }
                }
            }
        }
    }
}
