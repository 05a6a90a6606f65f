//! Selects, sorts and groups the rows of the matrix, and writes their cells. The selection never changes what is
//! judged.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fmt::Display;

use super::{GroupBy, SortBy, Style, sentences};
use crate::inventory::labels::COMPUTE_TYPE;
use crate::inventory::selector::{NodePoolFacts, choose_pool_name_for_unpooled_nodes};
use crate::inventory::version::{Minor, Version};
use crate::lists::group_by_key_in_first_seen_order;
use crate::report::good_until::SupportedControlPlaneMinors;
use crate::report::{Cell, CellState, Half, Judgement, NodeRow, Report};

pub(crate) struct ShownNodes<'a> {
    /// The selected nodes: in groups with headings for `--group-by`, and otherwise in one group.
    pub(crate) groups: Vec<ShownNodeGroup<'a>>,
    /// The number of nodes that `-l` and `--only` select.
    pub(crate) count: usize,
    /// The number of nodes in the report.
    pub(crate) total: usize,
    /// The pool name to show for nodes that have no pool.
    pub(crate) no_pool_label: &'static str,
    /// The pools and nodes to which `-l` and `--only` limit the upgrade path, the plan and the findings. `None` if all
    /// nodes are shown.
    scope: Option<SelectedPoolsAndNodes<'a>>,
}

/// The part of the cluster that stays in the report with `-l` or `--only`: the pool of each selected node with all its
/// nodes, and the selected nodes that have no pool.
struct SelectedPoolsAndNodes<'a> {
    pools: BTreeSet<Option<&'a str>>,
    nodes: BTreeSet<&'a str>,
}

pub(crate) struct ShownNodeGroup<'a> {
    /// The group's heading, with what its nodes share and their number: "pool gpu · 2 nodes". `None` without `--group-by`.
    pub(crate) heading: Option<String>,
    pub(crate) rows: Vec<&'a NodeRow>,
}

impl<'a> ShownNodes<'a> {
    /// The nodes that `-l` and `--only` select, sorted and grouped as `style` asks.
    pub(crate) fn selected_by_style(report: &'a Judgement, style: &Style) -> Self {
        Self::select_and_sort(report, style, &report.good_until)
    }

    /// The nodes that `-l` and `--only` select, for output that programs read. A sort by the GOOD UNTIL column uses the
    /// values of [`newest_supported_minor_for_scripts`], which has a minor version where people see `any`.
    pub(crate) fn for_machine_readable_output(report: &'a Report, style: &Style) -> Self {
        Self::select_and_sort(report, style, &SupportedControlPlaneMinors::default())
    }

    fn select_and_sort(
        report: &'a Report,
        style: &Style,
        newest_supported_minors: &SupportedControlPlaneMinors,
    ) -> Self {
        let no_pool_label = label_for_nodes_without_pool(&report.nodes);
        let mut rows: Vec<&NodeRow> = report
            .nodes
            .iter()
            .filter(|row| {
                let pool = row.pool.as_deref().unwrap_or(no_pool_label);
                let selector = style.selector.as_ref();
                selector.is_none_or(|selector| selector.matches(&row.labels, Some(pool)))
            })
            .filter(|row| !style.only_problems || row.is_problem)
            .collect();
        match style.sort_by {
            None => {}
            Some(SortBy::Name) => rows.sort_by_key(|row| &row.name),
            Some(SortBy::Pool) => rows.sort_by_key(|row| (row.pool.is_none(), &row.pool)),
            Some(SortBy::Version) => rows.sort_by_cached_key(|row| {
                let raw = row.kubelet.version.as_deref();
                let release = raw.and_then(|raw| raw.parse::<Version>().ok());
                (release.map(|version| version.release()), raw)
            }),
            Some(SortBy::GoodUntil) => {
                rows.sort_by_key(|row| newest_supported_minors.newest_minor_supported_by_node(row));
            }
        }
        Self {
            count: rows.len(),
            total: report.nodes.len(),
            scope: (rows.len() < report.nodes.len()).then(|| pools_and_nodes_of_selection(report, &rows)),
            // In a pipe, programs may read the headings.
            groups: group_with_headings(
                rows,
                style.group_by,
                style.width.map_or("no pool", |_| no_pool_label),
            ),
            no_pool_label,
        }
    }

    /// Whether `-l` and `--only` select this node or another node of its pool. Only then are its steps and findings shown.
    pub(crate) fn selection_includes_node(&self, node: &str) -> bool {
        self.scope.as_ref().is_none_or(|scope| scope.nodes.contains(node))
    }

    /// Whether `-l` and `--only` select a node of this pool. Only then are its steps and findings shown.
    pub(crate) fn selection_includes_pool(&self, pool: Option<&str>) -> bool {
        self.scope
            .as_ref()
            .is_none_or(|scope| scope.pools.contains(&pool))
    }

    /// Those of `nodes` that `-l` and `--only` select, directly or through another node of their pool.
    pub(crate) fn filter_to_selection<'n>(&self, nodes: &'n [String]) -> Vec<&'n str> {
        nodes
            .iter()
            .map(String::as_str)
            .filter(|node| self.selection_includes_node(node))
            .collect()
    }

    /// The selected nodes of all groups, in the order in which they are shown.
    pub(crate) fn rows(&self) -> impl Iterator<Item = &'a NodeRow> + '_ {
        self.groups.iter().flat_map(|group| group.rows.iter().copied())
    }

    /// A note that some rows are hidden: "12 of 5,000 nodes shown". `None` if all are shown.
    pub(crate) fn shown_count_note(&self) -> Option<String> {
        (self.count < self.total).then(|| {
            format!(
                "{} of {} shown",
                sentences::with_thousands_separators(self.count),
                sentences::count_with_noun(self.total, "node")
            )
        })
    }
}

fn pools_and_nodes_of_selection<'a>(
    report: &'a Report,
    selected_rows: &[&'a NodeRow],
) -> SelectedPoolsAndNodes<'a> {
    let pools: BTreeSet<Option<&str>> = selected_rows.iter().map(|row| row.pool.as_deref()).collect();
    let of_pools = report.nodes.iter();
    let of_pools = of_pools.filter(|row| row.pool.is_some() && pools.contains(&row.pool.as_deref()));
    let shown = selected_rows.iter().copied();
    let nodes = of_pools.chain(shown).map(|row| row.name.as_str()).collect();
    SelectedPoolsAndNodes { pools, nodes }
}

fn group_with_headings<'a>(
    rows: Vec<&'a NodeRow>,
    by: Option<GroupBy>,
    no_pool_label: &str,
) -> Vec<ShownNodeGroup<'a>> {
    let Some(by) = by else {
        return vec![ShownNodeGroup { heading: None, rows }];
    };
    // Nodes without the property form the last group.
    let key = |row: &NodeRow| -> (bool, Option<Minor>, Option<String>) {
        let (minor, text) = match by {
            GroupBy::Pool => (None, row.pool.clone()),
            GroupBy::Zone => (None, row.zone.clone()),
            GroupBy::Version => (
                row.kubelet.minor,
                row.kubelet.minor.map(|minor| minor.to_string()),
            ),
        };
        (text.is_none(), minor, text)
    };
    let mut groups = group_by_key_in_first_seen_order(rows.into_iter().map(|row| (key(row), row)));
    groups.sort_by(|(one, _), (other, _)| one.cmp(other));
    (groups.into_iter())
        .map(|((.., name), members)| {
            let name = match (by, name) {
                (GroupBy::Pool, Some(pool)) => format!("pool {pool}"),
                (GroupBy::Zone, Some(zone)) => format!("zone {zone}"),
                (GroupBy::Version, Some(minor)) => format!("kubelet {minor}"),
                (GroupBy::Pool, None) => no_pool_label.to_owned(),
                (GroupBy::Zone, None) => "no zone".to_owned(),
                (GroupBy::Version, None) => "kubelet unknown".to_owned(),
            };
            ShownNodeGroup {
                heading: Some(format!(
                    "{name} · {}",
                    sentences::count_with_noun(members.len(), "node")
                )),
                rows: members,
            }
        })
        .collect()
}

/// The pool name that people see for the nodes without a pool.
pub(crate) fn label_for_nodes_without_pool(rows: &[NodeRow]) -> &'static str {
    choose_pool_name_for_unpooled_nodes(rows.iter().map(|row| {
        let is_marked = |(key, value): &(String, String)| key == COMPUTE_TYPE && value == "fargate";
        NodePoolFacts {
            pool: row.pool.as_deref(),
            is_fargate: row.pool.is_none()
                && (row.name.starts_with("fargate-ip-") || row.labels.iter().any(is_marked)),
            is_virtual: row.is_virtual,
        }
    }))
}

/// Whether the node is checked against the policy: it is neither virtual nor excluded.
pub(crate) fn is_checked_against_policy(row: &NodeRow) -> bool {
    !row.is_virtual && !row.excluded
}

/// A node's status for the table: `Ready`, `NotReady`, `cordoned`, `virtual` or `excluded`. Without a Ready condition it
/// is `Unknown`, as in kubectl.
pub(crate) fn node_status_text(row: &NodeRow) -> &'static str {
    match row {
        NodeRow { is_virtual: true, .. } => "virtual",
        NodeRow { excluded: true, .. } => "excluded",
        NodeRow {
            ready: Some(false),
            cordoned: true,
            ..
        } => "NotReady,cordoned",
        NodeRow {
            ready: Some(false), ..
        } => "NotReady",
        NodeRow { cordoned: true, .. } => "cordoned",
        NodeRow { ready: None, .. } => "Unknown",
        _ => "Ready",
    }
}

pub(crate) fn kubelet_version_text(row: &NodeRow) -> &str {
    row.kubelet.version.as_deref().map_or("?", sentences::version)
}

/// The versions of a node's kube-proxies: `-` if it has none, `?` for one that could not be read.
pub(crate) fn kube_proxy_versions_text(row: &NodeRow) -> Cow<'_, str> {
    let mut versions =
        (row.kube_proxy.iter()).map(|it| it.version.as_deref().map_or("?", sentences::version));
    match row.kube_proxy.len() {
        0 | 1 => versions.next().unwrap_or("-").into(),
        _ => Vec::from_iter(versions.collect::<BTreeSet<_>>()).join(",").into(),
    }
}

/// How many minor versions the kubelet and kube-proxy of a node are apart, or `-`.
pub(crate) fn kubelet_proxy_skew_text(row: &NodeRow) -> String {
    row.pair_distance
        .map_or_else(|| "-".to_owned(), |distance| distance.to_string())
}

/// The newest control-plane minor that the node supports.
pub(crate) fn newest_supported_minor_text(row: &NodeRow, report: &Judgement) -> String {
    match report.good_until.nodes.get(&row.name) {
        Some(until) => until.to_string(),
        None if is_checked_against_policy(row) => newest_supported_minor_for_scripts(row),
        None => legend_text_of_state(CellState::NotJudged).to_owned(),
    }
}

/// The text that output for programs has in place of a result for a virtual or excluded node.
pub(crate) const NOT_JUDGED: &str = "not judged";

/// The newest control plane minor version that the node supports, as text for programs. Unlike
/// [`newest_supported_minor_text`], it is never `any`.
pub(crate) fn newest_supported_minor_for_scripts(row: &NodeRow) -> String {
    match row.good_until {
        _ if !is_checked_against_policy(row) => NOT_JUDGED.to_owned(),
        None => "?".to_owned(),
        Some(_) if row.is_out_today => "out today".to_owned(),
        Some(minor) if row.half_unread => format!("≤{minor}"),
        Some(minor) => minor.to_string(),
    }
}

/// How many minor versions the kubelet and kube-proxy are behind kube-apiserver: `3/4`, `1/-` (no kube-proxy), `?/2`
/// (unknown). `None` for a virtual or excluded node.
pub(crate) fn minors_behind_text(cell: &Cell) -> Option<String> {
    if cell.state == CellState::NotJudged {
        return None;
    }
    let kubelet: &dyn Display = cell.kubelet.as_ref().map_or(&"?", |minors| minors);
    let kube_proxy: &dyn Display = match &cell.kube_proxy {
        Half::Absent => &"-",
        Half::Unread => &"?",
        Half::Behind(minors) => minors,
    };
    Some(format!("{kubelet}/{kube_proxy}"))
}

pub(crate) const fn skew_state_symbol(state: CellState) -> &'static str {
    match state {
        CellState::Ok => "✓",
        CellState::AtLimit => "!",
        CellState::Behind => "✗",
        CellState::Newer => "▲",
        CellState::Unknown => "?",
        CellState::NotJudged => "·",
    }
}

/// The word that replaces the symbol of a skew state (such as ✓) on a terminal without Unicode.
pub(crate) const fn skew_state_word(state: CellState) -> &'static str {
    match state {
        CellState::Ok => "ok",
        CellState::AtLimit => "limit",
        CellState::Behind => "FAIL",
        CellState::Newer => "NEWER",
        CellState::Unknown => "unknown",
        CellState::NotJudged => "not checked",
    }
}

/// The distinct skew states of these nodes, today and at later minor versions, for a legend. The best state is first.
pub(crate) fn distinct_cell_states<'a>(
    rows: impl Iterator<Item = &'a NodeRow>,
) -> impl Iterator<Item = CellState> {
    let cells = rows.flat_map(|row| std::iter::once(&row.now).chain(row.hops.iter()));
    let mut states = BTreeSet::new();
    states.extend(cells.map(|cell| cell.state));
    let not_checked = states.take(&CellState::NotJudged);
    states.into_iter().rev().chain(not_checked)
}

/// The legend that explains a value such as `3/2` in the table: "3/2: kubelet 3, kube-proxy 2 minor versions behind". The
/// example comes from these nodes, and has two different numbers if possible.
pub(crate) fn minors_behind_legend<'a>(rows: impl Iterator<Item = &'a NodeRow>) -> Option<String> {
    let cells = rows.flat_map(|row| std::iter::once(&row.now).chain(row.hops.iter()));
    let pairs = cells.filter_map(|cell| Some((cell.kubelet.filter(|behind| *behind >= 0)?, cell)));
    let (kubelet, cell) = pairs.min_by_key(|(kubelet, cell)| match cell.kube_proxy {
        Half::Behind(proxy) if proxy > 0 && *kubelet > 0 => u8::from(proxy == *kubelet),
        Half::Behind(_) => 2,
        Half::Absent | Half::Unread => 3 + u8::from(*kubelet == 0),
    })?;
    let behind = |minors: i32| {
        format!(
            "{minors} minor version{} behind",
            if minors == 1 { "" } else { "s" }
        )
    };
    let meaning = match cell.kube_proxy {
        Half::Behind(proxy) => format!("kubelet {kubelet}, kube-proxy {}", behind(proxy)),
        Half::Absent => format!("kubelet {}, no kube-proxy seen", behind(kubelet)),
        Half::Unread => format!("kubelet {}, kube-proxy unknown", behind(kubelet)),
    };
    Some(format!("{}: {meaning}", minors_behind_text(cell)?))
}

/// The legend for control plane nodes whose kubelet is upgraded with the control plane, and so never falls behind.
pub(crate) fn control_plane_kubelet_legend<'a>(rows: impl Iterator<Item = &'a NodeRow>) -> Option<String> {
    let moving = rows
        .filter(|row| row.bound && is_checked_against_policy(row))
        .count();
    let nodes = sentences::count_with_noun(moving, "control plane node");
    (moving > 0).then(|| format!("on {nodes} the kubelet is upgraded with the control plane"))
}

pub(crate) const fn legend_text_of_state(state: CellState) -> &'static str {
    match state {
        CellState::Behind => "too old",
        CellState::Newer => "newer than a kube-apiserver",
        CellState::Unknown => "not assessed",
        CellState::AtLimit => "at the limit",
        CellState::Ok => "within policy",
        CellState::NotJudged => "not checked",
    }
}

/// The heading of the column that shows the skew today, with the control plane's version: "1.36–1.37 now".
pub(crate) fn current_version_column_heading(report: &Report) -> String {
    let span = sentences::minor_range_text(report.control_plane.oldest, report.control_plane.newest);
    span.map_or_else(|| "now".to_owned(), |span| format!("{span} now"))
}

/// A version without the vendor's suffix: `1.31.6` for `1.31.6-eks-1a2b3c`.
pub(crate) fn version_without_vendor_suffix(version: &str) -> &str {
    if version.starts_with(|c: char| c.is_ascii_digit()) {
        let end = version.find(|c: char| !c.is_ascii_digit() && c != '.');
        version[..end.unwrap_or(version.len())].trim_end_matches('.')
    } else {
        version
    }
}

/// The DNS suffix that all these node names share, with its leading dot: `.ec2.internal`. Empty if they share none.
pub(crate) fn common_dns_suffix<'a>(mut names: impl Iterator<Item = &'a str>) -> &'a str {
    let from_dot = |name: &'a str| {
        let dot = name.match_indices('.').find(|(at, _)| *at > 0);
        dot.map_or("", |(at, _)| &name[at..])
    };
    let mut domain = names.next().map_or("", from_dot);
    for name in names {
        while !domain.is_empty() && (!name.ends_with(domain) || name.len() == domain.len()) {
            domain = from_dot(domain);
        }
    }
    // The end of an IP address is not a domain.
    if domain.contains(|c: char| c.is_ascii_alphabetic()) {
        domain
    } else {
        ""
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_domain_is_the_end_of_every_name() {
        for (names, domain) in [
            (["a.eu.internal", "b.eu.internal"], ".eu.internal"),
            (["a.eu.internal", "b.us.internal"], ".internal"),
            (["a.eu.internal", "b"], ""),
            (["10.0.1.2", "11.0.1.2"], ""),
        ] {
            assert_eq!(common_dns_suffix(names.into_iter()), domain);
        }
    }
}
