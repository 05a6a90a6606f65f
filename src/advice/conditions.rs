//! The conditions of `{if:NAME}` and `{unless:NAME}` in a template. Each holds only if the input shows it, so a sentence
//! with `{unless:NAME}` stays where that was not read.

use std::collections::BTreeMap;

use super::cluster::SimulatedCluster;
use super::kops;
use crate::inventory::component::Component;
use crate::inventory::read_gap::Resource;
use crate::inventory::version::Minor;
use crate::inventory::{KubeProxy, Node};
use crate::plan::steps::Plan;
use crate::platforms::kubeadm_etcd::STEPS;
use crate::platforms::{self, Datastore};

/// The condition that the current step changes only the patch.
pub(super) const PATCH_STEP: &str = "patch";
/// The condition that no step takes the control plane to another minor. Nodes may still change theirs.
pub(super) const KEEPS_MINOR: &str = "keeps-minor";
/// The condition that a step so far begins with the preflight check.
pub(super) const PREFLIGHT: &str = "preflight";
/// The condition that all nodes follow each control plane upgrade.
pub(super) const LOCKSTEP: &str = "lockstep";
/// The condition that `--node-step one` was typed.
pub(super) const NODE_STEP_ONE: &str = "node-step-one";
/// The condition that the current task begins with a wait for the kube-apiservers.
pub(super) const APISERVERS_FIRST: &str = "apiservers-first";

pub(super) struct TemplateConditions(BTreeMap<&'static str, bool>);

impl TemplateConditions {
    pub(super) fn of(cluster: &SimulatedCluster<'_>, plan: &Plan) -> Self {
        let inventory = cluster.inventory;
        let nodes = || cluster.non_virtual_nodes().map(|node| cluster.node(node));
        let linux = || nodes().filter(|node| !node.is_windows());
        let is_standard = |it: &KubeProxy| {
            it.workload()
                .is_some_and(|own| own.is_daemon_set_named_in(&["kube-proxy"]))
        };
        let hops = plan.steps.iter().filter(|step| step.raises_apiserver_minor());
        let mut of_control_plane = plan.steps.iter().filter(|step| step.kind.moves_apiservers());
        let mut instances = inventory.instances.iter();
        let has_etcd = has_etcd(cluster);
        let mut all = BTreeMap::from([
            ("no-etcd", has_etcd == Some(false)),
            ("maybe-etcd", has_etcd.is_none()),
            (PATCH_STEP, false),
            (PREFLIGHT, false),
            (LOCKSTEP, false),
            (NODE_STEP_ONE, false),
            (APISERVERS_FIRST, false),
            ("control-plane", of_control_plane.clone().next().is_some()),
            (KEEPS_MINOR, of_control_plane.all(|step| step.from == step.to)),
            ("several-hops", hops.count() > 1),
            (
                "talos-kubelets-follow",
                platforms::talos::dry_run_checks_workers(inventory, plan.finish_nodes),
            ),
            (
                "workers-stay-down",
                !platforms::kubeadm::workers_that_stay_down(inventory).is_empty(),
            ),
            ("excluded", nodes().any(|node| node.excluded)),
            (
                "kube-proxy-everywhere",
                !inventory.may_lack_objects_of(Resource::Nodes)
                    && linux().next().is_some()
                    && linux().all(|node| node.proxies.iter().any(is_standard)),
            ),
            (
                "cloud-manager",
                instances.any(|it| it.component == Component::CloudControllerManager),
            ),
        ]);
        all.extend(conditions_about_etcd(cluster));
        all.extend(kops::template_conditions(cluster));
        all.extend(platforms::upgraders().filter_map(|it| Some((it.condition?, false))));
        all.extend(
            cluster
                .upgraders
                .iter()
                .filter_map(|it| Some((it.condition?, true))),
        );
        Self(all)
    }

    pub(super) fn set(&mut self, name: &'static str, holds: bool) {
        self.0.insert(name, holds);
    }

    pub(super) fn is_set(&self, name: &str) -> bool {
        self.0.get(name) == Some(&true)
    }

    /// Whether the condition of `{if:NAME}` holds. A name such as `1.31` holds if the task goes to that minor or a later
    /// one.
    pub(super) fn holds_for_task(&self, name: &str, task_minor: Minor) -> bool {
        parse_minor(name).map_or_else(|| self.is_set(name), |minor| task_minor >= minor)
    }
}

/// The conditions about etcd that templates may name, on any platform, each with whether it holds.
fn conditions_about_etcd(cluster: &SimulatedCluster<'_>) -> [(&'static str, bool); 7] {
    let (inventory, pods) = (cluster.inventory, &cluster.inventory.details.static_pods);
    let oldest = pods
        .oldest_etcd_version()
        .filter(|_| pods.shows_all_etcd_versions(inventory));
    let [for_3_6, for_3_7] = STEPS.each_ref().map(|step| oldest >= Some(&step.upgrade.needs));
    let hosts = cluster
        .non_virtual_nodes()
        .filter(|&node| cluster.is_server(node))
        .count();
    [
        // Every control plane node has an etcd pod.
        (
            "etcd-pods",
            pods.shows_all_etcd_members(inventory) && !pods.etcd.is_empty(),
        ),
        // The number of members is certain only with `etcd-pods`.
        (
            "two-members",
            !pods.etcd.is_empty() && pods.etcd.len().max(hosts) == 2,
        ),
        (
            "past-etcd-3.5",
            oldest.is_some_and(|it| (it.major, it.minor) > (3, 5)),
        ),
        ("several-etcd-pods", pods.etcd.len() > 1),
        ("over-three-members", pods.etcd.len() > 3),
        ("ready-for-etcd-3.6", for_3_6),
        ("ready-for-etcd-3.7", for_3_7),
    ]
}

/// Whether the cluster keeps its data in etcd; `None` if the input does not show that.
fn has_etcd(cluster: &SimulatedCluster<'_>) -> Option<bool> {
    let (inventory, pods) = (cluster.inventory, &cluster.inventory.details.static_pods);
    let has_pods = pods.shows_all_etcd_members(inventory) && !pods.etcd.is_empty();
    match cluster.backup().datastore {
        Datastore::AlwaysEtcd => Some(true),
        Datastore::ShownByRole if has_pods || inventory.nodes.iter().any(Node::has_etcd_role) => Some(true),
        // A server without an agent has no Node.
        Datastore::ShownByRole => (inventory.nodes.iter().any(|it| it.has_apiserver)
            && !inventory.may_lack_objects_of(Resource::Nodes))
        .then_some(false),
        Datastore::NotShown => has_pods.then_some(true),
    }
}

fn parse_minor(name: &str) -> Option<Minor> {
    name.strip_prefix("1.")?.parse().ok().map(Minor::new)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::tests::build::{cluster, inventory};
    use crate::plan::steps::Direction;

    #[test]
    fn each_template_names_only_conditions_that_exist() {
        let inventory = inventory(cluster("v1.36.0", Vec::new(), Vec::new()));
        let known = TemplateConditions::of(
            &SimulatedCluster::new(&inventory, Direction::Up, None),
            &Plan::default(),
        );
        let word = regex_lite::Regex::new(r"\{(\w+):([^|}?]+)[|}]").unwrap();
        let mut used = 0;
        let folder =
            |name| glob::glob(&format!("{}/src/{name}/**/*.rs", env!("CARGO_MANIFEST_DIR"))).unwrap();
        let files = folder("advice").chain(folder("platforms")).map(Result::unwrap);
        // That file has no template, only the misspelt examples of its own test.
        for file in files.filter(|file| !file.ends_with("words.rs")) {
            let text = std::fs::read_to_string(file).unwrap();
            let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
            for (whole, [test, name]) in code
                .flat_map(|line| word.captures_iter(line))
                .map(|it| it.extract())
            {
                let is_known = known.0.contains_key(name) || parse_minor(name).is_some();
                assert!(matches!(test, "if" | "unless") && is_known, "{whole}");
                used += 1;
            }
        }
        assert!(used > 40, "{used}");
    }
}
