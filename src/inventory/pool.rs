//! The pool of a node, found by the labels in which platforms store it. A platform's label is preferred to a
//! role, and `--pool-label` to both.

use std::sync::LazyLock;

use super::observed::Meta;
use crate::platforms::{POOL_LABELS, PoolLabel};

/// The prefix of role labels; the rest of the key is the role.
pub(crate) const ROLE_PREFIX: &str = "node-role.kubernetes.io/";
/// The role label of clusters older than 1.16, whose value is the role.
pub(crate) const ROLE_VALUE: &str = "kubernetes.io/role";

/// The kind of label that names a pool.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PoolSource {
    /// The label of a managed node group. All its nodes run the same version.
    NodeGroup,
    /// A platform's label for a pool that is not a managed node group.
    Label,
    /// A label of Karpenter or eksctl, or the one that `--pool-label` names. The platform's own tools know no pool of
    /// that name.
    Foreign,
    /// A role label. Nodes with the same role may have nothing else in common.
    Role,
}

/// A label (or annotation) whose value is the name of the pool.
struct PoolKey {
    key: &'static str,
    is_annotation: bool,
    source: PoolSource,
}

/// The pool labels and annotations of all platforms. The first that a node has counts.
static POOL_KEYS: LazyLock<Vec<PoolKey>> = LazyLock::new(|| {
    let key = |label: &PoolLabel| {
        let (key, source) = match *label {
            PoolLabel::Group(key) => (key, PoolSource::NodeGroup),
            PoolLabel::Pool(key) | PoolLabel::Annotation(key) => (key, PoolSource::Label),
            PoolLabel::Foreign(key) => (key, PoolSource::Foreign),
        };
        PoolKey {
            key,
            is_annotation: matches!(label, PoolLabel::Annotation(_)),
            source,
        }
    };
    POOL_LABELS.iter().copied().flatten().map(key).collect()
});

/// The node roles that are common to all platforms. If a node has several and no custom role, the first in this list
/// names its pool.
const FIRST_ROLES: [&str; 4] = ["control-plane", "master", "infra", "worker"];

pub fn pool_label_keys() -> impl Iterator<Item = &'static str> {
    POOL_KEYS
        .iter()
        .filter(|row| !row.is_annotation)
        .map(|row| row.key)
}

pub(crate) fn pool_annotation_keys() -> impl Iterator<Item = &'static str> {
    POOL_KEYS
        .iter()
        .filter(|row| row.is_annotation)
        .map(|row| row.key)
}

/// The pool of a node, and the kind of label that names it: the label `asked` (from `--pool-label`), else a platform's
/// label, else its role.
pub fn pool(meta: &Meta, asked: Option<&str>) -> Option<(String, PoolSource)> {
    if let Some(key) = asked
        && let Some(name) = meta.label(key).filter(|value| !value.is_empty())
    {
        let row = POOL_KEYS.iter().find(|row| row.key == key);
        return Some((name.to_owned(), row.map_or(PoolSource::Foreign, |row| row.source)));
    }
    let value = |row: &PoolKey| {
        let value = if row.is_annotation {
            meta.annotation(row.key)
        } else {
            meta.label(row.key)
        }?;
        (!value.is_empty()).then(|| (value.to_owned(), row.source))
    };
    POOL_KEYS
        .iter()
        .find_map(value)
        .or_else(|| Some((pool_name_from_roles(&roles(meta))?, PoolSource::Role)))
}

/// The roles of a node, sorted and without duplicates.
pub(crate) fn roles(meta: &Meta) -> Vec<String> {
    let mut roles: Vec<String> = meta
        .labels
        .iter()
        .filter_map(|(key, value)| match key.strip_prefix(ROLE_PREFIX) {
            Some(role) => Some(role),
            None => (key == ROLE_VALUE).then_some(value.as_str()),
        })
        .filter(|role| !role.is_empty())
        .map(str::to_owned)
        .collect();
    roles.sort();
    roles.dedup();
    roles
}

fn pool_name_from_roles(roles: &[String]) -> Option<String> {
    // Nodes of a custom machine-config pool (`infra`, `gpu`) also have the role `worker`; the custom role names the
    // pool.
    let special = roles.iter().find(|role| !FIRST_ROLES.contains(&role.as_str()));
    let control_plane = roles
        .iter()
        .find(|role| matches!(role.as_str(), "control-plane" | "master"));
    match (control_plane, special) {
        (Some(_), _) => Some("control-plane".to_owned()),
        (None, Some(special)) => Some(special.clone()),
        (None, None) => FIRST_ROLES
            .iter()
            .find(|first| roles.iter().any(|role| role == *first))
            .map(|first| (*first).to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pool_name(meta: &Meta, asked: Option<&str>) -> Option<String> {
        pool(meta, asked).map(|(name, _)| name)
    }

    fn meta(labels: &[(&str, &str)]) -> Meta {
        Meta {
            labels: labels
                .iter()
                .map(|(k, v)| ((*k).to_owned(), (*v).to_owned()))
                .collect(),
            ..Meta::default()
        }
    }

    #[test]
    fn each_platform_names_its_pools_by_its_own_label() {
        for (key, value) in [
            ("karpenter.sh/nodepool", "default"),
            ("karpenter.sh/provisioner-name", "default"),
            ("eks.amazonaws.com/nodegroup", "ng-1"),
            ("alpha.eksctl.io/nodegroup-name", "ng-1"),
            ("eks.amazonaws.com/fargate-profile", "fp-default"),
            ("cloud.google.com/gke-nodepool", "default-pool"),
            ("kubernetes.azure.com/agentpool", "nodepool1"),
            ("agentpool", "nodepool1"),
            ("name.oke.oraclecloud.com/pool", "pool1"),
            ("doks.digitalocean.com/node-pool", "pool-x"),
            ("lke.linode.com/pool-id", "12345"),
            ("ibm-cloud.kubernetes.io/worker-pool-name", "default"),
            ("alibabacloud.com/nodepool-id", "np1"),
            ("k8s.scaleway.com/pool-name", "default"),
            ("nodepool", "ovh-pool"),
            ("node.exoscale.net/nodepool-id", "8d1e3f41"),
            ("yandex.cloud/node-group-id", "cat1eqqbh097"),
            ("kubernetes.civo.com/civo-node-pool", "large"),
            ("vke.vultr.com/node-pool", "monitoring"),
            ("hcloud/node-group", "workers"),
            ("kops.k8s.io/instancegroup", "nodes-a"),
            ("worker.gardener.cloud/pool", "pool1"),
            ("topology.cluster.x-k8s.io/deployment-name", "md-0"),
            ("cluster.x-k8s.io/deployment-name", "md-0"),
            ("rke.cattle.io/rke-machine-pool-name", "pool1"),
            ("hypershift.openshift.io/nodePool", "np"),
        ] {
            assert_eq!(
                pool_name(&meta(&[(key, value)]), None).as_deref(),
                Some(value),
                "{key}"
            );
        }
    }

    #[test]
    fn the_label_asked_for_wins_and_falls_back_where_a_node_lacks_it() {
        let node = meta(&[
            ("cloud.google.com/gke-nodepool", "default-pool"),
            ("team", "blue"),
        ]);
        assert_eq!(pool_name(&node, Some("team")).as_deref(), Some("blue"));
        assert_eq!(pool_name(&node, Some("other")).as_deref(), Some("default-pool"));
    }

    #[test]
    fn karpenter_speaks_before_the_cloud_it_runs_on() {
        let node = meta(&[
            ("eks.amazonaws.com/nodegroup", "ng"),
            ("karpenter.sh/nodepool", "spot"),
        ]);
        assert_eq!(pool_name(&node, None).as_deref(), Some("spot"));
    }

    #[test]
    fn without_a_platform_the_role_is_the_pool() {
        for (labels, want) in [
            (
                vec![("node-role.kubernetes.io/control-plane", "")],
                Some("control-plane"),
            ),
            (
                vec![("node-role.kubernetes.io/master", "")],
                Some("control-plane"),
            ),
            (vec![("node-role.kubernetes.io/worker", "")], Some("worker")),
            (
                vec![
                    ("node-role.kubernetes.io/infra", ""),
                    ("node-role.kubernetes.io/worker", ""),
                ],
                Some("infra"),
            ),
            (
                vec![
                    ("node-role.kubernetes.io/gpu", ""),
                    ("node-role.kubernetes.io/worker", ""),
                ],
                Some("gpu"),
            ),
            (vec![("kubernetes.io/role", "node")], Some("node")),
            (vec![], None),
        ] {
            assert_eq!(pool_name(&meta(&labels), None).as_deref(), want, "{labels:?}");
        }
    }

    #[test]
    fn an_empty_value_names_no_pool() {
        assert_eq!(pool_name(&meta(&[("agentpool", "")]), None), None);
    }

    #[test]
    fn only_managed_node_groups_have_one_version_by_nature() {
        let source = |key: &str, asked| pool(&meta(&[(key, "x")]), asked).map(|(_, source)| source);
        for key in [
            "eks.amazonaws.com/nodegroup",
            "cloud.google.com/gke-nodepool",
            "kubernetes.azure.com/agentpool",
            "agentpool",
            "lke.linode.com/pool-id",
            "alibabacloud.com/nodepool-id",
        ] {
            assert_eq!(source(key, None), Some(PoolSource::NodeGroup), "{key}");
            assert_eq!(source(key, Some(key)), Some(PoolSource::NodeGroup), "{key}");
        }
        for key in ["karpenter.sh/nodepool", "alpha.eksctl.io/nodegroup-name"] {
            assert_eq!(source(key, None), Some(PoolSource::Foreign), "{key}");
        }
        for key in ["oke.oraclecloud.com/pool.name", "kops.k8s.io/instancegroup"] {
            assert_eq!(source(key, None), Some(PoolSource::Label), "{key}");
        }
        assert_eq!(source("team", Some("team")), Some(PoolSource::Foreign));
        assert_eq!(
            source("node-role.kubernetes.io/worker", None),
            Some(PoolSource::Role)
        );
    }
}
