//! Finds the order in which nodes and kube-proxies go back before the kube-apiservers, so that no state breaks a new
//! rule.
//!
//! A roll never makes an update impossible, or the reverse: after both halves of a pair have gone back, they run the
//! same minor. So in each round everything that is allowed is done.

use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::problem::build::Problem;
use crate::plan::problem::groups::{DaemonSet, Follows, NodeClass};
use crate::plan::problem::violations::{ManagerSkew, Moment, SkewRules, Violations};
use crate::policy::skew_policy::Policy;

/// Results are cached for this many minors around the target.
const CACHED_MINORS: u16 = 63;

/// The moments of [`Rollback::skew`]: today, and after all kube-apiservers have gone back. In between, nothing is newer
/// than the target, and nothing is further behind than today.
const TODAY: usize = 0;
const BACK: usize = 1;

/// Nodes that run the same versions, and whether they have gone back.
pub(crate) struct RollbackClass<'a> {
    pub(crate) class: &'a NodeClass,
    /// The class's kube-proxy workloads, as indexes in [`Rollback::daemon_sets`], with the minor on these nodes.
    pods: Vec<(usize, Minor)>,
    /// The minor that the class was rolled to; `None` until it is rolled.
    pub(crate) version: Option<Minor>,
}

/// Everything that may go back, and what has gone back already.
pub(crate) struct Rollback<'a> {
    skew: SkewRules<'a>,
    moments: [Moment; 2],
    pub(crate) target: Minor,
    /// The minor for everything newer than the target: the target, or the minor of the oldest kube-apiserver if that is
    /// older.
    pub(crate) to: Minor,
    pub(crate) classes: Vec<RollbackClass<'a>>,
    /// The workloads by name, and whether each has gone back.
    pub(crate) daemon_sets: Vec<(&'a DaemonSet, bool)>,
    pub(crate) unplanned: &'a [usize],
}

pub(crate) enum Move {
    /// Nodes are rolled; indexes in [`Rollback::classes`].
    Roll(Vec<usize>),
    /// A workload is updated; an index in [`Rollback::daemon_sets`].
    Update(usize),
}

pub(crate) struct Deadlock<'a> {
    pub(crate) class: &'a NodeClass,
    pub(crate) component: Component,
    pub(crate) minor: Minor,
}

impl Deadlock<'_> {
    pub(crate) fn is_kubelet(&self) -> bool {
        self.component == Component::Kubelet
    }
}

impl RollbackClass<'_> {
    /// Whether the kubelet and the static kube-proxies go back together with their own kube-apiserver.
    pub(crate) fn goes_back_with_own_apiserver(&self, target: Minor) -> bool {
        let profile = &self.class.profile;
        let Follows::Apiserver(own) = profile.follows else {
            return false;
        };
        own > target
            && profile.kubelet == Some(own)
            && !profile.is_unsure
            && profile.statics.iter().all(|&minor| minor == own)
    }

    /// The newest component newer than `target` that a roll moves: the kubelet, else a static kube-proxy.
    pub(crate) fn newest_component_above(&self, target: Minor) -> Option<(Component, Minor)> {
        let profile = &self.class.profile;
        let is_newer = |minor: &Minor| *minor > target;
        let kubelet = profile.kubelet.filter(is_newer);
        let statics = profile.statics.iter().copied().filter(is_newer).max();
        let kubelet = kubelet.map(|minor| (Component::Kubelet, minor));
        kubelet.or(statics.map(|minor| (Component::KubeProxy, minor)))
    }
}

impl<'a> Rollback<'a> {
    pub(crate) fn new(problem: &'a Problem, policy: &'a Policy, target: Minor) -> Self {
        let today = problem.today;
        let moments = [
            Moment {
                lo: today.lo,
                hi: today.hi,
                min_compatibility: problem.min_compatibility,
            },
            Moment {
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
                classes.push(RollbackClass {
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
            skew: SkewRules::new(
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

    /// The rules that a class breaks after a roll to `version`, if `daemon_set` has also gone back.
    fn violations_if_moved(
        &self,
        moving: &RollbackClass<'_>,
        version: Option<Minor>,
        daemon_set: Option<usize>,
        moment: usize,
    ) -> Violations {
        let profile = &moving.class.profile;
        let statics = profile.statics.iter().map(|&own| version.unwrap_or(own));
        let kubelet = profile.kubelet.map(|own| version.unwrap_or(own));
        self.skew.broken_rules_of_node(
            kubelet,
            statics.chain(self.workload_proxy_minors(moving, daemon_set)),
            moment,
        )
    }

    /// The minors of a class's kube-proxies in workloads, if `daemon_set` has also gone back.
    fn workload_proxy_minors(
        &self,
        moving: &RollbackClass<'_>,
        daemon_set: Option<usize>,
    ) -> impl Iterator<Item = Minor> {
        let pods = moving.pods.iter();
        pods.map(move |&(of, own)| {
            let has_gone = self.daemon_sets[of].1 || daemon_set == Some(of);
            if has_gone { self.to } else { own }
        })
    }

    fn may_roll(&self, moving: &RollbackClass<'_>) -> bool {
        let before = self.violations_if_moved(moving, None, None, TODAY);
        !self
            .violations_if_moved(moving, Some(self.to), None, TODAY)
            .has_rule_not_in(before)
    }

    fn may_update(&self, daemon_set: usize) -> bool {
        let on = self
            .classes
            .iter()
            .filter(|moving| moving.pods.iter().any(|&(of, _)| of == daemon_set));
        on.into_iter().all(|moving| {
            let before = self.violations_if_moved(moving, moving.version, None, TODAY);
            !self
                .violations_if_moved(moving, moving.version, Some(daemon_set), TODAY)
                .has_rule_not_in(before)
        })
    }

    fn must_update(&self, daemon_set: usize) -> bool {
        let (daemon_set, has_gone) = self.daemon_sets[daemon_set];
        !has_gone && daemon_set.span.is_some_and(|(_, newest)| newest > self.target)
    }

    fn must_roll(&self, moving: &RollbackClass<'_>) -> bool {
        moving.version.is_none()
            && !moving.goes_back_with_own_apiserver(self.target)
            && moving.newest_component_above(self.target).is_some()
    }

    /// All moves in their order, or the first object that cannot go back.
    pub(crate) fn find_order(&mut self) -> Result<Vec<Move>, Deadlock<'a>> {
        let stays = |moving: &&RollbackClass<'_>| !moving.class.profile.is_planned && self.must_roll(moving);
        if let Some(stuck) = self
            .classes
            .iter()
            .find(stays)
            .and_then(|moving| self.deadlock_of(moving))
        {
            return Err(stuck);
        }
        let mut moves = Vec::new();
        loop {
            let before = moves.len();
            for daemon_set in 0..self.daemon_sets.len() {
                if self.must_update(daemon_set) && self.may_update(daemon_set) {
                    self.daemon_sets[daemon_set].1 = true;
                    moves.push(Move::Update(daemon_set));
                }
            }
            let rolled: Vec<usize> = (0..self.classes.len())
                .filter(|&index| {
                    let moving = &self.classes[index];
                    self.must_roll(moving) && self.may_roll(moving)
                })
                .collect();
            for &index in &rolled {
                self.classes[index].version = Some(self.to);
            }
            if !rolled.is_empty() {
                moves.push(Move::Roll(rolled));
            }
            if moves.len() == before {
                break;
            }
        }
        self.first_deadlock().map_or(Ok(moves), Err)
    }

    /// The first object that must still go back.
    fn first_deadlock(&self) -> Option<Deadlock<'a>> {
        let moving = self.classes.iter().find(|moving| self.must_roll(moving));
        let of_group = moving.and_then(|moving| self.deadlock_of(moving));
        of_group.or_else(|| {
            let is_held =
                |&(daemon_set, minor): &(usize, Minor)| self.must_update(daemon_set) && minor > self.target;
            self.classes.iter().find_map(|moving| {
                let (_, minor) = *moving.pods.iter().find(|pod| is_held(pod))?;
                Some(Deadlock {
                    class: moving.class,
                    component: Component::KubeProxy,
                    minor,
                })
            })
        })
    }

    fn deadlock_of(&self, moving: &RollbackClass<'a>) -> Option<Deadlock<'a>> {
        let (component, minor) = moving.newest_component_above(self.target)?;
        Some(Deadlock {
            class: moving.class,
            component,
            minor,
        })
    }

    /// The minor that a class has moved to at the end, by a roll or with its own kube-apiserver; `None` if it has not
    /// moved.
    fn minor_at_end(&self, moving: &RollbackClass<'_>) -> Option<Minor> {
        moving.version.or_else(|| {
            moving
                .goes_back_with_own_apiserver(self.target)
                .then_some(self.target)
        })
    }

    /// The rules that a class breaks at the end of the rollback, or with `is_stopped` those that it breaks today.
    pub(crate) fn violations_at_end(&self, moving: &RollbackClass<'_>, is_stopped: bool) -> Violations {
        if is_stopped {
            let profile = &moving.class.profile;
            let pods = moving.pods.iter().map(|&(_, minor)| minor);
            self.skew.broken_rules_of_node(
                profile.kubelet,
                profile.statics.iter().copied().chain(pods),
                TODAY,
            )
        } else {
            self.violations_if_moved(moving, self.minor_at_end(moving), None, BACK)
        }
    }

    /// The first nodes that the hop itself would put out of policy, which takes a policy that is stricter at the older
    /// minor. The component is the one that would be too far behind; `None` if a pair would be too far apart.
    pub(crate) fn class_stranded_by_hop(&self) -> Option<(&'a NodeClass, Option<(Component, Minor)>)> {
        let before =
            |moving: &RollbackClass<'_>| self.violations_if_moved(moving, moving.version, None, TODAY);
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
            .chain(self.workload_proxy_minors(moving, None));
        let mut all = kubelet
            .into_iter()
            .chain(proxies.map(|minor| (Component::KubeProxy, minor)));
        let behind = all.find(|&(component, minor)| {
            self.moments
                .map(|at| at.is_behind(self.skew.policy(), component, minor))
                == [false, true]
        });
        Some((moving.class, behind))
    }

    /// Whether a manager at the minor `manager_minor` is too new, and whether it is too old: at the end of the rollback, or with
    /// `is_stopped` today.
    pub(crate) fn judge_manager(
        &self,
        component: Component,
        manager_minor: Minor,
        is_stopped: bool,
    ) -> ManagerSkew {
        let at = self.moments[if is_stopped { TODAY } else { BACK }];
        let policy = self.skew.policy();
        ManagerSkew {
            is_newer: at.is_newer(policy, component, manager_minor),
            is_behind: at.is_behind(policy, component, manager_minor),
        }
    }

    /// Whether the kubelet or a kube-proxy of a class is below the target at the end.
    pub(crate) fn is_below_target(&self, moving: &RollbackClass<'_>) -> bool {
        let profile = &moving.class.profile;
        let end = self.minor_at_end(moving);
        let own = profile.kubelet.into_iter().chain(profile.statics.iter().copied());
        let own = own.map(|minor| end.unwrap_or(minor));
        own.chain(self.workload_proxy_minors(moving, None))
            .any(|minor| minor < self.target)
    }
}
