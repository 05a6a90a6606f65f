//! Names the nodes and instances that a finding is about.

use super::numbers::{count_of_items_to_list, list, of};
use crate::inventory::component::Component;
use crate::policy::evidence::{Group, Subject};

/// How many names a detail lists before it counts the others. The lists of a finding are always complete.
pub(super) const NAMES: usize = 5;

/// How many instances of a component a finding affects, such as `2 of 6 kubelets`, and whether that number is one.
pub(super) fn count_affected(component: Component, groups: &[Group], judged: usize) -> (String, bool) {
    let out = groups.iter().map(|group| group.count).sum();
    (of(out, judged, component.name()), out == 1)
}

pub(super) fn subject_names(subjects: &[Subject]) -> String {
    list(
        subjects
            .iter()
            .take(count_of_items_to_list(subjects.len(), NAMES))
            .map(Subject::name),
        subjects.len(),
    )
}

pub(super) fn join_with_semicolons(parts: impl Iterator<Item = String>) -> String {
    parts.collect::<Vec<_>>().join("; ")
}
