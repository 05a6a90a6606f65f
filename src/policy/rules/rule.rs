//! The type of a rule: its key, its texts, and its function.

use std::cmp::Ordering;
use std::fmt;

use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::inventory::{Instance, Inventory, Node};
use crate::platforms::{self, ChosenManager};
use crate::policy::evidence::Evidence;
use crate::policy::skew_policy::Policy;
use crate::policy::verdict::Severity;

/// A rule of the policy, and the texts that explain it.
pub struct Rule {
    /// The key as it is printed. A part in angle brackets is different for each finding.
    pub name: &'static str,
    /// The component that the rule judges, if it is a single one.
    pub component: Option<Component>,
    /// The severities that the rule's findings can have.
    pub severities: &'static [Severity],
    pub about: About,
    pub what: &'static str,
    pub why: &'static str,
    pub allows: Allows,
    pub remedy: &'static str,
    pub source: &'static str,
    /// Returns the severity and the evidence of each finding.
    pub(crate) judge: fn(&Rule, &Context<'_>) -> Vec<(Severity, Evidence)>,
}

impl Rule {
    /// The key up to the part that is different for each finding.
    pub fn stem(&self) -> &'static str {
        self.name.split_once('<').map_or(self.name, |(stem, _)| stem)
    }

    /// The key of a finding of this rule, with `suffix` in place of the part in angle brackets.
    pub(crate) fn key_with(&self, suffix: &str) -> String {
        format!("{}{suffix}", self.stem())
    }

    /// The rule's key without the part that is different for each finding, such as `version-skew/kube-proxy-kubelet`.
    pub fn key(&self) -> &'static str {
        self.stem().trim_end_matches('/')
    }
}

// Each rule exists once, and its key identifies it.
impl PartialEq for Rule {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl Eq for Rule {}

impl PartialOrd for Rule {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Rule {
    fn cmp(&self, other: &Self) -> Ordering {
        self.name.cmp(other.name)
    }
}

impl fmt::Debug for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// The cluster as it is. These rules decide whether today's state is within the policy.
    Today,
    Target,
    /// The list of nodes in `--rollout`.
    Rollout,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Allows {
    /// The limit in the table for the rule's component, compared with the given component.
    ByTable(Component, Side),
    /// A description, if the table has no such limit.
    InWords(&'static str),
}

/// Which of the limits in a row of the policy's table a rule uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// How much older a component may be, with the control plane at the target.
    Older,
    /// How much older a component may be today, where a minCompatibility may allow less.
    OlderToday,
    Newer,
    EitherWay,
}

/// The input of a rule: the cluster, with its control plane as it is or as it would be after a hop.
pub(crate) struct Context<'a> {
    pub(crate) inventory: &'a Inventory,
    /// The nodes to judge: all of them, or on the path one of each class (`node_classes`). A rule that counts nodes or
    /// searches for names uses the inventory.
    pub(crate) nodes: &'a [&'a Node],
    /// The virtual and the excluded nodes.
    pub(crate) not_judged: &'a [&'a Node],
    /// The instances of the control plane: those of the inventory, or those after a hop of the path.
    pub(crate) instances: &'a [Instance],
    pub(crate) policy: &'a Policy,
    pub(crate) apiservers: Option<Apiservers>,
    /// The highest minCompatibility that the apiservers report; unknown after a hop.
    pub(crate) min_compatibility: Option<Minor>,
    /// The minor that the control plane is upgraded to, if the target is a hop.
    pub(crate) target: Option<Minor>,
    /// The minor that the control plane goes back to, in a rollback.
    pub(crate) rollback: Option<Minor>,
    pub(crate) rollout: Option<&'a [String]>,
    /// The target of a rollout, if the control plane already runs it.
    pub(crate) rollout_reached: Option<Minor>,
    /// The minor of bound control-plane nodes after they have moved with their kube-apiservers; `None` for today.
    pub(crate) bound_at: Option<Minor>,
}

impl<'a> Context<'a> {
    pub(super) fn judged_nodes(&self) -> impl Iterator<Item = &'a Node> + use<'a> {
        self.nodes.iter().copied()
    }

    /// The terms on which the platform chooses the version of this component. `None` in a rollback, which takes the
    /// component back anyway.
    pub(super) fn platform_choice_of(&self, component: Component) -> Option<&'static ChosenManager> {
        platforms::terms_if_platform_chooses_version(component, self.inventory)
            .filter(|_| self.rollback.is_none())
    }

    /// The minor at which a kubelet, or a kube-proxy that moves with its node, is judged.
    pub(super) fn minor_to_judge(&self, running_minor: Minor, moves_with_own_apiserver: bool) -> Minor {
        match self.bound_at {
            Some(minor) if moves_with_own_apiserver && self.rollback.is_some() => running_minor.min(minor),
            Some(minor) if moves_with_own_apiserver => running_minor.max(minor),
            _ => running_minor,
        }
    }
}

/// The result of a rule that has at most one finding.
pub(super) fn at_most_one_finding(
    severity: Severity,
    evidence: Option<Evidence>,
) -> Vec<(Severity, Evidence)> {
    evidence
        .map(|evidence| (severity, evidence))
        .into_iter()
        .collect()
}
