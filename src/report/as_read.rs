//! The cluster as it really is, for comparison with a report that is hypothetical.

use std::collections::BTreeSet;

use super::{Report, TargetAsked};
use crate::inventory::component::Component;
use crate::policy::assessment::Assessment;
use crate::policy::evidence::Evidence;
use crate::policy::rules::{Rule, RuleTopic};
use crate::policy::verdict::Severity;

/// The result for the cluster as it really is, without `--assume`: its target, and how many nodes block it or are out of
/// policy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AsRead {
    /// The target as resolved without `--assume`. It differs from the report's if `next` was counted from an assumed
    /// control plane version.
    target: Option<TargetAsked>,
    blocking: usize,
    out_of_policy: usize,
}

impl AsRead {
    pub(crate) fn from_assessment_without_assumptions(assessment: Assessment) -> Self {
        let findings = || assessment.findings.iter();
        let blocking =
            findings().filter(|finding| is_node_finding_that_blocks_target(finding.rule, finding.severity));
        let out = findings().filter(|finding| {
            finding.is_out_of_policy_today() && is_about_kubelet_or_kube_proxy(finding.rule)
        });
        Self {
            blocking: count_distinct_nodes(blocking.map(|finding| &finding.evidence)),
            out_of_policy: count_distinct_nodes(out.map(|finding| &finding.evidence)),
            target: assessment.target,
        }
    }

    /// How many nodes block the target in the real cluster, and how many in the `hypothetical` report made with
    /// `--assume`. `None` if their targets differ.
    pub(crate) fn blocking_node_counts_real_and_assumed(
        &self,
        hypothetical: &Report,
    ) -> Option<(usize, usize)> {
        let blocking = hypothetical
            .findings
            .iter()
            .filter(|finding| is_node_finding_that_blocks_target(finding.rule, finding.severity));
        (self.target == hypothetical.target).then(|| {
            (
                self.blocking,
                count_distinct_nodes(blocking.map(|finding| &finding.evidence)),
            )
        })
    }

    /// How many nodes are out of policy today.
    pub fn out_of_policy(&self) -> usize {
        self.out_of_policy
    }
}

fn is_node_finding_that_blocks_target(rule: &Rule, severity: Severity) -> bool {
    rule.about == RuleTopic::Target && severity == Severity::Blocker && is_about_kubelet_or_kube_proxy(rule)
}

fn is_about_kubelet_or_kube_proxy(rule: &Rule) -> bool {
    matches!(rule.component, Some(Component::Kubelet | Component::KubeProxy))
}

fn count_distinct_nodes<'a>(evidence: impl Iterator<Item = &'a Evidence>) -> usize {
    evidence.flat_map(Evidence::nodes).collect::<BTreeSet<_>>().len()
}
