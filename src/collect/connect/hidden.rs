//! Clusters that the merge of kubeconfig files puts out of reach, because an earlier file has the same names. kubeadm and
//! k3s give all clusters the same names.

use std::path::{Path, PathBuf};

use super::ConnectOptions;
use super::address::Address;
use crate::collect::kubeconfig::{ClusterEntry, ContextEntry, Kubeconfig};

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("cluster \"{}\" of {} is hidden: an earlier file of KUBECONFIG {cause}", .name.escape_debug(), .file.display())]
pub struct HiddenCluster {
    name: String,
    pub(crate) file: PathBuf,
    cause: Cause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
enum Cause {
    #[error("has that name with another server")]
    Server,
    #[error("has the name of its user with the credentials for another cluster at that server")]
    User,
    #[error("has that name, and that of its context, for another cluster")]
    Context,
}

impl HiddenCluster {
    /// All that have this name and another server.
    pub(super) fn named(merged: &Kubeconfig, name: &str) -> impl Iterator<Item = Self> {
        let files = merged.unmerged.iter().filter(|(_, own)| hides(merged, own, name));
        files.map(|(file, _)| Self::new(name, file, Cause::Server))
    }

    /// The cluster that a context means, if it leads to that of another file and no flag overrides it.
    pub(super) fn meant_by(merged: &Kubeconfig, context: &str, typed: &ConnectOptions) -> Option<Self> {
        if typed.cluster.is_some() || typed.server.is_some() {
            return None;
        }
        let entry = merged.contexts.get(context)?;
        let name = entry.cluster.as_ref()?;
        let has_own_login = typed.user.is_some() || typed.token.is_some();
        // A tool such as kubesess repeats the context in a file of its own, so each file with the context may be its home.
        let (mut others, mut is_repeated) = (Vec::new(), false);
        for (file, own) in &merged.unmerged {
            let Some(own_entry) = own.contexts.get(context) else {
                others.push(own);
                continue;
            };
            // A file that only overrides the server, as for a tunnel, has neither a context for it nor another user.
            let takes_cluster = |earlier: &&Kubeconfig| {
                let has_context = earlier.contexts.values().any(|it| it.cluster == entry.cluster);
                let is_its_own = if is_repeated {
                    has_context && !hides(merged, earlier, name)
                } else {
                    has_context || hides_user(earlier, own, entry)
                };
                is_its_own && hides(earlier, own, name)
            };
            let takes_user = |earlier: &&Kubeconfig| {
                let is_neighbour = |it: &ContextEntry| {
                    let other = it
                        .cluster
                        .as_ref()
                        .filter(|other| it.user == entry.user && *other != name);
                    other.is_some_and(|other| server(merged, other) == server(merged, name))
                };
                hides_user(earlier, own, entry) && earlier.contexts.values().any(is_neighbour)
            };
            if own_entry.cluster == entry.cluster {
                if hides(merged, own, name) && others.iter().any(takes_cluster) {
                    return Some(Self::new(name, file, Cause::Server));
                }
                if !has_own_login && hides_user(merged, own, entry) && others.iter().any(takes_user) {
                    return Some(Self::new(name, file, Cause::User));
                }
            }
            is_repeated = true;
        }
        None
    }

    /// Another cluster that a later file has under all names of this context. No context leads there, so a run on many
    /// clusters would leave it out.
    pub(super) fn behind(merged: &Kubeconfig, context: &str) -> Option<Self> {
        let name = merged.contexts.get(context)?.cluster.as_ref()?;
        let mut files = merged.unmerged.iter().filter(|(_, own)| {
            let named = own.contexts.get(context).and_then(|it| it.cluster.as_ref());
            named == Some(name) && own.clusters.contains_key(name)
        });
        let (_, first) = files.next()?;
        // All files of k3s have the same address, and a tunnel gives one cluster two.
        let is_other = |later: &Kubeconfig| match [first, later].map(|it| authority(&it.clusters[name])) {
            [Some(one), Some(other)] => one != other,
            _ => hides(first, later, name),
        };
        let (file, _) = files.find(|(_, later)| is_other(later))?;
        Some(Self::new(name, file, Cause::Context))
    }

    /// What to rename in its file.
    pub(crate) const fn to_rename(&self) -> &'static str {
        match self.cause {
            Cause::Server => "the cluster and its user",
            Cause::User => "the user",
            Cause::Context => "the context, the cluster and its user",
        }
    }

    fn new(name: &str, file: &Path, cause: Cause) -> Self {
        Self {
            name: name.to_owned(),
            file: file.to_owned(),
            cause,
        }
    }
}

/// The address of a cluster, the same in all its spellings.
pub(super) fn address(cluster: &ClusterEntry) -> Option<String> {
    let text = cluster.server.as_deref()?;
    Some(Address::parse(text, "").map_or_else(|_| text.to_owned(), |it| it.normalized()))
}

fn server(file: &Kubeconfig, cluster: &str) -> Option<String> {
    address(file.clusters.get(cluster)?)
}

/// The embedded certificate authority, however its lines are broken.
fn authority(cluster: &ClusterEntry) -> Option<String> {
    Some(
        cluster
            .certificate_authority_data
            .as_ref()?
            .split_whitespace()
            .collect(),
    )
}

/// Whether both have a cluster of this name, and `later` gives it another server.
fn hides(earlier: &Kubeconfig, later: &Kubeconfig, name: &str) -> bool {
    let own = server(later, name);
    earlier.clusters.contains_key(name) && own.is_some() && own != server(earlier, name)
}

/// Whether both have the user of this context, with other content.
fn hides_user(earlier: &Kubeconfig, later: &Kubeconfig, context: &ContextEntry) -> bool {
    let users = (context.user.as_ref()).and_then(|user| earlier.users.get(user).zip(later.users.get(user)));
    users.is_some_and(|(one, other)| one != other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_spelling_is_no_other_server() {
        let file = |server: &str| {
            let mut file = Kubeconfig::default();
            file.clusters.entry("k".to_owned()).or_default().server = Some(server.to_owned());
            file
        };
        for (server, is_other) in [
            ("https://k.example/a/", false),
            ("https://K.Example/a", false),
            ("https://k.example:443/a", false),
            ("https://k.example:6443/a", true),
            ("https://k.example/A", true),
        ] {
            assert_eq!(
                hides(&file("https://k.example/a"), &file(server), "k"),
                is_other,
                "{server}"
            );
        }
    }
}
