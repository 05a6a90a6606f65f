//! The texts by which the platforms' files tell nodes apart, and which `save --redact` must therefore keep.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use super::eks::FARGATE_NAME;
use super::hazards::Image;
use super::spec::Variant;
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

/// The beginning of a node's name, if that shows its upgrader.
pub(crate) fn kept_name_prefix(name: &str) -> Option<&'static str> {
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

/// The ending of the kind of a machine's owner, if that shows its upgrader.
pub(crate) fn kept_owner_kind(kind: &str) -> Option<&'static str> {
    upgrader_conditions().find_map(|is| match is {
        NodeCondition::OwnedBy(endings) => endings.iter().copied().find(|ending| kind.ends_with(ending)),
        _ => None,
    })
}

/// Whether this value of a label shows an upgrader or an image.
pub(crate) fn is_kept_value(value: &str) -> bool {
    static VALUES: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
        let of_upgraders = upgrader_conditions().filter_map(|is| match is {
            NodeCondition::LabelledAs(_, value) => Some(value),
            _ => None,
        });
        let ends = ALL.iter().flat_map(|spec| spec.image_ends);
        let of_images = ends.filter_map(|end| match end.shown_by {
            Image::Pinned(_, value) => Some(value),
            Image::System(..) => None,
        });
        of_upgraders.chain(of_images).collect()
    });
    VALUES.contains(value)
}

/// Whether a platform updates a DaemonSet of this name by itself.
pub(crate) fn is_kept_workload(name: &str) -> bool {
    ALL.iter().any(|spec| spec.habits.kube_proxies.contains(&name))
}

/// An argument of kube-apiserver, if it shows a variant of a platform.
pub(crate) fn kept_argument(argument: &str) -> Option<&'static str> {
    let mut variants = ALL.iter().flat_map(|spec| spec.variants);
    variants.find_map(|(variant, _)| match *variant {
        Variant::ApiserverArgument(own) if own == argument => Some(own),
        _ => None,
    })
}
