//! The tables of the page: the pools, the folded nodes, and the control plane with a row for each instance.

use maud::{Html, html};

use crate::render::columns::{self, CellValue, Column};
use crate::render::escape::visible;
use crate::render::node_rows::{self, ShownNodes};
use crate::render::sentences;
use crate::report::{Judgement, NodeRow};

const INSTANCES: [&str; 4] = ["component", "version", "on", "read from"];

/// A placeholder in the page's HTML, which is replaced by the table rows of one group of nodes when the page is written.
/// Escaped text cannot contain it.
pub(super) const ROWS: &str = "<!--rows-->";

/// The HTML id and the column headings of each table: pools, nodes and control plane instances.
pub(super) fn table_ids_and_column_headings(report: &Judgement) -> [(&'static str, Vec<String>); 3] {
    let of = |columns: Vec<Column>| columns.iter().map(|column| column.heading(report)).collect();
    [
        ("pools", of(Column::for_pool_table(report))),
        ("nodes", of(Column::for_node_table(report))),
        ("instances", INSTANCES.map(str::to_owned).to_vec()),
    ]
}

/// The id of the section with this title.
pub(super) fn section_anchor_id(title: &str) -> String {
    format!("to-{}", title.to_lowercase().replace(' ', "-"))
}

fn table_head(headings: &[String]) -> Html {
    html! { thead { tr { @for heading in headings { th scope="col" { (heading) } } } } }
}

/// A `<tr>` element. The first value is the heading of the row. The page's script filters rows by `data_row_attribute`.
fn table_row<'a>(data_row_attribute: Option<&str>, mut values: impl Iterator<Item = CellValue<'a>>) -> Html {
    html! {
        tr data-row=[data_row_attribute] {
            th scope="row" { @if let Some(first) = values.next() { (cell_text(&first)) } }
            @for value in values {
                @match value {
                    CellValue::State(state, _) => td class={ "c " (state.name()) } title=(node_rows::legend_text_of_state(state)) { (cell_text(&value)) },
                    CellValue::BelowTargetPatch(_) => td class="c atLimit" { (cell_text(&value)) },
                    _ => td { (cell_text(&value)) },
                }
            }
        }
        "\n"
    }
}

fn cell_text(value: &CellValue<'_>) -> String {
    match value {
        CellValue::FromCluster(text) => visible(text).into_owned(),
        CellValue::OwnText(text) | CellValue::BelowTargetPatch(text) => text.clone(),
        CellValue::State(state, None) => node_rows::skew_state_symbol(*state).to_owned(),
        CellValue::State(state, Some(distances)) => {
            format!("{} {distances}", node_rows::skew_state_symbol(*state))
        }
        CellValue::Absent => "-".to_owned(),
    }
}

pub(super) fn pools_table(report: &Judgement, shown: &ShownNodes<'_>) -> Html {
    let pools = columns::pools_of_shown_nodes(report, shown);
    let columns = Column::for_pool_table(report);
    let [(id, headings), ..] = table_ids_and_column_headings(report);
    html! {
        @if !pools.is_empty() {
            h2 id=(section_anchor_id("Pools")) { "Pools" }
            table id=(id) class="cards" {
                (table_head(&headings))
                tbody { @for pool in &pools { (table_row(None, columns.iter().map(|column| column.cell_for_pool(pool, report)))) } }
            }
            ul class="legend" {
                @for state in node_rows::distinct_cell_states(shown.rows()) {
                    li { span class=(state.name()) { (node_rows::skew_state_symbol(state)) } " " (node_rows::legend_text_of_state(state)) }
                }
                @if let Some(limit) = sentences::stricter_than_upstream_note(report) { li { (visible(&limit)) } }
                @if let Some(moving) = node_rows::control_plane_kubelet_legend(shown.rows()) { li { (moving) } }
            }
        }
    }
}

pub(super) fn nodes_table(report: &Judgement, shown: &ShownNodes<'_>) -> Html {
    let count = shown
        .shown_count_note()
        .unwrap_or_else(|| sentences::count_with_noun(shown.total, "node"));
    let columns = Column::for_node_table(report);
    let [_, (id, headings), _] = table_ids_and_column_headings(report);
    html! {
        @if shown.count > 0 {
            details class="section" id=(section_anchor_id("Nodes")) {
                summary { "Nodes " small { (count) } }
                div class="filter" hidden {
                    label { "Filter " input type="search" placeholder="name, pool, version"; }
                    label { input type="checkbox"; " only problems" }
                    output aria-live="polite" {}
                }
                @if let Some(legend) = node_rows::minors_behind_legend(shown.rows()) { p class="faint" { (legend) } }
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
            .map(|column| column.cell_for_node(node, report, no_pool_label)),
    )
}

pub(super) fn control_plane_table(report: &Judgement) -> Html {
    let instances = &report.control_plane.instances;
    let [.., (id, headings)] = table_ids_and_column_headings(report);
    html! {
        @if !instances.is_empty() {
            h2 id=(section_anchor_id("Control plane")) { "Control plane" }
            table id=(id) class="cards" {
                (table_head(&headings))
                tbody {
                    @for it in instances {
                        (table_row(None, [
                            CellValue::OwnText(it.component.to_string()),
                            CellValue::FromCluster(sentences::instance_version_text(it).into()),
                            CellValue::FromCluster(it.node.as_ref().unwrap_or(&it.name).into()),
                            CellValue::OwnText(sentences::version_source_label(it.source).to_owned()),
                        ].into_iter()))
                    }
                }
            }
        }
    }
}
