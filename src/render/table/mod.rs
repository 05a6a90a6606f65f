//! The report on a terminal: the answer, the cluster, the matrix, the sections, and the next thing to type.
//!
//! [`screen`] writes the parts in this order. [`matrix`] selects rows and columns, [`cells`] writes their text, and
//! [`layout`] aligns them. [`overview`] reduces a large cluster to its problems. All of them write to a [`page`], which
//! also shows the sections.

mod cells;
mod layout;
mod matrix;
mod overview;
mod page;
mod preflight;
mod screen;

pub(super) use matrix::TableWidth;
pub(super) use screen::write;
