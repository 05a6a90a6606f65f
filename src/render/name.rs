//! `node/NAME` of each node that must be upgraded first, one on each line, for `xargs`; without a target, of each node
//! that is out of policy today. Standard output contains only names, so [`super::notes`] provides the verdict and the
//! gaps for standard error.

use std::io::{self, Write};

use foldhash::HashSet;

use super::Style;
use super::escape::visible;
use super::node_rows::ShownNodes;
use super::sentences::UpgradeBlockers;
use crate::report::Report;

pub(super) fn write(report: &Report, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let nodes = match report.target {
        None => report.out_today.nodes.iter().map(String::as_str).collect(),
        Some(_) => UpgradeBlockers::nodes_and_whether_daemon_set_blocks(report).0,
    };
    // Only the selected rows, not the rest of their pools: these names are drained.
    let selected: Option<HashSet<&str>> = style.has_node_filter().then(|| {
        ShownNodes::for_machine_readable_output(report, style)
            .rows()
            .map(|row| row.name.as_str())
            .collect()
    });
    for node in nodes {
        if selected.as_ref().is_none_or(|selected| selected.contains(node)) {
            writeln!(out, "node/{}", visible(node))?;
        }
    }
    Ok(())
}
