//! Stand-ins for names. Names of one kind stay distinct and keep their order.

use std::cell::RefCell;
use std::collections::BTreeMap;

/// The numbered placeholders, such as `node-01`, that replace the names of one kind in a redacted file.
#[derive(Default)]
pub(super) struct NamePlaceholders {
    /// For each placeholder prefix, the original names and their indexes. The indexes are assigned once all names are known.
    known: RefCell<BTreeMap<String, BTreeMap<String, usize>>>,
}

impl NamePlaceholders {
    /// Registers a name, and returns its index among the names with this placeholder prefix, and how many there are.
    /// The result is valid only after all names were registered and numbered.
    pub(super) fn register_name_and_get_index_and_total(&self, prefix: &str, name: &str) -> (usize, usize) {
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

    /// The placeholder for a name: the prefix and the name's number, such as `node-01`.
    pub(super) fn placeholder_for(&self, prefix: &str, name: &str) -> String {
        let (place, many) = self.register_name_and_get_index_and_total(prefix, name);
        let width = many.to_string().len();
        format!("{prefix}-{:0width$}", place + 1)
    }

    /// Numbers the names that were registered so far, in their sort order.
    pub(super) fn assign_placeholder_numbers(&mut self) {
        for names in self.known.get_mut().values_mut() {
            for (number, place) in names.values_mut().enumerate() {
                *place = number;
            }
        }
    }
}
