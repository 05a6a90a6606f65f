//! `drain/disruption-budget`: the Eviction API would refuse a pod on a node that the plan drains.

use std::collections::{BTreeMap, BTreeSet};

use super::risk::{Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source};
use crate::inventory::Node;
use crate::inventory::extras::{Budget, BudgetOperator};
use crate::platforms;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "drain/disruption-budget",
    what: "A pod on a node that the plan drains has a PodDisruptionBudget (PDB) that allows no disruption, or has two \
           PDBs. Checked on a live cluster, and in a file from save --check-drains. A live run with --fail-on-risk, --verify, \
           -w or --until needs --check-drains for that, unless it writes a runbook. \
           talosctl upgrade-k8s and a patch on Gardener drain nothing, and OpenShift with a single control plane node \
           drains no Linux node.",
    why: "The API server refuses to evict the pod. kubectl drain then waits until the PDB allows a disruption, and \
          fails on a pod with two PDBs. A platform's own upgrade may override the PDB: GKE deletes the pod after 60 \
          minutes and DOKS after 15, and k0sctl by default upgrades the worker undrained after 5. An EKS node group update \
          fails after 15 minutes, and an AKS upgrade by default after 30. AKS refuses an upgrade at once if any PDB of the \
          cluster has maxUnavailable: 0.",
    remedy: "Add replicas or repair the pods that are not ready, and give each pod one PDB. If Kubernetes \
             cannot count some pods, as those of a Job, give the PDB a selector that leaves them out, delete the finished \
             ones, or set minAvailable as a whole number. Longhorn and \
             CloudNativePG release their PDBs by themselves when that is safe, so do not change those. Longhorn blocks a \
             node with an attached volume or the last healthy replica of one, and CloudNativePG a primary without a ready \
             replica.",
    preflight: PreflightRule::ForAll(PreflightStop::Never),
    sources: || {
        let held = platforms::ALL
            .iter()
            .filter_map(|spec| Some(spec.blocked_drain_hint?.source));
        [SOURCE, EVICTION, CONTROLLER, LONGHORN, CLOUD_NATIVE_PG]
            .into_iter()
            .chain(held)
            .collect()
    },
    find: find_budgets_blocking_drains,
};

const SOURCE: Source = Source {
    url: "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
    date: "2026-12-26",
};
const EVICTION: Source = Source {
    url: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go",
    date: "2026-12-26",
};
const CONTROLLER: Source = Source {
    url: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/disruption/disruption.go",
    date: "2027-01-05",
};
const LONGHORN: Source = Source {
    url: "https://longhorn.io/docs/1.13.0/maintenance/maintenance/#node-drain-policy-recommendations",
    date: "2026-12-26",
};
const CLOUD_NATIVE_PG: Source = Source {
    url: "https://github.com/cloudnative-pg/cloudnative-pg/blob/main/docs/src/kubernetes_upgrade.md",
    date: "2026-12-26",
};

/// A node drain that a PodDisruptionBudget blocks.
struct Drain<'a> {
    node: &'a Node,
    /// The number of the step that drains the node.
    step: usize,
}

type Drains<'a> = Vec<Drain<'a>>;

fn find_budgets_blocking_drains(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let held = context.platform.blocked_drain_hint.map(|it| it.text);
    // The platform's handling of a blocked drain applies only to nodes that it drains: not to Karpenter's, or to
    // self-managed ones.
    let is_of_platform = |node: &Node| {
        let upgrader = node.upgraders.own;
        context.platform.upgraders.contains(&upgrader) && *upgrader != platforms::eks::OWN_NODES
    };
    let cordoned: Vec<&Node> = context.cordoned_workers().collect();
    let mut of_operators: BTreeMap<BudgetOperator, (BTreeSet<String>, Drains<'_>)> = BTreeMap::new();
    for budget in context.inventory.extras.budgets.iter().flatten() {
        let drains = drains_blocked_by(context, budget);
        let (namespace, name) = (budget.namespace.clone(), budget.name.clone());
        match budget.operator_that_unblocks_eviction() {
            _ if drains.is_empty() => {}
            Some(operator) => {
                let (budgets, all) = of_operators.entry(operator).or_default();
                budgets.insert(format!("{namespace}/{name}"));
                all.extend(drains);
            }
            None if budget.overlaps.is_empty() => {
                let cordoned = cordoned.iter().filter(|it| !budget.nodes.contains(&it.name));
                let evidence = Evidence::Budget {
                    namespace,
                    name,
                    is_uncounted: budget.is_uncounted,
                    cordoned: cordoned.map(|node| node.name.clone()).collect(),
                    then: held.filter(|_| drains.iter().any(|it| is_of_platform(it.node))),
                };
                add_risk_for_drains(found, evidence, SOURCE, &drains);
            }
            None => {
                let names = [&[name], &budget.overlaps[..]].concat();
                add_risk_for_drains(
                    found,
                    Evidence::SeveralBudgets { namespace, names },
                    EVICTION,
                    &drains,
                );
            }
        }
    }
    for (operator, (budgets, drains)) in of_operators {
        let source = match operator {
            BudgetOperator::Longhorn => LONGHORN,
            BudgetOperator::CloudNativePg => CLOUD_NATIVE_PG,
        };
        let budgets = budgets.into_iter().collect();
        add_risk_for_drains(
            found,
            Evidence::OperatorBudgets { operator, budgets },
            source,
            &drains,
        );
    }
}

fn add_risk_for_drains(found: &mut RiskCollector, evidence: Evidence, source: Source, drains: &Drains<'_>) {
    found.add_risk_for_nodes(
        evidence,
        source,
        drains.iter().map(|it| it.node),
        drains.iter().map(|it| it.step),
    );
}

fn drains_blocked_by<'a>(context: &RiskContext<'a>, budget: &Budget) -> Drains<'a> {
    let nodes = budget
        .nodes
        .iter()
        .filter_map(|name| context.inventory.node(name));
    nodes
        .flat_map(|node| {
            context.steps_draining(node).map(move |step| Drain {
                node,
                step: step.number,
            })
        })
        .collect()
}
