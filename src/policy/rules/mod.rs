//! The rules, one file for each, and the list of all.
//!
//! Each rule states what it checks, why, what it allows, the remedy and the source. `explain`, the table of rules in
//! the documentation, the keys of the JSON report and the rules of `JUnit` and SARIF are generated from these texts.
//! [`skew_policy`](super::skew_policy) has the allowed distances, `distance` finds the instances that exceed them, and
//! [`judge`] applies a list of rules. A new rule needs a file and its line in [`ALL`].

pub mod apiserver_ha_spread;
mod distance;
mod judge;
pub mod kube_proxy_behind;
pub mod kube_proxy_kubelet;
pub mod kube_proxy_missing;
pub mod kube_proxy_newer;
pub mod kube_proxy_post_upgrade;
pub mod kubectl_client;
pub mod kubelet_current;
pub mod kubelet_newer;
pub mod kubelet_post_upgrade;
pub mod kubelet_unparseable;
pub mod manager_behind;
pub mod manager_newer;
pub mod manager_post_upgrade;
pub mod no_legal_plan;
pub mod node_runtime;
pub mod rollback_kube_proxy_first;
pub mod rollback_kubelet_first;
pub mod rollback_manager_first;
pub mod rollback_min_compatibility;
pub mod rollback_platform;
pub mod rollback_too_far;
pub mod rollout_left_behind;
pub mod rollout_unknown_node;
mod rule;
mod running;
pub mod upgrade_path;
pub mod virtual_nodes;

pub use judge::named;
pub(crate) use judge::{in_order, judge};
pub(crate) use rule::Context;
pub use rule::{About, Allows, Rule, Side};
pub(crate) use running::OfNodes;

pub type Rules = &'static [&'static Rule];

/// All rules, in the order of the documentation.
pub static ALL: Rules = &[
    &kubelet_post_upgrade::RULE,
    &kube_proxy_post_upgrade::RULE,
    &manager_newer::KUBE_CONTROLLER_MANAGER,
    &manager_newer::KUBE_SCHEDULER,
    &manager_newer::CLOUD_CONTROLLER_MANAGER,
    &no_legal_plan::RULE,
    &kubelet_current::RULE,
    &kubelet_newer::RULE,
    &kube_proxy_newer::RULE,
    &kube_proxy_behind::RULE,
    &kube_proxy_kubelet::RULE,
    &apiserver_ha_spread::RULE,
    &manager_behind::KUBE_CONTROLLER_MANAGER,
    &manager_behind::KUBE_SCHEDULER,
    &manager_behind::CLOUD_CONTROLLER_MANAGER,
    &manager_post_upgrade::KUBE_CONTROLLER_MANAGER,
    &manager_post_upgrade::KUBE_SCHEDULER,
    &manager_post_upgrade::CLOUD_CONTROLLER_MANAGER,
    &rollback_min_compatibility::RULE,
    &rollback_kubelet_first::RULE,
    &rollback_kube_proxy_first::RULE,
    &rollback_manager_first::KUBE_CONTROLLER_MANAGER,
    &rollback_manager_first::KUBE_SCHEDULER,
    &rollback_manager_first::CLOUD_CONTROLLER_MANAGER,
    &rollback_too_far::RULE,
    &rollback_platform::RULE,
    &rollout_left_behind::RULE,
    &rollout_unknown_node::RULE,
    &kubectl_client::RULE,
    &kubelet_unparseable::RULE,
    &virtual_nodes::RULE,
    &kube_proxy_missing::RULE,
    &upgrade_path::RULE,
    &node_runtime::RULE,
];
