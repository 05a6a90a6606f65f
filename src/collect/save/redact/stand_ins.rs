//! Stand-ins for names. Names of one kind stay distinct and keep their order.

use std::cell::RefCell;
use std::collections::BTreeMap;

/// The stand-ins of one kind of name.
#[derive(Default)]
pub(super) struct StandIns {
    /// The names of each prefix, numbered once all are known.
    known: RefCell<BTreeMap<String, BTreeMap<String, usize>>>,
}

impl StandIns {
    /// The index of a name among those with its prefix, and their number. Valid after all names were added.
    pub(super) fn index_and_count(&self, prefix: &str, name: &str) -> (usize, usize) {
        let mut known = self.known.borrow_mut();
        if let Some(names) = known.get(prefix)
            && let Some(place) = names.get(name)
        {
            return (*place, names.len());
        }
        let names = known.entry(prefix.to_owned()).or_default();
        names.insert(name.to_owned(), 0);
        (0, names.len())
    }

    /// The stand-in for a name: the prefix and the name's number, such as `node-01`.
    pub(super) fn stand_in_for(&self, prefix: &str, name: &str) -> String {
        let (place, many) = self.index_and_count(prefix, name);
        let width = many.to_string().len();
        format!("{prefix}-{:0width$}", place + 1)
    }

    /// Numbers the names that are known by now, in their order.
    pub(super) fn assign_numbers(&mut self) {
        for names in self.known.get_mut().values_mut() {
            for (number, place) in names.values_mut().enumerate() {
                *place = number;
            }
        }
    }
}
