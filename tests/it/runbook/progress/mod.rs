//! The middle and the end of an upgrade.

mod closing_checks;
mod interrupted;
mod nodes_come_and_go;
mod repairs;
mod verify;
mod what_is_left;
