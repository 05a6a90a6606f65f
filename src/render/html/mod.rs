//! The report as one HTML page for a browser, a phone, a printer or a change ticket: the verdict, the pools, the nodes
//! (folded), the plan and the findings. It is complete without a script; with one, nodes can be filtered and tables
//! sorted. It loads nothing, and its content security policy forbids it.
//!
//! [`page`] writes the page, [`tables`] its tables, and [`style`] the colours.

mod lists;
mod page;
mod style;
mod tables;
mod text;

pub(super) use page::write;
