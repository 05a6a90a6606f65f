//! Rebuilds versions and image references. A version keeps its leading numbers and the suffixes that show a platform;
//! an image keeps the name of its component and the version in its tag. Of any other suffix only the fact that there is
//! one stays. Hashes, registries and all other names are removed.

use super::stand_ins::NamePlaceholders;
use crate::inventory::image::ImageReference;
use crate::inventory::platform::{has_commit_hash, platform_suffixes_in_version};
use crate::inventory::release::vendor_suffix;
use crate::inventory::version::Version;
use crate::platforms::kubeadm::parse_kubelet_minor;

/// The text that replaces a version which cannot be parsed.
const UNREADABLE: &str = "unreadable";

/// The part of a kubelet version that marks a node of virtual-kubelet.
const VIRTUAL_KUBELET: &str = "-vk-";

/// The container runtimes whose versions are checked. Redaction keeps their names.
const RUNTIMES: [&str; 3] = ["docker", "containerd", "cri-o"];

/// Redacts the versions of one snapshot, and keeps different versions distinct.
#[derive(Default)]
pub(super) struct VersionRedactor(NamePlaceholders);

impl VersionRedactor {
    /// Redacts a version: its numbers and the suffixes of known platforms stay, and any other suffix is replaced.
    pub(super) fn redact(&self, raw: &str) -> String {
        let Some(numbers) = leading_dotted_numbers(raw) else {
            let (place, _) = self.0.register_name_and_get_index_and_total(UNREADABLE, raw);
            return with_distinguishing_suffix(UNREADABLE, place);
        };
        // A pre-release is public, and changes the answer.
        let version = raw
            .parse::<Version>()
            .ok()
            .filter(|it| it.suffix_after_numbers() == &raw[numbers.len()..]);
        let numbers = version.map_or(numbers, |it| &raw[..raw.len() - vendor_suffix(&it).len()]);
        let rest = &raw[numbers.len()..];
        let mut rebuilt = numbers.to_owned();
        for suffix in
            platform_suffixes_in_version(raw).chain([VIRTUAL_KUBELET, crate::platforms::others::TKE_BUILD])
        {
            if let Some(at) = rest.find(suffix)
                && !rebuilt.contains(suffix)
            {
                let build = &rest[at + suffix.len()..];
                let end = build.find(|c: char| !c.is_ascii_digit() && c != '.');
                rebuilt.push_str(suffix);
                rebuilt.push_str(&build[..end.unwrap_or(build.len())]);
            }
        }
        if rebuilt == numbers && has_commit_hash(raw) {
            let (place, _) = self
                .0
                .register_name_and_get_index_and_total(&format!("{numbers}+"), raw);
            return format!("{numbers}+{:07x}", place + 1);
        }
        // A vendor's build gets other commands than a release of Kubernetes.
        if rebuilt == numbers
            && let Some(mark) = rest.chars().find(|c| matches!(c, '+' | '-'))
        {
            rebuilt = format!("{numbers}{mark}build");
        }
        let (place, _) = self.0.register_name_and_get_index_and_total(&rebuilt, raw);
        with_distinguishing_suffix(&rebuilt, place)
    }

    /// The same for a kubelet. kubeadm refuses an upgrade beside a version that it cannot parse, so that must not change.
    pub(super) fn redact_kubelet_version(&self, raw: &str) -> String {
        let redacted = self.redact(raw);
        match [raw, &redacted].map(|it| parse_kubelet_minor(Some(it)).is_some()) {
            [false, true] => redacted + "_",
            // The numbers of a platform's build can end with a dot.
            [true, false] if redacted.ends_with('.') => redacted + "x",
            _ => redacted,
        }
    }

    /// Numbers the placeholders of all versions that were redacted so far, in their sort order.
    pub(super) fn assign_placeholder_numbers(&mut self) {
        self.0.assign_placeholder_numbers();
    }

    /// Redacts the version in an image's tag, which has `_` instead of `+`.
    fn redact_image_tag(&self, tag: &str) -> String {
        self.redact(&tag.replace('_', "+")).replace('+', "_")
    }
}

/// Appends `-b2`, `-b3` and so on to versions that are equal after redaction. The first of them stays unchanged.
fn with_distinguishing_suffix(redacted_version: &str, duplicate_index: usize) -> String {
    match duplicate_index {
        0 => redacted_version.to_owned(),
        place => format!("{redacted_version}-b{}", place + 1),
    }
}

fn leading_dotted_numbers(version: &str) -> Option<&str> {
    let mut end = usize::from(version.starts_with('v'));
    let mut parts = 0;
    loop {
        let digits = version[end..].bytes().take_while(u8::is_ascii_digit).count();
        if digits == 0 {
            break;
        }
        end += digits;
        parts += 1;
        if !version[end..].starts_with('.') || !version[end + 1..].starts_with(|c: char| c.is_ascii_digit()) {
            break;
        }
        end += 1;
    }
    (parts >= 2).then_some(&version[..end])
}

/// The redacted version of a container runtime: only its kind and the numbers stay.
pub(super) fn redact_container_runtime_version(raw: &str) -> String {
    let (kind, version) = raw.split_once("://").unwrap_or((raw, ""));
    match (
        RUNTIMES.into_iter().find(|known| *known == kind),
        leading_dotted_numbers(version),
    ) {
        (Some(kind), Some(numbers)) => format!("{kind}://{numbers}"),
        (Some(kind), None) => format!("{kind}://{UNREADABLE}"),
        (None, _) => UNREADABLE.to_owned(),
    }
}

/// The redacted major or minor number of a `/version` answer: only the digits and a `+` stay.
pub(super) fn redact_major_or_minor_number(raw: &str) -> String {
    raw.chars().filter(|c| c.is_ascii_digit() || *c == '+').collect()
}

/// The redacted value of `--emulated-version`, which lists versions, each alone or as `COMPONENT=VERSION`.
pub(super) fn redact_emulated_version(raw: &str) -> String {
    let parts = raw.split(',').map(|part| {
        let (of, version) = part.split_once('=').unwrap_or(("", part));
        let version = version.trim_matches(['"', '\'']);
        let version = match leading_dotted_numbers(version) {
            Some(numbers) => numbers,
            None if version.is_empty() => "",
            None => UNREADABLE,
        };
        match of.trim_matches(['"', '\'']) {
            "" => version.to_owned(),
            "kube" => format!("kube={version}"),
            _ => format!("other={version}"),
        }
    });
    parts.collect::<Vec<_>>().join(",")
}

/// The registry of all redacted images.
const REGISTRY: &str = "registry.example";

/// Redacts the image references of one snapshot, and keeps different images distinct.
#[derive(Default)]
pub(super) struct ImageRedactor {
    others: NamePlaceholders,
    digests: NamePlaceholders,
}

impl ImageRedactor {
    /// The redacted image reference, without the registry and the path that show its owner.
    pub(super) fn redact(&self, raw: &str, versions: &VersionRedactor) -> String {
        if raw.is_empty() {
            return String::new();
        }
        // A runtime's name for an image may say how it was pulled, or be a digest alone.
        let raw = raw.split_once("://").map_or(raw, |(_, image)| image);
        if raw.starts_with("sha256:") {
            return self.redact_digest(raw);
        }
        let reference = ImageReference::parse(raw);
        let mut image = match reference.known_path() {
            Some(known) => format!("{REGISTRY}/{known}"),
            None => format!(
                "{REGISTRY}/{}",
                self.others.placeholder_for("image", reference.path)
            ),
        };
        if let Some(tag) = reference.tag {
            image.push(':');
            image.push_str(&versions.redact_image_tag(tag));
        }
        if let Some(digest) = reference.digest {
            image.push('@');
            image.push_str(&self.redact_digest(digest));
        }
        image
    }

    /// Numbers the placeholders of all images and digests that were redacted so far, in their sort order.
    pub(super) fn assign_placeholder_numbers(&mut self) {
        self.others.assign_placeholder_numbers();
        self.digests.assign_placeholder_numbers();
    }

    fn redact_digest(&self, raw: &str) -> String {
        let (place, _) = self.digests.register_name_and_get_index_and_total("", raw);
        format!("sha256:{:064x}", place + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::version::Version;

    #[test]
    fn a_version_keeps_its_numbers_and_what_shows_a_platform() {
        for (raw, kept) in [
            ("v1.36.2", "v1.36.2"),
            ("1.20.0-beta.2", "1.20.0-beta.2"),
            ("v1.38.0-rc.1-acme", "v1.38.0-rc.1-build"),
            ("v1.33.1-eks-acme415", "v1.33.1-eks-"),
            ("v1.27.3-gke.1700.acme", "v1.27.3-gke.1700."),
            ("v1.30.0+k0s.0", "v1.30.0+k0s.0"),
            ("v1.26.13+k3s1", "v1.26.13+k3s1"),
            ("v1.33.1+df9c838", "v1.33.1+0000001"),
            ("v1.24.10.3-acme", "v1.24.10.3-build"),
            ("v1.19.10-vk-azure-aci-1.4", "v1.19.10-vk-"),
            ("v2.5.21-acme", "v2.5.21-build"),
            ("acme-v1.36.2", UNREADABLE),
            ("", UNREADABLE),
        ] {
            assert_eq!(VersionRedactor::default().redact(raw), kept, "{raw}");
            let minor = |text: &str| text.parse::<Version>().ok().map(|version| version.release());
            assert_eq!(
                minor(raw).map(|it| (it.minor, it.patch)),
                minor(kept).map(|it| (it.minor, it.patch))
            );
        }
    }

    #[test]
    fn versions_that_differ_in_what_is_gone_stay_apart() {
        let mut versions = VersionRedactor::default();
        let all = || {
            [
                "v1.36.2-acme.1",
                "v1.36.2-acme.2",
                "a",
                "b",
                "v1.36.2+df9c838",
                "v1.36.2+df9c839",
            ]
        };
        for raw in all() {
            versions.redact(raw);
        }
        versions.assign_placeholder_numbers();
        let rebuilt = all().map(|raw| versions.redact(raw));
        assert_eq!(
            rebuilt,
            [
                "v1.36.2-build",
                "v1.36.2-build-b2",
                "unreadable",
                "unreadable-b2",
                "v1.36.2+0000001",
                "v1.36.2+0000002"
            ]
        );
    }

    #[test]
    fn runtimes_and_emulation_keep_their_numbers() {
        assert_eq!(
            redact_container_runtime_version("containerd://1.7.2-acme1"),
            "containerd://1.7.2"
        );
        assert_eq!(redact_container_runtime_version("acme://1.7"), UNREADABLE);
        assert_eq!(
            redact_emulated_version("other=2.1,kube=1.36"),
            "other=2.1,kube=1.36"
        );
        assert_eq!(
            redact_emulated_version("acme=2.1,\"1.36-acme\""),
            "other=2.1,1.36"
        );
        assert_eq!(redact_emulated_version("$(ACME)"), UNREADABLE);
        assert_eq!(redact_major_or_minor_number("27+acme"), "27+");
    }
}
