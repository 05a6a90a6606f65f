//! The findings, the risks, and what was not assessed.

use std::borrow::Cow;

use super::{Context, Depth, Fact, Item, Mark, Note, Section};
use crate::inventory::gap::Gap;
use crate::platforms::Offered;
use crate::render::sentences::{self, Blockers};
use crate::render::terminal_style::Paint;
use crate::report::{Evidence, FindingRow, Mode, Source};
use crate::risks::{Risk, Unchecked};

/// Up to this many findings about the kubelet and kube-proxy of one node are shown separately. More are merged.
const OWN_PAIRS: usize = 8;
/// How many nodes the detail of a finding names.
const NAMED: usize = 5;
const POOLS: usize = 4;

impl<'a> Context<'a, '_> {
    pub(super) fn findings_section(&self) -> Option<Section<'a>> {
        let report = self.report;
        let is_told = |finding: &&FindingRow| !self.depth.is_brief() || sentences::is_always_shown(finding);
        let is_shown = |finding: &&FindingRow| {
            finding.nodes.is_empty() || finding.nodes.iter().any(|node| self.shown.covers_node(node))
        };
        let (shown, others): (Vec<_>, Vec<_>) = report.findings.iter().filter(is_told).partition(is_shown);
        let are_pairs = |a: &&FindingRow, b: &&FindingRow| {
            a.severity == b.severity && [a, b].iter().all(|it| matches!(it.evidence, Evidence::Pair(_)))
        };
        let runs = shown.chunk_by(are_pairs).flat_map(|run| {
            let is_merged = self.depth.is_brief() || run.len() > OWN_PAIRS;
            run.chunks(if is_merged { run.len() } else { 1 })
        });
        let items: Vec<Item<'_>> = runs.map(|run| self.finding_item(run)).collect();
        let mut notes: Vec<Note> = sentences::lines_of_waivers_in_force(report)
            .into_iter()
            .map(Note::from)
            .collect();
        if !others.is_empty() {
            notes.push(Note {
                text: format!(
                    "{} of other nodes not shown",
                    sentences::count(others.len(), "finding")
                ),
                paint: Some(Paint::Faint),
            });
        }
        (!items.is_empty() || !notes.is_empty()).then(|| Section {
            is_repetition: self.depth.is_brief()
                && notes.is_empty()
                && shown.iter().all(|it| sentences::is_in_headline(report, it)),
            title: "Findings",
            noun: "finding",
            items,
            notes,
            ..Section::default()
        })
    }

    /// The item for one finding, or for many findings about pairs of kubelet and kube-proxy together.
    fn finding_item(&self, run: &[&'a FindingRow]) -> Item<'a> {
        let first = run[0];
        let (mut text, key, nodes) = if let [one] = run {
            (
                sentences::title(&one.evidence),
                one.key.as_str(),
                Cow::Borrowed(one.nodes.as_slice()),
            )
        } else {
            let pairs = run.iter().filter_map(|finding| match &finding.evidence {
                Evidence::Pair(pair) => Some(pair),
                _ => None,
            });
            let title = sentences::pairs_title(&pairs.collect::<Vec<_>>(), self.report.summary().judged);
            (
                title,
                first.rule.key(),
                run.iter().flat_map(|finding| finding.nodes.clone()).collect(),
            )
        };
        // The first line and the path name the pools of these blockers already.
        let covered = self.shown.covered_nodes(&nodes);
        let names_its_node = run.len() == 1 && matches!(first.evidence, Evidence::Pair(_));
        if let Evidence::LeftBehind(left) = &first.evidence {
            text = format!("{text}: {}", sentences::left_behind_nodes(left, NAMED));
        } else if !covered.is_empty() && !Blockers::covers_finding(first) && !names_its_node {
            text = format!("{text}: {}", self.pools.pool_names_of(&covered, POOLS));
        }
        let facts = match first.evidence {
            _ if !self.depth.is_brief() => self.finding_facts(run, nodes),
            // A platform's offer of a rollback would promise too much without its conditions.
            Evidence::PlatformOffer(offer) if offer.offered != Offered::No => {
                vec![Fact::Text("", sentences::detail(&first.evidence))]
            }
            _ => Vec::new(),
        };
        Item {
            mark: Mark::Finding(first.severity),
            text,
            key: Some(key),
            facts,
        }
    }

    fn finding_facts(&self, run: &[&'a FindingRow], nodes: Cow<'a, [String]>) -> Vec<Fact<'a>> {
        let first = run[0];
        let detail = |finding: &&FindingRow| match run {
            [_] => sentences::detail(&finding.evidence),
            _ => format!(
                "{}: {}",
                sentences::title(&finding.evidence),
                sentences::detail(&finding.evidence)
            ),
        };
        let mut facts: Vec<Fact<'_>> = run
            .iter()
            .take(NAMED)
            .map(|it| Fact::Text("", detail(it)))
            .collect();
        if self.depth.is_complete() && nodes.len() > NAMED {
            facts.push(Fact::Names("nodes", nodes));
        }
        if self.depth.is_complete() && run.len() == 1 && !first.versions.is_empty() {
            facts.push(Fact::Names("versions", first.versions.as_slice().into()));
        }
        facts.push(Fact::Text("fix", sentences::remedy(first.rule, &first.evidence)));
        let mut steps: Vec<usize> = run
            .iter()
            .flat_map(|finding| finding.steps.iter().copied())
            .collect();
        steps.sort_unstable();
        steps.dedup();
        if !steps.is_empty() {
            let label = if steps.len() == 1 { "step" } else { "steps" };
            facts.push(Fact::Text(label, sentences::numbers(&steps)));
        }
        facts.extend(
            first
                .citations
                .iter()
                .map(|citation| Fact::Link("source", citation)),
        );
        facts
    }

    pub(super) fn risks_section(&self) -> Option<Section<'a>> {
        let is_shown = |risk: &&Risk| {
            risk.nodes().is_empty() || risk.nodes().iter().any(|node| self.shown.covers_node(node))
        };
        let items: Vec<Item<'_>> = self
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

    fn risk_item(&self, risk: &'a Risk) -> Item<'a> {
        let steps = match risk.steps() {
            [] => None,
            [one] => Some(format!("step {one}")),
            many => Some(format!("steps {}", sentences::numbers(many))),
        };
        let accepted = risk.is_accepted().then(|| "accepted".to_owned());
        let may_pass = sentences::risk::retry_hint(risk)
            .filter(|_| self.depth.is_brief())
            .map(str::to_owned);
        let remarks: Vec<String> = steps.into_iter().chain(accepted.or(may_pass)).collect();
        let remarks = if remarks.is_empty() {
            String::new()
        } else {
            format!(" ({})", remarks.join("; "))
        };
        let mut facts = Vec::new();
        if !self.depth.is_brief() {
            facts.push(Fact::Text("fix", sentences::risk::remediation(risk)));
            let verify = sentences::risk::command_to_verify_risk(risk, &self.report.source.kubectl_flags);
            facts.extend(verify.map(|command| Fact::Command("verify", command.into())));
            facts.extend(
                risk.citations()
                    .iter()
                    .map(|citation| Fact::Link("source", citation)),
            );
        }
        Item {
            mark: Mark::Risk,
            text: sentences::risk::title(risk) + &remarks,
            key: Some(risk.key()),
            facts,
        }
    }

    fn unchecked_item(&self, unchecked: &Unchecked) -> Item<'a> {
        let flags = &self.report.source.kubectl_flags;
        let verify = Fact::Command(
            "verify",
            sentences::risk::command_to_check_by_hand(unchecked, flags).into(),
        );
        let facts = [verify].into_iter().chain(grant_facts(
            sentences::risk::commands_to_grant_missing_access(unchecked),
            &self.report.source,
        ));
        let is_required = self.report.is_required(unchecked);
        let facts = facts.filter(|_| is_required || !self.depth.is_brief()).collect();
        Item {
            mark: if is_required {
                Mark::Required
            } else {
                Mark::Optional
            },
            text: sentences::risk::unchecked(unchecked),
            key: None,
            facts,
        }
    }

    pub(super) fn gaps_section(&self) -> Option<Section<'a>> {
        let report = self.report;
        let in_headline = sentences::headline_gap(report);
        let is_new = |gap: &&Gap| {
            !self.depth.is_brief() || !sentences::is_covered_by_first_or_last_lines(gap, report, in_headline)
        };
        let items: Vec<Item<'_>> = {
            let gaps = report
                .not_assessed
                .iter()
                .filter(is_new)
                .map(|gap| self.gap_item(gap));
            gaps.chain(report.unchecked().iter().map(|it| self.unchecked_item(it)))
                .collect()
        };
        (!items.is_empty()).then(|| Section {
            title: "Not assessed",
            noun: "item",
            items,
            ..Section::default()
        })
    }

    fn gap_item(&self, gap: &Gap) -> Item<'a> {
        let source = &self.report.source;
        let text = sentences::gap_texts_for_report(gap, self.report);
        let mark = if gap.required {
            Mark::Required
        } else {
            Mark::Optional
        };
        let for_dump =
            sentences::command_for_dump(&gap.reason, self.report).filter(|_| source.mode == Mode::Files);
        let verify = match for_dump {
            Some(command) => Some(Fact::Command("add", command.into())),
            None => text.verify.map(|command| Fact::Command("verify", command.into())),
        };
        if self.depth == Depth::Screen {
            // An optional gap changes nothing, so its command is a detail.
            let verify = verify.filter(|_| text.grant.is_none());
            let facts = grant_facts(text.grant, source)
                .chain(verify)
                .filter(|_| gap.required)
                .collect();
            return Item {
                mark,
                text: sentences::report_specific_reason(&gap.reason, self.report)
                    .unwrap_or_else(|| sentences::gap_brief(&gap.reason)),
                key: None,
                facts,
            };
        }
        let objects = (!text.objects.is_empty()).then(|| Fact::Names("objects", text.objects.into()));
        let more =
            (text.more_objects > 0).then(|| Fact::Text("and", sentences::more(text.more_objects, "object")));
        let facts = [objects, more, verify]
            .into_iter()
            .flatten()
            .chain(grant_facts(text.grant, source))
            .collect();
        Item {
            mark,
            text: text.reason,
            key: None,
            facts,
        }
    }
}

fn grant_facts<'a>(commands: Option<String>, source: &Source) -> impl Iterator<Item = Fact<'a>> {
    commands.into_iter().flat_map(|commands| {
        [
            Fact::Text("fix", sentences::sentence_above_grant_commands(source)),
            Fact::Command("grant", commands.into()),
        ]
    })
}
