//! A release: a minor, perhaps a patch or its pre-release, perhaps a vendor's build. Goals, waits, commands and
//! the etcd risk all use its one comparison.

use std::cmp::Ordering;
use std::fmt;

use super::component::{Component, Instance, InstanceSource};
use super::labels::DOKS_VERSION;
use super::node::Node;
use super::platform::has_commit_hash;
use super::version::{Minor, Version, split_leading_digits};
use crate::platforms;

/// A minor with its patch, pre-release and vendor's build, as far as they are known. `Ord` is only for sorting, and puts
/// unknown parts first; use [`Release::compare`] to compare releases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Release {
    pub(crate) minor: Minor,
    patch: Option<u64>,
    /// The vendor's build number, with the prefix that marks it in a version, such as `-gke.`.
    build: Option<(&'static str, u64)>,
    stage: ReleaseStage,
}

/// How a pre-release begins, in ascending order. k3s and RKE2 write `-rc1`, which means the same as `-rc.1`.
const PRE_RELEASES: [&str; 4] = ["-alpha.", "-beta.", "-rc.", "-rc"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum ReleaseStage {
    Pre {
        rank: usize,
        number: u64,
        form: &'static str,
    },
    Released,
}

impl ReleaseStage {
    /// The pre-release stage of a version, and the rest of its suffix.
    fn parse_with_remaining_suffix(version: &Version) -> (Self, &str) {
        let suffix = version.suffix_after_numbers();
        let pre = PRE_RELEASES.into_iter().enumerate().find_map(|(place, form)| {
            let (number, rest) = split_leading_digits(suffix.strip_prefix(form)?)?;
            let (rank, number) = (place.min(2), number.parse().ok()?);
            Some((Self::Pre { rank, number, form }, rest))
        });
        // OpenShift has shipped final releases with the suffix of a pre-release.
        pre.filter(|_| version.patch().is_some() && !has_commit_hash(version.raw()))
            .unwrap_or((Self::Released, suffix))
    }

    const fn sort_key(self) -> (usize, u64) {
        match self {
            Self::Pre { rank, number, .. } => (rank, number),
            Self::Released => (usize::MAX, 0),
        }
    }
}

/// The part of a version that follows its numbers and any pre-release. It is empty for a build of Kubernetes itself.
pub(crate) fn vendor_suffix(version: &Version) -> &str {
    ReleaseStage::parse_with_remaining_suffix(version).1
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReleaseOrder {
    Below,
    Same,
    Above,
    /// The order is unknown: both releases have the same minor, and only the one that is compared against has a patch.
    Unknown,
}

impl Release {
    /// The release of a version whose text may include the vendor's build number: an upgrade target, an answer of
    /// `/version`, or the version of a k0s `ControlNode`.
    pub(crate) fn of(version: &Version) -> Self {
        let (stage, suffix) = ReleaseStage::parse_with_remaining_suffix(version);
        let build = |name: &str| {
            platforms::ALL
                .iter()
                .filter_map(|spec| spec.build)
                .find_map(|form| {
                    let (number, _) = split_leading_digits(name.strip_prefix(&form[1..])?)?;
                    Some((form, number.parse().ok()?))
                })
        };
        Self {
            minor: version.minor(),
            patch: version.patch(),
            build: version.patch().and(suffix.get(1..)).and_then(build),
            stage,
        }
    }

    /// The release of a kubelet. On DOKS the vendor's build number comes from a label of the node, if that label has the
    /// same patch as the kubelet.
    pub(crate) fn of_kubelet(version: &Version, node_labels: &[(String, String)]) -> Self {
        let own = Self::of(version);
        let label = node_labels.iter().find(|(key, _)| key == DOKS_VERSION);
        let labelled = label.and_then(|(_, value)| Some(Self::of(&value.parse().ok()?)));
        labelled
            .filter(|it| it.without_vendor_build() == own)
            .unwrap_or(own)
    }

    /// The release in the tag of an image, without a vendor's build number, because vendors number their images and their
    /// releases separately.
    pub(crate) fn of_image_tag(tag: &Version) -> Self {
        Self {
            patch: tag.patch(),
            stage: ReleaseStage::parse_with_remaining_suffix(tag).0,
            ..tag.minor().into()
        }
    }

    /// The release of a control plane instance. A kube-apiserver pod gets the vendor's build number from the kubelet of
    /// its node (`host`), if both have the same patch: RKE2 installs them together.
    pub(crate) fn of_instance(instance: &Instance, host: Option<&Node>) -> Option<Self> {
        let version = instance.version.as_ref()?;
        // An operator of OpenShift leaves out the hash, which would show that its pre-release is a final release.
        if instance.from == InstanceSource::ClusterOperator {
            return Some(Self::of(version).without_pre_release());
        }
        if !matches!(instance.from, InstanceSource::Pod | InstanceSource::Template) {
            return Some(Self::of(version));
        }
        let own = Self::of_image_tag(version);
        let server = host.filter(|it| it.binding.is_some() && instance.component == Component::KubeApiserver);
        let kubelet = server.and_then(|it| it.kubelet.version.as_ref()).map(Self::of);
        Some(
            kubelet
                .filter(|it| it.without_vendor_build() == own)
                .unwrap_or(own),
        )
    }

    /// Compares this release with `wanted`, in only those parts that `wanted` has. Vendors' build numbers count only if
    /// both have one with the same prefix, and then before pre-releases: `1.36.1-rc1+k3s2` lies between `1.36.1+k3s1` and
    /// `1.36.1+k3s2`.
    pub(crate) fn compare(self, wanted: Self) -> ReleaseOrder {
        let builds = match (self.build, wanted.build) {
            (Some(own), Some(other)) if own.0 == other.0 => own.1.cmp(&other.1),
            _ => Ordering::Equal,
        };
        let order = match (self.minor.cmp(&wanted.minor), self.patch, wanted.patch) {
            (Ordering::Equal, None, Some(_)) => return ReleaseOrder::Unknown,
            (Ordering::Equal, Some(own), Some(other)) => own
                .cmp(&other)
                .then(builds)
                .then(self.stage.sort_key().cmp(&wanted.stage.sort_key())),
            (minors, ..) => minors,
        };
        match order {
            Ordering::Less => ReleaseOrder::Below,
            Ordering::Equal => ReleaseOrder::Same,
            Ordering::Greater => ReleaseOrder::Above,
        }
    }

    pub(crate) fn is_below(self, other: Self) -> bool {
        self.compare(other) == ReleaseOrder::Below
    }

    pub(crate) fn is_above(self, other: Self) -> bool {
        self.compare(other) == ReleaseOrder::Above
    }

    /// Whether this release may be the same as `other`: the parts that both have are equal.
    pub(crate) fn may_equal(self, other: Self) -> bool {
        matches!(self.compare(other), ReleaseOrder::Same | ReleaseOrder::Unknown)
    }

    pub(crate) const fn has_patch(self) -> bool {
        self.patch.is_some()
    }

    pub(crate) const fn has_vendor_build(self) -> bool {
        self.build.is_some()
    }

    pub(crate) const fn without_vendor_build(self) -> Self {
        Self { build: None, ..self }
    }

    /// This release without its pre-release suffix: 1.36.1 for 1.36.1-rc.1.
    pub(crate) const fn without_pre_release(self) -> Self {
        Self {
            stage: ReleaseStage::Released,
            ..self
        }
    }

    /// This release, shortened to the parts that a reader needs to distinguish it from `other`.
    pub(crate) fn shortest_form_distinct_from(self, other: Self) -> Self {
        if self.minor != other.minor {
            self.minor.into()
        } else if self.patch != other.patch {
            self.without_vendor_build()
        } else {
            self
        }
    }

    /// This release, cut to the precision of `wanted`: it keeps its patch and its vendor's build number only if `wanted`
    /// has them too.
    pub(crate) fn truncated_to_precision_of(self, wanted: Self) -> Self {
        Self {
            minor: self.minor,
            patch: self.patch.filter(|_| wanted.has_patch()),
            stage: if wanted.has_patch() {
                self.stage
            } else {
                ReleaseStage::Released
            },
            build: self
                .build
                .filter(|own| wanted.build.is_some_and(|it| it.0 == own.0)),
        }
    }
}

impl From<Minor> for Release {
    fn from(minor: Minor) -> Self {
        Self {
            minor,
            patch: None,
            stage: ReleaseStage::Released,
            build: None,
        }
    }
}

/// The text of a release has only numbers and constants of this program, so it is safe in a command.
impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.minor)?;
        self.patch.map_or(Ok(()), |patch| write!(f, ".{patch}"))?;
        if let ReleaseStage::Pre { number, form, .. } = self.stage {
            write!(f, "{form}{number}")?;
        }
        self.build
            .map_or(Ok(()), |(form, number)| write!(f, "{form}{number}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn release(text: &str) -> Release {
        Release::of(&text.parse().unwrap())
    }

    #[test]
    fn only_what_was_typed_and_is_shown_is_compared() {
        for (runs, wanted, order) in [
            ("1.35.3-gke.100", "1.35", ReleaseOrder::Same),
            ("1.35.3-gke.100", "1.35.3", ReleaseOrder::Same),
            ("1.35.3-gke.900", "1.35.3-gke.1000", ReleaseOrder::Below),
            ("1.35.10-gke.1", "1.35.9-gke.1000", ReleaseOrder::Above),
            ("1.33.7+rke2r1", "1.33.7+rke2r3", ReleaseOrder::Below),
            ("1.33.7+k3s2", "1.33.7-k3s1", ReleaseOrder::Above),
            ("1.33.8+k0s.0", "1.33.8+k0s.1", ReleaseOrder::Below),
            ("1.33.8+k0s", "1.33.8+k0s.1", ReleaseOrder::Same),
            ("1.33.7+k3s1", "1.33.7+rke2r3", ReleaseOrder::Same),
            ("1.33.7-eks-1", "1.33.7-eks-2", ReleaseOrder::Same),
            ("1.35", "1.35.0", ReleaseOrder::Unknown),
            ("1.34", "1.35.2", ReleaseOrder::Below),
            ("1.36", "1.35.2", ReleaseOrder::Above),
        ] {
            assert_eq!(
                release(runs).compare(release(wanted)),
                order,
                "{runs} for {wanted}"
            );
        }
    }

    #[test]
    fn a_build_is_written_in_the_vendors_form_and_an_image_has_none() {
        assert_eq!(release("v1.33.7-k3s1").to_string(), "1.33.7+k3s1");
        let tag = "v1.35.3-gke.1000".parse().unwrap();
        assert_eq!(Release::of_image_tag(&tag).to_string(), "1.35.3");
    }
}
