//! The command `agent`: checks the flags and starts the agent.

use std::ffi::OsString;
use std::time::Duration;

use clap::ArgMatches;

use super::flags::CommandLine;
use super::message::Failure;
use super::serve::build_query_parser;
use super::server_flags::{AgentAction, AgentFlags};
use super::{output, usage};
use crate::agent::{AgentOptions, definition, run};
use crate::collect::connect::ConnectError;
use crate::collect::connect::settings::SettingsError;
use crate::judge::{Origin, Unread};

/// The lowest value of `--interval`, the time between two checks of the cluster.
const MIN_INTERVAL: Duration = Duration::from_secs(1);

/// Runs the agent until it is stopped, or prints the CRD.
pub(super) fn run_agent(
    flags: &CommandLine,
    matches: &ArgMatches,
    words: &[OsString],
    typed: &AgentFlags,
) -> Result<u8, Failure> {
    if matches!(typed.action, Some(AgentAction::Crd)) {
        return output::print(definition().as_bytes());
    }
    let is_name = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '.';
    if typed.name.is_empty() || !typed.name.chars().all(is_name) {
        let name = typed.name.escape_debug();
        return Err(usage::usage_error(format!(
            "invalid --name \"{name}\": use lower-case letters, digits, dashes and dots"
        )));
    }
    if typed.interval < MIN_INTERVAL {
        return Err(usage::usage_error(
            "--interval is shorter than a second".to_owned(),
        ));
    }
    if flags.target.target.is_some() {
        return Err(usage::usage_error(
            "the agent does not take --target: set spec.targets in the ClusterSkew resource".to_owned(),
        ));
    }
    let program = build_query_parser(flags, matches, words)?;
    let Origin::Live { connect, .. } = (program.parse)(&[], None)?.reading.origin else {
        return Err(usage::usage_error("the agent reads a live cluster".to_owned()));
    };
    if let Err(error @ ConnectError::Settings(SettingsError::Hidden { .. })) =
        connect.check_cluster_selection()
    {
        return Err(Unread::of(&error, &connect).into_error());
    }
    let options = AgentOptions {
        name: typed.name.clone(),
        interval: typed.interval,
        probes: typed.probe_listen,
        connect: *connect,
    };
    run(program, options).map_err(|error| Failure::from_error(&error))?;
    Ok(0)
}
