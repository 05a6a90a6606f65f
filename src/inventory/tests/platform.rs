//! Tests of the platforms: whose limits apply, and what upgrades the control plane.

use super::build::{NodeWords as _, cluster, inventory, node, static_pod};
use crate::inventory::Inventory;
use crate::inventory::component::Component;
use crate::inventory::observed::ObservedNode;
use crate::inventory::platform::{Detected, Mark};

const KUBEADM: &str = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
const CLUSTER_API: &str = "cluster.x-k8s.io/cluster-name";

fn annotated(mut node: ObservedNode, key: &str) -> ObservedNode {
    node.meta.annotations.push((key.to_owned(), "x".to_owned()));
    node
}

fn with_talos_image(mut node: ObservedNode) -> ObservedNode {
    node.os_image = Some("Talos".to_owned());
    node
}

fn platform_name(detected: Option<&Detected>) -> Option<&'static str> {
    detected.map(|detected| detected.platform.name())
}

/// The platform whose limits apply, and the one that upgrades the control plane.
fn distribution_and_platform(inventory: &Inventory) -> (Option<&'static str>, Option<&'static str>) {
    (
        platform_name(inventory.distribution.as_ref()),
        platform_name(inventory.platform.as_ref()),
    )
}

#[test]
fn versions_and_labels_show_a_distribution() {
    let labelled = |version: &str, keys: &[&str]| {
        keys.iter()
            .fold(node("n1", version), |node, key| node.labelled(key, "x"))
    };
    for (server, node, want, mark) in [
        (
            "v1.36.4+k0s.0",
            labelled("v1.36.4+k0s", &[]),
            "k0s",
            Mark::ServerVersion("v1.36.4+k0s.0".to_owned()),
        ),
        (
            "v1.36.4",
            labelled("v1.36.4+k0s", &[]),
            "k0s",
            Mark::KubeletVersion {
                version: "v1.36.4+k0s".to_owned(),
                node: "n1".to_owned(),
            },
        ),
        (
            "v1.35.1-gke.1396000",
            labelled("v1.35.1-gke.1", &[]),
            "gke",
            Mark::ServerVersion("v1.35.1-gke.1396000".to_owned()),
        ),
        (
            "v1.35.1",
            labelled("v1.35.1", &["cloud.google.com/gke-nodepool"]),
            "gke",
            Mark::Labels {
                keys: &["cloud.google.com/gke-nodepool"],
                node: "n1".to_owned(),
            },
        ),
        (
            "v1.17.11+IKS",
            labelled("v1.17.11+IKS", &[]),
            "iks",
            Mark::ServerVersion("v1.17.11+IKS".to_owned()),
        ),
        (
            "v1.34.1-aliyun.1",
            labelled("v1.34.1-aliyun.1", &[]),
            "ack",
            Mark::ServerVersion("v1.34.1-aliyun.1".to_owned()),
        ),
        (
            "v1.29.6+aadf0a5",
            labelled("v1.29.6+aadf0a5", &[]),
            "openshift",
            Mark::ServerVersion("v1.29.6+aadf0a5".to_owned()),
        ),
        (
            "v1.29.6",
            labelled("v1.29.6", &["node.openshift.io/os_id"]),
            "openshift",
            Mark::Labels {
                keys: &["node.openshift.io/os_id"],
                node: "n1".to_owned(),
            },
        ),
        (
            "v1.29.6+aadf0a5",
            labelled(
                "v1.29.6+aadf0a5",
                &[
                    "ibm-cloud.kubernetes.io/worker-pool-name",
                    "node.openshift.io/os_id",
                ],
            ),
            "roks",
            Mark::Labels {
                keys: &[
                    "ibm-cloud.kubernetes.io/worker-pool-name",
                    "node.openshift.io/os_id",
                ],
                node: "n1".to_owned(),
            },
        ),
        (
            "v1.29.6+aadf0a5",
            labelled("v1.29.6+aadf0a5", &["hypershift.openshift.io/nodePool"]),
            "hypershift",
            Mark::Labels {
                keys: &["hypershift.openshift.io/nodePool"],
                node: "n1".to_owned(),
            },
        ),
        (
            "v1.36.4+k3s1",
            labelled("v1.36.4+k3s1", &[]),
            "k3s",
            Mark::ServerVersion("v1.36.4+k3s1".to_owned()),
        ),
        (
            "v1.36.4+rke2r1",
            labelled("v1.36.4", &[]),
            "rke2",
            Mark::ServerVersion("v1.36.4+rke2r1".to_owned()),
        ),
        (
            "v1.36.4-eks-3a10415",
            labelled("v1.36.4", &[]),
            "eks",
            Mark::ServerVersion("v1.36.4-eks-3a10415".to_owned()),
        ),
        (
            "v1.36.4",
            labelled("v1.36.4", &["kubernetes.azure.com/cluster"]),
            "aks",
            Mark::Labels {
                keys: &["kubernetes.azure.com/cluster"],
                node: "n1".to_owned(),
            },
        ),
        (
            "v1.36.4",
            labelled("v1.36.4", &["doks.digitalocean.com/node-pool"]),
            "doks",
            Mark::Labels {
                keys: &["doks.digitalocean.com/node-pool"],
                node: "n1".to_owned(),
            },
        ),
        (
            "v1.36.4",
            labelled("v1.36.4", &["lke.linode.com/pool-id"]),
            "lke",
            Mark::Labels {
                keys: &["lke.linode.com/pool-id"],
                node: "n1".to_owned(),
            },
        ),
        (
            "v1.36.4",
            labelled("v1.36.4", &["kops.k8s.io/instancegroup"]),
            "kops",
            Mark::Labels {
                keys: &["kops.k8s.io/instancegroup"],
                node: "n1".to_owned(),
            },
        ),
        (
            "v1.36.4",
            labelled("v1.36.4", &["worker.gardener.cloud/pool"]),
            "gardener",
            Mark::Labels {
                keys: &["worker.gardener.cloud/pool"],
                node: "n1".to_owned(),
            },
        ),
    ] {
        let inventory = inventory(cluster(server, vec![node], Vec::new()));
        assert_eq!(
            distribution_and_platform(&inventory),
            (Some(want), Some(want)),
            "{server}"
        );
        let detected = inventory.distribution.as_ref().unwrap();
        assert_eq!(detected.mark, mark);
    }
}

#[test]
fn what_only_upgrades_is_a_platform_and_sets_no_limits() {
    let mut apiserver = static_pod(Component::KubeApiserver, "n1", "v1.36.4");
    let read = inventory(cluster(
        "v1.36.4",
        vec![node("n1", "v1.36.4")],
        vec![apiserver.clone()],
    ));
    assert_eq!(distribution_and_platform(&read), (None, None));

    apiserver
        .meta
        .annotations
        .push((KUBEADM.to_owned(), "192.0.2.1:6443".to_owned()));
    let nodes = vec![node("n1", "v1.36.4")];
    let read = inventory(cluster("v1.36.4", nodes, vec![apiserver.clone()]));
    assert_eq!(distribution_and_platform(&read), (None, Some("kubeadm")));
    assert_eq!(
        read.platform.unwrap().mark,
        Mark::PodAnnotation {
            key: KUBEADM,
            pod: "kube-apiserver-n1".to_owned()
        }
    );

    let read = inventory(cluster(
        "v1.36.4",
        vec![with_talos_image(node("n1", "v1.36.4"))],
        Vec::new(),
    ));
    assert_eq!(distribution_and_platform(&read), (None, Some("talos")));
    assert_eq!(
        read.platform.unwrap().mark,
        Mark::OsImage {
            os_image: "Talos".to_owned(),
            node: "n1".to_owned()
        }
    );

    let nodes = vec![annotated(node("n1", "v1.36.4"), CLUSTER_API)];
    let read = inventory(cluster("v1.36.4", nodes, vec![apiserver]));
    assert_eq!(
        distribution_and_platform(&read),
        (None, Some("cluster-api")),
        "before kubeadm"
    );
}

#[test]
fn of_several_the_one_that_moves_the_control_plane_is_the_platform() {
    let capi = |version: &str| annotated(node("n1", version), CLUSTER_API);
    for (node, want) in [
        (capi("v1.36.4+k0s"), (Some("k0s"), Some("cluster-api"))),
        (capi("v1.36.4+rke2r1"), (Some("rke2"), Some("cluster-api"))),
        // EKS Anywhere has the version suffix of EKS.
        (capi("v1.33.1-eks-1-33-4"), (Some("eks"), Some("cluster-api"))),
        (with_talos_image(capi("v1.36.4")), (None, Some("cluster-api"))),
        // Rancher creates Cluster API machines, but upgrades what runs on them itself.
        (
            capi("v1.36.4+rke2r1").labelled("rke.cattle.io/machine", "x"),
            (Some("rke2"), Some("rke2")),
        ),
        // OpenShift's hosted control planes also create Cluster API machines, and upgrade what runs on them themselves.
        (
            capi("v1.36.4+aadf0a5").labelled("hypershift.openshift.io/nodePool", "x"),
            (Some("hypershift"), Some("hypershift")),
        ),
        (
            node("n1", "v1.21.5-eks-1-21-7").labelled("kops.k8s.io/instancegroup", "nodes"),
            (Some("kops"), Some("kops")),
        ),
    ] {
        let version = node.kubelet_version.clone().unwrap();
        let inventory = inventory(cluster("v1.36.4", vec![node], Vec::new()));
        assert_eq!(distribution_and_platform(&inventory), want, "{version}");
    }
}

#[test]
fn one_node_from_elsewhere_does_not_speak_for_the_rest() {
    let mixed = |others: usize| {
        let plain = (0..others).map(|at| node(&format!("plain-{at}"), "v1.36.4"));
        let odd = std::iter::once(node("odd", "v1.36.4-gke.1000"));
        distribution_and_platform(&inventory(cluster(
            "v1.36.4",
            odd.chain(plain).collect(),
            Vec::new(),
        )))
        .0
    };
    assert_eq!(mixed(1), Some("gke"));
    assert_eq!(mixed(2), None);
    let of_another = node("other", "v1.30.0-gke.1").labelled("liqo.io/type", "virtual-node");
    let read = inventory(cluster("v1.36.4", vec![of_another], Vec::new()));
    assert_eq!(
        distribution_and_platform(&read),
        (None, None),
        "a virtual node shows another cluster's version"
    );
}

#[test]
fn the_nodes_of_the_hosting_cluster_show_nothing_of_a_hosted_control_plane() {
    let mut seen = cluster("v1.36.4-gke.1", vec![node("n1", "v1.36.4-gke.1")], Vec::new());
    seen.hosted = Some("tenant".to_owned());
    assert_eq!(distribution_and_platform(&inventory(seen)), (None, None));
}

#[test]
fn a_version_without_a_known_suffix_names_no_platform() {
    for version in [
        "v1.36.4",
        "v1.21.2-13+d2965f0db10712",
        "v1.22.3-3+9ec7c40",
        "v1.28.7+vmware.1",
    ] {
        let read = inventory(cluster(version, vec![node("n1", version)], Vec::new()));
        assert_eq!(distribution_and_platform(&read), (None, None), "{version}");
    }
}
