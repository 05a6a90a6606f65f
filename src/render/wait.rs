//! The lines of `kubectl skew wait`. They contain text from the cluster unchanged; the caller escapes it.

use std::collections::BTreeMap;

use super::sentences::health::{
    LEFT_AND_LEAVING, START_CONTROLLER, container_problem_text, describe_node_command, log_command,
    missing_components_phrase,
};
use super::sentences::{
    advice_to_add_version_json, count_with_noun, gap_reason, list, names, risk, with_thousands_separators,
};
use crate::inventory::Inventory;
use crate::inventory::component::Component;
use crate::inventory::gap::{GapReason, RbacGrant};
use crate::inventory::runs::DownReason;
use crate::inventory::selector::{MOST_POOLS, NodeSelector, pool_names};
use crate::platforms::PlatformSpec;
use crate::report::{Mode, Source};
use crate::typed_words::shell_word;
use crate::wait::{
    Alarm, AwaitedObject, AwaitedState, Condition, ConditionProgress, ConditionSubject, MissingDataReason,
    WaitTracker,
};

/// How many nodes or pods a message of `kubectl skew wait` names before it counts the others.
const NAMED: usize = 5;
/// How many nodes or pods the text "waiting for …" names before it counts the others.
const AWAITED: usize = 3;

/// The progress line for one condition of `kubectl skew wait`: `pool gpu: 1 of 2 nodes run 1.35`, and anything else that
/// keeps the condition from being met.
pub(crate) fn wait_progress_line(
    progress: &ConditionProgress,
    mode: Mode,
    platform: &PlatformSpec,
) -> String {
    let ConditionProgress {
        condition, matches, ..
    } = progress;
    let noun = match condition.subject {
        ConditionSubject::Nodes => "node",
        ConditionSubject::Component(component) => component.name(),
        ConditionSubject::DaemonSet(_) => Component::KubeProxy.name(),
        ConditionSubject::ControlPlane => "component",
    };
    let number = |is: &dyn Fn(&AwaitedState) -> bool| matches.iter().filter(|it| is(&it.state)).count();
    let not_running = matches
        .iter()
        .filter(|it| it.state == AwaitedState::Reached && !it.is_up_at_awaited_version())
        .count();
    // The version of a pod is not read until it has started. On a node that is joining, the node is given as the cause.
    let not_started = matches.iter().filter(|it| {
        matches!(
            (&it.state, &it.down),
            (AwaitedState::Unread(_), Some(DownReason::Container(_)))
                | (AwaitedState::Unread(Component::KubeProxy), Some(_))
        )
    });
    let not_started = not_started.count();
    let counted = matches
        .iter()
        .filter(|it| it.is_up_at_awaited_version() || it.state == AwaitedState::NotReady);
    let beyond = match (
        counted.clone().any(|it| it.is_past_awaited_version),
        progress.is_rollback,
    ) {
        (false, _) => "",
        (true, false) => " or newer",
        (true, true) => " or older",
    };
    let mut parts = vec![
        match number(&|state| !matches!(state, AwaitedState::Stopped(_))) {
            0 => format!("no {noun} matches"),
            all => format!(
                "{} of {} {} {}{beyond}",
                with_thousands_separators(counted.count()),
                count_with_noun(all, noun),
                if all == 1 { "runs" } else { "run" },
                condition.goal
            ),
        },
    ];
    let stopped = |name| number(&|state| *state == AwaitedState::Stopped(name));
    let others = [
        (number(&|state| *state == AwaitedState::NotReady), "not Ready"),
        (not_running + not_started, "not running"),
        (stopped("etcd"), "etcd not running"),
        (
            stopped(Component::CloudControllerManager.name()),
            "cloud-controller-manager not running",
        ),
        (number(&|state| *state == AwaitedState::Missing), "missing"),
        (
            number(&|state| matches!(state, AwaitedState::Unread(_))) - not_started,
            "with an unknown version",
        ),
        (
            number(&|state| *state == AwaitedState::LacksProxy),
            "without a kube-proxy pod",
        ),
    ];
    let others = others.into_iter().filter(|(number, _)| *number > 0);
    parts.extend(others.map(|(number, state)| format!("{} {state}", with_thousands_separators(number))));
    parts.extend(
        (!progress.leaving.is_empty()).then(|| format!("leaving: {}", names(&progress.leaving, NAMED))),
    );
    parts.extend(progress.doubt.as_ref().map(|doubt| match doubt {
        MissingDataReason::Unread(GapReason::NoPods { namespace, is_live: true }) => format!(
            "the cluster lists no pod in namespace {namespace}: a proxy may filter the list, so use a role that sees all \
             pods, or if there are none, {}",
            advice_if_no_pods_are_listed(progress)
        ),
        MissingDataReason::Unread(reason) => {
            let text = advice_to_add_version_json(reason, mode, platform).unwrap_or_else(|| gap_reason(reason));
            match reason {
                GapReason::OlderHosts { .. } => text + super::sentences::EXCLUDE_UPGRADED_HOSTS,
                _ => text,
            }
        }
        MissingDataReason::Controllers(unchecked) => risk::what_was_not_checked_and_why(unchecked),
        MissingDataReason::Fewer {
            component,
            now,
            at_start,
        } => format!(
            "{} now, {at_start} when the wait began",
            count_with_noun(*now, component.name())
        ),
    }));
    parts.extend(
        progress
            .more_at_start
            .map(|then| format!("{} matched when the wait began", count_with_noun(then, noun))),
    );
    format!("{}: {}", condition_title(condition), parts.join("; "))
}

/// The advice on what to check or wait for instead, if a condition needs pods and the cluster lists none.
fn advice_if_no_pods_are_listed(progress: &ConditionProgress) -> String {
    let Condition {
        node_selectors: nodes,
        goal,
        ..
    } = &progress.condition;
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
pub(crate) fn waiting_for_text(progress: &ConditionProgress, inventory: &Inventory) -> Option<String> {
    let is_about_nodes = progress.condition.is_about_nodes();
    if is_about_nodes && progress.condition.is_about_one_node() {
        return None;
    }
    let left: Vec<&AwaitedObject> = progress.objects_still_awaited().collect();
    let is_cordoned =
        |it: &AwaitedObject| is_about_nodes && inventory.node(&it.name).is_some_and(|node| node.cordoned);
    let mut named: Vec<&AwaitedObject> = left.clone();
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
                AwaitedState::Runs {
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
    let nodes = condition.node_selectors.iter().map(|term| match term {
        NodeSelector::Node(name) => format!("node {name}"),
        NodeSelector::Pool(name) => format!("pool {name}"),
        NodeSelector::Label(..) | NodeSelector::Component(_) => term.to_string(),
    });
    let nodes = nodes.collect::<Vec<_>>().join(", ");
    let subject = match &condition.subject {
        ConditionSubject::Nodes if nodes.is_empty() => return "all nodes".to_owned(),
        ConditionSubject::Nodes => return nodes,
        ConditionSubject::Component(component) => component.to_string(),
        ConditionSubject::DaemonSet(name) => format!("DaemonSet {name}"),
        ConditionSubject::ControlPlane => "control plane".to_owned(),
    };
    if nodes.is_empty() {
        subject
    } else {
        format!("{subject} on {nodes}")
    }
}

/// Why a condition of `kubectl skew wait` is still not met when the wait ends, with the names of the first few nodes or pods
/// that it waits for.
pub(crate) fn why_condition_is_unmet(progress: &ConditionProgress, inventory: &Inventory) -> String {
    let pending = progress.objects_still_awaited().map(|it| {
        let name = &it.name;
        if let (
            Some(down),
            AwaitedState::Reached
            | AwaitedState::Unread(_)
            | AwaitedState::Missing
            | AwaitedState::Stopped(_),
        ) = (&it.down, &it.state)
        {
            return why_object_is_not_running(it, down);
        }
        match &it.state {
            AwaitedState::Runs {
                component,
                version,
                emulated,
            } => {
                let emulation = emulated.map_or_default(|minor| format!(" as {minor}"));
                // An answer of `/version` has no other name than its version.
                let own = if name == version { "the cluster" } else { name };
                let advice = if progress.is_on_removed_or_stopped_node(it) {
                    format!(" and is {LEFT_AND_LEAVING}")
                } else {
                    String::new()
                };
                format!("{own} runs {component} {version}{emulation}{advice}")
            }
            AwaitedState::Unread(component) => format!("{name} shows no {component} version"),
            AwaitedState::LacksProxy => format!("{name} has no kube-proxy pod"),
            AwaitedState::Missing => format!("{name} is missing"),
            AwaitedState::NotReady | AwaitedState::Reached | AwaitedState::Stopped(_) => {
                format!("{name} is not Ready")
            }
        }
    });
    let pending: Vec<String> = pending.collect();
    let why = match &progress.doubt {
        _ if !pending.is_empty() => names(&pending, NAMED),
        Some(MissingDataReason::Unread(reason)) if let Some(grant) = reason.missing_rbac_grant() => {
            format!(
                "something that could match was not read; {}",
                needed_permission_phrase(&grant)
            )
        }
        Some(MissingDataReason::Unread(_) | MissingDataReason::Controllers(_)) => {
            "something that could match was not read".to_owned()
        }
        Some(MissingDataReason::Fewer { component, .. }) => format!("a {component} has not come back"),
        None if !progress.leaving.is_empty() => "only leaving nodes match".to_owned(),
        None => no_match_message(&progress.condition, inventory),
    };
    format!("{} is not reached: {why}", progress.condition)
}

/// Names the permission that is missing: `that needs the permission to list daemonsets.apps`.
fn needed_permission_phrase(grant: &RbacGrant) -> String {
    let dot = if grant.group.is_empty() { "" } else { "." };
    let within = (grant.namespace.as_ref()).map_or_default(|it| format!(" in namespace {it}"));
    format!(
        "that needs the permission to list {}{dot}{}{within}",
        grant.resource, grant.group
    )
}

/// Why `--fail-on-newer` ends the wait, and what to do; empty if no awaited kubelet is too new.
pub(crate) fn too_new_kubelet_messages(
    progress_per_condition: &[ConditionProgress],
    inventory: &Inventory,
    source: &Source,
) -> Vec<String> {
    let causes = progress_per_condition.iter().filter_map(|progress| {
        let nodes = progress.nodes_newer_than_awaited_minor(inventory).map(|node| {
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

fn why_object_is_not_running(matched: &AwaitedObject, down: &DownReason) -> String {
    match down {
        DownReason::Node(node) if *node == matched.name => format!("{node} is not Ready"),
        DownReason::Node(node) => format!("{} is on {node}, which is NotReady", matched.name),
        DownReason::Container(container) => {
            format!("{} {}", container.pod, container_problem_text(container))
        }
        DownReason::NoVote(node) => format!("etcd on {node} has no vote"),
        DownReason::Controller(name) => format!("controller {name} does not run"),
        DownReason::Missing(node, own) if *node == matched.name => {
            format!("{} on {node}", missing_components_phrase(own))
        }
        DownReason::Missing(node, _) => format!("{} is missing on {node}", matched.name),
    }
}

/// The alarms for problems that waiting will probably not fix, each with what to look at.
pub(crate) fn alarms_for_lasting_problems(
    progress: &ConditionProgress,
    wait: &WaitTracker,
    inventory: &Inventory,
    kubectl_flags: &str,
) -> Vec<Alarm> {
    let condition = &progress.condition;
    let is_unmatched = progress.matches.is_empty() && progress.leaving.is_empty() && progress.doubt.is_none();
    let unmatched = is_unmatched.then(|| Alarm {
        object: condition.to_string(),
        line: format!("{condition}: {}", no_match_message(condition, inventory)),
        is_usually_temporary: false,
    });
    let stalling = progress.stalling.iter().map(|node| Alarm {
        object: format!("node/{node}"),
        line: format!(
            "node {node} is NotReady and can stall the update of kube-proxy on all nodes, until it is repaired or its \
             Node is removed; see: {}",
            describe_node_command(node, kubectl_flags)
        ),
        is_usually_temporary: wait.is_joining_or_being_replaced(node),
    });
    let down = progress.objects_still_awaited().filter_map(|it| {
        let down = it.down.as_ref()?;
        let may_pass = match down {
            DownReason::Node(node) if progress.stalling.binary_search(node).is_ok() => return None,
            DownReason::Node(node) => wait.is_joining_or_being_replaced(node),
            DownReason::Container(container) if !container.has_failed() => return None,
            DownReason::Container(container) => {
                !container.is_crash_looping_or_cannot_start()
                    && it
                        .node
                        .as_ref()
                        .is_some_and(|node| wait.is_joining_or_being_replaced(node))
            }
            DownReason::Missing(..) | DownReason::Controller(_) | DownReason::NoVote(_) => false,
        };
        Some((down, may_pass))
    });
    let down = down
        .collect::<BTreeMap<_, _>>()
        .into_iter()
        .map(|(down, may_pass)| {
            let (object, line) = alarm_key_and_message(down, progress, inventory, kubectl_flags);
            Alarm {
                object,
                line,
                is_usually_temporary: may_pass,
            }
        });
    unmatched.into_iter().chain(stalling).chain(down).collect()
}

/// The key that identifies an [`Alarm`] (a warning that something awaited does not run), and its message with what to look
/// at.
fn alarm_key_and_message(
    down: &DownReason,
    progress: &ConditionProgress,
    inventory: &Inventory,
    kubectl_flags: &str,
) -> (String, String) {
    let way_out = |node: &str| {
        let is_worker = inventory
            .node(node)
            .is_some_and(|it| !it.is_control_plane_or_etcd_host());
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
        DownReason::Node(node) => (
            format!("node/{node}"),
            format!(
                "node {node} is NotReady{}; see: {}",
                way_out(node),
                describe_node_command(node, kubectl_flags)
            ),
        ),
        DownReason::NoVote(node) => (
            format!("node/{node} EtcdIsVoter"),
            format!(
                "etcd on {node} has no vote; unless it is just restarting, see the condition EtcdIsVoter: {}",
                describe_node_command(node, kubectl_flags)
            ),
        ),
        DownReason::Controller(name) => (
            format!("controlnode/{name}"),
            format!("controller {name} does not run, unless it is just restarting. {START_CONTROLLER}"),
        ),
        DownReason::Missing(node, own) => (
            format!("node/{node} {:?}", own.components),
            format!(
                "{} on {node}; unless it is just restarting, look there at {}",
                missing_components_phrase(own),
                own.look_at
            ),
        ),
        DownReason::Container(container) => (
            format!("pod/{} {:?}", container.pod, container.reason),
            format!(
                "{} {}; see: {}",
                container.pod,
                container_problem_text(container),
                log_command(container, kubectl_flags)
            ),
        ),
    }
}

fn no_match_message(condition: &Condition, inventory: &Inventory) -> String {
    let pools = pool_names(&inventory.nodes);
    if pools.is_empty()
        || !condition
            .node_selectors
            .iter()
            .any(|term| matches!(term, NodeSelector::Pool(_)))
    {
        return "nothing matches".to_owned();
    }
    format!("nothing matches; the pools are {}", names(&pools, MOST_POOLS))
}
