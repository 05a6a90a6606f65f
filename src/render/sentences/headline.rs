//! The first line of a report for people: whether the control plane may be upgraded, and what must go first. Its first
//! words are those of the verdict line, which `verdict` writes for programs.

use super::blockers::UpgradeBlockers;
use super::caveats;
use super::cluster::minor_range_text;
use super::finding::title;
use super::gap::missing_data_phrase_for_headline;
use super::line::{Headline, HeadlineClause};
use super::numbers::{count_with_noun, join_with_and, with_thousands_separators};
use super::plan::platform_name_and_upgrade_verb;
use super::pools::{PoolsOfNodes, join_first_few_names};
use super::rest::{nodes_below_target_phrase, patch_upgrade_progress_text};
use super::rollback::platform_rollback_support_title;
use super::under_way::UpgradeUnderWay;
use crate::inventory::component::Component;
use crate::inventory::gap::{Capability, Gap, GapReason, WhyUnread};
use crate::inventory::version::Minor;
use crate::lists::group_by_key_in_first_seen_order;
use crate::plan::steps::{Reason, Step, StepKind};
use crate::policy::rules::RuleTopic;
use crate::report::{
    AsRead, Assumed, Caveat, Evidence, FindingRow, Judgement, Mode, Report, Severity, TargetAsked,
    TargetKind, Verdict,
};

/// The part of a report's first line that says that a control plane component or node is down, if one is. The verdict is
/// only about versions, and must not hide that.
pub(super) fn control_plane_down_clause(report: &Judgement) -> Option<HeadlineClause> {
    report
        .first_control_plane_down_risk()
        .map(caveats::control_plane_risk_clause)
}

/// The caveats for which the preflight check would stop, other than a control plane that is down.
fn clauses_for_what_would_stop_upgrade(
    report: &Judgement,
    pools: &PoolsOfNodes<'_>,
) -> impl Iterator<Item = HeadlineClause> + use<> {
    let mut stopping = report.caveats_to_answer();
    stopping.retain(|it| matches!(it, Caveat::WouldStop(_) | Caveat::WouldBeRefused(_)));
    caveats::clauses_for_problems_besides_verdict(stopping, report, pools).into_iter()
}

pub(super) fn headline_for_target(
    report: &Judgement,
    target: &TargetAsked,
    pools: &PoolsOfNodes<'_>,
) -> Headline {
    let word = report.verdict.name().to_uppercase();
    let rollback = if target.rollback().is_some() {
        "a rollback to "
    } else {
        ""
    };
    let even = if report.verdict == Verdict::Ready {
        ""
    } else {
        " even"
    };
    let mut head = format!(
        "{word} for {rollback}{}{}",
        target.text,
        exclusions_and_assumptions_phrase(report, even)
    );
    if let Some(free) = last_minor_before_blocker(report)
        && report.assumed.is_empty()
        && report.nodes_that_plan_begins_with().is_empty()
    {
        head = format!("{head}, free up to {free}");
    }
    let buts: Vec<HeadlineClause> = out_of_policy_today_clause(report, pools)
        .into_iter()
        .chain(
            report
                .platform_statement_of_no_rollback()
                .map(|offer| platform_rollback_support_title(offer).into()),
        )
        .collect();
    let plain = || Headline::new(format!("{head}: "));
    let (line, answer) = match report.verdict {
        Verdict::Ready => match report.caveats_to_answer().first() {
            Some(Caveat::ControlPlaneDown(_)) => (
                Headline::starting_with_verdict_then_but(&format!("{head} by version skew")),
                Vec::new(),
            ),
            Some(_) => (Headline::starting_with_verdict_then_but(&head), Vec::new()),
            None => {
                let answer = how_assumptions_change_blockers(report, pools)
                    .unwrap_or_else(|| explanation_of_ready_verdict(report, target, pools));
                (plain(), vec![answer.into()])
            }
        },
        Verdict::Blocked => (
            plain(),
            how_assumptions_change_blockers(report, pools).map_or_else(
                || clauses_explaining_blocked_verdict(report, pools),
                |it| vec![it.into()],
            ),
        ),
        Verdict::Unknown => {
            let below = nodes_below_target_phrase(report).filter(|_| target.kind != TargetKind::Refused);
            let clauses = below.into_iter().chain([why_verdict_is_unknown(report)]);
            (plain(), clauses.map(HeadlineClause::from).collect())
        }
    };
    let is_ready = report.verdict == Verdict::Ready;
    line.with_clauses(control_plane_down_clause(report))
        .with_clauses(clauses_for_what_would_stop_upgrade(report, pools).filter(|_| is_ready))
        .with_clauses(answer)
        .with_clauses(buts)
        .with_clauses(upgrade_count_clause(report))
}

/// The clause "it takes 2 control plane upgrades", if the target is more than one away. `None` also if the first
/// upgrade is blocked, because the line is then about what blocks it.
fn upgrade_count_clause(report: &Report) -> Option<String> {
    let upgrades = report.path.iter().filter(|hop| hop.to > hop.from).count();
    let is_blocked_at_once =
        report.verdict == Verdict::Blocked && last_minor_before_blocker(report).is_none();
    (upgrades > 1 && !is_blocked_at_once)
        .then(|| format!("it takes {}", count_with_noun(upgrades, "control plane upgrade")))
}

pub(super) fn headline_for_today(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Headline {
    let today = if report.assumed.is_empty() { " today" } else { "" };
    let when = format!("{today}{}", exclusions_and_assumptions_phrase(report, ""));
    match report.in_policy {
        None => Headline::new(format!(
            "UNKNOWN{}: ",
            exclusions_and_assumptions_phrase(report, "")
        ))
        .with_clauses(control_plane_down_clause(report))
        .with_clauses([why_verdict_is_unknown(report)]),
        Some(true) => {
            let instead = match report.as_read().map(AsRead::out_of_policy) {
                Some(nodes @ 1..) => format!(" ({} out of policy today)", node_count_with_is_or_are(nodes)),
                _ => String::new(),
            };
            let answer = format!("IN POLICY{when}{instead}");
            let down = control_plane_down_clause(report).into_iter();
            let buts: Vec<_> = down
                .chain(clauses_for_what_would_stop_upgrade(report, pools))
                .collect();
            let line = if buts.is_empty() {
                Headline::new(answer)
            } else {
                Headline::starting_with_verdict_then_but(&answer).with_clauses(buts)
            };
            line.with_ending(&format!(".{}", sentence_on_next_minor_upgrade(report, pools)))
        }
        Some(false) => {
            if let Some(under_way) = UpgradeUnderWay::detect_if_sole_cause_of_violations(report) {
                let head = format!(
                    "OUT OF POLICY{when}, until the upgrade to {} is finished: ",
                    under_way.to
                );
                return Headline::new(head)
                    .with_clauses(control_plane_down_clause(report))
                    .with_clauses([under_way.done_and_remaining_hosts_text(report)]);
            }
            let out = &report.out_today;
            let nodes = (!out.nodes.is_empty()).then(|| {
                UpgradeBlockers::out_of_policy_today(report)
                    .phrase_and_is_plural(pools)
                    .0
            });
            let who: Vec<String> = nodes
                .into_iter()
                .chain(out.components.iter().map(ToString::to_string))
                .collect();
            let instead = match report.as_read().map(AsRead::out_of_policy) {
                Some(nodes) if nodes != out.nodes.len() => {
                    format!(
                        "; {} instead of {}",
                        count_with_noun(out.nodes.len(), "node"),
                        with_thousands_separators(nodes)
                    )
                }
                _ => String::new(),
            };
            let who = HeadlineClause::with_short_form(
                join_with_and(&who) + &instead,
                join_with_and(&out_of_policy_today_counts(report)) + &instead,
            );
            Headline::new(format!("OUT OF POLICY{when}: "))
                .with_clauses(control_plane_down_clause(report))
                .with_clauses([who])
        }
    }
}

/// The last minor version that the control plane may reach without a node upgrade, if the target is blocked.
fn last_minor_before_blocker(report: &Report) -> Option<Minor> {
    let free = report
        .path
        .iter()
        .take_while(|hop| hop.verdict == Verdict::Ready)
        .count();
    let (last, next) = (&report.path[free.checked_sub(1)?], report.path.get(free)?);
    // A minor that a kube-apiserver already runs is not worth naming.
    let is_ahead = Some(last.to) > report.control_plane.newest;
    (is_ahead && report.verdict == Verdict::Blocked && next.verdict == Verdict::Blocked).then_some(last.to)
}

/// For a run without a target: the index in `report.columns` of the next minor version that the control plane would go to,
/// and that version.
pub(super) fn column_index_and_minor_of_next_upgrade(report: &Report) -> Option<(usize, Minor)> {
    let newest = report.control_plane.newest?;
    let is_under_way = report.control_plane.is_upgrade_under_way();
    let mut columns = report.columns.iter().copied().enumerate();
    columns.find(|(_, minor)| *minor > newest || (is_under_way && *minor == newest))
}

/// Whether a node, a controller manager or the scheduler blocks the next minor version.
pub(in crate::render) fn is_next_minor_blocked(report: &Report) -> bool {
    column_index_and_minor_of_next_upgrade(report).is_some_and(|(column, minor)| {
        !UpgradeBlockers::for_future_minor_without_target(report, column).is_empty()
            || !report.managers_blocking_upgrade_to(minor).is_empty()
    })
}

/// The sentence about the next minor version that follows "IN POLICY", such as " No node blocks 1.37."
fn sentence_on_next_minor_upgrade(report: &Judgement, pools: &PoolsOfNodes<'_>) -> String {
    let Some((column, minor)) = column_index_and_minor_of_next_upgrade(report) else {
        return String::new();
    };
    if !is_next_minor_blocked(report) {
        return match UpgradeUnderWay::detect_minor_upgrade(report) {
            Some(under_way) => format!(
                " The upgrade to {minor} is under way: {}.",
                under_way.done_and_remaining_hosts_text(report)
            ),
            None => format!(" No node blocks {minor}."),
        };
    }
    let blockers = UpgradeBlockers::for_future_minor_without_target(report, column);
    let (mut who, mut is_plural) = blockers.phrase_and_is_plural(pools);
    let mut managers = report.managers_blocking_upgrade_to(minor);
    if !managers.is_empty() {
        managers.extend(Some(who.as_str()).filter(|it| !it.is_empty()));
        (is_plural, who) = (managers.len() > 1, join_with_and(&managers));
    } else if !blockers.phrase_begins_with_component() {
        who[..1].make_ascii_uppercase();
    }
    let blocks = if is_plural { "block" } else { "blocks" };
    if report.source.mode != Mode::Live {
        return format!(" {who} {blocks} {minor}: add --target {minor}");
    }
    // The target comes last. Otherwise the first row of a wrapped line would be a whole command for another cluster.
    let flags = &report.source.kubectl_flags;
    format!(" {who} {blocks} {minor}: kubectl skew{flags} --target {minor}")
}

/// The exclusions and assumptions that make the checked cluster differ from the real one: " without node/db-1 even if
/// gpu ran 1.35".
pub(super) fn exclusions_and_assumptions_phrase(report: &Report, words_before_assumptions: &str) -> String {
    let by_minor = group_by_key_in_first_seen_order(
        report
            .assumed
            .iter()
            .map(|it| (it.minor, pool_or_node_name_of_assumption(it))),
    );
    let assumed = by_minor
        .iter()
        .map(|(minor, who)| format!("{} ran {minor}", join_first_few_names(who)));
    let assumed: Vec<String> = assumed.collect();
    let excluded: Vec<&str> = report.excluded.iter().map(|it| it.selector.as_str()).collect();
    let without = (!excluded.is_empty()).then(|| format!(" without {}", join_first_few_names(&excluded)));
    let what_if =
        (!assumed.is_empty()).then(|| format!("{words_before_assumptions} if {}", join_with_and(&assumed)));
    without.into_iter().chain(what_if).collect()
}

fn pool_or_node_name_of_assumption(assumed: &Assumed) -> &str {
    let selector = assumed.selector.as_str();
    selector
        .strip_prefix("pool/")
        .or(selector.strip_prefix("node/"))
        .unwrap_or(selector)
}

/// The assumptions that the policy forbids: "gpu may not run 1.36 yet: the control plane runs 1.35".
pub(crate) fn warnings_for_too_new_assumptions(report: &Report) -> Vec<String> {
    let is_too_new = |assumed: &&Assumed| {
        report.findings.iter().any(|finding| match &finding.evidence {
            Evidence::Newer(newer) => {
                let is_about_it = assumed.selector == newer.component.name()
                    || assumed
                        .nodes
                        .iter()
                        .any(|node| finding.nodes.binary_search(node).is_ok());
                is_about_it && newer.groups.iter().any(|group| group.minor == assumed.minor)
            }
            _ => false,
        })
    };
    let runs = minor_range_text(report.control_plane.oldest, report.control_plane.newest).unwrap_or_default();
    let said = |it: &Assumed| {
        format!(
            "{} may not run {} yet: the control plane runs {runs}",
            pool_or_node_name_of_assumption(it),
            it.minor
        )
    };
    report.assumed.iter().filter(is_too_new).map(said).collect()
}

/// How `--assume` changes what blocks the target: "3 nodes block it instead of 5 (kafka remains)".
fn how_assumptions_change_blockers(report: &Judgement, pools: &PoolsOfNodes<'_>) -> Option<String> {
    let (before, after) = report.as_read()?.blocking_node_counts_real_and_assumed(report)?;
    let blockers = UpgradeBlockers::on_way_to_target(report, None, |_| true);
    let block = format!(
        "{} block{} it",
        count_with_noun(after, "node"),
        if after == 1 { "s" } else { "" }
    );
    let names = blockers.comma_separated_names(pools);
    let remain = if blockers.phrase_and_is_plural(pools).1 {
        "remain"
    } else {
        "remains"
    };
    match (before, after) {
        (1.., 0) if report.verdict == Verdict::Ready => Some(format!(
            "no node would block it (today {})",
            count_with_noun(before, "node")
        )),
        _ if blockers.is_empty() => None,
        _ if after < before => Some(format!(
            "{block} instead of {} ({names} {remain})",
            with_thousands_separators(before)
        )),
        _ if after == before => Some(format!("{block}, as today ({names})")),
        _ => Some(format!(
            "{block}, {} more than today ({names})",
            with_thousands_separators(after - before)
        )),
    }
}

fn plan_steps(report: &Report) -> &[Step] {
    report.plan.as_ref().map_or(&[], |plan| &plan.steps)
}

pub(super) fn explanation_of_ready_verdict(
    report: &Judgement,
    target: &TargetAsked,
    pools: &PoolsOfNodes<'_>,
) -> String {
    let steps = plan_steps(report);
    let last_hop = steps.iter().rposition(|step| step.kind.moves_apiservers());
    // A step can be needed although no rule forbids the target, for example to keep a pair together.
    let is_needed = |step: &&Step| matches!(step.reason, Reason::BeforeHop { .. } | Reason::MakesWay { .. });
    let earlier = report.steps_before_first_upgrade().map_or(&[][..], |it| it.0);
    let needed = (steps[..last_hop.unwrap_or(0)].iter().find(is_needed))
        .or_else(|| earlier.iter().find(|step| step.kind == StepKind::Kubelets));
    match (target.kind, needed) {
        (TargetKind::Rollback(_), _) => "no node needs a downgrade first".to_owned(),
        (TargetKind::Patch, _) => patch_upgrade_progress_text(report),
        (_, None) => "no node needs an upgrade first".to_owned(),
        (_, Some(step)) => {
            let who = what_step_upgrades(step, pools);
            format!("follow the plan, which upgrades {who} in step {}", step.number)
        }
    }
}

/// The pools or the component that a step before a control plane upgrade changes.
pub(super) fn what_step_upgrades(step: &Step, pools: &PoolsOfNodes<'_>) -> String {
    match (step.kind, step.component) {
        (StepKind::Kubelets, _) => pools.phrase_for_nodes(&step.nodes),
        (_, Some(component)) => component.to_string(),
        (StepKind::KubeProxy, None) => "kube-proxy".to_owned(),
        _ => "the rest of the control plane".to_owned(),
    }
}

pub(super) fn clauses_explaining_blocked_verdict(
    report: &Judgement,
    pools: &PoolsOfNodes<'_>,
) -> Vec<HeadlineClause> {
    let mut blockers = UpgradeBlockers::on_way_to_target(report, None, |_| true);
    let is_described = !blockers.is_empty();
    let (nodes, workloads) = blockers.remove_and_count_upgraded_with_control_plane(report);
    let is_rollback = report.target.as_ref().and_then(TargetAsked::rollback).is_some();
    let verb = if is_rollback { "downgrade" } else { "upgrade" };
    let steps = plan_steps(report);
    let first = if blockers.is_empty() {
        let followers = report.plan_facts.followers.as_ref().filter(|_| nodes > 0);
        let moved = followers.map(|it| {
            format!(
                "{} the {} in each step",
                platform_name_and_upgrade_verb(it),
                count_with_noun(nodes, "node")
            )
        });
        let kube_proxy = "kube-proxy would be too old; the plan updates it with the control plane";
        moved
            .or_else(|| (workloads > 0).then(|| kube_proxy.to_owned()))
            .map(HeadlineClause::from)
    } else {
        let (who, _) = blockers.phrase_and_is_plural(pools);
        let finishing = steps
            .iter()
            .take_while(|step| step.reason == Reason::FinishHop)
            .last();
        let is_too_early = finishing.is_none() && blockers.any_awaits_control_plane_upgrade(report);
        let in_order = |who: String, ends_with_count: bool| match finishing {
            Some(step) => format!("finish the upgrade to {}, then {verb} {who}", step.to),
            None if is_too_early => format!("on the way, {verb} {who}"),
            None if ends_with_count => format!("first {verb} {who}"),
            None => format!("{verb} {who} first"),
        };
        let stop = report.path.iter().find(|hop| hop.verdict != Verdict::Ready);
        let stop = stop.filter(|hop| {
            hop.verdict == Verdict::Blocked && (is_too_early || last_minor_before_blocker(report).is_some())
        });
        Some(
            match stop.map(|hop| what_to_upgrade_first_and_later(report, hop.to, &blockers, pools)) {
                Some(far) => HeadlineClause::with_short_form(
                    far,
                    format!("{verb} {} on the way", blockers.phrase_with_counts()),
                ),
                None => HeadlineClause::with_short_form(
                    in_order(who, blockers.phrase_ends_with_count(pools)),
                    in_order(blockers.phrase_with_counts(), false),
                )
                .with_text_below_if_shortened(format!(
                    "to {verb}: {}",
                    blockers.list_with_pool_prefix(pools)
                )),
            },
        )
    };
    let managers = report.managers_blocking_target();
    let mut others = report
        .findings
        .iter()
        .filter(|finding| finding.severity == Severity::Blocker);
    let is_of_manager = |it: &FindingRow| {
        it.rule.about == RuleTopic::Target
            && it.rule.component.is_some_and(|it| managers.contains(&it.name()))
    };
    let other = others
        .find(|it| !(is_of_manager(it) || is_described && UpgradeBlockers::is_kubelet_or_proxy_blocker(it)));
    (!managers.is_empty())
        .then(|| HeadlineClause::from(format!("upgrade {} first", join_with_and(&managers))))
        .into_iter()
        .chain(first)
        .chain(other.map(|finding| title(&finding.evidence).into()))
        .collect()
}

/// What to upgrade before the control plane reaches `first_blocked_minor`, and what later: "before 1.39, upgrade gpu and
/// kube-proxy; later also web".
fn what_to_upgrade_first_and_later(
    report: &Report,
    first_blocked_minor: Minor,
    all_blockers: &UpgradeBlockers<'_>,
    pools: &PoolsOfNodes<'_>,
) -> String {
    let mut first = UpgradeBlockers::on_way_to_target(report, Some(first_blocked_minor), |_| true);
    first.remove_and_count_upgraded_with_control_plane(report);
    let later = join_with_and(&all_blockers.names_of_new_blockers(&first, pools));
    let now = join_with_and(&first.names_of_new_blockers(&UpgradeBlockers::default(), pools));
    match (now.is_empty(), later.is_empty()) {
        (true, _) => format!("on the way, upgrade {later}"),
        (false, true) => format!("before {first_blocked_minor}, upgrade {now}"),
        (false, false) => format!("before {first_blocked_minor}, upgrade {now}; later also {later}"),
    }
}

/// Whether the first line of the report already says all that the title of this finding would say.
pub(in crate::render) fn is_finding_stated_in_headline(report: &Report, finding: &FindingRow) -> bool {
    // A kube-proxy without a listed node is in no pool that the line could name.
    (UpgradeBlockers::is_kubelet_or_proxy_blocker(finding) && report.stray_kube_proxies.is_empty())
        || UpgradeUnderWay::detect_if_sole_cause_of_violations(report)
            .is_some_and(|under_way| under_way.is_cause_of_finding(finding))
}

/// The missing data that a report's first line gives as the reason for an unknown verdict. An unknown server version or an
/// unusable target is preferred, because it makes the rest meaningless.
pub(in crate::render) fn missing_data_named_in_headline(report: &Report) -> Option<&Gap> {
    let is_unknown = if report.target.is_some() {
        report.verdict == Verdict::Unknown
    } else {
        report.in_policy.is_none()
    };
    let required = report
        .not_assessed
        .iter()
        .filter(|gap| gap.required && is_unknown);
    required.min_by_key(|gap| {
        let is_of_input = matches!(
            gap.reason,
            GapReason::Read(_) | GapReason::LostZero { .. } | GapReason::OlderHosts { .. }
        );
        (
            !gap.is_namespace_without_control_plane(),
            gap.capability() != Capability::Target,
            !is_of_input,
            gap.component() != Some(Component::KubeApiserver),
        )
    })
}

pub(super) fn why_verdict_is_unknown(report: &Report) -> String {
    missing_data_named_in_headline(report).map_or_else(
        || "not assessed".to_owned(),
        |gap| why_gap_leaves_verdict_unknown(gap, report),
    )
}

/// The words that say how this missing data leaves the verdict unknown. A component that an upgrade has just restarted
/// shows no version for some seconds, so the text then tells the operator to wait.
pub(super) fn why_gap_leaves_verdict_unknown(gap: &Gap, report: &Report) -> String {
    let GapReason::PodsUnread { component, pods, .. } = &gap.reason else {
        return missing_data_phrase_for_headline(gap, report);
    };
    let hosts = pods
        .iter()
        .map(|pod| pod.node.as_deref().filter(|_| pod.why == WhyUnread::NeverRan));
    match hosts.collect::<Option<Vec<&str>>>() {
        Some(hosts) => format!(
            "{component} on {} has not started yet; ask again in a minute",
            join_first_few_names(&hosts)
        ),
        None => missing_data_phrase_for_headline(gap, report),
    }
}

/// The clause about what is out of policy today: "1 node is out of policy today: pool gpu".
pub(super) fn out_of_policy_today_clause(
    report: &Judgement,
    pools: &PoolsOfNodes<'_>,
) -> Option<HeadlineClause> {
    if report.in_policy != Some(false) {
        return None;
    }
    if let Some(under_way) = UpgradeUnderWay::detect_if_sole_cause_of_violations(report) {
        let (to, progress) = (under_way.to, under_way.done_and_remaining_hosts_text(report));
        let until = if report.target.as_ref().and_then(TargetAsked::hop) == Some(to) {
            "it".to_owned()
        } else {
            to.to_string()
        };
        let state = format!("out of policy until the whole control plane runs {until}");
        return Some(
            HeadlineClause::with_short_form(format!("{state}: {progress}"), state)
                .with_text_below_if_shortened(progress),
        );
    }
    let (out, who) = (&report.out_today, out_of_policy_today_counts(report));
    let state = match (report.assumed.is_empty(), out.nodes.len() + out.components.len()) {
        (false, _) => "would be out of policy",
        (true, 0 | 1) => "is out of policy today",
        (true, _) => "are out of policy today",
    };
    let who = if who.is_empty() {
        "the cluster".to_owned()
    } else {
        join_with_and(&who)
    };
    let counted = format!("{who} {state}");
    Some(if out.nodes.is_empty() {
        counted.into()
    } else {
        let names = pools.list_with_pool_prefix(&out.nodes);
        HeadlineClause::with_short_form(format!("{counted}: {names}"), counted)
            .with_text_below_if_shortened(format!("out of policy: {names}"))
    })
}

fn out_of_policy_today_counts(report: &Report) -> Vec<String> {
    let out = &report.out_today;
    let nodes = (!out.nodes.is_empty()).then(|| count_with_noun(out.nodes.len(), "node"));
    nodes
        .into_iter()
        .chain(out.components.iter().map(ToString::to_string))
        .collect()
}

/// A number of nodes with its verb: "1 node is", "2 nodes are".
pub(super) fn node_count_with_is_or_are(nodes: usize) -> String {
    format!(
        "{} {}",
        count_with_noun(nodes, "node"),
        if nodes == 1 { "is" } else { "are" }
    )
}
