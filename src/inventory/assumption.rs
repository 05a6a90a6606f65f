//! `--assume` and `--exclude`: an inventory in which something runs another minor than it really does, or in which some
//! nodes are not judged. Both change only the inventory; the gaps that depend on it are derived again.
//!
//! The file is long because each kind of component needs its own change.

use std::collections::BTreeSet;
use std::str::FromStr;

use super::cluster::Inventory;
use super::component::{self, Component, Instance, InstanceSource};
use super::gap::WhyUnread;
use super::gaps;
use super::node::{self, KubeProxy, Node, ProxyUpgradeUnit, Workload};
use super::read_gap::Resource;
pub(crate) use super::rollout_names::resolve_rollout_flag_to_node_names;
use super::selector::{
    MOST_POOLS, NodeSelector, SelectorError, full_node_name, pool_name_for_unpooled_nodes, pool_names,
};
use super::unlisted;
use super::version::{Minor, Version, VersionError};

/// `--assume SELECTOR=MINOR`: whatever it selects is judged as if it ran that minor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumption {
    pub selector: NodeSelector,
    pub minor: Minor,
}

/// An `--assume` that was applied before the cluster was judged, with the nodes that it changed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Assumed {
    /// The text before the `=` of `--assume`.
    pub selector: String,
    pub minor: Minor,
    /// The nodes that the selector matched, sorted by name.
    pub nodes: Vec<String>,
}

/// Nodes that the user excluded.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Excluded {
    pub selector: String,
    /// The nodes that the selector matched, sorted by name.
    pub nodes: Vec<String>,
}

/// Why an `--assume` or an `--exclude` cannot be applied.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AssumeError {
    #[error(
        "\"{}\" is not an assumption; write SELECTOR=MINOR, for example pool/web=1.36 or kube-proxy=1.36",
        .0.escape_debug()
    )]
    Shape(String),
    /// The part before the last `=` is not a selector.
    #[error(
        "the selector of \"{}\" cannot be read{}",
        .text.escape_debug(),
        if *.is_name { format!("; for a pool write pool/{}", .text.escape_debug()) } else { String::new() }
    )]
    Selector {
        text: String,
        /// Whether the invalid selector may be the bare name of a pool.
        is_name: bool,
        source: SelectorError,
    },
    /// The part after the last `=` is not a minor.
    #[error("the minor of \"{}\" cannot be read; write one such as 1.36", .text.escape_debug())]
    Minor { text: String, source: VersionError },
    /// Nothing in the cluster matches the selector.
    #[error("{} matches nothing in this cluster; {}", .selector.escape_debug(), pool_list_for_error_message(.pools))]
    NoMatch {
        selector: String,
        /// The pools of the cluster, sorted.
        pools: Vec<String>,
    },
    /// Only virtual nodes match the selector, and they run no kubelet of this cluster.
    #[error("{} matches virtual nodes only, and those are not judged", .0.escape_debug())]
    OnlyVirtual(String),
    /// Components cannot be excluded.
    #[error(
        "{0} is a component, and only nodes can be excluded; write node/NAME, pool/NAME or a KEY=VALUE label"
    )]
    NotNodes(Component),
    /// With `--preflight`, the assumption fills in nothing, and differs from a version that was read.
    #[error(
        "{} runs {read}, not {assumed}; with --preflight, an assumption only fills in versions that could not be read",
        .what.escape_debug()
    )]
    Contradiction {
        what: String,
        read: Minor,
        assumed: Minor,
    },
}

impl FromStr for Assumption {
    type Err = AssumeError;

    fn from_str(text: &str) -> Result<Self, AssumeError> {
        let (selector, minor) = text
            .rsplit_once('=')
            .ok_or_else(|| AssumeError::Shape(text.to_owned()))?;
        let is_name = !selector.contains(['/', '=']) && !selector.is_empty();
        let selector = selector.parse().map_err(|source| AssumeError::Selector {
            text: text.to_owned(),
            is_name,
            source,
        })?;
        let version: Version = minor.parse().map_err(|source| AssumeError::Minor {
            text: text.to_owned(),
            source,
        })?;
        Ok(Self {
            selector,
            minor: version.minor(),
        })
    }
}

/// Applies the assumptions in their order, and returns what each of them changed.
pub fn assume(
    inventory: Inventory,
    assumptions: &[Assumption],
) -> Result<(Inventory, Vec<Assumed>), AssumeError> {
    apply_assumptions(
        inventory,
        assumptions,
        |inventory, selector, minor| match selector {
            NodeSelector::Component(component) => {
                Ok(assume_minor_for_component(inventory, *component, minor))
            }
            _ => assume_minor_on_selected_nodes(inventory, selector, minor),
        },
    )
}

/// Applies each assumption with `apply`, and then derives again what depends on the versions.
pub(super) fn apply_assumptions(
    mut inventory: Inventory,
    assumptions: &[Assumption],
    apply: fn(&mut Inventory, &NodeSelector, Minor) -> Result<ChangedNodes, AssumeError>,
) -> Result<(Inventory, Vec<Assumed>), AssumeError> {
    if assumptions.is_empty() {
        return Ok((inventory, Vec::new()));
    }
    drop_gaps_derived_from_inventory(&mut inventory);
    let mut answered = apiserver_minors_from_version_endpoint(&inventory);
    let mut assumed = Vec::new();
    for Assumption { selector, minor } in assumptions {
        let nodes = apply(&mut inventory, selector, *minor)?;
        let nodes = nodes.ok_or_else(|| no_match_error(&inventory, selector))?;
        assumed.push(Assumed {
            selector: selector.to_string(),
            minor: *minor,
            nodes: nodes.into_iter().collect(),
        });
    }
    component::sort_instances(&mut inventory.instances);
    inventory.instances.dedup();
    answered.retain(|&minor| apiservers(&inventory).any(|it| it.effective() == Some(minor)));
    node::record_own_apiserver_minor_on_nodes(&mut inventory.nodes, &inventory.instances, answered);
    gaps::add_gaps_derived_from_inventory(&mut inventory);
    Ok((inventory, assumed))
}

fn apiservers(inventory: &Inventory) -> impl Iterator<Item = &Instance> {
    let instances = inventory.instances.iter();
    instances.filter(|instance| instance.component == Component::KubeApiserver)
}

/// The minors of the kube-apiservers that answered `/version`, using the emulated minor where there is one.
fn apiserver_minors_from_version_endpoint(inventory: &Inventory) -> BTreeSet<Minor> {
    let server: Option<Version> = inventory.server_version.as_ref().and_then(|raw| raw.parse().ok());
    let has_answered = |instance: &&Instance| {
        matches!(instance.from, InstanceSource::Version | InstanceSource::Given)
            || server
                .as_ref()
                .is_some_and(|server| instance.binary() == Some(server.minor()))
    };
    apiservers(inventory)
        .filter(has_answered)
        .filter_map(Instance::effective)
        .collect()
}

/// Excludes the nodes that match these selectors, and returns which nodes each of them matched. A selector that matches
/// no node is an error, unless `may_match_nothing` returns true for it.
pub(crate) fn exclude_nodes(
    mut inventory: Inventory,
    selectors: &[NodeSelector],
    mut may_match_nothing: impl FnMut(&NodeSelector) -> bool,
) -> Result<(Inventory, Vec<Excluded>), AssumeError> {
    if selectors.is_empty() {
        return Ok((inventory, Vec::new()));
    }
    drop_gaps_derived_from_inventory(&mut inventory);
    let mut excluded = Vec::new();
    for selector in selectors {
        if let NodeSelector::Component(component) = selector {
            return Err(AssumeError::NotNodes(*component));
        }
        let nodes = change_selected_nodes(&mut inventory, selector, |node| node.excluded = true)?;
        let nodes = nodes.or_else(|| {
            unlisted::exclude_node_missing_from_list(&mut inventory, selector).map(|name| [name].into())
        });
        if nodes.is_none() && may_match_nothing(selector) {
            continue;
        }
        let nodes = nodes.ok_or_else(|| no_match_error(&inventory, selector))?;
        excluded.push(Excluded {
            selector: selector.to_string(),
            nodes: nodes.into_iter().collect(),
        });
    }
    gaps::add_gaps_derived_from_inventory(&mut inventory);
    Ok((inventory, excluded))
}

/// Removes the entries of missing data that follow from the inventory itself, so that they can be computed again after a
/// change. Those of failed reads stay.
fn drop_gaps_derived_from_inventory(inventory: &mut Inventory) {
    let derived = gaps::derive_gaps_from_inventory(inventory);
    inventory
        .gaps
        .retain(|gap| !derived.iter().any(|derived| derived.reason == gap.reason));
}

/// The names of the nodes that an `--assume` or an `--exclude` changed; `None` if its selector matches nothing.
pub(super) type ChangedNodes = Option<BTreeSet<String>>;

/// Applies `change` to the nodes that match a selector, and returns their names. Virtual nodes are skipped; it is an
/// error if only such nodes match.
pub(super) fn change_selected_nodes(
    inventory: &mut Inventory,
    selector: &NodeSelector,
    mut change: impl FnMut(&mut Node),
) -> Result<ChangedNodes, AssumeError> {
    let (mut touched, mut is_any) = (BTreeSet::new(), false);
    let is_unpooled = matches!(selector, NodeSelector::Pool(name) if name == pool_name_for_unpooled_nodes(&inventory.nodes));
    let whole = match selector {
        NodeSelector::Node(name) => full_node_name(&inventory.nodes, name).map(str::to_owned),
        _ => None,
    };
    let is_selected = |node: &Node| {
        selector.matches(node) || (is_unpooled && node.pool.is_none()) || whole.as_ref() == Some(&node.name)
    };
    for node in inventory.nodes.iter_mut().filter(|node| is_selected(node)) {
        is_any = true;
        if node.virtual_node.is_none() {
            change(node);
            touched.insert(node.name.clone());
        }
    }
    match (touched.is_empty(), is_any) {
        (false, _) => Ok(Some(touched)),
        (true, true) => Err(AssumeError::OnlyVirtual(selector.to_string())),
        (true, false) => Ok(None),
    }
}

pub(super) fn no_match_error(inventory: &Inventory, selector: &NodeSelector) -> AssumeError {
    AssumeError::NoMatch {
        selector: selector.to_string(),
        pools: pool_names(&inventory.nodes)
            .into_iter()
            .map(str::to_owned)
            .collect(),
    }
}

/// The end of an error message that lists the first pools by name, and counts the others.
fn pool_list_for_error_message(pools: &[String]) -> String {
    if pools.is_empty() {
        return "it has no node".to_owned();
    }
    // "and 1 more" would take the room of the name that it hides.
    let shown = if pools.len() == MOST_POOLS + 1 {
        MOST_POOLS + 1
    } else {
        MOST_POOLS
    };
    let names: Vec<String> = pools
        .iter()
        .take(shown)
        .map(|pool| pool.escape_debug().to_string())
        .collect();
    let more = match pools.len().saturating_sub(shown) {
        0 => String::new(),
        more => format!(" and {more} more"),
    };
    format!("the pools are {}{more}", names.join(", "))
}

fn assume_minor_on_selected_nodes(
    inventory: &mut Inventory,
    selector: &NodeSelector,
    minor: Minor,
) -> Result<ChangedNodes, AssumeError> {
    let touched = change_selected_nodes(inventory, selector, |node| {
        set_kubelet_minor(node, minor);
        for proxy in &mut node.proxies {
            if proxy.unit == ProxyUpgradeUnit::Static {
                set_proxy_minor(proxy, minor);
            }
        }
    })?;
    let Some(touched) = touched else { return Ok(None) };
    for instance in &mut inventory.instances {
        let is_inferred = instance.from == InstanceSource::ServerNode;
        if is_inferred && instance.node.as_ref().is_some_and(|node| touched.contains(node)) {
            set_instance_minor(instance, minor);
            // The source stays the server node, because the apiserver runs the assumed minor of its kubelet.
            instance.from = InstanceSource::ServerNode;
        }
    }
    remove_assumed_proxies_from_unread_pods(inventory);
    Ok(Some(touched))
}

fn assume_minor_for_component(inventory: &mut Inventory, component: Component, minor: Minor) -> ChangedNodes {
    let touched = match component {
        Component::Kubelet => {
            let nodes = inventory
                .nodes
                .iter_mut()
                .filter(|node| node.virtual_node.is_none());
            node_names_if_anything_changed(nodes.map(|node| {
                set_kubelet_minor(node, minor);
                Some(node.name.clone())
            }))
        }
        Component::KubeProxy => {
            let paired = inventory
                .nodes
                .iter_mut()
                .filter(|node| node.virtual_node.is_none())
                .flat_map(|node| &mut node.proxies);
            let touched =
                node_names_if_anything_changed(paired.chain(&mut inventory.stray_proxies).map(|proxy| {
                    set_proxy_minor(proxy, minor);
                    proxy.node.clone()
                }));
            remove_assumed_proxies_from_unread_pods(inventory);
            touched
        }
        Component::Kubectl => inventory.kubectl.is_some().then(|| {
            inventory.kubectl = Some(Version::of_minor(minor));
            BTreeSet::new()
        }),
        Component::KubeApiserver => Some(assume_apiserver_minor_returning_nodes(inventory, minor)),
        Component::KubeControllerManager | Component::KubeScheduler | Component::CloudControllerManager => {
            assume_minor_for_instances(inventory, component, minor)
        }
    };
    if touched.is_some() {
        drop_gaps_of_assumed_component(inventory, component);
    }
    touched
}

/// Applies `--assume kube-apiserver=MINOR`, and returns the names of the kube-apiservers' nodes. If no kube-apiserver is
/// known, one is added, so that this selector always matches.
fn assume_apiserver_minor_returning_nodes(inventory: &mut Inventory, minor: Minor) -> BTreeSet<String> {
    let touched = assume_minor_for_instances(inventory, Component::KubeApiserver, minor);
    let touched = touched.unwrap_or_else(|| {
        add_assumed_apiserver(inventory, minor);
        BTreeSet::new()
    });
    inventory.min_compatibility = None;
    inventory.compatibility_reported_by.clear();
    for binding in (inventory.nodes.iter_mut()).filter_map(|node| node.binding.as_mut()) {
        binding.apiserver = Some(minor);
    }
    touched
}

/// Adds an instance that stands for all kube-apiservers that were not seen.
pub(super) fn add_assumed_apiserver(inventory: &mut Inventory, minor: Minor) {
    inventory.instances.push(Instance {
        component: Component::KubeApiserver,
        name: Component::KubeApiserver.name().to_owned(),
        node: None,
        version: Some(Version::of_minor(minor)),
        emulated: None,
        from: InstanceSource::Assumed,
        image: None,
        judged: true,
    });
}

/// Removes the failed reads that could only have shown versions of this component. For kube-apiserver, those include the
/// answer of `/version` and the number of instances.
pub(super) fn drop_gaps_of_assumed_component(inventory: &mut Inventory, component: Component) {
    inventory.gaps.retain(|gap| match gap.skipped() {
        Some(Resource::Version | Resource::Leases) => component != Component::KubeApiserver,
        _ => gap.component() != Some(component),
    });
}

fn assume_minor_for_instances(inventory: &mut Inventory, component: Component, minor: Minor) -> ChangedNodes {
    let instances = inventory
        .instances
        .iter_mut()
        .filter(|instance| instance.component == component);
    let touched = node_names_if_anything_changed(instances.map(|instance| {
        // An instance from `/version` is named by the version in the answer, which no longer applies.
        if matches!(instance.from, InstanceSource::Version | InstanceSource::Given)
            && instance.image.is_none()
        {
            component.name().clone_into(&mut instance.name);
        }
        set_instance_minor(instance, minor);
        instance.node.clone()
    }));
    if touched.is_some() {
        inventory.unread.retain(|pod| pod.component != component);
    }
    touched
}

/// Collects the node names of the changed kubelets, kube-proxies or control plane instances, skipping those without a
/// node. `None` if nothing was changed.
fn node_names_if_anything_changed(
    node_of_each_changed_item: impl Iterator<Item = Option<String>>,
) -> ChangedNodes {
    let mut node_of_each_match = node_of_each_changed_item.peekable();
    node_of_each_match.peek()?;
    Some(node_of_each_match.flatten().collect())
}

fn set_kubelet_minor(node: &mut Node, minor: Minor) {
    node.kubelet.raw = Some(minor.to_string());
    node.kubelet.version = Some(Version::of_minor(minor));
}

pub(super) fn set_proxy_minor(proxy: &mut KubeProxy, minor: Minor) {
    proxy.version = Some(Version::of_minor(minor));
    proxy.unread = None;
}

pub(super) fn set_instance_minor(instance: &mut Instance, minor: Minor) {
    instance.version = Some(Version::of_minor(minor));
    instance.emulated = None;
    instance.from = InstanceSource::Assumed;
    instance.judged = true;
}

/// Removes the kube-proxies that got a version from `--assume` or a simulated upgrade from the list of pods with an
/// unknown version. Pods that have ended stay, because nothing runs there.
pub(super) fn remove_assumed_proxies_from_unread_pods(inventory: &mut Inventory) {
    let read: BTreeSet<(&str, Option<&str>)> = inventory
        .nodes
        .iter()
        .flat_map(|node| &node.proxies)
        .chain(&inventory.stray_proxies)
        .filter(|proxy| proxy.unread.is_none())
        .map(|proxy| (proxy.pod.as_str(), proxy.node.as_deref()))
        .collect();
    inventory.unread.retain(|pod| {
        pod.component != Component::KubeProxy
            || pod.why == WhyUnread::Ended
            || !read.contains(&(pod.pod.as_str(), pod.node.as_deref()))
    });
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SimulatedUpgrade<'a> {
    /// An upgrade of all instances of a control-plane component.
    Component(Component, Minor),
    /// An upgrade of nodes, with their kubelets and static kube-proxies.
    Nodes(&'a [String], Minor),
    /// An upgrade of all pods of kube-proxy workloads.
    Workloads(&'a [Workload], Minor),
}

/// Returns the inventory as it would be after these upgrades, applied in their order.
pub(crate) fn inventory_after_upgrades<'a>(
    mut inventory: Inventory,
    upgrades: impl IntoIterator<Item = SimulatedUpgrade<'a>>,
) -> Inventory {
    drop_gaps_derived_from_inventory(&mut inventory);
    for one in upgrades {
        match one {
            SimulatedUpgrade::Component(component, minor) => {
                assume_minor_for_component(&mut inventory, component, minor);
            }
            SimulatedUpgrade::Nodes(names, minor) => simulate_node_upgrade(&mut inventory, names, minor),
            SimulatedUpgrade::Workloads(moved, minor) => {
                simulate_proxy_workload_upgrade(&mut inventory, moved, minor);
            }
        }
    }
    remove_assumed_proxies_from_unread_pods(&mut inventory);
    component::sort_instances(&mut inventory.instances);
    inventory.instances.dedup();
    gaps::add_gaps_derived_from_inventory(&mut inventory);
    inventory
}

fn simulate_node_upgrade(inventory: &mut Inventory, names: &[String], minor: Minor) {
    let names: BTreeSet<&String> = names.iter().collect();
    for node in (inventory.nodes.iter_mut()).filter(|node| names.contains(&node.name)) {
        set_kubelet_minor(node, minor);
        let statics = node.proxies.iter_mut();
        for proxy in statics.filter(|proxy| proxy.unit == ProxyUpgradeUnit::Static) {
            set_proxy_minor(proxy, minor);
        }
    }
}

fn simulate_proxy_workload_upgrade(inventory: &mut Inventory, upgraded_workloads: &[Workload], minor: Minor) {
    let judged = inventory.nodes.iter_mut().filter(|node| node.is_judged());
    let proxies = judged.flat_map(|node| &mut node.proxies);
    for proxy in proxies.chain(&mut inventory.stray_proxies) {
        if proxy
            .workload()
            .is_some_and(|own| upgraded_workloads.contains(&own))
        {
            set_proxy_minor(proxy, minor);
        }
    }
}
