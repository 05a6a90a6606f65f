//! Tests of connecting that need no kubectl to compare with: other programs, credentials, and which cluster is meant.

mod access_proxy;
mod commands;
mod contexts;
mod eks;
mod kuberc;
mod long_runs;
mod programs;
mod secrets;
mod time;
