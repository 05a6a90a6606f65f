//! The commands for each platform and kind of step, with their source and the date of the row. The rows are grouped:
//! [`plain`], `managed`, `installed`, `one_binary`; `reasons` explains missing rows. [`super::fill`] replaces the words
//! in braces.
//!
//! `{to}` is the minor, `{pool}` the name of a pool, `{node}` a node, `{workload}` a kube-proxy workload, `{image}` its
//! new image, `{component}` a control-plane component, `{cluster}` the name of the cluster, `{service}` the `server` or
//! `agent` of k3s and RKE2. The operator sets `$NAMES` in capitals, which are listed in [`VARIABLES`].

mod installed;
mod managed;
mod one_binary;
mod plain;
mod reasons;
mod row;
mod variables;

pub use reasons::NO_COMMANDS;
use row::row;
pub use row::{CommandRow, NoCommand, Scope};
pub use variables::VARIABLES;

pub const COMMANDS: &[&[CommandRow]] = &[plain::ROWS, managed::ROWS, installed::ROWS, one_binary::ROWS];
