//! What is read of some clusters besides their Nodes and Pods: the controllers of k0s, and the disruption budgets. A
//! failed read of these never changes a verdict. `save` stores the values unchanged.

use serde::{Deserialize, Serialize};

use super::read_gap::ReadFault;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Extras {
    /// The controllers of k0s, sorted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) controllers: Vec<Controller>,
    /// The PodDisruptionBudgets that keep a pod from being evicted, sorted; `None` if the run did not check whether nodes
    /// can be drained.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) budgets: Option<Vec<Budget>>,
    /// Whether [`BudgetReading::BestEffort`] has left some budgets or their pods unread. `save` never reads in that way.
    #[serde(skip)]
    pub(crate) has_unread_budgets: bool,
    /// How many PodDisruptionBudgets that allow no disruption were not matched with their pods. It is above zero only in
    /// a file that an earlier release of this program saved.
    pub(crate) unfollowed_budgets: usize,
    /// How many namespaces with several PodDisruptionBudgets were not searched for pods that two of them select. It is
    /// above zero only in a file that an earlier release of this program saved.
    pub(crate) unlisted_namespaces: usize,
    /// The lists that could not be read, each with its first failure.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) failed: Vec<(ExtraList, ReadFault)>,
    /// Whether any node comes from a row of a table, such as that of `kubectl get nodes`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) has_table_rows: bool,
}

/// Whether the PodDisruptionBudgets of a live cluster are read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum BudgetReading {
    #[default]
    Off,
    /// Nobody has asked for them, so the read has limits, and its failure is neither reported nor repeated.
    BestEffort,
    Whole,
}

impl From<bool> for BudgetReading {
    fn from(is_asked: bool) -> Self {
        if is_asked { Self::Whole } else { Self::Off }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum ExtraList {
    ControlNodes,
    ControllerLeases,
    Budgets,
    /// The pods that PodDisruptionBudgets select, in any namespace.
    BudgetPods,
}

/// A controller of k0s, known from its `ControlNode`, its Lease, or both.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Controller {
    pub(crate) name: String,
    /// The name of the controller's Node, if it runs a kubelet.
    pub(crate) hostname: String,
    /// The controller's version from `status.k0sVersion`, which older releases do not write.
    pub(crate) version: Option<String>,
    /// Whether the controller's Lease is live; `None` without a Lease.
    pub(crate) is_live: Option<bool>,
}

/// A `PodDisruptionBudget` that allows no disruption, or selects the same pods as others.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Budget {
    pub(crate) namespace: String,
    pub(crate) name: String,
    /// The nodes with a pod that a drain could not evict, sorted.
    pub(crate) nodes: Vec<String>,
    /// The other budgets that select the same pods, sorted. A pod with several budgets is never evicted, whatever they
    /// allow.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) overlaps: Vec<String>,
    /// Whether the budget is named like those that Longhorn or `CloudNativePG` manage ([`BudgetOperator`]), although its
    /// selector shows that it is an ordinary budget.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_plain: bool,
    /// Whether the disruption controller cannot count the budget's pods, so that the budget allows no disruption however
    /// many are ready.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_uncounted: bool,
}

impl Budget {
    /// The operator that manages this budget, and lets a drain proceed once the pod is safe to evict; `None` for an
    /// ordinary budget.
    pub(crate) fn operator_that_unblocks_eviction(&self) -> Option<BudgetOperator> {
        BudgetOperator::from_budget_name(&self.name).filter(|_| !self.is_plain && self.overlaps.is_empty())
    }
}

/// An operator whose PodDisruptionBudgets allow no disruption, until it has made the pod safe to evict during a drain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum BudgetOperator {
    Longhorn,
    CloudNativePg,
}

impl BudgetOperator {
    /// The prefix and the suffix of the names of this operator's budgets.
    const fn name_prefix_and_suffix(self) -> (&'static str, &'static str) {
        match self {
            Self::Longhorn => ("instance-manager-", ""),
            Self::CloudNativePg => ("", "-primary"),
        }
    }

    /// The prefix of the label keys that this operator's PodDisruptionBudgets select, such as `longhorn.io/`.
    pub(crate) const fn label_key_prefix(self) -> &'static str {
        match self {
            Self::Longhorn => "longhorn.io/",
            Self::CloudNativePg => "cnpg.io/",
        }
    }

    pub(crate) fn from_budget_name(budget_name: &str) -> Option<Self> {
        [Self::Longhorn, Self::CloudNativePg]
            .into_iter()
            .find(|operator| {
                let (start, end) = operator.name_prefix_and_suffix();
                budget_name.starts_with(start) && budget_name.ends_with(end)
            })
    }

    pub(crate) fn budget_name_with_prefix_and_suffix(self, middle_part: &str) -> String {
        let (start, end) = self.name_prefix_and_suffix();
        format!("{start}{middle_part}{end}")
    }
}
