//! Names nodes in the conditions of `kubectl skew wait`.
//!
//! A condition fails before its task and holds after it, also if the task renames the nodes or their pool. Where no
//! such condition exists, the task says so.

use std::collections::BTreeSet;

use super::batch::NodeBatch;
use super::cluster::{Cluster, split_by_key};
use super::script::Script;
use super::wait::Wait;
use crate::inventory::labels::COMPUTE_TYPE;
use crate::inventory::release::Release;
use crate::inventory::runs::Down;
use crate::inventory::version::Minor;
use crate::inventory::{Node, Workload};
use crate::plan::steps::Step;
use crate::platforms::{self, KubeProxy};

/// The most nodes that a command names one by one.
pub(super) const MOST_NAMES: usize = 20;

/// A selector of `wait`. Those of [`Selector::of`] still match after their nodes are replaced.
#[derive(Clone, PartialEq, Eq, Hash)]
enum Selector<'a> {
    Pool(&'a str),
    /// The pools whose names begin with this text and a dash.
    Pools(&'a str),
    Label(&'static str, &'a str),
    /// The nodes whose names begin with this text and a dash.
    Names(&'static str),
    Node(&'a str),
    All,
}

impl<'a> Selector<'a> {
    fn of(cluster: &Cluster<'a>, node: usize) -> Self {
        let (own, upgrader) = (cluster.node(node), cluster.upgrader(node));
        let pool = own.pool.as_deref();
        match (NodeBatch::of(cluster, node).wait_label(cluster, node), pool) {
            _ if cluster.may_be_in_new_pool(node) => Self::All,
            (Some((key, value)), _) => Self::Label(key, value),
            (_, None) if own.fargate => Self::of_compute_type(own),
            // The pool is named after an owner whose name gets another ending.
            (_, Some(pool))
                if upgrader.renames_owner
                    && cluster.node(node).machine.owner.name.as_deref() == Some(pool) =>
            {
                let is_labelled = own.labels.iter().any(|(_, value)| value == pool);
                match pool.rsplit_once('-') {
                    _ if is_labelled => Self::Pool(pool),
                    Some((deployment, _)) => Self::Pools(deployment),
                    None => Self::All,
                }
            }
            _ if upgrader.makes_pools => Self::All,
            (_, None) => Self::All,
            (_, Some(pool)) => Self::Pool(pool),
        }
    }

    /// The selector for all nodes with this node's compute type: Fargate or Auto Mode.
    fn of_compute_type(node: &'a Node) -> Self {
        node.label(COMPUTE_TYPE)
            .map_or(Self::Names("fargate-ip"), |value| {
                Self::Label(COMPUTE_TYPE, value)
            })
    }

    fn matches(&self, node: &Node) -> bool {
        let begins =
            |name: &str, start: &str| name.strip_prefix(start).is_some_and(|rest| rest.starts_with('-'));
        match *self {
            Self::Pool(pool) => node.pool.as_deref() == Some(pool),
            Self::Pools(start) => node.pool.as_deref().is_some_and(|pool| begins(pool, start)),
            Self::Label(key, value) => node.label(key) == Some(value),
            Self::Names(start) => begins(&node.name, start),
            Self::Node(name) => node.name == name,
            Self::All => true,
        }
    }

    fn members(&self, cluster: &Cluster<'a>) -> Vec<usize> {
        match *self {
            Self::Pool(pool) => cluster.nodes_in_pool(Some(pool)).to_vec(),
            _ => cluster
                .judged_nodes()
                .filter(|&node| self.matches(cluster.node(node)))
                .collect(),
        }
    }

    fn as_argument(&self, script: &mut Script) -> String {
        match *self {
            Self::Pool(pool) => format!("pool/{}", script.safe_name(pool)),
            Self::Pools(start) => format!("pool/{}-*", script.safe_name(start)),
            Self::Label(key, "") => format!("{key}="),
            Self::Label(key, value) => format!("{key}={}", script.safe_name(value)),
            Self::Names(start) => format!("node/{start}-*"),
            Self::Node(name) => format!("node/{}", script.safe_name(name)),
            Self::All => "nodes".to_owned(),
        }
    }
}

impl Wait {
    /// Waits for one host by its `name`, and for the control plane on it, which a new kubelet restarts.
    pub(super) fn add_host(&mut self, cluster: &Cluster<'_>, (node, name): (usize, &str), to: Minor) {
        self.add_condition(&format!("node/{name}"), cluster.awaited_release_on(node, to));
        if cluster.is_server(node) {
            let has_apiserver = cluster.node(node).has_apiserver;
            if let Some(minor) = cluster.control_plane_minor_on(node).filter(|_| has_apiserver) {
                self.add_condition(
                    &format!("control-plane,node/{name}"),
                    cluster.awaited_release(minor),
                );
            }
            self.outlast_host_restart();
        }
    }

    /// Waits for the DaemonSets that the platform updates in this step. That of a pool gets a new name, and comes with
    /// the pool's nodes.
    pub(super) fn add_workloads(&mut self, (cluster, script): (&Cluster<'_>, &mut Script), step: &Step) {
        let is_of_pool = matches!(cluster.platform.kube_proxy, KubeProxy::WithPool);
        for workload in step.workloads.iter().filter(|_| !is_of_pool) {
            if let Workload::Owned(owner) = workload {
                let is_carried = workload.is_one_of(platforms::habits(cluster.inventory).kube_proxies);
                self.add_condition(
                    &format!("daemonset/{}", script.safe_name(&owner.name)),
                    if is_carried {
                        cluster.awaited_release(step.to)
                    } else {
                        step.to.into()
                    },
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
            let minors = nodes.iter().filter_map(|&node| cluster.minor_of_proxies(node));
            cluster.least_advanced(minors.chain([to])).unwrap_or(to)
        };
        let pools = cluster.split_by_pool(nodes);
        let names: Option<Vec<&str>> = pools
            .iter()
            .map(|own| cluster.node(own[0]).pool.as_deref())
            .collect();
        let everywhere = lowest(&cluster.judged_nodes().collect::<Vec<_>>());
        match names.filter(|names| !names.is_empty() && everywhere != to) {
            Some(names) => {
                for name in names {
                    let selector = format!("kube-proxy,pool/{}", script.safe_name(name));
                    self.add_condition(&selector, lowest(cluster.nodes_in_pool(Some(name))));
                }
            }
            None => self.add_condition("kube-proxy", everywhere),
        }
    }

    /// Waits for these nodes, which `cluster` already shows at `to`. None of them was beyond `furthest_before`.
    pub(super) fn add_nodes(
        &mut self,
        (cluster, script): (&Cluster<'_>, &mut Script),
        nodes: &[usize],
        (furthest_before, to): (Minor, Minor),
    ) {
        self.nodes += nodes.len();
        for alike in split_by_key(nodes, |node| {
            (Selector::of(cluster, node), cluster.awaited_release_on(node, to))
        }) {
            self.add_nodes_of_one_selector((cluster, script), &alike, (furthest_before, to));
        }
    }

    /// Waits for nodes that share a selector and a release. First the nodes of the condition are chosen, and then it gets
    /// the lowest release that those reach.
    fn add_nodes_of_one_selector(
        &mut self,
        (cluster, script): (&Cluster<'_>, &mut Script),
        nodes: &[usize],
        (furthest_before, to): (Minor, Minor),
    ) {
        let (selector, release) = (
            Selector::of(cluster, nodes[0]),
            cluster.awaited_release_on(nodes[0], to),
        );
        self.hours = self.hours.max(cluster.upgrader(nodes[0]).hours);
        let mut chosen = SelectedNodes {
            cluster,
            to,
            nodes: selector.members(cluster),
            excluded: Vec::new(),
        };
        let keeps_names = !nodes.iter().any(|&node| cluster.may_be_renamed(node));
        if keeps_names
            && nodes.len() <= MOST_NAMES
            && (!chosen.nodes_short_of_step_target().is_empty() || selector == Selector::All)
        {
            for &node in nodes {
                self.add_condition(
                    &Selector::Node(&cluster.node(node).name).as_argument(script),
                    release,
                );
            }
            return;
        }
        if release.has_patch() {
            chosen.exclude_vendor_patched();
        }
        chosen.exclude_not_ready(nodes);
        // The release from which the last of them to move may come.
        let today = nodes
            .iter()
            .filter_map(|&node| cluster.releases_today(node).find(|it| cluster.is_below_goal(*it)));
        let furthest_before = today
            .max()
            .filter(|_| furthest_before == to)
            .unwrap_or(furthest_before.into());
        // A pool with nodes at 1.32 and 1.34, of which those at 1.32 go to 1.35, is done when all of it runs 1.34. If the
        // nodes that stay are as old as those that move, such a condition holds from the start, so they are excluded.
        let is_read = chosen
            .nodes
            .iter()
            .all(|&node| cluster.minor_of_node(node).is_some());
        if !is_read || cluster.has_reached(furthest_before, chosen.lowest_release(release)) {
            chosen.exclude_nodes_that_stay(nodes);
        }
        let lowest = chosen.lowest_release(release);
        if lowest != release {
            self.may_end_early |= cluster.has_reached(furthest_before, lowest);
            self.of_others.get_or_insert(lowest);
        }
        let excluded = chosen.excluded.iter().map(|it| it.as_argument(script)).collect();
        self.add_condition_excluding(&selector.as_argument(script), excluded, lowest);
    }
}

/// The nodes that a condition for a step to `to` selects.
struct SelectedNodes<'c, 'a> {
    cluster: &'c Cluster<'a>,
    to: Minor,
    nodes: Vec<usize>,
    excluded: Vec<Selector<'a>>,
}

impl<'a> SelectedNodes<'_, 'a> {
    fn is_short_of_step_target(&self, node: usize) -> bool {
        self.cluster.minor_of_node(node).is_none() || self.cluster.is_short_of(node, self.to)
    }

    fn nodes_short_of_step_target(&self) -> Vec<usize> {
        self.nodes
            .iter()
            .copied()
            .filter(|&node| self.is_short_of_step_target(node))
            .collect()
    }

    /// The lowest release that the selected nodes run after the task, which takes its own nodes to `release`.
    fn lowest_release(&self, release: Release) -> Release {
        let cluster = self.cluster;
        let all = self.nodes.iter().filter_map(|&node| {
            if self.is_short_of_step_target(node) {
                cluster.release_of_node(node)
            } else {
                Some(cluster.awaited_release_on(node, self.to))
            }
        });
        cluster
            .least_advanced(all)
            .map_or(release, |it| it.as_precise_as(release))
    }

    fn exclude(&mut self, selector: Selector<'a>) {
        self.nodes
            .retain(|&node| !selector.matches(self.cluster.node(node)));
        self.excluded.push(selector);
    }

    /// Leaves out the nodes whose patch only the vendor chooses.
    fn exclude_vendor_patched(&mut self) {
        let cluster = self.cluster;
        let mut nodes = self.nodes.clone();
        nodes.retain(|&node| {
            cluster.upgrader(node).has_own_patches && cluster.vendor_chooses_patch(Some(node))
        });
        let selector = |node| Selector::of_compute_type(cluster.node(node));
        for alike in split_by_key(&nodes, selector) {
            self.exclude(selector(alike[0]));
        }
    }

    /// Leaves out NotReady nodes that are not `moving`: the wait would last until they are back.
    fn exclude_not_ready(&mut self, moving: &[usize]) {
        let cluster = self.cluster;
        let pools: BTreeSet<_> = moving.iter().map(|&node| &cluster.node(node).pool).collect();
        let mut down = self.nodes.clone();
        down.retain(|&node| Down::of(cluster.node(node)).is_some() && !moving.contains(&node));
        for node in down.into_iter().take(MOST_NAMES) {
            let own = cluster.node(node);
            if cluster.has_lasting_name(node) {
                self.exclude(Selector::Node(&own.name));
            } else if let Some(pool) = own.pool.as_deref().filter(|_| !pools.contains(&own.pool)) {
                self.exclude(Selector::Pool(pool));
            }
        }
    }

    /// Leaves out the nodes that stay behind: by their names, or with all their kind if none of that is `moving`.
    fn exclude_nodes_that_stay(&mut self, moving: &[usize]) {
        let cluster = self.cluster;
        let is_unread = |&node: &usize| cluster.minor_of_node(node).is_none();
        let groups = split_by_key(&self.nodes_short_of_step_target(), |node| {
            (&cluster.node(node).pool, Selector::of(cluster, node))
        });
        // If each of many tasks named all the other pools, the runbook would grow with the square of their number.
        let are_few = groups.len() <= MOST_NAMES;
        for mut nodes in groups
            .into_iter()
            .filter(|nodes| are_few || nodes.iter().any(is_unread))
        {
            let selector = Selector::of(cluster, nodes[0]);
            let has_names = nodes.len() <= MOST_NAMES
                && (nodes.iter()).all(|node| cluster.has_lasting_name(*node) || is_unread(node));
            let is_apart = || !moving.iter().any(|&node| selector.matches(cluster.node(node)));
            let mut members = selector.members(cluster).into_iter();
            if members.all(|node| self.is_short_of_step_target(node)) || !has_names && is_apart() {
                self.exclude(selector);
                continue;
            }
            // No condition can hold for a node without a version, so its name is the lesser evil.
            if !has_names {
                nodes.retain(is_unread);
            }
            for node in nodes.into_iter().take(MOST_NAMES) {
                self.exclude(Selector::Node(&cluster.node(node).name));
            }
        }
    }
}
