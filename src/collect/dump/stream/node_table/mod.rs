//! Reads the table that `kubectl get nodes` prints. People paste it with shifted columns, so a [`row`] is read by its
//! words and not by their positions. They also lose, join and leave out lines, so what is not understood is a gap:
//!
//! - anywhere, a line that looks like a row and gives no node, unless the node is read elsewhere;
//! - on the line of a row or of the header, anything of another row;
//! - next to a row, a piece of a row or a mark of omission;
//! - directly below a row, a line that starts like one, or a remark in brackets;
//! - between two rows, anything but a prompt, a comment, a warning or a line that ends with a colon.
//!
//! [`shape`] tells these apart.

mod row;
mod shape;

use serde_json::Value;

use crate::collect::dump::error::At;

const HEADER: &str = "NAMESTATUSROLESAGEVERSION";
/// How many bytes of a line are kept until the next line shows whether it was a damaged row.
const MAX_KEPT_LINE_BYTES: usize = 512;
/// The value of `OpenTable::step` directly after a header: the first row may be any number of lines below it.
const ANY_STEP: u64 = u64::MAX;

/// What a line contributes to a table of nodes.
#[derive(Debug, PartialEq)]
pub(super) enum Part {
    /// A node, as the object that the row stands for.
    Node(Value),
    /// This line or the one before it may stand for nodes that are not read.
    Damage(At),
    /// This line or the one before it may stand for nodes that are not read, and its bytes are not UTF-8.
    NotUtf8(At),
    /// The second line of a header that was wrapped.
    Wrapped,
}

impl Part {
    /// The part for a line that is not read but may stand for nodes: `NotUtf8` or `Damage`.
    fn for_unread_line(words: &[&str], at: &At) -> Self {
        if shape::is_not_utf8(words) {
            Self::NotUtf8(at.clone())
        } else {
            Self::Damage(at.clone())
        }
    }
}

/// Reads tables of `kubectl get nodes` line by line, and keeps the state between the lines.
pub(super) struct Table {
    /// Whether rows count without a header, as `--no-headers` prints them.
    accepts_bare_rows: bool,
    open: Option<OpenTable>,
    /// The last line and its place, if it is no part of a table of nodes.
    previous: Option<(Vec<u8>, At)>,
    /// Whether the line in `previous` is other text directly below a row.
    is_interrupted: bool,
}

#[derive(Clone, Copy)]
struct OpenTable {
    is_nodes: bool,
    /// The number of the table's last line. `step` is how many lines below it the next row is expected, because a copy
    /// from a web page doubles every line break.
    last: u64,
    step: u64,
    /// How many words precede the header on its line, such as the time in a log.
    margin: usize,
    /// Whether the table's last columns are on lines of their own.
    is_folded: bool,
    tail: HeaderEnd,
}

/// How a header ends. It tells whether what follows the columns of a row stands for more columns, or for another row.
#[derive(Clone, Copy)]
enum HeaderEnd {
    /// There is no header.
    Unknown,
    Version,
    Runtime,
    /// The header ends with another column: that of the labels, or a column of `-o wide` before the last.
    Other,
    Dots,
}

impl OpenTable {
    const fn new(
        is_node_table: bool,
        last_line_number: u64,
        lines_per_row: u64,
        words_before_header: usize,
    ) -> Self {
        Self {
            is_nodes: is_node_table,
            last: last_line_number,
            step: lines_per_row,
            margin: words_before_header,
            is_folded: false,
            tail: HeaderEnd::Unknown,
        }
    }

    const fn is_next_line(self, number: u64) -> bool {
        number <= self.last.saturating_add(self.step)
    }

    fn advanced_to_line(self, number: u64) -> Self {
        Self {
            last: number,
            step: if self.is_next_line(number) {
                (number - self.last).max(1)
            } else {
                self.step
            },
            ..self
        }
    }
}

/// Whether a line may be a header or look like a row. Most lines of a log are neither.
fn may_be_header_or_row(line: &[u8]) -> bool {
    let has = |word: &[u8]| memchr::memmem::find(line, word).is_some();
    has(b"NAME") || has(b"Ready") || has(b"Unknown")
}

/// The name of the node, if a line looks like a row; empty if it shows none for certain.
pub(in crate::collect::dump) fn row_name(line: &[u8]) -> Option<String> {
    let line = may_be_header_or_row(line).then(|| String::from_utf8_lossy(line))?;
    shape::row_name(&shape::words(&line)).map(str::to_owned)
}

/// Follows a table of only NAME and VERSION, as `-o custom-columns` prints it. Its rows are never read as nodes: the
/// version may be one that is wanted, and not the one that runs.
#[derive(Default)]
pub(in crate::collect::dump) struct VersionTable {
    is_open: bool,
}

impl VersionTable {
    /// Takes the next line, and returns the name in it if it is a row of a table of NAME and VERSION.
    pub(in crate::collect::dump) fn name_in_next_line(&mut self, line: &[u8]) -> Option<String> {
        let line = (self.is_open || line.contains(&b'V') && may_be_header_or_row(line))
            .then(|| String::from_utf8_lossy(line))?;
        let words = shape::words(&line);
        let is_value = |word: &str| word.starts_with('<') || word.contains(|c: char| c.is_ascii_digit());
        match words[..] {
            ["NAME", "VERSION"] => self.is_open = true,
            [name, version] if self.is_open && shape::is_name(name) && is_value(version) => {
                return Some(name.to_owned());
            }
            _ => self.is_open &= words.len() < 2 || shape::is_decoration_or_warning(&line, &words),
        }
        None
    }
}

/// Whether a line is the header of a table, or looks like a row of nodes.
pub(super) fn is_header_or_node_row(line: &[u8]) -> bool {
    may_be_header_or_row(line) && {
        let line = String::from_utf8_lossy(line);
        let words = shape::words(&line);
        words.windows(2).any(|pair| pair == ["NAME", "STATUS"]) || shape::contains_node_row(&words)
    }
}

/// Whether a line is a command, and if so, whether it lists Nodes or Pods.
pub(super) fn command_lists_nodes_or_pods(line: &[u8]) -> Option<bool> {
    let has = |word: &[u8]| memchr::memmem::find(line, word).is_some();
    let may_be = line.starts_with(b"$") || has(b"kubectl") || has(b" get ");
    let line = may_be.then(|| String::from_utf8_lossy(line))?;
    let words = shape::words(&line);
    let is_listed = |word: &&str| {
        let mut kinds = word.split(',');
        kinds.any(|kind| matches!(kind, "no" | "node" | "nodes" | "po" | "pod" | "pods"))
    };
    shape::is_command(&words).then(|| words.contains(&"get") && words.iter().any(is_listed))
}

impl Table {
    pub(super) const fn new(accepts_bare_rows: bool) -> Self {
        Self {
            accepts_bare_rows,
            open: None,
            previous: None,
            is_interrupted: false,
        }
    }

    /// Ends the table, because another document starts.
    pub(super) fn close(&mut self) {
        *self = Self::new(self.accepts_bare_rows);
    }

    /// What the next line contributes to a table of nodes; `None` if it is other text. `may_be_cut` is true for a last
    /// line without a line break.
    pub(super) fn classify_line(&mut self, line: &[u8], at: &At, may_be_cut: bool) -> Option<Vec<Part>> {
        if self.open.is_some() || may_be_header_or_row(line) {
            let text = String::from_utf8_lossy(line);
            let words = shape::words(&text);
            if shape::is_decoration_or_warning(&text, &words) && !shape::contains_node_row(&words) {
                return None;
            }
            let is_comment = text.starts_with(['#', '%']);
            let above = std::mem::replace(self, Self::new(self.accepts_bare_rows));
            if let Some(parts) = self.classify_words(&above, &words, at, (is_comment, may_be_cut)) {
                return Some(parts);
            }
        } else {
            self.is_interrupted = false;
        }
        self.previous = Some((line[..line.len().min(MAX_KEPT_LINE_BYTES)].to_vec(), at.clone()));
        None
    }

    /// Classifies the words of a line; `state_before_line` is the state after the previous lines. `None` if the line is
    /// no part of a table of nodes.
    fn classify_words(
        &mut self,
        state_before_line: &Self,
        words: &[&str],
        at: &At,
        (is_comment, may_be_cut): (bool, bool),
    ) -> Option<Vec<Part>> {
        if !is_comment && let Some(margin) = words.iter().position(|word| *word == "NAME") {
            return self.read_header(words, margin, at);
        }
        if let Some(other) = state_before_line.open.filter(|open| !open.is_nodes) {
            if completes_wrapped_header(state_before_line.previous.as_ref(), words) {
                return Some(vec![Part::Wrapped]);
            }
            // Another table may have rows of the same form, but never with the role that most nodes have.
            if other.is_next_line(at.line) && !words.contains(&"<none>") {
                self.open = (!shape::is_command(words)).then(|| other.advanced_to_line(at.line));
                return None;
            }
        }
        let open = state_before_line.open.filter(|open| open.is_nodes);
        let row = row::parse_node_row(
            words,
            open.is_some_and(|open| open.is_next_line(at.line)),
            may_be_cut,
        );
        let Some(row) = row.filter(|_| !is_comment && (open.is_some() || self.accepts_bare_rows)) else {
            return self.read_line_below_row(open?, words, at);
        };
        let open = open.unwrap_or(OpenTable::new(true, at.line, 1, 0));
        self.open = Some(open.advanced_to_line(at.line));
        let lost_above = state_before_line.previous.as_ref().and_then(|(line, at)| {
            let line = String::from_utf8_lossy(line);
            let words = shape::words(&line);
            let is_lost = state_before_line.is_interrupted || is_lost_row(&words) || is_bare_name(&words);
            is_lost.then(|| Part::for_unread_line(&words, at))
        });
        let joined = has_other_row_or_omission(&row, open).then(|| Part::Damage(at.clone()));
        let parts = [lost_above, joined, Some(Part::Node(row.node))];
        Some(parts.into_iter().flatten().collect())
    }

    /// Reads a header: a line that has the word NAME after `words_before_header` other words. `None` if the table does
    /// not list nodes.
    fn read_header(&mut self, words: &[&str], words_before_header: usize, at: &At) -> Option<Vec<Part>> {
        let is_nodes = matches!(
            words[words_before_header + 1..],
            ["STATUS", "ROLES", "AGE", "VERSION", ..] | ["STATUS", "ROLES", "VERSION", ..]
        );
        let headings = words[words_before_header..]
            .iter()
            .take_while(|word| is_heading(word))
            .count();
        let after = &words[words_before_header + headings..];
        let tail = match words[words_before_header + headings - 1] {
            _ if shape::ends_with_dots(after) => HeaderEnd::Dots,
            "VERSION" => HeaderEnd::Version,
            "CONTAINER-RUNTIME" => HeaderEnd::Runtime,
            _ => HeaderEnd::Other,
        };
        let step = if is_nodes { ANY_STEP } else { 1 };
        self.open = Some(OpenTable {
            tail,
            ..OpenTable::new(is_nodes, at.line, step, words_before_header)
        });
        let is_joined = shape::contains_node_row(words)
            || shape::has_phrase_for_omitted_output(after)
            || shape::is_piece_of_row(after)
            || is_bare_name(after)
            || is_lost_row(&words[..words_before_header]);
        let damage = is_joined.then(|| Part::Damage(at.clone()));
        is_nodes.then(|| damage.into_iter().collect())
    }

    /// Reads the first line after a table of nodes that is not a row.
    fn read_line_below_row(
        &mut self,
        mut open_table: OpenTable,
        words: &[&str],
        at: &At,
    ) -> Option<Vec<Part>> {
        let own = words.get(open_table.margin..).unwrap_or_default();
        let is_inside =
            open_table.is_next_line(at.line) && !own.is_empty() && !shape::is_command_prompt_or_comment(own);
        open_table.is_folded |= open_table.step == ANY_STEP && own.iter().all(|word| is_heading(word));
        let is_column = is_inside && open_table.is_folded && !shape::contains_node_row(own);
        let is_damage = is_lost_row(own)
            || is_inside && !is_column && (shape::starts_like_row(own) || shape::is_remark_in_brackets(own));
        if is_damage || is_column {
            self.open = Some(open_table.advanced_to_line(at.line));
            return Some(
                is_damage
                    .then(|| Part::for_unread_line(own, at))
                    .into_iter()
                    .collect(),
            );
        }
        self.is_interrupted = is_inside && !own.last().is_some_and(|word| word.ends_with(':'));
        None
    }
}

fn is_heading(word: &str) -> bool {
    word.chars().all(|c| c.is_ascii_uppercase() || c == '-')
}

/// Whether the words are what is left of a row that was cut in its name.
fn is_bare_name(words: &[&str]) -> bool {
    matches!(words, [word] if shape::is_name(word))
}

/// Whether the words of a line next to a row stand for a row that is not read. What looks like a whole row is reported
/// as a clue instead.
fn is_lost_row(words: &[&str]) -> bool {
    !shape::contains_node_row(words) && (shape::is_omission_marker(words) || shape::is_piece_of_row(words))
}

/// Whether a header of another table and these words together are the header of nodes.
fn completes_wrapped_header(header: Option<&(Vec<u8>, At)>, words: &[&str]) -> bool {
    header.is_some_and(|(header, _)| {
        let header = shape::words(&String::from_utf8_lossy(header)).concat();
        !header.contains(HEADER) && (header + &words.concat()).contains(HEADER)
    })
}

/// Whether the line of a row has anything of another row, or a mark of omission.
fn has_other_row_or_omission(row: &row::Row<'_>, table: OpenTable) -> bool {
    let before = row.before.get(table.margin..).unwrap_or_default();
    let columns = row
        .after
        .iter()
        .rposition(|word| word.contains("://") || word.contains('='));
    let rest = &row.after[columns.map_or(0, |last| last + 1)..];
    let has_dots = shape::ends_with_dots(rest);
    let is_too_long = match table.tail {
        HeaderEnd::Version => has_dots || is_bare_name(rest),
        HeaderEnd::Runtime => columns.is_some() && (has_dots || is_bare_name(rest)),
        HeaderEnd::Unknown => has_dots,
        HeaderEnd::Other => columns.is_some() && has_dots,
        HeaderEnd::Dots => !has_dots,
    };
    before
        .iter()
        .any(|word| shape::is_name(word) || *word == "<none>")
        || shape::is_omission_marker(before)
        || shape::contains_node_row(row.after)
        || shape::has_start_of_row(row.after)
        || shape::has_phrase_for_omitted_output(rest)
        || is_too_long
}
