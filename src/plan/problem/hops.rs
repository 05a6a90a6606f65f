//! The hops from today's apiservers to the target, and the slots between them. Controller managers and schedulers have
//! no choice, so their steps are fixed here.

use super::build::{Apiserver, Manager, Problem};
use super::violations::Moment;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::steps::{Cause, Held, Obstacle, Reason, Step, StepKind};
use crate::policy::rules::{self, Rule};
use crate::policy::skew_policy::Policy;

/// The time before, between or after hops, in which the apiservers do not change.
pub(crate) struct Slot {
    pub(crate) at: Moment,
    /// The steps that upgrade managers at the beginning of the slot.
    pub(crate) managers: Vec<Step>,
    /// The hop that ends the slot; `None` for the last slot.
    pub(crate) hop: Option<Hop>,
}

/// A hop: the oldest apiservers are upgraded to the next minor that the platform has.
pub(crate) struct Hop {
    pub(crate) from: Minor,
    pub(crate) to: Minor,
    /// Whether this is a hop with new binaries, or a step that only changes the emulated version.
    pub(crate) kind: StepKind,
    /// The middle of the hop, with apiservers at both minors; `None` unless it [raises the newest](Self::raises_newest).
    half: Option<Moment>,
}

/// The slots up to the target, with the managers.
pub(crate) struct Hops {
    pub(crate) slots: Vec<Slot>,
    /// The managers at the end of each slot.
    pub(crate) managers: Vec<Vec<Manager>>,
    /// The hop that a manager prevents; the slots end before it.
    pub(crate) obstacle: Option<Obstacle>,
}

impl Hops {
    /// The slots up to `target`.
    pub(crate) fn new(problem: &Problem, policy: &Policy, target: Minor) -> Self {
        let mut hops = Self {
            slots: Vec::new(),
            managers: Vec::new(),
            obstacle: None,
        };
        let mut apiservers = problem.apiservers.clone();
        let mut managers = problem.managers.clone();
        managers.retain(|it| !it.is_chosen);
        let mut at = Moment {
            lo: problem.today.lo,
            hi: problem.today.hi,
            min_compatibility: problem.min_compatibility,
        };
        loop {
            let hop = (at.lo < target && at.hi <= target)
                .then(|| next_hop(&mut apiservers, at, problem.platform.release_after(at.lo)));
            let steps = upgrade_lagging_managers(policy, &mut managers, at, hop.as_ref());
            hops.obstacle = hop
                .as_ref()
                .and_then(|hop| manager_blocking_hop(policy, &managers, hop));
            let hop = hop.filter(|_| hops.obstacle.is_none());
            let after = hop.as_ref().map(|hop| hop.moment_after(at));
            hops.managers.push(managers.clone());
            hops.slots.push(Slot {
                at,
                managers: steps,
                hop,
            });
            let Some(after) = after else { return hops };
            at = after;
            // A cloud-controller-manager follows by a checkbox of its own.
            for manager in &mut managers {
                manager.minor = manager.minor.max(at.lo);
            }
        }
    }

    /// The apiserver versions at all moments of the plan: in each slot, then in the middle of each hop (or in the slot
    /// before it if the hop has no middle).
    pub(crate) fn moments(&self) -> Vec<Moment> {
        let middles = self.slots.iter().map(|slot| {
            let half = slot.hop.as_ref().and_then(|hop| hop.half);
            half.unwrap_or(slot.at)
        });
        self.slots.iter().map(|slot| slot.at).chain(middles).collect()
    }

    /// The index in [`Self::moments`] of the middle of the hop after `slot`.
    pub(crate) fn moment_index_of_mid_hop(&self, slot: usize) -> usize {
        self.slots.len() + slot
    }
}

impl Hop {
    /// Whether the hop raises the minor of the newest apiserver. With apiservers at 1.32 and 1.33, the hop to 1.33 does
    /// not: it completes a running upgrade, and nothing falls further behind. The hop to 1.34 does.
    pub(crate) const fn raises_newest(&self) -> bool {
        self.half.is_some()
    }

    fn moment_after(&self, before: Moment) -> Moment {
        Moment {
            lo: self.to,
            hi: before.hi.max(self.to),
            min_compatibility: None,
        }
    }
}

/// The hop from the moment `at` to the minor `to`. It is also applied to `apiservers`.
fn next_hop(apiservers: &mut [Apiserver], at: Moment, to: Minor) -> Hop {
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

/// Upgrades the managers that are out of policy and can be corrected, that the hop would leave too far behind, or that
/// lag although no hop is left to take them along. A cloud-controller-manager may then stay as far behind as is allowed.
fn upgrade_lagging_managers(
    policy: &Policy,
    managers: &mut [Manager],
    at: Moment,
    hop: Option<&Hop>,
) -> Vec<Step> {
    let mut steps = Vec::new();
    if hop.is_some_and(|hop| !hop.raises_newest()) {
        // The managers follow the apiservers in the hop, and do not fall further behind before it.
        return steps;
    }
    for component in Component::MANAGERS {
        let lagging = |manager: &&mut Manager| manager.component == component && manager.minor < at.lo;
        let minors = managers.iter_mut().filter(lagging).map(|manager| manager.minor);
        let Some(from) = minors.min() else { continue };
        let is_add_on = component == Component::CloudControllerManager;
        let can_be_mended = at.is_behind(policy, component, from) && !at.is_behind(policy, component, at.lo);
        let reason = match hop.filter(|hop| policy.is_behind(component, from, hop.to)) {
            _ if can_be_mended => Reason::MendToday {
                rule: rule_for_behind_today(component),
            },
            Some(hop) => reason_before_hop(policy, component, from, hop.to),
            None if hop.is_none() && !is_add_on => Reason::FinishHop,
            None => continue,
        };
        // A cloud-controller-manager goes only to the oldest allowed minor, because its vendor may have no newer release
        // yet.
        let to = if hop.is_none() && is_add_on {
            policy.oldest_allowed(component, at.hi, at.min_compatibility)
        } else {
            at.lo
        };
        for manager in managers.iter_mut().filter(lagging) {
            manager.minor = manager.minor.max(to);
        }
        steps.push(Step {
            component: Some(component),
            ..Step::new(StepKind::ControlPlane, from, to, reason)
        });
    }
    steps
}

/// The manager that the hop would put out of policy although it was upgraded as far as possible.
fn manager_blocking_hop(policy: &Policy, managers: &[Manager], hop: &Hop) -> Option<Obstacle> {
    // A provider that passes over a minor upgrades its own managers on the way.
    let is_behind = |it: &&Manager| policy.is_behind(it.component, it.minor, hop.from.next());
    let manager = managers.iter().find(is_behind).filter(|_| hop.raises_newest())?;
    Some(Obstacle {
        hop: Some(hop.to),
        object: Some(manager.name.clone()),
        rule: Some(rules::behind::of(manager.component)),
        cause: Cause::TooOld {
            component: manager.component,
            minor: manager.minor,
            newest: hop.to,
            held: Held::Raised,
        },
    })
}

/// The reason that `component` at `minor` would be too far behind during the hop.
pub(crate) fn reason_before_hop(policy: &Policy, component: Component, minor: Minor, hop: Minor) -> Reason {
    let limit = policy.older(component, Component::KubeApiserver, minor, hop);
    Reason::BeforeHop {
        rule: rule_for_behind_after_hop(component),
        hop,
        component,
        minor,
        limit: limit.older,
    }
}

/// The rule for a `component` that is too far behind the newest apiserver today.
pub(crate) fn rule_for_behind_today(component: Component) -> &'static Rule {
    match component {
        Component::Kubelet => &rules::behind::KUBELET,
        Component::KubeProxy => &rules::behind::KUBE_PROXY,
        other => rules::behind::of(other),
    }
}

/// The rule for a `component` that is too far behind after a hop.
pub(crate) fn rule_for_behind_after_hop(component: Component) -> &'static Rule {
    match component {
        Component::Kubelet => &rules::post_upgrade::KUBELET,
        Component::KubeProxy => &rules::post_upgrade::KUBE_PROXY,
        other => rules::behind::of(other),
    }
}
