//! Texts for the source of a report, versions and instances.

use jiff::Timestamp;

use super::numbers::{age_phrase, count_with_noun, names};
use crate::inventory::InstanceSource;
use crate::inventory::component::Component;
use crate::inventory::platform::Mark;
use crate::inventory::release::Release;
use crate::inventory::version::Minor;
use crate::policy::platforms::PolicyChoice;
use crate::report::{InstanceRow, Judgement, Mode, Report, Source};

const TIME: &str = "%Y-%m-%d %H:%M UTC";

pub(crate) const fn mode_name(mode: Mode) -> &'static str {
    match mode {
        Mode::Live => "live",
        // The example is a dump that is built in.
        Mode::Files | Mode::Example => "files",
    }
}

/// The name of the cluster: the context, the files, or the example.
pub fn cluster(source: &Source) -> String {
    if source.mode == Mode::Files && source.files.len() > 1 {
        return names(&source.files, 1);
    }
    source.cluster().to_owned()
}

/// The second line of a report: "prod-eu · EKS · control plane 1.35.3 · 14 nodes".
pub(crate) fn cluster_summary_line_parts(report: &Report) -> Vec<String> {
    cluster_summary_without_dump_age(report)
        .into_iter()
        .chain(dump_age_phrase(report))
        .collect()
}

/// How old a dump is: "taken 3 days ago".
pub(in crate::render) fn dump_age_phrase(report: &Report) -> Option<String> {
    Some(format!("taken {}", age_phrase(report.source.age_seconds?)))
}

/// When a dump was taken: "dump taken 2026-11-03 09:30 UTC". A document is read later, when an age would be wrong.
pub(in crate::render) fn dump_taken_at_text(report: &Report) -> Option<String> {
    Some(format!("dump taken {}", time_of_dump(report)?.strftime(TIME)))
}

/// When a dump was taken, if it records that. `None` for a live cluster.
pub(in crate::render) fn time_of_dump(report: &Report) -> Option<Timestamp> {
    report.source.captured_at.as_ref()?.parse().ok()
}

/// When a live cluster was read: "read 2026-11-03 09:30 UTC".
pub(in crate::render) fn cluster_read_at_text(report: &Judgement) -> Option<String> {
    Some(format!("read {}", report.read_at.0?.strftime(TIME)))
}

/// The parts of a report's second line ([`cluster_summary_line_parts`]) without the age of a dump.
pub(in crate::render) fn cluster_summary_without_dump_age(report: &Report) -> Vec<String> {
    let (source, control_plane) = (&report.source, &report.control_plane);
    let platform = report.platform.as_ref().map(|found| found.platform);
    let version = match (control_plane.oldest, control_plane.newest) {
        (Some(oldest), Some(newest)) if control_plane.is_upgrade_under_way() => {
            Some(format!("{oldest}–{newest}, upgrade under way"))
        }
        (_, Some(minor)) => {
            Some(apiserver_version_range_text(report, minor).unwrap_or_else(|| minor.to_string()))
        }
        (_, None) => None,
    };
    let policy = match PolicyChoice::named(&report.policy.name) {
        Some(PolicyChoice::Upstream) => None,
        Some(_) if platform.is_some_and(|it| it.name() == report.policy.name) => {
            Some("platform policy".to_owned())
        }
        Some(_) => Some(format!("{} platform policy", report.policy.name)),
        None => Some(format!("custom policy {}", report.policy.name)),
    };
    let parts = [
        Some(short_cluster_name(source)),
        report
            .platform_for_upgrade_instructions()
            .known_title()
            .map(str::to_owned),
        version.map(|version| format!("control plane {version}")),
        (!report.nodes.is_empty()).then(|| count_with_noun(report.nodes.len(), "node")),
        policy,
    ];
    parts.into_iter().flatten().collect()
}

/// The releases of the kube-apiservers: "1.34.3", or "1.34.0–1.34.3" while they differ. If a binary is above
/// `effective_minor`: "1.35.2, emulating 1.34".
fn apiserver_version_range_text(report: &Report, effective_minor: Minor) -> Option<String> {
    let instances = report.control_plane.instances.iter();
    let own = instances.filter(|it| it.component == Component::KubeApiserver && it.judged);
    let releases = own.filter_map(|it| {
        let release = Release::of_image_tag(&it.version.as_ref()?.parse().ok()?);
        // OpenShift has shipped final releases with the suffix of a pre-release.
        Some(if it.source == InstanceSource::ClusterOperator {
            release.without_pre_release()
        } else {
            release
        })
    });
    let (oldest, newest) = (releases.clone().min()?, releases.max()?);
    let binaries = if oldest == newest {
        newest.to_string()
    } else {
        format!("{oldest}–{newest}")
    };
    Some(if newest.minor > effective_minor {
        format!("{binaries}, emulating {effective_minor}")
    } else {
        binaries
    })
}

/// The name of the cluster for people. A cluster of several files is named after the file with its nodes.
pub(in crate::render) fn short_cluster_name(source: &Source) -> String {
    if source.mode == Mode::Example {
        return "example (no cluster was contacted)".to_owned();
    }
    let node = source.locations.iter().find(|at| at.object.starts_with("node/"));
    // An input may be a folder or an archive that contains the file.
    let inputs = source
        .files
        .iter()
        .filter(|input| node.is_some_and(|at| at.file.starts_with(*input)));
    let with_nodes = inputs
        .max_by_key(|input| input.len())
        .filter(|_| source.context.is_none());
    let name = with_nodes.cloned().unwrap_or_else(|| cluster(source));
    if name == "-" {
        "standard input".to_owned()
    } else {
        name
    }
}

/// The evidence from which the platform was detected, in words: "the label … of node …".
pub(crate) fn platform_evidence_text(mark: &Mark) -> String {
    match mark {
        Mark::ServerVersion(version) => format!("the server version {version}"),
        Mark::KubeletVersion { version, node } => {
            format!("the kubelet version {version} of node {node}")
        }
        Mark::Labels { keys: [key], node } => format!("the label {key} of node {node}"),
        Mark::Labels { keys, node } => {
            format!("the labels {} of node {node}", keys.join(" and "))
        }
        Mark::NodeAnnotation { key, node } => format!("the annotation {key} of node {node}"),
        Mark::PodAnnotation { key, pod } => format!("the annotation {key} of pod {pod}"),
        Mark::OsImage { os_image, node } => {
            format!("the operating system {os_image} of node {node}")
        }
    }
}

/// The minor versions of the kube-apiservers: "1.36", or "1.36–1.37" while they differ.
pub(crate) fn minor_range_text(oldest: Option<Minor>, newest: Option<Minor>) -> Option<String> {
    match (oldest, newest) {
        (Some(oldest), Some(newest)) if oldest == newest => Some(oldest.to_string()),
        (Some(oldest), Some(newest)) => Some(format!("{oldest}–{newest}")),
        (Some(minor), None) | (None, Some(minor)) => Some(minor.to_string()),
        (None, None) => None,
    }
}

/// The API server's version as text: that of `/version`, or else the minor versions of the kube-apiservers that were found.
pub fn server(report: &Report) -> String {
    let reported = report
        .server_version
        .as_deref()
        .map(|raw| version(raw).to_owned());
    let control_plane = &report.control_plane;
    reported
        .or_else(|| minor_range_text(control_plane.oldest, control_plane.newest))
        .unwrap_or_else(|| "version unknown".to_owned())
}

/// A version without its leading `v`.
pub fn version(raw: &str) -> &str {
    match raw.strip_prefix('v') {
        Some(number) if number.starts_with(|c: char| c.is_ascii_digit()) => number,
        _ => raw,
    }
}

/// The version of a control-plane instance.
pub(crate) fn instance_version_text(row: &InstanceRow) -> String {
    let binary = match (&row.version, &row.image) {
        (Some(raw), _) => version(raw).to_owned(),
        (None, Some(image)) => format!("? ({image})"),
        (None, None) => "?".to_owned(),
    };
    let emulated = row
        .emulated_minor
        .map_or_default(|minor| format!(" emulating {minor}"));
    let own = if row.judged || row.version.is_none() {
        ""
    } else {
        ", not checked"
    };
    format!("{binary}{emulated}{own}")
}

/// The words for where the version of a control plane instance was read, such as "its pod" for the key `pod`.
pub(crate) const fn version_source_label(source: InstanceSource) -> &'static str {
    match source {
        InstanceSource::Version => "/version",
        InstanceSource::Given => "--server-version",
        InstanceSource::Pod => "its pod",
        InstanceSource::Template => "its template",
        InstanceSource::ServerNode => "its server node",
        InstanceSource::ClusterOperator => "ClusterOperator",
        InstanceSource::ControlNode => "its ControlNode",
        InstanceSource::Assumed => "--assume",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_lose_their_v_and_nothing_else() {
        for (raw, shown) in [
            ("v1.36.2-gke.1", "1.36.2-gke.1"),
            ("1.36", "1.36"),
            ("vk", "vk"),
            ("", ""),
        ] {
            assert_eq!(version(raw), shown);
        }
    }
}
