//! The form of a platform's file.

use std::ops::RangeInclusive;

use super::hazards::{EmbeddedEtcd, Hint, ImageEnd, Source};
use super::row::{Check, MinorNote, Procedure, Row};
use super::upgrader::Upgrader;
use super::{general, karpenter};

/// One platform. A file sets the fields in which it differs from [`MANAGED`] or [`SELF_MANAGED`].
#[derive(Clone, Copy, Debug)]
#[allow(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about a platform"
)]
pub(crate) struct Spec {
    /// The platform's name in JSON, and for `explain` and `--policy`.
    pub(crate) name: &'static str,
    /// The platform's name for people.
    pub(crate) title: &'static str,
    /// The markers, each of which shows the platform. The first that matches is named as the evidence.
    pub(crate) markers: &'static [Marker],
    /// Products that look like this platform and are upgraded in another way.
    pub(crate) variants: &'static [(Variant, &'static Spec)],
    /// The labels that name the platform's pools.
    pub(crate) pools: &'static [PoolLabel],
    /// Whether the platform only installs or upgrades clusters, whose skew limits are then those of their distribution.
    pub(crate) only_upgrades: bool,
    /// Whether a provider runs the control plane and its etcd.
    pub(crate) is_managed: bool,
    /// Whether a provider runs the control plane and etcd in those of the platform's clusters that have no control-plane
    /// node.
    pub(crate) may_be_managed: bool,
    /// Whether the platform's workers have the role of control-plane nodes.
    pub(crate) workers_have_master_role: bool,
    /// Whether the platform's servers run workloads, unless they have a taint.
    pub(crate) servers_take_pods: bool,
    /// The tool that owns the versions, in a variant that its labels show.
    pub(crate) owner: Option<&'static str>,

    /// The minor from which the platform offers every minor. Below it, the platform has only the even ones.
    pub(crate) every_minor_from: u16,
    /// The text between the patch and the number of a build, if the platform's builds can be ordered.
    pub(crate) build: Option<&'static str>,
    /// Whether the platform's commands take the suffix of a typed version.
    pub(crate) takes_suffix: bool,

    /// The code that the steps of this platform need, whichever rows they have.
    pub(crate) procedure: Procedure,
    /// The note for a step that passes over a minor which the platform does not offer, `{skipped}`.
    pub(crate) if_skipping: Option<&'static str>,
    /// How the control plane goes up by one minor.
    pub(crate) control_plane: &'static Row,
    /// The step for a patch, if only the provider can install one on the control plane.
    pub(crate) patches_itself: Option<&'static Row>,
    /// A minor, and the row that takes the place of `control_plane` in steps to the minors below it.
    pub(crate) control_plane_below: Option<(u16, &'static Row)>,
    /// More instructions for a control plane step, each with the minors to which the step must go.
    pub(crate) notes: &'static [(RangeInclusive<u16>, &'static str)],
    /// A caveat above the first upgrade of a server of this distribution, whichever tool does that, and also in a patch.
    pub(crate) server_warning: &'static str,
    /// The words of the platform's rows whose value the operator gives, unless the cluster shows it.
    pub(crate) asks: &'static [Asked],
    /// What a control plane step moves by itself. Each [`Upgrader`] says whether its nodes follow.
    pub(crate) habits: Habits,
    /// How the emulated version is raised.
    pub(crate) emulation: &'static Row,
    /// How a kube-proxy is updated in a step of its own.
    pub(crate) kube_proxy: KubeProxy,
    pub(crate) chosen_manager: Option<&'static ChosenManager>,
    /// Who upgrades the platform's nodes. The first that matches a node counts; other nodes are plain hosts.
    pub(crate) upgraders: &'static [&'static Upgrader],
    /// Who upgrades the nodes that Karpenter made.
    pub(crate) karpenter: &'static Upgrader,
    /// What the operator makes sure of before an upgrade.
    pub(crate) before: &'static [Check],
    /// Checkboxes before the steps, each for a plan that takes the control plane to its minor. They are only for what stops
    /// a step or does harm.
    pub(crate) before_minor: &'static [MinorNote],
    /// Checkboxes before the steps, each for a plan that takes the control plane or any node to its minor.
    pub(crate) before_any_host: &'static [MinorNote],
    /// The distribution's release notes, which are linked beside those of Kubernetes.
    pub(crate) release_notes: Option<ReleaseNotes>,
    /// What remains to do after an upgrade.
    pub(crate) afterwards: &'static [&'static str],
    pub(crate) ending: Option<Ending>,

    /// Whether the platform chooses the image of an upgraded node itself, so that today's says nothing about it, and the
    /// operator does not choose the runtime's version.
    pub(crate) picks_image: bool,
    /// Whether the platform's commands also give each host the container runtime for its new version.
    pub(crate) upgrades_runtime: bool,
    /// Whether the platform restarts nodes without a drain if the control plane has only one host.
    pub(crate) single_host_skips_drains: bool,
    pub(crate) image_ends: &'static [ImageEnd],
    pub(crate) embedded_etcd: &'static [EmbeddedEtcd],
    /// Whether each of the platform's own releases has one release of the distribution, so that the operator chooses no
    /// patch.
    pub(crate) picks_release: bool,
    /// Whether objects of the kind `ControlNode` show the platform's controllers.
    pub(crate) has_control_nodes: bool,
    /// What to look at on a control-plane host that lacks a static pod. `None` unless all such hosts run the same static
    /// pods.
    pub(crate) static_pods: Option<Hint>,
    /// How to stay on cgroup v1, if the platform's command refuses a host with cgroup v1 whose kubelet runs 1.34.
    pub(crate) refuses_cgroup_v1: Option<Hint>,
    /// What to do about a node with another operating system than the platform's own, if the platform's command fails with
    /// one.
    pub(crate) foreign_node_hint: Option<Hint>,
    /// The source that says that the platform upgrades a control plane only while every node is Ready.
    pub(crate) needs_ready_nodes: Option<Source>,
    /// What the platform does with a drain that a disruption budget holds, if it does not wait for ever.
    pub(crate) blocked_drain_hint: Option<Hint>,

    /// Whether the control plane can go back. A variant without one has that of its platform.
    pub(crate) way_back: Option<WayBack>,
    /// Whether the platform's makers stand behind its `way_back`. If not, no step promises it.
    pub(crate) supports_downgrade: bool,
    /// What the operator makes sure of before anything goes back.
    pub(crate) before_back: &'static [Check],
    /// The platform's own row that takes the control plane back, or `None` if only the general instruction is known.
    pub(crate) control_plane_back: Option<&'static Row>,
    /// The row that takes a single component of the control plane back.
    pub(crate) component_back: &'static Row,
}

impl PartialEq for Spec {
    fn eq(&self, other: &Self) -> bool {
        self.title == other.title
    }
}

impl Eq for Spec {}

/// A control plane on the operator's own machines, of which nothing more is known.
pub(super) const SELF_MANAGED: Spec = Spec {
    name: "",
    title: "Kubernetes",
    markers: &[],
    variants: &[],
    pools: &[],
    only_upgrades: false,
    is_managed: false,
    may_be_managed: false,
    workers_have_master_role: false,
    servers_take_pods: false,
    owner: None,
    every_minor_from: 0,
    build: None,
    takes_suffix: true,
    procedure: Procedure::TemplatesOnly,
    if_skipping: None,
    control_plane: &general::CONTROL_PLANE,
    patches_itself: None,
    control_plane_below: None,
    notes: &[],
    server_warning: "",
    asks: &[],
    habits: NO_HABITS,
    emulation: &general::EMULATION,
    kube_proxy: KubeProxy::OfPlatform,
    chosen_manager: None,
    upgraders: &[],
    karpenter: &karpenter::NODES,
    before: &[],
    before_minor: &[],
    before_any_host: &[],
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
pub(super) const MANAGED: Spec = Spec {
    is_managed: true,
    ..SELF_MANAGED
};

/// What shows a platform. A marker on nodes counts if at least half of them have it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Marker {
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
pub(crate) struct ChosenManager {
    /// The known paths of the images that the platform would choose.
    pub(crate) images: &'static [&'static str],
    /// What to do if the cloud-controller-manager is out of policy.
    pub(crate) remedy: &'static str,
    /// What the operator makes sure of before an upgrade.
    pub(crate) before: &'static str,
    /// The number of minors behind the control plane from which an image counts as pinned by its owner, because the
    /// platform chooses none so old.
    pub(crate) pinned_from: u16,
    /// An instruction for the steps of a pinned cloud-controller-manager.
    pub(crate) if_pinned: &'static str,
}

/// A value that the operator gives.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Asked {
    /// A command refers to the value as `{word}`.
    pub(crate) word: &'static str,
    /// The shell variable that stands for the value. With `{minor}` in this name, each minor version has its own.
    pub(crate) variable: &'static str,
    /// What to set the variable to, as a template.
    pub(crate) meaning: &'static str,
}

/// Where a distribution publishes what changes in a minor.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ReleaseNotes {
    /// The name of the distribution that publishes the notes. Under Rancher, that is not the platform's title.
    pub(crate) of: &'static str,
    /// The address, with `{to}` if each minor has its own page.
    pub(crate) url: &'static str,
}

/// What remains to do after the control plane has moved.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ending {
    /// The row for a runbook without steps, because the control plane has moved already.
    pub(crate) reached: &'static Row,
    /// The row for a plan in which some nodes stay behind.
    pub(crate) unfinished: &'static Row,
    /// The row for a plan in which all nodes follow, to `finished_from` or a later minor.
    pub(crate) finished: &'static Row,
    pub(crate) finished_from: u16,
}

/// What tells a variant from its platform.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Variant {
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
    /// The label of a pool that another tool made, and that the platform does not know.
    Foreign(&'static str),
    /// An annotation in place of a label.
    Annotation(&'static str),
}

/// What a platform does by itself when its control plane is upgraded, and what it asks of node upgrades.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(
    clippy::struct_excessive_bools,
    reason = "each is a separate fact about a platform"
)]
pub(crate) struct Habits {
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
    pub(crate) lagging_workers: Option<Loss>,
    /// Whether managers that lag are mended by repeating the upgrade, which also moves kube-proxy.
    pub(crate) is_finished_by_repeating: bool,
    /// Whether one command sets the version of the whole cluster, and so would take a newer component back.
    pub(crate) sets_one_version: bool,
    pub(crate) source: &'static str,
}

/// When a plan lets all nodes follow each control plane upgrade.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lockstep {
    OnRequest,
    /// The nodes follow unless the operator asks for another plan, because the platform's guide does so. The nodes may stay
    /// behind, so `--verify` needs them only with `--finish-nodes`.
    ByDefault,
    /// The nodes follow by default, and the upgrade is not finished without the nodes: they are also in the goal of
    /// `--verify`, and of `--lockstep=false`.
    Needed,
}

/// What a worker loses if it lags.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Loss {
    /// A worker that is two minors behind must be replaced.
    InPlaceUpgrade,
    /// No machine is created or repaired.
    Scaling,
    /// A node that is two minors behind must be upgraded by hand. That holds for control-plane nodes too.
    Talosctl,
    /// An agent that is two minors behind skips one in its upgrade, against the vendor's advice.
    SingleMinors,
}

pub(super) const NO_HABITS: Habits = Habits {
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

/// The habit of updating the DaemonSet `kube-proxy` with the control plane.
pub(super) const fn updates_kube_proxy(source: &'static str) -> Habits {
    Habits {
        kube_proxies: &["kube-proxy"],
        source,
        ..NO_HABITS
    }
}

/// How the operator updates a kube-proxy workload.
#[derive(Clone, Copy, Debug)]
pub(crate) enum KubeProxy {
    /// The operator sets the workload's image.
    Image,
    /// The platform would undo a change of the image, and no better way is known.
    OfPlatform,
    /// This row moves the DaemonSet `kube-proxy`, in both directions. Any other workload gets a new image.
    AddOn(&'static Row),
    /// This row updates every kube-proxy workload.
    All(&'static Row),
    /// This row updates the DaemonSet `kube-proxy`, but can only take it to the control plane's minor.
    ToControlPlane(&'static Row),
    /// Each pool has a DaemonSet for each version, which changes with the pool's nodes.
    WithPool,
}

/// Whether a platform takes its control plane back by one minor. It holds only documented facts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WayBack {
    /// The name of the platform in sentences about a rollback.
    pub name: &'static str,
    pub offered: Offered,
    /// The conditions of a rollback, in a sentence without a full stop.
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

/// The way back of a platform whose page on upgrades, `source`, says nothing of going back.
pub(super) const fn undocumented_way_back(name: &'static str, source: &'static str) -> WayBack {
    WayBack {
        name,
        offered: Offered::Unknown,
        terms: "no documented rollback was found; the source describes only upgrades",
        source,
        date: "2026-12-01",
    }
}
