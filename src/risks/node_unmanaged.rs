//! `node/unmanaged`: the platform's command fails with a node that runs another operating system.

use super::risk::{Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext};
use crate::platforms;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "node/unmanaged",
    what: "A step upgrades kubelets of Talos, and a node of the cluster runs another operating system. If that is a \
           control plane node, the control plane step is concerned too.",
    why: "talosctl upgrade-k8s calls the Talos API of every control plane node, and of every worker unless it has \
          --upgrade-kubelet=false. It stops at a node that does not answer, and cannot leave one out.",
    remedy: "Keep --upgrade-kubelet=false, and upgrade the kubelets node by node.",
    preflight: PreflightRule::ByEvidence {
        condition: "only for a control plane node, unless the upgrade is under way",
        // Only with such a node does the risk concern the control plane's step.
        stop: |_| PreflightStop::OwnUpgrade(None),
    },
    sources: || {
        let own = platforms::ALL.iter().filter_map(|spec| spec.foreign_node_hint);
        own.map(|it| it.source).collect()
    },
    find: find_unmanaged_nodes,
};

fn find_unmanaged_nodes(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let platform = context.platform;
    let Some(hint) = platform.foreign_node_hint else {
        return;
    };
    // `--exclude` does not hide a node from the platform.
    let nodes = |is_foreign| {
        context
            .non_virtual_nodes()
            .filter(move |it| platform.cannot_upgrade_os_of(it) == is_foreign)
    };
    if nodes(true).next().is_none() {
        return;
    }
    let kubelets = nodes(false).filter_map(|node| {
        context
            .steps_changing_kubelet_version(node)
            .find(|step| step.to >= step.from)
    });
    let hop = context.control_plane_upgrades().next();
    let hop = hop.filter(|_| nodes(true).any(|node| node.has_apiserver));
    if let Some(step) = kubelets.chain(hop).map(|step| step.number).min() {
        let evidence = Evidence::Unmanaged {
            platform: platform.title,
            instead: hint.text,
        };
        found.add_risk_for_nodes(evidence, hint.source, nodes(true), [step]);
    }
}
