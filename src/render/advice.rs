//! Sentences about what a step really does: each pool's versions and deadline, the nodes that the platform replaces, and
//! whether there is a way back. They contain text from the cluster unchanged.

use super::sentences::{count_with_noun, list};
use crate::advice::{Advice, PatchRange, PoolMove, Replaced, StepAdvice};
use crate::plan::steps::{GoingBack, Reason, Step};

/// The lines of a runbook instruction as paragraphs, for a view that cannot show lists. Each list item is a paragraph, and
/// the lines between items are joined.
pub(crate) fn instruction_as_paragraphs(lines: &[String]) -> impl Iterator<Item = String> {
    let runs = lines.chunk_by(|one, next| !one.starts_with("- ") && !next.starts_with("- "));
    runs.map(|run| run.join(" "))
}

/// The versions of a pool before and after a step: `1.32 → 1.35`, or `1.33–1.34 → 1.35`.
pub(crate) fn pool_version_change_text(pool: &PoolMove) -> String {
    (pool.range_if_patch_only()).map_or_else(
        || version_change_text(&pool.lowest(), &pool.highest(), &pool.to()),
        patch_version_change_text,
    )
}

/// The versions before and after a whole step: `1.32 → 1.35`.
pub(crate) fn step_version_change_text(step: &Step, advice: &StepAdvice) -> String {
    (advice.range_if_patch_only()).map_or_else(
        || version_change_text(&step.from, &step.from, &step.to),
        patch_version_change_text,
    )
}

fn patch_version_change_text(patch: &PatchRange) -> String {
    version_change_text(&patch.lowest, &patch.highest, &patch.to)
}

fn version_change_text<V: PartialEq + std::fmt::Display>(
    lowest_before: &V,
    highest_before: &V,
    to: &V,
) -> String {
    if lowest_before == highest_before {
        format!("{lowest_before} → {to}")
    } else {
        format!("{lowest_before}–{highest_before} → {to}")
    }
}

/// Why a step upgrades this pool: `needed before 1.36`. Empty if the pool moves with the control plane, or only to
/// finish at the target.
///
/// Nodes of several minor versions have several deadlines. The text then gives the most urgent one, and says that it
/// applies only to some nodes.
pub(crate) fn why_pool_is_upgraded(pool: &PoolMove) -> String {
    let need = most_urgent_upgrade_reason(pool);
    match pool.reason() {
        _ if pool.lowest() == pool.highest() => need,
        Reason::BeforeHop { minor, hop, .. } if *minor == pool.lowest() => {
            format!("the {minor} nodes block {hop}")
        }
        Reason::BeforeHop { .. } | Reason::MendToday { .. } | Reason::MakesWay { .. } => {
            format!("some are {need}")
        }
        _ => need,
    }
}

fn most_urgent_upgrade_reason(pool: &PoolMove) -> String {
    match (pool.reason(), pool.needed_before()) {
        (Reason::MendToday { .. }, _) => "out of policy today".to_owned(),
        (Reason::BeforeRollback { target, .. }, _) => format!("needed before the rollback to {target}"),
        (Reason::MakesWay { step }, _) => format!("needed before step {step}"),
        (Reason::BeforeHop { hop, .. }, _) => format!("needed before {hop}"),
        (_, Some(minor)) => format!("needed before {minor}"),
        (Reason::Rollout, None) => "in the rollout list".to_owned(),
        (Reason::FinishNodes { target }, None) if *target != pool.to() => format!("on the way to {target}"),
        (
            Reason::FinishNodes { .. } | Reason::Target { .. } | Reason::FinishHop | Reason::Rollback { .. },
            None,
        ) => String::new(),
    }
}

/// The sentence about the nodes that a step also replaces or restarts: `This step also replaces 5 nodes: pool a (2
/// nodes), pool b (3 nodes)`. Pools beyond `max_pools` are counted.
pub(crate) fn replaced_nodes_note(replaced: &Replaced, max_pools: usize) -> String {
    format!("This step {}", replaced_nodes_phrase(replaced, max_pools))
}

/// The words of [`replaced_nodes_note`] that follow "This step".
pub(crate) fn replaced_nodes_phrase(replaced: &Replaced, max_pools: usize) -> String {
    let what = if replaced.is_in_place() {
        "replaces the kubelet of"
    } else if replaced.restarts_machines_with_new_os() {
        "restarts"
    } else {
        "replaces"
    };
    let all = format!("also {what} {}", count_with_noun(replaced.nodes(), "node"));
    let pools = replaced.pools();
    if let [only] = pools {
        return match &only.name {
            Some(name) => format!("{all}: pool {name}"),
            None => all,
        };
    }
    let at_most = max_pools + usize::from(pools.len().saturating_sub(max_pools) == 1);
    let shown = pools.iter().take(at_most).map(|pool| {
        let nodes = count_with_noun(pool.nodes, "node");
        format!(
            "pool {} ({nodes})",
            pool.name.as_deref().unwrap_or(replaced.name_for_no_pool)
        )
    });
    let shown: Vec<String> = shown.collect();
    format!("{all}: {}", list(shown.iter().map(String::as_str), pools.len()))
}

/// Whether and at what cost a control plane upgrade can be undone, as words that follow "This step": "can be rolled back
/// after 2 node downgrades". `None` for other steps.
pub(crate) fn rollback_cost_phrase(step: &Step, advice: &StepAdvice) -> Option<String> {
    if advice.is_final() {
        return Some("cannot be rolled back".to_owned());
    }
    let (nodes, updates) = match step.going_back? {
        GoingBack::NotPossible { min_compatibility } => {
            return Some(format!(
                "cannot be rolled back: minCompatibility {min_compatibility}"
            ));
        }
        GoingBack::Possible {
            node_rolls,
            kube_proxy_updates,
        } => (node_rolls, kube_proxy_updates),
    };
    if let Some(platform) = advice.platform_name_if_rollback_unsupported() {
        return Some(format!("may be final: {platform} supports no downgrade"));
    }
    let (of_nodes, of_proxies) = (
        count_with_noun(nodes, "node downgrade"),
        count_with_noun(updates, "kube-proxy downgrade"),
    );
    let cost = match (nodes, updates) {
        (0, 0) if !advice.may_follow.is_empty() => {
            ", but nodes that were replaced since must go back first".to_owned()
        }
        (_, 0)
            if advice
                .replaced()
                .is_some_and(|replaced| [0, replaced.nodes()].contains(&nodes)) =>
        {
            let is_in_place = advice.replaced().is_some_and(Replaced::is_in_place);
            let part = if is_in_place { "the kubelet of " } else { "" };
            format!(", which replaces {part}its nodes again")
        }
        (0, 0) => " without touching nodes".to_owned(),
        (_, 0) => format!(" after {of_nodes}"),
        (0, _) => format!(" after {of_proxies}"),
        _ => format!(" after {of_nodes} and {of_proxies}"),
    };
    let condition = if advice.lacks_terms {
        " (if your platform offers a rollback)"
    } else {
        ""
    };
    Some(format!("can be rolled back{condition}{cost}"))
}

/// The platform's conditions for a rollback, if this step may be rolled back. Show them wherever the step's
/// [`rollback_cost_phrase`] is shown.
pub(crate) fn platform_rollback_conditions(advice: &Advice, step: &Step) -> Option<String> {
    let is_possible =
        matches!(step.going_back?, GoingBack::Possible { .. }) && !advice.step(step.number)?.is_final();
    advice.offer().filter(|_| is_possible).map(ToString::to_string)
}
