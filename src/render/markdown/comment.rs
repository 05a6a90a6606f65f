//! Writes the comment part by part, within the size limit. Whatever does not fit is counted.

use std::io::{self, Write};

use super::text::{NAMES, code_span, escape_prose, link_if_url, names_in_code_spans};
use crate::render::columns::{self, CellValue, Column};
use crate::render::node_rows::{self, ShownNodes};
use crate::render::sections::{
    self, DetailLevel, LabelledDetail, PlanStep, Section, SectionItem, SummaryPart,
};
use crate::render::{Style, sentences, verdict_symbol};
use crate::report::{CellState, Judgement};

/// The size limit of the comment. GitHub accepts 65,536 characters, and a text never has fewer bytes than characters.
const MOST_BYTES: usize = 65_000;
/// The most bytes for one list in the comment, so that no list crowds out the others. The table of nodes gets the bytes
/// that the lists leave.
const LIST_BYTES: usize = 7_000;
/// How many bytes of the comment's size limit are kept free for the lines after the table of nodes.
const RESERVE: usize = 2_000;

pub(in crate::render) fn write(report: &Judgement, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let shown = ShownNodes::selected_by_style(report, style);
    let mut page = MarkdownComment(String::new());
    page.write_headline_and_notices(report, &shown);
    page.write_pools(report, &shown);
    for section in sections::all_sections(report, &shown, DetailLevel::Comment) {
        page.write_section(&section);
    }
    page.write_node_table(report, &shown);
    for next in sentences::next_command_hints(report, false) {
        page.write_line(&format!("\n{}", escape_prose(&next)));
    }
    out.write_all(page.0.as_bytes())
}

/// The Markdown that has been written so far.
struct MarkdownComment(String);

impl MarkdownComment {
    fn write_line(&mut self, line: &str) {
        self.0.extend([line, "\n"]);
    }

    /// Writes lines until the text has `max_total_bytes` bytes, and returns how many were written.
    fn write_and_count_lines_that_fit(
        &mut self,
        max_total_bytes: usize,
        lines: impl Iterator<Item = String>,
    ) -> usize {
        let mut written = 0;
        for line in lines {
            if self.0.len() + line.len() >= max_total_bytes.min(MOST_BYTES - RESERVE) {
                break;
            }
            self.write_line(&line);
            written += 1;
        }
        written
    }

    /// Writes as many lines as one list may have, and counts the others.
    fn write_list(&mut self, lines: impl ExactSizeIterator<Item = String>, noun_for_omitted: &str) {
        let all = lines.len();
        let written = self.write_and_count_lines_that_fit(self.0.len() + LIST_BYTES, lines);
        self.write_omitted_count(all - written, noun_for_omitted);
    }

    fn write_omitted_count(&mut self, number: usize, noun: &str) {
        if number > 0 {
            self.write_line(&format!("\nand {}", sentences::n_more_phrase(number, noun)));
        }
    }

    fn write_headline_and_notices(&mut self, report: &Judgement, shown: &ShownNodes<'_>) {
        self.write_line(&format!(
            "## {} {}\n",
            sections::headline_symbol(report),
            escape_prose(&sentences::headline(report))
        ));
        self.write_line(&format!(
            "{}\n",
            sentences::scope_of_check_sentence(report.lacks_drain_check)
        ));
        let cluster = sentences::cluster_summary_without_dump_age(report)
            .into_iter()
            .chain(sentences::dump_taken_at_text(report))
            .chain(shown.shown_count_note());
        self.write_line(&escape_prose(&cluster.collect::<Vec<_>>().join(" · ")));
        let notices = sections::notices_below_headline(report);
        self.write_list(
            notices
                .iter()
                .map(|notice| format!("\n> {}", escape_prose(notice))),
            "note",
        );
    }

    fn write_pools(&mut self, report: &Judgement, shown: &ShownNodes<'_>) {
        let pools = columns::pools_of_shown_nodes(report, shown);
        if pools.is_empty() {
            return;
        }
        let columns = Column::for_pool_table(report);
        self.write_line(&format!(
            "\n### Pools\n\n{}",
            table_head(columns.iter().map(|column| column.heading(report)))
        ));
        let row = |pool| {
            table_row(
                columns
                    .iter()
                    .map(|column| cell_markdown(column.cell_for_pool(pool, report))),
            )
        };
        self.write_list(pools.iter().map(row), "pool");
        let signs = node_rows::distinct_cell_states(shown.rows()).map(|state| {
            format!(
                "{} {}",
                skew_state_symbol(state),
                node_rows::legend_text_of_state(state)
            )
        });
        let signs =
            signs.chain(sentences::stricter_than_upstream_note(report).map(|limit| escape_prose(&limit)));
        self.write_line(&format!("\n{}", signs.collect::<Vec<_>>().join(", ")));
        if let Some(moving) = node_rows::control_plane_kubelet_legend(shown.rows()) {
            self.write_line(&format!("\n{moving}"));
        }
    }

    fn write_section(&mut self, section: &Section<'_>) {
        self.write_line(&format!("\n### {}\n", section.title));
        // Each minor of the path has a line of its own.
        let mut room = LIST_BYTES;
        let summary = section.summary.iter().map(|part| match part.verdict {
            Some(verdict) => {
                let line = format!(
                    "<br>{} {} {}",
                    escape_prose(&part.text),
                    verdict_symbol(verdict),
                    escape_and_shorten_reason(part, &mut room)
                );
                line.trim_end().to_owned()
            }
            None => format!(" {}", escape_prose(&part.text)),
        });
        if !section.summary.is_empty() {
            let summary: String = summary.take(2 * NAMES + 1).collect();
            self.write_line(&format!("{}\n", summary.trim()));
        }
        self.write_list(section.items.iter().map(item_markdown), section.noun);
        if !section.steps.is_empty() {
            self.write_line(&table_head(
                ["step", "what", "versions", "why"].map(str::to_owned).into_iter(),
            ));
            self.write_list(section.steps.iter().map(step_rows), "step");
            let noted: Vec<_> = section
                .steps
                .iter()
                .filter(|step| !step.facts.is_empty())
                .collect();
            let note = |step: &&PlanStep<'_>| {
                format!(
                    "\n**Step {}**{}",
                    step.numbers,
                    labelled_details_markdown(&step.facts)
                )
            };
            self.write_list(noted.iter().map(note), "note");
        }
        self.write_list(
            section
                .notes
                .iter()
                .map(|note| format!("\n{}", escape_prose(&note.text))),
            "note",
        );
    }

    fn write_node_table(&mut self, report: &Judgement, shown: &ShownNodes<'_>) {
        if shown.count == 0 {
            return;
        }
        self.write_line(&format!(
            "\n<details><summary>{}</summary>\n",
            sentences::count_with_noun(shown.count, "node")
        ));
        let columns = Column::for_node_table(report);
        let head = table_head(columns.iter().map(|column| column.heading(report)));
        let rows = shown.groups.iter().flat_map(|group| {
            let heading = group
                .heading
                .as_deref()
                .map_or_default(|it| format!("\n**{}**\n\n", escape_prose(it)));
            // The headings are written with the first row, because they are useless without one.
            let mut before = format!("{heading}{head}\n");
            let columns = &columns;
            let row = move |row| {
                table_row(
                    columns
                        .iter()
                        .map(|column| cell_markdown(column.cell_for_node(row, report, shown.no_pool_label))),
                )
            };
            group
                .rows
                .iter()
                .copied()
                .map(move |node| std::mem::take(&mut before) + &row(node))
        });
        let written = self.write_and_count_lines_that_fit(MOST_BYTES, rows);
        self.write_omitted_count(shown.count - written, "node");
        let legend = node_rows::minors_behind_legend(shown.rows()).unwrap_or_default();
        self.write_line(&format!("\n{legend}\n\n</details>"));
    }
}

/// Escapes what blocks a minor version, and subtracts the bytes that it uses from `bytes_left`. Blockers that do not fit
/// are counted.
fn escape_and_shorten_reason(part: &SummaryPart, bytes_left: &mut usize) -> String {
    let Some((first, others)) = part.blockers.split_first() else {
        return escape_prose(&part.reason());
    };
    let first = escape_prose(&format!("{}{first}", part.status));
    let items = others.iter().map(|name| escape_prose(name));
    let fitting = items.take_while(|item| {
        bytes_left
            .checked_sub(item.len() + 2)
            .map(|left| *bytes_left = left)
            .is_some()
    });
    let shown: Vec<String> = std::iter::once(first).chain(fitting).collect();
    sentences::list(shown.iter().map(String::as_str), part.blockers.len())
}

fn table_head(headings: impl ExactSizeIterator<Item = String>) -> String {
    let lines = " --- |".repeat(headings.len());
    format!("{}\n|{lines}", table_row(headings))
}

fn table_row(cells: impl Iterator<Item = String>) -> String {
    format!("| {} |", cells.collect::<Vec<_>>().join(" | "))
}

fn cell_markdown(value: CellValue<'_>) -> String {
    match value {
        // A bar ends a cell even in a code span.
        CellValue::FromCluster(text) => code_span(&text).replace('|', "\\|"),
        CellValue::OwnText(text) => text,
        CellValue::BelowTargetPatch(text) => format!("**{text}**"),
        CellValue::State(state, None) => skew_state_symbol(state).to_owned(),
        CellValue::State(state, Some(distances)) => format!("{} {distances}", skew_state_symbol(state)),
        CellValue::Absent => "-".to_owned(),
    }
}

/// The symbol for the skew state of a node or a pool. Markdown has no colours, so "too old" gets a red emoji.
const fn skew_state_symbol(state: CellState) -> &'static str {
    match state {
        CellState::Behind => "❌",
        state => node_rows::skew_state_symbol(state),
    }
}

fn item_markdown(item: &SectionItem<'_>) -> String {
    let key = item.key.map_or_default(|key| format!(" {}", code_span(key)));
    format!(
        "- **{}** {}{key}{}",
        item.mark.word(),
        escape_prose(&item.text),
        labelled_details_markdown(&item.facts)
    )
}

/// The table rows of a step: one for each of its lines.
fn step_rows(step: &PlanStep<'_>) -> String {
    let mut numbers = step.numbers.clone();
    let rows = step.lines.iter().map(|line| {
        let pools = match line.pools.len() {
            0 | 1 => String::new(),
            _ => format!(": {}", escape_prose(&sentences::names(&line.pools, 2 * NAMES))),
        };
        table_row(
            [
                std::mem::take(&mut numbers),
                escape_prose(&line.subject) + &pools,
                line.versions.clone(),
                escape_prose(&line.why),
            ]
            .into_iter(),
        )
    });
    rows.collect::<Vec<_>>().join("\n")
}

fn labelled_details_markdown(facts: &[LabelledDetail<'_>]) -> String {
    let lines = facts.iter().map(|fact| {
        let (label, text) = match fact {
            LabelledDetail::Text(label, text)
            | LabelledDetail::Subject(label, text)
            | LabelledDetail::Instruction(label, text) => (label, escape_prose(text)),
            LabelledDetail::Names(label, names) => (label, names_in_code_spans(names)),
            LabelledDetail::Command(label, command) => (label, code_span(command)),
            LabelledDetail::Link(label, address) => (label, link_if_url(address)),
        };
        let colon = if label.is_empty() { "" } else { ": " };
        ["<br>", label, colon, &text].concat()
    });
    lines.collect()
}
