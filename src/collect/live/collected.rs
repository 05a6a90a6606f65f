//! The objects of a list that were read so far, and their conversion to a listing of the inventory.

use crate::collect::connect::request_error::RequestError;
use crate::inventory::observed::{Cut, Listing};
use crate::inventory::read_gap::{ReadFault, Sample, UnreadableObject};

/// The result of reading a list.
pub(super) struct Collected<T> {
    /// The items that were decoded and not skipped.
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

/// The counts of a [`Collected`] before a page, to which it is reset if the page must be read again.
#[derive(Clone, Copy, Default)]
pub(super) struct Checkpoint {
    items: usize,
    pub(super) listed: usize,
    broken: usize,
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
    /// Counts an item, and keeps it unless there are more than `max_items` already.
    pub(super) fn add(&mut self, item: Result<Option<T>, Box<UnreadableObject>>, max_items: usize) {
        self.listed += 1;
        match item {
            Ok(item) => self.items.extend(item.filter(|_| self.items.len() <= max_items)),
            Err(object) => self.broken.add(|| *object),
        }
    }

    pub(super) fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            items: self.items.len(),
            listed: self.listed,
            broken: self.broken.total(),
        }
    }

    pub(super) fn roll_back_to(
        &mut self,
        Checkpoint {
            items,
            listed,
            broken,
        }: Checkpoint,
    ) {
        self.items.truncate(items);
        self.listed = listed;
        self.broken.truncate(broken);
    }
}

/// Converts a collected list to the inventory's form. If the list is of one `namespace`, that is recorded in its
/// unreadable objects.
pub(super) fn into_listing<T>(collected: Collected<T>, namespace: Option<&str>) -> Listing<T> {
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
