//! The frame of the page, and its sections.

use std::io::{self, Write};

use base64::prelude::{BASE64_STANDARD, Engine as _};
use maud::{DOCTYPE, Html, html};
use sha2::{Digest as _, Sha256};

use super::style;
use super::tables::{self, section_anchor_id};
use crate::render::columns::Column;
use crate::render::escape::visible;
use crate::render::markup::{self, Span};
use crate::render::node_rows::ShownNodes;
use crate::render::sections::{self, DetailLevel, LabelledDetail, PlanStep, Section};
use crate::render::terminal_style::Paint;
use crate::render::{Style, sentences, verdict_symbol};
use crate::report::Judgement;

const SCRIPT: &str = include_str!("page.js");
/// How many names of a list are visible at first. The others are in a collapsed `<details>` element.
const NAMES: usize = 12;
/// A placeholder in the page's HTML, which is replaced by one step of the plan when the page is written. Escaped text
/// cannot contain it.
const STEP: &str = "<!--step-->";

pub(in crate::render) fn write(report: &Judgement, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let shown = ShownNodes::selected_by_style(report, style);
    let headline = sentences::headline(report);
    let mut cluster = sentences::cluster_summary_without_dump_age(report);
    cluster.extend(sentences::dump_taken_at_text(report).or_else(|| sentences::cluster_read_at_text(report)));
    let sections = sections::all_sections(report, &shown, DetailLevel::Page);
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
                    h1 class=(css_class(Paint::of_headline(report))) { (sections::headline_symbol(report)) " " (visible(&headline)) }
                    p { (sentences::scope_of_check_sentence(report.lacks_drain_check)) }
                    p { (visible(&cluster.join(" · "))) }
                    @for notice in sections::notices_below_headline(report) { p class="note newer" { (visible(&notice)) } }
                    nav aria-label="Sections" { @for title in titles { (link_to_section(title)) " " } }
                    (tables::pools_table(report, &shown))
                    @for it in &sections { (section_html(it, has_checklist)) "\n" }
                    (tables::nodes_table(report, &shown))
                    (tables::control_plane_table(report))
                    h2 id=(section_anchor_id("Source")) { "Source" }
                    (labelled_details_html(&sections::report_origin_details(report)))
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

fn link_to_section(title: &str) -> Html {
    html! { a href={ "#" (section_anchor_id(title)) } { (title) } }
}

fn section_html(section: &Section<'_>, page_has_checklist: bool) -> Html {
    html! {
        h2 id=(section_anchor_id(section.title)) { (section.title) }
        @if !section.summary.is_empty() {
            p class="summary" {
                @for part in &section.summary {
                    @match part.verdict {
                        Some(verdict) => span class={ "tag " (css_class(Paint::of_verdict(verdict))) } {
                            (part.text) " " (verdict_symbol(verdict)) " " (visible(&part.reason()))
                        },
                        None => span { (visible(&part.text)) },
                    }
                    " "
                }
            }
        }
        (labelled_details_html(&section.facts))
        @for item in &section.items {
            article {
                h3 {
                    span class={ "tag " (css_class(item.mark.paint())) } { (item.mark.word()) } " " (visible(&item.text))
                    @if let Some(key) = item.key { " " code { (visible(key)) } }
                }
                (labelled_details_html(&item.facts))
            }
        }
        @if !section.steps.is_empty() && page_has_checklist {
            p { "Before the first step, go through " (link_to_section(sections::BEFORE)) "." }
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
                @if line.pools.len() > 1 { div class="faint" { (collapsible_name_list(&line.pools)) } }
            }
            (labelled_details_html(&step.facts))
        }
    }
}

/// The HTML of the details of a finding, a step or a section. Labelled texts become a definition list. A runbook task
/// becomes a heading, paragraphs and code blocks.
fn labelled_details_html(facts: &[LabelledDetail<'_>]) -> Html {
    let is_labelled = |fact: &LabelledDetail<'_>| {
        !matches!(
            fact,
            LabelledDetail::Subject(..) | LabelledDetail::Instruction(..) | LabelledDetail::Command("run", _)
        )
    };
    html! {
        @for run in facts.chunk_by(|one, next| is_labelled(one) == is_labelled(next)) {
            @if is_labelled(&run[0]) {
                dl { @for it in run { @let (label, content) = detail_label_and_html(it); dt { (label) } dd { (content) } } }
            } @else {
                @for it in run { (detail_label_and_html(it).1) }
            }
        }
    }
}

/// The label of a detail, such as "fix" or "source", and its content as HTML.
fn detail_label_and_html(fact: &LabelledDetail<'_>) -> (&'static str, Html) {
    match fact {
        LabelledDetail::Text(label, text) => (label, html! { (visible(text)) }),
        LabelledDetail::Subject(label, name) => (
            label,
            html! { h3 class="subject" { (label) " " (visible(name)) } },
        ),
        LabelledDetail::Instruction(label, text) => (
            label,
            html! {
                p {
                    @match *label { "set" => "Set ", "if" => "If it fails: ", _ => {} }
                    (instruction_html(&visible(text)))
                }
            },
        ),
        LabelledDetail::Names(label, list) => (label, collapsible_name_list(list)),
        LabelledDetail::Link(label, address) => (label, link_if_url(address)),
        LabelledDetail::Command(label, command) => (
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

/// A complete list of names, in which all but the first few are in a collapsed `<details>` element.
fn collapsible_name_list(names: &[String]) -> Html {
    let (first, rest) = names.split_at(sentences::how_many_items_to_show(names.len(), NAMES));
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
