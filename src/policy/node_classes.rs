//! Groups nodes that differ only in their names. The rules find the same for all nodes of a class, so the matrix and the
//! path check only the first node of each.

use foldhash::HashMap;
use smallvec::SmallVec;

use super::rules::rollout;
use crate::inventory::version::Version;
use crate::inventory::{Binding, Inventory, Node, ProxyUnit, Unread};

/// The judged nodes of an inventory, by class.
pub(crate) struct NodeClasses<'a> {
    inventory: &'a Inventory,
    /// The first node of each class.
    pub(crate) first: Vec<&'a Node>,
    pub(crate) not_judged: Vec<&'a Node>,
    /// The nodes of each class, as indexes in the inventory.
    members: Vec<Vec<usize>>,
    /// The class of each node of the inventory, as an index in `first`; `None` if the node is not judged.
    pub(super) of_node: Vec<Option<usize>>,
    by_name: HashMap<&'a str, usize>,
}

/// The properties that rules about a single node use.
#[derive(PartialEq, Eq, Hash)]
struct ClassKey<'a> {
    kubelet: Option<&'a str>,
    proxies: SmallVec<ProxyKey<'a>, 1>,
    runtime: Option<&'a str>,
    os: Option<&'a str>,
    pool: Option<&'a str>,
    binding: Option<Binding>,
    fargate: bool,
    is_listed: bool,
}

/// The properties of a kube-proxy that rules about a single node use.
#[derive(PartialEq, Eq, Hash)]
struct ProxyKey<'a> {
    version: Option<&'a str>,
    unread: Option<Unread>,
    is_static: bool,
}

impl<'a> NodeClasses<'a> {
    /// The classes of `inventory`; `rollout` is the list of the rollout.
    pub(crate) fn of(inventory: &'a Inventory, rollout: Option<&[String]>) -> Self {
        let listed = rollout.map_or_default(rollout::names_as_set);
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
                is_static: proxy.unit == ProxyUnit::Static,
            });
            let key = ClassKey {
                kubelet: node.kubelet.version.as_ref().map(Version::raw),
                proxies: proxies.collect(),
                runtime: node.runtime.as_deref(),
                os: node.os.as_deref(),
                pool: node.pool.as_deref(),
                binding: node.binding,
                fargate: node.fargate,
                is_listed: rollout::is_listed(node, &listed),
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

    /// The nodes in the class of the node `name`, as indexes in the inventory; `None` if that node is not the first of a
    /// class.
    pub(crate) fn class_members(&self, name: &str) -> Option<&[usize]> {
        let class = self.by_name.get(name)?;
        Some(&self.members[*class])
    }

    /// The names of the nodes in the class of the node `name`; only `name` if that node is not the first of a class.
    pub(crate) fn names_in_class_of<'n>(&'n self, name: &'n str) -> impl Iterator<Item = &'n str> {
        let class = self.class_members(name);
        let itself = class.is_none().then_some(name);
        let members = class.into_iter().flatten();
        itself
            .into_iter()
            .chain(members.map(|&node| self.inventory.nodes[node].name.as_str()))
    }
}
