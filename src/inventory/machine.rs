//! What a Node shows of the machine that it runs on. Where the input does not show something, nothing is claimed.

use super::labels::{OWNER_KIND, SCALE_DOWN_TAINT, SHUTDOWN_TAINT, is_control_plane_taint};
use super::observed::ObservedNode;
use super::os_image::{OsImage, OsOrKernelVersion};
use super::taint::Taint;
use super::version::Minor;
use crate::platforms::{MachineOwner, cluster_api, oke};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact")]
pub struct Machine {
    pub(crate) image: Option<OsImage>,
    pub(crate) kernel: Option<OsOrKernelVersion>,
    pub(crate) laptop_image: Option<&'static str>,
    pub(crate) is_of_kind: bool,
    /// Whether the node reports an operating system or a kernel, and that system is not one that belongs to a platform,
    /// such as Talos.
    pub(crate) has_general_purpose_os: bool,
    /// The minor that the node's kubelet reports, which `--assume` does not change.
    pub(crate) kubelet: Option<Minor>,
    pub(crate) owner: MachineOwner,
    pub(crate) has_server_taint: bool,
    /// Whether the input shows all taints of the node, so that a missing taint is really absent.
    pub(crate) shows_taints: bool,
    /// The taints with the effect `NoSchedule` or `NoExecute`, except those for a cordon or a node condition.
    pub(crate) repelling: Box<[Taint]>,
    pub(super) is_being_removed: bool,
    pub(super) has_deletion_time: bool,
    pub(super) lacks_etcd_vote: bool,
    /// Whether the machine is switched off, by its shutdown taint. That taint stays until the node is Ready again, so it
    /// counts only while the kubelet reports nothing.
    pub(super) is_shut_down: bool,
}

impl Machine {
    pub(super) fn from_node_object(node: &ObservedNode, kubelet_minor: Option<Minor>) -> Self {
        let annotation = |key| node.meta.annotation(key).map(str::to_owned);
        Self {
            owner: MachineOwner {
                kind: annotation(OWNER_KIND),
                name: annotation(cluster_api::OWNER_NAME).or_else(|| annotation(oke::POOL_ID)),
            },
            image: node.system,
            kernel: node.kernel,
            laptop_image: node.laptop_image,
            is_of_kind: node.is_of_kind,
            has_general_purpose_os: node.os_image.is_none()
                && (node.system.is_some() || node.laptop_image.is_some() || node.kernel.is_some()),
            shows_taints: node.shows_taints,
            has_server_taint: node.taints.iter().any(|it| is_control_plane_taint(&it.key)),
            repelling: node
                .taints
                .iter()
                .filter(|it| it.effect.is_some())
                .cloned()
                .collect(),
            is_being_removed: node.meta.deleting || node.taints.iter().any(|it| it.key == SCALE_DOWN_TAINT),
            lacks_etcd_vote: node.lacks_etcd_vote,
            has_deletion_time: node.meta.deleting,
            is_shut_down: node.taints.iter().any(|it| it.key == SHUTDOWN_TAINT)
                && node.ready.as_deref() == Some("Unknown"),
            kubelet: kubelet_minor,
        }
    }
}
