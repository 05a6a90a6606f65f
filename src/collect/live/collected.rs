//! The objects of a list that were read so far, and their conversion to a listing of the inventory.

use crate::collect::connect::request_error::RequestError;
use crate::inventory::observed::{Cut, Listing};
use crate::inventory::read_gap::{ReadFault, Sample, UnreadableObject};

/// The result of reading a list.
pub(super) struct Collected<T> {
    /// The items kept.
    pub(super) items: Vec<T>,
    /// How many items the list held, those skipped included.
    pub(super) listed: usize,
    /// Items that could not be read.
    pub(super) broken: Sample<UnreadableObject>,
    /// Why the list is incomplete.
    pub(super) fault: Option<RequestError>,
    /// The resource version of the list, where a watch of it starts.
    pub(super) version: Option<String>,
}

impl<T> Default for Collected<T> {
    fn default() -> Self {
        Self {
            items: Vec::new(),
            listed: 0,
            broken: Sample::default(),
            fault: None,
            version: None,
        }
    }
}

impl<T> Collected<T> {
    /// Counts an item, and keeps it unless there are more than `most` already.
    pub(super) fn add(&mut self, item: Result<Option<T>, Box<UnreadableObject>>, most: usize) {
        self.listed += 1;
        match item {
            Ok(item) => self.items.extend(item.filter(|_| self.items.len() <= most)),
            Err(object) => self.broken.add(|| *object),
        }
    }

    pub(super) fn mark(&self) -> (usize, usize, usize) {
        (self.items.len(), self.listed, self.broken.total())
    }

    pub(super) fn back_to(&mut self, (items, listed, broken): (usize, usize, usize)) {
        self.items.truncate(items);
        self.listed = listed;
        self.broken.truncate(broken);
    }
}

/// Converts a collected list whose objects are in that namespace, if it is of one.
pub(super) fn listing<T>(collected: Collected<T>, namespace: Option<&str>) -> Listing<T> {
    let Collected {
        items,
        listed,
        mut broken,
        fault,
        ..
    } = collected;
    for object in broken.first_mut().iter_mut().filter(|_| namespace.is_some()) {
        object.namespace = namespace.map(str::to_owned);
    }
    match fault {
        Some(fault) if listed == 0 => Listing::Failed(ReadFault::from(&fault)),
        fault => Listing::Read {
            items,
            listed,
            cut: fault.map(|fault| Cut::Fault(ReadFault::from(&fault))),
            broken,
        },
    }
}
