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
pub(super) fn ids_and_headings(report: &Judgement) -> [(&'static str, Vec<String>); 3] {
    let of = |columns: Vec<Column>| columns.iter().map(|column| column.heading(report)).collect();
    [
        ("pools", of(Column::for_pool_table(report))),
        ("nodes", of(Column::for_node_table(report))),
        ("instances", INSTANCES.map(str::to_owned).to_vec()),
    ]
}

/// The id of the section with this title.
pub(super) fn anchor(title: &str) -> String {
    format!("to-{}", title.to_lowercase().replace(' ', "-"))
}

fn table_head(headings: &[String]) -> Html {
    html! { thead { tr { @for heading in headings { th scope="col" { (heading) } } } } }
}

/// A row of a table. The first value is the heading of the row.
fn table_row<'a>(kind: Option<&str>, mut values: impl Iterator<Item = Value<'a>>) -> Html {
    html! {
        tr data-row=[kind] {
            th scope="row" { @if let Some(first) = values.next() { (cell_text(&first)) } }
            @for value in values {
                @match value {
                    Value::State(state, _) => td class={ "c " (state.name()) } title=(node_rows::meaning(state)) { (cell_text(&value)) },
                    Value::Below(_) => td class="c atLimit" { (cell_text(&value)) },
                    _ => td { (cell_text(&value)) },
                }
            }
        }
        "\n"
    }
}

fn cell_text(value: &Value<'_>) -> String {
    match value {
        Value::Read(text) => visible(text).into_owned(),
        Value::Words(text) | Value::Below(text) => text.clone(),
        Value::State(state, None) => node_rows::sign_of_state(*state).to_owned(),
        Value::State(state, Some(distances)) => format!("{} {distances}", node_rows::sign_of_state(*state)),
        Value::Absent => "-".to_owned(),
    }
}

pub(super) fn pools_table(report: &Judgement, shown: &Shown<'_>) -> Html {
    let pools = columns::shown_pools(report, shown);
    let columns = Column::for_pool_table(report);
    let [(id, headings), ..] = ids_and_headings(report);
    html! {
        @if !pools.is_empty() {
            h2 id=(anchor("Pools")) { "Pools" }
            table id=(id) class="cards" {
                (table_head(&headings))
                tbody { @for pool in &pools { (table_row(None, columns.iter().map(|column| column.pool_value(pool, report)))) } }
            }
            ul class="legend" {
                @for state in node_rows::distinct_cell_states(shown.rows()) {
                    li { span class=(state.name()) { (node_rows::sign_of_state(state)) } " " (node_rows::meaning(state)) }
                }
                @if let Some(limit) = sentences::stricter_limit(report) { li { (visible(&limit)) } }
                @if let Some(moving) = node_rows::control_plane_kubelet_legend(shown.rows()) { li { (moving) } }
            }
        }
    }
}

pub(super) fn nodes_table(report: &Judgement, shown: &Shown<'_>) -> Html {
    let count = shown
        .shown_count_note()
        .unwrap_or_else(|| sentences::count(shown.total, "node"));
    let columns = Column::for_node_table(report);
    let [_, (id, headings), _] = ids_and_headings(report);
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
                    (table_head(&headings))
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

pub(super) fn node_row(node: &NodeRow, report: &Judgement, columns: &[Column], no_pool_label: &str) -> Html {
    let kind = if node.is_problem { "problem" } else { "fine" };
    table_row(
        Some(kind),
        columns
            .iter()
            .map(|column| column.node_value(node, report, no_pool_label)),
    )
}

pub(super) fn control_plane_table(report: &Judgement) -> Html {
    let instances = &report.control_plane.instances;
    let [.., (id, headings)] = ids_and_headings(report);
    html! {
        @if !instances.is_empty() {
            h2 id=(anchor("Control plane")) { "Control plane" }
            table id=(id) class="cards" {
                (table_head(&headings))
                tbody {
                    @for it in instances {
                        (table_row(None, [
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
