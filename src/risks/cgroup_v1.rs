//! `node-image/cgroup-v1`: a step takes a kubelet to 1.35 or beyond on a node with cgroup v1, or the platform
//! refuses the control plane step for it.

use super::last_minor;
use super::risk::{
    CgroupEvidence, Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, Source,
    WaiverCase,
};
use crate::inventory::Node;
use crate::inventory::labels::ACK_CGROUP;
use crate::inventory::os_image::{OperatingSystem, OsOrKernelVersion};
use crate::inventory::version::Minor;
use crate::platforms;

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "node-image/cgroup-v1",
    what: "A step takes a kubelet to 1.35 or beyond on a node that uses cgroup v1 (by the label of ACK) or probably \
           does (by its operating system or kernel). On ACK the label already stops the control plane upgrade to 1.35, and \
           on kubeadm a control plane node whose kubelet runs 1.34.",
    why: "From 1.35 a kubelet does not start on cgroup v1 unless failCgroupV1 is set to false. A Node does not report \
          its cgroup version, and a boot option can change the default of any system. The default is v1 on Amazon Linux 2, \
          Debian up to 10, Fedora up to 30, Ubuntu up to 21.04, Red Hat Enterprise Linux and its rebuilds up to 8, SUSE \
          Linux Enterprise Server up to 15 SP5, and any kernel below 4.15.",
    remedy: "Run 'stat -fc %T /sys/fs/cgroup/' on the node. If it prints tmpfs, move the node to cgroup v2 first.",
    preflight: PreflightRule::ByEvidence {
        condition: "for the control plane upgrade whose step it concerns, unless that is under way",
        stop: |evidence| {
            let is_shown =
                matches!(evidence, Evidence::CgroupV1 { sign, .. } if *sign == CgroupEvidence::Label);
            PreflightStop::OwnUpgrade((!is_shown).then_some(WaiverCase::UnseenFix))
        },
    },
    sources: || {
        let installers = platforms::ALL
            .iter()
            .filter_map(|spec| Some(spec.refuses_cgroup_v1?.source));
        [KUBERNETES, RUNC, AMAZON, SUSE, ACK]
            .into_iter()
            .chain(installers)
            .collect()
    },
    find: find_cgroup_v1_nodes,
};

/// The last minor whose kubelet starts on cgroup v1 by default.
const LAST_WITH_CGROUP_V1: Minor = Minor::new(34);

const KUBERNETES: Source = Source {
    url: "https://kubernetes.io/docs/concepts/architecture/cgroups/",
    date: "2026-12-26",
};
const RUNC: Source = Source {
    url: "https://github.com/opencontainers/runc/blob/main/docs/cgroup-v2.md",
    date: "2026-12-26",
};
const AMAZON: Source = Source {
    url: "https://docs.aws.amazon.com/linux/al2023/ug/cgroupv2.html",
    date: "2026-12-26",
};
const SUSE: Source = Source {
    url: "https://github.com/SUSE/doc-sle/pull/1667",
    date: "2026-12-26",
};
const ACK: Source = Source {
    url: "https://help.aliyun.com/en/ack/product-overview/product-announcement-on-introducing-cgroup-version-detection-for-kubernetes-1-35-upgrade",
    date: "2026-12-26",
};

/// The first release of each system that uses cgroup v2 by default.
const V2_FROM: [(OperatingSystem, (u16, Option<u16>), Source); 6] = [
    (OperatingSystem::AmazonLinux, (2022, None), AMAZON),
    (OperatingSystem::Debian, (11, None), KUBERNETES),
    (OperatingSystem::EnterpriseLinux, (9, None), KUBERNETES),
    (OperatingSystem::Fedora, (31, None), KUBERNETES),
    (OperatingSystem::Sles, (15, Some(6)), SUSE),
    (OperatingSystem::Ubuntu, (21, Some(10)), KUBERNETES),
];

/// The oldest kernel on which runc supports cgroup v2.
const V2_KERNEL: OsOrKernelVersion = OsOrKernelVersion::new(4, 15);

fn find_cgroup_v1_nodes(context: &RiskContext<'_>, found: &mut RiskCollector) {
    if platforms::platform_chooses_node_image(context.inventory) {
        return;
    }
    let platforms = context.hosting_and_upgrading_platforms();
    for node in context.non_virtual_nodes() {
        // A node whose image ends is replaced anyway, which the risk `node-image/last-minor` reports.
        if let Some((sign, source)) = cgroup_v1_evidence(node)
            && !node.fargate
            && last_minor::end_of_support_for_node_image(platforms, node).is_none()
            && let Some(steps) = steps_blocked_by_cgroup_v1_node(context, node, sign)
        {
            let refusal = context.platform.refuses_cgroup_v1;
            let installer = refusal.map(|it| it.text);
            for source in refusal.map(|it| it.source).into_iter().chain([source]) {
                found.add_risk(
                    Evidence::CgroupV1 { sign, installer },
                    source,
                    Some(node),
                    steps.first().copied(),
                );
            }
        }
    }
}

/// The numbers of the steps that would fail because this node uses cgroup v1. Alibaba Cloud ACK reads the node's cgroup
/// label before the control plane goes to 1.35, and refuses that upgrade.
fn steps_blocked_by_cgroup_v1_node(
    context: &RiskContext<'_>,
    node: &Node,
    sign: CgroupEvidence,
) -> Option<Vec<usize>> {
    let hop = context
        .steps_taking_control_plane_to(LAST_WITH_CGROUP_V1.next())
        .filter(|_| sign == CgroupEvidence::Label);
    hop.or_else(|| steps_kubeadm_refuses_for_cgroup_v1(context, node))
        .or_else(|| context.steps_taking_kubelet_above(node, LAST_WITH_CGROUP_V1))
}

/// The first step that kubeadm refuses because this control-plane host has cgroup v1. kubeadm judges such a host as if
/// its kubelet were one minor newer. A host that is beyond 1.34 today has passed that check before.
fn steps_kubeadm_refuses_for_cgroup_v1(context: &RiskContext<'_>, node: &Node) -> Option<Vec<usize>> {
    context.platform.refuses_cgroup_v1?;
    let today = node
        .kubelet_minor()
        .filter(|own| *own <= LAST_WITH_CGROUP_V1 && node.has_apiserver)?;
    let mut moves = context.steps_changing_kubelet_version(node);
    let from = if today == LAST_WITH_CGROUP_V1 {
        0
    } else {
        moves.find(|step| step.to >= LAST_WITH_CGROUP_V1)?.number
    };
    let mut hops = context.control_plane_upgrades();
    let hop = hops
        .find(|hop| hop.to > LAST_WITH_CGROUP_V1 && hop.number > from)
        .map(|hop| vec![hop.number]);
    // The host's own kubelet may be the first to go beyond 1.34.
    let first = hop
        .into_iter()
        .chain(context.steps_taking_kubelet_above(node, LAST_WITH_CGROUP_V1))
        .min();
    first.or_else(|| {
        context
            .steps_taking_control_plane_to(LAST_WITH_CGROUP_V1.next())
            .filter(|_| today == LAST_WITH_CGROUP_V1)
    })
}

fn cgroup_v1_evidence(node: &Node) -> Option<(CgroupEvidence, Source)> {
    match node.label(ACK_CGROUP) {
        Some("v1") => return Some((CgroupEvidence::Label, ACK)),
        Some("v2") => return None,
        _ => {}
    }
    let by_system = node.machine.image.and_then(|image| {
        let &(_, (major, minor), source) = V2_FROM.iter().find(|(system, ..)| *system == image.system)?;
        (image.release < OsOrKernelVersion { major, minor })
            .then_some((CgroupEvidence::System(image), source))
    });
    let is_linux = node.os.as_deref().is_none_or(|os| os == "linux");
    let kernel = node
        .machine
        .kernel
        .filter(|kernel| is_linux && *kernel < V2_KERNEL);
    by_system.or(kernel.map(|kernel| (CgroupEvidence::Kernel(kernel), RUNC)))
}
