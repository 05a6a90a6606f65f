//! What a platform's file says of the things that stop an upgrade there. The stage `risks` looks for them.

use std::ops::RangeInclusive;

use crate::inventory::os_image::OperatingSystem;

/// Where a fact is published, and the day on which that was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Source {
    pub(crate) url: &'static str,
    pub(crate) date: &'static str,
}

/// A piece of text for the advice on how to fix an upgrade risk, with its source.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SourcedHint {
    pub(crate) text: &'static str,
    pub(crate) source: Source,
}

/// A node image that the platform does not offer above a minor.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ImageEndOfSupport {
    pub(crate) image: &'static str,
    pub(crate) shown_by: ImageMarker,
    /// The last Kubernetes minor for which the image is offered, such as 32 for 1.32.
    pub(crate) last: u16,
    /// What the operator does in place of the usual node upgrade, to get past the image's last minor.
    pub(crate) instead: &'static str,
    pub(crate) source: Source,
    /// A warning that is added to `instead`, if the platform may refuse to upgrade the control plane beyond the minor
    /// `last` while a node has this image.
    pub(crate) stops_control_plane: Option<SourcedHint>,
    /// What to do instead for a node that Karpenter has made.
    pub(crate) for_karpenter: Option<SourcedHint>,
    /// What to do before the control plane is upgraded beyond the minor `last`, if Karpenter is known to refuse the image
    /// from then on.
    pub(crate) stops_karpenter: Option<SourcedHint>,
}

/// How to recognise that a node runs a certain image.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ImageMarker {
    /// The node has this operating system, with this first number of its release. To change that, the pool must be
    /// replaced.
    System(OperatingSystem, u16),
    /// The label and its value with which a pool is pinned to the image. The pin can be changed.
    Pinned(&'static str, &'static str),
}

/// The newest Kubernetes that an operating system such as Talos supports: its release 1.N supports up to Kubernetes 1.(N +
/// `offset`).
pub(crate) struct SystemSupport {
    pub(crate) offset: u16,
    /// The releases 1.N of the operating system, as a range of N, for which the supported Kubernetes is published. For
    /// others it is a guess.
    pub(crate) known: RangeInclusive<u16>,
    pub(crate) source: Source,
}

/// An upgrade of etcd to its next minor, before which every member must run a certain patch of the previous minor.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct EtcdUpgrade {
    /// The first minor of Kubernetes of which every release has the new minor of etcd.
    pub(crate) from: u16,
    /// The version of etcd that every member must have reached before the upgrade, such as 3.5.26.
    pub(crate) needs: semver::Version,
    /// What happens in the upgrade if an etcd member is older than the version in `needs`.
    pub(crate) harm: &'static str,
    /// Whether that harm has been seen, and is not only what etcd's guide says may happen.
    pub(crate) has_failed: bool,
    pub(crate) source: Source,
}

impl EtcdUpgrade {
    /// Whether an etcd member of this version runs the minor before the upgrade, with a lower patch than the upgrade needs.
    pub(crate) fn needs_newer_patch_than(&self, member_version: &semver::Version) -> bool {
        (member_version.major, member_version.minor) == (self.needs.major, self.needs.minor)
            && *member_version < self.needs
    }
}

/// Which releases of a distribution with a built-in etcd, such as k3s, bring an [`EtcdUpgrade`] and the patch that it
/// needs.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct EmbeddedEtcd {
    pub(crate) upgrade: &'static EtcdUpgrade,
    /// If the new etcd was backported to the previous Kubernetes minor: the first release of that minor that may have it.
    pub(crate) backported: Option<&'static str>,
    /// For each Kubernetes minor, the distribution's first release with the etcd patch that the upgrade needs. The newest
    /// is last.
    pub(crate) first: &'static [&'static str],
    /// The source that shows which etcd the distribution's releases have.
    pub(crate) source: Source,
}

pub(super) static ETCD_3_6: EtcdUpgrade = EtcdUpgrade {
    from: 34,
    needs: semver::Version::new(3, 5, 26),
    harm: "etcd may lose its quorum",
    has_failed: true,
    source: Source {
        url: "https://etcd.io/blog/2025/zombie_members_upgrade/",
        date: "2026-12-26",
    },
};

pub(super) static ETCD_3_7: EtcdUpgrade = EtcdUpgrade {
    from: 37,
    needs: semver::Version::new(3, 6, 11),
    harm: "the upgrade to etcd 3.7 may fail",
    // The guide names no failure, and the rolling upgrade from 3.6.8, which kubeadm 1.36 installs, works.
    has_failed: false,
    source: Source {
        url: "https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/",
        date: "2026-12-27",
    },
};
