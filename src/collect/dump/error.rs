//! Why a dump was not judged. Every error names the file, the line if there is one, and what to do next.

use std::fmt;
use std::io;
use std::sync::Arc;

use crate::inventory::read_gap::FilePlace;
use crate::text::{truncated, visible};

/// A place in the input.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct At {
    /// The file as it was named; for a member of an archive, after the name of the archive.
    pub file: Arc<str>,
    pub line: u64,
    /// The column in bytes, from 1.
    pub column: u64,
}

impl At {
    /// The start of a file.
    pub(super) fn start(file: &str) -> Self {
        Self {
            file: file.into(),
            line: 1,
            column: 1,
        }
    }

    /// This place in the form that a gap stores.
    pub(super) fn place(&self) -> FilePlace {
        let Self { file, line, column } = self;
        FilePlace {
            file: file.to_string(),
            line: *line,
            column: *column,
        }
    }
}

impl fmt::Display for At {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}:{}", Escaped(&self.file), self.line, self.column)
    }
}

/// Shows a text from outside with its control characters escaped.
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

/// The words " after line N" for an error message. Empty for line 0, which means that reading failed outside a text.
fn after_line_suffix(line: u64) -> String {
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
    #[error("{} stops being readable{}", Escaped(file), after_line_suffix(*line))]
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
        at: At,
        /// A description of what the file contains instead of objects.
        found: &'static str,
    },
    /// JSON or YAML with a syntax error.
    #[error("{at}: expected {expected}, found {found}")]
    Syntax {
        at: At,
        /// What would be valid at this place.
        expected: String,
        found: String,
    },
    /// The text ends in the middle of something.
    #[error("{at}: the file ends inside {inside}: it was cut, take the dump again")]
    Cut {
        at: At,
        /// The thing in which the text ends, such as "an object".
        inside: String,
    },
    /// An object larger than a cluster can store.
    #[error("{at}: one object of more than {limit} MiB: too large for a Kubernetes object")]
    TooLarge { at: At, limit: usize },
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
        first: At,
        second: At,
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
        first: At,
        second: At,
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
        /// The files of the first cluster.
        alone_first: String,
        /// The files of the other cluster.
        alone_second: String,
    },
    /// Two files of `kubectl skew save`.
    #[error("the input holds two files of kubectl skew save ({first} and {second}): give each alone")]
    TwoSnapshots { first: At, second: At },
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
        /// The warnings before the error.
        notes: Vec<String>,
    },
}

impl DumpError {
    /// Whether the error is about the content of one text, and not about reading it or about all texts together.
    pub(super) fn is_content_error(&self) -> bool {
        matches!(
            self,
            Self::Syntax { .. } | Self::Cut { .. } | Self::TooLarge { .. } | Self::NotObjects { .. }
        )
    }
}
