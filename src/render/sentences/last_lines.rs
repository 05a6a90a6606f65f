//! The last lines of a report for people: what a dump lacks, what decided the gate, and the next thing to type.

use super::finding::title;
use super::gap::dump_command;
use super::gate_causes::{Clause, join_with_one_gate_fails_prefix};
use super::headline::{is_next_minor_blocked, next_minor};
use super::numbers::{count, join_with_and};
use super::pools::Pools;
use super::progress::is_refused_as_reached;
use super::under_way::is_about_today;
use super::waivers::{expired_waiver_sentences, waivers_in_force};
use crate::inventory::Workload;
use crate::inventory::component::Component;
use crate::report::{Evidence, FindingRow, Judgement, Mode, Report, Severity, Verdict};

/// How to complete a dump. Each list that the dump lacks gets a sentence, a command that writes the list, and the flag that
/// reads it.
pub(in crate::render) fn dump_advice(report: &Judgement) -> Vec<[String; 3]> {
    let gaps = report
        .not_assessed
        .iter()
        .filter(|gap| gap.required && report.source.mode == Mode::Files);
    let mut lists: Vec<_> = gaps.filter_map(|gap| dump_command(&gap.reason, report)).collect();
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

/// The warning that the nodes were read from a table, as the first item before the steps. It is in the document, because
/// that is passed on without standard error.
pub(in crate::render) fn warning_if_nodes_read_from_table(report: &Judgement) -> Option<&'static str> {
    (report.has_table_rows && !report.advice().before().is_empty()).then_some(
        "Add the output of `kubectl get nodes -o json` as another `-f`, and print this again. Nodes were read from a \
         table, so the pools, the platform and its commands may be wrong. If you gave that output already, and the nodes \
         that it lacks are gone, leave the table out.",
    )
}

/// The sentence that says why, with `--check-drains`, a PodDisruptionBudget that allows nothing may be no risk. Only drains
/// of steps are checked.
pub(in crate::render) fn drains_outside_plan(report: &Judgement) -> Option<&'static str> {
    let advice = report.advice();
    if !report.asks_for_drains || advice.all_steps().is_empty() || advice.is_refused_rollback() {
        return None;
    }
    let may_follow = advice.all_steps().iter().any(|step| step.may_be_followed);
    if may_follow && (advice.older_may_move || !advice.drains()) {
        return Some("Some nodes may follow the control plane automatically. Their drains were not checked.");
    }
    (!advice.drains()).then_some("No step of this plan drains a node, so no PodDisruptionBudget blocks it.")
}

/// What decided the gate, if the first line does not show it: a waiver, or a flag that makes it stricter.
pub(crate) fn gate_outcome(report: &Judgement) -> Option<String> {
    let skip = report
        .failing_skip()
        .filter(|_| !report.asks_preflight)
        .and_then(|path| path.minors.first())
        .map(|first| format!("a skipped minor version with --fail-on-skip; {first} must come first"));
    let drains = (report.unchecked_that_fail_gate().next())
        .map(|_| "drains not checked, with --check-drains and --fail-on-risk".to_owned());
    let last_reasons = drains
        .into_iter()
        .chain(expired_waiver_sentences(report, report.gate_causes()));
    let parts: Vec<Clause> = (skip.map(Clause::GateFails).into_iter())
        .chain(outcome_beside_skip(report))
        .chain(last_reasons.map(Clause::GateFails))
        .collect();
    (!parts.is_empty()).then(|| join_with_one_gate_fails_prefix(parts, " · "))
}

/// How waivers, `--fail-on` or `--fail-on-risk` decided the gate, or `None` if the first line shows that.
fn outcome_beside_skip(report: &Judgement) -> Option<Clause> {
    let has_waivers = waivers_in_force(report).next().is_some();
    let counts = |finding: &&FindingRow| report.gate.fails_on(finding.severity);
    let (failing, accepted): (Vec<_>, Vec<_>) = report
        .findings
        .iter()
        .filter(counts)
        .partition(|it| it.fails_gate);
    if report.gate.passed {
        let waivers = report.waivers_of_all(accepted.iter().copied()).into_iter();
        let until = waivers
            .filter_map(|accepted| accepted.waiver.until.as_deref())
            .min()?;
        let are = if accepted.len() == 1 { "is" } else { "are" };
        return Some(Clause::Plain(format!(
            "Gate passes: {} {are} accepted until {until}",
            counts_by_severity(&accepted)
        )));
    }
    if report.verified().is_some() {
        return None;
    }
    let risks = report.risks().iter().filter(|risk| risk.fails_gate()).count();
    if failing.is_empty() && risks > 0 {
        let line = Clause::GateFails(format!("{} with --fail-on-risk", count(risks, "risk")));
        return (!report.asks_preflight).then_some(line);
    }
    if failing.is_empty() {
        let is_incomplete = report
            .not_assessed
            .iter()
            .any(|gap| report.gate.fails_on_gap(gap));
        return (has_waivers && is_incomplete)
            .then(|| Clause::GateFails("what was not assessed cannot be accepted".to_owned()));
    }
    if has_waivers {
        return Some(Clause::GateFails(not_accepted_phrase(report, &failing)));
    }
    let threshold = report.gate.fail_on?.name();
    let looks_fine = report.verdict == Verdict::Ready && report.target.is_some();
    looks_fine.then(|| {
        Clause::GateFails(format!(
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
            .map(|run| count(run.len(), run[0].severity.name()))
            .collect::<Vec<_>>(),
    )
}

/// What no waiver accepts, such as "kafka (3 nodes) is not accepted".
fn not_accepted_phrase(report: &Report, failing: &[&FindingRow]) -> String {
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
    let pools = Pools::new(&report.nodes);
    let are = if pools.is_phrase_plural(&nodes) {
        "are"
    } else {
        "is"
    };
    format!("{} {are} not accepted", pools.phrase_without_word_pool(&nodes))
}

/// For a run without a target, returns the flags of the plan that repairs what is too old, and leaves the control plane at
/// its minor. No such plan helps with what is too new, with what the platform chooses, or with kube-apiservers that differ.
pub(crate) fn flags_for_repair_plan(report: &Judgement) -> Option<String> {
    let plane = &report.control_plane;
    let minor = plane.oldest.filter(|_| plane.oldest == plane.newest)?;
    let today = report.findings.iter().filter(|it| is_about_today(it));
    let mut today = today
        .filter(|it| it.evidence.terms_if_version_chosen_by_platform().is_none())
        .peekable();
    let is_repair = report.target.is_none()
        && today.peek().is_some()
        && today.all(|it| matches!(it.evidence, Evidence::Behind(_) | Evidence::Pair(_)));
    is_repair.then(|| format!("--target {minor} --allow-reached"))
}

/// The cure, in a run without a target, that leaves the control plane alone, if all that is too new goes with workers whose
/// kubelets are. A DaemonSet would give a new worker the same kube-proxy.
fn advice_to_replace_newer_workers(report: &Judgement) -> Option<String> {
    // In a table without roles, as of MicroK8s, any node may be a control-plane host.
    if report.has_table_rows && report.servers.is_empty() && !report.spec().is_managed {
        return None;
    }
    let plane = &report.control_plane;
    let minor = plane
        .oldest
        .filter(|_| plane.oldest == plane.newest && report.target.is_none())?;
    let newer = report.findings.iter().filter(|it| {
        matches!(it.evidence, Evidence::Newer(_))
            && it.evidence.terms_if_version_chosen_by_platform().is_none()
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
    let comes_back = proxies.any(|it| {
        it.minor > Some(minor) && matches!(it.workload, Some(Workload::Owned(_) | Workload::Outside(_)))
    });
    (newer.into_iter().all(goes_with_workers) && !comes_back)
        .then(|| format!("To stay at {minor}, replace the newer workers"))
}

/// The next thing to type. With `is_brief`, info findings were left out.
pub(in crate::render) fn next_command_hints(report: &Judgement, is_brief: bool) -> Vec<String> {
    let has_steps = report.whole_plan().is_some_and(|plan| !plan.steps.is_empty());
    let typed = match (&report.target, report.in_policy, next_minor(report)) {
        _ if has_steps && is_refused_as_reached(report) => {
            Some("Commands: --allow-reached -o runbook".to_owned())
        }
        _ if has_steps => Some("Commands: -o runbook".to_owned()),
        _ if report.reached().is_some() => None,
        _ if is_refused_as_reached(report) => {
            Some("After an upgrade: --verify · In a pipeline: --allow-reached".to_owned())
        }
        // The first line has the command already.
        (None, Some(true), _) if is_next_minor_blocked(report) => None,
        (None, Some(_), next) => match flags_for_repair_plan(report) {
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
        .filter(|it| !is_always_shown(it))
        .count();
    let notes = (is_brief && notes > 0).then(|| format!("{}: --details", count(notes, "note")));
    typed
        .into_iter()
        .chain(advice_to_replace_newer_workers(report))
        .chain(notes)
        .collect()
}

pub(in crate::render) fn what_is_not_checked(lacks_drain_check: bool) -> String {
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

/// Whether a finding is shown without `--details`. Whoever goes back must know what the platform offers.
pub(in crate::render) fn is_always_shown(finding: &FindingRow) -> bool {
    finding.severity > Severity::Info || matches!(finding.evidence, Evidence::PlatformOffer(_))
}
