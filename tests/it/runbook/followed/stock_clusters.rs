//! Healthy clusters as their installers build them. The files in `tests/stock` are composed from each installer's source
//! and defaults, and the expected answers are model-labelled.

use std::process::Command;

use proptest::prelude::*;
use proptest::sample::Index;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use serde_json::Value;

use crate::runbook::followed::random_clusters::follow;
use crate::runbook::support::world::{World, release, stock_file};
use crate::support::random;

/// The file, its platform, and the risks that its defaults earn on the way to the second next minor.
pub(crate) const STOCK: [(&str, &str, &[&str]); 19] = [
    ("aks", "aks", &[]),
    ("cluster-api-aws", "cluster-api", &[]),
    ("eks", "eks", &[]),
    ("gke-autopilot", "gke", &[]),
    ("gke-standard", "gke", &[]),
    ("k0s", "k0s", &[]),
    ("k3s", "k3s", &[]),
    ("kind", "kubeadm", &[]),
    ("kops-135-aws", "kops", &[]),
    ("kops-136-aws", "kops", &[]),
    ("kubeadm-1-host", "kubeadm", &[]),
    // kubeadm 1.32 and 1.33 install an etcd below 3.5.26, and 1.35 one below 3.6.11.
    ("kubeadm-3-hosts-132", "kubeadm", &["control-plane/etcd-patch"]),
    ("kubeadm-3-hosts-135", "kubeadm", &["control-plane/etcd-patch"]),
    ("kubespray", "kubeadm", &[]),
    ("minikube", "kubeadm", &[]),
    ("openshift", "openshift", &[]),
    ("rke2", "rke2", &[]),
    ("rosa-hcp", "hypershift", &[]),
    // Each release of Talos ends at the Kubernetes that it installs.
    ("talos", "talos", &["node-image/last-minor"]),
];

fn report(name: &str, words: &str) -> Value {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-skew"));
    command
        .args(["-f", &stock_file(name), "-o", "json"])
        .args(words.split_whitespace());
    serde_json::from_slice(&command.output().unwrap().stdout).unwrap()
}

/// The next minor, two minors and a patch.
fn targets(name: &str) -> [String; 3] {
    let (minor, ..) = release(report(name, "")["controlPlane"]["newest"].as_str().unwrap());
    [
        format!("1.{}", minor + 1),
        format!("1.{}", minor + 2),
        format!("1.{minor}.20"),
    ]
}

#[test]
fn each_is_recognised_within_policy_and_has_only_the_risks_of_its_defaults() {
    let files = std::fs::read_dir(std::path::Path::new(&stock_file("any")).parent().unwrap());
    assert_eq!(files.unwrap().count(), STOCK.len());
    for (name, platform, earned) in STOCK {
        let today = report(name, "");
        assert_eq!(today["platform"]["name"], platform, "{name}");
        let findings = today["findings"].as_array().unwrap().iter();
        let out: Vec<&Value> = findings.map(|it| &it["key"]).collect();
        // kOps 1.36 gives a cluster of 1.35 the cloud-controller-manager of 1.36.
        let expected = (name == "kops-136-aws").then_some("version-skew/cloud-controller-manager-newer");
        assert_eq!(out, Vec::from_iter(expected), "{name}");
        assert_eq!(today["inPolicy"], expected.is_none(), "{name}");
        for (place, target) in targets(name).iter().enumerate() {
            let report = report(name, &format!("--target {target} --finish-nodes"));
            // The workers of k0s may be only one minor behind.
            let is_ready = (name, place) != ("k0s", 1);
            assert_eq!(report["verdict"] == "ready", is_ready, "{name} {target}");
            let risks = report["risks"].as_array().unwrap().iter();
            let mut risks: Vec<&str> = risks.map(|it| it["key"].as_str().unwrap()).collect();
            risks.dedup();
            assert!(
                risks.iter().all(|it| earned.contains(it)),
                "{name} {target}: {risks:?}"
            );
            assert!(place != 1 || risks == earned, "{name} {target}: {risks:?}");
        }
    }
}

/// Follows each runbook to its end, once without the nodes, and once with them and printed again at some checkbox. Over
/// four minors, the nodes must move on the way.
fn follow_each(clusters: &[(&str, &str, &[&str])]) {
    let mut runner = TestRunner::new(random::config(1));
    for (name, ..) in clusters {
        let (next, ..) = release(&targets(name)[0]);
        follow(World::stock(name), &format!("--target 1.{}", next + 3), None);
        for target in targets(name) {
            let stop = any::<Index>().new_tree(&mut runner).unwrap().current();
            follow(World::stock(name), &format!("--target {target}"), None);
            follow(
                World::stock(name),
                &format!("--target {target} --finish-nodes"),
                Some(stop),
            );
        }
    }
}

#[test]
fn the_runbooks_of_the_first_half_can_be_followed_to_their_end() {
    follow_each(&STOCK[..11]);
}

#[test]
fn the_runbooks_of_the_second_half_can_be_followed_to_their_end() {
    follow_each(&STOCK[11..]);
}
