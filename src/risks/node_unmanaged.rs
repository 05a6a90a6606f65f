//! `node/unmanaged`: the platform's command fails with a node that runs another operating system.

use super::risk::{Check, Context, Evidence, Found};
use crate::platforms;

pub(super) static CHECK: Check = Check {
    key: "node/unmanaged",
    what: "A step upgrades kubelets of Talos, and a node of the cluster runs another operating system. If that is a \
           control plane node, the control plane step is concerned too.",
    why: "talosctl upgrade-k8s calls the Talos API of every control plane node, and of every worker unless it has \
          --upgrade-kubelet=false. It stops at a node that does not answer, and cannot leave one out.",
    remedy: "Keep --upgrade-kubelet=false, and upgrade the kubelets node by node.",
    sources: || {
        let own = platforms::ALL.iter().filter_map(|spec| spec.foreign_node_hint);
        own.map(|it| it.source).collect()
    },
    find: find_unmanaged_nodes,
};

fn find_unmanaged_nodes(context: &Context<'_>, found: &mut Found) {
    let platform = context.platform;
    let Some(hint) = platform.foreign_node_hint else {
        return;
    };
    // `--exclude` does not hide a node from the platform.
    let nodes = |is_foreign| {
        context
            .non_virtual_nodes()
            .filter(move |it| platform.is_foreign(it) == is_foreign)
    };
    if nodes(true).next().is_none() {
        return;
    }
    let kubelets = nodes(false).filter_map(|node| {
        context
            .steps_moving_kubelet(node)
            .find(|step| step.to >= step.from)
    });
    let hop = context.control_plane_upgrades().next();
    let hop = hop.filter(|_| nodes(true).any(|node| node.has_apiserver));
    if let Some(step) = kubelets.chain(hop).map(|step| step.number).min() {
        let evidence = Evidence::Unmanaged {
            platform: platform.title,
            instead: hint.text,
        };
        found.add_all(evidence, hint.source, nodes(true), [step]);
    }
}
