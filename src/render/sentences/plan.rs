//! Texts for a plan: its steps, their reasons and notes, the totals, and what is unfinished.

use std::collections::BTreeMap;

use super::numbers::{count_with_noun, n_more_phrase, names};
use super::pools::{PoolsOfNodes, join_first_few_names};
use crate::hints::Choice;
use crate::inventory::component::Component;
use crate::inventory::gap::GapReason;
use crate::lists::group_by_key_in_first_seen_order;
use crate::plan::facts::{LostWhenLagging, NodesLeftTooFarBehind, PlanFacts, PlatformUpgradedNodes};
use crate::plan::steps::{
    Alternative, Direction, NoPlan, Obstacle, ObstacleCause, Plan, PlanStrategy, Reason, Remaining, StepNote,
    StuckReason,
};
use crate::platforms::KeptByUpgrade;
use crate::policy::rules::{AllowedSkew, Rule, SkewDirection};
use crate::report::{Judgement, Mode, Report};

pub(crate) fn step_reason_text(reason: &Reason) -> String {
    match reason {
        Reason::Target { target } => format!("on the way to {target}"),
        Reason::FinishHop => {
            "completes the running upgrade: what it has left reaches the newest minor".to_owned()
        }
        Reason::BeforeHop {
            rule: _,
            hop,
            component,
            minor,
            limit,
        } => {
            let behind = hop.number().saturating_sub(minor.number());
            format!("needed before {hop}: {component} {minor} would be {behind} behind (limit {limit})")
        }
        Reason::MendToday { rule } => {
            format!(
                "out of policy today: {} ({})",
                describe_broken_rule(rule),
                rule.key()
            )
        }
        Reason::MakesWay { step } => format!("needed before step {step}"),
        Reason::Rollout => "these nodes are in the rollout list".to_owned(),
        Reason::FinishNodes { target } => format!("part of finishing all nodes at {target}"),
        Reason::Rollback { target } => format!("the rollback to {target}"),
        Reason::BeforeRollback { target, .. } => {
            format!(
                "needed before the first kube-apiserver goes back to {target}, which nothing may be newer than"
            )
        }
    }
}

/// The reason of a step in few words. `None` if the step is needed only for the target itself.
pub(crate) fn brief_step_reason(reason: &Reason) -> Option<String> {
    Some(match reason {
        Reason::Target { .. } | Reason::Rollback { .. } => return None,
        Reason::BeforeRollback { target, .. } => format!("needed before the rollback to {target}"),
        Reason::FinishHop => "completes the running upgrade".to_owned(),
        Reason::BeforeHop { hop, .. } => format!("needed before {hop}"),
        Reason::MendToday { .. } => "out of policy today".to_owned(),
        Reason::MakesWay { step } => format!("needed before step {step}"),
        Reason::Rollout => "in the rollout list".to_owned(),
        Reason::FinishNodes { target } => format!("part of finishing all nodes at {target}"),
    })
}

/// The text of a note on a plan step, such as "cordoned: a, b". Nodes beyond about `max_names` are only counted.
pub(crate) fn step_note_text(note: &StepNote, max_names: usize) -> String {
    match note {
        StepNote::NotInRollout(nodes) => format!(
            "not in the rollout list, but must be upgraded: {}",
            names(nodes, max_names)
        ),
        StepNote::Fargate(nodes) => format!("Fargate: recreate the pods of {}", names(nodes, max_names)),
        StepNote::Cordoned(nodes) => format!("cordoned: {}", names(nodes, max_names)),
        StepNote::NotReady(nodes) => format!("NotReady: {}", names(nodes, max_names)),
        StepNote::KubeProxyOnly(nodes) => format!(
            "only the static kube-proxy changes, the kubelet already runs this minor: {}",
            names(nodes, max_names)
        ),
        StepNote::Excluded(nodes) => format!(
            "excluded, but their kube-proxy is updated with its DaemonSet: {}",
            names(nodes, max_names)
        ),
        StepNote::Rejoin(nodes) => format!(
            "kubeadm upgrades a node by one minor at a time; remove and rejoin these nodes: {}",
            names(nodes, max_names)
        ),
        StepNote::MayMeetOlderApiserver(nodes) => format!(
            "Cluster API below 1.33: during the control plane upgrade these kubelets may connect to an older kube-apiserver: {}",
            names(nodes, max_names)
        ),
        StepNote::KubeProxyWithFirstApiserver => {
            "kubeadm below 1.28 updates kube-proxy with the first kube-apiserver".to_owned()
        }
        StepNote::Runtime {
            kind,
            kubelet,
            change,
            nodes,
        } => format!(
            "{kind}, from kubelet {kubelet} on {change}: {}",
            names(nodes, max_names)
        ),
    }
}

/// The sentence that counts and names the kubelets below the target, if there are any.
pub(crate) fn kubelets_below_target_sentence(
    report: &Report,
    pools: &PoolsOfNodes<'_>,
    max_names: usize,
) -> Option<String> {
    let nodes: Vec<String> = report
        .lagging_kubelets
        .iter()
        .map(|lagging| lagging.node.clone())
        .collect();
    let target = report.target.as_ref()?;
    (!nodes.is_empty()).then(|| {
        let kubelets = count_with_noun(nodes.len(), "kubelet");
        format!(
            "{kubelets} below {}: {}",
            target.text,
            pools.list_whole_pools_and_other_nodes(&nodes, max_names)
        )
    })
}

/// The amount of work in a plan: "5 node upgrades in 1 maintenance window, 2 control plane upgrades".
pub(crate) fn upgrade_counts_text(plan: &Plan) -> String {
    let (node, control_plane) = match plan.direction {
        Direction::Up => ("node upgrade", "control plane upgrade"),
        Direction::Down => ("node downgrade", "control plane rollback"),
    };
    let some = |number: usize, noun: &str| (number > 0).then(|| count_with_noun(number, noun));
    let stop = plan.obstacle.as_ref().map(|obstacle| match obstacle.hop {
        Some(minor) => format!("stops before {minor}"),
        None => "stops before the target".to_owned(),
    });
    let bound = plan.lower_bound.filter(|_| !plan.proved);
    let parts = [
        some(plan.node_rolls, node).map(|nodes| append_maintenance_window_count(nodes, plan.windows)),
        some(plan.kube_proxy_updates, "kube-proxy update"),
        some(plan.hops, control_plane),
        stop,
        bound.map(|fewest| {
            format!(
                "not proved to be the fewest (at least {})",
                count_with_noun(fewest, node)
            )
        }),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    match (parts.is_empty(), plan.steps.len()) {
        (false, _) => parts.join(", "),
        (true, 0) => "nothing to do".to_owned(),
        (true, steps) => count_with_noun(steps, "step"),
    }
}

/// The heading of a plan, with its counts and then the platform's own work: "5 control plane upgrades · EKS replaces
/// 3 nodes in each".
pub(crate) fn plan_heading(plan: &Plan, facts: &PlanFacts) -> String {
    let counts = upgrade_counts_text(plan);
    match platform_node_upgrades_phrase(plan, facts) {
        Some(followers) => format!("{counts} · {followers}"),
        None => counts,
    }
}

/// The node upgrades that may happen besides those that a plan counts: "up to 5 more node upgrades in the same pools",
/// "Karpenter may replace 20 nodes after each control plane upgrade".
pub(crate) fn possible_extra_node_upgrades(report: &Judgement, plan: &Plan) -> impl Iterator<Item = String> {
    let noun = match plan.direction {
        Direction::Up => "node upgrade",
        Direction::Down => "node downgrade",
    };
    let steps = || report.advice().all_steps().iter();
    let counts = [
        (steps().map(|it| it.rest_of_pools).sum(), "in the same pools"),
        (steps().map(|it| it.rest_of_roles).sum(), "with the same role"),
    ];
    let counts = counts.into_iter().filter(|(number, _)| *number > 0);
    let counts = counts.map(move |(number, place)| format!("up to {} {place}", n_more_phrase(number, noun)));
    let upgrades = steps().filter(|it| !it.may_follow.is_empty()).count();
    let each = if upgrades == 1 { "the" } else { "each" };
    let followers = steps().flat_map(|it| &it.may_follow).map(|it| (it.tool, it));
    let by_tool = group_by_key_in_first_seen_order(followers).into_iter();
    counts.chain(by_tool.filter_map(move |(tool, own)| {
        let nodes = own.iter().filter(|it| !it.are_counted).map(|it| it.nodes).max()?;
        let verb = if tool.replaces_nodes() {
            "replace"
        } else {
            "upgrade"
        };
        let (tool, nodes) = (tool.name, count_with_noun(nodes, "node"));
        Some(format!(
            "{tool} may {verb} {nodes} after {each} control plane upgrade"
        ))
    }))
}

/// The nodes that the platform moves with each control plane upgrade: "EKS replaces 3 nodes in each". It follows the
/// number of those upgrades.
pub(in crate::render) fn platform_node_upgrades_phrase(plan: &Plan, facts: &PlanFacts) -> Option<String> {
    let followers = facts.followers.as_ref()?;
    let each = if plan.hops == 1 { "that step" } else { "each" };
    Some(format!(
        "{} {} in {each}",
        platform_name_and_upgrade_verb(followers),
        count_with_noun(followers.nodes.len(), "node")
    ))
}

/// The platform, and the verb for what it does to its nodes: "EKS replaces", "k0s upgrades".
pub(super) fn platform_name_and_upgrade_verb(upgraded_nodes: &PlatformUpgradedNodes) -> String {
    let verb = match upgraded_nodes.keeps {
        KeptByUpgrade::Node => "upgrades",
        KeptByUpgrade::Name => "restarts",
        KeptByUpgrade::Pool | KeptByUpgrade::Nothing => "replaces",
    };
    format!("{} {verb}", upgraded_nodes.platform.unwrap_or("the platform"))
}

/// The warning that the plan leaves nodes further behind than their platform can handle, with the flag that avoids it.
pub(crate) fn lagging_nodes_warning(
    lagging: &NodesLeftTooFarBehind,
    report: &Report,
    pools: &PoolsOfNodes<'_>,
) -> String {
    let purpose = match lagging.loses {
        LostWhenLagging::InPlaceUpgrade => "To upgrade in place",
        LostWhenLagging::Scaling => "To keep that short",
        LostWhenLagging::Talosctl => "To let talosctl do it",
        LostWhenLagging::SingleMinors => "To avoid that",
    };
    format!(
        "This plan leaves {} {}. {purpose}: {}",
        pools.phrase_for_nodes(&lagging.nodes),
        where_lagging_nodes_are_left(lagging.loses),
        report.choices.hint(Choice::Lockstep(true))
    )
}

/// How far behind a node loses something on its platform, and what. The words follow "leaves pool gpu".
pub(super) const fn where_lagging_nodes_are_left(loses: LostWhenLagging) -> &'static str {
    match loses {
        LostWhenLagging::InPlaceUpgrade => {
            "two or more minor versions behind, where a worker must be replaced to be upgraded"
        }
        LostWhenLagging::Scaling => {
            "behind the control plane, where a MachineSet with kubeadm bootstrap creates no machine"
        }
        LostWhenLagging::Talosctl => {
            "two or more minor versions behind, where each node must be upgraded manually"
        }
        LostWhenLagging::SingleMinors => {
            "two or more minor versions behind, where an agent's upgrade would skip a minor version, against the \
             vendor's advice"
        }
    }
}

/// The note that the default plan upgrades nodes which the policy lets stay behind, with the flag that leaves them alone.
pub(crate) fn note_on_optional_node_upgrades(facts: &PlanFacts, pools: &PoolsOfNodes<'_>) -> Option<String> {
    (!facts.may_stay.is_empty()).then(|| {
        format!(
            "The policy lets {} stay behind. For the fewest node upgrades: --finish-nodes=false",
            pools.phrase_for_nodes(&facts.may_stay)
        )
    })
}

fn append_maintenance_window_count(work_description: String, windows: usize) -> String {
    match windows {
        0 => work_description,
        windows => format!(
            "{work_description} in {}",
            count_with_noun(windows, "maintenance window")
        ),
    }
}

/// The nodes that a plan leaves below the `target`, and how to upgrade them too.
pub(in crate::render) fn note_on_nodes_left_below_target(
    report: &Judgement,
    plan: &Plan,
    target: &str,
    is_shown: impl Fn(&str) -> bool,
) -> String {
    let (left, all) = (nodes_that_stay_older(report, plan), report.summary().judged);
    let every = if left == all && all > 1 { "All " } else { "" };
    let nodes = (left > 0).then(|| format!("{every}{}", count_with_noun(left, "node")));
    let kube_proxy = (left < plan.optional.len()).then(|| "kube-proxy".to_owned());
    let who: Vec<String> = nodes.into_iter().chain(kube_proxy).collect();
    let is_one = who.len() == 1 && left <= 1;
    let stay = match is_one {
        _ if report.advice().older_may_move => "may stay",
        true => "stays",
        false => "stay",
    };
    let them = if is_one { "it" } else { "them" };
    // The hint for `--lockstep` is then beside this line, and that flag upgrades them too.
    let has_other_hint = report.plan_facts.nodes_lagging_beyond_platform_limit().is_some();
    let hint = if plan.direction == Direction::Up && !plan.finish_nodes && !has_other_hint {
        format!(" To upgrade {them}: --finish-nodes")
    } else {
        String::new()
    };
    let blockers = what_will_block_next_minor(report, is_shown).map_or_default(|it| format!(" {it}."));
    format!(
        "{} {stay} older than {target}, within policy.{blockers}{hint}",
        who.join(" and ")
    )
}

/// What the plan leaves at the limit of the policy: "api and web will then block 1.37".
pub(crate) fn what_will_block_next_minor(
    report: &Judgement,
    is_shown: impl Fn(&str) -> bool,
) -> Option<String> {
    let blockers = report.advice().next_blockers.as_ref()?;
    let pools = PoolsOfNodes::new(&report.nodes);
    let shown: Vec<&String> = blockers.nodes.iter().filter(|it| is_shown(it)).collect();
    let mut who = pools.pool_names_then_ungrouped_nodes(&shown);
    // It comes first, so that a long list of pools does not hide it.
    who.splice(
        ..0,
        blockers.has_kube_proxy.then_some(Component::KubeProxy.name()),
    );
    (!who.is_empty()).then(|| {
        format!(
            "{} will then block {}",
            join_first_few_names(&who),
            blockers.minor
        )
    })
}

/// How many of the plan's optional nodes stay older themselves. On the others, only the pod of a kube-proxy workload does.
fn nodes_that_stay_older(report: &Judgement, plan: &Plan) -> usize {
    let Some(rest) = report.rest.as_ref().filter(|it| !it.is_rollback) else {
        return plan.optional.len();
    };
    let last = (plan.steps.iter()).filter(|it| it.moves_kubelets() && it.to == rest.goal.minor());
    let arriving: foldhash::HashSet<&String> = last.flat_map(|it| &it.nodes).collect();
    let stays = |node: &&String| rest.short.binary_search(node).is_ok() && !arriving.contains(node);
    plan.optional.iter().filter(stays).count()
}

/// The cost of each other way to plan, with its flag, where it differs from that of this plan.
pub(in crate::render) fn alternative_plan_cost_lines(plan: &Plan) -> Vec<String> {
    let differs = |other: &&Alternative| (other.node_rolls, other.windows) != (plan.node_rolls, plan.windows);
    plan.alternatives
        .iter()
        .filter(differs)
        .map(alternative_plan_cost_line)
        .collect()
}

/// The cost of another way to plan: "With --node-step one: 16 node upgrades in 1 maintenance window".
fn alternative_plan_cost_line(alternative: &Alternative) -> String {
    let way = match alternative.way {
        PlanStrategy::Least => "The fewest that the policy allows",
        PlanStrategy::NodeStepOne => "With --node-step one",
        PlanStrategy::FinishNodes => "With --finish-nodes",
    };
    match alternative.node_rolls {
        0 => format!("{way}: no node upgrade"),
        nodes => format!(
            "{way}: {}",
            append_maintenance_window_count(count_with_noun(nodes, "node upgrade"), alternative.windows)
        ),
    }
}

pub(crate) fn no_plan_explanation(why: NoPlan) -> &'static str {
    match why {
        NoPlan::NoServerVersion => "no plan: no kube-apiserver version is known",
        NoPlan::NodesNotRead => "no plan: nodes could not be read",
        NoPlan::PodsNotRead => "no plan: pods could not be read",
        NoPlan::BelowMinCompatibility => "no plan: a kube-apiserver's minCompatibility forbids the rollback",
        NoPlan::TooFarBack => "no plan: the control plane goes back by one minor version at a time",
    }
}

/// The notes below the steps of a plan: why it stops, which nodes stay below the target, and what other plans would cost.
pub(crate) fn notes_after_plan_steps(
    report: &Judgement,
    plan: &Plan,
    pools: &PoolsOfNodes<'_>,
    max_names: usize,
) -> Vec<String> {
    let mut rest: Vec<String> = plan.obstacle.iter().map(obstacle_text).collect();
    let after = match plan.direction {
        Direction::Up => "after the upgrade these nodes may still run older, supported versions",
        Direction::Down => "after the rollback these nodes may run older, supported versions",
    };
    let list = |means: &str, nodes: &[String]| {
        (!nodes.is_empty()).then(|| {
            format!(
                "{means}: {}",
                pools.list_whole_pools_and_other_nodes(nodes, max_names)
            )
        })
    };
    rest.extend(list(after, &plan.optional));
    rest.extend(what_will_block_next_minor(report, |_| true));
    rest.extend(list("not planned, a version could not be read", &plan.unplanned));
    let remaining = remaining_violation_lines(&plan.remaining, max_names).into_iter();
    rest.extend(remaining.map(|text| format!("remains out of policy: {text}")));
    rest.extend(alternative_plan_cost_lines(plan));
    rest
}

/// The lines about what is still out of policy after the plan, one for each rule.
pub(crate) fn remaining_violation_lines(remaining: &[Remaining], max_names: usize) -> Vec<String> {
    let mut by_rule: BTreeMap<&'static Rule, Vec<&str>> = BTreeMap::new();
    for Remaining { object, rule } in remaining {
        by_rule.entry(*rule).or_default().push(object);
    }
    let lines = by_rule.into_iter().map(|(rule, objects)| {
        format!(
            "{} ({}): {}",
            describe_broken_rule(rule),
            rule.key(),
            names(&objects, max_names)
        )
    });
    lines.collect()
}

pub(crate) fn obstacle_text(obstacle: &Obstacle) -> String {
    let Obstacle {
        hop,
        object,
        rule,
        cause,
    } = obstacle;
    let hop = hop.map_or_default(|minor| format!(" before {minor}"));
    let rule = rule.map_or_default(|rule| format!(" ({})", rule.key()));
    format!(
        "the plan stops{hop}: {}{rule}",
        self::why_plan_stops(cause, object.as_deref())
    )
}

/// The words that say why a plan ends before the target. `blocking_object` names the node, pod or instance that is in the
/// way.
pub(crate) fn why_plan_stops(cause: &ObstacleCause, blocking_object: Option<&str>) -> String {
    match cause {
        ObstacleCause::TargetBelowNewest { newest } => {
            format!("the target is below the newest kube-apiserver, {newest}")
        }
        ObstacleCause::TooOld {
            component,
            minor,
            newest,
            held,
        } => {
            let object = blocking_object.map_or_default(|object| format!(" of {object}"));
            format!(
                "{component} {minor}{object} is too old for a kube-apiserver at {newest}, and {}",
                self::why_component_cannot_change_version(*held)
            )
        }
        ObstacleCause::TooNew {
            component,
            minor,
            target,
            held,
        } => {
            let object = blocking_object.map_or_default(|object| format!(" of {object}"));
            let held = match held {
                StuckReason::NoStep => "no step that the policy allows makes it older".to_owned(),
                held => self::why_component_cannot_change_version(*held),
            };
            format!("{component} {minor}{object} is newer than {target}, and {held}")
        }
        ObstacleCause::NoOrder { newest } => format!(
            "no order of steps to kube-apiserver {newest} keeps every kube-proxy within the limit of its kubelet"
        ),
        ObstacleCause::SearchStopped => {
            "the search stopped because the cluster has too many different versions; a plan may exist"
                .to_owned()
        }
        ObstacleCause::Refused { broken } => format!(
            "internal error: the plan failed its own check ({broken}). Please report it: {}",
            env!("CARGO_PKG_REPOSITORY")
        ),
    }
}

fn why_component_cannot_change_version(reason: StuckReason) -> String {
    match reason {
        StuckReason::Unread => {
            "a version on that node could not be read, so it is not planned for".to_owned()
        }
        StuckReason::NotListed => "its node is not listed".to_owned(),
        StuckReason::NewerPod { minor } => {
            format!("its workload cannot be updated: a pod of it already runs {minor}")
        }
        StuckReason::NewerKubelet { minor } => {
            format!("the node cannot be upgraded before the kube-apiservers reach {minor}")
        }
        StuckReason::NoStep => "no step that the kube-apiservers allow makes it new enough".to_owned(),
        StuckReason::Rollback => "it must be upgraded before the rollback".to_owned(),
        StuckReason::Raised => "it cannot be upgraded before the kube-apiservers".to_owned(),
    }
}

/// What it means to break this rule, in few words: "kube-proxy and kubelet too far apart".
fn describe_broken_rule(rule: &Rule) -> String {
    let component = rule.component.map_or("component", Component::name);
    match rule.allows {
        AllowedSkew::ByTable(_, SkewDirection::Older | SkewDirection::OlderToday) => {
            format!("{component} too old for the newest kube-apiserver")
        }
        AllowedSkew::ByTable(_, SkewDirection::Newer) => {
            format!("{component} newer than the oldest kube-apiserver")
        }
        AllowedSkew::ByTable(Component::Kubelet, SkewDirection::EitherWay) => {
            "kube-proxy and kubelet too far apart".to_owned()
        }
        AllowedSkew::ByTable(_, SkewDirection::EitherWay) => "kube-apiservers too far apart".to_owned(),
        AllowedSkew::InWords(_) => rule.key().to_owned(),
    }
}

/// Why this report has no plan. A list that a dump lacks is named as missing, and not as a failed read.
pub(in crate::render) fn why_no_plan(report: &Report) -> Option<&'static str> {
    let lacks = |is: fn(&GapReason) -> bool| {
        report.source.mode == Mode::Files && report.not_assessed.iter().any(|gap| is(&gap.reason))
    };
    Some(match report.no_plan? {
        NoPlan::PodsNotRead if lacks(|it| matches!(it, GapReason::NoPods { is_live: false, .. })) => {
            "no plan: the dump has no pods"
        }
        NoPlan::NodesNotRead if lacks(|it| *it == GapReason::NoNodes) => "no plan: the dump has no nodes",
        why => no_plan_explanation(why),
    })
}
