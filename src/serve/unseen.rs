//! Adds to the messages of the gate server and the agent why controllers of k0s were not seen. Their callers often read
//! only one line, and not the report.

use crate::judge::Snapshot;
use crate::render::sentences;
use crate::report::Judgement;
use crate::risks::{Unchecked, Why};

/// A line of an answer or a status, followed by each reason why controllers of k0s were not seen.
pub(crate) fn append_why_k0s_controllers_are_unseen(line: &str, report: &Judgement) -> String {
    let unseen = report.unchecked().iter().filter(|it| it.hides_controllers());
    let reasons = unseen.map(|it| report.masker.mask(&sentences::risk::unchecked(it)));
    let parts: Vec<String> = std::iter::once(line.to_owned()).chain(reasons).collect();
    parts.join(" · ")
}

/// The log lines for the lists of k0s controllers that could not be read. The other reasons for unseen controllers are
/// left out, because they name hosts, which the log must not contain.
pub(crate) fn controller_list_failures(cluster: &Snapshot) -> Vec<String> {
    (cluster.observed.extras.failed.iter())
        .map(|(list, fault)| Unchecked(Why::Failed(*list, fault.clone())))
        .filter(Unchecked::hides_controllers)
        .map(|it| cluster.masker.mask(&sentences::risk::unchecked(&it)))
        .collect()
}
