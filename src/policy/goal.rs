//! The release that an upgrade or a rollback must reach, and whether an instance has. Reports and `wait` share this.

use std::fmt;

use super::question::{Question, Target};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::release::{Release, ReleaseOrder};
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Instance, Inventory, KubeProxy, Node, ProxyUpgradeUnit};

/// The version that an upgrade or a rollback must reach, with `next` and `+N` resolved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TargetVersion {
    pub(crate) release: Release,
    /// The target version as it was typed. Unlike `release`, it keeps a suffix that cannot be compared, such as
    /// `-aliyun.1`.
    typed: Version,
    /// Whether the control plane is already newer than the target, as may happen when several clusters are checked
    /// together. Nodes may still be below the target, but get no plan.
    pub(crate) is_passed: bool,
}

/// The version that one instance of a component runs, in a form that can be compared with the target.
#[derive(Clone, Copy)]
pub(crate) struct RunningVersion<'a> {
    pub(crate) binary: &'a Version,
    pub(crate) release: Release,
    pub(crate) emulated: Option<Minor>,
    /// Whether the component's patch numbers are independent of the cluster's, so that only its minor is compared with
    /// the target.
    has_own_patches: bool,
}

impl<'a> RunningVersion<'a> {
    pub(crate) fn of_kubelet(node: &'a Node) -> Option<Self> {
        let binary = node.kubelet.version.as_ref()?;
        Some(Self::new(binary, Release::of_kubelet(binary, &node.labels)))
    }

    pub(crate) fn of_binary(binary: &'a Version) -> Self {
        Self::new(binary, Release::of(binary))
    }

    const fn new(binary_version: &'a Version, release: Release) -> Self {
        Self {
            binary: binary_version,
            release,
            emulated: None,
            has_own_patches: false,
        }
    }

    /// The version of a control-plane instance, if it was read. A cloud-controller-manager numbers its patches by itself.
    pub(crate) fn of_control_plane_instance(instance: &'a Instance, inventory: &Inventory) -> Option<Self> {
        let host = instance.node.as_ref().and_then(|name| inventory.node(name));
        Some(Self {
            binary: instance.version.as_ref()?,
            release: Release::of_instance(instance, host)?,
            emulated: instance.emulated,
            has_own_patches: instance.component == Component::CloudControllerManager,
        })
    }

    /// The version of each kube-apiserver, where it was read.
    pub(crate) fn of_each_apiserver(inventory: &'a Inventory) -> impl Iterator<Item = Self> {
        let own = inventory
            .instances
            .iter()
            .filter(|it| it.component == Component::KubeApiserver);
        own.filter_map(|it| Self::of_control_plane_instance(it, inventory))
    }

    /// The version of a kube-proxy, to compare with the target of an upgrade. `control_plane_daemon_sets` are the
    /// DaemonSets that the platform updates with the control plane. Any other is an add-on, which providers do not build
    /// for every patch.
    pub(crate) fn of_kube_proxy(proxy: &'a KubeProxy, control_plane_daemon_sets: &[&str]) -> Option<Self> {
        Some(Self {
            has_own_patches: is_kube_proxy_an_add_on(proxy, control_plane_daemon_sets),
            ..Self::of_image_tag(proxy.version.as_ref()?)
        })
    }

    /// Makes comparisons with the target include the patch, even for an add-on, of which normally only the minor counts.
    /// `kubectl skew wait` uses this if the user names the component.
    pub(crate) const fn with_patch_comparison_forced(self) -> Self {
        Self {
            has_own_patches: false,
            ..self
        }
    }

    pub(crate) fn of_image_tag(binary: &'a Version) -> Self {
        Self::new(binary, Release::of_image_tag(binary))
    }

    /// Whether this version has reached `target`: it is the same, or newer in an upgrade, or older in a rollback. In an
    /// upgrade the emulated minor must have reached it too; in a rollback only the binary counts. `None` if the patch is
    /// needed and unknown.
    pub(crate) fn has_reached(self, target: Release, is_rollback: bool) -> Option<bool> {
        if !is_rollback && self.emulated.is_some_and(|emulated| emulated < target.minor) {
            return Some(false);
        }
        let wanted = if self.has_own_patches {
            target.minor.into()
        } else {
            target
        };
        match self.release.compare(wanted) {
            ReleaseOrder::Below => Some(is_rollback),
            ReleaseOrder::Same => Some(true),
            ReleaseOrder::Above => Some(!is_rollback),
            ReleaseOrder::Unknown => None,
        }
    }
}

/// Whether this kube-proxy is an add-on, which a patch upgrade of the cluster does not update. It is one unless it is a
/// static pod, or belongs to one of the DaemonSets that are updated with the control plane.
pub(crate) fn is_kube_proxy_an_add_on(proxy: &KubeProxy, control_plane_daemon_sets: &[&str]) -> bool {
    proxy.unit != ProxyUpgradeUnit::Static
        && !proxy
            .workload()
            .is_some_and(|it| it.is_daemon_set_named_in(control_plane_daemon_sets))
}

impl TargetVersion {
    /// The version that `question` asks to reach. `None` if there is neither a target nor a rollback, and for an upgrade
    /// to a target below the newest kube-apiserver, unless `allows_target_below_cluster`.
    pub(crate) fn from_question(
        question: &Question,
        inventory: &Inventory,
        allows_target_below_cluster: bool,
    ) -> Option<Self> {
        let apiservers = Apiservers::of(inventory);
        let goal = match (&question.target, question.rollback) {
            (None, false) => return None,
            (None, true) => Self::from_typed_version(Version::of_minor(
                Apiservers::newest_binary_minor(inventory)?.older_by(1),
            )),
            (Some(target), _) => Self::of_target(target, inventory)?,
        };
        let is_passed = !question.rollback && apiservers.is_some_and(|it| it.hi > goal.minor());
        (!is_passed || allows_target_below_cluster).then_some(Self { is_passed, ..goal })
    }

    /// The version that `target` means on this cluster; `None` if it is `next` or `+N` and the version of the
    /// kube-apiservers is unknown.
    pub(crate) fn of_target(target: &Target, inventory: &Inventory) -> Option<Self> {
        Some(Self::from_typed_version(match target {
            Target::Patch(version) => version.clone(),
            Target::Build { version, suffix } => format!("{version}{suffix}").parse().ok()?,
            _ => Version::of_minor(target.minor_on_cluster(inventory)?),
        }))
    }

    fn from_typed_version(typed: Version) -> Self {
        Self {
            release: Release::of(&typed),
            typed,
            is_passed: false,
        }
    }

    pub(crate) fn minor(&self) -> Minor {
        self.release.minor
    }

    pub(crate) fn typed_build_suffix(&self) -> &str {
        self.typed.suffix_after_numbers()
    }

    pub(crate) fn is_pre_release(&self) -> bool {
        self.release != self.release.without_pre_release()
    }

    /// Whether the target was typed with a build suffix, and `running` has the target's patch but does not show that
    /// suffix.
    pub(crate) fn matches_patch_but_not_build_suffix(&self, running: RunningVersion<'_>) -> bool {
        !["", running.binary.suffix_after_numbers()].contains(&self.typed_build_suffix())
            && running.release.truncated_to_precision_of(self.release) == self.release.without_vendor_build()
    }
}

impl fmt::Display for TargetVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.typed.raw().trim_start_matches('v'))
    }
}
