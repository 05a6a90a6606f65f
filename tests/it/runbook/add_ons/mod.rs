//! Components that the control plane does not upgrade.

mod cloud_manager;
mod outside_kube_system;
