//! The findings, the risks, and what was not assessed.

use std::borrow::Cow;

use super::{Context, Depth, Fact, Item, Mark, Note, Section};
use crate::inventory::gap::Gap;
use crate::platforms::Offered;
use crate::render::sentences::{self, Blockers};
use crate::render::terminal_style::Paint;
use crate::report::{Evidence, FindingRow, Mode, Source};
use crate::risks::{Risk, Unchecked};

/// Up to this many findings about single pairs have their own details.
const OWN_PAIRS: usize = 8;
/// The detail of a finding names this many nodes.
const NAMED: usize = 5;
const POOLS: usize = 4;

impl<'a> Context<'a, '_> {
    pub(super) fn findings(&self) -> Option<Section<'a>> {
        let report = self.report;
        let is_told = |finding: &&FindingRow| !self.depth.is_brief() || sentences::is_always_shown(finding);
        let is_shown = |finding: &&FindingRow| {
            finding.nodes.is_empty() || finding.nodes.iter().any(|node| self.shown.covers(node))
        };
        let (shown, others): (Vec<_>, Vec<_>) = report.findings.iter().filter(is_told).partition(is_shown);
        let are_pairs = |a: &&FindingRow, b: &&FindingRow| {
            a.severity == b.severity && [a, b].iter().all(|it| matches!(it.evidence, Evidence::Pair(_)))
        };
        let runs = shown.chunk_by(are_pairs).flat_map(|run| {
            let is_merged = self.depth.is_brief() || run.len() > OWN_PAIRS;
            run.chunks(if is_merged { run.len() } else { 1 })
        });
        let items: Vec<Item<'_>> = runs.map(|run| self.finding(run)).collect();
        let mut notes: Vec<Note> = sentences::acceptances(report)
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

    /// One finding, or those of many pairs together.
    fn finding(&self, run: &[&'a FindingRow]) -> Item<'a> {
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
        let covered = self.shown.covered(&nodes);
        let names_its_node = run.len() == 1 && matches!(first.evidence, Evidence::Pair(_));
        if let Evidence::LeftBehind(left) = &first.evidence {
            text = format!("{text}: {}", sentences::forgotten(left, NAMED));
        } else if !covered.is_empty() && !Blockers::describes(first) && !names_its_node {
            text = format!("{text}: {}", self.pools.brief(&covered, POOLS));
        }
        let facts = match first.evidence {
            _ if !self.depth.is_brief() => self.finding_facts(run, nodes),
            // An offer without its terms would promise too much.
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

    pub(super) fn risks(&self) -> Option<Section<'a>> {
        let is_shown =
            |risk: &&Risk| risk.nodes().is_empty() || risk.nodes().iter().any(|node| self.shown.covers(node));
        let items: Vec<Item<'_>> = self
            .report
            .risks()
            .iter()
            .filter(is_shown)
            .map(|it| self.risk(it))
            .collect();
        (!items.is_empty()).then(|| Section {
            title: "Risks",
            noun: "risk",
            items,
            ..Section::default()
        })
    }

    fn risk(&self, risk: &'a Risk) -> Item<'a> {
        let steps = match risk.steps() {
            [] => None,
            [one] => Some(format!("step {one}")),
            many => Some(format!("steps {}", sentences::numbers(many))),
        };
        let accepted = risk.is_accepted().then(|| "accepted".to_owned());
        let may_pass = sentences::risk::may_pass(risk)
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
            let verify = sentences::risk::verify(risk, &self.report.source.kubectl_flags);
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

    fn unchecked(&self, unchecked: &Unchecked) -> Item<'a> {
        let flags = &self.report.source.kubectl_flags;
        let verify = Fact::Command(
            "verify",
            sentences::risk::unchecked_verify(unchecked, flags).into(),
        );
        let facts = [verify].into_iter().chain(grant(
            sentences::risk::unchecked_grant(unchecked),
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

    pub(super) fn gaps(&self) -> Option<Section<'a>> {
        let report = self.report;
        let in_headline = sentences::headline_gap(report);
        let is_new =
            |gap: &&Gap| !self.depth.is_brief() || !sentences::is_said_elsewhere(gap, report, in_headline);
        let items: Vec<Item<'_>> = {
            let gaps = report.not_assessed.iter().filter(is_new).map(|gap| self.gap(gap));
            gaps.chain(report.unchecked().iter().map(|it| self.unchecked(it)))
                .collect()
        };
        (!items.is_empty()).then(|| Section {
            title: "Not assessed",
            noun: "item",
            items,
            ..Section::default()
        })
    }

    fn gap(&self, gap: &Gap) -> Item<'a> {
        let source = &self.report.source;
        let text = sentences::gap_in(gap, self.report);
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
            let facts = grant(text.grant, source)
                .chain(verify)
                .filter(|_| gap.required)
                .collect();
            return Item {
                mark,
                text: sentences::own_reason(&gap.reason, self.report)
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
            .chain(grant(text.grant, source))
            .collect();
        Item {
            mark,
            text: text.reason,
            key: None,
            facts,
        }
    }
}

fn grant<'a>(commands: Option<String>, source: &Source) -> impl Iterator<Item = Fact<'a>> {
    commands.into_iter().flat_map(|commands| {
        [
            Fact::Text("fix", sentences::who_grants(source)),
            Fact::Command("grant", commands.into()),
        ]
    })
}
