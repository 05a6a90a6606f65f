//! The inventory: what was read of a cluster, as values that the policy can judge.
//!
//! A collector returns [`observed`] values, and [`read`] turns them into an [`Inventory`]. It finds the pods of
//! components and decides which of them count ([`component_pod`]), reads the version from the image ([`image`]), and
//! finds virtual nodes (`node`) and the pool of each node ([`pool`]). Every node and every component pod becomes one
//! instance or one gap, or is in [`Inventory::set_aside`] with the reason. This module neither judges nor reads files
//! or servers.

pub(crate) mod apiservers;
pub mod assumption;
mod cluster;
pub(crate) mod command;
pub mod component;
pub(crate) mod component_pod;
pub mod daemon_set;
pub(crate) mod details;
pub mod extras;
pub(crate) mod filling;
pub mod gap;
pub(crate) mod gaps;
pub(crate) mod health;
pub mod image;
pub(crate) mod k0s;
pub mod labels;
pub(crate) mod machine;
mod node;
pub mod observed;
pub(crate) mod os_image;
pub mod platform;
pub mod pool;
pub mod read_gap;
mod reading;
pub(crate) mod release;
pub(crate) mod risk_pods;
mod rollout_names;
pub(crate) mod runs;
pub mod selector;
pub(crate) mod static_pods;
pub mod taint;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod unlisted;
pub mod version;

pub use cluster::{Inventory, SetAsidePod, WhySetAside};
pub use component::{Instance, InstanceSource};
pub use node::{
    ApiserverBinding, BindingKind, KubeProxy, Kubelet, Node, NodeStanding, ProxyUpgradeUnit,
    UnreadVersionEffect, VirtualNode, Workload,
};
#[cfg(feature = "live")]
pub(crate) use reading::lacks_kube_system_pods;
pub use reading::{ReadOptions, read};
