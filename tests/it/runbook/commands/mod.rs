//! The blocks of commands, with their waits and warnings.

#[cfg(unix)] // It runs the blocks in sh.
mod in_a_shell;
mod other_hosts_and_room;
mod pasted_too_early;
mod precautions;
mod rules_for_all;
mod too_new_version;
pub(crate) mod waits;
mod warnings;
