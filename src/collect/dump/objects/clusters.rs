//! Detects the objects of two clusters in one input. That is an error, because a common verdict would be wrong for
//! both.

use std::collections::{BTreeMap, HashMap};
use std::hash::{BuildHasher, RandomState};

use crate::collect::dump::error::{DumpError, Escaped, InputPosition};
use crate::inventory::observed::VersionAnswer;
use crate::inventory::version::{Minor, Version};

/// must-gather writes objects without a namespace to this directory.
const CLUSTER_SCOPED: &str = "cluster-scoped-resources";
/// At most this many must-gather directories, and uids of kube-system, are compared to detect two clusters in one input.
const MAX_COMPARED: usize = 64;

/// Detects input from two clusters, by the uids of kube-system and by the Nodes that must-gather directories share.
#[derive(Default)]
pub(super) struct MixedClusterDetector {
    /// The uids of the kube-system namespace, and the first place of each.
    uids: BTreeMap<String, InputPosition>,
    /// The must-gather directories, which contain `cluster-scoped-resources`, in the order in which their first Node
    /// was read.
    roots: Vec<MustGatherDirectory>,
    /// For the hash of each Node's name, the index in `roots` of the first must-gather directory that has this Node.
    nodes: HashMap<u64, usize>,
    hashes: RandomState,
}

struct MustGatherDirectory {
    path: String,
    /// The index in `MixedClusterDetector::roots` of an earlier directory of the same cluster, or else this directory's
    /// own index.
    same_as: usize,
}

impl MixedClusterDetector {
    /// Adds a uid of the kube-system namespace.
    pub(super) fn add_kube_system_uid(&mut self, uid: String, at: InputPosition) {
        if self.uids.len() < MAX_COMPARED {
            self.uids.entry(uid).or_insert(at);
        }
    }

    /// Records the must-gather directory of a Node's file. Directories that share a Node belong to one cluster.
    pub(super) fn record_must_gather_of_node(&mut self, node_name: &str, file_path: &str) {
        let Some(root) = must_gather_directory_of(file_path) else {
            return;
        };
        let index = match self.roots.iter().position(|known| known.path == root) {
            Some(index) => index,
            None if self.roots.len() == MAX_COMPARED => return,
            None => {
                self.roots.push(MustGatherDirectory {
                    path: root.to_owned(),
                    same_as: self.roots.len(),
                });
                self.roots.len() - 1
            }
        };
        let first = *self.nodes.entry(self.hashes.hash_one(node_name)).or_insert(index);
        let (one, other) = (
            self.first_must_gather_of_same_cluster(first),
            self.first_must_gather_of_same_cluster(index),
        );
        self.roots[one.max(other)].same_as = one.min(other);
    }

    fn first_must_gather_of_same_cluster(&self, mut must_gather_index: usize) -> usize {
        while self.roots[must_gather_index].same_as != must_gather_index {
            must_gather_index = self.roots[must_gather_index].same_as;
        }
        must_gather_index
    }

    /// Returns an error if the input has objects of two different clusters.
    pub(super) fn reject_two_clusters(&self) -> Result<(), DumpError> {
        let mut uids = self.uids.iter();
        if let (Some((first, first_at)), Some((second, second_at))) = (uids.next(), uids.next()) {
            return Err(DumpError::TwoClusters {
                clue: "the kube-system namespace has two uids".to_owned(),
                first: format!("{first} in {first_at}"),
                second: format!("{second} in {second_at}"),
                alone_first: Escaped(&first_at.file).to_string(),
                alone_second: Escaped(&second_at.file).to_string(),
            });
        }
        let mut own = (0..self.roots.len()).filter(|index| self.roots[*index].same_as == *index);
        if let (Some(first), Some(second)) = (own.next(), own.next()) {
            let path = |index: usize| Escaped(&self.roots[index].path).to_string();
            return Err(DumpError::TwoClusters {
                clue: format!("two directories with {CLUSTER_SCOPED} have no Node in common"),
                first: path(first),
                second: path(second),
                alone_first: path(first),
                alone_second: path(second),
            });
        }
        Ok(())
    }
}

/// The must-gather directory or archive of a file: the part of its path before `cluster-scoped-resources`.
fn must_gather_directory_of(file: &str) -> Option<&str> {
    let at = file.rfind(CLUSTER_SCOPED)?;
    let root = &file[..at];
    let is_whole = file[at + CLUSTER_SCOPED.len()..].starts_with(['/', '\\'])
        && (root.is_empty() || root.ends_with(['/', '\\', ':']));
    let root = root.trim_end_matches(['/', '\\', ':']);
    is_whole.then_some(if root.is_empty() { "." } else { root })
}

/// Returns an error if two server versions are more than one minor version apart, because they cannot be from one
/// cluster. The versions within one file of `kubectl skew save` are from one cluster, however far apart they are.
pub(super) fn reject_distant_server_versions(
    answers: &[(VersionAnswer, InputPosition)],
    saved_file_versions: Option<(&[String], &InputPosition)>,
) -> Result<(), DumpError> {
    let minor = |version: &str| Some(version.parse::<Version>().ok()?.minor());
    let told = answers
        .iter()
        .map(|(answer, at)| (answer.git_version.as_str(), at));
    let mut of_files: Vec<(Minor, &str, &InputPosition)> = told
        .filter_map(|(version, at)| Some((minor(version)?, version, at)))
        .collect();
    of_files.sort_unstable();
    let mut pairs = Vec::new();
    pairs.extend(of_files.first().copied().zip(of_files.last().copied()));
    if let Some((versions, at)) = saved_file_versions {
        for own in &of_files {
            let nearest = versions
                .iter()
                .filter_map(|version| Some((minor(version)?, version.as_str(), at)))
                .min_by_key(|(minor, _, _)| minor.distance(own.0));
            pairs.extend(nearest.map(|nearest| (*own, nearest)));
        }
    }
    match pairs.into_iter().find(|(one, other)| one.0.distance(other.0) > 1) {
        None => Ok(()),
        Some(((_, first, first_at), (_, second, second_at))) => Err(DumpError::TwoClusters {
            clue: "the server versions are more than one minor version apart".to_owned(),
            first: format!("{} in {first_at}", Escaped(first)),
            second: format!("{} in {second_at}", Escaped(second)),
            alone_first: Escaped(&first_at.file).to_string(),
            alone_second: Escaped(&second_at.file).to_string(),
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_root_is_the_directory_that_must_gather_wrote() {
        for (file, root) in [
            ("a/b/cluster-scoped-resources/core/nodes/n.yaml", Some("a/b")),
            ("cluster-scoped-resources/core/nodes/n.yaml", Some(".")),
            (
                "m.tar.gz:x/cluster-scoped-resources/nodes.json",
                Some("m.tar.gz:x"),
            ),
            ("m.tar:cluster-scoped-resources/nodes.json", Some("m.tar")),
            ("a/cluster-scoped-resources.yaml", None),
            ("a/my-cluster-scoped-resources/n.yaml", None),
            ("nodes.yaml", None),
        ] {
            assert_eq!(must_gather_directory_of(file), root, "{file}");
        }
    }

    #[test]
    fn roots_that_share_a_node_through_a_third_are_one_cluster() {
        let mut clusters = MixedClusterDetector::default();
        let file = |root: &str| format!("{root}/cluster-scoped-resources/n.yaml");
        clusters.record_must_gather_of_node("a", &file("one"));
        clusters.record_must_gather_of_node("b", &file("two"));
        assert!(clusters.reject_two_clusters().is_err());
        clusters.record_must_gather_of_node("a", &file("three"));
        clusters.record_must_gather_of_node("b", &file("three"));
        assert!(clusters.reject_two_clusters().is_ok());
    }
}
