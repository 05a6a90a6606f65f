//! The title and the reason of a gap.

use std::collections::BTreeSet;

use super::commands::{component_namespaces, grant_commands, verify_command};
use super::read::{NAMED, failed_read_reason, resource_name_and_effect_if_unread};
use crate::inventory::component::Component;
use crate::inventory::gap::{
    ApiserverCountSource, Capability, Gap, GapReason, TargetRefusal, UnreadKind, UnreadPod, WhyUnread,
};
use crate::inventory::read_gap::{ReadFault, ReadGap, Resource};
use crate::inventory::version::Version;
use crate::render::sentences::{count_with_noun, names};

/// The texts that describe something that could not be assessed: why, which objects it affects, and the commands that
/// help.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GapText {
    /// The title, which says what kind of check was not made, and whether the verdict requires it.
    pub title: String,
    /// Why something was not assessed, without a full stop.
    pub reason: String,
    pub capability: Capability,
    pub required: bool,
    pub partial: bool,
    /// The kind of Kubernetes object, such as pods, that was not read at all.
    pub skipped: Option<&'static str>,
    /// The affected objects, by name.
    pub objects: Vec<String>,
    /// How many other objects are affected, without their names.
    pub more_objects: usize,
    /// The command that checks by hand what was not assessed.
    pub verify: Option<String>,
    /// The kubectl commands that grant access to the data that could not be read.
    pub grant: Option<String>,
}

/// The texts that describe something that could not be assessed. `flags` are added to its kubectl commands, so that they
/// connect to the cluster of the report.
pub fn gap(gap: &Gap, flags: &str) -> GapText {
    let more_objects = match &gap.reason {
        GapReason::Read(ReadGap::Unreadable { objects, .. }) => objects.total() - gap.objects().len(),
        _ => 0,
    };
    GapText {
        title: gap_title(gap),
        reason: gap_reason(&gap.reason),
        capability: gap.capability(),
        required: gap.required,
        partial: gap.partial,
        skipped: gap.skipped().map(Resource::name),
        objects: gap.objects(),
        more_objects,
        verify: verify_command(&gap.reason, flags),
        grant: gap.grant().as_ref().map(grant_commands),
    }
}

/// The title for something that could not be assessed: "required" or "optional", and the kind of check that it affects.
fn gap_title(gap: &Gap) -> String {
    let weight = if gap.required { "required" } else { "optional" };
    let component = gap
        .component()
        .map_or_default(|component| format!(" of {component}"));
    let extent = if gap.partial {
        "partly assessed"
    } else {
        "not assessed"
    };
    format!("{weight}, {}{component} {extent}", gap.capability().name())
}

/// What was not assessed, in few words and without names, images and messages of the server.
pub(crate) fn brief_missing_data_reason(reason: &GapReason) -> String {
    match reason {
        GapReason::PodsUnread {
            component,
            kind,
            pods,
        } => {
            let many = count_with_noun(pods.len(), "pod");
            match kind {
                UnreadKind::Image => {
                    let versions = count_with_noun(pods.len(), &format!("{component} version"));
                    let are = if pods.len() == 1 { "is" } else { "are" };
                    format!(
                        "{versions} {are} unknown ({})",
                        why_image_shows_no_version(*component, pods.first())
                    )
                }
                UnreadKind::NeverRan => format!("{component} has not started in {many}"),
                UnreadKind::Ended => format!("no running {component} where {many} failed or completed"),
                UnreadKind::Emulation => format!("emulated version of {component} in {many}"),
            }
        }
        GapReason::Read(ReadGap::Failed {
            resource,
            namespace,
            read: 0,
            fault: fault @ ReadFault::Status { code, reason, .. },
        }) => {
            let (what, _) = resource_name_and_effect_if_unread(*resource, namespace.as_deref());
            let reason = reason.as_deref().map_or_default(|reason| format!(" {reason}"));
            format!(
                "{what}: the server answered {code}{reason}{}",
                fault.advice_suffix_for_message()
            )
        }
        GapReason::Read(ReadGap::DaemonSetPods {
            daemon_set,
            fault: fault @ ReadFault::Status { code, reason, .. },
        }) => {
            let reason = reason.as_deref().map_or_default(|reason| format!(" {reason}"));
            let status = if daemon_set.are_all_pods_updated() {
                ""
            } else {
                ", which may not all be updated"
            };
            format!(
                "pods of DaemonSet {}/{}{status}: the server answered {code}{reason}{}",
                daemon_set.namespace,
                daemon_set.name,
                fault.advice_suffix_for_message()
            )
        }
        whole => gap_reason(whole),
    }
}

pub fn gap_reason(reason: &GapReason) -> String {
    match reason {
        GapReason::OlderHosts { nodes } => format!(
            "kube-apiserver is not seen on {}, and may be as old as the kubelet there: finish the upgrade",
            names(nodes, NAMED)
        ),
        GapReason::LostZero { key, minor } => format!(
            "the policy file has {key}: 1.{minor}, which is what YAML makes of an unquoted 1.{minor}0: quote it, \
             \"1.{minor}0\""
        ),
        GapReason::Read(gap) => failed_read_reason(gap),
        GapReason::NoNodes => "no nodes are listed, so kubelet skew was not assessed".to_owned(),
        GapReason::HostedNodes => {
            "the nodes of a hosted control plane are listed only by its own cluster, so kubelet skew was not assessed: \
             run kubectl skew with that cluster's kubeconfig"
                .to_owned()
        }
        GapReason::NoNodeToJudge { excluded } => {
            let why = if *excluded { "excluded or virtual" } else { "virtual" };
            format!("every node is {why}, so kubelet skew was not assessed")
        }
        GapReason::NoPods { namespace, is_live: true } => format!(
            "the cluster lists no pod in namespace {namespace}, so kube-proxy and control-plane skew were not assessed: \
             a proxy may filter the list, so use a role that sees all pods, or add --allow-incomplete if there are none"
        ),
        GapReason::NoPods { namespace, .. } => {
            let namespaces = match component_namespaces(namespace)[..] {
                [only] => format!("namespace {only}"),
                ref all => format!("namespaces {}", names(all, NAMED)),
            };
            format!("there are no pods of {namespaces}, so kube-proxy and control-plane skew were not assessed")
        }
        GapReason::NoComponentPods { namespace } => {
            format!("namespace {namespace} has no pod of a control-plane component: leave -n out, unless you mean a hosted control plane")
        }
        GapReason::NoServerVersion { reported, namespace } => no_server_version_reason(reported.as_deref(), namespace.as_deref()),
        GapReason::FewerApiservers { live, seen, counted } => {
            let but = match (counted, seen) {
                (ApiserverCountSource::Input, 0) => "the input has no server version".to_owned(),
                (ApiserverCountSource::Input, _) => format!("the input has only {}", count_with_noun(*seen, "server version")),
                (ApiserverCountSource::Answers, _) => format!("only {seen} answered when asked for its version"),
                (ApiserverCountSource::Pods, 1) => "only 1 was seen".to_owned(),
                (ApiserverCountSource::Pods, _) => format!("only {seen} were seen"),
                (ApiserverCountSource::PodsAndNodes, _) => "not all of them have a Node: register or stop the \
                    kube-apiserver that has none, or retry in a minute if a machine is being replaced"
                    .to_owned(),
            };
            format!("{live} kube-apiservers hold a live Lease, but {but}")
        }
        GapReason::ManagerNotSeen { component, .. } => {
            format!("kube-apiserver runs, but no running {component} was seen, so its version was not assessed")
        }
        GapReason::KubeletsUnread { nodes } => kubelets_unread_reason(nodes),
        GapReason::PodsUnread {
            component,
            kind,
            pods,
        } => pods_unread_reason(*component, *kind, pods),
        GapReason::InstancesUnread { component, names } => {
            let many = names.len();
            format!("the {component} version is unknown in {}", count_with_noun(many, "pod"))
        }
        GapReason::OperatorVersionMissing { component } => {
            format!("ClusterOperator {component} reports no Kubernetes version under its own name")
        }
        GapReason::OperatorProgressing { component, version } => format!(
            "ClusterOperator {component} is progressing: newer instances than {version} may run, because its version \
             changes last"
        ),
        GapReason::OperatorMissing { component } => {
            format!("ClusterOperator {component} was not found, so the version of {component} is unknown")
        }
        GapReason::NoOperatorsInDump => {
            "the dump has no ClusterOperators, so it was not checked whether they are healthy and allow the upgrade".to_owned()
        }
        GapReason::CompatibilityUnreported { apiservers, .. } => crate::render::sentences::rollback::unreported_min_compatibility_reason(apiservers),
        GapReason::TargetRefused { target, why } => target_refused_reason(target, why),
    }
}

fn no_server_version_reason(unparsable_version: Option<&str>, searched_namespace: Option<&str>) -> String {
    let why = match (unparsable_version, searched_namespace) {
        (Some(raw), _) => format!("the server version \"{raw}\" is not a Kubernetes version"),
        (None, Some(namespace)) => {
            format!("the kube-apiserver version is unknown: no pod in namespace {namespace} shows it")
        }
        (None, None) => {
            "the kube-apiserver version is unknown: neither /version nor a kube-apiserver pod shows it"
                .to_owned()
        }
    };
    format!("{why}; give it with --server-version")
}

fn kubelets_unread_reason(names_and_raw_versions: &[(String, Option<String>)]) -> String {
    let first = names_and_raw_versions
        .first()
        .map_or_default(|(name, reported)| match reported {
            Some(raw) => format!(": {name} reports \"{raw}\", which is not a Kubernetes version"),
            None => format!(": {name} reports none"),
        });
    format!(
        "the kubelet version of {} cannot be read{first}",
        count_with_noun(names_and_raw_versions.len(), "node")
    )
}

fn pods_unread_reason(component: Component, kind: UnreadKind, pods: &[UnreadPod]) -> String {
    let many = count_with_noun(pods.len(), "pod");
    let (name, image) = pods.first().map_or_else(Default::default, |first| {
        (first.full_name(), first.image.as_deref().unwrap_or("no image"))
    });
    match kind {
        UnreadKind::Image => {
            let why = why_image_shows_no_version(component, pods.first());
            format!("the {component} version of {many} cannot be read: {name} runs {image} ({why})")
        }
        UnreadKind::NeverRan => {
            format!(
                "{component} has not started in {many}: image {image} of {name} shows only the desired version"
            )
        }
        UnreadKind::Ended => {
            let nodes: BTreeSet<&str> = pods.iter().filter_map(|pod| pod.node.as_deref()).collect();
            let nodes: Vec<&str> = nodes.into_iter().collect();
            format!(
                "no {component} runs on {} ({}): pod {name} ({image}) has failed or completed",
                count_with_noun(nodes.len(), "node"),
                names(&nodes, NAMED)
            )
        }
        UnreadKind::Emulation => format!(
            "the emulated version of {component} cannot be read in {many}: --emulated-version of {name} ({image}) is \
             not a version"
        ),
    }
}

fn why_image_shows_no_version(component: Component, pod: Option<&UnreadPod>) -> String {
    match pod.map(|pod| pod.why) {
        Some(WhyUnread::NoTag) => "the image has neither tag nor digest".to_owned(),
        Some(WhyUnread::NotAVersion) => "the tag is not a Kubernetes version".to_owned(),
        Some(WhyUnread::ByDigest) => "image pinned by digest; no node reports its tag".to_owned(),
        Some(WhyUnread::OtherName) => {
            format!("the image is not named {component}, so its tag may not be a Kubernetes version")
        }
        _ => "the pod shows no image".to_owned(),
    }
}

fn target_refused_reason(target: &str, why: &TargetRefusal) -> String {
    match why {
        TargetRefusal::NoServerVersion => {
            format!(
                "the target {target} counts from the kube-apiserver version, which is unknown: name a minor"
            )
        }
        TargetRefusal::BelowOldest { oldest } => {
            format!("the target {target} is below kube-apiserver {oldest}")
        }
        TargetRefusal::BelowNewest { newest } => {
            format!("the target {target} is below the newest kube-apiserver, {newest}")
        }
        TargetRefusal::AlreadyThere => {
            format!("kube-apiserver already runs the target {target}; to let a gate pass: --allow-reached")
        }
        TargetRefusal::NotBelow { .. } if has_patch_number(target) => format!(
            "a kube-apiserver runs a release above {target}, and the rollback of a patch is not planned"
        ),
        TargetRefusal::NotBelow { newest } => {
            format!(
                "the target {target} is not below kube-apiserver {newest}: a rollback goes to an older minor"
            )
        }
        TargetRefusal::NotAbove { running } => {
            format!(
                "the target {target} is not above kube-apiserver {running}; to let a gate pass: --allow-reached"
            )
        }
        TargetRefusal::NotOffered { platform, next } => {
            format!("{platform} has no release {target}; its next one is --target {next}")
        }
        TargetRefusal::FarAboveOldest { oldest, limit } => {
            format!(
                "the target {target} is more than {limit} minor versions above the oldest kube-apiserver, {oldest}"
            )
        }
    }
}

pub(super) fn has_patch_number(version: &str) -> bool {
    version.parse::<Version>().is_ok_and(|it| it.patch().is_some())
}
