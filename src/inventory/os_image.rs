//! The operating system and the kernel of a node, as far as they decide which kubelets can run on it. Only the name of a
//! known system and its release numbers are kept, so both are safe to share.

use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum OperatingSystem {
    AmazonLinux,
    /// Google's Container-Optimized OS. Its `osImage` has no version number, so its version is recorded as 0.
    Cos,
    Debian,
    /// Red Hat Enterprise Linux, or a rebuild of it.
    EnterpriseLinux,
    Fedora,
    Flatcar,
    /// SUSE Linux Enterprise Server. Its service pack is the second number of the release.
    Sles,
    Talos,
    Ubuntu,
    WindowsServer,
}

/// How `osImage` names each operating system: the text before its version number, and the text to print after that
/// number.
const NAMES: [(OperatingSystem, &str, &str); 17] = [
    (OperatingSystem::AmazonLinux, "Amazon Linux ", ""),
    (OperatingSystem::Cos, "Container-Optimized OS", ""),
    (OperatingSystem::Debian, "Debian GNU/Linux ", ""),
    (OperatingSystem::EnterpriseLinux, "AlmaLinux ", ""),
    (OperatingSystem::EnterpriseLinux, "CentOS Linux ", ""),
    (OperatingSystem::EnterpriseLinux, "CentOS Stream ", ""),
    (OperatingSystem::EnterpriseLinux, "Oracle Linux Server ", ""),
    (OperatingSystem::EnterpriseLinux, "Red Hat Enterprise Linux ", ""),
    (
        OperatingSystem::EnterpriseLinux,
        "Red Hat Enterprise Linux Server ",
        "",
    ),
    (OperatingSystem::EnterpriseLinux, "Rocky Linux ", ""),
    (OperatingSystem::Fedora, "Fedora ", ""),
    (
        OperatingSystem::Flatcar,
        "Flatcar Container Linux by Kinvolk ",
        "",
    ),
    (OperatingSystem::Sles, "SUSE Linux Enterprise Server ", ""),
    (OperatingSystem::Talos, "Talos (v", ")"),
    (OperatingSystem::Talos, "Talos Enterprise (v", ")"),
    (OperatingSystem::Ubuntu, "Ubuntu ", ""),
    (OperatingSystem::WindowsServer, "Windows Server ", ""),
];

/// The major and, if there is one, the minor version of an operating system or a kernel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OsOrKernelVersion {
    pub(crate) major: u16,
    pub(crate) minor: Option<u16>,
}

impl OsOrKernelVersion {
    pub(crate) const fn new(major: u16, minor: u16) -> Self {
        Self {
            major,
            minor: Some(minor),
        }
    }

    /// The numbers at the start of a text: 4.18 of `4.18.0-553.el8_10.x86_64`.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        fn split_leading_number(text: &str) -> Option<(u16, &str)> {
            let rest = text.trim_start_matches(|c: char| c.is_ascii_digit());
            Some((text[..text.len() - rest.len()].parse().ok()?, rest))
        }
        let (major, rest) = split_leading_number(text)?;
        let minor = rest
            .strip_prefix('.')
            .and_then(split_leading_number)
            .map(|(minor, _)| minor);
        Some(Self { major, minor })
    }
}

impl fmt::Display for OsOrKernelVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.major)?;
        self.minor.map_or(Ok(()), |minor| write!(f, ".{minor}"))
    }
}

/// A known operating system with its version, from a Node's `osImage`. Parsing its displayed text gives the same value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OsImage {
    pub(crate) system: OperatingSystem,
    pub(crate) release: OsOrKernelVersion,
    name: (&'static str, &'static str),
}

impl OsImage {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        NAMES.into_iter().find_map(|(system, before, after)| {
            let rest = text.strip_prefix(before)?;
            Some(Self {
                system,
                release: match system {
                    OperatingSystem::Cos => OsOrKernelVersion {
                        major: 0,
                        minor: None,
                    },
                    OperatingSystem::Sles => OsOrKernelVersion::parse(&rest.replacen(" SP", ".", 1))?,
                    _ => OsOrKernelVersion::parse(rest)?,
                },
                name: (before, after),
            })
        })
    }
}

impl fmt::Display for OsImage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (before, after) = self.name;
        match (self.system, self.release.minor) {
            (OperatingSystem::Cos, _) => f.write_str(before),
            (OperatingSystem::Ubuntu, Some(month)) => write!(f, "{before}{}.{month:02}", self.release.major),
            (OperatingSystem::Sles, Some(pack)) if self.release.major < 16 => {
                write!(f, "{before}{} SP{pack}", self.release.major)
            }
            _ => write!(f, "{before}{}{after}", self.release),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_known_system_and_its_release_are_kept() {
        let known_part = |text: &str| OsImage::parse(text).map(|image| image.to_string());
        for (reported, kept) in [
            ("Amazon Linux 2", Some("Amazon Linux 2")),
            ("Amazon Linux 2023.9.20251027", Some("Amazon Linux 2023.9")),
            ("Ubuntu 20.04.6 LTS (acme build)", Some("Ubuntu 20.04")),
            ("Talos (v1.11.6)", Some("Talos (v1.11)")),
            (
                "SUSE Linux Enterprise Server 15 SP5",
                Some("SUSE Linux Enterprise Server 15 SP5"),
            ),
            (
                "SUSE Linux Enterprise Server 16.0",
                Some("SUSE Linux Enterprise Server 16.0"),
            ),
            ("Talos Enterprise (v1.14.5)", Some("Talos Enterprise (v1.14)")),
            ("Talos (acme)", None),
            ("Rocky Linux 8.10 (Green Obsidian)", Some("Rocky Linux 8.10")),
            ("Windows Server 2022 Datacenter", Some("Windows Server 2022")),
            ("Red Hat Enterprise Linux CoreOS 47.83", None),
            ("Fedora CoreOS 34", None),
            ("Ubuntu 99999999999", None),
            ("acme", None),
        ] {
            assert_eq!(known_part(reported).as_deref(), kept, "{reported}");
            assert_eq!(kept.and_then(known_part).as_deref(), kept, "read again");
        }
    }
}
