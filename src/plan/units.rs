//! The kube-proxy workloads of an inventory, and the nodes with their pods.

use std::collections::BTreeMap;

use foldhash::HashMap;

use super::pieces::Unit;
use crate::inventory::observed::Owner;
use crate::inventory::{Inventory, KubeProxy, Node, ProxyUnit};

/// The workloads, indexed by name.
pub(super) struct Units<'a> {
    pub(super) all: Vec<Unit>,
    by_owner: HashMap<&'a Owner, usize>,
    by_name: BTreeMap<String, usize>,
}

impl<'a> Units<'a> {
    pub(super) fn of(inventory: &'a Inventory) -> Self {
        let judged = inventory.nodes.iter().filter(|node| node.is_judged());
        let proxies = judged
            .flat_map(|node| &node.proxies)
            .chain(&inventory.stray_proxies);
        let upgrade = inventory.platform.as_ref().map(|found| found.platform.upgrade());
        let moved = upgrade.map_or(&[][..], |upgrade| upgrade.kube_proxies);
        let mut owners: HashMap<&Owner, String> = HashMap::default();
        let mut by_name: BTreeMap<String, bool> = BTreeMap::new();
        for proxy in proxies {
            match &proxy.unit {
                ProxyUnit::Workload(owner) if owners.contains_key(owner) => {}
                ProxyUnit::Workload(owner) => {
                    let name = format!("{} {}", owner.kind, owner.name);
                    owners.insert(owner, name.clone());
                    let is_moved = owner.kind == "DaemonSet" && moved.contains(&owner.name.as_str());
                    by_name.insert(name, is_moved);
                }
                ProxyUnit::Lone => {
                    by_name.entry(lone_name(proxy)).or_default();
                }
                ProxyUnit::Static => {}
            }
        }
        let all = by_name.iter().map(|(name, follows)| Unit {
            name: name.clone(),
            nodes: Vec::new(),
            unlisted: Vec::new(),
            excluded: Vec::new(),
            span: None,
            follows: *follows,
        });
        let mut units = Self {
            all: all.collect(),
            by_owner: HashMap::default(),
            by_name: (0..)
                .zip(by_name.into_keys())
                .map(|(unit, name)| (name, unit))
                .collect(),
        };
        let place = |name: &String| units.by_name.get(name).copied();
        units.by_owner = (owners.into_iter())
            .filter_map(|(owner, name)| Some((owner, place(&name)?)))
            .collect();
        for node in inventory.nodes.iter().filter(|node| node.excluded) {
            for proxy in &node.proxies {
                let unit = units.unit_of(proxy).and_then(|unit| units.all.get_mut(unit));
                if let Some(unit) = unit.filter(|unit| unit.excluded.last() != Some(&node.name)) {
                    unit.excluded.push(node.name.clone());
                }
            }
        }
        units
    }

    pub(super) fn unit_of(&self, proxy: &KubeProxy) -> Option<usize> {
        match &proxy.unit {
            ProxyUnit::Static => None,
            ProxyUnit::Workload(owner) => self.by_owner.get(owner).copied(),
            ProxyUnit::Lone => self.by_name.get(&lone_name(proxy)).copied(),
        }
    }

    /// Adds a node with the units that have pods on it.
    pub(super) fn meet(&mut self, node: &Node, index: usize) {
        for proxy in &node.proxies {
            if let Some(unit) = self.unit_of(proxy)
                && self.all[unit].nodes.last() != Some(&index)
            {
                self.all[unit].nodes.push(index);
            }
        }
    }
}

/// Ends the name of a unit whose pods have no owner.
pub(super) const OWNER_UNKNOWN: &str = "(owner unknown)";

/// Pods without an owner, from a trimmed dump, belong together if their names begin in the same way.
fn lone_name(proxy: &KubeProxy) -> String {
    let pod = proxy.pod.as_str();
    let of_node = proxy
        .node
        .as_ref()
        .and_then(|node| pod.strip_suffix(node.as_str())?.strip_suffix('-'));
    let name = of_node.or_else(|| pod.rsplit_once('-').map(|(name, _)| name));
    format!("{} {OWNER_UNKNOWN}", name.unwrap_or(pod))
}
