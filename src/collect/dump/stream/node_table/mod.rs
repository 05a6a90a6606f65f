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

use crate::collect::dump::error::InputPosition;

const HEADER: &str = "NAMESTATUSROLESAGEVERSION";
/// How many bytes of a line are kept until the next line shows whether it was a damaged row.
const MAX_KEPT_LINE_BYTES: usize = 512;
/// The expected distance in lines to the next row (`TableInProgress::step`) directly after a header, where any distance is
/// accepted.
const ANY_STEP: u64 = u64::MAX;

/// What was found in one line of a `kubectl get nodes` table: a node, or damage.
#[derive(Debug, PartialEq)]
pub(super) enum TableLineFinding {
    /// A row of the table, converted to the JSON of a Node.
    Node(Value),
    /// The position of a line that may stand for missing nodes, such as a partial row or an ellipsis.
    Damage(InputPosition),
    /// The position of a line that has only invalid UTF-8. It may be an ellipsis that stands for missing nodes.
    NotUtf8(InputPosition),
    /// The second line of a table header that a mail program or a narrow terminal wrapped.
    Wrapped,
}

impl TableLineFinding {
    /// The finding for a line that gives no node but may stand for some: `NotUtf8` if it has only invalid UTF-8, else
    /// `Damage`.
    fn for_unparsed_line(words: &[&str], at: &InputPosition) -> Self {
        if shape::is_only_invalid_utf8(words) {
            Self::NotUtf8(at.clone())
        } else {
            Self::Damage(at.clone())
        }
    }
}

/// Reads tables of `kubectl get nodes` line by line, and keeps the state between the lines.
pub(super) struct NodeTableParser {
    /// Whether rows count without a header, as `--no-headers` prints them.
    accepts_bare_rows: bool,
    open: Option<TableInProgress>,
    /// The text and position of the previous line, if it was no part of a `kubectl get nodes` table.
    previous: Option<(Vec<u8>, InputPosition)>,
    /// Whether the previous line is unrecognized text directly below a row. If another row follows, that text may have
    /// replaced rows.
    is_interrupted: bool,
}

#[derive(Clone, Copy)]
struct TableInProgress {
    is_nodes: bool,
    /// The line number of the table's latest line. `step` is how many lines below it the next row is expected, because
    /// a copy from a web page doubles every line break.
    last: u64,
    step: u64,
    /// How many words precede the header on its line, such as the time in a log.
    margin: usize,
    /// Whether the table is wrapped, so that the last columns of each row are on a line of their own.
    is_folded: bool,
    tail: HeaderEnd,
}

/// What a table's header ends with. This tells whether extra words at the end of a row are more columns, or part of
/// another row.
#[derive(Clone, Copy)]
enum HeaderEnd {
    /// The table has no header line, as with `--no-headers`.
    Unknown,
    Version,
    Runtime,
    /// The header's last column is neither VERSION nor CONTAINER-RUNTIME: it is LABELS, or an earlier column of `-o wide`.
    Other,
    Dots,
}

impl TableInProgress {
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

    const fn is_near_enough_to_be_next_row(self, line_number: u64) -> bool {
        line_number <= self.last.saturating_add(self.step)
    }

    fn advanced_to_line(self, line_number: u64) -> Self {
        Self {
            last: line_number,
            step: if self.is_near_enough_to_be_next_row(line_number) {
                (line_number - self.last).max(1)
            } else {
                self.step
            },
            ..self
        }
    }
}

/// A quick test of whether a line may be a table header or a row of `kubectl get nodes`. Most lines of a log are neither.
fn may_be_header_or_row(line: &[u8]) -> bool {
    let has = |word: &[u8]| memchr::memmem::find(line, word).is_some();
    has(b"NAME") || has(b"Ready") || has(b"Unknown")
}

/// The node's name, if a line looks like a row of `kubectl get nodes`; an empty string if the name is missing or ambiguous.
pub(in crate::collect::dump) fn node_name_if_table_row(line: &[u8]) -> Option<String> {
    let line = may_be_header_or_row(line).then(|| String::from_utf8_lossy(line))?;
    shape::node_name_if_table_row(&shape::words_without_markdown(&line)).map(str::to_owned)
}

/// Recognizes a table of only NAME and VERSION, as `-o custom-columns` prints it. Its rows are never read as nodes,
/// because the version may be the desired one and not the running one.
#[derive(Default)]
pub(in crate::collect::dump) struct NameVersionTableParser {
    is_open: bool,
}

impl NameVersionTableParser {
    /// Takes the next line, and returns the name in it if it is a row of a table of NAME and VERSION.
    pub(in crate::collect::dump) fn feed_line_and_get_row_name(&mut self, line: &[u8]) -> Option<String> {
        let line = (self.is_open || line.contains(&b'V') && may_be_header_or_row(line))
            .then(|| String::from_utf8_lossy(line))?;
        let words = shape::words_without_markdown(&line);
        let is_value = |word: &str| word.starts_with('<') || word.contains(|c: char| c.is_ascii_digit());
        match words[..] {
            ["NAME", "VERSION"] => self.is_open = true,
            [name, version] if self.is_open && shape::may_be_node_name(name) && is_value(version) => {
                return Some(name.to_owned());
            }
            _ => self.is_open &= words.len() < 2 || shape::is_markup_or_kubectl_warning(&line, &words),
        }
        None
    }
}

/// Whether a line is a table header with the columns NAME and STATUS, or looks like a row of `kubectl get nodes`.
pub(super) fn is_header_or_node_row(line: &[u8]) -> bool {
    may_be_header_or_row(line) && {
        let line = String::from_utf8_lossy(line);
        let words = shape::words_without_markdown(&line);
        words.windows(2).any(|pair| pair == ["NAME", "STATUS"]) || shape::contains_node_row(&words)
    }
}

/// For a line with a shell command, whether the command lists Nodes or Pods; `None` for any other line.
pub(super) fn lists_nodes_or_pods_if_shell_command(line: &[u8]) -> Option<bool> {
    let has = |word: &[u8]| memchr::memmem::find(line, word).is_some();
    let may_be = line.starts_with(b"$") || has(b"kubectl") || has(b" get ");
    let line = may_be.then(|| String::from_utf8_lossy(line))?;
    let words = shape::words_without_markdown(&line);
    let is_listed = |word: &&str| {
        let mut kinds = word.split(',');
        kinds.any(|kind| matches!(kind, "no" | "node" | "nodes" | "po" | "pod" | "pods"))
    };
    shape::is_shell_command(&words).then(|| words.contains(&"get") && words.iter().any(is_listed))
}

impl NodeTableParser {
    pub(super) const fn new(accepts_rows_without_header: bool) -> Self {
        Self {
            accepts_bare_rows: accepts_rows_without_header,
            open: None,
            previous: None,
            is_interrupted: false,
        }
    }

    /// Ends the table, because another document starts.
    pub(super) fn end_current_table(&mut self) {
        *self = Self::new(self.accepts_bare_rows);
    }

    /// Parses the next line, and returns the node or the damage in it; `None` if it is no part of a `kubectl get nodes`
    /// table. `may_be_truncated` is true for a last line without a line break.
    pub(super) fn parse_line(
        &mut self,
        line: &[u8],
        at: &InputPosition,
        may_be_truncated: bool,
    ) -> Option<Vec<TableLineFinding>> {
        if self.open.is_some() || may_be_header_or_row(line) {
            let text = String::from_utf8_lossy(line);
            let words = shape::words_without_markdown(&text);
            if shape::is_markup_or_kubectl_warning(&text, &words) && !shape::contains_node_row(&words) {
                return None;
            }
            let is_comment = text.starts_with(['#', '%']);
            let above = std::mem::replace(self, Self::new(self.accepts_bare_rows));
            if let Some(parts) = self.parse_words_of_line(&above, &words, at, (is_comment, may_be_truncated))
            {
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
    fn parse_words_of_line(
        &mut self,
        state_before_line: &Self,
        words: &[&str],
        at: &InputPosition,
        (is_comment, may_be_truncated): (bool, bool),
    ) -> Option<Vec<TableLineFinding>> {
        if !is_comment && let Some(margin) = words.iter().position(|word| *word == "NAME") {
            return self.read_header(words, margin, at);
        }
        if let Some(other) = state_before_line.open.filter(|open| !open.is_nodes) {
            if completes_wrapped_header(state_before_line.previous.as_ref(), words) {
                return Some(vec![TableLineFinding::Wrapped]);
            }
            // Another table may have rows of the same form, but never with the role that most nodes have.
            if other.is_near_enough_to_be_next_row(at.line) && !words.contains(&"<none>") {
                self.open = (!shape::is_shell_command(words)).then(|| other.advanced_to_line(at.line));
                return None;
            }
        }
        let open = state_before_line.open.filter(|open| open.is_nodes);
        let row = row::parse_node_row(
            words,
            open.is_some_and(|open| open.is_near_enough_to_be_next_row(at.line)),
            may_be_truncated,
        );
        let Some(row) = row.filter(|_| !is_comment && (open.is_some() || self.accepts_bare_rows)) else {
            return self.classify_invalid_row_below_table(open?, words, at);
        };
        let open = open.unwrap_or(TableInProgress::new(true, at.line, 1, 0));
        self.open = Some(open.advanced_to_line(at.line));
        let lost_above = state_before_line.previous.as_ref().and_then(|(line, at)| {
            let line = String::from_utf8_lossy(line);
            let words = shape::words_without_markdown(&line);
            let is_lost = state_before_line.is_interrupted
                || is_partial_row_or_omission_marker(&words)
                || is_only_a_node_name(&words);
            is_lost.then(|| TableLineFinding::for_unparsed_line(&words, at))
        });
        let joined =
            has_second_row_or_omission_marker(&row, open).then(|| TableLineFinding::Damage(at.clone()));
        let parts = [lost_above, joined, Some(TableLineFinding::Node(row.node))];
        Some(parts.into_iter().flatten().collect())
    }

    /// Reads a header: a line that has the word NAME after `words_before_header` other words. `None` if the table does
    /// not list nodes.
    fn read_header(
        &mut self,
        words: &[&str],
        words_before_header: usize,
        at: &InputPosition,
    ) -> Option<Vec<TableLineFinding>> {
        let is_nodes = matches!(
            words[words_before_header + 1..],
            ["STATUS", "ROLES", "AGE", "VERSION", ..] | ["STATUS", "ROLES", "VERSION", ..]
        );
        let headings = words[words_before_header..]
            .iter()
            .take_while(|word| is_column_heading(word))
            .count();
        let after = &words[words_before_header + headings..];
        let tail = match words[words_before_header + headings - 1] {
            _ if shape::ends_with_ellipsis(after) => HeaderEnd::Dots,
            "VERSION" => HeaderEnd::Version,
            "CONTAINER-RUNTIME" => HeaderEnd::Runtime,
            _ => HeaderEnd::Other,
        };
        let step = if is_nodes { ANY_STEP } else { 1 };
        self.open = Some(TableInProgress {
            tail,
            ..TableInProgress::new(is_nodes, at.line, step, words_before_header)
        });
        let is_joined = shape::contains_node_row(words)
            || shape::has_phrase_for_omitted_output(after)
            || shape::is_partial_node_row(after)
            || is_only_a_node_name(after)
            || is_partial_row_or_omission_marker(&words[..words_before_header]);
        let damage = is_joined.then(|| TableLineFinding::Damage(at.clone()));
        is_nodes.then(|| damage.into_iter().collect())
    }

    /// Handles a line below a node table that is not a valid row: damage, or wrapped columns. `None` if it is unrelated
    /// text.
    fn classify_invalid_row_below_table(
        &mut self,
        mut open_table: TableInProgress,
        words: &[&str],
        at: &InputPosition,
    ) -> Option<Vec<TableLineFinding>> {
        let own = words.get(open_table.margin..).unwrap_or_default();
        let is_inside = open_table.is_near_enough_to_be_next_row(at.line)
            && !own.is_empty()
            && !shape::is_command_prompt_or_comment(own);
        open_table.is_folded |= open_table.step == ANY_STEP && own.iter().all(|word| is_column_heading(word));
        let is_column = is_inside && open_table.is_folded && !shape::contains_node_row(own);
        let is_damage = is_partial_row_or_omission_marker(own)
            || is_inside
                && !is_column
                && (shape::starts_like_node_row(own) || shape::is_remark_in_brackets(own));
        if is_damage || is_column {
            self.open = Some(open_table.advanced_to_line(at.line));
            return Some(
                is_damage
                    .then(|| TableLineFinding::for_unparsed_line(own, at))
                    .into_iter()
                    .collect(),
            );
        }
        self.is_interrupted = is_inside && !own.last().is_some_and(|word| word.ends_with(':'));
        None
    }
}

fn is_column_heading(word: &str) -> bool {
    word.chars().all(|c| c.is_ascii_uppercase() || c == '-')
}

/// Whether a line has only one word that may be a node's name, as is left of a truncated row.
fn is_only_a_node_name(words: &[&str]) -> bool {
    matches!(words, [word] if shape::may_be_node_name(word))
}

/// Whether a line next to a table row stands for missing rows: it is part of a row, or a marker such as `...`. A line
/// that looks like a whole row does not count, because
/// [`NodeOrPodClueFinder`](crate::collect::dump::clues::NodeOrPodClueFinder) reports it.
fn is_partial_row_or_omission_marker(words: &[&str]) -> bool {
    !shape::contains_node_row(words)
        && (shape::is_omission_marker(words) || shape::is_partial_node_row(words))
}

/// Whether the previous line and these words together are the header of `kubectl get nodes`, wrapped onto two lines.
fn completes_wrapped_header(previous_line: Option<&(Vec<u8>, InputPosition)>, words: &[&str]) -> bool {
    previous_line.is_some_and(|(header, _)| {
        let header = shape::words_without_markdown(&String::from_utf8_lossy(header)).concat();
        !header.contains(HEADER) && (header + &words.concat()).contains(HEADER)
    })
}

/// Whether the line of a node's row also has part of a second row, or a marker such as `...` for omitted rows.
fn has_second_row_or_omission_marker(row: &row::ParsedNodeRow<'_>, table: TableInProgress) -> bool {
    let before = row.before.get(table.margin..).unwrap_or_default();
    let columns = row
        .after
        .iter()
        .rposition(|word| word.contains("://") || word.contains('='));
    let rest = &row.after[columns.map_or(0, |last| last + 1)..];
    let has_dots = shape::ends_with_ellipsis(rest);
    let is_too_long = match table.tail {
        HeaderEnd::Version => has_dots || is_only_a_node_name(rest),
        HeaderEnd::Runtime => columns.is_some() && (has_dots || is_only_a_node_name(rest)),
        HeaderEnd::Unknown => has_dots,
        HeaderEnd::Other => columns.is_some() && has_dots,
        HeaderEnd::Dots => !has_dots,
    };
    before
        .iter()
        .any(|word| shape::may_be_node_name(word) || *word == "<none>")
        || shape::is_omission_marker(before)
        || shape::contains_node_row(row.after)
        || shape::contains_start_of_node_row(row.after)
        || shape::has_phrase_for_omitted_output(rest)
        || is_too_long
}
