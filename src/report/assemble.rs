//! Puts a report together from the values of the stages, in the order in which everything is shown.

use std::collections::BTreeSet;

use foldhash::HashMap;

use super::controllers::with_k0s_controller_rows;
use super::good_until::round_supported_minors_down_to_offered;
use super::rows::{row_for_kube_proxy_without_known_node, sorted_node_rows};
use super::{
    ControlPlane, ExpectedProgress, FindingRow, InstanceRow, OutToday, PolicyInForce, ReadVersion, Report,
    Severity, Source,
};
use crate::inventory::assumption::{Assumed, Excluded};
use crate::inventory::component::Component;
use crate::inventory::version::Version;
use crate::inventory::{Instance, InstanceSource, Inventory};
use crate::plan::path::PathHop;
use crate::plan::steps::{NoPlan, Plan};
use crate::policy::assessment::Assessment;
use crate::policy::evidence::{Evidence, Limit};
use crate::policy::finding::Finding;
use crate::policy::skew_policy::Policy;
use crate::policy::target::TargetKind;
use crate::policy::waivers::Accepted;

/// The inputs from which a report is assembled: the cluster, its assessment, the plan and the options.
pub struct ReportParts<'a> {
    /// The cluster. It is owned, so that its strings can be moved into the report without a copy.
    pub inventory: Inventory,
    pub assessment: Assessment,
    pub policy: &'a Policy,
    pub path: Vec<PathHop>,
    pub plan: Option<Plan>,
    pub no_plan: Option<NoPlan>,
    /// For each finding of the assessment, the numbers of the steps that resolve it.
    pub mending: Vec<Vec<usize>>,
    /// Whether a component on the node with this name has not reached the target version yet.
    pub is_left: &'a dyn Fn(&str) -> bool,
    /// The keys of the findings that would fail the gate without a target. With `--verify`, they fail this gate too.
    pub keys_failing_today: BTreeSet<String>,
    /// Whether the gate fails if the target is more than one control plane upgrade away (`--fail-on-skip`).
    pub fail_on_skip: bool,
    pub expects: ExpectedProgress,
    pub choices: crate::hints::TypedChoices,
    pub accepted: Vec<Accepted>,
    pub source: Source,
    pub assumed: Vec<Assumed>,
    pub excluded: Vec<Excluded>,
}

/// Puts the report together. Its lists are sorted, so the order in which objects were read does not matter.
pub fn assemble(parts: ReportParts<'_>) -> Report {
    let (inventory, assessment) = (parts.inventory, parts.assessment);
    let control_plane = control_plane_summary(&inventory, &assessment);
    let out_today = OutToday::from_findings(&assessment.findings);
    let findings = finding_rows(&inventory, assessment.findings, parts.mending, |it| {
        let is_skip = parts.fail_on_skip && matches!(it.evidence, Evidence::Path(_));
        (is_skip || assessment.gate.fails_on(it.severity)) && !assessment.accepted.covers(it)
            || it.severity > Severity::Info && parts.keys_failing_today.contains(&*it.key())
    });
    // Before a move between minors the problems are what blocks it. After that, and for a patch, they are what is left.
    let kind = assessment.target.as_ref().map(|it| it.kind);
    let is_ahead = matches!(kind, Some(TargetKind::Hop(_) | TargetKind::Rollback(_)));
    let is_left = |node: &str| !is_ahead && (parts.is_left)(node);
    round_supported_minors_down_to_offered(Report {
        source: parts.source,
        policy: PolicyInForce {
            name: parts.policy.name.clone(),
            source: parts.policy.source.clone(),
            detected_from: parts.policy.detected_from.clone(),
        },
        platform: inventory.platform.clone(),
        product: inventory.product,
        server_version: inventory.server_version.clone(),
        target: assessment.target,
        verdict: assessment.verdict,
        in_policy: assessment.in_policy,
        out_today,
        gate: assessment.gate,
        control_plane,
        kubectl: inventory.kubectl.as_ref().map(version_text_and_minor),
        columns: assessment.columns,
        stray_kube_proxies: inventory
            .stray_proxies
            .iter()
            .map(row_for_kube_proxy_without_known_node)
            .collect(),
        nodes: sorted_node_rows(inventory, &assessment.rows, &findings, &assessment.gaps, is_left),
        path: parts.path,
        plan: parts.plan,
        no_plan: parts.no_plan,
        findings,
        not_assessed: assessment.gaps,
        lagging_kubelets: assessment.lagging_kubelets,
        lagging_managers: assessment.lagging_managers,
        assumed: parts.assumed,
        excluded: parts.excluded,
        accepted: parts.accepted,
        waiver_index: assessment.accepted.index,
        shared_waivers: None,
        expects: parts.expects,
        choices: parts.choices,
    })
}

fn finding_rows(
    inventory: &Inventory,
    findings: Vec<Finding>,
    step_numbers_per_finding: Vec<Vec<usize>>,
    fails_gate: impl Fn(&Finding) -> bool,
) -> Vec<FindingRow> {
    let pools: HashMap<_, _> = inventory.nodes.iter().map(|it| (&it.name, &it.pool)).collect();
    let row = |(finding, steps): (Finding, Vec<usize>)| {
        let nodes = finding.evidence.nodes();
        let of_nodes: BTreeSet<&str> = nodes.iter().filter_map(|it| pools.get(it)?.as_deref()).collect();
        let (limit, upstream_limit) = allowed_and_upstream_skew(&finding.evidence);
        FindingRow {
            rule: finding.rule,
            key: finding.key().into_owned(),
            severity: finding.severity,
            pools: of_nodes.into_iter().map(str::to_owned).collect(),
            nodes,
            versions: finding.evidence.versions(),
            limit,
            upstream_limit,
            steps,
            citations: finding.citations(),
            fails_gate: fails_gate(&finding),
            evidence: finding.evidence,
        }
    };
    findings
        .into_iter()
        .zip(step_numbers_per_finding)
        .map(row)
        .collect()
}

/// How many minors of skew the broken limit allows, and how many the upstream policy allows; `None` if the evidence has
/// no such limit.
pub(super) fn allowed_and_upstream_skew(evidence: &Evidence) -> (Option<u16>, Option<u16>) {
    match evidence.limit() {
        Some(Limit::Minors {
            allowed, upstream, ..
        }) => (Some(*allowed), Some(*upstream)),
        Some(Limit::MinCompatibility { .. }) | None => (None, None),
    }
}

impl OutToday {
    pub(crate) fn from_findings(findings: &[Finding]) -> Self {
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
        Self {
            nodes: nodes.into_iter().collect(),
            components: components.into_iter().collect(),
        }
    }
}

fn version_text_and_minor(version: &Version) -> ReadVersion {
    ReadVersion {
        version: Some(version.raw().to_owned()),
        minor: Some(version.minor()),
    }
}

fn control_plane_summary(inventory: &Inventory, assessment: &Assessment) -> ControlPlane {
    let mut instances: Vec<InstanceRow> = inventory.instances.iter().map(instance_row).collect();
    instances.sort_by_cached_key(|it| (it.component, it.name.clone(), it.node.clone(), it.version.clone()));
    ControlPlane {
        oldest: assessment.apiservers.map(|apiservers| apiservers.lo),
        newest: assessment.apiservers.map(|apiservers| apiservers.hi),
        running: inventory.running,
        min_compatibility: inventory.min_compatibility,
        answers: describe_apiserver_answers(inventory),
        instances: with_k0s_controller_rows(instances, inventory),
    }
}

fn instance_row(instance: &Instance) -> InstanceRow {
    InstanceRow {
        component: instance.component,
        name: instance.name.clone(),
        node: instance.node.clone(),
        version: instance.version.as_ref().map(|version| version.raw().to_owned()),
        minor: instance.version.as_ref().map(Version::minor),
        emulated_minor: instance.emulated,
        from: instance.from.name(),
        source: instance.from,
        image: instance.image.clone(),
        judged: instance.judged,
    }
}

/// A summary such as "3 live, 3 answers, all 1.36.4", if several kube-apiservers were asked for their version.
fn describe_apiserver_answers(inventory: &Inventory) -> Option<String> {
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
