//! Canonical Kubernetes and `MicroK8s`.

use crate::runbook::support::clusters::{Cluster, Node, cluster, node, of};

const ROLE: &str = "k8sd.io/role";

const LEVEL: &str = "Keep all nodes at one version";

fn canonical(made: fn(Node, &str) -> Node) -> Cluster {
    let server = node("cp-1", "v1.34.3")
        .control_plane()
        .label(ROLE, "control-plane");
    let worker = node("w-1", "v1.33.3").label(ROLE, "worker");
    cluster(
        "v1.34.3",
        [made(server, "CK8sControlPlane"), made(worker, "MachineSet")],
    )
}

#[test]
fn machines_of_canonical_kubernetes_go_in_lockstep() {
    let machines = canonical(|node, kind| node.owned(kind, &kind.to_lowercase()));
    machines.runbook("--target 1.35").has_in_order(&[
        LEVEL,
        "Step 1: upgrade ",
        " to 1.34",
        "Step 2: upgrade the control plane",
        "also replaces 1 node",
    ]);
    assert_eq!(machines.plan("--target 1.35")["lockstep"], true);
    for flag in ["--keep-rollback", "--finish-nodes=false", "--lockstep=false"] {
        assert_eq!(
            machines.plan(&format!("--target 1.35 {flag}"))["lockstep"],
            false,
            "{flag}"
        );
    }
    for other in [of("cluster-api"), canonical(|node, _| node)] {
        assert_eq!(other.plan("--target 1.35 --finish-nodes")["lockstep"], false);
        other.runbook("--target 1.35").lacks(LEVEL);
    }
}

#[test]
fn a_snap_keeps_its_node() {
    let microk8s = node("cp-1", "v1.34.3").label(
        "node.kubernetes.io/microk8s-controlplane",
        "microk8s-controlplane",
    );
    for snaps in [cluster("v1.34.3", [microk8s]), canonical(|node, _| node)] {
        snaps
            .runbook("--target 1.35")
            .has("also replaces the kubelet of 1 node")
            .has("replaces the kubelet of its nodes again");
    }
}

#[test]
fn machines_of_canonical_kubernetes_refuse_a_patch() {
    let (machines, refusal) = (
        canonical(|node, kind| node.owned(kind, "prod")),
        "only in its patch",
    );
    machines.runbook("--target 1.34.5").has(refusal);
    machines.runbook("--target 1.35").lacks(refusal);
    of("cluster-api").runbook("--target 1.34.5").lacks(refusal);
}
