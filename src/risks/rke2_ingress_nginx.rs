//! `add-on/rke2-ingress-nginx`: a step takes RKE2 to 1.38 while its own ingress-nginx is installed.

use super::risk::{Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source};
use crate::inventory::platform::Platform;
use crate::inventory::version::Minor;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "add-on/rke2-ingress-nginx",
    what: "A step takes RKE2 to 1.38, and kube-system has a pod of the chart rke2-ingress-nginx, also beside Traefik. A \
           pod that has ended or is being deleted does not count, and neither does an ingress-nginx that you installed.",
    why: "RKE2 1.38 no longer has ingress-nginx, and its manual says that the upgrade fails for a cluster that still uses it.",
    remedy: REMEDY,
    preflight: PreflightRule::ForAll(PreflightStop::OwnUpgrade(None)),
    sources: || vec![SOURCE],
    find: find_ingress_nginx,
};

pub(crate) const REMEDY: &str = "Migrate to Traefik first, until RKE2 has removed ingress-nginx: \
    https://docs.rke2.io/reference/ingress_migration";

const FIRST_WITHOUT_IT: Minor = Minor::new(38);

const SOURCE: Source = Source {
    url: "https://docs.rke2.io/networking/networking_services",
    date: "2027-01-10",
};

fn find_ingress_nginx(context: &RiskContext<'_>, found: &mut RiskCollector) {
    if context.inventory.details.has_rke2_ingress_nginx
        && context.runs_on_platform(Platform::Rke2)
        && let Some(steps) = context.steps_taking_control_plane_to(FIRST_WITHOUT_IT)
    {
        found.add_risk(Evidence::Rke2IngressNginx, SOURCE, None, steps);
    }
}
