//! Runbooks that are followed from the first checkbox to the last.

pub(crate) mod changed_stock_clusters;
pub(crate) mod random_clusters;
pub(crate) mod stock_clusters;
