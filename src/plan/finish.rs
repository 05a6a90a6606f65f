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
use super::problem::build::PlanningProblem;
use super::problem::groups::DaemonSet;
use super::steps::{Plan, Reason, Step, StepKind};
use super::walk;
use super::write::step::StepWriter;
use crate::inventory::assumption::{SimulatedUpgrade, inventory_after_upgrades};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Workload};
use crate::platforms::{KubeProxyUpdate, PlatformSpec};

/// The plan that also finishes a control plane upgrade which was interrupted before the platform's kube-proxy was
/// updated. `None` if no such work remains, or it would break a skew rule wherever it was inserted.
pub(super) fn plan_finishing_interrupted_upgrade(
    (inventory, problem): (&Inventory, &PlanningProblem),
    (target, options): (Minor, &PlanOptions),
    plan_for_inventory: impl Fn(&Inventory) -> Option<Plan>,
    passes_plan_check: impl Fn(&Plan) -> bool,
) -> Option<Plan> {
    let minor = problem.today.hi;
    let mut managers = problem.managers.iter();
    let is_repeated = PlatformSpec::that_upgrades_control_plane(inventory)
        .habits
        .is_finished_by_repeating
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
    let updated = |cluster: Inventory| {
        inventory_after_upgrades(cluster, [SimulatedUpgrade::Workloads(&workloads, minor)])
    };
    let writer = StepWriter::new(inventory, options);
    let with_rest = |mut plan: Plan| {
        let leading = plan
            .steps
            .iter()
            .take_while(|it| it.kind == StepKind::ControlPlane);
        let mut rest: Vec<Step> = plan.steps.drain(..leading.count()).collect();
        if is_repeated {
            let first = rest.first_mut()?;
            *first = writer.add_proxy_workloads_to_step(first.clone(), &lagging);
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
                    rest.push(writer.proxy_update_step(daemon_set, from, minor, Reason::FinishHop));
                }
            }
        }
        let before_hop = plan.steps.iter().take_while(|it| !it.kind.moves_apiservers());
        let mut places: Vec<usize> = (0..=before_hop.count()).collect();
        // The kube-proxy of a pool goes only with its node, so a wait for it before that node's step would never end.
        let is_with_pool = matches!(
            PlatformSpec::that_upgrades_control_plane(inventory).kube_proxy,
            KubeProxyUpdate::WithPool
        );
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
            .find(|&place| passes_plan_check(&with_steps_inserted(plan.clone(), &rest, place)))?;
        let goes_with_nodes = |step: &mut Step| {
            step.kind == StepKind::KubeProxy
                && is_with_pool
                && step.nodes.iter().all(|node| rolled.contains(node))
        };
        let needless = rest.extract_if(.., goes_with_nodes).count();
        plan.kube_proxy_updates -= needless;
        Some(with_steps_inserted(plan, &rest, place))
    };
    with_rest(plan_for_inventory(&updated(inventory.clone()))?).or_else(|| {
        let mut plan = plan_for_inventory(inventory)?;
        if target == minor {
            // Once the interrupted step is finished, no node is below the target because of this kube-proxy.
            plan.optional =
                plan_for_inventory(&updated(walk::after(inventory.clone(), &plan.steps)))?.optional;
        }
        with_rest(plan)
    })
}

/// `plan` with `new_steps` inserted after its first `insert_at` steps, and all steps numbered again.
fn with_steps_inserted(mut plan: Plan, new_steps: &[Step], insert_at: usize) -> Plan {
    let mut neighbours = plan.steps[insert_at.saturating_sub(1)..].iter().take(2);
    let window = neighbours.find_map(|step| step.window);
    let rest = new_steps.iter().map(|step| Step {
        window: window.filter(|_| step.kind == StepKind::KubeProxy),
        ..step.clone()
    });
    plan.steps.splice(insert_at..insert_at, rest);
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
