//! What only one platform needs. Each has its file.

mod ack;
mod aks;
mod apiservers_without_pods;
mod canonical;
mod cluster_api;
mod comparisons;
mod eks;
mod gardener;
pub(crate) mod gke;
pub(crate) mod gke_emulation;
mod k0s;
mod k3s_and_rke2;
mod kops;
mod kubeadm;
mod kubeadm_etcd;
mod kubeadm_hosts;
mod kubespray;
mod local;
mod openshift;
mod other_providers;
mod talos;
mod windows;
