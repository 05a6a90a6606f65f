//! Counts the kube-proxies of each pool by minor during the steps of a plan. Checks count pods, because the names of a
//! workload's pods change with every update.

use std::collections::{BTreeMap, BTreeSet};

use crate::inventory::Workload;
use crate::inventory::version::Minor;
use crate::plan::steps::{Step, StepKind};
use crate::report::Report;

/// What a kube-proxy is upgraded with.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Unit<'a> {
    Node(&'a str),
    Workload(&'a Workload),
}

/// The pods that are counted together.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Group<'a> {
    /// `None` for the nodes outside of pools.
    Pool(Option<&'a str>),
    /// Pods without a listed node.
    Stray,
}

/// The name, the group and the minor of a pod. The minor is `None` if it is unread.
type Pod<'a> = (&'a str, Group<'a>, Option<Minor>);

#[derive(Default)]
pub(super) struct KubeProxies<'a> {
    pods: BTreeMap<Unit<'a>, Vec<Pod<'a>>>,
    counts: BTreeMap<Group<'a>, BTreeMap<Option<Minor>, usize>>,
    /// Unread static pods are not counted, because a roll may or may not make them readable.
    uncounted: BTreeMap<Group<'a>, Vec<&'a str>>,
}

impl<'a> KubeProxies<'a> {
    pub(super) fn of(report: &'a Report) -> Self {
        let judged = report.nodes.iter().filter(|row| !row.is_virtual && !row.excluded);
        let listed = judged.flat_map(|row| {
            let group = Group::Pool(row.pool.as_deref());
            row.kube_proxy
                .iter()
                .map(move |pod| (pod, row.name.as_str(), group))
        });
        let stray = report.stray_kube_proxies.iter();
        let stray = stray.map(|it| (&it.proxy, it.node.as_deref().unwrap_or_default(), Group::Stray));
        let mut all = Self::default();
        for (pod, node, group) in listed.chain(stray) {
            if pod.workload.is_none() && pod.minor.is_none() {
                all.uncounted.entry(group).or_default().push(&pod.pod);
                continue;
            }
            let unit = pod.workload.as_ref().map_or(Unit::Node(node), Unit::Workload);
            all.pods
                .entry(unit)
                .or_default()
                .push((&pod.pod, group, pod.minor));
            *all.counts.entry(group).or_default().entry(pod.minor).or_default() += 1;
        }
        all
    }

    /// The static pods of the node that are newer than `minor`.
    pub(super) fn static_above(&self, node: &'a str, minor: Minor) -> impl Iterator<Item = &'a str> {
        let pods = self.pods.get(&Unit::Node(node)).into_iter().flatten();
        pods.filter_map(move |&(name, _, own)| (own > Some(minor)).then_some(name))
    }

    /// Applies a step, and returns the groups of the pods that it moves.
    pub(super) fn take(&mut self, step: &'a Step) -> BTreeSet<Group<'a>> {
        let nodes = step.nodes.iter().filter(|_| step.kind != StepKind::KubeProxy);
        let nodes = nodes.map(|node| Unit::Node(node));
        let mut groups = BTreeSet::new();
        for unit in nodes.chain(step.workloads.iter().map(Unit::Workload)) {
            for (_, group, minor) in self.pods.get_mut(&unit).into_iter().flatten() {
                let counts = self.counts.entry(*group).or_default();
                *counts.entry(minor.replace(step.to)).or_default() -= 1;
                *counts.entry(*minor).or_default() += 1;
                groups.insert(*group);
            }
        }
        groups
    }

    pub(super) fn uncounted(&self, group: Group<'a>) -> &[&'a str] {
        self.uncounted.get(&group).map_or(&[], Vec::as_slice)
    }

    /// How many pods of the group are unread or have not reached a minor.
    pub(super) fn left(&self, group: Group<'a>, has_reached: impl Fn(Minor) -> bool) -> usize {
        let counts = self.counts.get(&group).into_iter().flatten();
        let short = counts.filter(|(minor, _)| !minor.is_some_and(&has_reached));
        short.map(|(_, pods)| pods).sum()
    }
}
