//! The full-screen view: the reports, the position of the user, and the surrounding program. All judgements are requested
//! through [`App::try_reload_reports`].

use std::sync::Arc;
use std::time::{Duration, Instant};

use ratatui::buffer::Buffer;

use super::choices::{Next, next_target};
use super::draw::{self, Theme, View};
use super::host::Host;
use super::progress::Progress;
use super::reports::{ReportKey, Reports};
use super::rows::Rows;
use super::state::{Freshness, Message, Overlay, Start, State};
use super::tables::Tables;
use super::what_if::assumptions;
use crate::collect::update::Update;
use crate::render::sentences;

/// How long a message about the connection replaces the key hints.
const NOTICE_DURATION: Duration = Duration::from_secs(30);
const CONNECTING: &str = "connecting";
/// The reason shown if a live cluster sends no update for a long time. A credential plugin that waits for its user sends
/// no error, and has no terminal to ask on.
const NO_UPDATES_REASON: &str = "a login may be waiting; log in from another terminal";

pub struct App<H: Host> {
    pub(super) host: H,
    pub(super) state: State,
    /// The report on the cluster, with the current assumptions. Its plan can be walked through.
    pub(super) base: Arc<Tables>,
    /// The report on the cluster without the assumptions. Its plan has the commands that make them true.
    pub(super) real: Arc<Tables>,
    /// The report after the walked steps of the plan in `base`; `None` if no step is walked.
    pub(super) walked: Option<Arc<Tables>>,
    pub(super) rows: Rows,
    /// The reports contain every change of the cluster up to this time.
    as_of: Instant,
    /// When the last update arrived.
    updated: Instant,
    reports: Reports,
}

impl<H: Host> App<H> {
    /// Creates the view, and requests its first report.
    pub fn new(host: H, start: Start) -> Result<Self, String> {
        let as_of = start.as_of.unwrap_or_else(Instant::now);
        let mut state = State::new(start);
        let mut reports = Reports::new(host.judging());
        reports
            .get(report_key_with_what_ifs(&state, 0))?
            .report
            .pin_relative_target(&mut state.target);
        let base = reports.get(report_key_with_what_ifs(&state, 0))?;
        let real = reports.get(report_key_for_real_cluster(&state))?;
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
        app.refresh_rows();
        app.prefetch_reports();
        Ok(app)
    }

    /// Gives the view the names of all clusters of its fleet.
    pub(crate) fn with_fleet_names(mut self, fleet: Vec<String>) -> Self {
        self.state.fleet = fleet;
        self
    }

    /// Marks the report as old until the first update arrives.
    #[cfg(feature = "live")]
    pub(crate) fn mark_as_connecting(&mut self) {
        self.update(Update::Stale(CONNECTING.to_owned()));
    }

    /// The report that is shown.
    pub(super) fn shown_report(&self) -> &Tables {
        self.walked.as_ref().unwrap_or(&self.base)
    }

    /// The report to export: on today's cluster, or on the one that is shown.
    pub(super) fn report_to_export(&mut self, is_hypothetical: bool) -> Result<Arc<Tables>, String> {
        self.reports.get(if is_hypothetical {
            report_key_with_what_ifs(&self.state, self.state.walk)
        } else {
            report_key_for_real_cluster(&self.state)
        })
    }

    /// Requests a new report for the current target, assumptions and walked steps. If that is not possible, only a
    /// message is shown, and the result is false.
    pub(super) fn try_reload_reports(&mut self) -> bool {
        let base = self.reports.get(report_key_with_what_ifs(&self.state, 0));
        match base.and_then(|base| Ok((base, self.reports.get(report_key_for_real_cluster(&self.state))?))) {
            Ok(tables) => {
                (self.base, self.real) = tables;
                self.load_report_after_walked_steps();
                true
            }
            Err(why) => {
                self.show_error(why);
                false
            }
        }
    }

    /// Requests the report after the walked steps.
    pub(super) fn load_report_after_walked_steps(&mut self) {
        let steps = self.base.report.plan.as_ref().map_or(&[][..], |plan| &plan.steps);
        self.state.walk = self.state.walk.min(steps.len());
        self.walked = None;
        if self.state.walk == 0 {
            self.refresh_rows();
            return;
        }
        match self
            .reports
            .get(report_key_with_what_ifs(&self.state, self.state.walk))
        {
            Ok(tables) => self.walked = Some(tables),
            Err(why) => {
                self.state.walk = 0;
                self.show_error(why);
            }
        }
        self.refresh_rows();
    }

    /// Starts the reports that the next key may need: with the open what-if, or one step, minor or undo away.
    pub(super) fn prefetch_reports(&mut self) {
        let (state, walk) = (&self.state, self.state.walk);
        let with = |marks: &[_]| ReportKey {
            assume: assumptions(marks),
            ..report_key_with_what_ifs(state, 0)
        };
        let mut next = vec![
            report_key_with_what_ifs(state, 0),
            report_key_with_what_ifs(state, walk),
            report_key_for_real_cluster(state),
        ];
        if let Some(Overlay::Minor { of }) = &state.overlay {
            next.push(with(&[&state.marks[..], std::slice::from_ref(of)].concat()));
        }
        for up in [true, false] {
            if let Next::Target(target) = next_target(&self.base.report, up) {
                next.extend(
                    [
                        report_key_with_what_ifs(state, 0),
                        report_key_for_real_cluster(state),
                    ]
                    .map(|now| ReportKey {
                        target: target.clone(),
                        ..now
                    }),
                );
            }
        }
        let steps = self.base.report.plan.as_ref().map_or(0, |plan| plan.steps.len());
        next.extend(
            [steps.min(walk + 1), walk.saturating_sub(1)].map(|steps| report_key_with_what_ifs(state, steps)),
        );
        next.extend(state.marks.split_last().map(|(_, before)| with(before)));
        self.reports.prefetch_and_drop_others(next);
    }

    /// Lists the rows again, and keeps the cursor on the same row.
    pub(super) fn refresh_rows(&mut self) {
        if self.state.marks.is_empty() {
            let names = self.base.pools.iter().map(|pool| pool.row.name.clone());
            self.state.pool_order = names.zip(0..).collect();
        }
        self.rows = Rows::new(&self.state, &self.base, self.shown_report());
        let tables = self.walked.as_ref().unwrap_or(&self.base);
        let key = self.state.visible_list_level().key.clone();
        let place = key.and_then(|key| self.rows.position_of_identity(tables, &key));
        if let Some(place) = place {
            self.visible_list_level_mut().cursor = place;
        }
        self.clamp_and_remember_cursor();
    }

    /// Lists the rows again after the filter has changed. If the filter hides the cursor's row, the cursor goes to the
    /// first row.
    pub(super) fn refilter(&mut self) {
        self.visible_list_level_mut().cursor = 0;
        self.refresh_rows();
    }

    /// Keeps the cursor within the rows, and remembers its row.
    pub(super) fn clamp_and_remember_cursor(&mut self) {
        let last = self.rows.len().saturating_sub(1);
        let cursor = self.state.visible_list_level().cursor.min(last);
        let key = self.rows.row_identity(self.shown_report(), cursor);
        let list = self.visible_list_level_mut();
        list.cursor = cursor;
        // The row is remembered even if the filter matches nothing, because that may be a typo.
        list.key = key.or(list.key.take());
    }

    pub(super) fn visible_list_level_mut(&mut self) -> &mut super::state::StackedScreen {
        let levels = &mut self.state.levels[self.state.tab.index()];
        let place = match levels.as_slice() {
            [.., _, last] if last.screen == super::state::Screen::Detail => levels.len() - 2,
            _ => levels.len() - 1,
        };
        &mut levels[place]
    }

    pub(super) fn show_message(&mut self, text: impl Into<String>) {
        self.state.message = Some(Message {
            text: text.into(),
            is_error: false,
            until: None,
        });
    }

    pub(super) fn show_error(&mut self, text: impl Into<String>) {
        self.state.message = Some(Message {
            text: text.into(),
            is_error: true,
            until: None,
        });
    }

    /// Shows a message that expires by itself. No key has caused it, so there may be no next key to remove it.
    fn show_expiring_message(&mut self, text: String, is_error: bool, since: Instant) {
        let until = Some(since + NOTICE_DURATION);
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
        if matches!(&self.state.freshness, Freshness::Stale { why, .. } if why == NO_UPDATES_REASON) {
            self.state.freshness = Freshness::Followed;
        }
        let is_stale = matches!(self.state.freshness, Freshness::Stale { .. });
        match update {
            Update::Changed(fresh, as_of) => match self.replace_cluster(fresh) {
                Ok(()) => {
                    let before = std::mem::replace(&mut self.state.freshness, Freshness::Followed);
                    if let (Freshness::Stale { why, .. }, None) = (before, &self.state.message)
                        && why != CONNECTING
                    {
                        self.show_expiring_message(format!("up to date again after: {why}"), false, as_of);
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
                self.show_expiring_message(format!("polling instead of watching: {why}"), true, self.updated);
            }
            Update::Stale(why) => {
                self.state.message = None;
                self.state.freshness = Freshness::Stale { seconds: 0, why };
                self.advance_time(self.updated);
            }
        }
    }

    /// Updates what depends on the time: whether and how long a cluster is stale, and a message whose time is over.
    pub(super) fn advance_time(&mut self, now: Instant) {
        let is_over = |message: &mut Message| message.until.is_some_and(|until| until <= now);
        self.state.message.take_if(is_over);
        // A watch sends an update every ten seconds, and polling pauses for at most a minute.
        let patience = Duration::from_secs(if self.state.is_polled { 90 } else { 30 });
        if self.state.freshness == Freshness::Followed && now - self.updated >= patience {
            let why = NO_UPDATES_REASON.to_owned();
            self.state.freshness = Freshness::Stale { seconds: 0, why };
        }
        if let Freshness::Stale { seconds, .. } = &mut self.state.freshness {
            *seconds = (now - self.as_of).as_secs();
        }
    }

    fn replace_cluster(&mut self, fresh: H::Fresh) -> Result<(), String> {
        if self.state.progress.is_none() {
            self.state.progress = Some(Progress::starting_from(
                &self.reports.get(ReportKey::default())?.report,
            ));
        }
        self.host.replace(fresh)?;
        self.reports = Reports::new(self.host.judging());
        if !self.try_reload_reports() {
            // An assumption may name something that no longer exists. It is removed, because an old state of the
            // cluster would be misleading.
            let marks = std::mem::take(&mut self.state.marks);
            if !self.try_reload_reports() {
                self.state.marks = marks;
                return Err(self.state.message.take().map_or_default(|message| message.text));
            }
            let what_ifs = sentences::count(marks.len(), "what-if");
            self.show_error(format!(
                "{what_ifs} removed: the cluster no longer has what they name"
            ));
        }
        // An assumption must not count as an upgrade.
        let is_assumed = !self.state.marks.is_empty();
        let real = is_assumed
            .then(|| self.reports.get(ReportKey::default()))
            .transpose()?;
        if let Some(progress) = &mut self.state.progress {
            progress.count_node_changes_since_start(&real.as_ref().unwrap_or(&self.base).report);
        }
        Ok(())
    }

    /// Closes the view. Returns the host, and the time up to which its cluster is up to date.
    pub fn close(self) -> (H, Instant) {
        (self.host, self.as_of)
    }

    /// The verdict on the real cluster, escaped, which stays on the terminal after the view closes.
    pub(crate) fn summary_after_exit(&mut self, theme: &Theme) -> Option<String> {
        let today = self.report_to_export(false).ok()?;
        self.advance_time(Instant::now());
        Some(draw::summary_after_exit(&today.report, &self.state, theme))
    }

    /// Draws the screen.
    pub fn draw(&self, theme: &Theme, buffer: &mut Buffer) {
        draw::draw(&self.view(*theme), buffer);
    }

    pub(super) fn view(&self, theme: Theme) -> View<'_> {
        View {
            base: &self.base,
            real: &self.real,
            tables: self.shown_report(),
            rows: &self.rows,
            state: &self.state,
            theme,
        }
    }
}

fn report_key_with_what_ifs(state: &State, steps: usize) -> ReportKey {
    ReportKey {
        target: state.target.clone(),
        assume: assumptions(&state.marks),
        steps,
    }
}

/// The report on the real cluster, for the current target.
fn report_key_for_real_cluster(state: &State) -> ReportKey {
    ReportKey {
        target: state.target.clone(),
        ..ReportKey::default()
    }
}
