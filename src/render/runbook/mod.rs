//! The plan as a Markdown checklist for a change ticket: what must be true before the start, then for each window the
//! steps with their commands, how to check that a step is done, and the cost of a rollback. [`page`] writes it, and
//! [`checks`] provides the checks, with the counts of [`kube_proxies`].

mod checks;
mod kube_proxies;
mod page;

pub(super) use page::write;
