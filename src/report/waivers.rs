//! Which waivers accept a finding or a risk of a report, and which would if they had not expired.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::gate_causes::GateFailureCause;
use super::judgement::Judgement;
use super::model::{FindingRow, Report};
use crate::policy::waiver_index::CandidateWaivers;
use crate::policy::waivers::{Accepted, STEP_REFUSED, WaiverState};
use crate::risks::Risk;

/// In a run over several clusters, a report stores only the waivers that concern its cluster. This lets it still list all
/// of them, from one copy that the reports share.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SharedWaivers {
    /// The result that each waiver has in a cluster where it matches no finding or risk.
    unmatched: Arc<[Accepted]>,
    /// For each waiver in [`Report::accepted`], its position in the list of all waivers; sorted.
    kept: Vec<usize>,
}

impl Judgement {
    /// Keeps only the waivers that concern this cluster. The others are looked up in `unmatched`, one copy of which
    /// serves all clusters of the run.
    pub(crate) fn use_shared_copy_of_unmatched_waivers(&mut self, unmatched: &Arc<[Accepted]>) {
        let run_out = self.positions_of_waivers_for_gate_failures(self.gate_failure_causes());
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
    /// All waivers in the order of their files, including those in the list that [several clusters
    /// share](Judgement::use_shared_copy_of_unmatched_waivers).
    pub(crate) fn all_waivers(&self) -> impl Iterator<Item = &Accepted> {
        let shared = self.shared_waivers.as_ref();
        let all = shared
            .map_or(&self.accepted[..], |it| &it.unmatched)
            .iter()
            .enumerate();
        all.map(|(place, shared)| self.waiver_at_position(place).unwrap_or(shared))
    }

    fn waiver_at_position(&self, position: usize) -> Option<&Accepted> {
        match &self.shared_waivers {
            Some(shared) => self.accepted.get(shared.kept.binary_search(&position).ok()?),
            None => self.accepted.get(position),
        }
    }

    /// The waivers that accept the finding, or a part of it.
    pub fn waivers_of<'a>(&'a self, finding: &'a FindingRow) -> impl Iterator<Item = &'a Accepted> {
        self.waivers_accepting_any_of([finding]).into_iter()
    }

    /// The waivers that accept any of these findings: each waiver once, in the order of the files.
    pub(crate) fn waivers_accepting_any_of<'a>(
        &self,
        findings: impl IntoIterator<Item = &'a FindingRow>,
    ) -> Vec<&Accepted> {
        let places = (findings.into_iter()).flat_map(|it| {
            self.waivers_with_key_of_finding(it)
                .positions_of_waivers_for_any_of(&it.nodes, &[])
        });
        let places: BTreeSet<usize> = places.collect();
        self.waivers_at_positions_in_state(places, WaiverState::Accepted)
            .collect()
    }

    /// The waivers that accept the risk, or a part of it.
    pub(crate) fn waivers_accepting_risk(&self, risk: &Risk) -> Vec<&Accepted> {
        let places = self
            .waiver_index
            .candidates_for_risk(risk.key())
            .positions_of_waivers_for_any_of(risk.nodes(), &risk.disruption_budget_names());
        self.waivers_at_positions_in_state(places, WaiverState::Accepted)
            .collect()
    }

    pub fn is_accepted_on(&self, finding: &FindingRow, node: &str) -> bool {
        let own = self.waivers_with_key_of_finding(finding);
        let mut valid = self.waivers_at_positions_in_state(
            own.positions_of_unrestricted_waivers()
                .chain(own.positions_of_waivers_for_node(node)),
            WaiverState::Accepted,
        );
        valid.any(|it| it.is_whole() || it.nodes.binary_search_by(|it| it.as_str().cmp(node)).is_ok())
    }

    /// Whether waivers cover all of a finding, which may be narrowed to some of its nodes.
    pub(crate) fn is_fully_covered_by_waivers(&self, finding: &FindingRow) -> bool {
        let own = self.waivers_with_key_of_finding(finding);
        let is_whole = self
            .waivers_at_positions_in_state(own.positions_of_unrestricted_waivers(), WaiverState::Accepted)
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

    /// The expired waivers that would have covered a part of these gate failures that no valid waiver covers.
    pub(crate) fn expired_waivers_for<'a>(
        &self,
        causes: impl Iterator<Item = GateFailureCause<'a>>,
    ) -> Vec<&Accepted> {
        self.waivers_at_positions_in_state(
            self.positions_of_waivers_for_gate_failures(causes),
            WaiverState::Expired,
        )
        .collect()
    }

    fn positions_of_waivers_for_gate_failures<'a>(
        &self,
        causes: impl Iterator<Item = GateFailureCause<'a>>,
    ) -> BTreeSet<usize> {
        let places = causes.flat_map(|cause| match cause {
            GateFailureCause::Finding(finding) => {
                let open = (finding.nodes.iter()).filter(|node| !self.is_accepted_on(finding, node));
                self.waivers_with_key_of_finding(finding)
                    .positions_of_waivers_for_any_of(open, &[])
            }
            GateFailureCause::Risk(risk) => (self.waiver_index.candidates_for_risk(risk.key()))
                .positions_of_waivers_for_any_of(&risk.open_nodes, &risk.disruption_budget_names()),
            GateFailureCause::Refused(own) => (self.waiver_index.candidates_for_risk(STEP_REFUSED))
                .positions_of_waivers_for_any_of(own.names(), &[]),
            _ => BTreeSet::new(),
        });
        places.collect()
    }

    fn waivers_with_key_of_finding(&self, finding: &FindingRow) -> CandidateWaivers<'_> {
        self.waiver_index
            .candidates_for_finding(finding.rule, &finding.key)
    }

    fn waivers_at_positions_in_state(
        &self,
        positions: impl IntoIterator<Item = usize>,
        state: WaiverState,
    ) -> impl Iterator<Item = &Accepted> {
        let waivers = positions
            .into_iter()
            .filter_map(|place| self.waiver_at_position(place));
        waivers.filter(move |it| it.state == state)
    }
}
