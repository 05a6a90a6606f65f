//! `serve`: starts the gate server. The parameters of a query have the names of the flags and
//! are parsed by the same definition, after the words that the server was started with.

use std::ffi::OsString;
use std::sync::Arc;

use clap::parser::ValueSource;
use clap::{ArgAction, ArgMatches, FromArgMatches as _};

use super::definition::{command, typed_flags_in_groups};
use super::flags::{CommandLine, group};
use super::message::{self, Failure};
use super::server_flags::{ServeAction, ServeFlags};
use super::{output, request, usage};
use crate::judge::Origin;
use crate::render::Style;
use crate::serve::openapi::{self, Parameter};
use crate::serve::question::{Program, Question};

/// Starts the server and runs it until it is stopped.
pub(super) fn run_http_server(
    flags: &CommandLine,
    matches: &ArgMatches,
    arguments: &[OsString],
    serve_flags: &ServeFlags,
) -> Result<u8, Failure> {
    if let Some(ServeAction::Openapi) = serve_flags.action {
        return output::print_and_succeed(
            openapi::document(&query_flags().map(openapi_parameter).collect::<Vec<_>>()).as_bytes(),
        );
    }
    let options = serve_flags.to_serve_options();
    let mut naming = typed_flags_in_groups(matches, &[group::CONNECTION]).into_iter();
    if !options.contexts.is_empty()
        && let Some(flag) = naming.find(|flag| flag == "--cluster" || flag == "--server")
    {
        let what = format!(
            "{flag} cannot be used with --allow-context: every context would get the answer of that cluster"
        );
        return Err(usage::usage_error(what).hint("choose the server's own cluster with --context NAME"));
    }
    crate::serve::serve(build_query_parser(flags, matches, arguments)?, options).map_err(|error| {
        let failure = Failure::from_error(&error);
        match error.hint() {
            Some(hint) => failure.hint(hint),
            None => failure,
        }
    })?;
    Ok(0)
}

/// The flags that a request may set. None of them names a file, a server or a terminal of the machine that serves it.
const QUERY: &str = "target rollback policy rollout node-step finish-nodes lockstep whole-pools keep-rollback \
    fail-on allow-incomplete allow-reached output selector only sort-by group-by view details fold no-fold no-headers quiet \
    assume exclude namespace pool-label kubectl-version server-version fail-on-risk fail-on-skip check-drains";

fn query_flags() -> impl Iterator<Item = &'static clap::Arg> {
    let flags = command().get_arguments();
    flags.filter(|flag| QUERY.split(' ').any(|name| flag.get_long() == Some(name)))
}

fn openapi_parameter(flag: &clap::Arg) -> Parameter {
    let values = flag.get_possible_values();
    Parameter {
        name: flag.get_long().unwrap_or_default().to_owned(),
        description: flag.get_help().map_or_default(ToString::to_string),
        values: values.iter().map(|value| value.get_name().to_owned()).collect(),
        is_repeatable: matches!(flag.get_action(), ArgAction::Append),
    }
}

/// The parser of queries for a server or an agent. Rejects flags with which no request could be answered.
pub(super) fn build_query_parser(
    flags: &CommandLine,
    matches: &ArgMatches,
    words: &[OsString],
) -> Result<Program, Failure> {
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
    let (started_with, kept_context) = (words.to_vec(), Some(Arc::default()));
    if let Origin::Live { mut connect, .. } = request::reading_from_flags(flags, matches, false)?.origin {
        connect.shared.kept_context.clone_from(&kept_context);
        // A server without a cluster still checks dumps, so only a request for the cluster gets this error.
        let _ = connect.check_cluster_selection();
    }
    request::options_from_flags(flags)?;
    Ok(Program {
        parse: Box::new(move |query, context| {
            let mut question =
                parse_request_arguments(command_line_for_query(&started_with, query, context)?)?;
            if let Origin::Live { connect, .. } = &mut question.reading.origin {
                connect.shared.kept_context.clone_from(&kept_context);
            }
            Ok(question)
        }),
        log: |line| message::print_note(line, true),
    })
}

/// The command line for a request: the arguments that the server was started with, then the query's parameters as flags.
fn command_line_for_query(
    started_with: &[OsString],
    query: &[(String, String)],
    context: Option<&str>,
) -> Result<Vec<OsString>, Failure> {
    let mut words = vec![OsString::from("kubectl skew")];
    words.extend_from_slice(started_with);
    words.extend(context.map(|name| OsString::from(format!("--context={name}"))));
    for (name, value) in query {
        let Some(flag) = query_flags().find(|flag| flag.get_long() == Some(name)) else {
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
fn parse_request_arguments(words: Vec<OsString>) -> Result<Question, Failure> {
    let mistake = |error: clap::Error| usage::failure_from_clap_error(&error, command());
    let matches = command().clone().try_get_matches_from(words).map_err(mistake)?;
    let flags = CommandLine::from_arg_matches(&matches).map_err(mistake)?;
    let showing = request::showing_from_flags(&flags);
    let is_format_asked = matches.value_source("output") == Some(ValueSource::CommandLine);
    Ok(Question {
        reading: request::reading_from_flags(&flags, &matches, false)?,
        options: request::options_from_flags(&flags)?,
        style: Style {
            quiet: showing.style.quiet,
            ..showing.file_style()
        },
        format: is_format_asked.then_some(showing.format),
    })
}
