//! Turns schedules into steps. `upgrade` and `rollback` go through the moves of their direction, and both write each
//! step with `step`. For an upgrade, `batches` joins the moves of a slot, `order` puts an overdue update first,
//! `reason` says why a step is needed, `unfinished` what is left at the end, and `obstacle` why a plan stops early.

mod batches;
pub(super) mod obstacle;
mod order;
mod reason;
pub(super) mod rollback;
pub(super) mod step;
mod unfinished;
pub(super) mod upgrade;
