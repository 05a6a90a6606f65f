//! The platform of a cluster: `detect` compares a cluster with the signs of each file in `platforms`, and `names` has
//! what the decoders know of them.
//!
//! There are two separate questions. The *distribution* decides which skew limits apply (`--policy auto`). The
//! *platform* upgrades the control plane, and so decides which commands an operator types. For example, a cluster
//! created by kubeadm has no limits of its own, and with k0s under Cluster API the two answers differ.

mod detect;
mod names;

pub use crate::platforms::Platform;
pub use detect::{Detected, Mark};
pub(super) use detect::{Seen, distribution, platform};
pub(crate) use names::{
    has_commit_hash, node_annotation_keys, node_label_keys, pod_annotation_keys, shows_platform,
    version_suffixes,
};
