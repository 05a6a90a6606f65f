//! `-i`: the full-screen view. It shows which pools and nodes hold up the upgrade, why, what an assumption would
//! change, and what to type.
//!
//! The view judges nothing itself: it requests reports through [`ViewBackend`], with target, assumptions and finished steps.
//! [`tables`] counts the rows of a report; [`state`] is the position of the user, and [`rows`] the current list.
//! [`keys`] is the table of keys, [`update`] handles them, [`what_if`] has the assumptions, and [`prompts`] the
//! dialogs. [`draw`] draws the screen from reports and state. [`session`] runs the view, and [`terminal`] restores the
//! terminal at the end. [`progress`] counts the changes of a live cluster, and [`clusters`] is the list of many.
//! [`reports`] prepares the reports for the next keys. [`why`] and [`work`] find the reason and the steps of one pool,
//! and [`copy`] chooses its command for the [`clipboard`].

mod app;
mod choices;
mod clipboard;
mod clusters;
mod copy;
mod draw;
mod host;
mod keys;
mod progress;
mod prompts;
mod reports;
mod rows;
mod session;
mod state;
mod tables;
mod terminal;
mod update;
mod what_if;
mod why;
mod work;

pub use app::App;
pub use clusters::ClusterList;
pub use draw::Theme;
pub use host::{ReportFn, ReportRequest, ViewBackend, WriteOutcome};
pub use keys::key_lists;
pub use session::{CloseReason, Effect, FullScreen, TerminalSession};
pub use state::InitialState;
