//! A node in a replay, with each of its kube-proxies.

use super::flags::{self, Skew};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;

/// A kube-proxy in the replay.
pub(super) struct Pod {
    pub(super) minor: Option<Minor>,
    /// The index of the pod's workload; `None` for a static pod.
    pub(super) workload: Option<usize>,
    pub(super) bits: u8,
    /// The distance in minors from the kubelet of the pod's node if that is too large, else 0.
    pub(super) distance: u16,
}

impl Pod {
    pub(super) fn belongs_to_workload(&self, workload: usize) -> bool {
        self.workload == Some(workload)
    }
}

/// A node in the replay, or a kube-proxy whose node is not listed.
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a claim of its own about the node"
)]
pub(super) struct Host<'a> {
    pub(super) name: &'a str,
    pub(super) kubelet: Option<Minor>,
    /// The minor of the host's own kube-apiserver. The host is upgraded with that apiserver while both run the same
    /// minor.
    pub(super) own_apiserver: Option<Minor>,
    /// Whether the platform takes the host to the new minor in or after each hop.
    pub(super) is_replaced_by_platform: bool,
    /// Today's newest kubelet in the host's pool, if that pool is set to one version for all its nodes. No roll may end
    /// lower.
    pub(super) floor: Option<Minor>,
    /// The highest `floor` among the nodes that are rolled together with this one. A roll to that minor may skip minors.
    pub(super) shared_floor: Option<Minor>,
    /// The rules that the kubelet breaks, as bits.
    pub(super) bits: u8,
    pub(super) pods: Vec<Pod>,
    pub(super) is_planned: bool,
    pub(super) in_rollout: bool,
    /// Whether an unread static kube-proxy makes it unknown if the host runs its apiserver's minor.
    pub(super) is_unsure: bool,
}

impl Host<'_> {
    pub(super) fn static_proxy_minors(&self) -> impl Iterator<Item = Minor> {
        self.pods
            .iter()
            .filter(|pod| pod.workload.is_none())
            .filter_map(|pod| pod.minor)
    }

    /// Whether one of the host's kube-proxies is a static pod.
    pub(super) fn has_static_proxy(&self) -> bool {
        self.pods.iter().any(|pod| pod.workload.is_none())
    }

    /// Whether the kubelet and all static kube-proxies are known to run that minor.
    pub(super) fn runs_all_at(&self, minor: Minor) -> bool {
        self.kubelet == Some(minor) && !self.is_unsure && self.static_proxy_minors().all(|own| own == minor)
    }

    /// Whether the kubelet and the static kube-proxies run the minor of the host's own apiserver.
    pub(super) fn moves_with_own_apiserver(&self, oldest_apiserver: Minor) -> bool {
        let own = self.own_apiserver.map(|own| own.max(oldest_apiserver));
        own.is_some_and(|own| self.runs_all_at(own))
    }

    /// Whether a roll to a minor changes anything. A kubelet never goes back; a static kube-proxy gets the minor of the
    /// roll.
    pub(super) fn is_changed_by_roll_to(&self, minor: Minor) -> bool {
        self.kubelet.is_some_and(|kubelet| {
            kubelet < minor || (kubelet == minor && self.static_proxy_minors().any(|own| own != minor))
        })
    }

    /// Sets the kubelet and the static kube-proxies to a minor.
    pub(super) fn move_to(&mut self, minor: Minor) {
        self.kubelet = Some(minor);
        self.is_unsure = false;
        let statics = self.pods.iter_mut().filter(|pod| pod.workload.is_none());
        for own in statics.filter_map(|pod| pod.minor.as_mut()) {
            *own = minor;
        }
    }

    /// Judges the host again. Returns the first component that breaks a new rule, with the rule. Pairs are checked only
    /// if something on the host has moved. An exempt host, which moves with its own apiserver, is judged by its own
    /// apiserver, so its kubelet and static kube-proxies break nothing.
    pub(super) fn update_broken_rules(
        &mut self,
        skew: &Skew<'_>,
        has_moved: bool,
        is_exempt: bool,
    ) -> Option<(Component, u8)> {
        let mut added = None;
        if !is_exempt {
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
            if is_exempt && pod.workload.is_none() {
                continue;
            }
            let pair = match self.kubelet {
                Some(kubelet) if has_moved => skew.kubelet_proxy_skew_bit(minor, kubelet),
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

    /// Stores the distance of each kube-proxy that is too far from the kubelet.
    pub(super) fn record_pair_distances(&mut self) {
        for pod in &mut self.pods {
            let is_apart = flags::only_kubelet_proxy_skew_bit(pod.bits) != 0;
            let pair = pod.minor.zip(self.kubelet).filter(|_| is_apart);
            pod.distance = pair.map_or(0, |(minor, kubelet)| minor.distance(kubelet));
        }
    }

    /// Whether a pair that was too far apart is now further apart, such as 4 minors before a hop and 5 after it.
    pub(super) fn is_pair_pushed_further_apart(&self) -> bool {
        let mut pods = self.pods.iter().filter(|pod| pod.distance != 0);
        pods.any(|pod| {
            let pair = pod.minor.zip(self.kubelet);
            pair.is_some_and(|(minor, kubelet)| minor.distance(kubelet) > pod.distance)
        })
    }

    /// The first component on the host that is too far behind the newest kube-apiserver.
    pub(super) fn component_too_far_behind(&self, is_exempt: bool) -> Option<Component> {
        if !is_exempt && flags::is_behind(self.bits) {
            return Some(Component::Kubelet);
        }
        let mut judged = self
            .pods
            .iter()
            .filter(|pod| !is_exempt || pod.workload.is_some());
        judged
            .any(|pod| flags::is_behind(pod.bits))
            .then_some(Component::KubeProxy)
    }

    /// Whether the kubelet or a kube-proxy is below a minor.
    pub(super) fn is_below(&self, minor: Minor) -> bool {
        let pods = self.pods.iter();
        let mut minors = self.kubelet.into_iter().chain(pods.filter_map(|pod| pod.minor));
        minors.any(|own| own < minor)
    }
}
