//! Talos Linux. `advice::talos` chooses between the templates for its kubelets.

use super::general;
use super::hazards::{Source, SourcedHint, SystemSupport};
use super::spec::{
    Backup, Datastore, KubeProxyUpdate, Lockstep, LostWhenLagging, Offered, OperatorInput, PlatformMarker,
    PlatformSpec, SELF_MANAGED, UpgradeBehaviour, WayBack, behaviour_that_updates_kube_proxy,
};
use super::template::Tested::Shell;
use super::template::{
    AFTER_BACKUP, ChecklistTopic, Precautions, SpecialProcedure, TaskScope, TaskTemplate, command_template,
};
use super::upgrader::{BY_HAND, KeptByUpgrade, LINUX, NodeUpgrader};
use crate::inventory::Inventory;

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "talos",
    title: "Talos",
    installs_any_version: true,
    markers: &[PlatformMarker::OsImage("Talos")],
    only_upgrades: true,
    control_plane: &UPGRADE,
    habits: UpgradeBehaviour {
        one_minor_a_roll: true,
        lockstep: Lockstep::ByDefault,
        lagging_workers: Some(LostWhenLagging::Talosctl),
        is_finished_by_repeating: true,
        sets_one_version: true,
        ..behaviour_that_updates_kube_proxy(UPGRADES)
    },
    kube_proxy: KubeProxyUpdate::ToControlPlane(&UPDATE_KUBE_PROXY),
    asks: &[OperatorInput {
        word: "address",
        variable: "CONTROL_PLANE_ADDRESS",
        meaning: "the IP address of one control plane node",
    }],
    upgraders: &[&NODES],
    before: &[
        (
            ChecklistTopic::Tools,
            "# Every node's Talos release must support Kubernetes {to}. Check that `talosctl` has that release too, because an older one can refuse the step, and that it uses this cluster's configuration.",
        ),
        (
            ChecklistTopic::Tools,
            "# With your own registry, add `--kubelet-image`, `--apiserver-image` and the other image flags to `upgrade-k8s`.",
        ),
    ],
    before_any_host: &[general::RESTARTS_CONTAINERS],
    afterwards: &[
        "# **Update the versions in stored machine configurations**, or applying one downgrades a node.",
    ],
    static_pods: Some(SourcedHint {
        text: "'talosctl get staticpods' and 'talosctl logs kubelet'",
        source: Source {
            url: "https://docs.siderolabs.com/talos/v1.14/configure-your-talos-cluster/images-container-runtime/static-pods",
            date: "2026-12-27",
        },
    }),
    foreign_node_hint: Some(SourcedHint {
        text: "talosctl upgrade-k8s stops at a node without the Talos API. It leaves the workers out only with \
               --upgrade-kubelet=false, so keep that flag, and upgrade the kubelets node by node, as the runbook does. \
               It cannot leave out a control-plane node.",
        source: Source {
            url: "https://github.com/siderolabs/talos/issues/13371",
            date: "2026-12-27",
        },
    }),
    way_back: Some(WayBack {
        name: "Talos Linux",
        offered: Offered::No,
        terms: "talosctl upgrade-k8s has no path to a lower minor version",
        source: "https://github.com/siderolabs/go-kubernetes/blob/main/kubernetes/upgrade/path.go",
        date: "2026-12-26",
    }),
    backup: BACKUP,
    ..SELF_MANAGED
};

const BACKUP: Backup = Backup {
    how: "# Run `talosctl -n IP etcd snapshot FILE` for a healthy control plane node. Also keep the machine configuration of those nodes: a restore on a new machine needs its secrets.",
    source: "https://docs.siderolabs.com/talos/v1.15/build-and-extend-talos/cluster-operations-and-maintenance/disaster-recovery",
    datastore: Datastore::AlwaysEtcd,
    is_on_server: false,
};

pub(crate) static SUPPORT: SystemSupport = SystemSupport {
    offset: 23,
    known: 2..=15,
    source: Source {
        url: "https://github.com/siderolabs/talos/tree/main/pkg/machinery/compatibility",
        date: "2026-08-21",
    },
};

pub(crate) static NODES: NodeUpgrader = NodeUpgrader {
    name: "Talos node",
    nodes: &[LINUX],
    keeps: KeptByUpgrade::Node,
    upgrade: &EACH_KUBELET,
    procedure: SpecialProcedure::Talos,
    ..BY_HAND
};

// The flags of `talosctl` are those of its source, cmd/talosctl/cmd/talos/upgrade-k8s.go.
const UPGRADES: &str = "https://docs.siderolabs.com/kubernetes-guides/advanced-guides/upgrading-kubernetes";

static APPLIES_MANIFESTS: Precautions = Precautions {
    warning: "#! talosctl reapplies all bootstrap, inline and extra manifests, so it can undo a Helm upgrade of your CNI. From Talos 1.13 it also takes over fields that other tools own, and deletes what has left the machine configuration.",
    previews: &[&DRY_RUN],
    ..AFTER_BACKUP
};

/// Only this command lets talosctl check the workers' kubelets for removed flags and gates: [`UPGRADE`] leaves the workers
/// out, and [`ALL_KUBELETS`] starts from the new version. See `pkg/cluster/kubernetes/talos_managed.go`.
static DRY_RUN: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "# **Check what talosctl will overwrite.**
# This upgrades nothing. If it shows changes other than versions, update the machine configuration first.
talosctl --nodes {address} upgrade-k8s{talos-from} --to {version}{unless:talos-kubelets-follow| --upgrade-kubelet=false} --dry-run",
)
.marked_as_dry_run_or_diff();

/// Whether the dry run before a control plane upgrade includes the workers, in a plan that `finishes_nodes`. talosctl can
/// leave out all of them, or none.
pub(crate) fn dry_run_checks_workers(inventory: &Inventory, finishes_nodes: bool) -> bool {
    let platform = PlatformSpec::for_runbook(inventory);
    let mut nodes = inventory.nodes.iter().filter(|node| node.virtual_node.is_none());
    finishes_nodes && nodes.all(|node| !node.excluded && !platform.cannot_upgrade_os_of(node))
}

pub(crate) static UPGRADE: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "{preflight}
talosctl --nodes {address} upgrade-k8s{talos-from} --to {version} --upgrade-kubelet=false
{wait}",
)
.with_precautions(&APPLIES_MANIFESTS)
.with_special_procedure(SpecialProcedure::Talos);

pub(crate) const FROM: &str = "# kube-proxy is behind, and talosctl would start from its version. `--from` prevents that; kube-proxy then goes to {to} too.";

/// Upgrades every kubelet with one command. The command keeps the ending of each kubelet image, and fits both forms of the
/// machine configuration.
pub(crate) static ALL_KUBELETS: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "# This restarts the kubelet of every node in the cluster at {to}, one node at a time and without a drain.
talosctl --nodes {address} upgrade-k8s{talos-from} --to {version}
{wait}",
)
.with_scope(TaskScope::AllNodes)
.with_precautions(&APPLIES_MANIFESTS).with_special_procedure(SpecialProcedure::Talos);

pub(crate) static EACH_KUBELET: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "# Only when the commands have drained a node and print `Upgrade NODE now`, change only the version in its kubelet image to {to}. Use `talosctl edit machineconfig --mode=no-reboot` at its IP address, from a second terminal.
#. The image is in `machine.kubelet`, or from Talos 1.14 on in the `KubeletConfig` document.
kubectl drain {node} --ignore-daemonsets
echo Upgrade {node} now.
{wait} --fail-on-newer
kubectl uncordon {node}",
)
.with_scope(TaskScope::DrainedHosts);

pub(crate) static UPDATE_KUBE_PROXY: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "talosctl --nodes {address} upgrade-k8s{talos-from} --to {version} --upgrade-kubelet=false
{wait}",
)
.with_precautions(&APPLIES_MANIFESTS)
.with_special_procedure(SpecialProcedure::Talos);
