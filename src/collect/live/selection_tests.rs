//! Tests of the selection against the whole list, for random namespaces.

use std::collections::{BTreeMap, BTreeSet};

use proptest::prelude::*;

use super::selection::{
    ComponentPodSelection, FetchedPod, MOST_NAMED_PER_STEM, MOST_STEMS, PodName, PodQuery, TooManyQueries,
};
use crate::inventory::component_pod::may_be_component_pod;
use crate::inventory::observed::{Meta, ObservedContainer, ObservedPod};
use crate::inventory::risk_pods::has_label_for_risks;

/// A workload: how it names its pods, its name, a label, an image, and how many pods it has.
type Workload = (
    usize,
    &'static str,
    Option<(&'static str, &'static str)>,
    &'static str,
    usize,
);

const NAMES: [&str; 8] = [
    "kube-proxy",
    "kube-scheduler",
    "ccm",
    "cilium",
    "coredns",
    "cilium-operator",
    "kube-proxy-windows",
    "a-name-so-long-that-the-names-of-its-pods-lose-their-last-hyphen",
];

const IMAGES: [&str; 7] = [
    "registry.k8s.io/kube-proxy:v1.36.1",
    "registry.k8s.io/kube-scheduler:v1.36.1",
    "rancher/hardened-kubernetes:v1.36.1-rke2r1",
    "registry.k8s.io/cloud-pv-vsphere/cloud-provider-vsphere:v1.36.0",
    "example.com/oke-public-kube-proxy@sha256:ab",
    "quay.io/cilium/cilium:v1.19.0",
    "registry.k8s.io/coredns/coredns:v1.13.1",
];

const LABELS: [Option<(&str, &str)>; 8] = [
    None,
    Some(("component", "kube-scheduler")),
    Some(("k8s-app", "kube-proxy")),
    Some(("k8s-app", "kube-proxy-windows")),
    Some(("k8s-app", "cilium")),
    Some(("component", "controllermanager")),
    Some(("role", "proxy")),
    Some(("app", "ccm")),
];

/// Names as Kubernetes' controllers give them.
fn pod_name(kind: usize, name: &str, index: usize) -> String {
    let generated: String = (0..5)
        .map(|at| char::from(b"bcdfghjklmnpqrstvwxz2456789"[(index * 7 + at * (3 + index)) % 27]))
        .collect();
    match kind {
        // A DaemonSet, whose pods' names are cut where they are too long.
        0 => format!("{}{generated}", &format!("{name}-")[..(name.len() + 1).min(58)]),
        // Two ReplicaSets of one Deployment.
        1 => format!("{}-6b8d7c9f5d-{generated}", &name[..name.len().min(40)]),
        2 => format!("{}-7c5ddbdf54-{generated}", &name[..name.len().min(40)]),
        3 => format!("{name}-{index}"),
        4 => format!("{name}-node-{index}"),
        _ => name.to_owned(),
    }
}

fn pods_of_workloads(workloads: &[Workload]) -> Vec<ObservedPod> {
    let mut pods: BTreeMap<String, ObservedPod> = BTreeMap::new();
    let mut templates = BTreeSet::new();
    for (kind, name, label, image, count) in workloads {
        if !templates.insert((kind, name)) {
            continue;
        }
        for index in 0..if *kind > 4 { 1 } else { *count } {
            let name = pod_name(*kind, name, index);
            let labels = label
                .iter()
                .map(|(key, value)| ((*key).to_owned(), (*value).to_owned()));
            let pod = ObservedPod {
                meta: Meta {
                    name: name.clone(),
                    namespace: Some("kube-system".to_owned()),
                    resource_version: Some(index.to_string()),
                    labels: labels.collect(),
                    ..Meta::default()
                },
                node: Some(format!("node-{index}")),
                containers: vec![ObservedContainer {
                    name: "main".to_owned(),
                    image: Some((*image).to_owned()),
                    arguments: Vec::new(),
                }],
                ..ObservedPod::default()
            };
            pods.insert(name, pod);
        }
    }
    pods.into_values().collect()
}

fn to_read_pod(pod: &ObservedPod) -> FetchedPod {
    let images = pod
        .containers
        .iter()
        .filter_map(|container| container.image.as_deref());
    let namespace = pod.meta.namespace.as_deref();
    if may_be_component_pod(namespace, &pod.meta.name, &pod.meta.labels, images, None)
        || has_label_for_risks(&pod.meta, None)
    {
        FetchedPod::from_component_pod(pod.clone())
    } else {
        FetchedPod::from_non_component_pod(pod.meta.clone())
    }
}

fn pods_matching(pods: &[ObservedPod], query: &PodQuery) -> Vec<FetchedPod> {
    let selects = |pod: &&ObservedPod| match query {
        PodQuery::All => true,
        PodQuery::Named(name) => pod.meta.name == *name,
        PodQuery::Labelled(selector) => {
            let (key, values) = selector.split_once(" in ").or(selector.split_once('=')).unwrap();
            let values = values.trim_matches(['(', ')']);
            pod.meta
                .label(key)
                .is_some_and(|value| values.split(',').any(|one| one == value))
        }
    };
    pods.iter().filter(selects).map(to_read_pod).collect()
}

/// Runs a selection that starts from the names of `listed` and gets its answers from `now`. Also returns the queries that
/// it sent after those for the known labels.
fn run_selection(
    listed: &[ObservedPod],
    now: &[ObservedPod],
) -> Result<(ComponentPodSelection, Vec<PodQuery>), TooManyQueries> {
    let names = listed
        .iter()
        .map(|pod| PodName::split_into_workload_and_suffix(&pod.meta.name, pod.node.as_deref()));
    let mut selection = ComponentPodSelection::new(names.collect());
    for query in PodQuery::for_component_labels() {
        selection.add_fetched_pods(pods_matching(now, &query));
    }
    let mut asked = Vec::new();
    loop {
        let queries = selection.next_queries_for_unfetched_pods()?;
        if queries.is_empty() {
            return Ok((selection, asked));
        }
        for query in queries {
            selection.add_fetched_pods(pods_matching(now, &query));
            asked.push(query);
        }
    }
}

fn names(pods: Vec<ObservedPod>) -> BTreeSet<String> {
    pods.into_iter().map(|pod| pod.meta.name).collect()
}

fn component_names(pods: &[ObservedPod]) -> BTreeSet<String> {
    let component = |pod: &&ObservedPod| to_read_pod(pod).component.is_some();
    names(pods.iter().filter(component).cloned().collect())
}

fn any_workload() -> impl Strategy<Value = Workload> {
    use prop::sample::select;
    (
        0..6_usize,
        select(&NAMES),
        select(&LABELS),
        select(&IMAGES),
        0..30_usize,
    )
}

proptest! {
    #![proptest_config(ProptestConfig {
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn the_selection_finds_what_the_whole_list_gives(workloads in prop::collection::vec(any_workload(), 0..20)) {
        let pods = pods_of_workloads(&workloads);
        if let Ok((selection, _)) = run_selection(&pods, &pods) {
            let (found, listed) = selection.into_component_pods_and_total_pod_count();
            prop_assert_eq!(listed, pods.len());
            prop_assert_eq!(names(found), component_names(&pods));
        } else {
            // A selection may give up only if there are many pods without a shared label.
            prop_assert!(pods.len() > MOST_STEMS);
        }
    }

    #[test]
    fn pods_that_come_and_go_meanwhile_are_no_trouble(
        before in prop::collection::vec(any_workload(), 0..6),
        after in prop::collection::vec(any_workload(), 0..6),
    ) {
        let (before, after) = (pods_of_workloads(&before), pods_of_workloads(&after));
        if let Ok((selection, _)) = run_selection(&before, &after) {
            let found = names(selection.into_component_pods_and_total_pod_count().0);
            prop_assert!(found.is_subset(&component_names(&after)));
        }
    }
}

const KUBE_PROXY: &str = "registry.k8s.io/kube-proxy:v1.36.1";

#[test]
fn one_pod_of_a_stem_is_asked_for_and_the_rest_by_a_label_that_they_share() {
    let pods = pods_of_workloads(&[
        (
            0,
            "cilium",
            Some(("k8s-app", "cilium")),
            "quay.io/cilium/cilium:v1.19.0",
            20,
        ),
        (0, "net", Some(("app", "net")), KUBE_PROXY, 20),
        (4, "lone", None, KUBE_PROXY, 3),
    ]);
    let (selection, asked) = run_selection(&pods, &pods).unwrap();
    assert_eq!(
        names(selection.into_component_pods_and_total_pod_count().0).len(),
        23
    );
    let by_label: Vec<_> = asked
        .iter()
        .filter(|query| matches!(query, PodQuery::Labelled(_)))
        .map(PodQuery::url_parameters)
        .collect();
    assert_eq!(by_label, ["labelSelector=app%3Dnet"]);
    assert_eq!(asked.len(), 1 + 1 + 1 + 3, "{asked:?}");
}

#[test]
fn the_members_of_etcd_cost_no_request() {
    let pods = pods_of_workloads(&[(4, "etcd", Some(("component", "etcd")), "etcd:3.6.4-0", 3)]);
    let (selection, asked) = run_selection(&pods, &pods).unwrap();
    assert_eq!(asked, []);
    assert_eq!(
        selection.into_component_pods_and_total_pod_count().0.len(),
        pods.len()
    );
}

#[test]
fn a_watch_leaves_out_large_workloads_whose_label_no_component_has() {
    let pods = pods_of_workloads(&[
        (0, "cilium", Some(("k8s-app", "cilium")), "cilium:1", 20),
        (0, "small", Some(("app", "small")), "small:1", MOST_NAMED_PER_STEM),
        (0, "common", Some(("app", "kubernetes")), "common:1", 20),
        (0, "net", Some(("app", "net")), "net:1", 20),
        (5, "proxy", Some(("app", "net")), KUBE_PROXY, 1),
    ]);
    let (selection, _) = run_selection(&pods, &pods).unwrap();
    assert_eq!(
        selection.query_for_pods_to_watch(),
        PodQuery::Labelled("k8s-app!=cilium".to_owned())
    );
}

#[test]
fn too_many_stems_are_not_asked_for() {
    let workloads: Vec<_> = (0..=MOST_STEMS)
        .map(|index| format!("workload-{}", char::from(b'a' + u8::try_from(index).unwrap())))
        .collect();
    let pod = |name: &String| PodName::split_into_workload_and_suffix(name, None);
    let ask = |count: usize| {
        ComponentPodSelection::new(workloads[..count].iter().map(pod).collect())
            .next_queries_for_unfetched_pods()
    };
    assert_eq!(ask(MOST_STEMS).map(|queries| queries.len()), Ok(MOST_STEMS));
    assert_eq!(ask(MOST_STEMS + 1), Err(TooManyQueries));
}

#[test]
fn of_two_copies_the_newer_one_counts() {
    const OTHER: &str = "quay.io/cilium/cilium:v1.19.0";
    let pod = |node: &str, image: &'static str, version: &str| {
        let mut pod = pods_of_workloads(&[(5, "kube-proxy", None, image, 1)]).remove(0);
        pod.node = Some(node.to_owned());
        pod.meta.resource_version = Some(version.to_owned());
        to_read_pod(&pod)
    };
    for (old, new, expected) in [
        (KUBE_PROXY, KUBE_PROXY, vec!["new"]),
        (KUBE_PROXY, OTHER, vec![]),
        (OTHER, KUBE_PROXY, vec!["new"]),
    ] {
        for new_comes_first in [false, true] {
            let mut selection =
                ComponentPodSelection::new(vec![PodName::split_into_workload_and_suffix("kube-proxy", None)]);
            let mut copies = [pod("old", old, "9"), pod("new", new, "10")];
            if new_comes_first {
                copies.reverse();
            }
            for copy in copies {
                selection.add_fetched_pods(vec![copy]);
            }
            let (found, listed) = selection.into_component_pods_and_total_pod_count();
            let nodes: Vec<_> = found.iter().filter_map(|pod| pod.node.as_deref()).collect();
            assert_eq!((nodes, listed), (expected.clone(), 1), "{old} then {new}");
        }
    }
}

#[test]
fn the_pods_that_only_risks_need_are_found() {
    let ingress = Some(("app.kubernetes.io/name", "rke2-ingress-nginx"));
    let pods = pods_of_workloads(&[
        (
            4,
            "etcd-manager-main",
            Some(("k8s-app", "etcd-manager-main")),
            "etcd-manager:v3",
            5,
        ),
        (
            4,
            "etcd-main",
            Some(("app", "etcd-statefulset")),
            "etcd-wrapper:v1",
            3,
        ),
        (0, "rke2-ingress-nginx-controller", ingress, "nginx:v1", 20),
    ]);
    let (selection, _) = run_selection(&pods, &pods).unwrap();
    let found = names(selection.into_component_pods_and_total_pod_count().0);
    // Each member of etcd counts, but one controller is enough.
    assert_eq!(found.iter().filter(|it| it.starts_with("etcd-")).count(), 8);
    assert_eq!(found.iter().filter(|it| it.starts_with("rke2-")).count(), 1);
}
