//! Replays a rollback: everything newer than the target goes back first, then the managers, then the kube-apiservers,
//! and no new rule may be broken.

use std::collections::BTreeSet;

use super::InvalidPlan;
use super::flags::{self, SkewChecker};
use super::host::ReplayedNode;
use super::state::PlanReplay;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::plan::steps::{Plan, Step, StepKind};
use crate::policy::rules::{self, Rule};

/// The phases of a rollback. No step may belong to an earlier phase than the one before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RollbackPhase {
    Nodes,
    Managers,
    Apiservers,
}

/// Applies the steps of a rollback plan one by one to a model of the cluster, to check that the plan is valid.
pub(super) struct RollbackReplay<'r, 'a> {
    replay: &'r mut PlanReplay<'a>,
    target: Minor,
    /// The minor that everything except the kube-apiservers goes back to. It is never above the oldest kube-apiserver.
    to: Minor,
    part: RollbackPhase,
    /// For each node in `replay.hosts`, whether it is rolled back together with the kube-apiserver that runs on it.
    bound: Vec<bool>,
}

impl<'r, 'a> RollbackReplay<'r, 'a> {
    pub(super) fn new(replay: &'r mut PlanReplay<'a>, target: Minor) -> Self {
        let bound = replay.hosts.iter().map(|host| {
            let own = host.own_apiserver;
            own.is_some_and(|own| own > target && host.kubelet_and_static_proxies_run(own))
        });
        Self {
            bound: bound.collect(),
            to: target.min(replay.apiserver_range().lo),
            target,
            part: RollbackPhase::Nodes,
            replay,
        }
    }

    /// Applies every step of `plan` to the model of the cluster, and checks that the cluster ends as the plan says.
    pub(super) fn replay_plan(mut self, plan: &Plan) -> Result<(), InvalidPlan> {
        let newest = self.replay.newest_apiserver_binary_minor();
        if self
            .replay
            .min_compatibility
            .is_some_and(|minor| self.target < minor)
            || !(newest.older_by(1)..=newest).contains(&self.target)
        {
            return Err(InvalidPlan::End(format!(
                "there is no way back to {} from {newest}",
                self.target
            )));
        }
        let mut window = false;
        for (index, step) in plan.steps.iter().enumerate() {
            self.replay.step = index + 1;
            if step.number != self.replay.step {
                return Err(self.impossible_step_error("it has another number"));
            }
            let part = match step.kind {
                StepKind::Kubelets | StepKind::KubeProxy => RollbackPhase::Nodes,
                StepKind::ControlPlane => RollbackPhase::Managers,
                StepKind::Hop => RollbackPhase::Apiservers,
                StepKind::Emulation => {
                    return Err(self.impossible_step_error("a way back raises no emulation"));
                }
            };
            if part < self.part || self.replay.hops > 0 {
                return Err(self.impossible_step_error("it comes too late"));
            }
            self.part = part;
            window |= step.kind == StepKind::Kubelets;
            match step.kind {
                StepKind::Kubelets => self.apply_node_rollback(step)?,
                StepKind::KubeProxy => self.apply_proxy_update(step)?,
                StepKind::ControlPlane => self.apply_controller_or_scheduler_step(step)?,
                _ => self.apply_apiserver_rollback(step)?,
            }
        }
        let of_nodes = plan.steps.iter().filter(|step| {
            matches!(step.kind, StepKind::Kubelets | StepKind::KubeProxy) == step.window.is_some()
        });
        if window && of_nodes.count() != plan.steps.len() {
            return Err(InvalidPlan::End(
                "its window does not hold the steps of the nodes".to_owned(),
            ));
        }
        self.replay.windows = usize::from(window);
        let is_there = self.replay.apiserver_range().hi == self.target;
        if plan.obstacle.is_none() && !(is_there && self.replay.hops == usize::from(newest > self.target)) {
            return Err(InvalidPlan::End(format!(
                "the apiservers do not go back to {}",
                self.target
            )));
        }
        self.replay
            .check_counts_and_node_lists(self.target, plan, &BTreeSet::new())
    }

    fn impossible_step_error(&self, what: &str) -> InvalidPlan {
        self.replay.impossible_step_error(what)
    }

    /// Whether this node needs a rollback step of its own: it runs something newer than the target, and does not go back
    /// with the kube-apiserver on it.
    fn needs_own_rollback_step(&self, host_index: usize) -> bool {
        let host = &self.replay.hosts[host_index];
        let mut own = host.kubelet.into_iter().chain(host.static_proxy_minors());
        !self.bound[host_index] && own.any(|minor| minor > self.target)
    }

    fn apply_node_rollback(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        let named: BTreeSet<&str> = step.nodes.iter().map(String::as_str).collect();
        if step.to != self.to || named.is_empty() || named.len() != step.nodes.len() {
            return Err(self.impossible_step_error("its nodes are missing, repeated, or have another target"));
        }
        let skew = self.replay.current_skew_checker();
        let (mut kubelet, mut kube_proxy) = (None, None);
        let mut with_static: Vec<&str> = Vec::new();
        for &name in &named {
            let index = self.replay.by_name.get(name).copied();
            let index = index
                .filter(|&index| self.replay.hosts[index].is_planned && self.needs_own_rollback_step(index));
            let Some(index) = index else {
                return Err(self.impossible_step_error("it rolls a node that has nothing to take back"));
            };
            let host = &mut self.replay.hosts[index];
            kubelet = kubelet.max(host.kubelet.filter(|&minor| minor > self.target));
            kube_proxy = kube_proxy.max(host.static_proxy_minors().max());
            with_static.extend(host.has_static_proxy().then_some(name));
            host.set_kubelet_and_static_proxies_to(self.to);
            self.replay.check_changed_node_breaks_no_new_rule(index, &skew)?;
        }
        if kubelet.or(kube_proxy) != Some(step.from) || *step.kube_proxy_of != with_static {
            return Err(self.impossible_step_error("what it says to move is not what moves"));
        }
        self.replay.rolls += step.nodes.len();
        Ok(())
    }

    fn apply_proxy_update(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        let named = step.workload();
        let Some(workload) = named.and_then(|name| self.replay.by_workload.get(name).copied()) else {
            return Err(self.impossible_step_error("it names no workload that is there"));
        };
        let hosts = self.replay.workloads[workload].hosts.clone();
        let nodes: BTreeSet<&str> = self.replay.workloads[workload].nodes.iter().copied().collect();
        let newest = self
            .replay
            .minor_range_of_workload(workload)
            .map(|(_, high)| high);
        let said: BTreeSet<&str> = step.nodes.iter().map(String::as_str).collect();
        let is_right = step.to == self.to
            && newest.is_some_and(|newest| newest > self.target && newest == step.from)
            && said == nodes
            && step.kube_proxy_of.iter().map(String::as_str).eq(nodes);
        if !is_right {
            return Err(self.impossible_step_error("what it says to move is not what moves"));
        }
        self.replay.set_workload_pods_to_minor(workload, self.to);
        let skew = self.replay.current_skew_checker();
        for host in hosts {
            self.replay.check_changed_node_breaks_no_new_rule(host, &skew)?;
        }
        self.replay.updates += 1;
        Ok(())
    }

    fn apply_controller_or_scheduler_step(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        let (target, to) = (self.target, self.to);
        let newer = self.replay.managers.iter_mut();
        let newer = newer.filter(|it| Some(it.component) == step.component && it.binary > target);
        let newest = newer
            .map(|manager| {
                manager.minor = manager.minor.min(to);
                std::mem::replace(&mut manager.binary, to)
            })
            .max();
        if newest != Some(step.from) || step.to != to {
            return Err(self.impossible_step_error("no manager moves as it says"));
        }
        self.replay
            .check_managers_break_no_new_rule(&self.replay.current_skew_checker())
    }

    /// The name of the first node, controller manager or scheduler that is still too new when the first kube-apiserver is
    /// rolled back, with the rule that it breaks.
    fn first_too_new_component(&self) -> Option<(&str, &'static Rule)> {
        let newer = |minor: Option<Minor>| minor.is_some_and(|minor| minor > self.target);
        let hosts = self.replay.hosts.iter().zip(&self.bound);
        let of_hosts = hosts.filter_map(|(host, &is_bound)| {
            let goes = |workload: Option<usize>| is_bound && workload.is_none();
            let pods = host.pods.iter().filter(|pod| !goes(pod.workload));
            if !is_bound && newer(host.kubelet) {
                Some((host.name, &rules::rollback::KUBELET))
            } else if pods.into_iter().any(|pod| newer(pod.minor)) {
                Some((host.name, &rules::rollback::KUBE_PROXY))
            } else {
                None
            }
        });
        let managers = self.replay.managers.iter().filter(|it| newer(Some(it.binary)));
        let managers = managers.map(|it| (it.name, rules::rollback::of(it.component)));
        of_hosts.chain(managers).next()
    }

    fn apply_apiserver_rollback(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        if step.from != self.replay.newest_apiserver_binary_minor() || step.to != self.target {
            return Err(self.impossible_step_error("the kube-apiservers do not go there"));
        }
        if let Some((subject, rule)) = self.first_too_new_component() {
            return Err(InvalidPlan::Stranded {
                step: self.replay.step,
                subject: subject.to_owned(),
                rule,
            });
        }
        // In the middle of the hop, any of the kube-apiservers may have gone back already.
        let before = self.replay.apiserver_range();
        let half = Apiservers {
            lo: before.lo.min(self.target),
            hi: before.hi,
        };
        let is_spread =
            self.replay.are_apart || self.replay.policy.are_apiservers_too_far_apart(half.lo, half.hi);
        let today = self.replay.min_compatibility;
        self.check_after_apiserver_change(
            &SkewChecker::new(self.replay.policy, half, today),
            true,
            is_spread,
        )?;
        for (binary, effective) in &mut self.replay.apiservers {
            *effective = self.target.min(*effective);
            *binary = self.target.min(*binary);
        }
        self.replay.min_compatibility = None;
        let (mut nodes, mut proxies) = (BTreeSet::new(), BTreeSet::new());
        let hosts = self.replay.hosts.iter_mut().zip(&self.bound);
        for (host, _) in hosts.filter(|(_, is_bound)| **is_bound) {
            host.set_kubelet_and_static_proxies_to(self.target);
            nodes.insert(host.name);
            proxies.extend(host.has_static_proxy().then_some(host.name));
        }
        let names = |names: &[String]| names.iter().map(|name| name.as_str().to_owned()).collect();
        let said: [BTreeSet<String>; 2] = [names(&step.nodes), names(&step.kube_proxy_of)];
        if !said[0].iter().map(String::as_str).eq(nodes) || !said[1].iter().map(String::as_str).eq(proxies) {
            return Err(
                self.impossible_step_error("what it says to go back with the control plane is not what does")
            );
        }
        self.replay.hops += 1;
        let is_spread = self.replay.are_apiservers_too_far_apart();
        self.check_after_apiserver_change(&self.replay.current_skew_checker(), false, is_spread)
    }

    /// Checks that no node, controller manager or scheduler breaks a new rule after a change of the kube-apiservers.
    /// While only some kube-apiservers have gone back, a node that goes back with the one on it is compared with that one
    /// alone.
    fn check_after_apiserver_change(
        &mut self,
        skew: &SkewChecker<'_>,
        are_only_some_apiservers_rolled_back: bool,
        are_apiservers_too_far_apart: bool,
    ) -> Result<(), InvalidPlan> {
        for index in 0..self.replay.hosts.len() {
            let is_exempt = are_only_some_apiservers_rolled_back && self.bound[index];
            let host: &mut ReplayedNode<'_> = &mut self.replay.hosts[index];
            if let Some((component, bits)) = host.recheck_and_find_newly_broken_bits(skew, true, is_exempt) {
                let name = host.name;
                return Err(self
                    .replay
                    .newly_broken_rule_error(name, flags::first_broken_rule(component, bits)));
            }
        }
        self.replay.check_managers_break_no_new_rule(skew)?;
        if are_apiservers_too_far_apart && !self.replay.are_apart {
            let rule = &rules::apart::APISERVERS;
            return Err(self.replay.newly_broken_rule_error("kube-apiserver", rule));
        }
        self.replay.are_apart = are_apiservers_too_far_apart;
        Ok(())
    }
}
