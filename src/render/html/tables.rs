//! The tables of the page: the pools, the folded nodes, and the control plane with a row for each instance.

use maud::{Markup, html};

use super::lists::Lists;
use super::text::text;
use crate::render::node_rows::{self, Shown};
use crate::render::{pool_rows, sentences};
use crate::report::{Cell, CellState, ControlPlane, NodeRow, PoolRow, Report};

pub(super) const INSTANCES: [&str; 4] = ["component", "version", "on", "read from"];

/// The headings of the matrix.
pub(super) fn headings(report: &Report) -> impl Iterator<Item = String> {
    let fixed = ["node", "pool", "status", "kubelet", "kube-proxy", "pair"].map(str::to_owned);
    let minors: Vec<String> = report.columns.iter().map(ToString::to_string).collect();
    fixed
        .into_iter()
        .chain([node_rows::now_heading(report)])
        .chain(minors)
        .chain(["good until".to_owned()])
}

pub(super) fn control_plane(report: &Report) -> Markup {
    let ControlPlane {
        oldest,
        newest,
        running,
        min_compatibility,
        answers,
        instances,
    } = &report.control_plane;
    let span = sentences::span(*oldest, *newest).unwrap_or_else(|| "version unknown".to_owned());
    let kubectl = report
        .kubectl
        .as_ref()
        .and_then(|kubectl| kubectl.version.as_deref());
    html! {
        h2 { "Control plane " small { (span) } }
        @if !instances.is_empty() {
            (scrolling("Control plane", &html! {
                table id="instances" class="cards" {
                    (head(INSTANCES.map(str::to_owned).into_iter()))
                    tbody {
                        @for row in instances {
                            tr {
                                th scope="row" { (row.component) }
                                td { (text(&sentences::instance_version(row))) }
                                td { (row.node.as_deref().map_or_else(|| "-".to_owned(), text)) }
                                td { (sentences::instance_source(row.from)) }
                            }
                        }
                    }
                }
            }))
        }
        @if let Some(answers) = answers { p { (text(answers)) } }
        @else if let Some(running) = running { p { (sentences::count(*running, "apiserver")) " with a live Lease" } }
        @if let Some(minor) = min_compatibility { p { "compatible down to " (minor) " (minCompatibility)" } }
        @if let Some(version) = kubectl { p { "kubectl here is " (text(sentences::version(version))) } }
    }
}

/// A table that scrolls by itself on a narrow page.
fn scrolling(label: &str, table: &Markup) -> Markup {
    html! { div class="scroll" tabindex="0" role="region" aria-label=(label) { (table) } }
}

fn head(headings: impl Iterator<Item = String>) -> Markup {
    html! { thead { tr { @for heading in headings { th scope="col" { (heading) } } } } }
}

pub(super) fn pools<'a>(report: &'a Report, shown: &Shown<'_>, lists: &mut Lists<'a>) -> Markup {
    let pools = pool_rows::shown(report, shown);
    html! {
        h2 { "Pools " small { (sentences::count(pools.len(), "pool")) } }
        @if !pools.is_empty() {
            (legend())
            (scrolling("Pools", &html! {
                table id="pools" class="cards" {
                    (head(pool_rows::headings(report)))
                    tbody { (lists.add(pools.into_iter().map(|pool| self::pool(report, &pool)))) }
                }
            }))
        }
    }
}

fn pool(report: &Report, pool: &PoolRow) -> Markup {
    html! {
        tr {
            th scope="row" { (text(pool_rows::name(pool))) }
            td { (sentences::thousands(pool.nodes)) }
            td class="whole" { (pool_rows::ready(pool)) }
            td { (pool_rows::versions(&pool.kubelets)) }
            td { (pool_rows::versions(&pool.kube_proxies)) }
            @for state in pool_rows::states(pool) { (state_cell(state, None)) }
            td class="v" { (pool_rows::good_until(report, pool)) }
            td { (pool_rows::steps(pool)) }
        }
    }
}

pub(super) fn matrix<'a>(report: &'a Report, shown: &'a Shown<'_>, lists: &mut Lists<'a>) -> Markup {
    let count = shown
        .partial()
        .unwrap_or_else(|| sentences::count(shown.total, "node"));
    html! {
        @if shown.count == 0 { p { (count) } } @else {
            details class="section" {
                summary { "Nodes " small { (count) } }
                div class="filter" hidden {
                    label { "Filter " input type="search" placeholder="name, pool, version"; }
                    label { input type="checkbox"; " only problems" }
                    output aria-live="polite" {}
                }
                p class="faint" { "1/2: kubelet 1, kube-proxy 2 minor versions behind the newest kube-apiserver" }
                (scrolling("Nodes", &html! {
                    table id="nodes" class="cards" {
                        (head(headings(report)))
                        @for group in &shown.groups {
                            @if let Some(heading) = &group.heading {
                                tbody class="group" {
                                    tr { th scope="rowgroup" colspan=(8 + report.columns.len()) { (text(heading)) } }
                                }
                            }
                            tbody { (lists.add(group.rows.iter().map(|row| node(row, report)))) }
                        }
                    }
                }))
            }
        }
    }
}

fn node(row: &NodeRow, report: &Report) -> Markup {
    let hops: Vec<&Cell> = report
        .columns
        .iter()
        .zip(row.hops.iter())
        .map(|(_, cell)| cell)
        .collect();
    html! {
        tr data-row=(if row.is_problem { "problem" } else { "fine" }) {
            th scope="row" { (text(&row.name)) }
            td { (row.pool.as_deref().map_or_else(|| "-".to_owned(), text)) }
            td class="whole" { (node_rows::status(row)) }
            td { (text(node_rows::kubelet(row))) }
            td { (text(&node_rows::kube_proxy(row))) }
            td { (node_rows::pair(row)) }
            (cell(&row.now))
            @for hop in &hops { (cell(hop)) }
            @for _ in hops.len()..report.columns.len() { td {} }
            td class="v" { (node_rows::good_until(row)) }
        }
    }
}

fn cell(cell: &Cell) -> Markup {
    state_cell(cell.state, node_rows::distances(cell))
}

fn state_cell(state: CellState, distances: Option<String>) -> Markup {
    html! {
        td class={ "c " (state.name()) } title=(node_rows::meaning(state)) {
            (node_rows::sign(state))
            @if let Some(distances) = distances { " " (distances) }
        }
    }
}

fn legend() -> Markup {
    html! {
        ul class="legend" {
            @for state in node_rows::STATES {
                li { span class=(state.name()) { (node_rows::sign(state)) } " " (node_rows::meaning(state)) }
            }
        }
    }
}
