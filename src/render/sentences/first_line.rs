//! Chooses the first line: that of `progress` once there is progress to tell, else that of `headline`.

use super::cluster::cluster;
use super::headline::{for_target, for_today, unwell};
use super::line::Line;
use super::numbers::count;
use super::pools::Pools;
use super::{progress, risk, verdict};
use crate::render::escape::visible;
use crate::report::Judgement;

/// "BLOCKED for 1.37: upgrade pools gpu (2 nodes) and kafka (3 nodes) first"
pub fn headline(report: &Judgement) -> String {
    line(report).fitted().0
}

/// The headline, and the lines that name what it only counts.
pub(crate) fn first_lines(report: &Judgement) -> (String, Vec<String>) {
    line(report).fitted()
}

/// The first line with all names, for a place that has nothing below it.
pub(in crate::render) fn whole_headline(report: &Judgement) -> String {
    line(report).whole()
}

/// Whether the first line goes on with ", but", or names a control plane that does not run.
pub(in crate::render) fn has_objection(report: &Judgement) -> bool {
    line(report).has_but || unwell(report).is_some()
}

fn line(report: &Judgement) -> Line {
    let pools = Pools::new(&report.nodes);
    let line = progress::line(report, &pools).unwrap_or_else(|| match &report.target {
        Some(target) => for_target(report, target, &pools),
        None => for_today(report, &pools),
    });
    let risks = report.risks();
    if risks.iter().all(|it| line.has(&risk::mention(it))) {
        line
    } else {
        line.ending(&format!(" · {}", count(risks.len(), "risk")))
    }
}

/// The line of `-q`. With `--verify` it answers that question.
pub(crate) fn verdict_line(report: &Judgement) -> String {
    match report.verified() {
        Some(_) => format!("{} · {}", whole_headline(report), cluster(&report.source)),
        None => verdict::verdict(report),
    }
}

/// That line, the assumptions and all gaps, each escaped.
pub(crate) fn summary_lines(report: &Judgement) -> Vec<String> {
    let mut lines = verdict::summary(report);
    lines[0] = visible(&verdict_line(report)).into_owned();
    lines
}
