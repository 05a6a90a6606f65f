//! `node/old-iptables-chains`: a kube-proxy is so old that its update would skip the versions that remove its chains.

use super::risk::{Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{KubeProxy, Node, ProxyUpgradeUnit};

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "node/old-iptables-chains",
    what: "A kube-proxy runs 1.23 or older under a kube-apiserver of 1.28 or newer. An excluded node counts too, except \
           with --verify. Not reported on Windows, or for a static pod on a node that is upgraded by replacement.",
    why: "kube-proxy 1.23 and older write the iptables chains KUBE-XLB-*, which 1.28 and newer do not remove. When the \
          pods of a Service change, kube-proxy can then no longer write its rules, although it stays ready. That needs \
          the iptables mode and a Service with externalTrafficPolicy: Local; neither is checked.",
    remedy: REMEDY,
    preflight: PreflightRule::ForAll(PreflightStop::Never),
    sources: || vec![SOURCE],
    find: find_skipped_iptables_cleanups,
};

/// The remedy for old iptables chains. A reboot is only the second choice: its drain moves pods while other nodes still
/// have the chains.
pub(crate) const REMEDY: &str = "First run kube-proxy 1.25 on these nodes, until 'iptables-save -t nat' shows no \
    KUBE-XLB chain on any of them. Where the platform owns the image, as with an add-on, replace or reboot each node right \
    after the update of kube-proxy instead; Services can fail until then.";

/// The last minor of kube-proxy that writes the chains `KUBE-XLB-*`.
const LAST_WRITING_CHAINS: Minor = Minor::new(23);
/// The first minor of kube-proxy that does not remove the chains `KUBE-XLB-*`.
const FIRST_LEAVING_CHAINS: Minor = Minor::new(28);

const SOURCE: Source = Source {
    url: "https://github.com/kubernetes/kubernetes/issues/132516",
    date: "2027-01-02",
};

fn find_skipped_iptables_cleanups(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let inventory = context.inventory;
    if Apiservers::of(inventory).is_none_or(|it| it.hi < FIRST_LEAVING_CHAINS) {
        return;
    }
    // Excluded nodes count too, because neither the platform nor a DaemonSet skips them. After `--verify` no update
    // follows, so there they do not count.
    let counts = |node: &&Node| has_iptables(node) && !(context.verifies && node.excluded);
    let listed = inventory.nodes.iter().filter(counts);
    let listed = listed.flat_map(|node| node.proxies.iter().map(move |proxy| (proxy, Some(node))));
    let strays = inventory.stray_proxies.iter().map(|proxy| (proxy, None));
    for (proxy, node) in listed.chain(strays) {
        let is_replaced =
            |node: &Node| proxy.unit == ProxyUpgradeUnit::Static && node.upgraders.own.replaces_nodes();
        if let Some(minor) = proxy.version.as_ref().map(Version::minor)
            && minor <= LAST_WRITING_CHAINS
            && !node.is_some_and(is_replaced)
        {
            let evidence = Evidence::OldChains(minor);
            let steps = context
                .steps_needing_healthy_control_plane()
                .take(1)
                .chain(step_skipping_iptables_chain_cleanup(context, proxy));
            match (node, &proxy.node) {
                (None, Some(host)) => found.add_risk_for_host(evidence, SOURCE, host, steps),
                _ => found.add_risk(evidence, SOURCE, node, steps),
            }
        }
    }
}

/// The number of the step that updates this kube-proxy past all minors that clean up the old `KUBE-XLB-*` iptables
/// chains.
fn step_skipping_iptables_chain_cleanup(context: &RiskContext<'_>, proxy: &KubeProxy) -> Option<usize> {
    let workload = proxy.workload();
    let mut steps = context.steps.iter().filter(|step| step.to > LAST_WRITING_CHAINS);
    let update = steps.find(|step| match (&workload, &proxy.node) {
        (Some(workload), _) => step.workloads.contains(workload),
        (None, Some(node)) => step.kube_proxy_of.binary_search(node).is_ok(),
        (None, None) => false,
    })?;
    (update.to >= FIRST_LEAVING_CHAINS).then_some(update.number)
}

fn has_iptables(node: &Node) -> bool {
    node.virtual_node.is_none() && !node.is_windows()
}
