//! The release that an upgrade or a rollback must reach, and whether an instance has. Reports and `wait` share this.

use std::fmt;

use super::question::{Question, Target};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::release::{Order, Release};
use crate::inventory::version::{Minor, Version};
use crate::inventory::{Instance, Inventory, KubeProxy, Node, ProxyUnit};

/// A target with `next` and `+N` resolved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Goal {
    pub(crate) release: Release,
    /// The goal as it was typed. Unlike `release`, it keeps a suffix that cannot be compared, such as `-aliyun.1`.
    typed: Version,
    /// Whether the control plane is beyond the goal, as may happen for one of many clusters. Nodes may still be below it,
    /// but get no plan.
    pub(crate) is_passed: bool,
}

/// The version of one instance.
#[derive(Clone, Copy)]
pub(crate) struct Running<'a> {
    pub(crate) binary: &'a Version,
    pub(crate) release: Release,
    pub(crate) emulated: Option<Minor>,
    /// Whether the instance's patches are not those of the cluster, so that only its minor counts.
    has_own_patches: bool,
}

impl<'a> Running<'a> {
    pub(crate) fn kubelet(node: &'a Node) -> Option<Self> {
        let binary = node.kubelet.version.as_ref()?;
        Some(Self::new(binary, Release::of_kubelet(binary, &node.labels)))
    }

    pub(crate) fn of(binary: &'a Version) -> Self {
        Self::new(binary, Release::of(binary))
    }

    const fn new(binary: &'a Version, release: Release) -> Self {
        Self {
            binary,
            release,
            emulated: None,
            has_own_patches: false,
        }
    }

    /// The version of a control-plane instance, if it was read. A cloud-controller-manager numbers its patches by itself.
    pub(crate) fn instance(instance: &'a Instance, inventory: &Inventory) -> Option<Self> {
        let host = instance.node.as_ref().and_then(|name| inventory.node(name));
        Some(Self {
            binary: instance.version.as_ref()?,
            release: Release::of_instance(instance, host)?,
            emulated: instance.emulated,
            has_own_patches: instance.component == Component::CloudControllerManager,
        })
    }

    /// The kube-apiservers whose version was read.
    pub(crate) fn apiservers(inventory: &'a Inventory) -> impl Iterator<Item = Self> {
        let own = inventory
            .instances
            .iter()
            .filter(|it| it.component == Component::KubeApiserver);
        own.filter_map(|it| Self::instance(it, inventory))
    }

    /// The version of a kube-proxy, to compare with the goal of an upgrade. `control_plane_daemon_sets` are the DaemonSets that the
    /// platform updates with the control plane. Any other is an add-on, which providers do not build for every patch.
    pub(crate) fn kube_proxy(proxy: &'a KubeProxy, control_plane_daemon_sets: &[&str]) -> Option<Self> {
        Some(Self {
            has_own_patches: is_add_on(proxy, control_plane_daemon_sets),
            ..Self::image(proxy.version.as_ref()?)
        })
    }

    /// This version with its patch compared too, even if it is an add-on's, as for a wait that names the component.
    pub(crate) const fn compared_by_patch(self) -> Self {
        Self {
            has_own_patches: false,
            ..self
        }
    }

    pub(crate) fn image(binary: &'a Version) -> Self {
        Self::new(binary, Release::of_image(binary))
    }

    /// Whether this version meets `goal`. A newer version meets the goal of an upgrade, and an older one that of a
    /// rollback. An upgrade is done when the emulated minor has moved too, and a rollback when the binary has. `None` if
    /// its patch is needed and unknown.
    pub(crate) fn meets(self, goal: Release, is_rollback: bool) -> Option<bool> {
        if !is_rollback && self.emulated.is_some_and(|emulated| emulated < goal.minor) {
            return Some(false);
        }
        let wanted = if self.has_own_patches {
            goal.minor.into()
        } else {
            goal
        };
        match self.release.compare(wanted) {
            Order::Below => Some(is_rollback),
            Order::Same => Some(true),
            Order::Above => Some(!is_rollback),
            Order::Unknown => None,
        }
    }
}

/// Whether no step for a patch updates this kube-proxy. `control_plane_daemon_sets` are the DaemonSets that go with the control plane.
pub(crate) fn is_add_on(proxy: &KubeProxy, control_plane_daemon_sets: &[&str]) -> bool {
    proxy.unit != ProxyUnit::Static
        && !proxy
            .workload()
            .is_some_and(|it| it.is_one_of(control_plane_daemon_sets))
}

impl Goal {
    /// The goal of a question. `None` if there is neither a target nor a rollback, and for an upgrade to a target below
    /// the newest kube-apiserver, unless that counts as reached.
    pub(crate) fn of(question: &Question, inventory: &Inventory, is_reached: bool) -> Option<Self> {
        let apiservers = Apiservers::of(inventory);
        let goal = match (&question.target, question.rollback) {
            (None, false) => return None,
            (None, true) => Self::new(Version::of_minor(
                Apiservers::newest_binary(inventory)?.older_by(1),
            )),
            (Some(target), _) => Self::of_target(target, inventory)?,
        };
        let is_passed = !question.rollback && apiservers.is_some_and(|it| it.hi > goal.minor());
        (!is_passed || is_reached).then_some(Self { is_passed, ..goal })
    }

    /// The goal for `target`; `None` if it is `next` or `+N` and the version of the kube-apiservers is unknown.
    pub(crate) fn of_target(target: &Target, inventory: &Inventory) -> Option<Self> {
        Some(Self::new(match target {
            Target::Patch(version) => version.clone(),
            Target::Build { version, suffix } => format!("{version}{suffix}").parse().ok()?,
            _ => Version::of_minor(target.minor_on_cluster(inventory)?),
        }))
    }

    fn new(typed: Version) -> Self {
        Self {
            release: Release::of(&typed),
            typed,
            is_passed: false,
        }
    }

    pub(crate) fn minor(&self) -> Minor {
        self.release.minor
    }

    pub(crate) fn suffix(&self) -> &str {
        self.typed.suffix()
    }

    pub(crate) fn is_pre_release(&self) -> bool {
        self.release != self.release.released()
    }

    /// Whether the goal was typed with a suffix, and this instance runs the goal's patch without showing that build.
    pub(crate) fn is_met_without_showing_build(&self, running: Running<'_>) -> bool {
        !["", running.binary.suffix()].contains(&self.suffix())
            && running.release.as_precise_as(self.release) == self.release.without_build()
    }
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.typed.raw().trim_start_matches('v'))
    }
}
