//! Whether `kubeadm upgrade apply` would refuse the next control plane upgrade for the version of a kubelet.

use crate::inventory::version::Minor;
use crate::platforms::kubeadm;
use crate::report::{Judgement, NodeRow};

/// The nodes for which kubeadm refuses the upgrade.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Refusal {
    pub(crate) oldest_accepted: Minor,
    /// The names of the nodes, sorted.
    pub(crate) nodes: Vec<String>,
}

impl Judgement {
    pub(super) fn find_refusal(&self) -> Option<Refusal> {
        let (earlier, upgrade) = self.steps_before_first_upgrade()?;
        if !self.advice.step(upgrade.number)?.runs_kubeadm_apply || self.control_plane.is_upgrade_under_way()
        {
            return None;
        }
        let oldest_accepted = kubeadm::oldest_kubelet_accepted(upgrade.to);
        let mending = (earlier.iter()).filter(|step| step.moves_kubelets() && step.to >= oldest_accepted);
        let mended: foldhash::HashSet<&String> = mending.flat_map(|step| &step.nodes).collect();
        let is_refused = |row: &&NodeRow| {
            !row.is_virtual
                && (!row.excluded || upgrade.to <= kubeadm::LAST_STRICT_MINOR)
                && row.kubelet.minor.is_some_and(|own| own < oldest_accepted)
                && !mended.contains(&row.name)
        };
        let refused = self.nodes.iter().filter(is_refused);
        let mut nodes: Vec<String> = refused.map(|row| row.name.clone()).collect();
        nodes.sort_unstable();
        (!nodes.is_empty()).then_some(Refusal {
            oldest_accepted,
            nodes,
        })
    }

    /// kubeadm's refusal of the upgrade, if `--preflight` stops for it.
    pub(in crate::report) fn refusal_that_stops_preflight(&self) -> Option<&Refusal> {
        self.preflight
            .refusal
            .as_ref()
            .filter(|_| self.preflight.is_asked)
    }
}
