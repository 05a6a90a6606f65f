//! Waivers: findings that are accepted until a certain day. The gate ignores an accepted finding; the verdict does
//! not change. This file decides which findings a waiver covers, or why it covers none. Today's date is an input.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;

use super::evidence::{Evidence, Group, Subject};
use super::finding::Finding;
use super::rules::{self, Rule, path};
use super::verdict::Severity;
use super::waiver_index::{CandidateWaivers, WaiverIndex};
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
    pub(super) fn applies_to_all_nodes_and_budgets(&self) -> bool {
        self.pool.is_none() && self.nodes.is_empty() && self.budgets.is_empty()
    }

    /// The waiver's state by its `until` date alone: undated, wrongly dated, expired, or else valid but not yet matched
    /// with a finding.
    pub(crate) fn state_by_expiry_date(&self, today: Date) -> WaiverState {
        match parse_last_day(self.until.as_deref()) {
            LastValidDay::None => WaiverState::Undated,
            LastValidDay::Wrong => WaiverState::WrongDate,
            LastValidDay::Last(last) if last < today => WaiverState::Expired,
            LastValidDay::Last(_) => WaiverState::Unmatched,
        }
    }
}

/// Whether a waiver accepts a finding or risk, or else why it does not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum WaiverState {
    /// The waiver is valid and covers a finding, or a part of one.
    Accepted,
    Expired,
    Undated,
    WrongDate,
    UnknownKey,
    /// The waiver's key names something that cannot be waived: data that was not assessed, or the finding that no plan
    /// within the policy exists.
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

/// A waiver of `--accept`, with whether it applies to this cluster and on which nodes.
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
    /// The initial result for a waiver, from its key and date alone, before it is compared with the findings.
    fn from_waiver_before_matching(waiver: &Waiver, today: Date) -> Self {
        let mut nodes = waiver.nodes.clone();
        crate::lists::sort_distinct(&mut nodes);
        Self {
            waiver: waiver.clone(),
            state: state_if_key_cannot_be_waived(&waiver.key)
                .unwrap_or_else(|| waiver.state_by_expiry_date(today)),
            nodes,
            without_finding: Vec::new(),
        }
    }

    /// Records that the waiver is valid and has matched a finding or risk on `covered_nodes`.
    fn record_waiver_match(&mut self, covered_nodes: BTreeSet<String>) {
        self.state = WaiverState::Accepted;
        self.without_finding = std::mem::take(&mut self.nodes);
        (self.without_finding)
            .retain(|it| !covered_nodes.contains(it) && !covered_nodes.contains(&it.to_ascii_lowercase()));
        self.nodes = covered_nodes.into_iter().collect();
    }

    /// Whether the waiver is valid and matches a finding with this rule and key.
    pub fn is_about(&self, rule: &Rule, key: &str) -> bool {
        self.state == WaiverState::Accepted
            && waiver_keys_matching_finding(rule, key).any(|it| it == self.waiver.key)
    }

    /// Whether the waiver covers all nodes.
    pub fn is_whole(&self) -> bool {
        self.waiver.applies_to_all_nodes_and_budgets()
    }
}

/// The result of applying all waivers to the findings: the state of each waiver, and how much of each finding is covered.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Acceptance {
    pub waivers: Vec<Accepted>,
    pub(crate) index: WaiverIndex,
    covered: BTreeMap<String, Coverage>,
}

/// The key with which a waiver accepts that kubeadm refuses an upgrade.
pub(crate) const STEP_REFUSED: &str = "step-refused";

/// How much of one finding or risk the waivers cover: all of it, or only some nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Coverage {
    pub(crate) is_whole: bool,
    pub(crate) nodes: BTreeSet<String>,
}

/// Compares the valid waivers with one finding or risk after the other.
pub(crate) struct WaiverMatcher<'a> {
    waivers: &'a mut [Accepted],
    /// The positions of the waivers that have matched, each with the nodes on which it did.
    matched: BTreeMap<usize, BTreeSet<String>>,
}

impl<'a> WaiverMatcher<'a> {
    pub(crate) fn of(waivers: &'a mut [Accepted]) -> Self {
        let matched = BTreeMap::new();
        Self { waivers, matched }
    }

    /// How much of a finding or risk, which affects these nodes and disruption budgets, the waivers in `candidates`
    /// cover. The matches are remembered for [`Self::write_matches_into_waivers`].
    pub(crate) fn record_matches_and_return_coverage(
        &mut self,
        candidates: &CandidateWaivers<'_>,
        nodes: &[String],
        disruption_budgets: &[String],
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
        for place in candidates.positions_of_unrestricted_waivers() {
            coverage.is_whole |= matches(place, nodes);
        }
        for node in nodes {
            for place in candidates.positions_of_waivers_for_node(node) {
                if matches(place, std::slice::from_ref(node)) {
                    coverage.nodes.insert(node.clone());
                }
            }
        }
        let mut covered = BTreeSet::new();
        for budget in disruption_budgets {
            for place in candidates.positions_of_waivers_for_budget(budget) {
                if matches(place, &[]) {
                    covered.insert(budget);
                }
            }
        }
        coverage.is_whole |=
            !disruption_budgets.is_empty() && disruption_budgets.iter().all(|it| covered.contains(it));
        coverage
    }

    /// Marks each waiver that has matched a finding or risk as accepted, with the nodes on which it matched.
    pub(crate) fn write_matches_into_waivers(self) {
        for (place, nodes) in self.matched {
            self.waivers[place].record_waiver_match(nodes);
        }
    }
}

impl Acceptance {
    /// Applies the waivers to the findings of a cluster with these nodes.
    pub(crate) fn apply_waivers_to_findings(
        given_waivers: &Waivers,
        findings: &[Finding],
        nodes: &[Node],
    ) -> Self {
        let index = WaiverIndex::of(&given_waivers.list, nodes);
        let unmatched = |waiver| Accepted::from_waiver_before_matching(waiver, given_waivers.today);
        let mut waivers: Vec<Accepted> = given_waivers.list.iter().map(unmatched).collect();
        let mut matching = WaiverMatcher::of(&mut waivers);
        let mut covered: BTreeMap<String, Coverage> = BTreeMap::new();
        for finding in findings {
            let key = finding.key();
            let own = index.candidates_for_finding(finding.rule, &key);
            if own.is_empty() {
                continue;
            }
            let part = matching.record_matches_and_return_coverage(&own, &finding.evidence.nodes(), &[]);
            if part != Coverage::default() {
                let coverage = covered.entry(key.into_owned()).or_default();
                coverage.is_whole |= part.is_whole;
                coverage.nodes.extend(part.nodes);
            }
        }
        matching.write_matches_into_waivers();
        Self {
            waivers,
            index,
            covered,
        }
    }

    /// Applies the waivers with the key [`STEP_REFUSED`] to the nodes for which kubeadm refuses a step, and returns those that
    /// they cover.
    pub(crate) fn apply_waivers_to_refusal(&mut self, refused_nodes: &[String]) -> BTreeSet<String> {
        if refused_nodes.is_empty() {
            return BTreeSet::new();
        }
        let (own, mut matching) = (
            self.index.candidates_for_risk(STEP_REFUSED),
            WaiverMatcher::of(&mut self.waivers),
        );
        let covered = matching.record_matches_and_return_coverage(&own, refused_nodes, &[]);
        matching.write_matches_into_waivers();
        if covered.is_whole {
            refused_nodes.iter().cloned().collect()
        } else {
            covered.nodes
        }
    }

    /// Whether all of the finding is accepted, so that the gate ignores it.
    pub fn covers(&self, finding: &Finding) -> bool {
        let Some(Coverage { is_whole, nodes }) = self.covered.get(finding.key().as_ref()) else {
            return false;
        };
        *is_whole || are_all_affected_components_on(&finding.evidence, nodes)
    }

    /// Whether one of these findings is a blocker that is not accepted.
    pub(super) fn has_unaccepted_blocker(&self, findings: &[Finding]) -> bool {
        findings
            .iter()
            .any(|finding| finding.severity == Severity::Blocker && !self.covers(finding))
    }
}

/// The keys under which a report lists what it could not assess. No waiver can accept them.
const NOT_ASSESSED: [&str; 3] = ["versions", "target", "notAssessed"];

/// The state of a waiver whose key is unknown or cannot be waived; `None` if the key names a finding that can be.
fn state_if_key_cannot_be_waived(key: &str) -> Option<WaiverState> {
    match rules::named(key) {
        Some(rule) => (rule == &path::NO_LEGAL_PLAN).then_some(WaiverState::NotAcceptable),
        None if key == STEP_REFUSED => None,
        None if NOT_ASSESSED.contains(&key) => Some(WaiverState::NotAcceptable),
        None => Some(WaiverState::UnknownKey),
    }
}

/// The keys that a waiver may use to name a finding: the finding's own or its rule's, with or without the prefix
/// `version-skew/`.
pub(super) fn waiver_keys_matching_finding<'a>(
    rule: &Rule,
    finding_key: &'a str,
) -> impl Iterator<Item = &'a str> + use<'a> {
    let keys = [finding_key, rule.name, rule.key()];
    let short = keys
        .into_iter()
        .filter_map(|key| key.strip_prefix("version-skew/"));
    keys.into_iter().chain(short)
}

enum LastValidDay {
    None,
    Wrong,
    Last(Date),
}

fn parse_last_day(until: Option<&str>) -> LastValidDay {
    let Some(until) = until else {
        return LastValidDay::None;
    };
    // The parser also accepts a time after the day, which a waiver cannot have.
    let is_day = until.len() == "2026-12-31".len();
    match until.parse() {
        Ok(date) if is_day => LastValidDay::Last(date),
        _ => LastValidDay::Wrong,
    }
}

/// Whether every component instance that the evidence names runs on one of these nodes.
fn are_all_affected_components_on(evidence: &Evidence, nodes: &BTreeSet<String>) -> bool {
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
