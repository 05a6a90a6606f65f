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
    /// The budgets that keep a pod from being evicted, sorted; `None` if drains were not asked about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) budgets: Option<Vec<Budget>>,
    /// How many budgets that allow no disruption were not followed to their pods, by the release that saved the file.
    pub(crate) unfollowed_budgets: usize,
    /// How many namespaces with several budgets were not searched for pods that two select, by that release.
    pub(crate) unlisted_namespaces: usize,
    /// The first failure of each list.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) failed: Vec<(ExtraList, ReadFault)>,
    /// Whether a row of a table counts as a node.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) has_table_rows: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum ExtraList {
    ControlNodes,
    ControllerLeases,
    Budgets,
    /// The pods that budgets select, in any namespace.
    BudgetPods,
}

/// A controller of k0s, known from its `ControlNode`, its Lease, or both.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Controller {
    pub(crate) name: String,
    /// The name of its Node, if it runs a kubelet.
    pub(crate) hostname: String,
    /// `status.k0sVersion`, which older releases do not write.
    pub(crate) version: Option<String>,
    /// Whether its Lease is live; `None` without a Lease.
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
    /// The other budgets of these pods, sorted. A pod with several budgets is never evicted, whatever they allow.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) overlaps: Vec<String>,
    /// Whether it is named like the budget of an operator, and its selector shows that it is none.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_plain: bool,
    /// Whether the controller cannot count its pods, so that it allows no disruption however many are ready.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_uncounted: bool,
}

impl Budget {
    /// The operator that releases it by itself during a drain.
    pub(crate) fn operator(&self) -> Option<BudgetOperator> {
        BudgetOperator::of_name(&self.name).filter(|_| !self.is_plain && self.overlaps.is_empty())
    }
}

/// An operator whose budgets always allow no disruption, until a drain has made the pod safe to evict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum BudgetOperator {
    Longhorn,
    CloudNativePg,
}

impl BudgetOperator {
    /// How the names of its budgets begin and end.
    const fn around_name(self) -> (&'static str, &'static str) {
        match self {
            Self::Longhorn => ("instance-manager-", ""),
            Self::CloudNativePg => ("", "-primary"),
        }
    }

    /// The domain of the labels that its budgets select.
    pub(crate) const fn domain(self) -> &'static str {
        match self {
            Self::Longhorn => "longhorn.io/",
            Self::CloudNativePg => "cnpg.io/",
        }
    }

    pub(crate) fn of_name(budget: &str) -> Option<Self> {
        [Self::Longhorn, Self::CloudNativePg]
            .into_iter()
            .find(|operator| {
                let (start, end) = operator.around_name();
                budget.starts_with(start) && budget.ends_with(end)
            })
    }

    pub(crate) fn budget_name(self, own_part: &str) -> String {
        let (start, end) = self.around_name();
        format!("{start}{own_part}{end}")
    }
}
