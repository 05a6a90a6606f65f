//! The rows of a list: filtered and sorted.

use std::cmp::Reverse;

use super::state::{Screen, SortOrder, ViewState};
use super::tables::{KubeletAndProxyVersions, PoolSummary, ReportTables, VersionGroup};
use super::why::BlockReasons;
use crate::inventory::version::{Minor, Version};
use crate::render::node_rows;
use crate::report::good_until::NewestSupportedMinor;
use crate::report::{CellState, NodeRow, Report};

#[derive(Debug)]
pub(super) enum ListRows {
    /// Indexes in [`ReportTables::pools`], each with the number of its nodes that pass the filter.
    Pools(Vec<(usize, usize)>),
    VersionGroups(Option<String>, Vec<VersionGroup>),
    Nodes(Vec<usize>),
    /// The number of rows of the plan: one for the cluster as it is, and one for each step.
    Steps(usize),
    Instances(usize),
    Gaps(usize),
}

impl ListRows {
    pub(super) fn len(&self) -> usize {
        match self {
            Self::Pools(rows) => rows.len(),
            Self::VersionGroups(_, rows) => rows.len(),
            Self::Nodes(rows) => rows.len(),
            Self::Steps(count) | Self::Instances(count) | Self::Gaps(count) => *count,
        }
    }

    /// A key for the row at this position, such as the name of its pool or node, that stays the same when the list
    /// changes. `None` in the lists of plan steps and of what was not assessed.
    pub(super) fn stable_row_key(&self, tables: &ReportTables, row: usize) -> Option<String> {
        match self {
            Self::Pools(rows) => {
                let (pool, _) = rows.get(row)?;
                Some(tables.pools[*pool].name.clone())
            }
            Self::VersionGroups(_, rows) => rows
                .get(row)
                .map(|pair| format!("{} {}", pair.versions.kubelet, pair.versions.kube_proxy)),
            Self::Nodes(rows) => rows.get(row).map(|node| tables.report.nodes[*node].name.clone()),
            Self::Instances(_) => {
                let instance = tables.report.control_plane.instances.get(row)?;
                Some(format!("{} {}", instance.component, instance.name))
            }
            Self::Steps(_) | Self::Gaps(_) => None,
        }
    }

    /// The position of the row for which [`Self::stable_row_key`] returns `key`.
    pub(super) fn position_of_row_with_key(&self, tables: &ReportTables, key: &str) -> Option<usize> {
        (0..self.len()).find(|row| match self {
            // Compared without a copy, because there may be thousands.
            Self::Nodes(rows) => tables.report.nodes[rows[*row]].name == key,
            _ => self.stable_row_key(tables, *row).as_deref() == Some(key),
        })
    }

    /// The nodes of a row, as indexes in the report.
    pub(super) fn node_indexes_of_row<'a>(&'a self, tables: &'a ReportTables, row: usize) -> &'a [usize] {
        match self {
            Self::Pools(rows) => rows.get(row).map_or(&[], |(pool, _)| &tables.pools[*pool].nodes),
            Self::VersionGroups(_, rows) => rows.get(row).map_or(&[], |pair| &pair.nodes),
            Self::Nodes(rows) => rows.get(row..=row).unwrap_or_default(),
            Self::Steps(_) | Self::Instances(_) | Self::Gaps(_) => &[],
        }
    }

    /// The rows of the visible list, filtered and sorted. Plan steps come from `report_before_steps`, and all other rows
    /// from `shown_report`, in which previewed steps count as done.
    pub(super) fn new(
        state: &ViewState,
        report_before_steps: &ReportTables,
        shown_report: &ReportTables,
    ) -> Self {
        let filter = NodeFilter::new(state, shown_report);
        let screen = &state.visible_list_screen().screen;
        let sort = sort_order_index_of_screen(screen).and_then(|place| state.sorts[place]);
        let by = sort.map(|sort| (sort.column, sort));
        match screen {
            Screen::Pools => Self::Pools(pool_indexes_with_matching_node_counts(&filter, shown_report, by)),
            Screen::Versions(name) => {
                let pool = shown_report.find_pool(name.as_deref());
                let mut pairs = pool.map_or_default(|pool| {
                    shown_report.group_nodes_by_versions(pool, |node| filter.matches_node(node))
                });
                if let Some((column, sort)) = by {
                    sort_rows_by_key(&mut pairs, sort, |pair| {
                        version_group_sort_key(shown_report, pair, column)
                    });
                }
                Self::VersionGroups(name.clone(), pairs)
            }
            Screen::Nodes(scope) => Self::Nodes(filtered_sorted_node_indexes(
                scope.as_ref(),
                &filter,
                shown_report,
                by,
            )),
            Screen::Plan => Self::Steps(
                report_before_steps
                    .report
                    .plan_including_patch_steps()
                    .map_or(0, |plan| plan.steps.len() + 1),
            ),
            Screen::ControlPlane => Self::Instances(shown_report.report.control_plane.instances.len()),
            Screen::NotAssessed => Self::Gaps(shown_report.report.not_assessed.len()),
            Screen::Detail => unreachable!("a detail lists nothing, and is above a list"),
        }
    }
}

fn pool_indexes_with_matching_node_counts(
    filter: &NodeFilter<'_>,
    tables: &ReportTables,
    sort_order: Option<(Column, SortOrder)>,
) -> Vec<(usize, usize)> {
    let pools = tables.pools.iter().enumerate();
    let mut rows: Vec<(usize, usize)> = pools
        .map(|(place, pool)| {
            let nodes = pool.nodes.iter().map(|index| &tables.report.nodes[*index]);
            (place, nodes.filter(|node| filter.matches_node(node)).count())
        })
        .filter(|(_, shown)| *shown > 0)
        .collect();
    sort_pools_in_real_cluster_order(&mut rows, filter.state, tables);
    if let Some((column, sort)) = sort_order {
        sort_rows_by_key(&mut rows, sort, |(place, _)| {
            pool_sort_key(tables, *place, column)
        });
    }
    rows
}

/// Sorts pools, given as their index and node count, into the order that they have in the real cluster's report, so that
/// the rows do not move when the user assumes other versions.
pub(super) fn sort_pools_in_real_cluster_order(
    pool_indexes_and_counts: &mut [(usize, usize)],
    state: &ViewState,
    tables: &ReportTables,
) {
    pool_indexes_and_counts
        .sort_by_cached_key(|(place, _)| state.pool_order.get(&tables.pools[*place].row.name));
}

fn filtered_sorted_node_indexes(
    only_pool_and_versions: Option<&(Option<String>, KubeletAndProxyVersions)>,
    filter: &NodeFilter<'_>,
    tables: &ReportTables,
    sort_order: Option<(Column, SortOrder)>,
) -> Vec<usize> {
    let all = &tables.report.nodes;
    let takes = |index: &usize| filter.matches_node(&all[*index]);
    let mut rows: Vec<usize> = match only_pool_and_versions {
        None => tables.order.iter().copied().filter(takes).collect(),
        Some((name, versions)) => {
            let of_pair = |node: &NodeRow| {
                node_rows::kubelet_version_text(node) == versions.kubelet
                    && node_rows::kube_proxy_versions_text(node) == versions.kube_proxy
            };
            let pool = tables.find_pool(name.as_deref());
            let nodes = pool.map_or(&[][..], |pool| &pool.nodes).iter().copied();
            nodes
                .filter(|index| of_pair(&all[*index]))
                .filter(takes)
                .collect()
        }
    };
    if let Some((column, sort)) = sort_order {
        sort_rows_by_key(&mut rows, sort, |index| {
            node_sort_key(tables, &all[*index], column)
        });
    }
    rows
}

/// The index of a screen's sort order in `State::sorts`; `None` if the screen cannot be sorted.
pub(super) const fn sort_order_index_of_screen(screen: &Screen) -> Option<usize> {
    match screen {
        Screen::Pools => Some(0),
        Screen::Versions(_) => Some(1),
        Screen::Nodes(_) => Some(2),
        Screen::Plan | Screen::ControlPlane | Screen::NotAssessed | Screen::Detail => None,
    }
}

/// Selects the nodes to show, by the words that the user typed after `/` and by the "only problems" switch.
struct NodeFilter<'a> {
    words: Vec<String>,
    state: &'a ViewState,
    no_pool_label: &'static str,
}

impl<'a> NodeFilter<'a> {
    fn new(state: &'a ViewState, tables: &ReportTables) -> Self {
        Self {
            no_pool_label: tables.no_pool_label,
            words: state.filter.split_whitespace().map(str::to_lowercase).collect(),
            state,
        }
    }

    /// Whether every word of the filter occurs in the node's name, pool, zone, versions or state.
    fn matches_node(&self, node: &NodeRow) -> bool {
        if self.state.only_problems && !node.is_problem {
            return false;
        }
        self.words.iter().all(|word| {
            let has = |text: &str| text.to_lowercase().contains(word.as_str());
            has(&node.name)
                || has(node.pool.as_deref().unwrap_or(self.no_pool_label))
                || node.zone.as_deref().is_some_and(has)
                || has(node_rows::kubelet_version_text(node))
                || has(&node_rows::kube_proxy_versions_text(node))
                || has(node_rows::node_status_text(node))
                || skew_states_now_and_per_minor(node).any(|state| has(node_rows::skew_state_word(state)))
        })
    }
}

fn skew_states_now_and_per_minor(node: &NodeRow) -> impl Iterator<Item = CellState> + '_ {
    std::iter::once(node.now.state).chain(node.hops.iter().map(|cell| cell.state))
}

/// A column in a list of pools, versions or nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Node,
    Pool,
    Nodes,
    /// How many nodes run each kubelet minor.
    Kubelets,
    /// The minors that the kube-proxies run.
    KubeProxies,
    /// Why a pool holds up the upgrade, in a word or two such as "kubelet" or "risk".
    Why,
    Status,
    Kubelet,
    KubeProxy,
    Pair,
    Now,
    /// Whether the nodes run the target's patch version. It is shown only for a target such as 1.36.5.
    Patch,
    /// The skew state with the control plane at a later minor version, given as an index in `Report::columns`.
    Hop(usize),
    GoodUntil,
    /// How many nodes need an upgrade for the target.
    ToUpgrade,
    Cordoned,
    NotReady,
    Steps,
    Zone,
}

/// The columns of a screen, in order.
pub(super) fn table_columns_of_screen(screen: &Screen, tables: &ReportTables) -> Vec<Column> {
    let (before, after): (&[Column], &[Column]) = match screen {
        Screen::Pools => (
            &[Column::Pool, Column::Nodes, Column::Kubelets, Column::KubeProxies],
            &[
                Column::Why,
                Column::GoodUntil,
                Column::Cordoned,
                Column::NotReady,
                Column::Steps,
                Column::ToUpgrade,
            ],
        ),
        Screen::Versions(_) => (
            &[Column::Kubelet, Column::KubeProxy, Column::Nodes],
            &[Column::GoodUntil, Column::Cordoned, Column::NotReady],
        ),
        Screen::Nodes(None) => (
            &[
                Column::Node,
                Column::Pool,
                Column::Status,
                Column::Kubelet,
                Column::KubeProxy,
                Column::Pair,
            ],
            &[Column::GoodUntil, Column::Zone],
        ),
        Screen::Nodes(Some(_)) => (
            &[Column::Node, Column::Status, Column::Pair],
            &[Column::GoodUntil, Column::Zone],
        ),
        Screen::Plan | Screen::ControlPlane | Screen::NotAssessed | Screen::Detail => return Vec::new(),
    };
    let hops = (0..tables.report.columns.len()).map(Column::Hop);
    let any = |is: fn(&PoolSummary) -> bool| tables.pools.iter().any(is);
    let is_needed = |column: &Column| match column {
        Column::KubeProxies => any(|pool| !pool.row.kube_proxies.is_empty()),
        Column::Why => any(|pool| !pool.why.comma_separated_text().is_empty()),
        Column::Cordoned => any(|pool| pool.row.cordoned > 0),
        Column::NotReady => any(|pool| pool.not_ready > 0),
        Column::Steps => any(|pool| !pool.row.steps.is_empty()),
        Column::ToUpgrade => any(|pool| pool.to_upgrade > 0),
        Column::Zone => tables.widths.zone > 1,
        _ => true,
    };
    let cells = std::iter::once(Column::Now)
        .chain(tables.target_patch_version().map(|_| Column::Patch))
        .chain(hops);
    before
        .iter()
        .copied()
        .chain(cells)
        .chain(after.iter().copied())
        .filter(is_needed)
        .collect()
}

/// The value that rows are sorted by.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum SortKey {
    State(Option<CellState>),
    Number(usize),
    Why(Reverse<BlockReasons>),
    Minor(Option<Minor>),
    Until(Option<NewestSupportedMinor>),
    Release(Option<semver::Version>, String),
    /// Sorts by the text. The bool is true if the row has no value, so that such rows come last.
    Text(bool, String),
}

fn sort_rows_by_key<T>(rows: &mut [T], sort: SortOrder, key: impl Fn(&T) -> SortKey) {
    if sort.descending {
        rows.sort_by_cached_key(|row| Reverse(key(row)));
    } else {
        rows.sort_by_cached_key(key);
    }
}

fn text_sort_key(text: Option<&str>) -> SortKey {
    SortKey::Text(text.is_none(), text.unwrap_or_default().to_owned())
}

fn version_sort_key(version_text: &str) -> SortKey {
    let version = version_text.parse::<Version>().ok();
    SortKey::Release(version.map(|version| version.release()), version_text.to_owned())
}

fn node_sort_key(tables: &ReportTables, node: &NodeRow, column: Column) -> SortKey {
    match column {
        Column::Pool => text_sort_key(node.pool.as_deref()),
        Column::Zone => text_sort_key(node.zone.as_deref()),
        Column::Status => text_sort_key(Some(node_rows::node_status_text(node))),
        Column::Kubelet | Column::Kubelets | Column::Patch => {
            version_sort_key(node_rows::kubelet_version_text(node))
        }
        Column::KubeProxy | Column::KubeProxies => {
            version_sort_key(&node_rows::kube_proxy_versions_text(node))
        }
        Column::Pair => SortKey::Number(node.pair_distance.map_or(0, usize::from)),
        Column::Now => SortKey::State(Some(node.now.state)),
        Column::Hop(place) => SortKey::State(node.hops.get(place).map(|cell| cell.state)),
        Column::GoodUntil => SortKey::Until(tables.report.good_until.newest_minor_supported_by_node(node)),
        Column::Cordoned => SortKey::Number(usize::from(node.cordoned)),
        Column::NotReady => SortKey::Number(usize::from(node.ready == Some(false))),
        Column::Node | Column::Nodes | Column::ToUpgrade | Column::Steps | Column::Why => {
            text_sort_key(Some(&node.name))
        }
    }
}

fn pool_sort_key(tables: &ReportTables, pool_index: usize, column: Column) -> SortKey {
    let pool = &tables.pools[pool_index];
    match column {
        Column::Nodes => SortKey::Number(pool.row.nodes),
        Column::Kubelet | Column::Kubelets => {
            SortKey::Minor(pool.row.kubelets.keys().next().copied().flatten())
        }
        Column::KubeProxies => SortKey::Minor(pool.row.kube_proxies.keys().next().copied().flatten()),
        Column::Why => SortKey::Why(Reverse(pool.why)),
        Column::Now => SortKey::State(Some(pool.row.now)),
        Column::Hop(hop) => SortKey::State(pool.row.hops.get(hop).copied()),
        Column::GoodUntil => SortKey::Until(pool.row.good_until.map(|own| {
            tables
                .report
                .good_until
                .newest_minor_supported_by_pool(&pool.row, own)
        })),
        Column::Patch => SortKey::Number(tables.node_names_below_target_patch(&pool.nodes).len()),
        Column::ToUpgrade => SortKey::Number(pool.to_upgrade),
        Column::Cordoned => SortKey::Number(pool.row.cordoned),
        Column::NotReady => SortKey::Number(pool.not_ready),
        Column::Steps => SortKey::Number(pool.row.steps.first().copied().unwrap_or(usize::MAX)),
        _ => text_sort_key(Some(&pool.name)),
    }
}

fn version_group_sort_key(tables: &ReportTables, group: &VersionGroup, column: Column) -> SortKey {
    let all = &tables.report.nodes;
    let count =
        |is: fn(&NodeRow) -> bool| SortKey::Number(group.nodes.iter().filter(|&&it| is(&all[it])).count());
    match column {
        Column::Nodes => SortKey::Number(group.nodes.len()),
        Column::Cordoned => count(|node| node.cordoned),
        Column::NotReady => count(|node| node.ready == Some(false)),
        // All nodes with the same versions have the same cells.
        _ => group.nodes.first().map_or(SortKey::Number(0), |first| {
            node_sort_key(tables, &all[*first], column)
        }),
    }
}

/// The worst skew state among these nodes: today, and with the control plane at each minor version in `Report::columns`.
pub(super) fn worst_skew_states_now_and_per_minor(
    report: &Report,
    node_indexes: &[usize],
) -> (CellState, Vec<CellState>) {
    let rows = || node_indexes.iter().map(|index| &report.nodes[*index]);
    let now = rows().map(|row| row.now.state).min();
    let hop = |place: usize| {
        let states = rows().filter_map(|row| row.hops.get(place));
        states
            .map(|cell| cell.state)
            .min()
            .unwrap_or(CellState::NotJudged)
    };
    let hops = (0..report.columns.len()).map(hop).collect();
    (now.unwrap_or(CellState::NotJudged), hops)
}
