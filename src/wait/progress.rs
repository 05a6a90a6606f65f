//! Decides whether a condition holds: at least one match is not leaving, all matches have the version and run, and
//! nothing that could match is unread or has disappeared since the wait began.

use std::collections::BTreeSet;

use super::condition::{Condition, Subject, matches_name_pattern};
use super::matches::{Match, Matcher, State, runs_apiserver};
use crate::inventory::component::{Component, Outside};
use crate::inventory::gap::{Counted, Gap, GapReason};
use crate::inventory::read_gap::{ReadGap, Resource};
use crate::inventory::runs::RunningState;
use crate::inventory::selector::{NodeSelector, full_node_name, name_for_no_pool};
use crate::inventory::{Instance, Inventory, Node, ProxyUnit, unlisted};
use crate::risks::Unchecked;

/// The cluster as it was read at one moment of the wait.
#[derive(Clone, Copy)]
pub(crate) struct Cluster<'a> {
    pub(crate) inventory: &'a Inventory,
    /// Why some controllers of k0s may be missing in the inventory.
    pub(crate) unread_controllers: Option<&'a Unchecked>,
}

/// The conditions of one run, and the cluster as it was when the run began.
pub(crate) struct Wait {
    conditions: Vec<Condition>,
    exclude: Vec<NodeSelector>,
    rollback: bool,
    start: Option<Inventory>,
    /// How many objects each condition matched when the wait began.
    matched: Vec<usize>,
    /// The nodes that have existed since the wait began, and that nothing has begun to replace.
    steady: BTreeSet<String>,
}

/// How far a cluster is from one condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Progress {
    pub(crate) condition: Condition,
    pub(crate) is_rollback: bool,
    pub(crate) matches: Vec<Match>,
    pub(crate) doubt: Option<Doubt>,
    /// How many nodes matched when the wait began, if that is more than now. An autoscaler may have removed some, so
    /// the condition can still hold.
    pub(crate) more_at_start: Option<usize>,
    /// While kube-proxies have another version: the NotReady nodes that can stall their update.
    pub(crate) stalling: Vec<String>,
    /// The workers that are being removed and need not run, sorted.
    pub(crate) leaving: Vec<String>,
    /// Whether the condition names one node, and that node is Ready. The node then counts although it is marked as
    /// leaving: the autoscaler can leave its taint on a host that stays.
    is_about_one_ready_node: bool,
}

/// Why the list of matches may be incomplete.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Doubt {
    Unread(GapReason),
    Controllers(Unchecked),
    Fewer {
        component: Component,
        now: usize,
        at_start: usize,
    },
}

impl Progress {
    pub(crate) fn holds(&self) -> bool {
        (self.is_about_one_ready_node || !self.matches.iter().all(|it| self.is_leaving(it)))
            && self.pending().next().is_none()
            && self.doubt.is_none()
    }

    pub(crate) fn is_leaving(&self, it: &Match) -> bool {
        it.node
            .as_ref()
            .is_some_and(|node| self.leaving.binary_search(node).is_ok())
    }

    pub(crate) fn pending(&self) -> impl Iterator<Item = &Match> {
        self.matches.iter().filter(|it| !it.runs_goal_version())
    }

    /// The awaited nodes whose kubelet runs a newer minor than the condition, whether they are Ready or not.
    pub(crate) fn awaited_nodes_newer_than_goal<'a>(
        &self,
        inventory: &'a Inventory,
    ) -> impl Iterator<Item = &'a Node> {
        let awaited = self.matches.iter().filter(|_| self.condition.is_about_nodes());
        awaited
            .filter_map(|it| inventory.node(&it.name))
            .filter(|node| node.kubelet_minor() > Some(self.condition.goal.minor))
    }
}

impl Wait {
    pub(crate) fn new(conditions: Vec<Condition>, exclude: Vec<NodeSelector>, rollback: bool) -> Self {
        Self {
            conditions,
            exclude,
            rollback,
            start: None,
            matched: Vec::new(),
            steady: BTreeSet::new(),
        }
    }

    /// The progress of each condition. The first state without a failed read counts as the start.
    pub(crate) fn check(&mut self, cluster: Cluster<'_>) -> Vec<Progress> {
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
                .flat_map(|condition| &mut condition.nodes);
            for term in terms.chain(&mut self.exclude) {
                if let NodeSelector::Node(name) = term
                    && let Some(whole) = full_node_name(&now.nodes, name)
                {
                    whole.clone_into(name);
                }
            }
        }
        let runs = RunningState::of(now);
        self.update_steady_nodes(cluster);
        let start = self.start.as_ref().unwrap_or(now);
        let name_for_no_pool = name_for_no_pool(&start.nodes);
        let mut all = Vec::new();
        for (index, condition) in self.conditions.iter().enumerate() {
            let matcher = Matcher {
                condition,
                exclude: &self.exclude,
                rollback: self.rollback,
                start,
                now,
                runs: &runs,
                controllers: &cluster.inventory.extras.controllers,
                name_for_no_pool,
            };
            let matches = matcher.matches();
            if self.matched.len() == index {
                self.matched.push(matches.len());
            }

            let is_updating = matches.iter().any(|it| matches!(it.state, State::Runs { .. }));
            let stalling = matcher.nodes_stalling_update().filter(|_| is_updating);
            let gaps = now
                .gaps
                .iter()
                .chain(&now.harmless_gaps)
                .filter(|gap| match &gap.reason {
                    GapReason::Read(read) if read.is_about_daemon_sets() => {
                        could_hide_daemon_set(gap, read, &matcher, &matches)
                    }
                    _ => could_hide_match(gap, condition, now),
                });
            let unread = gaps
                .cloned()
                .find_map(|gap| unlisted::without_excluded_nodes(gap, &self.exclude));
            // A controller that a condition names by its node has a kubelet, which shows its version.
            let controllers = cluster.unread_controllers.filter(|_| {
                condition.covers_component(Component::KubeApiserver) && condition.nodes.is_empty()
            });
            all.push(Progress {
                condition: condition.clone(),
                is_rollback: self.rollback,
                doubt: (unread.map(|gap| Doubt::Unread(gap.reason)))
                    .or_else(|| controllers.cloned().map(Doubt::Controllers))
                    .or_else(|| doubt_if_instances_were_lost(&matcher)),
                more_at_start: Some(self.matched[index])
                    .filter(|then| condition.is_about_nodes() && *then > matches.len()),
                stalling: stalling.map(|node| node.name.clone()).collect(),
                leaving: matcher.leaving_nodes().map(|node| node.name.clone()).collect(),
                is_about_one_ready_node: matcher.is_about_one_ready_node(),
                matches,
            });
        }
        all
    }

    /// Whether this worker is expected to be NotReady for a while: it has joined during the wait, or is being replaced.
    pub(crate) fn is_joining_or_being_replaced(&self, node: &str) -> bool {
        !self.steady.contains(node)
    }

    /// Removes the workers that are gone or being replaced from the steady nodes. A replacement may have the name of
    /// the old node, so a worker never becomes steady again.
    fn update_steady_nodes(&mut self, Cluster { inventory, .. }: Cluster<'_>) {
        self.steady.retain(|name| {
            let Some(node) = inventory.node(name) else {
                return inventory.may_have_unread(Resource::Nodes);
            };
            !node.is_leaving() && (!node.cordoned || node.upgraders.own.is_drained_by_hand())
        });
        let servers = inventory.nodes.iter().filter(|node| node.is_server());
        self.steady.extend(servers.map(|node| node.name.clone()));
    }
}

fn could_hide_match(gap: &Gap, condition: &Condition, now: &Inventory) -> bool {
    let lacks = |resource| gap.reason.may_have_unread(resource);
    // The pods of one optional namespace are only kube-proxies, and none of them is static.
    let lacks_pods = lacks(Resource::Pods) && gap.required;
    let lacks_named_nodes = lacks(Resource::Nodes) && !condition.nodes.is_empty();
    match condition.subject {
        Subject::Component(Component::Kubelet) => lacks(Resource::Nodes),
        Subject::Nodes => lacks(Resource::Nodes) || lacks_pods,
        Subject::Component(Component::KubeProxy) | Subject::DaemonSet(_) => {
            lacks(Resource::Pods) || lacks_named_nodes
        }
        Subject::Component(_) | Subject::ControlPlane => {
            lacks_pods || lacks_named_nodes || could_hide_instance(&gap.reason, condition, now)
        }
    }
}

/// Whether a gap in the DaemonSets outside kube-system could hide a match. A gap that does not change the verdict
/// keeps a wait from ending only if something suggests that such a DaemonSet is awaited.
fn could_hide_daemon_set(gap: &Gap, read: &ReadGap, matcher: &Matcher<'_>, matches: &[Match]) -> bool {
    let Matcher {
        condition,
        start,
        now,
        ..
    } = *matcher;
    let unread = read.daemon_set();
    let may_run = |component| unread.is_none_or(|it| it.runs(component));
    let is_about = match &condition.subject {
        Subject::Component(Component::KubeProxy) => may_run(Component::KubeProxy),
        Subject::DaemonSet(pattern) => {
            may_run(Component::KubeProxy) && unread.is_none_or(|it| matches_name_pattern(&it.name, pattern))
        }
        _ => {
            condition.covers_component(Component::CloudControllerManager)
                && may_run(Component::CloudControllerManager)
        }
    };
    if !is_about || now.hosted.is_some() {
        return false;
    }
    let is_harmless = now.harmless_gaps.contains(gap);
    gap.required && !is_harmless
        || matches.is_empty()
        || match unread {
            // A template that counts does not show on which nodes its pods run.
            Some(own) => {
                !condition.nodes.is_empty()
                    && has_daemon_set_outside_kube_system(now, |it| it.name == own.name)
            }
            None => has_daemon_set_outside_kube_system(start, |_| true),
        }
}

/// Whether a kube-proxy or an instance belongs to a DaemonSet outside kube-system that `is_wanted` accepts.
fn has_daemon_set_outside_kube_system(inventory: &Inventory, is_wanted: impl Fn(&Outside) -> bool) -> bool {
    let proxies = inventory.nodes.iter().flat_map(|node| &node.proxies);
    let mut proxies = proxies.chain(&inventory.stray_proxies);
    let mut managers = inventory
        .instances
        .iter()
        .filter_map(|it| inventory.details.daemon_set_outside_kube_system(it));
    managers.any(&is_wanted)
        || proxies.any(|it| matches!(&it.unit, ProxyUnit::Outside(own) if is_wanted(own)))
}

fn could_hide_instance(reason: &GapReason, condition: &Condition, now: &Inventory) -> bool {
    match reason {
        // These pods are among the matches, if they are on the right nodes.
        GapReason::PodsUnread { .. } | GapReason::KubeletsUnread { .. } => false,
        GapReason::Read(ReadGap::SeveralServerVersions { .. }) => {
            condition.covers_component(Component::KubeApiserver)
        }
        GapReason::Read(_) if reason.may_have_unread(Resource::ClusterOperators) => true,
        // A provider's kube-apiservers are never in a dump, so no later dump could end the wait.
        GapReason::FewerApiservers {
            counted: Counted::Input,
            ..
        } if !now.may_have_unread(Resource::Nodes) && !now.nodes.iter().any(Node::is_server) => false,
        // Without pods, only the Leases and the server nodes of k3s show that there are more kube-apiservers.
        GapReason::Read(_)
            if reason.may_have_unread(Resource::Nodes) || reason.may_have_unread(Resource::Leases) =>
        {
            let is_pod = |it: &Instance| it.component == Component::KubeApiserver && it.image.is_some();
            condition.covers_component(Component::KubeApiserver) && !now.instances.iter().any(is_pod)
        }
        _ => reason
            .component()
            .is_some_and(|component| condition.covers_component(component)),
    }
}

/// The doubt if fewer instances of a component are seen than when the wait began. An instance that is down has no
/// version, so the others alone must not end the wait.
fn doubt_if_instances_were_lost(matcher: &Matcher<'_>) -> Option<Doubt> {
    let Matcher {
        condition,
        start,
        now,
        ..
    } = *matcher;
    let is_about_servers = || {
        let at_start = Matcher {
            now: start,
            ..*matcher
        }
        .matches();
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
        let (now, at_start) = match count_visible_instances(start, component) {
            0 if is_apiserver => (now.running.unwrap_or(0), start.running.unwrap_or(0)),
            at_start => (count_visible_instances(now, component), at_start),
        };
        (now < at_start && (condition.covers_component(component) || is_apiserver && is_about_servers()))
            .then_some(Doubt::Fewer {
                component,
                now,
                at_start,
            })
    })
}

/// Counts the instances that have a pod or a node. An answer of `/version` may come from any number of instances.
fn count_visible_instances(inventory: &Inventory, component: Component) -> usize {
    let instances = inventory.instances.iter();
    instances
        .filter(|it| it.component == component && (it.node.is_some() || it.image.is_some()))
        .count()
}
