//! `node/cordoned`: cordons leave no worker for the pods, today or during a drain.

use super::risk::{
    Evidence, NoRoom, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source,
};
use crate::inventory::Node;
use crate::inventory::apiservers::Apiservers;
use crate::plan::steps::StepKind;
use crate::platforms::DrainDestinations;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "node/cordoned",
    what: "Cordons leave pods nowhere to run, in one of three ways. Every worker is cordoned. Or you drain a node yourself, and \
           its pods fit only on cordoned workers. Or a Linux worker without a taint is cordoned, and no other node can run its \
           pods; this leaves out workers that are excluded, leaving or, without --verify, upgraded by a step. A node cannot run \
           another's pods if it is cordoned, NotReady, leaving, virtual or on Fargate, if only one of the two runs Windows, or \
           if it has a NoSchedule or NoExecute taint that the other lacks, apart from node.kubernetes.io/*. A server of k3s, \
           RKE2 or MicroK8s counts as a worker, unless it has the taint of its role or CriticalAddonsOnly. Any other control \
           plane node can run pods if it has neither that taint nor a cordon. A PreferNoSchedule taint does not count. A dump \
           may have been trimmed, so such a node counts only if the input is known to include taints. That is so if its Node \
           has both metadata.uid and spec. It is also so if any node has a NoSchedule or NoExecute taint, and no node was read \
           from a table.",
    why: "A cordoned node takes no new pods. Evicted pods then stay pending, and a drain that a PodDisruptionBudget blocks \
          does not finish. An interrupted drain leaves such a cordon behind.",
    remedy: "Uncordon these nodes, unless they were cordoned for another reason; in that case add a worker.",
    preflight: PreflightRule::ForAll(PreflightStop::Never),
    sources: || vec![SOURCE],
    find: find_cordoned_nodes,
};

const SOURCE: Source = Source {
    url: "https://kubernetes.io/docs/concepts/architecture/nodes/#manual-node-administration",
    date: "2026-12-27",
};

fn find_cordoned_nodes(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let (inventory, pod_hosts) = (context.inventory, context.pod_hosts);
    let cordoned = || {
        context
            .cordoned_workers()
            .filter(|node| !node.is_being_removed_or_stopped())
    };
    if cordoned().next().is_none() {
        return;
    }
    let newest = Apiservers::newest_binary_minor(inventory);
    let first_drain = |node: &Node| {
        let upgrader = node.upgraders.own;
        let by_hand = |to| upgrader.is_drained_by_hand() || upgrader.stranded.is_some() && Some(to) < newest;
        let mut drains = context.steps_draining(node);
        let drain = drains.find(|step| by_hand(step.to) && step.kind == StepKind::Kubelets);
        drain.map(|step| step.number)
    };
    let oldest = Apiservers::of(inventory).map(|it| it.lo);
    let mut add = |lack, nodes: Vec<&Node>, step: Option<usize>| {
        let is_too_new = |node: &&Node| oldest.is_some_and(|it| node.is_worker_newer_than(it));
        let has_too_new = nodes.iter().any(is_too_new);
        if !nodes.is_empty() {
            found.add_risk_for_nodes(
                Evidence::Cordoned { lack, has_too_new },
                SOURCE,
                nodes.into_iter(),
                step,
            );
        }
    };
    let workers = || {
        context
            .non_virtual_nodes()
            .filter(|node| pod_hosts.is_worker(node))
    };
    if workers().all(|node| node.cordoned) {
        return add(
            NoRoom::AtAll,
            cordoned().collect(),
            workers().filter_map(first_drain).min(),
        );
    }
    let open = DrainDestinations::among_nodes(inventory, |it| {
        pod_hosts.takes_pods(it) && !it.cordoned && !it.is_not_ready()
    });
    let is_ordinary = |node: &Node| !node.is_windows() && node.machine.repelling.is_empty();
    // The step that moves a worker ends its cordon, or replaces it.
    let stays =
        |node: &Node| context.verifies || context.steps_changing_kubelet_version(node).next().is_none();
    let unserved = cordoned()
        .filter(|it| is_ordinary(it) && !it.excluded && !open.any_node_admits_pods_of(it) && stays(it));
    add(NoRoom::Ordinary, unserved.collect(), None);

    let closed = DrainDestinations::among_nodes(inventory, |it| pod_hosts.is_worker(it) && it.cordoned);
    let stranded = context.non_virtual_nodes().filter(|it| {
        pod_hosts.takes_pods(it) && !open.any_node_admits_pods_of(it) && closed.any_node_admits_pods_of(it)
    });
    let (stranded, steps): (Vec<_>, Vec<_>) = stranded.filter_map(|it| Some((it, first_drain(it)?))).unzip();
    add(
        NoRoom::Drained,
        closed.nodes_admitting_pods_of_any(stranded.into_iter()).collect(),
        steps.into_iter().min(),
    );
}
