//! The findings, the risks, and what was not assessed.

use std::borrow::Cow;

use super::{DetailLevel, ItemMarker, LabelledDetail, Note, Section, SectionBuilder, SectionItem};
use crate::inventory::gap::Gap;
use crate::platforms::Offered;
use crate::render::sentences::{self, UpgradeBlockers};
use crate::render::terminal_style::Paint;
use crate::report::{Evidence, FindingRow, Mode, Source};
use crate::risks::{Risk, Unchecked};

/// Each node whose kubelet and kube-proxy are too far apart has a finding of its own. More than this many are merged into
/// one item.
const OWN_PAIRS: usize = 8;
/// How many nodes the detail of a finding names.
const NAMED: usize = 5;
const POOLS: usize = 4;

impl<'a> SectionBuilder<'a, '_> {
    pub(super) fn findings_section(&self) -> Option<Section<'a>> {
        let report = self.report;
        let is_told = |finding: &&FindingRow| {
            !self.depth.is_briefest() || sentences::is_shown_without_details_flag(finding)
        };
        let is_shown = |finding: &&FindingRow| {
            finding.nodes.is_empty()
                || finding
                    .nodes
                    .iter()
                    .any(|node| self.shown.selection_includes_node(node))
        };
        let (shown, others): (Vec<_>, Vec<_>) = report.findings.iter().filter(is_told).partition(is_shown);
        let are_pairs = |a: &&FindingRow, b: &&FindingRow| {
            a.severity == b.severity && [a, b].iter().all(|it| matches!(it.evidence, Evidence::Pair(_)))
        };
        let runs = shown.chunk_by(are_pairs).flat_map(|run| {
            let is_merged = self.depth.is_briefest() || run.len() > OWN_PAIRS;
            run.chunks(if is_merged { run.len() } else { 1 })
        });
        let items: Vec<SectionItem<'_>> = runs.map(|run| self.finding_item(run)).collect();
        let mut notes: Vec<Note> = sentences::lines_of_waivers_in_force(report)
            .into_iter()
            .map(Note::from)
            .collect();
        if !others.is_empty() {
            notes.push(Note {
                text: format!(
                    "{} of other nodes not shown",
                    sentences::count_with_noun(others.len(), "finding")
                ),
                paint: Some(Paint::Faint),
            });
        }
        (!items.is_empty() || !notes.is_empty()).then(|| Section {
            is_repetition: self.depth.is_briefest()
                && notes.is_empty()
                && shown
                    .iter()
                    .all(|it| sentences::is_finding_stated_in_headline(report, it)),
            title: "Findings",
            noun: "finding",
            items,
            notes,
            ..Section::default()
        })
    }

    /// The list item for one finding, or for the merged findings of all nodes whose kubelet and kube-proxy are too far
    /// apart.
    fn finding_item(&self, merged_findings: &[&'a FindingRow]) -> SectionItem<'a> {
        let first = merged_findings[0];
        let (mut text, key, nodes) = if let [one] = merged_findings {
            (
                sentences::title(&one.evidence),
                one.key.as_str(),
                Cow::Borrowed(one.nodes.as_slice()),
            )
        } else {
            let pairs = merged_findings
                .iter()
                .filter_map(|finding| match &finding.evidence {
                    Evidence::Pair(pair) => Some(pair),
                    _ => None,
                });
            let title =
                sentences::kubelet_proxy_skew_title(&pairs.collect::<Vec<_>>(), self.report.summary().judged);
            (
                title,
                first.rule.key(),
                merged_findings
                    .iter()
                    .flat_map(|finding| finding.nodes.clone())
                    .collect(),
            )
        };
        // The first line and the path name the pools of these blockers already.
        let covered = self.shown.filter_to_selection(&nodes);
        let names_its_node = merged_findings.len() == 1 && matches!(first.evidence, Evidence::Pair(_));
        if let Evidence::LeftBehind(left) = &first.evidence {
            text = format!(
                "{text}: {}",
                sentences::nodes_missing_from_rollout_text(left, NAMED)
            );
        } else if !covered.is_empty()
            && !UpgradeBlockers::is_kubelet_or_proxy_blocker(first)
            && !names_its_node
        {
            text = format!("{text}: {}", self.pools.comma_separated_pools_of(&covered, POOLS));
        }
        let facts = match first.evidence {
            _ if !self.depth.is_briefest() => self.finding_details(merged_findings, nodes),
            // A platform's offer of a rollback would promise too much without its conditions.
            Evidence::PlatformOffer(offer) if offer.offered != Offered::No => {
                vec![LabelledDetail::Text("", sentences::detail(&first.evidence))]
            }
            _ => Vec::new(),
        };
        SectionItem {
            mark: ItemMarker::Finding(first.severity),
            text,
            key: Some(key),
            facts,
        }
    }

    fn finding_details(
        &self,
        merged_findings: &[&'a FindingRow],
        nodes: Cow<'a, [String]>,
    ) -> Vec<LabelledDetail<'a>> {
        let first = merged_findings[0];
        let detail = |finding: &&FindingRow| match merged_findings {
            [_] => sentences::detail(&finding.evidence),
            _ => format!(
                "{}: {}",
                sentences::title(&finding.evidence),
                sentences::detail(&finding.evidence)
            ),
        };
        let mut facts: Vec<LabelledDetail<'_>> = merged_findings
            .iter()
            .take(NAMED)
            .map(|it| LabelledDetail::Text("", detail(it)))
            .collect();
        if self.depth.shows_commands_and_full_lists() && nodes.len() > NAMED {
            facts.push(LabelledDetail::Names("nodes", nodes));
        }
        if self.depth.shows_commands_and_full_lists()
            && merged_findings.len() == 1
            && !first.versions.is_empty()
        {
            facts.push(LabelledDetail::Names(
                "versions",
                first.versions.as_slice().into(),
            ));
        }
        facts.push(LabelledDetail::Text(
            "fix",
            sentences::remedy(first.rule, &first.evidence),
        ));
        let mut steps: Vec<usize> = merged_findings
            .iter()
            .flat_map(|finding| finding.steps.iter().copied())
            .collect();
        steps.sort_unstable();
        steps.dedup();
        if !steps.is_empty() {
            let label = if steps.len() == 1 { "step" } else { "steps" };
            facts.push(LabelledDetail::Text(label, sentences::numbers_as_ranges(&steps)));
        }
        facts.extend(
            first
                .citations
                .iter()
                .map(|citation| LabelledDetail::Link("source", citation)),
        );
        facts
    }

    pub(super) fn risks_section(&self) -> Option<Section<'a>> {
        let is_shown = |risk: &&Risk| {
            risk.nodes().is_empty()
                || risk
                    .nodes()
                    .iter()
                    .any(|node| self.shown.selection_includes_node(node))
        };
        let items: Vec<SectionItem<'_>> = self
            .report
            .risks()
            .iter()
            .filter(is_shown)
            .map(|it| self.risk_item(it))
            .collect();
        (!items.is_empty()).then(|| Section {
            title: "Risks",
            noun: "risk",
            items,
            ..Section::default()
        })
    }

    fn risk_item(&self, risk: &'a Risk) -> SectionItem<'a> {
        let steps = match risk.steps() {
            [] => None,
            [one] => Some(format!("step {one}")),
            many => Some(format!("steps {}", sentences::numbers_as_ranges(many))),
        };
        let accepted = risk.is_accepted().then(|| "accepted".to_owned());
        let may_pass = sentences::risk::retry_hint(risk)
            .filter(|_| self.depth.is_briefest())
            .map(str::to_owned);
        let remarks: Vec<String> = steps.into_iter().chain(accepted.or(may_pass)).collect();
        let remarks = if remarks.is_empty() {
            String::new()
        } else {
            format!(" ({})", remarks.join("; "))
        };
        let mut facts = Vec::new();
        if !self.depth.is_briefest() {
            facts.push(LabelledDetail::Text("fix", sentences::risk::remediation(risk)));
            let verify = sentences::risk::command_to_verify_risk(risk, &self.report.source.kubectl_flags);
            facts.extend(verify.map(|command| LabelledDetail::Command("verify", command.into())));
            facts.extend(
                risk.citations()
                    .iter()
                    .map(|citation| LabelledDetail::Link("source", citation)),
            );
        }
        SectionItem {
            mark: ItemMarker::Risk,
            text: sentences::risk::title(risk) + &remarks,
            key: Some(risk.key()),
            facts,
        }
    }

    fn item_for_skipped_risk_check(&self, unchecked: &Unchecked) -> SectionItem<'a> {
        let flags = &self.report.source.kubectl_flags;
        let verify = LabelledDetail::Command(
            "verify",
            sentences::risk::command_to_check_by_hand(unchecked, flags).into(),
        );
        let facts = [verify].into_iter().chain(details_with_grant_commands(
            sentences::risk::commands_to_grant_missing_access(unchecked),
            &self.report.source,
        ));
        let is_required = self.report.gate_fails_on_skipped_check(unchecked);
        let facts = facts
            .filter(|_| is_required || !self.depth.is_briefest())
            .collect();
        SectionItem {
            mark: if is_required {
                ItemMarker::Required
            } else {
                ItemMarker::Optional
            },
            text: sentences::risk::what_was_not_checked_and_why(unchecked),
            key: None,
            facts,
        }
    }

    pub(super) fn not_assessed_section(&self) -> Option<Section<'a>> {
        let report = self.report;
        let in_headline = sentences::missing_data_named_in_headline(report);
        let is_new = |gap: &&Gap| {
            !self.depth.is_briefest()
                || !sentences::is_explained_in_headline_or_footer(gap, report, in_headline)
        };
        let items: Vec<SectionItem<'_>> = {
            let gaps = report
                .not_assessed
                .iter()
                .filter(is_new)
                .map(|gap| self.missing_data_item(gap));
            gaps.chain(
                report
                    .unchecked()
                    .iter()
                    .map(|it| self.item_for_skipped_risk_check(it)),
            )
            .collect()
        };
        (!items.is_empty()).then(|| Section {
            title: "Not assessed",
            noun: "item",
            items,
            ..Section::default()
        })
    }

    fn missing_data_item(&self, gap: &Gap) -> SectionItem<'a> {
        let source = &self.report.source;
        let text = sentences::gap_texts_for_report(gap, self.report);
        let mark = if gap.required {
            ItemMarker::Required
        } else {
            ItemMarker::Optional
        };
        let for_dump = sentences::command_to_complete_dump(&gap.reason, self.report)
            .filter(|_| source.mode == Mode::Files);
        let verify = match for_dump {
            Some(command) => Some(LabelledDetail::Command("add", command.into())),
            None => text
                .verify
                .map(|command| LabelledDetail::Command("verify", command.into())),
        };
        if self.depth == DetailLevel::Screen {
            // An optional gap changes nothing, so its command is a detail.
            let verify = verify.filter(|_| text.grant.is_none());
            let facts = details_with_grant_commands(text.grant, source)
                .chain(verify)
                .filter(|_| gap.required)
                .collect();
            return SectionItem {
                mark,
                text: sentences::reason_with_report_specific_advice(&gap.reason, self.report)
                    .unwrap_or_else(|| sentences::brief_missing_data_reason(&gap.reason)),
                key: None,
                facts,
            };
        }
        let objects =
            (!text.objects.is_empty()).then(|| LabelledDetail::Names("objects", text.objects.into()));
        let more = (text.more_objects > 0)
            .then(|| LabelledDetail::Text("and", sentences::n_more_phrase(text.more_objects, "object")));
        let facts = [objects, more, verify]
            .into_iter()
            .flatten()
            .chain(details_with_grant_commands(text.grant, source))
            .collect();
        SectionItem {
            mark,
            text: text.reason,
            key: None,
            facts,
        }
    }
}

fn details_with_grant_commands<'a>(
    commands: Option<String>,
    source: &Source,
) -> impl Iterator<Item = LabelledDetail<'a>> {
    commands.into_iter().flat_map(|commands| {
        [
            LabelledDetail::Text("fix", sentences::sentence_above_grant_commands(source)),
            LabelledDetail::Command("grant", commands.into()),
        ]
    })
}
