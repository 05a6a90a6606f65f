//! Rules about the list of a rollout: nodes that it leaves behind, and names that match no node.

use std::collections::{BTreeMap, BTreeSet};

use super::distance;
use super::rule::{AllowedSkew, Rule, RuleContext, RuleTopic, at_most_one_finding};
use crate::inventory::component::Component;
use crate::inventory::extras::Controller;
use crate::inventory::read_gap::Resource;
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Inventory, Node};
use crate::policy::evidence::{Evidence, LeftBehind, SetBy};
use crate::policy::question::{Question, Target};
use crate::policy::target::has_control_plane_reached_target;
use crate::policy::verdict::Severity;

/// The minor of the target if `--rollout` is given and the control plane already runs that target, so that only nodes
/// remain to upgrade. `asked` is the question as it was typed, before a reached target is removed from it.
pub(crate) fn target_minor_if_reached(asked: &Question, inventory: &Inventory) -> Option<Minor> {
    (asked.target.as_ref())
        .filter(|target| {
            asked.rollout.is_some() && !asked.rollback && has_control_plane_reached_target(target, inventory)
        })
        .and_then(Target::explicit_minor)
}

pub(crate) static LEFT_BEHIND: Rule = Rule {
    name: "rollout/left-behind",
    component: Some(Component::Kubelet),
    severities: &[Severity::Warning],
    about: RuleTopic::Rollout,
    what: "Kubelets below the target minor version that the rollout list omits.",
    why: "They stay on their old minor. That may be allowed after this rollout, and then a later one is refused because \
          of them. This finding names them while it is still cheap to add them.",
    allows: AllowedSkew::InWords(
        "A name matches a node's own name, its kubernetes.io/hostname label or its Hostname address. A patch upgrade \
         leaves no node behind. A list that names a k0s controller must name every running one below the target.",
    ),
    remedy: "Add these nodes to the rollout, or plan another one for them before the minor that will be refused.",
    source: "https://kubernetes.io/releases/version-skew-policy/#kubelet",
    judge: |_, context| {
        at_most_one_finding(Severity::Warning, evidence_of_nodes_omitted_from_rollout(context))
    },
};

fn evidence_of_nodes_omitted_from_rollout(context: &RuleContext<'_>) -> Option<Evidence> {
    let target = context.target.or(context.rollout_reached)?;
    let listed = names_as_set(context.rollout?);
    let mut refused: BTreeMap<Minor, Vec<&str>> = BTreeMap::new();
    let mut versions: Vec<&Version> = Vec::new();
    let mut judged = 0;
    for node in context.nodes_to_check() {
        let Some(version) = &node.kubelet.version else {
            continue;
        };
        judged += 1;
        if version.minor() < target && !node.is_bound() && !is_named_in_rollout(node, &listed) {
            let until = context.policy.good_until(Component::Kubelet, version.minor());
            refused.entry(until.next()).or_default().push(&node.name);
            versions.push(version);
        }
    }
    for (host, version, is_named) in k0s_hosts_versions_and_whether_in_rollout(context, &listed) {
        let node = context.inventory.node(host);
        judged += usize::from(node.is_none());
        // Any other Node was counted with the kubelets, or is excluded.
        if version.minor() < target && !is_named && node.is_none_or(|it| it.is_bound() && it.is_judged()) {
            let until = context
                .policy
                .good_until(Component::KubeApiserver, version.minor());
            refused.entry(until.next()).or_default().push(host);
            versions.push(version);
        }
    }
    (!refused.is_empty()).then(|| {
        Evidence::LeftBehind(LeftBehind {
            target,
            refused: refused
                .into_iter()
                .map(|(minor, names)| (minor, distance::sorted_names(names.into_iter())))
                .collect(),
            versions: distance::distinct_versions(versions.into_iter()),
            judged,
            set_by: SetBy::from_policy(context.policy),
            source: context.policy.source.clone(),
        })
    })
}

/// The host and the version of each running k0s controller, and whether `--rollout` names it. Empty if `--rollout` names
/// no controller, because the controllers are then upgraded in another way.
fn k0s_hosts_versions_and_whether_in_rollout<'a>(
    context: &RuleContext<'a>,
    rollout_names: &BTreeSet<&str>,
) -> Vec<(&'a str, &'a Version, bool)> {
    let all = &context.inventory.extras.controllers;
    let is_named = |controller: &Controller| rollout_names.iter().any(|name| controller.runs_on_host(name));
    if !all.iter().any(is_named) {
        return Vec::new();
    }
    let apiservers = context
        .inventory
        .instances
        .iter()
        .filter(|it| it.component == Component::KubeApiserver);
    let running = apiservers.filter_map(|apiserver| {
        let host = apiserver.node.as_deref()?;
        let controller = all.iter().find(|it| it.runs_on_host(host))?;
        let has_listed_node = context
            .inventory
            .node(host)
            .is_some_and(|it| is_named_in_rollout(it, rollout_names));
        Some((
            host,
            apiserver.version.as_ref()?,
            has_listed_node || is_named(controller),
        ))
    });
    running.collect()
}

/// The node names of `--rollout`, as a set.
pub(crate) fn names_as_set(rollout: &[String]) -> BTreeSet<&str> {
    rollout.iter().map(String::as_str).collect()
}

/// Whether `--rollout` names `node`, by its own name or by a host name.
pub(crate) fn is_named_in_rollout(node: &Node, rollout_names: &BTreeSet<&str>) -> bool {
    node_name_and_aliases(node).any(|name| rollout_names.contains(name))
}

/// The names by which `--rollout` may refer to a node: its own, and its host names.
fn node_name_and_aliases(node: &Node) -> impl Iterator<Item = &str> {
    std::iter::once(node.name.as_str()).chain(node.aliases.iter().map(String::as_str))
}

pub(crate) static UNKNOWN_NODE: Rule = Rule {
    name: "rollout/unknown-node",
    component: None,
    severities: &[Severity::Warning],
    about: RuleTopic::Rollout,
    what: "Names in the rollout list that match no node.",
    why: "A misspelt name leaves a node behind that was meant to be upgraded.",
    allows: AllowedSkew::InWords(
        "A name matches a node's own name, its kubernetes.io/hostname label or its Hostname address, or a k0s controller.",
    ),
    remedy: "Correct the names. A k0s controller without a kubelet is known only if its ControlNode or its Lease was read.",
    source: "https://kubernetes.io/docs/concepts/architecture/nodes/",
    judge: |_, context| at_most_one_finding(Severity::Warning, evidence_of_unknown_rollout_names(context)),
};

fn evidence_of_unknown_rollout_names(context: &RuleContext<'_>) -> Option<Evidence> {
    let rollout = context.rollout?;
    if context.inventory.may_lack_objects_of(Resource::Nodes) {
        return None;
    }
    let nodes = context.inventory.nodes.iter();
    let known: BTreeSet<&str> = nodes.flat_map(node_name_and_aliases).collect();
    let names = rollout.iter().map(String::as_str);
    let is_controller = |name: &str| {
        context
            .inventory
            .extras
            .controllers
            .iter()
            .any(|it| it.runs_on_host(name))
    };
    let unknown = distance::sorted_names(names.filter(|name| !known.contains(name) && !is_controller(name)));
    (!unknown.is_empty()).then_some(Evidence::UnknownNames(unknown))
}
