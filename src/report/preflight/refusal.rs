//! Whether `kubeadm upgrade apply` would refuse the next control plane upgrade for the version of a kubelet. kubeadm reads
//! every Node as it is today: also one that is excluded or virtual, or whose finding a waiver accepts.

use crate::inventory::Inventory;
use crate::inventory::version::Minor;
use crate::plan::steps::Plan;
use crate::platforms::{PlatformSpec, SpecialProcedure, kubeadm};
use crate::policy::waivers::STEP_REFUSED;
use crate::report::{Judgement, NodeRow, WaiverState};

/// The nodes for which kubeadm refuses the upgrade.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Refusal {
    /// The names of the nodes, sorted.
    pub(crate) nodes: Vec<String>,
    /// The oldest kubelet that kubeadm accepts; `None` if none of the nodes is too old.
    pub(crate) oldest_accepted: Option<Minor>,
    /// Whether kubeadm cannot parse the version of one of the nodes.
    pub(crate) has_unparsable: bool,
}

/// The nodes for which kubeadm would refuse any control plane upgrade of the plan, if they stayed as they are.
pub(crate) fn nodes_that_kubeadm_refuses(inventory: &Inventory, plan: Option<&Plan>) -> Vec<String> {
    let plan = plan.filter(|_| PlatformSpec::for_runbook(inventory).procedure == SpecialProcedure::Kubeadm);
    let upgrades = plan
        .iter()
        .flat_map(|it| &it.steps)
        .filter(|it| it.kind.moves_apiservers());
    let Some(strictest) = upgrades.max_by_key(|it| kubeadm::oldest_kubelet_accepted(it.to)) else {
        return Vec::new();
    };
    let refused = (inventory.nodes.iter())
        .filter(|it| kubeadm::refuses_kubelet(it.kubelet.raw.as_deref(), strictest.to));
    refused.map(|it| it.name.clone()).collect()
}

impl Judgement {
    /// The refusal that stops the upgrade, and the one that waivers accept. The first leaves out the nodes of an earlier step
    /// that stops the check anyway.
    pub(super) fn find_open_and_accepted_refusal(&self) -> [Option<Refusal>; 2] {
        let upgrade = self.steps_before_first_upgrade().map(|(_, it)| it);
        let Some(upgrade) = upgrade.filter(|it| {
            self.advice
                .step(it.number)
                .is_some_and(|it| it.runs_kubeadm_apply)
        }) else {
            return [None, None];
        };
        let oldest = kubeadm::oldest_kubelet_accepted(upgrade.to);
        let is_accepted = |row: &&NodeRow| {
            let mut waivers = self
                .accepted
                .iter()
                .filter(|it| it.state == WaiverState::Accepted);
            waivers.any(|it| it.waiver.key == STEP_REFUSED && it.nodes.binary_search(&row.name).is_ok())
        };
        let refused = (self.nodes.iter())
            .filter(|it| kubeadm::refuses_kubelet(it.kubelet.version.as_deref(), upgrade.to));
        let (accepted, mut open): (Vec<&NodeRow>, _) = refused.partition(is_accepted);
        let mending =
            (self.earlier_steps_that_stop().into_iter()).filter(|it| it.moves_kubelets() && it.to >= oldest);
        let mended: foldhash::HashSet<&String> =
            mending.flat_map(|it| self.nodes_without_excuse(it)).collect();
        open.retain(|it| !mended.contains(&it.name) && !self.control_plane.is_upgrade_under_way());
        [open, accepted].map(|rows| {
            let is_parsed =
                |row: &&NodeRow| kubeadm::parse_kubelet_minor(row.kubelet.version.as_deref()).is_some();
            let mut nodes: Vec<String> = rows.iter().map(|it| it.name.clone()).collect();
            nodes.sort_unstable();
            (!nodes.is_empty()).then(|| Refusal {
                nodes,
                oldest_accepted: rows.iter().any(is_parsed).then_some(oldest),
                has_unparsable: !rows.iter().all(is_parsed),
            })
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
