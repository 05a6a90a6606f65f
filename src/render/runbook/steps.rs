//! The steps of the page: a heading, what the step also does, and a checkbox for each task.

use std::io::{self, Write};

use super::lines::{self, NAMES, capitalized, checkbox, linked, paragraph, text};
use crate::advice::{Access, StepAdvice, Subject, Task};
use crate::inventory::component::Component;
use crate::plan::steps::{Direction, GoingBack, Plan, Reason, Step, StepKind, StepNote};
use crate::platforms::Purpose;
use crate::render::advice::{pool_need, pool_versions, replaced, rollback_cost, step_versions};
use crate::render::node_rows;
use crate::render::sentences::{self, count, of};
use crate::report::Judgement;
use crate::risks::{Evidence, Risk};

pub(super) fn write(judgement: &Judgement, plan: &Plan, flags: &str, out: &mut dyn Write) -> io::Result<()> {
    let (all, unpooled) = (judgement.advice(), node_rows::unpooled(&judgement.nodes));
    let steps = || plan.steps.iter().zip(all.all_steps());
    for (step, advice) in steps().filter(|(_, advice)| advice.part_of().is_none()) {
        writeln!(
            out,
            "\n## Step {}: {}",
            step.number,
            text(&heading(plan, step, advice))
        )?;
        for (part, _) in steps().filter(|(_, other)| other.part_of() == Some(step.number)) {
            let number = part.number;
            paragraph(
                &format!(
                    "This includes step {number} of the plan, whose nodes go back only with the control plane."
                ),
                out,
            )?;
        }
        effects(step, advice, out)?;
        let risks = || judgement.risks_at(step.number);
        let mut apart = risks().filter(|own| !advice.tasks().iter().any(|task| is_remedy(task, own)));
        apart.try_for_each(|own| risk(own, flags, out))?;
        for task in advice.tasks() {
            let remedied: Vec<String> = risks()
                .filter(|own| is_remedy(task, own))
                .map(risk_title)
                .collect();
            let title = if remedied.is_empty() {
                title((step, advice), task, unpooled)
            } else {
                remedied.join(". ")
            };
            checkbox(&format!("{title} ({})", linked("procedure", task.source())), out)?;
            lines::parts(task.parts(), out)?;
        }
    }
    Ok(())
}

/// Whether the task has all the ways out of this risk, so that one checkbox serves both.
fn is_remedy(task: &Task, risk: &Risk) -> bool {
    matches!(risk.evidence, Evidence::KubeadmEtcd { upgrade, .. } if task.source() == upgrade.source.url)
}

fn risk_title(risk: &Risk) -> String {
    let accepted = if risk.is_accepted() { " (accepted)" } else { "" };
    format!("**Risk{accepted}**: {}", text(&sentences::risk::title(risk)))
}

/// A checkbox for a risk. `flags` are those of `kubectl`.
pub(super) fn risk(risk: &Risk, flags: &str, out: &mut dyn Write) -> io::Result<()> {
    let source = risk
        .citations()
        .first()
        .map(|source| format!(" ({})", linked("source", source)));
    checkbox(&(risk_title(risk) + &source.unwrap_or_default()), out)?;
    lines::wrapped("\n  ", "  ", &text(&sentences::risk::remediation(risk)), out)?;
    let verify = sentences::risk::verify(risk, flags);
    verify
        .iter()
        .try_for_each(|command| lines::block(&Access::block(command), out))
}

fn heading(plan: &Plan, step: &Step, advice: &StepAdvice) -> String {
    let what = match step.kind {
        StepKind::Hop => "control plane",
        StepKind::Kubelets => "nodes",
        StepKind::KubeProxy => "kube-proxy",
        StepKind::ControlPlane => step.component.map_or("control plane components", Component::name),
        StepKind::Emulation => "emulated version",
    };
    let back = if plan.direction == Direction::Down {
        " back"
    } else {
        ""
    };
    let window = step.window.filter(|_| plan.windows > 1);
    let window = window.map_or_else(String::new, |number| {
        format!(" (maintenance window {number} of {})", plan.windows)
    });
    let to = advice.patch().map(|patch| patch.to.as_str()).or(advice.release());
    let to = to.map_or_else(|| step.to.to_string(), str::to_owned);
    format!("{what}{back} to {to}{window}")
}

/// What the step does besides its tasks, and whether it can be undone.
fn effects(step: &Step, advice: &StepAdvice, out: &mut dyn Write) -> io::Result<()> {
    if step.reason == Reason::FinishHop {
        paragraph("This completes an upgrade that is under way.", out)?;
    }
    if let Some(nodes) = advice.replaced() {
        paragraph(&format!("**{}.**", text(&replaced(nodes, NAMES))), out)?;
    }
    if step.kind == StepKind::Hop && !step.workloads.is_empty() {
        paragraph("The platform also updates kube-proxy in this step.", out)?;
    }
    let is_final = advice.is_final() || matches!(step.going_back, Some(GoingBack::NotPossible { .. }));
    match rollback_cost(step, advice) {
        Some(cost) if is_final => paragraph(&format!("**This step {cost}.**"), out)?,
        Some(cost) => paragraph(&format!("This step {cost}."), out)?,
        None => {}
    }
    // The tasks of these nodes say the same.
    let is_in_task = |note: &StepNote| matches!(note, StepNote::Fargate(_) | StepNote::Rejoin(_));
    for note in step.notes.iter().filter(|note| !is_in_task(note)) {
        let label = match note {
            StepNote::Cordoned(_) | StepNote::NotReady(_) => "Some nodes of this step are",
            _ => "Note:",
        };
        paragraph(&format!("{label} {}.", text(&sentences::note(note, NAMES))), out)?;
    }
    Ok(())
}

/// The subject of a task, with its own versions and deadline.
fn title((step, advice): (&Step, &StepAdvice), task: &Task, unpooled: &str) -> String {
    match (task.purpose(), task.subject()) {
        (Purpose::Preview, _) => {
            return "**Check first**: the commands upgrade nothing, but you may have to act on what they show"
                .to_owned();
        }
        (Purpose::Uncordon, Subject::Node(name)) => return format!("**Uncordon {}**", text(name)),
        (Purpose::Uncordon, _) => return "**Uncordon**".to_owned(),
        (Purpose::TakeBack, _) => return "**Clean up**".to_owned(),
        (Purpose::Change | Purpose::Verify, _) => {}
    }
    let subject = match (task.subject(), task.pool()) {
        (Subject::Cluster | Subject::ControlPlane, _) => "Control plane".to_owned(),
        (Subject::Node(name), _) => format!("Node {name}"),
        (Subject::Pool, name) => format!("Pool {}", name.unwrap_or(unpooled)),
        (Subject::Pools(_), _) => "Nodes".to_owned(),
        (Subject::Workload(name), _) => capitalized(name),
        (Subject::Component(name), _) => (*name).to_owned(),
        (Subject::Fargate, _) => "Workloads on Fargate".to_owned(),
    };
    let mut facts = Vec::new();
    if let Some(moves) = task.moves() {
        match task.subject() {
            Subject::Pool if moves.nodes() < moves.of() => {
                facts.push(of(moves.nodes(), moves.of(), "node"));
            }
            Subject::Pool | Subject::Pools(_) => facts.push(count(moves.nodes(), "node")),
            _ => {}
        }
        facts.extend([pool_versions(moves), pool_need(moves)]);
    } else if step.raises_minor() && matches!(task.subject(), Subject::Component(_)) {
        // An add-on may come from another minor than the control plane.
        facts.push(format!("to {}", step.to));
    } else {
        // A command for the control plane or a host updates kube-proxy, and these are not their versions.
        let whose = match (step.kind, task.subject()) {
            (StepKind::KubeProxy, Subject::ControlPlane | Subject::Node(_)) => "kube-proxy ",
            _ => "",
        };
        facts.push(format!("{whose}{}", step_versions(step, advice)));
        if let Reason::BeforeHop { hop, .. } = step.reason {
            facts.push(format!("needed before {hop}"));
        }
    }
    facts.retain(|fact| !fact.is_empty());
    format!("**{}**: {}", text(subject.trim_end()), text(&facts.join(", ")))
}
