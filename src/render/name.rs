//! `node/NAME` of each node that must be upgraded first, one on each line, for `xargs`; without a target, of each node
//! that is out of policy today. Standard output contains only names, so [`super::aside`] provides the verdict and the
//! gaps for standard error.

use std::io::{self, Write};

use super::escape::visible;
use crate::report::Report;

pub(super) fn write(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    let nodes = match (&report.target, report.path.last()) {
        (None, _) => report.out_today.nodes.as_slice(),
        (Some(_), Some(hop)) => &hop.move_first[..],
        (Some(_), None) => &[],
    };
    for node in nodes {
        writeln!(out, "node/{}", visible(node))?;
    }
    Ok(())
}
