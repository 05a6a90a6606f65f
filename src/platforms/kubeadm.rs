//! Clusters that kubeadm installed. `advice::kubeadm` orders the hosts and chooses between these rows.

use super::hazards::{Hint, Source};
use super::limits::{Limits, kubelet};
use super::row::Tested::{Rehearsal, Shell};
use super::row::{NO_PRECAUTIONS, Precautions, Reach, Row, command, instruction};
use super::spec::{
    Habits, KubeProxy, Loss, Offered, SELF_MANAGED, Sign, Spec, Variant, WayBack, updates_kube_proxy,
};
use super::upgrader::{BY_HAND, Back, Is, LINUX, Upgrader};
use super::{general, kubespray};

pub(crate) static SPEC: Spec = Spec {
    variants: &[(Variant::ApiserverArgument(kubespray::ARGUMENT), &kubespray::SPEC)],
    ..PLAIN
};

pub(super) const PLAIN: Spec = Spec {
    name: "kubeadm",
    title: "kubeadm",
    takes_suffix: false,
    signs: &[Sign::ApiserverAnnotation(
        "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint",
    )],
    only_upgrades: true,
    if_interrupted: Some(
        "# If `kubeadm upgrade` itself was interrupted, first run it again on that host: the pods do not show whether it has ended.",
    ),
    habits: Habits {
        lagging_workers: Some(Loss::InPlaceUpgrade),
        is_finished_by_repeating: true,
        ..updates_kube_proxy(UPGRADES)
    },
    kube_proxy: KubeProxy::Image,
    upgraders: &[&HOSTS, &general::WINDOWS_HOSTS],
    static_pods: Some(Hint {
        text: "the manifests in /etc/kubernetes/manifests and 'journalctl -xeu kubelet'",
        source: Source {
            url: UPGRADES,
            date: "2026-12-27",
        },
    }),
    refuses_cgroup_v1: Some(Hint {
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
        terms: "kubeadm supports no downgrade, and by itself restores only an upgrade that failed; kubeadm upgrade apply accepts \
                one minor version down, but may refuse or stop half-way, so its dry run comes before any node goes back",
        source: "https://github.com/kubernetes/website/issues/12327",
        date: "2026-11-29",
    }),
    supports_downgrade: false,
    control_plane_back: &APPLY_BACK,
    ..SELF_MANAGED
};

pub(super) const LIMITS: Limits = Limits {
    name: "kubeadm",
    title: "kubeadm",
    source: "https://github.com/kubernetes/kubernetes/pull/120825",
    date: "2023-10",
    note: "one minor up to kubeadm 1.28, three from 1.29 on; `--force` overrides it",
    rows: &[kubelet(
        1,
        "https://github.com/kubernetes/kubernetes/pull/120825",
        "2023-10",
    )
    .on_servers(0..=28)],
};

pub(crate) static HOSTS: Upgrader = Upgrader {
    name: "kubeadm host",
    // A vendor's build of the kubelet does not come from the packages of Kubernetes.
    nodes: &[LINUX, Is::Upstream],
    upgrade: &WORKER,
    back: Back::By(&WORKERS_BACK),
    ..BY_HAND
};

const UPGRADES: &str = "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/";

pub(super) const RECONFIGURING: &str =
    "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/";

const NODE_UPGRADES: &str =
    "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-linux-nodes/";

/// With the version that runs, kubeadm shows only what is not in its configuration. A newer kubeadm, which an interrupted
/// block leaves behind, would show its own defaults as if they were edits.
static DIFF: Row = command(
    Rehearsal,
    RECONFIGURING,
    "# Below, a flag or a volume in a line with `-` would be lost: move it into the ConfigMap `kubeadm-config` first.
#! The kubelet's configuration is not compared, and neither is the manifest of etcd before 1.38.
echo Manifests of {node}
ssh {node} \"case \\$(kubeadm version -o short) in v{from}.*) sudo kubeadm upgrade diff v{running} ;; *) echo Not compared: kubeadm is not {from} ;; esac\"
# `DATA` below is the directory of etcd's volume `etcd-data`. It must be `etcd.local.dataDir` in `kubeadm-config`, by default `/var/lib/etcd`, because kubeadm goes back to that directory.
#! If they differ, as after a restore of etcd into another directory, do not go on until `dataDir` has the current data on every host. An external etcd has no such pod.
kubectl -n kube-system get pods -l component=etcd -o 'custom-columns=NAME:.metadata.name,DATA:.spec.volumes[?(@.name==\"etcd-data\")].hostPath.path'",
)
.on(Reach::Hosts)
.preview();

/// What any kubeadm does to its add-ons. It is a macro because `concat!` takes no constant.
/// The Corefile: <https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/addons/dns/dns.go>
/// `proxy.disabled`: <https://github.com/kubernetes/kubernetes/pull/129429>
macro_rules! add_ons {
    () => {
        "#! kubeadm also resets the Deployment of CoreDNS (a raised memory limit, for example), the Service `kube-dns`, the DaemonSet of kube-proxy, and the `server` in the ConfigMap `kube-proxy`. It can reset a Corefile that is close to the default.
#! `kubeadm upgrade diff` shows none of these. Save them now, and make lost edits again after each step of the control plane.
#! From 1.32 on, kubeadm installs kube-proxy even where Cilium or kube-router has replaced it. There, set `proxy.disabled` to `true` in the ConfigMap `kubeadm-config` just before such a step; kubeadm 1.32.0 ignores it."
    };
}

/// For every `kubeadm upgrade` on a control-plane host, also at the version that it runs already.
/// The target `corednsdeployment`: <https://github.com/kubernetes/kubernetes/pull/124820>
static REWRITES_MANIFESTS: Precautions = Precautions {
    warning: concat!(
        "#! kubeadm recreates the static pod manifests and `/var/lib/kubelet/config.yaml` from its ConfigMaps. Edits by hand are lost, and so are patches unless you add `--patches` to every `kubeadm upgrade` below.
#! If `--encryption-provider-config` is lost, encrypted Secrets cannot be read.
",
        add_ons!(),
        "
#! From kubeadm 1.31 on, a patch for the target `corednsdeployment` in `--patches` keeps your edits of the Deployment of CoreDNS."
    ),
    preview: Some(&DIFF),
    needs_backup: true,
};

static REWRITES_KUBELET: Precautions = Precautions {
    warning: "#! kubeadm recreates `/var/lib/kubelet/config.yaml` from the ConfigMap `kubelet-config`. Edits by hand are lost, and so are patches unless you add `--patches` to every `kubeadm upgrade` below.",
    ..NO_PRECAUTIONS
};

/// It may be repeated, also on another host.
pub(crate) static APPLY: Row = command(
    Rehearsal,
    UPGRADES,
    "# On this node, point the Kubernetes package repository at {new-minor}: each minor version has its own.
# If `apply` stops with `[ERROR CreateJob]`, it has changed nothing: its test pod did not run in time, as just after a restart of kube-apiserver. Wait a minute, and run the block again.
# If it stops there again, read the events of the pod `upgrade-health-check-…` in `kube-system`: it needs a schedulable node and the `pause` image.
ssh {node} {install-kubeadm}
ssh {node} sudo kubeadm upgrade apply v{version} --yes
{wait}",
)
.on(Reach::Hosts)
.with(&REWRITES_MANIFESTS);

/// It takes the version from the ConfigMap `kubeadm-config`, which [`APPLY`] changes only near its end.
pub(crate) static FOLLOW: Row = command(
    Rehearsal,
    UPGRADES,
    "# Only after `kubeadm upgrade apply` has succeeded.
# On this node, point the Kubernetes package repository at {new-minor}.
ssh {node} {install-kubeadm}
ssh {node} sudo kubeadm upgrade node
{wait}",
)
.on(Reach::Hosts)
.with(&REWRITES_MANIFESTS);

pub(crate) const INSTALL_BY_HAND: &str = "# Install kubeadm `{version}` on this node.";

pub(crate) const UNDER_WAY: &str = "# `apply` finishes an upgrade that has begun, and may be repeated with the flags of the first one. Do not use `kubeadm upgrade node` here: until an `apply` has ended, it installs the old version again.";

pub(crate) const VENDORS_BUILD: &str = concat!(
    "# These nodes run a vendor's build, so use that vendor's kubeadm and versions: `kubeadm upgrade apply` on one node, also after an interruption, and then `kubeadm upgrade node` on the others.
# Both recreate the manifests and the kubelet's configuration: look at `kubeadm upgrade diff` first, and give patches again.
",
    add_ons!()
);

pub(crate) const WOULD_GO_BACK: &str = "# A part of the control plane is newer than {to}, and `kubeadm upgrade` could take it back. Set the image in each older manifest in `/etc/kubernetes/manifests` instead.";

pub(crate) const MAYBE_UNFINISHED: &str = "# kube-proxy is older than the control plane, as after an interrupted `kubeadm upgrade apply`. This must show {to}; if not, first follow the runbook for `--target {to}`.
kubectl -n kube-system get configmap kubeadm-config -o yaml | sed -n '/kubernetesVersion/p'";

pub(crate) const REFUSES_OLD_KUBELETS: &str = "# kubeadm {minor} refuses kubelets older than {from}, and this cluster has some by then. Plan again with `--policy kubeadm`, which upgrades them first.";

pub(crate) const REFUSES_WORKERS: &str = "# kubeadm refuses this `apply` while a worker's kubelet is older than {oldest}: {workers}. Replace or remove these nodes first, and then print the runbook again.";

pub(crate) const REFUSES_SERVERS: &str = "# kubeadm refuses this `apply` while a control-plane host's kubelet is older than {oldest}: {servers}. One host at a time, first drain it, upgrade its kubelet and uncordon it. Then print the runbook again.";

pub(crate) static WORKER: Row = command(
    Rehearsal,
    NODE_UPGRADES,
    "# On each node, point the Kubernetes package repository at {new-minor}: each minor version has its own.
ssh {node} {install-kubeadm}
ssh {node} sudo kubeadm upgrade node
kubectl drain {node} --ignore-daemonsets
ssh {node} {install-kubelet}
ssh {node} 'sudo systemctl daemon-reload && sudo systemctl restart kubelet'
{wait}
kubectl uncordon {node}",
)
.on(Reach::DrainedHosts)
.with(&REWRITES_KUBELET);

/// kubeadm has already run on a control-plane node.
pub(crate) static KUBELET: Row = command(
    Rehearsal,
    UPGRADES,
    "# The Kubernetes package repository of this node must point at {new-minor}.
kubectl drain {node} --ignore-daemonsets
ssh {node} {install-kubelet}
ssh {node} 'sudo systemctl daemon-reload && sudo systemctl restart kubelet'
{wait}
kubectl uncordon {node}",
)
.on(Reach::DrainedHosts);

/// For an operating system whose package manager is not known.
pub(crate) static WORKER_BY_HAND: Row = command(
    Shell,
    NODE_UPGRADES,
    "# On each node, point the Kubernetes package repository at {new-minor}.
# Install kubeadm `{version}` on each node.
# The block then drains one node at a time, and prints `Upgrade NODE now`. Only then, from a second terminal, install kubelet `{version}` on that node and restart the kubelet.
ssh {node} sudo kubeadm upgrade node
kubectl drain {node} --ignore-daemonsets
echo Upgrade {node} now.
{wait} --fail-on-newer
kubectl uncordon {node}",
)
.on(Reach::DrainedHosts)
.with(&REWRITES_KUBELET);

pub(crate) static JOIN: Row = instruction(
    "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#version-skew-policy",
    "#! kubeadm upgrades a worker in place only by one minor version, and only to that of the control plane.
# Replace these nodes, one at a time: join a new node with kubeadm {control-plane} and kubelet {to}, then drain and remove an old one.
{wait}",
);

pub(crate) const IN_PLACE: &str = "#! To upgrade them in place, plan with `--lockstep`.";

pub(crate) static JOINED: Row = instruction(
    NODE_UPGRADES,
    "# An earlier step has replaced these nodes, and the names of the new ones are not known yet. Print the runbook again: it then has their commands.
{wait}",
);

/// The first thing in a rollback, whose last step is the first that kubeadm can refuse. The refusals are those that
/// kubeadm 1.33 gave on a cluster of 1.34.
pub(crate) static TRY_BACK: Row = command(
    Shell,
    "https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-upgrade/",
    "# Check that kubeadm would accept the last step: install kubeadm `{version}` on the first control-plane node, and run `kubeadm upgrade apply` with `--dry-run`. Take no node back while it fails.
# It refuses a CoreDNS that is newer than it knows (`CoreDNSUnsupportedPlugins`, `CoreDNSMigration`). If you ignore these two checks, `apply` takes the control plane back and then fails at CoreDNS.",
)
.preview();

pub(crate) const TRY_BACK_ON_HOST: &str = "ssh {host} sudo kubeadm upgrade apply v{version} --dry-run";

/// For a rollback to this minor.
pub(crate) const CRI_SOCKET: (u16, &str) = (
    33,
    "# It also refuses a node without the annotation `kubeadm.alpha.kubernetes.io/cri-socket`, which kubeadm 1.34 removes. Set it again, to the `containerRuntimeEndpoint` in that node's `/var/lib/kubelet/instance-config.yaml`.",
);

static APPLY_BACK: Row = instruction(
    UPGRADES,
    "# With kubeadm `{version}`, run `kubeadm upgrade apply` on one control-plane node, and then `kubeadm upgrade node` on the others, one at a time. Give both `--etcd-upgrade=false`: etcd stays as it is.
# Its certificates are then not renewed until the next upgrade, and the API stops when they expire: see `kubeadm certs check-expiration`.
# kubeadm supports no downgrade, so try this on a copy of the cluster first.
{wait}",
)
.with(&REWRITES_MANIFESTS);

pub(crate) static COMPONENT_BACK: Row = instruction(
    "https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/",
    "# On each control-plane node, one at a time, set the image of {component} to {a-version} in its manifest in `/etc/kubernetes/manifests`.
{wait}",
);

pub(crate) static WORKERS_BACK: Row = instruction(
    NODE_UPGRADES,
    "# One node at a time: drain it, install kubelet {to} from that minor version's package repository, restart the kubelet, and uncordon it.
{wait}",
);
