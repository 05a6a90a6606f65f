//! Finds the component pods, decides for each whether it counts, and reads the version from its image. The tag for a
//! digest comes from the nodes' lists of images.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use foldhash::HashSet;

use super::emulation::{self, EmulationFlag};
use super::own_proxies::{KubeSystemProxies, is_of_daemon_set_outside_kube_system};
use crate::inventory::cluster::{SetAsidePod, WhySetAside};
use crate::inventory::component::{Component, DaemonSetOutsideKubeSystem};
use crate::inventory::component_pod::ComponentInPod;
use crate::inventory::gap::{UnreadPod, WhyUnread};
use crate::inventory::health::UnhealthyContainer;
use crate::inventory::image::{ImageContent, ImageReference};
use crate::inventory::labels;
use crate::inventory::node::{KubeProxy, ProxyUpgradeUnit, UnreadVersionEffect};
use crate::inventory::observed::{Meta, ObservedContainer, ObservedNode, ObservedPod, non_empty};
use crate::inventory::version::Version;

/// A component in a pod whose version counts for the skew check, with the version that its image shows.
#[derive(Debug)]
pub(super) struct JudgedComponentPod<'a> {
    pub(super) pod: &'a ObservedPod,
    pub(super) claim: ComponentInPod<'a>,
    /// The component's version, or why it could not be read.
    pub(super) version: Result<Version, WhyUnread>,
    /// Whether the component's image has the version numbers of Kubernetes.
    pub(super) is_kubernetes: bool,
    /// The version of a container that has not run yet, and that nothing keeps from starting.
    starting: Option<Version>,
}

impl JudgedComponentPod<'_> {
    pub(super) fn node_name(&self) -> Option<&str> {
        non_empty(self.pod.node.as_deref())
    }

    /// The image in the pod's spec.
    pub(super) fn image(&self) -> Option<&str> {
        container_image(&self.claim)
    }

    /// Whether the container is running or has run.
    pub(super) fn has_run(&self) -> bool {
        self.version != Err(WhyUnread::NeverRan)
    }

    /// The emulated version in the arguments of the component's container.
    pub(super) fn emulated_version_flag(&self) -> EmulationFlag {
        match (self.claim.component, self.claim.container) {
            (Component::KubeProxy, _) | (_, None) => EmulationFlag::Absent,
            (_, Some(container)) => emulation::find_emulation_flag(container.argument_words()),
        }
    }

    /// Describes the pod as one whose version or emulated minor could not be read; `None` if both are known, or if its
    /// image does not use the version numbers of Kubernetes.
    pub(super) fn as_unread_if_version_unknown(&self) -> Option<UnreadPod> {
        let why = match self.version {
            _ if !self.is_kubernetes => return None,
            Err(why) => why,
            Ok(_) if self.emulated_version_flag() == EmulationFlag::Unread => WhyUnread::Emulation,
            Ok(_) => return None,
        };
        Some(describe_pod_with_unknown_version(self.pod, &self.claim, why))
    }

    /// Describes the pod as one whose emulated minor could not be read; `None` if it could. This is for a pod whose
    /// binary version is known from another source.
    pub(super) fn as_unread_if_emulation_unknown(&self) -> Option<UnreadPod> {
        (self.emulated_version_flag() == EmulationFlag::Unread)
            .then(|| describe_pod_with_unknown_version(self.pod, &self.claim, WhyUnread::Emulation))
    }

    pub(super) fn to_kube_proxy(&self) -> KubeProxy {
        KubeProxy {
            pod: self.pod.meta.name.clone(),
            node: self.node_name().map(str::to_owned),
            version: self.version.as_ref().ok().cloned(),
            unread: self.as_unread_if_version_unknown().map(|unread| {
                if unread.required {
                    UnreadVersionEffect::Required
                } else {
                    UnreadVersionEffect::Optional
                }
            }),
            starting: self.starting.clone(),
            image: self.image().map(str::to_owned),
            unit: match &self.pod.meta.owner {
                _ if is_static_pod(&self.pod.meta) => ProxyUpgradeUnit::Static,
                _ if let Some(own) = DaemonSetOutsideKubeSystem::owning_pod(&self.pod.meta, None) => {
                    ProxyUpgradeUnit::Outside(own)
                }
                Some(owner) => ProxyUpgradeUnit::Workload(owner.clone()),
                None => ProxyUpgradeUnit::Lone,
            },
        }
    }
}

#[derive(Debug, Default)]
pub(super) struct ClassifiedPods<'a> {
    pub(super) counting: Vec<JudgedComponentPod<'a>>,
    /// The component pods whose version does not count, such as ended ones, with the reason.
    pub(super) set_aside: Vec<SetAsidePod>,
    /// The kube-proxy pods that have ended. They matter on a node that has no other kube-proxy.
    pub(super) ended_proxies: Vec<UnreadPod>,
}

/// Divides the component pods into those whose version counts for the skew check, and those that are set aside with a
/// reason, such as ended ones.
pub(super) fn split_into_checked_and_ignored_pods<'a>(
    component_pods: &[(&'a ObservedPod, ComponentInPod<'a>)],
    digests: &ImageTagsByDigest<'_>,
    virtual_nodes: &BTreeSet<&str>,
    components_reported_by_operators: &BTreeSet<Component>,
    kube_system_proxies: &LazyCell<KubeSystemProxies<'a>, impl FnOnce() -> KubeSystemProxies<'a>>,
) -> ClassifiedPods<'a> {
    let mut pods = ClassifiedPods::default();
    let mut alive = Vec::with_capacity(component_pods.len());
    for &(pod, claim) in component_pods {
        let state = RunState::of_container(pod, claim.container);
        let is_virtual = non_empty(pod.node.as_deref()).is_some_and(|node| virtual_nodes.contains(node));
        let why = if is_virtual {
            Some(WhySetAside::OnVirtualNode)
        } else if claim.component == Component::KubeProxy
            && is_of_daemon_set_outside_kube_system(pod)
            && kube_system_proxies.has_proxy_on_same_node_as(pod)
        {
            Some(WhySetAside::SecondProxy)
        } else if state == RunState::Ended {
            if claim.component == Component::KubeProxy {
                pods.ended_proxies
                    .push(describe_pod_with_unknown_version(pod, &claim, WhyUnread::Ended));
            }
            Some(WhySetAside::Ended)
        } else if state == RunState::Unscheduled {
            Some(WhySetAside::Unscheduled)
        } else if is_in_openshift_namespace(pod)
            && components_reported_by_operators.contains(&claim.component)
        {
            Some(WhySetAside::OperatorReports)
        } else {
            None
        };
        match why {
            Some(why) => pods.set_aside.push(describe_ignored_pod(pod, &claim, why)),
            None => alive.push((pod, claim, state)),
        }
    }
    // A pod that is being deleted counts only until its replacement runs.
    let places = |is_such: fn(&ObservedPod, RunState) -> bool| {
        let such = alive.iter().filter(move |(pod, _, state)| is_such(pod, *state));
        such.filter_map(|(pod, claim, _)| Some((claim.component, non_empty(pod.node.as_deref())?)))
    };
    let leaving: HashSet<(Component, &str)> = places(|pod, _| pod.meta.deleting).collect();
    let replaced: HashSet<(Component, &str)> =
        places(|pod, state| !pod.meta.deleting && state == RunState::Runs)
            .filter(|place| leaving.contains(place))
            .collect();
    pods.counting.reserve_exact(alive.len());
    for (pod, claim, state) in alive {
        let is_replaced = |node| replaced.contains(&(claim.component, node));
        if pod.meta.deleting && non_empty(pod.node.as_deref()).is_some_and(is_replaced) {
            pods.set_aside
                .push(describe_ignored_pod(pod, &claim, WhySetAside::Replaced));
        } else {
            pods.counting
                .push(read_version_of_component_pod(pod, claim, state, digests));
        }
    }
    pods
}

fn read_version_of_component_pod<'a>(
    pod: &'a ObservedPod,
    component_in_pod: ComponentInPod<'a>,
    state: RunState,
    digests: &ImageTagsByDigest<'_>,
) -> JudgedComponentPod<'a> {
    let reference = ImageReference::parse(container_image(&component_in_pod).unwrap_or_default());
    let cannot_pull = component_in_pod
        .container
        .and_then(|it| UnhealthyContainer::from_status_if_unhealthy(pod, it))
        .is_some_and(|it| it.cannot_pull_image());
    let is_starting = state == RunState::NeverRun && !pod.meta.deleting && !cannot_pull;
    JudgedComponentPod {
        pod,
        claim: component_in_pod,
        starting: is_starting
            .then(|| container_version(pod, &component_in_pod, digests).ok())
            .flatten(),
        version: if state == RunState::NeverRun {
            Err(WhyUnread::NeverRan)
        } else {
            container_version(pod, &component_in_pod, digests)
        },
        is_kubernetes: reference.is_tagged_with_kubernetes_versions(component_in_pod.component),
    }
}

/// The version of the component's container, from its image's tag or digest, or why that could not be read.
fn container_version(
    pod: &ObservedPod,
    component_in_pod: &ComponentInPod<'_>,
    digests: &ImageTagsByDigest<'_>,
) -> Result<Version, WhyUnread> {
    let container = component_in_pod.container.ok_or(WhyUnread::NoImage)?;
    let text = non_empty(container.image.as_deref()).ok_or(WhyUnread::NoImage)?;
    let reference = ImageReference::parse(text);
    let mut statuses = (pod.statuses.iter().flatten()).filter(|status| status.name == container.name);
    if component_in_pod.is_named
        && let Some(version) = reference.version()
    {
        // If a reference has a digest, the runtime ignores its tag. The container's status and the Nodes show the tag
        // that belongs to the digest.
        let running = statuses
            .find(|status| status.running && reference.digest.is_some())
            .and_then(|status| Some(ImageReference::parse(status.image.as_deref()?)))
            .filter(|image| image.may_run(component_in_pod.component))
            .and_then(|image| image.version());
        let listed = (reference.digest.into_iter())
            .flat_map(|digest| digests.versions_in_tags(digest, component_in_pod.component));
        return Ok(
            digest_version_if_tag_disagrees(&version, running.as_ref(), listed.collect()).unwrap_or(version),
        );
    }
    // If the spec has no digest, the runtime reports the one that it pulled.
    let pulled = statuses.filter_map(|status| ImageReference::parse(status.image_id.as_deref()?).digest);
    reference
        .digest
        .into_iter()
        .chain(pulled)
        .find_map(|digest| digests.version_if_all_tags_agree(digest, component_in_pod.component))
        .ok_or(
            match (component_in_pod.is_named, reference.tag, reference.digest) {
                (_, None, Some(_)) => WhyUnread::ByDigest,
                (false, _, _) => WhyUnread::OtherName,
                (true, None, None) => WhyUnread::NoTag,
                (true, Some(_), _) => WhyUnread::NotAVersion,
            },
        )
}

/// The real version of an image that has both a tag and a digest, if it differs from `tag_version`. It is that of the
/// running container, or the oldest of `digest_versions`, which the Nodes list for the digest.
fn digest_version_if_tag_disagrees(
    tag_version: &Version,
    running_version: Option<&Version>,
    mut digest_versions: Vec<&Version>,
) -> Option<Version> {
    digest_versions.sort_by_key(|it| (it.patch().is_none(), it.patch(), it.raw()));
    let agreed = (digest_versions.first().copied())
        .filter(|first| digest_versions.iter().all(|it| it.minor() == first.minor()));
    if let Some(other) = running_version
        .into_iter()
        .chain(agreed)
        .find(|it| it.minor() != tag_version.minor())
    {
        return Some(other.clone());
    }
    digest_versions.retain(|it| it.minor() == tag_version.minor());
    let patch = tag_version.patch()?;
    if digest_versions.iter().any(|it| it.patch() == Some(patch)) {
        return None;
    }
    let mut shown = running_version.into_iter().chain(digest_versions);
    shown
        .find(|it| it.patch().is_some_and(|other| other != patch))
        .cloned()
}

fn container_image<'a>(component_in_pod: &ComponentInPod<'a>) -> Option<&'a str> {
    non_empty(component_in_pod.container?.image.as_deref())
}

fn describe_pod_with_unknown_version(
    pod: &ObservedPod,
    component_in_pod: &ComponentInPod<'_>,
    why: WhyUnread,
) -> UnreadPod {
    let is_optional = match component_in_pod.component {
        Component::CloudControllerManager => true,
        Component::KubeProxy => match why {
            WhyUnread::NeverRan | WhyUnread::Ended => true,
            WhyUnread::NoImage => false,
            // A vendor's image of another name never shows a version.
            _ => !component_in_pod.is_named,
        },
        _ => false,
    };
    UnreadPod {
        component: component_in_pod.component,
        namespace: non_empty(pod.meta.namespace.as_deref()).map(str::to_owned),
        pod: pod.meta.name.clone(),
        is_template: pod.is_template,
        node: non_empty(pod.node.as_deref()).map(str::to_owned),
        container: component_in_pod.container.map(|container| container.name.clone()),
        image: container_image(component_in_pod).map(str::to_owned),
        why,
        required: !is_optional,
    }
}

fn describe_ignored_pod(
    pod: &ObservedPod,
    component_in_pod: &ComponentInPod<'_>,
    why: WhySetAside,
) -> SetAsidePod {
    SetAsidePod {
        component: component_in_pod.component,
        pod: match non_empty(pod.meta.namespace.as_deref()) {
            Some(namespace) => format!("{namespace}/{}", pod.meta.name),
            None => pod.meta.name.clone(),
        },
        node: non_empty(pod.node.as_deref()).map(str::to_owned),
        why,
    }
}

fn is_in_openshift_namespace(pod: &ObservedPod) -> bool {
    pod.meta
        .namespace
        .as_deref()
        .is_some_and(|namespace| namespace.starts_with("openshift-"))
}

/// Whether a component's container has run, going by the status of its pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::inventory) enum RunState {
    /// The pod's phase is Failed or Succeeded. An evicted pod keeps its node and image.
    Ended,
    /// The pod has no node yet.
    Unscheduled,
    /// The container has never run: its image shows only the desired version.
    NeverRun,
    /// The container runs, has run, or has no status.
    Runs,
}

impl RunState {
    /// Whether this container has run, going by the status of its pod. Without a container, only the pod's phase and node
    /// decide.
    pub(in crate::inventory) fn of_container(
        pod: &ObservedPod,
        container: Option<&ObservedContainer>,
    ) -> Self {
        if pod.has_ended() {
            return Self::Ended;
        }
        let is_pending = pod.phase.as_deref() == Some("Pending");
        if is_pending && non_empty(pod.node.as_deref()).is_none() {
            return Self::Unscheduled;
        }
        let status = pod
            .statuses
            .iter()
            .flatten()
            .find(|status| container.is_some_and(|container| container.name == status.name));
        let never_ran = match status {
            None => is_pending,
            Some(status) => {
                let may_wait = status.waiting || is_pending && !status.running && !status.terminated;
                may_wait
                    && !status.has_last_state
                    && status.restarts == 0
                    && non_empty(status.image_id.as_deref()).is_none()
            }
        };
        if never_ran { Self::NeverRun } else { Self::Runs }
    }
}

/// Whether this is a static pod, which is upgraded together with its node.
fn is_static_pod(meta: &Meta) -> bool {
    meta.has_annotation(labels::MIRROR)
        || meta.owner.as_ref().is_some_and(|owner| owner.kind == "Node")
        || meta
            .annotations
            .iter()
            .any(|(key, value)| key == labels::CONFIG_SOURCE && matches!(value.as_str(), "file" | "http"))
}

/// The version in each tag of one image, with the component that an image of that name runs.
type ImageTagVersions = Rc<[(ImageContent, Version)]>;

/// The tags that belong to each image digest, from the image lists of all Nodes.
#[derive(Debug, Default)]
pub(super) struct ImageTagsByDigest<'a> {
    by_digest: BTreeMap<&'a str, Vec<ImageTagVersions>>,
}

impl<'a> ImageTagsByDigest<'a> {
    pub(super) fn from_node_image_lists(nodes: &'a [ObservedNode]) -> Self {
        let mut by_digest: BTreeMap<&str, Vec<ImageTagVersions>> = BTreeMap::new();
        let images: BTreeSet<&Vec<String>> = nodes.iter().flat_map(|node| &node.images).collect();
        for image in images {
            let references = || image.iter().map(|name| ImageReference::parse(name));
            let tags: ImageTagVersions = references()
                .filter_map(|it| it.runs().zip(it.version()))
                .collect();
            let digests: BTreeSet<&str> = references().filter_map(|it| it.digest).collect();
            for digest in digests {
                by_digest.entry(digest).or_default().push(Rc::clone(&tags));
            }
        }
        Self { by_digest }
    }

    /// The versions of `component` in the tags of a digest.
    fn versions_in_tags(
        &self,
        digest: &str,
        component: Component,
    ) -> impl Iterator<Item = &Version> + use<'_> {
        let images = self.by_digest.get(digest).into_iter().flatten();
        (images.flat_map(|tags| tags.iter()))
            .filter(move |(runs, _)| {
                [ImageContent::One(component), ImageContent::AllComponents].contains(runs)
            })
            .map(|(_, version)| version)
    }

    /// The version of `component` for a digest, if all its tags name the same release.
    pub(super) fn version_if_all_tags_agree(&self, digest: &str, component: Component) -> Option<Version> {
        let mut tags = self.versions_in_tags(digest, component);
        let first = self
            .versions_in_tags(digest, component)
            .min_by_key(|it| it.raw())?;
        tags.all(|it| it.release() == first.release())
            .then(|| first.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node_with_images(images: &[&[&str]]) -> ObservedNode {
        ObservedNode {
            images: images
                .iter()
                .map(|names| names.iter().map(|name| (*name).to_owned()).collect())
                .collect(),
            ..ObservedNode::default()
        }
    }

    fn proxy_version_of_digest(nodes: &[ObservedNode], digest: &str) -> Option<String> {
        ImageTagsByDigest::from_node_image_lists(nodes)
            .version_if_all_tags_agree(digest, Component::KubeProxy)
            .map(|version| version.raw().to_owned())
    }

    #[test]
    fn a_digest_is_what_a_node_pulled_it_as() {
        let nodes = [
            node_with_images(&[]),
            node_with_images(&[&["r.io/kube-proxy@sha256:ab", "r.io/kube-proxy:v1.33.1"]]),
        ];
        assert_eq!(
            proxy_version_of_digest(&nodes, "sha256:ab").as_deref(),
            Some("v1.33.1")
        );
        assert_eq!(proxy_version_of_digest(&nodes, "sha256:cd"), None);
    }

    #[test]
    fn nodes_that_disagree_tell_nothing() {
        let nodes = [
            node_with_images(&[&["r.io/kube-proxy@sha256:ab", "r.io/kube-proxy:v1.33.1"]]),
            node_with_images(&[&["r.io/kube-proxy@sha256:ab", "r.io/kube-proxy:v1.34.0"]]),
        ];
        assert_eq!(proxy_version_of_digest(&nodes, "sha256:ab"), None);
    }

    #[test]
    fn a_mirrors_name_for_the_same_tag_is_no_disagreement_and_latest_tells_nothing() {
        let nodes = [
            node_with_images(&[&["r.io/kube-proxy@sha256:ab", "r.io/kube-proxy:latest"]]),
            node_with_images(&[&["m.io/kube-proxy-amd64@sha256:ab", "m.io/kube-proxy-amd64:v1.33.1"]]),
            node_with_images(&[&["r.io/kube-proxy@sha256:ab", "r.io/kube-proxy:v1.33.1"]]),
        ];
        assert_eq!(
            proxy_version_of_digest(&nodes, "sha256:ab").as_deref(),
            Some("v1.33.1")
        );
    }

    #[test]
    fn only_a_tag_of_the_components_own_image_counts() {
        let nodes = [node_with_images(&[&[
            "r.io/x@sha256:ab",
            "r.io/kube-scheduler:v1.33.1",
            "r.io/x:v1.30.0",
        ]])];
        assert_eq!(proxy_version_of_digest(&nodes, "sha256:ab"), None);
    }
}
