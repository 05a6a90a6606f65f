//! `node-runtime/cri-o-minor`: CRI-O runs another minor than the kubelet of its node.

use super::risk::{Check, Context, Evidence, Found, Source};
use crate::inventory::version::Version;

pub(super) static CHECK: Check = Check {
    key: "node-runtime/cri-o-minor",
    what: "CRI-O runs another minor version than the kubelet of its node. Not reported where the platform chooses the \
           node's image, as OpenShift and OKD do: CRI-O is then a part of that image.",
    why: "CRI-O 1.N is made for Kubernetes 1.N. Nothing enforces that, and upgrading a kubelet does not upgrade CRI-O, \
          so the difference grows with each node upgrade.",
    remedy: "Install the CRI-O of the kubelet's minor version, and upgrade both together.",
    sources: || vec![SOURCE],
    find,
};

const SOURCE: Source = Source {
    url: "https://github.com/cri-o/cri-o#compatibility-matrix-cri-o--kubernetes",
    date: "2026-12-26",
};

fn find(context: &Context<'_>, found: &mut Found) {
    if context.platforms().iter().any(|platform| platform.picks_image) {
        return;
    }
    for (node, machine) in context.machines().filter(|(node, _)| node.is_judged()) {
        let version = node.runtime.as_deref().and_then(|it| it.strip_prefix("cri-o://"));
        // The runtime beside an assumed kubelet is unknown.
        if let Some(runtime) = version
            .and_then(|it| it.parse().ok())
            .as_ref()
            .map(Version::minor)
            && let Some(kubelet) = node
                .kubelet_minor()
                .filter(|minor| Some(*minor) == machine.kubelet)
            && runtime != kubelet
        {
            let first = context.moves(node).next().map(|step| step.number);
            found.add(Evidence::CriO { runtime, kubelet }, SOURCE, Some(node), first);
        }
    }
}
