//! The form of a platform's policy: one row for each limit, in minors, with its source.

use std::ops::RangeInclusive;

use crate::inventory::component::Component;
use crate::inventory::version::Minor;

/// The policy of a platform, which `--policy` accepts.
#[derive(Debug)]
pub struct PlatformLimits {
    pub name: &'static str,
    /// The policy's name in sentences.
    pub title: &'static str,
    pub source: &'static str,
    pub date: &'static str,
    /// A summary of the policy, if it is no stricter than upstream's or cannot be expressed as a list of limits.
    pub note: &'static str,
    /// The limits that are stricter than upstream's.
    pub rows: &'static [PlatformSkewLimit],
}

#[derive(Debug)]
pub struct PlatformSkewLimit {
    pub component: Component,
    pub reference: Component,
    pub older: u16,
    /// The server minors that the limit applies to.
    pub server: ServerMinors,
    /// Whether the limit's source is confirmed.
    pub confirmed: bool,
    pub source: &'static str,
    pub date: &'static str,
}

/// The server minors that a limit applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerMinors {
    All,
    /// All minors from the first to the last, both included, for which `minor % modulus == remainder`.
    Every {
        from: Minor,
        /// The last minor; `None` if there is no end.
        to: Option<Minor>,
        modulus: u16,
        remainder: u16,
    },
}

impl ServerMinors {
    pub(crate) fn contain(self, server: Minor) -> bool {
        match self {
            Self::All => true,
            Self::Every {
                from,
                to,
                modulus,
                remainder,
            } => {
                from <= server
                    && to.is_none_or(|to| server <= to)
                    && server.number().checked_rem(modulus) == Some(remainder)
            }
        }
    }
}

pub(super) const UPSTREAM_ALIKE: &str = "no stricter than upstream";

/// The limit that a kubelet may be `minors_behind` minors behind every kube-apiserver. `source_date` is when the source was
/// read or changed.
pub(super) const fn kubelet_limit(
    minors_behind: u16,
    source: &'static str,
    source_date: &'static str,
) -> PlatformSkewLimit {
    PlatformSkewLimit {
        component: Component::Kubelet,
        reference: Component::KubeApiserver,
        older: minors_behind,
        server: ServerMinors::All,
        confirmed: true,
        source,
        date: source_date,
    }
}

impl PlatformSkewLimit {
    /// Marks a limit whose sources contradict each other. It applies only if `--policy` names the platform.
    pub(super) const fn with_unconfirmed_source(self) -> Self {
        Self {
            confirmed: false,
            ..self
        }
    }

    /// Restricts the limit to kube-apiservers of these minors. `36..=u16::MAX` has no end.
    pub(super) const fn for_apiserver_minors(self, minors: RangeInclusive<u16>) -> Self {
        let server = ServerMinors::Every {
            from: Minor::new(*minors.start()),
            to: match *minors.end() {
                u16::MAX => None,
                to => Some(Minor::new(to)),
            },
            modulus: 1,
            remainder: 0,
        };
        Self { server, ..self }
    }

    /// Restricts the minors of [`Self::for_apiserver_minors`] to `minor` and every second one after it.
    pub(super) const fn every_second_minor_from(self, minor: u16) -> Self {
        self.every_nth_minor_from(minor, 2)
    }

    /// Restricts the minors of [`Self::for_apiserver_minors`] to `minor` and every third one after it.
    pub(super) const fn every_third_minor_from(self, minor: u16) -> Self {
        self.every_nth_minor_from(minor, 3)
    }

    const fn every_nth_minor_from(mut self, minor: u16, period: u16) -> Self {
        let ServerMinors::Every {
            modulus, remainder, ..
        } = &mut self.server
        else {
            panic!("`on_servers` comes first");
        };
        (*modulus, *remainder) = (period, minor % period);
        self
    }
}
