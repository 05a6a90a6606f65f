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
pub(super) struct ResolvingSteps<'a> {
    steps: &'a [Step],
    kubelets: HashMap<&'a str, Vec<&'a Step>>,
    kube_proxies: HashMap<&'a str, Vec<&'a Step>>,
    inventory: &'a Inventory,
    policy: &'a Policy,
}

impl<'a> ResolvingSteps<'a> {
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
    pub(super) fn steps_resolving(&self, evidence: &Evidence) -> Vec<usize> {
        match evidence {
            _ if evidence.terms_if_version_chosen_by_platform().is_some() => Vec::new(),
            Evidence::Behind(behind) if behind.component.is_manager() => self.steps_for_old_managers(behind),
            Evidence::Behind(behind) => self.steps_for_old_nodes(behind),
            Evidence::Newer(newer) if newer.back_to.is_some() => self.steps_for_rollback(newer),
            Evidence::Newer(newer) => self.hops_until(newer.groups.last().map(|group| group.minor)),
            Evidence::Spread(spread) => {
                let allowed = match spread.limit {
                    Limit::Minors { allowed, .. } => allowed,
                    Limit::MinCompatibility { .. } => 0,
                };
                self.hops_until(Some(spread.newest.older_by(allowed)))
            }
            Evidence::Pair(apart) => self.steps_for_pair(apart),
            Evidence::MustGoFirst(first) => self.steps_for_rollback(&first.newer),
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

    fn steps_that_move(&self, component: Component, node: &str) -> &[&'a Step] {
        let moved = match component {
            Component::KubeProxy => &self.kube_proxies,
            _ => &self.kubelets,
        };
        moved.get(node).map_or(&[], Vec::as_slice)
    }

    fn steps_for_old_nodes(&self, behind: &Behind) -> Vec<usize> {
        let mut numbers = BTreeSet::new();
        for group in &behind.groups {
            for node in group.subjects.iter().filter_map(Subject::node) {
                for step in self.steps_that_move(behind.component, node) {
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
    fn steps_for_rollback(&self, newer: &Newer) -> Vec<usize> {
        let component = newer.component;
        if component.is_manager() {
            let steps = self.steps.iter();
            let steps = steps.filter(|step| step.component == Some(component));
            return steps.map(|step| step.number).collect();
        }
        let subjects = newer.groups.iter().flat_map(|group| &group.subjects);
        let steps = subjects.flat_map(|subject| match subject.node() {
            Some(node) => self.steps_that_move(component, node),
            None => &[],
        });
        let numbers: BTreeSet<usize> = steps.map(|step| step.number).collect();
        numbers.into_iter().collect()
    }

    fn steps_for_old_managers(&self, behind: &Behind) -> Vec<usize> {
        let within = behind.groups.iter().map(|group| group.within).max();
        let raises = |step: &&Step| {
            step.kind == StepKind::ControlPlane
                && step.to > step.from
                && step.component.is_none_or(|moved| moved == behind.component)
        };
        let raising = self.steps.iter().filter(raises);
        let numbers = step_numbers_until(raising, within);
        if numbers.is_empty() {
            self.hops_until(within)
        } else {
            numbers
        }
    }

    /// The numbers of the control plane upgrades that are needed until the oldest kube-apiserver runs `minor`.
    fn hops_until(&self, minor: Option<Minor>) -> Vec<usize> {
        let hops = self.steps.iter();
        step_numbers_until(
            hops.filter(|step| matches!(step.kind, StepKind::Hop | StepKind::Emulation)),
            minor,
        )
    }

    fn steps_for_pair(&self, apart: &Pair) -> Vec<usize> {
        let Some(node) = self.inventory.node(&apart.node) else {
            return Vec::new();
        };
        let mut kubelet = apart.kubelet;
        let versions = node.proxies.iter().filter_map(|proxy| proxy.version.as_ref());
        let mut proxies: Vec<Minor> = versions.map(Version::minor).collect();
        let of_kubelet = self.steps_that_move(Component::Kubelet, &node.name);
        let of_proxies = self.steps_that_move(Component::KubeProxy, &node.name);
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
                .any(|proxy| self.policy.is_pair_apart(*proxy, kubelet))
            {
                break;
            }
        }
        mending
    }
}

/// The numbers of these steps, up to the first that reaches `minor`.
fn step_numbers_until<'a>(steps: impl Iterator<Item = &'a Step>, minor: Option<Minor>) -> Vec<usize> {
    let mut numbers = Vec::new();
    for step in steps {
        numbers.push(step.number);
        if minor.is_some_and(|minor| step.to >= minor) {
            break;
        }
    }
    numbers
}
