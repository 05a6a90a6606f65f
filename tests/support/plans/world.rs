//! Converts a small test cluster for the product, and compares its plan with the least work found by trying everything,
//! with an independent replay, and with the product's own check.

use std::sync::OnceLock;

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::platform::{Detected, Mark, Platform};
use kubectl_skew::inventory::pool::PoolSource;
use kubectl_skew::inventory::version::Minor;
use kubectl_skew::inventory::{ApiserverBinding, BindingKind};
use kubectl_skew::inventory::{Inventory, KubeProxy, Kubelet, Node, UnreadVersionEffect, Workload};
use kubectl_skew::plan::steps::{Plan, Reason, Step, StepKind};
use kubectl_skew::plan::{PlanOptions, check};
use kubectl_skew::policy::platforms::{self, PolicyChoice};
use kubectl_skew::policy::skew_policy::Policy;

use crate::support::fixtures::by_minor::{daemon_set, instance, kube_proxy, node};
use crate::support::plans::plan;
use crate::support::plans::solver::{Action, Cost, Habit, State, World};

fn name(node: usize) -> String {
    format!("node-{node}")
}

impl World {
    /// The actions of a step, in order.
    fn doing(&self, step: &Step) -> Option<Vec<Action>> {
        let to = u8::try_from(step.to.number()).ok()?;
        Some(match step.kind {
            StepKind::Hop | StepKind::Emulation => vec![Action::Hop],
            StepKind::ControlPlane if step.workloads.is_empty() => vec![Action::Raise],
            StepKind::ControlPlane => vec![Action::Repeat],
            StepKind::Kubelets => {
                let nodes = step.nodes.iter();
                let nodes = nodes.map(|n| (0..self.nodes.len()).find(|&i| name(i) == *n));
                let nodes: Vec<usize> = nodes.collect::<Option<_>>()?;
                nodes.into_iter().map(|node| Action::Roll(node, to)).collect()
            }
            StepKind::KubeProxy => {
                let is_named = |unit: &usize| step.workloads == [Workload::Owned(daemon_set(*unit))];
                let unit = (0..self.units()).find(is_named)?;
                let nodes = (0..self.nodes.len()).filter(|&index| {
                    self.nodes[index]
                        .proxies
                        .iter()
                        .any(|proxy| proxy.1 == Some(unit))
                });
                if nodes.map(name).collect::<Vec<_>>() != *step.kube_proxy_of {
                    return None;
                }
                vec![Action::Update(unit, to)]
            }
            other => panic!("this test does not know {other:?}"),
        })
    }

    /// The cost of the steps; `None` if one of them is not allowed or they do not reach the target.
    fn replay<'a>(&self, steps: impl IntoIterator<Item = &'a Step>) -> Option<Cost> {
        let (state, cost) = self.after(steps)?;
        Some(cost + self.end(&state)?)
    }

    /// The state after the steps, and their cost so far; `None` if one of them is not allowed.
    fn after<'a>(&self, steps: impl IntoIterator<Item = &'a Step>) -> Option<(State, Cost)> {
        let mut state = self.start();
        let mut cost = 0;
        for step in steps {
            let mut moved = 0;
            for action in self.doing(step)? {
                // The first node of a pool that is rolled as a whole has already moved the others.
                if let Action::Roll(node, to) = action {
                    let now = self.rolled(&state, node, to);
                    if now.is_empty() && moved > 0 {
                        continue;
                    }
                    moved += now.len();
                }
                let (next, more) = self.act(&state, &action)?;
                if matches!(action, Action::Hop) && !self.is_told(step, &state, &next) {
                    return None;
                }
                state = next;
                cost += more;
            }
            if step.kind == StepKind::Kubelets && moved != step.nodes.len() {
                return None;
            }
        }
        Some((state, cost))
    }

    /// The index of the first node step that outruns a DaemonSet.
    fn outrunning(&self, steps: &[Step]) -> Option<usize> {
        let mut rolls = (0..steps.len()).filter(|&at| steps[at].kind == StepKind::Kubelets);
        rolls.find(|&roll| (0..self.units()).any(|unit| self.outruns(steps, roll, unit)))
    }

    /// Whether the node step at `roll` leaves a kubelet too far ahead of this DaemonSet, although its next update in the
    /// window could go first with all its pairs within the limit.
    fn outruns(&self, steps: &[Step], roll: usize, unit: usize) -> bool {
        let apart = |steps: &[Step]| self.after(steps).map(|(state, _)| self.apart(&state, unit));
        let is_update = |&at: &usize| {
            steps[at].window == steps[roll].window
                && steps[at].workloads == [Workload::Owned(daemon_set(unit))]
        };
        let Some(update) = (roll..steps.len()).find(is_update) else {
            return false;
        };
        let mut moved = steps.to_vec();
        moved[roll..=update].rotate_right(1);
        let mut left = apart(&steps[..=roll]).into_iter().flatten();
        left.any(|(node, is_older)| is_older && steps[roll].nodes.contains(&name(node)))
            && apart(&moved[..=roll]) == Some(Vec::new())
            && self.after(&moved).is_some()
    }

    /// The cost before updates were moved ahead of the rolls that would outrun them. With `--keep-rollback` such a roll
    /// counts as needed because its node is out of policy, which it no longer is after the update.
    fn cost_as_searched(&self, steps: &[Step]) -> Option<Cost> {
        let cost = self.replay(steps)?;
        let updates =
            (0..steps.len()).filter(|&at| self.ways.keep_rollback && steps[at].kind == StepKind::KubeProxy);
        for update in updates {
            for place in (update + 1..steps.len()).filter(|&at| steps[at].window == steps[update].window) {
                let mut searched = steps.to_vec();
                searched[update..=place].rotate_left(1);
                if self.replay(&searched).is_some_and(|own| own < cost)
                    && self.outrunning(&searched).is_some()
                {
                    return self.cost_as_searched(&searched);
                }
            }
        }
        Some(cost)
    }

    /// Whether a hop lists its minor and the nodes and kube-proxies that move with it correctly.
    fn is_told(&self, step: &Step, before: &State, after: &State) -> bool {
        let nodes: Vec<usize> = (0..self.nodes.len())
            .filter(|&node| self.is_pulled(before, after, node))
            .collect();
        let moves_proxy = |&node: &usize| {
            let is_moved = nodes.contains(&node);
            let mut proxies = self.nodes[node].proxies.iter();
            let moves = |proxy: &(u16, Option<usize>)| proxy.1.map_or(is_moved, |unit| self.follows(unit));
            is_moved && self.nodes[node].is_unread || proxies.any(moves)
        };
        let proxies = (0..self.nodes.len())
            .filter(moves_proxy)
            .map(name)
            .collect::<Vec<_>>();
        let mut said = step.nodes.to_vec();
        said.sort_unstable();
        u16::from(after.lo) == step.to.number()
            && said == nodes.iter().copied().map(name).collect::<Vec<_>>()
            && *step.kube_proxy_of == proxies
    }

    fn options(&self) -> PlanOptions {
        PlanOptions {
            node_step_one: Some(self.ways.step_one),
            finish_nodes: Some(self.ways.finish),
            whole_pools: Some(self.ways.whole_pools),
            keep_rollback: self.ways.keep_rollback,
            rollout: None,
            lockstep: Some(false),
            ..PlanOptions::default()
        }
    }

    fn policy(&self, inventory: &Inventory) -> Policy {
        match self.ways.habit {
            Some(Habit::KeepsKubeletsNear) => platforms::choose(&PolicyChoice::Named("k0s"), inventory),
            Some(Habit::KeepsPairsNear(near)) => pairs_within(near),
            _ => Policy::upstream(),
        }
    }

    fn node(&self, index: usize) -> Node {
        let node = &self.nodes[index];
        let proxies = node.proxies.iter().enumerate();
        let mut proxies: Vec<KubeProxy> = proxies
            .map(|(pod, &(minor, unit))| {
                kube_proxy(&format!("kube-proxy-{index}-{pod}"), &name(index), minor, unit)
            })
            .collect();
        if node.is_unread {
            let mut unread = kube_proxy("kube-proxy-unread", &name(index), 0, None);
            (unread.version, unread.unread) = (None, Some(UnreadVersionEffect::Required));
            proxies.push(unread);
        }
        Node {
            proxies,
            kubelet: node
                .kubelet
                .map_or_else(Kubelet::default, |minor| self::node("", minor).kubelet),
            pool: Some(format!("pool-{}", node.pool)),
            pool_source: Some(if self.ways.node_groups {
                PoolSource::NodeGroup
            } else {
                PoolSource::Label
            }),
            binding: node.server.map(|own| ApiserverBinding {
                kind: BindingKind::OneBinary,
                apiserver: Some(Minor::new(own)),
            }),
            ..self::node(&name(index), 0)
        }
    }

    fn inventory(&self) -> Inventory {
        let mut instances = vec![instance(Component::KubeApiserver, "a", self.lo)];
        if self.hi > self.lo {
            instances.push(instance(Component::KubeApiserver, "b", self.hi));
        }
        for (index, &minor) in self.managers.iter().enumerate() {
            let name = format!("kcm-{index}");
            instances.push(instance(Component::KubeControllerManager, &name, minor));
        }
        let platform = self.ways.habit.and_then(|habit| match habit {
            Habit::MovesKubeProxy => Some(Platform::Kubeadm),
            Habit::KeepsKubeletsNear => Some(Platform::K0s),
            Habit::MovesNodes => Some(Platform::Doks),
            Habit::KeepsPairsNear(_) => None,
        });
        Inventory {
            instances,
            nodes: (0..self.nodes.len()).map(|index| self.node(index)).collect(),
            platform: platform.map(|platform| Detected {
                platform,
                mark: Mark::ServerVersion(String::new()),
            }),
            ..Inventory::default()
        }
        .settled()
    }

    /// Whether the plan is the least for this cluster with its first DaemonSet at the minor of the apiservers.
    fn is_least_once_updated(&self, plan: &Plan) -> bool {
        let mut updated = self.clone();
        let proxies = updated.nodes.iter_mut().flat_map(|node| &mut node.proxies);
        for proxy in proxies.filter(|proxy| proxy.1 == Some(0)) {
            proxy.0 = self.lo;
        }
        updated
            .replay(&plan.steps)
            .is_some_and(|cost| Some(cost) == updated.least())
    }

    /// Makes the plan and compares it with the least work, the check and the replay.
    pub(crate) fn verify(&self) {
        let inventory = self.inventory();
        let policy = self.policy(&inventory);
        let target = Minor::new(self.target);
        let options = self.options();
        let made = plan(&inventory, &policy, target, &options)
            .plan()
            .expect("enough was read");
        let shown = || format!("{self:?}\n{}\n{:?}", summary(&made).join("\n"), made.obstacle);
        assert!(made.proved, "{}", shown());
        assert_eq!(self.outrunning(&made.steps), None, "{}", shown());
        let least = self.least();
        if let Some(obstacle) = &made.obstacle {
            assert_eq!(least, None, "{}", shown());
            // The named hop is the first that cannot be made valid.
            let hop = obstacle.hop.map_or(self.target, Minor::number);
            let until = |target: u16| World {
                target,
                ..self.clone()
            };
            assert_eq!(until(hop).least(), None, "{}", shown());
            assert!(hop <= self.hi || until(hop - 1).least().is_some(), "{}", shown());
            assert!(obstacle.object.is_some(), "{}", shown());
            return;
        }
        let cost = self.cost_as_searched(&made.steps);
        let repeats_later = self.repeats_later();
        if repeats_later {
            let is_least = |cost| cost <= least.unwrap_or(Cost::MAX) || self.is_least_once_updated(&made);
            assert!(cost.is_some_and(is_least), "{}", shown());
            // The repetition may have no legal place beside a violation that only a hop mends, or nothing.
            let mut proxies = self.nodes.iter().flat_map(|node| &node.proxies);
            let is_held = !made.remaining.is_empty() || proxies.any(|proxy| proxy.0 > self.lo);
            let repeats = |step: &Step| step.kind == StepKind::ControlPlane && !step.workloads.is_empty();
            assert!(made.steps.iter().any(repeats) || is_held, "{}", shown());
        } else {
            assert_eq!(cost, least, "{}", shown());
        }
        // An update before the repetition may be one that the repetition would have made.
        let is_needed = |&at: &usize| !repeats_later || made.steps[at].kind != StepKind::KubeProxy;
        for drop in (0..made.steps.len()).filter(is_needed) {
            let kept = made.steps.iter().filter(|step| step.number != drop + 1);
            let without = self.replay(kept);
            assert!(
                without.is_none_or(|without| Some(without) > cost),
                "step {}: {}",
                drop + 1,
                shown()
            );
        }
        for swap in 1..made.steps.len() {
            let mut swapped = made.clone();
            swapped.steps.swap(swap - 1, swap);
            renumber(&mut swapped);
            let is_legal = self.replay(&swapped.steps).is_some();
            let checked = check::check(&inventory, &policy, target, &options, &swapped);
            assert_eq!(checked.is_ok(), is_legal, "{}\n{checked:?}", shown());
        }
    }
}

/// Numbers steps and windows again after their order has changed.
fn renumber(plan: &mut Plan) {
    let mut time = 0;
    let times: Vec<usize> = plan
        .steps
        .iter()
        .map(|step| {
            time += usize::from(step.kind.moves_apiservers());
            time
        })
        .collect();
    let mut windows: Vec<usize> = plan
        .steps
        .iter()
        .zip(&times)
        .filter(|(step, _)| step.kind == StepKind::Kubelets)
        .map(|(_, time)| *time)
        .collect();
    windows.dedup();
    plan.windows = windows.len();
    for (number, (step, time)) in (1..).zip(plan.steps.iter_mut().zip(&times)) {
        let moves_nodes = matches!(step.kind, StepKind::Kubelets | StepKind::KubeProxy);
        let window = windows
            .iter()
            .position(|window| window == time)
            .map(|window| window + 1);
        step.number = number;
        step.window = window.filter(|_| moves_nodes);
        step.reason = Reason::FinishHop;
    }
}

/// A policy in which a kube-proxy may be only this far from its kubelet.
pub(crate) fn pairs_within(minors: u8) -> Policy {
    static READ: [OnceLock<Policy>; 4] = [const { OnceLock::new() }; 4];
    let text = format!("name: a\nlimits: [{{component: kube-proxy, reference: kubelet, older: {minors}}}]\n");
    let read = || kubectl_skew::policy::policy_file::from_text("a.yaml", &text).expect("a policy");
    READ[usize::from(minors)].get_or_init(read).clone()
}

/// One line for each step.
pub(crate) fn summary(plan: &Plan) -> Vec<String> {
    plan.steps
        .iter()
        .map(|step| {
            let what = step.component.map_or_default(|component| format!(" {component}"));
            let nodes = if step.nodes.is_empty() {
                String::new()
            } else {
                format!(" [{}]", step.nodes.join(" "))
            };
            format!("{}{what} {} → {}{nodes}", step.kind.name(), step.from, step.to)
        })
        .collect()
}
