//! Counts for the lists, computed once for each report: the pools with their nodes, and the widths of columns.

use std::collections::BTreeMap;

use foldhash::{HashMap, HashSet};
use unicode_width::UnicodeWidthStr as _;

use super::why::{BlockReasons, NodesWithPairSkewOrRisk};
use crate::inventory::release::Release;
use crate::inventory::version::{Minor, Version};
use crate::plan::steps::StepKind;
use crate::render::escape::visible;
use crate::render::patch::{self, TargetPatch};
use crate::render::{node_rows, sentences};
use crate::report::{CellState, Judgement, NodeRow, PoolRow};

pub(super) const NAMES: usize = 8;
/// The most nodes, waivers or kubelet/kube-proxy skew findings that the details list one by one. More are only counted.
pub(super) const MAX_NAMED: usize = 3;

#[derive(Debug)]
pub(super) struct ReportTables {
    pub(super) report: Judgement,
    /// The pools: those with the worst skew states first, then those with the oldest kubelets, then by name.
    pub(super) pools: Vec<PoolSummary>,
    /// The indexes of the report's nodes: those with the worst skew states first, and then those with the oldest
    /// kubelets.
    pub(super) order: Vec<usize>,
    pub(super) widths: ColumnWidths,
    /// The pool name that is shown for the nodes without a pool.
    pub(super) no_pool_label: &'static str,
    /// The domain that the names of all nodes share, which the lists leave out.
    domain: String,
}

#[derive(Debug)]
pub(super) struct PoolSummary {
    pub(super) row: PoolRow,
    /// The pool's name as it is shown; the nodes without a pool have one too.
    pub(super) name: String,
    pub(super) why: BlockReasons,
    /// The pool's nodes, as indexes in the report's nodes.
    pub(super) nodes: Vec<usize>,
    pub(super) not_ready: usize,
    /// How many of the pool's kubelets run each release; `None` unless the target is a patch.
    pub(super) patches: Option<BTreeMap<Option<Release>, usize>>,
    /// The most frequent kubelet minor; if two are equally frequent, the newer.
    pub(super) majority: Option<Minor>,
    /// How many of the pool's kubelets run an older minor version than its most frequent one (`majority`).
    pub(super) stragglers: usize,
    /// How many of the pool's nodes need an upgrade for the target.
    pub(super) to_upgrade: usize,
}

/// The width of the widest text in each column.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ColumnWidths {
    pub(super) node: usize,
    pub(super) pool: usize,
    pub(super) kubelet: usize,
    pub(super) kube_proxy: usize,
    pub(super) status: usize,
    pub(super) zone: usize,
}

impl ReportTables {
    pub(super) fn new(report: Judgement) -> Self {
        let rows = patch::pools_with_patch_step_numbers(&report);
        let places = rows
            .iter()
            .enumerate()
            .map(|(place, row)| (row.name.as_deref(), place));
        let places: HashMap<Option<&str>, usize> = places.collect();
        let mut members = vec![Vec::new(); rows.len()];
        let no_pool_label = node_rows::label_for_nodes_without_pool(&report.nodes);
        let domain =
            node_rows::common_dns_suffix(report.nodes.iter().map(|node| node.name.as_str())).to_owned();
        let mut widths = ColumnWidths::default();
        let order = node_indexes_worst_first(&report.nodes);
        for &index in &order {
            let node = &report.nodes[index];
            if let Some(place) = places.get(&node.pool.as_deref()) {
                members[*place].push(index);
            }
            widths.widen_for_node(node, &domain, no_pool_label);
        }
        let (upgraded, named) = (
            nodes_to_upgrade(&report),
            NodesWithPairSkewOrRisk::from_report(&report),
        );
        let pools = rows.into_iter().zip(members);
        let mut pools: Vec<PoolSummary> = pools
            .map(|(row, nodes)| {
                let why =
                    BlockReasons::of_nodes(&report, nodes.iter().map(|index| &report.nodes[*index]), &named);
                let name = row.name.as_deref().unwrap_or(no_pool_label).to_owned();
                PoolSummary::new((row, name, why), nodes, &report, &upgraded)
            })
            .collect();
        pools.sort_by_key(|pool| {
            let states = std::iter::once(pool.row.now).chain(pool.row.hops.iter().copied());
            let states: Vec<CellState> = states.collect();
            let oldest = pool.row.kubelets.keys().next().copied();
            let is_below = |patch: TargetPatch<'_>| {
                pool.nodes
                    .iter()
                    .any(|index| patch.is_needed_by_node(&report.nodes[*index]))
            };
            let has_patch = !TargetPatch::if_control_plane_runs_its_minor(&report).is_some_and(is_below);
            (
                states.iter().min().copied(),
                states,
                has_patch,
                oldest,
                pool.stragglers == 0,
            )
        });
        Self {
            report,
            pools,
            order,
            widths,
            no_pool_label,
            domain,
        }
    }

    /// The patch version to upgrade to, if the target has one, such as 1.36.5. `None` in a report with what-ifs or
    /// previewed plan steps, because they assume only minor versions.
    pub(super) fn target_patch_version(&self) -> Option<TargetPatch<'_>> {
        TargetPatch::if_control_plane_runs_its_minor(&self.report).filter(|_| self.report.assumed.is_empty())
    }

    /// The names of those of these nodes that run an older version than the target's patch version, such as 1.36.5.
    pub(super) fn node_names_below_target_patch(&self, node_indexes: &[usize]) -> Vec<&str> {
        let (patch, rows) = (
            self.target_patch_version(),
            node_indexes.iter().map(|index| &self.report.nodes[*index]),
        );
        let below = rows.filter(|row| patch.is_some_and(|patch| patch.is_needed_by_node(row)));
        below.map(|row| row.name.as_str()).collect()
    }

    /// The name of a node without the domain that all share.
    pub(super) fn node_name_without_shared_domain<'a>(&self, node: &'a NodeRow) -> &'a str {
        node.name.strip_suffix(&self.domain).unwrap_or(&node.name)
    }

    /// The names of a few nodes without their domain ("a, b, c"), or the number of more nodes ("4 nodes").
    pub(super) fn short_node_names_or_count(&self, nodes: &[&str]) -> String {
        if nodes.len() > MAX_NAMED {
            return sentences::count_with_noun(nodes.len(), "node");
        }
        let short = nodes
            .iter()
            .map(|name| name.strip_suffix(&self.domain).unwrap_or(name));
        short.collect::<Vec<_>>().join(", ")
    }

    pub(super) fn find_pool(&self, name: Option<&str>) -> Option<&PoolSummary> {
        self.pools.iter().find(|pool| pool.row.name.as_deref() == name)
    }

    /// Groups the nodes of a pool that `is_shown` accepts by their kubelet and kube-proxy versions. The group with the
    /// worst node comes first.
    pub(super) fn group_nodes_by_versions(
        &self,
        pool: &PoolSummary,
        is_shown: impl Fn(&NodeRow) -> bool,
    ) -> Vec<VersionGroup> {
        let mut pairs: Vec<VersionGroup> = Vec::new();
        let mut places: BTreeMap<KubeletAndProxyVersions, usize> = BTreeMap::new();
        for &index in &pool.nodes {
            let node = &self.report.nodes[index];
            if !is_shown(node) {
                continue;
            }
            let key = KubeletAndProxyVersions {
                kubelet: node_rows::kubelet_version_text(node).to_owned(),
                kube_proxy: node_rows::kube_proxy_versions_text(node).into_owned(),
            };
            let place = *places.entry(key.clone()).or_insert_with(|| {
                pairs.push(VersionGroup {
                    versions: key,
                    nodes: Vec::new(),
                });
                pairs.len() - 1
            });
            pairs[place].nodes.push(index);
        }
        pairs
    }
}

/// The indexes of the nodes in the report's order, the worst skew states first, but with the oldest versions first among
/// nodes with the same states. The report sorts those by pool and name, which hides a node that is older than the others.
fn node_indexes_worst_first(nodes: &[NodeRow]) -> Vec<usize> {
    let states = |index: &usize| {
        let node = &nodes[*index];
        std::iter::once(&node.now)
            .chain(node.hops.iter())
            .map(|cell| cell.state)
    };
    let mut order: Vec<usize> = (0..nodes.len()).collect();
    for alike in order.chunk_by_mut(|one, other| states(one).eq(states(other))) {
        alike.sort_by_cached_key(|index| {
            let node = &nodes[*index];
            let version = node
                .kubelet
                .version
                .as_deref()
                .and_then(|raw| raw.parse::<Version>().ok());
            let proxy = node.kube_proxy.iter().filter_map(|proxy| proxy.minor).min();
            (version.map(|version| version.release()), proxy.is_none(), proxy)
        });
    }
    order
}

/// The nodes that the plan upgrades; without a plan, those that must be upgraded first.
fn nodes_to_upgrade(report: &Judgement) -> HashSet<&str> {
    let lists: Vec<&[String]> = match report.plan_including_patch_steps() {
        Some(plan) => {
            let steps = plan.steps.iter().filter(|step| step.kind == StepKind::Kubelets);
            steps.map(|step| &step.nodes[..]).collect()
        }
        None => report
            .path
            .last()
            .map(|hop| &hop.move_first[..])
            .into_iter()
            .collect(),
    };
    lists.into_iter().flatten().map(String::as_str).collect()
}

impl PoolSummary {
    fn new(
        (pool_row, shown_name, block_reasons): (PoolRow, String, BlockReasons),
        node_indexes: Vec<usize>,
        report: &Judgement,
        names_of_nodes_to_upgrade: &HashSet<&str>,
    ) -> Self {
        let all = &report.nodes;
        let read = pool_row
            .kubelets
            .iter()
            .filter_map(|(minor, count)| Some(((*minor)?, *count)));
        let majority = read
            .clone()
            .max_by_key(|(minor, count)| (*count, *minor))
            .map(|(minor, _)| minor);
        let is_behind = |minor: Minor| majority.is_some_and(|majority| minor < majority);
        Self {
            not_ready: node_indexes
                .iter()
                .filter(|&&index| all[index].ready == Some(false))
                .count(),
            stragglers: read
                .filter(|(minor, _)| is_behind(*minor))
                .map(|(_, count)| count)
                .sum(),
            majority,
            patches: TargetPatch::if_control_plane_runs_its_minor(report)
                .map(|patch| patch.count_kubelets_by_release(node_indexes.iter().map(|&index| &all[index]))),
            to_upgrade: (node_indexes.iter())
                .filter(|&&index| names_of_nodes_to_upgrade.contains(all[index].name.as_str()))
                .count(),
            nodes: node_indexes,
            row: pool_row,
            name: shown_name,
            why: block_reasons,
        }
    }
}

/// The versions of a node's kubelet and kube-proxy, as they are shown.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct KubeletAndProxyVersions {
    pub(super) kubelet: String,
    pub(super) kube_proxy: String,
}

/// Nodes of a pool with the same versions of kubelet and kube-proxy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct VersionGroup {
    pub(super) versions: KubeletAndProxyVersions,
    /// The nodes that run these versions, as indexes in the report's nodes.
    pub(super) nodes: Vec<usize>,
}

/// Removes the vendor's suffix from each of these comma-separated versions, for a table cell. The details of a node show
/// them whole.
pub(super) fn without_vendor_suffixes(versions: &str) -> String {
    let releases: Vec<&str> = versions
        .split(',')
        .map(node_rows::version_without_vendor_suffix)
        .collect();
    releases.join(",")
}

impl ColumnWidths {
    fn widen_for_node(&mut self, node: &NodeRow, domain_suffix: &str, no_pool_label: &str) {
        let grow = |width: &mut usize, text: &str| *width = (*width).max(visible(text).width());
        grow(
            &mut self.node,
            node.name.strip_suffix(domain_suffix).unwrap_or(&node.name),
        );
        grow(&mut self.pool, node.pool.as_deref().unwrap_or(no_pool_label));
        grow(&mut self.status, node_rows::node_status_text(node));
        grow(
            &mut self.kubelet,
            without_vendor_suffixes(node_rows::kubelet_version_text(node)).as_str(),
        );
        grow(
            &mut self.kube_proxy,
            &without_vendor_suffixes(&node_rows::kube_proxy_versions_text(node)),
        );
        grow(&mut self.zone, node.zone.as_deref().unwrap_or("-"));
    }
}
