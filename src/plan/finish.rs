//! The plan after a control plane step that stopped when all kube-apiservers were done.
//!
//! With kube-apiserver at 1.32 and the platform's kube-proxy at 1.31, the rest of that step takes kube-proxy to 1.32,
//! and on kubeadm and Talos the managers with it. So the other steps are planned as if kube-proxy ran 1.32 already, and
//! the rest of the step goes to the first place at which it is legal.
//!
//! There may be no such place: with kubelet and kube-proxy at 1.28, neither can go to 1.32 before the other. Then the
//! other steps are planned for the cluster as it is, which may take more updates of kube-proxy than the least plan.

use foldhash::HashSet;

use super::options::PlanOptions;
use super::problem::build::Problem;
use super::problem::groups::DaemonSet;
use super::steps::{Plan, Reason, Step, StepKind};
use super::walk;
use super::write::step::StepWriter;
use crate::inventory::assumption::{Move, after_upgrades};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Workload};
use crate::platforms::{KubeProxy, Spec};

/// The plan that includes the remaining work of an interrupted control plane step. `None` if no such work remains, or
/// there is no legal place for it.
pub(super) fn plan_with_interrupted_step(
    (inventory, problem): (&Inventory, &Problem),
    (target, options): (Minor, &PlanOptions),
    plan_for: impl Fn(&Inventory) -> Option<Plan>,
    is_legal: impl Fn(&Plan) -> bool,
) -> Option<Plan> {
    let minor = problem.today.hi;
    let mut managers = problem.managers.iter();
    let is_repeated = Spec::of(inventory).habits.is_finished_by_repeating
        && managers.any(|it| it.minor < minor && it.component != Component::CloudControllerManager);
    // If another hop follows, that hop updates the kube-proxy, so it needs no step of its own.
    let is_last = options.unfinished.has_kube_proxy && target == minor;
    let all = problem.subproblems.iter().flat_map(|it| &it.daemon_sets);
    let lagging: Vec<&DaemonSet> = all
        .filter(|it| it.follows && it.span.is_some_and(|(oldest, _)| oldest < minor))
        .collect();
    if problem.today.lo != minor || !(is_repeated || is_last) || lagging.is_empty() {
        return None;
    }
    let workloads: Vec<Workload> = lagging.iter().map(|it| it.workload.clone()).collect();
    let updated = |cluster: Inventory| after_upgrades(cluster, [Move::Workloads(&workloads, minor)]);
    let writer = StepWriter::new(inventory, options);
    let with_rest = |mut plan: Plan| {
        let leading = plan
            .steps
            .iter()
            .take_while(|it| it.kind == StepKind::ControlPlane);
        let mut rest: Vec<Step> = plan.steps.drain(..leading.count()).collect();
        if is_repeated {
            let first = rest.first_mut()?;
            *first = writer.with_workloads(first.clone(), &lagging);
        } else {
            for daemon_set in &lagging {
                let moves_it = |step: &&Step| step.workloads.contains(&daemon_set.workload);
                let from = plan
                    .steps
                    .iter()
                    .rfind(moves_it)
                    .map_or(daemon_set.span?.0, |step| step.to);
                if from < minor {
                    plan.kube_proxy_updates += 1;
                    rest.push(writer.update_step(daemon_set, from, minor, Reason::FinishHop));
                }
            }
        }
        let before_hop = plan.steps.iter().take_while(|it| !it.kind.moves_apiservers());
        let mut places: Vec<usize> = (0..=before_hop.count()).collect();
        // The kube-proxy of a pool goes only with its node, so a wait for it before that node's step would never end.
        let is_with_pool = matches!(Spec::of(inventory).kube_proxy, KubeProxy::WithPool);
        let rolls = plan
            .steps
            .iter()
            .filter(|it| is_with_pool && it.kind == StepKind::Kubelets && it.to >= minor);
        let rolled: HashSet<&String> = rolls.flat_map(|step| &step.nodes).collect();
        if rest
            .iter()
            .flat_map(|step| &step.nodes)
            .any(|node| rolled.contains(node))
        {
            places.reverse();
        }
        let place = places
            .into_iter()
            .find(|&place| is_legal(&with_steps_inserted(plan.clone(), &rest, place)))?;
        let goes_with_nodes = |step: &mut Step| {
            step.kind == StepKind::KubeProxy
                && is_with_pool
                && step.nodes.iter().all(|node| rolled.contains(node))
        };
        let needless = rest.extract_if(.., goes_with_nodes).count();
        plan.kube_proxy_updates -= needless;
        Some(with_steps_inserted(plan, &rest, place))
    };
    with_rest(plan_for(&updated(inventory.clone()))?).or_else(|| {
        let mut plan = plan_for(inventory)?;
        if target == minor {
            // Once the interrupted step is finished, no node is below the target because of this kube-proxy.
            plan.optional = plan_for(&updated(walk::after(inventory.clone(), &plan.steps)))?.optional;
        }
        with_rest(plan)
    })
}

/// The plan with `rest` after its first `place` steps, and all steps numbered again.
fn with_steps_inserted(mut plan: Plan, rest: &[Step], place: usize) -> Plan {
    let mut neighbours = plan.steps[place.saturating_sub(1)..].iter().take(2);
    let window = neighbours.find_map(|step| step.window);
    let rest = rest.iter().map(|step| Step {
        window: window.filter(|_| step.kind == StepKind::KubeProxy),
        ..step.clone()
    });
    plan.steps.splice(place..place, rest);
    let numbers: Vec<usize> = plan.steps.iter().map(|step| step.number).collect();
    for (number, step) in (1..).zip(&mut plan.steps) {
        step.number = number;
        if let Reason::MakesWay { step: later } = &mut step.reason {
            *later = numbers
                .iter()
                .position(|old| old == later)
                .map_or(*later, |at| at + 1);
        }
    }
    plan
}
