//! k0s.

use super::general;
use super::hazards::{ETCD_3_6, EmbeddedEtcd, Source, SourcedHint};
use super::limits::{PlatformLimits, kubelet_limit};
use super::spec::{
    Backup, Datastore, KubeProxyUpdate, NO_HABITS, Offered, OperatorInput, PlatformMarker, PlatformSpec,
    ReleaseNotes, SELF_MANAGED, UpgradeBehaviour, WayBack,
};
use super::template::Tested::Shell;
use super::template::{
    AFTER_BACKUP, MinorNote, Precautions, SpecialProcedure, TaskScope, TaskTemplate, command_template,
    instruction_template,
};
use super::upgrader::{AUTOMATIC, KeptByUpgrade, LINUX, NodeCondition, NodeUpgrader};

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "k0s",
    title: "k0s",
    installs_any_version: true,
    build: Some("+k0s."),
    markers: &[PlatformMarker::Version("+k0s"), PlatformMarker::Version("-k0s")],
    procedure: SpecialProcedure::K0s,
    control_plane: &APPLY,
    notes: &[general::ETCD_3_6],
    habits: UpgradeBehaviour {
        kube_proxies: &["kube-proxy", "kube-proxy-windows"],
        one_minor_a_roll: true,
        lag_only_under_way: true,
        sets_one_version: true,
        source: "https://docs.k0sproject.io/stable/version-skew-policy/",
        ..NO_HABITS
    },
    asks: &[OperatorInput {
        word: "k0sctl-config",
        variable: "K0SCTL_CONFIG",
        meaning: "the path of this cluster's `k0sctl.yaml`",
    }],
    kube_proxy: KubeProxyUpdate::All(&UNPIN),
    upgraders: &[&NODES],
    before_any_host: &[
        general::RESTARTS_CONTAINERS,
        MinorNote::new(36, CONTAINERD_2),
        MinorNote::new(36, DUAL_STACK),
    ],
    has_control_nodes: true,
    embedded_etcd: &ETCD,
    blocked_drain_hint: Some(SourcedHint {
        text: "By default k0sctl waits for five minutes, and then fails. Before 0.34, it first upgrades the worker undrained.",
        source: Source {
            url: "https://github.com/k0sproject/k0sctl/blob/main/phase/upgrade_workers.go",
            date: "2027-01-03",
        },
    }),
    release_notes: Some(ReleaseNotes {
        of: "k0s",
        url: "https://github.com/k0sproject/k0s/releases",
    }),
    way_back: Some(WayBack {
        name: "k0s",
        offered: Offered::No,
        terms: "k0sctl refuses a downgrade",
        source: "https://github.com/k0sproject/k0sctl/blob/main/phase/validate_facts.go",
        date: "2026-12-28",
    }),
    backup: BACKUP,
    ..SELF_MANAGED
};

const BACKUP: Backup = Backup {
    how: "# Run `k0sctl backup`, or `k0s backup --save-path=DIR` on a controller. A restore needs that archive, which also has the certificates. It leaves out an external database, which has its own tools.",
    source: "https://docs.k0sproject.io/stable/backup/",
    datastore: Datastore::NotShown,
    is_on_server: true,
};

const CONTAINERD_2: &str = "# **Check containerd's configuration.** k0s 1.36 does not start on a node with `version = 2` or the table `io.containerd.grpc.v1.cri` in a file `/etc/k0s/containerd.d/*.toml`.
# With such files, upgrade to 1.36 manually, and convert each node's files to [the new form](https://docs.k0sproject.io/stable/runtime/#k0s-managed-dynamic-runtime-configuration) while k0s is stopped on it. Do not convert them earlier: 1.35 ignores the new form.";

const DUAL_STACK: &str = "# **If the cluster is dual-stack**, set `cluster-cidr` in `spec.controllerManager.extraArgs` to both pod ranges, in the order of the nodes' `spec.podCIDRs`.
# Set it in each controller's configuration, and in `spec.k0s.config` if you use k0sctl. With dynamic configuration, set it in the ClusterConfig.
# Otherwise kube-controller-manager may not start with k0s 1.36, unless your release has fixed [this issue](https://github.com/k0sproject/k0s/issues/7927).";

/// The upgrades of k0s's own etcd that need a patch first. Every release of 1.36 is ready for etcd 3.7.
static ETCD: [EmbeddedEtcd; 1] = [EmbeddedEtcd {
    upgrade: &ETCD_3_6,
    backported: None,
    first: &["v1.32.12+k0s.1", "v1.33.8+k0s.1"],
    source: Source {
        url: "https://github.com/k0sproject/k0s/blob/v1.33.8+k0s.1/embedded-bins/Makefile.variables",
        date: "2026-12-28",
    },
}];

/// The beginning of the names of k0smotron's controllers.
pub(crate) const K0SMOTRON_PREFIX: &str = "kmc-";

/// Whether a controller is a pod `kmc-CLUSTER-N` of k0smotron, whose etcd runs apart, with an image of its own.
/// <https://github.com/k0sproject/k0smotron/blob/main/docs/update/hcp-autopilot.md>
pub(crate) fn is_k0smotron_controller(name: &str) -> bool {
    let ending = name
        .strip_prefix(K0SMOTRON_PREFIX)
        .and_then(|it| it.rsplit_once('-'));
    ending.is_some_and(|(_, ordinal)| ordinal.parse::<u32>().is_ok())
}

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "k0s",
    title: "k0s",
    source: "https://github.com/k0sproject/k0s/pull/8195",
    date: "2026-08-28",
    note: "a worker may be one minor behind its controllers, while an upgrade is under way",
    rows: &[kubelet_limit(
        1,
        "https://github.com/k0sproject/k0s/pull/8195",
        "2026-08-28",
    )],
};

static NODES: NodeUpgrader = NodeUpgrader {
    name: "k0sctl",
    nodes: &[LINUX, NodeCondition::Built("k0s")],
    keeps: KeptByUpgrade::Node,
    upgrade: &APPLY,
    stranded: Some(&STRANDED),
    ..AUTOMATIC
};

// What `apply` does is that of github.com/k0sproject/k0sctl: action/apply.go, and `spec.options.drain` in its README.
// Before 0.34, in phase/upgrade_workers.go, `ParallelEach` runs a worker's later functions even after an error.
const UPGRADES: &str = "https://docs.k0sproject.io/stable/upgrade/";

static APPLIES_CONFIGURATION: Precautions = Precautions {
    warning: "#! `k0sctl apply` overwrites the controllers' configuration with `spec.k0s.config`, reinstalls hosts whose flags differ, installs hosts without k0s, and resets those marked `reset`.",
    previews: &[&DRY_RUN],
    ..AFTER_BACKUP
};

static DRY_RUN: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "# **Check what k0sctl will change.**
# In your k0sctl configuration, set `spec.k0s.version` to {a-release}.
# This upgrades nothing. If it shows other changes than the version, update that configuration first.
k0sctl apply --config {k0sctl-config} --dry-run",
)
.marked_as_dry_run_or_diff();

pub(crate) static APPLY: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "# With `spec.k0s.version` at {a-release}, k0sctl upgrades every controller, then every worker in its file.
#! It drains workers, but not a controller that is also a worker:
#! - A drain deletes `emptyDir` data and pods without a controller. To prevent that, set `deleteEmptyDirData` and `force` to `false` in `spec.options.drain` (k0sctl 0.27.1 or newer). A drain then fails at such pods, including k0s's metrics-server.
#! - By default a drain fails after five minutes. After any failed drain, k0sctl stops with an error. Before 0.34, it first upgrades that worker undrained.
#? **kube-proxy stays behind, and the wait does not end.** Check whether `spec.images.kubeproxy` in the k0s configuration [pins an image](https://docs.k0sproject.io/stable/configuration/#specimages).
#! Without k0sctl, upgrade manually, one controller at a time and then the workers: drain, `k0s stop`, replace the binary, `k0s start`, uncordon. {if:preflight|Run only the `kubectl skew` lines before and after that}{unless:preflight|Then run only the wait}. Autopilot also works, but always deletes `emptyDir` data and pods without a controller.
{preflight}
k0sctl apply --config {k0sctl-config}
{wait}",
)
.with_scope(TaskScope::AllNodes)
.with_precautions(&APPLIES_CONFIGURATION).with_special_procedure(SpecialProcedure::K0s);

static STRANDED: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "#! Do not use k0sctl for this step: it installs only the controllers' version, and a k0s worker should not skip a minor version.
# Only when the commands have drained a node and print `Upgrade NODE now`, upgrade it from a second terminal.
# Run `sudo k0s stop` there, replace the k0s binary with {a-release}, and run `sudo k0s start`.
kubectl drain {node} --ignore-daemonsets
echo Upgrade {node} now.
{wait} --fail-on-newer
kubectl uncordon {node}",
)
.with_scope(TaskScope::DrainedHosts);

pub(crate) static UNPIN: TaskTemplate = instruction_template(
    "https://docs.k0sproject.io/stable/configuration/#specimages",
    "# k0s manages kube-proxy and would undo a change of its image. It stays behind if `spec.images.kubeproxy` in the k0s configuration pins a version, which k0s may have written by itself with dynamic configuration.
# Set that version to {a-release}. Remove the pin before the next upgrade of the control plane, so that kube-proxy follows it.
{wait}",
);

pub(crate) const LEFT_OUT: &str = "#! An earlier upgrade has not reached {hosts}. Make sure that your k0sctl configuration lists every controller and worker.";

/// The note to uncordon workers that were newer than the control plane as soon as the controllers are upgraded, because
/// k0sctl then drains the other workers. In its action/apply.go, `UpgradeWorkers` follows `UpgradeControllers` without a
/// pause.
pub(crate) const DRAINS_AT_ONCE: &str = "# k0sctl drains the other workers as soon as all controllers run {minor}. If their pods need the capacity, uncordon these nodes at that moment, from a second terminal: {too-new}.
# Leave out each that is not Ready, or that you cordoned for another reason than its version.";

pub(crate) const SKIPS: &str = "# `k0sctl apply` would make {skipping} skip a minor version, which a k0s worker should not do.
# First upgrade each worker below {previous} manually, through every minor version in between that the controllers have run. Leave out a version for which `kube-system` has no ConfigMap such as {config-maps}: the worker would not start.";

/// The warning for a worker's step to a minor below the controllers', also on Windows.
/// See pkg/component/worker/config/loader.go in github.com/k0sproject/k0s.
pub(crate) const WORKER_CONFIG: &str = "# Before the drain, check that `kube-system` has the ConfigMap of the worker's profile for {minor}, such as {config-maps}. Only a controller of {minor} writes it, and a worker of {minor} does not start without it.
# If it is missing, as when the controllers skipped {minor}, leave this step out.";
