//! Measures the engine alone: judging, path and plan for 5,000 nodes in 50 pools with several minors in each, and the
//! highest memory use of all of it.

#![expect(clippy::print_stderr, reason = "what was measured is for the reader")]

use std::fmt;
use std::time::Instant;

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::observed::Owner;
use kubectl_skew::inventory::version::Minor;
use kubectl_skew::inventory::{Instance, InstanceSource, Inventory, KubeProxy, Kubelet, Node, ProxyUnit};
use kubectl_skew::plan::{PlanOptions, path, plan};
use kubectl_skew::policy;
use kubectl_skew::policy::question::{Question, Target};
use kubectl_skew::policy::skew_policy::Policy;

const POOLS: usize = 50;
const TARGET: u16 = 40;

#[derive(Clone, Copy)]
struct Shape {
    nodes: usize,
    /// The number of kube-proxy DaemonSets. Each pool belongs to one of them.
    daemon_sets: usize,
    /// Whether a pool also belongs to the next one, so that no part of the cluster can be planned by itself.
    are_linked: bool,
    hops: u16,
}

const ONE: Shape = Shape {
    nodes: 5_000,
    daemon_sets: 1,
    are_linked: false,
    hops: 10,
};
const FORTY: Shape = Shape {
    daemon_sets: 40,
    hops: 20,
    ..ONE
};
const LINKED: Shape = Shape {
    are_linked: true,
    ..FORTY
};
const SHAPES: [Shape; 5] = [
    ONE,
    Shape { hops: 20, ..ONE },
    Shape { hops: 10, ..FORTY },
    FORTY,
    LINKED,
];
const GROWING: [Shape; 4] = [
    ONE,
    Shape { nodes: 10_000, ..ONE },
    Shape { nodes: 20_000, ..ONE },
    Shape { nodes: 50_000, ..ONE },
];

impl fmt::Display for Shape {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            nodes,
            daemon_sets,
            hops,
            ..
        } = self;
        let linked = if self.are_linked { " linked" } else { "" };
        write!(f, "{nodes} nodes, {daemon_sets}{linked} DaemonSets, {hops} hops")
    }
}

fn main() {
    divan::main();
    growth();
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    if let Some(peak) = status.lines().find(|line| line.starts_with("VmHWM")) {
        eprintln!("peak memory, the clusters and all results included: {peak}");
    }
}

impl Shape {
    fn apiserver(self) -> u16 {
        TARGET - self.hops
    }

    fn daemon_set(self, number: usize, node: &str, index: usize) -> KubeProxy {
        let number = number % self.daemon_sets;
        // Some are at the limit, some out of policy because of their distance from the kubelet.
        let behind = [3, 1, 4, 2][number % 4];
        let raw = version(self.apiserver() - behind, 1);
        KubeProxy {
            pod: format!("kube-proxy-{number:02}-{index:05}"),
            node: Some(node.to_owned()),
            version: raw.parse().ok(),
            unread: None,
            image: Some(format!("registry.example/kube-proxy:{raw}")),
            unit: ProxyUnit::Workload(Owner {
                kind: "DaemonSet".to_owned(),
                name: format!("kube-proxy-{number:02}"),
            }),
        }
    }

    fn node(self, index: usize) -> Node {
        let pool = index % POOLS;
        let behind = u16::try_from(index / POOLS % 4).expect("a small number");
        let name = format!("pool-{pool:02}-node-{index:05}");
        let raw = version(self.apiserver() - behind, pool % 7);
        let mut proxies = vec![self.daemon_set(pool, &name, index)];
        if self.are_linked {
            proxies.push(self.daemon_set(pool + 1, &name, index));
        }
        Node {
            pool: Some(format!("pool-{pool:02}")),
            ready: Some(true),
            os: Some("linux".to_owned()),
            kubelet: Kubelet {
                version: raw.parse().ok(),
                raw: Some(raw),
            },
            proxies,
            runtime: Some("containerd://1.7.28".to_owned()),
            name,
            ..Node::default()
        }
    }

    fn cluster(self) -> Inventory {
        let server = version(self.apiserver(), 2);
        let instance = |component: Component, index: usize| Instance {
            component,
            name: format!("{component}-{index}"),
            node: None,
            version: server.parse().ok(),
            emulated: None,
            from: InstanceSource::Pod,
            image: None,
            judged: true,
        };
        let instances = [
            Component::KubeApiserver,
            Component::KubeControllerManager,
            Component::KubeScheduler,
        ];
        let mut nodes: Vec<Node> = (0..self.nodes).map(|index| self.node(index)).collect();
        nodes.sort_unstable_by(|a, b| a.name.cmp(&b.name));
        Inventory {
            instances: instances
                .into_iter()
                .flat_map(|component| (0..3).map(move |index| instance(component, index)))
                .collect(),
            nodes,
            server_version: Some(server),
            ..Inventory::default()
        }
    }
}

fn version(minor: u16, patch: usize) -> String {
    format!("v1.{minor}.{patch}")
}

fn question() -> Question {
    Question {
        target: Some(Target::Minor(Minor::new(TARGET))),
        ..Question::default()
    }
}

#[divan::bench(args = SHAPES)]
fn judge(bencher: divan::Bencher<'_, '_>, shape: &Shape) {
    let (inventory, policy, question) = (shape.cluster(), Policy::upstream(), question());
    bencher.bench(|| policy::evaluate(&inventory, &policy, &question));
}

#[divan::bench(args = SHAPES)]
fn path_of_all_hops(bencher: divan::Bencher<'_, '_>, shape: &Shape) {
    let (inventory, policy, question) = (shape.cluster(), Policy::upstream(), question());
    let assessment = policy::evaluate(&inventory, &policy, &question);
    bencher.bench(|| path::path(&inventory, &policy, &question, &assessment, None));
}

#[divan::bench(args = SHAPES)]
fn plan_of_all_hops(bencher: divan::Bencher<'_, '_>, shape: &Shape) {
    let (inventory, policy) = (shape.cluster(), Policy::upstream());
    let least = || plan(&inventory, &policy, Minor::new(TARGET), &PlanOptions::default());
    let made = least().plan().expect("enough is read");
    // Only linked DaemonSets may stop the search.
    assert!(
        shape.are_linked || made.proved && made.obstacle.is_none(),
        "{shape}"
    );
    bencher.bench(least);
}

/// Judging, path and plan for more and more nodes. The sizes take turns: what slows the machine slows all of them, and
/// no cluster is still in the processor's cache from the round before, as in a real run.
fn growth() {
    const ROUNDS: usize = 41;
    let (policy, question) = (Policy::upstream(), question());
    let mut sizes = GROWING.map(|shape| (shape, shape.cluster(), Vec::new()));
    // The allocator cleans up after the largest cluster during the next run, which must not count for the smallest.
    let mut between = [(ONE, ONE.cluster(), Vec::new())];
    for _ in 0..ROUNDS {
        for (_, inventory, times) in between.iter_mut().chain(&mut sizes) {
            let started = Instant::now();
            let assessment = policy::evaluate(inventory, &policy, &question);
            let path = path::path(inventory, &policy, &question, &assessment, None);
            let plan = plan(inventory, &policy, Minor::new(TARGET), &PlanOptions::default());
            times.push(started.elapsed());
            divan::black_box_drop((assessment, path, plan));
        }
    }
    let medians = sizes.map(|(shape, _, mut times)| (shape, *times.select_nth_unstable(ROUNDS / 2).1));
    eprintln!("judging, path and plan, the sizes in turn, medians of {ROUNDS}");
    for (shape, time) in medians {
        let ratio = time.div_duration_f64(medians[0].1);
        eprintln!("{:>36} {time:>10.1?} {ratio:6.2} x", shape.to_string());
    }
}

#[divan::bench(args = GROWING)]
fn judge_path_and_plan(bencher: divan::Bencher<'_, '_>, shape: &Shape) {
    let (inventory, policy, question) = (shape.cluster(), Policy::upstream(), question());
    bencher.bench(|| {
        let assessment = policy::evaluate(&inventory, &policy, &question);
        let path = path::path(&inventory, &policy, &question, &assessment, None);
        let plan = plan(&inventory, &policy, Minor::new(TARGET), &PlanOptions::default());
        (assessment, path, plan)
    });
}
