//! The first stage: the objects of a snapshot become an inventory, and `--exclude` is applied.

use std::sync::Arc;

use super::error::Error;
use super::options::Options;
use super::snapshot::Snapshot;
use crate::collect::masking::SecretMasker;
use crate::inventory::{self, Inventory, ReadOptions, assumption};
use crate::report::{Excluded, ReadAt, Source};

/// A cluster as it was read, with `--exclude` applied. The interactive view (`-i`) checks it again whenever the target or
/// another option changes.
#[derive(Clone)]
pub(crate) struct ClusterToJudge {
    pub(super) inventory: Inventory,
    pub(crate) source: Source,
    pub(super) excluded: Vec<Excluded>,
    pub(super) unmatched_excludes: Vec<String>,
    pub(super) masker: SecretMasker,
    pub(super) cluster_entry: Option<String>,
    pub(super) read_at: ReadAt,
}

impl ClusterToJudge {
    pub(crate) fn from_snapshot(snapshot: Snapshot, options: &Options) -> Result<Self, Error> {
        check_snapshot_covers_options(&snapshot, options)?;
        let pool_label = options.scope.pool_label.clone();
        let inventory = inventory::read(snapshot.observed, &ReadOptions { pool_label });
        Ok(Self {
            cluster_entry: snapshot.cluster_entry,
            read_at: snapshot.read_at,
            masker: snapshot.masker,
            ..Self::from_inventory_applying_excludes(inventory, snapshot.source, options)?
        })
    }

    pub(super) fn from_inventory_applying_excludes(
        inventory: Inventory,
        source: Source,
        options: &Options,
    ) -> Result<Self, Error> {
        let (mut unmatched_excludes, mut controllers) = (Vec::new(), Vec::new());
        let extras = Arc::clone(&inventory.extras);
        let result = assumption::exclude_nodes(inventory, &options.exclude, |selector| {
            if let Some(controller) = extras.controllers.iter().find(|it| it.is_named_by(selector)) {
                controllers.push(Excluded {
                    selector: selector.to_string(),
                    nodes: vec![controller.name.clone()],
                });
                return true;
            }
            unmatched_excludes.push(selector.to_string());
            // With `--allow-reached` a selector may match nothing: the same command is run during and after an upgrade,
            // which may remove the node.
            options.allow_reached
        });
        let (inventory, mut excluded) =
            result.map_err(|error| Error::for_unmatched_selector("--exclude", &error))?;
        excluded.extend(controllers);
        Ok(Self {
            inventory,
            source,
            excluded,
            unmatched_excludes,
            masker: SecretMasker::default(),
            cluster_entry: None,
            read_at: ReadAt::default(),
        })
    }
}

/// Rejects options that need something that the snapshot has not kept, because the result would be wrong without any
/// warning.
fn check_snapshot_covers_options(snapshot: &Snapshot, options: &Options) -> Result<(), Error> {
    let (read, asked) = (&snapshot.scope, &options.scope);
    let kept = read.labels_to_keep();
    let mut needed = asked.labels.iter().chain(&asked.pool_label);
    let missing = match needed.find(|key| !kept.label(key)) {
        Some(key) => format!("the label {key}"),
        None if asked.server_version.is_some() && asked.server_version != read.server_version => {
            "this server version".to_owned()
        }
        None => return Ok(()),
    };
    Err(Error::new(format!("the snapshot was read without {missing}")).hint("read it with the same options"))
}
