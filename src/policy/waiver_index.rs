//! Finds waivers by what they name. A generated file may have one for each node, so nothing compares each waiver with
//! each node.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use super::rules::Rule;
use super::waivers::{Waiver, waiver_keys_matching_finding};
use crate::inventory::{Node, selector};

/// Finds waivers by the finding or risk key that they name, as it is written. It holds their positions in the list of all
/// waivers, valid or not.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct WaiverIndex(BTreeMap<String, WaiverPositionsByScope>);

/// The positions of the waivers that name the same finding or risk key, by what they are limited to: nodes, a pool or
/// disruption budgets.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct WaiverPositionsByScope {
    whole: Vec<usize>,
    /// The positions of the waivers that name nodes, by node name in lower case.
    named: Places,
    /// The positions of the waivers that name a pool, by the name of each node in that pool.
    pooled: Places,
    /// The positions of the waivers that name disruption budgets, by `NAMESPACE/NAME` or `NAMESPACE/*`.
    budgets: Places,
}

type Places = BTreeMap<String, Vec<usize>>;

impl WaiverIndex {
    pub(super) fn of(waivers: &[Waiver], nodes_for_resolving_pools: &[Node]) -> Self {
        let pools = LazyCell::new(|| selector::node_names_by_pool(nodes_for_resolving_pools));
        let mut by_key: BTreeMap<String, WaiverPositionsByScope> = BTreeMap::new();
        for (place, waiver) in waivers.iter().enumerate() {
            let scopes = by_key.entry(waiver.key.clone()).or_default();
            let add = |places: &mut Places, name: String| places.entry(name).or_default().push(place);
            scopes
                .whole
                .extend(waiver.applies_to_all_nodes_and_budgets().then_some(place));
            for node in &waiver.nodes {
                add(&mut scopes.named, node.to_ascii_lowercase());
            }
            let pool = waiver.pool.as_deref().and_then(|pool| pools.get(pool));
            for &node in pool.into_iter().flatten() {
                add(&mut scopes.pooled, node.to_owned());
            }
            for budget in &waiver.budgets {
                add(&mut scopes.budgets, budget.clone());
            }
        }
        Self(by_key)
    }

    /// Keeps only the waivers for whose position in the list of all waivers `keeps_waiver_position` returns true.
    pub(crate) fn retain(&mut self, keeps_waiver_position: impl Fn(usize) -> bool) {
        let has_any = |places: &mut Vec<usize>| {
            places.retain(|place| keeps_waiver_position(*place));
            places.shrink_to_fit();
            !places.is_empty()
        };
        self.0.retain(|_, scopes| {
            let mut lists = [&mut scopes.named, &mut scopes.pooled, &mut scopes.budgets];
            for list in &mut lists {
                list.retain(|_, places| has_any(places));
            }
            has_any(&mut scopes.whole) || lists.iter().any(|list| !list.is_empty())
        });
    }

    /// The waivers for the findings with this rule and key.
    pub(crate) fn candidates_for_finding(&self, rule: &Rule, key: &str) -> CandidateWaivers<'_> {
        let mut keys: Vec<&str> = waiver_keys_matching_finding(rule, key)
            .filter(|it| self.0.contains_key(*it))
            .collect();
        crate::lists::sort_distinct(&mut keys);
        CandidateWaivers(keys.into_iter().filter_map(|it| self.0.get(it)).collect())
    }

    /// The waivers for the risks with this key.
    pub(crate) fn candidates_for_risk(&self, key: &str) -> CandidateWaivers<'_> {
        CandidateWaivers(self.0.get(key).into_iter().collect())
    }
}

/// The waivers with the key of one finding or risk. The methods give their positions in the list of waivers.
pub(crate) struct CandidateWaivers<'a>(Vec<&'a WaiverPositionsByScope>);

impl CandidateWaivers<'_> {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The positions of the waivers that are not limited to nodes, a pool or budgets.
    pub(crate) fn positions_of_unrestricted_waivers(&self) -> impl Iterator<Item = usize> {
        self.0.iter().flat_map(|it| &it.whole).copied()
    }

    /// The positions of the waivers that name this node or its pool.
    pub(crate) fn positions_of_waivers_for_node(&self, node: &str) -> impl Iterator<Item = usize> {
        let lists =
            (self.0.iter()).flat_map(|it| [it.named.get(&node.to_ascii_lowercase()), it.pooled.get(node)]);
        lists.flatten().flatten().copied()
    }

    /// The positions of the waivers that name this disruption budget or its namespace.
    pub(crate) fn positions_of_waivers_for_budget(
        &self,
        disruption_budget: &str,
    ) -> impl Iterator<Item = usize> {
        let all = disruption_budget
            .split_once('/')
            .map(|(namespace, _)| format!("{namespace}/*"));
        let lists = (self.0.iter()).flat_map(move |it| {
            [
                it.budgets.get(disruption_budget),
                all.as_ref().and_then(|all| it.budgets.get(all)),
            ]
        });
        lists.flatten().flatten().copied()
    }

    /// The positions of the waivers that are not limited, or that apply to one of these nodes or budgets.
    pub(crate) fn positions_of_waivers_for_any_of<'n>(
        &self,
        nodes: impl IntoIterator<Item = &'n String>,
        disruption_budgets: &[String],
    ) -> BTreeSet<usize> {
        if self.is_empty() {
            return BTreeSet::new();
        }
        let on_nodes = nodes
            .into_iter()
            .flat_map(|node| self.positions_of_waivers_for_node(node));
        let on_budgets = disruption_budgets
            .iter()
            .flat_map(|budget| self.positions_of_waivers_for_budget(budget));
        self.positions_of_unrestricted_waivers()
            .chain(on_nodes)
            .chain(on_budgets)
            .collect()
    }
}
