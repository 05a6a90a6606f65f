//! The findings, risks and plan steps in the details of a row.

use super::DrawContext;
use super::page::PageWriter;
use crate::advice::{Part, Variable};
use crate::plan::steps::{Step, StepKind};
use crate::render::advice::{instruction_as_paragraphs, pool_version_change_text, why_pool_is_upgraded};
use crate::render::markup::{self, Span};
use crate::render::sentences::{self, StepLine};
use crate::render::terminal_style::Paint;
use crate::report::{FindingRow, Judgement, NodeRow, Report};
use crate::risks::Risk;
use crate::triage::tables::MAX_NAMED;
use crate::triage::work::{self, StepTasks};

/// Writes the findings about these nodes, each reduced to the versions and counts of only these nodes.
pub(super) fn write_findings_of_nodes(view: &DrawContext<'_>, node_indexes: &[usize], page: &mut PageWriter) {
    let report = &view.tables.report;
    let rows: Vec<&NodeRow> = node_indexes.iter().map(|index| &report.nodes[*index]).collect();
    let own = report
        .findings
        .iter()
        .filter_map(|finding| finding.of_nodes(&rows));
    write_findings(report, own, node_indexes.len() == 1, page);
}

/// The text of a finding or risk, followed by "(accepted)" if waivers cover it.
pub(super) fn with_accepted_suffix(text: String, is_accepted: bool) -> String {
    if is_accepted { text + " (accepted)" } else { text }
}

/// Writes findings with their rule and their waivers, and optionally with the version numbers, the cited source and the
/// fix.
pub(super) fn write_findings(
    report: &Report,
    findings: impl Iterator<Item = FindingRow>,
    with_numbers_source_and_fix: bool,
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
            &with_accepted_suffix(
                sentences::title(&finding.evidence),
                report.is_fully_covered_by_waivers(&finding),
            ),
            paint,
        );
        page.push_field("rule", &finding.key, None);
        let mut waivers = report.waivers_of(&finding);
        for accepted in waivers.by_ref().take(MAX_NAMED) {
            page.push_field("waiver", &sentences::waiver_line(accepted), None);
        }
        if let rest @ 1.. = waivers.count() {
            page.push_field("", &sentences::n_more_phrase(rest, "waiver"), None);
        }
        if with_numbers_source_and_fix {
            page.push_field("numbers", &sentences::detail(&finding.evidence), None);
            page.push_field("source", &finding.citations.join(" "), Some(Paint::Faint));
            page.push_field("fix", &sentences::remedy(finding.rule, &finding.evidence), None);
        }
    }
}

/// Writes what one plan step does to one pool: how many nodes it upgrades, between which versions and why, and then its
/// instructions and commands.
pub(super) fn write_step_for_pool(
    view: &DrawContext<'_>,
    step_tasks: &StepTasks<'_>,
    is_copied_by_y_key: bool,
    page: &mut PageWriter,
) {
    let step = step_tasks.step;
    let what = match (step.kind, step_tasks.moves) {
        (StepKind::Kubelets, Some(own)) => {
            let parts = [
                if own.nodes() < own.of() {
                    sentences::of(own.nodes(), own.of(), "node")
                } else {
                    sentences::count_with_noun(own.nodes(), "node")
                },
                pool_version_change_text(own),
                why_pool_is_upgraded(own),
            ];
            let parts: Vec<String> = parts.into_iter().filter(|part| !part.is_empty()).collect();
            parts.join(", ")
        }
        _ => step_summary_lines(step_tasks.report, step).join("; "),
    };
    let after = match step.number - view.state.previewed_steps.min(step.number) {
        0 | 1 => String::new(),
        _ => format!(" (after step {})", step.number - 1),
    };
    page.push_field(
        &format!("step {}", step.number),
        &(what + &after),
        Some(Paint::Strong),
    );
    write_step_commands_and_notes(view, step_tasks, is_copied_by_y_key, page);
}

/// Writes the commands and instructions of a plan step. The first command is moved before the instructions above it,
/// which would push it off the screen, unless it only waits for the work that they describe.
pub(super) fn write_step_commands_and_notes(
    view: &DrawContext<'_>,
    step_tasks: &StepTasks<'_>,
    is_copied_by_y_key: bool,
    page: &mut PageWriter,
) {
    let earlier = step_tasks.tasks.first().copied().zip(step_tasks.notes.as_ref());
    let mut parts: Vec<_> = earlier
        .into_iter()
        .chain(step_tasks.instructions_and_commands())
        .collect();
    let first = parts.iter().position(|(_, part)| matches!(part, Part::Block(_)));
    let notes = first
        .filter(|first| matches!(parts[*first], (task, Part::Block(block)) if !task.only_waits_in(block)));
    if let Some(notes) = notes {
        parts[..=notes].rotate_right(1);
    }
    let see = (notes > Some(0)).then_some("see note");
    let is_offered = is_copied_by_y_key
        && view.state.copies == 0
        && step_tasks
            .reason_not_to_run_now(!view.state.what_ifs.is_empty())
            .is_none();
    let (all, mut number) = (step_tasks.command_blocks_with_their_task().len(), 0);
    for (task, part) in parts {
        let block = match part {
            Part::Block(block) => block,
            Part::Instruction(lines) => {
                instruction_as_paragraphs(lines).for_each(|text| {
                    write_labeled_instruction(if text.starts_with("- ") { "" } else { "note" }, &text, page);
                });
                continue;
            }
        };
        number += 1;
        let names = step_tasks.report.advice().variables().iter().map(Variable::name);
        let names: Vec<&str> = names
            .filter(|name| block.contains(&format!("{{{name}:?}}")))
            .collect();
        let subject = work::pool_or_node_name_of_task(task, view.base.no_pool_label)
            .filter(|_| step_tasks.moves.is_none());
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
        if is_copied_by_y_key && number == 1 {
            page.push_command_to_keep_visible(block, task.only_waits_in(block));
        } else {
            page.push_command(block);
        }
    }
    for line in step_tasks.recovery_instructions() {
        write_labeled_instruction("if", line, page);
    }
}

/// Writes a Markdown instruction from the runbook as plain text, with `label` before its first line. A bold sentence in
/// it has lines of its own.
fn write_labeled_instruction(mut label: &str, text: &str, page: &mut PageWriter) {
    for run in markup::parse_spans(text).chunk_by(|one, next| one.is_bold() == next.is_bold()) {
        let text = run
            .iter()
            .map(Span::terminal_text)
            .collect::<String>()
            .replace('`', "");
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
pub(super) fn step_summary_lines(report: &Judgement, step: &Step) -> Vec<String> {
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
        let line = with_accepted_suffix(sentences::risk::title_with_step_numbers(risk), risk.is_accepted());
        page.push_field("risk", &line, Some(Paint::Limit));
        page.push_field("fix", &sentences::risk::remediation(risk), None);
    }
}
