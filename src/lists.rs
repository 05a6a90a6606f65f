//! Orders and groups lists.

use std::hash::Hash;

use foldhash::HashMap;

/// Sorts a list and removes its duplicates. Names from an inventory are already sorted, so that is checked first.
pub(crate) fn sort_distinct<T: Ord>(items: &mut Vec<T>) {
    if !items.is_sorted_by(|one, next| one < next) {
        items.sort();
        items.dedup();
    }
}

/// Groups the values by their keys. The groups are in the order in which the keys first occur.
pub(crate) fn group_by_key_in_first_seen_order<K: Hash + Eq + Clone, V>(
    items: impl Iterator<Item = (K, V)>,
) -> Vec<(K, Vec<V>)> {
    let mut places = HashMap::default();
    let mut groups: Vec<(K, Vec<V>)> = Vec::new();
    for (key, value) in items {
        let place = *places.entry(key).or_insert_with_key(|key| {
            groups.push((key.clone(), Vec::new()));
            groups.len() - 1
        });
        groups[place].1.push(value);
    }
    groups
}
