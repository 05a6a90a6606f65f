//! Detects the objects of two clusters in one input. That is an error, because a common verdict would be wrong for
//! both.

use std::collections::{BTreeMap, HashMap};
use std::hash::{BuildHasher, RandomState};

use crate::collect::dump::error::{At, DumpError, Escaped};
use crate::inventory::observed::VersionAnswer;
use crate::inventory::version::{Minor, Version};

/// must-gather writes objects without a namespace to this directory.
const CLUSTER_SCOPED: &str = "cluster-scoped-resources";
/// At most this many must-gather directories and uids are compared. An input with more is rejected earlier.
const MAX_COMPARED: usize = 64;

/// What the input shows of the cluster's identity.
#[derive(Default)]
pub(super) struct Clusters {
    /// The uids of the kube-system namespace, and the first place of each.
    uids: BTreeMap<String, At>,
    /// Directories that contain `cluster-scoped-resources`, in the order of their first Node.
    roots: Vec<Root>,
    /// The index in `roots` of the first directory with each Node, by the hash of the Node's name.
    nodes: HashMap<u64, usize>,
    hashes: RandomState,
}

struct Root {
    path: String,
    /// The index in `Clusters::roots` of an earlier directory of the same cluster, or else this directory's own index.
    same_as: usize,
}

impl Clusters {
    /// Adds a uid of the kube-system namespace.
    pub(super) fn add_kube_system_uid(&mut self, uid: String, at: At) {
        if self.uids.len() < MAX_COMPARED {
            self.uids.entry(uid).or_insert(at);
        }
    }

    /// Records the must-gather directory of a Node's file. Directories that share a Node belong to one cluster.
    pub(super) fn add_node(&mut self, name: &str, file: &str) {
        let Some(root) = must_gather_root(file) else {
            return;
        };
        let index = match self.roots.iter().position(|known| known.path == root) {
            Some(index) => index,
            None if self.roots.len() == MAX_COMPARED => return,
            None => {
                self.roots.push(Root {
                    path: root.to_owned(),
                    same_as: self.roots.len(),
                });
                self.roots.len() - 1
            }
        };
        let first = *self.nodes.entry(self.hashes.hash_one(name)).or_insert(index);
        let (one, other) = (
            self.first_root_of_same_cluster(first),
            self.first_root_of_same_cluster(index),
        );
        self.roots[one.max(other)].same_as = one.min(other);
    }

    fn first_root_of_same_cluster(&self, mut index: usize) -> usize {
        while self.roots[index].same_as != index {
            index = self.roots[index].same_as;
        }
        index
    }

    /// Rejects the objects of two clusters.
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

/// The directory that contains `cluster-scoped-resources`, or the archive with the directory in it.
fn must_gather_root(file: &str) -> Option<&str> {
    let at = file.rfind(CLUSTER_SCOPED)?;
    let root = &file[..at];
    let is_whole = file[at + CLUSTER_SCOPED.len()..].starts_with(['/', '\\'])
        && (root.is_empty() || root.ends_with(['/', '\\', ':']));
    let root = root.trim_end_matches(['/', '\\', ':']);
    is_whole.then_some(if root.is_empty() { "." } else { root })
}

/// Rejects two answers of `/version` that are more than a minor apart: they cannot be from one cluster.
///
/// The answers in one snapshot are from one cluster, however far apart they are.
pub(super) fn reject_distant_server_versions(
    answers: &[(VersionAnswer, At)],
    snapshot: Option<(&[String], &At)>,
) -> Result<(), DumpError> {
    let minor = |version: &str| Some(version.parse::<Version>().ok()?.minor());
    let told = answers
        .iter()
        .map(|(answer, at)| (answer.git_version.as_str(), at));
    let mut of_files: Vec<(Minor, &str, &At)> = told
        .filter_map(|(version, at)| Some((minor(version)?, version, at)))
        .collect();
    of_files.sort_unstable();
    let mut pairs = Vec::new();
    pairs.extend(of_files.first().copied().zip(of_files.last().copied()));
    if let Some((versions, at)) = snapshot {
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
            assert_eq!(must_gather_root(file), root, "{file}");
        }
    }

    #[test]
    fn roots_that_share_a_node_through_a_third_are_one_cluster() {
        let mut clusters = Clusters::default();
        let file = |root: &str| format!("{root}/cluster-scoped-resources/n.yaml");
        clusters.add_node("a", &file("one"));
        clusters.add_node("b", &file("two"));
        assert!(clusters.reject_two_clusters().is_err());
        clusters.add_node("a", &file("three"));
        clusters.add_node("b", &file("three"));
        assert!(clusters.reject_two_clusters().is_ok());
    }
}
