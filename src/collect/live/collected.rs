//! The objects of a list that were read so far, and their conversion to a listing of the inventory.

use crate::collect::connect::request_error::RequestError;
use crate::inventory::observed::{Cut, Listing};
use crate::inventory::read_gap::{ReadFault, Sample, UnreadableObject};

/// The items of a Kubernetes list request, gathered from all its pages, and the error if the list is incomplete.
pub(super) struct CollectedList<T> {
    /// The objects that were decoded and are needed for the check.
    pub(super) items: Vec<T>,
    /// How many objects the server listed, including those that were not kept.
    pub(super) listed: usize,
    /// The listed objects that could not be decoded: their number, and a sample of them.
    pub(super) broken: Sample<UnreadableObject>,
    /// Why the list is incomplete.
    pub(super) fault: Option<RequestError>,
    /// The resource version of the list, where a watch of it starts.
    pub(super) version: Option<String>,
}

/// The item counts of a [`CollectedList`] before a page was read. The list is reset to them if that page must be read again.
#[derive(Clone, Copy, Default)]
pub(super) struct Checkpoint {
    items: usize,
    pub(super) listed: usize,
    broken: usize,
}

impl<T> Default for CollectedList<T> {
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

impl<T> CollectedList<T> {
    /// Counts a listed item, and keeps it unless more than `max_items` are kept already. `Ok(None)` is an item that the
    /// decoder has skipped.
    pub(super) fn count_item_and_keep_if_room(
        &mut self,
        decoded_or_skipped: Result<Option<T>, Box<UnreadableObject>>,
        max_items: usize,
    ) {
        self.listed += 1;
        match decoded_or_skipped {
            Ok(item) => self.items.extend(item.filter(|_| self.items.len() <= max_items)),
            Err(object) => self.broken.add(|| *object),
        }
    }

    pub(super) fn checkpoint_for_rollback(&self) -> Checkpoint {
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

/// Converts a list from the server to a [`Listing`], the form that dumps and live clusters share. If the list is of one
/// namespace, `listed_namespace` is recorded in its unreadable objects.
pub(super) fn into_listing<T>(collected: CollectedList<T>, listed_namespace: Option<&str>) -> Listing<T> {
    let CollectedList {
        items,
        listed,
        mut broken,
        fault,
        ..
    } = collected;
    for object in broken
        .kept_items_mut()
        .iter_mut()
        .filter(|_| listed_namespace.is_some())
    {
        object.namespace = listed_namespace.map(str::to_owned);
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
