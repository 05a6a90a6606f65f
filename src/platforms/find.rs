//! Finds the platform that upgrades a cluster, and the upgrader of each of its nodes.

use super::spec::{
    Lockstep, Offered, PlatformCloudManager, PlatformSpec, SELF_MANAGED, UpgradeBehaviour, VariantMarker,
    WayBack,
};
use super::template::{ChecklistItem, ChecklistTopic};
use super::upgrader::NodeUpgrader;
use super::{ALL, cluster_api, eks, general, local, others};
use crate::inventory::apiservers::Apiservers;
use crate::inventory::component::Component;
use crate::inventory::image::ImageReference;
use crate::inventory::labels::CANONICAL_ROLE;
use crate::inventory::platform::Detected;
use crate::inventory::version::Minor;
use crate::inventory::{BindingKind, Instance, Inventory, Node};

/// The product that a cluster runs on top of its detected platform: a variant such as Kubespray, or a local cluster such as
/// minikube.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DetectedProduct {
    /// One of the platform's [`PlatformSpec::variants`].
    variant: Option<&'static PlatformSpec>,
    /// The product for laptops, such as minikube, if one has made the cluster.
    local: Option<&'static PlatformSpec>,
}

impl DetectedProduct {
    pub(crate) fn of(inventory: &Inventory) -> Self {
        let nodes = inventory.nodes.iter().filter(|node| node.virtual_node.is_none());
        let platform = Self::default().spec_of_variant_or_platform(inventory.platform.as_ref());
        let variant = platform.variants.iter().find(|(variant, _)| match *variant {
            VariantMarker::Label(key) => nodes.clone().any(|node| node.label(key).is_some()),
            VariantMarker::OwnApiservers => inventory.has_apiserver_on_node(),
            VariantMarker::ApiserverArgument(it) => inventory.details.apiserver_arguments.contains(it),
        });
        let variant = variant.map(|&(_, spec)| spec);
        Self {
            variant,
            local: local::detect_laptop_product(variant.unwrap_or(platform), &nodes),
        }
    }

    /// The description of what upgrades the control plane: the detected platform or its variant, or else
    /// [`general::UNKNOWN`].
    pub(crate) fn spec_of_variant_or_platform(self, detected: Option<&Detected>) -> &'static PlatformSpec {
        let platform = detected.map(|it| it.platform.spec());
        self.variant.or(platform).unwrap_or(&general::UNKNOWN)
    }

    /// The platform whose procedure the operator follows.
    pub(crate) fn spec_for_runbook(self, detected: Option<&Detected>) -> &'static PlatformSpec {
        self.local
            .unwrap_or_else(|| self.spec_of_variant_or_platform(detected))
    }
}

impl PlatformSpec {
    /// The platform or variant that upgrades the control plane of this cluster.
    pub(crate) fn that_upgrades_control_plane(inventory: &Inventory) -> &'static Self {
        inventory
            .product
            .spec_of_variant_or_platform(inventory.platform.as_ref())
    }

    /// The platform whose procedure the operator of this cluster follows. On a laptop, that is a product such as minikube.
    pub(crate) fn for_runbook(inventory: &Inventory) -> &'static Self {
        inventory.product.spec_for_runbook(inventory.platform.as_ref())
    }

    pub(crate) fn of_local_cluster(inventory: &Inventory) -> Option<&'static Self> {
        inventory.product.local
    }

    /// Whether the platform offers this minor.
    pub(crate) const fn offers_minor(&self, minor: Minor) -> bool {
        minor.number() >= self.every_minor_from || minor.number().is_multiple_of(2)
    }

    /// The first minor above this one that the platform offers.
    pub(crate) const fn next_offered_minor(&self, minor: Minor) -> Minor {
        minor.newer_by(if self.offers_minor(minor.next()) { 1 } else { 2 })
    }

    /// All minors above this one that the platform offers, in order.
    pub(crate) fn offered_minors_after(&self, minor: Minor) -> impl Iterator<Item = Minor> {
        let newer = (minor.number()..u16::MAX).map(|it| Minor::new(it).next());
        newer.filter(|it| self.offers_minor(*it))
    }

    /// Whether this is a platform that the cluster shows, and not [`general::UNKNOWN`].
    pub(crate) fn is_recognised(&self) -> bool {
        *self != general::UNKNOWN
    }

    /// The platform's title, or `None` if the platform is not recognised.
    pub(crate) fn known_title(&self) -> Option<&'static str> {
        self.is_recognised().then_some(self.title)
    }

    /// The variant of this platform for a cluster that runs its kube-apiservers as pods, if there is one.
    pub(crate) fn self_hosted_variant(&self) -> Option<&'static Self> {
        let mut variants = self.variants.iter();
        variants.find_map(|&(variant, spec)| matches!(variant, VariantMarker::OwnApiservers).then_some(spec))
    }

    /// The upgraders that the platform's nodes may have, in the order in which they are tried. Fargate, Auto Mode and
    /// Karpenter are recognised under any platform, such as Cluster API.
    pub(super) fn all_upgraders(&self) -> impl Iterator<Item = &'static NodeUpgrader> + use<> {
        let first = [&eks::FARGATE, &eks::AUTO_MODE, self.karpenter];
        first.into_iter().chain(self.upgraders.iter().copied())
    }

    fn upgrader(&self, node: &Node) -> &'static NodeUpgrader {
        let spec = if self.cannot_upgrade_os_of(node) {
            &SELF_MANAGED
        } else {
            self
        };
        let mut all = spec.all_upgraders();
        (all.find(|upgrader| upgrader.manages(node, &node.machine.owner))).unwrap_or(&general::HOSTS)
    }

    /// Whether the platform upgrades only its own operating system, and this node runs another.
    pub(crate) fn cannot_upgrade_os_of(&self, node: &Node) -> bool {
        self.foreign_node_hint.is_some() && node.machine.has_general_purpose_os
    }
}

/// What upgrades a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UpgradersOfNode {
    pub(crate) own: &'static NodeUpgrader,
    /// The way of upgrading the node that the runbook describes. It differs from `own` on a local cluster, such as
    /// minikube.
    pub(crate) advised: &'static NodeUpgrader,
}

impl Default for UpgradersOfNode {
    fn default() -> Self {
        let (own, advised) = (&general::HOSTS, &general::HOSTS);
        Self { own, advised }
    }
}

impl UpgradersOfNode {
    pub(crate) fn of(node: &Node, platform: &PlatformSpec, laptop_product: Option<&PlatformSpec>) -> Self {
        let own = platform.upgrader(node);
        Self {
            own,
            advised: laptop_product.map_or(own, |it| it.upgrader(node)),
        }
    }
}

/// What the platform of this cluster does by itself when its control plane is upgraded.
pub(crate) fn upgrade_behaviour(inventory: &Inventory) -> UpgradeBehaviour {
    let spec = PlatformSpec::that_upgrades_control_plane(inventory);
    let mut habits = spec.habits;
    // One command replaces or upgrades all nodes of a local cluster.
    if PlatformSpec::of_local_cluster(inventory).is_some() {
        habits.lockstep = Lockstep::OnRequest;
    }
    let is_of_kubeadm = |node: &Node| {
        node.binding
            .is_some_and(|it| it.kind == BindingKind::ClusterApiMachine)
    };
    if *spec == cluster_api::SPEC && !inventory.nodes.iter().any(is_of_kubeadm) {
        let distribution = inventory.distribution.as_ref();
        habits.kube_proxies = distribution.map_or(&[], |it| it.platform.spec().habits.kube_proxies);
    }
    habits
}

/// Who chooses the version of a cluster's cloud-controller-manager.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CloudManagerChoice {
    /// How the platform chooses the cloud-controller-manager, if the running image is one that it would choose.
    terms: Option<&'static PlatformCloudManager>,
    is_pinned: bool,
}

impl CloudManagerChoice {
    /// Finds whether the platform or the cluster's owner chooses the version. It must be called on the cluster as it was
    /// read: later in a plan, an image that the platform chose is as far behind as a pinned one.
    pub(crate) fn detect(inventory: &Inventory) -> Self {
        let Some(terms) = PlatformSpec::that_upgrades_control_plane(inventory).chosen_manager else {
            return Self::default();
        };
        let is_own = |it: &&Instance| {
            let path = it
                .image
                .as_deref()
                .and_then(|image| ImageReference::parse(image).known_path());
            path.is_some_and(|path| terms.images.contains(&path.as_str()))
                && inventory.details.daemon_set_outside_kube_system(it).is_none()
        };
        let mut own = inventory.instances.iter().filter(is_own);
        let oldest = own.clone().filter_map(Instance::effective).min();
        let minors = oldest.zip(Apiservers::of(inventory));
        Self {
            terms: own.next().map(|_| terms),
            is_pinned: minors
                .is_some_and(|(own, servers)| own.behind(servers.lo) >= terms.pinned_from.into()),
        }
    }

    /// The instruction for the steps of the cloud-controller-manager, if the cluster's owner has overridden the platform's
    /// choice.
    pub(crate) fn instruction_if_pinned(self) -> Option<&'static str> {
        self.terms.filter(|_| self.is_pinned).map(|it| it.if_pinned)
    }
}

/// How the platform chooses the version of this cluster's cloud-controller-manager. `None` if it does not, or the owner has
/// pinned one.
pub(crate) fn cloud_manager_chosen_by_platform(
    inventory: &Inventory,
) -> Option<&'static PlatformCloudManager> {
    let CloudManagerChoice { terms, is_pinned } = inventory.cloud_manager;
    terms.filter(|_| !is_pinned)
}

/// How the platform chooses the version of this component, if that is a cloud-controller-manager whose version it chooses.
/// No step of a plan upgrades such a component.
pub(crate) fn as_platform_chosen_cloud_manager(
    component: Component,
    inventory: &Inventory,
) -> Option<&'static PlatformCloudManager> {
    (component == Component::CloudControllerManager).then(|| cloud_manager_chosen_by_platform(inventory))?
}

/// Whether the platform that the cluster runs on, or the one that upgrades it, chooses the images of its nodes.
pub(crate) fn platform_chooses_node_image(inventory: &Inventory) -> bool {
    let distribution = inventory.distribution.as_ref();
    distribution.is_some_and(|it| it.platform.spec().picks_image)
        || PlatformSpec::that_upgrades_control_plane(inventory).picks_image
}

/// Whether a control-plane machine of the next minor joins only while all nodes run one version, as on Cluster API with
/// Canonical Kubernetes.
pub(crate) fn needs_uniform_nodes_to_join_host(inventory: &Inventory) -> bool {
    *PlatformSpec::that_upgrades_control_plane(inventory) == cluster_api::SPEC
        && inventory
            .nodes
            .iter()
            .any(|node| node.label(CANONICAL_ROLE).is_some())
}

/// The checks before an upgrade for products that the cluster shows, and that have no [`PlatformSpec`] of their own.
pub(crate) fn checks_for_products_without_spec(
    inventory: &Inventory,
    moves_control_plane: bool,
) -> impl Iterator<Item = ChecklistItem> {
    let canonical = (moves_control_plane && needs_uniform_nodes_to_join_host(inventory))
        .then_some(cluster_api::JOINS_ONLY_IF_LEVEL);
    let tke = others::is_tke(inventory).then_some(others::TKE_EVEN_MINORS);
    canonical
        .into_iter()
        .chain(tke)
        .map(|text| (ChecklistTopic::Own, text))
}

/// Whether the control plane of this cluster can go back; `None` if its platform is not recognised.
pub(crate) fn control_plane_rollback_terms(inventory: &Inventory) -> Option<&'static WayBack> {
    let of_platform = || inventory.platform.as_ref()?.platform.spec().way_back.as_ref();
    let spec = PlatformSpec::for_runbook(inventory);
    spec.way_back.as_ref().or_else(of_platform)
}

/// Whether the platform with this [`WayBack::name`] officially supports its control plane rollback, and does not only
/// accept it.
pub(crate) fn supports_downgrade(platform_name: &str) -> bool {
    let mut named = ALL
        .iter()
        .filter(|spec| spec.way_back.is_some_and(|way| way.name == platform_name));
    named.all(|spec| spec.supports_downgrade)
}

impl WayBack {
    /// Whether the control plane of this cluster can go back now, as far as the cluster shows.
    pub(crate) fn allows_rollback_now(&self, inventory: &Inventory) -> bool {
        match self.offered {
            Offered::Yes => true,
            Offered::WhileEmulated => inventory.instances.iter().any(|it| it.emulated.is_some()),
            Offered::No | Offered::Unknown => false,
        }
    }
}
