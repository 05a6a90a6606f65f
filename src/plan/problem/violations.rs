//! Finds the rules that a node and its kube-proxies break with given apiservers. The policy provides the numbers, which
//! are cached for each minor and moment. Results are stored in a form that shows the difference between newly broken
//! and still broken rules.

use std::cell::Cell;

use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::policy::rules::{self, Rule};
use crate::policy::skew_policy::Policy;

/// The apiservers at one moment of the plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Moment {
    pub(crate) lo: Minor,
    pub(crate) hi: Minor,
    /// The highest minCompatibility. It is known only for today's apiservers.
    pub(crate) min_compatibility: Option<Minor>,
}

impl Moment {
    pub(crate) fn is_behind(self, policy: &Policy, component: Component, component_minor: Minor) -> bool {
        policy.is_behind_today(component, component_minor, self.hi, self.min_compatibility)
    }

    pub(crate) fn is_newer(self, policy: &Policy, component: Component, component_minor: Minor) -> bool {
        policy.is_newer(component, component_minor, self.lo)
    }
}

/// The limits that a controller manager or scheduler breaks.
#[derive(Clone, Copy)]
pub(crate) struct ManagerSkew {
    /// Whether the manager is newer than the oldest kube-apiserver.
    pub(crate) is_newer: bool,
    /// Whether the manager is too far behind the newest kube-apiserver.
    pub(crate) is_behind: bool,
}

const BEHIND: u8 = 1;
const NEWER: u8 = 2;
const APART: u8 = 4;

/// A cache of the policy's answers. The search asks millions of times, so each answer is kept.
pub(crate) struct SkewRules<'a> {
    policy: &'a Policy,
    moments: Vec<Moment>,
    /// The lowest cached minor, and the number of cached minors.
    base: u16,
    span: usize,
    kubelets: Vec<Cell<u8>>,
    kube_proxies: Vec<Cell<u8>>,
    pairs: Vec<Cell<u8>>,
}

const UNASKED: u8 = u8::MAX;

impl<'a> SkewRules<'a> {
    /// The policy at `moments`; results for minors from `base` to `top` are cached.
    pub(crate) fn new(policy: &'a Policy, moments: Vec<Moment>, base: Minor, top: Minor) -> Self {
        let span = usize::from(top.number() - base.number()) + 1;
        let unasked = |number: usize| vec![Cell::new(UNASKED); number];
        Self {
            policy,
            base: base.number(),
            span,
            kubelets: unasked(moments.len() * span),
            kube_proxies: unasked(moments.len() * span),
            pairs: unasked(span * span),
            moments,
        }
    }

    pub(crate) const fn policy(&self) -> &'a Policy {
        self.policy
    }

    fn cache_index(&self, minor: Minor) -> Option<usize> {
        let index = usize::from(minor.number().checked_sub(self.base)?);
        (index < self.span).then_some(index)
    }

    fn broken_bits_against_apiservers(
        &self,
        cache: &[Cell<u8>],
        component: Component,
        moment: usize,
        component_minor: Minor,
    ) -> u8 {
        let cell = self
            .cache_index(component_minor)
            .map(|index| &cache[moment * self.span + index]);
        if let Some(kept) = cell.map(Cell::get).filter(|&kept| kept != UNASKED) {
            return kept;
        }
        let at = self.moments[moment];
        let asked = (u8::from(at.is_behind(self.policy, component, component_minor)) * BEHIND)
            | (u8::from(at.is_newer(self.policy, component, component_minor)) * NEWER);
        if let Some(cell) = cell {
            cell.set(asked);
        }
        asked
    }

    /// Whether a kube-proxy is too far from the kubelet of its node.
    pub(crate) fn is_proxy_too_far_from_kubelet(&self, kube_proxy: Minor, kubelet: Minor) -> bool {
        let indexes = self.cache_index(kube_proxy).zip(self.cache_index(kubelet));
        let cell = indexes.map(|(proxy, kubelet)| &self.pairs[proxy * self.span + kubelet]);
        if let Some(kept) = cell.map(Cell::get).filter(|&kept| kept != UNASKED) {
            return kept != 0;
        }
        let asked = self.policy.is_pair_apart(kube_proxy, kubelet);
        if let Some(cell) = cell {
            cell.set(u8::from(asked));
        }
        asked
    }

    pub(crate) fn is_kubelet_behind(&self, moment: usize, kubelet: Minor) -> bool {
        self.broken_bits_against_apiservers(&self.kubelets, Component::Kubelet, moment, kubelet) & BEHIND != 0
    }

    pub(crate) fn is_proxy_behind(&self, moment: usize, kube_proxy: Minor) -> bool {
        self.broken_bits_against_apiservers(&self.kube_proxies, Component::KubeProxy, moment, kube_proxy)
            & BEHIND
            != 0
    }

    /// The rules that a kubelet and its kube-proxies break at `moment`. Without a kubelet there are no pairs.
    pub(crate) fn broken_rules_of_node(
        &self,
        kubelet: Option<Minor>,
        proxies: impl Iterator<Item = Minor>,
        moment: usize,
    ) -> Violations {
        let mut all = Violations::default();
        if let Some(own) = kubelet {
            let bits = self.broken_bits_against_apiservers(&self.kubelets, Component::Kubelet, moment, own);
            all.0 |= u64::from(bits);
        }
        for (position, own) in proxies.enumerate() {
            let mut bits =
                self.broken_bits_against_apiservers(&self.kube_proxies, Component::KubeProxy, moment, own);
            if kubelet.is_some_and(|kubelet| self.is_proxy_too_far_from_kubelet(own, kubelet)) {
                bits |= APART;
            }
            all.0 |= u64::from(bits) << (BITS_PER_COMPONENT * (1 + position.min(MOST_PROXIES - 1)));
        }
        all
    }
}

/// The number of bits for each component in `Violations`: one each for behind, newer and apart.
const BITS_PER_COMPONENT: usize = 3;
/// This many kube-proxies of a node have bits of their own; the others share the last ones.
const MOST_PROXIES: usize = 20;
/// A mask with the first bit of every kube-proxy in `Violations`.
const PROXY_BITS: u64 = 0o111_111_111_111_111_111_110;

/// The rules that a node breaks: those of the kubelet, then those of each kube-proxy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Violations(u64);

impl Violations {
    /// Whether this contains a rule that `before` does not contain.
    pub(crate) const fn has_rule_not_in(self, before: Self) -> bool {
        self.0 & !before.0 != 0
    }

    /// The rules that are not in `others`.
    pub(crate) const fn without(self, others: Self) -> Self {
        Self(self.0 & !others.0)
    }

    pub(crate) const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Whether anything is too far behind the newest apiserver.
    pub(crate) const fn has_behind(self) -> bool {
        self.0 & ((PROXY_BITS | 1) * BEHIND as u64) != 0
    }

    /// The rules about today's state that are broken.
    pub(crate) fn rules(self) -> impl Iterator<Item = &'static Rule> {
        let proxies = |bit: u8| self.0 & (PROXY_BITS * u64::from(bit)) != 0;
        let kubelet = |bit: u8| self.0 & u64::from(bit) != 0;
        [
            (kubelet(BEHIND), &rules::behind::KUBELET),
            (kubelet(NEWER), &rules::newer::KUBELET),
            (proxies(NEWER), &rules::newer::KUBE_PROXY),
            (proxies(BEHIND), &rules::behind::KUBE_PROXY),
            (proxies(APART), &rules::apart::KUBE_PROXY_KUBELET),
        ]
        .into_iter()
        .filter_map(|(is_broken, rule)| is_broken.then_some(rule))
    }

    /// How many rules about today are broken.
    pub(crate) fn count(self) -> u64 {
        u64::try_from(self.rules().count()).unwrap_or(u64::MAX)
    }
}
