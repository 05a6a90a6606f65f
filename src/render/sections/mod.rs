//! The sections of a report for people, as text without a format: the path, the findings, what was not assessed, the
//! risks and the plan. The table, Markdown and HTML show these values and write no sentence of their own.
//!
//! All text is raw. It may come from the cluster, and each format escapes it.

mod findings;
mod plan;

use std::borrow::Cow;
use std::fmt;

use super::node_rows::ShownNodes;
use super::sentences::{self, PoolsOfNodes, StepLine};
use super::terminal_style::Paint;
use super::verdict_symbol;
use crate::report::{Judgement, Severity, Verdict};

/// The title of the checklist that comes before the first step.
pub(super) const BEFORE: &str = "Before you start";

/// How much detail the sections have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DetailLevel {
    /// The default terminal output, which has only what decides the next action.
    Screen,
    /// The terminal output with `--details`, which has everything.
    Details,
    /// A Markdown comment, which has reasons and remedies, but no commands and no long lists.
    Comment,
    /// The HTML page, which has all that a change ticket needs, including commands and complete lists of nodes.
    Page,
}

impl DetailLevel {
    pub(super) fn is_briefest(self) -> bool {
        self == Self::Screen
    }

    /// Whether the commands of steps and complete lists of nodes are shown.
    fn shows_commands_and_full_lists(self) -> bool {
        matches!(self, Self::Details | Self::Page)
    }
}

#[derive(Default)]
pub(super) struct Section<'a> {
    pub(super) title: &'static str,
    /// The noun with which items that do not fit are counted: "finding" in "and 3 more findings".
    pub(super) noun: &'static str,
    /// Whether the section says nothing that the first line of the report does not, so that a terminal may omit it.
    pub(super) is_repetition: bool,
    /// The pieces of the summary that follows the section's title.
    pub(super) summary: Vec<SummaryPart>,
    pub(super) facts: Vec<LabelledDetail<'a>>,
    pub(super) items: Vec<SectionItem<'a>>,
    pub(super) steps: Vec<PlanStep<'a>>,
    pub(super) notes: Vec<Note>,
}

/// A piece of the text after a section's title. In the upgrade path it is a minor version, with its verdict and what
/// blocks it.
pub(super) struct SummaryPart {
    pub(super) text: String,
    pub(super) verdict: Option<Verdict>,
    pub(super) status: PathStatus,
    pub(super) blockers: Vec<String>,
}

impl SummaryPart {
    pub(super) fn reason(&self) -> String {
        format!("{}{}", self.status, self.blockers.join(", "))
    }
}

/// The words between a verdict's sign and the blockers: "blocked by ".
#[derive(Default)]
pub(super) struct PathStatus {
    /// The verdict whose name is the first word. Where that name stands in for the sign, it is not repeated.
    pub(super) named_verdict: Option<Verdict>,
    pub(super) rest: String,
}

impl fmt::Display for PathStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.named_verdict.map_or("", Verdict::name), self.rest)
    }
}

/// One entry in the list of a section: a finding, a risk, or something that was not assessed.
pub(super) struct SectionItem<'a> {
    pub(super) mark: ItemMarker,
    pub(super) text: String,
    /// The key of the finding or risk, by which a waiver or `kubectl skew explain` refers to it.
    pub(super) key: Option<&'a str>,
    pub(super) facts: Vec<LabelledDetail<'a>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ItemMarker {
    Finding(Severity),
    Risk,
    Required,
    Optional,
}

pub(super) struct PlanStep<'a> {
    /// The step's number, such as "2", or a range such as "2–14" for steps that are shown as one entry.
    pub(super) numbers: String,
    pub(super) lines: Vec<StepLine>,
    pub(super) facts: Vec<LabelledDetail<'a>>,
}

/// A detail below a finding, a step or a section title, such as a remedy, a command or a link. The first field is its
/// label, such as "fix", which may be empty.
pub(super) enum LabelledDetail<'a> {
    Text(&'static str, String),
    /// A heading that names the pool or node to which the details after it apply.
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

impl From<String> for SummaryPart {
    fn from(text: String) -> Self {
        Self {
            text,
            verdict: None,
            status: PathStatus::default(),
            blockers: Vec::new(),
        }
    }
}

impl From<String> for Note {
    fn from(text: String) -> Self {
        Self { text, paint: None }
    }
}

impl ItemMarker {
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

/// Builds the sections of a report. It holds the report, the selected nodes, the pools and the level of detail.
struct SectionBuilder<'a, 'r> {
    report: &'a Judgement,
    shown: &'r ShownNodes<'r>,
    pools: PoolsOfNodes<'a>,
    depth: DetailLevel,
}

/// The sections of a report that are not empty. A terminal is read from its end and a document from its start, so the
/// plan is last on a terminal and early in a document.
pub(super) fn all_sections<'a>(
    report: &'a Judgement,
    shown: &ShownNodes<'_>,
    detail_level: DetailLevel,
) -> Vec<Section<'a>> {
    let pools = PoolsOfNodes::new(&report.nodes);
    let context = SectionBuilder {
        report,
        shown,
        pools,
        depth: detail_level,
    };
    let (path, findings, gaps, plan) = (
        context.upgrade_path_section(),
        context.findings_section(),
        context.not_assessed_section(),
        context.plan_section(),
    );
    let (risks, before, after) = (
        context.risks_section(),
        context.before_you_start_section(),
        context.afterwards_section(),
    );
    let sections = match detail_level {
        DetailLevel::Screen | DetailLevel::Details => [path, findings, gaps, risks, before, plan, after],
        DetailLevel::Comment | DetailLevel::Page => [path, risks, before, plan, after, gaps, findings],
    };
    sections.into_iter().flatten().collect()
}

/// The symbol (✓, ✗, ! or ?) that stands before a report's first line.
pub(crate) fn headline_symbol(report: &Judgement) -> &'static str {
    match Paint::of_headline(report) {
        Paint::Bad => verdict_symbol(Verdict::Blocked),
        Paint::Limit => "!",
        Paint::Newer => verdict_symbol(Verdict::Unknown),
        _ => verdict_symbol(report.verdict),
    }
}

/// The notices below the first line of a Markdown or HTML report: names that did not fit into that line, assumptions and
/// exclusions, drains that were not checked, what decided the exit code, and what to do after a failed `--preflight`.
pub(super) fn notices_below_headline(report: &Judgement) -> Vec<String> {
    let mut notices = sentences::headline_and_overflow_lines(report).1;
    notices.extend(sentences::warnings_for_too_new_assumptions(report));
    notices.extend(report.assumed.iter().map(sentences::assumed));
    notices.extend(report.excluded.iter().map(sentences::excluded_nodes_text));
    notices.extend(sentences::note_on_limits_of_drain_check(report).map(str::to_owned));
    notices.extend(sentences::what_decided_gate_text(report));
    notices.extend(sentences::preflight::advice_for_failed_preflight(report));
    notices
}

/// Where the report comes from, and by which policy and flags it was checked.
pub(super) fn report_origin_details(report: &Judgement) -> Vec<LabelledDetail<'_>> {
    let (source, control_plane) = (&report.source, &report.control_plane);
    let text = |label, text: Option<String>| text.map(|text| LabelledDetail::Text(label, text));
    let server = sentences::server(report);
    let server = source
        .api_server
        .as_ref()
        .map_or_else(|| server.clone(), |address| format!("{server} at {address}"));
    let live = control_plane
        .running
        .map(|running| format!("{} live", sentences::count_with_noun(running, "kube-apiserver")));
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
            sentences::count_with_noun(source.skipped, "file")
        )
    });
    let kubectl = report
        .kubectl
        .as_ref()
        .and_then(|kubectl| kubectl.version.as_deref());
    let facts = [
        (!source.files.is_empty()).then(|| LabelledDetail::Names("files", source.files.as_slice().into())),
        text("skipped", skipped),
        text("taken", source.captured_at.clone()),
        text("server", Some(server.collect::<Vec<_>>().join(", "))),
        text("kubectl", kubectl.map(|raw| sentences::version(raw).to_owned())),
        text("policy", Some(format!("{}{detected}", report.policy.name))),
        Some(LabelledDetail::Link("source", &report.policy.source)),
        text("gate", Some(sentences::exit_code_explanation(report))),
    ];
    facts.into_iter().flatten().collect()
}
