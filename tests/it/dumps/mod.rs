//! Tests of dumps in every format and with every kind of damage. They are read completely, or rejected with the place
//! and what to do.

mod api_resources;
mod borders;
mod broken;
mod bundles;
mod bystanders;
mod folders;
mod forms;
mod inputs;
mod limits;
mod losses;
mod mutations;
mod properties;
mod redaction;
mod side_files;
mod snapshot;
mod support;
mod tables;
mod vanishing;
mod yaml;
