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
    /// The verdict that `--target` would give for the minor `to`, with the nodes as they are today.
    pub verdict: Verdict,
    /// The keys of the findings that first appear with this control plane upgrade, sorted.
    pub added: Vec<String>,
    /// The keys of the findings that applied before this control plane upgrade and no longer do after it, sorted.
    pub resolved: Vec<String>,
    /// How many of the findings from before this control plane upgrade still apply after it.
    pub carried: usize,
    pub move_first: Names,
}
