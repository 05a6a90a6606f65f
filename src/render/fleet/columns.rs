//! The columns of the list of clusters, for every format and the full screen.

use std::collections::BTreeSet;

use super::row;
use crate::render::sentences::UpgradeBlockers;
use crate::render::{node_rows, sentences};
use crate::report::fleet::{Fleet, FleetRow};
use crate::report::good_until::NewestSupportedMinor;
use crate::report::{Judgement, Report, Stop, TargetKind};

/// How many of the pools that block an upgrade are named in a cluster's table row. The others are only counted.
const MAX_NAMED_POOLS: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClusterListColumn {
    Cluster,
    Server,
    Target,
    Policy,
    Verdict,
    UpgradeFirst,
    OutToday,
    NotAssessed,
    BlockingPools,
    Risks,
    GoodUntil,
    Taken,
}

impl ClusterListColumn {
    pub(crate) const ALL: [Self; 12] = [
        Self::Cluster,
        Self::Server,
        Self::Target,
        Self::Policy,
        Self::Verdict,
        Self::UpgradeFirst,
        Self::OutToday,
        Self::NotAssessed,
        Self::BlockingPools,
        Self::Risks,
        Self::GoodUntil,
        Self::Taken,
    ];

    /// The columns that these clusters need: the target only where targets differ, pools, risks and dates only if there are any.
    pub(crate) fn needed_for_fleet(fleet: &Fleet) -> Vec<Self> {
        let judged = || fleet.rows.iter().filter(|row| row.unjudged.is_none());
        let targets_differ = row::target_common_to_all_clusters(fleet).is_none()
            && judged().any(|row| row.report.target.is_some());
        let any_blocks = judged().any(|row| {
            !nodes_blocking_target(&row.report).is_empty()
                || !row.report.managers_blocking_target().is_empty()
        });
        let is_needed = |column: &Self| match column {
            Self::Target => targets_differ,
            Self::BlockingPools => any_blocks,
            Self::Risks => judged().any(|row| !row.report.risks().is_empty()),
            Self::Taken => judged().any(|row| column.cell_text(row).is_some()),
            _ => true,
        };
        Self::ALL.into_iter().filter(is_needed).collect()
    }

    pub(crate) const fn heading(self) -> &'static str {
        match self {
            Self::Cluster => "CLUSTER",
            Self::Server => "SERVER",
            Self::Target => "TARGET",
            Self::Policy => "POLICY",
            Self::Verdict => "VERDICT",
            Self::UpgradeFirst => "UPGRADE FIRST",
            Self::OutToday => "OUT TODAY",
            Self::NotAssessed => "NOT ASSESSED",
            Self::BlockingPools => "BLOCKING POOLS",
            Self::Risks => "RISKS",
            Self::GoodUntil => "GOOD UNTIL",
            Self::Taken => "TAKEN",
        }
    }

    pub(crate) const fn is_count(self) -> bool {
        matches!(
            self,
            Self::UpgradeFirst | Self::OutToday | Self::NotAssessed | Self::Risks
        )
    }

    /// How important the column is, up to 100. A narrow terminal drops the least important column first, and never one of
    /// 100.
    pub(crate) const fn importance_on_narrow_terminal(self) -> u8 {
        match self {
            Self::Cluster | Self::Target | Self::Verdict | Self::Taken => 100,
            Self::BlockingPools => 90,
            Self::GoodUntil => 85,
            Self::Risks => 80,
            Self::OutToday => 70,
            Self::NotAssessed => 60,
            Self::Server => 50,
            Self::UpgradeFirst => 40,
            Self::Policy => 10,
        }
    }

    /// What this column shows for a cluster in output for people: its text, or a dash if it has none.
    pub(crate) fn cell_text_or_dash(self, row: &FleetRow) -> String {
        self.cell_text(row).unwrap_or_else(|| "-".to_owned())
    }

    /// What this column shows for a cluster, if anything. A count of 0 becomes `?` if data that it depends on could not be
    /// read.
    fn cell_text(self, row: &FleetRow) -> Option<String> {
        let report = &row.report;
        let is_judged = row.unjudged.is_none();
        let counted = |number: usize, is_known: bool| match number {
            _ if !is_judged => "?".to_owned(),
            0 if !is_known => "?".to_owned(),
            number => sentences::with_thousands_separators(number),
        };
        Some(match self {
            Self::Cluster if row.names.len() > 1 => format!("{} (+{})", row.names[0], row.names.len() - 1),
            Self::Cluster => row.names[0].clone(),
            Self::Server if is_judged => sentences::server(report),
            Self::Server => "?".to_owned(),
            Self::Policy if is_judged => report.policy.name.clone(),
            Self::Target if is_judged && report.target.is_some() => {
                report.target.iter().map(|target| target.text.as_str()).collect()
            }
            Self::Verdict => {
                row::preflight_answer(row).map_or_else(|| row::verdict_words(row), |it| it.word().to_owned())
            }
            Self::UpgradeFirst if report.preflight.is_asked => {
                let stops = report.stops().into_iter().filter(Stop::asks_for_upgrade);
                let nodes: BTreeSet<&String> = stops.flat_map(|it| it.nodes).collect();
                counted(nodes.len(), report.in_policy.is_some())
            }
            Self::Taken => sentences::time_of_dump(report)?.strftime("%F").to_string(),
            Self::UpgradeFirst if report.target.is_some() => {
                // A patch has no path, and no node must go before it.
                let is_patch = report.target.iter().any(|it| it.kind == TargetKind::Patch);
                let is_known = report.in_policy.is_some() && (is_patch || !report.path.is_empty());
                let later = UpgradeBlockers::on_way_to_target(report, None, |_| true)
                    .nodes_awaiting_control_plane_upgrade(report);
                let first = UpgradeBlockers::nodes_and_whether_daemon_set_blocks(report)
                    .0
                    .into_iter();
                counted(first.filter(|node| !later.contains(node)).count(), is_known)
            }
            Self::OutToday => counted(report.out_today.nodes.len(), report.in_policy.is_some()),
            Self::NotAssessed => sentences::with_thousands_separators(report.not_assessed.len()),
            Self::Risks => counted(report.risks().len(), true),
            Self::BlockingPools | Self::GoodUntil if !is_judged => "?".to_owned(),
            Self::GoodUntil => newest_supported_minor_text(report),
            Self::BlockingPools => blocking_components_and_pools(report, MAX_NAMED_POOLS)?,
            Self::Policy | Self::Target | Self::UpgradeFirst => return None,
        })
    }

    /// What this column has for a cluster in CSV; empty if it has no value. It differs from the table: without `--preflight`,
    /// all nodes that block the target are counted, all that blocks is named, and the verdict stays with `--preflight`.
    pub(super) fn csv_field(self, row: &FleetRow) -> String {
        let is_judged = row.unjudged.is_none();
        let blocking = || {
            UpgradeBlockers::nodes_and_whether_daemon_set_blocks(&row.report)
                .0
                .len()
        };
        match self {
            Self::Verdict => row::verdict_words(row),
            Self::UpgradeFirst if is_judged && !row.report.preflight.is_asked && blocking() > 0 => {
                blocking().to_string()
            }
            Self::BlockingPools if is_judged => {
                blocking_components_and_pools(&row.report, usize::MAX).unwrap_or_default()
            }
            _ if self.is_count() => self.cell_text(row).map_or_default(|count| count.replace(',', "")),
            _ => self.cell_text(row).unwrap_or_default(),
        }
    }
}

/// The newest minor version that the control plane may reach if nothing else is upgraded. If a version could not be read,
/// this is only an upper limit.
fn newest_supported_minor_text(report: &Judgement) -> String {
    let is_unread = report.in_policy.is_none() || report.nodes.iter().any(|row| row.half_unread);
    match report.good_until.newest_minor_supported_by_cluster(report) {
        _ if report.in_policy == Some(false) => "out today".to_owned(),
        Some(until) if !is_unread => until.to_string(),
        Some(NewestSupportedMinor::Minor(minor)) => format!("≤{minor}"),
        Some(NewestSupportedMinor::Any) | None => "?".to_owned(),
    }
}

/// The nodes whose kubelet or kube-proxy must be upgraded before the control plane reaches the target.
fn nodes_blocking_target(report: &Report) -> &[String] {
    report.path.last().map_or(&[], |hop| &hop.move_first)
}

/// The first `max_names` of what blocks the target, and the number of the others: components, then pools, with that of the
/// worst skew first. `None` if nothing does.
fn blocking_components_and_pools(report: &Judgement, max_names: usize) -> Option<String> {
    let (nodes, has_daemon_set) = UpgradeBlockers::nodes_and_whether_daemon_set_blocks(report);
    let no_pool_label = node_rows::label_for_nodes_without_pool(&report.nodes);
    let rows = (report.nodes.iter()).filter(|row| nodes.binary_search(&row.name.as_str()).is_ok());
    let mut seen = BTreeSet::new();
    let pools = rows.map(|row| row.pool.as_deref().unwrap_or(no_pool_label));
    let mut names = report.managers_blocking_target();
    names.extend(has_daemon_set.then_some("kube-proxy"));
    names.extend(pools.filter(|pool| seen.insert(*pool)));
    (!names.is_empty()).then(|| sentences::names(&names, max_names))
}
