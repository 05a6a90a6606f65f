//! The conditions of `{if:NAME}` and `{unless:NAME}` in a template. Each holds only if the input shows it, so a sentence
//! with `{unless:NAME}` stays where that was not read.

use super::cluster::Cluster;
use crate::inventory::KubeProxy;
use crate::inventory::component::Component;
use crate::inventory::read_gap::Resource;
use crate::inventory::version::Minor;
use crate::plan::steps::{Direction, Plan};
use crate::platforms::kubeadm_etcd;

pub(super) struct Conditions([(&'static str, bool); 12]);

impl Conditions {
    pub(super) fn of(cluster: &Cluster<'_>, plan: &Plan) -> Self {
        let inventory = cluster.inventory;
        let nodes = || cluster.real().map(|node| cluster.node(node));
        let linux = || nodes().filter(|node| !node.is_windows());
        let is_standard = |it: &KubeProxy| it.workload().is_some_and(|own| own.is_one_of(&["kube-proxy"]));
        let pods = &inventory.details.static_pods;
        let has_etcd_pods = pods.shows_all_etcd() && !pods.etcd.is_empty();
        let [for_3_6, for_3_7] = (kubeadm_etcd::STEPS.each_ref())
            .map(|step| has_etcd_pods && pods.oldest_etcd() >= Some(&step.upgrade.needs));
        let hops = plan.steps.iter().filter(|step| step.raises_minor());
        let mut instances = inventory.instances.iter();
        Self([
            (
                "control-plane",
                plan.steps.iter().any(|step| step.kind.moves_apiservers()),
            ),
            ("rollback", plan.direction == Direction::Down),
            ("several-hops", hops.count() > 1),
            ("excluded", nodes().any(|node| node.excluded)),
            // Every kube-apiserver has an etcd pod beside it.
            ("etcd-pods", has_etcd_pods),
            ("two-members", has_etcd_pods && pods.etcd.len() == 2),
            (
                "past-etcd-3.5",
                has_etcd_pods && pods.oldest_etcd().is_some_and(|it| (it.major, it.minor) > (3, 5)),
            ),
            ("over-three-members", pods.etcd.len() > 3),
            ("ready-for-etcd-3.6", for_3_6),
            ("ready-for-etcd-3.7", for_3_7),
            (
                "kube-proxy-everywhere",
                !inventory.leaves_out(Resource::Nodes)
                    && linux().next().is_some()
                    && linux().all(|node| node.proxies.iter().any(is_standard)),
            ),
            (
                "cloud-manager",
                instances.any(|it| it.component == Component::CloudControllerManager),
            ),
        ])
    }

    /// A name such as `1.31` holds for a task that goes `to` that minor or a later one.
    pub(super) fn holds(&self, name: &str, to: Minor) -> bool {
        if let Some(minor) = name.strip_prefix("1.").and_then(|it| it.parse().ok()) {
            return to >= Minor::new(minor);
        }
        let own = self.0.iter().find(|(own, _)| *own == name);
        debug_assert!(own.is_some(), "there is no condition {name}");
        own.is_some_and(|&(_, holds)| holds)
    }
}
