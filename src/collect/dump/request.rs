//! What to read from a dump, and where the objects came from.

use std::path::PathBuf;

use jiff::Timestamp;

use crate::collect::location::Location;
use crate::inventory::labels::WantedMetadataKeys;

#[derive(Clone, Debug)]
pub struct DumpRequest {
    /// The dumps of `-f`, in the given order.
    pub inputs: Vec<Input>,
    /// The namespace of a hosted control plane, from `-n`. `None` for kube-system.
    pub hosted: Option<String>,
    /// Labels and annotations to keep.
    pub wanted: WantedMetadataKeys,
    pub server_version: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    Stdin,
    Path(PathBuf),
    /// Input that is compiled into the program: the built-in example cluster.
    Bytes {
        name: String,
        bytes: &'static [u8],
    },
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DumpSource {
    /// The inputs as they were named, sorted.
    pub files: Vec<String>,
    /// How many inputs contain no Kubernetes object.
    pub skipped: usize,
    /// When the dump was taken, if its objects show that.
    pub captured_at: Option<Timestamp>,
    /// The file and line of each Node, and of each Pod that is not ignored.
    pub places: Vec<Location>,
    /// Warnings for stderr, in order.
    pub warnings: Vec<String>,
}

impl Input {
    pub(super) fn name(&self) -> String {
        match self {
            Self::Stdin => "-".to_owned(),
            Self::Path(path) => path.display().to_string(),
            Self::Bytes { name, .. } => name.clone(),
        }
    }
}
