//! Writes lines that break at the terminal's width, lines for copying that do not, and the sections made of them.

use std::io::{self, Write};

use textwrap::core::display_width;

use super::layout::Layout;
use crate::render::sections::{ItemMarker, LabelledDetail, PlanStep, Section, SectionItem};
use crate::render::sentences::{self, StepLine};
use crate::render::terminal_style::{Paint, TerminalStyle};
use crate::render::{Style, markup};
use crate::report::Severity;

/// The assumed height of a terminal whose height is unknown, and of a pipe.
pub(super) const HEIGHT: usize = 24;
/// The line width that is assumed for aligning the plan if the output is not a terminal.
const PIPE: usize = 200;
/// The indentation of the content of a section.
const MARGIN: usize = 2;
/// The width of a label such as "fix" or "source", with its padding, in terminal columns.
const LABEL: usize = 10;
/// Wrapped text keeps its hanging indent only if at least this many terminal columns are left for it.
const NARROWEST: usize = 24;
const NAMES: usize = 8;

pub(super) struct TerminalWriter<'a> {
    pub(super) style: &'a Style,
    pub(super) theme: TerminalStyle,
    out: &'a mut dyn Write,
    /// How many lines of the terminal the output so far has filled.
    lines: usize,
}

impl<'a> TerminalWriter<'a> {
    pub(super) fn new(style: &'a Style, out: &'a mut dyn Write) -> Self {
        Self {
            style,
            theme: TerminalStyle::new(style),
            out,
            lines: 0,
        }
    }

    /// Whether the first line has left the screen. On a terminal, the prompt takes a line too.
    pub(super) fn has_first_line_scrolled_off(&self) -> bool {
        match self.style.width {
            Some(_) => self.lines >= self.style.height.unwrap_or(HEIGHT),
            None => self.lines > HEIGHT,
        }
    }

    /// Writes text that is escaped already.
    pub(super) fn write_already_escaped(&mut self, text: &str) -> io::Result<()> {
        let rows = |line| {
            self.style
                .width
                .map_or(1, |width| display_width(line).div_ceil(width.max(1)).max(1))
        };
        self.lines += text.split('\n').map(rows).sum::<usize>();
        writeln!(self.out, "{text}")
    }

    pub(super) fn write_blank_line(&mut self) -> io::Result<()> {
        self.write_already_escaped("")
    }

    fn fits_terminal_width(&self, line_width: usize) -> bool {
        self.style.width.is_none_or(|width| line_width <= width)
    }

    /// Escapes `text` and writes it, wrapped at the terminal's width. All lines are indented by `margin`, and those after
    /// the first also by `hanging_indent`.
    pub(super) fn write_line(&mut self, margin: usize, hanging_indent: usize, text: &str) -> io::Result<()> {
        self.write_already_escaped(&self.theme.wrap_to_terminal_width(
            &self.theme.escape_for_terminal(text),
            margin,
            hanging_indent,
        ))
    }

    /// Writes a line in one colour.
    pub(super) fn write_colored_line(&mut self, margin: usize, text: &str, paint: Paint) -> io::Result<()> {
        let lines = self
            .theme
            .wrap_to_terminal_width(&self.theme.escape_for_terminal(text), margin, 2);
        self.write_already_escaped(&self.theme.colorize(&lines, paint))
    }

    /// Writes `parts`, which are escaped already, joined by `separator`, with as many on each line as fit. A part is broken
    /// only if it is longer than a line.
    pub(super) fn write_parts_wrapped(
        &mut self,
        margin: usize,
        hanging_indent: usize,
        parts: &[String],
        separator: &str,
    ) -> io::Result<()> {
        let between = self.theme.escape_for_terminal(separator);
        let mut lines: Vec<String> = Vec::new();
        for part in parts {
            let indent = if lines.len() > 1 {
                margin + hanging_indent
            } else {
                margin
            };
            match lines.last_mut() {
                Some(line)
                    if self.fits_terminal_width(
                        indent + display_width(line) + display_width(&between) + display_width(part),
                    ) =>
                {
                    line.extend([between.as_str(), part]);
                }
                _ => lines.push(part.clone()),
            }
        }
        for (index, line) in lines.iter().enumerate() {
            let (margin, hanging) = if index == 0 {
                (margin, hanging_indent)
            } else {
                (margin + hanging_indent, 0)
            };
            self.write_already_escaped(&self.theme.wrap_to_terminal_width(line, margin, hanging))?;
        }
        Ok(())
    }

    /// Writes a heading, and the text that follows it on the same line.
    pub(super) fn write_heading_and_summary(
        &mut self,
        title: &str,
        parts: impl Iterator<Item = String>,
    ) -> io::Result<()> {
        let mut parts: Vec<String> = parts.collect();
        let hanging = title.len() + 2;
        let title = self.theme.colorize(title, Paint::Strong);
        match parts.first_mut() {
            Some(first) => *first = format!("{title}  {first}"),
            None => parts.push(title),
        }
        self.write_parts_wrapped(0, hanging, &parts, " ")
    }

    pub(super) fn write_section(&mut self, section: &Section<'_>) -> io::Result<()> {
        let theme = self.theme;
        let summary = section.summary.iter().map(|part| {
            let text = theme.escape_for_terminal(&part.text);
            match part.verdict {
                Some(verdict) => {
                    let mark =
                        theme.colorize(theme.verdict_symbol_or_word(verdict), Paint::of_verdict(verdict));
                    let is_named_by_mark =
                        !theme.supports_unicode_symbols() && part.status.named_verdict == Some(verdict);
                    let reason = if is_named_by_mark {
                        format!("{}{}", part.status.rest, part.blockers.join(", "))
                    } else {
                        part.reason()
                    };
                    let reason = theme.escape_for_terminal(&reason);
                    format!("{text} {mark} {}", reason.trim_start())
                        .trim_end()
                        .to_owned()
                }
                None => text,
            }
        });
        self.write_heading_and_summary(&section.title.to_uppercase(), summary)?;
        self.write_labelled_details(MARGIN, &section.facts)?;
        for item in &section.items {
            self.write_item(item)?;
        }
        self.write_steps(&section.steps)?;
        for note in &section.notes {
            match note.paint {
                Some(paint) => self.write_colored_line(MARGIN, &note.text, paint)?,
                None => self.write_wrapped_at_sentence_ends(MARGIN, &note.text)?,
            }
        }
        Ok(())
    }

    /// Writes text, and wraps it between sentences where possible, so that a hint stays on one line.
    pub(super) fn write_wrapped_at_sentence_ends(&mut self, margin: usize, text: &str) -> io::Result<()> {
        let text = self.theme.escape_for_terminal(text);
        let parts: Vec<String> = text
            .split_inclusive(". ")
            .map(|part| part.trim_end().to_owned())
            .collect();
        self.write_parts_wrapped(margin, 0, &parts, " ")
    }

    fn write_item(&mut self, item: &SectionItem<'_>) -> io::Result<()> {
        let theme = self.theme;
        let mark = match (item.mark, theme.supports_unicode_symbols()) {
            (ItemMarker::Finding(Severity::Blocker), true) => "✗",
            (ItemMarker::Finding(Severity::Blocker), false) => "FAIL",
            (ItemMarker::Finding(Severity::Warning) | ItemMarker::Risk, true) => "!",
            (ItemMarker::Finding(Severity::Warning) | ItemMarker::Risk, false) => "WARN",
            (ItemMarker::Finding(Severity::Info), true) => "i",
            (ItemMarker::Finding(Severity::Info), false) => "INFO",
            (ItemMarker::Required, _) => "required:",
            (ItemMarker::Optional, _) => "optional:",
        };
        let hanging = (display_width(mark) + 1).min(5);
        let mut parts = vec![format!(
            "{} {}",
            theme.colorize(mark, item.mark.paint()),
            theme.escape_for_terminal(&item.text)
        )];
        if let Some(key) = item.key {
            // Waivers and `explain` take a key without this prefix too.
            let short = key.strip_prefix("version-skew/").unwrap_or(key);
            let fits =
                |key| self.fits_terminal_width(MARGIN + display_width(&parts[0]) + 2 + display_width(key));
            let key = if !fits(key) && fits(short) && !self.style.details {
                short
            } else {
                key
            };
            parts.push(theme.colorize(&theme.escape_for_terminal(key), Paint::Faint));
        }
        self.write_parts_wrapped(MARGIN, hanging, &parts, "  ")?;
        self.write_labelled_details(MARGIN + hanging, &item.facts)
    }

    fn write_steps(&mut self, steps: &[PlanStep<'_>]) -> io::Result<()> {
        let theme = self.theme;
        let numbers = steps
            .iter()
            .map(|step| display_width(&step.numbers))
            .max()
            .unwrap_or(0);
        let margin = MARGIN + numbers + 2;
        let cells = |line: &StepLine| {
            [&line.subject, &line.versions, &line.why]
                .map(|text| theme.escape_for_terminal(text))
                .to_vec()
        };
        // A very long subject would push the other lines off the screen, so it is not aligned with them.
        let is_aligned = |line: &&StepLine| display_width(&line.subject) <= theme.width.unwrap_or(PIPE) / 2;
        let lines = steps.iter().flat_map(|step| &step.lines);
        let layout = Layout::measure_rows(lines.filter(is_aligned).map(cells), 3, 2);
        for step in steps {
            for (index, line) in step.lines.iter().enumerate() {
                let number = if index == 0 {
                    theme.escape_for_terminal(&format!("{}.", step.numbers))
                } else {
                    String::new()
                };
                let text = if is_aligned(&line) {
                    layout.aligned_line(theme, cells(line).into_iter().map(|text| (text, None)))
                } else {
                    cells(line).join("  ")
                };
                let has_room = is_aligned(&line)
                    && self.fits_terminal_width(margin + layout.column_start(2) + NARROWEST);
                let hanging = margin + if has_room { layout.column_start(2) } else { 2 };
                let text = format!("{number:>width$} {}", text.trim_end(), width = margin - 1);
                self.write_already_escaped(&theme.wrap_to_terminal_width(&text, 0, hanging))?;
                if line.pools.len() > 1 {
                    let room = match (self.style.fold, theme.width) {
                        (Some(false), _) | (_, None) => usize::MAX,
                        (_, Some(width)) => width.saturating_sub(margin + 2),
                    };
                    self.write_line(
                        margin + 2,
                        0,
                        &sentences::pool_list_within_width(&line.pools, room),
                    )?;
                }
            }
            self.write_labelled_details(margin, &step.facts)?;
        }
        Ok(())
    }

    pub(super) fn write_labelled_details(
        &mut self,
        margin: usize,
        facts: &[LabelledDetail<'_>],
    ) -> io::Result<()> {
        let at_most = if self.style.fold == Some(false) {
            usize::MAX
        } else {
            NAMES
        };
        for fact in facts {
            match fact {
                LabelledDetail::Text(label, text) | LabelledDetail::Subject(label, text) => {
                    self.write_labelled(margin, label, text)?;
                }
                LabelledDetail::Instruction(label, text) => self.write_instruction(margin, label, text)?,
                LabelledDetail::Names(label, names) => {
                    self.write_labelled(margin, label, &sentences::names(names, at_most))?;
                }
                LabelledDetail::Command(label, text) => {
                    self.write_labelled_without_wrapping(margin, label, text)?;
                }
                LabelledDetail::Link(label, text) => {
                    self.write_labelled_without_wrapping(margin, label, text)?;
                }
            }
        }
        Ok(())
    }

    fn write_labelled(&mut self, margin: usize, label: &str, text: &str) -> io::Result<()> {
        let width = if label.is_empty() { 0 } else { LABEL };
        self.write_line(margin, width, &format!("{label:width$}{text}"))
    }

    fn write_instruction(&mut self, margin: usize, label: &str, text: &str) -> io::Result<()> {
        let mut line = format!("{label:LABEL$}");
        for span in markup::parse_spans(text) {
            let text = self.theme.escape_for_terminal(&span.terminal_text());
            line += &if span.is_bold() {
                self.theme.colorize(&text, Paint::Strong)
            } else {
                text
            };
        }
        self.write_already_escaped(&self.theme.wrap_to_terminal_width(&line, margin, LABEL))
    }

    /// Writes a command or an address. Lines are not broken, so that they can be copied.
    fn write_labelled_without_wrapping(&mut self, margin: usize, label: &str, text: &str) -> io::Result<()> {
        let width = if label.is_empty() { 0 } else { LABEL };
        for (index, line) in text.lines().enumerate() {
            let label = if index == 0 { label } else { "" };
            self.write_already_escaped(&format!(
                "{:margin$}{label:width$}{}",
                "",
                self.theme.escape_for_terminal(line)
            ))?;
        }
        Ok(())
    }
}
