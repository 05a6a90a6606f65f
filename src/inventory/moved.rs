//! The inventory after upgrades in a plan. This is more precise than `--assume`, which can select kube-proxies only all
//! at once.

use std::collections::BTreeSet;

use super::assumption::{assume_component, drop_derived, forget_read_proxies, set_kubelet, set_proxy};
use super::cluster::Inventory;
use super::component::Component;
use super::kube_proxy::{ProxyUnit, Workload};
use super::version::Minor;
use super::{gaps, instance};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Move<'a> {
    /// All instances of a control-plane component.
    Component(Component, Minor),
    /// Nodes, with their kubelets and static kube-proxies.
    Nodes(&'a [String], Minor),
    /// All pods of kube-proxy workloads.
    Workloads(&'a [Workload], Minor),
}

/// Applies the upgrades in their order.
pub fn moved<'a>(mut inventory: Inventory, moves: impl IntoIterator<Item = Move<'a>>) -> Inventory {
    drop_derived(&mut inventory);
    for one in moves {
        match one {
            Move::Component(component, minor) => {
                assume_component(&mut inventory, component, minor);
            }
            Move::Nodes(names, minor) => nodes(&mut inventory, names, minor),
            Move::Workloads(moved, minor) => workloads(&mut inventory, moved, minor),
        }
    }
    forget_read_proxies(&mut inventory);
    instance::sort(&mut inventory.instances);
    inventory.instances.dedup();
    gaps::add_derived(&mut inventory);
    inventory
}

fn nodes(inventory: &mut Inventory, names: &[String], minor: Minor) {
    let names: BTreeSet<&String> = names.iter().collect();
    for node in (inventory.nodes.iter_mut()).filter(|node| names.contains(&node.name)) {
        set_kubelet(node, minor);
        let statics = node.proxies.iter_mut();
        for proxy in statics.filter(|proxy| proxy.unit == ProxyUnit::Static) {
            set_proxy(proxy, minor);
        }
    }
}

fn workloads(inventory: &mut Inventory, moved: &[Workload], minor: Minor) {
    let judged = inventory.nodes.iter_mut().filter(|node| node.is_judged());
    let proxies = judged.flat_map(|node| &mut node.proxies);
    for proxy in proxies.chain(&mut inventory.stray_proxies) {
        if proxy.workload().is_some_and(|own| moved.contains(&own)) {
            set_proxy(proxy, minor);
        }
    }
}
