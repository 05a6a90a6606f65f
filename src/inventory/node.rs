//! A node and its components.

use super::binding::Binding;
use super::kube_proxy::{KubeProxy, ProxyUnit};
use super::pool::PoolSource;
use super::version::Version;

/// A node and its components.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Node {
    pub name: String,
    pub pool: Option<String>,
    /// The label that names the pool.
    pub pool_source: Option<PoolSource>,
    /// The roles from its `node-role.kubernetes.io/` labels, sorted.
    pub roles: Vec<String>,
    /// Whether its condition Ready is True; `None` without that condition.
    pub ready: Option<bool>,
    pub cordoned: bool,
    /// Why its kubelet does not belong to this cluster, if it is a virtual node.
    pub virtual_node: Option<VirtualNode>,
    /// Whether `--exclude` names it.
    pub excluded: bool,
    pub os: Option<String>,
    pub zone: Option<String>,
    /// Whether it runs on AWS Fargate, where the pods are recreated instead of upgrading the node.
    pub fargate: bool,
    /// Other names that a rollout list may use for it: the hostname label and the address of type Hostname.
    pub aliases: Vec<String>,
    /// The labels that selectors need.
    pub labels: Vec<(String, String)>,
    pub kubelet: Kubelet,
    /// The kube-proxies that count, sorted by pod name.
    pub proxies: Vec<KubeProxy>,
    pub runtime: Option<String>,
    /// Set on a control-plane node whose kubelet is upgraded together with its kube-apiserver.
    pub binding: Option<Binding>,
}

impl Node {
    /// Whether it has a control-plane role.
    pub fn is_control_plane(&self) -> bool {
        let mut roles = self.roles.iter();
        roles.any(|role| matches!(role.as_str(), "control-plane" | "master"))
    }

    pub fn is_judged(&self) -> bool {
        self.virtual_node.is_none() && !self.excluded
    }

    /// Whether its kubelet and static kube-proxies are upgraded together with its kube-apiserver in the hop. That is so
    /// while all of them run the (effective) minor of that kube-apiserver.
    pub fn is_bound(&self) -> bool {
        let Some(Binding {
            apiserver: Some(own), ..
        }) = self.binding
        else {
            return false;
        };
        let is_own = |version: &Option<Version>| version.as_ref().is_some_and(|it| it.minor() == own);
        let mut statics = (self.proxies.iter()).filter(|proxy| proxy.unit == ProxyUnit::Static);
        is_own(&self.kubelet.version) && statics.all(|proxy| is_own(&proxy.version))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Kubelet {
    /// The version that the node reports, unchanged.
    pub raw: Option<String>,
    /// The version, if it could be parsed.
    pub version: Option<Version>,
}

/// Why a node's kubelet does not belong to this cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VirtualNode {
    VirtualKubelet,
    Kwok,
    Liqo,
    /// A fake node of vcluster.
    Vcluster,
    /// A super node of Tencent TKE.
    Eklet,
}
