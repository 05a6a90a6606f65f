//! A task as values: its row, its notes, its hosts and its wait. `script` writes its text.

use super::hosts::{Hosts, Packages};
use super::model::{PoolMove, Subject};
use super::wait::Wait;
use crate::inventory::release::Release;
use crate::inventory::version::Minor;
use crate::platforms::{Precautions, Purpose, Row, general};

/// Whether a block that drains a host also uncordons it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Uncordons {
    Always,
    Never,
    /// Only if the host was schedulable just before its drain.
    IfSchedulable,
}

/// A task before its text is written.
pub(super) struct TaskDraft {
    pub(super) row: &'static Row,
    pub(super) subject: Subject,
    pub(super) moves: Option<PoolMove>,
    pub(super) to: Minor,
    /// The precautions of the row, or those of another command that the notes name.
    pub(super) precautions: &'static Precautions,
    /// Warnings above the row's text, besides those in `precautions`.
    pub(super) warning: &'static str,
    /// More instructions, after those at the beginning of the row.
    pub(super) notes: Vec<&'static str>,
    /// More lines after those of the row.
    pub(super) ending: &'static str,
    /// The values of the words that only this task has.
    pub(super) words: Vec<(&'static str, String)>,
    pub(super) hosts: Option<Hosts>,
    pub(super) packages: Option<Packages>,
    pub(super) uncordons: Uncordons,
    /// The highest version of the minor `to` among all that the task's command sets, which the command must not lower.
    pub(super) newest: Option<Release>,
    /// Whether a typed patch does not concern the task, as with an add-on.
    pub(super) is_by_minor: bool,
    /// Whether only the vendor can choose the patch of the task's subject.
    pub(super) is_vendors_choice: bool,
    /// The wait for all that the task moves.
    pub(super) wait: Wait,
    /// The wait until the other control-plane hosts run, before a block touches its own host.
    pub(super) others_run: Wait,
    /// The row of a checkbox that stands between the task's previews and the task.
    pub(super) preparation: Option<&'static Row>,
    /// The hosts on which the task's previews run, or `None` if no host can show a preview.
    pub(super) previewed: Option<Hosts>,
}

impl TaskDraft {
    pub(super) fn new(row: &'static Row, subject: Subject, to: Minor) -> Self {
        Self {
            row,
            precautions: row.precautions,
            newest: None,
            is_by_minor: row.purpose == Purpose::Uncordon || subject == Subject::Cluster,
            is_vendors_choice: false,
            subject,
            moves: None,
            to,
            warning: "",
            notes: Vec::new(),
            ending: "",
            words: Vec::new(),
            hosts: None,
            packages: None,
            uncordons: Uncordons::Always,
            wait: Wait::default(),
            others_run: Wait::default(),
            preparation: None,
            previewed: None,
        }
    }

    /// A draft of `row` with the words of this one, for a checkbox before or after it.
    pub(super) fn companion_with_same_placeholders(&self, row: &'static Row) -> Self {
        Self {
            words: self.words.clone(),
            newest: self.newest,
            hosts: self.previewed.clone(),
            ..Self::new(row, Subject::ControlPlane, self.to)
        }
    }

    pub(super) fn wait_for(&mut self, wait: Wait) {
        if wait.may_end_early {
            self.notes.push(general::WAIT_MAY_END_EARLY);
        } else if let Some(release) = wait.of_others {
            self.add_note(general::WAIT_OF_OTHERS, [("awaited", release.to_string())]);
        }
        self.wait = wait;
    }

    /// Adds a note and the values of its words.
    pub(super) fn add_note<const N: usize>(
        &mut self,
        note: &'static str,
        words: [(&'static str, String); N],
    ) {
        self.notes.push(note);
        self.words.extend(words);
    }
}
