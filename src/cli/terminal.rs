//! The terminal: its size, whether it shows colour, and whether characters beyond ASCII may be used. Only this file
//! detects them; the renderers get the result.

use std::ffi::OsString;
use std::io::IsTerminal;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Color {
    /// Colour is used if the terminal and the environment variables allow it.
    Auto,
    Always,
    Never,
}

/// What standard output is connected to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Terminal {
    /// The width in columns; `None` if standard output is not a terminal.
    pub(super) width: Option<usize>,
    /// The height in rows; `None` if standard output is not a terminal.
    pub(super) height: Option<usize>,
    /// Whether standard output is a terminal that understands escape codes.
    pub(super) shows_color: bool,
    /// Whether the locale is UTF-8.
    pub(super) utf8: bool,
}

impl Terminal {
    pub(super) fn of_stdout() -> Self {
        let is_terminal = std::io::stdout().is_terminal();
        let size = is_terminal
            .then(|| terminal_size::terminal_size_of(std::io::stdout()))
            .flatten();
        Self {
            width: size.map(|(columns, _)| usize::from(columns.0)).filter(|n| *n > 0),
            height: size.map(|(_, rows)| usize::from(rows.0)).filter(|n| *n > 0),
            shows_color: is_terminal && enable_escape_codes(),
            utf8: is_locale_utf8(|name| std::env::var_os(name)),
        }
    }
}

/// Enables escape codes, and returns whether they work. A Windows console prints them as text until they are enabled,
/// which an old console does not support. The terminal of Git Bash is no console, and sets `TERM`.
fn enable_escape_codes() -> bool {
    anstyle_query::windows::enable_ansi_colors().unwrap_or(true) || anstyle_query::term_supports_ansi_color()
}

/// Whether to use colour: the flag decides, then `NO_COLOR` (if it is set at all, as in kubectl), then
/// `CLICOLOR_FORCE`, then the terminal.
pub(super) fn should_use_color(
    flag: Color,
    is_terminal: bool,
    read_env_var: impl Fn(&str) -> Option<OsString>,
) -> bool {
    match flag {
        Color::Always => true,
        Color::Never => false,
        Color::Auto => {
            if read_env_var("NO_COLOR").is_some() {
                return false;
            }
            if read_env_var("CLICOLOR_FORCE").is_some_and(|value| !value.is_empty() && value != "0") {
                return true;
            }
            is_terminal && read_env_var("TERM").is_none_or(|term| term != "dumb")
        }
    }
}

/// Whether the locale is UTF-8. As POSIX defines it, the first of `LC_ALL`, `LC_CTYPE` and `LANG` that is set decides.
/// Windows has no such variables and prints UTF-8.
pub(super) fn is_locale_utf8(read_env_var: impl Fn(&str) -> Option<OsString>) -> bool {
    let set = ["LC_ALL", "LC_CTYPE", "LANG"]
        .into_iter()
        .filter_map(read_env_var)
        .find(|value| !value.is_empty());
    match set {
        Some(locale) => {
            let locale = locale.to_string_lossy().to_ascii_lowercase();
            locale.contains("utf-8") || locale.contains("utf8")
        }
        None => cfg!(windows) || cfg!(target_os = "macos"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn environment<'a>(pairs: &'a [(&'a str, &'a str)]) -> impl Fn(&str) -> Option<OsString> + 'a {
        move |name| {
            pairs
                .iter()
                .find(|(key, _)| *key == name)
                .map(|(_, value)| OsString::from(value))
        }
    }

    #[test]
    fn colour_follows_flag_environment_and_terminal_in_that_order() {
        let auto =
            |terminal, pairs: &[(&str, &str)]| should_use_color(Color::Auto, terminal, environment(pairs));
        assert!(auto(true, &[]));
        assert!(auto(true, &[("TERM", "xterm")]));
        assert!(!auto(false, &[]));
        assert!(!auto(true, &[("TERM", "dumb")]));
        assert!(!auto(true, &[("NO_COLOR", "")]));
        assert!(!auto(true, &[("NO_COLOR", "0"), ("CLICOLOR_FORCE", "1")]));
        assert!(auto(false, &[("CLICOLOR_FORCE", "1")]));
        assert!(!auto(false, &[("CLICOLOR_FORCE", "0")]));
        assert!(should_use_color(
            Color::Always,
            false,
            environment(&[("NO_COLOR", "1")])
        ));
        assert!(!should_use_color(
            Color::Never,
            true,
            environment(&[("CLICOLOR_FORCE", "1")])
        ));
    }

    #[test]
    fn the_first_locale_variable_that_is_set_decides() {
        assert!(is_locale_utf8(environment(&[("LANG", "de_DE.UTF-8")])));
        assert!(is_locale_utf8(environment(&[
            ("LC_CTYPE", "C.utf8"),
            ("LANG", "C")
        ])));
        assert!(!is_locale_utf8(environment(&[
            ("LC_ALL", "C"),
            ("LANG", "de_DE.UTF-8")
        ])));
        assert!(is_locale_utf8(environment(&[
            ("LC_ALL", ""),
            ("LANG", "en_US.UTF-8")
        ])));
        assert!(!is_locale_utf8(environment(&[("LC_ALL", "POSIX")])));
    }
}
