//! Image references: the component that an image runs, by its name, and the version in its tag.
//! [`component_pod`](super::component_pod) selects the container of a pod.

use std::sync::LazyLock;

use memchr::memmem::Finder;

use super::component::Component;
use super::observed::ObservedPod;
use super::version::{Minor, Version};

/// Architectures at the end of image names.
const ARCHITECTURES: [&str; 5] = ["amd64", "arm", "arm64", "ppc64le", "s390x"];

/// Images with every component of Kubernetes. The label or the container's name shows which one runs.
const SHARED: [&str; 2] = ["hyperkube", "hardened-kubernetes"];

const AUTOSCALER: &str = "cluster-autoscaler";

/// The project whose scheduler images have versions 0.MINOR for Kubernetes 1.MINOR:
/// <https://github.com/kubernetes-sigs/scheduler-plugins#compatibility-matrix>.
const SCHEDULER_PLUGINS: &str = "scheduler-plugins";

/// A cloud-controller-manager whose versions follow the minors of Kubernetes.
struct KubernetesVersionedCloudManager {
    path: &'static str,
    /// The first minor from which the project's version numbers are those of Kubernetes.
    from: Minor,
    /// The project's documentation of its version numbers.
    #[cfg_attr(
        not(test),
        expect(
            dead_code,
            reason = "the source is beside its row for the reader; a test reads it"
        )
    )]
    source: &'static str,
}

/// The cloud-controller-managers whose versions follow Kubernetes. All others have their own version numbers (hcloud's
/// 1.20 is not Kubernetes 1.20).
const FOLLOWING_CLOUDS: &[KubernetesVersionedCloudManager] = &[
    KubernetesVersionedCloudManager {
        path: "provider-aws/cloud-controller-manager",
        from: Minor::new(18),
        source: "https://kubernetes.github.io/cloud-provider-aws/",
    },
    KubernetesVersionedCloudManager {
        path: "azure-cloud-controller-manager",
        from: Minor::new(23),
        source: "https://github.com/kubernetes-sigs/cloud-provider-azure#version-matrix",
    },
    KubernetesVersionedCloudManager {
        path: "openstack-cloud-controller-manager",
        from: Minor::new(18),
        source: "https://github.com/kubernetes/cloud-provider-openstack/blob/master/docs/release-procedure.md",
    },
    KubernetesVersionedCloudManager {
        path: "cloud-provider-vsphere",
        from: Minor::new(19),
        source: "https://github.com/kubernetes/cloud-provider-vsphere#compatibility-with-kubernetes",
    },
    KubernetesVersionedCloudManager {
        path: "cloud-provider-vsphere/cpi/release/manager",
        from: Minor::new(19),
        source: "https://github.com/kubernetes/cloud-provider-vsphere#compatibility-with-kubernetes",
    },
    // The image of Kubernetes' own releases, built until the in-tree providers were removed.
    KubernetesVersionedCloudManager {
        path: "k8s.gcr.io/cloud-controller-manager",
        from: Minor::new(6),
        source: "https://github.com/kubernetes/kubernetes/tree/release-1.20/cmd/cloud-controller-manager",
    },
];

/// The image names of cloud-controller-managers that do not end in `cloud-controller-manager`.
const CLOUD_NAMES: [&str; 3] = [
    "rke2-cloud-provider",
    "cloud-provider-vsphere",
    "cloud-provider-oci",
];

/// Which component a container image runs: a single one, or any of them, as hyperkube does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ImageContent {
    One(Component),
    AllComponents,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ImageReference<'a> {
    /// Registry and path, without tag and digest.
    pub path: &'a str,
    pub tag: Option<&'a str>,
    /// The digest, `sha256:…`.
    pub digest: Option<&'a str>,
}

impl<'a> ImageReference<'a> {
    /// Splits an image reference into path, tag and digest. Every text is valid; missing parts are `None`.
    pub fn parse(text: &'a str) -> Self {
        let (name, digest) = match memchr::memchr(b'@', text.as_bytes()) {
            Some(at) => (&text[..at], Some(&text[at + 1..])),
            None => (text, None),
        };
        // A registry may have a port, so only a colon after the last slash starts a tag.
        let (path, tag) = match memchr::memrchr2(b'/', b':', name.as_bytes()) {
            Some(at) if name[at..].starts_with(':') => (&name[..at], Some(&name[at + 1..])),
            _ => (name, None),
        };
        Self {
            path,
            tag: tag.filter(|tag| !tag.is_empty()),
            digest: digest.filter(|digest| !digest.is_empty()),
        }
    }

    pub fn name(&self) -> &'a str {
        &self.path[memchr::memrchr(b'/', self.path.as_bytes()).map_or(0, |slash| slash + 1)..]
    }

    /// Which component the image runs, if its name shows that.
    pub fn runs(&self) -> Option<ImageContent> {
        let name = without_architecture_suffix(self.name());
        if SHARED.contains(&name) {
            return Some(ImageContent::AllComponents);
        }
        let component = name.strip_prefix("hardened-").unwrap_or(name);
        if let Some(component) = Component::PODS
            .into_iter()
            .find(|known| known.name() == component)
        {
            return Some(ImageContent::One(component));
        }
        let is_cloud = name.ends_with("-cloud-controller-manager")
            || CLOUD_NAMES.contains(&name)
            || is_cloud_manager_with_kubernetes_versions(self.path);
        is_cloud.then_some(ImageContent::One(Component::CloudControllerManager))
    }

    /// Whether this is the image of cluster-autoscaler, which is no component but follows the minors of Kubernetes.
    pub(crate) fn is_autoscaler(&self) -> bool {
        without_architecture_suffix(self.name()) == AUTOSCALER
    }

    pub(crate) fn may_run(&self, component: Component) -> bool {
        match self.runs() {
            Some(ImageContent::One(one)) => one == component,
            Some(ImageContent::AllComponents) => true,
            None => false,
        }
    }

    /// Whether the tag of an image that runs `component` is a version of Kubernetes. For a cloud-controller-manager
    /// this depends on its project.
    pub(crate) fn is_tagged_with_kubernetes_versions(&self, component: Component) -> bool {
        if component != Component::CloudControllerManager || self.runs() == Some(ImageContent::AllComponents)
        {
            return true;
        }
        let Some(row) = find_kubernetes_versioned_cloud_manager(self.path) else {
            return false;
        };
        // Even if the tag is unreadable, the numbering of the project is still known, so the result is a gap.
        self.tag_as_version()
            .is_none_or(|version| version.minor() >= row.from)
    }

    /// The version of Kubernetes in the tag.
    pub fn version(&self) -> Option<Version> {
        let is_of_plugins = self.runs() == Some(ImageContent::One(Component::KubeScheduler))
            && self.path.split('/').any(|part| part == SCHEDULER_PLUGINS);
        if is_of_plugins {
            self.kubernetes_version_of_scheduler_plugins()
        } else {
            self.tag_as_version()
        }
    }

    fn tag_as_version(&self) -> Option<Version> {
        // A tag cannot contain a plus sign, so `_` is written instead.
        self.tag?.replace('_', "+").parse().ok()
    }

    /// The version of Kubernetes in a tag of scheduler-plugins, where 0.MINOR means 1.MINOR. `None` for a major version
    /// 1, which is the project's own.
    fn kubernetes_version_of_scheduler_plugins(&self) -> Option<Version> {
        let tag = self.tag?;
        let rest = tag.strip_prefix('v').unwrap_or(tag).strip_prefix("0.")?;
        let version: Version = format!("1.{rest}").parse().ok()?;
        // A patch of 100 or more is the project's own release: 0.18.800 belongs to 1.18.0.
        let patch = if version.release().patch >= 100 {
            0
        } else {
            version.release().patch
        };
        Some(version.with_text_and_patch(tag, patch))
    }
}

/// The image of cluster-autoscaler, if the pod runs it.
pub(crate) fn autoscaler_image(pod: &ObservedPod) -> Option<ImageReference<'_>> {
    let images = pod.containers.iter().filter_map(|it| it.image.as_deref());
    images
        .map(ImageReference::parse)
        .find(ImageReference::is_autoscaler)
}

impl ImageReference<'_> {
    /// The part of the image's path that shows the component and how its versions are numbered; `None` for an unrelated
    /// image. It contains only well-known names, nothing private.
    pub fn known_path(&self) -> Option<String> {
        if self.is_autoscaler() {
            return Some(AUTOSCALER.to_owned());
        }
        self.runs()?;
        if let Some(row) = find_kubernetes_versioned_cloud_manager(self.path) {
            return Some(row.path.to_owned());
        }
        let name = self.name();
        let bare = without_architecture_suffix(name);
        let component = bare.strip_prefix("hardened-").unwrap_or(bare);
        let is_known = Component::PODS.iter().any(|known| known.name() == component)
            || SHARED.contains(&bare)
            || CLOUD_NAMES.contains(&bare);
        let name = if is_known {
            name
        } else {
            "other-cloud-controller-manager"
        };
        let of_plugins = self.path.split('/').any(|part| part == SCHEDULER_PLUGINS);
        Some(if of_plugins {
            format!("{SCHEDULER_PLUGINS}/{name}")
        } else {
            name.to_owned()
        })
    }
}

/// Whether an image reference names a component. Only such images of a node are kept.
pub fn names_component(reference: impl AsRef<[u8]>) -> bool {
    let reference = reference.as_ref();
    may_contain_component_image_name(reference)
        && std::str::from_utf8(reference).is_ok_and(|text| ImageReference::parse(text).runs().is_some())
}

/// A quick test of whether these bytes may contain the image reference of a component. A cluster has hundreds of
/// thousands of references.
pub(crate) fn may_contain_component_image_name(bytes: &[u8]) -> bool {
    static WORDS: LazyLock<[Finder<'_>; 2]> = LazyLock::new(|| ["kube", "cloud"].map(Finder::new));
    WORDS.iter().any(|word| word.find(bytes).is_some())
}

fn without_architecture_suffix(image_name: &str) -> &str {
    ARCHITECTURES
        .iter()
        .find_map(|architecture| image_name.strip_suffix(architecture)?.strip_suffix('-'))
        .unwrap_or(image_name)
}

fn is_cloud_manager_with_kubernetes_versions(image_path: &str) -> bool {
    find_kubernetes_versioned_cloud_manager(image_path).is_some()
}

fn find_kubernetes_versioned_cloud_manager(path: &str) -> Option<&'static KubernetesVersionedCloudManager> {
    let path = without_architecture_suffix(path);
    FOLLOWING_CLOUDS.iter().find(|row| {
        path.strip_suffix(row.path)
            .is_some_and(|before| before.is_empty() || before.ends_with('/'))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use Component::{CloudControllerManager, KubeApiserver, KubeProxy, KubeScheduler};

    fn path_tag_and_digest(text: &str) -> (&str, Option<&str>, Option<&str>) {
        let reference = ImageReference::parse(text);
        (reference.path, reference.tag, reference.digest)
    }

    #[test]
    fn every_known_name_passes_the_quick_check() {
        let names = Component::PODS
            .map(Component::name)
            .into_iter()
            .chain(SHARED)
            .chain(CLOUD_NAMES);
        assert!(
            names
                .chain(FOLLOWING_CLOUDS.iter().map(|row| row.path))
                .all(names_component)
        );
    }

    #[test]
    fn a_reference_falls_apart_at_its_last_slash() {
        assert_eq!(
            path_tag_and_digest("registry.k8s.io/kube-proxy:v1.33.0"),
            ("registry.k8s.io/kube-proxy", Some("v1.33.0"), None)
        );
        assert_eq!(
            path_tag_and_digest("registry.example:5000/oecp/kube-proxy:v1.20.4-aliyun.1"),
            (
                "registry.example:5000/oecp/kube-proxy",
                Some("v1.20.4-aliyun.1"),
                None
            )
        );
        assert_eq!(
            path_tag_and_digest("localhost:5000/kube-proxy"),
            ("localhost:5000/kube-proxy", None, None)
        );
        assert_eq!(
            path_tag_and_digest("iad.ocir.io/x/oke-public-kube-proxy@sha256:1755"),
            ("iad.ocir.io/x/oke-public-kube-proxy", None, Some("sha256:1755"))
        );
        assert_eq!(
            path_tag_and_digest("registry.k8s.io/kube-proxy:v1.33.0@sha256:ab"),
            ("registry.k8s.io/kube-proxy", Some("v1.33.0"), Some("sha256:ab"))
        );
        assert_eq!(path_tag_and_digest("kube-proxy:"), ("kube-proxy", None, None));
        assert_eq!(path_tag_and_digest(""), ("", None, None));
        assert_eq!(path_tag_and_digest("@"), ("", None, None));
        assert_eq!(path_tag_and_digest("é:ü/:"), ("é:ü/", None, None));
    }

    #[test]
    fn an_image_runs_the_component_it_is_named_after() {
        for (image, want) in [
            (
                "registry.k8s.io/kube-proxy:v1.35.0",
                Some(ImageContent::One(KubeProxy)),
            ),
            (
                "gke.gcr.io/kube-proxy-amd64:v1.30.5-gke.1",
                Some(ImageContent::One(KubeProxy)),
            ),
            ("kube-proxy-s390x:v1.30.5", Some(ImageContent::One(KubeProxy))),
            (
                "rancher/hardened-kube-proxy:v1.21.2",
                Some(ImageContent::One(KubeProxy)),
            ),
            (
                "sigwindowstools/kube-proxy:v1.24.2-flannel-hostprocess",
                Some(ImageContent::One(KubeProxy)),
            ),
            (
                "registry.k8s.io/kube-apiserver-arm64:v1.35.0",
                Some(ImageContent::One(KubeApiserver)),
            ),
            (
                "registry.k8s.io/scheduler-plugins/kube-scheduler:v0.31.8",
                Some(ImageContent::One(KubeScheduler)),
            ),
            (
                "rancher/hardened-kubernetes:v1.21.3-rke2r1",
                Some(ImageContent::AllComponents),
            ),
            (
                "quay.io/coreos/hyperkube:v1.7.6_coreos.0",
                Some(ImageContent::AllComponents),
            ),
            (
                "k8s.gcr.io/hyperkube-amd64:v1.15.1",
                Some(ImageContent::AllComponents),
            ),
            ("registry.k8s.io/kops/kube-apiserver-healthcheck:1.30.0", None),
            ("iad.ocir.io/x/oke-public-kube-proxy@sha256:1755", None),
            ("gcr.io/p/my-kube-scheduler:1.0", None),
            ("docker.io/kubelet:v1.30.0", None),
            ("registry.k8s.io/kubectl:v1.30.0", None),
            ("kube-proxy-riscv:v1.30.0", None),
            ("", None),
            (
                "rancher/rke2-cloud-provider:v1.29.3-build2",
                Some(ImageContent::One(CloudControllerManager)),
            ),
            (
                "hetznercloud/hcloud-cloud-controller-manager:v1.20.0",
                Some(ImageContent::One(CloudControllerManager)),
            ),
        ] {
            assert_eq!(ImageReference::parse(image).runs(), want, "{image}");
        }
    }

    #[test]
    fn a_tag_tells_the_version_behind_every_vendors_suffix() {
        for (image, minor, raw) in [
            (
                "x/eks/kube-proxy:v1.33.3-minimal-eksbuild.6",
                33,
                "v1.33.3-minimal-eksbuild.6",
            ),
            ("x/kube-proxy:v1.24.10.3", 24, "v1.24.10.3"),
            ("x/kube-proxy:v1.28.103-akslts", 28, "v1.28.103-akslts"),
            (
                "localhost:5000/vmware.io/kube-proxy:v1.21.6_vmware.1",
                21,
                "v1.21.6+vmware.1",
            ),
            ("x/hyperkube:v1.7.6_coreos.0", 7, "v1.7.6+coreos.0"),
            ("x/kube-proxy:1.32", 32, "1.32"),
        ] {
            let version = ImageReference::parse(image).version().unwrap();
            assert_eq!(version.minor(), Minor::new(minor), "{image}");
            assert_eq!(version.raw(), raw);
        }
        for image in [
            "x/kube-proxy:latest",
            "x/kube-proxy",
            "x/kube-proxy@sha256:ab",
            "x/kube-proxy:v0.31.8",
        ] {
            assert_eq!(ImageReference::parse(image).version(), None, "{image}");
        }
    }

    #[test]
    fn scheduler_plugins_write_the_minor_behind_a_zero() {
        let version = |image: &str| ImageReference::parse(image).version();
        let plugins = version("registry.k8s.io/scheduler-plugins/kube-scheduler:v0.31.8").unwrap();
        assert_eq!((plugins.minor(), plugins.release().patch), (Minor::new(31), 8));
        assert_eq!(plugins.raw(), "v0.31.8");
        let old = version("k8s.gcr.io/scheduler-plugins/kube-scheduler:v0.18.800").unwrap();
        assert_eq!((old.minor(), old.release().patch), (Minor::new(18), 0));
        let mirrored = version("mirror.example:5000/x/scheduler-plugins/amd64/kube-scheduler:v0.31.8");
        assert_eq!(mirrored.unwrap().minor(), Minor::new(31));
        for own in ["v1.35.0", "1.35", "v1.31.8-build1"] {
            let image = format!("registry.k8s.io/scheduler-plugins/kube-scheduler:{own}");
            assert_eq!(version(&image), None, "{own}");
        }
        let other = version("registry.example/my-scheduler-plugins/kube-scheduler:v1.31.8");
        assert_eq!(other.unwrap().minor(), Minor::new(31));
        assert_eq!(version("registry.example/kube-scheduler:v0.31.8"), None);
        assert_eq!(version("scheduler-plugins/kube-proxy:v0.31.8"), None);
        assert!(version("scheduler-plugins/kube-proxy:v1.31.8").is_some());
        assert_eq!(version("scheduler-plugins/kube-scheduler:latest"), None);
    }

    #[test]
    fn only_clouds_that_follow_kubernetes_are_numbered_as_kubernetes() {
        let follows = |image: &str| {
            ImageReference::parse(image).is_tagged_with_kubernetes_versions(Component::CloudControllerManager)
        };
        for image in [
            "registry.k8s.io/provider-aws/cloud-controller-manager:v1.31.0",
            "mirror.example:5000/k8s/provider-aws/cloud-controller-manager:latest",
            "mcr.microsoft.com/oss/kubernetes/azure-cloud-controller-manager:v1.30.4",
            "registry.k8s.io/provider-os/openstack-cloud-controller-manager:v1.31.1",
            "registry.k8s.io/cloud-pv-vsphere/cloud-provider-vsphere:v1.31.0",
            "k8s.gcr.io/cloud-controller-manager-amd64:v1.15.0",
        ] {
            assert!(follows(image), "{image}");
        }
        for image in [
            "hetznercloud/hcloud-cloud-controller-manager:v1.20.0",
            "mcr.microsoft.com/oss/kubernetes/azure-cloud-controller-manager:v1.1.14",
            "rancher/rke2-cloud-provider:v1.29.3-build20240515",
            "acs/cloud-controller-manager-amd64:v2.9.1",
            "xprovider-aws/cloud-controller-manager:v1.31.0",
        ] {
            assert!(!follows(image), "{image}");
        }
        for row in FOLLOWING_CLOUDS {
            assert!(row.source.starts_with("https://"), "{}", row.path);
            assert!(names_component(row.path), "{}", row.path);
        }
    }

    #[test]
    fn only_well_known_names_are_known_paths() {
        let known = ImageReference::parse("a.example/acme-cloud-controller-manager:v1").known_path();
        assert_eq!(known.as_deref(), Some("other-cloud-controller-manager"));
        assert!(names_component("kube-proxy:v1.36.0") && !names_component("kube-dns:v1"));
        assert!(!may_contain_component_image_name(b"coredns:v1"));
    }
}
