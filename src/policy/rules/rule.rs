//! The type of a rule: its key, its texts, and its function.

use std::cmp::Ordering;
use std::fmt;

use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::inventory::{Instance, Inventory, Node};
use crate::platforms::{self, PlatformCloudManager};
use crate::policy::evidence::Evidence;
use crate::policy::skew_policy::Policy;
use crate::policy::verdict::Severity;

/// A rule of the policy, and the texts that explain it.
pub struct Rule {
    /// The identifier of the rule's findings, such as `version-skew/kube-proxy-kubelet/<node>`. A part in angle brackets
    /// is different for each finding.
    pub name: &'static str,
    /// The component that the rule judges, if it is a single one.
    pub component: Option<Component>,
    /// The severities that the rule's findings can have.
    pub severities: &'static [Severity],
    pub about: RuleTopic,
    pub what: &'static str,
    pub why: &'static str,
    pub allows: AllowedSkew,
    pub remedy: &'static str,
    pub source: &'static str,
    /// Returns the severity and the evidence of each finding.
    pub(crate) judge: fn(&Rule, &RuleContext<'_>) -> Vec<(Severity, Evidence)>,
}

impl Rule {
    /// The rule's key up to the placeholder in angle brackets: `node-runtime/` for `node-runtime/<kind>`. A key without
    /// one is returned whole.
    pub fn stem(&self) -> &'static str {
        self.name.split_once('<').map_or(self.name, |(stem, _)| stem)
    }

    /// The key of a finding of this rule, with `suffix` in place of the part in angle brackets.
    pub(crate) fn finding_key_with_suffix(&self, suffix: &str) -> String {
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
pub enum RuleTopic {
    /// The rule is about the cluster as it is now. These rules decide whether today's state is within the policy.
    Today,
    Target,
    /// The rule is about the list of nodes in `--rollout`.
    Rollout,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AllowedSkew {
    /// The rule allows what the table of skew limits gives for its component, compared with the given component.
    ByTable(Component, SkewDirection),
    /// What the rule allows, as text, for a rule that has no entry in the table of skew limits.
    InWords(&'static str),
}

/// The direction of skew that a rule limits: how much older a component may be, how much newer, or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SkewDirection {
    /// How much older a component may be, with the control plane at the target.
    Older,
    /// How much older than kube-apiserver a component may be today. A minimum compatibility version that kube-apiserver
    /// reports may reduce that.
    OlderToday,
    Newer,
    EitherWay,
}

/// The input of a rule: the cluster, with its control plane as it is or as it would be after an upgrade on the way to the
/// target.
pub(crate) struct RuleContext<'a> {
    pub(crate) inventory: &'a Inventory,
    /// The nodes to check. For a simulated upgrade, this has only one node of each group of equivalent ones
    /// (`node_classes`), so a rule that counts nodes or searches for names uses the inventory.
    pub(crate) nodes: &'a [&'a Node],
    /// The virtual and the excluded nodes.
    pub(crate) not_judged: &'a [&'a Node],
    /// The instances of the control plane components: as they run today, or as they would after a simulated upgrade.
    pub(crate) instances: &'a [Instance],
    pub(crate) policy: &'a Policy,
    pub(crate) apiservers: Option<Apiservers>,
    /// The highest minCompatibility that the kube-apiservers report; `None` after a simulated control plane upgrade,
    /// where it is unknown.
    pub(crate) min_compatibility: Option<Minor>,
    /// The minor that the control plane is upgraded to; `None` unless the target is an upgrade to a newer minor.
    pub(crate) target: Option<Minor>,
    /// The minor that the control plane goes back to, in a rollback.
    pub(crate) rollback: Option<Minor>,
    pub(crate) rollout: Option<&'a [String]>,
    /// The target minor, if `--rollout` is given and the control plane already runs that minor.
    pub(crate) rollout_reached: Option<Minor>,
    /// In a simulated upgrade or rollback, the new minor of the kubelets and static kube-proxies that change together
    /// with their node's kube-apiserver; `None` when today's state is checked.
    pub(crate) bound_at: Option<Minor>,
}

impl<'a> RuleContext<'a> {
    pub(super) fn nodes_to_check(&self) -> impl Iterator<Item = &'a Node> + use<'a> {
        self.nodes.iter().copied()
    }

    /// How the platform chooses the version of this component, if it does. `None` in a rollback, which downgrades the
    /// component anyway.
    pub(super) fn cloud_manager_if_platform_picks_version(
        &self,
        component: Component,
    ) -> Option<&'static PlatformCloudManager> {
        platforms::as_platform_chosen_cloud_manager(component, self.inventory)
            .filter(|_| self.rollback.is_none())
    }

    /// The minor to check for a kubelet or kube-proxy. If it changes together with its node's kube-apiserver, that is the
    /// minor which the simulated upgrade or rollback gives it; otherwise `running_minor`.
    pub(super) fn minor_after_simulated_control_plane_change(
        &self,
        running_minor: Minor,
        moves_with_own_apiserver: bool,
    ) -> Minor {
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
