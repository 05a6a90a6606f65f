//! The columns of the matrix of nodes and of the table of pools, for all formats that people read. A format decides
//! only how a [`Value`] looks.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use super::node_rows::{self, Shown};
use super::patch::{self, Patch};
use super::sentences::with_thousands_separators;

use crate::report::{Cell, CellState, Judgement, NodeRow, PoolRow};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Node,
    Pool,
    /// The number of nodes in a pool.
    Nodes,
    Ready,
    Status,
    Kubelet,
    KubeProxy,
    Pair,
    Now,
    /// The column that shows whether the patch of the target is installed.
    Patch,
    /// The minor at this index of [`Report::columns`].
    Minor(usize),
    GoodUntil,
    Steps,
    Roles,
    Os,
    Zone,
}

/// The content of a cell.
pub(super) enum Value<'a> {
    /// Text from the cluster, which the format must escape.
    Read(Cow<'a, str>),
    Words(String),
    /// The state of a node or a pool. A node's state comes with how many minor versions its kubelet and kube-proxy
    /// are behind.
    State(CellState, Option<String>),
    /// Words for nodes that are below the patch of the target.
    Below(String),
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
        let steps = report.whole_plan().is_some().then_some(Self::Steps);
        first
            .into_iter()
            .chain(Self::for_upgrade_path(report))
            .chain(steps)
            .collect()
    }

    /// The columns of the upgrade path: today, the patch or each minor version on the way, and GOOD UNTIL.
    pub(super) fn for_upgrade_path(report: &Judgement) -> impl Iterator<Item = Self> {
        let minors = (0..report.columns.len()).map(Self::Minor);
        [Self::Now]
            .into_iter()
            .chain(Patch::of(report).map(|_| Self::Patch))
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
            Self::Now => return node_rows::now_heading(report),
            Self::Minor(index) => return report.columns[index].to_string(),
            Self::Patch => return Patch::of(report).map_or_default(Patch::release),
            Self::GoodUntil => "good until",
            Self::Steps => "in step",
            Self::Roles => "roles",
            Self::Os => "os",
            Self::Zone => "zone",
        };
        word.to_owned()
    }

    /// The cell of a node in this column. `no_pool_label` is the pool name to show for nodes without a pool.
    pub(super) fn node_value<'a>(
        self,
        row: &'a NodeRow,
        report: &Judgement,
        no_pool_label: &str,
    ) -> Value<'a> {
        let state = |cell: &Cell| Value::State(cell.state, node_rows::minors_behind_text(cell));
        match self {
            Self::Node => value_from_cluster(Some(&row.name)),
            Self::Pool if row.pool.is_none() => Value::Words(no_pool_label.to_owned()),
            Self::Pool => value_from_cluster(row.pool.as_deref()),
            Self::Status => Value::Words(node_rows::status(row).to_owned()),
            Self::Kubelet => value_from_cluster(Some(node_rows::kubelet(row))),
            Self::KubeProxy => Value::Read(node_rows::kube_proxy(row)),
            Self::Pair => Value::Words(node_rows::kubelet_to_proxy_distance_text(row)),
            Self::Now => state(&row.now),
            Self::Patch => patch_value(report, std::iter::once(row)),
            Self::Minor(index) => row.hops.get(index).map_or(Value::Words(String::new()), state),
            Self::GoodUntil => Value::Words(node_rows::good_until(row, report)),
            Self::Roles if !row.roles.is_empty() => Value::Read(row.roles.join(",").into()),
            Self::Os => value_from_cluster(row.os.as_deref()),
            Self::Zone => value_from_cluster(row.zone.as_deref()),
            Self::Roles | Self::Nodes | Self::Ready | Self::Steps => Value::Absent,
        }
    }

    pub(super) fn pool_value<'a>(self, pool: &'a PoolRow, report: &Judgement) -> Value<'a> {
        match self {
            Self::Pool if pool.name.is_none() => {
                Value::Words(node_rows::no_pool_label(&report.nodes).to_owned())
            }
            Self::Pool => value_from_cluster(pool.name.as_deref()),
            Self::Nodes => Value::Words(with_thousands_separators(pool.nodes)),
            Self::Ready => Value::Words(ready_count(pool)),
            Self::Kubelet => match Patch::of(report) {
                Some(patch) => {
                    version_counts(&patch.kubelets(report.nodes.iter().filter(|row| row.pool == pool.name)))
                }
                None => version_counts(&pool.kubelets),
            },
            Self::KubeProxy => version_counts(&pool.kube_proxies),
            Self::Now => Value::State(pool.now, None),
            Self::Patch => patch_value(report, report.nodes.iter().filter(|row| row.pool == pool.name)),
            Self::Minor(index) => Value::State(pool.hops[index], None),
            Self::GoodUntil => Value::Words(good_until(report, pool)),
            Self::Steps if !pool.steps.is_empty() => Value::Words(super::sentences::numbers(&pool.steps)),
            Self::Steps | Self::Node | Self::Status | Self::Pair | Self::Roles | Self::Os | Self::Zone => {
                Value::Absent
            }
        }
    }
}

fn patch_value<'n>(report: &Judgement, nodes: impl Iterator<Item = &'n NodeRow>) -> Value<'static> {
    match Patch::of(report).map(|patch| patch.cell(nodes)) {
        Some((text, true)) => Value::Below(text),
        Some((text, false)) => Value::Words(text),
        None => Value::Absent,
    }
}

fn value_from_cluster(text: Option<&str>) -> Value<'_> {
    text.map_or(Value::Absent, |text| Value::Read(text.into()))
}

/// The pools of the shown rows, worst first.
pub(super) fn shown_pools(report: &Judgement, shown: &Shown<'_>) -> Vec<PoolRow> {
    let names: BTreeSet<Option<&str>> = shown.rows().map(|row| row.pool.as_deref()).collect();
    let mut pools = patch::pools(report);
    pools.retain(|pool| names.contains(&pool.name.as_deref()));
    // The sort is stable, so equal pools stay sorted by name.
    pools.sort_by_cached_key(|pool| {
        let states: Vec<CellState> = [pool.now].into_iter().chain(pool.hops.iter().copied()).collect();
        (states.iter().min().copied(), states)
    });
    pools
}

/// How many nodes of a pool are Ready and cordoned: "2 of 3, 1 cordoned".
fn ready_count(pool: &PoolRow) -> String {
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

/// How many nodes run each version: "1.31 ×2, 1.32 ×1", with `?` for unread versions.
fn version_counts<V: ToString + Copy>(by_minor: &BTreeMap<Option<V>, usize>) -> Value<'static> {
    if by_minor.is_empty() {
        return Value::Absent;
    }
    let of_minor = by_minor.iter().map(|(minor, nodes)| {
        let minor = minor.map_or_else(|| "?".to_owned(), |minor| minor.to_string());
        format!("{minor} ×{}", with_thousands_separators(*nodes))
    });
    Value::Words(of_minor.collect::<Vec<_>>().join(", "))
}

/// The newest control-plane minor that all nodes of the pool support.
fn good_until(report: &Judgement, pool: &PoolRow) -> String {
    match pool.good_until {
        _ if pool.judged == 0 => node_rows::meaning(CellState::NotJudged).to_owned(),
        None => "?".to_owned(),
        Some(_) if pool.is_out_today => "out today".to_owned(),
        Some(minor) if pool.half_unread => format!("≤{minor}"),
        Some(minor) => report.good_until.of_pool(pool, minor).to_string(),
    }
}
