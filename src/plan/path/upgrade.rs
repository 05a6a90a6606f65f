//! Judges each hop to the target as if no node moved.

use std::collections::BTreeMap;

use super::hop::PathHop;
use super::rollback::evaluate_control_plane_rollback;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Instance, Inventory};
use crate::lists::sort_distinct;
use crate::plan::names::Names;
use crate::plan::steps::Obstacle;
use crate::platforms;
use crate::policy::assessment::Assessment;
use crate::policy::evidence::{Behind, Evidence, Newer, Subject};
use crate::policy::finding::Finding;
use crate::policy::node_classes::EquivalentNodeClasses;
use crate::policy::question::Question;
use crate::policy::rules::{self, Rule, RuleContext, RuleTopic};
use crate::policy::skew_policy::Policy;
use crate::policy::target::TargetAsked;
use crate::policy::verdict::{Severity, Verdict};

/// The verdict and findings for each control plane upgrade on the way to the target, or for the one rollback. Empty if
/// the target does not change the control plane's minor, or without a server version. `obstacle` is where the plan for
/// the same target stops.
pub fn path(
    inventory: &Inventory,
    policy: &Policy,
    question: &Question,
    assessment: &Assessment,
    obstacle: Option<&Obstacle>,
) -> Vec<PathHop> {
    let asked = assessment.target.as_ref();
    if let Some(target) = asked.and_then(TargetAsked::rollback) {
        let mut hops: Vec<PathHop> = evaluate_control_plane_rollback(inventory, policy, assessment, target)
            .into_iter()
            .collect();
        if let Some(obstacle) = obstacle {
            mark_hops_blocked_from(&mut hops, obstacle.hop);
        }
        return hops;
    }
    let (Some(_), Some(today)) = (asked.and_then(TargetAsked::hop), assessment.apiservers) else {
        return Vec::new();
    };
    let judge = UpgradePathEvaluator {
        inventory,
        classes: EquivalentNodeClasses::group_nodes_with_same_skew_results(
            inventory,
            question.rollout.as_deref(),
        ),
        policy,
        question,
        assessment,
        today,
    };
    let mut hops = judge.evaluate_each_control_plane_upgrade(today);
    if let Some(obstacle) = obstacle {
        mark_hops_blocked_from(&mut hops, obstacle.hop);
    }
    hops
}

/// Marks the control plane upgrade to `first_blocked_minor` and all later ones as blocked, because the plan stops there.
/// Without `first_blocked_minor`, only the last one is marked.
fn mark_hops_blocked_from(hops: &mut [PathHop], first_blocked_minor: Option<Minor>) {
    let last = hops.last().map(|hop| hop.to);

    let mut is_first = true;
    for hop in hops
        .iter_mut()
        .filter(|hop| Some(hop.to) >= first_blocked_minor.or(last))
    {
        if hop.verdict != Verdict::Blocked {
            hop.verdict = Verdict::Blocked;
            if is_first {
                hop.added.push(rules::path::NO_LEGAL_PLAN.name.to_owned());
                hop.added.sort_unstable();
            } else {
                hop.carried += 1;
            }
            is_first = false;
        }
    }
}

/// Applies the skew rules to each control plane upgrade on the way to the target, as if no node were upgraded.
struct UpgradePathEvaluator<'a> {
    inventory: &'a Inventory,
    classes: EquivalentNodeClasses<'a>,
    policy: &'a Policy,
    question: &'a Question,
    assessment: &'a Assessment,
    today: Apiservers,
}

impl UpgradePathEvaluator<'_> {
    fn evaluate_each_control_plane_upgrade(&self, today: Apiservers) -> Vec<PathHop> {
        let columns = &self.assessment.columns;
        let mut at = (self.inventory.instances.clone(), today);
        let mut before = index_by_key(self.findings_about_today(&at.0, today));
        before.extend(index_by_key(self.findings_for_target(&at.0, today, None)));
        let mut hops = Vec::with_capacity(columns.len());
        for &to in columns {
            // A minor below today's newest apiserver is not a target, so its hop requires nothing that today does not.
            let target = (to >= today.hi).then_some(to);
            let as_target = self.findings_for_target(&self.inventory.instances, today, target);
            let mut after = index_by_key(self.findings_for_target(&at.0, at.1, target));
            let from = at.1.lo;
            at = (
                self.control_plane_after_upgrade_to(to),
                Apiservers {
                    lo: to,
                    hi: to.max(today.hi),
                },
            );
            // No node is upgraded on the path, so a new finding about today is caused by the move, and the rules about
            // the move have already reported it.
            let still = index_by_key(self.findings_about_today(&at.0, at.1)).into_iter();
            after.extend(still.filter(|(key, _)| before.contains_key(key)));
            let carried = after.iter().filter(|(key, _)| before.contains_key(*key));
            hops.push(PathHop {
                from,
                to,
                verdict: self.verdict_from_findings(&as_target, target.is_some()),
                added: self.finding_keys_only_in_first(&after, &before),
                resolved: self.finding_keys_only_in_first(&before, &after),
                carried: carried
                    .map(|(key, finding)| self.expand_key_to_identical_nodes(key, finding).count())
                    .sum(),
                move_first: self.nodes_to_upgrade_first(&as_target),
            });
            before = after;
        }
        hops
    }

    /// The keys of the findings in `first` that are not in `second`, sorted.
    fn finding_keys_only_in_first(&self, first: &FindingsByKey, second: &FindingsByKey) -> Vec<String> {
        let only = first.iter().filter(|(key, _)| !second.contains_key(*key));
        let mut keys: Vec<String> = only
            .flat_map(|(key, finding)| self.expand_key_to_identical_nodes(key, finding))
            .collect();
        keys.sort_unstable();
        keys
    }

    /// The keys that a finding stands for. Identical nodes are checked only once, so a key that names a node gives one
    /// key for each node like it. Any other gives only `key`.
    fn expand_key_to_identical_nodes<'k>(
        &'k self,
        key: &'k str,
        finding: &'k Finding,
    ) -> impl Iterator<Item = String> + 'k {
        let node = finding.node_name_appended_to_key();
        let itself = node.is_none().then(|| key.to_owned()).into_iter();
        let of_class = node
            .into_iter()
            .flat_map(|node| self.classes.node_names_in_class_of(node));
        itself.chain(of_class.map(|node| finding.rule.finding_key_with_suffix(node)))
    }

    fn findings_about_today(&self, instances: &[Instance], apiservers: Apiservers) -> Vec<Finding> {
        self.apply_rules(instances, apiservers, None, |rule| rule.about == RuleTopic::Today)
    }

    /// The findings about an upgrade to `target`, for a control plane that consists of `instances`. Findings about the
    /// current state are left out.
    fn findings_for_target(
        &self,
        instances: &[Instance],
        apiservers: Apiservers,
        target: Option<Minor>,
    ) -> Vec<Finding> {
        self.apply_rules(instances, apiservers, target, |rule| {
            rule.about != RuleTopic::Today
        })
    }

    fn apply_rules(
        &self,
        instances: &[Instance],
        apiservers: Apiservers,
        target: Option<Minor>,
        is_wanted: impl Fn(&Rule) -> bool,
    ) -> Vec<Finding> {
        let context = RuleContext {
            inventory: self.inventory,
            nodes: &self.classes.first,
            not_judged: &self.classes.not_judged,
            instances,
            policy: self.policy,
            apiservers: Some(apiservers),
            min_compatibility: self
                .inventory
                .min_compatibility
                .filter(|_| apiservers == self.today),
            target,
            rollback: None,
            rollout: self.question.rollout.as_deref(),
            rollout_reached: None,
            // Bound nodes have moved with the kube-apiservers, except today.
            bound_at: (apiservers != self.today).then_some(apiservers.lo),
        };
        let rules = self.assessment.rules.iter().filter(|rule| is_wanted(rule));
        rules::apply_rules(rules, &context)
    }

    /// The control plane after all kube-apiservers have reached `minor`, and the controller managers and schedulers have
    /// followed. An instance that is newer keeps its minor, and so does one whose version the platform chooses.
    fn control_plane_after_upgrade_to(&self, minor: Minor) -> Vec<Instance> {
        let instances = self.inventory.instances.iter().cloned();
        let moved = instances.map(|mut instance| {
            let follows =
                platforms::as_platform_chosen_cloud_manager(instance.component, self.inventory).is_none();
            if let (true, Some(effective)) = (follows, instance.effective()) {
                let binary = instance.version.as_ref().map_or(effective, Version::minor);
                if binary < minor {
                    instance.version = Some(Version::of_minor(minor));
                }
                let emulated = effective.max(minor);
                instance.emulated = (emulated != binary.max(minor)).then_some(emulated);
            }
            instance
        });
        moved.collect()
    }

    /// The nodes that must be upgraded before the control plane, according to the blockers among `findings`. A node is
    /// not listed for a blocking controller manager or scheduler on it.
    fn nodes_to_upgrade_first(&self, findings: &[Finding]) -> Names {
        let forbidding = findings
            .iter()
            .filter(|finding| {
                finding.rule.about == RuleTopic::Target && finding.severity == Severity::Blocker
            })
            .filter(|finding| !finding.rule.component.is_some_and(Component::is_manager));
        let mut names: Vec<String> = Vec::new();
        let with_its_class = |node: &str| -> Vec<String> {
            self.classes
                .node_names_in_class_of(node)
                .map(str::to_owned)
                .collect()
        };
        for evidence in forbidding.map(|finding| &finding.evidence) {
            match evidence {
                Evidence::Behind(Behind { groups, .. }) | Evidence::Newer(Newer { groups, .. }) => {
                    for subject in groups.iter().flat_map(|group| &group.subjects) {
                        match subject {
                            Subject::Node(node) => names.extend(with_its_class(node)),
                            Subject::Instance { node, .. } => names.extend(node.clone()),
                        }
                    }
                }
                other => names.extend(other.nodes().iter().flat_map(|node| with_its_class(node))),
            }
        }
        sort_distinct(&mut names);
        names.into()
    }

    /// The verdict that `--target` would give for one minor on the way, from the `findings` about the upgrade to it and
    /// those about today. It is never ready unless `is_valid_target`.
    fn verdict_from_findings(&self, findings: &[Finding], is_valid_target: bool) -> Verdict {
        let today = self.assessment.findings.iter();
        let today = today.filter(|finding| finding.rule.about == RuleTopic::Today);
        if today
            .chain(findings)
            .any(|finding| finding.severity == Severity::Blocker)
        {
            Verdict::Blocked
        } else if !is_valid_target || self.assessment.gaps.iter().any(|gap| gap.required) {
            Verdict::Unknown
        } else {
            Verdict::Ready
        }
    }
}

/// Findings by their keys. A finding about one node stands for all nodes that are identical to it.
type FindingsByKey = BTreeMap<String, Finding>;

fn index_by_key(findings: Vec<Finding>) -> FindingsByKey {
    let findings = findings.into_iter();
    findings
        .map(|finding| (finding.key().into_owned(), finding))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::{InstanceSource, Kubelet, Node};
    use crate::policy::evaluate_with_rules;
    use crate::policy::evidence::{Evidence, Nodes};
    use crate::policy::rules::AllowedSkew;

    /// A rule about the target, only for this test: with an even minor of kube-apiserver, no node may run an odd minor.
    static NO_ODD_NODES: Rule = Rule {
        name: "version-skew/no-odd-nodes",
        component: None,
        severities: &[Severity::Blocker],
        about: RuleTopic::Target,
        what: "Nodes at an odd minor below an even target.",
        why: "A rule that is added is right on the path by itself.",
        allows: AllowedSkew::InWords("No node at an odd minor below an even target."),
        remedy: "Upgrade these nodes.",
        source: "https://kubernetes.io/releases/version-skew-policy/",
        judge: |_, context| {
            let is_even = context
                .target
                .is_some_and(|target| target.number().is_multiple_of(2));
            let odd = context.inventory.nodes.iter().filter(|node| {
                let minor = node.kubelet.version.as_ref().map(Version::minor);
                is_even && minor.is_some_and(|minor| !minor.number().is_multiple_of(2))
            });
            let nodes: Vec<String> = odd.map(|node| node.name.clone()).collect();
            if nodes.is_empty() {
                return Vec::new();
            }
            let evidence = Evidence::VirtualNodes(Nodes {
                nodes,
                versions: Vec::new(),
                of: 1,
            });
            vec![(Severity::Blocker, evidence)]
        },
    };

    static RULES: rules::Rules = &[&NO_ODD_NODES];

    #[test]
    fn a_rule_that_is_added_is_right_on_the_path() {
        let version: Version = "v1.35.0".parse().unwrap();
        let inventory = Inventory {
            instances: vec![Instance {
                component: Component::KubeApiserver,
                name: "v1.35.0".to_owned(),
                node: None,
                version: Some(version.clone()),
                emulated: None,
                from: InstanceSource::Version,
                image: None,
                judged: true,
            }],
            nodes: vec![Node {
                name: "odd".to_owned(),
                kubelet: Kubelet {
                    raw: None,
                    version: Some(version),
                },
                ..Node::default()
            }],
            ..Inventory::default()
        };
        let policy = Policy::upstream();
        let question = Question {
            target: "1.37".parse().ok(),
            ..Question::default()
        };
        let assessment = evaluate_with_rules(RULES, &inventory, &policy, &question, None);
        let hops = path(&inventory, &policy, &question, &assessment, None);
        let key = NO_ODD_NODES.name.to_owned();
        let told: Vec<_> = hops
            .iter()
            .map(|hop| {
                (
                    hop.verdict,
                    hop.added.clone(),
                    hop.resolved.clone(),
                    hop.move_first.to_vec(),
                )
            })
            .collect();
        assert_eq!(
            told,
            [
                (
                    Verdict::Blocked,
                    vec![key.clone()],
                    vec![],
                    vec!["odd".to_owned()]
                ),
                (Verdict::Ready, vec![], vec![key], vec![]),
            ]
        );
    }
}
