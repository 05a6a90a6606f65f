//! `control-plane/etcd-patch`: a step takes the etcd of RKE2 or k3s to its next minor before it has run the patch that
//! must come first.

use super::risk::{Check, Context, Evidence, Found};
use crate::inventory::version::{Minor, Version};
use crate::platforms::{self, EmbeddedEtcd, EtcdUpgrade};

pub(super) static CHECK: Check = Check {
    key: "control-plane/etcd-patch",
    what: "A step of RKE2 or k3s brings the next minor version of etcd, and a server with the role etcd does not run the \
           release that must come first. etcd 3.6 comes with 1.34 and with late patches of 1.33 (reported from \
           1.33.11), and needs v1.33.7+rke2r3 or v1.33.7+k3s3, or the same builds of v1.32.11. etcd 3.7 comes with 1.37, \
           and needs v1.36.2.",
    why: "Unless every member has run 3.5.26 before 3.6, members that were removed long ago can come back, and etcd \
          loses its quorum. That happens only where members were ever replaced, which a cluster does not show. Members \
          older than 3.6.11 may not be compatible with a rolling upgrade to 3.7.",
    remedy: "Upgrade every server to that release first.",
    sources: || {
        let embedded = platforms::ALL.iter().filter_map(|spec| spec.embedded_etcd);
        let own = embedded.flat_map(|it| it.releases);
        let of_etcd = platforms::ETCD_UPGRADES.iter().map(|it| it.source);
        of_etcd.chain(own).collect()
    },
    find,
};

fn find(context: &Context<'_>, found: &mut Found) {
    let Some(embedded) = context
        .platforms()
        .into_iter()
        .find_map(|spec| spec.embedded_etcd)
    else {
        return;
    };
    let chosen_by = context.upgrader.picks_release.then_some(context.upgrader.title);
    for (etcd, source) in platforms::ETCD_UPGRADES.iter().zip(embedded.releases) {
        let (Some(steps), Some((minor, patch, build))) = (steps(context, etcd), etcd.first.last()) else {
            continue;
        };
        for (node, _) in context.machines().filter(|(node, _)| node.has_etcd_role()) {
            if let Some(version) = node
                .kubelet
                .version
                .as_ref()
                .filter(|it| lacks(embedded, etcd, it))
            {
                let evidence = Evidence::EtcdPatch {
                    etcd,
                    release: version.raw().to_owned(),
                    needed: format!("v1.{minor}.{patch}{}{build}", embedded.build),
                    chosen_by,
                };
                found.add(evidence, source, Some(node), steps.iter().copied());
            }
        }
    }
}

/// The steps that may bring the new etcd, if the upgrade does.
fn steps(context: &Context<'_>, etcd: &EtcdUpgrade) -> Option<Vec<usize>> {
    let certain = context.hop_to(Minor::new(etcd.from));
    let Some((minor, first_patch)) = etcd.backported else {
        return certain;
    };
    // The step to the minor before must already choose the right patch.
    let earlier = context.hop_to(Minor::new(minor));
    let typed = context.patch.filter(|it| it.minor() == Minor::new(minor));
    match (certain, typed) {
        (Some(steps), _) => Some([earlier.unwrap_or_default(), steps].concat()),
        (None, Some(typed)) => (typed.release().patch >= first_patch)
            .then(|| earlier.unwrap_or_else(|| context.hops_up().map(|step| step.number).collect())),
        // Whoever types no patch will take the latest.
        (None, None) => earlier.filter(|_| !context.upgrader.picks_release),
    }
}

/// Whether this is a release of the distribution from before the fix.
fn lacks(embedded: EmbeddedEtcd, etcd: &EtcdUpgrade, version: &Version) -> bool {
    let Some((_, rest)) = version.raw().split_once(embedded.build) else {
        return false;
    };
    let digits = rest.split(|c: char| !c.is_ascii_digit()).next();
    let build: u64 = digits.and_then(|digits| digits.parse().ok()).unwrap_or(0);
    let own = (version.minor().number(), version.release().patch, build);
    // From an older minor, the latest patch of the next one has the fix, unless it has the new etcd already.
    let is_on_the_way = |minor: u16| minor == own.0 || minor > own.0 && etcd.backported.is_some();
    let first = etcd.first.iter().find(|(minor, ..)| is_on_the_way(*minor));
    first.is_some_and(|first| own < *first)
}
