//! The texts of a gap that depend on the rest of the report: why there is no verdict, and what to add to a dump.

use super::commands::component_namespaces;
use super::reason::{GapText, brief_missing_data_reason, gap, gap_reason, has_patch_number};
use crate::hints::Choice;
use crate::inventory::component::Component;
use crate::inventory::gap::{ApiserverCountSource, Gap, GapReason, TargetRefusal};
use crate::inventory::read_gap::{ReadGap, Resource};
use crate::platforms::{PlatformSpec, gke};
use crate::render::sentences::count_with_noun;
use crate::render::sentences::verdict::current_state_despite_missing_data;
use crate::report::{Judgement, Mode, Report};
use crate::typed_words::shell_word;

const VERSION_AS_JSON: &str = "kubectl version -o json";

/// Whether the user must add the output of `kubectl version -o json` to a dump. That is so on GKE: while an upgraded
/// control plane still emulates the previous version (its soak time), a version given as plain text would hide the
/// emulated one.
fn dump_needs_kubectl_version_json(mode: Mode, platform: &PlatformSpec) -> bool {
    mode == Mode::Files && *platform == gke::SPEC
}

/// The message for a GKE dump without a server version, which asks for `kubectl version -o json` and not for
/// `--server-version`. `None` in all other cases.
pub(in crate::render) fn advice_to_add_version_json(
    reason: &GapReason,
    mode: Mode,
    platform: &PlatformSpec,
) -> Option<String> {
    let lacks_version = GapReason::NoServerVersion {
        reported: None,
        namespace: None,
    };
    (*reason == lacks_version && dump_needs_kubectl_version_json(mode, platform))
        .then(|| format!("the dump has no server version; add the output of {VERSION_AS_JSON} as another -f"))
}

/// The end of the reason for [`GapReason::OlderHosts`], in a run that takes no `--assume`.
pub(in crate::render) const EXCLUDE_UPGRADED_HOSTS: &str =
    "; if it is upgraded there, add --exclude node/NAME for each";

/// Why something was not assessed, with advice that depends on this report's platform or flags. `None` if the general text
/// of [`gap_reason`] applies.
pub(in crate::render) fn reason_with_report_specific_advice(
    reason: &GapReason,
    report: &Report,
) -> Option<String> {
    let may_assume = report.choices.allows(Choice::Assume);
    let advice = match reason {
        GapReason::FewerApiservers {
            counted: ApiserverCountSource::PodsAndNodes,
            ..
        } => {
            let flag = if may_assume { "--assume kube-apiserver=1.NN" } else { "--allow-incomplete" };
            format!(". If you have checked its version, add {flag}")
        }
        GapReason::OlderHosts { .. } if may_assume => {
            "; if it is upgraded there, add --assume kube-apiserver=1.NN, or with a patch, --exclude node/NAME for each"
                .to_owned()
        }
        GapReason::OlderHosts { .. } => EXCLUDE_UPGRADED_HOSTS.to_owned(),
        GapReason::TargetRefused {
            why: TargetRefusal::BelowOldest { .. } | TargetRefusal::BelowNewest { .. },
            ..
        } => format!("; to go back: {}", report.choices.hint(Choice::Rollback)),
        _ => return advice_to_add_version_json(reason, report.source.mode, report.platform_spec()),
    };
    Some(gap_reason(reason) + &advice)
}

/// The texts that describe something that this report could not assess, with the advice and kubectl flags that fit the
/// report.
pub(crate) fn gap_texts_for_report(report_gap: &Gap, report: &Report) -> GapText {
    gap_texts_with_kubectl_flags(report_gap, report, &report.source.kubectl_flags)
}

/// The texts that describe something that this report could not assess, with `kubectl_flags` in their commands.
pub(in crate::render) fn gap_texts_with_kubectl_flags(
    missing_data: &Gap,
    report: &Report,
    kubectl_flags: &str,
) -> GapText {
    let mut text = gap(missing_data, kubectl_flags);
    text.reason = reason_with_report_specific_advice(&missing_data.reason, report).unwrap_or(text.reason);
    if advice_to_add_version_json(&missing_data.reason, report.source.mode, report.platform_spec()).is_some()
    {
        text.verify = Some(format!("{VERSION_AS_JSON}{kubectl_flags}"));
    }
    text
}

/// The few words with which a report's first line says what missing data leaves the verdict unknown: "no node was seen".
pub(in crate::render) fn missing_data_phrase_for_headline(gap: &Gap, report: &Report) -> String {
    if let Some(whole) = headline_phrase_with_remedy(gap, report) {
        return whole;
    }
    let seen = current_state_despite_missing_data(report).filter(|_| report.in_policy.is_none());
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
                count_with_noun(listed.saturating_sub(*held), "node")
            )
        }
        (GapReason::Read(ReadGap::UnlistedNodes { nodes, is_live, .. }), ..) => {
            let list = if *is_live { "list" } else { "dump" };
            format!("the {list} lacks {}", count_with_noun(nodes.len(), "node"))
        }
        (GapReason::OlderHosts { nodes }, ..) => format!(
            "{} may run an older kube-apiserver",
            count_with_noun(nodes.len(), "control-plane host")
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
        (reason, None, None) => brief_missing_data_reason(reason),
    }
}

/// The words for a report's first line that say why there is no verdict and what to type instead. They exist for an
/// unknown server version, a wrong namespace and a refused target; otherwise `None`.
fn headline_phrase_with_remedy(gap: &Gap, report: &Report) -> Option<String> {
    const REACHED: &str = "To let a gate pass: --allow-reached";
    let back = format!("To go back: {}", report.choices.hint(Choice::Rollback));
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
            let remedy = if dump_needs_kubectl_version_json(report.source.mode, report.platform_spec()) {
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
            TargetRefusal::NotBelow { .. } if has_patch_number(target) => {
                "a kube-apiserver runs a later release, and the rollback of a patch is not planned".to_owned()
            }
            TargetRefusal::BelowOldest { oldest } if has_patch_number(target) => format!(
                "that is below the control plane, {oldest}, and only patches of its minor version are planned"
            ),
            TargetRefusal::BelowNewest { newest } if has_patch_number(newest) => format!(
                "that is below the newest kube-apiserver, {newest}. To finish its upgrade, give that as the target"
            ),
            TargetRefusal::AlreadyThere => format!("the control plane already runs it. {REACHED}"),
            TargetRefusal::NotAbove { running } => {
                format!("the control plane already runs {running}. {REACHED}")
            }
            TargetRefusal::BelowOldest { oldest } => {
                format!("that is below the control plane, {oldest}. {back}")
            }
            TargetRefusal::BelowNewest { newest } => {
                format!("that is below the newest kube-apiserver, {newest}. {back}")
            }
            _ => brief_missing_data_reason(&gap.reason),
        },
        _ => return None,
    })
}

/// Whether the terminal output need not list this missing data, because its first line or the advice at its end already
/// explains it.
pub(in crate::render) fn is_explained_in_headline_or_footer(
    gap: &Gap,
    report: &Judgement,
    gap_in_headline: Option<&Gap>,
) -> bool {
    let is_advised = gap.required
        && report.source.mode == Mode::Files
        && missing_list_phrase_command_and_file(&gap.reason, report).is_some();
    let remedy = headline_phrase_with_remedy(gap, report);
    is_advised
        || (remedy.is_some()
            && remedy == gap_in_headline.and_then(|gap| headline_phrase_with_remedy(gap, report)))
}

/// How to add missing data to a dump: words for what the dump lacks ("no nodes"), the command whose output `-f` reads, and
/// a name for the file. `None` if no such command helps.
pub(in crate::render) fn missing_list_phrase_command_and_file(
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
        GapReason::NoOperatorsInDump => operators("no ClusterOperators"),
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

/// The command that writes the data which a dump lacks to a file that `-f` can read. The command to check it by hand
/// cannot serve, because it prints a table. `None` if the dump already has the list in question.
pub(in crate::render) fn command_to_complete_dump(reason: &GapReason, report: &Judgement) -> Option<String> {
    match reason {
        GapReason::NoComponentPods { namespace } if !is_input_file("pods.json", report) => {
            Some(format!("{} > pods.json", pods_json_command(namespace)))
        }
        GapReason::NoServerVersion { namespace: None, .. }
        | GapReason::CompatibilityUnreported { .. }
        | GapReason::Read(ReadGap::SeveralServerVersions { .. }) => {
            Some(format!("{VERSION_AS_JSON} > version.json"))
        }
        _ => missing_list_phrase_command_and_file(reason, report)
            .map(|(_, command, file)| format!("{command} > {file}")),
    }
}
