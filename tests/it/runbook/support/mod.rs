//! The clusters that these tests use.

pub(crate) mod clusters;
pub(crate) mod world;
