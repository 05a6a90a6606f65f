//! Container runtimes that are no longer supported from some kubelet minor on: one table, each row with its source and
//! date.

use crate::inventory::Node;
use crate::inventory::version::{Minor, Version};

/// The URL of the section of the skew policy that says that kubelets are upgraded after the control plane.
pub(super) const ORDER_SOURCE: &str = "https://kubernetes.io/releases/version-skew-policy/#kubelet-1";

/// A kubelet minor from which a container runtime, or its older versions, is no longer supported.
#[derive(Debug, PartialEq, Eq)]
pub struct RuntimeEnd {
    /// The name before `://` in `containerRuntimeVersion`.
    pub kind: &'static str,
    /// The first version of the runtime that is still supported; `None` if there is none.
    pub since: Option<(u32, u32)>,
    /// The first kubelet minor without support for the older versions of the runtime.
    pub kubelet: Minor,
    /// What changes at that minor, as a clause for the report.
    pub what: &'static str,
    pub source: &'static str,
    /// The date on which the page at `source` was read or last changed.
    pub date: &'static str,
}

impl RuntimeEnd {
    /// Whether no released kubelet enforces this end of support yet. The end of containerd 1.x has been put off three
    /// times.
    pub(crate) fn is_announced_but_not_enforced(&self) -> bool {
        self.kubelet >= Minor::new(39)
    }

    /// Whether a kubelet that is upgraded from `from` to `to` reaches this end of support. An end that is only announced
    /// may come with any later minor.
    pub(crate) fn takes_effect_in_kubelet_upgrade(&self, from: Minor, to: Minor) -> bool {
        let latest = if self.is_announced_but_not_enforced() {
            to
        } else {
            self.kubelet
        };
        from < latest && self.kubelet <= to
    }
}

/// The kubelet minors at which support for container runtime versions ends, sorted by runtime and then by minor.
pub(crate) const ENDS: &[RuntimeEnd] = &[
    RuntimeEnd {
        kind: "containerd",
        since: Some((1, 6)),
        kubelet: Minor::new(26),
        what: "CRI v1 is needed, which containerd has from 1.6",
        source: "https://kubernetes.io/blog/2022/12/09/kubernetes-v1-26-release/",
        date: "2022-12-09",
    },
    RuntimeEnd {
        kind: "containerd",
        since: Some((2, 0)),
        kubelet: Minor::new(39),
        what: "you may need containerd 2.0; the end of 1.x is announced for 1.39 or later",
        source: "https://github.com/kubernetes/kubernetes/pull/144484",
        date: "2026-12",
    },
    RuntimeEnd {
        kind: "cri-o",
        since: Some((1, 28)),
        kubelet: Minor::new(39),
        what: "you may need CRI-O 1.28; the end of older versions is announced for 1.39 or later",
        source: "https://github.com/kubernetes/kubernetes/pull/144484",
        date: "2026-12",
    },
    RuntimeEnd {
        kind: "docker",
        since: None,
        kubelet: Minor::new(24),
        what: "dockershim is gone, and Docker Engine needs cri-dockerd",
        source: "https://github.com/kubernetes/enhancements/tree/master/keps/sig-node/2221-remove-dockershim",
        date: "2022-05-03",
    },
];

/// The ends of support for the node's container runtime that an upgrade of its kubelet to `target` would reach.
pub(crate) fn runtime_support_ends_up_to(
    node: &Node,
    target: Minor,
) -> impl Iterator<Item = &'static RuntimeEnd> {
    let kubelet = node.kubelet.version.as_ref().map(Version::minor);

    ENDS.iter().filter(move |end| {
        let on_the_way = kubelet.is_some_and(|kubelet| end.takes_effect_in_kubelet_upgrade(kubelet, target));
        let version = || {
            node.runtime
                .as_deref()?
                .strip_prefix(end.kind)?
                .strip_prefix("://")
        };
        on_the_way
            && version().is_some_and(|version| {
                end.since
                    .is_none_or(|since| major_and_minor(version).is_some_and(|release| release < since))
            })
    })
}

/// The first two numbers of a runtime's version, such as `1.7` for `1.7.2-k3s1`.
fn major_and_minor(version: &str) -> Option<(u32, u32)> {
    let version = version.strip_prefix('v').unwrap_or(version);
    let mut numbers = version.split(|c: char| !c.is_ascii_digit());
    Some((numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_runtime_version_is_read_by_its_first_two_numbers() {
        assert_eq!(major_and_minor("1.7.2"), Some((1, 7)));
        assert_eq!(major_and_minor("1.6.8+bottlerocket"), Some((1, 6)));
        assert_eq!(major_and_minor("2.0.0-rc.1"), Some((2, 0)));
        assert_eq!(major_and_minor("1.17.3-1.rhaos4.4.el8"), Some((1, 17)));
        assert_eq!(major_and_minor("Unknown"), None);
        assert_eq!(major_and_minor(""), None);
    }
}
