//! The overview of a cluster whose rows do not fit on the terminal: the rows with a problem stay, and the others are
//! counted.

use foldhash::HashSet;

use super::cells::Row;
use crate::lists::grouped;
use crate::render::patch::Patch;
use crate::render::sentences::{self, count, with_thousands_separators};
use crate::report::{CellState, Judgement, NodeRow, Severity};

/// Returns a test for whether a node has a problem, or lacks the patch of the target. Every node is too old some day,
/// so in a preview only the next minor counts.
pub(super) fn has_problem(report: &Judgement) -> impl Fn(&NodeRow) -> bool {
    let serious = report.findings.iter().filter(|it| it.severity > Severity::Info);
    let named: HashSet<&str> = serious.flat_map(|it| &it.nodes).map(String::as_str).collect();
    let patch = Patch::of(report);
    move |row| {
        let is_left = row.is_problem && report.rest.as_ref().is_some_and(|rest| rest.is_left(&row.name));
        if is_left || patch.is_some_and(|patch| patch.is_below(row)) {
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

/// Keeps `at_most` rows in their order, and returns the nodes of the others. The first row of each pool is kept
/// before any other, and then the NotReady nodes.
pub(super) fn remove_surplus_rows<'a>(rows: &mut Vec<Row<'a>>, at_most: usize) -> Vec<&'a NodeRow> {
    let mut pools = HashSet::default();
    let ranks = rows.iter().enumerate();
    let ranks = ranks.map(|(place, row)| (!pools.insert(&row[0].pool), row[0].ready != Some(false), place));
    let mut ranks: Vec<_> = ranks.collect();
    ranks.sort_unstable();
    let surplus = ranks.split_off(sentences::count_of_items_to_list(rows.len(), at_most));
    let nodes = surplus
        .into_iter()
        .flat_map(|(.., place)| std::mem::take(&mut rows[place]));
    let nodes = nodes.collect();
    rows.retain(|row| !row.is_empty());
    nodes
}

/// Moves the rows of each pool together, to the position of the pool's first row.
pub(super) fn gather_rows_by_pool(rows: &mut Vec<Row<'_>>) {
    let keyed = rows.drain(..).map(|row| (row[0].pool.as_deref(), row));
    *rows = grouped(keyed).into_iter().flat_map(|(_, rows)| rows).collect();
}

/// The line that counts the problem nodes without a row: "3,000 more nodes with a problem (2 NotReady): --only problems".
pub(super) fn hidden_problems_line(nodes: &[&NodeRow]) -> Option<String> {
    let more = sentences::more(nodes.len(), "node");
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
        let (nodes, pools) = (count(fine.len(), "node"), count(pools.len(), "pool"));
        let does = if fine.len() == 1 { "does" } else { "do" };
        let state = match (&report.target, &report.columns[..]) {
            _ if Patch::of(report).is_some() => format!("{does} not need the patch"),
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
            count(unchecked.len(), "node"),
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
