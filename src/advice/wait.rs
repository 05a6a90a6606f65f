//! The calls of `kubectl skew wait`, as selectors and releases until they are printed. `selection` chooses the selectors.

use std::collections::{BTreeMap, BTreeSet};

use crate::inventory::release::Release;

/// The flag that makes a wait outlast a restart of the control plane. A new kubelet recreates the pods of its control plane
/// some seconds after it is Ready. If it reports to its own kube-apiserver, the cluster shows nothing of that until the
/// node counts as NotReady, after 50 seconds.
const SETTLE: &str = "--settle 1m";

#[derive(Default)]
pub(super) struct WaitCommands {
    /// The conditions, as selector and release, grouped by the selectors that they `--exclude`. That flag holds for a whole
    /// command, so each entry is one `kubectl skew wait`.
    conditions: BTreeMap<BTreeSet<String>, Vec<(String, Release)>>,
    /// Whether the wait names a control-plane host that the operator's `--exclude` would hide.
    pub(super) names_excluded_host: bool,
    /// How many nodes move during the wait, which sets its timeout.
    pub(super) nodes: usize,
    /// The longest timeout, in hours, that the upgrade tool of any awaited node needs.
    pub(super) hours: usize,
    settles: bool,
    /// Whether the wait can end before the task is done, because no selector separates the task's nodes from those that
    /// keep their version.
    pub(super) may_end_early: bool,
    /// The release that `kubectl skew wait` asks for in place of the one that the task installs, if its selector also
    /// matches nodes that keep their version.
    pub(super) of_others: Option<Release>,
}

impl WaitCommands {
    pub(super) fn add_condition(&mut self, selector: &str, to: impl Into<Release>) {
        self.add_condition_excluding(selector, BTreeSet::new(), to.into());
    }

    pub(super) fn add_condition_excluding(
        &mut self,
        selector: &str,
        excluded_selectors: BTreeSet<String>,
        to: Release,
    ) {
        let (call, condition) = (
            self.conditions.entry(excluded_selectors).or_default(),
            (selector.to_owned(), to),
        );
        if !call.contains(&condition) {
            call.push(condition);
        }
    }

    pub(super) fn asks_for_a_patch(&self) -> bool {
        self.conditions.values().flatten().any(|(_, to)| to.has_patch())
    }

    pub(super) fn awaits(&self, selector: &str) -> bool {
        self.conditions.values().flatten().any(|(own, _)| own == selector)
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
    pub(super) fn add_settle_time_for_host_restart(&mut self) {
        self.settles = true;
    }

    /// The arguments of each call of `kubectl skew wait`.
    pub(super) fn arguments_per_wait_command(&self) -> impl Iterator<Item = String> {
        self.conditions
            .iter()
            .map(|(excluded, conditions)| self.arguments_of_one_command(conditions, excluded))
    }

    fn arguments_of_one_command(
        &self,
        conditions: &[(String, Release)],
        excluded: &BTreeSet<String>,
    ) -> String {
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
