//! The substitutes for `aws`, `gcloud`, `az` and `ssh`. They accept only the documented arguments and what the platform
//! would accept in this state. The changes that they start stay queued until the rehearsal releases them.

use std::collections::{BTreeMap, BTreeSet};

use super::cluster::{
    CONTROL_PLANE, Change, Cluster, component, is_cordoned, kubelet, minor, node_of, renewed,
};
use crate::support::objects::Object;

pub(super) const PROGRAMS: [&str; 4] = ["aws", "gcloud", "az", "ssh"];

#[derive(Default)]
pub(super) struct Platform {
    pub(super) queued: Vec<Change>,
    /// The minor of the release that the operator has put on the hosts of this checkbox.
    pub(super) prepared: Option<u16>,
    /// The minor of the package repository that a command has given each host.
    repositories: BTreeMap<String, u16>,
    /// The `aws eks wait` without which EKS still counts the last update as running.
    updating: Option<String>,
    /// The versions of the packages that were installed, by host and name.
    installed: BTreeMap<(String, String), String>,
    /// The version in kubeadm's configuration of the cluster, and the hosts on which kubeadm has run for it.
    applied: Option<(String, BTreeSet<String>)>,
}

/// The version that the platform installs for a typed minor, in the form of `like`.
pub(super) fn release(typed: u16, like: &str) -> String {
    format!(
        "v1.{typed}.4{}",
        like.find(['-', '+']).map_or("", |at| &like[at..])
    )
}

/// The values of options that must be exactly these, in any order.
#[track_caller]
fn options<'a, const N: usize>(words: &[&'a str], names: [&str; N]) -> [&'a str; N] {
    assert_eq!(words.len(), 2 * N, "{words:?} are not the options {names:?}");
    names.map(|name| {
        let found = words.chunks(2).find(|pair| pair[0] == name);
        found.unwrap_or_else(|| panic!("{words:?} lack {name}"))[1]
    })
}

/// The words without a switch, and whether it was among them.
fn switch<'a>(words: &[&'a str], name: &str) -> (Vec<&'a str>, bool) {
    let others = words.iter().copied().filter(|word| *word != name);
    (others.collect(), words.contains(&name))
}

/// The nodes with this label; there must be some.
pub(super) fn pool(cluster: &Cluster, key: &str, name: &str) -> Vec<Object> {
    let mut nodes = cluster.nodes();
    nodes.retain(|node| node.json["metadata"]["labels"][key] == name);
    assert!(!nodes.is_empty(), "no node has the label {key}={name}");
    nodes
}

/// The version for a typed one, which must be the next minor of the control plane.
fn next_release(cluster: &Cluster, typed: &str) -> String {
    let running = cluster.front.version();
    assert_eq!(
        typed,
        format!("1.{}", minor(&running) + 1),
        "the control plane runs {running}"
    );
    release(minor(typed), &running)
}

fn restart(node: &str, version: String) -> [Change; 3] {
    [
        Change::Ready(node.to_owned(), false),
        Change::Kubelet(node.to_owned(), version),
        Change::Ready(node.to_owned(), true),
    ]
}

impl Platform {
    pub(super) fn call(&mut self, cluster: &Cluster, words: &[&str]) {
        assert!(
            self.queued.is_empty(),
            "{words:?} runs before the last upgrade is done"
        );
        match words {
            ["aws", "eks", rest @ ..] => self.eks(cluster, rest),
            ["gcloud", "container", "clusters", "upgrade", "prod", rest @ ..] => self.gke(cluster, rest),
            ["gcloud", "container", "get-server-config", rest @ ..] => {
                assert_eq!(
                    options(rest, ["--project", "--location"]),
                    ["shop", "europe-west1"]
                );
            }
            ["az", "aks", rest @ ..] => self.aks(cluster, rest),
            ["ssh", host, rest @ ..] => {
                let node = &pool(cluster, "kubernetes.io/hostname", host)[0];
                // ssh joins its arguments, and the shell of the host splits them again.
                let line = shlex::split(&rest.join(" ")).unwrap();
                let line: Vec<&str> = line.iter().map(String::as_str).collect();
                // Of a `case`, the first branch is taken.
                for command in line
                    .split(|word| *word == ";;")
                    .take(1)
                    .flat_map(|it| it.split(|word| *word == "&&"))
                {
                    self.on_host(cluster, node, command);
                }
            }
            _ => panic!("unknown command {words:?}"),
        }
    }

    /// Replaces nodes by new ones of a minor, one at a time.
    pub(super) fn replace(&mut self, cluster: &Cluster, nodes: &[Object], to: u16) {
        for node in nodes {
            assert!(minor(kubelet(node)) < to, "{} already runs 1.{to}", node.name());
            self.queued
                .extend(cluster.replacement(node, &release(to, kubelet(node))));
        }
    }

    fn eks(&mut self, cluster: &Cluster, words: &[&str]) {
        let (name, waiter) = match words {
            ["update-cluster-version", rest @ ..] => {
                let [name, version] = options(rest, ["--name", "--kubernetes-version"]);
                self.queued.push(Change::Hidden(next_release(cluster, version)));
                (name, format!("cluster-active --name {name}"))
            }
            ["update-nodegroup-version", rest @ ..] => {
                let [name, group, version] = options(
                    rest,
                    ["--cluster-name", "--nodegroup-name", "--kubernetes-version"],
                );
                assert_eq!(version, format!("1.{}", minor(version)));
                self.replace(
                    cluster,
                    &pool(cluster, "eks.amazonaws.com/nodegroup", group),
                    minor(version),
                );
                (
                    name,
                    format!("nodegroup-active --cluster-name {name} --nodegroup-name {group}"),
                )
            }
            ["update-addon", rest @ ..] => {
                let [name, add_on, version, conflicts] = options(
                    rest,
                    [
                        "--cluster-name",
                        "--addon-name",
                        "--addon-version",
                        "--resolve-conflicts",
                    ],
                );
                assert_eq!((add_on, conflicts), ("kube-proxy", "PRESERVE"));
                assert!(
                    version.starts_with('v') && version.contains("-eksbuild."),
                    "{version}"
                );
                self.queued.extend(cluster.rollout(version));
                (
                    name,
                    format!("addon-active --cluster-name {name} --addon-name {add_on}"),
                )
            }
            ["wait", rest @ ..] => return assert_eq!(self.updating.take(), Some(rest.join(" "))),
            _ => panic!("unknown command aws eks {words:?}"),
        };
        assert_eq!(name, "prod");
        assert_eq!(self.updating.replace(waiter), None, "EKS is still updating");
    }

    fn gke(&mut self, cluster: &Cluster, words: &[&str]) {
        let (rest, is_master) = switch(words, "--master");
        let [rest @ .., "--timeout", "86400"] = rest.as_slice() else {
            panic!("gcloud gives up after an hour: {words:?}");
        };
        let place = if is_master {
            let [project, location, version] =
                options(rest, ["--project", "--location", "--cluster-version"]);
            self.queued.push(Change::Hidden(next_release(cluster, version)));
            (project, location)
        } else {
            let (rest, to) = match rest {
                [rest @ .., "--cluster-version", version] => (rest, minor(version)),
                rest => (rest, minor(&cluster.front.version())),
            };
            let [project, location, name] = options(rest, ["--project", "--location", "--node-pool"]);
            self.replace(cluster, &pool(cluster, "cloud.google.com/gke-nodepool", name), to);
            (project, location)
        };
        assert_eq!(place, ("shop", "europe-west1"));
    }

    fn aks(&mut self, cluster: &Cluster, words: &[&str]) {
        let place = match words {
            ["upgrade", rest @ ..] => {
                let (rest, is_alone) = switch(rest, "--control-plane-only");
                assert!(is_alone, "AKS would upgrade every node pool too");
                let [group, name, version] =
                    options(&rest, ["--resource-group", "--name", "--kubernetes-version"]);
                let version = next_release(cluster, version);
                self.queued.push(Change::Hidden(version.clone()));
                self.queued.extend(cluster.rollout(&version));
                (group, name)
            }
            ["nodepool", "upgrade", rest @ ..] => {
                let [group, name, own, version] = options(
                    rest,
                    [
                        "--resource-group",
                        "--cluster-name",
                        "--name",
                        "--kubernetes-version",
                    ],
                );
                // AKS gives each node a new image and keeps its name.
                for node in pool(cluster, "kubernetes.azure.com/agentpool", own) {
                    self.queued
                        .extend(restart(node.name(), release(minor(version), "")));
                }
                (group, name)
            }
            _ => panic!("unknown command az aks {words:?}"),
        };
        assert_eq!(place, ("shop", "prod"));
    }

    fn on_host(&mut self, cluster: &Cluster, node: &Object, words: &[&str]) {
        let host = node.name();
        let package = |name: &str| (host.to_owned(), name.to_owned());
        match words {
            ["sudo", "apt-get", "update"]
            | ["sudo", "systemctl", "daemon-reload"]
            | ["sudo", "apt-mark", "hold", ..] => {}
            [
                "sudo",
                "apt-get",
                "install",
                "-y",
                "--allow-change-held-packages",
                packages @ ..,
            ] => {
                for wanted in packages {
                    let (name, version) = wanted.strip_suffix("-*").unwrap().split_once('=').unwrap();
                    assert_eq!(
                        self.repositories.get(host),
                        Some(&minor(version)),
                        "the repository has no {wanted}"
                    );
                    self.installed.insert(package(name), format!("v{version}"));
                }
            }
            // `tests/cluster/repository.rs` runs these two with the real apt.
            [
                "sudo",
                "apt-get",
                "update",
                "--print-uris",
                "|",
                "grep",
                "-qF",
                address,
                ..,
            ] => {
                let version = address
                    .strip_prefix("core:/stable:/")
                    .unwrap()
                    .trim_end_matches('/');
                self.repositories.insert(host.to_owned(), minor(version));
            }
            [
                "sudo",
                "apt-cache",
                "madison",
                "kubeadm",
                "|",
                "grep",
                "-qF",
                version,
            ] => {
                assert_eq!(self.repositories[host], minor(version));
            }
            ["case", .., "sudo", "kubeadm", "upgrade", "diff", version] => {
                assert!(cluster.apiservers().contains(&(host.to_owned(), minor(version))));
            }
            ["sudo", "kubeadm", "upgrade", "apply", version, "--yes"] => {
                assert!(
                    cluster
                        .apiservers()
                        .iter()
                        .all(|(_, own)| own + 1 == minor(version))
                );
                self.applied = Some(((*version).to_owned(), BTreeSet::new()));
                self.kubeadm(cluster, host);
            }
            ["sudo", "kubeadm", "upgrade", "node"] => self.kubeadm(cluster, host),
            ["sudo", "systemctl", "restart", "kubelet"] => {
                assert!(is_cordoned(node), "{host} was not drained");
                let has_run = self
                    .applied
                    .as_ref()
                    .is_some_and(|(_, hosts)| hosts.contains(host));
                assert!(has_run, "kubeadm has not upgraded the configuration of {host}");
                self.queued
                    .extend(restart(host, self.installed[&package("kubelet")].clone()));
            }
            ["sudo", "systemctl", "restart", "rke2-server"] => self.rke2(cluster, node, "rke2-server"),
            _ => panic!("unknown command on {host}: {words:?}"),
        }
    }

    /// kubeadm upgrades the static pods of its host, and kube-proxy after the last kube-apiserver.
    fn kubeadm(&mut self, cluster: &Cluster, host: &str) {
        let (version, hosts) = self.applied.as_mut().expect("kubeadm upgrade apply comes first");
        let installed = self.installed.get(&(host.to_owned(), "kubeadm".to_owned()));
        assert_eq!(installed, Some(&*version), "the kubeadm of {host}");
        hosts.insert(host.to_owned());
        let mut pods = cluster.pods();
        pods.retain(|pod| node_of(pod) == host && CONTROL_PLANE.contains(&component(pod)));
        let changes = pods
            .iter()
            .map(|pod| Change::Replace(renewed(pod, host, Some(version))));
        self.queued.extend(changes);
        if !pods.is_empty() && cluster.apiservers().iter().all(|(node, _)| hosts.contains(node)) {
            self.queued.extend(cluster.rollout(version));
        }
    }

    /// A server starts its controller manager and its scheduler only after its kube-apiserver is up.
    pub(super) fn rke2(&mut self, cluster: &Cluster, node: &Object, unit: &str) {
        let host = node.name();
        let is_server = cluster.apiservers().iter().any(|(own, _)| own == host);
        assert_eq!(unit, if is_server { "rke2-server" } else { "rke2-agent" });
        assert!(is_server || is_cordoned(node), "{host} was not drained");
        let version = release(self.prepared.expect("a release was installed"), kubelet(node));
        let pods = cluster.pods();
        let pod = |name: &str| {
            let own = pods
                .iter()
                .find(|pod| node_of(pod) == host && component(pod) == name);
            own.map(|pod| Change::Replace(renewed(pod, host, Some(&version))))
        };
        self.queued.extend(pod("kube-apiserver"));
        self.queued.extend(restart(host, version.clone()));
        let later = ["kube-proxy", "kube-controller-manager", "kube-scheduler"];
        self.queued.extend(later.into_iter().filter_map(pod));
    }
}
