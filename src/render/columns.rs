//! The columns of the matrix of nodes and of the table of pools, for all formats that people read. A format decides
//! only how a [`CellValue`] looks.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use super::node_rows::{self, ShownNodes};
use super::patch::{self, TargetPatch};
use super::sentences::with_thousands_separators;

use crate::report::{Cell, CellState, Judgement, NodeRow, PoolRow};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Node,
    Pool,
    /// The column with the number of nodes in a pool.
    Nodes,
    Ready,
    Status,
    Kubelet,
    KubeProxy,
    Pair,
    Now,
    /// The column that shows whether a node or a pool runs the target's patch release.
    Patch,
    /// The column that shows the skew if the control plane ran the minor version at this index of `Report::columns`.
    Minor(usize),
    GoodUntil,
    Steps,
    Roles,
    Os,
    Zone,
}

/// The content of a cell in the table of nodes or pools, before a format escapes or colours it.
pub(super) enum CellValue<'a> {
    /// Text from the cluster, which the format must escape.
    FromCluster(Cow<'a, str>),
    OwnText(String),
    /// The state of a node or a pool. A node's state comes with how many minor versions its kubelet and kube-proxy
    /// are behind.
    State(CellState, Option<String>),
    /// A text such as "2 below", for nodes that do not run the target's patch release yet.
    BelowTargetPatch(String),
    Absent,
}

impl Column {
    pub(super) fn for_node_table(report: &Judgement) -> Vec<Self> {
        let first = [
            Self::Node,
            Self::Pool,
            Self::Status,
            Self::Kubelet,
            Self::KubeProxy,
            Self::Pair,
        ];
        first.into_iter().chain(Self::for_upgrade_path(report)).collect()
    }

    pub(super) fn for_pool_table(report: &Judgement) -> Vec<Self> {
        let first = [
            Self::Pool,
            Self::Nodes,
            Self::Ready,
            Self::Kubelet,
            Self::KubeProxy,
        ];
        let steps = report
            .plan_including_patch_steps()
            .is_some()
            .then_some(Self::Steps);
        first
            .into_iter()
            .chain(Self::for_upgrade_path(report))
            .chain(steps)
            .collect()
    }

    /// The columns that show the skew along an upgrade: today, at the target's patch release or at each minor version on
    /// the way, and last GOOD UNTIL, the newest control plane version that the nodes support.
    pub(super) fn for_upgrade_path(report: &Judgement) -> impl Iterator<Item = Self> {
        let minors = (0..report.columns.len()).map(Self::Minor);
        [Self::Now]
            .into_iter()
            .chain(TargetPatch::if_control_plane_runs_its_minor(report).map(|_| Self::Patch))
            .chain(minors)
            .chain([Self::GoodUntil])
    }

    pub(super) fn heading(self, report: &Judgement) -> String {
        let word = match self {
            Self::Node => "node",
            Self::Pool => "pool",
            Self::Nodes => "nodes",
            Self::Ready => "ready",
            Self::Status => "status",
            Self::Kubelet => "kubelet",
            Self::KubeProxy => "kube-proxy",
            Self::Pair => "pair",
            Self::Now => return node_rows::current_version_column_heading(report),
            Self::Minor(index) => return report.columns[index].to_string(),
            Self::Patch => {
                return TargetPatch::if_control_plane_runs_its_minor(report)
                    .map_or_default(TargetPatch::version_text);
            }
            Self::GoodUntil => "good until",
            Self::Steps => "in step",
            Self::Roles => "roles",
            Self::Os => "os",
            Self::Zone => "zone",
        };
        word.to_owned()
    }

    /// What this column shows for a node. `no_pool_label` is the pool name to show for nodes without a pool.
    pub(super) fn cell_for_node<'a>(
        self,
        row: &'a NodeRow,
        report: &Judgement,
        no_pool_label: &str,
    ) -> CellValue<'a> {
        let state = |cell: &Cell| CellValue::State(cell.state, node_rows::minors_behind_text(cell));
        match self {
            Self::Node => cell_with_text_from_cluster(Some(&row.name)),
            Self::Pool if row.pool.is_none() => CellValue::OwnText(no_pool_label.to_owned()),
            Self::Pool => cell_with_text_from_cluster(row.pool.as_deref()),
            Self::Status => CellValue::OwnText(node_rows::node_status_text(row).to_owned()),
            Self::Kubelet => cell_with_text_from_cluster(Some(node_rows::kubelet_version_text(row))),
            Self::KubeProxy => CellValue::FromCluster(node_rows::kube_proxy_versions_text(row)),
            Self::Pair => CellValue::OwnText(node_rows::kubelet_proxy_skew_text(row)),
            Self::Now => state(&row.now),
            Self::Patch => target_patch_status_cell(report, std::iter::once(row)),
            Self::Minor(index) => row
                .hops
                .get(index)
                .map_or(CellValue::OwnText(String::new()), state),
            Self::GoodUntil => CellValue::OwnText(node_rows::newest_supported_minor_text(row, report)),
            Self::Roles if !row.roles.is_empty() => CellValue::FromCluster(row.roles.join(",").into()),
            Self::Os => cell_with_text_from_cluster(row.os.as_deref()),
            Self::Zone => cell_with_text_from_cluster(row.zone.as_deref()),
            Self::Roles | Self::Nodes | Self::Ready | Self::Steps => CellValue::Absent,
        }
    }

    pub(super) fn cell_for_pool<'a>(self, pool: &'a PoolRow, report: &Judgement) -> CellValue<'a> {
        match self {
            Self::Pool if pool.name.is_none() => {
                CellValue::OwnText(node_rows::label_for_nodes_without_pool(&report.nodes).to_owned())
            }
            Self::Pool => cell_with_text_from_cluster(pool.name.as_deref()),
            Self::Nodes => CellValue::OwnText(with_thousands_separators(pool.nodes)),
            Self::Ready => CellValue::OwnText(ready_and_cordoned_text(pool)),
            Self::Kubelet => match TargetPatch::if_control_plane_runs_its_minor(report) {
                Some(patch) => nodes_per_version_cell(
                    &patch.count_kubelets_by_release(report.nodes.iter().filter(|row| row.pool == pool.name)),
                ),
                None => nodes_per_version_cell(&pool.kubelets),
            },
            Self::KubeProxy => nodes_per_version_cell(&pool.kube_proxies),
            Self::Now => CellValue::State(pool.now, None),
            Self::Patch => {
                target_patch_status_cell(report, report.nodes.iter().filter(|row| row.pool == pool.name))
            }
            Self::Minor(index) => CellValue::State(pool.hops[index], None),
            Self::GoodUntil => CellValue::OwnText(newest_supported_minor_text(report, pool)),
            Self::Steps if !pool.steps.is_empty() => {
                CellValue::OwnText(super::sentences::numbers_as_ranges(&pool.steps))
            }
            Self::Steps | Self::Node | Self::Status | Self::Pair | Self::Roles | Self::Os | Self::Zone => {
                CellValue::Absent
            }
        }
    }
}

fn target_patch_status_cell<'n>(
    report: &Judgement,
    nodes: impl Iterator<Item = &'n NodeRow>,
) -> CellValue<'static> {
    match TargetPatch::if_control_plane_runs_its_minor(report)
        .map(|patch| patch.status_text_and_any_needs_patch(nodes))
    {
        Some((text, true)) => CellValue::BelowTargetPatch(text),
        Some((text, false)) => CellValue::OwnText(text),
        None => CellValue::Absent,
    }
}

fn cell_with_text_from_cluster(text: Option<&str>) -> CellValue<'_> {
    text.map_or(CellValue::Absent, |text| CellValue::FromCluster(text.into()))
}

/// The pools that have a node which `-l` and `--only` select. The pool with the worst skew is first.
pub(super) fn pools_of_shown_nodes(report: &Judgement, shown: &ShownNodes<'_>) -> Vec<PoolRow> {
    let names: BTreeSet<Option<&str>> = shown.rows().map(|row| row.pool.as_deref()).collect();
    let mut pools = patch::pools_with_patch_step_numbers(report);
    pools.retain(|pool| names.contains(&pool.name.as_deref()));
    // The sort is stable, so equal pools stay sorted by name.
    pools.sort_by_cached_key(|pool| {
        let states: Vec<CellState> = [pool.now].into_iter().chain(pool.hops.iter().copied()).collect();
        (states.iter().min().copied(), states)
    });
    pools
}

/// How many nodes of a pool are Ready, and how many are cordoned: "2 of 3, 1 cordoned".
fn ready_and_cordoned_text(pool: &PoolRow) -> String {
    let ready = format!(
        "{} of {}",
        with_thousands_separators(pool.ready),
        with_thousands_separators(pool.nodes)
    );
    match pool.cordoned {
        0 => ready,
        cordoned => format!("{ready}, {} cordoned", with_thousands_separators(cordoned)),
    }
}

/// How many nodes run each version: "1.31 ×2, 1.32 ×1", with `?` for versions that could not be read.
fn nodes_per_version_cell<V: ToString + Copy>(
    node_counts: &BTreeMap<Option<V>, usize>,
) -> CellValue<'static> {
    if node_counts.is_empty() {
        return CellValue::Absent;
    }
    let of_minor = node_counts.iter().map(|(minor, nodes)| {
        let minor = minor.map_or_else(|| "?".to_owned(), |minor| minor.to_string());
        format!("{minor} ×{}", with_thousands_separators(*nodes))
    });
    CellValue::OwnText(of_minor.collect::<Vec<_>>().join(", "))
}

/// The newest control-plane minor that all nodes of the pool support.
fn newest_supported_minor_text(report: &Judgement, pool: &PoolRow) -> String {
    match pool.good_until {
        _ if pool.judged == 0 => node_rows::legend_text_of_state(CellState::NotJudged).to_owned(),
        None => "?".to_owned(),
        Some(_) if pool.is_out_today => "out today".to_owned(),
        Some(minor) if pool.half_unread => format!("≤{minor}"),
        Some(minor) => report
            .good_until
            .newest_minor_supported_by_pool(pool, minor)
            .to_string(),
    }
}
