//! DigitalOcean Kubernetes.

use super::hazards::{Hint, Source};
use super::row::{Row, instruction_row};
use super::spec::{
    Habits, MANAGED, Marker, PoolLabel, ReleaseNotes, Spec, undocumented_way_back, updates_kube_proxy,
};
use super::upgrader::{AUTOMATIC, Upgrader};

/// The label of a node pool. <https://docs.digitalocean.com/products/kubernetes/details/managed/>
const POOL: &str = "doks.digitalocean.com/node-pool";

pub(crate) static SPEC: Spec = Spec {
    name: "doks",
    title: "DOKS",
    build: Some("-do."),
    markers: &[Marker::Labels(&[POOL])],
    pools: &[PoolLabel::Pool(POOL)],
    control_plane: &UPGRADE,
    habits: Habits {
        moves_nodes: true,
        ..updates_kube_proxy(UPGRADE.source)
    },
    upgraders: &[&NODES],
    picks_image: true,
    blocked_drain_hint: Some(Hint {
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
    way_back: Some(undocumented_way_back("DOKS", UPGRADE.source)),
    ..MANAGED
};

static NODES: Upgrader = Upgrader {
    name: "DOKS",
    upgrade: &FINISH,
    ..AUTOMATIC
};

pub(crate) static UPGRADE: Row = instruction_row(
    "https://docs.digitalocean.com/products/kubernetes/how-to/upgrade-cluster/",
    "# Upgrade the cluster to {a-version}, as `doctl kubernetes cluster get-upgrades` lists it, in the form `{minor}.PATCH-do.N`.
# {unless:patch}DOKS offers {minor} only from the latest patch of {from}, so that upgrade may have to come first.
# Each upgrade replaces every node.
{wait}",
);

pub(crate) static FINISH: Row = instruction_row(
    "https://docs.digitalocean.com/products/kubernetes/how-to/upgrade-cluster/",
    "# DOKS replaces every node in a cluster upgrade, so the last one has not finished. Let it finish, or recycle these nodes.
{wait}",
);
