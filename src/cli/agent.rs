//! The command `agent`: checks the flags and starts the agent.

use std::ffi::OsString;
use std::time::Duration;

use clap::ArgMatches;

use super::flags::CommandLine;
use super::message::Failure;
use super::serve::build_server_callbacks;
use super::server_flags::{AgentAction, AgentFlags};
use super::{output, usage};
use crate::agent::{AgentOptions, crd_yaml, run_agent_until_stopped};
use crate::collect::connect::ConnectError;
use crate::collect::connect::settings::SettingsError;
use crate::judge::{SnapshotFailure, SnapshotOrigin};

/// The lowest value of `--interval`, the time between two checks of the cluster.
const MIN_INTERVAL: Duration = Duration::from_secs(1);

/// Runs the agent until it is stopped, or prints the CRD.
pub(super) fn run_agent(
    flags: &CommandLine,
    matches: &ArgMatches,
    arguments: &[OsString],
    agent_flags: &AgentFlags,
) -> Result<u8, Failure> {
    if matches!(agent_flags.action, Some(AgentAction::Crd)) {
        return output::print_and_succeed(crd_yaml().as_bytes());
    }
    let is_name = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '.';
    if agent_flags.name.is_empty() || !agent_flags.name.chars().all(is_name) {
        let name = agent_flags.name.escape_debug();
        return Err(usage::usage_error(format!(
            "invalid --name \"{name}\": use lower-case letters, digits, dashes and dots"
        )));
    }
    if agent_flags.interval < MIN_INTERVAL {
        return Err(usage::usage_error(
            "--interval is shorter than a second".to_owned(),
        ));
    }
    if flags.target.target.is_some() {
        return Err(usage::usage_error(
            "the agent does not take --target: set spec.targets in the ClusterSkew resource".to_owned(),
        ));
    }
    let program = build_server_callbacks(flags, matches, arguments)?;
    let SnapshotOrigin::Live { connect, .. } = (program.parse)(&[], None)?.reading.origin else {
        return Err(usage::usage_error("the agent reads a live cluster".to_owned()));
    };
    if let Err(error @ ConnectError::Settings(SettingsError::Hidden { .. })) =
        connect.check_that_a_cluster_is_selected()
    {
        return Err(SnapshotFailure::from_connect_error(&error, &connect).into_error());
    }
    let options = AgentOptions {
        name: agent_flags.name.clone(),
        interval: agent_flags.interval,
        probes: agent_flags.probe_listen,
        connect: *connect,
    };
    run_agent_until_stopped(program, options).map_err(|error| Failure::from_error(&error))?;
    Ok(0)
}
