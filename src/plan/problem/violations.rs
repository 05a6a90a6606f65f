//! Finds the rules that a node and its kube-proxies break with given apiservers. The policy provides the numbers, which
//! are cached for each minor and moment. Results are stored in a form that shows the difference between newly broken
//! and still broken rules.

use std::cell::Cell;

use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::policy::rules::{self, Rule};
use crate::policy::skew_policy::Policy;

/// The oldest and the newest minor of the kube-apiservers at one point of the plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ApiserverState {
    pub(crate) lo: Minor,
    pub(crate) hi: Minor,
    /// The highest `--min-compatibility-version` of the kube-apiservers. It is known only for today's.
    pub(crate) min_compatibility: Option<Minor>,
}

impl ApiserverState {
    pub(crate) fn is_component_too_old(
        self,
        policy: &Policy,
        component: Component,
        component_minor: Minor,
    ) -> bool {
        policy.is_behind_today(component, component_minor, self.hi, self.min_compatibility)
    }

    pub(crate) fn is_component_too_new(
        self,
        policy: &Policy,
        component: Component,
        component_minor: Minor,
    ) -> bool {
        policy.is_too_new_for_apiserver(component, component_minor, self.lo)
    }
}

/// Which skew rules a controller manager or scheduler breaks against the kube-apiservers.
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

/// Answers which skew rules a kubelet or kube-proxy breaks at each point of a plan. The search asks millions of times, so
/// each answer is cached.
pub(crate) struct SkewRuleCache<'a> {
    policy: &'a Policy,
    moments: Vec<ApiserverState>,
    /// The lowest minor whose answers are cached, such as 30 for 1.30. `span` is the number of cached minors from there
    /// up.
    base: u16,
    span: usize,
    kubelets: Vec<Cell<u8>>,
    kube_proxies: Vec<Cell<u8>>,
    pairs: Vec<Cell<u8>>,
}

const UNASKED: u8 = u8::MAX;

impl<'a> SkewRuleCache<'a> {
    /// An empty cache for all `apiserver_states` of a plan, and for component minors from `lowest_cached` to
    /// `highest_cached`.
    pub(crate) fn new(
        policy: &'a Policy,
        apiserver_states: Vec<ApiserverState>,
        lowest_cached: Minor,
        highest_cached: Minor,
    ) -> Self {
        let span = usize::from(highest_cached.number() - lowest_cached.number()) + 1;
        let unasked = |number: usize| vec![Cell::new(UNASKED); number];
        Self {
            policy,
            base: lowest_cached.number(),
            span,
            kubelets: unasked(apiserver_states.len() * span),
            kube_proxies: unasked(apiserver_states.len() * span),
            pairs: unasked(span * span),
            moments: apiserver_states,
        }
    }

    pub(crate) const fn policy(&self) -> &'a Policy {
        self.policy
    }

    fn cache_index(&self, minor: Minor) -> Option<usize> {
        let index = usize::from(minor.number().checked_sub(self.base)?);
        (index < self.span).then_some(index)
    }

    fn broken_rule_bits_against_apiservers(
        &self,
        cache: &[Cell<u8>],
        component: Component,
        apiserver_state_index: usize,
        component_minor: Minor,
    ) -> u8 {
        let cell = self
            .cache_index(component_minor)
            .map(|index| &cache[apiserver_state_index * self.span + index]);
        if let Some(kept) = cell.map(Cell::get).filter(|&kept| kept != UNASKED) {
            return kept;
        }
        let at = self.moments[apiserver_state_index];
        let asked = (u8::from(at.is_component_too_old(self.policy, component, component_minor)) * BEHIND)
            | (u8::from(at.is_component_too_new(self.policy, component, component_minor)) * NEWER);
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
        let asked = self
            .policy
            .is_kube_proxy_too_far_from_kubelet(kube_proxy, kubelet);
        if let Some(cell) = cell {
            cell.set(u8::from(asked));
        }
        asked
    }

    pub(crate) fn is_kubelet_too_old(&self, apiserver_state_index: usize, kubelet: Minor) -> bool {
        self.broken_rule_bits_against_apiservers(
            &self.kubelets,
            Component::Kubelet,
            apiserver_state_index,
            kubelet,
        ) & BEHIND
            != 0
    }

    pub(crate) fn is_proxy_too_old(&self, apiserver_state_index: usize, kube_proxy: Minor) -> bool {
        self.broken_rule_bits_against_apiservers(
            &self.kube_proxies,
            Component::KubeProxy,
            apiserver_state_index,
            kube_proxy,
        ) & BEHIND
            != 0
    }

    /// The skew rules that a kubelet and its kube-proxies break against the kube-apiserver state with the index
    /// `apiserver_state_index`. Without a kubelet, the skew between kubelet and kube-proxy is not checked.
    pub(crate) fn broken_rules_of_node(
        &self,
        kubelet: Option<Minor>,
        proxies: impl Iterator<Item = Minor>,
        apiserver_state_index: usize,
    ) -> Violations {
        let mut all = Violations::default();
        if let Some(own) = kubelet {
            let bits = self.broken_rule_bits_against_apiservers(
                &self.kubelets,
                Component::Kubelet,
                apiserver_state_index,
                own,
            );
            all.0 |= u64::from(bits);
        }
        for (position, own) in proxies.enumerate() {
            let mut bits = self.broken_rule_bits_against_apiservers(
                &self.kube_proxies,
                Component::KubeProxy,
                apiserver_state_index,
                own,
            );
            if kubelet.is_some_and(|kubelet| self.is_proxy_too_far_from_kubelet(own, kubelet)) {
                bits |= APART;
            }
            all.0 |= u64::from(bits) << (BITS_PER_COMPONENT * (1 + position.min(MOST_PROXIES - 1)));
        }
        all
    }
}

/// The number of bits for each component in `Violations`: one each for too far behind kube-apiserver, newer than it, and
/// too far from the kubelet.
const BITS_PER_COMPONENT: usize = 3;
/// How many kube-proxies of a node have bits of their own in `Violations`. Any further ones share the bits of the last.
const MOST_PROXIES: usize = 20;
/// A mask for the bit set `Violations`, which has three bits for each component of a node. It selects the lowest bit of
/// every kube-proxy, and none of the kubelet.
const PROXY_BITS: u64 = 0o111_111_111_111_111_111_110;

/// The skew rules that a node breaks, as a bit set: three bits for the kubelet, then three for each kube-proxy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Violations(u64);

impl Violations {
    /// Whether a skew rule is broken here that is not broken in `before`.
    pub(crate) const fn has_rule_not_in(self, before: Self) -> bool {
        self.0 & !before.0 != 0
    }

    /// The broken skew rules that are in `self` but not in `others`.
    pub(crate) const fn without(self, others: Self) -> Self {
        Self(self.0 & !others.0)
    }

    pub(crate) const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Whether anything is too far behind the newest apiserver.
    pub(crate) const fn has_too_old_component(self) -> bool {
        self.0 & ((PROXY_BITS | 1) * BEHIND as u64) != 0
    }

    /// The skew rules that are broken, each once, however many kube-proxies break it.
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

    /// How many different skew rules are broken.
    pub(crate) fn count(self) -> u64 {
        u64::try_from(self.rules().count()).unwrap_or(u64::MAX)
    }
}
