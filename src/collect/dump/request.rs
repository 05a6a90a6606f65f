//! What to read from a dump, and where the objects came from.

use std::path::PathBuf;

use jiff::Timestamp;

use crate::collect::location::Location;
use crate::inventory::labels::Wanted;

#[derive(Clone, Debug)]
pub struct DumpRequest {
    /// The dumps of `-f`, in the given order.
    pub inputs: Vec<Input>,
    /// The namespace of a hosted control plane, from `-n`. `None` for kube-system.
    pub hosted: Option<String>,
    /// Labels and annotations to keep.
    pub wanted: Wanted,
    pub server_version: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    Stdin,
    Path(PathBuf),
    /// The built-in example.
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
    /// The place of each Node and kept Pod.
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
