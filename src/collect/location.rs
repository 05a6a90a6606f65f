//! Where an object was found in the input, for the formats that point at a place.

/// The file and line of the input at which an object was found.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct Location {
    /// `node/NAME`, or `pod/NAMESPACE/NAME` where the pod has a namespace.
    pub object: String,
    pub file: String,
    /// The line number, counted from 1.
    pub line: u64,
}

impl Location {
    #[doc(hidden)]
    pub fn new(object: impl Into<String>, file: impl Into<String>, line: u64) -> Self {
        Self {
            object: object.into(),
            file: file.into(),
            line,
        }
    }
}
