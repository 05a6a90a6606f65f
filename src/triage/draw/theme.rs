//! Signs, colours and escapes of the table, for the screen buffer.

use std::sync::{PoisonError, RwLock};

use ratatui::style::{Color, Modifier, Style};
use ratatui::text::Span;
use unicode_width::{UnicodeWidthChar as _, UnicodeWidthStr as _};

use crate::collect::masking::SecretMasker;
use crate::render;
use crate::render::terminal_style::{Paint, TerminalStyle};
use crate::report::CellState;

/// What the terminal can show: colours, and characters beyond ASCII.
#[derive(Clone, Copy, Debug)]
pub struct Theme {
    color: bool,
    utf8: bool,
    text: TerminalStyle,
    masker: Option<&'static RwLock<SecretMasker>>,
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
    pub(crate) fn with_credential_masker(self, masker: &'static RwLock<SecretMasker>) -> Self {
        Self {
            masker: Some(masker),
            ..self
        }
    }

    /// `text` as it is safe to draw: with credentials masked, control characters escaped, and only characters that the
    /// terminal can show.
    pub(super) fn mask_and_escape(&self, text: &str) -> String {
        match self.masker {
            Some(masker) => {
                let masker = masker.read().unwrap_or_else(PoisonError::into_inner);
                let masked = masker.mask_report(text.as_bytes().to_vec());
                self.text.escape_for_terminal(&String::from_utf8_lossy(&masked))
            }
            None => self.text.escape_for_terminal(text),
        }
    }

    /// The first text if the terminal can show UTF-8, else the second, which is ASCII.
    pub(super) const fn utf8_or_ascii<'a>(&self, utf8: &'a str, ascii: &'a str) -> &'a str {
        if self.utf8 { utf8 } else { ascii }
    }

    pub(super) const fn can_show_utf8(&self) -> bool {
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

    /// A span with this colour, and with `text` made safe to draw: credentials are masked and control characters escaped.
    pub(super) fn escaped_span(&self, text: &str, paint: Option<Paint>) -> Span<'static> {
        Span::styled(self.mask_and_escape(text), self.style_for(paint))
    }

    pub(super) fn symbol_for_skew_state(&self, state: CellState) -> &'static str {
        self.text.skew_state_symbol_or_word(state)
    }

    /// `text`, made safe to draw and wrapped at this width in the same way as in `-o table`.
    pub(super) fn escape_and_wrap(&self, text: &str, width: usize) -> String {
        let mut style = self.text;
        style.width = Some(width);
        style.wrap_to_terminal_width(&self.mask_and_escape(text), 0, 2)
    }

    /// Shortens a text to this width, with dots at the end. A number is never cut in the middle, because its first digits
    /// would read as another number.
    pub(super) fn clip(&self, text: &str, width: usize) -> String {
        if text.width() <= width {
            return text.to_owned();
        }
        let dots = self.text.ellipsis();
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
