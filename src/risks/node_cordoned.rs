//! `node/cordoned`: cordons leave no worker for the pods, today or during a drain.

use foldhash::HashMap;

use super::risk::{Check, Context, Evidence, Found, Needs, Source};
use crate::inventory::Node;
use crate::inventory::taint::Taint;
use crate::plan::steps::StepKind;
use crate::policy::apiservers::Apiservers;

pub(super) static CHECK: Check = Check {
    key: "node/cordoned",
    needs: Needs::Upgrade,
    what: "Every worker is cordoned, or a step drains a worker by hand while no other worker takes pods and at least one \
           of them is cordoned. A worker takes none if it is NotReady or leaving, or has a NoSchedule or NoExecute taint that the \
           drained one lacks. A server of k3s or RKE2 counts as a worker, unless it has the taint of its role or \
           CriticalAddonsOnly.",
    why: "A cordoned node takes no new pods. Evicted pods then stay pending, and a drain that a disruption budget holds \
          does not finish. An interrupted drain leaves such a cordon behind.",
    remedy: "Uncordon these nodes, unless they were cordoned for another reason; in that case add a worker.",
    sources: || vec![SOURCE],
    find,
};

const SOURCE: Source = Source {
    url: "https://kubernetes.io/docs/concepts/architecture/nodes/#manual-node-administration",
    date: "2026-12-27",
};

fn find<'a>(context: &Context<'a>, found: &mut Found) {
    let cordoned = || {
        context
            .workers()
            .filter(|node| node.cordoned && !node.is_leaving())
    };
    if cordoned().next().is_none() {
        return;
    }
    let newest = Apiservers::newest_binary(context.inventory);
    let first_drain = |node: &Node| {
        let manager = node.managers.own;
        let by_hand = |to| manager.is_drained_by_hand() || manager.stranded.is_some() && Some(to) < newest;
        let mut drains = context.drains(node);
        let drain = drains.find(|step| by_hand(step.to) && step.kind == StepKind::Kubelets);
        drain.map(|step| step.number)
    };
    let has_too_new = Apiservers::of(context.inventory)
        .is_some_and(|own| cordoned().any(|node| context.upgrader.is_too_new(node, own.lo)));
    let are_all = context.workers().all(|node| node.cordoned);
    let evidence = Evidence::Cordoned { are_all, has_too_new };
    if are_all {
        let step = context.workers().filter_map(first_drain).min();
        found.add_all(evidence, SOURCE, cordoned(), step);
        return;
    }
    let is_open = |node: &&Node| !node.cordoned && !node.is_not_ready() && !node.is_leaving();
    // Two nodes stand for all with their taints: if one is drained, the other is room.
    let mut counts: HashMap<&[Taint], usize> = HashMap::default();
    let is_needed = |node: &&'a Node| {
        *counts
            .entry(&node.machine.repelling)
            .and_modify(|it| *it += 1)
            .or_default()
            < 2
    };
    let open: Vec<&Node> = context.workers().filter(is_open).filter(is_needed).collect();
    let has_room = |drained: &Node| {
        (open.iter()).any(|it| it.name != drained.name && it.machine.admits_pods_of(&drained.machine))
    };
    // The drain of the only cordoned worker has no other cordon to blame.
    let are_several = cordoned().nth(1).is_some();
    let stranded = context
        .workers()
        .filter(|node| (are_several || !node.cordoned) && !has_room(node));
    let step = stranded.filter_map(first_drain).min();
    if step.is_some() {
        found.add_all(evidence, SOURCE, cordoned(), step);
    }
}
