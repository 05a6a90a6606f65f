//! A parsed request of the gate server or the agent, and the steps that answer it: read, [`judge`] and render.

use std::io::Read;

use crate::collect::dump::DumpError;
use crate::judge::{Error, Options, Snapshot, SnapshotFailure, SnapshotOrigin, SnapshotRequest, judge};
use crate::render::{Format, Style};
use crate::report::Judgement;

/// A function that parses the name and value pairs of a URL query, for a kubeconfig context or else the default cluster.
type ParseQuery = dyn Fn(&[(String, String)], Option<&str>) -> Result<ReportRequest, Error> + Send + Sync;

/// The functions that the command-line layer passes to the server and the agent: one parses query parameters as if they
/// were flags, and one writes a log line.
pub(crate) struct CliCallbacks {
    pub(crate) parse: Box<ParseQuery>,
    pub(crate) log: fn(&str),
}

impl CliCallbacks {
    pub(crate) fn parse_report_request(
        &self,
        query: &[(String, String)],
        kube_context: Option<&str>,
    ) -> Result<ReportRequest, ReportFailure> {
        (self.parse)(query, kube_context)
            .map_err(|error| ReportFailure::new(ReportFailureKind::Request, &error))
    }

    pub(crate) fn log(&self, line: &str) {
        (self.log)(line);
    }
}

/// A parsed request for a report: which cluster to read, the options of the check, and the output format.
#[derive(Clone, Debug)]
pub(crate) struct ReportRequest {
    pub(crate) reading: SnapshotRequest,
    pub(crate) options: Options,
    pub(crate) style: Style,
    /// The output format of the report, if the caller chose one.
    pub(crate) format: Option<Format>,
}

impl ReportRequest {
    /// Whether both requests need the same data from the same cluster, so that one read of it serves both.
    pub(crate) fn needs_same_cluster_data(&self, other: &Self) -> bool {
        // The context is the only connection flag that a request can set.
        let context = |question: &Self| match &question.reading.origin {
            SnapshotOrigin::Live { connect, .. } => connect.context.clone(),
            SnapshotOrigin::Files(_) | SnapshotOrigin::Example(_) => None,
        };
        context(self) == context(other) && self.reading.scope == other.reading.scope
    }

    pub(crate) fn read_dump(&self, dump: Box<dyn Read + '_>) -> Result<Snapshot, ReportFailure> {
        Snapshot::from_dump_stream(dump, &self.reading.scope).map_err(|error| {
            let kind = match error {
                DumpError::Endless { .. } | DumpError::TooMany { .. } | DumpError::TooLarge { .. } => {
                    ReportFailureKind::TooLarge
                }
                _ => ReportFailureKind::Request,
            };
            ReportFailure::new(kind, &Error::from_error(&error))
        })
    }

    pub(crate) fn read_cluster(&self) -> Result<Snapshot, ReportFailure> {
        Ok(self.reading.read()?)
    }

    pub(crate) fn judge(&self, snapshot: Snapshot) -> Result<Judgement, ReportFailure> {
        judge(snapshot, &self.options).map_err(|error| ReportFailure::new(ReportFailureKind::Request, &error))
    }

    pub(crate) fn render(&self, judgement: &Judgement, format: Format) -> Result<Vec<u8>, ReportFailure> {
        let mut bytes = Vec::new();
        let written = judgement.write_styled(format, &self.style, &mut bytes);
        written
            .map_err(|error| ReportFailure::new(ReportFailureKind::Internal, &Error::from_error(&error)))?;
        Ok(bytes)
    }
}

/// Why the server or the agent could not produce a report for a request, with a message and a hint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ReportFailure {
    pub(crate) kind: ReportFailureKind,
    /// The error, in one line.
    pub(crate) error: String,
    pub(crate) hint: Option<String>,
}

impl ReportFailure {
    fn new(kind: ReportFailureKind, error: &Error) -> Self {
        Self {
            kind,
            error: error.message_in_one_line(),
            hint: error.advice().map(str::to_owned),
        }
    }
}

impl From<SnapshotFailure> for ReportFailure {
    fn from(unread: SnapshotFailure) -> Self {
        Self::new(ReportFailureKind::Cluster, &unread.into_error())
    }
}

/// The category of a failure to produce a report, which decides the HTTP status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReportFailureKind {
    /// The request is invalid: a wrong target, an unknown name, or an unreadable dump.
    Request,
    /// The posted cluster dump is larger than the size limit.
    TooLarge,
    /// The cluster cannot be read at the moment.
    Cluster,
    Internal,
}
