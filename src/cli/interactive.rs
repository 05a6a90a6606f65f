//! `-i`: the full-screen view of one or many clusters. This file runs the engine, writes files and reads a live cluster for the
//! view; `triage` draws it.

use std::io::IsTerminal as _;
use std::path::Path;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Instant;

use clap::ArgMatches;

use super::definition::typed_flags_in_groups;
use super::flags::{CommandLine, group};
use super::fleet::judge::{JudgedFleet, judge_member, read_and_judge_clusters};
use super::fleet::members::members_from_flags;
use super::message::Failure;
use super::request::{self, Showing};
use super::sources;
use super::usage::usage_error;
use super::{output, show};
use crate::collect::masking::Masker;
#[cfg(feature = "live")]
use crate::collect::update::Update;
#[cfg(feature = "live")]
use crate::judge::Updates;
use crate::judge::{Options, ReadCluster, Reading, Snapshot, today};
use crate::render::Format;
use crate::report::{Judgement, Location};
use crate::triage::{App, Ask, Clusters, End, Host, Judging, Session, Start, Theme, Written};

/// The credentials that the screen masks. A connection that is renewed adds to them.
static CREDENTIALS: RwLock<Masker> = RwLock::new(Masker::NONE);

/// Added to a signal's number, this is the exit code that shells report for a program ended by that signal.
const SIGNAL_EXIT_BASE: u8 = 128;

/// The output flags that the full-screen view accepts.
const ACCEPTED_OUTPUT_FLAGS: [&str; 3] = ["--interactive", "--only", "--color"];

/// Rejects flags that do not work with a full screen, before anything is read.
fn check_flags_and_terminal(flags: &CommandLine, matches: &ArgMatches) -> Result<(), Failure> {
    let typed = typed_flags_in_groups(matches, &[group::OUTPUT]);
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
    for (is_typed, flag) in [
        (flags.gate.best_effort, "--best-effort"),
        (flags.target.rollback, "--rollback"),
    ] {
        if is_typed {
            return Err(usage_error(format!("{flag} cannot be used together with -i")));
        }
    }
    let keys = std::io::stdin().is_terminal() || cfg!(unix) && std::fs::File::open("/dev/tty").is_ok();
    if keys && std::io::stdout().is_terminal() {
        return Ok(());
    }
    Err(
        Failure::new("-i needs a terminal for its keys and its screen, and there is none")
            .hint("leave -i out for the table, or use -o json for programs"),
    )
}

/// Shows the view, and returns the exit code.
pub(super) fn run_interactive_view(
    flags: &CommandLine,
    matches: &ArgMatches,
    is_example: bool,
) -> Result<u8, Failure> {
    check_flags_and_terminal(flags, matches)?;
    let (options, showing) = (
        request::options_from_flags(flags)?,
        request::showing_from_flags(flags),
    );
    let end = if flags.fleet.is_asked_for() {
        show_cluster_list(flags, matches, &options, &showing)?
    } else {
        show_one_cluster(
            &request::reading_from_flags(flags, matches, is_example)?,
            &options,
            &showing,
        )?
    };
    Ok(match end {
        End::Quit | End::Back | End::Open(_) => 0,
        End::Interrupted => sources::INTERRUPTED,
        End::Signal(signal) => SIGNAL_EXIT_BASE.saturating_add(u8::try_from(signal).unwrap_or(0)),
    })
}

fn show_one_cluster(reading: &Reading, options: &Options, showing: &Showing) -> Result<End, Failure> {
    #[cfg(feature = "live")]
    let mut updates = Updates::of(reading);
    #[cfg(feature = "live")]
    let first = updates
        .as_mut()
        .map(|updates| updates.first().map(|(snapshot, _)| snapshot));
    #[cfg(not(feature = "live"))]
    let first = None;
    let snapshot = match first.unwrap_or_else(|| sources::read_cluster(reading)) {
        Ok(snapshot) => snapshot,
        Err(unread) => return sources::exit_code_or_failure(unread).map(|_| End::Interrupted),
    };
    sources::warn_of_unchecked_drains(&snapshot, options.check_drains, "");
    let mut app = open_cluster_view(snapshot, (options, showing), Instant::now(), false)?;
    let mut session = start_session(showing)?;
    #[cfg(feature = "live")]
    if let Some(updates) = updates {
        app.update(Update::Unchanged(Instant::now()));
        send_updates_to_view(updates, &session);
    }
    let end = session.show(&mut app).map_err(|error| terminal_error(&error))?;
    drop(session);
    if let (End::Quit, Some(words)) = (end, app.summary_after_exit(&theme(showing))) {
        output::print_and_succeed(words.as_bytes())?;
    }
    Ok(end)
}

/// Shows the list of clusters full-screen. Only the cluster that the user opens is watched for changes.
fn show_cluster_list(
    flags: &CommandLine,
    matches: &ArgMatches,
    options: &Options,
    showing: &Showing,
) -> Result<End, Failure> {
    let members = members_from_flags(flags, matches)?;
    let mut read_at = vec![Instant::now(); members.len()];
    let Some(JudgedFleet {
        fleet,
        masker,
        mut kept,
    }) = read_and_judge_clusters(flags, &members, options)?
    else {
        return Ok(End::Interrupted);
    };
    add_credentials_to_mask(&masker);
    let fixed = fleet.rows.iter().map(|row| {
        let mut own = options.clone();
        row.report.pin_relative_target(&mut own.question.target);
        own
    });
    let options: Vec<Options> = fixed.collect();
    let names: Vec<String> = fleet.rows.iter().map(|row| row.names[0].clone()).collect();
    let mut clusters = Clusters::of(fleet, showing.style.only_problems);
    let mut session = start_session(showing)?;
    loop {
        let index = match session
            .show(&mut clusters)
            .map_err(|error| terminal_error(&error))?
        {
            End::Open(index) => index,
            end => return Ok(end),
        };
        let (member, Some(snapshot)) = (&members[index], kept[index].take()) else {
            continue;
        };
        let options = &options[index];
        let mut app = open_cluster_view(snapshot, (options, showing), read_at[index], true)?
            .with_fleet_names(names.clone());
        #[cfg(feature = "live")]
        if let Some(updates) = Updates::of(&member.reading) {
            app.mark_as_connecting();
            send_updates_to_view(updates, &session);
        }
        match session.show(&mut app).map_err(|error| terminal_error(&error))? {
            End::Back => {}
            end => return Ok(end),
        }
        let (engine, as_of) = app.close();
        let judged = judge_member(member, options, engine.snapshot.clone());
        (kept[index], read_at[index]) = (judged.is_ok().then_some(engine.snapshot), as_of);
        clusters.replace_cluster_row(index, judged.map_err(|failure| failure.line()));
    }
}

fn open_cluster_view<'a>(
    snapshot: Snapshot,
    (options, showing): (&'a Options, &'a Showing),
    as_of: Instant,
    is_in_fleet: bool,
) -> Result<App<Engine<'a>>, Failure> {
    let start = Start {
        target: options.question.target.clone(),
        assume: options.assume.clone(),
        only_problems: showing.style.only_problems,
        as_of: Some(as_of),
        is_in_fleet,
        ..Start::default()
    };
    App::new(Engine::new(snapshot, options.clone(), showing)?, start).map_err(Failure::new)
}

fn start_session(showing: &Showing) -> Result<Session<Snapshot>, Failure> {
    Session::start(theme(showing)).map_err(|error| terminal_error(&error))
}

fn theme(showing: &Showing) -> Theme {
    Theme::new(showing.style.color, showing.style.utf8).with_credential_masker(&CREDENTIALS)
}

fn add_credentials_to_mask(masker: &Masker) {
    CREDENTIALS
        .write()
        .unwrap_or_else(PoisonError::into_inner)
        .add(masker.secrets());
}

fn terminal_error(error: &std::io::Error) -> Failure {
    Failure::new("the terminal cannot be used").because(error.to_string())
}

/// Starts a thread that sends the changes of a live cluster to the view that is shown next, until that view is closed.
#[cfg(feature = "live")]
fn send_updates_to_view(mut updates: Updates, session: &Session<Snapshot>) {
    updates.follower.stop_messages_and_prompts();
    let feed = session.feed_for_next_view();
    std::thread::spawn(move || updates.all(|update| feed.send(update)));
}

/// Judges one cluster for the full-screen view, and writes the files that the view exports.
struct Engine<'a> {
    snapshot: Snapshot,
    seen: Arc<ReadCluster>,
    /// The file and line of each object. Only an exported report needs them.
    locations: Vec<Location>,
    options: Options,
    showing: &'a Showing,
}

impl<'a> Engine<'a> {
    fn new(snapshot: Snapshot, mut options: Options, showing: &'a Showing) -> Result<Self, Failure> {
        add_credentials_to_mask(&snapshot.masker);
        let mut seen = ReadCluster::of(snapshot.clone(), &options)?;
        // The view has no gate. While it is open, the cluster may reach its target, and an excluded node may be deleted.
        options.allow_reached = true;
        let locations = std::mem::take(&mut seen.source.locations);
        Ok(Self {
            snapshot,
            seen: Arc::new(seen),
            locations,
            options,
            showing,
        })
    }
}

impl Host for Engine<'_> {
    type Fresh = Snapshot;

    fn judging(&self) -> Judging {
        let (seen, options) = (Arc::clone(&self.seen), self.options.clone());
        Arc::new(move |ask| judge_for_view(&seen, options.clone(), ask))
    }

    fn export_names(&mut self, names: &[String], path: &Path, replace: bool) -> Result<Written, String> {
        write_export_file(self.showing, path, (names.join("\n") + "\n").as_bytes(), replace)
    }

    fn export(
        &mut self,
        judgement: &Judgement,
        format: Format,
        path: &Path,
        replace: bool,
    ) -> Result<Written, String> {
        let mut judgement = judgement.clone();
        judgement.report.source.locations.clone_from(&self.locations);
        judgement.masker.clone_from(&self.snapshot.masker);
        let bytes = show::render_to_bytes(&judgement, format, &self.showing.file_style());
        write_export_file(
            self.showing,
            path,
            &bytes.map_err(|failure| failure.line())?,
            replace,
        )
    }

    fn replace(&mut self, fresh: Snapshot) -> Result<(), String> {
        *self = Self::new(fresh, self.options.clone(), self.showing).map_err(|failure| failure.line())?;
        Ok(())
    }
}

fn write_export_file(
    showing: &Showing,
    path: &Path,
    bytes: &[u8],
    may_overwrite: bool,
) -> Result<Written, String> {
    showing
        .inputs
        .reject_overwrites([path])
        .map_err(|failure| failure.line())?;
    if !may_overwrite && path.exists() {
        return Ok(Written::Exists);
    }
    output::write_file(path, bytes).map_err(|error| Failure::from_error(&error).line())?;
    Ok(Written::Done)
}

fn judge_for_view(cluster: &ReadCluster, mut options: Options, ask: &Ask<'_>) -> Result<Judgement, String> {
    options.question.target.clone_from(&ask.target);
    options.question.waivers.today = today();

    options.assume = ask.assume.to_vec();
    (cluster.clone().judge(&options, ask.done)).map_err(|failure| failure.line())
}
