//! How a report is shown: its size, colours, rows and order.

use crate::report::Verdict;

/// How the report is shown. The command line decides this; renderers never inspect the terminal.
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of its own")]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Style {
    /// The columns of the terminal; `None` if the output is not a terminal, so that lines may have any length.
    pub width: Option<usize>,
    pub height: Option<usize>,
    pub color: bool,
    /// Whether characters beyond ASCII may be used.
    pub utf8: bool,
    /// Whether identical rows of a pool are folded into one; `None` folds them on a terminal.
    pub fold: Option<bool>,
    pub no_headers: bool,
    /// `-q`: only the verdict line.
    pub quiet: bool,
    pub sort_by: Option<SortBy>,
    pub group_by: Option<GroupBy>,
    /// `-l`: the selector that chooses which nodes are shown.
    pub selector: Option<crate::inventory::selector::Selector>,
    pub only_problems: bool,
    /// `--view`: whether the table has a row for each node or for each pool. With `None`, the terminal's height decides.
    pub view: Option<View>,
    pub details: bool,
}

impl Style {
    /// Whether `-l` or `--only` is given.
    pub(crate) fn has_node_filter(&self) -> bool {
        self.selector.is_some() || self.only_problems
    }

    /// The command-line flags that filter the nodes, as they were typed: `-l pool/gpu --only problems`.
    pub(crate) fn node_filter_cli_flags(&self) -> String {
        let selector = self.selector.as_ref().map(|selector| format!("-l {selector}"));
        let only = self.only_problems.then(|| "--only problems".to_owned());
        selector.into_iter().chain(only).collect::<Vec<_>>().join(" ")
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// One row for each node.
    Nodes,
    /// One row for each pool and each combination of kubelet and kube-proxy versions in it.
    Pools,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SortBy {
    Name,
    Pool,
    Version,
    GoodUntil,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupBy {
    Pool,
    Version,
    Zone,
}

pub(crate) const fn verdict_symbol(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Blocked => "✗",
        Verdict::Unknown => "?",
        Verdict::Ready => "✓",
    }
}
