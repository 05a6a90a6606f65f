//! The hops from today's apiservers to the target, with the managers. Between two hops there is a *time* in which nodes
//! and kube-proxies may move; `search` and `windows` decide what moves in which time.

use super::behind::{before_hop, behind_today};
use super::cluster::{Apiserver, Cluster, Manager};
use super::steps::{Cause, Held, Obstacle, Reason, Step, StepKind};
use super::violations::Moment;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::policy::rules;
use crate::policy::skew_policy::Policy;

/// A time in which the apiservers do not change.
pub(super) struct Time {
    pub(super) at: Moment,
    /// Managers that are upgraded at its beginning.
    pub(super) managers: Vec<Step>,
    /// The hop after it; `None` for the last time.
    pub(super) hop: Option<Hop>,
}

/// A hop: the oldest apiservers are upgraded by one minor.
pub(super) struct Hop {
    pub(super) from: Minor,
    pub(super) to: Minor,
    /// A hop, or a step that only changes the emulation.
    pub(super) kind: StepKind,
    /// The middle of the hop, if it raises the newest apiserver. `None` if it does not: it completes a running upgrade,
    /// and nothing falls further behind.
    pub(super) half: Option<Moment>,
}

/// The times up to the target, with the managers.
pub(super) struct Hops {
    pub(super) times: Vec<Time>,
    /// The managers at the end of each time.
    pub(super) managers: Vec<Vec<Manager>>,
    /// The hop that a manager prevents; the times end before it.
    pub(super) obstacle: Option<Obstacle>,
}

impl Hops {
    /// The times up to `target`.
    pub(super) fn new(cluster: &Cluster, policy: &Policy, target: Minor) -> Self {
        let mut hops = Self {
            times: Vec::new(),
            managers: Vec::new(),
            obstacle: None,
        };
        let mut apiservers = cluster.apiservers.clone();
        let mut managers = cluster.managers.clone();
        let mut at = Moment {
            lo: cluster.today.lo,
            hi: cluster.today.hi,
            min_compatibility: cluster.min_compatibility,
        };
        loop {
            let hop = (at.lo < target && at.hi <= target).then(|| next_hop(&mut apiservers, at));
            let steps = raise(policy, &mut managers, at, hop.as_ref());
            hops.obstacle = hop
                .as_ref()
                .and_then(|hop| manager_in_the_way(policy, &managers, hop));
            let hop = hop.filter(|_| hops.obstacle.is_none());
            let after = hop.as_ref().map(|hop| hop.after(at));
            hops.managers.push(managers.clone());
            hops.times.push(Time {
                at,
                managers: steps,
                hop,
            });
            let Some(after) = after else { return hops };
            at = after;
            for manager in &mut managers {
                manager.minor = manager.minor.max(at.lo);
            }
        }
    }

    /// All moments: the times, then the middle of each hop (or the time before it if the hop has no middle).
    pub(super) fn moments(&self) -> Vec<Moment> {
        let middles = self.times.iter().map(|time| {
            let half = time.hop.as_ref().and_then(|hop| hop.half);
            half.unwrap_or(time.at)
        });
        self.times.iter().map(|time| time.at).chain(middles).collect()
    }

    /// The index of the middle of the hop after `time`.
    pub(super) fn half(&self, time: usize) -> usize {
        self.times.len() + time
    }
}

impl Hop {
    fn after(&self, before: Moment) -> Moment {
        Moment {
            lo: self.to,
            hi: before.hi.max(self.to),
            min_compatibility: None,
        }
    }
}

/// The hop from `at`; changes `apiservers`.
fn next_hop(apiservers: &mut [Apiserver], at: Moment) -> Hop {
    let to = at.lo.next();
    let mut kind = StepKind::Emulation;
    for apiserver in apiservers.iter_mut().filter(|apiserver| apiserver.effective < to) {
        if apiserver.binary < to {
            kind = StepKind::Hop;
        }
        apiserver.effective = to;
        apiserver.binary = apiserver.binary.max(to);
    }
    Hop {
        from: at.lo,
        to,
        kind,
        half: (at.hi < to).then_some(Moment {
            lo: at.lo,
            hi: to,
            min_compatibility: None,
        }),
    }
}

/// Upgrades the managers that the hop would leave too far behind, or that are out of policy and can be corrected.
fn raise(policy: &Policy, managers: &mut [Manager], at: Moment, hop: Option<&Hop>) -> Vec<Step> {
    let mut steps = Vec::new();
    if hop.is_some_and(|hop| hop.half.is_none()) {
        // The managers follow the apiservers in the hop, and do not fall further behind before it.
        return steps;
    }
    for component in Component::MANAGERS {
        let lagging = |manager: &&mut Manager| manager.component == component && manager.minor < at.lo;
        let minors = managers.iter_mut().filter(lagging).map(|manager| manager.minor);
        let Some(from) = minors.min() else { continue };
        let can_be_mended = at.is_behind(policy, component, from) && !at.is_behind(policy, component, at.lo);
        let reason = match hop.filter(|hop| policy.is_behind(component, from, hop.to)) {
            _ if can_be_mended => Reason::MendToday {
                rule: behind_today(component),
            },
            Some(hop) => before_hop(policy, component, from, hop.to),
            None => continue,
        };
        for manager in managers.iter_mut().filter(lagging) {
            manager.minor = at.lo;
        }
        steps.push(Step {
            component: Some(component),
            ..Step::new(StepKind::ControlPlane, from, at.lo, reason)
        });
    }
    steps
}

/// The manager that the hop would put out of policy although it was upgraded as far as possible.
fn manager_in_the_way(policy: &Policy, managers: &[Manager], hop: &Hop) -> Option<Obstacle> {
    let manager = managers.iter().find(|manager| {
        hop.half
            .is_some_and(|half| half.is_behind(policy, manager.component, manager.minor))
    })?;
    Some(Obstacle {
        hop: Some(hop.to),
        object: Some(manager.name.clone()),
        rule: Some(rules::manager_behind::of(manager.component)),
        cause: Cause::TooOld {
            component: manager.component,
            minor: manager.minor,
            newest: hop.to,
            held: Held::Raised,
        },
    })
}
