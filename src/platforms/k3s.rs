//! k3s, whose servers run the control plane and a kubelet from one release.

use super::hazards::{ETCD_3_6, ETCD_3_7, EmbeddedEtcd, Source};
use super::limits::{PlatformLimits, UPSTREAM_ALIKE};
use super::spec::{
    Backup, Datastore, LostWhenLagging, NO_HABITS, Offered, PlatformMarker, PlatformSpec, ReleaseNotes,
    SELF_MANAGED, UpgradeBehaviour, VariantMarker, WayBack,
};
use super::template::Tested::Shell;
use super::template::{AFTER_BACKUP, MinorNote, TaskScope, TaskTemplate, command_template};
use super::upgrader::{BY_HAND, KeptByUpgrade, LINUX, NodeCondition, NodeUpgrader};
use super::{general, rancher};

pub(crate) const BUILD: &str = "+k3s";

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    variants: &[
        (VariantMarker::Label(rancher::MACHINE), &UNDER_RANCHER),
        (VariantMarker::Label(rancher::PLANS[0]), &WITH_CONTROLLER),
        (VariantMarker::Label(rancher::PLANS[1]), &WITH_CONTROLLER),
    ],
    ..PLAIN
};

static UNDER_RANCHER: PlatformSpec = PlatformSpec {
    before_minor: &[TRAEFIK],
    before_any_host: PLAIN.before_any_host,
    release_notes: PLAIN.release_notes,
    servers_take_pods: true,
    ..rancher::SPEC
};

static WITH_CONTROLLER: PlatformSpec = PlatformSpec {
    owner: Some(rancher::UPGRADE_CONTROLLER),
    ..PLAIN
};

pub(super) const PLAIN: PlatformSpec = PlatformSpec {
    name: "k3s",
    title: "k3s",
    installs_any_version: true,
    build: Some(BUILD),
    markers: &[PlatformMarker::Version(BUILD)],
    servers_take_pods: true,
    habits: UpgradeBehaviour {
        lagging_workers: Some(LostWhenLagging::SingleMinors),
        source: UPGRADES,
        ..NO_HABITS
    },
    upgraders: &[&NODES],
    before_minor: &[TRAEFIK, FLANNEL],
    before_any_host: &[general::RESTARTS_CONTAINERS],
    release_notes: Some(ReleaseNotes {
        of: "k3s",
        url: RELEASES,
    }),
    embedded_etcd: &ETCD,
    way_back: Some(WayBack {
        name: "k3s",
        offered: Offered::No,
        terms: "a previous minor version needs the datastore restored from a snapshot that was taken on it: everything that was \
                written since is lost",
        source: "https://docs.k3s.io/upgrades/roll-back",
        date: "2026-12-01",
    }),
    backup: BACKUP,
    ..SELF_MANAGED
};

const BACKUP: Backup = Backup {
    how: "# {unless:no-etcd}{if:maybe-etcd|With embedded etcd, run}{unless:maybe-etcd|Run} `k3s etcd-snapshot save` on a server.
# {if:no-etcd}No server has the role `etcd`. With SQLite, copy `/var/lib/rancher/k3s/server/db/`. An external database has its own tools.
# {if:maybe-etcd}With SQLite, copy `/var/lib/rancher/k3s/server/db/`. An external database has its own tools.
# Also save `/var/lib/rancher/k3s/server/token`. Without that token, the backup cannot be restored.",
    source: "https://docs.k3s.io/datastore/backup-restore",
    datastore: Datastore::ShownByRole,
    is_on_server: true,
};

pub(super) const TRAEFIK: MinorNote = MinorNote::new(
    32,
    "# **Prepare for Traefik v3**, unless the packaged Traefik is disabled. k3s 1.32 [upgrades it from v2](https://docs.k3s.io/upgrades).
# Routes in the API group `traefik.containo.us`, or with rules in v2 syntax, can then stop working.",
);

/// The warning for agents that stay behind 1.32. An agent chooses the identity of its Flannel only when it starts:
/// <https://github.com/k3s-io/k3s/pull/11569>.
const FLANNEL: MinorNote = MinorNote::new(
    32,
    "# **With k3s's Flannel, upgrade the agents as soon as all servers run 1.32.** Until then, even an agent with the latest patch can miss the routes to new nodes.
# If the steps below leave agents behind at that point, first plan with `--target 1.32 --finish-nodes`.",
);

/// The address of the release notes. The pages of the manual are not used, because they move when their minor gets old.
const RELEASES: &str = "https://github.com/k3s-io/k3s/releases";

static ETCD: [EmbeddedEtcd; 2] = [
    EmbeddedEtcd {
        upgrade: &ETCD_3_6,
        backported: Some("v1.33.11"),
        first: &["v1.32.11+k3s3", "v1.33.7+k3s3"],
        source: Source {
            url: "https://github.com/k3s-io/k3s/pull/13493",
            date: "2026-12-26",
        },
    },
    EmbeddedEtcd {
        upgrade: &ETCD_3_7,
        backported: None,
        first: &["v1.36.2+k3s1"],
        source: Source {
            url: RELEASES,
            date: "2026-12-27",
        },
    },
];

pub(super) const LIMITS: PlatformLimits = PlatformLimits {
    name: "k3s",
    title: "K3s",
    source: "https://docs.k3s.io/upgrades/manual",
    date: "2026-08",
    note: UPSTREAM_ALIKE,
    rows: &[],
};

static NODES: NodeUpgrader = NodeUpgrader {
    name: "k3s host",
    nodes: &[LINUX, NodeCondition::Built(BUILD)],
    keeps: KeptByUpgrade::Node,
    upgrade: &AGENT,
    server: Some(&SERVER),
    ..BY_HAND
};

const UPGRADES: &str = "https://docs.k3s.io/upgrades/manual";

pub(crate) static SERVER: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "#. Do not rerun the installer: it drops every option that you omit.
# Replace this node's k3s binary with {a-release}.
ssh {node} sudo systemctl restart k3s
{wait} --fail-on-newer",
)
.that_installs_before_commands()
.with_scope(TaskScope::Hosts)
.with_precautions(&AFTER_BACKUP);

pub(crate) static AGENT: TaskTemplate = command_template(
    Shell,
    UPGRADES,
    "#. Do not rerun the installer: it drops every option that you omit.
# Replace each node's k3s binary with the servers' release of {to}.
kubectl drain {node} --ignore-daemonsets
ssh {node} sudo systemctl restart k3s-agent
{wait} --fail-on-newer
kubectl uncordon {node}",
)
.that_installs_before_commands()
.with_scope(TaskScope::DrainedHosts);
