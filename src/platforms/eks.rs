//! Amazon EKS with its node groups, Auto Mode and Fargate, and EKS Anywhere.

use super::general;
use super::hazards::{ImageEndOfSupport, ImageMarker, Source, SourcedHint};
use super::limits::PlatformLimits;
use super::spec::{
    KubeProxyUpdate, MANAGED, Offered, OperatorInput, PlatformMarker, PlatformSpec, PoolLabel, ReleaseNotes,
    SELF_MANAGED, VariantMarker, WayBack, undocumented_rollback,
};
use super::template::Tested::{Rehearsal, Shell};
use super::template::{
    ChecklistItem, ChecklistTopic, NO_PRECAUTIONS, Precautions, SpecialProcedure, TaskPurpose, TaskScope,
    TaskTemplate, command_template, instruction_template,
};
use super::upgrader::{
    AUTOMATIC, BY_HAND, KeptByUpgrade, NodeCondition, NodeRollback, NodeUpgrader, UpgradeGroup,
};
use crate::inventory::labels::COMPUTE_TYPE;
use crate::inventory::os_image::OperatingSystem;

const NODE_GROUP: &str = "eks.amazonaws.com/nodegroup";

/// How the name of a Fargate node begins. An old one has no label that shows Fargate.
pub(crate) const FARGATE_NAME: &str = "fargate-ip-";

/// The label of the node groups that eksctl made. It upgrades them through their own stacks, which `aws` bypasses.
/// <https://eksctl.io/usage/nodegroups/>
const OF_EKSCTL: &str = "alpha.eksctl.io/nodegroup-name";

/// The check that `aws` reaches this cluster. Behind a proxy, the endpoint is not the address in the kubeconfig.
/// <https://github.com/aws/aws-cli/blob/develop/awscli/examples/eks/describe-cluster.rst>
const SAME_CLUSTER: ChecklistItem = (ChecklistTopic::Tools, "# In each shell, `aws` must use this cluster's account and region: it does not take `AWS_PROFILE` and `AWS_REGION` from the kubeconfig.
# `aws eks describe-cluster --name {cluster}{region} --query cluster.endpoint` shows which cluster it would change.");

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    variants: &[
        (VariantMarker::OwnApiservers, &ANYWHERE),
        (VariantMarker::Label(OF_EKSCTL), &WITH_EKSCTL),
    ],
    ..PLAIN
};

static WITH_EKSCTL: PlatformSpec = PlatformSpec {
    owner: Some("eksctl"),
    ..PLAIN
};

const PLAIN: PlatformSpec = PlatformSpec {
    name: "eks",
    title: "EKS",
    takes_suffix: false,
    markers: &[
        PlatformMarker::Version("-eks-"),
        PlatformMarker::Labels(&[NODE_GROUP]),
        PlatformMarker::Labels(&[COMPUTE_TYPE]),
    ],
    pools: &[
        // https://docs.aws.amazon.com/eks/latest/userguide/managed-node-groups.html
        PoolLabel::Group(NODE_GROUP),
        PoolLabel::Foreign(OF_EKSCTL),
        // https://docs.aws.amazon.com/eks/latest/userguide/fargate-profile.html
        PoolLabel::Pool("eks.amazonaws.com/fargate-profile"),
    ],
    control_plane: &UPGRADE,
    patches_itself: Some(&PATCH),
    kube_proxy: KubeProxyUpdate::AddOn(&UPDATE_ADD_ON),
    asks: &[
        OperatorInput { word: "cluster", variable: "CLUSTER", meaning: "the name of the EKS cluster" },
        OperatorInput {
            word: "add-on",
            variable: "KUBE_PROXY_{minor}",
            meaning: "a version from `aws eks describe-addon-versions --addon-name kube-proxy --kubernetes-version \
                      {control-plane}` that begins with `v{minor}.`",
        },
    ],
    upgraders: &[&NODE_GROUPS, &OWN_NODES],
    before: &[
        SAME_CLUSTER,
        (ChecklistTopic::Compatibility, "# {unless:keeps-minor}Fix each error in the cluster's upgrade insights, except kubelet and kube-proxy skew, which the steps fix."),
    ],
    release_notes: Some(ReleaseNotes {
        of: "EKS",
        url: "https://docs.aws.amazon.com/eks/latest/userguide/kubernetes-versions.html",
    }),
    image_ends: &[AMAZON_LINUX_2],
    blocked_drain_hint: Some(SourcedHint {
        text: "The update of an EKS node group fails after 15 minutes.",
        source: Source {
            url: "https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html",
            date: "2026-12-26",
        },
    }),
    way_back: Some(WayBack {
        name: "Amazon EKS",
        offered: Offered::Yes,
        terms: "within 7 days of an in-place upgrade, one minor version and not twice; nodes and kube-proxy go back first, except \
                for EKS Auto Mode, which downgrades its own nodes; look up the date of the last upgrade yourself",
        source: "https://docs.aws.amazon.com/eks/latest/userguide/rollback-cluster.html",
        date: "2026-07",
    }),
    before_back: &[
        SAME_CLUSTER,
        (ChecklistTopic::Own, "# **Check that EKS accepts the rollback.** Otherwise it refuses only after you have downgraded the nodes.
# - The cluster must have been upgraded to its version less than 7 days ago: not created at it, and not upgraded at the end of extended support.
# - It must use no EKS feature that {to} lacks.
# - If {to} is in extended support, the cluster's upgrade policy must be `EXTENDED`. Read [the terms](https://docs.aws.amazon.com/eks/latest/userguide/rollback-cluster.html) before you change it.
# - First downgrade any add-on that does not support {to}.
# - No insight below may have the status ERROR or UNKNOWN, except kubelet and kube-proxy skew, which the steps fix.
aws eks list-insights --cluster-name {cluster} --filter categories=ROLLBACK_READINESS{region}"),
    ],
    control_plane_back: Some(&ROLL_BACK),
    ..MANAGED
};

/// EKS Anywhere: the builds of EKS on the operator's own control plane nodes, which the managed service knows nothing of.
pub(crate) static ANYWHERE: PlatformSpec = PlatformSpec {
    name: "eks",
    title: "EKS Anywhere",
    control_plane: &UPGRADE_ANYWHERE,
    notes: &[general::ETCD_3_6, general::ETCD_3_7],
    kube_proxy: KubeProxyUpdate::Image,
    release_notes: Some(ReleaseNotes {
        of: "EKS Anywhere",
        url: "https://anywhere.eks.amazonaws.com/docs/whatsnew/changelog/",
    }),
    way_back: Some(undocumented_rollback("EKS Anywhere", UPGRADE_ANYWHERE.source)),
    ..SELF_MANAGED
};

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "eks",
    title: "Amazon EKS",
    source: CLUSTER_UPDATES,
    date: "2026-10-15",
    note: "three minors for kubelets from 1.25 on, two before: upstream's own limits. The API reference \
           still has the rule, lifted in 2023, that node groups must match the control plane before its upgrade",
    rows: &[],
};

const AMAZON_LINUX_2: ImageEndOfSupport = ImageEndOfSupport {
    image: "Amazon Linux 2",
    shown_by: ImageMarker::System(OperatingSystem::AmazonLinux, 2),
    last: 32,
    instead: "Create a node group with Amazon Linux 2023 or Bottlerocket, drain these nodes, and delete their \
              group; with Karpenter, change the image of the node class, which replaces its nodes at once. An \
              image that you build yourself is not bound by this limit.",
    source: Source {
        url: "https://github.com/awslabs/amazon-eks-ami/blob/main/README.md",
        date: "2026-12-26",
    },
    stops_control_plane: None,
    for_karpenter: None,
    stops_karpenter: Some(SourcedHint {
        text: "Change the image of their node class to Amazon Linux 2023 or Bottlerocket before this step, which \
               replaces its nodes at once. Otherwise Karpenter neither adds nor replaces a node of that class after the \
               step, spot nodes included. A class that names an AMI by its id, and not by an alias, is not affected.",
        source: Source {
            url: "https://github.com/aws/karpenter-provider-aws/blob/main/pkg/providers/amifamily/ami.go",
            date: "2026-12-26",
        },
    }),
};

/// The condition that a node is not a hybrid node. Those are the operator's own hosts.
const IN_THE_CLOUD: NodeCondition = NodeCondition::Not(&NodeCondition::LabelledAs(COMPUTE_TYPE, "hybrid"));

pub(crate) static NODE_GROUPS: NodeUpgrader = NodeUpgrader {
    name: "EKS node group",
    nodes: &[IN_THE_CLOUD, NodeCondition::Grouped],
    group: UpgradeGroup::Label(&[NODE_GROUP]),
    new_pool: Some(&NEW_NODE_GROUP),
    upgrade: &UPDATE_NODE_GROUP,
    back: NodeRollback::By(&UPDATE_NODE_GROUP),
    if_skipping: Some(general::MAY_REFUSE_TO_SKIP),
    if_below: Some(
        "#? **EKS refuses the step's version for a node group.** Give it the version that the control plane runs at that time.",
    ),
    // The API reference of EKS has such a rule, which was lifted in 2023.
    with_control_plane: Some(
        "#? {unless:lockstep}**EKS refuses because a node group is older than the control plane.** Plan again with {lockstep}.",
    ),
    if_patch: Some(
        "#! First check that [an AMI](https://docs.aws.amazon.com/eks/latest/userguide/eks-linux-ami-versions.html) has kubelet {to}: a node group gets the newest one for {minor}.
#! If none has, plan again with the patch that is offered.",
    ),
    if_labelled: Some(("eks.amazonaws.com/sourceLaunchTemplateId", LAUNCH_TEMPLATE)),
    ..BY_HAND
};

pub(crate) static OWN_NODES: NodeUpgrader = NodeUpgrader {
    name: "self-managed EKS nodes",
    nodes: &[IN_THE_CLOUD],
    keeps: KeptByUpgrade::Nothing,
    upgrade: &REPLACE_NODES,
    back: NodeRollback::By(&REPLACE_NODES),
    ..BY_HAND
};

pub(crate) static AUTO_MODE: NodeUpgrader = NodeUpgrader {
    name: "EKS Auto Mode",
    nodes: &[NodeCondition::LabelledAs(COMPUTE_TYPE, "auto")],
    has_own_patches: true,
    upgrade: &AWAIT_AUTO_MODE,
    condition: Some("auto-mode"),
    rollback_hours: AUTO_MODE_ROLLBACK_HOURS,
    back: NodeRollback::WithControlPlane { source: ROLLBACK },
    before_back: &[(
        ChecklistTopic::Own,
        "# **Keep Auto Mode running**: it [replaces its nodes](https://docs.aws.amazon.com/eks/latest/userguide/rollback-automode.html) in the rollback. A NodePool's budget of 0 for drift blocks that, and so does `karpenter.sh/do-not-disrupt` on a node.",
    )],
    ..AUTOMATIC
};

/// How long EKS lets Auto Mode take its nodes back, by default. The rollback then fails.
const AUTO_MODE_ROLLBACK_HOURS: usize = 12;

pub(crate) static FARGATE: NodeUpgrader = NodeUpgrader {
    name: "Fargate",
    nodes: &[NodeCondition::Fargate],
    takes_latest: true,
    has_own_patches: true,
    upgrade: &RESTART_ON_FARGATE,
    back: NodeRollback::WithControlPlane { source: ROLLBACK },
    ..BY_HAND
};

// The arguments of `aws` are those of the EKS API's description in botocore.
const NODE_GROUP_UPDATES: &str =
    "https://docs.aws.amazon.com/eks/latest/userguide/update-managed-node-group.html";

const CLUSTER_UPDATES: &str = "https://docs.aws.amazon.com/eks/latest/userguide/update-cluster.html";

const ROLLBACK: &str = "https://docs.aws.amazon.com/eks/latest/userguide/rollback-cluster.html";

// The waiters of `aws` also end before an update begins and after it fails, so they come after ours.
pub(crate) static UPGRADE: TaskTemplate = command_template(
    Rehearsal,
    CLUSTER_UPDATES,
    "{preflight}
aws eks update-cluster-version --name {cluster} --kubernetes-version {minor}{region}
{wait}
aws eks wait cluster-active --name {cluster}{region}",
)
.with_precautions(&Precautions {
    follow_up: Some(&UPDATE_ADD_ONS),
    ..NO_PRECAUTIONS
});

static UPDATE_ADD_ONS: TaskTemplate = instruction_template(
    CLUSTER_UPDATES,
    "# **Update the VPC CNI and CoreDNS** for {minor}, if the cluster has them as add-ons. EKS does not do that.",
)
.with_purpose(TaskPurpose::Chore);

static PATCH: TaskTemplate = instruction_template(
    "https://docs.aws.amazon.com/eks/latest/userguide/platform-versions.html",
    "# EKS patches its control plane by itself, with a new platform version. There is no command for that.
{wait}",
)
.with_scope(TaskScope::Nothing);

pub(crate) static UPDATE_NODE_GROUP: TaskTemplate = command_template(
    Rehearsal,
    NODE_GROUP_UPDATES,
    "aws eks update-nodegroup-version --cluster-name {cluster} --nodegroup-name {group} --kubernetes-version {minor}{region}
{wait}
aws eks wait nodegroup-active --cluster-name {cluster} --nodegroup-name {group}{region}
#? **`aws eks wait nodegroup-active` times out after 40 minutes.** The update continues. Repeat only that line.",
);

static NEW_NODE_GROUP: TaskTemplate = instruction_template(
    "https://docs.aws.amazon.com/eks/latest/userguide/al2023.html",
    general::NEW_POOL,
);

const LAUNCH_TEMPLATE: &str = "#? **EKS refuses `--kubernetes-version` for `{group}`.** Its launch template names an AMI. Put an AMI for that step's version into a new version of the template, and pass `--launch-template id={label},version=NUMBER` instead.";

pub(crate) static REPLACE_NODES: TaskTemplate = instruction_template(
    "https://docs.aws.amazon.com/eks/latest/userguide/update-workers.html",
    "# Create nodes from an AMI for {to} with the tool that made these, such as eksctl or Terraform: they have no label of a managed node group.
# Drain each old node before it is removed.
{wait}",
);

pub(crate) const LISTS_OTHERS: &str = "# It also lists the pods on the other Fargate nodes, because an earlier step has replaced these. Skip each pod whose node already runs {to} in `kubectl get nodes`.";

pub(crate) static RESTART_ON_FARGATE: TaskTemplate = command_template(
    Shell,
    CLUSTER_UPDATES,
    "# This lists the pods on these nodes with their owners, and changes nothing.
kubectl get pods --all-namespaces -o 'custom-columns=NAMESPACE:.metadata.namespace,POD:.metadata.name,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName' | grep -Fw -e NAMESPACE {node-patterns}
# Restart each workload on these nodes with `kubectl rollout restart`, one at a time, and let its rollout finish. A new Fargate pod gets a new node.
{wait}",
).with_special_procedure(SpecialProcedure::Fargate);

pub(crate) static AWAIT_AUTO_MODE: TaskTemplate = instruction_template(
    "https://docs.aws.amazon.com/eks/latest/userguide/auto-upgrade.html",
    "# EKS Auto Mode replaces these nodes by itself.
#? **Auto Mode's nodes stay.** Look for a disruption budget or a `karpenter.sh/do-not-disrupt` annotation that blocks them.
{wait}",
);

pub(crate) static UPDATE_ADD_ON: TaskTemplate = command_template(
    Rehearsal,
    "https://docs.aws.amazon.com/eks/latest/userguide/managing-kube-proxy.html",
    "#? **`aws eks update-addon` fails, because kube-proxy is not an EKS add-on.** Set the DaemonSet's image to the EKS build for that step's version, and run only `kubectl skew wait`.
aws eks update-addon --cluster-name {cluster} --addon-name kube-proxy --addon-version {add-on} --resolve-conflicts PRESERVE{region}
{wait}
aws eks wait addon-active --cluster-name {cluster} --addon-name kube-proxy{region}",
);

pub(crate) static ROLL_BACK: TaskTemplate = command_template(
    Shell,
    ROLLBACK,
    "# Read the insights again: one with the status ERROR or UNKNOWN blocks the rollback.
aws eks list-insights --cluster-name {cluster} --filter categories=ROLLBACK_READINESS{region}
# Then roll back the control plane.{if:auto-mode| Auto Mode first replaces its nodes, for which EKS allows 12 hours.}
#? {if:auto-mode}**Auto Mode's nodes do not go back.** Raise their NodePool's budget for drift, and look for a PDB or a `karpenter.sh/do-not-disrupt` annotation that blocks them. After 12 hours the rollback fails, and the nodes return to the newer version.
#? {if:auto-mode}**The wait for the rollback times out.** If `aws eks describe-update` shows that it still runs, repeat only the waits.
aws eks update-cluster-version --name {cluster} --kubernetes-version {minor}{region}
{wait}
aws eks wait cluster-active --name {cluster}{region}",
);

pub(crate) static FARGATE_STOP: TaskTemplate = instruction_template(
    ROLLBACK,
    "# Scale the Fargate workloads to zero now, or move them to other nodes. Stopped workloads are down until the end of this step.
# A new Fargate pod gets the control plane's version, so these nodes can only go back after the control plane.",
);

pub(crate) static FARGATE_START: TaskTemplate = instruction_template(
    ROLLBACK,
    "# Bring the Fargate workloads back.
{wait}",
);

pub(crate) static UPGRADE_ANYWHERE: TaskTemplate = instruction_template(
    "https://anywhere.eks.amazonaws.com/docs/clustermgmt/cluster-upgrades/",
    "# Upgrade the control plane to {to} with the tool that installed it. It runs on your own nodes, so `aws eks` does not manage it.
# {unless:patch}On EKS Anywhere, set `kubernetesVersion` in the cluster's spec to {minor}. That also replaces the worker groups without a version of their own.
{wait}",
);
