//! Collects the instances of the control plane from all sources: pods, `/version`, k3s and RKE2 server nodes, k0s
//! controllers, and OpenShift's ClusterOperators. Several sources may show the same apiserver; every different version
//! counts, whichever source shows it.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use super::emulation::{self, EmulationFlag};
use super::nodes;
use super::pods::JudgedComponentPod;
use crate::inventory::component::{self, Component, Instance, InstanceSource};
use crate::inventory::extras::Controller;
use crate::inventory::k0s;
use crate::inventory::node::Node;
use crate::inventory::observed::{ObservedOperator, VersionAnswer, non_empty};
use crate::inventory::release::Release;
use crate::inventory::version::{Minor, Version};

/// Everything that can show an instance of a control plane component: pods, `/version`, nodes, ClusterOperators and k0s
/// controllers.
pub(super) struct InstanceSources<'a> {
    pub(super) pods: &'a [JudgedComponentPod<'a>],
    /// The answers of `/version`, or the version of `--server-version`.
    pub(super) answers: &'a [ParsedVersionAnswer],
    /// How many apiservers have a live Lease.
    pub(super) running: Option<usize>,
    pub(super) nodes: &'a [Node],
    pub(super) operators: &'a BTreeMap<Component, OperatorVersion>,
    pub(super) controllers: &'a [Controller],
}

/// Collects the instances of the control plane from all sources, sorted.
pub(super) fn collect_control_plane_instances(sources: &InstanceSources<'_>) -> Vec<Instance> {
    let mut instances: Vec<Instance> = sources
        .pods
        .iter()
        .filter(|pod| pod.claim.component != Component::KubeProxy)
        .map(|pod| instance_from_pod(pod, sources.answers))
        .collect();
    set_only_apiserver_version_from_endpoint(&mut instances, sources);
    instances.extend(sources.operators.iter().filter_map(|(component, operator)| {
        Some(Instance {
            component: *component,
            name: component.name().to_owned(),
            node: None,
            emulated: None,
            version: Some(operator.version.clone()?),
            from: InstanceSource::ClusterOperator,
            image: None,
            judged: true,
        })
    }));
    instances.extend(apiservers_bundled_with_kubelets(sources));
    let answered = sources.answers.first().map(|answer| Release::of(&answer.version));
    k0s::add_apiservers_of_k0s_controllers(&mut instances, sources.controllers, sources.nodes, answered);
    for instance in &mut instances {
        // Neither a ClusterOperator nor a server node shows arguments. Each apiserver emulates the minor that a server of
        // its version reports.
        if instance.component == Component::KubeApiserver
            && matches!(
                instance.from,
                InstanceSource::ClusterOperator | InstanceSource::ServerNode
            )
        {
            instance.emulated = reported_emulated_minor(instance.version.as_ref(), sources.answers);
        }
    }
    let unseen: Vec<_> = sources
        .answers
        .iter()
        .filter(|answer| {
            !instances
                .iter()
                .any(|instance| may_have_given_version_answer(instance, answer, sources.nodes))
        })
        .map(apiserver_from_version_answer)
        .collect();
    instances.extend(unseen);
    component::sort_instances(&mut instances);
    instances
}

fn instance_from_pod(pod: &JudgedComponentPod<'_>, answers: &[ParsedVersionAnswer]) -> Instance {
    let version = pod.version.clone().ok().filter(|_| pod.is_kubernetes);
    let is_silent = pod
        .claim
        .container
        .is_none_or(|container| container.arguments.is_empty());
    let asked = pod.emulated_version_flag();
    let emulated =
        if pod.claim.component == Component::KubeApiserver && (is_silent || asked == EmulationFlag::Unread) {
            reported_emulated_minor(version.as_ref(), answers)
        } else {
            // If the image is unread, only the flag shows a minor.
            let is_older = |minor: &Minor| version.as_ref().is_none_or(|version| *minor < version.minor());
            asked.minor().filter(is_older).filter(|_| pod.is_kubernetes)
        };
    Instance {
        component: pod.claim.component,
        name: pod.pod.meta.name.clone(),
        node: pod.node_name().map(str::to_owned),
        judged: version.is_some() || emulated.is_some(),
        version,
        emulated,
        from: if pod.pod.is_template {
            InstanceSource::Template
        } else {
            InstanceSource::Pod
        },
        image: pod.image().map(str::to_owned),
    }
}

/// Whether this pod is a kube-apiserver, and an answer of `/version` with the same binary version reports the emulated
/// minor. The pod's arguments then need not show it.
pub(super) fn version_endpoint_reports_emulation_of(
    pod: &JudgedComponentPod<'_>,
    answers: &[ParsedVersionAnswer],
) -> bool {
    let is_reported = |version: &Version| {
        answers
            .iter()
            .any(|answer| answer.reports_emulation && may_be_same_binary(version, &answer.version))
    };
    pod.claim.component == Component::KubeApiserver && pod.version.as_ref().is_ok_and(is_reported)
}

/// The answer of `/version` that supplies the version of the cluster's only kube-apiserver; `None` unless there is
/// exactly one kube-apiserver and its image shows no version.
pub(super) fn answer_for_only_apiserver_without_version<'a>(
    pods: &[JudgedComponentPod<'_>],
    answers: &'a [ParsedVersionAnswer],
    live_apiserver_lease_count: Option<usize>,
) -> Option<&'a ParsedVersionAnswer> {
    let mut apiservers = pods
        .iter()
        .filter(|pod| pod.claim.component == Component::KubeApiserver);
    let (Some(single), None) = (apiservers.next(), apiservers.next()) else {
        return None;
    };
    let (first, rest) = answers.split_first()?;
    let is_one_server = rest
        .iter()
        .all(|answer| may_be_same_binary(&answer.version, &first.version));
    let is_single = live_apiserver_lease_count.is_none_or(|count| count == 1);
    // If answers differ in the emulated minor, the lowest counts.
    let lowest = answers.iter().filter(|answer| answer.reports_emulation);
    let lowest = lowest.min_by_key(|answer| answer.emulated_or_binary_minor());
    let is_unread = single.version.is_err() && single.image().is_some() && single.has_run();
    (is_unread && is_single && is_one_server).then(|| lowest.unwrap_or(first))
}

/// If the only kube-apiserver has an image that shows no version, gives it the version from `/version`. Its emulated
/// minor is the one that `/version` reports, else that of the pod's `--emulated-version`.
fn set_only_apiserver_version_from_endpoint(instances: &mut [Instance], sources: &InstanceSources<'_>) {
    let Some(answer) =
        answer_for_only_apiserver_without_version(sources.pods, sources.answers, sources.running)
    else {
        return;
    };
    for instance in instances {
        if instance.component == Component::KubeApiserver && instance.from == InstanceSource::Pod {
            let flag = instance.emulated.filter(|minor| *minor < answer.version.minor());
            instance.emulated = if answer.reports_emulation {
                answer.emulated
            } else {
                flag
            };
            instance.version = Some(answer.version.clone());
            instance.from = answer.from;
            instance.judged = true;
        }
    }
}

fn apiservers_bundled_with_kubelets<'a>(
    sources: &'a InstanceSources<'_>,
) -> impl Iterator<Item = Instance> + 'a {
    let apiservers = sources
        .pods
        .iter()
        .filter(|pod| pod.claim.component == Component::KubeApiserver);
    let with_pod: BTreeSet<&str> = apiservers.filter_map(JudgedComponentPod::node_name).collect();
    nodes::nodes_with_bundled_apiserver(sources.nodes)
        .filter(move |(node, _)| !with_pod.contains(node.name.as_str()))
        .map(|(node, version)| Instance {
            component: Component::KubeApiserver,
            name: node.name.clone(),
            node: Some(node.name.clone()),
            version: Some(version.clone()),
            emulated: None,
            from: InstanceSource::ServerNode,
            image: None,
            judged: true,
        })
}

fn apiserver_from_version_answer(answer: &ParsedVersionAnswer) -> Instance {
    Instance {
        component: Component::KubeApiserver,
        name: answer.version.raw().to_owned(),
        node: None,
        version: Some(answer.version.clone()),
        emulated: answer.emulated,
        from: answer.from,
        image: None,
        judged: true,
    }
}

/// Whether this answer of `/version` may have come from a kube-apiserver that is already known from another source, such
/// as its pod.
fn may_have_given_version_answer(instance: &Instance, answer: &ParsedVersionAnswer, nodes: &[Node]) -> bool {
    let host = || nodes.iter().find(|it| Some(&it.name) == instance.node.as_ref());
    instance.component == Component::KubeApiserver
        && Release::of_instance(instance, host())
            .is_some_and(|own| own.may_equal(Release::of(&answer.version)))
        && (!answer.reports_emulation || instance.effective() == Some(answer.emulated_or_binary_minor()))
}

/// An answer of `/version` with a valid Kubernetes version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ParsedVersionAnswer {
    pub(super) version: Version,
    /// The minor that the server emulates, if it differs from the binary's.
    pub(super) emulated: Option<Minor>,
    /// Whether the answer has an emulated minor. Servers below 1.33 and older kubectls leave it out.
    pub(super) reports_emulation: bool,
    pub(super) from: InstanceSource,
}

impl ParsedVersionAnswer {
    /// The minor that the skew policy applies to: the emulated one, else that of the binary.
    pub(super) fn emulated_or_binary_minor(&self) -> Minor {
        self.emulated.unwrap_or_else(|| self.version.minor())
    }
}

/// The different answers of `/version`, oldest first. The value of `--server-version`, if given, replaces them all.
pub(super) fn distinct_version_answers(
    versions: &[VersionAnswer],
    server_version_flag: Option<&str>,
) -> Vec<ParsedVersionAnswer> {
    let mut answers: Vec<ParsedVersionAnswer> = match server_version_flag.and_then(|it| non_empty(Some(it))) {
        Some(given) => given
            .parse()
            .map(|version| ParsedVersionAnswer {
                version,
                emulated: None,
                reports_emulation: false,
                from: InstanceSource::Given,
            })
            .into_iter()
            .collect(),
        None => versions
            .iter()
            .filter_map(|answer| {
                let version: Version = answer.git_version.parse().ok()?;
                let emulated = answer
                    .emulation
                    .as_ref()
                    .and_then(|(major, minor)| emulation::parse_minor(major, minor));
                Some(ParsedVersionAnswer {
                    emulated: emulated.filter(|minor| *minor < version.minor()),
                    reports_emulation: emulated.is_some(),
                    version,
                    from: InstanceSource::Version,
                })
            })
            .collect(),
    };
    let key = |answer: &ParsedVersionAnswer| {
        (
            answer.version.release(),
            answer.emulated,
            answer.version.raw().to_owned(),
            answer.reports_emulation,
        )
    };
    answers.sort_by_key(key);
    answers.dedup_by(|later, first| {
        let is_same = (&later.version, later.emulated) == (&first.version, first.emulated);
        first.reports_emulation |= is_same && later.reports_emulation;
        is_same
    });
    answers
}

/// The highest minCompatibility minor in these answers.
pub(super) fn highest_min_compatibility(versions: &[VersionAnswer]) -> Option<Minor> {
    versions
        .iter()
        .filter_map(|answer| answer.min_compatibility.as_ref())
        .filter_map(|(major, minor)| emulation::parse_minor(major, minor))
        .max()
}

/// The binary's minor in each answer of `/version` that reports a minCompatibility, sorted.
pub(super) fn minors_that_report_min_compatibility(versions: &[VersionAnswer]) -> Vec<Minor> {
    let reporting = versions.iter().filter(|answer| {
        let reported = answer.min_compatibility.as_ref();
        reported.is_some_and(|(major, minor)| emulation::parse_minor(major, minor).is_some())
    });
    let versions = reporting.filter_map(|answer| answer.git_version.parse::<Version>().ok());
    let mut minors: Vec<Minor> = versions.map(|version| version.minor()).collect();
    minors.sort_unstable();
    minors
}

/// The emulated minor in the answers of `/version` that have this `binary_version`; if they differ, the oldest.
fn reported_emulated_minor(
    binary_version: Option<&Version>,
    answers: &[ParsedVersionAnswer],
) -> Option<Minor> {
    let version = binary_version?;
    answers
        .iter()
        .filter(|answer| may_be_same_binary(version, &answer.version))
        .filter_map(|answer| answer.emulated)
        .min()
}

/// Whether two versions may be those of one binary. A version without a patch matches every patch of its minor.
fn may_be_same_binary(a: &Version, b: &Version) -> bool {
    Release::of_image_tag(a).may_equal(Release::of_image_tag(b))
}

/// The components whose version a ClusterOperator of the same name reports.
pub(super) const OPERATORS: [Component; 3] = [
    Component::KubeApiserver,
    Component::KubeControllerManager,
    Component::KubeScheduler,
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct OperatorVersion {
    /// The version in the entry of `status.versions` that has the ClusterOperator's own name, if it can be parsed.
    pub(super) version: Option<Version>,
    /// Whether an upgrade is running. The version changes only at its end.
    pub(super) is_progressing: bool,
}

/// The versions that the ClusterOperators of the control plane report.
pub(super) fn operator_versions(operators: &[ObservedOperator]) -> BTreeMap<Component, OperatorVersion> {
    let mut versions: BTreeMap<Component, OperatorVersion> = BTreeMap::new();
    for operator in operators {
        let Some(component) = OPERATORS
            .into_iter()
            .find(|component| component.name() == operator.meta.name)
        else {
            continue;
        };
        let own = OperatorVersion {
            version: operator
                .versions
                .iter()
                .filter(|(name, _)| *name == operator.meta.name)
                .filter_map(|(_, version)| version.parse().ok())
                .min_by(compare_by_numbers_then_text),
            is_progressing: operator.progressing,
        };
        // Collectors remove duplicate operators. If one remains, the older version is the safe choice.
        let known = versions.entry(component).or_insert_with(|| own.clone());
        known.is_progressing |= own.is_progressing;
        known.version = match (known.version.take(), own.version) {
            (Some(a), Some(b)) => Some(if compare_by_numbers_then_text(&a, &b).is_le() {
                a
            } else {
                b
            }),
            _ => None,
        };
    }
    versions
}

fn compare_by_numbers_then_text(a: &Version, b: &Version) -> Ordering {
    a.release().cmp(&b.release()).then_with(|| a.raw().cmp(b.raw()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::observed::Meta;

    #[test]
    fn answers_count_once_each_and_only_as_kubernetes_versions() {
        let answer = |git: &str, emulation: Option<(&str, &str)>| VersionAnswer {
            git_version: git.to_owned(),
            emulation: emulation.map(|(a, b)| (a.to_owned(), b.to_owned())),
            min_compatibility: None,
        };
        let seen = [
            answer("v1.37.0", Some(("1", "37"))),
            answer("v1.37.0", Some(("1", "36"))),
            answer("v1.37.0", None),
            answer("v1.36.2", None),
            answer("v0.0.0-master+$Format", None),
            answer("", None),
        ];
        let short: Vec<_> = distinct_version_answers(&seen, None)
            .into_iter()
            .map(|answer| (answer.version.raw().to_owned(), answer.emulated))
            .collect();
        assert_eq!(
            short,
            [
                ("v1.36.2".to_owned(), None),
                ("v1.37.0".to_owned(), None),
                ("v1.37.0".to_owned(), Some(Minor::new(36))),
            ]
        );
        let given = distinct_version_answers(&seen, Some("1.30.1"));
        assert_eq!(given.len(), 1);
        assert_eq!(given[0].from, InstanceSource::Given);
    }

    #[test]
    fn an_operator_tells_the_entry_of_its_own_name() {
        let operator = |name: &str, versions: &[(&str, &str)], progressing| ObservedOperator {
            troubles: Vec::new(),
            meta: Meta {
                name: name.to_owned(),
                ..Meta::default()
            },
            versions: versions
                .iter()
                .map(|(a, b)| ((*a).to_owned(), (*b).to_owned()))
                .collect(),
            progressing,
        };
        let versions = operator_versions(&[
            operator(
                "kube-scheduler",
                &[("operator", "4.7.16"), ("kube-scheduler", "1.20.0-beta.2")],
                false,
            ),
            operator("kube-apiserver", &[("operator", "4.7.16")], true),
            operator("dns", &[("dns", "1.20.0")], false),
        ]);
        assert_eq!(versions.len(), 2);
        let scheduler = &versions[&Component::KubeScheduler];
        assert_eq!(
            scheduler.version.as_ref().map(Version::raw),
            Some("1.20.0-beta.2")
        );
        let apiserver = &versions[&Component::KubeApiserver];
        assert_eq!(
            (apiserver.version.as_ref(), apiserver.is_progressing),
            (None, true)
        );
    }
}
