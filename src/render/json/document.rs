//! The top level of the JSON report.

use std::collections::BTreeSet;
use std::io::{self, Write};

use schemars::JsonSchema;
use serde::Serialize;

use super::cluster::{ControlPlane, Node, StrayKubeProxy};
use super::findings::{AcceptedOut, Assumed, Excluded, FindingOut, LaggingKubelet, NotAssessed};
use super::patch::PatchPlan;
use super::plan::{Hop, PlanCommand, PlanOut};
use super::pools::{Pool, Summary};
use super::progress::Progress;
use super::risks::{NotChecked, Risk};
use super::text::{Text, ToText, minor_text, output};
use crate::advice::Task;
use crate::plan::steps::Command;
use crate::platforms::general;
use crate::render::lazy_list::LazyList;
use crate::render::{escape, sentences};
use crate::report::{self, Judgement, Mode, Report, Severity, Verdict};

/// The committed JSON schema of the report.
pub const SCHEMA: &str = include_str!("../schema.json");

pub(in crate::render) fn write(report: &Judgement, out: &mut dyn Write) -> io::Result<()> {
    escape::write_json(&Document::from(report), out)
}

/// The schema generated from the output types. It must be equal to the committed one.
pub fn schema() -> schemars::Schema {
    let settings = schemars::generate::SchemaSettings::draft2020_12().for_serialize();
    settings.into_generator().into_root_schema_for::<Document>()
}

output! {
    /// The result of checking one cluster against the version skew policy of Kubernetes.
    #[schemars(rename = "SkewReport")]
    struct Document<'a> {
        /// `kubectl-skew/v1`.
        #[schemars(extend("const" = "kubectl-skew/v1"))]
        api_version: &'static str,
        /// `SkewReport`.
        #[schemars(extend("const" = "SkewReport"))]
        kind: &'static str,
        /// The program that wrote the report.
        tool: Tool,
        /// Where the cluster was read from.
        source: Source,
        /// The policy that was applied.
        policy: Policy,
        /// The version that `/version` reports.
        server_version: Option<Text>,
        /// The target: a minor, or a version with a patch.
        target: Option<Text>,
        /// `blocked`, `unknown` or `ready`.
        #[schemars(extend("enum" = ["blocked", "unknown", "ready"]))]
        verdict: &'static str,
        /// Whether the verdict is `ready`.
        ready: bool,
        /// Whether today's state is within the policy; null where that was not assessed.
        in_policy: Option<bool>,
        /// Whether a pipeline may continue.
        gate: Gate,
        /// The report in numbers.
        summary: Summary,
        /// The nodes by pool; those without one come last.
        pools: LazyList<'a, Pool>,
        /// The control plane.
        control_plane: ControlPlane,
        /// The local kubectl.
        kubectl: Option<Kubectl>,
        /// One row for each node: worst first, then by pool, then by name.
        nodes: LazyList<'a, Node>,
        /// kube-proxies on nodes that are not listed, or that name no node.
        stray_kube_proxies: LazyList<'a, StrayKubeProxy>,
        /// The upgrade path with the nodes as they are today.
        path: LazyList<'a, Hop>,
        /// The plan that reaches the target; null without a target that changes the minor version.
        plan: Option<PlanOut<'a>>,
        /// The platform that moves the control plane; null where none is detected.
        platform: Option<Platform>,
        /// The findings: blockers first, then by key.
        findings: LazyList<'a, FindingOut>,
        /// What was not assessed: required first.
        not_assessed: LazyList<'a, NotAssessed>,
        /// Kubelets below the target minor.
        lagging_kubelets: LazyList<'a, LaggingKubelet>,
        /// The assumptions of `--assume`.
        assumed: Vec<Assumed>,
        /// Nodes that `--exclude` leaves out of the check.
        excluded: Vec<Excluded>,
        /// The waivers of `--accept`.
        accepted: Vec<AcceptedOut>,
        /// What can stop a step of the plan or do harm, in the order of the steps.
        risks: Vec<Risk>,
        /// Drains and k0s controllers that could not be checked.
        not_checked: Vec<NotChecked>,
        /// Why the gate fails: the keys of findings and risks, `not-assessed` for required gaps and drains, and with `--verify`
        /// `not-done` while something is left. Empty if it passes.
        gate_causes: Vec<Text>,
        /// What is left on the way to the target; null without a target, and for one below the control plane.
        progress: Option<Progress>,
        /// The steps for the patch of the target; null if it needs none besides those of `plan`.
        patch_plan: Option<PatchPlan>,
        /// What must be true before the first step, as in "Before you start" of the runbook.
        before_you_start: Vec<PlanCommand>,
    }

    /// The program.
    struct Tool {
        /// Its name.
        name: &'static str,
        /// Its version.
        version: &'static str,
    }

    /// Where a report comes from.
    struct Source {
        /// `live` or `files`; the built-in example is a file of that name.
        #[schemars(extend("enum" = ["live", "files"]))]
        mode: &'static str,
        /// The kubeconfig context. Null if `--cluster` or `--server` leads to another cluster than the context does.
        context: Option<Text>,
        /// Scheme, host and port of the API server.
        api_server: Option<Text>,
        /// The inputs.
        files: Vec<Text>,
        /// The number of inputs that contain no Kubernetes object.
        skipped: usize,
        /// When the objects were taken, RFC 3339.
        captured_at: Option<Text>,
    }

    /// The policy that was applied.
    struct Policy {
        /// Its name.
        name: Text,
        /// Where it is published.
        source: Text,
        /// What it was detected from.
        detected_from: Option<Text>,
    }

    /// The platform that moves the control plane.
    struct Platform {
        /// Its name.
        name: &'static str,
        /// What it was detected from.
        detected_from: Text,
    }

    /// Whether a pipeline may continue.
    struct Gate {
        /// `blocker`, `warning` or `never`.
        #[schemars(extend("enum" = ["blocker", "warning", "never"]))]
        fail_on: &'static str,
        /// Whether it may pass although a required check was not assessed.
        allow_incomplete: bool,
        /// Whether it passed.
        passed: bool,
        /// The exit code.
        exit_code: u8,
    }

    /// The local kubectl.
    struct Kubectl {
        /// Its version as read.
        version: Option<Text>,
        /// Its minor.
        minor: Option<Text>,
    }
}

impl<'a> From<&'a Judgement> for Document<'a> {
    fn from(judgement: &'a Judgement) -> Self {
        let flags = &judgement.source.kubectl_flags;
        let causes: BTreeSet<&str> = judgement.gate_causes().map(report::GateCause::key).collect();
        let report = &judgement.report;
        let checks = judgement.advice().before().iter().flat_map(Task::commands);
        let warning = sentences::warning_if_nodes_read_from_table(judgement).map(|text| Command {
            run: format!("# {text}"),
            source: general::CHECK.source,
        });
        let before = warning.into_iter().chain(checks);
        let Report {
            source,
            policy,
            platform,
            product: _,
            server_version,
            target,
            verdict,
            in_policy,
            out_today: _,
            gate,
            control_plane,
            kubectl,
            columns,
            nodes,
            stray_kube_proxies,
            path,
            plan,
            // `notAssessed` has the reason.
            no_plan: _,
            findings,
            not_assessed,
            lagging_kubelets,
            lagging_managers: _,
            waiver_index: _,
            assumed,
            excluded,
            accepted: _,
            shared_waivers: _,
            expects: _,
        } = report;
        Self {
            api_version: "kubectl-skew/v1",
            kind: "SkewReport",
            tool: Tool {
                name: env!("CARGO_PKG_NAME"),
                version: env!("CARGO_PKG_VERSION"),
            },
            source: source.into(),
            policy: policy.into(),
            server_version: server_version.to_text(),
            target: target.as_ref().map(|target| target.text.to_text()),
            verdict: verdict.name(),
            ready: *verdict == Verdict::Ready,
            in_policy: *in_policy,
            gate: gate.into(),
            summary: Summary::of(judgement),
            pools: LazyList::from_owned(report.pools(), |pool| Pool::new(pool, columns)),
            control_plane: control_plane.into(),
            kubectl: kubectl
                .as_ref()
                .map(|report::ReadVersion { version, minor }| Kubectl {
                    version: version.to_text(),
                    minor: minor.map(minor_text),
                }),
            nodes: LazyList::of(nodes, |row| Node::new(row, columns)),
            stray_kube_proxies: LazyList::of(stray_kube_proxies, StrayKubeProxy::from),
            path: LazyList::of(path, Hop::from),
            plan: plan
                .as_ref()
                .map(|plan| PlanOut::of(plan, &judgement.plan_facts, judgement.advice())),
            platform: platform.as_ref().map(|found| Platform {
                name: found.platform.name(),
                detected_from: sentences::platform_evidence_text(&found.mark).to_text(),
            }),
            findings: LazyList::of(findings, FindingOut::from),
            not_assessed: LazyList::of(not_assessed, |gap| NotAssessed::of(gap, report)),
            lagging_kubelets: LazyList::of(lagging_kubelets, LaggingKubelet::from),
            assumed: assumed.iter().map(Assumed::from).collect(),
            excluded: excluded.iter().map(Excluded::from).collect(),
            accepted: report.all_waivers().map(AcceptedOut::from).collect(),
            risks: judgement.risks().iter().map(Risk::from).collect(),
            not_checked: judgement
                .unchecked()
                .iter()
                .map(|it| NotChecked::of(it, flags))
                .collect(),
            gate_causes: causes.into_iter().map(|key| key.to_owned().to_text()).collect(),
            progress: Progress::of(judgement),
            patch_plan: PatchPlan::of(judgement),
            before_you_start: before.map(|it| PlanCommand::from(&it)).collect(),
        }
    }
}

impl From<&report::Source> for Source {
    fn from(source: &report::Source) -> Self {
        let report::Source {
            mode,
            context,
            elsewhere,
            api_server,
            kubectl_flags: _,
            connection: _,
            files,
            skipped,
            captured_at,
            age_seconds: _,
            locations: _,
        } = source;
        Self {
            mode: sentences::mode_name(*mode),
            context: context.to_text().filter(|_| elsewhere.is_none()),
            api_server: api_server.to_text(),
            files: match mode {
                Mode::Example => ["example".to_owned()].to_text(),
                Mode::Live | Mode::Files => files.to_text(),
            },
            skipped: *skipped,
            captured_at: captured_at.to_text(),
        }
    }
}

impl From<&report::PolicyInForce> for Policy {
    fn from(policy: &report::PolicyInForce) -> Self {
        let report::PolicyInForce {
            name,
            source,
            detected_from,
        } = policy;
        Self {
            name: name.to_text(),
            source: source.to_text(),
            detected_from: detected_from
                .as_ref()
                .map(|mark| sentences::platform_evidence_text(mark).to_text()),
        }
    }
}

impl From<&report::Gate> for Gate {
    fn from(gate: &report::Gate) -> Self {
        let report::Gate {
            fail_on,
            allow_incomplete,
            passed,
            exit_code,
        } = gate;
        Self {
            fail_on: fail_on.map_or("never", Severity::name),
            allow_incomplete: *allow_incomplete,
            passed: *passed,
            exit_code: *exit_code,
        }
    }
}
