//! The columns of the list of clusters, for every format and the full screen.

use std::collections::BTreeSet;

use super::row;
use crate::render::sentences::Blockers;
use crate::render::{node_rows, sentences};
use crate::report::fleet::{Fleet, FleetRow};
use crate::report::good_until::Until;
use crate::report::{Judgement, Report, TargetKind};

/// How many blocking pools a cell for people names. The others are counted.
const MAX_NAMED_POOLS: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Column {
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
}

impl Column {
    pub(crate) const ALL: [Self; 11] = [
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
    ];

    /// The columns that these clusters need: the target only where targets differ, pools and risks only if there are any.
    pub(crate) fn of(fleet: &Fleet) -> Vec<Self> {
        let judged = || fleet.rows.iter().filter(|row| row.unjudged.is_none());
        let targets_differ =
            row::shared_target(fleet).is_none() && judged().any(|row| row.report.target.is_some());
        let any_blocks = judged().any(|row| {
            !nodes_to_move_first(&row.report).is_empty() || !row.report.managers_blocking_target().is_empty()
        });
        let is_needed = |column: &Self| match column {
            Self::Target => targets_differ,
            Self::BlockingPools => any_blocks,
            Self::Risks => judged().any(|row| !row.report.risks().is_empty()),
            _ => true,
        };
        Self::ALL.into_iter().filter(is_needed).collect()
    }

    pub(crate) const fn head(self) -> &'static str {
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
        }
    }

    pub(crate) const fn is_count(self) -> bool {
        matches!(
            self,
            Self::UpgradeFirst | Self::OutToday | Self::NotAssessed | Self::Risks
        )
    }

    /// How important the column is. On a narrow terminal the lowest rank is left out first; rank 100 always stays.
    pub(crate) const fn importance_on_narrow_terminal(self) -> u8 {
        match self {
            Self::Cluster | Self::Target | Self::Verdict => 100,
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

    /// The cell of a cluster for people, with a dash in place of no value.
    pub(crate) fn cell(self, row: &FleetRow) -> String {
        self.value(row).unwrap_or_else(|| "-".to_owned())
    }

    /// The text of a cluster in this column, if it has one. A count that would be 0 is `?` if something that it depends on
    /// was not read.
    fn value(self, row: &FleetRow) -> Option<String> {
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
            Self::Verdict => row::verdict_for_people(row),
            Self::UpgradeFirst if report.target.is_some() => {
                // A patch has no path, and no node must go before it.
                let is_patch = report.target.iter().any(|it| it.kind == TargetKind::Patch);
                let is_known = report.in_policy.is_some() && (is_patch || !report.path.is_empty());
                let later = Blockers::of(report, None, |_| true).nodes_that_must_wait(report);
                let first = Blockers::nodes_to_move_first(report).0.into_iter();
                counted(first.filter(|node| !later.contains(node)).count(), is_known)
            }
            Self::OutToday => counted(report.out_today.nodes.len(), report.in_policy.is_some()),
            Self::NotAssessed => sentences::with_thousands_separators(report.not_assessed.len()),
            Self::Risks => counted(report.risks().len(), true),
            Self::BlockingPools | Self::GoodUntil if !is_judged => "?".to_owned(),
            Self::GoodUntil => good_until(report),
            Self::BlockingPools => {
                let (nodes, has_daemon_set) = Blockers::nodes_to_move_first(report);
                let pools = pools_of_nodes(report, &nodes, Some(node_rows::no_pool_label(&report.nodes)));
                let components = report.managers_blocking_target().into_iter();
                shortened_list(
                    components
                        .chain(has_daemon_set.then_some("kube-proxy"))
                        .chain(pools),
                    MAX_NAMED_POOLS,
                )?
            }
            Self::Policy | Self::Target | Self::UpgradeFirst => return None,
        })
    }

    /// The cell of a cluster for programs, which is empty without a value. Every blocking node counts, also for its
    /// kube-proxy, and every blocking pool is named. A node without a pool is named itself, components are not among the
    /// pools, and the verdict has no remarks.
    pub(super) fn csv_field(self, row: &FleetRow) -> String {
        let first = nodes_to_move_first(&row.report);
        let is_blocked = row.unjudged.is_none() && !first.is_empty();
        match self {
            Self::Verdict => row::verdict(row),
            Self::UpgradeFirst if is_blocked && row.report.target.is_some() => first.len().to_string(),
            Self::BlockingPools if row.unjudged.is_none() => {
                shortened_list(pools_of_nodes(&row.report, first, None), usize::MAX).unwrap_or_default()
            }
            _ if self.is_count() => self.value(row).map_or_default(|count| count.replace(',', "")),
            _ => self.value(row).unwrap_or_default(),
        }
    }
}

/// The newest minor version that the control plane may reach if nothing else is upgraded. If a version is unread,
/// this is only an upper limit.
fn good_until(report: &Judgement) -> String {
    let is_unread = report.in_policy.is_none() || report.nodes.iter().any(|row| row.half_unread);
    match report.good_until.of_cluster(report) {
        _ if report.in_policy == Some(false) => "out today".to_owned(),
        Some(until) if !is_unread => until.to_string(),
        Some(Until::Minor(minor)) => format!("≤{minor}"),
        Some(Until::Any) | None => "?".to_owned(),
    }
}

/// The nodes whose kubelet or kube-proxy must move before the target.
fn nodes_to_move_first(report: &Report) -> &[String] {
    report.path.last().map_or(&[], |hop| &hop.move_first)
}

/// The pools of `nodes`, with the worst pool first. `nodes` must be sorted by name.
fn pools_of_nodes<'a>(
    report: &'a Report,
    nodes: &[impl AsRef<str>],
    no_pool_label: Option<&'a str>,
) -> impl Iterator<Item = &'a str> {
    let rows = report.nodes.iter();
    let rows = rows.filter(|row| {
        nodes
            .binary_search_by_key(&row.name.as_str(), AsRef::as_ref)
            .is_ok()
    });
    let mut seen = BTreeSet::new();
    let pools = rows.map(move |row| row.pool.as_deref().or(no_pool_label).unwrap_or(&row.name));
    pools.filter(move |pool| seen.insert(*pool))
}

/// The first names and the number of the others, or `None` if there is no name.
fn shortened_list<'a>(names: impl Iterator<Item = &'a str>, at_most: usize) -> Option<String> {
    let names: Vec<&str> = names.collect();
    (!names.is_empty()).then(|| sentences::names(&names, at_most))
}
