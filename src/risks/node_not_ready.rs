//! `node/not-ready`: a worker is NotReady, and a step needs it or waits for it, or the upgrade has ended with it.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use super::risk::{
    Evidence, NotReady, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source, WayPast,
};
use crate::inventory::component::Component;
use crate::inventory::version::Version;
use crate::inventory::{KubeProxy, Node, ProxyUpgradeUnit, Workload};
use crate::plan::steps::Step;
use crate::platforms;
use crate::platforms::kubeadm;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "node/not-ready",
    what: "A node is NotReady, and a step upgrades it in place, updates a kube-proxy DaemonSet with a pod on it, or waits \
           for its pool without replacing it. Also reported if such an update is under way, if an upgrade that included \
           the node is done, with --verify, if no node is Ready, and before a control plane step of OKE, which refuses it. \
           A worker that is being removed, or that AKS has deallocated, is reported only where it stops a step. \
           A deallocated node has the taint node.cloudprovider.kubernetes.io/shutdown and Ready=Unknown. One with \
           Ready=False still runs, and must recover.",
    why: "The pods of such a node cannot end, so its drain does not finish. A DaemonSet counts its pod there as \
          unavailable, and by default updates no other pod while one is unavailable. A wait for a pool needs its nodes \
          to be Ready.",
    remedy: "Repair or replace the node first, or remove its Node if it is permanently lost. But a kube-proxy that is out of \
             policy today can itself keep new nodes NotReady; in that case, try its update first. On kubeadm, --exclude lets the \
             runbook pass up to three workers that stay down.",
    preflight: PreflightRule::ByEvidence {
        condition: "only if no node is Ready, or the platform refuses the upgrade, unless that is under way",
        stop: |evidence| match evidence {
            Evidence::NotReady(NotReady::All) => PreflightStop::AnyUpgrade,
            Evidence::NotReady(NotReady::RefusedBy(_)) => PreflightStop::OwnUpgrade(None),
            _ => PreflightStop::Never,
        },
    },
    sources: || {
        let refusing = platforms::ALL.iter().filter_map(|spec| spec.needs_ready_nodes);
        [NODES, DAEMON_SETS].into_iter().chain(refusing).collect()
    },
    find: find_not_ready_nodes,
};

const NODES: Source = Source {
    url: "https://kubernetes.io/docs/reference/node/node-status/#condition",
    date: "2026-12-26",
};
const DAEMON_SETS: Source = Source {
    url: "https://kubernetes.io/docs/tasks/manage-daemon/update-daemon-set/",
    date: "2026-12-26",
};

fn find_not_ready_nodes(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let mixed = LazyCell::new(|| daemon_sets_with_mixed_versions(context));
    let left = LazyCell::new(|| kube_proxy_daemon_sets_not_at_target(context));
    let is_due = |node: &Node| {
        context.verifies
            || context.is_done
                && context
                    .rest
                    .is_some_and(|it| it.must_node_reach_target(&node.name))
    };
    let passed = kubeadm::workers_that_stay_down(context.inventory);
    let passable = kubeadm::workers_that_can_be_passed(context.inventory, |_| true);
    let way_past = |node: &Node, daemon_set: &str| {
        let is_among =
            |all: &[&Node]| daemon_set == "kube-proxy" && all.iter().any(|it| it.name == node.name);
        match (is_among(&passed), is_among(&passable)) {
            (true, _) => WayPast::InRunbook,
            (false, true) => WayPast::IfExcluded,
            (false, false) => WayPast::None,
        }
    };
    let is_all = context.non_virtual_nodes().all(Node::is_not_ready);
    for node in context
        .non_virtual_nodes()
        .filter(|node| node.is_not_ready() && !node.is_control_plane_or_etcd_host())
    {
        let mut reasons = Vec::new();
        // After its own step the node is Ready or replaced, or the runbook has stopped.
        let first = context.kubelet_steps_and_whether_they_drain(node).next();
        let upgrade = first.map(|(step, _)| step.number);
        let before = |step: &&Step| upgrade.is_none_or(|upgrade| step.number < upgrade);
        let earlier = || context.steps.iter().take_while(before);
        if !node.upgraders.own.replaces_nodes() {
            reasons.extend(
                first.map(|(step, is_drained)| (NotReady::Upgraded { is_drained }, Some(step.number))),
            );
        } else if node.is_expected_to_run() {
            // The wait leaves out a host by its name. A provider's node may have another name on the day of the change.
            let wait = earlier().find(|step| step_changes_kubelets_in_pool_of(step, node));
            reasons.extend(wait.map(|step| (NotReady::HoldsWait, Some(step.number))));
        }
        // Excluded nodes count too, because neither the platform nor a DaemonSet skips them.
        if context.platform.needs_ready_nodes.is_some() {
            let hop = context
                .control_plane_upgrades()
                .next()
                .filter(before)
                .map(|step| step.number);
            if hop.is_some() || context.unplanned.is_some() && context.target.is_some() {
                reasons.push((NotReady::RefusedBy(context.platform.title), hop));
            }
        }
        for (proxy, name) in node
            .proxies
            .iter()
            .filter_map(|it| Some((it, daemon_set_name(it)?)))
        {
            let is_own = |workload: &Workload| workload.is_daemon_set_named_in(&[name]);
            let update = earlier().find(|step| step.workloads.iter().any(is_own));
            let is_under_way = || match context.rest {
                _ if node.is_expected_to_run() => {
                    context.inventory.details.is_pod_terminating(&proxy.pod) || mixed.contains(name)
                }
                Some(rest) if rest.has_arrived => left.contains(name),
                _ => mixed.contains(name),
            };
            if update.is_some() || upgrade.is_none() && is_under_way() {
                reasons.push((
                    NotReady::StallsDaemonSet(name.to_owned(), way_past(node, name)),
                    update.map(|it| it.number),
                ));
            }
        }
        if is_all {
            reasons = vec![(
                NotReady::All,
                context.steps_needing_healthy_control_plane().next(),
            )];
        } else if reasons.is_empty() && node.is_expected_to_run() && is_due(node) {
            reasons.push((NotReady::AfterUpgrade, None));
        }
        for (reason, step) in reasons {
            let source = match reason {
                NotReady::StallsDaemonSet(..) => DAEMON_SETS,
                NotReady::RefusedBy(_) => context.platform.needs_ready_nodes.unwrap_or(NODES),
                _ => NODES,
            };
            found.add_risk(Evidence::NotReady(reason), source, Some(node), step);
        }
    }
}

fn step_changes_kubelets_in_pool_of(step: &Step, node: &Node) -> bool {
    step.moves_kubelets() && step.pools.iter().any(|it| it.name == node.pool)
}

fn daemon_set_name(proxy: &KubeProxy) -> Option<&str> {
    match &proxy.unit {
        ProxyUpgradeUnit::Workload(owner) if owner.kind == "DaemonSet" => Some(&owner.name),
        ProxyUpgradeUnit::Outside(own) => Some(&own.name),
        ProxyUpgradeUnit::Workload(_) | ProxyUpgradeUnit::Static | ProxyUpgradeUnit::Lone => None,
    }
}

/// The kube-proxy DaemonSets with a pod on a node whose kube-proxy has not reached the target. Only nodes that are
/// expected to run count.
fn kube_proxy_daemon_sets_not_at_target<'a>(context: &RiskContext<'a>) -> BTreeSet<&'a str> {
    let left = context.rest.iter().flat_map(|rest| &rest.left);
    let names = left
        .filter(|(lag, _)| lag.component == Component::KubeProxy)
        .flat_map(|(_, nodes)| nodes);
    let nodes = names
        .filter_map(|name| context.inventory.node(name))
        .filter(|node| node.is_expected_to_run());
    nodes
        .flat_map(|node| &node.proxies)
        .filter_map(daemon_set_name)
        .collect()
}

/// The kube-proxy DaemonSets whose pods run more than one version. Only nodes that are expected to run count.
fn daemon_sets_with_mixed_versions<'a>(context: &RiskContext<'a>) -> BTreeSet<&'a str> {
    let nodes = context
        .inventory
        .nodes
        .iter()
        .filter(|node| node.is_expected_to_run());
    let mut versions: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for proxy in nodes.flat_map(|node| &node.proxies) {
        if let Some(name) = daemon_set_name(proxy) {
            versions
                .entry(name)
                .or_default()
                .extend(proxy.version.as_ref().map(Version::raw));
        }
    }
    versions.retain(|_, versions| versions.len() > 1);
    versions.into_keys().collect()
}
