//! Keeps the nodes of `kubectl get nodes` tables. A support bundle often has the table beside the objects, which say
//! more, so a row counts only where there is no Node of its name.

use super::collector::ObjectCollector;
use super::kind::SupportedKind;
use crate::collect::dump::error::{DumpError, Escaped, InputPosition};
use crate::collect::wire::json;
use crate::inventory::observed::ObservedNode;

pub(super) struct NodeFromTable {
    node: ObservedNode,
    at: InputPosition,
    /// The position of another table row that has the same node name but another kubelet version.
    contradicted: Option<InputPosition>,
}

/// Merges two `kubectl get nodes` rows of the same node. Keeps the later status, and the `-o wide` columns and labels
/// of whichever row has them.
fn merge_later_row_of_same_node(kept: &mut ObservedNode, mut later: ObservedNode) {
    if later.meta.labels.len() < kept.meta.labels.len() {
        later.meta.labels = std::mem::take(&mut kept.meta.labels);
    }
    if later.runtime_version.is_some() || kept.runtime_version.is_none() {
        *kept = later;
    } else {
        (kept.ready, kept.cordoned, kept.meta.labels) = (later.ready, later.cordoned, later.meta.labels);
    }
}

impl ObjectCollector<'_> {
    /// Adds a row of a `kubectl get nodes` table, which is given as the JSON of a Node.
    pub(in crate::collect::dump) fn add_node_from_table_row(
        &mut self,
        node_json: &str,
        at: InputPosition,
    ) -> Result<(), DumpError> {
        let Ok(node) = json::node(node_json, &self.request.wanted) else {
            self.record_damaged_node_table_row(&at);
            return Ok(());
        };
        self.count_node_or_pod_without_storing(SupportedKind::Node);
        self.unpacking.raise_for_one_node_or_pod();
        match self.rows.get_mut(&node.meta.name) {
            Some(row) if row.node.kubelet_version != node.kubelet_version => row.contradicted = Some(at),
            Some(row) => merge_later_row_of_same_node(&mut row.node, node),
            None => {
                let contradicted = None;
                self.rows.insert(
                    node.meta.name.clone(),
                    NodeFromTable {
                        node,
                        at,
                        contradicted,
                    },
                );
            }
        }
        self.fail_if_objects_exceed_memory_cap(0)
    }

    /// Returns whether any node is known only from a `kubectl get nodes` table. Even with labels, a row lacks the
    /// annotations that show who manages the node. If the input also has pods, an upgrade plan is made from such rows,
    /// so a warning is added.
    pub(super) fn warn_and_tell_if_any_node_is_table_only(&mut self) -> bool {
        let mut used = self
            .rows
            .iter()
            .filter(|(name, _)| !self.nodes.contains_even_if_ignored(None, name));
        let Some((name, row)) = used.next().filter(|_| self.request.hosted.is_none()) else {
            return false;
        };
        let name = Escaped(name);
        let (which, remedy) = match used.count() {
            _ if self.nodes.stored_count() == 0 => (
                "nodes were read from a table".to_owned(),
                "give the output of kubectl get nodes -o json as another -f",
            ),
            0 => (
                format!("node/{name} is only in a table"),
                "if that node is gone, leave the table out",
            ),
            more => (
                format!("node/{name} and {more} more are only in a table"),
                "if those nodes are gone, leave the table out",
            ),
        };
        if self.found_kinds[SupportedKind::Pod as usize] {
            self.warn(format!(
                "{}: {which}, so the pools, the platform and its commands may be wrong; {remedy}",
                row.at
            ));
        }
        true
    }

    /// Adds the nodes that only a `kubectl get nodes` table has, after all inputs were read. Returns whether there was
    /// such a node, or no Node object at all.
    pub(super) fn add_table_only_nodes_and_tell_if_needed(&mut self) -> Result<bool, DumpError> {
        let mut is_table_used = self.nodes.stored_count() == 0;
        for (
            name,
            NodeFromTable {
                node,
                at,
                contradicted,
            },
        ) in std::mem::take(&mut self.rows)
        {
            match (self.nodes.get(None, &name), contradicted) {
                (Some(object), _) if object.kubelet_version == node.kubelet_version => {}
                (Some(_), _) => self.warn(format!(
                    "{at}: the table has another version for node/{} than its object, which counts",
                    Escaped(&name)
                )),
                (None, Some(second)) => {
                    return Err(DumpError::Ambiguous {
                        object: format!("node/{name}"),
                        first: at,
                        second,
                    });
                }
                (None, None) if self.nodes.contains_even_if_ignored(None, &name) => {}
                (None, None) => {
                    is_table_used = true;
                    self.nodes.add(node, at)?;
                }
            }
        }
        Ok(is_table_used)
    }
}
