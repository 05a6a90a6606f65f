//! The way past the nodes that hold up `--preflight` or `--verify`. A flag is offered only after the cluster has been judged
//! with it, so that it ends this cause and brings no other.

use std::collections::BTreeSet;

use super::options::Options;
use super::seen::ClusterToJudge;
use crate::inventory::assumption;
use crate::inventory::selector::NodeSelector;
use crate::report::{Judgement, Stop, StopCause, VerifyAnswer, WayOn};

/// Up to this number of workers, `--exclude` is narrower than `--finish-nodes=false`, which drops every node from the plan.
const MOST_EXCLUDED: usize = 3;

impl ClusterToJudge {
    /// `judgement` is the result for this cluster and these options.
    pub(super) fn find_way_past_nodes(&self, judgement: &Judgement, options: &Options) -> Option<WayOn> {
        if judgement.verify_answer() == Some(VerifyAnswer::NotDone) {
            let nodes = accepted_nodes_that_are_left(judgement)?;
            let without = self.judged_without(&nodes, judgement, options)?;
            return without.gate.passed.then_some(WayOn::Exclude(nodes));
        }
        let stops = judgement.stops();
        let earlier = (stops.iter()).find(
            |it| matches!(&it.cause, StopCause::EarlierSteps { findings, .. } if findings.is_empty()),
        )?;
        // If the steps stay in this plan too, the policy needs them.
        let fewest = self.judged_with_fewest_node_upgrades(options)?;
        if fewest.stops().iter().any(is_for_earlier_steps) {
            return None;
        }
        let brings_no_cause = |other: &Judgement| other.stops().iter().all(|it| is_among(it, &stops));
        let nodes: Vec<String> = earlier.nodes.iter().copied().cloned().collect();
        if (self.judged_without(&nodes, judgement, options)).is_some_and(|it| brings_no_cause(&it)) {
            return Some(WayOn::Exclude(nodes));
        }
        brings_no_cause(&fewest).then_some(WayOn::FewestNodeUpgrades)
    }

    fn judged_with_fewest_node_upgrades(&self, options: &Options) -> Option<Judgement> {
        let mut options = options.clone().finish_nodes(false);
        options.plan.lockstep = options.plan.lockstep.filter(|is_on| !is_on);
        self.clone().judge_once(&options, &[]).ok()
    }

    /// The result with `--exclude` for these nodes; `None` unless they are a few workers.
    fn judged_without(
        &self,
        nodes: &[String],
        judgement: &Judgement,
        options: &Options,
    ) -> Option<Judgement> {
        if !(1..=MOST_EXCLUDED).contains(&nodes.len())
            || nodes.iter().any(|it| judgement.servers.contains(it))
        {
            return None;
        }
        let selectors: Vec<_> = nodes.iter().cloned().map(NodeSelector::Node).collect();
        let (mut cluster, mut options) = (self.clone(), options.clone());
        let (inventory, excluded) =
            assumption::exclude_nodes(cluster.inventory, &selectors, |_| false).ok()?;
        cluster.inventory = inventory;
        cluster.excluded.extend(excluded);
        options.exclude.extend(selectors);
        cluster.judge_once(&options, &[]).ok()
    }
}

const fn is_for_earlier_steps(stop: &Stop<'_>) -> bool {
    matches!(stop.cause, StopCause::EarlierSteps { .. })
}

/// Whether one of the `known` causes, other than the earlier steps, has the key and all nodes of this one.
fn is_among(stop: &Stop<'_>, known: &[Stop<'_>]) -> bool {
    let has_its_nodes =
        |other: &Stop<'_>| BTreeSet::from_iter(&stop.nodes).is_subset(&other.nodes.iter().collect());
    !is_for_earlier_steps(stop) && known.iter().any(|it| it.key() == stop.key() && has_its_nodes(it))
}

/// The nodes that have not reached the target, if a waiver accepts a finding or a risk on each of them.
fn accepted_nodes_that_are_left(report: &Judgement) -> Option<Vec<String>> {
    let left: BTreeSet<&String> = report.rest.as_ref()?.left.values().flatten().collect();
    let is_accepted = |node: &&String| {
        let mut findings = report.findings.iter();
        findings.any(|it| it.nodes.contains(node) && report.is_accepted_on(it, node))
            || (report.risks().iter()).any(|it| it.nodes().contains(node) && !it.open_nodes.contains(node))
    };
    (left.len() <= MOST_EXCLUDED && left.iter().all(is_accepted)).then(|| left.into_iter().cloned().collect())
}
