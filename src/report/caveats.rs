//! What a good answer must not hide. The verdict is only about versions, and the gate may pass, although a part of the
//! cluster does not run. That is settled here, and every format shows it beside the answer.

use std::collections::BTreeSet;

use super::judgement::Judgement;
use super::{Evidence, Verdict};
use crate::plan::refusal::Refusal;
use crate::platforms::{Offered, WayBack};
use crate::risks::{PreflightStop, Risk};

/// A caveat to a positive answer, such as a control plane that is down. The output shows it after ", but". It changes
/// neither the verdict nor the exit code.
pub(crate) enum Caveat<'a> {
    /// A part of the control plane does not run; holds the first risk with the key `control-plane/not-ready`.
    ControlPlaneDown(&'a Risk),
    /// The first other risk for which the preflight check would stop.
    WouldStop(&'a Risk),
    /// kubeadm would refuse the next upgrade.
    WouldBeRefused(&'a Refusal),
    /// A kube-proxy does not run; holds the first risk with the key `node/kube-proxy`.
    KubeProxyDown(&'a Risk),
    /// NotReady nodes, except those that are being removed or stopped, and those that a risk about the control plane or
    /// kube-proxy already names.
    NotReady(Vec<&'a String>),
    OutOfPolicyToday,
    /// Hosts that are still cordoned.
    Cordoned(&'a [String]),
    /// The platform has no rollback, although the skew policy would allow one.
    NoRollback(&'a WayBack),
}

impl Judgement {
    /// The caveats to show beside a positive answer such as READY or DONE, the most important first. A control plane that
    /// does not run is always a caveat, and so is a risk that would stop the next upgrade. Unhealthy workers count only once the upgrade is done, because nodes restart
    /// during it.
    pub(crate) fn caveats_to_answer(&self) -> Vec<Caveat<'_>> {
        let out_today = (self.in_policy == Some(false)).then_some(Caveat::OutOfPolicyToday);
        if self.is_version_change_complete() {
            let hosts = &self.cordoned_hosts;
            let cordoned = (!hosts.is_empty()).then_some(Caveat::Cordoned(hosts));
            let caveats_about_health = self.caveats_about_health().into_iter();
            // The caveats about health already name the nodes that are down.
            let stopping = (self.first_other_stopping_risk())
                .filter(|it| it.preflight_stop == PreflightStop::Always)
                .map(Caveat::WouldStop);
            return (caveats_about_health
                .chain(stopping)
                .chain(out_today)
                .chain(cordoned))
            .collect();
        }
        let mut caveats = Vec::from_iter(self.first_control_plane_down_risk().map(Caveat::ControlPlaneDown));
        caveats.extend(self.first_other_stopping_risk().map(Caveat::WouldStop));
        if self.target.is_some() && self.verdict == Verdict::Ready && self.verify_answer().is_none() {
            caveats.extend(self.preflight.refusal.as_ref().map(Caveat::WouldBeRefused));
            caveats.extend(out_today);
            caveats.extend(self.platform_statement_of_no_rollback().map(Caveat::NoRollback));
        }
        caveats
    }

    fn first_other_stopping_risk(&self) -> Option<&Risk> {
        let is_rollback = self.rest.as_ref().is_some_and(|it| it.is_rollback);
        (self.preflight.stopping_risks.iter()).find(|it| !is_rollback && !it.is_control_plane_down())
    }

    /// The first risk that a part of the control plane does not run.
    pub(crate) fn first_control_plane_down_risk(&self) -> Option<&Risk> {
        self.risks.iter().find(|risk| risk.is_control_plane_down())
    }

    /// The caveats about health, which versions do not show: components that do not run, and NotReady nodes.
    pub(crate) fn caveats_about_health(&self) -> Vec<Caveat<'_>> {
        let control_plane = self.first_control_plane_down_risk();
        let kube_proxy = self.risks.iter().find(|risk| risk.is_kube_proxy_down());
        let named = control_plane.into_iter().chain(kube_proxy).flat_map(Risk::nodes);
        let named: BTreeSet<&String> = named.chain(&self.leaving).collect();
        let judged = self.nodes.iter().filter(|row| row.is_judged());
        let down = judged.filter(|row| row.ready == Some(false) && !named.contains(&row.name));
        let down: Vec<&String> = down.map(|row| &row.name).collect();
        let caveats = [
            control_plane.map(Caveat::ControlPlaneDown),
            kube_proxy.map(Caveat::KubeProxyDown),
            (!down.is_empty()).then_some(Caveat::NotReady(down)),
        ];
        caveats.into_iter().flatten().collect()
    }

    /// What the platform documents about rollbacks, if `--rollback` was given and the platform offers none.
    pub(crate) fn platform_statement_of_no_rollback(&self) -> Option<&WayBack> {
        self.findings.iter().find_map(|finding| match finding.evidence {
            Evidence::PlatformOffer(offer) if offer.offered == Offered::No => Some(offer),
            _ => None,
        })
    }
}
