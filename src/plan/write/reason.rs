//! The reason for a step: the violation that it ends, the later step that it enables, or the hop that requires it.

use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::problem::group_version::NodeGroupVersion;
use crate::plan::problem::groups::{DaemonSet, NodeGroup, PlannedVersion, Subproblem};
use crate::plan::problem::hops::reason_to_upgrade_before_control_plane;
use crate::plan::search::model::UpgradeModel;
use crate::plan::steps::Reason;
use crate::policy::rules::{self, Rule};
use crate::policy::skew_policy::Policy;

/// The steps that follow a node upgrade or a kube-proxy update and concern the same nodes. They may be the reason for it.
pub(crate) struct LaterSteps<'a> {
    pub(crate) slot: usize,
    /// The versions of all kube-proxy DaemonSets in this part of the cluster, before the step that is being explained.
    pub(crate) daemon_sets: &'a [PlannedVersion],
    /// The later steps that this one may make possible. For a node upgrade, they are the kube-proxy updates on those
    /// nodes until their next upgrade; for a kube-proxy update, the upgrades of its nodes until its next update.
    pub(crate) others: Vec<LaterStep>,
    /// The number of the next step that upgrades the same node group or DaemonSet again.
    pub(crate) again: Option<usize>,
}

pub(crate) struct LaterStep {
    pub(crate) number: usize,
    pub(crate) slot: usize,
    pub(crate) to: Minor,
}

impl LaterSteps<'_> {
    /// The first later step that the current step makes possible. The closure gets the minor that a later step goes to,
    /// and says whether that would break a rule without the current step.
    fn first_step_unblocked_by_current(
        &self,
        would_minor_be_blocked_without_current: impl Fn(Minor) -> bool,
    ) -> Option<&LaterStep> {
        self.others
            .iter()
            .find(|later| would_minor_be_blocked_without_current(later.to))
    }

    /// Chooses the reason that is shown for a step, in this order: it ends a violation; it enables a later step in the
    /// same maintenance window; a control plane upgrade requires it; it enables any later step; the target must be
    /// reached.
    fn choose_reason(
        &self,
        rule_fixed_by_step: Option<&'static Rule>,
        later_step_unblocked: Option<&LaterStep>,
        control_plane_upgrade_reason: Option<Reason>,
        finish_at_target_reason: Option<Reason>,
    ) -> Option<Reason> {
        let mended = rule_fixed_by_step.map(|rule| Reason::MendToday { rule });
        let makes_way = |later: &LaterStep| Reason::MakesWay { step: later.number };
        let now = later_step_unblocked
            .filter(|later| later.slot == self.slot)
            .map(makes_way);
        let again = self.again.map(|step| Reason::MakesWay { step });
        mended
            .or(now)
            .or(control_plane_upgrade_reason)
            .or_else(|| later_step_unblocked.map(makes_way))
            .or(finish_at_target_reason)
            .or(again)
    }
}

/// Why a node group is upgraded from `current_version` to `target_minor`.
pub(crate) fn reason_for_node_upgrade(
    model: &UpgradeModel<'_>,
    (subproblem, group): (&Subproblem, &NodeGroup),
    (current_version, target_minor): (NodeGroupVersion, Minor),
    later_steps: &LaterSteps<'_>,
) -> Option<Reason> {
    let LaterSteps {
        slot, daemon_sets, ..
    } = *later_steps;
    let mended = group.classes.iter().find_map(|class| {
        let before = model.violations(class, current_version, daemon_sets, slot);
        let after = model.violations(
            class,
            current_version.upgraded_to(target_minor),
            daemon_sets,
            slot,
        );
        before.without(after).rules().next()
    });
    let kubelet = group
        .classes
        .iter()
        .filter_map(|class| UpgradeModel::kubelet_minor(class, current_version))
        .min()?;
    let enabled = later_steps
        .first_step_unblocked_by_current(|proxy| model.skew.is_proxy_too_far_from_kubelet(proxy, kubelet));
    let stranded = slots_and_minors_raising_newest_apiserver(model, slot).find_map(|(slot, hop)| {
        let (component, minor) =
            component_too_old_for_next_upgrade(model, group, (current_version, daemon_sets), slot)?;
        Some(reason_to_upgrade_before_control_plane(
            model.skew.policy(),
            component,
            minor,
            hop,
        ))
    });
    let is_followed = group
        .daemon_sets
        .iter()
        .any(|&daemon_set| subproblem.daemon_sets[daemon_set].follows);
    let apart = || {
        let hop = later_control_plane_minors(model, slot)
            .find(|&hop| is_followed && model.skew.is_proxy_too_far_from_kubelet(hop, kubelet))?;
        Some(reason_to_avoid_kubelet_proxy_skew(
            model.skew.policy(),
            Component::Kubelet,
            (kubelet, hop, kubelet),
            hop,
        ))
    };
    let is_named = group.classes.iter().any(|class| class.profile.in_rollout);
    let rollout = (is_named && target_minor == model.target).then_some(Reason::Rollout);
    later_steps.choose_reason(
        mended,
        enabled,
        stranded.or_else(apart),
        rollout.or(reason_if_all_nodes_must_reach_target(model)),
    )
}

/// The oldest component of a node group, with its minor, that would be too far behind during the control plane upgrade
/// after the period `slot` if the group stayed at `group_version`.
fn component_too_old_for_next_upgrade(
    model: &UpgradeModel<'_>,
    group: &NodeGroup,
    (group_version, daemon_set_versions): (NodeGroupVersion, &[PlannedVersion]),
    slot: usize,
) -> Option<(Component, Minor)> {
    let moment = model.hops.apiserver_state_index_mid_upgrade(slot);
    let behind = group.classes.iter().filter_map(|class| {
        let kubelet = UpgradeModel::kubelet_minor(class, group_version)?;
        if model.skew.is_kubelet_too_old(moment, kubelet) {
            return Some((Component::Kubelet, kubelet));
        }
        let statics = UpgradeModel::proxy_minors(class, group_version, daemon_set_versions)
            .take(class.profile.statics.len());
        let lowest = statics
            .filter(|&own| model.skew.is_proxy_too_old(moment, own))
            .min()?;
        Some((Component::KubeProxy, lowest))
    });
    behind.min_by_key(|&(component, minor)| (minor, component))
}

/// Why a kube-proxy DaemonSet is updated from `old_version`. `all_proxy_versions_after_update` has one version for each
/// DaemonSet in this part of the cluster.
pub(crate) fn reason_for_proxy_update(
    model: &UpgradeModel<'_>,
    daemon_set: &DaemonSet,
    groups_running_its_pods: &[(&NodeGroup, NodeGroupVersion)],
    (old_version, all_proxy_versions_after_update): (PlannedVersion, &[PlannedVersion]),
    later_steps: &LaterSteps<'_>,
) -> Option<Reason> {
    let LaterSteps {
        slot, daemon_sets, ..
    } = *later_steps;
    let mended = groups_running_its_pods.iter().find_map(|(group, at)| {
        group.classes.iter().find_map(|class| {
            let before = model.violations(class, *at, daemon_sets, slot);
            before
                .without(model.violations(class, *at, all_proxy_versions_after_update, slot))
                .rules()
                .next()
        })
    });
    let (lowest, _) = daemon_set.pod_minor_range_at(old_version)?;
    let policy = model.skew.policy();
    let enabled = later_steps
        .first_step_unblocked_by_current(|kubelet| model.skew.is_proxy_too_far_from_kubelet(lowest, kubelet));
    let stranded = slots_and_minors_raising_newest_apiserver(model, slot).find_map(|(slot, hop)| {
        let is_stranded = model
            .skew
            .is_proxy_too_old(model.hops.apiserver_state_index_mid_upgrade(slot), lowest);
        is_stranded.then(|| reason_to_upgrade_before_control_plane(policy, Component::KubeProxy, lowest, hop))
    });
    let is_bound = groups_running_its_pods.iter().any(|(group, at)| {
        group
            .classes
            .iter()
            .any(|class| at.is_upgraded_with_own_apiserver(class, model.oldest_apiserver(slot)))
    });
    let apart = || {
        let hop = later_control_plane_minors(model, slot)
            .find(|&hop| is_bound && model.skew.is_proxy_too_far_from_kubelet(lowest, hop))?;
        Some(reason_to_avoid_kubelet_proxy_skew(
            policy,
            Component::KubeProxy,
            (lowest, lowest, hop),
            hop,
        ))
    };
    later_steps.choose_reason(
        mended,
        enabled,
        stranded.or_else(apart),
        reason_if_all_nodes_must_reach_target(model),
    )
}

fn reason_if_all_nodes_must_reach_target(model: &UpgradeModel<'_>) -> Option<Reason> {
    let target = model.target;
    model
        .settings
        .finish_nodes
        .then_some(Reason::FinishNodes { target })
}

/// The minor that each control plane upgrade from the period `from_slot` on goes to.
fn later_control_plane_minors(model: &UpgradeModel<'_>, from_slot: usize) -> impl Iterator<Item = Minor> {
    (from_slot..model.last).filter_map(move |slot| Some(model.control_plane_upgrade_after(slot)?.to))
}

/// The control plane upgrades from `from_slot` on that raise the newest kube-apiserver: the index of the period before
/// each, and the minor that it goes to.
fn slots_and_minors_raising_newest_apiserver(
    model: &UpgradeModel<'_>,
    from_slot: usize,
) -> impl Iterator<Item = (usize, Minor)> {
    (from_slot..model.last).filter_map(move |slot| {
        let hop = model.control_plane_upgrade_after(slot)?;
        hop.raises_newest_apiserver().then_some((slot, hop.to))
    })
}

/// The reason for a step without which a kubelet and a kube-proxy would be too far apart, once one of them has been
/// upgraded with the control plane to `control_plane_target`.
fn reason_to_avoid_kubelet_proxy_skew(
    policy: &Policy,
    component_to_upgrade: Component,
    (its_minor, future_proxy, future_kubelet): (Minor, Minor, Minor),
    control_plane_target: Minor,
) -> Reason {
    Reason::BeforeHop {
        rule: &rules::apart::KUBE_PROXY_KUBELET,
        hop: control_plane_target,
        component: component_to_upgrade,
        minor: its_minor,
        limit: policy
            .kube_proxy_kubelet_skew_limit(future_proxy, future_kubelet)
            .older,
    }
}

/// The reason to show for a step that upgrades several node groups, each for its own reason. Among reasons that name a
/// control plane upgrade, the earliest upgrade wins.
pub(crate) fn most_important_reason(reasons: impl Iterator<Item = Reason>) -> Option<Reason> {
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
