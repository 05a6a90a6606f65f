//! Clusters that the merge of kubeconfig files drops, because an earlier file has their name with another server. kubeadm
//! and k3s give all clusters the same name.

use std::path::{Path, PathBuf};

use super::address::Address;
use crate::collect::kubeconfig::Kubeconfig;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("cluster \"{}\" of {} is hidden: an earlier file of KUBECONFIG has that name with another server", .name.escape_debug(), .file.display())]
pub struct HiddenCluster {
    name: String,
    pub(crate) file: PathBuf,
}

impl HiddenCluster {
    /// All that have this name.
    pub(super) fn named(merged: &Kubeconfig, name: &str) -> impl Iterator<Item = Self> {
        let files = merged.unmerged.iter().filter(|(_, own)| hides(merged, own, name));
        files.map(|(file, _)| Self::new(name, file))
    }

    /// The cluster that a context means, if it leads to that of another file. A file that only overrides the server, as
    /// for a tunnel, has neither a context for it nor another user.
    pub(super) fn meant_by(merged: &Kubeconfig, context: &str) -> Option<Self> {
        let files = &merged.unmerged;
        let place = files
            .iter()
            .position(|(_, own)| own.contexts.contains_key(context))?;
        let (file, own) = &files[place];
        let context = &own.contexts[context];
        let name = context.cluster.as_ref()?;
        let has_other_cluster = |(_, earlier): &(PathBuf, Kubeconfig)| {
            let has_context = || earlier.contexts.values().any(|it| it.cluster == context.cluster);
            let users =
                (context.user.as_ref()).and_then(|user| earlier.users.get(user).zip(own.users.get(user)));
            hides(earlier, own, name) && (has_context() || users.is_some_and(|(one, other)| one != other))
        };
        (hides(merged, own, name) && files[..place].iter().any(has_other_cluster))
            .then(|| Self::new(name, file))
    }

    fn new(name: &str, file: &Path) -> Self {
        Self {
            name: name.to_owned(),
            file: file.to_owned(),
        }
    }
}

/// Whether both have a cluster of this name, and `later` gives it another server.
fn hides(earlier: &Kubeconfig, later: &Kubeconfig, name: &str) -> bool {
    let parsed = |text: &str| Address::parse(text, "").map_or_else(|_| text.to_owned(), |it| it.normalized());
    let servers = [earlier, later].map(|file| Some(file.clusters.get(name)?.server.as_deref().map(parsed)));
    matches!(servers, [Some(kept), Some(own)] if own.is_some() && own != kept)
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
