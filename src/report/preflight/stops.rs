//! The causes of STOP, each with its nodes and its way on.

use std::collections::BTreeSet;

use crate::inventory::component::Component;
use crate::inventory::gap::{Capability, Gap, GapReason, UnreadKind};
use crate::inventory::version::Minor;
use crate::lists::group_by_key_in_first_seen_order;
use crate::plan::refusal::Refusal;
use crate::plan::steps::{Step, StepKind};
use crate::report::{self, FindingRow, GateFailureCause, Judgement};
use crate::risks::{Evidence, NotReady, PreflightStop, Risk, Unchecked, WaiverCase};

/// One cause of STOP.
pub(crate) struct Stop<'a> {
    pub(crate) cause: StopCause<'a>,
    /// The nodes for which the check stops. Empty if the cause is not about nodes.
    pub(crate) nodes: Vec<&'a String>,
    /// Those of the nodes that end the cause by themselves, because they are being deleted.
    pub(crate) deleted: Vec<&'a String>,
    pub(crate) way_on: Option<WayOn>,
}

/// No list in a cause is empty, except the findings and the risks of [`Self::EarlierSteps`].
pub(crate) enum StopCause<'a> {
    /// Risks with the same key and the same way on.
    Risks(Vec<&'a Risk>),
    Refused(&'a Refusal),
    /// The steps that must be done before the upgrade, and the findings that fail the check until then.
    EarlierSteps {
        steps: Vec<&'a Step>,
        findings: Vec<&'a FindingRow>,
        /// What can stop these steps. A risk that is a cause itself is left out, and so is that a node of theirs is NotReady.
        risks: Vec<Risk>,
    },
    /// The control plane must reach this minor before the target.
    SkippedMinor(Minor),
    /// The findings of one rule that no step before the upgrade resolves.
    Findings(Vec<&'a FindingRow>),
    MissingData(Vec<&'a Gap>),
    RefusedTarget(&'a Gap),
    UncheckedDrains(&'a Unchecked),
}

/// The narrowest way to go on without the fix of a cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WayOn {
    /// A waiver that STOP prints.
    PrintedWaiver(WaiverCase),
    /// A waiver that the operator has to write.
    Waiver,
    /// `--exclude` for each of these workers.
    Exclude(Vec<String>),
    /// `--finish-nodes=false`.
    FewestNodeUpgrades,
    /// A waiver for the skip of a minor version, if this command of the platform offers the target.
    SkipIfOffered(&'static str),
    /// What ends a finding on components that would be too old, if no step before the upgrade does. A waiver would take them
    /// out of the policy.
    NoWaiver {
        /// The minor of today's control plane, if it is enough to upgrade them to that.
        upgrade_to: Option<Minor>,
        /// A nearer `--target`.
        target: Option<Minor>,
    },
    /// To wait, because all nodes of the cause are being deleted.
    Wait,
    /// `--assume` for each of these components, whose images show no version.
    Assume(BTreeSet<Component>),
    AllowIncomplete,
}

impl WayOn {
    /// The way on from a risk for which the upgrade would fail.
    pub(crate) fn of_stopping_risk(risk: &Risk) -> Option<Self> {
        match risk.preflight_stop {
            PreflightStop::Always => Some(Self::Waiver),
            PreflightStop::OwnUpgrade(waiver) => waiver.map(Self::PrintedWaiver),
            PreflightStop::AnyUpgrade | PreflightStop::Never => None,
        }
    }

    fn of_missing_data(gaps: &[&Gap]) -> Self {
        let components = gaps.iter().map(|gap| match gap.reason {
            GapReason::PodsUnread {
                component,
                kind: UnreadKind::Image,
                ..
            } => Some(component),
            _ => None,
        });
        components
            .collect::<Option<_>>()
            .map_or(Self::AllowIncomplete, Self::Assume)
    }
}

impl<'a> Stop<'a> {
    const fn new(cause: StopCause<'a>, nodes: Vec<&'a String>, way_on: Option<WayOn>) -> Self {
        Self {
            cause,
            nodes,
            deleted: Vec::new(),
            way_on,
        }
    }

    const fn without_nodes(cause: StopCause<'a>, way_on: Option<WayOn>) -> Self {
        Self::new(cause, Vec::new(), way_on)
    }

    /// Finds its nodes among those that are `being_deleted`, which are sorted.
    fn with_deleted_nodes(mut self, being_deleted: &[String]) -> Self {
        let (ends_with_node, has_more) = match &self.cause {
            StopCause::Risks(risks) => (
                risks.iter().all(|it| it.asks_for_repair()),
                risks.iter().any(|it| it.nodes().is_empty()),
            ),
            StopCause::EarlierSteps { steps, .. } => {
                (true, steps.iter().any(|it| it.kind != StepKind::Kubelets))
            }
            _ => (true, false),
        };
        let nodes = self.nodes.iter().filter(|_| ends_with_node);
        self.deleted = nodes
            .filter(|it| being_deleted.binary_search(it).is_ok())
            .copied()
            .collect();
        if !has_more && !self.nodes.is_empty() && self.deleted == self.nodes {
            self.way_on = Some(WayOn::Wait);
        }
        self
    }

    /// The key of its findings or risks, as in `gateCauses`. `None` for earlier steps, which may resolve several.
    pub(crate) fn key(&self) -> Option<&'a str> {
        let cause = match &self.cause {
            StopCause::Risks(risks) => GateFailureCause::Risk(risks[0]),
            StopCause::Refused(own) => GateFailureCause::Refused(own),
            StopCause::Findings(findings) => return Some(findings[0].rule.key()),
            StopCause::SkippedMinor(_) => return Some(crate::policy::rules::path::UPGRADE_PATH.key()),
            StopCause::MissingData(gaps) => GateFailureCause::Gap(gaps[0]),
            StopCause::RefusedTarget(gap) => GateFailureCause::Gap(gap),
            StopCause::UncheckedDrains(own) => GateFailureCause::Drains(own),
            StopCause::EarlierSteps { .. } => return None,
        };
        Some(cause.finding_or_risk_key())
    }

    /// Whether its nodes need a newer version of something, and not a repair.
    pub(crate) fn asks_for_upgrade(&self) -> bool {
        match &self.cause {
            StopCause::Risks(risks) => {
                matches!(risks[0].preflight_stop, PreflightStop::OwnUpgrade(_))
                    && !matches!(risks[0].evidence, Evidence::NotReady(_))
            }
            _ => true,
        }
    }
}

impl Judgement {
    /// The causes for which `--preflight` answers STOP, in the order in which to deal with them. Empty if it answers GO, and
    /// without that flag.
    pub(crate) fn stops(&self) -> Vec<Stop<'_>> {
        if !self.preflight.is_asked {
            return Vec::new();
        }
        let (mut stopping, mut others, mut findings) = (Vec::new(), Vec::new(), Vec::new());
        let (mut gaps, mut last) = (Vec::new(), Vec::new());
        let (mut refused, mut skipped, mut drains) = (None, None, None);
        for cause in self.gate_failure_causes() {
            match cause {
                GateFailureCause::Risk(whole) => match self.stopping_part_of(whole) {
                    Some(own) => stopping.push((own, WayOn::of_stopping_risk(own))),
                    None => others.push((whole, Some(WayOn::Waiver))),
                },
                GateFailureCause::Refused(own) => {
                    let way_on = Some(WayOn::PrintedWaiver(WaiverCase::Force));
                    refused = Some(Stop::new(StopCause::Refused(own), own.names().collect(), way_on));
                }
                GateFailureCause::Finding(own) => match self.path_if_finding_fails_on_skipped_minors(own) {
                    Some(path) => skipped = path.minors.first().copied(),
                    None => findings.push(own),
                },
                GateFailureCause::Gap(gap) if gap.capability() == Capability::Target => {
                    last.push(Stop::without_nodes(StopCause::RefusedTarget(gap), None));
                }
                GateFailureCause::Gap(gap) => gaps.push(gap),
                GateFailureCause::Drains(own) => drains = drains.or(Some(own)),
                // `stop_for_earlier_steps` finds all such steps, and the others are causes only with `--verify`.
                GateFailureCause::StepFirst(_)
                | GateFailureCause::Left(_)
                | GateFailureCause::UnknownPatch(_)
                | GateFailureCause::AllLeaving => {}
            }
        }
        stopping.sort_by_key(|(risk, _)| risk.preflight_stop != PreflightStop::Always);
        let earlier = self.stop_for_earlier_steps(&mut findings);
        // What a later step resolves is for the check of a later minor.
        findings.retain(|it| skipped.is_none() || it.steps.is_empty());
        let missing = (!gaps.is_empty()).then(|| {
            let way_on = WayOn::of_missing_data(&gaps);
            Stop::without_nodes(StopCause::MissingData(gaps), Some(way_on))
        });
        let drains = drains
            .map(|it| Stop::without_nodes(StopCause::UncheckedDrains(it), Some(WayOn::AllowIncomplete)));
        let offers = self
            .platform_spec()
            .lists_upgrades
            .filter(|_| !self.control_plane.is_upgrade_under_way());
        (stops_for_risks(stopping).chain(refused).chain(earlier))
            .chain(
                skipped.map(|it| {
                    Stop::without_nodes(StopCause::SkippedMinor(it), offers.map(WayOn::SkipIfOffered))
                }),
            )
            .chain(self.stops_for_findings(findings))
            .chain(last.into_iter().chain(missing))
            .chain(stops_for_risks(others).chain(drains))
            .map(|it| it.with_deleted_nodes(&self.being_deleted))
            .collect()
    }

    /// The one cause for all steps that must come first. It takes the `failing` findings that they resolve.
    fn stop_for_earlier_steps<'a>(&'a self, failing: &mut Vec<&'a FindingRow>) -> Option<Stop<'a>> {
        let steps = self.earlier_steps_that_stop();
        let is_resolved = |it: &mut &FindingRow| steps.iter().any(|step| it.steps.contains(&step.number));
        let findings: Vec<&FindingRow> = failing.extract_if(.., is_resolved).collect();
        let (blocking, mut seen) = (self.nodes_without_waiver(&findings), BTreeSet::new());
        let mut nodes = Vec::new();
        for step in steps.iter().filter(|it| it.kind == StepKind::Kubelets) {
            let open = BTreeSet::from_iter(self.nodes_without_excuse(step));
            let stops = |node: &&String| open.is_empty() || open.contains(node) || blocking.contains(node);
            nodes.extend(step.nodes.iter().filter(stops).filter(|it| seen.insert(*it)));
        }
        let numbers = Vec::from_iter(steps.iter().map(|it| it.number));
        let is_told = |it: &Risk| {
            it.fails_gate() || matches!(it.evidence, Evidence::NotReady(NotReady::Upgraded { .. }))
        };
        let risks = self.risks.iter().filter(|it| !is_told(it));
        let risks = risks.filter_map(|it| it.open_part(Some(&numbers))).collect();
        let cause = StopCause::EarlierSteps {
            steps,
            findings,
            risks,
        };
        (!numbers.is_empty()).then(|| Stop::new(cause, nodes, self.way_past_nodes.clone()))
    }

    fn stops_for_findings<'a>(&'a self, findings: Vec<&'a FindingRow>) -> impl Iterator<Item = Stop<'a>> {
        let by_rule = group_by_key_in_first_seen_order(findings.into_iter().map(|it| (it.rule.key(), it)));
        by_rule.into_iter().map(|(_, own)| {
            let (nodes, way_on) = (self.nodes_without_waiver(&own), self.way_on_from_findings(&own));
            Stop::new(StopCause::Findings(own), Vec::from_iter(nodes), way_on)
        })
    }

    /// The way on from the findings of one rule. Without a step that resolves them, their own fix is the only one.
    fn way_on_from_findings(&self, findings: &[&FindingRow]) -> Option<WayOn> {
        if findings.iter().any(|it| it.steps.is_empty()) {
            return None;
        }
        let too_old = findings.iter().flat_map(|it| match &it.evidence {
            report::Evidence::Behind(own)
                if matches!(own.component, Component::Kubelet | Component::KubeProxy) =>
            {
                &own.groups[..]
            }
            _ => &[],
        });
        let Some(needed) = too_old
            .clone()
            .map(|it| it.within)
            .max()
            .filter(|_| !self.control_plane.is_upgrade_under_way())
        else {
            // Such a finding lasts until the upgrade has been made.
            return Some(WayOn::Waiver);
        };
        let upgrade_to = self.control_plane.oldest.filter(|today| needed <= *today);
        let next = self.path.first().map(|it| it.to).filter(|_| self.path.len() > 1);
        let is_next_free = too_old.clone().all(|it| it.fails_from > next);
        Some(WayOn::NoWaiver {
            upgrade_to,
            target: next.filter(|_| is_next_free || upgrade_to.is_none()),
        })
    }

    pub(crate) fn nodes_without_waiver<'a>(&self, findings: &[&'a FindingRow]) -> BTreeSet<&'a String> {
        let open = |own: &&'a FindingRow| {
            let own = *own;
            own.nodes
                .iter()
                .filter(move |node| !self.is_accepted_on(own, node))
        };
        findings.iter().flat_map(open).collect()
    }
}

fn stops_for_risks(risks: Vec<(&Risk, Option<WayOn>)>) -> impl Iterator<Item = Stop<'_>> {
    let keyed = risks.into_iter().map(|it| ((it.0.key(), it.1.is_some()), it));
    group_by_key_in_first_seen_order(keyed)
        .into_iter()
        .map(|(_, own)| {
            let nodes: BTreeSet<&String> = own.iter().flat_map(|it| &it.0.open_nodes).collect();
            let risks = own.iter().map(|it| it.0).collect();
            Stop::new(StopCause::Risks(risks), Vec::from_iter(nodes), own[0].1.clone())
        })
}
