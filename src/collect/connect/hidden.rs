//! Clusters that the merge of kubeconfig files makes unreachable, because an earlier file has the same names. kubeadm and
//! k3s give all clusters the same names.

use std::path::{Path, PathBuf};

use super::address::ServerAddress;
use super::{ConnectOptions, tls};
use crate::collect::kubeconfig::{ClusterEntry, ContextEntry, Kubeconfig, UserEntry};

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("cluster \"{}\" of {} is hidden: an earlier file of KUBECONFIG {cause}", .name.escape_debug(), .file.display())]
pub struct ClusterHiddenByMerge {
    name: String,
    pub(crate) file: PathBuf,
    cause: HidingCause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
enum HidingCause {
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

impl ClusterHiddenByMerge {
    /// The clusters that later kubeconfig files also call `cluster_name`, but that have another server or certificate
    /// authority than the entry that wins the merge.
    pub(super) fn all_hidden_by_same_cluster_name(
        merged: &Kubeconfig,
        cluster_name: &str,
    ) -> impl Iterator<Item = Self> {
        let files = merged.unmerged.iter();
        files.filter_map(|(file, own)| {
            Some(Self::new(
                cluster_name,
                file,
                how_same_named_clusters_differ(merged, own, cluster_name)?,
            ))
        })
    }

    /// The cluster that `context` was written for, in the kubeconfig file that defines the context, if after the merge the
    /// context leads to a cluster of an earlier file instead. `None` if `--cluster` or `--server` overrides the cluster.
    pub(super) fn find_in_file_that_defines_context(
        merged: &Kubeconfig,
        context: &str,
        typed_flags: &ConnectOptions,
    ) -> Option<Self> {
        if typed_flags.cluster.is_some() || typed_flags.server.is_some() {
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
                    has_context && !same_named_clusters_differ(merged, earlier, name)
                } else {
                    has_context || user_entries_of_context_differ(earlier, own, entry)
                };
                is_its_own && same_named_clusters_differ(earlier, own, name)
            };
            let takes_user = |earlier: &&Kubeconfig| {
                let is_neighbour = |it: &ContextEntry| {
                    let other = it
                        .cluster
                        .as_ref()
                        .filter(|other| it.user == entry.user && *other != name);
                    other.is_some_and(|other| {
                        server_url_of_cluster(merged, other) == server_url_of_cluster(merged, name)
                    })
                };
                user_entries_of_context_differ(earlier, own, entry)
                    && earlier.contexts.values().any(is_neighbour)
            };
            if own_entry.cluster == entry.cluster {
                if let Some(cause) = how_same_named_clusters_differ(merged, own, name)
                    && others.iter().any(takes_cluster)
                {
                    return Some(Self::new(name, file, cause));
                }
                if !do_flags_replace_credentials(typed_flags)
                    && user_entries_of_context_differ(merged, own, entry)
                    && others.iter().any(takes_user)
                {
                    return Some(Self::new(name, file, HidingCause::User));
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
            |later: &Kubeconfig| match [first, later].map(|it| embedded_ca_bundle(&it.clusters[name])) {
                [Some(one), Some(other)] => one != other,
                _ => same_named_clusters_differ(first, later, name),
            };
        let (file, _) = files.find(|(_, later)| is_other(later))?;
        Some(Self::new(name, file, HidingCause::Context))
    }

    /// A cluster that merging the kubeconfig files hides: a later file uses the same context name for a cluster of another
    /// name, as OpenShift's installer does. `None` if one of the `checked_contexts` leads to that cluster anyway.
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
            is_left_out.then(|| Self::new(name, file, HidingCause::ContextName))
        })
    }

    /// A cluster that merging the kubeconfig files hides: a later file has this context with the same server, but with
    /// credentials that none of the `checked_contexts` uses there. A proxy may choose the cluster by the credentials.
    pub(super) fn find_at_same_server_with_other_credentials(
        merged: &Kubeconfig,
        context: &str,
        checked_contexts: &[&str],
        typed_flags: &ConnectOptions,
    ) -> Option<Self> {
        let (first_cluster, first_user) = cluster_and_user_of_context(merged, merged, context)
            .filter(|_| !do_flags_replace_credentials(typed_flags))?;
        let files = merged.unmerged.iter();
        let files: Vec<_> = files
            .filter(|(_, own)| own.contexts.contains_key(context))
            .collect();
        files.iter().enumerate().find_map(|(place, (file, own))| {
            let entry = &own.contexts[context];
            let (cluster, user) = cluster_and_user_of_context(merged, own, context)?;
            // A tool such as kubesess repeats the context without its user.
            let has_other_user = |(_, earlier): &&(PathBuf, Kubeconfig)| {
                earlier.contexts[context].user != entry.user
                    || user_entries_of_context_differ(earlier, own, entry)
            };
            // `kubeadm upgrade` renews the certificate, so an older copy of a file has another one.
            let is_renewed = [first_user, user]
                .iter()
                .all(|it| it.is_some_and(has_client_certificate));
            let mut reached = checked_contexts
                .iter()
                .filter_map(|it| cluster_and_user_of_context(merged, merged, it));
            let is_left_out = user.is_some()
                && files[..place].iter().any(has_other_user)
                && how_clusters_differ(first_cluster, cluster).is_none()
                && !is_renewed
                && !reached.any(|it| it.1 == user && how_clusters_differ(it.0, cluster).is_none());
            let name = entry.cluster.as_ref().filter(|_| is_left_out)?;
            Some(Self::new(name, file, HidingCause::Login))
        })
    }

    /// The kinds of entries, such as "the cluster and its user", that must be renamed in the later kubeconfig file so that
    /// its cluster is no longer hidden by an earlier file.
    pub(crate) const fn kubeconfig_entries_to_rename(&self) -> &'static str {
        match self.cause {
            HidingCause::Server | HidingCause::Authority => "the cluster and its user",
            HidingCause::User => "the user",
            HidingCause::Context => "the context, the cluster and its user",
            HidingCause::ContextName | HidingCause::Login => "the context and its user",
        }
    }

    fn new(cluster_name: &str, kubeconfig_file: &Path, cause: HidingCause) -> Self {
        Self {
            name: cluster_name.to_owned(),
            file: kubeconfig_file.to_owned(),
            cause,
        }
    }
}

/// The address of a cluster, the same in all its spellings.
pub(super) fn normalized_server_url(cluster: &ClusterEntry) -> Option<String> {
    let text = cluster.server.as_deref()?;
    Some(ServerAddress::parse(text, "").map_or_else(|_| text.to_owned(), |it| it.normalized_url()))
}

fn server_url_of_cluster(file: &Kubeconfig, cluster_name: &str) -> Option<String> {
    normalized_server_url(file.clusters.get(cluster_name)?)
}

/// The cluster and user entries of a context in `context_file`. Each is taken from that file if it is there, else from the
/// merged kubeconfig.
fn cluster_and_user_of_context<'a>(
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

/// Whether `--user` or `--token` is given, which replaces the credentials of every context.
const fn do_flags_replace_credentials(typed_flags: &ConnectOptions) -> bool {
    typed_flags.user.is_some() || typed_flags.token.is_some()
}

const fn has_client_certificate(user: &UserEntry) -> bool {
    user.client_certificate.is_some() || user.client_certificate_data.is_some()
}

/// The certificates in a cluster entry's `certificate-authority-data`. The bundle is empty if the data cannot be decoded.
pub(super) fn embedded_ca_bundle(cluster: &ClusterEntry) -> Option<tls::CaBundle> {
    let pem = tls::load_file_or_base64("", None, cluster.certificate_authority_data.as_deref());
    Some(tls::decode_bundle(&pem.transpose()?.unwrap_or_default()))
}

/// The evidence that `later` is another cluster than `earlier`: its server or its certificate authority. The address
/// alone is not enough, because all kubeconfig files of k3s have the same one.
fn how_clusters_differ(earlier: &ClusterEntry, later: &ClusterEntry) -> Option<HidingCause> {
    if later.server.is_some() && normalized_server_url(later) != normalized_server_url(earlier) {
        return Some(HidingCause::Server);
    }
    (embedded_ca_bundle(earlier)? != embedded_ca_bundle(later)?).then_some(HidingCause::Authority)
}

fn how_same_named_clusters_differ(
    earlier: &Kubeconfig,
    later: &Kubeconfig,
    cluster_name: &str,
) -> Option<HidingCause> {
    how_clusters_differ(
        earlier.clusters.get(cluster_name)?,
        later.clusters.get(cluster_name)?,
    )
}

/// Whether both files have a cluster entry of this name, and the two entries describe different clusters.
fn same_named_clusters_differ(earlier: &Kubeconfig, later: &Kubeconfig, cluster_name: &str) -> bool {
    how_same_named_clusters_differ(earlier, later, cluster_name).is_some()
}

/// Whether both files have an entry for the user of this context, and the two entries differ.
fn user_entries_of_context_differ(earlier: &Kubeconfig, later: &Kubeconfig, context: &ContextEntry) -> bool {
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
                same_named_clusters_differ(&file("https://k.example/a"), &file(server), "k"),
                is_other,
                "{server}"
            );
        }
    }
}
