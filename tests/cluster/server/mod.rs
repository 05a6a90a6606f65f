//! The product's own binary against real kube-apiservers.

pub(crate) mod control_planes;
mod default_budgets;
mod encodings;
mod faults;
mod filtered;
mod fleet;
mod hostile;
pub(crate) mod k0s;
mod keeping;
mod large_fleet;
mod manual;
mod mixed;
mod openshift;
mod other_namespaces;
mod permissions;
mod plugin;
mod risks;
mod rollback;
mod selection;
mod smoke;
#[cfg(feature = "tui")]
mod triage;
mod troubleshooting;
mod unreachable;
mod upgrade_under_way;
mod wait;
mod watch;
mod which_cluster;
