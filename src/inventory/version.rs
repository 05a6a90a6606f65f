//! Parses the versions that components report. Skew goes by the [`Minor`] alone; `release` compares patches and builds.
//! Targets, which users type, are parsed in `policy::question`.

use std::fmt;
use std::str::FromStr;

use compact_str::CompactString;

/// A minor of Kubernetes 1, such as the 37 of 1.37.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Minor(u16);

impl Minor {
    pub const fn new(number: u16) -> Self {
        Self(number)
    }

    pub const fn number(self) -> u16 {
        self.0
    }

    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }

    /// The minor that is `minors` older than this one, but not below 1.0.
    #[must_use]
    pub const fn older_by(self, minors: u16) -> Self {
        Self(self.0.saturating_sub(minors))
    }

    #[must_use]
    pub const fn newer_by(self, minors: u16) -> Self {
        Self(self.0.saturating_add(minors))
    }

    /// How many minors this one is behind `other`; negative if it is newer.
    pub fn behind(self, other: Self) -> i32 {
        i32::from(other.0) - i32::from(self.0)
    }

    /// The distance between two minors in either direction.
    pub fn distance(self, other: Self) -> u16 {
        self.0.abs_diff(other.0)
    }
}

impl fmt::Display for Minor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // `pad` would need a string, and no caller uses a width.
        write!(f, "1.{}", self.0)
    }
}

/// Why a text is not a Kubernetes version.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VersionError {
    #[error("the version is empty")]
    Empty,
    /// The text does not start with `v?MAJOR.MINOR`.
    #[error("\"{}\" does not start with MAJOR.MINOR", .0.escape_debug())]
    Shape(String),
    /// The major version is not 1.
    #[error("\"{}\" is not a Kubernetes version: its major is not 1", .0.escape_debug())]
    Major(String),
    /// A number is too large.
    #[error("\"{}\" has a number that is too large for a version", .0.escape_debug())]
    TooLarge(String),
}

/// A version as it was read, with its minor and patch.
///
/// The format is `v?1.MINOR[.PATCH][anything]`. The version at the beginning counts, never a later one in the text. The
/// rest is kept only in [`raw`](Self::raw).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    raw: CompactString,
    minor: Minor,
    patch: Option<u64>,
}

impl Version {
    pub fn raw(&self) -> &str {
        &self.raw
    }

    pub fn minor(&self) -> Minor {
        self.minor
    }

    /// A copy with the same minor, but with this text and patch. It is for projects that number their releases
    /// differently from Kubernetes.
    #[must_use]
    pub(crate) fn with_text_and_patch(&self, raw_version_text: &str, patch: u64) -> Self {
        Self {
            raw: raw_version_text.into(),
            minor: self.minor,
            patch: Some(patch),
        }
    }

    /// The version for a minor alone, such as 1.36.
    pub(crate) fn of_minor(minor: Minor) -> Self {
        Self {
            raw: minor.to_string().into(),
            minor,
            patch: None,
        }
    }

    /// The version as only its minor and patch, for sorting. A version without a patch sorts like patch 0.
    pub fn release(&self) -> semver::Version {
        semver::Version::new(1, self.minor.number().into(), self.patch.unwrap_or(0))
    }

    pub(crate) fn patch(&self) -> Option<u64> {
        self.patch
    }

    /// The part of the version that follows its numbers, with its `-` or `+`.
    pub(crate) fn suffix_after_numbers(&self) -> &str {
        self.raw.find(['-', '+']).map_or("", |at| &self.raw[at..])
    }
}

impl FromStr for Version {
    type Err = VersionError;

    fn from_str(text: &str) -> Result<Self, VersionError> {
        if text.is_empty() {
            return Err(VersionError::Empty);
        }
        let shape = || VersionError::Shape(text.to_owned());
        let body = text.strip_prefix('v').unwrap_or(text);
        let (major, rest) = split_leading_digits(body).ok_or_else(shape)?;
        let (minor, rest) = rest
            .strip_prefix('.')
            .and_then(split_leading_digits)
            .ok_or_else(shape)?;
        let patch = rest
            .strip_prefix('.')
            .and_then(split_leading_digits)
            .map(|(digits, _)| digits);
        if major != "1" {
            return Err(VersionError::Major(text.to_owned()));
        }
        let number = |digits: &str| {
            digits
                .parse::<u16>()
                .map_err(|_| VersionError::TooLarge(text.to_owned()))
        };
        // A patch may be a date or a build number. It is compared but never judged, so its size does not matter.
        let patch = patch.map(|digits| digits.parse::<u64>().unwrap_or(u64::MAX));
        Ok(Self {
            raw: text.into(),
            minor: Minor::new(number(minor)?),
            patch,
        })
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.raw)
    }
}

/// The leading digits of `text`, and the rest; `None` without leading digits.
pub(super) fn split_leading_digits(text: &str) -> Option<(&str, &str)> {
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    (end > 0).then(|| text.split_at(end))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_seen_in_the_wild_read_as_their_leading_minor() {
        for (text, minor) in [
            ("v1.37.2", 37),
            ("1.37", 37),
            ("v1.16.13-eks-ec92d4", 16),
            ("v1.31.13-eks-***", 31),
            ("v1.35.1-gke.1396000", 35),
            ("v1.34.4+k3s1", 34),
            ("v1.32.3+rke2r1", 32),
            ("v1.23.8+k0s.0", 23),
            ("v1.28.3-k0s1", 28),
            ("v1.29.6+aadf0a5", 29),
            ("v1.34.1-aliyun.1", 34),
            ("v1.22.5-tke.5", 22),
            ("v1.17.9-r0-CCE21.1.1.3.B001-17.36.8", 17),
            ("v1.17.11+IKS", 17),
            ("v1.27.7-mirantis-1", 27),
            ("v1.28.7+vmware.1", 28),
            ("v1.7.0+coreos.0", 7),
            ("v1.28.101-akslts", 28),
            ("v1.21.2-13+d2965f0db10712", 21),
            ("v1.27.7-kubeedge-v1.16.0-beta.0.42+6dcb-dirty", 27),
            ("v1.24.10.3", 24),
            ("v1.37.0-rc.1", 37),
            ("v1.37.0-alpha.3+k0s", 37),
            ("1.18+", 18),
            ("v1.19.10-vk-azure-aci-1.4.16", 19),
        ] {
            let version: Version = text.parse().unwrap();
            assert_eq!(version.minor(), Minor::new(minor), "{text}");
            assert_eq!(version.raw(), text);
        }
    }

    #[test]
    fn what_is_no_kubernetes_version_is_an_error_and_never_a_number() {
        let shape = |t: &str| VersionError::Shape(t.to_owned());
        for text in [
            "fake",
            "N/A",
            "kwok-v0.7.0",
            "latest",
            "vv1.2.3",
            " 1.2.3",
            "-1.2",
            "1.",
            "v1",
            "1",
            "١.٢",
        ] {
            assert_eq!(text.parse::<Version>(), Err(shape(text)), "{text}");
        }
        for text in [
            "v2.5.21",
            "v0.0.0-master+a34f1e483104b",
            "v0.31.8",
            "01.30.0",
            "10.2.3",
        ] {
            assert_eq!(
                text.parse::<Version>(),
                Err(VersionError::Major(text.to_owned())),
                "{text}"
            );
        }
        assert_eq!("".parse::<Version>(), Err(VersionError::Empty));
        let large = "v1.99999999999999999999.0";
        assert_eq!(
            large.parse::<Version>(),
            Err(VersionError::TooLarge(large.to_owned()))
        );
    }

    #[test]
    fn minors_count_as_numbers_and_not_as_text() {
        assert!(Minor::new(9) < Minor::new(10));
        assert_eq!(Minor::new(9).behind(Minor::new(10)), 1);
        assert_eq!(Minor::new(38).behind(Minor::new(37)), -1);
        assert_eq!(Minor::new(100).to_string(), "1.100");
        assert_eq!(Minor::new(1).older_by(3), Minor::new(0));
    }

    #[test]
    fn patches_are_compared_by_number() {
        let release = |t: &str| t.parse::<Version>().unwrap().release();
        assert!(release("1.36.10") > release("v1.36.9-gke.1"));
        assert_eq!(release("v1.36.2+k3s1"), release("1.36.2-eks-1"));
        assert_eq!(release("1.36"), release("1.36.0"));
    }
}
