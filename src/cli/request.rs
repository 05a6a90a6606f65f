//! Combines the flags: which cluster to read, what to judge, the options of the plan, and how to show the report.
//! Everything that can be rejected without a cluster is rejected here, before the first request.

use std::collections::BTreeSet;
use std::path::Path;

use clap::ArgMatches;

use super::definition::{given_flags_under_help_headings, is_accepted_by_every_command};
use super::demo;
use super::flags::{Command, CommandLine, TargetFlags, group};
use super::inputs::{self, InputFiles, is_dash};
use super::message::{self, Failure};
use super::terminal::{self, Terminal};
use super::usage::usage_error;
use super::values::{NodeStep, OutputFile};
use crate::collect::cap::ObjectCountCap;
#[cfg(feature = "live")]
use crate::collect::connect::{ConnectOptions, SharedRunState};
use crate::collect::dump::Input;
use crate::collect::small_file;
use crate::hints::{Choice, TypedChoices};
use crate::inventory::extras::BudgetReading;
use crate::inventory::selector::{NodeSelector, Selector};
use crate::inventory::version::Minor;
use crate::judge::{Options, ReadScope, SnapshotOrigin, SnapshotRequest, today};
use crate::plan::PlanOptions;
use crate::policy::platforms::PolicyChoice;
use crate::policy::question::{FailOn, Question, Target};
use crate::policy::skew_policy::Policy;
use crate::policy::waivers::Waivers;
use crate::policy::{policy_file, rollout_file, waiver_file};
use crate::render::{Format, Style};
use crate::run_flags::{Flag, RunFlags};

/// The namespace of a cluster's own control plane.
const KUBE_SYSTEM: &str = "kube-system";

/// How to show the report.
#[derive(Clone, Debug)]
pub(super) struct OutputSettings {
    pub(super) format: Format,
    pub(super) style: Style,
    /// The files of `--output-file`, which are written in addition to standard output.
    pub(super) files: Vec<OutputFile>,
    /// The files that the run reads, which no output file may overwrite.
    pub(super) inputs: InputFiles,
}

/// Which cluster the flags select, and what to read from it.
pub(super) fn snapshot_request_from_flags(
    flags: &CommandLine,
    matches: &ArgMatches,
    is_demo: bool,
) -> Result<SnapshotRequest, Failure> {
    Ok(SnapshotRequest {
        origin: cluster_source_from_flags(flags, matches, is_demo)?,
        scope: read_scope_from_flags(flags),
    })
}

/// The same for a run that shows a report or the full screen. With a plan in view, it reads the disruption budgets without
/// being asked, unless their risks would decide its exit code, or it watches the cluster.
pub(super) fn snapshot_request_for_report(
    flags: &CommandLine,
    matches: &ArgMatches,
    is_demo: bool,
) -> Result<SnapshotRequest, Failure> {
    let mut request = snapshot_request_from_flags(flags, matches, is_demo)?;
    let (gate, output) = (&flags.gate, &flags.output);
    let shows_plan = flags.target.target.is_some() || flags.target.rollback || output.interactive;
    let is_unfit = gate.fail_on_risk || gate.verify || output.watch || output.until.is_some();
    if shows_plan && !is_unfit && flags.reading.check_drains.is_none() && !writes_runbook(flags) {
        request.scope.budgets = BudgetReading::BestEffort;
    }
    Ok(request)
}

fn read_scope_from_flags(flags: &CommandLine) -> ReadScope {
    let excluded = flags.what_if.exclude.iter().flat_map(NodeSelector::label_keys);
    let assumed = flags.what_if.assume.iter().map(|assumption| &assumption.selector);
    let assumed = assumed.flat_map(NodeSelector::label_keys);
    let shown = flags.output.selector.iter().flat_map(Selector::label_keys);
    let labels: BTreeSet<_> = excluded.chain(assumed).chain(shown).map(str::to_owned).collect();
    let namespace = flags.reading.namespace.clone();
    ReadScope {
        hosted: namespace.filter(|name| !name.is_empty() && name != KUBE_SYSTEM),
        labels: labels.into_iter().collect(),
        server_version: flags.reading.server_version.clone(),
        kubectl_version: flags.reading.kubectl_version.clone(),
        pool_label: flags.reading.pool_label.clone(),
        budgets: (flags.reading.check_drains)
            .unwrap_or_else(|| writes_runbook(flags))
            .into(),
        cap: ObjectCountCap::for_memory_in_mebibytes(flags.dumps.max_memory),
    }
}

fn writes_runbook(flags: &CommandLine) -> bool {
    let files = flags.output.output_file.iter().map(|file| file.format);
    files
        .chain([flags.output.output])
        .any(|format| format == Format::Runbook)
}

fn cluster_source_from_flags(
    flags: &CommandLine,
    matches: &ArgMatches,
    is_demo: bool,
) -> Result<SnapshotOrigin, Failure> {
    let inputs = &flags.dumps.filename;
    let connection = given_flags_under_help_headings(matches, &[group::CONNECTION])
        .into_iter()
        .find(|flag| !is_accepted_by_every_command(flag));
    if is_demo {
        return Ok(SnapshotOrigin::Example(demo::example_cluster_dump()));
    }
    if inputs.is_empty() {
        return Ok(live_cluster_origin_from_flags(flags));
    }
    if let Some(flag) = connection {
        return Err(usage_error(format!(
            "{flag} is for a live cluster and cannot be used with -f, which judges a dump"
        )));
    }
    let standard_inputs = inputs.iter().filter(|input| is_dash(input)).count();
    let others = flags.target.rollout_file.iter().chain(&flags.gate.accept);
    let others = others.filter(|file| is_dash(file)).count();
    if standard_inputs + others > 1 {
        return Err(usage_error("standard input can be read only once".to_owned()));
    }
    let dumps = inputs::dump_inputs(flags);
    for dump in &dumps {
        // A pattern without a match gets a warning, because Windows would only report an invalid file name.
        if let Input::Path(path) = dump
            && inputs::is_unexpanded_glob(path)
        {
            message::warn(&format!("no file matches {}", path.display()));
        }
    }
    Ok(SnapshotOrigin::Files(dumps))
}

#[cfg(feature = "live")]
fn live_cluster_origin_from_flags(flags: &CommandLine) -> SnapshotOrigin {
    let typed = &flags.connection;
    SnapshotOrigin::Live {
        connect: Box::new(ConnectOptions {
            kubeconfig: typed.kubeconfig.clone(),
            context: typed.context.clone(),
            cluster: typed.cluster.clone(),
            user: typed.user.clone(),
            server: typed.server.clone(),
            token: typed.token.clone(),
            impersonate: typed.impersonate.clone(),
            impersonate_groups: typed.impersonate_group.clone(),
            impersonate_uid: typed.impersonate_uid.clone(),
            impersonate_extra: typed.impersonate_extra.clone(),
            certificate_authority: typed.certificate_authority.clone(),
            client_certificate: typed.client_certificate.clone(),
            client_key: typed.client_key.clone(),
            tls_server_name: typed.tls_server_name.clone(),
            insecure_skip_tls_verify: typed.insecure_skip_tls_verify,
            request_timeout: typed.request_timeout.clone(),
            disable_compression: typed.disable_compression,
            verbosity: typed.verbosity,
            stdin_taken: flags.target.rollout_file.as_deref().is_some_and(is_dash),
            shared: SharedRunState::default(),
        }),
        chunk_size: typed.chunk_size,
    }
}

#[cfg(not(feature = "live"))]
fn live_cluster_origin_from_flags(_flags: &CommandLine) -> SnapshotOrigin {
    SnapshotOrigin::Live
}

/// The typed flags that can conflict with another.
pub(super) fn typed_choices(flags: &CommandLine) -> TypedChoices {
    let (gate, target) = (&flags.gate, &flags.target);
    let choices = [
        flags.output.interactive.then_some(Choice::Interactive),
        gate.preflight.then_some(Choice::Preflight),
        gate.verify.then_some(Choice::Verify),
        target.rollback.then_some(Choice::Rollback),
        (gate.fail_on == Some(FailOn::Never)).then_some(Choice::FailOnNever),
        gate.best_effort.then_some(Choice::BestEffort),
        (!flags.what_if.assume.is_empty()).then_some(Choice::Assume),
        target.node_step.map(|it| Choice::NodeStep {
            is_one: it == NodeStep::One,
        }),
        target.finish_nodes.map(Choice::FinishNodes),
        target.lockstep.map(Choice::Lockstep),
        target.whole_pools.map(Choice::WholePools),
        target.keep_rollback.then_some(Choice::KeepRollback),
        (!target.rollout.is_empty()).then_some(Choice::Rollout),
        target.rollout_file.as_ref().map(|_| Choice::RolloutFile),
        target.policy_file.as_ref().map(|_| Choice::PolicyFile),
    ];
    TypedChoices(choices.into_iter().flatten().collect())
}

pub(super) fn reject_conflicts(typed: &TypedChoices) -> Result<(), Failure> {
    typed.refusal().map_or(Ok(()), |why| Err(usage_error(why)))
}

/// Rejects a target that does not fit `--preflight`, `--rollback` or `--verify`. The last needs a fixed version, because
/// `next` and `+N` mean another one after the upgrade.
fn reject_unfit_target(flags: &CommandLine) -> Result<(), Failure> {
    let why = match &flags.target.target {
        None if flags.gate.preflight => {
            "--preflight needs the version to upgrade to, such as --target 1.37".to_owned()
        }
        Some(target)
            if flags.target.rollback
                && let Err(error) = target.check_rollback() =>
        {
            error.to_string()
        }
        None | Some(Target::Next | Target::Plus(_)) if flags.gate.verify => {
            "--verify needs the version that the cluster should run now, such as --target 1.37".to_owned()
        }
        _ => return Ok(()),
    };
    Err(usage_error(why))
}

/// Warns if a flag that only affects the plan, such as `--lockstep`, is given without a target. The warning may suggest
/// `control_plane_minor` as the target.
pub(super) fn warn_of_plan_flags_without_target(flags: &TargetFlags, control_plane_minor: Option<Minor>) {
    let running = control_plane_minor.map_or_else(|| "1.NN".to_owned(), |minor| minor.to_string());
    let typed = [
        (
            "--finish-nodes",
            flags.finish_nodes == Some(true),
            running.as_str(),
        ),
        ("--lockstep", flags.lockstep == Some(true), &running),
        ("--node-step", flags.node_step.is_some(), "next"),
        ("--whole-pools", flags.whole_pools == Some(true), "next"),
        ("--keep-rollback", flags.keep_rollback, "next"),
    ];
    let idle = typed.into_iter().find(|(_, is_typed, _)| *is_typed);
    if let Some((flag, _, target)) = idle.filter(|_| flags.target.is_none() && !flags.rollback) {
        message::warn(&format!(
            "{flag} has no effect without a target; add --target {target}"
        ));
    }
}

/// The options of the check and the plan, from the flags and the files that they name. Flags that conflict are rejected.
pub(super) fn options_from_flags(flags: &CommandLine) -> Result<Options, Failure> {
    let choices = typed_choices(flags);
    reject_conflicts(&choices)?;
    reject_unfit_target(flags)?;
    let rollout = read_rollout_node_and_pool_names(flags)?;
    let policy = match &flags.target.policy_file {
        Some(file) => PolicyChoice::File(read_policy_file(file)?),
        None => flags.target.policy.clone(),
    };
    Ok(Options {
        typed_flags: flags_to_repeat_in_printed_commands(flags, rollout.as_deref()),
        choices,
        question: Question {
            target: flags.target.target.clone(),
            fail_on: flags.gate.fail_on,
            allow_incomplete: flags.gate.allow_incomplete,
            waivers: read_waivers(flags)?,
            rollout: rollout.clone(),
            finish_nodes: flags.target.finish_nodes == Some(true) || flags.target.lockstep == Some(true),
            rollback: flags.target.rollback,
        },
        policy,
        exclude: flags.what_if.exclude.clone(),
        assume: flags.what_if.assume.clone(),
        plan: PlanOptions {
            node_step_one: flags.target.node_step.map(|step| step == NodeStep::One),
            finish_nodes: flags.target.finish_nodes,
            whole_pools: flags.target.whole_pools,
            keep_rollback: flags.target.keep_rollback,
            lockstep: flags.target.lockstep,
            rollout,
            ..PlanOptions::default()
        },
        scope: read_scope_from_flags(flags),
        allow_reached: flags.gate.allow_reached || flags.gate.verify || flags.gate.preflight,
        fail_on_risk: flags.gate.fail_on_risk || flags.gate.verify,
        verify: flags.gate.verify,
        fail_on_skip: flags.gate.fail_on_skip || flags.gate.preflight,
        preflight: flags.gate.preflight,
        check_drains: flags.reading.check_drains == Some(true),
        is_one_of_many: flags.fleet.selects_many_clusters(),
    })
}

/// The flags of this run that the `kubectl skew` commands printed in a report must repeat, for [`Options::typed_flags`].
/// A `--rollout-file` that is a pipe cannot be read again, so its names are written out as `--rollout`.
fn flags_to_repeat_in_printed_commands(
    flags: &CommandLine,
    nodes_and_pools_to_upgrade: Option<&[String]>,
) -> RunFlags {
    let target = &flags.target;
    let is_pipe = |file: &Path| is_dash(file) || small_file::is_pipe(file);
    let rollout_file = target.rollout_file.as_ref().filter(|file| !is_pipe(file));
    let files = (target.policy_file.iter().map(|file| (Flag::PolicyFile, file)))
        .chain(rollout_file.map(|file| (Flag::RolloutFile, file)))
        .chain(flags.gate.accept.iter().map(|file| (Flag::Accept, file)));
    let mut typed = RunFlags::default();
    for (flag, file) in files {
        typed.add_file(flag, file, is_pipe(file));
    }
    let names = nodes_and_pools_to_upgrade
        .filter(|_| rollout_file.is_none())
        .unwrap_or(&target.rollout);
    typed.add(Flag::Rollout, names.iter().map(|name| name.trim()));
    // The example sets its own default for `--fail-on`, so that flag is left out.
    let is_example = matches!(flags.command, Some(Command::Demo));
    let fail_on = flags.gate.fail_on.filter(|_| !is_example).map(|it| match it {
        FailOn::Severity(severity) => severity.name(),
        FailOn::Never => "never",
    });
    typed.add(Flag::FailOn, fail_on);
    typed
}

fn read_policy_file(file: &Path) -> Result<Policy, Failure> {
    let name = file.display().to_string();
    let text = read_file_or_stdin(file).map_err(|error| {
        Failure::new(format!("cannot read --policy-file {name}")).with_cause(error.to_string())
    })?;
    let policy = policy_file::from_text(&name, &text).map_err(|error| Failure::from_error(&error))?;
    for warning in policy_file::warnings_about_impossible_limits(&policy) {
        message::warn(&warning);
    }
    Ok(policy)
}

/// Reads the waiver files of `--accept`. The result includes today's date, against which their expiry is checked.
fn read_waivers(flags: &CommandLine) -> Result<Waivers, Failure> {
    let mut list = Vec::new();
    for file in &flags.gate.accept {
        let name = file.display().to_string();
        let text = read_file_or_stdin(file).map_err(|error| {
            Failure::new(format!("cannot read --accept {name}")).with_cause(error.to_string())
        })?;
        let read = waiver_file::from_text(&name, &text);
        list.extend(read.map_err(|error| {
            Failure::from_error(&error).hint("'kubectl skew explain waivers' shows the format")
        })?);
    }
    Ok(Waivers { list, today: today() })
}

/// The nodes and pools to upgrade, from `--rollout` and `--rollout-file`; `None` if neither flag was given.
fn read_rollout_node_and_pool_names(flags: &CommandLine) -> Result<Option<Vec<String>>, Failure> {
    let typed = &flags.target.rollout;
    let file = flags.target.rollout_file.as_deref();
    if typed.is_empty() && file.is_none() {
        return Ok(None);
    }
    let mut names: Vec<String> = typed.iter().map(|name| name.trim().to_owned()).collect();
    if let Some(file) = file {
        let name = file.display().to_string();
        let text = read_file_or_stdin(file).map_err(|error| {
            Failure::new(format!("cannot read --rollout-file {name}")).with_cause(error.to_string())
        })?;
        names.extend(
            rollout_file::parse_node_names(&name, &text).map_err(|error| Failure::from_error(&error))?,
        );
    }
    names.retain(|name| !name.is_empty());
    names.sort();
    names.dedup();
    if names.is_empty() {
        return Err(usage_error(
            "the rollout list is empty: name at least one node".to_owned(),
        ));
    }
    Ok(Some(names))
}

fn read_file_or_stdin(file: &Path) -> std::io::Result<String> {
    if is_dash(file) {
        small_file::read_text_from_reader(std::io::stdin())
    } else {
        small_file::read_text(file)
    }
}

/// The format, the style and the output files of the report, from the flags and the terminal.
pub(super) fn output_settings_from_flags(flags: &CommandLine) -> OutputSettings {
    let (inputs, flags) = (InputFiles::from_flags(flags), &flags.output);
    let terminal = Terminal::of_stdout();
    let color = terminal::should_use_color(flags.color, terminal.shows_color, |name| std::env::var_os(name));
    let fold = flags.fold.or_else(|| flags.no_fold.map(|no_fold| !no_fold));
    OutputSettings {
        format: flags.output,
        style: Style {
            width: terminal.width,
            height: terminal.height,
            color,
            utf8: terminal.utf8,
            fold,
            no_headers: flags.no_headers,
            quiet: flags.quiet,
            sort_by: flags.sort_by,
            group_by: flags.group_by,
            selector: flags.selector.clone(),
            only_problems: flags.only.is_some(),
            view: flags.view,
            details: flags.details,
        },
        files: flags.output_file.clone(),
        inputs,
    }
}

impl OutputSettings {
    /// Rejects `--output-file` paths that would overwrite an input file or each other.
    pub(super) fn reject_colliding_output_files(&self) -> Result<(), Failure> {
        self.inputs
            .reject_colliding_output_paths(self.files.iter().map(|file| file.path.as_path()))
    }

    /// The style of a report that is written to a file: as on standard output, but without colour, `--quiet` or the
    /// limits of the terminal's size, and always in UTF-8.
    pub(super) fn style_for_output_files(&self) -> Style {
        Style {
            width: None,
            height: None,
            color: false,
            utf8: true,
            quiet: false,
            ..self.style.clone()
        }
    }
}
