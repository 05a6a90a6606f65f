//! The style of text on a terminal: characters, colours and width.
//!
//! The colours are from the 256 that are the same on all terminals. Each is legible on white and on black, and they
//! differ in blue and yellow and in brightness, which colour-blind people can see. Every colour comes with a sign or a
//! word of the same meaning.

use owo_colors::{OwoColorize, Style as Ink, XtermColors};

use crate::render::{Style, escape, node_rows, verdict_symbol};
use crate::report::{CellState, Judgement, PreflightAnswer, Severity, Verdict, VerifyAnswer};

/// The meaning of a text, which decides its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Paint {
    Good,
    /// Text about something that is at the limit of the skew policy.
    Limit,
    Bad,
    Newer,
    /// Text that is less important, or about something that was not checked.
    Faint,
    Strong,
}

impl Paint {
    pub(crate) const fn color(self) -> Option<XtermColors> {
        match self {
            Self::Good => Some(XtermColors::LochmaraBlue),
            Self::Limit => Some(XtermColors::PirateGold),
            Self::Bad => Some(XtermColors::Red),
            Self::Newer => Some(XtermColors::FuchsiaPink),
            Self::Faint => Some(XtermColors::Gray),
            Self::Strong => None,
        }
    }

    fn ansi_style(self) -> Ink {
        let ink = Ink::new();
        let ink = match self.color() {
            Some(color) => ink.color(color),
            None => ink,
        };
        match self {
            Self::Bad | Self::Newer | Self::Strong => ink.bold(),
            Self::Good | Self::Limit | Self::Faint => ink,
        }
    }

    pub(crate) const fn of_skew_state(state: CellState) -> Self {
        match state {
            CellState::Ok => Self::Good,
            CellState::AtLimit => Self::Limit,
            CellState::Behind => Self::Bad,
            CellState::Newer | CellState::Unknown => Self::Newer,
            CellState::NotJudged => Self::Faint,
        }
    }

    pub(crate) const fn of_verdict(verdict: Verdict) -> Self {
        match verdict {
            Verdict::Blocked => Self::Bad,
            Verdict::Unknown => Self::Newer,
            Verdict::Ready => Self::Good,
        }
    }

    /// The colour of the first line of a report. Without a target it shows today's state.
    pub(crate) fn of_headline(report: &Judgement) -> Self {
        match report.preflight_answer() {
            Some(PreflightAnswer::Stop) => return Self::Bad,
            Some(PreflightAnswer::Go)
                if report.verdict == Verdict::Ready
                    && report.in_policy == Some(true)
                    && report.first_control_plane_down_risk().is_none() =>
            {
                return Self::Good;
            }
            Some(PreflightAnswer::Go) => return Self::Limit,
            None => {}
        }
        match report.verify_answer() {
            Some(VerifyAnswer::NotDone) => return Self::Bad,
            Some(VerifyAnswer::Unknown) => return Self::Newer,
            Some(VerifyAnswer::Done) if report.in_policy != Some(true) => return Self::Limit,
            Some(VerifyAnswer::Done) | None => {}
        }
        match (report.verdict, &report.target, report.in_policy) {
            (_, None, Some(false)) => Self::Bad,
            (Verdict::Ready, _, Some(false)) => Self::Limit,
            (Verdict::Ready, ..) if !report.gate.passed => Self::Limit,
            (verdict, _, _) => Self::of_verdict(verdict),
        }
    }

    pub(crate) const fn of_severity(severity: Severity) -> Self {
        match severity {
            Severity::Blocker => Self::Bad,
            Severity::Warning => Self::Limit,
            Severity::Info => Self::Faint,
        }
    }
}

/// What the terminal can show.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TerminalStyle {
    color: bool,
    utf8: bool,
    /// The columns of the terminal; `None` if lines may have any length.
    pub(crate) width: Option<usize>,
}

impl TerminalStyle {
    pub(crate) fn new(style: &Style) -> Self {
        Self {
            color: style.color,
            utf8: style.utf8,
            width: style.width,
        }
    }

    /// This style without a limit for the width.
    pub(crate) const fn without_width_limit(self) -> Self {
        Self { width: None, ..self }
    }

    /// Escapes the characters of `text` that could control a terminal, and converts it to ASCII if the terminal lacks
    /// UTF-8.
    pub(crate) fn escape_for_terminal(self, text: &str) -> String {
        let visible = escape::visible(text);
        if self.utf8 {
            visible.into_owned()
        } else {
            escape::transliterate_to_ascii(&visible)
        }
    }

    /// Colours each line of `text`, which must be escaped already.
    pub(crate) fn colorize(self, text: &str, paint: Paint) -> String {
        if !self.color || text.is_empty() {
            return text.to_owned();
        }
        let lines = text
            .split('\n')
            .map(|line| line.style(paint.ansi_style()).to_string());
        lines.collect::<Vec<_>>().join("\n")
    }

    pub(crate) const fn supports_unicode_symbols(self) -> bool {
        self.utf8
    }

    /// The ellipsis that replaces text which was left out.
    pub(crate) const fn ellipsis(self) -> &'static str {
        if self.utf8 { "…" } else { "..." }
    }

    pub(crate) const fn skew_state_symbol_or_word(self, state: CellState) -> &'static str {
        if self.utf8 {
            node_rows::skew_state_symbol(state)
        } else {
            node_rows::skew_state_word(state)
        }
    }

    pub(crate) const fn verdict_symbol_or_word(self, verdict: Verdict) -> &'static str {
        if self.utf8 {
            verdict_symbol(verdict)
        } else {
            verdict.name()
        }
    }

    /// Breaks `text`, which is escaped already, at the terminal's width. All lines are indented by `margin`, and those
    /// after the first also by `hanging_indent`.
    pub(crate) fn wrap_to_terminal_width(self, text: &str, margin: usize, hanging_indent: usize) -> String {
        let first = " ".repeat(margin);
        let Some(width) = self.width else {
            return format!("{first}{text}");
        };
        let text = &mark_unbreakable_blanks(text);
        let rest = " ".repeat(margin + hanging_indent);
        let options = textwrap::Options::new(width.max(margin + hanging_indent + 20))
            .initial_indent(&first)
            .subsequent_indent(&rest)
            // A terminal wraps a long URL by itself, and it can then still be clicked or copied.
            .break_words(!text.contains("https://"))
            .word_splitter(textwrap::WordSplitter::NoHyphenation);
        textwrap::fill(text, options).replace(NO_BREAK, " ")
    }
}

/// Marks a blank at which a line must not break. Escaped text never contains this character.
const NO_BREAK: char = '\u{fffe}';

/// Marks the blanks in phrases that belong together: a pool and its size (`gpu (2 nodes)`), a step and its number.
fn mark_unbreakable_blanks(text: &str) -> String {
    let mut joined = String::with_capacity(text.len());
    let mut words = text.split(' ').peekable();
    while let Some(word) = words.next() {
        joined.push_str(word);
        if let Some(next) = words.peek() {
            let opens_count = |word: &str| {
                word.strip_prefix('(')
                    .is_some_and(|rest| rest.starts_with(char::is_numeric))
            };
            let is_share = opens_count(word) || opens_count(next);
            let is_step = matches!(word, "step" | "steps");
            joined.push(if (is_share || is_step) && !word.is_empty() {
                NO_BREAK
            } else {
                ' '
            });
        }
    }
    joined
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The relative luminance of one of the 256 colours, as WCAG defines it.
    fn luminance(color: u8) -> f64 {
        let level = |step: u8| {
            if step == 0 {
                0.0
            } else {
                f64::from(55 + 40 * u16::from(step))
            }
        };
        let [red, green, blue] = match color {
            16..=231 => [(color - 16) / 36, (color - 16) / 6 % 6, (color - 16) % 6].map(level),
            232..=255 => [f64::from(8 + 10 * u16::from(color - 232)); 3],
            _ => panic!("the first 16 colours are the user's own"),
        }
        .map(|channel| {
            let share = channel / 255.0;
            if share <= 0.040_45 {
                share / 12.92
            } else {
                ((share + 0.055) / 1.055).powf(2.4)
            }
        });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }

    #[test]
    fn every_colour_is_legible_on_white_and_on_black() {
        for paint in [Paint::Good, Paint::Limit, Paint::Bad, Paint::Newer, Paint::Faint] {
            let seen = luminance(u8::from(paint.color().unwrap()));
            assert!(1.05 / (seen + 0.05) >= 3.3, "{paint:?} on white");
            assert!((seen + 0.05) / 0.05 >= 3.3, "{paint:?} on black");
        }
    }

    #[test]
    fn text_breaks_by_columns_and_stays_whole_on_a_pipe() {
        let theme = |width| TerminalStyle {
            color: false,
            utf8: true,
            width,
        };
        let text = "節点 節点 節点 節点 節点 節点";
        assert_eq!(
            theme(Some(24)).wrap_to_terminal_width(text, 2, 2),
            "  節点 節点 節点 節点\n    節点 節点"
        );
        assert_eq!(
            theme(None).wrap_to_terminal_width(text, 2, 2),
            format!("  {text}")
        );
        let text = "on batch (3 nodes), web (1 node) in step 2";
        assert_eq!(
            theme(Some(20)).wrap_to_terminal_width(text, 0, 0),
            "on batch (3 nodes),\nweb (1 node) in\nstep 2"
        );
    }
}
