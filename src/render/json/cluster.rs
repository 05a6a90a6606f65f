//! The control plane and the nodes in the JSON report.

use schemars::JsonSchema;
use serde::Serialize;

use super::text::{Text, ToText, minor_text, output};
use crate::inventory::version::Minor;
use crate::report::{self, Half};

output! {
    /// The versions and the instances of the control plane components.
    struct ControlPlane {
        /// The oldest minor version among the kube-apiservers. An emulated version counts in place of the binary's.
        oldest: Option<Text>,
        /// The newest minor version among the kube-apiservers. An emulated version counts in place of the binary's.
        newest: Option<Text>,
        /// The number of kube-apiservers that hold a live Lease.
        running: Option<usize>,
        /// The highest minimum compatibility version (`--min-compatibility-version`) that a kube-apiserver reports.
        min_compatibility: Option<Text>,
        /// The instances of the control plane components that were found.
        instances: Vec<Instance>,
    }

    /// One instance of a control plane component.
    struct Instance {
        /// The component that the instance runs, such as `kube-apiserver`.
        component: &'static str,
        /// The name of the instance.
        name: Text,
        /// The node on which the instance runs.
        node: Option<Text>,
        /// The version of the instance, as it was read.
        version: Option<Text>,
        /// The minor version of the instance's binary.
        minor: Option<Text>,
        /// The minor version that the instance emulates.
        emulated_minor: Option<Text>,
        /// Where the instance's version comes from, such as `version` (the `/version` endpoint), `pod` or `serverNode`.
        from: &'static str,
        /// The container image of the instance.
        image: Option<Text>,
        /// Whether the instance is checked against the policy.
        judged: bool,
    }

    /// A node, with the versions and the skew of its kubelet and kube-proxy.
    struct Node {
        /// The name of the node.
        name: Text,
        /// The pool that the node belongs to; null if it has none.
        pool: Option<Text>,
        /// The roles of the node.
        roles: Vec<Text>,
        /// Whether the node is Ready; null if it has no Ready condition.
        ready: Option<bool>,
        /// Whether the node is cordoned.
        cordoned: bool,
        /// Whether the node is virtual: its kubelet does not belong to this cluster.
        r#virtual: bool,
        /// Whether `--exclude` leaves the node out of the check.
        excluded: bool,
        /// Whether this is a control plane node whose kubelet is upgraded together with its kube-apiserver.
        bound: bool,
        /// The operating system of the node.
        os: Option<Text>,
        /// The zone of the node.
        zone: Option<Text>,
        /// Whether the node's kubelet is older than the target's minor version.
        lagging: bool,
        /// The version of the node's kubelet.
        kubelet: Kubelet,
        /// The kube-proxy pods on the node.
        kube_proxy: Vec<KubeProxy>,
        /// How many minor versions the node's kubelet and kube-proxy are apart; with several kube-proxies, the largest
        /// distance.
        pair_distance: Option<u16>,
        /// The newest minor version of the control plane that supports this node.
        good_until: Option<Text>,
        /// Whether the node is too old today: the newest kube-apiserver is already newer than `goodUntil`.
        is_out_today: bool,
        /// The node's version skew with the control plane as it is today.
        now: Now,
        /// The node's version skew with the control plane at each minor version on the way to the target. Without a target,
        /// the next minor versions are previewed.
        hops: Vec<HopCell>,
    }

    /// The version of a node's kubelet.
    struct Kubelet {
        /// The version that the kubelet reports.
        version: Option<Text>,
        /// The minor version of the kubelet.
        minor: Option<Text>,
    }

    /// A kube-proxy pod on a node.
    struct KubeProxy {
        /// The name of the kube-proxy pod.
        pod: Text,
        /// The version of kube-proxy; null if it is unknown.
        version: Option<Text>,
        /// The minor version of kube-proxy.
        minor: Option<Text>,
        /// The container image of kube-proxy.
        image: Option<Text>,
    }

    /// A kube-proxy pod whose node is not in the report's `nodes`, or that names no node.
    struct StrayKubeProxy {
        /// The name of the kube-proxy pod.
        pod: Text,
        /// The node that the pod's `spec.nodeName` names.
        node: Option<Text>,
        /// The version of kube-proxy; null if it is unknown.
        version: Option<Text>,
        /// The minor version of kube-proxy.
        minor: Option<Text>,
    }

    /// A node's version skew with the control plane as it is today.
    struct Now {
        /// Whether the node is within the policy today: `ok`, `atLimit` (too old after the next control plane upgrade),
        /// `behind` (too old), `newer` (too new), `unknown` or `notJudged` (virtual or excluded).
        #[schemars(extend("enum" = ["ok", "atLimit", "behind", "newer", "unknown", "notJudged"]))]
        state: &'static str,
        /// How many minor versions the kubelet is behind today's newest kube-apiserver; negative if it is newer, and null if
        /// that is unknown.
        kubelet: Option<i32>,
        /// How many minor versions kube-proxy is behind today's newest kube-apiserver; null if the node has no kube-proxy,
        /// or its version is unknown.
        kube_proxy: Option<i32>,
        /// The keys of the findings that cause the node's `state`.
        reasons: Vec<Text>,
    }

    /// A node's version skew if all kube-apiservers ran one given minor version.
    struct HopCell {
        /// The minor version that all kube-apiservers would run.
        minor: Text,
        /// Whether the node would be within the policy at `minor`: `ok`, `atLimit` (too old one minor version later),
        /// `behind` (too old), `newer` (too new), `unknown` or `notJudged` (virtual or excluded).
        #[schemars(extend("enum" = ["ok", "atLimit", "behind", "newer", "unknown", "notJudged"]))]
        state: &'static str,
        /// How many minor versions the kubelet would be behind kube-apiservers at `minor`; negative if it is newer, and null
        /// if that is unknown.
        kubelet: Option<i32>,
        /// How many minor versions kube-proxy would be behind kube-apiservers at `minor`; null if the node has no
        /// kube-proxy, or its version is unknown.
        kube_proxy: Option<i32>,
        /// The keys of the findings that cause the node's `state`.
        reasons: Vec<Text>,
    }
}

impl From<&report::ControlPlane> for ControlPlane {
    fn from(control_plane: &report::ControlPlane) -> Self {
        let report::ControlPlane {
            oldest,
            newest,
            running,
            min_compatibility,
            answers: _,
            instances,
        } = control_plane;
        Self {
            oldest: oldest.map(minor_text),
            newest: newest.map(minor_text),
            running: *running,
            min_compatibility: min_compatibility.map(minor_text),
            instances: instances.iter().map(Instance::from).collect(),
        }
    }
}

impl From<&report::InstanceRow> for Instance {
    fn from(row: &report::InstanceRow) -> Self {
        let report::InstanceRow {
            component,
            name,
            node,
            version,
            minor,
            emulated_minor,
            from,
            source: _,
            image,
            judged,
        } = row;
        Self {
            component: component.name(),
            name: name.to_text(),
            node: node.to_text(),
            version: version.to_text(),
            minor: minor.map(minor_text),
            emulated_minor: emulated_minor.map(minor_text),
            from,
            image: image.to_text(),
            judged: *judged,
        }
    }
}

impl Node {
    pub(super) fn new(row: &report::NodeRow, control_plane_minors: &[Minor]) -> Self {
        let report::NodeRow {
            name,
            pool,
            zone,
            roles,
            ready,
            cordoned,
            is_virtual,
            excluded,
            bound,
            os,
            lagging,
            left_behind: _,
            labels: _,
            kubelet,
            kube_proxy,
            pair_distance,
            good_until,
            is_out_today,
            is_problem: _,
            half_unread: _,
            now,
            hops,
        } = row;
        Self {
            name: name.to_text(),
            pool: pool.to_text(),
            roles: roles.to_text(),
            ready: *ready,
            cordoned: *cordoned,
            r#virtual: *is_virtual,
            excluded: *excluded,
            bound: *bound,
            os: os.to_text(),
            zone: zone.to_text(),
            lagging: *lagging,
            kubelet: Kubelet {
                version: kubelet.version.to_text(),
                minor: kubelet.minor.map(minor_text),
            },
            kube_proxy: kube_proxy.iter().map(KubeProxy::from).collect(),
            pair_distance: *pair_distance,
            good_until: good_until.map(minor_text),
            is_out_today: *is_out_today,
            now: Now {
                state: now.state.name(),
                kubelet: now.kubelet,
                kube_proxy: minors_behind(now.kube_proxy),
                reasons: now.reasons.to_text(),
            },
            hops: control_plane_minors
                .iter()
                .zip(hops.iter())
                .map(|(minor, hop)| HopCell {
                    minor: minor_text(*minor),
                    state: hop.state.name(),
                    kubelet: hop.kubelet,
                    kube_proxy: minors_behind(hop.kube_proxy),
                    reasons: hop.reasons.to_text(),
                })
                .collect(),
        }
    }
}

fn minors_behind(proxy_skew: Half) -> Option<i32> {
    match proxy_skew {
        Half::Behind(minors) => Some(minors),
        Half::Absent | Half::Unread => None,
    }
}

impl From<&report::StrayProxy> for StrayKubeProxy {
    fn from(stray: &report::StrayProxy) -> Self {
        let report::StrayProxy { proxy, node } = stray;
        let KubeProxy {
            pod,
            version,
            minor,
            image: _,
        } = proxy.into();
        Self {
            pod,
            node: node.to_text(),
            version,
            minor,
        }
    }
}

impl From<&report::ProxyRow> for KubeProxy {
    fn from(row: &report::ProxyRow) -> Self {
        let report::ProxyRow {
            starting: _,
            pod,
            version,
            minor,
            image,
            workload: _,
        } = row;
        Self {
            pod: pod.to_text(),
            version: version.to_text(),
            minor: minor.map(minor_text),
            image: image.to_text(),
        }
    }
}
