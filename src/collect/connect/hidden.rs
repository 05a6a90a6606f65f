//! Clusters that the merge of kubeconfig files makes unreachable, because an earlier file has the same names. kubeadm and
//! k3s give all clusters the same names.

use std::path::{Path, PathBuf};

use super::address::Address;
use super::{ConnectOptions, tls};
use crate::collect::kubeconfig::{ClusterEntry, ContextEntry, Kubeconfig, UserEntry};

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
    #[error("has that name with another certificate authority")]
    Authority,
    #[error("has the name of its user with the credentials for another cluster at that server")]
    User,
    #[error("has that name, and that of its context, for another cluster")]
    Context,
    #[error("has the name of its context for another cluster")]
    ContextName,
    #[error(
        "has the name of its context with other credentials, which may select another cluster at that server"
    )]
    Login,
}

impl HiddenCluster {
    /// The clusters of this name in later kubeconfig files that have another server or certificate authority than the
    /// merged entry.
    pub(super) fn all_with_cluster_name(merged: &Kubeconfig, name: &str) -> impl Iterator<Item = Self> {
        let files = merged.unmerged.iter();
        files.filter_map(|(file, own)| Some(Self::new(name, file, why_hidden(merged, own, name)?)))
    }

    /// The cluster in the context's own file, if the merge makes the context lead to a cluster of another file instead.
    /// `None` if `--cluster` or `--server` overrides the cluster.
    pub(super) fn intended_by_context(
        merged: &Kubeconfig,
        context: &str,
        typed: &ConnectOptions,
    ) -> Option<Self> {
        if typed.cluster.is_some() || typed.server.is_some() {
            return None;
        }
        let entry = merged.contexts.get(context)?;
        let name = entry.cluster.as_ref()?;
        // A tool such as kubesess repeats the context in a file of its own, so any file with the context may be the one
        // that first defined it.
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
                    has_context && !hides_cluster(merged, earlier, name)
                } else {
                    has_context || hides_user(earlier, own, entry)
                };
                is_its_own && hides_cluster(earlier, own, name)
            };
            let takes_user = |earlier: &&Kubeconfig| {
                let is_neighbour = |it: &ContextEntry| {
                    let other = it
                        .cluster
                        .as_ref()
                        .filter(|other| it.user == entry.user && *other != name);
                    other.is_some_and(|other| {
                        server_of_cluster(merged, other) == server_of_cluster(merged, name)
                    })
                };
                hides_user(earlier, own, entry) && earlier.contexts.values().any(is_neighbour)
            };
            if own_entry.cluster == entry.cluster {
                if let Some(cause) = why_hidden(merged, own, name)
                    && others.iter().any(takes_cluster)
                {
                    return Some(Self::new(name, file, cause));
                }
                if !flags_replace_credentials(typed)
                    && hides_user(merged, own, entry)
                    && others.iter().any(takes_user)
                {
                    return Some(Self::new(name, file, Cause::User));
                }
            }
            is_repeated = true;
        }
        None
    }

    /// A different cluster that a later file defines with the same context name and the same cluster name. No merged
    /// context leads to it, so a run on many clusters would leave it out.
    pub(super) fn find_under_same_context_and_cluster_name(
        merged: &Kubeconfig,
        context: &str,
    ) -> Option<Self> {
        let name = merged.contexts.get(context)?.cluster.as_ref()?;
        let mut files = merged.unmerged.iter().filter(|(_, own)| {
            let named = own.contexts.get(context).and_then(|it| it.cluster.as_ref());
            named == Some(name) && own.clusters.contains_key(name)
        });
        let (_, first) = files.next()?;
        // A tunnel gives one cluster two addresses.
        let is_other =
            |later: &Kubeconfig| match [first, later].map(|it| embedded_authority(&it.clusters[name])) {
                [Some(one), Some(other)] => one != other,
                _ => hides_cluster(first, later, name),
            };
        let (file, _) = files.find(|(_, later)| is_other(later))?;
        Some(Self::new(name, file, Cause::Context))
    }

    /// A cluster of another name that a later file defines under the same context name, as OpenShift's installer does.
    /// `None` if one of the `checked_contexts` leads to that cluster anyway.
    pub(super) fn find_under_same_context_name(
        merged: &Kubeconfig,
        context: &str,
        checked_contexts: &[&str],
    ) -> Option<Self> {
        let cluster_of = |context: &str| merged.contexts.get(context)?.cluster.as_ref();
        merged.unmerged.iter().find_map(|(file, own)| {
            let name = own.contexts.get(context)?.cluster.as_ref();
            let name = name.filter(|_| name != cluster_of(context))?;
            let cluster = own.clusters.get(name).or_else(|| merged.clusters.get(name))?;
            let mut reached = checked_contexts
                .iter()
                .filter_map(|it| merged.clusters.get(cluster_of(it)?));
            let is_left_out = reached.all(|it| how_clusters_differ(it, cluster).is_some());
            is_left_out.then(|| Self::new(name, file, Cause::ContextName))
        })
    }

    /// The cluster of a later file that has this context at the same server, but with credentials that none of the
    /// `checked_contexts` uses there. A proxy may choose the cluster by the credentials.
    pub(super) fn find_at_same_server_with_other_credentials(
        merged: &Kubeconfig,
        context: &str,
        checked_contexts: &[&str],
        typed_flags: &ConnectOptions,
    ) -> Option<Self> {
        let (first_cluster, first_user) = cluster_and_user_of(merged, merged, context)
            .filter(|_| !flags_replace_credentials(typed_flags))?;
        let files = merged.unmerged.iter();
        let files: Vec<_> = files
            .filter(|(_, own)| own.contexts.contains_key(context))
            .collect();
        files.iter().enumerate().find_map(|(place, (file, own))| {
            let entry = &own.contexts[context];
            let (cluster, user) = cluster_and_user_of(merged, own, context)?;
            // A tool such as kubesess repeats the context without its user.
            let has_other_user = |(_, earlier): &&(PathBuf, Kubeconfig)| {
                earlier.contexts[context].user != entry.user || hides_user(earlier, own, entry)
            };
            // `kubeadm upgrade` renews the certificate, so an older copy of a file has another one.
            let is_renewed = [first_user, user]
                .iter()
                .all(|it| it.is_some_and(has_certificate));
            let mut reached = checked_contexts
                .iter()
                .filter_map(|it| cluster_and_user_of(merged, merged, it));
            let is_left_out = user.is_some()
                && files[..place].iter().any(has_other_user)
                && how_clusters_differ(first_cluster, cluster).is_none()
                && !is_renewed
                && !reached.any(|it| it.1 == user && how_clusters_differ(it.0, cluster).is_none());
            let name = entry.cluster.as_ref().filter(|_| is_left_out)?;
            Some(Self::new(name, file, Cause::Login))
        })
    }

    /// The entries that the user must rename in the hidden cluster's file, in words for a hint.
    pub(crate) const fn entries_to_rename(&self) -> &'static str {
        match self.cause {
            Cause::Server | Cause::Authority => "the cluster and its user",
            Cause::User => "the user",
            Cause::Context => "the context, the cluster and its user",
            Cause::ContextName | Cause::Login => "the context and its user",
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
pub(super) fn normalized_address(cluster: &ClusterEntry) -> Option<String> {
    let text = cluster.server.as_deref()?;
    Some(Address::parse(text, "").map_or_else(|_| text.to_owned(), |it| it.normalized()))
}

fn server_of_cluster(file: &Kubeconfig, cluster: &str) -> Option<String> {
    normalized_address(file.clusters.get(cluster)?)
}

/// The cluster and the user that a context of `context_file` means: its own entries, or else the merged ones.
fn cluster_and_user_of<'a>(
    merged: &'a Kubeconfig,
    context_file: &'a Kubeconfig,
    context: &str,
) -> Option<(&'a ClusterEntry, Option<&'a UserEntry>)> {
    let ContextEntry { cluster, user, .. } = context_file.contexts.get(context)?;
    let files = || [context_file, merged].into_iter();
    Some((
        files().find_map(|file| file.clusters.get(cluster.as_ref()?))?,
        files().find_map(|file| file.users.get(user.as_ref()?)),
    ))
}

/// Whether flags replace the credentials of every context.
const fn flags_replace_credentials(typed: &ConnectOptions) -> bool {
    typed.user.is_some() || typed.token.is_some()
}

const fn has_certificate(user: &UserEntry) -> bool {
    user.client_certificate.is_some() || user.client_certificate_data.is_some()
}

/// The certificates in a cluster entry's `certificate-authority-data`. The bundle is empty if the data cannot be decoded.
pub(super) fn embedded_authority(cluster: &ClusterEntry) -> Option<tls::Bundle> {
    let pem = tls::load_file_or_base64("", None, cluster.certificate_authority_data.as_deref());
    Some(tls::decode_bundle(&pem.transpose()?.unwrap_or_default()))
}

/// The evidence that `later` is another cluster than `earlier`: its server or its certificate authority. The address
/// alone is not enough, because all kubeconfig files of k3s have the same one.
fn how_clusters_differ(earlier: &ClusterEntry, later: &ClusterEntry) -> Option<Cause> {
    if later.server.is_some() && normalized_address(later) != normalized_address(earlier) {
        return Some(Cause::Server);
    }
    (embedded_authority(earlier)? != embedded_authority(later)?).then_some(Cause::Authority)
}

fn why_hidden(earlier: &Kubeconfig, later: &Kubeconfig, name: &str) -> Option<Cause> {
    how_clusters_differ(earlier.clusters.get(name)?, later.clusters.get(name)?)
}

/// Whether both files have a cluster entry of this name, and the two entries describe different clusters.
fn hides_cluster(earlier: &Kubeconfig, later: &Kubeconfig, name: &str) -> bool {
    why_hidden(earlier, later, name).is_some()
}

/// Whether both files have an entry for the user of this context, and the two entries differ.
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
                hides_cluster(&file("https://k.example/a"), &file(server), "k"),
                is_other,
                "{server}"
            );
        }
    }
}
