//! A test case before it is written, and the names of the suites.

pub(super) struct Case {
    pub(super) name: String,
    pub(super) outcome: Outcome,
    pub(super) output: Vec<String>,
    pub(super) object: Option<String>,
}

pub(super) enum Outcome {
    Passed,
    Failed { kind: String, message: String },
    NotAssessed { message: String },
    Skipped { message: String },
}

/// The suite about the cluster as a whole.
pub(super) const VERDICT: &str = "verdict";

/// How many names the case of a hop lists.
pub(super) const NAMES: usize = 20;

/// The suite with the kubelet and the kube-proxy of each node.
pub(super) const PAIRS: &str = "kubelet and kube-proxy";

pub(super) const PATH: &str = "upgrade path";

pub(super) const GAPS: &str = "not assessed";

/// The suite with findings about neither a node nor an instance.
pub(super) const REST: &str = "policy";
