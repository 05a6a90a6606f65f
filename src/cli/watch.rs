//! `-w` and `--until`: prints a new report whenever it changes.

use jiff::Timestamp;

use super::message::{self, Failure};
use super::output::{self, PipeState};
use super::request::Showing;
use super::show;
use super::sources::{self, INTERRUPTED};
use super::values::Until;
use crate::collect::update::Update;
use crate::judge::{Options, Reading, Updates, today};
use crate::render::Format;
use crate::report::{Judgement, TargetKind, Verdict};
use crate::risks::unchecked_drains;

/// Watches a live cluster. Only a failure of the first read ends the run; later ones are warnings.
pub(super) fn watch_and_print_reports(
    reading: &Reading,
    mut options: Options,
    showing: &Showing,
    until: Option<Until>,
) -> Result<u8, Failure> {
    sources::exit_on_interrupt();
    let mut updates = Updates::of(reading).expect("-w was rejected for a dump");
    let mut cluster = match updates.first() {
        Ok((cluster, _)) => cluster,
        Err(unread) => return sources::exit_code_or_failure(unread),
    };
    sources::warn_of_unchecked_drains(&cluster, options.check_drains, "");
    let mut printer = Printer {
        showing,
        until,
        last: None,
        stale: None,
    };
    loop {
        match crate::judge(cluster.clone(), &options) {
            Ok(report) => {
                report.pin_relative_target(&mut options.question.target);
                // Once the target was accepted, reaching it during the watch is reported as DONE, as with
                // `--allow-reached`.
                let target = report.target.as_ref();
                options.allow_reached |= target.is_some_and(|it| it.kind != TargetKind::Refused);
                if printer.stale.take().is_some() && cluster.has_listed_nodes_and_pods() {
                    message::print_note("the report is up to date again", true);
                }
                if let Some(code) = printer.print_if_changed(report)? {
                    return Ok(code);
                }
            }
            Err(failure) if printer.last.is_none() => return Err(failure),
            Err(failure) => printer.warn_of_stale_report(cluster.masker.mask(&failure.line())),
        }
        cluster = loop {
            match updates.next() {
                Some(Update::Changed(changed, _)) => {
                    if unchecked_drains(&changed.observed.extras)
                        .ne(unchecked_drains(&cluster.observed.extras))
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

struct Printer<'a> {
    showing: &'a Showing,
    until: Option<Until>,
    /// The last report, and its text.
    last: Option<(Judgement, Vec<u8>)>,
    /// The time since which the last report is out of date, and the latest reason. `None` while it is up to date.
    stale: Option<(Timestamp, String)>,
}

impl Printer<'_> {
    /// Prints a report if it is new, and returns the exit code if the watch ends with it.
    fn print_if_changed(&mut self, report: Judgement) -> Result<Option<u8>, Failure> {
        if self.last.as_ref().is_some_and(|(last, _)| *last == report) {
            return Ok(None);
        }
        let mut ends = match self.until {
            Some(Until::Ready) if report.verified().is_some() || report.preflight().is_some() => {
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
        show::write_files_and_notes(&report, self.showing)?;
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
