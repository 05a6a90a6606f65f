//! Which pods of a namespace to list for its disruption budgets. A budget can hold a pod only if it allows no disruption, or
//! if another budget selects the same pod.

use std::collections::{BTreeMap, BTreeSet};

use kube::core::{Expression, Selector};

/// A list names up to this many values of a label, so that its address stays short. With more, it asks only for the label.
const MOST_VALUES: usize = 16;

/// A selector, split into the labels that must have one of some values, and its other conditions.
#[derive(Default)]
struct SplitSelector {
    needed: BTreeMap<String, BTreeSet<String>>,
    others: BTreeSet<Expression>,
}

impl SplitSelector {
    fn of(selector: &Selector) -> Self {
        let mut split = Self::default();
        for expression in selector.clone() {
            // Of two conditions on one label, the last stays, which can only select more pods.
            match expression {
                Expression::Equal(key, value) => drop(split.needed.insert(key, [value].into())),
                Expression::In(key, values) => drop(split.needed.insert(key, values)),
                other => drop(split.others.insert(other)),
            }
        }
        split
    }

    /// Two selectors that need different values of one label select no pod in common.
    fn may_overlap(&self, other: &Self) -> bool {
        (self.needed.iter()).all(|(key, own)| other.needed.get(key).is_none_or(|it| !it.is_disjoint(own)))
    }

    fn into_selector(self) -> Selector {
        let needed = self.needed.into_iter().map(|(key, values)| match values.len() {
            1 => Expression::Equal(key, values.into_iter().collect()),
            2..=MOST_VALUES => Expression::In(key, values),
            _ => Expression::Exists(key),
        });
        needed.chain(self.others).collect()
    }
}

/// Selectors that together select every pod which these budgets of one namespace can hold. Each budget is given as its
/// selector, and whether it allows no disruption. Budgets that differ only in the values of their labels share a selector,
/// because Longhorn, for one, has such a budget for every node.
pub(super) fn selectors_of_pods_that_budgets_can_hold<'a>(
    budgets: impl Iterator<Item = (&'a Selector, bool)>,
) -> Vec<Selector> {
    let (mut listed, mut others) = (Vec::new(), Vec::new());
    for (selector, is_exhausted) in budgets {
        if is_exhausted { &mut listed } else { &mut others }.push(SplitSelector::of(selector));
    }
    // The pods that two budgets share are in the list of either, so that of the narrower one is enough.
    others.sort_by_key(|it| it.needed.len());
    while let Some(own) = others.pop() {
        if others.iter().any(|it| it.may_overlap(&own)) {
            listed.push(own);
        }
    }
    let mut shared: BTreeMap<_, SplitSelector> = BTreeMap::new();
    for own in listed {
        let form = (Vec::from_iter(own.needed.keys().cloned()), own.others.clone());
        let all = shared.entry(form).or_default();
        all.others = own.others;
        for (key, values) in own.needed {
            all.needed.entry(key).or_default().extend(values);
        }
    }
    shared.into_values().map(SplitSelector::into_selector).collect()
}

#[cfg(test)]
mod tests {
    use kube::core::SelectorExt as _;

    use super::*;

    /// The lists for budgets such as `app=db,tier=1`. One that ends in `!` allows no disruption.
    fn lists(budgets: &[impl AsRef<str>]) -> Vec<String> {
        let parse = |text: &str| {
            let labels = text
                .trim_end_matches('!')
                .split(',')
                .filter_map(|it| it.split_once('='));
            let selector: Selector = labels
                .map(|(key, value)| (key.to_owned(), value.to_owned()))
                .collect();
            (selector, text.ends_with('!'))
        };
        let budgets = Vec::from_iter(budgets.iter().map(|it| parse(it.as_ref())));
        let selectors = selectors_of_pods_that_budgets_can_hold(budgets.iter().map(|it| (&it.0, it.1)));
        selectors.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn only_pods_that_a_budget_can_hold_are_listed() {
        for (budgets, expected) in [
            (&["app=a"][..], &[][..]),
            (&["app=a", "app=b,tier=1"], &[]),
            (&["app=a!", "app=b"], &["app=a"]),
            (&["app=a!", "app=b!", "tier=1"], &["app in (a,b)"]),
            (&["", "app=a"], &["app=a"]),
            (&["a=1", "b=1", "c=1"], &["b=1", "c=1"]),
        ] {
            assert_eq!(lists(budgets), expected, "{budgets:?}");
        }
        let of_nodes = Vec::from_iter((0..300).map(|it| format!("kind=manager,node=n{it}!")));
        assert_eq!(lists(&of_nodes), ["kind=manager,node"]);
    }

    #[test]
    fn every_pod_that_three_budgets_hold_is_in_a_list() {
        let [a, b, one, two] = ["a", "b", "1", "2"].map(str::to_owned);
        let conditions = [
            Expression::Equal(a.clone(), one.clone()),
            Expression::Equal(a.clone(), two.clone()),
            Expression::In(a.clone(), [one.clone(), two.clone()].into()),
            Expression::NotIn(a.clone(), [one.clone()].into()),
            Expression::Equal(b.clone(), one.clone()),
            Expression::DoesNotExist(b.clone()),
        ];
        let mut selectors = vec![Selector::default()];
        for (place, first) in conditions.iter().enumerate() {
            selectors.extend(
                conditions[place..]
                    .iter()
                    .map(|it| Selector::from_iter([first.clone(), it.clone()])),
            );
        }
        let values = [None, Some(&one), Some(&two)];
        let pods = Vec::from_iter((0..9).map(|it| {
            let labels = [(&a, values[it % 3]), (&b, values[it / 3])].into_iter();
            BTreeMap::from_iter(labels.filter_map(|(key, value)| Some((key.clone(), value?.clone()))))
        }));
        let count = selectors.len();
        for number in 0..2 * count.pow(3) {
            let own = |place: u32| &selectors[number / count.pow(place) % count];
            let budgets = [(own(0), number >= count.pow(3)), (own(1), false), (own(2), false)];
            let lists = selectors_of_pods_that_budgets_can_hold(budgets.into_iter());
            for pod in &pods {
                let own = Vec::from_iter(budgets.iter().filter(|it| it.0.matches(pod)));
                let is_held = own.len() > 1 || own.iter().any(|it| it.1);
                assert!(
                    !is_held || lists.iter().any(|it| it.matches(pod)),
                    "{budgets:?} {pod:?}"
                );
            }
        }
    }
}
