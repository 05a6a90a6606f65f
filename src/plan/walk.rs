//! The cluster after the first steps of a plan. This only applies the steps; `check` decides whether they are allowed.

use super::steps::{Step, StepKind};
use crate::inventory::assumption::{Assumed, SimulatedUpgrade, inventory_after_upgrades};
use crate::inventory::component::Component;
use crate::inventory::{InstanceSource, Inventory};
use crate::platforms;

/// The inventory after these steps, in their order.
pub fn after(inventory: Inventory, steps: &[Step]) -> Inventory {
    if steps.is_empty() {
        return inventory;
    }
    // A cloud-controller-manager with its own version numbers does not follow the minors of Kubernetes.
    let managers: Vec<Component> = Component::MANAGERS
        .into_iter()
        .filter(|component| {
            let mut own = inventory.instances.iter().filter(|it| it.component == *component);
            own.any(|instance| instance.judged && instance.from != InstanceSource::Assumed)
                && platforms::as_platform_chosen_cloud_manager(*component, &inventory).is_none()
        })
        .collect();
    let moves = steps
        .iter()
        .flat_map(|step| version_changes_of_step(step, &managers));
    inventory_after_upgrades(inventory, moves)
}

fn version_changes_of_step<'a>(
    step: &'a Step,
    managers_following_apiserver: &[Component],
) -> Vec<SimulatedUpgrade<'a>> {
    let to = step.to;
    let proxies = SimulatedUpgrade::Workloads(&step.workloads, to);
    // In a rollback the hop names the kube-apiserver, because the managers have gone before.
    let managers = managers_following_apiserver
        .iter()
        .filter(|_| step.component.is_none());
    let managers =
        managers.filter(|it| step.raises_apiserver_minor() || **it != Component::CloudControllerManager);
    let control_plane = managers.map(|component| SimulatedUpgrade::Component(*component, to));
    match step.kind {
        StepKind::Hop => std::iter::once(SimulatedUpgrade::Component(Component::KubeApiserver, to))
            .chain(control_plane)
            .chain([SimulatedUpgrade::Nodes(&step.nodes, to), proxies])
            .collect(),
        StepKind::Emulation => std::iter::once(SimulatedUpgrade::Component(Component::KubeApiserver, to))
            .chain(control_plane)
            .collect(),
        StepKind::ControlPlane => match step.component {
            Some(component) => vec![SimulatedUpgrade::Component(component, to), proxies],
            None => control_plane.chain([proxies]).collect(),
        },
        StepKind::Kubelets => vec![SimulatedUpgrade::Nodes(&step.nodes, to)],
        StepKind::KubeProxy => vec![proxies],
    }
}

/// Lists the version that each step sets, marked as assumed and not read from the cluster. It is for a report about the
/// cluster as it would be after these steps.
pub fn assumed(steps: &[Step]) -> Vec<Assumed> {
    let assumed = |step: &Step| {
        let (selector, nodes) = match step.kind {
            StepKind::Hop | StepKind::Emulation => (Component::KubeApiserver, &step.nodes),
            StepKind::ControlPlane => (
                step.component.unwrap_or(Component::KubeControllerManager),
                &step.nodes,
            ),
            StepKind::Kubelets => (Component::Kubelet, &step.nodes),
            StepKind::KubeProxy => (Component::KubeProxy, &step.kube_proxy_of),
        };
        Assumed {
            selector: format!("{selector} (step {} of the plan)", step.number),
            minor: step.to,
            nodes: nodes.to_vec(),
        }
    };
    steps.iter().map(assumed).collect()
}
