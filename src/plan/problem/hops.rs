//! The hops from today's apiservers to the target, and the slots between them. Controller managers and schedulers have
//! no choice, so their steps are fixed here.

use super::build::{Apiserver, Manager, PlanningProblem};
use super::violations::ApiserverState;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::steps::{Obstacle, ObstacleCause, Reason, Step, StepKind, StuckReason};
use crate::policy::rules::{self, Rule};
use crate::policy::skew_policy::Policy;

/// A slot: the period before, between or after control plane upgrades, in which the kube-apiservers do not change.
pub(crate) struct SlotBetweenHops {
    pub(crate) at: ApiserverState,
    /// The steps that upgrade controller managers and schedulers at the beginning of this period.
    pub(crate) managers: Vec<Step>,
    /// The control plane upgrade that ends this period; `None` for the last period.
    pub(crate) hop: Option<ControlPlaneHop>,
}

/// A control plane upgrade: the oldest kube-apiservers go to the next minor that the platform has.
pub(crate) struct ControlPlaneHop {
    pub(crate) from: Minor,
    pub(crate) to: Minor,
    /// Whether the kube-apiservers get new binaries, or only emulate a newer version.
    pub(crate) kind: StepKind,
    /// The kube-apiservers midway through the upgrade, when they run both minors; `None` unless the upgrade [raises the
    /// newest](Self::raises_newest_apiserver) of them.
    half: Option<ApiserverState>,
}

/// The control plane upgrades up to the target and the periods (slots) around them, with the versions of the controller
/// managers and schedulers.
pub(crate) struct UpgradeTimeline {
    pub(crate) slots: Vec<SlotBetweenHops>,
    /// The controller managers and schedulers, with their minors at the end of each period in `slots`.
    pub(crate) managers: Vec<Vec<Manager>>,
    /// The controller manager or scheduler that prevents a control plane upgrade, if any; `slots` ends before that
    /// upgrade.
    pub(crate) obstacle: Option<Obstacle>,
}

impl UpgradeTimeline {
    /// Lays out the control plane upgrades from today's minor to `target`, and the periods around them.
    pub(crate) fn new(problem: &PlanningProblem, policy: &Policy, target: Minor) -> Self {
        let mut hops = Self {
            slots: Vec::new(),
            managers: Vec::new(),
            obstacle: None,
        };
        let mut apiservers = problem.apiservers.clone();
        let mut managers = problem.managers.clone();
        managers.retain(|it| !it.is_chosen);
        let mut at = ApiserverState {
            lo: problem.today.lo,
            hi: problem.today.hi,
            min_compatibility: problem.min_compatibility,
        };
        loop {
            let hop = (at.lo < target && at.hi <= target).then(|| {
                upgrade_apiservers_to(&mut apiservers, at, problem.platform.next_offered_minor(at.lo))
            });
            let steps = upgrade_lagging_managers(policy, &mut managers, at, hop.as_ref());
            hops.obstacle = hop
                .as_ref()
                .and_then(|hop| obstacle_from_lagging_manager(policy, &managers, hop));
            let hop = hop.filter(|_| hops.obstacle.is_none());
            let after = hop.as_ref().map(|hop| hop.apiserver_state_after(at));
            hops.managers.push(managers.clone());
            hops.slots.push(SlotBetweenHops {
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

    /// Every state of the kube-apiservers in the plan: first one for each period in `slots`, then one for the middle of
    /// the control plane upgrade after each period. Where there is no such middle, the period's own state is repeated.
    pub(crate) fn all_apiserver_states(&self) -> Vec<ApiserverState> {
        let middles = self.slots.iter().map(|slot| {
            let half = slot.hop.as_ref().and_then(|hop| hop.half);
            half.unwrap_or(slot.at)
        });
        self.slots.iter().map(|slot| slot.at).chain(middles).collect()
    }

    /// The index in [`Self::all_apiserver_states`] of the kube-apiserver state midway through the control plane upgrade
    /// that follows `slot`.
    pub(crate) fn apiserver_state_index_mid_upgrade(&self, slot: usize) -> usize {
        self.slots.len() + slot
    }
}

impl ControlPlaneHop {
    /// Whether this control plane upgrade raises the minor of the newest kube-apiserver. With kube-apiservers at 1.32 and
    /// 1.33, the upgrade to 1.33 does not: it completes a running upgrade, and nothing falls further behind. The one to
    /// 1.34 does.
    pub(crate) const fn raises_newest_apiserver(&self) -> bool {
        self.half.is_some()
    }

    fn apiserver_state_after(&self, before: ApiserverState) -> ApiserverState {
        ApiserverState {
            lo: self.to,
            hi: before.hi.max(self.to),
            min_compatibility: None,
        }
    }
}

/// Sets `apiservers` to at least the minor `to`, and returns that control plane upgrade.
fn upgrade_apiservers_to(
    apiservers: &mut [Apiserver],
    state_before_upgrade: ApiserverState,
    to: Minor,
) -> ControlPlaneHop {
    let mut kind = StepKind::Emulation;
    for apiserver in apiservers.iter_mut().filter(|apiserver| apiserver.effective < to) {
        if apiserver.binary < to {
            kind = StepKind::Hop;
        }
        apiserver.effective = to;
        apiserver.binary = apiserver.binary.max(to);
    }
    ControlPlaneHop {
        from: state_before_upgrade.lo,
        to,
        kind,
        half: (state_before_upgrade.hi < to).then_some(ApiserverState {
            lo: state_before_upgrade.lo,
            hi: to,
            min_compatibility: None,
        }),
    }
}

/// Upgrades controller managers and schedulers, and returns the steps for that. It takes those that are out of policy and
/// can be corrected, that `next_control_plane_upgrade` would leave too far behind, or that lag although no such upgrade
/// is left to take them along. A cloud-controller-manager may then stay as far behind as is allowed.
fn upgrade_lagging_managers(
    policy: &Policy,
    managers: &mut [Manager],
    apiservers: ApiserverState,
    next_control_plane_upgrade: Option<&ControlPlaneHop>,
) -> Vec<Step> {
    let mut steps = Vec::new();
    if next_control_plane_upgrade.is_some_and(|hop| !hop.raises_newest_apiserver()) {
        // The managers follow the apiservers in the hop, and do not fall further behind before it.
        return steps;
    }
    for component in Component::MANAGERS {
        let lagging =
            |manager: &&mut Manager| manager.component == component && manager.minor < apiservers.lo;
        let minors = managers.iter_mut().filter(lagging).map(|manager| manager.minor);
        let Some(from) = minors.min() else { continue };
        let is_add_on = component == Component::CloudControllerManager;
        let can_be_mended = apiservers.is_component_too_old(policy, component, from)
            && !apiservers.is_component_too_old(policy, component, apiservers.lo);
        let reason = match next_control_plane_upgrade.filter(|hop| policy.is_behind(component, from, hop.to))
        {
            _ if can_be_mended => Reason::MendToday {
                rule: rule_for_too_old_today(component),
            },
            Some(hop) => reason_to_upgrade_before_control_plane(policy, component, from, hop.to),
            None if next_control_plane_upgrade.is_none() && !is_add_on => Reason::FinishHop,
            None => continue,
        };
        // A cloud-controller-manager goes only to the oldest allowed minor, because its vendor may have no newer release
        // yet.
        let to = if next_control_plane_upgrade.is_none() && is_add_on {
            policy.oldest_allowed_minor(component, apiservers.hi, apiservers.min_compatibility)
        } else {
            apiservers.lo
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

/// The controller manager or scheduler that `control_plane_upgrade` would put out of policy, although it was upgraded as
/// far as possible.
fn obstacle_from_lagging_manager(
    policy: &Policy,
    managers: &[Manager],
    control_plane_upgrade: &ControlPlaneHop,
) -> Option<Obstacle> {
    // A provider that passes over a minor upgrades its own managers on the way.
    let is_behind =
        |it: &&Manager| policy.is_behind(it.component, it.minor, control_plane_upgrade.from.next());
    let manager = managers
        .iter()
        .find(is_behind)
        .filter(|_| control_plane_upgrade.raises_newest_apiserver())?;
    Some(Obstacle {
        hop: Some(control_plane_upgrade.to),
        object: Some(manager.name.clone()),
        rule: Some(rules::behind::of(manager.component)),
        cause: ObstacleCause::TooOld {
            component: manager.component,
            minor: manager.minor,
            newest: control_plane_upgrade.to,
            held: StuckReason::Raised,
        },
    })
}

/// The reason for a step that upgrades `component` from `component_minor`: it would be too far behind during the control
/// plane upgrade to `control_plane_target`.
pub(crate) fn reason_to_upgrade_before_control_plane(
    policy: &Policy,
    component: Component,
    component_minor: Minor,
    control_plane_target: Minor,
) -> Reason {
    let limit = policy.older(
        component,
        Component::KubeApiserver,
        component_minor,
        control_plane_target,
    );
    Reason::BeforeHop {
        rule: rule_for_too_old_after_upgrade(component),
        hop: control_plane_target,
        component,
        minor: component_minor,
        limit: limit.older,
    }
}

/// The rule for a `component` that is too far behind the newest apiserver today.
pub(crate) fn rule_for_too_old_today(component: Component) -> &'static Rule {
    match component {
        Component::Kubelet => &rules::behind::KUBELET,
        Component::KubeProxy => &rules::behind::KUBE_PROXY,
        other => rules::behind::of(other),
    }
}

/// The rule that `component` breaks if it is too far behind after a control plane upgrade.
pub(crate) fn rule_for_too_old_after_upgrade(component: Component) -> &'static Rule {
    match component {
        Component::Kubelet => &rules::post_upgrade::KUBELET,
        Component::KubeProxy => &rules::post_upgrade::KUBE_PROXY,
        other => rules::behind::of(other),
    }
}
