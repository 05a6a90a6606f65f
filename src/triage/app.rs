//! The full-screen view: the reports, the position of the user, and the surrounding program. All judgements are requested
//! through [`App::try_reload_reports_or_show_error`].

use std::sync::Arc;
use std::time::{Duration, Instant};

use ratatui::buffer::Buffer;

use super::choices::{AdjacentTarget, adjacent_target};
use super::draw::{self, DrawContext, Theme};
use super::host::ViewBackend;
use super::progress::NodeChangeTracker;
use super::reports::{ReportCache, ReportKey};
use super::rows::ListRows;
use super::state::{Dialog, Freshness, InitialState, Message, ViewState};
use super::tables::ReportTables;
use super::what_if::assumptions_of_what_ifs;
use crate::collect::update::Update;
use crate::render::sentences;

/// How long a message about the connection replaces the key hints.
const NOTICE_DURATION: Duration = Duration::from_secs(30);
const CONNECTING: &str = "connecting";
/// The reason shown if a live cluster sends no update for a long time. A credential plugin that waits for its user sends
/// no error, and has no terminal to ask on.
const NO_UPDATES_REASON: &str = "a login may be waiting; log in from another terminal";

pub struct App<H: ViewBackend> {
    pub(super) host: H,
    pub(super) state: ViewState,
    /// The report on the cluster with the user's what-ifs (assumed versions). Its plan is the one whose steps the user
    /// can preview.
    pub(super) base: Arc<ReportTables>,
    /// The report on the cluster without the user's what-ifs (assumed versions). Its plan has the commands that make them
    /// true.
    pub(super) real: Arc<ReportTables>,
    /// The report on the cluster as it would be after the plan steps that the user previews; `None` if there are none.
    /// The steps are from the plan in `base`.
    pub(super) after_previewed_steps: Option<Arc<ReportTables>>,
    pub(super) rows: ListRows,
    /// The time up to which the reports are known to reflect every change of the cluster.
    as_of: Instant,
    /// When the last update arrived.
    updated: Instant,
    reports: ReportCache,
}

impl<H: ViewBackend> App<H> {
    /// Creates the view, and requests its first report.
    pub fn new(host: H, start: InitialState) -> Result<Self, String> {
        let as_of = start.as_of.unwrap_or_else(Instant::now);
        let mut state = ViewState::new(start);
        let mut reports = ReportCache::new(host.report_function());
        reports
            .get_or_compute(report_key_with_what_ifs(&state, 0))?
            .report
            .replace_relative_target_with_minor(&mut state.target);
        let base = reports.get_or_compute(report_key_with_what_ifs(&state, 0))?;
        let real = reports.get_or_compute(report_key_for_real_cluster(&state))?;
        let rows = ListRows::new(&state, &base, &base);
        let mut app = Self {
            host,
            state,
            base,
            real,
            after_previewed_steps: None,
            rows,
            as_of,
            updated: Instant::now(),
            reports,
        };
        app.refresh_rows();
        app.prefetch_reports_for_next_key();
        Ok(app)
    }

    /// Gives the view the names of all clusters in the list that it was opened from, so that the shortened name of its
    /// own cluster stays distinct.
    pub(crate) fn with_all_cluster_names(mut self, cluster_names: Vec<String>) -> Self {
        self.state.fleet = cluster_names;
        self
    }

    /// Marks the report as stale, with the reason "connecting", until the first update of the live cluster arrives.
    #[cfg(feature = "live")]
    pub(crate) fn mark_as_connecting(&mut self) {
        self.update(Update::Stale(CONNECTING.to_owned()));
    }

    /// The report on the screen: with the user's what-ifs, and after the plan steps that the user previews, if any.
    pub(super) fn shown_report(&self) -> &ReportTables {
        self.after_previewed_steps.as_ref().unwrap_or(&self.base)
    }

    /// The report to write to a file: on the real cluster, or if `with_what_ifs_and_steps` on the cluster as it is shown,
    /// with the assumed versions and the previewed plan steps.
    pub(super) fn report_to_export(
        &mut self,
        with_what_ifs_and_steps: bool,
    ) -> Result<Arc<ReportTables>, String> {
        self.reports.get_or_compute(if with_what_ifs_and_steps {
            report_key_with_what_ifs(&self.state, self.state.previewed_steps)
        } else {
            report_key_for_real_cluster(&self.state)
        })
    }

    /// Loads the reports for the current target, what-ifs and previewed plan steps. If that is not possible, only an
    /// error message is shown, and the result is false.
    pub(super) fn try_reload_reports_or_show_error(&mut self) -> bool {
        let base = self
            .reports
            .get_or_compute(report_key_with_what_ifs(&self.state, 0));
        match base.and_then(|base| {
            Ok((
                base,
                self.reports
                    .get_or_compute(report_key_for_real_cluster(&self.state))?,
            ))
        }) {
            Ok(tables) => {
                (self.base, self.real) = tables;
                self.load_report_after_previewed_steps();
                true
            }
            Err(why) => {
                self.show_error(why);
                false
            }
        }
    }

    /// Loads the report on the cluster as it would be after the plan steps that the user previews, and rebuilds the list.
    pub(super) fn load_report_after_previewed_steps(&mut self) {
        let steps = self.base.report.plan.as_ref().map_or(&[][..], |plan| &plan.steps);
        self.state.previewed_steps = self.state.previewed_steps.min(steps.len());
        self.after_previewed_steps = None;
        if self.state.previewed_steps == 0 {
            self.refresh_rows();
            return;
        }
        match self
            .reports
            .get_or_compute(report_key_with_what_ifs(&self.state, self.state.previewed_steps))
        {
            Ok(tables) => self.after_previewed_steps = Some(tables),
            Err(why) => {
                self.state.previewed_steps = 0;
                self.show_error(why);
            }
        }
        self.refresh_rows();
    }

    /// Starts to compute, in the background, the reports that the next key may need: with the what-if of the open dialog,
    /// with the next higher or lower target, with one plan step more or fewer, and without the last what-if.
    pub(super) fn prefetch_reports_for_next_key(&mut self) {
        let (state, walk) = (&self.state, self.state.previewed_steps);
        let with = |marks: &[_]| ReportKey {
            assume: assumptions_of_what_ifs(marks),
            ..report_key_with_what_ifs(state, 0)
        };
        let mut next = vec![
            report_key_with_what_ifs(state, 0),
            report_key_with_what_ifs(state, walk),
            report_key_for_real_cluster(state),
        ];
        if let Some(Dialog::WhatIfMinor { of }) = &state.overlay {
            next.push(with(&[&state.what_ifs[..], std::slice::from_ref(of)].concat()));
        }
        for up in [true, false] {
            if let AdjacentTarget::Target(target) = adjacent_target(&self.base.report, up) {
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
        next.extend(state.what_ifs.split_last().map(|(_, before)| with(before)));
        self.reports.prefetch_and_drop_others(next);
    }

    /// Rebuilds the visible list from the report, the filter and the sort order, and keeps the cursor on the same item.
    pub(super) fn refresh_rows(&mut self) {
        if self.state.what_ifs.is_empty() {
            let names = self.base.pools.iter().map(|pool| pool.row.name.clone());
            self.state.pool_order = names.zip(0..).collect();
        }
        self.rows = ListRows::new(&self.state, &self.base, self.shown_report());
        let tables = self.after_previewed_steps.as_ref().unwrap_or(&self.base);
        let key = self.state.visible_list_screen().key.clone();
        let place = key.and_then(|key| self.rows.position_of_row_with_key(tables, &key));
        if let Some(place) = place {
            self.visible_list_screen_mut().cursor = place;
        }
        self.clamp_cursor_and_remember_row();
    }

    /// Lists the rows again after the filter has changed. If the filter hides the cursor's row, the cursor goes to the
    /// first row.
    pub(super) fn refresh_rows_after_filter_change(&mut self) {
        self.visible_list_screen_mut().cursor = 0;
        self.refresh_rows();
    }

    /// Keeps the cursor within the list, and remembers which item it is on, so that it can follow that item when the list
    /// changes.
    pub(super) fn clamp_cursor_and_remember_row(&mut self) {
        let last = self.rows.len().saturating_sub(1);
        let cursor = self.state.visible_list_screen().cursor.min(last);
        let key = self.rows.stable_row_key(self.shown_report(), cursor);
        let list = self.visible_list_screen_mut();
        list.cursor = cursor;
        // The row is remembered even if the filter matches nothing, because that may be a typo.
        list.key = key.or(list.key.take());
    }

    pub(super) fn visible_list_screen_mut(&mut self) -> &mut super::state::StackedScreen {
        let levels = &mut self.state.screen_stacks[self.state.tab.position_in_tab_bar()];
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
    fn show_expiring_message(&mut self, text: String, is_error: bool, shown_at: Instant) {
        let until = Some(shown_at + NOTICE_DURATION);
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
    pub fn update(&mut self, update: Update<H::ClusterData>) {
        self.updated = Instant::now();
        if matches!(&self.state.freshness, Freshness::Stale { why, .. } if why == NO_UPDATES_REASON) {
            self.state.freshness = Freshness::Followed;
        }
        let is_stale = matches!(self.state.freshness, Freshness::Stale { .. });
        match update {
            Update::Changed(fresh, as_of) => match self.reload_from_new_snapshot(fresh) {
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
                self.update_staleness_and_expire_message(self.updated);
            }
        }
    }

    /// Updates what depends on the time: whether and how long a cluster is stale, and a message whose time is over.
    pub(super) fn update_staleness_and_expire_message(&mut self, now: Instant) {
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

    fn reload_from_new_snapshot(&mut self, snapshot: H::ClusterData) -> Result<(), String> {
        if self.state.progress.is_none() {
            self.state.progress = Some(NodeChangeTracker::starting_from(
                &self.reports.get_or_compute(ReportKey::default())?.report,
            ));
        }
        self.host.replace_snapshot(snapshot)?;
        self.reports = ReportCache::new(self.host.report_function());
        if !self.try_reload_reports_or_show_error() {
            // An assumption may name something that no longer exists. It is removed, because an old state of the
            // cluster would be misleading.
            let marks = std::mem::take(&mut self.state.what_ifs);
            if !self.try_reload_reports_or_show_error() {
                self.state.what_ifs = marks;
                return Err(self.state.message.take().map_or_default(|message| message.text));
            }
            let what_ifs = sentences::count_with_noun(marks.len(), "what-if");
            self.show_error(format!(
                "{what_ifs} removed: the cluster no longer has what they name"
            ));
        }
        // An assumption must not count as an upgrade.
        let is_assumed = !self.state.what_ifs.is_empty();
        let real = is_assumed
            .then(|| self.reports.get_or_compute(ReportKey::default()))
            .transpose()?;
        if let Some(progress) = &mut self.state.progress {
            progress.count_node_changes_since_start(&real.as_ref().unwrap_or(&self.base).report);
        }
        Ok(())
    }

    /// Closes the view. Returns the backend that holds the cluster's data, and the time up to which that data is current.
    pub fn close(self) -> (H, Instant) {
        (self.host, self.as_of)
    }

    /// The verdict on the cluster without what-ifs, to print on the terminal after the view closes. Control characters
    /// are escaped.
    pub(crate) fn verdict_to_print_on_exit(&mut self, theme: &Theme) -> Option<String> {
        let today = self.report_to_export(false).ok()?;
        self.update_staleness_and_expire_message(Instant::now());
        Some(draw::verdict_to_print_on_exit(&today.report, &self.state, theme))
    }

    /// Draws the screen.
    pub fn draw(&self, theme: &Theme, buffer: &mut Buffer) {
        draw::draw_whole_screen(&self.draw_context(*theme), buffer);
    }

    pub(super) fn draw_context(&self, theme: Theme) -> DrawContext<'_> {
        DrawContext {
            base: &self.base,
            real: &self.real,
            tables: self.shown_report(),
            rows: &self.rows,
            state: &self.state,
            theme,
        }
    }
}

fn report_key_with_what_ifs(state: &ViewState, steps_done: usize) -> ReportKey {
    ReportKey {
        target: state.target.clone(),
        assume: assumptions_of_what_ifs(&state.what_ifs),
        steps: steps_done,
    }
}

/// The cache key of the report for the current target, without assumed versions or previewed plan steps.
fn report_key_for_real_cluster(state: &ViewState) -> ReportKey {
    ReportKey {
        target: state.target.clone(),
        ..ReportKey::default()
    }
}
