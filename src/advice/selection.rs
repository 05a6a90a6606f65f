//! Names nodes in the conditions of `kubectl skew wait`.
//!
//! A condition fails before its task and holds after it, also if the task renames the nodes or their pool. Where no
//! such condition exists, the task says so.

use std::collections::BTreeSet;

use super::batch::NodeBatch;
use super::cluster::{SimulatedCluster, split_by_key};
use super::script::RunbookWriter;
use super::wait::WaitCommands;
use crate::inventory::labels::COMPUTE_TYPE;
use crate::inventory::release::Release;
use crate::inventory::runs::DownReason;
use crate::inventory::version::Minor;
use crate::inventory::{Node, Workload};
use crate::plan::steps::Step;
use crate::platforms::{self, KubeProxyUpdate};

/// The most nodes that a command names one by one.
pub(super) const MOST_NAMES: usize = 20;

/// A selector of nodes for `kubectl skew wait`. Those of [`WaitSelector::lasting_selector_for_node`] still match after
/// their nodes are replaced.
#[derive(Clone, PartialEq, Eq, Hash)]
enum WaitSelector<'a> {
    Pool(&'a str),
    /// The pools whose names begin with this text and a dash.
    Pools(&'a str),
    Label(&'static str, &'a str),
    /// The nodes whose names begin with this text and a dash.
    Names(&'static str),
    Node(&'a str),
    All,
}

impl<'a> WaitSelector<'a> {
    fn lasting_selector_for_node(cluster: &SimulatedCluster<'a>, node: usize) -> Self {
        let (own, upgrader) = (cluster.node(node), cluster.upgrader(node));
        let pool = own.pool.as_deref();
        match (
            NodeBatch::usual_for_node(cluster, node).label_that_selects_batch(cluster, node),
            pool,
        ) {
            _ if cluster.may_have_moved_to_new_pool(node) => Self::All,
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

    fn selected_nodes(&self, cluster: &SimulatedCluster<'a>) -> Vec<usize> {
        match *self {
            Self::Pool(pool) => cluster.nodes_in_pool(Some(pool)).to_vec(),
            _ => cluster
                .non_excluded_real_nodes()
                .filter(|&node| self.matches(cluster.node(node)))
                .collect(),
        }
    }

    fn as_argument(&self, script: &mut RunbookWriter) -> String {
        match *self {
            Self::Pool(pool) => format!("pool/{}", script.name_as_shell_word(pool)),
            Self::Pools(start) => format!("pool/{}-*", script.name_as_shell_word(start)),
            Self::Label(key, "") => format!("{key}="),
            Self::Label(key, value) => format!("{key}={}", script.name_as_shell_word(value)),
            Self::Names(start) => format!("node/{start}-*"),
            Self::Node(name) => format!("node/{}", script.name_as_shell_word(name)),
            Self::All => "nodes".to_owned(),
        }
    }
}

impl WaitCommands {
    /// Waits for one host by its `name`, and for the control plane on it, which a new kubelet restarts.
    pub(super) fn add_conditions_for_host(
        &mut self,
        cluster: &SimulatedCluster<'_>,
        (node, name): (usize, &str),
        to: Minor,
    ) {
        self.add_condition(
            &format!("node/{name}"),
            cluster.node_release_to_wait_for(node, to),
        );
        if cluster.is_server(node) {
            let has_apiserver = cluster.node(node).has_apiserver;
            if let Some(minor) = cluster.control_plane_minor_on(node).filter(|_| has_apiserver) {
                self.add_condition(
                    &format!("control-plane,node/{name}"),
                    cluster.control_plane_release_to_wait_for(minor),
                );
            }
            self.add_settle_time_for_host_restart();
        }
    }

    /// Adds a condition for each kube-proxy DaemonSet that this step updates. A DaemonSet that belongs to one pool gets
    /// none: it gets a new name, and comes with the pool's nodes.
    pub(super) fn add_conditions_for_daemon_sets(
        &mut self,
        (cluster, script): (&SimulatedCluster<'_>, &mut RunbookWriter),
        step: &Step,
    ) {
        let is_of_pool = matches!(cluster.platform.kube_proxy, KubeProxyUpdate::WithPool);
        for workload in step.workloads.iter().filter(|_| !is_of_pool) {
            if let Workload::Owned(owner) = workload {
                let is_carried = workload
                    .is_daemon_set_named_in(platforms::upgrade_behaviour(cluster.inventory).kube_proxies);
                self.add_condition(
                    &format!("daemonset/{}", script.name_as_shell_word(&owner.name)),
                    if is_carried {
                        cluster.control_plane_release_to_wait_for(step.to)
                    } else {
                        step.to.into()
                    },
                );
            }
        }
    }

    /// Adds conditions for the kube-proxy pods on these nodes, where no DaemonSet's name can select them: by pool, or for
    /// all of kube-proxy.
    pub(super) fn add_conditions_for_kube_proxies(
        &mut self,
        (cluster, script): (&SimulatedCluster<'_>, &mut RunbookWriter),
        nodes: &[usize],
        to: Minor,
    ) {
        let lowest = |nodes: &[usize]| {
            let minors = nodes.iter().filter_map(|&node| cluster.kube_proxy_minor_on(node));
            cluster
                .least_far_in_plan_direction(minors.chain([to]))
                .unwrap_or(to)
        };
        let pools = cluster.split_by_pool(nodes);
        let names: Option<Vec<&str>> = pools
            .iter()
            .map(|own| cluster.node(own[0]).pool.as_deref())
            .collect();
        let everywhere = lowest(&cluster.non_excluded_real_nodes().collect::<Vec<_>>());
        match names.filter(|names| !names.is_empty() && everywhere != to) {
            Some(names) => {
                for name in names {
                    let selector = format!("kube-proxy,pool/{}", script.name_as_shell_word(name));
                    self.add_condition(&selector, lowest(cluster.nodes_in_pool(Some(name))));
                }
            }
            None => self.add_condition("kube-proxy", everywhere),
        }
    }

    /// Adds conditions that these nodes run `to`, as `cluster` already shows them. `furthest_minor_before_task` is the minor
    /// closest to `to` that one of them ran before the task.
    pub(super) fn add_conditions_for_nodes(
        &mut self,
        (cluster, script): (&SimulatedCluster<'_>, &mut RunbookWriter),
        nodes: &[usize],
        (furthest_minor_before_task, to): (Minor, Minor),
    ) {
        self.nodes += nodes.len();
        for alike in split_by_key(nodes, |node| {
            (
                WaitSelector::lasting_selector_for_node(cluster, node),
                cluster.node_release_to_wait_for(node, to),
            )
        }) {
            self.add_condition_for_nodes_of_one_selector(
                (cluster, script),
                &alike,
                (furthest_minor_before_task, to),
            );
        }
    }

    /// Adds the condition for nodes that share a selector and a release. It first excludes selected nodes that would block
    /// the wait, and then asks for the lowest release that the remaining ones reach.
    fn add_condition_for_nodes_of_one_selector(
        &mut self,
        (cluster, script): (&SimulatedCluster<'_>, &mut RunbookWriter),
        nodes: &[usize],
        (furthest_minor_before_task, to): (Minor, Minor),
    ) {
        let (selector, release) = (
            WaitSelector::lasting_selector_for_node(cluster, nodes[0]),
            cluster.node_release_to_wait_for(nodes[0], to),
        );
        self.hours = self.hours.max(cluster.upgrader(nodes[0]).hours);
        let mut chosen = SelectedNodes {
            cluster,
            to,
            nodes: selector.selected_nodes(cluster),
            excluded: Vec::new(),
        };
        let keeps_names = !nodes.iter().any(|&node| cluster.may_be_renamed(node));
        if keeps_names
            && nodes.len() <= MOST_NAMES
            && (!chosen.nodes_missing_step_target().is_empty() || selector == WaitSelector::All)
        {
            for &node in nodes {
                self.add_condition(
                    &WaitSelector::Node(&cluster.node(node).name).as_argument(script),
                    release,
                );
            }
            return;
        }
        if release.has_patch() {
            chosen.exclude_nodes_patched_by_vendor();
        }
        chosen.exclude_other_not_ready_nodes(nodes);
        // The release from which the last of them to move may come.
        let today = nodes.iter().filter_map(|&node| {
            cluster
                .node_releases_today(node)
                .find(|it| cluster.is_below_target_patch(*it))
        });
        let furthest_before = today
            .max()
            .filter(|_| furthest_minor_before_task == to)
            .unwrap_or(furthest_minor_before_task.into());
        // A pool with nodes at 1.32 and 1.34, of which those at 1.32 go to 1.35, is done when all of it runs 1.34. If the
        // nodes that stay are as old as those that move, such a condition holds from the start, so they are excluded.
        let is_read = chosen
            .nodes
            .iter()
            .all(|&node| cluster.node_minor_after_steps(node).is_some());
        if !is_read || cluster.has_reached(furthest_before, chosen.lowest_release_after_task(release)) {
            chosen.exclude_nodes_that_keep_version(nodes);
        }
        let lowest = chosen.lowest_release_after_task(release);
        if lowest != release {
            self.may_end_early |= cluster.has_reached(furthest_before, lowest);
            self.of_others.get_or_insert(lowest);
        }
        let excluded = chosen.excluded.iter().map(|it| it.as_argument(script)).collect();
        self.add_condition_excluding(&selector.as_argument(script), excluded, lowest);
    }
}

/// The nodes that one condition of `kubectl skew wait` selects, in a step to the minor `to`, and the selectors that it
/// excludes.
struct SelectedNodes<'c, 'a> {
    cluster: &'c SimulatedCluster<'a>,
    to: Minor,
    nodes: Vec<usize>,
    excluded: Vec<WaitSelector<'a>>,
}

impl<'a> SelectedNodes<'_, 'a> {
    fn misses_step_target(&self, node: usize) -> bool {
        self.cluster.node_minor_after_steps(node).is_none()
            || self.cluster.node_has_not_reached(node, self.to)
    }

    fn nodes_missing_step_target(&self) -> Vec<usize> {
        self.nodes
            .iter()
            .copied()
            .filter(|&node| self.misses_step_target(node))
            .collect()
    }

    /// The lowest release that the selected nodes run after the task. The task takes its own nodes to `task_release`, and
    /// others may stay older.
    fn lowest_release_after_task(&self, task_release: Release) -> Release {
        let cluster = self.cluster;
        let all = self.nodes.iter().filter_map(|&node| {
            if self.misses_step_target(node) {
                cluster.node_release_after_steps(node)
            } else {
                Some(cluster.node_release_to_wait_for(node, self.to))
            }
        });
        cluster
            .least_far_in_plan_direction(all)
            .map_or(task_release, |it| it.truncated_to_precision_of(task_release))
    }

    fn exclude(&mut self, selector: WaitSelector<'a>) {
        self.nodes
            .retain(|&node| !selector.matches(self.cluster.node(node)));
        self.excluded.push(selector);
    }

    /// Excludes from the wait the nodes whose patch version only the vendor chooses.
    fn exclude_nodes_patched_by_vendor(&mut self) {
        let cluster = self.cluster;
        let mut nodes = self.nodes.clone();
        nodes.retain(|&node| {
            cluster.upgrader(node).has_own_patches && cluster.vendor_chooses_patch(Some(node))
        });
        let selector = |node| WaitSelector::of_compute_type(cluster.node(node));
        for alike in split_by_key(&nodes, selector) {
            self.exclude(selector(alike[0]));
        }
    }

    /// Excludes from the wait the NotReady nodes that are not among the `task_nodes`: it would last until they are back.
    fn exclude_other_not_ready_nodes(&mut self, task_nodes: &[usize]) {
        let cluster = self.cluster;
        let pools: BTreeSet<_> = task_nodes.iter().map(|&node| &cluster.node(node).pool).collect();
        let mut down = self.nodes.clone();
        down.retain(|&node| {
            DownReason::of_not_ready_node(cluster.node(node)).is_some() && !task_nodes.contains(&node)
        });
        for node in down.into_iter().take(MOST_NAMES) {
            let own = cluster.node(node);
            if cluster.name_is_stable_during_runbook(node) {
                self.exclude(WaitSelector::Node(&own.name));
            } else if let Some(pool) = own.pool.as_deref().filter(|_| !pools.contains(&own.pool)) {
                self.exclude(WaitSelector::Pool(pool));
            }
        }
    }

    /// Excludes from the wait the selected nodes that keep an older version: by their names, or by the selector of their
    /// pool or group if that matches none of the `task_nodes`.
    fn exclude_nodes_that_keep_version(&mut self, task_nodes: &[usize]) {
        let cluster = self.cluster;
        let is_unread = |&node: &usize| cluster.node_minor_after_steps(node).is_none();
        let groups = split_by_key(&self.nodes_missing_step_target(), |node| {
            (
                &cluster.node(node).pool,
                WaitSelector::lasting_selector_for_node(cluster, node),
            )
        });
        // If each of many tasks named all the other pools, the runbook would grow with the square of their number.
        let are_few = groups.len() <= MOST_NAMES;
        for mut nodes in groups
            .into_iter()
            .filter(|nodes| are_few || nodes.iter().any(is_unread))
        {
            let selector = WaitSelector::lasting_selector_for_node(cluster, nodes[0]);
            let has_names = nodes.len() <= MOST_NAMES
                && (nodes.iter()).all(|node| cluster.name_is_stable_during_runbook(*node) || is_unread(node));
            let is_apart = || {
                !task_nodes
                    .iter()
                    .any(|&node| selector.matches(cluster.node(node)))
            };
            let mut members = selector.selected_nodes(cluster).into_iter();
            if members.all(|node| self.misses_step_target(node)) || !has_names && is_apart() {
                self.exclude(selector);
                continue;
            }
            // No condition can hold for a node without a version, so its name is the lesser evil.
            if !has_names {
                nodes.retain(is_unread);
            }
            for node in nodes.into_iter().take(MOST_NAMES) {
                self.exclude(WaitSelector::Node(&cluster.node(node).name));
            }
        }
    }
}
