//! The sentences and commands for each [`Cause`].

use super::read::NAMED;
use crate::inventory::cause::{Cause, Skipped};
use crate::inventory::read_gap::{FilePlace, Sample};

use crate::render::sentences::{count, list, names, thousands};

/// What was not assessed, why, and what to do.
pub(super) fn reason(cause: &Cause) -> String {
    match cause {
        Cause::TableLines { lines } => {
            let (these, are) = match lines.total() {
                1 => ("a line".to_owned(), "is not a whole row"),
                many => (count(many, "line"), "are not whole rows"),
            };
            format!(
                "{these}{} {are} of the table of kubectl get nodes, so nodes may be missing: paste the table as \
                 kubectl prints it",
                in_brackets(lines, line)
            )
        }
        Cause::ListFailed { at, message } => format!(
            "an error{} follows the Nodes or Pods, so their list may be incomplete and must be taken again{}",
            at.as_ref()
                .map_or_else(String::new, |at| format!(" ({})", line(at))),
            message
                .as_ref()
                .map_or_else(String::new, |message| format!(": {message}"))
        ),
        Cause::FilesSkipped { why, files } => skipped(*why, files),
        Cause::SavedNodesLost { listed, held } => format!(
            "the saved file counts {} and holds {}, so it was cut or edited: save the cluster again",
            count(*listed, "node"),
            thousands(*held)
        ),
        Cause::UnlistedNodes { nodes, .. } => format!(
            "kube-proxy runs on {} that the dump lacks ({}): list all nodes, or add --exclude node/NAME for one that \
             is gone",
            count(nodes.len(), "node"),
            names(nodes, NAMED)
        ),
        Cause::OlderHosts { nodes } => format!(
            "kube-apiserver is not seen on {}, and may be as old as the kubelet there: finish the upgrade; if it \
             is upgraded there, add --assume kube-apiserver=1.NN, or with --verify or a patch, --exclude node/NAME for each",
            names(nodes, NAMED)
        ),
        Cause::LostZero { key, minor } => format!(
            "the policy file has {key}: 1.{minor}, which is what YAML makes of an unquoted 1.{minor}0: quote it, \
             \"1.{minor}0\""
        ),
    }
}

fn skipped(why: Skipped, files: &Sample<String>) -> String {
    let is_one = files.total() == 1;
    let (was, them) = if is_one { ("was", "it") } else { ("were", "them") };
    let these = match files.first() {
        [only] if is_one => only.clone(),
        _ => format!(
            "{}{}",
            count(files.total(), "file"),
            in_brackets(files, String::clone)
        ),
    };
    let unread = format!("{these} may hold Nodes or Pods and {was} not read");
    match why {
        Skipped::Ending => format!(
            "{unread}, because of the ending: give {them} with -f, or rename {them} to .json or .yaml"
        ),
        Skipped::Broken => {
            format!("{unread}, because the text is empty or broken: give {them} with -f to see where")
        }
        Skipped::Packed => format!("{unread}, because of a password or the compression: unpack {them} first"),
        Skipped::NotRegular => {
            format!("{unread}, because links and devices are not followed: give {them} with -f")
        }
        Skipped::AfterEnd => {
            format!(
                "what follows the end of the zip archive in {these} was not read: give each file with its own -f"
            )
        }
    }
}

fn line(at: &FilePlace) -> String {
    format!("{}:{}", at.file, at.line)
}

/// The first of a sample in brackets; nothing if it was redacted.
fn in_brackets<T>(sample: &Sample<T>, shown: impl Fn(&T) -> String) -> String {
    let first: Vec<String> = sample.first().iter().take(NAMED).map(shown).collect();
    if first.is_empty() {
        return String::new();
    }
    format!(" ({})", list(first.iter().map(String::as_str), sample.total()))
}

/// Why the verdict is unknown, for the first line.
pub(super) fn headline(cause: &Cause) -> String {
    match cause {
        Cause::TableLines { .. } => "rows of the node table may be missing".to_owned(),
        Cause::ListFailed { .. } => "a list of the dump ends with an error".to_owned(),
        Cause::FilesSkipped { .. } => "a part of the dump was not read".to_owned(),
        Cause::SavedNodesLost { listed, held } => {
            format!(
                "the saved file lacks {}",
                count(listed.saturating_sub(*held), "node")
            )
        }
        Cause::UnlistedNodes { nodes, .. } => format!("the dump lacks {}", count(nodes.len(), "node")),
        Cause::OlderHosts { nodes } => format!(
            "{} may run an older kube-apiserver",
            count(nodes.len(), "control-plane host")
        ),
        Cause::LostZero { minor, .. } => format!("the policy file has 1.{minor} for \"1.{minor}0\""),
    }
}

/// The kubectl command that shows what is missing, if it is in the cluster.
pub(super) const fn verify(cause: &Cause) -> Option<&'static str> {
    match cause {
        Cause::TableLines { .. }
        | Cause::SavedNodesLost { .. }
        | Cause::UnlistedNodes { .. }
        | Cause::OlderHosts { .. } => Some("kubectl get nodes"),
        Cause::ListFailed { .. } | Cause::FilesSkipped { .. } => Some("kubectl get nodes,pods -A -o json"),
        Cause::LostZero { .. } => None,
    }
}
