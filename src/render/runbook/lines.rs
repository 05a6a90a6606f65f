//! Paragraphs, checkboxes and code blocks in lines that a ticket can show.

use std::io::{self, Write};

use crate::advice::Part;
use crate::render::escape::visible;
use crate::render::markdown::text::{escape_prose, link_if_url};

/// The most names in a sentence.
pub(super) const NAMES: usize = 10;

/// The line length after which the next sentence of a paragraph begins a new line. Many tickets keep line breaks, so
/// a sentence is broken only if it is longer than this by itself, as a list of names can be.
const WIDTH: usize = 190;

/// The number of characters after which a word from the cluster is cut.
const LONGEST_WORD: usize = 120;

/// Converts a sentence with text from the cluster to Markdown, and cuts very long words.
pub(super) fn escape_sentence(sentence: &str) -> String {
    let words: Vec<String> = sentence.split(' ').map(shortened_word).collect();
    escape_prose(&words.join(" "))
}

pub(super) fn shortened_word(word: &str) -> String {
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

/// A Markdown link. `name` is not escaped, so it must be our own text.
pub(super) fn markdown_link(name: &str, address: &str) -> String {
    format!("[{name}]({})", link_if_url(address).trim_matches(['<', '>']))
}

/// Whether a word can begin a line without starting a list, a heading or a code block.
fn may_begin_line(word: &str) -> bool {
    let is_list_number = matches!(word.trim_start_matches(|c: char| c.is_ascii_digit()), "." | ")");
    let word = word.strip_prefix("**").unwrap_or(word);
    let word = word.strip_prefix(['`', '(']).unwrap_or(word);
    !is_list_number && word.starts_with(|c: char| c.is_alphanumeric() || c == '[')
}

/// Writes Markdown and breaks long lines. The first line begins with `first`, and the others with `indent`.
pub(super) fn write_wrapped(
    first: &str,
    indent: &str,
    markdown: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    write!(out, "{first}")?;
    let mut length = first.len();
    let words: Vec<&str> = markdown.split(' ').collect();
    let sentences = words.chunk_by(|last, next| !last.ends_with('.') || !may_begin_line(next));
    let pieces = sentences.flat_map(|sentence| {
        let fits = visible_length(&sentence.join(" ")) < WIDTH;
        sentence.chunk_by(move |_, next| fits || !may_begin_line(next))
    });
    for (place, piece) in pieces.enumerate() {
        let piece = piece.join(" ");
        let own = visible_length(&piece);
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
fn visible_length(text: &str) -> usize {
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

/// Writes a checkbox whose text is the beginning of these parts, up to a list or a block, and the rest below it.
pub(super) fn write_checkbox_with_parts(all_parts: &[Part], out: &mut dyn Write) -> io::Result<()> {
    let [Part::Instruction(lines), rest @ ..] = all_parts else {
        return write_parts(all_parts, out);
    };
    let (lead, list) = lines.split_at(lines.iter().take_while(|it| !it.starts_with("- ")).count());
    write_checkbox(&lead.join(" "), out)?;
    write_instruction(list, out)?;
    write_parts(rest, out)
}

/// Writes instructions and blocks of commands below a checkbox.
pub(super) fn write_parts(parts: &[Part], out: &mut dyn Write) -> io::Result<()> {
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
