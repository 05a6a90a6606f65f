//! The switch of the package repository on hosts of kubeadm. Each minor version of Kubernetes has a repository of its own.
//!
//! The two commands are the only ones that edit a file on a host. They change only the file that the guide names, and in it
//! only the address of the previous minor. They change nothing if an active source has the new address already: with two
//! such sources and different keyrings, every call of apt fails.

use super::template::Tested::Rehearsal;
use super::template::{TaskPurpose, TaskScope, TaskTemplate, command_template, instruction_template};

const GUIDE: &str = "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/";

/// The template for one package manager. `$sources` prints the active addresses, and `$offer` succeeds if the host can
/// install the wanted kubeadm.
macro_rules! switch {
    ($file:literal, $sources:literal, $offer:literal) => {
        command_template(
            Rehearsal,
            GUIDE,
            concat!(
                "# **Switch to the Kubernetes {minor} package repository.**
#! The commands edit only `",
                $file,
                "`. For another file or a mirror, follow the procedure, and then run them as a check.
{preflight}
ssh {node} '",
                $sources,
                " | grep -qF core:/stable:/v{minor}/ ||' '! sudo grep -qsF core:/stable:/v{previous}/ ",
                $file,
                " ||' 'sudo sed -i s,core:/stable:/v{previous}/,core:/stable:/v{minor}/,g ",
                $file,
                "'
if ! ssh {node} \"",
                $offer,
                " | grep -qF {version}-\"; then echo {node} is not offered kubeadm {version} >&2; false; fi"
            ),
        )
        .with_scope(TaskScope::Hosts)
        .with_purpose(TaskPurpose::Chore)
    };
}

pub(crate) static SWITCH_APT: TaskTemplate = switch!(
    "/etc/apt/sources.list.d/kubernetes.list",
    "sudo apt-get update --print-uris",
    "sudo apt-get update && sudo apt-cache madison kubeadm"
);

/// yum keeps the old repository's list of packages under the same name, so its cache must go.
pub(crate) static SWITCH_YUM: TaskTemplate = switch!(
    "/etc/yum.repos.d/kubernetes.repo",
    "sudo yum -v repolist",
    "sudo yum clean all && sudo yum list --showduplicates kubeadm --disableexcludes=kubernetes"
);

/// The checkbox for control plane nodes that get no command, because they are NotReady or have another package manager.
pub(crate) static SWITCH_BY_HAND: TaskTemplate = instruction_template(
    GUIDE,
    "# **Switch to the Kubernetes {minor} package repository** on {hosts}.",
)
.with_purpose(TaskPurpose::Chore);

/// The same as a note for workers.
pub(crate) const WORKERS_BY_HAND: &str = "# First switch each node to the Kubernetes {minor} package repository ([how](https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/)).";

/// The same as a note for the kubelet of a control plane node.
pub(crate) const SERVERS_BY_HAND: &str = "#. Each control plane node must use the Kubernetes {minor} package repository ([how](https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/)).";
