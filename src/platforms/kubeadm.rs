//! Clusters that kubeadm installed. `advice::kubeadm` orders the hosts and chooses between these templates.

use super::hazards::{Source, SourcedHint};
use super::limits::{PlatformLimits, kubelet_limit};
use super::spec::{
    Backup, KubeProxyUpdate, Lockstep, LostWhenLagging, Offered, PlatformMarker, PlatformSpec, SELF_MANAGED,
    UpgradeBehaviour, VariantMarker, WayBack, behaviour_that_updates_kube_proxy,
};
use super::template::Tested::{Rehearsal, Shell};
use super::template::{
    MinorNote, NO_PRECAUTIONS, Precautions, SpecialProcedure, TaskPurpose, TaskScope, TaskTemplate,
    command_template, instruction_template,
};
use super::upgrader::{BY_HAND, LINUX, NodeCondition, NodeRollback, NodeUpgrader};
use super::{general, kubespray};
use crate::inventory::version::Minor;
use crate::inventory::{Inventory, KubeProxy, Node};

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    variants: &[(
        VariantMarker::ApiserverArgument(kubespray::ARGUMENT),
        &kubespray::SPEC,
    )],
    procedure: SpecialProcedure::Kubeadm,
    control_plane_back: Some(&APPLY_BACK),
    component_back: &COMPONENT_BACK,
    backup: Backup {
        how: "# Also save `/etc/kubernetes/pki`.",
        ..general::BACKUP
    },
    ..PLAIN
};

pub(super) const PLAIN: PlatformSpec = PlatformSpec {
    name: "kubeadm",
    title: "kubeadm",
    installs_any_version: true,
    takes_suffix: false,
    markers: &[PlatformMarker::ApiserverAnnotation(
        "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint",
    )],
    only_upgrades: true,
    habits: UpgradeBehaviour {
        lockstep: Lockstep::ByDefault,
        lagging_workers: Some(LostWhenLagging::InPlaceUpgrade),
        is_finished_by_repeating: true,
        ..behaviour_that_updates_kube_proxy(UPGRADES)
    },
    kube_proxy: KubeProxyUpdate::Image,
    upgraders: &[&HOSTS, &general::WINDOWS_HOSTS],
    static_pods: Some(SourcedHint {
        text: "the manifests in /etc/kubernetes/manifests and 'journalctl -xeu kubelet'",
        source: Source {
            url: UPGRADES,
            date: "2026-12-27",
        },
    }),
    refuses_cgroup_v1: Some(SourcedHint {
        text: "set failCgroupV1: false in the ConfigMap kubelet-config, and let kubeadm ignore its preflight check \
               SystemVerification in each upgrade",
        source: Source {
            url: "https://github.com/kubernetes/kubernetes/pull/134744",
            date: "2026-12-27",
        },
    }),
    way_back: Some(WayBack {
        name: "kubeadm",
        offered: Offered::Yes,
        terms: "kubeadm supports no downgrade, and restores only a failed upgrade; kubeadm upgrade apply accepts one minor \
                version down, but may refuse or stop halfway, so do its dry run before you downgrade any node",
        source: "https://github.com/kubernetes/website/issues/12327",
        date: "2026-11-29",
    }),
    supports_downgrade: false,
    ..SELF_MANAGED
};

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "kubeadm",
    title: "kubeadm",
    source: "https://github.com/kubernetes/kubernetes/pull/120825",
    date: "2023-10",
    note: "one minor up to kubeadm 1.28, three from 1.29 on; `--force` overrides it",
    rows: &[kubelet_limit(
        1,
        "https://github.com/kubernetes/kubernetes/pull/120825",
        "2023-10",
    )
    .for_apiserver_minors(0..=28)],
};

/// The last minor in which kubeadm allows kubelets only one minor behind.
pub(crate) const LAST_STRICT_MINOR: Minor = Minor::new(28);

/// The oldest kubelet beside which `kubeadm upgrade apply` goes to this minor. See `detectTooOldKubelets` in
/// cmd/kubeadm/app/phases/upgrade/policy.go of Kubernetes.
pub(crate) fn oldest_kubelet_accepted(to: Minor) -> Minor {
    to.older_by(if to <= LAST_STRICT_MINOR { 1 } else { 3 })
}

/// The minor that kubeadm reads from the kubelet version of a Node; `None` unless that is a semantic version. A what-if has
/// only a minor, and stands for a version that kubeadm can read.
pub(crate) fn parse_kubelet_minor(reported: Option<&str>) -> Option<u64> {
    let text = reported?.trim();
    let version = semver::Version::parse(text.strip_prefix('v').unwrap_or(text));
    (version.ok().map(|it| it.minor)).or_else(|| text.strip_prefix("1.")?.parse().ok())
}

/// The most workers that are down which the update of kube-proxy is made to pass. Each one lets one more pod be unavailable.
const MOST_PASSED_WORKERS: usize = 3;

/// The NotReady workers that `selects`, and that stall the update of kubeadm's kube-proxy, if the runbook can let it pass them
/// all. Otherwise none.
pub(crate) fn workers_that_can_be_passed(inventory: &Inventory, selects: fn(&Node) -> bool) -> Vec<&Node> {
    let has_pod = |node: &Node| {
        let mut workloads = node.proxies.iter().filter_map(KubeProxy::workload);
        workloads.any(|it| it.is_daemon_set_named_in(&["kube-proxy"]))
    };
    let stalls =
        |it: &&Node| it.is_not_ready() && !it.is_control_plane_or_etcd_host() && selects(it) && has_pod(it);
    let workers = Vec::from_iter(inventory.nodes.iter().filter(stalls));
    let is_kubeadm = PlatformSpec::for_runbook(inventory).procedure == SpecialProcedure::Kubeadm;
    if is_kubeadm && workers.len() <= MOST_PASSED_WORKERS {
        workers
    } else {
        Vec::new()
    }
}

/// The workers that the runbook's update of kube-proxy passes, because the operator has excluded them.
pub(crate) fn workers_that_stay_down(inventory: &Inventory) -> Vec<&Node> {
    workers_that_can_be_passed(inventory, |it| it.excluded)
}

pub(crate) static HOSTS: NodeUpgrader = NodeUpgrader {
    name: "kubeadm host",
    // A vendor's build of the kubelet does not come from the packages of Kubernetes.
    nodes: &[LINUX, NodeCondition::Upstream],
    upgrade: &WORKER,
    procedure: SpecialProcedure::Kubeadm,
    back: NodeRollback::By(&WORKERS_BACK),
    ..BY_HAND
};

const UPGRADES: &str = "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/";

pub(super) const RECONFIGURING: &str =
    "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/";

const NODE_UPGRADES: &str =
    "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-linux-nodes/";

/// The words that say that `kubeadm upgrade diff` leaves out the manifest of etcd, which it does before this minor.
pub(crate) const LEFT_OUT_OF_DIFF: MinorNote = MinorNote::new(38, ", except etcd's");

/// The preview that shows manual edits of the static pod manifests. For the version that runs, `kubeadm upgrade diff` shows
/// only what is not in kubeadm's configuration. A newer kubeadm, which an interrupted upgrade leaves behind, would show its
/// own defaults as if they were edits.
static DIFF: TaskTemplate = command_template(
    Rehearsal,
    RECONFIGURING,
    "# **Save manual edits.**
# Move each flag or volume on a `-` line below into the `kubeadm-config` ConfigMap, or it is lost.
#! This diff upgrades nothing, and covers only the manifests{left-out}.
echo Manifests of {node}
ssh {node} \"case \\$(kubeadm version -o short) in v{from}.*) sudo kubeadm upgrade diff v{running} ;; *) echo Not compared: kubeadm is not {from} ;; esac\"",
)
.with_scope(TaskScope::Hosts)
.marked_as_dry_run_or_diff();

static DATA_DIRECTORY: TaskTemplate = command_template(
    Rehearsal,
    RECONFIGURING,
    "# **Check etcd's data directory.**
# `DATA` below must be `etcd.local.dataDir` in `kubeadm-config` (default `/var/lib/etcd`), because kubeadm returns to that directory.
# If it differs, as after a restore, **stop** until `dataDir` has the current data on every control plane node.{unless:etcd-pods| An external etcd is not listed.}
kubectl -n kube-system get pods -l component=etcd -o 'custom-columns=NAME:.metadata.name,DATA:.spec.volumes[?(@.name==\"etcd-data\")].hostPath.path'",
)
.marked_as_dry_run_or_diff();

static RESTORE_EDITS: TaskTemplate =
    instruction_template(UPGRADES, "# **Restore lost edits** to CoreDNS and kube-proxy.")
        .with_purpose(TaskPurpose::Chore);

/// The line of recovery for an interrupted `kubeadm upgrade`. It is a macro because `concat!` takes no constant.
macro_rules! interrupted {
    () => {
        "#? **`kubeadm upgrade` was interrupted.** First repeat it on that node. Pods do not show whether it finished."
    };
}

pub(crate) const INTERRUPTED: &str = interrupted!();

/// The precautions for every `kubeadm upgrade` on a control-plane host, also at the version that it runs already.
/// The Corefile: <https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/addons/dns/dns.go>
/// `proxy.disabled`: <https://github.com/kubernetes/kubernetes/pull/129429>
/// The target `corednsdeployment`: <https://github.com/kubernetes/kubernetes/pull/124820>
pub(crate) static REWRITES_MANIFESTS: Precautions = Precautions {
    warning: concat!(
        "#! kubeadm overwrites:
#! - Static pod manifests and `/var/lib/kubelet/config.yaml`, from its ConfigMaps. Patches are lost unless you add `--patches` to every `kubeadm upgrade`.
#! - The CoreDNS Deployment, such as its memory limit; the Corefile, if close to the default; the `kube-dns` Service.
#! - The kube-proxy DaemonSet; `server` in the `kube-proxy` ConfigMap.
#. **If kube-apiserver loses `--encryption-provider-config`, encrypted Secrets become unreadable.**
#. {if:1.32}{unless:kube-proxy-everywhere}If Cilium, kube-router or another add-on has replaced kubeadm's kube-proxy, set `proxy.disabled` to `true` in the `kubeadm-config` ConfigMap just before this step. Otherwise kubeadm installs kube-proxy again.{unless:1.33| kubeadm 1.32.0 ignores the setting.}
#! {if:1.31}A `corednsdeployment` patch in `--patches` keeps your edits to the CoreDNS Deployment.
",
        interrupted!()
    ),
    previews: &[&DIFF, &DATA_DIRECTORY],
    follow_up: Some(&RESTORE_EDITS),
    needs_backup: true,
};

static REWRITES_KUBELET: Precautions = Precautions {
    warning: concat!(
        "#! Save manual edits of `/var/lib/kubelet/config.yaml`: kubeadm overwrites it from the `kubelet-config` ConfigMap. Patches are lost unless you add `--patches` to every `kubeadm upgrade`.
",
        interrupted!()
    ),
    ..NO_PRECAUTIONS
};

/// Upgrades the first control-plane host. `apply` may be repeated, also on another host.
pub(crate) static APPLY: TaskTemplate = command_template(
    Rehearsal,
    UPGRADES,
    "#! {if:several-etcd-pods}While kubeadm replaces a node's etcd, its kube-apiserver answers nothing. Take each node out of the load balancer during its commands, unless that already checks `/readyz`.
#? **`[ERROR CreateJob]`.** Nothing changed: kubeadm's test pod timed out, as just after a kube-apiserver restart. Retry in a minute. If it fails again, read the events of pod `upgrade-health-check-…` in `kube-system`. It needs a schedulable node and the `pause` image.
{preflight}
ssh {node} {install-kubeadm}
ssh {node} sudo kubeadm upgrade apply v{version} --yes
{wait}",
)
.with_scope(TaskScope::Hosts)
.with_precautions(&REWRITES_MANIFESTS);

/// Upgrades each further control-plane host. `kubeadm upgrade node` takes the version from the ConfigMap `kubeadm-config`,
/// which [`APPLY`] changes only near its end.
pub(crate) static FOLLOW: TaskTemplate = command_template(
    Rehearsal,
    UPGRADES,
    "# Only after `apply` has succeeded.
#? **`wait control-plane` fails at once.** Those commands changed nothing: `apply` has not upgraded its node, or a component there is down. Do not remove that line. Print the runbook again.
ssh {node} {install-kubeadm}
ssh {node} sudo kubeadm upgrade node
{wait}",
)
.with_scope(TaskScope::Hosts)
.with_precautions(&REWRITES_MANIFESTS);

pub(crate) const INSTALL_BY_HAND: &str = "# Install kubeadm `{version}` on this node.";

pub(crate) const UNDER_WAY: &str = "# Repeat `apply`, with the flags of the first one, to finish the upgrade. Do not use `kubeadm upgrade node` here: until an `apply` has ended, it reinstalls the old version.";

/// The note for hosts with a vendor's build. The commands that it names need [`REWRITES_MANIFESTS`].
pub(crate) const VENDORS_BUILD: &str = "# These nodes run a vendor's build, so use that vendor's kubeadm and versions: `kubeadm upgrade apply` on one node, also after an interruption, and then `kubeadm upgrade node` on the others.
# First read `kubeadm upgrade diff`, which shows only the manifests, and pass your patches again.";

pub(crate) const WOULD_GO_BACK: &str = "# Set the image in each older manifest in `/etc/kubernetes/manifests`. Do not use `kubeadm upgrade`: it could downgrade the part of the control plane that is newer than {to}.";

pub(crate) const MAYBE_UNFINISHED: &str = "# **Check that the last upgrade has finished.** kube-proxy is older than the control plane, as after an interrupted `kubeadm upgrade apply`. Unless this shows {to}, first follow the runbook for `--target {to}`.
kubectl -n kube-system get configmap kubeadm-config -o yaml | sed -n '/kubernetesVersion/p'";

pub(crate) const REFUSES_OLD_KUBELETS: &str = "# Plan again with {policy-of-kubeadm}, which upgrades old kubelets first. kubeadm {minor} refuses kubelets older than {from}, and this cluster has some by then.";

pub(crate) const REFUSES_WORKERS: &str = "# kubeadm refuses this `apply` while a worker's kubelet is older than {oldest}: {workers}. Replace or remove these nodes first, and then print the runbook again.";

pub(crate) const REFUSES_SERVERS: &str = "# kubeadm refuses this `apply` while a control plane node's kubelet is older than {oldest}: {servers}. First drain each, upgrade its kubelet and uncordon it, one node at a time. Then print the runbook again.";

pub(crate) const REFUSES_UNPLANNED: &str = "# kubeadm reads the kubelet version of every Node, even a virtual one. It refuses this `apply` while one is older than {oldest} or cannot be parsed: {unplanned}. First correct these Nodes, or remove them, but never one of the control plane. Then print the runbook again.";

pub(crate) const NEEDS_FORCE: &str = "# Add `--force` to `kubeadm upgrade apply` below: a waiver accepts that kubeadm refuses the kubelet version of {forced}. That flag also overrides kubeadm's other version checks that can be skipped.";

pub(crate) static WORKER: TaskTemplate = command_template(
    Rehearsal,
    NODE_UPGRADES,
    "ssh {node} {install-kubeadm}
ssh {node} sudo kubeadm upgrade node
kubectl drain {node} --ignore-daemonsets
ssh {node} {install-kubelet}
ssh {node} 'sudo systemctl daemon-reload && sudo systemctl restart kubelet'
{wait}
kubectl uncordon {node}",
)
.with_scope(TaskScope::DrainedHosts)
.with_precautions(&REWRITES_KUBELET);

/// Upgrades the kubelet of a control-plane node, on which `kubeadm upgrade` has already run.
pub(crate) static KUBELET: TaskTemplate = command_template(
    Rehearsal,
    UPGRADES,
    "kubectl drain {node} --ignore-daemonsets
ssh {node} {install-kubelet}
ssh {node} 'sudo systemctl daemon-reload && sudo systemctl restart kubelet'
{wait}
kubectl uncordon {node}",
)
.with_scope(TaskScope::DrainedHosts);

/// Upgrades a worker with an operating system whose package manager is not known.
pub(crate) static WORKER_BY_HAND: TaskTemplate = command_template(
    Shell,
    NODE_UPGRADES,
    "# Install kubeadm `{version}` on each node.
# Only when the commands have drained a node and print `Upgrade NODE now`, install kubelet `{version}` on it from a second terminal, and restart the kubelet.
ssh {node} sudo kubeadm upgrade node
kubectl drain {node} --ignore-daemonsets
echo Upgrade {node} now.
{wait} --fail-on-newer
kubectl uncordon {node}",
)
.with_scope(TaskScope::DrainedHosts)
.with_precautions(&REWRITES_KUBELET);

pub(crate) static JOIN: TaskTemplate = instruction_template(
    "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#version-skew-policy",
    "#! kubeadm upgrades a worker in place only by one minor version, and only to that of the control plane.
# Replace these nodes, one at a time: join a new node with kubeadm {control-plane} and kubelet {to}, then drain and remove an old one.
{wait}",
).that_replaces_nodes_under_new_names();

pub(crate) const IN_PLACE: &str = "#! {unless:lockstep}To upgrade them in place, plan with {lockstep}.";

pub(crate) static JOINED: TaskTemplate = instruction_template(
    NODE_UPGRADES,
    "# Print the runbook again to get these commands. An earlier step replaces these nodes, and the new names are not known yet.
{wait}",
)
.that_asks_to_replan();

/// The dry run with which a rollback begins, because kubeadm can otherwise refuse only at the last step. The reasons for a
/// refusal that it lists are those that kubeadm 1.33 gave on a cluster of 1.34.
pub(crate) static TRY_BACK: TaskTemplate = command_template(
    Shell,
    "https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-upgrade/",
    "# **Check that kubeadm accepts the rollback.**
# Try this on a copy of the cluster first: kubeadm supports no downgrade.
# Install kubeadm `{version}` on the first control plane node, and run `kubeadm upgrade apply` with `--dry-run`. Downgrade no node while that fails.
# - It refuses a CoreDNS that is newer than it knows (`CoreDNSUnsupportedPlugins`, `CoreDNSMigration`). If you ignore these two checks, `apply` downgrades the control plane and then fails at CoreDNS.",
)
.marked_as_dry_run_or_diff();

pub(crate) const TRY_BACK_ON_HOST: &str = "ssh {host} sudo kubeadm upgrade apply v{version} --dry-run";

/// The note that kubeadm refuses a rollback to 1.33 on a node without the `cri-socket` annotation.
pub(crate) const CRI_SOCKET: MinorNote = MinorNote::new(
    33,
    "# - It refuses a node without the annotation `kubeadm.alpha.kubernetes.io/cri-socket`, which kubeadm 1.34 removes. Set it again, to the `containerRuntimeEndpoint` in that node's `/var/lib/kubelet/instance-config.yaml`.",
);

static APPLY_BACK: TaskTemplate = instruction_template(
    UPGRADES,
    "# With kubeadm `{version}`, run `kubeadm upgrade apply` on one control plane node, and then `kubeadm upgrade node` on the others, one at a time. Give both `--etcd-upgrade=false`: etcd stays as it is.
# Its certificates are then not renewed until the next upgrade, and the API stops when they expire: see `kubeadm certs check-expiration`.
{wait}",
)
.with_precautions(&Precautions {
    // It leaves the manifest of etcd alone.
    previews: &[&DIFF],
    ..REWRITES_MANIFESTS
});

pub(crate) static COMPONENT_BACK: TaskTemplate = instruction_template(
    "https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/",
    "# On each control plane node, one at a time, set the image of {component} to {a-version} in its manifest in `/etc/kubernetes/manifests`.
{wait}",
);

pub(crate) static WORKERS_BACK: TaskTemplate = instruction_template(
    NODE_UPGRADES,
    "# One node at a time: drain it, install kubelet {to} from that minor version's package repository, restart the kubelet, and uncordon it.
{wait}",
);
