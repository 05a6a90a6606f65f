//! The full-screen view: the reports, the position of the user, and the surrounding program. All judgements are
//! requested through [`App::ask`].

use std::sync::Arc;
use std::time::{Duration, Instant};

use ratatui::buffer::Buffer;

use super::choices::{Next, next_target};
use super::draw::{self, Theme, View};
use super::host::Host;
use super::progress::Progress;
use super::reports::{Reports, Wanted};
use super::rows::Rows;
use super::state::{Freshness, Message, Overlay, Start, State};
use super::tables::Tables;
use super::what_if::assumptions;
use crate::collect::update::Update;
use crate::render::sentences;

/// How long a message about the connection replaces the key hints.
const NOTICE: Duration = Duration::from_secs(30);
const CONNECTING: &str = "connecting";
/// A credential plugin that waits for its user sends no error, and has no terminal to ask on.
const SILENT: &str = "a login may be waiting; log in from another terminal";

pub struct App<H: Host> {
    pub(super) host: H,
    pub(super) state: State,
    /// The report on the cluster, with the current assumptions. Its plan can be walked through.
    pub(super) base: Arc<Tables>,
    /// The same without the assumptions. Its plan has the commands that make them true.
    pub(super) real: Arc<Tables>,
    /// The report after some steps of that plan.
    pub(super) walked: Option<Arc<Tables>>,
    pub(super) rows: Rows,
    /// The reports contain every change of the cluster up to this time.
    as_of: Instant,
    /// When the last update arrived.
    updated: Instant,
    reports: Reports,
}

impl<H: Host> App<H> {
    /// Requests the first report.
    pub fn new(host: H, start: Start) -> Result<Self, String> {
        let as_of = start.as_of.unwrap_or_else(Instant::now);
        let mut state = State::new(start);
        let mut reports = Reports::new(host.judging());
        reports
            .get(wanted(&state, 0))?
            .report
            .fix_target(&mut state.target);
        let base = reports.get(wanted(&state, 0))?;
        let real = reports.get(unimagined(&state))?;
        let rows = Rows::new(&state, &base, &base);
        let mut app = Self {
            host,
            state,
            base,
            real,
            walked: None,
            rows,
            as_of,
            updated: Instant::now(),
            reports,
        };
        app.refresh();
        app.prepare();
        Ok(app)
    }

    /// Gives it the names of all clusters of its fleet.
    pub(crate) fn among(mut self, fleet: Vec<String>) -> Self {
        self.state.fleet = fleet;
        self
    }

    /// Marks the report as old until the first update arrives.
    #[cfg(feature = "live")]
    pub(crate) fn connect(&mut self) {
        self.update(Update::Stale(CONNECTING.to_owned()));
    }

    /// The report that is shown.
    pub(super) fn shown(&self) -> &Tables {
        self.walked.as_ref().unwrap_or(&self.base)
    }

    /// The report to export: on today's cluster, or on the one that is shown.
    pub(super) fn exported(&mut self, is_imagined: bool) -> Result<Arc<Tables>, String> {
        self.reports.get(if is_imagined {
            wanted(&self.state, self.state.walk)
        } else {
            unimagined(&self.state)
        })
    }

    /// Requests a new report for the current target, assumptions and walked steps. If that is not possible, only a
    /// message is shown, and the result is false.
    pub(super) fn ask(&mut self) -> bool {
        let base = self.reports.get(wanted(&self.state, 0));
        match base.and_then(|base| Ok((base, self.reports.get(unimagined(&self.state))?))) {
            Ok(tables) => {
                (self.base, self.real) = tables;
                self.walk();
                true
            }
            Err(why) => {
                self.fail(why);
                false
            }
        }
    }

    /// Requests the report after the walked steps.
    pub(super) fn walk(&mut self) {
        let steps = self.base.report.plan.as_ref().map_or(&[][..], |plan| &plan.steps);
        self.state.walk = self.state.walk.min(steps.len());
        self.walked = None;
        if self.state.walk == 0 {
            self.refresh();
            return;
        }
        match self.reports.get(wanted(&self.state, self.state.walk)) {
            Ok(tables) => self.walked = Some(tables),
            Err(why) => {
                self.state.walk = 0;
                self.fail(why);
            }
        }
        self.refresh();
    }

    /// Starts the reports that the next key may need: with the open what-if, or one step, minor or undo away.
    pub(super) fn prepare(&mut self) {
        let (state, walk) = (&self.state, self.state.walk);
        let with = |marks: &[_]| Wanted {
            assume: assumptions(marks),
            ..wanted(state, 0)
        };
        let mut next = vec![wanted(state, 0), wanted(state, walk), unimagined(state)];
        if let Some(Overlay::Minor { of }) = &state.overlay {
            next.push(with(&[&state.marks[..], std::slice::from_ref(of)].concat()));
        }
        for up in [true, false] {
            if let Next::Target(target) = next_target(&self.base.report, up) {
                next.extend([wanted(state, 0), unimagined(state)].map(|now| Wanted {
                    target: target.clone(),
                    ..now
                }));
            }
        }
        let steps = self.base.report.plan.as_ref().map_or(0, |plan| plan.steps.len());
        next.extend([steps.min(walk + 1), walk.saturating_sub(1)].map(|steps| wanted(state, steps)));
        next.extend(state.marks.split_last().map(|(_, before)| with(before)));
        self.reports.prepare(next);
    }

    /// Lists the rows again, and keeps the cursor on the same row.
    pub(super) fn refresh(&mut self) {
        if self.state.marks.is_empty() {
            let names = self.base.pools.iter().map(|pool| pool.row.name.clone());
            self.state.pool_order = names.zip(0..).collect();
        }
        self.rows = Rows::new(&self.state, &self.base, self.shown());
        let tables = self.walked.as_ref().unwrap_or(&self.base);
        let key = self.state.list().key.clone();
        let place = key.and_then(|key| self.rows.find(tables, &key));
        if let Some(place) = place {
            self.list_mut().cursor = place;
        }
        self.settle();
    }

    /// The same after the filter has changed. If that hides the row of the cursor, it goes to the first one.
    pub(super) fn refilter(&mut self) {
        self.list_mut().cursor = 0;
        self.refresh();
    }

    /// Keeps the cursor within the rows, and remembers its row.
    pub(super) fn settle(&mut self) {
        let last = self.rows.len().saturating_sub(1);
        let cursor = self.state.list().cursor.min(last);
        let key = self.rows.key(self.shown(), cursor);
        let list = self.list_mut();
        list.cursor = cursor;
        // A filter without a match may be a typo.
        list.key = key.or(list.key.take());
    }

    pub(super) fn list_mut(&mut self) -> &mut super::state::Level {
        let levels = &mut self.state.levels[self.state.tab.index()];
        let place = match levels.as_slice() {
            [.., _, last] if last.screen == super::state::Screen::Detail => levels.len() - 2,
            _ => levels.len() - 1,
        };
        &mut levels[place]
    }

    pub(super) fn say(&mut self, text: impl Into<String>) {
        self.state.message = Some(Message {
            text: text.into(),
            is_error: false,
            until: None,
        });
    }

    pub(super) fn fail(&mut self, text: impl Into<String>) {
        self.state.message = Some(Message {
            text: text.into(),
            is_error: true,
            until: None,
        });
    }

    /// A message that no key has caused, so no key may follow to remove it.
    fn notify(&mut self, text: String, is_error: bool, since: Instant) {
        let until = Some(since + NOTICE);
        self.state.message = Some(Message {
            text,
            is_error,
            until,
        });
    }

    pub fn resize(&mut self, columns: u16, rows: u16) {
        self.state.size = (columns, rows);
    }

    /// Applies an update of a live cluster.
    pub fn update(&mut self, update: Update<H::Fresh>) {
        self.updated = Instant::now();
        if matches!(&self.state.freshness, Freshness::Stale { why, .. } if why == SILENT) {
            self.state.freshness = Freshness::Followed;
        }
        let is_stale = matches!(self.state.freshness, Freshness::Stale { .. });
        match update {
            Update::Changed(fresh, as_of) => match self.replace(fresh) {
                Ok(()) => {
                    let before = std::mem::replace(&mut self.state.freshness, Freshness::Followed);
                    if let (Freshness::Stale { why, .. }, None) = (before, &self.state.message)
                        && why != CONNECTING
                    {
                        self.notify(format!("up to date again after: {why}"), false, as_of);
                    }
                    self.as_of = as_of;
                }
                Err(why) => self.update(Update::Stale(why)),
            },
            Update::Unchanged(_) if is_stale => {}
            Update::Unchanged(as_of) => {
                (self.state.freshness, self.state.is_polled) = (Freshness::Followed, false);
                self.as_of = as_of;
            }
            Update::Polling(why) => {
                self.state.is_polled = true;
                self.notify(format!("polling instead of watching: {why}"), true, self.updated);
            }
            Update::Stale(why) => {
                self.state.message = None;
                self.state.freshness = Freshness::Stale { seconds: 0, why };
                self.age(self.updated);
            }
        }
    }

    /// Updates what depends on the time: whether and how long a cluster is stale, and a message whose time is over.
    pub(super) fn age(&mut self, now: Instant) {
        let is_over = |message: &mut Message| message.until.is_some_and(|until| until <= now);
        self.state.message.take_if(is_over);
        // A watch sends an update every ten seconds, and polling pauses for at most a minute.
        let patience = Duration::from_secs(if self.state.is_polled { 90 } else { 30 });
        if self.state.freshness == Freshness::Followed && now - self.updated >= patience {
            let why = SILENT.to_owned();
            self.state.freshness = Freshness::Stale { seconds: 0, why };
        }
        if let Freshness::Stale { seconds, .. } = &mut self.state.freshness {
            *seconds = (now - self.as_of).as_secs();
        }
    }

    fn replace(&mut self, fresh: H::Fresh) -> Result<(), String> {
        if self.state.progress.is_none() {
            self.state.progress = Some(Progress::since(&self.reports.get(Wanted::default())?.report));
        }
        self.host.replace(fresh)?;
        self.reports = Reports::new(self.host.judging());
        if !self.ask() {
            // An assumption may name something that no longer exists. It is removed, because an old state of the
            // cluster would be misleading.
            let marks = std::mem::take(&mut self.state.marks);
            if !self.ask() {
                self.state.marks = marks;
                return Err(self.state.message.take().map_or_default(|message| message.text));
            }
            let what_ifs = sentences::count(marks.len(), "what-if");
            self.fail(format!(
                "{what_ifs} removed: the cluster no longer has what they name"
            ));
        }
        // An assumption must not count as an upgrade.
        let is_assumed = !self.state.marks.is_empty();
        let real = is_assumed
            .then(|| self.reports.get(Wanted::default()))
            .transpose()?;
        if let Some(progress) = &mut self.state.progress {
            progress.count(&real.as_ref().unwrap_or(&self.base).report);
        }
        Ok(())
    }

    /// The host, and the time up to which its cluster is up to date.
    pub fn close(self) -> (H, Instant) {
        (self.host, self.as_of)
    }

    /// The answer about the real cluster, escaped, which stays on the terminal after the view.
    pub(crate) fn last_words(&mut self, theme: &Theme) -> Option<String> {
        let today = self.exported(false).ok()?;
        self.age(Instant::now());
        Some(draw::last_words(&today.report, &self.state, theme))
    }

    /// Draws the screen.
    pub fn draw(&self, theme: &Theme, buffer: &mut Buffer) {
        draw::draw(&self.view(*theme), buffer);
    }

    pub(super) fn view(&self, theme: Theme) -> View<'_> {
        View {
            base: &self.base,
            real: &self.real,
            tables: self.shown(),
            rows: &self.rows,
            state: &self.state,
            theme,
        }
    }
}

fn wanted(state: &State, steps: usize) -> Wanted {
    Wanted {
        target: state.target.clone(),
        assume: assumptions(&state.marks),
        steps,
    }
}

/// The report on the real cluster, for the current target.
fn unimagined(state: &State) -> Wanted {
    Wanted {
        target: state.target.clone(),
        ..Wanted::default()
    }
}
