//! Chooses the first line of a report. `preflight` writes it with `--preflight`, `progress` with `--verify` or once
//! the control plane has met its goal, and `headline` otherwise.

use super::cluster::cluster;
use super::headline::{headline_for_target, headline_for_today};
use super::line::{Headline, NamedInHeadline};
use super::pools::PoolsOfNodes;
use super::{preflight, progress, verdict};
use crate::render::escape::visible;
use crate::report::Judgement;

/// The first line of a report, shortened to fit a terminal: "BLOCKED for 1.37: upgrade pools gpu (2 nodes) and kafka
/// (3 nodes) first".
pub fn headline(report: &Judgement) -> String {
    choose_first_line(report).shortened_text_and_overflow_lines().0
}

/// The headline, and the lines below it with the names that did not fit into it.
pub(crate) fn headline_and_overflow_lines(report: &Judgement) -> (String, Vec<String>) {
    choose_first_line(report).shortened_text_and_overflow_lines()
}

/// A report's first line with nothing cut from it, for output that cannot show the cut names on further lines.
pub(in crate::render) fn unshortened_headline(report: &Judgement) -> String {
    choose_first_line(report).unshortened_text()
}

pub(in crate::render) fn named_in_headline(report: &Judgement) -> NamedInHeadline {
    choose_first_line(report).named()
}

fn choose_first_line(report: &Judgement) -> Headline {
    let pools = PoolsOfNodes::new(&report.nodes);
    let line = preflight::preflight_line(report, &pools)
        .or_else(|| progress::upgrade_progress_headline(report, &pools));
    let line = line.unwrap_or_else(|| match &report.target {
        Some(target) => headline_for_target(report, target, &pools),
        None => headline_for_today(report, &pools),
    });
    let (risks, named) = (report.risks(), line.named());
    if risks.iter().all(|it| named.has_risk(it)) {
        line
    } else {
        line.with_risk_count(risks.len())
    }
}

/// The line that `-q` prints: the verdict, or the answer of `--preflight` or `--verify` if one of them is given.
pub(crate) fn verdict_line(report: &Judgement) -> String {
    verdict_line_fields(report).join(" · ")
}

pub(in crate::render) fn verdict_line_fields(report: &Judgement) -> Vec<String> {
    if report.preflight_answer().is_some() || report.verify_answer().is_some() {
        vec![unshortened_headline(report), cluster(&report.source)]
    } else {
        verdict::verdict_fields(report, 0)
    }
}

/// The text of `summary.text` in JSON: the answer of `--preflight`, or else the verdict line. The answer of `--verify` does
/// not replace the verdict here, because the JSON field `progress` has it.
pub(in crate::render) fn summary_text_for_json(report: &Judgement) -> String {
    match report.preflight_answer() {
        Some(_) => verdict_line(report),
        None => verdict::verdict(report),
    }
}

/// The verdict line, followed by a line for each assumption, exclusion, waiver and item of missing data. All are escaped.
pub(crate) fn summary_lines(report: &Judgement) -> Vec<String> {
    let mut lines = verdict::summary(report);
    lines[0] = visible(&verdict_line(report)).into_owned();
    lines
}
