//! The rollback: the control plane goes back by one minor. Everything newer than that minor goes first, then the
//! managers, then the kube-apiservers. Every roll and every update is required, so there is nothing to search for:
//! `order` only finds an order in which no state breaks a new rule, and `planner` has it written and checked.

pub(super) mod order;
mod planner;

pub use planner::plan;
