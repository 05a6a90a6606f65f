//! The policy: judges an inventory by the published limits and by the stricter ones of a platform.
//!
//! `evaluate` is pure and total: problems of the cluster are findings, gaps or cells, never errors. [`limits`] and
//! `platforms` contain the numbers, and [`skew_policy`] applies them to minors. Each of the [`rules`]
//! returns [`evidence`], not sentences. `gate` decides the verdict and the gate, and [`waivers`] finds the accepted
//! findings, which the gate ignores.

pub mod assessment;
mod evaluate;
pub mod evidence;
pub(crate) mod file_error;
pub mod finding;
pub mod gate;
pub(crate) mod goal;
pub mod limits;
mod matrix;
pub(crate) mod node_classes;
pub mod platforms;
pub mod policy_file;
pub mod question;
pub mod rollback;
pub(crate) mod rollout_file;
pub(crate) mod rollout_list;
pub mod rules;
pub(crate) mod runtimes;
pub mod skew_policy;
pub mod target;
pub mod verdict;
pub mod waiver_file;
pub(crate) mod waiver_index;
pub mod waivers;

pub use evaluate::evaluate;
pub(crate) use evaluate::evaluate_with_rules;
