//! The pools and the summary in the JSON report.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Serialize;

use super::text::{Text, ToText, minor_text, output};
use crate::inventory::version::Minor;
use crate::render::sentences;
use crate::report::{self, Judgement, PoolRow};

output! {
    /// The report in numbers.
    struct Summary {
        /// The verdict line.
        text: Text,
        /// All nodes listed.
        nodes: usize,
        /// The number of nodes that are checked against the policy.
        judged: usize,
        /// Nodes out of policy today.
        out_today: usize,
        /// Nodes whose kubelet must be upgraded before the control plane reaches the target.
        move_first: usize,
        /// Nodes on which only kube-proxy must be upgraded first.
        move_first_proxy_only: usize,
        /// How many gaps `notAssessed` has.
        not_assessed: usize,
    }

    /// The nodes of one pool.
    struct Pool {
        /// Its name; null for the nodes without a pool.
        name: Option<Text>,
        /// Its nodes.
        nodes: usize,
        /// The number of nodes that are checked against the policy.
        judged: usize,
        /// The number of nodes that are Ready.
        ready: usize,
        /// The number of nodes that are cordoned.
        cordoned: usize,
        /// Its checked nodes by the minor version of the kubelet.
        kubelets: Vec<AtMinor>,
        /// Its checked nodes by the minor version of kube-proxy.
        kube_proxies: Vec<AtMinor>,
        /// The worst state of its nodes today.
        #[schemars(extend("enum" = ["ok", "atLimit", "behind", "newer", "unknown", "notJudged"]))]
        now: &'static str,
        /// The worst state of its nodes at each minor of the path, or of the preview without a target.
        hops: Vec<PoolCell>,
        /// The newest minor version of the control plane that supports all of its nodes; null if that is unknown.
        good_until: Option<Text>,
        /// The numbers of the plan's steps that move its nodes.
        steps: Vec<usize>,
    }

    /// How many nodes run one minor.
    struct AtMinor {
        /// The minor; null where it was not read.
        minor: Option<Text>,
        /// The number of nodes.
        nodes: usize,
    }

    /// A pool with all apiservers at one minor.
    struct PoolCell {
        /// The minor.
        minor: Text,
        /// The worst state of its nodes.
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
            text: sentences::json_summary(report).to_text(),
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
    pub(super) fn new(pool: &PoolRow, columns: &[Minor]) -> Self {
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
            hops: columns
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
