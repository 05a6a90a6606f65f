//! How gate and agent say that controllers of k0s were not seen. Their callers often read one line, and no report.

use crate::judge::Snapshot;
use crate::render::sentences;
use crate::report::Judgement;
use crate::risks::{Unchecked, Why};

/// A line of an answer or a status, followed by each reason why controllers were not seen.
pub(crate) fn with_unseen(line: &str, report: &Judgement) -> String {
    let unseen = report.unchecked().iter().filter(|it| it.hides_controllers());
    let reasons = unseen.map(|it| report.masker.mask(&sentences::risk::unchecked(it)));
    let parts: Vec<String> = std::iter::once(line.to_owned()).chain(reasons).collect();
    parts.join(" · ")
}

/// For the log: the lists of controllers that failed. The other reasons name hosts, which a log must not.
pub(crate) fn failed_lists(cluster: &Snapshot) -> Vec<String> {
    (cluster.observed.extras.failed.iter())
        .map(|(list, fault)| Unchecked(Why::Failed(*list, fault.clone())))
        .filter(Unchecked::hides_controllers)
        .map(|it| cluster.masker.mask(&sentences::risk::unchecked(&it)))
        .collect()
}
