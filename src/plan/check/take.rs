//! Applies a step: checks that it can be done as written, and that it breaks no new rule.

use foldhash::HashSet;

use super::Broken;
use super::flags::{self, Skew};
use super::host::Host;
use super::state::{Manager, Replay};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::Minor;
use crate::plan::steps::{Step, StepKind};
use crate::policy::rules::{self, Rule};

/// The point of a hop at which the cluster is checked. If the hop raises the newest apiserver, nothing may be too far
/// behind it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum HopPoint {
    /// The middle of the hop: the newest apiserver is raised, and the oldest still has this minor. A host that moves with
    /// its own apiserver is judged by that one.
    Half(Minor),
    /// The end of a hop that has raised the minor of the newest apiserver.
    Raised,
    /// The end of a hop that has only moved older apiservers.
    Levelled,
}

impl Replay<'_> {
    pub(super) fn impossible_step_error(&self, what: impl Into<String>) -> Broken {
        Broken::Impossible {
            step: self.step,
            what: what.into(),
        }
    }

    pub(super) fn apply_step(&mut self, step: &Step) -> Result<(), Broken> {
        if step.number != self.step {
            return Err(self.impossible_step_error("it has another number"));
        }
        match step.kind {
            StepKind::Hop | StepKind::Emulation => self.apply_hop(step),
            StepKind::Kubelets => self.apply_roll(step),
            StepKind::KubeProxy => self.apply_proxy_update(step),
            StepKind::ControlPlane => self.apply_manager_step(step),
        }
    }

    fn apply_hop(&mut self, step: &Step) -> Result<(), Broken> {
        let before = self.apiserver_range();
        if step.from != before.lo
            || step.to != self.platform.release_after(before.lo)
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
                &Skew::new(self.policy, half, None),
                HopPoint::Half(half.lo),
                false,
                is_spread,
            )?;
            for manager in self.managers.iter_mut().filter(|it| it.minor == before.lo) {
                manager.minor = last.lo;
            }
            self.check_managers_break_no_new_rule(&Skew::new(self.policy, last, None))?;
        }
        for index in moves {
            let (binary, effective) = &mut self.apiservers[index];
            *effective = step.to;
            *binary = (*binary).max(step.to);
        }
        // `move_with_apiservers` refuses a step that moves more than it lists, so the lists can be trusted here.
        let has_moved = !step.nodes.is_empty() || !step.kube_proxy_of.is_empty();
        if has_moved {
            self.hosts.iter_mut().for_each(Host::record_pair_distances);
        }
        if let Some(host) = self
            .hosts
            .iter()
            .find(|host| needs_binary && self.breaks_pair_during_hop(host, step))
        {
            return Err(self.new_violation_error(host.name, &rules::apart::KUBE_PROXY_KUBELET));
        }
        self.move_with_apiservers(step)?;
        if raises_newest
            && has_moved
            && let Some(host) = self.hosts.iter().find(|host| host.is_pair_pushed_further_apart())
        {
            return Err(self.new_violation_error(host.name, &rules::apart::KUBE_PROXY_KUBELET));
        }
        let pass = if raises_newest {
            HopPoint::Raised
        } else {
            HopPoint::Levelled
        };
        self.check_after_apiserver_change(
            &self.current_skew(),
            pass,
            has_moved,
            self.are_apiservers_too_far_apart(),
        )?;
        self.check_managers_break_no_new_rule(&self.current_skew())?;
        for manager in &mut self.managers {
            manager.minor = manager.minor.max(step.to);
        }
        self.check_managers_break_no_new_rule(&self.current_skew())
    }

    /// Whether the kubelet and a kube-proxy of this host are too far apart when only one of them has moved in a hop. A
    /// host that moves with its own apiserver moves before the platform's DaemonSet, and any other after it.
    fn breaks_pair_during_hop(&self, host: &Host<'_>, step: &Step) -> bool {
        let is_bound = host.moves_with_own_apiserver(step.from);
        let mut near = host
            .pods
            .iter()
            .filter(|pod| flags::only_kubelet_proxy_skew_bit(pod.bits) == 0);
        near.any(|pod| match (pod.workload, pod.minor.zip(host.kubelet)) {
            (Some(_), Some((proxy, kubelet))) if is_bound => {
                self.policy.is_pair_apart(proxy, kubelet.max(step.to))
            }
            (Some(workload), Some((_, kubelet))) => {
                self.workloads[workload].follows && self.policy.is_pair_apart(step.to, kubelet)
            }
            _ => false,
        })
    }

    /// Moves everything that is upgraded together with the apiservers in a hop.
    fn move_with_apiservers(&mut self, step: &Step) -> Result<(), Broken> {
        let is_hop = step.kind == StepKind::Hop;
        let mut nodes = HashSet::default();
        let mut proxies = HashSet::default();
        for host in &mut self.hosts {
            let (is_own, is_bound) = (
                host.own_apiserver.is_some(),
                host.moves_with_own_apiserver(step.from),
            );
            let moves =
                is_hop && (is_bound || (host.is_replaced_by_platform && !is_own)) && host.kubelet.is_some();
            if moves && host.is_changed_by_roll_to(step.to) {
                host.move_to(step.to);
                nodes.insert(host.name);
                proxies.extend(host.has_static_proxy().then_some(host.name));
            }
        }
        for index in 0..self.workloads.len() {
            if is_hop && self.workloads[index].follows {
                self.move_workload_to(index, step.to);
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

    pub(super) fn move_workload_to(&mut self, workload: usize, to: Minor) {
        for &host in &self.workloads[workload].hosts {
            let pods = self.hosts[host].pods.iter_mut();
            for pod in pods.filter(|pod| pod.belongs_to_workload(workload)) {
                pod.minor = pod.minor.map(|_| to);
            }
        }
    }

    fn check_and_count_maintenance_window(&mut self, step: &Step) -> Result<(), Broken> {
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

    fn apply_roll(&mut self, step: &Step) -> Result<(), Broken> {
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
        self.check_whole_pools_are_rolled(step, &is_rolled)?;
        let skew = self.current_skew();
        let mut from: Option<Minor> = None;
        let mut lowest: Option<Minor> = None;
        let mut with_static: Vec<&str> = Vec::new();
        for (name, host) in step.nodes.iter().zip(hosts) {
            let Some(index) = host.filter(|&host| self.hosts[host].is_planned) else {
                return Err(self.impossible_step_error(format!("node {name} is not one to be planned for")));
            };
            let is_one = self.moves_one_minor_per_roll();
            let host = &mut self.hosts[index];
            let kubelet = host.kubelet.expect("a planned node has a kubelet that was read");
            if let Some(floor) = host.floor.filter(|&floor| step.to < floor) {
                return Err(
                    self.impossible_step_error(format!("the group of node {name} has a node at {floor}"))
                );
            }
            let is_far =
                is_one && Some(step.to) > host.shared_floor.max(Some(self.platform.release_after(kubelet)));
            if is_far || !host.is_changed_by_roll_to(step.to) {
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
            host.move_to(step.to);
            self.check_moved_host_breaks_no_new_rule(index, &skew)?;
        }
        with_static.sort_unstable();
        if from.or(lowest) != Some(step.from) || *step.kube_proxy_of != with_static {
            return Err(self.impossible_step_error("what it says to move is not what moves"));
        }
        self.rolls += step.nodes.len();
        Ok(())
    }

    /// Checks that a roll which moves one node of a pool that is rolled as a whole also moves all others that it would
    /// change.
    fn check_whole_pools_are_rolled(&self, step: &Step, is_rolled: &[bool]) -> Result<(), Broken> {
        let pools = self.whole_pools.values();
        let begun = pools.filter(|hosts| hosts.iter().any(|&host| is_rolled[host]));
        let others = begun.flatten().filter(|&&host| !is_rolled[host]);
        let left_out = others
            .map(|&host| &self.hosts[host])
            .find(|host| host.is_changed_by_roll_to(step.to));
        match left_out {
            Some(host) => Err(self.impossible_step_error(format!(
                "it leaves out {} of a pool that is rolled whole",
                host.name
            ))),
            None => Ok(()),
        }
    }

    fn apply_proxy_update(&mut self, step: &Step) -> Result<(), Broken> {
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
        self.move_workload_and_check_its_hosts(workload, step.to)
    }

    fn move_workload_and_check_its_hosts(&mut self, workload: usize, to: Minor) -> Result<(), Broken> {
        self.move_workload_to(workload, to);
        let skew = self.current_skew();
        for host in self.workloads[workload].hosts.clone() {
            self.check_moved_host_breaks_no_new_rule(host, &skew)?;
        }
        Ok(())
    }

    fn apply_manager_step(&mut self, step: &Step) -> Result<(), Broken> {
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
            self.move_workload_and_check_its_hosts(workload, step.to)?;
        }
        self.check_managers_break_no_new_rule(&self.current_skew())
    }

    pub(super) fn new_violation_error(&self, subject: &str, rule: &'static Rule) -> Broken {
        Broken::NewViolation {
            step: self.step,
            subject: subject.to_owned(),
            rule,
        }
    }

    /// Judges a host again after it moved.
    pub(super) fn check_moved_host_breaks_no_new_rule(
        &mut self,
        host: usize,
        skew: &Skew<'_>,
    ) -> Result<(), Broken> {
        match self.hosts[host].update_broken_rules(skew, true, false) {
            Some((component, bits)) => {
                Err(self
                    .new_violation_error(self.hosts[host].name, flags::newly_broken_rule(component, bits)))
            }
            None => Ok(()),
        }
    }

    pub(super) fn check_managers_break_no_new_rule(&mut self, skew: &Skew<'_>) -> Result<(), Broken> {
        for index in 0..self.managers.len() {
            let manager = &mut self.managers[index];
            let now = skew.broken_rule_bits(manager.component, manager.minor);
            let added = now & !manager.bits;
            manager.bits = now;
            if added != 0 {
                let manager = &self.managers[index];
                let rules = flags::broken_rules(manager.component, added);
                return Err(self.new_violation_error(
                    manager.name,
                    rules.into_iter().next().unwrap_or(&rules::apart::APISERVERS),
                ));
            }
        }
        Ok(())
    }

    /// Judges the hosts and the apiservers after a change of the apiservers.
    fn check_after_apiserver_change(
        &mut self,
        skew: &Skew<'_>,
        hop_point: HopPoint,
        has_moved: bool,
        are_apiservers_too_far_apart: bool,
    ) -> Result<(), Broken> {
        for index in 0..self.hosts.len() {
            let host = &mut self.hosts[index];
            let is_exempt = matches!(hop_point, HopPoint::Half(lo) if host.moves_with_own_apiserver(lo));
            let added = host.update_broken_rules(skew, has_moved, is_exempt);
            if let Some(component) = host
                .component_too_far_behind(is_exempt)
                .filter(|_| hop_point != HopPoint::Levelled)
            {
                return Err(Broken::Stranded {
                    step: self.step,
                    subject: host.name.to_owned(),
                    rule: flags::too_far_behind_rule(component),
                });
            }
            if let Some((component, bits)) = added {
                return Err(self
                    .new_violation_error(self.hosts[index].name, flags::newly_broken_rule(component, bits)));
            }
        }
        if are_apiservers_too_far_apart && !self.are_apart {
            return Err(self.new_violation_error("kube-apiserver", &rules::apart::APISERVERS));
        }
        self.are_apart = are_apiservers_too_far_apart;
        Ok(())
    }
}
