//! The sections of a report for people, as text without a format: the path, the findings, what was not assessed, the
//! risks and the plan. The table, Markdown and HTML show these values and write no sentence of their own.
//!
//! All text is raw. It may come from the cluster, and each format escapes it.

mod findings;
mod plan;

use std::borrow::Cow;

use super::node_rows::Shown;
use super::sentences::{self, Pools, StepLine};
use super::sign_of;
use super::terminal_style::Paint;
use crate::report::{Judgement, Severity, Verdict};

/// The title of the checklist that comes before the first step.
pub(super) const BEFORE: &str = "Before you start";

/// How much detail the sections have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Depth {
    /// The table: only what decides the next action.
    Screen,
    /// The table with `--details`: everything.
    Details,
    /// Markdown: reasons and remedies, but no commands and no long lists.
    Comment,
    /// HTML: all that a change ticket needs.
    Page,
}

impl Depth {
    pub(super) fn is_brief(self) -> bool {
        self == Self::Screen
    }

    /// Whether the commands of steps and complete lists of nodes are shown.
    fn is_complete(self) -> bool {
        matches!(self, Self::Details | Self::Page)
    }
}

#[derive(Default)]
pub(super) struct Section<'a> {
    pub(super) title: &'static str,
    /// The noun for one item of the section, such as "finding".
    pub(super) noun: &'static str,
    /// Whether the section only repeats the first line of the report.
    pub(super) is_repetition: bool,
    /// The text after the title.
    pub(super) summary: Vec<Part>,
    pub(super) facts: Vec<Fact<'a>>,
    pub(super) items: Vec<Item<'a>>,
    pub(super) steps: Vec<PlanStep<'a>>,
    pub(super) notes: Vec<Note>,
}

/// A part of a summary. In the path, a verdict and its reason follow the text.
pub(super) struct Part {
    pub(super) text: String,
    pub(super) verdict: Option<Verdict>,
    pub(super) reason: String,
}

/// A finding, a risk or a gap in a section.
pub(super) struct Item<'a> {
    pub(super) mark: Mark,
    pub(super) text: String,
    /// The key that a waiver and `explain` take.
    pub(super) key: Option<&'a str>,
    pub(super) facts: Vec<Fact<'a>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mark {
    Finding(Severity),
    Risk,
    Required,
    Optional,
}

pub(super) struct PlanStep<'a> {
    /// The step's number, such as "2", or a range such as "2–14" for steps that share their lines.
    pub(super) numbers: String,
    pub(super) lines: Vec<StepLine>,
    pub(super) facts: Vec<Fact<'a>>,
}

/// A detail with its label, which may be empty.
pub(super) enum Fact<'a> {
    Text(&'static str, String),
    /// The pool or node that the next facts are about.
    Subject(&'static str, String),
    /// A text of the runbook, with its [markup](super::markup).
    Instruction(&'static str, String),
    /// A complete list of names, which the format may shorten.
    Names(&'static str, Cow<'a, [String]>),
    Command(&'static str, Cow<'a, str>),
    Link(&'static str, &'a str),
}

/// A sentence at the end of a section.
pub(super) struct Note {
    pub(super) text: String,
    pub(super) paint: Option<Paint>,
}

impl Section<'_> {
    pub(super) fn is_one_line(&self) -> bool {
        self.facts.is_empty() && self.items.is_empty() && self.steps.is_empty() && self.notes.is_empty()
    }
}

impl From<String> for Part {
    fn from(text: String) -> Self {
        Self {
            text,
            verdict: None,
            reason: String::new(),
        }
    }
}

impl From<String> for Note {
    fn from(text: String) -> Self {
        Self { text, paint: None }
    }
}

impl Mark {
    pub(super) const fn word(self) -> &'static str {
        match self {
            Self::Finding(severity) => severity.name(),
            Self::Risk => "risk",
            Self::Required => "required",
            Self::Optional => "optional",
        }
    }

    pub(super) const fn paint(self) -> Paint {
        match self {
            Self::Finding(severity) => Paint::of_severity(severity),
            Self::Risk => Paint::Limit,
            Self::Required => Paint::Newer,
            Self::Optional => Paint::Faint,
        }
    }
}

/// The values from which all sections of a report are made.
struct Context<'a, 'r> {
    report: &'a Judgement,
    shown: &'r Shown<'r>,
    pools: Pools<'a>,
    depth: Depth,
}

/// The sections of a report that are not empty. A terminal is read from its end and a document from its start, so the
/// plan is last on a terminal and early in a document.
pub(super) fn all_sections<'a>(report: &'a Judgement, shown: &Shown<'_>, depth: Depth) -> Vec<Section<'a>> {
    let pools = Pools::new(&report.nodes);
    let context = Context {
        report,
        shown,
        pools,
        depth,
    };
    let (path, findings, gaps, plan) = (
        context.path_section(),
        context.findings_section(),
        context.gaps_section(),
        context.plan_section(),
    );
    let (risks, before, after) = (
        context.risks_section(),
        context.before_section(),
        context.afterwards_section(),
    );
    let sections = match depth {
        Depth::Screen | Depth::Details => [path, findings, gaps, risks, before, plan, after],
        Depth::Comment | Depth::Page => [path, risks, before, plan, after, gaps, findings],
    };
    sections.into_iter().flatten().collect()
}

/// The sign before the first line of a document.
pub(crate) fn sign(report: &Judgement) -> &'static str {
    match Paint::of_headline(report) {
        Paint::Bad => sign_of(Verdict::Blocked),
        Paint::Limit => "!",
        Paint::Newer => sign_of(Verdict::Unknown),
        _ => sign_of(report.verdict),
    }
}

/// What a document says below its first line: that the cluster is not the real one, which drains were not checked,
/// what decided the gate, and what to do after STOP.
pub(super) fn notices_below_headline(report: &Judgement) -> Vec<String> {
    let mut notices = sentences::first_lines(report).1;
    notices.extend(sentences::impossible_assumptions(report));
    notices.extend(report.assumed.iter().map(sentences::assumed));
    notices.extend(report.excluded.iter().map(sentences::excluded_nodes_text));
    notices.extend(sentences::drains_outside_plan(report).map(str::to_owned));
    notices.extend(sentences::gate_outcome(report));
    let what_to_do = sentences::preflight::advice_after_stop(report);
    notices.extend((!what_to_do.is_empty()).then(|| what_to_do.join(" ")));
    notices
}

/// Where the report comes from, and by which policy and flags it was checked.
pub(super) fn source_facts(report: &Judgement) -> Vec<Fact<'_>> {
    let (source, control_plane) = (&report.source, &report.control_plane);
    let text = |label, text: Option<String>| text.map(|text| Fact::Text(label, text));
    let server = sentences::server(report);
    let server = source
        .api_server
        .as_ref()
        .map_or_else(|| server.clone(), |address| format!("{server} at {address}"));
    let live = control_plane
        .running
        .map(|running| format!("{} live", sentences::count(running, "kube-apiserver")));
    let compatible = control_plane
        .min_compatibility
        .map(|minor| format!("minCompatibility {minor}"));
    let server = [Some(server), control_plane.answers.clone().or(live), compatible]
        .into_iter()
        .flatten();
    let detected = report.policy.detected_from.as_ref();
    let detected = detected
        .map_or_default(|from| format!(", detected from {}", sentences::platform_evidence_text(from)));
    let skipped = (source.skipped > 0).then(|| {
        format!(
            "{} without a Kubernetes object",
            sentences::count(source.skipped, "file")
        )
    });
    let kubectl = report
        .kubectl
        .as_ref()
        .and_then(|kubectl| kubectl.version.as_deref());
    let facts = [
        (!source.files.is_empty()).then(|| Fact::Names("files", source.files.as_slice().into())),
        text("skipped", skipped),
        text("taken", source.captured_at.clone()),
        text("server", Some(server.collect::<Vec<_>>().join(", "))),
        text("kubectl", kubectl.map(|raw| sentences::version(raw).to_owned())),
        text("policy", Some(format!("{}{detected}", report.policy.name))),
        Some(Fact::Link("source", &report.policy.source)),
        text("gate", Some(sentences::exit_code_explanation(report))),
    ];
    facts.into_iter().flatten().collect()
}
