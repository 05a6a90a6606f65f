//! A cluster as it was read at one time, and the ways to get one.

use std::io::Read;
use std::path::Path;

use jiff::Timestamp;

use super::error::Error;
use super::options::{Options, ReadScope};
#[cfg(feature = "live")]
use crate::collect::connect::{ConnectOptions, Console};
use crate::collect::dump::{self, DumpError, DumpRequest, DumpSource, Input};
use crate::collect::masking::SecretMasker;
use crate::inventory::gap::GapReason;
use crate::inventory::observed::{Listing, Observed};
use crate::inventory::read_gap::Resource;
use crate::render::sentences;
use crate::report::{Mode, ReadAt, Source};

/// A compressed dump from a stream may unpack to this many bytes whatever its compression ratio. Above this size, the
/// ratio is limited.
const UNPACKED_FREELY: u64 = 64 << 20;

/// A cluster as it was read at one time: its nodes, its component pods and its versions. Clone it to ask several
/// questions.
#[derive(Clone, Debug)]
pub struct Snapshot {
    pub(crate) observed: Observed,
    pub(crate) source: Source,
    /// Hides the credentials that were used to read the cluster, wherever a server's response repeats them.
    pub(crate) masker: SecretMasker,
    /// The name of a live cluster in the kubeconfig.
    pub(super) cluster_entry: Option<String>,
    pub(super) read_at: ReadAt,
    pub(super) scope: ReadScope,
    pub(super) warnings: Vec<String>,
    /// Whether the cluster answered, but could not list its nodes.
    pub(super) nodes_out_of_reach: bool,
}

impl Snapshot {
    /// Reads dumps of one cluster, as `-f` does: files, directories and archives.
    pub fn from_paths(
        paths: impl IntoIterator<Item = impl AsRef<Path>>,
        options: &Options,
    ) -> Result<Self, Error> {
        let inputs = paths
            .into_iter()
            .map(|path| Input::Path(path.as_ref().to_owned()));
        Self::read_inputs(inputs.collect(), Mode::Files, &options.scope)
    }

    /// Reads a dump from a stream, as `-f -` does.
    pub fn from_reader(dump: impl Read, options: &Options) -> Result<Self, Error> {
        Self::from_dump_stream(Box::new(dump), &options.scope).map_err(|error| Error::from_error(&error))
    }

    /// Warnings from reading the dump, such as a file that was skipped.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    /// A snapshot of objects that come from neither a file nor a server.
    #[doc(hidden)]
    pub fn from_observed(observed: Observed, source: Source, options: &Options) -> Self {
        Self::new(observed, source, &options.scope)
    }

    pub(super) fn new(observed: Observed, source: Source, scope: &ReadScope) -> Self {
        Self {
            observed,
            source,
            masker: SecretMasker::default(),
            cluster_entry: None,
            read_at: ReadAt::default(),
            scope: scope.clone(),
            warnings: Vec::new(),
            nodes_out_of_reach: false,
        }
    }

    fn read_inputs(inputs: Vec<Input>, mode: Mode, scope: &ReadScope) -> Result<Self, Error> {
        let stdin = Box::new(std::io::stdin());
        let read = dump::observe_from(
            &dump_request(inputs, scope),
            stdin,
            dump::UNCHECKED_UNPACKED_BYTES,
            scope.cap,
        );
        let read = read.map_err(|error| Error::from_error(&error))?;
        Ok(Self::from_dump(read, mode, scope))
    }

    pub(crate) fn from_dump_stream(dump: Box<dyn Read + '_>, scope: &ReadScope) -> Result<Self, DumpError> {
        let read = dump::observe_from(
            &dump_request(vec![Input::Stdin], scope),
            dump,
            UNPACKED_FREELY,
            scope.cap,
        )?;
        Ok(Self::from_dump(read, Mode::Files, scope))
    }

    fn from_dump((mut observed, dump): (Observed, DumpSource), mode: Mode, scope: &ReadScope) -> Self {
        observed.kubectl = scope.kubectl_version.clone().or(observed.kubectl);
        let is_example = mode == Mode::Example;
        let captured_at = dump.captured_at.filter(|_| !is_example);
        let source = Source {
            files: if is_example { Vec::new() } else { dump.files },
            skipped: dump.skipped,
            captured_at: captured_at.map(|taken| taken.to_string()),
            age_seconds: captured_at.map(|taken| Timestamp::now().as_second() - taken.as_second()),
            locations: dump.places,
            ..Source::of(mode)
        };
        Self {
            warnings: dump.warnings,
            ..Self::new(observed, source, scope)
        }
    }

    /// Whether the cluster's nodes and pods were listed, at least in part.
    pub(crate) const fn has_listed_nodes_and_pods(&self) -> bool {
        !matches!(self.observed.nodes, Listing::Failed(_))
            && !matches!(self.observed.pods, Listing::Failed(_))
    }

    /// Why a cluster that answers could not list its nodes. A refused request does not count, because access can be
    /// granted; nor does a login page, which no control plane sends.
    pub(crate) fn why_nodes_cannot_be_listed(&self) -> Option<String> {
        match &self.observed.nodes {
            Listing::Failed(_) if self.nodes_out_of_reach => {
                let gap = self.observed.nodes.unread(Resource::Nodes, None).pop()?;
                Some(sentences::gap_reason(&GapReason::Read(gap)))
            }
            _ => None,
        }
    }
}

fn dump_request(inputs: Vec<Input>, scope: &ReadScope) -> DumpRequest {
    DumpRequest {
        inputs,
        hosted: scope.hosted.clone(),
        wanted: scope.labels_to_keep(),
        server_version: scope.server_version.clone(),
    }
}

/// Where a cluster is read from.
#[derive(Clone, Debug)]
pub(crate) enum SnapshotOrigin {
    /// The cluster of the kubeconfig and the connection flags.
    #[cfg(feature = "live")]
    Live {
        connect: Box<ConnectOptions>,
        chunk_size: Option<u32>,
    },
    /// A live cluster, which a build without the feature `live` cannot read.
    #[cfg(not(feature = "live"))]
    Live,
    Files(Vec<Input>),
    /// The built-in example.
    Example(Input),
}

/// Which cluster to read, and which parts of it.
#[derive(Clone, Debug)]
pub(crate) struct SnapshotRequest {
    pub(crate) origin: SnapshotOrigin,
    pub(crate) scope: ReadScope,
}

impl SnapshotRequest {
    /// Reads the cluster once. A live read writes its warnings and progress to standard error.
    pub(crate) fn read(&self) -> Result<Snapshot, SnapshotFailure> {
        let dump =
            |inputs, mode| Snapshot::read_inputs(inputs, mode, &self.scope).map_err(SnapshotFailure::Failed);
        match &self.origin {
            #[cfg(feature = "live")]
            SnapshotOrigin::Live { connect, .. } => {
                self.read_with_console(Console::stderr(connect.verbosity))
            }
            #[cfg(not(feature = "live"))]
            SnapshotOrigin::Live => Err(SnapshotFailure::Failed(
                Error::new("this kubectl skew was built without the feature that reads a live cluster")
                    .hint("give it a dump by -f, or try 'kubectl skew demo'"),
            )),
            SnapshotOrigin::Files(inputs) => dump(inputs.clone(), Mode::Files),
            SnapshotOrigin::Example(input) => dump(vec![input.clone()], Mode::Example),
        }
    }
}

/// Why the cluster could not be read.
pub(crate) enum SnapshotFailure {
    /// The cluster cannot be reached. This is the only failure that `--best-effort` tolerates.
    Unreachable(Error),
    /// Ctrl-C was pressed.
    Interrupted,
    Failed(Error),
}

impl SnapshotFailure {
    pub(crate) fn into_error(self) -> Error {
        match self {
            Self::Unreachable(error) | Self::Failed(error) => error,
            Self::Interrupted => Error::new("the read was interrupted"),
        }
    }
}
