//! Which waivers accept a finding or a risk of a report, and which would if they had not expired.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::gate_causes::GateCause;
use super::judgement::Judgement;
use super::model::{FindingRow, Report};
use crate::policy::waiver_index::Candidates;
use crate::policy::waivers::{Accepted, WaiverState};
use crate::risks::Risk;

/// What the report of one of many clusters needs to list the waivers that it does not keep itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SharedWaivers {
    /// The result of each waiver in a cluster where it matches nothing.
    unmatched: Arc<[Accepted]>,
    /// The position among all waivers of each one that [`Report::accepted`] keeps, sorted.
    kept: Vec<usize>,
}

impl Judgement {
    /// Keeps only the waivers that concern this cluster, so that many clusters share the others.
    pub(crate) fn share_waivers(&mut self, unmatched: &Arc<[Accepted]>) {
        let run_out = self.expired_waiver_positions(self.gate_causes());
        let report = &mut self.report;
        let all = std::mem::take(&mut report.accepted).into_iter().enumerate();
        let own = all.filter(|(place, it)| it.state == WaiverState::Accepted || run_out.contains(place));
        let (kept, accepted): (Vec<usize>, _) = own.unzip();
        report.accepted = accepted;
        report
            .waiver_index
            .retain(|place| kept.binary_search(&place).is_ok());
        let unmatched = Arc::clone(unmatched);
        report.shared_waivers = Some(SharedWaivers { unmatched, kept });
    }
}

impl Report {
    /// All waivers in the order of their files, also [shared](Judgement::share_waivers) ones.
    pub(crate) fn all_waivers(&self) -> impl Iterator<Item = &Accepted> {
        let shared = self.shared_waivers.as_ref();
        let all = shared
            .map_or(&self.accepted[..], |it| &it.unmatched)
            .iter()
            .enumerate();
        all.map(|(place, shared)| self.waiver_at(place).unwrap_or(shared))
    }

    fn waiver_at(&self, place: usize) -> Option<&Accepted> {
        match &self.shared_waivers {
            Some(shared) => self.accepted.get(shared.kept.binary_search(&place).ok()?),
            None => self.accepted.get(place),
        }
    }

    /// The waivers that accept the finding, or a part of it.
    pub fn waivers_of<'a>(&'a self, finding: &'a FindingRow) -> impl Iterator<Item = &'a Accepted> {
        self.waivers_of_all([finding]).into_iter()
    }

    /// The waivers that accept any of these findings: each waiver once, in the order of the files.
    pub(crate) fn waivers_of_all<'a>(
        &self,
        findings: impl IntoIterator<Item = &'a FindingRow>,
    ) -> Vec<&Accepted> {
        let places = (findings.into_iter())
            .flat_map(|it| self.candidate_waivers(it).applying_to_any_of(&it.nodes, &[]));
        let places: BTreeSet<usize> = places.collect();
        self.waivers_at(places, WaiverState::Accepted).collect()
    }

    /// The waivers that accept the risk, or a part of it.
    pub(crate) fn waivers_of_risk(&self, risk: &Risk) -> Vec<&Accepted> {
        let places = self
            .waiver_index
            .candidates_for_risk(risk.key())
            .applying_to_any_of(risk.nodes(), &risk.budgets());
        self.waivers_at(places, WaiverState::Accepted).collect()
    }

    pub fn is_accepted_on(&self, finding: &FindingRow, node: &str) -> bool {
        let own = self.candidate_waivers(finding);
        let mut valid = self.waivers_at(
            own.without_scope().chain(own.naming_node(node)),
            WaiverState::Accepted,
        );
        valid.any(|it| it.is_whole() || it.nodes.binary_search_by(|it| it.as_str().cmp(node)).is_ok())
    }

    /// Whether waivers cover all of a finding, which may be narrowed to some of its nodes.
    pub(crate) fn is_accepted(&self, finding: &FindingRow) -> bool {
        let own = self.candidate_waivers(finding);
        let is_whole = self
            .waivers_at(own.without_scope(), WaiverState::Accepted)
            .next()
            .is_some();
        // An instance of the control plane may be on no node.
        let is_on_nodes = !finding.nodes.is_empty() && (finding.is_about_nodes() || !finding.fails_gate);
        is_whole
            || is_on_nodes
                && finding
                    .nodes
                    .iter()
                    .all(|node| self.is_accepted_on(finding, node))
    }

    /// The waivers that have expired, and would otherwise accept a part of these causes that no other one does.
    pub(crate) fn expired_waivers_for<'a>(
        &self,
        causes: impl Iterator<Item = GateCause<'a>>,
    ) -> Vec<&Accepted> {
        self.waivers_at(self.expired_waiver_positions(causes), WaiverState::Expired)
            .collect()
    }

    fn expired_waiver_positions<'a>(&self, causes: impl Iterator<Item = GateCause<'a>>) -> BTreeSet<usize> {
        let places = causes.flat_map(|cause| match cause {
            GateCause::Finding(finding) => {
                let open = (finding.nodes.iter()).filter(|node| !self.is_accepted_on(finding, node));
                self.candidate_waivers(finding).applying_to_any_of(open, &[])
            }
            GateCause::Risk(risk) => (self.waiver_index.candidates_for_risk(risk.key()))
                .applying_to_any_of(&risk.open_nodes, &risk.budgets()),
            _ => BTreeSet::new(),
        });
        places.collect()
    }

    fn candidate_waivers(&self, finding: &FindingRow) -> Candidates<'_> {
        self.waiver_index
            .candidates_for_finding(finding.rule, &finding.key)
    }

    fn waivers_at(
        &self,
        places: impl IntoIterator<Item = usize>,
        state: WaiverState,
    ) -> impl Iterator<Item = &Accepted> {
        let waivers = places.into_iter().filter_map(|place| self.waiver_at(place));
        waivers.filter(move |it| it.state == state)
    }
}
