//! The backups of the distributions that only a label of their nodes shows. The general procedure with `etcdctl` fits none.

use super::openshift;
use super::spec::{Backup, Datastore};
use crate::inventory::Node;
use crate::inventory::labels::{CANONICAL_ROLE, MICROK8S_CONTROL_PLANE};

/// The command is in `pkg/cmd/admin.go` of <https://github.com/openshift/microshift>.
const MICROSHIFT: Backup = Backup {
    how: "# Stop MicroShift, run `sudo microshift backup /var/lib/microshift-backups/NAME`, and start it again.",
    source: "",
    datastore: Datastore::AlwaysEtcd,
    is_on_server: true,
};

const MICROK8S: Backup = Backup {
    how: "# Run `microk8s dbctl backup` on a control plane node. It saves dqlite, the datastore of the add-on `ha-cluster`, which is on by default.",
    source: "https://github.com/canonical/microk8s/blob/master/scripts/wrappers/dbctl.py",
    datastore: Datastore::NotShown,
    is_on_server: true,
};

const CANONICAL: Backup = Backup {
    how: "# Canonical's guide uses Velero, which saves the objects of the cluster.",
    source: "https://github.com/canonical/k8s-snap/blob/main/docs/canonicalk8s/snap/howto/backup-restore.md",
    datastore: Datastore::NotShown,
    is_on_server: false,
};

/// The backup of the distribution that this node shows, if it is one of these.
pub(crate) fn backup_for(node: &Node) -> Option<Backup> {
    if (node.labels.iter()).any(|(key, value)| (key.as_str(), value.as_str()) == openshift::MICROSHIFT) {
        return Some(MICROSHIFT);
    }
    let microk8s = node.label(MICROK8S_CONTROL_PLANE).map(|_| MICROK8S);
    microk8s.or_else(|| node.label(CANONICAL_ROLE).map(|_| CANONICAL))
}
