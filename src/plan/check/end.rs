//! Checks the end of a plan: its counts, what stays below the target, and what stays out of policy.

use std::collections::BTreeSet;

use super::InvalidPlan;
use super::flags;
use super::host::ReplayedNode;
use super::state::PlanReplay;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::steps::Plan;
use crate::policy::rules::{self, Rule};

impl PlanReplay<'_> {
    pub(super) fn check_final_state(&self, target: Minor, plan: &Plan) -> Result<(), InvalidPlan> {
        let mut unfinished = BTreeSet::new();
        if plan.obstacle.is_none() {
            if self.apiserver_range() != Apiservers::all_at(target) {
                return Err(InvalidPlan::End(format!(
                    "the apiservers do not all reach {target}"
                )));
            }
            let mut own = self
                .managers
                .iter()
                .filter(|it| it.component != Component::CloudControllerManager);
            if let Some(manager) = own.find(|manager| manager.minor < target) {
                return Err(InvalidPlan::End(format!(
                    "{} does not reach {target}",
                    manager.name
                )));
            }
            unfinished.extend(self.nodes_kept_below_target_by_proxy(target));
        }
        self.check_counts_and_node_lists(target, plan, &unfinished)
    }

    /// Checks that the counts and the lists of nodes in `plan` match the cluster after all its steps. `plan.remaining`
    /// must hold exactly what is out of policy, plus `nodes_missing_target`: the nodes that should reach the target and
    /// do not, each with the rule that stops it.
    pub(super) fn check_counts_and_node_lists(
        &self,
        target: Minor,
        plan: &Plan,
        nodes_missing_target: &BTreeSet<(&str, &'static Rule)>,
    ) -> Result<(), InvalidPlan> {
        let counted = (self.hops, self.windows, self.rolls, self.updates);
        let said = (plan.hops, plan.windows, plan.node_rolls, plan.kube_proxy_updates);
        if counted != said {
            return Err(InvalidPlan::End(format!(
                "it counts {said:?}, and has {counted:?}"
            )));
        }
        if plan.lower_bound.is_some_and(|bound| bound > plan.node_rolls) {
            return Err(InvalidPlan::End(
                "it needs fewer node rolls than any plan may".to_owned(),
            ));
        }
        let named = |holds: &dyn Fn(&ReplayedNode<'_>) -> bool, said: &[String]| {
            let hosts = self.hosts[..self.listed].iter().filter(|host| holds(host));
            let mut names: Vec<&str> = hosts.map(|host| host.name).collect();
            names.sort_unstable();
            *said == *names
        };
        let is_optional = |host: &ReplayedNode<'_>| {
            plan.obstacle.is_none() && host.is_planned && host.has_component_below(target)
        };
        if !named(&is_optional, &plan.optional) {
            return Err(InvalidPlan::End("other nodes are below the target".to_owned()));
        }
        if !named(&|host| !host.is_planned, &plan.unplanned) {
            return Err(InvalidPlan::End(
                "other nodes could not be planned for".to_owned(),
            ));
        }
        let mut remaining = self.objects_out_of_policy();
        remaining.extend(nodes_missing_target);
        let said = plan.remaining.iter().map(|it| (it.object.as_str(), it.rule));
        if said.collect::<BTreeSet<_>>() != remaining {
            return Err(InvalidPlan::End(
                "something else remains out of policy".to_owned(),
            ));
        }
        Ok(())
    }

    /// The name of each node, controller manager and scheduler that breaks a skew rule now, with that rule.
    fn objects_out_of_policy(&self) -> BTreeSet<(&str, &'static Rule)> {
        let mut all = BTreeSet::new();
        for host in &self.hosts {
            let pods = host.pods.iter().map(|pod| (Component::KubeProxy, pod.bits));
            let parts = pods.chain([(Component::Kubelet, host.bits)]);
            for (component, bits) in parts.filter(|&(_, bits)| bits != 0) {
                all.extend(
                    flags::broken_rules(component, bits)
                        .into_iter()
                        .map(|rule| (host.name, rule)),
                );
            }
        }
        for manager in &self.managers {
            let rules = flags::broken_rules(manager.component, manager.bits);
            all.extend(rules.into_iter().map(|rule| (manager.name, rule)));
        }
        all
    }

    /// The nodes that should end at `target` and do not because of their kube-proxy, each with the rule that limits the
    /// skew between kube-proxy and kubelet.
    fn nodes_kept_below_target_by_proxy(&self, target: Minor) -> impl Iterator<Item = (&str, &'static Rule)> {
        let late = self.hosts.iter().filter(move |host| {
            let ends = host.is_planned && (self.must_all_nodes_reach_target() || host.in_rollout);
            let lags = self.must_all_nodes_reach_target() && host.has_component_below(target);
            ends && (host.is_changed_by_upgrade_to(target) || lags)
        });
        late.map(|host| (host.name, &rules::apart::KUBE_PROXY_KUBELET))
    }
}
