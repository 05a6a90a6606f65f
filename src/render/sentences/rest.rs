//! Phrases for what has met a goal, what is left of it, and what it leaves out.

use std::collections::BTreeSet;

use super::line::HeadlineClause;
use super::numbers::{count_with_noun, join_with_and, of};
use super::pools::PoolsOfNodes;
use super::under_way::UpgradeUnderWay;
use crate::inventory::component::Component;
use crate::inventory::release::Release;
use crate::lists::group_by_key_in_first_seen_order;
use crate::plan::rest::{LaggingComponent, TargetProgress};
use crate::report::Judgement;

const fn run_or_runs(are_several: bool) -> &'static str {
    if are_several { "run" } else { "runs" }
}

/// The oldest and the newest of these releases: "1.34.3", or "1.34.3 to 1.34.5".
pub(super) fn release_range_text(releases: &BTreeSet<Release>) -> String {
    let mut ends: Vec<String> = releases
        .first()
        .into_iter()
        .chain(releases.last())
        .map(Release::to_string)
        .collect();
    ends.dedup();
    ends.join(" to ")
}

/// A number of nodes as a part of the cluster: "its node", "all 3 nodes", "2 of 3 nodes".
pub(super) fn n_of_all_nodes_phrase(node_count: usize, report: &Judgement) -> String {
    match report.summary().judged {
        1 => "its node".to_owned(),
        all if all == node_count => format!("all {}", count_with_noun(all, "node")),
        all => of(node_count, all, "node"),
    }
}

/// The remark on a finished upgrade about the nodes that it was not meant to include: "268 of 603 nodes are older. Their
/// plan: --finish-nodes".
pub(in crate::render) fn note_on_nodes_not_included_in_upgrade(report: &Judgement) -> Option<String> {
    let rest = report.rest.as_ref().or(report.behind.as_ref())?;
    let nodes = rest.short.len();
    let (are, their) = if nodes > 1 {
        ("are", "Their")
    } else {
        ("is", "Its")
    };
    let who = match nodes {
        0 => rest.has_older_add_on.then(|| "kube-proxy".to_owned())?,
        _ => of(nodes, report.summary().judged, "node"),
    };
    Some(if rest.is_rollback {
        format!("{who} {are} at a later patch")
    } else if let Some(newest) = report.control_plane.newest.filter(|it| *it > rest.goal.minor()) {
        // A target below the control plane has no plan.
        let goal = rest.goal.release;
        format!("{who} {are} below {goal}. {their} plan: --target {newest} --finish-nodes")
    } else {
        format!("{who} {are} older. {their} plan: --finish-nodes")
    })
}

/// The note in the plan for a patch release that counts the nodes of older minor versions. They get their steps in a later
/// plan, once the control plane has the patch.
pub(in crate::render) fn note_on_nodes_left_for_later_plan(report: &Judgement) -> Option<String> {
    let nodes = report.advice().postponed;
    (nodes > 0).then(|| {
        let when = match report.preflight.target_for_refused {
            Some(to) => {
                format!("kubeadm refuses the patch until the oldest are upgraded. Plan that first: --target {to} --allow-reached")
            }
            None => "Ask again once the control plane has the patch.".to_owned(),
        };
        format!(
            "Not in this plan: {} of older minor versions. {when}",
            count_with_noun(nodes, "node")
        )
    })
}

/// The remark that the versions of some components do not show the vendor build that the target names: "build … was not
/// seen on kubelets".
pub(super) fn note_on_unconfirmed_vendor_build(progress: &TargetProgress) -> Option<String> {
    let names: Vec<String> = progress.without_build.iter().map(|it| format!("{it}s")).collect();
    (!names.is_empty()).then(|| {
        format!(
            "build {} was not seen on {}",
            progress.goal.typed_build_suffix(),
            join_with_and(&names)
        )
    })
}

/// The remark that the patch version of some components is unknown: "the patch of kube-apiserver is unknown", with
/// the cause or the remedy.
pub(super) fn unknown_patch_version_note(report: &Judgement, progress: &TargetProgress) -> Option<String> {
    let names: Vec<&str> = progress.unknown.iter().map(|it| it.name()).collect();
    let why = if !report.assumed.is_empty() {
        ", because a what-if has only a minor version"
    } else if progress.unknown.contains(&Component::KubeApiserver) {
        ". Give the full server version, as kubectl version prints it"
    } else {
        ""
    };
    (!names.is_empty()).then(|| format!("the patch of {} is unknown{why}", join_with_and(&names)))
}

/// The state of a patch upgrade while a kube-apiserver lacks the patch: "cp-1 is done, cp-2 and cp-3 remain".
pub(super) fn patch_upgrade_progress_text(report: &Judgement) -> String {
    let Some(rest) = &report.rest else {
        return "a patch upgrade does not change the version skew".to_owned();
    };
    let nodes = rest.short.len();
    if let Some(vendor) = note_if_vendor_schedules_patch(rest) {
        return [vendor]
            .into_iter()
            .chain(nodes_below_target_phrase(report))
            .collect::<Vec<_>>()
            .join("; ");
    }
    match UpgradeUnderWay::detect_patch_upgrade(report, rest) {
        Some(under_way) => under_way.done_and_remaining_hosts_text(report),
        None if nodes == 0 => "the control plane needs it".to_owned(),
        None => format!(
            "the control plane and {} need it",
            n_of_all_nodes_phrase(nodes, report)
        ),
    }
}

fn note_if_vendor_schedules_patch(progress: &TargetProgress) -> Option<String> {
    let (vendor, runs) = (progress.awaited_vendor?, release_range_text(&progress.apiservers));
    Some(format!(
        "the control plane runs {runs}, and {vendor} chooses when to patch it"
    ))
}

/// Counts the nodes below the target version: "2 of 3 nodes are below 1.34.5". `None` unless the target is a minor version
/// that the control plane runs, or a patch of a minor version that a kubelet or kube-apiserver runs.
pub(super) fn nodes_below_target_phrase(report: &Judgement) -> Option<String> {
    let rest = report
        .rest
        .as_ref()
        .filter(|it| (it.goal.release.has_patch() || it.has_arrived) && !it.is_rollback)?;
    let is_running = rest
        .kubelets
        .iter()
        .chain(&rest.apiservers)
        .any(|it| it.minor == rest.goal.minor());
    let (nodes, all) = (rest.short.len(), report.summary().judged);
    let are = if nodes == 1 { "is" } else { "are" };
    (is_running && nodes > 0).then(|| format!("{} {are} below {}", of(nodes, all, "node"), rest.goal.release))
}

/// The parts of a report's first line that name what does not run the target version yet: "kube-controller-manager and
/// kube-scheduler run 1.31", "pool web (3 nodes) runs 1.31 to 1.32.1".
pub(super) fn clauses_for_components_not_at_target(
    progress: &TargetProgress,
    pools: &PoolsOfNodes<'_>,
) -> Vec<HeadlineClause> {
    let version = |lag: &LaggingComponent| lag.release.shortest_form_distinct_from(progress.goal.release);
    let (of_nodes, mut others): (Vec<_>, Vec<_>) = progress.left.iter().partition(|(lag, _)| lag.is_of_node);
    let vendor = note_if_vendor_schedules_patch(progress);
    others.retain(|(lag, _)| vendor.is_none() || lag.component != Component::KubeApiserver);
    // Each component is named once, with its oldest version.
    others.dedup_by_key(|(lag, _)| lag.component);
    let by_version =
        group_by_key_in_first_seen_order(others.iter().map(|(lag, _)| (version(lag), lag.component.name())));
    let components = by_version.into_iter().map(|(version, names)| {
        let said = |who: String| format!("{who} {} {version}", run_or_runs(names.len() > 1));
        HeadlineClause::with_short_form(said(join_with_and(&names)), said(super::names(&names, 1)))
    });
    let mut clauses: Vec<HeadlineClause> = vendor
        .map(HeadlineClause::from)
        .into_iter()
        .chain(components)
        .collect();
    let mut named = BTreeSet::new();
    for component in [Component::Kubelet, Component::KubeProxy] {
        let (mut nodes, mut versions) = (Vec::new(), BTreeSet::new());
        for (lag, own) in of_nodes.iter().filter(|(lag, _)| lag.component == component) {
            for node in own.iter().filter(|node| named.insert(*node)) {
                nodes.push(node);
                versions.insert(version(lag));
            }
        }
        nodes.sort_unstable();
        let said = |who: String, are_several| match component {
            Component::Kubelet => format!(
                "{who} {} {}",
                run_or_runs(are_several),
                release_range_text(&versions)
            ),
            _ => format!("kube-proxy on {who} runs {}", release_range_text(&versions)),
        };
        clauses.extend((!nodes.is_empty()).then(|| {
            HeadlineClause::with_short_form(
                said(pools.phrase_for_nodes(&nodes), pools.is_phrase_plural(&nodes)),
                said(count_with_noun(nodes.len(), "node"), nodes.len() > 1),
            )
        }));
    }
    clauses
}
