//! A hop of the path with its findings.

use crate::inventory::version::Minor;
use crate::plan::names::Names;
use crate::policy::verdict::Verdict;

/// One control plane upgrade on the path to the target, with its verdict and the findings that change there.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PathHop {
    pub from: Minor,
    pub to: Minor,
    /// The verdict that `--target` with that minor would have, with the nodes as they are today.
    pub verdict: Verdict,
    /// The keys of the findings that are new at this hop, sorted.
    pub added: Vec<String>,
    /// Keys of findings that no longer apply, sorted.
    pub resolved: Vec<String>,
    /// How many earlier findings still apply.
    pub carried: usize,
    pub move_first: Names,
}
