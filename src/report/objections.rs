//! What a good answer must not hide. The verdict is only about versions, and the gate may pass, although a part of the
//! cluster does not run. That is settled here, and every format shows it beside the answer.

use std::collections::BTreeSet;

use super::judgement::Judgement;
use super::{Evidence, Verdict};
use crate::platforms::{Offered, WayBack};
use crate::risks::Risk;

/// A fact that follows a good answer after ", but". It changes neither the verdict nor the exit code.
pub(crate) enum Objection<'a> {
    /// The first risk `control-plane/not-ready`.
    ControlPlaneDown(&'a Risk),
    /// The first risk `node/kube-proxy`.
    KubeProxyDown(&'a Risk),
    /// NotReady nodes that no risk about the control plane or kube-proxy names, and that are not leaving.
    NotReady(Vec<&'a String>),
    OutOfPolicyToday,
    /// Hosts that are still cordoned.
    Cordoned(&'a [String]),
    /// The platform has no rollback, although the skew policy would allow one.
    NoRollback(&'a WayBack),
}

impl Judgement {
    /// The objections to the answer, the most important first. A control plane that does not run is an objection in any
    /// case. The health of workers counts only once the upgrade is done, because nodes restart while it runs.
    pub(crate) fn objections(&self) -> Vec<Objection<'_>> {
        let out_today = (self.in_policy == Some(false)).then_some(Objection::OutOfPolicyToday);
        if self.is_done() {
            let hosts = &self.cordoned_hosts;
            let cordoned = (!hosts.is_empty()).then_some(Objection::Cordoned(hosts));
            let objections_about_health = self.objections_about_health().into_iter();
            return objections_about_health.chain(out_today).chain(cordoned).collect();
        }
        let mut objections = Vec::from_iter(self.control_plane_down().map(Objection::ControlPlaneDown));
        if self.target.is_some() && self.verdict == Verdict::Ready && self.verified().is_none() {
            objections.extend(out_today);
            objections.extend(self.refused_rollback().map(Objection::NoRollback));
        }
        objections
    }

    /// The first risk that a part of the control plane does not run.
    pub(crate) fn control_plane_down(&self) -> Option<&Risk> {
        self.risks.iter().find(|risk| risk.is_control_plane_down())
    }

    /// What the versions do not show: components that do not run, and NotReady nodes.
    pub(crate) fn objections_about_health(&self) -> Vec<Objection<'_>> {
        let control_plane = self.control_plane_down();
        let kube_proxy = self.risks.iter().find(|risk| risk.is_kube_proxy_down());
        let named = control_plane.into_iter().chain(kube_proxy).flat_map(Risk::nodes);
        let named: BTreeSet<&String> = named.chain(&self.leaving).collect();
        let judged = self.nodes.iter().filter(|row| row.is_judged());
        let down = judged.filter(|row| row.ready == Some(false) && !named.contains(&row.name));
        let down: Vec<&String> = down.map(|row| &row.name).collect();
        let objections = [
            control_plane.map(Objection::ControlPlaneDown),
            kube_proxy.map(Objection::KubeProxyDown),
            (!down.is_empty()).then_some(Objection::NotReady(down)),
        ];
        objections.into_iter().flatten().collect()
    }

    /// The terms of a platform that offers no rollback, if the question is about one.
    pub(crate) fn refused_rollback(&self) -> Option<&WayBack> {
        self.findings.iter().find_map(|finding| match finding.evidence {
            Evidence::PlatformOffer(offer) if offer.offered == Offered::No => Some(offer),
            _ => None,
        })
    }
}
