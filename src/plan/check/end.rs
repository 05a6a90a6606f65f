//! Checks the end of a plan: its counts, what stays below the target, and what stays out of policy.

use std::collections::BTreeSet;

use super::Broken;
use super::flags;
use super::host::Host;
use super::state::Replay;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::version::Minor;
use crate::plan::steps::Plan;
use crate::policy::rules::{self, Rule};

impl Replay<'_> {
    pub(super) fn check_end(&self, target: Minor, plan: &Plan) -> Result<(), Broken> {
        let mut unfinished = BTreeSet::new();
        if plan.obstacle.is_none() {
            if self.apiserver_range() != Apiservers::all_at(target) {
                return Err(Broken::End(format!("the apiservers do not all reach {target}")));
            }
            let mut own = self
                .managers
                .iter()
                .filter(|it| it.component != Component::CloudControllerManager);
            if let Some(manager) = own.find(|manager| manager.minor < target) {
                return Err(Broken::End(format!("{} does not reach {target}", manager.name)));
            }
            unfinished.extend(self.nodes_held_by_kube_proxy(target));
        }
        self.check_counts_and_node_lists(target, plan, &unfinished)
    }

    /// Checks that the counts and the lists of nodes in a plan match the end of the replay. `plan.remaining` must hold
    /// `unfinished` and what is out of policy.
    pub(super) fn check_counts_and_node_lists(
        &self,
        target: Minor,
        plan: &Plan,
        unfinished: &BTreeSet<(&str, &'static Rule)>,
    ) -> Result<(), Broken> {
        let counted = (self.hops, self.windows, self.rolls, self.updates);
        let said = (plan.hops, plan.windows, plan.node_rolls, plan.kube_proxy_updates);
        if counted != said {
            return Err(Broken::End(format!("it counts {said:?}, and has {counted:?}")));
        }
        if plan.lower_bound.is_some_and(|bound| bound > plan.node_rolls) {
            return Err(Broken::End(
                "it needs fewer node rolls than any plan may".to_owned(),
            ));
        }
        let named = |holds: &dyn Fn(&Host<'_>) -> bool, said: &[String]| {
            let hosts = self.hosts[..self.listed].iter().filter(|host| holds(host));
            let mut names: Vec<&str> = hosts.map(|host| host.name).collect();
            names.sort_unstable();
            *said == *names
        };
        let is_optional =
            |host: &Host<'_>| plan.obstacle.is_none() && host.is_planned && host.is_below(target);
        if !named(&is_optional, &plan.optional) {
            return Err(Broken::End("other nodes are below the target".to_owned()));
        }
        if !named(&|host| !host.is_planned, &plan.unplanned) {
            return Err(Broken::End("other nodes could not be planned for".to_owned()));
        }
        let mut remaining = self.objects_out_of_policy();
        remaining.extend(unfinished);
        let said = plan.remaining.iter().map(|it| (it.object.as_str(), it.rule));
        if said.collect::<BTreeSet<_>>() != remaining {
            return Err(Broken::End("something else remains out of policy".to_owned()));
        }
        Ok(())
    }

    /// The name of each node and manager that breaks a rule now, with that rule.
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

    /// Nodes that should end at the target and do not, because of their kube-proxy.
    fn nodes_held_by_kube_proxy(&self, target: Minor) -> impl Iterator<Item = (&str, &'static Rule)> {
        let late = self.hosts.iter().filter(move |host| {
            let ends = host.is_planned && (self.must_finish_nodes() || host.in_rollout);
            let lags = self.must_finish_nodes() && host.is_below(target);
            ends && (host.is_changed_by_roll_to(target) || lags)
        });
        late.map(|host| (host.name, &rules::apart::KUBE_PROXY_KUBELET))
    }
}
