//! The limits for YAML that people write: kubeconfigs, kuberc, policy and waiver files. docs/limits.md states them.

use serde_saphyr::Options;
use serde_saphyr::options::DuplicateKeyPolicy;

/// A context with its cluster and a credential plugin has about fifty.
const NODES: usize = 2_500_000;

/// Any use of an anchor is ordinary. Aliases that multiply are stopped by what they expand to, at the parser's million events.
pub(crate) fn options(duplicate_keys: DuplicateKeyPolicy) -> Options {
    serde_saphyr::options! {
        duplicate_keys: duplicate_keys,
        budget: serde_saphyr::budget! {
            max_nodes: NODES,
            max_events: 2 * NODES,
            max_aliases: NODES,
            max_anchors: NODES,
            max_merge_keys: NODES,
            max_documents: NODES,
            enforce_alias_anchor_ratio: false,
        },
    }
}
