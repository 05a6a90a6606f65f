//! The verdict in one line, today's state, the gate, and the assumptions.

use super::cluster::cluster;
use super::gap::gap_texts_for_report;
use super::numbers::{count_with_noun, names, of, with_thousands_separators};
use super::rollback::target;
use super::waivers::{lines_of_waivers_in_force, waivers_in_force};
use crate::inventory::component::Component;
use crate::inventory::read_gap::Resource;
use crate::render::escape::visible;
use crate::report::{Assumed, Excluded, Judgement, OutToday, Report, Severity, Summary};

pub(crate) const SCOPE: &str =
    "only version skew is checked; removed APIs, webhooks and add-ons are not checked";

/// The verdict line of `-q` and `summary.text`. Programs read it, so its words must not change.
///
/// Its fields are the verdict, the cluster, what must be upgraded first, what is out of policy today, what was not assessed,
/// what is hypothetical, and last the problems that the verdict does not cover, such as a NotReady node. Without a target it
/// is only about today.
pub fn verdict(report: &Judgement) -> String {
    verdict_fields(report, 0).join(" · ")
}

/// The fields of the verdict line in a document for people, which must agree with the first steps of its plan.
pub(in crate::render) fn verdict_fields_for_people(report: &Judgement) -> Vec<String> {
    verdict_fields(report, report.nodes_that_plan_begins_with().len())
}

/// `planned_first` counts the nodes that the plan begins with, which are named if the policy needs no node first.
pub(super) fn verdict_fields(report: &Judgement, planned_first: usize) -> Vec<String> {
    let now = || Some(today(report));
    let (head, today) = match (target(report), report.in_policy) {
        (Some(target), _) => {
            let word = report.verdict.name().to_uppercase();
            let today = now().map(|today| format!("today: {today}"));
            (format!("{word} for {target}"), today)
        }
        (None, Some(true)) => ("IN POLICY today".to_owned(), None),
        (None, Some(false)) => ("OUT OF POLICY today".to_owned(), now()),
        (None, None) => ("UNKNOWN today".to_owned(), now()),
    };
    let keys = crate::lists::group_by_key_in_first_seen_order(
        waivers_in_force(report).map(|it| (&it.waiver.key, ())),
    );
    let parts = [
        Some(format!("{head} by version skew")),
        Some(cluster(&report.source)),
        blocking_controllers_and_scheduler_text(report),
        nodes_to_upgrade_first_text(report, planned_first),
        today,
        missing_data_counts_text(report).map(|missing| format!("not assessed: {missing}")),
        labelled_list(
            "hypothetical",
            report
                .assumed
                .iter()
                .map(|it| format!("{}={}", it.selector, it.minor)),
        ),
        labelled_list("excluded", report.excluded.iter().map(|it| it.selector.clone())),
        labelled_list("accepted", keys.into_iter().map(|(key, _)| key.clone())),
        super::caveats::caveats_for_verdict_line(report),
    ];
    parts.into_iter().flatten().collect()
}

fn blocking_controllers_and_scheduler_text(report: &Report) -> Option<String> {
    let managers = report.managers_blocking_target();
    (!managers.is_empty()).then(|| {
        format!(
            "{} must be upgraded first",
            super::numbers::join_with_and(&managers)
        )
    })
}

/// The part of the verdict line that counts the nodes to upgrade before the control plane reaches the target: "2 of 5
/// nodes must be upgraded first".
fn nodes_to_upgrade_first_text(report: &Report, planned_first: usize) -> Option<String> {
    let Summary {
        nodes: _,
        judged,
        out_today: _,
        move_first,
        move_first_proxy_only,
        not_assessed: _,
    } = report.summary();
    let of = |number| of(number, judged, "node");
    let hop = report.path.last().filter(|_| judged > 0)?;
    let goes_back = hop.to < hop.from;
    Some(match (move_first, move_first_proxy_only) {
        (0, 0) if goes_back => "no node must go back first".to_owned(),
        (nodes, 0) if goes_back => format!("{} must go back first", of(nodes)),
        (0, proxies) if goes_back => format!("kube-proxy of {} must go back first", of(proxies)),
        (nodes, proxies) if goes_back => format!(
            "{} must go back first, and kube-proxy of {}",
            of(nodes),
            super::n_more_phrase(proxies, "node")
        ),
        // After the field about a component that must be upgraded first, "no node" would seem to contradict it.
        (0, 0) if !report.managers_blocking_target().is_empty() => return None,
        (0, 0) if planned_first > 0 => format!("the plan begins with {}", of(planned_first)),
        (0, 0) => "no node must be upgraded first".to_owned(),
        (nodes, 0) => format!("{} must be upgraded first", of(nodes)),
        (0, proxies) => format!("kube-proxy of {} must be updated first", of(proxies)),
        (nodes, proxies) => format!(
            "{} must be upgraded first, and kube-proxy of {} updated",
            of(nodes),
            super::n_more_phrase(proxies, "node")
        ),
    })
}

/// Counts the items of missing data, by whether the verdict requires them: "2 required, 1 optional". `None` if there is
/// none.
pub(crate) fn missing_data_counts_text(report: &Report) -> Option<String> {
    let required = report.not_assessed.iter().filter(|gap| gap.required).count();
    let weights = [
        (required, "required"),
        (report.not_assessed.len() - required, "optional"),
    ];
    let said = weights.into_iter().filter(|(number, _)| *number > 0);
    let said: Vec<String> = said
        .map(|(number, weight)| format!("{} {weight}", with_thousands_separators(number)))
        .collect();
    (!said.is_empty()).then(|| said.join(", "))
}

/// A list after its label, such as `hypothetical: pool/gpu=1.36, pool/web=1.36`. `None` for an empty list.
fn labelled_list(label: &str, items: impl Iterator<Item = String>) -> Option<String> {
    let items: Vec<String> = items.collect();
    (!items.is_empty()).then(|| format!("{label}: {}", items.join(", ")))
}

/// Whether the cluster is in policy today, in words. The target does not matter.
pub fn today(report: &Report) -> String {
    match report.in_policy {
        Some(true) => "in policy".to_owned(),
        Some(false) => format!("{} out of policy", what_is_out_of_policy(report)),
        None => current_state_despite_missing_data(report).unwrap_or_else(|| "not assessed".to_owned()),
    }
}

/// What is out of policy today: the number of nodes, and control-plane components.
fn what_is_out_of_policy(report: &Report) -> String {
    let OutToday { nodes, components } = &report.out_today;
    let judged = report.summary().judged.max(nodes.len());
    let nodes = (!nodes.is_empty()).then(|| of(nodes.len(), judged, "node"));
    let components = components.iter().map(ToString::to_string);
    nodes.into_iter().chain(components).collect::<Vec<_>>().join(", ")
}

/// What can be said about today although required data is missing: "kubelets in policy; kube-proxy not seen". `None` if
/// the server version or all kubelet versions are unknown.
pub(super) fn current_state_despite_missing_data(report: &Report) -> Option<String> {
    report.control_plane.newest?;
    let judged = || report.nodes.iter().filter(|row| row.is_judged());
    let read = judged().filter(|row| row.kubelet.minor.is_some()).count();
    let kubelets = match (read, judged().count()) {
        (0, _) => return None,
        (read, all) if read == all => "kubelets in policy".to_owned(),
        (read, all) => format!("{} in policy", of(read, all, "kubelet")),
    };
    let required = report.not_assessed.iter().filter(|gap| gap.required);
    let mut unseen: Vec<&str> = required
        .filter_map(|gap| match (gap.component(), gap.skipped()) {
            (Some(Component::Kubelet), _) => None,
            (Some(component), _) => Some(component.name()),
            (None, Some(Resource::Pods)) => Some("kube-proxy"),
            (None, _) => None,
        })
        .collect();
    unseen.sort_unstable();
    unseen.dedup();
    if unseen.is_empty() {
        return Some(kubelets);
    }
    Some(format!("{kubelets}; {} not seen", unseen.join(", ")))
}

/// The exit code, and the flags that decided it.
pub(crate) fn exit_code_explanation(report: &Judgement) -> String {
    let gate = report.gate;
    let threshold = gate.fail_on.map_or("never", Severity::name);
    let switches = [
        (gate.allow_incomplete, " --allow-incomplete"),
        (report.gate_fails_by_fail_on_risk_flag(), " --fail-on-risk"),
        (
            report.path_if_gate_fails_on_skipped_minors().is_some() && !report.preflight.is_asked,
            " --fail-on-skip",
        ),
        (report.preflight.is_asked, " --preflight"),
    ];
    let switches: String = switches.iter().filter(|it| it.0).map(|it| it.1).collect();
    format!("exit code {} (--fail-on {threshold}{switches})", gate.exit_code)
}

pub(crate) fn gate_result_and_exit_code_text(report: &Judgement) -> String {
    let outcome = if report.gate.passed { "passes" } else { "fails" };
    format!("gate {outcome}, {}", exit_code_explanation(report))
}

pub fn assumed(assumed: &Assumed) -> String {
    let Assumed {
        selector,
        minor,
        nodes,
    } = assumed;
    let nodes = nodes_in_brackets(nodes);
    format!("hypothetical: {selector} is checked as if it already ran {minor}{nodes}")
}

pub(crate) fn excluded_nodes_text(excluded: &Excluded) -> String {
    let Excluded { selector, nodes } = excluded;
    format!(
        "{selector} is excluded and not checked{}",
        nodes_in_brackets(nodes)
    )
}

fn nodes_in_brackets(nodes: &[String]) -> String {
    if nodes.is_empty() {
        String::new()
    } else {
        format!(" ({}: {})", count_with_noun(nodes.len(), "node"), names(nodes, 5))
    }
}

/// The verdict, followed by a line for each assumption, exclusion, waiver and item of missing data. All are escaped.
pub fn summary(report: &Judgement) -> Vec<String> {
    let gaps = report
        .not_assessed
        .iter()
        .map(|it| gap_texts_for_report(it, report))
        .map(|text| format!("{}: {}", text.title, text.reason));
    std::iter::once(verdict(report))
        .chain(report.assumed.iter().map(assumed))
        .chain(report.excluded.iter().map(excluded_nodes_text))
        .chain(lines_of_waivers_in_force(report))
        .chain(gaps)
        .map(|line| visible(&line).into_owned())
        .collect()
}
