//! Text with fields, headings and commands, wrapped at a width, of which a part is visible.

use std::ops::Range;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};
use ratatui::widgets::{Clear, Widget as _};
use unicode_width::UnicodeWidthStr as _;

use super::{Theme, command};
use crate::render::terminal_style::Paint;

const LABEL_WIDTH: usize = 10;
/// How many of a shell command's first lines should stay visible in the details pane while it cannot be scrolled. They
/// show what the command does, and to which pool.
const COMMAND_START_LINES: usize = 2;

/// Builds the lines of a page from headings, fields and commands, wrapped at a width.
pub(super) struct PageWriter {
    theme: Theme,
    width: usize,
    pub(super) lines: Vec<Line<'static>>,
    /// The indexes of the lines that continue a wrapped text.
    continued: Vec<usize>,
    /// The range in `lines` of the shell's check that variables are set (`: "${NAME:?}" &&`), which precedes the command
    /// that must stay visible in a short pane. `None` if the page has no such command.
    guard: Option<Range<usize>>,
}

impl PageWriter {
    pub(super) fn new(theme: Theme, width: usize) -> Self {
        Self {
            theme,
            width: width.max(20),
            lines: Vec::new(),
            continued: Vec::new(),
            guard: None,
        }
    }

    pub(super) fn push_heading(&mut self, text: &str) {
        if !self.lines.is_empty() {
            self.lines.push(Line::default());
        }
        self.push_text(text, Some(Paint::Strong));
    }

    pub(super) fn push_text(&mut self, text: &str, paint: Option<Paint>) {
        self.push_wrapped("", text, paint);
    }

    /// Adds a label with its text; adds nothing if the text is empty.
    pub(super) fn push_field(&mut self, label: &str, text: &str, paint: Option<Paint>) {
        if !text.is_empty() {
            self.push_wrapped(&format!("{label:LABEL_WIDTH$} "), text, paint);
        }
    }

    /// Adds the shell command that must stay visible in a pane that is too short for the page (see
    /// [`Self::into_lines_keeping_command_visible`]). If the command only waits, the text above it describes the actual
    /// work, and so is never cut.
    pub(super) fn push_command_to_keep_visible(&mut self, shell_command: &str, is_wait_only_command: bool) {
        if is_wait_only_command {
            self.continued.clear();
        }
        let guard = shell_command
            .split_inclusive("&&\n")
            .next()
            .filter(|first| first.starts_with(": "));
        let (guard, rest) = shell_command.split_at(guard.map_or(0, str::len));
        let start = self.lines.len();
        self.push_command(guard);
        self.guard = Some(start..self.lines.len());
        self.push_command(rest);
    }

    /// The lines for a preview pane that does not scroll. If the command of [`Self::push_command_to_keep_visible`]
    /// would begin too far down, its check of shell variables is left out, and then the wrapped texts above it are
    /// shortened, the last one first.
    pub(super) fn into_lines_keeping_command_visible(mut self, height: usize) -> Vec<Line<'static>> {
        // The last line of the pane counts the rest.
        let latest = height.saturating_sub(COMMAND_START_LINES + 1);
        let Some(guard) = self.guard.filter(|guard| guard.end > latest) else {
            return self.lines;
        };
        let start = guard.start;
        self.lines.drain(guard);
        let above = self.continued.into_iter().rev().filter(|at| *at < start);
        for at in above.take(start.saturating_sub(latest)) {
            let rest = self.lines.remove(at);
            if let ([label, text], [_, rest]) = (&mut self.lines[at - 1].spans[..], &rest.spans[..]) {
                let room = self.width.saturating_sub(label.width());
                text.content = self.theme.clip(&format!("{text} {rest}"), room).into();
            }
        }
        self.lines
    }

    /// Adds a shell command, wrapped at the page's width so that it can still be pasted into a shell.
    pub(super) fn push_command(&mut self, shell_command: &str) {
        // The block's own line breaks were made for another width, so they are removed.
        let parts: Vec<&str> = shell_command.split(" \\\n").map(str::trim_start).collect();
        for line in parts.join(" ").lines() {
            let rows = command::wrap_command(&self.theme.mask_and_escape(line), self.width);
            self.lines.extend(rows.into_iter().map(Line::from));
        }
    }

    fn push_wrapped(&mut self, label: &str, text: &str, paint: Option<Paint>) {
        let label = self.theme.mask_and_escape(label);
        let indent = label.chars().count();
        let room = self.width.saturating_sub(indent).max(10);
        let options = textwrap::Options::new(room)
            .word_separator(textwrap::WordSeparator::AsciiSpace)
            .word_splitter(textwrap::WordSplitter::NoHyphenation);
        let plain = self.theme.mask_and_escape(text);
        // A long URL gets a whole row. Only one that is wider than the pane needs a second.
        let mut lines = Vec::new();
        for line in textwrap::wrap(&plain, options.clone().break_words(!plain.contains("https://"))) {
            if line.width() > self.width {
                lines.extend(textwrap::wrap(&line, &options).into_iter().map(String::from));
            } else {
                lines.extend((lines.is_empty() && line.width() > room).then(String::new));
                lines.push(line.into_owned());
            }
        }
        for (place, line) in lines.into_iter().enumerate() {
            let before = if place == 0 {
                label.clone()
            } else {
                self.continued.push(self.lines.len());
                " ".repeat(if line.width() > room { 0 } else { indent })
            };
            self.lines.push(Line::from(vec![
                Span::styled(before, self.theme.faint_style()),
                Span::styled(line, self.theme.style_for(paint)),
            ]));
        }
    }

    pub(super) fn push_line(&mut self, spans: Vec<Span<'static>>) {
        self.lines.push(Line::from(spans));
    }
}

/// Lines of text to draw, such as details or a dialog, and how far they are scrolled.
pub(super) struct Page {
    lines: Vec<Line<'static>>,
    scroll: usize,
    /// The text that says how to see the lines that do not fit.
    hint: &'static str,
}

impl Page {
    pub(super) fn new(lines: Vec<Line<'static>>, first_visible_line: usize) -> Self {
        Self {
            lines,
            scroll: first_visible_line,
            hint: "",
        }
    }

    pub(super) fn with_overflow_hint(self, hint: &'static str) -> Self {
        Self { hint, ..self }
    }

    pub(super) fn draw(&self, area: Rect, buffer: &mut Buffer, theme: &Theme) {
        let height = usize::from(area.height);
        let last = self.lines.len().saturating_sub(height);
        let scroll = self.scroll.min(last);
        let shown = self.lines.iter().skip(scroll).take(height);
        for (y, line) in (area.y..).zip(shown) {
            buffer.set_line(area.x, y, line, area.width);
        }
        if scroll < last && height > 1 {
            let more = format!(
                "{} {} more lines{}",
                theme.utf8_or_ascii("↓", "v"),
                self.lines.len() - scroll - height + 1,
                self.hint
            );
            let y = area.bottom() - 1;
            let line = Rect { y, height: 1, ..area };
            Clear.render(line, buffer);
            buffer.set_stringn(area.x, y, more, usize::from(area.width), theme.faint_style());
        }
    }
}
