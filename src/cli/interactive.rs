//! `-i`: the full-screen view of one or many clusters. This file runs the engine, writes files and reads a live cluster for the
//! view; `triage` draws it.

use std::io::IsTerminal as _;
use std::path::Path;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Instant;

use clap::ArgMatches;

use super::definition::given_flags_under_help_headings;
use super::flags::{CommandLine, group};
use super::fleet::judge::{JudgedFleet, judge_cluster_into_fleet_row, read_and_judge_clusters};
use super::fleet::members::fleet_clusters_from_flags;
use super::message::Failure;
use super::request::{self, OutputSettings};
use super::sources;
use super::{output, show};
use crate::collect::masking::SecretMasker;
#[cfg(feature = "live")]
use crate::collect::update::Update;
#[cfg(feature = "live")]
use crate::judge::ClusterUpdates;
use crate::judge::{ClusterToJudge, Options, Snapshot, SnapshotRequest, today};
use crate::render::Format;
use crate::report::{Judgement, Location};
use crate::triage::{
    App, CloseReason, ClusterList, InitialState, ReportFn, ReportRequest, TerminalSession, Theme,
    ViewBackend, WriteOutcome,
};

/// The credentials that the full-screen view masks in every text. A connection that is renewed adds to them.
static CREDENTIALS: RwLock<SecretMasker> = RwLock::new(SecretMasker::NONE);

/// Added to a signal's number, this is the exit code that shells report for a program ended by that signal.
const SIGNAL_EXIT_BASE: u8 = 128;

/// The output flags that the full-screen view accepts.
const ACCEPTED_OUTPUT_FLAGS: [&str; 3] = ["--interactive", "--only", "--color"];

/// Rejects flags that do not work with a full screen, before anything is read.
fn ensure_interactive_view_can_run(flags: &CommandLine, matches: &ArgMatches) -> Result<(), Failure> {
    let typed = given_flags_under_help_headings(matches, &[group::OUTPUT]);
    if let Some(flag) = typed
        .iter()
        .find(|flag| !ACCEPTED_OUTPUT_FLAGS.contains(&flag.as_str()))
    {
        let format = flags.output.output.name();
        let hint = match flag.as_str() {
            "--output" => {
                format!("leave -i out for -o {format}, or press e in the view to write a file in any format")
            }
            "--watch" | "--until" => "-i already follows a live cluster: leave one of them out".to_owned(),
            "--output-file" => "press e in the view to write a file in any format".to_owned(),
            _ => "press ? in the view for its keys; / filters, s sorts, p shows problems only".to_owned(),
        };
        return Err(Failure::new(format!("{flag} cannot be used together with -i")).hint(hint));
    }
    request::reject_conflicts(&request::typed_choices(flags))?;
    let keys = std::io::stdin().is_terminal() || cfg!(unix) && std::fs::File::open("/dev/tty").is_ok();
    if keys && std::io::stdout().is_terminal() {
        return Ok(());
    }
    Err(
        Failure::new("-i needs a terminal for its keys and its screen, and there is none")
            .hint("leave -i out for the table, or use -o json for programs"),
    )
}

/// Runs the full-screen view of `-i` until the user closes it, and returns the exit code.
pub(super) fn run_interactive_view(
    flags: &CommandLine,
    matches: &ArgMatches,
    is_demo: bool,
) -> Result<u8, Failure> {
    ensure_interactive_view_can_run(flags, matches)?;
    let (options, showing) = (
        request::options_from_flags(flags)?,
        request::output_settings_from_flags(flags),
    );
    let end = if flags.fleet.selects_many_clusters() {
        run_view_of_cluster_list(flags, matches, &options, &showing)?
    } else {
        run_view_of_one_cluster(
            &request::snapshot_request_for_report(flags, matches, is_demo)?,
            &options,
            &showing,
        )?
    };
    Ok(match end {
        CloseReason::Quit | CloseReason::Back | CloseReason::Open(_) => 0,
        CloseReason::Interrupted => sources::INTERRUPTED,
        CloseReason::Signal(signal) => SIGNAL_EXIT_BASE.saturating_add(u8::try_from(signal).unwrap_or(0)),
    })
}

fn run_view_of_one_cluster(
    request: &SnapshotRequest,
    options: &Options,
    settings: &OutputSettings,
) -> Result<CloseReason, Failure> {
    #[cfg(feature = "live")]
    let mut updates = ClusterUpdates::for_live_cluster(request);
    #[cfg(feature = "live")]
    let first = updates.as_mut().map(|updates| {
        updates
            .first_snapshot_and_start_time()
            .map(|(snapshot, _)| snapshot)
    });
    #[cfg(not(feature = "live"))]
    let first = None;
    let snapshot = match first.unwrap_or_else(|| sources::read_cluster(request)) {
        Ok(snapshot) => snapshot,
        Err(unread) => {
            return sources::interrupt_exit_code_or_read_failure(unread).map(|_| CloseReason::Interrupted);
        }
    };
    sources::warn_of_unchecked_drains(&snapshot, options.check_drains, "");
    let mut app = open_cluster_view(snapshot, (options, settings), Instant::now(), false)?;
    let mut session = start_terminal_session(settings)?;
    #[cfg(feature = "live")]
    if let Some(updates) = updates {
        app.update(Update::Unchanged(Instant::now()));
        send_updates_to_view(updates, &session);
    }
    let end = session.show(&mut app).map_err(|error| terminal_error(&error))?;
    drop(session);
    if let (CloseReason::Quit, Some(words)) = (
        end,
        app.verdict_to_print_on_exit(&theme_from_output_settings(settings)),
    ) {
        output::print_and_succeed(words.as_bytes())?;
    }
    Ok(end)
}

/// Shows the list of clusters full-screen. Only the cluster that the user opens is watched for changes.
fn run_view_of_cluster_list(
    flags: &CommandLine,
    matches: &ArgMatches,
    options: &Options,
    settings: &OutputSettings,
) -> Result<CloseReason, Failure> {
    let members = fleet_clusters_from_flags(flags, matches)?;
    let mut read_at = vec![Instant::now(); members.len()];
    let Some(JudgedFleet {
        fleet,
        masker,
        mut kept,
    }) = read_and_judge_clusters(flags, &members, options)?
    else {
        return Ok(CloseReason::Interrupted);
    };
    mask_credentials_on_screen(&masker);
    let fixed = fleet.rows.iter().map(|row| {
        let mut own = options.clone();
        row.report
            .replace_relative_target_with_minor(&mut own.question.target);
        own
    });
    let options: Vec<Options> = fixed.collect();
    let names: Vec<String> = fleet.rows.iter().map(|row| row.names[0].clone()).collect();
    let mut clusters = ClusterList::of(fleet, settings.style.only_problems);
    let mut session = start_terminal_session(settings)?;
    loop {
        let index = match session
            .show(&mut clusters)
            .map_err(|error| terminal_error(&error))?
        {
            CloseReason::Open(index) => index,
            end => return Ok(end),
        };
        let (member, Some(snapshot)) = (&members[index], kept[index].take()) else {
            continue;
        };
        let options = &options[index];
        let mut app = open_cluster_view(snapshot, (options, settings), read_at[index], true)?
            .with_all_cluster_names(names.clone());
        #[cfg(feature = "live")]
        if let Some(updates) = ClusterUpdates::for_live_cluster(&member.reading) {
            app.mark_as_connecting();
            send_updates_to_view(updates, &session);
        }
        match session.show(&mut app).map_err(|error| terminal_error(&error))? {
            CloseReason::Back => {}
            end => return Ok(end),
        }
        let (engine, as_of) = app.close();
        let judged = judge_cluster_into_fleet_row(member, options, engine.snapshot.clone());
        (kept[index], read_at[index]) = (judged.is_ok().then_some(engine.snapshot), as_of);
        clusters.replace_cluster_row(index, judged.map_err(|failure| failure.message_in_one_line()));
    }
}

fn open_cluster_view<'a>(
    snapshot: Snapshot,
    (options, settings): (&'a Options, &'a OutputSettings),
    read_at: Instant,
    is_opened_from_cluster_list: bool,
) -> Result<App<SnapshotViewBackend<'a>>, Failure> {
    let start = InitialState {
        target: options.question.target.clone(),
        assume: options.assume.clone(),
        only_problems: settings.style.only_problems,
        as_of: Some(read_at),
        is_in_fleet: is_opened_from_cluster_list,
        ..InitialState::default()
    };
    App::new(
        SnapshotViewBackend::new(snapshot, options.clone(), settings)?,
        start,
    )
    .map_err(Failure::new)
}

fn start_terminal_session(settings: &OutputSettings) -> Result<TerminalSession<Snapshot>, Failure> {
    TerminalSession::start(theme_from_output_settings(settings)).map_err(|error| terminal_error(&error))
}

fn theme_from_output_settings(settings: &OutputSettings) -> Theme {
    Theme::new(settings.style.color, settings.style.utf8).with_credential_masker(&CREDENTIALS)
}

fn mask_credentials_on_screen(masker: &SecretMasker) {
    CREDENTIALS
        .write()
        .unwrap_or_else(PoisonError::into_inner)
        .add(masker.secrets());
}

fn terminal_error(error: &std::io::Error) -> Failure {
    Failure::new("the terminal cannot be used").with_cause(error.to_string())
}

/// Starts a thread that sends the changes of a live cluster to the view that is shown next, until that view is closed.
#[cfg(feature = "live")]
fn send_updates_to_view(mut updates: ClusterUpdates, session: &TerminalSession<Snapshot>) {
    updates.follower.stop_messages_and_prompts();
    let feed = session.update_sender_for_next_view();
    std::thread::spawn(move || updates.all(|update| feed.send(update)));
}

/// Judges one cluster for the full-screen view, and writes the files that the view exports.
struct SnapshotViewBackend<'a> {
    snapshot: Snapshot,
    seen: Arc<ClusterToJudge>,
    /// The dump file and line that each Kubernetes object was read from. Only an exported report needs them.
    locations: Vec<Location>,
    options: Options,
    showing: &'a OutputSettings,
}

impl<'a> SnapshotViewBackend<'a> {
    fn new(snapshot: Snapshot, mut options: Options, settings: &'a OutputSettings) -> Result<Self, Failure> {
        mask_credentials_on_screen(&snapshot.masker);
        let mut seen = ClusterToJudge::from_snapshot(snapshot.clone(), &options)?;
        // The view has no gate. While it is open, the cluster may reach its target, and an excluded node may be deleted.
        options.allow_reached = true;
        let locations = std::mem::take(&mut seen.source.locations);
        Ok(Self {
            snapshot,
            seen: Arc::new(seen),
            locations,
            options,
            showing: settings,
        })
    }
}

impl ViewBackend for SnapshotViewBackend<'_> {
    type ClusterData = Snapshot;

    fn report_function(&self) -> ReportFn {
        let (seen, options) = (Arc::clone(&self.seen), self.options.clone());
        Arc::new(move |ask| compute_requested_report(&seen, options.clone(), ask))
    }

    fn export_node_names(
        &mut self,
        names: &[String],
        path: &Path,
        replace: bool,
    ) -> Result<WriteOutcome, String> {
        write_export_file(self.showing, path, (names.join("\n") + "\n").as_bytes(), replace)
    }

    fn export_report(
        &mut self,
        judgement: &Judgement,
        format: Format,
        path: &Path,
        replace: bool,
    ) -> Result<WriteOutcome, String> {
        let mut judgement = judgement.clone();
        judgement.report.source.locations.clone_from(&self.locations);
        judgement.masker.clone_from(&self.snapshot.masker);
        let bytes = show::render_to_bytes(&judgement, format, &self.showing.style_for_output_files());
        write_export_file(
            self.showing,
            path,
            &bytes.map_err(|failure| failure.message_in_one_line())?,
            replace,
        )
    }

    fn replace_snapshot(&mut self, fresh: Snapshot) -> Result<(), String> {
        *self = Self::new(fresh, self.options.clone(), self.showing)
            .map_err(|failure| failure.message_in_one_line())?;
        Ok(())
    }
}

fn write_export_file(
    settings: &OutputSettings,
    path: &Path,
    bytes: &[u8],
    may_overwrite: bool,
) -> Result<WriteOutcome, String> {
    settings
        .inputs
        .reject_colliding_output_paths([path])
        .map_err(|failure| failure.message_in_one_line())?;
    if !may_overwrite && path.exists() {
        return Ok(WriteOutcome::Exists);
    }
    output::write_file(path, bytes).map_err(|error| Failure::from_error(&error).message_in_one_line())?;
    Ok(WriteOutcome::Done)
}

fn compute_requested_report(
    cluster: &ClusterToJudge,
    mut options: Options,
    request: &ReportRequest<'_>,
) -> Result<Judgement, String> {
    options.question.target.clone_from(&request.target);
    options.question.waivers.today = today();

    options.assume = request.assume.to_vec();
    (cluster.clone().judge(&options, request.done)).map_err(|failure| failure.message_in_one_line())
}
