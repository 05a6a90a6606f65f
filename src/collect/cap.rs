//! The cap on the number of objects that are kept for one cluster. It bounds the memory of long runs (the gate server,
//! the agent, watches and fleets), which must not end because their memory is full.

/// A node with its kube-proxy takes up to 5 KiB until its report is written.
const NODES_PER_MEBIBYTE: usize = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cap {
    mebibytes: usize,
}

impl Cap {
    /// The default of `--max-memory`.
    pub(crate) const DEFAULT_MEBIBYTES: usize = 1024;
    pub(crate) const NONE: Self = Self::for_mebibytes(0);

    /// The cap that fits this much memory; 0 is no cap.
    pub(crate) const fn for_mebibytes(mebibytes: usize) -> Self {
        Self { mebibytes }
    }

    pub(crate) const fn mebibytes(self) -> usize {
        self.mebibytes
    }

    /// How many objects of one kind are kept.
    pub(crate) const fn max_objects_per_kind(self) -> usize {
        match self.mebibytes {
            0 => usize::MAX,
            mebibytes => mebibytes.saturating_mul(NODES_PER_MEBIBYTE),
        }
    }
}

impl Default for Cap {
    fn default() -> Self {
        Self::for_mebibytes(Self::DEFAULT_MEBIBYTES)
    }
}
