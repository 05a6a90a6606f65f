//! The form of a platform's file.

use std::ops::RangeInclusive;

use super::hazards::{EmbeddedEtcd, ImageEndOfSupport, Source, SourcedHint};
use super::template::{ChecklistItem, MinorNote, SpecialProcedure, TaskTemplate};
use super::upgrader::NodeUpgrader;
use super::{general, karpenter};

/// All that is known of one platform: how it is recognised, upgraded and rolled back. Each platform sets only the fields in
/// which it differs from [`MANAGED`] or [`SELF_MANAGED`].
#[derive(Clone, Copy, Debug)]
#[allow(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about a platform"
)]
pub(crate) struct PlatformSpec {
    /// The platform's name in JSON, and for `explain` and `--policy`.
    pub(crate) name: &'static str,
    /// The platform's name for people.
    pub(crate) title: &'static str,
    /// The markers, each of which shows the platform. The first that matches is named as the evidence.
    pub(crate) markers: &'static [PlatformMarker],
    /// Products that look like this platform and are upgraded in another way.
    pub(crate) variants: &'static [(VariantMarker, &'static PlatformSpec)],
    /// The labels that name the platform's pools.
    pub(crate) pools: &'static [PoolLabel],
    /// Whether the platform only installs or upgrades clusters, whose skew limits are then those of their distribution.
    pub(crate) only_upgrades: bool,
    /// Whether the platform's commands install the version that they are given, even on a node that is then newer than the
    /// kube-apiservers.
    pub(crate) installs_any_version: bool,
    /// Whether a provider runs the control plane and its etcd.
    pub(crate) is_managed: bool,
    /// Whether a provider runs the control plane and etcd in those of the platform's clusters that have no control-plane
    /// node.
    pub(crate) may_be_managed: bool,
    /// Whether the platform's workers have the role of control-plane nodes.
    pub(crate) workers_have_master_role: bool,
    /// Whether the platform's servers run workloads, unless they have a taint.
    pub(crate) servers_take_pods: bool,
    /// The tool that manages the cluster's versions, such as eksctl, in a variant of a platform whose node labels show that
    /// tool.
    pub(crate) owner: Option<&'static str>,

    /// The minor from which the platform offers every minor. Below it, the platform has only the even ones.
    pub(crate) every_minor_from: u16,
    /// The text between the patch and the build number in a version, such as `-gke.`, if the platform's builds can be
    /// ordered.
    pub(crate) build: Option<&'static str>,
    /// Whether the platform's commands accept a version with a suffix, such as a build or a pre-release that `--target`
    /// names.
    pub(crate) takes_suffix: bool,

    /// The platform-specific code in `advice` that the steps of this platform need, whichever templates they use.
    pub(crate) procedure: SpecialProcedure,
    /// The note for a step that passes over a minor which the platform does not offer, `{skipped}`.
    pub(crate) if_skipping: Option<&'static str>,
    /// The command that lists the versions on offer, on a platform that may offer only one beyond the next minor.
    pub(crate) lists_upgrades: Option<&'static str>,
    /// The task template that upgrades the control plane by one minor.
    pub(crate) control_plane: &'static TaskTemplate,
    /// The task template for a patch of the control plane, if only the provider can install one.
    pub(crate) patches_itself: Option<&'static TaskTemplate>,
    /// A minor, and the task template that is used in place of `control_plane` for upgrades to the minors below it.
    pub(crate) control_plane_below: Option<(u16, &'static TaskTemplate)>,
    /// More instructions for a control plane upgrade, each with the range of target minors to which it applies.
    pub(crate) notes: &'static [(RangeInclusive<u16>, &'static str)],
    /// A caveat above the first upgrade of a server of this distribution, whichever tool does that, and also in a patch.
    pub(crate) server_warning: &'static str,
    /// The placeholders in the platform's templates that the operator fills through shell variables, unless the cluster
    /// shows their values.
    pub(crate) asks: &'static [OperatorInput],
    /// What a control plane step moves by itself. Each [`NodeUpgrader`] says whether its nodes follow.
    pub(crate) habits: UpgradeBehaviour,
    /// The task template that raises the Kubernetes version that the control plane emulates.
    pub(crate) emulation: &'static TaskTemplate,
    /// How a kube-proxy is updated in a step of its own.
    pub(crate) kube_proxy: KubeProxyUpdate,
    pub(crate) chosen_manager: Option<&'static PlatformCloudManager>,
    /// The ways in which the platform's nodes are upgraded. The first that matches a node counts; other nodes are drained
    /// and upgraded by hand.
    pub(crate) upgraders: &'static [&'static NodeUpgrader],
    /// Who upgrades the nodes that Karpenter made.
    pub(crate) karpenter: &'static NodeUpgrader,
    /// What the operator makes sure of before an upgrade.
    pub(crate) before: &'static [ChecklistItem],
    /// Checkboxes for "Before you start", each printed if the plan takes the control plane to the note's minor. They are
    /// only for what stops a step or does harm.
    pub(crate) before_minor: &'static [MinorNote],
    /// Checkboxes for "Before you start", each printed if the plan takes the control plane or any node to the note's minor.
    pub(crate) before_any_host: &'static [MinorNote],
    /// The backup from which the distribution can be restored.
    pub(crate) backup: Backup,
    /// The distribution's release notes, which are linked beside those of Kubernetes.
    pub(crate) release_notes: Option<ReleaseNotes>,
    /// What remains to do after an upgrade.
    pub(crate) afterwards: &'static [&'static str],
    pub(crate) ending: Option<FinalTasks>,

    /// Whether the platform chooses the image of an upgraded node itself, so that today's says nothing about it, and the
    /// operator does not choose the runtime's version.
    pub(crate) picks_image: bool,
    /// Whether the platform's commands also give each host the container runtime for its new version.
    pub(crate) upgrades_runtime: bool,
    /// Whether the platform restarts nodes without a drain if the control plane has only one host.
    pub(crate) single_host_skips_drains: bool,
    pub(crate) image_ends: &'static [ImageEndOfSupport],
    pub(crate) embedded_etcd: &'static [EmbeddedEtcd],
    /// Whether the platform's own version fixes which release of the distribution it installs, as with Harvester, so that
    /// the operator chooses no patch.
    pub(crate) picks_release: bool,
    /// Whether objects of the kind `ControlNode` show the platform's controllers.
    pub(crate) has_control_nodes: bool,
    /// Where to look for the cause when a control plane node lacks a static pod. `None` unless all such nodes run the same
    /// static pods.
    pub(crate) static_pods: Option<SourcedHint>,
    /// How to stay on cgroup v1, if the platform's command refuses a host with cgroup v1 whose kubelet runs 1.34.
    pub(crate) refuses_cgroup_v1: Option<SourcedHint>,
    /// What to do about a node with another operating system than the platform's own, if the platform's command fails with
    /// one.
    pub(crate) foreign_node_hint: Option<SourcedHint>,
    /// If the platform upgrades a control plane only while every node is Ready: where that is documented.
    pub(crate) needs_ready_nodes: Option<Source>,
    /// What the platform does with a drain that a disruption budget holds, if it does not wait for ever.
    pub(crate) blocked_drain_hint: Option<SourcedHint>,

    /// Whether and on which terms the control plane can be rolled back. A variant with `None` has the terms of its platform.
    pub(crate) way_back: Option<WayBack>,
    /// Whether the platform's makers support the rollback that `way_back` describes. If not, no step promises one.
    pub(crate) supports_downgrade: bool,
    /// What the operator makes sure of before a rollback.
    pub(crate) before_back: &'static [ChecklistItem],
    /// The platform's own task template for a rollback of the control plane, or `None` if only the general instruction is
    /// known.
    pub(crate) control_plane_back: Option<&'static TaskTemplate>,
    /// The task template that downgrades a single component of the control plane.
    pub(crate) component_back: &'static TaskTemplate,
}

impl PlatformSpec {
    /// Whether a worker that is two or more minors behind its new version is replaced, and not upgraded in place.
    pub(crate) fn replaces_lagging_workers(&self) -> bool {
        self.habits.lagging_workers == Some(LostWhenLagging::InPlaceUpgrade)
    }
}

impl PartialEq for PlatformSpec {
    fn eq(&self, other: &Self) -> bool {
        self.title == other.title
    }
}

impl Eq for PlatformSpec {}

/// A control plane on the operator's own machines, of which nothing more is known.
pub(super) const SELF_MANAGED: PlatformSpec = PlatformSpec {
    name: "",
    title: "Kubernetes",
    markers: &[],
    variants: &[],
    pools: &[],
    only_upgrades: false,
    installs_any_version: false,
    is_managed: false,
    may_be_managed: false,
    workers_have_master_role: false,
    servers_take_pods: false,
    owner: None,
    every_minor_from: 0,
    build: None,
    takes_suffix: true,
    procedure: SpecialProcedure::TemplatesOnly,
    if_skipping: None,
    lists_upgrades: None,
    control_plane: &general::CONTROL_PLANE,
    patches_itself: None,
    control_plane_below: None,
    notes: &[],
    server_warning: "",
    asks: &[],
    habits: NO_HABITS,
    emulation: &general::EMULATION,
    kube_proxy: KubeProxyUpdate::OfPlatform,
    chosen_manager: None,
    upgraders: &[],
    karpenter: &karpenter::NODES,
    before: &[],
    before_minor: &[],
    before_any_host: &[],
    backup: general::BACKUP,
    release_notes: None,
    afterwards: &[],
    ending: None,
    picks_image: false,
    upgrades_runtime: false,
    single_host_skips_drains: false,
    image_ends: &[],
    embedded_etcd: &[],
    picks_release: false,
    has_control_nodes: false,
    static_pods: None,
    refuses_cgroup_v1: None,
    foreign_node_hint: None,
    needs_ready_nodes: None,
    blocked_drain_hint: None,
    way_back: None,
    supports_downgrade: true,
    before_back: &[],
    control_plane_back: None,
    component_back: &general::COMPONENT,
};

/// The range of minors for a note that holds in every control plane step.
pub(super) const EVERY_MINOR: RangeInclusive<u16> = 0..=u16::MAX;

/// A control plane that a provider runs.
pub(super) const MANAGED: PlatformSpec = PlatformSpec {
    is_managed: true,
    ..SELF_MANAGED
};

/// What shows a platform. A marker on nodes counts if at least half of them have it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PlatformMarker {
    /// The version of the server or of the kubelets contains this text.
    Version(&'static str),
    /// The version of the server or of the kubelets ends in a commit hash, as in `v1.29.6+aadf0a5`.
    CommitHash,
    /// A node has all of these labels.
    Labels(&'static [&'static str]),
    /// Any one node has this label, which the platform gives only to its control plane.
    ServerLabel(&'static [&'static str; 1]),
    /// A node has this annotation and not the label `unless`.
    Annotation {
        key: &'static str,
        unless: Option<&'static str>,
    },
    /// A kube-apiserver pod has this annotation.
    ApiserverAnnotation(&'static str),
    /// The name of a node's operating system begins with this text.
    OsImage(&'static str),
}

/// A cloud-controller-manager whose version the platform chooses, unless its owner has pinned one.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct PlatformCloudManager {
    /// The known paths of the images that the platform would choose.
    pub(crate) images: &'static [&'static str],
    /// What to do if the cloud-controller-manager is out of policy.
    pub(crate) remedy: &'static str,
    /// What the operator makes sure of before an upgrade.
    pub(crate) before: &'static str,
    /// An image that is at least this many minors behind the control plane counts as pinned by the cluster's owner, because
    /// the platform chooses none so old.
    pub(crate) pinned_from: u16,
    /// An extra instruction for a step that upgrades the cloud-controller-manager, if the cluster's owner has pinned its
    /// version.
    pub(crate) if_pinned: &'static str,
}

/// A value in a platform's commands, such as the cluster's name, that the operator gives in a shell variable.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OperatorInput {
    /// The name of the placeholder that stands for the value in a template, such as `cluster` for `{cluster}`.
    pub(crate) word: &'static str,
    /// The shell variable that stands for the value. With `{minor}` in this name, each minor version has its own.
    pub(crate) variable: &'static str,
    /// The text that tells the operator what to set the shell variable to. It may have placeholders.
    pub(crate) meaning: &'static str,
}

/// How to back up a distribution's control plane so that it can be restored.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Backup {
    /// The instructions below "Back up etcd": the command, and what else a restore needs.
    pub(crate) how: &'static str,
    /// The address of the vendor's procedure; empty if there is none.
    pub(crate) source: &'static str,
    pub(crate) datastore: Datastore,
    /// Whether the backup is a file on a server, which the operator must copy elsewhere.
    pub(crate) is_on_server: bool,
}

/// What shows whether a distribution keeps its data in etcd.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Datastore {
    AlwaysEtcd,
    /// Its servers have the role `etcd` exactly if it does.
    ShownByRole,
    /// Pods of etcd can show that it does, and nothing shows that it does not.
    NotShown,
}

/// Where a distribution publishes what changes in a minor.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ReleaseNotes {
    /// The name of the distribution that publishes the notes. Under Rancher, that is not the platform's title.
    pub(crate) of: &'static str,
    /// The URL of the release notes, with the placeholder `{to}` for the minor if each minor has its own page.
    pub(crate) url: &'static str,
}

/// The platform's last tasks after a control plane upgrade, which depend on whether all nodes have been upgraded too.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FinalTasks {
    /// The task template for a runbook without steps, because the control plane runs the target already.
    pub(crate) reached: &'static TaskTemplate,
    /// The task template for a plan that leaves some nodes at an older version.
    pub(crate) unfinished: &'static TaskTemplate,
    /// The task template for a plan that upgrades all nodes too, to the minor `finished_from` or a later one.
    pub(crate) finished: &'static TaskTemplate,
    pub(crate) finished_from: u16,
}

/// What shows that a cluster runs a variant of its platform, such as Kubespray on top of kubeadm.
#[derive(Clone, Copy, Debug)]
pub(crate) enum VariantMarker {
    /// Any node has this label.
    Label(&'static str),
    /// A kube-apiserver runs as a pod of the cluster.
    OwnApiservers,
    /// A kube-apiserver pod has this argument.
    ApiserverArgument(&'static str),
}

/// A label whose value is the name of a node's pool.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PoolLabel {
    /// The label of a managed node group, whose nodes all run one version.
    Group(&'static str),
    /// The label of a pool whose nodes may differ in their versions.
    Pool(&'static str),
    /// The label of a pool that a tool such as Karpenter or eksctl made, and that the platform's own API does not know.
    Foreign(&'static str),
    /// The key of a node annotation that names the pool, in place of a label.
    Annotation(&'static str),
}

/// What a platform does by itself when its control plane is upgraded, and what it asks of node upgrades.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about a platform"
)]
pub(crate) struct UpgradeBehaviour {
    /// The DaemonSets in kube-system that the platform updates at the end of a control plane step.
    pub(crate) kube_proxies: &'static [&'static str],
    /// Whether a control plane step itself replaces every node.
    pub(crate) moves_nodes: bool,
    /// Whether nodes go up by one minor at a time.
    pub(crate) one_minor_a_roll: bool,
    /// Whether older nodes are allowed only while an upgrade is running.
    pub(crate) lag_only_under_way: bool,
    pub(crate) lockstep: Lockstep,
    /// What workers lose while they are behind the control plane.
    pub(crate) lagging_workers: Option<LostWhenLagging>,
    /// Whether repeating the upgrade command brings a lagging kube-controller-manager or kube-scheduler up to date. That
    /// also updates kube-proxy.
    pub(crate) is_finished_by_repeating: bool,
    /// Whether one command sets the version of the whole cluster, and so would downgrade a newer component.
    pub(crate) sets_one_version: bool,
    pub(crate) source: &'static str,
}

impl UpgradeBehaviour {
    /// Whether the platform's own procedure is to upgrade all nodes after every control plane upgrade.
    pub(crate) fn is_lockstep_usual(&self) -> bool {
        self.lockstep != Lockstep::OnRequest
    }
}

/// When a plan lets all nodes follow each control plane upgrade.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lockstep {
    OnRequest,
    /// By default, all nodes are upgraded after each control plane upgrade, as in the platform's guide. With
    /// `--lockstep=false` they may stay behind.
    ByDefault,
    /// By default, all nodes are upgraded after each control plane upgrade. They must reach the target also with
    /// `--lockstep=false`.
    Needed,
}

/// What no longer works for a worker while it is behind the control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LostWhenLagging {
    /// A worker that is two minors behind can no longer be upgraded in place, and must be replaced.
    InPlaceUpgrade,
    /// Workers can no longer be scaled up or repaired: no worker machine is created while they are behind the control plane.
    Scaling,
    /// A node that is two minors behind can no longer be upgraded with talosctl, only by hand. That holds for control plane
    /// nodes too.
    Talosctl,
    /// A k3s or RKE2 agent that is two minors behind can no longer be upgraded by one minor at a time. It skips one, against
    /// the vendor's advice.
    SingleMinors,
}

pub(super) const NO_HABITS: UpgradeBehaviour = UpgradeBehaviour {
    kube_proxies: &[],
    moves_nodes: false,
    one_minor_a_roll: false,
    lag_only_under_way: false,
    lockstep: Lockstep::OnRequest,
    lagging_workers: None,
    is_finished_by_repeating: false,
    sets_one_version: false,
    source: "",
};

/// The behaviour of a platform that updates the DaemonSet `kube-proxy` with the control plane.
pub(super) const fn behaviour_that_updates_kube_proxy(source: &'static str) -> UpgradeBehaviour {
    UpgradeBehaviour {
        kube_proxies: &["kube-proxy"],
        source,
        ..NO_HABITS
    }
}

/// How the operator updates a kube-proxy workload.
#[derive(Clone, Copy, Debug)]
pub(crate) enum KubeProxyUpdate {
    /// The operator sets the workload's image.
    Image,
    /// The platform manages kube-proxy and would undo a change of its image, and no command to update it is known.
    OfPlatform,
    /// This task template upgrades or downgrades the DaemonSet `kube-proxy`, as an add-on. Any other workload gets a new
    /// image.
    AddOn(&'static TaskTemplate),
    /// This task template updates every kube-proxy workload.
    All(&'static TaskTemplate),
    /// This task template updates the DaemonSet `kube-proxy`, but can only take it to the control plane's minor.
    ToControlPlane(&'static TaskTemplate),
    /// Each pool has a DaemonSet for each version, which changes with the pool's nodes.
    WithPool,
}

/// Whether a platform takes its control plane back by one minor. It holds only documented facts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WayBack {
    /// The name of the platform in sentences about a rollback.
    pub name: &'static str,
    pub offered: Offered,
    /// The conditions of a rollback, in a sentence without a full stop. Semicolons separate them.
    pub terms: &'static str,
    pub source: &'static str,
    /// When the source was read or written.
    pub date: &'static str,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Offered {
    Yes,
    /// A rollback is offered only while the kube-apiservers emulate the older minor.
    WhileEmulated,
    No,
    /// No documentation about a rollback is known.
    Unknown,
}

/// The rollback facts of a platform whose page on upgrades, `source`, does not mention a rollback.
pub(super) const fn undocumented_rollback(platform_name: &'static str, source: &'static str) -> WayBack {
    WayBack {
        name: platform_name,
        offered: Offered::Unknown,
        terms: "no documented rollback was found; the source describes only upgrades",
        source,
        date: "2026-12-01",
    }
}
