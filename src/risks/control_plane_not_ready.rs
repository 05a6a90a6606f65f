//! `control-plane/not-ready`: a control plane node is NotReady, or a component or a member of etcd does not run.

use super::risk::{Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source};
use crate::inventory::Node;
use crate::inventory::component::Component;
use crate::inventory::runs::DownReason;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "control-plane/not-ready",
    what: "A control plane or etcd node is NotReady, or the container of a control plane component or of etcd is not \
           running and ready. On kubeadm and Talos also: a control plane node has no pod of a component, although another \
           one has, or it has the other two. On kubeadm, also under Cluster API, and on RKE2: a node that should have an \
           etcd pod has none, although another one has. An incomplete list of pods is not used for \
           either. Of etcd, only its static pods count here, including those of kOps and of self-hosted Gardener, and on k3s \
           and RKE2 the Node condition EtcdIsVoter=False, but not its version or its quorum. A pod that is replaced need not \
           run. A cloud-controller-manager's pod need not run either if it has no node or its worker is leaving, as long as \
           another pod of that manager runs. On k0s also: the Lease of a controller is released or stale. \
           That does not count for the only controller. On Cluster API and RKE2, a missing etcd pod does not count on a \
           node that is being deleted, or on a control plane node without any pod of kube-apiserver, a controller manager \
           or the scheduler.",
    why: "An upgrade restarts the control plane node by node, and needs the other nodes to serve meanwhile. kubeadm \
          refuses to start while a control plane node is NotReady. A static pod with a broken manifest does not fail: it \
          disappears.",
    remedy: "Repair the node or the component before the next step.",
    preflight: PreflightRule::ForAll(PreflightStop::Always),
    sources: || vec![SOURCE, CONTROLLERS, VOTES],
    find: find_not_ready_control_plane,
};

const SOURCE: Source = Source {
    url: "https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/upgrade/health.go",
    date: "2026-12-26",
};

const CONTROLLERS: Source = Source {
    url: "https://github.com/k0sproject/k0s/blob/main/docs/remove_controller.md",
    date: "2026-12-28",
};

/// The leader of etcd sets `EtcdIsVoter` to False for a member that does not answer, is only a learner, or has left.
const VOTES: Source = Source {
    url: "https://github.com/k3s-io/k3s/blob/main/pkg/etcd/etcd.go",
    date: "2027-01-09",
};

fn find_not_ready_control_plane(context: &RiskContext<'_>, found: &mut RiskCollector) {
    let (inventory, runs) = (context.inventory, &context.runs);
    let is_dead_server =
        |node: &Node| node.is_control_plane_or_etcd_host() && DownReason::of_not_ready_node(node).is_some();
    let controllers = context.inventory.extras.controllers.iter();
    for controller in controllers.filter(|it| runs.is_k0s_controller_down(it, context.exclude)) {
        let mut nodes = inventory.nodes.iter();
        if !nodes.any(|node| controller.runs_on_host(&node.name) && is_dead_server(node)) {
            found.add_risk_for_host(
                Evidence::ControllerDown,
                CONTROLLERS,
                &controller.name,
                context.steps_needing_healthy_control_plane(),
            );
        }
    }
    let mut add = |evidence, source, node| {
        found.add_risk(
            evidence,
            source,
            node,
            context.steps_needing_healthy_control_plane(),
        );
    };
    // `--exclude` does not apply: the node belongs to the control plane all the same.
    for node in inventory.nodes.iter().filter(|node| is_dead_server(node)) {
        add(Evidence::ControlPlaneNodeNotReady, SOURCE, Some(node));
    }
    for (node, missing) in runs.hosts_with_missing_static_pods() {
        add(Evidence::Missing(missing.clone()), missing.source, Some(node));
    }
    let components = inventory.instances.iter();
    let components = components.filter_map(|it| {
        Some((
            it.component.name(),
            it.node.as_ref(),
            runs.why_instance_is_down(it)?,
        ))
    });
    let members = runs
        .down_etcd_members()
        .into_iter()
        .map(|(_, node, down)| ("etcd", node, down));
    let managers = runs.stranded_cloud_managers().into_iter();
    let managers = managers.map(|(_, node, down)| (Component::CloudControllerManager.name(), node, down));
    for (name, node, down) in components.chain(managers).chain(members) {
        let node = node.and_then(|name| inventory.node(name));
        let container = match down {
            DownReason::Container(container) => Some(container),
            DownReason::NoVote(_) => {
                let may_be_healthy = runs.are_several_etcd_members_down();
                add(Evidence::EtcdWithoutVote { may_be_healthy }, VOTES, node);
                continue;
            }
            _ if node.is_some_and(is_dead_server) => continue,
            _ => None,
        };
        add(Evidence::NotRunning { name, container }, SOURCE, node);
    }
}
