//! What the view needs from the surrounding program: judgements and files.

use std::path::Path;
use std::sync::Arc;

use crate::inventory::assumption::Assumption;
use crate::plan::steps::Step;
use crate::policy::question::Target;
use crate::render::Format;
use crate::report::Judgement;

/// A request for a report.
#[derive(Clone, Debug, Default)]
pub struct Ask<'a> {
    /// The target; `None` for today.
    pub target: Option<Target>,
    /// The assumptions, in order.
    pub assume: &'a [Assumption],
    /// The plan steps that count as done.
    pub done: &'a [Step],
}

/// Judges one state of a cluster, with the assumptions and the finished steps. Any thread may call it.
pub type Judging = Arc<dyn Fn(&Ask<'_>) -> Result<Judgement, String> + Send + Sync>;

/// The result of writing a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Written {
    Done,
    /// The file exists, and replacing it was not allowed.
    Exists,
}

/// The program around the full-screen view, which judges the cluster and writes files for it.
pub trait Host {
    /// The result of reading the cluster again.
    type Fresh: Send + 'static;

    /// The function that judges the cluster as it was last read.
    fn judging(&self) -> Judging;

    /// Writes a judgement to a file, whole or not at all.
    fn export(
        &mut self,
        judgement: &Judgement,
        format: Format,
        path: &Path,
        replace: bool,
    ) -> Result<Written, String>;

    /// Writes names of nodes to a file, whole or not at all: one on each line, as for `--rollout-file`.
    fn export_names(&mut self, names: &[String], path: &Path, replace: bool) -> Result<Written, String>;

    /// Uses the result of a new read from now on.
    fn replace(&mut self, fresh: Self::Fresh) -> Result<(), String>;
}
