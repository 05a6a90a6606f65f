//! The minor versions of nodes, kube-proxies and control plane pods after the steps so far.

use super::{InstalledMinors, SimulatedCluster};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Instance, Workload};
use crate::plan::steps::Direction;
use crate::platforms::{KubeProxyUpdate, TaskTemplate};

impl SimulatedCluster<'_> {
    /// The minor of the node's kubelet after the plan's steps so far, without what their commands upgrade as a side effect.
    pub(in crate::advice) fn kubelet_minor_after_planned_steps(&self, node: usize) -> Option<Minor> {
        let today = self.node(node).kubelet.version.as_ref().map(Version::minor)?;
        Some(match (self.members[node].moved.planned, self.direction) {
            (None, _) => today,
            (Some(planned), Direction::Up) => planned.max(today),
            (Some(planned), Direction::Down) => planned.min(today),
        })
    }

    /// The node's kube-proxies as far as the plan has moved them, each with its workload.
    pub(in crate::advice) fn kube_proxies_after_planned_steps(
        &self,
        node: usize,
    ) -> impl Iterator<Item = (Option<&Workload>, Minor)> {
        let member = &self.members[node];
        member.proxies.iter().map(|&(workload, today)| {
            let workload = workload.map(|index| &self.workloads[index]);
            let moved = workload.map_or(member.moved, |(_, moved)| *moved);
            (workload.map(|(own, _)| own), moved.planned.unwrap_or(today))
        })
    }

    pub(in crate::advice) fn static_proxy_minors(&self, node: usize) -> impl Iterator<Item = Minor> {
        let proxies = self.kube_proxies_after_planned_steps(node);
        proxies.filter_map(|(workload, minor)| workload.is_none().then_some(minor))
    }

    /// The minor that the node runs after the commands so far: of its kubelet and its static kube-proxies, the one that is
    /// furthest from the target.
    pub(in crate::advice) fn node_minor_after_steps(&self, node: usize) -> Option<Minor> {
        let planned = self.least_far_in_plan_direction(
            self.static_proxy_minors(node)
                .chain([self.kubelet_minor_after_planned_steps(node)?]),
        );
        self.members[node].moved.carried.map_or(planned, |carried| {
            self.furthest_in_plan_direction(planned.into_iter().chain([carried]))
        })
    }

    /// Whether the node's kube-proxy belongs to its pool, and changes with it.
    pub(in crate::advice) fn kube_proxy_changes_with_pool(&self, node: usize) -> bool {
        matches!(self.platform.kube_proxy, KubeProxyUpdate::WithPool)
            && self.upgrade_group_name(node).is_some()
    }

    /// The minor of the node's kube-proxy after the commands so far. Of several, the one furthest from the target counts.
    pub(in crate::advice) fn kube_proxy_minor_on(&self, node: usize) -> Option<Minor> {
        let member = &self.members[node];
        let is_with_node = self.kube_proxy_changes_with_pool(node);
        let proxies = member
            .proxies
            .iter()
            .zip(self.kube_proxies_after_planned_steps(node));
        self.least_far_in_plan_direction(proxies.map(|(&(workload, _), (_, planned))| {
            let carried = match workload {
                Some(index) if !is_with_node => self.workloads[index].1.carried,
                _ => member
                    .moved
                    .carried
                    .max(member.moved.planned.filter(|_| is_with_node)),
            };
            carried.map_or(planned, |carried| carried.max(planned))
        }))
    }

    /// The minor, after the steps so far, of the control plane pod on this node that is furthest from the target. `None` if
    /// no pod was found, or while the control plane lacks the patch that `--target` names.
    pub(in crate::advice) fn control_plane_minor_on(&self, node: usize) -> Option<Minor> {
        let instances = self.inventory.instances.iter();
        let instances = instances.filter(|it| it.component != Component::CloudControllerManager);
        let own = instances.filter(|it| it.node.as_ref() == Some(&self.node(node).name));
        // No wait for the patch can hold there before a later step.
        let today = self
            .least_far_in_plan_direction(own.filter_map(Instance::effective))
            .filter(|_| !self.control_plane_lacks_patch)?;
        Some(self.control_plane_pod_minor_after_steps(today))
    }

    /// Where the steps so far have taken a pod of the control plane that runs this minor today.
    pub(in crate::advice) fn control_plane_pod_minor_after_steps(&self, today: Minor) -> Minor {
        let is_raised = Apiservers::of(self.inventory).is_none_or(|it| it.lo < self.control_plane);
        let steps = self.repaired.max(is_raised.then_some(self.control_plane));
        steps.map_or(today, |minor| minor.max(today))
    }

    /// Whether a minor or a release is at `to` or beyond it, in the direction of the plan.
    pub(in crate::advice) fn has_reached<V: Ord + Copy>(&self, current: V, to: V) -> bool {
        match self.direction {
            Direction::Up => current >= to,
            Direction::Down => current <= to,
        }
    }

    pub(in crate::advice) fn node_has_not_reached(&self, node: usize, to: Minor) -> bool {
        self.node_minor_after_steps(node)
            .is_some_and(|minor| !self.has_reached(minor, to))
            || self.node_lacks_target_patch(node, to)
    }

    /// The one of these minors that has come furthest in the direction of the plan.
    pub(in crate::advice) fn furthest_in_plan_direction(
        &self,
        minors: impl Iterator<Item = Minor>,
    ) -> Option<Minor> {
        match self.direction {
            Direction::Up => minors.max(),
            Direction::Down => minors.min(),
        }
    }

    /// The lowest of these minors or releases in an upgrade, and the highest in a rollback.
    pub(in crate::advice) fn least_far_in_plan_direction<V: Ord>(
        &self,
        minors: impl Iterator<Item = V>,
    ) -> Option<V> {
        match self.direction {
            Direction::Up => minors.min(),
            Direction::Down => minors.max(),
        }
    }

    /// Whether the nodes run the minor that the control plane runs today.
    pub(in crate::advice) fn are_at_todays_control_plane_minor(&self, nodes: &[usize]) -> bool {
        let instances = self.inventory.instances.iter();
        let today = instances.filter_map(Instance::effective).max();
        nodes
            .iter()
            .all(|&node| self.kubelet_minor_after_planned_steps(node) >= today)
    }

    /// Whether an earlier command has already taken the node to `to`, ahead of the plan.
    pub(in crate::advice) fn reached_minor_as_side_effect(&self, node: usize, to: Minor) -> bool {
        let carried = self.members[node].moved.carried;
        carried.is_some_and(|minor| self.has_reached(minor, to))
    }

    pub(in crate::advice) fn has_changed_version(&self, node: usize) -> bool {
        let InstalledMinors { planned, carried } = self.members[node].moved;
        planned.or(carried).is_some()
    }

    /// Whether the node's kubelet is older than `minor` today, and runs it or a newer one after the steps so far.
    pub(in crate::advice) fn was_upgraded_to_or_past(&self, node: usize, minor: Minor) -> bool {
        self.node(node).kubelet_minor() < Some(minor) && self.node_minor_after_steps(node) >= Some(minor)
    }

    /// Whether the platform's command sets one version for the whole cluster, and so would downgrade a control plane
    /// component that is newer than `to`.
    pub(in crate::advice) fn would_downgrade_control_plane(&self, to: Minor) -> bool {
        let instances = self.inventory.instances.iter();
        let mut own = instances.filter(|it| it.component != Component::CloudControllerManager);
        self.platform.habits.sets_one_version && own.any(|it| it.binary() > Some(to))
    }

    /// The template for upgrading this node to `to` by hand, if its usual tool can only install the control plane's later
    /// version.
    pub(in crate::advice) fn manual_template_if_tool_overshoots(
        &self,
        node: usize,
        to: Minor,
    ) -> Option<&'static TaskTemplate> {
        self.upgrader(node)
            .stranded
            .filter(|_| self.would_downgrade_control_plane(to))
    }

    /// Records that the plan has moved these nodes.
    pub(in crate::advice) fn record_planned_node_version(&mut self, nodes: &[usize], to: Minor) {
        for &node in nodes {
            self.members[node].moved.planned = Some(to);
        }
    }

    /// Records that a command has moved these nodes, whatever the plan says.
    pub(in crate::advice) fn record_node_version_as_side_effect(&mut self, nodes: &[usize], to: Minor) {
        for &node in nodes {
            if !self.reached_minor_as_side_effect(node, to) {
                self.members[node].moved.carried = Some(to);
            }
        }
    }

    pub(in crate::advice) fn record_planned_workload_version(&mut self, workloads: &[Workload], to: Minor) {
        let own = self.workloads.iter_mut();
        for (_, moved) in own.filter(|(workload, _)| workloads.contains(workload)) {
            moved.planned = Some(to);
        }
    }

    /// Records that a command has moved the DaemonSet `kube-proxy`.
    pub(in crate::advice) fn record_kube_proxy_version_as_side_effect(&mut self, to: Minor) {
        let own = self.workloads.iter_mut();
        for (_, moved) in own.filter(|(workload, _)| workload.is_daemon_set_named_in(&["kube-proxy"])) {
            moved.carried = Some(to);
        }
    }
}
