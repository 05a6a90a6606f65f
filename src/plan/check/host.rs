//! A node in a replay, with each of its kube-proxies.

use super::flags::{self, SkewChecker};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;

/// A kube-proxy pod, as it is while a plan is checked step by step.
pub(super) struct ReplayedProxyPod {
    pub(super) minor: Option<Minor>,
    /// The index of the pod's workload; `None` for a static pod.
    pub(super) workload: Option<usize>,
    pub(super) bits: u8,
    /// The distance in minors from the kubelet of the pod's node if that is too large, else 0.
    pub(super) distance: u16,
}

impl ReplayedProxyPod {
    pub(super) fn belongs_to_workload(&self, workload_index: usize) -> bool {
        self.workload == Some(workload_index)
    }
}

/// A node and its kube-proxies, as they are while a plan is checked step by step. A kube-proxy pod whose node is not in
/// the cluster's node list gets an entry of its own, without a kubelet.
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a claim of its own about the node"
)]
pub(super) struct ReplayedNode<'a> {
    pub(super) name: &'a str,
    pub(super) kubelet: Option<Minor>,
    /// The minor of the kube-apiserver that runs on this node. The node is upgraded with that kube-apiserver while both
    /// run the same minor.
    pub(super) own_apiserver: Option<Minor>,
    /// Whether the platform itself takes the node to the new minor, in or after each control plane upgrade.
    pub(super) is_replaced_by_platform: bool,
    /// Today's newest kubelet in the node's pool, if that pool is set to one version for all its nodes. No upgrade of the
    /// node may end lower.
    pub(super) floor: Option<Minor>,
    /// The minor of the newest kubelet in the node's pool, taken over all nodes that are upgraded together with this one
    /// (their highest `floor`). An upgrade to that minor may skip minors, even if nodes otherwise go one minor at a time.
    pub(super) shared_floor: Option<Minor>,
    /// The skew rules that the kubelet breaks, one bit for each: too far behind kube-apiserver, or newer than it.
    pub(super) bits: u8,
    pub(super) pods: Vec<ReplayedProxyPod>,
    pub(super) is_planned: bool,
    pub(super) in_rollout: bool,
    /// Whether the node has a static kube-proxy of unknown version, so that it is unknown if the whole node runs the
    /// minor of its own kube-apiserver.
    pub(super) is_unsure: bool,
}

impl ReplayedNode<'_> {
    pub(super) fn static_proxy_minors(&self) -> impl Iterator<Item = Minor> {
        self.pods
            .iter()
            .filter(|pod| pod.workload.is_none())
            .filter_map(|pod| pod.minor)
    }

    /// Whether one of the node's kube-proxies is a static pod.
    pub(super) fn has_static_proxy(&self) -> bool {
        self.pods.iter().any(|pod| pod.workload.is_none())
    }

    /// Whether the kubelet and all static kube-proxies are known to run `minor`.
    pub(super) fn kubelet_and_static_proxies_run(&self, minor: Minor) -> bool {
        self.kubelet == Some(minor) && !self.is_unsure && self.static_proxy_minors().all(|own| own == minor)
    }

    /// Whether the kubelet and the static kube-proxies run the minor of the kube-apiserver on this node, and so are
    /// upgraded with it. `oldest_apiserver` is the minor of the oldest kube-apiserver at that point.
    pub(super) fn is_upgraded_with_own_apiserver(&self, oldest_apiserver: Minor) -> bool {
        let own = self.own_apiserver.map(|own| own.max(oldest_apiserver));
        own.is_some_and(|own| self.kubelet_and_static_proxies_run(own))
    }

    /// Whether upgrading this node to `minor` changes anything. A kubelet never goes back; a static kube-proxy is set to
    /// `minor`.
    pub(super) fn is_changed_by_upgrade_to(&self, minor: Minor) -> bool {
        self.kubelet.is_some_and(|kubelet| {
            kubelet < minor || (kubelet == minor && self.static_proxy_minors().any(|own| own != minor))
        })
    }

    /// Sets the kubelet and the static kube-proxies to a minor.
    pub(super) fn set_kubelet_and_static_proxies_to(&mut self, minor: Minor) {
        self.kubelet = Some(minor);
        self.is_unsure = false;
        let statics = self.pods.iter_mut().filter(|pod| pod.workload.is_none());
        for own in statics.filter_map(|pod| pod.minor.as_mut()) {
            *own = minor;
        }
    }

    /// Recomputes the skew rules that the node breaks. Returns the first component that breaks a new rule, with the bits
    /// of the new rules. The skew between kubelet and kube-proxy is checked only if `rechecks_kubelet_proxy_skew`.
    /// `skips_kubelet_and_static_proxies` is for a node that is being upgraded together with the kube-apiserver on it.
    pub(super) fn recheck_and_find_newly_broken_bits(
        &mut self,
        skew: &SkewChecker<'_>,
        rechecks_kubelet_proxy_skew: bool,
        skips_kubelet_and_static_proxies: bool,
    ) -> Option<(Component, u8)> {
        let mut added = None;
        if !skips_kubelet_and_static_proxies {
            let now = self
                .kubelet
                .map_or(0, |minor| skew.broken_rule_bits(Component::Kubelet, minor));
            if now & !self.bits != 0 {
                added = Some((Component::Kubelet, now & !self.bits));
            }
            self.bits = now;
        }
        for pod in &mut self.pods {
            let Some(minor) = pod.minor else { continue };
            if skips_kubelet_and_static_proxies && pod.workload.is_none() {
                continue;
            }
            let pair = match self.kubelet {
                Some(kubelet) if rechecks_kubelet_proxy_skew => skew.kubelet_proxy_skew_bit(minor, kubelet),
                _ => flags::only_kubelet_proxy_skew_bit(pod.bits),
            };
            let now = skew.broken_rule_bits(Component::KubeProxy, minor) | pair;
            if now & !pod.bits != 0 && added.is_none() {
                added = Some((Component::KubeProxy, now & !pod.bits));
            }
            pod.bits = now;
        }
        added
    }

    /// For each kube-proxy that is too many minors from the kubelet, stores by how many they differ, so that a later
    /// check can tell whether that has grown.
    pub(super) fn record_excess_kubelet_proxy_skew(&mut self) {
        for pod in &mut self.pods {
            let is_apart = flags::only_kubelet_proxy_skew_bit(pod.bits) != 0;
            let pair = pod.minor.zip(self.kubelet).filter(|_| is_apart);
            pod.distance = pair.map_or(0, |(minor, kubelet)| minor.distance(kubelet));
        }
    }

    /// Whether a kube-proxy that was already too far from the kubelet is now further from it, such as 4 minors before a
    /// control plane upgrade and 5 after it.
    pub(super) fn has_excess_kubelet_proxy_skew_grown(&self) -> bool {
        let mut pods = self.pods.iter().filter(|pod| pod.distance != 0);
        pods.any(|pod| {
            let pair = pod.minor.zip(self.kubelet);
            pair.is_some_and(|(minor, kubelet)| minor.distance(kubelet) > pod.distance)
        })
    }

    /// The first component on the node that is too far behind the newest kube-apiserver. With
    /// `skips_kubelet_and_static_proxies`, only the kube-proxy pods of workloads are considered.
    pub(super) fn component_too_far_behind(
        &self,
        skips_kubelet_and_static_proxies: bool,
    ) -> Option<Component> {
        if !skips_kubelet_and_static_proxies && flags::is_behind(self.bits) {
            return Some(Component::Kubelet);
        }
        let mut judged = self
            .pods
            .iter()
            .filter(|pod| !skips_kubelet_and_static_proxies || pod.workload.is_some());
        judged
            .any(|pod| flags::is_behind(pod.bits))
            .then_some(Component::KubeProxy)
    }

    /// Whether the kubelet or a kube-proxy is below a minor.
    pub(super) fn has_component_below(&self, minor: Minor) -> bool {
        let pods = self.pods.iter();
        let mut minors = self.kubelet.into_iter().chain(pods.filter_map(|pod| pod.minor));
        minors.any(|own| own < minor)
    }
}
