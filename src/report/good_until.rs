//! The newest control plane minor that a node supports if its kubelet is upgraded with the control plane. The screens
//! show this. The `goodUntil` of its row in JSON is that of a kubelet that is not upgraded.

use std::collections::BTreeMap;
use std::fmt;

use super::model::{NodeRow, PoolRow, Report};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::policy::skew_policy::Policy;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NewestSupportedMinor {
    Minor(Minor),
    Any,
}

impl fmt::Display for NewestSupportedMinor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Minor(minor) => minor.fmt(f),
            Self::Any => f.write_str("any"),
        }
    }
}

/// A function that rounds a minor down to one that the platform's control plane can run. Before 1.31, ACK has only every
/// second minor.
fn rounding_to_offered_minor(report: &Report) -> impl Fn(Minor) -> Minor + use<> {
    let (platform, runs) = (report.platform_spec(), report.control_plane.newest);
    move |minor| minor.older_by(u16::from(!platform.offers_minor(minor) && runs != Some(minor)))
}

/// Lowers the newest control plane minor that each node supports (`good_until`) to a minor that the platform offers.
pub(super) fn round_supported_minors_down_to_offered(mut report: Report) -> Report {
    let offered = rounding_to_offered_minor(&report);
    for row in &mut report.nodes {
        row.good_until = row.good_until.map(&offered);
    }
    report
}

/// For each node whose kubelet is upgraded together with the control plane, and for its pool: the newest control plane
/// minor that it supports. A node with an unknown version, or that is out of policy today, is left out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SupportedControlPlaneMinors {
    pub(crate) nodes: BTreeMap<String, NewestSupportedMinor>,
    pools: BTreeMap<Option<String>, NewestSupportedMinor>,
}

impl SupportedControlPlaneMinors {
    pub(crate) fn from_report(report: &Report, policy: &Policy) -> Self {
        let (rows, offered) = (&report.nodes, rounding_to_offered_minor(report));
        let until = |row: &NodeRow| {
            let own = row.good_until.filter(|_| !row.half_unread && !row.is_out_today)?;
            if !row.bound {
                return Some(NewestSupportedMinor::Minor(own));
            }
            let staying = row.kube_proxy.iter().filter(|it| it.workload.is_some());
            let limits = staying.filter_map(|it| Some(policy.good_until(Component::KubeProxy, it.minor?)));
            Some(
                limits
                    .min()
                    .map(&offered)
                    .map_or(NewestSupportedMinor::Any, NewestSupportedMinor::Minor),
            )
        };
        let (judged, mut all) = (|| rows.iter().filter(|row| row.is_judged()), Self::default());
        let mut pools = BTreeMap::new();
        for row in judged().filter(|row| row.bound) {
            all.nodes.extend(until(row).map(|it| (row.name.clone(), it)));
            pools.entry(&row.pool).or_insert_with(|| {
                judged()
                    .filter(|it| it.pool == row.pool)
                    .map(until)
                    .min()
                    .flatten()
            });
        }
        all.pools.extend(
            pools
                .into_iter()
                .filter_map(|(name, until)| Some((name.clone(), until?))),
        );
        all
    }

    /// The newest control plane minor that a node supports, whether or not it is upgraded with the control plane.
    pub(crate) fn newest_minor_supported_by_node(&self, row: &NodeRow) -> Option<NewestSupportedMinor> {
        self.nodes
            .get(&row.name)
            .copied()
            .or(row.good_until.map(NewestSupportedMinor::Minor))
    }

    /// The newest control plane minor that the whole cluster supports: that of its worst node, or today's minor if a
    /// component of the control plane blocks the next one. `None` if no kubelet version was read.
    pub(crate) fn newest_minor_supported_by_cluster(&self, report: &Report) -> Option<NewestSupportedMinor> {
        let newest = report.control_plane.newest;
        let held = newest.filter(|it| !report.managers_blocking_upgrade_to(it.next()).is_empty());
        let nodes = report
            .nodes
            .iter()
            .filter_map(|row| self.newest_minor_supported_by_node(row));
        nodes.chain(held.map(NewestSupportedMinor::Minor)).min()
    }

    /// The newest control plane minor that a pool supports. `fallback_minor` applies unless the pool has nodes that are
    /// upgraded together with the control plane, and a value was computed for it.
    pub(crate) fn newest_minor_supported_by_pool(
        &self,
        pool: &PoolRow,
        fallback_minor: Minor,
    ) -> NewestSupportedMinor {
        self.pools
            .get(&pool.name)
            .copied()
            .unwrap_or(NewestSupportedMinor::Minor(fallback_minor))
    }
}
