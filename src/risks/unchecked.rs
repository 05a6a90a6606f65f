//! What could not be read for the check of drains, or of the controllers of k0s. Unlike a gap, it never changes the
//! verdict.

use crate::inventory::Inventory;
use crate::inventory::extras::{Controller, ExtraList, Extras};
use crate::inventory::read_gap::ReadFault;

/// A check of node drains or of k0s controllers that could not be made, with the reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unchecked(pub(crate) UncheckedReason);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UncheckedReason {
    Failed(ExtraList, ReadFault),
    /// This many PodDisruptionBudgets were not matched with their pods. Only a file saved by an earlier release of this
    /// tool has this reason.
    TooManyBudgets(usize),
    /// This many namespaces with several PodDisruptionBudgets were not searched for pods that two of them select. Only a
    /// file saved by an earlier release of this tool has this reason.
    TooManyNamespaces(usize),
    /// The check of node drains was requested, and the input is a dump without PodDisruptionBudgets.
    NoBudgets,
    NoControlNodes,
    /// There are several `ControlNode`s, and no Lease shows which of them run.
    NoControllerLeases,
    /// These k0s controllers run, and nothing shows their version.
    NoControllerVersion(Vec<String>),
}

impl Unchecked {
    /// What was not checked: `drains` or `k0sControllers`.
    pub fn subject(&self) -> &'static str {
        if self.is_about_drains() {
            "drains"
        } else {
            "k0sControllers"
        }
    }

    /// Whether the skipped check leaves unknown the versions of k0s controllers that exist or may exist. That is not so for
    /// a cluster without any `ControlNode`, which has no versions to read.
    pub(crate) fn leaves_k0s_controller_versions_unknown(&self) -> bool {
        !self.is_about_drains() && self.0 != UncheckedReason::NoControlNodes
    }

    pub fn is_about_drains(&self) -> bool {
        matches!(
            self.0,
            UncheckedReason::Failed(ExtraList::Budgets | ExtraList::BudgetPods, _)
                | UncheckedReason::TooManyBudgets(_)
                | UncheckedReason::TooManyNamespaces(_)
                | UncheckedReason::NoBudgets
        )
    }
}

/// The checks of node drains and of k0s controllers that could not be made, each with its reason.
pub(crate) fn skipped_checks(inventory: &Inventory, is_drain_check_requested: bool) -> Vec<Unchecked> {
    let extras = &inventory.extras;
    let mut all = checks_skipped_for_missing_lists(extras, is_drain_check_requested);
    if all.iter().all(Unchecked::is_about_drains) {
        all.extend(why_k0s_controllers_are_unchecked(inventory, &extras.controllers).map(Unchecked));
    }
    all
}

/// Why drains cannot be checked in full; empty if they can.
pub(crate) fn reasons_drain_check_is_incomplete(extras: &Extras) -> impl Iterator<Item = Unchecked> {
    checks_skipped_for_missing_lists(extras, true)
        .into_iter()
        .filter(Unchecked::is_about_drains)
}

fn checks_skipped_for_missing_lists(extras: &Extras, is_drain_check_requested: bool) -> Vec<Unchecked> {
    let failed = extras
        .failed
        .iter()
        .map(|(list, fault)| UncheckedReason::Failed(*list, fault.clone()));
    let others = [
        (extras.unfollowed_budgets > 0).then_some(UncheckedReason::TooManyBudgets(extras.unfollowed_budgets)),
        (extras.unlisted_namespaces > 0)
            .then_some(UncheckedReason::TooManyNamespaces(extras.unlisted_namespaces)),
        (is_drain_check_requested && extras.budgets.is_none()).then_some(UncheckedReason::NoBudgets),
    ];
    failed
        .chain(others.into_iter().flatten())
        .map(Unchecked)
        .collect()
}

fn why_k0s_controllers_are_unchecked(
    inventory: &Inventory,
    controllers: &[Controller],
) -> Option<UncheckedReason> {
    if inventory.hosted.is_some() {
        return None;
    }
    if controllers.is_empty() {
        let distribution = inventory.distribution.as_ref();
        let are_expected = distribution.is_some_and(|it| it.platform.spec().has_control_nodes);
        return are_expected.then_some(UncheckedReason::NoControlNodes);
    }
    // A single controller may have no Lease, and `/version` is its version.
    if controllers.len() == 1 {
        return None;
    }
    if controllers.iter().all(|it| it.is_live.is_none()) {
        return Some(UncheckedReason::NoControllerLeases);
    }
    let unknown = controllers
        .iter()
        .filter(|it| it.is_live == Some(true) && !it.has_apiserver_among(&inventory.instances));
    let names: Vec<String> = unknown.map(|it| it.name.clone()).collect();
    (!names.is_empty()).then_some(UncheckedReason::NoControllerVersion(names))
}
