//! A finding: a broken rule, its severity, and the evidence.

use std::borrow::Cow;

use super::evidence::Evidence;
use super::rules::{Rule, RuleTopic};
use super::verdict::Severity;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub rule: &'static Rule,
    pub severity: Severity,
    pub evidence: Evidence,
}

impl Finding {
    /// The identifier of the finding, such as `version-skew/kubelet-current`. It has no counts or versions, so it stays
    /// the same between runs.
    pub fn key(&self) -> Cow<'static, str> {
        match (&self.evidence, self.node_name_appended_to_key()) {
            (_, Some(node)) => self.rule.finding_key_with_suffix(node).into(),
            (Evidence::Runtime(runtime), _) => self.rule.finding_key_with_suffix(runtime.kind).into(),
            _ => self.rule.name.into(),
        }
    }

    /// The node name at the end of the finding's key, as in `version-skew/kube-proxy-kubelet/<node>`; `None` for other
    /// rules.
    pub(crate) fn node_name_appended_to_key(&self) -> Option<&str> {
        match &self.evidence {
            Evidence::Pair(pair) => Some(&pair.node),
            _ => None,
        }
    }

    /// The URLs that back the finding: the rule's, then those of the evidence.
    pub fn citations(&self) -> Vec<String> {
        let mut cited = vec![self.rule.source];
        for source in self.evidence.additional_citation_urls() {
            if !cited.contains(&source) {
                cited.push(source);
            }
        }
        cited.into_iter().map(str::to_owned).collect()
    }

    /// Whether this finding shows that the cluster breaks the skew policy as it is now, before any upgrade.
    pub(crate) fn is_out_of_policy_today(&self) -> bool {
        self.rule.about == RuleTopic::Today && self.severity > Severity::Info
    }
}
