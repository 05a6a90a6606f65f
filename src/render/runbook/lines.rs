//! Paragraphs, checkboxes and code blocks in lines that a ticket can show.

use std::io::{self, Write};

use crate::advice::Part;
use crate::render::escape::visible;
use crate::render::markdown::text::{link, prose};

/// The most names in a sentence.
pub(super) const NAMES: usize = 10;

/// In a longer paragraph, the next sentence begins a line. Many tickets keep line breaks, so a sentence is broken
/// only if it is longer than this by itself, as a list of names can be.
const WIDTH: usize = 190;

/// A longer word from the cluster is shortened.
const LONGEST_WORD: usize = 120;

/// A sentence with text from the cluster, as Markdown.
pub(super) fn text(sentence: &str) -> String {
    let words: Vec<String> = sentence.split(' ').map(shortened).collect();
    prose(&words.join(" "))
}

pub(super) fn shortened(word: &str) -> String {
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

/// A link with a text of ours.
pub(super) fn linked(name: &str, address: &str) -> String {
    format!("[{name}]({})", link(address).trim_matches(['<', '>']))
}

/// Whether a word can begin a line without starting a list, a heading or a code block.
fn may_begin(word: &str) -> bool {
    let is_list_number = matches!(word.trim_start_matches(|c: char| c.is_ascii_digit()), "." | ")");
    let word = word.strip_prefix("**").unwrap_or(word);
    let word = word.strip_prefix(['`', '(']).unwrap_or(word);
    !is_list_number && word.starts_with(|c: char| c.is_alphanumeric() || c == '[')
}

/// Writes Markdown after `first`, and more lines of it after `indent`.
pub(super) fn wrapped(first: &str, indent: &str, markdown: &str, out: &mut dyn Write) -> io::Result<()> {
    write!(out, "{first}")?;
    let mut length = first.len();
    let words: Vec<&str> = markdown.split(' ').collect();
    let sentences = words.chunk_by(|last, next| !last.ends_with('.') || !may_begin(next));
    let pieces = sentences.flat_map(|sentence| {
        let fits = own_length(&sentence.join(" ")) < WIDTH;
        sentence.chunk_by(move |_, next| fits || !may_begin(next))
    });
    for (place, piece) in pieces.enumerate() {
        let piece = piece.join(" ");
        let own = own_length(&piece);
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

/// The length without the addresses of links, which are not shown.
fn own_length(text: &str) -> usize {
    let words = text.split_inclusive(' ');
    words
        .map(|word| word.find("https://").unwrap_or(word.len()))
        .sum()
}

pub(super) fn paragraph(markdown: &str, out: &mut dyn Write) -> io::Result<()> {
    wrapped("\n", "", markdown, out)
}

pub(super) fn checkbox(markdown: &str, out: &mut dyn Write) -> io::Result<()> {
    wrapped("\n- [ ] ", "  ", markdown, out)
}

/// A checkbox whose text is the beginning of these parts, up to a list or a block.
pub(super) fn item(all: &[Part], out: &mut dyn Write) -> io::Result<()> {
    let [Part::Instruction(lines), rest @ ..] = all else {
        return parts(all, out);
    };
    let (lead, list) = lines.split_at(lines.iter().take_while(|it| !it.starts_with("- ")).count());
    checkbox(&lead.join(" "), out)?;
    instruction(list, out)?;
    parts(rest, out)
}

/// Instructions and blocks below a checkbox.
pub(super) fn parts(parts: &[Part], out: &mut dyn Write) -> io::Result<()> {
    for part in parts {
        match part {
            Part::Instruction(lines) if lines.is_empty() => {}
            Part::Instruction(lines) => {
                writeln!(out)?;
                instruction(lines, out)?;
            }
            Part::Block(commands) => block(commands, out)?,
        }
    }
    Ok(())
}

/// The lines of an instruction below a checkbox. One that begins with a dash is an item of a list.
fn instruction(lines: &[String], out: &mut dyn Write) -> io::Result<()> {
    let mut is_in_list = false;
    for line in lines {
        let is_item = line.starts_with("- ");
        if is_in_list && !is_item {
            writeln!(out)?;
        }
        is_in_list = is_item;
        wrapped("  ", if is_item { "    " } else { "  " }, line, out)?;
    }
    Ok(())
}

pub(super) fn block(commands: &str, out: &mut dyn Write) -> io::Result<()> {
    let longest = commands.split(|c| c != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(3.max(longest + 1));
    writeln!(out, "\n  {fence}sh")?;
    for line in commands.lines() {
        writeln!(out, "  {}", visible(line))?;
    }
    writeln!(out, "  {fence}")
}
