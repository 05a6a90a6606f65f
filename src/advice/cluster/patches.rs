//! The patch that `--target` names: what still lacks it after the steps so far, and what a wait may ask for.

use std::collections::BTreeSet;

use super::{InstalledMinors, SimulatedCluster};
use crate::advice::model::PatchRange;
use crate::inventory::component::Component;
use crate::inventory::release::Release;
use crate::inventory::version::Minor;
use crate::inventory::{Instance, Inventory, ProxyUpgradeUnit};
use crate::platforms::{self, PlatformSpec};
use crate::policy::goal::{RunningVersion, TargetVersion};

/// The lowest release that components run after the commands that install the target version. A package command takes no
/// suffix, and so installs the final release if `--target` names a pre-release. But it leaves alone what meets the target
/// already.
pub(super) fn lowest_release_after_target_patch(goal: &TargetVersion, inventory: &Inventory) -> Release {
    let (typed, released) = (goal.release, goal.release.without_pre_release());
    let instances = inventory.instances.iter().map(|it| it.version.as_ref());
    let proxies = inventory.nodes.iter().flat_map(|it| &it.proxies);
    let kubelets = inventory.nodes.iter().map(|it| it.kubelet.version.as_ref());
    let versions = instances
        .chain(kubelets)
        .chain(proxies.map(|it| it.running_or_starting_version()));
    let stays = |it: Release| !it.is_below(typed) && it.is_below(released);
    if PlatformSpec::for_runbook(inventory).takes_suffix || versions.flatten().map(Release::of).any(stays) {
        typed
    } else {
        released
    }
}

impl<'a> SimulatedCluster<'a> {
    /// The target version, if `--target` names a patch of this minor.
    pub(in crate::advice) fn target_if_patch_of(&self, minor: Minor) -> Option<&'a TargetVersion> {
        self.patched.filter(|goal| goal.minor() == minor)
    }

    pub(in crate::advice) fn target_is_patch_of(&self, minor: Minor) -> bool {
        self.target_if_patch_of(minor).is_some()
    }

    /// Whether only the vendor can choose the patch of this node; without a node, that of the control plane.
    pub(in crate::advice) fn vendor_chooses_patch(&self, node_or_control_plane: Option<usize>) -> bool {
        let has_patch = |goal: &TargetVersion| {
            RunningVersion::of_each_apiserver(self.inventory).all(|it| !it.release.is_below(goal.release))
        };
        self.platform.patches_itself.is_some()
            && node_or_control_plane
                .map(|node| self.upgrader(node))
                .is_none_or(|upgrader| {
                    upgrader.has_own_patches || upgrader.takes_latest && !self.patched.is_some_and(has_patch)
                })
    }

    /// The release that `kubectl skew wait` asks of the control plane, and of all that moves with it, after a step to this
    /// minor.
    pub(in crate::advice) fn control_plane_release_to_wait_for(&self, to: Minor) -> Release {
        let typed = self
            .target_if_patch_of(to)
            .filter(|_| !self.vendor_chooses_patch(None));
        typed.and(self.installed).unwrap_or(to.into())
    }

    /// The release that `kubectl skew wait` asks of this node after a step to the minor `to`.
    pub(in crate::advice) fn node_release_to_wait_for(&self, node: usize, to: Minor) -> Release {
        let typed = self
            .target_if_patch_of(to)
            .filter(|_| !self.vendor_chooses_patch(Some(node)));
        typed.and(self.installed).unwrap_or(to.into())
    }

    /// The lowest release of the kube-apiservers once they have the patch that `--target` names. `None` unless that is a
    /// patch of the minor `to`.
    pub(in crate::advice) fn apiserver_release_after_target_patch(&self, to: Minor) -> Option<Release> {
        let today = RunningVersion::of_each_apiserver(self.inventory)
            .map(|it| it.release)
            .min()?;
        Some(today.max(self.target_if_patch_of(to)?.release))
    }

    /// Whether `--target` names a patch, and `release` has the same minor with a lower patch or build.
    pub(in crate::advice) fn is_below_target_patch(&self, release: Release) -> bool {
        self.target_if_patch_of(release.minor)
            .is_some_and(|goal| release.is_below(goal.release))
    }

    /// The minor that the node runs after the commands so far, with its patch while that is below the patch of `--target`.
    pub(in crate::advice) fn node_release_after_steps(&self, node: usize) -> Option<Release> {
        let minor = self.node_minor_after_steps(node)?;
        let below = self
            .node_releases_today(node)
            .filter(|it| self.is_below_target_patch(*it))
            .min();
        Some(
            below
                .filter(|_| self.node_lacks_target_patch(node, minor))
                .unwrap_or(minor.into()),
        )
    }

    /// Whether `--target` names a patch of the minor `to`, and the node still runs a lower patch of it after the steps so
    /// far.
    pub(in crate::advice) fn node_lacks_target_patch(&self, node: usize, to: Minor) -> bool {
        let InstalledMinors { planned, carried } = self.members[node].moved;
        self.target_is_patch_of(to)
            && planned.max(carried) < Some(to)
            && self
                .node_releases_today(node)
                .any(|it| self.is_below_target_patch(it))
    }

    /// Whether the kubelet reaches `to` by one minor, or by a patch.
    pub(in crate::advice) fn is_one_minor_or_patch_below(&self, node: usize, to: Minor) -> bool {
        self.kubelet_minor_after_planned_steps(node).map(Minor::next) == Some(to)
            || self.node_lacks_target_patch(node, to)
    }

    /// Whether a step to `to` changes only the node's patch, and does so by restarting the kubelet, without replacing the
    /// node.
    pub(in crate::advice) fn is_patched_in_place(&self, node: usize, to: Minor) -> bool {
        self.upgrader(node).patches_in_place && self.node(node).kubelet_minor() == Some(to)
    }

    /// Whether this control plane instance runs the minor of `--target` today, with a lower patch than `--target` names.
    pub(in crate::advice) fn instance_lacks_target_patch(&self, instance: &Instance) -> bool {
        let is_own = instance.judged && instance.component != Component::CloudControllerManager;
        is_own
            && RunningVersion::of_control_plane_instance(instance, self.inventory)
                .is_some_and(|it| self.is_below_target_patch(it.release))
    }

    /// Today's versions of the node's kubelet and static kube-proxies.
    pub(in crate::advice) fn node_releases_today(
        &self,
        node: usize,
    ) -> impl Iterator<Item = Release> + use<'a> {
        let own = self.node(node);
        let statics = own
            .proxies
            .iter()
            .filter(|proxy| proxy.unit == ProxyUpgradeUnit::Static);
        RunningVersion::of_kubelet(own)
            .into_iter()
            .map(|it| it.release)
            .chain(statics.filter_map(|proxy| proxy.running_or_starting_version().map(Release::of_image_tag)))
    }

    /// Today's versions of all that a command for the control plane sets, apart from nodes.
    pub(in crate::advice) fn control_plane_releases(&self) -> impl Iterator<Item = Release> + use<'a> {
        let inventory = self.inventory;
        let instances = inventory.instances.iter();
        let own = instances.filter(|it| it.component != Component::CloudControllerManager);
        let carried = platforms::upgrade_behaviour(self.inventory).kube_proxies;
        let nodes = self.inventory.nodes.iter().take_while(|_| !carried.is_empty());
        let proxies = nodes.flat_map(|node| &node.proxies);
        let proxies = proxies.filter(move |proxy| {
            proxy
                .workload()
                .is_some_and(|it| it.is_daemon_set_named_in(carried))
        });
        let own =
            own.filter_map(|it| Some(RunningVersion::of_control_plane_instance(it, inventory)?.release));
        own.chain(proxies.filter_map(|it| it.running_or_starting_version().map(Release::of_image_tag)))
    }

    /// The lowest and highest of the `releases` that are below the patch of `--target`, and that patch. `None` unless the
    /// current step changes only the patch.
    pub(in crate::advice) fn range_below_target_patch(
        &self,
        releases: impl Iterator<Item = Release>,
    ) -> Option<PatchRange> {
        let goal = self.patched.filter(|_| self.is_patching)?;
        let below = releases.filter(|it| self.is_below_target_patch(*it));
        let below: BTreeSet<Release> = below
            .map(|it| it.shortest_form_distinct_from(goal.release))
            .collect();
        let text = |own: Option<&Release>| own.copied().unwrap_or(goal.minor().into()).to_string();
        Some(PatchRange {
            lowest: text(below.first()),
            highest: text(below.last()),
            to: goal.to_string(),
        })
    }
}
