//! The report as one HTML page for a browser, a phone, a printer or a change ticket: the answer, the pools, the sections
//! with the commands of the plan, and the nodes (folded). It is complete without a script; with one, nodes can be
//! filtered and tables sorted. It loads nothing, and its content security policy forbids it.
//!
//! [`page`] writes the page, [`tables`] its tables, and [`style`] the colours. The markup library escapes HTML, and
//! `visible` the characters that would act in it.

mod page;
mod style;
mod tables;

pub(super) use page::write;
