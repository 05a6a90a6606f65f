//! Tests of what an image reference shows: the component and its version.

use super::*;

fn parts(text: &str) -> (&str, Option<&str>, Option<&str>) {
    let reference = Reference::parse(text);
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
        parts("registry.k8s.io/kube-proxy:v1.33.0"),
        ("registry.k8s.io/kube-proxy", Some("v1.33.0"), None)
    );
    assert_eq!(
        parts("registry.example:5000/oecp/kube-proxy:v1.20.4-aliyun.1"),
        (
            "registry.example:5000/oecp/kube-proxy",
            Some("v1.20.4-aliyun.1"),
            None
        )
    );
    assert_eq!(
        parts("localhost:5000/kube-proxy"),
        ("localhost:5000/kube-proxy", None, None)
    );
    assert_eq!(
        parts("iad.ocir.io/x/oke-public-kube-proxy@sha256:1755"),
        ("iad.ocir.io/x/oke-public-kube-proxy", None, Some("sha256:1755"))
    );
    assert_eq!(
        parts("registry.k8s.io/kube-proxy:v1.33.0@sha256:ab"),
        ("registry.k8s.io/kube-proxy", Some("v1.33.0"), Some("sha256:ab"))
    );
    assert_eq!(parts("kube-proxy:"), ("kube-proxy", None, None));
    assert_eq!(parts(""), ("", None, None));
    assert_eq!(parts("@"), ("", None, None));
    assert_eq!(parts("é:ü/:"), ("é:ü/", None, None));
}

#[test]
fn an_image_runs_the_component_it_is_named_after() {
    use Component::{CloudControllerManager, KubeApiserver, KubeProxy, KubeScheduler};
    for (image, want) in [
        ("registry.k8s.io/kube-proxy:v1.35.0", Some(Runs::One(KubeProxy))),
        (
            "gke.gcr.io/kube-proxy-amd64:v1.30.5-gke.1",
            Some(Runs::One(KubeProxy)),
        ),
        ("kube-proxy-s390x:v1.30.5", Some(Runs::One(KubeProxy))),
        ("rancher/hardened-kube-proxy:v1.21.2", Some(Runs::One(KubeProxy))),
        (
            "sigwindowstools/kube-proxy:v1.24.2-flannel-hostprocess",
            Some(Runs::One(KubeProxy)),
        ),
        (
            "registry.k8s.io/kube-apiserver-arm64:v1.35.0",
            Some(Runs::One(KubeApiserver)),
        ),
        (
            "registry.k8s.io/scheduler-plugins/kube-scheduler:v0.31.8",
            Some(Runs::One(KubeScheduler)),
        ),
        ("rancher/hardened-kubernetes:v1.21.3-rke2r1", Some(Runs::Shared)),
        ("quay.io/coreos/hyperkube:v1.7.6_coreos.0", Some(Runs::Shared)),
        ("k8s.gcr.io/hyperkube-amd64:v1.15.1", Some(Runs::Shared)),
        ("registry.k8s.io/kops/kube-apiserver-healthcheck:1.30.0", None),
        ("iad.ocir.io/x/oke-public-kube-proxy@sha256:1755", None),
        ("gcr.io/p/my-kube-scheduler:1.0", None),
        ("docker.io/kubelet:v1.30.0", None),
        ("registry.k8s.io/kubectl:v1.30.0", None),
        ("kube-proxy-riscv:v1.30.0", None),
        ("", None),
        (
            "rancher/rke2-cloud-provider:v1.29.3-build2",
            Some(Runs::One(CloudControllerManager)),
        ),
        (
            "hetznercloud/hcloud-cloud-controller-manager:v1.20.0",
            Some(Runs::One(CloudControllerManager)),
        ),
    ] {
        assert_eq!(Reference::parse(image).runs(), want, "{image}");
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
        let version = Reference::parse(image).version().unwrap();
        assert_eq!(version.minor(), Minor::new(minor), "{image}");
        assert_eq!(version.raw(), raw);
    }
    for image in [
        "x/kube-proxy:latest",
        "x/kube-proxy",
        "x/kube-proxy@sha256:ab",
        "x/kube-proxy:v0.31.8",
    ] {
        assert_eq!(Reference::parse(image).version(), None, "{image}");
    }
}

#[test]
fn scheduler_plugins_write_the_minor_behind_a_zero() {
    let version = |image: &str| Reference::parse(image).version();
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
    let follows =
        |image: &str| Reference::parse(image).is_numbered_as_kubernetes(Component::CloudControllerManager);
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
    let known = Reference::parse("a.example/acme-cloud-controller-manager:v1").known_path();
    assert_eq!(known.as_deref(), Some("other-cloud-controller-manager"));
    assert!(names_component("kube-proxy:v1.36.0") && !names_component("kube-dns:v1"));
    assert!(!may_name_component(b"coredns:v1"));
}
