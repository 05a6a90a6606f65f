//! The controllers of k0s among the instances of a report.

use super::model::InstanceRow;
use crate::inventory::component::Component;
use crate::inventory::version::Version;
use crate::inventory::{InstanceSource, Inventory};

/// Adds the k0s controllers to the report's control plane instances. One that is already listed as a kube-apiserver is
/// marked as read from its `ControlNode`; any other is added as not checked. The latter are only in the report, so that
/// no skew rule or plan step mistakes a removed controller for a running one.
pub(super) fn with_k0s_controller_rows(
    mut rows: Vec<InstanceRow>,
    inventory: &Inventory,
) -> Vec<InstanceRow> {
    let controllers = &inventory.extras.controllers;
    for controller in controllers.iter().filter(|_| inventory.hosted.is_none()) {
        let version = controller.parsed_version();
        if controller.has_apiserver_among(&inventory.instances) {
            let is_own =
                |row: &&mut InstanceRow| row.name == controller.name && row.version == controller.version;
            for row in rows.iter_mut().filter(is_own) {
                if row.source == InstanceSource::ServerNode {
                    (row.from, row.source) =
                        (InstanceSource::ControlNode.name(), InstanceSource::ControlNode);
                }
            }
        } else if controllers.len() > 1 || version.is_some() {
            rows.push(InstanceRow {
                component: Component::KubeApiserver,
                name: controller.name.clone(),
                node: None,
                version: controller.version.clone(),
                minor: version.as_ref().map(Version::minor),
                emulated_minor: None,
                from: InstanceSource::ControlNode.name(),
                source: InstanceSource::ControlNode,
                image: None,
                judged: false,
            });
        }
    }
    rows.sort_by(|a, b| (a.component, &a.name).cmp(&(b.component, &b.name)));
    rows
}
