//! `control-plane/operator`: a ClusterOperator of OpenShift is Degraded or not Available, or does not allow the upgrade.

use super::risk::{Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source};
use crate::inventory::Instance;
use crate::inventory::health::OperatorState;
use crate::plan::steps::StepKind;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "control-plane/operator",
    what: "A ClusterOperator of OpenShift is Degraded, or is not Available and not Progressing either, or is not \
           Upgradeable and the target is another minor version. With --verify, also one that is not Available while it is \
           Progressing. Available=Unknown counts as not Available.",
    why: "OpenShift refuses an update to the next minor version while an operator reports Upgradeable=False. An update \
          does not finish while an operator is Degraded or not Available.",
    remedy: "Do what the operator's message says.",
    preflight: PreflightRule::ForAll(PreflightStop::Always),
    sources: || vec![SOURCE],
    find: find_cluster_operator_risks,
};

const SOURCE: Source = Source {
    url: "https://github.com/openshift/api/blob/master/config/v1/types_cluster_operator.go",
    date: "2026-12-26",
};

fn find_cluster_operator_risks(context: &RiskContext<'_>, found: &mut RiskCollector) {
    for operator in &context.inventory.details.operators {
        let steps: Vec<usize> = match operator.state {
            OperatorState::Unavailable | OperatorState::Degraded => {
                context.steps_needing_healthy_control_plane().collect()
            }
            // `Upgradeable=False` does not stop an upgrade that is under way, only the next one.
            OperatorState::NotUpgradeable => {
                let newest = context
                    .inventory
                    .instances
                    .iter()
                    .filter_map(Instance::effective)
                    .max();
                if context.target <= newest {
                    continue;
                }
                let mut hops = context.steps.iter().filter(|step| step.kind == StepKind::Hop);
                hops.find(|hop| Some(hop.to) > newest)
                    .map(|hop| hop.number)
                    .into_iter()
                    .collect()
            }
        };
        found.add_risk(Evidence::Operator(operator.clone()), SOURCE, None, steps);
    }
}
