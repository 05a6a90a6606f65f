//! Tests of which pods belong to components, and which container shows the version.

use super::build::*;
use crate::inventory::component::Component;
use crate::inventory::observed::ObservedPod;
use crate::inventory::version::Minor;

pub(super) fn one_proxy(pod: ObservedPod) -> Vec<(String, Option<String>)> {
    let inventory = inventory(cluster("v1.36.0", vec![node("a", "v1.36.0")], vec![pod]));
    proxies(&inventory, "a")
}

#[test]
fn a_kube_proxy_is_found_however_its_platform_labels_it() {
    for (name, pod, want) in [
        (
            "kubeadm",
            proxy("p", "a", "registry.k8s.io/kube-proxy:v1.35.1"),
            "v1.35.1",
        ),
        (
            "GKE: a static pod by its component label",
            pod("kube-proxy-gke-a")
                .label("component", "kube-proxy")
                .on("a")
                .container("kube-proxy", "gke.gcr.io/kube-proxy-amd64:v1.30.5-gke.1014001"),
            "v1.30.5-gke.1014001",
        ),
        (
            "Gardener: role=proxy, a sidecar before it",
            pod("kube-proxy-pool1-v1.32.4-abcde")
                .label("app", "kubernetes")
                .label("role", "proxy")
                .on("a")
                .container("conntrack-fix", "x/alpine-conntrack:3.21.2")
                .container("kube-proxy", "registry.k8s.io/kube-proxy:v1.32.4"),
            "v1.32.4",
        ),
        (
            "ACK: label and container are named after the pool",
            pod("kube-proxy-worker-abcde")
                .label("k8s-app", "kube-proxy-worker")
                .on("a")
                .container(
                    "kube-proxy-worker",
                    "r.example:5000/acs/kube-proxy:v1.34.1-aliyun.1",
                ),
            "v1.34.1-aliyun.1",
        ),
        (
            "Windows",
            pod("kube-proxy-windows-abcde")
                .label("k8s-app", "kube-proxy-windows")
                .on("a")
                .container(
                    "kube-proxy",
                    "sigwindowstools/kube-proxy:v1.24.2-flannel-hostprocess",
                ),
            "v1.24.2-flannel-hostprocess",
        ),
        (
            "no label and no telling name: the image decides",
            pod("np-7xk")
                .on("a")
                .container("main", "linode/kube-proxy-amd64:v1.25.6"),
            "v1.25.6",
        ),
        (
            "RKE2: an image for all, the label tells",
            pod("kube-proxy-a")
                .label("component", "kube-proxy")
                .on("a")
                .container(
                    "kube-proxy",
                    "index.docker.io/rancher/hardened-kubernetes:v1.21.3-rke2r1-build20210721",
                ),
            "v1.21.3-rke2r1-build20210721",
        ),
        (
            "hyperkube: the container's name tells",
            pod("proxy-x")
                .on("a")
                .container("kube-proxy", "quay.io/coreos/hyperkube:v1.7.6_coreos.0"),
            "v1.7.6+coreos.0",
        ),
    ] {
        let found: Vec<_> = one_proxy(pod).into_iter().map(|(_, version)| version).collect();
        assert_eq!(found, [Some(want.to_owned())], "{name}");
    }
}

#[test]
fn look_alikes_are_no_component() {
    for (name, pod) in [
        (
            "another namespace, without a version",
            proxy("kube-proxy-x", "a", "registry.k8s.io/kube-proxy:latest").namespace("default"),
        ),
        (
            "another program called proxy",
            pod("kube-proxy-x").on("a").container("proxy", "nginx:1.25"),
        ),
        (
            "a role of its own",
            pod("squid-x")
                .label("app", "squid")
                .label("role", "proxy")
                .on("a")
                .container("squid", "squid:6.1"),
        ),
        (
            "a second scheduler on the image of the first",
            pod("user-scheduler-x")
                .label("component", "user-scheduler")
                .on("a")
                .container("kube-scheduler", "registry.k8s.io/kube-scheduler:v1.20.0"),
        ),
        (
            "a second scheduler of one's own",
            pod("my-scheduler-x")
                .label("component", "scheduler")
                .label("tier", "control-plane")
                .on("a")
                .container("kube-second-scheduler", "gcr.io/p/my-kube-scheduler:1.0"),
        ),
        (
            "scheduler-plugins beside the scheduler",
            pod("scheduler-plugins-scheduler-x")
                .label("component", "scheduler")
                .on("a")
                .container(
                    "scheduler-plugins-scheduler",
                    "registry.k8s.io/scheduler-plugins/kube-scheduler:v0.20.0",
                ),
        ),
        (
            "an image for all under another container's name",
            pod("x").on("a").container("kubelet", "hyperkube:v1.15.0"),
        ),
    ] {
        let inventory = inventory(cluster("v1.36.0", vec![node("a", "v1.36.0")], vec![pod]));
        assert_eq!(proxies(&inventory, "a"), [], "{name}");
        assert_eq!(inventory.instances.len(), 1, "{name}: /version alone");
        assert_eq!(inventory.gaps, [], "{name}");
    }
}

#[test]
fn a_sidecar_never_tells_the_version() {
    let apiserver = pod("kube-apiserver-a")
        .label("k8s-app", "kube-apiserver")
        .on("a")
        .container(
            "healthcheck",
            "registry.k8s.io/kops/kube-apiserver-healthcheck:1.34.0-beta.1",
        )
        .container("kube-apiserver", "registry.k8s.io/kube-apiserver-arm64:v1.35.0");
    let inventory = inventory(cluster("v1.35.0", vec![node("a", "v1.35.0")], vec![apiserver]));
    assert_eq!(apiservers(&inventory), ["kube-apiserver-a v1.35.0 pod"]);
}

#[test]
fn scheduler_plugins_in_the_schedulers_place_count_by_their_own_rule() {
    let scheduler = pod("kube-scheduler-a")
        .label("component", "kube-scheduler")
        .on("a")
        .container(
            "kube-scheduler",
            "registry.k8s.io/scheduler-plugins/kube-scheduler:v0.31.8",
        );
    let inventory = inventory(cluster("v1.31.8", vec![node("a", "v1.31.8")], vec![scheduler]));
    let schedulers = of(&inventory, Component::KubeScheduler);
    assert_eq!(schedulers[0].effective(), Some(Minor::new(31)));
    assert!(schedulers[0].judged);
}

#[test]
fn a_named_pod_on_the_components_image_needs_no_label() {
    let inventory = inventory(cluster(
        "v1.35.0",
        vec![node("a", "v1.35.0")],
        vec![
            pod("kube-controller-manager-a")
                .on("a")
                .container("kcm", "registry.k8s.io/kube-controller-manager:v1.34.2"),
        ],
    ));
    let managers = of(&inventory, Component::KubeControllerManager);
    assert_eq!(managers.len(), 1);
    assert_eq!(managers[0].effective(), Some(Minor::new(34)));
}

#[test]
fn a_cloud_controller_manager_is_found_by_its_image_and_judged_where_it_follows_kubernetes() {
    let read = |pod| {
        let inventory = inventory(cluster("v1.31.0", vec![node("a", "v1.31.0")], vec![pod]));
        let clouds: Vec<_> = of(&inventory, Component::CloudControllerManager)
            .into_iter()
            .map(|instance| (instance.effective().map(Minor::number), instance.judged))
            .collect();
        (
            clouds,
            inventory.gaps.iter().map(|gap| gap.required).collect::<Vec<_>>(),
        )
    };
    let cloud = |image: &str| {
        pod("aws-cloud-controller-manager-x")
            .label("k8s-app", "aws-cloud-controller-manager")
            .on("a")
            .container("aws-cloud-controller-manager", image)
            .ran()
    };
    let follows = "registry.k8s.io/provider-aws/cloud-controller-manager";
    assert_eq!(
        read(cloud(&format!("{follows}:v1.30.2"))),
        (vec![(Some(30), true)], vec![])
    );
    assert_eq!(
        read(cloud(&format!("{follows}:latest"))),
        (vec![(None, false)], vec![false])
    );
    assert_eq!(
        read(cloud(&format!("{follows}:v1.30.2")).never_ran()),
        (vec![(None, false)], vec![false])
    );
    assert_eq!(
        read(cloud("hetznercloud/hcloud-cloud-controller-manager:v1.20.0")),
        (vec![(None, false)], vec![]),
        "its own numbering is no gap"
    );
}

#[test]
fn an_image_for_all_runs_what_the_pods_name_says_where_nothing_else_does() {
    let image = "rancher/hardened-kubernetes:v1.21.3-rke2r1";
    for (name, component) in [
        ("kube-apiserver-a", Component::KubeApiserver),
        ("kube-scheduler-a", Component::KubeScheduler),
    ] {
        let pod = pod(name).on("a").container("main", image);
        let read = inventory(cluster("", vec![node("a", "v1.21.3")], vec![pod]));
        let versions: Vec<_> = of(&read, component)
            .iter()
            .filter_map(|instance| instance.version.as_ref())
            .map(ToString::to_string)
            .collect();
        assert_eq!(versions, ["v1.21.3-rke2r1"], "{name}");
    }
}

#[test]
fn a_release_of_scheduler_plugins_itself_is_unread() {
    for image in [
        "registry.k8s.io/scheduler-plugins/kube-scheduler:v1.35.0",
        "mirror.example/k8s/scheduler-plugins/kube-scheduler:v1.35.0",
    ] {
        let mut scheduler = static_pod(Component::KubeScheduler, "a", "v1.36.0");
        scheduler.containers[0].image = Some(image.to_owned());
        let read = inventory(cluster("v1.36.0", vec![node("a", "v1.36.0")], vec![scheduler]));
        assert_eq!(of(&read, Component::KubeScheduler)[0].effective(), None);
        assert_eq!(required(&read)[0].component(), Some(Component::KubeScheduler));
    }
}
