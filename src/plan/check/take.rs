//! Applies a step: checks that it can be done as written, and that it breaks no new rule.

use foldhash::HashSet;

use super::InvalidPlan;
use super::flags::{self, SkewChecker};
use super::host::ReplayedNode;
use super::state::{Manager, PlanReplay};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::plan::steps::{Step, StepKind};
use crate::policy::rules::{self, Rule};

/// The point of a control plane upgrade at which the cluster is checked. If the upgrade raises the newest kube-apiserver,
/// nothing may be too far behind it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ControlPlaneUpgradePoint {
    /// The middle of the control plane upgrade: some kube-apiservers have the new minor, and the oldest still has the
    /// minor given here. A node that is upgraded with the kube-apiserver on it is checked only against that
    /// kube-apiserver.
    Half(Minor),
    /// The end of a control plane upgrade that has raised the minor of the newest kube-apiserver.
    Raised,
    /// The end of a control plane upgrade that has only brought older kube-apiservers up to the newest.
    Levelled,
}

impl PlanReplay<'_> {
    pub(super) fn impossible_step_error(&self, what: impl Into<String>) -> InvalidPlan {
        InvalidPlan::Impossible {
            step: self.step,
            what: what.into(),
        }
    }

    pub(super) fn apply_step(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        if step.number != self.step {
            return Err(self.impossible_step_error("it has another number"));
        }
        match step.kind {
            StepKind::Hop | StepKind::Emulation => self.apply_control_plane_upgrade(step),
            StepKind::Kubelets => self.apply_node_upgrade(step),
            StepKind::KubeProxy => self.apply_proxy_update(step),
            StepKind::ControlPlane => self.apply_controller_or_scheduler_step(step),
        }
    }

    fn apply_control_plane_upgrade(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        let before = self.apiserver_range();
        if step.from != before.lo
            || step.to != self.platform.next_offered_minor(before.lo)
            || step.window.is_some()
        {
            return Err(self.impossible_step_error(format!("the oldest kube-apiserver is at {}", before.lo)));
        }
        let moves: Vec<usize> = (0..self.apiservers.len())
            .filter(|&index| self.apiservers[index].1 < step.to)
            .collect();
        let needs_binary = moves.iter().any(|&index| self.apiservers[index].0 < step.to);
        if needs_binary != (step.kind == StepKind::Hop) {
            return Err(
                self.impossible_step_error("it takes emulation for a new binary, or the other way round")
            );
        }
        self.hops += usize::from(needs_binary);
        self.in_window = false;
        self.min_compatibility = None;
        let raises_newest = step.to > before.hi;
        if raises_newest {
            // Some of the apiservers have moved. Whichever they are, the oldest minor is unchanged.
            let half = Apiservers {
                lo: before.lo,
                hi: step.to,
            };
            // A provider that passes over a minor answers for its own control plane up to the last one.
            let last = Apiservers {
                lo: step.to.older_by(1),
                ..half
            };
            let is_spread = self.are_apart || self.policy.are_apiservers_too_far_apart(last.lo, last.hi);
            self.check_after_apiserver_change(
                &SkewChecker::new(self.policy, half, None),
                ControlPlaneUpgradePoint::Half(half.lo),
                false,
                is_spread,
            )?;
            for manager in self.managers.iter_mut().filter(|it| it.minor == before.lo) {
                manager.minor = last.lo;
            }
            self.check_managers_break_no_new_rule(&SkewChecker::new(self.policy, last, None))?;
        }
        for index in moves {
            let (binary, effective) = &mut self.apiservers[index];
            *effective = step.to;
            *binary = (*binary).max(step.to);
        }
        // `upgrade_nodes_and_proxies_with_apiservers` refuses a step that moves more than it lists, so the lists can be
        // trusted here.
        let has_moved = !step.nodes.is_empty() || !step.kube_proxy_of.is_empty();
        if has_moved {
            self.hosts
                .iter_mut()
                .for_each(ReplayedNode::record_excess_kubelet_proxy_skew);
        }
        if let Some(host) = self
            .hosts
            .iter()
            .find(|host| needs_binary && self.breaks_kubelet_proxy_skew_mid_upgrade(host, step))
        {
            return Err(self.newly_broken_rule_error(host.name, &rules::apart::KUBE_PROXY_KUBELET));
        }
        self.upgrade_nodes_and_proxies_with_apiservers(step)?;
        if raises_newest
            && has_moved
            && let Some(host) = self
                .hosts
                .iter()
                .find(|host| host.has_excess_kubelet_proxy_skew_grown())
        {
            return Err(self.newly_broken_rule_error(host.name, &rules::apart::KUBE_PROXY_KUBELET));
        }
        let pass = if raises_newest {
            ControlPlaneUpgradePoint::Raised
        } else {
            ControlPlaneUpgradePoint::Levelled
        };
        self.check_after_apiserver_change(
            &self.current_skew_checker(),
            pass,
            has_moved,
            self.are_apiservers_too_far_apart(),
        )?;
        self.check_managers_break_no_new_rule(&self.current_skew_checker())?;
        for manager in &mut self.managers {
            manager.minor = manager.minor.max(step.to);
        }
        self.check_managers_break_no_new_rule(&self.current_skew_checker())
    }

    /// Whether the kubelet and a kube-proxy of this node are too far apart midway through the control plane upgrade
    /// `step`, when only one of them has been upgraded. A node that follows its own kube-apiserver is upgraded before the
    /// platform's DaemonSet, and any other after it.
    fn breaks_kubelet_proxy_skew_mid_upgrade(&self, host: &ReplayedNode<'_>, step: &Step) -> bool {
        let is_bound = host.is_upgraded_with_own_apiserver(step.from);
        let mut near = host
            .pods
            .iter()
            .filter(|pod| flags::only_kubelet_proxy_skew_bit(pod.bits) == 0);
        near.any(|pod| match (pod.workload, pod.minor.zip(host.kubelet)) {
            (Some(_), Some((proxy, kubelet))) if is_bound => self
                .policy
                .is_kube_proxy_too_far_from_kubelet(proxy, kubelet.max(step.to)),
            (Some(workload), Some((_, kubelet))) => {
                self.workloads[workload].follows
                    && self.policy.is_kube_proxy_too_far_from_kubelet(step.to, kubelet)
            }
            _ => false,
        })
    }

    /// Upgrades the nodes and kube-proxy workloads that follow the kube-apiservers in the control plane upgrade `step`,
    /// and checks that the step lists exactly those.
    fn upgrade_nodes_and_proxies_with_apiservers(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        let is_hop = step.kind == StepKind::Hop;
        let mut nodes = HashSet::default();
        let mut proxies = HashSet::default();
        for host in &mut self.hosts {
            let (is_own, is_bound) = (
                host.own_apiserver.is_some(),
                host.is_upgraded_with_own_apiserver(step.from),
            );
            let moves =
                is_hop && (is_bound || (host.is_replaced_by_platform && !is_own)) && host.kubelet.is_some();
            if moves && host.is_changed_by_upgrade_to(step.to) {
                host.set_kubelet_and_static_proxies_to(step.to);
                nodes.insert(host.name);
                proxies.extend(host.has_static_proxy().then_some(host.name));
            }
        }
        for index in 0..self.workloads.len() {
            if is_hop && self.workloads[index].follows {
                self.set_workload_pods_to_minor(index, step.to);
                proxies.extend(self.workloads[index].nodes.iter().copied());
            }
        }
        let said_nodes: HashSet<&str> = step.nodes.iter().map(String::as_str).collect();
        let said_proxies: HashSet<&str> = step.kube_proxy_of.iter().map(String::as_str).collect();
        if said_nodes != nodes || said_proxies != proxies {
            return Err(
                self.impossible_step_error("what it says to move with the control plane is not what moves")
            );
        }
        Ok(())
    }

    pub(super) fn set_workload_pods_to_minor(&mut self, workload_index: usize, to: Minor) {
        for &host in &self.workloads[workload_index].hosts {
            let pods = self.hosts[host].pods.iter_mut();
            for pod in pods.filter(|pod| pod.belongs_to_workload(workload_index)) {
                pod.minor = pod.minor.map(|_| to);
            }
        }
    }

    fn check_and_count_maintenance_window(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        let is_roll = step.kind == StepKind::Kubelets;
        if is_roll && !self.in_window {
            self.windows += 1;
            self.in_window = true;
        }
        // An update before the first roll of a window already has that window's number.
        let is_right = match step.window {
            Some(window) => {
                window == self.windows || (!is_roll && !self.in_window && window == self.windows + 1)
            }
            None => !is_roll && !self.in_window,
        };
        if is_right {
            Ok(())
        } else {
            Err(self.impossible_step_error("it is not in that window"))
        }
    }

    fn apply_node_upgrade(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        self.check_and_count_maintenance_window(step)?;
        if step.to > self.apiserver_range().lo {
            return Err(
                self.impossible_step_error(format!("{} is newer than the oldest kube-apiserver", step.to))
            );
        }
        let host = |name: &String| self.by_name.get(name.as_str()).copied();
        let hosts: Vec<Option<usize>> = step.nodes.iter().map(host).collect();
        let mut is_rolled = vec![false; self.hosts.len()];
        let is_repeated = |&host: &usize| std::mem::replace(&mut is_rolled[host], true);
        if hosts.is_empty() || hosts.iter().flatten().any(is_repeated) {
            return Err(self.impossible_step_error("its nodes are missing or repeated"));
        }
        self.check_no_pool_is_partly_upgraded(step, &is_rolled)?;
        let skew = self.current_skew_checker();
        let mut from: Option<Minor> = None;
        let mut lowest: Option<Minor> = None;
        let mut with_static: Vec<&str> = Vec::new();
        for (name, host) in step.nodes.iter().zip(hosts) {
            let Some(index) = host.filter(|&host| self.hosts[host].is_planned) else {
                return Err(self.impossible_step_error(format!("node {name} is not one to be planned for")));
            };
            let is_one = self.upgrades_nodes_one_minor_at_a_time();
            let host = &mut self.hosts[index];
            let kubelet = host.kubelet.expect("a planned node has a kubelet that was read");
            if let Some(floor) = host.floor.filter(|&floor| step.to < floor) {
                return Err(
                    self.impossible_step_error(format!("the group of node {name} has a node at {floor}"))
                );
            }
            let is_far = is_one
                && Some(step.to)
                    > host
                        .shared_floor
                        .max(Some(self.platform.next_offered_minor(kubelet)));
            if is_far || !host.is_changed_by_upgrade_to(step.to) {
                return Err(self.impossible_step_error(format!(
                    "node {name} does not go to {} from {kubelet}",
                    step.to
                )));
            }
            if host.has_static_proxy() {
                with_static.push(name);
                lowest = lowest.into_iter().chain(host.static_proxy_minors()).min();
            }
            if kubelet < from.unwrap_or(step.to) {
                from = Some(kubelet);
            }
            host.set_kubelet_and_static_proxies_to(step.to);
            self.check_changed_node_breaks_no_new_rule(index, &skew)?;
        }
        with_static.sort_unstable();
        if from.or(lowest) != Some(step.from) || *step.kube_proxy_of != with_static {
            return Err(self.impossible_step_error("what it says to move is not what moves"));
        }
        self.rolls += step.nodes.len();
        Ok(())
    }

    /// Checks that `step` upgrades no pool partly that must be upgraded as a whole. Nodes that it would not change may be
    /// left out. `is_in_step_by_host` says for each node whether the step lists it.
    fn check_no_pool_is_partly_upgraded(
        &self,
        step: &Step,
        is_in_step_by_host: &[bool],
    ) -> Result<(), InvalidPlan> {
        let pools = self.whole_pools.values();
        let begun = pools.filter(|hosts| hosts.iter().any(|&host| is_in_step_by_host[host]));
        let others = begun.flatten().filter(|&&host| !is_in_step_by_host[host]);
        let left_out = others
            .map(|&host| &self.hosts[host])
            .find(|host| host.is_changed_by_upgrade_to(step.to));
        match left_out {
            Some(host) => Err(self.impossible_step_error(format!(
                "it leaves out {} of a pool that is rolled whole",
                host.name
            ))),
            None => Ok(()),
        }
    }

    fn apply_proxy_update(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        self.check_and_count_maintenance_window(step)?;
        if step.to > self.apiserver_range().lo {
            return Err(
                self.impossible_step_error(format!("{} is newer than the oldest kube-apiserver", step.to))
            );
        }
        let named = step.workload();
        let named = named.and_then(|name| self.by_workload.get(name).copied());
        let Some(workload) = named else {
            return Err(self.impossible_step_error("it names no workload that is there"));
        };
        let nodes = &self.workloads[workload].nodes[..];
        let is_up = |(low, high)| low == step.from && low < step.to && high <= step.to;
        let mut said: Vec<&str> = step.nodes.iter().map(String::as_str).collect();
        said.sort_unstable();
        let is_named = *step.kube_proxy_of == *nodes && said == nodes;
        if !self.minor_range_of_workload(workload).is_some_and(is_up) || !is_named {
            return Err(self.impossible_step_error("what it says to move is not what moves"));
        }
        self.updates += 1;
        self.update_workload_and_check_its_nodes(workload, step.to)
    }

    fn update_workload_and_check_its_nodes(
        &mut self,
        workload_index: usize,
        to: Minor,
    ) -> Result<(), InvalidPlan> {
        self.set_workload_pods_to_minor(workload_index, to);
        let skew = self.current_skew_checker();
        for host in self.workloads[workload_index].hosts.clone() {
            self.check_changed_node_breaks_no_new_rule(host, &skew)?;
        }
        Ok(())
    }

    fn apply_controller_or_scheduler_step(&mut self, step: &Step) -> Result<(), InvalidPlan> {
        let lagging =
            |manager: &&mut Manager<'_>| Some(manager.component) == step.component && manager.minor < step.to;
        let moved = self.managers.iter_mut().filter(lagging);
        let lowest = moved
            .map(|manager| std::mem::replace(&mut manager.minor, step.to))
            .min();
        if lowest != Some(step.from) || step.to > self.apiserver_range().lo || step.window.is_some() {
            return Err(self.impossible_step_error("no manager moves as it says"));
        }
        for name in &step.workloads {
            let known = self.by_workload.get(name).copied();
            let Some(workload) = known.filter(|&workload| self.workloads[workload].follows) else {
                return Err(self.impossible_step_error("it names a workload that the platform does not move"));
            };
            self.update_workload_and_check_its_nodes(workload, step.to)?;
        }
        self.check_managers_break_no_new_rule(&self.current_skew_checker())
    }

    pub(super) fn newly_broken_rule_error(&self, subject: &str, rule: &'static Rule) -> InvalidPlan {
        InvalidPlan::NewViolation {
            step: self.step,
            subject: subject.to_owned(),
            rule,
        }
    }

    /// Recomputes the skew rules that a node breaks after its versions have changed; an error if one of them is new.
    pub(super) fn check_changed_node_breaks_no_new_rule(
        &mut self,
        node_index: usize,
        skew: &SkewChecker<'_>,
    ) -> Result<(), InvalidPlan> {
        match self.hosts[node_index].recheck_and_find_newly_broken_bits(skew, true, false) {
            Some((component, bits)) => Err(self.newly_broken_rule_error(
                self.hosts[node_index].name,
                flags::newly_broken_rule(component, bits),
            )),
            None => Ok(()),
        }
    }

    pub(super) fn check_managers_break_no_new_rule(
        &mut self,
        skew: &SkewChecker<'_>,
    ) -> Result<(), InvalidPlan> {
        for index in 0..self.managers.len() {
            let manager = &mut self.managers[index];
            let now = skew.broken_rule_bits(manager.component, manager.minor);
            let added = now & !manager.bits;
            manager.bits = now;
            if added != 0 {
                let manager = &self.managers[index];
                let rules = flags::broken_rules(manager.component, added);
                return Err(self.newly_broken_rule_error(
                    manager.name,
                    rules.into_iter().next().unwrap_or(&rules::apart::APISERVERS),
                ));
            }
        }
        Ok(())
    }

    /// Checks that neither a node nor the skew among the kube-apiservers breaks a new rule after the kube-apiservers have
    /// changed.
    fn check_after_apiserver_change(
        &mut self,
        skew: &SkewChecker<'_>,
        upgrade_point: ControlPlaneUpgradePoint,
        have_nodes_changed: bool,
        are_apiservers_too_far_apart: bool,
    ) -> Result<(), InvalidPlan> {
        for index in 0..self.hosts.len() {
            let host = &mut self.hosts[index];
            let is_exempt = matches!(upgrade_point, ControlPlaneUpgradePoint::Half(lo) if host.is_upgraded_with_own_apiserver(lo));
            let added = host.recheck_and_find_newly_broken_bits(skew, have_nodes_changed, is_exempt);
            if let Some(component) = host
                .component_too_far_behind(is_exempt)
                .filter(|_| upgrade_point != ControlPlaneUpgradePoint::Levelled)
            {
                return Err(InvalidPlan::Stranded {
                    step: self.step,
                    subject: host.name.to_owned(),
                    rule: flags::too_far_behind_rule(component),
                });
            }
            if let Some((component, bits)) = added {
                return Err(self.newly_broken_rule_error(
                    self.hosts[index].name,
                    flags::newly_broken_rule(component, bits),
                ));
            }
        }
        if are_apiservers_too_far_apart && !self.are_apart {
            return Err(self.newly_broken_rule_error("kube-apiserver", &rules::apart::APISERVERS));
        }
        self.are_apart = are_apiservers_too_far_apart;
        Ok(())
    }
}
