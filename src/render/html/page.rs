//! The frame of the page, and its sections.

use std::io::{self, Write};

use base64::prelude::{BASE64_STANDARD, Engine as _};
use maud::{DOCTYPE, Html, html};
use sha2::{Digest as _, Sha256};

use super::style;
use super::tables::{self, anchor};
use crate::render::columns::Column;
use crate::render::escape::visible;
use crate::render::markup::{self, Span};
use crate::render::node_rows::Shown;
use crate::render::sections::{self, Depth, Fact, PlanStep, Section};
use crate::render::terminal_style::Paint;
use crate::render::{Style, sentences, sign_of};
use crate::report::Judgement;

const SCRIPT: &str = include_str!("page.js");
/// How many names are shown; the others are folded.
const NAMES: usize = 12;
/// Marks the place of a step of the plan. Escaped text cannot contain it.
const STEP: &str = "<!--step-->";

pub(in crate::render) fn write(report: &Judgement, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let shown = Shown::new(report, style);
    let headline = sentences::headline(report);
    let mut cluster = sentences::cluster_parts_without_age(report);
    cluster.extend(sentences::dump_time(report).or_else(|| sentences::read_time(report)));
    let sections = sections::all_sections(report, &shown, Depth::Page);
    let has_instances = !report.control_plane.instances.is_empty();
    let [pools, nodes] = ["Pools", "Nodes"].map(|title| (shown.count > 0).then_some(title));
    let titles = pools.into_iter().chain(sections.iter().map(|it| it.title));
    let titles = titles
        .chain(nodes)
        .chain(has_instances.then_some("Control plane"))
        .chain(["Source"]);
    let has_checklist = sections.iter().any(|it| it.title == sections::BEFORE);
    let stylesheet = style::stylesheet(report);
    let policy = format!(
        "default-src 'none'; style-src {}; script-src {}; base-uri 'none'; form-action 'none'",
        csp_hash_source(&stylesheet),
        csp_hash_source(SCRIPT)
    );
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(policy);
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="generator" content=(concat!(env!("CARGO_PKG_NAME"), " ", env!("CARGO_PKG_VERSION")));
                title { (visible(&headline)) " · " (visible(&cluster[0])) }
                style { (Html::from_already_escaped(stylesheet)) }
            }
            body {
                main {
                    h1 class=(css_class(Paint::of_headline(report))) { (sections::sign(report)) " " (visible(&headline)) }
                    p { (sentences::scope_of_check_sentence(report.lacks_drain_check)) }
                    p { (visible(&cluster.join(" · "))) }
                    @for notice in sections::notices_below_headline(report) { p class="note newer" { (visible(&notice)) } }
                    nav aria-label="Sections" { @for title in titles { (link_to(title)) " " } }
                    (tables::pools_table(report, &shown))
                    @for it in &sections { (section_html(it, has_checklist)) "\n" }
                    (tables::nodes_table(report, &shown))
                    (tables::control_plane_table(report))
                    h2 id=(anchor("Source")) { "Source" }
                    (facts_html(&sections::source_facts(report)))
                    @for next in sentences::next_command_hints(report, false) { p class="faint" { (next) } }
                }
                @if shown.count > 0 {
                    script { (Html::from_already_escaped_const(SCRIPT)) }
                }
            }
        }
    };
    // The steps and the rows would need as much memory as half of the report, so they are written one by one.
    let columns = Column::for_node_table(report);
    let mut groups = shown.groups.iter();
    let mut steps = sections.iter().flat_map(|it| &it.steps);
    for text in page.into_string().split(tables::ROWS) {
        let mut pieces = text.split(STEP);
        out.write_all(pieces.next().unwrap_or_default().as_bytes())?;
        for (piece, own) in pieces.zip(&mut steps) {
            write!(out, "{}{piece}", step_html(own).into_string())?;
        }
        writeln!(out)?;
        for node in groups.next().into_iter().flat_map(|group| &group.rows) {
            out.write_all(
                tables::node_row(node, report, &columns, shown.no_pool_label)
                    .into_string()
                    .as_bytes(),
            )?;
        }
    }
    Ok(())
}

/// The hash of our own script or style for the content security policy. Nothing else may run, whatever a name contains.
fn csp_hash_source(text: &str) -> String {
    format!("'sha256-{}'", BASE64_STANDARD.encode(Sha256::digest(text)))
}

const fn css_class(paint: Paint) -> &'static str {
    match paint {
        Paint::Good => "ok",
        Paint::Limit => "atLimit",
        Paint::Bad => "behind",
        Paint::Newer => "newer",
        Paint::Faint | Paint::Strong => "unknown",
    }
}

fn link_to(title: &str) -> Html {
    html! { a href={ "#" (anchor(title)) } { (title) } }
}

fn section_html(section: &Section<'_>, has_checklist: bool) -> Html {
    html! {
        h2 id=(anchor(section.title)) { (section.title) }
        @if !section.summary.is_empty() {
            p class="summary" {
                @for part in &section.summary {
                    @match part.verdict {
                        Some(verdict) => span class={ "tag " (css_class(Paint::of_verdict(verdict))) } {
                            (part.text) " " (sign_of(verdict)) " " (visible(&part.reason))
                        },
                        None => span { (visible(&part.text)) },
                    }
                    " "
                }
            }
        }
        (facts_html(&section.facts))
        @for item in &section.items {
            article {
                h3 {
                    span class={ "tag " (css_class(item.mark.paint())) } { (item.mark.word()) } " " (visible(&item.text))
                    @if let Some(key) = item.key { " " code { (visible(key)) } }
                }
                (facts_html(&item.facts))
            }
        }
        @if !section.steps.is_empty() && has_checklist {
            p { "Before the first step, go through " (link_to(sections::BEFORE)) "." }
        }
        @if !section.steps.is_empty() { ol class="steps" { @for _ in &section.steps { (Html::from_already_escaped_const(STEP)) "\n" } } }
        @for note in &section.notes {
            p class=[(note.paint == Some(Paint::Bad)).then_some("note behind")] { (visible(&note.text)) }
        }
    }
}

fn step_html(step: &PlanStep<'_>) -> Html {
    html! {
        li value=(step.numbers) {
            @for line in &step.lines {
                div class="line" {
                    b { (visible(&line.subject)) } " " span { (line.versions) } " " span { (visible(&line.why)) }
                }
                @if line.pools.len() > 1 { div class="faint" { (folded_names(&line.pools)) } }
            }
            (facts_html(&step.facts))
        }
    }
}

/// The HTML of these facts. Labelled facts become a definition list; the parts of the runbook become headings,
/// paragraphs and blocks.
fn facts_html(facts: &[Fact<'_>]) -> Html {
    let is_labelled = |fact: &Fact<'_>| {
        !matches!(
            fact,
            Fact::Subject(..) | Fact::Instruction(..) | Fact::Command("run", _)
        )
    };
    html! {
        @for run in facts.chunk_by(|one, next| is_labelled(one) == is_labelled(next)) {
            @if is_labelled(&run[0]) {
                dl { @for it in run { @let (label, content) = fact_label_and_html(it); dt { (label) } dd { (content) } } }
            } @else {
                @for it in run { (fact_label_and_html(it).1) }
            }
        }
    }
}

/// The label of a fact, and its content.
fn fact_label_and_html(fact: &Fact<'_>) -> (&'static str, Html) {
    match fact {
        Fact::Text(label, text) => (label, html! { (visible(text)) }),
        Fact::Subject(label, name) => (
            label,
            html! { h3 class="subject" { (label) " " (visible(name)) } },
        ),
        Fact::Instruction(label, text) => (
            label,
            html! {
                p {
                    @match *label { "set" => "Set ", "if" => "If it fails: ", _ => {} }
                    (instruction_html(&visible(text)))
                }
            },
        ),
        Fact::Names(label, list) => (label, folded_names(list)),
        Fact::Link(label, address) => (label, link_if_url(address)),
        Fact::Command(label, command) => (
            label,
            html! { pre { (command.lines().map(visible).collect::<Vec<_>>().join("\n")) } },
        ),
    }
}

fn instruction_html(text: &str) -> Html {
    html! {
        @for span in markup::parse_spans(text) {
            @match span {
                Span::Text(text) => (text),
                Span::Code(text) => code { (text) },
                Span::Bold(text) => b { (instruction_html(text)) },
                Span::Link { label, url } => a href=(url) rel="noreferrer noopener" { (instruction_html(label)) },
            }
        }
    }
}

/// A complete list of names, in which all but the first ones are folded.
fn folded_names(names: &[String]) -> Html {
    let (first, rest) = names.split_at(sentences::count_of_items_to_list(names.len(), NAMES));
    html! {
        (visible(&first.join(", ")))
        @if !rest.is_empty() {
            details { summary { "and " (sentences::with_thousands_separators(rest.len())) " more" } (visible(&rest.join(", "))) }
        }
    }
}

/// An address, as a link if it is a URL.
fn link_if_url(address: &str) -> Html {
    let shown = visible(address);
    html! {
        @if address.starts_with("https://") { a href=(shown) rel="noreferrer noopener" { (shown) } } @else { (shown) }
    }
}
