//! The steps of a patch upgrade in the JSON report.

use schemars::JsonSchema;
use serde::Serialize;

use super::plan::PlanCommand;
use super::text::{Text, ToText, output};
use crate::plan::steps::{Step, StepKind};
use crate::render::{advice, sentences};
use crate::report::Judgement;

output! {
    /// The steps that install the patch of the target where its minor version runs already.
    struct PatchPlan {
        /// The steps, in order. They follow those of `plan`.
        steps: Vec<PatchStep>,
        /// Nodes that stay below the patch, because the goal does not include them.
        optional: Vec<Text>,
    }

    /// One step of a patch upgrade.
    struct PatchStep {
        /// Its number, which continues those of `plan`.
        number: usize,
        /// What the step upgrades.
        #[schemars(extend("enum" = ["controlPlane", "kubeProxy", "kubelets"]))]
        kind: &'static str,
        /// The oldest version before the step.
        from: Text,
        /// The target as it was typed.
        to: Text,
        /// The nodes of the step, in upgrade order. For `controlPlane`, the nodes that are upgraded together with it.
        nodes: Vec<Text>,
        /// Their pools, in that order.
        pools: Vec<PatchPool>,
        /// Whether nodes are drained first.
        drain: bool,
        /// Notes about it.
        notes: Vec<Text>,
        /// The commands that carry it out.
        commands: Vec<PlanCommand>,
    }

    /// The nodes of one pool in a step of a patch upgrade.
    struct PatchPool {
        /// The pool; null for the nodes outside of pools.
        name: Option<Text>,
        /// How many of its nodes the step moves.
        nodes: usize,
        /// How many of its nodes are checked.
        of: usize,
    }
}

impl PatchPlan {
    pub(super) fn of(judgement: &Judgement) -> Option<Self> {
        let whole = judgement.patched.as_ref()?;
        let planned = judgement.plan.as_ref().map_or(0, |plan| plan.steps.len());
        let steps = whole.steps[planned..].iter();
        Some(Self {
            steps: steps.filter_map(|step| PatchStep::of(step, judgement)).collect(),
            optional: whole.optional.to_text(),
        })
    }
}

impl PatchStep {
    fn of(step: &Step, judgement: &Judgement) -> Option<Self> {
        let own = judgement.advice().step(step.number)?;
        let patch = own.patch()?;
        let pools = step.pools.iter().map(|pool| PatchPool {
            name: pool.name.to_text(),
            nodes: pool.nodes,
            of: pool.of,
        });
        let notes = step.notes.iter().map(|note| sentences::note(note, usize::MAX));
        let replaced = own
            .replaced()
            .map(|nodes| advice::replaced_nodes_note(nodes, usize::MAX));
        Some(Self {
            number: step.number,
            kind: if step.kind == StepKind::Hop {
                StepKind::ControlPlane
            } else {
                step.kind
            }
            .name(),
            from: patch.lowest.to_text(),
            to: patch.to.to_text(),
            nodes: step.nodes.to_text(),
            pools: pools.collect(),
            drain: step.drain,
            notes: notes.chain(replaced).map(Text).collect(),
            commands: step.commands.iter().map(PlanCommand::from).collect(),
        })
    }
}
