//! `SELECTOR=MINOR`: which components, on which nodes, must run which version.

use std::fmt;
use std::str::FromStr;

use crate::inventory::Node;
use crate::inventory::component::Component;
use crate::inventory::release::Release;
use crate::inventory::selector::{NodeSelector, SelectorError};
use crate::inventory::version::{Minor, Version};

use crate::typed_words::most_similar_word;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Condition {
    text: String,
    pub(crate) subject: ConditionSubject,
    /// The selectors (`node/NAME`, `pool/NAME`, a label) that a node must all match. None of them is a
    /// `NodeSelector::Component`.
    pub(crate) node_selectors: Vec<NodeSelector>,
    pub(crate) goal: Release,
}

/// The kind of objects that a condition is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ConditionSubject {
    /// The kubelets of nodes, and the kube-proxies that run on them as static pods.
    Nodes,
    Component(Component),
    /// The kube-proxies of this DaemonSet.
    DaemonSet(String),
    ControlPlane,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum ConditionError {
    #[error(
        "\"{}\" does not end with a version: write SELECTOR=MINOR, such as pool/gpu=1.36 or control-plane=1.36",
        .0.escape_debug()
    )]
    Version(String),
    #[error("{0} is too old to wait for; an unquoted YAML {0}0 reads as {0}, so quote it: \"{0}0\"")]
    LostZero(Minor),
    #[error("\"{}\" is not a selector: {}", .term.escape_debug(), hint_for_invalid_selector(.term))]
    Selector { term: String },
    #[error(transparent)]
    Label(SelectorError),
    #[error("\"{}\" has a * that is not at the end of the name", .0.escape_debug())]
    Wildcard(String),
    #[error("\"{}\" can never match: write one condition for each component, node or pool", .0.escape_debug())]
    Several(String),
}

fn hint_for_invalid_selector(term: &str) -> String {
    match most_similar_word(term, ConditionSubject::one_word_names()) {
        Some(near) if !term.contains('/') => format!("did you mean {near}? For a pool write pool/NAME"),
        _ => {
            "use node/NAME, pool/NAME, a label KEY=VALUE, daemonset/NAME, nodes, control-plane or a component"
                .to_owned()
        }
    }
}

impl ConditionSubject {
    /// The words that name what a condition waits for without a `/NAME`, such as `control-plane`, `nodes` or `kubelet`.
    pub(crate) fn one_word_names() -> impl Iterator<Item = &'static str> {
        let components = Component::PODS.into_iter().chain([Component::Kubelet]);
        ["control-plane", "nodes"]
            .into_iter()
            .chain(components.map(Component::name))
    }

    fn parse_selector_term(term: &str) -> Option<Self> {
        match term.split_once('/') {
            Some(("daemonset" | "daemonsets" | "ds", name)) if !name.is_empty() && !name.contains('=') => {
                Some(Self::DaemonSet(name.to_owned()))
            }
            _ if term == "control-plane" => Some(Self::ControlPlane),
            _ if term == "nodes" => Some(Self::Nodes),
            _ => Component::named(term)
                .filter(|component| *component != Component::Kubectl)
                .map(Self::Component),
        }
    }
}

impl FromStr for Condition {
    type Err = ConditionError;

    fn from_str(text: &str) -> Result<Self, ConditionError> {
        let parts = text.rsplit_once('=');
        let (selector, goal) = parts
            .and_then(|(selector, version)| Some((selector, parse_awaited_version(version)?)))
            .ok_or_else(|| ConditionError::Version(text.to_owned()))?;
        // YAML turns an unquoted 1.40 into 1.4, which every cluster has passed.
        if !goal.has_patch() && goal.minor < Minor::new(5) {
            return Err(ConditionError::LostZero(goal.minor));
        }
        let (mut subjects, mut nodes) = (Vec::new(), Vec::new());
        for term in selector.split(',') {
            if term.strip_suffix('*').unwrap_or(term).contains('*') {
                return Err(ConditionError::Wildcard(term.to_owned()));
            }
            match (ConditionSubject::parse_selector_term(term), term.parse()) {
                (Some(subject), _) => subjects.push(subject),
                (None, Ok(NodeSelector::Component(_)) | Err(SelectorError::NodeSelector(_))) => {
                    return Err(ConditionError::Selector {
                        term: term.to_owned(),
                    });
                }
                (None, Ok(selector)) => nodes.push(selector),
                (None, Err(error)) => return Err(ConditionError::Label(error)),
            }
        }
        let has_two = |is: fn(&NodeSelector) -> bool| nodes.iter().filter(|term| is(term)).count() > 1;
        if subjects.len() > 1
            || has_two(|term| matches!(term, NodeSelector::Node(_)))
            || has_two(|term| matches!(term, NodeSelector::Pool(_)))
        {
            return Err(ConditionError::Several(selector.to_owned()));
        }
        Ok(Self {
            text: text.to_owned(),
            subject: subjects.pop().unwrap_or(ConditionSubject::Nodes),
            node_selectors: nodes,
            goal,
        })
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.text)
    }
}

impl Condition {
    pub(crate) fn selector_label_keys(&self) -> impl Iterator<Item = &str> {
        self.node_selectors.iter().flat_map(NodeSelector::label_keys)
    }

    pub(crate) fn is_about_nodes(&self) -> bool {
        matches!(
            self.subject,
            ConditionSubject::Nodes | ConditionSubject::Component(Component::Kubelet)
        )
    }

    pub(crate) fn is_about_control_plane(&self) -> bool {
        Component::PODS
            .into_iter()
            .any(|it| it != Component::KubeProxy && self.awaits_component(it))
    }

    /// Whether the condition names one node, and not a group.
    pub(crate) fn is_about_one_node(&self) -> bool {
        let is_name = |term: &NodeSelector| matches!(term, NodeSelector::Node(name) if !name.ends_with('*'));
        self.node_selectors.iter().any(is_name)
    }

    /// Whether the condition is about this component of the control plane.
    pub(super) fn awaits_component(&self, component: Component) -> bool {
        match self.subject {
            ConditionSubject::Component(own) => own == component,
            // A cloud-controller-manager is a workload, which the upgrade of one host does not change.
            ConditionSubject::ControlPlane if component == Component::CloudControllerManager => {
                self.node_selectors.is_empty()
            }
            ConditionSubject::ControlPlane => component == Component::KubeApiserver || component.is_manager(),
            ConditionSubject::Nodes | ConditionSubject::DaemonSet(_) => false,
        }
    }
}

/// Whether a name is equal to `pattern`. A pattern that ends with `*` matches as a prefix.
pub(super) fn matches_name_pattern(name: &str, pattern: &str) -> bool {
    pattern
        .strip_suffix('*')
        .map_or(name == pattern, |prefix| name.starts_with(prefix))
}

/// Whether the selector matches the node. `name_for_no_pool` is the pool name of the nodes without a pool.
pub(super) fn selects_node(selector: &NodeSelector, node: &Node, name_for_no_pool: &str) -> bool {
    match selector {
        NodeSelector::Node(pattern) => matches_name_pattern(&node.name, pattern),
        NodeSelector::Pool(pattern) => {
            matches_name_pattern(node.pool.as_deref().unwrap_or(name_for_no_pool), pattern)
        }
        NodeSelector::Label(..) | NodeSelector::Component(_) => selector.matches(node),
    }
}

/// Parses the version that a condition waits for. Before a vendor's suffix it must have only numbers, so `1.36.x` is
/// refused.
fn parse_awaited_version(text: &str) -> Option<Release> {
    let version: Version = text.parse().ok()?;
    let mut numbers = text
        .trim_start_matches('v')
        .strip_suffix(version.suffix_after_numbers())?
        .split('.');
    numbers
        .all(|it| it.parse::<u64>().is_ok())
        .then(|| Release::of(&version))
}
