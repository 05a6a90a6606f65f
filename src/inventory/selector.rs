//! Selectors: kubectl's label selectors, and those that name nodes or components on the command line.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::str::FromStr;

use super::component::Component;
use super::node::Node;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SelectorError {
    #[error(
        "\"{}\" is not a label requirement; write KEY=VALUE, KEY!=VALUE, KEY, !KEY, KEY in (A,B) or KEY notin (A,B)",
        .0.escape_debug()
    )]
    Requirement(String),
    #[error("\"{}\" is not a label key", .0.escape_debug())]
    Key(String),
    #[error("\"{}\" is not a label value", .0.escape_debug())]
    Value(String),
    #[error("the parentheses of \"{}\" do not match", .0.escape_debug())]
    Parentheses(String),
    #[error(
        "\"{}\" names neither nodes nor a component; write node/NAME, pool/NAME, a KEY=VALUE label, or a component such as kube-proxy",
        .0.escape_debug()
    )]
    NodeSelector(String),
}

/// A label selector in kubectl's syntax, in which `pool/NAME` also selects the nodes of a pool. An empty one selects
/// everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Selector {
    text: String,
    /// The pools from `pool/NAME`. If there are any, a node must belong to one of them.
    pools: Vec<String>,
    requirements: Vec<Requirement>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Requirement {
    key: String,
    test: LabelCondition,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum LabelCondition {
    Exists,
    Absent,
    In(Vec<String>),
    NotIn(Vec<String>),
}

impl Selector {
    /// Whether a node with these labels in that pool meets every requirement.
    pub fn matches(&self, labels: &[(String, String)], pool: Option<&str>) -> bool {
        let is_of_pool = self.pools.is_empty() || self.pools.iter().any(|name| Some(name.as_str()) == pool);
        is_of_pool
            && self.requirements.iter().all(|requirement| {
                let value = labels
                    .iter()
                    .find(|(key, _)| *key == requirement.key)
                    .map(|(_, value)| value);
                match &requirement.test {
                    LabelCondition::Exists => value.is_some(),
                    LabelCondition::Absent => value.is_none(),
                    LabelCondition::In(values) => value.is_some_and(|value| values.contains(value)),
                    // As in kubectl, a missing label is in no set.
                    LabelCondition::NotIn(values) => value.is_none_or(|value| !values.contains(value)),
                }
            })
    }

    pub fn label_keys(&self) -> impl Iterator<Item = &str> {
        self.requirements
            .iter()
            .map(|requirement| requirement.key.as_str())
    }
}

impl FromStr for Selector {
    type Err = SelectorError;

    fn from_str(text: &str) -> Result<Self, SelectorError> {
        if text.trim().is_empty() {
            return Ok(Self::default());
        }
        let mut selector = Self {
            text: text.trim().to_owned(),
            ..Self::default()
        };
        for part in split_at_commas_outside_parentheses(text)? {
            let part = part.trim();
            match part.strip_prefix("pool/") {
                Some(name) if !name.is_empty() && !name.contains(['=', ' ', '(']) => {
                    selector.pools.push(name.to_owned());
                }
                _ => selector.requirements.push(parse_requirement(part)?),
            }
        }
        Ok(selector)
    }
}

impl fmt::Display for Selector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.text)
    }
}

fn split_at_commas_outside_parentheses(text: &str) -> Result<Vec<&str>, SelectorError> {
    let unmatched = || SelectorError::Parentheses(text.to_owned());
    let (mut parts, mut start, mut inside) = (Vec::new(), 0, false);
    for (at, c) in text.char_indices() {
        match c {
            '(' if inside => return Err(unmatched()),
            '(' => inside = true,
            ')' if !inside => return Err(unmatched()),
            ')' => inside = false,
            ',' if !inside => {
                parts.push(&text[start..at]);
                start = at + 1;
            }
            _ => {}
        }
    }
    if inside {
        return Err(unmatched());
    }
    parts.push(&text[start..]);
    Ok(parts)
}

fn parse_requirement(text: &str) -> Result<Requirement, SelectorError> {
    if let Some(key) = text.strip_prefix('!') {
        return requirement_with_validated_key(key, LabelCondition::Absent);
    }
    if let Some((head, rest)) = text.split_once('(') {
        let values = rest
            .strip_suffix(')')
            .ok_or_else(|| SelectorError::Requirement(text.to_owned()))?
            .split(',')
            .map(|value| validated_label_value(value.trim()))
            .collect::<Result<Vec<_>, _>>()?;
        let mut words = head.split_whitespace();
        return match (words.next(), words.next(), words.next()) {
            (Some(key), Some("in"), None) => requirement_with_validated_key(key, LabelCondition::In(values)),
            (Some(key), Some("notin"), None) => {
                requirement_with_validated_key(key, LabelCondition::NotIn(values))
            }
            _ => Err(SelectorError::Requirement(text.to_owned())),
        };
    }
    for (operator, is_in) in [("!=", false), ("==", true), ("=", true)] {
        if let Some((key, value)) = text.split_once(operator) {
            let values = vec![validated_label_value(value.trim())?];
            return requirement_with_validated_key(
                key,
                if is_in {
                    LabelCondition::In(values)
                } else {
                    LabelCondition::NotIn(values)
                },
            );
        }
    }
    if text.is_empty() || text.split_whitespace().count() != 1 {
        return Err(SelectorError::Requirement(text.to_owned()));
    }
    requirement_with_validated_key(text, LabelCondition::Exists)
}

fn requirement_with_validated_key(
    key: &str,
    condition: LabelCondition,
) -> Result<Requirement, SelectorError> {
    Ok(Requirement {
        key: validated_label_key(key.trim())?,
        test: condition,
    })
}

fn validated_label_key(key: &str) -> Result<String, SelectorError> {
    let name = match key.split_once('/') {
        Some((prefix, name)) => {
            let is_domain = !prefix.is_empty()
                && prefix.len() <= 253
                && prefix
                    .chars()
                    .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || matches!(c, '-' | '.'));
            is_domain.then_some(name)
        }
        None => Some(key),
    };
    match name {
        Some(name) if !name.is_empty() && is_valid_label_name_or_value(name) => Ok(key.to_owned()),
        _ => Err(SelectorError::Key(key.to_owned())),
    }
}

fn validated_label_value(value: &str) -> Result<String, SelectorError> {
    if is_valid_label_name_or_value(value) {
        Ok(value.to_owned())
    } else {
        Err(SelectorError::Value(value.to_owned()))
    }
}

/// Whether a text is valid as the name or the value of a label: up to 63 letters, digits, `-`, `_` and `.`, with a letter
/// or digit at both ends.
fn is_valid_label_name_or_value(word: &str) -> bool {
    let is_end = |c: char| c.is_ascii_alphanumeric();
    word.is_empty()
        || word.len() <= 63
            && word.starts_with(is_end)
            && word.ends_with(is_end)
            && word
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.'))
}

/// What `--assume` and `--exclude` can select: nodes, or a component.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeSelector {
    Node(String),
    Pool(String),
    Label(String, String),
    Component(Component),
}

impl NodeSelector {
    /// Whether this selector matches the node; a component selects none.
    pub fn matches(&self, node: &Node) -> bool {
        match self {
            Self::Node(name) => node.name == *name,
            Self::Pool(pool) => node.pool.as_ref() == Some(pool),
            Self::Label(key, value) => node.labels.iter().any(|(k, v)| k == key && v == value),
            Self::Component(_) => false,
        }
    }

    pub(crate) fn label_keys(&self) -> impl Iterator<Item = &str> {
        match self {
            Self::Label(key, _) => Some(key.as_str()),
            _ => None,
        }
        .into_iter()
    }
}

impl FromStr for NodeSelector {
    type Err = SelectorError;

    fn from_str(text: &str) -> Result<Self, SelectorError> {
        // A label key may also start with `node/` or `pool/`, so a text with a `=` is a label.
        if let Some((key, value)) = text.split_once('=') {
            return Ok(Self::Label(
                validated_label_key(key)?,
                validated_label_value(value)?,
            ));
        }
        let unknown = || SelectorError::NodeSelector(text.to_owned());
        match text.split_once('/') {
            Some((_, "")) => Err(unknown()),
            Some(("node" | "nodes" | "no", name)) => Ok(Self::Node(name.to_owned())),
            Some(("pool", name)) => Ok(Self::Pool(name.to_owned())),
            Some(_) => Err(unknown()),
            None => Component::named(text).map(Self::Component).ok_or_else(unknown),
        }
    }
}

impl fmt::Display for NodeSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(name) => write!(f, "node/{name}"),
            Self::Pool(name) => write!(f, "pool/{name}"),
            Self::Label(key, value) => write!(f, "{key}={value}"),
            Self::Component(component) => write!(f, "{component}"),
        }
    }
}

/// A node's pool, and whether it is a Fargate or a virtual node. [`choose_pool_name_for_unpooled_nodes`] names the
/// nodes without a pool from these facts.
pub(crate) struct NodePoolFacts<'a> {
    pub(crate) pool: Option<&'a str>,
    pub(crate) is_fargate: bool,
    pub(crate) is_virtual: bool,
}

/// The pool name that reports print, and selectors accept, for the nodes without a pool, such as `workers`. It is never
/// that of a real pool.
pub(crate) fn choose_pool_name_for_unpooled_nodes<'a>(
    nodes: impl Iterator<Item = NodePoolFacts<'a>> + Clone,
) -> &'static str {
    let real = nodes.clone().filter(|it| it.pool.is_none() && !it.is_virtual);
    let name = match real.map(|it| it.is_fargate).min() {
        Some(true) => "fargate",
        Some(false) => "workers",
        None => "virtual",
    };
    let is_free = move |name: &&str| nodes.clone().all(|it| it.pool != Some(name));
    // No label value has parentheses.
    [name, "no-pool"].into_iter().find(is_free).unwrap_or("(none)")
}

/// The name for those nodes of an inventory that have no pool, as chosen by [`choose_pool_name_for_unpooled_nodes`].
pub(crate) fn pool_name_for_unpooled_nodes(nodes: &[Node]) -> &'static str {
    choose_pool_name_for_unpooled_nodes(nodes.iter().map(|node| NodePoolFacts {
        pool: node.pool.as_deref(),
        is_fargate: node.fargate,
        is_virtual: node.virtual_node.is_some(),
    }))
}

/// The names of the nodes in each pool, by the pool name that reports print. The pool `fargate` always has all of
/// Fargate's nodes.
pub(crate) fn node_names_by_pool(nodes: &[Node]) -> BTreeMap<&str, Vec<&str>> {
    let name_for_no_pool = pool_name_for_unpooled_nodes(nodes);
    let mut pools: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for node in nodes {
        let pool = node.pool.as_deref().unwrap_or(name_for_no_pool);
        pools.entry(pool).or_default().push(&node.name);
        if node.fargate && pool != "fargate" {
            pools.entry("fargate").or_default().push(&node.name);
        }
    }
    pools
}

/// How many of the [`pool_names`] an error lists.
pub(crate) const MOST_POOLS: usize = 40;

/// Every name that `pool/NAME` matches, sorted.
pub(crate) fn pool_names(nodes: &[Node]) -> Vec<&str> {
    let name_for_no_pool = pool_name_for_unpooled_nodes(nodes);
    let names = nodes
        .iter()
        .map(|node| node.pool.as_deref().unwrap_or(name_for_no_pool));
    Vec::from_iter(names.collect::<BTreeSet<_>>())
}

/// The full name of the only node whose name is `name_without_domain` plus a domain, since the table prints names without
/// it. `nodes` must be sorted by name.
pub(crate) fn full_node_name<'a>(nodes: &'a [Node], name_without_domain: &str) -> Option<&'a str> {
    if nodes
        .binary_search_by(|node| node.name.as_str().cmp(name_without_domain))
        .is_ok()
    {
        return None;
    }
    let start = format!("{name_without_domain}.");
    let from = &nodes[nodes.partition_point(|node| node.name < start)..];
    let mut longer = from
        .iter()
        .map_while(|node| Some((&node.name, node.name.strip_prefix(&start)?)));
    let (name, domain) = longer.next()?;
    // The end of an IP address is not a domain.
    (longer.next().is_none() && domain.contains(char::is_alphabetic)).then_some(name)
}

/// The NAME of a text `KIND/NAME`, if KIND is `kind`. As in kubectl, KIND may be in any letter case, and in the plural.
pub(crate) fn strip_kind_prefix<'a>(text: &'a str, kind: &str) -> Option<&'a str> {
    let (typed, name) = text.trim().split_once('/')?;
    let singular = typed.strip_suffix(['s', 'S']).unwrap_or(typed);
    singular.eq_ignore_ascii_case(kind).then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn labels(pairs: &[(&str, &str)]) -> Vec<(String, String)> {
        pairs
            .iter()
            .map(|(k, v)| ((*k).to_owned(), (*v).to_owned()))
            .collect()
    }

    #[test]
    fn selectors_select_as_kubectl_does() {
        let node = labels(&[("pool", "gpu"), ("zone", "a"), ("empty", "")]);
        for (text, want) in [
            ("", true),
            ("pool=gpu", true),
            ("pool==gpu", true),
            ("pool = gpu", true),
            ("pool=cpu", false),
            ("pool!=cpu", true),
            ("pool!=gpu", false),
            ("missing!=x", true),
            ("pool", true),
            ("missing", false),
            ("!missing", true),
            ("!pool", false),
            ("pool in (cpu, gpu)", true),
            ("pool in (cpu)", false),
            ("pool notin (cpu)", true),
            ("pool notin (gpu,cpu)", false),
            ("missing notin (a)", true),
            ("pool=gpu,zone=a", true),
            ("pool=gpu,zone=b", false),
            ("pool in (gpu,cpu),zone notin (b,c),!missing", true),
            ("empty=", true),
            ("zone=", false),
        ] {
            let selector: Selector = text.parse().unwrap();
            assert_eq!(selector.matches(&node, None), want, "{text}");
        }
    }

    #[test]
    fn pools_are_selected_by_name_beside_labels() {
        let node = labels(&[("zone", "a")]);
        for (text, want) in [
            ("pool/gpu", true),
            ("pool/web", false),
            ("pool/web,pool/gpu", true),
            ("pool/gpu,zone=a", true),
            ("pool/gpu,zone=b", false),
        ] {
            let selector: Selector = text.parse().unwrap();
            assert_eq!(selector.matches(&node, Some("gpu")), want, "{text}");
            assert_eq!(selector.to_string(), text);
        }
    }

    #[test]
    fn what_is_no_selector_is_refused() {
        for text in [
            "pool=gpu,",
            ",",
            "=x",
            "a b",
            "pool in gpu",
            "pool in (gpu",
            "pool) in (gpu",
            "pool is (gpu)",
            "pool=g u",
            "-pool=x",
            "a/b/c=x",
            "Prefix.IO/x=y",
            "/x=y",
            "pool=-",
            "pool>1",
            "in (a)",
        ] {
            assert!(text.parse::<Selector>().is_err(), "{text}");
        }
    }

    #[test]
    fn a_selector_names_the_keys_it_asks_for() {
        let selector: Selector = "a=1,!b,c in (x)".parse().unwrap();
        assert_eq!(selector.label_keys().collect::<Vec<_>>(), ["a", "b", "c"]);
    }

    #[test]
    fn node_selectors_tell_nodes_pools_labels_and_components_apart() {
        let parse = |text: &str| text.parse::<NodeSelector>();
        assert_eq!(parse("node/web-1"), Ok(NodeSelector::Node("web-1".to_owned())));
        assert_eq!(parse("pool/gpu"), Ok(NodeSelector::Pool("gpu".to_owned())));
        assert_eq!(
            parse("topology.kubernetes.io/zone=a"),
            Ok(NodeSelector::Label(
                "topology.kubernetes.io/zone".to_owned(),
                "a".to_owned()
            ))
        );
        assert_eq!(
            parse("kube-proxy"),
            Ok(NodeSelector::Component(Component::KubeProxy))
        );
        for text in ["", "node/", "kube", "web-1", "pod/x", "=x"] {
            assert!(parse(text).is_err(), "{text}");
        }
        assert_eq!(parse("pool/gpu").unwrap().to_string(), "pool/gpu");
    }
}
