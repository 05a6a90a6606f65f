//! The content of a snapshot besides its objects: the answers of `/version`, the result of each read, and the gaps.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::objects::would_save_unknown_taints_as_known;
use super::worded_gaps::{WordedGap, WordedRead};
use super::wrapped_gaps::SavedGap;
use crate::inventory::extras::Extras;
use crate::inventory::observed::{Connections, Cut, Listing, Observed, Origin, VersionAnswer};
use crate::inventory::read_gap::{ReadFault, Sample, UnreadableObject};

/// The version of the file format that `kubectl skew save` writes. A file with an unknown version is refused. If the
/// meaning or the type of a field changes, or a field is added that a reader must not ignore, the format gets a new
/// version, and every older one is still read.
const FORM: &str = "kubectl-skew/v5";
/// The earlier versions of the saved file format, which are still read. v1 has no `extras`, and its objects lack what
/// the risk checks need. v2 does not show which containers run, what is wrong with a ClusterOperator, or which pods
/// have several PodDisruptionBudgets. v3 has no pods of etcd, and no ClusterOperator's condition Available. v4 nests
/// some records of missing data in others, has few taints, and does not show that nodes came from a table, or when a
/// dump was taken.
const OLDER_FORMS: [&str; 4] = [
    "kubectl-skew/v1",
    "kubectl-skew/v2",
    "kubectl-skew/v3",
    "kubectl-skew/v4",
];

/// The `kubectl-skew` field of a saved file: everything except the objects. The type parameters differ from their
/// defaults only while an old file is read, which describes missing data in English sentences.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Saved<Read = SavedRead, Gap = SavedGap> {
    form: String,
    #[serde(default)]
    from_files: bool,
    /// Whether the taints are complete for each Node that has a uid and a spec. In a file without this field, no Node's
    /// taints are known to be complete.
    #[serde(default)]
    shows_taints: bool,
    /// If this file was saved from a dump and not from a live cluster, when that dump was taken.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) captured_at: Option<Timestamp>,
    #[serde(default)]
    server_versions: Vec<SavedVersion>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    told_version: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    connections: Option<SavedConnections>,
    nodes: Read,
    pods: Read,
    leases: Read,
    operators: Read,
    #[serde(default = "Vec::new")]
    gaps: Vec<Gap>,
    #[serde(default)]
    extras: Extras,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct SavedVersion {
    git_version: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    emulation: Option<(String, String)>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    min_compatibility: Option<(String, String)>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct SavedConnections {
    tried: usize,
    answered: usize,
}

/// The saved outcome of listing one kind, without the objects: not requested, failed, or how many were listed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum SavedRead {
    #[default]
    NotAsked,
    Failed(ReadFault),
    Read {
        listed: usize,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        cut: Option<Cut>,
        #[serde(default, skip_serializing_if = "Sample::is_empty")]
        broken: Sample<UnreadableObject>,
    },
}

impl Saved {
    /// Everything that was observed except the objects.
    pub(super) fn from_observed(observed: &Observed, captured_at: Option<Timestamp>) -> Self {
        Self {
            captured_at,
            form: FORM.to_owned(),
            shows_taints: !observed
                .nodes
                .items()
                .iter()
                .any(would_save_unknown_taints_as_known),
            from_files: observed.origin == Origin::Files,
            server_versions: observed.versions.iter().map(SavedVersion::from_answer).collect(),
            told_version: observed.told_version.clone(),
            connections: observed.connections.map(|connections| SavedConnections {
                tried: connections.tried,
                answered: connections.answered,
            }),
            nodes: SavedRead::from_listing(&observed.nodes),
            pods: SavedRead::from_listing(&observed.pods),
            leases: SavedRead::from_listing(&observed.leases),
            operators: SavedRead::from_listing(&observed.operators),
            gaps: observed.gaps.iter().cloned().map(SavedGap).collect(),
            extras: observed.extras.clone(),
        }
    }

    pub(crate) fn parse(text: &str) -> Result<Self, serde_json::Error> {
        let saved = serde_json::from_str(text)
            .or_else(|error| Self::parse_legacy_format_with_sentences(text).ok_or(error))?;
        if saved.form == FORM || OLDER_FORMS.contains(&saved.form.as_str()) {
            Ok(saved)
        } else {
            let told = saved.form.escape_debug();
            Err(serde::de::Error::custom(format!(
                "form \"{told}\", this version reads \"{}\" to \"{FORM}\"",
                OLDER_FORMS[0]
            )))
        }
    }

    fn parse_legacy_format_with_sentences(text: &str) -> Option<Self> {
        let worded: Saved<WordedRead, WordedGap> = serde_json::from_str(text).ok()?;
        Some(Self {
            form: worded.form,
            captured_at: None,
            shows_taints: false,
            from_files: worded.from_files,
            server_versions: worded.server_versions,
            told_version: worded.told_version,
            connections: worded.connections,
            nodes: worded.nodes.into(),
            pods: worded.pods.into(),
            leases: worded.leases.into(),
            operators: worded.operators.into(),
            gaps: worded.gaps.into_iter().map(|gap| SavedGap(gap.into())).collect(),
            extras: worded.extras,
        })
    }

    /// The server versions in the saved file.
    pub(crate) fn server_git_versions(&self) -> Vec<String> {
        let answers = self.server_versions.iter();
        answers.map(|answer| answer.git_version.clone()).collect()
    }

    /// Adds the saved server versions, outcomes of list requests and missing data to the objects that were read from
    /// the file.
    pub(crate) fn merge_into_observed(self, observed: &mut Observed) {
        observed.origin = if self.from_files {
            Origin::Files
        } else {
            Origin::Live
        };
        if observed.told_version.is_none() {
            observed.told_version = self.told_version;
        }
        let own = std::mem::take(&mut observed.versions);
        observed.versions = self
            .server_versions
            .into_iter()
            .map(SavedVersion::into_answer)
            .collect();
        for answer in own {
            if !observed.versions.contains(&answer) {
                observed.versions.push(answer);
            }
        }
        observed.connections = self.connections.map(|connections| Connections {
            tried: connections.tried,
            answered: connections.answered,
        });
        self.nodes.merge_into_listing(&mut observed.nodes);
        if let (false, Listing::Read { items, .. }) = (self.shows_taints, &mut observed.nodes) {
            for node in items {
                node.shows_taints = false;
            }
        }
        self.pods.merge_into_listing(&mut observed.pods);
        // Before v5, a live cluster without pods counted as one whose pods are no components.
        if let Listing::Read {
            listed: listed @ 0, ..
        } = &mut observed.pods
            && !self.from_files
            && self.form != FORM
        {
            *listed = 1;
        }
        self.leases.merge_into_listing(&mut observed.leases);
        self.operators.merge_into_listing(&mut observed.operators);
        observed.gaps.extend(self.gaps.into_iter().map(|it| it.0));
        observed.extras = self.extras;
    }
}

impl SavedVersion {
    fn from_answer(answer: &VersionAnswer) -> Self {
        Self {
            git_version: answer.git_version.clone(),
            emulation: answer.emulation.clone(),
            min_compatibility: answer.min_compatibility.clone(),
        }
    }

    fn into_answer(self) -> VersionAnswer {
        VersionAnswer {
            git_version: self.git_version,
            emulation: self.emulation,
            min_compatibility: self.min_compatibility,
        }
    }
}

impl SavedRead {
    fn from_listing<T>(listing: &Listing<T>) -> Self {
        match listing {
            Listing::NotAsked => Self::NotAsked,
            Listing::Failed(fault) => Self::Failed(fault.clone()),
            Listing::Read {
                listed, cut, broken, ..
            } => Self::Read {
                listed: *listed,
                cut: cut.clone(),
                broken: broken.clone(),
            },
        }
    }

    fn merge_into_listing<T>(self, listing: &mut Listing<T>) {
        *listing = match (self, std::mem::take(listing)) {
            (Self::NotAsked, read) => read,
            (Self::Failed(fault), Listing::NotAsked) => Listing::Failed(fault),
            // If another input file has objects that the snapshot lacks, they are used, and the gap is kept.
            (
                Self::Failed(fault),
                Listing::Read {
                    items,
                    listed,
                    cut,
                    broken,
                },
            ) => Listing::Read {
                items,
                listed,
                cut: cut.or(Some(Cut::Fault(fault))),
                broken,
            },
            (Self::Read { listed, cut, broken }, read) => {
                let (items, own_listed, own_cut, mut all) = match read {
                    Listing::Read {
                        items,
                        listed,
                        cut,
                        broken,
                    } => (items, listed, cut, broken),
                    Listing::NotAsked | Listing::Failed(_) => (Vec::new(), 0, None, Sample::default()),
                };
                all.append(broken);
                Listing::Read {
                    items,
                    listed: own_listed.max(listed),
                    cut: own_cut.or(cut),
                    broken: all,
                }
            }
            (Self::Failed(_), failed @ Listing::Failed(_)) => failed,
        };
    }
}
