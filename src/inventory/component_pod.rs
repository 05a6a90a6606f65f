//! Finds the pods of components by their labels and images, and the container that runs the component.
//! [`image`](super::image) reads the version from the image; `reading` decides whether the pod counts.

use super::command::runs_something_else;
use super::component::{Component, Namespace, Outside};
use super::image::{Reference, Runs, autoscaler_image};
use super::observed::{Meta, ObservedContainer, ObservedPod};

/// Whether a pod may belong to a component. Decoders keep only such pods.
pub(crate) fn may_be_component<'a>(
    namespace: Option<&str>,
    name: &str,
    labels: &[(String, String)],
    mut images: impl Iterator<Item = &'a str>,
    hosted_namespace: Option<&str>,
) -> bool {
    let label = |key: &str| labels.iter().find(|(k, _)| k == key).map(|(_, v)| v.as_str());
    match Namespace::of(namespace, hosted_namespace) {
        Namespace::Elsewhere => false,
        Namespace::Outside => images.any(|image| add_on_of_image(&Reference::parse(image)).is_some()),
        // In these namespaces the name of a container decides as well, which the decoder has not read yet.
        Namespace::OpenShift(_) => !is_installer_or_pruner(name),
        Namespace::Hosted => true,
        Namespace::System => {
            component_by_labels(label).is_some()
                || images.any(|image| Reference::parse(image).runs().is_some())
        }
    }
}

/// The add-on that an image runs, if its name and tag show that and its version. Nothing else counts in other namespaces.
fn add_on_of_image(image: &Reference<'_>) -> Option<Component> {
    let Runs::One(own @ (Component::KubeProxy | Component::CloudControllerManager)) = image.runs()? else {
        return None;
    };
    (image.version().is_some() && image.is_numbered_as_kubernetes(own)).then_some(own)
}

/// The add-on that a container outside the component namespaces runs.
pub(crate) fn add_on_of(container: &ObservedContainer) -> Option<Component> {
    add_on_of_image(&image_reference(container)).filter(|it| !runs_something_else(&container.arguments, *it))
}

/// Whether a container has the image of an add-on, and runs something else.
pub(crate) fn runs_other_program_from_add_on_image(container: &ObservedContainer) -> bool {
    add_on_of_image(&image_reference(container))
        .is_some_and(|it| runs_something_else(&container.arguments, it))
}

/// Whether a pod is a member of the cluster's etcd. A workload's pod with the label `component=etcd`, such as a backup,
/// is not a member.
pub(crate) fn is_etcd(meta: &Meta, hosted_namespace: Option<&str>) -> bool {
    meta.label("component") == Some("etcd")
        && meta.owner.as_ref().is_none_or(|owner| owner.kind == "Node")
        && matches!(
            Namespace::of(meta.namespace.as_deref(), hosted_namespace),
            Namespace::System
        )
}

/// Whether a pod runs no component and is kept only for the check of a risk: cluster-autoscaler or etcd.
pub(crate) fn is_kept_only_for_risk_checks(pod: &ObservedPod) -> bool {
    autoscaler_image(pod).is_some() || is_etcd(&pod.meta, None)
}

/// Whether an OpenShift pod only ran a task for the component. Dozens of them remain after they have ended.
fn is_installer_or_pruner(name: &str) -> bool {
    name.starts_with("installer-") || name.starts_with("revision-pruner-")
}

/// A component that a pod runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Claim<'a> {
    pub component: Component,
    /// The container that runs the component; `None` if the pod lists no containers.
    pub container: Option<&'a ObservedContainer>,
    /// Whether the image is named after the component, or contains all components.
    pub is_named: bool,
}

/// The components that a pod runs: nearly always one, or none for other pods. The pods of hosted control planes may run
/// several.
pub(crate) fn components_run_by<'a>(pod: &'a ObservedPod, hosted_namespace: Option<&str>) -> Vec<Claim<'a>> {
    let meta = &pod.meta;
    match Namespace::of(meta.namespace.as_deref(), hosted_namespace) {
        Namespace::Outside if Outside::of(meta, hosted_namespace).is_some() => {
            let claim_of = |component: Component| {
                let own = pod
                    .containers
                    .iter()
                    .filter(|it| add_on_of(it) == Some(component));
                let container = own.min_by_key(|it| it.name != component.name())?;
                Some(new_claim(component, Some(container)))
            };
            Component::ADD_ONS.into_iter().filter_map(claim_of).collect()
        }
        Namespace::Outside | Namespace::Elsewhere => Vec::new(),
        Namespace::OpenShift(_) if is_installer_or_pruner(&meta.name) => Vec::new(),
        Namespace::OpenShift(component) => container_named_after(pod, component)
            .map(|container| new_claim(component, Some(container)))
            .into_iter()
            .collect(),
        Namespace::System => components_of_system_pod(pod),
        // A kube-proxy in this namespace belongs to another cluster, whose nodes are not read.
        Namespace::Hosted => Component::PODS
            .into_iter()
            .filter(|component| *component != Component::KubeProxy)
            .filter_map(|component| {
                let is_called = pod_names_component(component, &meta.name, |key| meta.label(key));
                // If the image has only a digest, the container's name shows the component, whose unread version must be
                // reported.
                container_running(pod, component, is_called)
                    .or_else(|| {
                        container_named_after(pod, component)
                            .filter(|container| image_reference(container).runs().is_none())
                    })
                    .map(|container| new_claim(component, Some(container)))
            })
            .collect(),
    }
}

/// Each component that one of these pods runs, with that pod.
pub(super) fn pods_with_their_components<'a>(
    pods: &'a [ObservedPod],
    hosted_namespace: Option<&str>,
) -> Vec<(&'a ObservedPod, Claim<'a>)> {
    let own = |pod| {
        components_run_by(pod, hosted_namespace)
            .into_iter()
            .map(move |claim| (pod, claim))
    };
    pods.iter().flat_map(own).collect()
}

fn components_of_system_pod(pod: &ObservedPod) -> Vec<Claim<'_>> {
    let meta = &pod.meta;
    let labelled = component_by_labels(|key| meta.label(key));
    if let Some(ComponentLabel {
        component,
        is_firm: true,
    }) = labelled
    {
        let container = container_running(pod, component, true)
            .or_else(|| container_named_after(pod, component))
            .or_else(|| pod.containers.first());
        return vec![new_claim(component, container)];
    }
    let by_image: Vec<_> = Component::PODS
        .into_iter()
        .filter_map(|component| {
            let is_called = is_named_after(component, &meta.name);
            // No label is on every kube-proxy, and clouds choose their own labels for their managers, so the image
            // decides. A second scheduler runs the same image as the first; its pod's name shows the difference.
            let decides = matches!(
                component,
                Component::KubeProxy | Component::CloudControllerManager
            );
            container_running(pod, component, is_called)
                .filter(|_| is_called || decides)
                .map(|container| new_claim(component, Some(container)))
        })
        .collect();
    match labelled {
        Some(ComponentLabel { component, .. }) if by_image.is_empty() => {
            let container = container_named_after(pod, component).or_else(|| pod.containers.first());
            vec![new_claim(component, container)]
        }
        _ => by_image,
    }
}

/// Whether the name or the labels of a hosted control plane's pod name a component.
fn pod_names_component<'a>(
    component: Component,
    name: &str,
    label: impl Fn(&str) -> Option<&'a str>,
) -> bool {
    name == component.name()
        || is_named_after(component, name)
        || ["component", "k8s-app", "app"]
            .into_iter()
            .any(|key| label(key) == Some(component.name()))
}

fn is_named_after(component: Component, name: &str) -> bool {
    name.strip_prefix(component.name())
        .is_some_and(|rest| rest.starts_with('-'))
}

/// The container whose image runs the component. An image with all components counts if the container has the
/// component's name, or if the pod has it (`is_pod_named_after_it`) and no container has the name of another component.
fn container_running(
    pod: &ObservedPod,
    component: Component,
    is_pod_named_after_it: bool,
) -> Option<&ObservedContainer> {
    let runs = |container: &&ObservedContainer, what: Runs| image_reference(container).runs() == Some(what);
    let own = |container: &&ObservedContainer| runs(container, Runs::One(component));
    let shared = |container: &&ObservedContainer| runs(container, Runs::Shared);
    pod.containers
        .iter()
        .filter(own)
        // If two containers use the same image, the one with the component's name is chosen.
        .max_by_key(|container| {
            (
                container.name == component.name(),
                std::cmp::Reverse(&container.name),
            )
        })
        .or_else(|| {
            pod.containers
                .iter()
                .filter(shared)
                .find(|container| container.name == component.name())
        })
        .or_else(|| {
            let mut shared =
                pod.containers.iter().filter(shared).filter(|container| {
                    Component::named(&container.name).is_none_or(|other| other == component)
                });
            is_pod_named_after_it.then(|| shared.next()).flatten()
        })
}

fn container_named_after(pod: &ObservedPod, component: Component) -> Option<&ObservedContainer> {
    pod.containers
        .iter()
        .find(|container| container.name == component.name())
}

fn new_claim(component: Component, container: Option<&ObservedContainer>) -> Claim<'_> {
    Claim {
        component,
        container,
        is_named: container.is_some_and(|container| image_reference(container).may_run(component)),
    }
}

fn image_reference(container: &ObservedContainer) -> Reference<'_> {
    Reference::parse(container.image.as_deref().unwrap_or_default())
}

/// A label of component pods.
struct LabelRow {
    key: &'static str,
    value: &'static str,
    meaning: Meaning,
}

/// What a label shows about its pod.
#[derive(Clone, Copy)]
enum Meaning {
    /// The label shows that the pod runs this component, whatever its image is.
    Runs(Component),
    /// The label shows that the pod runs this component, unless its image names another one.
    MayRun(Component),
    /// Only the image decides; the label makes it faster to find the pods.
    Nothing,
}

/// The labels of component pods. The first matching row decides ([`component_by_labels`]). The same labels are used to
/// search a large namespace ([`label_selectors`]).
const LABELS: [LabelRow; 18] = [
    label_that_proves_component("component", Component::KubeApiserver),
    label_that_proves_component("component", Component::KubeControllerManager),
    label_that_proves_component("component", Component::KubeScheduler),
    label_that_proves_component("component", Component::CloudControllerManager),
    label_that_proves_component("component", Component::KubeProxy),
    label_that_proves_component("k8s-app", Component::KubeApiserver),
    label_that_proves_component("k8s-app", Component::KubeControllerManager),
    label_that_proves_component("k8s-app", Component::KubeScheduler),
    label_that_proves_component("k8s-app", Component::CloudControllerManager),
    label_that_proves_component("k8s-app", Component::KubeProxy),
    // ACK's and sig-windows' kube-proxies.
    tentative_proxy_label("k8s-app", "kube-proxy-worker"),
    tentative_proxy_label("k8s-app", "kube-proxy-master"),
    tentative_proxy_label("k8s-app", "kube-proxy-windows"),
    // Gardener's kube-proxy, beside `app=kubernetes`.
    tentative_proxy_label("role", "proxy"),
    search_only_label("k8s-app", "aws-cloud-controller-manager"),
    search_only_label("k8s-app", "openstack-cloud-controller-manager"),
    search_only_label("component", "controllermanager"),
    search_only_label("component", "etcd"),
];

const fn label_that_proves_component(key: &'static str, component: Component) -> LabelRow {
    LabelRow {
        key,
        value: component.name(),
        meaning: Meaning::Runs(component),
    }
}

const fn tentative_proxy_label(key: &'static str, value: &'static str) -> LabelRow {
    LabelRow {
        key,
        value,
        meaning: Meaning::MayRun(Component::KubeProxy),
    }
}

const fn search_only_label(key: &'static str, value: &'static str) -> LabelRow {
    LabelRow {
        key,
        value,
        meaning: Meaning::Nothing,
    }
}

/// Label selectors, one for each key. Together they select every pod whose labels show a component, and some pods whose
/// image decides.
pub(crate) fn label_selectors() -> Vec<String> {
    let mut keys: Vec<&str> = LABELS.iter().map(|row| row.key).collect();
    keys.sort_unstable();
    keys.dedup();
    keys.into_iter()
        .map(|key| {
            let values: Vec<_> = LABELS
                .iter()
                .filter(|row| row.key == key)
                .map(|row| row.value)
                .collect();
            format!("{key} in ({})", values.join(","))
        })
        .collect()
}

/// The component that a pod's labels show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ComponentLabel {
    pub(super) component: Component,
    /// Whether the label decides the component even if the image names another one.
    pub(super) is_firm: bool,
}

/// The component that a pod's labels show; `label` returns the value of a key.
pub(super) fn component_by_labels<'a>(label: impl Fn(&str) -> Option<&'a str>) -> Option<ComponentLabel> {
    // Other software uses the label `role` as well.
    let is_others = |row: &LabelRow| row.key == "role" && label("app").is_some_and(|app| app != "kubernetes");
    let row = LABELS
        .iter()
        .find(|row| label(row.key) == Some(row.value) && !is_others(row))?;
    let (component, is_firm) = match row.meaning {
        Meaning::Runs(component) => (component, true),
        Meaning::MayRun(component) => (component, false),
        Meaning::Nothing => return None,
    };
    Some(ComponentLabel { component, is_firm })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::component::COMPONENT_NAMESPACE;
    use crate::inventory::component_pod::may_be_component;

    #[test]
    fn a_pod_that_a_label_alone_makes_a_components_is_selected() {
        for row in &LABELS {
            let labels = [(row.key.to_owned(), row.value.to_owned())];
            let is_kept = may_be_component(
                Some(COMPONENT_NAMESPACE),
                "x",
                &labels,
                ["registry.example/x:v1"].into_iter(),
                None,
            );
            assert_eq!(
                is_kept,
                !matches!(row.meaning, Meaning::Nothing),
                "{}={}",
                row.key,
                row.value
            );
        }
    }

    #[test]
    fn a_selector_names_every_value_of_its_key() {
        let selectors = label_selectors();
        assert_eq!(selectors.len(), 3, "{selectors:?}");
        assert_eq!(selectors[2], "role in (proxy)");
        for row in &LABELS {
            let selects = |selector: &&String| {
                selector.starts_with(&format!("{} in (", row.key)) && selector.contains(row.value)
            };
            assert_eq!(
                selectors.iter().filter(selects).count(),
                1,
                "{}={}",
                row.key,
                row.value
            );
        }
    }
}
