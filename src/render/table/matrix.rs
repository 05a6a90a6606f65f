//! The matrix, with a row for each node, or for each pool and pair of versions if the nodes would overfill the screen.
//! If it is too wide, the least important columns are left out first; then rows that are equal are folded into one with
//! a count.

use std::collections::HashMap;
use std::io;

use unicode_width::UnicodeWidthStr as _;

use super::cells::{Field, Matrix, Row};
use super::layout::{Breadth, aligned};
use super::page::Page;
use crate::render::node_rows::{self, Group};
use crate::render::terminal_style::{Paint, TerminalStyle};
use crate::render::{Style, View, sentences};
use crate::report::{CellState, NodeRow, Report};

/// The assumed height of a terminal whose height is unknown.
const HEIGHT: usize = 24;
/// The blanks between two columns, as in kubectl, and the number if that is too wide.
const GAP: usize = 3;
const NARROW_GAP: usize = 2;
/// Names are not shortened below this width.
const NAME: usize = 20;
/// How many rows are laid out together.
const ROWS_AT_ONCE: usize = 200;

/// The rows below one heading.
struct Rows<'a> {
    heading: Option<&'a str>,
    rows: Vec<Row<'a>>,
}

pub(super) fn write(page: &mut Page<'_>, breadth: Breadth) -> io::Result<()> {
    let (report, style, shown) = (page.report, page.style, page.shown);
    if report.nodes.is_empty() {
        return page.titled("NODES", "none read");
    }
    if shown.count == 0 {
        return page.line(0, 2, &no_match(style, shown.total));
    }
    let width = page.theme.width.filter(|_| breadth == Breadth::Fitting);
    let fold = style.fold.unwrap_or(page.theme.width.is_some());
    let matrix =
        |view, fold| Matrix::new(report, page.theme, view, fold, breadth).fitted(&shown.groups, width);
    let half = style.height.unwrap_or(HEIGHT) / 2;
    let by_pool = || matrix(View::Pools, true);
    let chosen = match style.view {
        Some(View::Pools) => by_pool(),
        Some(View::Nodes) => matrix(View::Nodes, fold),
        None => {
            let nodes = matrix(View::Nodes, fold);
            if page.theme.width.is_some() && fold && nodes.count() > half {
                by_pool()
            } else {
                nodes
            }
        }
    };
    chosen.write(page, half.max(HEIGHT))
}

/// "No nodes match -l pool=web-a (0 of 201)".
fn no_match(style: &Style, total: usize) -> String {
    let selector = style.selector.as_ref().map(|selector| format!("-l {selector}"));
    let only = style.only_problems.then(|| "--only problems".to_owned());
    let typed: Vec<String> = selector.into_iter().chain(only).collect();
    format!(
        "No nodes match {} (0 of {})",
        typed.join(" "),
        sentences::thousands(total)
    )
}

/// A matrix that fits the width.
struct Fitted<'a> {
    matrix: Matrix<'a>,
    groups: Vec<Rows<'a>>,
    widths: Vec<usize>,
    /// The width to which names are shortened.
    name: usize,
    gap: usize,
}

impl<'a> Matrix<'a> {
    fn new(report: &'a Report, theme: TerminalStyle, view: View, fold: bool, breadth: Breadth) -> Self {
        let mut fields = match view {
            View::Nodes => vec![Field::Name, Field::Pool, Field::Status],
            View::Pools => vec![Field::Pool, Field::Nodes],
        };
        fields.extend([Field::Kubelet, Field::KubeProxy]);
        fields.extend((view == View::Nodes).then_some(Field::Pair));
        fields.push(Field::Now);
        fields.extend((0..report.columns.len()).map(Field::Hop));
        fields.push(Field::GoodUntil);
        fields.extend((view == View::Pools).then_some(Field::Status));
        if breadth == Breadth::Whole && view == View::Nodes {
            fields.extend([Field::Roles, Field::Os, Field::Zone]);
        }
        let mut sizes: HashMap<Option<&str>, usize> = HashMap::new();
        for row in &report.nodes {
            *sizes.entry(row.pool.as_deref()).or_default() += 1;
        }
        Self {
            report,
            theme,
            view,
            fold,
            compact: false,
            domain: String::new(),
            fields,
            hidden: Vec::new(),
            sizes,
        }
    }

    /// Folds rows and leaves out columns until the matrix fits.
    fn fitted(mut self, groups: &'a [Group<'a>], width: Option<usize>) -> Fitted<'a> {
        let rows = |group: &'a Group<'a>| Rows {
            heading: group.heading.as_deref(),
            rows: group.rows.iter().map(|node| Row { nodes: vec![node] }).collect(),
        };
        let mut groups: Vec<Rows<'a>> = groups.iter().map(rows).collect();
        loop {
            if self.fold {
                for group in &mut groups {
                    group.rows = merged(std::mem::take(&mut group.rows), |row| self.likeness(row));
                }
            }
            let widths = self.widths(&groups, usize::MAX);
            let natural = widths.iter().sum::<usize>();
            let gaps = widths.len().saturating_sub(1);
            let Some(width) = width.filter(|width| natural + GAP * gaps > *width) else {
                return self.whole(groups, widths);
            };
            let names = widths.first().copied().unwrap_or_default();
            let rest = natural - names + NARROW_GAP * gaps;
            if names.min(NAME) + rest <= width {
                return self.shortened(groups, width - rest);
            }
            if !self.compact {
                self.compact = true;
                self.domain = common_domain(&self.report.nodes);
            } else if let Some(index) = self.expendable() {
                let field = self.fields.remove(index);
                self.hidden.push(self.heading(field));
                self.hidden.sort_unstable();
            } else {
                return self.shortened(groups, width.saturating_sub(rest).max(1));
            }
        }
    }

    /// The matrix without further changes.
    fn whole(self, groups: Vec<Rows<'a>>, widths: Vec<usize>) -> Fitted<'a> {
        Fitted {
            matrix: self,
            groups,
            widths,
            name: usize::MAX,
            gap: GAP,
        }
    }

    /// Shortens names to this width. Rows with equal names are then folded.
    fn shortened(self, mut groups: Vec<Rows<'a>>, name: usize) -> Fitted<'a> {
        for group in &mut groups {
            let looks = |row: &Row<'a>| {
                let fields = self.fields.iter();
                fields.map(|field| self.text(*field, row, name).0).collect()
            };
            group.rows = merged(std::mem::take(&mut group.rows), looks);
        }
        let widths = self.widths(&groups, name);
        Fitted {
            matrix: self,
            groups,
            widths,
            name,
            gap: NARROW_GAP,
        }
    }

    /// The properties in which rows of a pool must be equal to be folded: all except names and counts.
    fn likeness(&self, row: &Row<'a>) -> Vec<String> {
        let own = |field: &&Field| match field {
            Field::Name | Field::Nodes => false,
            Field::Status => self.view == View::Nodes,
            _ => true,
        };
        let fields = self.fields.iter().filter(own);
        let texts = fields.map(|field| self.text(*field, row, usize::MAX).0);
        texts.chain(row.nodes[0].pool.clone()).collect()
    }

    /// The next column to leave out.
    fn expendable(&self) -> Option<usize> {
        let hops = self.report.columns.len();
        let order = |field: Field| match field {
            Field::Pair => Some(0),
            // The middle columns go first; the next hop and the target stay.
            Field::Hop(index) if index > 0 && index + 1 < hops => {
                let from_middle = (2 * index + 1).abs_diff(hops);
                Some(if self.hop_count() > 4 {
                    1_000 + from_middle
                } else {
                    3_000 + from_middle
                })
            }
            Field::Status => Some(2_000),
            Field::KubeProxy => Some(4_000),
            Field::Pool if self.view == View::Nodes => Some(5_000),
            Field::Kubelet => Some(6_000),
            Field::GoodUntil => Some(7_000),
            Field::Now if hops > 0 => Some(8_000),
            _ => None,
        };
        let places = self.fields.iter().enumerate();
        let places = places.filter_map(|(index, field)| Some((order(*field)?, index)));
        places.min().map(|(_, index)| index)
    }

    fn hop_count(&self) -> usize {
        let is_hop = |field: &&Field| matches!(field, Field::Hop(_));
        self.fields.iter().filter(is_hop).count()
    }

    /// The width of each column if names are at most `name` wide.
    fn widths(&self, groups: &[Rows<'a>], name: usize) -> Vec<usize> {
        let width = |&field: &Field| {
            let rows = groups.iter().flat_map(|group| &group.rows);
            let cells = rows.map(|row| self.text(field, row, name).0.width());
            cells.fold(self.heading(field).width(), usize::max)
        };
        self.fields.iter().map(width).collect()
    }
}

/// Merges rows with the same key, at the position of the first.
fn merged<'a>(rows: Vec<Row<'a>>, key: impl Fn(&Row<'a>) -> Vec<String>) -> Vec<Row<'a>> {
    let mut places: HashMap<String, usize> = HashMap::new();
    let mut merged: Vec<Row<'a>> = Vec::new();
    for row in rows {
        let key = key(&row).join("\n");
        if let Some(place) = places.get(&key) {
            merged[*place].nodes.extend(row.nodes);
        } else {
            places.insert(key, merged.len());
            merged.push(row);
        }
    }
    merged
}

/// The common end of all names from a dot on: a domain.
fn common_domain(rows: &[NodeRow]) -> String {
    let Some((first, rest)) = rows.split_first() else {
        return String::new();
    };
    let mut domain = first.name.find('.').map_or("", |at| &first.name[at..]);
    for row in rest {
        while !domain.is_empty() && (!row.name.ends_with(domain) || row.name.len() == domain.len()) {
            domain = domain[1..].find('.').map_or("", |at| &domain[at + 1..]);
        }
    }
    // The end of an IP address is not a domain.
    let is_domain = domain.contains(|c: char| c.is_ascii_alphabetic());
    if is_domain {
        domain.to_owned()
    } else {
        String::new()
    }
}

impl Fitted<'_> {
    fn count(&self) -> usize {
        self.groups.iter().map(|group| group.rows.len()).sum()
    }

    /// Writes the matrix, with at most this many rows of pools. Rows of nodes are never left out.
    fn write(&self, page: &mut Page<'_>, at_most: usize) -> io::Result<()> {
        let fields = || self.matrix.fields.iter().copied();
        if !page.style.no_headers {
            let headings = fields().map(|field| (self.matrix.heading(field), Some(Paint::Strong)));
            let line = aligned(
                std::iter::once(headings.collect()),
                &self.widths,
                self.gap,
                page.theme,
            );
            writeln!(page.out, "{}", line.concat())?;
        }
        let is_cut =
            self.matrix.view == View::Pools && page.style.fold != Some(false) && page.theme.width.is_some();
        let at_most = if is_cut { at_most } else { usize::MAX };
        let cells = |row| {
            fields()
                .map(|field| self.matrix.text(field, row, self.name))
                .collect()
        };
        let mut left = at_most;
        for group in &self.groups {
            let rows = &group.rows[..left.min(group.rows.len())];
            left -= rows.len();
            if let Some(heading) = group.heading.filter(|_| !rows.is_empty()) {
                let heading = page.theme.wrapped(&page.theme.plain(heading), 0, 2);
                writeln!(page.out, "{}", page.theme.paint(&heading, Paint::Strong))?;
            }
            for rows in rows.chunks(ROWS_AT_ONCE) {
                let lines = aligned(rows.iter().map(cells), &self.widths, self.gap, page.theme);
                writeln!(page.out, "{}", lines.join("\n"))?;
            }
        }
        let rows = self.groups.iter().flat_map(|group| &group.rows);
        let cut: Vec<usize> = rows.skip(at_most).map(|row| row.nodes.len()).collect();
        let mut notes = Vec::new();
        if !cut.is_empty() {
            notes.push(format!(
                "{} ({}): --no-fold shows all",
                sentences::more(cut.len(), "row"),
                sentences::count(cut.iter().sum(), "node")
            ));
        }
        notes.extend(page.shown.partial());
        if !self.matrix.hidden.is_empty() {
            notes.push(format!("hidden at this width: {}", self.matrix.hidden.join(", ")));
        }
        if !page.style.no_headers {
            notes.push(self.legend(page.theme));
        }
        for note in notes {
            let note = page.theme.wrapped(&page.theme.plain(&note), 0, 2);
            writeln!(page.out, "{}", page.theme.paint(&note, Paint::Faint))?;
        }
        Ok(())
    }

    /// The meaning of the visible signs.
    fn legend(&self, theme: TerminalStyle) -> String {
        let rows = self.groups.iter().flat_map(|group| &group.rows);
        let cells = rows.flat_map(|row| std::iter::once(&row.nodes[0].now).chain(row.nodes[0].hops.iter()));
        let states = cells.map(|cell| cell.state);
        let mut states: Vec<CellState> = states.filter(|state| *state != CellState::NotJudged).collect();
        states.sort_unstable();
        states.dedup();
        let meaning = |state: &CellState| match (theme.mark(*state), node_rows::meaning(*state)) {
            (mark, meaning) if mark == meaning => mark.to_owned(),
            (mark, meaning) => format!("{mark} {meaning}"),
        };
        let mut meanings: Vec<String> = states.iter().map(meaning).collect();
        meanings.push("1/2 minors behind: kubelet/kube-proxy".to_owned());
        meanings.join("  ")
    }
}
