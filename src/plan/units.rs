//! The kube-proxy workloads of an inventory, and the nodes with their pods.

use foldhash::HashMap;

use super::pieces::Unit;
use crate::inventory::{Inventory, KubeProxy, Workload};

/// The workloads, sorted by name.
pub(super) struct Units {
    pub(super) all: Vec<Unit>,
    by_workload: HashMap<Workload, usize>,
}

impl Units {
    pub(super) fn of(inventory: &Inventory) -> Self {
        let judged = inventory.nodes.iter().filter(|node| node.is_judged());
        let proxies = judged
            .flat_map(|node| &node.proxies)
            .chain(&inventory.stray_proxies);
        let upgrade = inventory.platform.as_ref().map(|found| found.platform.upgrade());
        let moved = upgrade.map_or(&[][..], |upgrade| upgrade.kube_proxies);
        let mut by_workload = HashMap::default();
        for workload in proxies.filter_map(KubeProxy::workload) {
            by_workload.insert(workload, 0);
        }
        let mut workloads: Vec<Workload> = by_workload.keys().cloned().collect();
        workloads.sort_unstable();
        by_workload.extend(workloads.iter().cloned().zip(0..));
        let unit = |workload: Workload| Unit {
            follows: workload.is_one_of(moved),
            workload,
            nodes: Vec::new(),
            unlisted: Vec::new(),
            excluded: Vec::new(),
            span: None,
        };
        let mut units = Self {
            all: workloads.into_iter().map(unit).collect(),
            by_workload,
        };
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
        self.by_workload.get(&proxy.workload()?).copied()
    }

    /// The unit of a kube-proxy, which from now on has a pod on this node.
    pub(super) fn meet(&mut self, proxy: &KubeProxy, node: usize) -> Option<usize> {
        let unit = self.unit_of(proxy)?;
        if self.all[unit].nodes.last() != Some(&node) {
            self.all[unit].nodes.push(node);
        }
        Some(unit)
    }
}
