//! Finds the component pods, decides for each whether it counts, and reads the version from its image. The tag for a
//! digest comes from the nodes' lists of images.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use foldhash::HashSet;

use super::emulation::{self, EmulationFlag};
use super::own_proxies::{KubeSystemProxies, is_of_daemon_set_in_other_namespace};
use crate::inventory::cluster::{SetAside, WhySetAside};
use crate::inventory::component::{Component, Outside};
use crate::inventory::component_pod::Claim;
use crate::inventory::gap::{UnreadPod, WhyUnread};
use crate::inventory::health::Unwell;
use crate::inventory::image::{Reference, Runs};
use crate::inventory::labels;
use crate::inventory::node::{KubeProxy, ProxyUnit, Unread};
use crate::inventory::observed::{Meta, ObservedContainer, ObservedNode, ObservedPod, non_empty};
use crate::inventory::version::Version;

/// A component in a pod that was not set aside, with the version that its image shows.
#[derive(Debug)]
pub(super) struct CountedPod<'a> {
    pub(super) pod: &'a ObservedPod,
    pub(super) claim: Claim<'a>,
    /// The version, or why it is unread.
    pub(super) version: Result<Version, WhyUnread>,
    /// Whether the component's image has the version numbers of Kubernetes.
    pub(super) is_kubernetes: bool,
    /// The version of a container that has not run yet, and that nothing keeps from starting.
    starting: Option<Version>,
}

impl CountedPod<'_> {
    pub(super) fn node(&self) -> Option<&str> {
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
    pub(super) fn emulation(&self) -> EmulationFlag {
        match (self.claim.component, self.claim.container) {
            (Component::KubeProxy, _) | (_, None) => EmulationFlag::Nothing,
            (_, Some(container)) => emulation::find_emulation_flag(container.words()),
        }
    }

    /// The pod with its unread version; `None` if the version is read, or is not one of Kubernetes.
    pub(super) fn unread_pod(&self) -> Option<UnreadPod> {
        let why = match self.version {
            _ if !self.is_kubernetes => return None,
            Err(why) => why,
            Ok(_) if self.emulation() == EmulationFlag::Unread => WhyUnread::Emulation,
            Ok(_) => return None,
        };
        Some(unread_pod(self.pod, &self.claim, why))
    }

    /// The pod with its unread emulation, if its version is known from another source.
    pub(super) fn as_unread_if_emulation_unknown(&self) -> Option<UnreadPod> {
        (self.emulation() == EmulationFlag::Unread)
            .then(|| unread_pod(self.pod, &self.claim, WhyUnread::Emulation))
    }

    pub(super) fn kube_proxy(&self) -> KubeProxy {
        KubeProxy {
            pod: self.pod.meta.name.clone(),
            node: self.node().map(str::to_owned),
            version: self.version.as_ref().ok().cloned(),
            unread: self.unread_pod().map(|unread| {
                if unread.required {
                    Unread::Required
                } else {
                    Unread::Optional
                }
            }),
            starting: self.starting.clone(),
            image: self.image().map(str::to_owned),
            unit: match &self.pod.meta.owner {
                _ if is_static(&self.pod.meta) => ProxyUnit::Static,
                _ if let Some(own) = Outside::of(&self.pod.meta, None) => ProxyUnit::Outside(own),
                Some(owner) => ProxyUnit::Workload(owner.clone()),
                None => ProxyUnit::Lone,
            },
        }
    }
}

#[derive(Debug, Default)]
pub(super) struct Pods<'a> {
    pub(super) counting: Vec<CountedPod<'a>>,
    /// The component pods that are not judged, with the reason.
    pub(super) set_aside: Vec<SetAside>,
    /// kube-proxies that have ended. Some nodes may have no other.
    pub(super) ended_proxies: Vec<UnreadPod>,
}

/// Divides the component pods into those that are judged and those that are set aside.
pub(super) fn classify_pods<'a>(
    claimed: &[(&'a ObservedPod, Claim<'a>)],
    digests: &Digests<'_>,
    virtual_nodes: &BTreeSet<&str>,
    operators: &BTreeSet<Component>,
    own_proxies: &LazyCell<KubeSystemProxies<'a>, impl FnOnce() -> KubeSystemProxies<'a>>,
) -> Pods<'a> {
    let mut pods = Pods::default();
    let mut alive = Vec::with_capacity(claimed.len());
    for &(pod, claim) in claimed {
        let state = RunState::of(pod, claim.container);
        let is_virtual = non_empty(pod.node.as_deref()).is_some_and(|node| virtual_nodes.contains(node));
        let why = if is_virtual {
            Some(WhySetAside::OnVirtualNode)
        } else if claim.component == Component::KubeProxy
            && is_of_daemon_set_in_other_namespace(pod)
            && own_proxies.has_one_on_node_of(pod)
        {
            Some(WhySetAside::SecondProxy)
        } else if state == RunState::Ended {
            if claim.component == Component::KubeProxy {
                pods.ended_proxies.push(unread_pod(pod, &claim, WhyUnread::Ended));
            }
            Some(WhySetAside::Ended)
        } else if state == RunState::Unscheduled {
            Some(WhySetAside::Unscheduled)
        } else if is_in_openshift_namespace(pod) && operators.contains(&claim.component) {
            Some(WhySetAside::OperatorReports)
        } else {
            None
        };
        match why {
            Some(why) => pods.set_aside.push(set_aside_entry(pod, &claim, why)),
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
                .push(set_aside_entry(pod, &claim, WhySetAside::Replaced));
        } else {
            pods.counting.push(read_counted_pod(pod, claim, state, digests));
        }
    }
    pods
}

fn read_counted_pod<'a>(
    pod: &'a ObservedPod,
    claim: Claim<'a>,
    state: RunState,
    digests: &Digests<'_>,
) -> CountedPod<'a> {
    let reference = Reference::parse(container_image(&claim).unwrap_or_default());
    let cannot_pull = claim
        .container
        .and_then(|it| Unwell::of(pod, it))
        .is_some_and(|it| it.cannot_pull());
    let is_starting = state == RunState::NeverRun && !pod.meta.deleting && !cannot_pull;
    CountedPod {
        pod,
        claim,
        starting: is_starting
            .then(|| container_version(pod, &claim, digests).ok())
            .flatten(),
        version: if state == RunState::NeverRun {
            Err(WhyUnread::NeverRan)
        } else {
            container_version(pod, &claim, digests)
        },
        is_kubernetes: reference.is_numbered_as_kubernetes(claim.component),
    }
}

/// The version of the component's container, or why it is unread.
fn container_version(
    pod: &ObservedPod,
    claim: &Claim<'_>,
    digests: &Digests<'_>,
) -> Result<Version, WhyUnread> {
    let container = claim.container.ok_or(WhyUnread::NoImage)?;
    let text = non_empty(container.image.as_deref()).ok_or(WhyUnread::NoImage)?;
    let reference = Reference::parse(text);
    let mut statuses = (pod.statuses.iter().flatten()).filter(|status| status.name == container.name);
    if claim.is_named
        && let Some(version) = reference.version()
    {
        // If a reference has a digest, the runtime ignores its tag. The container's status and the Nodes show the tag
        // that belongs to the digest.
        let running = statuses
            .find(|status| status.running && reference.digest.is_some())
            .and_then(|status| Some(Reference::parse(status.image.as_deref()?)))
            .filter(|image| image.may_run(claim.component))
            .and_then(|image| image.version());
        let listed = (reference.digest.into_iter())
            .flat_map(|digest| digests.versions_in_tags(digest, claim.component));
        return Ok(version_overriding_tag(&version, running.as_ref(), listed.collect()).unwrap_or(version));
    }
    // If the spec has no digest, the runtime reports the one that it pulled.
    let pulled = statuses.filter_map(|status| Reference::parse(status.image_id.as_deref()?).digest);
    reference
        .digest
        .into_iter()
        .chain(pulled)
        .find_map(|digest| digests.version_of(digest, claim.component))
        .ok_or(match (claim.is_named, reference.tag, reference.digest) {
            (_, None, Some(_)) => WhyUnread::ByDigest,
            (false, _, _) => WhyUnread::OtherName,
            (true, None, None) => WhyUnread::NoTag,
            (true, Some(_), _) => WhyUnread::NotAVersion,
        })
}

/// The version that overrides the tag of an image that is also pinned by digest: that of the running container, or the
/// oldest of `digest_versions`, which the Nodes list for the digest.
fn version_overriding_tag(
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

fn container_image<'a>(claim: &Claim<'a>) -> Option<&'a str> {
    non_empty(claim.container?.image.as_deref())
}

fn unread_pod(pod: &ObservedPod, claim: &Claim<'_>, why: WhyUnread) -> UnreadPod {
    let is_optional = match claim.component {
        Component::CloudControllerManager => true,
        Component::KubeProxy => match why {
            WhyUnread::NeverRan | WhyUnread::Ended => true,
            WhyUnread::NoImage => false,
            // A vendor's image of another name never shows a version.
            _ => !claim.is_named,
        },
        _ => false,
    };
    UnreadPod {
        component: claim.component,
        namespace: non_empty(pod.meta.namespace.as_deref()).map(str::to_owned),
        pod: pod.meta.name.clone(),
        node: non_empty(pod.node.as_deref()).map(str::to_owned),
        container: claim.container.map(|container| container.name.clone()),
        image: container_image(claim).map(str::to_owned),
        why,
        required: !is_optional,
    }
}

fn set_aside_entry(pod: &ObservedPod, claim: &Claim<'_>, why: WhySetAside) -> SetAside {
    SetAside {
        component: claim.component,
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

/// The state of a container, by the status of its pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RunState {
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
    /// The state of this container of the pod.
    pub(super) fn of(pod: &ObservedPod, container: Option<&ObservedContainer>) -> Self {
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
fn is_static(meta: &Meta) -> bool {
    meta.has_annotation(labels::MIRROR)
        || meta.owner.as_ref().is_some_and(|owner| owner.kind == "Node")
        || meta
            .annotations
            .iter()
            .any(|(key, value)| key == labels::CONFIG_SOURCE && matches!(value.as_str(), "file" | "http"))
}

/// The versions in the tags of an image, each with what an image of that name runs.
type Tags = Rc<[(Runs, Version)]>;

/// The digests in the image lists of all nodes.
#[derive(Debug, Default)]
pub(super) struct Digests<'a> {
    by_digest: BTreeMap<&'a str, Vec<Tags>>,
}

impl<'a> Digests<'a> {
    pub(super) fn of(nodes: &'a [ObservedNode]) -> Self {
        let mut by_digest: BTreeMap<&str, Vec<Tags>> = BTreeMap::new();
        let images: BTreeSet<&Vec<String>> = nodes.iter().flat_map(|node| &node.images).collect();
        for image in images {
            let references = || image.iter().map(|name| Reference::parse(name));
            let tags: Tags = references()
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
            .filter(move |(runs, _)| [Runs::One(component), Runs::Shared].contains(runs))
            .map(|(_, version)| version)
    }

    /// The version of `component` for a digest, if all its tags name the same release.
    pub(super) fn version_of(&self, digest: &str, component: Component) -> Option<Version> {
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
        Digests::of(nodes)
            .version_of(digest, Component::KubeProxy)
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
