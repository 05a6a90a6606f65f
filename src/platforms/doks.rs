//! DigitalOcean Kubernetes.

use super::hazards::{Source, SourcedHint};
use super::spec::{
    MANAGED, PlatformMarker, PlatformSpec, PoolLabel, ReleaseNotes, UpgradeBehaviour,
    behaviour_that_updates_kube_proxy, undocumented_rollback,
};
use super::template::{TaskTemplate, instruction_template};
use super::upgrader::{AUTOMATIC, NodeUpgrader};

/// The label of a node pool. <https://docs.digitalocean.com/products/kubernetes/details/managed/>
const POOL: &str = "doks.digitalocean.com/node-pool";

pub(crate) static SPEC: PlatformSpec = PlatformSpec {
    name: "doks",
    title: "DOKS",
    build: Some("-do."),
    markers: &[PlatformMarker::Labels(&[POOL])],
    pools: &[PoolLabel::Pool(POOL)],
    control_plane: &UPGRADE,
    habits: UpgradeBehaviour {
        moves_nodes: true,
        ..behaviour_that_updates_kube_proxy(UPGRADE.source)
    },
    upgraders: &[&NODES],
    picks_image: true,
    blocked_drain_hint: Some(SourcedHint {
        text: "DOKS waits for 15 minutes, and then deletes the pods.",
        source: Source {
            url: UPGRADE.source,
            date: "2027-01-03",
        },
    }),
    release_notes: Some(ReleaseNotes {
        of: "DOKS",
        url: "https://docs.digitalocean.com/products/kubernetes/details/changelog/",
    }),
    way_back: Some(undocumented_rollback("DOKS", UPGRADE.source)),
    ..MANAGED
};

static NODES: NodeUpgrader = NodeUpgrader {
    name: "DOKS",
    upgrade: &FINISH,
    ..AUTOMATIC
};

pub(crate) static UPGRADE: TaskTemplate = instruction_template(
    "https://docs.digitalocean.com/products/kubernetes/how-to/upgrade-cluster/",
    "# Upgrade the cluster to {a-version}, as `doctl kubernetes cluster get-upgrades` lists it, in the form `{minor}.PATCH-do.N`.
# {unless:patch}DOKS offers {minor} only from the latest patch of {from}, so that upgrade may have to come first.
# Each upgrade replaces every node.
{wait}",
);

pub(crate) static FINISH: TaskTemplate = instruction_template(
    "https://docs.digitalocean.com/products/kubernetes/how-to/upgrade-cluster/",
    "# DOKS replaces every node in a cluster upgrade, so the last one has not finished. Let it finish, or recycle these nodes.
{wait}",
);
