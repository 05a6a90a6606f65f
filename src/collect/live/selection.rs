//! Decides which pods of a large namespace are read completely: only those that can belong to a component. The next
//! queries follow from the names of all pods and the answers so far; [`pods`](super::pods) sends them. Labels find most
//! component pods. For every other [stem](PodName), one pod is requested by name. If it runs a component's image, all
//! other pods of its stem are requested too. The result equals that of the whole list, unless pods of one stem run
//! different images (see below).
//!
//! The stem of a pod's name is the part that all pods of one template share. Pods with the same stem run the same images,
//! so only one of them has to be read.
//!
//! A Deployment's pods keep their `ReplicaSet`'s hash, so two templates are two stems. `DaemonSet`s and `StatefulSet`s
//! name their pods alike whatever the template: while one of them changes between images, the one pod that is looked
//! at may run the other image.

use std::collections::BTreeSet;

use compact_str::CompactString;
use foldhash::HashMap;

use super::request::percent_encoded;
use crate::inventory::component_pod::{is_kept_only_for_risk_checks, label_selectors};
use crate::inventory::observed::{Meta, ObservedPod};

/// The most stems (name prefixes of workloads) for which a pod is requested. With more, reading all pods is quicker.
pub(super) const MOST_STEMS: usize = 50;

/// The limit for pods that are requested by name.
const MOST_NAMES: usize = 2 * MOST_STEMS;

/// Up to this many pods of one workload are requested by name; more are requested by a label that they share.
pub(super) const MOST_NAMED_PER_STEM: usize = 8;

/// Labels that the pods of one workload share.
const WORKLOAD_LABELS: [&str; 4] = ["k8s-app", "app", "app.kubernetes.io/name", "component"];

/// Selects pods of a namespace in a list.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Query {
    All,
    /// The pods that a label selector selects.
    Labelled(String),
    /// The pod of this name. It is requested as a list, so that the permission to list is enough.
    Named(String),
}

impl Query {
    /// The queries for the known labels of components.
    pub(super) fn for_component_labels() -> Vec<Self> {
        label_selectors().into_iter().map(Self::Labelled).collect()
    }

    /// The query as encoded URL parameters.
    pub(super) fn url_parameters(&self) -> String {
        match self {
            Self::All => String::new(),
            Self::Labelled(selector) => format!("labelSelector={}", percent_encoded(selector)),
            Self::Named(name) => format!(
                "fieldSelector={}",
                percent_encoded(&format!("metadata.name={name}"))
            ),
        }
    }
}

/// A pod that was read, with the fields that the selection needs.
pub(super) struct ReadPod {
    pub(super) name: CompactString,
    /// The pod's resource version, which shows the newer of two copies from one cluster.
    version: Option<u64>,
    /// The pod, if it may belong to a component.
    pub(super) component: Option<ObservedPod>,
    /// The key of a workload label whose value is a prefix of the pod's name, and the length of that value. It is set
    /// only for a pod that belongs to no component.
    name_prefix_label: Option<(&'static str, usize)>,
}

impl ReadPod {
    /// A pod that may belong to a component.
    pub(super) fn with_component(pod: ObservedPod) -> Self {
        Self {
            name: pod.meta.name.as_str().into(),
            version: resource_version(&pod.meta),
            component: Some(pod),
            name_prefix_label: None,
        }
    }

    /// A pod that does not belong to a component.
    pub(super) fn without_component(meta: Meta) -> Self {
        let name_prefix_label = WORKLOAD_LABELS.into_iter().find_map(|key| {
            let value = meta.label(key)?;
            let rest = meta.name.strip_prefix(value)?;
            rest.starts_with('-').then_some((key, value.len()))
        });
        Self {
            name_prefix_label,
            version: resource_version(&meta),
            name: meta.name.into(),
            component: None,
        }
    }
}

/// The error that so many pods would have to be requested by name that reading all pods is quicker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("more than {MOST_STEMS} workloads, or {MOST_NAMES} pods, would have to be asked for by name")]
pub(super) struct TooManyQueries;

/// The state of a selection: the names of all pods, the pods that were read, and the queries that were sent.
#[derive(Default)]
pub(super) struct Selection {
    /// The names of all pods of the namespace, sorted by stem.
    names: Vec<PodName>,
    /// Every pod read, sorted by name.
    read: Vec<ReadPod>,
    sent_queries: BTreeSet<Query>,
}

impl Selection {
    /// Begins with the names of all pods.
    pub(super) fn new(mut names: Vec<PodName>) -> Self {
        names.sort_unstable_by(|a, b| a.stem().cmp(&b.stem()).then_with(|| a.as_str().cmp(b.as_str())));
        names.dedup_by(|a, b| a.as_str() == b.as_str());
        Self {
            names,
            ..Self::default()
        }
    }

    /// Adds pods that were read. If a pod was read twice, the newer copy is kept, whatever image it runs.
    pub(super) fn add_read_pods(&mut self, mut pods: Vec<ReadPod>) {
        // The longer list has megabytes, so it is not copied.
        if pods.len() > self.read.len() {
            std::mem::swap(&mut pods, &mut self.read);
        }
        self.read.extend(pods);
        self.read
            .sort_unstable_by(|a, b| a.name.cmp(&b.name).then(b.version.cmp(&a.version)));
        self.read.dedup_by(|a, b| a.name == b.name);
    }

    fn pods_by_name(&self) -> HashMap<&str, &ReadPod> {
        self.read.iter().map(|pod| (&*pod.name, pod)).collect()
    }

    /// The next queries; none if the selection is complete.
    pub(super) fn next_queries(&mut self) -> Result<Vec<Query>, TooManyQueries> {
        let mut queries = BTreeSet::new();
        let mut stems = 0;
        let by_name = self.pods_by_name();
        for siblings in self.names.chunk_by(|a, b| a.stem() == b.stem()) {
            let read = |name: &PodName| by_name.get(name.as_str());
            let unread = siblings
                .iter()
                .filter(|name| read(name).is_none())
                .map(|name| Query::Named(name.as_str().to_owned()))
                // A pod that was requested and not returned has been deleted.
                .filter(|query| !self.sent_queries.contains(query));
            let mut known = siblings.iter().filter_map(read).peekable();
            let is_unknown = known.peek().is_none();
            // Pods that matter only for risks need no further queries: one pod of cluster-autoscaler is enough, and the
            // pods of etcd were found by their label.
            let mut components = known.filter_map(|pod| pod.component.as_ref());
            if let Some(component) = components.find(|pod| !is_kept_only_for_risk_checks(pod)) {
                let unread: Vec<_> = unread.take(MOST_NAMES + 1).collect();
                let by_label = workload_query(component).filter(|query| !self.sent_queries.contains(query));
                match by_label {
                    Some(query) if unread.len() > MOST_NAMED_PER_STEM => queries.extend([query]),
                    _ => queries.extend(unread),
                }
            } else if is_unknown {
                let first = unread.take(1).next();
                stems += usize::from(first.is_some());
                queries.extend(first);
            }
        }
        self.sent_queries.extend(queries.iter().cloned());
        let named = self
            .sent_queries
            .iter()
            .filter(|query| matches!(query, Query::Named(_)));
        if stems > MOST_STEMS || named.count() > MOST_NAMES {
            return Err(TooManyQueries);
        }
        Ok(queries.into_iter().collect())
    }

    /// The query for a watch. It leaves out the large workloads that run no component, instead of naming those that do:
    /// a new component's pod may have any label.
    pub(super) fn watch_query(&self) -> Query {
        let by_name = self.pods_by_name();
        let large = self.names.chunk_by(|a, b| a.stem() == b.stem());
        let labels = large
            .filter(|siblings| siblings.len() > MOST_NAMED_PER_STEM)
            .filter_map(|siblings| {
                let pod = siblings.iter().find_map(|name| by_name.get(name.as_str()))?;
                pod.name_prefix_label
                    .map(|(key, length)| (key, &pod.name[..length]))
            });
        let mut labels: BTreeSet<(&str, &str)> = labels.take(MOST_STEMS).collect();
        let components = || self.read.iter().filter_map(|pod| pod.component.as_ref());
        labels.retain(|&(key, value)| components().all(|pod| pod.meta.label(key) != Some(value)));
        let terms: Vec<String> = labels
            .iter()
            .map(|(key, value)| format!("{key}!={value}"))
            .collect();
        if terms.is_empty() {
            Query::All
        } else {
            Query::Labelled(terms.join(","))
        }
    }

    /// The pods that may belong to a component, and the number of all pods.
    pub(super) fn into_components_and_count(self) -> (Vec<ObservedPod>, usize) {
        let by_name = self.pods_by_name();
        let unread = self
            .names
            .iter()
            .filter(|name| !by_name.contains_key(name.as_str()));
        let listed = self.read.len() + unread.count();
        let mut components: Vec<_> = self.read.into_iter().filter_map(|pod| pod.component).collect();
        components.shrink_to_fit();
        (components, listed)
    }
}

fn resource_version(meta: &Meta) -> Option<u64> {
    meta.resource_version.as_deref()?.parse().ok()
}

/// The selector for all pods of this pod's workload.
fn workload_query(pod: &ObservedPod) -> Option<Query> {
    WORKLOAD_LABELS.into_iter().find_map(|key| {
        let value = pod.meta.label(key).filter(|value| !value.is_empty())?;
        Some(Query::Labelled(format!("{key}={value}")))
    })
}

#[derive(Clone, Debug)]
pub(super) struct PodName {
    name: CompactString,
    suffix_length: u32,
    suffix: NameSuffix,
}

/// The part of the name that all pods of one template share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Stem<'a> {
    text: &'a str,
    suffix: NameSuffix,
}

/// The kind of suffix. It keeps apart workloads that have the same name and different kinds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum NameSuffix {
    Nothing,
    /// A random suffix, generated for a pod of a `DaemonSet`, a `ReplicaSet` or a Job.
    Generated,
    Ordinal,
    /// The name of a static pod's node.
    Node,
}

/// The letters and digits of which Kubernetes generates names: no vowels, nothing that looks like another.
const RANDOM_SUFFIX_ALPHABET: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";

/// The length of a random suffix.
const RANDOM_SUFFIX_LENGTH: usize = 5;

/// The limit for a generated name. Kubernetes truncates a longer prefix, including its hyphen.
const LONGEST_GENERATED_NAME: usize = 63;

impl PodName {
    /// The name of a pod that runs on `node`.
    pub(super) fn new(name: &str, node: Option<&str>) -> Self {
        let (stem, suffix) = split_stem(name, node.unwrap_or_default());
        Self {
            name: name.into(),
            suffix_length: u32::try_from(name.len() - stem.len()).unwrap_or(0),
            suffix,
        }
    }

    pub(super) fn as_str(&self) -> &str {
        &self.name
    }

    /// The part of the name that this pod shares with the other pods of its template.
    fn stem(&self) -> Stem<'_> {
        Stem {
            text: &self.name[..self.name.len() - self.suffix_length as usize],
            suffix: self.suffix,
        }
    }
}

fn split_stem<'a>(name: &'a str, node: &str) -> (&'a str, NameSuffix) {
    let before_hyphen = |rest: &'a str| rest.strip_suffix('-').filter(|stem| !stem.is_empty());
    if !node.is_empty()
        && let Some(stem) = name.strip_suffix(node).and_then(before_hyphen)
    {
        return (stem, NameSuffix::Node);
    }
    if let Some((rest, end)) = name.split_at_checked(name.len().saturating_sub(RANDOM_SUFFIX_LENGTH))
        && end.len() == RANDOM_SUFFIX_LENGTH
        && end.bytes().all(|byte| RANDOM_SUFFIX_ALPHABET.contains(&byte))
    {
        if let Some(stem) = before_hyphen(rest) {
            return (stem, NameSuffix::Generated);
        }
        if name.len() == LONGEST_GENERATED_NAME {
            return (rest, NameSuffix::Generated);
        }
    }
    let without_digits = name.trim_end_matches(|c: char| c.is_ascii_digit());
    match before_hyphen(without_digits) {
        Some(stem) if without_digits.len() < name.len() => (stem, NameSuffix::Ordinal),
        _ => (name, NameSuffix::Nothing),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_loses_what_was_generated_for_the_pod_alone() {
        let long = "a-daemon-set-whose-name-is-so-long-that-its-pods-names-are-cut";
        let cut = format!("{}x7k2p", &long[..58]);
        for (name, node, stem) in [
            ("kube-proxy-x7k2p", "n1", ("kube-proxy", NameSuffix::Generated)),
            // A ReplicaSet's hash stays: another template is another stem.
            (
                "ccm-6b8d7c9f5d-x7k2p",
                "n1",
                ("ccm-6b8d7c9f5d", NameSuffix::Generated),
            ),
            (
                "etcd-cp-1.example.com",
                "cp-1.example.com",
                ("etcd", NameSuffix::Node),
            ),
            (
                "kube-proxy-ip-10-0-0-7",
                "ip-10-0-0-7",
                ("kube-proxy", NameSuffix::Node),
            ),
            ("web-0", "n1", ("web", NameSuffix::Ordinal)),
            ("web-12", "", ("web", NameSuffix::Ordinal)),
            // Five digits of the alphabet may be either, and are generated far more often.
            ("web-24567", "", ("web", NameSuffix::Generated)),
            (&cut, "n1", (&long[..58], NameSuffix::Generated)),
            // 0, 1, 3 and vowels are in no generated part.
            ("web-x7k1p", "n1", ("web-x7k1p", NameSuffix::Nothing)),
            ("kube-proxy", "n1", ("kube-proxy", NameSuffix::Nothing)),
            (
                "metrics-server-v2",
                "n1",
                ("metrics-server-v2", NameSuffix::Nothing),
            ),
            ("n1", "n1", ("n1", NameSuffix::Nothing)),
            ("-n1", "n1", ("-n1", NameSuffix::Nothing)),
            ("7", "", ("7", NameSuffix::Nothing)),
            ("x7k2p", "", ("x7k2p", NameSuffix::Nothing)),
            ("-x7k2p", "", ("-x7k2p", NameSuffix::Nothing)),
            ("größe", "", ("größe", NameSuffix::Nothing)),
            ("", "", ("", NameSuffix::Nothing)),
        ] {
            assert_eq!(split_stem(name, node), stem, "{name} on {node}");
        }
    }

    #[test]
    fn workloads_of_one_name_and_two_kinds_are_two_stems() {
        let names = [
            ("ccm-x7k2p", None),
            ("ccm-0", None),
            ("ccm-n1", Some("n1")),
            ("ccm", None),
        ]
        .map(|(name, node)| PodName::new(name, node));
        for (at, name) in names.iter().enumerate() {
            assert_eq!(name.stem().text, "ccm");
            assert!(
                names[at + 1..].iter().all(|other| other.stem() != name.stem()),
                "{name:?}"
            );
        }
    }
}
