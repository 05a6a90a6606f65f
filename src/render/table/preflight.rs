//! GO and STOP on a terminal: the answer and a few lines, without the report.

use std::io;

use super::page::TerminalWriter;
use crate::render::sentences;
use crate::render::sentences::preflight::{
    DO_NOT_START, StopLine, lines_for_stops, notes_for_passed_preflight,
};
use crate::render::terminal_style::Paint;
use crate::report::Judgement;

pub(super) fn write_go(page: &mut TerminalWriter<'_>, report: &Judgement) -> io::Result<()> {
    page.write_colored_line(0, &sentences::verdict_line(report), Paint::of_headline(report))?;
    let below = notes_for_passed_preflight(report);
    below.iter().try_for_each(|line| page.write_line(2, 2, line))
}

pub(super) fn write_stop(page: &mut TerminalWriter<'_>, report: &Judgement) -> io::Result<()> {
    let first = [
        sentences::headline(report),
        sentences::short_cluster_name(&report.source),
    ];
    page.write_colored_line(0, &first.join(" · "), Paint::of_headline(report))?;
    if let Some(age) = sentences::dump_age_phrase(report) {
        page.write_line(2, 2, &format!("dump {age}"))?;
    }
    write_causes(page, report)?;
    for expired in sentences::expired_waiver_sentences(report, report.gate_failure_causes()) {
        page.write_line(2, 2, &expired)?;
    }
    page.write_line(0, 0, &format!("{DO_NOT_START} The whole report: --details"))
}

pub(super) fn write_causes(page: &mut TerminalWriter<'_>, report: &Judgement) -> io::Result<()> {
    lines_for_stops(report).iter().try_for_each(|line| match line {
        StopLine::Cause(text) => page.write_line(2, 4, text),
        StopLine::Text(text) => page.write_line(4, 0, text),
        StopLine::Command(text) => {
            page.write_already_escaped(&format!("      {}", page.theme.escape_for_terminal(text)))
        }
        // It begins in the first column, as in its file, and is broken only between words.
        StopLine::Waiver(text) => {
            let options = textwrap::Options::new(page.theme.width.unwrap_or(usize::MAX))
                .subsequent_indent("   ")
                .break_words(false)
                .word_splitter(textwrap::WordSplitter::NoHyphenation);
            let (dash, entry) = text.split_at("- ".len());
            let entry = page.theme.escape_for_terminal(entry);
            page.write_already_escaped(&textwrap::fill(&entry, options.initial_indent(dash)))
        }
    })
}
