//! The broken rules in one state of the replay, as bits that can be compared with the previous state.

use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::policy::rules::{self, Rule};
use crate::policy::skew_policy::Policy;

const BEHIND: u8 = 0b001;
const NEWER: u8 = 0b010;
const APART: u8 = 0b100;

/// The policy for the apiservers of one state.
pub(super) struct Skew<'a> {
    policy: &'a Policy,
    apiservers: Apiservers,
    min_compatibility: Option<Minor>,
}

impl<'a> Skew<'a> {
    pub(super) fn new(policy: &'a Policy, apiservers: Apiservers, min_compatibility: Option<Minor>) -> Self {
        Self {
            policy,
            apiservers,
            min_compatibility,
        }
    }

    /// The rules that `component` breaks with this minor.
    pub(super) fn of(&self, component: Component, own: Minor) -> u8 {
        let Apiservers { lo, hi } = self.apiservers;
        let is_behind = self
            .policy
            .is_behind_today(component, own, hi, self.min_compatibility);
        (u8::from(is_behind) * BEHIND) | (u8::from(self.policy.is_newer(component, own, lo)) * NEWER)
    }

    /// Whether a kube-proxy is too far from its kubelet, whatever the apiservers run.
    pub(super) fn pair(&self, kube_proxy: Minor, kubelet: Minor) -> u8 {
        u8::from(self.policy.is_pair_apart(kube_proxy, kubelet)) * APART
    }
}

/// Only the bits of the pair rule.
pub(super) const fn of_pair(bits: u8) -> u8 {
    bits & APART
}

/// Whether one of the bits means too far behind.
pub(super) const fn is_behind(bits: u8) -> bool {
    bits & BEHIND != 0
}

/// The rule for a kubelet or a kube-proxy that is too far behind after a hop.
pub(super) fn behind(component: Component) -> &'static Rule {
    rule(component, BEHIND)
}

/// The first newly broken rule of a kubelet or a kube-proxy.
pub(super) fn rule(component: Component, bits: u8) -> &'static Rule {
    match (component, is_behind(bits)) {
        (Component::Kubelet, true) => &rules::post_upgrade::KUBELET,
        (_, true) => &rules::post_upgrade::KUBE_PROXY,
        (_, false) => today(component, bits),
    }
}

/// The first broken rule about today.
pub(super) fn today(component: Component, bits: u8) -> &'static Rule {
    let mut broken = rules(component, bits).into_iter();
    broken.next().unwrap_or(&rules::apart::KUBE_PROXY_KUBELET)
}

/// The rules about today for these bits.
pub(super) fn rules(component: Component, bits: u8) -> Vec<&'static Rule> {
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
    let broken = all.into_iter().filter(|(bit, _)| bits & bit != 0);
    broken.map(|(_, rule)| rule).collect()
}
