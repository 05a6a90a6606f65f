//! The hosts that a block is repeated for, and how packages are installed on them.

use crate::inventory::os_image::{OperatingSystem, OsImage};

/// The nodes for which a task's commands are repeated, as the values of `{node}`.
#[derive(Clone)]
pub(super) enum CommandHosts {
    /// A single node, by name. Its commands end with the `kubectl skew wait` of the whole task.
    One(String),
    Listed(Vec<String>),
    /// The arguments of `kubectl get nodes` that print the names of the hosts.
    Query(String),
}

/// A package manager for which Kubernetes documents the commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum PackageManager {
    Apt,
    Yum,
}

impl PackageManager {
    /// The package manager of this operating system. `None` for Fedora, because its releases differ in the option for
    /// excluded packages.
    pub(super) fn of(image: OsImage) -> Option<Self> {
        match image.system {
            OperatingSystem::Ubuntu | OperatingSystem::Debian => Some(Self::Apt),
            OperatingSystem::EnterpriseLinux => Some(Self::Yum),
            _ => None,
        }
    }

    /// The command that installs packages of Kubernetes and keeps them held, also if it fails. It is one word for `ssh`.
    pub(super) fn install_command(self, packages: &[&str], version: &str) -> String {
        let wanted = |sign: char| {
            let each = packages.iter().map(|name| format!("{name}{sign}'{version}-*'"));
            each.collect::<Vec<_>>().join(" ")
        };
        match self {
            Self::Apt => format!(
                "\"sudo apt-get update && sudo apt-get install -y --allow-change-held-packages {} && \
                 sudo apt-mark hold {names}\"",
                wanted('='),
                names = packages.join(" ")
            ),
            Self::Yum => format!(
                "\"sudo yum install -y {} --disableexcludes=kubernetes\"",
                wanted('-')
            ),
        }
    }
}
