//! The texts of a gap that depend on the rest of the report: why there is no verdict, and what to add to a dump.

use super::commands::component_namespaces;
use super::reason::{GapText, gap, gap_brief, gap_reason, has_patch};
use crate::inventory::component::Component;
use crate::inventory::gap::{Counted, Gap, GapReason, TargetRefusal};
use crate::inventory::read_gap::{ReadGap, Resource};
use crate::platforms::{Spec, gke};
use crate::render::sentences::count;
use crate::render::sentences::verdict::partial_state_today;
use crate::report::{Expects, Judgement, Mode, Report};
use crate::typed_words::shell_word;

const VERSION_AS_JSON: &str = "kubectl version -o json";

/// Whether a dump needs the server version as JSON. During GKE's soak time, a version that is typed or pasted as text
/// would hide the emulated one.
fn needs_version_as_json(mode: Mode, platform: &Spec) -> bool {
    mode == Mode::Files && *platform == gke::SPEC
}

/// The reason of a gap, if it must ask for the version as JSON and not for `--server-version`.
pub(in crate::render) fn reason_asking_for_json_version(
    reason: &GapReason,
    mode: Mode,
    platform: &Spec,
) -> Option<String> {
    let lacks_version = GapReason::NoServerVersion {
        reported: None,
        namespace: None,
    };
    (*reason == lacks_version && needs_version_as_json(mode, platform))
        .then(|| format!("the dump has no server version; add the output of {VERSION_AS_JSON} as another -f"))
}

/// The reason of a gap whose wording depends on the report. `None` if the general [`gap_reason`] applies.
pub(in crate::render) fn report_specific_reason(reason: &GapReason, report: &Report) -> Option<String> {
    let GapReason::FewerApiservers {
        counted: Counted::PodsAndNodes,
        ..
    } = reason
    else {
        return reason_asking_for_json_version(reason, report.source.mode, report.spec());
    };
    // `--verify` refuses an assumption.
    let flag = match report.expects {
        Expects::End => "--allow-incomplete",
        Expects::Move | Expects::Either => "--assume kube-apiserver=1.NN",
    };
    Some(format!(
        "{}. If you have checked its version, add {flag}",
        gap_reason(reason)
    ))
}

/// The texts of a gap of this report.
pub(crate) fn gap_texts_for_report(report_gap: &Gap, report: &Report) -> GapText {
    gap_with_kubectl_flags(report_gap, report, &report.source.kubectl_flags)
}

/// The texts of a gap of this report, with these `flags` in its kubectl commands.
pub(in crate::render) fn gap_with_kubectl_flags(report_gap: &Gap, report: &Report, flags: &str) -> GapText {
    let mut text = gap(report_gap, flags);
    text.reason = report_specific_reason(&report_gap.reason, report).unwrap_or(text.reason);
    if reason_asking_for_json_version(&report_gap.reason, report.source.mode, report.spec()).is_some() {
        text.verify = Some(format!("{VERSION_AS_JSON}{flags}"));
    }
    text
}

/// Why this gap leaves the verdict unknown, in few words.
pub(in crate::render) fn gap_headline(gap: &Gap, report: &Report) -> String {
    if let Some(whole) = headline_with_remedy(gap, report) {
        return whole;
    }
    let seen = partial_state_today(report).filter(|_| report.in_policy.is_none());
    match (&gap.reason, gap.skipped(), gap.component()) {
        (GapReason::Read(ReadGap::TableLines { .. }), ..) => {
            "rows of the node table may be missing".to_owned()
        }
        (GapReason::Read(ReadGap::ListFailed { .. }), ..) => {
            "a list of the dump ends with an error".to_owned()
        }
        (GapReason::Read(ReadGap::FilesSkipped { .. }), ..) => "a part of the dump was not read".to_owned(),
        (GapReason::Read(ReadGap::SavedNodesLost { listed, held }), ..) => {
            format!(
                "the saved file lacks {}",
                count(listed.saturating_sub(*held), "node")
            )
        }
        (GapReason::Read(ReadGap::UnlistedNodes { nodes, is_live, .. }), ..) => {
            let list = if *is_live { "list" } else { "dump" };
            format!("the {list} lacks {}", count(nodes.len(), "node"))
        }
        (GapReason::OlderHosts { nodes }, ..) => format!(
            "{} may run an older kube-apiserver",
            count(nodes.len(), "control-plane host")
        ),
        (GapReason::FewerApiservers { .. }, ..) => {
            "a kube-apiserver holds a Lease, but has no Node".to_owned()
        }
        (GapReason::LostZero { minor, .. }, ..) => {
            format!("the policy file has 1.{minor} for \"1.{minor}0\"")
        }
        (GapReason::NoPods { .. }, ..) => seen.unwrap_or_else(|| "kube-proxy not seen".to_owned()),
        (GapReason::NoNodes | GapReason::HostedNodes, ..) => "no node was seen".to_owned(),
        (GapReason::NoNodeToJudge { .. }, ..) => "there is no node to check".to_owned(),
        (GapReason::CompatibilityUnreported { .. }, ..) => {
            "kube-apiserver reports no minCompatibility".to_owned()
        }
        (_, Some(Resource::Version), _) | (_, None, Some(Component::KubeApiserver)) => {
            "the kube-apiserver version is not known for certain".to_owned()
        }
        (_, Some(resource), _) => format!("{} could not be read", resource.name()),
        (GapReason::Read(ReadGap::DaemonSetPods { .. }), _, Some(component)) => {
            format!("the pods of {component} could not be read")
        }
        (GapReason::Read(_), None, _) => "the cluster was read only in part".to_owned(),
        (_, None, Some(component)) => format!("not every {component} version is known"),
        (reason, None, None) => gap_brief(reason),
    }
}

/// The reason and the remedy in one text, for a gap that a flag can close. `None` for other gaps.
fn headline_with_remedy(gap: &Gap, report: &Report) -> Option<String> {
    const REACHED: &str = "To let a gate pass: --allow-reached";
    const BACK: &str = "To go back: --rollback";
    let is_dump = report.source.mode == Mode::Files;
    Some(match &gap.reason {
        GapReason::NoServerVersion {
            reported: None,
            namespace: None,
        }
        | GapReason::TargetRefused {
            why: TargetRefusal::NoServerVersion,
            ..
        } => {
            let lack = if is_dump {
                "the dump has no server version"
            } else {
                "the server version is unknown"
            };
            let remedy = if needs_version_as_json(report.source.mode, report.spec()) {
                VERSION_AS_JSON
            } else {
                "--server-version 1.NN"
            };
            format!("{lack}. Add {remedy}")
        }
        GapReason::NoComponentPods { namespace } => {
            format!("namespace {namespace} has no control plane. Leave -n out, unless you mean a hosted one")
        }
        GapReason::TargetRefused { why, target } => match why {
            TargetRefusal::NotBelow { .. } if has_patch(target) => {
                "a kube-apiserver runs a later release, and the rollback of a patch is not planned".to_owned()
            }
            TargetRefusal::BelowOldest { oldest } if has_patch(target) => format!(
                "that is below the control plane, {oldest}, and only patches of its minor version are planned"
            ),
            TargetRefusal::BelowNewest { newest } if has_patch(newest) => format!(
                "that is below the newest kube-apiserver, {newest}. To finish its upgrade, give that as the target"
            ),
            TargetRefusal::AlreadyThere => format!("the control plane already runs it. {REACHED}"),
            TargetRefusal::NotAbove { running } => {
                format!("the control plane already runs {running}. {REACHED}")
            }
            TargetRefusal::BelowOldest { oldest } => {
                format!("that is below the control plane, {oldest}. {BACK}")
            }
            TargetRefusal::BelowNewest { newest } => {
                format!("that is below the newest kube-apiserver, {newest}. {BACK}")
            }
            _ => gap_brief(&gap.reason),
        },
        _ => return None,
    })
}

/// Whether the first or the last lines of the screen say all there is to say about this gap.
pub(in crate::render) fn is_covered_by_first_or_last_lines(
    gap: &Gap,
    report: &Judgement,
    headline: Option<&Gap>,
) -> bool {
    let is_advised =
        gap.required && report.source.mode == Mode::Files && dump_command(&gap.reason, report).is_some();
    let remedy = headline_with_remedy(gap, report);
    is_advised || (remedy.is_some() && remedy == headline.and_then(|gap| headline_with_remedy(gap, report)))
}

/// How to close a gap of a dump: what the dump lacks, the command whose output `-f` reads, and a name for its file.
pub(in crate::render) fn dump_command(
    reason: &GapReason,
    report: &Judgement,
) -> Option<(&'static str, String, &'static str)> {
    const OPERATORS: &str = "kubectl get clusteroperators -o json";
    let operators = |lack| (lack, OPERATORS.to_owned(), "operators.json");
    let (lack, command, file) = match reason {
        GapReason::NoNodes => ("no nodes", "kubectl get nodes -o json".to_owned(), "nodes.json"),
        GapReason::NoPods {
            namespace,
            is_live: false,
        } if report.has_table_rows => {
            let scope = match component_namespaces(namespace)[..] {
                [only] => format!("-n {}", shell_word(only)),
                _ => "-A".to_owned(),
            };
            let command = format!("kubectl get nodes,pods {scope} -o json");
            ("no Node or Pod objects", command, "objects.json")
        }
        GapReason::NoPods {
            namespace,
            is_live: false,
        } => match component_namespaces(namespace)[..] {
            [only] => ("no pods", pods_json_command(only), "pods.json"),
            // A loop over the namespaces would not fit on one line.
            _ => (
                "no pods of openshift-kube-apiserver, openshift-kube-controller-manager or openshift-kube-scheduler",
                "kubectl get pods -A -o json".to_owned(),
                "all-pods.json",
            ),
        },
        GapReason::OperatorMissing { .. }
        | GapReason::PodsUnread {
            component: Component::KubeApiserver | Component::KubeControllerManager | Component::KubeScheduler,
            ..
        } if report.lacks_operators => operators("no ClusterOperators"),
        GapReason::OperatorMissing { .. } => operators("not all ClusterOperators"),
        _ => return None,
    };
    // If that list was given and is empty, only a saved file can show that the cluster has none either.
    let commands = [(command, file), ("kubectl skew save -".to_owned(), "saved.json")];
    let (command, file) = commands
        .into_iter()
        .find(|(_, file)| !is_input_file(file, report))?;
    Some((lack, command, file))
}

fn is_input_file(file: &str, report: &Report) -> bool {
    let mut given = report.source.files.iter();
    given.any(|path| path.rsplit(['/', '\\']).next() == Some(file))
}

fn pods_json_command(namespace: &str) -> String {
    format!("kubectl get pods -n {} -o json", shell_word(namespace))
}

/// The command that closes this gap of a dump. `-f` can read its output, while the `verify` command prints a table.
/// `None` for a gap in a list that the dump already has.
pub(in crate::render) fn command_for_dump(reason: &GapReason, report: &Judgement) -> Option<String> {
    match reason {
        GapReason::NoComponentPods { namespace } if !is_input_file("pods.json", report) => {
            Some(format!("{} > pods.json", pods_json_command(namespace)))
        }
        GapReason::NoServerVersion { namespace: None, .. }
        | GapReason::CompatibilityUnreported { .. }
        | GapReason::Read(ReadGap::SeveralServerVersions { .. }) => {
            Some(format!("{VERSION_AS_JSON} > version.json"))
        }
        _ => dump_command(reason, report).map(|(_, command, file)| format!("{command} > {file}")),
    }
}
