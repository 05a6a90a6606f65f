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

/// The JSON Schema of a report, generated from the output types. It must be equal to the committed [`SCHEMA`].
pub fn schema() -> schemars::Schema {
    let settings = schemars::generate::SchemaSettings::draft2020_12().for_serialize();
    settings.into_generator().into_root_schema_for::<Document>()
}

output! {
    /// The result of checking one cluster against the version skew policy of Kubernetes.
    #[schemars(rename = "SkewReport")]
    struct Document<'a> {
        /// The version of the report's format: `kubectl-skew/v1`.
        #[schemars(extend("const" = "kubectl-skew/v1"))]
        api_version: &'static str,
        /// The kind of this document: `SkewReport`.
        #[schemars(extend("const" = "SkewReport"))]
        kind: &'static str,
        /// The program that wrote the report.
        tool: Tool,
        /// Where the cluster was read from.
        source: Source,
        /// The version skew policy that the cluster was checked against.
        policy: Policy,
        /// The version of the API server, as `/version` reports it.
        server_version: Option<Text>,
        /// The Kubernetes version that the cluster was checked for: a minor version, or a version with a patch.
        target: Option<Text>,
        /// The result of the version skew check: `blocked` if a finding is a blocker, else `unknown` if something required
        /// was not assessed, else `ready`.
        #[schemars(extend("enum" = ["blocked", "unknown", "ready"]))]
        verdict: &'static str,
        /// Whether the verdict is `ready`.
        ready: bool,
        /// Whether the cluster is within the policy today; null if that was not assessed.
        in_policy: Option<bool>,
        /// Whether the check passes, so that a pipeline may continue, and the flags that decide it.
        gate: Gate,
        /// The verdict in one line, and counts of the nodes and of what was not assessed.
        summary: Summary,
        /// The node pools. The entry for the nodes without a pool is last.
        pools: LazyList<'a, Pool>,
        /// The versions and the instances of the control plane components.
        control_plane: ControlPlane,
        /// The version of the local kubectl.
        kubectl: Option<Kubectl>,
        /// The nodes of the cluster, sorted by worst skew, then by pool, then by name.
        nodes: LazyList<'a, Node>,
        /// The kube-proxy pods whose node is not in `nodes`, or that name no node.
        stray_kube_proxies: LazyList<'a, StrayKubeProxy>,
        /// The control plane upgrades on the way to the target, each checked with the nodes as they are today.
        path: LazyList<'a, Hop>,
        /// The plan that reaches the target; null without a target that changes the minor version.
        plan: Option<PlanOut<'a>>,
        /// The platform that upgrades the control plane; null if none is detected.
        platform: Option<Platform>,
        /// The results of the policy's rules, sorted by key, with blockers first.
        findings: LazyList<'a, FindingOut>,
        /// What could not be assessed. The entries that the verdict requires are first.
        not_assessed: LazyList<'a, NotAssessed>,
        /// The kubelets that are older than the target's minor version.
        lagging_kubelets: LazyList<'a, LaggingKubelet>,
        /// The versions that `--assume` puts in place of the real ones.
        assumed: Vec<Assumed>,
        /// Nodes that `--exclude` leaves out of the check.
        excluded: Vec<Excluded>,
        /// The waivers from `--accept`, including those that are not in force.
        accepted: Vec<AcceptedOut>,
        /// The problems that can stop a step of the plan or do harm, in the order of the steps.
        risks: Vec<Risk>,
        /// The checks of node drains and of k0s controllers that could not be made.
        not_checked: Vec<NotChecked>,
        /// Why the check fails: the keys of findings and risks, `not-assessed` if required data is missing or a required
        /// check of drains was not made, with `--verify` `not-done` while the upgrade is unfinished, and with `--preflight`
        /// the key of the rule for which a step must come first, `not-done` if only the plan has it first, or
        /// `step-refused` if kubeadm would refuse the upgrade. Empty if the check passes.
        gate_causes: Vec<Text>,
        /// What has yet to reach the target version; null without a target, and for a target below the control plane.
        progress: Option<Progress>,
        /// The steps that install the target's patch release; null if it needs no steps besides those of `plan`.
        patch_plan: Option<PatchPlan>,
        /// The commands that check what must be true before the first step, as in "Before you start" of the runbook.
        before_you_start: Vec<PlanCommand>,
        /// The answer of `--preflight`. Without that flag, the field is absent.
        #[serde(skip_serializing_if = "Option::is_none")]
        preflight: Option<Preflight>,
    }

    /// Whether the control plane upgrade may start now.
    struct Preflight {
        /// `GO` or `STOP`.
        answer: &'static str,
        /// What to do after STOP, as lines of text; empty after GO.
        advice: Vec<Text>,
    }

    /// The program that wrote the report.
    struct Tool {
        /// The name of the program.
        name: &'static str,
        /// The version of the program.
        version: &'static str,
    }

    /// The live cluster or the files that a report was made from.
    struct Source {
        /// Whether the cluster was read `live` or from `files`. The built-in example counts as a file named `example`.
        #[schemars(extend("enum" = ["live", "files"]))]
        mode: &'static str,
        /// The kubeconfig context that was read. Null if `--cluster` or `--server` leads to another cluster than the context
        /// does.
        context: Option<Text>,
        /// Scheme, host and port of the API server.
        api_server: Option<Text>,
        /// The input files, as they were named on the command line.
        files: Vec<Text>,
        /// The number of input files that were skipped because they contain no Kubernetes object.
        skipped: usize,
        /// When the objects were read from the cluster, in RFC 3339 format; null if that is unknown.
        captured_at: Option<Text>,
    }

    /// The version skew policy that the cluster was checked against.
    struct Policy {
        /// The name of the policy.
        name: Text,
        /// Where the policy is published.
        source: Text,
        /// What in the cluster identified the platform whose policy this is; null for the default policy, or one that the
        /// user named.
        detected_from: Option<Text>,
    }

    /// The platform that upgrades the control plane.
    struct Platform {
        /// The name of the platform.
        name: &'static str,
        /// What in the cluster identified the platform, such as a node label.
        detected_from: Text,
    }

    /// Whether the check passes, so that a pipeline may continue, and the flags that decide it.
    struct Gate {
        /// The lowest severity of a finding that fails the check (`--fail-on`): `blocker`, `warning` or `never`.
        #[schemars(extend("enum" = ["blocker", "warning", "never"]))]
        fail_on: &'static str,
        /// Whether the check may pass although something required was not assessed (`--allow-incomplete`).
        allow_incomplete: bool,
        /// Whether the check passed.
        passed: bool,
        /// The exit code that the result of the check leads to.
        exit_code: u8,
    }

    /// The version of the local kubectl.
    struct Kubectl {
        /// The version that kubectl reports.
        version: Option<Text>,
        /// The minor version of kubectl.
        minor: Option<Text>,
    }
}

impl<'a> From<&'a Judgement> for Document<'a> {
    fn from(judgement: &'a Judgement) -> Self {
        let flags = &judgement.source.kubectl_flags;
        let causes: BTreeSet<&str> = judgement
            .gate_failure_causes()
            .map(report::GateFailureCause::finding_or_risk_key)
            .collect();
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
            choices: _,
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
            nodes: LazyList::from_slice(nodes, |row| Node::new(row, columns)),
            stray_kube_proxies: LazyList::from_slice(stray_kube_proxies, StrayKubeProxy::from),
            path: LazyList::from_slice(path, Hop::from),
            plan: plan
                .as_ref()
                .map(|plan| PlanOut::of(plan, &judgement.plan_facts, judgement.advice())),
            platform: platform.as_ref().map(|found| Platform {
                name: found.platform.name(),
                detected_from: sentences::platform_evidence_text(&found.mark).to_text(),
            }),
            findings: LazyList::from_slice(findings, FindingOut::from),
            not_assessed: LazyList::from_slice(not_assessed, |gap| NotAssessed::of(gap, report)),
            lagging_kubelets: LazyList::from_slice(lagging_kubelets, LaggingKubelet::from),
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
            progress: Progress::toward_target(judgement),
            patch_plan: PatchPlan::if_patch_steps_are_needed(judgement),
            before_you_start: before.map(|it| PlanCommand::from(&it)).collect(),
            preflight: judgement.preflight_answer().map(|answer| Preflight {
                answer: answer.word(),
                advice: crate::render::sentences::preflight::advice_for_failed_preflight(judgement).to_text(),
            }),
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
