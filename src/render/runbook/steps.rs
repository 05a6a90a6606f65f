//! The steps of the page: a heading, what the step also does, and a checkbox for each task.

use std::collections::BTreeSet;
use std::io::{self, Write};

use super::lines::{
    self, NAMES, capitalized, escape_sentence_for_markdown, markdown_link, write_checkbox, write_paragraph,
};
use crate::advice::{ClusterAccess, Part, PoolMove, StepAdvice, Subject, Task};
use crate::inventory::component::Component;
use crate::plan::steps::{Direction, Plan, Reason, Step, StepKind, StepNote};
use crate::platforms::TaskPurpose;
use crate::render::advice::{
    pool_version_change_text, replaced_nodes_note, rollback_cost_phrase, step_version_change_text,
    why_pool_is_upgraded,
};
use crate::render::node_rows;
use crate::render::sentences::{self, count_with_noun, of};
use crate::report::Judgement;
use crate::risks::{Evidence, Risk};

pub(super) const RECOVERY: &str = "If a step fails";

/// The most bytes of pool names in a heading.
const HEADING_NAMES: usize = 80;

/// The most risks that the head of the page names.
const LISTED_RISKS: usize = 5;

/// Writes a line for each of the gravest risks, for whoever approves the change and reads no step.
pub(super) fn write_list_of_risks(judgement: &Judgement, out: &mut dyn Write) -> io::Result<()> {
    let stops = |risk: &Risk| {
        let mut steps = risk.steps().iter().copied().map(Some).chain([None]);
        steps.any(|step| judgement.stops_check_in_runbook(risk, step))
    };
    let mut risks = Vec::from_iter(judgement.risks().iter().map(|it| (stops(it), it)));
    if risks.is_empty() {
        return Ok(());
    }
    risks.sort_by_key(|(stops, risk)| (!stops, risk.is_accepted()));
    write_paragraph("**Risks:**\n", out)?;
    for (stops, risk) in risks.iter().take(LISTED_RISKS) {
        let state = match (stops, risk.is_accepted()) {
            (true, _) => " This stops the preflight check.",
            (_, true) => " A waiver accepts this.",
            _ => "",
        };
        let title = sentences::risk::title_with_step_numbers(risk);
        let title = if risk.steps().is_empty() {
            format!("before you start: {title}")
        } else {
            title
        };
        writeln!(
            out,
            "- {}.{state}",
            escape_sentence_for_markdown(&capitalized(&title))
        )?;
    }
    match risks.len().saturating_sub(LISTED_RISKS) {
        0 => Ok(()),
        rest => writeln!(out, "- {} below.", sentences::n_more_phrase(rest, "risk")),
    }
}

pub(super) fn write_steps(
    judgement: &Judgement,
    plan: &Plan,
    access: &ClusterAccess,
    out: &mut dyn Write,
) -> io::Result<()> {
    let (all, no_pool_label) = (
        judgement.advice(),
        node_rows::label_for_nodes_without_pool(&judgement.nodes),
    );
    let steps = || plan.steps.iter().zip(all.all_steps());
    for (step, advice) in steps().filter(|(_, advice)| advice.part_of().is_none()) {
        writeln!(
            out,
            "\n## Step {}: {}",
            step.number,
            escape_sentence_for_markdown(&step_heading(plan, step, advice))
        )?;
        for (part, _) in steps().filter(|(_, other)| other.part_of() == Some(step.number)) {
            let number = part.number;
            write_paragraph(
                &format!(
                    "This includes step {number} of the plan, whose nodes go back only with the control plane."
                ),
                out,
            )?;
        }
        write_side_effects(step, advice, out)?;
        let risks = || judgement.risks_at(step.number);
        let mut apart =
            risks().filter(|own| !advice.tasks().iter().any(|task| task_remedies_risk(task, own)));
        apart.try_for_each(|own| write_risk(own, (judgement, Some(step.number)), access, out))?;
        let mut linked_last = "";
        for task in advice.tasks() {
            let of_task = || risks().filter(|own| task_remedies_risk(task, own));
            let remedied: Vec<String> = of_task().map(risk_title).collect();
            let mut parts = task.parts().to_vec();
            let own = take_first_line_as_title(task, &mut parts)
                .unwrap_or_else(|| task_checkbox_title((step, advice), task, no_pool_label));
            let title = if remedied.is_empty() {
                own
            } else {
                remedied.join(". ")
            };
            let stop = of_task().find_map(|own| {
                sentences::preflight::note_on_risk_and_preflight_check(own, judgement, Some(step.number))
            });
            parts.extend(stop.map(|note| Part::Instruction(vec![escape_sentence_for_markdown(&note)])));
            if std::mem::replace(&mut linked_last, task.source()) == task.source() || task.source().is_empty()
            {
                write_checkbox(&title, out)?;
            } else {
                write_checkbox(
                    &format!("{title} ({})", markdown_link("procedure", task.source())),
                    out,
                )?;
            }
            lines::write_instructions_and_commands(&parts, out)?;
        }
    }
    write_failure_recovery_section(all.all_steps(), out)
}

/// Writes what to do if a step fails, with each symptom once.
fn write_failure_recovery_section(steps: &[StepAdvice], out: &mut dyn Write) -> io::Result<()> {
    let mut printed = BTreeSet::new();
    for line in steps.iter().flat_map(StepAdvice::recovery) {
        if printed.is_empty() {
            writeln!(out, "\n## {RECOVERY}\n")?;
        }
        if printed.insert(line) {
            lines::write_wrapped("- ", "  ", line, out)?;
        }
    }
    Ok(())
}

/// Removes the first line from the `parts` of a task, and returns the checkbox title that replaces it. Only a task that
/// changes no version (a preview, a chore or an uncordon) has such a line; for others it returns `None`.
fn take_first_line_as_title(task: &Task, parts: &mut [Part]) -> Option<String> {
    let (TaskPurpose::Preview | TaskPurpose::Chore | TaskPurpose::Uncordon, [Part::Instruction(lines), ..]) =
        (task.purpose(), parts)
    else {
        return None;
    };
    let own = lines.remove(0);
    Some(match task.subject() {
        Subject::Node(name) => format!("**Uncordon {}**", escape_sentence_for_markdown(name)),
        _ => (own.strip_suffix(".**")).map_or_else(|| own.clone(), |title| format!("{title}**")),
    })
}

/// Whether the task lists all remedies of this risk, so that one checkbox serves both.
fn task_remedies_risk(task: &Task, risk: &Risk) -> bool {
    matches!(risk.evidence, Evidence::KubeadmEtcd { upgrade, .. } if task.source() == upgrade.source.url)
}

fn risk_title(risk: &Risk) -> String {
    let accepted = if risk.is_accepted() { " (accepted)" } else { "" };
    format!(
        "**Risk{accepted}**: {}",
        escape_sentence_for_markdown(&sentences::risk::title(risk))
    )
}

/// Writes the checkbox of a risk, with its remedy and the command that verifies it.
pub(super) fn write_risk(
    risk: &Risk,
    (judgement, step): (&Judgement, Option<usize>),
    access: &ClusterAccess,
    out: &mut dyn Write,
) -> io::Result<()> {
    let source = risk
        .citations()
        .first()
        .map(|source| format!(" ({})", markdown_link("source", source)));
    write_checkbox(&(risk_title(risk) + &source.unwrap_or_default()), out)?;
    lines::write_wrapped(
        "\n  ",
        "  ",
        &escape_sentence_for_markdown(&sentences::risk::remediation(risk)),
        out,
    )?;
    if let Some(stop) = sentences::preflight::note_on_risk_and_preflight_check(risk, judgement, step) {
        lines::write_wrapped("  ", "  ", &escape_sentence_for_markdown(&stop), out)?;
    }
    let verify = sentences::risk::command_to_verify_risk(risk, &access.kubectl_connection_flags());
    verify
        .iter()
        .try_for_each(|command| lines::write_shell_block(&access.guarded_kubectl_command(command), out))
}

fn step_heading(plan: &Plan, step: &Step, advice: &StepAdvice) -> String {
    let what = match step.kind {
        StepKind::Hop if step.workloads.is_empty() => "the control plane".to_owned(),
        StepKind::Hop => "the control plane and kube-proxy".to_owned(),
        StepKind::Kubelets => pools_and_node_count_for_heading(advice),
        StepKind::KubeProxy => "kube-proxy".to_owned(),
        StepKind::ControlPlane => {
            (step.component.map_or("control plane components", Component::name)).to_owned()
        }
        StepKind::Emulation => "the emulated version".to_owned(),
    };
    let verb = match (plan.direction, step.kind) {
        (Direction::Down, _) => "roll back",
        (Direction::Up, StepKind::Emulation) => "raise",
        (Direction::Up, _) => "upgrade",
    };
    let window = step.window.filter(|_| plan.windows > 1);
    let window =
        window.map_or_default(|number| format!(" (maintenance window {number} of {})", plan.windows));
    let to = advice
        .range_if_patch_only()
        .map(|patch| patch.to.as_str())
        .or(advice.installed_target_patch());
    let to = to.map_or_else(|| step.to.to_string(), str::to_owned);
    format!("{verb} {what} to {to}{window}")
}

/// The nodes of a step, for its heading: `pool gpu (2 nodes)`. Only their number is given if the pools' names are too
/// long, or are not what the checkboxes show.
fn pools_and_node_count_for_heading(advice: &StepAdvice) -> String {
    let nodes = count_with_noun(advice.pools().iter().map(PoolMove::nodes).sum(), "node");
    let names: Option<Vec<&str>> = advice.pools().iter().map(PoolMove::name).collect();
    let are_joined = advice
        .tasks()
        .iter()
        .any(|task| matches!(task.subject(), Subject::Pools(_)));
    let names = names.filter(|names| !are_joined && names.concat().len() <= HEADING_NAMES);
    match names.as_deref() {
        Some([only]) => format!("pool {only} ({nodes})"),
        Some([first, last]) => format!("pools {first} and {last} ({nodes})"),
        _ => nodes,
    }
}

/// Writes what a runbook's reader must know about a step besides its commands: which other nodes it replaces, whether it can
/// be rolled back, and its notes.
fn write_side_effects(step: &Step, advice: &StepAdvice, out: &mut dyn Write) -> io::Result<()> {
    if step.reason == Reason::FinishHop {
        write_paragraph("This completes an upgrade that is under way.", out)?;
    }
    if let Some(nodes) = advice.replaced() {
        write_paragraph(
            &format!(
                "**{}.**",
                escape_sentence_for_markdown(&replaced_nodes_note(nodes, NAMES))
            ),
            out,
        )?;
    }
    match rollback_cost_phrase(step, advice) {
        Some(cost) if advice.may_be_final => write_paragraph(&format!("**This step {cost}.**"), out)?,
        Some(cost) => write_paragraph(&format!("This step {cost}."), out)?,
        None => {}
    }
    // The tasks of these nodes say the same.
    let is_in_task = |note: &StepNote| matches!(note, StepNote::Fargate(_) | StepNote::Rejoin(_));
    for note in step.notes.iter().filter(|note| !is_in_task(note)) {
        let label = match note {
            StepNote::Cordoned(_) | StepNote::NotReady(_) => "Some nodes of this step are",
            _ => "Note:",
        };
        write_paragraph(
            &format!(
                "{label} {}.",
                escape_sentence_for_markdown(&sentences::step_note_text(note, NAMES))
            ),
            out,
        )?;
    }
    Ok(())
}

/// The title of a task's checkbox: what the task upgrades, from and to which version, and why, such as "needed before 1.36".
fn task_checkbox_title((step, advice): (&Step, &StepAdvice), task: &Task, no_pool_label: &str) -> String {
    let subject = match (task.subject(), task.pool()) {
        (Subject::Cluster | Subject::ControlPlane, _) => "Control plane".to_owned(),
        (Subject::Node(name), _) => format!("Node {name}"),
        (Subject::Pool, name) => format!("Pool {}", name.unwrap_or(no_pool_label)),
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
            Subject::Pool | Subject::Pools(_) => facts.push(count_with_noun(moves.nodes(), "node")),
            _ => {}
        }
        facts.push(pool_version_change_text(moves));
        // The title of the page has the target.
        let is_on_the_way =
            matches!(moves.reason(), Reason::FinishNodes { .. }) && moves.needed_before().is_none();
        facts.extend((!is_on_the_way).then(|| why_pool_is_upgraded(moves)));
    } else if step.raises_apiserver_minor() && matches!(task.subject(), Subject::Component(_)) {
        // An add-on may come from another minor than the control plane.
        facts.push(format!("to {}", step.to));
    } else {
        // A command for the control plane or a host updates kube-proxy, and these are not their versions.
        let whose = match (step.kind, task.subject()) {
            (StepKind::KubeProxy, Subject::ControlPlane | Subject::Node(_)) => "kube-proxy ",
            _ => "",
        };
        facts.push(format!("{whose}{}", step_version_change_text(step, advice)));
        if let Reason::BeforeHop { hop, .. } = step.reason {
            facts.push(format!("needed before {hop}"));
        }
    }
    facts.retain(|fact| !fact.is_empty());
    format!(
        "**{}**: {}",
        escape_sentence_for_markdown(subject.trim_end()),
        escape_sentence_for_markdown(&facts.join(", "))
    )
}
