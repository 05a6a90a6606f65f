//! Finds the order in which nodes and kube-proxies go back before the kube-apiservers, so that no state breaks a new
//! rule.
//!
//! A roll never makes an update impossible, or the reverse: after both halves of a pair have gone back, they run the
//! same minor. So in each round everything that is allowed is done.

use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::problem::build::PlanningProblem;
use crate::plan::problem::groups::{DaemonSet, IdenticalNodeClass, UpgradedWith};
use crate::plan::problem::violations::{ApiserverState, ManagerSkew, SkewRuleCache, Violations};
use crate::policy::skew_policy::Policy;

/// The answers of the skew policy are cached for this many minors on each side of the target.
const CACHED_MINORS: u16 = 63;

/// The index of today's kube-apiserver versions in the skew rule cache [`RollbackState::skew`]; `BACK` is the index of
/// their versions after the rollback. The middle of the rollback needs no entry: at that point nothing is newer than the
/// target, and nothing is further behind than today.
const TODAY: usize = 0;
const BACK: usize = 1;

/// Nodes that run the same versions, and whether they have been rolled back yet.
pub(crate) struct RollbackNodeClass<'a> {
    pub(crate) class: &'a IdenticalNodeClass,
    /// The kube-proxy workloads with pods on these nodes, as indexes in [`RollbackState::daemon_sets`], each with the minor of
    /// those pods.
    pods: Vec<(usize, Minor)>,
    /// The minor that these nodes were rolled back to; `None` until then.
    pub(crate) version: Option<Minor>,
}

/// The nodes and kube-proxy workloads of a rollback, and which of them have been rolled back so far.
pub(crate) struct RollbackState<'a> {
    skew: SkewRuleCache<'a>,
    moments: [ApiserverState; 2],
    pub(crate) target: Minor,
    /// The minor to which everything newer than the target is rolled back: the target, or the minor of the oldest
    /// kube-apiserver if that is older.
    pub(crate) to: Minor,
    pub(crate) classes: Vec<RollbackNodeClass<'a>>,
    /// The kube-proxy workloads, sorted by name, and whether each has been rolled back.
    pub(crate) daemon_sets: Vec<(&'a DaemonSet, bool)>,
    pub(crate) unplanned: &'a [usize],
}

pub(crate) enum NodeOrProxyRollback {
    /// Nodes are rolled back; the values are indexes in [`RollbackState::classes`].
    Roll(Vec<usize>),
    /// A kube-proxy workload is rolled back; the value is its index in [`RollbackState::daemon_sets`].
    Update(usize),
}

pub(crate) struct StuckComponent<'a> {
    pub(crate) class: &'a IdenticalNodeClass,
    pub(crate) component: Component,
    pub(crate) minor: Minor,
}

impl StuckComponent<'_> {
    pub(crate) fn is_kubelet(&self) -> bool {
        self.component == Component::Kubelet
    }
}

impl RollbackNodeClass<'_> {
    /// Whether the kubelet and the static kube-proxies go back together with their own kube-apiserver.
    pub(crate) fn goes_back_with_own_apiserver(&self, target: Minor) -> bool {
        let profile = &self.class.profile;
        let UpgradedWith::Apiserver(own) = profile.follows else {
            return false;
        };
        own > target
            && profile.kubelet == Some(own)
            && !profile.is_unsure
            && profile.statics.iter().all(|&minor| minor == own)
    }

    /// The component of these nodes that is newer than `target`, with its minor: the kubelet, or else the newest static
    /// kube-proxy.
    pub(crate) fn newest_component_above(&self, target: Minor) -> Option<(Component, Minor)> {
        let profile = &self.class.profile;
        let is_newer = |minor: &Minor| *minor > target;
        let kubelet = profile.kubelet.filter(is_newer);
        let statics = profile.statics.iter().copied().filter(is_newer).max();
        let kubelet = kubelet.map(|minor| (Component::Kubelet, minor));
        kubelet.or(statics.map(|minor| (Component::KubeProxy, minor)))
    }
}

impl<'a> RollbackState<'a> {
    pub(crate) fn new(problem: &'a PlanningProblem, policy: &'a Policy, target: Minor) -> Self {
        let today = problem.today;
        let moments = [
            ApiserverState {
                lo: today.lo,
                hi: today.hi,
                min_compatibility: problem.min_compatibility,
            },
            ApiserverState {
                lo: today.lo.min(target),
                hi: today.hi.min(target),
                min_compatibility: None,
            },
        ];
        let mut daemon_sets: Vec<(usize, usize, &DaemonSet)> = Vec::new();
        for (subproblem, of) in problem.subproblems.iter().enumerate() {
            daemon_sets.extend(
                of.daemon_sets
                    .iter()
                    .enumerate()
                    .map(|(version, daemon_set)| (subproblem, version, daemon_set)),
            );
        }
        daemon_sets.sort_by(|(.., one), (.., other)| one.workload.cmp(&other.workload));
        let mut classes = Vec::new();
        for (subproblem, of) in problem.subproblems.iter().enumerate() {
            let mut version = vec![0; of.daemon_sets.len()];
            let own = daemon_sets
                .iter()
                .enumerate()
                .filter(|(_, (other, ..))| *other == subproblem);
            for (index, (_, daemon_set, _)) in own {
                version[*daemon_set] = index;
            }
            for class in of.groups.iter().flat_map(|group| &group.classes) {
                classes.push(RollbackNodeClass {
                    class,
                    pods: class
                        .profile
                        .pods
                        .iter()
                        .map(|&(daemon_set, minor)| (version[daemon_set], minor))
                        .collect(),
                    version: None,
                });
            }
        }
        Self {
            moments,
            skew: SkewRuleCache::new(
                policy,
                moments.to_vec(),
                target.older_by(CACHED_MINORS),
                target.newer_by(CACHED_MINORS),
            ),
            target,
            to: target.min(today.lo),
            classes,
            daemon_sets: daemon_sets
                .into_iter()
                .map(|(.., daemon_set)| (daemon_set, false))
                .collect(),
            unplanned: &problem.unplanned,
        }
    }

    /// The skew rules that these nodes would break with their kubelet at `rolled_back_node_minor` (`None`: as today), and
    /// with the kube-proxy workload at the index `also_rolled_back_daemon_set` rolled back too. `apiserver_state_index`
    /// selects the kube-apiservers before the rollback (`TODAY`) or after it (`BACK`).
    fn violations_if_rolled_back(
        &self,
        nodes: &RollbackNodeClass<'_>,
        rolled_back_node_minor: Option<Minor>,
        also_rolled_back_daemon_set: Option<usize>,
        apiserver_state_index: usize,
    ) -> Violations {
        let profile = &nodes.class.profile;
        let statics = profile
            .statics
            .iter()
            .map(|&own| rolled_back_node_minor.unwrap_or(own));
        let kubelet = profile.kubelet.map(|own| rolled_back_node_minor.unwrap_or(own));
        self.skew.broken_rules_of_node(
            kubelet,
            statics.chain(self.daemon_set_pod_minors_on_nodes(nodes, also_rolled_back_daemon_set)),
            apiserver_state_index,
        )
    }

    /// The minors of the kube-proxy pods that workloads run on these nodes, supposing that the workload at the index
    /// `assumed_rolled_back_daemon_set` is rolled back too.
    fn daemon_set_pod_minors_on_nodes(
        &self,
        nodes: &RollbackNodeClass<'_>,
        assumed_rolled_back_daemon_set: Option<usize>,
    ) -> impl Iterator<Item = Minor> {
        let pods = nodes.pods.iter();
        pods.map(move |&(of, own)| {
            let has_gone = self.daemon_sets[of].1 || assumed_rolled_back_daemon_set == Some(of);
            if has_gone { self.to } else { own }
        })
    }

    fn may_roll_back_nodes(&self, nodes: &RollbackNodeClass<'_>) -> bool {
        let before = self.violations_if_rolled_back(nodes, None, None, TODAY);
        !self
            .violations_if_rolled_back(nodes, Some(self.to), None, TODAY)
            .has_rule_not_in(before)
    }

    fn may_roll_back_daemon_set(&self, daemon_set: usize) -> bool {
        let on = self
            .classes
            .iter()
            .filter(|moving| moving.pods.iter().any(|&(of, _)| of == daemon_set));
        on.into_iter().all(|moving| {
            let before = self.violations_if_rolled_back(moving, moving.version, None, TODAY);
            !self
                .violations_if_rolled_back(moving, moving.version, Some(daemon_set), TODAY)
                .has_rule_not_in(before)
        })
    }

    fn must_roll_back_daemon_set(&self, daemon_set: usize) -> bool {
        let (daemon_set, has_gone) = self.daemon_sets[daemon_set];
        !has_gone && daemon_set.span.is_some_and(|(_, newest)| newest > self.target)
    }

    fn must_roll_back_nodes(&self, nodes: &RollbackNodeClass<'_>) -> bool {
        nodes.version.is_none()
            && !nodes.goes_back_with_own_apiserver(self.target)
            && nodes.newest_component_above(self.target).is_some()
    }

    /// An order in which to roll back the nodes and kube-proxy workloads without breaking a new skew rule, or the first
    /// component that cannot go back.
    pub(crate) fn find_legal_rollback_order(
        &mut self,
    ) -> Result<Vec<NodeOrProxyRollback>, StuckComponent<'a>> {
        let stays = |moving: &&RollbackNodeClass<'_>| {
            !moving.class.profile.is_planned && self.must_roll_back_nodes(moving)
        };
        if let Some(stuck) = self
            .classes
            .iter()
            .find(stays)
            .and_then(|moving| self.too_new_component_of(moving))
        {
            return Err(stuck);
        }
        let mut moves = Vec::new();
        loop {
            let before = moves.len();
            for daemon_set in 0..self.daemon_sets.len() {
                if self.must_roll_back_daemon_set(daemon_set) && self.may_roll_back_daemon_set(daemon_set) {
                    self.daemon_sets[daemon_set].1 = true;
                    moves.push(NodeOrProxyRollback::Update(daemon_set));
                }
            }
            let rolled: Vec<usize> = (0..self.classes.len())
                .filter(|&index| {
                    let moving = &self.classes[index];
                    self.must_roll_back_nodes(moving) && self.may_roll_back_nodes(moving)
                })
                .collect();
            for &index in &rolled {
                self.classes[index].version = Some(self.to);
            }
            if !rolled.is_empty() {
                moves.push(NodeOrProxyRollback::Roll(rolled));
            }
            if moves.len() == before {
                break;
            }
        }
        self.first_component_still_too_new().map_or(Ok(moves), Err)
    }

    /// The first kubelet or kube-proxy that is still newer than the target, once no further rollback step is allowed.
    fn first_component_still_too_new(&self) -> Option<StuckComponent<'a>> {
        let moving = self
            .classes
            .iter()
            .find(|moving| self.must_roll_back_nodes(moving));
        let of_group = moving.and_then(|moving| self.too_new_component_of(moving));
        of_group.or_else(|| {
            let is_held = |&(daemon_set, minor): &(usize, Minor)| {
                self.must_roll_back_daemon_set(daemon_set) && minor > self.target
            };
            self.classes.iter().find_map(|moving| {
                let (_, minor) = *moving.pods.iter().find(|pod| is_held(pod))?;
                Some(StuckComponent {
                    class: moving.class,
                    component: Component::KubeProxy,
                    minor,
                })
            })
        })
    }

    fn too_new_component_of(&self, nodes: &RollbackNodeClass<'a>) -> Option<StuckComponent<'a>> {
        let (component, minor) = nodes.newest_component_above(self.target)?;
        Some(StuckComponent {
            class: nodes.class,
            component,
            minor,
        })
    }

    /// The minor that these nodes have been rolled back to at the end, by a step of their own or with their own
    /// kube-apiserver; `None` if they stay as they are.
    fn node_minor_after_rollback(&self, nodes: &RollbackNodeClass<'_>) -> Option<Minor> {
        nodes.version.or_else(|| {
            nodes
                .goes_back_with_own_apiserver(self.target)
                .then_some(self.target)
        })
    }

    /// The skew rules that these nodes break at the end of the rollback. If `is_rollback_blocked`, nothing changes, so
    /// they are those broken today.
    pub(crate) fn violations_at_end(
        &self,
        nodes: &RollbackNodeClass<'_>,
        is_rollback_blocked: bool,
    ) -> Violations {
        if is_rollback_blocked {
            let profile = &nodes.class.profile;
            let pods = nodes.pods.iter().map(|&(_, minor)| minor);
            self.skew.broken_rules_of_node(
                profile.kubelet,
                profile.statics.iter().copied().chain(pods),
                TODAY,
            )
        } else {
            self.violations_if_rolled_back(nodes, self.node_minor_after_rollback(nodes), None, BACK)
        }
    }

    /// The first nodes that the rollback of the kube-apiservers would itself put out of policy. That can only happen if
    /// the policy is stricter at the older minor. The second value is the component that would be too far behind, with
    /// its minor; it is `None` if kubelet and kube-proxy would be too far apart instead.
    pub(crate) fn nodes_and_component_broken_by_rollback(
        &self,
    ) -> Option<(&'a IdenticalNodeClass, Option<(Component, Minor)>)> {
        let before = |moving: &RollbackNodeClass<'_>| {
            self.violations_if_rolled_back(moving, moving.version, None, TODAY)
        };
        let mut classes = self.classes.iter();
        let moving = classes.find(|moving| {
            self.violations_at_end(moving, false)
                .has_rule_not_in(before(moving))
        })?;
        let profile = &moving.class.profile;
        let kubelet = profile.kubelet.map(|minor| (Component::Kubelet, minor));
        let proxies = profile
            .statics
            .iter()
            .copied()
            .chain(self.daemon_set_pod_minors_on_nodes(moving, None));
        let mut all = kubelet
            .into_iter()
            .chain(proxies.map(|minor| (Component::KubeProxy, minor)));
        let behind = all.find(|&(component, minor)| {
            self.moments
                .map(|at| at.is_component_too_old(self.skew.policy(), component, minor))
                == [false, true]
        });
        Some((moving.class, behind))
    }

    /// Whether a controller manager or scheduler at `manager_minor` is too new, and whether it is too old, for the
    /// kube-apiservers after the rollback, or with `uses_apiservers_before_rollback` for today's.
    pub(crate) fn manager_skew(
        &self,
        component: Component,
        manager_minor: Minor,
        uses_apiservers_before_rollback: bool,
    ) -> ManagerSkew {
        let at = self.moments[if uses_apiservers_before_rollback {
            TODAY
        } else {
            BACK
        }];
        let policy = self.skew.policy();
        ManagerSkew {
            is_newer: at.is_component_too_new(policy, component, manager_minor),
            is_behind: at.is_component_too_old(policy, component, manager_minor),
        }
    }

    /// Whether the kubelet or a kube-proxy of these nodes is older than the target at the end of the rollback.
    pub(crate) fn ends_with_component_below_target(&self, nodes: &RollbackNodeClass<'_>) -> bool {
        let profile = &nodes.class.profile;
        let end = self.node_minor_after_rollback(nodes);
        let own = profile.kubelet.into_iter().chain(profile.statics.iter().copied());
        let own = own.map(|minor| end.unwrap_or(minor));
        own.chain(self.daemon_set_pod_minors_on_nodes(nodes, None))
            .any(|minor| minor < self.target)
    }
}
