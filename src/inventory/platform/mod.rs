//! The platform of a cluster: `detect` compares a cluster with the markers in each file of `platforms`, and `names` has
//! the keys and texts that the decoders must keep for that.
//!
//! There are two separate questions. The *distribution* decides which skew limits apply (`--policy auto`). The
//! *platform* upgrades the control plane, and so decides which commands an operator types. For example, a cluster
//! created by kubeadm has no limits of its own, and with k0s under Cluster API the two answers differ.

mod detect;
mod names;

pub use crate::platforms::Platform;
pub use detect::{Detected, Mark};
pub(super) use detect::{DetectionInput, detect_platform_for_skew_limits, detect_platform_for_upgrades};
pub(crate) use names::{
    has_commit_hash, os_image_prefix_identifying_platform, platform_node_annotation_keys,
    platform_node_label_keys, platform_pod_annotation_keys, platform_suffixes_in_version,
};
