//! Judges several clusters at a time and shows them together. No cluster affects the result of another, and the rows
//! are in the order of the names, whichever cluster is finished first.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use clap::ArgMatches;

use super::members::{FleetCluster, fleet_clusters_from_flags};
use crate::cli::flags::CommandLine;
use crate::cli::message::{self, Failure};
use crate::cli::request::OutputSettings;
use crate::cli::{output, request, sources};
use crate::collect::masking::SecretMasker;
use crate::inventory::observed::{Listing, Observed};
use crate::inventory::read_gap::ReadFault;
use crate::judge::{Options, Snapshot, SnapshotFailure, SnapshotOrigin};
use crate::policy::question::FailOn;
use crate::progress_line;
use crate::render::{fleet, sentences};
use crate::report::fleet::{Fleet, FleetRow};
use crate::report::{Mode, Source};

/// Judges the clusters that the flags name, shows the reports and returns the exit code.
pub(in crate::cli) fn judge_and_report_clusters(
    flags: &CommandLine,
    matches: &ArgMatches,
) -> Result<u8, Failure> {
    let options = request::options_from_flags(flags)?;
    let showing = request::output_settings_from_flags(flags);
    showing.reject_colliding_output_files()?;
    for format in std::iter::once(showing.format).chain(showing.files.iter().map(|file| file.format)) {
        fleet::check(format).map_err(|error| crate::cli::usage::usage_error(error.to_string()))?;
    }
    warn_of_ignored_node_display_flags(&showing);
    let members = fleet_clusters_from_flags(flags, matches)?;
    let Some(JudgedFleet { fleet, masker, .. }) = read_and_judge_clusters(flags, &members, &options)? else {
        return Ok(sources::INTERRUPTED);
    };
    for note in sentences::waiver_notes(fleet.rows.iter().map(|row| &*row.report)) {
        message::warn(&masker.mask(&note));
    }
    for row in &fleet.rows {
        for note in crate::cli::show::unmatched_exclude_warnings(&row.report) {
            message::warn(&masker.mask(&format!("{}: {note}", row.names[0])));
        }
    }
    let (fleet, masker, file_style) = (&fleet, &masker, showing.style_for_output_files());
    let content = |format, style| {
        move |out: &mut dyn std::io::Write| {
            fleet::write(fleet, format, style, &mut masker.report_masking_writer(out))
        }
    };
    let files = showing.files.iter();
    output::write_files(files.map(|file| (file.path.as_path(), content(file.format, &file_style))))?;
    for line in fleet::gate_failure_lines_for_stderr(fleet, showing.format, &showing.style) {
        message::print_note_to_stderr(&masker.mask(&line), showing.style.utf8);
    }
    output::stream_to_stdout(&content(showing.format, &showing.style))?;
    Ok(fleet.exit_code)
}

/// Warns if flags that select or sort nodes were given, but no output shows nodes.
fn warn_of_ignored_node_display_flags(settings: &OutputSettings) {
    let (style, file_style) = (&settings.style, settings.style_for_output_files());
    let mut files = settings.files.iter();
    if fleet::output_lists_nodes(settings.format, style)
        || files.any(|it| fleet::output_lists_nodes(it.format, &file_style))
    {
        return;
    }
    let chosen = style
        .has_node_filter()
        .then(|| (style.node_filter_cli_flags(), "chooses"));
    let ordered = style.sort_by.map(|_| ("--sort-by".to_owned(), "orders"));
    for (flags, does) in chosen.into_iter().chain(ordered) {
        message::warn(&format!(
            "{flags} is ignored in the list of clusters; with --details it {does} each cluster's nodes in a table or in Markdown"
        ));
    }
}

pub(in crate::cli) struct JudgedFleet {
    pub(in crate::cli) fleet: Fleet,
    /// Masks the credentials of all clusters in the output.
    pub(in crate::cli) masker: SecretMasker,
    /// The snapshot of each cluster, which `-i` needs to open it. `None` without `-i`, or if the cluster could not be
    /// judged.
    pub(in crate::cli) kept: Vec<Option<Snapshot>>,
}

/// Reads and judges all clusters, several at a time. Returns `None` after Ctrl-C.
pub(in crate::cli) fn read_and_judge_clusters(
    flags: &CommandLine,
    members: &[FleetCluster],
    options: &Options,
) -> Result<Option<JudgedFleet>, Failure> {
    #[cfg(feature = "live")]
    sources::exit_on_interrupt();
    let done = AtomicUsize::new(0);
    let unmatched = Arc::from(options.waiver_results_without_any_match());
    let shared = |mut row: FleetRow| {
        row.report.use_shared_copy_of_unmatched_waivers(&unmatched);
        row
    };
    let results = map_in_parallel_until_interrupted(members, flags.fleet.max_parallel, |member| {
        let result = match read_fleet_cluster(member) {
            Ok(snapshot) => {
                sources::warn_of_unchecked_drains(
                    &snapshot,
                    options.check_drains,
                    &format!("{}: ", member.names[0]),
                );
                let kept = flags.output.interactive.then(|| snapshot.clone());
                (
                    snapshot.masker.clone(),
                    kept,
                    judge_cluster_into_fleet_row(member, options, snapshot).map(shared),
                )
            }
            Err(SnapshotFailure::Failed(failure) | SnapshotFailure::Unreachable(failure)) => {
                (SecretMasker::default(), None, Err(failure))
            }
            Err(SnapshotFailure::Interrupted) => return None,
        };
        let done = sentences::of(done.fetch_add(1, Ordering::Relaxed) + 1, members.len(), "cluster");
        match &member.reading.origin {
            // The progress would overwrite the prompt of a credential plugin.
            #[cfg(feature = "live")]
            SnapshotOrigin::Live { connect, .. } if connect.shared.is_credential_plugin_prompting() => {}
            _ => progress_line::show_progress_line(format!("{done} read")),
        }
        Some(result)
    });
    progress_line::clear_progress_line();
    let Some(results) = results else { return Ok(None) };
    let (mut rows, mut kept, mut masker) = (Vec::new(), Vec::new(), SecretMasker::default());
    for (member, (credentials, snapshot, row)) in members.iter().zip(results) {
        masker.add(credentials.secrets());
        kept.push(snapshot.filter(|_| row.is_ok()));
        rows.push(
            row.or_else(|failure| fleet_row_for_failed_cluster(member, options, &failure).map(shared))?,
        );
    }
    let fleet = Fleet::new(rows, options.question.fail_on == Some(FailOn::Never));
    Ok(Some(JudgedFleet { fleet, masker, kept }))
}

/// Runs `work` for each cluster on up to `max_threads` threads, and returns the results in the order of `clusters`.
/// Returns `None` if `work` does so for any cluster, as it does after Ctrl-C.
fn map_in_parallel_until_interrupted<T: Send>(
    clusters: &[FleetCluster],
    max_threads: u8,
    work: impl Fn(&FleetCluster) -> Option<T> + Sync,
) -> Option<Vec<T>> {
    let next = AtomicUsize::new(0);
    let done: Vec<Mutex<Option<T>>> = clusters.iter().map(|_| Mutex::default()).collect();
    std::thread::scope(|scope| {
        for _ in 0..usize::from(max_threads).min(clusters.len()) {
            scope.spawn(|| {
                loop {
                    let index = next.fetch_add(1, Ordering::Relaxed);
                    let (Some(member), Some(slot)) = (clusters.get(index), done.get(index)) else {
                        break;
                    };
                    let Some(result) = work(member) else {
                        next.store(clusters.len(), Ordering::Relaxed);
                        break;
                    };
                    *slot.lock().unwrap_or_else(PoisonError::into_inner) = Some(result);
                }
            });
        }
    });
    done.into_iter()
        .map(|slot| slot.into_inner().unwrap_or_else(PoisonError::into_inner))
        .collect()
}

/// Judges the snapshot of one cluster, and returns its row in the list of clusters.
pub(in crate::cli) fn judge_cluster_into_fleet_row(
    member: &FleetCluster,
    options: &Options,
    snapshot: Snapshot,
) -> Result<FleetRow, Failure> {
    let report = crate::judge(snapshot, options)?;
    Ok(FleetRow {
        names: member.names.clone(),
        is_done: report.outcome.has_nothing_left() && report.reached().is_some(),
        unjudged: None,
        report,
    })
}

fn read_fleet_cluster(member: &FleetCluster) -> Result<Snapshot, SnapshotFailure> {
    #[cfg(feature = "live")]
    if let SnapshotOrigin::Live { connect, .. } = &member.reading.origin {
        let stderr = Box::new(message::PrefixedStderr::new(&member.names[0]));
        return (member.reading)
            .read_with_console(crate::collect::connect::Console::to(connect.verbosity, stderr));
    }
    member.reading.read().inspect(sources::print_snapshot_warnings)
}

/// The row, in the list of clusters, of a cluster that could not be checked. Its report says that nothing was read.
fn fleet_row_for_failed_cluster(
    member: &FleetCluster,
    options: &Options,
    failure: &Failure,
) -> Result<FleetRow, Failure> {
    message::warn(&format!("{}: {}", member.names[0], failure.message_with_hint()));
    let fault = ReadFault::NoConnection {
        detail: Some(failure.message_in_one_line()),
    };
    let is_live = !matches!(member.reading.origin, SnapshotOrigin::Files(_));
    let observed = Observed {
        nodes: Listing::Failed(fault.clone()),
        pods: Listing::Failed(fault),
        ..Observed::default()
    };
    let source = if is_live {
        Source {
            context: Some(member.names[0].clone()),
            ..Source::of(Mode::Live)
        }
    } else {
        Source {
            files: member.names.clone(),
            ..Source::of(Mode::Files)
        }
    };
    let snapshot = Snapshot::from_observed(observed, source, options);
    let mut nothing_assumed = Options {
        exclude: Vec::new(),
        assume: Vec::new(),
        ..options.clone()
    };
    nothing_assumed.question.rollout = None;
    let report = crate::judge(snapshot, &nothing_assumed)?;
    Ok(FleetRow {
        names: member.names.clone(),
        is_done: false,
        unjudged: Some(failure.message_in_one_line()),
        report,
    })
}
