//! The checkboxes that ask for a backup. The distribution chooses the procedure, whichever tool upgrades the cluster.

use super::cluster::SimulatedCluster;
use super::draft::TaskDraft;
use super::model::{Subject, Task};
use super::script::RunbookWriter;
use crate::inventory::version::Minor;
use crate::platforms::{Backup, general};

/// The checkbox in "Before you start".
pub(super) fn first_backup(cluster: &SimulatedCluster<'_>, script: &mut RunbookWriter) -> Task {
    let backup @ Backup { source, .. } = cluster.backup();
    let mut draft = TaskDraft::new(&general::CHECK, Subject::Cluster, cluster.control_plane);
    let link = (!source.is_empty()).then(|| format!(" ([procedure]({source}))"));
    draft.add_note(general::FIRST_BACKUP, [("link", link.unwrap_or_default())]);
    draft.notes.extend(instructions(backup));
    script.write_task_with_precautions(draft)
}

/// The checkbox with which a later step to this minor begins.
pub(super) fn new_backup(cluster: &SimulatedCluster<'_>, script: &mut RunbookWriter, to: Minor) -> Task {
    let backup @ Backup { source, .. } = cluster.backup();
    let mut draft = TaskDraft::new(&general::NEW_BACKUP, Subject::ControlPlane, to);
    draft.notes.extend(instructions(backup));
    Task {
        source,
        ..script.write_task_with_precautions(draft)
    }
}

fn instructions(backup: Backup) -> impl Iterator<Item = &'static str> {
    [backup.how]
        .into_iter()
        .chain(backup.is_on_server.then_some(general::COPY_BACKUP))
}
