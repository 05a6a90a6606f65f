//! Whether a platform offers a rollback, with source and date. The facts themselves are in the files of `platforms`.

use crate::inventory::Inventory;
use crate::inventory::platform::Platform;
use crate::platforms::{Spec, eks, local};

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

/// The platforms that have the finding `rollback/platform`. Of any other, only the runbook has the way back.
pub(crate) const OFFERS: &[Offer] = &[
    of_platform(Platform::Eks),
    of_platform(Platform::Gke),
    of_platform(Platform::Aks),
    of_platform(Platform::Oke),
    of_platform(Platform::K0s),
    of_platform(Platform::K3s),
    of_platform(Platform::Rke2),
    of_platform(Platform::ClusterApi),
    of_platform(Platform::Kubeadm),
    of_platform(Platform::Doks),
    of_platform(Platform::Lke),
    of_platform(Platform::Iks),
    of_platform(Platform::Roks),
    of_platform(Platform::Ack),
    of_platform(Platform::OpenShift),
    of_platform(Platform::HyperShift),
    of_platform(Platform::Kops),
    of_platform(Platform::Talos),
    of_platform(Platform::Gardener),
];

/// Products that count as one of those platforms, and have another way back.
static OF_PRODUCTS: [(&Spec, Offer); 6] = [
    (&eks::ANYWHERE, offer(Platform::Eks, &eks::ANYWHERE)),
    (&local::MINIKUBE, offer(Platform::Kubeadm, &local::MINIKUBE)),
    (&local::KIND, offer(Platform::Kubeadm, &local::KIND)),
    (
        &local::DOCKER_DESKTOP,
        offer(Platform::Kubeadm, &local::DOCKER_DESKTOP),
    ),
    (&local::K3D, offer(Platform::K3s, &local::K3D)),
    (
        &local::RANCHER_DESKTOP,
        offer(Platform::K3s, &local::RANCHER_DESKTOP),
    ),
];

const fn of_platform(platform: Platform) -> Offer {
    offer(platform, platform.spec())
}

/// It is for constants, where a missing way back stops the build.
const fn offer(platform: Platform, spec: &Spec) -> Offer {
    let way = spec.way_back.expect("an offer needs a way back");
    Offer {
        platform,
        name: way.name,
        control_plane: way.offered,
        terms: way.terms,
        source: way.source,
        date: way.date,
    }
}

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
        for platform in Platform::all().filter(|it| *it != Platform::Kapsule) {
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
