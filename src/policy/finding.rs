//! A finding: a broken rule, its severity, and the evidence.

use std::borrow::Cow;

use super::evidence::Evidence;
use super::rules::{About, Rule};
use super::verdict::Severity;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub rule: &'static Rule,
    pub severity: Severity,
    pub evidence: Evidence,
}

impl Finding {
    /// The stable key, without counts and versions.
    pub fn key(&self) -> Cow<'static, str> {
        match (&self.evidence, self.node_in_key()) {
            (_, Some(node)) => self.rule.key_with(node).into(),
            (Evidence::Runtime(runtime), _) => self.rule.key_with(runtime.kind).into(),
            _ => self.rule.name.into(),
        }
    }

    /// The node in the key, if the rule adds one.
    pub(crate) fn node_in_key(&self) -> Option<&str> {
        match &self.evidence {
            Evidence::Pair(pair) => Some(&pair.node),
            _ => None,
        }
    }

    /// The source of the rule, then those of the evidence.
    pub fn citations(&self) -> Vec<String> {
        let mut cited = vec![self.rule.source];
        for source in self.evidence.extra_sources() {
            if !cited.contains(&source) {
                cited.push(source);
            }
        }
        cited.into_iter().map(str::to_owned).collect()
    }

    /// Whether it shows that today's state is out of policy.
    pub(crate) fn is_out_of_policy_today(&self) -> bool {
        self.rule.about == About::Today && self.severity > Severity::Info
    }
}
