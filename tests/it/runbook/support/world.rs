//! Random clusters of every platform on which the steps of a plan can be carried out, whole or in part.

use std::process::Output;

use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::TestRunner;
use regex_lite::Regex;
use serde_json::{Value, json};

use crate::runbook::support::clusters::{Node, of, run};
use crate::support::{objects, random};

/// A minor, a patch and a build; 0 for what a text lacks.
pub(crate) type Release = (u64, u64, u64);

/// The patch that a step installs unless the target names one. It is above those of the clusters.
const LATEST: u64 = 4;

pub(crate) const CLOUD: &str = "cloud-controller-manager";
pub(crate) const WINDOWS_PROXY: &str = "kube-proxy-windows";
/// An object that no step changes.
const OTHER: &str = "other";
const COMPONENTS: [&str; 5] = [
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
    "kube-proxy",
    CLOUD,
];

pub(crate) fn stock_file(name: &str) -> String {
    format!("{}/tests/stock/{name}.json", env!("CARGO_MANIFEST_DIR"))
}

/// Something with a version: a kubelet, a pod, or the answer of `/version`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Unit {
    pub(crate) component: String,
    pub(crate) node: String,
    pub(crate) release: Release,
    /// Its object; for `/version` the text.
    pub(crate) json: Value,
}

#[derive(Clone)]
pub(crate) struct World(pub(crate) Vec<Unit>);

fn form(text: &str) -> Option<&'static str> {
    ["-gke.", "+rke2r", "+k3s"]
        .into_iter()
        .find(|it| text.contains(it))
}

pub(crate) fn release(text: &str) -> Release {
    let (_, rest) = text.split_once("1.").unwrap();
    let mut numbers = rest
        .split(|c: char| !c.is_ascii_digit())
        .map(|it| it.parse().unwrap());
    let build = form(text).map_or(0, |it| text.split_once(it).unwrap().1.parse().unwrap());
    (numbers.next().unwrap(), numbers.next().unwrap_or(0), build)
}

/// With a build if `like` has one.
fn spelt((minor, patch, build): Release, like: &str) -> String {
    let build = form(like).map(|it| format!("{it}{build}"));
    format!("v1.{minor}.{patch}{}", build.unwrap_or_default())
}

pub(crate) fn names(list: &Value) -> Vec<&str> {
    list.as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_str)
        .collect()
}

impl Unit {
    fn of((component, node, json): (&str, &str, Value)) -> Self {
        let mut unit = Self {
            component: component.to_owned(),
            node: node.to_owned(),
            release: (0, 0, 0),
            json,
        };
        if component != OTHER {
            let text = unit.text().as_str().unwrap().split('@').next().unwrap();
            unit.release = release(text.rsplit(':').next().unwrap());
        }
        unit
    }

    pub(crate) fn text(&mut self) -> &mut Value {
        let path = match self.component.as_str() {
            "kubelet" => "/status/nodeInfo/kubeletVersion",
            "server" => "",
            _ if self.json["kind"] == "ControlNode" => "/status/k0sVersion",
            _ if self.json["kind"] == "ClusterOperator" => "/status/versions/1/version",
            _ => "/spec/containers/0/image",
        };
        self.json.pointer_mut(path).unwrap()
    }

    pub(crate) fn set(&mut self, to: Release) {
        let like = self.text().to_string();
        // An operator of OpenShift writes no `v`.
        let spelt = |release| spelt(release, &like)[1..].to_owned();
        self.json =
            serde_json::from_str(&self.json.to_string().replace(&spelt(self.release), &spelt(to))).unwrap();
        self.release = to;
    }

    pub(crate) fn crash(&mut self) {
        let state = json!({"waiting": {"reason": "CrashLoopBackOff"}});
        self.json["status"]["containerStatuses"] =
            json!([{"name": self.component, "ready": false, "restartCount": 4, "state": state}]);
    }

    /// The name of the DaemonSet of a pod.
    pub(crate) fn owner(&self) -> Option<&str> {
        self.json["metadata"]["ownerReferences"][0]["name"].as_str()
    }

    /// Whether it is a kubelet, or a static kube-proxy.
    pub(crate) fn is_of_node(&self) -> bool {
        let is_static = self.json["metadata"]["ownerReferences"][0]["kind"] == "Node";
        self.component == "kubelet" || self.component == "kube-proxy" && is_static
    }

    pub(crate) fn is_server(&self) -> bool {
        self.json["metadata"]["labels"]["node-role.kubernetes.io/control-plane"].is_string()
    }
}

impl World {
    /// One worker for each of `lags`, which is behind by so many minors and patches.
    pub(crate) fn of(platform: &str, lags: &[(u64, u64)]) -> Self {
        let cluster = if platform == "talos" {
            of(platform).with_static_pods()
        } else {
            of(platform)
        };
        let last = cluster.nodes.last().unwrap().clone();
        let more = (2..lags.len()).map(|it| Node {
            name: format!("{}{it}", last.name),
            ..last.clone()
        });
        let cluster = cluster.with(more);
        let dump = cluster.dump();
        let objects = dump["items"].as_array().unwrap().iter().map(|json| {
            let container = json["spec"]["containers"][0]["name"].as_str();
            let node = json["spec"]["nodeName"]
                .as_str()
                .or(json["metadata"]["name"].as_str());
            (container.unwrap_or("kubelet"), node.unwrap(), json.clone())
        });
        let mut lags = lags.iter();
        let units = objects
            .chain([("server", "", json!(cluster.server))])
            .map(Unit::of)
            .map(|mut unit| {
                if unit.component == "kubelet" && !unit.is_server() {
                    let ((minor, patch, build), lag) = (unit.release, lags.next().unwrap());
                    unit.set((minor - lag.0, patch - lag.1, build));
                }
                unit
            });
        Self(units.collect())
    }

    /// A healthy cluster as its installer builds it, from `tests/stock`.
    pub(crate) fn stock(name: &str) -> Self {
        let text = std::fs::read_to_string(stock_file(name)).unwrap();
        let mut documents = serde_json::Deserializer::from_str(&text).into_iter::<Value>();
        let [list, version] = [(); 2].map(|()| documents.next().unwrap().unwrap());
        let objects = list["items"].as_array().unwrap().iter().map(|json| {
            let name = json["metadata"]["name"].as_str().unwrap();
            let container = &json["spec"]["containers"][0];
            let has_tag = container["image"].as_str().is_some_and(|it| it.contains(":v1."));
            let (component, node) = match (json["kind"].as_str().unwrap(), container["name"].as_str()) {
                ("Node", _) => ("kubelet", name),
                ("ControlNode", _) => ("kube-apiserver", name),
                ("ClusterOperator", _) => (name, ""),
                ("Pod", Some(own)) if has_tag => {
                    let known = COMPONENTS.into_iter().find(|it| own.ends_with(it));
                    (known.unwrap_or(OTHER), json["spec"]["nodeName"].as_str().unwrap())
                }
                _ => (OTHER, ""),
            };
            (component, node, json.clone())
        });
        let server = ("server", "", version["serverVersion"]["gitVersion"].clone());
        Self(objects.chain([server]).map(Unit::of).collect())
    }

    pub(crate) fn with_pod(mut self, pod: objects::Object, release: Release) -> Self {
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        let unit = Unit {
            component: text(&pod.json["spec"]["containers"][0]["name"]),
            node: text(&pod.json["spec"]["nodeName"]),
            release,
            json: pod.json,
        };
        self.0.insert(0, unit);
        self
    }

    fn kubelets(&self) -> impl DoubleEndedIterator<Item = &Unit> {
        self.0.iter().filter(|it| it.component == "kubelet")
    }

    /// The same with a cloud-controller-manager of this image and minor.
    pub(crate) fn with_manager(self, image: &str, minor: u64) -> Self {
        let (node, image) = (
            &self.kubelets().next().unwrap().node,
            format!("{image}:v1.{minor}.1"),
        );
        let pod = objects::pod(CLOUD, node, CLOUD, &image).of_daemon_set(CLOUD);
        self.with_pod(pod, (minor, 1, 0))
    }

    /// The same with Windows on the last worker, whose kube-proxy then has a DaemonSet of its own.
    pub(crate) fn with_windows(mut self) -> Self {
        let node = self.last_worker().to_owned();
        self.0
            .retain(|it| it.node != node || it.component != "kube-proxy");
        let own = self.0.iter_mut().rfind(|it| it.component == "kubelet").unwrap();
        own.json["metadata"]["labels"]["kubernetes.io/os"] = "windows".into();
        own.json["status"]["nodeInfo"]["operatingSystem"] = "windows".into();
        let pod = objects::kube_proxy(&node, "v1.34.1").of_daemon_set(WINDOWS_PROXY);
        self.with_pod(pod, (34, 1, 0))
    }

    pub(crate) fn last_worker(&self) -> &str {
        &self.kubelets().next_back().unwrap().node
    }

    pub(crate) fn run<'a>(&self, words: impl IntoIterator<Item = &'a str>) -> Output {
        let (server, objects) = self.0.split_last().unwrap();
        let items: Vec<&Value> = objects.iter().map(|unit| &unit.json).collect();
        let dump = json!({"apiVersion": "v1", "kind": "List", "items": items});
        let ran = run(&dump, server.json.as_str().unwrap(), words);
        std::assert_matches!(ran.status.code(), Some(0 | 2), "{ran:?}");
        ran
    }

    pub(crate) fn ask(&self, words: &str) -> String {
        String::from_utf8(self.run(words.split_whitespace()).stdout).unwrap()
    }

    /// The same with a NotReady node, or with a component in a crash loop.
    pub(crate) fn with_one_down(mut self, which: Index) -> Self {
        let mut units: Vec<_> = self
            .0
            .iter_mut()
            .filter(|it| it.component.starts_with("kube"))
            .collect();
        let unit = which.get_mut(&mut units);
        if unit.component == "kubelet" {
            unit.json["status"]["conditions"] = json!([{"type": "Ready", "status": "False"}]);
        } else {
            unit.crash();
        }
        self
    }

    pub(crate) fn report(&self, words: &str) -> Value {
        serde_json::from_str(&self.ask(&format!("{words} -o json"))).unwrap()
    }

    /// What a step changes, in the order in which platforms do that: host by host, then kube-proxy, then the workers.
    pub(crate) fn moves(&self, step: &Value, report: &Value) -> Vec<usize> {
        let is_patch = step["to"].as_str().unwrap().matches('.').count() > 1;
        let (kind, nodes) = (step["kind"].as_str().unwrap(), names(&step["nodes"]));
        let is_hop = kind == "hop" || is_patch && kind == "controlPlane";
        let platform = report["platform"]["name"].as_str().unwrap_or_default();
        let carries_kube_proxy =
            ["kubeadm", "talos", "aks", "doks", "lke", "cluster-api", "k0s"].contains(&platform);
        let order = |unit: &Unit| match unit.component.as_str() {
            _ if unit.is_of_node() && (kind == "kubeProxy" || !nodes.contains(&unit.node.as_str())) => None,
            _ if unit.is_of_node() => Some(if unit.is_server() { 0 } else { 3 }),
            "kube-proxy" if is_patch && unit.owner() == Some(WINDOWS_PROXY) => {
                (kind != "kubelets" && platform == "k0s").then_some(2)
            }
            "kube-proxy" if is_patch => (kind != "kubelets" && carries_kube_proxy).then_some(2),
            "kube-proxy" => names(&step["kubeProxyOf"])
                .contains(&unit.node.as_str())
                .then_some(2),
            "server" => is_hop.then_some(1),
            "coredns" | OTHER => None,
            CLOUD => (step["component"] == CLOUD).then_some(0),
            component => (is_hop || step["component"] == component).then_some(0),
        };
        let mut moves: Vec<usize> = (0..self.0.len())
            .filter(|&at| order(&self.0[at]).is_some())
            .collect();
        moves.sort_by_key(|&at| (order(&self.0[at]), &self.0[at].node));
        moves
    }

    /// Carries out the first `share` of a step, which may take nothing back.
    pub(crate) fn take(&mut self, step: &Value, report: &Value, share: f64) {
        let to = installed(release(step["to"].as_str().unwrap()).0, report);
        let own = self
            .0
            .iter()
            .filter(|it| it.component == "kube-apiserver" || it.component == "server");
        let newest = own.map(|unit| unit.release.0).max().unwrap();
        let for_all =
            r#"(?:upgrade-k8s.* --to "?|upgrade apply "?v|`spec.k0s.version` .. (?:a release of )?)1\.(\d+)"#;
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

    pub(crate) fn versions(&self, is_such: impl Fn(&Unit) -> bool) -> Vec<(&str, &str, Release)> {
        let units = self.0.iter().filter(|unit| is_such(unit));
        units
            .map(|it| (it.component.as_str(), it.node.as_str(), it.release))
            .collect()
    }
}

/// The release that a step to this minor installs.
pub(crate) fn installed(minor: u64, report: &Value) -> Release {
    let goal = release(report["progress"]["goal"].as_str().unwrap());
    if goal.0 == minor && goal.1 > 0 {
        goal
    } else {
        (minor, LATEST, 0)
    }
}

pub(crate) fn steps(report: &Value) -> Vec<&Value> {
    let of = |plan: &str| report[plan]["steps"].as_array().into_iter().flatten();
    of("plan").chain(of("patchPlan")).collect()
}

/// Follows the steps, and those of a new report where a patch leaves nodes of older minors for later.
pub(crate) fn finished(mut world: World, report: &Value, words: &str) -> World {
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

/// A cluster, a question, and where its plan stops.
pub(crate) struct Case {
    pub(crate) platform: &'static str,
    pub(crate) world: World,
    pub(crate) words: String,
    pub(crate) step: Index,
    share: f64,
}

impl Case {
    pub(crate) fn interrupted(&self, report: &Value) -> World {
        let (mut world, all) = (self.world.clone(), steps(report));
        // Most steps are early ones, and most faults are late.
        let stopped = self.step.index(2 * all.len()).min(all.len() - 1);
        for step in &all[..stopped] {
            world.take(step, report, 1.0);
        }
        world.take(all[stopped], report, self.share);
        world
    }
}

/// Checks so many `rounds` of cases on each platform. `check` returns whether the interruption left work, as most must.
pub(crate) fn on_each(platforms: &[&'static str], rounds: u32, check: fn(&Case) -> bool) {
    let targets = prop::sample::select(&["1.35", "1.36", "1.38", "1.34.9", "1.34.9", "1.35.9"][..]);
    let flags = prop::sample::select(
        &[
            "",
            "",
            "--finish-nodes",
            "--finish-nodes",
            "--lockstep",
            "--node-step one",
        ][..],
    );
    let lags = prop::array::uniform3((prop::sample::select(&[0, 0, 1, 2][..]), 0..2_u64));
    // Those with builds come twice: the second time with a build of the running patch or of a later one, in turn.
    let with_build = platforms
        .iter()
        .filter(|it| form(&of(it).server).is_some())
        .map(|it| (*it, true));
    let kinds: Vec<_> = platforms
        .iter()
        .map(|it| (*it, false))
        .chain(with_build)
        .collect();
    let (next, with_work) = (std::cell::Cell::new(0), std::cell::Cell::new(0));
    let mut runner = TestRunner::new(ProptestConfig {
        max_shrink_iters: 0,
        ..random::config(rounds * u32::try_from(kinds.len()).unwrap())
    });
    let result = runner.run(
        &(lags, targets, flags, any::<Index>(), 0.2..1.0),
        |(lags, target, flags, step, share)| {
            let number = next.replace(next.get() + 1);
            let (platform, has_build) = kinds[number % kinds.len()];
            let server = of(platform).server;
            let (_, patch, build) = release(&server);
            let target = match number / kinds.len() % 4 {
                _ if !has_build => target.to_owned(),
                1 => spelt((34, 9, 2), &server),
                3 => spelt((35, 9, 2), &server),
                _ => spelt((34, patch, build + 9), &server),
            };
            let (world, words) = (World::of(platform, &lags), format!("--target {target} {flags}"));
            let checked = std::panic::catch_unwind(|| {
                check(&Case {
                    platform,
                    world,
                    words: words.clone(),
                    step,
                    share,
                })
            });
            prop_assert!(checked.is_ok(), "{platform} {words}");
            with_work.set(with_work.get() + usize::from(checked.unwrap()));
            Ok(())
        },
    );
    result.unwrap();
    assert!(
        2 * with_work.get() > next.get(),
        "{} cases had work left",
        with_work.get()
    );
}
