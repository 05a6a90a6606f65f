//! The findings, risks and plan steps in the details of a row.

use super::View;
use super::page::PageWriter;
use crate::advice::{Part, Variable};
use crate::plan::steps::{Step, StepKind};
use crate::render::advice::{paragraphs, pool_versions, why_pool_moves};
use crate::render::markup::{self, Span};
use crate::render::sentences::{self, StepLine};
use crate::render::terminal_style::Paint;
use crate::report::{FindingRow, Judgement, NodeRow, Report};
use crate::risks::Risk;
use crate::triage::tables::MAX_NAMED;
use crate::triage::work::{self, StepTasks};

/// Writes the findings about these nodes, with the numbers of only these nodes.
pub(super) fn write_findings_of_nodes(view: &View<'_>, nodes: &[usize], page: &mut PageWriter) {
    let report = &view.tables.report;
    let rows: Vec<&NodeRow> = nodes.iter().map(|index| &report.nodes[*index]).collect();
    let own = report
        .findings
        .iter()
        .filter_map(|finding| finding.of_nodes(&rows));
    write_findings(report, own, nodes.len() == 1, page);
}

/// The text of a finding or risk, followed by "(accepted)" if waivers cover it.
pub(super) fn with_accepted_suffix(text: String, is_accepted: bool) -> String {
    if is_accepted { text + " (accepted)" } else { text }
}

/// Writes findings with their rule and their waivers; with `in_full` also the numbers, the source and the remedy.
pub(super) fn write_findings(
    report: &Report,
    findings: impl Iterator<Item = FindingRow>,
    in_full: bool,
    page: &mut PageWriter,
) {
    let mut is_first = true;
    for finding in findings {
        if is_first {
            page.push_heading("findings");
            is_first = false;
        }
        let paint = Some(Paint::of_severity(finding.severity));
        page.push_field(
            finding.severity.name(),
            &with_accepted_suffix(sentences::title(&finding.evidence), report.is_accepted(&finding)),
            paint,
        );
        page.push_field("rule", &finding.key, None);
        let mut waivers = report.waivers_of(&finding);
        for accepted in waivers.by_ref().take(MAX_NAMED) {
            page.push_field("waiver", &sentences::waiver_line(accepted), None);
        }
        if let rest @ 1.. = waivers.count() {
            page.push_field("", &sentences::more(rest, "waiver"), None);
        }
        if in_full {
            page.push_field("numbers", &sentences::detail(&finding.evidence), None);
            page.push_field("source", &finding.citations.join(" "), Some(Paint::Faint));
            page.push_field("fix", &sentences::remedy(finding.rule, &finding.evidence), None);
        }
    }
}

/// Writes what one step does to one pool: the pool's own versions and deadline, its instructions and its commands.
pub(super) fn write_step_for_pool(
    view: &View<'_>,
    work: &StepTasks<'_>,
    is_copy_target: bool,
    page: &mut PageWriter,
) {
    let step = work.step;
    let what = match (step.kind, work.moves) {
        (StepKind::Kubelets, Some(own)) => {
            let parts = [
                if own.nodes() < own.of() {
                    sentences::of(own.nodes(), own.of(), "node")
                } else {
                    sentences::count(own.nodes(), "node")
                },
                pool_versions(own),
                why_pool_moves(own),
            ];
            let parts: Vec<String> = parts.into_iter().filter(|part| !part.is_empty()).collect();
            parts.join(", ")
        }
        _ => step_lines(work.report, step).join("; "),
    };
    let after = match step.number - view.state.walk.min(step.number) {
        0 | 1 => String::new(),
        _ => format!(" (after step {})", step.number - 1),
    };
    page.push_field(
        &format!("step {}", step.number),
        &(what + &after),
        Some(Paint::Strong),
    );
    write_commands(view, work, is_copy_target, page);
}

/// Writes the commands and instructions of a step. The first command is moved before its notes, which would push it off
/// the screen, unless it only waits for what they ask for.
pub(super) fn write_commands(
    view: &View<'_>,
    work: &StepTasks<'_>,
    is_copy_target: bool,
    page: &mut PageWriter,
) {
    let earlier = work.tasks.first().copied().zip(work.notes.as_ref());
    let mut parts: Vec<_> = earlier.into_iter().chain(work.parts()).collect();
    let first = parts.iter().position(|(_, part)| matches!(part, Part::Block(_)));
    let notes =
        first.filter(|first| matches!(parts[*first].1, Part::Block(block) if !work::only_waits(block)));
    if let Some(notes) = notes {
        parts[..=notes].rotate_right(1);
    }
    let see = (notes > Some(0)).then_some("see note");
    let is_offered = is_copy_target && view.state.copies == 0 && work.reason_not_to_run_now().is_none();
    let (all, mut number) = (work.command_blocks().len(), 0);
    for (task, part) in parts {
        let block = match part {
            Part::Block(block) => block,
            Part::Instruction(lines) => {
                paragraphs(lines).for_each(|text| {
                    write_note(if text.starts_with("- ") { "" } else { "note" }, &text, page);
                });
                continue;
            }
        };
        number += 1;
        let names = work.report.advice().variables().iter().map(Variable::name);
        let names: Vec<&str> = names
            .filter(|name| block.contains(&format!("{{{name}:?}}")))
            .collect();
        let subject = work::task_subject_name(task, view.base.no_pool_label).filter(|_| work.moves.is_none());
        let hints = [
            subject.map(|name| format!("for {name}")),
            (is_offered && number == 1).then(|| "y copies it".to_owned()),
            (!names.is_empty()).then(|| format!("set {} first", names.join(", "))),
            see.filter(|_| number == 1).map(str::to_owned),
        ];
        let hints: Vec<String> = hints.into_iter().flatten().collect();
        let label = match all {
            1 => "run".to_owned(),
            _ => format!("run {number} of {all}"),
        };
        page.push_field(&label, &hints.join("; "), Some(Paint::Faint));
        if is_copy_target && number == 1 {
            page.push_main_command(block, work::only_waits(block));
        } else {
            page.push_command(block);
        }
    }
    for line in work.recovery_instructions() {
        write_note("if", line, page);
    }
}

/// Writes an instruction. A bold sentence in it has lines of its own.
fn write_note(mut label: &str, text: &str, page: &mut PageWriter) {
    for run in markup::parse_spans(text).chunk_by(|one, next| one.is_bold() == next.is_bold()) {
        let text = run.iter().map(Span::plain).collect::<String>().replace('`', "");
        page.push_field(
            std::mem::take(&mut label),
            text.trim(),
            run[0].is_bold().then_some(Paint::Strong),
        );
    }
}

pub(super) fn step_heading(step: &Step) -> String {
    match step.window {
        Some(window) => format!("step {} · maintenance window {window}", step.number),
        None => format!("step {}", step.number),
    }
}

/// What a step does: a line for each pool.
pub(super) fn step_lines(report: &Judgement, step: &Step) -> Vec<String> {
    let text = |line: StepLine| match line.why.as_str() {
        "" => format!("{} {}", line.subject, line.versions),
        why => format!("{} {}, {why}", line.subject, line.versions),
    };
    sentences::step_lines(report, step)
        .into_iter()
        .map(text)
        .collect()
}

/// Writes risks, each with what to do about it.
pub(super) fn write_risks<'a>(risks: impl Iterator<Item = &'a Risk>, page: &mut PageWriter) {
    for risk in risks {
        let line = with_accepted_suffix(sentences::risk::line(risk), risk.is_accepted());
        page.push_field("risk", &line, Some(Paint::Limit));
        page.push_field("fix", &sentences::risk::remediation(risk), None);
    }
}
