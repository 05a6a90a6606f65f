//! On every platform: a step of a random plan stops half-way, and the same question is asked again.

use proptest::prelude::*;
use proptest::test_runner::TestRunner;
use regex_lite::Regex;
use serde_json::{Value, json};

use super::clusters::{MANAGED, SELF_MANAGED, of, run};
use crate::support::random;

/// A minor and a patch.
type Release = (u64, u64);

/// The patch that a step installs unless the target names one. It is above those of the clusters.
const LATEST: u64 = 4;

/// Something with a version: a kubelet, a pod, or the answer of `/version`.
#[derive(Clone, Debug, PartialEq)]
struct Unit {
    component: String,
    node: String,
    release: Release,
    /// Its object; for `/version` the text.
    json: Value,
}

#[derive(Clone)]
struct World(Vec<Unit>);

fn release(text: &str) -> Release {
    let (_, rest) = text.split_once("1.").unwrap();
    let mut numbers = rest
        .split(|c: char| !c.is_ascii_digit())
        .map(|it| it.parse().unwrap());
    (numbers.next().unwrap(), numbers.next().unwrap_or(LATEST))
}

fn names(list: &Value) -> Vec<&str> {
    list.as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_str)
        .collect()
}

impl Unit {
    fn text(&mut self) -> &mut Value {
        let path = match self.component.as_str() {
            "kubelet" => "/status/nodeInfo/kubeletVersion",
            "server" => "",
            _ => "/spec/containers/0/image",
        };
        self.json.pointer_mut(path).unwrap()
    }

    fn set(&mut self, to: Release) {
        let spelt = |(minor, patch): Release| format!("v1.{minor}.{patch}");
        self.json =
            serde_json::from_str(&self.json.to_string().replace(&spelt(self.release), &spelt(to))).unwrap();
        self.release = to;
    }

    fn is_server(&self) -> bool {
        self.json["metadata"]["labels"]["node-role.kubernetes.io/control-plane"].is_string()
    }
}

impl World {
    /// The workers lag by these numbers of minors.
    fn of(platform: &str, lags: [u64; 2]) -> Self {
        let cluster = if platform == "talos" {
            of(platform).with_static_pods()
        } else {
            of(platform)
        };
        let dump = cluster.dump();
        let objects = dump["items"].as_array().unwrap().iter().map(|json| {
            let container = json["spec"]["containers"][0]["name"].as_str();
            let node = json["spec"]["nodeName"]
                .as_str()
                .or(json["metadata"]["name"].as_str());
            (container.unwrap_or("kubelet"), node.unwrap(), json.clone())
        });
        let mut lags = lags.into_iter();
        let units = objects
            .chain([("server", "", json!(cluster.server))])
            .map(|(component, node, json)| {
                let (component, node) = (component.to_owned(), node.to_owned());
                let mut unit = Unit {
                    component,
                    node,
                    release: (0, 0),
                    json,
                };
                unit.release = release(unit.text().as_str().unwrap().rsplit(':').next().unwrap());
                if unit.component == "kubelet" && !unit.is_server() {
                    unit.set((unit.release.0 - lags.next().unwrap_or(0), unit.release.1));
                }
                unit
            });
        Self(units.collect())
    }

    fn ask(&self, words: &str) -> String {
        let (server, objects) = self.0.split_last().unwrap();
        let items: Vec<&Value> = objects.iter().map(|unit| &unit.json).collect();
        let dump = json!({"apiVersion": "v1", "kind": "List", "items": items});
        let ran = run(&dump, server.json.as_str().unwrap(), words.split_whitespace());
        assert!(matches!(ran.status.code(), Some(0 | 2)), "{ran:?}");
        String::from_utf8(ran.stdout).unwrap()
    }

    fn report(&self, words: &str) -> Value {
        serde_json::from_str(&self.ask(&format!("{words} -o json"))).unwrap()
    }

    /// What a step changes, in the order in which platforms do that: host by host, then kube-proxy, then the workers.
    fn moves(&self, step: &Value, report: &Value) -> Vec<usize> {
        let is_patch = step["to"].as_str().unwrap().matches('.').count() > 1;
        let (kind, nodes) = (step["kind"].as_str().unwrap(), names(&step["nodes"]));
        let is_hop = kind == "hop" || is_patch && kind == "controlPlane";
        let platform = report["platform"]["name"].as_str().unwrap_or_default();
        let carries_kube_proxy =
            ["kubeadm", "talos", "aks", "doks", "lke", "cluster-api"].contains(&platform);
        let order = |unit: &Unit| match unit.component.as_str() {
            "kubelet" if kind == "kubeProxy" || !nodes.contains(&unit.node.as_str()) => None,
            "kubelet" => Some(if unit.is_server() { 0 } else { 3 }),
            "kube-proxy" if is_patch => (kind != "kubelets" && carries_kube_proxy).then_some(2),
            "kube-proxy" => names(&step["kubeProxyOf"])
                .contains(&unit.node.as_str())
                .then_some(2),
            "server" => is_hop.then_some(1),
            "coredns" => None,
            component => (is_hop || step["component"] == component).then_some(0),
        };
        let mut moves: Vec<usize> = (0..self.0.len())
            .filter(|&at| order(&self.0[at]).is_some())
            .collect();
        moves.sort_by_key(|&at| (order(&self.0[at]), &self.0[at].node));
        moves
    }

    /// Carries out the first `share` of a step, which may take nothing back.
    fn take(&mut self, step: &Value, report: &Value, share: f64) {
        let (goal, mut to) = (
            report["progress"]["goal"].as_str().unwrap(),
            release(step["to"].as_str().unwrap()),
        );
        if to.0 == release(goal).0 {
            to = release(goal);
        }
        let own = self
            .0
            .iter()
            .filter(|it| it.component == "kube-apiserver" || it.component == "server");
        let newest = own.map(|unit| unit.release.0).max().unwrap();
        let for_all =
            r#"(?:upgrade-k8s.* --to "?|upgrade apply "?v|`spec.k0s.version` .. a release of )1\.(\d+)"#;
        let for_all = Regex::new(for_all).unwrap();
        for command in step["commands"].as_array().unwrap() {
            for found in for_all.captures_iter(command["run"].as_str().unwrap()) {
                assert!(
                    found[1].parse::<u64>().unwrap() >= newest,
                    "{} takes 1.{newest} back",
                    &found[0]
                );
            }
        }
        let moves = self.moves(step, report);
        let taken = (1..)
            .zip(&moves)
            .filter(|(place, _)| f64::from(*place) <= share * f64::from(u32::try_from(moves.len()).unwrap()));
        for (_, &at) in taken {
            assert!(self.0[at].release <= to, "{step} takes back {:?}", self.0[at]);
            self.0[at].set(to);
        }
    }

    fn versions(&self, is_such: impl Fn(&Unit) -> bool) -> Vec<(&str, &str, Release)> {
        let units = self.0.iter().filter(|unit| is_such(unit));
        units
            .map(|it| (it.component.as_str(), it.node.as_str(), it.release))
            .collect()
    }
}

fn steps(report: &Value) -> Vec<&Value> {
    let of = |plan: &str| report[plan]["steps"].as_array().into_iter().flatten();
    of("plan").chain(of("patchPlan")).collect()
}

/// Follows the steps, and those of a new report where a patch leaves nodes of older minors for later.
fn finished(mut world: World, report: &Value, words: &str) -> World {
    for step in steps(report) {
        world.take(step, report, 1.0);
    }
    if report["plan"].is_null() && !report["patchPlan"].is_null() {
        let report = world.report(words);
        for step in steps(&report) {
            world.take(step, &report, 1.0);
        }
    }
    world
}

/// Returns whether work was left after the interruption.
fn interrupt(platform: &str, lags: [u64; 2], words: &str, (step, share): (prop::sample::Index, f64)) -> bool {
    let mut world = World::of(platform, lags);
    let first = world.report(words);
    let all = steps(&first);
    assert!(!all.is_empty() && first["plan"]["obstacle"].is_null(), "{first}");
    let end = finished(world.clone(), &first, words);
    // Most steps are early ones, and most faults are late.
    let stopped = step.index(2 * all.len()).min(all.len() - 1);
    all[..stopped]
        .iter()
        .for_each(|step| world.take(step, &first, 1.0));
    world.take(all[stopped], &first, share);

    // Without `--finish-nodes`, a new plan may take a node to another minor that is as legal.
    let finishes =
        words.contains("finish-nodes") || words.contains("lockstep") || first["plan"]["finishNodes"] == true;
    // A pool of Gardener shows that it follows only when its first node has.
    let followers = names(&first["plan"]["platformNodes"]);
    let is_hop_workload = all
        .iter()
        .any(|it| it["kind"] == "hop" && !names(&it["kubeProxyOf"]).is_empty());
    let is_included = |unit: &Unit| match unit.component.as_str() {
        "kubelet" | "kube-proxy" if finishes => true,
        "kubelet" | "kube-proxy" if platform == "gardener" => false,
        "kubelet" => followers.contains(&unit.node.as_str()),
        "kube-proxy" => is_hop_workload,
        _ => true,
    };
    let second = world.report(words);
    let is_left = world.versions(is_included) != end.versions(is_included);
    if is_left {
        assert!(
            !steps(&second).is_empty() && second["progress"]["done"] == false,
            "{second}"
        );
        let screen = world.ask(&format!("{words} --allow-reached"));
        assert!(!screen.contains("DONE"), "{screen}");
    }
    let world = finished(world, &second, words);
    assert_eq!(world.versions(is_included), end.versions(is_included), "{second}");
    let screen = world.ask(&format!("{words} --allow-reached"));
    assert!(screen.starts_with("DONE: "), "{screen}");
    is_left
}

fn on_each(platforms: &[&str]) {
    let targets = prop::sample::select(&["1.35", "1.36", "1.38", "1.34.9", "1.35.9"][..]);
    let flags = ["", "", "--finish-nodes", "--lockstep", "--node-step one"];
    let case = ([0..3_u64, 0..3], targets, prop::sample::select(flags.to_vec()));
    let with_work = std::cell::Cell::new(0);
    let cases = 4 * u32::try_from(platforms.len()).unwrap();
    let mut runner = TestRunner::new(ProptestConfig {
        max_shrink_iters: 0,
        ..random::config(cases)
    });
    let next = std::cell::Cell::new(0);
    let result = runner.run(
        &(case, any::<prop::sample::Index>(), 0.2..1.0),
        |((lags, target, flags), step, share)| {
            // Each platform in turn, so that none is left out.
            let platform = platforms[next.replace(next.get() + 1) % platforms.len()];
            let is_left = interrupt(
                platform,
                lags,
                &format!("--target {target} {flags}"),
                (step, share),
            );
            with_work.set(with_work.get() + u32::from(is_left));
            Ok(())
        },
    );
    result.unwrap();
    assert!(
        2 * with_work.get() > cases,
        "{} cases had work left",
        with_work.get()
    );
}

#[test]
fn the_same_question_leads_on_from_any_point_on_a_managed_platform() {
    on_each(&MANAGED);
}

#[test]
fn the_same_question_leads_on_from_any_point_on_a_self_managed_platform() {
    on_each(&SELF_MANAGED);
}

/// Neither the kubelet nor kube-proxy can go to 1.34 before the other, and the repeated command takes kube-proxy there.
#[test]
fn the_rest_of_a_control_plane_step_comes_after_a_node_that_is_four_minors_behind() {
    for platform in ["kubeadm", "talos"] {
        for (scheduler, target, last) in [
            (33, "1.34", "controlPlane"),
            (33, "1.35", "controlPlane"),
            (34, "1.34", "kubeProxy"),
        ] {
            let mut world = World::of(platform, [4, 0]);
            for unit in &mut world.0 {
                match unit.component.as_str() {
                    "kube-proxy" => unit.set((30, 1)),
                    "kube-scheduler" => unit.set((scheduler, 1)),
                    _ => {}
                }
            }
            let words = format!("--target {target} --node-step max");
            let report = world.report(&words);
            let all = steps(&report);
            let kinds: Vec<&Value> = all.iter().take(3).map(|step| &step["kind"]).collect();
            assert_eq!(kinds, ["kubeProxy", "kubelets", last], "{report}");
            assert_eq!(all[2]["to"], "1.34");
            assert!(!names(&all[2]["kubeProxyOf"]).is_empty(), "{report}");
            let screen = finished(world, &report, &words).ask(&format!("{words} --allow-reached"));
            assert!(screen.starts_with("DONE: "), "{screen}");
        }
    }
}
