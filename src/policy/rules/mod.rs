//! The rules, the list of all, and how they are applied.
//!
//! Each rule states what it checks, why, what it allows, the remedy and the source. `explain`, the table of rules in
//! the documentation, the keys of the JSON report and the rules of `JUnit` and SARIF are generated from these texts.
//! [`skew_policy`](super::skew_policy) has the allowed distances, and `distance` finds the instances that exceed them.
//! A new rule needs its definition, in the file for its kind, and its line in [`ALL`].

pub mod apart;
pub mod behind;
mod distance;
pub mod newer;
pub(crate) mod nodes;
pub mod path;
pub mod post_upgrade;
pub mod rollback;
pub(crate) mod rollout;
mod rule;

use super::finding::Finding;
pub(crate) use rule::RuleContext;
pub use rule::{AllowedSkew, Rule, RuleTopic, SkewDirection};

pub(crate) type Rules = &'static [&'static Rule];

/// All rules, in the order of the documentation.
pub static ALL: Rules = &[
    &post_upgrade::KUBELET,
    &post_upgrade::KUBE_PROXY,
    &newer::KUBE_CONTROLLER_MANAGER,
    &newer::KUBE_SCHEDULER,
    &newer::CLOUD_CONTROLLER_MANAGER,
    &path::NO_LEGAL_PLAN,
    &behind::KUBELET,
    &newer::KUBELET,
    &newer::KUBE_PROXY,
    &behind::KUBE_PROXY,
    &apart::KUBE_PROXY_KUBELET,
    &apart::APISERVERS,
    &behind::KUBE_CONTROLLER_MANAGER,
    &behind::KUBE_SCHEDULER,
    &behind::CLOUD_CONTROLLER_MANAGER,
    &post_upgrade::KUBE_CONTROLLER_MANAGER,
    &post_upgrade::KUBE_SCHEDULER,
    &post_upgrade::CLOUD_CONTROLLER_MANAGER,
    &rollback::MIN_COMPATIBILITY,
    &rollback::KUBELET,
    &rollback::KUBE_PROXY,
    &rollback::KUBE_CONTROLLER_MANAGER,
    &rollback::KUBE_SCHEDULER,
    &rollback::CLOUD_CONTROLLER_MANAGER,
    &rollback::TOO_FAR,
    &rollback::PLATFORM,
    &rollout::LEFT_BEHIND,
    &rollout::UNKNOWN_NODE,
    &apart::KUBECTL,
    &nodes::KUBELET_UNPARSEABLE,
    &nodes::VIRTUAL,
    &nodes::KUBE_PROXY_MISSING,
    &path::UPGRADE_PATH,
    &nodes::RUNTIME,
];

/// The findings of these rules, in the order of the report.
pub(crate) fn apply_rules<'r>(
    rules: impl IntoIterator<Item = &'r &'static Rule>,
    context: &RuleContext<'_>,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    for &rule in rules {
        let found = (rule.judge)(rule, context).into_iter();
        findings.extend(found.map(|(severity, evidence)| Finding {
            rule,
            severity,
            evidence,
        }));
    }
    sort_findings(&mut findings);
    findings
}

/// Sorts findings by severity, highest first, then by key.
pub(crate) fn sort_findings(findings: &mut [Finding]) {
    findings.sort_by_cached_key(|finding| (std::cmp::Reverse(finding.severity), finding.key()));
}

/// The rule that a key such as `version-skew/kubelet-current` names. The key may be a finding's or a rule's, and the
/// prefix `version-skew/` is optional.
pub fn named(text: &str) -> Option<&'static Rule> {
    let matches = |rule: &Rule, text: &str| {
        text == rule.name || text == rule.key() || {
            let stem = rule.stem();
            stem != rule.name && text.starts_with(stem)
        }
    };
    let find = |text: &str| ALL.iter().copied().find(|rule| matches(rule, text));
    find(text).or_else(|| find(&format!("version-skew/{text}")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn every_rule_of_this_folder_is_in_the_list() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/src/policy/rules");
        let list = include_str!("mod.rs");
        let mut defined = 0;
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            let file = path.file_stem().unwrap().to_str().unwrap();
            let text = std::fs::read_to_string(&path).unwrap();
            let statics = text
                .lines()
                .filter_map(|line| Some(line.strip_prefix("pub")?.split_once(" static ")?.1));
            for (name, _) in statics.filter_map(|line| line.split_once(": Rule =")) {
                assert!(
                    list.contains(&format!("&{file}::{name},")),
                    "{file}::{name} is not in ALL"
                );
                defined += 1;
            }
        }
        assert_eq!(ALL.len(), defined);
    }

    #[test]
    fn every_rule_has_its_texts_and_a_key_of_its_own() {
        let mut names = BTreeSet::new();
        for rule in ALL {
            assert!(names.insert(rule.name), "{} is there twice", rule.name);
            let allows = match rule.allows {
                AllowedSkew::InWords(text) => text,
                AllowedSkew::ByTable(..) => "By the table of limits.",
            };
            for text in [rule.what, rule.why, allows, rule.remedy] {
                assert!(text.len() > 20 && text.ends_with('.'), "{}: {text:?}", rule.name);
            }
            assert!(rule.source.starts_with("https://"), "{}", rule.name);
            assert!(!rule.severities.is_empty(), "{}", rule.name);
            assert!(
                rule.name.starts_with("version-skew/")
                    || rule.name.starts_with("rollback/")
                    || rule.name.starts_with("rollout/")
                    || rule.name.starts_with("node-runtime/"),
                "{}",
                rule.name
            );
        }
    }

    #[test]
    fn a_key_as_printed_finds_its_rule() {
        let key = |text: &str| named(text).map(|rule| rule.name);
        let current = Some("version-skew/kubelet-current");
        assert_eq!(key("version-skew/kubelet-current"), current);
        assert_eq!(key("kubelet-current"), current);
        let pair = Some("version-skew/kube-proxy-kubelet/<node>");
        assert_eq!(key("version-skew/kube-proxy-kubelet/node-1"), pair);
        assert_eq!(key("version-skew/kube-proxy-kubelet"), pair);
        assert_eq!(key("node-runtime/containerd"), Some("node-runtime/<kind>"));
        assert_eq!(named("kube-scheduler-newer"), Some(&newer::KUBE_SCHEDULER));
        assert_eq!(key("kubelet"), None);
        assert_eq!(key(""), None);
        assert_eq!(key("version-skew/"), None);
    }
}
