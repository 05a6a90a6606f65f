//! Applies the steps of a plan to a cluster, with an independent implementation of the rules. The product's policy is
//! not used.

use std::collections::{BTreeMap, BTreeSet};

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::version::{Minor, Version};
use kubectl_skew::inventory::{Instance, Inventory, ProxyUpgradeUnit, Workload};
use kubectl_skew::plan::steps::{Plan, Step, StepKind};

/// The broken rules, each with the object.
pub(crate) type Broken = BTreeSet<(String, &'static str)>;

fn number(version: Option<&Version>) -> Option<u16> {
    version.map(|version| version.minor().number())
}

fn version(minor: u16) -> Option<Version> {
    format!("v1.{minor}.0").parse().ok()
}

pub(crate) fn apiservers(inventory: &Inventory) -> Vec<u16> {
    let instances = inventory.instances.iter();
    let own = instances.filter(|instance| instance.component == Component::KubeApiserver);
    own.filter_map(Instance::effective).map(Minor::number).collect()
}

pub(crate) fn managers(inventory: &Inventory) -> Vec<u16> {
    let instances = inventory.instances.iter();
    let own = instances.filter(|instance| instance.component.is_manager());
    own.filter_map(Instance::effective).map(Minor::number).collect()
}

/// The newest kubelet or kube-proxy.
pub(crate) fn newest_node(inventory: &Inventory) -> Option<u16> {
    let minors = inventory.nodes.iter().flat_map(|node| {
        let proxies = node.proxies.iter().map(|proxy| number(proxy.version.as_ref()));
        proxies.chain([number(node.kubelet.version.as_ref())])
    });
    minors.flatten().max()
}

/// The rules that are broken with these apiservers. The kubelet and static kube-proxies of `exempt` nodes are not
/// checked.
pub(crate) fn broken(inventory: &Inventory, (lo, hi): (u16, u16), exempt: &[String]) -> Broken {
    let lag = |own: u16| if own < 25 { 2 } else { 3 };
    let mut all = Broken::new();
    for node in &inventory.nodes {
        let kubelet = number(node.kubelet.version.as_ref());
        let is_exempt = exempt.contains(&node.name);
        if let Some(own) = kubelet.filter(|_| !is_exempt) {
            all.extend((own + lag(own) < hi).then(|| (node.name.clone(), "kubelet behind")));
            all.extend((own > lo).then(|| (node.name.clone(), "kubelet newer")));
        }
        for proxy in &node.proxies {
            let Some(own) = number(proxy.version.as_ref()) else {
                continue;
            };
            if !(is_exempt && proxy.unit == ProxyUpgradeUnit::Static) {
                all.extend((own + lag(own) < hi).then(|| (proxy.pod.clone(), "kube-proxy behind")));
                all.extend((own > lo).then(|| (proxy.pod.clone(), "kube-proxy newer")));
            }
            let is_apart = kubelet.is_some_and(|kubelet| own.abs_diff(kubelet) > lag(own));
            all.extend(is_apart.then(|| (proxy.pod.clone(), "apart")));
        }
    }
    for instance in inventory.instances.iter().filter(|it| it.component.is_manager()) {
        let own = instance.effective().map_or(lo, Minor::number);
        all.extend((own + 1 < hi).then(|| (instance.name.clone(), "manager behind")));
        all.extend((own > lo).then(|| (instance.name.clone(), "manager newer")));
    }
    all.extend((hi - lo > 1).then(|| ("kube-apiserver".to_owned(), "spread")));
    all
}

/// The rules that are broken with the current apiservers.
pub(crate) fn broken_now(inventory: &Inventory) -> Broken {
    broken(inventory, span(inventory), &[])
}

pub(crate) fn span(inventory: &Inventory) -> (u16, u16) {
    let all = apiservers(inventory);
    let lo = all.iter().min().copied().expect("an apiserver");
    (lo, all.iter().max().copied().expect("an apiserver"))
}

fn set(instance: &mut Instance, minor: u16) {
    instance.version = version(minor);
    instance.emulated = None;
}

fn roll(inventory: &mut Inventory, nodes: &[String], minor: u16) {
    for node in inventory
        .nodes
        .iter_mut()
        .filter(|node| nodes.contains(&node.name))
    {
        node.kubelet.version = version(minor);
        for proxy in node
            .proxies
            .iter_mut()
            .filter(|proxy| proxy.unit == ProxyUpgradeUnit::Static)
        {
            proxy.version = version(minor);
        }
    }
}

fn update(inventory: &mut Inventory, workloads: &[Workload], minor: u16) {
    let pods = inventory.nodes.iter_mut().flat_map(|node| &mut node.proxies);
    for pod in pods {
        if pod.workload().is_some_and(|own| workloads.contains(&own)) {
            pod.version = version(minor);
        }
    }
}

/// Applies a step of an upgrade.
pub(crate) fn go_up(inventory: &mut Inventory, step: &Step) {
    let to = step.to.number();
    match step.kind {
        StepKind::Kubelets => roll(inventory, &step.nodes, to),
        StepKind::KubeProxy => update(inventory, &step.workloads, to),
        StepKind::ControlPlane | StepKind::Hop | StepKind::Emulation => {
            let is_hop = step.kind != StepKind::ControlPlane;
            for instance in &mut inventory.instances {
                let moves = match step.component {
                    Some(component) if !is_hop => instance.component == component,
                    _ => is_hop,
                };
                if moves && instance.effective().is_some_and(|minor| minor < step.to) {
                    set(instance, to);
                }
            }
            if is_hop {
                roll(inventory, &step.nodes, to);
                update(inventory, &step.workloads, to);
                for binding in inventory
                    .nodes
                    .iter_mut()
                    .filter_map(|node| node.binding.as_mut())
                {
                    binding.apiserver = binding.apiserver.map(|own| own.max(step.to));
                }
            }
        }
        other => panic!("this test does not know {other:?}"),
    }
}

/// Applies a step of a rollback; `None` if it breaks a new rule or is in the wrong order.
pub(crate) fn go_back(inventory: &mut Inventory, step: &Step) -> Option<()> {
    let to = step.to.number();
    let before = broken_now(inventory);
    match step.kind {
        StepKind::Kubelets => {
            for name in &step.nodes {
                let added = broken_now(inventory);
                roll(inventory, std::slice::from_ref(name), to);
                if !broken_now(inventory).is_subset(&added) {
                    return None;
                }
            }
        }
        StepKind::KubeProxy => update(inventory, &step.workloads, to),
        StepKind::ControlPlane => {
            if is_anything_newer(inventory, to, false) {
                return None;
            }
            for instance in inventory
                .instances
                .iter_mut()
                .filter(|it| Some(it.component) == step.component)
            {
                if instance.binary().is_some_and(|minor| minor > step.to) {
                    set(instance, to);
                }
            }
        }
        StepKind::Hop => {
            if is_anything_newer(inventory, to, true) {
                return None;
            }
            let (lo, hi) = span(inventory);
            // After the first apiserver has gone back, whichever it is, the oldest runs the target.
            if !broken(inventory, (lo.min(to), hi), &step.nodes).is_subset(&before) {
                return None;
            }
            for instance in &mut inventory.instances {
                let is_apiserver = instance.component == Component::KubeApiserver;
                if is_apiserver && instance.binary().is_some_and(|minor| minor > step.to) {
                    set(instance, to);
                }
            }
            roll(inventory, &step.nodes, to);
            for binding in inventory
                .nodes
                .iter_mut()
                .filter_map(|node| node.binding.as_mut())
            {
                binding.apiserver = binding.apiserver.map(|own| own.min(step.to));
            }
        }
        StepKind::Emulation => return None,
        other => panic!("this test does not know {other:?}"),
    }
    broken_now(inventory).is_subset(&before).then_some(())
}

/// Whether a node that is not bound, a kube-proxy of a workload or (`with_managers`) a manager is newer.
fn is_anything_newer(inventory: &Inventory, target: u16, with_managers: bool) -> bool {
    let newer = |version: &Option<Version>| number(version.as_ref()).is_some_and(|own| own > target);
    let nodes = inventory.nodes.iter().any(|node| {
        let is_bound = node.is_bound();
        let moves = |unit: &ProxyUpgradeUnit| is_bound && *unit == ProxyUpgradeUnit::Static;
        let mut proxies = node.proxies.iter().filter(|proxy| !moves(&proxy.unit));
        (!is_bound && newer(&node.kubelet.version)) || proxies.any(|proxy| newer(&proxy.version))
    });
    nodes || (with_managers && managers(inventory).into_iter().any(|own| own > target))
}

/// The cluster after the rollback; `None` if a step is not allowed.
pub(crate) fn gone_back(inventory: &Inventory, plan: &Plan) -> Option<Inventory> {
    let mut inventory = inventory.clone();
    for step in &plan.steps {
        go_back(&mut inventory, step)?;
    }
    Some(inventory)
}

/// Whether any order of rolls and updates takes back everything that is newer, found by trying all orders.
pub(crate) fn has_an_order(inventory: &Inventory, target: u16) -> bool {
    let to = target.min(span(inventory).0);
    let mut nodes = Vec::new();
    let mut workloads: BTreeMap<Workload, bool> = BTreeMap::new();
    for node in &inventory.nodes {
        let newer = |version: &Option<Version>| number(version.as_ref()).is_some_and(|own| own > target);
        let mut statics = node
            .proxies
            .iter()
            .filter(|proxy| proxy.unit == ProxyUpgradeUnit::Static);
        if !node.is_bound() && (newer(&node.kubelet.version) || statics.any(|proxy| newer(&proxy.version))) {
            nodes.push(node.name.clone());
        }
        for proxy in &node.proxies {
            if let Some(workload) = proxy.workload() {
                *workloads.entry(workload).or_default() |= newer(&proxy.version);
            }
        }
    }
    let workloads = workloads
        .into_iter()
        .filter_map(|(name, is_newer)| is_newer.then_some(name));
    search(inventory, to, &nodes, &workloads.collect::<Vec<_>>())
}

fn without<T: Clone>(all: &[T], index: usize) -> Vec<T> {
    [&all[..index], &all[index + 1..]].concat()
}

fn search(inventory: &Inventory, to: u16, nodes: &[String], workloads: &[Workload]) -> bool {
    if nodes.is_empty() && workloads.is_empty() {
        return true;
    }
    let before = broken_now(inventory);
    (0..nodes.len()).any(|index| {
        let mut next = inventory.clone();
        roll(&mut next, &nodes[index..=index], to);
        broken_now(&next).is_subset(&before) && search(&next, to, &without(nodes, index), workloads)
    }) || (0..workloads.len()).any(|index| {
        let mut next = inventory.clone();
        update(&mut next, &workloads[index..=index], to);
        broken_now(&next).is_subset(&before) && search(&next, to, nodes, &without(workloads, index))
    })
}
