//! Keeps the nodes of `kubectl get nodes` tables. A support bundle often has the table beside the objects, which say
//! more, so a row counts only where there is no Node of its name.

use super::collector::ObjectCollector;
use super::kind::Kind;
use crate::collect::dump::error::{At, DumpError, Escaped};
use crate::collect::wire::json;
use crate::inventory::observed::ObservedNode;

pub(super) struct Row {
    node: ObservedNode,
    at: At,
    /// The place of a row with the same name and another version.
    contradicted: Option<At>,
}

/// Merges two rows of the same node. Keeps the later status, and the most that either row shows: the columns of `-o
/// wide`, and the labels.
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
    /// Adds a row, which is given as the JSON of its Node.
    pub(in crate::collect::dump) fn add_table_row(&mut self, text: &str, at: At) -> Result<(), DumpError> {
        let Ok(node) = json::node(text, &self.request.wanted) else {
            self.add_damaged_row(&at);
            return Ok(());
        };
        self.count_node_or_pod_without_storing(Kind::Node);
        self.unpacking.raise_allowance_for_object();
        match self.rows.get_mut(&node.meta.name) {
            Some(row) if row.node.kubelet_version != node.kubelet_version => row.contradicted = Some(at),
            Some(row) => merge_later_row_of_same_node(&mut row.node, node),
            None => {
                let contradicted = None;
                self.rows.insert(
                    node.meta.name.clone(),
                    Row {
                        node,
                        at,
                        contradicted,
                    },
                );
            }
        }
        self.check_object_cap(0)
    }

    /// Returns whether any row of a table will be used as a Node. Even with labels, a row lacks the annotations that
    /// show who manages the node. If the input also has pods, a plan is made from such rows, so a warning is added.
    pub(super) fn warn_and_return_whether_rows_become_nodes(&mut self) -> bool {
        let mut used = self
            .rows
            .iter()
            .filter(|(name, _)| !self.nodes.has_seen(None, name));
        let Some((name, row)) = used.next().filter(|_| self.request.hosted.is_none()) else {
            return false;
        };
        let name = Escaped(name);
        let (which, remedy) = match used.count() {
            _ if self.nodes.len() == 0 => (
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
        if self.found_kinds[Kind::Pod as usize] {
            self.warn(format!(
                "{}: {which}, so the pools, the platform and its commands may be wrong; {remedy}",
                row.at
            ));
        }
        true
    }

    /// Adds the rows to the Nodes, after all inputs were read. Returns whether the Nodes depend on a table.
    pub(super) fn add_rows_and_return_whether_table_is_used(&mut self) -> Result<bool, DumpError> {
        let mut is_table_used = self.nodes.len() == 0;
        for (
            name,
            Row {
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
                (None, None) if self.nodes.has_seen(None, &name) => {}
                (None, None) => {
                    is_table_used = true;
                    self.nodes.add(node, at)?;
                }
            }
        }
        Ok(is_table_used)
    }
}
