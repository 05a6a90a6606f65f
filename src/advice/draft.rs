//! A task as values: its template, its notes, its hosts and its wait. `script` writes its text.

use super::hosts::{CommandHosts, PackageManager};
use super::model::{PoolMove, Subject};
use super::wait::WaitCommands;
use crate::inventory::release::Release;
use crate::inventory::version::Minor;
use crate::platforms::{Precautions, TaskPurpose, TaskTemplate, general};

/// Whether a block that drains a host also uncordons it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum UncordonAfterDrain {
    Always,
    Never,
    /// Only if the host was schedulable just before its drain.
    IfSchedulable,
}

/// A task before its text is written.
pub(super) struct TaskDraft {
    pub(super) template: &'static TaskTemplate,
    pub(super) subject: Subject,
    pub(super) moves: Option<PoolMove>,
    pub(super) to: Minor,
    /// The warnings, previews and follow-up of the template's command, or those of another command that the notes name.
    pub(super) precautions: &'static Precautions,
    /// Warnings above the template's text, besides those in `precautions`.
    pub(super) warning: &'static str,
    /// More instructions, which follow the leading instructions of the template and precede its commands.
    pub(super) notes: Vec<&'static str>,
    /// More template lines, which follow the template's own.
    pub(super) ending: &'static str,
    /// The name and value of each `{placeholder}` that only this task has.
    pub(super) placeholders: Vec<(&'static str, String)>,
    pub(super) hosts: Option<CommandHosts>,
    pub(super) packages: Option<PackageManager>,
    pub(super) uncordons: UncordonAfterDrain,
    /// The highest release of the minor `to` that runs today on anything that the task's command sets. The command must not
    /// downgrade it.
    pub(super) newest: Option<Release>,
    /// Whether the task ignores the patch that `--target` names, as for an add-on.
    pub(super) is_by_minor: bool,
    /// Whether only the vendor can choose the patch of the task's subject.
    pub(super) is_vendors_choice: bool,
    /// The `kubectl skew wait` for all nodes and components whose version the task changes.
    pub(super) wait: WaitCommands,
    /// The `kubectl skew wait` that checks that the other control plane nodes run, before the commands touch this task's
    /// node.
    pub(super) others_run: WaitCommands,
    /// The `kubectl skew wait` that checks, before the task's first change, that the kube-apiservers run its minor, or
    /// that of the node on which `kubeadm upgrade apply` comes first.
    pub(super) apiservers_first: WaitCommands,
    /// The checkboxes between the task's previews and the task, such as a switch of the package repository.
    pub(super) preparations: Vec<Self>,
    /// The nodes on which the task's previews, such as `kubeadm upgrade diff`, run. `None` if no node can show one.
    pub(super) previewed: Option<CommandHosts>,
}

impl TaskDraft {
    pub(super) fn new(template: &'static TaskTemplate, subject: Subject, to: Minor) -> Self {
        Self {
            template,
            precautions: template.precautions,
            newest: None,
            is_by_minor: template.purpose == TaskPurpose::Uncordon || subject == Subject::Cluster,
            is_vendors_choice: false,
            subject,
            moves: None,
            to,
            warning: "",
            notes: Vec::new(),
            ending: "",
            placeholders: Vec::new(),
            hosts: None,
            packages: None,
            uncordons: UncordonAfterDrain::Always,
            wait: WaitCommands::default(),
            others_run: WaitCommands::default(),
            apiservers_first: WaitCommands::default(),
            preparations: Vec::new(),
            previewed: None,
        }
    }

    /// A draft of another template with the placeholder values of this one, for a checkbox before or after it.
    pub(super) fn draft_with_same_placeholders(&self, other_template: &'static TaskTemplate) -> Self {
        Self {
            placeholders: self.placeholders.clone(),
            newest: self.newest,
            hosts: self.previewed.clone(),
            ..Self::new(other_template, Subject::ControlPlane, self.to)
        }
    }

    pub(super) fn wait_for(&mut self, wait: WaitCommands) {
        if wait.may_end_early {
            self.notes.push(general::WAIT_MAY_END_EARLY);
        } else if let Some(release) = wait.of_others {
            self.add_note(general::WAIT_OF_OTHERS, [("awaited", release.to_string())]);
        }
        self.wait = wait;
    }

    /// Adds a note to the task's instructions, with the values of the note's placeholders.
    pub(super) fn add_note<const N: usize>(
        &mut self,
        note: &'static str,
        placeholders: [(&'static str, String); N],
    ) {
        self.notes.push(note);
        self.placeholders.extend(placeholders);
    }
}
