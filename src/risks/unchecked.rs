//! What could not be read for the check of drains, or of the controllers of k0s. Unlike a gap, it never changes the
//! verdict.

use crate::inventory::Inventory;
use crate::inventory::extras::{Controller, ExtraList, Extras};
use crate::inventory::read_gap::ReadFault;

/// Something that was not checked, with the reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unchecked(pub(crate) Why);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Why {
    Failed(ExtraList, ReadFault),
    /// This many budgets were not matched with their pods. Only a saved file of an earlier release has this reason.
    TooManyBudgets(usize),
    /// This many namespaces with several budgets were not searched for pods that two budgets select. Only a saved file of
    /// an earlier release has this reason.
    TooManyNamespaces(usize),
    /// The check of drains was requested, and the input is a dump without budgets.
    NoBudgets,
    NoControlNodes,
    /// There are several `ControlNode`s, and no Lease shows which of them run.
    NoControllerLeases,
    /// These controllers run, and nothing shows their version.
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

    /// Whether there are controllers of k0s, or may be, whose versions were not read. A cluster without any
    /// `ControlNode` has none that could be.
    pub(crate) fn hides_controllers(&self) -> bool {
        !self.is_about_drains() && self.0 != Why::NoControlNodes
    }

    pub fn is_about_drains(&self) -> bool {
        matches!(
            self.0,
            Why::Failed(ExtraList::Budgets | ExtraList::BudgetPods, _)
                | Why::TooManyBudgets(_)
                | Why::TooManyNamespaces(_)
                | Why::NoBudgets
        )
    }
}

/// Everything that was not checked. `needs_drains` is whether the user asked for the check of drains.
pub(crate) fn unchecked(inventory: &Inventory, needs_drains: bool) -> Vec<Unchecked> {
    let extras = &inventory.extras;
    let mut all = unchecked_in_extras(extras, needs_drains);
    if all.iter().all(Unchecked::is_about_drains) {
        all.extend(why_controllers_are_unchecked(inventory, &extras.controllers).map(Unchecked));
    }
    all
}

/// Why drains cannot be checked in full; empty if they can.
pub(crate) fn unchecked_drains(extras: &Extras) -> impl Iterator<Item = Unchecked> {
    unchecked_in_extras(extras, true)
        .into_iter()
        .filter(Unchecked::is_about_drains)
}

fn unchecked_in_extras(extras: &Extras, needs_drains: bool) -> Vec<Unchecked> {
    let failed = extras
        .failed
        .iter()
        .map(|(list, fault)| Why::Failed(*list, fault.clone()));
    let others = [
        (extras.unfollowed_budgets > 0).then_some(Why::TooManyBudgets(extras.unfollowed_budgets)),
        (extras.unlisted_namespaces > 0).then_some(Why::TooManyNamespaces(extras.unlisted_namespaces)),
        (needs_drains && extras.budgets.is_none()).then_some(Why::NoBudgets),
    ];
    failed
        .chain(others.into_iter().flatten())
        .map(Unchecked)
        .collect()
}

fn why_controllers_are_unchecked(inventory: &Inventory, controllers: &[Controller]) -> Option<Why> {
    if inventory.hosted.is_some() {
        return None;
    }
    if controllers.is_empty() {
        let distribution = inventory.distribution.as_ref();
        let are_expected = distribution.is_some_and(|it| it.platform.spec().has_control_nodes);
        return are_expected.then_some(Why::NoControlNodes);
    }
    // A single controller may have no Lease, and `/version` is its version.
    if controllers.len() == 1 {
        return None;
    }
    if controllers.iter().all(|it| it.is_live.is_none()) {
        return Some(Why::NoControllerLeases);
    }
    let unknown = controllers
        .iter()
        .filter(|it| it.is_live == Some(true) && !it.has_apiserver_among(&inventory.instances));
    let names: Vec<String> = unknown.map(|it| it.name.clone()).collect();
    (!names.is_empty()).then_some(Why::NoControllerVersion(names))
}
