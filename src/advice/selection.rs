//! Names nodes in commands: the conditions of `kubectl skew wait`, and the hosts of a loop.
//!
//! A condition fails before its task and holds after it, also if the task renames the nodes or their pool. Where no
//! such condition exists, the task says so.

use super::wait::Wait;

use super::cluster::Cluster;
use super::hosts::Hosts;
use super::script::Script;
use crate::inventory::Workload;
use crate::inventory::labels::{COMPUTE_TYPE, ROLE_PREFIX};
use crate::inventory::pool::PoolSource;
use crate::inventory::version::{Minor, Version};
use crate::plan::steps::Step;
use crate::platforms::{KubeProxy, cluster_api};

/// The most nodes that a command names one by one.
pub(super) const MOST_NAMES: usize = 20;

/// A selector that still matches after its nodes are replaced.
#[derive(Clone, PartialEq, Eq)]
enum Selector<'a> {
    Pool(&'a str),
    /// The pools whose names begin with this text and a dash.
    Pools(&'a str),
    Label(&'a str, &'a str),
    /// The nodes whose names begin with this text and a dash.
    Names(&'static str),
    All,
}

impl<'a> Selector<'a> {
    fn of(cluster: &Cluster<'a>, node: usize) -> Self {
        let (own, manager) = (cluster.node(node), cluster.manager(node));
        let pool = own.pool.as_deref();
        match (manager.group_label(own), pool) {
            _ if cluster.may_be_in_new_pool(node) => Self::All,
            (Some((key, name)), _) if Some(name) != pool => Self::Label(key, name),
            (_, None) if own.fargate => own
                .label(COMPUTE_TYPE)
                .map_or(Self::Names("fargate-ip"), |value| {
                    Self::Label(COMPUTE_TYPE, value)
                }),
            // The next MachineSet has the name of the MachineDeployment and another ending.
            (_, Some(pool))
                if *manager == cluster_api::MACHINE_DEPLOYMENTS
                    && cluster.machine(node).owner.name.as_deref() == Some(pool) =>
            {
                let is_labelled = own.labels.iter().any(|(_, value)| value == pool);
                match pool.rsplit_once('-') {
                    _ if is_labelled => Self::Pool(pool),
                    Some((deployment, _)) => Self::Pools(deployment),
                    None => Self::All,
                }
            }
            _ if manager.makes_pools => Self::All,
            (_, None) => Self::All,
            (_, Some(pool)) => Self::Pool(pool),
        }
    }

    fn members(&self, cluster: &Cluster<'a>) -> Vec<usize> {
        let begins =
            |name: &str, start: &str| name.strip_prefix(start).is_some_and(|rest| rest.starts_with('-'));
        let matches = |&node: &usize| {
            let own = cluster.node(node);
            match *self {
                Self::Pools(start) => own.pool.as_deref().is_some_and(|pool| begins(pool, start)),
                Self::Label(key, value) => own.label(key) == Some(value),
                Self::Names(start) => begins(&own.name, start),
                Self::Pool(_) | Self::All => true,
            }
        };
        match *self {
            Self::Pool(pool) => cluster.pool(Some(pool)).to_vec(),
            _ => cluster.judged().filter(matches).collect(),
        }
    }

    fn text(&self, script: &mut Script) -> String {
        match *self {
            Self::Pool(pool) => format!("pool/{}", script.name(pool)),
            Self::Pools(start) => format!("pool/{}-*", script.name(start)),
            Self::Label(key, value) => format!("{key}={}", script.name(value)),
            Self::Names(start) => format!("node/{start}-*"),
            Self::All => "nodes".to_owned(),
        }
    }
}

impl Wait {
    /// Waits for one host by its `name`, and for the control plane on it, which a new kubelet restarts.
    pub(super) fn add_host(&mut self, cluster: &Cluster<'_>, (node, name): (usize, &str), to: Minor) {
        self.add(&format!("node/{name}"), cluster.awaited_on(node, to));
        if cluster.is_control_plane(node) {
            let has_role = cluster.node(node).is_control_plane();
            if let Some(minor) = cluster.control_plane_on(node).filter(|_| has_role) {
                self.add(&format!("control-plane,node/{name}"), cluster.awaited(minor));
            }
            self.settle();
        }
    }

    /// Waits for the DaemonSets that the platform updates in this step. That of a pool gets a new name, and comes with
    /// the pool's nodes.
    pub(super) fn add_workloads(&mut self, (cluster, script): (&Cluster<'_>, &mut Script), step: &Step) {
        let is_of_pool = matches!(cluster.platform.kube_proxy, KubeProxy::WithPool);
        for workload in step.workloads.iter().filter(|_| !is_of_pool) {
            if let Workload::Owned(owner) = workload {
                self.add(
                    &format!("daemonset/{}", script.name(&owner.name)),
                    cluster.awaited(step.to),
                );
            }
        }
    }

    /// Waits for pods that no DaemonSet names, by the pools of their nodes.
    pub(super) fn add_kube_proxies(
        &mut self,
        (cluster, script): (&Cluster<'_>, &mut Script),
        nodes: &[usize],
        to: Minor,
    ) {
        let lowest = |nodes: &[usize]| {
            let minors = nodes.iter().filter_map(|&node| cluster.proxies_run(node));
            cluster.last(minors.chain([to])).unwrap_or(to)
        };
        let pools = cluster.by_pool(nodes);
        let names: Option<Vec<&str>> = pools
            .iter()
            .map(|own| cluster.node(own[0]).pool.as_deref())
            .collect();
        let everywhere = lowest(&cluster.judged().collect::<Vec<_>>());
        match names.filter(|names| !names.is_empty() && everywhere != to) {
            Some(names) => {
                for name in names {
                    let selector = format!("kube-proxy,pool/{}", script.name(name));
                    self.add(&selector, lowest(cluster.pool(Some(name))));
                }
            }
            None => self.add("kube-proxy", everywhere),
        }
    }

    /// Waits for these nodes of one pool, which `cluster` already shows at `to`. None of them was beyond `before`.
    pub(super) fn add_nodes(
        &mut self,
        (cluster, script): (&Cluster<'_>, &mut Script),
        nodes: &[usize],
        (before, to): (Minor, Minor),
    ) {
        let Some(&first) = nodes.first() else { return };
        let release = cluster.awaited_on(first, to);
        self.nodes += nodes.len();
        let selector = Selector::of(cluster, first);
        self.hours = self.hours.max(cluster.manager(first).hours);
        let mut short = selector.members(cluster);
        let mut down = short.clone();
        down.retain(|&node| cluster.health.node(cluster.node(node)).is_some() && !nodes.contains(&node));
        short.retain(|&node| cluster.runs(node).is_none() || cluster.is_short_of(node, to));
        let keeps_names = !nodes.iter().any(|&node| cluster.may_be_renamed(node));
        if keeps_names && nodes.len() <= MOST_NAMES && (!short.is_empty() || selector == Selector::All) {
            for &node in nodes {
                self.add(
                    &format!("node/{}", script.name(&cluster.node(node).name)),
                    release,
                );
            }
            return;
        }
        let lowest = |nodes: &[usize]| {
            let releases = nodes.iter().filter_map(|&node| cluster.release(node));
            cluster
                .last(releases)
                .map_or(release, |it| it.as_precise_as(release))
        };
        // The release from which the last of them to move may come.
        let today = nodes
            .iter()
            .filter_map(|&node| cluster.releases(node).find(|it| cluster.is_below_goal(*it)));
        let before = today.max().filter(|_| before == to).unwrap_or(before.into());
        let holds_early = |short: &[usize]| cluster.has_reached(before, lowest(short));
        // A pool with nodes at 1.32 and 1.34, of which those at 1.32 go to 1.35, is done when all of it runs 1.34. If the
        // nodes that stay are as old as those that move, such a condition holds from the start, so they are excluded.
        let is_read = short.iter().all(|&node| cluster.runs(node).is_some());
        if !is_read || holds_early(&short) {
            short = self.exclude((cluster, script), &short, to);
            self.may_end_early |= holds_early(&short) && lowest(&short) != release;
        }
        self.exclude_not_ready((cluster, script), &down, first);
        self.of_others = self
            .of_others
            .or(Some(lowest(&short)).filter(|it| *it != release));
        // A selector may also match nodes whose patch only the vendor chooses.
        let members = selector.members(cluster);
        let is_mixed = members
            .into_iter()
            .any(|node| cluster.awaited_on(node, to) < release);
        self.may_end_early |= is_mixed && cluster.is_patching;
        let awaited = lowest(&short);
        self.add(
            &selector.text(script),
            if is_mixed { awaited.minor.into() } else { awaited },
        );
    }

    /// Leaves out NotReady nodes that the task of the node `moving` does not touch: the wait would last until they are back.
    fn exclude_not_ready(
        &mut self,
        (cluster, script): (&Cluster<'_>, &mut Script),
        down: &[usize],
        moving: usize,
    ) {
        for &node in down.iter().take(MOST_NAMES) {
            let own = cluster.node(node);
            if cluster.has_lasting_name(node) {
                self.excluded.insert(format!("node/{}", script.name(&own.name)));
            } else if let Some(pool) = own
                .pool
                .as_deref()
                .filter(|_| own.pool != cluster.node(moving).pool)
            {
                self.excluded.insert(Selector::Pool(pool).text(script));
            }
        }
    }

    /// Leaves out as many of the `short` nodes as can be named, and returns the others.
    fn exclude(
        &mut self,
        (cluster, script): (&Cluster<'_>, &mut Script),
        short: &[usize],
        to: Minor,
    ) -> Vec<usize> {
        let mut left = Vec::new();
        let pools = cluster.by_pool(short);
        // If each of many tasks named all the other pools, the runbook would grow with the square of their number.
        let are_many = pools.len() > MOST_NAMES;
        for nodes in pools {
            if are_many && nodes.iter().all(|&node| cluster.runs(node).is_some()) {
                left.extend(nodes);
                continue;
            }
            let selector = Selector::of(cluster, nodes[0]);
            let has_reached = |&node: &usize| cluster.runs(node).is_some() && !cluster.is_short_of(node, to);
            let can_be_named = |&node: &usize| {
                // No condition can hold for a node without a version, so its name is the lesser evil.
                cluster.has_lasting_name(node) || cluster.runs(node).is_none()
            };
            if !selector.members(cluster).iter().any(has_reached) {
                self.excluded.insert(selector.text(script));
            } else if nodes.len() <= MOST_NAMES && nodes.iter().all(can_be_named) {
                let names = nodes.iter().map(|&node| script.name(&cluster.node(node).name));
                self.excluded.extend(names.map(|name| format!("node/{name}")));
            } else {
                let (read, unread): (Vec<usize>, Vec<usize>) =
                    nodes.iter().partition(|&&node| cluster.runs(node).is_some());
                let names = unread
                    .iter()
                    .take(MOST_NAMES)
                    .map(|&node| script.name(&cluster.node(node).name));
                self.excluded.extend(names.map(|name| format!("node/{name}")));
                left.extend(read);
            }
        }
        left
    }
}

/// The hosts of a loop, which have not moved yet: by name, or many of them by a query.
pub(super) fn hosts(cluster: &Cluster<'_>, script: &mut Script, nodes: &[usize]) -> Hosts {
    let query = (nodes.len() > MOST_NAMES).then(|| query(cluster, script, nodes));
    query.flatten().map_or_else(
        || {
            Hosts::Listed(
                nodes
                    .iter()
                    .map(|&node| script.name(&cluster.node(node).name))
                    .collect(),
            )
        },
        Hosts::Query,
    )
}

/// The arguments of `kubectl get nodes` that print exactly these nodes of one pool; `None` if there are none. The query
/// asks for the old version, so a block that stopped goes on with the remaining nodes when it is run again.
fn query(cluster: &Cluster<'_>, script: &mut Script, nodes: &[usize]) -> Option<String> {
    let first = cluster.node(nodes[0]);
    let role = first.pool.as_ref().map(|pool| format!("{ROLE_PREFIX}{pool}"));
    let of_pool = first.labels.iter().find(|(key, value)| match first.pool_source {
        Some(PoolSource::Role) => Some(key) == role.as_ref() || Some(value) == first.pool.as_ref(),
        _ => Some(value) == first.pool.as_ref(),
    });
    let has = |node: usize, (key, value): &(String, String)| cluster.node(node).label(key) == Some(value);
    let of_system = first.labels.iter().find(|(key, _)| key == "kubernetes.io/os");
    let wanted = of_pool.into_iter().chain(of_system);
    let wanted: Vec<_> = wanted
        .filter(|pair| nodes.iter().all(|&node| has(node, pair)))
        .collect();
    let below = nodes
        .iter()
        .filter_map(|&node| cluster.kubelet(node))
        .max()?
        .next();
    // JSONPath compares versions as text, which is right while the minors have two digits.
    let is_comparable = |node: usize| {
        cluster
            .kubelet(node)
            .is_some_and(|it| (10..99).contains(&it.number()))
    };
    // The hosts of a patch all run this version.
    let old = first.kubelet.raw.as_deref().filter(|_| cluster.is_patching);
    let is_unsafe = old.is_some_and(|it| !super::shell::is_plain(&it.replace('+', "-")));
    if is_unsafe
        || old.is_none() && below > cluster.control_plane
        || !nodes.iter().all(|&node| is_comparable(node))
    {
        return None;
    }
    let mut own = vec![false; cluster.inventory.nodes.len()];
    for &node in nodes {
        own[node] = true;
    }
    // A node that needs another procedure is left out even if an earlier task has upgraded it: that may have been skipped.
    let kind = |node: usize| {
        let own = cluster.node(node);
        (
            &own.pool,
            own.cordoned,
            cluster.manager(node),
            cluster.is_control_plane(node),
        )
    };
    let may_be_old = |node: usize| {
        if old.is_some() {
            return cluster.node(node).kubelet.raw.as_deref() == old;
        }
        let today = cluster.node(node).kubelet.version.as_ref().map(Version::minor);
        let minor = if kind(node) == kind(nodes[0]) {
            cluster.kubelet(node)
        } else {
            today
        };
        minor.is_none_or(|minor| minor < below)
    };
    let mut others: Vec<usize> = (0..own.len())
        .filter(|&node| !own[node] && !cluster.is_replaced(node))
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
        labels.find(|(key, _)| nodes.iter().all(|&node| cluster.node(node).label(key).is_none()))
    }) {
        requirements.push(format!("!{key}"));
        others.retain(|&other| cluster.node(other).label(key).is_none());
    }
    let is_plain = |text: &String| super::shell::is_plain(&text.replace('=', "-").replace('!', "n"));
    let labels = requirements.join(",");
    if others.len() > MOST_NAMES || labels.len() > 160 || !requirements.iter().all(is_plain) {
        return None;
    }
    let mut words = Vec::new();
    if !labels.is_empty() {
        words.push(format!("-l '{labels}'"));
    }
    if !others.is_empty() {
        let names = others.iter().map(|&node| script.name(&cluster.node(node).name));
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
