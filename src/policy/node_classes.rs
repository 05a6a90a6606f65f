//! Groups nodes that differ only in their names. The rules find the same for all nodes of a class, so the matrix and the
//! path check only the first node of each.

use foldhash::HashMap;
use smallvec::SmallVec;

use super::rules::rollout;
use crate::inventory::version::Version;
use crate::inventory::{ApiserverBinding, Inventory, Node, ProxyUpgradeUnit, UnreadVersionEffect};

/// The nodes that are neither virtual nor excluded, grouped into classes. The skew rules give the same result for all
/// nodes of a class, so only one of each is checked.
pub(crate) struct EquivalentNodeClasses<'a> {
    inventory: &'a Inventory,
    /// The first node of each class of equivalent nodes. It is checked in place of the others.
    pub(crate) first: Vec<&'a Node>,
    pub(crate) not_judged: Vec<&'a Node>,
    /// For each class of equivalent nodes, the indexes of its nodes in the inventory.
    members: Vec<Vec<usize>>,
    /// For each node of the inventory, its class of equivalent nodes as an index in `first`; `None` for a virtual or
    /// excluded node.
    pub(super) of_node: Vec<Option<usize>>,
    by_name: HashMap<&'a str, usize>,
}

/// The properties of a node that the skew rules look at. Nodes with equal keys get the same findings.
#[derive(PartialEq, Eq, Hash)]
struct ClassKey<'a> {
    kubelet: Option<&'a str>,
    proxies: SmallVec<ProxyKey<'a>, 1>,
    runtime: Option<&'a str>,
    os: Option<&'a str>,
    pool: Option<&'a str>,
    binding: Option<ApiserverBinding>,
    fargate: bool,
    is_listed: bool,
}

/// The properties of a kube-proxy that the skew rules look at, as a part of the key by which equivalent nodes are
/// grouped.
#[derive(PartialEq, Eq, Hash)]
struct ProxyKey<'a> {
    version: Option<&'a str>,
    unread: Option<UnreadVersionEffect>,
    is_static: bool,
}

impl<'a> EquivalentNodeClasses<'a> {
    /// Groups the nodes for which the skew rules give the same result. `rollout_node_names` are the names in `--rollout`.
    pub(crate) fn group_nodes_with_same_skew_results(
        inventory: &'a Inventory,
        rollout_node_names: Option<&[String]>,
    ) -> Self {
        let listed = rollout_node_names.map_or_default(rollout::names_as_set);
        let mut known: HashMap<ClassKey<'a>, usize> = HashMap::default();
        let mut classes = Self {
            inventory,
            first: Vec::new(),
            not_judged: Vec::new(),
            members: Vec::new(),
            of_node: Vec::new(),
            by_name: HashMap::default(),
        };
        for (index, node) in inventory.nodes.iter().enumerate() {
            if !node.is_judged() {
                classes.not_judged.push(node);
                classes.of_node.push(None);
                continue;
            }
            let proxies = node.proxies.iter().map(|proxy| ProxyKey {
                version: proxy.running_or_starting_version().map(Version::raw),
                unread: proxy.unread,
                is_static: proxy.unit == ProxyUpgradeUnit::Static,
            });
            let key = ClassKey {
                kubelet: node.kubelet.version.as_ref().map(Version::raw),
                proxies: proxies.collect(),
                runtime: node.runtime.as_deref(),
                os: node.os.as_deref(),
                pool: node.pool.as_deref(),
                binding: node.binding,
                fargate: node.fargate,
                is_listed: rollout::is_named_in_rollout(node, &listed),
            };
            let class = *known.entry(key).or_insert(classes.first.len());
            if class == classes.first.len() {
                classes.first.push(node);
                classes.members.push(Vec::new());
                classes.by_name.insert(&node.name, class);
            }
            classes.members[class].push(index);
            classes.of_node.push(Some(class));
        }
        classes
    }

    /// The inventory indexes of all nodes that are equivalent to `first_node_name`; `None` if that node is not the first
    /// of its class.
    pub(crate) fn node_indexes_in_class_of(&self, first_node_name: &str) -> Option<&[usize]> {
        let class = self.by_name.get(first_node_name)?;
        Some(&self.members[*class])
    }

    /// The names of all nodes that are equivalent to `first_node_name`; only that name if the node is not the first of
    /// its class.
    pub(crate) fn node_names_in_class_of<'n>(
        &'n self,
        first_node_name: &'n str,
    ) -> impl Iterator<Item = &'n str> {
        let class = self.node_indexes_in_class_of(first_node_name);
        let itself = class.is_none().then_some(first_node_name);
        let members = class.into_iter().flatten();
        itself
            .into_iter()
            .chain(members.map(|&node| self.inventory.nodes[node].name.as_str()))
    }
}
