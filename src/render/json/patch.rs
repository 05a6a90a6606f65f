//! The steps of a patch upgrade in the JSON report.

use schemars::JsonSchema;
use serde::Serialize;

use super::plan::PlanCommand;
use super::text::{Text, ToText, output};
use crate::plan::steps::{Step, StepKind};
use crate::render::{advice, sentences};
use crate::report::Judgement;

output! {
    /// The steps that install the target's patch release on components that already run its minor version.
    struct PatchPlan {
        /// The steps of the patch upgrade, in order. They follow those of `plan`.
        steps: Vec<PatchStep>,
        /// The nodes that stay below the target's patch release, because the requested upgrade does not include them.
        optional: Vec<Text>,
    }

    /// One step of a patch upgrade.
    struct PatchStep {
        /// The number of the step. The numbers continue after the last step of `plan`.
        number: usize,
        /// What the step upgrades.
        #[schemars(extend("enum" = ["controlPlane", "kubeProxy", "kubelets"]))]
        kind: &'static str,
        /// The oldest version that the step upgrades.
        from: Text,
        /// The version after the step: the target as it was typed.
        to: Text,
        /// The nodes that the step upgrades, in order. For `controlPlane`, the nodes that are upgraded together with the
        /// control plane.
        nodes: Vec<Text>,
        /// The pools of the step's nodes, in the order of those nodes.
        pools: Vec<PatchPool>,
        /// Whether the step drains nodes before it upgrades them.
        drain: bool,
        /// Notes on the step for the operator.
        notes: Vec<Text>,
        /// The commands that carry out the step.
        commands: Vec<PlanCommand>,
    }

    /// The nodes of one pool in a step of a patch upgrade.
    struct PatchPool {
        /// The name of the pool; null for the nodes without a pool.
        name: Option<Text>,
        /// The number of the pool's nodes that the step upgrades.
        nodes: usize,
        /// The total number of the pool's nodes that are checked against the policy.
        of: usize,
    }
}

impl PatchPlan {
    pub(super) fn if_patch_steps_are_needed(judgement: &Judgement) -> Option<Self> {
        let whole = judgement.patched.as_ref()?;
        let planned = judgement.plan.as_ref().map_or(0, |plan| plan.steps.len());
        let steps = whole.steps[planned..].iter();
        Some(Self {
            steps: steps
                .filter_map(|step| PatchStep::if_step_only_installs_patch(step, judgement))
                .collect(),
            optional: whole.optional.to_text(),
        })
    }
}

impl PatchStep {
    fn if_step_only_installs_patch(step: &Step, judgement: &Judgement) -> Option<Self> {
        let own = judgement.advice().step(step.number)?;
        let patch = own.range_if_patch_only()?;
        let pools = step.pools.iter().map(|pool| PatchPool {
            name: pool.name.to_text(),
            nodes: pool.nodes,
            of: pool.of,
        });
        let notes = step
            .notes
            .iter()
            .map(|note| sentences::step_note_text(note, usize::MAX));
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
