//! Chooses the first line: that of `preflight` if it was asked, that of `progress` once there is progress to tell, else
//! that of `headline`.

use super::cluster::cluster;
use super::headline::{for_target, for_today};
use super::line::Line;
use super::numbers::count;
use super::pools::Pools;
use super::{preflight, progress, risk, verdict};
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

fn line(report: &Judgement) -> Line {
    let pools = Pools::new(&report.nodes);
    let line = preflight::line(report, &pools).or_else(|| progress::line(report, &pools));
    let line = line.unwrap_or_else(|| match &report.target {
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

/// The line of `-q`. With `--preflight` or `--verify` it answers that question.
pub(crate) fn verdict_line(report: &Judgement) -> String {
    if report.preflight().is_some() || report.verified().is_some() {
        format!("{} · {}", whole_headline(report), cluster(&report.source))
    } else {
        verdict::verdict(report)
    }
}

/// The text of `summary.text` in JSON. With `--verify` it stays the line of the verdict, and `progress` has that answer.
pub(in crate::render) fn json_summary(report: &Judgement) -> String {
    match report.preflight() {
        Some(_) => verdict_line(report),
        None => verdict::verdict(report),
    }
}

/// That line, the assumptions and all gaps, each escaped.
pub(crate) fn summary_lines(report: &Judgement) -> Vec<String> {
    let mut lines = verdict::summary(report);
    lines[0] = visible(&verdict_line(report)).into_owned();
    lines
}
