//! Decides what happens to each object of a dump: it is kept, counted or ignored, and compared with its copies.
//! [`kind`] finds its kind, [`collector`] keeps it, and [`lists`] handles items whose list has not shown its kind yet.
//! [`rows`] keeps the nodes of a table, and [`losses`] the evidence that some objects are missing.
//! At the end, [`observed`] turns everything into [`Observed`] with its gaps, and [`clusters`] rejects objects of two
//! clusters. Parsing is done elsewhere.
//!
//! [`Observed`]: crate::inventory::observed::Observed

mod clusters;
mod collector;
mod kind;
mod lists;
mod losses;
mod observed;
mod rows;

pub(super) use collector::ObjectCollector;
pub(super) use kind::EnclosingList;
pub(super) use lists::PendingItems;
pub(super) use losses::{ClueSource, may_be_about_node_or_pod_list};
