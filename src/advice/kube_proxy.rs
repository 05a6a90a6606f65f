//! The task of a step that updates a kube-proxy workload.

use super::cluster::SimulatedCluster;
use super::deadline::StepDeadlines;
use super::draft::TaskDraft;
use super::model::{Subject, Task};
use super::script::RunbookWriter;
use super::wait::WaitCommands;
use super::{apiservers_first, procedure, release};
use crate::inventory::component::DaemonSetOutsideKubeSystem;
use crate::inventory::image::ImageReference;
use crate::inventory::{ProxyUpgradeUnit, Workload};
use crate::plan::steps::{Direction, Step};
use crate::platforms::{KubeProxyUpdate, TaskScope, TaskTemplate, general};

/// The task that updates the kube-proxy workload with pods on `nodes`, and the nodes that the task also replaces. The
/// update is recorded in `cluster`.
pub(super) fn kube_proxy_task_and_replaced_nodes(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    deadlines: &StepDeadlines<'_>,
    nodes: &[usize],
) -> (Task, Vec<usize>) {
    let (step, to) = (deadlines.step, deadlines.step.to);
    let name = step
        .workload()
        .map_or_else(|| "kube-proxy".to_owned(), ToString::to_string);
    let mut draft = TaskDraft::new(
        kube_proxy_update_template(cluster, step, nodes),
        Subject::Workload(name),
        to,
    );
    draft.is_by_minor = true;
    draft.newest = release::newest_of_minor(cluster.control_plane_releases(), to);
    draft.moves = Some(deadlines.pool_upgrade_with_deadline(cluster, nodes));
    draft
        .placeholders
        .push(("control-plane", cluster.control_plane.to_string()));
    procedure::add_platform_details_to_kube_proxy_task(&mut draft, script);
    let mut replaced = Vec::new();
    let is_up = cluster.direction == Direction::Up;
    if is_up
        && draft.template.reach != TaskScope::Nothing
        && workload_outside_kube_system(step).is_none()
        && kube_proxy_changes_with_pool(cluster, nodes)
    {
        let group = cluster.upgrade_group_name(nodes[0]).unwrap_or_default();
        draft
            .placeholders
            .push(("group", script.name_as_shell_word(group)));
        replaced.extend(
            nodes
                .iter()
                .filter(|&&node| cluster.node_has_not_reached(node, to)),
        );
        cluster.record_node_version_as_side_effect(&replaced, to);
    }
    if let (Some(name), Some(repository)) = (daemon_set_name(step), image_repository(cluster, step, nodes)) {
        draft.placeholders.extend([
            (
                "workload",
                format!("daemonset/{}", script.name_as_shell_word(name)),
            ),
            (
                "container",
                script.name_as_shell_word(cluster.inventory.details.proxy_container_name(name)),
            ),
            ("repository", script.name_as_shell_word(repository)),
        ]);
    }
    cluster.record_planned_workload_version(&step.workloads, to);
    let mut wait = WaitCommands::default();
    // The DaemonSet of a pool has the version in its name.
    let is_of_pools = matches!(cluster.platform.kube_proxy, KubeProxyUpdate::WithPool);
    let name = workload_outside_kube_system(step).map(|it| it.name.as_str());
    match name.or_else(|| daemon_set_name(step).filter(|_| !is_of_pools)) {
        Some(name) => {
            let others = nodes_with_older_daemon_set_of_same_name(cluster, step, name);
            let others = others
                .map(|node| format!("node/{}", script.name_as_shell_word(node)))
                .collect();
            wait.add_condition_excluding(
                &format!("daemonset/{}", script.name_as_shell_word(name)),
                others,
                to.into(),
            );
        }
        None => wait.add_conditions_for_kube_proxies((cluster, script), nodes, to),
    }
    draft.wait_for(wait);
    apiservers_first::add_wait_for_apiservers(&mut draft, cluster, script);
    (script.write_task_with_precautions(draft), replaced)
}

/// The nodes with a kube-proxy that stays behind in another DaemonSet called `name`, in another namespace.
/// `kubectl skew wait` names no namespace, so it must exclude them.
fn nodes_with_older_daemon_set_of_same_name<'a>(
    cluster: &'a SimulatedCluster<'_>,
    step: &'a Step,
    name: &'a str,
) -> impl Iterator<Item = &'a str> {
    let is_namesake = move |unit: &ProxyUpgradeUnit| match (unit, workload_outside_kube_system(step)) {
        (ProxyUpgradeUnit::Outside(other), own) => other.name == name && own != Some(other),
        (ProxyUpgradeUnit::Workload(other), Some(_)) => other.name == name,
        _ => false,
    };
    let lags = |node| {
        cluster
            .kube_proxy_minor_on(node)
            .is_some_and(|own| !cluster.has_reached(own, step.to))
    };
    let nodes = cluster
        .non_excluded_real_nodes()
        .filter(move |&node| cluster.node(node).proxies.iter().any(|it| is_namesake(&it.unit)) && lags(node));
    nodes.map(|node| cluster.node(node).name.as_str())
}

fn daemon_set_name(step: &Step) -> Option<&str> {
    match step.workload()? {
        Workload::Owned(owner) if owner.kind == "DaemonSet" => Some(&owner.name),
        _ => None,
    }
}

fn workload_outside_kube_system(step: &Step) -> Option<&DaemonSetOutsideKubeSystem> {
    match step.workload()? {
        Workload::Outside(own) => Some(own),
        _ => None,
    }
}

fn kube_proxy_update_template(
    cluster: &SimulatedCluster<'_>,
    step: &Step,
    nodes: &[usize],
) -> &'static TaskTemplate {
    if workload_outside_kube_system(step).is_some() {
        return &general::KUBE_PROXY_IMAGE;
    }
    let is_up = cluster.direction == Direction::Up;
    let is_done = |&node: &usize| cluster.kube_proxy_minor_on(node) >= Some(step.to);
    let is_listed = !nodes.is_empty() && nodes.len() == step.nodes.len();
    let is_read = |&node: &usize| {
        cluster
            .node(node)
            .proxies
            .iter()
            .all(|proxy| proxy.running_or_starting_version().is_some())
    };
    if is_up && is_listed && nodes.iter().all(|node| is_done(node) && is_read(node)) {
        return &general::ONLY_WAIT;
    }
    let is_standard = daemon_set_name(step).is_none_or(|name| name == "kube-proxy");
    match cluster.platform.kube_proxy {
        KubeProxyUpdate::AddOn(template) if is_standard => template,
        _ if !is_up => &general::KUBE_PROXY_IMAGE,
        KubeProxyUpdate::All(template) => template,
        KubeProxyUpdate::WithPool if kube_proxy_changes_with_pool(cluster, nodes) => {
            cluster.upgrader(nodes[0]).upgrade
        }
        KubeProxyUpdate::ToControlPlane(template)
            if is_standard
                && step.to == cluster.control_plane
                && !cluster.would_downgrade_control_plane(step.to) =>
        {
            template
        }
        KubeProxyUpdate::AddOn(_) | KubeProxyUpdate::Image => {
            match (daemon_set_name(step), image_repository(cluster, step, nodes)) {
                (Some(_), Some(_)) => &general::DAEMON_SET,
                _ => &general::KUBE_PROXY_IMAGE,
            }
        }
        KubeProxyUpdate::OfPlatform | KubeProxyUpdate::WithPool | KubeProxyUpdate::ToControlPlane(_) => {
            &general::KUBE_PROXY_OF_PLATFORM
        }
    }
}

fn kube_proxy_changes_with_pool(cluster: &SimulatedCluster<'_>, nodes: &[usize]) -> bool {
    nodes
        .first()
        .is_some_and(|&node| cluster.kube_proxy_changes_with_pool(node))
}

/// The repository of the workload's image, if all pods have the same one and their tags are nothing but a release. The
/// next tag of a vendor's build, and the next digest, cannot be known.
fn image_repository<'a>(cluster: &SimulatedCluster<'a>, step: &Step, nodes: &[usize]) -> Option<&'a str> {
    let proxies = nodes.iter().flat_map(|&node| &cluster.node(node).proxies);
    let own = proxies.filter(|proxy| proxy.workload().as_ref() == step.workload());
    let mut repositories = own.map(|proxy| {
        let image = proxy.image.as_deref()?;
        let ImageReference { tag, digest, .. } = ImageReference::parse(image);
        let numbers = tag
            .filter(|_| digest.is_none())?
            .strip_prefix("v1.")?
            .split_once('.')?;
        let is_release = numbers.0.parse::<u16>().is_ok() && numbers.1.parse::<u16>().is_ok();
        let (repository, _) = image.rsplit_once(':')?;
        is_release.then_some(repository)
    });
    let first = repositories.next()??;
    repositories.all(|other| other == Some(first)).then_some(first)
}
