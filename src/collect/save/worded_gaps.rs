//! Reads the gaps of files that were saved by an early release (commit c7bfbe5). That release stored each gap as an
//! English sentence, under the same form name that later came to mean typed evidence. The sentences are a closed set, so
//! they are parsed here. Their fields decide what was not read; the sentence only supplies the cause.

use std::time::Duration;

use regex_lite::Regex;
use serde::Deserialize;

use super::state::SavedRead;
use crate::inventory::component::OPENSHIFT_PROXY_NAMESPACE;
use crate::inventory::observed::Cut;
use crate::inventory::read_gap::{
    CutClue, FilePlace, Malformed, ReadFault, ReadGap, Resource, UnreadableObject,
    trimmed_excerpt_if_not_empty,
};

/// The outcome of listing one kind, in an old saved file that describes missing data in English sentences.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum WordedRead {
    NotAsked,
    Failed(WordedGap),
    Read {
        listed: usize,
        cut: Option<WordedGap>,
        #[serde(default)]
        broken: Vec<WordedGap>,
    },
}

#[derive(Deserialize)]
pub(super) struct WordedGap {
    reason: String,
    required: bool,
    component: Option<String>,
    #[serde(default)]
    skipped: Vec<String>,
    #[serde(default)]
    objects: Vec<String>,
}

impl From<WordedRead> for SavedRead {
    fn from(read: WordedRead) -> Self {
        match read {
            WordedRead::NotAsked => Self::NotAsked,
            WordedRead::Failed(gap) => Self::Failed(gap.to_read_fault()),
            WordedRead::Read { listed, cut, broken } => Self::Read {
                listed,
                cut: cut.as_ref().map(WordedGap::to_incomplete_list_cause),
                broken: broken.iter().map(WordedGap::to_unreadable_object).collect(),
            },
        }
    }
}

/// Converts an old file's record of missing data that is not part of a list's outcome. If the data was required for a
/// verdict it stays required, whatever the sentence says.
impl From<WordedGap> for ReadGap {
    fn from(gap: WordedGap) -> Self {
        if gap.required {
            return gap.parse_as_truncation_or_version_conflict();
        }
        let is_proxy = gap.component.as_deref() == Some("kube-proxy");
        let resource = if is_proxy {
            Resource::Pods
        } else if gap.skipped == ["version"] {
            Resource::Version
        } else if gap.reason.contains("ClusterOperator") {
            Resource::ClusterOperators
        } else {
            Resource::Leases
        };
        let namespace = is_proxy.then(|| OPENSHIFT_PROXY_NAMESPACE.to_owned());
        let read = capture_groups(r"^only (\d+) ", &gap.reason).and_then(|[read]| read.parse().ok());
        if read.is_none() && gap.skipped.is_empty() {
            return Self::Unreadable {
                resource,
                namespace,
                objects: std::iter::once(gap.to_unreadable_object()).collect(),
            };
        }
        Self::Failed {
            resource,
            namespace,
            read: read.unwrap_or(0),
            fault: gap.to_read_fault(),
        }
    }
}

impl WordedGap {
    /// Parses the sentence as a problem with the files of a dump: several server versions, or a possibly truncated file.
    fn parse_as_truncation_or_version_conflict(&self) -> ReadGap {
        if let Some([listed]) = capture_groups(r"more than one \S+ version: (.*); of two", &self.reason) {
            let answer = |text: &str| {
                let version = text.split(" (").next().filter(|it| !it.starts_with("a snapshot"));
                (
                    version.and_then(trimmed_excerpt_if_not_empty),
                    parse_file_line_column_after(r"\(", text),
                )
            };
            return ReadGap::SeveralServerVersions {
                answers: listed.split("), ").map(answer).collect(),
            };
        }
        let (sign, at) = match capture_groups(r"^(.*) ends in the middle of line (\d+)", &self.reason) {
            Some(at) => (CutClue::LastLineUnended, Some(at)),
            None => (
                CutClue::LastObjectShort,
                capture_groups(r"^the last object of (.*) says .* at line (\d+)", &self.reason),
            ),
        };
        let at = at.and_then(|[file, line]| parse_file_line_column([file, line, "1"]));
        ReadGap::FileMayBeCut { at, sign }
    }

    fn to_incomplete_list_cause(&self) -> Cut {
        if self.reason.contains("metadata.continue") {
            Cut::OnePage(parse_file_line_column_after(" at ", &self.reason))
        } else {
            Cut::Fault(self.to_read_fault())
        }
    }

    /// Parses the cause of a failed request, which follows the first colon of the sentence.
    fn to_read_fault(&self) -> ReadFault {
        let cause = self.reason.split_once(": ").map_or(&*self.reason, |it| it.1);
        parse_fault_sentence(cause).unwrap_or_else(|| ReadFault::NoConnection {
            detail: trimmed_excerpt_if_not_empty(cause.trim_start_matches("there is no connection: ")),
        })
    }

    fn to_unreadable_object(&self) -> UnreadableObject {
        let object = self.objects.first().and_then(|object| object.split_once('/'));
        let (namespace, name) = match object.map(|(_kind, rest)| (rest, rest.split_once('/'))) {
            Some((_, Some((namespace, name)))) => (
                trimmed_excerpt_if_not_empty(namespace),
                trimmed_excerpt_if_not_empty(name),
            ),
            Some((name, None)) => (None, trimmed_excerpt_if_not_empty(name)),
            None => (None, None),
        };
        let field = capture_groups(
            r"cannot be read: odd (\w+):? ?(.*?)(?: \(\S+:\d+:\d+\))?$",
            &self.reason,
        );
        let malformed = if let Some([member, detail]) = field {
            Malformed::Field {
                member: member.to_owned(),
                detail: trimmed_excerpt_if_not_empty(detail),
            }
        } else if self.reason.contains("has no metadata.name") {
            Malformed::Nameless
        } else if self.reason.contains("has no spec.containers") {
            Malformed::NoContainers
        } else {
            Malformed::Encoding {
                detail: self
                    .reason
                    .rsplit("cannot be read: ")
                    .next()
                    .and_then(trimmed_excerpt_if_not_empty),
            }
        };
        UnreadableObject {
            namespace,
            name,
            malformed,
            at: parse_file_line_column_after(r".*\(", &self.reason),
        }
    }
}

/// Parses an old saved file's sentence about why a request failed. No pattern relies on the word "server", because
/// redaction replaced it where a node had that name.
fn parse_fault_sentence(cause: &str) -> Option<ReadFault> {
    Some(
        if let Some([code, to]) = capture_groups(r"^the \S+ answered (\d+) and leads to (\S+),", cause) {
            ReadFault::OtherServer {
                code: code.parse().ok()?,
                to: trimmed_excerpt_if_not_empty(to),
            }
        } else if let Some([code, reason, message]) =
            capture_groups(r"^the \S+ answered (\d+) ([^:]*):?(.*)", cause)
        {
            ReadFault::Status {
                code: code.parse().ok()?,
                reason: trimmed_excerpt_if_not_empty(reason),
                message: trimmed_excerpt_if_not_empty(message),
                user: None,
            }
        } else if let Some([code, content_type, title]) = capture_groups(
            r#"^what answered .*?: status (\d+), (.*?)(?: titled "(.*)")?$"#,
            cause,
        ) {
            ReadFault::NotKubernetes {
                code: code.parse().ok()?,
                content_type: trimmed_excerpt_if_not_empty(content_type),
                title: trimmed_excerpt_if_not_empty(title),
            }
        } else if let Some(detail) = cause.strip_prefix("the answer cannot be read: ") {
            ReadFault::Garbled {
                detail: trimmed_excerpt_if_not_empty(detail),
            }
        } else if let Some([limit]) = capture_groups("^no whole answer came within (.*)", cause) {
            ReadFault::TimedOut(parse_duration(limit)?)
        } else if let Some([limit]) = capture_groups("^the time for the whole run, (.*), was up", cause) {
            ReadFault::RunTimedOut(parse_duration(limit)?)
        } else if let Some([times]) = capture_groups(r"its continue token expired (\d+) times", cause) {
            ReadFault::Expired(times.parse().ok()?)
        } else {
            return cause
                .contains("before the whole answer")
                .then_some(ReadFault::Cut);
        },
    )
}

/// Parses a duration such as `8 s` or `1500 ms`.
fn parse_duration(text: &str) -> Option<Duration> {
    match text.split_once(' ')? {
        (number, "s") => number.parse().ok().map(Duration::from_secs),
        (number, "ms") => number.parse().ok().map(Duration::from_millis),
        _ => None,
    }
}

/// Parses the `FILE:LINE:COLUMN` that follows a match of the regular expression `prefix_regex` in `text`.
fn parse_file_line_column_after(prefix_regex: &str, text: &str) -> Option<FilePlace> {
    parse_file_line_column(capture_groups(
        &format!(r"{prefix_regex}(.+?):(\d+):(\d+)"),
        text,
    )?)
}

fn parse_file_line_column([file, line, column]: [&str; 3]) -> Option<FilePlace> {
    Some(FilePlace {
        file: trimmed_excerpt_if_not_empty(file)?,
        line: line.parse().ok()?,
        column: column.parse().ok()?,
    })
}

/// The capture groups of the first match; a group that did not match is empty.
fn capture_groups<'t, const N: usize>(pattern: &str, text: &'t str) -> Option<[&'t str; N]> {
    let found = Regex::new(pattern).ok()?.captures(text)?;
    Some(std::array::from_fn(|index| {
        found.get(index + 1).map_or("", |group| group.as_str())
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn gap(reason: &str, required: bool) -> WordedGap {
        WordedGap {
            reason: reason.to_owned(),
            required,
            component: None,
            skipped: Vec::new(),
            objects: Vec::new(),
        }
    }

    #[test]
    fn each_sentence_gives_its_fault() {
        let text = |text: &str| Some(text.to_owned());
        for (cause, fault) in [
            (
                "the node-2 answered 403 Forbidden: nodes is forbidden: no",
                ReadFault::Status {
                    code: 403,
                    reason: text("Forbidden"),
                    message: text("nodes is forbidden: no"),
                    user: None,
                },
            ),
            (
                "the server answered 302 and leads to https://sso.example, which is another server: no credentials",
                ReadFault::OtherServer {
                    code: 302,
                    to: text("https://sso.example"),
                },
            ),
            (
                "what answered is not a Kubernetes API server: status 200, text/html titled \"Sign in\"",
                ReadFault::NotKubernetes {
                    code: 200,
                    content_type: text("text/html"),
                    title: text("Sign in"),
                },
            ),
            (
                "the answer cannot be read: x",
                ReadFault::Garbled { detail: text("x") },
            ),
            (
                "the connection was closed before the whole answer had come",
                ReadFault::Cut,
            ),
            (
                "no whole answer came within 1500 ms",
                ReadFault::TimedOut(Duration::from_millis(1500)),
            ),
            (
                "the time for the whole run, 90 s, was up",
                ReadFault::RunTimedOut(Duration::from_secs(90)),
            ),
            (
                "the list changed faster than it could be read: its continue token expired 3 times",
                ReadFault::Expired(3),
            ),
            (
                "the connection was refused",
                ReadFault::NoConnection {
                    detail: text("the connection was refused"),
                },
            ),
        ] {
            let reason = format!("the nodes were not read, so kubelet skew was not assessed: {cause}");
            assert_eq!(gap(&reason, true).to_read_fault(), fault, "{cause}");
        }
    }

    #[test]
    fn a_file_that_may_be_cut_keeps_its_place_and_an_unknown_required_gap_stays_one() {
        let short = "the last object of a b.yaml says less than a whole one: the file may have been cut at line 9; take";
        assert_eq!(
            ReadGap::from(gap(short, true)),
            ReadGap::FileMayBeCut {
                at: parse_file_line_column(["a b.yaml", "9", "1"]),
                sign: CutClue::LastObjectShort
            }
        );
        std::assert_matches!(
            ReadGap::from(gap("edited by hand", true)),
            ReadGap::FileMayBeCut { at: None, .. }
        );
    }
}
