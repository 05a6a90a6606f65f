//! The nodes by pool: their versions, the worst cells, and the plan steps that move them.

use std::collections::BTreeMap;

use super::{CellState, NodeRow, Report};
use crate::inventory::version::Minor;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PoolRow {
    /// The name; `None` for nodes without a pool.
    pub name: Option<String>,
    pub nodes: usize,
    /// How many of its nodes the policy judges.
    pub judged: usize,
    pub ready: usize,
    pub cordoned: usize,
    /// The number of judged nodes for each kubelet minor; `None` if it is unread.
    pub kubelets: BTreeMap<Option<Minor>, usize>,
    /// The number of judged nodes for each kube-proxy minor; `None` if it is unread.
    pub kube_proxies: BTreeMap<Option<Minor>, usize>,
    /// The worst state of its nodes today.
    pub now: CellState,
    /// The worst state of its nodes at each of [`Report::columns`].
    pub hops: Vec<CellState>,
    /// The newest control-plane minor that all of its nodes support; `None` if one is unknown.
    pub good_until: Option<Minor>,
    /// Whether a version is unread, so that `good_until` is only an upper limit.
    pub half_unread: bool,
    /// The numbers of the plan steps that move its nodes.
    pub steps: Vec<usize>,
}

impl NodeRow {
    pub fn is_judged(&self) -> bool {
        !self.is_virtual && !self.excluded
    }
}

impl Report {
    /// The pools by name, and at the end the nodes without one.
    pub fn pools(&self) -> Vec<PoolRow> {
        let mut by_name: BTreeMap<(bool, Option<&str>), Vec<&NodeRow>> = BTreeMap::new();
        for row in &self.nodes {
            let name = row.pool.as_deref();
            by_name.entry((name.is_none(), name)).or_default().push(row);
        }
        let mut steps: BTreeMap<Option<&str>, Vec<usize>> = BTreeMap::new();
        for step in self.plan.iter().flat_map(|plan| &plan.steps) {
            for pool in &step.pools {
                steps.entry(pool.name.as_deref()).or_default().push(step.number);
            }
        }
        by_name
            .into_iter()
            .map(|((_, name), rows)| self.pool(name, &rows, steps.remove(&name).unwrap_or_default()))
            .collect()
    }

    fn pool(&self, name: Option<&str>, rows: &[&NodeRow], steps: Vec<usize>) -> PoolRow {
        let judged: Vec<&NodeRow> = rows.iter().copied().filter(|row| row.is_judged()).collect();
        let worst = |state: &dyn Fn(&NodeRow) -> Option<CellState>| {
            let states = rows.iter().filter_map(|row| state(row));
            states.min().unwrap_or(CellState::NotJudged)
        };
        let mut kubelets = BTreeMap::new();
        let mut kube_proxies = BTreeMap::new();
        for row in &judged {
            *kubelets.entry(row.kubelet.minor).or_default() += 1;
            for minor in row.kube_proxy.iter().map(|proxy| proxy.minor) {
                *kube_proxies.entry(minor).or_default() += 1;
            }
        }
        PoolRow {
            name: name.map(str::to_owned),
            nodes: rows.len(),
            judged: judged.len(),
            ready: rows.iter().filter(|row| row.ready == Some(true)).count(),
            cordoned: rows.iter().filter(|row| row.cordoned).count(),
            kubelets,
            kube_proxies,
            now: worst(&|row| Some(row.now.state)),
            hops: (0..self.columns.len())
                .map(|column| worst(&|row| row.hops.get(column).map(|cell| cell.state)))
                .collect(),
            good_until: judged
                .iter()
                .map(|row| row.good_until)
                .collect::<Option<Vec<_>>>()
                .and_then(|minors| minors.into_iter().min()),
            half_unread: judged.iter().any(|row| row.half_unread),
            steps,
        }
    }
}
