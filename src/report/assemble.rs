//! Puts a report together from the inventory and its judgement, in the order in which everything is shown. It judges
//! nothing; if the plan stops before the target, the judgement is updated first.

use std::collections::BTreeSet;

use foldhash::HashMap;

use super::mending::Mending;
use super::rows::stray;
use super::{ControlPlane, FindingRow, InstanceRow, OutToday, PolicyInForce, ReadVersion, Report, Source};
use crate::inventory::assumption::{Assumed, Excluded};
use crate::inventory::component::Component;
use crate::inventory::version::Version;
use crate::inventory::{Instance, InstanceSource, Inventory};
use crate::plan::path::PathHop;
use crate::plan::steps::{Obstacle, Planned, Step};
use crate::policy::assessment::{AssessedNode, Assessment};
use crate::policy::evidence::{Evidence, Limit, NoLegalPlan};
use crate::policy::finding::Finding;
use crate::policy::gate::Gate;
use crate::policy::question::Question;
use crate::policy::rules::Rule;
use crate::policy::skew_policy::Policy;
use crate::policy::waivers::Acceptance;

/// The parts of a report.
#[derive(Debug)]
pub struct ReportParts<'a> {
    pub inventory: &'a Inventory,
    pub question: &'a Question,
    pub assessment: Assessment,
    pub policy: &'a Policy,
    pub path: Vec<PathHop>,
    pub plan: Option<Planned>,
    pub source: Source,
    pub assumed: Vec<Assumed>,
    pub excluded: Vec<Excluded>,
}

/// Puts the report together, whatever the order of the input. Its [`rows`](super::rows()) are still missing, and the
/// second result is for them.
pub fn assemble(parts: ReportParts<'_>) -> (Report, Vec<AssessedNode>) {
    let ReportParts {
        inventory,
        question,
        assessment,
        policy,
        path,
        plan,
        source,
        assumed,
        excluded,
    } = parts;
    let (plan, no_plan) = match plan {
        Some(Planned::Plan(plan)) => (Some(*plan), None),
        Some(Planned::None(why)) => (None, Some(why)),
        None => (None, None),
    };
    let assessment = match plan.as_ref().and_then(|plan| plan.obstacle.as_ref()) {
        Some(obstacle) => assessment.without_a_plan(stop(obstacle), question),
        None => assessment,
    };
    let control_plane = control_plane(inventory, &assessment);
    let out_today = out_today(&assessment.findings);
    let strays = inventory.stray_proxies.iter().map(stray).collect();
    let Assessment {
        target,
        columns,
        findings,
        gaps,
        verdict,
        in_policy,
        gate,
        accepted,
        lagging_kubelets,
        lagging_managers,
        rows,
        ..
    } = assessment;
    let steps = plan.as_ref().map_or(&[][..], |plan| plan.steps.as_slice());
    let findings = findings_of(inventory, policy, gate, &accepted, steps, findings);
    let report = Report {
        source,
        policy: PolicyInForce {
            name: policy.name.clone(),
            source: policy.source.clone(),
            detected_from: policy.detected_from.clone(),
        },
        platform: inventory.platform.clone(),
        product: inventory.product,
        server_version: inventory.server_version.clone(),
        target,
        verdict,
        in_policy,
        out_today,
        gate,
        control_plane,
        kubectl: inventory.kubectl.as_ref().map(read),
        columns,
        nodes: Vec::new(),
        stray_kube_proxies: strays,
        path,
        plan,
        no_plan,
        findings,
        not_assessed: gaps,
        lagging_kubelets,
        lagging_managers,
        assumed,
        excluded,
        accepted: accepted.waivers,
    };
    (report, rows)
}

/// The obstacle of a plan, as evidence.
fn stop(obstacle: &Obstacle) -> NoLegalPlan {
    NoLegalPlan {
        before: obstacle.hop,
        object: obstacle.object.clone(),
        rule: obstacle.rule.map(Rule::key),
    }
}

fn findings_of(
    inventory: &Inventory,
    policy: &Policy,
    gate: Gate,
    accepted: &Acceptance,
    steps: &[Step],
    findings: Vec<Finding>,
) -> Vec<FindingRow> {
    let pools: HashMap<_, _> = inventory.nodes.iter().map(|it| (&it.name, &it.pool)).collect();
    let mending = Mending::new(steps, inventory, policy);
    let row = |finding: Finding| {
        let nodes = finding.evidence.nodes();
        let of_nodes: BTreeSet<&str> = nodes.iter().filter_map(|it| pools.get(it)?.as_deref()).collect();
        let (limit, upstream_limit) = limits(&finding.evidence);
        FindingRow {
            rule: finding.rule,
            key: finding.key().into_owned(),
            severity: finding.severity,
            pools: of_nodes.into_iter().map(str::to_owned).collect(),
            nodes,
            versions: finding.evidence.versions(),
            limit,
            upstream_limit,
            steps: mending.steps(&finding.evidence),
            citations: finding.citations(),
            fails_gate: gate.fails_on(finding.severity) && !accepted.covers(&finding),
            evidence: finding.evidence,
        }
    };
    findings.into_iter().map(row).collect()
}

/// The number of minors that the broken limit allows, and the number that upstream allows.
pub(super) fn limits(evidence: &Evidence) -> (Option<u16>, Option<u16>) {
    match evidence.limit() {
        Some(Limit::Minors {
            allowed, upstream, ..
        }) => (Some(*allowed), Some(*upstream)),
        Some(Limit::MinCompatibility { .. }) | None => (None, None),
    }
}

/// What is out of policy today: nodes, and control-plane components.
fn out_today(findings: &[Finding]) -> OutToday {
    let mut nodes = BTreeSet::new();
    let mut components = BTreeSet::new();
    for finding in findings.iter().filter(|finding| finding.is_out_of_policy_today()) {
        let named = finding.evidence.nodes();
        match finding.rule.component {
            Some(component @ (Component::Kubelet | Component::KubeProxy)) if named.is_empty() => {
                components.insert(component);
            }
            None | Some(Component::Kubelet | Component::KubeProxy) => nodes.extend(named),
            Some(component) => {
                components.insert(component);
            }
        }
    }
    OutToday {
        nodes: nodes.into_iter().collect(),
        components: components.into_iter().collect(),
    }
}

fn read(version: &Version) -> ReadVersion {
    ReadVersion {
        version: Some(version.raw().to_owned()),
        minor: Some(version.minor()),
    }
}

fn control_plane(inventory: &Inventory, assessment: &Assessment) -> ControlPlane {
    let mut instances: Vec<InstanceRow> = inventory.instances.iter().map(instance).collect();
    instances.sort_by_cached_key(|it| (it.component, it.name.clone(), it.node.clone(), it.version.clone()));
    ControlPlane {
        oldest: assessment.apiservers.map(|apiservers| apiservers.lo),
        newest: assessment.apiservers.map(|apiservers| apiservers.hi),
        running: inventory.running,
        min_compatibility: inventory.min_compatibility,
        answers: answers(inventory),
        instances,
    }
}

fn instance(instance: &Instance) -> InstanceRow {
    InstanceRow {
        component: instance.component,
        name: instance.name.clone(),
        node: instance.node.clone(),
        version: instance.version.as_ref().map(|version| version.raw().to_owned()),
        minor: instance.version.as_ref().map(Version::minor),
        emulated_minor: instance.emulated,
        from: instance.from.name(),
        image: instance.image.clone(),
        judged: instance.judged,
    }
}

/// The result of asking several apiservers for their version.
fn answers(inventory: &Inventory) -> Option<String> {
    let connections = inventory.connections?;
    let running = inventory.running.filter(|running| *running > 1)?;
    let mut versions: Vec<&Version> = inventory
        .instances
        .iter()
        .filter(|instance| {
            instance.component == Component::KubeApiserver && instance.from == InstanceSource::Version
        })
        .filter_map(|instance| instance.version.as_ref())
        .collect();
    versions.sort_unstable_by(|a, b| a.release().cmp(&b.release()).then_with(|| a.raw().cmp(b.raw())));
    versions.dedup();
    let shown: Vec<&str> = versions
        .iter()
        .map(|version| version.raw().strip_prefix('v').unwrap_or(version.raw()))
        .collect();
    let answered = connections.answered;
    let noun = if answered == 1 { "answer" } else { "answers" };
    Some(match shown.as_slice() {
        [] => format!("{running} live, {answered} {noun}"),
        [one] => format!("{running} live, {answered} {noun}, all {one}"),
        many => format!("{running} live, {answered} {noun}: {}", many.join(", ")),
    })
}
