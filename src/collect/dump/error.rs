//! Why a dump was not judged. Every error names the file, the line if there is one, and what to do next.

use std::fmt;
use std::io;
use std::sync::Arc;

use crate::inventory::read_gap::FilePlace;
use crate::text::{truncated, visible};

/// A file, line and column in the input.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct InputPosition {
    /// The file's path as the user gave it; `ARCHIVE:PATH` for a file in an archive.
    pub file: Arc<str>,
    pub line: u64,
    /// The column in bytes, from 1.
    pub column: u64,
}

impl InputPosition {
    /// The start of a file.
    pub(super) fn start_of_file(file: &str) -> Self {
        Self {
            file: file.into(),
            line: 1,
            column: 1,
        }
    }

    /// Converts this position to the serializable form in which missing data is reported.
    pub(super) fn to_file_place(&self) -> FilePlace {
        let Self { file, line, column } = self;
        FilePlace {
            file: file.to_string(),
            line: *line,
            column: *column,
        }
    }
}

impl fmt::Display for InputPosition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}:{}", Escaped(&self.file), self.line, self.column)
    }
}

/// Displays untrusted text, such as a file name, shortened and with its control characters escaped.
pub(super) struct Escaped<'a>(pub(super) &'a str);

/// An error shows at most this many characters of a text from the input: no real name is longer, but a file may contain
/// one of megabytes.
const LONGEST: usize = 1000;

impl fmt::Display for Escaped<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&visible(&truncated(self.0, LONGEST)))
    }
}

/// Formats the warnings that preceded an error as a suffix of its message, each after a semicolon.
struct Notes<'a>(&'a [String]);

impl fmt::Display for Notes<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|note| write!(f, "; {note}"))
    }
}

/// The words " after line N" for an error message. Empty for line 0, which means that the failure was in an archive and
/// not at a line of a file.
fn format_after_line_suffix(line: u64) -> String {
    match line {
        0 => String::new(),
        line => format!(" after line {line}"),
    }
}

#[derive(Debug, thiserror::Error)]
pub enum DumpError {
    /// An input that does not exist, or that the user may not read.
    #[error("{} cannot be read", Escaped(file))]
    Unreadable { file: String, source: io::Error },
    /// Reading or decompressing failed in the middle of the file.
    #[error("{} stops being readable{}", Escaped(file), format_after_line_suffix(*line))]
    Broken {
        file: String,
        line: u64,
        source: io::Error,
    },
    /// A directory without any readable file.
    #[error(
        "directory {} holds no file: give the directory that the dump was written to",
        Escaped(directory)
    )]
    NoFile { directory: String },
    /// An empty file.
    #[error(
        "{} is empty: expected Kubernetes objects as JSON or YAML (kubectl get nodes,pods -A -o json)",
        Escaped(file)
    )]
    Empty { file: String },
    /// A file that contains no Kubernetes objects as JSON or YAML.
    #[error(
        "{at}: expected Kubernetes objects as JSON or YAML (kubectl get nodes,pods -A -o json), found {found}"
    )]
    NotObjects {
        at: InputPosition,
        /// A description of what the file contains instead of objects.
        found: &'static str,
    },
    /// JSON or YAML with a syntax error.
    #[error("{at}: expected {expected}, found {found}")]
    Syntax {
        at: InputPosition,
        /// What would be valid at this place.
        expected: String,
        found: String,
    },
    /// The file is truncated: it ends inside an object, a list, logs or compressed data.
    #[error("{at}: the file ends inside {inside}: it was cut, take the dump again")]
    Cut {
        at: InputPosition,
        /// What the end of the file interrupts, as words for the message, such as "an object".
        inside: String,
    },
    /// An object larger than a cluster can store.
    #[error("{at}: one object of more than {limit} MiB: too large for a Kubernetes object")]
    TooLarge { at: InputPosition, limit: usize },
    /// An archive that unpacks to far more than its own size, and has too few Nodes and Pods to account for that.
    #[error(
        "{} unpacks without end (more than {ratio} times its size, with few Nodes and Pods or none): if it is a \
         dump, unpack it and give the result with -f",
        Escaped(file)
    )]
    Endless { file: String, ratio: u64 },
    /// A compression that is not supported.
    #[error(
        "{} is packed with {packing}, which is not read: unpack it and give the file or the directory",
        Escaped(file)
    )]
    Packed {
        file: String,
        /// The name of the compression, such as `xz` or `zstd`.
        packing: &'static str,
    },
    /// `-f -` was given more than once.
    #[error("-f - is given twice: standard input can be read once")]
    StdinTwice,
    /// Two different copies of an object, and no way to find out which is newer.
    #[error(
        "{} appears twice in the input and differs ({first} and {second}), and no resourceVersion shows \
         which is newer: leave one out",
        Escaped(object)
    )]
    Ambiguous {
        /// The kind and name of the object, such as `node/NAME`.
        object: String,
        first: InputPosition,
        second: InputPosition,
    },
    /// Two objects with the same name and different uids.
    #[error(
        "{} appears in the input with two uids ({first} and {second}): these are two clusters, or one at \
         two times; give the files of one",
        Escaped(object)
    )]
    TwoObjects {
        /// The kind and name of the object, such as `node/NAME`.
        object: String,
        first: InputPosition,
        second: InputPosition,
    },
    /// Objects of two clusters.
    #[error(
        "the input holds two clusters: {clue} ({first} and {second}); give the files of each alone: \
         kubectl skew -f {alone_first}, then -f {alone_second}"
    )]
    TwoClusters {
        clue: String,
        /// The uid, version or directory that identifies the first cluster.
        first: String,
        /// The uid, version or directory that identifies the second cluster.
        second: String,
        /// The file or directory of the first cluster, which the message suggests checking alone.
        alone_first: String,
        /// The file or directory of the second cluster, which the message suggests checking alone.
        alone_second: String,
    },
    /// The input has two different files that `kubectl skew save` wrote.
    #[error("the input holds two files of kubectl skew save ({first} and {second}): give each alone")]
    TwoSnapshots {
        first: InputPosition,
        second: InputPosition,
    },
    /// More objects than fit into `limit` MiB, the value of `--max-memory`.
    #[error(
        "the input holds more objects than fit into {limit} MiB ({nodes} Nodes and {pods} control-plane or kube-proxy \
         pods so far): if the cluster really is that large, raise --max-memory"
    )]
    TooMany { nodes: usize, pods: usize, limit: usize },
    #[error(
        "no Node and no Pod in {}: take a dump with kubectl get nodes,pods -A -o json and, beside it, \
         kubectl version -o json{}",
        Escaped(files),
        Notes(notes)
    )]
    NoObjects {
        files: String,
        /// The warnings that were collected before this error. They are appended to its message.
        notes: Vec<String>,
    },
}

impl DumpError {
    /// Whether the error is about the content of one file, such as bad syntax, and not about I/O or a conflict between
    /// files.
    pub(super) fn is_about_file_content(&self) -> bool {
        matches!(
            self,
            Self::Syntax { .. } | Self::Cut { .. } | Self::TooLarge { .. } | Self::NotObjects { .. }
        )
    }
}
