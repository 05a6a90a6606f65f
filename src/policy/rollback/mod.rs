//! A rollback of the control plane by one minor: finds the kube-apiservers that do not report how far they can go back.
//! The rules are in `rules::rollback`.

use crate::inventory::component::Component;
use crate::inventory::gap::{Gap, GapReason};
use crate::inventory::version::Minor;
use crate::inventory::{Instance, Inventory};

/// From this minor on, kube-apiservers report a minCompatibility.
/// <https://github.com/kubernetes/enhancements/tree/master/keps/sig-architecture/4330-compatibility-versions>
const REPORTED_FROM: Minor = Minor::new(33);

/// Records as missing data the kube-apiservers that report no minCompatibility. That makes the verdict unknown only if
/// their minor is new enough to report one.
pub(super) fn gaps_for_unreported_min_compatibility(inventory: &Inventory) -> Vec<Gap> {
    let silent = inventory.instances.iter().filter(|instance| {
        instance.judged
            && instance.component == Component::KubeApiserver
            && !instance
                .binary()
                .is_some_and(|minor| inventory.compatibility_reported_by.contains(&minor))
    });
    let (reporting, older): (Vec<&Instance>, Vec<&Instance>) =
        silent.partition(|instance| instance.binary() >= Some(REPORTED_FROM));
    let gap = |required: bool, instances: Vec<&Instance>| {
        let apiservers: Vec<String> = instances.iter().map(|instance| instance.name.clone()).collect();
        let reason = GapReason::CompatibilityUnreported { apiservers, required };
        (!instances.is_empty()).then(|| Gap::of(reason))
    };
    gap(true, reporting)
        .into_iter()
        .chain(gap(false, older))
        .collect()
}
