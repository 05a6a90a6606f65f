//! The last lines of a report for people: what a dump lacks, what decided the gate, and the next thing to type.

use super::finding::title;
use super::gap::missing_list_phrase_command_and_file;
use super::gate_causes::{GateClause, join_with_one_gate_fails_prefix};
use super::headline::{column_index_and_minor_of_next_upgrade, is_next_minor_blocked};
use super::numbers::{count_with_noun, join_with_and};
use super::pools::PoolsOfNodes;
use super::progress::is_target_refused_as_already_running;
use super::under_way::is_current_warning_or_blocker;
use super::waivers::{expired_waiver_sentences, waivers_in_force};
use crate::hints::Choice;
use crate::inventory::component::Component;
use crate::inventory::gap::GapReason;
use crate::report::{Evidence, FindingRow, Judgement, Mode, Report, Severity, Verdict};

/// How to complete a dump. For each list of objects that it lacks, three texts: a sentence that says so, the command that
/// writes the list to a file, and the `-f` flag that reads that file.
pub(in crate::render) fn advice_parts_for_lists_missing_from_dump(report: &Judgement) -> Vec<[String; 3]> {
    let gaps = report
        .not_assessed
        .iter()
        .filter(|gap| gap.required || gap.reason == GapReason::NoOperatorsInDump)
        .filter(|_| report.source.mode == Mode::Files);
    let mut lists: Vec<_> = gaps
        .filter_map(|gap| missing_list_phrase_command_and_file(&gap.reason, report))
        .collect();
    lists.dedup();
    let said = lists.into_iter().map(|(lack, command, file)| {
        [
            format!("The dump has {lack}. Add them:"),
            format!("{command} > {file},"),
            format!("then -f {file}"),
        ]
    });
    said.collect()
}

/// The warning that pools, platform and commands may be wrong, because the nodes were read from a kubectl table and not
/// from JSON. It stands before the steps in the document itself, which is passed on without standard error.
pub(in crate::render) fn warning_if_nodes_read_from_table(report: &Judgement) -> Option<&'static str> {
    (report.has_table_rows && !report.advice().before().is_empty()).then_some(
        "Add the output of `kubectl get nodes -o json` as another `-f`, and print this again. Nodes were read from a \
         table, so the pools, the platform and its commands may be wrong. If you gave that output already, and the nodes \
         that it lacks are gone, leave the table out.",
    )
}

/// With `--check-drains`, the note that no step of the plan drains a node, or that nodes which the platform upgrades by
/// itself were not checked. It explains why a PodDisruptionBudget that allows no disruption may not be reported as a risk.
pub(in crate::render) fn note_on_limits_of_drain_check(report: &Judgement) -> Option<&'static str> {
    let advice = report.advice();
    if !report.asks_for_drains || advice.all_steps().is_empty() || advice.is_refused_rollback() {
        return None;
    }
    let may_follow = advice.all_steps().iter().any(|step| !step.may_follow.is_empty());
    if may_follow && (advice.older_may_move || !advice.drains_any_node()) {
        return Some("Some nodes may follow the control plane automatically. Their drains were not checked.");
    }
    (!advice.drains_any_node())
        .then_some("No step of this plan drains a node, so no PodDisruptionBudget blocks it.")
}

/// The line that says why the check passes or fails a pipeline, if the report's first line does not: because of a waiver,
/// or of a flag that makes the check stricter.
pub(crate) fn what_decided_gate_text(report: &Judgement) -> Option<String> {
    let skip = report
        .path_if_gate_fails_on_skipped_minors()
        .filter(|_| !report.preflight.is_asked)
        .and_then(|path| path.minors.first())
        .map(|first| format!("a skipped minor version with --fail-on-skip; {first} must come first"));
    let drains = (report.skipped_checks_failing_gate().next())
        .map(|_| "drains not checked, with --check-drains and --fail-on-risk".to_owned());
    let last_reasons = drains
        .into_iter()
        .chain(expired_waiver_sentences(report, report.gate_failure_causes()));
    let parts: Vec<GateClause> = (skip.map(GateClause::GateFails).into_iter())
        .chain(gate_clause_for_waivers_or_flags(report))
        .chain(last_reasons.map(GateClause::GateFails))
        .collect();
    (!parts.is_empty()).then(|| join_with_one_gate_fails_prefix(parts, " · "))
}

/// The clause that says how waivers, `--fail-on` or `--fail-on-risk` made the check pass or fail. `None` if the report's
/// first line already shows that.
fn gate_clause_for_waivers_or_flags(report: &Judgement) -> Option<GateClause> {
    let has_waivers = waivers_in_force(report).next().is_some();
    let counts = |finding: &&FindingRow| report.gate.fails_on(finding.severity);
    let (failing, accepted): (Vec<_>, Vec<_>) = report
        .findings
        .iter()
        .filter(counts)
        .partition(|it| it.fails_gate);
    if report.gate.passed {
        let waivers = report
            .waivers_accepting_any_of(accepted.iter().copied())
            .into_iter();
        let until = waivers
            .filter_map(|accepted| accepted.waiver.until.as_deref())
            .min()?;
        let are = if accepted.len() == 1 { "is" } else { "are" };
        return Some(GateClause::Plain(format!(
            "Gate passes: {} {are} accepted until {until}",
            counts_by_severity(&accepted)
        )));
    }
    if report.verify_answer().is_some() {
        return None;
    }
    let risks = report.risks().iter().filter(|risk| risk.fails_gate()).count();
    if failing.is_empty() && risks > 0 {
        let line = GateClause::GateFails(format!("{} with --fail-on-risk", count_with_noun(risks, "risk")));
        return (!report.preflight.is_asked).then_some(line);
    }
    if failing.is_empty() {
        let is_incomplete = report
            .not_assessed
            .iter()
            .any(|gap| report.gate.fails_on_gap(gap));
        return (has_waivers && is_incomplete)
            .then(|| GateClause::GateFails("what was not assessed cannot be accepted".to_owned()));
    }
    if has_waivers {
        return Some(GateClause::GateFails(phrase_for_findings_without_waiver(
            report, &failing,
        )));
    }
    let threshold = report.gate.fail_on?.name();
    let looks_fine = report.verdict == Verdict::Ready && report.target.is_some();
    looks_fine.then(|| {
        GateClause::GateFails(format!(
            "{} with --fail-on {threshold}",
            counts_by_severity(&failing)
        ))
    })
}

/// The number of findings of each severity, such as "1 blocker and 2 warnings".
fn counts_by_severity(findings: &[&FindingRow]) -> String {
    let runs = findings.chunk_by(|a, b| a.severity == b.severity);
    join_with_and(
        &runs
            .map(|run| count_with_noun(run.len(), run[0].severity.name()))
            .collect::<Vec<_>>(),
    )
}

/// What no waiver accepts, such as "kafka (3 nodes) is not accepted".
fn phrase_for_findings_without_waiver(report: &Report, failing: &[&FindingRow]) -> String {
    let mut nodes: Vec<&str> = Vec::new();
    for finding in failing {
        let is_open = |node: &&String| !report.is_accepted_on(finding, node);
        nodes.extend(finding.nodes.iter().filter(is_open).map(String::as_str));
    }
    nodes.sort_unstable();
    nodes.dedup();
    if nodes.is_empty() {
        return format!("not accepted: {}", title(&failing[0].evidence));
    }
    let pools = PoolsOfNodes::new(&report.nodes);
    let are = if pools.is_phrase_plural(&nodes) {
        "are"
    } else {
        "is"
    };
    format!("{} {are} not accepted", pools.phrase_without_word_pool(&nodes))
}

/// For a run without a target: the flags that plan the upgrade of what is too old today, and leave the control plane at
/// its minor version. `None` if such a plan would not help: something is too new, the platform chooses its version, or the
/// kube-apiservers differ.
pub(crate) fn flags_to_plan_fixing_current_skew(report: &Judgement) -> Option<String> {
    let plane = &report.control_plane;
    let minor = plane.oldest.filter(|_| !plane.is_upgrade_under_way())?;
    let today = report
        .findings
        .iter()
        .filter(|it| is_current_warning_or_blocker(it));
    let mut today = today
        .filter(|it| it.evidence.cloud_manager_if_platform_picks_version().is_none())
        .peekable();
    let is_repair = report.target.is_none()
        && today.peek().is_some()
        && today.all(|it| matches!(it.evidence, Evidence::Behind(_) | Evidence::Pair(_)));
    // Otherwise the plan would also upgrade the nodes that are within policy.
    let fewest =
        (report.is_lockstep_usual).then(|| format!(" {}", report.choices.hint(Choice::FinishNodes(false))));
    is_repair.then(|| format!("--target {minor} --allow-reached{}", fewest.unwrap_or_default()))
}

/// For a run without a target: the advice to replace the workers whose kubelets are too new, and to leave the control
/// plane as it is. `None` if something too new would remain, such as a kube-proxy DaemonSet, which would give a new worker
/// the same version.
fn advice_to_replace_newer_workers(report: &Judgement) -> Option<String> {
    // In a table without roles, as of MicroK8s, any node may be a control-plane host.
    if report.has_table_rows && report.servers.is_empty() && !report.platform_spec().is_managed {
        return None;
    }
    let plane = &report.control_plane;
    let minor = plane
        .oldest
        .filter(|_| !plane.is_upgrade_under_way() && report.target.is_none())?;
    let newer = report.findings.iter().filter(|it| {
        matches!(it.evidence, Evidence::Newer(_))
            && it.evidence.cloud_manager_if_platform_picks_version().is_none()
    });
    let kubelets = newer
        .clone()
        .find(|it| it.rule.component == Some(Component::Kubelet))?;
    let is_replaced =
        |node: &String| kubelets.nodes.binary_search(node).is_ok() && !report.servers.contains(node);
    let goes_with_workers = |it: &FindingRow| {
        matches!(it.rule.component, Some(Component::Kubelet | Component::KubeProxy))
            && it.nodes.iter().all(is_replaced)
    };
    let mut proxies = report
        .nodes
        .iter()
        .filter(|row| row.is_judged())
        .flat_map(|row| &row.kube_proxy);
    let comes_back = proxies.any(|it| it.minor > Some(minor) && it.is_of_daemon_set());
    (newer.into_iter().all(goes_with_workers) && !comes_back)
        .then(|| format!("To stay at {minor}, replace the newer workers"))
}

/// The hints at the end of a report on which flags to use next, such as "Commands: -o runbook". With
/// `omits_info_findings`, one hint counts the findings that `--details` would add.
pub(in crate::render) fn next_command_hints(report: &Judgement, omits_info_findings: bool) -> Vec<String> {
    let has_steps = report
        .plan_including_patch_steps()
        .is_some_and(|plan| !plan.steps.is_empty());
    let typed = match (
        &report.target,
        report.in_policy,
        column_index_and_minor_of_next_upgrade(report),
    ) {
        _ if has_steps && is_target_refused_as_already_running(report) => {
            Some("Commands: --allow-reached -o runbook".to_owned())
        }
        _ if has_steps => Some("Commands: -o runbook".to_owned()),
        _ if report.reached().is_some() => None,
        _ if is_target_refused_as_already_running(report) => {
            let verify = report.choices.hint(Choice::Verify);
            Some(format!(
                "After an upgrade: {verify} · In a pipeline: --allow-reached"
            ))
        }
        // The first line has the command already.
        (None, Some(true), _) if is_next_minor_blocked(report) => None,
        (None, Some(_), next) => match flags_to_plan_fixing_current_skew(report) {
            Some(flags) => Some(format!("Plan the repair: {flags}")),
            None => next.map(|(_, minor)| format!("Plan: --target {minor}")),
        },
        _ => None,
    };
    let is_news = |finding: &&FindingRow| {
        finding.severity == Severity::Info && !matches!(finding.evidence, Evidence::Path(_))
    };
    let notes = report
        .findings
        .iter()
        .filter(is_news)
        .filter(|it| !is_shown_without_details_flag(it))
        .count();
    let notes =
        (omits_info_findings && notes > 0).then(|| format!("{}: --details", count_with_noun(notes, "note")));
    typed
        .into_iter()
        .chain(advice_to_replace_newer_workers(report))
        .chain(notes)
        .collect()
}

pub(crate) fn what_is_not_checked(lacks_drain_check: bool) -> String {
    let drains = if lacks_drain_check { ", drains" } else { "" };
    format!("Not checked: removed APIs, webhooks, add-ons{drains}")
}

/// What is and is not checked, to stand below the headline of a document, whose reader may not know what the verdict is
/// about.
pub(in crate::render) fn scope_of_check_sentence(lacks_drain_check: bool) -> String {
    format!(
        "Only version skew is checked. {}.",
        what_is_not_checked(lacks_drain_check)
    )
}

/// Whether a finding is shown without `--details`: a warning, a blocker, or the platform's conditions for a rollback,
/// which anyone who rolls back must know.
pub(in crate::render) fn is_shown_without_details_flag(finding: &FindingRow) -> bool {
    finding.severity > Severity::Info || matches!(finding.evidence, Evidence::PlatformOffer(_))
}
