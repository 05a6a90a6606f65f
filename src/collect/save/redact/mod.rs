//! A snapshot that is safe to share, rebuilt from an allow-list of what a judgement reads. Components, minors, patches,
//! known platform suffixes and known label keys stay. Every name becomes a stand-in that keeps its sort order. Nothing
//! else is kept, and the report stays the same.
//!
//! [`stand_ins`] numbers names, [`versions`] rebuilds versions and images, and [`names`] holds all of them.
//! [`objects`] visits every object and every gap. A first pass collects the names, so that none is missed.

mod names;
mod objects;
mod stand_ins;
mod versions;

pub(super) use objects::redact;
