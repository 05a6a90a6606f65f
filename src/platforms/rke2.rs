//! RKE2, whose servers run the control plane and a kubelet from one release.

use super::hazards::{ETCD_3_6, ETCD_3_7, EmbeddedEtcd, Source, SourcedHint};
use super::limits::{PlatformLimits, UPSTREAM_ALIKE};
use super::spec::{
    Backup, Datastore, LostWhenLagging, NO_HABITS, Offered, PlatformMarker, PlatformSpec, ReleaseNotes,
    SELF_MANAGED, UpgradeBehaviour, VariantMarker, WayBack,
};
use super::template::Tested::{Rehearsal, Shell};
use super::template::{AFTER_BACKUP, MinorNote, TaskScope, TaskTemplate, command_template};
use super::upgrader::{BY_HAND, KeptByUpgrade, LINUX, NodeCondition, NodeUpgrader};
use super::{general, rancher};

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    variants: &[
        (VariantMarker::Label(rancher::HARVESTER_HOST), &rancher::HARVESTER),
        (VariantMarker::Label(rancher::MACHINE), &UNDER_RANCHER),
        (VariantMarker::Label(rancher::PLANS[0]), &WITH_CONTROLLER),
        (VariantMarker::Label(rancher::PLANS[2]), &WITH_CONTROLLER),
    ],
    ..PLAIN
};

static UNDER_RANCHER: PlatformSpec = PlatformSpec {
    server_warning: PLAIN.server_warning,
    before_minor: PLAIN.before_minor,
    before_any_host: PLAIN.before_any_host,
    release_notes: PLAIN.release_notes,
    servers_take_pods: true,
    ..rancher::SPEC
};

static WITH_CONTROLLER: PlatformSpec = PlatformSpec {
    owner: Some(rancher::UPGRADE_CONTROLLER),
    ..PLAIN
};

const PLAIN: PlatformSpec = PlatformSpec {
    name: "rke2",
    title: "RKE2",
    installs_any_version: true,
    build: Some("+rke2r"),
    markers: &[PlatformMarker::Version("+rke2r")],
    servers_take_pods: true,
    habits: UpgradeBehaviour {
        lagging_workers: Some(LostWhenLagging::SingleMinors),
        source: UPGRADES,
        ..NO_HABITS
    },
    upgraders: &[&NODES, &WINDOWS_NODES],
    server_warning: "#! An upgraded server also upgrades the packaged charts. If one fails, RKE2 may uninstall it, even the CNI, depending on its [`failurePolicy`](https://docs.rke2.io/add-ons/helm).",
    before_minor: &[MinorNote::new(
        37,
        "# **Check the ingress controller.** From 1.37, a server does not start with `ingress-controller: ingress-nginx` as the only value, even if the chart is disabled.
# Set `traefik`, `none`, or both controllers while you [migrate](https://docs.rke2.io/reference/ingress_migration). Both work only in 1.37.",
    ), MinorNote::new(
        38,
        "# **Finish the migration to Traefik.** RKE2 1.38 removes ingress-nginx, so [migrate](https://docs.rke2.io/reference/ingress_migration) before that step.
# A server of 1.38 does not start while `ingress-nginx` is the only value of `ingress-controller`, or while the variable `RKE_INGRESS_CONTROLLER` is set: its name is now `RKE2_INGRESS_CONTROLLER`.",
    )],
    before_any_host: &[general::RESTARTS_CONTAINERS],
    release_notes: Some(ReleaseNotes {
        of: "RKE2",
        url: RELEASES,
    }),
    embedded_etcd: &ETCD,
    way_back: Some(WayBack {
        name: "RKE2",
        offered: Offered::No,
        terms: "a previous minor version needs the datastore restored from a snapshot that was taken on it: everything that was \
                written since is lost",
        source: "https://docs.rke2.io/upgrades/roll-back",
        date: "2026-12-01",
    }),
    backup: BACKUP,
    ..SELF_MANAGED
};

const BACKUP: Backup = Backup {
    how: "# {unless:no-etcd}{if:maybe-etcd|With embedded etcd, run}{unless:maybe-etcd|Run} `rke2 etcd-snapshot save` on a server.{if:maybe-etcd| An external database has its own tools.}
# {if:no-etcd}No server has the role `etcd`, so back up the database with its own tools.
# Also save `/var/lib/rancher/rke2/server/token`. A restore on another host needs that token.",
    source: "https://docs.rke2.io/datastore/backup_restore",
    datastore: Datastore::ShownByRole,
    is_on_server: true,
};

/// What to look at on a server that lacks a static pod.
pub(crate) const LOGS: SourcedHint = SourcedHint {
    text: "'journalctl -u rke2-server' and /var/lib/rancher/rke2/agent/logs/kubelet.log",
    source: Source {
        url: "https://docs.rke2.io/reference/logging",
        date: "2027-01-05",
    },
};

/// The address of the release notes. The pages of the manual are not used, because they move when their minor gets old.
const RELEASES: &str = "https://github.com/rancher/rke2/releases";

static ETCD: [EmbeddedEtcd; 2] = [
    EmbeddedEtcd {
        upgrade: &ETCD_3_6,
        backported: Some("v1.33.11"),
        first: &["v1.32.11+rke2r3", "v1.33.7+rke2r3"],
        source: Source {
            url: RELEASES,
            date: "2026-12-26",
        },
    },
    EmbeddedEtcd {
        upgrade: &ETCD_3_7,
        backported: None,
        first: &["v1.36.2+rke2r1"],
        source: Source {
            url: RELEASES,
            date: "2026-12-27",
        },
    },
];

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "rke2",
    title: "RKE2",
    source: "https://docs.rke2.io/upgrades/manual",
    date: "2026-08",
    note: UPSTREAM_ALIKE,
    rows: &[],
};

static NODES: NodeUpgrader = NodeUpgrader {
    name: "RKE2 host",
    nodes: &[LINUX, NodeCondition::Built("+rke2")],
    keeps: KeptByUpgrade::Node,
    upgrade: &AGENT,
    server: Some(&SERVER),
    ..BY_HAND
};

static WINDOWS_NODES: NodeUpgrader = NodeUpgrader {
    name: "RKE2 Windows agent",
    nodes: &[NodeCondition::Windows, NodeCondition::Built("+rke2")],
    keeps: KeptByUpgrade::Node,
    upgrade: &WINDOWS_AGENT,
    ..BY_HAND
};

const UPGRADES: &str = "https://docs.rke2.io/upgrades/manual";

/// The warning to install the right release, for whichever host comes first. It is a macro because `concat!` takes no
/// constant.
/// <https://github.com/rancher/rke2/blob/master/install.sh>
macro_rules! right_release {
    () => {
        "#! For the install script, set `INSTALL_RKE2_VERSION` (`vX.Y.Z+rke2rN`), or it installs the `stable` channel, of any minor version. Each minor version has its own RPM repository."
    };
}

/// Upgrades one server. The RPM restarts the server, so the other servers are checked before the installation too.
pub(crate) static SERVER: TaskTemplate = command_template(
    Rehearsal,
    UPGRADES,
    concat!(
        "{others-run}
# On this node only, install RKE2 {to} the same way as before (script, binary or RPM).
",
        right_release!(),
        "
#! Never install ahead on other nodes: the RPM restarts RKE2, and the script uses the RPM wherever there is `yum`.
ssh {node} sudo systemctl restart rke2-server
{wait} --fail-on-newer"
    ),
)
.that_installs_before_commands()
.with_scope(TaskScope::Hosts)
.with_precautions(&AFTER_BACKUP);

pub(crate) static AGENT: TaskTemplate = command_template(
    Rehearsal,
    UPGRADES,
    concat!(
        "# Only when the commands have drained a node and print `Upgrade NODE now`, install the servers' release of RKE2 {to} on it from a second terminal, as an agent and the same way as before.
",
        right_release!(),
        "
# Then run `sudo systemctl restart rke2-agent` there, unless the RPM has restarted it.
kubectl drain {node} --ignore-daemonsets
echo Upgrade {node} now.
{wait} --fail-on-newer
kubectl uncordon {node}"
    ),
)
.with_scope(TaskScope::DrainedHosts);

static WINDOWS_AGENT: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "# Only when the commands have drained a node and print `Upgrade NODE now`, upgrade it in PowerShell, as [the manual's tab for Windows agents](https://docs.rke2.io/upgrades/manual) describes.
# Give `install.ps1` the servers' release of RKE2 {to} with `-Version`, or it installs the `stable` channel, of any minor version.
kubectl drain {node} --ignore-daemonsets
echo Upgrade {node} now.
{wait} --fail-on-newer
kubectl uncordon {node}",
)
.with_scope(TaskScope::DrainedHosts);
