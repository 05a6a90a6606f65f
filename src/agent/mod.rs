//! The agent: at every interval it reads the cluster as the plugin does, and writes the status of one `ClusterSkew`. It
//! writes nothing else.
//!
//! [`resource`] is the resource with its schema and its two requests, [`status`] turns the reports into its status,
//! [`rounds`] is the loop, [`gaps`] shortens its pause while something is not assessed, and [`metrics`] has what the
//! probes show.

mod gaps;
mod metrics;
mod resource;
mod rounds;
mod status;

pub(crate) use resource::crd_yaml;
pub(crate) use rounds::{AgentOptions, run_agent_until_stopped};
