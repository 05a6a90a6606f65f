//! The cells of the matrix: the text of a row in each column, and the shorter forms for a terminal.

use std::collections::{BTreeSet, HashMap};

use unicode_width::UnicodeWidthStr;

use crate::inventory::version::Minor;
use crate::render::columns::{CellValue, Column};
use crate::render::patch::TargetPatch;
use crate::render::shortened::shorten_in_middle;
use crate::render::terminal_style::{Paint, TerminalStyle};
use crate::render::{View, node_rows, sentences};
use crate::report::{CellState, Judgement, NodeRow};

/// The longest text of a cell, also in a pipe. A cluster may contain a megabyte instead of a version, and every row is
/// padded to the longest one. Names have at most 253 characters.
pub(super) const LONGEST: usize = 300;

/// The nodes that one table row stands for: a single node, or several that are equal in all visible columns.
pub(super) type NodesOfRow<'a> = Vec<&'a NodeRow>;

/// The plain text of a cell, and its colour.
type Cell = (String, Option<Paint>);

/// Formats the cells of the table of nodes. Its fields say how much is shortened to fit the terminal.
#[expect(clippy::struct_excessive_bools, reason = "they are independent of each other")]
pub(super) struct CellFormatter<'a> {
    pub(super) report: &'a Judgement,
    pub(super) theme: TerminalStyle,
    pub(super) view: View,
    /// Whether programs may read the table (in a pipe, or with `-o wide`), so that it keeps the words and columns of this
    /// tool's first release.
    pub(super) is_stable: bool,
    /// Whether versions are shown without their vendor suffix: the first value for the kubelet, the second for kube-proxy.
    pub(super) short_versions: [bool; 2],
    /// Whether only minor versions are shown (1.31 for 1.31.6), so that more rows are equal and can be merged.
    pub(super) minors_only: bool,
    /// Whether the column with today's skew is headed "now", without the control plane's version.
    pub(super) short_now: bool,
    /// Whether the headings KUBE-PROXY and GOOD UNTIL, which are wider than their values, are cut to PROXY and UNTIL.
    pub(super) short_headings: bool,
    /// The domain in which all node names end. It is left out of the names.
    pub(super) domain: &'a str,
    /// The width to which the node or pool name in the first column is shortened.
    pub(super) name_width: usize,
    /// The width to which the pool name in a node's row is shortened.
    pub(super) pool_width: usize,
    /// The pool name to show for nodes that have no pool.
    pub(super) no_pool_label: &'static str,
    pub(super) pool_sizes: HashMap<Option<&'a str>, usize>,
}

impl<'a> CellFormatter<'a> {
    pub(super) fn heading(&self, column: Column) -> String {
        match column {
            Column::Now if self.short_now => "now".to_owned(),
            Column::KubeProxy if self.short_headings => "PROXY".to_owned(),
            Column::GoodUntil if self.short_headings => "UNTIL".to_owned(),
            Column::Now => self.theme.escape_for_terminal(&column.heading(self.report)),
            _ => column.heading(self.report).to_uppercase(),
        }
    }

    pub(super) fn text_and_color(&self, column: Column, nodes_of_row: &[&'a NodeRow]) -> Cell {
        let first = nodes_of_row[0];
        let by_pool = self.view == View::Pools;
        let plain = |text: &str| (self.escape_and_shorten(text, LONGEST), None);
        match column {
            Column::Node => {
                let others = match nodes_of_row.len() - 1 {
                    0 => String::new(),
                    others => format!(" +{}", sentences::with_thousands_separators(others)),
                };
                let name = first.name.strip_suffix(self.domain).unwrap_or(&first.name);
                let name = self.escape_and_shorten(name, self.name_width.saturating_sub(others.width()));
                (name + &others, None)
            }
            Column::Pool if by_pool => {
                let no_pool_label = if self.is_stable {
                    "(no pool)"
                } else {
                    self.no_pool_label
                };
                (
                    self.escape_and_shorten(first.pool.as_deref().unwrap_or(no_pool_label), self.name_width),
                    None,
                )
            }
            Column::Pool if self.is_stable && first.pool.is_none() => ("-".to_owned(), Some(Paint::Faint)),
            Column::Nodes => {
                let shown = sentences::with_thousands_separators(nodes_of_row.len());
                match self.pool_sizes.get(&first.pool.as_deref()) {
                    Some(&all) if all > nodes_of_row.len() => plain(&format!(
                        "{shown} of {}",
                        sentences::with_thousands_separators(all)
                    )),
                    _ => plain(&shown),
                }
            }
            Column::Status => readiness_cell(nodes_of_row, by_pool),
            Column::Kubelet
                if (self.minors_only || self.short_versions[0])
                    && !TargetPatch::if_control_plane_runs_its_minor(self.report)
                        .is_some_and(TargetPatch::has_vendor_build_number) =>
            {
                plain(&self.short_version(first.kubelet.version.as_deref(), first.kubelet.minor))
            }
            Column::KubeProxy
                if (self.minors_only || self.short_versions[1]) && !first.kube_proxy.is_empty() =>
            {
                let proxies = first.kube_proxy.iter();
                let versions: BTreeSet<String> = proxies
                    .map(|it| self.short_version(it.version.as_deref(), it.minor))
                    .collect();
                plain(&Vec::from_iter(versions).join(","))
            }
            Column::GoodUntil if first.is_out_today && first.is_judged() => (
                node_rows::newest_supported_minor_text(first, self.report),
                Some(Paint::Bad),
            ),
            Column::GoodUntil if self.is_stable => {
                plain(&node_rows::newest_supported_minor_for_scripts(first))
            }
            _ => match column.cell_for_node(first, self.report, self.no_pool_label) {
                CellValue::FromCluster(text) if column == Column::Pool => {
                    (self.escape_and_shorten(&text, self.pool_width), None)
                }
                CellValue::FromCluster(text) => plain(&text),
                CellValue::OwnText(text) => plain(&text),
                CellValue::BelowTargetPatch(text) => (text, Some(Paint::Limit)),
                CellValue::Absent => ("-".to_owned(), Some(Paint::Faint)),
                CellValue::State(state, distances) => self.skew_state_cell(column, state, distances),
            },
        }
    }

    fn escape_and_shorten(&self, text: &str, width: usize) -> String {
        shorten_in_middle(self.theme.escape_for_terminal(text), width, self.theme.ellipsis())
    }

    /// A version in its short form: only the minor version, or the release without the vendor's suffix.
    fn short_version(&self, raw_version: Option<&str>, minor: Option<Minor>) -> String {
        match (raw_version, minor) {
            (_, Some(minor))
                if self.minors_only
                    && TargetPatch::if_control_plane_runs_its_minor(self.report).is_none() =>
            {
                minor.to_string()
            }
            (Some(raw), Some(_)) => {
                node_rows::version_without_vendor_suffix(sentences::version(raw)).to_owned()
            }
            (Some(raw), None) => sentences::version(raw).to_owned(),
            (None, _) => "?".to_owned(),
        }
    }

    pub(super) fn skew_state_symbol_or_word(&self, state: CellState) -> &'static str {
        match state {
            CellState::NotJudged if self.is_stable && !self.theme.supports_unicode_symbols() => {
                node_rows::NOT_JUDGED
            }
            state => self.theme.skew_state_symbol_or_word(state),
        }
    }

    fn skew_state_cell(&self, column: Column, state: CellState, minors_behind: Option<String>) -> Cell {
        let mark = self.skew_state_symbol_or_word(state);
        let text =
            minors_behind.map_or_else(|| mark.to_owned(), |distances| [mark, " ", &distances].concat());
        // Every node reaches its limit some day. Beyond the next minor of a preview, that is no cause for a warning.
        let is_far = self.report.target.is_none() && matches!(column, Column::Minor(1..));
        let paint = match state {
            CellState::AtLimit if is_far => Paint::Faint,
            state => Paint::of_skew_state(state),
        };
        (text, Some(paint))
    }
}

/// The status of a node. For a pool: how many of its nodes are cordoned and NotReady.
fn readiness_cell(nodes_of_row: &[&NodeRow], is_pool_view: bool) -> Cell {
    let own = node_rows::node_status_text(nodes_of_row[0]).to_owned();
    if nodes_of_row.iter().all(|node| !node.is_judged()) {
        return (own, Some(Paint::Faint));
    }
    if !is_pool_view {
        return (
            own,
            (!is_checked_ready_and_uncordoned(nodes_of_row[0])).then_some(Paint::Limit),
        );
    }
    let count = |is: fn(&NodeRow) -> bool| nodes_of_row.iter().filter(|node| is(node)).count();
    let counts = [
        (count(|node| node.cordoned), "cordoned"),
        (count(|node| node.ready == Some(false)), "NotReady"),
        (count(|node| node.ready.is_none()), "Unknown"),
    ];
    let said = counts.into_iter().filter(|(number, _)| *number > 0);
    let said: Vec<String> = said
        .map(|(number, state)| format!("{} {state}", sentences::with_thousands_separators(number)))
        .collect();
    if said.is_empty() {
        return ("Ready".to_owned(), None);
    }
    (said.join(", "), Some(Paint::Limit))
}

pub(super) fn is_checked_ready_and_uncordoned(node: &NodeRow) -> bool {
    node.is_judged() && node.ready == Some(true) && !node.cordoned
}

/// Whether all versions have a suffix of the same vendor, such as `-eks-1a2b3c4` or `+rke2r1`.
pub(super) fn have_same_vendor_suffix<'a>(versions: impl Iterator<Item = &'a str>) -> bool {
    let mut vendors = versions.map(|raw| {
        let version = sentences::version(raw);
        let suffix =
            version[node_rows::version_without_vendor_suffix(version).len()..].trim_start_matches(['-', '+']);
        // The name ends at its build number. OpenShift has a commit and no name.
        let is_commit = suffix.len() >= 7 && suffix.bytes().all(|byte| byte.is_ascii_hexdigit());
        let name = suffix.split(|c: char| !c.is_ascii_alphabetic()).next();
        if is_commit {
            "commit"
        } else {
            name.unwrap_or_default()
        }
    });
    let is_vendor = |name: &&str| !["", "alpha", "beta", "rc"].contains(name);
    vendors
        .next()
        .filter(is_vendor)
        .is_some_and(|first| vendors.all(|vendor| vendor == first))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_suffix_that_all_versions_share_is_a_vendors() {
        for (versions, is_shared) in [
            (["v1.32.9-eks-1a2b3c4", "v1.35.2-eks-ffffff0"], true),
            (["v1.32.9+rke2r1", "v1.33.5+rke2r2"], true),
            (["v1.31.6+a1b2c3d", "v1.32.1+0f0f0f0"], true),
            (["v1.32.9-eks-1a2b3c4", "v1.35.2"], false),
            (["v1.32.9-gke.1", "v1.35.2+k3s1"], false),
            (["v1.37.0-rc.0", "v1.37.0-rc.1"], false),
        ] {
            assert_eq!(
                have_same_vendor_suffix(versions.into_iter()),
                is_shared,
                "{versions:?}"
            );
        }
    }
}
