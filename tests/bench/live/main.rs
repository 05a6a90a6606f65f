//! What reading a live cluster costs, beside `kubectl get nodes`, beside a script that also lists the
//! kube-proxies, and beside the least that the same lists can cost.
//!
//! ```text
//! tests/control-plane/build --optimised
//! cargo bench --bench live -- [--nodes 1000] [--pods 8000] [--runs 9] [--beside OTHER] [--more] [--hold]
//! ```
//!
//! Starts a real kube-apiserver, fills it, and runs the programs in turn, so that what slows one slows the others.
//! First on three nodes, then on many, then over slow lines, then without the server's cache.
//! 5,000 nodes and 40,000 pods take many minutes to make, and 14 GiB of memory.
//! `--beside` names another build, whose whole run and time after the server's last answer are measured too.
//! `--more` also measures fleets, watches and, with the feature `server`, the gate and the agent. `--hold` keeps the
//! cluster running with its cache, for a profiler.

#[path = "../../support/mod.rs"]
mod support;

mod cluster;
mod fleet;
mod line;
#[path = "../measure.rs"]
mod measure;
mod reader;
#[cfg(feature = "server")]
mod servers;
mod watch;

use std::env;
use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use line::{Line, Speed};
use measure::{Sample, bytes_in_mib, contest, plugin, ratio, run};
use support::servers::binaries;
use support::{ControlPlane, Kubeconfig, Server};

/// The build of kube-apiserver and kubectl that is optimised, as the released one is.
const OPTIMISED: &str = "1.37-optimised";

fn main() {
    let words: Vec<String> = env::args().skip(1).collect();
    if let [reader, kubeconfig, paths @ ..] = &words[..]
        && reader == "reader"
    {
        reader::read(Path::new(kubeconfig), paths);
        return;
    }
    let position = |flag: &str| words.iter().position(|word| word == flag);
    let number = |flag, default: usize| position(flag).map_or(default, |at| words[at + 1].parse().unwrap());
    let (nodes, pods, runs) = (
        number("--nodes", 1000),
        number("--pods", 8000),
        number("--runs", 9),
    );
    let more = position("--more").is_some();
    let other = position("--beside").map(|at| Path::new(&words[at + 1]));

    let size = bytes_in_mib(fs::metadata(plugin()).unwrap().len());
    let server = Server {
        is_replaceable: true,
        ..Server::of(OPTIMISED)
    };
    let plane = ControlPlane::start(&[server]);
    println!(
        "a binary of {size:.1} MiB, kube-apiserver {}",
        cluster::server_version(&plane)
    );
    {
        let _three = plane.scenario(cluster::objects(&plane, 3, 12));
        compare("three nodes", &plane.admin(), 3 * runs);
        compare_builds(other, &plane.admin(), 9 * runs);
    }
    if more {
        fleet::measure(&plane, runs);
        watch::replay();
    }
    let _full = plane.scenario(
        cluster::objects(&plane, nodes, pods)
            .into_iter()
            .chain(cluster::budgets(nodes)),
    );
    compare(&format!("{nodes} nodes and {pods} pods"), &plane.admin(), runs);
    compare_without_budgets(&plane.admin(), 3 * runs);
    compare_builds(other, &plane.admin(), 3 * runs);
    measure_end(other, &plane.admin(), runs);
    for (millis, megabits) in [(100, 100), (20, 10)] {
        let speed = Speed {
            round_trip: Duration::from_millis(millis),
            rate: Some(megabits * 1_000_000),
        };
        let line = Line::lay(plane.address().to_owned(), speed);
        compare(
            &format!("the same over {speed}"),
            &plane.admin_at(&line.address),
            runs,
        );
    }
    if more {
        watch::latency(&plane);
        #[cfg(feature = "server")]
        servers::measure(&plane);
    }
    if position("--hold").is_some() {
        println!("\nKUBECONFIG={} until Ctrl-C", plane.admin().path.display());
        std::thread::park();
    }
    plane.replace(
        0,
        Server {
            flags: &["--watch-cache=false"],
            ..server
        },
    );
    compare("the same, listed from etcd", &plane.admin(), runs);
}

/// The plugin beside kubectl, and beside a reader that fetches the same lists and throws them away.
fn compare(title: &str, admin: &Kubeconfig, runs: usize) {
    let lists = needed(admin);
    let [skew, least, nodes, script] = contest(
        runs,
        [
            &mut || run(&mut skew(admin)),
            &mut || run(&mut reader(admin, &lists)),
            &mut || run(kubectl(admin).args(["get", "nodes"])),
            &mut || script(admin),
        ],
    );
    println!("\n{title}, {runs} runs");
    println!("kubectl skew                 {skew}");
    println!("the same lists, thrown away  {least}");
    for (name, peer) in [("kubectl get nodes", nodes), ("the script", script)] {
        let (time, memory) = (
            ratio(&skew, &peer),
            bytes_in_mib(skew.peak()) / bytes_in_mib(peer.peak()),
        );
        println!("{name:29}{peer}  ratio {time:.2} of the time, {memory:.2} of the memory");
    }
}

/// A run whose plan drains every node, beside the same run without its read of the disruption budgets.
fn compare_without_budgets(admin: &Kubeconfig, runs: usize) {
    let draining = || {
        let mut command = skew(admin);
        command.arg("--finish-nodes");
        command
    };
    let report = String::from_utf8(draining().output().unwrap().stdout).unwrap();
    assert_eq!(
        report.matches("allows no disruption").count(),
        5,
        "the budgets were not found"
    );
    let [own, off] = contest(
        runs,
        [&mut || run(&mut draining()), &mut || {
            run(draining().arg("--check-drains=false"))
        }],
    );
    let (ratio, [own, off]) = (ratio(&own, &off), [own, off].map(|it| it.walls()[1]));
    println!("a plan that drains           {own:.1?}, without budgets {off:.1?}  ratio {ratio:.2}");
}

/// The whole run beside that of another build, if there is one.
fn compare_builds(other: Option<&Path>, admin: &Kubeconfig, runs: usize) {
    let Some(other) = other else { return };
    let [own, other] = contest(
        runs,
        [&mut || run(&mut skew(admin)), &mut || {
            run(&mut skew_of(other, admin))
        }],
    );
    let (ratio, [own, other]) = (ratio(&own, &other), [own, other].map(|it| it.walls()[1]));
    println!("the whole run                {own:.1?}, beside {other:.1?}  ratio {ratio:.2}");
}

/// The time from the server's last answer to the end of the run, perhaps beside that of another build.
fn measure_end(other: Option<&Path>, admin: &Kubeconfig, runs: usize) {
    let end = |program: &Path| {
        let mut command = skew_of(program, admin);
        let command = command.arg("-v=6").stdout(Stdio::null()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        let lines = BufReader::new(child.stderr.take().unwrap()).lines();
        let answers = lines.filter(|line| line.as_ref().unwrap().contains("\"Response\""));
        let last = answers.fold(None, |_, _| Some(Instant::now())).unwrap();
        std::assert_matches!(child.wait().unwrap().code(), Some(0 | 2), "{command:?} failed");
        let wall = last.elapsed();
        Sample { wall, peak: 0 }
    };
    let mut own = || end(&plugin());
    let Some(other) = other else {
        let [own] = contest(3 * runs, [&mut own]);
        return println!("after the last answer        {:.1?}", own.walls()[1]);
    };
    let [own, other] = contest(3 * runs, [&mut own, &mut || end(other)]);
    let (ratio, [own, other]) = (ratio(&own, &other), [own, other].map(|it| it.walls()[1]));
    println!("after the last answer        {own:.1?}, beside {other:.1?}  ratio {ratio:.2}");
}

/// What a script for skew would ask: the nodes, and then the node and the image of each kube-proxy.
fn script(admin: &Kubeconfig) -> Sample {
    const PODS: &str = "get pods -n kube-system -l k8s-app=kube-proxy \
        -o custom-columns=NODE:.spec.nodeName,IMAGE:.spec.containers[0].image";
    let [nodes, pods] = ["get nodes", PODS].map(|words| run(kubectl(admin).args(words.split(' '))));
    Sample {
        wall: nodes.wall + pods.wall,
        peak: nodes.peak.max(pods.peak),
    }
}

fn skew(kubeconfig: &Kubeconfig) -> Command {
    skew_of(&plugin(), kubeconfig)
}

fn skew_of(program: &Path, kubeconfig: &Kubeconfig) -> Command {
    let mut command = Command::new(program);
    command
        .args(["--target", "next", "-o", "json", "--request-timeout", "10m"])
        .env("KUBECONFIG", &kubeconfig.path);
    // The plugin reads the version of the same kubectl that it is compared with.
    command.env(
        "PATH",
        env::join_paths([binaries(OPTIMISED), "/usr/bin".into(), "/bin".into()]).unwrap(),
    );
    command
}

fn reader(kubeconfig: &Kubeconfig, paths: &[String]) -> Command {
    let mut command = Command::new(env::current_exe().unwrap());
    command.arg("reader").arg(&kubeconfig.path).args(paths);
    command
}

fn kubectl(kubeconfig: &Kubeconfig) -> Command {
    let mut command = Command::new(binaries(OPTIMISED).join("kubectl"));
    // A separate home directory for the discovery cache, as users have one.
    command
        .env("KUBECONFIG", &kubeconfig.path)
        .env("HOME", kubeconfig.path.parent().unwrap());
    command
}

/// The paths of all requests in a run.
fn requests(kubeconfig: &Kubeconfig) -> Vec<String> {
    let output = skew(kubeconfig)
        .arg("-v=6")
        .stdin(Stdio::null())
        .output()
        .unwrap();
    let printed = String::from_utf8(output.stderr).unwrap();
    let path = |line: &str| {
        let (_, url) = line.split_once("\"Response\" verb=\"GET\" url=\"")?;
        let url = url.split('"').next()?;
        Some(url[url.find("://")? + 3..].split_once('/')?.1).map(|path| format!("/{path}"))
    };
    printed.lines().filter_map(path).collect()
}

/// The lists that a run needs, without the page that only showed that there are more pods.
fn needed(kubeconfig: &Kubeconfig) -> Vec<String> {
    let mut first = requests(kubeconfig);
    assert!(!first.is_empty(), "-v=6 names no request");
    first.retain(|path| path != "/version" && !path.contains("continue="));
    let is_pods = |path: &str| path.contains("/kube-system/pods");
    let selects = |path: &str| path.contains("Selector=") || path.contains("includeObject=");
    let is_selected = first.iter().any(|path| path.contains("includeObject="));
    let lists = first
        .into_iter()
        .filter(|path| !(is_selected && is_pods(path) && !selects(path)));
    lists.collect()
}
