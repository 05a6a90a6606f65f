//! The cap on the number of objects that are kept for one cluster. It bounds the memory of long runs (the gate server,
//! the agent, watches and fleets), which must not end because their memory is full.

/// How many nodes fit into one MiB. A node with its kube-proxy takes up to 5 KiB until its report is written.
const NODES_PER_MEBIBYTE: usize = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ObjectCountCap {
    mebibytes: usize,
}

impl ObjectCountCap {
    /// The default of `--max-memory`.
    pub(crate) const DEFAULT_MEBIBYTES: usize = 1024;
    pub(crate) const NONE: Self = Self::for_memory_in_mebibytes(0);

    /// The limit on the number of kept objects that fits into this much memory; 0 means no limit.
    pub(crate) const fn for_memory_in_mebibytes(mebibytes: usize) -> Self {
        Self { mebibytes }
    }

    pub(crate) const fn memory_in_mebibytes(self) -> usize {
        self.mebibytes
    }

    /// The most objects of one kind, such as Nodes, that are kept in memory for one cluster.
    pub(crate) const fn max_objects_per_kind(self) -> usize {
        match self.mebibytes {
            0 => usize::MAX,
            mebibytes => mebibytes.saturating_mul(NODES_PER_MEBIBYTE),
        }
    }
}

impl Default for ObjectCountCap {
    fn default() -> Self {
        Self::for_memory_in_mebibytes(Self::DEFAULT_MEBIBYTES)
    }
}
