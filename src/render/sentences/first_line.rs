//! Chooses the first line of a report. `preflight` writes it with `--preflight`, `progress` with `--verify` or once
//! the control plane has met its goal, and `headline` otherwise.

use super::cluster::cluster;
use super::headline::{headline_for_target, headline_for_today};
use super::line::Line;
use super::numbers::count;
use super::pools::Pools;
use super::{preflight, progress, risk, verdict};
use crate::render::escape::visible;
use crate::report::Judgement;

/// The first line of a report, shortened to fit a terminal: "BLOCKED for 1.37: upgrade pools gpu (2 nodes) and kafka
/// (3 nodes) first".
pub fn headline(report: &Judgement) -> String {
    choose_first_line(report).fit_to_two_rows().0
}

/// The headline, and the lines below it with the names that did not fit into it.
pub(crate) fn first_lines(report: &Judgement) -> (String, Vec<String>) {
    choose_first_line(report).fit_to_two_rows()
}

/// The first line with all names, for a place that has nothing below it.
pub(in crate::render) fn whole_headline(report: &Judgement) -> String {
    choose_first_line(report).unshortened_text()
}

fn choose_first_line(report: &Judgement) -> Line {
    let pools = Pools::new(&report.nodes);
    let line = preflight::preflight_line(report, &pools).or_else(|| progress::progress_line(report, &pools));
    let line = line.unwrap_or_else(|| match &report.target {
        Some(target) => headline_for_target(report, target, &pools),
        None => headline_for_today(report, &pools),
    });
    let risks = report.risks();
    if risks
        .iter()
        .all(|it| line.mentions(&risk::title_without_first_letter(it)))
    {
        line
    } else {
        line.with_ending(&format!(" · {}", count(risks.len(), "risk")))
    }
}

/// The line that `-q` prints: the verdict, or the answer of `--preflight` or `--verify` if one of them is given.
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

/// The [`verdict_line`], the assumptions, exclusions, waivers and all gaps, each escaped.
pub(crate) fn summary_lines(report: &Judgement) -> Vec<String> {
    let mut lines = verdict::summary(report);
    lines[0] = visible(&verdict_line(report)).into_owned();
    lines
}
