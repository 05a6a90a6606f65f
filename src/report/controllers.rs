//! The controllers of k0s among the instances of a report.

use super::model::InstanceRow;
use crate::inventory::component::Component;
use crate::inventory::version::Version;
use crate::inventory::{InstanceSource, Inventory};

/// The source of the version of a k0s controller, in [`InstanceRow::from`].
const CONTROL_NODE: &str = "controlNode";

/// Adds the k0s controllers to the rows: judged ones get their source, and the others get a row of their own. Those stay
/// out of the inventory, so that no rule and no step can take a removed controller for a running one.
pub(super) fn with_controllers(mut rows: Vec<InstanceRow>, inventory: &Inventory) -> Vec<InstanceRow> {
    let controllers = &inventory.extras.controllers;
    for controller in controllers.iter().filter(|_| inventory.hosted.is_none()) {
        let version = controller.parsed_version();
        if controller.has_apiserver_among(&inventory.instances) {
            let is_own =
                |row: &&mut InstanceRow| row.name == controller.name && row.version == controller.version;
            for row in rows.iter_mut().filter(is_own) {
                if row.from == InstanceSource::ServerNode.name() {
                    row.from = CONTROL_NODE;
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
                from: CONTROL_NODE,
                image: None,
                judged: false,
            });
        }
    }
    rows.sort_by(|a, b| (a.component, &a.name).cmp(&(b.component, &b.name)));
    rows
}
