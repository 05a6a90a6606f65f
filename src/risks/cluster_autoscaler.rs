//! `add-on/cluster-autoscaler`: the minor of cluster-autoscaler is too far from that of the control plane.

use super::risk::{
    AutoscalerMismatch, Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source,
};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::platforms::kops;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "add-on/cluster-autoscaler",
    what: "cluster-autoscaler in kube-system is newer than the oldest kube-apiserver, or two or more minor versions \
           behind today's control plane or the target. kOps chooses a newer one itself, so there only 1.35 or newer under a \
           kube-apiserver below 1.34 counts as too new.",
    why: "cluster-autoscaler 1.N is made for Kubernetes 1.N. With another one it may stop adding nodes, and drained \
          pods then stay pending. Its releases follow those of Kubernetes by weeks, so one minor behind is not reported.",
    remedy: "Run the cluster-autoscaler of the control plane's minor version, and upgrade it after each control plane \
             upgrade.",
    preflight: PreflightRule::ForAll(PreflightStop::Never),
    sources: || vec![SOURCE],
    find: find_cluster_autoscaler_risks,
};

const SOURCE: Source = Source {
    url: "https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/README.md#releases",
    date: "2026-08-22",
};

/// On a cluster older than 1.34, kOps installs no cluster-autoscaler newer than 1.34:
/// <https://github.com/kubernetes/kops/pull/19008>
const LAST_FOR_OLDER: Minor = Minor::new(34);

fn find_cluster_autoscaler_risks(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let today = Apiservers::of(context.inventory);
    let is_too_new = |minor: Minor, server: Minor| {
        if context.platform.name == kops::SPEC.name {
            server < LAST_FOR_OLDER && minor > LAST_FOR_OLDER
        } else {
            minor > server
        }
    };
    for &minor in &context.inventory.details.autoscalers {
        let last = minor.next();
        let mismatch = match (today, context.target) {
            (Some(today), _) if is_too_new(minor, today.lo) => AutoscalerMismatch::Newer(today.lo),
            (Some(today), _) if today.hi > last => AutoscalerMismatch::Behind(today.hi),
            (_, Some(target)) if target > last => AutoscalerMismatch::BehindTarget(target),
            _ => continue,
        };
        let first = context
            .steps_taking_control_plane_above(last)
            .and_then(|steps| steps.first().copied());
        let first = first.filter(|_| !matches!(mismatch, AutoscalerMismatch::Newer(_)));
        found.add_risk(Evidence::Autoscaler { minor, mismatch }, SOURCE, None, first);
    }
}
