//! Why a pool holds up the upgrade, in a word or two for its row.

use foldhash::HashSet;

use crate::inventory::component::Component;
use crate::policy::rules;
use crate::report::{Evidence, Judgement, NodeRow};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent of each other")]
pub(super) struct BlockReasons {
    kubelet: bool,
    kube_proxy: bool,
    /// Whether the versions of a node's kubelet and kube-proxy are too far apart.
    kubelet_proxy_skew: bool,
    risk: bool,
    /// Whether one of the nodes has a kube-proxy that is upgraded with the node, and not by a workload such as a
    /// DaemonSet.
    has_static_proxy: bool,
}

/// The names of the nodes whose kubelet and kube-proxy are too far apart, and of those that a risk names.
pub(super) struct NodesWithPairSkewOrRisk<'a> {
    apart: HashSet<&'a str>,
    at_risk: HashSet<&'a str>,
}

impl<'a> NodesWithPairSkewOrRisk<'a> {
    pub(super) fn from_report(report: &'a Judgement) -> Self {
        let pairs = report
            .findings
            .iter()
            .filter(|it| matches!(it.evidence, Evidence::Pair(_)));
        let risks = report.risks().iter().flat_map(crate::Risk::nodes);
        Self {
            apart: pairs.flat_map(|it| &it.nodes).map(String::as_str).collect(),
            at_risk: risks.map(String::as_str).collect(),
        }
    }
}

impl BlockReasons {
    /// Finds why these nodes hold up the upgrade, today and on the way to the target. Without a target it checks the next
    /// minor, as the verdict line does.
    pub(super) fn of_nodes<'a>(
        report: &Judgement,
        nodes: impl Iterator<Item = &'a NodeRow>,
        nodes_with_skew_or_risk: &NodesWithPairSkewOrRisk<'_>,
    ) -> Self {
        let columns = if report.target.is_some() { usize::MAX } else { 1 };
        let (mut why, mut keys) = (Self::default(), HashSet::default());
        for node in nodes {
            let cells = std::iter::once(&node.now).chain(node.hops.iter().take(columns));
            keys.extend(cells.flat_map(|cell| &cell.reasons));
            why.kubelet_proxy_skew |= nodes_with_skew_or_risk.apart.contains(node.name.as_str());
            why.risk |= nodes_with_skew_or_risk.at_risk.contains(node.name.as_str());
            why.has_static_proxy |= node.kube_proxy.iter().any(|proxy| proxy.workload.is_none());
        }
        for rule in keys.into_iter().filter_map(|key| rules::named(key)) {
            match rule.component {
                Some(Component::KubeProxy) => why.kube_proxy = true,
                _ => why.kubelet = true,
            }
        }
        why
    }

    /// Whether the pool's kubelets are fine, and its kube-proxies are not and belong to a DaemonSet.
    pub(super) fn blocks_only_by_kube_proxy_daemon_set(self) -> bool {
        self.kube_proxy && !self.kubelet && !self.has_static_proxy
    }

    pub(super) fn involves_kube_proxy(self) -> bool {
        self.kube_proxy || self.kubelet_proxy_skew
    }

    /// Whether the pool holds up the upgrade because of a version, and not only because of a risk.
    pub(super) fn involves_version_skew(self) -> bool {
        self.kubelet || self.involves_kube_proxy()
    }

    /// The reasons as text, such as "kubelet, risk"; empty if there is no reason.
    pub(super) fn comma_separated_text(self) -> String {
        let skew = match (self.kubelet, self.kube_proxy) {
            (true, true) => Some("kubelet, proxy"),
            (true, false) => Some("kubelet"),
            (false, true) => Some("kube-proxy"),
            (false, false) => self.kubelet_proxy_skew.then_some("pair"),
        };
        let words: Vec<&str> = skew.into_iter().chain(self.risk.then_some("risk")).collect();
        words.join(", ")
    }
}
