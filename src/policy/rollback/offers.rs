//! Whether a platform offers a rollback, with source and date. The facts themselves are in the files of `platforms`.

use crate::inventory::Inventory;
use crate::inventory::platform::Platform;
use crate::platforms::{Spec, eks, local, offer};

#[derive(Debug, PartialEq, Eq)]
pub struct Offer {
    pub platform: Platform,
    /// Its name in sentences.
    pub name: &'static str,
    /// Whether it offers a rollback of the control plane.
    pub control_plane: Offered,
    /// The conditions, in a sentence without a full stop.
    pub terms: &'static str,
    pub source: &'static str,
    /// When the source was read or written.
    pub date: &'static str,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Offered {
    Yes,
    /// Only while the kube-apiservers emulate the older minor.
    WhileEmulated,
    No,
    /// No documentation about it is known.
    Unknown,
}

pub const OFFERS: &[Offer] = &[
    offer(Platform::Eks.spec()),
    offer(Platform::Gke.spec()),
    offer(Platform::Aks.spec()),
    offer(Platform::Oke.spec()),
    offer(Platform::K0s.spec()),
    offer(Platform::K3s.spec()),
    offer(Platform::Rke2.spec()),
    offer(Platform::ClusterApi.spec()),
    offer(Platform::Kubeadm.spec()),
    offer(Platform::Doks.spec()),
    offer(Platform::Lke.spec()),
    offer(Platform::Iks.spec()),
    offer(Platform::Roks.spec()),
    offer(Platform::Ack.spec()),
    offer(Platform::OpenShift.spec()),
    offer(Platform::HyperShift.spec()),
    offer(Platform::Kops.spec()),
    offer(Platform::Talos.spec()),
    offer(Platform::Gardener.spec()),
];

/// Products that count as one of those platforms, and have another way back.
static OF_PRODUCTS: [(&Spec, Offer); 6] = [
    (&eks::ANYWHERE, offer(&eks::ANYWHERE)),
    (&local::MINIKUBE, offer(&local::MINIKUBE)),
    (&local::KIND, offer(&local::KIND)),
    (&local::DOCKER_DESKTOP, offer(&local::DOCKER_DESKTOP)),
    (&local::K3D, offer(&local::K3D)),
    (&local::RANCHER_DESKTOP, offer(&local::RANCHER_DESKTOP)),
];

impl Offer {
    /// The offer of the platform that upgrades this cluster.
    pub(crate) fn for_cluster(inventory: &Inventory) -> Option<&'static Self> {
        let platform = inventory.platform.as_ref()?.platform;
        let spec = Spec::advised(inventory);
        let own = OF_PRODUCTS.iter().find(|(product, _)| *product == spec);
        own.map(|(_, offer)| offer).or_else(|| Self::of(platform))
    }

    pub fn of(platform: Platform) -> Option<&'static Self> {
        OFFERS.iter().find(|offer| offer.platform == platform)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_platform_has_one_row_with_its_source_and_date() {
        for platform in Platform::all() {
            let rows = OFFERS.iter().filter(|offer| offer.platform == platform);
            assert_eq!(rows.count(), 1, "{}", platform.name());
        }
        for offer in OFFERS {
            assert!(offer.source.starts_with("https://"), "{}", offer.name);
            assert!(offer.date.starts_with("2026-"), "{}", offer.name);
            assert!(!offer.terms.ends_with('.'), "{}", offer.name);
        }
    }

    #[test]
    fn who_takes_a_control_plane_back() {
        let who = |offered| {
            let rows = OFFERS.iter().filter(move |offer| offer.control_plane == offered);
            rows.map(|offer| offer.platform.name()).collect::<Vec<_>>()
        };
        assert_eq!(who(Offered::Yes), ["eks", "kubeadm"]);
        assert_eq!(who(Offered::WhileEmulated), ["gke"]);
        assert_eq!(
            who(Offered::No),
            [
                "aks",
                "oke",
                "k0s",
                "k3s",
                "rke2",
                "cluster-api",
                "lke",
                "iks",
                "roks",
                "openshift",
                "hypershift",
                "talos",
                "gardener"
            ]
        );
    }
}
