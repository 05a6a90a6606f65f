//! The reason why a list, a file or an object could not be read.

use crate::inventory::read_gap::{
    CutClue, FilePlace, Malformed, ReadGap, Resource, Sample, Skipped, UnreadableObject,
};
use crate::render::sentences::{count_with_noun, list, names, with_thousands_separators};

pub(super) const NAMED: usize = 5;

/// The name of a resource for a message, and what cannot be assessed if it is not read: "nodes" and "kubelet skew was not
/// assessed".
pub(super) fn resource_name_and_effect_if_unread(
    resource: Resource,
    namespace: Option<&str>,
) -> (String, &'static str) {
    let namespace = namespace.map_or_default(|namespace| format!(" of namespace {namespace}"));
    match resource {
        Resource::Nodes => ("nodes".to_owned(), "kubelet skew was not assessed"),
        Resource::Pods => (
            format!("pods{namespace}"),
            "components that run as pods were not assessed",
        ),
        Resource::Leases => (
            "Leases of kube-apiservers".to_owned(),
            "the number of kube-apiservers is unknown",
        ),
        Resource::Version => ("/version".to_owned(), "the server version is not known from it"),
        Resource::ClusterOperators => (
            "ClusterOperators".to_owned(),
            "OpenShift's control plane was not assessed by them",
        ),
        Resource::DaemonSets => (
            "DaemonSets outside kube-system".to_owned(),
            "no kube-proxy or cloud-controller-manager there was assessed",
        ),
    }
}

pub(super) fn failed_read_reason(gap: &ReadGap) -> String {
    match gap {
        ReadGap::Failed {
            resource,
            namespace,
            read,
            fault,
        } => {
            let (what, missed) = resource_name_and_effect_if_unread(*resource, namespace.as_deref());
            match (read, resource) {
                (0, Resource::Version) => format!("{what} was not read, so {missed}: {fault}"),
                (0, _) => format!("the {what} were not read, so {missed}: {fault}"),
                (read, _) => format!(
                    "only {} of the {what} were read, the rest was not assessed: {fault}",
                    with_thousands_separators(read)
                ),
            }
        }
        ReadGap::DaemonSetPods { daemon_set, fault } => {
            let status = if daemon_set.are_all_pods_updated() {
                ""
            } else {
                ", and its status does not show that all are updated"
            };
            format!(
                "the pods of DaemonSet {}/{} were not read{status}: {fault}",
                daemon_set.namespace, daemon_set.name
            )
        }
        ReadGap::OnePage { resource, at } => {
            let (what, _) = resource_name_and_effect_if_unread(*resource, None);
            format!(
                "the list of {what}{} is one page of a longer list (metadata.continue is set), so the rest is missing",
                file_position_in_parentheses(at.as_ref())
            )
        }
        ReadGap::FileMayBeCut { at, sign } => {
            let (file, line) = at
                .as_ref()
                .map_or(("a file", None), |at| (at.file.as_str(), Some(at.line)));
            let line = line.map_or_default(|line| format!(" {}", with_thousands_separators(line)));
            match sign {
                CutClue::LastLineUnended => format!(
                    "{file} ends in the middle of line{line} and may have been cut there: take the dump again, or \
                     if the file is whole, add a line break at its end"
                ),
                CutClue::LastObjectShort => format!(
                    "the last object of {file} is incomplete, so the file may have been cut at line{line}: take the \
                     dump again"
                ),
            }
        }
        ReadGap::TableLines {
            lines,
            not_utf8: true,
        } => format!(
            "the table of kubectl get nodes has {}{} with only bytes that are not UTF-8. They may be an ellipsis, so \
             nodes may be missing: save the file as UTF-8",
            count_with_noun(lines.total(), "line"),
            first_items_in_parentheses(lines, file_and_line)
        ),
        ReadGap::TableLines { lines, .. } => {
            let (these, are) = match lines.total() {
                1 => ("a line".to_owned(), "is not a whole row"),
                many => (count_with_noun(many, "line"), "are not whole rows"),
            };
            format!(
                "{these}{} {are} of the table of kubectl get nodes, so nodes may be missing: paste the table as \
                 kubectl prints it",
                first_items_in_parentheses(lines, file_and_line)
            )
        }
        ReadGap::ListFailed { at, message } => format!(
            "an error{} follows the Nodes or Pods, so their list may be incomplete and must be taken again{}",
            at.as_ref()
                .map_or_default(|at| format!(" ({})", file_and_line(at))),
            message.as_ref().map_or_default(|message| format!(": {message}"))
        ),
        ReadGap::FilesSkipped { why, files } => skipped_files_reason(*why, files),
        ReadGap::SavedNodesLost { listed, held } => format!(
            "the saved file counts {} and holds {}, so it was cut or edited: save the cluster again",
            count_with_noun(*listed, "node"),
            with_thousands_separators(*held)
        ),
        ReadGap::UnlistedNodes {
            nodes, is_live: true, ..
        } => format!(
            "pods run on {} that the cluster does not list ({}): check again in a few minutes, because pods outlive a \
             deleted node; if this stays, a proxy filters the list, so use a role that sees all nodes",
            count_with_noun(nodes.len(), "node"),
            names(nodes, NAMED)
        ),
        ReadGap::UnlistedNodes { nodes, .. } => format!(
            "pods run on {} that the dump lacks ({}): list all nodes, or add --exclude node/NAME for one that \
             is gone",
            count_with_noun(nodes.len(), "node"),
            names(nodes, NAMED)
        ),
        ReadGap::SeveralServerVersions { answers } => {
            let listed: Vec<String> = answers
                .first()
                .iter()
                .map(|(version, at)| {
                    let version = version.as_deref().unwrap_or("a snapshot of kubectl skew");
                    format!("{version}{}", file_position_in_parentheses(at.as_ref()))
                })
                .collect();
            let more = match answers.more() {
                0 => String::new(),
                more => format!(" and {} more", with_thousands_separators(more)),
            };
            format!(
                "the input has more than one server version: {}{more}; give the files of one cluster, or the version \
                 with --server-version",
                listed.join(", ")
            )
        }
        ReadGap::Unreadable {
            resource, objects, ..
        } => unreadable_objects_reason(*resource, objects),
    }
}

fn unreadable_objects_reason(resource: Resource, objects: &Sample<UnreadableObject>) -> String {
    let kind = resource.singular();
    let Some(first) = objects.first().first() else {
        return format!("{} cannot be read", count_with_noun(objects.total(), kind));
    };
    let named = first.full_name(resource).unwrap_or_else(|| format!("one {kind}"));
    let why = why_malformed(&first.malformed);
    let at = file_position_in_parentheses(first.at.as_ref());
    match objects.total() {
        1 => format!("{named}{at} cannot be read: {why}"),
        many => format!(
            "{} cannot be read, first {named}{at}: {why}",
            count_with_noun(many, kind)
        ),
    }
}

fn why_malformed(malformed: &Malformed) -> String {
    match malformed {
        Malformed::Nameless => "it has no metadata.name".to_owned(),
        Malformed::NoContainers => "it has no spec.containers".to_owned(),
        Malformed::NoKind => "it has no kind, no status.nodeInfo and no spec.containers".to_owned(),
        Malformed::Field { member, detail } => {
            format!("unexpected {member}{}", detail_after_colon(detail.as_deref()))
        }
        Malformed::Encoding { detail } => {
            format!("its encoding is broken{}", detail_after_colon(detail.as_deref()))
        }
    }
}

fn detail_after_colon(detail: Option<&str>) -> String {
    detail.map_or_default(|detail| format!(": {detail}"))
}

fn file_position_in_parentheses(at: Option<&FilePlace>) -> String {
    at.map_or_default(|FilePlace { file, line, column }| format!(" ({file}:{line}:{column})"))
}

fn skipped_files_reason(why: Skipped, files: &Sample<String>) -> String {
    let is_one = files.total() == 1;
    let (was, them) = if is_one { ("was", "it") } else { ("were", "them") };
    let these = match files.first() {
        [only] if is_one => only.clone(),
        _ => format!(
            "{}{}",
            count_with_noun(files.total(), "file"),
            first_items_in_parentheses(files, String::clone)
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

fn file_and_line(at: &FilePlace) -> String {
    format!("{}:{}", at.file, at.line)
}

/// Lists the first few items in parentheses, and counts the others: " (a, b and 3 more)". Empty if the items were
/// redacted.
fn first_items_in_parentheses<T>(sample: &Sample<T>, format_item: impl Fn(&T) -> String) -> String {
    let first: Vec<String> = sample.first().iter().take(NAMED).map(format_item).collect();
    if first.is_empty() {
        return String::new();
    }
    format!(" ({})", list(first.iter().map(String::as_str), sample.total()))
}
