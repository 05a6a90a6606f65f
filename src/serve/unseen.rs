//! Adds to the messages of the gate server and the agent why controllers of k0s were not seen. Their callers often read
//! only one line, and not the report.

use crate::judge::Snapshot;
use crate::render::sentences;
use crate::report::Judgement;
use crate::risks::{Unchecked, UncheckedReason};

/// Appends to a one-line message each reason why the controllers of a k0s cluster could not be found.
pub(crate) fn append_why_k0s_controllers_are_missing(message: &str, report: &Judgement) -> String {
    let unseen = report
        .unchecked()
        .iter()
        .filter(|it| it.leaves_k0s_controller_versions_unknown());
    let reasons = unseen.map(|it| {
        report
            .masker
            .mask(&sentences::risk::what_was_not_checked_and_why(it))
    });
    let parts: Vec<String> = std::iter::once(message.to_owned()).chain(reasons).collect();
    parts.join(" · ")
}

/// A log line for each list of k0s controllers that could not be read. Other reasons why controllers are missing are left
/// out, because they name hosts, which the log must not contain.
pub(crate) fn log_lines_for_failed_k0s_lists(cluster: &Snapshot) -> Vec<String> {
    (cluster.observed.extras.failed.iter())
        .map(|(list, fault)| Unchecked(UncheckedReason::Failed(*list, fault.clone())))
        .filter(Unchecked::leaves_k0s_controller_versions_unknown)
        .map(|it| {
            cluster
                .masker
                .mask(&sentences::risk::what_was_not_checked_and_why(&it))
        })
        .collect()
}
