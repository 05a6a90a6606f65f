//! The lines of `kubectl skew wait`. They contain text from the cluster unchanged; the caller escapes it.

use std::collections::BTreeMap;

use super::sentences::health::{
    LEFT_AND_LEAVING, START_CONTROLLER, container_trouble, describe_node_command, log_command,
    missing_components,
};
use super::sentences::{
    count, gap_reason, list, names, reason_asking_for_json_version, risk, with_thousands_separators,
};
use crate::inventory::Inventory;
use crate::inventory::component::Component;
use crate::inventory::gap::{GapReason, Grant};
use crate::inventory::runs::Down;
use crate::inventory::selector::{MOST_POOLS, NodeSelector, pool_names};
use crate::platforms::Spec;
use crate::report::{Mode, Source};
use crate::typed_words::shell_word;
use crate::wait::{Alarm, Condition, Doubt, Match, Progress, State, Subject, Wait};

/// How many objects a line names.
const NAMED: usize = 5;
/// How many of the pending objects the "waiting for" part names.
const AWAITED: usize = 3;

/// The line that shows how far a condition is: `pool gpu: 1 of 2 nodes run 1.35`, and whatever else keeps it from
/// holding.
pub(crate) fn progress(progress: &Progress, mode: Mode, platform: &Spec) -> String {
    let Progress {
        condition, matches, ..
    } = progress;
    let noun = match condition.subject {
        Subject::Nodes => "node",
        Subject::Component(component) => component.name(),
        Subject::DaemonSet(_) => Component::KubeProxy.name(),
        Subject::ControlPlane => "component",
    };
    let number = |is: &dyn Fn(&State) -> bool| matches.iter().filter(|it| is(&it.state)).count();
    let not_running = matches
        .iter()
        .filter(|it| it.state == State::Reached && !it.runs_goal_version())
        .count();
    // The version of a pod is not read until it has started. On a node that is joining, the node is given as the cause.
    let not_started = matches.iter().filter(|it| {
        matches!(
            (&it.state, &it.down),
            (State::Unread(_), Some(Down::Container(_))) | (State::Unread(Component::KubeProxy), Some(_))
        )
    });
    let not_started = not_started.count();
    let counted = matches
        .iter()
        .filter(|it| it.runs_goal_version() || it.state == State::NotReady);
    let beyond = match (counted.clone().any(|it| it.is_beyond), progress.is_rollback) {
        (false, _) => "",
        (true, false) => " or newer",
        (true, true) => " or older",
    };
    let mut parts = vec![match number(&|state| !matches!(state, State::Stopped(_))) {
        0 => format!("no {noun} matches"),
        all => format!(
            "{} of {} {} {}{beyond}",
            with_thousands_separators(counted.count()),
            count(all, noun),
            if all == 1 { "runs" } else { "run" },
            condition.goal
        ),
    }];
    let stopped = |name| number(&|state| *state == State::Stopped(name));
    let others = [
        (number(&|state| *state == State::NotReady), "not Ready"),
        (not_running + not_started, "not running"),
        (stopped("etcd"), "etcd not running"),
        (
            stopped(Component::CloudControllerManager.name()),
            "cloud-controller-manager not running",
        ),
        (number(&|state| *state == State::Missing), "missing"),
        (
            number(&|state| matches!(state, State::Unread(_))) - not_started,
            "with an unknown version",
        ),
        (
            number(&|state| *state == State::LacksProxy),
            "without a kube-proxy pod",
        ),
    ];
    let others = others.into_iter().filter(|(number, _)| *number > 0);
    parts.extend(others.map(|(number, state)| format!("{} {state}", with_thousands_separators(number))));
    parts.extend(
        (!progress.leaving.is_empty()).then(|| format!("leaving: {}", names(&progress.leaving, NAMED))),
    );
    parts.extend(progress.doubt.as_ref().map(|doubt| match doubt {
        Doubt::Unread(GapReason::NoPods { namespace, is_live: true }) => format!(
            "the cluster lists no pod in namespace {namespace}: a proxy may filter the list, so use a role that sees all \
             pods, or if there are none, {}",
            advice_without_pods(progress)
        ),
        Doubt::Unread(reason) => {
            reason_asking_for_json_version(reason, mode, platform).unwrap_or_else(|| gap_reason(reason))
        }
        Doubt::Controllers(unchecked) => risk::unchecked(unchecked),
        Doubt::Fewer {
            component,
            now,
            at_start,
        } => format!(
            "{} now, {at_start} when the wait began",
            count(*now, component.name())
        ),
    }));
    parts.extend(
        progress
            .more_at_start
            .map(|then| format!("{} matched when the wait began", count(then, noun))),
    );
    format!("{}: {}", condition_title(condition), parts.join("; "))
}

/// What to run instead of a condition that needs pods, for a cluster that lists none.
fn advice_without_pods(progress: &Progress) -> String {
    let Condition { nodes, goal, .. } = &progress.condition;
    if progress.condition.is_about_control_plane() {
        let back = if progress.is_rollback { " --rollback" } else { "" };
        return format!("check with --target {goal}{back} --verify --allow-incomplete");
    }
    let terms = std::iter::once(Component::Kubelet.to_string()).chain(nodes.iter().map(ToString::to_string));
    let condition = format!("{}={goal}", terms.collect::<Vec<_>>().join(","));
    format!("wait for {}", shell_word(&condition))
}

/// Names what is still pending: `waiting for gpu-2 (cordoned)`. A few objects are all named. Among many, the cordoned
/// nodes are named, because a stuck drain is on one of them, or else the first object. `None` if nothing is pending,
/// and for a single node, which the title names.
pub(crate) fn waiting_for_text(progress: &Progress, inventory: &Inventory) -> Option<String> {
    let is_about_nodes = progress.condition.is_about_nodes();
    if is_about_nodes && progress.condition.is_about_one_node() {
        return None;
    }
    let left: Vec<&Match> = progress.pending().collect();
    let is_cordoned =
        |it: &Match| is_about_nodes && inventory.node(&it.name).is_some_and(|node| node.cordoned);
    let mut named: Vec<&Match> = left.clone();
    named.retain(|it| is_cordoned(it) || left.len() <= AWAITED);
    if named.is_empty() {
        named.push(left.first()?);
    }
    let named = named
        .into_iter()
        .take(AWAITED)
        .map(|it| match (&it.state, &it.node) {
            _ if is_cordoned(it) => format!("{} (cordoned)", it.name),
            // An answer of `/version` has no other name than its version.
            (
                State::Runs {
                    component, version, ..
                },
                _,
            ) if *version == it.name => component.to_string(),
            (_, Some(node)) if !it.name.ends_with(node) => format!("{} on {node}", it.name),
            _ => it.name.clone(),
        });
    let named: Vec<String> = named.collect();
    Some(format!(
        "waiting for {}",
        list(named.iter().map(String::as_str), left.len())
    ))
}

fn condition_title(condition: &Condition) -> String {
    let nodes = condition.nodes.iter().map(|term| match term {
        NodeSelector::Node(name) => format!("node {name}"),
        NodeSelector::Pool(name) => format!("pool {name}"),
        NodeSelector::Label(..) | NodeSelector::Component(_) => term.to_string(),
    });
    let nodes = nodes.collect::<Vec<_>>().join(", ");
    let subject = match &condition.subject {
        Subject::Nodes if nodes.is_empty() => return "all nodes".to_owned(),
        Subject::Nodes => return nodes,
        Subject::Component(component) => component.to_string(),
        Subject::DaemonSet(name) => format!("DaemonSet {name}"),
        Subject::ControlPlane => "control plane".to_owned(),
    };
    if nodes.is_empty() {
        subject
    } else {
        format!("{subject} on {nodes}")
    }
}

/// Why a condition does not hold at the end, with the first objects by name.
pub(crate) fn why_condition_is_unmet(progress: &Progress, inventory: &Inventory) -> String {
    let pending = progress.pending().map(|it| {
        let name = &it.name;
        if let (Some(down), State::Reached | State::Unread(_) | State::Missing | State::Stopped(_)) =
            (&it.down, &it.state)
        {
            return not_running_text(it, down);
        }
        match &it.state {
            State::Runs {
                component,
                version,
                emulated,
            } => {
                let emulation = emulated.map_or_default(|minor| format!(" as {minor}"));
                // An answer of `/version` has no other name than its version.
                let own = if name == version { "the cluster" } else { name };
                let advice = if progress.is_leaving(it) {
                    format!(" and is {LEFT_AND_LEAVING}")
                } else {
                    String::new()
                };
                format!("{own} runs {component} {version}{emulation}{advice}")
            }
            State::Unread(component) => format!("{name} shows no {component} version"),
            State::LacksProxy => format!("{name} has no kube-proxy pod"),
            State::Missing => format!("{name} is missing"),
            State::NotReady | State::Reached | State::Stopped(_) => format!("{name} is not Ready"),
        }
    });
    let pending: Vec<String> = pending.collect();
    let why = match &progress.doubt {
        _ if !pending.is_empty() => names(&pending, NAMED),
        Some(Doubt::Unread(reason)) if let Some(grant) = reason.grant() => {
            format!(
                "something that could match was not read; {}",
                needed_permission(&grant)
            )
        }
        Some(Doubt::Unread(_) | Doubt::Controllers(_)) => {
            "something that could match was not read".to_owned()
        }
        Some(Doubt::Fewer { component, .. }) => format!("a {component} has not come back"),
        None if !progress.leaving.is_empty() => "only leaving nodes match".to_owned(),
        None => no_match_message(&progress.condition, inventory),
    };
    format!("{} is not reached: {why}", progress.condition)
}

/// Names the permission that is missing: `that needs the permission to list daemonsets.apps`.
fn needed_permission(grant: &Grant) -> String {
    let dot = if grant.group.is_empty() { "" } else { "." };
    let within = (grant.namespace.as_ref()).map_or_default(|it| format!(" in namespace {it}"));
    format!(
        "that needs the permission to list {}{dot}{}{within}",
        grant.resource, grant.group
    )
}

/// Why `--fail-on-newer` ends the wait, and what to do; empty if no awaited kubelet is too new.
pub(crate) fn too_new_kubelet_messages(
    all: &[Progress],
    inventory: &Inventory,
    source: &Source,
) -> Vec<String> {
    let causes = all.iter().filter_map(|progress| {
        let nodes = progress.awaited_nodes_newer_than_goal(inventory).map(|node| {
            let version = node.kubelet.raw.as_deref().unwrap_or_default();
            format!("{} runs kubelet {version}", node.name)
        });
        let (nodes, minor) = (nodes.collect::<Vec<_>>(), progress.condition.goal.minor);
        (!nodes.is_empty()).then(|| format!("newer than the awaited {minor}: {}", names(&nodes, NAMED)))
    });
    let mut lines: Vec<String> = causes.collect();
    if !lines.is_empty() {
        let check = match source.mode {
            Mode::Live => format!(": kubectl skew{}", source.kubectl_flags),
            _ => " kubectl skew on the same dump".to_owned(),
        };
        lines.push(format!(
            "upgrade no other node that way; to see what can be done, run{check}"
        ));
    }
    lines
}

fn not_running_text(matched: &Match, down: &Down) -> String {
    match down {
        Down::Node(node) if *node == matched.name => format!("{node} is not Ready"),
        Down::Node(node) => format!("{} is on {node}, which is NotReady", matched.name),
        Down::Container(container) => format!("{} {}", container.pod, container_trouble(container)),
        Down::Controller(name) => format!("controller {name} does not run"),
        Down::Missing(node, own) if *node == matched.name => format!("{} on {node}", missing_components(own)),
        Down::Missing(node, _) => format!("{} is missing on {node}", matched.name),
    }
}

/// The alarms for problems that waiting will probably not fix, each with what to look at.
pub(crate) fn alarms_for_lasting_problems(
    progress: &Progress,
    wait: &Wait,
    inventory: &Inventory,
    flags: &str,
) -> Vec<Alarm> {
    let condition = &progress.condition;
    let is_unmatched = progress.matches.is_empty() && progress.leaving.is_empty() && progress.doubt.is_none();
    let unmatched = is_unmatched.then(|| Alarm {
        object: condition.to_string(),
        line: format!("{condition}: {}", no_match_message(condition, inventory)),
        may_pass: false,
    });
    let stalling = progress.stalling.iter().map(|node| Alarm {
        object: format!("node/{node}"),
        line: format!(
            "node {node} is NotReady and can stall the update of kube-proxy on all nodes, until it is repaired or its \
             Node is removed; see: {}",
            describe_node_command(node, flags)
        ),
        may_pass: wait.is_joining_or_being_replaced(node),
    });
    let down = progress.pending().filter_map(|it| {
        let down = it.down.as_ref()?;
        let may_pass = match down {
            Down::Node(node) if progress.stalling.binary_search(node).is_ok() => return None,
            Down::Node(node) => wait.is_joining_or_being_replaced(node),
            Down::Container(container) if !container.has_failed() => return None,
            Down::Container(container) => {
                !container.is_stuck()
                    && it
                        .node
                        .as_ref()
                        .is_some_and(|node| wait.is_joining_or_being_replaced(node))
            }
            Down::Missing(..) | Down::Controller(_) => false,
        };
        Some((down, may_pass))
    });
    let down = down
        .collect::<BTreeMap<_, _>>()
        .into_iter()
        .map(|(down, may_pass)| {
            let (object, line) = alarm_object_and_line(down, progress, inventory, flags);
            Alarm {
                object,
                line,
                may_pass,
            }
        });
    unmatched.into_iter().chain(stalling).chain(down).collect()
}

/// The object and the line of an [`Alarm`].
fn alarm_object_and_line(
    down: &Down,
    progress: &Progress,
    inventory: &Inventory,
    flags: &str,
) -> (String, String) {
    let way_out = |node: &str| {
        let is_worker = inventory.node(node).is_some_and(|it| !it.is_server());
        if progress.condition.is_about_nodes() && is_worker && progress.matches.len() > 1 {
            format!(
                " (to go on without it: --exclude {})",
                shell_word(&format!("node/{node}"))
            )
        } else {
            String::new()
        }
    };
    match down {
        Down::Node(node) => (
            format!("node/{node}"),
            format!(
                "node {node} is NotReady{}; see: {}",
                way_out(node),
                describe_node_command(node, flags)
            ),
        ),
        Down::Controller(name) => (
            format!("controlnode/{name}"),
            format!("controller {name} does not run, unless it is just restarting. {START_CONTROLLER}"),
        ),
        Down::Missing(node, own) => (
            format!("node/{node} {:?}", own.components),
            format!(
                "{} on {node}; unless it is just restarting, look there at {}",
                missing_components(own),
                own.look_at
            ),
        ),
        Down::Container(container) => (
            format!("pod/{} {:?}", container.pod, container.reason),
            format!(
                "{} {}; see: {}",
                container.pod,
                container_trouble(container),
                log_command(container, flags)
            ),
        ),
    }
}

fn no_match_message(condition: &Condition, inventory: &Inventory) -> String {
    let pools = pool_names(&inventory.nodes);
    if pools.is_empty()
        || !condition
            .nodes
            .iter()
            .any(|term| matches!(term, NodeSelector::Pool(_)))
    {
        return "nothing matches".to_owned();
    }
    format!("nothing matches; the pools are {}", names(&pools, MOST_POOLS))
}
