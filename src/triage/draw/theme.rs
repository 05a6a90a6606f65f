//! Signs, colours and escapes of the table, for the screen buffer.

use std::sync::{PoisonError, RwLock};

use ratatui::style::{Color, Modifier, Style};
use ratatui::text::Span;
use unicode_width::{UnicodeWidthChar as _, UnicodeWidthStr as _};

use crate::collect::masking::Masker;
use crate::render;
use crate::render::terminal_style::{Paint, TerminalStyle};
use crate::report::CellState;

/// What the terminal can show: colours, and characters beyond ASCII.
#[derive(Clone, Copy, Debug)]
pub struct Theme {
    color: bool,
    utf8: bool,
    text: TerminalStyle,
    masker: Option<&'static RwLock<Masker>>,
}

impl Theme {
    pub fn new(color: bool, utf8: bool) -> Self {
        let style = render::Style {
            color,
            utf8,
            ..render::Style::default()
        };
        Self {
            color,
            utf8,
            text: TerminalStyle::new(&style),
            masker: None,
        }
    }

    /// This theme, but masking these credentials in every text.
    #[must_use]
    pub(crate) fn with_credential_masker(self, masker: &'static RwLock<Masker>) -> Self {
        Self {
            masker: Some(masker),
            ..self
        }
    }

    /// `text`, escaped and with only those characters that can be shown.
    pub(super) fn printable(&self, text: &str) -> String {
        match self.masker {
            Some(masker) => {
                let masker = masker.read().unwrap_or_else(PoisonError::into_inner);
                let masked = masker.mask_report(text.as_bytes().to_vec());
                self.text.plain(&String::from_utf8_lossy(&masked))
            }
            None => self.text.plain(text),
        }
    }

    /// The first text if the terminal can show UTF-8, else the second, which is ASCII.
    pub(super) const fn utf8_or_ascii<'a>(&self, utf8: &'a str, ascii: &'a str) -> &'a str {
        if self.utf8 { utf8 } else { ascii }
    }

    pub(super) const fn is_utf8(&self) -> bool {
        self.utf8
    }

    pub(super) fn style_for(&self, paint: Option<Paint>) -> Style {
        let Some(paint) = paint else {
            return Style::new();
        };
        let style = match paint.color() {
            Some(color) if self.color => Style::new().fg(Color::Indexed(u8::from(color))),
            _ => Style::new(),
        };
        match paint {
            Paint::Bad | Paint::Newer | Paint::Strong => style.add_modifier(Modifier::BOLD),
            _ => style,
        }
    }

    pub(super) fn faint_style(&self) -> Style {
        self.style_for(Some(Paint::Faint))
    }

    /// Escapes a text and adds its colour.
    pub(super) fn span(&self, text: &str, paint: Option<Paint>) -> Span<'static> {
        Span::styled(self.printable(text), self.style_for(paint))
    }

    pub(super) fn symbol_for_state(&self, state: CellState) -> &'static str {
        self.text.mark(state)
    }

    /// `text`, escaped and broken at this width as the table does it.
    pub(super) fn escape_and_wrap(&self, text: &str, width: usize) -> String {
        let mut style = self.text;
        style.width = Some(width);
        style.wrapped(&self.printable(text), 0, 2)
    }

    /// Shortens a text to this width, with dots at the end. A number is left out whole, since its start is another number.
    pub(super) fn clip(&self, text: &str, width: usize) -> String {
        if text.width() <= width {
            return text.to_owned();
        }
        let dots = self.text.dots();
        let room = width.saturating_sub(dots.width());
        let mut clipped = String::new();
        let mut used = 0;
        for c in text.chars() {
            used += c.width().unwrap_or(0);
            if used > room {
                break;
            }
            clipped.push(c);
        }
        let is_of_number = |c: char| c.is_ascii_digit() || c == '.' || c == ',';
        let rest = text[clipped.len()..].trim_start_matches(['.', ',']);
        if rest.starts_with(|c: char| c.is_ascii_digit()) {
            clipped.truncate(clipped.trim_end_matches(is_of_number).len());
        }
        if width >= dots.width() {
            clipped.push_str(dots);
        }
        clipped
    }
}
