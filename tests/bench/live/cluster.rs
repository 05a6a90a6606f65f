//! A cluster of any size whose objects are as large as real ones: eleven kilobytes of JSON for a node, ten for a pod.

use serde_json::{Value, json};

use crate::support::ControlPlane;
use crate::support::objects::{Object, kube_proxy, node, pod};

pub(crate) fn server_version(plane: &ControlPlane) -> semver::Version {
    let answer: Value = serde_json::from_str(&plane.api().text("/version").unwrap()).unwrap();
    let version = answer["gitVersion"].as_str().unwrap();
    version.trim_start_matches('v').parse().unwrap()
}

/// This many nodes, up to two minors behind the server and each with a kube-proxy, and pods of other `DaemonSet`s in
/// kube-system up to this total.
pub(crate) fn objects(plane: &ControlPlane, nodes: usize, pods: usize) -> Vec<Object> {
    let oldest = usize::try_from(server_version(plane).minor).unwrap() - 2;
    let name = |index: usize| format!("node-{index:05}");
    let version = |index: usize| format!("v1.{}.{}", oldest + index % 3, index % 7);
    let mut objects = Vec::with_capacity(nodes + pods);
    for index in 0..nodes {
        let pool = format!("pool-{}", index % 50);
        objects.push(filled_node(node(&name(index), &version(index)).eks_pool(&pool)));
        let proxy = kube_proxy(&name(index), &version(index));
        let pod = format!("kube-proxy-{}", generated(index));
        objects.push(filled_pod(proxy.with("/metadata/name", pod.into())));
    }
    for index in nodes..pods {
        let daemon = format!("daemon-{}", index / nodes);
        let image = format!("registry.example/team/{daemon}:v2.{}.0", index % 5);
        let pod = pod(
            &format!("{daemon}-{}", generated(index)),
            &name(index % nodes),
            "daemon",
            &image,
        );
        objects.push(filled_pod(pod.label("app", &daemon)));
    }
    objects
}

/// 300 disruption budgets in 100 namespaces, each with a pod. Five allow no disruption, and the three of kube-system have
/// different label keys, so that they may select the same pod.
pub(crate) fn budgets(nodes: usize) -> Vec<Object> {
    let with_pod =
        |index: usize| {
            let (namespace, key) = match index {
                0..3 => (
                    "kube-system".to_owned(),
                    ["k8s-app", "app", "app.kubernetes.io/name"][index],
                ),
                _ => (format!("team-{}", index / 3), "app"),
            };
            let (name, allowed) = (format!("service-{index}"), u8::from(index % 60 != 30));
            let budget = Object::new("policy/v1", "PodDisruptionBudget", Some(&namespace), &name)
            .with("/spec", json!({"minAvailable": 1, "selector": {"matchLabels": {key: name}}}))
            .with(
                "/status",
                json!({"observedGeneration": 1, "disruptionsAllowed": allowed, "currentHealthy": 1 + allowed,
                       "desiredHealthy": 1, "expectedPods": 1 + allowed}),
            );
            let pod = pod(
                &name,
                &format!("node-{:05}", index % nodes),
                "main",
                "registry.example/team/service:v1",
            )
            .namespaced(&namespace)
            .label(key, &name)
            .with("/status/conditions", json!([{"type": "Ready", "status": "True"}]));
            [budget, filled_pod(pod)]
        };
    (0..300).flat_map(with_pod).collect()
}

/// Five letters as Kubernetes generates them, different for each number.
fn generated(mut number: usize) -> String {
    const LETTERS: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";
    // Consecutive numbers must not give similar names.
    number = number * 7_654_321 % 27_usize.pow(5);
    (0..5)
        .map(|_| {
            let letter = char::from(LETTERS[number % 27]);
            number /= 27;
            letter
        })
        .collect()
}

/// Adds what kubelets report: three dozen images with two names each, conditions, capacity.
fn filled_node(node: Object) -> Object {
    let images: Vec<Value> = (0..36)
        .map(|index| {
            let name = format!("registry.example:5000/organisation/product/component-{index}");
            json!({"names": [format!("{name}@sha256:{index:064x}"), format!("{name}:v1.{index}.3-build.20260821")],
                   "sizeBytes": 123_456_789 + index})
        })
        .collect();
    let conditions: Vec<Value> = ["MemoryPressure", "DiskPressure", "PIDPressure", "Ready"]
        .into_iter()
        .map(|kind| {
            let status = if kind == "Ready" { "True" } else { "False" };
            json!({"type": kind, "status": status, "reason": format!("KubeletHas{kind}"),
                   "message": "the kubelet has said so at its last heartbeat and will say so again",
                   "lastHeartbeatTime": "2026-01-01T00:00:00Z", "lastTransitionTime": "2026-01-01T00:00:00Z"})
        })
        .collect();
    let capacity =
        json!({"cpu": "16", "memory": "65536Mi", "pods": "110", "ephemeral-storage": "104845292Ki"});
    node.with("/status/images", images.into())
        .with("/status/conditions", conditions.into())
        .with("/status/allocatable", capacity.clone())
        .with("/status/capacity", capacity)
        .annotation("volumes.kubernetes.io/controller-managed-attach-detach", "true")
        .annotation("node.alpha.kubernetes.io/ttl", "0")
}

/// Adds what charts and admission plugins set: environment, probes, mounts, tolerations, annotations.
fn filled_pod(pod: Object) -> Object {
    let environment: Vec<Value> = (0..28)
        .map(|index| json!({"name": format!("SETTING_{index}"), "value": format!("{index:0>100}")}))
        .collect();
    let mounts: Vec<Value> = (0..8)
        .map(|index| json!({"name": format!("volume-{index}"), "mountPath": format!("/var/lib/product/directory-{index}")}))
        .collect();
    let volumes: Vec<Value> = (0..8)
        .map(|index| json!({"name": format!("volume-{index}"), "hostPath": {"path": format!("/var/lib/host/{index}")}}))
        .collect();
    let probe = json!({"httpGet": {"path": "/healthz", "port": 10256}, "periodSeconds": 10});
    pod.with("/spec/containers/0/env", environment.into())
        .with("/spec/containers/0/volumeMounts", mounts.into())
        .with("/spec/containers/0/livenessProbe", probe)
        .with("/spec/volumes", volumes.into())
        .with("/spec/tolerations", json!([{"operator": "Exists"}]))
        .annotation("checksum/config", &"0123456789abcdef".repeat(4))
}
