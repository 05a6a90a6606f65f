//! What a platform's file says of the things that stop an upgrade there. The stage `risks` looks for them.

use std::ops::RangeInclusive;

use crate::inventory::os_image::System;

/// Where a fact is published, and the day on which that was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Source {
    pub(crate) url: &'static str,
    pub(crate) date: &'static str,
}

/// A piece of a risk's remedy, with its source.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Hint {
    pub(crate) text: &'static str,
    pub(crate) source: Source,
}

/// A node image that the platform does not offer above a minor.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ImageEnd {
    pub(crate) image: &'static str,
    pub(crate) shown_by: Image,
    /// 32 for an image that ends with 1.32.
    pub(crate) last: u16,
    /// What the operator does in place of the usual upgrade.
    pub(crate) instead: &'static str,
    pub(crate) source: Source,
    /// What is added to `instead`, if the platform may refuse to take the control plane above `last` while such a node
    /// exists.
    pub(crate) stops_control_plane: Option<Hint>,
    /// What to do instead for a node that Karpenter has made.
    pub(crate) for_karpenter: Option<Hint>,
    /// What to do before the control plane goes above `last`, if Karpenter is known to refuse the image from then on.
    pub(crate) stops_karpenter: Option<Hint>,
}

/// What shows the image of a node.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Image {
    /// The operating system, and the first number of its release. The pool must be replaced.
    System(System, u16),
    /// The label and its value with which a pool is pinned to the image. The pin can be changed.
    Pinned(&'static str, &'static str),
}

/// The Kubernetes that an operating system supports, if its release 1.N always ends at 1.(N + `offset`).
pub(crate) struct SystemSupport {
    pub(crate) offset: u16,
    /// The N for which the support is published. For others it is a guess.
    pub(crate) known: RangeInclusive<u16>,
    pub(crate) source: Source,
}

/// A minor of etcd that needs a patch of the previous one first.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct EtcdUpgrade {
    /// The first minor of Kubernetes of which every release has the new minor of etcd.
    pub(crate) from: u16,
    /// The patch of etcd that must come first.
    pub(crate) needs: semver::Version,
    /// What happens if a member lacks that patch.
    pub(crate) harm: &'static str,
    pub(crate) source: Source,
}

impl EtcdUpgrade {
    /// Whether a member of this version runs the previous minor, and not yet the patch.
    pub(crate) fn is_lacked_by(&self, member_version: &semver::Version) -> bool {
        (member_version.major, member_version.minor) == (self.needs.major, self.needs.minor)
            && *member_version < self.needs
    }
}

/// How the releases of a distribution that contains etcd go through an [`EtcdUpgrade`].
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct EmbeddedEtcd {
    pub(crate) upgrade: &'static EtcdUpgrade,
    /// The release of the previous Kubernetes minor from which that minor may have the new etcd too.
    pub(crate) backported: Option<&'static str>,
    /// For each minor its first release with the patch of etcd that must come first. The newest is last.
    pub(crate) first: &'static [&'static str],
    /// The source that shows which etcd the distribution's releases have.
    pub(crate) source: Source,
}

pub(super) static ETCD_3_6: EtcdUpgrade = EtcdUpgrade {
    from: 34,
    needs: semver::Version::new(3, 5, 26),
    harm: "etcd may lose its quorum",
    source: Source {
        url: "https://etcd.io/blog/2025/zombie_members_upgrade/",
        date: "2026-12-26",
    },
};

pub(super) static ETCD_3_7: EtcdUpgrade = EtcdUpgrade {
    from: 37,
    needs: semver::Version::new(3, 6, 11),
    harm: "the upgrade to etcd 3.7 may fail",
    source: Source {
        url: "https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/",
        date: "2026-12-27",
    },
};
