//! `node/kube-proxy`: a kube-proxy on a Ready node does not run.

use std::collections::BTreeSet;

use super::risk::{Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source};
use crate::inventory::Node;
use crate::inventory::runs::DownReason;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "node/kube-proxy",
    what: "A kube-proxy on a Ready node is in a crash loop, or cannot pull its image. With --verify also one that \
           is starting, is not ready, or has ended without a replacement, and a Ready node that version-skew/kube-proxy-missing \
           names, unless it has the label of a migration to Cilium. One on a leaving worker is not reported. \
           An init container that fails in these ways counts too.",
    why: "Its node stays Ready, but no longer follows the changes of Services. A DaemonSet counts the pod as \
          unavailable, and a wait for it does not end.",
    remedy: "Find the cause in its log or its events. Repair it first, unless the first step of the plan is the repair. \
             Do not wait for a later step: new nodes can get the same pod.",
    preflight: PreflightRule::ForAll(PreflightStop::Never),
    sources: || vec![SOURCE],
    find: find_kube_proxy_problems,
};

const SOURCE: Source = Source {
    url: "https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#is-the-kube-proxy-working",
    date: "2026-12-27",
};

fn find_kube_proxy_problems(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let runs = &context.runs;
    for node in context
        .without_kube_proxy
        .iter()
        .filter_map(|name| context.inventory.node(name))
    {
        if node.should_run_kube_proxy_pod() {
            found.add_risk(Evidence::NoKubeProxy, SOURCE, Some(node), None);
        }
    }
    let has_one = |node: &Node| !node.proxies.is_empty() || runs.why_down_if_only_proxy_ended(node).is_some();
    let nodes = context
        .inventory
        .nodes
        .iter()
        .filter(|node| node.is_judged() && has_one(node));
    let unwell = |node: &Node| {
        let down = node.proxies.iter().filter_map(|it| runs.why_proxy_is_down(it));
        down.chain(runs.why_down_if_only_proxy_ended(node))
            .find_map(|down| match down {
                DownReason::Container(it)
                    if context.verifies
                        || it.is_crash_looping_or_cannot_start()
                            && !context.inventory.details.is_pod_terminating(&it.pod) =>
                {
                    Some(it)
                }
                _ => None,
            })
    };
    let down: Vec<_> = nodes
        .clone()
        .filter_map(|node| Some((node, unwell(node)?)))
        .collect();
    let Some((_, first)) = down
        .iter()
        .min_by_key(|(_, it)| !it.is_crash_looping_or_cannot_start())
    else {
        return;
    };
    let reasons: BTreeSet<&str> = down
        .iter()
        .map(|(_, it)| it.reason.as_deref().unwrap_or("not ready"))
        .collect();
    let evidence = Evidence::KubeProxy {
        first: first.clone(),
        reasons: reasons.into_iter().map(str::to_owned).collect(),
        of: nodes.count(),
    };
    let nodes = down.iter().map(|(node, _)| *node);
    found.add_risk_for_nodes(
        evidence,
        SOURCE,
        nodes,
        context.steps_needing_healthy_control_plane().take(1),
    );
}
