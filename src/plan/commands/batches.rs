//! Divides the nodes of a roll into batches. One command rolls a batch.

use foldhash::HashMap;

use super::shell::quoted;
use super::table::{CommandRow, Scope};
use crate::inventory::platform::Platform;
use crate::inventory::pool::{self, PoolSource};
use crate::inventory::{Inventory, Node};

/// Nodes that one command rolls.
pub(super) struct Batch<'a> {
    pub(super) first: &'a Node,
    /// If there is more than one, the words of a loop over them.
    pub(super) several: Option<String>,
}

/// The nodes of an inventory, and which of them can share a command.
pub(super) struct Batches<'a> {
    /// Each node with its group; `None` if it always has a command of its own.
    nodes: HashMap<&'a str, (&'a Node, Option<usize>)>,
    /// All nodes that the label of a pool selects, excluded ones too.
    pool_sizes: HashMap<&'a Option<String>, usize>,
}

impl<'a> Batches<'a> {
    /// A group is a pool. Nodes of a pool that need other commands than `row` gives the rest are a group of their own.
    pub(super) fn of(inventory: &'a Inventory, row: &CommandRow) -> Self {
        let mut groups = HashMap::default();
        let mut pool_sizes = HashMap::default();
        let nodes = inventory.nodes.iter().map(|node| {
            *pool_sizes.entry(&node.pool).or_default() += 1;
            let is_by_node = pool_of_platform(node, row).is_none();
            let is_alone = is_by_node && (node.fargate || node.is_control_plane());
            let own = is_by_node.then(|| (node.cordoned, service(node)));
            let next = groups.len();
            let group = (!is_alone).then(|| *groups.entry((&node.pool, own)).or_insert(next));
            (node.name.as_str(), (node, group))
        });
        // The map is filled faster in a loop that does nothing else: its places are far apart in memory.
        let nodes: Vec<_> = nodes.collect();
        Self {
            nodes: nodes.into_iter().collect(),
            pool_sizes,
        }
    }

    pub(super) fn node(&self, name: &str) -> Option<&'a Node> {
        self.nodes.get(name).map(|&(node, _)| node)
    }

    /// Control-plane and Fargate nodes one at a time, then group by group.
    pub(super) fn split(&self, names: &[String]) -> Vec<Batch<'a>> {
        let found = names
            .iter()
            .filter_map(|name| Some((name.as_str(), *self.nodes.get(name.as_str())?)));
        let found: Vec<_> = found.collect();
        let mut single = Vec::new();
        let mut places = HashMap::default();
        let mut groups: Vec<(&Node, Vec<&str>)> = Vec::new();
        for (name, (node, group)) in found {
            let Some(group) = group else {
                single.push((node, vec![name]));
                continue;
            };
            let place = *places.entry(group).or_insert_with(|| {
                groups.push((node, Vec::new()));
                groups.len() - 1
            });
            groups[place].1.push(name);
        }
        let batch = |(first, names): (&'a Node, Vec<&str>)| Batch {
            first,
            several: (names.len() > 1).then(|| self.which(first, &names)),
        };
        single.into_iter().chain(groups).map(batch).collect()
    }

    /// The nodes of a loop: by the label of their pool if the step moves all of it, else by name.
    fn which(&self, first: &Node, names: &[&str]) -> String {
        let is_whole = self.pool_sizes.get(&first.pool) == Some(&names.len());
        let mut labels = first.labels.iter().filter(|_| is_whole);
        let label = labels.find(|(key, value)| {
            pool::keys().any(|known| known == key) && Some(value) == first.pool.as_ref()
        });
        if let Some((key, value)) = label {
            return format!(
                "$(kubectl get nodes -l {} -o jsonpath='{{.items[*].metadata.name}}')",
                quoted(&format!("{key}={value}"), "POOL")
            );
        }
        let words: Vec<_> = names.iter().map(|name| quoted(name, "NODE")).collect();
        words.join(" ")
    }
}

/// The pool of a node, if the platform rolls it with one command.
pub(super) fn pool_of_platform<'a>(node: &'a Node, row: &CommandRow) -> Option<&'a str> {
    let is_openshift = row.platform == Some(Platform::OpenShift);
    match node
        .pool_source
        .filter(|_| row.scope == Scope::Pools && !node.fargate)?
    {
        _ if node.is_control_plane() => is_openshift.then_some("master"),
        // A machine config pool has the name of its role.
        PoolSource::Role => node.pool.as_deref().filter(|_| is_openshift),
        PoolSource::NodeGroup | PoolSource::Label => node.pool.as_deref(),
        PoolSource::Foreign => None,
    }
}

/// What k3s or RKE2 runs on a node. A node with only etcd is a server too.
pub(super) fn service(node: &Node) -> &'static str {
    if node.is_control_plane() || node.roles.iter().any(|role| role == "etcd") {
        "server"
    } else {
        "agent"
    }
}
