//! Writes the comment part by part, within the size limit. Whatever does not fit is counted.

use std::io::{self, Write};

use super::text::{NAMES, code, codes, link, prose};
use crate::render::columns::{self, Column, Value};
use crate::render::node_rows::{self, Shown};
use crate::render::sections::{self, Depth, Fact, Item, PlanStep, Section};
use crate::render::{Style, sentences, sign_of};
use crate::report::{CellState, Judgement};

/// GitHub accepts 65,536 characters, and a text never has fewer bytes than characters.
const MOST_BYTES: usize = 65_000;
/// The share of one list, so that none crowds out the others. The matrix gets what they leave.
const LIST_BYTES: usize = 7_000;
/// Space for the lines after the matrix.
const RESERVE: usize = 2_000;

pub(in crate::render) fn write(report: &Judgement, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let shown = Shown::new(report, style);
    let mut page = Page(String::new());
    page.head(report, &shown);
    page.pools(report, &shown);
    for section in sections::all(report, &shown, Depth::Comment) {
        page.section(&section);
    }
    page.matrix(report, &shown);
    for next in sentences::next(report, false) {
        page.line(&format!("\n{}", prose(&next)));
    }
    out.write_all(page.0.as_bytes())
}

/// The text so far.
struct Page(String);

impl Page {
    fn line(&mut self, line: &str) {
        self.0.extend([line, "\n"]);
    }

    /// Writes lines until the text has `limit` bytes; returns how many of them.
    fn lines_up_to(&mut self, limit: usize, lines: impl Iterator<Item = String>) -> usize {
        let mut written = 0;
        for line in lines {
            if self.0.len() + line.len() >= limit.min(MOST_BYTES - RESERVE) {
                break;
            }
            self.line(&line);
            written += 1;
        }
        written
    }

    /// Writes as many lines as one list may have, and counts the others.
    fn list(&mut self, lines: impl ExactSizeIterator<Item = String>, noun: &str) {
        let all = lines.len();
        let written = self.lines_up_to(self.0.len() + LIST_BYTES, lines);
        self.left_out(all - written, noun);
    }

    fn left_out(&mut self, number: usize, noun: &str) {
        if number > 0 {
            self.line(&format!("\nand {}", sentences::more(number, noun)));
        }
    }

    fn head(&mut self, report: &Judgement, shown: &Shown<'_>) {
        self.line(&format!(
            "## {} {}\n",
            sections::sign(report),
            prose(&sentences::headline(report))
        ));
        self.line(&format!("{}\n", sentences::scope(report.lacks_drain_check)));
        let cluster = sentences::undated_parts(report)
            .into_iter()
            .chain(sentences::dump_time(report))
            .chain(shown.partial());
        self.line(&prose(&cluster.collect::<Vec<_>>().join(" · ")));
        let notices = sections::notices(report);
        self.list(
            notices.iter().map(|notice| format!("\n> {}", prose(notice))),
            "note",
        );
    }

    fn pools(&mut self, report: &Judgement, shown: &Shown<'_>) {
        let pools = columns::pools(report, shown);
        if pools.is_empty() {
            return;
        }
        let columns = Column::of_pools(report);
        self.line(&format!(
            "\n### Pools\n\n{}",
            table_head(columns.iter().map(|column| column.heading(report)))
        ));
        let row = |pool| table_row(columns.iter().map(|column| cell(column.of_pool(pool, report))));
        self.list(pools.iter().map(row), "pool");
        let signs = node_rows::states(shown.rows())
            .map(|state| format!("{} {}", sign(state), node_rows::meaning(state)));
        let signs = signs.chain(sentences::stricter_limit(report).map(|limit| prose(&limit)));
        self.line(&format!("\n{}", signs.collect::<Vec<_>>().join(", ")));
        if let Some(moving) = node_rows::moving_legend(shown.rows()) {
            self.line(&format!("\n{moving}"));
        }
    }

    fn section(&mut self, section: &Section<'_>) {
        self.line(&format!("\n### {}\n", section.title));
        // Each minor of the path has a line of its own.
        let mut room = LIST_BYTES;
        let summary = section.summary.iter().map(|part| match part.verdict {
            Some(verdict) => {
                let line = format!(
                    "<br>{} {} {}",
                    prose(&part.text),
                    sign_of(verdict),
                    prose_list(&part.reason, &mut room)
                );
                line.trim_end().to_owned()
            }
            None => format!(" {}", prose(&part.text)),
        });
        if !section.summary.is_empty() {
            let summary: String = summary.take(2 * NAMES + 1).collect();
            self.line(&format!("{}\n", summary.trim()));
        }
        self.list(section.items.iter().map(item), section.noun);
        if !section.steps.is_empty() {
            self.line(&table_head(
                ["step", "what", "versions", "why"].map(str::to_owned).into_iter(),
            ));
            self.list(section.steps.iter().map(step), "step");
            let noted: Vec<_> = section
                .steps
                .iter()
                .filter(|step| !step.facts.is_empty())
                .collect();
            let note = |step: &&PlanStep<'_>| format!("\n**Step {}**{}", step.numbers, facts(&step.facts));
            self.list(noted.iter().map(note), "note");
        }
        self.list(
            section
                .notes
                .iter()
                .map(|note| format!("\n{}", prose(&note.text))),
            "note",
        );
    }

    fn matrix(&mut self, report: &Judgement, shown: &Shown<'_>) {
        if shown.count == 0 {
            return;
        }
        self.line(&format!(
            "\n<details><summary>{}</summary>\n",
            sentences::count(shown.count, "node")
        ));
        let columns = Column::of_nodes(report);
        let head = table_head(columns.iter().map(|column| column.heading(report)));
        let rows = shown.groups.iter().flat_map(|group| {
            let heading = group
                .heading
                .as_deref()
                .map_or_default(|it| format!("\n**{}**\n\n", prose(it)));
            // The headings are written with the first row, because they are useless without one.
            let mut before = format!("{heading}{head}\n");
            let columns = &columns;
            let row = move |row| {
                table_row(
                    columns
                        .iter()
                        .map(|column| cell(column.of_node(row, report, shown.unpooled))),
                )
            };
            group
                .rows
                .iter()
                .copied()
                .map(move |node| std::mem::take(&mut before) + &row(node))
        });
        let written = self.lines_up_to(MOST_BYTES, rows);
        self.left_out(shown.count - written, "node");
        let legend = node_rows::distances_legend(shown.rows()).unwrap_or_default();
        self.line(&format!("\n{legend}\n\n</details>"));
    }
}

/// A sentence that lists pools. It takes what it needs of `room`, and counts the pools that do not fit.
fn prose_list(text: &str, room: &mut usize) -> String {
    let mut items = text.split(", ").map(prose);
    let first = items.next();
    let fitting = items.take_while(|item| {
        room.checked_sub(item.len() + 2)
            .map(|left| *room = left)
            .is_some()
    });
    let shown: Vec<String> = first.into_iter().chain(fitting).collect();
    sentences::list(shown.iter().map(String::as_str), text.split(", ").count())
}

fn table_head(headings: impl ExactSizeIterator<Item = String>) -> String {
    let lines = " --- |".repeat(headings.len());
    format!("{}\n|{lines}", table_row(headings))
}

fn table_row(cells: impl Iterator<Item = String>) -> String {
    format!("| {} |", cells.collect::<Vec<_>>().join(" | "))
}

fn cell(value: Value<'_>) -> String {
    match value {
        // A bar ends a cell even in a code span.
        Value::Read(text) => code(&text).replace('|', "\\|"),
        Value::Words(text) => text,
        Value::Below(text) => format!("**{text}**"),
        Value::State(state, None) => sign(state).to_owned(),
        Value::State(state, Some(distances)) => format!("{} {distances}", sign(state)),
        Value::Absent => "-".to_owned(),
    }
}

/// Markdown has no colours, so the state that blocks has a sign with its own.
const fn sign(state: CellState) -> &'static str {
    match state {
        CellState::Behind => "❌",
        state => node_rows::sign(state),
    }
}

fn item(item: &Item<'_>) -> String {
    let key = item.key.map_or_default(|key| format!(" {}", code(key)));
    format!(
        "- **{}** {}{key}{}",
        item.mark.word(),
        prose(&item.text),
        facts(&item.facts)
    )
}

/// One row for each line of the step.
fn step(step: &PlanStep<'_>) -> String {
    let mut numbers = step.numbers.clone();
    let rows = step.lines.iter().map(|line| {
        let pools = match line.pools.len() {
            0 | 1 => String::new(),
            _ => format!(": {}", prose(&sentences::names(&line.pools, 2 * NAMES))),
        };
        table_row(
            [
                std::mem::take(&mut numbers),
                prose(&line.subject) + &pools,
                line.versions.clone(),
                prose(&line.why),
            ]
            .into_iter(),
        )
    });
    rows.collect::<Vec<_>>().join("\n")
}

fn facts(facts: &[Fact<'_>]) -> String {
    let lines = facts.iter().map(|fact| {
        let (label, text) = match fact {
            Fact::Text(label, text) | Fact::Subject(label, text) | Fact::Instruction(label, text) => {
                (label, prose(text))
            }
            Fact::Names(label, names) => (label, codes(names)),
            Fact::Command(label, command) => (label, code(command)),
            Fact::Link(label, address) => (label, link(address)),
        };
        let colon = if label.is_empty() { "" } else { ": " };
        ["<br>", label, colon, &text].concat()
    });
    lines.collect()
}
