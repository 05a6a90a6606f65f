//! How the commands name the cluster: their flags, and what the kubeconfig shows of the provider's names.

use std::collections::BTreeMap;

use super::model::Variable;
use super::shell;
use crate::inventory::Inventory;
use crate::inventory::labels::CLUSTER_NAME;
use crate::run_flags::{Flag, PrintedCommand, RunFlags};

/// How the commands of a runbook reach the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClusterAccess {
    /// The context of a live cluster.
    context: Option<String>,
    /// The name of the context's cluster in the kubeconfig.
    pub(crate) cluster_entry: Option<String>,
    /// The flags that the runbook's commands repeat: first those that decide what is checked, and then those of the
    /// connection.
    pub(crate) flags: RunFlags,
}

impl ClusterAccess {
    /// Combines the flags that the runbook's commands repeat. The commands name the context of a live cluster even if it was
    /// the current one, because that can change. They ask for one if nothing names the cluster, as for a dump or a pod's own
    /// cluster.
    pub(crate) fn new(
        check_flags: RunFlags,
        connection_flags: &RunFlags,
        live_kube_context: Option<String>,
    ) -> Self {
        let mut access = Self {
            context: live_kube_context,
            cluster_entry: None,
            flags: check_flags,
        };
        access.flags.append(connection_flags);
        match &access.context {
            _ if access.flags.has(Flag::Context) => {}
            Some(context) => access.flags.add(Flag::Context, [context]),
            None if access.has_cluster_flag() => {}
            None => access.flags.add_context_as_shell_variable(),
        }
        access
    }

    /// The flags that make `kubectl` reach the cluster, quoted for a shell, each after a blank.
    pub(crate) fn kubectl_connection_flags(&self) -> String {
        self.flags
            .shell_text_with_variables(PrintedCommand::Kubectl)
            .to_string()
    }

    /// The variables that the operator must set for the flags of this kind of command.
    pub(crate) fn variables_in_flags_of(&self, command: PrintedCommand) -> impl Iterator<Item = Variable> {
        self.flags
            .shell_variables_needed_by(command)
            .map(|asked| Variable {
                name: asked.name.clone(),
                meaning: asked.meaning.clone(),
                unsafe_name: None,
            })
    }

    /// This `kubectl` command as shell text for the runbook, which stops if a variable in its flags is not set.
    pub(crate) fn guarded_kubectl_command(&self, command: &str) -> String {
        let is_variable = |name: &str| {
            self.flags
                .shell_variables_needed_by(PrintedCommand::Kubectl)
                .any(|it| it.name == name)
        };
        shell::join_with_unset_variable_guard(&[shell::wrap_long_command(command, 0)], is_variable)
    }

    /// Whether `--cluster` or `--server` names the cluster. The context may then belong to another cluster.
    fn has_cluster_flag(&self) -> bool {
        self.flags.has(Flag::Cluster) || self.flags.has(Flag::Server)
    }

    /// The provider's names for the cluster: from the kubeconfig, or from eksctl's label. People rename contexts, so the
    /// cluster entry comes first.
    pub(super) fn cloud_cluster_identifiers(&self, inventory: &Inventory) -> BTreeMap<&'static str, String> {
        let entries = self.cluster_entry.iter().chain(&self.context);
        let mut entries = entries.filter(|_| !self.has_cluster_flag());
        let words = entries
            .find_map(|entry| parse_cloud_cluster_identifiers(entry))
            .unwrap_or_else(|| {
                let named = inventory.nodes.iter().find_map(|node| node.label(CLUSTER_NAME));
                named.map(|name| ("cluster", name)).into_iter().collect()
            });
        let plain = words.into_iter().filter(|(_, value)| shell::is_plain_word(value));
        let words = plain.map(|(word, value)| match word {
            "region" => (word, format!(" --region {value}")),
            _ => (word, value.to_owned()),
        });
        words.collect()
    }
}

/// The cluster's name and its region, or its project and location, each under the name of its placeholder. They are read
/// from a name that eksctl, `aws` or `gcloud` has written into a kubeconfig.
fn parse_cloud_cluster_identifiers(kubeconfig_entry: &str) -> Option<Vec<(&'static str, &str)>> {
    if let Some(name) = kubeconfig_entry.strip_suffix(".eksctl.io") {
        // A context begins with `USER@`.
        let (cluster, region) = name.rsplit('@').next()?.split_once('.')?;
        return Some(vec![("cluster", cluster), ("region", region)]);
    }
    let (arn, gke): (Vec<&str>, Vec<&str>) = (
        kubeconfig_entry.split(':').collect(),
        kubeconfig_entry.split('_').collect(),
    );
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
