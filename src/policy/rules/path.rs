//! Rules about the path to the target: several minors, or no plan within the policy.

use super::rule::{AllowedSkew, Rule, RuleContext, RuleTopic, at_most_one_finding};
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::platforms::PlatformSpec;
use crate::policy::evidence::{Evidence, Path};
use crate::policy::verdict::Severity;

pub static UPGRADE_PATH: Rule = Rule {
    name: "version-skew/upgrade-path",
    component: Some(Component::KubeApiserver),
    severities: &[Severity::Info],
    about: RuleTopic::Target,
    what: "A target that the oldest kube-apiserver needs more than one upgrade to reach.",
    why: "kube-apiserver is upgraded one minor at a time, even if it is a single instance: what is deprecated in one \
          minor is converted there and may be removed in the next.",
    allows: AllowedSkew::InWords(
        "kube-apiserver is upgraded 1 minor version at a time. Before 1.31, ACK has only even minor versions, so 1.28 to \
         1.30 is one upgrade there.",
    ),
    remedy: "Upgrade through each minor in turn, and let all kube-apiservers reach one before the next upgrade begins.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kube-apiserver-1",
    judge: |_, context| at_most_one_finding(Severity::Info, evidence_of_multi_minor_upgrade(context)),
};

fn evidence_of_multi_minor_upgrade(context: &RuleContext<'_>) -> Option<Evidence> {
    let (target, from) = (context.target?, context.apiservers?.lo);
    let minors = PlatformSpec::that_upgrades_control_plane(context.inventory).offered_minors_after(from);
    let minors: Vec<Minor> = minors.take_while(|it| *it <= target).collect();
    (minors.len() > 1).then_some(Evidence::Path(Path { from, minors }))
}

pub static NO_LEGAL_PLAN: Rule = Rule {
    name: "version-skew/no-legal-plan",
    component: None,
    severities: &[Severity::Blocker],
    about: RuleTopic::Target,
    what: "Nothing else blocks the target, but every plan would break a rule on the way.",
    why: "Every rule may hold today and at the target, and still no order of upgrades leads there: a node that cannot be \
          upgraded, or a limit that cannot be kept during a control plane upgrade.",
    allows: AllowedSkew::InWords(
        "Every state on the way to the target is within the policy, also during a control plane upgrade.",
    ),
    remedy: "Remove the obstacle that the plan names, or choose a target before it.",
    source: "https://kubernetes.io/releases/version-skew-policy/#supported-component-upgrade-order",
    // The plan is made after the rules are applied, and then `Assessment::without_a_plan` adds the finding.
    judge: |_, _| Vec::new(),
};
