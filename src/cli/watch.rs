//! `-w` and `--until`: prints a new report whenever it changes.

use jiff::Timestamp;

use super::message::{self, Failure};
use super::output::{self, PipeState};
use super::request::OutputSettings;
use super::show;
use super::sources::{self, INTERRUPTED};
use super::values::Until;
use crate::collect::update::Update;
use crate::judge::{ClusterUpdates, Options, SnapshotRequest, today};
use crate::render::Format;
use crate::report::{Judgement, TargetKind, Verdict};
use crate::risks::reasons_drain_check_is_incomplete;

/// Watches a live cluster. Only a failure of the first read ends the run; later ones are warnings.
pub(super) fn watch_and_print_reports(
    request: &SnapshotRequest,
    mut options: Options,
    settings: &OutputSettings,
    until: Option<Until>,
) -> Result<u8, Failure> {
    sources::exit_on_interrupt();
    let mut updates = ClusterUpdates::for_live_cluster(request).expect("-w was rejected for a dump");
    let mut cluster = match updates.first_snapshot_and_start_time() {
        Ok((cluster, _)) => cluster,
        Err(unread) => return sources::interrupt_exit_code_or_read_failure(unread),
    };
    sources::warn_of_unchecked_drains(&cluster, options.check_drains, "");
    let mut printer = ReportPrinter {
        showing: settings,
        until,
        last: None,
        stale: None,
    };
    loop {
        match crate::judge(cluster.clone(), &options) {
            Ok(report) => {
                report.replace_relative_target_with_minor(&mut options.question.target);
                // Once the target was accepted, reaching it during the watch is reported as DONE, as with
                // `--allow-reached`.
                let target = report.target.as_ref();
                options.allow_reached |= target.is_some_and(|it| it.kind != TargetKind::Refused);
                if printer.stale.take().is_some() && cluster.has_listed_nodes_and_pods() {
                    message::print_note_to_stderr("the report is up to date again", true);
                }
                if let Some(code) = printer.print_if_new_and_get_exit_code_if_done(report)? {
                    return Ok(code);
                }
            }
            Err(failure) if printer.last.is_none() => return Err(failure),
            Err(failure) => printer.warn_of_stale_report(cluster.masker.mask(&failure.message_in_one_line())),
        }
        cluster = loop {
            match updates.next() {
                Some(Update::Changed(changed, _)) => {
                    if reasons_drain_check_is_incomplete(&changed.observed.extras)
                        .ne(reasons_drain_check_is_incomplete(&cluster.observed.extras))
                    {
                        sources::warn_of_unchecked_drains(&changed, options.check_drains, "");
                    }
                    break changed;
                }
                Some(Update::Unchanged(_)) if options.question.waivers.today != today() => {
                    break cluster;
                }
                Some(Update::Unchanged(_)) => {}
                Some(Update::Polling(why)) => message::warn(&format!("polling instead of watching: {why}")),
                Some(Update::Stale(why)) => printer.warn_of_stale_report(why),
                None => return Ok(INTERRUPTED),
            }
        };
        options.question.waivers.today = today();
    }
}

struct ReportPrinter<'a> {
    showing: &'a OutputSettings,
    until: Option<Until>,
    /// The last report, and its text.
    last: Option<(Judgement, Vec<u8>)>,
    /// The time since which the last report is out of date, and the latest reason. `None` while it is up to date.
    stale: Option<(Timestamp, String)>,
}

impl ReportPrinter<'_> {
    /// Prints a report if it is new, and returns the exit code if the watch ends with it.
    fn print_if_new_and_get_exit_code_if_done(&mut self, report: Judgement) -> Result<Option<u8>, Failure> {
        if self.last.as_ref().is_some_and(|(last, _)| *last == report) {
            return Ok(None);
        }
        let mut ends = match self.until {
            Some(Until::Ready) if report.verify_answer().is_some() || report.preflight_answer().is_some() => {
                report.gate.passed
            }
            Some(Until::Ready) => {
                report.verdict == Verdict::Ready
                    && (report.target.is_some()
                        || report.reached().is_some()
                        || report.in_policy == Some(true))
            }
            Some(Until::Changed) => self.last.is_some(),
            None => false,
        };
        show::write_output_files_and_stderr_notes(&report, self.showing)?;
        let text = show::render_to_bytes(&report, self.showing.format, &self.showing.style)?;
        // With `-q` or `-l`, many changes do not show in the text.
        if ends || self.last.as_ref().is_none_or(|(_, last)| *last != text) {
            let separator = match self.showing.format {
                _ if self.last.is_none() => "",
                Format::Yaml => "---\n",
                Format::Json | Format::Sarif => "",
                Format::Table | Format::Wide if self.showing.style.quiet => "",
                _ => "\n",
            };
            let reader = output::write_stdout(&[separator.as_bytes(), &text].concat());
            ends |= reader? == PipeState::Closed;
        }
        let code = report.gate.exit_code;
        self.last = Some((report, text));
        Ok(ends.then_some(code))
    }

    fn warn_of_stale_report(&mut self, why: String) {
        let (since, last) = self
            .stale
            .get_or_insert_with(|| (Timestamp::now(), String::new()));
        if *last != why {
            message::warn(&format!(
                "the last report is stale since {}: {why}",
                since.strftime("%H:%M:%S UTC")
            ));
            *last = why;
        }
    }
}
