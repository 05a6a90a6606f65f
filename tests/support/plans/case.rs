//! Makes a cluster, a policy and options from a number, with every feature that the engine looks at.

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::platform::{Detected, Mark, Platform};
use kubectl_skew::inventory::pool::PoolSource;
use kubectl_skew::inventory::version::Minor;
use kubectl_skew::inventory::{ApiserverBinding, BindingKind};
use kubectl_skew::inventory::{
    Instance, InstanceSource, Inventory, KubeProxy, Kubelet, Node, ProxyUpgradeUnit, UnreadVersionEffect,
};
use kubectl_skew::plan::steps::PlanOutcome;
use kubectl_skew::plan::{PlanOptions, rollback};
use kubectl_skew::policy::platforms::{self, PolicyChoice};
use kubectl_skew::policy::skew_policy::Policy;

use crate::support::fixtures::by_minor::{instance, kube_proxy, node};
use crate::support::fixtures::m;
use crate::support::plans::plan;
use crate::support::plans::world::pairs_within;

/// Pseudo-random numbers, the same in every run.
pub(crate) struct Dice {
    state: u64,
    pub(crate) thrown: usize,
    /// This throw gives another number, which makes a similar case.
    odd: usize,
}

impl Dice {
    pub(crate) fn new(seed: u64, odd: usize) -> Self {
        Self {
            state: seed.wrapping_mul(0x9e37_79b9_7f4a_7c15),
            thrown: 0,
            odd,
        }
    }

    pub(crate) fn below(&mut self, limit: usize) -> usize {
        self.state = self.state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        self.thrown += 1;
        let number = usize::try_from(self.state >> 33).expect("31 bits") % limit;
        if self.thrown == self.odd {
            usize::from(number == 0) % limit
        } else {
            number
        }
    }

    pub(crate) fn one_in(&mut self, number: usize) -> bool {
        self.below(number) == 0
    }

    pub(crate) fn of<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())]
    }
}

#[derive(Debug)]
pub(crate) struct Case {
    pub(crate) inventory: Inventory,
    pub(crate) policy: Policy,
    pub(crate) options: PlanOptions,
    pub(crate) target: Minor,
}

struct Maker<'a> {
    dice: &'a mut Dice,
    /// The newest kube-apiserver.
    top: u16,
    /// One in so many things is unusual.
    rarity: usize,
    daemon_sets: Vec<u16>,
}

impl Case {
    /// A case with one of these numbers of hops; -1 is a rollback.
    pub(crate) fn new(dice: &mut Dice, hops: &[i16]) -> Self {
        let mut maker = Maker {
            top: dice.of(&[25, 27, 32, 36]),
            rarity: dice.of(&[4, 10, 60]),
            daemon_sets: Vec::new(),
            dice,
        };
        let inventory = maker.inventory();
        let Maker { dice, top, .. } = maker;
        let mut flag = || dice.of(&[Some(true), None, None, None, Some(false)]);
        let options = PlanOptions {
            node_step_one: flag(),
            finish_nodes: flag(),
            whole_pools: flag(),
            keep_rollback: dice.one_in(4),
            rollout: dice
                .one_in(5)
                .then(|| ["n0", "host-1", "gone"].map(str::to_owned).into()),
            lockstep: Some(false),
            ..PlanOptions::default()
        };
        Self {
            policy: match dice.of(&[1, 2, 3, 3, 3]) {
                3 => platforms::choose(&PolicyChoice::Auto, &inventory),
                near => pairs_within(near),
            },
            target: m(top.saturating_add_signed(dice.of(hops))),
            inventory,
            options,
        }
    }
}

impl Maker<'_> {
    fn rarely(&mut self) -> bool {
        self.dice.one_in(self.rarity)
    }

    fn minor(&mut self) -> u16 {
        let behind = if self.rarely() {
            [-1, 4, 5, -2, 7]
        } else {
            [0, 1, 2, 3, 0]
        };
        self.top.saturating_add_signed(-self.dice.of(&behind))
    }

    fn inventory(&mut self) -> Inventory {
        self.daemon_sets = (0..=self.dice.below(4)).map(|_| self.minor()).collect();
        let platforms = [
            Platform::Doks,
            Platform::Kubeadm,
            Platform::Kubeadm,
            Platform::Eks,
            Platform::Gke,
            Platform::K0s,
            Platform::OpenShift,
            Platform::K3s,
            Platform::Aks,
        ];
        let platform = platforms.get(self.dice.below(14)).map(|&platform| Detected {
            platform,
            mark: Mark::ServerVersion(String::new()),
        });
        let mut instances = vec![self.instance(Component::KubeApiserver, 0, self.top)];
        for (index, component) in [
            (1, Component::KubeApiserver),
            (0, Component::KubeScheduler),
            (1, Component::KubeScheduler),
            (0, Component::KubeControllerManager),
        ] {
            let minor = self.top - self.dice.of(&[2, 1, 1, 0, 0, 0]) + u16::from(self.rarely());
            let instance = self.instance(component, index, minor);
            instances.extend(self.dice.one_in(3).then_some(instance));
        }
        let (stray, oldest) = (
            self.proxy("gone", self.top - 1, 0),
            m(self.top - self.dice.of(&[0, 1, 2])),
        );
        Inventory {
            instances,
            stray_proxies: self.rarely().then_some(stray).into_iter().collect(),
            min_compatibility: self.rarely().then_some(oldest),
            kubectl: format!("v1.{}.0", self.minor()).parse().ok(),
            nodes: (0..self.dice.of(&[1, 2, 2, 3, 4, 7]))
                .map(|index| self.node(index))
                .collect(),
            distribution: platform.clone(),
            platform,
            ..Inventory::default()
        }
        .settled()
    }

    fn instance(&mut self, component: Component, index: usize, minor: u16) -> Instance {
        Instance {
            node: (!self.rarely()).then(|| format!("n{index}")),
            emulated: self.rarely().then_some(m(minor - 1)),
            from: self.dice.of(&[InstanceSource::Pod, InstanceSource::Version]),
            judged: !self.rarely() || component == Component::KubeApiserver,
            ..instance(component, &format!("{component}-{index}"), minor)
        }
    }

    fn node(&mut self, index: usize) -> Node {
        let (name, minor, pool) = (format!("n{index}"), self.minor(), self.dice.of(&["p", "q"]));
        let binding = ApiserverBinding {
            kind: self
                .dice
                .of(&[BindingKind::OneBinary, BindingKind::ClusterApiMachine]),
            apiserver: Some(m(self.top)),
        };
        let source = self
            .dice
            .of(&[PoolSource::NodeGroup, PoolSource::Label, PoolSource::Role]);
        let labels = [
            ("a", pool),
            ("alpha.eksctl.io/cluster-name", "c"),
            ("karpenter.sh/nodepool", pool),
        ];
        let mut made = Node {
            pool: Some(pool.to_owned()),
            pool_source: Some(source),
            labels: labels
                .map(|(key, value)| (key.to_owned(), value.to_owned()))
                .into(),
            roles: self.rarely().then(|| "master".to_owned()).into_iter().collect(),
            aliases: vec![format!("host-{index}")],
            binding: self.dice.one_in(5).then_some(binding),
            ready: Some(!self.rarely()),
            cordoned: self.rarely(),
            fargate: self.rarely(),
            excluded: self.dice.one_in(3 * self.rarity),
            os: self.rarely().then(|| "windows".to_owned()),
            runtime: Some(
                self.dice
                    .of(&["containerd://1.5.0", "containerd://2.0.0", "docker://20.1"])
                    .to_owned(),
            ),
            proxies: (0..2).map(|pod| self.proxy(&name, minor, pod)).collect(),
            ..node(&name, minor)
        };
        made.proxies.truncate(self.dice.of(&[0, 1, 1, 1, 2]));
        if self.dice.one_in(3 * self.rarity) {
            made.kubelet = Kubelet::default();
        }
        made
    }

    fn proxy(&mut self, node: &str, kubelet: u16, index: usize) -> KubeProxy {
        let unit = self.dice.below(self.daemon_sets.len() + 1).checked_sub(1);
        let minors = [unit.map_or(kubelet, |unit| self.daemon_sets[unit]), self.minor()];
        let mut proxy = kube_proxy(
            &format!("p{index}-{node}"),
            node,
            minors[usize::from(self.rarely())],
            unit,
        );
        match self.dice.below(4 * self.rarity) {
            0 => (proxy.version, proxy.unread) = (None, Some(UnreadVersionEffect::Required)),
            1 => (proxy.version, proxy.unread) = (None, Some(UnreadVersionEffect::Optional)),
            2 => proxy.unit = ProxyUpgradeUnit::Lone,
            _ => {}
        }
        proxy
    }
}

pub(crate) fn planned(case: &Case, is_back: bool) -> PlanOutcome {
    if is_back {
        rollback::plan(&case.inventory, &case.policy, case.target)
    } else {
        plan(&case.inventory, &case.policy, case.target, &case.options)
    }
}
