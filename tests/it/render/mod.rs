//! Tests of the renderers with one report of every kind, read by independent parsers.

mod answers;
mod csv;
mod every;
mod first;
mod fleet;
mod glance;
mod html;
mod json;
mod junit;
mod large;
mod markdown;
mod nodes_that_follow;
mod out_of_policy;
pub(crate) mod patch;
mod runners;
mod samples;
mod sarif;
pub(crate) mod six_hundred;
mod table;

use kubectl_skew::Judgement;
use kubectl_skew::render::{Format, Style};

/// The report in that format for a pipe, in UTF-8.
fn rendered(report: &Judgement, format: Format, style: &Style) -> String {
    let mut out = Vec::new();
    report.write_styled(format, style, &mut out).unwrap();
    String::from_utf8(out).unwrap()
}

/// A pipe in a UTF-8 locale.
fn piped() -> Style {
    Style {
        utf8: true,
        ..Style::default()
    }
}

/// A text as all formats except JSON and YAML show it.
fn shown(text: &str) -> String {
    kubectl_skew::render::escape::visible(text).into_owned()
}
