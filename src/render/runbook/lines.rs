//! Paragraphs, checkboxes and code blocks in lines that a ticket can show.

use std::io::{self, Write};

use crate::advice::Part;
use crate::render::escape::visible;
use crate::render::markdown::text::{escape_prose, link_if_url};

/// How many nodes or pools a sentence of the runbook names. The others are only counted.
pub(super) const NAMES: usize = 10;

/// The line length after which the next sentence of a paragraph begins a new line. Many tickets keep line breaks, so
/// a sentence is broken only if it is longer than this by itself, as a list of names can be.
const WIDTH: usize = 190;

/// The number of characters after which a word from the cluster is cut.
const LONGEST_WORD: usize = 120;

/// Converts a sentence with text from the cluster to Markdown, and cuts very long words.
pub(super) fn escape_sentence_for_markdown(sentence: &str) -> String {
    let words: Vec<String> = sentence.split(' ').map(truncate_very_long_word).collect();
    escape_prose(&words.join(" "))
}

pub(super) fn truncate_very_long_word(word: &str) -> String {
    match word.char_indices().nth(LONGEST_WORD) {
        Some((end, _)) => format!("{}…", &word[..end]),
        None => word.to_owned(),
    }
}

/// The text with its first letter in upper case, unless that begins a name such as `kube-proxy`.
pub(super) fn capitalized(text: &str) -> String {
    match text.split_at_checked(1) {
        Some((first, rest)) if !text.starts_with("kube") => first.to_uppercase() + rest,
        _ => text.to_owned(),
    }
}

/// A Markdown link. `link_text` is not escaped, so it must be our own text.
pub(super) fn markdown_link(link_text: &str, address: &str) -> String {
    format!("[{link_text}]({})", link_if_url(address).trim_matches(['<', '>']))
}

/// Whether a word can begin a line without starting a list, a heading or a code block.
fn is_safe_at_markdown_line_start(word: &str) -> bool {
    let is_list_number = matches!(word.trim_start_matches(|c: char| c.is_ascii_digit()), "." | ")");
    let word = word.strip_prefix("**").unwrap_or(word);
    let word = word.strip_prefix(['`', '(']).unwrap_or(word);
    !is_list_number && word.starts_with(|c: char| c.is_alphanumeric() || c == '[')
}

/// Writes Markdown and breaks long lines. The first line begins with `first_line_prefix`, and the others with `indent`.
pub(super) fn write_wrapped(
    first_line_prefix: &str,
    indent: &str,
    markdown: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    write!(out, "{first_line_prefix}")?;
    let mut length = first_line_prefix.len();
    let words: Vec<&str> = markdown.split(' ').collect();
    let sentences =
        words.chunk_by(|last, next| !last.ends_with('.') || !is_safe_at_markdown_line_start(next));
    let pieces = sentences.flat_map(|sentence| {
        let fits = length_without_urls(&sentence.join(" ")) < WIDTH;
        sentence.chunk_by(move |_, next| fits || !is_safe_at_markdown_line_start(next))
    });
    for (place, piece) in pieces.enumerate() {
        let piece = piece.join(" ");
        let own = length_without_urls(&piece);
        if place > 0 && length + own >= WIDTH {
            write!(out, "\n{indent}")?;
            length = indent.len();
        } else if place > 0 {
            write!(out, " ")?;
        }
        write!(out, "{piece}")?;
        length += own + 1;
    }
    writeln!(out)
}

/// The length of a text without the addresses of its links, which are not shown.
fn length_without_urls(text: &str) -> usize {
    let words = text.split_inclusive(' ');
    words
        .map(|word| word.find("https://").unwrap_or(word.len()))
        .sum()
}

pub(super) fn write_paragraph(markdown: &str, out: &mut dyn Write) -> io::Result<()> {
    write_wrapped("\n", "", markdown, out)
}

pub(super) fn write_checkbox(markdown: &str, out: &mut dyn Write) -> io::Result<()> {
    write_wrapped("\n- [ ] ", "  ", markdown, out)
}

/// Writes a Markdown checkbox for a task. Its label is the first instruction, up to its first list item. All other
/// instructions and commands are written below it.
pub(super) fn write_checkbox_with_instructions(all_parts: &[Part], out: &mut dyn Write) -> io::Result<()> {
    let [Part::Instruction(lines), rest @ ..] = all_parts else {
        return write_instructions_and_commands(all_parts, out);
    };
    let (lead, list) = lines.split_at(lines.iter().take_while(|it| !it.starts_with("- ")).count());
    write_checkbox(&lead.join(" "), out)?;
    write_instruction(list, out)?;
    write_instructions_and_commands(rest, out)
}

/// Writes instructions and blocks of commands below a checkbox.
pub(super) fn write_instructions_and_commands(parts: &[Part], out: &mut dyn Write) -> io::Result<()> {
    for part in parts {
        match part {
            Part::Instruction(lines) if lines.is_empty() => {}
            Part::Instruction(lines) => {
                writeln!(out)?;
                write_instruction(lines, out)?;
            }
            Part::Block(commands) => write_shell_block(commands, out)?,
        }
    }
    Ok(())
}

/// Writes the lines of an instruction below a checkbox. A line that begins with a dash is an item of a list.
fn write_instruction(lines: &[String], out: &mut dyn Write) -> io::Result<()> {
    let mut is_in_list = false;
    for line in lines {
        let is_item = line.starts_with("- ");
        if is_in_list && !is_item {
            writeln!(out)?;
        }
        is_in_list = is_item;
        write_wrapped("  ", if is_item { "    " } else { "  " }, line, out)?;
    }
    Ok(())
}

pub(super) fn write_shell_block(commands: &str, out: &mut dyn Write) -> io::Result<()> {
    let longest = commands.split(|c| c != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(3.max(longest + 1));
    writeln!(out, "\n  {fence}sh")?;
    for line in commands.lines() {
        writeln!(out, "  {}", visible(line))?;
    }
    writeln!(out, "  {fence}")
}
