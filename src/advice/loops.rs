//! Names the hosts of a loop.

use super::cluster::SimulatedCluster;
use super::hosts::CommandHosts;
use super::script::RunbookWriter;
use super::selection::MOST_NAMES;
use crate::inventory::labels::ROLE_PREFIX;
use crate::inventory::pool::PoolSource;
use crate::inventory::version::Version;

/// How a shell loop names these nodes, which are not upgraded yet: one by one, or many of them by a `kubectl get nodes`
/// query.
pub(super) fn hosts_for_shell_loop(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    nodes: &[usize],
) -> CommandHosts {
    let query = (nodes.len() > MOST_NAMES).then(|| kubectl_arguments_selecting_nodes(cluster, script, nodes));
    query.flatten().map_or_else(
        || {
            CommandHosts::Listed(
                nodes
                    .iter()
                    .map(|&node| script.name_as_shell_word(&cluster.node(node).name))
                    .collect(),
            )
        },
        CommandHosts::Query,
    )
}

/// The arguments of `kubectl get nodes` that print exactly these nodes of one pool; `None` if there are none. The query
/// asks for the old version, so a block that stopped goes on with the remaining nodes when it is run again.
fn kubectl_arguments_selecting_nodes(
    cluster: &SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    nodes: &[usize],
) -> Option<String> {
    let first = cluster.node(nodes[0]);
    let role = first.pool.as_ref().map(|pool| format!("{ROLE_PREFIX}{pool}"));
    let of_pool = first.labels.iter().find(|(key, value)| match first.pool_source {
        Some(PoolSource::Role) => Some(key) == role.as_ref() || Some(value) == first.pool.as_ref(),
        _ => Some(value) == first.pool.as_ref(),
    });
    let has = |node: usize, pair: &(String, String)| cluster.node(node).labels.contains(pair);
    let lacks = |node: usize, key: &String| cluster.node(node).labels.iter().all(|(own, _)| own != key);
    let of_system = first.labels.iter().find(|(key, _)| key == "kubernetes.io/os");
    let wanted = of_pool.into_iter().chain(of_system);
    let wanted: Vec<_> = wanted
        .filter(|pair| nodes.iter().all(|&node| has(node, pair)))
        .collect();
    let below = nodes
        .iter()
        .filter_map(|&node| cluster.kubelet_minor_after_planned_steps(node))
        .max()?
        .next();
    // JSONPath compares versions as text, which is right while the minors have two digits.
    let is_comparable = |node: usize| {
        cluster
            .kubelet_minor_after_planned_steps(node)
            .is_some_and(|it| (10..99).contains(&it.number()))
    };
    // The hosts of a patch all run this version.
    let old = first.kubelet.raw.as_deref().filter(|_| cluster.is_patching);
    let is_unsafe = old.is_some_and(|it| !super::shell::is_plain_word(&it.replace('+', "-")));
    if is_unsafe
        || old.is_none() && below > cluster.control_plane
        || !nodes.iter().all(|&node| is_comparable(node))
    {
        return None;
    }
    let own = foldhash::HashSet::from_iter(nodes);
    // A node that needs another procedure is left out even if an earlier task has upgraded it: that may have been skipped.
    let kind = |node: usize| {
        let own = cluster.node(node);
        (
            &own.pool,
            own.cordoned.then(|| own.is_being_removed_or_stopped()),
            cluster.upgrader(node),
            cluster.is_server(node),
        )
    };
    let may_be_old = |node: usize| {
        if old.is_some() {
            return cluster.node(node).kubelet.raw.as_deref() == old;
        }
        let today = cluster.node(node).kubelet.version.as_ref().map(Version::minor);
        let minor = if kind(node) == kind(nodes[0]) {
            cluster.kubelet_minor_after_planned_steps(node)
        } else {
            today
        };
        minor.is_none_or(|minor| minor < below)
    };
    let mut others: Vec<usize> = (cluster.nodes_with_rarest_label_of(&wanted))
        .filter(|node| !own.contains(node) && !cluster.is_replaced(*node))
        .filter(|&node| wanted.iter().all(|pair| has(node, pair)) && may_be_old(node))
        .collect();
    let mut requirements: Vec<String> = wanted
        .iter()
        .map(|(key, value)| format!("{key}={value}"))
        .collect();
    // Nodes of other pools are left out by a label that none of the wanted nodes has.
    while let Some((key, _)) = others.iter().find_map(|&other| {
        let other = cluster.node(other);
        let names_pool = |(key, value): &&(String, String)| {
            key.starts_with(ROLE_PREFIX) || Some(value) == other.pool.as_ref()
        };
        let mut labels = other.labels.iter().filter(names_pool);
        labels.find(|(key, _)| nodes.iter().all(|&node| lacks(node, key)))
    }) {
        requirements.push(format!("!{key}"));
        others.retain(|&other| lacks(other, key));
    }
    let is_plain = |text: &String| super::shell::is_plain_word(&text.replace('=', "-").replace('!', "n"));
    let labels = requirements.join(",");
    if others.len() > MOST_NAMES || labels.len() > 160 || !requirements.iter().all(is_plain) {
        return None;
    }
    let mut words = Vec::new();
    if !labels.is_empty() {
        words.push(format!("-l '{labels}'"));
    }
    if !others.is_empty() {
        let names = others
            .iter()
            .map(|&node| script.name_as_shell_word(&cluster.node(node).name));
        let fields: Vec<String> = names.map(|name| format!("metadata.name!={name}")).collect();
        let fields = Some(fields.join(",")).filter(|fields| fields.len() <= 160 && !fields.contains('$'))?;
        words.push(format!("--field-selector '{fields}'"));
    }
    let test = old.map_or_else(|| format!("<\"v{below}\""), |old| format!("==\"{old}\""));
    words.push(format!(
        "-o jsonpath='{{.items[?(@.status.nodeInfo.kubeletVersion{test})].metadata.name}}'"
    ));
    Some(words.join(" "))
}
