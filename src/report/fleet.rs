//! Many clusters: a judgement of each, and the common exit code.

use super::{Judgement, Verdict};

/// The results of a run over several clusters, sorted by cluster name.
#[derive(Clone, Debug)]
pub struct Fleet {
    pub rows: Vec<FleetRow>,
    /// The exit code of the whole run: 0, or 2 if a cluster fails its gate or could not be judged.
    pub exit_code: u8,
}

#[derive(Clone, Debug)]
pub struct FleetRow {
    /// The kubeconfig contexts that lead to the cluster, beginning with the one that was used to read it; or the name of
    /// its dump.
    pub names: Vec<String>,
    /// Whether nothing is left of the cluster's upgrade to the target.
    pub is_done: bool,
    /// Why the cluster could not be judged; `None` if it was judged.
    pub unjudged: Option<String>,
    /// The full result for this cluster, the same as if it had been checked alone.
    pub report: Judgement,
}

impl Fleet {
    /// Collects the clusters' results and decides the exit code. A cluster that could not be checked fails the run,
    /// unless `never_fails` (`--fail-on never`) is set and `--verify` is not.
    pub fn new(rows: Vec<FleetRow>, never_fails: bool) -> Self {
        let fails = |row: &FleetRow| {
            !row.report.gate.passed
                || row.unjudged.is_some() && (!never_fails || row.report.verify_answer().is_some())
        };
        let exit_code = if rows.iter().any(fails) { 2 } else { 0 };
        Self { rows, exit_code }
    }

    /// How many judged clusters have that verdict for the target. Clusters without a target, or already at it, do not
    /// count.
    pub(crate) fn count_clusters_with_verdict(&self, verdict: Verdict) -> usize {
        let of = |row: &&FleetRow| {
            row.report.target.is_some() && row.unjudged.is_none() && row.report.verdict == verdict
        };
        self.rows.iter().filter(of).count()
    }
}
