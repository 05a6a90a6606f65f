//! Finds the pods of components by their labels and images, and the container that runs the component.
//! [`image`](super::image) reads the version from the image; `reading` decides whether the pod counts.

use super::command::runs_other_program_than;
use super::component::{Component, DaemonSetOutsideKubeSystem, NamespaceKind};
use super::image::{ImageContent, ImageReference};
use super::observed::{ObservedContainer, ObservedPod};

/// Whether a pod may run a Kubernetes component, going by its namespace, name, labels and images. Other pods are dropped
/// while a list is decoded.
pub(crate) fn may_be_component_pod<'a>(
    namespace: Option<&str>,
    name: &str,
    labels: &[(String, String)],
    mut images: impl Iterator<Item = &'a str>,
    hosted_namespace: Option<&str>,
) -> bool {
    let label = |key: &str| labels.iter().find(|(k, _)| k == key).map(|(_, v)| v.as_str());
    match NamespaceKind::of(namespace, hosted_namespace) {
        NamespaceKind::Elsewhere => false,
        NamespaceKind::Outside => {
            images.any(|image| proxy_or_cloud_manager_in_image(&ImageReference::parse(image)).is_some())
        }
        // In these namespaces the name of a container decides as well, which the decoder has not read yet.
        NamespaceKind::OpenShift(_) => !is_openshift_installer_or_pruner(name),
        NamespaceKind::Hosted => true,
        NamespaceKind::System => {
            component_by_labels(label).is_some()
                || images.any(|image| ImageReference::parse(image).runs().is_some())
        }
    }
}

/// kube-proxy or cloud-controller-manager, if the image's name shows one of them and its tag is a Kubernetes version.
/// Outside the namespaces of the control plane, no other image counts as a component.
fn proxy_or_cloud_manager_in_image(image: &ImageReference<'_>) -> Option<Component> {
    proxy_or_cloud_manager_in_image_name(image).filter(|_| image.version().is_some())
}

fn proxy_or_cloud_manager_in_image_name(image: &ImageReference<'_>) -> Option<Component> {
    let ImageContent::One(own @ (Component::KubeProxy | Component::CloudControllerManager)) = image.runs()?
    else {
        return None;
    };
    image.is_tagged_with_kubernetes_versions(own).then_some(own)
}

/// kube-proxy or cloud-controller-manager, if this container has the image of one and its command runs nothing else. This
/// test is for pods outside kube-system.
pub(crate) fn proxy_or_cloud_manager_run_by(container: &ObservedContainer) -> Option<Component> {
    proxy_or_cloud_manager_in_image(&image_reference(container))
        .filter(|it| !runs_other_program_than(&container.arguments, *it))
}

/// The same as [`proxy_or_cloud_manager_run_by`], but the image need not show a version. This test is for the template of a
/// DaemonSet, whose older pods may show one.
pub(crate) fn proxy_or_cloud_manager_named_by(container: &ObservedContainer) -> Option<Component> {
    proxy_or_cloud_manager_in_image_name(&image_reference(container))
        .filter(|it| !runs_other_program_than(&container.arguments, *it))
}

/// Whether a container has the image of kube-proxy or of a cloud-controller-manager, but its command runs another
/// program.
pub(crate) fn runs_other_program_in_component_image(container: &ObservedContainer) -> bool {
    proxy_or_cloud_manager_in_image(&image_reference(container))
        .is_some_and(|it| runs_other_program_than(&container.arguments, it))
}

/// Whether an OpenShift pod only ran a task for the component. Dozens of them remain after they have ended.
fn is_openshift_installer_or_pruner(pod_name: &str) -> bool {
    pod_name.starts_with("installer-") || pod_name.starts_with("revision-pruner-")
}

/// A component that a pod runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ComponentInPod<'a> {
    pub component: Component,
    /// The container that runs the component; `None` if the pod lists no containers.
    pub container: Option<&'a ObservedContainer>,
    /// Whether the image is named after the component, or contains all components.
    pub is_named: bool,
}

/// The components that a pod runs: nearly always one, or none for other pods. The pods of hosted control planes may run
/// several.
pub(crate) fn components_run_by<'a>(
    pod: &'a ObservedPod,
    hosted_namespace: Option<&str>,
) -> Vec<ComponentInPod<'a>> {
    let meta = &pod.meta;
    match NamespaceKind::of(meta.namespace.as_deref(), hosted_namespace) {
        NamespaceKind::Outside
            if DaemonSetOutsideKubeSystem::owning_pod(meta, hosted_namespace).is_some() =>
        {
            let claim_of = |component: Component| {
                let own = pod
                    .containers
                    .iter()
                    .filter(|it| proxy_or_cloud_manager_run_by(it) == Some(component));
                let container = own.min_by_key(|it| it.name != component.name())?;
                Some(component_in_container(component, Some(container)))
            };
            Component::ADD_ONS.into_iter().filter_map(claim_of).collect()
        }
        NamespaceKind::Outside | NamespaceKind::Elsewhere => Vec::new(),
        NamespaceKind::OpenShift(_) if is_openshift_installer_or_pruner(&meta.name) => Vec::new(),
        NamespaceKind::OpenShift(component) => container_named_after(pod, component)
            .map(|container| component_in_container(component, Some(container)))
            .into_iter()
            .collect(),
        NamespaceKind::System => components_of_kube_system_pod(pod),
        // A kube-proxy in this namespace belongs to another cluster, whose nodes are not read.
        NamespaceKind::Hosted => Component::PODS
            .into_iter()
            .filter(|component| *component != Component::KubeProxy)
            .filter_map(|component| {
                let is_called =
                    pod_name_or_labels_show_component(component, &meta.name, |key| meta.label(key));
                // If the image has only a digest, the container's name shows the component, whose unread version must be
                // reported.
                container_that_runs_component(pod, component, is_called)
                    .or_else(|| {
                        container_named_after(pod, component)
                            .filter(|container| image_reference(container).runs().is_none())
                    })
                    .map(|container| component_in_container(component, Some(container)))
            })
            .collect(),
    }
}

/// Each component that one of these pods runs, with that pod.
pub(super) fn pods_with_their_components<'a>(
    pods: &'a [ObservedPod],
    hosted_namespace: Option<&str>,
) -> Vec<(&'a ObservedPod, ComponentInPod<'a>)> {
    let own = |pod| {
        components_run_by(pod, hosted_namespace)
            .into_iter()
            .map(move |claim| (pod, claim))
    };
    pods.iter().flat_map(own).collect()
}

fn components_of_kube_system_pod(pod: &ObservedPod) -> Vec<ComponentInPod<'_>> {
    let meta = &pod.meta;
    let labelled = component_by_labels(|key| meta.label(key));
    if let Some(ComponentLabel {
        component,
        is_firm: true,
    }) = labelled
    {
        let container = container_that_runs_component(pod, component, true)
            .or_else(|| container_named_after(pod, component))
            .or_else(|| pod.containers.first());
        return vec![component_in_container(component, container)];
    }
    let by_image: Vec<_> = Component::PODS
        .into_iter()
        .filter_map(|component| {
            let is_called = is_pod_named_after(component, &meta.name);
            // No label is on every kube-proxy, and clouds choose their own labels for their managers, so the image
            // decides. A second scheduler runs the same image as the first; its pod's name shows the difference.
            let decides = matches!(
                component,
                Component::KubeProxy | Component::CloudControllerManager
            );
            container_that_runs_component(pod, component, is_called)
                .filter(|_| is_called || decides)
                .map(|container| component_in_container(component, Some(container)))
        })
        .collect();
    match labelled {
        Some(ComponentLabel { component, .. }) if by_image.is_empty() => {
            let container = container_named_after(pod, component).or_else(|| pod.containers.first());
            vec![component_in_container(component, container)]
        }
        _ => by_image,
    }
}

/// Whether the name or the labels of a hosted control plane's pod name a component.
fn pod_name_or_labels_show_component<'a>(
    component: Component,
    pod_name: &str,
    label_value_of: impl Fn(&str) -> Option<&'a str>,
) -> bool {
    pod_name == component.name()
        || is_pod_named_after(component, pod_name)
        || ["component", "k8s-app", "app"]
            .into_iter()
            .any(|key| label_value_of(key) == Some(component.name()))
}

fn is_pod_named_after(component: Component, pod_name: &str) -> bool {
    pod_name
        .strip_prefix(component.name())
        .is_some_and(|rest| rest.starts_with('-'))
}

/// The container whose image runs the component. An image with all components counts if the container has the component's
/// name, or if the pod has it (`is_pod_named_after_component`) and no container has the name of another component.
fn container_that_runs_component(
    pod: &ObservedPod,
    component: Component,
    is_pod_named_after_component: bool,
) -> Option<&ObservedContainer> {
    let runs =
        |container: &&ObservedContainer, what: ImageContent| image_reference(container).runs() == Some(what);
    let own = |container: &&ObservedContainer| runs(container, ImageContent::One(component));
    let shared = |container: &&ObservedContainer| runs(container, ImageContent::AllComponents);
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
            is_pod_named_after_component.then(|| shared.next()).flatten()
        })
}

fn container_named_after(pod: &ObservedPod, component: Component) -> Option<&ObservedContainer> {
    pod.containers
        .iter()
        .find(|container| container.name == component.name())
}

fn component_in_container(component: Component, container: Option<&ObservedContainer>) -> ComponentInPod<'_> {
    ComponentInPod {
        component,
        container,
        is_named: container.is_some_and(|container| image_reference(container).may_run(component)),
    }
}

fn image_reference(container: &ObservedContainer) -> ImageReference<'_> {
    ImageReference::parse(container.image.as_deref().unwrap_or_default())
}

/// A pod label, and what it shows about the component that the pod runs.
struct PodLabelRule {
    key: &'static str,
    value: &'static str,
    meaning: LabelMeaning,
}

/// What a label shows about its pod.
#[derive(Clone, Copy)]
enum LabelMeaning {
    /// The label shows that the pod runs this component, whatever its image is.
    Runs(Component),
    /// The label shows that the pod runs this component, unless its image names another one.
    MayRun(Component),
    /// The label proves nothing, and only the image decides. The label is used in list requests, to find the pods faster.
    Nothing,
}

/// The labels that component pods have. The first entry that matches a pod decides its component
/// ([`component_by_labels`]). The same labels are used to search a large namespace ([`component_pod_label_selectors`]).
const LABELS: [PodLabelRule; 18] = [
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
    label_that_suggests_kube_proxy("k8s-app", "kube-proxy-worker"),
    label_that_suggests_kube_proxy("k8s-app", "kube-proxy-master"),
    label_that_suggests_kube_proxy("k8s-app", "kube-proxy-windows"),
    // Gardener's kube-proxy, beside `app=kubernetes`.
    label_that_suggests_kube_proxy("role", "proxy"),
    label_only_for_listing_pods("k8s-app", "aws-cloud-controller-manager"),
    label_only_for_listing_pods("k8s-app", "openstack-cloud-controller-manager"),
    label_only_for_listing_pods("component", "controllermanager"),
    label_only_for_listing_pods("component", "etcd"),
];

const fn label_that_proves_component(key: &'static str, component: Component) -> PodLabelRule {
    PodLabelRule {
        key,
        value: component.name(),
        meaning: LabelMeaning::Runs(component),
    }
}

const fn label_that_suggests_kube_proxy(key: &'static str, value: &'static str) -> PodLabelRule {
    PodLabelRule {
        key,
        value,
        meaning: LabelMeaning::MayRun(Component::KubeProxy),
    }
}

const fn label_only_for_listing_pods(key: &'static str, value: &'static str) -> PodLabelRule {
    PodLabelRule {
        key,
        value,
        meaning: LabelMeaning::Nothing,
    }
}

/// Label selectors for listing component pods, one for each label key. Together they select every pod whose labels show a
/// component, and some pods that only their image can identify.
pub(crate) fn component_pod_label_selectors() -> Vec<String> {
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

/// The component that a pod's labels show; `label_value_of` returns the value of a key.
pub(super) fn component_by_labels<'a>(
    label_value_of: impl Fn(&str) -> Option<&'a str>,
) -> Option<ComponentLabel> {
    // Other software uses the label `role` as well.
    let is_others = |row: &PodLabelRule| {
        row.key == "role" && label_value_of("app").is_some_and(|app| app != "kubernetes")
    };
    let row = LABELS
        .iter()
        .find(|row| label_value_of(row.key) == Some(row.value) && !is_others(row))?;
    let (component, is_firm) = match row.meaning {
        LabelMeaning::Runs(component) => (component, true),
        LabelMeaning::MayRun(component) => (component, false),
        LabelMeaning::Nothing => return None,
    };
    Some(ComponentLabel { component, is_firm })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::component::COMPONENT_NAMESPACE;
    use crate::inventory::component_pod::may_be_component_pod;

    #[test]
    fn a_pod_that_a_label_alone_makes_a_components_is_selected() {
        for row in &LABELS {
            let labels = [(row.key.to_owned(), row.value.to_owned())];
            let is_kept = may_be_component_pod(
                Some(COMPONENT_NAMESPACE),
                "x",
                &labels,
                ["registry.example/x:v1"].into_iter(),
                None,
            );
            assert_eq!(
                is_kept,
                !matches!(row.meaning, LabelMeaning::Nothing),
                "{}={}",
                row.key,
                row.value
            );
        }
    }

    #[test]
    fn a_selector_names_every_value_of_its_key() {
        let selectors = component_pod_label_selectors();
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
