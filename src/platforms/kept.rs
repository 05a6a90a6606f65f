//! The texts by which the platforms' files tell nodes apart, and which `save --redact` must therefore keep.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use super::eks::FARGATE_NAME;
use super::hazards::ImageMarker;
use super::spec::VariantMarker;
use super::upgrader::NodeCondition;
use super::{ALL, upgraders};

fn upgrader_conditions() -> impl Iterator<Item = NodeCondition> {
    upgraders()
        .flat_map(|upgrader| upgrader.nodes)
        .map(|is| match is {
            NodeCondition::Not(is) => **is,
            is => *is,
        })
}

/// The prefix of this node name, if it shows which tool upgrades the node. `save --redact` keeps it.
pub(crate) fn node_name_prefix_kept_by_redaction(name: &str) -> Option<&'static str> {
    static PREFIXES: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
        let prefixes = upgrader_conditions().filter_map(|is| match is {
            NodeCondition::Named(prefix) => Some(prefix),
            NodeCondition::Fargate => Some(FARGATE_NAME),
            _ => None,
        });
        prefixes.collect()
    });
    PREFIXES.iter().copied().find(|prefix| name.starts_with(prefix))
}

/// The suffix of this kind of a Cluster API owner, such as `ControlPlane`, if it shows how the node is upgraded.
/// `save --redact` keeps it.
pub(crate) fn owner_kind_suffix_kept_by_redaction(kind: &str) -> Option<&'static str> {
    upgrader_conditions().find_map(|is| match is {
        NodeCondition::OwnedBy(endings) => endings.iter().copied().find(|ending| kind.ends_with(ending)),
        _ => None,
    })
}

/// Whether this label value shows how a node is upgraded or which image it has, so that `save --redact` must keep it.
pub(crate) fn redaction_keeps_label_value(value: &str) -> bool {
    static VALUES: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
        let of_upgraders = upgrader_conditions().filter_map(|is| match is {
            NodeCondition::LabelledAs(_, value) => Some(value),
            _ => None,
        });
        let ends = ALL.iter().flat_map(|spec| spec.image_ends);
        let of_images = ends.filter_map(|end| match end.shown_by {
            ImageMarker::Pinned(_, value) => Some(value),
            ImageMarker::System(..) => None,
        });
        of_upgraders
            .chain(of_images)
            .chain([super::openshift::MICROSHIFT.1])
            .collect()
    });
    VALUES.contains(value)
}

/// Whether some platform updates a DaemonSet of this name by itself, so that `save --redact` must keep the name.
pub(crate) fn redaction_keeps_workload_name(name: &str) -> bool {
    ALL.iter().any(|spec| spec.habits.kube_proxies.contains(&name))
}

/// This argument of kube-apiserver, if it shows a variant of a platform, such as Kubespray. `save --redact` keeps it.
pub(crate) fn apiserver_argument_kept_by_redaction(argument: &str) -> Option<&'static str> {
    let mut variants = ALL.iter().flat_map(|spec| spec.variants);
    variants.find_map(|(variant, _)| match *variant {
        VariantMarker::ApiserverArgument(own) if own == argument => Some(own),
        _ => None,
    })
}
