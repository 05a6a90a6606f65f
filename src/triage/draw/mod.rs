//! Draws the screen from the reports and the state. The top shows the verdict, the target and a description of the
//! list; below it is a list ([`list`], with the cells from [`cells`]), with the details of one row beside or below it
//! ([`detail`]); the bottom shows the keys or the last message. [`overlay`] draws dialogs, and [`clusters`] the list of
//! many clusters.

mod bars;
mod cells;
mod clusters;
mod columns;
mod command;
mod detail;
mod findings;
mod foot;
mod head;
mod layout;
mod list;
mod overlay;
mod page;
mod pool;
mod theme;

pub(super) use clusters::{ClusterTableCells, ClustersView, draw_clusters};
pub(super) use head::verdict_to_print_on_exit;
pub(super) use layout::{DrawContext, draw_whole_screen, max_detail_scroll, rows_in_page};
pub use theme::Theme;
