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
use crate::inventory::component_pod::component_pod_label_selectors;
use crate::inventory::observed::{Meta, ObservedPod};
use crate::inventory::risk_pods::stands_for_its_workload;

/// The most workloads of which one sample pod is requested by name. With more, reading all pods is quicker.
pub(super) const MOST_STEMS: usize = 50;

/// The most pods that are requested by name in total. With more, reading all pods is quicker.
const MOST_NAMES: usize = 2 * MOST_STEMS;

/// Up to this many pods of one workload are requested by name; more are requested by a label that they share.
pub(super) const MOST_NAMED_PER_STEM: usize = 8;

/// The label keys whose value usually names a pod's workload, so that all pods of that workload can be selected.
const WORKLOAD_LABELS: [&str; 4] = ["k8s-app", "app", "app.kubernetes.io/name", "component"];

/// Which pods of a namespace a list request asks for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum PodQuery {
    All,
    /// The pods that a label selector selects.
    Labelled(String),
    /// The pod of this name. It is requested as a list, so that the permission to list is enough.
    Named(String),
}

impl PodQuery {
    /// The queries for the labels that pods of Kubernetes components, such as kube-proxy, usually have.
    pub(super) fn for_component_labels() -> Vec<Self> {
        component_pod_label_selectors()
            .into_iter()
            .map(Self::Labelled)
            .collect()
    }

    /// This pod selector as an encoded `labelSelector` or `fieldSelector` parameter of a URL; empty for all pods.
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

/// A pod of kube-system that was fetched in the search for Kubernetes components, with only the fields that the search
/// needs.
pub(super) struct FetchedPod {
    pub(super) name: CompactString,
    /// The pod's resource version. If the pod was read twice, it shows which copy is newer.
    version: Option<u64>,
    /// The pod's data, kept only if it may run a Kubernetes component such as kube-proxy.
    pub(super) component: Option<ObservedPod>,
    /// The key of a label such as `app` whose value is a prefix of the pod's name, and the length of that value. A watch
    /// uses it to exclude the pod's workload. It is set only for a pod that belongs to no Kubernetes component.
    name_prefix_label: Option<(&'static str, usize)>,
}

impl FetchedPod {
    /// Wraps a pod that may run a Kubernetes component such as kube-proxy, and keeps its data.
    pub(super) fn from_component_pod(pod: ObservedPod) -> Self {
        Self {
            name: pod.meta.name.as_str().into(),
            version: resource_version(&pod.meta),
            component: Some(pod),
            name_prefix_label: None,
        }
    }

    /// Keeps only the name, resource version and workload label of a pod that runs no Kubernetes component.
    pub(super) fn from_non_component_pod(meta: Meta) -> Self {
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

/// So many pods would have to be requested by name that reading all pods is quicker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("more than {MOST_STEMS} workloads, or {MOST_NAMES} pods, would have to be asked for by name")]
pub(super) struct TooManyQueries;

/// Finds the pods of Kubernetes components in a large namespace without reading every pod. It holds the names of all pods,
/// the pods that were read, and the queries that were sent.
#[derive(Default)]
pub(super) struct ComponentPodSelection {
    /// The names of all pods of the namespace, sorted so that the pods of one workload are adjacent.
    names: Vec<PodName>,
    /// The pods that were fetched from the server so far, sorted by name.
    read: Vec<FetchedPod>,
    sent_queries: BTreeSet<PodQuery>,
}

impl ComponentPodSelection {
    /// Starts the search for component pods from the names of all pods in the namespace, none of which is fetched yet.
    pub(super) fn new(mut all_pod_names: Vec<PodName>) -> Self {
        all_pod_names.sort_unstable_by(|a, b| {
            a.workload_prefix()
                .cmp(&b.workload_prefix())
                .then_with(|| a.as_str().cmp(b.as_str()))
        });
        all_pod_names.dedup_by(|a, b| a.as_str() == b.as_str());
        Self {
            names: all_pod_names,
            ..Self::default()
        }
    }

    /// Adds pods that were fetched from the API server. If one was fetched twice, the newer copy is kept, whatever image it
    /// runs.
    pub(super) fn add_fetched_pods(&mut self, mut pods: Vec<FetchedPod>) {
        // The longer list has megabytes, so it is not copied.
        if pods.len() > self.read.len() {
            std::mem::swap(&mut pods, &mut self.read);
        }
        self.read.extend(pods);
        self.read
            .sort_unstable_by(|a, b| a.name.cmp(&b.name).then(b.version.cmp(&a.version)));
        self.read.dedup_by(|a, b| a.name == b.name);
    }

    fn pods_by_name(&self) -> HashMap<&str, &FetchedPod> {
        self.read.iter().map(|pod| (&*pod.name, pod)).collect()
    }

    /// The queries to send next: for one pod of each unknown workload, and for all pods of a workload that runs a
    /// Kubernetes component. Empty if all component pods are fetched.
    pub(super) fn next_queries_for_unfetched_pods(&mut self) -> Result<Vec<PodQuery>, TooManyQueries> {
        let mut queries = BTreeSet::new();
        let mut stems = 0;
        let by_name = self.pods_by_name();
        for siblings in self
            .names
            .chunk_by(|a, b| a.workload_prefix() == b.workload_prefix())
        {
            let read = |name: &PodName| by_name.get(name.as_str());
            let unread = siblings
                .iter()
                .filter(|name| read(name).is_none())
                .map(|name| PodQuery::Named(name.as_str().to_owned()))
                // A pod that was requested and not returned has been deleted.
                .filter(|query| !self.sent_queries.contains(query));
            let mut known = siblings.iter().filter_map(read).peekable();
            let is_unknown = known.peek().is_none();
            let mut components = known.filter_map(|pod| pod.component.as_ref()).peekable();
            let first = components.peek().copied();
            if let Some(component) = first.filter(|_| !components.any(stands_for_its_workload)) {
                let unread: Vec<_> = unread.take(MOST_NAMES + 1).collect();
                let by_label = query_for_pods_of_same_workload(component)
                    .filter(|query| !self.sent_queries.contains(query));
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
            .filter(|query| matches!(query, PodQuery::Named(_)));
        if stems > MOST_STEMS || named.count() > MOST_NAMES {
            return Err(TooManyQueries);
        }
        Ok(queries.into_iter().collect())
    }

    /// The selector for the watch of pods. It excludes the large workloads that run no Kubernetes component, instead of
    /// naming those that do: a new component's pod may have any label.
    pub(super) fn query_for_pods_to_watch(&self) -> PodQuery {
        let by_name = self.pods_by_name();
        let large = self
            .names
            .chunk_by(|a, b| a.workload_prefix() == b.workload_prefix());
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
            PodQuery::All
        } else {
            PodQuery::Labelled(terms.join(","))
        }
    }

    /// The pods that may belong to a component, and the number of all pods.
    pub(super) fn into_component_pods_and_total_pod_count(self) -> (Vec<ObservedPod>, usize) {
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
fn query_for_pods_of_same_workload(pod: &ObservedPod) -> Option<PodQuery> {
    WORKLOAD_LABELS.into_iter().find_map(|key| {
        let value = pod.meta.label(key).filter(|value| !value.is_empty())?;
        Some(PodQuery::Labelled(format!("{key}={value}")))
    })
}

#[derive(Clone, Debug)]
pub(super) struct PodName {
    name: CompactString,
    suffix_length: u32,
    suffix: NameSuffix,
}

/// The prefix that the names of all pods from one pod template share, such as `kube-proxy` in `kube-proxy-x7k2p`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct WorkloadPrefix<'a> {
    text: &'a str,
    suffix: NameSuffix,
}

/// The kind of suffix that Kubernetes has appended to a pod's name. It keeps apart workloads that have the same name and
/// different kinds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum NameSuffix {
    Nothing,
    /// A random suffix, generated for a pod of a `DaemonSet`, a `ReplicaSet` or a Job.
    Generated,
    Ordinal,
    /// The suffix is the name of the node, as for a static pod.
    Node,
}

/// The letters and digits of which Kubernetes generates names: no vowels, nothing that looks like another.
const RANDOM_SUFFIX_ALPHABET: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";

/// The length of the random suffix in a generated pod name.
const RANDOM_SUFFIX_LENGTH: usize = 5;

/// The longest name that Kubernetes generates for a pod. It truncates a longer prefix, including its hyphen.
const LONGEST_GENERATED_NAME: usize = 63;

impl PodName {
    /// Splits a pod's name into the workload's prefix and a suffix. `node_name` is needed to recognise the suffix of a
    /// static pod.
    pub(super) fn split_into_workload_and_suffix(name: &str, node_name: Option<&str>) -> Self {
        let (stem, suffix) = split_workload_prefix_and_suffix(name, node_name.unwrap_or_default());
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
    fn workload_prefix(&self) -> WorkloadPrefix<'_> {
        WorkloadPrefix {
            text: &self.name[..self.name.len() - self.suffix_length as usize],
            suffix: self.suffix,
        }
    }
}

fn split_workload_prefix_and_suffix<'a>(pod_name: &'a str, node_name: &str) -> (&'a str, NameSuffix) {
    let before_hyphen = |rest: &'a str| rest.strip_suffix('-').filter(|stem| !stem.is_empty());
    if !node_name.is_empty()
        && let Some(stem) = pod_name.strip_suffix(node_name).and_then(before_hyphen)
    {
        return (stem, NameSuffix::Node);
    }
    if let Some((rest, end)) = pod_name.split_at_checked(pod_name.len().saturating_sub(RANDOM_SUFFIX_LENGTH))
        && end.len() == RANDOM_SUFFIX_LENGTH
        && end.bytes().all(|byte| RANDOM_SUFFIX_ALPHABET.contains(&byte))
    {
        if let Some(stem) = before_hyphen(rest) {
            return (stem, NameSuffix::Generated);
        }
        if pod_name.len() == LONGEST_GENERATED_NAME {
            return (rest, NameSuffix::Generated);
        }
    }
    let without_digits = pod_name.trim_end_matches(|c: char| c.is_ascii_digit());
    match before_hyphen(without_digits) {
        Some(stem) if without_digits.len() < pod_name.len() => (stem, NameSuffix::Ordinal),
        _ => (pod_name, NameSuffix::Nothing),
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
            assert_eq!(
                split_workload_prefix_and_suffix(name, node),
                stem,
                "{name} on {node}"
            );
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
        .map(|(name, node)| PodName::split_into_workload_and_suffix(name, node));
        for (at, name) in names.iter().enumerate() {
            assert_eq!(name.workload_prefix().text, "ccm");
            assert!(
                names[at + 1..]
                    .iter()
                    .all(|other| other.workload_prefix() != name.workload_prefix()),
                "{name:?}"
            );
        }
    }
}
