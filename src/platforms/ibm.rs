//! IBM Cloud Kubernetes Service (IKS), and Red Hat OpenShift on IBM Cloud (ROKS).

use super::limits::{PlatformLimits, kubelet_limit};
use super::spec::{MANAGED, Offered, PlatformMarker, PlatformSpec, PoolLabel, ReleaseNotes, WayBack};
use super::template::{TaskTemplate, instruction_template};
use super::upgrader::{BY_HAND, NodeUpgrader};

/// The label of a worker pool. <https://cloud.ibm.com/docs/containers?topic=containers-kubernetes-service-cli>
const POOL: &str = "ibm-cloud.kubernetes.io/worker-pool-name";

pub(crate) static IKS: PlatformSpec = PlatformSpec {
    name: "iks",
    title: "IKS",
    takes_suffix: false,
    markers: &[PlatformMarker::Version("+IKS"), PlatformMarker::Labels(&[POOL])],
    pools: &[PoolLabel::Pool(POOL)],
    control_plane: &IKS_MASTER,
    upgraders: &[&IKS_WORKERS],
    release_notes: Some(ReleaseNotes {
        of: "IKS",
        url: "https://cloud.ibm.com/docs/containers?topic=containers-cs_versions",
    }),
    way_back: Some(WayBack {
        name: "IBM Cloud Kubernetes Service",
        offered: Offered::No,
        terms: "a master cannot be reverted after its update",
        source: "https://cloud.ibm.com/docs/containers?topic=containers-update",
        date: "2026-12-26",
    }),
    ..MANAGED
};

pub(crate) static ROKS: PlatformSpec = PlatformSpec {
    name: "roks",
    title: "ROKS",
    markers: &[PlatformMarker::Labels(&[
        POOL,
        crate::inventory::labels::OPENSHIFT,
    ])],
    pools: &[PoolLabel::Pool(POOL)],
    workers_have_master_role: true,
    control_plane: &ROKS_MASTER,
    upgraders: &[&ROKS_WORKERS],
    release_notes: Some(ReleaseNotes {
        of: "ROKS",
        url: "https://cloud.ibm.com/docs/openshift?topic=openshift-openshift_versions",
    }),
    way_back: Some(WayBack {
        name: "Red Hat OpenShift on IBM Cloud",
        offered: Offered::No,
        terms: "a master cannot be reverted after its update",
        source: "https://cloud.ibm.com/docs/openshift?topic=openshift-update",
        date: "2026-12-26",
    }),
    ..MANAGED
};

pub(super) const IKS_LIMITS: PlatformLimits = PlatformLimits {
    name: "iks",
    title: "IBM Cloud Kubernetes Service",
    source: "https://cloud.ibm.com/docs/containers?topic=containers-update",
    date: "2026-07-30",
    note: "workers may be two minors behind the master",
    rows: &[kubelet_limit(
        2,
        "https://cloud.ibm.com/docs/containers?topic=containers-update",
        "2026-07-30",
    )],
};

pub(super) const ROKS_LIMITS: PlatformLimits = PlatformLimits {
    name: "roks",
    title: "Red Hat OpenShift on IBM Cloud",
    source: "https://cloud.ibm.com/docs/openshift?topic=openshift-update-master",
    date: "2026-11-06",
    note: "a worker may be one minor behind its master, fewer than OpenShift's own rule allows",
    rows: &[kubelet_limit(
        1,
        "https://cloud.ibm.com/docs/openshift?topic=openshift-update-master",
        "2026-11-06",
    )],
};

static IKS_WORKERS: NodeUpgrader = NodeUpgrader {
    name: "IKS worker",
    takes_latest: true,
    upgrade: &IKS_POOL,
    ..BY_HAND
};

static ROKS_WORKERS: NodeUpgrader = NodeUpgrader {
    name: "ROKS worker",
    takes_latest: true,
    upgrade: &ROKS_POOL,
    ..BY_HAND
};

const IKS_UPDATE: &str = "https://cloud.ibm.com/docs/containers?topic=containers-update";

const ROKS_UPDATE: &str = "https://cloud.ibm.com/docs/openshift?topic=openshift-update";

pub(crate) static IKS_MASTER: TaskTemplate = instruction_template(
    IKS_UPDATE,
    "# {if:patch}IBM installs patches such as {version} on the master by itself, over several days. Update it manually only if you do not want to wait, or if IBM skips this patch or this cluster.
# Update the master to {to} with `ibmcloud ks cluster master update --cluster CLUSTER --version {to}`, and wait until its status is Ready.
#! Without `--version`, IBM installs its default version, which can be the next minor version.
{wait}",
);

pub(crate) static IKS_POOL: TaskTemplate = instruction_template(
    IKS_UPDATE,
    "# Drain and update one worker at a time: on VPC with `ibmcloud ks worker replace --cluster CLUSTER --worker ID --update`, on classic infrastructure with `ibmcloud ks worker update --cluster CLUSTER --worker ID`.
# Workers that are named in one request are replaced together.
{wait}",
);

pub(crate) static ROKS_MASTER: TaskTemplate = instruction_template(
    ROKS_UPDATE,
    "# {if:patch}IBM installs patches such as {version} on the master by itself, over several days. Update it manually only if you do not want to wait, or if IBM skips this patch or this cluster.
# Look up [the OpenShift release](https://cloud.ibm.com/docs/openshift?topic=openshift-openshift_versions) with Kubernetes {to}. `ibmcloud oc versions` shows its exact name.
# Update the master with `ibmcloud oc cluster master update --cluster CLUSTER --version RELEASE`, and wait until its status is Ready.
#! Without `--version`, IBM installs its default version, which can be the next minor version.
{wait}",
);

pub(crate) static ROKS_POOL: TaskTemplate = instruction_template(
    ROKS_UPDATE,
    "# Drain and update one worker at a time: on VPC with `ibmcloud oc worker replace --cluster CLUSTER --worker ID --update`, on classic infrastructure with `ibmcloud oc worker update --cluster CLUSTER --worker ID`.
# A bare-metal worker on VPC takes `ibmcloud oc worker reload` in place of `replace`.
# Workers that are named in one request are replaced together.
{wait}",
);
