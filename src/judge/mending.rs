//! Finds the plan steps that resolve a finding: those that upgrade the affected objects until the finding no longer
//! applies.

use std::collections::BTreeSet;

use foldhash::HashMap;

use crate::inventory::Inventory;
use crate::inventory::component::Component;
use crate::inventory::version::{Minor, Version};
use crate::plan::steps::{Step, StepKind};
use crate::policy::evidence::{Behind, Evidence, Limit, Newer, Pair, Subject};
use crate::policy::skew_policy::Policy;

/// Finds the steps of a plan that resolve a finding. It indexes the steps by node and component.
pub(super) struct ResolvingStepFinder<'a> {
    steps: &'a [Step],
    kubelets: HashMap<&'a str, Vec<&'a Step>>,
    kube_proxies: HashMap<&'a str, Vec<&'a Step>>,
    inventory: &'a Inventory,
    policy: &'a Policy,
}

impl<'a> ResolvingStepFinder<'a> {
    pub(super) fn new(steps: &'a [Step], inventory: &'a Inventory, policy: &'a Policy) -> Self {
        let mut kubelets: HashMap<&str, Vec<&Step>> = HashMap::default();
        let mut kube_proxies: HashMap<&str, Vec<&Step>> = HashMap::default();
        for step in steps {
            if matches!(step.kind, StepKind::Hop | StepKind::Kubelets) {
                for node in &step.nodes {
                    kubelets.entry(node).or_default().push(step);
                }
            }
            for node in &step.kube_proxy_of {
                kube_proxies.entry(node).or_default().push(step);
            }
        }
        Self {
            steps,
            kubelets,
            kube_proxies,
            inventory,
            policy,
        }
    }

    /// The numbers of the steps that resolve the finding with this evidence.
    pub(super) fn step_numbers_resolving(&self, evidence: &Evidence) -> Vec<usize> {
        match evidence {
            _ if evidence.cloud_manager_if_platform_picks_version().is_some() => Vec::new(),
            Evidence::Behind(behind) if behind.component.is_manager() => {
                self.steps_upgrading_lagging_managers(behind)
            }
            Evidence::Behind(behind) => self.steps_upgrading_lagging_nodes(behind),
            Evidence::Newer(newer) if newer.back_to.is_some() => {
                self.steps_downgrading_newer_components(newer)
            }
            Evidence::Newer(newer) => {
                self.control_plane_step_numbers_up_to(newer.groups.last().map(|group| group.minor))
            }
            Evidence::Spread(spread) => {
                let allowed = match spread.limit {
                    Limit::Minors { allowed, .. } => allowed,
                    Limit::MinCompatibility { .. } => 0,
                };
                self.control_plane_step_numbers_up_to(Some(spread.newest.older_by(allowed)))
            }
            Evidence::Pair(apart) => self.steps_fixing_kube_proxy_kubelet_skew(apart),
            Evidence::MustGoFirst(first) => self.steps_downgrading_newer_components(&first.newer),
            Evidence::Client(_)
            | Evidence::Path(_)
            | Evidence::Runtime(_)
            | Evidence::UnreadableKubelets(_)
            | Evidence::VirtualNodes(_)
            | Evidence::WithoutKubeProxy(_)
            | Evidence::LeftBehind(_)
            | Evidence::UnknownNames(_)
            | Evidence::NoLegalPlan(_)
            | Evidence::TooCompatible(_)
            | Evidence::TooFarBack(_)
            | Evidence::PlatformOffer(_) => Vec::new(),
        }
    }

    fn steps_changing_component_on_node(&self, component: Component, node: &str) -> &[&'a Step] {
        let moved = match component {
            Component::KubeProxy => &self.kube_proxies,
            _ => &self.kubelets,
        };
        moved.get(node).map_or(&[], Vec::as_slice)
    }

    fn steps_upgrading_lagging_nodes(&self, behind: &Behind) -> Vec<usize> {
        let mut numbers = BTreeSet::new();
        for group in &behind.groups {
            for node in group.subjects.iter().filter_map(Subject::node) {
                for step in self.steps_changing_component_on_node(behind.component, node) {
                    numbers.insert(step.number);
                    if step.to >= group.within {
                        break;
                    }
                }
            }
        }
        numbers.into_iter().collect()
    }

    /// The numbers of the steps of a rollback that downgrade the components in `newer`.
    fn steps_downgrading_newer_components(&self, newer: &Newer) -> Vec<usize> {
        let component = newer.component;
        if component.is_manager() {
            let steps = self.steps.iter();
            let steps = steps.filter(|step| step.component == Some(component));
            return steps.map(|step| step.number).collect();
        }
        let subjects = newer.groups.iter().flat_map(|group| &group.subjects);
        let steps = subjects.flat_map(|subject| match subject.node() {
            Some(node) => self.steps_changing_component_on_node(component, node),
            None => &[],
        });
        let numbers: BTreeSet<usize> = steps.map(|step| step.number).collect();
        numbers.into_iter().collect()
    }

    fn steps_upgrading_lagging_managers(&self, behind: &Behind) -> Vec<usize> {
        let within = behind.groups.iter().map(|group| group.within).max();
        let raises = |step: &&Step| {
            step.kind == StepKind::ControlPlane
                && step.to > step.from
                && step.component.is_none_or(|moved| moved == behind.component)
        };
        let raising = self.steps.iter().filter(raises);
        let numbers = step_numbers_until_minor_is_reached(raising, within);
        if numbers.is_empty() {
            self.control_plane_step_numbers_up_to(within)
        } else {
            numbers
        }
    }

    /// The numbers of the control plane upgrade steps that are needed until the oldest kube-apiserver runs `last_minor`;
    /// with `None`, of all of them.
    fn control_plane_step_numbers_up_to(&self, last_minor: Option<Minor>) -> Vec<usize> {
        let hops = self.steps.iter();
        step_numbers_until_minor_is_reached(
            hops.filter(|step| matches!(step.kind, StepKind::Hop | StepKind::Emulation)),
            last_minor,
        )
    }

    fn steps_fixing_kube_proxy_kubelet_skew(&self, skew_evidence: &Pair) -> Vec<usize> {
        let Some(node) = self.inventory.node(&skew_evidence.node) else {
            return Vec::new();
        };
        let mut kubelet = skew_evidence.kubelet;
        let versions = node.proxies.iter().filter_map(|proxy| proxy.version.as_ref());
        let mut proxies: Vec<Minor> = versions.map(Version::minor).collect();
        let of_kubelet = self.steps_changing_component_on_node(Component::Kubelet, &node.name);
        let of_proxies = self.steps_changing_component_on_node(Component::KubeProxy, &node.name);
        let numbers: BTreeSet<usize> = of_kubelet
            .iter()
            .chain(of_proxies)
            .map(|step| step.number)
            .collect();
        let mut mending = Vec::new();
        for number in numbers {
            mending.push(number);
            if let Some(step) = of_kubelet.iter().find(|step| step.number == number) {
                kubelet = kubelet.max(step.to);
            }
            if let Some(step) = of_proxies.iter().find(|step| step.number == number) {
                for proxy in &mut proxies {
                    *proxy = step.to.max(*proxy);
                }
            }
            if !proxies
                .iter()
                .any(|proxy| self.policy.is_kube_proxy_too_far_from_kubelet(*proxy, kubelet))
            {
                break;
            }
        }
        mending
    }
}

/// The numbers of these steps, up to and including the first that reaches `minor`; with `None`, of all of them.
fn step_numbers_until_minor_is_reached<'a>(
    steps: impl Iterator<Item = &'a Step>,
    minor: Option<Minor>,
) -> Vec<usize> {
    let mut numbers = Vec::new();
    for step in steps {
        numbers.push(step.number);
        if minor.is_some_and(|minor| step.to >= minor) {
            break;
        }
    }
    numbers
}
