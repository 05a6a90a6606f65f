//! The calls of `kubectl skew wait`, as selectors and releases until they are printed. `selection` chooses the selectors.

use std::collections::{BTreeMap, BTreeSet};

use crate::inventory::release::Release;

/// The flag that makes a wait outlast a restart of the control plane. A new kubelet recreates the pods of its control plane
/// some seconds after it is Ready. If it reports to its own kube-apiserver, the cluster shows nothing of that until the
/// node counts as NotReady, after 50 seconds.
const SETTLE: &str = "--settle 1m";

#[derive(Default)]
pub(super) struct Wait {
    /// The conditions by the selectors that they leave out. `--exclude` holds for a whole call, so each entry is one call.
    conditions: BTreeMap<BTreeSet<String>, Vec<(String, Release)>>,
    /// Whether the wait names a control-plane host that the operator's `--exclude` would hide.
    pub(super) names_excluded_host: bool,
    /// How many nodes move during the wait, which sets its timeout.
    pub(super) nodes: usize,
    /// The most hours that an upgrader of the awaited nodes may take.
    pub(super) hours: usize,
    settles: bool,
    /// Whether the conditions can hold before the task is done: no selector separates its nodes from those that stay.
    pub(super) may_end_early: bool,
    /// The release of a condition, if it is not that of the task but that of nodes that stay.
    pub(super) of_others: Option<Release>,
}

impl Wait {
    pub(super) fn add_condition(&mut self, selector: &str, to: impl Into<Release>) {
        self.add_condition_excluding(selector, BTreeSet::new(), to.into());
    }

    pub(super) fn add_condition_excluding(
        &mut self,
        selector: &str,
        excluded: BTreeSet<String>,
        to: Release,
    ) {
        let (call, condition) = (
            self.conditions.entry(excluded).or_default(),
            (selector.to_owned(), to),
        );
        if !call.contains(&condition) {
            call.push(condition);
        }
    }

    pub(super) fn has_patch(&self) -> bool {
        self.conditions.values().flatten().any(|(_, to)| to.has_patch())
    }

    pub(super) fn is_empty(&self) -> bool {
        self.conditions.is_empty()
    }

    pub(super) fn join(&mut self, other: Self) {
        for (excluded, conditions) in other.conditions {
            self.conditions.entry(excluded).or_default().extend(conditions);
        }
        self.nodes += other.nodes;
        self.hours = self.hours.max(other.hours);
        self.settles |= other.settles;
        self.may_end_early |= other.may_end_early;
        self.of_others = self.of_others.or(other.of_others);
    }

    /// Lets the wait outlast the restart of a control-plane host.
    pub(super) fn outlast_host_restart(&mut self) {
        self.settles = true;
    }

    /// The arguments of each call of `kubectl skew wait`.
    pub(super) fn arguments_per_wait_command(&self) -> impl Iterator<Item = String> {
        self.conditions
            .iter()
            .map(|(excluded, conditions)| self.arguments(conditions, excluded))
    }

    fn arguments(&self, conditions: &[(String, Release)], excluded: &BTreeSet<String>) -> String {
        let conditions = conditions.iter().map(|(selector, to)| format!("{selector}={to}"));
        let excluded = excluded.iter().map(|selector| format!("--exclude {selector}"));
        // The default of two hours is enough for twenty nodes at six minutes each.
        let hours = self.nodes.div_ceil(10).max(self.hours);
        let timeout = (hours > 2).then(|| format!("--timeout {hours}h"));
        let words = conditions
            .chain(excluded)
            .chain(self.settles.then(|| SETTLE.to_owned()));
        words.chain(timeout).collect::<Vec<_>>().join(" ")
    }
}
