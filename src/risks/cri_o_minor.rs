//! `node-runtime/cri-o-minor`: CRI-O runs another minor than the kubelet of its node.

use super::risk::{Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source};
use crate::platforms;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "node-runtime/cri-o-minor",
    what: "CRI-O runs another minor version than the kubelet of its node. Not reported where the platform chooses the \
           node's image, as OpenShift and OKD do, or in a node pool of OKE: CRI-O is then a part of that image.",
    why: "CRI-O 1.N is made for Kubernetes 1.N. Nothing enforces that, and upgrading a kubelet does not upgrade CRI-O, \
          so the difference grows with each node upgrade.",
    remedy: REMEDY,
    preflight: PreflightRule::ForAll(PreflightStop::Never),
    sources: || vec![SOURCE],
    find: find_cri_o_minor_mismatches,
};

/// The remedy for a CRI-O whose minor differs from the kubelet's. It allows for a node upgrade that stopped after CRI-O
/// and before the kubelet, because CRI-O must not be downgraded then.
pub(crate) const REMEDY: &str = "A node needs the CRI-O of its kubelet's minor version, or of the one that its next step \
    installs. If it already has the CRI-O for its next step, go on with that step. Otherwise change CRI-O on one drained \
    node at a time, because that restarts all pods of the node, also those of a control plane.";

const SOURCE: Source = Source {
    url: "https://github.com/cri-o/cri-o#compatibility-matrix-cri-o--kubernetes",
    date: "2026-12-26",
};

fn find_cri_o_minor_mismatches(context: &RiskContext<'_>, found: &mut RiskCollector) {
    if platforms::platform_chooses_node_image(context.inventory) {
        return;
    }
    for node in context
        .non_virtual_nodes()
        .filter(|node| node.is_judged() && !platforms::oke::is_in_node_pool(node))
    {
        // If `--assume` has changed a kubelet, the runtime that the node would have is unknown.
        if let Some(runtime) = node.cri_o_minor()
            && let Some(kubelet) = node
                .kubelet_minor()
                .filter(|minor| Some(*minor) == node.machine.kubelet)
            && runtime != kubelet
        {
            let first = context
                .steps_changing_kubelet_version(node)
                .next()
                .map(|step| step.number);
            found.add_risk(Evidence::CriO { runtime, kubelet }, SOURCE, Some(node), first);
        }
    }
}
