//! Decides whether a condition holds: at least one match is not leaving, all matches have the version and run, and
//! nothing that could match is unread or has disappeared since the wait began.

use std::collections::BTreeSet;

use super::condition::{Condition, ConditionSubject, matches_name_pattern};
use super::matches::{AwaitedObject, AwaitedState, ConditionMatcher, runs_apiserver};
use crate::inventory::component::Component;
use crate::inventory::gap::{ApiserverCountSource, Gap, GapReason};
use crate::inventory::read_gap::{ReadGap, Resource};
use crate::inventory::runs::ClusterHealth;
use crate::inventory::selector::{NodeSelector, full_node_name, pool_name_for_unpooled_nodes};
use crate::inventory::{Instance, Inventory, Node, unlisted};
use crate::risks::Unchecked;

/// The cluster as it was read at one moment of the wait.
#[derive(Clone, Copy)]
pub(crate) struct ObservedCluster<'a> {
    pub(crate) inventory: &'a Inventory,
    /// Why the k0s controllers could not all be read, so that some may be missing in `inventory`.
    pub(crate) unread_controllers: Option<&'a Unchecked>,
}

/// Tracks one run of `kubectl skew wait`: its conditions, and the cluster as it was when the run began.
pub(crate) struct WaitTracker {
    conditions: Vec<Condition>,
    exclude: Vec<NodeSelector>,
    rollback: bool,
    start: Option<Inventory>,
    /// How many objects each condition matched when the wait began.
    matched: Vec<usize>,
    /// The nodes that have existed since the wait began, and that nothing has begun to replace.
    steady: BTreeSet<String>,
}

/// How far a cluster is from meeting one condition of `kubectl skew wait`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ConditionProgress {
    pub(crate) condition: Condition,
    pub(crate) is_rollback: bool,
    pub(crate) matches: Vec<AwaitedObject>,
    pub(crate) doubt: Option<MissingDataReason>,
    /// How many nodes matched when the wait began, if that is more than now. An autoscaler may have removed some, so
    /// the condition can still hold.
    pub(crate) more_at_start: Option<usize>,
    /// The names of the NotReady nodes that can stall the rolling update of a kube-proxy DaemonSet. Empty unless a
    /// kube-proxy still runs another version than the awaited one.
    pub(crate) stalling: Vec<String>,
    /// The names of the workers that are being removed or were stopped on purpose, and so need not run, sorted.
    pub(crate) leaving: Vec<String>,
    /// Whether the condition names one node, and that node is Ready. The node can then meet the condition although it is
    /// marked for removal: the autoscaler can leave its taint on a host that stays.
    is_about_one_ready_node: bool,
}

/// Why some of the nodes or pods that a condition is about may not have been seen. The condition cannot hold then.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum MissingDataReason {
    Unread(GapReason),
    Controllers(Unchecked),
    Fewer {
        component: Component,
        now: usize,
        at_start: usize,
    },
}

impl ConditionProgress {
    pub(crate) fn is_condition_met(&self) -> bool {
        (self.is_about_one_ready_node
            || !self
                .matches
                .iter()
                .all(|it| self.is_on_removed_or_stopped_node(it)))
            && self.objects_still_awaited().next().is_none()
            && self.doubt.is_none()
    }

    pub(crate) fn is_on_removed_or_stopped_node(&self, object: &AwaitedObject) -> bool {
        object
            .node
            .as_ref()
            .is_some_and(|node| self.leaving.binary_search(node).is_ok())
    }

    pub(crate) fn objects_still_awaited(&self) -> impl Iterator<Item = &AwaitedObject> {
        self.matches.iter().filter(|it| !it.is_up_at_awaited_version())
    }

    /// The awaited nodes whose kubelet runs a newer minor than the condition, whether they are Ready or not.
    pub(crate) fn nodes_newer_than_awaited_minor<'a>(
        &self,
        inventory: &'a Inventory,
    ) -> impl Iterator<Item = &'a Node> {
        let awaited = self.matches.iter().filter(|_| self.condition.is_about_nodes());
        awaited
            .filter_map(|it| inventory.node(&it.name))
            .filter(|node| node.kubelet_minor() > Some(self.condition.goal.minor))
    }
}

impl WaitTracker {
    pub(crate) fn new(
        conditions: Vec<Condition>,
        excluded_nodes: Vec<NodeSelector>,
        is_rollback: bool,
    ) -> Self {
        Self {
            conditions,
            exclude: excluded_nodes,
            rollback: is_rollback,
            start: None,
            matched: Vec::new(),
            steady: BTreeSet::new(),
        }
    }

    /// Checks each condition against this state of the cluster. The first state without a failed read counts as the start
    /// of the wait, with which later states are compared.
    pub(crate) fn check_conditions(&mut self, cluster: ObservedCluster<'_>) -> Vec<ConditionProgress> {
        let now = cluster.inventory;
        // Unread DaemonSets can last through a whole rollout, and hide nothing of the nodes and the control plane.
        let is_failed_read = |gap: &Gap| {
            gap.required && matches!(&gap.reason, GapReason::Read(read) if !read.is_about_daemon_sets())
        };
        if self
            .start
            .as_ref()
            .is_none_or(|start| start.gaps.iter().any(is_failed_read))
        {
            self.start = Some(now.clone());
            self.matched.clear();
            self.steady = now.nodes.iter().map(|node| node.name.clone()).collect();
            let terms = self
                .conditions
                .iter_mut()
                .flat_map(|condition| &mut condition.node_selectors);
            for term in terms.chain(&mut self.exclude) {
                if let NodeSelector::Node(name) = term
                    && let Some(whole) = full_node_name(&now.nodes, name)
                {
                    whole.clone_into(name);
                }
            }
        }
        let runs = ClusterHealth::of(now);
        self.forget_removed_or_replaced_workers(cluster);
        let start = self.start.as_ref().unwrap_or(now);
        let name_for_no_pool = pool_name_for_unpooled_nodes(&start.nodes);
        let mut all = Vec::new();
        for (index, condition) in self.conditions.iter().enumerate() {
            let matcher = ConditionMatcher {
                condition,
                exclude: &self.exclude,
                rollback: self.rollback,
                start,
                now,
                runs: &runs,
                controllers: &cluster.inventory.extras.controllers,
                name_for_no_pool,
            };
            let matches = matcher.awaited_objects();
            if self.matched.len() == index {
                self.matched.push(matches.len());
            }

            let is_updating = matches
                .iter()
                .any(|it| matches!(it.state, AwaitedState::Runs { .. }));
            let stalling = matcher.nodes_stalling_daemon_set_update().filter(|_| is_updating);
            let gaps = now
                .gaps
                .iter()
                .chain(&now.harmless_gaps)
                .filter(|gap| match &gap.reason {
                    GapReason::Read(read) if read.is_about_daemon_sets() => {
                        could_gap_hide_awaited_daemon_set(gap, read, &matcher, &matches)
                    }
                    _ => could_gap_hide_awaited_object(gap, condition, now),
                });
            let unread = gaps
                .cloned()
                .find_map(|gap| unlisted::gap_without_excluded_nodes(gap, &self.exclude));
            // A controller that a condition names by its node has a kubelet, which shows its version.
            let controllers = cluster.unread_controllers.filter(|_| {
                condition.awaits_component(Component::KubeApiserver) && condition.node_selectors.is_empty()
            });
            all.push(ConditionProgress {
                condition: condition.clone(),
                is_rollback: self.rollback,
                doubt: (unread.map(|gap| MissingDataReason::Unread(gap.reason)))
                    .or_else(|| controllers.cloned().map(MissingDataReason::Controllers))
                    .or_else(|| detect_lost_control_plane_instances(&matcher)),
                more_at_start: Some(self.matched[index])
                    .filter(|then| condition.is_about_nodes() && *then > matches.len()),
                stalling: stalling.map(|node| node.name.clone()).collect(),
                leaving: matcher
                    .removed_or_stopped_nodes()
                    .map(|node| node.name.clone())
                    .collect(),
                is_about_one_ready_node: matcher.is_condition_about_one_ready_node(),
                matches,
            });
        }
        all
    }

    /// Whether this worker is expected to be NotReady for a while: it has joined during the wait, or is being replaced.
    pub(crate) fn is_joining_or_being_replaced(&self, node_name: &str) -> bool {
        !self.steady.contains(node_name)
    }

    /// Removes the workers that are gone or being replaced from `steady`, the nodes that have been there since the wait
    /// began. A replacement may have the name of the old node, so a worker is never added again.
    fn forget_removed_or_replaced_workers(&mut self, ObservedCluster { inventory, .. }: ObservedCluster<'_>) {
        self.steady.retain(|name| {
            let Some(node) = inventory.node(name) else {
                return inventory.may_lack_objects_of(Resource::Nodes);
            };
            !node.is_being_removed_or_stopped() && (!node.cordoned || node.upgraders.own.is_drained_by_hand())
        });
        let servers = inventory
            .nodes
            .iter()
            .filter(|node| node.is_control_plane_or_etcd_host());
        self.steady.extend(servers.map(|node| node.name.clone()));
    }
}

fn could_gap_hide_awaited_object(gap: &Gap, condition: &Condition, current_cluster: &Inventory) -> bool {
    let lacks = |resource| gap.reason.may_lack_objects_of(resource);
    // The pods of one optional namespace are only kube-proxies, and none of them is static.
    let lacks_pods = lacks(Resource::Pods) && gap.required;
    let lacks_named_nodes = lacks(Resource::Nodes) && !condition.node_selectors.is_empty();
    match condition.subject {
        ConditionSubject::Component(Component::Kubelet) => lacks(Resource::Nodes),
        ConditionSubject::Nodes => lacks(Resource::Nodes) || lacks_pods,
        ConditionSubject::Component(Component::KubeProxy) | ConditionSubject::DaemonSet(_) => {
            lacks(Resource::Pods) || lacks_named_nodes
        }
        ConditionSubject::Component(_) | ConditionSubject::ControlPlane => {
            lacks_pods
                || lacks_named_nodes
                || could_gap_hide_control_plane_instance(&gap.reason, condition, current_cluster)
        }
    }
}

/// Whether a failed read of DaemonSets outside kube-system, or of their pods, could hide a pod that the condition waits
/// for, so that the wait must go on. A read that a report can do without holds the wait only if the condition has matched
/// nothing else (`objects_found` is empty), or if a node lacks the awaited kube-proxy.
fn could_gap_hide_awaited_daemon_set(
    missing_data: &Gap,
    failed_read: &ReadGap,
    matcher: &ConditionMatcher<'_>,
    objects_found: &[AwaitedObject],
) -> bool {
    let ConditionMatcher { condition, now, .. } = *matcher;
    let unread = failed_read.daemon_set_with_unread_pods();
    let may_run = |component| unread.is_none_or(|it| it.runs(component));
    let is_about = match &condition.subject {
        ConditionSubject::Component(Component::KubeProxy) => may_run(Component::KubeProxy),
        ConditionSubject::DaemonSet(pattern) => {
            may_run(Component::KubeProxy) && unread.is_none_or(|it| matches_name_pattern(&it.name, pattern))
        }
        _ => {
            condition.awaits_component(Component::CloudControllerManager)
                && may_run(Component::CloudControllerManager)
        }
    };
    if !is_about || now.hosted.is_some() {
        return false;
    }
    objects_found.is_empty()
        || !now.harmless_gaps.contains(missing_data)
            && (missing_data.required || matcher.awaits_kube_proxy_on_node_without_one())
}

fn could_gap_hide_control_plane_instance(
    reason: &GapReason,
    condition: &Condition,
    current_cluster: &Inventory,
) -> bool {
    match reason {
        // These pods are among the matches, if they are on the right nodes.
        GapReason::PodsUnread { .. } | GapReason::KubeletsUnread { .. } => false,
        GapReason::Read(ReadGap::SeveralServerVersions { .. }) => {
            condition.awaits_component(Component::KubeApiserver)
        }
        GapReason::Read(_) if reason.may_lack_objects_of(Resource::ClusterOperators) => true,
        // A provider's kube-apiservers are never in a dump, so no later dump could end the wait.
        GapReason::FewerApiservers {
            counted: ApiserverCountSource::Input,
            ..
        } if !current_cluster.may_lack_objects_of(Resource::Nodes)
            && !current_cluster
                .nodes
                .iter()
                .any(Node::is_control_plane_or_etcd_host) =>
        {
            false
        }
        // Without pods, only the Leases and the server nodes of k3s show that there are more kube-apiservers.
        GapReason::Read(_)
            if reason.may_lack_objects_of(Resource::Nodes)
                || reason.may_lack_objects_of(Resource::Leases) =>
        {
            let is_pod = |it: &Instance| it.component == Component::KubeApiserver && it.image.is_some();
            condition.awaits_component(Component::KubeApiserver)
                && !current_cluster.instances.iter().any(is_pod)
        }
        _ => reason
            .component()
            .is_some_and(|component| condition.awaits_component(component)),
    }
}

/// A reason to keep waiting if fewer instances of a control plane component are seen than when the wait began. An
/// instance that is down has no version, so the others alone must not end the wait.
fn detect_lost_control_plane_instances(matcher: &ConditionMatcher<'_>) -> Option<MissingDataReason> {
    let ConditionMatcher {
        condition,
        start,
        now,
        ..
    } = *matcher;
    let is_about_servers = || {
        let at_start = ConditionMatcher {
            now: start,
            ..*matcher
        }
        .awaited_objects();
        let mut nodes = at_start.iter().filter_map(|it| it.node.as_deref());
        condition.is_about_nodes() && nodes.any(|node| runs_apiserver(start, node))
    };
    let components = [
        Component::KubeApiserver,
        Component::KubeControllerManager,
        Component::KubeScheduler,
    ];
    components.into_iter().find_map(|component| {
        let is_apiserver = component == Component::KubeApiserver;
        let (now, at_start) = match count_instances_with_pod_or_node(start, component) {
            0 if is_apiserver => (now.running.unwrap_or(0), start.running.unwrap_or(0)),
            at_start => (count_instances_with_pod_or_node(now, component), at_start),
        };
        (now < at_start && (condition.awaits_component(component) || is_apiserver && is_about_servers()))
            .then_some(MissingDataReason::Fewer {
                component,
                now,
                at_start,
            })
    })
}

/// Counts the instances of a component that have a pod or a node. One that is known only from `/version` is left out,
/// because that answer may come from any number of instances.
fn count_instances_with_pod_or_node(inventory: &Inventory, component: Component) -> usize {
    let instances = inventory.instances.iter();
    instances
        .filter(|it| it.component == component && (it.node.is_some() || it.image.is_some()))
        .count()
}
