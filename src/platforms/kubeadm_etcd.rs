//! What `kubeadm upgrade` does to etcd. `advice::etcd` chooses between these templates.
//!
//! The source is `phases/upgrade/staticpods.go` of kubeadm: the image tag replaces kubeadm's own version, a newer member is
//! left alone, and only the upgrade of a member renews its certificates.

use super::hazards::{ETCD_3_6, ETCD_3_7, EtcdUpgrade};
use super::kubeadm::RECONFIGURING;
use super::template::Tested::Rehearsal;
use super::template::{MinorNote, TaskPurpose, TaskTemplate, command_template};
use crate::inventory::version::Minor;

/// An upgrade of etcd to its next minor, as `kubeadm upgrade` carries it out.
pub(crate) struct KubeadmEtcdUpgrade {
    pub(crate) upgrade: &'static EtcdUpgrade,
    /// The last minor of kubeadm that is known to start the older etcd, if `etcd.local.imageTag` names it.
    last_with_tag: u16,
    pub(crate) preview: &'static TaskTemplate,
}

impl KubeadmEtcdUpgrade {
    /// Whether kubeadm of this minor installs the etcd that this upgrade leads to, or a later one. False for `None`.
    pub(crate) fn is_installed_by(&self, kubeadm: Option<Minor>) -> bool {
        kubeadm >= Some(Minor::new(self.upgrade.from))
    }

    /// Whether kubeadm of this minor is known to start the etcd minor from before this upgrade, if `etcd.local.imageTag`
    /// names it.
    pub(crate) fn can_keep_older_etcd(&self, kubeadm: Minor) -> bool {
        kubeadm.number() <= self.last_with_tag
    }
}

pub(crate) static STEPS: [KubeadmEtcdUpgrade; 2] = [
    KubeadmEtcdUpgrade {
        upgrade: &ETCD_3_6,
        // 1.36 always passes `--feature-gates`, which 3.5 lacks: https://github.com/kubernetes/kubernetes/pull/135701
        last_with_tag: 35,
        preview: &BEFORE_ETCD_3_6,
    },
    KubeadmEtcdUpgrade {
        upgrade: &ETCD_3_7,
        last_with_tag: 37,
        preview: &BEFORE_ETCD_3_7,
    },
];

static BEFORE_ETCD_3_6: TaskTemplate = command_template(
    Rehearsal,
    ETCD_3_6.source.url,
    "# **Check etcd's version.**
# This step installs etcd 3.6 or newer. Unless every member has run 3.5.26 or newer first, removed members can return, and etcd can lose quorum.
# If a member below is older{choice}:",
)
.marked_as_dry_run_or_diff();

static BEFORE_ETCD_3_7: TaskTemplate = command_template(
    Rehearsal,
    ETCD_3_7.source.url,
    "# **Check etcd's version.**
# This step installs etcd 3.7, which first needs 3.6.11 or newer on every member. A patch of Kubernetes 1.36 may not bring that.
# If a member below is older{choice}:",
)
.marked_as_dry_run_or_diff();

pub(crate) const CHOICE: &str = ", choose one of these";

/// The first way that the runbook offers to patch an etcd member that is too old for etcd's next minor. Only this one ends
/// the risk before the step.
pub(crate) const PATCH_BEFORE: &str = "# - Patch etcd before this step: set `etcd.local.imageTag` in the `kubeadm-config` ConfigMap to an image of {etcd} or a later patch. Run `kubeadm upgrade apply` for the running patch of {before} on one control plane node, and `kubeadm upgrade node` on the others, one at a time. Then remove the tag. The warnings above hold for both commands.";

pub(crate) const PATCH_BY_TAG: &str = "# - Patch etcd in this step: first set `etcd.local.imageTag` in the `kubeadm-config` ConfigMap to an image of {etcd} or a later patch. A later checkbox removes the tag.
# - Or leave etcd as it is: add `--etcd-upgrade=false` to every `kubeadm upgrade` below. Its certificates are then not renewed until an upgrade without that flag, and the API stops when they expire: see `kubeadm certs check-expiration`.";

pub(crate) const PATCH_FIRST: &str = "# - Stop here. Upgrade the members to {etcd} as etcd describes, and print the runbook again. kubeadm {minor} may fail to start that etcd, so in this step `etcd.local.imageTag` in the `kubeadm-config` ConfigMap must not name its minor version either.";

pub(crate) static REMOVE_TAG: TaskTemplate = command_template(
    Rehearsal,
    RECONFIGURING,
    "# **Remove etcd's image tag.**
# Once every etcd member below runs {etcd} or newer, remove `etcd.local.imageTag` from the `kubeadm-config` ConfigMap, if it is set.
# With the tag, etcd gets no update, and kubeadm 1.36 and later cannot start etcd 3.5. Removing it restarts nothing: the next `kubeadm upgrade`, even for a patch, installs kubeadm's own etcd.",
)
.with_purpose(TaskPurpose::Chore);

/// The last lines of each etcd checkbox for kubeadm: a command that lists the members of etcd with their images.
pub(crate) const MEMBERS: &str = "#! {unless:etcd-pods}An external etcd is not listed, and stays as it is.
kubectl -n kube-system get pods -l component=etcd -o 'custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image'";

/// The check for etcd's experimental flags, for a step to this minor or a later one.
/// <https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/>
pub(crate) const EXPERIMENTAL_FLAGS: MinorNote = MinorNote::new(
    37,
    "# Replace each `--experimental-` flag that you have set in `etcd.local.extraArgs` of the `kubeadm-config` ConfigMap: etcd 3.7, which comes with kubeadm 1.37, does not start with one.
# {unless:past-etcd-3.5|Do that once etcd runs 3.6, because 3.5 does not know the new names. }kubeadm replaces its own two, `--experimental-initial-corrupt-check` and `--experimental-watch-progress-notify-interval`.
kubectl -n kube-system get pods -l component=etcd -o yaml | sed -n '/--experimental-/p'",
);
