//! `serve`: starts the gate server. The parameters of a query have the names of the flags and
//! are parsed by the same definition, after the words that the server was started with.

use std::ffi::OsString;
use std::sync::Arc;

use clap::parser::ValueSource;
use clap::{ArgAction, ArgMatches, FromArgMatches as _};

use super::definition::{command_line_definition, given_flags_under_help_headings};
use super::flags::{CommandLine, group};
use super::message::{self, Failure};
use super::server_flags::{ServeAction, ServeFlags};
use super::{output, request, usage};
use crate::judge::SnapshotOrigin;
use crate::render::Style;
use crate::serve::openapi::{self, QueryFlag};
use crate::serve::question::{CliCallbacks, ReportRequest};

/// Starts the server and runs it until it is stopped.
pub(super) fn run_http_server(
    flags: &CommandLine,
    matches: &ArgMatches,
    arguments: &[OsString],
    serve_flags: &ServeFlags,
) -> Result<u8, Failure> {
    if let Some(ServeAction::Openapi) = serve_flags.action {
        return output::print_and_succeed(
            openapi::openapi_document_yaml(
                &flags_allowed_as_query_parameters()
                    .map(openapi_parameter)
                    .collect::<Vec<_>>(),
            )
            .as_bytes(),
        );
    }
    let options = serve_flags.to_serve_options();
    let mut naming = given_flags_under_help_headings(matches, &[group::CONNECTION]).into_iter();
    if !options.contexts.is_empty()
        && let Some(flag) = naming.find(|flag| flag == "--cluster" || flag == "--server")
    {
        let what = format!(
            "{flag} cannot be used with --allow-context: every context would get the answer of that cluster"
        );
        return Err(usage::usage_error(what).hint("choose the server's own cluster with --context NAME"));
    }
    crate::serve::serve(build_server_callbacks(flags, matches, arguments)?, options).map_err(|error| {
        let failure = Failure::from_error(&error);
        match error.hint() {
            Some(hint) => failure.hint(hint),
            None => failure,
        }
    })?;
    Ok(0)
}

/// The flags that an HTTP request may set as query parameters. None of them names a file, a server or a terminal of the
/// machine that serves it.
const FLAGS_ALLOWED_IN_QUERY: &str = "target rollback policy rollout node-step finish-nodes lockstep whole-pools keep-rollback \
    fail-on allow-incomplete allow-reached output selector only sort-by group-by view details fold no-fold no-headers quiet \
    assume exclude namespace pool-label kubectl-version server-version fail-on-risk fail-on-skip check-drains preflight";

fn flags_allowed_as_query_parameters() -> impl Iterator<Item = &'static clap::Arg> {
    let flags = command_line_definition().get_arguments();
    flags.filter(|flag| {
        FLAGS_ALLOWED_IN_QUERY
            .split(' ')
            .any(|name| flag.get_long() == Some(name))
    })
}

fn openapi_parameter(flag: &clap::Arg) -> QueryFlag {
    let values = flag.get_possible_values();
    QueryFlag {
        name: flag.get_long().unwrap_or_default().to_owned(),
        description: flag.get_help().map_or_default(ToString::to_string),
        values: values.iter().map(|value| value.get_name().to_owned()).collect(),
        is_repeatable: matches!(flag.get_action(), ArgAction::Append),
    }
}

/// Builds the function that turns the query of a request into the options of a check, for `serve` and `agent`. Rejects
/// startup flags with which no request could be answered.
pub(super) fn build_server_callbacks(
    flags: &CommandLine,
    matches: &ArgMatches,
    startup_arguments: &[OsString],
) -> Result<CliCallbacks, Failure> {
    let local = [
        ("--best-effort", flags.gate.best_effort),
        ("--preflight", flags.gate.preflight),
        ("--verify", flags.gate.verify),
        ("--output-file", !flags.output.output_file.is_empty()),
        ("-i", flags.output.interactive),
        ("-w", flags.output.watch),
        ("--until", flags.output.until.is_some()),
        ("--rollout-file", flags.target.rollout_file.is_some()),
    ];
    if let Some((flag, _)) = local.iter().find(|(_, is_typed)| *is_typed) {
        return Err(usage::usage_error(format!(
            "{flag} is for a single run and cannot be used with a server"
        )));
    }
    let (started_with, kept_context) = (startup_arguments.to_vec(), Some(Arc::default()));
    if let SnapshotOrigin::Live { mut connect, .. } =
        request::snapshot_request_from_flags(flags, matches, false)?.origin
    {
        connect.shared.kept_context.clone_from(&kept_context);
        // A server without a cluster still checks dumps, so only a request for the cluster gets this error.
        let _ = connect.check_that_a_cluster_is_selected();
    }
    request::options_from_flags(flags)?;
    Ok(CliCallbacks {
        parse: Box::new(move |query, context| {
            let mut question = parse_command_line_of_http_request(command_line_for_http_query(
                &started_with,
                query,
                context,
            )?)?;
            if let SnapshotOrigin::Live { connect, .. } = &mut question.reading.origin {
                connect.shared.kept_context.clone_from(&kept_context);
            }
            Ok(question)
        }),
        log: |line| message::print_note_to_stderr(line, true),
    })
}

/// The command line for a request: the arguments that the server was started with, then the query's parameters as flags.
fn command_line_for_http_query(
    startup_arguments: &[OsString],
    query: &[(String, String)],
    kubeconfig_context: Option<&str>,
) -> Result<Vec<OsString>, Failure> {
    let mut words = vec![OsString::from("kubectl skew")];
    words.extend_from_slice(startup_arguments);
    words.extend(kubeconfig_context.map(|name| OsString::from(format!("--context={name}"))));
    for (name, value) in query {
        let Some(flag) = flags_allowed_as_query_parameters().find(|flag| flag.get_long() == Some(name))
        else {
            return Err(
                Failure::new(format!("unknown query parameter \"{}\"", name.escape_debug()))
                    .hint("the names are those of the flags: target, fail-on, allow-incomplete, output …"),
            );
        };
        let is_bare = value.is_empty() && flag.get_num_args().is_some_and(|range| range.min_values() == 0);
        words.push(if is_bare {
            format!("--{name}").into()
        } else {
            format!("--{name}={value}").into()
        });
    }
    Ok(words)
}

/// Parses the command line of one request. The policy file and the waivers are read for each request, so that a change to
/// them needs no restart.
fn parse_command_line_of_http_request(words: Vec<OsString>) -> Result<ReportRequest, Failure> {
    let mistake = |error: clap::Error| usage::failure_from_clap_error(&error, command_line_definition());
    let matches = command_line_definition()
        .clone()
        .try_get_matches_from(words)
        .map_err(mistake)?;
    let flags = CommandLine::from_arg_matches(&matches).map_err(mistake)?;
    let showing = request::output_settings_from_flags(&flags);
    let is_format_asked = matches.value_source("output") == Some(ValueSource::CommandLine);
    Ok(ReportRequest {
        reading: request::snapshot_request_from_flags(&flags, &matches, false)?,
        options: request::options_from_flags(&flags)?,
        style: Style {
            quiet: showing.style.quiet,
            ..showing.style_for_output_files()
        },
        format: is_format_asked.then_some(showing.format),
    })
}
