//! The broken rules in one state of the replay, as bits that can be compared with the previous state.

use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::policy::rules::{self, Rule};
use crate::policy::skew_policy::Policy;

const BEHIND: u8 = 0b001;
const NEWER: u8 = 0b010;
const APART: u8 = 0b100;

/// Finds the skew rules that a component breaks, given the kube-apiserver versions at one point of a plan.
pub(super) struct SkewChecker<'a> {
    policy: &'a Policy,
    apiservers: Apiservers,
    min_compatibility: Option<Minor>,
}

impl<'a> SkewChecker<'a> {
    pub(super) fn new(policy: &'a Policy, apiservers: Apiservers, min_compatibility: Option<Minor>) -> Self {
        Self {
            policy,
            apiservers,
            min_compatibility,
        }
    }

    /// The skew rules that `component` breaks if it runs `component_minor`, as bits: too far behind kube-apiserver, or
    /// newer than it.
    pub(super) fn broken_rule_bits(&self, component: Component, component_minor: Minor) -> u8 {
        let Apiservers { lo, hi } = self.apiservers;
        let is_behind = self
            .policy
            .is_behind_today(component, component_minor, hi, self.min_compatibility);
        (u8::from(is_behind) * BEHIND)
            | (u8::from(
                self.policy
                    .is_too_new_for_apiserver(component, component_minor, lo),
            ) * NEWER)
    }

    /// The bit for the rule between kube-proxy and kubelet (`APART`) if the two are too many minors from each other, else
    /// 0. The kube-apiservers do not matter for it.
    pub(super) fn kubelet_proxy_skew_bit(&self, kube_proxy: Minor, kubelet: Minor) -> u8 {
        u8::from(
            self.policy
                .is_kube_proxy_too_far_from_kubelet(kube_proxy, kubelet),
        ) * APART
    }
}

/// Keeps only the bit of the rule that limits the distance between a kube-proxy and its kubelet.
pub(super) const fn only_kubelet_proxy_skew_bit(broken_rule_bits: u8) -> u8 {
    broken_rule_bits & APART
}

/// Whether `broken_rule_bits` says that a component is too far behind the newest kube-apiserver.
pub(super) const fn is_behind(broken_rule_bits: u8) -> bool {
    broken_rule_bits & BEHIND != 0
}

/// The rule to report for a kubelet or a kube-proxy that is too far behind after a control plane upgrade.
pub(super) fn too_far_behind_rule(component: Component) -> &'static Rule {
    newly_broken_rule(component, BEHIND)
}

/// The rule to report when a step makes a kubelet or a kube-proxy break the rules in the bit mask `newly_broken_bits`.
pub(super) fn newly_broken_rule(component: Component, newly_broken_bits: u8) -> &'static Rule {
    match (component, is_behind(newly_broken_bits)) {
        (Component::Kubelet, true) => &rules::post_upgrade::KUBELET,
        (_, true) => &rules::post_upgrade::KUBE_PROXY,
        (_, false) => first_broken_rule(component, newly_broken_bits),
    }
}

/// The first of the skew rules that the bit mask `broken_rule_bits` marks as broken for `component`.
pub(super) fn first_broken_rule(component: Component, broken_rule_bits: u8) -> &'static Rule {
    let mut broken = broken_rules(component, broken_rule_bits).into_iter();
    broken.next().unwrap_or(&rules::apart::KUBE_PROXY_KUBELET)
}

/// All skew rules that the bit mask `broken_rule_bits` marks as broken for `component`: too far behind, too new, too far
/// from the kubelet. These are the rules about the current state, not those about a target.
pub(super) fn broken_rules(component: Component, broken_rule_bits: u8) -> Vec<&'static Rule> {
    let (behind, newer) = match component {
        Component::Kubelet => (&rules::behind::KUBELET, &rules::newer::KUBELET),
        Component::KubeProxy => (&rules::behind::KUBE_PROXY, &rules::newer::KUBE_PROXY),
        manager => (rules::behind::of(manager), rules::newer::of(manager)),
    };
    let all = [
        (BEHIND, behind),
        (NEWER, newer),
        (APART, &rules::apart::KUBE_PROXY_KUBELET),
    ];
    let broken = all.into_iter().filter(|(bit, _)| broken_rule_bits & bit != 0);
    broken.map(|(_, rule)| rule).collect()
}
