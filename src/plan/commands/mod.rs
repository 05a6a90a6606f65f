//! The commands that an operator types for each step of a plan. [`table`] has a row for each platform and kind of step,
//! and `rollback` those of a rollback; [`fill`] inserts the names of the cluster, quoted for a `shell`, and `batches`
//! divides the nodes of a roll. The program itself never runs them.

mod batches;
mod fill;
mod rollback;
mod shell;
mod table;

pub(super) use fill::add_commands;
pub use fill::{no_command, variables};
pub use rollback::ROLLBACK_COMMANDS;
pub use table::{COMMANDS, CommandRow, NO_COMMANDS, NoCommand, Scope, VARIABLES};

#[cfg(test)]
mod tests;
