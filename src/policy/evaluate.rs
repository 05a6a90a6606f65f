//! Judges an inventory: the range of the apiservers, the target, the rules, the matrix and the gate, in that order.
//! Pure and total. `rules` has the rules, `matrix` the cells.

use super::assessment::{AssessedNode, Assessment, LaggingKubelet};
use super::node_classes::EquivalentNodeClasses;
use super::question::Question;
use super::rules::{self, RuleContext, Rules, rollout};
use super::skew_policy::Policy;
use super::target::{self, TargetAsked};
use super::waivers::Acceptance;
use super::{gate, matrix, rollback};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::gap::Gap;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Node};
use crate::platforms::PlatformSpec;

/// Checks the cluster in `inventory` against all rules, with the skew limits of `policy`.
pub fn evaluate(inventory: &Inventory, policy: &Policy, question: &Question) -> Assessment {
    evaluate_with_rules(
        rules::ALL,
        inventory,
        policy,
        question,
        rollout::target_minor_if_reached(question, inventory),
    )
}

/// Checks the cluster in `inventory` against only the given rules, with the skew limits of `policy`.
pub(crate) fn evaluate_with_rules(
    rules: Rules,
    inventory: &Inventory,
    policy: &Policy,
    question: &Question,
    rollout_target_if_control_plane_at_it: Option<Minor>,
) -> Assessment {
    let apiservers = Apiservers::of(inventory);
    let resolved = target::resolve_target(question, inventory, apiservers);
    let (asked, target_gap) = resolved.map_or((None, None), |r| (Some(r.asked), r.gap));
    let hop = asked.as_ref().and_then(TargetAsked::hop);
    let (nodes, not_judged): (Vec<&Node>, Vec<&Node>) =
        inventory.nodes.iter().partition(|node| node.is_judged());
    let back_to = asked.as_ref().and_then(TargetAsked::rollback);
    let context = RuleContext {
        inventory,
        nodes: &nodes,
        not_judged: &not_judged,
        instances: &inventory.instances,
        policy,
        apiservers,
        min_compatibility: inventory.min_compatibility,
        target: hop,
        rollback: back_to,
        rollout: question.rollout.as_deref(),
        rollout_reached: rollout_target_if_control_plane_at_it,
        bound_at: None,
    };
    let findings = rules::apply_rules(rules, &context);
    let mut gaps = gaps_of_inventory_policy_and_target(inventory, policy, target_gap, apiservers);
    // `in_policy` is decided before the gaps about a rollback are added, because they do not concern today's state.
    let in_policy = gate::is_in_policy_today(&findings, &gaps);
    if back_to.is_some() {
        gaps.extend(rollback::gaps_for_unreported_min_compatibility(inventory));
        Gap::sort(&mut gaps);
    }
    let columns = match back_to {
        Some(minor) => apiservers.map(|_| minor).into_iter().collect(),
        None => matrix::future_control_plane_minors(
            (apiservers, PlatformSpec::that_upgrades_control_plane(inventory)),
            hop,
            asked.is_none(),
        ),
    };
    let (rows, lagging_kubelets) = assess_nodes(&context, &columns);
    let verdict = gate::verdict(&findings, &gaps);
    let accepted = Acceptance::apply_waivers_to_findings(&question.waivers, &findings, &inventory.nodes);
    Assessment {
        apiservers,
        target: asked,
        verdict,
        in_policy,
        gate: gate::decide_gate(question, &findings, &accepted, &gaps, verdict),
        accepted,
        lagging_kubelets,
        lagging_managers: rules::post_upgrade::managers_blocking_next_minor(&context),
        columns,
        findings,
        gaps,
        rules,
        rows,
    }
}

fn gaps_of_inventory_policy_and_target(
    inventory: &Inventory,
    policy: &Policy,
    target_gap: Option<Gap>,
    apiservers: Option<Apiservers>,
) -> Vec<Gap> {
    let mut gaps = inventory.gaps.clone();
    gaps.extend(gate::fallback_gap_for_missing_data(inventory, apiservers));
    gaps.extend(super::policy_file::gaps_for_minors_missing_trailing_zero(policy));
    gaps.extend(target_gap);
    Gap::sort(&mut gaps);
    gaps
}

/// The skew of each node today and with the control plane at each of `future_control_plane_minors`, and the kubelets
/// below the target.
fn assess_nodes(
    context: &RuleContext<'_>,
    future_control_plane_minors: &[Minor],
) -> (Vec<AssessedNode>, Vec<LaggingKubelet>) {
    let inventory = context.inventory;
    let matrix = matrix::NodeSkewMatrix::new(
        context.policy,
        context.apiservers,
        inventory.min_compatibility,
        future_control_plane_minors,
        context.rollback.is_some(),
    );
    let listed = context.rollout.map(rollout::names_as_set);
    let mut rows = Vec::with_capacity(inventory.nodes.len());
    let mut lagging = Vec::new();
    let classes = EquivalentNodeClasses::group_nodes_with_same_skew_results(inventory, context.rollout);
    let row_of = |node: &Node| matrix.assess_node(node, context.target.or(context.rollout_reached));
    let of_class: Vec<AssessedNode> = classes.first.iter().copied().map(row_of).collect();
    for (node, class) in inventory.nodes.iter().zip(&classes.of_node) {
        let mut row = class.map_or_else(|| row_of(node), |class| of_class[class].clone());
        if let Some(version) = node.kubelet.version.as_ref().filter(|_| row.lagging) {
            let is_left_out = |listed| !rollout::is_named_in_rollout(node, listed);
            row.left_behind = listed.as_ref().is_some_and(is_left_out);
            lagging.push(LaggingKubelet {
                node: node.name.clone(),
                version: version.raw().to_owned(),
            });
        }
        rows.push(row);
    }
    lagging.sort_by(|a, b| a.node.cmp(&b.node));
    (rows, lagging)
}
