//! The verdict of a cluster in words, and the summary of all clusters.

use crate::render::sentences::{self, NamedInHeadline, UpgradeBlockers};
use crate::report::fleet::{Fleet, FleetRow};
use crate::report::{GateFailureCause, Judgement, PreflightAnswer, UpgradeOutcome, Verdict, VerifyAnswer};
use crate::risks::{Evidence, NotReady, Risk};

/// How many risks are named below a cluster's row. The others are only counted.
const NAMED_RISKS: usize = 2;

/// The verdict of a cluster in a few words. Without a target it is about today. It says "control plane done" if nodes are
/// still older, because a plain "done" would seem to include them.
pub(super) fn verdict_words(row: &FleetRow) -> String {
    if row.unjudged.is_some() {
        return "not judged".to_owned();
    }
    match row.report.verify_answer() {
        Some(VerifyAnswer::NotDone) => return "not done".to_owned(),
        Some(VerifyAnswer::Unknown) => return "unknown".to_owned(),
        Some(VerifyAnswer::Done) | None => {}
    }
    let today = match row.report.in_policy {
        Some(true) => "in policy",
        Some(false) => "out of policy",
        None => "unknown",
    };
    match (&row.report.target, row.is_done) {
        (Some(_), _) => row.report.verdict.name().to_owned(),
        (None, true) if !is_done_only_for_control_plane(row) => format!("done, {today}"),
        (None, true) if row.report.in_policy == Some(true) => "control plane done".to_owned(),
        (None, true) => format!("control plane done, {today}"),
        (None, false) if row.report.outcome == UpgradeOutcome::Unfinished => format!("not finished, {today}"),
        (None, false) => today.to_owned(),
    }
}

/// The answer of `--preflight` for a cluster that was checked.
pub(super) fn preflight_answer(row: &FleetRow) -> Option<PreflightAnswer> {
    row.report.preflight_answer().filter(|_| row.unjudged.is_none())
}

/// What the explanation of a cluster names, if `is_shown`.
fn named_in_explanation(row: &FleetRow, is_shown: bool) -> NamedInHeadline {
    if is_shown && row.unjudged.is_none() {
        sentences::named_in_headline(&row.report)
    } else {
        NamedInHeadline::default()
    }
}

/// The line below a cluster's row that names its first risks, without those that an explanation above it names.
pub(super) fn risks_below_cluster_row(row: &FleetRow, has_explanation: bool) -> Option<String> {
    let above = named_in_explanation(row, has_explanation);
    let is_named = |own: &Risk| {
        above.has_risk(own)
            || above.has_not_ready_nodes && own.evidence == Evidence::NotReady(NotReady::AfterUpgrade)
    };
    let risks: Vec<&Risk> = row.report.risks().iter().filter(|own| !is_named(own)).collect();
    let more =
        (risks.len() > NAMED_RISKS).then(|| sentences::n_more_phrase(risks.len() - NAMED_RISKS, "risk"));
    let named = risks
        .iter()
        .take(NAMED_RISKS)
        .map(|own| sentences::risk::labelled_title(own));
    let parts: Vec<String> = named.chain(more).collect();
    (!parts.is_empty()).then(|| parts.join(" · "))
}

fn is_done_only_for_control_plane(row: &FleetRow) -> bool {
    row.is_done && sentences::note_on_nodes_not_included_in_upgrade(&row.report).is_some()
}

/// The sentence below a cluster's table row, if the columns do not say everything: the first line of that cluster's own
/// report, or why the cluster could not be checked.
pub(super) fn explanation_below_cluster_row(row: &FleetRow) -> Option<String> {
    match &row.unjudged {
        Some(why) => Some(why.clone()),
        None => needs_explanation_below_row(row).then(|| explanation(&row.report)),
    }
}

/// The first line of a cluster's own report. STOP has no lines "Gate fails", so it ends with the waivers that have expired.
fn explanation(report: &Judgement) -> String {
    let causes = report
        .gate_failure_causes()
        .take_while(|_| report.preflight.is_asked);
    let expired = sentences::expired_waiver_sentences(report, causes);
    [vec![sentences::unshortened_headline(report)], expired]
        .concat()
        .join(" · ")
}

/// The lines below a cluster's row in Markdown and HTML, which list every answer after the table: why the preflight check
/// stops or a ready cluster has a problem, and the risks.
pub(super) fn notes_below_row_in_document(row: &FleetRow) -> impl Iterator<Item = String> {
    let is_hidden = preflight_answer(row) == Some(PreflightAnswer::Stop)
        || verdict_for_sign_and_color(row) == Verdict::Ready && has_problem_besides_verdict(&row.report);
    let explanation = explanation_below_cluster_row(row).filter(|_| is_hidden);
    let risks = risks_below_cluster_row(row, explanation.is_some());
    explanation.into_iter().chain(risks)
}

/// Whether a cluster has a problem that its verdict does not show, or fails the preflight check.
fn has_problem_besides_verdict(report: &Judgement) -> bool {
    !report.caveats_to_answer().is_empty() || report.preflight_answer() == Some(PreflightAnswer::Stop)
}

fn needs_explanation_below_row(row: &FleetRow) -> bool {
    let report = &row.report;
    let has_more = if row.is_done {
        !sentences::finished_upgrade_has_no_caveats(report)
    } else if report.target.is_none() {
        report.outcome == UpgradeOutcome::Unfinished || sentences::is_next_minor_blocked(report)
    } else {
        report.verify_answer().is_some()
    };
    has_more || cluster_has_problem(row)
}

/// Whether a cluster needs attention: it is not ready, is not known to be in policy today, or has a problem that its
/// verdict does not show.
pub(crate) fn cluster_has_problem(row: &FleetRow) -> bool {
    verdict_without_preflight(row) != Verdict::Ready
        || row.report.in_policy != Some(true)
        || has_problem_besides_verdict(&row.report)
}

/// The indexes of `fleet.rows` in the order for people: the cluster in the worst state first, and equal ones by name.
pub(crate) fn row_indexes_worst_first(fleet: &Fleet) -> Vec<usize> {
    let mut order: Vec<usize> = (0..fleet.rows.len()).collect();
    order.sort_by_cached_key(|at| {
        let row = &fleet.rows[*at];
        match verdict_for_sign_and_color(row) {
            Verdict::Blocked if has_urgent_problem(&row.report) => 0,
            Verdict::Blocked if can_upgrade_a_blocker_now(&row.report) => 1,
            Verdict::Blocked => 2,
            Verdict::Unknown => 3,
            Verdict::Ready if !row.report.gate.passed => 4,
            Verdict::Ready if cluster_has_problem(row) => 5 + u8::from(row.is_done),
            Verdict::Ready if needs_explanation_below_row(row) => 7 + u8::from(row.is_done),
            Verdict::Ready => 9 + u8::from(row.is_done),
        }
    });
    order
}

/// Whether a cluster needs work now, and not only for a target that is several upgrades away: it is out of policy,
/// `--verify` finds its upgrade not done, or its very next control plane upgrade is blocked.
fn has_urgent_problem(report: &Judgement) -> bool {
    report.in_policy == Some(false)
        || report.verify_answer() == Some(VerifyAnswer::NotDone)
        || (report.path.first()).is_some_and(|hop| hop.verdict == Verdict::Blocked)
}

/// Whether something that blocks the target can be upgraded before the control plane.
fn can_upgrade_a_blocker_now(report: &Judgement) -> bool {
    !report.managers_blocking_target().is_empty()
        || UpgradeBlockers::on_way_to_target(report, None, |_| true).any_can_be_upgraded_now(report)
}

/// Whether a cluster's verdict is ready, but it still fails a pipeline, for example by `--fail-on-risk`. As in its own
/// report, it gets no ✓.
pub(super) fn is_ready_but_fails_gate(row: &FleetRow) -> bool {
    verdict_for_sign_and_color(row) == Verdict::Ready && !row.report.gate.passed
}

/// The verdict that decides the symbol and colour of a cluster's table row. Unlike the report's own verdict, it reflects
/// `--preflight`, `--verify`, today's state if there is no target, and a cluster that could not be checked.
pub(crate) fn verdict_for_sign_and_color(row: &FleetRow) -> Verdict {
    match preflight_answer(row) {
        Some(PreflightAnswer::Go) => Verdict::Ready,
        Some(PreflightAnswer::Stop) => Verdict::Blocked,
        None => verdict_without_preflight(row),
    }
}

fn verdict_without_preflight(row: &FleetRow) -> Verdict {
    let report = &row.report;
    match (row.unjudged.is_some(), &report.target, report.in_policy) {
        (false, ..) if report.verify_answer() == Some(VerifyAnswer::NotDone) => Verdict::Blocked,
        (false, ..) if report.verify_answer() == Some(VerifyAnswer::Unknown) => Verdict::Unknown,
        (true, ..) | (false, None, None) => Verdict::Unknown,
        (false, None, Some(false)) => Verdict::Blocked,
        (false, None, Some(true)) => Verdict::Ready,
        (false, Some(_), _) => report.verdict,
    }
}

/// The target version, if it is the same for all clusters that could be checked. `1.36` counts as the same as `1.36.2`,
/// because a cluster that needs a minor upgrade to reach a patch release reports only the minor version.
pub(super) fn target_common_to_all_clusters(fleet: &Fleet) -> Option<&str> {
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
struct ClusterCategory {
    position: u8,
    words: &'static str,
}

impl ClusterCategory {
    const fn new(position_in_summary: u8, label: &'static str) -> Self {
        Self {
            position: position_in_summary,
            words: label,
        }
    }
}

/// The group, such as "blocked" or "ready", in which the summary line of all clusters counts this cluster.
fn summary_category(row: &FleetRow) -> ClusterCategory {
    match (row.report.target.is_some(), verdict_for_sign_and_color(row)) {
        _ if row.unjudged.is_some() => ClusterCategory::new(8, "not judged"),
        _ if let Some(answer) = preflight_answer(row) => {
            ClusterCategory::new(u8::from(answer == PreflightAnswer::Go), answer.word())
        }
        (_, Verdict::Blocked) if row.report.verify_answer() == Some(VerifyAnswer::NotDone) => {
            ClusterCategory::new(0, "not done")
        }
        (_, Verdict::Unknown) if row.report.verify_answer().is_some() => ClusterCategory::new(1, "unknown"),
        _ if is_done_only_for_control_plane(row) => {
            ClusterCategory::new(7, "done only for the control plane")
        }
        _ if row.is_done => ClusterCategory::new(7, "done"),
        (true, Verdict::Blocked) => ClusterCategory::new(0, "blocked"),
        (true, Verdict::Unknown) => ClusterCategory::new(1, "unknown"),
        (true, Verdict::Ready) => ClusterCategory::new(2, "ready"),
        (false, Verdict::Blocked) => ClusterCategory::new(3, "out of policy today"),
        _ if row.report.outcome == UpgradeOutcome::Unfinished => ClusterCategory::new(6, "not finished"),
        (false, Verdict::Unknown) => ClusterCategory::new(4, "unknown today"),
        (false, Verdict::Ready) => ClusterCategory::new(5, "in policy today"),
    }
}

/// The group, such as "with a risk that fails the gate", in which the summary line counts a cluster that fails a pipeline.
/// The first cause decides. `None` if the cluster passes, or its verdict or STOP already shows that it fails.
fn gate_failure_category(row: &FleetRow) -> Option<ClusterCategory> {
    let cause = sentences::causes_not_implied_by_verdict(&row.report).next();
    Some(
        match cause.filter(|_| row.unjudged.is_none() && preflight_answer(row).is_none())? {
            GateFailureCause::Left(_)
            | GateFailureCause::AllLeaving
            | GateFailureCause::StepFirst(_)
            | GateFailureCause::Refused(_) => return None,
            GateFailureCause::Gap(_) | GateFailureCause::UnknownPatch(_) | GateFailureCause::Drains(_) => {
                ClusterCategory::new(0, "could not be checked in full")
            }
            GateFailureCause::Risk(_) => ClusterCategory::new(1, "with a risk that fails the gate"),
            GateFailureCause::Finding(_) => ClusterCategory::new(2, "with a finding that fails the gate"),
        },
    )
}

/// Counts the clusters in each category: "2 blocked, 1 ready".
fn counts_by_category_text(kinds: impl Iterator<Item = ClusterCategory>) -> String {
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

/// The line that counts the clusters by verdict: "3 clusters for 1.37: 1 blocked, 2 ready".
pub(crate) fn fleet_summary_line(fleet: &Fleet) -> String {
    let clusters = sentences::count_with_noun(fleet.rows.len(), "cluster");
    let target = target_common_to_all_clusters(fleet).map_or_default(|target| format!(" for {target}"));
    let verdicts = counts_by_category_text(fleet.rows.iter().map(summary_category));
    let failing = counts_by_category_text(fleet.rows.iter().filter_map(gate_failure_category));
    let separator = if failing.is_empty() { "" } else { " · " };
    format!("{clusters}{target}: {verdicts}{separator}{failing}")
}

/// One line for programs with a cluster's name, its verdict and its waivers. If the cluster could not be checked, the line
/// says why.
pub(super) fn machine_readable_cluster_line(row: &FleetRow) -> String {
    name_verdict_and_waivers_line(row, sentences::verdict_line_fields)
}

fn name_verdict_and_waivers_line(row: &FleetRow, fields_of: impl Fn(&Judgement) -> Vec<String>) -> String {
    let report = &row.report;
    let text = match &row.unjudged {
        Some(why) => format!("NOT JUDGED · {why}"),
        None => fields_of(report).join(" · "),
    };
    let accepted = sentences::lines_of_waivers_in_force(report).into_iter();
    let parts: Vec<String> = std::iter::once(text).chain(accepted).collect();
    format!("{}: {}", row.names.join(", "), parts.join(" · "))
}

/// One line for people with a cluster's name, its verdict and its waivers. If the verdict needs an explanation, the first
/// line of the cluster's own report replaces it. The name appears only once.
pub(crate) fn human_readable_cluster_line(row: &FleetRow) -> String {
    name_verdict_and_waivers_line(row, |report| {
        if needs_explanation_below_row(row) {
            return vec![explanation(report)];
        }
        let mut fields = if report.preflight_answer().is_some() || report.verify_answer().is_some() {
            sentences::verdict_line_fields(report)
        } else {
            sentences::verdict_fields_for_people(report)
        };
        fields.retain(|field| *field != row.names[0]);
        fields
    })
}

/// The lines "NAME: Gate fails: …", which say why a cluster fails a pipeline. Causes that its verdict implies are left
/// out, and STOP names its causes itself.
pub(super) fn gate_failure_lines(row: &FleetRow) -> Vec<String> {
    let named = named_in_explanation(row, needs_explanation_below_row(row));
    let judged = (row.unjudged.is_none() && preflight_answer(row).is_none()).then_some(&row.report);
    prefix_with_cluster_name(
        row,
        judged
            .into_iter()
            .flat_map(|report| sentences::gate_failure_lines_below_headline(report, &named)),
    )
}

/// The line with a cluster's verdict, followed by the lines that give other reasons why it fails a pipeline.
pub(super) fn verdict_and_gate_failure_lines(row: &FleetRow) -> impl Iterator<Item = String> {
    std::iter::once(human_readable_cluster_line(row)).chain(gate_failure_lines(row))
}

pub(super) fn prefix_with_cluster_name(
    row: &FleetRow,
    lines: impl IntoIterator<Item = String>,
) -> Vec<String> {
    let name = row.names.join(", ");
    lines.into_iter().map(|line| format!("{name}: {line}")).collect()
}
