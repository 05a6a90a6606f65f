//! Turns a Node object into a node of the inventory. Recognises virtual nodes, and control-plane nodes whose kubelet is
//! upgraded together with the kube-apiserver: both are in one binary, or each upgrade replaces the machine.

use crate::inventory::machine::Machine;
use crate::inventory::node::{ApiserverBinding, BindingKind, Kubelet, Node, VirtualNode};
use crate::inventory::observed::{ObservedNode, non_empty};
use crate::inventory::version::Version;
use crate::inventory::{labels, platform, pool};
use crate::platforms::{eks, kops, openshift};

/// Turns a Node object into a node of the inventory, still without its kube-proxies.
pub(super) fn node_from_object(object: ObservedNode, pool_label_key: Option<&str>) -> Node {
    let meta = &object.meta;
    let label = |key: &str| non_empty(meta.label(key));
    let raw = non_empty(object.kubelet_version.as_deref());
    let mut aliases: Vec<String> = [label(labels::HOSTNAME), non_empty(object.hostname.as_deref())]
        .into_iter()
        .flatten()
        .filter(|alias| *alias != meta.name)
        .map(str::to_owned)
        .collect();
    aliases.sort();
    aliases.dedup();
    let (pool, pool_source) = pool::pool(meta, pool_label_key).unzip();
    let version: Option<Version> = raw.and_then(|raw| raw.parse().ok());
    let mut node = Node {
        machine: Machine::from_node_object(&object, version.as_ref().map(Version::minor)),
        name: meta.name.clone(),
        pool,
        pool_source,
        roles: pool::roles(meta),
        ready: non_empty(object.ready.as_deref()).map(|status| status == "True"),
        cordoned: object.cordoned,
        virtual_node: virtual_node_kind(&object),
        os: non_empty(object.os.as_deref())
            .or_else(|| labels::OS.into_iter().find_map(label))
            .map(str::to_owned),
        zone: labels::ZONES.into_iter().find_map(label).map(str::to_owned),
        fargate: label(labels::COMPUTE_TYPE) == Some("fargate") || meta.name.starts_with(eks::FARGATE_NAME),
        aliases,
        kubelet: Kubelet {
            raw: raw.map(str::to_owned),
            version,
        },
        runtime: non_empty(object.runtime_version.as_deref()).map(str::to_owned),
        ..Node::default()
    };
    node.binding = why_kubelet_upgrades_with_apiserver(&node, &object).map(|kind| ApiserverBinding {
        kind,
        apiserver: None,
    });
    node.labels = object.meta.labels;
    node.labels.sort();
    node
}

/// The kind of virtual node that this Node is, going by its labels, annotations, taints and version; `None` for a real
/// one.
pub(super) fn virtual_node_kind(node: &ObservedNode) -> Option<VirtualNode> {
    let meta = &node.meta;
    let version = node.kubelet_version.as_deref().unwrap_or_default();
    if meta.has_annotation(labels::KWOK) {
        Some(VirtualNode::Kwok)
    } else if meta.label(labels::LIQO).is_some() {
        Some(VirtualNode::Liqo)
    } else if meta.label(labels::VCLUSTER).is_some() {
        Some(VirtualNode::Vcluster)
    } else if meta.label(labels::TYPE) == Some("virtual-kubelet")
        || node
            .taints
            .iter()
            .any(|it| labels::is_virtual_node_taint(&it.key))
        || version.contains("-vk-")
    {
        Some(VirtualNode::VirtualKubelet)
    } else if meta.name.starts_with("eklet-") && has_major_version_2(version) {
        Some(VirtualNode::Eklet)
    } else {
        None
    }
}

fn has_major_version_2(version: &str) -> bool {
    version.strip_prefix('v').unwrap_or(version).starts_with("2.")
}

/// Version suffixes of k3s and RKE2, whose servers run a kube-apiserver and a kubelet in one process.
const ONE_PROCESS_SUFFIXES: [&str; 2] = ["+k3s", "+rke2r"];

/// The Ready nodes on which one binary or snap contains both kubelet and kube-apiserver, each with the version that the
/// two share. Outside k3s and RKE2 this needs at least two such nodes; for a single one, `/version` is used.
pub(super) fn nodes_with_bundled_apiserver(nodes: &[Node]) -> impl Iterator<Item = (&Node, &Version)> {
    let is_one_binary = |node: &&Node| node.binding.is_some_and(|it| it.kind == BindingKind::OneBinary);
    let are_several = nodes.iter().filter(is_one_binary).count() > 1;
    let embedding = nodes.iter().filter(is_one_binary);
    embedding
        .filter(move |node| {
            node.ready != Some(false) && (are_several || is_k3s_or_rke2_control_plane_node(node))
        })
        .filter_map(|node| Some((node, node.kubelet.version.as_ref()?)))
}

/// Whether the node is a server of k3s or RKE2 with a kube-apiserver; a dedicated etcd server has none.
fn is_k3s_or_rke2_control_plane_node(node: &Node) -> bool {
    node.is_control_plane()
        && ONE_PROCESS_SUFFIXES
            .into_iter()
            .any(|suffix| kubelet_version_contains(node, suffix))
}

fn kubelet_version_contains(node: &Node, suffix: &str) -> bool {
    let version = node.kubelet.version.as_ref();
    version.is_some_and(|version| version.raw().contains(suffix))
}

/// Why the kubelet and the kube-apiserver of this node are upgraded together, if they are.
pub(super) fn why_kubelet_upgrades_with_apiserver(node: &Node, object: &ObservedNode) -> Option<BindingKind> {
    let label = |key: &str| object.meta.label(key);
    if node.virtual_node.is_some() {
        None
    } else if is_k3s_or_rke2_control_plane_node(node)
        || label(labels::MICROK8S_CONTROL_PLANE).is_some()
        || label(openshift::MICROSHIFT.0) == Some(openshift::MICROSHIFT.1) && node.is_control_plane()
        || label(labels::CANONICAL_ROLE) == Some("control-plane")
        || label(labels::K0S_ROLE) == Some("control-plane") && kubelet_version_contains(node, "+k0s")
    {
        Some(BindingKind::OneBinary)
    } else if object.meta.annotation(labels::OWNER_KIND) == Some("KubeadmControlPlane") {
        Some(BindingKind::ClusterApiMachine)
    } else if (label(kops::GROUP).or(label(kops::CONTROLLER)).is_some()
        || is_self_managed_openshift_node(object))
        && node.is_control_plane()
    {
        Some(BindingKind::KopsMachine)
    } else {
        None
    }
}

/// Records on each node with a kube-apiserver that its kubelet is upgraded together with it, because one Ansible play of
/// Kubespray upgrades both.
pub(super) fn tie_kubelets_to_apiservers_for_kubespray(nodes: &mut [Node]) {
    for node in nodes.iter_mut().filter(|node| node.has_apiserver) {
        node.binding = Some(ApiserverBinding {
            kind: BindingKind::KubesprayPlay,
            apiserver: None,
        });
    }
}

/// Whether this is a node of an OpenShift cluster that runs its own control plane, so that OpenShift's operators update
/// it. On ROKS and with HyperShift the control plane runs elsewhere, and a role `master` means nothing.
pub(super) fn is_self_managed_openshift_node(node: &ObservedNode) -> bool {
    let hosted = [
        "ibm-cloud.kubernetes.io/worker-pool-name",
        "hypershift.openshift.io/nodePool",
    ];
    let is_built_for_it = node
        .kubelet_version
        .as_deref()
        .is_some_and(platform::has_commit_hash);
    let has_its_image = openshift::IMAGES.map(Some).contains(&node.os_image.as_deref());
    (node.meta.label(labels::OPENSHIFT).is_some() || is_built_for_it || has_its_image)
        && hosted.iter().all(|key| node.meta.label(key).is_none())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::observed::Meta;

    fn observed_node(name: &str, version: &str) -> ObservedNode {
        ObservedNode {
            meta: Meta {
                name: name.to_owned(),
                ..Meta::default()
            },
            kubelet_version: Some(version.to_owned()),
            ready: Some("True".to_owned()),
            ..ObservedNode::default()
        }
    }

    fn labelled(mut node: ObservedNode, key: &str, value: &str) -> ObservedNode {
        node.meta.labels.push((key.to_owned(), value.to_owned()));
        node
    }

    #[test]
    fn each_mark_tells_a_virtual_node() {
        let mut tainted = observed_node("a", "v1.30.0");
        tainted
            .taints
            .extend(crate::inventory::taint::Taint::new_if_relevant(
                "virtual-kubelet.io/provider".to_owned(),
                String::new(),
                b"",
            ));
        let mut kwok = observed_node("a", "v1.30.0");
        kwok.meta
            .annotations
            .push(("kwok.x-k8s.io/node".to_owned(), "fake".to_owned()));
        for (node, want) in [
            (tainted, VirtualNode::VirtualKubelet),
            (kwok, VirtualNode::Kwok),
            (
                labelled(observed_node("a", "N/A"), "type", "virtual-kubelet"),
                VirtualNode::VirtualKubelet,
            ),
            (
                observed_node("a", "v1.19.10-vk-azure-aci-1.4.16"),
                VirtualNode::VirtualKubelet,
            ),
            (
                labelled(observed_node("a", "v1.30.0"), "liqo.io/type", "virtual-node"),
                VirtualNode::Liqo,
            ),
            (
                labelled(
                    observed_node("a", "v1.16.6"),
                    "vcluster.loft.sh/fake-node",
                    "true",
                ),
                VirtualNode::Vcluster,
            ),
            (observed_node("eklet-subnet-x", "v2.5.21"), VirtualNode::Eklet),
        ] {
            assert_eq!(virtual_node_kind(&node), Some(want));
        }
        for node in [
            observed_node("a", "v2.5.21"),
            observed_node("eklet-subnet-x", "v1.30.0"),
            labelled(observed_node("a", "v1.30.0"), "type", "gpu"),
            observed_node("hollow-node-1", "v0.0.0-master+a34f1e483104b"),
            observed_node("fargate-ip-192-0-2-1", "v1.19.16-eks-6ae7ca2"),
        ] {
            assert_eq!(virtual_node_kind(&node), None, "{}", node.meta.name);
        }
    }

    #[test]
    fn a_node_is_known_by_its_other_names_too() {
        let mut seen = labelled(
            observed_node("node-1", "v1.30.0"),
            "kubernetes.io/hostname",
            "web-1",
        );
        seen.hostname = Some("web-1.example".to_owned());
        assert_eq!(
            node_from_object(seen.clone(), None).aliases,
            ["web-1", "web-1.example"]
        );
        seen.hostname = Some("node-1".to_owned());
        assert_eq!(node_from_object(seen, None).aliases, ["web-1"]);
    }

    #[test]
    fn an_empty_kubelet_version_is_none() {
        let node = node_from_object(observed_node("a", ""), None);
        assert_eq!(node.kubelet, Kubelet::default());
    }
}
