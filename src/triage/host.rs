//! What the view needs from the surrounding program: judgements and files.

use std::path::Path;
use std::sync::Arc;

use crate::inventory::assumption::Assumption;
use crate::plan::steps::Step;
use crate::policy::question::Target;
use crate::render::Format;
use crate::report::Judgement;

/// The parameters of a report that the full-screen view asks for.
#[derive(Clone, Debug, Default)]
pub struct ReportRequest<'a> {
    /// The version to upgrade to; `None` checks the cluster as it is today.
    pub target: Option<Target>,
    /// The versions to assume, as with `--assume`, in order.
    pub assume: &'a [Assumption],
    /// The steps of the upgrade plan to simulate: the report is on the cluster as it would be after them.
    pub done: &'a [Step],
}

/// A function that computes the requested report from one snapshot of a cluster. Any thread may call it.
pub type ReportFn = Arc<dyn Fn(&ReportRequest<'_>) -> Result<Judgement, String> + Send + Sync>;

/// The result of writing a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteOutcome {
    Done,
    /// The file exists, and replacing it was not allowed.
    Exists,
}

/// The program around the full-screen view, which judges the cluster and writes files for it.
pub trait ViewBackend {
    /// The data of the cluster that a new read returns.
    type ClusterData: Send + 'static;

    /// The function that computes reports on the cluster as it was last read.
    fn report_function(&self) -> ReportFn;

    /// Writes a report to a file, whole or not at all. An existing file is replaced only if `may_overwrite` is set.
    fn export_report(
        &mut self,
        judgement: &Judgement,
        format: Format,
        path: &Path,
        may_overwrite: bool,
    ) -> Result<WriteOutcome, String>;

    /// Writes names of nodes to a file, whole or not at all: one on each line, as for `--rollout-file`.
    fn export_node_names(
        &mut self,
        names: &[String],
        path: &Path,
        may_overwrite: bool,
    ) -> Result<WriteOutcome, String>;

    /// Replaces the cluster's data with newly read data, which all later reports are computed from.
    fn replace_snapshot(&mut self, snapshot: Self::ClusterData) -> Result<(), String>;
}
