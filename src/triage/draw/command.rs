//! Wraps a shell command into rows, so that selecting them with the mouse and pasting them gives the same command.

use unicode_width::UnicodeWidthStr as _;

const INDENT: usize = 2;
/// How much further than its first row the continuation rows of a wrapped command are indented.
const HANGING_INDENT: usize = 4;

/// One character of a shell command, together with the backslash that escapes it, if any. A line break must not separate
/// them.
struct ShellChar {
    text: String,
    /// Whether a single quote is open after this character. A backslash would be literal there, and could not continue
    /// the line.
    is_quoted: bool,
}

/// Wraps a shell command into rows. Each row that is continued has `\` in the last column, because a terminal would copy
/// the blanks after an earlier one.
pub(super) fn wrap_command(line: &str, width: usize) -> Vec<String> {
    let indent = INDENT + line.len() - line.trim_start().len();
    let shell_chars = split_shell_chars(line.trim());
    let words: Vec<&[ShellChar]> = shell_chars.split(|it| it.text == " " && !it.is_quoted).collect();
    let texts: Vec<String> = (words.iter())
        .map(|word| word.iter().map(|it| &*it.text).collect())
        .collect();
    let mut rows: Vec<String> = Vec::new();
    for (place, (word, text)) in words.iter().zip(&texts).enumerate() {
        let next = texts.get(place + 1);
        let room = width - next.map_or(0, |_| " \\".len());
        let value =
            next.filter(|next| text.starts_with('-') && !text.contains('=') && !next.starts_with('-'));
        let pair = value.map(|value| text.width() + 1 + value.width());
        let needed = pair
            .filter(|pair| indent + HANGING_INDENT + pair <= room)
            .unwrap_or(text.width());
        match rows.last_mut() {
            Some(row) if row.width() + 1 + needed <= room => row.extend([" ", text]),
            Some(_) => rows.extend(wrap_word_with_best_indent(
                word,
                indent + HANGING_INDENT,
                width - 1,
            )),
            None => rows = wrap_word_with_best_indent(word, indent, width - 1),
        }
    }
    for row in rows.iter_mut().rev().skip(1) {
        let blanks = " ".repeat(width.saturating_sub(row.width() + 1));
        row.extend([&blanks, "\\"]);
    }
    rows
}

fn split_shell_chars(line: &str) -> Vec<ShellChar> {
    let (mut shell_chars, mut quote, mut chars) = (Vec::new(), None, line.chars());
    while let Some(c) = chars.next() {
        let mut text = c.to_string();
        match (quote, c) {
            (None | Some('"'), '\\') => text.extend(chars.next()),
            (None, '\'' | '"') => quote = Some(c),
            (Some(open), _) if open == c => quote = None,
            _ => {}
        }
        let is_quoted = quote == Some('\'');
        shell_chars.push(ShellChar { text, is_quoted });
    }
    shell_chars
}

/// Lays out a shell word that begins a new row of a wrapped command, on several rows if it is too long. It is indented by
/// less than `max_indent` if that saves a row, or if a row would otherwise end with padding inside the word, which the
/// shell would read as two words.
fn wrap_word_with_best_indent(word: &[ShellChar], max_indent: usize, row_width: usize) -> Vec<String> {
    let has_gap = |rows: &[String]| rows.iter().rev().skip(1).any(|row| row.width() < row_width);
    let layouts = (1..=max_indent)
        .rev()
        .map(|indent| cut_word_into_rows(word, indent, row_width));
    layouts
        .min_by_key(|rows| (has_gap(rows), rows.len()))
        .unwrap_or_default()
}

/// Cuts a long shell word into rows of at most `row_width` columns. Only the first row is indented.
fn cut_word_into_rows(word: &[ShellChar], indent: usize, row_width: usize) -> Vec<String> {
    let (mut rows, mut row, mut quote) = (Vec::new(), " ".repeat(indent), "");
    for shell_char in word {
        if row.width() + shell_char.text.width() + usize::from(shell_char.is_quoted) > row_width {
            rows.push(std::mem::replace(&mut row, quote.to_owned()) + quote);
        }
        row += &shell_char.text;
        quote = if shell_char.is_quoted { "'" } else { "" };
    }
    rows.push(row);
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flag_stays_with_its_value_and_only_a_word_longer_than_a_row_is_cut() {
        let line = "kubectl drain w-1 --context prod -l 'zone in (north, east, south, west)' a-name-that-just-fits-a-row";
        let expected = [
            r"  kubectl drain w-1          \",
            r"      --context prod -l      \",
            r"      'zone in (north, east,'\",
            r"' south, west)'              \",
            r"  a-name-that-just-fits-a-row",
        ];
        assert_eq!(wrap_command(line, 30), expected);
        assert_eq!(wrap_command(line, line.len() + 2), [format!("  {line}")]);
    }

    #[test]
    fn a_cut_may_meet_a_quote_an_escape_or_a_wide_character() {
        for end in ["='a b'", r#""it's\"\$""#, r"'a'\''b'", "'東京'"] {
            for length in 0..70 {
                let line = format!("kubectl {}{end} last", "x".repeat(length));
                let rows = wrap_command(&line, 20);
                assert!(
                    rows.iter().rev().skip(1).all(|row| row.width() == 20),
                    "{rows:#?}"
                );
                let mut pasted = shlex::split(&rows.join("\n")).unwrap();
                // Unlike a shell, shlex makes an empty word of a break between blanks.
                pasted.retain(|word| !word.is_empty());
                assert_eq!(Some(pasted), shlex::split(&line), "{rows:#?}");
            }
        }
    }
}
