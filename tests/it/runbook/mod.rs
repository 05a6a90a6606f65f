//! Tests of the runbook, by subject. A test of what only one platform does goes into `platforms`.

mod add_ons;
mod checklist;
pub(crate) mod commands;
pub(crate) mod followed;
mod nodes;
mod page;
mod platforms;
mod progress;
pub(crate) mod support;
mod targets;
