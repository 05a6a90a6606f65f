//! The lines of a plan step. Each pool has its own line, with its own version and deadline.

use super::numbers::{count_with_noun, join_with_and, names};
use super::plan::{brief_step_reason, step_reason_text};
use super::pools::pool_with_node_count;
use crate::advice::{PoolMove, StepAdvice};
use crate::inventory::Workload;
use crate::inventory::component::Component;
use crate::lists::group_by_key_in_first_seen_order;
use crate::plan::steps::{Reason, Step, StepKind};
use crate::render::advice::{
    pool_version_change_text, replaced_nodes_phrase, step_version_change_text, why_pool_is_upgraded,
};
use crate::render::node_rows::label_for_nodes_without_pool;
use crate::report::Judgement;

/// Up to this many pools or DaemonSets each get their own line in the plan. With more, those with the same versions and
/// the same reason share a line.
const OWN_LINES: usize = 8;
const NAMES: usize = 4;

/// A line of a plan step, in three parts: "pool gpu (2 nodes)", "1.32 → 1.35", "needed before 1.36". The versions and
/// the reason apply to each of `pools`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub(crate) struct StepLine {
    /// The names of the pools that this line of the plan upgrades. If there are several, `subject` only counts them.
    pub pools: Vec<String>,
    pub subject: String,
    pub versions: String,
    /// Why the step is needed, and what else it does. It may be empty.
    pub why: String,
}

/// The lines that show one step in the plan, such as one for each pool that it upgrades.
pub(crate) fn step_lines(report: &Judgement, step: &Step) -> Vec<StepLine> {
    lines_of_steps(report, std::slice::from_ref(step), |_| true)
}

/// The lines that show one step in the plan, or several kube-proxy updates together. Only pools whose name `includes_pool`
/// accepts are shown.
pub(in crate::render) fn lines_of_steps(
    report: &Judgement,
    steps: &[Step],
    includes_pool: impl Fn(Option<&str>) -> bool,
) -> Vec<StepLine> {
    let step = &steps[0];
    let advice = report.advice().step(step.number);
    let line = |subject: &str, why: String| StepLine {
        pools: Vec::new(),
        subject: subject.to_owned(),
        versions: version_change_text(report, step),
        why,
    };
    let why = || brief_reason_for_non_node_step(step).unwrap_or_default();
    let mut lines = match step.kind {
        StepKind::Kubelets => {
            let pools = advice.map_or(&[][..], StepAdvice::pools).iter();
            plan_lines_for_pools(
                pools.filter(|pool| includes_pool(pool.name())).collect(),
                label_for_nodes_without_pool(&report.nodes),
            )
        }
        StepKind::KubeProxy => plan_lines_for_kube_proxy_updates(report, steps),
        StepKind::Hop if step.to < step.from => {
            vec![line("kube-apiserver", "one after the other".to_owned())]
        }
        StepKind::Hop => vec![line(
            "control plane",
            control_plane_upgrade_remarks(report, step).join("; "),
        )],
        StepKind::Emulation => vec![line("emulated version", "no binary changes".to_owned())],
        StepKind::ControlPlane => vec![line(
            step.component
                .map_or("kube-controller-manager, kube-scheduler", Component::name),
            if step.workloads.is_empty() {
                why()
            } else {
                format!("{}; with kube-proxy", why())
            },
        )],
    };
    if let Some(later) = advice.and_then(StepAdvice::part_of) {
        for line in &mut lines {
            line.why = format!("the platform does this in step {later}");
        }
    }
    lines
}

fn version_change_text(report: &Judgement, step: &Step) -> String {
    step_version_change_text(
        step,
        report
            .advice()
            .step(step.number)
            .unwrap_or(&StepAdvice::default()),
    )
}

/// The short reason for a step that upgrades no node, such as a kube-proxy update. `None` if the only reason is
/// `--finish-nodes`, which does not explain such a step.
fn brief_reason_for_non_node_step(step: &Step) -> Option<String> {
    brief_step_reason(&step.reason).filter(|_| !matches!(step.reason, Reason::FinishNodes { .. }))
}

/// The reasons for a step in full, with versions and limits: "needed before 1.36: kubelet 1.32 would be 4 behind (limit
/// 3)". For a node upgrade, each reason follows the pools that it applies to.
pub(in crate::render) fn step_reasons(report: &Judgement, step: &Step) -> Vec<String> {
    let has_numbers = |why: &Reason| matches!(why, Reason::BeforeHop { .. } | Reason::MendToday { .. });
    let pools = report
        .advice()
        .step(step.number)
        .map_or(&[][..], StepAdvice::pools);
    if step.kind != StepKind::Kubelets {
        return has_numbers(&step.reason)
            .then(|| step_reason_text(&step.reason))
            .into_iter()
            .collect();
    }
    let pools = pools.iter().filter(|pool| has_numbers(pool.reason()));
    let no_pool_label = label_for_nodes_without_pool(&report.nodes);
    let by_reason = group_by_key_in_first_seen_order(pools.map(|pool| {
        (
            step_reason_text(pool.reason()),
            pool.name().unwrap_or(no_pool_label),
        )
    }));
    by_reason
        .into_iter()
        .map(|(why, pools)| format!("{}: {why}", names(&pools, OWN_LINES)))
        .collect()
}

/// The remarks beside a control plane upgrade in the plan: whether it finishes a running upgrade, which nodes and
/// kube-proxies are upgraded with it, and its warnings.
fn control_plane_upgrade_remarks(report: &Judgement, step: &Step) -> Vec<String> {
    let finishes = (step.reason == Reason::FinishHop).then(|| {
        format!(
            "finishes the running upgrade; until then, upgrade no further node to {}",
            step.to
        )
    });
    let is_replaced = report
        .advice()
        .step(step.number)
        .is_some_and(|advice| advice.replaced().is_some());
    let nodes = match &step.nodes[..] {
        nodes if is_replaced || nodes.is_empty() => None,
        [node] => Some(format!("node {node}")),
        nodes => Some(count_with_noun(nodes.len(), "node")),
    };
    let kube_proxy = (!step.workloads.is_empty()).then(|| "kube-proxy".to_owned());
    let moved: Vec<String> = nodes.into_iter().chain(kube_proxy).collect();
    let with = (!moved.is_empty()).then(|| format!("with {}", join_with_and(&moved)));
    let vendor = report.rest.as_ref().and_then(|rest| rest.awaited_vendor);
    let vendor = vendor.map(|name| format!("{name} chooses the time"));
    finishes
        .into_iter()
        .chain(vendor)
        .chain(with)
        .chain(control_plane_upgrade_warnings(report, step))
        .collect()
}

/// The warnings for a control plane upgrade: that it cannot be rolled back, and which nodes it also replaces. They are
/// needed even where the plan is not shown.
pub(in crate::render) fn control_plane_upgrade_warnings(report: &Judgement, step: &Step) -> Vec<String> {
    let Some(advice) = report.advice().step(step.number) else {
        return Vec::new();
    };
    let is_final = advice.is_final().then(|| "cannot be rolled back".to_owned());
    let nodes = advice
        .replaced()
        .map(|nodes| format!("this step {}", replaced_nodes_phrase(nodes, NAMES)));
    is_final.into_iter().chain(nodes).collect()
}

/// Why a step upgrades this pool, and whether it replaces machines for that.
fn remarks_on_pool_upgrade(pool: &PoolMove) -> String {
    let replaced = match pool.replaced {
        0 => String::new(),
        1 if pool.nodes() == 1 => "replaces the machine".to_owned(),
        all if all == pool.nodes() => "replaces the machines".to_owned(),
        some => format!("replaces {}", count_with_noun(some, "machine")),
    };
    let mut remarks = vec![why_pool_is_upgraded(pool), replaced];
    remarks.retain(|it| !it.is_empty());
    remarks.join("; ")
}

fn plan_lines_for_pools(mut pools: Vec<&PoolMove>, no_pool_label: &str) -> Vec<StepLine> {
    let shares_lines = pools.len() > OWN_LINES;
    pools.sort_by_key(|pool| pool.urgency_sort_key());
    let keyed = pools.into_iter().map(|pool| {
        let own = (!shares_lines || pool.name().is_none()).then_some(pool.name());
        (
            (pool_version_change_text(pool), remarks_on_pool_upgrade(pool), own),
            pool,
        )
    });
    let lines = group_by_key_in_first_seen_order(keyed)
        .into_iter()
        .map(|((versions, why, _), pools)| {
            let nodes: usize = pools.iter().map(|pool| pool.nodes()).sum();
            let subject = match (pools.len(), pools[0].name()) {
                (1, name) => format!(
                    "pool {}",
                    pool_with_node_count(name.unwrap_or(no_pool_label), nodes, pools[0].of())
                ),
                (many, _) => format!(
                    "{} ({})",
                    count_with_noun(many, "pool"),
                    count_with_noun(nodes, "node")
                ),
            };
            StepLine {
                pools: pools
                    .iter()
                    .filter_map(|pool| pool.name())
                    .map(str::to_owned)
                    .collect(),
                subject,
                versions,
                why,
            }
        });
    lines.collect()
}

fn plan_lines_for_kube_proxy_updates(report: &Judgement, steps: &[Step]) -> Vec<StepLine> {
    let keyed = steps.iter().map(|step| {
        (
            (
                version_change_text(report, step),
                brief_reason_for_non_node_step(step),
            ),
            step,
        )
    });
    let lines = group_by_key_in_first_seen_order(keyed)
        .into_iter()
        .map(|((versions, why), steps)| {
            let subject = match (steps.len(), steps[0].workload()) {
                (1, Some(workload)) => kube_proxy_workload_name(workload),
                (1, None) => "kube-proxy".to_owned(),
                (many, _) => count_with_noun(many, "kube-proxy DaemonSet"),
            };
            StepLine {
                pools: Vec::new(),
                subject,
                versions,
                why: why.unwrap_or_default(),
            }
        });
    lines.collect()
}

fn kube_proxy_workload_name(workload: &Workload) -> String {
    let named = workload.to_string();
    if named.contains("kube-proxy") {
        named
    } else {
        format!("kube-proxy of {named}")
    }
}

/// Splits the steps into the groups that the plan shows as one entry. A group is a single step, or more than [`OWN_LINES`]
/// consecutive kube-proxy updates to the same minor version.
pub(in crate::render) fn group_steps_for_display(steps: &[Step]) -> impl Iterator<Item = &[Step]> {
    let are_alike = |a: &Step, b: &Step| a.kind == StepKind::KubeProxy && (a.kind, a.to) == (b.kind, b.to);
    steps
        .chunk_by(are_alike)
        .flat_map(|run| run.chunks(if run.len() > OWN_LINES { run.len() } else { 1 }))
}
