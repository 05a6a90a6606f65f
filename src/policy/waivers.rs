//! Waivers: findings that are accepted until a certain day. The gate ignores an accepted finding; the verdict does
//! not change. This file decides which findings a waiver covers, or why it covers none. Today's date is an input.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;

use super::evidence::{Evidence, Group, Subject};
use super::finding::Finding;
use super::rules::{self, Rule, path};
use super::verdict::Severity;
use super::waiver_index::{Candidates, WaiverIndex};
use crate::inventory::Node;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Waivers {
    /// All waivers, in the order of their files.
    pub list: Vec<Waiver>,
    /// Today in UTC. A waiver is valid until the end of its last day.
    pub today: Date,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Waiver {
    /// The key of the finding, as written in the file.
    pub key: String,
    /// The nodes that the waiver covers; all nodes if neither nodes nor a pool are named.
    pub nodes: Vec<String>,
    pub pool: Option<String>,
    /// The disruption budgets that the waiver covers, in place of nodes: `NAMESPACE/NAME` or `NAMESPACE/*`.
    pub budgets: Vec<String>,
    /// The waiver's last day, as written in the file.
    pub until: Option<String>,
    pub reason: Option<String>,
    pub by: Option<String>,
    pub file: String,
    pub line: u64,
}

impl Waiver {
    /// Whether the waiver is not limited to nodes, a pool or budgets.
    pub(super) fn has_no_scope(&self) -> bool {
        self.pool.is_none() && self.nodes.is_empty() && self.budgets.is_empty()
    }

    /// The waiver's state by its date alone, before it is compared with what was found.
    pub(crate) fn state_without_match(&self, today: Date) -> WaiverState {
        match parse_last_day(self.until.as_deref()) {
            Day::None => WaiverState::Undated,
            Day::Wrong => WaiverState::WrongDate,
            Day::Last(last) if last < today => WaiverState::Expired,
            Day::Last(_) => WaiverState::Unmatched,
        }
    }
}

/// The result for a waiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum WaiverState {
    /// The waiver is valid and covers a finding, or a part of one.
    Accepted,
    Expired,
    Undated,
    WrongDate,
    UnknownKey,
    /// The waiver's key cannot be accepted: a gap, or the finding that no legal plan exists.
    NotAcceptable,
    /// No finding matches the waiver.
    Unmatched,
}

impl WaiverState {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Accepted => "accepted",
            Self::Expired => "expired",
            Self::Undated => "undated",
            Self::WrongDate => "wrongDate",
            Self::UnknownKey => "unknownKey",
            Self::NotAcceptable => "notAcceptable",
            Self::Unmatched => "unmatched",
        }
    }
}

/// A waiver with its result.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Accepted {
    pub waiver: Waiver,
    pub state: WaiverState,
    /// The nodes that the waiver covers, sorted; if it covers nothing, the nodes that it names.
    pub nodes: Vec<String>,
    /// The nodes that the waiver names, and that have no matching finding; sorted.
    pub without_finding: Vec<String>,
}

impl Accepted {
    /// The result of a waiver before it is compared with what was found.
    fn unmatched(waiver: &Waiver, today: Date) -> Self {
        let mut nodes = waiver.nodes.clone();
        crate::lists::sort_distinct(&mut nodes);
        Self {
            waiver: waiver.clone(),
            state: why_key_is_refused(&waiver.key).unwrap_or_else(|| waiver.state_without_match(today)),
            nodes,
            without_finding: Vec::new(),
        }
    }

    /// Records that the waiver is valid and has matched on the `covered` nodes.
    fn record_match(&mut self, covered: BTreeSet<String>) {
        self.state = WaiverState::Accepted;
        self.without_finding = std::mem::take(&mut self.nodes);
        (self.without_finding)
            .retain(|it| !covered.contains(it) && !covered.contains(&it.to_ascii_lowercase()));
        self.nodes = covered.into_iter().collect();
    }

    /// Whether the waiver is valid and matches a finding with this rule and key.
    pub fn is_about(&self, rule: &Rule, key: &str) -> bool {
        self.state == WaiverState::Accepted && waiver_keys_for(rule, key).any(|it| it == self.waiver.key)
    }

    /// Whether the waiver covers all nodes.
    pub fn is_whole(&self) -> bool {
        self.waiver.has_no_scope()
    }
}

/// The result for all waivers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Acceptance {
    pub waivers: Vec<Accepted>,
    pub(crate) index: WaiverIndex,
    covered: BTreeMap<String, Coverage>,
}

/// The accepted part of one finding or risk.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Coverage {
    pub(crate) is_whole: bool,
    pub(crate) nodes: BTreeSet<String>,
}

/// Compares the valid waivers with one finding or risk after the other.
pub(crate) struct Matching<'a> {
    waivers: &'a mut [Accepted],
    /// The positions of the waivers that have matched, each with the nodes on which it did.
    matched: BTreeMap<usize, BTreeSet<String>>,
}

impl<'a> Matching<'a> {
    pub(crate) fn of(waivers: &'a mut [Accepted]) -> Self {
        let matched = BTreeMap::new();
        Self { waivers, matched }
    }

    /// The part of a finding or risk with these nodes and budgets that the waivers in `candidates` accept.
    pub(crate) fn accepted_part(
        &mut self,
        candidates: &Candidates<'_>,
        nodes: &[String],
        budgets: &[String],
    ) -> Coverage {
        let Self { waivers, matched } = self;
        // Returns whether the waiver at `place` is valid, and if so records its match on these nodes.
        let mut matches = |place: usize, nodes: &[String]| {
            let is_valid = waivers[place].state == WaiverState::Unmatched;
            if is_valid {
                matched.entry(place).or_default().extend(nodes.iter().cloned());
            }
            is_valid
        };
        let mut coverage = Coverage::default();
        for place in candidates.without_scope() {
            coverage.is_whole |= matches(place, nodes);
        }
        for node in nodes {
            for place in candidates.naming_node(node) {
                if matches(place, std::slice::from_ref(node)) {
                    coverage.nodes.insert(node.clone());
                }
            }
        }
        let mut covered = BTreeSet::new();
        for budget in budgets {
            for place in candidates.naming_budget(budget) {
                if matches(place, &[]) {
                    covered.insert(budget);
                }
            }
        }
        coverage.is_whole |= !budgets.is_empty() && budgets.iter().all(|it| covered.contains(it));
        coverage
    }

    /// Records the matches in the waivers.
    pub(crate) fn record_matches(self) {
        for (place, nodes) in self.matched {
            self.waivers[place].record_match(nodes);
        }
    }
}

impl Acceptance {
    /// Applies the waivers to the findings of a cluster with these nodes.
    pub(crate) fn new(asked: &Waivers, findings: &[Finding], nodes: &[Node]) -> Self {
        let index = WaiverIndex::of(&asked.list, nodes);
        let unmatched = |waiver| Accepted::unmatched(waiver, asked.today);
        let mut waivers: Vec<Accepted> = asked.list.iter().map(unmatched).collect();
        let mut matching = Matching::of(&mut waivers);
        let mut covered: BTreeMap<String, Coverage> = BTreeMap::new();
        for finding in findings {
            let key = finding.key();
            let own = index.candidates_for_finding(finding.rule, &key);
            if own.is_empty() {
                continue;
            }
            let part = matching.accepted_part(&own, &finding.evidence.nodes(), &[]);
            if part != Coverage::default() {
                let coverage = covered.entry(key.into_owned()).or_default();
                coverage.is_whole |= part.is_whole;
                coverage.nodes.extend(part.nodes);
            }
        }
        matching.record_matches();
        Self {
            waivers,
            index,
            covered,
        }
    }

    /// Whether all of the finding is accepted, so that the gate ignores it.
    pub fn covers(&self, finding: &Finding) -> bool {
        let Some(Coverage { is_whole, nodes }) = self.covered.get(finding.key().as_ref()) else {
            return false;
        };
        *is_whole || are_all_subjects_on(&finding.evidence, nodes)
    }

    /// Whether one of these findings is a blocker that is not accepted.
    pub(super) fn has_unaccepted_blocker(&self, findings: &[Finding]) -> bool {
        findings
            .iter()
            .any(|finding| finding.severity == Severity::Blocker && !self.covers(finding))
    }
}

/// The keys under which a report lists gaps. No waiver can accept them.
const NOT_ASSESSED: [&str; 3] = ["versions", "target", "notAssessed"];

/// Why no finding can be accepted with this key.
fn why_key_is_refused(key: &str) -> Option<WaiverState> {
    match rules::named(key) {
        Some(rule) => (rule == &path::NO_LEGAL_PLAN).then_some(WaiverState::NotAcceptable),
        None if NOT_ASSESSED.contains(&key) => Some(WaiverState::NotAcceptable),
        None => Some(WaiverState::UnknownKey),
    }
}

/// The keys by which a waiver can mean a finding: its own or its rule's, with or without the prefix `version-skew/`.
pub(super) fn waiver_keys_for<'a>(rule: &Rule, finding: &'a str) -> impl Iterator<Item = &'a str> + use<'a> {
    let keys = [finding, rule.name, rule.key()];
    let short = keys
        .into_iter()
        .filter_map(|key| key.strip_prefix("version-skew/"));
    keys.into_iter().chain(short)
}

enum Day {
    None,
    Wrong,
    Last(Date),
}

fn parse_last_day(until: Option<&str>) -> Day {
    let Some(until) = until else {
        return Day::None;
    };
    // The parser also accepts a time after the day, which a waiver cannot have.
    let is_day = until.len() == "2026-12-31".len();
    match until.parse() {
        Ok(date) if is_day => Day::Last(date),
        _ => Day::Wrong,
    }
}

/// Whether all subjects of the evidence run on these nodes.
fn are_all_subjects_on(evidence: &Evidence, nodes: &BTreeSet<String>) -> bool {
    let is_on = |subject: &Subject| subject.node().is_some_and(|node| nodes.contains(node));
    let all = |groups: &[Group]| groups.iter().flat_map(|group| &group.subjects).all(is_on);
    match evidence {
        Evidence::Behind(behind) => all(&behind.groups),
        Evidence::Newer(newer) => all(&newer.groups),
        Evidence::MustGoFirst(first) => all(&first.newer.groups),
        Evidence::Spread(spread) => spread
            .instances
            .iter()
            .flat_map(|(_, subjects)| subjects)
            .all(is_on),
        other => other.nodes().iter().all(|node| nodes.contains(node)),
    }
}
