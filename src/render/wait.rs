//! The lines of `kubectl skew wait`. They contain text from the cluster unchanged; the caller escapes it.

use std::collections::BTreeSet;

use super::sentences::health::{START_CONTROLLER, log_command, missing, node_command, unwell};
use super::sentences::{count, gap_reason, names, risk, thousands};
use crate::inventory::Inventory;
use crate::inventory::component::Component;
use crate::inventory::selector::NodeSelector;
use crate::typed_words::shell_word;
use crate::wait::{Condition, Doubt, Down, Match, Progress, State, Subject};

/// How many objects or pools a line names.
const NAMED: usize = 5;

/// `pool gpu: 1 of 2 nodes run 1.35`, and whatever else keeps the condition from holding.
pub(crate) fn progress(progress: &Progress) -> String {
    let Progress {
        condition, matches, ..
    } = progress;
    let noun = match condition.subject {
        Subject::Nodes => "node",
        Subject::Component(component) => component.name(),
        Subject::DaemonSet(_) => Component::KubeProxy.name(),
        Subject::ControlPlane => "component",
    };
    let number = |is: fn(&State) -> bool| matches.iter().filter(|it| is(&it.state)).count();
    let not_running = matches
        .iter()
        .filter(|it| it.state == State::Reached && !it.has_arrived())
        .count();
    let mut parts = vec![match number(|state| *state != State::Etcd) {
        0 => format!("no {noun} matches"),
        all => format!(
            "{} of {} {} {}",
            thousands(number(|state| matches!(state, State::Reached | State::NotReady)) - not_running),
            count(all, noun),
            if all == 1 { "runs" } else { "run" },
            condition.goal
        ),
    }];
    let others = [
        (number(|state| *state == State::NotReady), "not Ready"),
        (not_running, "not running"),
        (number(|state| *state == State::Etcd), "etcd not running"),
        (number(|state| *state == State::Missing), "missing"),
        (
            number(|state| matches!(state, State::Unread(_))),
            "with an unknown version",
        ),
        (
            number(|state| *state == State::LacksProxy),
            "without a kube-proxy pod",
        ),
    ];
    let others = others.into_iter().filter(|(number, _)| *number > 0);
    parts.extend(others.map(|(number, state)| format!("{} {state}", thousands(number))));
    parts.extend(progress.doubt.as_ref().map(|doubt| match doubt {
        Doubt::Unread(reason) => gap_reason(reason),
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
    format!("{}: {}", title(condition), parts.join("; "))
}

fn title(condition: &Condition) -> String {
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
pub(crate) fn not_reached(progress: &Progress, inventory: &Inventory) -> String {
    let pending = progress.pending().map(|it| {
        let name = &it.name;
        if let (Some(down), State::Reached | State::Unread(_) | State::Missing | State::Etcd) =
            (&it.down, &it.state)
        {
            return not_running(it, down);
        }
        match &it.state {
            State::Runs {
                component,
                version,
                emulated,
            } => {
                let emulation = emulated.map(|minor| format!(" as {minor}")).unwrap_or_default();
                // An answer of `/version` has no other name than its version.
                let own = if name == version.raw() {
                    "the cluster"
                } else {
                    name
                };
                format!("{own} runs {component} {}{emulation}", version.raw())
            }
            State::Unread(component) => format!("{name} shows no {component} version"),
            State::LacksProxy => format!("{name} has no kube-proxy pod"),
            State::Missing => format!("{name} is missing"),
            State::NotReady | State::Reached | State::Etcd => format!("{name} is not Ready"),
        }
    });
    let pending: Vec<String> = pending.collect();
    let why = match &progress.doubt {
        _ if !pending.is_empty() => names(&pending, NAMED),
        Some(Doubt::Unread(_) | Doubt::Controllers(_)) => {
            "something that could match was not read".to_owned()
        }
        Some(Doubt::Fewer { component, .. }) => format!("a {component} has not come back"),
        None => no_match(&progress.condition, inventory),
    };
    format!("{} is not reached: {why}", progress.condition)
}

fn not_running(it: &Match, down: &Down) -> String {
    match down {
        Down::Node(node) if *node == it.name => format!("{node} is not Ready"),
        Down::Node(node) => format!("{} is on {node}, which is NotReady", it.name),
        Down::Container(container) => format!("{} {}", container.pod, unwell(container)),
        Down::Controller(name) => format!("controller {name} does not run"),
        Down::Missing(node, _) => format!("{} is missing on {node}", it.name),
    }
}

/// What waiting will probably not mend, each with what to look at. The first text of a pair stays the same while the
/// object is stuck, and the second is the line.
pub(crate) fn stuck(progress: &Progress, inventory: &Inventory, flags: &str) -> Vec<(String, String)> {
    let mut lines = Vec::new();
    if progress.matches.is_empty() && progress.doubt.is_none() {
        let line = format!(
            "{}: {}",
            progress.condition,
            no_match(&progress.condition, inventory)
        );
        lines.push((progress.condition.to_string(), line));
    }
    let stalling = progress.stalling.iter().take(NAMED).map(|node| {
        let line = format!(
            "node {node} is NotReady and can stall the update of kube-proxy on all nodes, until it is repaired or its \
             Node is removed; see: {}",
            node_command(node, flags)
        );
        (format!("node/{node}"), line)
    });
    lines.extend(stalling);
    let down = progress.pending().filter_map(|it| it.down.as_ref());
    let down: BTreeSet<&Down> = down
        .filter(|down| match down {
            Down::Node(node) => !progress.stalling.contains(node),
            Down::Container(container) => container.has_failed(),
            Down::Missing(..) | Down::Controller(_) => true,
        })
        .collect();
    let is_of_nodes = matches!(
        progress.condition.subject,
        Subject::Nodes | Subject::Component(Component::Kubelet)
    );
    let way_out = |node: &str| {
        let is_worker = inventory
            .node(node)
            .is_some_and(|it| !it.is_control_plane() && !it.has_etcd_role());
        if is_of_nodes && is_worker && progress.matches.len() > 1 {
            format!(
                " (to go on without it: --exclude {})",
                shell_word(&format!("node/{node}"))
            )
        } else {
            String::new()
        }
    };
    lines.extend(down.into_iter().take(NAMED).map(|down| match down {
        Down::Node(node) => (
            format!("node/{node}"),
            format!(
                "node {node} is NotReady{}; see: {}",
                way_out(node),
                node_command(node, flags)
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
                missing(own),
                own.look_at
            ),
        ),
        Down::Container(container) => (
            format!("pod/{} {:?}", container.pod, container.reason),
            format!(
                "{} {}; see: {}",
                container.pod,
                unwell(container),
                log_command(container, flags)
            ),
        ),
    }));
    lines
}

fn no_match(condition: &Condition, inventory: &Inventory) -> String {
    let pools: BTreeSet<&str> = inventory
        .nodes
        .iter()
        .filter_map(|node| node.pool.as_deref())
        .collect();
    if pools.is_empty()
        || !condition
            .nodes
            .iter()
            .any(|term| matches!(term, NodeSelector::Pool(_)))
    {
        return "nothing matches".to_owned();
    }
    let pools = names(&Vec::from_iter(pools), 4 * NAMED);
    format!("nothing matches; the pools are {pools}")
}
