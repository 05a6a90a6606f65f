//! `-i`: the full-screen view of one or many clusters. This file runs the engine, writes files and reads a live cluster for the
//! view; `triage` draws it.

use std::io::IsTerminal as _;
use std::path::Path;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Instant;

use clap::ArgMatches;

use super::definition::typed_of;
use super::flags::{CommandLine, group};
use super::fleet::judge::{Judged, judge_all, row};
use super::fleet::members::members;
use super::message::Failure;
use super::request::{self, Showing};
use super::sources;
use super::usage::usage;
use super::{output, show};
use crate::collect::masking::Masker;
#[cfg(feature = "live")]
use crate::collect::update::Update;
#[cfg(feature = "live")]
use crate::judge::Updates;
use crate::judge::{Options, Reading, Seen, Snapshot, today};
use crate::render::Format;
use crate::report::{Judgement, Location};
use crate::triage::{App, Ask, Clusters, End, Host, Judging, Session, Start, Theme, Written};

/// The credentials that the screen masks. A connection that is renewed adds to them.
static CREDENTIALS: RwLock<Masker> = RwLock::new(Masker::NONE);

/// Added to a signal's number, this is the exit code that shells report for a program ended by that signal.
const BY_SIGNAL: u8 = 128;

/// Output flags that the full-screen view accepts.
const TAKEN: [&str; 3] = ["--interactive", "--only", "--color"];

/// Rejects flags that do not work with a full screen, before anything is read.
fn check(flags: &CommandLine, matches: &ArgMatches) -> Result<(), Failure> {
    let typed = typed_of(matches, &[group::OUTPUT]);
    if let Some(flag) = typed.iter().find(|flag| !TAKEN.contains(&flag.as_str())) {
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
            return Err(usage(format!("{flag} cannot be used together with -i")));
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
pub(super) fn run(flags: &CommandLine, matches: &ArgMatches, is_example: bool) -> Result<u8, Failure> {
    check(flags, matches)?;
    let (options, showing) = (request::options(flags)?, request::showing(flags));
    let end = if flags.fleet.is_asked_for() {
        many(flags, matches, &options, &showing)?
    } else {
        one(&request::reading(flags, matches, is_example)?, &options, &showing)?
    };
    Ok(match end {
        End::Quit | End::Back | End::Open(_) => 0,
        End::Interrupted => sources::INTERRUPTED,
        End::Signal(signal) => BY_SIGNAL.saturating_add(u8::try_from(signal).unwrap_or(0)),
    })
}

fn one(reading: &Reading, options: &Options, showing: &Showing) -> Result<End, Failure> {
    #[cfg(feature = "live")]
    let mut updates = Updates::of(reading);
    #[cfg(feature = "live")]
    let first = updates
        .as_mut()
        .map(|updates| updates.first().map(|(snapshot, _)| snapshot));
    #[cfg(not(feature = "live"))]
    let first = None;
    let snapshot = match first.unwrap_or_else(|| sources::collect(reading)) {
        Ok(snapshot) => snapshot,
        Err(unread) => return sources::end(unread).map(|_| End::Interrupted),
    };
    sources::warn_of_drains(&snapshot, options.check_drains, "");
    let mut app = open(snapshot, (options, showing), Instant::now(), false)?;
    let mut session = session(showing)?;
    #[cfg(feature = "live")]
    if let Some(updates) = updates {
        app.update(Update::Unchanged(Instant::now()));
        follow(updates, &session);
    }
    let end = session.show(&mut app).map_err(|error| unusable(&error))?;
    drop(session);
    if let (End::Quit, Some(words)) = (end, app.last_words(&theme(showing))) {
        output::print(words.as_bytes())?;
    }
    Ok(end)
}

/// The list of clusters. Only the cluster that is open is followed.
fn many(
    flags: &CommandLine,
    matches: &ArgMatches,
    options: &Options,
    showing: &Showing,
) -> Result<End, Failure> {
    let members = members(flags, matches)?;
    let mut read_at = vec![Instant::now(); members.len()];
    let Some(Judged {
        fleet,
        masker,
        mut kept,
    }) = judge_all(flags, &members, options)?
    else {
        return Ok(End::Interrupted);
    };
    mask(&masker);
    let fixed = fleet.rows.iter().map(|row| {
        let mut own = options.clone();
        row.report.fix_target(&mut own.question.target);
        own
    });
    let options: Vec<Options> = fixed.collect();
    let names: Vec<String> = fleet.rows.iter().map(|row| row.names[0].clone()).collect();
    let mut clusters = Clusters::of(fleet, showing.style.only_problems);
    let mut session = session(showing)?;
    loop {
        let index = match session.show(&mut clusters).map_err(|error| unusable(&error))? {
            End::Open(index) => index,
            end => return Ok(end),
        };
        let (member, Some(snapshot)) = (&members[index], kept[index].take()) else {
            continue;
        };
        let options = &options[index];
        let mut app = open(snapshot, (options, showing), read_at[index], true)?.among(names.clone());
        #[cfg(feature = "live")]
        if let Some(updates) = Updates::of(&member.reading) {
            app.connect();
            follow(updates, &session);
        }
        match session.show(&mut app).map_err(|error| unusable(&error))? {
            End::Back => {}
            end => return Ok(end),
        }
        let (engine, as_of) = app.close();
        let judged = row(member, options, engine.snapshot.clone());
        (kept[index], read_at[index]) = (judged.is_ok().then_some(engine.snapshot), as_of);
        clusters.renew(index, judged.map_err(|failure| failure.line()));
    }
}

fn open<'a>(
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

fn session(showing: &Showing) -> Result<Session<Snapshot>, Failure> {
    Session::start(theme(showing)).map_err(|error| unusable(&error))
}

fn theme(showing: &Showing) -> Theme {
    Theme::new(showing.style.color, showing.style.utf8).masking(&CREDENTIALS)
}

fn mask(masker: &Masker) {
    CREDENTIALS
        .write()
        .unwrap_or_else(PoisonError::into_inner)
        .add(masker.secrets());
}

fn unusable(error: &std::io::Error) -> Failure {
    Failure::new("the terminal cannot be used").because(error.to_string())
}

/// Sends the updates to the view that is shown next, until it is closed.
#[cfg(feature = "live")]
fn follow(mut updates: Updates, session: &Session<Snapshot>) {
    updates.follower.leave_terminal();
    let feed = session.feed();
    std::thread::spawn(move || updates.all(|update| feed.send(update)));
}

/// The engine, with the cluster that it judges.
struct Engine<'a> {
    snapshot: Snapshot,
    seen: Arc<Seen>,
    /// The places of the objects in their files, which only a written file needs.
    locations: Vec<Location>,
    options: Options,
    showing: &'a Showing,
}

impl<'a> Engine<'a> {
    fn new(snapshot: Snapshot, mut options: Options, showing: &'a Showing) -> Result<Self, Failure> {
        mask(&snapshot.masker);
        let mut seen = Seen::of(snapshot.clone(), &options)?;
        // The view has no gate. From here on the cluster may reach its target, and an excluded node may go.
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
        Arc::new(move |ask| judgement(&seen, options.clone(), ask))
    }

    fn export_names(&mut self, names: &[String], path: &Path, replace: bool) -> Result<Written, String> {
        write(self.showing, path, (names.join("\n") + "\n").as_bytes(), replace)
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
        let bytes = show::rendered(&judgement, format, &self.showing.file_style());
        write(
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

fn write(showing: &Showing, path: &Path, bytes: &[u8], replace: bool) -> Result<Written, String> {
    showing.inputs.check([path]).map_err(|failure| failure.line())?;
    if !replace && path.exists() {
        return Ok(Written::Exists);
    }
    output::file(path, bytes).map_err(|error| Failure::from_error(&error).line())?;
    Ok(Written::Done)
}

fn judgement(seen: &Seen, mut options: Options, ask: &Ask<'_>) -> Result<Judgement, String> {
    options.question.target.clone_from(&ask.target);
    options.question.waivers.today = today();

    options.assume = ask.assume.to_vec();
    (seen.clone().judge(&options, ask.done)).map_err(|failure| failure.line())
}
