//! Risks: what was seen in a cluster and can stop a step or do harm, although the plan keeps the skew policy.
//!
//! The stage runs after the plan and its advice, and is pure. It changes neither the plan nor the verdict. Each key has
//! a file with its check and its table, and `unchecked` has what could not be read. A false alarm is worse than a missing
//! check, so a guess is marked as one.

mod cgroup_v1;
mod cluster_autoscaler;
mod context;
mod control_plane_not_ready;
mod cri_o_minor;
mod disruption_budget;
mod etcd_image_volume;
mod etcd_patch;
mod k3s_flannel;
mod last_minor;
mod node_cordoned;
mod node_kube_proxy;
mod node_not_ready;
mod node_unmanaged;
mod old_iptables_chains;
mod operator;
mod risk;
mod rke2_ingress_nginx;
mod stage;
mod unchecked;

pub(crate) use context::{RiskContext, UnplannedUpgrade};
pub(crate) use cri_o_minor::REMEDY as CRI_O_REMEDY;
pub(crate) use old_iptables_chains::REMEDY as OLD_CHAINS_REMEDY;
pub use risk::Risk;
pub(crate) use risk::{
    AutoscalerMismatch, CgroupEvidence, Evidence, NoRoom, NotReady, PreflightRule, PreflightStop, RiskCheck,
    WaiverCase, WayPast,
};
pub(crate) use rke2_ingress_nginx::REMEDY as INGRESS_NGINX_REMEDY;
pub(crate) use stage::{BEFORE_ADVICE, CHECKS, apply_waivers, find_risks, risk_check_with_key};
pub use unchecked::Unchecked;
pub(crate) use unchecked::{UncheckedReason, reasons_drain_check_is_incomplete, skipped_checks};
