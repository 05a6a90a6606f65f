//! Names the nodes and instances that a finding is about.

use super::numbers::{how_many_items_to_show, list, of};
use crate::inventory::component::Component;
use crate::policy::evidence::{Group, Subject};

/// How many names the detail text of a finding lists before it counts the others. The finding's own lists are never cut.
pub(super) const NAMES: usize = 5;

/// How many instances of a component a finding affects, such as `2 of 6 kubelets`, and whether that number is one.
pub(super) fn affected_count_text_and_is_one(
    component: Component,
    affected_groups: &[Group],
    checked_count: usize,
) -> (String, bool) {
    let out = affected_groups.iter().map(|group| group.count).sum();
    (of(out, checked_count, component.name()), out == 1)
}

pub(super) fn subject_names(subjects: &[Subject]) -> String {
    list(
        subjects
            .iter()
            .take(how_many_items_to_show(subjects.len(), NAMES))
            .map(Subject::name),
        subjects.len(),
    )
}

pub(super) fn join_with_semicolons(parts: impl Iterator<Item = String>) -> String {
    parts.collect::<Vec<_>>().join("; ")
}
