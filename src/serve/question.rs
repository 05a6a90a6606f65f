//! A parsed request of the gate server or the agent, and the steps that answer it: read, [`judge`] and render.

use std::io::Read;

use crate::collect::dump::DumpError;
use crate::judge::{Error, Options, Origin, Reading, Snapshot, Unread, judge};
use crate::render::{Format, Style};
use crate::report::Judgement;

/// Parses the names and values of a query, for a context or for the default cluster.
type Parse = dyn Fn(&[(String, String)], Option<&str>) -> Result<Question, Error> + Send + Sync;

/// The functions that the command line gives to the server and the agent: a parser for queries, whose parameters are
/// named after its flags, and the log.
pub(crate) struct Program {
    pub(crate) parse: Box<Parse>,
    pub(crate) log: fn(&str),
}

impl Program {
    pub(crate) fn parse_question(
        &self,
        query: &[(String, String)],
        context: Option<&str>,
    ) -> Result<Question, Refusal> {
        (self.parse)(query, context).map_err(|error| Refusal::new(RefusalKind::Request, &error))
    }

    pub(crate) fn log(&self, line: &str) {
        (self.log)(line);
    }
}

/// A parsed request: the cluster, what is asked about it, and the form of the answer.
#[derive(Clone, Debug)]
pub(crate) struct Question {
    pub(crate) reading: Reading,
    pub(crate) options: Options,
    pub(crate) style: Style,
    /// The format, if the caller chose one.
    pub(crate) format: Option<Format>,
}

impl Question {
    /// Whether two requests need the same data, so that one read is enough for both.
    pub(crate) fn needs_same_cluster_data(&self, other: &Self) -> bool {
        // The context is the only connection flag that a request can set.
        let context = |question: &Self| match &question.reading.origin {
            Origin::Live { connect, .. } => connect.context.clone(),
            Origin::Files(_) | Origin::Example(_) => None,
        };
        context(self) == context(other) && self.reading.scope == other.reading.scope
    }

    pub(crate) fn read_dump(&self, dump: Box<dyn Read + '_>) -> Result<Snapshot, Refusal> {
        Snapshot::of_stream(dump, &self.reading.scope).map_err(|error| {
            let kind = match error {
                DumpError::Endless { .. } | DumpError::TooMany { .. } | DumpError::TooLarge { .. } => {
                    RefusalKind::TooLarge
                }
                _ => RefusalKind::Request,
            };
            Refusal::new(kind, &Error::from_error(&error))
        })
    }

    pub(crate) fn read_cluster(&self) -> Result<Snapshot, Refusal> {
        Ok(self.reading.read()?)
    }

    pub(crate) fn judge(&self, snapshot: Snapshot) -> Result<Judgement, Refusal> {
        judge(snapshot, &self.options).map_err(|error| Refusal::new(RefusalKind::Request, &error))
    }

    pub(crate) fn render(&self, judgement: &Judgement, format: Format) -> Result<Vec<u8>, Refusal> {
        let mut bytes = Vec::new();
        let written = judgement.write_styled(format, &self.style, &mut bytes);
        written.map_err(|error| Refusal::new(RefusalKind::Internal, &Error::from_error(&error)))?;
        Ok(bytes)
    }
}

/// Why a request has no report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Refusal {
    pub(crate) kind: RefusalKind,
    /// The error, in one line.
    pub(crate) error: String,
    pub(crate) hint: Option<String>,
}

impl Refusal {
    fn new(kind: RefusalKind, error: &Error) -> Self {
        Self {
            kind,
            error: error.line(),
            hint: error.advice().map(str::to_owned),
        }
    }
}

impl From<Unread> for Refusal {
    fn from(unread: Unread) -> Self {
        Self::new(RefusalKind::Cluster, &unread.into_error())
    }
}

/// Why a request has no report, in the categories that decide its HTTP status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RefusalKind {
    /// The request is invalid: a wrong target, an unknown name, or an unreadable dump.
    Request,
    /// The dump is larger than the limit.
    TooLarge,
    /// The cluster cannot be read at the moment.
    Cluster,
    Internal,
}
