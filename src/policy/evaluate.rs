//! Judges an inventory: the range of the apiservers, the target, the rules, the matrix and the gate, in that order.
//! Pure and total. `rules` has the rules, `matrix` the cells.

use super::assessment::{AssessedNode, Assessment, LaggingKubelet};
use super::node_classes::NodeClasses;
use super::question::Question;
use super::rules::{self, Context, Rules, rollout};
use super::skew_policy::Policy;
use super::target::{self, TargetAsked};
use super::waivers::Acceptance;
use super::{gate, matrix, rollback};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::gap::Gap;
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, Node};
use crate::platforms::Spec;

/// Judges `inventory` by `policy`.
pub fn evaluate(inventory: &Inventory, policy: &Policy, question: &Question) -> Assessment {
    evaluate_with_rules(
        rules::ALL,
        inventory,
        policy,
        question,
        rollout::target_minor_if_reached(question, inventory),
    )
}

/// Judges `inventory` by `policy`, with only the given rules.
pub(crate) fn evaluate_with_rules(
    rules: Rules,
    inventory: &Inventory,
    policy: &Policy,
    question: &Question,
    rollout_reached: Option<Minor>,
) -> Assessment {
    let apiservers = Apiservers::of(inventory);
    let resolved = target::resolve(question, inventory, apiservers);
    let (asked, target_gap) = resolved.map_or((None, None), |r| (Some(r.asked), r.gap));
    let hop = asked.as_ref().and_then(TargetAsked::hop);
    let (nodes, not_judged): (Vec<&Node>, Vec<&Node>) =
        inventory.nodes.iter().partition(|node| node.is_judged());
    let back_to = asked.as_ref().and_then(TargetAsked::rollback);
    let context = Context {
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
        rollout_reached,
        bound_at: None,
    };
    let findings = rules::judge(rules, &context);
    let mut gaps = all_gaps(inventory, policy, target_gap, apiservers);
    // `in_policy` is decided before the gaps about a rollback are added, because they do not concern today's state.
    let in_policy = gate::is_in_policy_today(&findings, &gaps);
    if back_to.is_some() {
        gaps.extend(rollback::gaps_for_unreported_min_compatibility(inventory));
        Gap::sort(&mut gaps);
    }
    let columns = match back_to {
        Some(minor) => apiservers.map(|_| minor).into_iter().collect(),
        None => matrix::column_minors((apiservers, Spec::of(inventory)), hop, asked.is_none()),
    };
    let (rows, lagging_kubelets) = assess_nodes(&context, &columns);
    let verdict = gate::verdict(&findings, &gaps);
    let accepted = Acceptance::new(&question.waivers, &findings, &inventory.nodes);
    Assessment {
        apiservers,
        target: asked,
        verdict,
        in_policy,
        gate: gate::decide_gate(question, &findings, &accepted, &gaps, verdict),
        accepted,
        lagging_kubelets,
        lagging_managers: rules::post_upgrade::lagging_managers(&context),
        columns,
        findings,
        gaps,
        rules,
        rows,
    }
}

fn all_gaps(
    inventory: &Inventory,
    policy: &Policy,
    target_gap: Option<Gap>,
    apiservers: Option<Apiservers>,
) -> Vec<Gap> {
    let mut gaps = inventory.gaps.clone();
    gaps.extend(gate::gap_for_unread_data_without_own_gap(inventory, apiservers));
    gaps.extend(super::policy_file::gaps_for_minors_missing_trailing_zero(policy));
    gaps.extend(target_gap);
    Gap::sort(&mut gaps);
    gaps
}

/// The row of each node, and the kubelets below the target.
fn assess_nodes(context: &Context<'_>, columns: &[Minor]) -> (Vec<AssessedNode>, Vec<LaggingKubelet>) {
    let inventory = context.inventory;
    let matrix = matrix::Matrix::new(
        context.policy,
        context.apiservers,
        inventory.min_compatibility,
        columns,
        context.rollback.is_some(),
    );
    let listed = context.rollout.map(rollout::names_as_set);
    let mut rows = Vec::with_capacity(inventory.nodes.len());
    let mut lagging = Vec::new();
    let classes = NodeClasses::of(inventory, context.rollout);
    let row_of = |node: &Node| matrix.row(node, context.target.or(context.rollout_reached));
    let of_class: Vec<AssessedNode> = classes.first.iter().copied().map(row_of).collect();
    for (node, class) in inventory.nodes.iter().zip(&classes.of_node) {
        let mut row = class.map_or_else(|| row_of(node), |class| of_class[class].clone());
        if let Some(version) = node.kubelet.version.as_ref().filter(|_| row.lagging) {
            let is_left_out = |listed| !rollout::is_listed(node, listed);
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
