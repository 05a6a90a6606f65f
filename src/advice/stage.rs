//! Goes through the steps of a plan in order, and puts the advice together.

use std::collections::{BTreeMap, BTreeSet};

use super::access::ClusterAccess;
use super::cluster::{SimulatedCluster, split_by_key};
use super::deadline::StepDeadlines;
use super::model::{
    Advice, MovedNode, NextBlockers, Part, PoolMove, PossibleFollowers, Replaced, StepAdvice, Subject, Task,
};
use super::preflight::Preflight;
use super::request::RunbookRequest;
use super::script::RunbookWriter;
use super::{
    backup, checklist, closing, cloud_manager, conditions, control_plane, cordoned, fargate, kube_proxy,
    nodes, quorum, talos,
};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::inventory::{BindingKind, Instance, Inventory, selector};
use crate::lists::sort_distinct;
use crate::plan::steps::{Direction, GoingBack, Plan, Reason, Step, StepKind};
use crate::platforms::{
    self, FollowsControlPlane, KeptByUpgrade, NodeRollback, Offered, PlatformSpec, TaskPurpose, TaskScope,
    Tested,
};
use crate::policy::goal::RunningVersion;
use crate::policy::skew_policy::Policy;

/// The runbook's content for `plan`, which was made for `inventory` under `policy`. Each of
/// `steps_and_nodes_with_retired_image` has the numbers of some steps, and the names of the nodes whose image is not built
/// for the minor of those steps.
pub(crate) fn build_runbook_advice(
    inventory: &Inventory,
    steps_and_nodes_with_retired_image: &[(&[usize], &[String])],
    policy: &Policy,
    (plan, request): (&Plan, &RunbookRequest<'_>),
    access: &ClusterAccess,
) -> Advice {
    let (rest, planned) = (request.rest, request.planned);
    let mut cluster = SimulatedCluster::new(inventory, plan.direction, Some(&rest.goal));
    let mut script = RunbookWriter::new(&cluster, (plan, request), access);
    let way_back = platforms::control_plane_rollback_terms(inventory);
    let goes_back = plan.direction == Direction::Down
        && rest
            .apiservers
            .last()
            .is_none_or(|it| it.minor > rest.goal.minor());
    let refusal = way_back.filter(|way| goes_back && !way.allows_rollback_now(inventory));
    let apiservers = inventory
        .instances
        .iter()
        .filter(|it| it.component == Component::KubeApiserver);
    let mut newest = apiservers
        .filter_map(Instance::effective)
        .max()
        .unwrap_or(cluster.control_plane);
    let hop = plan.steps.iter().find(|step| step.kind == StepKind::Hop);
    for step in plan.steps.iter().filter(|step| step.kind == StepKind::Kubelets) {
        cluster.add_to_totals_and_count_new_upgrades(&cluster.indices_of(&step.nodes), step.to);
    }
    let mut steps = Vec::with_capacity(plan.steps.len());
    for (place, step) in plan.steps.iter().enumerate() {
        // The control plane may pass an image before its pool does, and the pool keeps its commands until then.
        for (_, nodes) in steps_and_nodes_with_retired_image
            .iter()
            .filter(|(steps, _)| step.kind != StepKind::Hop && steps.contains(&step.number))
        {
            cluster.record_that_node_image_ends(nodes);
        }
        let deadlines = StepDeadlines {
            plan,
            rest,
            policy,
            step,
            later: &plan.steps[place + 1..],
            newest,
        };
        cluster.is_patching = place >= planned;
        script.conditions.set(conditions::PATCH_STEP, cluster.is_patching);
        script.of_step.preflight = Preflight::for_control_plane_upgrade(&cluster, step);
        let mut advice = step_advice(&mut cluster, &mut script, &deadlines, hop);
        if step.raises_apiserver_minor() {
            newest = newest.max(step.to);
            // The command for GKE is the upgrade in one step.
            advice.is_final = way_back.is_some_and(|way| way.offered != Offered::Yes);
            advice.lacks_terms = way_back.is_none();
            let unsupported = way_back.filter(|way| !platforms::supports_downgrade(way.name));
            advice.without_downgrade = unsupported.map(|way| way.name);
            advice.may_be_final = advice.is_final
                || unsupported.is_some()
                || matches!(step.going_back, Some(GoingBack::NotPossible { .. }));
            if place > 0 && (advice.may_be_final || advice.lacks_terms) && !cluster.is_control_plane_managed()
            {
                advice
                    .tasks
                    .insert(0, backup::new_backup(&cluster, &mut script, step.to));
            }
            let may_follow = |&node: &usize| {
                cluster.upgrader(node).follows == FollowsControlPlane::Maybe
                    && cluster.node_has_not_reached(node, step.to)
            };
            let following: Vec<usize> = cluster.non_virtual_nodes().filter(may_follow).collect();
            for own in split_by_key(&following, |node| cluster.upgrader(node)) {
                advice.may_follow.push(PossibleFollowers {
                    tool: cluster.upgrader(own[0]),
                    nodes: own.len(),
                    are_counted: cluster.add_to_totals_and_count_new_upgrades(&own, step.to) == 0,
                });
            }
        }
        if let Some(way) = refusal {
            let text = format!(
                "Do not do this step: the control plane of {} cannot be rolled back.",
                way.name
            );
            advice = StepAdvice {
                tasks: vec![text_only_task(text, way.source)],
                pools: advice.pools,
                moved: advice.moved,
                ..StepAdvice::default()
            };
        }
        steps.push(advice);
    }
    // Only now is it known which hosts the first step for nodes drains.
    for (step, advice) in plan.steps.iter().zip(&mut steps) {
        advice
            .tasks
            .extend(cordoned::uncordon_tasks_after_step(&cluster, &mut script, step));
    }
    cloud_manager::add_cloud_manager_upgrade_tasks((inventory, policy), &mut script, plan, &mut steps);
    let older = nodes_left_behind(&cluster, plan);
    let takes_pool = |(step, own): (&Step, &StepAdvice)| {
        step.to == cluster.control_plane && own.rest_of_pools + own.rest_of_roles > 0
    };
    let end = cluster.control_plane;
    let has_older_kubelet = |&&node: &&usize| {
        cluster
            .kubelet_minor_after_planned_steps(node)
            .is_some_and(|own| own < end)
            && !cluster.reached_minor_as_side_effect(node, end)
    };
    let has_only_older_proxy = |node: &usize| {
        let kubelet = RunningVersion::of_kubelet(cluster.node(*node));
        let lacks_patch = cluster.node_lacks_target_patch(*node, end)
            && kubelet.is_some_and(|it| cluster.is_below_target_patch(it.release));
        !has_older_kubelet(&node) && !lacks_patch
    };
    let mut advice = Advice {
        older_kubelets: older.iter().filter(has_older_kubelet).count(),
        older_proxies: older.iter().any(has_only_older_proxy),
        older_workload: older.iter().any(|&node| {
            cluster
                .kube_proxies_after_planned_steps(node)
                .any(|(workload, _)| workload.is_some())
                && cluster.kube_proxy_minor_on(node) < Some(end)
                && !cluster.kube_proxy_changes_with_pool(node)
        }),
        older_may_move: older
            .iter()
            .any(|&node| cluster.upgrader(node).follows == FollowsControlPlane::Maybe)
            || plan.steps.iter().zip(&steps).any(takes_pool),
        next_blockers: blockers_of_next_minor(&cluster, policy, &older),
        platform: cluster.platform.known_title(),
        postponed: closing::count_nodes_left_for_next_runbook(&cluster, request, plan),
        has_cordoned_host: !cordoned::cordoned_nodes_to_uncordon(&cluster).is_empty(),
        left_behind: older
            .iter()
            .map(|&node| cluster.node(node).name.clone())
            .collect(),
        way_back,
        is_refused: refusal.is_some(),
        has_preflight_check: script.conditions.is_set(conditions::PREFLIGHT),
        ..Advice::default()
    };
    if refusal.is_none() {
        advice.before =
            checklist::checklist_before_steps(&cluster, &mut script, policy, (plan, planned), &steps);
        if advice.has_preflight_check && request.lacks_data {
            advice
                .before
                .insert(0, checklist::missing_data_check(&cluster, &mut script));
        }
        let lacking = cluster.indices_of(&request.without_kube_proxy);
        advice.before.extend(checklist::missing_kube_proxy_check(
            &cluster,
            &mut script,
            &lacking,
        ));
        // What an earlier runbook has paused is resumed, also if no step is left.
        if !steps.is_empty() || rest.has_arrived {
            advice.afterwards = checklist::checklist_after_steps(&cluster, &mut script, plan);
        }

        let [reprint_task, last] = closing::reprint_and_verify_tasks(&cluster, &mut script, request, plan);
        advice.reprint_task = reprint_task;
        advice.afterwards.extend(last);
        advice.variables = script.into_variables();
    }
    Advice {
        steps,
        planned,
        ..advice
    }
}

/// The advice for the step of `deadlines`, which is recorded in `cluster` as done. `first_control_plane_step` is the plan's
/// first step that takes the control plane to another version.
fn step_advice(
    cluster: &mut SimulatedCluster<'_>,
    script: &mut RunbookWriter,
    deadlines: &StepDeadlines<'_>,
    first_control_plane_step: Option<&Step>,
) -> StepAdvice {
    let step = deadlines.step;
    let own = cluster.indices_of(&step.nodes);
    let by_pool = cluster.split_by_pool(&own).into_iter();
    let by_pool: BTreeMap<_, _> = by_pool
        .map(|nodes| (&cluster.node(nodes[0]).pool, nodes))
        .collect();
    let pools = step.pools.iter().map(|pool| PoolMove {
        pool: pool.clone(),
        ..deadlines.pool_upgrade_with_deadline(cluster, by_pool.get(&pool.name).map_or(&[], Vec::as_slice))
    });
    let is_vendors_choice = match step.kind {
        StepKind::Kubelets => own.iter().any(|&node| cluster.vendor_chooses_patch(Some(node))),
        _ => cluster.vendor_chooses_patch(None),
    };
    // On DOKS, only the nodes show the build from which the control plane starts.
    let is_shown_by_nodes =
        step.kind == StepKind::Kubelets || step.kind == StepKind::Hop && !cluster.control_plane_lacks_patch;
    let mut advice = StepAdvice {
        pools: pools.collect(),
        release: cluster
            .target_if_patch_of(step.to)
            .filter(|_| installs_core_kubernetes_release(step) && !is_vendors_choice)
            .map(ToString::to_string),
        patch: if is_shown_by_nodes {
            cluster.range_below_target_patch(own.iter().flat_map(|&node| cluster.node_releases_today(node)))
        } else {
            cluster.range_below_target_patch(cluster.control_plane_releases())
        },
        ..StepAdvice::default()
    };
    cluster.hosts = quorum::control_plane_hosts(cluster);
    let is_all_of_talos = step.kind == StepKind::Kubelets
        && talos::template_if_step_upgrades_all_kubelets(cluster, &own, step.to).is_some();
    let mut replaced = Vec::new();
    // An earlier command may have taken a node along, and then this step only waits for it.
    let mut moved = own.clone();
    moved.retain(|&node| {
        step.kind != StepKind::KubeProxy && !cluster.reached_minor_as_side_effect(node, step.to)
    });
    match step.kind {
        StepKind::Kubelets => {
            let with_hop = first_control_plane_step.filter(|_| cluster.direction == Direction::Down);
            let shared_source = |node: usize| match cluster.upgrader(node).back {
                NodeRollback::WithControlPlane { source } => with_hop.and(Some(source)),
                NodeRollback::By(_) => None,
            };
            let is_later = |node: usize| shared_source(node).is_some();
            let source = own.iter().find_map(|&node| shared_source(node));
            let now: Vec<usize> = own.iter().copied().filter(|&node| !is_later(node)).collect();
            moved.retain(|&node| !is_later(node));
            (advice.tasks, replaced) = nodes::node_tasks_and_replaced_nodes(cluster, script, deadlines, &now);
            if let Some((hop, source)) = with_hop.zip(source).filter(|_| now.is_empty()) {
                advice.part_of = Some(hop.number);
                let text = format!(
                    "These nodes go back in step {}, with the control plane.",
                    hop.number
                );
                advice.tasks.push(text_only_task(text, source));
            }
        }
        StepKind::KubeProxy if step.reason == Reason::FinishHop => {
            advice.tasks = control_plane::single_component_step_tasks(cluster, script, step);
        }
        StepKind::KubeProxy => {
            let (task, nodes) =
                kube_proxy::kube_proxy_task_and_replaced_nodes(cluster, script, deadlines, &own);
            (advice.tasks, replaced) = (vec![task], nodes);
        }
        StepKind::Hop => {
            (advice.tasks, replaced) =
                control_plane::control_plane_tasks_and_replaced_nodes(cluster, script, step);
            if cluster.direction == Direction::Down {
                fargate::wrap_rollback_in_workload_stop_and_start(&mut advice.tasks, cluster, script, step);
            }
        }
        StepKind::ControlPlane | StepKind::Emulation => {
            advice.tasks = control_plane::single_component_step_tasks(cluster, script, step);
        }
    }
    let of_step = std::mem::take(&mut script.of_step);
    advice.has_preflight_check = of_step.has_preflight_check;
    let tasks = advice.tasks.into_iter().flat_map(Task::into_previews_then_task);
    advice.tasks = tasks.chain(of_step.follow_ups).collect();
    let mut symptoms = BTreeSet::new();
    let recovery = advice.tasks.iter().flat_map(|task| &task.recovery);
    advice.recovery = recovery.filter(|line| symptoms.insert(*line)).cloned().collect();
    let by_operator = std::mem::take(&mut cluster.replaced_in_step);
    for pool in advice
        .pools
        .iter_mut()
        .filter(|_| cluster.direction == Direction::Up)
    {
        let nodes = by_pool.get(&pool.pool.name).into_iter().flatten();
        pool.replaced = nodes.filter(|node| by_operator.contains(node)).count();
    }
    advice.rest_of_pools = std::mem::take(&mut cluster.rest_of_pools);
    advice.rest_of_roles = std::mem::take(&mut cluster.rest_of_roles);
    advice.etcd_patches = std::mem::take(&mut cluster.etcd_patches);
    advice.replaced_by_platform = cluster.add_to_totals_and_count_new_upgrades(&replaced, step.to);
    moved.extend(&replaced);
    sort_distinct(&mut moved);
    let skips_drains = cluster.restarts_without_drain();
    let is_spared = |node| {
        is_all_of_talos && talos::manages_node(cluster, node)
            || skips_drains && !cluster.node(node).is_windows()
    };
    let moved = moved.into_iter().map(|node| MovedNode {
        node,
        is_drained: step_drains_node(cluster, step, node) && !is_spared(node),
    });
    advice.moved = moved.collect();
    let keeps = replaced.iter().map(|&node| {
        // A snap is refreshed in place, unless a platform such as Cluster API replaces its machine.
        let is_snap = !cluster.platform.is_recognised()
            && cluster
                .node(node)
                .binding
                .is_some_and(|it| it.kind == BindingKind::OneBinary);
        if cluster.is_patched_in_place(node, step.to) || is_snap {
            KeptByUpgrade::Node
        } else {
            cluster.upgrader(node).keeps
        }
    });
    advice.replaced = keeps.max().map(|keeps| Replaced {
        pools: cluster
            .split_by_pool(&replaced)
            .iter()
            .map(|nodes| cluster.shared_pool_summary(nodes))
            .collect(),
        name_for_no_pool: selector::pool_name_for_unpooled_nodes(&cluster.inventory.nodes),
        keeps,
    });
    advice
}

/// Whether a node that this step moves is drained for that.
fn step_drains_node(cluster: &SimulatedCluster<'_>, step: &Step, node: usize) -> bool {
    let (own, is_server) = (cluster.node(node), cluster.is_server(node));
    // A node that moves with the control plane is replaced, unless only its binary is restarted.
    let is_restarted = step.kind == StepKind::Hop
        && own.binding.is_some_and(|it| it.kind == BindingKind::OneBinary)
        || is_server
            && cluster
                .upgrader(node)
                .server
                .is_some_and(|template| template.reach == TaskScope::Hosts)
            && cluster.direction == Direction::Up;
    !(own.fargate
        || is_restarted
        || PlatformSpec::of_local_cluster(cluster.inventory).is_some()
        || cluster.is_patched_in_place(node, step.to))
}

/// Whether the step installs the cluster's own release of Kubernetes. An add-on has patch numbers of its own, and a change
/// of the emulated version installs nothing.
fn installs_core_kubernetes_release(step: &Step) -> bool {
    match step.kind {
        StepKind::Hop | StepKind::Kubelets => true,
        StepKind::ControlPlane => step.component != Some(Component::CloudControllerManager),
        StepKind::KubeProxy => step.reason == Reason::FinishHop,
        StepKind::Emulation => false,
    }
}

/// A task in which there is nothing to do.
fn text_only_task(text: String, source: &'static str) -> Task {
    Task {
        subject: Subject::Cluster,
        moves: None,
        parts: vec![Part::Instruction(vec![text])],
        said_earlier: Vec::new(),
        recovery: Vec::new(),
        drains: false,
        waiting_blocks: Vec::new(),
        source,
        tested: Tested::Text,
        purpose: TaskPurpose::Change,
        previews: Vec::new(),
    }
}

/// The nodes whose upgrade the plan leaves optional, and that no command has taken to the target anyway. `cluster` shows
/// the end of the plan.
fn nodes_left_behind(cluster: &SimulatedCluster<'_>, plan: &Plan) -> Vec<usize> {
    let mut nodes = cluster.indices_of(&plan.optional);
    if let (Some(target), Direction::Up) = (plan.steps.iter().map(|step| step.to).max(), plan.direction) {
        let target = target.max(cluster.control_plane);
        nodes.retain(|&node| {
            cluster.node_minor_after_steps(node) < Some(target)
                || cluster.node_lacks_target_patch(node, target)
                || cluster
                    .kube_proxy_minor_on(node)
                    .is_some_and(|minor| minor < target)
        });
    }
    nodes
}

/// What blocks the next minor on these nodes that an upgrade leaves behind. `cluster` shows the end of the plan. A node that
/// follows the control plane by itself, or may do so, is left out.
fn blockers_of_next_minor(
    cluster: &SimulatedCluster<'_>,
    policy: &Policy,
    older: &[usize],
) -> Option<NextBlockers> {
    let minor = cluster.platform.next_offered_minor(cluster.control_plane);
    let blocks =
        |component, own: Option<Minor>| own.is_some_and(|own| policy.is_behind(component, own, minor));
    let (mut nodes, mut has_kube_proxy) = (Vec::new(), false);
    for &node in older.iter().filter(|_| cluster.direction == Direction::Up) {
        let proxy_blocks = blocks(Component::KubeProxy, cluster.kube_proxy_minor_on(node));
        let is_of_node = cluster.kube_proxy_changes_with_pool(node)
            || (cluster.kube_proxies_after_planned_steps(node)).all(|(workload, _)| workload.is_none());
        has_kube_proxy |= proxy_blocks && !is_of_node;
        let stays = matches!(
            cluster.upgrader(node).follows,
            FollowsControlPlane::Never | FollowsControlPlane::IfLevel
        );
        if stays
            && (proxy_blocks && is_of_node
                || blocks(Component::Kubelet, cluster.node_minor_after_steps(node)))
        {
            nodes.push(cluster.node(node).name.clone());
        }
    }
    (has_kube_proxy || !nodes.is_empty()).then_some(NextBlockers {
        minor,
        nodes,
        has_kube_proxy,
    })
}
