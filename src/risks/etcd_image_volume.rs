//! `control-plane/etcd-image-volume`: kOps mounts etcd in a way that the containerd of a host's image may not support.

use super::risk::{
    Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source, WaiverCase,
};
use crate::inventory::os_image::{OperatingSystem, OsOrKernelVersion};
use crate::inventory::version::Minor;
use crate::platforms::kops;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "control-plane/etcd-image-volume",
    what: "On kOps, a step takes the control plane to 1.32 or newer, or to a patch of it, and one of its nodes runs \
           Flatcar or Container-Optimized OS with a containerd older than 2.1.",
    why: "kOps mounts etcd as an image volume, which needs containerd 2.1: from kOps 1.34 on for Kubernetes 1.33 and \
          newer, and from kOps 1.37 on for 1.32 too. kOps goes by \
          spec.containerd.version, but these systems bring their own containerd, so etcd may not start on a new host. A \
          cluster shows neither that field nor the release of kOps: if you use an older kOps, or up to kOps 1.36 set \
          that field below 2.1, accept the risk with a waiver.",
    remedy: "First give the instance groups of the control plane an image with containerd 2.1 or newer.",
    preflight: PreflightRule::ForAll(PreflightStop::OwnUpgrade(Some(WaiverCase::UnseenFix))),
    sources: || SOURCES.to_vec(),
    find: find_etcd_image_volume_risks,
};

/// The last Kubernetes minor for which no release of kOps mounts etcd as an image volume.
const LAST_WITHOUT_IMAGE_VOLUME: Minor = Minor::new(31);
const MIN_CONTAINERD: OsOrKernelVersion = OsOrKernelVersion::new(2, 1);

const SOURCES: [Source; 3] = [
    Source {
        url: "https://github.com/kubernetes/kops/blob/release-1.34/pkg/apis/kops/cluster.go",
        date: "2027-01-05",
    },
    Source {
        url: "https://github.com/kubernetes/kops/blob/release-1.34/nodeup/pkg/model/containerd.go",
        date: "2027-01-05",
    },
    Source {
        url: "https://github.com/kubernetes/kops/blob/master/docs/releases/1.37-NOTES.md",
        date: "2027-01-05",
    },
];

fn find_etcd_image_volume_risks(context: &RiskContext<'_>, found: &mut RiskCollector) {
    if context.platform.name != kops::SPEC.name {
        return;
    }
    let step = context
        .control_plane_upgrades()
        .find(|hop| hop.to > LAST_WITHOUT_IMAGE_VOLUME)
        .map(|hop| hop.number);
    if step.is_none()
        && context
            .steps_taking_control_plane_above(LAST_WITHOUT_IMAGE_VOLUME)
            .is_none()
    {
        return;
    }
    let highest = context
        .control_plane_upgrades()
        .map(|hop| hop.to)
        .chain(context.target)
        .max();
    let kops = Minor::new(if highest > Some(LAST_WITHOUT_IMAGE_VOLUME.next()) {
        34
    } else {
        37
    });
    for node in context.non_virtual_nodes().filter(|node| node.has_apiserver) {
        let has_own = node
            .machine
            .image
            .is_some_and(|it| matches!(it.system, OperatingSystem::Flatcar | OperatingSystem::Cos));
        let version = node
            .runtime
            .as_deref()
            .and_then(|it| it.strip_prefix("containerd://"));
        if let Some(containerd) = version
            .and_then(OsOrKernelVersion::parse)
            .filter(|it| has_own && *it < MIN_CONTAINERD)
        {
            for source in SOURCES {
                found.add_risk(
                    Evidence::EtcdImageVolume { containerd, kops },
                    source,
                    Some(node),
                    step,
                );
            }
        }
    }
}
