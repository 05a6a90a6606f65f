//! `--assume` with `--preflight`: an assumption fills in only the versions that could not be read. What was read stays, with
//! its patch and build, because risks depend on them.

use std::collections::BTreeSet;

use super::assumption::{self, AssumeError, Assumed, Assumption, ChangedNodes};
use super::component::Component;
use super::gap::{GapReason, WhyUnread};
use super::selector::NodeSelector;
use super::version::{Minor, Version};
use super::{Inventory, KubeProxy, Node, ProxyUpgradeUnit, gaps};

/// Applies the assumptions to what was not read, and returns what each of them changed. It is an error if one fills in
/// nothing, and contradicts a version that was read.
pub(crate) fn fill_unread_versions(
    inventory: Inventory,
    assumptions: &[Assumption],
) -> Result<(Inventory, Vec<Assumed>), AssumeError> {
    assumption::apply_assumptions(inventory, assumptions, fill_selected)
}

fn fill_selected(
    inventory: &mut Inventory,
    selector: &NodeSelector,
    minor: Minor,
) -> Result<ChangedNodes, AssumeError> {
    let never_ran = inventory.unread.iter().filter(|it| it.why == WhyUnread::NeverRan);
    let mut filler = Filler {
        minor,
        never_ran: never_ran.map(|it| it.pod.clone()).collect(),
        filled: None,
        has_filled: false,
        contradiction: None,
    };
    let judged = inventory.nodes.iter_mut().filter(|it| it.is_judged());
    match selector {
        NodeSelector::Component(Component::Kubelet) => judged.for_each(|it| filler.kubelet(it)),
        NodeSelector::Component(Component::KubeProxy) => {
            let proxies = judged.flat_map(|it| &mut it.proxies);
            (proxies.chain(&mut inventory.stray_proxies)).for_each(|it| filler.proxy(it));
        }
        NodeSelector::Component(own @ Component::Kubectl) => {
            if let Some(version) = &inventory.kubectl {
                filler.is_unread(own.name(), None, Some(version.minor()));
            }
        }
        NodeSelector::Component(component) => filler.instances(inventory, *component),
        _ => {
            assumption::change_selected_nodes(inventory, selector, |node| {
                filler.kubelet(node);
                let statics = node
                    .proxies
                    .iter_mut()
                    .filter(|it| it.unit == ProxyUpgradeUnit::Static);
                statics.for_each(|it| filler.proxy(it));
            })?;
        }
    }
    assumption::remove_assumed_proxies_from_unread_pods(inventory);
    if let NodeSelector::Component(component) = selector {
        let required = |inventory: &Inventory| inventory.gaps.iter().filter(|it| it.required).count();
        let before = required(inventory);
        assumption::drop_gaps_of_assumed_component(inventory, *component);
        filler.has_filled |= required(inventory) < before;
    }
    (filler.contradiction.filter(|_| !filler.has_filled)).map_or(Ok(filler.filled), Err)
}

/// Applies one assumption.
struct Filler {
    minor: Minor,
    /// The pods whose container has never run. Nothing runs there, so there is no version to fill in.
    never_ran: BTreeSet<String>,
    filled: ChangedNodes,
    /// Whether it has supplied anything, which need not be on a node.
    has_filled: bool,
    /// The first version that was read and differs.
    contradiction: Option<AssumeError>,
}

impl Filler {
    /// Records that the assumption selects this object, and returns whether it has to be filled in.
    fn is_unread(&mut self, name: &str, node: Option<&String>, read: Option<Minor>) -> bool {
        let is_unread = read.is_none() && !self.never_ran.contains(name);
        self.has_filled |= is_unread;
        (self.filled.get_or_insert_default()).extend(node.filter(|_| is_unread).cloned());
        if let Some(read) = read.filter(|it| *it != self.minor) {
            self.contradiction
                .get_or_insert_with(|| AssumeError::Contradiction {
                    what: name.to_owned(),
                    read,
                    assumed: self.minor,
                });
        }
        is_unread
    }

    /// The text that the Node reports stays, because kubeadm reads that too.
    fn kubelet(&mut self, node: &mut Node) {
        if self.is_unread(&node.name, Some(&node.name), node.kubelet_minor()) {
            node.kubelet.version = Some(Version::of_minor(self.minor));
        }
    }

    fn proxy(&mut self, proxy: &mut KubeProxy) {
        let read = proxy.version.as_ref().map(Version::minor);
        if self.is_unread(&proxy.pod, proxy.node.as_ref(), read) {
            assumption::set_proxy_minor(proxy, self.minor);
        }
    }

    fn instances(&mut self, inventory: &mut Inventory, component: Component) {
        // An instance that has version numbers of its own is not judged, and has nothing to fill in.
        let own = (inventory.instances.iter_mut())
            .filter(|it| it.component == component && (it.judged || it.version.is_none()));
        for instance in own {
            let lacks_emulation =
                (inventory.unread.iter()).any(|it| it.why == WhyUnread::Emulation && it.pod == instance.name);
            // A binary can emulate only an older minor.
            let read = instance
                .effective()
                .filter(|it| !lacks_emulation || *it < self.minor);
            if !self.is_unread(&instance.name, instance.node.as_ref(), read) {
                continue;
            }
            match instance.effective() {
                Some(binary) => instance.emulated = (self.minor < binary).then_some(self.minor),
                None => assumption::set_instance_minor(instance, self.minor),
            }
        }
        (inventory.unread).retain(|it| it.component != component || it.why == WhyUnread::NeverRan);
        let hides_apiserver = |reason: &GapReason| {
            matches!(
                reason,
                GapReason::NoServerVersion { .. }
                    | GapReason::FewerApiservers { .. }
                    | GapReason::OlderHosts { .. }
            )
        };
        if component == Component::KubeApiserver
            && (gaps::derive_gaps_from_inventory(inventory).iter())
                .any(|it| it.required && hides_apiserver(&it.reason))
        {
            assumption::add_assumed_apiserver(inventory, self.minor);
            self.filled.get_or_insert_default();
            self.has_filled = true;
        }
    }
}
