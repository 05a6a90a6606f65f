//! The Nodes for whose kubelet version `kubeadm upgrade apply` refuses a step. kubeadm reads every Node: also one that is
//! excluded or virtual, or whose finding a waiver accepts.

use foldhash::HashMap;

use super::steps::{Direction, Plan};
use crate::inventory::Inventory;
use crate::inventory::version::Minor;
use crate::platforms::{PlatformSpec, SpecialProcedure, kubeadm};
use crate::policy::waivers::Acceptance;

/// The Nodes for which kubeadm would refuse one step, if they stayed as they are today.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Refusal {
    pub(crate) step: usize,
    pub(crate) oldest_accepted: Minor,
    pub(crate) nodes: Vec<RefusedNode>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub(crate) struct RefusedNode {
    /// Its index in the inventory.
    pub(crate) index: usize,
    pub(crate) name: String,
    pub(crate) is_judged: bool,
    pub(crate) is_unparsable: bool,
    /// Whether an earlier step gives it a kubelet that kubeadm accepts.
    pub(crate) is_upgraded_before: bool,
    /// Whether a waiver accepts the refusal, so that the command needs `--force`.
    pub(crate) is_forced: bool,
}

/// The refusal of each step, with the `waivers` applied. Empty unless kubeadm upgrades the control plane, and for a
/// rollback, which does not run that command.
pub(crate) fn of_steps(plan: Option<&Plan>, inventory: &Inventory, waivers: &mut Acceptance) -> Vec<Refusal> {
    let plan = plan.filter(|_| PlatformSpec::for_runbook(inventory).procedure == SpecialProcedure::Kubeadm);
    let plan = plan.filter(|it| it.direction == Direction::Up);
    let (mut refusals, mut upgraded, mut refused) = (Vec::new(), HashMap::default(), Vec::new());
    for step in plan.iter().flat_map(|it| &it.steps) {
        let oldest_accepted = kubeadm::oldest_kubelet_accepted(step.to);
        let nodes = inventory.nodes.iter().enumerate().filter_map(|(index, node)| {
            let own = kubeadm::parse_kubelet_minor(node.kubelet.raw.as_deref());
            (own < Some(oldest_accepted.number().into())).then(|| RefusedNode {
                index,
                name: node.name.clone(),
                is_judged: node.is_judged(),
                is_unparsable: own.is_none(),
                is_upgraded_before: upgraded.get(&node.name) >= Some(&oldest_accepted),
                is_forced: false,
            })
        });
        let own = Refusal {
            step: step.number,
            oldest_accepted,
            nodes: nodes.collect(),
        };
        refused.extend(own.names().cloned());
        upgraded.extend((step.nodes.iter().filter(|_| step.moves_kubelets())).map(|it| (it, step.to)));
        refusals.push(own);
    }
    let forced = waivers.apply_waivers_to_refusal(&refused);
    for node in refusals.iter_mut().flat_map(|it| &mut it.nodes) {
        node.is_forced = forced.contains(&node.name);
    }
    refusals
}

impl Refusal {
    pub(crate) fn names(&self) -> impl Iterator<Item = &String> {
        self.nodes.iter().map(|it| &it.name)
    }

    /// The refusal for only some of its nodes; `None` if none is left.
    pub(crate) fn only(&self, keeps: impl Fn(&RefusedNode) -> bool) -> Option<Self> {
        let nodes = Vec::from_iter(self.nodes.iter().filter(|it| keeps(it)).cloned());
        (!nodes.is_empty()).then_some(Self { nodes, ..*self })
    }
}
