//! Waivers: findings that are accepted until a certain day. The gate ignores an accepted finding; the verdict does
//! not change. This file decides which findings a waiver covers, or why it covers none. Today's date is an input.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;

use super::evidence::{Evidence, Group, Subject};
use super::finding::Finding;
use super::rules::{self, Rule, path};
use super::verdict::Severity;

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
    /// The nodes that it covers; all nodes if neither nodes nor a pool are named.
    pub nodes: Vec<String>,
    pub pool: Option<String>,
    /// The disruption budgets that it covers, in place of nodes: `NAMESPACE/NAME` or `NAMESPACE/*`.
    pub budgets: Vec<String>,
    /// Its last day, as written in the file.
    pub until: Option<String>,
    pub reason: Option<String>,
    pub by: Option<String>,
    pub file: String,
    pub line: u64,
}

impl Waiver {
    /// The test of whether it covers a node; `is_in_pool` takes the names of a node and of a pool.
    pub(crate) fn covers_node(&self, is_in_pool: impl Fn(&str, &str) -> bool) -> impl Fn(&str) -> bool {
        let named: BTreeSet<String> = self.nodes.iter().map(|node| node.to_ascii_lowercase()).collect();
        move |node| match &self.pool {
            Some(pool) => is_in_pool(node, pool),
            None if named.is_empty() => self.budgets.is_empty(),
            None => named.contains(&node.to_ascii_lowercase()),
        }
    }

    pub(crate) fn covers_budget(&self, budget: &str) -> bool {
        self.budgets.iter().any(|own| {
            own.strip_suffix('*')
                .map_or(own == budget, |namespace| budget.starts_with(namespace))
        })
    }

    /// Its state by its date alone, before it is compared with what was found.
    pub(crate) fn state_without_match(&self, today: Date) -> WaiverState {
        match day(self.until.as_deref()) {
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
    /// It is valid and covers a finding, or a part of one.
    Accepted,
    Expired,
    Undated,
    WrongDate,
    UnknownKey,
    /// Its key cannot be accepted: a gap, or the finding that no legal plan exists.
    NotAcceptable,
    /// No finding matches it.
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
    /// The nodes that it covers, sorted; if it covers nothing, the nodes that it names.
    pub nodes: Vec<String>,
    /// Nodes that it names without a matching finding, sorted.
    pub without_finding: Vec<String>,
    /// Whether the check of its key ran in full, so that what matches nothing can be removed.
    pub(crate) is_checked: bool,
    /// If it has run out: the nodes that it names or that its pool has, in lower case.
    pub(crate) former_nodes: BTreeSet<String>,
}

impl Accepted {
    /// Records that it is valid and has matched, on these nodes.
    pub(crate) fn accept(&mut self, covered: BTreeSet<String>) {
        self.state = WaiverState::Accepted;
        self.without_finding = std::mem::take(&mut self.nodes);
        (self.without_finding)
            .retain(|it| !covered.contains(it) && !covered.contains(&it.to_ascii_lowercase()));
        self.nodes = covered.into_iter().collect();
    }

    /// Whether it is valid and matches a finding with this rule and key.
    pub fn is_about(&self, rule: &Rule, key: &str) -> bool {
        self.state == WaiverState::Accepted && is_meant(&self.waiver.key, rule, key)
    }

    /// Whether it has run out, and was for the findings with this rule and key.
    pub(crate) fn was_about(&self, rule: &Rule, key: &str) -> bool {
        self.state == WaiverState::Expired && is_meant(&self.waiver.key, rule, key)
    }

    /// Whether it covered all nodes or one of these, before it ran out.
    pub(crate) fn covered_any<'a>(&self, mut nodes: impl Iterator<Item = &'a String>) -> bool {
        self.is_whole() || nodes.any(|node| self.former_nodes.contains(&node.to_ascii_lowercase()))
    }

    /// Whether it covers all nodes.
    pub fn is_whole(&self) -> bool {
        self.waiver.pool.is_none() && self.waiver.nodes.is_empty() && self.waiver.budgets.is_empty()
    }
}

/// The result for all waivers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Acceptance {
    pub waivers: Vec<Accepted>,
    covered: BTreeMap<String, Coverage>,
}

/// The accepted part of one finding.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Coverage {
    is_whole: bool,
    nodes: BTreeSet<String>,
}

impl Acceptance {
    /// Applies the waivers to these findings; `is_in_pool` takes the names of a node and of a pool.
    pub(super) fn new(
        waivers: &Waivers,
        findings: &[Finding],
        is_in_pool: impl Fn(&str, &str) -> bool,
    ) -> Self {
        let mut acceptance = Self::default();
        for waiver in &waivers.list {
            let judged = acceptance.judge(waiver, waivers.today, findings, &is_in_pool);
            acceptance.waivers.push(judged);
        }
        acceptance
    }

    fn judge(
        &mut self,
        waiver: &Waiver,
        today: Date,
        findings: &[Finding],
        is_in_pool: &impl Fn(&str, &str) -> bool,
    ) -> Accepted {
        let mut named = waiver.nodes.clone();
        named.sort_unstable();
        named.dedup();
        let mut accepted = Accepted {
            waiver: waiver.clone(),
            state: match key_of(&waiver.key) {
                WaiverKey::Unknown => WaiverState::UnknownKey,
                WaiverKey::NotAcceptable => WaiverState::NotAcceptable,
                WaiverKey::Rule(_) => waiver.state_without_match(today),
            },
            nodes: named,
            without_finding: Vec::new(),
            is_checked: false,
            former_nodes: BTreeSet::new(),
        };
        let WaiverKey::Rule(rule) = key_of(&waiver.key) else {
            return accepted;
        };
        if accepted.state != WaiverState::Unmatched {
            return accepted;
        }
        let is_covered = waiver.covers_node(is_in_pool);
        let mut covers = BTreeSet::new();
        let is_meant =
            |finding: &&Finding| finding.rule == rule && is_meant(&waiver.key, rule, &finding.key());
        for finding in findings.iter().filter(is_meant) {
            let mut nodes = finding.evidence.nodes();
            nodes.retain(|node| is_covered(node));
            let is_whole = accepted.is_whole();
            if is_whole || !nodes.is_empty() {
                accepted.state = WaiverState::Accepted;
                let coverage = self.covered.entry(finding.key().into_owned()).or_default();
                coverage.is_whole |= is_whole;
                coverage.nodes.extend(nodes.iter().cloned());
                covers.extend(nodes);
            }
        }
        if accepted.state == WaiverState::Accepted {
            accepted.accept(covers);
        }
        accepted
    }

    /// Whether all of the finding is accepted, so that the gate ignores it.
    pub fn covers(&self, finding: &Finding) -> bool {
        let Some(Coverage { is_whole, nodes }) = self.covered.get(finding.key().as_ref()) else {
            return false;
        };
        *is_whole || is_all_on(&finding.evidence, nodes)
    }

    /// Whether one of these findings is a blocker that is not accepted.
    pub(super) fn leaves_a_blocker(&self, findings: &[Finding]) -> bool {
        findings
            .iter()
            .any(|finding| finding.severity == Severity::Blocker && !self.covers(finding))
    }
}

/// What the key of a waiver refers to.
enum WaiverKey {
    Rule(&'static Rule),
    NotAcceptable,
    Unknown,
}

/// Names for gaps in a report. They cannot be accepted.
const NOT_ASSESSED: [&str; 3] = ["versions", "target", "notAssessed"];

fn key_of(key: &str) -> WaiverKey {
    match rules::named(key) {
        Some(rule) if rule == &path::NO_LEGAL_PLAN => WaiverKey::NotAcceptable,
        Some(rule) => WaiverKey::Rule(rule),
        None if NOT_ASSESSED.contains(&key) => WaiverKey::NotAcceptable,
        None => WaiverKey::Unknown,
    }
}

/// Whether the key of a waiver matches the finding or its rule.
fn is_meant(key: &str, rule: &Rule, finding: &str) -> bool {
    let is_it = |key: &str| [finding, rule.name, rule.key()].contains(&key);
    is_it(key) || is_it(&format!("version-skew/{key}"))
}

enum Day {
    None,
    Wrong,
    Last(Date),
}

fn day(until: Option<&str>) -> Day {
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
fn is_all_on(evidence: &Evidence, nodes: &BTreeSet<String>) -> bool {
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
