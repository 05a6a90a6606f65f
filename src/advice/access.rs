//! How the commands name the cluster: the flags of `kubectl`, and what the kubeconfig shows of the provider's names.

use std::collections::BTreeMap;

use super::shell;
use crate::inventory::Inventory;
use crate::inventory::labels::CLUSTER_NAME;
use crate::inventory::selector::NodeSelector;
use crate::typed_words::shell_word;

/// The flag of `kubectl` where the context is not known.
pub(super) const ASKED_CONTEXT: &str = " --context \"$CONTEXT\"";

/// How the commands reach the cluster. Flags are quoted for a shell, each after a blank.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Access {
    /// Whether the cluster itself was read, and not a dump.
    pub(crate) is_live: bool,
    pub(crate) context: Option<String>,
    /// The name of the context's cluster in the kubeconfig.
    pub(crate) cluster_entry: Option<String>,
    /// The connection flags that were typed.
    pub(crate) kubectl_flags: String,
    /// The flags with which `kubectl skew wait` sees the same nodes and pools.
    pub(crate) reading_flags: String,
}

impl Access {
    /// The flags for `--pool-label` and `--exclude`.
    pub(crate) fn reading_flags(pool_label: Option<&str>, excluded: &[NodeSelector]) -> String {
        let pool_label = pool_label.map(|key| format!(" --pool-label {}", shell_word(key)));
        let excluded = excluded
            .iter()
            .map(|it| format!(" --exclude {}", shell_word(&it.to_string())));
        pool_label.into_iter().chain(excluded).collect()
    }

    /// The flags that make `kubectl` reach the cluster.
    pub(crate) fn flags(&self) -> String {
        self.connection().unwrap_or_else(|| ASKED_CONTEXT.to_owned())
    }

    /// Those of these flags that name the cluster, and not the user.
    pub(crate) fn of_any_user(flags: &str) -> String {
        let words = shell::words(flags);
        let pairs = words.as_chunks::<2>().0.iter();
        let pairs =
            pairs.filter(|pair| ["--kubeconfig", "--context", "--cluster", "--server"].contains(&pair[0]));
        pairs.flatten().flat_map(|word| [" ", word]).collect()
    }

    /// A command with these flags as a block.
    pub(crate) fn block(command: &str) -> String {
        shell::block(&[shell::wrapped(command, 0)], |name| name == "CONTEXT")
    }

    /// The flags for a live cluster, with its context even if that was the current one; `None` for a dump, and for a
    /// pod's own cluster, which no flag names.
    pub(super) fn connection(&self) -> Option<String> {
        let mut flags = self.kubectl_flags.clone();
        if let Some(context) = &self.context
            && !shell::words(&flags).contains(&"--context")
        {
            // The contexts of kubeadm and Talos have an `@`, which needs no quotes.
            let is_plain = shell::is_plain(&context.replace('@', "-"));
            let word = if is_plain {
                context.clone()
            } else {
                shell_word(context)
            };
            flags.extend([" --context ", &word]);
        }
        let is_printable =
            !flags.contains(char::is_control) && shell::words(&flags).iter().all(|word| word.len() <= 160);
        let is_named = self.context.is_some() || self.is_redirected();
        (self.is_live && is_named && is_printable).then_some(flags)
    }

    /// Whether a flag names the cluster. The context may then belong to another one.
    fn is_redirected(&self) -> bool {
        (shell::words(&self.kubectl_flags).iter()).any(|word| ["--cluster", "--server"].contains(word))
    }

    /// The provider's names for the cluster: from the kubeconfig, or from eksctl's label. People rename contexts, so the
    /// cluster entry comes first.
    pub(super) fn names(&self, inventory: &Inventory) -> BTreeMap<&'static str, String> {
        let entries = self.cluster_entry.iter().chain(&self.context);
        let mut entries = entries.filter(|_| self.is_live && !self.is_redirected());
        let words = entries.find_map(|entry| names_in(entry)).unwrap_or_else(|| {
            let named = inventory.nodes.iter().find_map(|node| node.label(CLUSTER_NAME));
            named.map(|name| ("cluster", name)).into_iter().collect()
        });
        let plain = words.into_iter().filter(|(_, value)| shell::is_plain(value));
        let words = plain.map(|(word, value)| match word {
            "region" => (word, format!(" --region {value}")),
            _ => (word, value.to_owned()),
        });
        words.collect()
    }
}

/// The parts of a name that eksctl, `aws` or `gcloud` has written into a kubeconfig.
fn names_in(entry: &str) -> Option<Vec<(&'static str, &str)>> {
    if let Some(name) = entry.strip_suffix(".eksctl.io") {
        // A context begins with `USER@`.
        let (cluster, region) = name.rsplit('@').next()?.split_once('.')?;
        return Some(vec![("cluster", cluster), ("region", region)]);
    }
    let (arn, gke): (Vec<&str>, Vec<&str>) = (entry.split(':').collect(), entry.split('_').collect());
    match (arn.as_slice(), gke.as_slice()) {
        (["arn", _, "eks", region, _, cluster], _) => Some(vec![
            ("cluster", cluster.strip_prefix("cluster/")?),
            ("region", region),
        ]),
        (_, ["gke", project, location, cluster]) => Some(vec![
            ("project", project),
            ("location", location),
            ("cluster", cluster),
        ]),
        _ => None,
    }
}
