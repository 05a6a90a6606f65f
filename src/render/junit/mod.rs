//! The report as `JUnit` XML for CI: a suite for each component of a cluster, with a case for each node, instance and
//! hop, and their own numbers.
//!
//! A finding or risk that fails the gate is a failure, a required gap is an error "not assessed", and everything else passes,
//! with details in its output. Each message is in the attribute and in the body, because readers show only one of them.
//! No two cases have the same name, because readers keep only the first.
//!
//! [`cases`] creates the cases, and [`suites`] groups and writes them.

mod cases;
mod suites;

pub(super) use suites::{suite_of_cluster, write, write_document};
