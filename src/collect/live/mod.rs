//! Reads a live cluster: requests, pages and retries, down to the few fields that are used.
//!
//! [`reader`] requests everything at once: `/version`, Nodes and Leases ([`resources`]), Pods ([`pods`]; in a large
//! namespace only a [`selection`]), the [`daemon_sets`] of other namespaces, the disruption budgets and the pods that they
//! can hold ([`drains`], [`budget_selectors`]), and the version of the local [`kubectl`].
//!
//! [`request`] makes one request, [`answer`] reads its response, and [`list`] reads a list to its end into
//! [`collected`]. [`follow`] keeps the result up to date: [`watch`] applies events to a [`store`]. The connection is made
//! in [`super::connect`].

mod answer;
mod budget_selectors;
mod collected;
mod daemon_sets;
mod doubts;
mod drains;
mod encoding;
mod follow;
mod kubectl;
mod list;
mod log;
mod other_pods;
mod pods;
mod reader;
mod request;
mod resources;
mod selection;
#[cfg(test)]
mod selection_tests;
mod store;
mod watch;

#[cfg(feature = "server")]
pub(crate) use doubts::ReadFailureHistory;
pub use drains::LastBudgetRead;
pub(crate) use follow::ClusterFollower;
pub(crate) use reader::LiveSource;
pub use reader::{ClusterReadRequest, observe};
