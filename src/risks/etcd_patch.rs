//! `control-plane/etcd-patch`: a step takes the etcd of RKE2, k3s, k0s or kubeadm to its next minor before it has run the
//! patch that must come first.

use std::collections::BTreeSet;

use super::risk::{
    Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, WaiverCase,
};
use crate::inventory::release::Release;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{InstanceSource, Node};
use crate::platforms::{self, EmbeddedEtcd, k0s};
use crate::policy::goal::RunningVersion;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "control-plane/etcd-patch",
    what: "A step of RKE2 or k3s brings the next minor version of etcd, and a server with the role etcd does not run the \
           release that must come first. etcd 3.6 comes with 1.34 and with late patches of 1.33 (reported from \
           1.33.11), and needs v1.33.7+rke2r3 or v1.33.7+k3s3, or the same builds of v1.32.11. etcd 3.7 comes with 1.37, \
           and needs v1.36.2. On k0s with several controllers, 1.34 needs v1.33.8+k0s.1 or v1.32.12+k0s.1. That \
           k0s uses etcd is a guess, and the controllers of k0smotron (kmc-CLUSTER-N) have none of their own. On kubeadm \
           with several members that show their version, a step runs kubeadm upgrade with 1.34 or newer while one runs a 3.5 \
           below 3.5.26, or with 1.37 or newer while one runs a 3.6 below 3.6.11. Kubespray brings etcd 3.6 with 1.35.",
    why: "Unless every member has run 3.5.26 before 3.6, members that were removed long ago can come back, and etcd \
          loses its quorum. That happens only where members were ever replaced, which a cluster does not show. Members \
          older than 3.6.11 may not be compatible with a rolling upgrade to 3.7.",
    remedy: "First upgrade the older servers to that release. If any server is already newer, leave it as it is, and \
             upgrade the older ones manually, one at a time. On kubeadm, first give every member that patch of etcd; \
             the report with --details says how.",
    preflight: PreflightRule::ByEvidence {
        condition: "only before etcd 3.6, whose failure has been seen, and not while the upgrade is under way",
        stop: |evidence| match evidence {
            Evidence::EtcdPatch { etcd, is_guess, .. } if etcd.upgrade.has_failed => {
                PreflightStop::OwnUpgrade(is_guess.then_some(WaiverCase::OtherDatastore))
            }
            Evidence::KubeadmEtcd { upgrade, patch, .. } if upgrade.has_failed => {
                PreflightStop::OwnUpgrade(patch.sets_tag().then_some(WaiverCase::UnseenFixInCommands))
            }
            _ => PreflightStop::Never,
        },
    },
    sources: || {
        let embedded = platforms::ALL.iter().flat_map(|spec| spec.embedded_etcd);
        let sources: BTreeSet<_> = embedded.flat_map(|it| [it.upgrade.source, it.source]).collect();
        sources.into_iter().collect()
    },
    find: |context, found| {
        find_missing_etcd_patch_on_kubeadm(context, found);
        find_missing_patch_of_embedded_etcd(context, found);
    },
};

fn find_missing_etcd_patch_on_kubeadm(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let members = context.inventory.details.static_pods.etcd.iter();
    let members: Vec<_> = members
        .filter_map(|it| Some((&it.node, it.version.as_ref()?)))
        .collect();
    if members.len() < 2 {
        return;
    }
    let steps = context.steps.iter().zip(context.advice.all_steps());
    let needed = steps.flat_map(|(step, advice)| advice.etcd_patches.iter().map(move |it| (step, *it)));
    for (step, (upgrade, patch)) in needed {
        let lacking: Vec<_> = members
            .iter()
            .filter(|(_, own)| upgrade.needs_newer_patch_than(own))
            .collect();
        for &&(host, version) in &lacking {
            let evidence = Evidence::KubeadmEtcd {
                upgrade,
                version: version.clone(),
                patch,
            };
            let node = host.as_deref().and_then(|name| context.inventory.node(name));
            found.add_risk(evidence, upgrade.source, node, [step.number]);
        }
        // The tag for a later minor of etcd would make these members skip their patch.
        if !lacking.is_empty() {
            return;
        }
    }
}

fn find_missing_patch_of_embedded_etcd(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let Some(distribution) = context
        .hosting_and_upgrading_platforms()
        .into_iter()
        .find(|it| !it.embedded_etcd.is_empty())
    else {
        return;
    };
    let chosen_by = context.platform.picks_release.then_some(context.platform.title);
    for etcd in distribution.embedded_etcd {
        let (Some(steps), Some(&needed)) = (steps_upgrading_etcd_minor(context, etcd), etcd.first.last())
        else {
            continue;
        };
        let has_newer_server =
            releases_of_control_plane_and_etcd_hosts(context).any(|it| it.is_above(parse_release(needed)));
        let evidence = |version: &Version| Evidence::EtcdPatch {
            etcd,
            release: version.to_string(),
            needed,
            chosen_by,
            has_newer_server,
            is_guess: distribution.has_control_nodes,
        };
        if distribution.has_control_nodes {
            for (host, version) in hosts_and_versions_of_k0s_controllers(context) {
                if lacks_prerequisite_etcd_patch(etcd, Release::of(version)) {
                    found.add_risk_for_host(evidence(version), etcd.source, host, steps.iter().copied());
                }
            }
        }
        for node in nodes_with_etcd_role(context) {
            let is_such = |own: Release| own.has_vendor_build() && lacks_prerequisite_etcd_patch(etcd, own);
            if let Some(version) = node
                .kubelet
                .version
                .as_ref()
                .filter(|it| is_such(Release::of(it)))
            {
                found.add_risk(evidence(version), etcd.source, Some(node), steps.iter().copied());
            }
        }
    }
}

/// The Kubernetes releases of all control plane and etcd hosts, including those that are stopped or run only etcd.
fn releases_of_control_plane_and_etcd_hosts(context: &RiskContext<'_>) -> impl Iterator<Item = Release> {
    let nodes = context.inventory.nodes.iter();
    let hosts = nodes.filter(|node| node.is_control_plane_or_etcd_host());
    let running = RunningVersion::of_each_apiserver(context.inventory)
        .chain(hosts.filter_map(RunningVersion::of_kubelet));
    let controllers = context.inventory.extras.controllers.iter();
    let controllers = controllers.filter_map(|it| Some(Release::of(&it.parsed_version()?)));
    running.map(|it| it.release).chain(controllers)
}

/// The host and the version of each running k0s controller. Empty unless there are several, because a single one often
/// has no etcd. Those of k0smotron never have one.
fn hosts_and_versions_of_k0s_controllers<'a>(context: &RiskContext<'a>) -> Vec<(&'a str, &'a Version)> {
    let instances = context
        .inventory
        .instances
        .iter()
        .filter(|it| it.from == InstanceSource::ServerNode);
    let hosts: Vec<_> = instances
        .filter_map(|it| it.node.as_deref().zip(it.version.as_ref()))
        .filter(|(host, _)| !k0s::is_k0smotron_controller(host))
        .collect();
    if hosts.len().max(context.inventory.extras.controllers.len()) > 1 {
        hosts
    } else {
        Vec::new()
    }
}

fn parse_release(name: &str) -> Release {
    Release::of(&name.parse().expect("the file of a platform names a release"))
}

/// The numbers of the steps that may upgrade the embedded etcd to its next minor; `None` if the upgrade does not change
/// that minor.
fn steps_upgrading_etcd_minor(context: &RiskContext<'_>, etcd: &EmbeddedEtcd) -> Option<Vec<usize>> {
    let joined = |one: Option<Vec<usize>>, other: Option<Vec<usize>>| {
        one.into_iter()
            .chain(other)
            .reduce(|one, other| [one, other].concat())
    };
    let next = Minor::new(etcd.upgrade.from);
    let certain = joined(
        context.steps_taking_control_plane_to(next),
        steps_upgrading_etcd_only_hosts_to(context, next),
    );
    let Some(backported) = etcd.backported.map(parse_release) else {
        return certain;
    };
    // The step to the preceding minor must already choose the right patch. An etcd host that is upgraded later gets the
    // patch of the servers.
    let is_installed =
        RunningVersion::of_each_apiserver(context.inventory).any(|it| !it.release.is_below(backported));
    let following = steps_upgrading_etcd_only_hosts_to(context, backported.minor).filter(|_| is_installed);
    let earlier = joined(context.steps_taking_control_plane_to(backported.minor), following);
    let typed = context.patch.filter(|it| it.minor == backported.minor);
    match (certain, typed) {
        (certain @ Some(_), _) => joined(earlier, certain),
        (None, Some(typed)) => (!typed.is_below(backported)).then(|| {
            let moves =
                nodes_with_etcd_role(context).flat_map(|node| context.steps_changing_kubelet_version(node));
            earlier.unwrap_or_else(|| {
                context
                    .control_plane_upgrades()
                    .chain(moves)
                    .map(|step| step.number)
                    .collect()
            })
        }),
        // If the target has no patch, the user will install the latest one.
        (None, None) => earlier.filter(|_| !context.platform.picks_release),
    }
}

fn nodes_with_etcd_role<'a>(context: &RiskContext<'a>) -> impl Iterator<Item = &'a Node> {
    context.non_virtual_nodes().filter(|node| node.has_etcd_role())
}

/// The numbers of the steps that upgrade a host with etcd and no kube-apiserver to this minor or beyond. They come after
/// the steps of the kube-apiservers.
fn steps_upgrading_etcd_only_hosts_to(context: &RiskContext<'_>, minor: Minor) -> Option<Vec<usize>> {
    let apart = nodes_with_etcd_role(context).filter(|node| !node.has_apiserver);
    let steps = apart.filter_map(|node| context.steps_taking_kubelet_above(node, minor.older_by(1)));
    steps.reduce(|one, other| [one, other].concat())
}

/// Whether the Kubernetes release `running` is older than the first one with the etcd patch that must run before etcd's
/// next minor.
fn lacks_prerequisite_etcd_patch(etcd: &EmbeddedEtcd, running: Release) -> bool {
    // From an older minor, the latest patch of the next one has the fix, unless it has the new etcd already.
    let is_on_the_way =
        |it: &Release| it.minor == running.minor || it.minor > running.minor && etcd.backported.is_some();
    let first = etcd.first.iter().copied().map(parse_release).find(is_on_the_way);
    first.is_some_and(|first| running.is_below(first))
}
