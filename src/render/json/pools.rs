//! The pools and the summary in the JSON report.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Serialize;

use super::text::{Text, ToText, minor_text, output};
use crate::inventory::version::Minor;
use crate::render::sentences;
use crate::report::{self, Judgement, PoolRow};

output! {
    /// The verdict in one line, and counts of the nodes and of what was not assessed.
    struct Summary {
        /// The verdict of the report in one line.
        text: Text,
        /// The number of nodes in the report, including virtual and excluded ones.
        nodes: usize,
        /// The number of nodes that are checked against the policy.
        judged: usize,
        /// The number of nodes that are out of policy today.
        out_today: usize,
        /// The number of nodes whose kubelet must be upgraded before the control plane reaches the target.
        move_first: usize,
        /// The number of nodes whose kube-proxy, but not whose kubelet, must be upgraded before the control plane reaches
        /// the target.
        move_first_proxy_only: usize,
        /// The number of entries in the report's `notAssessed`.
        not_assessed: usize,
    }

    /// A node pool, with the counts, versions and skew of its nodes.
    struct Pool {
        /// The name of the pool; null for the nodes without a pool.
        name: Option<Text>,
        /// The number of nodes in the pool.
        nodes: usize,
        /// The number of the pool's nodes that are checked against the policy.
        judged: usize,
        /// The number of the pool's nodes that are Ready.
        ready: usize,
        /// The number of the pool's nodes that are cordoned.
        cordoned: usize,
        /// How many of the pool's checked nodes run each minor version of the kubelet.
        kubelets: Vec<AtMinor>,
        /// How many kube-proxy pods on the pool's checked nodes run each minor version.
        kube_proxies: Vec<AtMinor>,
        /// The worst skew state among the pool's nodes today.
        #[schemars(extend("enum" = ["ok", "atLimit", "behind", "newer", "unknown", "notJudged"]))]
        now: &'static str,
        /// The worst skew state among the pool's nodes with the control plane at each minor version on the way to the
        /// target. Without a target, the next minor versions are previewed.
        hops: Vec<PoolCell>,
        /// The newest minor version of the control plane that supports all nodes of the pool; null if that is unknown.
        good_until: Option<Text>,
        /// The numbers of the plan's steps that upgrade or downgrade the pool's nodes.
        steps: Vec<usize>,
    }

    /// How many kubelets or kube-proxies of a pool run one minor version.
    struct AtMinor {
        /// The minor version that they run; null counts those whose version could not be read.
        minor: Option<Text>,
        /// The number of kubelets or kube-proxy pods that run `minor`.
        nodes: usize,
    }

    /// A pool's version skew if all kube-apiservers ran one given minor version.
    struct PoolCell {
        /// The minor version that all kube-apiservers would run.
        minor: Text,
        /// The worst skew state among the pool's nodes with the control plane at `minor`.
        #[schemars(extend("enum" = ["ok", "atLimit", "behind", "newer", "unknown", "notJudged"]))]
        state: &'static str,
    }
}

impl Summary {
    pub(super) fn of(report: &Judgement) -> Self {
        let report::Summary {
            nodes,
            judged,
            out_today,
            move_first,
            move_first_proxy_only,
            not_assessed,
        } = report.summary();
        Self {
            text: sentences::summary_text_for_json(report).to_text(),
            nodes,
            judged,
            out_today,
            move_first,
            move_first_proxy_only,
            not_assessed,
        }
    }
}

impl Pool {
    pub(super) fn new(pool: &PoolRow, control_plane_minors: &[Minor]) -> Self {
        let PoolRow {
            name,
            nodes,
            judged,
            ready,
            cordoned,
            kubelets,
            kube_proxies,
            now,
            hops,
            good_until,
            is_out_today: _,
            half_unread: _,
            steps,
        } = pool;
        Self {
            name: name.to_text(),
            nodes: *nodes,
            judged: *judged,
            ready: *ready,
            cordoned: *cordoned,
            kubelets: node_counts_by_minor(kubelets),
            kube_proxies: node_counts_by_minor(kube_proxies),
            now: now.name(),
            hops: control_plane_minors
                .iter()
                .zip(hops)
                .map(|(minor, state)| PoolCell {
                    minor: minor_text(*minor),
                    state: state.name(),
                })
                .collect(),
            good_until: good_until.map(minor_text),
            steps: steps.clone(),
        }
    }
}

fn node_counts_by_minor(nodes: &BTreeMap<Option<Minor>, usize>) -> Vec<AtMinor> {
    let nodes = nodes.iter();
    nodes
        .map(|(minor, nodes)| AtMinor {
            minor: minor.map(minor_text),
            nodes: *nodes,
        })
        .collect()
}
