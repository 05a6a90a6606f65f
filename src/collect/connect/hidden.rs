//! Clusters that the merge of kubeconfig files puts out of reach, because an earlier file has the same names. kubeadm and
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
    /// All that have this name and another server or authority.
    pub(super) fn named(merged: &Kubeconfig, name: &str) -> impl Iterator<Item = Self> {
        let files = merged.unmerged.iter();
        files.filter_map(|(file, own)| Some(Self::new(name, file, why_hidden(merged, own, name)?)))
    }

    /// The cluster that a context means, if it leads to that of another file and no flag overrides it.
    pub(super) fn meant_by(merged: &Kubeconfig, context: &str, typed: &ConnectOptions) -> Option<Self> {
        if typed.cluster.is_some() || typed.server.is_some() {
            return None;
        }
        let entry = merged.contexts.get(context)?;
        let name = entry.cluster.as_ref()?;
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
                if let Some(cause) = why_hidden(merged, own, name)
                    && others.iter().any(takes_cluster)
                {
                    return Some(Self::new(name, file, cause));
                }
                if !has_own_login(typed) && hides_user(merged, own, entry) && others.iter().any(takes_user) {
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
        // A tunnel gives one cluster two addresses.
        let is_other = |later: &Kubeconfig| match [first, later].map(|it| authority(&it.clusters[name])) {
            [Some(one), Some(other)] => one != other,
            _ => hides(first, later, name),
        };
        let (file, _) = files.find(|(_, later)| is_other(later))?;
        Some(Self::new(name, file, Cause::Context))
    }

    /// A cluster of another name that a later file has under the name of this context, as with OpenShift's installer, and
    /// that none of the `checked` contexts leads to.
    pub(super) fn left_out(merged: &Kubeconfig, context: &str, checked: &[&str]) -> Option<Self> {
        let cluster_of = |context: &str| merged.contexts.get(context)?.cluster.as_ref();
        merged.unmerged.iter().find_map(|(file, own)| {
            let name = own.contexts.get(context)?.cluster.as_ref();
            let name = name.filter(|_| name != cluster_of(context))?;
            let cluster = own.clusters.get(name).or_else(|| merged.clusters.get(name))?;
            let mut reached = checked
                .iter()
                .filter_map(|it| merged.clusters.get(cluster_of(it)?));
            let is_left_out = reached.all(|it| difference(it, cluster).is_some());
            is_left_out.then(|| Self::new(name, file, Cause::ContextName))
        })
    }

    /// A later file that has this context at the same server, with credentials that none of the `checked` contexts uses
    /// there. A proxy may choose the cluster by them.
    pub(super) fn of_other_login(
        merged: &Kubeconfig,
        context: &str,
        checked: &[&str],
        typed: &ConnectOptions,
    ) -> Option<Self> {
        let (first_cluster, first_user) =
            entries(merged, merged, context).filter(|_| !has_own_login(typed))?;
        let files = merged.unmerged.iter();
        let files: Vec<_> = files
            .filter(|(_, own)| own.contexts.contains_key(context))
            .collect();
        files.iter().enumerate().find_map(|(place, (file, own))| {
            let entry = &own.contexts[context];
            let (cluster, user) = entries(merged, own, context)?;
            // A tool such as kubesess repeats the context without its user.
            let has_other_user = |(_, earlier): &&(PathBuf, Kubeconfig)| {
                earlier.contexts[context].user != entry.user || hides_user(earlier, own, entry)
            };
            // `kubeadm upgrade` renews the certificate, so an older copy of a file has another one.
            let is_renewed = [first_user, user]
                .iter()
                .all(|it| it.is_some_and(has_certificate));
            let mut reached = checked.iter().filter_map(|it| entries(merged, merged, it));
            let is_left_out = user.is_some()
                && files[..place].iter().any(has_other_user)
                && difference(first_cluster, cluster).is_none()
                && !is_renewed
                && !reached.any(|it| it.1 == user && difference(it.0, cluster).is_none());
            let name = entry.cluster.as_ref().filter(|_| is_left_out)?;
            Some(Self::new(name, file, Cause::Login))
        })
    }

    /// What to rename in its file.
    pub(crate) const fn to_rename(&self) -> &'static str {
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
pub(super) fn address(cluster: &ClusterEntry) -> Option<String> {
    let text = cluster.server.as_deref()?;
    Some(Address::parse(text, "").map_or_else(|_| text.to_owned(), |it| it.normalized()))
}

fn server(file: &Kubeconfig, cluster: &str) -> Option<String> {
    address(file.clusters.get(cluster)?)
}

/// The cluster and the user that a context of the file `own` means: its own entries, or else the merged ones.
fn entries<'a>(
    merged: &'a Kubeconfig,
    own: &'a Kubeconfig,
    context: &str,
) -> Option<(&'a ClusterEntry, Option<&'a UserEntry>)> {
    let ContextEntry { cluster, user, .. } = own.contexts.get(context)?;
    let files = || [own, merged].into_iter();
    Some((
        files().find_map(|file| file.clusters.get(cluster.as_ref()?))?,
        files().find_map(|file| file.users.get(user.as_ref()?)),
    ))
}

/// Whether flags replace the credentials of every context.
const fn has_own_login(typed: &ConnectOptions) -> bool {
    typed.user.is_some() || typed.token.is_some()
}

const fn has_certificate(user: &UserEntry) -> bool {
    user.client_certificate.is_some() || user.client_certificate_data.is_some()
}

/// The embedded certificate authority. One that cannot be decoded has no certificates.
pub(super) fn authority(cluster: &ClusterEntry) -> Option<tls::Bundle> {
    let pem = tls::load("", None, cluster.certificate_authority_data.as_deref());
    Some(tls::bundle(&pem.transpose()?.unwrap_or_default()))
}

/// What shows that `later` is another cluster. All files of k3s have the same address.
fn difference(earlier: &ClusterEntry, later: &ClusterEntry) -> Option<Cause> {
    if later.server.is_some() && address(later) != address(earlier) {
        return Some(Cause::Server);
    }
    (authority(earlier)? != authority(later)?).then_some(Cause::Authority)
}

fn why_hidden(earlier: &Kubeconfig, later: &Kubeconfig, name: &str) -> Option<Cause> {
    difference(earlier.clusters.get(name)?, later.clusters.get(name)?)
}

/// Whether both have a cluster of this name, and `later` means another one.
fn hides(earlier: &Kubeconfig, later: &Kubeconfig, name: &str) -> bool {
    why_hidden(earlier, later, name).is_some()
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
