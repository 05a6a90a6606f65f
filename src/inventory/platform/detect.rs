//! Finds the platforms that a cluster matches, and the evidence for each.

use super::names::has_commit_hash;
use crate::inventory::observed::{ObservedNode, ObservedPod};
use crate::lists::group_by_key_in_first_seen_order;
use crate::platforms::{Platform, PlatformMarker, PlatformSpec, openshift};

/// A platform that was detected in a cluster, with the evidence for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Detected {
    pub platform: Platform,
    pub mark: Mark,
}

/// The evidence for a platform, from the first node or pod that has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mark {
    ServerVersion(String),
    KubeletVersion {
        version: String,
        node: String,
    },
    Labels {
        keys: &'static [&'static str],
        node: String,
    },
    NodeAnnotation {
        key: &'static str,
        node: String,
    },
    PodAnnotation {
        key: &'static str,
        pod: String,
    },
    OsImage {
        os_image: String,
        node: String,
    },
}

/// The server version, nodes and kube-apiserver pods in which the signs of a platform are searched for.
pub(in crate::inventory) struct DetectionInput<'a> {
    server: Option<&'a str>,
    /// The nodes, grouped by kubelet version, OS image and keys of labels and annotations: the first node of each group,
    /// and the group's size. Detection reads nothing else of a node.
    nodes: Vec<(&'a ObservedNode, usize)>,
    /// The kube-apiserver pods, sorted by name.
    apiservers: Vec<&'a ObservedPod>,
}

/// Detects the distribution, whose own skew limits apply if it has any. Tools that only upgrade clusters, such as
/// kubeadm, are skipped.
pub(in crate::inventory) fn detect_platform_for_skew_limits(input: &DetectionInput<'_>) -> Option<Detected> {
    first_platform_with_evidence(input, |spec| !spec.only_upgrades)
}

/// The platform that upgrades the control plane.
pub(in crate::inventory) fn detect_platform_for_upgrades(input: &DetectionInput<'_>) -> Option<Detected> {
    first_platform_with_evidence(input, |_| true)
}

fn first_platform_with_evidence(
    input: &DetectionInput<'_>,
    is_candidate: impl Fn(&PlatformSpec) -> bool,
) -> Option<Detected> {
    let (key, value) = openshift::MICROSHIFT;
    let is_microshift = input
        .nodes
        .iter()
        .any(|(node, _)| node.meta.label(key) == Some(value));
    Platform::all()
        .filter(|it| is_candidate(it.spec()) && !(is_microshift && *it.spec() == openshift::SPEC))
        .find_map(|platform| {
            let mark = input.evidence_for_platform(platform.spec())?;
            Some(Detected { platform, mark })
        })
}

impl<'a> DetectionInput<'a> {
    /// Collects what is searched for signs of a platform. `nodes` must not include virtual nodes, which may belong to
    /// another platform. `apiserver_pods` must not include pods whose version does not count, such as ended ones.
    pub(in crate::inventory) fn new(
        server_version: Option<&'a str>,
        mut nodes: Vec<&'a ObservedNode>,
        mut apiserver_pods: Vec<&'a ObservedPod>,
    ) -> Self {
        nodes.sort_by_key(|node| &node.meta.name);
        apiserver_pods.sort_by_key(|pod| &pod.meta.name);
        let keys = |entries: &'a [(String, String)]| entries.iter().map(|(key, _)| key).collect::<Vec<_>>();
        let alike = group_by_key_in_first_seen_order(nodes.into_iter().map(|node| {
            let keys = (keys(&node.meta.labels), keys(&node.meta.annotations));
            ((&node.kubelet_version, &node.os_image, keys), node)
        }));
        let nodes = alike.iter().map(|(_, nodes)| (nodes[0], nodes.len()));
        Self {
            server: server_version,
            nodes: nodes.collect(),
            apiservers: apiserver_pods,
        }
    }

    fn evidence_for_platform(&self, spec: &PlatformSpec) -> Option<Mark> {
        let shows = |version: &str| {
            spec.markers.iter().any(|sign| match sign {
                PlatformMarker::Version(text) => version.contains(text),
                PlatformMarker::CommitHash => has_commit_hash(version),
                _ => false,
            })
        };
        let by_server = || {
            let version = self.server.filter(|version| shows(version))?;
            Some(Mark::ServerVersion(version.to_owned()))
        };
        let by_kubelets = || {
            let node = self.first_match_if_half_of_nodes_match(|node| {
                node.kubelet_version.as_deref().is_some_and(shows)
            })?;
            Some(Mark::KubeletVersion {
                version: node.kubelet_version.clone()?,
                node: node.meta.name.clone(),
            })
        };
        by_server().or_else(by_kubelets).or_else(|| {
            spec.markers
                .iter()
                .find_map(|sign| self.evidence_for_marker(*sign))
        })
    }

    /// The label, annotation or OS image in this cluster that matches this sign of a platform; `None` if nothing matches,
    /// or if the sign is part of a version string.
    fn evidence_for_marker(&self, marker: PlatformMarker) -> Option<Mark> {
        match marker {
            PlatformMarker::Version(_) | PlatformMarker::CommitHash => None,
            PlatformMarker::Labels(keys) => {
                let node = self.first_match_if_half_of_nodes_match(|node| {
                    keys.iter().all(|key| node.meta.label(key).is_some())
                })?;
                let node = node.meta.name.clone();
                Some(Mark::Labels { keys, node })
            }
            PlatformMarker::ServerLabel(keys @ [key]) => {
                let (node, _) = self
                    .nodes
                    .iter()
                    .find(|(node, _)| node.meta.label(key).is_some())?;
                let node = node.meta.name.clone();
                Some(Mark::Labels { keys, node })
            }
            PlatformMarker::Annotation { key, unless } => {
                let node = self.first_match_if_half_of_nodes_match(|node| {
                    node.meta.has_annotation(key) && unless.is_none_or(|key| node.meta.label(key).is_none())
                })?;
                let node = node.meta.name.clone();
                Some(Mark::NodeAnnotation { key, node })
            }
            PlatformMarker::ApiserverAnnotation(key) => {
                let pod = self.apiservers.iter().find(|pod| pod.meta.has_annotation(key))?;
                let pod = pod.meta.name.clone();
                Some(Mark::PodAnnotation { key, pod })
            }
            PlatformMarker::OsImage(start) => {
                let os_image = |node: &ObservedNode| node.os_image.clone().filter(|os| os.starts_with(start));
                let node = self.first_match_if_half_of_nodes_match(|node| os_image(node).is_some())?;
                Some(Mark::OsImage {
                    os_image: os_image(node)?,
                    node: node.meta.name.clone(),
                })
            }
        }
    }

    /// The first matching node, if at least half of all nodes match. A single node from elsewhere does not decide for
    /// all.
    fn first_match_if_half_of_nodes_match(
        &self,
        is_match: impl Fn(&ObservedNode) -> bool,
    ) -> Option<&ObservedNode> {
        let (showing, others): (Vec<_>, Vec<_>) = self.nodes.iter().partition(|(node, _)| is_match(node));
        let count = |nodes: &[(&ObservedNode, usize)]| nodes.iter().map(|(_, count)| count).sum::<usize>();
        (count(&showing) >= count(&others)).then_some(showing.first()?.0)
    }
}
