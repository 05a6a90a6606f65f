//! The verdict of a cluster in words, and the summary of all clusters.

use crate::render::sentences::{self, Blockers};
use crate::report::fleet::{Fleet, FleetRow};
use crate::report::{GateCause, Judgement, Outcome, Preflight, Verdict, Verified};

/// The verdict of a cluster in a word or two. Without a target it is about today.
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

/// The [`verdict`] for people. It says "control plane done" if nodes are still older, because a plain "done" would
/// seem to include them.
pub(super) fn verdict_for_people(row: &FleetRow) -> String {
    let verdict = verdict(row);
    if !verdict.starts_with("done") || !is_done_only_for_control_plane(row) {
        verdict
    } else if row.report.in_policy == Some(true) {
        "control plane done".to_owned()
    } else {
        format!("control plane {verdict}")
    }
}

fn is_done_only_for_control_plane(row: &FleetRow) -> bool {
    row.is_done && sentences::nodes_outside_goal(&row.report).is_some()
}

/// The sentence below a row whose cells are not the whole answer: the first line of the cluster's own report, or why
/// the cluster could not be checked.
pub(super) fn explanation(row: &FleetRow) -> Option<String> {
    match &row.unjudged {
        Some(why) => Some(why.clone()),
        None => needs_explanation(row).then(|| sentences::whole_headline(&row.report)),
    }
}

/// The [`explanation`] of a row that would look healthy without it.
pub(super) fn objection_to_ready(row: &FleetRow) -> Option<String> {
    explanation(row).filter(|_| shown_verdict(row) == Verdict::Ready && has_objection(&row.report))
}

/// Whether a cluster has a problem that its verdict does not show, or fails the preflight check.
fn has_objection(report: &Judgement) -> bool {
    !report.objections().is_empty() || report.preflight() == Some(Preflight::Stop)
}

fn needs_explanation(row: &FleetRow) -> bool {
    let report = &row.report;
    let has_more = if row.is_done {
        !sentences::is_plainly_done(report)
    } else if report.target.is_none() {
        report.outcome == Outcome::Unfinished || sentences::is_next_minor_blocked(report)
    } else {
        report.verified().is_some()
    };
    has_more || is_problem(row)
}

/// Whether something is wrong with a cluster, even if it is ready.
pub(crate) fn is_problem(row: &FleetRow) -> bool {
    shown_verdict(row) != Verdict::Ready || row.report.in_policy != Some(true) || has_objection(&row.report)
}

/// The indexes of the rows for people: the worst first, and then by name.
pub(crate) fn worst_first(fleet: &Fleet) -> Vec<usize> {
    let mut order: Vec<usize> = (0..fleet.rows.len()).collect();
    order.sort_by_cached_key(|at| {
        let row = &fleet.rows[*at];
        match shown_verdict(row) {
            Verdict::Blocked if needs_work_even_without_far_target(&row.report) => 0,
            Verdict::Blocked if has_upgrade_to_do_now(&row.report) => 1,
            Verdict::Blocked => 2,
            Verdict::Unknown => 3,
            Verdict::Ready if !row.report.gate.passed => 4,
            Verdict::Ready if is_problem(row) => 5 + u8::from(row.is_done),
            Verdict::Ready if needs_explanation(row) => 7 + u8::from(row.is_done),
            Verdict::Ready => 9 + u8::from(row.is_done),
        }
    });
    order
}

/// Whether a cluster needs work even without a far target: it is out of policy, its upgrade is not done, or the first
/// control plane upgrade of its path is blocked.
fn needs_work_even_without_far_target(report: &Judgement) -> bool {
    report.in_policy == Some(false)
        || report.verified() == Some(Verified::NotDone)
        || (report.path.first()).is_some_and(|hop| hop.verdict == Verdict::Blocked)
}

/// Whether something that blocks the target can be upgraded before the control plane.
fn has_upgrade_to_do_now(report: &Judgement) -> bool {
    !report.managers_blocking_target().is_empty()
        || Blockers::of(report, None, |_| true).can_start_now(report)
}

/// Whether a cluster is ready, but fails its gate. As in its own report, it gets no ✓.
pub(super) fn is_ready_but_fails(row: &FleetRow) -> bool {
    shown_verdict(row) == Verdict::Ready && !row.report.gate.passed
}

/// The verdict whose sign and colour the row gets.
pub(crate) fn shown_verdict(row: &FleetRow) -> Verdict {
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

/// A group of clusters that the summary counts, such as "blocked". Categories sort by their position in the summary.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Category {
    position: u8,
    words: &'static str,
}

impl Category {
    const fn new(position: u8, words: &'static str) -> Self {
        Self { position, words }
    }
}

/// The category in which the summary counts a cluster by its verdict.
fn summary_category(row: &FleetRow) -> Category {
    match (row.report.target.is_some(), shown_verdict(row)) {
        _ if row.unjudged.is_some() => Category::new(8, "not judged"),
        (_, Verdict::Blocked) if row.report.verified() == Some(Verified::NotDone) => {
            Category::new(0, "not done")
        }
        (_, Verdict::Unknown) if row.report.verified().is_some() => Category::new(1, "unknown"),
        _ if is_done_only_for_control_plane(row) => Category::new(7, "done only for the control plane"),
        _ if row.is_done => Category::new(7, "done"),
        (true, Verdict::Blocked) => Category::new(0, "blocked"),
        (true, Verdict::Unknown) => Category::new(1, "unknown"),
        (true, Verdict::Ready) => Category::new(2, "ready"),
        (false, Verdict::Blocked) => Category::new(3, "out of policy today"),
        _ if row.report.outcome == Outcome::Unfinished => Category::new(6, "not finished"),
        (false, Verdict::Unknown) => Category::new(4, "unknown today"),
        (false, Verdict::Ready) => Category::new(5, "in policy today"),
    }
}

/// The category in which the summary counts the first cause of a cluster's failing gate. `None` if
/// the gate passes, or the verdict already shows the cause.
fn gate_failure_category(row: &FleetRow) -> Option<Category> {
    let cause = sentences::causes_beside_verdict(&row.report).next();
    Some(match cause.filter(|_| row.unjudged.is_none())? {
        GateCause::Left(_) | GateCause::AllLeaving => return None,
        GateCause::Gap(_) | GateCause::UnknownPatch(_) | GateCause::Drains(_) => {
            Category::new(0, "could not be checked in full")
        }
        GateCause::Risk(_) => Category::new(1, "with a risk that fails the gate"),
        GateCause::Finding(_) => Category::new(2, "with a finding that fails the gate"),
    })
}

/// Counts the clusters in each category: "2 blocked, 1 ready".
fn count_categories(kinds: impl Iterator<Item = Category>) -> String {
    let mut kinds: Vec<_> = kinds.collect();
    kinds.sort_unstable();
    let counts = kinds.chunk_by(PartialEq::eq);
    let counts = counts.map(|same| {
        format!(
            "{} {}",
            sentences::with_thousands_separators(same.len()),
            same[0].words
        )
    });
    counts.collect::<Vec<_>>().join(", ")
}

/// The summary of all clusters.
pub(crate) fn summary(fleet: &Fleet) -> String {
    let clusters = sentences::count(fleet.rows.len(), "cluster");
    let target = shared_target(fleet).map_or_default(|target| format!(" for {target}"));
    let verdicts = count_categories(fleet.rows.iter().map(summary_category));
    let failing = count_categories(fleet.rows.iter().filter_map(gate_failure_category));
    let separator = if failing.is_empty() { "" } else { " · " };
    format!("{clusters}{target}: {verdicts}{separator}{failing}")
}

/// The name and the verdict line of a cluster, with its accepted findings; if it could not be judged, the reason.
pub(super) fn line_for_programs(row: &FleetRow) -> String {
    cluster_line_with(row, sentences::verdict_line)
}

fn cluster_line_with(row: &FleetRow, answer: fn(&Judgement) -> String) -> String {
    let report = &row.report;
    let text = match &row.unjudged {
        Some(why) => format!("NOT JUDGED · {why}"),
        None => answer(report),
    };
    let accepted = sentences::lines_of_waivers_in_force(report).into_iter();
    let parts: Vec<String> = std::iter::once(text).chain(accepted).collect();
    format!("{}: {}", row.names.join(", "), parts.join(" · "))
}

/// The line about a cluster for people. It has the [`explanation`], and names the cluster only once.
pub(crate) fn line_for_people(row: &FleetRow) -> String {
    let line = if needs_explanation(row) {
        cluster_line_with(row, sentences::whole_headline)
    } else {
        line_for_programs(row)
    };
    let parts: Vec<&str> = line.split(" · ").filter(|part| *part != row.names[0]).collect();
    parts.join(" · ")
}

/// Why the gate of a cluster fails, as far as its verdict does not say so.
pub(super) fn gate_lines(row: &FleetRow) -> Vec<String> {
    let first_line = explanation(row).unwrap_or_default();
    let judged = row.unjudged.is_none().then_some(&row.report);
    prefix_with_cluster_name(
        row,
        judged
            .into_iter()
            .flat_map(|report| sentences::gate_causes_below_first_line(report, &first_line)),
    )
}

/// The [`line_for_people`] of a cluster, and then its [`gate_lines`].
pub(super) fn line_with_gate_lines(row: &FleetRow) -> impl Iterator<Item = String> {
    std::iter::once(line_for_people(row)).chain(gate_lines(row))
}

pub(super) fn prefix_with_cluster_name(
    row: &FleetRow,
    lines: impl IntoIterator<Item = String>,
) -> Vec<String> {
    let name = row.names.join(", ");
    lines.into_iter().map(|line| format!("{name}: {line}")).collect()
}
