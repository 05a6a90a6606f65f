//! The report as SARIF 2.1.0 for code scanning: one result for each rule and pool, rules with their texts and sources,
//! and gaps as notifications.
//!
//! GitHub requires a file for each result, but an object in a cluster has none. The location is the file and line in a
//! dump, or else a path for the pool that is the same in every run. Fingerprints depend only on the rule and the pool,
//! for the same reason. Verdict, gate and assumptions are properties of the run.
//!
//! [`log`] is the document, [`results`] contains its results, and [`locate`] finds their locations.

mod locate;
mod log;
mod model;
mod results;
mod waivers;

pub(super) use log::write;
