//! The reason for a step: the violation that it ends, the later step that it enables, or the hop that requires it.

use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::problem::group_version::GroupVersion;
use crate::plan::problem::groups::{DaemonSet, NodeGroup, PlannedVersion, Subproblem};
use crate::plan::problem::hops::reason_before_hop;
use crate::plan::search::model::Model;
use crate::plan::steps::Reason;
use crate::policy::rules::{self, Rule};
use crate::policy::skew_policy::Policy;

/// The later steps that affect the same group or DaemonSet.
pub(crate) struct LaterSteps<'a> {
    pub(crate) slot: usize,
    /// The versions of all DaemonSets of the subproblem.
    pub(crate) daemon_sets: &'a [PlannedVersion],
    /// Updates of the DaemonSets of the group until it is rolled again, or rolls of the groups of the DaemonSet until
    /// it is updated again.
    pub(crate) others: Vec<LaterStep>,
    /// The number of the next step that moves the same group or DaemonSet.
    pub(crate) again: Option<usize>,
}

pub(crate) struct LaterStep {
    pub(crate) number: usize,
    pub(crate) slot: usize,
    pub(crate) to: Minor,
}

impl LaterSteps<'_> {
    /// The first of the other steps that is not possible before this one; `is_blocked` decides for its target minor.
    fn first_enabled_step(&self, is_blocked: impl Fn(Minor) -> bool) -> Option<&LaterStep> {
        self.others.iter().find(|later| is_blocked(later.to))
    }

    /// Chooses the reason for a step, in this order: a violation that ends; a later step in the same window, because of
    /// the order; the hop that requires it; a later step; the required end at the target.
    fn choose_reason(
        &self,
        mended_rule: Option<&'static Rule>,
        enabled_step: Option<&LaterStep>,
        hop_reason: Option<Reason>,
        finish_at_target_reason: Option<Reason>,
    ) -> Option<Reason> {
        let mended = mended_rule.map(|rule| Reason::MendToday { rule });
        let makes_way = |later: &LaterStep| Reason::MakesWay { step: later.number };
        let now = enabled_step
            .filter(|later| later.slot == self.slot)
            .map(makes_way);
        let again = self.again.map(|step| Reason::MakesWay { step });
        mended
            .or(now)
            .or(hop_reason)
            .or_else(|| enabled_step.map(makes_way))
            .or(finish_at_target_reason)
            .or(again)
    }
}

/// Why a group is rolled from `version` to `to`.
pub(crate) fn reason_for_roll(
    model: &Model<'_>,
    (subproblem, group): (&Subproblem, &NodeGroup),
    (version, to): (GroupVersion, Minor),
    ahead: &LaterSteps<'_>,
) -> Option<Reason> {
    let LaterSteps {
        slot, daemon_sets, ..
    } = *ahead;
    let mended = group.classes.iter().find_map(|class| {
        let before = model.violations(class, version, daemon_sets, slot);
        let after = model.violations(class, version.rolled_to(to), daemon_sets, slot);
        before.without(after).rules().next()
    });
    let kubelet = group
        .classes
        .iter()
        .filter_map(|class| Model::kubelet_minor(class, version))
        .min()?;
    let enabled = ahead.first_enabled_step(|proxy| model.skew.is_proxy_too_far_from_kubelet(proxy, kubelet));
    let stranded = hops_raising_newest_apiserver(model, slot).find_map(|(slot, hop)| {
        let (component, minor) = component_too_far_behind(model, group, (version, daemon_sets), slot)?;
        Some(reason_before_hop(model.skew.policy(), component, minor, hop))
    });
    let is_followed = group
        .daemon_sets
        .iter()
        .any(|&daemon_set| subproblem.daemon_sets[daemon_set].follows);
    let apart = || {
        let hop = minors_of_later_hops(model, slot)
            .find(|&hop| is_followed && model.skew.is_proxy_too_far_from_kubelet(hop, kubelet))?;
        Some(pair_apart_reason(
            model.skew.policy(),
            Component::Kubelet,
            (kubelet, hop, kubelet),
            hop,
        ))
    };
    let is_named = group.classes.iter().any(|class| class.profile.in_rollout);
    let rollout = (is_named && to == model.target).then_some(Reason::Rollout);
    ahead.choose_reason(
        mended,
        enabled,
        stranded.or_else(apart),
        rollout.or(finish_nodes_reason(model)),
    )
}

/// The component of a group that would be too far behind in the middle of the hop after `slot` if it were not rolled
/// again.
fn component_too_far_behind(
    model: &Model<'_>,
    group: &NodeGroup,
    (version, daemon_sets): (GroupVersion, &[PlannedVersion]),
    slot: usize,
) -> Option<(Component, Minor)> {
    let moment = model.hops.moment_index_of_mid_hop(slot);
    let behind = group.classes.iter().filter_map(|class| {
        let kubelet = Model::kubelet_minor(class, version)?;
        if model.skew.is_kubelet_behind(moment, kubelet) {
            return Some((Component::Kubelet, kubelet));
        }
        let statics = Model::proxy_minors(class, version, daemon_sets).take(class.profile.statics.len());
        let lowest = statics
            .filter(|&own| model.skew.is_proxy_behind(moment, own))
            .min()?;
        Some((Component::KubeProxy, lowest))
    });
    behind.min_by_key(|&(component, minor)| (minor, component))
}

/// Why a DaemonSet is updated from `version` to `after`; `groups` are the nodes with its pods.
pub(crate) fn reason_for_update(
    model: &Model<'_>,
    daemon_set: &DaemonSet,
    groups: &[(&NodeGroup, GroupVersion)],
    (version, after): (PlannedVersion, &[PlannedVersion]),
    ahead: &LaterSteps<'_>,
) -> Option<Reason> {
    let LaterSteps {
        slot, daemon_sets, ..
    } = *ahead;
    let mended = groups.iter().find_map(|(group, at)| {
        group.classes.iter().find_map(|class| {
            let before = model.violations(class, *at, daemon_sets, slot);
            before
                .without(model.violations(class, *at, after, slot))
                .rules()
                .next()
        })
    });
    let (lowest, _) = daemon_set.minor_range_at(version)?;
    let policy = model.skew.policy();
    let enabled =
        ahead.first_enabled_step(|kubelet| model.skew.is_proxy_too_far_from_kubelet(lowest, kubelet));
    let stranded = hops_raising_newest_apiserver(model, slot).find_map(|(slot, hop)| {
        let is_stranded = model
            .skew
            .is_proxy_behind(model.hops.moment_index_of_mid_hop(slot), lowest);
        is_stranded.then(|| reason_before_hop(policy, Component::KubeProxy, lowest, hop))
    });
    let is_bound = groups.iter().any(|(group, at)| {
        group
            .classes
            .iter()
            .any(|class| at.moves_with_own_apiserver(class, model.oldest_apiserver(slot)))
    });
    let apart = || {
        let hop = minors_of_later_hops(model, slot)
            .find(|&hop| is_bound && model.skew.is_proxy_too_far_from_kubelet(lowest, hop))?;
        Some(pair_apart_reason(
            policy,
            Component::KubeProxy,
            (lowest, lowest, hop),
            hop,
        ))
    };
    ahead.choose_reason(
        mended,
        enabled,
        stranded.or_else(apart),
        finish_nodes_reason(model),
    )
}

fn finish_nodes_reason(model: &Model<'_>) -> Option<Reason> {
    let target = model.target;
    model
        .settings
        .finish_nodes
        .then_some(Reason::FinishNodes { target })
}

/// The minors that the hops from a slot on reach.
fn minors_of_later_hops(model: &Model<'_>, slot: usize) -> impl Iterator<Item = Minor> {
    (slot..model.last).filter_map(move |slot| Some(model.hop(slot)?.to))
}

/// The slots before hops that raise the newest apiserver, with the minors that those reach.
fn hops_raising_newest_apiserver(model: &Model<'_>, slot: usize) -> impl Iterator<Item = (usize, Minor)> {
    (slot..model.last).filter_map(move |slot| {
        let hop = model.hop(slot)?;
        hop.raises_newest().then_some((slot, hop.to))
    })
}

/// The reason that a kubelet and a kube-proxy would be too far apart after one of them has moved with the hop.
fn pair_apart_reason(
    policy: &Policy,
    component: Component,
    (minor, proxy, kubelet): (Minor, Minor, Minor),
    hop: Minor,
) -> Reason {
    Reason::BeforeHop {
        rule: &rules::apart::KUBE_PROXY_KUBELET,
        hop,
        component,
        minor,
        limit: policy.pair_limit(proxy, kubelet).older,
    }
}

/// The most important reason of a step that moves several groups. Among reasons that name a hop, the earliest hop wins.
pub(crate) fn most_important(reasons: impl Iterator<Item = Reason>) -> Option<Reason> {
    reasons.min_by_key(|reason| match reason {
        Reason::MendToday { rule } => (0, None, Some(*rule), None, 0),
        Reason::BeforeHop { rule, hop, minor, .. } => (1, Some(*hop), Some(*rule), Some(*minor), 0),
        Reason::MakesWay { step } => (2, None, None, None, *step),
        Reason::Rollout => (3, None, None, None, 0),
        Reason::FinishNodes { .. } => (4, None, None, None, 0),
        Reason::FinishHop
        | Reason::Target { .. }
        | Reason::Rollback { .. }
        | Reason::BeforeRollback { .. } => (5, None, None, None, 0),
    })
}
