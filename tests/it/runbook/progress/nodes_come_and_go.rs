//! On finished clusters whose nodes and pods come and go, the closing wait and `--verify` mean the same by "runs".

use std::cell::Cell;

use proptest::prelude::*;
use proptest::test_runner::TestRunner;
use serde_json::json;

use crate::runbook::commands::waits::waits;
use crate::runbook::support::clusters::{Cluster, Node, Page, of, run};
use crate::support::objects::{self, Object};
use crate::support::random;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Machine {
    Ready,
    Joining,
    Dead,
    Draining,
    Deleted,
    ScaledDown,
    ShutDown,
    Restarted,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Proxy {
    Runs,
    BesideEvicted,
    Pending,
    Starting,
    Unready,
    Crashing,
    Evicted,
    Stopping,
}

use Machine::{Dead, Deleted, Draining, Joining, Ready, Restarted, ScaledDown, ShutDown};
use Proxy::{BesideEvicted, Crashing, Evicted, Pending, Runs, Starting, Stopping, Unready};

impl Machine {
    fn apply(self, node: Object) -> Object {
        match self {
            Ready => node,
            Joining => node.with("/status/conditions/0/status", json!("False")),
            Dead => node.switched_off(),
            Draining => node.cordoned().terminating(),
            Deleted => node.switched_off().terminating(),
            ScaledDown => node.switched_off().tainted("ToBeDeletedByClusterAutoscaler"),
            ShutDown => node
                .switched_off()
                .tainted("node.cloudprovider.kubernetes.io/shutdown"),
            Restarted => Joining.apply(ShutDown.apply(node)),
        }
    }

    fn is_leaving(self, platform: &str) -> bool {
        matches!(self, Draining | Deleted | ScaledDown) || self == ShutDown && platform == "aks"
    }
}

impl Proxy {
    fn apply(self, pod: Object) -> Vec<Object> {
        vec![match self {
            Runs => pod,
            BesideEvicted => {
                let name = format!("{}-old", pod.name());
                return vec![pod.clone().with("/metadata/name", json!(name)).evicted(), pod];
            }
            Pending => pod.with("/status", json!({"phase": "Pending"})),
            Starting => pod.starting(),
            Unready => pod.unready(),
            Crashing => pod.crash_looping(),
            Evicted => pod.evicted(),
            Stopping => pod.unready().terminating(),
        }]
    }
}

/// The cluster of a platform, with the further workers `x-0` and so on.
fn grown(platform: &str, workers: usize) -> Cluster {
    let cluster = of(platform).proxied("registry.example/kube-proxy:v1.34.3");
    let last = cluster.nodes.last().unwrap().clone();
    cluster.with((0..workers).map(|it| Node {
        name: format!("x-{it}"),
        ..last.clone()
    }))
}

/// Returns whether all runs that must. That is written out from the states, and asked of both commands.
fn check(platform: &str, states: &[(Machine, Proxy)], flags: &str) -> bool {
    let cluster = grown(platform, states.len());
    let state = |name: &str| Some(states[name.strip_prefix("x-")?.parse::<usize>().unwrap()]);
    let mut items = Vec::new();
    for json in cluster.dump()["items"].as_array().unwrap() {
        let mut object = Object::from_json(json.clone());
        match state(json["spec"]["nodeName"].as_str().unwrap_or(object.name())) {
            Some((machine, _)) if object.kind() == "Node" => items.push(machine.apply(object)),
            Some((machine, proxy)) => {
                if platform == "gke" {
                    object = object.static_pod();
                } else if machine.is_leaving(platform) {
                    // The DaemonSet has not updated it.
                    object = object.with(
                        "/spec/containers/0/image",
                        json!("registry.example/kube-proxy:v1.33.1"),
                    );
                }
                items.extend(proxy.apply(object));
            }
            None => items.push(object),
        }
    }
    let dump = objects::list(&items);
    let ask = |dump, words: &str| run(dump, &cluster.server, words.split_whitespace());
    let is_well = states.iter().all(|(machine, proxy)| {
        machine.is_leaving(platform) || *machine == Ready && matches!(proxy, Runs | BesideEvicted)
    });
    let code = Some(if is_well { 0 } else { 2 });
    let verify = format!("-t 1.34 --verify {flags}");
    let redacted = serde_json::from_slice(&ask(&dump, "save - --redact").stdout).unwrap();
    assert_eq!(ask(&redacted, &verify).status.code(), code);
    let verified = ask(&dump, &format!("{verify} -q"));
    assert_eq!(verified.status.code(), code, "{verified:?}");
    assert_eq!(
        String::from_utf8_lossy(&verified.stdout).contains(" leaving"),
        states.iter().any(|it| it.0.is_leaving(platform))
    );

    let printed = cluster.runbook("-t 1.34 --finish-nodes --allow-reached");
    let again = Page(String::from_utf8(ask(&dump, &format!("{verify} -o runbook")).stdout).unwrap());
    again.lacks("## Step").lacks("kubectl uncordon");
    for page in [printed].into_iter().chain(is_well.then_some(again)) {
        let [_, commands] = waits(&page);
        let wait = commands.iter().rfind(|it| it[0] == "wait").unwrap();
        let waited = ask(&dump, &wait.join(" "));
        assert_eq!(waited.status.code(), code, "{wait:?}: {waited:?}");
        assert!(!is_well || waited.stderr.is_empty(), "{waited:?}");
    }
    is_well
}

#[test]
fn the_closing_wait_and_verify_fail_exactly_if_something_that_stays_does_not_run() {
    let platforms = prop::sample::select(&["eks", "karpenter", "aks", "gke", "kubeadm", "doks", "roks"][..]);
    let machines = prop::sample::select(
        &[
            Ready, Ready, Ready, Joining, Dead, Draining, Deleted, ScaledDown, ShutDown,
        ][..],
    );
    let proxies = prop::sample::select(
        &[
            Runs,
            BesideEvicted,
            Pending,
            Starting,
            Unready,
            Crashing,
            Evicted,
            Stopping,
        ][..],
    );
    let flags = prop::sample::select(&["", "--finish-nodes"][..]);
    let (cases, well) = (
        (platforms, prop::collection::vec((machines, proxies), 1..3), flags),
        Cell::new(0),
    );
    let result = TestRunner::new(random::config(60)).run(&cases, |(platform, states, flags)| {
        well.set(well.get() + u32::from(check(platform, &states, flags)));
        Ok(())
    });
    result.unwrap();
    assert!(
        (random::runs(6)..random::runs(54)).contains(&well.get()),
        "{well:?} were well"
    );
}

#[test]
fn only_aks_stops_nodes_on_purpose_and_an_evicted_pod_needs_a_replacement() {
    assert!(check("aks", &[(ShutDown, Stopping), (Ready, BesideEvicted)], ""));
    assert!(!check("aks", &[(Restarted, Runs)], ""));
    for state in [
        (ShutDown, Runs),
        (Ready, Evicted),
        (Ready, Pending),
        (Ready, Starting),
    ] {
        assert!(!check("eks", &[state], ""));
    }
}
