//! The keys and texts by which platforms are recognised.

use crate::platforms::{self, PlatformMarker, VariantMarker};

fn platform_markers() -> impl Iterator<Item = PlatformMarker> {
    platforms::ALL
        .iter()
        .flat_map(|spec| spec.markers.iter().copied())
}

pub(crate) fn platform_node_label_keys() -> impl Iterator<Item = &'static str> {
    let of_signs = platform_markers().flat_map(|sign| match sign {
        PlatformMarker::Labels(keys) => keys.to_vec(),
        PlatformMarker::ServerLabel(key) => key.to_vec(),
        PlatformMarker::Annotation { unless, .. } => Vec::from_iter(unless),
        PlatformMarker::Version(_)
        | PlatformMarker::CommitHash
        | PlatformMarker::ApiserverAnnotation(_)
        | PlatformMarker::OsImage(_) => Vec::new(),
    });
    let variants = platforms::ALL.iter().flat_map(|spec| spec.variants);
    let of_variants = variants.filter_map(|(variant, _)| match *variant {
        VariantMarker::Label(key) => Some(key),
        VariantMarker::OwnApiservers | VariantMarker::ApiserverArgument(_) => None,
    });
    let of_notes = platforms::upgraders().filter_map(|upgrader| Some(upgrader.if_labelled?.0));
    of_signs.chain(of_variants).chain(of_notes)
}

pub(crate) fn platform_node_annotation_keys() -> impl Iterator<Item = &'static str> {
    platform_markers().filter_map(|sign| match sign {
        PlatformMarker::Annotation { key, .. } => Some(key),
        _ => None,
    })
}

pub(crate) fn platform_pod_annotation_keys() -> impl Iterator<Item = &'static str> {
    platform_markers().filter_map(|sign| match sign {
        PlatformMarker::ApiserverAnnotation(key) => Some(key),
        _ => None,
    })
}

/// The parts of a version string by which a platform is recognised, such as `+k3s`.
pub(crate) fn platform_suffixes_in_version(version: &str) -> impl Iterator<Item = &'static str> {
    platform_markers().filter_map(move |sign| match sign {
        PlatformMarker::Version(text) if version.contains(text) => Some(text),
        _ => None,
    })
}

/// Whether a version string ends in `+` and seven hexadecimal digits, as OpenShift's do. Between the release and the `+`
/// there is at most a pre-release.
pub(crate) fn has_commit_hash(version: &str) -> bool {
    version.split_once('+').is_some_and(|(release, hash)| {
        let is_digits = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
        let is_numbered = release.rsplit_once('-').is_some_and(|(_, last)| is_digits(last));
        hash.len() == 7 && hash.bytes().all(|b| b.is_ascii_hexdigit()) && !is_numbered
    })
}

/// The start of a Node's `osImage`, if a platform is recognised by it. Only this part is kept when Nodes are decoded.
pub(crate) fn os_image_prefix_identifying_platform(os_image: &str) -> Option<&'static str> {
    platform_markers().find_map(|sign| match sign {
        PlatformMarker::OsImage(start) => os_image.starts_with(start).then_some(start),
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_commit_hash_shows_openshift_and_nothing_else_does() {
        for (text, is) in [
            ("v1.29.6+aadf0a5", true),
            ("v1.21.0-rc.0+6143dea", true),
            ("v1.22.3-3+9ec7c40", false),
            ("v1.36.4+k3s1", false),
            ("v1.28.7+vmware.1", false),
            ("v1.17.11+IKS", false),
            ("v1.36.4", false),
        ] {
            assert_eq!(has_commit_hash(text), is, "{text}");
        }
    }
}
