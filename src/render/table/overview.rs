//! The overview of a cluster whose rows do not fit on the terminal: the rows with a problem stay, and the others are
//! counted.

use foldhash::HashSet;

use super::cells::NodesOfRow;
use crate::lists::group_by_key_in_first_seen_order;
use crate::render::patch::TargetPatch;
use crate::render::sentences::{self, count_with_noun, with_thousands_separators};
use crate::report::{CellState, Judgement, NodeRow, Severity};

/// Returns a test for whether a node has a problem, or lacks the target's patch release. Every node is too old some day,
/// so in a run without a target only the next minor version counts.
pub(super) fn node_problem_predicate(report: &Judgement) -> impl Fn(&NodeRow) -> bool {
    let serious = report.findings.iter().filter(|it| it.severity > Severity::Info);
    let named: HashSet<&str> = serious.flat_map(|it| &it.nodes).map(String::as_str).collect();
    let patch = TargetPatch::if_control_plane_runs_its_minor(report);
    move |row| {
        let is_left = row.is_problem
            && report
                .rest
                .as_ref()
                .is_some_and(|rest| rest.has_work_left_on_node(&row.name));
        if is_left || patch.is_some_and(|patch| patch.is_needed_by_node(row)) {
            return true;
        }
        let mut near = std::iter::once(&row.now).chain(row.hops.first());
        let is_near = near.any(|cell| !matches!(cell.state, CellState::Ok | CellState::AtLimit));
        row.is_problem
            && (report.target.is_some()
                || is_near
                || row.has_unread_version()
                || named.contains(row.name.as_str()))
    }
}

/// Cuts `rows` to about `max_rows`, keeps their order, and returns the nodes of the rows that were removed. The first row
/// of each pool is kept by preference, and then rows of NotReady nodes.
pub(super) fn cut_rows_and_return_removed_nodes<'a>(
    rows: &mut Vec<NodesOfRow<'a>>,
    max_rows: usize,
) -> Vec<&'a NodeRow> {
    let mut pools = HashSet::default();
    let ranks = rows.iter().enumerate();
    let ranks = ranks.map(|(place, row)| (!pools.insert(&row[0].pool), row[0].ready != Some(false), place));
    let mut ranks: Vec<_> = ranks.collect();
    ranks.sort_unstable();
    let surplus = ranks.split_off(sentences::how_many_items_to_show(rows.len(), max_rows));
    let nodes = surplus
        .into_iter()
        .flat_map(|(.., place)| std::mem::take(&mut rows[place]));
    let nodes = nodes.collect();
    rows.retain(|row| !row.is_empty());
    nodes
}

/// Moves the rows of each pool together, to the position of the pool's first row.
pub(super) fn gather_rows_by_pool(rows: &mut Vec<NodesOfRow<'_>>) {
    let keyed = rows.drain(..).map(|row| (row[0].pool.as_deref(), row));
    *rows = group_by_key_in_first_seen_order(keyed)
        .into_iter()
        .flat_map(|(_, rows)| rows)
        .collect();
}

/// The line that counts the problem nodes without a row: "3,000 more nodes with a problem (2 NotReady): --only problems".
pub(super) fn hidden_problem_nodes_line(nodes: &[&NodeRow]) -> Option<String> {
    let more = sentences::n_more_phrase(nodes.len(), "node");
    let (what, flag) = if nodes.iter().all(|node| node.is_problem) {
        ("with a problem", "--only problems")
    } else {
        ("to upgrade", "--view nodes")
    };
    (!nodes.is_empty()).then(|| format!("{more} {what}{}: {flag}", not_ready_and_cordoned_counts(nodes)))
}

/// The line that counts the nodes without a problem: "548 nodes in 12 pools are within policy for 1.37 (2 NotReady):
/// --view nodes".
pub(super) fn problem_free_nodes_line(report: &Judgement, nodes: &[&NodeRow]) -> Option<String> {
    let (fine, unchecked): (Vec<&NodeRow>, Vec<&NodeRow>) = nodes.iter().partition(|row| row.is_judged());
    let are = |nodes: &[&NodeRow]| if nodes.len() == 1 { "is" } else { "are" };
    let mut parts = Vec::new();
    if !fine.is_empty() {
        let pools: HashSet<_> = fine.iter().map(|row| &row.pool).collect();
        let (nodes, pools) = (
            count_with_noun(fine.len(), "node"),
            count_with_noun(pools.len(), "pool"),
        );
        let does = if fine.len() == 1 { "does" } else { "do" };
        let state = match (&report.target, &report.columns[..]) {
            _ if TargetPatch::if_control_plane_runs_its_minor(report).is_some() => {
                format!("{does} not need the patch")
            }
            (Some(_), [.., minor]) => format!("{} within policy for {minor}", are(&fine)),
            (None, [next, ..]) => format!("{does} not block {next}"),
            (_, []) => format!("{} within policy today", are(&fine)),
        };
        parts.push(format!(
            "{nodes} in {pools} {state}{}",
            not_ready_and_cordoned_counts(&fine)
        ));
    }
    if !unchecked.is_empty() {
        parts.push(format!(
            "{} {} not checked",
            count_with_noun(unchecked.len(), "node"),
            are(&unchecked)
        ));
    }
    (!parts.is_empty()).then(|| format!("{}: --view nodes", parts.join("; ")))
}

/// How many of these nodes are NotReady or cordoned: " (2 NotReady, 1 cordoned)". Empty if none is.
fn not_ready_and_cordoned_counts(nodes: &[&NodeRow]) -> String {
    let number = |is: fn(&NodeRow) -> bool| nodes.iter().filter(|node| is(node)).count();
    let counts = [
        (number(|node| node.ready == Some(false)), "NotReady"),
        (number(|node| node.cordoned), "cordoned"),
    ];
    let counts = counts.into_iter().filter(|(number, _)| *number > 0);
    let said: Vec<String> = counts
        .map(|(number, state)| format!("{} {state}", with_thousands_separators(number)))
        .collect();
    if said.is_empty() {
        String::new()
    } else {
        format!(" ({})", said.join(", "))
    }
}
