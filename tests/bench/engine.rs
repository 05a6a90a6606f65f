//! Measures the engine alone: judging, path and plan for 5,000 nodes in 50 pools with several minors in each, and the
//! highest memory use of all of it.

use std::fmt;
use std::process::Command;
use std::time::Instant;

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::observed::Owner;
use kubectl_skew::inventory::version::Minor;
use kubectl_skew::inventory::{
    Instance, InstanceSource, Inventory, KubeProxy, Kubelet, Node, ProxyUpgradeUnit,
};
use kubectl_skew::plan::{PlanOptions, path, upgrade};
use kubectl_skew::policy;
use kubectl_skew::policy::question::{Question, Target};
use kubectl_skew::policy::skew_policy::Policy;
use kubectl_skew::report::{Mode, Source};
use kubectl_skew::{Options, judge_inventory};

const POOLS: usize = 50;
const TARGET: u16 = 40;
/// With a number of nodes in this variable, the benchmark prints the milliseconds of [`MEASURES`] and ends.
const ONCE: &str = "SKEW_BENCH_ONCE";
/// A copy is exactly linear work, so it shows what the caches and the allocator add for a large cluster.
const MEASURES: [&str; 3] = ["first run", "second run", "copy of the inventory"];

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
    if let Ok(nodes) = std::env::var(ONCE) {
        let nodes = nodes.parse().expect("a number of nodes");
        let inventory = Shape { nodes, ..ONE }.cluster();
        let [first, second] =
            [inventory.clone(), inventory.clone()].map(|copy| milliseconds(|| all_stages(copy)));
        eprint!("{first} {second} {}", milliseconds(|| inventory.clone()));
        return;
    }
    divan::main();
    growth();
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    if let Some(peak) = status.lines().find(|line| line.starts_with("VmHWM")) {
        eprintln!("peak memory with 5,000 nodes, the clusters and all results included: {peak}");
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
            starting: None,
            pod: format!("kube-proxy-{number:02}-{index:05}"),
            node: Some(node.to_owned()),
            version: raw.parse().ok(),
            unread: None,
            image: Some(format!("registry.example/kube-proxy:{raw}")),
            unit: ProxyUpgradeUnit::Workload(Owner::new("DaemonSet", format!("kube-proxy-{number:02}"))),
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
        // Made in the order of their names, as a kube-apiserver lists them. That is also their order in memory.
        let indexes = (0..POOLS).flat_map(|pool| (pool..self.nodes).step_by(POOLS));
        let nodes: Vec<Node> = indexes.map(|index| self.node(index)).collect();
        assert!(nodes.is_sorted_by_key(|node| &node.name));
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
    let least = || upgrade(&inventory, &policy, Minor::new(TARGET), &PlanOptions::default());
    let made = least().0.plan().expect("enough is read");
    // Only linked DaemonSets may stop the search.
    assert!(
        shape.are_linked || made.proved && made.obstacle.is_none(),
        "{shape}"
    );
    bencher.bench(least);
}

fn milliseconds<T>(work: impl FnOnce() -> T) -> f64 {
    let started = Instant::now();
    let _result = std::hint::black_box(work());
    started.elapsed().as_secs_f64() * 1e3
}

/// Judging, path and plan for more and more nodes. The sizes take turns, so what slows the machine slows all of them.
/// Each starts in a new process, as a real run does. In a loop, the allocator keeps the pages of a small cluster and
/// gives back those of a large one.
fn growth() {
    // With debug assertions the times mean nothing, and one round shows that the benchmark runs.
    const ROUNDS: usize = if cfg!(debug_assertions) { 1 } else { 41 };
    let once = |shape: Shape| -> Vec<f64> {
        let mut child = Command::new(std::env::current_exe().expect("the benchmark is a file"));
        let output = child.env(ONCE, shape.nodes.to_string()).output();
        let times = String::from_utf8(output.expect("it starts").stderr).expect("it prints text");
        times.split(' ').map(|it| it.parse().expect("a time")).collect()
    };
    let rounds: Vec<_> = (0..ROUNDS).map(|_| GROWING.map(once)).collect();
    eprintln!(
        "judging, path and plan in a new process: medians of {ROUNDS} times, and of the ratios within a round"
    );
    for (at, measure) in MEASURES.iter().enumerate() {
        for (size, shape) in GROWING.iter().enumerate() {
            let time = median(rounds.iter().map(|round| round[size][at]).collect());
            let ratio = median(rounds.iter().map(|it| it[size][at] / it[0][at]).collect());
            eprintln!(
                "{measure:<21} {:>5} nodes {time:>7.1} ms {ratio:6.2} x",
                shape.nodes
            );
        }
    }
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

fn all_stages(inventory: Inventory) -> impl Sized {
    let options = Options::new().target(Target::Minor(Minor::new(TARGET)));
    judge_inventory(inventory, Source::of(Mode::Files), &options, &[]).expect("the options fit")
}
