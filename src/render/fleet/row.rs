//! The verdict of a cluster in words, and the summary of all clusters.

use crate::render::sentences::{self, Blockers};
use crate::report::fleet::{Fleet, FleetRow};
use crate::report::{GateCause, Judgement, Outcome, Preflight, Verdict, Verified};

/// The verdict in a word or two. Without a target it is about today.
pub(super) fn verdict(row: &FleetRow) -> String {
    if row.unjudged.is_some() {
        return "not judged".to_owned();
    }
    match row.report.verified() {
        Some(Verified::NotDone) => return "not done".to_owned(),
        Some(Verified::Unknown) => return "unknown".to_owned(),
        Some(Verified::Done) | None => {}
    }
    let today = match row.report.in_policy {
        Some(true) => "in policy",
        Some(false) => "out of policy",
        None => "unknown",
    };
    match (&row.report.target, row.is_done) {
        (Some(_), _) => row.report.verdict.name().to_owned(),
        (None, true) => format!("done, {today}"),
        (None, false) if row.report.outcome == Outcome::Unfinished => format!("not finished, {today}"),
        (None, false) => today.to_owned(),
    }
}

/// The same for people, to whom a plain "done" would include the nodes.
pub(super) fn verdict_for_people(row: &FleetRow) -> String {
    let verdict = verdict(row);
    if !verdict.starts_with("done") || !leaves_out(row) {
        verdict
    } else if row.report.in_policy == Some(true) {
        "control plane done".to_owned()
    } else {
        format!("control plane {verdict}")
    }
}

fn leaves_out(row: &FleetRow) -> bool {
    row.is_done && sentences::outside_goal(&row.report).is_some()
}

/// The cause, if the cells of a row are not the whole answer: the first line of the cluster's own report, or why there is
/// none.
pub(super) fn cause(row: &FleetRow) -> Option<String> {
    match &row.unjudged {
        Some(why) => Some(why.clone()),
        None => has_cause(row).then(|| sentences::whole_headline(&row.report)),
    }
}

/// The [`cause`] of a row that would pass for healthy without it.
pub(super) fn objection(row: &FleetRow) -> Option<String> {
    cause(row).filter(|_| weight(row) == Verdict::Ready && has_objection(&row.report))
}

/// Whether a cluster has an objection to its verdict, or fails the preflight check.
fn has_objection(report: &Judgement) -> bool {
    !report.objections().is_empty() || report.preflight() == Some(Preflight::Stop)
}

fn has_cause(row: &FleetRow) -> bool {
    let report = &row.report;
    let has_more = if row.is_done {
        !sentences::is_plainly_done(report)
    } else if report.target.is_none() {
        report.outcome == Outcome::Unfinished || sentences::is_next_blocked(report)
    } else {
        report.verified().is_some()
    };
    has_more || is_problem(row)
}

/// Whether something is wrong with a cluster, even if it is ready.
pub(crate) fn is_problem(row: &FleetRow) -> bool {
    weight(row) != Verdict::Ready || row.report.in_policy != Some(true) || has_objection(&row.report)
}

/// The indexes of the rows for people: the worst first, and then by name.
pub(crate) fn worst_first(fleet: &Fleet) -> Vec<usize> {
    let mut order: Vec<usize> = (0..fleet.rows.len()).collect();
    order.sort_by_cached_key(|at| {
        let row = &fleet.rows[*at];
        match weight(row) {
            Verdict::Blocked if is_stuck(&row.report) => 0,
            Verdict::Blocked if has_upgrade_to_do_now(&row.report) => 1,
            Verdict::Blocked => 2,
            Verdict::Unknown => 3,
            Verdict::Ready if !row.report.gate.passed => 4,
            Verdict::Ready if is_problem(row) => 5 + u8::from(row.is_done),
            Verdict::Ready if has_cause(row) => 7 + u8::from(row.is_done),
            Verdict::Ready => 9 + u8::from(row.is_done),
        }
    });
    order
}

/// Whether a cluster needs work even without a far target: it is out of policy, its upgrade is not done, or the first
/// control plane upgrade of its path is blocked.
fn is_stuck(report: &Judgement) -> bool {
    report.in_policy == Some(false)
        || report.verified() == Some(Verified::NotDone)
        || (report.path.first()).is_some_and(|hop| hop.verdict == Verdict::Blocked)
}

/// Whether something that blocks the target can be upgraded before the control plane.
fn has_upgrade_to_do_now(report: &Judgement) -> bool {
    !report.blocking_managers().is_empty() || Blockers::of(report, None, |_| true).can_start_now(report)
}

/// Whether a row is ready and fails its gate all the same. As in its own report, it gets no tick.
pub(super) fn is_ready_but_fails(row: &FleetRow) -> bool {
    weight(row) == Verdict::Ready && !row.report.gate.passed
}

/// The verdict whose sign and colour the row gets.
pub(crate) fn weight(row: &FleetRow) -> Verdict {
    let report = &row.report;
    match (row.unjudged.is_some(), &report.target, report.in_policy) {
        (false, ..) if report.verified() == Some(Verified::NotDone) => Verdict::Blocked,
        (false, ..) if report.verified() == Some(Verified::Unknown) => Verdict::Unknown,
        (true, ..) | (false, None, None) => Verdict::Unknown,
        (false, None, Some(false)) => Verdict::Blocked,
        (false, None, Some(true)) => Verdict::Ready,
        (false, Some(_), _) => report.verdict,
    }
}

/// The target, if it is the same for all clusters that were judged. Where a patch is also a minor upgrade, the report
/// has only its minor.
pub(super) fn shared_target(fleet: &Fleet) -> Option<&str> {
    let judged = fleet.rows.iter().filter(|row| row.unjudged.is_none());
    let mut targets = judged.filter_map(|row| {
        let ahead = row.report.target.as_ref().map(|target| target.text.as_str());
        ahead.or(row.report.reached())
    });
    let longest = targets.clone().max_by_key(|target| target.len())?;
    targets
        .all(|it| it == longest || longest.starts_with(&format!("{it}.")))
        .then_some(longest)
}

/// The words under which the summary counts a cluster, after their place in it.
fn counted_as(row: &FleetRow) -> (u8, &'static str) {
    match (row.report.target.is_some(), weight(row)) {
        _ if row.unjudged.is_some() => (8, "not judged"),
        (_, Verdict::Blocked) if row.report.verified() == Some(Verified::NotDone) => (0, "not done"),
        (_, Verdict::Unknown) if row.report.verified().is_some() => (1, "unknown"),
        _ if leaves_out(row) => (7, "done only for the control plane"),
        _ if row.is_done => (7, "done"),
        (true, Verdict::Blocked) => (0, "blocked"),
        (true, Verdict::Unknown) => (1, "unknown"),
        (true, Verdict::Ready) => (2, "ready"),
        (false, Verdict::Blocked) => (3, "out of policy today"),
        _ if row.report.outcome == Outcome::Unfinished => (6, "not finished"),
        (false, Verdict::Unknown) => (4, "unknown today"),
        (false, Verdict::Ready) => (5, "in policy today"),
    }
}

/// The same for the first reason why its gate fails, if the verdict does not show it.
fn failing_as(row: &FleetRow) -> Option<(u8, &'static str)> {
    let cause = sentences::causes_beside_verdict(&row.report).next();
    Some(match cause.filter(|_| row.unjudged.is_none())? {
        GateCause::Left(_) | GateCause::AllLeaving => return None,
        GateCause::Gap(_) | GateCause::UnknownPatch(_) | GateCause::Drains(_) => {
            (0, "could not be checked in full")
        }
        GateCause::Risk(_) => (1, "with a risk that fails the gate"),
        GateCause::Finding(_) => (2, "with a finding that fails the gate"),
    })
}

/// "2 blocked, 1 ready"
fn counts(kinds: impl Iterator<Item = (u8, &'static str)>) -> String {
    let mut kinds: Vec<_> = kinds.collect();
    kinds.sort_unstable();
    let counts = kinds.chunk_by(PartialEq::eq);
    let counts = counts.map(|same| format!("{} {}", sentences::thousands(same.len()), same[0].1));
    counts.collect::<Vec<_>>().join(", ")
}

/// The summary of all clusters.
pub(crate) fn summary(fleet: &Fleet) -> String {
    let clusters = sentences::count(fleet.rows.len(), "cluster");
    let target = shared_target(fleet).map_or_default(|target| format!(" for {target}"));
    let verdicts = counts(fleet.rows.iter().map(counted_as));
    let failing = counts(fleet.rows.iter().filter_map(failing_as));
    let separator = if failing.is_empty() { "" } else { " · " };
    format!("{clusters}{target}: {verdicts}{separator}{failing}")
}

/// The name and the verdict line of a cluster, with its accepted findings; if it could not be judged, the reason.
pub(super) fn line_for_programs(row: &FleetRow) -> String {
    line_with(row, sentences::verdict_line)
}

fn line_with(row: &FleetRow, answer: fn(&Judgement) -> String) -> String {
    let report = &row.report;
    let text = match &row.unjudged {
        Some(why) => format!("NOT JUDGED · {why}"),
        None => answer(report),
    };
    let accepted = sentences::acceptances(report).into_iter();
    let parts: Vec<String> = std::iter::once(text).chain(accepted).collect();
    format!("{}: {}", row.names.join(", "), parts.join(" · "))
}

/// The line for people. It names the [`cause`], and has the name only once.
pub(crate) fn line(row: &FleetRow) -> String {
    let line = if has_cause(row) {
        line_with(row, sentences::whole_headline)
    } else {
        line_for_programs(row)
    };
    let parts: Vec<&str> = line.split(" · ").filter(|part| *part != row.names[0]).collect();
    parts.join(" · ")
}

/// Why the gate of a cluster fails, as far as its verdict does not say so.
pub(super) fn gate_lines(row: &FleetRow) -> Vec<String> {
    let first_line = cause(row).unwrap_or_default();
    let judged = row.unjudged.is_none().then_some(&row.report);
    named(
        row,
        judged
            .into_iter()
            .flat_map(|report| sentences::gate_causes_below(report, &first_line)),
    )
}

/// The [`line`] of a cluster, and then its [`gate_lines`].
pub(super) fn lines(row: &FleetRow) -> impl Iterator<Item = String> {
    std::iter::once(line(row)).chain(gate_lines(row))
}

pub(super) fn named(row: &FleetRow, lines: impl IntoIterator<Item = String>) -> Vec<String> {
    let name = row.names.join(", ");
    lines.into_iter().map(|line| format!("{name}: {line}")).collect()
}
