//! The small snapshot that people attach to a ticket: what a judgement needs and nothing else, as a List that `-f` and
//! kubectl can read. Checking the snapshot gives the same report as checking the cluster.
//!
//! The items are Nodes, the Pods of components and etcd, Leases and `ClusterOperator`s with the fields that are read.
//! Everything else (answers of `/version`, refused reads, the number of ignored pods, k0s controllers, disruption
//! budgets) is in the member [`MEMBER`] of the List: kubectl ignores it, and no object of a cluster can set it.
//! [`redact`] replaces names, and [`objects`] writes the items.

mod objects;
mod redact;
mod state;
mod worded_gaps;
mod wrapped_gaps;

use std::io::{self, Read, Write};

use jiff::Timestamp;

use crate::inventory::observed::Observed;
pub(crate) use state::Saved;

/// The key of the extra top-level field in a saved List. It holds what the items cannot: server versions, failed
/// requests and other missing data.
pub(crate) const MEMBER: &str = "kubectl-skew";

/// Whether `kubectl skew save` wrote a file. Only its first bytes are compared, which are the same in every release.
/// Indentation is ignored.
pub(crate) fn is_output_of_save_command(file: impl Read) -> bool {
    let mut start = Vec::new();
    let is_read = file.take(512).read_to_end(&mut start).is_ok();
    start.retain(|byte| !byte.is_ascii_whitespace());
    let own = format!(r#"{{"apiVersion":"v1","kind":"List","metadata":{{"resourceVersion":""}},"{MEMBER}":"#);
    is_read && start.starts_with(own.as_bytes())
}

/// Writes the file of `kubectl skew save`. With `redact`, every name is replaced by a stable placeholder. If the
/// objects come from a dump, `captured_at` is when that was taken.
pub fn save(
    observed: &Observed,
    captured_at: Option<Timestamp>,
    redact: bool,
    into: &mut dyn Write,
) -> io::Result<()> {
    let redacted = redact.then(|| redact::redact(observed));
    let observed = redacted.as_ref().unwrap_or(observed);
    let saved = serde_json::to_string(&Saved::from_observed(observed, captured_at))?;
    write!(
        into,
        "{{\n\"apiVersion\": \"v1\",\n\"kind\": \"List\",\n\"metadata\": {{\"resourceVersion\": \"\"}},\n\
         \"{MEMBER}\": {saved},\n\"items\": ["
    )?;
    let items = (observed.nodes.items().iter().map(objects::node_to_saved_item))
        .chain(observed.pods.items().iter().map(objects::pod_to_saved_item))
        .chain(observed.leases.items().iter().map(objects::lease_to_saved_item))
        .chain(
            observed
                .operators
                .items()
                .iter()
                .map(objects::cluster_operator_to_saved_item),
        );
    for (index, item) in items.enumerate() {
        into.write_all(if index == 0 { b"\n" } else { b",\n" })?;
        serde_json::to_writer(&mut *into, &item)?;
    }
    into.write_all(b"\n]\n}\n")
}
